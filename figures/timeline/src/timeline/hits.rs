//! The marks that readers can press or drag, apart from cards and pills: lifelines, messages, arrowheads and the ends of failures.

use super::{
    Lane,
    layers::pairs,
    layout::{DiagramLayout, LaneLayout},
    lines::{End, Line},
    overlay::STRIPE_X,
    pills, text,
};
use crate::{
    board::Ink,
    grip::Point,
    picture::{Element, Paint, Part, Path},
};
use quorate_model::{
    metrics::Span,
    scenario::Verb,
    trace::{Arrival, MessageAt, OpAt, Style},
};

/// The width of the area along a message that can be pressed.
const PRESS: f64 = 12.0;
/// The maximum number of operations, and of knobs of each kind, that can be pressed in a lane.
const MAX: usize = 60;

/// Invisible targets. They lie below everything else.
pub fn press_targets(lanes: &[Lane<'_>], layout: &DiagramLayout) -> Element {
    let lane = |(lane, place): (&Lane<'_>, &LaneLayout)| {
        let half = (place.pitch / 2.0).min(18.0);
        // The keyboard has the same menus on the cards.
        let lifelines = place.columns.iter().map(|actor| {
            let area = Element::rect((place.x(*actor) - half, layout.top), (2.0 * half, layout.axis.height));
            area.with("fill", "transparent")
                .with("class", "lifeline")
                .with_part(Part::Lifeline(place.number, *actor))
        });
        let hits = operations(lane, layout, place)
            .chain(messages(lane, layout, place))
            .filter(|_| layout.is_detailed);
        // They share one tab stop, and the arrow keys move between them.
        let hits = hits
            .enumerate()
            .map(|(at, (element, part, label))| element.pressable(part, "hit", label, at == 0));
        Element::group().children(lifelines).child(Element::group().children(hits))
    };
    Element::group().with("class", "hits").children(pairs(lanes, layout).map(lane))
}

fn messages<'a>(
    lane: &'a Lane<'_>,
    layout: &'a DiagramLayout,
    place: &'a LaneLayout,
) -> impl Iterator<Item = (Element, Part, String)> {
    place.messages.iter().filter_map(|at| {
        let line = Line::new(lane, layout, place, *at, layout.now_ns)?;
        // Without `pointer-events`, an invisible line would ignore the pointer.
        let path = Element::line(line.from, line.to, Paint::None, PRESS).with("pointer-events", "stroke");
        Some((path, Part::Message(place.number, *at), text::message(lane.trace, lane.spans, *at)))
    })
}

fn operations<'a>(
    lane: &'a Lane<'_>,
    layout: &'a DiagramLayout,
    place: &'a LaneLayout,
) -> impl Iterator<Item = (Element, Part, String)> {
    let spans = lane
        .spans
        .waits
        .within(layout.axis.from_ns, layout.now_ns)
        .filter(|span| layout.axis.shows(span.from_ns));
    spans.take(MAX).map(|span: &Span<OpAt>| {
        let (top, foot) = (layout.y(span.from_ns), layout.y(span.to_ns));
        let area = Element::rect((place.x(span.actor) - 16.0, top), (16.0, (foot - top).max(2.0)))
            .with("fill", "transparent");
        (area, Part::Operation(place.number, span.value), text::operation(lane.trace, lane.spans, span.value))
    })
}

