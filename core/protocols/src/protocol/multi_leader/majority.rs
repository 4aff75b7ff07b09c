//! With certification, a majority of the leaders goes on without those that have fallen silent. The others refuse all requests.
//! Galera calls this majority its primary component.
//!
//! A leader that shuts down tells the others, and no longer counts. When it comes back, it has to find one of them first. Otherwise
//! two that have shut down could form a majority of their own.
//!
//! Left out: Galera counts a majority of the last component, not of all nodes, so it also survives failures that come one by one.

use super::{
    message::{Effects, Message},
    node::Node,
};
use crate::trace::ActorAt;

/// The timer token for signs of life.
pub(super) const KEEPALIVE: u64 = u64::MAX - 3;
/// Galera's `evs.keepalive_period`.
const KEEPALIVE_NS: u64 = 1_000_000_000;

impl Node {
    /// The other leaders that haven't been silent for too long.
    pub(super) fn voters(&self, now_ns: u64) -> impl Iterator<Item = ActorAt> {
        let is_heard = move |node: &ActorAt| {
            let link = &self.links[node.at()];
            !link.has_shut_down && self.setup.eviction_ns.is_none_or(|ns| now_ns < link.heard_ns + ns)
        };
        self.other_leaders().filter(is_heard)
    }

    pub(super) fn is_in_minority(&self, now_ns: u64) -> bool {
        let members =
            self.leaders.iter().filter(|leader| !self.links[leader.node.at()].has_shut_down).count();
        let is_outvoted = 2 * (self.voters(now_ns).count() + 1) <= members;
        self.setup.eviction_ns.is_some() && (self.has_shut_down || is_outvoted)
    }

    fn other_leaders(&self) -> impl Iterator<Item = ActorAt> {
        self.leaders.iter().map(|leader| leader.node).filter(|node| *node != self.me)
    }

    pub(super) fn say_farewell(&mut self, effects: &mut Effects) {
        if self.setup.eviction_ns.is_none() || !self.is_up || !self.is_leader() {
            return;
        }
        for leader in self.other_leaders() {
            effects.send(leader, Message::Leaving(self.leaders[self.dc]));
        }
        self.has_shut_down = self.leaders.len() > 1;
    }

    pub(super) fn on_farewell(&mut self, from: ActorAt, effects: &mut Effects) {
        self.links[from.at()].has_shut_down = true;
        self.evict_from_ballots(effects);
    }

    pub(super) fn on_sign_of_life(&mut self, from: ActorAt) {
        self.links[from.at()].has_shut_down = false;
        self.has_shut_down &= self.setup.dc(from) == self.dc;
    }

    /// Tells the other leaders that this one is alive, and stops waiting for those that aren't.
    pub(super) fn on_keepalive(&mut self, effects: &mut Effects) {
        if self.setup.eviction_ns.is_none() {
            return;
        }
        for leader in self.other_leaders().filter(|_| self.is_leader() && !self.has_shut_down) {
            effects.send(leader, Message::Heartbeat { epoch: self.leaders[self.dc].epoch });
        }
        self.evict_from_ballots(effects);
        effects.timer(KEEPALIVE_NS, KEEPALIVE);
    }
}
