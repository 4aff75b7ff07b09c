//! The most that a design may cost.

use strum::{IntoStaticStr, VariantArray};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Price {
    pub measure: Measure,
    pub most: u64,
}

/// Times are in ns, and shares in parts per million.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum Measure {
    /// That of the slowest write.
    WriteTime,
    ReadTime,
    /// The share of all data that has a copy on that node.
    FullestNode,
    MovedData,
    /// The pairs of nodes whose failure stops a partition.
    FatalPairs,
}

impl Measure {
    pub const fn is_time(self) -> bool {
        matches!(self, Measure::WriteTime | Measure::ReadTime)
    }
}
