//! The beats of the requests that the fact is about: where they went, where their copies went or failed to go, and their answers.

use crate::{Beat, BeatKind, Point, Story, Weight, facts::end_of, holdings::Change};
use alloc::{vec, vec::Vec};
use quorate_model::{
    trace::{
        Actor, ActorAt, Arrival, EventKind, Message, MessageAt, OpAt, OpKind, Operation, Outcome,
        StorageKind, Topic, Trace,
    },
    util::{OrderBy, distinct},
};

/// More steps of copying than these are only shown if there is room.
const NEEDED_COPIES: usize = 2;

pub(crate) fn beats(story: &Story) -> Vec<Beat> {
    let (trace, point) = (story.trace(), story.fact.point);
    // With two writes, it matters where they meet. With a failover, no write matters much.
    let is_brief = match point {
        Point::Lost { winner, .. } => winner.is_some(),
        Point::ClaimedTwice(_) | Point::Conflict { .. } | Point::Overwritten { .. } | Point::Replaced(_) => {
            true
        }
        Point::Held(_, requests) => requests[1].is_some(),
        Point::NoLeader(request) => request.is_some_and(|op| trace.operation(op).done_ns().is_some()),
        point => point.is_about_nodes(),
    };
    let mut beats = Vec::new();
    for (number, op) in point.requests().enumerate() {
        let is_write = trace.operation(op).kind.is_write();
        let changes = if is_write { story.changes(op) } else { Vec::new() };
        let consulting = consulting(trace, op).filter(|_| number < 2);
        let is_aside = matches!(point, Point::Uncommitted { .. }) && number > 0;
        if is_aside || (is_brief || (number > 0 && consulting.is_none())) && interruption(trace, op).is_none()
        {
            beats.push(request(trace, op, Weight::Needed));
        } else {
            beats.extend(sending(trace, op).into_iter().filter(|_| number == 0 || consulting.is_none()));
            beats.extend(consulting);
            beats.push(ending(trace, op, &changes));
        }
        if is_aside {
            continue;
        }
        if !(is_brief && point.is_about_nodes()) || matches!(point, Point::Outvoted(..)) {
            beats.extend(copying(story, op, &changes, if is_brief { 1 } else { NEEDED_COPIES }));
        }
        beats.extend(dropping(story, op, &changes));
    }
    beats
}

/// The messages of a request, with their places.
fn messages(trace: &Trace, op: OpAt) -> impl Iterator<Item = (MessageAt, &Message)> {
    let request = trace.operation(op);
    let first = trace.messages.partition_point(|message| message.sent_ns < request.start_ns);
    let all = (first as u32..).map(MessageAt).zip(&trace.messages[first..]);
    all.take_while(|(_, it)| it.sent_ns <= request.end_ns.unwrap_or(u64::MAX))
        .filter(move |(_, it)| it.op == Some(op))
}

fn attempts(trace: &Trace, op: OpAt) -> Vec<(MessageAt, &Message)> {
    let client = trace.operation(op).client;
    messages(trace, op)
        .filter(|(_, it)| it.from == client && matches!(trace.actor(it.to), Actor::Node(_)))
        .collect()
}

/// The answer that ended a request.
fn answer(trace: &Trace, op: OpAt) -> Option<(MessageAt, &Message)> {
    let request = trace.operation(op);
    let is_last = |message: &Message| request.end_ns.is_some_and(|ns| message.arrival == Arrival::At(ns));
    let answers = messages(trace, op).filter(|(_, it)| it.to == request.client && is_last(it)).last();
    answers.or_else(|| {
        messages(trace, op).find(|(_, it)| it.topic == Topic::Done && matches!(it.arrival, Arrival::Lost(..)))
    })
}

const fn end_ns(message: &Message) -> u64 {
    match message.arrival {
        Arrival::At(ns) | Arrival::Lost(ns, _) => ns,
        Arrival::InTransit(_) => message.sent_ns,
    }
}

fn place(trace: &Trace, at_ns: u64, what: EventKind) -> (u64, usize) {
    let first = trace.events.partition_point(|event| event.at_ns < at_ns);
    let found = trace.events[first..]
        .iter()
        .take_while(|event| event.at_ns == at_ns)
        .position(|event| event.what == what);
    (at_ns, first + found.unwrap_or(0))
}

fn start_of(trace: &Trace, op: OpAt) -> (u64, usize) {
    place(trace, trace.operation(op).start_ns, EventKind::Invoked(op))
}

