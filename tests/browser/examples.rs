//! The list of examples: search, topics and preview.

use quorate_model::scenario::{Topic, preset};
use quorate_tests::webdriver::{Outcome, Theme};
use serde_json::json;

use crate::reader::Reader;

/// A script that returns the ids of the listed examples.
const LISTED: &str =
    "return [...document.querySelectorAll('[role=option]')].map(one => one.id.replace('example-', ''))";

/// Waits until the search has answered, and returns the ids of the listed examples.
fn found(reader: &Reader) -> Outcome<Vec<String>> {
    reader.settle()?;
    reader.wait("the search", "document.querySelector('.results:not([aria-busy])')")?;
    Ok(serde_json::from_value(reader.js(LISTED)?).expect("a list of ids"))
}

fn chosen(reader: &Reader) -> Outcome<Option<String>> {
    reader.settle()?;
    reader.find("input[name=search]")?.attribute("aria-activedescendant")
}

#[test]
fn an_example_can_be_found_and_opened_with_the_keyboard_alone() -> Outcome {
    let reader = Reader::open("v=1&s=quarter")?;
    reader.keys("e")?;
    reader.wait("the dialog", "document.querySelector('dialog[open]')")?;
    assert_eq!(reader.focus()?, "search");
    assert_eq!(chosen(&reader)?.as_deref(), Some("example-quarter"));
    reader.keys("lost write")?;
    let ids = found(&reader)?;
    assert!(ids.iter().any(|id| id == "crash-modes") && !ids.iter().any(|id| id == "quarter"), "{ids:?}");
    reader.find("#found mark")?;
    reader.keys("{ArrowDown}{ArrowDown}{ArrowUp}")?;
    assert_eq!(chosen(&reader)?, Some(format!("example-{}", ids[1])));
    assert_eq!(reader.focus()?, "search", "the cursor stays");
    reader.wait("the preview", "document.querySelector('.peek svg')")?;
    reader.check_access()?;
    reader.keys("{Enter}")?;
    reader.shows_example(&ids[1])?;
    assert_eq!(reader.focus()?, "examples", "the focus comes back");
    reader.check()
}

#[test]
fn arrow_keys_change_the_topic_until_something_is_typed() -> Outcome {
    let reader = Reader::open("v=1&s=quarter")?;
    reader.press("examples")?;
    reader.keys("{ArrowRight}{ArrowRight}")?;
    reader.settle()?;
    let racks = Topic::Racks.presets().iter();
    assert_eq!(reader.js(LISTED)?, json!(racks.map(|preset| preset.id).collect::<Vec<_>>()));
    reader.keys("xyzzy")?;
    reader.says(".results [role=status]", "No example matches “xyzzy”.")?;
    reader.check_access()?;
    reader.press("widen")?;
    assert_eq!(found(&reader)?, preset::all().map(|preset| preset.id).collect::<Vec<_>>());
    assert_eq!(reader.focus()?, "search");
    reader.keys("{Escape}")?;
    reader.wait("the list to close", "!document.querySelector('.browse')")?;
    assert_eq!(reader.focus()?, "examples");
    reader.check()
}

#[test]
fn on_phones_a_press_opens_the_example() -> Outcome {
    let reader = Reader::open("v=1&s=quarter")?;
    reader.prefers(Theme::Dark, true)?;
    for (width, id) in [(320, "crash-modes"), (390, "five")] {
        reader.width(width)?;
        reader.press("examples")?;
        reader.settle()?;
        reader.check()?;
        reader.check_access()?;
        reader.find(&format!("#example-{id}"))?.click()?;
        reader.shows_example(id)?;
    }
    reader.check()
}

#[test]
fn keys_that_come_faster_than_frames_all_count() -> Outcome {
    let reader = Reader::open("v=1&s=quarter")?;
    reader.press("examples")?;
    reader.keys("lost write")?;
    reader.js("for (const key of ['ArrowDown', 'ArrowDown', 'ArrowDown']) \
         document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }))")?;
    let ids = found(&reader)?;
    assert_eq!(chosen(&reader)?, Some(format!("example-{}", ids[3])));
    reader.check()
}

#[test]
fn enter_waits_for_the_search_to_load() -> Outcome {
    let reader = Reader::open("v=1&s=quarter")?;
    reader.press("examples")?;
    reader.keys("Half the cluster is gone{Enter}")?;
    reader.shows_example("local-quorum")?;
    reader.check()
}
