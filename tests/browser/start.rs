//! Tests the playground before its WebAssembly has loaded.

use quorate_tests::webdriver::Outcome;
use serde_json::json;

use crate::reader::Reader;

/// A script that holds the program back until the test calls `go()`.
pub(crate) const HOLD: &str = "const get = fetch; fetch = async (...all) => { await new Promise(go => { window.go = go; }); fetch = get; return get(...all); }";

#[test]
fn the_page_has_its_opening_still_before_the_program() -> Outcome {
    let reader = Reader::blank()?;
    let words = "return [...document.querySelectorAll('h1, .second, .sentence .word > span, .subtitle, .cues .tag')].map(it => it.textContent)";
    reader.cdp("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": HOLD }))?;
    reader.show("")?;
    reader.wait("the program to ask for its files", "window.go")?;
    reader.says("#app[aria-busy] .on-stage", "Oslo")?;
    let before = reader.js(words)?;
    reader.js("go()")?;
    reader.rest()?;
    assert_eq!(reader.js(words)?, before);
    reader.check()
}

#[test]
fn a_press_before_the_program_is_there_is_not_lost() -> Outcome {
    let reader = Reader::blank()?;
    reader.cdp("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": HOLD }))?;
    reader.show("")?;
    reader.find("#app[aria-busy] [name=why]")?.click()?;
    reader.wait("the program to ask for its files", "window.go")?;
    reader.js("go()")?;
    reader.says(".drawer .causes", "split")
}
