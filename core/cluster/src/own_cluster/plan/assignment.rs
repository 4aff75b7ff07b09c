//! Chooses the nodes of each partition, for databases that can put any replica on any node.
//!
//! It keeps as many of today's replicas as the rules allow, so the number of new copies is the minimum. The missing replicas go
//! to the emptiest nodes, largest first. Then single replicas move from full nodes to empty ones while that helps. The most even
//! load is NP-hard to find, so the result is good but not always the best.

use super::roster::Roster;
use crate::{
    own_cluster::Replica,
    util::{OrderBy, Pace},
};
use alloc::{collections::BTreeSet, vec, vec::Vec};
use core::cmp::Reverse;

/// Balancing stops after looking at this many replicas, which takes about a second.
const BALANCING_BUDGET: u64 = 150_000_000;
/// The number of replicas examined per [`Pace`] step. Examining one is much less work than a step.
const LOOKS_PER_STEP: u64 = 16;

/// The placement requirements of one partition.
pub(super) struct Demand<'a> {
    pub today: &'a [Replica],
    pub size: u64,
    pub copies: usize,
    pub rack_limit: usize,
    /// True if the partition must stay where it is. It still counts towards its nodes' load.
    pub is_pinned: bool,
}

/// The work that a node needs to become an in-sync replica.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Effort {
    None,
    CatchUp,
    FullCopy,
}

impl Demand<'_> {
    fn effort(&self, node: usize) -> Effort {
        match self.today.iter().find(|replica| replica.node == node) {
            Some(replica) if replica.is_in_sync => Effort::None,
            Some(_) => Effort::CatchUp,
            None => Effort::FullCopy,
        }
    }
}

pub(super) struct Assignment<'a> {
    roster: &'a Roster,
    demands: &'a [Demand<'a>],
    /// The nodes of each partition.
    pub replicas: Vec<Vec<usize>>,
    /// The partitions on each node that may move.
    partitions: Vec<Vec<usize>>,
    loads: Vec<u128>,
    /// The nodes that may receive data, as (load, node) pairs.
    by_load: BTreeSet<(u128, usize)>,
}

