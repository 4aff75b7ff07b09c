use super::{
    Trial,
    lag::{self, WorstLag},
    picture,
    real::Real,
    requests::{Fate, Request, requests},
    text,
};
use crate::{
    picture::Element,
    story::{Point, Stories, Story, narrator},
    text::Sheet,
    view::Headline,
};
use quorate_model::{
    consistency::{Guarantee, LossReason},
    metrics::Spans,
    real_systems::SystemConfig,
    results::Runner,
    scenario::{Edit, Scenario, key},
    search::cure::{Bench, Search},
    trace::{self, Actor, StorageKind, Trace},
    util::at_once,
};
use std::convert::Infallible;

/// The runs of a trial, with one system or with two.
pub struct Outcome {
    pub(super) trial: Trial,
    pub(super) scenario: Scenario,
    pub(super) runs: Vec<SystemRun>,
    /// The incident on real servers, if it was recorded and no other system is shown.
    pub(super) real: Option<Real>,
}

/// The run of one system.
pub(super) struct SystemRun {
    pub(super) system: SystemConfig,
    /// The cluster size that warnings assume, even if an incident uses only two servers.
    pub(super) servers: usize,
    pub(super) requests: Vec<Request>,
    pub(super) stories: Stories,
    pub(super) lag: Option<WorstLag>,
    /// Each entry is (leader's name, start of its leadership, end of its leadership), with times in ns.
    pub(super) leaders: Vec<(String, u64, u64)>,
}

fn story(scenario: &Scenario) -> Result<Story, String> {
    narrator::REPLICAS.tell(&Runner::new(scenario, 0)?.keeping_ids())
}

/// Judges runs by whether they keep every acknowledged write within reach.
struct Losses;

impl Bench for Losses {
    type Run = Story;
    type Stop = Infallible;

    fn run(&self, scenario: Scenario) -> impl Future<Output = Result<Option<Story>, Infallible>> {
        std::future::ready(Ok(story(&scenario).ok()))
    }

    fn is_cured(&self, run: &Story) -> bool {
        !self.has_harm(run) && run.facts.iter().all(|it| !matches!(it.point, Point::Stranded(_)))
    }

    fn has_harm(&self, run: &Story) -> bool {
        let is_loss =
            |point| matches!(point, Point::Lost { .. } | Point::Overturned(Guarantee::AcknowledgedKept, _));
        run.facts.iter().any(|it| is_loss(it.point))
    }

    fn successes(&self, run: &Story) -> u64 {
        run.trace().operations.iter().filter(|op| op.outcome == trace::Outcome::Ok).count() as u64
    }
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
            let story = story(&alone.scenario())?;
            let (trace, spans) = (story.trace(), story.evidence().spans);
            real = Real::new(&trial, trace);
            Ok(SystemRun {
                system: system.clone(),
                servers: trial.server_count(),
                requests: requests(trace),
                lag: lag::worst(trace, spans, system.system()),
                leaders: leaders(trace, spans, scenario.experiment().until_ns()),
                stories: Stories::alone(story, &narrator::REPLICAS),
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
    pub(super) fn remedy(&self) -> Option<SystemConfig> {
        let story = &self.runs.first().filter(|run| run.count(Fate::Lost) > 0)?.stories.main().scenario;
        let chosen = self.trial.chosen.waiting_for_a_follower()?;
        let [_, settings] = chosen.address();
        let lines = story.experiment().script_lines().iter().enumerate().rev();
        let faults = lines.filter(|(_, line)| line.verb.request_options().is_none());
        let calm = story.with_edits(&faults.map(|(at, _)| Edit::RemoveLine(at)).collect::<Vec<_>>()).ok()?;
        let (search, change) =
            (Search { bench: &Losses, story, calm: &calm }, [Edit::set(key::SET, settings)]);
        at_once(async |_| {
            search.helps(&change).await.ok()??;
            search.holds(&change, Vec::new()).await.ok()?.map(|_| chosen)
        })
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
    pub(super) fn has(&self, is_it: impl Fn(Point) -> bool) -> bool {
        self.stories.main().facts.iter().any(|fact| is_it(fact.point))
    }

    /// True if a write was lost although other servers had it, so that waiting for them wouldn't have helped.
    pub(super) fn loses_all_copies(&self) -> bool {
        let story = self.stories.main();
        self.has(|point| {
            let Point::Lost { write, why, .. } = point else { return false };
            story.trace().keeps != StorageKind::Log
                || why == LossReason::NobodyHas && story.evidence().spans.replicated_ns(write).is_some()
        })
    }

    /// True if several clients wrote the same key, so that one may have overwritten another.
    pub(super) fn has_shared_keys(&self) -> bool {
        let writes = || self.stories.main().trace().operations.iter().filter(|op| op.kind.is_write());
        writes().any(|one| writes().any(|other| one.key == other.key && one.client != other.client))
    }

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

fn leaders(trace: &Trace, spans: &Spans, until_ns: u64) -> Vec<(String, u64, u64)> {
    let nodes = spans.leads.all().iter().filter(|span| matches!(trace.actor(span.actor), Actor::Node(_)));
    nodes.map(|span| (trace.name(span.actor), span.from_ns, span.to_ns.min(until_ns))).collect()
}
