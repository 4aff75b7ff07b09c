//! Draws messages as lines between lifelines.

use super::{
    Lane,
    label::{Label, Side},
    layout::{DiagramLayout, LaneLayout},
};
use crate::picture::{Element, Paint, Path};
use quorate_model::trace::{Arrival, Loss, Message, MessageAt, OpAt, Style, Topic};

type Point = (f64, f64);

/// The visible part of a message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Line {
    pub(super) from: Point,
    pub(super) to: Point,
    pub(super) end: End,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum End {
    /// An arrowhead: the message arrives.
    Head,
    /// A cross: the message is lost here.
    Cross,
    /// No mark: the message is still in flight, or leaves the view.
    Cut,
}

/// The gaps between a message's line and the lifelines, at its start and at its end.
const START: f64 = 5.0;
const ARRIVES: f64 = 6.0;
/// The gap at the end of a message that leaves room for an acknowledgement ring.
const AT_RING: f64 = 9.0;
const AT_CROSS: f64 = 7.0;
const AT_WALL: f64 = 13.0;
/// If the network loses a message, only this fraction of its line is drawn.
const HALFWAY: f64 = 0.5;

impl Line {
    /// The line of a message up to a given time. `None` if none of it is visible.
    pub(super) fn new(
        lane: &Lane<'_>,
        layout: &DiagramLayout,
        place: &LaneLayout,
        at: MessageAt,
        until_ns: u64,
    ) -> Option<Line> {
        let message = lane.trace.message(at);
        let (left, right) = (place.x(message.from), place.x(message.to));
        let wide = (right - left).abs();
        if message.sent_ns > until_ns || wide < 1.0 {
            return None;
        }
        let wall = || place.walls.iter().find(|wall| wall.stops(left, right, message.sent_ns));
        // When the message ends, and two fractions of the distance: where its line stops, and how far it gets by then.
        let (end_ns, ends, whole) = match message.arrival {
            Arrival::At(ns) => (ns, 1.0 - ends_before(message) / wide, 1.0),
            Arrival::InTransit(ns) => (ns, 1.0, 1.0),
            Arrival::Lost(ns, Loss::Off) => (ns, 1.0 - AT_CROSS / wide, 1.0),
            Arrival::Lost(ns, _) => {
                let ends = wall().map_or(HALFWAY, |wall| ((wall.x - left).abs() - AT_WALL) / wide);
                (ns, ends, ends)
            }
        };
        // The line is straight, also where the axis is uneven.
        let [top, foot] = [message.sent_ns, end_ns].map(|ns| layout.axis.position_beyond(ns));
        let high = (foot - top).max(1e-6);
        let share =
            |ns: u64| if ns >= end_ns { whole } else { (layout.axis.position(ns) - top) / high * whole };
        let first = if message.sent_ns < layout.axis.from_ns { share(layout.axis.from_ns) } else { 0.0 }
            .max(START / wide);
        let last = share(until_ns.min(layout.axis.to_ns)).min(ends);
        if last <= first {
            return None;
        }
        let point = |share: f64| (left + (right - left) * share, layout.top + top + share / whole * high);
        let end = match message.arrival {
            _ if last < ends => End::Cut,
            Arrival::At(_) => End::Head,
            Arrival::Lost(..) => End::Cross,
            Arrival::InTransit(_) => End::Cut,
        };
        Some(Line { from: point(first), to: point(last), end })
    }

    /// Candidate positions for a label: above the line, then below it. On each side, the first choice is a third of the way
    /// along. If the line joins others at its end, the first choice is its start, where the label can't seem to be theirs.
    pub(super) fn places(&self, label: &Label, joins_others: bool) -> Vec<Label> {
        const USUAL: [f64; 7] = [0.31, 0.2, 0.44, 0.56, 0.68, 0.8, 0.08];
        const FROM_START: [f64; 7] = [0.02, 0.08, 0.2, 0.31, 0.44, 0.56, 0.68];
        const ABOVE: f64 = 6.0;
        let shares = if joins_others { FROM_START } else { USUAL };
        let (above, below) =
            if self.to.0 > self.from.0 { (Side::Left, Side::Right) } else { (Side::Right, Side::Left) };
        let place = |share: f64, down: f64, side: Side| {
            let (x, y) = self.at(share);
            label.moved((x, y + down), side)
        };
        // Extend the text away from the sloping line, so that the two never cross.
        let upper = shares.map(|share| place(share, -ABOVE, above));
        let lower = shares.map(|share| place(share, label.size + 1.0, below));
        if joins_others {
            upper.into_iter().zip(lower).flat_map(<[Label; 2]>::from).collect()
        } else {
            upper.into_iter().chain(lower).collect()
        }
    }

