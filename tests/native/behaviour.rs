//! Tests of the simulator's versions that need more than the checks of a case. The others are `cases/protocols/behaviour-…`.

use quorate_model::{
    results::Simulation,
    trace::{Outcome, Trace},
    util::Digest,
};

fn trace(address: &str) -> Trace {
    Simulation::new(&crate::scenario_at(address), 0).expect("a simulation").trace().clone()
}

/// The value that the last operation read, if it succeeded.
fn last_read(trace: &Trace) -> Option<&str> {
    let read = trace.operations.last().expect("an operation");
    read.result.filter(|_| read.outcome == Outcome::Ok).map(|value| trace.texts.get(value))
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
