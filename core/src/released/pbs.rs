//! Probabilistically Bounded Staleness: how likely a stale read is if read and write quorums need not overlap.

pub use quorate_protocols::pbs::{
    Bounds, Estimate, Findings, Freshness, Leg, Legs, Model, Sampling, StalenessError, TrialSettings,
};

/// k-staleness: the probability that a read returns one of the last k versions, in closed form.
pub mod versions {
    pub use quorate_protocols::pbs::versions::{within, within_approx};
}
