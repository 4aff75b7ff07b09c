//! Says where a simulation over time keeps the followed key, if that differs from the ring and the racks.

use crate::text::{list, name};
use quorate_model::results::{Run, SimulatedReplicas};

/// `None` if the simulation uses the same nodes.
pub(crate) fn difference(run: &Run) -> Option<String> {
    Some(match SimulatedReplicas::of(run) {
        SimulatedReplicas::Same => return None,
        SimulatedReplicas::AllNodes => {
            "The simulation over time differs: there, all keys are in one partition, which all nodes share."
                .into()
        }
        SimulatedReplicas::Changing => {
            "In the simulation over time, nodes join or leave, so the key can be on other nodes there.".into()
        }
        SimulatedReplicas::Dealt(nodes) => format!(
            "The simulation over time starts with a new cluster of these nodes, so the key is on {} there.",
            list(&nodes.iter().map(|id| name(run, *id)).collect::<Vec<_>>())
        ),
    })
}
