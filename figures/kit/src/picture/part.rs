use quorate_model::{
    trace::{ActorAt, MessageAt, OpAt},
    util::{ClientId, NodeId, PartitionId, Unit},
};

/// The thing that an element of a picture shows. The page writes it to the `data-part` attribute, and reads it back when the
/// element is pressed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    Unit(Unit),
    Client(ClientId),
    /// Zooms in on a rack or a node.
    Look(Unit),
    /// The range that ends at a token, given as the token's index clockwise from 0°.
    Range(u32),
    Partition(PartitionId),
    /// The key whose path through the cluster the reader follows.
    Key,
    /// A message in a lane of the sequence diagram. Lanes count from 0.
    Message(u8, MessageAt),
    Operation(u8, OpAt),
    Actor(u8, ActorAt),
    /// A cell of the quorum matrix, where a write waits for `w` copies and a read waits for `r`.
    Quorum {
        w: u32,
        r: u32,
    },
    /// A node of a Merkle tree: its level, where the root is 0, and its index within the level.
    Hash(u8, u32),
    /// An index into the targets of a [`Board`](crate::board::Board).
    Target(u32),
}

impl Part {
    pub const fn node(id: NodeId) -> Part {
        Part::Unit(Unit::Node(id))
    }

    /// The partition at a 0-based index. Partition numbers start at 1.
    pub const fn partition(place: usize) -> Part {
        Part::Partition(PartitionId(place as u32 + 1))
    }

    /// The value of the attribute `data-part`.
    pub fn name(self) -> String {
        match self {
            Part::Unit(id) => id.to_string(),
            Part::Client(id) => id.to_string(),
            Part::Look(id) => format!("look-{id}"),
            Part::Partition(id) => id.to_string(),
            Part::Range(at) => format!("range-{at}"),
            Part::Target(at) => format!("target-{at}"),
            Part::Key => "key".into(),
            Part::Message(lane, at) => format!("message-{lane}-{}", at.0),
            Part::Actor(lane, at) => format!("actor-{lane}-{}", at.0),
            Part::Operation(lane, at) => format!("operation-{lane}-{}", at.0),
            Part::Quorum { w, r } => format!("quorum-{w}-{r}"),
            Part::Hash(level, index) => format!("hash-{level}-{index}"),
        }
    }

    /// Parses the name of a part of the sequence diagram: `message-0-12` is message 12 of the first lane.
    pub fn parse_sequence(name: &str) -> Option<Part> {
        let (kind, rest) = name.split_once('-')?;
        let (lane, number) = rest.split_once('-')?;
        let (lane, number) = (lane.parse().ok()?, number.parse::<u32>().ok()?);
        Some(match kind {
            "message" => Part::Message(lane, MessageAt(number)),
            "operation" => Part::Operation(lane, OpAt(number)),
            "actor" => Part::Actor(lane, ActorAt(u16::try_from(number).ok()?)),
            _ => return None,
        })
    }

    /// Parses the index from a target's name, such as `target-3`.
    pub fn parse_target(name: &str) -> Option<usize> {
        name.strip_prefix("target-")?.parse().ok()
    }

    /// Parses the name of a matrix cell: `quorum-3-1` is W=3 and R=1.
    pub fn parse_matrix(name: &str) -> Option<Part> {
        let (w, r) = name.strip_prefix("quorum-")?.split_once('-')?;
        Some(Part::Quorum { w: w.parse().ok()?, r: r.parse().ok()? })
    }
}
