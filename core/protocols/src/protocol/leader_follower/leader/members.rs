//! The leader's role in a [membership change](crate::protocol::leader_follower::members).

use super::Leader;
use crate::{
    protocol::leader_follower::{
        Bug, Setup, Waits,
        message::Body,
        progress::{Progress, confirmed_by},
        replica::{Effects, Replica, Role},
    },
    trace::ActorAt,
};
use alloc::vec::Vec;

impl Leader {
    /// The highest position confirmed by enough members to satisfy `rules.ack`. Uses the membership after `done` changes.
    pub(super) fn confirmed_by_members(&self, setup: &Setup, done: usize) -> u64 {
        let is_member =
            |progress: &&Progress| setup.roster.has(progress.follower, done) || setup.has(Bug::CountNewcomer);
        let members: Vec<Progress> = self.followers.iter().filter(is_member).copied().collect();
        let count = match setup.rules.ack.waits {
            Waits::Any(count) => count as usize,
            Waits::Majority => members.len().div_ceil(2),
            Waits::All => members.len(),
            _ => 0,
        };
        if count == 0 { u64::MAX } else { confirmed_by(count, &members, 0) }
    }
}

impl Replica {
    /// The node that joins in the next change.
    pub(super) fn newcomer(&self) -> Option<ActorAt> {
        self.setup.roster.changes.get(self.changes_done)?.joins
    }

    /// Starts the next membership change, given that `done` changes are complete. The monitor repeats its order until the change
    /// is complete.
    pub(crate) fn on_change(&mut self, done: usize, effects: &mut Effects) {
        self.on_members(done, effects);
        let (newcomer, is_current) = (self.newcomer(), done == self.changes_done);
        let Some(leader) = self.as_leader().filter(|leader| is_current && leader.goal.is_none()) else {
            return;
        };
        leader.goal = Some(leader.commit_index);
        if let Some(node) =
            newcomer.filter(|node| leader.followers.iter().all(|known| known.follower != *node))
        {
            leader.followers.push(Progress::new(node, false, i64::MIN));
            self.ask_followers(effects);
        }
        self.advance_change(effects);
    }

    /// Enters the joint consensus phase once the new node has caught up. Tells the monitor once the old members are no longer
    /// needed.
    pub(super) fn advance_change(&mut self, effects: &mut Effects) {
        let (newcomer, done) = (self.newcomer(), self.changes_done);
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(goal) = leader.goal else { return };
        let is_behind = |progress: &Progress| {
            Some(progress.follower) == newcomer && (progress.reported_ns.is_none() || progress.matched < goal)
        };
        if leader.followers.iter().any(is_behind) {
            return;
        }
        self.is_joint = true;
        let is_ready = leader.confirmed_by_members(&self.setup, done + 1) >= leader.commit_index;
        if let Some(monitor) = self.setup.monitor.filter(|_| is_ready || self.setup.has(Bug::SwitchEarly)) {
            self.send(monitor, Body::Ready { done }, effects);
        }
    }

    pub(crate) fn drop_former_followers(&mut self, effects: &mut Effects) {
        let Role::Leader(leader) = &mut self.role else { return };
        leader.goal = None;
        leader.followers.retain(|progress| self.setup.roster.has(progress.follower, self.changes_done));
        self.advance_commit_index(effects);
    }
}
