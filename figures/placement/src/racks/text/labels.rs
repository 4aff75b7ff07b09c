//! Names and labels in the racks view: levels, nodes, racks and data centres.

use crate::{
    racks::{
        bar,
        terms::{self, Terms},
    },
    text::{counted, joined, list, opening, several, short},
};
use quorate_model::{
    placement::Copies,
    quorum::Level,
    results::{Health, Racks, Run},
    scenario::{Cluster, PlacementKind},
    topology::Site,
    util::{DcId, OrderBy, Unit},
};

pub fn level(racks: &Racks, level: Level) -> String {
    match level {
        Level::LocalOne(dc) | Level::LocalQuorum(dc) => {
            let dcs = racks.cluster().dcs();
            let name = dcs.get(dc as usize).map(|dc| racks.cluster().name_of(Unit::Dc(*dc)));
            match name.filter(|_| dcs.len() > 1) {
                Some(name) => format!("{} in {}", level.label(), short(&name)),
                None => level.label().into(),
            }
        }
        Level::AcksAll { min_insync } if min_insync > 1 => format!("acks=all, {min_insync} in sync"),
        Level::One if Terms::of(racks.cluster()) == terms::KAFKA => "acks=1".into(),
        _ => level.label().into(),
    }
}

/// The chosen levels: "QUORUM", or "ALL for reads and QUORUM for writes".
pub(super) fn chosen_levels(racks: &Racks) -> String {
    let [reads, writes] = racks.levels();
    if racks.is_split() {
        return format!("{} for reads and {} for writes", level(racks, reads), level(racks, writes));
    }
    level(racks, writes)
}

/// The copies that a level needs: "QUORUM needs 2 of 3 copies".
pub(super) fn need(racks: &Racks, of: Level) -> String {
    let label = if of == Level::Raft { "Raft".into() } else { level(racks, of) };
    let total = match racks.layout().copies() {
        Copies::AsPlaced => None,
        copies => Some(copies.total(0)),
    };
    let needs = match (of, total) {
        (Level::One, _) => "needs a single copy".into(),
        (Level::Two, _) => "needs 2 copies".into(),
        (Level::Three, _) => "needs 3 copies".into(),
        (Level::Quorum | Level::Raft | Level::All, Some(1)) => "needs the only copy".into(),
        (Level::Quorum | Level::Raft, Some(total)) => format!("needs {} of {total} copies", total / 2 + 1),
        (Level::Quorum | Level::Raft, None) => "needs a majority of the copies".into(),
        (Level::All, _) => "needs every copy".into(),
        (Level::Any, _) => "takes writes as long as any node is running".into(),
        (Level::LocalOne(_), _) => "needs a single copy there".into(),
        (Level::LocalQuorum(_), _) => "needs a majority of the copies there".into(),
        (Level::EachQuorum, _) => "needs a majority of the copies in each data centre".into(),
        (Level::AcksAll { min_insync }, _) => {
            let copies = several(min_insync.min(total.unwrap_or(min_insync)).max(1), "copy", "copies");
            return format!(
                "With acks=all, a write waits for every copy in sync, and here needs at least {copies}"
            );
        }
    };
    format!("{label} {needs}")
}

/// The system's term for a partition, such as "token range".
pub(in crate::racks) fn partition_noun(racks: &Racks) -> &'static str {
    Terms::of(racks.cluster()).partition[0]
}

/// "token range 13"
pub fn partition(racks: &Racks, partition: usize) -> String {
    format!("{} {}", partition_noun(racks), counted(partition as u64 + 1))
}

/// "24 token ranges"
pub fn partitions(racks: &Racks, count: u32) -> String {
    let [one, many] = Terms::of(racks.cluster()).partition;
    several(count, one, many)
}

/// "12 brokers"
pub fn node_count(racks: &Racks, count: u32) -> String {
    let [one, many] = Terms::of(racks.cluster()).node;
    several(count, one, many)
}

/// The name of a health state, as shown in counts and tables.
pub const fn health_words(health: Health) -> &'static str {
    match health {
        Health::Fine => "fine",
        Health::Fewer => "with fewer copies",
        Health::Unavailable => "with too few copies",
        Health::Offline => "offline",
    }
}

pub(super) fn node(racks: &Racks, place: u32) -> String {
    short(&racks.cluster().name(racks.node(place)))
}

pub(super) fn nodes(racks: &Racks, places: &[u32]) -> String {
    list(&places.iter().map(|place| node(racks, *place)).collect::<Vec<_>>())
}

