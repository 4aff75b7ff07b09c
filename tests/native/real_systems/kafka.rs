use super::{Check, acknowledged_and_lost, answers, run};
use quorate_core::{
    real_systems::{Chosen, find},
    trace::EventKind,
};

pub(super) const CHECKS: &[Check] = &[
    ("acks-1", |trace| {
        assert_eq!(answers(trace), ["ok", "ok", "nothing"]);
        assert_eq!(acknowledged_and_lost(trace), (2, 1));
    }),
    ("slow-follower", |trace| {
        assert_eq!(answers(trace), ["ok", "ok", "ok"]);
        let waited_s = |at: usize| {
            let write = &trace.operations[at];
            write.end_ns.map(|end_ns| (end_ns - write.start_ns) / 1_000_000_000)
        };
        assert!(waited_s(1).is_some_and(|seconds| (28..=45).contains(&seconds)), "{:?}", waited_s(1));
        assert_eq!(waited_s(2), Some(0));
    }),
    ("too-few", |trace| assert_eq!(answers(trace), ["ok", "refused", "1"])),
    ("offline", |trace| {
        assert_eq!(answers(trace)[..2], ["ok", "ok"]);
        assert_ne!(answers(trace)[2], "ok");
        assert_eq!(answers(trace)[3], "2");
        assert_eq!(acknowledged_and_lost(trace), (2, 0));
    }),
    ("unclean", |trace| {
        assert_eq!(answers(trace), ["ok", "ok", "ok", "nothing"]);
        assert_eq!(acknowledged_and_lost(trace), (3, 1));
    }),
    ("page-cache", |trace| {
        assert_eq!(answers(trace), ["ok", "nothing"]);
        assert_eq!(acknowledged_and_lost(trace), (1, 1));
    }),
];

#[test]
fn a_producer_is_idempotent_only_with_acks_all() {
    let records = |set: &str| {
        let params =
            "nodes=3&link=all.const.1ms&disk=all.1ms&timeout=5s&until=30s&do=2s.lose.n1.c1_2s.put.x.1";
        run("kafka", set, params)
            .events
            .iter()
            .filter(|event| matches!(event.what, EventKind::Accepted { .. }))
            .count()
    };
    assert_eq!((records("acks.all"), records("acks.1")), (1, 2));
}

#[test]
fn an_idempotent_producer_keeps_its_order_through_a_failover() {
    let is_in_order = |set: &str| {
        let writes: Vec<String> = (1..20).map(|second| format!("{second}s.put.x.{second}")).collect();
        let params =
            format!("nodes=3&link=all.const.1ms&timeout=5s&until=30s&do=2500.crash.n1_{}", writes.join("_"));
        let trace = run("kafka", set, &params);
        assert_eq!(acknowledged_and_lost(&trace), (19, 0));
        let logged = trace.events.iter().filter_map(|event| match event.what {
            EventKind::Accepted { op, .. } => Some(op),
            _ => None,
        });
        logged.is_sorted()
    };
    assert!(is_in_order("idem.true") && !is_in_order("idem.false"));
}

/// The answers to a script in Kafka 2.8 and in 3.9.
fn before_and_since_3_7(set: &str, script: &str) -> [String; 2] {
    let params =
        format!("nodes=3&link=all.const.1ms&disk=all.1ms&timeout=30s&retry=0.100ms&until=90s&do={script}");
    ["kafka.2-8", "kafka.3-9"].map(|version| answers(&run(version, set, &params)).join(", "))
}

#[test]
fn only_newer_versions_hide_records_while_too_few_replicas_are_in_sync() {
    let script = "2s.crash.n2_2s.crash.n3_40s.put.b.2_41s.get.b";
    assert_eq!(before_and_since_3_7("acks.1_mir.2", script), ["ok, 2", "ok, nothing"]);
}

#[test]
fn a_record_that_too_few_replicas_got_is_never_acknowledged() {
    let script = "2s.crash.n2_2s.crash.n3_3s.put.b.2_41s.get.b";
    assert_eq!(before_and_since_3_7("acks.all_mir.2", script), ["no answer, 2", "no answer, nothing"]);
}

#[test]
fn only_newer_versions_cap_the_minimum_at_the_number_of_replicas() {
    assert_eq!(before_and_since_3_7("acks.all_mir.4", "1s.put.a.1"), ["refused", "ok"]);
}

#[test]
fn a_minimum_that_acks_1_ignores_gets_a_warning() {
    let kafka = Chosen::new(find("kafka").unwrap());
    let warns = |settings| kafka.with_settings(settings).caveat(3).is_some_and(|it| it.contains("acks=1"));
    assert_eq!(["acks.1_mir.2", "acks.1", "mir.2"].map(warns), [true, false, false]);
}
