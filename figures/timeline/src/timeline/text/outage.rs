//! Headlines about outages: who took over from a leader, and which requests got no answer.

use super::{Story, actor, headline::with_mode, instant, operation_name, pipeline, span, story::is_async};
use crate::{
    text::{Sentence, capital, joined, lower, several},
    timeline::Lane,
    view::Headline,
};
use quorate_model::{
    consistency::Untested,
    metrics::{LeaderSpan, Span},
    trace::{ActorAt, Event, EventKind, Operation, Outcome, Topic, Trace},
    util::{OrderBy, PartitionId, distinct},
};

/// The successive leaders of the first partition in use.
fn leaders<'a>(lane: &'a Lane<'_>, until_ns: u64) -> Vec<&'a Span<LeaderSpan>> {
    let partition = lane.trace.operations.first().map_or(PartitionId(1), |op| op.partition);
    let leaders = lane.spans.leads.all().iter().filter(|lead| lead.value.partition == partition);
    let mut leaders: Vec<_> = leaders.filter(|lead| lead.from_ns <= until_ns).collect();
    leaders.order_by_key(|lead| lead.from_ns);
    leaders
}

pub(super) fn replacements(lane: &Lane<'_>, until_ns: u64) -> usize {
    leaders(lane, until_ns).windows(2).filter(|pair| pair[0].actor != pair[1].actor).count()
}

/// Names the leader that [`replacements`] counts.
pub(super) fn the_leader(lane: &Lane<'_>) -> String {
    let partitions = distinct(lane.spans.leads.all().iter().map(|lead| lead.value.partition));
    match lane.trace.operations.first().filter(|_| partitions.len() > 1) {
        Some(op) => format!("the leader of {}", op.partition),
        None => "the leader".into(),
    }
}

/// A headline about the last failover, or about the number of failovers if that differs between modes.
pub(super) fn failover(story: &Story<'_>) -> Option<Headline> {
    Some(changes(story)?.then(unanswered(story).unwrap_or_default().title))
}

fn changes(story: &Story<'_>) -> Option<Headline> {
    if story.lanes.iter().any(|lane| lane.trace.has_pipeline) {
        // A write pipeline has no failovers to compare across modes, so describe the first mode that has a change to report.
        let change = |(mode, lane)| Some((mode, last_change(lane, story.until_ns)?));
        let (mode, title) = story.lanes.iter().enumerate().find_map(change)?;
        return Some(story.about(&[mode], Headline::new(title, String::new()).then(nothing_lost(story))));
    }
    let changes: Vec<usize> = story.lanes.iter().map(|lane| replacements(lane, story.until_ns)).collect();
    if changes.iter().any(|count| *count != changes[0]) {
        let each = story.lanes.iter().zip(&changes);
        let each = each.map(|(lane, count)| {
            let times = match count {
                1 => "once".into(),
                count => format!("{count} times"),
            };
            format!("{times} ({})", lower(&lane.title))
        });
        // A node that was switched off can't crash any more, so the modes can differ.
        let crashed = |lane: &Lane<'_>| {
            let outages = lane.spans.off.all().iter().filter(|off| off.from_ns <= story.until_ns);
            let crashes = outages.filter(|off| !is_fenced(lane.trace, off.actor, off.from_ns));
            distinct(crashes.map(|off| off.actor)).len() as u32
        };
        let second = match story.lanes.iter().map(crashed).max()? {
            0 => "No node crashed.".into(),
            count => {
                let last = |lane: &Lane<'_>| {
                    let leaders = leaders(lane, story.until_ns);
                    let mut changes = leaders.windows(2);
                    let after_crash =
                        changes.rfind(|pair| lane.spans.off.at(pair[0].actor, pair[1].from_ns).is_some())?;
                    Some(with_mode(lane, last_change(lane, after_crash[1].from_ns)?))
                };
                let last =
                    story.lanes.iter().filter_map(last).take(2).fold(Sentence::default(), Sentence::then);
                let nodes = several(count, "node", "nodes");
                if last.is_empty() {
                    "No leader was down when it was replaced.".into()
                } else if changes.iter().any(|changes| *changes > count as usize) {
                    Sentence::from(format!("Only {nodes} really crashed.")).then(last)
                } else {
                    last
                }
            }
        };
        let leader = capital(&the_leader(&story.lanes[0]));
        let title = format!("{leader} was replaced {}.", each.collect::<Vec<_>>().join(" or "));
        return Some(Headline { title: title.into(), second, ..Headline::default() });
    }
    let changes: Vec<Option<String>> =
        story.lanes.iter().map(|lane| last_change(lane, story.until_ns)).collect();
    changes.iter().flatten().next().map(|title| {
        let modes: Vec<usize> =
            (0..changes.len()).filter(|mode| changes[*mode].as_ref() == Some(title)).collect();
        story.about(&modes, Headline::new(title.clone(), String::new()).then(nothing_lost(story)))
    })
}