impl<'a> Assignment<'a> {
    /// Meets all demands with the fewest new copies.
    pub(super) async fn new(roster: &'a Roster, demands: &'a [Demand<'a>], pace: &Pace) -> Self {
        let targets = roster.targets.iter().filter(|node| !roster.last_resorts.contains(node));
        let mut assignment = Assignment {
            roster,
            demands,
            replicas: vec![Vec::new(); demands.len()],
            partitions: vec![Vec::new(); roster.nodes.len()],
            loads: vec![0; roster.nodes.len()],
            by_load: targets.map(|node| (0, *node)).collect(),
        };
        let mut largest_first: Vec<usize> = (0..demands.len()).collect();
        largest_first.order_by_key(|partition| Reverse(demands[*partition].size));
        for partition in &largest_first {
            assignment.keep_replicas(*partition);
            pace.steps(4).await;
        }
        for partition in largest_first {
            while assignment.replicas[partition].len() < demands[partition].copies {
                let mut nodes = assignment.by_load.iter().map(|(_, node)| node).chain(&roster.last_resorts);
                let Some(&emptiest) = nodes.find(|node| assignment.fits(partition, **node, None)) else {
                    break;
                };
                assignment.add(partition, emptiest);
                pace.steps(4 + roster.targets.len() as u64 / LOOKS_PER_STEP).await;
            }
        }
        assignment
    }

    fn keep_replicas(&mut self, partition: usize) {
        let demand = &self.demands[partition];
        let mut nodes: Vec<usize> = demand.today.iter().map(|replica| replica.node).collect();
        nodes.order_by_key(|node| (self.roster.is_down(*node), demand.effort(*node), self.loads[*node]));
        for node in nodes {
            let is_needed = self.replicas[partition].len() < demand.copies;
            if demand.is_pinned
                || is_needed && !self.roster.is_removed[node] && self.fits(partition, node, None)
            {
                self.add(partition, node);
            }
        }
    }

    /// True if the rules allow a replica on `node`, assuming that the replica on `leaving` is removed.
    fn fits(&self, partition: usize, node: usize, leaving: Option<usize>) -> bool {
        let nodes = &self.replicas[partition];
        let freed = self.roster.rack_mates(node, leaving.as_slice());
        !nodes.contains(&node)
            && self.roster.rack_mates(node, nodes) - freed < self.demands[partition].rack_limit
    }

    fn add(&mut self, partition: usize, node: usize) {
        let demand = &self.demands[partition];
        self.replicas[partition].push(node);
        if !demand.is_pinned {
            self.partitions[node].push(partition);
        }
        self.set_load(node, self.loads[node] + u128::from(demand.size));
    }

    fn set_load(&mut self, node: usize, load: u128) {
        if self.by_load.remove(&(self.loads[node], node)) {
            self.by_load.insert((load, node));
        }
        self.loads[node] = load;
    }

    /// Evens out the load. Unless `may_copy_more` is set, it only makes moves that need no extra copying.
    pub(super) async fn balance(&mut self, may_copy_more: bool, pace: &Pace) {
        let total: u128 = self.by_load.iter().map(|(load, _)| load).sum();
        let mean = total / self.by_load.len().max(1) as u128;
        // A difference of 5% isn't worth copying data for.
        let tolerance = mean / if may_copy_more { 20 } else { 100 };
        let mut budget = BALANCING_BUDGET;
        while self.balancing_round(may_copy_more, tolerance, &mut budget, pace).await {}
    }

    /// Repeatedly moves a replica off the fullest node, until no move helps. Returns true if a replica moved.
    async fn balancing_round(
        &mut self,
        may_copy_more: bool,
        tolerance: u128,
        budget: &mut u64,
        pace: &Pace,
    ) -> bool {
        let mut is_done = vec![false; self.loads.len()];
        let mut hopeless_pairs = BTreeSet::new();
        let mut has_moved = false;
        while let Some(&(load, from)) = self.by_load.iter().rev().find(|(_, node)| !is_done[*node]) {
            let emptier = self.by_load.iter().take_while(|(other, _)| other + tolerance < load);
            let to = emptier.map(|(_, node)| *node).find(|to| !hopeless_pairs.contains(&(from, *to)));
            let looks = (4 * self.by_load.len() + self.partitions[from].len()) as u64;
            let Some(left) = budget.checked_sub(looks) else { return false };
            *budget = left;
            pace.steps(1 + looks / LOOKS_PER_STEP).await;
            match to.map(|to| (to, self.best_move(from, to, may_copy_more))) {
                Some((to, Some(at))) => {
                    self.relocate(from, at, to);
                    has_moved = true;
                }
                Some((to, None)) => _ = hopeless_pairs.insert((from, to)),
                None => is_done[from] = true,
            }
        }
        has_moved
    }

    /// Finds the cheapest replica to move that narrows the load gap between two nodes. Returns its index in
    /// `self.partitions[from]`.
    fn best_move(&self, from: usize, to: usize, may_copy_more: bool) -> Option<usize> {
        let gap = self.loads[from] - self.loads[to];
        let moves = self.partitions[from].iter().enumerate().filter_map(|(at, partition)| {
            let demand = &self.demands[*partition];
            let size = u128::from(demand.size);
            if size >= gap || !self.fits(*partition, to, Some(from)) {
                return None;
            }
            let cost = demand.effort(to) as i8 - demand.effort(from) as i8;
            // A move that needs an extra copy must lower the higher load by at least a quarter of the replica's size.
            let is_worth_it = cost <= 0 || may_copy_more && size + size / 4 <= gap;
            is_worth_it.then_some((cost, gap.abs_diff(2 * size), at))
        });
        moves.min().map(|(_, _, at)| at)
    }

    fn relocate(&mut self, from: usize, at: usize, to: usize) {
        let partition = self.partitions[from].swap_remove(at);
        self.replicas[partition].retain(|node| *node != from);
        self.set_load(from, self.loads[from] - u128::from(self.demands[partition].size));
        self.add(partition, to);
    }
}
