//! The legend of the sequence diagram.

use super::{Lane, layout::DiagramLayout, marks};
use crate::{
    marks::hatch,
    picture::{Element, Paint, Path, px, text_width},
    text::in_words_of,
};
use quorate_model::{
    real_systems::Words,
    trace::{Actor, ActorAt, Arrival, Message, Operation, Outcome, StorageKind, Style},
    util::{ClientId, NodeId},
};

const ROW: f64 = 26.0;
const GAP: f64 = 22.0;

/// The left edge: aligned with the lanes, or at the very edge of a narrow picture.
pub(super) fn left(gutter: f64, width: f64) -> f64 {
    if width > 500.0 { gutter } else { 0.0 }
}

pub(super) fn height(lanes: &[Lane<'_>], left: f64, width: f64) -> f64 {
    (places(lanes, left, width).last().map_or(0.0, |(_, y)| *y / ROW) + 1.0) * ROW + 12.0
}

type Entry = (Mark, f64, &'static str);

/// The legend for leader–follower replication. Each entry is (mark, width, text).
const OF_LOGS: [Entry; 9] = [
    (Mark::Call, 32.0, "request"),
    (Mark::OneWay, 32.0, "sent without waiting"),
    (Mark::Reply, 32.0, "reply"),
    (Mark::Lost, 12.0, "lost message"),
    (Mark::Disk, 12.0, "on disk"),
    (Mark::Acknowledged, 17.0, "acknowledged"),
    (Mark::Leads, 8.0, "leader"),
    (Mark::Waits, 7.0, "client waits"),
    (Mark::Exposed, 28.0, "around a node: only it has an acknowledged write"),
];

/// The legend entries for leaderless replication.
const OF_VERSIONS: [Entry; 9] = [
    (Mark::Call, 32.0, "request"),
    (Mark::OneWay, 32.0, "sent without waiting"),
    (Mark::Reply, 32.0, "reply"),
    (Mark::Decides, 32.0, "answer that completed the request"),
    (Mark::Lost, 12.0, "lost message"),
    (Mark::Disk, 12.0, "on disk"),
    (Mark::Acknowledged, 17.0, "acknowledged"),
    (Mark::Coordinates, 22.0, "coordinator"),
    (Mark::Waits, 7.0, "client waits"),
];

/// All lanes share the legend, so it uses system-specific terms only if they are the same in every lane.
fn entries(lanes: &[Lane<'_>]) -> impl Iterator<Item = (Mark, f64, String)> {
    let first = lanes.first().map(|lane| lane.trace.words);
    let words = first
        .filter(|first| lanes.iter().all(|lane| lane.trace.words.leader == first.leader))
        .unwrap_or(Words::OURS);
    let of_lane = |lane: &Lane<'_>| match lane.trace.keeps {
        StorageKind::Log => OF_LOGS,
        StorageKind::Versions | StorageKind::Changes => OF_VERSIONS,
    };
    let mut entries = lanes.first().map_or(OF_LOGS, of_lane).to_vec();
    for entry in lanes.iter().flat_map(of_lane) {
        if entries.iter().all(|(mark, ..)| *mark != entry.0) {
            entries.push(entry);
        }
    }
    entries.into_iter().map(move |(mark, width, label)| (mark, width, in_words_of(words, label)))
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Mark {
    Client,
    Leader,
    Follower,
    Monitor,
    Heartbeat,
    Call,
    OneWay,
    Reply,
    Lost,
    Disk,
    Acknowledged,
    Leads,
    Waits,
    Exposed,
    Decides,
    Coordinates,
}

/// The position of each entry, relative to the left edge and the first row.
fn places(lanes: &[Lane<'_>], left: f64, width: f64) -> Vec<(f64, f64)> {
    let (mut x, mut y) = (left, 0.0);
    let mut places = Vec::new();
    for (_, wide, label) in entries(lanes) {
        let all = wide + 9.0 + text_width(&label, 14.0, false) * 0.92;
        if x > left && x + all > width {
            (x, y) = (left, y + ROW);
        }
        places.push((x, y));
        x += all + GAP;
    }
    places
}

pub(super) fn legend(layout: &DiagramLayout, lanes: &[Lane<'_>]) -> Element {
    let left = left(layout.gutter, layout.size.0);
    let top = layout.size.1 - height(lanes, left, layout.size.0) + ROW / 2.0 + 5.0;
    let mut layer = Element::group().with("aria-hidden", "true").with("class", "legend");
    for ((mark, wide, label), (x, y)) in entries(lanes).zip(places(lanes, left, layout.size.0)) {
        let at = format!("translate({} {})", px(x), px(top + y));
        let text = Element::text(wide + 9.0, 5.0, label).with("font-size", "14").with("fill", Paint::Ink);
        layer = layer.child(Element::group().with("transform", at).child(draw(mark)).child(text));
    }
    layer
}

/// The entries of [`list`].
const OVER_TIME: [Entry; 15] = [
    (Mark::Client, 28.0, "client"),
    (Mark::Leader, 24.0, "leader: takes the writes"),
    (Mark::Follower, 26.0, "follower: copies the leader"),
    (Mark::Monitor, 26.0, "chooses the next leader"),
    (Mark::Coordinates, 22.0, "node that handles the request"),
    (Mark::Call, 33.0, "request"),
    (Mark::Reply, 33.0, "answer"),
    (Mark::Decides, 33.0, "the last answer it waited for"),
    (Mark::OneWay, 33.0, "sent without waiting"),
    (Mark::Heartbeat, 27.0, "heartbeat"),
    (Mark::Lost, 13.0, "lost message"),
    (Mark::Disk, 13.0, "saved on disk"),
    (Mark::Acknowledged, 18.0, "“ok”"),
    (Mark::Waits, 8.0, "the client waits"),
    (Mark::Exposed, 29.0, "“ok” was sent, but only one node has it"),
];

/// The marks that a run has, as an HTML list.
pub fn list(lanes: &[Lane<'_>], layout: &DiagramLayout) -> Element {
    let marks = OVER_TIME.into_iter().filter(|(mark, ..)| mark.is_in(lanes, layout));
    crate::picture::key_list(marks.map(|(mark, width, text)| (draw(mark), width, text.into())))
}

impl Mark {
    /// True if this mark appears anywhere in the run.
    fn is_in(self, lanes: &[Lane<'_>], layout: &DiagramLayout) -> bool {
        lanes.iter().zip(&layout.lanes).any(|(lane, place)| {
            let (trace, spans) = (lane.trace, lane.spans);
            let has_log = trace.keeps == StorageKind::Log;
            let has_heartbeat = |is_heartbeat: bool, is_it: fn(&Message) -> bool| {
                let mut messages = place.messages.iter().map(|at| trace.message(*at));
                messages.any(|message| message.topic.is_heartbeat() == is_heartbeat && is_it(message))
            };
            let has = |is_it| has_heartbeat(false, is_it);
            let is_node = |at| matches!(trace.actor(at), Actor::Node(_));
            let acknowledged =
                |operation: &Operation| operation.kind.is_write() && operation.outcome == Outcome::Ok;
            match self {
                Mark::Client | Mark::Waits => !trace.operations.is_empty(),
                Mark::Leader | Mark::Leads => has_log && !spans.leads.all().is_empty(),
                Mark::Follower => {
                    let follows = |at: &ActorAt| is_node(*at) && spans.leads.at(*at, 0).is_none();
                    has_log && place.columns.iter().any(follows)
                }
                Mark::Monitor => place.columns.iter().any(|at| trace.actor(*at) == Actor::Monitor),
                Mark::Heartbeat => has_heartbeat(true, |_| true),
                Mark::Call => has(|message| message.style == Style::Call),
                Mark::OneWay => has(|message| message.style == Style::OneWay),
                Mark::Reply => has(|message| message.style == Style::Reply),
                Mark::Lost => has(|message| matches!(message.arrival, Arrival::Lost(..))),
                Mark::Disk => spans.flushes.all().iter().any(|flush| flush.value),
                Mark::Acknowledged => trace.operations.iter().any(acknowledged),
                Mark::Exposed => !spans.exposed.all().is_empty(),
                Mark::Decides => spans.requests.iter().any(|(_, request)| request.decided_by.is_some()),
                Mark::Coordinates => spans
                    .requests
                    .iter()
                    .any(|(_, request)| request.coordinator.is_some_and(|(at, _)| is_node(at))),
            }
        })
    }
}

/// Draws a mark to the right of the origin.
fn draw(mark: Mark) -> Element {
    let line = |to: f64| Element::line((0.0, 0.0), (to, 0.0), Paint::Ink, 1.6);
    let head = || Element::path("M32 0L23 3.6L23 -3.6Z".into(), Paint::Ink);
    match mark {
        Mark::Client => marks::role(Actor::Client(ClientId(1)), StorageKind::Log, false, false, (14.0, 0.0)),
        Mark::Leader => marks::leader((12.0, 0.0), 22.0),
        Mark::Follower => marks::role(Actor::Node(NodeId(2)), StorageKind::Log, false, false, (13.0, 0.0)),
        Mark::Monitor => marks::role(Actor::Monitor, StorageKind::Log, false, false, (13.0, 0.0)),
        Mark::Heartbeat => Element::line((0.0, 0.0), (26.0, 0.0), Paint::Edge, 1.0),
        Mark::Call => Element::group().child(line(26.0)).child(head()),
        Mark::OneWay => Element::group().child(line(32.0)).child(
            Element::path("M23 5L32 0L23 -5".into(), Paint::None)
                .with("stroke", Paint::Ink)
                .with("stroke-width", "1.6"),
        ),
        Mark::Reply => Element::group().child(line(26.0).with("stroke-dasharray", "5 4")).child(head()),
        Mark::Decides => Element::group()
            .child(Element::line((0.0, 0.0), (26.0, 0.0), Paint::Ink, 2.8).with("stroke-dasharray", "5 4"))
            .child(head()),
        Mark::Coordinates => marks::coordinator((11.0, 0.0)),
        Mark::Lost => marks::cross((6.0, 0.0), Paint::Ink),
        Mark::Disk => Element::rect((0.0, -6.0), (12.0, 12.0)).with("fill", Paint::Ink),
        Mark::Acknowledged => {
            let (rings, checks) = marks::acknowledged(Path::default(), Path::default(), (8.5, 0.0));
            marks::ringed(rings, checks, Paint::Ink)
        }
        Mark::Leads => Element::rect((0.0, -9.0), (8.0, 18.0)).with("fill", Paint::Lead),
        Mark::Waits => Element::rect((0.0, -9.0), (7.0, 18.0)).with("fill", Paint::Soft),
        Mark::Exposed => Element::group().child(hatch((0.0, -8.0), (28.0, 16.0))).child(
            Element::rect((0.0, -8.0), (28.0, 16.0))
                .with("fill", Paint::None)
                .with("stroke", Paint::Bad)
                .with("stroke-width", "1.5"),
        ),
    }
}
