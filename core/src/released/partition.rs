//! Partitioning schemes: which partition a key belongs to, and which node owns it.

pub use quorate_placement::partition::{
    Assignment, BoundedLoads, Directory, EnvoyRing, Joined, KeyRanges, MAX_REPLICAS, Maglev, Modulo, Move,
    MultiProbe, Proportional, Rendezvous, Ring, RingNode, RingSize, Slots, TokenAllocator, Walk, WalkStep,
    WeightedNode, generated_tokens, jump_bucket,
};

/// How evenly a ring is divided among its nodes, and how even it would be with random tokens.
pub mod balance {
    pub use quorate_placement::partition::balance::{expected_deviation, max_over_mean, relative_deviation};
}

/// Computes which ranges of a hash ring change owner, or replicas, when the cluster changes.
pub mod movement {
    pub use quorate_placement::partition::movement::{MovedRange, Movement, of_owners, of_replicas};
}
