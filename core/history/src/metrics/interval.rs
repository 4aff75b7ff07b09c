/// An interval of virtual time. It includes `from_ns` but not `to_ns`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Interval {
    pub from_ns: u64,
    pub to_ns: u64,
}

impl Interval {
    pub const fn length_ns(self) -> u64 {
        self.to_ns.saturating_sub(self.from_ns)
    }

    /// The sum of the lengths. Overlaps are counted more than once.
    pub fn total_ns(intervals: &[Interval]) -> u64 {
        intervals.iter().map(|interval| interval.length_ns()).sum()
    }
}
