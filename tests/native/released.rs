//! The retired items of `quorate-core` still do what they did. `tests/compat/released-core.rs` only shows that they compile.

use crate::scenario_at;
use quorate_core::{
    causes::{self, FactKind},
    consistency::Guarantee,
    notation::{self, EVENTS, VERSIONS},
    own_cluster::saved,
    protocol::{
        Behaviour, Roster,
        leader_follower::{self, Conduct, LeaderFollower, Members, Rules, Setup},
        leaderless,
    },
    real_systems::{consensus, placement, ranges},
    scenario::{Edit, ScriptLine},
    sim::{ActorSpec, ClientRequest, Fault, Latency, Network, Step, World},
    trace::{Actor, ActorAt, OpKind, Outcome, Texts, Trace},
    util::{ClientId, NodeId, PartitionId, at_once},
};
use std::rc::Rc;

const MS: u64 = 1_000_000;

/// A row that is inserted before the end of a working table would push the last released one out.
#[test]
fn the_released_arrays_end_with_the_same_rows() {
    assert_eq!((VERSIONS[0].0, VERSIONS[37]), ("active-directory", ("zookeeper", "3.9")));
    assert_eq!((EVENTS[0].verb(), EVENTS[28].verb()), ("put", "pin"));
    assert_eq!(consensus::SETTINGS[6].name, "YugabyteDB");
    assert_eq!(consensus::SYSTEMS[10].name, "Uber’s Docstore");
    assert_eq!((placement::ALL[11].id, placement::ALL[12].id), ("list", "table"));
    assert_eq!(ranges::ALL[8].name, "ScyllaDB");
    assert_eq!(leader_follower::Bug::ALL[13], leader_follower::Bug::DropBeforeRecorded);
    assert_eq!(leaderless::Bug::ALL[10], leaderless::Bug::PurgeAtOnce);
}

#[test]
fn a_saved_cluster_opens_without_its_alarm() {
    let layout = "quorate-cluster 1 kafka\nnode 1 - - - - up\ndataset t 1\np 0 0 0\n";
    let cluster = saved::from_file(&format!("{layout}alarm error\nend\n")).unwrap();
    assert_eq!(saved::to_file(&cluster), format!("{layout}end\n"));
    let address = saved::to_address(&cluster).unwrap();
    assert_eq!(saved::from_link(&address["cluster=".len()..]), Ok(cluster));
}

#[test]
fn a_review_asks_only_its_one_observer() {
    let text = "replication: leader\nat 2 ms Ann writes x = 1\nexpect no lost write\nexpect a lost write";
    let scenario = notation::from_text(text).scenario.unwrap();
    assert_eq!(causes::review(Some(&causes::TIMELINE), &scenario).are_met, [Some(true), Some(false)]);
    assert_eq!(causes::review(None, &scenario).are_met, [None, None]);
}

#[test]
fn an_investigation_has_facts_causes_and_cures() {
    let scenario = scenario_at("v=1&s=crash-modes&modes=1");
    let findings = at_once(async |pace| causes::investigate(&causes::TIMELINE, &scenario, pace).await);
    assert_eq!((findings.facts[0][0].kind, findings.claims[0].fact.kind), (FactKind::Lost, FactKind::Lost));
    assert!(!findings.what_ifs.is_empty() && !findings.is_cut_short);
}

