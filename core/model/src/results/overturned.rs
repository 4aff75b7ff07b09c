//! An old link to a real system keeps its run, but not a pass that the corrected simulation contradicts.

use crate::{
    consistency::{Finding, Untested, Verdict},
    scenario::Scenario,
};
use alloc::vec::Vec;

/// Marks each verdict of a mode as not tested if the [corrected](Scenario::corrected) mode breaks that guarantee. `judge` runs the
/// first mode of a scenario and returns its verdicts, and is only called for old links.
pub fn overturned(
    mut verdicts: Vec<Verdict>,
    (scenario, mode): (&Scenario, usize),
    judge: &dyn Fn(&Scenario) -> Option<Vec<Verdict>>,
) -> Vec<Verdict> {
    let newer = scenario.corrected(mode).and_then(|corrected| judge(&corrected)).unwrap_or_default();
    for verdict in verdicts.iter_mut().filter(|it| it.finding == Finding::Held || it.untested.is_some()) {
        if newer.iter().any(|it| it.rule == verdict.rule && it.violation().is_some()) {
            verdict.mark_untested(Untested::OlderBehaviour);
        }
    }
    verdicts
}
