//! Tests the examples with multiple Raft groups.

use super::{page, run, the_document_says, the_page_says};
use quorate_core::multi_raft::{GroupRun, Setup};

#[track_caller]
fn shows(example: &str, text: &str) {
    let page = page(example);
    assert!(page.contains(text), "{example} does not show «{text}»: {page}");
}

#[test]
fn a_thousand_groups_send_mostly_heartbeats() {
    the_page_says("many-groups", "4,000 messages per second");
    the_document_says("`many-groups`", "4,000 messages per second, or 40");
    shows("many-groups", "1,000 groups sent 4,000 messages per second");
    shows("many-groups&coalesce=on", "needed 40 heartbeat messages per second");
    let traffic = GroupRun::new(&Setup::new(run("many-groups").scenario())).last().traffic;
    assert_eq!(traffic.messages(), [4_000, 400, 0]);
}

#[test]
fn sleeping_saves_messages_but_no_memory() {
    the_page_says("sleeping-groups", "95%");
    the_document_says("`sleeping-groups`", "220 messages per second. Each node still needs 480 MB");
    shows("sleeping-groups", "95% of the groups fell asleep");
    shows("sleeping-groups", "\"1,000\",Separate,4000,4000,480 MB,simulated");
    shows("sleeping-groups", "\"1,000\",Sleeping,220,200,480 MB,simulated");
}

#[test]
fn one_crash_causes_200_elections_and_only_the_balancer_brings_leaders_back() {
    the_page_says("many-elections", "leads 200 groups");
    the_document_says("`many-elections`", "200 groups elect a new leader within 4 s");
    shows("many-elections", "200 groups needed a new leader. All had one again within 4 s");
    shows("many-elections", "30 s,200 / 200 / 200 / 200 / 200,");
    shows("many-elections&balance=off", "without a balancer it leads nothing");
}

#[test]
fn counted_numbers_are_not_called_simulated() {
    shows("many-groups&groups=100000", "100,000 groups would send 400,000 messages per second");
    shows("many-groups", "\"100,000\",Coalesced,40,400000,48 GB,counted");
}
