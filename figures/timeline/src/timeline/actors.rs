use super::{Lane, layout::DiagramLayout};
use crate::picture::{Element, Part};
use quorate_model::trace::ActorAt;

/// Half the width of the pressable area, and its full height.
const HALF: f64 = 22.0;
const HEIGHT: f64 = 50.0;

/// Press targets over the names of all lifelines. `label` describes an actor for screen readers.
pub fn actors(
    lanes: &[Lane<'_>],
    layout: &DiagramLayout,
    label: impl Fn(usize, ActorAt) -> String,
) -> Element {
    let mut layer = Element::group().with("class", "hits");
    for (number, place) in layout.lanes.iter().enumerate().take(lanes.len()) {
        let half = HALF.min(place.pitch() / 2.0);
        for (at, x) in (0..).map(ActorAt).zip(&place.xs) {
            let is_first = number == 0 && at.0 == 0;
            let press = Element::rect((x - half, layout.names - 15.0), (2.0 * half, HEIGHT))
                .with("rx", "4")
                .with("fill", "transparent")
                .with("role", "button")
                .with("class", "press")
                .with("aria-haspopup", "dialog")
                .with("aria-label", label(number, at))
                .with("tabindex", if is_first { "0" } else { "-1" })
                .with_part(Part::Actor(number as u8, at));
            layer = layer.child(press);
        }
    }
    layer
}
