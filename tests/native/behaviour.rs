//! Cases where one version of the simulated nodes and clients behaves unlike real systems, and the next (`model=2`, `model=3`) fixes that.

use quorate_core::{
    consistency::{self, Guarantee, Verdict},
    results::Simulation,
    scenario::parse,
    trace::{Outcome, Trace},
    util::Digest,
};

fn trace(address: &str) -> Trace {
    let parsed = parse(address);
    assert!(parsed.problems.is_empty(), "{:?}", parsed.problems);
    Simulation::new(&parsed.scenario, 0).expect("a simulation").trace().clone()
}

/// The value that the last operation read, if it succeeded.
fn last_read(trace: &Trace) -> Option<&str> {
    let read = trace.operations.last().expect("an operation");
    read.result.filter(|_| read.outcome == Outcome::Ok).map(|value| trace.texts.get(value))
}

fn outcomes(trace: &Trace) -> Vec<Outcome> {
    trace.operations.iter().map(|operation| operation.outcome).collect()
}

fn is_held(trace: &Trace, guarantee: Guarantee) -> Option<bool> {
    consistency::all(trace).iter().find(|verdict| verdict.rule == guarantee).and_then(Verdict::is_ok)
}

/// The response to an increment is lost, and the client retries it.
const LOST_RESPONSE: &str =
    "v=1&s=sync-async&modes=1&ack=async&retry=1&timeout=20ms&until=200ms&do=1.lose.n1.c1_2.incr.n_150.get.n";

#[test]
fn a_retried_increment_counts_once() {
    let [v1, v2, off] =
        ["", "&model=2", "&model=2&once=off"].map(|more| trace(&format!("{LOST_RESPONSE}{more}")));
    assert_eq!([&v1, &v2, &off].map(last_read), [Some("2"), Some("1"), Some("2")]);
    assert_eq!(
        [&v1, &v2, &off].map(|trace| is_held(trace, Guarantee::AppliedOnce)),
        [Some(false), Some(true), Some(false)]
    );
}

#[test]
fn a_write_that_waits_for_dead_followers_does_not_hide_a_living_leader() {
    let address = "v=1&s=sync-async&modes=1&ack=semi.1&timeout=50ms&until=300ms&do=1.kill.n2_1.kill.n3_4.put.x.1_100.get.x_200.get.x";
    assert_eq!(outcomes(&trace(address))[1..], [Outcome::Unknown; 2]);
    assert_eq!(outcomes(&trace(&format!("{address}&model=2"))), [Outcome::Unknown, Outcome::Ok, Outcome::Ok]);
}

#[test]
fn a_client_finds_the_new_leader_after_a_crash() {
    let address = "v=1&s=leader-follower&model=2&until=400ms&timeout=30ms&do=4.put.x.1.c1_50.kill.n1_130.put.x.2.c1_200.get.x.c2";
    let trace = trace(address);
    assert_eq!((outcomes(&trace)[1], last_read(&trace)), (Outcome::Ok, Some("2")));
}

#[test]
fn a_client_whose_replica_crashed_reads_from_another_one() {
    let address = "v=1&s=read-your-writes&modes=1&link=all.const.1ms&timeout=50ms&until=1s&do=2.put.x.1_60.kill.n2_100.get.x_300.get.x_700.get.x";
    assert_eq!(outcomes(&trace(address))[2..], [Outcome::Unknown; 2]);
    assert_eq!(
        outcomes(&trace(&format!("{address}&model=2"))),
        [Outcome::Ok, Outcome::Unknown, Outcome::Ok, Outcome::Ok]
    );
}

#[test]
fn a_client_near_a_crashed_leader_reads_from_another_replica() {
    let address = "v=1&model=2&repl=leader&show=time&nodes=3&reads=nearest&detect=none&link=all.const.4ms_c1.n1.const.1ms&disk=all.1ms&timeout=30ms&until=300ms&do=2.put.x.1_60.kill.n1_100.get.x_200.get.x";
    assert_eq!(outcomes(&trace(address)), [Outcome::Ok, Outcome::Unknown, Outcome::Ok]);
}

#[test]
fn cassandra_nodes_find_each_other_soon_after_a_network_split() {
    // n1 sends its hints every 10 seconds. The hints sent at 12 s are lost, and the network recovers half a second later.
    let address = "v=1&s=tombstone&modes=1&repair=hint-block&hint=3h.10000.10s&wait=2s&timeout=5s&until=20s&do=24.split.n1-c1.n2-n3_30.put.x.2.c1.n1_12500.heal_15000.put.x.4.c1.n1";
    assert_eq!(outcomes(&trace(address))[1], Outcome::Fail);
    assert_eq!(outcomes(&trace(&format!("{address}&model=2")))[1], Outcome::Ok);
}

