//! Checks what the author of a scenario expects of it. Each setup runs by itself, in the simulation that can answer the question,
//! whichever view is shown.

use super::{
    FactKind, HOT_SPOTS, LEADERS, MOVING, Observation, Observer, RACKS, RAFT, TIMELINE, instead::instead,
    observe::Plays, outdated::corrected_harm,
};
use alloc::{format, string::String, vec::Vec};
use quorate_model::{
    consistency::Guarantee,
    load, resharding,
    scenario::{Expectation, Expected, Pane, Scenario, ScriptLine, Text, Trouble, Unfinished},
    trace::{OpKind, Outcome},
    util::OrderBy,
};

/// The comparison of a run with what its author wrote.
#[derive(Clone, Debug, Default)]
pub struct Review {
    /// True for each expectation that is met. `None` if the run can't tell.
    pub are_met: Vec<Option<bool>>,
    /// For each expectation that isn't met, a space and a sentence that says what happened instead. Empty for the others.
    pub instead: Vec<String>,
    /// The events that don't happen in some setup, because no node has their role at that time.
    pub idle_lines: Vec<ScriptLine>,
}

/// Finds any observer that an expectation may need, and so links every simulator.
pub fn observer_of(pane: Pane) -> Option<&'static Observer> {
    let observers = [
        (Pane::Time, &TIMELINE),
        (Pane::Leaders, &LEADERS),
        (Pane::Raft, &RAFT),
        (Pane::Racks, &RACKS),
        (Pane::Load, &HOT_SPOTS),
        (Pane::Moving, &MOVING),
    ];
    observers.iter().find(|it| it.0 == pane).map(|it| it.1)
}

/// The views whose observers [`review`] asks for.
pub fn judging_panes(scenario: &Scenario) -> Vec<Pane> {
    once_each(setups(scenario).iter().flat_map(panes))
}

/// Runs the setups, and compares them with the expectations. `observer` finds the observer of a view, as [`observer_of`] does.
/// Where it finds none, the review can't tell.
pub fn review<'a>(observer: &dyn Fn(Pane) -> Option<&'a Observer>, scenario: &Scenario) -> Review {
    let (expectations, script) = (&scenario.narration().expectations, scenario.experiment().script());
    let setups = setups(scenario);
    let mut runs: Vec<(usize, Pane, Option<Observation>)> = Vec::new();
    for (at, setup) in setups.iter().enumerate() {
        for pane in panes(setup) {
            let observer = observer(pane).filter(|_| is_within_limits(pane, setup));
            let seen = observer.map_or_else(|| [None].into(), |it| observe(it, pane, setup));
            runs.extend(seen.into_iter().map(|seen| (at, pane, seen)));
        }
    }
    let is_met = |Expectation { subject, happens: is_wanted, setup: number }: &Expectation| {
        let (mut each, mut why) = (Vec::new(), String::new());
        for (at, setup) in setups.iter().enumerate().filter(|(at, _)| number.is_none_or(|it| it == at + 1)) {
            let pane = judge(setup, subject);
            let meant = runs.iter().filter(|run| (run.0, Some(run.1)) == (at, pane));
            for seen in meant.map(|(.., seen)| seen.as_ref()) {
                let is_met = seen.and_then(|seen| Some(happens(subject, seen)? == *is_wanted));
                if let Some(seen) = seen.filter(|_| is_met == Some(false) && why.is_empty()) {
                    let is_unnamed = number.is_none() && setups.len() > 1;
                    let start = if is_unnamed { format!("In setup {}", at + 1) } else { "Instead".into() };
                    why = format!(" {start}, {}.", instead(subject, seen));
                }
                each.push(is_met);
            }
            each.extend(pane.is_none().then_some(None));
        }
        ([Some(false), None, Some(true)].into_iter().find(|answer| each.contains(answer)).flatten(), why)
    };
    let traces = runs.iter().filter_map(|(.., seen)| seen.as_ref()?.trace.as_ref());
    let played: Vec<_> = traces.map(|trace| scenario.experiment().script_in(trace)).collect();
    let idle = script.iter().enumerate().filter(|(at, _)| played.iter().any(|it| it[*at].verb.has_role()));
    let (are_met, instead) = expectations.iter().map(is_met).unzip();
    Review { are_met, instead, idle_lines: idle.map(|(_, line)| line.clone()).collect() }
}

/// The other observers refuse by themselves what they can't simulate.
fn is_within_limits(pane: Pane, setup: &Scenario) -> bool {
    (pane != Pane::Load || load::Limit::broken_by(setup).is_none())
        && (pane != Pane::Moving || resharding::Limit::broken_by(setup).is_none())
}

fn setups(scenario: &Scenario) -> Vec<Scenario> {
    (0..scenario.setup_count()).map(|at| scenario.only_setup(at)).collect()
}

/// The views that a setup needs for its expectations, and to find out who has the roles in its events.
fn panes(setup: &Scenario) -> Vec<Pane> {
    let has_roles = setup.experiment().script().iter().any(|line| line.verb.has_role());
    let judges = setup.narration().expectations.iter().filter_map(|it| judge(setup, &it.subject));
    once_each(judges.chain(setup.experiment().traits().pane.filter(|_| has_roles)))
}

