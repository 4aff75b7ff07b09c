//! Conflict-free replicated data types: replicas change their own copy at any time, and agree once they have merged.

pub use quorate_history::crdt::{
    Crdt, Dot, Footprint, GCounter, GSet, Letter, LwwMap, LwwRegister, MvRegister, OrSet, PnCounter,
    ReplicaId, Rga, TextOp, TwoPhaseSet, transform,
};
