use quorate_model::{
    hash::HashFn,
    partition::{Ring, RingNode, generated_tokens, movement},
    util::NodeId,
};

use super::{COPIES, TOKENS};

/// Cassandra's hash function.
const HASH: HashFn = HashFn::Murmur3Cassandra;

pub(super) struct Quorate(Ring);

impl Quorate {
    pub(super) fn build(nodes: u32) -> Self {
        Quorate(Ring::new(HASH.ring_bits(), (0..nodes).map(node).collect()))
    }

    /// This ring with one node added. The existing nodes keep their tokens, as they do in the playground.
    pub(super) fn joined(&self) -> Self {
        let mut nodes = self.0.ring_nodes().to_vec();
        nodes.push(node(nodes.len() as u32));
        Quorate(Ring::new(HASH.ring_bits(), nodes))
    }

    /// The number of tokens.
    pub(super) fn len(&self) -> u64 {
        self.0.len() as u64
    }

    /// Looks up each key's owner. Returns a checksum, so that the work isn't optimized away.
    pub(super) fn lookup(&self, keys: &[String]) -> u64 {
        keys.iter().map(|key| self.0.owner_at(self.0.successor(HASH.point(key.as_bytes()))) as u64).sum()
    }

    /// Looks up each key's replicas. Returns a checksum, so that the work isn't optimized away.
    pub(super) fn walk(&self, keys: &[String]) -> u64 {
        let mut replicas = Vec::with_capacity(COPIES);
        keys.iter()
            .map(|key| {
                self.0.replicas_from(self.0.successor(HASH.point(key.as_bytes())), COPIES, &mut replicas);
                replicas.iter().copied().map(u64::from).sum::<u64>()
            })
            .sum()
    }

    /// Computes all ranges that change owner between this ring and `after`, and returns how many there are.
    pub(super) fn ranges(&self, after: &Self) -> u64 {
        movement::of_owners(&self.0, &after.0).ranges.len() as u64
    }

    /// The share of the ring that moves.
    pub(super) fn moved_share(&self, after: &Self) -> f64 {
        movement::of_owners(&self.0, &after.0).share.approx()
    }
}

fn node(number: u32) -> RingNode {
    RingNode::new(NodeId(number), generated_tokens(HASH, &format!("node-{number}"), TOKENS))
}
