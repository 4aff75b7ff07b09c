//! Texts for the charts that show the load on each node and each rack.

use super::terms::{self, Terms};
use crate::text::{capital, counted, several, short};
use quorate_model::{
    results::Racks,
    topology::Site,
    util::{Count, Share, Unit},
};

/// The title of the per-node chart.
pub fn title(racks: &Racks) -> String {
    format!("Data per {}", Terms::of(racks.cluster()).node[0])
}

/// The title of the per-rack chart.
pub const RACKS_TITLE: &str = "Copies per rack";

/// The number next to a bar: "9, leads 2", "7, down"
pub fn value(racks: &Racks, place: u32) -> String {
    let copies = counted(racks.loads().copies[place as usize].into());
    match (racks.is_on(place), terms::leads(racks, place)) {
        (false, _) => format!("{copies}, down"),
        (true, 0) => copies,
        (true, leads) => format!("{copies}, leads {}", counted(leads.into())),
    }
}

/// The legend. A bar shows the number of copies, or the amount of data if partitions differ in size.
pub fn note(racks: &Racks) -> String {
    let size = if weigh_alike(racks) { "copies" } else { "data" };
    match Terms::of(racks.cluster()).roles {
        Some([leader, _]) => format!("Bar: {size} on the node. Filled part: as {leader}."),
        None => format!("Bar: {size} on the node."),
    }
}

/// True if all partitions are about the same size. Differences under 0.1 % would not be visible.
pub fn weigh_alike(racks: &Racks) -> bool {
    let weights = racks.layout().weights();
    let (least, most) = (weights.iter().min().copied(), weights.iter().max().copied());
    let (Some(least), Some(most)) = (least, most.filter(|most| *most != Count::ZERO)) else { return true };
    Share { num: most - least, den: most }.scaled(1_000) == 0
}

/// Describes the per-node chart for screen readers.
pub fn description(racks: &Racks) -> String {
    let loads = &racks.loads().copies;
    let (least, most) = (loads.iter().min().copied(), loads.iter().max().copied());
    between(
        &format!("{} hold", capital(Terms::of(racks.cluster()).node[1])),
        least.unwrap_or(0),
        most.unwrap_or(0),
    )
}

/// Describes the per-rack chart for screen readers.
pub fn racks_description(racks: &Racks) -> String {
    let loads = &racks.loads().by_rack;
    let (least, most) = (loads.iter().min().copied(), loads.iter().max().copied());
    between("Racks hold", least.unwrap_or(0), most.unwrap_or(0))
}

fn between(who: &str, least: u32, most: u32) -> String {
    if least == most {
        return format!("{who} {} each.", several(most, "copy", "copies"));
    }
    format!("{who} {} to {}.", counted(least.into()), several(most, "copy", "copies"))
}

/// The legend of the per-rack chart, if it needs one.
pub const fn racks_note(has_shared: bool, has_off: bool) -> Option<&'static str> {
    match (has_shared, has_off) {
        (true, _) => Some("Twice: several copies in the same rack."),
        (false, true) => Some("Filled part: copies on running nodes."),
        (false, false) => None,
    }
}

/// A rack's name, plus its data centre if several data centres have a rack of that name.
pub fn rack(racks: &Racks, site: Site) -> String {
    let cluster = racks.cluster();
    let name = short(&cluster.name_of(Unit::Rack(site.rack)));
    let is_many = cluster.sites().iter().filter(|other| other.rack == site.rack).count() > 1;
    if !is_many {
        return name;
    }
    format!("{name} in {}", short(&cluster.name_of(Unit::Dc(site.dc))))
}