fn last_change(lane: &Lane<'_>, until_ns: u64) -> Option<String> {
    if lane.trace.has_pipeline {
        return pipeline::removals(lane.trace, until_ns);
    }
    let leaders = leaders(lane, until_ns);
    let name = |lead: &Span<LeaderSpan>| actor(lane.trace, lead.actor);
    let crash = |lead: &Span<LeaderSpan>, by_ns| lane.spans.off.at(lead.actor, by_ns).map(|off| off.from_ns);
    if let Some(sentence) = no_leader(lane, until_ns) {
        return Some(sentence);
    }
    let [.., old, new] = leaders.as_slice() else { return None };
    Some(if old.actor == new.actor {
        format!("{} was the leader again after {}.", name(new), span(new.from_ns - old.to_ns))
    } else if let Some(crashed_ns) = crash(old, old.to_ns.min(new.from_ns)) {
        let how = how_stopped(lane, old.actor, crashed_ns);
        format!(
            "{} became the leader {} after {} {how}.",
            name(new),
            span(new.from_ns - crashed_ns),
            name(old)
        )
    } else if lane.spans.pauses.at(old.actor, new.from_ns).is_some() {
        format!("{} only paused, but {} replaced it.", name(old), name(new))
    } else if let Some(ended_ns) = lease_end_ns(lane, old, new.from_ns) {
        format!(
            "{} became the leader {} after {} lost its lease.",
            name(new),
            span(new.from_ns - ended_ns),
            name(old)
        )
    } else if old.to_ns <= new.from_ns && !was_suspected(lane, old) {
        format!(
            "{} became the leader {} after {} stepped down.",
            name(new),
            span(new.from_ns - old.to_ns),
            name(old)
        )
    } else {
        format!("{} became the leader, although {} was still running.", name(new), name(old))
    })
}

fn was_suspected(lane: &Lane<'_>, leader: &Span<LeaderSpan>) -> bool {
    let mut events = lane.trace.events.iter().filter(|event| leader.contains(event.at_ns));
    events.any(|event| matches!(event.what, EventKind::Suspects { whom, .. } if whom == leader.actor))
}

/// Says how long there has been no leader.
pub(super) fn no_leader(lane: &Lane<'_>, until_ns: u64) -> Option<String> {
    // A replaced leader may still believe that it leads, so the last to go need not be the last that came.
    let last = leaders(lane, until_ns).into_iter().max_by_key(|lead| lead.to_ns)?;
    let how = match lane.spans.off.at(last.actor, last.to_ns) {
        Some(off) => how_stopped(lane, last.actor, off.from_ns),
        None => "stepped down",
    };
    let gap_ns =
        until_ns.min(lane.trace.end_ns).checked_sub(last.to_ns).filter(|_| last.to_ns < lane.trace.end_ns)?;
    Some(format!(
        "{} {how}, and there has been no leader for {}.",
        actor(lane.trace, last.actor),
        span(gap_ns)
    ))
}

