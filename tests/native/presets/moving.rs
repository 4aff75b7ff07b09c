//! Tests the data migration examples. Times are checked against formulas, not against recorded values.

use super::{page, picture, the_document_says, the_page_says};
use quorate_core::{
    resharding::{Audit, Ending, MoveRun, Phase, Setup, Side},
    scenario::parse,
};

/// The time to copy 200 GB at 120 MB/s, in seconds.
const COPY_S: f64 = 204_800.0 / 120.0;

#[track_caller]
fn shows(example: &str, text: &str) {
    let page = page(example);
    assert!(page.contains(text), "{example} does not show «{text}»: {page}");
}

fn moved(example: &str) -> MoveRun {
    MoveRun::new(&Setup::new(&parse(&format!("v=1&s={example}")).scenario))
}

fn audit(example: &str) -> Audit {
    Audit::of(&moved(example).history, 64)
}

#[track_caller]
fn lasts(example: &str, phase: Phase, seconds: f64) {
    let actual = moved(example).phase(phase).expect("the phase").ns() as f64 / 1e9;
    assert!((actual - seconds).abs() < 1e-6, "{example}: {phase:?} took {actual} s, not {seconds} s");
}

#[test]
fn the_phases_take_as_long_as_the_rates_say() {
    the_page_says("reshard", "200 GB");
    the_document_says("`reshard`", "28 min and catching up 9 min. Writes wait for 550 ms");
    shows("reshard", "200 GB moved to a new partition. Writes waited for 550 ms.");
    lasts("reshard", Phase::Copy, COPY_S);
    lasts("reshard", Phase::CatchUp, (COPY_S - 1.0) * 2_000.0 / (8_000.0 - 2_000.0));
    assert_eq!(moved("reshard").phases.len(), 6);
}

#[test]
fn the_pause_grows_with_the_lag_but_not_with_the_size() {
    for lag_s in [0, 1, 10, 60] {
        lasts(
            &format!("reshard&cutover={lag_s}s"),
            Phase::Switch,
            f64::from(lag_s) * 2_000.0 / 8_000.0 + 0.3,
        );
    }
    lasts("reshard&size=10485760", Phase::Switch, 0.55);
    lasts("early-switch", Phase::Switch, COPY_S * 2_000.0 / 8_000.0 + 0.3);
    the_page_says("early-switch", "7 minutes");
    shows("early-switch", "Writes waited for 7 min at the switch.");
}

#[test]
fn a_switch_that_takes_too_long_is_called_off_and_tried_again() {
    let run = moved("early-switch&hold=30s");
    let pauses: Vec<_> =
        run.pauses.iter().map(|pause| (pause.span.ns() / 1_000_000, pause.switched_to)).collect();
    assert_eq!(pauses, [(30_000, None), (550, Some(Side::New))]);
}

#[test]
fn a_crash_costs_the_outage_and_the_work_since_the_checkpoint() {
    lasts("copier-crash", Phase::Copy, COPY_S + 300.0 + 60.0);
    assert!(audit("copier-crash").kept_all_writes());
}

#[test]
fn too_many_writes_never_let_the_copy_catch_up() {
    the_page_says("never-catches-up", "gets 10,000 writes per second, but only 8,000");
    shows("never-catches-up", "With 10,000 writes per second, the copy never caught up.");
    assert_eq!(moved("never-catches-up&replay=10001").ending, Ending::Moved);
}

#[test]
fn only_a_comparison_before_the_switch_hides_missed_deletes_from_clients() {
    for (when, ending, has_wrong_reads, is_intact) in [
        ("before", Ending::CalledOff, false, true),
        ("after", Ending::RolledBack, true, true),
        ("never", Ending::Moved, true, false),
    ] {
        let example = format!("missed-delete&verify={when}");
        let seen = audit(&example);
        assert_eq!(
            (moved(&example).ending, seen.wrong_reads > 0, seen.kept_all_writes()),
            (ending, has_wrong_reads, is_intact)
        );
    }
}

#[test]
fn a_fence_saves_the_writes_of_routers_with_the_old_table() {
    shows("old-routers", "acknowledged, and then lost");
    shows("old-routers&old-table=fenced", "p3 refused routers with the old table");
    assert!(audit("old-routers&old-table=fenced").kept_all_writes());
}