#[test]
fn restarted_cassandra_nodes_are_used_again_at_once() {
    let address = "v=1&s=tombstone&modes=1&repair=hint-block&hint=3h.10000.10s&wait=2s&timeout=5s&until=20s&do=24.kill.n2_24.kill.n3_30.put.x.2.c1.n1_3000.up.n2_3000.up.n3_5000.put.x.4.c1.n1_11000.get.x.c1.n1_13000.get.x.c1.n1";
    assert_eq!(outcomes(&trace(address))[1], Outcome::Fail);
    assert_eq!(outcomes(&trace(&format!("{address}&model=2")))[1..], [Outcome::Ok; 3]);
}

#[test]
fn a_lease_does_not_depend_on_the_time_of_day() {
    let address = "v=1&s=lease-too-long&modes=1&skew=n1.60ms&until=60ms&do=20.get.x.c1_40.put.x.2.c1";
    assert!(outcomes(&trace(address)).iter().all(|outcome| *outcome != Outcome::Ok));
    assert_eq!(outcomes(&trace(&format!("{address}&model=2"))), [Outcome::Ok; 2]);
}

#[test]
fn setting_the_time_does_not_lengthen_a_lease() {
    let script = "2.put.x.1.c1_20.split.n1-c1.n2-n3-c2_21.skew.n1.-80ms_72.put.x.2.c2_97.get.x.c1";
    let address = format!("v=1&s=lease-too-long&modes=1&do={script}");
    assert_eq!(last_read(&trace(&address)), Some("1"), "the lease has ended, but not by this clock");
    assert_eq!(last_read(&trace(&format!("{address}&model=2"))), None);
}

#[test]
fn a_leader_whose_clock_is_slow_keeps_its_lease_too_long() {
    // The leader is cut off at 55 ms. Normally its 95 ms lease expires before the followers' 100 ms timeout. But with its clock
    // at half speed, the lease lasts until about 230 ms, so the leader still answers the read at 205 ms.
    let address = "v=1&model=2&repl=leader&show=time&nodes=3&clients=2&link=all.const.1ms&disk=all.1ms&beat=10ms&detect=timeout.100ms&fence=lease.95ms&ack=async&timeout=20ms&until=300ms&do=2.put.x.1.c1_55.cut.n1-c1.n2-n3-w1-c2_190.put.x.2.c2_205.get.x.c1";
    assert_eq!(is_held(&trace(address), Guarantee::FreshReads), Some(true));
    assert_eq!(is_held(&trace(&format!("{address}&drift=n1.-500000")), Guarantee::FreshReads), Some(false));
}

#[test]
fn a_standby_needs_time_to_apply_a_write() {
    let digest = |more: &str| Digest::of(&trace(&format!("v=1&s=sync-async&modes=1&{more}")).operations);
    assert_eq!(digest("ack=semi.1"), digest("ack=remote-apply"));
    assert_ne!(digest("ack=semi.1&model=2"), digest("ack=remote-apply&model=2"));
    // An acknowledged write is on the standby's disk, but only `remote-apply` ensures that it is readable there. To see the
    // difference, read at the moment of the acknowledgement.
    let read = |ack: &str| {
        let cluster = "v=1&model=2&repl=leader&show=time&nodes=2&link=all.const.1ms&disk=all.1ms&apply=all.20ms&until=200ms";
        let address = format!("{cluster}&ack={ack}&reads=sticky&do=2.put.x.1_40.put.x.2");
        let acknowledged_ns = trace(&address).operations[1].end_ns.expect("a response");
        last_read(&trace(&format!("{address}_{acknowledged_ns}ns.get.x"))).map(str::to_owned)
    };
    assert_eq!(["semi.1", "remote-apply"].map(read), [Some("1".to_owned()), Some("2".to_owned())]);
}

#[test]
fn a_client_reads_an_answer_before_it_sends_a_request_due_at_the_same_time() {
    // The answer to the write arrives after 16 ms: 4 ms each way and 8 ms for the disk.
    let address = "v=1&model=2&s=read-your-writes&modes=1&reads=position&link=all.const.4ms&disk=all.8ms&timeout=100ms&until=100ms&do=0.put.x.1.c1_16.get.x.c1";
    let trace = trace(address);
    assert_eq!(trace.operations[0].end_ns, Some(trace.operations[1].start_ns));
    assert_eq!((last_read(&trace), is_held(&trace, Guarantee::ReadYourWrites)), (Some("1"), Some(true)));
}

/// n3 receives a snapshot from the second leader, and then becomes the third leader. Later, n1 returns with a write that no other
/// node has.
#[test]
fn a_leader_that_was_restored_from_a_snapshot_knows_where_an_old_leader_diverged() {
    let writes: Vec<String> = (0..70).map(|n| format!("{}.put.a.{n}", 4 + n * 2)).collect();
    let address = format!(
        "v=1&s=planned-transfer&retry=0.10ms&until=1200ms&ack=semi.1&keep=5&do=1.kill.n3_{}_290.cut.n1.n2_292.put.x.old\
         _310.kill.n1_312.heal_500.put.x.new_520.up.n3_650.kill.n2_850.up.n1_1000.get.x",
        writes.join("_")
    );
    let converged = |model| is_held(&trace(&format!("{address}&model={model}")), Guarantee::Converged);
    assert_eq!([2, 3].map(converged), [Some(false), Some(true)]);
}
