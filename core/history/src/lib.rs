//! What happened in a run, and what that means: the trace, the data of replicas, the checks of guarantees, and metrics. Nothing
//! here knows a protocol, so all protocols are judged alike.
//!
//! Programs use these modules through `quorate-core`.
#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

pub mod anti_entropy;
pub mod consistency;
pub mod crdt;
pub mod metrics;
pub mod storage;
pub mod trace;

use quorate_placement::{hash, util};
