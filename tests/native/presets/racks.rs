//! Tests the rack examples: the impact of one or more failures, and the sets of failed nodes that make a consistency level
//! unavailable.

use super::{run, tenths, the_document_says, the_page_says};
use quorate_core::{
    partition::Assignment,
    quorum::{Level, Operation},
    results::{Health, Racks, Run},
    scenario::preset,
    util::{DcId, NodeId, RackId, Share, Unit},
};
use quorate_figures::{racks::text, text::counted};

fn racks(run: &Run) -> &Racks {
    run.racks().expect("the example shows racks")
}

fn other(run: &Run) -> &Racks {
    run.racks_other().expect("the example compares")
}

const fn node(number: u32) -> Unit {
    Unit::Node(NodeId(number))
}

const fn rack(number: u32) -> Unit {
    Unit::Rack(RackId(number))
}

/// The number of partitions that are unavailable or offline.
fn trouble(racks: &Racks) -> u32 {
    racks.count(Health::Unavailable) + racks.count(Health::Offline)
}

/// The number of running copies of each partition.
fn living(racks: &Racks) -> Vec<u32> {
    (0..racks.len()).map(|at| racks.copies(at).0).collect()
}

/// The number of copies that each partition should have.
fn placed(racks: &Racks) -> Vec<usize> {
    racks.table().iter().map(<[u32]>::len).collect()
}

/// For each partition, the number of racks that hold a replica.
fn racks_of_each(racks: &Racks) -> Vec<usize> {
    let count = |copies: &[u32]| {
        let mut racks: Vec<_> = copies.iter().map(|at| racks.layout().topology().rack_of(*at)).collect();
        racks.sort_unstable();
        racks.dedup();
        racks.len()
    };
    racks.table().iter().map(count).collect()
}

fn off(run: &Run) -> Vec<Unit> {
    run.scenario().now().off().collect()
}

/// A percentage with three digits, such as `22.1` or `0.49`.
fn three_digits(share: Share) -> String {
    let hundredths = share.scaled(10_000);
    if hundredths < 100 { format!("0.{hundredths:02}") } else { tenths(share) }
}

#[test]
fn two_failures_together_cost_more_than_each_alone() {
    let run = run("two-dcs");
    let (now, before) = (racks(&run), run.racks_before().expect("a change"));
    assert_eq!(off(&run), [rack(2), node(2), node(12)]);
    assert_eq!((now.cluster().dcs().len(), now.cluster().sites().len()), (2, 6));
    let (offline, unavailable) = (now.count(Health::Offline), now.count(Health::Unavailable));
    let text = format!(
        "{offline} of {} partitions is offline and {unavailable} are unavailable at QUORUM",
        now.len()
    );
    the_document_says("| `two-dcs` |", &text);
    assert_eq!(before.cluster().off().collect::<Vec<_>>(), [node(2), node(12)]);
    the_page_says("two-dcs", "Two nodes had already crashed when a rack lost power");
    assert_eq!((trouble(&now.with_only_off(&[rack(2)])), now.level()), (0, Level::Quorum));
    the_page_says("two-dcs", "the rack alone would have cost nothing");
    the_document_says("| `two-dcs` |", &format!("{} were unavailable or offline before", trouble(before)));
}

#[test]
fn a_crashed_node_leaves_two_copies_of_everything() {
    let run = run("node-loss");
    let racks = racks(&run);
    assert_eq!(placed(racks), [3, 3, 3, 2, 2, 2]);
    assert_eq!((off(&run), living(racks)), (vec![node(2)], vec![2; 6]));
    the_page_says("node-loss", "Every partition still has two copies");
    the_document_says(
        "| `node-loss` |",
        &format!("{} of 6 partitions keep all their copies", racks.count(Health::Fine)),
    );
    assert_eq!(racks.cluster().name(NodeId(2)), "N2");
    let held: Vec<usize> = (0..4).map(|place| racks.partitions_on(place).count()).collect();
    the_document_says(
        "| `node-loss` |",
        &format!("hold {}, {}, {} and {}", held[0], held[1], held[2], held[3]),
    );
}

#[test]
fn losing_a_rack_leaves_two_of_three_copies() {
    let run = run("rack-loss");
    let racks = racks(&run);
    assert_eq!((racks_of_each(racks), placed(racks)), (vec![3; 3], vec![3; 3]));
    the_page_says("rack-loss", "a copy in each of three racks");
    assert_eq!((off(&run), living(racks)), (vec![rack(1)], vec![2; 3]));
    assert_eq!((racks.level(), trouble(racks)), (Level::Raft, 0));
    the_page_says("rack-loss", "a majority is left");
    the_document_says("| `rack-loss` |", "keeps two of three copies");
}

