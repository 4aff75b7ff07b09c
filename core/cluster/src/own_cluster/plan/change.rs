//! The change that an operator wants, and the reasons why it may be impossible.

use crate::own_cluster::Node;
use alloc::vec::Vec;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Change {
    pub remove: Vec<usize>,
    /// The nodes to add. In a plan, they are numbered after the existing nodes.
    pub add: Vec<Node>,
    /// The number of copies, including the leader. For Cassandra, it applies to each data centre that already has copies.
    pub copies: Option<usize>,
    /// Limits `copies` to one dataset.
    pub dataset: Option<usize>,
    pub rack_rule: RackRule,
    /// If true, the plan copies more data than necessary, so that all nodes end up with about the same amount.
    pub evens_load: bool,
}

/// Limits the copies of a partition in one rack. Without a rack, a node's server counts as its rack.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum RackRule {
    OnePerRack,
    /// One copy per rack, or more if there are too few racks.
    #[default]
    Spread,
    Ignore,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// The output doesn't say where the data is.
    NoLayout,
    /// A reassignment would have to keep Confluent's observers, which we left out.
    Observers,
    /// The change would remove a member of MongoDB's config shard, or give it to another shard.
    ConfigServers,
    TooFewNodes {
        copies: usize,
        needed: usize,
        nodes: usize,
    },
    TooFewRacks {
        copies: usize,
        racks: usize,
    },
    /// The database can't keep this many copies.
    TooManyCopies {
        most: usize,
    },
    /// There are enough racks, but the planner found no way to put each shard's nodes in different racks.
    UnevenRacks,
    /// Kafka would refuse every write with `acks=all`.
    BelowMinInSync {
        dataset: usize,
        min_in_sync: u32,
    },
    /// Data is moving, or a node is joining or leaving.
    ChangeInProgress,
    /// Some data has no running node to copy it from.
    DataOffline,
    /// This node is down, and the change would have to stream to or from it.
    NodeDown(usize),
    /// The change needs more steps than can be computed in reasonable time.
    TooManySteps {
        most: usize,
    },
}
