//! The record of a run, in terms that do not depend on the replication protocol.

pub use quorate_history::trace::{
    Actor, ActorAt, ActorState, Arrival, DropReason, Ended, Entry, Event, EventKind, LatestLeader, Location,
    Log, Loss, Message, MessageAt, Moment, Names, NetworkSplit, OpAt, OpKind, Operation, Outcome, Replica,
    Role, Running, Standing, StorageKind as Keeps, StoreReason, StoredValue, Style, TextAt, Texts, Topic,
    Trace, Version, VersionAt, Versions, Words, describe, describe_all, mermaid, mermaid_of_consensus,
    mermaid_of_raft, op_name, time_text,
};
