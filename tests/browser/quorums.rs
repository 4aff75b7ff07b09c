//! The sum below the quorum picture sets W, R and N, and so does the grid under "Why".

use quorate_tests::webdriver::Outcome;

use crate::reader::Reader;

#[test]
fn the_sum_the_menu_and_the_grid_change_the_picture() -> Outcome {
    let reader = Reader::open("v=2&s=five")?;
    reader.says("h1", "in at least 1 copy")?;
    reader.press("fewer-written")?;
    reader.says(".sets", "no copy in both")?;
    reader.says(".quorum-sum .fails", "≤")?;
    reader.press("fewer-copies")?;
    reader.says(".sets", "gets the new value")?;
    reader.pick("Nodes down", "2 nodes down")?;
    reader.says("h1", "With 2 copies down, reads fail.")?;
    reader.tab("why")?;
    reader.reveal(".matrix [data-part=quorum-1-1]")?.click()?;
    reader.says("h1", "can miss the last write")?;
    reader.check_access()?;
    reader.check()
}
