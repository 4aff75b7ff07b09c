//! Each incident ends as its `outcome` says.

use super::{answers, last_leader, leaders, scenario, took_ms};
use quorate_core::{
    hash::HashFn,
    real_systems::{ELECTED, find},
    results::{RaftRun, Run, Simulation},
    scenario::{Edit, parse},
    trace::{Trace, mermaid_of_consensus},
};

fn trace(fields: &str) -> Trace {
    let scenario = scenario(fields);
    if scenario.experiment().traits().has_elections {
        RaftRun::new(&scenario, None).unwrap().trace
    } else {
        Simulation::checked(&scenario, 0, None).unwrap()
    }
}

/// Runs an incident with other settings of the system, and more fields.
fn varied(system: &str, id: &str, set: Option<&str>, more: &str) -> Trace {
    let found = find(system).unwrap();
    let incident = found.incidents().find(|incident| incident.id == id).unwrap();
    let set = set.unwrap_or(if incident.set.is_empty() { "none" } else { incident.set });
    let example = found.example().unwrap_or("blank-leader");
    trace(&format!("s={example}&model=5&sys={system}&set={set}&{}{more}", incident.params))
}

fn incident(system: &str, id: &str) -> Trace {
    varied(system, id, None, "")
}

fn last_takeover_ms(trace: &Trace) -> u64 {
    leaders(trace).pop().unwrap().0
}

#[test]
fn each_system_takes_a_write_and_a_read() {
    for id in ELECTED.iter().map(|system| system.id).chain(["vitess", "postgresql-logical"]) {
        assert_eq!(
            answers(&trace(&format!("sys={id}&until=1s&do=200.put.x.1_500.get.x"))),
            ["ok", "1"],
            "{id}"
        );
        assert!(find(id).unwrap().manual().incidents.len() >= 2, "{id}");
    }
}

#[test]
fn an_address_keeps_the_heartbeats_and_retries_of_its_system() {
    for (fields, expected) in [
        ("sys=etcd", ["100ms", "off"]),
        ("sys=zookeeper&set=tick.500ms", ["250ms", "off"]),
        ("sys=tidb", ["2s", "on"]),
    ] {
        assert_eq!(["beat", "once"].map(|key| scenario(fields).setting(key)), expected, "{fields}");
    }
}

#[test]
fn etcd() {
    let leader = incident("etcd", "leader");
    assert!(answers(&leader) == ["ok", "ok", "2"] && (2_900..4_100).contains(&last_takeover_ms(&leader)));
    assert_eq!(leaders(&incident("etcd", "return")).len(), 1);
    assert!(leaders(&varied("etcd", "return", Some("pv.false"), "")).len() > 1);
    assert_eq!(answers(&incident("etcd", "serializable"))[2], "old");
    assert_eq!(answers(&varied("etcd", "serializable", Some("none"), ""))[2], "no answer");
}

#[test]
fn etcd_needs_five_heartbeats_in_an_election_timeout() {
    for (set, starts) in
        [("hb.200ms", true), ("hb.201ms", false), ("hb.1000ms_et.5000ms", true), ("et.499ms", false)]
    {
        let problems = parse(&format!("v=1&sys=etcd&set={set}")).problems;
        assert_eq!(problems.iter().any(|problem| problem.message.contains("five times")), !starts, "{set}");
    }
}

#[test]
fn zookeeper() {
    assert_eq!(answers(&incident("zookeeper", "stale"))[2], "old");
    assert_eq!(answers(&incident("zookeeper", "sync"))[2], "new");
    assert_eq!(answers(&varied("zookeeper", "sync", Some("none"), ""))[2], "old");
    for (id, takeover_ms) in [("kill", 2_200..2_300), ("power", 11_000..12_300)] {
        let trace = incident("zookeeper", id);
        assert!(
            answers(&trace) == ["ok", "ok", "2"] && takeover_ms.contains(&last_takeover_ms(&trace)),
            "{id}"
        );
    }
}

