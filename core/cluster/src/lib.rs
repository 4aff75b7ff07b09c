//! Reads what the tools of a real cluster print, judges its failures, and plans changes.
//!
//! Programs use these modules through `quorate-core`.
#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

pub mod own_cluster;

use quorate_model::scenario;
use quorate_placement::{partition, placement, quorum, topology, util};
