//! Membership changes without Raft. They happen one at a time, in script order, so every membership has a number, and messages
//! carry only that number. A change that can't finish holds up the later ones.

use crate::{
    sim::Effects,
    trace::{ActorAt, Standing},
    util::NodeId,
};
use alloc::vec::Vec;

/// A node joins, leaves, or takes the place of another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MemberChange<Id = NodeId> {
    /// The index of the first script line that asks for the change.
    pub line: usize,
    pub joins: Option<Id>,
    pub leaves: Option<Id>,
    /// True if the leaving node is down. In that case it never restarts, and its data is gone.
    pub is_dead: bool,
}

/// The membership changes in a run. Empty if the members stay the same.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Roster {
    pub changes: Vec<MemberChange<ActorAt>>,
}

impl Roster {
    /// True if the actor is in the cluster after `done` changes.
    pub(crate) fn has(&self, actor: ActorAt, done: usize) -> bool {
        !self.has_left(actor, done)
            && self.changes.iter().skip(done).all(|change| change.joins != Some(actor))
    }

    pub(crate) fn has_left(&self, actor: ActorAt, done: usize) -> bool {
        self.changes.iter().take(done).any(|change| change.leaves == Some(actor))
    }
}

/// Tracks the monitor's progress through the roster's changes.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Agenda {
    /// The number of changes that the script has asked for so far.
    pub(crate) ordered: usize,
    pub(crate) done: usize,
    started: usize,
}

impl Agenda {
    /// The change in progress. If there is none, starts the next one that was ordered.
    pub(crate) fn current<M>(
        &mut self,
        roster: &Roster,
        effects: &mut Effects<M>,
    ) -> Option<MemberChange<ActorAt>> {
        let change = *roster.changes.get(self.done).filter(|_| self.done < self.ordered)?;
        if self.started == self.done {
            self.started += 1;
            effects.note_standing(change.leaves, Standing::Leaving);
            effects.note_standing(change.joins, Standing::Joining);
        }
        Some(change)
    }

    pub(crate) fn finish<M>(&mut self, change: MemberChange<ActorAt>, effects: &mut Effects<M>) {
        self.done += 1;
        effects.note_standing(change.joins, Standing::Member);
        effects.note_standing(change.leaves, Standing::Left);
    }
}
