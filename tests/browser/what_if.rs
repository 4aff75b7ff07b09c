//! A "What if" shows its answer in the same picture, and the way back is one press.

use quorate_tests::webdriver::Outcome;

use crate::{
    reader::Reader,
    screen::{screen, share_with},
};

#[test]
fn on_the_stage_it_shows_the_cured_run() -> Outcome {
    let reader = Reader::open("v=2&s=booking")?;
    let lost = screen(&reader)?;
    assert!(lost.0.contains("lost"), "{}", lost.0);
    reader.press_words(".next", "Say “ok” once a follower has it")?;
    reader.says("[role=tab][aria-selected=true]", "Semi-synchronous")?;
    reader.says("h1", "“Semi-synchronous”:")?;
    assert!(!reader.text("h1")?.contains("lost"));
    reader.check_access()?;
    share_with(&reader, &Reader::blank()?, "the cure")?;
    reader.press("close")?;
    reader.press("before")?;
    assert_eq!(reader.address()?, "v=2&s=booking");
    assert_eq!(screen(&reader)?, lost);
    reader.check()
}

#[test]
fn in_timing_it_adds_a_band_and_keeps_every_setup() -> Outcome {
    let reader = Reader::open("v=2&s=crash-modes")?;
    let bands = || {
        reader.js("return new Set([...document.querySelectorAll('svg.sequence [data-part^=lifeline]')].map(line => line.dataset.part.split('-')[1])).size")
    };
    let lost = screen(&reader)?;
    assert_eq!(bands()?, 3);
    reader.press("what-if")?;
    assert_eq!(bands()?, 4);
    assert!(lost.0.contains("lost") && !reader.text("h1")?.contains("lost"));
    share_with(&reader, &Reader::blank()?, "the cure")?;
    reader.press("close")?;
    reader.press("before")?;
    assert_eq!(reader.address()?, "v=2&s=crash-modes");
    assert_eq!(screen(&reader)?, lost);
    reader.check()
}