/// Lists nodes by name. Unlike [`list`], it shows up to nine names before switching to a count.
pub(super) fn several_nodes(racks: &Racks, places: &[u32]) -> String {
    const MAX: usize = 9;
    let names: Vec<String> = places.iter().map(|place| node(racks, *place)).collect();
    if (1..=MAX).contains(&names.len()) { joined(&names) } else { list(&names) }
}

/// Describes a node's load: "9 copies, leads 2", or a shorter form if `width` (in px) is small. For Redis Cluster, says whether
/// the node is a master or a replica.
pub fn node_load(racks: &Racks, place: u32, width: f64) -> String {
    let copies = racks.loads().copies[place as usize];
    let (terms, leads) = (Terms::of(racks.cluster()), terms::leads(racks, place));
    if terms == terms::REDIS && racks.is_on(place) {
        let role = racks.partitions_on(place).next().and_then(|shard| terms::role(racks, place, shard));
        return role.map_or("unused", |role| role.name).into();
    }
    let long = several(copies, "copy", "copies");
    match leads {
        0 => long,
        _ if width < 170.0 => format!("{}, leads {leads}", counted(copies.into())),
        _ => format!("{long}, leads {}", counted(leads.into())),
    }
}

pub(super) fn compares_copysets(run: &Run) -> bool {
    let has_copysets = |racks: &Racks| racks.cluster().placement() == PlacementKind::Copysets;
    run.racks().zip(run.racks_other()).is_some_and(|(one, other)| has_copysets(one) || has_copysets(other))
}

/// Like [`node_load`], but after nodes joined or left it shows the change instead: "250 copies, 84 fewer". In a comparison with
/// copysets, it shows what they change: "shares data with 4 nodes".
pub fn load_change(run: &Run, racks: &Racks, place: u32, width: f64) -> String {
    if compares_copysets(run) {
        return format!("shares data with {}", several(racks.neighbours(place), "node", "nodes"));
    }
    let was = run.racks_before().filter(|before| {
        racks.cluster() == run.scenario().now()
            && before.len() == racks.len()
            && before.cluster().nodes().len() != racks.cluster().nodes().len()
    });
    let Some(before) = was else { return node_load(racks, place, width) };
    let copies = |racks: &Racks, place: Option<u32>| {
        place.map_or(0, |place| racks.loads().copies.get(place as usize).copied().unwrap_or(0))
    };
    let now = copies(racks, Some(place));
    let was = copies(before, before.layout().place_of(racks.node(place)));
    let change = match now.cmp(&was) {
        core::cmp::Ordering::Equal => return node_load(racks, place, width),
        core::cmp::Ordering::Less => format!("{} fewer", counted((was - now).into())),
        core::cmp::Ordering::Greater => format!("{} more", counted((now - was).into())),
    };
    format!("{}, {change}", several(now, "copy", "copies"))
}

/// A node's label for screen readers: "n3, down, 7 copies. Press to restart it".
pub fn node_label(racks: &Racks, place: u32) -> String {
    let state = if racks.is_on(place) { "running" } else { "down" };
    let name = racks.cluster().name(racks.node(place));
    format!("{name}, {state}, {}. {}", node_load(racks, place, 999.0), power_hint(racks.is_on(place)))
}

const fn power_hint(is_running: bool) -> &'static str {
    if is_running { "Press to stop it" } else { "Press to restart it" }
}

/// A copy's label for screen readers: "partition 13 on n4, leader, with fewer copies, 2 of 3 copies running".
pub fn chip_label(racks: &Racks, place: u32, at: usize) -> String {
    let role = terms::role(racks, place, at).map(|role| role.name);
    let role = if racks.is_on(place) { role } else { Some("down") };
    let role = role.map_or_else(String::new, |role| format!(", {role}"));
    let (running, placed) = racks.copies(at);
    let (partition, health) = (partition(racks, at), health_words(racks.health(at)));
    format!("{partition} on {}{role}, {health}, {running} of {placed} copies running", node(racks, place))
}

pub fn rack_title(racks: &Racks, site: Site) -> String {
    let unit = Unit::Rack(site.rack);
    let name = racks.cluster().name_of(unit);
    let name = if name == unit.to_string() { format!("rack {name}") } else { short(&name) };
    if racks.has_power(unit) { name } else { format!("{name} is down") }
}

/// A rack's label for screen readers.
pub fn rack_label(racks: &Racks, site: Site) -> String {
    let unit = Unit::Rack(site.rack);
    let nodes = node_count(racks, racks.layout().places_in(unit).count() as u32);
    format!("{}, {nodes}. {}", rack_title(racks, site), power_hint(racks.has_power(unit)))
}

