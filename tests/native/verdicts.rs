//! Tests the verdicts on tricky runs, and checks that they agree with the checker for recorded histories.

use quorate_core::{
    consistency::{
        self, Guarantee, Verdict,
        history::{History, Kind, Model, NewOperation},
        linearizability::linearizable,
    },
    results::Simulation,
    scenario::parse,
    trace::{OpKind, Operation, Outcome, Trace},
};
use quorate_tests::swarm::address;

fn trace(address: &str) -> Trace {
    let parsed = parse(address);
    assert!(parsed.problems.is_empty(), "{:?}", parsed.problems);
    Simulation::new(&parsed.scenario, 0).expect("a simulation").trace().clone()
}

/// The guarantees that a run violates.
fn violated(address: &str) -> Vec<Verdict> {
    let verdicts = consistency::all(&trace(address)).into_iter();
    verdicts.filter(|verdict| verdict.is_ok() == Some(false)).collect()
}

#[track_caller]
fn assert_violates(address: &str, rules: &[Guarantee]) {
    let violated: Vec<Guarantee> = violated(address).iter().map(|verdict| verdict.rule).collect();
    assert_eq!(violated, rules);
}

#[test]
fn a_client_that_misses_its_own_lost_write_does_not_read_its_writes() {
    let address = "v=1&s=crash-modes&modes=1&until=120ms&do=23.put.x.3_35.kill.n1_90.get.x";
    assert_violates(
        address,
        &[
            Guarantee::AcknowledgedKept,
            Guarantee::Linearizable,
            Guarantee::Sequential,
            Guarantee::Causal,
            Guarantee::FreshReads,
            Guarantee::ReadYourWrites,
        ],
    );
    assert!(violated(address)[1..].iter().all(|verdict| verdict.sentence.contains("had lost the write")));
}

#[test]
fn a_client_that_flips_between_concurrent_writes_does_not_read_monotonically() {
    let there = "v=1&nodes=3&assign=p1.n1.n2.n3&repl=leaderless&show=time&clients=3&coord=any&repair=none&w=1&r=1&until=300ms\
                 &link=all.const.1ms_n1.n2.const.90ms_n1.n3.const.90ms_n2.n3.const.90ms\
                 &do=2.put.x.a.c1.n1_3.put.x.b.c2.n2_20.get.x.c3.n1_30.get.x.c3.n2";
    let goes_back =
        |address: &str| violated(address).iter().any(|verdict| verdict.rule == Guarantee::MonotonicReads);
    assert!(!goes_back(there));
    assert!(goes_back(&format!("{there}_40.get.x.c3.n1")));
}

#[test]
fn a_deleted_value_that_comes_back_gets_no_tick_for_monotonic_reads() {
    let flips = "v=1&nodes=3&assign=p1.n1.n2.n3&repl=leaderless&show=time&coord=any&repair=none&w=1&r=1&until=300ms\
                 &link=all.const.1ms_n1.n2.const.90ms_n1.n3.const.90ms&do=2.put.x.1.c1.n1_120.del.x.c1.n1_130.get.x.c1.n1";
    let holds = |address: &str| {
        consistency::all(&trace(address))
            .into_iter()
            .find(|verdict| verdict.rule == Guarantee::MonotonicReads)?
            .is_ok()
    };
    assert_eq!(holds(flips), Some(true));
    assert_eq!(holds(&format!("{flips}_140.get.x.c1.n2")), None);
}

#[test]
fn two_leaders_that_accept_writes_are_two_writers_even_in_different_epochs() {
    let split = "v=1&s=split-brain&modes=1&fence=epoch&until=95ms&do=16.split.n1-c1.n2-n3-c2_72.put.x.2.c1_74.put.x.3.c2";
    assert!(violated(split).iter().any(|verdict| verdict.rule == Guarantee::OneWriter));
}

#[test]
fn an_increment_that_is_retried_and_counts_twice_is_reported() {
    let lost_answer = "v=1&s=sync-async&modes=1&ack=async&retry=1&timeout=20ms&until=200ms&do=1.lose.n1.c1_2.incr.n_150.get.n";
    assert!(violated(lost_answer).iter().any(|verdict| verdict.rule == Guarantee::AppliedOnce));
}

