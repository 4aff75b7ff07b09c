//! Anti-entropy: how two replicas find out which of their data differs, by comparing Merkle trees.

pub use quorate_history::anti_entropy::{
    ComparedLevel, Comparison, Cost, Descent, Exchange, ExchangedKey, HASH_BYTES, PartitionVersions, Row,
    Shape, ShapeError, ShapeMismatch, TransferSize, Tree, digest_of, expected_comparisons, version_bytes,
};
