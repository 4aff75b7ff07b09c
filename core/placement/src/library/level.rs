use crate::{quorum, topology::Topology};

/// A consistency level: the replicas that a request waits for, counted as in Cassandra 5.0.
///
/// A local level names its data centre. If the cluster has none of that name, no request succeeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Level<'a> {
    /// One replica.
    One,
    /// Two replicas.
    Two,
    /// Three replicas.
    Three,
    /// A majority of all replicas. Use it for Raft and Paxos too.
    Quorum,
    /// Every replica.
    All,
    /// Any running node, which keeps a hint if it is no replica. No read has this level.
    Any,
    /// One replica in this data centre.
    LocalOne(&'a str),
    /// A majority of the replicas in this data centre.
    LocalQuorum(&'a str),
    /// A majority in every data centre that has replicas.
    EachQuorum,
    /// Kafka's `acks=all`. A read needs one replica.
    AcksAll {
        /// The replicas that a write needs: `min.insync.replicas`, which includes the leader. As
        /// in Kafka since 3.7, it is capped at the number of replicas.
        min_in_sync: u32,
    },
}

impl Level<'_> {
    pub(super) fn in_topology(self, topology: &Topology) -> quorum::Level {
        let index_of = |name: &str| {
            let known = topology.dcs().iter().position(|data_centre| data_centre.name == name);
            // The index after the last one has no replicas.
            known.unwrap_or(topology.dcs().len()) as u32
        };
        match self {
            Level::One => quorum::Level::One,
            Level::Two => quorum::Level::Two,
            Level::Three => quorum::Level::Three,
            Level::Quorum => quorum::Level::Quorum,
            Level::All => quorum::Level::All,
            Level::Any => quorum::Level::Any,
            Level::LocalOne(name) => quorum::Level::LocalOne(index_of(name)),
            Level::LocalQuorum(name) => quorum::Level::LocalQuorum(index_of(name)),
            Level::EachQuorum => quorum::Level::EachQuorum,
            Level::AcksAll { min_in_sync } => quorum::Level::AcksAll { min_insync: min_in_sync },
        }
    }
}
