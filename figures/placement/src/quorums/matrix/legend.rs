use super::{
    cell::outline,
    layout::{MatrixLayout, TEXT},
};
use crate::picture::{Element, Paint, measure::wrapped};
use quorate_model::quorum::Quorum;

const SAMPLE: (f64, f64) = (24.0, 16.0);
const LINE: f64 = 22.0;

/// Draws the legend below the cells. Also returns the bottom edge of the picture.
pub(super) fn legend(quorum: Quorum, layout: &MatrixLayout) -> (Element, f64) {
    let [strong, weak, first, second] = crate::quorums::text::matrix_key(layout.is_wide);
    let mut y = layout.bottom() + 12.0;
    let mut key = Element::group();
    let say = |x: f64, y: f64, text: String| {
        Element::text(x, y + 12.5, text).with("font-size", TEXT).with("fill", Paint::Soft)
    };
    for (is_strong, text) in [(true, strong), (false, weak)] {
        key = key.child(outline(is_strong, (0.0, y), SAMPLE));
        for line in wrapped(text, TEXT, false, layout.width - SAMPLE.0 - 8.0) {
            key = key.child(say(SAMPLE.0 + 8.0, y, line));
            y += LINE;
        }
    }
    let more = crate::quorums::text::more(quorum, &layout.w, &layout.r);
    for text in [first.into(), second.into()].into_iter().chain(more) {
        for line in wrapped(&text, TEXT, false, layout.width) {
            key = key.child(say(0.0, y, line));
            y += LINE;
        }
    }
    (key, y)
}
