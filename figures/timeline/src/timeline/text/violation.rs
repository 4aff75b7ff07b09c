//! Describes how a guarantee was violated, with the values that clients saw.

use super::{
    actor,
    label::pair,
    operation_name,
    outage::how_stopped,
    quorum, span,
    story::{fatal_crash, leader, write_done_ns},
};
use crate::{
    text::{capital, short},
    timeline::Lane,
    view::Headline,
};
use quorate_model::{
    consistency::{self, Guarantee, LossReason, Verdict},
    trace::{Actor, EventKind, Keeps, OpAt, OpKind, Operation, Outcome, Trace, VersionAt},
};

pub(super) fn headline(lane: &Lane<'_>, verdict: &Verdict, until_ns: u64) -> Headline {
    let op = verdict.violation().and_then(|violation| violation.op);
    if let Some(headline) = op.and_then(|op| anomaly(lane, verdict.rule, op)) {
        return headline;
    }
    let title = op.and_then(|op| title(lane, verdict.rule, op, until_ns)).unwrap_or_else(|| {
        match verdict.rule {
            Guarantee::OneWriter => "A replaced leader still accepted a write.",
            Guarantee::AppliedOnce => "A write was applied twice.",
            Guarantee::Converged => "The replicas ended up with different data.",
            _ => "The clients got answers that don’t fit together.",
        }
        .into()
    });
    let second = match (verdict.rule, op) {
        (Guarantee::AcknowledgedKept, op) => op
            .and_then(|op| {
                reused_id(lane.trace, op, until_ns)
                    .or_else(|| older_value_won(lane.trace, op))
                    .or_else(|| taken_by_old_leader(lane, op))
                    .or_else(|| hint_given_up(lane, op))
            })
            .or_else(|| how_lost(lane, until_ns)),
        (Guarantee::FreshReads, Some(op)) => quorum::gap_in_quorum(lane, op)
            .or_else(|| quorum::no_lag(lane, op))
            .or_else(|| old_leader_answered(lane, op))
            .or_else(|| how_stale(lane.trace, op)),
        (Guarantee::ReadYourWrites, Some(op)) if lane.trace.keeps == Keeps::Versions => {
            quorum::gap_in_quorum(lane, op)
                .or_else(|| quorum::no_lag(lane, op))
                .or_else(|| how_stale(lane.trace, op))
        }
        (Guarantee::SeenFirst, Some(op)) => Some(how_overwritten(lane, op)),
        (Guarantee::OneWriter, Some(op)) => old_leader_accepted(lane, verdict, op, until_ns),
        (Guarantee::SameData, _) => None,
        (Guarantee::Converged, _) if is_cut_at_end(lane.trace) => {
            Some(format!("{} A link is still down.", verdict.sentence))
        }
        (_, Some(op)) => who_lagged(lane, op),
        _ => None,
    };
    Headline::new(title, second.unwrap_or_else(|| verdict.sentence.clone()))
}

pub fn is_cut_at_end(trace: &Trace) -> bool {
    trace.splits.iter().any(|split| split.to_ns >= trace.end_ns)
}

/// A headline about results that would be impossible with a single copy of the data.
fn anomaly(lane: &Lane<'_>, rule: Guarantee, op: OpAt) -> Option<Headline> {
    let is_meant = matches!(rule, Guarantee::Linearizable | Guarantee::Sequential);
    let (title, second) = returned_item(lane, op)
        .map(|title| (title, "Neither client had seen the other’s change, so both versions were merged."))
        .or_else(|| failed_write(lane, op))
        .or_else(|| {
            let why = "The replicas keep conflicting writes, as intended, and the client has to merge them.";
            has_siblings(lane, op).then(|| ("A read returned several values.".into(), why))
        })
        .or_else(|| {
            Some((
                back_in_time(lane, op)?,
                "The new value was on too few replicas, so the second read could miss it.",
            ))
        })
        .filter(|_| is_meant)?;
    Some(Headline::new(title, second.into()))
}

/// True if the order of operations was only broken because the replicas keep siblings.
pub(super) fn returns_siblings(lane: &Lane<'_>, rule: Guarantee) -> bool {
    matches!(rule, Guarantee::Linearizable | Guarantee::Sequential)
        && lane.spans.requests.iter().any(|(op, _)| has_siblings(lane, op))
}

