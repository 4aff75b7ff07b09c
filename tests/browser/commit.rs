//! The "Transactions" view.

use quorate_tests::webdriver::Outcome;

use crate::reader::Reader;

#[test]
fn a_reader_crashes_the_coordinator_by_keyboard_and_restarts_it() -> Outcome {
    let reader = Reader::open("v=2&s=two-phase")?;
    reader.says("h1", "Both accounts changed")?;
    reader.check_access()?;
    reader.focus_on(".board [aria-label^=\"Coordinator.\"]")?;
    reader.keys("{Enter}")?;
    reader.says(".menu", "Crash it halfway")?;
    reader.js("[...document.querySelectorAll('.menu button')].find(it => it.textContent === 'Crash it halfway').click()")?;
    reader.says("h1", "Both accounts stayed locked")?;
    reader.reveal(".try button")?.click()?;
    reader.says("h1", "the locks lasted")?;
    reader.check()
}

#[test]
fn the_menu_of_the_database_changes_its_level() -> Outcome {
    let reader = Reader::open("v=2&s=write-skew")?;
    reader.says("h1", "but only 400 was")?;
    reader.find(".board [aria-label^=\"The database.\"]")?.click()?;
    reader.press_words(".menu", "Use serializable")?;
    reader.says("h1", "The database stopped Ben")?;
    reader.check()
}
