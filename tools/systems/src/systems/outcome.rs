use super::{
    Trial,
    lag::{self, WorstLag},
    picture,
    real::Real,
    requests::{Fate, Request, requests},
    text,
};
use crate::{picture::Element, text::Sheet, view::Headline};
use quorate_model::{
    consistency::{self, Guarantee, LossReason, Untested},
    metrics::Spans,
    real_systems::Chosen,
    results::{Simulation, overturned},
    scenario::Scenario,
    trace::{Actor, DropReason, EventKind, Keeps, Trace},
};

/// The runs of a trial, with one system or with two.
#[derive(Clone, Debug)]
pub struct Outcome {
    pub(super) trial: Trial,
    pub(super) scenario: Scenario,
    pub(super) runs: Vec<SystemRun>,
    /// The incident on real servers, if it was recorded and no other system is shown.
    pub(super) real: Option<Real>,
}

/// The run of one system.
#[derive(Clone, Debug)]
#[expect(clippy::struct_excessive_bools, reason = "each is an independent finding")]
pub(super) struct SystemRun {
    pub(super) system: Chosen,
    pub(super) requests: Vec<Request>,
    /// True if the leader had stopped waiting for its followers when it acknowledged a write that was later lost.
    pub(super) stopped_waiting: bool,
    /// The reason why writes were lost, if there is a simple one.
    pub(super) loss: Option<Loss>,
    /// True if a leader logged a retried write twice.
    pub(super) has_duplicates: bool,
    /// True if several clients wrote the same key, so that one may have overwritten another.
    pub(super) has_shared_keys: bool,
    /// True if an acknowledged write was replaced by a client that had not seen it, as with last write wins.
    pub(super) has_discarded_write: bool,
    /// The guarantees that hold in this run of an old link, but fail in the corrected simulation.
    pub(super) overturned: Vec<Guarantee>,
    pub(super) lag: Option<WorstLag>,
    /// Each entry is (leader's name, start of its leadership, end of its leadership), with times in ns.
    pub(super) leaders: Vec<(String, u64, u64)>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Loss {
    /// The writes were only in memory when their servers stopped.
    UnflushedEverywhere,
    /// The writes were only in the leader's memory when it stopped.
    Unflushed,
    /// A follower without the writes took over.
    Unreplicated,
    /// An earlier write had a later timestamp.
    ClockSkew,
    /// The replicas purged a deletion before all of them had it.
    PurgedTombstone,
}

impl Outcome {
    /// Runs the simulation. The error is a sentence for the reader.
    pub fn new(trial: Trial) -> Result<Outcome, String> {
        let scenario = trial.scenario();
        let systems = [Some(&trial.chosen), trial.other.as_ref()];
        let mut real = None;
        let runs = systems.into_iter().flatten().map(|system| {
            // Simulate each system separately, because each also has its own cluster and its own kind of client.
            let alone = Trial { chosen: system.clone(), other: None, ..trial.clone() };
            let simulation = Simulation::new(&alone.scenario(), 0)?;
            let spans = Spans::new(simulation.trace());
            real = Real::new(&trial, simulation.trace());
            Ok(SystemRun {
                overturned: overturned_guarantees(&alone, simulation.trace()),
                loss: loss(simulation.trace()),
                has_duplicates: has_duplicates(simulation.trace()),
                has_shared_keys: has_shared_keys(simulation.trace()),
                has_discarded_write: has_discarded_write(simulation.trace()),
                system: system.clone(),
                requests: requests(simulation.trace()),
                stopped_waiting: stopped_waiting(simulation.trace()),
                lag: lag::worst(simulation.trace(), &spans, system.system()),
                leaders: leaders(simulation.trace(), &spans, scenario.experiment().until_ns()),
            })
        });
        let runs = runs.collect::<Result<_, String>>()?;
        Ok(Outcome { trial, scenario, runs, real })
    }

    /// The scenario, for opening in the playground.
    pub const fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    /// Suggests settings that make writes wait for a follower. `None` unless this run lost writes and those settings would have
    /// prevented the loss.
    pub(super) fn remedy(&self) -> Option<Chosen> {
        self.runs.first().filter(|run| run.loss.is_some())?;
        let chosen = self.trial.chosen.waiting_for_a_follower()?;
        let safer = Outcome::new(Trial { chosen: chosen.clone(), other: None, ..self.trial.clone() }).ok()?;
        safer
            .runs
            .iter()
            .all(|run| {
                run.count(Fate::Lost) + run.count(Fate::Unreachable) == 0
                    && !run.overturned.contains(&Guarantee::AcknowledgedKept)
            })
            .then_some(chosen)
    }

