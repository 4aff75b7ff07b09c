//! Finds the pairs and triples of nodes that are dangerous together: losing all of them does more harm than losing any smaller
//! subset.

use super::{Availability, Damage, Database, Failures, Impact};
use crate::util::{OrderBy, Pace};
use alloc::{collections::BTreeMap, vec::Vec};

/// The maximum number of combinations to list. The rest are only counted.
const MOST_NAMED: usize = 200;
/// A search gives up after this many steps, which take a few seconds.
const MOST_STEPS: u64 = 12_000_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Combination {
    /// In ascending order.
    pub nodes: Vec<usize>,
    /// The harm that occurs only if all these nodes fail.
    pub joint: Impact,
    /// The total additional harm if these nodes fail.
    pub impact: Impact,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Dangerous {
    /// The most harmful combinations, worst first.
    pub worst: Vec<Combination>,
    pub count: u64,
    /// False if the search gave up, in which case there may be more combinations, including worse ones.
    pub is_complete: bool,
}

impl Dangerous {
    fn add(&mut self, nodes: &[usize], joint: Impact) {
        if joint.is_none() {
            return;
        }
        self.count += 1;
        let rank = self.worst.partition_point(|other| other.joint >= joint);
        if rank < MOST_NAMED {
            self.worst.insert(rank, Combination { nodes: nodes.to_vec(), joint, impact: joint });
            self.worst.truncate(MOST_NAMED);
        }
    }
}

impl Failures {
    /// The dangerous combinations of `size` running nodes. The size must be 2 or 3.
    pub async fn dangerous(&self, size: usize, pace: &Pace) -> Dangerous {
        let mut found = Dangerous::default();
        let deadline = pace.done() + MOST_STEPS;
        found.is_complete = if self.has_cluster_wide_rules() {
            self.try_all(size, &mut found, pace, deadline).await
        } else {
            self.try_replica_sets(size, &mut found, pace, deadline).await
        };
        for combination in &mut found.worst {
            combination.impact = self.damage(&combination.nodes).impact;
            pace.steps(self.cost(&combination.nodes)).await;
        }
        found
    }

    /// Tries only nodes that share a partition. Unless the database has cluster-wide rules, no others can be dangerous together.
    async fn try_replica_sets(&self, size: usize, found: &mut Dangerous, pace: &Pace, deadline: u64) -> bool {
        for (first, partitions) in self.sets_of_node.iter().enumerate() {
            let mut joint: BTreeMap<[usize; 3], Impact> = BTreeMap::new();
            for &partition in partitions.iter().filter(|partition| self.is_at_risk(**partition, size)) {
                let mut later: Vec<usize> = self.members(partition).to_vec();
                later.retain(|node| *node > first);
                later.order();
                for nodes in combinations_with(first, &later, size) {
                    let (before, after) = self.availability_around(partition, &nodes[..size]);
                    if after > before {
                        joint.entry(nodes).or_default().add(before, after, self.sets[partition].weight);
                    }
                    pace.steps(self.members(partition).len() as u64).await;
                    if pace.done() > deadline {
                        return false;
                    }
                }
                pace.steps(1).await;
            }
            for (nodes, impact) in joint {
                found.add(&nodes[..size], impact);
            }
        }
        true
    }

    fn is_at_risk(&self, partition: usize, failures: usize) -> bool {
        self.database == Database::Cassandra
            || self.members(partition).len() < self.sets[partition].needed + failures
    }

    /// Returns the partition's (worst availability if all but one of `nodes` fail, availability if all of them fail).
    fn availability_around(&self, partition: usize, nodes: &[usize]) -> (Availability, Availability) {
        let after = self.local_availability(partition, |node| nodes.contains(&node));
        if after == Availability::Works {
            return (after, after);
        }
        let sparing = |spared: &usize| {
            self.local_availability(partition, |node| node != *spared && nodes.contains(&node))
        };
        (nodes.iter().map(sparing).max().unwrap_or(after), after)
    }

    async fn try_all(&self, size: usize, found: &mut Dangerous, pace: &Pace, deadline: u64) -> bool {
        let running: Vec<usize> = (0..self.is_running.len()).filter(|node| self.is_running[*node]).collect();
        for (at, first) in running.iter().enumerate() {
            for nodes in combinations_with(*first, &running[at + 1..], size) {
                let nodes = &nodes[..size];
                let damage = self.damage(nodes);
                if !damage.impact.is_none() {
                    found.add(nodes, self.joint_outage(nodes, &damage));
                    pace.steps(self.cost(nodes) * 2).await;
                }
                pace.steps(self.cost(nodes)).await;
                if pace.done() > deadline {
                    return false;
                }
            }
        }
        true
    }

    /// The outage that occurs only if all of `nodes` fail. Valid only for databases in which a partition either works or is
    /// offline.
    fn joint_outage(&self, nodes: &[usize], damage: &Damage) -> Impact {
        let mut explained = Vec::new();
        for spared in nodes {
            let others: Vec<usize> = nodes.iter().copied().filter(|node| node != spared).collect();
            let smaller = self.damage(&others);
            if smaller.is_total {
                return Impact::default();
            }
            explained.extend(smaller.changes.into_iter().map(|(partition, _)| partition));
        }
        explained.order();
        explained.dedup();
        let weight = damage.impact.offline.saturating_sub(self.weight(&explained));
        Impact { stopped: weight, offline: weight }
    }
}

/// All pairs or triples made of `first` and nodes from `later`. A pair is padded to three entries by repeating its second node.
fn combinations_with(first: usize, later: &[usize], size: usize) -> impl Iterator<Item = [usize; 3]> {
    later.iter().enumerate().flat_map(move |(at, second)| {
        let thirds = if size == 2 { &later[at..=at] } else { &later[at + 1..] };
        thirds.iter().map(move |third| [first, *second, *third])
    })
}
