//! One run, checked against one guarantee, with the story of that guarantee.

use crate::{
    picture::Element,
    story::{Pins, Stories, Story, elections::Elections, headline, leaders::Leaders},
    told,
};
use quorate_kit::causes::FactKind;
use quorate_model::{
    consistency::{self, Finding, Guarantee},
    results::Simulation,
    scenario::Scenario,
    search::{Property, Question},
    trace::Trace,
};
use std::rc::Rc;

pub(super) struct Replay {
    pub(super) scenario: Scenario,
    pub(super) trace: Trace,
    pub(super) property: Property,
    pub(super) finding: Finding,
    /// The check's own explanation of its finding.
    pub(super) verdict: String,
    pub(super) stories: Stories,
}

impl Replay {
    pub(super) fn new(question: &Question, scenario: Scenario) -> Result<Self, String> {
        let ((trace, finding, verdict), property) = (question.judge(&scenario)?, question.property);
        let kinds = match property {
            Property::Guarantee(Guarantee::AcknowledgedKept) => vec![FactKind::Lost, FactKind::Stranded],
            Property::Guarantee(rule) => vec![FactKind::Broken(rule)],
            Property::StableLeader => vec![FactKind::Failover],
            Property::Invariants => Vec::new(),
        };
        let traits = scenario.experiment().traits();
        let stories = if traits.has_elections {
            let story = Story::of_elections(&Rc::new(Elections::new(&scenario)?));
            Stories::alone(story.asked(&kinds), headline::elections::words)
        } else if traits.has_leader_per_dc {
            let story = Story::of_leaders(&Rc::new(Leaders::new(scenario.clone())?));
            Stories::alone(story.asked(&kinds), headline::leaders::words)
        } else {
            let run = Simulation::new(&scenario, 0)?.named(scenario.now());
            let judged = consistency::Judged::of(run.trace());
            let story = Story::of_replicas(&scenario, 0, run, judged);
            Stories::alone(story.asked(&kinds), |_| None)
        };
        Ok(Replay { scenario, trace, property, finding, verdict, stories })
    }

    pub(super) fn link(&self) -> String {
        format!("../play/#{}", self.scenario.params())
    }

    /// With `original`, the story follows the request that came to harm there.
    pub(super) fn picture(&self, original: Option<&Replay>, room: (f64, f64)) -> Element {
        let own = self.stories.main();
        let followed = original.map(|it| own.next_to(it.stories.main()));
        told::pictures(followed.as_ref().unwrap_or(own), &Pins::of_faults(&self.scenario), room)
    }
}
