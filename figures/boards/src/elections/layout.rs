//! Computes the positions of lifelines and times. Servers on the same side of the first network split are adjacent.

use super::{
    ballots::has_passed,
    story::{Story, server},
};
use crate::{
    text::Unit,
    time_scale::{TimeScale, round_step},
};
use quorate_model::{
    protocol::raft::{Campaign, ServerId},
    trace::{EventKind, NetworkSplit},
    util::OrderBy,
};

/// The width of the time axis with its labels.
pub(super) const AXIS: f64 = 42.0;
/// The room for names and roles above time 0.
const HEAD: f64 = 76.0;

pub(super) struct Layout {
    pub(super) left: f64,
    pub(super) right: f64,
    /// The y positions of time 0 and of the end of the run.
    pub(super) top: f64,
    pub(super) bottom: f64,
    pub(super) until_ns: u64,
    pub(super) axis: TimeScale,
    /// The servers from left to right.
    pub(super) order: Vec<ServerId>,
    /// The distance between lifelines that no split ever separates.
    pub(super) pitch: f64,
    xs: Vec<f64>,
}

impl Layout {
    /// `height` is the length of the time axis.
    pub(super) fn new(story: &Story, (left, top): (f64, f64), (width, height): (f64, f64)) -> Self {
        const SPLIT_GAP: f64 = 1.4;
        let (order, splits) = (order(story), &story.trace().splits);
        let gap = |pair: &[ServerId]| {
            let is_cut = splits
                .iter()
                .any(|split| split.separates(story.run.actor(pair[0]), story.run.actor(pair[1])));
            if is_cut { SPLIT_GAP } else { 1.0 }
        };
        let gaps: Vec<f64> = order.windows(2).map(gap).collect();
        // The first lifeline needs room on its left, for timeouts and writes.
        let pitch = (width - AXIS) / (gaps.iter().sum::<f64>() + 1.3);
        let (mut xs, mut x) = (vec![0.0; order.len()], left + AXIS + 0.75 * pitch);
        for (id, gap) in order.iter().zip(gaps.iter().chain([&0.0])) {
            xs[*id] = x;
            x += gap * pitch;
        }
        let (top, until_ns) = (top + HEAD, story.scenario.experiment().until_ns());
        let axis = TimeScale::with_room((top, top + height), until_ns, marks(story));
        Layout { left, right: left + width, top, bottom: top + height, until_ns, axis, order, pitch, xs }
    }

    pub(super) fn x(&self, id: ServerId) -> f64 {
        self.xs[id]
    }

    pub(super) fn y(&self, at_ns: u64) -> f64 {
        self.axis.position(at_ns)
    }

    pub(super) fn point(&self, id: ServerId, at_ns: u64) -> (f64, f64) {
        (self.x(id), self.y(at_ns))
    }

    /// The time between two labels on the axis.
    pub(super) fn step_ns(&self) -> u64 {
        round_step(self.until_ns.div_ceil(7))
    }

    pub(super) fn unit(&self) -> Unit {
        unit(self.until_ns)
    }

    /// Formats a time in the axis's unit, with about three digits.
    pub(super) fn number(&self, ns: u64) -> String {
        let digits = self.unit().number(self.until_ns, 0).len() as u32;
        self.unit().number(ns, 3_u32.saturating_sub(digits))
    }
}

/// When and on which lifeline the diagram has a mark.
fn marks(story: &Story) -> Vec<(u64, ServerId)> {
    let mut marks = Vec::new();
    for one in &story.candidacies {
        if one.campaign != Campaign::PreVote || !has_passed(story, one) {
            marks.push((one.at_ns, one.server));
        }
    }
    for event in &story.trace().events {
        use EventKind::{Crashed, Killed, Leads, Restarted, Served};
        if matches!(event.what, Leads { .. } | Killed | Crashed | Restarted | Served(_)) {
            marks.extend(server(story.trace(), event.actor).map(|id| (event.at_ns, id)));
        }
    }
    let commits = story.writes.iter().filter_map(|write| write.committed_ns);
    for at_ns in commits.chain(story.changes().map(|(at_ns, _)| at_ns)) {
        marks.extend(story.leader(at_ns.saturating_sub(1)).map(|id| (at_ns, id)));
    }
    marks
}

pub(super) fn order(story: &Story) -> Vec<ServerId> {
    let mut order: Vec<ServerId> = story.run.servers().iter().collect();
    let is_whole = |split: &&NetworkSplit| {
        story
            .run
            .servers()
            .iter()
            .all(|id| split.groups.iter().flatten().any(|actor| *actor == story.run.actor(id)))
    };
    if let Some(split) = story.trace().splits.iter().find(is_whole) {
        let is_near = |one, other| !split.separates(story.run.actor(one), story.run.actor(other));
        order.order_by_key(|id| ((0..*id).find(|other| is_near(*id, *other)).unwrap_or(*id), *id));
    }
    order
}

/// The unit of the time axis. Raft's usual timeouts are easiest to read in milliseconds.
pub(super) fn unit(until_ns: u64) -> Unit {
    if (10_000_000..2_000_000_000).contains(&until_ns) { Unit::Ms } else { Unit::of(until_ns) }
}