pub fn dc_title(racks: &Racks, dc: DcId) -> String {
    let unit = Unit::Dc(dc);
    let name = racks.cluster().name_of(unit);
    let name = if name == unit.to_string() { format!("Data centre {name}") } else { short(&name) };
    let name = match region_of(racks.cluster(), dc) {
        Some(region) => format!("{region} ▸ {name}"),
        None => name,
    };
    if racks.has_power(unit) { name } else { format!("{name} is down") }
}

/// The region of a data centre, if the cluster has more than one region.
pub(super) fn region_of(cluster: &Cluster, dc: DcId) -> Option<String> {
    let sites = cluster.sites();
    let first = sites.first()?.area;
    let area = sites.iter().find(|site| site.dc == dc)?.area;
    let is_many = sites.iter().any(|site| site.area != first);
    is_many.then(|| capitalised(&unit(cluster, Unit::Area(area))))
}

/// A data centre's label for screen readers.
pub fn dc_label(racks: &Racks, dc: DcId) -> String {
    format!("{}. {}", dc_title(racks, dc), power_hint(racks.has_power(Unit::Dc(dc))))
}

/// The note on a data centre: "3 copies of each token range, in different racks". The second half is dropped if it is untrue or
/// exceeds `width` (in px). `None` if nothing fits.
pub fn dc_note(racks: &Racks, dc: DcId, width: f64) -> Option<String> {
    let place = racks.cluster().dcs().iter().position(|other| *other == dc)? as u32;
    let (least, most) = racks.layout().copies_in(place);
    if most == 0 {
        return Some("no copies here".into());
    }
    let partition = partition_noun(racks);
    let fewest = if least == most { String::new() } else { format!("{least} to ") };
    let count = format!("{fewest}{} of each {partition}", several(most, "copy", "copies"));
    let sites = racks.cluster().sites();
    let is_apart =
        sites.iter().filter(|site| site.dc == dc).all(|site| racks.shared_in(*site) == 0) && most > 1;
    let long = format!("{count}, in different racks");
    let fits = |text: &String| text.chars().count() as f64 * 6.9 <= width;
    if is_apart && fits(&long) {
        return Some(long);
    }
    Some(count).filter(fits)
}

/// Adds the first cluster's system to a title when two clusters are shown side by side: "Copies per rack: Kafka".
pub fn with_system_name(run: &Run, title: &str) -> String {
    match (run.racks(), run.racks_other()) {
        (Some(racks), Some(_)) => format!("{title}: {}", system_name(racks)),
        _ => title.into(),
    }
}

/// The short name of the system that places the copies.
pub fn system_name(racks: &Racks) -> &'static str {
    bar::system_name(racks.cluster())
}

pub fn title(racks: &Racks) -> String {
    let cluster = racks.cluster();
    format!(
        "Racks: {} in {}, {}",
        node_count(racks, cluster.nodes().len() as u32),
        several(cluster.sites().len() as u32, "rack", "racks"),
        partitions(racks, racks.len() as u32)
    )
}

/// Counts the partitions in each health state: "1 offline, 4 unavailable, 19 fine."
pub(super) fn tally(racks: &Racks) -> String {
    let counts: Vec<String> = Health::ALL
        .into_iter()
        .rev()
        .filter(|health| racks.count(*health) > 0)
        .map(|health| format!("{} {}", counted(racks.count(health).into()), health_words(health)))
        .collect();
    format!("{}.", counts.join(", "))
}

pub fn unit(cluster: &Cluster, unit: Unit) -> String {
    let name = short(&cluster.name_of(unit));
    let is_id = name == unit.to_string();
    match unit {
        Unit::Rack(_) if is_id => format!("rack {name}"),
        Unit::Dc(_) if is_id => format!("data centre {name}"),
        Unit::Area(_) if is_id => format!("region {name}"),
        _ => name,
    }
}

pub fn units(cluster: &Cluster, units: &[Unit]) -> String {
    // Nodes come first, because "rack r2, n2 and n12" reads like three racks.
    let mut sorted = units.to_vec();
    sorted.order_by_key(|unit| !matches!(unit, Unit::Node(_)));
    let names: Vec<String> = sorted.iter().map(|at| unit(cluster, *at)).collect();
    match names.len() {
        0..=4 => list(&names),
        count => {
            let count = counted(count as u64);
            if units.iter().all(|unit| matches!(unit, Unit::Node(_))) {
                return format!("{count} nodes");
            }
            format!("{count} parts of the cluster")
        }
    }
}

/// Capitalizes our own words at the start of a sentence, but leaves node names as the reader typed them.
pub(super) fn capitalised(text: &str) -> String {
    opening(text, &["rack", "data centre", "region"])
}
