//! Decides whether a run tests a property at all. A cluster that acknowledges no write loses none, so such a run is not
//! counted as passed. Model checkers call this vacuity (Beer, Ben-David, Eisner and Rodeh, CAV 1997).

use super::Property;
use crate::{
    consistency::Guarantee,
    trace::{Actor, EventKind, OpKind, Operation, Outcome, Trace},
};

/// A run tests a property only if it meets this condition. Only successful requests count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Precondition {
    Write,
    TwoWrites,
    /// A write takes effect, and a request returns data. They may overlap.
    WriteAndRead,
    /// A read begins after a write of its key has ended.
    ReadAfterWrite,
    ReadAfterOwnWrite,
    /// A client reads a key that was written, and then reads it again.
    SecondRead,
    /// A write succeeds, and at least two nodes are up at the end.
    WriteAndTwoNodes,
    Leader,
}

impl Property {
    /// The property's precondition, or `None` if every run tests the property.
    pub const fn precondition(self) -> Option<Precondition> {
        use Guarantee as G;
        Some(match self {
            Property::Guarantee(G::AcknowledgedKept | G::AppliedOnce | G::OneWriter | G::SameData) => {
                Precondition::Write
            }
            Property::Guarantee(G::Converged) => Precondition::WriteAndTwoNodes,
            Property::Guarantee(G::SeenFirst | G::CausalOrder) => Precondition::TwoWrites,
            Property::Guarantee(G::FreshReads) => Precondition::ReadAfterWrite,
            Property::Guarantee(G::ReadYourWrites) => Precondition::ReadAfterOwnWrite,
            Property::Guarantee(G::MonotonicReads) => Precondition::SecondRead,
            Property::Guarantee(_) => Precondition::WriteAndRead,
            Property::StableLeader => Precondition::Leader,
            Property::Invariants => return None,
        })
    }

    /// True if the run meets the property's [`Precondition`].
    pub fn is_tested_by(self, trace: &Trace) -> bool {
        let successes = || trace.operations.iter().filter(|op| op.outcome == Outcome::Ok);
        let is_write = |op: &Operation| op.kind.is_write() && op.matched;
        let reads_after = |is_meant: &dyn Fn(&Operation, &Operation) -> bool| {
            successes().filter(|read| read.kind == OpKind::Get).any(|read| {
                let is_over = |op: &Operation| op.end_ns.is_some_and(|ns| ns <= read.start_ns);
                successes().any(|op| op.key == read.key && is_over(op) && is_meant(op, read))
            })
        };
        let has_delete = || trace.operations.iter().any(|op| op.kind == OpKind::Delete);
        self.precondition().is_none_or(|precondition| match precondition {
            Precondition::Write => successes().any(is_write),
            Precondition::TwoWrites => successes().filter(|op| is_write(op)).count() > 1,
            Precondition::WriteAndRead => {
                successes().any(|op| is_write(op) || op.result.is_some())
                    && successes().any(|op| !matches!(op.kind, OpKind::Put | OpKind::Delete))
            }
            Precondition::ReadAfterWrite => reads_after(&|op, _| is_write(op)),
            Precondition::ReadAfterOwnWrite => {
                reads_after(&|op, read| is_write(op) && op.client == read.client)
            }
            Precondition::SecondRead => reads_after(&|op, read| {
                op.kind == OpKind::Get && op.client == read.client && (op.result.is_some() || has_delete())
            }),
            Precondition::WriteAndTwoNodes => successes().any(is_write) && running_nodes(trace) > 1,
            Precondition::Leader => {
                trace.events.iter().any(|event| matches!(event.what, EventKind::Leads { .. }))
            }
        })
    }
}

/// The number of nodes that are up at the end of the run.
fn running_nodes(trace: &Trace) -> usize {
    let is_running = |actor: &&Actor| {
        let mut events = trace.events.iter().rev().filter(|event| trace.actor(event.actor) == **actor);
        let last = events.find(|event| {
            matches!(event.what, EventKind::Killed | EventKind::Crashed | EventKind::Restarted)
        });
        matches!(actor, Actor::Node(_)) && last.is_none_or(|event| event.what == EventKind::Restarted)
    };
    trace.actors.iter().filter(is_running).count()
}
