//! Tests the playground before its WebAssembly has loaded.

use quorate_test_kit::golden;
use quorate_tests::webdriver::Outcome;
use serde_json::json;

use crate::reader::Reader;

/// A script that captures the app's first render as static HTML.
const DRAWN: &str = "
    const page = document.querySelector('.page');
    for (const input of page.querySelectorAll('input')) {
        input.setAttribute('value', input.value);
        input.toggleAttribute('checked', input.checked);
    }
    // Break lines inside tags, where they add no whitespace to the page.
    return page.outerHTML.replaceAll('><', '\\n><')";

#[test]
fn the_page_has_from_the_start_what_the_program_draws() -> Outcome {
    let reader = Reader::blank()?;
    // Block the glossary. It loads later and underlines terms, which would end up in the capture on a slow machine.
    reader.cdp("Network.enable", &json!({}))?;
    reader.cdp("Network.setBlockedURLs", &json!({ "urls": ["*/glossary.txt"] }))?;
    reader.follow("")?;
    let drawn = reader.js(DRAWN)?;
    golden("../../site/templates/playground.html", drawn.as_str().unwrap_or_default());
    Ok(())
}

#[test]
fn a_press_before_the_program_is_there_is_not_lost() -> Outcome {
    let reader = Reader::blank()?;
    // Delay loading the program until the test has pressed a button.
    let hold = "const get = fetch; fetch = async (...all) => { await new Promise(go => { window.go = go; }); fetch = get; return get(...all); }";
    reader.cdp("Page.addScriptToEvaluateOnNewDocument", &json!({ "source": hold }))?;
    reader.show("")?;
    reader.find("#app[aria-busy] .actions button")?.click()?;
    reader.wait("the program to ask for its files", "window.go")?;
    reader.js("go()")?;
    reader.says("h1", "E joined")
}
