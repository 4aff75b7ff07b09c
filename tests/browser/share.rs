//! The share dialog. Its code snippets must work as pasted.

use quorate_tests::webdriver::{Outcome, Theme};
use serde_json::json;

use crate::{
    link::allow_clipboard,
    post::Post,
    reader::{Reader, link},
};

/// True once the preview has drawn its figure.
const PREVIEW: &str = "document.querySelector('.preview quorate-sim')?.shadowRoot?.querySelector('svg')";

/// Presses a copy button and returns the copied text.
fn copied(reader: &Reader, name: &str) -> Outcome<String> {
    reader.press(name)?;
    reader.says(&format!("[name={name}]"), "Copied")?;
    let text = reader.evaluate("navigator.clipboard.readText()")?;
    Ok(text.as_str().unwrap_or_default().to_owned())
}

#[test]
fn the_code_works_as_pasted_and_has_the_height_of_the_figure() -> Outcome {
    let reader = Reader::open("v=1&s=crash-modes")?;
    allow_clipboard(&reader)?;
    reader.press("share")?;
    reader.wait("the preview", PREVIEW)?;
    reader.find("[name=title]")?.type_keys("A <lost> write")?;
    reader.choose("host-theme", "dark")?;
    reader.settle()?;
    reader.check_access()?;
    let element = copied(&reader, "copy-code")?;
    let post = Post::raw(
        None,
        &format!(
            "<!doctype html><html lang=en><meta name=viewport content='width=device-width'><title>Post</title>\
             <link rel=icon href='data:,'><main><h1>Post</h1>{element}<p>After.</p></main>"
        ),
    )?;
    post.wait_for("ready", 1)?;
    post.page.settle()?;
    let seen = "const figure = document.querySelector('quorate-sim'); return [figure.shadowRoot.querySelector('h2').textContent, \
         figure.offsetWidth, figure.offsetHeight - parseInt(getComputedStyle(figure).minHeight), figure.dataset.theme]";
    assert_eq!(post.page.js(seen)?, json!(["A <lost> write", 640, 0, "dark"]));
    post.page.check()?;
    for width in [1280, 412, 390, 360, 320] {
        post.check_stays_still(width, 1)?;
    }
    reader.press("frame")?;
    let frame = copied(&reader, "copy-code")?;
    assert!(frame.contains("<iframe src=") && frame.contains("max-width: 640px"), "{frame}");
    reader.check()
}

#[test]
fn a_link_to_a_timeline_can_start_at_this_moment() -> Outcome {
    let reader = Reader::open("v=1&s=crash-modes&at=30ms")?;
    allow_clipboard(&reader)?;
    reader.keys("s")?;
    reader.wait("the dialog", "document.querySelector('dialog[open]')")?;
    assert_eq!(copied(&reader, "copy")?, link("v=1&s=crash-modes&at=30ms")?);
    reader.find("[name=moment]")?.click()?;
    reader.settle()?;
    assert!(!copied(&reader, "copy")?.contains("at=30ms"));
    assert!(copied(&reader, "copy-markdown")?.starts_with("[!["));
    reader.keys("{Escape}")?;
    reader.wait("the dialog to close", "!document.querySelector('.share')")?;
    assert_eq!(reader.focus()?, "share", "the focus comes back");
    reader.check()
}

#[test]
fn pictures_are_downloaded_as_svg_and_png() -> Outcome {
    let reader = Reader::open("v=1&s=quarter")?;
    reader.js(
        "window.downloads = []; HTMLAnchorElement.prototype.click = function () { downloads.push([this.download, this.href.slice(0, 15)]) }",
    )?;
    reader.press("share")?;
    assert_eq!(
        reader.js("return document.querySelectorAll('[name=moment]').length")?,
        0,
        "a ring has no time"
    );
    reader.press("save-svg")?;
    reader.press("save-png")?;
    reader.wait("the PNG", "downloads.length === 2")?;
    let downloads =
        reader.js("return downloads.map(([name, url]) => [name, url.startsWith('data:image/png')])")?;
    assert_eq!(downloads, json!([["quorate-quarter.svg", false], ["quorate-quarter.png", true]]));
    reader.check()
}

#[test]
fn the_dialog_fills_a_phone() -> Outcome {
    let reader = Reader::open("v=1&s=crash-modes")?;
    reader.prefers(Theme::Dark, true)?;
    for width in [320, 390] {
        reader.width(width)?;
        reader.press("share")?;
        reader.wait("the dialog", "document.querySelector('.share[open]')")?;
        reader.settle()?;
        reader.check()?;
        reader.check_access()?;
        reader.keys("{Escape}")?;
        reader.wait("the dialog to close", "!document.querySelector('.share')")?;
        assert_eq!(reader.focus()?, "share");
    }
    Ok(())
}

#[test]
fn phones_send_the_link_with_their_share_sheet() -> Outcome {
    let reader = Reader::open("v=1&s=quarter")?;
    reader.cdp("Emulation.setTouchEmulationEnabled", &json!({ "enabled": true, "maxTouchPoints": 1 }))?;
    reader.js("navigator.share = async (data) => { window.sent = data }")?;
    reader.press("share")?;
    reader.press("send")?;
    assert_eq!(reader.js("return sent.url")?, link("v=1&s=quarter")?);
    reader.check()
}
