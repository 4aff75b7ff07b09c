//! The data of a replica: its [`log`], its [`store`], [`version`] vectors and [`conflict`] rules.

/// The rule for the versions of a key that a replica keeps, and for reading one that has several.
pub mod conflict {
    pub use quorate_history::storage::conflict::{Conflict, Resolution, VersionSet};
}

/// The log for leader–follower replication: an ordered list of a partition's writes, copied to every replica.
pub mod log {
    pub use quorate_history::storage::log::{Batch, Entry, Func, History, Log};
}

/// The data that a replica keeps: its keys and values.
pub mod store {
    pub use quorate_history::storage::store::Values;
}

/// Version vectors, which tell whether one version of a value came after another or whether they are concurrent.
pub mod version {
    pub use quorate_history::storage::version::VersionVector;
}
