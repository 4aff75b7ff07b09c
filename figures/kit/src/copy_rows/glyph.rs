//! The marks for copies. They differ in shape too, so they can be told apart without colour.

use super::Mark;
use crate::{
    board::Ink,
    grip::Point,
    marks,
    picture::{Element, Paint, Path},
};

pub const COPY: Paint = Paint::ValueEdge(1);
pub const MOVED: Paint = Paint::ValueEdge(4);

pub fn dot(at: Point, paint: Paint) -> Element {
    Element::disc(at, 7.0).with("fill", paint)
}

pub fn ring(at: Point, radius: f64, paint: Paint) -> Element {
    Element::disc(at, radius).with("fill", Paint::Paper).with("stroke", paint).with("stroke-width", "1.6")
}

fn stroked(path: Path, paint: Paint) -> Element {
    Element::path(path.0, Paint::None)
        .with("stroke", paint)
        .with("stroke-width", "1.7")
        .with("stroke-linecap", "round")
}

/// A copy. `down` is the colour of one that is down, and `leader` the system's word for its leader.
pub fn copy(mark: Mark, at @ (x, y): Point, down: Paint, leader: &str) -> Element {
    match mark {
        Mark::Running => dot(at, COPY),
        Mark::Idle => Element::disc(at, 5.5).with("fill", Paint::Edge),
        Mark::Gone => ring(at, 6.2, MOVED),
        Mark::Behind => {
            let half = Path::default().to((x, y - 6.5)).arc(6.5, false, false, (x, y + 6.5)).close();
            Element::group().child(ring(at, 6.5, Paint::Warn)).child(Element::path(half.0, Paint::Warn))
        }
        Mark::Down => {
            let cross = Path::default().to((x - 3.4, y - 3.4)).line((x + 3.4, y + 3.4));
            let cross = cross.to((x + 3.4, y - 3.4)).line((x - 3.4, y + 3.4));
            Element::group().child(ring(at, 8.0, down)).child(stroked(cross, down))
        }
        Mark::Leader => {
            let letter = leader.get(..1).unwrap_or_default().to_ascii_uppercase();
            Element::group()
                .child(
                    Element::rect((x - 9.0, y - 9.0), (18.0, 18.0)).with("rx", "4").with("fill", Paint::Lead),
                )
                .child(Ink { paint: Paint::OnLead, ..Ink::LABEL }.centred((x, y + 4.6), &letter))
        }
    }
}

/// Several alike copies in one column.
pub(super) fn counted(mark: Mark, count: usize, at: Point, down: Paint) -> Element {
    let text = count.to_string();
    let width = (Ink::LABEL.width(&text) + 6.0).max(19.0);
    let pill = Element::rect((at.0 - width / 2.0, at.1 - 9.5), (width, 19.0)).with("rx", "9.5");
    let hollow =
        |paint| pill.clone().with("fill", Paint::Paper).with("stroke", paint).with("stroke-width", "1.6");
    let (pill, paint) = match mark {
        Mark::Leader | Mark::Running => (pill.clone().with("fill", COPY), Paint::OnLead),
        Mark::Idle => (pill.clone().with("fill", Paint::Soft), Paint::Paper),
        Mark::Behind => (hollow(Paint::Warn), Paint::Warn),
        Mark::Down | Mark::Gone => (hollow(down), down),
    };
    Element::group().child(pill).child(Ink { paint, ..Ink::LABEL }.centred((at.0, at.1 + 4.6), &text))
}

/// Says that some partitions of a dotted row have a copy here.
pub(super) fn some(at: Point, paint: Option<Paint>) -> Element {
    paint.map_or_else(|| Element::disc(at, 3.0).with("fill", COPY), |paint| ring(at, 2.8, paint))
}

/// Leads from where a copy was to where it is. It arches over whatever lies between them, unless it is `level`.
pub fn arrow(from: f64, to: f64, y: f64, is_level: bool) -> Element {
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
        .child(stroked(shaft, MOVED).with("stroke-linejoin", "round"))
        .child(marks::arrowhead(last, tip, MOVED))
}

/// The power symbol: a broken ring with a line.
pub(super) fn power((x, y): Point, paint: Paint) -> Element {
    let sign = Path::default().to((x, y - 6.0)).line((x, y - 0.5)).to((x - 3.6, y - 3.6));
    stroked(sign.arc(5.1, true, false, (x + 3.6, y - 3.6)), paint).with("class", "power")
}
