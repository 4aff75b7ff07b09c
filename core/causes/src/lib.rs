//! Facts about a run and their causes. Programs use them through `quorate-core`.
#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

pub mod causes;
