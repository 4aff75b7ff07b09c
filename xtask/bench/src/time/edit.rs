//! A native benchmark of how long the time view takes to redraw after an edit. It covers simulation, layout and SVG output.

use quorate_core::{
    metrics::Spans,
    results::Simulation,
    scenario::{Scenario, parse},
};
use quorate_figures::{
    picture::{Palette, to_svg},
    timeline::{Height, Lane, Options, View, sequence},
};
use xtask::failure::{Failure, Outcome};

use super::SMALL;
use crate::{
    case::Samples,
    page::verdict,
    report::{aligned, digits, row},
    rounds::{Contestant, rounds},
};

/// The time budget per edit, in milliseconds.
const MAX: f64 = 16.0;

/// Runs the benchmark and returns its section of `docs/benchmarks.md`.
pub(crate) fn report() -> Outcome<String> {
    println!("\nfrom an edit to its picture, natively: some seconds");
    let parsed = parse(&SMALL.address());
    if let Some(problem) = parsed.problems.first() {
        return Err(Failure::new(format!("{}: {problem:?}", SMALL.address())));
    }
    let scenario = parsed.scenario;
    let until_ns = scenario.experiment().until_ns();
    let mut rows = vec![
        row(["run", "part that is drawn", "time", "half of all rounds", "goal"]),
        row(["---", "---", "--:", "--:", "---"]),
    ];
    let parts = [("its last 20 ms", until_ns - 20_000_000), ("all of it", 0)];
    let contestants = parts.map(|(shown, from_ns)| {
        Contestant::new(shown, {
            let scenario = &scenario;
            move || draw(scenario, from_ns).len() as u64
        })
    });
    for samples in rounds(1, contestants.into()) {
        rows.push(line(&samples));
    }
    let table = aligned(&rows);
    println!("\n{table}");
    Ok(format!("### From an edit to its picture, natively\n\n{table}\n"))
}

fn line(samples: &Samples) -> Vec<String> {
    let spread = samples.spread();
    let ms = |ns: f64| digits(ns / 1e6);
    let quartiles = format!("{} – {}", ms(spread.lower_quartile), ms(spread.upper_quartile));
    let median = format!("{} ms", ms(spread.median));
    row([SMALL.what, &samples.name, &median, &quartiles, &verdict(spread.median / 1e6, MAX)])
}

/// Draws a 1,000-pixel-high section of a run, starting at `from_ns`.
fn draw(scenario: &Scenario, from_ns: u64) -> String {
    let Ok(simulation) = Simulation::new(scenario, 0) else { return String::new() };
    let spans = Spans::new(simulation.trace());
    let lane = Lane::new(("Semi".into(), String::new()), simulation.trace(), &spans);
    let view = View { from_ns, to_ns: scenario.experiment().until_ns(), height: Height::Axis(1_000.0) };
    to_svg(&sequence(&[lane], view, &Options::default(), 744.0), Palette::Light)
}
