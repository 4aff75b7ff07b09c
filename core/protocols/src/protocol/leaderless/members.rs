//! Nodes join, leave and replace each other, modelled on Cassandra's bootstrap, decommission and replacement. In each affected
//! partition, a *pending* replica takes over from an outgoing one:
//!
//! 1. Writes also go to the pending replica, and wait for one extra confirmation. Reads don't use it.
//! 2. The outgoing replica streams its data to the pending one.
//! 3. Once that data is stored, the pending replica takes over. The outgoing replica learns this first.
//!
//! Every message carries the latest step that its sender knows. So an out-of-date coordinator either learns of the change from the
//! outgoing replica, or reaches a quorum without it, which is also a quorum of the new replicas. W + R > N holds throughout.
//! Cassandra up to 5.0 spreads the steps by gossip instead, and waits 30 seconds for them to propagate.
//!
//! A dead node can't stream, so one surviving replica does. If that replica missed a write, fewer than W replicas have it from
//! then on, and a quorum read can be stale until a repair.
//!
//! Left out: a stream takes no longer than any other message, old replicas never delete their data (`nodetool cleanup`), and read
//! repair skips pending replicas.

use super::{
    Group, Setup,
    message::{Body, Message},
    outbox::Effects,
};
use crate::{
    protocol::roster::Agenda,
    sim::Effect,
    trace::{ActorAt, EventKind},
};
use alloc::{rc::Rc, vec::Vec};

/// A partition's progress through the membership changes. Each change has three steps: a new replica is pending, it has taken
/// over, and all partitions are done.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Step(u32);

impl Step {
    pub(super) const fn changes_done(self) -> usize {
        self.0 as usize / 3
    }

    pub(super) const fn is_pending(self) -> bool {
        self.0 % 3 == 1
    }

    pub(super) const fn next(self) -> Step {
        Step(self.0 + 1)
    }
}

/// The latest membership steps that one actor knows about. They survive a restart.
#[derive(Clone, Debug, Default)]
pub(super) struct Steps {
    /// The step that all partitions have reached.
    pub(super) all: Step,
    /// The partitions that are one step ahead, because their pending replica has already taken over.
    ahead: Vec<u16>,
}

impl Steps {
    pub(super) fn of(&self, group: u16) -> Step {
        if self.ahead.contains(&group) { self.all.next() } else { self.all }
    }

    /// Records a partition's step. Returns true if it is newer than the one already known.
    pub(super) fn learn(&mut self, group: u16, step: Step) -> bool {
        if step <= self.of(group) {
            return false;
        }
        let is_ahead = step.0 % 3 == 2;
        let all = Step(step.0 - u32::from(is_ahead));
        if all > self.all {
            *self = Steps { all, ahead: Vec::new() };
        }
        self.ahead.extend(is_ahead.then_some(group));
        true
    }
}

impl Setup {
    /// A partition and its replicas as of the given step.
    pub(super) fn group(&self, group: u16, step: Step) -> Option<&Group> {
        let later = step.next().changes_done().checked_sub(1).and_then(|at| self.later_groups.get(at));
        later.unwrap_or(&self.groups).get(usize::from(group))
    }

    /// Returns (outgoing replica, pending replica), or `None` if the partition isn't moving at this step.
    pub(super) fn swap(&self, group: u16, step: Step) -> Option<(ActorAt, ActorAt)> {
        let (old, new) =
            (self.group(group, step).filter(|_| step.is_pending())?, self.group(group, step.next())?);
        let only_in =
            |one: &Group, other: &Group| one.nodes.iter().copied().find(|node| !other.nodes.contains(node));
        only_in(old, new).zip(only_in(new, old))
    }

    /// The members of the cluster, nearest first.
    pub(super) fn nearest_members(&self, from: ActorAt, steps: &Steps) -> Vec<ActorAt> {
        let nodes = self.nearest_nodes(from).iter().copied();
        nodes.filter(|node| self.roster.has(*node, steps.all.changes_done())).collect()
    }
}