fn has_siblings(lane: &Lane<'_>, read: OpAt) -> bool {
    lane.spans.requests.get(read).is_some_and(|request| request.chosen.len() > 1)
}

/// Counts the lost writes in words: "an acknowledged write", "3 acknowledged writes".
pub(super) fn lost_writes(lane: &Lane<'_>, until_ns: u64) -> String {
    match lane.spans.lost(until_ns).count() {
        0 | 1 => "an acknowledged write".into(),
        count => format!("{count} acknowledged writes"),
    }
}

fn title(lane: &Lane<'_>, rule: Guarantee, op: OpAt, until_ns: u64) -> Option<String> {
    let trace = lane.trace;
    let known = trace.operation(op);
    let (who, key) = (client(trace, known), short(trace.texts.get(known.key)));
    Some(match rule {
        Guarantee::AcknowledgedKept if known.kind == OpKind::Delete && was_written(trace, op) => {
            format!("{key} was deleted and came back.")
        }
        Guarantee::AcknowledgedKept => {
            let were = if lane.spans.lost(until_ns).count() > 1 { "were" } else { "was" };
            format!("{} {were} lost.", capital(&lost_writes(lane, until_ns)))
        }
        Guarantee::ReadYourWrites => {
            let write = missed_write(trace, known, |write| write.client == known.client)?;
            match write.value {
                Some(_) => {
                    format!("{who} saved {}, and then found {}.", written(trace, write), found(trace, known))
                }
                None => format!("{who} deleted {key}, and then found {}.", found(trace, known)),
            }
        }
        Guarantee::MonotonicReads => {
            let is_newer = |read: &&Operation| {
                let is_same = (read.client, read.key, read.kind) == (known.client, known.key, OpKind::Get);
                is_same
                    && read.done_ns().is_some_and(|ns| ns <= known.start_ns)
                    && read.result != known.result
            };
            let newer = trace.operations.iter().rev().find(is_newer)?;
            format!("{who} found {}, and then {}.", found(trace, newer), found(trace, known))
        }
        Guarantee::FreshReads => {
            let write = missed_write(trace, known, |_| true)?;
            format!(
                "A read found {}, although {} already had its “ok”.",
                found(trace, known),
                written(trace, write)
            )
        }
        Guarantee::ConsistentPrefix
        | Guarantee::MonotonicWrites
        | Guarantee::WritesFollowReads
        | Guarantee::Causal => {
            let is_effect = |read: &&Operation| {
                let is_other = read.client == known.client && read.key != known.key;
                is_other && read.kind == OpKind::Get && read.done_ns().is_some_and(|ns| ns <= known.start_ns)
            };
            let effect = trace.operations.iter().rev().find(is_effect)?;
            format!("{who} found {}, but {}.", found(trace, effect), found(trace, known))
        }
        Guarantee::SeenFirst
            if trace.operations.iter().all(|op| !op.kind.is_write() || op.client == known.client) =>
        {
            format!("{} was overwritten by a write that wasn’t based on it.", written(trace, known))
        }
        Guarantee::SeenFirst => {
            format!("{} was overwritten by a client that had not seen it.", written(trace, known))
        }
        Guarantee::SameData => format!("The replicas have different values for {key}."),
        _ => return None,
    })
}

/// True if an earlier request wrote a value to the key of this one.
fn was_written(trace: &Trace, op: OpAt) -> bool {
    let key = trace.operation(op).key;
    trace.operations[..op.at()].iter().any(|other| other.key == key && other.value.is_some())
}

/// The name of an operation's client, for use at the start of a sentence.
fn client(trace: &Trace, op: &Operation) -> String {
    if super::is_the_client(trace, op.client) { "The client".into() } else { actor(trace, op.client) }
}

/// The key and value of a write: "x=5", or “delete x”.
pub(super) fn written(trace: &Trace, write: &Operation) -> String {
    let deleted = || format!("“delete {}”", short(trace.texts.get(write.key)));
    write.value.map_or_else(deleted, |_| pair(trace, write.key, write.value))
}

/// The result of a read: "x=5" or "no x".
fn found(trace: &Trace, read: &Operation) -> String {
    pair(trace, read.key, read.result)
}

