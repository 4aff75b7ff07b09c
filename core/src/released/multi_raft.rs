//! Multi-Raft: every range has its own Raft group, and every node has replicas of many groups.

pub use quorate_model::multi_raft::{
    Action, Cost, GroupRun, MB_PER_REPLICA, NodeSample, PowerChange, Sample, Setup, Traffic,
    VCPUS_PER_REPLICA,
};