/// Runs a client, two nodes and a monitor. The leader's process is killed, and then the client writes.
fn write_to_killed_leader(conduct: Conduct) -> Trace {
    let (client, leader, follower, monitor) = (ActorAt(0), ActorAt(1), ActorAt(2), ActorAt(3));
    let partition = PartitionId(1);
    let setup = Rc::new(Setup {
        behaviour: Behaviour::V4,
        rules: Rules { beat_ns: 100 * MS, ..Rules::DEFAULT },
        conduct,
        groups: vec![Members { partition, nodes: vec![leader, follower] }],
        roster: Roster::default(),
        named_standby: None,
        standbys: Vec::new(),
        in_sync: None,
        monitor: Some(monitor),
        clients: vec![client],
        apply_ns: Vec::new(),
        nearest: vec![vec![leader]],
        timeout_ns: 500 * MS,
        retries: 0,
        retry_wait_ns: 0,
        seed: 1,
        bug: None,
    });
    let actors = [
        (Actor::Client(ClientId(1)), LeaderFollower::client(&setup, client, None)),
        (Actor::Node(NodeId(1)), LeaderFollower::node(&setup, leader)),
        (Actor::Node(NodeId(2)), LeaderFollower::node(&setup, follower)),
        (Actor::Monitor, LeaderFollower::monitor(&setup)),
    ];
    let actors =
        actors.map(|(actor, machine)| ActorSpec { actor, machine, disk_ns: 0, skew_ns: 0, drift_ppm: 0 });
    let mut texts = Texts::default();
    let write = ClientRequest {
        kind: OpKind::Put,
        key: texts.intern("x"),
        value: Some(texts.intern("1")),
        expected: None,
        partition,
        group: 0,
        level: None,
        coordinator: None,
        is_from_workload: false,
    };
    let script = vec![
        (MS, Step::Ask(client, write)),
        (20 * MS, Step::Fault(Fault::Kill(NodeId(1)))),
        (21 * MS, Step::Ask(client, write)),
    ];
    let network = Network::new(actors.len(), Latency::Constant(MS), 0, 1);
    World::new(actors.into(), network, script, texts, true).run(1_000 * MS)
}

#[test]
fn the_old_constructors_build_a_cluster_that_follows_its_conduct() {
    let outcomes =
        |conduct| write_to_killed_leader(conduct).operations.iter().map(|op| op.outcome).collect::<Vec<_>>();
    assert_eq!(
        outcomes(Conduct::PLAIN),
        [Outcome::Ok, Outcome::Unknown],
        "a plain client waits for its timeout"
    );
    assert_eq!(
        outcomes(Conduct::REAL),
        [Outcome::Ok, Outcome::Fail],
        "a real driver notices the closed port"
    );
}

const WITH_LAG: &str = "v=1&s=blank&repl=leader&clients=2&model=4&reads=followers&until=5s&do=1s.lag.n2.2s_2s.put.x.1_2500.get.x.c2.n2_4s.kill.n3";

#[test]
fn the_old_script_leaves_newer_events_out_and_edits_count_its_lines() {
    let scenario = scenario_at(WITH_LAG);
    let lines = |script: &[ScriptLine]| script.iter().map(|line| line.verb.words()).collect::<Vec<_>>();
    assert_eq!(lines(scenario.experiment().script()), ["put.x.1", "get.x.c2.n2", "kill.n3"]);

    let shorter = scenario.edited_together(&[Edit::RemoveLine(2), Edit::RemoveLine(0)]).unwrap();
    assert_eq!(lines(shorter.experiment().script()), ["get.x.c2.n2"]);
    assert!(shorter.address().contains("lag.n2.2s"), "an old program doesn't lose the newer event");
    assert!(scenario.edited(&Edit::RemoveLine(3)).is_err());

    assert!(ScriptLine::read("1s.lag.n2.2s").is_err());
    let line = ScriptLine::read("3s.slow.n2.5ms").unwrap();
    let longer = shorter.edited(&Edit::AddLine(line.clone())).unwrap();
    assert_eq!(longer.experiment().script().last(), Some(&line));
}

#[test]
fn old_findings_have_the_facts_of_newer_events_but_no_claims_about_them() {
    let scenario = scenario_at(WITH_LAG);
    let findings = at_once(async |pace| causes::investigate(&causes::TIMELINE, &scenario, pace).await);
    let is_stale = |fact: &causes::Fact| fact.kind == FactKind::Broken(Guarantee::FreshReads);
    assert!(findings.facts[0].iter().any(is_stale), "{:?}", findings.facts);
    assert_eq!(findings.claims, []);
    assert_eq!((causes::TIMELINE.observe)(&scenario, 0).unwrap().facts, findings.facts[0]);
}

#[test]
fn an_old_suspect_is_removed_by_its_index_in_the_old_script() {
    let crash = scenario_at("v=1&s=crash-modes&modes=1");
    let scenario =
        crash.edited(&Edit::set("do", format!("0.slowdisk.n3.1us_{}", crash.setting("do")))).unwrap();
    let findings = at_once(async |pace| causes::investigate(&causes::TIMELINE, &scenario, pace).await);
    let removal = causes::Suspect::removal(&findings.claims[0].suspects, &scenario, 0);
    let script = scenario.edited_together(&removal).unwrap().setting("do");
    assert!(script.contains("slowdisk") && !script.contains("kill"), "{script}");
}