/// The last write that a read should have found.
fn missed_write<'a>(
    trace: &'a Trace,
    read: &Operation,
    is_meant: impl Fn(&Operation) -> bool,
) -> Option<&'a Operation> {
    let writes =
        trace.operations.iter().filter(|op| op.kind.is_write() && op.key == read.key && is_meant(op));
    writes.filter(|op| op.done_ns().is_some_and(|ns| ns <= read.start_ns)).max_by_key(|op| op.end_ns)
}

fn how_stale(trace: &Trace, read: OpAt) -> Option<String> {
    let read = trace.operation(read);
    let after_ns = read.start_ns - missed_write(trace, read, |_| true)?.end_ns?;
    Some(format!("The read began {} after the writer got its “ok”.", span(after_ns)))
}

/// Blames a stale read on a replaced leader, if the node that answered still thought that it was the leader.
fn old_leader_answered(lane: &Lane<'_>, read: OpAt) -> Option<String> {
    let read = lane.trace.operation(read);
    let (old, (new, _)) = (read.answered_by?, leader(lane, read.partition, read.start_ns)?);
    let end_ns = read.end_ns?;
    let still_leads = lane.spans.leads.all().iter().any(|lead| {
        (lead.actor, lead.value.partition) == (old, read.partition)
            && lead.contains(read.start_ns)
            && lead.contains(end_ns)
    });
    let [old_name, new_name] = [old, new].map(|node| actor(lane.trace, node));
    (still_leads && old != new)
        .then(|| format!("{old_name} answered as the leader, but {new_name} had already replaced it."))
}

/// Names the write that a replaced leader accepted, and says if it was lost.
fn old_leader_accepted(lane: &Lane<'_>, verdict: &Verdict, op: OpAt, until_ns: u64) -> Option<String> {
    let event = lane.trace.events.get(verdict.violation()?.event? as usize)?;
    let (new, _) = leader(lane, lane.trace.operation(op).partition, event.at_ns)
        .filter(|(new, _)| *new != event.actor)?;
    let [old, new] = [event.actor, new].map(|node| actor(lane.trace, node));
    let is_lost = lane.spans.lost(until_ns).any(|(lost, _)| lost == op);
    let fate = if is_lost { " The client got its “ok”, but the write was lost." } else { "" };
    Some(format!(
        "{old} accepted {} although {new} was the leader by then.{fate}",
        operation_name(lane.trace, op)
    ))
}

/// Explains a lost write that only ever was a hint.
fn hint_given_up(lane: &Lane<'_>, op: OpAt) -> Option<String> {
    let made = lane.spans.requests.get(op)?.made?;
    let event = lane.trace.events.iter().rfind(|event| {
        matches!(event.what, EventKind::Unhinted { version, is_delivered: false, .. } if version == made)
    })?;
    let (node, write) = (actor(lane.trace, event.actor), operation_name(lane.trace, op));
    Some(format!("{node} had {write} only as a hint, and gave the hint up."))
}

/// Explains a lost write that a leader acknowledged after it had been replaced.
fn taken_by_old_leader(lane: &Lane<'_>, op: OpAt) -> Option<String> {
    let old = lane.spans.accepted_by(op)?;
    let (new, _) = leader(lane, lane.trace.operation(op).partition, lane.spans.acknowledged_ns(op)?)?;
    let [old_name, new_name] = [old, new].map(|node| actor(lane.trace, node));
    let write = operation_name(lane.trace, op);
    (old != new)
        .then(|| format!("{old_name} acknowledged {write}, although {new_name} was the leader by then."))
}

/// Says why only one of two concurrent writes was kept.
fn how_overwritten(lane: &Lane<'_>, op: OpAt) -> String {
    let versions = &lane.trace.versions;
    let lost = lane.spans.requests.get(op).and_then(|write| write.made).map(|at| versions.get(at));
    let is_tie = lost.is_some_and(|lost| {
        versions
            .iter()
            .any(|(_, other)| other.op != op && (other.key, other.clock_us) == (lost.key, lost.clock_us))
    });
    let has_earlier_rival = lost.is_some_and(|lost| {
        versions
            .iter()
            .any(|(_, other)| other.key == lost.key && other.op < op && other.clock_us > lost.clock_us)
    });
    let why = match (is_tie, has_earlier_rival) {
        (true, _) => "had the same timestamp",
        (_, true) => "got their timestamps in the wrong order",
        _ => "were in conflict",
    };
    format!("The two writes {why}, and only one value was kept.")
}

