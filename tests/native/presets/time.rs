//! Tests the timeline examples: write latency, failovers, lost writes, violated guarantees, and the settings that prevent them.

use super::{run, the_document_says, the_page_says};
use quorate_core::{
    consistency::{self, Guarantee},
    metrics::{LAG_CRITICAL_NS, LAG_WARNING_NS, Lag, Leadership},
    results::{Run, Simulation, Theory},
    scenario::{Pane, preset},
    trace::{Actor, EventKind, OpKind, Operation, Outcome, Trace},
    util::{NodeId, PartitionId},
};

pub(super) const MS: u64 = 1_000_000;

/// The trace of one of an example's modes. `mode` is 0-based.
pub(super) fn trace(id: &str, mode: usize) -> Trace {
    let run = run(id);
    let simulations: &[Simulation] =
        run.simulations().expect("the example shows time").all().expect("it can run");
    simulations[mode].trace().clone()
}

/// The latencies of all successful writes.
fn writes_ns(trace: &Trace) -> Vec<u64> {
    let writes = trace.operations.iter().filter(|op| op.kind.is_write() && op.outcome == Outcome::Ok);
    writes.map(|op| op.end_ns.expect("it is done") - op.start_ns).collect()
}

pub(super) fn writes_ms(trace: &Trace) -> Vec<u64> {
    writes_ns(trace).into_iter().map(|ns| ns / MS).collect()
}

pub(super) fn lost(trace: &Trace) -> Vec<u32> {
    consistency::lost(trace).iter().map(|lost| lost.op.0).collect()
}

pub(super) fn broken(trace: &Trace) -> Vec<Guarantee> {
    consistency::all(trace)
        .iter()
        .filter(|verdict| verdict.violation().is_some())
        .map(|verdict| verdict.rule)
        .collect()
}

/// Every leader change, as (time in ms, number of the new leader).
fn leads(trace: &Trace) -> Vec<(u64, u32)> {
    let leads = trace.events.iter().filter_map(|event| match (event.what, trace.actor(event.actor)) {
        (EventKind::Leads { .. }, Actor::Node(id)) => Some((event.at_ns / MS, id.0)),
        _ => None,
    });
    leads.collect()
}

/// The results of all reads. `None` for those without a response.
pub(super) fn reads(trace: &Trace) -> Vec<Option<&str>> {
    let text =
        |op: &Operation| op.result.map_or("nothing", |at| trace.texts.get(at)).to_string().leak() as &str;
    let reads = trace.operations.iter().filter(|op| op.kind == OpKind::Get);
    reads.map(|op| (op.outcome == Outcome::Ok).then(|| text(op))).collect()
}

pub(super) fn outcomes(trace: &Trace) -> Vec<Outcome> {
    trace.operations.iter().map(|op| op.outcome).collect()
}

#[test]
fn time_examples_open_the_time_view_and_use_every_script_line() {
    for preset in preset::all().filter(|preset| preset.views[0] == Pane::Time) {
        let scenario = preset.scenario();
        assert!(scenario.shows_time(), "{}", preset.id);
        assert_eq!(scenario.experiment().ignored_lines(scenario.now()), [], "{}", preset.id);
        assert!(Run::new(scenario).simulations().expect("time").all().is_ok(), "{}", preset.id);
    }
}

#[test]
fn only_asynchronous_replication_loses_a_write() {
    let modes = [0, 1, 2].map(|mode| trace("crash-modes", mode));
    assert_eq!(modes.each_ref().map(writes_ms), [vec![9, 9, 9], vec![20, 20], vec![30]]);
    assert_eq!(modes.each_ref().map(lost), [vec![2], vec![], vec![]]);
    the_page_says("crash-modes", "answers in 9 ms, but loses a write. Waiting for a follower takes 20 ms");
    the_document_says(
        "`crash-modes`",
        "9 ms per write and one write lost. Semi-synchronous: 20 ms. Synchronous: 30 ms",
    );
}

#[test]
fn a_crashed_single_node_leaves_four_requests_unanswered() {
    let trace = trace("single-node", 0);
    let unanswered: Vec<&Operation> =
        trace.operations.iter().filter(|op| op.outcome == Outcome::Unknown).collect();
    let mut clients: Vec<_> = unanswered.iter().map(|op| op.client).collect();
    clients.sort_unstable();
    clients.dedup();
    assert_eq!((unanswered.len(), clients.len()), (4, 3));
    assert_eq!(reads(&trace), [None, None, Some("1"), Some("nothing")]);
    assert!(lost(&trace).is_empty());
    the_document_says("`single-node`", "4 of 8 requests get no answer");
    assert_eq!(trace.operations.len(), 8);
}