/// "was switched off" if the monitor fenced the node at `at_ns`, and otherwise "crashed".
pub(super) fn how_stopped(lane: &Lane<'_>, node: ActorAt, at_ns: u64) -> &'static str {
    if is_fenced(lane.trace, node, at_ns) { "was switched off" } else { "crashed" }
}

/// The monitor powers an earlier leader off at the same instant as it promotes another.
pub(super) fn is_fenced(trace: &Trace, node: ActorAt, at_ns: u64) -> bool {
    let mut promotions = trace.messages.iter().filter(|message| message.topic == Topic::Promotion);
    let has_led = |event: &Event| event.actor == node && matches!(event.what, EventKind::Leads { .. });
    let is_rival =
        trace.events.iter().any(has_led) || promotions.clone().any(|promotion| promotion.to == node);
    is_rival && promotions.any(|promotion| promotion.sent_ns == at_ns && promotion.to != node)
}

/// The time at which a leader lost its lease. `None` if it has accepted a write since.
fn lease_end_ns(lane: &Lane<'_>, leader: &Span<LeaderSpan>, until_ns: u64) -> Option<u64> {
    // The leader may only notice after `until_ns` that its lease had ended before.
    let events = lane.trace.events.iter().filter(|event| event.since_ns() <= until_ns);
    let last = events.filter(|event| event.actor == leader.actor).rfind(|event| {
        matches!(
            event.what,
            EventKind::LeaseEnded { .. } | EventKind::Accepted { .. } | EventKind::Leads { .. }
        )
    })?;
    match last.what {
        EventKind::LeaseEnded { partition, since_ns } if partition == leader.value.partition => {
            Some(since_ns)
        }
        _ => None,
    }
}

/// Says that nothing was lost, and also what could have been lost, so that the setup doesn't sound safer than it is.
fn nothing_lost(story: &Story<'_>) -> Sentence {
    if story.lanes.iter().any(|lane| lane.spans.lost(story.until_ns).next().is_some()) {
        return Sentence::default();
    }
    if let Some(warning) = story
        .lanes
        .iter()
        .enumerate()
        .find_map(|(mode, lane)| Some(story.in_modes(&[mode], stranded(lane, story.until_ns)?)))
    {
        return warning;
    }
    if story.lanes.iter().all(|lane| lane.spans.facts(lane.trace, story.until_ns).acknowledged == 0) {
        return Sentence::default();
    }
    if story.lanes.iter().any(|lane| Untested::gap_in_model(lane.trace).is_some()) {
        return Sentence::default();
    }
    let is_planned = |lane: &Lane<'_>| {
        lane.spans.off.all().iter().all(|off| is_fenced(lane.trace, off.actor, off.from_ns))
            && lane.trace.messages.iter().any(|message| message.topic == Topic::HandOver)
    };
    let risk = if story.lanes.iter().all(is_planned) {
        "In a planned handover, the next leader catches up first. A crash gives it no such chance."
    } else if story.lanes.iter().any(is_async) {
        "With asynchronous replication, the last writes before a failover can be lost."
    } else {
        ""
    };
    Sentence::from("No acknowledged write was lost.").then(risk)
}

/// Names an acknowledged write whose only copy is on a node that is down.
pub(super) fn stranded(lane: &Lane<'_>, until_ns: u64) -> Option<String> {
    let mut exposed = lane.spans.exposed.all().iter().filter(|span| span.contains(until_ns));
    let write = exposed.find(|span| lane.spans.off.at(span.actor, until_ns).is_some())?;
    let (node, name) = (actor(lane.trace, write.actor), operation_name(lane.trace, write.value.op));
    Some(format!(
        "Only {node} has {name}, which was acknowledged. It is lost unless {node} comes back with it."
    ))
}

