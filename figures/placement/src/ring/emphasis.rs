use crate::picture::Paint;
use quorate_model::{results::Run, util::NodeId};

/// The maximum number of nodes that get hues. With more, the hues could not be told apart.
const HUED_NODES: u32 = 12;

/// Decides which nodes are drawn in colour rather than grey.
#[derive(Clone, Copy, Debug)]
pub(super) struct Hues {
    all: bool,
    /// The node that gained or lost all moved ranges. If there are too many nodes to colour them all, only this node gets a hue.
    only: Option<NodeId>,
}

impl Hues {
    pub(super) fn of(run: &Run) -> Self {
        let clusters = [run.scenario().now(), run.scenario().before()];
        let highest =
            clusters.iter().filter_map(|cluster| cluster.nodes().last()).map(|node| node.id.0).max();
        Hues { all: highest.unwrap_or(0) <= HUED_NODES, only: crate::ring::changed_node(run) }
    }

    pub(super) const fn is_for_all(self) -> bool {
        self.all
    }

    pub(super) fn hue(self, id: NodeId) -> Option<Paint> {
        if self.all {
            return Some(Paint::of_node(id));
        }
        (self.only == Some(id)).then_some(Paint::Value(4))
    }

    /// The hue of a node, or a neutral grey.
    pub(super) fn paint(self, id: NodeId) -> Paint {
        self.hue(id).unwrap_or(Paint::Edge)
    }
}

/// The hue of a node in the pictures of a run. `None` if it is drawn in grey.
pub fn hue(run: &Run, id: NodeId) -> Option<Paint> {
    Hues::of(run).hue(id)
}
