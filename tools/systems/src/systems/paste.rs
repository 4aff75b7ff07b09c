//! A configuration file that the reader pasted.

use super::Trial;
use crate::picture::Element;
use crate::tool::tags::{button, tag};
use quorate_model::real_systems::{ConfigFile, ConfigLine, LineEffect, Refusal, System};
use std::collections::BTreeSet;

/// A field to paste the file into, and a report on how each line was used.
pub(super) fn paste(system: &System, file: Option<&ConfigFile>) -> Element {
    let label = format!("Paste {}", system.file);
    let field = Element::new("textarea")
        .with("data-control", "paste")
        .with("aria-label", label.clone())
        .with(
            "placeholder",
            "Compose files, Kubernetes resources and Helm values work too. Nothing leaves this tab.",
        )
        .with("rows", "5");
    let mut details = Element::new("details")
        .with("class", "paste")
        .child(Element::new("summary").with_text(label))
        .child(field)
        .child(button("paste", "", "Use these settings").with("data-field", ".paste textarea"));
    if let Some(file) = file {
        details = details
            .with("open", "")
            .child(tag("p", "used").with("role", "status").with_text(summary(file)))
            .children(unnamed(file).map(|text| tag("p", "used").with("role", "status").with_text(text)))
            .child(Element::new("ol").children(file.lines.iter().map(line)));
    }
    details
}

/// The whole page after a paste about a system whose configuration we don't read. The run from before would look like its answer.
pub(super) fn refused(file: &ConfigFile, refusal: &Refusal) -> Vec<Element> {
    let playground = refusal.simulated.and_then(|system| Trial::elsewhere(&format!("sys={}", system.id)));
    let link = playground.map(|(name, href)| {
        let link = Element::new("a").with("href", href);
        Element::new("p").child(link.with_text(format!("Open {name} with its defaults in the playground")))
    });
    let answer = tag("div", "wrap answer")
        .with("role", "status")
        .child(Element::new("h1").with_text("We can’t simulate this configuration"))
        .child(tag("p", "lede").with_text(refusal.reason.clone()))
        .children(link)
        .child(button("back", "", format!("Back to {}", file.chosen.system().name)));
    let lines = Element::new("ol").children(file.lines.iter().filter(|it| differs(it)).map(line));
    vec![answer, tag("div", "wrap").child(tag("div", "paste").child(lines))]
}

const MAY_NOT_HOLD: &str = "The result may not hold for your servers.";

const fn differs(line: &ConfigLine) -> bool {
    matches!(line.effect, LineEffect::Unsupported | LineEffect::Wrong)
}

/// Lists the first ways in which the run differs from the pasted lines.
pub(super) fn differences<'a>(lines: impl Iterator<Item = &'a ConfigLine>) -> Option<Element> {
    const MOST: usize = 4;
    let mut seen = BTreeSet::new();
    let all: Vec<_> = lines.filter(|line| differs(line) && seen.insert((&line.name, &line.note))).collect();
    let item = |line: &&ConfigLine| {
        Element::new("li")
            .child(Element::new("code").with_text(line.name.clone()))
            .with_text(format!(" {}", line.note))
    };
    let more = (all.len() > MOST).then(|| format!("And {} more, below your paste.", all.len() - MOST));
    let list = Element::new("ul").children(all.iter().take(MOST).map(item));
    let list = list.children(more.map(|text| Element::new("li").with_text(text)));
    (!all.is_empty())
        .then(|| tag("div", "differences").child(tag("p", "refusal").with_text(MAY_NOT_HOLD)).child(list))
}

/// The facts that the run needs, and that the paste didn't give.
pub(super) fn assumptions(assumed: &[String]) -> Option<Element> {
    let list = Element::new("ul").children(assumed.iter().map(|it| Element::new("li").with_text(it.clone())));
    (!assumed.is_empty())
        .then(|| tag("div", "assumed").child(Element::new("p").with_text("We assumed:")).child(list))
}

/// The file's warning, or else the number of lines that are used.
fn summary(file: &ConfigFile) -> String {
    if let Some(warning) =
        file.lines.iter().any(differs).then_some(MAY_NOT_HOLD).or(file.nothing_recognised())
    {
        return warning.into();
    }
    match file.lines.iter().filter(|line| line.effect == LineEffect::Used).count() {
        0 => "The settings that we recognised have their defaults.".to_owned(),
        1 => "1 line is used.".to_owned(),
        used => format!("{used} lines are used."),
    }
}

/// Says what became of the settings that were changed before, and that the file doesn't name.
fn unnamed(file: &ConfigFile) -> impl Iterator<Item = String> {
    let fates = [(true, "Missing from this file, so back at the default"), (false, "Kept from before")];
    let switch = file.replaced_system.map(|old| {
        format!(
            "This looks like a file of {}, so the settings for {} were dropped.",
            file.chosen.system().name,
            old.name
        )
    });
    switch.into_iter().chain(fates.into_iter().filter_map(|(is_reset, fate)| {
        let verb = if is_reset { "was" } else { "is" };
        let settings = file.unnamed.iter().filter(|setting| setting.is_reset == is_reset);
        let settings: Vec<String> = settings.map(|it| format!("{} {verb} {}", it.name, it.value)).collect();
        (!settings.is_empty()).then(|| format!("{fate}: {}.", settings.join("; ")))
    }))
}

fn line(line: &ConfigLine) -> Element {
    let effect = match line.effect {
        LineEffect::Used => "used",
        LineEffect::Default => "the default",
        LineEffect::NotSimulated | LineEffect::Unsupported => "not simulated",
        LineEffect::Unknown => "unknown",
        LineEffect::Wrong => "not used",
        LineEffect::Replaced => "replaced later",
    };
    let note = if line.note.is_empty() { String::new() } else { format!(" {}", line.note) };
    Element::new("li")
        .with("value", line.number.to_string())
        .child(Element::new("code").with_text(if line.value.is_empty() {
            line.name.clone()
        } else {
            format!("{} = {}", line.name, line.value)
        }))
        .child(Element::new("span").with_text(format!(" {effect}.{note}")))
}
