//! After a panic, the page shows a message and continues from the last scenario that worked.

use quorate_tests::webdriver::Outcome;

use crate::reader::Reader;

/// A script that clicks a button while the browser refuses to create the next SVG element. Yew then panics, as it would if the
/// browser ran out of memory.
pub(crate) fn click_and_panic(button: &str) -> String {
    format!(
        "const create = Document.prototype.createElementNS; \
         Document.prototype.createElementNS = () => {{ \
           Document.prototype.createElementNS = create; throw new Error('refused by the test'); }}; \
         {button}.click()"
    )
}

const ADD: &str = "document.querySelector('.actions button')";

#[test]
fn after_a_panic_the_page_explains_and_continues() -> Outcome {
    let reader = Reader::open("v=1&s=quarter")?;
    reader.act("Add")?;
    reader.says("h1", "E joined")?;
    let address = reader.address()?;
    for next in ["F joined", "G joined"] {
        reader.js(&click_and_panic(ADD))?;
        reader.says(".lost", "restarted with the last version that worked")?;
        reader.says(".lost", "refused by the test")?;
        reader.says(".lost", "#v=1&s=quarter")?;
        reader.rest()?;
        let count = |selector| reader.js(&format!("return document.querySelectorAll('{selector}').length"));
        assert_eq!((count(".lost")?, count(".page")?), (1.into(), 1.into()));
        reader.act("Add")?;
        reader.says("h1", next)?;
    }
    assert_eq!(reader.address()?, address.replace("nodes=5&nodes0=4", "nodes=7&nodes0=6"));
    reader.check_access()?;
    reader.find(".lost button")?.click()?;
    reader.wait("the note to close", "!document.querySelector('.lost')")?;
    // The console shows the panic, but no content security policy violation.
    let console = reader.console()?;
    assert!(!console.iter().any(|line| line.contains("Content Security Policy")), "{console:?}");
    Ok(())
}

#[test]
fn repeated_panics_reset_the_page_to_the_first_example() -> Outcome {
    let reader = Reader::open("v=1&s=twelve")?;
    for _ in 0..4 {
        reader.js(&click_and_panic(ADD))?;
        reader.wait("the note about the panic", "document.querySelector('.lost')")?;
        reader.rest()?;
        reader.find(".lost button")?.click()?;
    }
    reader.says("h1", "lost an acknowledged write")?;
    reader.press("why")?;
    reader.says(".causes", "split")
}