#[test]
fn three_nodes_with_three_copies_survive_one_failure_but_not_two() {
    let run = run("three-by-three");
    let racks = racks(&run);
    assert_eq!((racks.len(), placed(racks)), (3, vec![3; 3]));
    assert_eq!([0, 1, 2].map(|place| (racks.leads(place), racks.partitions_on(place).count())), [(1, 3); 3]);
    the_page_says("three-by-three", "Each node leads a partition and follows the others");
    let broken = racks.failure_sets().expect("copies");
    let pairs = broken.pairs.expect("three pairs");
    assert_eq!((broken.nodes.breaking, pairs.breaking, pairs.total), (0, 3, 3));
    the_page_says("three-by-three", "Lose one node and all is well. Lose two and writes stop");
    the_document_says("| `three-by-three` |", "Any one node may fail, but no two");
}

#[test]
fn a_fourth_node_takes_a_quarter_where_equal_blocks_would_move_half() {
    let run = run("thousand-parts");
    let (now, before) = (racks(&run), run.racks_before().expect("a change"));
    let moved = now.layout().moves_from(before.layout()).len();
    assert_eq!((now.len(), now.len() / 4), (1_000, moved), "the fourth node's share, and not one more");
    let (was, is) = (before.layout().assignment(), now.layout().assignment());
    let (was, is) = (was.expect("fixed partitions"), is.expect("fixed partitions"));
    let blocks = was.moves(&Assignment::even(is.nodes().to_vec(), is.len())).len();
    let title = preset::find("thousand-parts").expect("an example").title;
    assert_eq!(title, format!("Move {moved} partitions, not {blocks}"));
    the_document_says("| `thousand-parts` |", &format!("{moved} of 1,000 partitions move"));
    the_document_says("| `thousand-parts` |", &format!("would move {blocks}"));
}

#[test]
fn without_a2_shard_a_has_a_bare_majority() {
    let run = run("shard-grid");
    let racks = racks(&run);
    assert_eq!((racks.len(), placed(racks), living(racks)), (3, vec![3; 3], vec![2, 3, 3]));
    assert_eq!(racks.cluster().name(NodeId(2)), "A2");
    assert_eq!((racks.level(), trouble(racks)), (Level::Quorum, 0));
    the_page_says("shard-grid", "still has two replicas, which is a majority");
    let [one_more, both_more] =
        [racks.with_only_off(&[node(1), node(2)]), { racks.with_only_off(&[node(1), node(2), node(3)]) }];
    assert_eq!((one_more.health(0), both_more.health(0)), (Health::Unavailable, Health::Offline));
    the_page_says("shard-grid", "The next failure there would stop it");
    the_document_says("| `shard-grid` |", "With one fewer, there is none");
}

#[test]
fn losing_shard_c_loses_three_of_ten_keys() {
    let run = run("shard-lost");
    let racks = racks(&run);
    let keys = racks.layout().weights()[2];
    assert_eq!((keys.to_string().as_str(), run.scenario().keys().count()), ("3", 10));
    for (key, partition) in [("k3", 0), ("k4", 1), ("k6", 1), ("k7", 2), ("k9", 2)] {
        assert_eq!(racks.layout().partition_of(key.as_bytes()), Some(partition), "{key}");
    }
    let lost = racks.share(Health::Offline);
    assert_eq!(lost.num.times(10), lost.den.times(3));
    the_page_says("shard-lost", "30% of the data is out of reach");
    the_document_says("| `shard-lost` |", "30% of the data is offline");
}

#[test]
fn rack_aware_copies_survive_a_lost_rack_but_random_ones_do_not() {
    let run = run("rack-blind");
    let (spread, random) = (racks(&run), other(&run));
    assert_eq!((spread.cluster().nodes(), off(&run)), (random.cluster().nodes(), vec![rack(1)]));
    assert!(random.cluster().off().eq([rack(1)]), "the same rack is off");
    assert_eq!((placed(spread), spread.cluster().nodes().len()), (placed(random), 12));
    assert_eq!((trouble(spread), random.count(Health::Offline)), (0, 0));
    let unavailable = random.count(Health::Unavailable);
    let text = format!("With random placement, {unavailable} of {} partitions do", random.len());
    the_page_says("rack-blind", &text);
    let at_rack_1 = random.cluster().sites()[0];
    assert_eq!(random.shared_in(at_rack_1), unavailable as usize, "these and no others had several there");
    the_document_says(
        "| `rack-blind` |",
        &format!("{unavailable} of {} partitions stop with random placement", random.len()),
    );
    assert_eq!(spread.shared_in(at_rack_1), 0);
}

