//! Finds out whether the run of a real system ends in the middle of a failover or a request, by running it for longer.

use super::{Load, Scenario};
use crate::{
    failure_detector::Detector,
    trace::{EventKind, Trace},
    util::{SECOND_NS, distinct, limit},
};

/// Longer than any driver keeps trying.
const PATIENCE_NS: u64 = 130 * SECOND_NS;
/// A longer run goes on for at least this long afterwards.
const MARGIN_NS: u64 = 2 * SECOND_NS;

/// What is still under way at the end of a run. If it is neither, a failover is due later, but will never come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Unfinished {
    pub has_failover: bool,
    pub has_request: bool,
    /// A length with which it is over.
    pub until_ns: u64,
}

impl Scenario {
    /// About the first setup. `None` without a real system, and if waiting changes nothing. `play` runs a scenario.
    #[doc(hidden)]
    pub fn unfinished(&self, play: &dyn Fn(&Scenario) -> Option<Trace>) -> Option<Unfinished> {
        let (end_ns, mode) = (self.experiment.until_ns, &self.modes()[0]);
        mode.system.as_ref().filter(|_| !self.experiment.script.is_empty())?;
        let detect_ns = if let Detector::Timeout(ns) = mode.leader.detect { ns } else { 0 };
        let mut longer = self.only_mode(0);
        longer.experiment.script.retain(|line| line.at_ns <= end_ns);
        longer.experiment.cases[0].load = Load::None;
        // Quick heartbeats can reach the limit of steps, but such a system is quick to fail over too.
        let waits_ns = [PATIENCE_NS.max(self.experiment.timeout_ns) + 2 * detect_ns, 20 * SECOND_NS];
        let trace = waits_ns.into_iter().find_map(|wait_ns| {
            longer.experiment.until_ns = (end_ns + wait_ns).min(limit::SIM_NS);
            play(&longer)
        })?;
        let has_faults = longer.experiment.script.iter().any(|line| line.verb.request_options().is_none());
        let leads = || {
            let later = trace.events.iter().filter(|event| has_faults && event.at_ns > end_ns);
            later.filter(|event| matches!(event.what, EventKind::Leads { .. }))
        };
        let first_ns =
            |partition| leads().find(|event| event.what.partition() == partition).map(|event| event.at_ns);
        let failover_ns =
            distinct(leads().map(|event| event.what.partition())).into_iter().filter_map(first_ns).max();
        let request_ns = trace.operations.iter().filter_map(|op| op.end_ns).filter(|ns| *ns > end_ns).max();
        let has_led = |node| {
            trace.events.iter().any(|it| it.actor == node && matches!(it.what, EventKind::Leads { .. }))
        };
        let stops = trace
            .events
            .iter()
            .filter(|it| matches!(it.what, EventKind::Killed | EventKind::Crashed) && has_led(it.actor));
        let is_replaced = |since_ns| {
            trace
                .events
                .iter()
                .any(|it| it.at_ns >= since_ns && it.at_ns > 0 && matches!(it.what, EventKind::Leads { .. }))
        };
        let due_ns = stops
            .filter(|it| !is_replaced(it.at_ns))
            .map(|it| it.at_ns + detect_ns)
            .filter(|ns| *ns > end_ns)
            .max();
        let until_ns = (failover_ns.max(request_ns).max(due_ns)? + MARGIN_NS)
            .next_multiple_of(SECOND_NS)
            .min(limit::SIM_NS);
        Some(Unfinished { has_failover: failover_ns.is_some(), has_request: request_ns.is_some(), until_ns })
    }
}
