//! Where real systems put a key, bit for bit.
//!
//! Programs use these modules through `quorate-core`.
#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

pub mod key_lookup;

use quorate_placement::{hash, partition, placement, topology, util};
