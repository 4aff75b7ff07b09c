//! The marks that diagrams share: roles, crashes, restarts.

use crate::picture::{Element, Paint, Path};
use quorate_model::trace::{Actor, StorageKind};

type Point = (f64, f64);

fn letter((x, y): Point, text: &'static str, size: f64, paint: Paint) -> Element {
    Element::text(x, y, text)
        .with("font-size", size)
        .with("font-weight", "700")
        .with("text-anchor", "middle")
        .with("fill", paint)
}

pub fn leader((x, y): Point, size: f64) -> Element {
    let half = size / 2.0;
    Element::group()
        .child(
            Element::rect((x - half, y - half), (size, size))
                .with("rx", "3")
                .with("fill", Paint::Lead)
                .with("stroke", Paint::Paper)
                .with("stroke-width", "4")
                .with("paint-order", "stroke"),
        )
        .child(letter((x, y + 5.0), "L", 14.0, Paint::OnLead))
}

pub fn coordinator((x, y): Point) -> Element {
    let shape = Path::default()
        .to((x, y - 11.0))
        .line((x + 10.5, y - 3.4))
        .line((x + 6.5, y + 9.0))
        .line((x - 6.5, y + 9.0))
        .line((x - 10.5, y - 3.4));
    let shape = Element::path(shape.close().0, Paint::Paper).with("stroke", Paint::Lead);
    Element::group().child(shape.with("stroke-width", "1.7")).child(letter(
        (x, y + 4.6),
        "K",
        13.0,
        Paint::Lead,
    ))
}

/// Draws the role badge at the top of a lifeline, dashed if the actor is down. Leaderless nodes get no letter: they are all
/// alike, and "R" for replica could be mistaken for the read quorum.
pub fn role(actor: Actor, keeps: StorageKind, leads: bool, is_off: bool, (x, y): Point) -> Element {
    if leads && !is_off {
        return leader((x, y), 24.0);
    }
    let (shape, symbol, paint, down) = match actor {
        Actor::Client(_) => (house((x, y)), "C", Paint::Ink, 6.5),
        Actor::Node(_) => {
            let symbol = if keeps == StorageKind::Log { "F" } else { "" };
            (Element::disc((x, y), 12.0), symbol, Paint::Lead, 4.8)
        }
        Actor::Monitor => {
            (Element::rect((x - 12.0, y - 9.0), (24.0, 18.0)).with("rx", "9"), "M", Paint::Ink, 4.8)
        }
    };
    let paint = if is_off { Paint::Soft } else { paint };
    let shape = shape.with("fill", Paint::Paper).with("stroke", paint).with("stroke-width", "1.7");
    let shape = if is_off { shape.with("stroke-dasharray", "3 3") } else { shape };
    let letter = (!symbol.is_empty()).then(|| letter((x, y + down), symbol, 13.0, paint));
    Element::group().child(shape).children(letter)
}

fn house((x, y): Point) -> Element {
    let roof = Path::default().to((x, y - 12.5)).line((x + 13.0, y - 4.0)).line((x + 13.0, y + 11.0));
    Element::new("path").with("d", roof.line((x - 13.0, y + 11.0)).line((x - 13.0, y - 4.0)).close().0)
}

fn circle(path: Path, (x, y): Point, radius: f64) -> Path {
    path.to((x - radius, y))
        .arc(radius, false, true, (x + radius, y))
        .arc(radius, false, true, (x - radius, y))
        .close()
}

fn ringed(rings: Path, inner: Path, paint: Paint) -> Element {
    Element::group()
        .child(Element::path(rings.0, Paint::Paper).with("stroke", paint).with("stroke-width", "1.6"))
        .child(
            Element::path(inner.0, Paint::None)
                .with("stroke", paint)
                .with("stroke-width", "1.7")
                .with("stroke-linecap", "round")
                .with("stroke-linejoin", "round"),
        )
}

/// The mark for a candidate: a triangle that is hollow for a real election, and dashed for a pre-vote.
pub fn candidate((x, y): Point, is_pre_vote: bool) -> Element {
    let outline =
        Path::default().to((x, y - 13.0)).line((x + 12.0, y + 9.0)).line((x - 12.0, y + 9.0)).close();
    let shape =
        Element::path(outline.0, Paint::Paper).with("stroke", Paint::Lead).with("stroke-width", "1.6");
    let shape = if is_pre_vote { shape.with("stroke-dasharray", "3 2") } else { shape };
    // Draw the question mark as a path, because text this small would be hard to read.
    let hook = Path::default().to((x - 2.4, y - 2.0)).arc(2.4, true, true, (x, y + 0.6)).line((x, y + 2.6));
    let mark = Element::path(hook.0, Paint::None).with("stroke", Paint::Lead).with("stroke-width", "1.6");
    Element::group()
        .child(shape)
        .child(mark)
        .child(Element::disc((x, y + 5.6), 1.1).with("fill", Paint::Lead))
}

