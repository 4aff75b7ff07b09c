//! How far the search has looked: its progress while it runs, and what it tried if it found nothing.

use super::{
    headline, pairs,
    query::{MAX_FAILURES, Query},
    study::Study,
    words::{self, failures, stories},
};
use crate::{
    picture::Element,
    text::{capital, counted, span},
    tool::tags::{button, tag},
};
use quorate_model::search::{Phase, Report, Tally};

pub(super) fn section(query: &Query, study: &Study) -> Element {
    let report = study.report();
    let section = tag("div", "wrap break-main even");
    if study.refusal.is_some() {
        return section;
    }
    let left = if study.is_searching() {
        progress(study, &report)
    } else {
        Element::new("div")
            .children(tried(study))
            .children(further(query).into_iter().filter(|_| !study.was_cancelled).flatten())
    };
    section.child(left).children(pairs::section(
        &study.question,
        &report,
        headline::untested(study).is_none(),
    ))
}

fn progress(study: &Study, report: &Report) -> Element {
    let bar = Element::new("progress").with("aria-label", "Progress of the search");
    let (bar, text) = match (report.phase, report.levels.last()) {
        (Phase::Exhaustive, Some(level)) => {
            let done = level.tally.total();
            (
                bar.with("max", level.stories.to_string()).with("value", done.to_string()),
                format!("{} of {}", counted(done), stories(level.stories)),
            )
        }
        (Phase::Random, _) => (bar, "Trying some random stories first".into()),
        _ => (bar, "Trying other timings".into()),
    };
    let note = format!(
        "A story is the same run with failures at other moments. They can start every {}.",
        span(study.question.bounds.step_ns)
    );
    Element::new("div")
        .child(bar)
        .child(Element::new("p").with_text(text))
        .child(tag("p", "soft").with_text(note))
}

/// The table of levels, and notes on the stories without a verdict.
pub(super) fn tried(study: &Study) -> Vec<Element> {
    let (report, bounds) = (study.report(), &study.question.bounds);
    let number = |name, text: String| tag(name, "number").with_text(text);
    let row = |name: String, tried: String, tally: Tally| {
        Element::new("tr")
            .child(Element::new("th").with("scope", "row").with_text(name))
            .children([tried, counted(tally.held), counted(tally.violated)].map(|text| number("td", text)))
    };
    let levels = report.levels.iter().enumerate().map(|(count, level)| {
        let when = if count == 0 { String::new() } else { format!(", tried every {}", span(bounds.step_ns)) };
        let of = if level.is_complete() { String::new() } else { format!(" of {}", counted(level.stories)) };
        row(capital(&failures(count)) + &when, counted(level.tally.total()) + &of, level.tally)
    });
    let random = Some(report.random).filter(|tally| tally.total() > 0);
    let random = random.map(|tally| {
        row(
            format!("Extra: up to {}, at random", failures(bounds.random_failures)),
            counted(tally.total()),
            tally,
        )
    });
    let heads = Element::new("tr")
        .child(Element::new("th").with_text("Tried"))
        .children(["Stories", "Passed", "Broke it"].map(|head| number("th", head.into())));
    let table = tag("table", "break-table")
        .child(Element::new("thead").child(heads))
        .child(Element::new("tbody").children(levels).children(random));
    let (tally, property) = (report.tally(), study.question.property);
    let undecided = if words::strands_writes(property, &study.question.base) {
        "left a write only on nodes that are down"
    } else {
        "could not be decided by the check"
    };
    let untested = format!("didn’t test the guarantee, because {}", words::untested(&study.question));
    let notes = [
        (tally.untested, report.random.untested, untested.as_str()),
        (tally.undecided, report.random.undecided, undecided),
        (tally.too_long, report.random.too_long, "ran too long to finish"),
    ];
    let notes = notes.into_iter().filter_map(|(count, extra, what)| {
        let which = match (count, extra) {
            (0, 0) => return None,
            (_, 0) => stories(count),
            (0, _) => format!("{} of the extra stories", counted(extra)),
            _ => format!("{} and {} of the extra ones", stories(count), counted(extra)),
        };
        Some(tag("p", "soft").with_text(format!("Not counted as passed: {which} {what}.")))
    });
    [table].into_iter().chain(notes).collect()
}

fn further(query: &Query) -> Option<[Element; 3]> {
    let deeper = (query.failures < MAX_FAILURES)
        .then(|| Query { failures: query.failures + 1, ..query.clone() }.question());
    let note = deeper.as_ref().map(|deeper| {
        format!(
            "With {}, they start every {}. You can cancel at any time.",
            failures(deeper.bounds.failures),
            span(deeper.bounds.step_ns)
        )
    });
    let deeper =
        deeper.map(|deeper| button("deeper", "", format!("Try {}", failures(deeper.bounds.failures))));
    let kinds = (!query.has_all_kinds).then(|| button("kinds", "", "Try every kind of failure"));
    (deeper.is_some() || kinds.is_some()).then(|| {
        [
            Element::new("h2").with_text("Look further"),
            tag("div", "offers").children(deeper).children(kinds),
            tag("p", "soft").with_text(note.unwrap_or_default()),
        ]
    })
}
