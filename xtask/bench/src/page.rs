//! Measures how long the page takes to redraw after an edit, in Chromium.

use quorate_tests::webdriver::{self, Page};
use serde_json::Value;
use xtask::failure::{Failure, Outcome};

use crate::{case::Spread, figure::Figure, goal::Goal, report};

const PRESETS: [&str; 3] = ["ring", "cassandra-256", "thousand"];
/// The edits to measure. Each entry is (name in `edits.js`, whether the edit rehashes all tokens).
const EDITS: [(&str, bool); 3] = [("remove a node", false), ("add a node", false), ("another hash", true)];

pub(crate) fn report() -> Outcome<String> {
    println!("\nin Chromium, from an edit of a ring to its picture");
    Ok(report::publish(&edits().map_err(|failure| no_browser(&failure))?))
}

/// Wraps a browser error with advice on how to fix it.
pub(crate) fn no_browser(failure: &webdriver::Failure) -> Failure {
    Failure::new(format!("{failure:?}")).or_next("run `cargo xtask setup`, which brings Chromium or says how")
}

fn edits() -> webdriver::Outcome<Vec<Figure>> {
    let mut figures = Vec::new();
    let page = Page::blank()?;
    for preset in PRESETS {
        page.show(&format!("v=1&s={preset}"))?;
        page.wait("the page's controls", "document.querySelector('.actions button')")?;
        let times = page.js_async(concat!(include_str!("../timing.js"), include_str!("../edits.js")))?;
        for (edit, rehashes) in EDITS {
            figures.push(Figure::new(
                edit,
                &format!("`{preset}`"),
                spread(&times[edit]),
                Some(goal(preset, rehashes)),
            ));
        }
    }
    Ok(figures)
}

/// Summarizes a script's list of milliseconds, as nanoseconds.
pub(crate) fn spread(times: &Value) -> Spread {
    let times = times.as_array().into_iter().flatten().filter_map(Value::as_f64);
    Spread::of(times.map(|milliseconds| milliseconds * 1e6).collect())
}

/// The browser's name and version.
pub(crate) fn browser(page: &Page) -> webdriver::Outcome<String> {
    let agent = page.js("return navigator.userAgent")?;
    let agent = agent.as_str().unwrap_or_default();
    let version = agent.split_whitespace().find_map(|word| word.split_once("Chrome/")).map_or("", |(_, v)| v);
    Ok(format!("Chromium {version}"))
}

fn goal(preset: &str, rehashes: bool) -> Goal {
    Goal::within_ms(match (preset, rehashes) {
        ("thousand", true) => 150.0,
        ("thousand", false) => 16.0,
        _ => 8.0,
    })
}
