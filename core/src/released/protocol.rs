//! The replication protocols, one per module.

pub use quorate_protocols::protocol::{Behaviour, MemberChange, Roster, Workload};

/// The shared parts of Raft, Multi-Paxos and Zab.
pub mod consensus {
    pub use quorate_protocols::protocol::consensus::{
        Algorithm, Breach, Campaign, ChangeMethod, Command, Consensus, Disk, Entry, Event, Log, Membership,
        Node, Packet, Payload, PlantedBug, Position, PreVote, Property, ReadMethod, Refusal, Reply, Role,
        Rules, Safety, ServerId, ServerView, Servers, Snapshot, StepDown, Store,
    };
}

/// Leader–follower replication: all writes go to one replica of a partition, the leader, which ships its log to the others.
pub mod leader_follower {
    pub use quorate_protocols::protocol::leader_follower::{
        Ack, Bug, Comeback, Driver, Elect, Fence, InSyncRules, Judge, LeaderFollower, LogKind, Members,
        Message, MinFollowers, ReadConcern, Reads, Rejoin, Replace, Rules, Stage, Standbys, Store,
        Subscription, Waits,
    };
    pub use quorate_protocols::released::{Conduct, Setup};
}

/// Leaderless replication: any node can coordinate a request.
pub mod leaderless {
    pub use quorate_protocols::protocol::leaderless::{
        Ask, Bug, Conflict, Coordinate, Gossip, Group, Hints, Leaderless, Message, ReadRepair, Repair, Rules,
        SWEEP_DEPTH, Setup, Speculate, Stamp,
    };
}

/// Replication with one leader per data centre.
pub mod multi_leader {
    pub use quorate_protocols::protocol::multi_leader::{
        Bug, Clock, Deletes, MultiLeader, Overwrite, Rules, Topology,
    };
}

/// Multi-Paxos with leader leases: a majority chooses one value for each slot of a log.
pub mod paxos {
    pub use quorate_protocols::protocol::paxos::{Bug, Message};
}

/// Raft: servers elect a leader, and an entry of its log is committed once a majority has it.
pub mod raft {
    pub use quorate_protocols::protocol::raft::{
        Body, Breach, Bug, Campaign, ChangeMethod, Command, Config, Disk, Entry, Event, Log, Membership,
        Message, Node, Output, Packet, Payload, Position, PreVote, Property, Raft, ReadMethod, Refusal,
        Reply, Role, Rules, Safety, Server, ServerId, Servers, Snapshot, StepDown, Store,
    };
}

/// Zab, the atomic broadcast of ZooKeeper.
pub mod zab {
    pub use quorate_protocols::protocol::zab::{Bug, Message};
}
