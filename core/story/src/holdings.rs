//! The writes of the followed key that each node holds. A log holds a write as soon as it has the entry, even if reads don't see it yet.

use crate::{Story, facts::operations};
use alloc::vec::Vec;
use quorate_model::{
    protocol::consensus::{self, Payload},
    results::{ConsensusRun, ServerState},
    trace::{Actor, ActorAt, EventKind, Moment, OpAt, Role, Running, Standing, StorageKind},
    util::OrderBy,
};

/// A node at one instant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeState {
    pub running: Running,
    /// False before it joins, and after it has left.
    pub is_member: bool,
    pub leads: bool,
    /// Its newest write of the key, or all its siblings.
    pub writes: Vec<OpAt>,
}

/// A node gets a write, or no longer has it.
#[derive(Clone, Copy)]
pub(crate) struct Change {
    pub(crate) at_ns: u64,
    pub(crate) event: usize,
    pub(crate) node: ActorAt,
    pub(crate) has_it: bool,
}

impl Story {
    pub fn nodes(&self) -> impl Iterator<Item = ActorAt> {
        let actors = (0..).map(ActorAt).zip(&self.trace().actors);
        actors.filter(|(_, actor)| matches!(actor, Actor::Node(_))).map(|(at, _)| at)
    }

    /// True if a node is meant to have the followed key.
    pub fn is_replica(&self, node: ActorAt) -> bool {
        let mut placed = self.trace().replicas.iter().filter(|(partition, _)| *partition == self.partition);
        self.trace().is_in_group(node, self.partition) && placed.all(|(_, nodes)| nodes.contains(&node))
    }

    /// False if the run didn't record the logs of the followed group.
    pub fn knows_holdings(&self) -> bool {
        self.elections().map(|it| &it.run).is_none_or(|run| run.partition == self.partition)
    }

    pub(crate) fn state(&self, moment: &Moment, node: ActorAt) -> NodeState {
        let replica = moment.replica(node, self.partition);
        let mut writes = self.writes(moment, node);
        if self.trace().keeps == StorageKind::Log {
            writes.drain(..writes.len().saturating_sub(1));
        }
        writes.order();
        NodeState {
            running: moment.actor(node).map_or(Running::On, |actor| actor.running),
            is_member: self.trace().standing(node, moment.at_ns()) != Standing::Left
                && self
                    .trace()
                    .absences(node)
                    .all(|(from_ns, to_ns)| !(from_ns..to_ns).contains(&moment.at_ns())),
            leads: replica.is_some_and(|replica| matches!(replica.role, Role::Leads { .. })),
            writes,
        }
    }

    /// A node's versions of the key, or the writes of the key in its log, the oldest first.
    fn writes(&self, moment: &Moment, node: ActorAt) -> Vec<OpAt> {
        let trace = self.trace();
        if let Some(run) = self.elections().map(|it| &it.run) {
            let server = run.servers().iter().find(|id| run.actor(*id) == node);
            return server
                .map_or_else(Vec::new, |id| self.writes_of_server(run, run.state(id, moment.at_ns())));
        }
        let Some(actor) = moment.actor(node) else { return Vec::new() };
        if trace.keeps != StorageKind::Log {
            let versions = actor.versions.iter().map(|version| trace.versions.get(*version));
            return versions
                .filter(|version| Some(version.key) == self.key)
                .map(|version| version.op)
                .collect();
        }
        let Some(replica) = moment.replica(node, self.partition) else { return Vec::new() };
        let entries: Vec<_> =
            replica.log.entries().iter().filter(|entry| self.is_write_of_key(entry.op)).collect();
        let mut writes: Vec<OpAt> = entries.iter().map(|entry| entry.op).collect();
        // Some systems keep the data of entries that they remove from their log.
        let stored =
            self.key.and_then(|key| replica.stored_value(key)).filter(|_| actor.running != Running::Off);
        if let Some(stored) =
            stored.filter(|stored| entries.last().is_none_or(|entry| entry.position <= stored.position))
        {
            let has_value = |op: &OpAt| {
                trace.results(trace.operation(*op)).any(|(_, value)| Some(value) == stored.value)
                    || trace.stored_value(trace.operation(*op)) == stored.value
            };
            if !writes.last().is_some_and(has_value) {
                let earlier =
                    operations(trace).filter(|(_, op)| op.start_ns <= moment.at_ns()).map(|(at, _)| at);
                writes.extend(earlier.rev().find(|op| self.is_write_of_key(*op) && has_value(op)));
            }
        }
        writes
    }

