//! The observers of the views with messages. The search for causes compares runs by the same facts that stories are about.
//!
//! ```
//! use quorate_causes::causes::{self, FactKind};
//! use quorate_model::{scenario::parse, util::at_once};
//!
//! let scenario = parse("v=1&s=crash-modes&modes=1").scenario;
//! let findings = at_once(async |pace| causes::investigate(&quorate_story::TIMELINE, &scenario, None, pace).await);
//! assert_eq!(findings.claims[0].fact.kind, FactKind::Lost);
//! assert!(!findings.claims[0].scenario.address().contains("kill"));
//! ```

use crate::{Fact, Point, facts, leaders::Leaders};
use alloc::vec::Vec;
use quorate_causes::causes::{
    FactKind, HOT_SPOTS, MOVING, Observation, Observer, PAYMENTS, RACKS, Record, Subject,
};
use quorate_model::{
    consistency::Judged,
    results::{ConsensusRun, Simulation},
    scenario::{Pane, Scenario},
    trace::{Actor, StorageKind, Trace},
};

/// One leader, or none.
pub static TIMELINE: Observer = Observer::of_messages(Scenario::alike_modes, timeline);
pub static LEADERS: Observer = Observer::of_messages(|_| 1, leaders);
pub static RAFT: Observer = Observer::of_messages(|_| 1, raft);

/// Finds any observer that an expectation may need, and so links every simulator.
pub fn observer_of(pane: Pane) -> Option<&'static Observer> {
    let observers = [
        (Pane::Time, &TIMELINE),
        (Pane::Leaders, &LEADERS),
        (Pane::Raft, &RAFT),
        (Pane::Racks, &RACKS),
        (Pane::Load, &HOT_SPOTS),
        (Pane::Moving, &MOVING),
        (Pane::Commit, &PAYMENTS),
    ];
    observers.iter().find(|it| it.0 == pane).map(|it| it.1)
}

fn timeline(scenario: &Scenario, mode: usize) -> Option<Observation> {
    let scenario = &(mode < scenario.modes().len()).then(|| scenario.only_mode(mode))?;
    let run = Simulation::new(scenario, 0).ok()?.named(scenario.now());
    let (trace, judged) = (run.trace(), Judged::of(run.trace()));
    let mut record = Record::new(scenario, trace, &judged.verdicts)?;
    let found = facts::replicas::all(&run, &judged);
    add(&mut record, trace, &found, &|| facts::replicas::unled_ns(trace));
    let mut seen = record.finish(3);
    seen.trace = Some(run.into_trace());
    Some(seen)
}

fn leaders(scenario: &Scenario, _: usize) -> Option<Observation> {
    let run = Leaders::new(scenario.clone()).ok()?;
    let mut record = Record::new(scenario, run.trace(), &run.verdicts)?;
    add(&mut record, run.trace(), &facts::leaders::found(&run), &|| 0);
    let mut seen = record.finish(4);
    seen.trace = Some(run.trace().clone());
    Some(seen)
}

fn raft(scenario: &Scenario, _: usize) -> Option<Observation> {
    let run = ConsensusRun::new(scenario, None).ok()?;
    let (verdicts, outages) = (run.verdicts(), run.outages());
    let mut record = Record::new(scenario, &run.trace, &verdicts)?;
    let unled_ns = || outages.iter().filter_map(|outage| Some(outage.end?.0 - outage.from_ns)).sum();
    add(&mut record, &run.trace, &facts::elections::found(&run, &outages, &verdicts), &unled_ns);
    let mut seen = record.finish(8);
    seen.trace = Some(run.trace);
    Some(seen)
}

/// `unled_ns` is the time that failovers have left the cluster without a leader.
fn add(record: &mut Record<'_>, trace: &Trace, facts: &[Fact], unled_ns: &dyn Fn() -> u64) {
    let mut added = Vec::new();
    for fact in facts {
        let (Some(kind), request) = (fact.kind, fact.point.requests().next()) else { continue };
        // Whether a write stays lost, or a claim stays double, is only known once every leader has merged.
        let certain_ns = if trace.keeps == StorageKind::Changes { trace.end_ns } else { fact.at_ns };
        match (kind, fact.point, request) {
            (FactKind::Unanswered, _, Some(op)) => {
                record.add_request(kind, op, trace.operation(op).end_ns.unwrap_or(trace.end_ns));
            }
            (FactKind::Lost | FactKind::Stranded, _, Some(op)) if !added.contains(&(kind, op)) => {
                added.push((kind, op));
                record.add_request(kind, op, certain_ns);
            }
            (FactKind::Lost | FactKind::Stranded, ..) => {}
            (FactKind::Broken(rule), Point::StaleRead { read, .. }, _) => {
                record.add_violation(rule, Some(read), fact.at_ns);
            }
            (FactKind::Broken(rule), ..) => record.add_violation(rule, request, fact.at_ns),
            (FactKind::Failover, ..) => record.add_failover(unled_ns()),
            (_, Point::Lagging { node, lag_ns }, _) if let Actor::Node(id) = trace.actor(node) => {
                record.add(kind, Subject::Node(id), fact.at_ns, lag_ns);
            }
            (FactKind::Halted, ..) => record.add(kind, Subject::Run, fact.at_ns, 1),
            _ => record.add(kind, Subject::Run, certain_ns, 1),
        }
    }
}
