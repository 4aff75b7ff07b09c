//! Measures how long the page takes to redraw after an edit, in Chromium.

use quorate_tests::webdriver::{self, Page};
use xtask::failure::{Failure, Outcome};

use crate::{
    case::Spread,
    report::{aligned, digits, row},
};

const PRESETS: [&str; 3] = ["ring", "cassandra-256", "thousand"];
/// The edits to measure. Each entry is (name in `edits.js`, whether the edit rehashes all tokens).
const EDITS: [(&str, bool); 3] = [("remove a node", false), ("add a node", false), ("another hash", true)];

/// Runs the benchmark and returns its section of `docs/benchmarks.md`.
pub(crate) fn report() -> Outcome<String> {
    println!("\nin Chromium, from an edit to its picture: about a minute");
    let (browser, edits) = edits().map_err(|failure| no_browser(&failure))?;
    println!("\n{edits}");
    Ok(format!("### In {browser}: from an edit to its picture\n\n{edits}\n"))
}

/// Wraps a browser error with advice on how to fix it.
pub(crate) fn no_browser(failure: &webdriver::Failure) -> Failure {
    Failure::new(format!("{failure:?}")).or_next("run `cargo xtask setup`, which brings Chromium or says how")
}

/// Times the edits. Returns the browser's name and version, and a table of results.
fn edits() -> webdriver::Outcome<(String, String)> {
    let mut rows = vec![
        row([
            "example",
            "edit",
            "our work",
            "half of all edits",
            "goal",
            "until it is drawn",
            "half of all edits",
        ]),
        row(["---", "---", "--:", "--:", "---", "--:", "--:"]),
    ];
    let page = Page::blank()?;
    for preset in PRESETS {
        page.show(&format!("v=1&s={preset}"))?;
        page.wait("the page's controls", "document.querySelector('.actions button')")?;
        let times = page.js_async(concat!(include_str!("../timing.js"), include_str!("../edits.js")))?;
        for (edit, is_anew) in EDITS {
            let column = |column: usize| {
                let times = times[edit].as_array().into_iter().flatten();
                Spread::of(times.filter_map(|pair| pair[column].as_f64()).collect())
            };
            let (work, frame) = (column(0), column(1));
            rows.push(row([
                preset,
                edit,
                &milliseconds(work.median),
                &quartiles(work),
                &verdict(work.median, most(preset, is_anew)),
                &milliseconds(frame.median),
                &quartiles(frame),
            ]));
        }
    }
    Ok((browser(&page)?, aligned(&rows)))
}

/// The browser's name and version.
pub(crate) fn browser(page: &Page) -> webdriver::Outcome<String> {
    let agent = page.js("return navigator.userAgent")?;
    let agent = agent.as_str().unwrap_or_default();
    let version = agent.split_whitespace().find_map(|word| word.split_once("Chrome/")).map_or("", |(_, v)| v);
    Ok(format!("Chromium {version}"))
}

/// The time budget for an edit in this example, in milliseconds. `is_anew` means that all tokens are rehashed.
fn most(preset: &str, is_anew: bool) -> f64 {
    match (preset, is_anew) {
        ("thousand", true) => 150.0,
        ("thousand", false) => 16.0,
        _ => 8.0,
    }
}

pub(crate) fn verdict(value: f64, most: f64) -> String {
    if value <= most { format!("≤ {most} met") } else { format!("≤ {most} **missed**") }
}

pub(crate) fn milliseconds(value: f64) -> String {
    format!("{} ms", digits(value))
}

pub(crate) fn quartiles(spread: Spread) -> String {
    format!("{} – {}", digits(spread.lower_quartile), digits(spread.upper_quartile))
}