fn once_each(panes: impl Iterator<Item = Pane>) -> Vec<Pane> {
    let mut panes: Vec<Pane> = panes.collect();
    panes.order_by_key(|pane| *pane as u8);
    panes.dedup();
    panes
}

/// The view whose simulation answers a question about a setup.
fn judge(setup: &Scenario, subject: &Expected) -> Option<Pane> {
    // Hot spots and moving data make their own requests. They only answer if the script has none.
    let own_traffic: &[Pane] = match subject {
        Expected::Incident(Trouble::StoppedPartition) => return Some(Pane::Racks),
        Expected::Incident(Trouble::OverloadedNode) => return Some(Pane::Load),
        Expected::Incident(Trouble::FailedRequest) => &[Pane::Load, Pane::Moving],
        Expected::Incident(Trouble::LostWrite) | Expected::Holds(Guarantee::AcknowledgedKept) => {
            &[Pane::Moving]
        }
        Expected::Incident(Trouble::StaleRead | Trouble::Failover)
        | Expected::Holds(_)
        | Expected::LastRead(..) => &[],
    };
    let (experiment, example) = (setup.experiment(), setup.example());
    let has_requests = experiment.script().iter().any(|line| line.verb.request_options().is_some());
    let about = |scenario: &Scenario| own_traffic.iter().copied().find(|pane| scenario.shows(*pane));
    let replicated = experiment.traits().pane;
    replicated
        .filter(|_| has_requests)
        .or_else(|| about(&example))
        .or(replicated.filter(|_| example.experiment().traits().is_simulated() && !setup.preset().is_blank()))
        .or_else(|| about(setup))
        .or(replicated)
}

/// What is still under way when the run of a real system ends.
pub fn cut_short(observer: &Observer, scenario: &Scenario, lane: usize) -> Option<Unfinished> {
    scenario.modes().get(lane)?.system.as_ref().filter(|_| observer.plays == Plays::Messages)?;
    scenario
        .only_mode(lane)
        .unfinished(&|longer| (observer.observe)(longer, 0)?.trace)
        .filter(|it| it.has_failover || it.has_request)
}

/// Runs all lanes of a setup, and withdraws what they have no grounds to rule out.
fn observe(observer: &Observer, pane: Pane, setup: &Scenario) -> Vec<Option<Observation>> {
    let has_faults = setup.experiment().script().iter().any(|line| line.verb.request_options().is_none());
    let of_lane = |lane| {
        let mut seen = (observer.observe)(setup, lane)?;
        let harm = corrected_harm(observer, setup, lane);
        seen.tested.retain(|kind| harm.iter().all(|fact| fact.kind != *kind));
        if let Some(unfinished) = cut_short(observer, setup, lane) {
            let end_ns = setup.experiment().until_ns();
            seen.facts.retain(|fact| fact.kind != FactKind::Unanswered || fact.at_ns < end_ns);
            seen.tested.retain(|kind| match kind {
                FactKind::Unanswered => !unfinished.has_request,
                _ => !unfinished.has_failover,
            });
        }
        // The racks show only the start, and a later fault can stop a partition.
        if pane == Pane::Racks && has_faults {
            seen.tested.clear();
        }
        Some(seen)
    };
    (0..(observer.lanes)(setup)).map(of_lane).collect()
}

fn happens(subject: &Expected, seen: &Observation) -> Option<bool> {
    let has = |kind| seen.facts.iter().any(|fact| fact.kind == kind);
    let known = |kind| (has(kind) || seen.tested.contains(&kind)).then(|| has(kind));
    let lost = || known(FactKind::Lost).filter(|is_lost| *is_lost || !has(FactKind::Stranded));
    match subject {
        Expected::Incident(Trouble::LostWrite) => lost(),
        Expected::Incident(Trouble::StaleRead) => known(FactKind::Broken(Guarantee::FreshReads)),
        Expected::Incident(Trouble::FailedRequest) => known(FactKind::Unanswered),
        Expected::Incident(Trouble::Failover) => known(FactKind::Failover),
        Expected::Incident(Trouble::StoppedPartition) => known(FactKind::Stopped),
        Expected::Incident(Trouble::OverloadedNode) => known(FactKind::Overloaded),
        Expected::Holds(Guarantee::AcknowledgedKept) => lost().map(|is_lost| !is_lost),
        Expected::Holds(rule) => known(FactKind::Broken(*rule)).map(|is_broken| !is_broken),
        Expected::LastRead(key, value) => {
            let trace = seen.trace.as_ref()?;
            let read = trace
                .operations
                .iter()
                .rfind(|op| op.kind == OpKind::Get && trace.texts.get(op.key) == key.as_str())
                .filter(|op| op.end_ns.is_some() || seen.tested.contains(&FactKind::Unanswered))?;
            Some(
                read.outcome == Outcome::Ok
                    && read.result.map(|it| trace.texts.get(it)) == value.as_ref().map(Text::as_str),
            )
        }
    }
}