    /// Extra candidate positions for a label that is longer than its line: around the marks at both ends.
    pub(super) fn places_at_ends(&self, label: &Label) -> Vec<Label> {
        let around =
            |(x, y): Point, wide: f64, high: f64| label.around([x - wide, y - high, x + wide, y + high]);
        let row = |high| {
            [around(self.from, 0.0, high), around(self.to, 0.0, high), around(self.to, 15.0, high)].concat()
        };
        // Try further down but not further up, where the label would seem to belong to an earlier request.
        let below = [48.0, 64.0, 80.0].map(|down| label.moved((self.from.0, self.from.1 + down), Side::Left));
        [row(8.0), row(12.0), below.into()].concat()
    }

    /// The point at a fraction of the line's length.
    fn at(&self, share: f64) -> Point {
        (self.from.0 + (self.to.0 - self.from.0) * share, self.from.1 + (self.to.1 - self.from.1) * share)
    }

    /// The direction as a unit vector.
    fn along(&self) -> Point {
        let (x, y) = (self.to.0 - self.from.0, self.to.1 - self.from.1);
        let length = libm::sqrt(x * x + y * y).max(1e-6);
        (x / length, y / length)
    }

    /// The two back corners of an arrowhead.
    fn head(&self, length: f64, half: f64) -> [Point; 2] {
        let (x, y) = self.along();
        let (foot_x, foot_y) = (self.to.0 - x * length, self.to.1 - y * length);
        [(foot_x - y * half, foot_y + x * half), (foot_x + y * half, foot_y - x * half)]
    }
}

/// When a message arrives, or would have.
pub(super) const fn end_ns(message: &Message) -> u64 {
    let (Arrival::At(ns) | Arrival::InTransit(ns) | Arrival::Lost(ns, _)) = message.arrival;
    ns
}

/// The operation that a message is about. If it carries several writes, the last one.
pub fn carried(lane: &Lane<'_>, message: &Message) -> Option<OpAt> {
    let [first, last] = message.positions;
    let has_entries =
        matches!(message.topic, Topic::Entries | Topic::Confirm | Topic::Snapshot) && first <= last;
    let entry = || lane.spans.entry(message.partition, last, message.epoch).filter(|_| has_entries);
    message.op.or_else(|| Some(lane.trace.versions.get(message.version?).op)).or_else(entry)
}

/// The gap between the end of a message and its lifeline.
fn ends_before(message: &Message) -> f64 {
    if message.topic == Topic::Done { AT_RING } else { ARRIVES }
}

/// The lines of a lane, with one path per style.
#[derive(Default)]
pub(super) struct Lines {
    solid: Path,
    dashed: Path,
    /// Responses to clients.
    told: Path,
    heads: Path,
    crosses: Path,
    upkeep: Path,
}

impl Lines {
    /// Adds a message. In crowded diagrams `has_head` is false, because arrowheads would hide everything else.
    pub(super) fn add(&mut self, message: &Message, line: &Line, has_head: bool) {
        let path = match (message.style, message.topic) {
            (_, topic) if topic.is_heartbeat() => &mut self.upkeep,
            (Style::Reply, Topic::Done | Topic::Refused) => &mut self.told,
            (Style::Reply, _) => &mut self.dashed,
            _ => &mut self.solid,
        };
        *path = core::mem::take(path).to(line.from).line(line.to);
        match line.end {
            End::Cut => {}
            End::Cross => {
                let (x, y) = line.to;
                let path = core::mem::take(&mut self.crosses).to((x - 4.5, y - 4.5)).line((x + 4.5, y + 4.5));
                self.crosses = path.to((x + 4.5, y - 4.5)).line((x - 4.5, y + 4.5));
            }
            End::Head if !has_head => {}
            End::Head if message.style == Style::OneWay => {
                let [one, other] = line.head(9.0, 5.0);
                self.solid = core::mem::take(&mut self.solid).to(one).line(line.to).line(other);
            }
            End::Head => {
                let [one, other] = line.head(9.0, 3.6);
                self.heads = core::mem::take(&mut self.heads).to(line.to).line(one).line(other).close();
            }
        }
    }

    pub(super) fn draw(self, paint: Paint, width: f64) -> Element {
        let stroked = |path: Path, width: f64, dashes: Option<&'static str>, paint: Paint| {
            let is_empty = path.0.is_empty();
            let path = Element::path(path.0, Paint::None).with("stroke", paint).with("stroke-width", width);
            let path = if let Some(dashes) = dashes { path.with("stroke-dasharray", dashes) } else { path };
            (!is_empty).then_some(path)
        };
        let heads = (!self.heads.0.is_empty()).then(|| Element::path(self.heads.0, paint));
        Element::group()
            .children(stroked(self.upkeep, 1.0, None, Paint::Edge))
            .children(stroked(self.solid, width, None, paint))
            .children(stroked(self.dashed, width, Some("5 4"), paint))
            .children(stroked(self.told, width + 0.3, Some("6 4"), paint))
            .children(heads)
            .children(stroked(self.crosses, width + 0.9, None, paint))
    }
}
