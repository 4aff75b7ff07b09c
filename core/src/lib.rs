#![doc = include_str!("../README.md")]
#![no_std]
#![forbid(unsafe_code)]
#![deny(missing_docs)]

#[cfg(feature = "front")]
extern crate alloc;

#[cfg(feature = "front")]
pub mod front;
#[cfg(feature = "front")]
#[allow(missing_docs, reason = "these modules predate the rule")]
mod released;

pub use quorate_placement::library::{
    Availability, Cluster, Error, HashFn, Level, MovedRange, Movement, Node, Outage, Partition, Partitioning,
    Partitions, Placement, PlacementBuilder, Quorum, Replicas, Ring, RingBuilder, Share, Strategy, Transfer,
};

#[cfg(feature = "front")]
pub use released::{
    anti_entropy, causes, clocks, consistency, crdt, failure_detector, fault_tolerance, forecast, hash,
    key_lookup, load, metrics, multi_raft, notation, own_cluster, partition, pbs, placement, protocol,
    queries, quorum, ranges, real_systems, recorded, resharding, results, scenario, search, sim, storage,
    topology, trace, transactions, util, workload,
};