#[test]
fn without_a_data_centre_quorum_fails_but_local_quorum_works() {
    let run = run("local-quorum");
    let racks = racks(&run);
    assert_eq!(off(&run), [Unit::Dc(DcId(2))]);
    assert_eq!((placed(racks), living(racks)), (vec![6; racks.len()], vec![3; racks.len()]));
    let writable = |level| racks.survival().at(level).writable as usize;
    assert_eq!(writable(Level::Quorum), 0);
    the_page_says("local-quorum", "QUORUM fails everywhere");
    assert_eq!((writable(Level::LocalQuorum(0)), writable(Level::LocalQuorum(1))), (racks.len(), 0));
    assert_eq!(racks.level(), Level::LocalQuorum(0));
    the_page_says("local-quorum", "LOCAL_QUORUM carries on in the other one");
    the_document_says("| `local-quorum` |", &format!("all {} partitions", racks.len()));
}

#[test]
fn readers_start_from_a_cluster_that_survives_without_one_of_its_racks() {
    let run = run("your-racks");
    let racks = racks(&run);
    assert_eq!((racks.cluster().nodes().len(), racks.cluster().sites().len()), (12, 3));
    the_page_says("your-racks", "12 nodes are in 3 racks, and one rack is down");
    assert_eq!(racks.survival().at(Level::Quorum).writable as usize, racks.len());
    the_document_says("| `your-racks` |", &format!("QUORUM still works for all {} ranges", racks.len()));
    assert_eq!(text::headline(&run), "Yes. QUORUM still works.");
    assert!(text::second(&run).contains("Without n1, for example, 7 of 24"), "{}", text::second(&run));
    the_document_says("| `your-racks` |", "Without n1 as well, 7 of them stop");
}

#[test]
fn cassandras_walk_skips_nodes_in_racks_that_have_a_copy() {
    let run = run("cassandra-racks");
    let racks = racks(&run);
    let cluster = racks.cluster();
    assert_eq!((cluster.nodes().len(), cluster.sites().len(), cluster.vnodes()), (9, 3, 4));
    assert_eq!(racks_of_each(racks), vec![3; racks.len()]);
    the_page_says("cassandra-racks", "The copies of a key go to three different racks");
    let passed = |at: usize| {
        // Walk the ring from the partition's token, collecting one distinct node per replica.
        let mut next: Vec<NodeId> = Vec::new();
        for place in (0..run.ring().len()).cycle().skip(at) {
            let id = run.ring().node_at(place);
            if !next.contains(&id) {
                next.push(id);
            }
            if next.len() == 3 {
                break;
            }
        }
        let held: Vec<NodeId> = racks.table().replicas(at).iter().map(|place| racks.node(*place)).collect();
        next != held
    };
    let passed = (0..racks.len()).filter(|at| passed(*at)).count();
    assert!(passed > 0, "the walk passes over nobody");
    let text = format!("{passed} of {} ranges", racks.len());
    the_document_says("| `cassandra-racks` |", &text);
}

#[test]
fn kafka_rejects_writes_with_a_single_copy_in_sync() {
    let run = run("kafka-racks");
    let (now, before) = (racks(&run), run.racks_before().expect("a change"));
    assert_eq!((now.cluster().nodes().len(), now.cluster().sites().len()), (6, 3));
    assert_eq!(before.cluster().off().collect::<Vec<_>>(), [rack(1)]);
    assert_eq!((living(before), trouble(before)), (vec![2; 24], 0));
    the_page_says("kafka-racks", "Losing a rack is fine");
    assert_eq!((off(&run), now.level()), (vec![rack(1), node(2)], Level::AcksAll { min_insync: 2 }));
    let one = living(now).iter().filter(|living| **living == 1).count();
    assert_eq!((now.count(Health::Unavailable) as usize, now.count(Health::Offline)), (one, 0));
    assert!((0..now.len()).all(|at| now.survival().is_available(at, now.level(), Operation::Read)));
    assert_eq!(2 * one, now.len());
    the_page_says("kafka-racks", "half of the partitions refuse writes");
    the_document_says("| `kafka-racks` |", &format!("{one} of {}", now.len()));
}

#[test]
fn redis_cluster_survives_the_loss_of_any_rack() {
    let run = run("redis-cluster");
    let racks = racks(&run);
    let slots = |at| racks.layout().slots(at).expect("a master's slots");
    let all: u32 = (0..racks.len()).map(|at| u32::from(slots(at).1 - slots(at).0) + 1).sum();
    assert_eq!((racks.len(), all), (3, 16_384));
    assert_eq!((placed(racks), racks_of_each(racks)), (vec![2; 3], vec![2; 3]));
    the_page_says("redis-cluster", "Each master has its replica in another rack");
    let broken = racks.failure_sets().expect("copies");
    assert_eq!((broken.racks.total, broken.racks.breaking), (3, 0));
    the_page_says("redis-cluster", "any one rack may fail");
    let ends = (0..3).map(|at| format!("{} to {}", slots(at).0, slots(at).1)).collect::<Vec<_>>();
    the_document_says("| `redis-cluster` |", &format!("slots {}", ends.join(", ")));
}

