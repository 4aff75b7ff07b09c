//! The "Several leaders" and "Merging" views.

use quorate_tests::webdriver::Outcome;

use crate::reader::Reader;

fn mark(label: &str) -> String {
    format!(".board [aria-label^=\"{label}\"]")
}

#[test]
fn a_reader_sees_foo_vanish_and_finds_a_rule_that_keeps_it() -> Outcome {
    let reader = Reader::open("v=1&s=two-leaders")?;
    reader.says("h1", "Foo was silently lost")?;
    reader.check_access()?;
    reader.find(&mark("Ann sets"))?.click()?;
    reader.focus_on(".menu input")?;
    reader.keys("{End}d{Enter}")?;
    reader.says("h1", "Food was silently lost")?;
    reader.focus_on(&mark("Last write wins"))?;
    reader.keys("{ArrowRight}{Enter}")?;
    reader.says("h1", "Bar or Food")?;
    reader.wait("the focus on its card", "document.activeElement.getAttribute('aria-pressed') === 'true'")?;
    reader.says(".board", "Readers now get")?;
    reader
        .wait("the replay to end", "!location.hash.includes('at=') && location.hash.includes('siblings')")?;
    reader.press("first")?;
    reader.wait(
        "an empty diagram",
        "!document.querySelector('.board').textContent.includes('finds a conflict')",
    )?;
    reader.check()
}

#[test]
fn a_reader_edits_a_copy_and_steps_through_the_merge() -> Outcome {
    let reader = Reader::open("v=1&s=milk")?;
    reader.focus_on(&mark("Ben’s eggs"))?;
    reader.wait("its tag in all four carts", "document.querySelectorAll('.repeats rect').length === 4")?;
    reader.find(&mark("Ben’s eggs"))?.click()?;
    reader.check_access()?;
    reader.focus_on(".menu input")?;
    reader.keys("{Enter}")?;
    reader.says(".menu .refusal", "This text")?;
    reader.keys("milk{Enter}")?;
    reader.says("h1", "the new milk stayed in")?;
    reader.press("step-back")?;
    reader.says(".player .instant", "2 of 3")?;
    reader.says(".board", "Not synced yet")?;
    reader.check()
}
