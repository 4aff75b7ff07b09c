//! Raft: servers elect a leader, and an entry of its log is committed once a majority has it.
//!
//! [`Server`] is the pure algorithm. It does no I/O, so tests can drive it message by message. [`Raft`] runs it in the simulator,
//! with a disk, a key-value [`Store`] and clients. [`Safety`] watches all servers from outside.
//!
//! Section numbers refer to Ongaro's thesis, "Consensus: Bridging Theory and Practice" (2014). Where the thesis leaves a choice,
//! we follow etcd: heartbeats are separate messages, and a rejected append carries a hint about where to retry. Unlike in etcd, a
//! membership change takes effect as soon as it is in the log. Left out: flow control, and sending a snapshot in chunks.

mod actor;
mod bug;
mod client;
mod log;
mod membership;
mod message;
mod node;
mod operator;
mod rules;
mod safety;
mod server;
mod setup;
mod store;

pub use actor::{Packet, Raft};
pub use bug::Bug;
pub use log::{Entry, Log, Payload, Position, Snapshot};
pub use membership::{Membership, ServerId, Servers};
pub use message::{Body, Campaign, Message};
pub use node::Node;
pub use rules::{ChangeMethod, PreVote, ReadMethod, Rules};
pub use safety::{Breach, Property, Safety};
pub use server::{Config, Disk, Event, Output, Refusal, Role, Server, StepDown};
#[doc(hidden)]
pub use setup::Setup;
pub use store::{Command, Reply, Store};
