//! Finds the guarantees that a run could not have violated, because its clients wrote or read too little. Their checks
//! find no violation, but the page must not show that as a pass.

use quorate_core::{
    consistency::{Finding, Guarantee, Verdict},
    protocol::leader_follower::Fence,
    scenario::Mode,
    trace::{EventKind, OpKind, Trace},
    util::{IdMap, distinct},
};

/// Why a check that passed says nothing about the real system.
///
/// Our primary looks at its lease before each request. PostgreSQL doesn't: after a pause, it goes on until Patroni demotes it.
pub(super) fn gap_in_model(mode: &Mode, trace: &Trace, verdict: &Verdict) -> Option<&'static str> {
    let has_patroni =
        mode.system.as_ref()?.system().id == "postgresql" && matches!(mode.leader.fence, Fence::Lease(_));
    let has_pause = || trace.events.iter().any(|event| event.what == EventKind::Paused);
    (has_patroni && verdict.finding == Finding::Held && has_pause())
        .then_some("a paused Patroni isn’t simulated")
}

/// Why a guarantee was not tested, in a few words. `None` if it was tested.
pub(super) fn reason(trace: &Trace, verdict: &Verdict) -> Option<&'static str> {
    // The response to an increment or a compare-and-set also reveals a value, so it constrains the order of operations as a read
    // does.
    let has_revealing_write = || {
        let mut answered = trace.operations.iter().filter(|op| op.done_ns().is_some());
        answered.any(|op| matches!(op.kind, OpKind::Cas | OpKind::Increment))
    };
    if verdict.rule == Guarantee::AcknowledgedKept && verdict.finding == Finding::Held {
        let has_acknowledged = trace.operations.iter().any(|op| op.kind.is_write() && op.done_ns().is_some());
        return (!has_acknowledged).then_some("no write succeeded");
    }
    let is_about_writes = matches!(
        verdict.rule,
        Guarantee::AppliedOnce
            | Guarantee::OneWriter
            | Guarantee::SameData
            | Guarantee::Converged
            | Guarantee::SeenFirst
    );
    if is_about_writes
        && verdict.finding == Finding::Held
        && !trace.operations.iter().any(|op| op.kind.is_write())
    {
        return Some("no writes");
    }
    let needs_reads = match verdict.rule {
        Guarantee::Linearizable | Guarantee::Sequential => !has_revealing_write(),
        Guarantee::Causal
        | Guarantee::FreshReads
        | Guarantee::ReadYourWrites
        | Guarantee::MonotonicReads
        | Guarantee::MonotonicWrites
        | Guarantee::WritesFollowReads
        | Guarantee::ConsistentPrefix => true,
        Guarantee::AcknowledgedKept
        | Guarantee::AppliedOnce
        | Guarantee::OneWriter
        | Guarantee::SameData
        | Guarantee::Converged
        | Guarantee::SeenFirst
        | Guarantee::CausalOrder => false,
    };
    if !needs_reads || verdict.finding != Finding::Held {
        return None;
    }
    let orders_writes = matches!(
        verdict.rule,
        Guarantee::MonotonicWrites | Guarantee::WritesFollowReads | Guarantee::ConsistentPrefix
    );
    let writes = trace.operations.iter().filter(|op| op.kind.is_write()).count();
    of_reads(trace).or((orders_writes && writes == 1).then_some("only one write")).or(match verdict.rule {
        Guarantee::ReadYourWrites if !reads_after(trace, true) => Some("no client read back its write"),
        Guarantee::MonotonicReads if !reads_after(trace, false) => Some("no client read a key twice"),
        _ => None,
    })
}

/// True if a client got an answer to a read after its own write of the same key, or else after its own read of it.
fn reads_after(trace: &Trace, is_write: bool) -> bool {
    let answered = || trace.operations.iter().filter(|op| op.done_ns().is_some());
    distinct(answered().map(|op| op.client)).into_iter().any(|client| {
        let mut used = IdMap::default();
        answered().filter(|op| op.client == client).any(|op| {
            let is_again = !op.kind.is_write() && used.contains(op.key);
            if op.kind.is_write() == is_write {
                used.insert(op.key, ());
            }
            is_again
        })
    })
}

