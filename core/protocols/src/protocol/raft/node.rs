//! A server on a simulated machine: it writes the server's state to disk, applies committed entries, and answers clients.

use super::{
    Bug, Command, Disk, Event, Log, Message, Output, Packet, Payload, Reply, Role, Server, ServerId, Setup,
    Store,
    actor::{Effects, PARTITION},
};
use crate::{
    trace::{ActorAt, EventKind, OpAt},
    util::{IdMap, Random},
};
use alloc::{format, rc::Rc, vec::Vec};

#[derive(Clone, Debug)]
pub struct Node {
    setup: Setup,
    id: ServerId,
    /// The state that survives a restart.
    disk: Disk,
    starts: u32,
    /// `None` while the node is off.
    process: Option<Process>,
    events: Vec<Event>,
}

/// Everything that is lost when the node stops.
#[derive(Clone, Debug)]
struct Process {
    server: Server,
    store: Store,
    applied_index: u64,
    /// `flushed` is the revision of the server's state that is on disk. `flushing` is the revision being written.
    flushed: u64,
    flushing: Option<(u64, Disk)>,
    /// Outgoing messages, each held back until its revision is on disk.
    held: Vec<(u64, ServerId, Message)>,
    /// Requests that still need an answer from this node.
    writes: Vec<OpAt>,
    reads: Vec<Command>,
    /// The number of the operator's newest order.
    latest_order: u32,
    /// The time at which the earliest pending timer fires.
    timer_ns: u64,
    last_run_ns: u64,
}

impl Node {
    pub(super) fn new(setup: &Setup, id: ServerId) -> Self {
        let disk = Disk { log: Log::new(setup.membership), ..Disk::default() };
        Node { setup: *setup, id, disk, starts: 0, process: None, events: Vec::new() }
    }

    /// `None` while the node is off.
    pub fn server(&self) -> Option<&Server> {
        self.process.as_ref().map(|process| &process.server)
    }

    pub const fn disk(&self) -> &Disk {
        &self.disk
    }

    /// The data, and the index of the last entry applied to it.
    pub fn store(&self) -> Option<(u64, &Store)> {
        self.process.as_ref().map(|process| (process.applied_index, &process.store))
    }

    /// All events since the start of the run.
    pub fn events(&self) -> &[Event] {
        &self.events
    }

    pub(super) fn start(&mut self, effects: &mut Effects) {
        self.starts += 1;
        let random = Random::new(self.setup.seed, &format!("election timeouts {} {}", self.id, self.starts));
        let mut server = Server::new(self.id, self.setup.config, self.disk.clone(), random, effects.now_ns());
        if self.starts == 1 && self.setup.first_candidate == Some(self.id) {
            server.time_out();
        }
        self.process = Some(Process {
            server,
            store: Store::default(),
            applied_index: 0,
            flushed: 0,
            flushing: None,
            held: Vec::new(),
            writes: Vec::new(),
            reads: Vec::new(),
            latest_order: 0,
            timer_ns: u64::MAX,
            last_run_ns: 0,
        });
        self.run(effects, |_, _| {});
    }

    pub(super) fn stop(&mut self, is_flushed: bool) {
        if let Some((_, disk)) =
            self.process.take().and_then(|process| process.flushing).filter(|_| is_flushed)
        {
            self.disk = disk;
        }
    }

    pub(super) fn on_packet(&mut self, from: ActorAt, packet: Packet, effects: &mut Effects) {
        let setup = self.setup;
        self.run(effects, |process, effects| match packet {
            Packet::Raft(message) => process.server.receive(setup.server(from), message),
            Packet::Request(command) => process.on_request(command, effects),
            Packet::Wanted(order, membership) if order >= process.latest_order => {
                process.latest_order = order;
                if process.server.approach(membership) {
                    effects.send(from, Packet::Reached(order));
                }
            }
            Packet::Transfer(successor) => process.server.transfer(successor),
            _ => {}
        });
    }

    pub(super) fn on_timer(&mut self, due_ns: u64, effects: &mut Effects) {
        self.run(effects, |process, _| {
            if process.timer_ns == due_ns {
                process.timer_ns = u64::MAX;
            }
            process.server.tick();
        });
    }

    pub(super) fn on_flushed(&mut self, effects: &mut Effects) {
        if let Some(process) = &mut self.process
            && let Some(written) = process.flushing.take()
        {
            (process.flushed, self.disk) = written;
        }
        self.run(effects, |_, _| {});
    }

    /// Runs a handler, then applies committed entries and carries out the server's outputs.
    fn run(&mut self, effects: &mut Effects, handle: impl FnOnce(&mut Process, &mut Effects)) {
        let Some(process) = &mut self.process else { return };
        process.server.at(effects.now_ns());
        // Compact slightly after applying, so that observers get to see the entries as committed.
        if effects.now_ns() > process.last_run_ns {
            process.compact_if_due(&self.setup);
        }
        process.last_run_ns = effects.now_ns();
        handle(process, effects);
        loop {
            process.apply(&self.setup, effects);
            for output in process.server.take_outputs() {
                process.carry_out(output, &self.setup, &mut self.events, effects);
            }
            if !process.release(&self.setup, effects) {
                break;
            }
        }
        if process.server.role() != Role::Leader {
            for read in process.reads.drain(..) {
                effects.send(read.client, Packet::Redirect(read.op, process.server.leader()));
            }
        }
        process.start_flush_and_timer(effects);
    }
}