#[test]
fn a_busy_node_only_has_room_for_a_slow_copy() {
    the_page_says("no-headroom", "95%");
    the_document_says("`no-headroom`", "5.6 million requests fail");
    shows("no-headroom", "5.6 million requests failed");
    shows("no-headroom&move=10", "5.7 h");
    let expected = (3_800.0 - 0.4 * 4_000.0) * 1.5 * COPY_S;
    assert!((moved("no-headroom").refused as f64 - expected).abs() < 5.0);
    assert_eq!(moved("no-headroom&move=10").refused, 0);
    assert!(moved("no-headroom&move=11").refused > 0);
}

#[test]
fn waiting_changes_fill_the_disk() {
    shows("disk-full", "197 GB of 200 GB");
    lasts("disk-full", Phase::Copy, 204_800.0 / (120.0 + 2_000.0 / 1_024.0));
    assert_eq!(moved("disk-full&space=245760").ending, Ending::Moved);
}

#[test]
fn redis_redirects_instead_of_pausing() {
    let run = moved("redis-slots");
    assert!(run.redirects.once > 0 && run.redirects.for_good > 0 && run.pauses.is_empty());
    assert!(audit("redis-slots").kept_all_writes());
}

#[test]
fn kafkas_replica_gains_only_the_difference_between_throttle_and_producers() {
    the_page_says("kafka-throttle", "20 MB per second");
    shows("kafka-throttle", "Producers wrote 20 MB per second, but the throttle allowed only 10 MB.");
    shows("kafka-throttle&move=50", "caught up after 34 min");
    lasts("kafka-throttle&move=50", Phase::Copy, 61_440.0 / (50.0 - 2_000.0 * 10.0 / 1_024.0));
}

#[test]
fn nine_days_at_discords_top_speed_copy_trillions_of_rows() {
    the_page_says("discord", "nine days, and copied up to 3.2 million");
    shows("discord", "2.5 trillion rows were copied in 9 days");
    shows("discord", "3.2 million rows per second");
}

#[test]
fn the_headline_stays_true_with_a_second_fault() {
    shows("early-switch&replay=2000", "Writes waited for 28 min. Then p3 couldn’t keep up with p9.");
    shows("old-routers&verify=after", "both p3 and p9 accepted writes");
    shows("kafka-throttle&move=50&mix=100pct&space=206000", "The first 60 GB fit");
    shows("reshard&space=209000&replay=1000", "The first 200 GB fit");
    shows("reshard&copier=2395400ms", "The first switch took too long");
    shows("reshard&mix=0", "Nobody wrote in this run");
}

#[test]
fn the_headline_is_about_the_fault() {
    shows("copier-crash", "The copier crashed, but no write was lost or doubled. It was down for 5 min");
    shows("missed-delete", "Deleted rows were still on p9, so p3 took over again.");
    shows("missed-delete&verify=before", "Deleted rows were still on p9, so the switch never happened.");
    shows("no-headroom&move=10", "The copy alone took 5.7 h.");
}

#[test]
fn failed_requests_and_long_pauses_are_reported_once_whatever_else_happens() {
    for fault in
        ["miss=off", "miss=on", "miss=on&verify=never", "old-table=unfenced", "space=204800", "replay=100"]
    {
        for (example, problem) in [("no-headroom", "requests failed"), ("early-switch", "rites waited for")] {
            let address = format!("{example}&{fault}");
            let (run, page) = (moved(&address), page(&address));
            let has_waited = run.pauses.iter().any(|pause| pause.span.ns() > 60_000_000_000);
            let has_happened = if example == "no-headroom" { run.refused > 0 } else { has_waited };
            let headline = page.lines().next().expect("a headline");
            assert_eq!(headline.matches(problem).count(), usize::from(has_happened), "{address}: {headline}");
        }
    }
    shows("no-headroom&cutover=3600s&hold=never", "needed another 60%. Also, writes waited for");
}

#[test]
fn the_picture_shows_the_half_that_stays_and_the_requests_that_failed() {
    assert!(picture("reshard").contains(">stays on p3<"));
    assert!(!picture("kafka-throttle").contains("stays on"));
    assert!(picture("no-headroom&miss=on").contains("In all, 5.6 million requests failed"));
}
