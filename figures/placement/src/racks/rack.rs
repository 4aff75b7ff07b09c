//! Draws the headings of racks and data centres.

use super::{
    controls::{power_button, press_target, zoom_target},
    health_counts::HealthCounts,
    layout::{Detail, RACK_HEAD, RacksLayout, Rect},
};
use crate::picture::{Element, Paint, Part, measure::fitting, text_width};
use quorate_model::{results::Racks, topology::Site, util::Unit};

/// Draws a rack, but not the nodes in it.
pub(super) fn rack(racks: &Racks, layout: &RacksLayout, site: Site, place: Rect) -> Element {
    let unit = Unit::Rack(site.rack);
    let is_on = racks.has_power(unit);
    let outline = Element::rect(place.at, place.size).with("rx", "6");
    let outline = if is_on {
        outline.with("fill", Paint::Well).with("stroke", Paint::Line)
    } else {
        outline
            .with("fill", Paint::Paper)
            .with("stroke", Paint::Ink)
            .with("stroke-width", "1.5")
            .with("stroke-dasharray", "6 4")
    };
    let base = place.at.1 + 21.0;
    let (title, room) = (crate::racks::text::rack_title(racks, site), place.size.0 - 52.0);
    let title = if text_width(&title, 15.0, true) > room && !is_on {
        title.trim_start_matches("rack ")
    } else {
        &title
    };
    let title = fitting(title, 15.0, true, room);
    let name = Element::text(place.at.0 + 10.0, base, title)
        .with("font-size", "15")
        .with("font-weight", "700")
        .with("fill", Paint::Ink);
    let counts = (layout.detail == Detail::Rack).then(|| {
        let nodes = super::layout::nodes_at(racks, site, layout.view);
        let at = (place.at.0 + 12.0, place.at.1 + RACK_HEAD + 13.0);
        let counts = HealthCounts::new(racks, nodes).draw(at, place.size.0 - 20.0, is_on);
        counts.child(zoom_target(unit, &crate::racks::text::rack_title(racks, site), place, RACK_HEAD))
    });
    let head = Rect { at: place.at, size: (place.size.0, RACK_HEAD) };
    Element::group()
        .child(outline)
        .child(name)
        .child(press_target(Part::Unit(unit), crate::racks::text::rack_label(racks, site), true, head))
        .child(power_button(unit, &racks.cluster().name_of(unit), (place.right() - 19.0, place.at.1 + 16.0)))
        .children(counts)
}

/// Draws the heading of a data centre. If there are several data centres, the heading is a button.
pub(super) fn dc(racks: &Racks, site: Site, place: Rect) -> Element {
    let unit = Unit::Dc(site.dc);
    let base = place.at.1 + 19.0;
    let is_many = racks.layout().topology().dcs().len() > 1;
    let button_width = if is_many { 30.0 } else { 0.0 };
    let title =
        fitting(&crate::racks::text::dc_title(racks, site.dc), 16.0, true, place.size.0 - button_width);
    let note_x = 8.0 + text_width(&title, 16.0, true);
    let words = Element::group()
        .child(
            Element::text(place.at.0, base, title)
                .with("font-size", "16")
                .with("font-weight", "700")
                .with("fill", Paint::Ink),
        )
        .children(crate::racks::text::dc_note(racks, site.dc, place.size.0 - note_x - 40.0).map(|note| {
            Element::text(place.at.0 + note_x, base, note).with("font-size", "13").with("fill", Paint::Soft)
        }));
    if !is_many {
        return words;
    }
    let hit = Rect { at: place.at, size: (place.size.0, place.size.1 - 2.0) };
    words
        .child(press_target(Part::Unit(unit), crate::racks::text::dc_label(racks, site.dc), true, hit))
        .child(power_button(unit, &racks.cluster().name_of(unit), (place.right() - 14.0, place.at.1 + 14.0)))
}
