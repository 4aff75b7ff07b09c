//! The "Moving data" view.

use quorate_tests::webdriver::Outcome;

use crate::reader::Reader;

#[test]
fn a_reader_crashes_the_copier_by_keyboard() -> Outcome {
    let reader = Reader::open("v=2&s=reshard")?;
    reader.says("h1", "200")?;
    reader.says(".player .instant", "min of 67")?;
    reader.check_access()?;
    reader.focus_on(".board [aria-label^=\"Copy a snapshot\"]")?;
    reader.keys("{Enter}")?;
    reader.says(".menu", "Crash the copier")?;
    reader.js(
        "[...document.querySelectorAll('.menu button')].find(it => it.textContent === 'Crash the copier').click()",
    )?;
    reader.says(".board", "copier crashed")?;
    reader.check()
}

#[test]
fn dragging_the_switch_to_the_left_makes_writes_wait_longer() -> Outcome {
    let reader = Reader::blank()?;
    reader.size(1_280, 1_100)?;
    reader.follow("v=2&s=reshard&hold=never")?;
    reader.says("h1", "550")?;
    let (x, y) = reader.centre(".board .handle")?;
    reader.drag((x, y), (x - 160, y))?;
    reader.says("h1", "min at the switch.")?;
    reader.press("undo")?;
    reader.says("h1", "550")?;
    reader.check()
}
