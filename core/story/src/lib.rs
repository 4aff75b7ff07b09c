//! The story of a run: the one fact that matters, and the steps that lead to it.
//!
//! A run has one [`Point`]. Each step is a [`Beat`], and the beats that fit become [`Row`]s, which add the state of each node.
//!
//! It has no words and no layout. `quorate-core` doesn't pass this crate on, so its types may change.
#![no_std]
#![forbid(unsafe_code)]

extern crate alloc;

mod beat;
mod followed;
mod holdings;
mod point;
mod rows;
mod surroundings;

pub use beat::{Beat, BeatKind, Switch, Weight};
pub use holdings::NodeState;
pub use point::{Fact, Point};
pub use rows::Row;

use alloc::{string::String, vec::Vec};
use quorate_model::{
    results::{Play, Played},
    scenario::{Edit, Scenario, ScriptLine, Text},
    trace::{OpAt, TextAt, Trace},
    util::{OrderBy, PartitionId},
};

pub struct Story {
    /// The setup that ran, by itself.
    pub scenario: Scenario,
    pub played: Played,
    /// The script as it was played, with nodes in place of roles.
    pub script: Vec<ScriptLine>,
    pub fact: Fact,
    /// The key whose values the story follows. `None` in a run without requests.
    pub key: Option<TextAt>,
    pub partition: PartitionId,
    /// All beats, in order. Exactly one has the weight [`Weight::Fact`].
    pub beats: Vec<Beat>,
}

impl Story {
    /// Runs a setup. Its `expect` lines or its example's subject choose the fact, unless the reader follows a request of their choice.
    pub fn new(scenario: &Scenario, setup: usize, followed: Option<OpAt>) -> Result<Story, String> {
        let play = Play::new(scenario, setup)?;
        let played = play.run()?.named(&play);
        let fact = point::choose((scenario, setup), &play, &played, followed);
        let (scenario, trace) = (scenario.only_mode(setup), played.trace());
        let request = fact.point.requests().next().map(|op| trace.operation(op));
        let first = trace.groups.first().map_or(PartitionId(1), |(partition, _)| *partition);
        let (key, partition) = request.map_or((None, first), |op| (Some(op.key), op.partition));
        let script = scenario.experiment().script_in(trace).into_owned();
        let mut story = Story { scenario, played, script, fact, key, partition, beats: Vec::new() };
        story.record_own_group();
        let mut beats = followed::beats(&story);
        beats.extend(surroundings::beats(&story));
        story.fact.mark(story.trace(), &mut beats);
        beats.order_by_key(|beat| (beat.at_ns, beat.event));
        Ok(Story { beats, ..story })
    }

    pub fn trace(&self) -> &Trace {
        self.played.trace()
    }

    /// Makes sure that a line of the script gets a row, with the number that it has as a cause.
    pub fn add_cause(&mut self, number: u32, line: usize) {
        for beat in self.beats.iter_mut().filter(|beat| beat.lines.contains(&line)) {
            beat.weight = beat.weight.max(Weight::Needed);
            beat.causes.push(number);
        }
    }

    /// Elected servers have their logs recorded for one group only. If the fact is in another, the same run is repeated for that.
    fn record_own_group(&mut self) {
        let Some(key) =
            self.key.filter(|_| self.played.elections().is_some_and(|run| run.partition != self.partition))
        else {
            return;
        };
        let script: Vec<String> = self.script.iter().map(ScriptLine::line).collect();
        let edits =
            [Edit::set("do", script.join("_")), Edit::set("pick", Text::escape(self.trace().texts.get(key)))];
        let again = self.scenario.edited_together(&edits).and_then(|scenario| Play::new(&scenario, 0)?.run());
        if let Some(again) = again.ok().filter(|again| again.trace().operations == self.trace().operations) {
            self.played = again;
        }
    }
}
