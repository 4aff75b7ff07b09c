//! Explains how a read got its result in leaderless replication.

use super::{actor, label::version, operation_name};
use crate::{text::list, timeline::Lane};
use quorate_model::{
    metrics::Request,
    trace::{Actor, ActorAt, Arrival, DropReason, EventKind, OpAt, StoreReason, Topic, Trace, VersionAt},
};

/// Explains the latest stale read, or else the latest read that found several versions or replicas that disagree.
pub(super) fn why(lane: &Lane<'_>, until_ns: u64) -> Vec<String> {
    let is_interesting = |request: &Request| {
        request.missed.is_some()
            || request.chosen.len() > 1
            || request.differs_ns.is_some_and(|ns| ns <= until_ns)
    };
    let all = lane.spans.requests.iter().filter_map(|(op, request)| {
        let is_wrong = request.missed.is_some() || newer_read(lane, op, request).is_some();
        let decided_ns =
            request.decided_ns.filter(|ns| *ns <= until_ns && (is_wrong || is_interesting(request)))?;
        Some(((request.missed.is_some(), is_wrong), decided_ns, op, request))
    });
    let Some((_, _, op, request)) = all.max_by_key(|(severity, ns, op, _)| (*severity, *ns, *op)) else {
        return Vec::new();
    };
    let trace = lane.trace;
    if let Some(write) = request.missed {
        let stale = why_stale(lane, request, &deciding_answers(lane, op), write);
        return before_stale_copy(lane, op).into_iter().flatten().chain(stale).collect();
    }
    let versions: Vec<String> = request.chosen.iter().map(|at| version(trace, *at)).collect();
    if let count @ 2.. = versions.len() {
        let found = if count > 4 { format!("{count} values") } else { list(&versions) };
        return vec![format!(
            "The read found {found}. No writer had seen another of these values, so the replicas kept them all."
        )];
    }
    let mut texts =
        newer_read(lane, op, request).map(|(op, read)| how_answered(lane, op, read, 0)).unwrap_or_default();
    texts.extend(how_answered(lane, op, request, until_ns));
    texts
}

/// Lists the answers that a read waited for, and those that came too late but before `until_ns`.
fn how_answered(lane: &Lane<'_>, op: OpAt, read: &Request, until_ns: u64) -> Vec<String> {
    let (trace, decided_ns) = (lane.trace, read.decided_ns.unwrap_or(0));
    let all = answers(lane, op, trace.events_until(until_ns.max(decided_ns)))
        .iter()
        .map(|answer| answer.text(trace))
        .collect::<Vec<_>>();
    let (in_time, late) = all.split_at(deciding_answers(lane, op).len().min(all.len()));
    let late = (!late.is_empty()).then(|| format!("It didn’t wait for {}.", list(late)));
    let newest = match read.chosen[..] {
        [] => None,
        [newest] => Some(format!("The newest one, {}, counted.", version(trace, newest))),
        _ => Some("It returned several values.".into()),
    };
    let is_shared = trace
        .operations
        .iter()
        .any(|other| !other.kind.is_write() && other.client != trace.operation(op).client);
    let whose =
        if is_shared { format!("{}’s", actor(trace, trace.operation(op).client)) } else { "The".into() };
    [format!("{whose} read got answers from {}.", list(in_time))]
        .into_iter()
        .chain(newest)
        .chain(late)
        .collect()
}

/// A read that ended before this one began, and returned a newer version.
fn newer_read<'a>(lane: &Lane<'a>, op: OpAt, read: &Request) -> Option<(OpAt, &'a Request)> {
    let (trace, [found]) = (lane.trace, read.chosen.as_slice()) else { return None };
    lane.spans.requests.iter().find(|(other, earlier)| {
        let [other, op] = [*other, op].map(|at| trace.operation(at));
        other.key == op.key
            && other.done_ns().is_some_and(|ns| ns < op.start_ns)
            && earlier.chosen.iter().any(|seen| trace.is_older(*found, *seen))
    })
}

/// Explains a stale read: the replicas that answered either hadn't received the write or no longer had it.
fn why_stale(lane: &Lane<'_>, read: &Request, answers: &[Answer], write: OpAt) -> Vec<String> {
    let name = operation_name(lane.trace, write);
    let reason = overruled(lane, read, answers, write).unwrap_or_else(|| match answers {
        [_] => format!("It did not have {name}."),
        _ => format!("None of them had {name}."),
    });
    let replicas: Vec<String> = answers.iter().map(|answer| actor(lane.trace, answer.replica)).collect();
    vec![format!("The read got answers from {}.", list(&replicas)), reason]
}

/// Explains a stale read that lag didn't cause.
pub(super) fn no_lag(lane: &Lane<'_>, read: OpAt) -> Option<String> {
    let request = lane.spans.requests.get(read)?;
    overruled(lane, request, &deciding_answers(lane, read), request.missed?)
}