/// A headline about requests that failed or got no response.
pub(super) fn unanswered(story: &Story<'_>) -> Option<Headline> {
    let failed = |lane: &Lane<'_>| {
        let ended =
            lane.trace.operations.iter().filter(|op| op.end_ns.is_some_and(|ns| ns <= story.until_ns));
        ended.filter(|op| op.outcome != Outcome::Ok).count()
    };
    let failures: Vec<usize> = story.lanes.iter().map(failed).collect();
    let modes: Vec<usize> = (0..failures.len()).filter(|mode| failures[*mode] > 0).collect();
    let lane = &story.lanes[*modes.first()?];
    let all = lane.trace.operations.iter().filter(|op| op.start_ns <= story.until_ns).count();
    // A request that timed out may still have taken effect.
    let is_open =
        |op: &Operation| op.outcome == Outcome::Unknown && op.end_ns.is_some_and(|ns| ns <= story.until_ns);
    let has_open = modes.iter().any(|mode| story.lanes[*mode].trace.operations.iter().any(is_open));
    let verb = if has_open { "failed or timed out" } else { "failed" };
    let headline = if modes.iter().all(|mode| failures[*mode] == failures[modes[0]]) {
        let title = format!("{} of {all} requests {verb}.", failures[modes[0]]);
        story.about(&modes, Headline::new(title, String::new()))
    } else {
        let each =
            modes.iter().map(|mode| format!("{} ({})", failures[*mode], lower(&story.lanes[*mode].title)));
        Headline::new(
            format!("Of {all} requests, {} {verb}.", each.collect::<Vec<_>>().join(" or ")),
            String::new(),
        )
    };
    let second = if modes.len() < story.lanes.len() {
        "No request has failed in the other setups.".into()
    } else {
        circumstances(lane, story.until_ns)
    };
    let spared = if story.lanes.len() == 1 { spared_partitions(lane, story.until_ns) } else { "" };
    Some(headline.then(second).then(spared))
}

/// Says what was broken while the first request that failed was on its way. That need not be the cause, so it doesn't say "because".
fn circumstances(lane: &Lane<'_>, until_ns: u64) -> String {
    let failures = lane.trace.operations.iter().filter(|op| op.outcome != Outcome::Ok);
    let Some((to_ns, from_ns)) = failures.filter_map(|op| Some((op.end_ns?, op.start_ns))).min() else {
        return String::new();
    };
    let outages = lane.spans.off.all().iter().filter(|off| off.from_ns <= to_ns && off.to_ns > from_ns);
    let outages: Vec<_> = outages.collect();
    let is_cut = lane.trace.splits.iter().any(|split| split.from_ns <= to_ns && split.to_ns > from_ns);
    let is_lease_over = lane.trace.events[..lane.trace.events_until(to_ns)]
        .iter()
        .any(|event| event.at_ns >= from_ns && matches!(event.what, EventKind::LeaseEnded { .. }));
    let is_slow = lane.spans.requests.iter().any(|(op, request)| {
        let op = lane.trace.operation(op);
        (op.end_ns, op.outcome) == (Some(to_ns), Outcome::Unknown) && request.short.is_some()
    });
    let is_stuck = is_cut
        && leaders(lane, to_ns).last().is_some_and(|last| last.contains(to_ns) && was_suspected(lane, last));
    let others = [
        (is_cut, "a link was down"),
        (is_lease_over, "the leader’s lease had ended"),
        (is_stuck, "no new leader had been chosen"),
        (is_slow && !is_cut, "too few replicas answered in time"),
    ];
    let mut facts: Vec<String> =
        others.into_iter().filter(|(applies, _)| *applies).map(|(_, text)| text.into()).collect();
    match outages[..] {
        [] if facts.is_empty() => return String::new(),
        [] => {}
        [off] if facts.is_empty() => {
            let node = actor(lane.trace, off.actor);
            return if off.to_ns <= until_ns {
                format!("{node} was down for {}.", span(off.to_ns - off.from_ns))
            } else {
                format!("{node} {} at {}.", how_stopped(lane, off.actor, off.from_ns), instant(off.from_ns))
            };
        }
        [off] => facts.insert(0, format!("{} was down", actor(lane.trace, off.actor))),
        _ => {
            let count = distinct(outages.iter().map(|off| off.actor)).len() as u32;
            facts.insert(0, format!("{} down", several(count, "node was", "nodes were")));
        }
    }
    format!("When the first one failed, {}.", joined(&facts))
}

/// Points out that all failed requests went to one partition, if the clients used several.
fn spared_partitions(lane: &Lane<'_>, until_ns: u64) -> &'static str {
    let ended = || lane.trace.operations.iter().filter(|op| op.end_ns.is_some_and(|ns| ns <= until_ns));
    let Some(failed) = ended().find(|op| op.outcome != Outcome::Ok) else { return "" };
    let others = || ended().filter(|op| op.partition != failed.partition);
    if others().next().is_some() && others().all(|op| op.outcome == Outcome::Ok) {
        "Only one partition was affected. The others kept working."
    } else {
        ""
    }
}
