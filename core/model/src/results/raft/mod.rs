//! Simulates a scenario with Raft. It records each server's state over time, and checks Raft's safety after every step.

mod elections;
mod outages;
mod verdicts;
mod writes;

pub use elections::Candidacy;
pub use outages::RaftOutage;

use super::Simulation;
use crate::{
    protocol::raft::{Breach, Bug, Entry, Event, Log, Node, Raft, Role, Safety, Server, ServerId, Servers},
    results::worlds::raft_world,
    scenario::Scenario,
    trace::{Actor, ActorAt, OpAt, Trace},
};
use alloc::{rc::Rc, string::String, vec::Vec};

#[derive(Clone, Debug)]
pub struct RaftRun {
    pub trace: Trace,
    /// Each server's states, each with the time at which it began.
    states: Vec<Vec<(u64, ServerState)>>,
    /// The decisions of all servers in order, with their times.
    pub events: Vec<(u64, ServerId, Event)>,
    /// The committed entries in order, each with the time at which its leader committed it.
    pub committed: Vec<(u64, Entry)>,
    /// The first safety violation and its time. The run ends there.
    pub breach: Option<(u64, Breach)>,
    witnesses: Servers,
    /// True if servers recognize a request that they have already applied.
    has_sessions: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ServerState {
    /// `None` while the server is off, in which case the other fields show what is on its disk.
    pub role: Option<Role>,
    pub term: u64,
    pub commit_index: u64,
    pub log: Rc<Log>,
    /// The end of a leader's lease, by its own clock. 0 without a lease.
    pub lease_until_ns: u64,
}

impl RaftRun {
    /// Runs the scenario. The error is a sentence for the user. Tests can pass `bug` to inject a protocol bug.
    pub fn new(scenario: &Scenario, bug: Option<Bug>) -> Result<Self, String> {
        let (mut world, until_ns) = (raft_world(scenario, bug)?, scenario.experiment().until_ns());
        let mut recorder = Recorder::new(scenario);
        let breach = loop {
            let mut nodes = world.machines().iter().filter_map(Raft::node).enumerate();
            if let Err(breach) = nodes.try_for_each(|(id, node)| recorder.record(world.now_ns(), id, node)) {
                break Some((world.now_ns(), breach));
            }
            if !world.step(until_ns) {
                break None;
            }
        };
        let mut trace = world.end(breach.map_or(until_ns, |(at_ns, _)| at_ns));
        Simulation::name_actors(&mut trace, scenario.now());
        let Recorder { states, events, commit_times, safety, witnesses, .. } = recorder;
        let committed = commit_times.into_iter().zip(safety.committed().copied()).collect();
        let has_sessions = scenario.modes()[0].leader.is_idempotent;
        Ok(RaftRun { trace, states, events, committed, breach, witnesses, has_sessions })
    }

    pub fn servers(&self) -> Servers {
        (0..self.states.len()).collect()
    }

    /// The actor that represents a server in the trace.
    pub fn actor(&self, id: ServerId) -> ActorAt {
        let clients = self.trace.actors.iter().filter(|actor| matches!(actor, Actor::Client(_)));
        ActorAt((clients.count() + id) as u16)
    }

    /// The server that an actor represents. `None` for clients and the operator.
    fn server(&self, actor: ActorAt) -> Option<ServerId> {
        actor.at().checked_sub(self.actor(0).at()).filter(|id| *id < self.states.len())
    }

    /// The states of a server, with the time at which each began.
    pub fn history(&self, id: ServerId) -> &[(u64, ServerState)] {
        &self.states[id]
    }

    pub fn state(&self, id: ServerId, at_ns: u64) -> &ServerState {
        let states = &self.states[id];
        &states[states.partition_point(|(from_ns, _)| *from_ns <= at_ns).saturating_sub(1)].1
    }

    /// When an operation was first committed.
    pub fn commit_ns(&self, op: OpAt) -> Option<u64> {
        self.committed.iter().find(|(_, entry)| writes::operation(entry) == Some(op)).map(|(at_ns, _)| *at_ns)
    }
}

struct Recorder {
    states: Vec<Vec<(u64, ServerState)>>,
    events: Vec<(u64, ServerId, Event)>,
    /// For each server, how many of its events have been copied to `events`.
    event_counts: Vec<usize>,
    commit_times: Vec<u64>,
    safety: Safety,
    witnesses: Servers,
}

impl Recorder {
    fn new(scenario: &Scenario) -> Self {
        let count = scenario.now().nodes().len();
        Recorder {
            states: alloc::vec![Vec::new(); count],
            events: Vec::new(),
            event_counts: alloc::vec![0; count],
            commit_times: Vec::new(),
            safety: Safety::default(),
            witnesses: scenario.raft_servers(&scenario.raft().witnesses),
        }
    }

    /// Records and checks a node, if the last step has changed it.
    fn record(&mut self, now_ns: u64, id: ServerId, node: &Node) -> Result<(), Breach> {
        self.events.extend(node.events()[self.event_counts[id]..].iter().map(|event| (now_ns, id, *event)));
        self.event_counts[id] = node.events().len();
        let (server, before) = (node.server(), self.states[id].last().map(|(_, state)| state));
        let disk = server.map_or(node.disk(), Server::disk);
        let same_log = before.map(|state| &state.log).filter(|log| is_same(log, &disk.log));
        let state = ServerState {
            role: server.map(Server::role),
            term: disk.term,
            commit_index: server.map_or(before.map_or(0, |state| state.commit_index), Server::commit_index),
            log: same_log.cloned().unwrap_or_else(|| Rc::new(disk.log.clone())),
            lease_until_ns: server.map_or(0, Server::lease_until_ns),
        };
        if before == Some(&state) {
            return Ok(());
        }
        self.states[id].push((now_ns, state));
        let Some((server, (applied_index, store))) = server.zip(node.store()) else { return Ok(()) };
        self.safety.observe(server)?;
        self.commit_times.resize(self.safety.committed().len(), now_ns);
        if self.witnesses.has(id) { Ok(()) } else { self.safety.observe_store(id, applied_index, store) }
    }
}

/// Compares two states of one server's log, without looking at the data in the snapshot.
fn is_same(one: &Log, other: &Log) -> bool {
    one.snapshot.last == other.snapshot.last && one.entries == other.entries
}
