//! Replica placement: which nodes hold the replicas of each partition.

pub use quorate_placement::placement::{
    AntiAffinity, Awareness, Copies, Copysets, Draws, Explicit, HdfsDefault, HdfsWriter, KafkaAdminUtils,
    KafkaStart, KraftStriped, NetworkTopology, NetworkTopology2, NetworkWalk, NetworkWalk2, PlacementError,
    RedisCli, RedisPlan, RingWalk, SimpleStrategy, SimpleWalk, Spread, Table, UniformRandom, Zeros,
    anti_affinity,
};
