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
    use super::Cluster;
    use alloc::string::String;
    use quorate_cluster::own_cluster::ClusterState;

    pub use quorate_cluster::own_cluster::saved::{OpenError, is_file};

    /// Reads a saved file. It drops the file's alarms and voters, so a sound layout doesn't mean that the cluster is well.
    pub fn from_file(text: &str) -> Result<Cluster, OpenError> {
        ClusterState::from_file(text).map(|state| state.layout)
    }

    /// Reads the value of `cluster` in an address. Like [`from_file`], it drops alarms and voters.
    pub fn from_link(value: &str) -> Result<Cluster, OpenError> {
        ClusterState::from_link(value).map(|state| state.layout)
    }

    /// Writes a file without alarms or voters.
    pub fn to_file(cluster: &Cluster) -> String {
        ClusterState::without_signs(cluster.clone()).to_file()
    }

    /// The address of the page /cluster/ that shows this cluster without alarms or voters, or `None` if it is too large for a link.
    pub fn to_address(cluster: &Cluster) -> Option<String> {
        ClusterState::without_signs(cluster.clone()).to_address()
    }
}
