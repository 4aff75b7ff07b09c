//! "What would have prevented it?": settings that were tried on the story, and then on all other stories.

use super::{
    advice,
    fairness::stops_failover,
    replay::Replay,
    study::{Cure, Study},
    words::{self, failures},
};
use crate::{
    picture::Element,
    text::counted,
    timeline::text::span,
    tool::tags::{button, tag},
};
use quorate_core::search::{Change, Price, Report};

pub(super) fn chosen(study: &Study, index: usize) -> Option<&Cure> {
    let cures = study.cures.as_ref()?;
    cures.get(index).or(cures.first())
}

/// The settings are always tried on the story that the search found. `shows_other` is true while the page shows another timing.
pub(super) fn section(study: &Study, index: usize, shows_other: bool) -> Element {
    let Some(found) = &study.found else { return Element::new("section") };
    let text = |text: &str| Element::new("div").child(Element::new("p").with_text(text));
    let content = match (chosen(study, index), &study.cures) {
        (Some(cure), _) => vec![choices(study, found, cure, shows_other), picture(found, cure, shows_other)],
        (None, None) if study.is_busy() => vec![text("Trying other settings…")],
        (None, None) => vec![text("You stopped before other settings were tried.")],
        (None, Some(_)) if study.tries_pairs => {
            vec![text("Quorate found no pair of settings either.")]
        }
        (None, Some(_)) => vec![
            text("Quorate found no single setting that prevents this and still answers the usual requests.")
                .child(button("pairs", "", "Try two")),
        ],
    };
    let title = if shows_other {
        "What would have prevented the original story?"
    } else {
        "What would have prevented it?"
    };
    tag("section", "break-cures")
        .child(tag("h2", "wrap").with_text(title))
        .children(shows_other.then(|| original(study, found)))
        .child(tag("div", "wrap break-main").children(content))
}

/// Says which story the section is about, and leads back to it.
fn original(study: &Study, found: &Replay) -> Element {
    let report = study.report();
    let failures = report.story.iter().flat_map(|story| &story.failures);
    let failures: Vec<String> = failures
        .map(|timed| format!("At {}, {}.", span(timed.at_ns), timed.failure.text(found.scenario.now())))
        .collect();
    let text = format!(
        "You chose another timing above. This part is still about the story that Quorate found. {}",
        failures.join(" ")
    );
    tag("div", "wrap original").child(Element::new("p").with_text(text)).child(button(
        "original",
        "",
        "Show the original story",
    ))
}

fn setting(changes: &[Change]) -> Element {
    let names = |name: fn(&str, &str) -> String| {
        changes.iter().map(|change| name(change.key, &change.value)).collect::<Vec<_>>().join(". ")
    };
    Element::new("span")
        .with_text(names(advice::name) + " ")
        .child(tag("span", "soft").with_text(names(advice::technical_name)))
}

fn choices(study: &Study, found: &Replay, chosen: &Cure, shows_other: bool) -> Element {
    let heads =
        ["Setting", if shows_other { "Original story" } else { "This story" }, "All stories", "Price"];
    let row = |(index, cure): (usize, &Cure)| {
        let radio = Element::new("input")
            .with("type", "radio")
            .with("name", "cure")
            .with("data-control", "cure")
            .with("value", index.to_string());
        let radio = if std::ptr::eq(cure, chosen) { radio.with("checked", "") } else { radio };
        let name = Element::new("label").child(radio).child(setting(&cure.remedy.changes));
        let (own, new) = (study.price.unwrap_or(cure.remedy.price), cure.remedy.price);
        let cells = [
            ("", outcome(own, new, stops_failover(found, &cure.replay)).into()),
            others(cure, study.is_busy()),
            ("", price(own, new, stops_failover(found, &cure.replay))),
        ];
        let cell = |(head, (class, text)): (&&'static str, (&'static str, String))| {
            tag("td", class).with("data-head", *head).with_text(text)
        };
        Element::new("tr")
            .child(Element::new("th").with("scope", "row").child(name))
            .children(heads[1..].iter().zip(cells).map(cell))
    };
    let heads = heads.map(|head| Element::new("th").with("scope", "col").with_text(head));
    let table = tag("table", "break-table")
        .child(Element::new("thead").child(Element::new("tr").children(heads)))
        .child(Element::new("tbody").children(study.cures.iter().flatten().enumerate().map(row)));
    let note = format!(
        "“All stories” repeats the search with the setting, up to {}. A story is not counted if {}, because then it tests nothing. The price comes from a run of only {}, so it may be higher in a real system.",
        failures(study.question.bounds.failures),
        words::untested(study.question.property),
        span(study.question.base.experiment().until_ns())
    );
    let offers = tag("div", "offers")
        .child(button("apply", "", if study.tries_pairs { "Use these settings" } else { "Use this setting" }))
        .child(Element::new("a").with("href", chosen.replay.link()).with_text("Play the story with it"));
    Element::new("div").child(table).child(tag("p", "soft").with_text(note)).child(offers)
}

