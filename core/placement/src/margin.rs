//! How close a partition is to stopping. Pictures use it to say why.

/// The replicas that count for one need of a consistency level.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Margin {
    /// The index of the data centre, if only its replicas count.
    pub dc: Option<u32>,
    pub placed: u32,
    pub running: u32,
    pub needed: u32,
}

impl Margin {
    /// The number of replicas that may still fail. Negative if the need is not met.
    pub fn spare(self) -> i64 {
        i64::from(self.running) - i64::from(self.needed)
    }
}