#[test]
fn a_follower_takes_over_48_ms_after_the_crash() {
    let trace = trace("leader-follower", 0);
    assert_eq!(leads(&trace), [(0, 1), (98, 2)]);
    assert_eq!(reads(&trace), [Some("1"), Some("1"), Some("2")]);
    the_page_says("leader-follower", "48 ms after the crash");
}

#[test]
fn a_synchronous_insert_takes_26_ms_instead_of_10() {
    assert_eq!([0, 1].map(|mode| writes_ms(&trace("sync-async", mode))), [vec![26], vec![10]]);
    the_page_says("sync-async", "26 ms");
    the_page_says("sync-async", "10 ms");
}

#[test]
fn a_slow_follower_only_delays_synchronous_writes() {
    let modes = [0, 1, 2].map(|mode| writes_ms(&trace("slow-follower", mode)));
    assert_eq!(modes, [vec![10; 3], vec![20; 3], vec![100; 3]]);
    the_page_says("slow-follower", "80 ms slower");
    the_document_says("`slow-follower`", "10 ms, 20 ms and 100 ms per write");
}

#[test]
fn a_distant_standby_makes_writes_take_83_ms() {
    assert_eq!([0, 1].map(|mode| writes_ms(&trace("cross-region", mode))), [vec![4; 3], vec![83; 3]]);
    the_page_says("cross-region", "takes 4 ms");
    the_page_says("cross-region", "83 ms");
}

#[test]
fn losing_leader_and_confirmed_follower_means_lost_writes_or_waiting() {
    let [any, safe] = [0, 1].map(|mode| trace("both-die", mode));
    assert_eq!([lost(&any), lost(&safe)], [vec![1], vec![]]);
    assert_eq!((leads(&any).len(), leads(&safe).len()), (2, 1));
    assert_eq!(outcomes(&any), [Outcome::Ok; 2]);
}

#[test]
fn a_paused_leader_is_replaced_without_losing_acknowledged_writes() {
    let trace = trace("false-detection", 0);
    assert_eq!(leads(&trace), [(0, 1), (63, 2)]);
    let fates = consistency::fates(&trace);
    assert_eq!((fates.lost.len(), fates.dropped.len()), (0, 1));
    assert_eq!(
        broken(&trace),
        [Guarantee::OneWriter],
        "it accepts a write before it learns of the other leader"
    );
    the_page_says("false-detection", "pauses for 75 ms");
    the_document_says("`false-detection`", "starts 43 ms after the pause began");
}

#[test]
fn epochs_end_a_split_brain_and_leases_prevent_it() {
    let modes = [0, 1, 2].map(|mode| trace("split-brain", mode));
    assert_eq!(modes.each_ref().map(lost), [vec![1], vec![1], vec![]]);
    assert!(
        broken(&modes[0]).contains(&Guarantee::OneWriter)
            && broken(&modes[0]).contains(&Guarantee::Converged)
    );
    assert_eq!(broken(&modes[1]), [Guarantee::AcknowledgedKept, Guarantee::OneWriter]);
    assert_eq!(broken(&modes[2]), []);
    assert_eq!(outcomes(&modes[2])[1], Outcome::Fail);
}

#[test]
fn a_lease_must_end_before_the_next_leader_starts() {
    let [short, long] = [0, 1].map(|mode| trace("lease-too-long", mode));
    assert_eq!(
        (broken(&short), broken(&long)),
        (vec![], vec![Guarantee::Linearizable, Guarantee::FreshReads])
    );
    assert_eq!((reads(&short), reads(&long)), (vec![None], vec![Some("1")]));
    let (write, read) = (&long.operations[1], &long.operations[2]);
    assert_eq!((read.start_ns - write.end_ns.unwrap()) / MS, 5);
    the_document_says("`lease-too-long`", "5 ms after the new one was saved");
}

#[test]
fn a_fenced_leader_accepts_no_writes() {
    let trace = trace("stonith", 0);
    assert_eq!(outcomes(&trace), [Outcome::Ok, Outcome::Unknown, Outcome::Ok]);
    assert_eq!(broken(&trace), []);
}

