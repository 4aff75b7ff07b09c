//! The model behind Quorate: how databases partition and replicate data, which quorums hold, and what happens over time when nodes
//! and links fail. It does no I/O and draws nothing.
//!
//! **Start with [`front::run`].** It takes a scenario text, and is all that most programs need. The other modules are the model's
//! inner workings.
//!
//! Everything on the page is derived from its URL (its "address"):
//!
//! ```text
//! address ─parse→ Scenario ─run→ Run ─lay out→ Picture
//!    ↑                                            │
//!    └──────────────── an edit ───────────────────┘
//! ```
//!
//! This crate parses, runs and edits. `quorate-figures` draws the pictures, and `quorate-web` puts them on the page. The same
//! scenario gives the same run on every machine: there are no clocks, no hash maps and no unseeded randomness, and floating-point
//! functions come from `libm`.
//!
//! Data placement:
//!
//! - [`hash`]: the hash functions that real systems use.
//! - [`partition`]: which partition and node a key belongs to, and exactly what moves when nodes come and go.
//! - [`topology`]: nodes in racks and data centres.
//! - [`placement`]: which nodes hold the replicas of a partition, following the rules of real systems.
//! - [`key_lookup`]: where real systems put a key, step by step.
//! - [`workload`]: the keys that clients use, and when they send requests.
//!
//! Busy clusters:
//!
//! - [`load`]: nodes of limited capacity, hot spots and their cures, retries, and rebalancing.
//! - [`ranges`]: ranges of keys that split, merge and move while a table grows.
//! - [`queries`]: queries that ask many partitions, secondary indexes, and routing.
//!
//! Guarantees for readers and writers:
//!
//! - [`quorum`]: consistency levels; N, W and R.
//! - [`fault_tolerance`]: what still works after failures, and which failures are too many.
//! - [`pbs`]: how soon after a write reads return it, if the quorums need not overlap.
//!
//! Behaviour over time:
//!
//! - [`protocol`]: how replicas talk to each other.
//! - [`multi_raft`]: many Raft groups on the same nodes, and what their heartbeats cost.
//! - [`sim`]: the simulated network, disks, clocks and faults.
//! - [`trace`]: the events of a simulated run.
//! - [`consistency`]: which guarantees held in it.
//! - [`search`]: the shortest story that breaks a guarantee.
//! - [`metrics`]: latency, replication lag and other metrics.
//! - [`failure_detector`]: failure detectors.
//! - [`storage`]: the data of a replica, and how it resolves concurrent writes.
//! - [`crdt`]: data types that merge concurrent changes by themselves.
//! - [`anti_entropy`]: how replicas find their differences with Merkle trees.
//! - [`resharding`]: moving data to another node while clients read and write it.
//! - [`clocks`]: timestamps from clocks with a bounded error, commit wait, read restarts and follower reads.
//! - [`transactions`]: two-phase commit, sagas and isolation levels.
//!
//! Putting it all together:
//!
//! - [`scenario`]: the user's settings, and the address that stores them.
//! - [`results`]: everything that follows from a scenario.
//! - [`causes`]: what went wrong in a run, and why.
//! - [`notation`]: a scenario as a text that people can read and write.
//! - [`own_cluster`]: a real cluster, read from what its tools print: what each failure breaks, and what a change costs.
//! - [`recorded`]: a history that was recorded from a real system, and the guarantees that it breaks.
//! - [`forecast`]: the lost writes and the downtime to expect in a year.
//! - [`real_systems`]: which real systems are modelled, and what is left out of each.
//! - [`util`]: shared types, such as ids, ring positions, exact fractions, seeded randomness and limits.
//!
//! ```
//! use quorate_core::{results::Run, scenario::parse};
//!
//! let parsed = parse("#v=1&s=ring");
//! let run = Run::new(parsed.scenario);
//! assert_eq!(run.movement().share.scaled(100_000), 24_370, "thousandths of a per cent of the ring moved");
//! assert_eq!(run.modulo_moved().scaled(1000), 750);
//! ```
#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

pub mod front;
mod released;

pub use released::{
    anti_entropy, causes, clocks, consistency, crdt, failure_detector, fault_tolerance, forecast, hash,
    key_lookup, load, metrics, multi_raft, notation, own_cluster, partition, pbs, placement, protocol,
    queries, quorum, ranges, real_systems, recorded, resharding, results, scenario, search, sim, storage,
    topology, trace, transactions, util, workload,
};

/// Runs the examples of the README as tests.
#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;
