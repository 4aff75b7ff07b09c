//! Connects servers, clients and the operator to the simulator.

use super::{
    Body, Campaign, Command, Membership, Message, Node, Payload, Reply, ServerId, Setup, client::Client,
    operator::Operator,
};
use crate::{
    sim::{self, ClientRequest, Label, Labelled, Machine, Order},
    trace::{Actor, ActorAt, OpAt, Style, Topic},
    util::PartitionId,
};
use alloc::{boxed::Box, string::String};

pub(super) type Effects = sim::Effects<Packet>;

/// All keys are in one partition.
pub(super) const PARTITION: PartitionId = PartitionId(1);

/// Anything that travels over the simulated network.
#[derive(Clone, Debug)]
pub enum Packet {
    Raft(Message),
    Request(Command),
    Response(OpAt, Reply),
    /// The server can't take the request, and names the leader if it knows one.
    Redirect(OpAt, Option<ServerId>),
    /// The membership that the operator wants. Orders are numbered, so that a late packet can't undo a newer one.
    Wanted(u32, Membership),
    /// The leader has committed the membership requested by the order with this number.
    Reached(u32),
    Transfer(ServerId),
}

#[derive(Clone, Debug)]
pub enum Raft {
    Client(Client),
    Node(Box<Node>),
    Operator(Operator),
}

impl Raft {
    #[doc(hidden)]
    pub fn new(setup: &Setup, me: ActorAt, actor: Actor) -> Self {
        match actor {
            Actor::Client(_) => Raft::Client(Client::new(setup, me)),
            Actor::Node(_) => Raft::Node(Box::new(Node::new(setup, setup.server(me)))),
            Actor::Monitor => Raft::Operator(Operator::new(setup)),
        }
    }

    pub fn node(&self) -> Option<&Node> {
        if let Raft::Node(node) = self { Some(node) } else { None }
    }
}

impl Machine for Raft {
    type Message = Packet;

    fn on_start(&mut self, effects: &mut Effects) {
        if let Raft::Node(node) = self {
            node.start(effects);
        }
    }

    fn on_message(&mut self, from: ActorAt, packet: Packet, effects: &mut Effects) {
        match self {
            Raft::Client(client) => client.on_packet(from, &packet, effects),
            Raft::Node(node) => node.on_packet(from, packet, effects),
            Raft::Operator(operator) => operator.on_packet(&packet),
        }
    }

    fn on_timer(&mut self, token: u64, effects: &mut Effects) {
        match self {
            Raft::Client(client) => client.on_timer(token, effects),
            Raft::Node(node) => node.on_timer(token, effects),
            Raft::Operator(operator) => operator.on_timer(effects),
        }
    }

    fn on_flushed(&mut self, _: u64, effects: &mut Effects) {
        if let Raft::Node(node) = self {
            node.on_flushed(effects);
        }
    }

    fn on_client(&mut self, op: OpAt, request: ClientRequest, effects: &mut Effects) {
        if let Raft::Client(client) = self {
            client.start(op, request, effects);
        }
    }

    fn on_order(&mut self, order: Order, effects: &mut Effects) {
        if let Raft::Operator(operator) = self {
            operator.on_order(order, effects);
        }
    }

    fn on_stop(&mut self, is_flushed: bool, _: &mut Effects) {
        if let Raft::Node(node) = self {
            node.stop(is_flushed);
        }
    }

    /// Raft's invariants span all servers, so [`Safety`](super::Safety) checks them instead.
    fn check(&self) -> Result<(), String> {
        Ok(())
    }
}

impl Labelled for Packet {
    fn label(&self) -> Label {
        let label = |topic, style, op| Label {
            topic,
            style,
            partition: PARTITION,
            op,
            version: None,
            positions: [0; 2],
            epoch: 0,
            bytes: 0,
        };
        let Message { term, body } = match self {
            Packet::Raft(message) => message,
            Packet::Request(command) => return label(Topic::Request, Style::Call, Some(command.op)),
            Packet::Response(op, _) => return label(Topic::Done, Style::Reply, Some(*op)),
            Packet::Redirect(op, _) => return label(Topic::Refused, Style::Reply, Some(*op)),
            Packet::Wanted(..) | Packet::Transfer(_) => return label(Topic::Request, Style::Call, None),
            Packet::Reached(_) => return label(Topic::Done, Style::Reply, None),
        };
        let label = |topic, style, positions| Label { positions, epoch: *term, ..label(topic, style, None) };
        match body {
            Body::RequestVote { campaign: Campaign::PreVote, .. } => {
                label(Topic::RequestPreVote, Style::Call, [0; 2])
            }
            Body::RequestVote { .. } => label(Topic::RequestVote, Style::Call, [0; 2]),
            Body::Vote { is_granted: true, .. } => label(Topic::Vote, Style::Reply, [0; 2]),
            Body::Vote { .. } => label(Topic::VoteRefused, Style::Reply, [0; 2]),
            Body::Append { previous, entries, .. } => Label {
                op: if let [entry] = entries[..]
                    && let Payload::Command(command) = entry.payload
                {
                    Some(command.op)
                } else {
                    None
                },
                ..label(
                    Topic::Entries,
                    Style::Call,
                    [previous.index + 1, previous.index + entries.len() as u64],
                )
            },
            Body::Appended { index } => label(Topic::Confirm, Style::Reply, [*index; 2]),
            Body::Mismatch { index, .. } => label(Topic::Missing, Style::Reply, [*index; 2]),
            Body::Snapshot(snapshot) => label(Topic::Snapshot, Style::Call, [1, snapshot.last.index]),
            Body::Heartbeat { .. } => label(Topic::Heartbeat, Style::Call, [0; 2]),
            Body::HeartbeatReply { .. } => label(Topic::HeartbeatHeard, Style::Reply, [0; 2]),
            Body::TimeoutNow => label(Topic::HandOver, Style::OneWay, [0; 2]),
            Body::NewerTerm => label(Topic::StaleEpoch, Style::Reply, [0; 2]),
        }
    }
}
