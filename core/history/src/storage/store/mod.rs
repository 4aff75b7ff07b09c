//! The data that a replica keeps: its keys and values.

mod values;

pub use values::Values;
