//! Key ranges: keys stay sorted, and split points divide them into partitions, as in HBase, Bigtable, MongoDB, CockroachDB and
//! TiKV. Neighbouring keys stay together, so a scan touches few partitions, but a hot spot isn't spread out either.
//!
//! Keys are compared byte by byte. A range includes its split point and ends before the next one. The user chooses the split
//! points. [`ranges`](crate::ranges) simulates ranges that split and merge by themselves.

use super::Assignment;
use alloc::{string::String, vec::Vec};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyRanges {
    /// The split points, in strictly ascending order. n split points define n + 1 ranges.
    splits: Vec<String>,
    assignment: Assignment,
}

impl KeyRanges {
    /// `splits` must be ascending, and `assignment` must have one partition more than there are split points.
    ///
    /// # Panics
    /// Panics unless there is exactly one more range than there are split points.
    pub fn new(splits: Vec<String>, assignment: Assignment) -> Self {
        assert_eq!(splits.len() as u32 + 1, assignment.len(), "one range more than split points");
        KeyRanges { splits, assignment }
    }

    pub const fn assignment(&self) -> &Assignment {
        &self.assignment
    }

    /// The index of the range that contains a key.
    pub fn partition(&self, key: &[u8]) -> u32 {
        self.splits.partition_point(|split| split.as_bytes() <= key) as u32
    }

    /// The start of a range and the start of the next one. The first range has no start and the last has no end.
    pub fn bounds(&self, partition: u32) -> (Option<&str>, Option<&str>) {
        let split = |at: Option<u32>| self.splits.get(at? as usize).map(String::as_str);
        (split(partition.checked_sub(1)), split(Some(partition)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::util::NodeId;

    #[test]
    fn a_range_includes_its_split_point_and_excludes_the_next() {
        let assignment = Assignment::even([1, 2, 3].map(NodeId).into(), 3);
        let ranges = KeyRanges::new(["h".into(), "q".into()].into(), assignment);
        let partition = |key: &str| ranges.partition(key.as_bytes());
        assert_eq!(["", "a", "gzz", "h", "p", "q", "zebra"].map(partition), [0, 0, 0, 1, 1, 2, 2]);
        assert_eq!((ranges.bounds(0), ranges.bounds(2)), ((None, Some("h")), (Some("q"), None)));
    }
}