#[test]
fn reads_from_followers_are_not_linearizable_even_if_writes_are_synchronous() {
    let followers = "v=1&s=sync-async&modes=1&reads=sticky&clients=2&link=all.const.1ms_n1.n3.const.30ms&until=120ms&do=2.put.x.1.c1_12.get.x.c1_16.get.x.c2";
    assert_violates(followers, &[Guarantee::Linearizable]);
    let at_ns = violated(followers)[0].violation().expect("it is violated").at_ns;
    assert_eq!(at_ns, 18_000_000, "when the second read ends, although the write is still going on");
}

#[test]
fn a_waiting_commit_that_was_read_and_then_vanished_breaks_monotonic_reads() {
    let restart = "v=1&s=sync-async&modes=1&nodes=2&ack=sync.n2&clients=2&link=all.const.1ms&disk=all.1ms&beat=10ms&detect=timeout.60ms&timeout=50ms&until=1200ms&do=2.put.x.1.c1_50.kill.n2_60.put.x.2.c1_150.kill.n1_200.up.n1_400.get.x.c2_500.kill.n1_520.up.n2_1000.get.x.c2";
    assert!(violated(restart).iter().any(|verdict| verdict.rule == Guarantee::MonotonicReads));
}

#[test]
fn a_run_that_gives_out_an_id_twice_does_not_pass_as_a_single_copy() {
    let verdicts = consistency::all(&trace("v=1&s=reused-ids"));
    for rule in [Guarantee::Linearizable, Guarantee::Sequential] {
        assert!(verdicts.iter().any(|verdict| verdict.rule == rule && verdict.is_ok().is_none()), "{rule:?}");
    }
}

/// Converts a trace to the history that the JavaScript API's `check` would get from the output of `run`.
fn recorded(trace: &Trace) -> History {
    let mut history = History::new(Model::CasRegister, None);
    let text = |at: Option<_>| at.map(|at| trace.texts.get(at));
    for operation in &trace.operations {
        let Operation { kind, outcome, .. } = *operation;
        let is_open_increment = kind == OpKind::Increment && operation.value.is_none();
        let process = trace.actor(operation.client).to_string();
        let operation = NewOperation {
            process: &process,
            kind: match kind {
                OpKind::Get => Kind::Read,
                OpKind::Put | OpKind::Delete | OpKind::Insert => Kind::Write,
                OpKind::Cas => Kind::Cas,
                OpKind::Increment => Kind::Increment,
            },
            key: (kind != OpKind::Insert || outcome != Outcome::Unknown)
                .then(|| trace.texts.get(operation.key)),
            value: match kind {
                OpKind::Get => text(operation.result),
                OpKind::Delete => None,
                _ => text(trace.stored_value(operation)),
            },
            is_known: !is_open_increment,
            expected: text(operation.expected),
            matched: operation.matched,
            start: operation.start_ns,
            end: operation.end_ns,
            outcome,
        };
        history.push(&operation).expect("an operation of a run");
    }
    history
}

#[test]
fn the_verdict_on_a_run_agrees_with_a_check_of_its_operations() {
    let mut counts = [0; 2];
    for seed in 0..400 {
        let trace = trace(&address(seed));
        let checked =
            linearizable(&recorded(&trace)).is_ok().filter(|is_ok| !(*is_ok && trace.has_repeated_id()));
        let mut verdicts = consistency::all(&trace).into_iter();
        let verdict = verdicts.find(|verdict| verdict.rule == Guarantee::Linearizable).expect("it is judged");
        assert_eq!(verdict.is_ok(), checked, "seed {seed}: {}", verdict.sentence);
        counts[usize::from(checked == Some(true))] += 1;
    }
    assert!(counts.iter().all(|count| *count > 20), "{counts:?}");
}

#[test]
fn a_read_may_return_the_result_of_a_statement_whose_answer_was_lost() {
    let address =
        "v=1&s=statement-log&modes=1&timeout=20ms&until=100ms&do=1.lose.n1.c1_2.put.t.NOW-28-29_60.get.t";
    let trace = trace(address);
    assert_eq!(trace.operations[0].outcome, Outcome::Unknown);
    assert!(trace.operations[1].result.is_some());
    assert_violates(address, &[Guarantee::SameData, Guarantee::Converged]);
}
