//! The controls above the racks. They read as a sentence: "Cassandra with 12 nodes in 3 racks, 3 copies, at QUORUM".

use super::terms::{Levels, PlacementWords, Terms};
use crate::{
    text::{counted, several, short},
    view::{BarItem, Choice},
};
use quorate_model::{
    quorum::Level,
    scenario::{Cluster, Edit, PlacementKind, Replicas, Scenario, SchemeKind},
    util::{DcId, OrderBy, Unit},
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
    let cluster = scenario.now();
    let words = |text: &str| BarItem::Words(text.into());
    let mut items = vec![system(cluster)];
    let [_, nodes] = Terms::of(cluster).node;
    if cluster.assigned().is_empty() {
        items.extend([words("with"), node_count(cluster), words(&format!("{nodes} in"))]);
        items.extend(racks(cluster));
        items.extend(copies(cluster));
    } else {
        // Every partition lists its nodes explicitly, so the node count isn't editable here.
        let count = cluster.nodes().len() as u32;
        let racks = several(cluster.sites().len() as u32, "rack", "racks");
        let node = Terms::of(cluster).node;
        items.push(BarItem::Words(format!("with {} in {racks}", several(count, node[0], node[1]))));
    }
    if let Some(level) = level(scenario) {
        if let Some(BarItem::Words(last)) = items.last_mut() {
            last.push_str(if is_kafka(cluster) { ", with" } else { ", at" });
        }
        items.push(level);
    }
    items
}

/// A drop-down list with the current value selected. The value is added to `choices` if it is missing.
fn list(label: &str, now: &str, mut choices: Vec<Choice>) -> BarItem {
    let chosen = choices.iter().position(|choice| choice.label == now).unwrap_or_else(|| {
        choices.push(Choice::new(now, []));
        choices.len() - 1
    });
    BarItem::List { label: label.into(), chosen, choices }
}

/// A list of numbers that always includes the current value.
fn numbers(
    label: &str,
    now: u32,
    values: impl IntoIterator<Item = u32>,
    edits: impl Fn(u32) -> Vec<Edit>,
) -> BarItem {
    let mut values: Vec<u32> = values.into_iter().filter(|value| *value != now).collect();
    values.push(now);
    values.order();
    let choice = |value: u32| Choice::new(counted(value.into()), edits(value));
    list(label, &counted(now.into()), values.into_iter().map(choice).collect())
}

