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
    figure::Figure,
    goal::Goal,
    report,
    rounds::{Contestant, rounds},
};

const GOAL: Goal = Goal::within_ms(16.0);

pub(crate) fn report() -> Outcome<String> {
    println!("\nfrom an edit to its picture, natively");
    let parsed = parse(&SMALL.address());
    if let Some(problem) = parsed.problems.first() {
        return Err(Failure::new(format!("{}: {problem:?}", SMALL.address())));
    }
    let scenario = parsed.scenario;
    let until_ns = scenario.experiment().until_ns();
    let parts = [("the last 20 ms", until_ns - 20_000_000), ("all", 0)];
    let contestants = parts.map(|(shown, from_ns)| {
        Contestant::new(shown, {
            let scenario = &scenario;
            move || draw(scenario, from_ns).len() as u64
        })
    });
    let figure = |samples: &Samples| {
        Figure::new(
            "timeline natively",
            &format!("{} of {}", samples.name, SMALL.what),
            samples.spread(),
            Some(GOAL),
        )
    };
    Ok(report::publish(&rounds(1, contestants.into()).iter().map(figure).collect::<Vec<_>>()))
}

/// Draws a 1,000-pixel-high section of a run, starting at `from_ns`.
fn draw(scenario: &Scenario, from_ns: u64) -> String {
    let Ok(simulation) = Simulation::new(scenario, 0) else { return String::new() };
    let spans = Spans::new(simulation.trace());
    let lane = Lane::new(("Semi".into(), String::new()), simulation.trace(), &spans);
    let view = View { from_ns, to_ns: scenario.experiment().until_ns(), height: Height::Axis(1_000.0) };
    to_svg(&sequence(&[lane], view, &Options::default(), 744.0), Palette::Light)
}
