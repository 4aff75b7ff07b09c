//! The settings of the "Ranges" view, where a table is loaded while its ranges split, merge and move.

use super::grammar;
use crate::util::NodeId;
use alloc::{string::String, vec::Vec};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RangeOptions {
    /// The number of ranges that the empty table starts with. Two numbers are compared side by side.
    pub presplit: Vec<u32>,
    /// A larger range splits.
    pub split_mb: u32,
    /// A lower limit for a node's only range, so that a new table spreads sooner.
    pub first_split_mb: Option<u32>,
    /// A smaller range merges with a neighbour.
    pub merge_mb: Option<u32>,
    /// A range with more requests per second splits.
    pub split_rate: Option<u32>,
    /// The fastest that the client can send data, in MB per second.
    pub ingest_mb_per_s: u32,
    /// True if nothing splits or moves by itself during the surge.
    pub is_frozen_in_surge: bool,
    /// The reader's own changes, each with its time in ns, in chronological order.
    pub changes: Vec<(u64, RangeChange)>,
    /// Customers that a directory places by hand: their rank by size, from 1, and their node.
    pub pins: Vec<(u32, NodeId)>,
}

impl RangeOptions {
    pub(super) fn start() -> Self {
        RangeOptions {
            presplit: [1].into(),
            split_mb: 10_240,
            first_split_mb: None,
            merge_mb: Some(2_560),
            split_rate: None,
            ingest_mb_per_s: 400,
            is_frozen_in_surge: false,
            changes: Vec::new(),
            pins: Vec::new(),
        }
    }
}

/// A change by hand. Each names a position between the first and the last possible key, in ppm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RangeChange {
    /// Starts a new range at the position.
    Split(u32),
    /// Joins the range at the position with the next one.
    Merge(u32),
    Move(u32, NodeId),
    /// Deletes or archives all data before the position.
    Drop(u32),
}

impl RangeChange {
    /// The value of the setting `ops`.
    pub fn words(changes: &[(u64, RangeChange)]) -> String {
        grammar::load::write_range_changes(changes)
    }
}