/// The button that adds to a cluster.
pub fn plus((x, y): Point) -> Element {
    let ring = Element::disc((x, y), 16.0)
        .with("class", "frame")
        .with("fill", Paint::Paper)
        .with("stroke", Paint::Accent);
    let cross = Path::default().to((x - 6.0, y)).line((x + 6.0, y)).to((x, y - 6.0)).line((x, y + 6.0));
    Element::group()
        .child(Element::disc((x, y), 22.0).with("fill", "transparent"))
        .child(ring.with("stroke-width", "1.5"))
        .child(Element::path(cross.0, Paint::None).with("stroke", Paint::Accent).with("stroke-width", "2"))
}

/// Scissors in a ring: this wire can be cut.
pub fn scissors((x, y): Point) -> Element {
    let blades = Path::default()
        .to((x - 2.3, y - 2.3))
        .line((x + 6.0, y + 4.0))
        .to((x - 2.3, y + 2.3))
        .line((x + 6.0, y - 4.0));
    let whole = circle(circle(blades, (x - 4.0, y - 3.5), 2.0), (x - 4.0, y + 3.5), 2.0);
    Element::group()
        .child(
            Element::disc((x, y), 11.0)
                .with("class", "frame")
                .with("fill", Paint::Paper)
                .with("stroke", Paint::Line),
        )
        .child(Element::path(whole.0, Paint::None).with("stroke", Paint::Accent).with("stroke-width", "1.3"))
}

/// A cross in a ring: the node stops.
pub fn death((x, y): Point) -> Element {
    let cross = Path::default()
        .to((x - 5.0, y - 5.0))
        .line((x + 5.0, y + 5.0))
        .to((x + 5.0, y - 5.0))
        .line((x - 5.0, y + 5.0));
    Element::group()
        .child(
            Element::disc((x, y), 11.0)
                .with("fill", Paint::Paper)
                .with("stroke", Paint::Ink)
                .with("stroke-width", "2"),
        )
        .child(
            Element::path(cross.0, Paint::None)
                .with("stroke", Paint::Ink)
                .with("stroke-width", "2.6")
                .with("stroke-linecap", "round"),
        )
}

/// An arrow in a ring: the node starts again.
pub fn restart((x, y): Point) -> Element {
    let arrow = Path::default()
        .to((x, y + 5.0))
        .line((x, y - 4.0))
        .to((x - 3.5, y - 1.0))
        .line((x, y - 5.0))
        .line((x + 3.5, y - 1.0));
    ringed(circle(Path::default(), (x, y), 9.0), arrow, Paint::Ink)
}

/// The cross in front of a label that reports a problem.
pub fn cross((x, y): Point, paint: Paint) -> Element {
    let path = Path::default()
        .to((x - 5.0, y - 5.0))
        .line((x + 5.0, y + 5.0))
        .to((x + 5.0, y - 5.0))
        .line((x - 5.0, y + 5.0));
    Element::path(path.0, Paint::None).with("stroke", paint).with("stroke-width", "2.6")
}

/// The head of an arrow that points away from `from`.
pub fn arrowhead(from: Point, (x, y): Point, paint: Paint) -> Element {
    let length = libm::hypot(x - from.0, y - from.1).max(1.0);
    let (dx, dy) = ((x - from.0) / length, (y - from.1) / length);
    let wing = |side: f64| (x - 8.0 * dx - side * dy, y - 8.0 * dy + side * dx);
    Element::path(Path::default().to((x, y)).line(wing(3.5)).line(wing(-3.5)).close().0, paint)
}

/// The hatching that marks a problem.
pub fn hatch(corner: Point, size: Point) -> Element {
    Element::path(stripes(corner, size).0, Paint::None)
        .with("stroke", Paint::Bad)
        .with("stroke-width", "2.2")
        .with("stroke-opacity", ".35")
}

/// Lines at 45°, 7 px apart and clipped to a box.
pub fn stripes((x, y): Point, (width, height): Point) -> Path {
    const STEP: f64 = 7.0 * core::f64::consts::SQRT_2;
    let mut lines = Path::default();
    let mut start = -height + STEP / 2.0;
    while start < width {
        // The line runs from the bottom edge at `start` up to the top edge, clipped at both sides.
        let (from, to) = (start.max(0.0), (start + height).min(width));
        if to > from {
            lines =
                lines.to((x + from, y + height - (from - start))).line((x + to, y + height - (to - start)));
        }
        start += STEP;
    }
    lines
}
