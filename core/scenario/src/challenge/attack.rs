//! The faults that a design has to withstand.

use super::{Budget, Property};
use strum::{IntoStaticStr, VariantArray};

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Attack {
    /// Stops any set of this size.
    Any { count: u32, unit: Domain },
    /// Tries every story within the budget, with faults that start `step_ns` apart.
    Search { property: Property, step_ns: u64, budget: Budget },
}

/// A group of nodes that an attack stops together. Unlike a forecast, an attack has no regions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum Domain {
    Node,
    Rack,
    Dc,
}

/// A kind of failure that a search or a player can cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum FailureKind {
    Crash,
    Restart,
    PowerLoss,
    Pause,
    LinkDown,
    Split,
    BriefSplit,
    SlowNode,
    LostMessage,
    DelayedMessage,
    ClockSkew,
}

impl FailureKind {
    /// The label to use when listing the kinds of failure that were searched.
    pub const fn label(self) -> &'static str {
        match self {
            FailureKind::Crash => "crashes",
            FailureKind::Restart => "crashes with a restart",
            FailureKind::PowerLoss => "power losses",
            FailureKind::Pause => "pauses",
            FailureKind::LinkDown => "broken links",
            FailureKind::Split => "network splits",
            FailureKind::BriefSplit => "network splits that heal",
            FailureKind::SlowNode => "slow nodes",
            FailureKind::LostMessage => "lost messages",
            FailureKind::DelayedMessage => "delayed messages",
            FailureKind::ClockSkew => "clock skew",
        }
    }
}
