use super::layout::{MIDDLE, SetsLayout, TEXT};
use crate::picture::{Element, Paint, Path, measure::fitting};
use quorate_model::quorum::Quorum;

/// The distance between outlines and discs, and the vertical offset that keeps the two outlines apart.
const APART: f64 = 9.0;
const MOVED: f64 = 4.0;
const SAMPLE: (f64, f64) = (26.0, 18.0);

/// The legend of the two outlines, above the copies.
pub(crate) fn key(quorum: Quorum, layout: &SetsLayout) -> [Element; 2] {
    let line = |y: f64, sample: Element, text: String| {
        let left = SAMPLE.0 + 8.0;
        let text = Element::text(left, y + 14.0, fitting(&text, TEXT, false, layout.width - left))
            .with("font-size", TEXT)
            .with("fill", Paint::Ink);
        Element::group().child(sample).child(text)
    };
    [
        line(1.0, sharp((1.0, 1.0), SAMPLE), crate::quorums::text::write_label(quorum)),
        line(25.0, round((1.0, 25.0), SAMPLE), crate::quorums::text::read_label(quorum)),
    ]
}

pub(crate) fn write(layout: &SetsLayout) -> Element {
    around(layout, layout.write(), -MOVED, sharp)
}

pub(crate) fn read(layout: &SetsLayout) -> Element {
    around(layout, layout.read(), MOVED, round)
}

/// Draws a bracket below the overlap, or below a read set that misses. If the sets only touch, draws a line between them
/// instead.
pub(crate) fn middle(quorum: Quorum, layout: &SetsLayout) -> Element {
    let (from, to) = layout.middle();
    let (top, paint) = (layout.bottom() + 4.0, if quorum.is_strong() { Paint::Ink } else { Paint::Bad });
    if to - from < 1.0 {
        let high = layout.radius + APART + MOVED;
        return Element::line((from, MIDDLE - high), (from, top + 8.0), paint, 2.0);
    }
    let (from, to) = (from + 4.0, to - 4.0);
    let bracket =
        Path::default().to((from, top)).line((from, top + 8.0)).line((to, top + 8.0)).line((to, top));
    Element::path(bracket.0, Paint::None).with("stroke", paint).with("stroke-width", "2")
}

fn around(
    layout: &SetsLayout,
    (from, to): (f64, f64),
    moved: f64,
    draw: fn((f64, f64), (f64, f64)) -> Element,
) -> Element {
    let half = layout.radius + APART;
    draw((from + 1.0, MIDDLE - half + moved), (to - from - 2.0, 2.0 * half))
}

/// The outline of copies that have the write.
pub(crate) fn sharp(at: (f64, f64), size: (f64, f64)) -> Element {
    Element::rect(at, size).with("fill", Paint::None).with("stroke", Paint::Ink).with("stroke-width", "2")
}

/// The outline of copies that answer the read.
pub(crate) fn round(at: (f64, f64), size: (f64, f64)) -> Element {
    Element::rect(at, size)
        .with("rx", size.1 / 2.0)
        .with("fill", Paint::None)
        .with("stroke", Paint::Lead)
        .with("stroke-width", "2")
        .with("stroke-dasharray", "5 4")
}
