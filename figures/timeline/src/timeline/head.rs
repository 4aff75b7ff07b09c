//! Draws a lane's header: the mode's title, what a write waits for, the key statistics ("facts"), and the actors' names and
//! roles.

use super::{
    Lane,
    layout::{DiagramLayout, FACT_GAP, FACTS_ROW, LaneLayout, NAME, NAME_ROW, SUBTITLE_ROW, fact_width},
    marks,
};
use crate::{
    picture::{
        Element, Paint, Part,
        measure::{fitting, wrapped},
        text_width,
    },
    timeline::text,
};
use quorate_model::trace::{Actor, ActorAt, Keeps};

/// Draws the static part of a lane's header. The statistics change over time, so they are drawn separately.
pub(super) fn head(lane: &Lane<'_>, layout: &DiagramLayout, place: &LaneLayout) -> Element {
    let (left, width) = (place.left + 8.0, place.width - 8.0);
    let size = font_size(&lane.title, 18.0, true, width);
    let title = Element::text(left, 29.0, fitting(&lane.title, size, true, width)).with("font-size", size);
    let (size, lines) = subtitle(lane, width);
    let subtitle = lines.into_iter().enumerate().map(|(row, line)| {
        Element::text(left, 52.5 + SUBTITLE_ROW * row as f64, line)
            .with("font-size", size)
            .with("fill", Paint::Soft)
    });
    let names = place.columns.iter().map(|at| {
        let y = if place.raised.contains(at) { layout.names - NAME_ROW } else { layout.names };
        actor(lane, layout, place, *at, y)
    });
    Element::group()
        .child(Element::rect((place.left, 0.0), (place.width, 2.0)).with("fill", Paint::Ink))
        .child(title.with("font-weight", "700").with("fill", Paint::Ink))
        .children(subtitle)
        .children(names)
        .children(data_centres(lane, layout, place))
}

/// A long text gets a smaller font before it is shortened or wrapped.
fn font_size(text: &str, usual: f64, is_bold: bool, width: f64) -> f64 {
    if text_width(text, usual, is_bold) <= width { usual } else { usual - 3.0 }
}

/// The font size and the lines of a lane's subtitle.
pub(super) fn subtitle(lane: &Lane<'_>, width: f64) -> (f64, Vec<String>) {
    let size = font_size(&lane.subtitle, 16.0, false, width);
    (size, wrapped(&lane.subtitle, size, false, width))
}

/// The name of each data centre, with a line over its nodes.
fn data_centres(lane: &Lane<'_>, layout: &DiagramLayout, place: &LaneLayout) -> Vec<Element> {
    /// The distance by which the line extends past the outermost lifelines.
    const BEYOND: f64 = 11.0;
    let Some(y) = layout.data_centres else { return Vec::new() };
    let groups = place.columns.chunk_by(|one, other| {
        lane.trace.data_centre(*one).is_some()
            && lane.trace.data_centre(*one) == lane.trace.data_centre(*other)
    });
    let name = |nodes: &[ActorAt]| {
        let (first, last) = (*nodes.first()?, *nodes.last()?);
        let dc = lane.trace.data_centre(first)?;
        let (left, right) = (place.x(first) - BEYOND, place.x(last) + BEYOND);
        // If "Data centre d1" doesn't fit, show just the id.
        let whole = text::data_centre(lane.trace, dc);
        let fits = text_width(&whole, NAME, true) * 0.92 <= right - left + BEYOND;
        let name = if fits || dc.has_own_name() { whole } else { dc.name.clone() };
        let name = fitting(&name, NAME, true, (right - left + BEYOND) / 0.92);
        let name = Element::text(f64::midpoint(left, right), y, name)
            .with("font-size", NAME)
            .with("font-weight", "700")
            .with("text-anchor", "middle")
            .with("fill", Paint::Ink);
        let line = Element::line((left, y + 6.0), (right, y + 6.0), Paint::Edge, 1.5);
        Some(Element::group().child(name).child(line))
    };
    groups.filter_map(name).collect()
}

/// The name of an actor, and its role below.
fn actor(lane: &Lane<'_>, layout: &DiagramLayout, place: &LaneLayout, at: ActorAt, y: f64) -> Element {
    let (x, first_ns) = (place.x(at), layout.scale.view.from_ns);
    let is_off = lane.spans.off.at(at, first_ns).is_some();
    let leads = lane.spans.leads.at(at, first_ns).is_some();
    let actor = lane.trace.actor(at);
    let is_outside = !lane.trace.standing(at, first_ns).is_replica();
    let name = Element::text(x, y, text::actor(lane.trace, at))
        .with("font-size", NAME)
        .with("font-weight", "700")
        .with("text-anchor", "middle")
        .with("fill", if is_off || is_outside { Paint::Soft } else { Paint::Ink });
    let name = if is_off { name.with("text-decoration", "line-through") } else { name };
    let middle = (x, layout.names + 19.0);
    let role = marks::role(actor, lane.trace.keeps, leads, is_off, middle);
    let has_letter = lane.trace.keeps == Keeps::Log || !matches!(actor, Actor::Node(_));
    let role = if has_letter { role } else { marks::fitted(role, middle, place.pitch()) };
    let head = Element::group().child(name).children((!is_outside).then_some(role));
    match actor {
        Actor::Node(id) => head.with_part(Part::node(id)),
        Actor::Client(id) => head.with_part(Part::Client(id)),
        Actor::Monitor => head,
    }
}

/// Draws a lane's statistics at the current time, wrapping them if needed.
pub(super) fn facts(lane: &Lane<'_>, layout: &DiagramLayout, place: &LaneLayout) -> Element {
    let left = place.left + 8.0;
    let (mut x, mut y) = (left, layout.facts);
    let mut drawn = Element::group();
    for fact in text::lane_facts(lane, layout.now_ns) {
        let wide = fact_width(&fact);
        if x > left && x + wide > place.left + place.width {
            (x, y) = (left, y + FACTS_ROW);
        }
        let paint = if fact.is_bad { Paint::Bad } else { Paint::Ink };
        let mut start = x;
        if fact.is_bad {
            drawn = drawn.child(marks::cross((x + 6.0, y - 5.0), paint));
            start += 18.0;
        }
        let number = Element::new("tspan").with("font-weight", "700").with_text(fact.number);
        let mut text = Element::new("text")
            .with("x", start)
            .with("y", y)
            .with("font-size", "15")
            .with("fill", paint)
            .child(number);
        if !fact.what.is_empty() {
            text = text.with_text(format!(" {}", fact.what));
        }
        drawn = drawn.child(text);
        x += wide + FACT_GAP;
    }
    drawn
}
