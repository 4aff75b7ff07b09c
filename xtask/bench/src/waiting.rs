//! Measures how long a reader on a slow line waits, and how much they download. `waiting.mjs` drives the browser.

use xtask::failure::{Failure, Outcome};
use xtask::run::Run;
use xtask::{dist, root, size, tools};

use crate::report::{aligned, digits, row};

/// Runs the benchmark and returns its table for `docs/benchmarks.md`.
pub(crate) fn report() -> Outcome<String> {
    println!("\nin Chromium, on a slow line");
    let chrome =
        tools::chrome().ok_or_else(|| Failure::new("no Chromium").or_next("run `cargo xtask setup`"))?;
    let printed = Run::new("node", [root().join("xtask/bench/waiting.mjs"), dist(), chrome]).output()?;
    let mut rows = vec![row(["what", "measured", "goal"]), row(["---", "--:", "---"])];
    for line in printed.lines() {
        rows.push(wait(line).ok_or_else(|| Failure::new(format!("the script printed {line:?}")))?);
    }
    for (what, bytes, goal) in size::with_goals()? {
        rows.push(judged(what, bytes as f64 / 1e3, goal as f64 / 1e3, "KB"));
    }
    let table = aligned(&rows);
    println!("\n{table}");
    Ok(table)
}

fn wait(line: &str) -> Option<Vec<String>> {
    let [what, value, goal, unit] = line.split('\t').collect::<Vec<_>>()[..] else { return None };
    Some(judged(what, value.parse().ok()?, goal.parse().ok()?, unit))
}

fn judged(what: &str, value: f64, goal: f64, unit: &str) -> Vec<String> {
    let verdict = if value <= goal { "met" } else { "**missed**" };
    row([what, &format!("{} {unit}", digits(value)), &format!("≤ {goal} {unit} {verdict}")])
}
