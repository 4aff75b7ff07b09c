//! Why each partition of the rack view works or stops: the need of its consistency level that has the fewest copies to spare.

use crate::{
    fault_tolerance::Outage,
    margin::Margin,
    quorum::{Level, Operation},
    results::{Health, Racks},
};
use alloc::vec::Vec;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    Offline,
    Stops,
    WritesStop,
    ReadsStop,
    /// It has enough copies, but the whole cluster is down.
    StopsWithCluster(Outage),
    /// The level doesn't allow reads, or no data centre is meant to have copies.
    Refused,
    Works,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fate {
    pub outcome: Outcome,
    pub margin: Margin,
    /// True if reads and writes only count the copies in the margin's data centre.
    pub is_local: bool,
}

/// The different fates of a cluster's partitions.
pub struct Fates<'a> {
    racks: &'a Racks,
    pub all: Vec<Fate>,
    of_kind: Vec<usize>,
}

impl<'a> Fates<'a> {
    pub fn new(racks: &'a Racks) -> Self {
        let ([reads, writes], survival) = (racks.levels(), racks.survival());
        let of_writes = survival.margins(writes, Operation::Write);
        // Next to writes at ANY, which is not for reads, a read needs one copy.
        let reads = if reads == Level::Any && !racks.is_split() { Level::One } else { reads };
        let of_reads = survival.margins(reads, Operation::Read);
        let is_local =
            [reads, writes].iter().all(|it| matches!(it, Level::LocalOne(_) | Level::LocalQuorum(_)));
        let mut fates = Fates { racks, all: Vec::new(), of_kind: alloc::vec![usize::MAX; of_writes.len()] };
        for partition in 0..racks.len() {
            let kind = survival.kind_of(partition);
            if fates.of_kind[kind] != usize::MAX {
                continue;
            }
            let (running, placed) = racks.copies(partition);
            let (outcome, margin) = match (of_reads[kind], of_writes[kind]) {
                (Some(read), Some(write)) => judged(racks, read, write),
                _ => (Outcome::Refused, Margin { dc: None, placed, running, needed: 1 }),
            };
            let outcome = if racks.health(partition) == Health::Offline { Outcome::Offline } else { outcome };
            let fate = Fate { outcome, margin, is_local };
            fates.of_kind[kind] = fates.all.iter().position(|known| *known == fate).unwrap_or_else(|| {
                fates.all.push(fate);
                fates.all.len() - 1
            });
        }
        fates
    }

    /// The index of a partition's fate.
    pub fn of(&self, partition: usize) -> usize {
        self.of_kind[self.racks.survival().kind_of(partition)]
    }
}

fn judged(racks: &Racks, read: Margin, write: Margin) -> (Outcome, Margin) {
    let outcome = match (read.spare() < 0, write.spare() < 0, racks.outage()) {
        (false, false, None) => Outcome::Works,
        (false, false, Some(outage)) => Outcome::StopsWithCluster(outage),
        (false, true, None) => Outcome::WritesStop,
        (true, false, None) => Outcome::ReadsStop,
        _ => Outcome::Stops,
    };
    (outcome, if read.spare() < write.spare() { read } else { write })
}
