//! The input of the picture. Nodes, racks, data centres and partitions are indexes.

use crate::text::Noun;
use quorate_model::util::Count;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Member {
    Node(u32),
    Rack(u32),
    Dc(u32),
}

/// A rack or a data centre.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    /// "r2". Empty for the rack of nodes that have none.
    pub name: String,
    /// "Rack r2"
    pub title: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Server {
    pub name: String,
    pub rack: u32,
    pub dc: u32,
    pub is_down: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Servers {
    pub noun: Noun,
    pub rack_noun: Noun,
    /// "is down"
    pub down: &'static str,
    pub dcs: Vec<Place>,
    /// Each is in one data centre.
    pub racks: Vec<Place>,
    pub nodes: Vec<Server>,
    /// These are folded last: what the headline names, and what the reader has picked.
    pub featured: Vec<Member>,
}

impl Servers {
    pub fn nodes_in(&self, member: Member) -> impl Iterator<Item = u32> {
        let is_in = move |(at, node): &(u32, &Server)| {
            [Member::Node(*at), Member::Rack(node.rack), Member::Dc(node.dc)].contains(&member)
        };
        (0..).zip(&self.nodes).filter(is_in).map(|(at, _)| at)
    }

    pub fn is_down(&self, member: Member) -> bool {
        self.nodes_in(member).all(|node| self.node(node).is_down)
    }

    pub(super) fn node(&self, node: u32) -> &Server {
        &self.nodes[node as usize]
    }

    pub(super) fn are_down(&self, nodes: &[u32]) -> bool {
        nodes.iter().all(|node| self.node(*node).is_down)
    }

    pub fn name(&self, member: Member) -> &str {
        match member {
            Member::Node(at) => &self.node(at).name,
            Member::Rack(at) => &self.racks[at as usize].name,
            Member::Dc(at) => &self.dcs[at as usize].name,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Mark {
    Leader,
    Running,
    /// It runs, but is not up to date.
    Behind,
    /// It runs in a data centre that the consistency level ignores. The picture finds these by itself.
    Idle,
    Down,
    /// The last change took this copy away.
    Gone,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Copy {
    pub node: u32,
    pub mark: Mark,
    /// True if the last change put it here.
    pub is_new: bool,
}

/// From worst to best.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    Offline,
    Stops,
    Works,
}

/// The state of a partition, and its reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fate {
    pub severity: Severity,
    /// "Writes stop"
    pub verdict: &'static str,
    pub running: u32,
    pub of: u32,
    pub needs: u32,
    /// The data centre that those numbers are about.
    pub dc: Option<u32>,
    /// True if copies in other data centres don't count.
    pub is_local: bool,
    /// A reason that the numbers don't show: "but most masters are down".
    pub cause: Option<&'static str>,
}

/// A need of the whole cluster, such as a majority of Redis's masters.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterNeed {
    /// "Masters"
    pub label: &'static str,
    /// The words for the verdict: if the need is met, and if it isn't.
    pub verdicts: [&'static str; 2],
    pub nodes: Vec<u32>,
    pub needs: u32,
}

pub trait Placement {
    /// The number of partitions.
    fn count(&self) -> u32;
    fn name(&self, partition: u32) -> String;
    fn weight(&self, partition: u32) -> Count;
    /// An index into the panel's `fates`.
    fn fate(&self, partition: u32) -> usize;
    /// Adds a partition's copies to a list.
    fn copies(&self, partition: u32, copies: &mut Vec<Copy>);
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Leaders {
    None,
    /// They are marked, under this name, unless that needs many more rows.
    IfRoom(&'static str),
    Always(&'static str),
}

/// A system's words.
#[derive(Clone, Debug)]
pub struct Words {
    pub partition: Noun,
    pub leaders: Leaders,
    /// The state of a copy that counts: "running" or "in sync".
    pub counts: &'static str,
    /// The name of [`Mark::Behind`].
    pub behind: &'static str,
    /// "QUORUM needs a majority of the copies"
    pub rule: String,
    /// False if a spare copy doesn't mean that another node may fail.
    pub tells_spare: bool,
    /// False if nobody knows how much data each partition has. They are then counted.
    pub has_sizes: bool,
}

pub struct Panel<'a> {
    pub servers: Servers,
    pub placement: Box<dyn Placement + 'a>,
    pub fates: Vec<Fate>,
    pub need: Option<ClusterNeed>,
    pub words: Words,
    /// Partitions that get a row of their own.
    pub pinned: Vec<u32>,
    /// Rows with a copy on one of these nodes come first.
    pub first_nodes: Vec<u32>,
    /// The name of the placement, and its result. They only appear in a comparison.
    pub title: String,
    pub result: String,
    pub is_bad: bool,
}
