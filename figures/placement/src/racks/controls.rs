//! The parts of the rack view that can be pressed.

use super::{glyph, layout::Rect};
use crate::picture::{Element, Paint, Part};
use quorate_model::util::Unit;

const BUTTON_SIZE: f64 = 24.0;

/// An invisible button that covers `area`. `label` is for screen readers.
pub(super) fn press_target(part: Part, label: String, is_stop: bool, area: Rect) -> Element {
    let class =
        if matches!(part, Part::Copy(..) | Part::Unit(Unit::Node(_))) { "press handle" } else { "press" };
    Element::rect(area.at, area.size)
        .with("rx", "4")
        .with("fill", "transparent")
        .pressable(part, class, label, is_stop)
}

/// An invisible button that zooms in on a unit. It covers the unit's box, except for the header.
pub(super) fn zoom_target(unit: Unit, name: &str, area: Rect, header_height: f64) -> Element {
    let body =
        Rect { at: (area.at.0, area.at.1 + header_height), size: (area.size.0, area.size.1 - header_height) };
    press_target(Part::Look(unit), format!("Look closer at {name}"), false, body)
}

/// The power switch of a unit, centred on the given point. The keyboard has the space bar for it.
pub(super) fn power_button(unit: Unit, name: &str, (x, y): (f64, f64)) -> Element {
    let corner = (x - BUTTON_SIZE / 2.0, y - BUTTON_SIZE / 2.0);
    let outline = Element::rect(corner, (BUTTON_SIZE, BUTTON_SIZE))
        .with("rx", "6")
        .with("fill", Paint::Paper)
        .with("stroke", Paint::Edge);
    let drawn =
        Element::group().child(outline.with("class", "frame")).child(glyph::power((x, y + 1.0), Paint::Ink));
    drawn.pressable(Part::Power(unit), "press power", format!("Power switch of {name}"), false)
}