/// Says why a write didn't count for a read, if it was dropped or lost to a later timestamp.
fn overruled(lane: &Lane<'_>, read: &Request, answers: &[Answer], write: OpAt) -> Option<String> {
    let (trace, name) = (lane.trace, operation_name(lane.trace, write));
    let made = lane.spans.requests.get(write).and_then(|write| write.made);
    let events = &trace.events[..trace.events_until(read.decided_ns.unwrap_or(0))];
    let mut events = events.iter().filter(|event| answers.iter().any(|answer| answer.replica == event.actor));
    let dropped = events.find_map(|event| match event.what {
        EventKind::Dropped { version, why, .. } if Some(version) == made => {
            Some((actor(trace, event.actor), why))
        }
        _ => None,
    });
    let clock_us = |at: VersionAt| trace.versions.get(at).clock_us;
    let was_stored = trace
        .events
        .iter()
        .any(|event| matches!(event.what, EventKind::Stored { version, .. } if Some(version) == made));
    let mut found = answers.iter().filter_map(|answer| answer.version);
    let later = found.find(|at| made.is_some_and(|made| clock_us(*at) > clock_us(made)));
    let was_found = answers.iter().any(|answer| answer.version == made);
    Some(match (dropped, later) {
        (Some((node, DropReason::Purged)), _) => {
            format!("{node} had already purged the tombstone of {name}.")
        }
        (Some((node, DropReason::Forgotten)), _) => {
            format!("{node} lost {name} in a crash, before it was on disk.")
        }
        (dropped, Some(later)) if dropped.is_some() || !was_stored || was_found => {
            format!("{} has a later timestamp than {name}, so it won.", version(trace, later))
        }
        _ => return None,
    })
}

/// A new replica that answered a stale read, after it had copied its data from a node that lacked the write.
pub struct StaleCopy {
    newcomer: ActorAt,
    source: ActorAt,
    write: OpAt,
}

pub fn stale_copy(lane: &Lane<'_>, read: OpAt) -> Option<StaleCopy> {
    let (trace, request) = (lane.trace, lane.spans.requests.get(read)?);
    let (write, decided_ns) = (request.missed?, request.decided_ns?);
    let done_ns = trace.operation(write).done_ns()?;
    let replicas = answering_replicas(lane, read);
    let mut copies = trace
        .messages
        .iter()
        .filter(|message| message.topic == Topic::Stream && replicas.contains(&message.to));
    let copy = copies.find(|copy| {
        (done_ns..decided_ns).contains(&copy.sent_ns)
            && matches!(copy.arrival, Arrival::At(ns) if ns <= decided_ns)
            && !holders(lane, write, copy.sent_ns).contains(&copy.from)
    })?;
    Some(StaleCopy { newcomer: copy.to, source: copy.from, write })
}

/// The nodes that had stored a write by `until_ns`, in order.
fn holders(lane: &Lane<'_>, write: OpAt, until_ns: u64) -> Vec<ActorAt> {
    let made = lane.spans.requests.get(write).and_then(|write| write.made);
    let events = lane.trace.events[..lane.trace.events_until(until_ns)].iter();
    let stored = events.filter(|event| {
        matches!(event.what, EventKind::Stored { version, why, .. } if Some(version) == made && why != StoreReason::Disk)
    });
    stored.map(|event| event.actor).collect()
}

/// Explains a stale read that W + R > N doesn't prevent: the write's quorum included nodes that are not replicas at the time of
/// the read.
pub(super) fn gap_in_quorum(lane: &Lane<'_>, read: OpAt) -> Option<String> {
    let (trace, write) = (lane.trace, lane.spans.requests.get(read)?.missed?);
    let name = operation_name(trace, write);
    if let Some(StaleCopy { newcomer, source, .. }) = stale_copy(lane, read) {
        let [newcomer, source] = [newcomer, source].map(|node| actor(trace, node));
        return Some(format!(
            "{source} had missed {name}, and {newcomer} copied its data from {source}. Then {newcomer} was part of the read’s quorum."
        ));
    }
    let asked = answering_replicas(lane, read);
    let (_, stand_in) =
        lane.spans.requests.get(write)?.stand_ins.iter().find(|(_, node)| !asked.contains(node))?;
    Some(format!(
        "{} had confirmed {name} in place of a replica, but the read got its answers from other nodes.",
        actor(trace, *stand_in)
    ))
}

/// Describes the steps that led to a [`StaleCopy`].
fn before_stale_copy(lane: &Lane<'_>, read: OpAt) -> Option<[String; 2]> {
    let StaleCopy { newcomer, source, write } = stale_copy(lane, read)?;
    let (trace, name) = (lane.trace, operation_name(lane.trace, write));
    let holders = holders(lane, write, trace.operation(write).done_ns()?);
    let holders: Vec<String> = holders.iter().map(|node| actor(trace, *node)).collect();
    let [newcomer, source] = [newcomer, source].map(|node| actor(trace, node));
    (!holders.is_empty()).then(|| {
        [
            format!("{} stored {name}, which was enough for an “ok”.", list(&holders)),
            format!("Then {newcomer} became a replica and copied from {source}, which had missed it."),
        ]
    })
}