#[test]
fn a_failover_can_assign_the_same_id_twice() {
    let trace = trace("reused-ids", 0);
    let keys: Vec<&str> = trace.operations.iter().map(|op| trace.texts.get(op.key)).collect();
    assert_eq!(keys, ["1", "2", "2", "2"]);
    assert_eq!((lost(&trace), reads(&trace)), (vec![1], vec![Some("carol")]));
}

#[test]
fn a_client_waits_30_s_although_failover_takes_25() {
    let trace = trace("slow-failover", 0);
    assert_eq!(leads(&trace), [(0, 1), (26_007, 2)]);
    assert_eq!((26_007 - 1_100) / 100, 249);
    let waited = &trace.operations[1];
    assert_eq!((waited.outcome, waited.end_ns), (Outcome::Unknown, Some(33_000 * MS)));
    the_page_says("slow-failover", "after 25 seconds");
    the_page_says("slow-failover", "times out after 30");
    the_document_says("`slow-failover`", "24.9 s without a leader");
    the_document_says("`slow-failover`", "its last 7 s");
}

#[test]
fn a_planned_handover_takes_8_ms_and_loses_nothing() {
    let trace = trace("planned-transfer", 0);
    let unled = Leadership::of(&trace, PartitionId(1)).unled_ns();
    assert_eq!((unled / MS, outcomes(&trace), lost(&trace)), (8, vec![Outcome::Ok; 4], vec![]));
    the_page_says("planned-transfer", "nobody leads for 8 ms");
}

#[test]
fn two_settings_prevent_missing_your_own_write() {
    let modes = [0, 1, 2].map(|mode| trace("read-your-writes", mode));
    assert!(broken(&modes[0]).contains(&Guarantee::ReadYourWrites));
    assert_eq!([broken(&modes[1]), broken(&modes[2])], [vec![], vec![]]);
    the_document_says("`read-your-writes`", "acknowledged at 14 ms, and the read began at 20 ms");
    assert_eq!((modes[0].operations[0].end_ns, modes[0].operations[1].start_ns), (Some(14 * MS), 20 * MS));
}

#[test]
fn sticky_reads_keep_a_post_from_disappearing() {
    let [any, sticky] = [0, 1].map(|mode| trace("monotonic-reads", mode));
    assert_eq!(reads(&any), [Some("hello"), Some("nothing"), Some("hello")]);
    assert_eq!(reads(&sticky), [Some("nothing"), Some("nothing"), Some("hello")]);
    assert!(
        broken(&any).contains(&Guarantee::MonotonicReads)
            && !broken(&sticky).contains(&Guarantee::MonotonicReads)
    );
}

#[test]
fn causality_holds_when_reading_from_leaders_or_one_partition() {
    let [followers, leaders] = [0, 1].map(|mode| trace("consistent-prefix", mode));
    assert!(broken(&followers).contains(&Guarantee::ConsistentPrefix));
    assert_eq!(broken(&leaders), []);
    assert!(!broken(&trace("one-partition", 0)).contains(&Guarantee::ConsistentPrefix));
}

#[test]
fn nondeterministic_statements_make_replicas_differ_but_rows_do_not() {
    let [statement, row] = [0, 1].map(|mode| trace("statement-log", mode));
    let values = |trace: &Trace, key: &str| {
        let key = trace.texts.find(key).expect("it was written");
        let mut values: Vec<_> = trace
            .events
            .iter()
            .filter_map(|event| match event.what {
                EventKind::Applied { key: of, value, .. } if of == key => value,
                _ => None,
            })
            .collect();
        values.sort_unstable();
        values.dedup();
        values.len()
    };
    assert_eq!([values(&statement, "t"), values(&statement, "dice")], [3, 3]);
    assert_eq!([values(&row, "t"), values(&row, "dice")], [1, 1]);
    assert!(!broken(&statement).contains(&Guarantee::Linearizable), "the client read what the leader stored");
    the_page_says("statement-log", "each replica runs NOW()");
    assert!(broken(&statement).contains(&Guarantee::SameData) && broken(&row).is_empty());
}

#[test]
fn thirty_seconds_of_lag_are_a_warning_but_not_critical() {
    let trace = trace("lag-alert", 0);
    let n3 = trace.place(Actor::Node(NodeId(3))).expect("it is there");
    let lag = &Lag::of(&trace, PartitionId(1), &[n3])[0];
    let greatest = lag.max_lag_ns(0, trace.end_ns);
    assert!((29_000 * MS..31_500 * MS).contains(&greatest), "{greatest}");
    assert!(greatest > LAG_WARNING_NS && greatest < LAG_CRITICAL_NS);
    assert_eq!(lag.lag_ns(45_000 * MS), 0);
    the_page_says(
        "lag-alert",
        "cut off for 30 seconds. Its lag sets off the 10-second warning, but never becomes critical",
    );
}