/// Why a run's reads don't test any guarantee. `None` if a read was answered after a write to its key began.
pub(super) fn of_reads(trace: &Trace) -> Option<&'static str> {
    let mut first_write_ns = IdMap::default();
    for write in trace.operations.iter().filter(|op| op.kind.is_write()) {
        if !first_write_ns.contains(write.key) {
            first_write_ns.insert(write.key, write.start_ns);
        }
    }
    let mut reason = "no reads";
    let mut has_answer = false;
    for read in trace.operations.iter().filter(|op| !op.kind.is_write()) {
        if let Some(end_ns) = read.done_ns() {
            if first_write_ns.get(read.key).is_some_and(|start_ns| *start_ns <= end_ns) {
                return None;
            }
            has_answer = true;
        }
        reason = if has_answer { "no read of a written key" } else { "no read succeeded" };
    }
    Some(reason)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::timeline::{player::sample::playback, text};

    const LEADER: &str = "v=1&repl=leader&show=time&nodes=3&link=all.const.4ms&disk=all.1ms&until=100ms";

    #[test]
    fn only_an_answered_read_of_a_written_key_tests_for_stale_reads() {
        for (script, expected) in [
            ("2.put.x.1", Some("no reads")),
            ("2.put.x.1_99.get.x", Some("no read succeeded")),
            ("2.put.x.1_50.get.y", Some("no read of a written key")),
            ("2.get.x_50.put.x.1", Some("no read of a written key")),
            ("2.put.x.1_20.put.x.2_50.get.x_70.get.x", None),
        ] {
            let playback = playback(&format!("{LEADER}&do={script}"));
            assert_eq!(playback.untested(0, Guarantee::FreshReads), expected, "{script}");
            assert_eq!(playback.untested(0, Guarantee::Linearizable), expected, "{script}");
            assert_eq!(playback.untested(0, Guarantee::AcknowledgedKept), None, "{script}");
            assert_eq!(text::tally(&playback, 0).0.contains("all passed"), expected.is_none(), "{script}");
        }
    }

    #[test]
    fn patroni_gets_no_tick_for_a_pause() {
        let is_tested = |failure: &str| {
            let script = format!("1s.put.x.1_2s.{failure}_50s.put.x.2_70s.get.x");
            let playback = playback(&format!(
                "v=1&model=2&repl=leader&show=time&sys=postgresql.18&nodes=3&until=80s&do={script}"
            ));
            text::tally(&playback, 0).0.contains('✓')
        };
        assert_eq!(["crash.n1", "pause.n1.53s"].map(is_tested), [true, false]);
    }

    #[test]
    fn only_an_acknowledged_write_can_be_kept() {
        let playback = playback(&format!("{LEADER}&do=99.put.x.1"));
        assert_eq!(playback.untested(0, Guarantee::AcknowledgedKept), Some("no write succeeded"));
    }

    #[test]
    fn it_takes_two_writes_to_test_their_order() {
        let playback = playback(&format!("{LEADER}&do=2.put.x.1_50.get.x"));
        assert_eq!(playback.untested(0, Guarantee::ConsistentPrefix), Some("only one write"));
        assert_eq!(playback.untested(0, Guarantee::FreshReads), None);
    }

    #[test]
    fn a_client_must_come_back_to_a_key_to_test_its_session() {
        let rules = [Guarantee::ReadYourWrites, Guarantee::MonotonicReads];
        for (script, expected) in [
            ("2.put.x.1.c1_50.get.x.c2", [false, false]),
            ("2.put.x.1.c1_50.get.x.c1_70.get.x.c2", [true, false]),
            ("2.put.x.1.c1_50.get.x.c2_70.get.x.c2", [false, true]),
        ] {
            let playback = playback(&format!("{LEADER}&clients=2&do={script}"));
            assert_eq!(rules.map(|rule| playback.untested(0, rule).is_none()), expected, "{script}");
        }
    }

    #[test]
    fn an_increment_tests_linearizability_without_a_read() {
        let playback = playback(&format!("{LEADER}&do=2.incr.x"));
        assert_eq!(playback.untested(0, Guarantee::Linearizable), None);
        assert_eq!(playback.untested(0, Guarantee::FreshReads), Some("no reads"));
    }

    #[test]
    fn summaries_count_untested_guarantees_separately() {
        let crash = playback("v=1&s=crash-modes");
        assert_eq!(text::tally(&crash, 0), ("✗ 1 of 5 failed, 9 not tested".into(), true));
        assert_eq!(text::tally(&crash, 1), ("✓ 5 passed, 9 not tested".into(), false));
        let leaderless = playback("v=1&s=quorum-repair&do=2.put.x.1");
        assert!(text::description(&leaderless.lanes(), u64::MAX).contains("stale reads not tested"));
    }
}
