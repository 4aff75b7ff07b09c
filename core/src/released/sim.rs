//! The simulator: it runs the actors of a protocol on simulated networks, disks and clocks, and injects faults.

pub use quorate_protocols::sim::{
    ActorSpec, Casting, ClientRequest, Effect, Effects, Ends, Fate, Finish, Grouped, Groups, Hops, Label,
    Labelled, Latency, LatencyError, Machine, MeasuredTable, MessageSlot, Network, Order, Peer, Queue, Role,
    Route, Slots, World,
};

pub use quorate_protocols::released::{Fault, Step};

/// Round-trip times between AWS regions, zones and hosts in 2013, as Peter Bailis measured them.
pub mod round_trips {
    pub use quorate_protocols::sim::round_trips::{ALL, Measured, is_place, places};
}
