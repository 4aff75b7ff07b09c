//! Says which runs a search counts as a test of its property. For guarantees, [`Guarantee::untested_by`] decides that.

use super::Property;
use crate::{
    consistency::Guarantee,
    trace::{EventKind, Trace},
};

/// The kind of thing that must happen in a run to test a property. Only successful requests count.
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

    /// True if the run could have broken the property, and the simulation follows the real system in it.
    pub fn is_tested_by(self, trace: &Trace) -> bool {
        match self {
            Property::Guarantee(guarantee) => guarantee.untested_by(trace).is_none(),
            Property::StableLeader => {
                trace.events.iter().any(|event| matches!(event.what, EventKind::Leads { .. }))
            }
            Property::Invariants => true,
        }
    }
}
