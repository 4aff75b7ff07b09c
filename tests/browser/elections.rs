//! The "Elections", "Many groups" and "Clocks" views.

use quorate_tests::webdriver::Outcome;

use crate::reader::Reader;

fn mark(label: &str) -> String {
    format!(".board [aria-label^=\"{label}\"]")
}

#[test]
fn a_reader_crashes_the_leader_by_keyboard_and_sees_another_one_win() -> Outcome {
    let reader = Reader::open("v=1&s=first-election")?;
    reader.says("h1", "S2 asked first")?;
    reader.check_access()?;
    reader.focus_on(&mark("S2 at 250"))?;
    reader.keys("{Enter}")?;
    reader.says(".menu", "leader, term 1")?;
    reader.js(
        "[...document.querySelectorAll('.menu button')].find(it => it.textContent === 'Crash S2').click()",
    )?;
    reader.says("h1", "S2 crashed, and")?;
    reader.check()
}

#[test]
fn dragging_a_tab_shows_the_logs_at_another_time_and_is_one_undo_step() -> Outcome {
    let reader = Reader::blank()?;
    reader.size(1_280, 1_100)?;
    reader.follow("v=1&s=raft")?;
    reader.says(".board", "Logs just before the network heals")?;
    let centre = reader.js(&format!(
        "const box = document.querySelector('{}').getBoundingClientRect(); return [box.x + 20, box.y + 10].map(Math.round)",
        mark("The logs at 849")
    ))?;
    let [x, y] = [0, 1].map(|at| centre[at].as_i64().unwrap_or(0) as i32);
    reader.drag((x, y), (x, y - 275))?;
    reader.says(".board", "Logs at that time")?;
    reader.wait("the address", "/then=3[45]0ms/.test(location.hash) && !document.querySelector('.menu')")?;
    reader.press("undo")?;
    reader.says(".board", "Logs just before the network heals")?;
    reader.check()
}

#[test]
fn groups_and_clocks_answer_their_suggestions() -> Outcome {
    let reader = Reader::open("v=1&s=many-groups")?;
    for example in ["many-groups", "broken-bound"] {
        reader.follow_here(&format!("v=1&s={example}"))?;
        reader.shows_example(example)?;
        reader.find(".board svg")?;
        let before = reader.find("h1")?.text()?;
        reader.find(".try button")?.click()?;
        reader.wait("a new headline", &format!("document.querySelector('h1').innerText !== {before:?}"))?;
    }
    reader.check()
}
