//! Decides when an event added by the reader happens, and how long the run must last to show its effects.

use super::scrub_step_ns;
use quorate_model::{
    results::Run,
    scenario::{Edit, Scenario, ScriptLine, Verb},
};

/// The maximum factor by which a run is extended.
const MAX: u64 = 8;
/// Runs with more steps than this are not extended, because simulating up to the next leader would take too long.
const MAX_STEPS: u64 = 20_000;

/// New events happen at the instant shown. If that is the end of the run, they happen in the middle instead, so that their
/// effects are visible.
pub fn event_ns(at_ns: u64, until_ns: u64) -> u64 {
    let step_ns = scrub_step_ns(until_ns);
    if at_ns < until_ns { at_ns } else { until_ns / 2 / step_ns * step_ns }
}

/// If `event` crashes a leader, extends `scenario` (derived from `run`) until the next leader takes over. If no node takes over,
/// the scenario is unchanged.
pub fn until_next_leader(run: &Run, scenario: Scenario, event: &ScriptLine) -> Scenario {
    let until_ns = scenario.experiment().until_ns();
    let is_crash = matches!(event.verb, Verb::Kill(_) | Verb::Crash(_));
    let simulations = run.simulations().and_then(|simulations| simulations.all().ok()).unwrap_or_default();
    let is_long = simulations.iter().any(|simulation| simulation.trace().steps > MAX_STEPS);
    if is_long || !is_crash || !scenario.experiment().traits().has_failover {
        return scenario;
    }
    let lasting = |ns: u64| scenario.edited(&Edit::set("until", format!("{ns}ns"))).ok();
    let Some(longer) = lasting(until_ns.saturating_mul(MAX)) else { return scenario };
    let last_ns = run.next(longer).next_leader_ns(event.at_ns).unwrap_or(0);
    if last_ns < until_ns {
        return scenario;
    }
    // Run a little longer, so that the new leader is visible.
    let step_ns = scrub_step_ns(until_ns);
    lasting((last_ns + until_ns / 10) / step_ns * step_ns).unwrap_or(scenario)
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorate_model::scenario::parse;

    const MS: u64 = 1_000_000;

    fn lasts(address: &str, event: &str) -> u64 {
        let event = ScriptLine::read(event).expect("a line");
        let run = Run::new(parse(address).scenario);
        let scenario = run.scenario().edited(&Edit::AddLine(event.clone())).expect("an edit");
        until_next_leader(&run, scenario, &event).experiment().until_ns() / MS
    }

    #[test]
    fn an_event_at_the_end_happens_in_the_middle() {
        assert_eq!([event_ns(20 * MS, 57 * MS), event_ns(57 * MS, 57 * MS)], [20 * MS, 28 * MS]);
    }

    #[test]
    fn a_run_lasts_until_there_is_a_new_leader() {
        let run =
            "v=1&nodes=3&repl=leader&show=time&link=all.const.4ms&beat=5ms&detect=timeout.8ms&until=40ms";
        let lasting = lasts(run, "35.kill.n1");
        assert!((50..80).contains(&lasting), "{lasting}");
        assert_eq!(lasts(run, "35.kill.n2"), 40, "n2 does not lead");
        assert_eq!(lasts(&run.replace("=40ms", "=90ms"), "35.kill.n1"), 90, "there is time enough");
        let undetected = run.replace("timeout.8ms", "none");
        assert_eq!(lasts(&undetected, "35.kill.n1"), 40, "nobody takes over");
    }
}
