//! A real cluster, read from what its tools print: what each failure would break, and what a change would cost.

pub use quorate_cluster::own_cluster::{
    Availability, CONFIG_SHARD, Cluster, Combination, Crowding, Damage, Dangerous, Database, Dataset, Domain,
    Downtime, Escalation, Failures, Guesses, Health, Holding, Impact, Keyspace, KeyspaceFailures, Move, Node,
    NodeState, Omission, Outage, Outlook, Partition, Rates, Replica, Rules, SECONDS_PER_YEAR, Scope,
    Strategy, Year,
};

/// Plans a change to a real cluster: adding or removing nodes, or changing the number of copies or the rack rule.
pub mod plan {
    pub use quorate_cluster::own_cluster::plan::{
        Action, Change, Obstacle, Plan, Purpose, RackRule, Runbook, Skipped, Step, Traffic,
    };
}

/// Reads what a cluster's tools print.
pub mod read {
    pub use quorate_cluster::own_cluster::read::{
        Format, Problem, Reading, Recognised, Referral, Supplement, add_keyspaces, lists_keyspaces, read,
        read_as_printed, referral, supplement, typed_size,
    };
}

/// Saves a cluster, including the details that the user has entered, as a file or a link.
pub mod saved {
    pub use quorate_cluster::own_cluster::saved::{
        OpenError, from_file, from_link, is_file, to_address, to_file,
    };
}
