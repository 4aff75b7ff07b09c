//! Says whether a run is as its author wrote and expected it.

use crate::{
    causes::{Review, cut_short, review},
    notation::expectation,
    text::{instant, span},
    timeline::text::verb,
    view::{Check, View},
};
use quorate_model::scenario::{Expectation, Scenario, ScriptLine, Unfinished};

/// One for each expectation, in order, and then one for each event whose role nobody has. `views` must include those of
/// [`judging_panes`](crate::causes::judging_panes).
pub fn checks(views: &[&View], scenario: &Scenario) -> Vec<Check> {
    let observer = |pane| views.iter().find(|view| view.pane == pane)?.observer;
    let Review { are_met, instead, idle_lines } = review(&observer, scenario);
    let narration = scenario.narration();
    let unfinished = |number: Option<usize>| {
        let meant = (0..scenario.modes().len()).filter(|at| number.is_none_or(|it| it == at + 1));
        let setups = meant.map(|at| scenario.only_mode(at));
        let all = setups.filter_map(|it| cut_short(observer(it.experiment().traits().pane?)?, &it, 0));
        all.max_by_key(|it| it.until_ns)
    };
    let of_expectation = |((it, is_met), instead): ((&Expectation, Option<bool>), String)| {
        let answer = match is_met {
            Some(true) => "Met",
            Some(false) => "Not met",
            None => "Can’t tell",
        };
        let expected = expectation(narration, it);
        let why = is_met.is_none().then(|| unfinished(it.setup)).flatten().map(|it| {
            let end = instant(scenario.experiment().until_ns());
            format!(
                " The run ends at {end}, in the middle of {}. Run it for {}.",
                under_way(it),
                span(it.until_ns)
            )
        });
        Check {
            sentence: format!("{answer}: expect {expected}.{}", why.unwrap_or(instead)).into(),
            expected: Some(expected),
            is_met,
        }
    };
    let of_line = |line: &ScriptLine| Check {
        sentence: format!(
            "At {}, no node has the role in “{}”.",
            instant(line.at_ns),
            verb(scenario, &line.verb)
        )
        .into(),
        expected: None,
        is_met: None,
    };
    let expectations = narration.expectations.iter().zip(are_met).zip(instead).map(of_expectation);
    expectations.chain(idle_lines.iter().map(of_line)).collect()
}

pub(super) const fn under_way(unfinished: Unfinished) -> &'static str {
    if unfinished.has_failover { "a failover" } else { "a request" }
}
