//! The small marks of a key's row, and the list that names them.

use crate::picture::{Element, Paint, Path, px};
use quorate_kit::{
    board::Ink,
    copy_rows::{Mark, glyph},
    grip::Point,
    marks::arrowhead,
    shapes,
};

const RADIUS: f64 = 7.0;
/// The height of a row of the legend.
const ROW: f64 = 21.0;

/// A copy of a key. It is too small for its dashes alone to say that it is down.
pub(super) fn copy(mark: Mark, is_new: bool, centre: Point) -> Element {
    let disc = glyph::copy(mark, is_new, centre, if mark == Mark::Gone { RADIUS - 1.0 } else { RADIUS });
    match mark {
        Mark::Down => Element::group().child(disc).child(shapes::cross(centre, 2.8, Paint::Bad, 1.6)),
        _ => disc,
    }
}

/// The ring around a key's first copy.
pub(super) fn owner(centre: Point) -> Element {
    shapes::outlined(shapes::disc(centre, RADIUS + 2.7, Paint::Paper), Paint::Ink, 1.6)
}

/// Leads from where a copy was to where it is. It arches over whatever lies between them, unless it is level.
pub(super) fn arrow(from: f64, to: f64, y: f64, is_level: bool) -> Element {
    let way = (to - from).signum();
    let (start, tip) = if is_level {
        ((from + way * 7.0, y), (to - way * 9.0, y))
    } else {
        ((from + way * 4.0, y - 5.0), (to - way * 6.0, y - 6.0))
    };
    let lift = if is_level { y } else { y - 12.0 };
    let bend = ((tip.0 - start.0).abs() / 2.0).min(9.0) * way;
    let last = (tip.0 - bend, lift);
    let shaft = Path::default().to(start).line((start.0 + bend, lift)).line(last).line(tip);
    Element::group()
        .child(shapes::line(shaft, glyph::MOVED, 1.7).with("stroke-linejoin", "round"))
        .child(arrowhead(last, tip, glyph::MOVED))
}

/// Lays entries out in rows below `top`. Each has a mark that is centred on (0, 0). Also returns the bottom edge.
pub(super) fn legend(
    entries: impl Iterator<Item = (Element, &'static str)>,
    top: f64,
    width: f64,
) -> (Element, f64) {
    let mut layer = Element::group().with("aria-hidden", "true").with("class", "legend");
    let (mut x, mut y) = (0.0, top + 16.0);
    for (mark, text) in entries {
        let own = 28.0 + Ink::SOFT.width(text);
        if x > 0.0 && x + own > width {
            (x, y) = (0.0, y + ROW);
        }
        let entry = Element::group().with("transform", format!("translate({} {})", px(x + 14.0), px(y)));
        layer = layer.child(entry.child(mark).child(Ink::SOFT.text((14.0, 4.5), text)));
        x += own + 4.0;
    }
    (layer, y + 11.0)
}
