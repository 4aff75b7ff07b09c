//! Compares the run of an old link to a real system with that of the corrected simulation.

use super::{Fact, FactKind, Observer, observe::Plays};
use alloc::vec::Vec;
use quorate_model::scenario::Scenario;

/// The lost writes and broken guarantees of a lane in the corrected simulation, worst first. Empty unless the link is old.
pub(super) fn corrected_harm(observer: &Observer, scenario: &Scenario, lane: usize) -> Vec<Fact> {
    let corrected = scenario.corrected(lane).filter(|_| observer.plays == Plays::Messages);
    let mut facts =
        corrected.and_then(|it| (observer.observe)(&it, 0)).map_or_else(Vec::new, |seen| seen.facts);
    facts.retain(|fact| matches!(fact.kind, FactKind::Lost | FactKind::Broken(_)));
    facts
}

/// The worst harm that only the corrected simulation shows, and its lane.
pub fn hidden_harm(observer: &Observer, scenario: &Scenario) -> Option<(usize, Fact)> {
    let of_lane = |lane| {
        let harm = corrected_harm(observer, scenario, lane);
        let shown = (observer.observe)(harm.first().map(|_| scenario)?, lane)?.facts;
        Some((lane, harm.into_iter().find(|fact| shown.iter().all(|it| it.kind != fact.kind))?))
    };
    (0..(observer.lanes)(scenario)).filter_map(of_lane).min_by_key(|(_, fact)| fact.kind.rank())
}