impl Process {
    fn on_request(&mut self, command: Command, effects: &mut Effects) {
        let Command { client, op, request, .. } = command;
        if !request.kind.is_write() && self.server.read(op.0.into()) {
            self.reads.push(command);
        } else if request.kind.is_write()
            && let Some(at) = self.server.propose(command)
        {
            self.writes.push(op);
            effects.note(EventKind::Accepted {
                partition: PARTITION,
                position: at.index,
                epoch: at.term,
                op,
            });
        } else {
            effects.send(
                client,
                Packet::Redirect(op, self.server.leader().filter(|id| *id != self.server.id())),
            );
        }
    }

    fn carry_out(&mut self, output: Output, setup: &Setup, events: &mut Vec<Event>, effects: &mut Effects) {
        match output {
            Output::Send(to, message) => {
                let waits = message.body.needs_disk() && setup.config.bug != Some(Bug::AnswersBeforeFlush);
                self.held.push((if waits { self.server.revision() } else { 0 }, to, message));
            }
            Output::Read(number) => {
                let Some(at) = self.reads.iter().position(|read| u64::from(read.op.0) == number) else {
                    return;
                };
                let Command { client, op, request, .. } = self.reads.remove(at);
                effects.note(EventKind::Served(op));
                effects.send(
                    client,
                    Packet::Response(op, Reply { value: self.store.values.get(request.key), matched: true }),
                );
            }
            Output::Event(event) => {
                events.push(event);
                let (partition, position) = (PARTITION, self.server.log().last().index);
                match event {
                    Event::Leads(epoch) => effects.note(EventKind::Leads { partition, epoch, position }),
                    Event::StepsDown(epoch, _) => effects.note(EventKind::StepsDown { partition, epoch }),
                    _ => {}
                }
            }
        }
    }

    /// Sends the held messages that no longer have to wait for the disk. Returns true if the server received one from itself.
    fn release(&mut self, setup: &Setup, effects: &mut Effects) -> bool {
        let mut has_received = false;
        for (_, to, message) in self.held.extract_if(.., |(revision, ..)| *revision <= self.flushed) {
            if to == self.server.id() {
                self.server.receive(to, message);
                has_received = true;
            } else {
                effects.send(setup.actor(to), Packet::Raft(message));
            }
        }
        has_received
    }

    fn apply(&mut self, setup: &Setup, effects: &mut Effects) {
        let snapshot = &self.server.log().snapshot;
        if self.applied_index < snapshot.last.index {
            (self.applied_index, self.store) = (snapshot.last.index, (*snapshot.store).clone());
            effects.note(EventKind::Installed { partition: PARTITION, position: self.applied_index });
        }
        while self.applied_index < self.server.commit_index()
            && let Some(entry) = self.server.log().entry(self.applied_index + 1)
        {
            self.applied_index += 1;
            if let Payload::Command(command) = entry.payload {
                self.execute(&command, setup.has_sessions, effects);
            }
        }
    }

    fn execute(&mut self, command: &Command, has_sessions: bool, effects: &mut Effects) {
        let Command { client, op, request, .. } = *command;
        let reply = if self.store.is_settled(command) {
            self.store.earlier_reply(command)
        } else {
            let reply = self.store.execute(&request, &mut effects.texts);
            if has_sessions {
                self.store.remember(command, reply);
            }
            let (position, key) = (self.applied_index, request.key);
            effects.note(EventKind::Applied { partition: PARTITION, position, key, value: reply.value });
            Some(reply)
        };
        if let Some(reply) = reply.filter(|_| self.writes.contains(&op)) {
            self.writes.retain(|other| *other != op);
            effects.note(EventKind::Acknowledged(op));
            effects.send(client, Packet::Response(op, reply));
        }
    }

    fn compact_if_due(&mut self, setup: &Setup) {
        if self.applied_index >= self.server.log().snapshot.last.index + u64::from(setup.snapshot_entries) {
            let mut store = self.store.clone();
            if setup.config.bug == Some(Bug::ForgetsSessions) {
                store.sessions = IdMap::default();
            }
            self.server.compact(self.applied_index, Rc::new(store));
        }
    }

    fn start_flush_and_timer(&mut self, effects: &mut Effects) {
        if self.flushing.is_none() && self.flushed < self.server.revision() {
            self.flushing = Some((self.server.revision(), self.server.disk().clone()));
            effects.flush(0);
        }
        let due_ns = self.server.next_tick_ns();
        if due_ns < self.timer_ns {
            self.timer_ns = due_ns;
            effects.timer(due_ns.saturating_sub(effects.now_ns()), due_ns);
        }
    }
}
