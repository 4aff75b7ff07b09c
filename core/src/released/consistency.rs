//! Checks which consistency guarantees held in a run, whether simulated or recorded from a real system.

pub use quorate_history::consistency::{
    Fates, Finding, Guarantee, LossReason, Lost, Merge, Merges, REPEATED_ID, Untested, Verdict, Violation,
    all, fates, lost, of_history, report, stale_reads,
};

/// Histories: what clients asked for, when, and what they were told.
pub mod history {
    pub use quorate_history::consistency::history::{
        Cell, History, HistoryError, HistoryNames, HistoryOp, Instant, Kind, Model, NewOperation,
    };
}

/// Checks whether transactions were isolated from each other.
pub mod isolation {
    pub use quorate_history::consistency::isolation::{
        Access, Anomaly, Dependency, DependencyKind, Finding, Interval, Object, Phenomenon, Status,
        Transaction, Witness, analyze, check,
    };
}

/// Checks whether a history is linearizable.
pub mod linearizability {
    pub use quorate_history::consistency::linearizability::{
        Cell, History, HistoryError, HistoryNames, HistoryOp, Instant, Kind, Linear, Model, NewOperation,
        Proof, linearizable,
    };
}
