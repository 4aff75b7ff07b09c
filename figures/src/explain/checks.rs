//! Says whether a run is as its author wrote and expected it.

use crate::{
    causes::review_in,
    notation::expectation,
    text::instant,
    timeline::text::verb,
    view::{Check, View},
};
use quorate_model::scenario::{Expectation, Scenario, ScriptLine};

/// One for each expectation, in order, and then one for each event whose role nobody has. `views` must include those of
/// [`judging_panes`](crate::causes::judging_panes).
pub fn checks(views: &[&View], scenario: &Scenario) -> Vec<Check> {
    let observer = |pane| views.iter().find(|view| view.pane == pane)?.observer;
    let (review, narration) = (review_in(&observer, scenario), scenario.narration());
    let of_expectation = |(it, is_met): (&Expectation, Option<bool>)| {
        let answer = match is_met {
            Some(true) => "Met",
            Some(false) => "Not met",
            None => "Can’t tell",
        };
        let expected = expectation(narration, it);
        Check { sentence: format!("{answer}: expect {expected}.").into(), expected: Some(expected), is_met }
    };
    let of_line = |line: &ScriptLine| Check {
        sentence: format!(
            "At {}, no node has the role in “{}”.",
            instant(line.at_ns),
            verb(scenario.now(), &line.verb)
        )
        .into(),
        expected: None,
        is_met: None,
    };
    let expectations = narration.expectations.iter().zip(review.are_met).map(of_expectation);
    expectations.chain(review.idle_lines.iter().map(of_line)).collect()
}
