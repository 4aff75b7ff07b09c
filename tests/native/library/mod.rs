//! The typed API of `quorate-core`. These tests name nothing else of ours.

mod bad_input;
mod lookups;
mod movement;
mod outages;
mod vectors;

use quorate_core::Node;

fn names<'a>(nodes: impl Iterator<Item = &'a Node>) -> Vec<&'a str> {
    nodes.map(Node::name).collect()
}
