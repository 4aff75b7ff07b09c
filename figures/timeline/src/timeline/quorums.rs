//! Draws what coordinators do in leaderless replication: which response completed the quorum, which replica was stale, and which
//! nodes store hints for other nodes.

use super::{
    Lane,
    label::{Label, LabelSpace, Side},
    layout::{DiagramLayout, LaneLayout},
    lines::{Line, Lines},
    marks, text,
};
use crate::picture::{Element, Paint, Path};
use quorate_model::{
    consistency::{self, LossReason},
    metrics::Request,
    trace::{Actor, ActorAt, Event, EventKind, MessageAt, OpKind, Operation, StorageKind, Topic, Trace},
    util::OrderBy,
};

/// Half the width of a coordinator's bar.
const BAR: f64 = 3.5;
/// The maximum number of labelled events.
const MAX_LABELS: usize = 60;

/// Draws a bar on a coordinator's lifeline while it handles an operation.
pub(super) fn work(lane: &Lane<'_>, layout: &DiagramLayout, place: &LaneLayout, until_ns: u64) -> Element {
    let mut bars = Path::default();
    for (x, from_ns, request) in
        coordinated(lane, layout, place).filter(|(_, from_ns, _)| *from_ns < until_ns)
    {
        let to_ns = ended_ns(lane, request).unwrap_or(u64::MAX).min(until_ns);
        let (top, foot) = (layout.y(from_ns), layout.y(to_ns));
        bars = marks::boxed(bars, (x - BAR, top), (2.0 * BAR, (foot - top).max(1.0)));
    }
    Element::path(bars.0, Paint::Paper).with("stroke", Paint::Lead).with("stroke-width", "1.5")
}

/// Keeps labels off the bars that [`work`] draws.
pub(super) fn reserve_work(
    lane: &Lane<'_>,
    layout: &DiagramLayout,
    place: &LaneLayout,
    space: &mut LabelSpace,
) {
    for (x, from_ns, request) in coordinated(lane, layout, place) {
        let to_ns = ended_ns(lane, request).unwrap_or(layout.axis.to_ns);
        space.reserve_line((x, layout.y(from_ns)), (x, layout.y(to_ns)));
    }
}

/// Draws a coordinator mark where a node starts coordinating.
pub(super) fn coordinators(
    lane: &Lane<'_>,
    layout: &DiagramLayout,
    place: &LaneLayout,
) -> Vec<(u64, Element)> {
    coordinator_places(lane, layout, place)
        .into_iter()
        .map(|(at_ns, at)| (at_ns, marks::coordinator(at)))
        .collect()
}

/// The time and the place of each coordinator mark. Operations that start together share one, and a pill hides it.
pub(super) fn coordinator_places(
    lane: &Lane<'_>,
    layout: &DiagramLayout,
    place: &LaneLayout,
) -> Vec<(u64, (f64, f64))> {
    const HEIGHT: f64 = 21.0;
    let mut last: Vec<(f64, f64)> = Vec::new();
    let marks = coordinated(lane, layout, place).filter_map(|(x, from_ns, request)| {
        let y = mark_y(lane, layout, request.coordinator?.0, from_ns);
        let is_apart = from_ns >= layout.axis.from_ns
            && !last.iter().any(|at| (x - at.0).abs() < HEIGHT && (y - at.1).abs() < HEIGHT);
        let is_covered = place.pills.iter().any(|pill| {
            let [left, top, right, bottom] = pill.area;
            (left - 4.0..right + 4.0).contains(&x) && (top - 4.0..bottom + 4.0).contains(&y)
        });
        (is_apart && !is_covered).then(|| {
            last.push((x, y));
            (from_ns, (x, y))
        })
    });
    marks.collect()
}

/// The height of a coordinator's mark. It moves up if it would hide the node's own disk write, except on phones, where
/// labels need that room.
fn mark_y(lane: &Lane<'_>, layout: &DiagramLayout, node: ActorAt, from_ns: u64) -> f64 {
    const CLEARANCE: f64 = 15.0;
    let flushes = lane.spans.flushes.within(from_ns, from_ns + 1).filter(|_| layout.size.0 > 500.0);
    let own = flushes.filter(|span| span.actor == node && span.from_ns == from_ns);
    own.fold(layout.y(from_ns), |y, span| y.min(layout.y(span.to_ns) - CLEARANCE))
}