/// Names the node that served a read without having the latest write.
fn who_lagged(lane: &Lane<'_>, read: OpAt) -> Option<String> {
    let read = lane.trace.operation(read);
    let node = read.answered_by.filter(|_| lane.trace.keeps == Keeps::Log)?;
    let write = missed_write(lane.trace, read, |_| true)?;
    let events = lane.trace.events[..lane.trace.events_until(read.start_ns)].iter();
    let mut position_in_log = None;
    for event in events.filter(|event| event.actor == node) {
        match event.what {
            EventKind::Accepted { op, position, .. } | EventKind::Received { op, position, .. }
                if core::ptr::eq(lane.trace.operation(op), write) =>
            {
                position_in_log = Some(position);
            }
            EventKind::Discarded { position, .. } if Some(position) <= position_in_log => {
                position_in_log = None;
            }
            EventKind::Crashed | EventKind::Killed => position_in_log = None,
            _ => {}
        }
    }
    let is_leader = leader(lane, read.partition, read.start_ns).is_some_and(|(leader, _)| leader == node)
        && write.answered_by == Some(node);
    let (node, write) = (actor(lane.trace, node), written(lane.trace, write));
    Some(match position_in_log {
        Some(_) if is_leader => {
            format!("The leader, {node}, had {write} in its log, but hadn’t committed and applied it yet.")
        }
        Some(_) => format!("{node} answered. It had {write} in its log, but did not show it yet."),
        None => format!("{node} answered, and did not have {write}."),
    })
}

/// Describes how a later insert reused the id of a lost insert, if that happened.
fn reused_id(trace: &Trace, lost: OpAt, until_ns: u64) -> Option<String> {
    let first = Some(trace.operation(lost)).filter(|op| op.kind == OpKind::Insert)?;
    let second = trace.operations[lost.at() + 1..].iter().find(|op| {
        (op.kind, op.key) == (first.kind, first.key) && op.done_ns().is_some_and(|ns| ns <= until_ns)
    })?;
    let why = if first.answered_by == second.answered_by {
        "The leader had lost"
    } else {
        "The new leader never saw"
    };
    let [id, first, second] = [first.key, first.value?, second.value?].map(|at| short(trace.texts.get(at)));
    Some(format!("{why} “{first}”, so it gave the same ID, {id}, to “{second}”."))
}

/// Explains how an older value overwrote this write in leaderless replication, if that happened.
fn older_value_won(trace: &Trace, op: OpAt) -> Option<String> {
    let lost = (trace.keeps == Keeps::Versions).then(|| consistency::lost(trace))?;
    let LossReason::Replaced { by, has_later_clock } = lost.iter().find(|lost| lost.op == op)?.why else {
        return None;
    };
    let [newer, older] = [op, trace.versions.get(by).op].map(|op| written(trace, trace.operation(op)));
    Some(if has_later_clock {
        format!("{newer} was written after {older}, but got an earlier timestamp, so {older} won.")
    } else {
        format!("The client had got its “ok”, but the older value {older} is there again.")
    })
}

/// Explains how a leader's crash caused the most recent lost write.
fn how_lost(lane: &Lane<'_>, until_ns: u64) -> Option<String> {
    let lost = lane.spans.lost(until_ns).filter(|_| lane.trace.keeps == Keeps::Log);
    let (done_ns, op, lost_ns) =
        lost.filter_map(|(op, ns)| Some((write_done_ns(lane, op)?, op, ns))).max()?;
    let (node, crashed_ns) = fatal_crash(lane, op, lost_ns)?;
    let before = span(crashed_ns.checked_sub(done_ns)?);
    let current = leader(lane, lane.trace.operation(op).partition, until_ns);
    let successor = current.filter(|(new, _)| *new != node);
    let has_write = |follower| {
        let mut own = lane.trace.events.iter().filter(|event| event.actor == follower);
        own.any(|event| matches!(event.what, EventKind::Received { op: received, .. } if received == op))
    };
    let is_holder_down = |at_ns| {
        let mut down = lane.spans.off.all().iter().filter(|off| (off.from_ns..off.to_ns).contains(&at_ns));
        down.any(|off| off.actor != node && has_write(off.actor))
    };
    let nodes = lane.trace.actors.iter().filter(|actor| matches!(actor, Actor::Node(_)));
    let alone = match (lane.spans.replicated_ns(op), successor) {
        (None, _) if nodes.count() == 1 => " The write was not on its disk yet.",
        (None, _) => " No other node had the write yet.",
        (_, Some((_, since_ns))) if is_holder_down(since_ns) => {
            " A follower had the write, but it crashed too. The new leader didn’t have it."
        }
        (_, Some(_)) => " A follower had the write, but the new leader did not.",
        (_, None) if current.is_some_and(|(_, since_ns)| (crashed_ns..=lost_ns).contains(&since_ns)) => {
            " That node came back without the write, and led again."
        }
        (_, None) => "",
    };
    let (node, how) = (actor(lane.trace, node), how_stopped(lane, node, crashed_ns));
    let subject = match lane.spans.lost(until_ns).nth(1) {
        Some(_) => format!("The last lost write, {},", written(lane.trace, lane.trace.operation(op))),
        None => "The client".into(),
    };
    Some(format!("{subject} got its “ok” {before} before {node} {how}.{alone}"))
}

