//! Each real system has its own terminology. We use it, because it is what on-call engineers know.

use quorate_model::{
    quorum::Level,
    results::Racks,
    scenario::{Cluster, PlacementKind, SchemeKind},
};

/// A system's terms, in singular and plural.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Terms {
    /// The system's term for a partition.
    pub partition: [&'static str; 2],
    pub node: [&'static str; 2],
    /// The terms for a leader and a follower. `None` if all replicas are equal.
    pub roles: Option<[&'static str; 2]>,
    /// The nodes that vote on the cluster's state. The picture doesn't show them, but a majority must be running.
    pub voters: Option<&'static str>,
}

const PLAIN: Terms = Terms {
    partition: ["partition", "partitions"],
    node: ["node", "nodes"],
    roles: Some(["leader", "follower"]),
    voters: None,
};
/// The terms used by Cassandra and similar systems. They say "token range", because in Cassandra a partition is the set of rows
/// that share a key.
pub(super) const RING: Terms = Terms { partition: ["token range", "token ranges"], roles: None, ..PLAIN };
pub(super) const KAFKA: Terms =
    Terms { node: ["broker", "brokers"], voters: Some("controllers or ZooKeeper nodes"), ..PLAIN };
pub(super) const REDIS: Terms =
    Terms { partition: ["shard", "shards"], roles: Some(["master", "replica"]), ..PLAIN };
pub(super) const ELASTICSEARCH: Terms =
    Terms { roles: Some(["primary", "replica"]), voters: Some("master-eligible nodes"), ..REDIS };
pub(super) const HDFS: Terms = Terms { partition: ["block", "blocks"], roles: None, ..PLAIN };

impl Terms {
    pub fn of(cluster: &Cluster) -> Terms {
        match cluster.placement() {
            _ if !cluster.assigned().is_empty() => PLAIN,
            PlacementKind::Walk | PlacementKind::Nts | PlacementKind::Nts2 => {
                if cluster.scheme() == SchemeKind::Ring { RING } else { PLAIN }
            }
            PlacementKind::Kafka | PlacementKind::Kraft => KAFKA,
            PlacementKind::Redis => REDIS,
            PlacementKind::Awareness => ELASTICSEARCH,
            PlacementKind::Hdfs => HDFS,
            PlacementKind::Copysets | PlacementKind::Random | PlacementKind::Spread => PLAIN,
        }
    }
}

/// False for systems that have no consistency levels, unless the reader has chosen one anyway.
pub(super) fn has_levels(racks: &Racks) -> bool {
    !matches!(Terms::of(racks.cluster()), REDIS | ELASTICSEARCH | HDFS) || racks.levels() != [Level::One; 2]
}

/// The number of partitions that a node leads. Always 0 in systems without leaders.
pub(super) fn leads(racks: &Racks, node: u32) -> u32 {
    Terms::of(racks.cluster()).roles.map_or(0, |_| racks.leads(node))
}

/// The role of a replica.
#[derive(Clone, Copy)]
pub(super) struct Role {
    pub(super) name: &'static str,
    pub(super) is_leader: bool,
}

/// The role of a partition's replica on a running node, if the system distinguishes roles.
pub(super) fn role(racks: &Racks, node: u32, partition: usize) -> Option<Role> {
    let [leader, follower] = Terms::of(racks.cluster()).roles?;
    // While Redis Cluster is down, no replica is promoted, so the masters don't change.
    let first = || racks.table().replicas(partition).first().copied();
    let chief = if racks.outage().is_some() { first() } else { racks.leader(partition) };
    let is_leader = chief == Some(node);
    Some(Role { name: if is_leader { leader } else { follower }, is_leader })
}
