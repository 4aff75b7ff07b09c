//! The facts of a run with Raft, Paxos or Zab. Only wrong or lost data comes before its ending.

use super::{Fact, Point, checks, end_of, operations, telling_request};
use crate::{
    attempts::Attempts,
    elections::{Candidacy, Elections, Ending, Write},
};
use alloc::vec::Vec;
use quorate_causes::causes::FactKind;
use quorate_model::{
    consistency::{Guarantee, Verdict},
    protocol::consensus::{Payload, ServerId},
    trace::{Event, EventKind, OpAt, Operation, Outcome},
    util::{OrderBy, PartitionId},
};

pub(crate) fn all(elections: &Elections, verdicts: &[Verdict]) -> Vec<Fact> {
    let trace = elections.trace();
    let mut facts = checks::of_fates(trace, &elections.run.fates());
    checks::add(&mut facts, trace, verdicts);
    facts.extend(elections.winners().skip(1).last().and_then(|one| won(elections, one)));
    facts.order_by_key(Fact::rank);
    let ending = ending(elections);
    // A committed write that only stopped servers have is back as soon as a majority is.
    let comes_first = |fact: &Fact| match fact.point {
        Point::Overturned(..) | Point::Lost { .. } => true,
        Point::Stranded(_) | Point::Broken { rule: Guarantee::Converged, .. } => false,
        Point::Unanswered(_) => ending.is_none(),
        _ => fact.is_harm() && !ending.is_some_and(|it| it.is_harm()),
    };
    let (mut first, others): (Vec<Fact>, Vec<Fact>) = facts.into_iter().partition(comes_first);
    let fine = || super::fine(trace, telling_request(&elections.scenario, trace));
    first.push(ending.map_or_else(fine, |fact| Fact { is_ending: true, ..fact }));
    [first, others].concat()
}

/// The group that matters most, if the facts of the followed one don't say: that which ends without a leader, or stopped for longest.
pub(crate) fn worst_group(elections: &Elections) -> Option<PartitionId> {
    let groups = elections.groups();
    let worst = groups
        .iter()
        .rev()
        .max_by_key(|it| (it.leader(elections.end_ns()).is_none(), elections.stopped_ns(it)));
    worst.map(|group| group.partition)
}

/// `None` if the first leader simply serves the clients.
fn ending(elections: &Elections) -> Option<Fact> {
    let (trace, actor) = (elections.trace(), |id| elections.run.actor(id));
    let at = |at_ns, point, kind| Some(Fact::at_time(trace, at_ns, point, kind));
    let failover = Some(FactKind::Failover);
    match Ending::of(elections) {
        Ending::StaleRead(read) => {
            let rule = Guarantee::FreshReads;
            let point =
                checks::of_read(trace, read, rule).unwrap_or(Point::Broken { rule, request: Some(read) });
            Some(Fact::at(trace, end_of(trace, read), point, Some(FactKind::Broken(rule))))
        }
        Ending::Repeated(write) if elections.scenario.modes()[0].leader.is_idempotent => {
            at(write.committed_ns?, Point::Retried(write.op), None)
        }
        Ending::Repeated(write) => at(
            write.committed_ns?,
            Point::AppliedTwice(write.op),
            Some(FactKind::Broken(Guarantee::AppliedOnce)),
        ),
        Ending::NeverLed | Ending::NoMajority | Ending::Leaderless(_) => {
            Some(checks::no_leader(trace, |op| op.partition == elections.run.partition))
        }
        Ending::Refused(one) | Ending::HeldBack(one) => {
            let point = Point::Outvoted(actor(one.server), request_before(elections, one.at_ns));
            at(one.at_ns, point, failover.filter(|_| !elections.outages.is_empty()))
        }
        Ending::Stranded(write) => Some(uncommitted(elections, write)),
        Ending::Disturbed(outage, _) | Ending::Recovered(outage) => {
            let (to_ns, leader) = outage.end?;
            let winner = elections.winners().rfind(|one| one.server == leader && one.won_ns <= Some(to_ns));
            let resumed =
                || at(to_ns, Point::Resumed(actor(leader), request_before(elections, to_ns)), failover);
            winner.filter(|one| one.term != outage.term).and_then(|one| won(elections, one)).or_else(resumed)
        }
        Ending::Changed => {
            let (at_ns, _) = elections.changes().next_back()?;
            at(at_ns, Point::Members(None, request_before(elections, u64::MAX)), None)
        }
        Ending::CaughtUp(id, at_ns) => {
            at(at_ns, Point::CaughtUp(actor(id), request_before(elections, at_ns)), None)
        }
        Ending::Elected(_) if !trace.operations.is_empty() => None,
        Ending::HandedOver(one) | Ending::Duel(one) | Ending::Elected(one) => won(elections, one),
    }
}

fn won(elections: &Elections, &Candidacy { server, won_ns, .. }: &Candidacy) -> Option<Fact> {
    let event = leads(elections, server, won_ns?)?;
    let point =
        Point::Failover { node: elections.run.actor(server), request: request_before(elections, won_ns?) };
    Some(Fact::at(elections.trace(), event, point, Some(FactKind::Failover)))
}

/// The event with which a winner begins to lead.
fn leads(elections: &Elections, server: ServerId, won_ns: u64) -> Option<usize> {
    let is_it = |event: &Event| {
        event.at_ns >= won_ns
            && event.actor == elections.run.actor(server)
            && matches!(event.what, EventKind::Leads { .. })
    };
    elections.trace().events.iter().position(is_it)
}

/// The group's request that shows best what an event means: one that had failed or was waiting, or else the last write.
fn request_before(elections: &Elections, at_ns: u64) -> Option<OpAt> {
    let own = || operations(elections.trace()).filter(|(_, op)| op.partition == elections.run.partition);
    let is_hit = |op: &Operation| op.outcome != Outcome::Ok || op.end_ns > Some(at_ns);
    let before =
        own().filter(|(_, op)| op.start_ns < at_ns).max_by_key(|(_, op)| (is_hit(op), op.kind.is_write()));
    before.or_else(|| own().next()).map(|(at, _)| at)
}

/// It is certain once the leader has lost the entry, or else another one is committed in its place.
fn uncommitted(elections: &Elections, write: &Write) -> Fact {
    let (run, trace) = (&elections.run, elections.trace());
    let committed = run.committed.get(write.position.index as usize - 1);
    let winner = committed.and_then(|(_, entry)| match entry.payload {
        Payload::Command(command) if command.op != write.op => Some(command.op),
        _ => None,
    });
    let mut states = run.history(write.server).iter().filter(|(at_ns, _)| *at_ns > write.at_ns);
    let dropped_ns = states.find(|(_, state)| !state.log.has(write.position)).map(|(at_ns, _)| *at_ns);
    let is_overwritten = !run.state(write.server, trace.end_ns).log.has(write.position)
        || elections.was_overwritten_on_a_majority(write);
    let certain_ns = dropped_ns.max(committed.map(|(at_ns, _)| *at_ns)).filter(|_| is_overwritten);
    let (at_ns, winner) =
        (certain_ns.unwrap_or(trace.end_ns).max(write.at_ns), winner.filter(|_| is_overwritten));
    let has_failed = trace.operation(write.op).outcome != Outcome::Ok;
    let kind = if has_failed { FactKind::Unanswered } else { FactKind::Failover };
    let attempt = Attempts::new(trace).at(write.op, write.position.index, write.position.term);
    Fact::at_time(
        trace,
        at_ns,
        Point::Uncommitted { write: write.op, attempt, winner, is_overwritten },
        Some(kind),
    )
}
