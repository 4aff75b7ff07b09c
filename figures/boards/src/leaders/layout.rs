//! Positions in the diagram. Leaders face each other across a gap, which has room for clients and notes.

use super::RuleRun;
use crate::picture::text_width;
use quorate_model::trace::ActorAt;

/// The y position of time 0, below the names.
pub(super) const TOP: f64 = 96.0;
/// The right edge of the time labels.
pub(super) const AXIS: f64 = 34.0;
/// The width of a follower's band if there is no room for its value.
const FOLDED: f64 = 7.0;

pub(super) struct Layout {
    pub(super) width: f64,
    pub(super) bottom: f64,
    pub(super) until_ns: u64,
    pub(super) is_wide: bool,
    /// The left and right edge of each actor's band. A client has no width.
    columns: Vec<(f64, f64)>,
    /// The left and right edge of each data centre.
    pub(super) groups: Vec<(f64, f64)>,
    pub(super) gap: f64,
}

impl Layout {
    pub(super) fn new(run: &RuleRun, width: f64, height: f64) -> Self {
        let (is_wide, count) = (width >= 900.0, run.dc_count());
        let left = AXIS + if is_wide { 110.0 } else { 18.0 };
        let (room, gaps) = (width - left - 2.0, count.saturating_sub(1).max(1) as f64);
        let values =
            run.shown().map(|merge| merge.value.map_or("deleted", |value| run.trace().texts.get(value)));
        let longest = values.flat_map(words).map(|word| text_width(word, 13.0, true)).fold(0.0, f64::max);
        let (least, space) = if is_wide { (44.0, 40.0) } else { (32.0, 3.0) };
        let band = (longest + 5.0).max(least).min(96.0);
        let nodes = || (0..count).flat_map(|dc| run.nodes(dc));
        let is_folded = count > 2 || nodes().count() as f64 * (band + space) > 0.7 * room;
        let natural = |node| {
            if is_folded && run.takeovers.iter().all(|(_, leader)| *leader != node) { FOLDED } else { band }
        };
        let space = if is_folded { 2.0 } else { space };
        let all = nodes().map(|node| natural(node) + space).sum::<f64>() - space * count as f64;
        let scale = (0.7 * room / all).min(1.0);
        let gap = (room - all * scale) / gaps;
        let columns = vec![(0.0, 0.0); run.trace().actors.len()];
        let mut layout = Layout {
            width,
            bottom: TOP + height,
            until_ns: run.trace().end_ns.max(1),
            is_wide,
            columns,
            groups: Vec::new(),
            gap,
        };
        for dc in 0..count {
            let start = layout.groups.last().map_or(left, |(_, right)| right + gap);
            let (mut x, mut nodes) = (start, run.nodes(dc).collect::<Vec<_>>());
            if faces_right(dc, count) {
                nodes.reverse();
            }
            for node in &nodes {
                layout.columns[node.at()] = (x, x + natural(*node) * scale);
                x += (natural(*node) + space) * scale;
            }
            let (end, reach) = (x - space * scale, (gap / 5.0).min(56.0));
            layout.groups.push((start, end));
            let x = if faces_right(dc, count) { end + reach } else { start - reach };
            for client in run.actors(dc).filter(|actor| !nodes.contains(actor)) {
                layout.columns[client.at()] = (x, x);
            }
        }
        layout
    }

    pub(super) fn y(&self, at_ns: u64) -> f64 {
        TOP + (self.bottom - TOP) * at_ns.min(self.until_ns) as f64 / self.until_ns as f64
    }

    pub(super) fn column(&self, actor: ActorAt) -> (f64, f64) {
        self.columns[actor.at()]
    }

    pub(super) fn x(&self, actor: ActorAt) -> f64 {
        f64::midpoint(self.column(actor).0, self.column(actor).1)
    }

    /// The edge of an actor's band that faces another actor.
    pub(super) fn edge(&self, actor: ActorAt, other: ActorAt) -> f64 {
        if self.x(other) > self.x(actor) { self.column(actor).1 } else { self.column(actor).0 }
    }

    /// The edge of a data centre that faces the gap, and the direction into the gap: 1 or -1.
    pub(super) fn front(&self, dc: usize) -> (f64, f64) {
        if faces_right(dc, self.groups.len()) { (self.groups[dc].1, 1.0) } else { (self.groups[dc].0, -1.0) }
    }
}

const fn faces_right(dc: usize, count: usize) -> bool {
    dc == 0 || dc + 1 < count
}

/// Splits a value into lines of text for its band.
pub(super) fn words(value: &str) -> impl Iterator<Item = &str> {
    let siblings = value.split('|').flat_map(|sibling| ["or", sibling]).skip(1);
    siblings.flat_map(|sibling| sibling.split([',', ' '])).filter(|word| !word.is_empty())
}
