use super::Operations;
use crate::trace::{Keeps, Message, Operation, Outcome, Topic, Trace};
use alloc::{vec, vec::Vec};

/// The messages sent for operations: client traffic, plus replication between nodes, even if it happens after the response.
///
/// It leaves out background traffic: heartbeats, elections, hash tree comparisons, snapshots, and first contact with a new leader.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct MessageCost {
    pub messages: u32,
    /// The number of operations, without refused ones. Those take few messages, and would make a strict level look cheap.
    pub operations: u32,
}

impl MessageCost {
    pub fn of(trace: &Trace, operations: Operations) -> Self {
        let is_served = |op: &Operation| op.outcome != Outcome::Fail;
        let mut shipments = Shipments::new(trace);
        let is_counted = |message: &&Message| {
            shipments.is_about_entries(message)
                && is_write(trace, message).is_some_and(|it| operations.include(it))
                && message.op.is_none_or(|op| is_served(trace.operation(op)))
        };
        let started =
            trace.operations.iter().filter(|op| operations.include(op.kind.is_write()) && is_served(op));
        MessageCost {
            messages: trace.messages.iter().filter(is_counted).count() as u32,
            operations: started.count() as u32,
        }
    }

    /// Messages per operation, or `None` if there were no operations. One message can carry several log entries, so this may be
    /// less than the number of messages that a single write takes.
    pub fn mean(self) -> Option<f64> {
        (self.operations > 0).then(|| f64::from(self.messages) / f64::from(self.operations))
    }
}

/// Tracks what leaders have shipped to followers. A follower also confirms a snapshot or a new leader, which isn't part of any write.
struct Shipments {
    actors: usize,
    /// One for each sender and receiver.
    links: Vec<Link>,
}

#[derive(Clone, Copy, Default)]
struct Link {
    has_entries: bool,
    /// The log position of the latest snapshot.
    snapshot: Option<u64>,
}

impl Shipments {
    fn new(trace: &Trace) -> Self {
        Shipments { actors: trace.actors.len(), links: vec![Link::default(); trace.actors.len().pow(2)] }
    }

    /// Call this for each message, in order. Returns false if a follower confirms a snapshot, or a leader that has sent it no entries.
    fn is_about_entries(&mut self, message: &Message) -> bool {
        let (from, to, [_, last]) = (message.from.at(), message.to.at(), message.positions);
        let back = self.links[to * self.actors + from];
        let link = &mut self.links[from * self.actors + to];
        match message.topic {
            Topic::Entries => link.has_entries |= message.positions[0] <= last,
            Topic::Snapshot => link.snapshot = Some(last),
            Topic::Confirm if message.op.is_none() => return back.has_entries && back.snapshot != Some(last),
            _ => {}
        }
        true
    }
}

/// True if a message is part of a write, false if it is part of a read, `None` for all others, such as heartbeats.
fn is_write(trace: &Trace, message: &Message) -> Option<bool> {
    let of_operation = || message.op.map(|op| trace.operation(op).kind.is_write());
    match message.topic {
        // The leader also sends empty batches, which tell followers how fresh their data is.
        Topic::Entries => (message.positions[0] <= message.positions[1]).then_some(true),
        Topic::Confirm | Topic::Write | Topic::Stored | Topic::Handoff => of_operation().or(Some(true)),
        Topic::Read | Topic::DigestRead | Topic::Found | Topic::Repair => of_operation().or(Some(false)),
        Topic::Request | Topic::Done | Topic::Refused | Topic::Locations => of_operation(),
        Topic::Propose | Topic::Vote => Some(true),
        Topic::Exchange if trace.keeps == Keeps::Changes => Some(true),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{results::Simulation, scenario::parse};
    use alloc::format;

    /// The message and operation counts, first for writes and then for reads.
    fn costs(fields: &str) -> [(u32, u32); 2] {
        let scenario = parse(&format!("v=1&{fields}&do=2.put.x.1_40.get.x_60.get.x&until=100ms")).scenario;
        let simulation = Simulation::new(&scenario, 0).unwrap();
        [Operations::Writes, Operations::Reads].map(|operations| {
            let cost = MessageCost::of(simulation.trace(), operations);
            (cost.messages, cost.operations)
        })
    }

    #[test]
    fn every_message_for_an_operation_counts() {
        // Each write takes a request and a response. In between, the leader sends the write to two followers, and both confirm
        // it.
        let leader = "nodes=3&repl=leader&show=time&ack=semi.1&model=2";
        assert_eq!(costs(leader), [(6, 1), (4, 2)]);
        // With a quorum, a read costs as much as a write. One of the three replicas coordinates and asks the other two.
        let quorum = "nodes=3&repl=leaderless&show=time&repair=none";
        assert_eq!(costs(quorum), [(6, 1), (12, 2)]);
        assert_eq!(MessageCost { messages: 9, operations: 2 }.mean(), Some(4.5));
        assert_eq!(MessageCost::default().mean(), None);
    }

    #[test]
    fn confirming_a_new_leader_or_a_snapshot_does_not_count() {
        let messages = |example: &str| {
            let simulation =
                Simulation::new(&parse(&format!("v=1&s={example}&model=3")).scenario, 0).unwrap();
            MessageCost::of(simulation.trace(), Operations::Writes).messages
        };
        assert_eq!(["leader-follower", "join"].map(messages), [8 + 6, 4 + 6]);
    }

    #[test]
    fn confirming_a_snapshot_does_not_count_after_earlier_entries_either() {
        let address = "v=1&nodes=3&repl=leader&show=time&link=all.const.1ms&disk=all.1ms&beat=50ms&detect=timeout.400ms\
                       &ack=semi.1&keep=64&load=sequential&keys=4&until=1500ms&do=20.kill.n3_1400.up.n3";
        let simulation = Simulation::new(&parse(address).scenario, 0).unwrap();
        let trace = simulation.trace();
        let snapshot = trace.messages.iter().position(|it| it.topic == Topic::Snapshot).unwrap();
        let is_reply = |it: &Message| (it.from, it.topic) == (trace.messages[snapshot].to, Topic::Confirm);
        let reply = snapshot + trace.messages[snapshot..].iter().position(is_reply).unwrap();
        let mut shipments = Shipments::new(trace);
        let counted: Vec<bool> = trace.messages.iter().map(|it| shipments.is_about_entries(it)).collect();
        let leader = trace.messages[snapshot].from.at();
        assert!(shipments.links[leader * shipments.actors + trace.messages[reply].from.at()].has_entries);
        assert!(!counted[reply]);
    }

    #[test]
    fn refused_requests_do_not_count() {
        let reads = |mode| {
            let simulation = Simulation::new(&parse("v=1&s=guide-004&model=3").scenario, mode).unwrap();
            let MessageCost { operations, messages } = MessageCost::of(simulation.trace(), Operations::Reads);
            (operations, messages)
        };
        // Once a node is down, the mode that reads all three replicas refuses.
        assert_eq!([0, 1, 2].map(reads), [(2, 10), (2, 10), (1, 6)]);
    }
}