fn picture(found: &Replay, cure: &Cure, shows_other: bool) -> Element {
    let title =
        if shows_other { "The original story with this setting" } else { "The story with this setting" };
    Element::new("div").child(Element::new("h3").with_text(title)).child(cure.replay.picture(
        found.window(),
        (428.0, 260.0),
        &[],
    ))
}

/// A story only gets a tick if the setting didn't take away the request or the failover that went wrong.
const fn outcome(own: Price, new: Price, stops_failover: bool) -> &'static str {
    if new.refused_writes > own.refused_writes {
        "avoided: a write gets no “ok”"
    } else if new.refused_reads > own.refused_reads {
        "avoided: a read gets no value"
    } else if stops_failover {
        "avoided: nobody takes over"
    } else {
        "✓ passed"
    }
}

/// The class and the text of a cell.
pub(super) fn others(cure: &Cure, is_busy: bool) -> (&'static str, String) {
    let Some(report) = &cure.others else {
        return ("soft", if is_busy { "searching…" } else { "not tried" }.into());
    };
    let tally = report.tally();
    let question = &cure.remedy.question;
    let is_complete = report.covered_failures() == Some(question.bounds.failures);
    let undecided = if words::strands_writes(question.property) {
        "with a write only on nodes that are down"
    } else {
        "not decided"
    };
    let rest = [(tally.untested, "not counted"), (tally.undecided, undecided), (tally.too_long, "too long")];
    let rest = rest
        .iter()
        .filter(|(count, _)| *count > 0)
        .map(|(count, what)| format!("{} {what}", counted(*count)));
    let counts =
        [format!("{} passed", counted(tally.held))].into_iter().chain(rest).collect::<Vec<_>>().join(", ");
    match tally.violated {
        // The search stops at the fewest failures that break the guarantee, so its count is not that of all stories.
        1.. => ("bad", format!("✗ still fails with {}", failures(fewest_failures(report)))),
        0 if cure.lacks_failover => ("soft", "not tested: no failover in this run".into()),
        0 if !is_complete => ("", format!("{counts}, the rest not tried")),
        0 if tally.held == 0 || tally.undecided + tally.too_long > 0 => ("", counts),
        0 if tally.untested > 0 => ("", format!("✓ {counts}")),
        0 => ("", format!("✓ all {counts}")),
    }
}

fn fewest_failures(report: &Report) -> usize {
    report.levels.iter().take_while(|level| level.tally.violated == 0).count()
}

fn price(own: Price, new: Price, stops_failover: bool) -> String {
    let slower = |request, (own, new): (Option<u64>, Option<u64>)| {
        let (own, new) = own.zip(new).filter(|(own, new)| new > own && span(*own) != span(*new))?;
        Some(format!("A {request} takes {} instead of {}.", span(new), span(own)))
    };
    let is_refused = new.refused_writes + new.refused_reads > own.refused_writes + own.refused_reads;
    let costs = [
        slower("write", (own.write_ns, new.write_ns)),
        slower("read", (own.read_ns, new.read_ns)),
        stops_failover.then(|| "No failover in this story, so writes may have to wait.".into()),
    ];
    match costs.into_iter().flatten().collect::<Vec<_>>().join(" ") {
        costs if !costs.is_empty() => costs,
        _ if is_refused => "Fewer requests succeed during failures.".into(),
        _ => "No slower without failures.".into(),
    }
}
