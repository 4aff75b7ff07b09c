//! Checks the fact that a story chooses, and its sentences.

use quorate_core::{
    scenario::{self, Pane, Scenario},
    trace::OpAt,
    util::at_once,
};
use quorate_figures::{
    catalog, explain,
    notation::from_text,
    story::{MAX_ROWS, Story, Weight, diagram, sentence},
    view::CausePlace,
};
use quorate_tests::swarm::story::{ROOMS, judge};

const KAFKA: &str = "system: kafka\nbrokers: broker-101, broker-102, broker-103\nacks = 1\nclient timeout: 30 s\nrun for: 40 s
    at 4 s the link between the leader and the others fails\nat 5 s Billing writes invoice = 18
    at 6 s the leader crashes\nat 30 s Audit reads invoice";

fn read(text: &str) -> Scenario {
    from_text(text).scenario.expect("a text without errors")
}

/// The fact starts with an exclamation mark.
fn told(text: &str, followed: Option<OpAt>) -> Vec<String> {
    let story = Story::new(&read(text), 0, followed).expect("a story");
    let rows = story.rows(MAX_ROWS).into_iter().map(|row| {
        let mark = if row.beat.weight == Weight::Fact { "! " } else { "" };
        format!("{mark}{}", sentence(&story, &row.beat)).replace(['\u{202f}', '\u{a0}'], " ")
    });
    rows.collect()
}

fn fact(text: &str) -> String {
    told(text, None).iter().find_map(|row| row.strip_prefix("! ")).expect("a fact").into()
}

#[test]
fn a_lost_write_is_followed_from_its_request_to_the_leader_that_lacks_it() {
    assert_eq!(
        told(KAFKA, None),
        [
            "broker-101 is cut off from broker-102 and broker-103.",
            "Billing writes invoice=18.",
            "invoice=18 can’t reach broker-102 and broker-103.",
            "Billing gets “ok”. Only broker-101 has it.",
            "broker-101 crashes.",
            "! broker-102 becomes leader without invoice=18. It is lost.",
            "Audit reads invoice and gets nothing.",
        ]
    );
}

#[test]
fn an_expectation_or_the_reader_chooses_another_fact() {
    assert_eq!(fact(&format!("{KAFKA}\nexpect a failover")), "broker-102 becomes leader.");
    let stale = "Audit reads invoice and gets nothing, although invoice=18 already had its “ok”.";
    assert_eq!(fact(&format!("{KAFKA}\nexpect no stale read")), stale);
    assert!(told(KAFKA, Some(OpAt(1))).contains(&format!("! {stale}")));
}

#[test]
fn a_caption_is_a_row_at_its_time() {
    let rows = told(&format!("{KAFKA}\nat 5500 ms say \"Is it safe?\""), None);
    assert_eq!(rows[4..6], ["Is it safe?", "broker-101 crashes."]);
}

#[test]
fn a_conflict_has_its_timestamps() {
    let text = "replication: leaderless\nat 0 ms the clock of n1 is 2 s ahead
        at 100 ms Ann writes price = 10 via n1\nat 900 ms Ben writes price = 12 via n3";
    assert!(
        fact(text).ends_with("keeps price=10: its timestamp, 2.101 s, beats 901 ms. price=12 is lost."),
        "{}",
        fact(text)
    );
}

#[test]
fn a_server_that_was_cut_off_during_an_election_is_not_counted_as_a_voter() {
    let text = "replication: zab\nnodes: 5\nat 1 s the link between the leader and the others fails\nat 3 s the network heals";
    assert!(fact(text).ends_with("is elected with 4 of 5 votes."), "{}", fact(text));
}

#[test]
fn a_run_in_which_all_goes_well_shows_who_has_the_write() {
    let text = "replication: leader\nacknowledge: sync\nat 10 ms Ann writes x = 1";
    assert_eq!(
        told(text, None),
        ["Ann writes x=1.", "x=1 reaches n2 and n3.", "! Ann gets “ok”. n1, n2 and n3 have it."]
    );
}

#[test]
fn each_cause_keeps_its_row_however_little_room_there_is() {
    let scenario = read(KAFKA);
    let view = catalog::shown_views(&scenario).next().expect("a view");
    let found = at_once(async |pace| explain::explain(view, &scenario, pace).await);
    let rows = explain::story(view, &scenario, 0, &found).expect("a story").rows(1);
    assert_eq!(found.causes.len(), 2);
    for (number, cause) in (1..).zip(&found.causes) {
        let row = rows.iter().find(|row| row.beat.causes == [number]).expect("a row");
        assert_eq!(cause.place, Some(CausePlace::Line(row.beat.lines[0])));
    }
}

#[test]
fn every_setup_of_every_replicated_example_has_a_true_and_legible_story() {
    let mut failures = Vec::new();
    for preset in scenario::preset::all() {
        let scenario = scenario::parse(&format!("v=1&s={}", preset.id)).scenario;
        let is_sequence =
            |view: &quorate_figures::view::View| matches!(view.pane, Pane::Time | Pane::Leaders | Pane::Raft);
        for setup in (0..scenario.modes().len()).filter(|_| catalog::shown_views(&scenario).any(is_sequence))
        {
            let judged = Story::new(&scenario, setup, None).and_then(|story| {
                ROOMS.into_iter().try_for_each(|room| judge(&story, &diagram(&story, room), room))
            });
            failures.extend(judged.err().map(|problem| format!("{} in setup {setup}: {problem}", preset.id)));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
