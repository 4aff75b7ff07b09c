//! The section of the page that forecasts a year from the reader's own numbers.

use super::{
    Numbers,
    numbers::{LINKS, NEVER},
};
use crate::{
    forecast::ForecastTexts,
    picture::Element,
    tool::tags::{fold, select, table},
};

type Choices = &'static [(&'static str, &'static str)];

pub(crate) const HOW_OFTEN: Choices = &[
    (NEVER, "never"),
    ("1in5", "once in 5 years"),
    ("1", "once a year"),
    ("2", "twice a year"),
    ("12", "every month"),
];
pub(crate) const HOW_LONG: Choices =
    &[("1min", "1 minute"), ("10min", "10 minutes"), ("1h", "1 hour"), ("1d", "1 day")];
const RACKS: Choices = &[("1", "one rack"), ("3", "three racks")];

pub(super) fn fields(numbers: &Numbers) -> Element {
    let Numbers { racks, rack_count, writes, latency: [median, p95, p99], .. } = numbers;
    let link = |(at, (_, control, label)): (usize, (&str, &'static str, &'static str))| {
        row(label, vec![text(control, label, &numbers.round_trips(at)).with("placeholder", "as above")])
    };
    let links = Element::new("ul").with("class", "links").children(LINKS.into_iter().enumerate().map(link));
    Element::new("ul")
        .child(server_failures(numbers))
        .child(row(
            "Each rack fails",
            vec![
                list("year racks", "How often each rack fails", &racks[0], HOW_OFTEN),
                list("year racks-for", "How long a rack is off", &racks[1], HOW_LONG),
            ],
        ))
        .child(row("The three servers are in", vec![list("year rack-count", "Racks", rack_count, RACKS)]))
        .child(row("Writes per second", vec![text("year writes", "Writes per second", writes)]))
        .child(row(
            "Round trip: median, 95%, 99%",
            vec![
                text("year median", "Median round trip", median),
                text("year p95", "95th percentile of round trips", p95),
                text("year p99", "99th percentile of round trips", p99),
            ],
        ))
        .child(Element::new("li").child(fold(
            "Links that differ",
            "Median, 95% and 99% in ms. n1 leads at first.",
            links,
        )))
}

pub(crate) fn server_failures(Numbers { servers, .. }: &Numbers) -> Element {
    row(
        "Each server fails",
        vec![
            list("year servers", "How often each server fails", &servers[0], HOW_OFTEN),
            list("year servers-for", "How long a server is off", &servers[1], HOW_LONG),
        ],
    )
}

pub(crate) fn row(label: impl Into<String>, controls: Vec<Element>) -> Element {
    Element::new("li")
        .child(Element::new("span").with_text(label))
        .child(Element::new("span").children(controls))
}

pub(crate) fn list(control: &'static str, label: &'static str, chosen: &str, choices: Choices) -> Element {
    let known = choices.iter().map(|(value, label)| ((*value).into(), (*label).into()));
    let is_own = !choices.iter().any(|(value, _)| *value == chosen);
    select(control, label, chosen, known.chain(is_own.then(|| (chosen.into(), chosen.into()))))
}

pub(crate) fn text(control: &str, label: &str, value: &str) -> Element {
    Element::new("input")
        .with("data-control", control.to_owned())
        .with("aria-label", label.to_owned())
        .with("value", value.to_owned())
}

/// Shows the forecast. Until there is one, shows a progress message or asks for a failure rate.
pub(super) fn result(year: Option<&ForecastTexts>, numbers: &Numbers) -> Element {
    let status = Element::new("div").with("role", "status");
    let Some(year) = year else {
        let text = if numbers.has_failures() {
            "Simulating failures…"
        } else {
            "Enter how often servers fail. Then you see how many writes you will lose in a year, and for how long nobody can write."
        };
        return status.child(Element::new("p").with_text(text));
    };
    let status = status
        .child(Element::new("h3").with_text(year.headline.title.clone()))
        .child(Element::new("p").with_text(year.headline.second.clone()))
        .children(year.table.iter().map(|data| table(&data.sheet)));
    if year.assumptions.is_empty() {
        return status;
    }
    let sentence = |text: &String| Element::new("li").with_text(text.clone());
    let list = year.assumptions.iter().map(|assumption| sentence(&assumption.sentence));
    status.child(fold("What these numbers rely on", "", Element::new("ul").children(list)))
}
