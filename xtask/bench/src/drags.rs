//! Measures one step of a drag in Chromium, in every example that has something to drag.

use quorate_core::scenario::preset;
use quorate_tests::webdriver::{self, Page};
use xtask::failure::Outcome;

use crate::{
    figure::Figure,
    goal::Goal,
    page::{no_browser, spread},
    report,
};

const GOAL: Goal = Goal::within_ms(16.0);
const DRAG: &str =
    concat!(include_str!("../timing.js"), include_str!("../drags.js"), "return dragSteps(painted, MEASURE);");

pub(crate) fn report() -> Outcome<String> {
    println!("\nin Chromium, one step of a drag: about a minute");
    Ok(report::publish(&steps().map_err(|failure| no_browser(&failure))?))
}

fn steps() -> webdriver::Outcome<Vec<Figure>> {
    let page = Page::open("")?;
    page.size(1280, 800)?;
    let mut figures = Vec::new();
    for example in preset::all() {
        page.js(&format!("location.hash = 'v=1&s={}'", example.id))?;
        page.settle()?;
        page.wait(example.id, "!document.querySelector('[aria-busy=true], .working')")?;
        let times = page.js_async(DRAG)?;
        let times = spread(&times);
        if !times.median.is_nan() {
            figures.push(Figure::new("one step of a drag", &format!("`{}`", example.id), times, Some(GOAL)));
        }
    }
    Ok(figures)
}
