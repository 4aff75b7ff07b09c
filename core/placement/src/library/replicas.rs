use super::Node;
use core::{fmt, iter::FusedIterator, slice};

/// An iterator over the nodes that hold a partition, with the preferred leader first.
#[derive(Clone)]
pub struct Replicas<'a> {
    nodes: &'a [Node],
    indices: slice::Iter<'a, u16>,
}

impl<'a> Replicas<'a> {
    #[inline]
    pub(super) fn new(nodes: &'a [Node], indices: &'a [u16]) -> Self {
        Replicas { nodes, indices: indices.iter() }
    }
}

impl<'a> Iterator for Replicas<'a> {
    type Item = &'a Node;

    #[inline]
    fn next(&mut self) -> Option<&'a Node> {
        self.indices.next().map(|index| &self.nodes[usize::from(*index)])
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        self.indices.size_hint()
    }
}

impl ExactSizeIterator for Replicas<'_> {}

impl FusedIterator for Replicas<'_> {}

/// A list of the names.
impl fmt::Debug for Replicas<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.clone().map(Node::name)).finish()
    }
}
