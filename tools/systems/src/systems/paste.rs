//! A configuration file that the reader pasted.

use crate::picture::Element;
use crate::text::joined;
use crate::tool::tags::{button, tag};
use quorate_model::{
    real_systems::{Chosen, ConfigFile, ConfigLine, LineEffect, System},
    util::NodeId,
};

/// A field to paste the file into, and a report on how each line was used.
pub(super) fn paste(system: &System, file: Option<&ConfigFile>) -> Element {
    let label = format!("Paste {}", system.file);
    let field = Element::new("textarea")
        .with("data-control", "paste")
        .with("aria-label", label.clone())
        .with("placeholder", "Only the lines that matter are used. Nothing leaves this tab.")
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

/// Warns of lines that matter but aren't simulated as written.
pub(super) fn warning<'a>(lines: impl Iterator<Item = &'a ConfigLine>) -> Option<String> {
    let differs = |line: &&ConfigLine| matches!(line.effect, LineEffect::Unsupported | LineEffect::Wrong);
    let names: Vec<String> = lines.filter(differs).map(|line| line.name.clone()).collect();
    (!names.is_empty())
        .then(|| format!("The result may not hold for your servers: it doesn’t use your {}.", joined(&names)))
}

/// The file's warning, or else the number of lines that are used.
fn summary(file: &ConfigFile) -> String {
    if let Some(warning) = warning(file.lines.iter()) {
        return warning;
    }
    match file.lines.iter().filter(|line| line.effect == LineEffect::Used).count() {
        0 => "No line that we simulate differs from its default.".to_owned(),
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
        .child(Element::new("code").with_text(format!("{} = {}", line.name, line.value)))
        .child(Element::new("span").with_text(format!(" {effect}.{note}")))
}

/// Parses a configuration file. Its first two standbys are mapped to n2 and n3, because real servers won't have our node names.
pub(super) fn read(earlier: &[ConfigFile], text: &str, before: &Chosen) -> ConfigFile {
    let names = standbys(text);
    let name = |at: usize, default: &'static str| names.get(at).copied().unwrap_or(default);
    ConfigFile::read_after(
        earlier,
        text,
        before,
        &[(NodeId(1), "n1"), (NodeId(2), name(0, "n2")), (NodeId(3), name(1, "n3"))],
    )
}

/// The names in `synchronous_standby_names = 'ANY 1 (pg02, pg03)'`, unless they are already our node names.
fn standbys(text: &str) -> Vec<&str> {
    let rest =
        text.lines().rev().find_map(|line| line.trim_start().strip_prefix("synchronous_standby_names"));
    let value = rest.and_then(|rest| rest.split('#').next());
    let words = value.unwrap_or_default().split(|c: char| !c.is_alphanumeric() && !"_-.".contains(c));
    let is_name = |word: &&str| {
        !word.is_empty()
            && !word.eq_ignore_ascii_case("any")
            && !word.eq_ignore_ascii_case("first")
            && !word.bytes().all(|byte| byte.is_ascii_digit())
    };
    let names: Vec<&str> = words.filter(is_name).collect();
    if ["n2", "n3"].iter().any(|ours| names.contains(ours)) { Vec::new() } else { names }
}
