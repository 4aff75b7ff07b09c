//! The one hint of the playground. It points at a node that the reader can crash.

use super::{
    Canvas,
    shapes::{HINT_HEIGHT, hint, hint_width},
};
use quorate_kit::picture::Element;
use quorate_model::trace::Running;

const WORDS: &str = "Press to crash";
/// From the edge of the disc to the hint's box, which leaves room for a ring and for the tip.
const GAP: f64 = 20.0;

impl Canvas<'_> {
    /// `None` if no running node has free room at its side.
    pub(super) fn hint(&mut self) -> Option<Element> {
        let (stage, at_ns) = (self.stage, self.at_ns);
        let width = hint_width(WORDS);
        let is_running = |member: &usize| {
            stage.cast.members[*member].pile == 0 && stage.server(*member, at_ns).running == Running::On
        };
        let running = (0..stage.cast.servers()).rev().filter(is_running);
        let (centre, side) =
            running.flat_map(|member| [(member, 1.0), (member, -1.0)]).find_map(|(member, side)| {
                let spot = &self.layout.spots[member];
                let centre = (spot.centre.0 + side * (spot.radius + GAP + width / 2.0), spot.centre.1);
                Some((self.claim(&mut [centre].into_iter(), (width, HINT_HEIGHT))?, side))
            })?;
        Some(hint(centre, WORDS, side))
    }
}
