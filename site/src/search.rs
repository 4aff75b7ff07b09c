//! The index for the header's search box. `www/search.js` loads it when a reader opens the search.

use std::collections::BTreeSet;

use minijinja::{Value, context};
use quorate_core::real_systems::{Incident, MULTI_LEADER, SYSTEMS};
use quorate_core::scenario::{Preset, preset};
use quorate_figures::example_search::{keywords, synonyms};
use quorate_figures::text::glossary::Term;
use quorate_figures::text::in_words_of;

use crate::path::{Lesson, sketch};
use crate::{Page, markdown};

/// List pages, whose items are already indexed individually. The lists themselves would match nearly every query.
const LISTS: [&str; 5] = ["", "examples/", "glossary/", "learn/", "tools/"];

/// The entries of the search index: pages, terms, examples and real systems.
pub(crate) fn entries(pages: &[Page], lessons: &[Lesson], terms: &[Term]) -> Vec<Value> {
    let pages = pages.iter().filter(|page| !LISTS.contains(&page.path.as_str())).map(|page| {
        let lesson = lessons.iter().find(|lesson| page.path == format!("learn/{}/", lesson.slug));
        let Some(Lesson { slug, document, .. }) = lesson else {
            let kind = if page.path.starts_with("runbooks/") { "Runbook" } else { "Page" };
            return entry(kind, &page.title, &page.description, &page.path, &bold_words(&page.html));
        };
        let title = format!("{}. {}", document.get("pattern").unwrap_or_default(), page.title);
        let entry = entry("Lesson", &title, &page.description, &format!("{}#short-answer", page.path), "");
        let body = distinct_words(&markdown::to_text(&document.body));
        // The index contains the sketch itself, because a page with a pasted cluster must not request anything.
        context! { body, sketch => sketch(slug), ..entry }
    });
    let term = |term: &Term| {
        let address = format!("glossary/#{}", term.anchor());
        let words = [term.synonyms.as_str(), &term.forms].join(" ");
        entry("Term", &term.name, &markdown::to_text(&term.meaning), &address, &words)
    };
    let example = |preset: &'static Preset| {
        let address = format!("play/#{}", preset.scenario().opened().address());
        entry("Example", preset.title, preset.about, &address, &keywords(preset))
    };
    let systems = SYSTEMS.iter().flat_map(|system| {
        let names = system.settings.iter().flat_map(|setting| setting.names).map(|(_, name)| *name);
        let words = names.collect::<Vec<_>>().join(" ");
        let address = format!("systems/#sys={}", system.id);
        let itself = entry("System", system.name, system.manual().simulated, &address, &words);
        let incident = |incident: &Incident| {
            let address = format!("{address}&what={}", incident.id);
            let title = in_words_of(system.words, incident.title);
            entry(&format!("Incident in {}", system.name), &title, incident.outcome, &address, system.name)
        };
        [itself].into_iter().chain(system.manual().incidents.iter().map(incident)).collect::<Vec<_>>()
    });
    let with_leaders = MULTI_LEADER.iter().map(|system| {
        let address = crate::systems::link(system, &system.manual().incidents[0]);
        entry(
            "System",
            system.name,
            system.manual().simulated,
            address.trim_start_matches("../"),
            "multi-leader",
        )
    });
    let terms = terms.iter().filter(|term| !lessons.iter().any(|lesson| has_sketch_of(lesson, term)));
    let examples = preset::all().map(example);
    pages.chain(terms.map(term)).chain(examples).chain(systems).chain(with_leaders).collect()
}

/// True if the lesson's short answer defines the term and draws it. The glossary's entry would only repeat that.
fn has_sketch_of(Lesson { slug, document, .. }: &Lesson, term: &Term) -> bool {
    sketch(slug).is_some() && document.get("pattern").is_some_and(|name| name.ends_with(&term.name))
}

/// Extracts a page's bold words as search keywords. Bold marks the terms that the page explains.
fn bold_words(html: &str) -> String {
    let bold = html.split("<strong>").skip(1).filter_map(|rest| rest.split('<').next());
    bold.collect::<Vec<_>>().join(" ")
}

/// Removes duplicate words from a text, to keep the index small.
fn distinct_words(text: &str) -> String {
    let text = text.to_lowercase();
    let words: BTreeSet<&str> = text.split(|letter: char| !letter.is_alphanumeric()).collect();
    Vec::from_iter(words).join(" ")
}

/// Builds one index entry. Its `words` and `related` fields are searchable but not displayed.
fn entry(kind: &str, title: &str, text: &str, address: &str, words: &str) -> Value {
    let related = synonyms(&[title, text, words].join(" ")).join(" ");
    context! { kind, title, text, address, words, related }
}