fn system(cluster: &Cluster) -> BarItem {
    let choice =
        |system: &System| Choice::new(PlacementWords::of(system.placement).name, system.edits(cluster));
    list("System", system_name(cluster), SYSTEMS.iter().map(choice).collect())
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

fn node_count(cluster: &Cluster) -> BarItem {
    const COUNTS: [u32; 11] = [3, 4, 5, 6, 9, 12, 15, 20, 30, 60, 100];
    let copies = cluster.total_copies();
    let least = if cluster.placement() == PlacementKind::Redis { REDIS_MASTERS * copies } else { copies };
    let fewest = least.max(cluster.sites().len() as u32);
    let counts = COUNTS.into_iter().filter(|count| *count >= fewest);
    let label = crate::text::capital(Terms::of(cluster).node[1]);
    numbers(&label, cluster.nodes().len() as u32, counts, |count| set_nodes(cluster, count))
}

/// The controls for the rack count. They read "3 racks," or "2 data centres with 3 racks each,".
fn racks(cluster: &Cluster) -> Vec<BarItem> {
    const MAX: u32 = 6;
    let (nodes, dcs, now) = (cluster.nodes().len() as u32, cluster.dcs().len() as u32, racks_per_dc(cluster));
    let edits = |racks: u32| {
        let mut edits = vec![Edit::set("racks", racks)];
        if cluster.rack_layout().is_none() {
            edits.splice(0..0, [Edit::set("nodes", nodes), Edit::set("dcs", dcs)]);
            edits.extend(same_copies(cluster));
        }
        // Readers who add racks want copies spread across them. A placement that ignores racks must be chosen explicitly.
        if racks * dcs > 1 && cluster.placement() == PlacementKind::Walk {
            let is_ring = cluster.scheme() == SchemeKind::Ring;
            edits.push(Edit::Place(if is_ring { PlacementKind::Nts } else { PlacementKind::Spread }));
        }
        edits
    };
    let count = numbers("Racks", now, (1..=MAX).filter(|racks| racks * dcs <= nodes), edits);
    let noun = if now == 1 { "rack" } else { "racks" };
    if dcs == 1 {
        return vec![count, BarItem::Words(format!("{noun},"))];
    }
    vec![
        BarItem::Words(format!("{} with", several(dcs, "data centre", "data centres"))),
        count,
        BarItem::Words(format!("{noun} each,")),
    ]
}

/// The controls for the replication factor. They read "3 copies", "3 copies in each" (data centre) or, for Redis, "1 replica per
/// master".
fn copies(cluster: &Cluster) -> [BarItem; 2] {
    const MAX: u32 = 5;
    let (nodes, dcs) = (cluster.nodes().len() as u32, cluster.dcs());
    let edits = |copies: u32| vec![Edit::set("rf", copies)];
    if cluster.placement() == PlacementKind::Redis {
        let counts = (0..MAX).filter(|replicas| nodes / (replicas + 1) >= REDIS_MASTERS);
        let now = cluster.replicas().saturating_sub(1);
        let list = numbers("Replicas", now, counts, |replicas| edits(replicas + 1));
        let noun = if now == 1 { "replica per master" } else { "replicas per master" };
        return [list, BarItem::Words(noun.into())];
    }
    let counts = (1..=MAX).filter(|copies| *copies <= nodes);
    let has_each = dcs.len() > 1 && cluster.placement().counts_per_dc();
    let each: Vec<u32> = match cluster.copies() {
        Replicas::PerDc(_) => dcs.iter().map(|dc| cluster.copies().in_dc(*dc)).collect(),
        Replicas::Each(copies) => vec![*copies],
    };
    if each.iter().all(|copies| *copies == each[0]) {
        let noun = if each[0] == 1 { "copy" } else { "copies" };
        let noun = if has_each { format!("{noun} in each") } else { noun.into() };
        return [numbers("Copies", each[0], counts, edits), BarItem::Words(noun)];
    }
    let now = each.iter().map(u32::to_string).collect::<Vec<_>>().join(" + ");
    let choices = counts.map(|copies| Choice::new(copies.to_string(), edits(copies))).collect();
    [list("Copies", &now, choices), BarItem::Words("copies".into())]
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
    Some(list("Consistency level", &now, choices))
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
            item => panic!("{item:?}"),
        };
        bar(&parse(address).scenario).into_iter().map(wording).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn the_bar_reads_as_a_sentence() {
        for (address, expected) in [
            (
                "v=1&s=cassandra-racks&nodes=12&show=racks",
                "[Cassandra] with [12] nodes in [3] racks, [3] copies, at [QUORUM]",
            ),
            (
                "v=1&s=kafka-racks",
                "[Kafka] with [6] brokers in [3] racks, [3] copies, with [acks=all, 2 in sync]",
            ),
            ("v=1&s=redis-cluster", "[Redis Cluster] with [6] nodes in [3] racks, [1] replica per master"),
            ("v=1&s=rack-loss", "[Custom placement] with 6 nodes in 3 racks, at [Raft majority]"),
            (
                "v=1&s=two-dcs",
                "[Cassandra] with [12] nodes in 2 data centres with [3] racks each, [2 + 1] copies, at [QUORUM]",
            ),
            (
                "v=1&s=read-all",
                "[Cassandra] with [9] nodes in [3] racks, [3] copies, at [ALL for reads, QUORUM for writes]",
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
