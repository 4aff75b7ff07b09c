//! Tests the examples in which nodes join, leave or are replaced during a run, and the verdicts on such runs.

use super::{page, the_document_says, the_page_says};
use quorate_core::{
    consistency::{self, Guarantee},
    results::Simulation,
    scenario::parse,
    trace::{EventKind, Outcome, Standing, Topic, Trace},
};

const MS: u64 = 1_000_000;
const RING: &str = "hints&assign=none&nodes=4&vnodes=1&rf=3";

fn trace(example: &str) -> Trace {
    let parsed = parse(&format!("v=1&s={example}"));
    assert_eq!(parsed.problems, []);
    Simulation::checked(&parsed.scenario, 0, None).expect("a run")
}

fn failed(trace: &Trace) -> Vec<Guarantee> {
    let verdicts = consistency::all(trace).into_iter();
    verdicts.filter(|verdict| verdict.is_ok() != Some(true)).map(|verdict| verdict.rule).collect()
}

/// The latency of each operation in ms, or `None` if it didn't succeed.
fn latencies(trace: &Trace) -> Vec<Option<u64>> {
    let operations = trace.operations.iter();
    operations
        .map(|op| op.end_ns.filter(|_| op.outcome == Outcome::Ok).map(|ns| (ns - op.start_ns) / MS))
        .collect()
}

fn senders(trace: &Trace, topic: Topic) -> Vec<String> {
    let messages = trace.messages.iter().filter(|message| message.topic == topic);
    messages.map(|message| format!("{} to {}", trace.name(message.from), trace.name(message.to))).collect()
}

#[test]
fn a_new_follower_counts_only_after_it_has_a_snapshot() {
    let joined = trace("join");
    assert_eq!((senders(&joined, Topic::Snapshot), failed(&joined)), (vec!["n1 to n3".into()], vec![]));
    assert!(page("join").starts_with("n3 joined in 48 ms."));
    assert!(page("join").contains("The last write took 30 ms, and the first only 18 ms."));
    the_page_says("join", "48 ms");
    the_document_says("`join`", "48 ms");
    assert_eq!(latencies(&joined), [Some(18), Some(30)]);
    // If the new node hangs, it blocks synchronous writes only once it has joined.
    let hangs_at = |ms| latencies(&trace(&format!("join&do=2.put.x.1_24.add.n3_{ms}.pause.n3_86.put.x.2")));
    assert_eq!([hangs_at(40), hangs_at(80)], [[Some(18), Some(18)], [Some(18), None]]);
}

#[test]
fn a_leader_hands_over_before_it_leaves() {
    let drained = trace("drain");
    let story = drained.events.iter().filter_map(|event| match event.what {
        EventKind::Leads { .. } => Some(format!("{} leads", drained.name(event.actor))),
        EventKind::Becomes(Standing::Left) => Some(format!("{} left", drained.name(event.actor))),
        _ => None,
    });
    assert_eq!(story.collect::<Vec<_>>(), ["n1 leads", "n2 leads", "n1 left"]);
    assert_eq!((latencies(&drained), failed(&drained)), (vec![Some(18); 2], vec![]));
    assert!(page("drain").starts_with("n1 stepped down as the leader, and left in 40 ms."));
    the_document_says("`drain`", "40 ms");
}

#[test]
fn a_replacement_is_stale_only_if_it_copies_from_a_stale_survivor() {
    let stale = trace("replace-dead");
    assert_eq!(senders(&stale, Topic::Stream), ["n2 to n4"]);
    assert_eq!(stale.operations[2].result.map(|at| stale.texts.get(at)), Some("1"));
    assert!(failed(&stale).contains(&Guarantee::FreshReads));
    let alive = trace(
        "replace-dead&do=2.put.x.1.c1.n1_24.lose.n1.n2.1_24.put.x.2.c1.n1_60.rm.n3_60.add.n4_100.get.x.c1.n4",
    );
    assert_eq!(senders(&alive, Topic::Stream), ["n3 to n4"]);
    assert_eq!(failed(&alive), [Guarantee::Converged], "n2 is never repaired, but the read is fresh");
}

#[test]
fn removing_a_dead_follower_unblocks_synchronous_writes() {
    let removed = trace("drain&do=1.crash.n3_2.put.x.1_40.rm.n3");
    assert_eq!((latencies(&removed), failed(&removed)), (vec![Some(54)], vec![]));
}

#[test]
fn former_replicas_need_not_converge() {
    for change in ["add.n4", "rm.n1", "rm.n2", "rm.n3", "rm.n4"] {
        let writes = |ms, value| ["a", "b", "c", "d"].map(|key| format!("{ms}.put.{key}.{value}")).join("_");
        let changed = trace(&format!("{RING}&do={}_30.{change}_{}", writes(2, 1), writes(80, 2)));
        assert!(!senders(&changed, Topic::Stream).is_empty(), "{change}");
        assert_eq!(failed(&changed), [], "{change}");
    }
}

#[test]
fn a_write_that_only_a_removed_node_has_is_lost() {
    let multi = "hints&assign=none&repl=multi&nodes=d1.r1.n1_d1.r1.n2_d2.r2.n3&ack=async";
    for cluster in ["hints&assign=none&repl=leader&ack=async&detect=timeout.20ms", multi, "hints&nodes=4&w=1"]
    {
        let script = "1.cut.n1.n2-n3_2.put.x.1.c1.n1_20.crash.n1_30.rm.n1_30.add.n4";
        let script = if cluster.contains("w=1") { script } else { script.trim_end_matches("_30.add.n4") };
        let verdicts = consistency::all(&trace(&format!("{cluster}&do={script}")));
        let kept = verdicts.iter().find(|verdict| verdict.rule == Guarantee::AcknowledgedKept);
        assert_eq!(kept.and_then(consistency::Verdict::is_ok), Some(false), "{cluster}");
    }
}

#[test]
fn a_change_that_cannot_be_simulated_is_ignored_with_a_reason() {
    for (example, why) in [
        ("join&do=5.add.n9", "not among the nodes"),
        ("join&fence=lease.50ms", "leases"),
        ("join&ack=in-sync", "in-sync replicas"),
        ("join&sys=postgresql", "real systems"),
        ("join&scheme=slots", "fixed partitions"),
        ("join&ack=semi.2&do=5.rm.n3", "more nodes that stay"),
        ("join&do=5.rm.n3_9.rm.n3", "not a member"),
        ("join&do=5.rm.n3_9.add.n3", "is or was a member"),
        ("join&do=5.kill.n3_6.rm.n3_9.up.n3", "removed while it was down"),
        ("hints&do=5.rm.n3", "needs a ring"),
        ("hints&assign=none&rf=3&do=5.rm.n3", "more nodes that stay"),
    ] {
        let scenario = parse(&format!("v=1&s={example}")).scenario;
        let ignored = scenario.experiment().ignored_lines(scenario.now());
        assert!(matches!(&ignored[..], [(_, reason)] if reason.contains(why)), "{example}: {ignored:?}");
    }
}

#[test]
fn a_crash_during_a_change_is_in_the_headline() {
    let page = page("join&do=10.add.n3_11.crash.n3");
    assert!(page.starts_with("n3 crashed while it was joining."), "{page}");
}
