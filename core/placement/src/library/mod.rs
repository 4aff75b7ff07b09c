//! The typed API that `quorate-core` exports: clusters, rings, partitions, placements, outages and
//! quorums.
//!
//! The other modules of this crate work with indices, and trust their callers. These types name
//! nodes, check every input once, and never panic.
#![deny(missing_docs)]

mod availability;
mod cluster;
mod error;
mod hash_fn;
mod level;
mod movement;
mod node;
mod outage;
mod partitioning;
mod partitions;
mod placement;
mod placement_builder;
mod quorum;
mod replica_table;
mod replicas;
mod ring;
mod share;
mod strategy;

pub use availability::Availability;
pub use cluster::Cluster;
pub use error::Error;
pub use hash_fn::HashFn;
pub use level::Level;
pub use movement::{MovedRange, Movement, Transfer};
pub use node::Node;
pub use outage::Outage;
pub use partitioning::Partitioning;
pub use partitions::Partitions;
pub use placement::{Partition, Placement};
pub use placement_builder::PlacementBuilder;
pub use quorum::Quorum;
pub use replicas::Replicas;
pub use ring::{Ring, RingBuilder};
pub use share::Share;
pub use strategy::Strategy;
