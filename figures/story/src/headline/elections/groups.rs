//! With a group of servers for each partition, an ending is about one group. These words say which, and what became of the others.

use super::Words;
use quorate_kit::text::{duration::nearest_ms, joined};
use quorate_model::{results::RaftGroup, trace::Trace, util::distinct};
use quorate_story::{Point, Story, elections::Elections};

/// The keys that clients use in these groups: "“a” and “b”", or "5 keys".
pub fn keys<'a>(trace: &Trace, groups: impl IntoIterator<Item = &'a RaftGroup>) -> String {
    let partitions: Vec<_> = groups.into_iter().map(|group| group.partition).collect();
    let keys =
        distinct(trace.operations.iter().filter(|op| partitions.contains(&op.partition)).map(|op| op.key));
    match keys.len() {
        ..=3 => joined(&keys.iter().map(|key| format!("“{}”", trace.texts.get(*key))).collect::<Vec<_>>()),
        count => format!("{count} keys"),
    }
}

pub(super) fn in_group(story: &Story, elections: &Elections, (title, second): Words) -> Words {
    let (groups, trace) = (elections.groups(), elections.trace());
    let Some(own) = groups.first().filter(|_| story.fact.point.is_about_nodes()) else {
        return (title, second);
    };
    let (led, unled): (Vec<_>, Vec<_>) =
        groups.iter().partition(|group| group.leader(elections.end_ns()).is_some());
    let (stopped, unharmed): (Vec<_>, Vec<_>) =
        groups.iter().partition(|group| elections.stopped_ns(group) > 0);
    let name = keys(trace, [own]);
    match story.fact.point {
        Point::NoLeader(_) if !led.is_empty() => {
            let voters = elections.membership(own.members.iter().next().unwrap_or(0), 0).voters;
            let down = voters.except(elections.running(elections.end_ns())).len();
            let state = if down > 0 {
                format!("{down} of the {} nodes of {name} were down", voters.len())
            } else {
                format!("no node of {name} could commit")
            };
            (
                format!("Only {} had no leader at the end.", keys(trace, unled)),
                format!(
                    "Each partition has a group of its own, and {state}. {} had a leader.",
                    keys(trace, led)
                ),
            )
        }
        _ if unled.is_empty() && !unharmed.is_empty() && !stopped.is_empty() => (
            format!(
                "Only {} had no leader, for up to {}.",
                keys(trace, stopped),
                nearest_ms(groups.iter().map(|it| elections.stopped_ns(it)).max().unwrap_or(0))
            ),
            format!(
                "Each partition has a group of its own, and {} never lost a leader.",
                keys(trace, unharmed)
            ),
        ),
        _ => (format!("In the group of {name}: {title}"), second),
    }
}
