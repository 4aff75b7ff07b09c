//! Copies partitions to nodes that have joined, and away from nodes that leave or were taken for dead. Each node takes part in one
//! move at a time.

use super::cluster::{Cluster, Origin, Status};
use alloc::vec::Vec;

#[derive(Clone, Copy, Debug)]
struct Move {
    /// The partition's first position. Unlike its index, that stays the same if another partition splits.
    position: f64,
    /// The server that gives up its replica.
    old: usize,
    /// The server that sends the data: `old`, unless that is dead.
    source: usize,
    target: usize,
    left_mb: f64,
}

#[derive(Debug, Default)]
pub(super) struct Mover {
    moves: Vec<Move>,
    /// True if the cluster has changed since the last search for moves.
    pub(super) has_news: bool,
}

impl Mover {
    /// Copies up to `budget_mb` in each move. Returns the MB that each server has sent or received.
    pub(super) fn advance(&mut self, cluster: &mut Cluster, size_mb: f64, budget_mb: f64) -> Vec<f64> {
        let mut copied = alloc::vec![0.0; cluster.servers.len()];
        self.moves
            .retain(|one| [one.source, one.target].iter().all(|at| cluster.servers[*at].status.is_serving()));
        loop {
            if core::mem::take(&mut self.has_news) {
                self.plan(cluster, size_mb);
            }
            for one in &mut self.moves {
                let mb =
                    one.left_mb.min(budget_mb - f64::max(copied[one.source], copied[one.target])).max(0.0);
                copied[one.source] += mb;
                copied[one.target] += mb;
                one.left_mb -= mb;
            }
            for done in self.moves.extract_if(.., |one| one.left_mb <= 0.0) {
                let partition = cluster.partition_at(done.position);
                cluster.partitions[partition]
                    .replicas
                    .iter_mut()
                    .filter(|at| **at == done.old)
                    .for_each(|at| *at = done.target);
                self.has_news = true;
            }
            if !self.has_news {
                return copied;
            }
        }
    }

    fn plan(&mut self, cluster: &mut Cluster, size_mb: f64) {
        let mut counts: Vec<usize> =
            (0..cluster.servers.len()).map(|at| cluster.held_by(at).count()).collect();
        for (server, count) in cluster.servers.iter_mut().zip(&counts) {
            if server.status == Status::Leaving && *count == 0 {
                server.status = Status::Gone;
            }
        }
        for one in &self.moves {
            counts[one.old] -= 1;
            counts[one.target] += 1;
        }
        for partition in 0..cluster.partitions.len() {
            let is_moving = self.moves.iter().any(|one| cluster.partition_at(one.position) == partition);
            let replicas = if is_moving { &[][..] } else { &cluster.partitions[partition].replicas };
            if let Some((old, source, target)) =
                replicas.iter().find_map(|old| self.choose(cluster, &counts, partition, *old))
            {
                let (position, left_mb) =
                    (cluster.partitions[partition].from, size_mb * cluster.width(partition));
                self.moves.push(Move { position, old, source, target, left_mb });
                counts[old] -= 1;
                counts[target] += 1;
            }
        }
    }

    /// Decides whether the replica on `old` should move now. Returns `old`, the source and the target.
    fn choose(
        &self,
        cluster: &Cluster,
        counts: &[usize],
        partition: usize,
        old: usize,
    ) -> Option<(usize, usize, usize)> {
        let is_idle = |at: &usize| self.moves.iter().all(|one| one.source != *at && one.target != *at);
        let up = || (0..counts.len()).filter(|at| cluster.servers[*at].status == Status::Up);
        let candidates = up().filter(|at| !cluster.partitions[partition].replicas.contains(at));
        let (source, target) = match cluster.servers[old].status {
            Status::Leaving => (old, candidates.min_by_key(|at| counts[*at])?),
            Status::Evicted => {
                (cluster.serving(partition).find(is_idle)?, candidates.min_by_key(|at| counts[*at])?)
            }
            Status::Up if up().all(|at| counts[at] <= counts[old]) => {
                let is_short = |at: &usize| {
                    cluster.servers[*at].origin == Origin::Joined && counts[*at] + 1 < counts[old]
                };
                (old, candidates.filter(is_short).find(is_idle)?)
            }
            _ => return None,
        };
        (is_idle(&source) && is_idle(&target)).then_some((old, source, target))
    }
}
