//! The released items, with one file for each top-level module. `tests/compat/released-core.rs` is their record.
//!
//! Every item is exported by name, and never through a whole module or a glob. So the inner crates can add, move and rename their
//! items freely. If a released item had to change, its old form is here, written in terms of the working one.

mod first_rows;

pub mod anti_entropy;
pub mod causes;
pub mod clocks;
pub mod consistency;
pub mod crdt;
pub mod failure_detector;
pub mod fault_tolerance;
pub mod forecast;
pub mod hash;
pub mod key_lookup;
pub mod load;
pub mod metrics;
pub mod multi_raft;
pub mod notation;
pub mod own_cluster;
pub mod partition;
pub mod pbs;
pub mod placement;
pub mod protocol;
pub mod queries;
pub mod quorum;
pub mod ranges;
pub mod real_systems;
pub mod recorded;
pub mod resharding;
pub mod results;
pub mod scenario;
pub mod search;
pub mod sim;
pub mod storage;
pub mod topology;
pub mod trace;
pub mod transactions;
pub mod util;
pub mod workload;
