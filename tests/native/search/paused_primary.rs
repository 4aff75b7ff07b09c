//! A real PostgreSQL primary under Patroni takes writes when it wakes from a long pause, and loses them. So does a Redis master
//! under Sentinel. Ours refuse them, so nothing may count such a run as passed.

use quorate_model::{
    consistency::{self, Finding, Guarantee, Untested},
    results::Simulation,
    scenario::Scenario,
    search::{FailureKind, Property, Question},
};

fn scenario(system: &str, script: &str) -> Scenario {
    crate::scenario_at(&format!(
        "v=1&model=3&repl=leader&show=time&{system}&nodes=3&link=all.const.1ms&disk=all.1ms&timeout=5s&until=80s\
         &do=1s.put.x.1_{script}_50s.put.x.2_70s.get.x"
    ))
}

#[test]
fn only_a_primary_that_wakes_without_its_lease_goes_untested() {
    let patroni = "sys=postgresql.18";
    for (system, script, is_gap) in [
        (patroni, "2s.pause.n1.45s", true),
        (patroni, "2s.pause.n1.25s", true),
        ("sys=postgresql.14&set=sm.quorum", "2s.pause.n1.45s", true),
        (patroni, "2s.kill.n1_36s.pause.n2.41s_36s.pause.n3.41s", true),
        ("sys=redis.8-0&set=daf.5000", "2s.pause.n1.12s", true),
        ("sys=valkey&set=daf.5000", "2s.pause.n1.12s", true),
        ("sys=redis.8-0&set=daf.5000", "2s.pause.n1.2s", false),
        (patroni, "2s.pause.n1.500", false),
        (patroni, "2s.pause.n1.500_10s.crash.n1", false),
        (patroni, "2s.pause.n1.200s", false),
        (patroni, "2s.pause.n1.45s_20s.crash.n1", false),
        (patroni, "2s.pause.n3.45s", false),
        ("sys=postgresql.18&set=fo.none", "2s.pause.n1.45s", false),
        ("detect=timeout.30s&fence=lease.20s", "2s.pause.n1.45s", false),
    ] {
        let simulation = Simulation::new(&scenario(system, script), 0).expect("a run");
        for verdict in consistency::all(simulation.trace()) {
            let is_marked = verdict.untested == Some(Untested::PausedLeader);
            assert!(if is_gap { verdict.is_ok() != Some(true) } else { !is_marked }, "{script}: {verdict:?}");
            if verdict.rule == Guarantee::AcknowledgedKept {
                assert_eq!(is_marked, is_gap, "{system} {script}");
            }
            if verdict.finding == Finding::Held || is_marked {
                let is_tested = Property::from(verdict.rule).is_tested_by(simulation.trace());
                assert_eq!(is_tested, verdict.untested.is_none(), "{script}: {verdict:?}");
            }
        }
    }
}

#[test]
fn the_search_counts_a_paused_primary_as_untested() {
    const S: u64 = 1_000_000_000;
    let mut question = Question {
        base: scenario("sys=postgresql.18", "2s.get.x"),
        ..super::question("quorum", "acknowledged-kept")
    };
    let bounds = &mut question.bounds;
    (bounds.from_ns, bounds.to_ns, bounds.step_ns, bounds.duration_ns) = (3 * S, 3 * S, S, 45 * S);
    (bounds.kinds, bounds.failures, bounds.random_runs) = (vec![FailureKind::Pause], 1, 0);
    let tally = super::run(&question).levels[1].tally;
    assert_eq!((tally.held, tally.untested, tally.undecided), (2, 1, 0));
}
