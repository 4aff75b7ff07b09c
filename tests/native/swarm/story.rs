//! The stories of scenarios that nobody chose agree with their runs and can be read, and the judge notices those that don't.

use quorate_figures::story::{Diagram, Weight};
use quorate_model::trace::{MessageAt, Running};
use quorate_tests::swarm::story::{ROOMS, Told, judge, text, try_seed};

#[test]
fn stories_agree_with_their_runs_and_fit_a_desktop_and_a_phone() {
    // In seed 143, the "ok" of a lost write never reaches its client. In 3,437, a crashed node refuses a connection.
    let (mut failures, mut wordy) = (Vec::new(), Vec::new());
    for seed in (0..100).chain([143, 3_437]) {
        match try_seed(seed) {
            Ok(told) => wordy.extend((!told.is_brief()).then(|| told.words())),
            Err(failure) => failures.push(format!("seed {seed}: {failure}")),
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
    assert!(wordy.len() <= 5, "{wordy:#?}");
}

#[test]
fn the_judge_notices_a_wrong_or_oversized_diagram() {
    let told = Told::of_text(&text(143)).expect("a story");
    let story = &told.story;
    let spoilers: [fn(&mut Diagram); 6] = [
        |it| it.rows.retain(|(row, _)| row.beat.weight != Weight::Fact),
        |it| it.rows.reverse(),
        |it| it.rows[0].0.nodes[1].running = Running::Off,
        |it| it.rows[0].0.nodes[0].writes.clear(),
        |it| it.rows[0].0.beat.messages[0] = MessageAt(0),
        |it| it.columns[0].1 -= 20.0,
    ];
    for (number, spoil) in spoilers.into_iter().enumerate() {
        let mut diagram = told.diagram(ROOMS[0]);
        assert_eq!(judge(story, &diagram, ROOMS[0]), Ok(()));
        spoil(&mut diagram);
        assert!(judge(story, &diagram, ROOMS[0]).is_err(), "spoiler {number}");
    }
    assert!(judge(story, &told.diagram((890.0, 100.0)), (890.0, 100.0)).is_err());
}

#[test]
fn the_judge_notices_a_headline_about_another_fact_and_a_cause_without_a_row() {
    let spoilers: [fn(&mut Told); 2] = [
        |it| it.headline.title = "n2 became the leader 4 ms after n1 crashed, and replaced it.".into(),
        |it| it.pins.causes.push((1, vec![quorate_figures::causes::SuspectKind::Surge])),
    ];
    for spoil in spoilers {
        let mut told =
            Told::new(&quorate_model::scenario::parse("v=1&s=lww-skew").scenario).expect("a story");
        assert_eq!(told.judge(), Ok(()));
        spoil(&mut told);
        assert!(told.judge().is_err());
    }
}
