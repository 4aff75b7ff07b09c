use super::{Error, Share};
use crate::quorum::{self, Operation};

/// N, W and R: a write waits for `w` of `n` replicas, and a read for `r`.
///
/// ```
/// # use quorate_placement::library::*;
/// let majority = Quorum::new(5, 3, 3)?;
/// assert!(majority.overlaps());
/// assert_eq!(majority.tolerated_failures(), 2);
///
/// let quick = Quorum::new(3, 1, 1)?;
/// assert_eq!(quick.stale_reads().to_string(), "66.7%");
/// # Ok::<(), Error>(())
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Quorum(quorum::Quorum);

impl Quorum {
    /// Takes the number of replicas, and how many of them a write and a read wait for.
    ///
    /// # Errors
    /// Unless `n` is from 1 to 100, and `w` and `r` are from 1 to `n`.
    pub fn new(n: u32, w: u32, r: u32) -> Result<Self, Error> {
        quorum::Quorum::new(n, w, r).map(Quorum).map_err(Error::of_quorum)
    }

    /// The number of replicas.
    pub const fn n(self) -> u32 {
        self.0.n()
    }

    /// The replicas that a write waits for.
    pub const fn w(self) -> u32 {
        self.0.w()
    }

    /// The replicas that a read waits for.
    pub const fn r(self) -> u32 {
        self.0.r()
    }

    /// True if every read meets a replica that has the last acknowledged write: `w + r > n`. That
    /// alone doesn't make a store linearizable.
    pub const fn overlaps(self) -> bool {
        self.0.is_strong()
    }

    /// The replicas that may be down while both reads and writes succeed.
    pub const fn tolerated_failures(self) -> u32 {
        self.0.tolerates_both()
    }

    /// The replicas that may be down while writes succeed.
    pub const fn tolerated_write_failures(self) -> u32 {
        self.0.tolerates(Operation::Write)
    }

    /// The replicas that may be down while reads succeed.
    pub const fn tolerated_read_failures(self) -> u32 {
        self.0.tolerates(Operation::Read)
    }

    /// The share of reads that miss a write, if they ask random replicas, and the write has only
    /// reached those that it waited for. It is zero if the quorums overlap.
    pub fn stale_reads(self) -> Share {
        Share(self.0.missed_reads())
    }
}
