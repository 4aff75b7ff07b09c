//! Forecasts the effect of a year of failures on a cluster. Programs use it through `quorate-core`.
#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

pub mod forecast;
