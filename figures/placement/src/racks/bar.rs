//! The controls above the racks. They read as a sentence:
//! "12 nodes in racks: 3 racks in 1 data centre, placed like Cassandra, 3 copies, at QUORUM".

use super::{
    handles::listed,
    terms::{Levels, PlacementWords, Terms},
};
use crate::{
    text::{capital, several, short},
    view::{BarItem, Choice, Comparing},
};
use quorate_model::{
    quorum::Level,
    scenario::{Cluster, Edit, Node, PlacementKind, Replicas, Scenario, SchemeKind},
    topology::Site,
    util::{DcId, NodeId, RackId, Unit},
};

/// A real system or a generic placement rule that the reader can pick, with its settings.
struct System {
    placement: PlacementKind,
    copies: u32,
    /// Other settings to apply, as key-value pairs.
    settings: &'static [(&'static str, &'static str)],
}

const SYSTEMS: [System; 8] = [
    System {
        placement: PlacementKind::Nts,
        copies: 3,
        settings: &[("scheme", "ring"), ("hash", "murmur3-cassandra"), ("level", "quorum")],
    },
    System {
        placement: PlacementKind::Kraft,
        copies: 3,
        settings: &[("scheme", "slots"), ("hash", "murmur2"), ("level", "acks-all"), ("isr", "2")],
    },
    System {
        placement: PlacementKind::Redis,
        copies: 2,
        settings: &[("scheme", "slots"), ("hash", "crc16"), ("level", "one")],
    },
    System {
        placement: PlacementKind::Awareness,
        copies: 2,
        settings: &[("scheme", "slots"), ("level", "one")],
    },
    System { placement: PlacementKind::Hdfs, copies: 3, settings: &[("scheme", "slots"), ("level", "one")] },
    System {
        placement: PlacementKind::Spread,
        copies: 3,
        settings: &[("scheme", "slots"), ("level", "quorum")],
    },
    System {
        placement: PlacementKind::Random,
        copies: 3,
        settings: &[("scheme", "slots"), ("level", "quorum")],
    },
    System {
        placement: PlacementKind::Copysets,
        copies: 3,
        settings: &[("scheme", "slots"), ("level", "quorum")],
    },
];

/// The minimum number of masters in Redis Cluster.
const REDIS_MASTERS: u32 = 3;

/// The short name of the system whose placement this cluster uses.
pub(super) fn system_name(cluster: &Cluster) -> &'static str {
    let walks = cluster.assigned().is_empty() && cluster.placement() == PlacementKind::Walk;
    if walks && cluster.scheme() != SchemeKind::Ring {
        "Next nodes in the list"
    } else if walks && cluster.sites().len() > 1 {
        "Cassandra, SimpleStrategy"
    } else {
        PlacementWords::of_cluster(cluster).name
    }
}

/// True if the copies are placed by a real system that is rack-aware.
pub(super) fn respects_racks(cluster: &Cluster) -> bool {
    PlacementWords::of_cluster(cluster).rack_setting.is_some()
}

pub(super) fn bar(scenario: &Scenario) -> Vec<BarItem> {
    let (cluster, words) = (scenario.now(), BarItem::words);
    let (node, is_table) = (Terms::of(cluster).node, !cluster.assigned().is_empty());
    let least =
        if cluster.placement() == PlacementKind::Redis { REDIS_MASTERS * cluster.total_copies() } else { 1 };
    let mut items = vec![node_count(cluster, least, node), words(" in "), BarItem::Kind, words(": ")];
    let several_dcs = if cluster.dcs().len() > 1 { " in each of " } else { " in " };
    items.extend([
        racks(cluster),
        words(several_dcs),
        data_centres(cluster),
        words(", placed like "),
        system(cluster),
    ]);
    // Each partition of a table lists its own copies.
    items.extend([words(", "), copies(cluster)].into_iter().filter(|_| !is_table));
    items.extend(
        level(scenario)
            .into_iter()
            .flat_map(|level| [words(if is_kafka(cluster) { ", with " } else { ", at " }), level]),
    );
    let compare = Edit::Compare(scenario.other().is_none().then(|| other_placement(cluster)));
    items.push(BarItem::Compare(
        if scenario.other().is_some() { Comparing::Stop } else { Comparing::Start }(vec![compare]),
    ));
    let last = cluster.sites().last().map_or(DcId(1), |site| site.dc);
    let additions = [
        (capital(node[0]), vec![Edit::AddNode]),
        ("Rack".into(), vec![Edit::AddRack(last)]),
        ("Data centre".into(), another_dc(cluster)),
    ];
    items.extend(additions.map(|(label, edits)| BarItem::Button(Choice::new(format!("+ {label}"), edits))));
    items
}

