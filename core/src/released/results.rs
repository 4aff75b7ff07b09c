//! Computes everything the page shows from a [`Scenario`](crate::scenario::Scenario).

pub use quorate_model::results::{
    Candidacy, ComparedScheme, ConsensusRun as RaftRun, Customers, Document, Engines, FailureSets,
    FollowedKey, Health, HomeComparison, Locality, Merging, NodeOwnership, PartitionLayout, Racks, RaftGroup,
    RaftOutage, Run, SAMPLE_KEYS, SchemeScore, ServerState, SetCount, SimulatedReplicas, Simulation,
    Simulations, Theory, WriteCost, balanced_tokens, compare_schemes, level_of, place_numbered,
};
