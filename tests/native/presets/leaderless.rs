//! Examples of leaderless replication: what a quorum guarantees, what it doesn't, and how a replica that missed a write is
//! repaired.

use super::{
    the_document_says, the_page_says,
    time::{MS, broken, outcomes, reads, trace, writes_ms},
};
use quorate_core::{
    consistency::{self, Guarantee},
    metrics::{Latencies, Operations},
    trace::{ActorAt, DropReason, EventKind, Moment, Names, OpKind, Outcome, StoreReason, Trace},
};

fn modes<const N: usize>(id: &str) -> [Trace; N] {
    core::array::from_fn(|mode| trace(id, mode))
}

/// The latencies of all successful reads in ms.
fn reads_ms(trace: &Trace) -> Vec<u64> {
    let reads = trace.operations.iter().filter(|op| op.kind == OpKind::Get && op.outcome == Outcome::Ok);
    reads.map(|op| (op.end_ns.expect("it is done") - op.start_ns) / MS).collect()
}

/// Formats each event that `about` selects as its time in ms, node and details: `62 n3 x=5 (v2)`.
fn happened(trace: &Trace, about: impl Fn(&EventKind, &Names<'_>) -> Option<String>) -> Vec<String> {
    let names = Names::new(trace);
    let found = trace.events.iter().filter_map(|event| {
        let what = about(&event.what, &names)?;
        Some(format!("{} {} {what}", event.at_ns / MS, names.actor(event.actor)))
    });
    found.collect()
}

/// The versions that nodes stored for the reason `how`.
fn stored(trace: &Trace, how: StoreReason) -> Vec<String> {
    happened(trace, |what, names| match *what {
        EventKind::Stored { version, why, .. } if why == how => Some(names.version(version)),
        _ => None,
    })
}

/// For each failed request, the number of responses that its coordinator got and the number it needed.
fn short(trace: &Trace) -> Vec<(u32, u32)> {
    let short = trace.events.iter().filter_map(|event| match event.what {
        EventKind::Short { got, need, .. } => Some((got, need)),
        _ => None,
    });
    short.collect()
}

/// The index of the lost acknowledged write, if there is one.
fn lost(trace: &Trace) -> Option<u32> {
    let verdicts = consistency::all(trace);
    let kept =
        verdicts.iter().find(|verdict| verdict.rule == Guarantee::AcknowledgedKept).expect("it is judged");
    kept.violation().and_then(|violation| violation.op).map(|op| op.0)
}

/// The versions that a node has at the given time.
fn held(trace: &Trace, node: &str, at_ms: u64) -> Vec<String> {
    let (moment, names) = (Moment::new(trace, at_ms * MS), Names::new(trace));
    let is_it = |(at, _): &(ActorAt, _)| names.actor(*at) == node;
    let (_, state) = moment.actors().find(is_it).expect("the node");
    let mut versions: Vec<String> = state.versions.iter().map(|version| names.version(*version)).collect();
    versions.sort();
    versions
}

#[test]
fn a_quorum_read_repairs_the_stale_replica() {
    let [trace] = modes("quorum-repair");
    assert_eq!((writes_ms(&trace), reads_ms(&trace)), (vec![9, 9], vec![8]));
    assert_eq!(reads(&trace), [Some("5")]);
    let differs = happened(&trace, |what, _| matches!(what, EventKind::Differs(_)).then(String::new));
    assert_eq!(differs, ["56 c1 "], "the last answer, 4 ms after the read was served");
    assert_eq!(held(&trace, "n3", 56), ["x=3 (v1)"]);
    assert_eq!(stored(&trace, StoreReason::Repair), ["62 n3 x=5 (v2)"]);
    assert_eq!(broken(&trace), []);
    the_document_says(
        "`quorum-repair`",
        "after 8 ms. The old copy arrives 4 ms later and is repaired 6 ms after that",
    );
}

#[test]
fn strict_quorums_need_blocking_read_repair_to_be_linearizable() {
    let [flips, blocks] = modes("read-flips");
    assert_eq!([broken(&flips), broken(&blocks)], [vec![Guarantee::Linearizable], vec![]]);
    assert_eq!(reads(&flips), [Some("2"), Some("1")]);
    assert_eq!(reads(&blocks), [Some("2"), Some("2")]);
    assert_eq!([reads_ms(&flips), reads_ms(&blocks)], [vec![8, 8], vec![17, 17]]);
    let [_, write, first, second] = &flips.operations[..] else { panic!("two writes and two reads") };
    assert!(write.start_ns < first.start_ns && second.end_ns < write.end_ns, "while it was written");
    assert_eq!(second.start_ns - first.end_ns.expect("it is done"), 12 * MS);
    the_page_says("read-flips", "takes 9 ms longer");
    the_document_says("`read-flips`", "17 ms instead of 8 ms");
}

#[test]
fn a_failed_write_may_be_read_once_and_then_disappear() {
    let [trace] = modes("failed-write");
    assert_eq!(outcomes(&trace), [Outcome::Ok, Outcome::Unknown, Outcome::Ok, Outcome::Ok]);
    assert_eq!(short(&trace), [(1, 2)]);
    assert_eq!(reads(&trace), [Some("2"), Some("1")]);
    assert!(
        broken(&trace).contains(&Guarantee::Linearizable) && !broken(&trace).contains(&Guarantee::FreshReads)
    );
    the_page_says("failed-write", "The next read returns it anyway. The one after does not");
    the_document_says("`failed-write`", "1 of 2 replicas");
}

#[test]
fn sloppy_writes_are_missed_until_hints_are_delivered() {
    let [sloppy, strict] = modes("sloppy");
    assert_eq!(writes_ms(&sloppy)[1], 27);
    assert!(
        happened(&sloppy, |what, _| matches!(what, EventKind::Sloppy { .. }).then(String::new)) != [""; 0]
    );
    assert_eq!(reads(&sloppy), [Some("1"), Some("2")]);
    assert!(broken(&sloppy).contains(&Guarantee::FreshReads));
    // The nodes restarted at 60 ms.
    assert_eq!(stored(&sloppy, StoreReason::Hint), ["136 n2 x=2 (v2)", "136 n3 x=2 (v2)"]);
    assert_eq!((short(&strict), outcomes(&strict)[1]), (vec![(1, 2)], Outcome::Unknown));
    assert_eq!(broken(&strict), []);
    the_document_says("`sloppy`", "76 ms after they are back");
}

#[test]
fn a_fast_clock_loses_a_later_write_but_siblings_keep_it() {
    let [lww, siblings] = modes("lww-skew");
    assert_eq!([lost(&lww), lost(&siblings)], [Some(1), None]);
    assert_eq!([reads(&lww), reads(&siblings)], [[Some("a")], [Some("a|b")]]);
    for node in ["n1", "n2", "n3"] {
        assert_eq!(held(&lww, node, 80), ["x=a (v1)"], "{node}");
    }
    assert!(lww.operations[0].end_ns < Some(lww.operations[1].start_ns), "b was written after a");
    assert_eq!(outcomes(&lww), [Outcome::Ok; 3]);
    the_page_says("lww-skew", "30 ms ahead");
}

#[test]
fn the_greater_value_wins_a_timestamp_tie_everywhere() {
    let [trace] = modes("lww-tie");
    let clocks: Vec<i64> = trace.versions.iter().map(|(_, version)| version.clock_us).collect();
    assert_eq!(clocks.iter().min(), clocks.iter().max());
    // n1 and n2 each received their own write first.
    assert_eq!([held(&trace, "n1", 8), held(&trace, "n2", 8)], [["x=apple (v1)"], ["x=pear (v2)"]]);
    for node in ["n1", "n2", "n3"] {
        assert_eq!(held(&trace, node, 60), ["x=pear (v2)"], "{node}");
    }
    assert_eq!(outcomes(&trace), [Outcome::Ok; 4]);
    the_page_says("lww-tie", "keeps \"pear\" and drops \"apple\"");
}

#[test]
fn merging_siblings_brings_removed_cart_items_back() {
    let [trace] = modes("cart");
    let hinted = happened(&trace, |what, names| match *what {
        EventKind::Hinted { whom, version } => {
            Some(format!("for {}: {}", names.actor(whom), names.version(version)))
        }
        _ => None,
    });
    assert_eq!(hinted, ["26 Node-A for Node-C: cart=milk (v1)", "38 Node-D for Node-C: cart=milk,eggs (v2)"]);
    assert_eq!(stored(&trace, StoreReason::Hint)[1], "82 Node-C cart=milk,eggs (v2)");
    for node in ["Node-A", "Node-B", "Node-C"] {
        assert_eq!(held(&trace, node, 140), ["cart=eggs (v3)", "cart=milk,eggs,bread (v4)"], "{node}");
    }
    assert_eq!(reads(&trace)[2], Some("bread,eggs,milk"));
    // One client wrote these three items, so the reason must not be that no order of the writes gives them.
    let sequential = consistency::all(&trace).into_iter().find(|it| it.rule == Guarantee::Sequential);
    assert!(sequential.unwrap().sentence.contains("from several versions"));
    the_document_says("`cart`", "bread, eggs and milk");
}

#[test]
fn siblings_keep_concurrent_writes_that_plain_vectors_lose() {
    let [siblings, vectors, lww] = modes("siblings-vectors");
    assert_eq!([&siblings, &vectors, &lww].map(|trace| reads(trace)[2]), [Some("b|c"), Some("c"), Some("c")]);
    for (trace, is_broken) in [(&siblings, false), (&vectors, true), (&lww, true)] {
        assert_eq!(broken(trace).contains(&Guarantee::SeenFirst), is_broken);
        assert_eq!(outcomes(trace), [Outcome::Ok; 6]);
        assert_eq!(trace.operations[4].start_ns - trace.operations[3].start_ns, MS);
    }
    the_page_says("siblings-vectors", "1 ms apart");
}

#[test]
fn hints_are_delivered_in_the_order_of_the_writes() {
    let [trace] = modes("hints");
    assert_eq!(stored(&trace, StoreReason::Hint), ["109 n3 x=2 (v2)", "118 n3 y=1 (v1)", "127 n3 z=1 (v1)"]);
    assert_eq!(broken(&trace), []);
    // The node restarts at 100 ms.
    the_page_says("hints", "27 ms after it returns");
}

#[test]
fn a_long_outage_needs_anti_entropy_because_hints_stop() {
    let [hints, sweep] = modes("hint-window");
    assert_eq!(stored(&hints, StoreReason::Hint), ["149 n3 x=2 (v2)"]);
    assert_eq!(held(&hints, "n3", 300), ["x=2 (v2)", "y=1 (v1)"]);
    assert!(broken(&hints).contains(&Guarantee::Converged));
    // The node restarts at 130 ms.
    assert_eq!(stored(&sweep, StoreReason::Sweep), ["260 n3 y=2 (v2)"]);
    assert_eq!(broken(&sweep), []);
    the_page_says("hint-window", "only the writes of the first 30 ms");
    the_document_says("`hint-window`", "130 ms after the node is back");
}

#[test]
fn anti_entropy_finds_two_leaves_and_copies_two_writes() {
    let [trace] = modes("merkle");
    let compared = happened(&trace, |what, names| match *what {
        EventKind::Compared { whom, level, differ, .. } => {
            Some(format!("with {}: level {level}, {differ}", names.actor(whom)))
        }
        _ => None,
    });
    let of_n3: Vec<&String> = compared.iter().filter(|line| line.contains("n3 with n2")).collect();
    assert_eq!(
        of_n3,
        [
            "84 n3 with n2: level 0, 1",
            "92 n3 with n2: level 1, 2",
            "100 n3 with n2: level 2, 2",
            "108 n3 with n2: level 3, 2",
            "116 n3 with n2: level 4, 2",
            "124 n3 with n2: level 5, 2",
            "132 n3 with n2: level 6, 2",
        ]
    );
    assert_eq!(stored(&trace, StoreReason::Sweep), ["140 n3 b=2 (v2)", "140 n3 f=1 (v1)"]);
    assert_eq!(held(&trace, "n3", 180).len(), 6);
    assert_eq!(broken(&trace), []);
    the_page_says("merkle", "Seven round trips later they know which two writes are missing");
    the_document_says("`merkle`", "Seven round trips of 8 ms");
}

#[test]
fn deleted_data_returns_if_the_tombstone_is_purged_too_early() {
    let [purged, kept] = modes("tombstone");
    assert_eq!([reads(&purged), reads(&kept)], [[Some("1"); 2], [Some("nothing"); 2]]);
    let gone = happened(&purged, |what, names| match *what {
        EventKind::Dropped { version, why: DropReason::Purged, .. } => Some(names.version(version)),
        _ => None,
    });
    // n1 wrote the tombstone at 30 ms.
    assert_eq!(gone, ["90 n1 no x (v2)", "90 n2 no x (v2)"]);
    assert_eq!([lost(&purged), lost(&kept)], [Some(1), None]);
    for node in ["n1", "n2", "n3"] {
        assert_eq!(held(&purged, node, 160), ["x=1 (v1)"], "{node}");
    }
    assert_eq!(broken(&kept), []);
    the_document_says("`tombstone`", "60 ms after the deletion");
}

#[test]
fn local_and_global_levels_wait_for_different_data_centres() {
    let text = [["1.8", "4.5"], ["82.3", "89.8"], ["109.1", "116.3"]];
    for (trace, text) in modes::<3>("far-apart").iter().zip(text) {
        let latencies = Latencies::of(trace, Operations::Writes);
        assert!(latencies.count() >= 199 && latencies.failed() == 0, "{}", latencies.count());
        for (ppm, figure) in [(500_000, text[0]), (990_000, text[1])] {
            let ns = latencies.quantile_ns(ppm).expect("writes");
            assert_eq!(format!("{:.1}", ns as f64 / 1e6), figure);
            the_document_says("`far-apart`", &format!("{figure} ms"));
        }
        assert!(!broken(trace).contains(&Guarantee::FreshReads));
    }
    the_page_says("far-apart", "typically takes 2 ms. Waiting for Ireland as well takes 109 ms");
}

#[test]
fn quorum_survives_a_lost_data_centre_but_each_quorum_does_not() {
    let [local, all, each] = modes("dc-lost");
    let ms = |trace: &Trace| -> Vec<u64> {
        let all = Latencies::of(trace, Operations::Writes).range_ns().into_iter();
        all.flat_map(|(least, most)| [least, most]).map(|ns| (ns + MS / 2) / MS).collect()
    };
    assert_eq!([ms(&local), ms(&all)], [vec![2, 2], vec![82, 105]]);
    assert_eq!([outcomes(&local), outcomes(&all)], [[Outcome::Ok; 3]; 2]);
    assert_eq!(outcomes(&each), [Outcome::Ok, Outcome::Unknown, Outcome::Fail]);
    the_page_says("dc-lost", "go on at 2 ms");
    the_document_says("`dc-lost`", "from 82 ms to 105 ms");
}

#[test]
fn three_choices_of_w_and_r_have_three_outcomes_while_a_node_is_down() {
    let [two, all, one] = modes("guide-001");
    assert_eq!([reads(&two), reads(&one)], [[Some("2")], [Some("1")]]);
    assert_eq!((outcomes(&all)[1], short(&all)), (Outcome::Unknown, vec![(2, 3)]));
    assert_eq!([writes_ms(&two), writes_ms(&one)], [[17, 17], [9, 9]]);
    let stale = [&two, &all, &one].map(|trace| broken(trace).contains(&Guarantee::FreshReads));
    assert_eq!(stale, [false, false, true]);
    the_page_says("guide-001", "Waiting for every node fails. Waiting for one returns an old value.");
    the_document_says("`guide-001`", "9 ms, not 17 ms");
}

#[test]
fn fast_reads_cost_slow_writes_that_need_every_node() {
    let modes = modes::<3>("guide-004");
    assert_eq!(modes.each_ref().map(|trace| writes_ms(trace)[0]), [17, 17, 9]);
    assert_eq!(modes.each_ref().map(|trace| reads_ms(trace)[0]), [16, 8, 16]);
    // The outcomes of the write and the read that are sent while n3 is off.
    let without = modes.each_ref().map(|trace| [2, 3].map(|op| outcomes(trace)[op]));
    let (done, unsure, refused) = (Outcome::Ok, Outcome::Unknown, Outcome::Fail);
    assert_eq!(without, [[done, done], [unsure, done], [done, refused]]);
    the_page_says("guide-004", "A write takes 9 ms if the first answer is enough, and 17 ms otherwise");
    the_document_says("`guide-004`", "Writes take 17 ms, 17 ms and 9 ms. Reads take 16 ms, 8 ms and 16 ms");
    assert!(!modes.iter().any(|trace| broken(trace).contains(&Guarantee::FreshReads)));
}

#[test]
fn level_any_accepts_hints_that_no_read_finds() {
    let [any, one] = modes("any");
    assert_eq!(outcomes(&any), [Outcome::Unknown, Outcome::Ok, Outcome::Fail, Outcome::Ok]);
    assert_eq!(reads(&any), [None, None, Some("1")]);
    // The nodes restarted at 64 ms.
    assert_eq!(stored(&any, StoreReason::Hint), ["84 n1 x=1 (v1)", "84 n2 x=1 (v1)", "84 n3 x=1 (v1)"]);
    assert_eq!((outcomes(&one)[1], reads(&one)[2]), (Outcome::Fail, Some("nothing")));
    the_document_says("`any`", "20 ms after the replicas are back");
}
