//! The layers of the sequence diagram, in drawing order.

use super::{
    Lane,
    bars::bars,
    events::{self, Annotations},
    head,
    label::{Label, Side},
    layout::{DiagramLayout, LaneLayout},
    legend::legend,
    lines::{Line, Lines},
    quorums,
    scale::Gridlines,
};
use crate::picture::{Element, Paint, Part, Path};
use quorate_model::trace::{Message, OpAt, Topic};

/// A gridline's label is hidden within this distance of the current-time line.
const NEAR_NOW: f64 = 25.0;
/// The width of the clickable area along a message.
const PRESS: f64 = 12.0;
/// The maximum number of clickable operations per lane.
const MAX_OPERATIONS: usize = 60;

fn pairs<'a, 'b>(
    lanes: &'a [Lane<'b>],
    layout: &'a DiagramLayout,
) -> impl Iterator<Item = (&'a Lane<'b>, &'a LaneLayout)> {
    lanes.iter().zip(&layout.lanes)
}

/// The layer that changes only with the visible time window: mode titles, actor names and the legend.
pub fn background(lanes: &[Lane<'_>], layout: &DiagramLayout) -> Element {
    let unit = layout.scale.gridlines().unit;
    let heads = pairs(lanes, layout).map(|(lane, place)| head::head(lane, layout, place));
    let mut layer = Element::group().children(heads);
    if !layout.scale.is_flat() {
        let unit =
            note(layout.gutter - 12.0, layout.scale.top - 15.0, unit.symbol()).with("text-anchor", "end");
        layer = layer.child(unit);
    }
    if layout.options.has_legend { layer.child(legend(layout, lanes)) } else { layer }
}

fn note(x: f64, y: f64, content: impl Into<String>) -> Element {
    Element::text(x, y, content).with("font-size", "14").with("fill", Paint::Soft)
}

/// Lines and bars for everything up to the current time.
pub fn shapes(lanes: &[Lane<'_>], layout: &DiagramLayout) -> Element {
    let until_ns = layout.until_ns();
    let is_dimmed = layout.options.chosen.is_some();
    let lane = |(lane, place): (&Lane<'_>, &LaneLayout)| {
        let [background, lines] = events::messages(lane, layout, place, until_ns);
        let (paint, width) = match (is_dimmed, layout.is_detailed) {
            (true, _) => (Paint::Edge, 1.2),
            (false, true) => (Paint::Ink, 1.6),
            (false, false) => (Paint::Edge, 0.7),
        };
        Element::group()
            .child(bars(lane, layout, place, until_ns))
            .child(quorums::work(lane, layout, place, until_ns))
            .children(events::disks(lane, layout, place, until_ns))
            .child(background.draw(Paint::Edge, f64::min(width, 1.0)))
            .child(lines.draw(paint, width))
            .children(quorums::deciding(lane, layout, place, until_ns).filter(|_| !is_dimmed))
    };
    Element::group().children(gridlines(layout)).children(pairs(lanes, layout).map(lane))
}

fn gridlines(layout: &DiagramLayout) -> Vec<Element> {
    if layout.scale.is_flat() {
        return Vec::new();
    }
    let Gridlines { unit, decimals, times } = layout.scale.gridlines();
    let mut path = Path::default();
    let mut numbers = Element::group();
    let now = layout.y(layout.now_ns);
    for at_ns in times.into_iter().take_while(|at_ns| *at_ns <= layout.now_ns) {
        let y = layout.y(at_ns);
        path = path.to((layout.gutter - 4.0, y)).line((layout.size.0, y));
        if now - y > NEAR_NOW {
            let number = note(layout.gutter - 12.0, y + 5.0, unit.number(at_ns, decimals));
            numbers = numbers.child(number.with("text-anchor", "end"));
        }
    }
    let path = Element::path(path.0, Paint::None).with("stroke", Paint::Line).with("stroke-width", "1");
    vec![path, numbers]
}

/// Marks and labels for everything up to the current time.
pub fn annotations(lanes: &[Lane<'_>], layout: &DiagramLayout) -> Element {
    let until_ns = layout.until_ns();
    let lane = |(lane, place): (&Lane<'_>, &LaneLayout)| {
        Element::group()
            .child(Annotations::new(lane, layout, place).draw(until_ns))
            .child(events::answers(lane, layout, place, until_ns))
    };
    let mut layer = Element::group().children(pairs(lanes, layout).map(lane));
    if !layout.is_detailed {
        let place = (layout.size.0, layout.scale.bottom() + 22.0);
        let many = Label::new(crate::timeline::text::too_many(layout.messages), place, Side::Right).bold();
        layer = layer.child(many.draw());
    }
    layer
}

/// Highlights the messages of the selected operation by drawing them on top.
pub fn highlight(lanes: &[Lane<'_>], layout: &DiagramLayout) -> Element {
    let layer = Element::group().with("class", "chosen").with("aria-hidden", "true");
    let Some((number, op)) = layout.options.chosen else { return layer };
    let number = usize::from(number);
    let (Some(lane), Some(place)) = (lanes.get(number), layout.lanes.get(number)) else { return layer };
    let mut lines = Lines::default();
    for known in &place.messages {
        let message = lane.trace.message(known.0);
        if belongs(lane, message, op)
            && let Some(line) = Line::new(lane, layout, place, *known, layout.until_ns())
        {
            lines.add(message, &line, true);
        }
    }
    layer.child(lines.draw(Paint::Ink, 2.5))
}

/// True if a message belongs to an operation: directly, or because it replicates what the operation wrote.
fn belongs(lane: &Lane<'_>, message: &Message, op: OpAt) -> bool {
    if message.op == Some(op) {
        return true;
    }
    let Some(known) = lane.trace.operations.get(op.at()) else { return false };
    let made = lane.spans.requests.get(op).and_then(|request| request.made);
    if message.version.is_some() && message.version == made {
        return true;
    }
    let carries = matches!(message.topic, Topic::Entries | Topic::Confirm | Topic::Snapshot);
    let [first, last] = message.positions;
    message.op.is_none()
        && carries
        && message.partition == known.partition
        && known.position.is_some_and(|position| (first..=last).contains(&position))
}

/// Click targets for messages and operations that have started by the current time. Omitted if there are too many messages.
pub fn press_targets(lanes: &[Lane<'_>], layout: &DiagramLayout) -> Element {
    let mut layer = Element::group().with("class", "hits");
    if !layout.is_detailed {
        return layer;
    }
    let mut is_first = true;
    for (number, (lane, place)) in (0..).zip(pairs(lanes, layout)) {
        let operations = operations(lane, layout, place, number);
        for hit in operations.into_iter().chain(messages(lane, layout, place, number)) {
            // All targets share one tab stop. The arrow keys move between them.
            layer = layer.child(hit.with("tabindex", if is_first { "0" } else { "-1" }));
            is_first = false;
        }
    }
    layer
}

fn hit(element: Element, part: Part, label: String) -> Element {
    element.with("role", "button").with("class", "hit").with("aria-label", label).with_part(part)
}

fn messages(lane: &Lane<'_>, layout: &DiagramLayout, place: &LaneLayout, number: u8) -> Vec<Element> {
    let one = |known: &(quorate_model::trace::MessageAt, Option<f64>)| {
        let line = Line::new(lane, layout, place, *known, layout.until_ns())?;
        let path = Element::line(line.from, line.to, Paint::None, PRESS);
        // Without this, an invisible line would ignore the pointer.
        let path = path.with("pointer-events", "stroke");
        let label = crate::timeline::text::message(lane.trace, lane.spans, known.0);
        Some(hit(path, Part::Message(number, known.0), label))
    };
    place.messages.iter().filter_map(one).collect()
}

fn operations(lane: &Lane<'_>, layout: &DiagramLayout, place: &LaneLayout, number: u8) -> Vec<Element> {
    let view = layout.scale.view;
    let until_ns = layout.until_ns();
    let spans = lane.spans.waits.within(view.from_ns, until_ns).take(MAX_OPERATIONS);
    let one = |span: &quorate_model::metrics::Span<OpAt>| {
        let (top, foot) = (layout.y(span.from_ns), layout.y(span.to_ns.min(until_ns)));
        let area = Element::rect((place.x(span.actor) - 18.0, top), (22.0, (foot - top).max(2.0)));
        let label = crate::timeline::text::operation(lane.trace, lane.spans, span.value);
        hit(area.with("fill", "transparent"), Part::Operation(number, span.value), label)
    };
    spans.map(one).collect()
}

/// Draws the current-time line, its label, and each lane's statistics so far. This layer is below the event labels, so the line
/// never covers them.
pub fn current_time(lanes: &[Lane<'_>], layout: &DiagramLayout) -> Element {
    const TAB: f64 = 24.0;
    let y = layout.y(layout.now_ns);
    let Gridlines { unit, decimals, .. } = layout.scale.gridlines();
    let tab = layout.gutter - 4.0;
    let line = Element::line((tab - 2.0, y), (layout.size.0, y), Paint::Accent, 2.5);
    let number = Element::text(tab / 2.0, y + 5.0, unit.number(layout.now_ns, decimals))
        .with("font-size", "15")
        .with("font-weight", "700")
        .with("text-anchor", "middle")
        .with("fill", Paint::Paper);
    let facts = pairs(lanes, layout).map(|(lane, place)| head::facts(lane, layout, place));
    Element::group()
        .children(facts)
        .child(line)
        .child(Element::rect((0.0, y - TAB / 2.0), (tab, TAB)).with("rx", "4").with("fill", Paint::Accent))
        .child(number)
}
