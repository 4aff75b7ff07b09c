//! Partitioning schemes and placements, as they are named in an address.

use strum::{IntoStaticStr, VariantArray};

/// The scheme that maps keys to partitions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum SchemeKind {
    /// A hash ring: the range of each token is a partition.
    Ring,
    /// A fixed number of partitions: the hash value modulo that number.
    Slots,
    /// Ranges of keys, separated by split points.
    Range,
    /// One partition per node: the hash value modulo the number of nodes. When that number changes, most keys move.
    Mod,
}

/// The rule that places replicas. [`placement`](crate::placement) implements them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum PlacementKind {
    /// Cassandra's `SimpleStrategy`: the next distinct nodes on the ring. With fixed partitions, the next nodes in the list.
    Walk,
    /// Cassandra's `NetworkTopologyStrategy` since 3.2.
    Nts,
    /// Cassandra 2's `NetworkTopologyStrategy`, which orders replicas differently.
    Nts2,
    /// Kafka with `ZooKeeper`, and Kafka's reassignment tool.
    Kafka,
    /// Kafka with `KRaft`.
    Kraft,
    /// The placement used by `redis-cli --cluster create`.
    Redis,
    /// HDFS's default placement.
    Hdfs,
    /// Shard allocation awareness, as in Elasticsearch.
    Awareness,
    /// Copyset replication: only a few sets of nodes share data, so it is rare for a whole set to fail at once.
    Copysets,
    /// Random nodes.
    Random,
    /// Spreads replicas over as many racks as possible and balances the leaders.
    Spread,
}

impl PlacementKind {
    /// True if this placement works on a ring. All other placements need numbered partitions.
    pub const fn walks_ring(self) -> bool {
        matches!(self, PlacementKind::Walk | PlacementKind::Nts | PlacementKind::Nts2)
    }

    /// True if the replication factor is a number per data centre.
    pub const fn counts_per_dc(self) -> bool {
        matches!(self, PlacementKind::Nts | PlacementKind::Nts2)
    }

    /// True if the result depends on the random seed.
    pub const fn draws(self) -> bool {
        use PlacementKind::{Awareness, Nts, Nts2, Spread, Walk};
        !matches!(self, Walk | Nts | Nts2 | Awareness | Spread)
    }
}
