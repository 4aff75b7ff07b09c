//! The story of a run: the one fact that matters, and the steps that lead to it.
//!
//! A run has one [`Point`]. Each step is a [`Beat`], and the beats that fit become [`Row`]s, which add the state of each node.
//!
//! It is the only finder of such facts: the search for causes gets them through [`TIMELINE`] and the other observers. It has no words
//! and no layout.
#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

mod attempts;
mod beat;
mod copies;
mod dependence;
pub mod elections;
pub mod evidence;
mod facts;
mod followed;
mod holdings;
pub mod leaders;
mod marking;
mod observers;
pub mod plot;
mod reasons;
mod rows;
mod sequel;
mod surroundings;

pub use attempts::Attempt;
pub use beat::{Beat, BeatKind, Switch, Weight, Witness};
pub use facts::{Fact, Interest, Point, failed};
pub use holdings::NodeState;
pub use observers::{LEADERS, RAFT, TIMELINE, observer_of};
pub use rows::{Pins, Row};

use alloc::{rc::Rc, vec::Vec};
use core::cell::OnceCell;
use elections::Elections;
use evidence::Evidence;
use leaders::Leaders;
use quorate_causes::causes::{FactKind, Question, requests};
use quorate_model::{
    consistency::{Guarantee, Judged, Verdict},
    metrics::Spans,
    results::Simulation,
    scenario::{Edit, Scenario, ScriptLine, Text},
    trace::{OpAt, TextAt, Trace, journal::Journal},
    util::{OrderBy, PartitionId},
};

#[derive(Clone)]
pub struct Story {
    /// The setup that ran, by itself.
    pub scenario: Scenario,
    run: Source,
    pub verdicts: Vec<Verdict>,
    /// The script as it was played, with nodes in place of roles.
    pub script: Vec<ScriptLine>,
    /// The requests of the script, each with the index of its line.
    requests: Vec<(OpAt, usize)>,
    /// Everything that the story could be about, what matters most first.
    pub facts: Vec<Fact>,
    pub fact: Fact,
    pub interest: Interest,
    /// The key whose values the story follows. `None` in a run without requests.
    pub key: Option<TextAt>,
    pub partition: PartitionId,
    /// A drag only changes the headline, so these wait until somebody asks.
    spans: OnceCell<Spans>,
    attempts: OnceCell<attempts::Attempts>,
    beats: OnceCell<Vec<Beat>>,
    /// `None` if no headline of this run blames a setting.
    rerun: Option<dependence::Rerun>,
    dependence: dependence::Known,
}

/// Each has a constructor of its own, so that a view doesn't download the others' simulators.
#[derive(Clone)]
enum Source {
    Replicas(Rc<Simulation>),
    Leaders(Rc<Leaders>),
    Elections(Rc<Elections>),
}

fn facts_of(run: &Simulation) -> Vec<Fact> {
    facts::replicas::all(run, &Judged::of(run.trace()))
}

impl Story {
    /// The story of a setup with one leader, or with none.
    pub fn of_replicas(scenario: &Scenario, setup: usize, run: Simulation, judged: Judged) -> Story {
        let rerun = |other: &Scenario| Some(facts_of(&Simulation::new(other, 0).ok()?));
        Story::of_simulation((scenario, setup), run, judged, rerun)
    }

    /// Like [`of_replicas`](Self::of_replicas), for a run of [`Simulation::with_one_leader`].
    pub fn of_one_leader(scenario: &Scenario, run: Simulation) -> Story {
        let judged = Judged::of(run.trace());
        let rerun = |other: &Scenario| Some(facts_of(&Simulation::with_one_leader(other).ok()?));
        Story::of_simulation((scenario, 0), run, judged, rerun)
    }

    fn of_simulation(
        setup: (&Scenario, usize),
        run: Simulation,
        judged: Judged,
        rerun: dependence::Rerun,
    ) -> Story {
        let facts = facts::replicas::all(&run, &judged);
        Story {
            rerun: Some(rerun),
            ..Story::new(setup, Source::Replicas(Rc::new(run)), judged.verdicts, facts)
        }
    }

    pub fn of_leaders(run: &Rc<Leaders>) -> Story {
        Story::new(
            (&run.scenario, 0),
            Source::Leaders(run.clone()),
            run.verdicts.clone(),
            facts::leaders::all(run),
        )
    }