#[test]
fn phi_only_replaces_dead_leaders_unlike_a_short_timeout() {
    let [timeout, phi] = [0, 1].map(|mode| leads(&trace("phi-accrual", mode)));
    assert_eq!(timeout, [(0, 1), (686, 2), (857, 1), (2_098, 2), (2_873, 3)]);
    assert_eq!(phi, [(0, 1), (2_442, 2)]);
    the_page_says("phi-accrual", "replaces three leaders that were alive");
    the_document_says("`phi-accrual`", "three leaders that were alive, and the crashed one after 98 ms");
    the_document_says("`phi-accrual`", "after 442 ms");
}

#[test]
fn only_the_crashed_leaders_partition_is_unavailable() {
    let trace = trace("whose-write", 0);
    let waits: Vec<bool> = outcomes(&trace).iter().map(|outcome| *outcome == Outcome::Unknown).collect();
    assert_eq!(waits, [false, false, false, true, false, false, false]);
    the_document_says("`whose-write`", "1 of 7 requests");
    let partitions: Vec<u32> = trace.operations.iter().map(|op| op.partition.0).collect();
    assert_eq!(partitions, [1, 2, 3, 1, 2, 3, 1]);
}

#[test]
fn write_latency_matches_theory_for_each_k_of_three() {
    let run = run("slowest-of-three");
    the_page_says("slowest-of-three", "about three times as long");
    for (mode, [mean_ms, p99_ms]) in [[4.8, 14.5], [9.1, 22.7], [16.1, 39.4]].into_iter().enumerate() {
        let theory = Theory::new(run.scenario(), mode).expect("a formula");
        assert_eq!(theory.k_of_n(), (mode as u32 + 1, 3));
        // The mean is the integral of the tail probability.
        let mean = (0..4_000).map(|step| theory.late(step * 50_000 + 25_000)).sum::<f64>() * 0.05;
        let p99 = theory.with_late(0.01) / 1e6;
        assert!((mean - mean_ms).abs() < 0.05 && (p99 - p99_ms).abs() < 0.05, "{mode}: {mean} {p99}");
        for figure in [mean_ms, p99_ms] {
            the_document_says("`slowest-of-three`", &format!("{figure} ms"));
        }
        let took = writes_ns(&trace("slowest-of-three", mode));
        assert_eq!(took.len(), 300);
        let simulated = took.iter().sum::<u64>() as f64 / 300.0 / 1e6;
        // Allow 25%, which is five standard deviations for the mean of 300 writes.
        assert!((simulated / mean - 1.0).abs() < 0.25, "{mode}: {simulated} of {mean}");
    }
    assert!(Theory::new(self::run("crash-modes").scenario(), 1).is_none());
    for rule in
        ["ack=remote-write", "ack=remote-apply", "store=system", "flush=50ms", "giveup=20ms", "lag=1s"]
    {
        let scenario = quorate_core::scenario::parse(&format!("v=1&s=slowest-of-three&{rule}")).scenario;
        assert!(Theory::new(&scenario, 0).is_none(), "{rule} changes what a write waits for");
    }
}

/// The page opens examples with the latest `model`, so the quoted numbers must hold in that version too.
#[test]
fn examples_give_the_same_answers_in_both_versions_of_behaviour() {
    for preset in preset::all().filter(|preset| preset.scenario().shows_time()) {
        let scenario = preset.scenario();
        let newer = scenario.clone().opened();
        for mode in 0..scenario.modes().len() {
            let [one, other] =
                [&scenario, &newer].map(|scenario| Simulation::new(scenario, mode).expect("a simulation"));
            let answers = |simulation: &Simulation| -> Vec<_> {
                let trace = simulation.trace();
                let operations = trace.operations.iter();
                operations
                    .map(|op| (op.outcome, op.result.map(|text| trace.texts.get(text).to_owned())))
                    .collect()
            };
            assert_eq!(answers(&one), answers(&other), "{} in mode {}", preset.id, mode + 1);
            let verdicts = |simulation: &Simulation| -> Vec<_> {
                consistency::all(simulation.trace())
                    .iter()
                    .map(|verdict| (verdict.rule, verdict.is_ok()))
                    .collect()
            };
            assert_eq!(verdicts(&one), verdicts(&other), "{} in mode {}", preset.id, mode + 1);
        }
    }
}
