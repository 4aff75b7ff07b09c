use super::{Cluster, Error, Node};
use crate::util::shortened;
use alloc::{format, vec, vec::Vec};

/// The nodes of a cluster that are down at the same time. Start one with [`Cluster::outage`], and
/// give it to [`Placement::availability`](super::Placement::availability).
///
/// ```
/// # use quorate_placement::library::*;
/// let cluster = Cluster::new([Node::new("a").rack("r1"), Node::new("b").rack("r1"), Node::new("c")])?;
/// let outage = cluster.outage().rack("r1")?.node("c")?;
/// assert_eq!(outage.nodes().count(), 3);
/// # Ok::<(), Error>(())
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
#[must_use]
pub struct Outage {
    cluster: Cluster,
    is_down: Vec<bool>,
}

impl Outage {
    pub(super) fn new(cluster: Cluster) -> Self {
        Outage { is_down: vec![false; cluster.nodes().len()], cluster }
    }

    /// Takes a node down.
    ///
    /// # Errors
    /// If the cluster has no such node.
    pub fn node(mut self, name: &str) -> Result<Self, Error> {
        let index = self.cluster.find(name)?;
        self.is_down[index] = true;
        Ok(self)
    }

    /// Takes down all nodes of a rack.
    ///
    /// # Errors
    /// If the cluster has no such rack, or has one in several data centres. Then use
    /// [`Outage::rack_in`].
    pub fn rack(self, name: &str) -> Result<Self, Error> {
        let nodes = self.cluster.nodes();
        let mut members = nodes.iter().filter(|node| node.rack_name() == Some(name));
        let Some(first) = members.next() else {
            return Err(Error::unknown("rack", name, nodes.iter().filter_map(Node::rack_name)));
        };
        if members.any(|node| node.data_centre_name() != first.data_centre_name()) {
            let name = shortened(name);
            return Err(Error::new(format!("several data centres have a rack \"{name}\": use rack_in")));
        }
        Ok(self.with_all(|node| node.rack_name() == Some(name)))
    }

    /// Takes down all nodes of a rack in one data centre.
    ///
    /// # Errors
    /// If the cluster has no such data centre, or that has no such rack.
    pub fn rack_in(self, data_centre: &str, rack: &str) -> Result<Self, Error> {
        self.check_data_centre(data_centre)?;
        let is_member =
            |node: &Node| node.data_centre_name() == data_centre && node.rack_name() == Some(rack);
        if !self.cluster.nodes().iter().any(is_member) {
            let (data_centre, rack) = (shortened(data_centre), shortened(rack));
            return Err(Error::new(format!("the data centre \"{data_centre}\" has no rack \"{rack}\"")));
        }
        Ok(self.with_all(is_member))
    }

    /// Takes down all nodes of a data centre.
    ///
    /// # Errors
    /// If the cluster has no such data centre.
    pub fn data_centre(self, name: &str) -> Result<Self, Error> {
        self.check_data_centre(name)?;
        Ok(self.with_all(|node| node.data_centre_name() == name))
    }

    /// The nodes that are down, in the cluster's order.
    pub fn nodes(&self) -> impl Iterator<Item = &Node> {
        let all = self.cluster.nodes().iter().zip(&self.is_down);
        all.filter(|(_, is_down)| **is_down).map(|(node, _)| node)
    }

    /// True if the node with this name is down. A node that the cluster lacks counts as running.
    pub fn is_down(&self, name: &str) -> bool {
        self.cluster.index_of(name).is_some_and(|index| self.is_down[index])
    }

    fn check_data_centre(&self, name: &str) -> Result<(), Error> {
        let names = self.cluster.nodes().iter().map(Node::data_centre_name);
        if names.clone().any(|known| known == name) {
            return Ok(());
        }
        Err(Error::unknown("data centre", name, names))
    }

    fn with_all(mut self, is_member: impl Fn(&Node) -> bool) -> Self {
        for (node, is_down) in self.cluster.nodes().iter().zip(&mut self.is_down) {
            *is_down |= is_member(node);
        }
        self
    }
}
