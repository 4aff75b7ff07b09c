use super::layout::{MIDDLE, SetsLayout};
use crate::{
    picture::{Element, Paint},
    text,
};
use quorate_model::quorum::{Quorum, SetMembership};

/// Draws a disc per copy or, if space is short, a box per group of copies in the same sets. Copies that have the write are
/// filled.
pub(crate) fn discs(quorum: Quorum, layout: &SetsLayout) -> Element {
    let sides = quorum.worst_case();
    let mut drawn = Element::group();
    for (run, (first, count)) in layout.runs.iter().enumerate() {
        let Some(side) = sides.get(*first as usize) else { continue };
        let (from, to) = layout.span(run);
        if !layout.has_discs {
            drawn = drawn.child(counted(*side, (from, to), *count, layout));
            continue;
        }
        let pitch = (to - from) / f64::from(*count);
        drawn = drawn.children((0..*count).map(|at| {
            let x = from + pitch * (f64::from(at) + 0.5);
            let disc = painted(Element::disc((x, MIDDLE), layout.radius), *side);
            Element::group().child(disc).child(number(*side, x, (first + at + 1).into()))
        }));
    }
    drawn
}

/// A box that represents a group of copies in the same sets, labelled with their count.
fn counted(side: SetMembership, (from, to): (f64, f64), count: u32, layout: &SetsLayout) -> Element {
    let place = (from + 5.0, MIDDLE - layout.radius);
    let size = (to - from - 10.0, 2.0 * layout.radius);
    let drawn = painted(Element::rect(place, size).with("rx", layout.radius), side);
    Element::group().child(drawn).child(number(side, f64::midpoint(from, to), count.into()))
}

fn painted(shape: Element, side: SetMembership) -> Element {
    let fill = if side.in_write_set { Paint::Ink } else { Paint::Paper };
    shape.with("stroke", Paint::Ink).with("stroke-width", "1.5").with("fill", fill)
}

fn number(side: SetMembership, x: f64, number: u64) -> Element {
    Element::text(x, MIDDLE + 4.5, text::counted(number))
        .with("font-size", "13")
        .with("font-weight", "700")
        .with("text-anchor", "middle")
        .with("fill", if side.in_write_set { Paint::Paper } else { Paint::Ink })
}
