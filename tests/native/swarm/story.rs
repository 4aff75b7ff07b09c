//! The stories of scenarios that nobody chose agree with their runs and can be read, and the judge notices those that don't.

use quorate_core::trace::{MessageAt, Running};
use quorate_figures::story::{Diagram, Weight, diagram};
use quorate_tests::swarm::story::{ROOMS, judge, story, text, try_seed};

#[test]
fn stories_agree_with_their_runs_and_fit_a_desktop_and_a_phone() {
    // In seed 143, the "ok" of a lost write never reaches its client. In 3,437, a crashed node refuses a connection.
    let failure = |seed| try_seed(seed).err().map(|failure| format!("seed {seed}: {failure}"));
    let failures: Vec<String> = (0..150).chain([3_437]).filter_map(failure).collect();
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn the_judge_notices_a_wrong_or_oversized_diagram() {
    let story = story(&text(143)).expect("a story");
    let spoilers: [fn(&mut Diagram); 6] = [
        |it| it.rows.retain(|(row, _)| row.beat.weight != Weight::Fact),
        |it| it.rows.reverse(),
        |it| it.rows[0].0.nodes[1].running = Running::Off,
        |it| it.rows[0].0.nodes[0].writes.clear(),
        |it| it.rows[0].0.beat.messages[0] = MessageAt(0),
        |it| it.columns[0].1 -= 20.0,
    ];
    for (number, spoil) in spoilers.into_iter().enumerate() {
        let mut diagram = diagram(&story, ROOMS[0]);
        assert_eq!(judge(&story, &diagram, ROOMS[0]), Ok(()));
        spoil(&mut diagram);
        assert!(judge(&story, &diagram, ROOMS[0]).is_err(), "spoiler {number}");
    }
    assert!(judge(&story, &diagram(&story, (890.0, 100.0)), (890.0, 100.0)).is_err());
}