/// Plays the operator: starts membership changes one at a time, and repeats each order until it is carried out.
#[derive(Clone, Debug)]
pub(super) struct Monitor {
    setup: Rc<Setup>,
    me: ActorAt,
    agenda: Agenda,
    steps: Steps,
    /// The number of attempts at the current change.
    attempts: usize,
}

/// The shortest time between two attempts.
const MIN_RETRY_NS: u64 = 10_000_000;

impl Monitor {
    pub(super) fn new(setup: &Rc<Setup>, me: ActorAt) -> Self {
        Monitor {
            setup: Rc::clone(setup),
            me,
            agenda: Agenda::default(),
            steps: Steps::default(),
            attempts: 0,
        }
    }

    pub(super) fn on_order(&mut self, effects: &mut Effects) {
        self.agenda.ordered += 1;
        if !self.steps.all.is_pending() {
            self.attempt(effects);
        }
    }

    pub(super) fn on_timer(&mut self, token: u64, effects: &mut Effects) {
        if token == self.agenda.done as u64 {
            self.attempt(effects);
        }
    }

    fn attempt(&mut self, effects: &mut Effects) {
        let Some(change) = self.agenda.current(&self.setup.roster, effects) else { return };
        if !self.steps.all.is_pending() {
            self.announce(effects);
        }
        let step = self.steps.all;
        for group in 0..self.setup.groups.len() as u16 {
            let Some((old, _)) = self.setup.swap(group, self.steps.of(group)) else { continue };
            // Try a different surviving replica on each attempt, because some of them may be down too.
            let nodes = self.setup.group(group, step).into_iter().flat_map(|group| &group.nodes);
            let survivor = nodes.filter(|node| **node != old).cycle().nth(self.attempts).copied();
            match if change.is_dead { survivor } else { Some(old) } {
                Some(source) => self.send(source, group, Body::StartStream(step), effects),
                // The only replica is dead, so the new one starts empty.
                None => self.note_swap(group, effects),
            }
        }
        self.attempts += 1;
        effects.timer(self.setup.write_wait_ns().max(MIN_RETRY_NS), self.agenda.done as u64);
        self.finish_if_done(effects);
    }

    pub(super) fn on_message(&mut self, message: &Message, effects: &mut Effects) {
        if message.step > self.steps.of(message.group) {
            self.note_swap(message.group, effects);
            self.finish_if_done(effects);
        }
    }

    fn note_swap(&mut self, group: u16, effects: &mut Effects) {
        if let Some((old, to)) = self.setup.swap(group, self.steps.all) {
            let partition = self.setup.groups[usize::from(group)].partition;
            effects.push(Effect::NoteFor(old, EventKind::Moved { partition, to }));
            self.steps.learn(group, self.steps.all.next());
        }
    }

    fn finish_if_done(&mut self, effects: &mut Effects) {
        let is_moving = |group| self.setup.swap(group, self.steps.of(group)).is_some();
        if !(0..self.setup.groups.len() as u16).any(is_moving)
            && let Some(change) = self.agenda.current(&self.setup.roster, effects)
        {
            self.agenda.finish(change, effects);
            self.steps.learn(0, self.steps.all.next());
            self.announce(effects);
            self.attempts = 0;
            self.attempt(effects);
        }
    }

    /// Advances all partitions to the next step, and broadcasts it. A lost announcement isn't resent, because every later message
    /// carries the step.
    fn announce(&mut self, effects: &mut Effects) {
        self.steps.learn(0, self.steps.of(0).next());
        for to in self.setup.nearest_nodes(self.me).iter().chain(&self.setup.clients) {
            self.send(*to, 0, Body::Members, effects);
        }
    }

    fn send(&self, to: ActorAt, group: u16, body: Body, effects: &mut Effects) {
        let partition = self.setup.groups[usize::from(group)].partition;
        effects.send(to, Message { group, partition, step: self.steps.of(group), body });
    }
}