    pub fn headline(&self) -> Headline {
        text::headline(self)
    }

    /// A picture with one mark per request, `width` pixels wide.
    pub fn picture(&self, width: f64) -> Element {
        picture::draw(self, width)
    }

    /// Every request with its time and outcome.
    pub fn table(&self) -> Sheet {
        text::table(self)
    }
}

impl SystemRun {
    pub(super) fn count(&self, fate: Fate) -> usize {
        self.requests.iter().filter(|request| request.fate == fate && request.is_write).count()
    }

    pub(super) fn last_write(&self) -> Option<&Request> {
        self.requests.iter().rfind(|request| request.is_write)
    }

    pub(super) fn writes(&self) -> usize {
        self.requests.iter().filter(|request| request.is_write).count()
    }
}

fn overturned_guarantees(trial: &Trial, trace: &Trace) -> Vec<Guarantee> {
    if trial.is_current() {
        return Vec::new();
    }
    let judge = |scenario: &Scenario| Some(consistency::all(Simulation::new(scenario, 0).ok()?.trace()));
    let verdicts = overturned(consistency::all(trace), (&trial.scenario(), 0), &judge).into_iter();
    verdicts.filter(|it| it.untested == Some(Untested::OlderBehaviour)).map(|it| it.rule).collect()
}

fn loss(trace: &Trace) -> Option<Loss> {
    let lost = consistency::lost(trace);
    let was_received =
        |what| matches!(what, EventKind::Received { op, .. } if lost.iter().any(|lost| lost.op == op));
    if lost.is_empty() {
        return None;
    }
    if lost.iter().all(|lost| matches!(lost.why, LossReason::Replaced { has_later_clock: true, .. })) {
        return Some(Loss::ClockSkew);
    }
    let has_purge = trace
        .events
        .iter()
        .any(|event| matches!(event.what, EventKind::Dropped { why: DropReason::Purged, .. }));
    if has_purge && lost.iter().all(|lost| matches!(lost.why, LossReason::Replaced { .. })) {
        return Some(Loss::PurgedTombstone);
    }
    let was_copied = trace.keeps != Keeps::Log || trace.events.iter().any(|event| was_received(event.what));
    let was_in_memory = lost.iter().all(|lost| lost.why == LossReason::NobodyHas);
    match (was_in_memory, was_copied) {
        (true, true) => Some(Loss::UnflushedEverywhere),
        (true, false) => Some(Loss::Unflushed),
        (false, false) => Some(Loss::Unreplicated),
        (false, true) => None,
    }
}

fn stopped_waiting(trace: &Trace) -> bool {
    let stop = trace.events.iter().find(|event| matches!(event.what, EventKind::StopsWaiting(_)));
    stop.is_some_and(|stop| {
        consistency::lost(trace).iter().any(|lost| lost.acknowledged_ns >= Some(stop.at_ns))
    })
}

fn has_duplicates(trace: &Trace) -> bool {
    let logged = trace.events.iter().filter_map(|event| match event.what {
        EventKind::Accepted { op, epoch, position, .. } => Some(((op, epoch), position)),
        _ => None,
    });
    let logged: Vec<_> = logged.collect();
    !trace.has_pipeline
        && logged.iter().any(|one| logged.iter().any(|other| one.0 == other.0 && one.1 != other.1))
}

fn has_shared_keys(trace: &Trace) -> bool {
    let writes = || trace.operations.iter().filter(|op| op.kind.is_write());
    writes().any(|one| writes().any(|other| one.key == other.key && one.client != other.client))
}

fn has_discarded_write(trace: &Trace) -> bool {
    trace.keeps == Keeps::Versions
        && has_shared_keys(trace)
        && consistency::all(trace)
            .iter()
            .any(|verdict| verdict.rule == Guarantee::SeenFirst && verdict.violation().is_some())
}

fn leaders(trace: &Trace, spans: &Spans, until_ns: u64) -> Vec<(String, u64, u64)> {
    let nodes = spans.leads.all().iter().filter(|span| matches!(trace.actor(span.actor), Actor::Node(_)));
    nodes.map(|span| (trace.name(span.actor), span.from_ns, span.to_ns.min(until_ns))).collect()
}
