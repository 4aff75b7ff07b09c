use super::{Check, acknowledged_and_lost, answers, run};
use quorate_core::{
    forecast::Forecast,
    scenario::parse,
    trace::{EventKind, Moment, Trace},
    util::PartitionId,
};

pub(super) const CHECKS: &[Check] = &[
    ("no-spare", |trace| assert_eq!(answers(trace), ["ok", "refused", "refused"])),
    ("best-effort", |trace| {
        assert_eq!(acknowledged_and_lost(trace), (3, 0));
        assert_eq!(lengths(trace), [3, 3, 1]);
    }),
    ("silent-datanode", |trace| {
        assert_eq!(acknowledged_and_lost(trace), (3, 0));
        assert_eq!([took_ms(trace, 1) / 1_000, took_ms(trace, 2) / 1_000], [65, 0]);
        assert_eq!(lengths(trace), [3, 3, 0, 3]);
    }),
    ("old-stamp", |trace| {
        assert_eq!(answers(trace), ["ok", "ok", "2"]);
        assert_eq!(lengths(trace), [1, 2, 2, 2]);
    }),
    ("hflush", |trace| assert_eq!(acknowledged_and_lost(trace), (3, 2))),
    ("hsync", |trace| {
        assert_eq!(acknowledged_and_lost(trace), (3, 0));
        assert_eq!(lengths(trace), [3, 3, 3]);
    }),
];

/// The number of records in each replica at the end.
fn lengths(trace: &Trace) -> Vec<u64> {
    Moment::new(trace, u64::MAX).replicas(PartitionId(1)).map(|(_, replica)| replica.log.head()).collect()
}

fn took_ms(trace: &Trace, op: usize) -> u64 {
    let op = &trace.operations[op];
    (op.done_ns().expect("it succeeded") - op.start_ns) / 1_000_000
}

fn hdfs(set: &str, params: &str) -> Trace {
    run("hdfs", set, &format!("link=all.const.1ms&disk=all.5ms&timeout=200s&until=200s&{params}"))
}

#[test]
fn each_datanode_adds_a_round_trip_but_all_disks_work_at_once() {
    let took = ["r.1", "r.2", "r.3", "call.hsync"].map(|set| took_ms(&hdfs(set, "nodes=3&do=1.put.a.1"), 0));
    assert_eq!(took, [2, 4, 6, 11]);
}

#[test]
fn the_neighbour_of_a_silent_datanode_times_out_first() {
    for (node, seconds) in [("n1", 75), ("n2", 70), ("n3", 65)] {
        let trace = hdfs("", &format!("nodes=4&do=5000.crash.{node}_5000.put.a.1"));
        let removed = trace.events.iter().filter_map(|event| match event.what {
            EventKind::Suspects { whom, .. } => Some(trace.name(whom)),
            _ => None,
        });
        assert_eq!(removed.collect::<Vec<_>>(), [node]);
        assert_eq!(took_ms(&trace, 0) / 1_000, seconds);
    }
}

#[test]
fn the_default_policy_needs_no_replacement_for_two_replicas() {
    for (set, answer) in [("r.2", "ok"), ("r.2_policy.always", "refused"), ("policy.never", "ok")] {
        assert_eq!(
            answers(&hdfs(set, "nodes=2&do=1.put.a.1_50.kill.n2_99.put.a.2")),
            ["ok", answer],
            "{set}"
        );
    }
}

#[test]
fn a_short_network_split_only_delays_writes() {
    let trace = hdfs("", "nodes=3&do=1.cut.n2.n3_2.put.a.1_3.put.a.2_20000.heal");
    assert_eq!((answers(&trace), lengths(&trace)), (vec!["ok", "ok"], vec![2, 2, 2]));
}

#[test]
fn other_clients_can_read_but_not_write() {
    let trace = hdfs("", "nodes=3&clients=2&do=1.put.a.1.c1_50.put.a.2.c2_99.get.a.c2");
    assert_eq!(answers(&trace), ["ok", "refused", "1"]);
}

#[test]
fn there_is_no_forecast_for_a_single_open_block() {
    let scenario = parse("v=1&sys=hdfs&fail=node.2.10min").scenario;
    assert!(Forecast::new(&scenario, 0).unwrap_err().contains("application"));
}
