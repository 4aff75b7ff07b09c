//! The headline about nodes that join or leave during a run.

use super::{Story, actor, span};
use crate::view::Headline;
use core::ops::RangeInclusive;
use quorate_model::{
    consistency::Guarantee,
    trace::{ActorAt, EventKind, Keeps, Standing, Trace},
};

pub(super) fn headline(story: &Story<'_>) -> Option<Headline> {
    let changed = changed_members(story.lanes.first()?.trace, story.until_ns)?;
    let is_fresh = story.is_over() && story.passed(0, Guarantee::FreshReads).is_some();
    let reads = if is_fresh { "No read was stale. " } else { "" };
    let slowdown = slowdown(story.lanes[0].trace, story.until_ns).unwrap_or_default();
    let second = format!("{slowdown}{reads}{}", changed.second).into();
    Some(story.about(&[0], Headline { second, ..changed }))
}

/// Compares the first write with the last, if the membership changed between them and the last took at least a fifth longer.
fn slowdown(trace: &Trace, until_ns: u64) -> Option<String> {
    let writes = trace.operations.iter().filter(|op| op.kind.is_write());
    let mut done = writes.filter_map(|op| Some((op.start_ns, op.done_ns().filter(|ns| *ns <= until_ns)?)));
    let (first, last) = (done.next()?, done.next_back()?);
    let is_between = trace.standings.iter().any(|(.., ns)| (first.1..=last.0).contains(ns));
    let [before_ns, after_ns] = [first, last].map(|(start_ns, end_ns)| end_ns - start_ns);
    (is_between && after_ns > before_ns + before_ns / 5)
        .then(|| format!("The last write took {}, and the first only {}. ", span(after_ns), span(before_ns)))
}

fn has_stepped_down(trace: &Trace, node: ActorAt, during_ns: RangeInclusive<u64>) -> bool {
    let mut own = trace.events.iter().filter(|event| event.actor == node && during_ns.contains(&event.at_ns));
    own.any(|event| matches!(event.what, EventKind::StepsDown { .. }))
}

/// Describes the latest membership change up to `until_ns`.
pub fn changed_members(trace: &Trace, until_ns: u64) -> Option<Headline> {
    let past = || {
        trace
            .standings
            .iter()
            .copied()
            .filter(|(_, standing, ns)| *ns <= until_ns && *standing != Standing::Outside)
    };
    let (node, standing, at_ns) = past().next_back()?;
    let (who, is_leaderless) = (actor(trace, node), trace.keeps == Keeps::Versions);
    let since_ns =
        past().rfind(|(other, earlier, _)| *other == node && *earlier != standing).map(|(.., ns)| ns);
    let took =
        since_ns.filter(|ns| *ns < at_ns).map_or_else(String::new, |ns| format!(" in {}", span(at_ns - ns)));
    let heir = past().find(|(_, other, ns)| (*other, *ns) == (Standing::Member, at_ns));
    let joining = if is_leaderless {
        "Until it has the data, writes wait for one more replica and reads don’t ask it."
    } else {
        "A new node counts for writes, reads and failovers only once it has the data."
    };
    let mut since = trace.events[..trace.events_until(until_ns)].iter().filter(|event| event.at_ns >= at_ns);
    let crash = since.rfind(|event| matches!(event.what, EventKind::Killed | EventKind::Crashed));
    let (title, second) = match (standing, heir) {
        (Standing::Joining | Standing::Leaving, _) if let Some(crash) = crash => {
            let doing = if standing == Standing::Joining { "joining" } else { "leaving" };
            let subject = if crash.actor == node { "it" } else { &who };
            (
                format!("{} crashed while {subject} was {doing}.", actor(trace, crash.actor)),
                "So far, the change hasn’t finished.",
            )
        }
        (Standing::Joining | Standing::Leaving, _)
            if until_ns >= trace.end_ns && super::is_cut_at_end(trace) =>
        {
            let doing = if standing == Standing::Joining { "joining" } else { "leaving" };
            (format!("{who} is {doing}."), "The change hasn’t finished, and a link is still down.")
        }
        (Standing::Joining, _) => (format!("{who} is joining."), joining),
        (Standing::Member, _) => (format!("{who} joined{took}."), joining),
        (Standing::Leaving, _) => {
            (format!("{who} is leaving."), "It stays a member until the other nodes can do without it.")
        }
        (_, Some((heir, ..))) => (format!("{} replaced {who}{took}.", actor(trace, heir)), joining),
        _ if since_ns.is_some_and(|ns| has_stepped_down(trace, node, ns..=at_ns)) => (
            format!("{who} stepped down as the leader, and left{took}."),
            "It stayed until the other nodes could do without it.",
        ),
        _ => (format!("{who} left the cluster{took}."), "The other nodes no longer wait for it."),
    };
    let second = if is_leaderless && since_ns == Some(at_ns) {
        "None of the keys in this run had to move."
    } else {
        second
    };
    Some(Headline::new(title, second.into()))
}