/// The placement that differs most from the cluster's.
fn other_placement(cluster: &Cluster) -> PlacementKind {
    match (cluster.placement().respects_racks(), cluster.scheme() == SchemeKind::Ring) {
        (true, true) => PlacementKind::Walk,
        (true, false) => PlacementKind::Random,
        (false, true) => PlacementKind::Nts,
        (false, false) => PlacementKind::Spread,
    }
}

/// The edits that add a data centre like the last one.
fn another_dc(cluster: &Cluster) -> Vec<Edit> {
    let sites = cluster.sites();
    let (dc, racks) = (
        sites.iter().map(|site| site.dc).max().unwrap_or(DcId(1)),
        sites.iter().map(|site| site.rack.0).max().unwrap_or(0),
    );
    let twins = cluster.nodes().iter().filter(|node| node.site.dc == dc).zip(cluster.next_id().0..).map(
        |(node, id)| {
            let number =
                sites.iter().filter(|site| site.dc == dc).position(|site| *site == node.site).unwrap_or(0);
            Node {
                id: NodeId(id),
                site: Site { dc: DcId(dc.0 + 1), rack: RackId(racks + 1 + number as u32), ..node.site },
            }
        },
    );
    let nodes = Edit::set("nodes", listed(cluster.nodes().iter().copied().chain(twins)));
    let copies = matches!(cluster.copies(), Replicas::PerDc(_))
        .then(|| Edit::ReplicasIn(DcId(dc.0 + 1), cluster.copies().in_dc(dc)));
    [nodes].into_iter().chain(copies).collect()
}

fn system(cluster: &Cluster) -> BarItem {
    let choice =
        |system: &System| Choice::new(PlacementWords::of(system.placement).name, system.edits(cluster));
    BarItem::list("System", system_name(cluster), SYSTEMS.iter().map(choice).collect())
}

impl System {
    /// The edits that switch a cluster to this system.
    fn edits(&self, cluster: &Cluster) -> Vec<Edit> {
        let nodes = cluster.nodes().len() as u32;
        let mut edits = vec![Edit::Place(self.placement)];
        let fewest = if self.placement == PlacementKind::Redis { REDIS_MASTERS * self.copies } else { 1 };
        if nodes < fewest {
            edits.extend(set_nodes(cluster, fewest));
        }
        edits.push(Edit::set("rf", self.copies.min(nodes.max(fewest))));
        edits.extend(self.settings.iter().map(|(key, value)| Edit::set(key, value)));
        edits
    }
}

/// Spreads `count` nodes over the racks round-robin, even if they were placed by hand before.
fn set_nodes(cluster: &Cluster, count: u32) -> Vec<Edit> {
    let mut edits = vec![Edit::set("nodes", count)];
    if cluster.rack_layout().is_none() {
        edits.extend([Edit::set("racks", racks_per_dc(cluster)), Edit::set("dcs", cluster.dcs().len())]);
        edits.extend(same_copies(cluster));
    }
    edits
}

/// Restores the copies per data centre. Setting the number of nodes first puts them all into one, and forgets the others.
fn same_copies(cluster: &Cluster) -> Vec<Edit> {
    let dcs = cluster.dcs().into_iter().filter(|_| matches!(cluster.copies(), Replicas::PerDc(_)));
    dcs.map(|dc| Edit::ReplicasIn(dc, cluster.copies().in_dc(dc))).collect()
}

fn racks_per_dc(cluster: &Cluster) -> u32 {
    cluster.sites().len().div_ceil(cluster.dcs().len().max(1)) as u32
}

/// The list for the number of nodes. A table names its nodes, so there it can only grow.
pub(crate) fn node_count(cluster: &Cluster, least: u32, noun: [&str; 2]) -> BarItem {
    let (now, is_table) = (cluster.nodes().len() as u32, !cluster.assigned().is_empty());
    let fewest = if is_table { now } else { least.max(cluster.sites().len() as u32) };
    let counts = (1..=10).chain([12, 15, 20, 30, 60, 100]).filter(|count| *count >= fewest);
    let edits = |count: u32| {
        if is_table { vec![Edit::AddNode; (count - now) as usize] } else { set_nodes(cluster, count) }
    };
    BarItem::numbers((&capital(noun[1]), noun), now, counts, edits)
}

