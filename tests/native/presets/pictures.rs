//! The picture of an example shows what its headline is about.

use super::{picture, run};
use quorate_figures::racks::text::load_change;

#[track_caller]
fn assert_labels(example: &str, labels: &[&str]) {
    let svg = picture(example);
    for label in labels {
        assert!(svg.contains(&format!(">{label}<")), "{example} has no label “{label}”");
    }
}

#[test]
fn each_replica_shows_its_own_result_of_a_statement() {
    assert_labels("statement-log", &["t=10", "t=16", "t=42"]);
}

#[test]
fn a_write_that_loses_to_a_fast_clock_shows_both_clocks() {
    assert_labels(
        "lww-skew",
        &["its clock: 36\u{202f}ms", "its clock: 24\u{202f}ms", "x=b is lost", "1 lost"],
    );
}

#[test]
fn a_surge_shows_the_load_of_the_busiest_node() {
    assert_labels("busy-range", &["popular keys", "4,780", "2,720"]);
    assert!(!picture("busy-range&freeze=on").contains(">2,720<"));
}

#[test]
fn copysets_show_how_few_nodes_share_data() {
    let run = run("copysets");
    let label = |racks: Option<_>| load_change(&run, racks.expect("a placement"), 0, 300.0);
    assert_eq!(label(run.racks()), "shares data with 4 nodes");
    assert_eq!(label(run.racks_other()), "shares data with 29 nodes");
}

#[test]
fn the_turning_point_of_a_story_has_a_label() {
    assert_labels(
        "false-detection",
        &["n1 steps down", "n1 discards extra writes", "x=2 waits out the pause"],
    );
    assert_labels("likes-twice", &["tries", "again"]);
    assert_labels("raft-retry", &["first try", "retry"]);
    assert_labels("new-members", &["has left"]);
    assert_eq!(picture("reused-ids").matches(">ok, ID 2<").count(), 2);
}
