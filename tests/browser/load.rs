//! The "Hot spots", "Ranges" and "Queries" views.

use quorate_tests::webdriver::Outcome;

use crate::reader::Reader;

fn mark(label: &str) -> String {
    format!(".board [aria-label^=\"{label}\"]")
}

#[test]
fn a_reader_tries_cures_on_a_hot_key_until_one_works() -> Outcome {
    let reader = Reader::open("v=2&s=celebrity")?;
    reader.says("h1", "overloaded p7")?;
    reader.check_access()?;
    for (cure, headline) in
        [("Split the partition", "A split didn’t cool"), ("Cache reads", "A cache cooled")]
    {
        reader.focus_on(".board [aria-label*=\"busiest key was “swift”\"]")?;
        reader.keys("{Enter}")?;
        reader.press_words(".menu", cure)?;
        reader.says("h1", headline)?;
    }
    reader.focus_on(&mark("A cache. At"))?;
    reader.keys("{Enter}")?;
    reader.says(".menu", "Undo it")?;
    reader.check()
}

#[test]
fn a_reader_splits_a_range_by_hand_and_searches_an_index() -> Outcome {
    let reader = Reader::open("v=2&s=fifth-node")?;
    reader.says(".board", "16 ranges")?;
    reader.focus_on(&mark("From aa"))?;
    reader.keys("{Enter}")?;
    reader.find(".menu button[name=choice]")?.click()?;
    reader.says(".board", "17 ranges")?;
    reader.follow_here("v=2&s=stale-index")?;
    reader.says("h1", "missed a row")?;
    reader.focus_on(&mark("Find red"))?;
    reader.keys("{Enter}")?;
    reader.find(".menu button[name=choice]")?.click()?;
    reader.says(".board", "up to date: 2, 3")?;
    reader.check()
}
