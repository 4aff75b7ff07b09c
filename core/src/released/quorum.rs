//! Quorums: how many replicas must respond, and what that means for consistency, fault tolerance and availability.

pub use quorate_placement::quorum::{
    Group, Level, Need, Operation, Overlap, Quorum, QuorumError, Reach, SetMembership,
};

/// The probability that enough nodes are running if each fails independently.
pub mod availability {
    pub use quorate_placement::quorum::availability::{at_least, fewer_than, running_distribution};
}

/// The latency of a request that waits for the first k of n responses.
pub mod order {
    pub use quorate_placement::quorum::order::{
        any_late, exponential_mean, exponential_quantile, late, late_of_one,
    };
}
