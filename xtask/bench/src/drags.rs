//! Measures one step of a drag in Chromium, in every example that has something to drag.

use std::collections::BTreeMap;

use quorate_core::scenario::preset;
use quorate_figures::catalog;
use quorate_tests::webdriver::{self, Page};
use xtask::failure::Outcome;

use crate::{
    case::Spread,
    page::{browser, milliseconds, no_browser, verdict},
    report::{aligned, row},
};

/// The time budget for a step, in milliseconds.
const MAX: f64 = 16.0;
const DRAG: &str =
    concat!(include_str!("../timing.js"), include_str!("../drags.js"), "return dragSteps(painted, MEASURE);");

/// Runs the benchmark and returns its section of `docs/benchmarks.md`.
pub(crate) fn report() -> Outcome<String> {
    println!("\nin Chromium, one step of a drag: about a minute");
    let (browser, table) = steps().map_err(|failure| no_browser(&failure))?;
    println!("\n{table}");
    Ok(format!("### In {browser}: one step of a drag\n\n{table}\n"))
}

fn steps() -> webdriver::Outcome<(String, String)> {
    let page = Page::open("")?;
    page.size(1280, 800)?;
    let mut views: BTreeMap<&str, Vec<(f64, &str)>> = BTreeMap::new();
    for example in preset::all() {
        page.js(&format!("location.hash = 'v=1&s={}'", example.id))?;
        page.settle()?;
        page.wait(example.id, "!document.querySelector('[aria-busy=true], .working')")?;
        let times = page.js_async(DRAG)?;
        let times: Vec<f64> =
            times.as_array().into_iter().flatten().map(|time| time.as_f64().unwrap_or(f64::NAN)).collect();
        if let Some(view) = catalog::shown_entries(&example.scenario()).next().filter(|_| !times.is_empty()) {
            views.entry(view.title).or_default().push((Spread::of(times).median, example.id));
        }
    }
    let mut rows = vec![
        row([
            "view",
            "examples",
            "median example",
            "slowest example",
            "its step",
            "goal",
            "examples over the goal",
        ]),
        row(["---", "--:", "--:", "---", "--:", "---", "--:"]),
    ];
    for (view, mut examples) in views {
        examples.sort_by(|a, b| a.0.total_cmp(&b.0));
        let (count, over) = (examples.len(), examples.iter().filter(|(time, _)| *time > MAX).count());
        let ((median, _), (most, slowest)) = (examples[count / 2], examples[count - 1]);
        let cells = [
            count.to_string(),
            milliseconds(median),
            milliseconds(most),
            verdict(most, MAX),
            over.to_string(),
        ];
        rows.push(row([view, &cells[0], &cells[1], slowest, &cells[2], &cells[3], &cells[4]]));
    }
    Ok((browser(&page)?, aligned(&rows)))
}
