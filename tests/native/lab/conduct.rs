//! The mechanisms of behaviour 4, in cases that no recording has.

use quorate_core::{
    consistency,
    real_systems::{Chosen, SYSTEMS, Values},
    results::Simulation,
    scenario::{Edit, parse},
    trace::{EventKind, Outcome, Trace},
};

const SECOND: u64 = 1_000_000_000;

fn run(fields: &str) -> Trace {
    let parsed = parse(&format!("v=1&s=blank&model=4&show=time&link=all.const.1ms&disk=all.1ms&{fields}"));
    assert_eq!(parsed.problems, [], "{fields}");
    Simulation::checked(&parsed.scenario, 0, None).expect("it can be simulated")
}

/// The second at which each leader began.
fn leaders(trace: &Trace) -> Vec<(String, u64)> {
    let leads = trace.events.iter().filter(|event| matches!(event.what, EventKind::Leads { .. }));
    leads.map(|event| (trace.name(event.actor), event.at_ns / SECOND)).collect()
}

/// Each request's outcome, and the second at which it ended.
fn outcomes(trace: &Trace) -> Vec<(Outcome, Option<u64>)> {
    trace.operations.iter().map(|op| (op.outcome, op.end_ns.map(|ns| ns / SECOND))).collect()
}

#[test]
fn no_end_of_a_range_causes_a_failover_without_a_fault() {
    let mut unsteady = Vec::new();
    for system in SYSTEMS.iter().filter(|system| system.has_leader()) {
        for setting in Chosen::new(system).settings() {
            let ends = match &setting.values {
                Values::Number { range, .. } => [range.start(), range.end()].map(u64::to_string),
                Values::Time(_) => ["1ms", "1d"].map(String::from),
                Values::Words(_) | Values::Standbys => continue,
            };
            for end in ends {
                let mut chosen = Chosen::new(system);
                chosen.set(setting.key, &end).unwrap();
                let [sys, set] = chosen.address();
                let trace = run(&format!("sys={sys}&set={set}&until=70s&do=1s.put.x.1_33s.put.x.2"));
                let has_lost_lease =
                    trace.events.iter().any(|event| matches!(event.what, EventKind::LeaseEnded { .. }));
                if leaders(&trace).len() > 1 || has_lost_lease {
                    unsteady.push(format!("{sys} {set}"));
                    assert!(
                        chosen.caveat(3).is_some_and(|text| text.contains("next heartbeat")),
                        "{sys} {set}"
                    );
                }
            }
        }
    }
    assert_eq!(unsteady, ["kafka.4-1 session.1000"]);
}

#[test]
fn a_producer_leaves_a_killed_broker_at_once_and_a_silent_one_after_its_timeout() {
    let end =
        |fault| outcomes(&run(&format!("sys=kafka&timeout=30s&until=60s&do=2s.{fault}.n1_3s.put.b.2")))[0];
    assert!(matches!(end("stop"), (Outcome::Ok, Some(3))));
    assert!(matches!(end("kill"), (Outcome::Ok, Some(9..=12))));
    assert!(matches!(end("crash"), (Outcome::Ok, Some(33..=35))));
}

#[test]
fn a_producer_gives_up_at_its_deadline() {
    let trace = run("sys=kafka&timeout=30s&until=400s&do=2s.kill.d1_3s.put.b.2_300s.up.d1");
    assert_eq!(outcomes(&trace), [(Outcome::Fail, Some(123))]);
}

#[test]
fn a_broker_that_shut_down_cleanly_stays_eligible() {
    let last_leader = |verb| {
        let script = format!("1s.put.a.1_2s.stop.n3_4s.{verb}.n2_20s.crash.n1_40s.up.n2");
        leaders(&run(&format!("sys=kafka.4-1&set=mir.2&until=60s&do={script}"))).pop().unwrap().0
    };
    assert_ne!(last_leader("stop"), last_leader("kill"));
}

#[test]
fn failsafe_mode_outlasts_the_loss_of_etcd_but_not_of_a_standby_too() {
    let second_write = |set, faults| {
        let trace = run(&format!(
            "sys=postgresql&set={set}&timeout=5s&until=120s&do=2s.cut.w1.n1-n2-n3_{faults}40s.put.x.1_60s.heal_90s.put.x.2"
        ));
        assert!(consistency::lost(&trace).is_empty());
        assert_eq!(outcomes(&trace)[1].0, Outcome::Ok);
        outcomes(&trace)[0].0
    };
    assert_eq!(second_write("none", ""), Outcome::Fail);
    assert_eq!(second_write("failsafe.on", ""), Outcome::Ok);
    assert_eq!(second_write("failsafe.on_sm.quorum", ""), Outcome::Ok);
    assert_eq!(second_write("failsafe.on", "3s.crash.n3_"), Outcome::Fail);
}

#[test]
fn only_postgresql_turns_a_cancelled_write_into_a_success() {
    let outcome = |system| {
        outcomes(&run(&format!(
            "{system}&nodes=2&timeout=9s&until=9s&do=1s.cut.n1.n2_2s.put.x.1_4s.cancel.c1"
        )))[0]
    };
    assert_eq!(outcome("sys=postgresql&set=ssn.any-1"), (Outcome::Ok, Some(4)));
    assert_eq!(outcome("repl=leader&ack=sync&detect=none"), (Outcome::Unknown, Some(4)));
}

#[test]
fn a_client_with_a_fixed_address_follows_no_new_leader() {
    let trace = run("repl=leader&until=9s&do=1.pin.c1.n1_1s.transfer.p1.n2_3s.put.x.1.c1_4s.put.x.2.c2");
    assert_eq!(outcomes(&trace), [(Outcome::Fail, Some(3)), (Outcome::Ok, Some(4))]);
}

#[test]
fn a_replica_set_whose_members_all_restart_holds_an_election() {
    for nodes in 2..=5 {
        let trace =
            run(&format!("sys=mongodb&nodes={nodes}&until=60s&do=1s.put.x.1_2s.crash.d1_5s.up.d1_6s.get.x"));
        assert!(matches!(leaders(&trace)[..], [_, (_, 15..=18)]), "{nodes}: {:?}", leaders(&trace));
        assert_eq!(trace.operations[1].result, trace.operations[0].value);
    }
}

#[test]
fn two_galera_nodes_that_only_reach_a_third_never_both_commit_one_key() {
    for gap_ms in 0..8 {
        let script = format!("1s.cut.n1.n3_10000.put.x.a.c1.n1_{}.put.x.b.c2.n3", 10_000 + gap_ms);
        let trace = run(&format!("sys=galera&nodes=3&dcs=3&until=12s&do={script}"));
        assert!(trace.operations.iter().any(|op| op.outcome == Outcome::Ok), "{gap_ms}");
        assert!(consistency::lost(&trace).is_empty(), "{gap_ms}");
    }
}

#[test]
fn choosing_a_system_on_the_page_brings_its_conduct_unless_the_link_has_it_already() {
    let model =
        |address| parse(address).scenario.edited(&Edit::set("sys", "redis")).unwrap().setting("model");
    assert_eq!(["v=1&s=crash-modes&model=3", "v=1&s=crash-modes&model=3&sys=redis"].map(model), ["5", "3"]);
}
