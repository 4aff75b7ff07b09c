//! Availability when nodes, racks or data centres fail, and the smallest failures that stop a partition.

pub use quorate_placement::fault_tolerance::{
    Breaking, BreakingSets, Counted, ExpectedAvailability, FailureChances, Grain, LevelAvailability, Loads,
    Outage, PartitionState, PartitionStatus, RackLoss, Survival, masters,
};

/// The probability of losing data for good when many nodes fail at once, depending on how replicas are spread over nodes.
pub mod loss {
    pub use quorate_placement::fault_tolerance::loss::{
        copysets, of_copysets, of_random, of_random_distinct, of_sets,
    };
}