/// The time of the last fault, repair or new leader while a request was open.
fn interruption(trace: &Trace, op: OpAt) -> Option<u64> {
    let request = trace.operation(op);
    let end_ns =
        answer(trace, op).map_or(request.end_ns.unwrap_or(trace.end_ns), |(_, answer)| answer.sent_ns);
    let during = trace.events.get(trace.events_until(request.start_ns)..trace.events_until(end_ns))?;
    let interrupts = |what| {
        use EventKind::{Acted, Crashed, Killed, Leads, Paused, Restarted, Resumed};
        matches!(what, Acted(_) | Killed | Crashed | Restarted | Paused | Resumed | Leads { .. })
    };
    during.iter().rfind(|event| interrupts(event.what)).map(|event| event.at_ns)
}

/// True if a node gets a write of a read's key while the read is open, so that the read may return it.
fn is_written(trace: &Trace, read: &Operation, until_ns: u64) -> bool {
    let during = trace.events.get(trace.events_until(read.start_ns)..trace.events_until(until_ns));
    during.into_iter().flatten().any(|event| match event.what {
        EventKind::Accepted { op, .. } | EventKind::Received { op, .. } => {
            trace.operation(op).kind.is_write() && trace.operation(op).key == read.key
        }
        EventKind::Stored { version, .. } | EventKind::Merged { version, .. } => {
            trace.versions.get(version).key == read.key
        }
        _ => false,
    })
}

/// A request in one step. If something else happened while it was open, the step is where a node answers it.
pub(crate) fn request(trace: &Trace, op: OpAt, weight: Weight) -> Beat {
    let (request, answer) = (trace.operation(op), answer(trace, op));
    let attempts = attempts(trace, op);
    let last = attempts
        .iter()
        .rfind(|(_, it)| answer.is_some_and(|(_, answer)| answer.from == it.to))
        .or(attempts.last());
    // An answer from another node would need a second arrow in the same row.
    let answer = answer.filter(|(_, answer)| last.is_some_and(|(_, it)| it.to == answer.from));
    let late = answer.or(last.copied()).filter(|(_, it)| {
        interruption(trace, op).is_some()
            || request.kind == OpKind::Get && is_written(trace, request, it.sent_ns)
    });
    let place =
        late.map_or_else(|| start_of(trace, op), |(at, it)| place(trace, it.sent_ns, EventKind::Sent(at)));
    Beat {
        until_ns: request.done_ns().or(last.map(|(_, it)| end_ns(it))).unwrap_or(request.start_ns),
        messages: last.copied().into_iter().chain(answer).map(|(at, _)| at).collect(),
        ..Beat::new(BeatKind::Request(op), place, weight)
    }
}

fn sending(trace: &Trace, op: OpAt) -> Vec<Beat> {
    let mut attempts = attempts(trace, op);
    attempts.retain(|(_, message)| message.topic == Topic::Request);
    let mut first = Beat::new(BeatKind::Sends(op), start_of(trace, op), Weight::Needed);
    let [(at, message), later @ ..] = &attempts[..] else { return vec![first] };
    (first.messages, first.until_ns) = (vec![*at], end_ns(message));
    let last = later.iter().rfind(|(_, it)| matches!(it.arrival, Arrival::At(_))).or(later.last()).map(
        |(at, message)| Beat {
            messages: vec![*at],
            until_ns: end_ns(message),
            ..Beat::new(
                BeatKind::SendsAgain(op),
                place(trace, message.sent_ns, EventKind::Sent(*at)),
                Weight::Needed,
            )
        },
    );
    [first].into_iter().chain(last).collect()
}

/// The answers that a read without a leader counted.
fn consulting(trace: &Trace, read: OpAt) -> Option<Beat> {
    let served = trace.events_until_served(read).filter(|_| trace.keeps == StorageKind::Versions)?;
    let (event, client) = (trace.events[served], trace.operation(read).client);
    let counted: Vec<&Message> = trace.answers(read, served).collect();
    let remote = messages(trace, read)
        .filter(|(_, it)| counted.contains(it) && it.from != it.to && it.to == event.actor);
    let messages: Vec<MessageAt> = remote.map(|(at, _)| at).collect();
    let replicas = distinct(counted.iter().map(|message| message.from));
    let kind = BeatKind::Consults { read, coordinator: event.actor, replicas };
    (!messages.is_empty() || event.actor == client)
        .then(|| Beat { messages, ..Beat::new(kind, (event.at_ns, served), Weight::Needed) })
}