/// The coordinated operations in the view, each with its coordinator's lifeline and its start time.
fn coordinated<'a>(
    lane: &'a Lane<'_>,
    layout: &'a DiagramLayout,
    place: &'a LaneLayout,
) -> impl Iterator<Item = (f64, u64, &'a Request)> {
    let view = &layout.axis;
    let requests = lane
        .spans
        .requests
        .iter()
        .filter(|_| layout.is_detailed && lane.trace.keeps == StorageKind::Versions);
    requests.filter_map(move |(_, request)| {
        let (who, from_ns) = request.coordinator?;
        let is_seen = view.shows(from_ns.max(view.from_ns))
            && ended_ns(lane, request).is_none_or(|ns| ns >= view.from_ns);
        let is_node = matches!(lane.trace.actor(who), Actor::Node(_));
        (is_seen && is_node).then(|| (place.x(who), from_ns, request))
    })
}

/// Draws the responses that completed a quorum on top of the other messages.
pub(super) fn deciding(
    lane: &Lane<'_>,
    layout: &DiagramLayout,
    place: &LaneLayout,
    until_ns: u64,
) -> Option<Element> {
    if !layout.is_detailed {
        return None;
    }
    let mut decided: Vec<MessageAt> =
        lane.spans.requests.iter().filter_map(|(_, request)| request.decided_by).collect();
    decided.order();
    let mut lines = Lines::default();
    for known in place.messages.iter().filter(|known| decided.binary_search(known).is_ok()) {
        let message = lane.trace.message(*known);
        if let Some(line) = Line::new(lane, layout, place, *known, until_ns) {
            lines.add(message, &line, true);
        }
    }
    (!decided.is_empty()).then(|| lines.draw(Paint::Ink, 2.5))
}

/// True if a message affected the content or timing of a client's response. Busy diagrams draw all other messages in the
/// background.
pub(super) fn matters(lane: &Lane<'_>, at: MessageAt) -> bool {
    let message = lane.trace.message(at);
    let Some(request) = message.op.and_then(|op| lane.spans.requests.get(op)) else { return true };
    let is_of_client = matches!(message.topic, Topic::Request | Topic::Done | Topic::Refused);
    // The replica that completed the quorum.
    let decided = request.decided_by.map(|at| lane.trace.message(at).from);
    let is_decisive = decided.is_some_and(|replica| [message.from, message.to].contains(&replica));
    is_of_client || is_decisive || request.short.is_some() || is_old_copy(lane, at)
}

/// The time at which a coordinator completed an operation, gave up or crashed, in nanoseconds.
fn ended_ns(lane: &Lane<'_>, request: &Request) -> Option<u64> {
    request.decided_ns.or(request.short.map(|(at_ns, ..)| at_ns)).or_else(|| {
        let (node, from_ns) = request.coordinator?;
        let crash = lane.spans.off.all().iter().find(|off| off.actor == node && off.from_ns >= from_ns)?;
        Some(crash.from_ns)
    })
}

/// True if a replica answered with an older version than the read returned.
pub(super) fn is_old_copy(lane: &Lane<'_>, at: MessageAt) -> bool {
    let message = lane.trace.message(at);
    let request = message.op.and_then(|op| lane.spans.requests.get(op));
    match (message.topic, message.version, request) {
        (Topic::Found, Some(version), Some(request)) => {
            request.chosen.iter().any(|chosen| lane.trace.is_older(version, *chosen))
        }
        _ => false,
    }
}

/// The label of a coordinator event or hint event, and whether it reports a problem.
fn note(trace: &Trace, event: &Event) -> Option<(String, bool)> {
    let who = |at| text::actor(trace, at);
    Some(match event.what {
        EventKind::Sloppy { whom, .. } => (format!("{} stands in", who(whom)), true),
        EventKind::Short { op, got, need, among } => {
            let kind = if trace.operation(op).kind.is_write() { "write" } else { "read" };
            let is_timeout = text::is_timeout(trace, op, event.at_ns);
            let problem = text::too_few(is_timeout, got, need, &text::in_data_centre(trace, among));
            (format!("{kind} {problem}"), true)
        }
        EventKind::Hinted { .. } => (hints(trace, event)?, false),
        EventKind::Unhinted { is_delivered: false, .. } => ("hint given up".into(), true),
        EventKind::Dropped { why: quorate_model::trace::DropReason::Purged, .. } => {
            ("tombstone purged".into(), false)
        }
        _ => return None,
    })
}

