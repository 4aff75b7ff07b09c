//! Simulates loading a table that is partitioned into key ranges.

pub use quorate_model::ranges::{Block, KeySpace, RangeEvent, RangeRun, STEPS, WRITE_MB_PER_S};