#[test]
fn hdfs_blocks_use_two_racks_and_may_be_left_with_one_copy() {
    let run = run("hdfs-racks");
    let racks = racks(&run);
    assert_eq!((placed(racks), racks_of_each(racks)), (vec![3; 24], vec![2; 24]));
    let rack = |place: u32| racks.layout().topology().rack_of(place);
    assert!(racks.table().iter().all(|copies| rack(copies[1]) == rack(copies[2])));
    the_page_says("hdfs-racks", "two copies of a block in the same rack");
    let one = living(racks).iter().filter(|living| **living == 1).count();
    assert_eq!((racks.count(Health::Unavailable), racks.count(Health::Offline)), (0, 0));
    assert_eq!(racks.survival().at(Level::Quorum).readable as usize, 24 - one);
    assert_eq!(racks.level(), Level::One);
    let text = format!("{one} of {} blocks", racks.len());
    the_document_says("| `hdfs-racks` |", &text);
}

#[test]
fn copysets_make_data_loss_rarer_than_random_placement() {
    let run = run("copysets");
    let (copysets, random) = (racks(&run), other(&run));
    assert_eq!((copysets.cluster().nodes().len(), copysets.len(), random.len()), (30, 1_000, 1_000));
    let triples = |racks: &Racks| racks.failure_sets().expect("copies").triples.expect("no pair breaks it");
    let share = |racks: &Racks| {
        let sets = triples(racks);
        format!("{} %", three_digits(Share::of(sets.breaking, sets.total)))
    };
    assert_eq!([share(random), share(copysets)], ["22.1 %", "0.49 %"]);
    the_page_says(
        "copysets",
        "every copy of some partition in 22% of cases. With copysets, they almost never do",
    );
    assert_eq!(
        [text::headline(&run), text::second(&run)],
        [
            "Copysets: three failures stop a partition in 0.49% of all cases.",
            "Random placement: in 22.1% of all cases."
        ]
    );
    assert_eq!((copysets.level(), triples(random).total), (Level::One, 4_060));
    let text = format!("{} of 4,060 triples of nodes lose data, at random {}", triples(copysets).breaking, {
        triples(random).breaking
    });
    the_document_says("| `copysets` |", &text);
}

#[test]
fn three_hundred_nodes_use_ten_racks_and_each_range_three() {
    let run = run("three-hundred");
    let racks = racks(&run);
    assert_eq!((racks.cluster().nodes().len(), racks.cluster().sites().len()), (300, 10));
    assert_eq!(racks.len(), 4_800);
    assert_eq!((placed(racks), racks_of_each(racks)), (vec![3; 4_800], vec![3; 4_800]));
    assert_eq!((off(&run), trouble(racks)), (vec![rack(4)], 0));
    assert_eq!(racks.layout().places_in(rack(4)).count(), 30);
    assert!(living(racks).iter().all(|copies| *copies >= 2));
    the_page_says(
        "three-hundred",
        "A whole rack of 30 nodes loses power. Every partition still has at least two copies",
    );
    let fewer = counted(racks.count(Health::Fewer).into());
    the_document_says("| `three-hundred` |", &format!("{fewer} have fewer copies"));
}

#[test]
fn examples_open_a_view_that_suits_them_and_place_all_copies() {
    for preset in preset::all() {
        let run = Run::new(preset.scenario());
        assert!(preset.views.iter().any(|view| run.scenario().shows(*view)), "{}", preset.id);
        // Placement must succeed for every cluster that an example shows: the current one, the previous one and the comparison.
        let mut all = [run.racks(), run.racks_before(), run.racks_other()].into_iter().flatten();
        assert!(all.all(|racks| racks.layout().fault().is_none() && !racks.is_empty()), "{}", preset.id);
    }
}

#[test]
fn hdfs_is_down_to_one_copy_because_of_the_rack_that_failed() {
    let run = run("hdfs-racks");
    assert!(text::second(&run).starts_with("But 9 of 24 blocks have only one copy left."));
    assert_eq!(text::reasons(&run)[0], "9 blocks have several copies in rack r3.");
}

#[test]
fn a_placement_that_ignores_racks_survives_only_by_luck() {
    let headline = |settings: &str| {
        let address = format!("v=1&s=your-racks&level=one&{settings}");
        text::headline(&Run::new(quorate_core::scenario::parse(&address).scenario))
    };
    assert_eq!(headline("place=nts"), "Yes. Consistency level ONE still works.");
    assert_eq!(headline("place=walk"), "Only by luck. Consistency level ONE still works without rack r2.");
    // A rack has four nodes, so it can't hold all five copies.
    assert!(headline("place=walk&rf=5").starts_with("Yes."));
    assert!(headline("place=walk&vnodes=256").starts_with("No."));
}