/// The edits that spread the nodes evenly over racks and data centres. Each rack gets at least one.
fn spread(cluster: &Cluster, racks: u32, dcs: u32) -> Vec<Edit> {
    let nodes = (cluster.nodes().len() as u32).max(racks * dcs);
    let mut edits = vec![
        Edit::set("nodes", nodes),
        Edit::set("areas", 1),
        Edit::set("racks", racks),
        Edit::set("dcs", dcs),
    ];
    if dcs as usize == cluster.dcs().len() {
        edits.retain(|edit| {
            cluster.rack_layout().is_none()
                || !matches!(edit, Edit::Set(key, _) if key == "areas" || key == "dcs")
        });
        edits.extend(same_copies(cluster));
    }
    // Readers who add racks want copies spread across them. A placement that ignores racks must be chosen explicitly.
    if racks * dcs > 1 && cluster.placement() == PlacementKind::Walk && cluster.assigned().is_empty() {
        edits.push(Edit::Place(other_placement(cluster)));
    }
    // A data centre can't have more copies than nodes.
    let counts_per_dc =
        cluster.placement().counts_per_dc() || edits.contains(&Edit::Place(PlacementKind::Nts));
    if counts_per_dc && dcs as usize != cluster.dcs().len() && cluster.assigned().is_empty() {
        edits.push(Edit::set("rf", cluster.copies().in_dc(cluster.dcs()[0]).clamp(1, nodes / dcs)));
    }
    edits
}

fn racks(cluster: &Cluster) -> BarItem {
    let dcs = cluster.dcs().len() as u32;
    BarItem::numbers(("Racks", ["rack", "racks"]), racks_per_dc(cluster), 1..=6, |racks| {
        spread(cluster, racks, dcs)
    })
}

fn data_centres(cluster: &Cluster) -> BarItem {
    let (now, noun) = (cluster.dcs().len() as u32, ["data centre", "data centres"]);
    BarItem::numbers(("Data centres", noun), now, 1..=5, |dcs| spread(cluster, racks_per_dc(cluster), dcs))
}

/// The list for the replication factor. It reads "3 copies", "3 copies in each" (data centre) or, for Redis, "1 replica per master".
fn copies(cluster: &Cluster) -> BarItem {
    const MAX: u32 = 7;
    let (nodes, dcs) = (cluster.nodes().len() as u32, cluster.dcs());
    let edits = |copies: u32| vec![Edit::set("rf", copies)];
    if cluster.placement() == PlacementKind::Redis {
        let counts = (0..MAX).filter(|replicas| nodes / (replicas + 1) >= REDIS_MASTERS);
        let noun = ["replica per master", "replicas per master"];
        return BarItem::numbers(
            ("Replicas", noun),
            cluster.replicas().saturating_sub(1),
            counts,
            |replicas| edits(replicas + 1),
        );
    }
    let counts = 1..=MAX.min(nodes);
    let has_each = dcs.len() > 1 && cluster.placement().counts_per_dc();
    let noun @ [one, many] = if has_each { ["copy in each", "copies in each"] } else { ["copy", "copies"] };
    let each: Vec<u32> = match cluster.copies() {
        Replicas::PerDc(_) => dcs.iter().map(|dc| cluster.copies().in_dc(*dc)).collect(),
        Replicas::Each(copies) => vec![*copies],
    };
    if each.iter().all(|copies| *copies == each[0]) {
        return BarItem::numbers(("Copies", noun), each[0], counts, edits);
    }
    let now = each.iter().map(u32::to_string).collect::<Vec<_>>().join(" + ") + " copies";
    BarItem::list(
        "Copies",
        &now,
        counts.map(|copies| Choice::new(several(copies, one, many), edits(copies))).collect(),
    )
}

fn is_kafka(cluster: &Cluster) -> bool {
    PlacementWords::of_cluster(cluster).levels == Levels::Acks
}

