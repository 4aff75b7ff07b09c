use super::Share;
use crate::fault_tolerance::{LevelAvailability, Survival};

/// The data that still works during an outage, at one consistency level.
/// [`Placement::availability`](super::Placement::availability) computes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Availability {
    reads: Share,
    writes: Share,
    lost: Share,
    partitions: u32,
    readable_partitions: u32,
    writable_partitions: u32,
    lost_partitions: u32,
    under_replicated_partitions: u32,
}

impl Availability {
    pub(super) fn new(survival: &Survival, at_level: &LevelAvailability) -> Self {
        let (lost_partitions, lost) = survival.lost();
        let (under_replicated_partitions, _) = survival.under_replicated();
        Availability {
            reads: Share(at_level.readable_share),
            writes: Share(at_level.writable_share),
            lost: Share(lost),
            partitions: survival.partitions().len() as u32,
            readable_partitions: at_level.readable,
            writable_partitions: at_level.writable,
            lost_partitions,
            under_replicated_partitions,
        }
    }

    /// True if all data can be read and written.
    pub fn is_full(&self) -> bool {
        self.reads.is_full() && self.writes.is_full()
    }

    /// The share of the data that can be read.
    pub const fn reads(&self) -> Share {
        self.reads
    }

    /// The share of the data that can be written.
    pub const fn writes(&self) -> Share {
        self.writes
    }

    /// The share of the data without a running replica. It is gone unless one comes back.
    pub const fn lost(&self) -> Share {
        self.lost
    }

    /// The number of all partitions.
    pub const fn partitions(&self) -> u32 {
        self.partitions
    }

    /// The number of partitions that can be read.
    pub const fn readable_partitions(&self) -> u32 {
        self.readable_partitions
    }

    /// The number of partitions that can be written.
    pub const fn writable_partitions(&self) -> u32 {
        self.writable_partitions
    }

    /// The number of partitions without a running replica.
    pub const fn lost_partitions(&self) -> u32 {
        self.lost_partitions
    }

    /// The number of partitions with some replicas running and some down. A replica that the
    /// strategy found no node for doesn't count as down.
    pub const fn under_replicated_partitions(&self) -> u32 {
        self.under_replicated_partitions
    }
}
