//! The observers of the views with messages.

use super::{Observation, Observer, Plays, record::Record};
use crate::causes::{Fact, FactKind, Subject};
use alloc::{string::String, vec::Vec};
use quorate_model::{
    consistency::{self, Fates, Guarantee, Merges},
    metrics::{LAG_WARNING_NS, Lag, Leadership},
    results::Runner,
    scenario::Scenario,
    search,
    trace::{Actor, Event, EventKind, StorageKind, Trace},
    util::distinct,
};

/// One leader, or none.
pub static TIMELINE: Observer = Observer {
    lanes: Scenario::alike_modes,
    observe: timeline,
    plays: Plays::Messages,
    faults: LOSS,
    cures: rules,
};
pub static LEADERS: Observer =
    Observer { lanes: |_| 1, observe: leaders, plays: Plays::Messages, faults: LOSS, cures: rules };
pub static RAFT: Observer =
    Observer { lanes: |_| 1, observe: raft, plays: Plays::Messages, faults: LOSS, cures: rules };

const LOSS: &[(&str, &str)] = &[("loss", "0")];

fn rules(scenario: &Scenario) -> Vec<(&'static str, String)> {
    search::rule_values(scenario).into_iter().map(|change| (change.key, change.value)).collect()
}

fn timeline(scenario: &Scenario, mode: usize) -> Option<Observation> {
    let scenario = &(mode < scenario.modes().len()).then(|| scenario.only_mode(mode))?;
    let runner = Runner::new(scenario, 0).ok()?;
    let mut trace = runner.with_replicas().ok()?;
    runner.name(&mut trace);
    let mut record = Record::new(scenario, &trace)?;
    add_fates(&mut record, &trace, &consistency::fates(&trace));
    record.add_verdicts(&consistency::all(&trace));
    if trace.keeps == StorageKind::Log && !trace.has_pipeline {
        add_leadership(&mut record, &trace);
        add_lag(&mut record, &trace);
    }
    let observation = record.finish(3);
    Some(Observation { trace: Some(trace), ..observation })
}

fn add_fates(record: &mut Record<'_>, trace: &Trace, fates: &Fates) {
    for lost in &fates.lost {
        record.add_request(FactKind::Lost, lost.op, lost.at_ns.max(lost.acknowledged_ns.unwrap_or(0)));
    }
    for op in &fates.unreachable {
        record.add_request(FactKind::Stranded, *op, trace.end_ns);
    }
}

/// Looks at the partitions that clients use, or else at all that have a leader.
fn add_leadership(record: &mut Record<'_>, trace: &Trace) {
    let leads = || trace.events.iter().filter(|event| matches!(event.what, EventKind::Leads { .. }));
    let mut partitions = distinct(trace.operations.iter().map(|op| op.partition));
    if partitions.is_empty() {
        partitions = distinct(leads().filter_map(|event| event.what.partition()));
    }
    let (mut unled_ns, mut is_unled) = (0, false);
    for partition in partitions {
        let leadership = Leadership::of(trace, partition);
        is_unled |= leadership.leaders().at(trace.end_ns) == 0;
        let gaps = leadership.unled().into_iter().filter(|gap| gap.to_ns < trace.end_ns);
        unled_ns = gaps.map(|gap| gap.to_ns - gap.from_ns).sum::<u64>().max(unled_ns);
    }
    if is_unled {
        record.add_at_end(FactKind::NoLeader);
    }
    // A leader that comes back replaces nobody.
    let first =
        |event: &Event| leads().find(|it| it.at_ns == 0 && it.what.partition() == event.what.partition());
    if leads().any(|event| first(event).is_none_or(|first| first.actor != event.actor)) {
        record.add_failover(unled_ns);
    }
}

fn add_lag(record: &mut Record<'_>, trace: &Trace) {
    if trace.end_ns < LAG_WARNING_NS {
        return;
    }
    for lag in Lag::of_followers(trace) {
        let (follower, lag_ns) = (trace.actor(lag.follower()), lag.max_lag_ns(0, trace.end_ns));
        if let (Actor::Node(id), LAG_WARNING_NS..) = (follower, lag_ns) {
            record.add(Fact {
                subject: Subject::Node(id),
                ..Fact::of_run(FactKind::Behind, trace.end_ns, lag_ns)
            });
        }
    }
}

fn leaders(scenario: &Scenario, _: usize) -> Option<Observation> {
    let trace = &Runner::new(scenario, 0).ok()?.with_several_leaders().ok()?;
    let (mut record, merges) = (Record::new(scenario, trace)?, Merges::new(trace));
    if let Some(halt) = trace.events.iter().find(|event| matches!(event.what, EventKind::Halted(_))) {
        record.add(Fact::of_run(FactKind::Halted, halt.at_ns, 1));
    }
    if Merges::double_claim(trace).is_some() {
        record.add_at_end(FactKind::ClaimedTwice);
    }
    // Whether a write stays lost is only known once every leader has merged.
    for op in distinct(merges.losses(trace).into_iter().map(|(version, _)| trace.versions.get(version).op)) {
        record.add_request(FactKind::Lost, op, trace.end_ns);
    }
    for op in distinct(merges.stranded(trace).into_iter().map(|version| trace.versions.get(version).op)) {
        record.add_request(FactKind::Stranded, op, trace.end_ns);
    }
    let verdicts = merges.verdicts(trace);
    record.add_verdicts(&verdicts);
    if verdicts.iter().any(|verdict| verdict.rule == Guarantee::Converged && verdict.is_ok().is_none()) {
        record.add_at_end(FactKind::Unsettled);
    }
    Some(Observation { trace: Some(trace.clone()), ..record.finish(4) })
}

fn raft(scenario: &Scenario, _: usize) -> Option<Observation> {
    let run = Runner::new(scenario, 0).ok()?.with_elections().ok()?;
    let mut record = Record::new(scenario, &run.trace)?;
    add_fates(&mut record, &run.trace, &run.fates());
    record.add_verdicts(&run.verdicts());
    let outages = run.outages();
    let was_led = run.trace.events.iter().any(|event| matches!(event.what, EventKind::Leads { .. }));
    if !was_led || outages.last().is_some_and(|outage| outage.end.is_none()) {
        record.add_at_end(FactKind::NoLeader);
    }
    let gaps_ns = outages.iter().filter_map(|outage| Some(outage.end?.0 - outage.from_ns));
    if let Some(unled_ns) = gaps_ns.reduce(|sum, ns| sum + ns) {
        record.add_failover(unled_ns);
    }
    let observation = record.finish(8);
    Some(Observation { trace: Some(run.trace), ..observation })
}
