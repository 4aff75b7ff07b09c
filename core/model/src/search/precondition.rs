//! Says which runs a search counts as a test of its property. For guarantees, [`Guarantee::untested_by`] decides that.

use super::Property;
use crate::trace::{EventKind, Trace};

impl Property {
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
