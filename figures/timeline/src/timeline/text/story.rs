//! Facts about a run that several texts need, and the description of its picture.

use super::{Fact, operation_name};
use crate::timeline::Lane;
use quorate_model::{
    metrics::Leadership,
    trace::{ActorAt, Message, OpAt, Style, Topic},
    util::{PartitionId, distinct},
};

pub fn title(lanes: &[Lane<'_>]) -> String {
    let names: Vec<&str> = lanes.iter().map(|lane| lane.title.as_str()).collect();
    format!("Messages over time: {}", names.join(", "))
}

/// Describes the picture for screen readers.
pub fn description(lanes: &[Lane<'_>], until_ns: u64) -> String {
    let each = lanes.iter().map(|lane| {
        let facts = super::lane_facts(lane, until_ns);
        let texts: Vec<String> = facts.iter().map(in_words).collect();
        format!("{} ({}): {}.", lane.title, lane.subtitle, texts.join(", "))
    });
    each.collect::<Vec<_>>().join(" ")
}

fn in_words(fact: &Fact) -> String {
    if fact.what.is_empty() { fact.number.clone() } else { format!("{} {}", fact.number, fact.what) }
}

/// The names of the lost writes.
pub(super) fn names_of_lost(lane: &Lane<'_>, until_ns: u64) -> Vec<String> {
    lane.spans.lost(until_ns).map(|(op, _)| operation_name(lane.trace, op)).collect()
}

/// The node that accepted a write and when it went down, if that happened between the write and its loss.
pub(super) fn fatal_crash(lane: &Lane<'_>, op: OpAt, lost_ns: u64) -> Option<(ActorAt, u64)> {
    let (node, meanwhile) = (lane.spans.accepted_by(op)?, lane.spans.acknowledged_ns(op)?..=lost_ns);
    let off =
        lane.spans.off.all().iter().find(|off| off.actor == node && meanwhile.contains(&off.from_ns))?;
    Some((node, off.from_ns))
}

/// The last leader that crashed by `until_ns`, and when.
pub(super) fn dead_leader(lane: &Lane<'_>, until_ns: u64) -> Option<(ActorAt, u64)> {
    let deaths = lane.spans.off.all().iter().filter(|span| span.from_ns <= until_ns);
    let mut of_leaders = deaths.filter(|death| {
        lane.spans.leads.all().iter().any(|lead| lead.actor == death.actor && lead.to_ns == death.from_ns)
    });
    of_leaders.next_back().map(|span| (span.actor, span.from_ns))
}

/// The leader of a partition at `at_ns`, and when it became leader.
pub(super) fn leader(lane: &Lane<'_>, partition: PartitionId, at_ns: u64) -> Option<(ActorAt, u64)> {
    let spans = lane.spans.leads.all().iter().rev();
    let mut now = spans.filter(|span| span.value.partition == partition && span.contains(at_ns));
    now.next().map(|span| (span.actor, span.from_ns))
}

/// The total time without a leader up to `until_ns`, in nanoseconds, for the worst-affected partition.
pub(super) fn leaderless_ns(lane: &Lane<'_>, until_ns: u64) -> u64 {
    let partitions = distinct(lane.spans.leads.all().iter().map(|span| span.value.partition));
    let without = |partition: PartitionId| {
        let outages = Leadership::of(lane.trace, partition).unled();
        outages.iter().map(|outage| outage.to_ns.min(until_ns).saturating_sub(outage.from_ns)).sum()
    };
    partitions.into_iter().map(without).max().unwrap_or(0)
}

/// The time at which the client learned that its write succeeded. Falls back to the time at which a node acknowledged the write.
pub(super) fn write_done_ns(lane: &Lane<'_>, op: OpAt) -> Option<u64> {
    lane.trace.operation(op).done_ns().or_else(|| lane.spans.acknowledged_ns(op))
}

/// True if a leader sends its log without waiting for an answer.
pub(super) fn is_async(lane: &Lane<'_>) -> bool {
    let is_unawaited = |message: &Message| (message.topic, message.style) == (Topic::Entries, Style::OneWay);
    lane.trace.messages.iter().any(is_unawaited)
}