    /// Elected servers have their logs recorded for one group only. If the fact is in another, the same run is repeated for that.
    pub fn of_elections(elections: &Rc<Elections>) -> Story {
        let story = Story::of_followed_group(elections.clone());
        let is_about_leaders = story.interest == Interest::Rank && !story.fact.is_harm();
        let worst = facts::elections::worst_group(elections)
            .filter(|it| is_about_leaders && *it != elections.run.partition);
        let partition = worst.unwrap_or(story.partition);
        let repeated = || {
            let (trace, script) = (story.trace(), story.script.iter().map(ScriptLine::line));
            let key = trace.texts.get(trace.operations.iter().find(|op| op.partition == partition)?.key);
            let edits =
                [Edit::set("do", script.collect::<Vec<_>>().join("_")), Edit::set("pick", Text::escape(key))];
            let again = Elections::new(&elections.scenario.edited_together(&edits).ok()?).ok()?;
            (again.trace().operations == trace.operations).then(|| Story::of_followed_group(Rc::new(again)))
        };
        (partition != elections.run.partition).then(repeated).flatten().unwrap_or(story)
    }

    fn of_followed_group(elections: Rc<Elections>) -> Story {
        let mut verdicts = elections.run.verdicts();
        for verdict in &mut verdicts {
            let overturned =
                elections.verdicts.iter().find(|it| it.rule == verdict.rule && it.is_ok().is_none());
            *verdict = overturned.unwrap_or(verdict).clone();
        }
        let (facts, scenario) = (facts::elections::all(&elections, &verdicts), elections.scenario.clone());
        Story::new((&scenario, 0), Source::Elections(elections), verdicts, facts)
    }

    fn new(
        (whole, setup): (&Scenario, usize),
        run: Source,
        verdicts: Vec<Verdict>,
        facts: Vec<Fact>,
    ) -> Story {
        let fact = Fact { point: Point::Fine(None), kind: None, at_ns: 0, event: 0, is_ending: false };
        let mut story = Story {
            scenario: whole.only_mode(setup),
            run,
            verdicts,
            script: Vec::new(),
            requests: Vec::new(),
            facts,
            fact,
            interest: Interest::Rank,
            key: None,
            partition: PartitionId(1),
            spans: OnceCell::new(),
            attempts: OnceCell::new(),
            beats: OnceCell::new(),
            rerun: None,
            dependence: dependence::Known::default(),
        };
        story.script = story.scenario.experiment().script_in(story.trace()).into_owned();
        story.requests =
            requests(&story.scenario, story.trace()).into_iter().map(|(op, line, _)| (op, line)).collect();
        let (fact, interest) = facts::choose(&story, whole, setup, matches!(story.run, Source::Replicas(_)));
        Story { interest, ..story }.about(fact)
    }

    /// The story of the same run, about another of its facts.
    #[must_use]
    pub fn about(self, fact: Fact) -> Story {
        let (trace, followed) = (self.trace(), self.elections().map(|it| it.run.partition));
        let first =
            followed.or(trace.groups.first().map(|(partition, _)| *partition)).unwrap_or(PartitionId(1));
        let request = fact.point.requests().next().map(|op| trace.operation(op));
        let (key, partition) = request.map_or((None, first), |op| (Some(op.key), op.partition));
        let of_event = trace
            .events
            .get(fact.event)
            .filter(|_| matches!(fact.point, Point::Failover { .. } | Point::Resumed(..)));
        let partition = of_event.and_then(|event| event.what.partition()).unwrap_or(partition);
        let mut story = Story { fact, key, partition, beats: OnceCell::new(), ..self };
        if let Point::Unanswered(write) = fact.point
            && story.is_saved(write)
        {
            story.fact = Fact { point: Point::SavedAnyway { write, read: None }, is_ending: false, ..fact };
        }
        story
    }

    /// The same run, for the values of another key. It has no beats of its own.
    #[must_use]
    pub fn following(&self, op: OpAt) -> Story {
        let op = self.trace().operation(op);
        Story {
            scenario: self.scenario.clone(),
            run: self.run.clone(),
            verdicts: Vec::new(),
            script: Vec::new(),
            requests: Vec::new(),
            facts: Vec::new(),
            key: Some(op.key),
            partition: op.partition,
            spans: OnceCell::new(),
            attempts: self.attempts.clone(),
            beats: OnceCell::new(),
            dependence: dependence::Known::default(),
            ..*self
        }
    }

