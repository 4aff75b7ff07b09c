use super::turn::sine_cosine;
use crate::picture::Path;
use core::f64::consts::TAU;
use quorate_model::{results::Run, util::Point};

/// The space available for a picture, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Size {
    pub width: f64,
    /// The maximum height. The picture may use less.
    pub height: f64,
}

/// The layout of a ring, in pixels. Layers are given as their inner and outer radius.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Geometry {
    pub size: (f64, f64),
    pub centre: (f64, f64),
    /// The radius of the walk or, if the walk is drawn as a separate strip, the outer radius of `moved`.
    pub outer: f64,
    /// The ranges that moved, in the hue of their new owner.
    pub moved: (f64, f64),
    /// The band of current owners.
    pub band: (f64, f64),
    /// The ranges that moved, in the hue of their old owner.
    pub taken: (f64, f64),
    /// True if there is space for text around the ring.
    pub is_wide: bool,
    /// True if each token is drawn as a disc for its node, and the followed key's walk is drawn around the ring.
    pub has_discs: bool,
}

/// The maximum number of tokens for which nodes are drawn as discs.
const DISC_TOKENS: usize = 12;
/// The minimum picture width for showing text around the ring.
const WIDE: f64 = 560.0;
/// The space for the walk and its discs outside a ring.
const WALK: f64 = 32.0;

impl Geometry {
    pub fn new(run: &Run, size: Size) -> Self {
        let width = size.width.clamp(160.0, 4_000.0);
        let is_wide = width >= WIDE;
        let has_discs = run.ring().len() <= DISC_TOKENS && run.ring_before().len() <= DISC_TOKENS;
        let (side, top, bottom) = match (is_wide, has_discs) {
            (true, false) => (95.0, 57.0, 31.0),
            (true, true) => (95.0, 34.0, 22.0),
            (false, _) => (6.0, 30.0, 6.0),
        };
        let height = size.height.clamp(160.0, 4_000.0);
        let space = f64::min(width - 2.0 * side, height - top - bottom);
        let outer = (space / 2.0).clamp(50.0, 400.0);
        let rings = if has_discs { Rings::with_discs(outer) } else { Rings::with_spikes(outer) };
        let x = if is_wide { width / 2.0 + 16.0 } else { width / 2.0 };
        Geometry {
            size: (width, outer * 2.0 + top + bottom),
            centre: (x, top + outer),
            outer: rings.outer,
            moved: rings.moved,
            band: rings.band,
            taken: rings.taken,
            is_wide,
            has_discs,
        }
    }

    /// Lays out a ring that fills a square, leaving no space for the followed key's walk.
    pub(super) fn alone(run: &Run, side: f64) -> Self {
        let outer = side / 2.0;
        let geometry = Geometry::new(run, Size { width: side, height: side });
        let rings =
            if geometry.has_discs { Rings::with_discs(outer + WALK) } else { Rings::with_spikes(outer) };
        let Rings { moved, band, taken, .. } = rings;
        Geometry {
            size: (side, side),
            centre: (outer, outer),
            outer,
            moved,
            band,
            taken,
            is_wide: false,
            ..geometry
        }
    }

    /// The pixel at an angle and a radius. Angles are in turns, clockwise from the top.
    pub fn at(&self, turn: f64, radius: f64) -> (f64, f64) {
        let (sine, cosine) = sine_cosine(turn);
        (self.centre.0 + radius * sine, self.centre.1 - radius * cosine)
    }

    /// The ring position at the same angle as the pixel (`x`, `y`).
    pub fn point_at(&self, x: f64, y: f64) -> Point {
        let turn = libm::atan2(x - self.centre.0, self.centre.1 - y) / TAU;
        let turn = turn - libm::floor(turn);
        Point::from_parts((turn * 18_446_744_073_709_551_616.0) as u64, 0)
    }

    /// True if a pixel is on the ring, with some tolerance for touch input.
    pub fn is_on_ring(&self, x: f64, y: f64) -> bool {
        let radius = libm::hypot(x - self.centre.0, y - self.centre.1);
        radius >= self.taken.0 - 10.0 && radius <= self.outer + 12.0
    }

    /// The length of the band's outer edge.
    pub fn circumference(&self) -> f64 {
        TAU * self.band.1
    }

    /// Adds a sector between two radii and two angles. Angles that are one turn apart give the whole ring.
    pub fn sector(&self, path: Path, (inner, outer): (f64, f64), from: f64, to: f64) -> Path {
        if to - from >= 0.999_999 {
            return self.full_ring(path, inner, outer);
        }
        let is_long = to - from > 0.5;
        path.to(self.at(from, outer))
            .arc(outer, is_long, true, self.at(to, outer))
            .line(self.at(to, inner))
            .arc(inner, is_long, false, self.at(from, inner))
            .close()
    }

    /// A whole ring. Its inner circle runs the other way, so that the hole is not filled.
    fn full_ring(&self, path: Path, inner: f64, outer: f64) -> Path {
        let circle = |path: Path, radius: f64, clockwise| {
            path.to(self.at(0.0, radius))
                .arc(radius, false, clockwise, self.at(0.5, radius))
                .arc(radius, false, clockwise, self.at(0.0, radius))
                .close()
        };
        circle(circle(path, outer, true), inner, false)
    }
}

struct Rings {
    outer: f64,
    moved: (f64, f64),
    band: (f64, f64),
    taken: (f64, f64),
}

impl Rings {
    /// The layout for a ring with many tokens. From the outside in, the widths in pixels are: new owners 29, gap 3, band 28, gap 3,
    /// old owners 13. Small rings are scaled by 0.86.
    fn with_spikes(outer: f64) -> Self {
        let scale = if outer < 200.0 { 0.86 } else { 1.0 };
        let inwards = |from: f64, thickness: f64| (from - thickness * scale, from);
        let moved = inwards(outer, 29.0);
        let band = inwards(moved.0 - 3.0 * scale, 28.0);
        let taken = inwards(band.0 - 3.0 * scale, 13.0);
        Rings { outer, moved, band, taken }
    }

    /// The layout for a ring with few tokens. From the outside in: the walk with its discs, new owners, the band with the node
    /// discs, old owners.
    fn with_discs(outer: f64) -> Self {
        let scale = (outer / 190.0).clamp(0.6, 1.0);
        let walk = outer - 14.0;
        let moved = (outer - WALK - 16.0 * scale, outer - WALK);
        let band = (moved.0 - 3.0 - 32.0 * scale, moved.0 - 3.0);
        let taken = (band.0 - 3.0 - 12.0 * scale, band.0 - 3.0);
        Rings { outer: walk, moved, band, taken }
    }
}
