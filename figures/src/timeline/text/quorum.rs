//! Explains how a read was answered without a leader.

use super::{actor, label::version, operation_name};
use crate::{text::list, timeline::Lane};
use quorate_core::{
    metrics::Request,
    trace::{Actor, Arrival, EventKind, OpAt, Topic},
    util::OrderBy,
};

/// Explains the latest read that was stale, that found several versions, or that found replicas which differ.
pub(super) fn why(lane: &Lane<'_>, until_ns: u64) -> Vec<String> {
    let is_interesting = |request: &Request| {
        request.missed.is_some()
            || request.chosen.len() > 1
            || request.differs_ns.is_some_and(|ns| ns <= until_ns)
    };
    let all = lane.spans.requests.iter().filter_map(|(op, request)| {
        let decided_ns = request.decided_ns.filter(|ns| *ns <= until_ns && is_interesting(request))?;
        Some((request.missed.is_some(), decided_ns, op, request))
    });
    let Some((_, decided_ns, op, request)) = all.max_by_key(|(is_stale, ns, op, _)| (*is_stale, *ns, *op))
    else {
        return Vec::new();
    };
    let trace = lane.trace;
    if let Some(write) = request.missed {
        let (used, write) = (sources(lane, op, decided_ns), operation_name(trace, write));
        let had = if used.len() == 1 { "which did not have" } else { "and none of them had" };
        return vec![format!("The read was answered from {}, {had} {write} yet.", list(&used))];
    }
    let versions: Vec<String> = request.chosen.iter().map(|at| version(trace, *at)).collect();
    if let [_, _, ..] = versions.as_slice() {
        return vec![format!(
            "{} were written at the same time, so the read found both.",
            versions.join(" and ")
        )];
    }
    let answers = answers(lane, op, until_ns).into_iter().map(|(_, said)| said).collect::<Vec<_>>();
    let newest = versions.first().map(|newest| format!("The newest one, {newest}, counted."));
    [format!("The read got answers from {}.", list(&answers))].into_iter().chain(newest).collect()
}

/// The replicas that answered a read in time. The coordinator may be one of them, without a message.
fn sources(lane: &Lane<'_>, op: OpAt, decided_ns: u64) -> Vec<String> {
    let (trace, key) = (lane.trace, lane.trace.operation(op).key);
    let coordinator = lane.spans.requests.get(op).and_then(|request| request.coordinator);
    let own = coordinator.map(|(actor, _)| actor).filter(|at| {
        let is_here = |what| matches!(what, EventKind::Stored { version, .. } if trace.versions.get(version).key == key);
        let until = trace.events_until(decided_ns);
        matches!(trace.actor(*at), Actor::Node(_))
            && trace.events[..until].iter().any(|event| event.actor == *at && is_here(event.what))
    });
    let own = own.map(|at| actor(trace, at));
    own.into_iter().chain(answers(lane, op, decided_ns).into_iter().map(|(who, _)| who)).collect()
}

/// The replicas that answered, in the order of their answers: "n1", and "n1 (x=5 v2)" with what it had.
fn answers(lane: &Lane<'_>, op: OpAt, until_ns: u64) -> Vec<(String, String)> {
    let trace = lane.trace;
    let found =
        trace.messages.iter().filter(|message| message.op == Some(op) && message.topic == Topic::Found);
    let mut all: Vec<(u64, String, String)> = Vec::new();
    for message in found {
        let Arrival::At(ns) = message.arrival else { continue };
        let who = actor(trace, message.from);
        let said =
            message.version.map_or_else(|| who.clone(), |at| format!("{who} ({})", version(trace, at)));
        all.push((ns, who, said));
    }
    all.order_by_key(|(ns, ..)| *ns);
    all.into_iter().filter(|(ns, ..)| *ns <= until_ns).map(|(_, who, said)| (who, said)).collect()
}