#[test]
fn a_node_of_a_partitioned_database_stops_only_the_range_that_it_led() {
    for (system, id, crash_ms, stop_ms) in [
        ("cockroachdb", "node", 3_000, 2_000..5_100),
        ("tidb", "store", 4_500, 9_500..20_100),
        ("spanner", "leader", 3_500, 10_000..12_500),
    ] {
        let trace = incident(system, id);
        assert_eq!(answers(&trace), ["ok", "ok", "ok", "ok", "2"], "{system}");
        assert!(
            stop_ms.contains(&(last_takeover_ms(&trace) - crash_ms)) && took_ms(&trace, 3) < 10,
            "{system}"
        );
    }
}

#[test]
fn cockroachdb() {
    assert_eq!(answers(&incident("cockroachdb", "two-nodes")), ["ok", "ok", "no answer", "ok"]);
    assert_eq!(answers(&varied("cockroachdb", "two-nodes", Some("replicas.5"), "")), ["ok"; 4]);
    assert_eq!(
        [incident("cockroachdb", "lease"), varied("cockroachdb", "lease", None, "&read=index")]
            .map(|it| took_ms(&it, 1)),
        [2, 4]
    );
}

#[test]
fn tidb() {
    let trace = incident("tidb", "lease");
    assert!(answers(&trace) == ["ok", "1", "no answer", "ok"] && last_takeover_ms(&trace) > 13_000);
}

#[test]
fn spanner() {
    let trace = incident("spanner", "behind");
    assert_eq!((last_leader(&trace), answers(&trace)), ("S3".into(), vec!["ok", "ok", "2"]));
    assert_ne!(last_leader(&varied("spanner", "behind", None, "&repl=raft")), "S3");
}

#[test]
fn dynamodb_in_one_region() {
    assert_eq!(answers(&incident("dynamodb-table", "eventual"))[2..], ["old", "new"]);
    assert_eq!(
        answers(&varied("dynamodb-table", "eventual", Some("consistent.true"), ""))[2..],
        ["new", "new"]
    );
    let trace = incident("dynamodb-table", "leader");
    assert_eq!(answers(&trace), ["ok", "ok", "1", "2"]);
    assert!((2_000..4_000).contains(&took_ms(&trace, 1)) && took_ms(&trace, 2) < 10);
}

#[test]
fn a_tablet_of_scylladb_is_an_equal_range_of_tokens() {
    for key in ["a", "b", "user1", "zebra", "42"] {
        let run = Run::new(scenario(&format!("sys=scylladb&set=tablets.8&nodes=5&show=racks&pick={key}")));
        // ScyllaDB shifts the signed token to start at 0, and takes its highest bits.
        let token: i64 =
            HashFn::Murmur3Cassandra.hash(key.as_bytes()).decimal(HashFn::Murmur3Cassandra).parse().unwrap();
        assert_eq!(
            run.racks().unwrap().followed(),
            Some(((token.cast_unsigned() ^ 1 << 63) >> 61) as usize),
            "{key}"
        );
    }
    assert_eq!(
        answers(&trace("sys=scylladb&set=tablets.8&nodes=5&until=1s&do=200.put.x.1_500.get.x")),
        ["ok", "1"]
    );
}

#[test]
fn more_replicas_add_nodes_but_never_remove_any() {
    for (nodes, expected) in [(3, "5"), (7, "7")] {
        let before = scenario(&format!("sys=cockroachdb&nodes={nodes}"));
        let after = before.edited(&Edit::set("set", "replicas.5")).unwrap();
        assert_eq!([after.setting("nodes"), after.setting("rf")], [expected, "5"]);
    }
}

#[test]
fn a_system_does_not_inherit_the_retries_of_the_one_before() {
    for system in ["etcd", "zookeeper"] {
        let after = scenario("sys=cockroachdb").edited(&Edit::set("sys", system)).unwrap();
        assert_eq!(after.setting("retry"), "0.100ms", "{system}");
    }
}

#[test]
fn mermaid_keeps_the_epochs_of_zab() {
    let run = RaftRun::new(&scenario("s=zab"), None).unwrap();
    let text = mermaid_of_consensus(&run.trace, run.algorithm.term());
    assert!(text.contains("new epoch") && !text.contains("term"), "{text}");
}
