//! The parts of the rack view that can be pressed.

use super::{glyph, layout::Rect};
use crate::picture::{Element, Paint, Part};
use quorate_model::util::Unit;

const BUTTON_SIZE: f64 = 24.0;

/// An invisible button that covers `area`. `label` is for screen readers.
///
/// Only the first button is in the tab order, so the whole view is a single tab stop. The arrow keys move between its buttons.
pub(super) fn press_target(part: Part, label: String, is_first: bool, area: Rect) -> Element {
    Element::rect(area.at, area.size)
        .with("role", "button")
        .with("tabindex", if is_first { "0" } else { "-1" })
        .with("class", "press")
        .with("rx", "4")
        .with("fill", "transparent")
        .with("aria-label", label)
        .with_part(part)
}

/// An invisible button that zooms in on a unit. It covers the unit's box, except for the header.
pub(super) fn zoom_target(unit: Unit, name: &str, area: Rect, header_height: f64) -> Element {
    let body =
        Rect { at: (area.at.0, area.at.1 + header_height), size: (area.size.0, area.size.1 - header_height) };
    press_target(Part::Look(unit), format!("Look closer at {name}"), false, body)
}

/// A power button centred on the given point.
pub(super) fn power_button((x, y): (f64, f64)) -> [Element; 2] {
    let corner = (x - BUTTON_SIZE / 2.0, y - BUTTON_SIZE / 2.0);
    let outline = Element::rect(corner, (BUTTON_SIZE, BUTTON_SIZE))
        .with("rx", "6")
        .with("fill", Paint::Paper)
        .with("stroke", Paint::Edge);
    [outline, glyph::power((x, y + 1.0), Paint::Ink)].map(|part| part.with("class", "power"))
}
