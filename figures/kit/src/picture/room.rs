/// The space that the page has for a picture, in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Room {
    pub width: f64,
    /// `None` if the picture may be as high as it likes.
    pub height: Option<f64>,
}

impl From<f64> for Room {
    /// A room of this width, and of any height.
    fn from(width: f64) -> Self {
        Room { width, height: None }
    }
}

impl Room {
    /// The same room for a picture that is then enlarged by this factor.
    #[must_use]
    pub fn enlarged(self, factor: f64) -> Room {
        let divide = |length: f64| libm::floor(length / factor);
        Room { width: divide(self.width), height: self.height.map(divide) }
    }

    /// The width at which to draw a picture, so that it is largest once it is scaled into this room. `height_at` gives the picture's
    /// height at a width.
    pub fn best_width(self, height_at: impl Fn(f64) -> f64) -> f64 {
        const SCALES: [f64; 9] = [1.25, 1.1, 1.0, 0.9, 0.8, 0.7, 0.6, 0.5, 0.35];
        let Some(height) = self.height else { return self.width };
        let widths = SCALES.into_iter().map(|scale| libm::round(self.width / scale).max(280.0));
        let scaled = widths.map(|width| (width, (self.width / width).min(height / height_at(width))));
        scaled
            .reduce(|best, next| if next.1 > best.1 + 0.01 { next } else { best })
            .map_or(self.width, |(width, _)| width)
    }
}
