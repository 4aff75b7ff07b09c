//! How databases order transactions when clock error is bounded, and what breaks if a clock exceeds the bound.

pub use quorate_protocols::clocks::{
    Clock, ClockOptions, ClockStory, HybridClock, Interval, MS, POLL_NS, Safeguard, Timestamp, TrueTime,
    tolerated_offset_ns,
};

/// Finds reads that contradict the order of events in true time.
pub mod anomaly {
    pub use quorate_protocols::clocks::anomaly::{Anomaly, of_read};
}

/// Closed timestamps and follower reads for one key, as in CockroachDB.
pub mod closed {
    pub use quorate_protocols::clocks::closed::{INTERVAL_NS, Outcome, Promise, Read, Replicas, TARGET_NS};
}

/// Reads and writes on nodes that keep every version of a value.
pub mod cluster {
    pub use quorate_protocols::clocks::cluster::{Action, Cluster, Failure, Request, Response, Timekeeping};
}

/// Turns the settings of the "Clocks" view into runs.
pub mod story {
    pub use quorate_protocols::clocks::story::{ClusterRun, FAR_NS, FollowerRun, NEAR_NS, start_ns};
}
