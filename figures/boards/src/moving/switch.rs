//! A magnified view of the write pause. On the axis of the whole move, it would be thinner than a pixel.

use super::{
    lanes::{HEIGHT, ON_SERVING},
    story::Story,
    text,
    timeline::hatched,
};
use crate::{
    board::{Board, Ink},
    chart::strip::TimeAxis,
    picture::{Element, Paint, Path},
    text::{amount::rounded, duration},
};
use quorate_model::resharding::{Pause, Side};

/// Returns the bottom edge.
pub(super) fn draw(board: &mut Board, story: &Story, pause: &Pause, axis: &TimeAxis, above: f64) -> f64 {
    let (top, third, right) = (above + 24.0, axis.width / 3.0, axis.left + axis.width);
    let (start, bar) = (axis.left + third, top + 32.0);
    let tip = (axis.x(pause.span.from_ns), above + 4.0);
    let funnel = Path::default().to((axis.left, top)).line(tip).line((right, top));
    board.add(Element::path(funnel.0, Paint::None).with("stroke", Paint::Accent));
    board.add(Ink::TITLE.text((0.0, top + 16.0), "The switch"));
    let zoom = axis.until_ns as f64 / (3.0 * pause.span.ns() as f64);
    if zoom >= 1.5 {
        board.paragraph((0.0, top + 20.0), 72.0, Ink::SOFT, &format!("magnified ×\u{202f}{}", rounded(zoom)));
    }
    for (x, side) in [(axis.left, Side::Old), (start + third, pause.switched_to.unwrap_or(Side::Old))] {
        board.fill([x, bar, third, HEIGHT], Paint::Lead);
        let label = format!("writes go to {}", story.name(side));
        let label = if ON_SERVING.width(&label) + 16.0 < third { &label } else { story.label(side) };
        board.add(ON_SERVING.text((x + 12.0, bar + 19.0), label));
    }
    hatched(board, [start, bar, third, HEIGHT]);
    board.add(Ink::BAD.centred(
        (start + third / 2.0, bar - 9.0),
        &format!("writes wait {}", duration::coarse(pause.span.ns())),
    ));
    let floor = steps(board, story, pause, axis, bar + HEIGHT + 7.0);
    let (left, width) = (axis.left + 12.0, axis.width - 24.0);
    let mut bottom = board.paragraph((left, floor), width, Ink::PLAIN, &text::held(pause));
    if story.options().has_stray_writes() && pause.switched_to == Some(Side::New) {
        let old = story.name(Side::Old);
        let warning = format!("For a while, some routers still send writes to {old}. Nobody copies those.");
        bottom = board.paragraph((left, bottom), width, Ink::BAD, &warning);
    }
    bottom += 7.0;
    let frame = Element::rect((axis.left, top), (axis.width, bottom - top)).with("fill", Paint::None);
    board.add(frame.with("stroke", Paint::Accent).with("stroke-width", "1.5"));
    bottom
}

/// Draws a line for each step of the pause. The last step's label is on the right, and the others are stacked on the left. Returns
/// the bottom edge.
fn steps(board: &mut Board, story: &Story, pause: &Pause, axis: &TimeAxis, top: f64) -> f64 {
    let (steps, third) = (text::steps(story, pause), axis.width / 3.0);
    let (mut x, mut bottom) = (axis.left + third, top);
    for (index, (step, ns)) in steps.iter().enumerate() {
        let (length, label) =
            (third * *ns as f64 / pause.span.ns() as f64, format!("{step}: {}", duration::coarse(*ns)));
        let (middle, is_last) = (x + length / 2.0, index > 0 && index + 1 == steps.len());
        let y = top + 20.0 + if is_last { 0.0 } else { 18.0 * index as f64 };
        let tick = if is_last { x + length - 1.0 } else { middle };
        board.fill([x + 1.0, top, length - 2.0, 2.5], Paint::Ink);
        board.add(Element::line((tick, top), (tick, y), Paint::Edge, 1.0));
        board.add(if is_last {
            Ink::SOFT.text((tick + 5.0, y), &label)
        } else {
            Ink::SOFT.ending((tick - 5.0, y), &label)
        });
        (x, bottom) = (x + length, bottom.max(y));
    }
    bottom + 6.0
}