fn ending(trace: &Trace, op: OpAt, changes: &[Change]) -> Beat {
    let (answer, event) = (answer(trace, op), end_of(trace, op));
    let at_ns = trace.operation(op).end_ns.unwrap_or(trace.end_ns);
    let decided_ns = answer.map_or(at_ns, |(_, it)| it.sent_ns);
    let has_it = |node: &ActorAt| {
        changes.iter().rfind(|it| it.node == *node && it.at_ns <= decided_ns).is_some_and(|it| it.has_it)
    };
    let holders = distinct(changes.iter().map(|change| change.node)).into_iter().filter(has_it).collect();
    // The row is where the node answers, since a crash may come before the client hears it.
    // A client that counts the answers itself only knows the result once it has them.
    let counts_itself = trace.operation(op).kind == OpKind::Get
        && trace
            .events_until_served(op)
            .is_some_and(|at| trace.events[at].actor == trace.operation(op).client);
    let place = answer
        .filter(|_| decided_ns < at_ns && !counts_itself)
        .map_or((at_ns, event), |(at, it)| place(trace, it.sent_ns, EventKind::Sent(at)));
    Beat {
        messages: answer.map(|(at, _)| at).into_iter().collect(),
        ..Beat::new(BeatKind::Ends { request: op, holders }, place, Weight::Needed)
    }
}

/// One copy of a write on its way to a node.
#[derive(Clone, Copy)]
struct Delivery {
    message: MessageAt,
    at_ns: u64,
    event: usize,
}

fn copying(story: &Story, write: OpAt, changes: &[Change], most_needed: usize) -> Vec<Beat> {
    let trace = story.trace();
    let mut deliveries = arrivals(trace, changes);
    deliveries.extend(losses(story, write, changes));
    deliveries.order_by_key(|it| (it.at_ns, it.event));
    // A step ends where anything else happens that the reader must see in between.
    let lines = story.script.iter().map(|line| line.at_ns);
    let answered_ns = answer(trace, write).map(|(_, message)| message.sent_ns + 1);
    let others =
        story.fact.point.requests().filter(|op| *op != write && trace.operation(*op).kind.is_write());
    let copied = others.flat_map(|op| story.changes(op)).map(|change| change.at_ns);
    let starts = story.fact.point.requests().map(|op| trace.operation(op).start_ns);
    let borders =
        distinct(lines.chain(answered_ns).chain(starts).chain(copied).chain([story.fact.at_ns + 1]));
    let step =
        |it: &Delivery| (borders.partition_point(|ns| *ns <= it.at_ns), trace.message(it.message).from);
    let mut beats: Vec<Beat> = Vec::new();
    for (period, from) in distinct(deliveries.iter().map(step)) {
        let own: Vec<&Delivery> = deliveries.iter().filter(|it| step(it) == (period, from)).collect();
        let nodes = |has_arrived: bool| {
            let messages = own.iter().map(|it| trace.message(it.message));
            distinct(
                messages.filter(|it| matches!(it.arrival, Arrival::At(_)) == has_arrived).map(|it| it.to),
            )
        };
        let (reached, mut missed) = (nodes(true), nodes(false));
        missed.retain(|node| !reached.contains(node));
        let is_told =
            |message: &Message| matches!(message.arrival, Arrival::At(_)) || missed.contains(&message.to);
        let messages = own.iter().map(|it| it.message).filter(|it| is_told(trace.message(*it))).collect();
        let kind = BeatKind::Copies { write, from, reached, missed };
        let until_ns = own[own.len() - 1].at_ns;
        beats.push(Beat {
            until_ns,
            messages,
            ..Beat::new(kind, (own[0].at_ns, own[0].event), Weight::Minor)
        });
    }
    beats.order_by_key(|beat| beat.event);
    let is_decisive = |beat: &Beat| match (story.fact.point, &beat.kind) {
        (
            Point::Lost { node, .. } | Point::Conflict { node, .. } | Point::Halted { node, .. },
            BeatKind::Copies { reached, .. },
        ) => reached.contains(&node),
        _ => false,
    };
    let mut before: Vec<&mut Beat> = beats.iter_mut().filter(|beat| beat.event <= story.fact.event).collect();
    before.order_by_key(|beat| !is_decisive(beat));
    for (number, beat) in before.into_iter().enumerate() {
        beat.weight = if number < most_needed { Weight::Needed } else { Weight::Major };
    }
    beats
}

pub(crate) fn brings_data(topic: Topic) -> bool {
    use Topic::{
        Entries, Exchange, Forward, Handoff, History, Promise, Repair, Request, Snapshot, Stream, Write,
    };
    [Request, Forward, Entries, Snapshot, Write, Repair, Handoff, Exchange, Stream, History, Promise]
        .contains(&topic)
}

