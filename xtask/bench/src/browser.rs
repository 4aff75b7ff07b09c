//! Compares the page's downloads, waits and drags with those of an earlier release. `page.mjs` drives the browser.

use quorate_tests::webdriver::{self, Page};
use xtask::failure::{Failure, Outcome};
use xtask::run::Run;
use xtask::{bench, dist, root, tools};

use crate::node;
use crate::report::{aligned, digits, row};

/// Runs the benchmark and returns its table for `docs/benchmarks.md`.
pub(crate) fn report() -> Outcome<String> {
    let (earlier, script) = (bench::earlier_site()?, root().join("xtask/bench/page.mjs"));
    node::packages()?;
    println!("\nin Chromium, compared with version 1.1 and with Mermaid: about five minutes");
    let chrome =
        tools::chrome().ok_or_else(|| Failure::new("no Chromium").or_next("run `cargo xtask setup`"))?;
    let mut rows =
        vec![row(["what", "1.1", "now", "ratio", "goal"]), row(["---", "--:", "--:", "--:", "---"])];
    for line in Run::new("node", [script, dist(), earlier, chrome]).output()?.lines() {
        rows.push(judged(line).ok_or_else(|| Failure::new(format!("the script printed {line:?}")))?);
    }
    let table = aligned(&rows);
    println!("\n{table}");
    Ok(table)
}

fn judged(line: &str) -> Option<Vec<String>> {
    let [what, unit, earlier, now, goal] = line.split('\t').collect::<Vec<_>>()[..] else { return None };
    let (earlier, now): (f64, f64) = (earlier.parse().ok()?, now.parse().ok()?);
    let amount = |value: f64| format!("{} {unit}", digits(value));
    let verdict =
        |goal: f64| format!("≤ {} {}", amount(goal), if now <= goal { "met" } else { "**missed**" });
    let goal = goal.parse().map(verdict).unwrap_or_default();
    let [earlier, ratio] = if earlier.is_nan() {
        Default::default()
    } else {
        [amount(earlier), format!("{:.2}", now / earlier)]
    };
    Some(row([what, &earlier, &amount(now), &ratio, &goal]))
}

/// Wraps a browser error with advice on how to fix it.
pub(crate) fn no_browser(failure: &webdriver::Failure) -> Failure {
    Failure::new(format!("{failure:?}")).or_next("run `cargo xtask setup`, which brings Chromium or says how")
}

/// The browser's name and version.
pub(crate) fn browser(page: &Page) -> webdriver::Outcome<String> {
    let agent = page.js("return navigator.userAgent")?;
    let agent = agent.as_str().unwrap_or_default();
    let version = agent.split_whitespace().find_map(|word| word.split_once("Chrome/")).map_or("", |(_, v)| v);
    Ok(format!("Chromium {version}"))
}
