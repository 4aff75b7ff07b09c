//! A follower's actual replication lag, and the lag that its system reported.

use super::in_words_of;
use crate::{chart::Curve, picture::Element, text::span, timeline};
use quorate_model::{
    metrics::{Lag, ReportedLag, Spans},
    real_systems::System,
    trace::{Actor, ActorAt, EventKind, Trace},
};

/// The number of points on a curve.
const SAMPLES: u32 = 240;
/// Smaller differences between reported and actual lag aren't worth mentioning.
const MISLEADING_NS: u64 = 2_000_000_000;

/// The lag of the follower that fell furthest behind.
#[derive(Clone, Debug)]
pub(super) struct WorstLag {
    curves: Vec<Curve>,
    /// The sample where the reported lag is furthest from the actual lag, as (time, actual lag, reported lag).
    misleading: Option<(u64, u64, Option<u64>)>,
    gauge: &'static str,
    follower: String,
}

/// Finds the worst replication lag. `None` if the system reports no lag, or if no follower fell behind.
pub(super) fn worst(trace: &Trace, spans: &Spans, system: &System) -> Option<WorstLag> {
    let gauge = system.gauge()?;
    let partition = trace.operations.first()?.partition;
    let nodes = (0..trace.actors.len() as u16).map(ActorAt);
    // Skip servers that were down: the reason for their lag is obvious.
    let was_off = |at: ActorAt| {
        let mut events = trace.events.iter().filter(|event| event.actor == at);
        events.any(|event| matches!(event.what, EventKind::Killed | EventKind::Crashed))
    };
    let is_candidate = |at: &ActorAt| matches!(trace.actor(*at), Actor::Node(_)) && !was_off(*at);
    let nodes: Vec<ActorAt> = nodes.filter(is_candidate).collect();
    let lags = Lag::of(trace, partition, &nodes);
    let instants = || (0..=SAMPLES).map(|at| trace.end_ns * u64::from(at) / u64::from(SAMPLES));
    // Lag is only meaningful while the leader is running. A stopped leader reports nothing, and its unreplicated writes are lost
    // rather than late.
    let has_leader = |at_ns: &u64| {
        let begun = spans
            .leads
            .all()
            .iter()
            .filter(|span| span.value.partition == partition && span.from_ns <= *at_ns);
        begun.max_by_key(|span| span.from_ns).is_some_and(|latest| latest.contains(*at_ns))
    };
    // Ignores spikes that are too short for the chart, as when an old leader rejoins.
    let peak_ns =
        |lag: &&Lag| instants().filter(has_leader).map(|at_ns| lag.lag_ns(at_ns)).max().unwrap_or(0);
    let lag = lags.iter().max_by_key(peak_ns).filter(|lag| peak_ns(lag) >= MISLEADING_NS)?;
    let reported = ReportedLag::of(trace, partition, lag.follower(), gauge);
    let curve = |name: String, value: &dyn Fn(u64) -> f64| Curve {
        name,
        points: instants().map(|at_ns| (at_ns as f64, value(at_ns))).collect(),
    };
    let difference = |at_ns: &u64| lag.lag_ns(*at_ns).abs_diff(reported.at(*at_ns).unwrap_or(0));
    let worst_ns = instants()
        .filter(has_leader)
        .max_by_key(difference)
        .filter(|at_ns| difference(at_ns) >= MISLEADING_NS);
    let name = trace.name(lag.follower());
    Some(WorstLag {
        curves: vec![
            curve(name.clone(), &|at_ns| lag.lag_ns(at_ns) as f64),
            curve(gauge.name().into(), &|at_ns| reported.at(at_ns).unwrap_or(0) as f64),
        ],
        misleading: worst_ns.map(|at_ns| (at_ns, lag.lag_ns(at_ns), reported.at(at_ns))),
        gauge: gauge.name(),
        follower: name,
    })
}

impl WorstLag {
    pub(super) fn chart(&self, width: f64) -> Element {
        timeline::lag(&self.curves, &[], &[], width)
    }

    pub(super) fn sentence(&self, system: &System) -> String {
        let follower = in_words_of(system.words, "follower");
        let Some((at_ns, truth_ns, reported_ns)) = self.misleading else {
            return format!("{} tells how far the {follower} {} is behind.", self.gauge, self.follower);
        };
        let reported = match reported_ns {
            None => "no value".into(),
            Some(0) => "0".into(),
            Some(ns) => span(ns),
        };
        let truth = match truth_ns {
            0 => "had every write".into(),
            ns => format!("had lacked a write for {}", span(ns)),
        };
        format!(
            "Don’t trust {} alone. At {} it showed {reported}, but the {follower} {} {truth}. \
             To be sure, write a timestamp every second, and check its age on the {follower}.",
            self.gauge,
            span(at_ns),
            self.follower
        )
    }
}