/// The consistency level. `None` for systems without levels, where a single copy is always enough.
fn level(scenario: &Scenario) -> Option<BarItem> {
    let cluster = scenario.now();
    let dcs = cluster.dcs();
    let one = |level: Level| Choice::new(level.label(), [Edit::set("level", level.id())]);
    let in_dc = |level: Level, dc: &DcId| match dcs.len() {
        1 => level.label().to_owned(),
        _ => format!("{} in {}", level.label(), short(&cluster.name_of(Unit::Dc(*dc)))),
    };
    let insync = |count: u32| format!("acks=all, {count} in sync");
    let name = |level: Level| match level {
        Level::LocalOne(_) | Level::LocalQuorum(_) => in_dc(level, &scenario.level_dc()),
        Level::AcksAll { .. } => insync(cluster.min_insync()),
        Level::One if is_kafka(cluster) => "acks=1".into(),
        _ => level.label().into(),
    };
    let now = match scenario.split_levels() {
        Some([reads, writes]) => format!("{} for reads, {} for writes", name(reads), name(writes)),
        None => name(scenario.level()),
    };
    let has_levels = PlacementWords::of_cluster(cluster).levels != Levels::None;
    if !has_levels && now == Level::One.label() {
        return None;
    }
    let choices = if is_kafka(cluster) {
        let all = |count: u32| {
            Choice::new(insync(count), [Edit::set("level", "acks-all"), Edit::set("isr", count)])
        };
        vec![Choice::new("acks=1", [Edit::set("level", "one")]), all(1), all(2)]
    } else {
        let mut choices = [Level::One, Level::Quorum, Level::All].map(one).to_vec();
        if dcs.len() > 1 && cluster.placement().counts_per_dc() {
            let local = |dc: &DcId| {
                let level = Level::LocalQuorum(0);
                Choice::new(in_dc(level, dc), [Edit::set("level", format!("{}.{dc}", level.id()))])
            };
            choices.extend(dcs.iter().map(local));
            choices.push(one(Level::EachQuorum));
        }
        choices
    };
    Some(BarItem::list("Consistency level", &now, choices))
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorate_model::{
        results::Run,
        scenario::{parse, preset},
    };

    /// The bar as a sentence, with the chosen values in brackets.
    fn sentence(address: &str) -> String {
        let wording = |item: BarItem| match item {
            BarItem::Words(words) => words,
            BarItem::List { chosen, choices, .. } => format!("[{}]", choices[chosen].label),
            BarItem::Kind => "[racks]".into(),
            _ => String::new(),
        };
        bar(&parse(address).scenario).into_iter().map(wording).collect()
    }

    #[test]
    fn the_bar_reads_as_a_sentence() {
        for (address, expected) in [
            (
                "v=1&s=kafka-racks",
                "[6 brokers] in [racks]: [3 racks] in [1 data centre], placed like [Kafka], [3 copies], with [acks=all, 2 in sync]",
            ),
            (
                "v=1&s=two-dcs",
                "[12 nodes] in [racks]: [3 racks] in each of [2 data centres], placed like [Cassandra], [2 + 1 copies], at [QUORUM]",
            ),
            (
                "v=1&s=read-all",
                "[9 nodes] in [racks]: [3 racks] in [1 data centre], placed like [Cassandra], [3 copies], at [ALL for reads, QUORUM for writes]",
            ),
        ] {
            assert_eq!(sentence(address), expected, "{address}");
        }
    }

    #[test]
    fn every_choice_works_and_is_chosen_afterwards() {
        for preset in preset::all().filter(|preset| preset.id != "thousand") {
            let scenario = preset.scenario().edited(&Edit::set("show", "racks")).unwrap();
            for (at, item) in bar(&scenario).into_iter().enumerate() {
                let BarItem::List { label, choices, chosen } = item else { continue };
                for (choice, Choice { label: value, edits }) in choices.iter().enumerate() {
                    let what = format!("{}: {label} {value}", preset.id);
                    let after =
                        edits.iter().try_fold(scenario.clone(), |scenario, edit| scenario.edited(edit));
                    let after = after.unwrap_or_else(|refusal| panic!("{what}: {refusal}"));
                    let Some(BarItem::List { chosen: now, choices, .. }) = bar(&after).into_iter().nth(at)
                    else {
                        panic!("{what} removes the list");
                    };
                    assert_eq!(&choices[now].label, value, "{what}");
                    if choice != chosen {
                        let run = Run::new(after);
                        assert_eq!(run.racks().unwrap().layout().fault(), None, "{what}");
                    }
                }
            }
        }
    }
}