/// Describes a deleted list item that reappeared when two versions of the list were merged.
fn returned_item(lane: &Lane<'_>, op: OpAt) -> Option<String> {
    let (trace, read) = (lane.trace, lane.trace.operation(op));
    let merged = lane.spans.requests.get(op).filter(|request| request.chosen.len() > 1)?;
    let found = trace.texts.get(read.result?);
    if found.contains('|') {
        return None;
    }
    let has = |at: VersionAt, item: &str| {
        trace
            .versions
            .get(at)
            .value
            .is_some_and(|value| trace.texts.get(value).split(',').any(|one| one == item))
    };
    let was_removed = |item: &str, by: VersionAt| {
        let mut older = trace.versions.iter().filter(|(_, older)| trace.versions.get(by).knows(older));
        !has(by, item) && older.any(|(at, _)| has(at, item))
    };
    let item = found.split(',').find(|item| merged.chosen.iter().any(|at| was_removed(item, *at)))?;
    Some(format!("{} is back, although a client had removed it.", capital(item)))
}

/// Describes a read that returned the value of a write that had timed out, and how that is possible.
fn failed_write(lane: &Lane<'_>, op: OpAt) -> Option<(String, &'static str)> {
    let trace = lane.trace;
    let reads = trace.operations.iter().enumerate().take(op.at() + 1);
    let mut reads = reads.filter(|(_, read)| read.kind == OpKind::Get && read.outcome == Outcome::Ok);
    reads.find_map(|(at, read)| {
        let request = lane.spans.requests.get(OpAt(at as u32))?;
        let failed = request.chosen.iter().map(|version| trace.versions.get(*version).op).find(|write| {
            let write = trace.operation(*write);
            write.outcome == Outcome::Unknown && write.end_ns.is_some_and(|ns| ns <= read.start_ns)
        })?;
        let why = match lane.spans.requests.get(failed).and_then(|request| request.decided_ns) {
            Some(_) => "Enough replicas confirmed it, but its client didn’t hear that in time.",
            None => "Too few replicas had confirmed it, but those kept it.",
        };
        let write = written(trace, trace.operation(failed));
        let found = if request.chosen.len() > 1 { "included" } else { "found" };
        Some((format!("A read {found} {write}, although that write had timed out."), why))
    })
}

/// Describes a read that returned an older version than an earlier read of the same key.
fn back_in_time(lane: &Lane<'_>, op: OpAt) -> Option<String> {
    let (trace, read) = (lane.trace, lane.trace.operation(op));
    let chosen = &lane.spans.requests.get(op)?.chosen;
    let is_newer = |(at, other): &(usize, &Operation)| {
        let is_earlier = other.key == read.key && other.done_ns().is_some_and(|ns| ns <= read.start_ns);
        let seen =
            lane.spans.requests.get(OpAt(*at as u32)).filter(|_| is_earlier && other.kind == OpKind::Get);
        seen.is_some_and(|seen| {
            seen.chosen.iter().any(|newer| chosen.iter().all(|older| trace.is_older(*older, *newer)))
        })
    };
    let (_, newer) = trace.operations.iter().enumerate().find(is_newer)?;
    let [one, other] = [newer, read].map(|op| client(trace, op));
    Some(format!("{one} found {}. Later, {other} still found {}.", found(trace, newer), found(trace, read)))
}
