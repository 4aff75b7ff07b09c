//! Finds the facts of a run, and chooses the one that the story is about.

use crate::{Beat, BeatKind, Weight, followed::brings_data};
use alloc::vec::Vec;
use core::cmp::Reverse;
use quorate_causes::causes::FactKind;
use quorate_model::{
    consistency::{Guarantee, LossReason, Merges, Violation},
    results::{Play, Played},
    scenario::{Expected, Focus, Scenario, Trouble},
    trace::{
        ActorAt, Event, EventKind, Keeps, MessageAt, Moment, OpAt, OpKind, Operation, Outcome, Role, Topic,
        Trace, VersionAt,
    },
    util::OrderBy,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Fact {
    pub point: Point,
    /// `None` if nothing went wrong, and no leader changed.
    pub kind: Option<FactKind>,
    pub at_ns: u64,
    /// Its place among the events of the trace.
    pub event: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Point {
    /// `winner` is the write that took its place.
    Lost {
        write: OpAt,
        node: ActorAt,
        why: LossReason,
        winner: Option<OpAt>,
    },
    /// Two writes both got the same id, or both won the same compare-and-set.
    ClaimedTwice([OpAt; 2]),
    /// A leader can't apply another one's write, and stops replicating.
    Halted {
        write: OpAt,
        node: ActorAt,
    },
    /// A node keeps or merges two writes that didn't know of each other.
    Conflict {
        writes: [OpAt; 2],
        node: ActorAt,
    },
    /// A write replaces one that its client hadn't seen.
    Overwritten {
        write: OpAt,
        winner: Option<OpAt>,
    },
    /// A read lacks a write that had its "ok" before, or that an `earlier` read has found.
    StaleRead {
        read: OpAt,
        missed: OpAt,
        earlier: Option<OpAt>,
    },
    /// A node accepts a write although another has taken over.
    TwoLeaders {
        write: OpAt,
        node: ActorAt,
    },
    AppliedTwice(OpAt),
    /// Any other guarantee is broken.
    Broken {
        rule: Guarantee,
        request: Option<OpAt>,
    },
    /// Only nodes that are down have the write.
    Stranded(OpAt),
    /// No node can take writes at the end. The request is the first that failed for that.
    NoLeader(Option<OpAt>),
    Unanswered(OpAt),
    /// The request is a write that the new leader has to take over.
    Failover {
        node: ActorAt,
        request: Option<OpAt>,
    },
    /// Nothing went wrong with this request, or with a run that has none.
    Fine(Option<OpAt>),
}

impl Point {
    /// The requests that it is about, the main one first.
    pub fn requests(self) -> impl Iterator<Item = OpAt> {
        let requests = match self {
            Point::Lost { write, winner, .. } | Point::Overwritten { write, winner } => {
                [Some(write), winner, None]
            }
            Point::ClaimedTwice([one, other]) | Point::Conflict { writes: [one, other], .. } => {
                [Some(one), Some(other), None]
            }
            Point::StaleRead { read, missed, earlier } => [Some(missed), Some(read), earlier],
            Point::Halted { write: op, .. }
            | Point::TwoLeaders { write: op, .. }
            | Point::AppliedTwice(op)
            | Point::Stranded(op)
            | Point::Unanswered(op) => [Some(op), None, None],
            Point::Broken { request, .. }
            | Point::NoLeader(request)
            | Point::Failover { request, .. }
            | Point::Fine(request) => [request, None, None],
        };
        requests.into_iter().flatten()
    }
}

impl Fact {
    fn at(trace: &Trace, event: usize, point: Point, kind: Option<FactKind>) -> Fact {
        Fact { point, kind, at_ns: trace.events.get(event).map_or(trace.end_ns, |event| event.at_ns), event }
    }

    fn at_end(trace: &Trace, point: Point, kind: FactKind) -> Fact {
        Fact::at(trace, trace.events.len(), point, Some(kind))
    }

    /// Finds the beat that shows this fact, or adds one.
    pub(crate) fn mark(&self, trace: &Trace, beats: &mut Vec<Beat>) {
        let shows_it = |beat: &Beat| match (self.point, &beat.kind) {
            (
                Point::Lost { node: lacking, why: LossReason::LeaderLacks { since_ns }, .. },
                BeatKind::Leads { node, .. },
            ) => (lacking, since_ns, since_ns) == (*node, beat.at_ns, self.at_ns),
            (Point::Failover { .. }, BeatKind::Leads { .. }) => beat.event == self.event,
            (
                Point::StaleRead { read: op, .. } | Point::Unanswered(op) | Point::Fine(Some(op)),
                BeatKind::Ends { request, .. } | BeatKind::Request(request),
            ) => op == *request,
            _ => false,
        };
        if let Some(beat) = beats.iter_mut().find(|beat| shows_it(beat)) {
            beat.weight = Weight::Fact;
            return;
        }
        let messages = self.delivery(trace).into_iter().collect();
        beats.retain(|beat| !matches!(beat.kind, BeatKind::Copies { .. }) || beat.messages != messages);
        beats.push(Beat { messages, ..Beat::new(BeatKind::Finding, (self.at_ns, self.event), Weight::Fact) });
    }

    /// The message with which one write meets the other, if the fact happens when it arrives.
    fn delivery(&self, trace: &Trace) -> Option<MessageAt> {
        let (Point::Lost { node, winner: Some(_), .. }
        | Point::Conflict { node, .. }
        | Point::Halted { node, .. }) = self.point
        else {
            return None;
        };
        let is_followed = |version| self.point.requests().any(|op| op == trace.versions.get(version).op);
        let before = trace.events.get(..self.event)?.iter().rev().filter(|event| event.actor == node);
        let mut arrived =
            before.filter_map(|event| if let EventKind::Arrived(at) = event.what { Some(at) } else { None });
        arrived.next().filter(|at| {
            let message = trace.message(*at);
            message.from != node
                && message.topic != Topic::Request
                && brings_data(message.topic)
                && message.version.is_some_and(is_followed)
        })
    }
}

pub(crate) fn choose(
    setup: (&Scenario, usize),
    play: &Play<'_>,
    played: &Played,
    followed: Option<OpAt>,
) -> Fact {
    let trace = played.trace();
    let mut facts = all(play, played);
    // A conflict that was resolved has no kind. It ranks below all trouble, and above a failover.
    facts.order_by_key(|fact| (fact.kind.map_or(FactKind::NotPaid.rank(), FactKind::rank), fact.event));
    if let Some(op) = followed.filter(|op| op.at() < trace.operations.len()) {
        let is_about_it = |fact: &&Fact| match fact.point {
            Point::Failover { .. } | Point::NoLeader(_) => false,
            point => point.requests().any(|other| other == op),
        };
        return facts.iter().find(is_about_it).copied().unwrap_or_else(|| fine(trace, Some(op)));
    }
    let wished = wishes(setup).find_map(|kind| facts.iter().find(|fact| fact.kind == Some(kind)));
    let telling = || {
        let fault_ns =
            setup.0.experiment().script().iter().find(|line| line.verb.request_options().is_none());
        let writes = || operations(trace).filter(|(_, op)| op.kind.is_write() && op.outcome == Outcome::Ok);
        let after_fault = fault_ns.and_then(|line| writes().find(|(_, op)| op.start_ns >= line.at_ns));
        after_fault.or_else(|| writes().next_back()).or_else(|| operations(trace).next()).map(|(at, _)| at)
    };
    wished.or(facts.first()).copied().unwrap_or_else(|| fine(trace, telling()))
}

/// The kinds of facts that the author is interested in, whether they hope for them or fear them.
fn wishes((scenario, setup): (&Scenario, usize)) -> impl Iterator<Item = FactKind> {
    let of_guarantee =
        |rule| if rule == Guarantee::AcknowledgedKept { FactKind::Lost } else { FactKind::Broken(rule) };
    let own = scenario
        .narration()
        .expectations
        .iter()
        .filter(move |it| it.setup.is_none_or(|number| number == setup + 1));
    let expected = own.filter_map(move |expectation| match expectation.subject {
        Expected::Incident(Trouble::LostWrite) => Some(FactKind::Lost),
        Expected::Incident(Trouble::StaleRead) => Some(FactKind::Broken(Guarantee::FreshReads)),
        Expected::Incident(Trouble::FailedRequest) => Some(FactKind::Unanswered),
        Expected::Incident(Trouble::Failover) => Some(FactKind::Failover),
        Expected::Holds(rule) => Some(of_guarantee(rule)),
        Expected::Incident(Trouble::StoppedPartition | Trouble::OverloadedNode) | Expected::LastRead(..) => {
            None
        }
    });
    expected.chain(scenario.focus().and_then(move |focus| match focus {
        Focus::Guarantee(rule) => Some(of_guarantee(rule)),
        Focus::Failover => Some(FactKind::Failover),
        _ => None,
    }))
}

fn fine(trace: &Trace, request: Option<OpAt>) -> Fact {
    Fact::at(trace, request.map_or(trace.events.len(), |op| end_of(trace, op)), Point::Fine(request), None)
}

pub(crate) fn operations(trace: &Trace) -> impl DoubleEndedIterator<Item = (OpAt, &Operation)> {
    trace.operations.iter().enumerate().map(|(at, op)| (OpAt(at as u32), op))
}

/// The event at which a client has its answer or gives up, or else the end of the trace.
pub(crate) fn end_of(trace: &Trace, op: OpAt) -> usize {
    let first = trace
        .operation(op)
        .end_ns
        .map_or(trace.events.len(), |ns| trace.events.partition_point(|it| it.at_ns < ns));
    first + trace.events[first..].iter().take_while(|event| event.what != EventKind::Returned(op)).count()
}

fn all(play: &Play<'_>, played: &Played) -> Vec<Fact> {
    let trace = played.trace();
    let mut facts = if trace.keeps == Keeps::Changes { of_merges(trace) } else { of_fates(played) };
    let has_loss = facts.iter().any(|fact| fact.kind == Some(FactKind::Lost));
    for verdict in
        play.verdicts(played).iter().filter(|it| !has_loss || it.rule != Guarantee::AcknowledgedKept)
    {
        facts.extend(verdict.violation().map(|violation| of_violation(trace, verdict.rule, violation)));
    }
    let longest_ns =
        trace.operations.iter().filter_map(|op| Some(op.done_ns()? - op.start_ns)).max().unwrap_or(0);
    let has_failed = |op: &Operation| {
        op.outcome != Outcome::Ok && (op.end_ns.is_some() || op.start_ns + longest_ns < trace.end_ns)
    };
    let failed = || operations(trace).filter(|(_, op)| has_failed(op));
    facts.extend(failed().map(|(op, _)| {
        Fact::at(trace, end_of(trace, op), Point::Unanswered(op), Some(FactKind::Unanswered))
    }));
    if trace.keeps != Keeps::Versions && !trace.has_pipeline {
        facts.extend(failover(trace));
        if trace.keeps == Keeps::Log && ends_without_leader(played) {
            let last_ok_ns =
                trace.operations.iter().filter(|op| op.kind.is_write()).filter_map(Operation::done_ns).max();
            let request = failed().find(|(_, op)| op.end_ns.unwrap_or(u64::MAX) >= last_ok_ns.unwrap_or(0));
            facts.push(Fact::at_end(trace, Point::NoLeader(request.map(|it| it.0)), FactKind::NoLeader));
        }
    }
    facts
}

/// The change of leader that a request waited longest for, or else the first. A leader that comes back replaces nobody.
fn failover(trace: &Trace) -> Option<Fact> {
    let leads =
        trace.events.iter().enumerate().filter(|(_, event)| matches!(event.what, EventKind::Leads { .. }));
    let leads: Vec<(usize, &Event)> = leads.collect();
    let replaces = |(number, (_, event)): &(usize, &(usize, &Event))| {
        let before =
            leads[..*number].iter().rfind(|(_, other)| other.what.partition() == event.what.partition());
        // Without requests, the first election is all that there is to tell.
        event.at_ns > 0 && before.map_or(trace.operations.is_empty(), |(_, other)| other.actor != event.actor)
    };
    let with_write = |(_, &(at, event)): (usize, &(usize, &Event))| {
        let writes = || {
            operations(trace)
                .filter(|(_, op)| op.kind.is_write() && Some(op.partition) == event.what.partition())
        };
        let waited_ns = |op: &Operation| {
            op.done_ns().filter(|ns| (op.start_ns..*ns).contains(&event.at_ns)).map(|ns| ns - op.start_ns)
        };
        let before = writes().filter(|(_, op)| op.start_ns < event.at_ns).max_by_key(|(_, op)| waited_ns(op));
        let point = Point::Failover {
            node: event.actor,
            request: before.or_else(|| writes().next()).map(|(op, _)| op),
        };
        let is_first = leads
            .iter()
            .all(|(earlier, other)| *earlier >= at || other.what.partition() != event.what.partition());
        (
            (is_first, Reverse(before.and_then(|(_, op)| waited_ns(op)))),
            Fact::at(trace, at, point, Some(FactKind::Failover)),
        )
    };
    leads
        .iter()
        .enumerate()
        .filter(replaces)
        .map(with_write)
        .min_by_key(|(rank, _)| *rank)
        .map(|(_, fact)| fact)
}

fn ends_without_leader(played: &Played) -> bool {
    let trace = played.trace();
    if let Some(run) = played.elections() {
        return run.group().leader(trace.end_ns).is_none();
    }
    let end = Moment::new(trace, trace.end_ns);
    let is_used = |partition| {
        trace.operations.is_empty() || trace.operations.iter().any(|op| op.partition == partition)
    };
    let is_led = |partition| end.replicas(partition).any(|(_, it)| matches!(it.role, Role::Leads { .. }));
    end.latest_leaders().any(|(partition, _)| is_used(partition) && !is_led(partition))
}

fn of_fates(played: &Played) -> Vec<Fact> {
    let (trace, fates) = (played.trace(), played.fates());
    let lost = fates.lost.iter().map(|lost| {
        let winner = if let LossReason::Replaced { by, .. } = lost.why {
            Some(trace.versions.get(by).op)
        } else {
            None
        };
        // A write that a new leader lacks is only lost once it also has its "ok".
        let event =
            (lost.event as usize).max(end_of(trace, lost.op).min(trace.events.len().saturating_sub(1)));
        let point = Point::Lost { write: lost.op, node: lost.node, why: lost.why, winner };
        Fact::at(trace, event, point, Some(FactKind::Lost))
    });
    let stranded =
        fates.unreachable.iter().map(|op| Fact::at_end(trace, Point::Stranded(*op), FactKind::Stranded));
    lost.chain(stranded).collect()
}

fn of_merges(trace: &Trace) -> Vec<Fact> {
    let (merges, mut facts) = (Merges::new(trace), Vec::new());
    let op = |version: VersionAt| trace.versions.get(version).op;
    for (version, merge) in merges.losses(trace) {
        let winner = merge.kept.first().map(|kept| op(*kept));
        let point = Point::Lost { write: op(version), node: merge.node, why: LossReason::Conflict, winner };
        facts.push(Fact::at(trace, merge.event as usize, point, Some(FactKind::Lost)));
    }
    for merge in merges.all.iter().filter(|merge| merge.discarded.is_empty()) {
        let rival = merge.rivals.iter().map(|rival| op(*rival)).find(|rival| *rival != op(merge.version));
        let point =
            rival.map(|rival| Point::Conflict { writes: [op(merge.version), rival], node: merge.node });
        facts.extend(point.map(|point| Fact::at(trace, merge.event as usize, point, None)));
    }
    for (at, event) in trace.events.iter().enumerate() {
        if let EventKind::Halted(version) = event.what {
            facts.push(Fact::at(
                trace,
                at,
                Point::Halted { write: op(version), node: event.actor },
                Some(FactKind::Halted),
            ));
        }
    }
    facts.extend(Merges::double_claim(trace).map(|pair| {
        let event = pair.map(|version| end_of(trace, op(version))).into_iter().max().unwrap_or(0);
        Fact::at(trace, event, Point::ClaimedTwice(pair.map(op)), Some(FactKind::ClaimedTwice))
    }));
    let stranded = merges.stranded(trace).into_iter();
    facts.extend(
        stranded.map(|version| Fact::at_end(trace, Point::Stranded(op(version)), FactKind::Stranded)),
    );
    facts
}

fn of_violation(trace: &Trace, rule: Guarantee, Violation { at_ns, event, op }: Violation) -> Fact {
    let event = event.map_or_else(|| trace.events_until(at_ns), |event| event as usize);
    let actor = trace.events.get(event).map(|event| event.actor);
    let point = match (rule, op, actor) {
        (Guarantee::OneWriter, Some(write), Some(node)) => Some(Point::TwoLeaders { write, node }),
        (Guarantee::AppliedOnce, Some(write), _) => Some(Point::AppliedTwice(write)),
        (Guarantee::SeenFirst, Some(write), _) => Some(overwritten(trace, write, event)),
        (_, Some(read), _) if trace.operation(read).kind == OpKind::Get => of_read(trace, read),
        _ => None,
    };
    let last_write = || operations(trace).rfind(|(_, op)| op.kind.is_write()).map(|it| it.0);
    let point = point.unwrap_or_else(|| Point::Broken { rule, request: op.or_else(last_write) });
    let event = match point {
        Point::StaleRead { read, .. } => end_of(trace, read),
        Point::Conflict { .. } => op.map_or(event, |read| end_of(trace, read)),
        _ => event,
    };
    let fact = Fact::at(trace, event, point, Some(FactKind::Broken(rule)));
    if let Point::Broken { .. } = point { Fact { at_ns, ..fact } } else { fact }
}

fn overwritten(trace: &Trace, write: OpAt, event: usize) -> Point {
    let key = trace.operation(write).key;
    let other = |op: OpAt| (op != write && trace.operation(op).key == key).then_some(op);
    let stored =
        trace.events.iter().skip(event.saturating_sub(2)).take(5).find_map(|event| match event.what {
            EventKind::Stored { version, .. } => other(trace.versions.get(version).op),
            _ => None,
        });
    Point::Overwritten { write, winner: stored }
}

/// Says what is wrong with a read, if that is one write that it lacks, or two that it returns together.
fn of_read(trace: &Trace, at: OpAt) -> Option<Point> {
    let read = trace.operation(at);
    let mut chosen = trace.events.iter().filter_map(|event| match event.what {
        EventKind::Chosen { op, version } if op == at => Some((event.actor, trace.versions.get(version).op)),
        _ => None,
    });
    if let (Some((node, one)), Some((_, other))) = (chosen.next(), chosen.next()) {
        return Some(Point::Conflict { writes: [other, one], node });
    }
    let of_key = || operations(trace).filter(|(_, op)| op.key == read.key);
    let writer =
        |value| of_key().rfind(|(_, op)| op.kind.is_write() && op.matched && trace.stored_value(op) == value);
    let is_before = |op: &Operation| op.done_ns().is_some_and(|ns| ns <= read.start_ns);
    // The write that the read returns must not be the later one.
    let found_ns =
        writer(read.result).filter(|(_, op)| op.start_ns < read.start_ns).map(|(_, op)| op.start_ns);
    let is_newer =
        |op: &Operation| trace.stored_value(op) != read.result && found_ns.is_none_or(|ns| ns < op.start_ns);
    if read.result.is_some() && found_ns.is_none() {
        return None;
    }
    if let Some((missed, _)) =
        of_key().rfind(|(_, op)| op.kind.is_write() && op.matched && is_before(op) && is_newer(op))
    {
        return Some(Point::StaleRead { read: at, missed, earlier: None });
    }
    of_key().rev().filter(|(_, op)| op.kind == OpKind::Get && is_before(op)).find_map(|(earlier, op)| {
        let (missed, _) = writer(op.result).filter(|(_, write)| is_newer(write))?;
        Some(Point::StaleRead { read: at, missed, earlier: Some(earlier) })
    })
}