/// A combined label for all hints that a node stores at the same instant. `None` unless `event` stores the last of those hints.
fn hints(trace: &Trace, event: &Event) -> Option<String> {
    let events = trace.events[..trace.events_until(event.at_ns)].iter().rev();
    let now = events.take_while(|other| other.at_ns == event.at_ns);
    let mut hints =
        now.filter(|other| other.actor == event.actor && matches!(other.what, EventKind::Hinted { .. }));
    hints.next().filter(|last| *last == event)?;
    Some(match (hints.count(), event.what) {
        (0, EventKind::Hinted { whom, .. }) => {
            format!("{} keeps a hint for {}", text::actor(trace, event.actor), text::actor(trace, whom))
        }
        (others, _) => format!("keeps {} hints", others + 1),
    })
}

/// The result of a read whose client asked the replicas itself. No message carries that result, so it needs its own label.
fn own_result(trace: &Trace, read: &Operation, request: &Request) -> Option<String> {
    let is_own =
        read.kind == OpKind::Get && request.coordinator?.0 == read.client && request.chosen.len() < 2;
    is_own.then(|| {
        format!("{} finds {}", text::actor(trace, read.client), text::pair(trace, read.key, read.result))
    })
}

/// Labels for the first acknowledged write that was lost, and for the timestamps that decided it. Each is (coordinator, time in
/// nanoseconds, text, whether it reports a problem).
fn losses(lane: &Lane<'_>) -> Vec<(ActorAt, u64, String, bool)> {
    let (trace, mut labels) = (lane.trace, Vec::new());
    if let Some((op, lost_ns)) =
        lane.spans.lost(u64::MAX).next().filter(|_| trace.keeps == StorageKind::Versions)
        && let Some(Request { coordinator: Some((node, _)), made: Some(made), .. }) =
            lane.spans.requests.get(op)
    {
        labels.push((*node, lost_ns, text::is_lost(&text::operation_name(trace, op)), true));
        let reason = consistency::lost(trace).into_iter().find(|lost| lost.op == op).map(|lost| lost.why);
        let Some(LossReason::Replaced { by, has_later_clock: true }) = reason else { return labels };
        labels.extend([by, *made].into_iter().filter_map(|version| {
            let version = trace.versions.get(version);
            let (node, at_ns) = lane.spans.requests.get(version.op)?.coordinator?;
            // A logical clock shows no time, and a client's clock isn't the coordinator's.
            let clock_us =
                u64::try_from(version.clock_us).ok().filter(|_| version.clock_us == version.local_us)?;
            Some((node, at_ns, format!("its clock: {}", text::short_instant(clock_us * 1_000)), false))
        }));
    }
    labels
}

/// The labels of coordinator events, hint events, losses and results, each with its time and candidate positions.
pub(super) fn words(lane: &Lane<'_>, layout: &DiagramLayout, place: &LaneLayout) -> Vec<(u64, Vec<Label>)> {
    /// Half the size of the mark that a label sits next to.
    const REACH: f64 = 6.0;
    let label = |text| Label::new(text, (0.0, 0.0), Side::Left).sized(13.0);
    let places = |label: Label, actor, at_ns, offsets: &[f64]| {
        let (x, y) = (place.x(actor), layout.y(at_ns));
        let around = |down: &f64| label.around([x - REACH, y - REACH + down, x + REACH, y + REACH + down]);
        (at_ns, offsets.iter().flat_map(around).collect())
    };
    let view = &layout.axis;
    let events = &lane.trace.events;
    let first = events.partition_point(|event| event.at_ns < view.from_ns);
    let within = events[first..]
        .iter()
        .take_while(|event| event.at_ns <= view.to_ns)
        .filter(|event| view.shows(event.at_ns));
    let notes = within.filter_map(|event| {
        note(lane.trace, event).map(|(text, is_bad)| (event.actor, event.at_ns, text, is_bad))
    });
    let losses = losses(lane).into_iter().filter(|(_, at_ns, ..)| view.shows(*at_ns));
    let notes = losses.chain(notes).map(|(node, at_ns, text, is_bad)| {
        let label = label(text);
        let label =
            if is_bad { label.bold().in_paint(Paint::Bad).vital() } else { label.in_paint(Paint::Soft) };
        places(label, node, at_ns, &[0.0, 15.0, 30.0, -14.0])
    });
    let results = lane.spans.requests.iter().filter(|_| layout.is_detailed).filter_map(|(op, request)| {
        let read = lane.trace.operation(op);
        let done_ns = read.done_ns().filter(|ns| view.shows(*ns))?;
        let label = label(own_result(lane.trace, read, request)?).bold().vital();
        // A result never moves down, where it would seem to come after a repair.
        Some(places(label, read.client, done_ns, &[0.0]))
    });
    notes.chain(results).take(MAX_LABELS).collect()
}
