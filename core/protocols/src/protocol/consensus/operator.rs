use super::{Membership, Packet, Setup, actor::Effects};
use crate::sim::Order;

/// The person who adds and removes servers. They keep asking all servers until a leader has made the change.
#[derive(Clone, Debug)]
pub struct Operator {
    setup: Setup,
    wanted: Membership,
    orders: u32,
    is_reached: bool,
    has_timer: bool,
}

impl Operator {
    pub(super) const fn new(setup: &Setup) -> Self {
        Operator { setup: *setup, wanted: setup.membership, orders: 0, is_reached: true, has_timer: false }
    }

    pub(super) fn on_order(&mut self, order: Order, effects: &mut Effects) {
        let Membership { voters, learners, .. } = self.wanted;
        let (id, voters) = match order {
            Order::Transfer { to, .. } => {
                return self.tell_all(&Packet::Transfer(self.setup.server(to)), effects);
            }
            Order::Add(node) => (self.setup.server(node), voters.with(self.setup.server(node))),
            Order::Remove(node) => (self.setup.server(node), voters.without(self.setup.server(node))),
            Order::Upgrade
            | Order::Rebuild
            | Order::NextChange
            | Order::Stop
            | Order::Cancel
            | Order::Pin(_)
            | Order::Lag(_) => return,
        };
        self.wanted = Membership { learners: learners.without(id), ..Membership::of(voters) };
        self.orders += 1;
        self.is_reached = false;
        // Orders given at the same instant are combined into one change.
        if !core::mem::replace(&mut self.has_timer, true) {
            effects.timer(0, 0);
        }
    }

    pub(super) fn on_timer(&mut self, effects: &mut Effects) {
        self.has_timer = !self.is_reached;
        if self.has_timer {
            self.tell_all(&Packet::Wanted(self.orders, self.wanted), effects);
            effects.timer(self.setup.config.heartbeat_ns, 0);
        }
    }

    pub(super) fn on_packet(&mut self, packet: &Packet) {
        self.is_reached |= matches!(packet, Packet::Reached(order) if *order == self.orders);
    }

    fn tell_all(&self, packet: &Packet, effects: &mut Effects) {
        for id in self.setup.servers.iter() {
            effects.send(self.setup.actor(id), packet.clone());
        }
    }
}
