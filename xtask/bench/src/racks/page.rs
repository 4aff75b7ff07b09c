//! Measures the page's response time in Chromium when the reader clicks or hovers over a rack or node.

use quorate_tests::webdriver::{self, Page};
use xtask::failure::Outcome;

use crate::{
    figure::Figure,
    goal::Goal,
    page::{no_browser, spread},
    report,
};

/// The cases to measure. Each entry is (description, address, part to click, time budget in milliseconds).
const SHOWN: [(&str, &str, &str, f64); 8] = [
    ("a rack of `three-hundred`", "s=three-hundred", "r5", 16.0),
    ("a rack with 10,000 partitions", "s=rack-blind&parts=10000&compare=none", "r2", 16.0),
    ("a node with 10,000 partitions", "s=rack-blind&parts=10000&compare=none", "n2", 16.0),
    ("a rack of `rack-blind`", "s=rack-blind", "r2", 16.0),
    ("a node of `two-dcs`", "s=two-dcs", "n5", 16.0),
    ("a node of `copysets`", "s=copysets", "n5", 8.0),
    ("a rack of `cassandra-racks`", "s=cassandra-racks", "r2", 8.0),
    ("a node of `kafka-racks`", "s=kafka-racks", "n5", 8.0),
];
const SCRIPT: &str = concat!(include_str!("../../timing.js"), include_str!("../../clicks.js"));
/// The actions to measure. Each entry is (name in `clicks.js`, topic, optional time budget in milliseconds). Only
/// hovering has its own budget, which applies to all cases.
const ACTS: [(&str, &str, Option<f64>); 3] =
    [("off", "switch off", None), ("on", "switch on", None), ("point", "hover", Some(4.0))];

pub(crate) fn report() -> Outcome<String> {
    println!("\nin Chromium, from a click on a rack to its picture");
    Ok(report::publish(&clicks().map_err(|failure| no_browser(&failure))?))
}

fn clicks() -> webdriver::Outcome<Vec<Figure>> {
    let mut figures = Vec::new();
    let page = Page::blank()?;
    for (shown, address, part, most) in SHOWN {
        page.show(&format!("v=1&{address}"))?;
        page.wait("the racks", &format!("document.querySelector('.racks [data-part={part}]')"))?;
        let times = page.js_async(&format!("const NAME = {part:?};\n{SCRIPT}"))?;
        for (act, topic, most_of_act) in ACTS {
            let times = spread(&times[act]);
            // The largest cluster has nothing to hover over.
            if !times.median.is_nan() {
                figures.push(Figure::new(
                    topic,
                    shown,
                    times,
                    Some(Goal::within_ms(most_of_act.unwrap_or(most))),
                ));
            }
        }
    }
    Ok(figures)
}
