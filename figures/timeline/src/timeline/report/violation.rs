//! Reports a broken guarantee: its symptom for clients, and the evidence.

use super::{Gap, Loss, Overruled, Report, leader, quorum};
use crate::{
    text::short,
    timeline::text::{is_the_client, operation_name, pair, written},
};
use quorate_model::{
    consistency::{Guarantee, Verdict},
    trace::{EventKind, Keeps, OpAt, OpKind, Operation, Outcome, Trace, VersionAt},
};

pub enum Violation {
    /// A result that a single copy of the data couldn't give.
    Anomaly(Anomaly),
    Plain(Option<Symptom>, Option<Evidence>),
}

/// A client's name. `None` for the only client, unless it has one.
type Client = Option<String>;

pub enum Anomaly {
    /// An item that was removed from a list is in the merged list.
    ItemReturned(String),
    /// A read returned a write that had timed out.
    FailedWriteRead {
        write: String,
        is_among_several: bool,
        had_quorum: bool,
    },
    Siblings,
    /// Each is a client and what it found. The second read began later, and found an older version.
    BackInTime([(Client, String); 2]),
}

/// Writes and results are given as "x=5" or "no x".
pub enum Symptom {
    Undeleted { key: String },
    Lost,
    MissedOwnWrite { client: Client, write: String, found: String },
    MissedOwnDeletion { client: Client, key: String, found: String },
    WentBack { client: Client, newer: String, found: String },
    Stale { found: String, write: String },
    EffectFirst { client: Client, effect: String, found: String },
    Overwritten { write: String, has_other_writer: bool },
    Differs { key: String },
}

pub enum Evidence {
    Loss(Loss),
    Gap(Gap),
    Overruled(Overruled),
    OldLeaderAnswered {
        old: String,
        new: String,
    },
    OldLeaderAccepted {
        old: String,
        new: String,
        write: String,
        is_lost: bool,
    },
    /// The time from the writer's "ok" to the start of the read.
    ReadAfterOk(u64),
    Conflict(Timestamps),
    /// The node that answered a read, and the write that the read missed.
    Lagged {
        node: String,
        write: String,
        holding: Holding,
    },
    CutAtEnd,
}

/// The timestamps of two concurrent writes.
#[derive(Clone, Copy)]
pub enum Timestamps {
    Equal,
    Reversed,
    InOrder,
}

#[derive(Clone, Copy)]
pub enum Holding {
    InLeadersLog,
    InLog,
    Missing,
}

const fn is_about_order(rule: Guarantee) -> bool {
    matches!(rule, Guarantee::Linearizable | Guarantee::Sequential)
}

