use super::{
    controls::press_target,
    glyph,
    layout::Rect,
    terms::{self, Role},
};
use crate::{
    marks::hatch,
    picture::{Element, Paint, Part},
};
use quorate_model::{
    results::{Health, Racks},
    util::{PartitionId, Unit},
};

/// Draws a chip, the small box that represents one copy of a partition. It shows the copy's role, if any, and the partition's
/// number and health.
pub(super) fn chip(racks: &Racks, (node, partition): (u32, usize), place: Rect, is_stop: bool) -> Element {
    let is_on = racks.is_on(node);
    let number = (partition + 1).to_string();
    let marks = match racks.health(partition) {
        Health::Offline => offline(place, number),
        _ if !is_on => stopped(place, number),
        health => running(place, number, health, terms::role(racks, node, partition)),
    };
    let label = crate::racks::text::chip_label(racks, node, partition);
    Element::group()
        .children(marks)
        .children(is_crowded(racks, node, partition).then(|| double_outline(place)).into_iter().flatten())
        .child(
            press_target(
                Part::Copy(PartitionId(partition as u32 + 1), racks.node(node)),
                label,
                is_stop,
                place,
            )
            .keyed("press"),
        )
}

/// The chip for a partition that has no running copy.
fn offline(place: Rect, number: String) -> Vec<Element> {
    let mark = glyph::health(Health::Offline, (place.right() - 11.5, middle(place)), Some(Paint::OnLost));
    vec![
        box_of(place).with("fill", Paint::Lost),
        text(place.at.0 + 12.0, middle(place), number, Paint::OnLost, true),
        mark.keyed("mark"),
    ]
}

/// The chip for a copy on a stopped node, when the partition still has a running copy.
fn stopped(place: Rect, number: String) -> Vec<Element> {
    let outline = box_of(place).with("fill", Paint::Paper).with("stroke", Paint::Edge);
    vec![
        outline.with("stroke-dasharray", "3 3"),
        text(place.at.0 + 20.0, middle(place), number, Paint::Soft, false),
    ]
}

fn running(place: Rect, number: String, health: Health, role: Option<Role>) -> Vec<Element> {
    let is_unavailable = health == Health::Unavailable;
    let stroke = if is_unavailable { Paint::Bad } else { Paint::Line };
    let mut marks = vec![box_of(place).with("fill", Paint::Paper).with("stroke", stroke)];
    if is_unavailable {
        // A solid background keeps the number readable on the hatching.
        let plate = (18.0 + number.len() as f64 * 8.6, place.size.1 - 8.0);
        let inside = place.grown(-1.0);
        marks.push(hatch(inside.at, inside.size).keyed("hatch"));
        marks.push(
            Element::rect((place.at.0 + 2.0, place.at.1 + 4.0), plate)
                .with("fill", Paint::Paper)
                .keyed("plate"),
        );
    }
    let is_leader = role.is_some_and(|role| role.is_leader);
    marks.extend(role.map(|Role { name, .. }| {
        if is_leader {
            glyph::leader(name, place.at, place.size.1).keyed("leader")
        } else {
            glyph::follower(name, (place.at.0 + 10.0, middle(place))).keyed("follower")
        }
    }));
    let start = if role.is_some() { 20.5 } else { 8.0 };
    marks.push(text(place.at.0 + start, middle(place), number, Paint::Ink, is_leader));
    if health != Health::Fine {
        marks.push(glyph::health(health, (place.right() - 7.5, middle(place)), None).keyed("mark"));
    }
    marks
}

/// Marks a copy that is in the same rack as another copy of its partition.
fn double_outline(place: Rect) -> [Element; 2] {
    let outline = |place| box_of(place).with("fill", Paint::None).with("stroke", Paint::Bad);
    [
        outline(place.grown(-1.5)).with("stroke-width", "1").keyed("inner"),
        outline(place.grown(1.0)).with("stroke-width", "1").keyed("outer"),
    ]
}

fn middle(place: Rect) -> f64 {
    place.at.1 + place.size.1 / 2.0
}

/// True if a running copy shares its rack with another copy of the same partition, although there are other racks. False
/// once a rack is down, because the mark would then single out the partitions that have the most copies left.
pub(super) fn is_crowded(racks: &Racks, node: u32, partition: usize) -> bool {
    let site = racks.cluster().nodes()[node as usize].site;
    let has_other_racks =
        || racks.cluster().nodes().iter().any(|node| node.site.dc == site.dc && node.site != site);
    let are_racks_on = || racks.cluster().off().all(|unit| matches!(unit, Unit::Node(_)));
    racks.is_on(node) && racks.shares_rack(partition, node) && has_other_racks() && are_racks_on()
}

fn box_of(place: Rect) -> Element {
    Element::rect(place.at, place.size).with("rx", "3").keyed("box")
}

fn text(x: f64, middle: f64, text: String, paint: Paint, is_bold: bool) -> Element {
    let text =
        Element::text(x, middle + 5.0, text).with("font-size", "14").with("fill", paint).keyed("number");
    if is_bold { text.with("font-weight", "700") } else { text }
}