/// The replicas that had responded by the time the coordinator answered a read.
pub fn answering_replicas(lane: &Lane<'_>, read: OpAt) -> Vec<ActorAt> {
    deciding_answers(lane, read).iter().map(|answer| answer.replica).collect()
}

struct Answer {
    replica: ActorAt,
    /// The version that the replica returned. `None` if it had no version, or several.
    version: Option<VersionAt>,
}

impl Answer {
    /// Formats the replica and its version: "n1 (x=5 v2)".
    fn text(&self, trace: &Trace) -> String {
        let who = actor(trace, self.replica);
        self.version.map_or_else(|| who.clone(), |at| format!("{who} ({})", version(trace, at)))
    }
}

/// The answers from which a read got its result.
fn deciding_answers(lane: &Lane<'_>, read: OpAt) -> Vec<Answer> {
    lane.trace.events_until_served(read).map(|events| answers(lane, read, events)).unwrap_or_default()
}

/// The first answer of each replica to a read during the first `events` events. A replica answers twice if its digest differs.
fn answers(lane: &Lane<'_>, op: OpAt, events: usize) -> Vec<Answer> {
    let mut arrived = lane.trace.answers(op, events).peekable();
    let mut answers = Vec::from_iter(own_answer(lane, op, arrived.peek().is_none()));
    for message in arrived {
        if answers.iter().all(|answer| answer.replica != message.from) {
            answers.push(Answer { replica: message.from, version: message.version });
        }
    }
    answers
}

/// The coordinator's own answer, which needs no message. `None` if the coordinator is not a replica. We assume that it is a replica
/// if it ever stores the key or is sent it, or if it needed no other node.
fn own_answer(lane: &Lane<'_>, op: OpAt, is_alone: bool) -> Option<Answer> {
    let (trace, key) = (lane.trace, lane.trace.operation(op).key);
    let (replica, start_ns) = lane.spans.requests.get(op)?.coordinator?;
    let is_sent_key = trace.messages.iter().any(|message| {
        let is_from_node = matches!(trace.actor(message.from), Actor::Node(_));
        (message.to, message.topic) == (replica, Topic::Write)
            && is_from_node
            && message.op.is_some_and(|op| trace.operation(op).key == key)
    });
    let (mut is_replica, mut held) = (is_alone || is_sent_key, None);
    for event in trace.events.iter().filter(|event| event.actor == replica) {
        let is_before = event.at_ns <= start_ns;
        match event.what {
            EventKind::Stored { version, .. } if trace.versions.get(version).key == key => {
                is_replica = true;
                held = is_before.then_some(version).or(held);
            }
            EventKind::Dropped { version, .. } if is_before && held == Some(version) => held = None,
            _ => {}
        }
    }
    is_replica.then_some(Answer { replica, version: held })
}

/// True if a coordinator gave up on an operation after waiting for replicas (Cassandra's `WriteTimeout`). If it gives up at once
/// (`Unavailable`), it has contacted no replica, and a write has no effect.
pub fn is_timeout(trace: &Trace, op: OpAt, at_ns: u64) -> bool {
    let events = trace.events[..trace.events_until(at_ns)].iter().rev();
    let mut now = events.take_while(|event| event.at_ns == at_ns).map(|event| event.what);
    let is_request = |what| match what {
        EventKind::Arrived(at) => {
            (trace.message(at).topic, trace.message(at).op) == (Topic::Request, Some(op))
        }
        what => what == EventKind::Invoked(op),
    };
    now.clone().any(|what| matches!(what, EventKind::Short { op: short, .. } if short == op))
        && !now.any(is_request)
}

/// Why a coordinator gave up, in a few words.
pub fn too_few(is_timeout: bool, got: u32, need: u32, place: &str) -> String {
    let state = if is_timeout { "answered" } else { "reachable" };
    if got == 0 {
        format!("needs {need}{place}, none {state}")
    } else {
        format!("needs {need}{place}, {got} {state}")
    }
}

/// A suffix that names a node's data centre, such as " in Oregon". Empty if `node` is `None`.
pub fn in_data_centre(trace: &Trace, node: Option<ActorAt>) -> String {
    let found = node.and_then(|at| trace.data_centre(at));
    found.map(|location| format!(" in {}", super::data_centre(trace, location))).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorate_model::{results::Run, scenario::parse};

    #[test]
    fn each_quorum_names_the_data_centre_that_is_gone() {
        let run = Run::new(parse("v=1&s=dc-lost").scenario);
        let trace = run.simulations().unwrap().all().unwrap()[2].trace();
        let labels = trace.events.iter().filter_map(|event| match event.what {
            EventKind::Short { op, got, need, among } => {
                Some(too_few(is_timeout(trace, op, event.at_ns), got, need, &in_data_centre(trace, among)))
            }
            _ => None,
        });
        assert_eq!(
            labels.collect::<Vec<_>>(),
            ["needs 2 in Oregon, none answered", "needs 2 in Oregon, none reachable"]
        );
    }
}
