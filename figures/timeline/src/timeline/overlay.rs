//! Draws what a [`Protocol`](super::Protocol) adds: stripes next to lifelines, and notes on them.

use super::{
    Lane,
    label::{Label, LabelSpace, Side},
    layout::{DiagramLayout, LaneLayout},
    protocol::{Note, Symbol, Tone},
};
use crate::{
    marks,
    picture::{Element, Paint},
};

/// The distance from a lifeline to the middle of its stripes.
pub(super) const STRIPE_X: f64 = 11.0;
const STRIPE: f64 = 7.0;
/// No picture has room for more notes or stripes.
const MAX: usize = 150;

pub(super) fn stripes(lane: &Lane<'_>, layout: &DiagramLayout, place: &LaneLayout) -> Element {
    let stripes = lane.protocol.overlay().stripes.iter().filter_map(|stripe| {
        let (top, foot) = (layout.y(stripe.from_ns), layout.y(stripe.to_ns.min(layout.now_ns)));
        let is_seen = foot - top > 1.0 && (stripe.paint.is_some() || layout.axis.shows(stripe.to_ns));
        let bar = Element::rect((place.x(stripe.actor) + STRIPE_X - STRIPE / 2.0, top), (STRIPE, foot - top));
        is_seen.then(|| match stripe.paint {
            Some(paint @ Paint::Value(_)) => bar.with("fill", paint).with("stroke", paint.edge()),
            paint => bar.with("fill", paint.unwrap_or(Paint::Paper)).with("stroke", Paint::Soft),
        })
    });
    Element::group().children(stripes.take(MAX))
}

fn shown<'a>(lane: &'a Lane<'_>, layout: &'a DiagramLayout) -> impl Iterator<Item = &'a Note> {
    lane.protocol.overlay().notes.iter().filter(|note| layout.axis.shows(note.at_ns)).take(MAX)
}

/// The symbols of the notes, each with its time. Labels keep clear of them.
pub(super) fn symbols(
    lane: &Lane<'_>,
    layout: &DiagramLayout,
    place: &LaneLayout,
    space: &mut LabelSpace,
) -> Vec<(u64, Element)> {
    for stripe in lane.protocol.overlay().stripes.iter().take(MAX) {
        let x = place.x(stripe.actor) + STRIPE_X;
        space.avoid([x - STRIPE / 2.0, layout.y(stripe.from_ns), x + STRIPE / 2.0, layout.y(stripe.to_ns)]);
    }
    let symbol = |note: &Note| {
        let at @ (x, y) = (place.x(note.actor), layout.y(note.at_ns));
        let mark = match note.symbol? {
            Symbol::Candidate => marks::candidate(at, false),
            Symbol::PreCandidate => marks::candidate(at, true),
            Symbol::Committed => marks::check(at),
            Symbol::LeaseEnd => Element::line((x - 11.0, y), (x + 11.0, y), Paint::Ink, 3.0),
        };
        space.reserve([x - 11.0, y - 11.0, x + 11.0, y + 10.0]);
        Some((note.at_ns, marks::fitted(mark, at, place.pitch)))
    };
    shown(lane, layout).filter_map(symbol).collect()
}

/// The labels of the notes, each with its time and candidate positions.
pub(super) fn labels(lane: &Lane<'_>, layout: &DiagramLayout, place: &LaneLayout) -> Vec<(u64, Vec<Label>)> {
    let labels = |note: &Note| {
        let (x, y) = (place.x(note.actor), layout.y(note.at_ns));
        let label = |text: &String| {
            let label = Label::new(text, (0.0, 0.0), Side::Left).sized(13.0);
            let (label, shifts): (Label, &[f64]) = match note.tone {
                Tone::Bad => (label.bold().in_paint(Paint::Bad).vital(), &[0.0, 16.0, 32.0, 48.0]),
                Tone::Strong => (label.bold().vital(), &[0.0, 14.0]),
                Tone::Plain => (label.vital(), &[0.0, 14.0]),
                Tone::Soft => (label.in_paint(Paint::Soft), &[0.0]),
            };
            shifts
                .iter()
                .flat_map(move |down| label.around([x - 12.0, y - 11.0 + down, x + 13.0, y + 11.0 + down]))
        };
        (note.at_ns, note.wordings.iter().flat_map(label).collect())
    };
    shown(lane, layout).map(labels).collect()
}