    pub(crate) fn is_write_of_key(&self, op: OpAt) -> bool {
        let op = self.trace().operation(op);
        op.kind.is_write() && op.matched && Some(op.key) == self.key
    }

    fn writes_of_server(&self, run: &ConsensusRun, state: &ServerState) -> Vec<OpAt> {
        let command = |entry: &consensus::Entry| {
            if let Payload::Command(command) = entry.payload { Some(command.op) } else { None }
        };
        let committed = run.committed.iter().map(|(_, entry)| entry);
        let compacted = committed.take_while(|entry| entry.position.index <= state.log.snapshot.last.index);
        let writes = compacted.chain(&state.log.entries).filter_map(command);
        writes.filter(|op| self.knows_holdings() && self.is_write_of_key(*op)).collect()
    }

    /// The nodes that have a write of the followed key at this time.
    pub fn holders(&self, write: OpAt, at_ns: u64) -> Vec<ActorAt> {
        let changes = self.changes(write);
        let has_it = |node: &ActorAt| {
            changes.iter().rfind(|it| it.node == *node && it.at_ns <= at_ns).is_some_and(|it| it.has_it)
        };
        self.nodes().filter(has_it).collect()
    }

    /// True if a node has a write of the followed key at some time before the fact.
    pub fn ever_held(&self, node: ActorAt, write: OpAt) -> bool {
        self.changes(write).iter().any(|it| it.node == node && it.at_ns <= self.fact.at_ns)
    }

    /// Each time that a node gets a write or loses it, in order.
    pub(crate) fn changes(&self, write: OpAt) -> Vec<Change> {
        let (trace, mut changes) = (self.trace(), Vec::<Change>::new());
        let mut note = |change: Change| {
            if changes.iter().rfind(|it| it.node == change.node).is_some_and(|it| it.has_it) != change.has_it
            {
                changes.push(change);
            }
        };
        let start_ns = trace.operation(write).start_ns;
        if let Some(run) = self.elections().map(|it| &it.run) {
            for (node, (at_ns, state)) in
                run.servers().iter().flat_map(|id| run.history(id).iter().map(move |it| (run.actor(id), it)))
            {
                if *at_ns >= start_ns {
                    let then = trace.events[..trace.events_until(*at_ns)].iter().enumerate().rev();
                    let mut then = then.take_while(|(_, event)| event.at_ns == *at_ns);
                    let arrival = then.find(|(_, event)| {
                        event.actor == node && matches!(event.what, EventKind::Arrived(_))
                    });
                    let event =
                        arrival.map_or_else(|| trace.events_until(*at_ns).saturating_sub(1), |(at, _)| at);
                    note(Change {
                        at_ns: *at_ns,
                        event,
                        node,
                        has_it: self.writes_of_server(run, state).contains(&write),
                    });
                }
            }
            changes.order_by_key(|change| (change.at_ns, change.event));
            return changes;
        }
        let mut moment = Moment::start(trace);
        while let Some(event) = moment.step(trace) {
            let may_change = match event.what {
                EventKind::Accepted { op, .. } | EventKind::Received { op, .. } => op == write,
                EventKind::Stored { version, .. } | EventKind::Dropped { version, .. } => {
                    trace.versions.get(version).op == write
                }
                what => matches!(
                    what,
                    EventKind::Discarded { .. }
                        | EventKind::Installed { .. }
                        | EventKind::Killed
                        | EventKind::Crashed
                        | EventKind::Restarted
                ),
            };
            if may_change && event.at_ns >= start_ns {
                let has_it = self.writes(&moment, event.actor).contains(&write);
                note(Change {
                    at_ns: event.at_ns,
                    event: moment.event_count() - 1,
                    node: event.actor,
                    has_it,
                });
            }
        }
        changes
    }
}
