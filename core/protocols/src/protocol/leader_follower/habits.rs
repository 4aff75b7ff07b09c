//! What real systems do beyond their [`Rules`](super::Rules) and their [`Conduct`](super::Conduct), which can't gain fields.

use super::Members;
use crate::trace::ActorAt;
use alloc::vec::Vec;

/// The servers that elect a leader among themselves, instead of a monitor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Voters {
    /// The members of a MongoDB replica set. Each stands for itself, and gets no vote from one with a newer log.
    Members,
    /// A Sentinel on each server. The one that wins the vote promotes the best replica that it reaches.
    Sentinels,
}

#[derive(Clone, Debug)]
pub struct Habits {
    pub voters: Option<Voters>,
    /// A member that votes, but has no data.
    pub arbiter: Option<ActorAt>,
    /// The members whose priority isn't 1.
    pub priorities: Vec<(ActorAt, u64)>,
    /// Writes wait for one follower that the leader chooses, and no other is promoted: Patroni's `synchronous_mode: on`.
    pub picks_standby: bool,
    /// The monitor chooses by what the replicas last told it, and then waits long for its choice, as Sentinel does.
    pub trusts_reports: bool,
    /// All shards of a Redis Cluster that has several, whether or not clients use them.
    pub shards: Vec<Members>,
    /// The number of equal candidates that are passed over.
    pub tie: usize,
    /// The share of a round that is still to come when the run starts, in percent.
    pub phase: u64,
}

impl Default for Habits {
    fn default() -> Self {
        Habits {
            voters: None,
            arbiter: None,
            priorities: Vec::new(),
            picks_standby: false,
            trusts_reports: false,
            shards: Vec::new(),
            tie: 0,
            phase: 50,
        }
    }
}

impl Habits {
    /// A member with priority 0 never leads.
    pub fn priority(&self, node: ActorAt) -> u64 {
        let given = self.priorities.iter().find(|(member, _)| *member == node);
        if self.arbiter == Some(node) { 0 } else { given.map_or(1, |(_, priority)| *priority) }
    }

    /// Orders candidates that are equally good. The lowest wins.
    pub(super) fn rank(&self, nodes: &[ActorAt], node: ActorAt) -> usize {
        let at = nodes.iter().position(|known| *known == node).unwrap_or(0);
        if self.tie > 0 && at <= self.tie { at + nodes.len() } else { at }
    }

    /// The follower that the first leader waits for, if it picks one.
    pub(super) fn first_standby(&self, nodes: &[ActorAt]) -> Option<ActorAt> {
        let followers = nodes.iter().skip(1).copied().filter(|_| self.picks_standby);
        followers.min_by_key(|node| self.rank(nodes, *node))
    }

    /// The time until the first round begins.
    pub(super) const fn first_round_ns(&self, round_ns: u64) -> u64 {
        round_ns * self.phase / 100
    }
}
