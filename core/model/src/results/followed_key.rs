//! Follows one key around the ring: where it hashes to, which tokens it passes, and which nodes hold its replicas.

use super::{Racks, ring_cache::ClusterRing};
use crate::{
    hash::HashValue,
    partition::{Ring, WalkStep},
    scenario::Scenario,
    util::{Digest, Encode, NodeId},
};
use alloc::vec::Vec;

/// The key that the user follows, before and after the change shown.
#[derive(Clone, Debug)]
pub struct FollowedKey {
    pub value: HashValue,
    /// The tokens passed clockwise from the key, up to the last replica's token. If there are more than 4,096, only tokens that
    /// lead to a new node are kept. Empty without a ring.
    pub walk: Vec<WalkStep>,
    /// The nodes that hold the key, owner first. The list is shorter than the replication factor if too few nodes are running.
    pub replicas: Vec<NodeId>,
    pub replicas_before: Vec<NodeId>,
}

/// Walks longer than this keep only the tokens that lead to a new node: the full list would be too long to read.
const MAX_STEPS: usize = 4_096;

impl FollowedKey {
    /// Follows the key. If the rack view is on, the replicas come from its placement instead of from the ring alone.
    pub(super) fn new(
        scenario: &Scenario,
        [ring, ring_before]: [&ClusterRing; 2],
        racks: Option<&Racks>,
    ) -> Self {
        let (now, before) = (scenario.now(), scenario.before());
        let key = scenario.pick().as_str().as_bytes();
        let value = now.hash().hash(key);
        let replicas_before = match &ring_before.modulo {
            Some(modulo) => modulo.replicas(before.hash().hash(key), before.replicas() as usize).collect(),
            None => copies(&walk(&ring_before.ring, before.hash().hash(key), before.replicas())),
        };
        if let Some((racks, partition)) = racks.and_then(|racks| Some((racks, racks.followed()?))) {
            let places = racks.table().replicas(partition);
            let replicas: Vec<NodeId> = places.iter().map(|place| racks.node(*place)).collect();
            let walk = walk_to(&ring.ring, value, &replicas);
            return FollowedKey { value, walk, replicas, replicas_before };
        }
        if let Some(modulo) = &ring.modulo {
            let replicas = modulo.replicas(value, now.replicas() as usize).collect();
            return FollowedKey { value, walk: Vec::new(), replicas, replicas_before };
        }
        let walk = walk(&ring.ring, value, now.replicas());
        FollowedKey { value, replicas: copies(&walk), replicas_before, walk }
    }

    /// The node that holds the first replica.
    pub fn owner(&self) -> Option<NodeId> {
        self.replicas.first().copied()
    }
}

fn copies(walk: &[WalkStep]) -> Vec<NodeId> {
    walk.iter().filter(|step| step.is_new).map(|step| step.node).collect()
}

/// Walks the ring until it has visited all `replicas`. Nodes that the placement skips, for example because of their rack, aren't
/// marked `is_new`.
fn walk_to(ring: &Ring, value: HashValue, replicas: &[NodeId]) -> Vec<WalkStep> {
    let mut steps = Vec::new();
    let mut left = replicas.len();
    for step in ring.walk(value.point()).take(if left == 0 { 0 } else { MAX_STEPS }) {
        let is_new = step.is_new && replicas.contains(&step.node);
        steps.push(WalkStep { is_new, ..step });
        left -= usize::from(is_new);
        if left == 0 {
            break;
        }
    }
    steps
}

fn walk(ring: &Ring, value: HashValue, replicas: u32) -> Vec<WalkStep> {
    let mut copies = 0;
    let mut steps = Vec::new();
    let mut is_long = false;
    for step in ring.walk(value.point()) {
        copies += u32::from(step.is_new);
        if step.is_new || !is_long {
            steps.push(step);
        }
        if copies == replicas {
            break;
        }
        if !is_long && steps.len() == MAX_STEPS {
            is_long = true;
            steps.retain(|step: &WalkStep| step.is_new);
        }
    }
    steps
}

impl Encode for FollowedKey {
    fn encode(&self, digest: &mut Digest) {
        self.value.point().encode(digest);
        self.replicas.encode(digest);
        self.replicas_before.encode(digest);
    }
}
