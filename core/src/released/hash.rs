//! The hash functions that real systems use to distribute data.

pub use quorate_placement::hash::{DecimalError, HashFn, HashValue, KeySequence, Lines, hash_tag};
