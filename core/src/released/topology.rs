//! The physical layout of a cluster: regions contain data centres, which contain racks of nodes.

pub use quorate_placement::topology::{Dc, Member, Rack, Site, Topology};
