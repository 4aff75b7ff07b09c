use super::{MS, simulate};

const THREE: &str = "s=blank-raft&repl=zab&link=all.const.5ms&disk=all.1ms&clients=2";

#[test]
fn an_old_leader_drops_the_entry_that_only_it_had() {
    let script = "200.put.x.1_300.cut.n1.n2-n3_310.put.x.lost_600.put.x.2.c2.n2_700.heal";
    let run = simulate(&format!("{THREE}&until=1500ms&do={script}"));
    assert_eq!(run.state(0, 650 * MS).log.last().term, 1);
    assert_eq!(run.state(0, u64::MAX).log, run.state(2, u64::MAX).log);
    assert_eq!((run.committed.len(), run.fates().dropped.len()), (2, 1));
}
