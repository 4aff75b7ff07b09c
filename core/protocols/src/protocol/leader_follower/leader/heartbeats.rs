//! The leader's heartbeats, and the leases that its followers or the monitor grant in return.

use crate::{
    protocol::{
        Behaviour,
        leader_follower::{
            Bug, Fence, Judge,
            message::{Body, Heartbeat, HeartbeatReply, Renewal, Watermark},
            progress::Progress,
            replica::{Effects, Replica, Role, timer},
        },
    },
    trace::{ActorAt, EventKind},
};
use core::mem;

impl Replica {
    pub(super) fn watermark(&self, effects: &Effects) -> Watermark {
        let (position, majority_index) = (self.applicable(), self.majority_index);
        Watermark { clock_ns: effects.clock_ns(), position, majority_index }
    }

    pub(crate) fn send_heartbeats(&mut self, effects: &mut Effects) {
        if let Role::Leader(_) = self.role {
            self.ask_followers(effects);
            self.renew(effects);
            if self.setup.rules.judge == Judge::Monitor {
                // The leader stops serving when its lease expires, without waiting for the next request.
                self.check_lease(effects);
            }
            self.timer(self.heartbeat_ns(), timer::BEAT, effects);
        }
    }

    /// Sends a heartbeat to each follower.
    pub(crate) fn ask_followers(&self, effects: &mut Effects) {
        let (session, sent_ns, watermark) = (self.session, effects.now_ns(), self.watermark(effects));
        let Role::Leader(leader) = &self.role else { return };
        for Progress { follower, next, .. } in &leader.followers {
            let heartbeat =
                Heartbeat { session, sent: next - 1, sent_ns, watermark, changes_done: self.changes_done };
            self.send(*follower, Body::Heartbeat(heartbeat), effects);
        }
    }

    /// Tells the monitor that this leader is alive, if the monitor is watching it.
    fn renew(&self, effects: &mut Effects) {
        if let (Role::Leader(leader), Some(monitor)) = (&self.role, self.setup.monitor)
            && self.setup.rules.judge != Judge::Followers
        {
            let renewal = Renewal {
                sent_ns: effects.now_ns(),
                is_alone: leader.registration.is_alone,
                are_followers_gone: false,
            };
            self.send(monitor, Body::Renew(renewal), effects);
        }
    }

    pub(crate) fn on_renewed(&mut self, epoch: u64, renewal: Renewal, effects: &mut Effects) {
        let (fence, partition) = (self.setup.rules.fence, self.partition);
        let (is_current, gives_up) = (epoch == self.epoch, self.setup.rules.give_up_ns.is_some());
        let Some(leader) = self.as_leader().filter(|_| is_current) else { return };
        let registration = &mut leader.registration;
        if let Fence::Lease(ns) = fence {
            registration.lease_until_ns = registration.lease_until_ns.max(renewal.sent_ns.saturating_add(ns));
        }
        registration.are_followers_gone = renewal.are_followers_gone;
        let may_go_alone = gives_up
            && registration.is_alone == Some(true)
            && renewal.is_alone == Some(true)
            && renewal.sent_ns >= registration.since_ns;
        if may_go_alone && !mem::replace(&mut leader.has_given_up, true) {
            effects.note(EventKind::StopsWaiting(partition));
            self.advance_commit_index(effects);
        }
    }

    /// Records whether this node may hold the only copy of acknowledged writes, and tells the monitor when that changes.
    pub(super) fn register_alone(&mut self, is_alone: bool, effects: &mut Effects) {
        let now_ns = effects.now_ns();
        let registers = self.setup.registers_alone();
        let Some(leader) = self.as_leader().filter(|_| registers) else { return };
        if leader.registration.is_alone != Some(is_alone) {
            (leader.registration.is_alone, leader.registration.since_ns) = (Some(is_alone), now_ns);
            self.renew(effects);
        }
    }

    pub(crate) fn on_heartbeat_reply(
        &mut self,
        from: ActorAt,
        epoch: u64,
        reply: HeartbeatReply,
        effects: &mut Effects,
    ) {
        if epoch != self.epoch {
            return;
        }
        let Some(progress) = self.progress(from) else { return };
        progress.lease_until_ns = progress.lease_until_ns.max(reply.lease_until_ns);
        progress.heard_ns = progress.heard_ns.max(Some(reply.sent_ns));
        let is_synced = progress.is_synced;
        self.answer_reads(effects);
        let Some(log) = reply.log.filter(|_| is_synced) else { return };
        let Some(progress) = self.progress(from) else { return };
        // The heartbeat arrived but entries sent before it did not, so treat them as lost.
        if log.head < reply.sent && progress.next > reply.sent {
            progress.next = log.head + 1;
            self.ship_log(effects);
        }
        self.on_confirm(from, epoch, log.confirmed, effects);
    }

    /// The clock used for leases. It is monotonic, except that `Behaviour::V1` uses the wall clock.
    pub(crate) fn lease_clock_ns(&self, effects: &Effects) -> i64 {
        match self.setup.behaviour {
            Behaviour::V1 => effects.clock_ns(),
            Behaviour::V2 | Behaviour::V3 => effects.now_ns().cast_signed(),
        }
    }

    /// True if this leader may serve requests. If leases are in use, it must hold a valid lease.
    pub(super) fn check_lease(&mut self, effects: &mut Effects) -> bool {
        let Fence::Lease(_) = self.setup.rules.fence else { return true };
        let (clock_ns, ignores_lease) = (self.lease_clock_ns(effects), self.setup.has(Bug::IgnoreLease));
        let is_from_monitor = self.setup.rules.judge == Judge::Monitor;
        // The leader itself is part of the majority.
        let (partition, needed) = (self.partition, self.members().count() / 2);
        let Some(leader) = self.as_leader() else { return false };
        let left_ns = if is_from_monitor {
            leader.registration.lease_until_ns.cast_signed() - effects.now_ns().cast_signed()
        } else {
            leader.lease_until_ns(needed).saturating_sub(clock_ns)
        };
        let has_lease = left_ns > 0 || ignores_lease;
        if leader.has_lease && !has_lease {
            let since_ns = effects.now_ns().saturating_add_signed(left_ns);
            effects.note(EventKind::LeaseEnded { partition, since_ns });
        }
        leader.has_lease = has_lease;
        has_lease
    }
}
