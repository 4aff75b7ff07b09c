//! Finds free space for the diagram's labels. A label that doesn't fit is left out, since the data tables have everything.
//!
//! Positions are chosen for the whole run at once, so nothing moves during playback.

use super::layout::{AXIS, Layout};
use crate::{
    board::{Area, Board, Ink, Target},
    picture::Paint,
};
use quorate_model::util::OrderBy;

const LINE: f64 = 16.0;
/// The maximum number of labels to try to place. A picture has no room for more.
const MAX_LABELS: usize = 150;

#[derive(Default)]
pub(super) struct Labels {
    all: Vec<Label>,
    /// Marks and labels, which nothing may cover.
    taken: Vec<Area>,
    /// Lifelines and arrows, which a label covers only if it has to.
    lines: Vec<Area>,
}

pub(super) struct Label {
    pub(super) rank: Rank,
    pub(super) at_ns: u64,
    /// The point that the label is about.
    pub(super) point: (f64, f64),
    pub(super) place: Place,
    pub(super) ink: Ink,
    /// Alternative wordings, best first. Each may have several lines.
    pub(super) wordings: Vec<String>,
    pub(super) target: Option<Target>,
}

/// The priority of a label. Labels are placed in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    Problem,
    Role,
    Request,
    Note,
    Detail,
}

/// The side on which a label prefers to be.
#[derive(Clone, Copy)]
pub(super) enum Place {
    Left,
    Right,
    /// To the left, above the arrow that starts at the point.
    AboveLeft,
    BelowLeft,
    Above,
    Below,
    /// Like `Left`, but with no fallback, because a number on the other side would seem to belong to the neighbouring lifeline.
    OnlyLeft,
    OnlyRight,
}

impl Label {
    pub(super) fn new(
        rank: Rank,
        (at_ns, point): (u64, (f64, f64)),
        place: Place,
        ink: Ink,
        wordings: &[&str],
    ) -> Self {
        let wordings = wordings.iter().map(|wording| (*wording).into()).collect();
        Label { rank, at_ns, point, place, ink: Ink { size: 13.0, ..ink }, wordings, target: None }
    }

    /// The candidate areas for a wording, best first.
    fn areas(&self, wording: &str) -> Vec<Area> {
        let width = wording.lines().map(|line| self.ink.width(line)).fold(0.0, f64::max);
        let ((x, y), height) = (self.point, LINE * wording.lines().count() as f64);
        let (above, level, below) = (y - height - 1.0, y - LINE / 2.0, y + 10.0);
        let (left, right, centre) = (x - width - 8.0, x + 8.0, x - width / 2.0);
        let (far_left, far_right) = (left - 7.0, right + 7.0);
        let corners: &[(f64, f64)] = match self.place {
            Place::Left => &[
                (far_left, level),
                (far_right, level),
                (far_left, below),
                (far_right, below),
                (far_left, above),
            ],
            Place::Right => &[
                (far_right, level),
                (far_left, level),
                (far_right, below),
                (far_left, below),
                (far_right, above),
            ],
            Place::AboveLeft => &[
                (left, above),
                (right, above),
                (far_left, above),
                (far_right, above),
                (far_left, level),
                (far_right, level),
            ],
            Place::BelowLeft => &[
                (left, below + 2.0),
                (right, below + 2.0),
                (far_left, below + LINE),
                (far_right, below + LINE),
            ],
            Place::Above => &[(centre, above - 2.0), (centre, above - LINE), (far_right, y), (far_left, y)],
            Place::Below => {
                &[(centre, y + 3.0), (centre, y + LINE + 3.0), (far_right, above), (far_left, above)]
            }
            Place::OnlyRight => &[(far_right, level), (right, below + 2.0), (far_right, above - 4.0)],
            Place::OnlyLeft => &[(far_left, level), (far_left, above), (far_left, below)],
        };
        corners.iter().map(|(x, y)| [*x, *y, width, height]).collect()
    }
}

impl Labels {
    pub(super) fn add(&mut self, label: Label) {
        self.all.push(label);
    }

    pub(super) fn reserve(&mut self, area: Area) {
        self.taken.push(area);
    }

    /// Registers a vertical or almost horizontal line that labels should avoid.
    pub(super) fn avoid(&mut self, from: (f64, f64), to: (f64, f64)) {
        let pieces = if (from.0 - to.0).abs() < 1.0 { 1 } else { 6 };
        let point = |piece: u32| {
            let share = f64::from(piece) / f64::from(pieces);
            (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share)
        };
        let area = |(a, b): ((f64, f64), (f64, f64))| {
            [a.0.min(b.0), a.1.min(b.1), (a.0 - b.0).abs(), (a.1 - b.1).abs()]
        };
        self.lines.extend((0..pieces).map(|piece| area((point(piece), point(piece + 1)))));
    }

    /// Draws the labels of everything up to `now_ns`.
    pub(super) fn draw(mut self, board: &mut Board, layout: &Layout, now_ns: u64) {
        let mut all = core::mem::take(&mut self.all);
        all.order_by_key(|label| (label.rank, label.at_ns));
        for label in all.iter().take(MAX_LABELS) {
            let Some((wording, area @ [x, y, ..])) = self.place(label, layout) else { continue };
            self.taken.push(area);
            if label.at_ns > now_ns {
                continue;
            }
            board.fill(area, Paint::Paper);
            for (at, line) in wording.lines().enumerate() {
                let baseline = y + 12.5 + LINE * at as f64;
                let is_left = x + area[2] < label.point.0;
                board.add(if is_left {
                    label.ink.ending((x + area[2], baseline), line)
                } else {
                    label.ink.text((x, baseline), line)
                });
            }
            if let Some(target) = &label.target {
                board.repeats.extend(target.repeat.clone().map(|name| (name, area)));
                board.targets.push((area, target.clone()));
            }
        }
    }

    fn place<'a>(&self, label: &'a Label, layout: &Layout) -> Option<(&'a str, Area)> {
        let is_inside = |[x, y, width, height]: Area| {
            x >= layout.left + AXIS
                && x + width <= layout.right
                && y >= layout.top - 8.0
                && y + height <= layout.bottom
        };
        let find = |may_cover_lines: bool| {
            let is_free = |area: &Area| {
                let hits = |others: &[Area]| others.iter().any(|other| touches(*area, *other));
                is_inside(*area) && !hits(&self.taken) && (may_cover_lines || !hits(&self.lines))
            };
            // If the label has to cover lines, use only its shortest wording.
            let shortest = label.wordings.len() - 1;
            let mut wordings = label.wordings[if may_cover_lines { shortest } else { 0 }..].iter();
            wordings
                .find_map(|wording| Some((wording.as_str(), label.areas(wording).into_iter().find(is_free)?)))
        };
        find(false).or_else(|| find(label.rank < Rank::Detail))
    }
}

fn touches([x, y, width, height]: Area, [left, top, wide, high]: Area) -> bool {
    left < x + width && x < left + wide && top < y + height && y < top + high
}
