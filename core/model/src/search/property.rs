//! The properties that a search can try to break.

use crate::consistency::Guarantee;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Property {
    Guarantee(Guarantee),
    /// A Raft leader remains leader as long as it and a majority are unaffected by failures. This is about availability, not
    /// safety (Ongaro's thesis, §9.6).
    StableLeader,
    /// The protocol's own rules hold after every step, such as Raft's one leader per term. Only a bug breaks them.
    Invariants,
}

impl From<Guarantee> for Property {
    fn from(guarantee: Guarantee) -> Self {
        Property::Guarantee(guarantee)
    }
}

impl Property {
    pub fn all() -> impl Iterator<Item = Property> {
        Guarantee::all().map(Property::Guarantee).chain([Property::StableLeader, Property::Invariants])
    }

    /// The identifier in addresses and in the JavaScript API.
    pub fn name(self) -> &'static str {
        match self {
            Property::Guarantee(guarantee) => guarantee.name(),
            Property::StableLeader => "stable-leader",
            Property::Invariants => "invariants",
        }
    }

    pub fn find(name: &str) -> Option<Property> {
        Property::all().find(|property| property.name() == name)
    }
}