/// The message that brought the write to each node, unless that was the request itself.
fn arrivals(trace: &Trace, changes: &[Change]) -> Vec<Delivery> {
    let carrier = |change: &Change| {
        let earlier = trace.events[..=change.event].iter().rev().filter(|event| event.actor == change.node);
        let mut arrived =
            earlier.filter_map(|event| if let EventKind::Arrived(at) = event.what { Some(at) } else { None });
        let message = arrived.find(|at| brings_data(trace.message(*at).topic))?;
        let Message { topic, from, to, .. } = *trace.message(message);
        (topic != Topic::Request && from != to).then_some(Delivery {
            message,
            at_ns: change.at_ns,
            event: change.event,
        })
    };
    let is_first = |(at, change): &(usize, &Change)| {
        change.has_it && changes[..*at].iter().all(|it| it.node != change.node)
    };
    changes.iter().enumerate().filter(is_first).filter_map(|(_, change)| carrier(change)).collect()
}

/// For each node that didn't have the write yet, the first message with it that got lost.
fn losses(story: &Story, write: OpAt, changes: &[Change]) -> Vec<Delivery> {
    let trace = story.trace();
    let has_it = |node, at_ns| {
        changes.iter().rfind(|it| it.node == node && it.at_ns <= at_ns).is_some_and(|it| it.has_it)
    };
    let accepted = trace.events.iter().filter_map(|event| match event.what {
        EventKind::Accepted { op, position, .. } if op == write => Some(position),
        _ => None,
    });
    let positions: Vec<u64> = accepted.collect();
    let carries_it = |message: &Message| match message.topic {
        Topic::Entries | Topic::Write | Topic::Exchange if let Some(version) = message.version => {
            trace.versions.get(version).op == write
        }
        Topic::Forward => message.op == Some(write),
        Topic::Entries => {
            let covers = |position: &u64| (message.positions[0]..=message.positions[1]).contains(position);
            message.partition == story.partition
                && has_it(message.from, message.sent_ns)
                && positions.iter().any(covers)
        }
        _ => false,
    };
    let mut lost: Vec<Delivery> = Vec::new();
    for (event, it) in trace.events.iter().enumerate() {
        let EventKind::Sent(at) = it.what else { continue };
        let message = trace.message(at);
        let is_new = || {
            !has_it(message.to, message.sent_ns)
                && lost.iter().all(|it| trace.message(it.message).to != message.to)
        };
        if matches!(message.arrival, Arrival::Lost(..)) && carries_it(message) && is_new() {
            lost.push(Delivery { message: at, at_ns: it.at_ns, event });
        }
    }
    lost
}

/// A version that a newer one replaces isn't dropped. Neither is a write that a crash takes with it, or one that the node
/// gets again from the client's next try.
fn dropping(story: &Story, write: OpAt, changes: &[Change]) -> Vec<Beat> {
    let trace = story.trace();
    let is_switch = |change: &Change| {
        let then = trace.events[..trace.events_until(change.at_ns)]
            .iter()
            .rev()
            .take_while(|it| it.at_ns == change.at_ns);
        then.filter(|it| it.actor == change.node)
            .any(|it| matches!(it.what, EventKind::Killed | EventKind::Crashed | EventKind::Restarted))
    };
    let is_back = |drop: &Change| {
        let ends_well = trace.operation(write).outcome == Outcome::Ok;
        ends_well && changes.iter().any(|it| it.has_it && it.node == drop.node && it.at_ns >= drop.at_ns)
    };
    let drops: Vec<&Change> = changes
        .iter()
        .filter(|it| !it.has_it && trace.keeps == StorageKind::Log && !is_switch(it) && !is_back(it))
        .collect();
    let Some(first) = drops.first() else { return Vec::new() };
    let next_ns = story.script.iter().map(|line| line.at_ns).find(|ns| *ns > first.at_ns).unwrap_or(u64::MAX);
    // The row of the fact shows what the nodes hold, so a row above it can't name a node that drops the write later.
    let (before, after): (Vec<&Change>, Vec<&Change>) =
        drops.iter().filter(|it| it.at_ns < next_ns).partition(|it| it.at_ns <= story.fact.at_ns);
    let beat = |together: Vec<&Change>| {
        let (first, last) = (together.first()?, together.last()?);
        let kind = BeatKind::Drops { write, nodes: distinct(together.iter().map(|it| it.node)) };
        Some(Beat { until_ns: last.at_ns, ..Beat::new(kind, (first.at_ns, first.event), Weight::Major) })
    };
    [before, after].into_iter().filter_map(beat).collect()
}
