//! The shapes that the stage is made of.

use crate::layout::words::{SMALL, small_width};
use quorate_kit::{
    grip::Point,
    picture::{Element, Paint, Path},
};

const CROWN: [Point; 7] =
    [(-11.0, 7.0), (-13.0, -6.0), (-6.0, -1.0), (0.0, -10.0), (6.0, -1.0), (13.0, -6.0), (11.0, 7.0)];
pub(super) const BOLT: [Point; 6] =
    [(2.5, -9.0), (-5.5, 1.5), (-0.5, 1.5), (-2.5, 9.0), (5.5, -1.5), (0.5, -1.5)];
pub(super) const PLAY: [Point; 3] = [(-3.5, -5.0), (4.5, 0.0), (-3.5, 5.0)];
pub(super) const PILL_HEIGHT: f64 = 21.0;

/// Words that start at a point, which is at their middle height.
pub(super) fn text_from((x, y): Point, words: &str, size: f64, paint: Paint) -> Element {
    Element::text(x, y + 0.35 * size, words).with("font-size", size).with("fill", paint)
}

/// Words around a point.
pub(super) fn text(centre: Point, words: &str, size: f64, paint: Paint) -> Element {
    text_from(centre, words, size, paint).with("text-anchor", "middle")
}

pub(super) fn bold(text: Element) -> Element {
    text.with("font-weight", "700")
}

/// Keeps words readable where a line passes behind them.
pub(super) fn with_halo(text: Element, floor: Paint) -> Element {
    text.with("stroke", floor).with("stroke-width", "4").with("paint-order", "stroke")
}

pub(super) fn disc(centre: Point, radius: f64, fill: Paint) -> Element {
    Element::disc(centre, radius.max(0.0)).with("fill", fill)
}

pub(super) fn outlined(shape: Element, paint: Paint, width: f64) -> Element {
    shape.with("stroke", paint).with("stroke-width", width)
}

pub(super) fn ring(centre: Point, radius: f64, paint: Paint, width: f64) -> Element {
    outlined(disc(centre, radius, Paint::None), paint, width)
}

pub(super) fn line(path: Path, paint: Paint, width: f64) -> Element {
    outlined(Element::path(path.0, Paint::None), paint, width)
}

pub(super) fn dashed(shape: Element, dashes: Option<&'static str>) -> Element {
    match dashes {
        Some(dashes) => shape.with("stroke-dasharray", dashes),
        None => shape,
    }
}

pub(super) fn faded(shape: Element, opacity: f64) -> Element {
    if opacity < 1.0 { shape.with("opacity", opacity.max(0.0)) } else { shape }
}

/// A rounded box around a point.
pub(super) fn slab((x, y): Point, (width, height): (f64, f64), corner: f64, fill: Paint) -> Element {
    Element::rect((x - width / 2.0, y - height / 2.0), (width, height)).with("rx", corner).with("fill", fill)
}

/// A line through points that are given around the origin.
pub(super) fn through(points: &[Point], (x, y): Point, scale: f64) -> Path {
    let mut placed = points.iter().map(|point| (x + scale * point.0, y + scale * point.1));
    let start = Path::default().to(placed.next().unwrap_or((x, y)));
    placed.fold(start, Path::line)
}

pub(super) fn polygon(points: &[Point], centre: Point, scale: f64, fill: Paint) -> Element {
    Element::path(through(points, centre, scale).close().0, fill)
}

pub(super) fn crown(centre: Point, scale: f64, fill: Paint) -> Element {
    outlined(polygon(&CROWN, centre, scale, fill), Paint::CrownInk, (1.5 * scale).clamp(0.8, 1.8))
}

pub(super) fn cross((x, y): Point, reach: f64, paint: Paint, width: f64) -> Element {
    let path = Path::default().to((x - reach, y - reach)).line((x + reach, y + reach));
    line(path.to((x + reach, y - reach)).line((x - reach, y + reach)), paint, width)
}

/// A ring that is drawn clockwise from the top for a share of the way.
pub(super) fn gauge(centre: Point, radius: f64, share: f64, paint: Paint, width: f64) -> Element {
    if share > 0.995 {
        return ring(centre, radius, paint, width);
    }
    let angle = share * core::f64::consts::TAU;
    let end = (centre.0 + radius * libm::sin(angle), centre.1 - radius * libm::cos(angle));
    let arc = Path::default().to((centre.0, centre.1 - radius)).arc(radius, share > 0.5, true, end);
    let track = faded(ring(centre, radius, Paint::Line, width), 0.5);
    Element::group().child(track).children((share > 0.004).then(|| line(arc, paint, width)))
}

/// The colours of a pill.
#[derive(Clone, Copy)]
pub(super) struct Look {
    pub(super) fill: Paint,
    pub(super) ink: Paint,
    pub(super) edge: Paint,
    pub(super) is_dashed: bool,
    pub(super) is_struck: bool,
}

impl Look {
    pub(super) const ALARM: Look =
        Look { fill: Paint::Bad, ink: Paint::OnLead, edge: Paint::Bad, ..Look::plain(Paint::Bad) };

    /// Words and an outline in one colour.
    pub(super) const fn plain(ink: Paint) -> Look {
        Look { fill: Paint::Paper, ink, edge: ink, is_dashed: false, is_struck: false }
    }

    pub(super) const fn of_value(fill: Paint) -> Look {
        Look { fill, ink: Paint::OnValue, edge: fill.edge(), ..Look::plain(Paint::Ink) }
    }

    /// A value that isn't applied.
    pub(super) const fn pending(fill: Paint) -> Look {
        Look { edge: fill.edge(), is_dashed: true, ..Look::plain(Paint::Ink) }
    }

    /// A value that has lost against another.
    pub(super) const fn struck(fill: Paint) -> Look {
        Look { is_struck: true, ..Look::of_value(fill) }
    }

    pub(super) fn on(self, shape: Element) -> Element {
        dashed(
            outlined(shape, self.edge, if self.is_dashed { 2.0 } else { 1.5 }),
            self.is_dashed.then_some("3 3.5"),
        )
    }
}

pub(super) fn pill_width(words: &str) -> f64 {
    (small_width(words) + 10.0).max(PILL_HEIGHT + 2.0)
}

pub(super) fn pill(centre: Point, words: &str, look: Look) -> Element {
    let body = slab(centre, (pill_width(words), PILL_HEIGHT), PILL_HEIGHT / 2.0, look.fill);
    let words = bold(text(centre, words, SMALL, look.ink));
    let words = if look.is_struck { words.with("text-decoration", "line-through") } else { words };
    Element::group().child(look.on(body)).child(words)
}

/// The glow around a disc. Faint discs add up to a gradient, which needs no id that could clash in a host's page.
pub(super) fn halo(centre: Point, radius: f64, fill: Paint) -> Element {
    const STEPS: u8 = 10;
    const REACH: f64 = 0.85;
    let step = |step: u8| Element::disc(centre, radius * (1.0 + REACH * f64::from(step) / f64::from(STEPS)));
    Element::group().with("fill", fill).with("fill-opacity", 0.03).children((1..=STEPS).map(step))
}

/// From 0 to 1, quickly at first.
pub(super) fn ease(share: f64) -> f64 {
    let rest = 1.0 - share.clamp(0.0, 1.0);
    1.0 - rest * rest * rest
}

/// From 0 to 1, with a small overshoot.
pub(super) fn spring(share: f64) -> f64 {
    let rest = share.clamp(0.0, 1.0) - 1.0;
    1.0 + rest * rest * (2.7 * rest + 1.7)
}
