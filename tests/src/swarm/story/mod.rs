//! Tells the stories of scenarios that nobody chose, and checks each picture against its run.

mod draw;
mod picture;
mod rows;

pub use draw::text;

use quorate_figures::{
    notation::from_text,
    story::{Diagram, Story, diagram},
};

/// The playground's stage on a desktop, and what the first screen of a phone of 390 × 844 leaves below the headline.
pub const ROOMS: [(f64, f64); 2] = [(890.0, 625.0), (390.0, 560.0)];

pub fn story(text: &str) -> Result<Story, String> {
    let read = from_text(text);
    Story::new(&read.scenario.ok_or_else(|| format!("{:?}", read.errors))?, 0, None)
}

/// An error says what is wrong, and ends with the scenario's text.
pub fn try_seed(seed: u64) -> Result<Story, String> {
    let text = text(seed);
    let judged = story(&text).and_then(|story| {
        ROOMS.into_iter().try_for_each(|room| judge(&story, &diagram(&story, room), room)).map(|()| story)
    });
    judged.map_err(|problem| format!("{problem}\n{text}"))
}

pub fn judge(story: &Story, diagram: &Diagram, room: (f64, f64)) -> Result<(), String> {
    rows::judge(story, diagram)?;
    picture::judge(story, diagram, room).map_err(|problem| format!("in {room:?}, {problem}"))
}

fn require(holds: bool, problem: impl FnOnce() -> String) -> Result<(), String> {
    if holds { Ok(()) } else { Err(problem()) }
}
