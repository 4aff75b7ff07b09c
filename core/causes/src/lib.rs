//! Facts about a run and their causes. `quorate-core` passes this on.
#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

pub mod causes;
