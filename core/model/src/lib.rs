//! Everything that follows from a scenario: its results, the health of its partitions, where its keys go, and the search for
//! failures.
//!
//! It passes on the modules of the crates below it, so views need only this crate. Programs use `quorate-core`.
#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

pub mod key_moves;
pub mod partition_health;
pub mod results;
pub mod search;

pub use quorate_capacity::{load, multi_raft, queries, ranges, resharding};
pub use quorate_history::{anti_entropy, consistency, crdt, metrics, storage, trace};
pub use quorate_placement::{
    fault_tolerance, hash, library, margin, partition, placement, quorum, topology, util, workload,
};
pub use quorate_protocols::{clocks, failure_detector, pbs, protocol, sim, transactions};
pub use quorate_scenario::{challenge, migrate, real_systems, scenario};
