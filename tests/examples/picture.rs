//! Takes the README's picture: `picture <folder of the site> <file.png>`. `cargo xtask picture` runs this.
//!
//! It writes the file only once the window shows all that the README says about the picture.

use std::path::Path;

use quorate_tests::webdriver::{Failure, Outcome, Page, Theme};
use xtask::serve::server::Site;

const ADDRESS: &str = "v=1&s=crash-modes";
const WIDTH: u32 = 1280;
const HEIGHT: u32 = 800;

/// The picture must show these. Each has a description, a CSS selector, and a regular expression for the element's text.
const EXPECTED: [(&str, &str, &str); 4] = [
    ("the figure with the crash", "svg.sequence text", "crash"),
    ("the lost write in the figure", "svg.sequence text", "x=3 is lost"),
    ("the headline", "h1", "Asynchronous replication lost"),
    ("the cause", "ol.causes li", "crash"),
];

fn main() -> Outcome {
    let words: Vec<String> = std::env::args().skip(1).collect();
    let [folder, file] = &words[..] else {
        return Err(Failure::new("usage: picture <folder of the site> <file.png>"));
    };
    let server = Site::new(folder).serve(0)?;
    let page = Page::blank()?;
    page.size(WIDTH, HEIGHT)?;
    page.prefers(Theme::Light, true)?;
    page.go(&format!("{}play/#{ADDRESS}", server.url()))?;
    for (what, selector, text) in EXPECTED {
        page.wait(what, &is_in_window(selector, text))?;
    }
    page.settle()?;
    page.check()?;
    page.screenshot(Path::new(file))
}

/// A JavaScript condition: the started playground has such an element, and the window shows it above the player.
fn is_in_window(selector: &str, text: &str) -> String {
    format!(
        "[...document.querySelectorAll('#app:not([aria-busy]) {selector}')].some(it => \
         /{text}/.test(it.textContent) && it.checkVisibility() && \
         it.getBoundingClientRect().bottom < document.querySelector('.dock').getBoundingClientRect().top)"
    )
}
