//! Moves data to another node while clients keep reading and writing it, by one of four methods.
//!
//! Bytes and times follow the given rates, in exact integers. A small sample of rows takes part request by request: it is really
//! copied, replayed, compared and routed. Each row is a list of the writes that it received, so a missing or doubled write shows.
//! [`Audit`] reads only what the clients saw. Both sides count as one reliable node, and messages take no time.

mod audit;
mod methods;
mod requests;
mod row;
mod run;
mod setup;
mod world;

pub use audit::Audit;
pub use run::{Ending, MoveRun, Operation, Pause, Phase, Point, Redirects, Reply, Request, Side, Span};
pub use setup::{Bug, FULL_SPEED_MB, ROUTING_NS, Setup, TELLING_NS};