    /// The story about the first of these kinds of fact that the run has. It stays as it is if there is none.
    #[must_use]
    pub fn asked(self, kinds: &[FactKind]) -> Story {
        match kinds.iter().find_map(|kind| facts::of_kind(&self, *kind)) {
            Some(fact) => Story { interest: Interest::Asked, ..self }.about(fact),
            None => self,
        }
    }

    /// The story of another setup's main request in this setup. It is this story, if that has no such request.
    #[must_use]
    pub fn next_to(&self, other: &Story) -> Story {
        let request = match other.fact.point {
            Point::StaleRead { read, .. } => Some(read),
            point => point.requests().next().filter(|_| !point.is_about_nodes()),
        };
        let line = request.and_then(|op| other.script.get(other.line_of(op)?));
        let own = line.and_then(|line| self.request_of(self.script.iter().position(|own| own == line)?));
        match own.filter(|_| !self.fact.is_harm()) {
            Some(op) => Story { interest: Interest::Followed, ..self.clone() }.about(facts::about(self, op)),
            None => self.clone(),
        }
    }

    pub fn trace(&self) -> &Trace {
        match &self.run {
            Source::Replicas(run) => run.trace(),
            Source::Leaders(run) => run.trace(),
            Source::Elections(elections) => elections.trace(),
        }
    }

    pub fn journal(&self) -> &Journal {
        match &self.run {
            Source::Replicas(run) => run.journal(),
            Source::Leaders(run) => run.journal(),
            Source::Elections(elections) => elections.run.journal(),
        }
    }

    pub fn elections(&self) -> Option<&Elections> {
        if let Source::Elections(elections) = &self.run { Some(elections) } else { None }
    }

    pub fn leaders(&self) -> Option<&Leaders> {
        if let Source::Leaders(run) = &self.run { Some(run) } else { None }
    }

    pub fn evidence(&self) -> Evidence<'_> {
        Evidence { trace: self.trace(), spans: self.spans.get_or_init(|| Spans::new(self.trace())) }
    }

    /// True if the run has tested a guarantee, and kept it.
    pub fn passes(&self, rule: Guarantee) -> bool {
        self.verdicts.iter().any(|it| it.rule == rule && it.untested.is_none() && it.is_ok() == Some(true))
    }

    /// The index of a request's line. `None` for a generated request.
    pub fn line_of(&self, op: OpAt) -> Option<usize> {
        self.requests.iter().find(|(other, _)| *other == op).map(|(_, line)| *line)
    }

    pub fn request_of(&self, line: usize) -> Option<OpAt> {
        self.requests.iter().find(|(_, other)| *other == line).map(|(op, _)| *op)
    }

    /// Asks for the causes of the fact, in this setup.
    pub fn question(&self, lane: usize) -> Question {
        let line = self.fact.point.requests().next().and_then(|op| self.line_of(op));
        let request = line.and_then(|at| self.scenario.experiment().script().get(at)).cloned();
        Question {
            lane,
            kind: self.fact.kind,
            request,
            is_only: self.interest == Interest::Followed,
            before: None,
        }
    }

    /// All beats, in order. Exactly one has the weight [`Weight::Fact`].
    pub fn beats(&self) -> &[Beat] {
        self.beats.get_or_init(|| {
            let mut beats = followed::beats(self);
            beats.extend(surroundings::beats(self));
            self.fact.mark(self.trace(), &mut beats);
            for beat in &mut beats {
                if let BeatKind::Request(op) | BeatKind::Sends(op) = beat.kind {
                    beat.lines.extend(self.line_of(op));
                }
                if beat.witnesses.is_empty() && !matches!(beat.kind, BeatKind::Given(_) | BeatKind::Says(_)) {
                    beat.witnesses
                        .extend(Witness::of(self.trace(), beat.event).filter(|it| it.at_ns == beat.at_ns));
                }
            }
            beats.order_by_key(|beat| (!matches!(beat.kind, BeatKind::Given(_)), beat.at_ns, beat.event));
            followed::move_to_clients(self, &mut beats);
            beats
        })
    }
}
