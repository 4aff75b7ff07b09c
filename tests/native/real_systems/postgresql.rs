//! Tests PostgreSQL's incidents and timeouts. Setting names are abbreviated: `ssn` is `synchronous_standby_names`, `wst` is
//! `wal_sender_timeout`, and `sm` is Patroni's `synchronous_mode`.

use super::{Check, acknowledged_and_lost, answers, differs_at_the_end, run};
use quorate_core::real_systems::{Chosen, find};

pub(super) const CHECKS: &[Check] = &[
    ("off", |trace| assert_eq!(acknowledged_and_lost(trace), (1, 1))),
    ("hanging", |trace| assert_eq!(answers(trace), ["no answer", "nothing"])),
    ("waiting", |trace| assert_eq!(answers(trace), ["no answer", "nothing", "1"])),
    ("first", |trace| {
        assert_eq!(answers(trace), ["ok", "ok"]);
        let write = &trace.operations[1];
        let seconds = (write.end_ns.expect("an answer") - write.start_ns) / 1_000_000_000;
        assert!((50..=60).contains(&seconds), "{seconds}");
    }),
    ("remote-write", |trace| assert_eq!(acknowledged_and_lost(trace), (1, 1))),
    ("old-primary", |trace| assert!(differs_at_the_end(trace))),
    ("synchronous-mode", |trace| assert_eq!(answers(trace), ["ok", "no answer", "1"])),
    ("async-failover", |trace| {
        assert_eq!(answers(trace), ["ok", "ok", "1"]);
        assert_eq!(acknowledged_and_lost(trace), (2, 1));
    }),
];

#[test]
fn only_strict_patroni_is_said_to_hang_without_its_last_standby() {
    let postgresql = Chosen::new(find("postgresql").unwrap());
    let caveat = |settings| postgresql.with_settings(settings).caveat(2).unwrap();
    assert!(caveat("sm.quorum").contains("go on alone"));
    assert!(caveat("sm.quorum_strict.on").contains("they hang"));
}

#[test]
fn strict_patroni_promotes_no_standby_that_it_has_dropped() {
    let answers_to = |script: &str| {
        let params = format!("nodes=2&link=all.const.1ms&disk=all.1ms&timeout=20s&until=300s&do={script}");
        answers(&run("postgresql", "sm.quorum_strict.on", &params)).join(", ")
    };
    let dropped = "1s.put.x.1_2s.kill.n2_30s.put.y.2";
    assert_eq!(
        answers_to(&format!("{dropped}_60s.crash.n1_61s.up.n2_150s.get.x_200s.up.n1_250s.get.x")),
        "ok, no answer, no answer, 1"
    );
    assert_eq!(
        answers_to(&format!("{dropped}_60s.up.n2_90s.crash.n1_150s.get.x")),
        "ok, no answer, 1",
        "it had taken the standby back"
    );
}

#[test]
fn patroni_gives_up_a_standby_when_it_is_gone_and_not_when_a_write_is_slow() {
    let write_seconds = |script: &str| {
        let params = format!("nodes=2&link=all.const.1ms&disk=all.1ms&timeout=90s&until=200s&do={script}");
        let trace = run("postgresql", "sm.quorum", &params);
        assert_eq!(answers(&trace), ["ok"], "{script}");
        let write = &trace.operations[0];
        (write.end_ns.unwrap() - write.start_ns) / 1_000_000_000
    };
    assert_eq!(write_seconds("1s.kill.n2_100s.put.x.1"), 0, "it noticed long ago");
    assert_eq!(write_seconds("1s.kill.n2_2s.put.x.1"), 8, "the connection is closed: until the next loop");
    assert_eq!(write_seconds("1s.crash.n2_2s.put.x.1"), 38, "the member key has to expire: ttl");
    assert_eq!(write_seconds("1s.cut.n1.n2_2s.put.x.1"), 68, "the member is alive: wal_sender_timeout");
    assert_eq!(
        write_seconds("1s.kill.n2_20s.up.n2_51s.kill.n2_52s.put.x.1"),
        8,
        "it had taken the standby back"
    );
}

#[test]
fn without_wal_sender_timeout_a_commit_keeps_waiting_for_a_dead_standby() {
    let params = "nodes=3&timeout=100s&until=120s&do=2s.crash.n2_3s.put.x.1";
    assert_eq!(answers(&run("postgresql", "ssn.first-1-n2-n3", params)), ["ok"]);
    assert_eq!(answers(&run("postgresql", "ssn.first-1-n2-n3_wst.0ms", params)), ["no answer"]);
}