impl Report<'_> {
    pub fn violation(&self, verdict: &Verdict) -> Violation {
        let (rule, op) = (verdict.rule, verdict.violation().and_then(|violation| violation.op));
        match op.filter(|_| is_about_order(rule)).and_then(|op| self.anomaly(op)) {
            Some(anomaly) => Violation::Anomaly(anomaly),
            None => Violation::Plain(op.and_then(|op| self.symptom(rule, op)), self.evidence(verdict, op)),
        }
    }

    /// True if this rule is about the order of operations, and a read returned siblings.
    pub fn returns_siblings(&self, rule: Guarantee) -> bool {
        is_about_order(rule) && self.lane.spans.requests.iter().any(|(op, _)| self.has_siblings(op))
    }

    fn has_siblings(&self, read: OpAt) -> bool {
        self.lane.spans.requests.get(read).is_some_and(|request| request.chosen.len() > 1)
    }

    fn client(&self, op: &Operation) -> Client {
        (!is_the_client(self.lane.trace, op.client)).then(|| self.name(op.client))
    }

    fn found(&self, read: &Operation) -> String {
        pair(self.lane.trace, read.key, read.result)
    }

    fn symptom(&self, rule: Guarantee, at: OpAt) -> Option<Symptom> {
        let (trace, op) = (self.lane.trace, self.lane.trace.operation(at));
        let (client, key, found) = (self.client(op), short(trace.texts.get(op.key)), self.found(op));
        let mut earlier_reads = trace.operations.iter().rev().filter(|read| {
            (read.client, read.kind) == (op.client, OpKind::Get)
                && read.done_ns().is_some_and(|ns| ns <= op.start_ns)
        });
        let was_written =
            || trace.operations[..at.at()].iter().any(|it| it.key == op.key && it.value.is_some());
        Some(match rule {
            Guarantee::AcknowledgedKept if op.kind == OpKind::Delete && was_written() => {
                Symptom::Undeleted { key }
            }
            Guarantee::AcknowledgedKept => Symptom::Lost,
            Guarantee::ReadYourWrites => match missed_write(trace, op, |write| write.client == op.client)? {
                write if write.value.is_some() => {
                    Symptom::MissedOwnWrite { client, write: written(trace, write), found }
                }
                _ => Symptom::MissedOwnDeletion { client, key, found },
            },
            Guarantee::MonotonicReads => {
                let newer = earlier_reads.find(|read| read.key == op.key && read.result != op.result)?;
                Symptom::WentBack { client, newer: self.found(newer), found }
            }
            Guarantee::FreshReads => {
                Symptom::Stale { found, write: written(trace, missed_write(trace, op, |_| true)?) }
            }
            Guarantee::ConsistentPrefix
            | Guarantee::MonotonicWrites
            | Guarantee::WritesFollowReads
            | Guarantee::Causal => Symptom::EffectFirst {
                client,
                effect: self.found(earlier_reads.find(|read| read.key != op.key)?),
                found,
            },
            Guarantee::SeenFirst => Symptom::Overwritten {
                write: written(trace, op),
                has_other_writer: trace
                    .operations
                    .iter()
                    .any(|it| it.kind.is_write() && it.client != op.client),
            },
            Guarantee::SameData => Symptom::Differs { key },
            _ => return None,
        })
    }

    fn evidence(&self, verdict: &Verdict, op: Option<OpAt>) -> Option<Evidence> {
        let lane = self.lane;
        let in_quorum = |op| {
            quorum::gap(lane, op)
                .map(Evidence::Gap)
                .or_else(|| quorum::overruled(lane, op).map(Evidence::Overruled))
        };
        match (verdict.rule, op) {
            (Guarantee::AcknowledgedKept, op) => self.loss(op).map(Evidence::Loss),
            (Guarantee::FreshReads, Some(op)) => {
                in_quorum(op).or_else(|| self.old_leader_answered(op)).or_else(|| self.read_after_ok(op))
            }
            (Guarantee::ReadYourWrites, Some(op)) if lane.trace.keeps == Keeps::Versions => {
                in_quorum(op).or_else(|| self.read_after_ok(op))
            }
            (Guarantee::SeenFirst, Some(op)) => Some(Evidence::Conflict(self.timestamps(op))),
            (Guarantee::OneWriter, Some(op)) => self.old_leader_accepted(verdict, op),
            (Guarantee::SameData, _) => None,
            (Guarantee::Converged, _) if self.is_cut_at_end() => Some(Evidence::CutAtEnd),
            (_, op) => self.lagged(op?),
        }
    }

    fn read_after_ok(&self, read: OpAt) -> Option<Evidence> {
        let read = self.lane.trace.operation(read);
        Some(Evidence::ReadAfterOk(read.start_ns - missed_write(self.lane.trace, read, |_| true)?.end_ns?))
    }

    /// Applies if the node that answered still thought that it was the leader.
    fn old_leader_answered(&self, read: OpAt) -> Option<Evidence> {
        let read = self.lane.trace.operation(read);
        let (old, (new, _)) = (read.answered_by?, leader(self.lane, read.partition, read.start_ns)?);
        let end_ns = read.end_ns?;
        let still_leads = self.lane.spans.leads.all().iter().any(|lead| {
            (lead.actor, lead.value.partition) == (old, read.partition)
                && lead.contains(read.start_ns)
                && lead.contains(end_ns)
        });
        (still_leads && old != new)
            .then(|| Evidence::OldLeaderAnswered { old: self.name(old), new: self.name(new) })
    }

    fn old_leader_accepted(&self, verdict: &Verdict, op: OpAt) -> Option<Evidence> {
        let trace = self.lane.trace;
        let event = trace.events.get(verdict.violation()?.event? as usize)?;
        let (new, _) = leader(self.lane, trace.operation(op).partition, event.at_ns)
            .filter(|(new, _)| *new != event.actor)?;
        Some(Evidence::OldLeaderAccepted {
            old: self.name(event.actor),
            new: self.name(new),
            write: operation_name(trace, op),
            is_lost: self.lane.spans.lost(self.until_ns).any(|(lost, _)| lost == op),
        })
    }

    fn timestamps(&self, op: OpAt) -> Timestamps {
        let versions = &self.lane.trace.versions;
        let Some(lost) = self.lane.spans.requests.get(op).and_then(|write| write.made) else {
            return Timestamps::InOrder;
        };
        let lost = versions.get(lost);
        let rivals = || versions.iter().map(|(_, other)| other).filter(|other| other.key == lost.key);
        if rivals().any(|other| other.op != op && other.clock_us == lost.clock_us) {
            Timestamps::Equal
        } else if rivals().any(|other| other.op < op && other.clock_us > lost.clock_us) {
            Timestamps::Reversed
        } else {
            Timestamps::InOrder
        }
    }

    fn lagged(&self, read: OpAt) -> Option<Evidence> {
        let (trace, read) = (self.lane.trace, self.lane.trace.operation(read));
        let node = read.answered_by.filter(|_| trace.keeps == Keeps::Log)?;
        let write =
            missed_write(trace, read, |_| true).filter(|write| trace.stored_value(write) != read.result)?;
        let mut position_in_log = None;
        for event in
            trace.events[..trace.events_until(read.start_ns)].iter().filter(|event| event.actor == node)
        {
            match event.what {
                EventKind::Accepted { op, position, .. } | EventKind::Received { op, position, .. }
                    if core::ptr::eq(trace.operation(op), write) =>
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
        let is_leader = leader(self.lane, read.partition, read.start_ns)
            .is_some_and(|(leader, _)| leader == node)
            && write.answered_by == Some(node);
        let holding = match position_in_log {
            Some(_) if is_leader => Holding::InLeadersLog,
            Some(_) => Holding::InLog,
            None => Holding::Missing,
        };
        Some(Evidence::Lagged { node: self.name(node), write: written(trace, write), holding })
    }

    fn anomaly(&self, op: OpAt) -> Option<Anomaly> {
        self.returned_item(op)
            .or_else(|| self.failed_write(op))
            .or_else(|| self.has_siblings(op).then_some(Anomaly::Siblings))
            .or_else(|| self.back_in_time(op))
    }

    fn returned_item(&self, op: OpAt) -> Option<Anomaly> {
        let trace = self.lane.trace;
        let merged = self.lane.spans.requests.get(op).filter(|request| request.chosen.len() > 1)?;
        let found =
            Some(trace.texts.get(trace.operation(op).result?)).filter(|found| !found.contains('|'))?;
        let has = |at: VersionAt, item: &str| {
            let value = trace.versions.get(at).value;
            value.is_some_and(|value| trace.texts.get(value).split(',').any(|one| one == item))
        };
        let was_removed = |item: &str, by: VersionAt| {
            let mut older = trace.versions.iter().filter(|(_, older)| trace.versions.get(by).knows(older));
            !has(by, item) && older.any(|(at, _)| has(at, item))
        };
        let item = found.split(',').find(|item| merged.chosen.iter().any(|at| was_removed(item, *at)))?;
        Some(Anomaly::ItemReturned(item.into()))
    }

    fn failed_write(&self, op: OpAt) -> Option<Anomaly> {
        let (trace, requests) = (self.lane.trace, &self.lane.spans.requests);
        let reads = (0..=op.0).map(OpAt).zip(&trace.operations);
        let mut reads = reads.filter(|(_, read)| read.kind == OpKind::Get && read.outcome == Outcome::Ok);
        reads.find_map(|(at, read)| {
            let chosen = &requests.get(at)?.chosen;
            let failed = chosen.iter().map(|version| trace.versions.get(*version).op).find(|write| {
                let write = trace.operation(*write);
                write.outcome == Outcome::Unknown && write.end_ns.is_some_and(|ns| ns <= read.start_ns)
            })?;
            Some(Anomaly::FailedWriteRead {
                write: written(trace, trace.operation(failed)),
                is_among_several: chosen.len() > 1,
                had_quorum: requests.get(failed).is_some_and(|request| request.decided_ns.is_some()),
            })
        })
    }

    fn back_in_time(&self, op: OpAt) -> Option<Anomaly> {
        let (trace, requests) = (self.lane.trace, &self.lane.spans.requests);
        let (read, chosen) = (trace.operation(op), &requests.get(op)?.chosen);
        let is_newer = |(at, other): &(OpAt, &Operation)| {
            let is_earlier = other.key == read.key && other.done_ns().is_some_and(|ns| ns <= read.start_ns);
            requests.get(*at).filter(|_| is_earlier && other.kind == OpKind::Get).is_some_and(|seen| {
                seen.chosen.iter().any(|newer| chosen.iter().all(|older| trace.is_older(*older, *newer)))
            })
        };
        let (_, newer) = (0..).map(OpAt).zip(&trace.operations).find(is_newer)?;
        Some(Anomaly::BackInTime([newer, read].map(|op| (self.client(op), self.found(op)))))
    }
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