/// The round handles: on arrowheads, at the end of failures that are never repaired, and those of the protocol.
pub fn knobs(lanes: &[Lane<'_>], layout: &DiagramLayout) -> Element {
    let lane = |(lane, place): (&Lane<'_>, &LaneLayout)| {
        let own = (0..)
            .zip(&lane.protocol.overlay().knobs)
            .filter(|(_, knob)| layout.axis.shows(knob.at_ns))
            .take(MAX);
        let own = own.enumerate().map(|(count, (number, it))| {
            let (right, radius) = if it.is_on_stripe { (STRIPE_X + 7.0, 7.0) } else { (0.0, 16.0) };
            let at = (place.x(it.actor) + right, layout.y(it.at_ns));
            knob(at, radius, Part::Knob(place.number, number), &it.label, count < 3)
                .sliding((it.at_ns, lane.trace.end_ns), text::instant(it.at_ns))
        });
        Element::group()
            .children(arrowheads(lane, layout, place))
            .children(own)
            .children(repairs(lane, layout, place))
    };
    Element::group().children(pairs(lanes, layout).filter(|_| layout.options.budget.is_none()).map(lane))
}

fn knob(at: Point, radius: f64, part: Part, label: &str, is_stop: bool) -> Element {
    let ring = Element::disc(at, radius)
        .with("class", "frame")
        .with("fill", Paint::Accent)
        .with("stroke", Paint::Accent);
    let drawn = Element::group()
        .keyed(part.name())
        .child(Element::disc(at, radius.max(12.0)).with("fill", "transparent"))
        .child(ring);
    drawn.pressable(part, "handle knob", label.into(), is_stop)
}

/// Only the first arrowhead on each link is a tab stop, because all of them change the same latency.
fn arrowheads(lane: &Lane<'_>, layout: &DiagramLayout, place: &LaneLayout) -> Vec<Element> {
    let mut links = Vec::new();
    let arrowhead = |at: &MessageAt| {
        let message = lane.trace.message(*at);
        let line = Line::new(lane, layout, place, *at, layout.now_ns)
            .filter(|line| line.end == End::Head && message.style != Style::Reply)?;
        let link = (message.from.min(message.to), message.from.max(message.to));
        let is_first = !links.contains(&link);
        links.extend(is_first.then_some(link));
        let label = format!(
            "Latency from {} to {}",
            text::actor(lane.trace, message.from),
            text::actor(lane.trace, message.to)
        );
        let centre = (line.to.0 - 5.0 * (line.to.0 - line.from.0).signum(), line.to.1 - 1.0);
        let (Arrival::At(end_ns) | Arrival::InTransit(end_ns) | Arrival::Lost(end_ns, _)) = message.arrival;
        let (latency_ns, is_stop) =
            (end_ns - message.sent_ns, is_first && place.number == layout.options.first_lane);
        let drawn = knob(centre, 8.0, Part::Arrowhead(place.number, *at), &label, is_stop);
        Some(drawn.sliding((latency_ns, lane.trace.end_ns), text::instant(latency_ns)))
    };
    place.messages.iter().filter_map(arrowhead).take(MAX).collect()
}

/// A failure that lasts until the end has a handle there, which readers pull up to repair it.
fn repairs(lane: &Lane<'_>, layout: &DiagramLayout, place: &LaneLayout) -> Vec<Element> {
    let repair = |pill: &pills::Pill| {
        let verb = &lane.script[pill.line].verb;
        let actor = pills::actor(lane.trace, verb)?;
        let is_open = |from_ns, to_ns| (from_ns, to_ns) == (pill.at_ns, u64::MAX);
        let (x, label) = match verb {
            Verb::Kill(_) | Verb::Crash(_) => {
                lane.spans.off.at(actor, pill.at_ns).filter(|span| is_open(span.from_ns, span.to_ns))?;
                (place.x(actor), format!("Bring back {}", text::actor(lane.trace, actor)))
            }
            Verb::Pause(..) => {
                lane.spans.pauses.at(actor, pill.at_ns).filter(|span| is_open(span.from_ns, span.to_ns))?;
                (place.x(actor), format!("Resume {}", text::actor(lane.trace, actor)))
            }
            Verb::Cut(..) | Verb::Split(_) => (
                place.walls.iter().find(|wall| is_open(wall.from_ns, wall.to_ns))?.x,
                "Repair the network".into(),
            ),
            _ => return None,
        };
        let (part, y) = (Part::Repair(place.number, pill.line as u32), layout.bottom());
        let ring = Element::disc((x, y), 9.0)
            .with("class", "frame")
            .with("fill", Paint::Paper)
            .with("stroke", Paint::Accent)
            .with("stroke-width", "1.5");
        let up = Path::default().to((x - 4.0, y + 2.0)).line((x, y - 2.5)).line((x + 4.0, y + 2.0));
        let up = Element::path(up.0, Paint::None).with("stroke", Paint::Accent).with("stroke-width", "1.8");
        let drawn = Element::group()
            .keyed(part.name())
            .child(Element::disc((x, y), 15.0).with("fill", "transparent"))
            .child(ring)
            .child(up);
        let end_ns = lane.trace.end_ns;
        (y - layout.y(pill.at_ns) > 24.0)
            .then(|| drawn.pressable(part, "handle", label, true).sliding((end_ns, end_ns), "never".into()))
    };
    place.pills.iter().filter_map(repair).collect()
}

/// Points at the first crash, or else at the first pill, for a reader who hasn't changed anything yet.
pub fn invitation(lanes: &[Lane<'_>], layout: &DiagramLayout) -> Element {
    const WORDS: &str = "Drag it";
    let layer = Element::group().with("pointer-events", "none").with("aria-hidden", "true");
    let words = |at: Point| Ink { paint: Paint::Accent, ..Ink::BOLD }.text(at, WORDS);
    let area = pairs(lanes, layout).next().and_then(|(lane, place)| pills::invitation(lane, layout, place));
    layer.children(area.into_iter().flat_map(|[left, top, right, foot]| {
        [
            Element::rect((left, top), (right - left, foot - top)).with("fill", Paint::Paper),
            words((left + 2.0, foot - 4.0)),
        ]
    }))
}
