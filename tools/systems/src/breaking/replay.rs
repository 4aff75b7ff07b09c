//! One run, checked against one guarantee, and its diagram.

use super::story::{self, Step};
use crate::{
    picture::Element,
    timeline::{self, Lane, StepMark, View},
    tool::tags::tag,
};
use quorate_model::{
    consistency::{Finding, Violation},
    metrics::Spans,
    scenario::Scenario,
    search::{Property, Question},
    trace::{EventKind, Trace},
};

pub(super) struct Replay {
    pub(super) scenario: Scenario,
    pub(super) trace: Trace,
    pub(super) spans: Spans,
    pub(super) property: Property,
    pub(super) finding: Finding,
    /// The check's own explanation of its finding.
    pub(super) verdict: String,
    pub(super) steps: Vec<Step>,
}

/// The width of a picture on a phone.
const NARROW: f64 = 350.0;

impl Replay {
    pub(super) fn new(question: &Question, scenario: Scenario) -> Result<Self, String> {
        let (trace, finding, verdict) = question.judge(&scenario)?;
        let (spans, property) = (Spans::new(&trace), question.property);
        let mut replay = Replay { scenario, trace, spans, property, finding, verdict, steps: Vec::new() };
        replay.steps = story::tell(&replay);
        Ok(replay)
    }

    pub(super) const fn violation(&self) -> Option<Violation> {
        if let Finding::Violated(violation) = self.finding { Some(violation) } else { None }
    }

    pub(super) fn link(&self) -> String {
        format!("../play/#{}", self.scenario.params())
    }

    pub(super) fn lane(&self) -> Lane<'_> {
        let sentences: Vec<&str> = self.steps.iter().map(|step| step.sentence.as_str()).collect();
        let (title, subtitle) = ("Messages over time".into(), sentences.join(" "));
        Lane::new((title, subtitle), &self.trace, &self.spans)
    }

    /// The part of the run in which the story happens, in nanoseconds.
    pub(super) fn window(&self) -> (u64, u64) {
        let starts = self.steps.iter().map(|step| step.start_ns);
        let first_ns = starts.filter(|ns| *ns > 0).min().unwrap_or(0);
        let last_ns = self.violation().map_or(self.trace.end_ns, |violation| violation.at_ns);
        let margin_ns = (last_ns.saturating_sub(first_ns) / 6).max(1_000_000);
        let to_ns = (last_ns + margin_ns).next_multiple_of(1_000_000).min(self.trace.end_ns);
        (if first_ns > 3 * margin_ns { first_ns - margin_ns } else { 0 }, to_ns)
    }

    /// Draws the run twice, for wide screens and for phones, and marks it with the step numbers.
    pub(super) fn picture(&self, (from_ns, to_ns): (u64, u64), size: (f64, f64), steps: &[Step]) -> Element {
        let label = self.violation().map(|_| match self.property {
            Property::Guarantee(guarantee) => timeline::text::broken(guarantee),
            Property::StableLeader => "steps down",
            Property::Invariants => "rule broken",
        });
        let mark = |(number, step): (usize, &Step)| StepMark {
            actor: step.actor,
            at_ns: step.at_ns,
            is_about_network: self
                .trace
                .events
                .get(step.event)
                .is_some_and(|event| matches!(event.what, EventKind::Acted(_))),
            violation: label.filter(|_| number == steps.len()),
        };
        let marks: Vec<StepMark> = (1..).zip(steps).map(mark).collect();
        let view = View {
            from_ns,
            to_ns: to_ns.min(self.trace.end_ns).max(from_ns + 1),
            height: timeline::Height::Axis(size.1),
        };
        let draw =
            |(class, width)| tag("div", class).child(timeline::numbered(&self.lane(), view, width, &marks));
        tag("div", "run").children([("wide", size.0), ("narrow", NARROW)].map(draw))
    }
}
