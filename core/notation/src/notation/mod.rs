//! Scenarios as text. `docs/notation.md` describes the notation.
//!
//! ```text
//! text ─read─▶ fields of an address ─parse─▶ Scenario ─write─▶ text
//! ```
//!
//! The address stays the only stored form, so a text has the limits of an address, and none of its own settings. This is version 1,
//! and a text must mean the same for ever: names and sentences may be added, but never changed.
//!
//! ```
//! use quorate_notation::notation::{from_text, to_text};
//!
//! let text = "replication: leader\n\nat 2 ms   Ann writes x = 1\nat 30 ms  the leader crashes\n";
//! let scenario = from_text(text).scenario.unwrap();
//! assert_eq!(scenario.setting("do"), "2.put.x.1.c1_30.kill.leader");
//! assert_eq!(to_text(&scenario), text);
//! assert_eq!(from_text("at 10 ms n1 crahses").errors[0].suggestion.as_deref(), Some("at 10 ms n1 crashes"));
//! ```

mod answer;
mod asking;
mod cast;
mod complete;
mod connection_string;
mod events;
mod expectation;
mod plot;
mod quantity;
mod read;
mod remark;
mod series;
mod subject;
#[cfg(test)]
mod tests;
mod token;
mod value;
mod verbs;
mod write;

pub use answer::{answer, idle_event, idle_line, reason};
pub use asking::{Ignored, Question, budget_name, never_line, read_never, symptom_name};
pub use complete::{Completion, Completions, completions};
pub use events::{EVENTS, Event};
pub use expectation::{expectation_words, expected_results};
pub use plot::{PLOT_SENTENCES, plot_line, plot_setting};
pub use read::{
    Reworded, VERSIONS, from_text, from_text_with_rewordings, from_text_without_warnings, keys_set_by,
    scenario_of,
};
pub use remark::{Fix, Remark};
pub use verbs::{sentence, sentence_in};
pub use write::{ChangedLine, changed_lines, lines_of, revised, to_text};

use alloc::{format, string::String, vec::Vec};
use quorate_model::{
    results::Runner,
    scenario::{
        Fields, Method, Pane, Scenario, SchemeKind, key,
        preset::{self, Example},
    },
    trace::{Ended, Trace},
    util::{Named, limit},
};

pub const MAX_CHARS: usize = 262_144;
pub const MAX_LINES: usize = 5_000;
/// The example that a text starts from, unless it names another.
const BASE: &str = "blank";

/// The result of reading a text.
#[derive(Clone, Debug, Default)]
pub struct Reading {
    /// `None` if there are errors.
    pub scenario: Option<Scenario>,
    /// At most one for each line, and 16 in all.
    pub errors: Vec<Remark>,
    /// They mark what is valid, but probably not meant.
    pub warnings: Vec<Remark>,
}

impl Reading {
    /// The result for a text beyond the limits.
    pub fn too_long() -> Self {
        let error =
            Remark::new(1, "The text is too long.", format!("{MAX_CHARS} characters in {MAX_LINES} lines"));
        Reading { errors: [Remark { line: 1, ..error }].into(), ..Reading::default() }
    }
}

/// Tells a text from an address. An address is one word, and has a colon only in front of its fields.
pub fn is_text(input: &str) -> bool {
    let input = input.trim();
    let start = input.split([' ', '\t', '\n', '\r']).next().unwrap_or_default();
    let is_link = start.contains("://") || start.starts_with(['/', '?']) || start.contains('&');
    let has_field =
        start.split_once('=').is_some_and(|(key, _)| matches!(key.trim_start_matches('#'), "v" | "s" | "z"));
    let has_line =
        input.contains(char::is_whitespace) || start.split('=').next().is_some_and(|key| key.contains(':'));
    has_line && !is_link && !has_field
}

/// The same cluster and events without their example, so that [`to_text`] writes all of them out. If time doesn't matter to
/// it, it gets the length that a text has anyway.
pub fn written_out(scenario: &Scenario) -> Scenario {
    let own = scenario.starting_from(preset::find(BASE).unwrap_or(preset::first()));
    let (mut fields, is_simulated) = (Fields::of(&own), own.experiment().traits().is_simulated());
    let timed = [Pane::Groups, Pane::Commit, Pane::Ranges, Pane::Load];
    let is_timed = is_simulated
        || !own.plot().is_empty()
        || has_events(&own)
        || timed.iter().any(|pane| own.show().has(*pane));
    for (key, value) in derived(&own, false) {
        if key == key::UNTIL && !is_timed && fields.get(key).is_none() {
            fields.set(key, value);
        }
    }
    let parsed = fields.parse();
    if parsed.problems.is_empty() { parsed.scenario } else { scenario.clone() }
}

/// The inverse of [`written_out`]: the same scenario as changes to an example. `None` if an address can't say that.
pub fn as_changes_to(example: &'static Example, scenario: &Scenario) -> Option<Scenario> {
    let (mut fields, meant) = (Fields::of(&scenario.starting_from(example)), written_out(scenario));
    let is_same = |fields: &Fields| written_out(&fields.parse().scenario) == meant;
    let mut fewer = fields.clone();
    if fewer.take(key::UNTIL).is_some() && is_same(&fewer) {
        fields = fewer;
    }
    is_same(&fields).then(|| fields.parse().scenario)
}

/// The fields that follow from the rest of a text. An example brings its own.
fn derived(scenario: &Scenario, has_example: bool) -> Vec<(&'static str, String)> {
    if let Some(pane) = scenario.plot_pane() {
        let until = quantity::time_atom(scenario.usual_length_ns().into());
        let own = [("show", pane.id().into()), ("until", until)];
        return own.into_iter().chain(scenario.plot_fields()).collect();
    }
    if has_example {
        // A system that elects its leaders asks for the view of elections, which must not replace hot spots.
        let is_about_load =
            scenario.example().shows(Pane::Load) && scenario.experiment().traits().has_elections;
        let view = is_about_load.then(|| ("show", scenario.example().setting(key::SHOW)));
        return view.into_iter().filter(|_| scenario.has_system()).collect();
    }
    let (cluster, experiment, layout) = (scenario.now(), scenario.experiment(), scenario.system_layout());
    let has_sites =
        cluster.sites().len() > 1 || cluster.off().next().is_some() || cluster.scheme() != SchemeKind::Ring;
    let view = match experiment.traits().pane {
        _ if let Some(pane) = subject::view(scenario, &[]) => pane.id(),
        Some(Pane::Raft) => "raft",
        Some(Pane::Leaders) => "leaders",
        _ if has_events(scenario) => "time",
        _ if has_sites || !layout.is_empty() => "racks",
        _ => "ring",
    };
    let own = [("show", view.into()), ("until", quantity::time_atom(scenario.usual_length_ns().into()))];
    // Two schemes that go through one change of nodes differ in which keys move.
    let is_about_moves = scenario.other().is_some_and(|other| other.scheme() != cluster.scheme())
        && scenario.before().nodes() != cluster.nodes()
        && cluster.sites().len() == 1
        && !has_events(scenario);
    let keys = is_about_moves.then(|| ("keyview", "on".into()));
    let needs = site_per_node(scenario, false).into_iter().chain(room_to_move(scenario));
    layout.into_iter().chain(own).chain(keys).chain(needs).collect()
}

/// Several leaders need a data centre each. If a text only names or counts its nodes, each node is one. Galera has a
/// leader on every node anyway. `has_line` tells `nodes: 3` from the default.
fn site_per_node(scenario: &Scenario, has_line: bool) -> Option<(&'static str, String)> {
    let count = scenario.setting(key::NODES).parse().ok().filter(|it| (2..=limit::MULTI_DCS).contains(it))?;
    let is_given =
        has_line || scenario.has_system() || count != 3 || scenario.setting(key::NAMES).starts_with("n1.");
    let is_multi = scenario.experiment().traits().has_leader_per_dc
        && !(scenario.has_system() && scenario.setting(key::CONFLICT) == "certify");
    (is_given && is_multi && scenario.setting(key::RACKS) == "1").then(|| ("dcs", format!("{count}")))
}

/// Our default load is meant for hot spots, and overloads the one node of a move. So that node gets the capacity of the examples.
fn room_to_move(scenario: &Scenario) -> Option<(&'static str, String)> {
    if !scenario.shows(Pane::Moving) {
        return None;
    }
    let (blank, nodes) = (scenario.example(), scenario.now().nodes().len() as u32);
    let (usual, serving) = (blank.load(), if scenario.moving().method == Method::Dual { nodes } else { 1 });
    let is_overloaded =
        scenario.load().rate == usual.rate && usual.rate > usual.capacity.saturating_mul(serving);
    is_overloaded.then(|| ("cap", "50000".into()))
}

/// The length of a text without `run for`. `fields` must have all other derived fields. A real system goes on until it has settled.
fn settled(fields: &Fields, length: String, play: Player<'_>) -> String {
    let mut fields = fields.clone();
    fields.set(key::UNTIL, &length);
    let settled_ns = fields.parse().scenario.settled_length_ns(play);
    settled_ns.map_or(length, |ns| quantity::time_atom(ns.into()))
}

/// Runs a scenario, as [`play`] does.
type Player<'a> = &'a dyn Fn(&Scenario) -> Option<Trace>;

/// The trace of a run that reaches its end. This links every simulator.
pub fn play(scenario: &Scenario) -> Option<Trace> {
    Runner::new(scenario, 0).ok()?.trace().ok().filter(|it| it.ended == Ended::Until)
}

fn has_events(scenario: &Scenario) -> bool {
    scenario.is_played()
}

/// True if a setup with a cluster of its own needs a mode too, because something happens on that cluster.
fn is_played(scenario: &Scenario) -> bool {
    scenario.experiment().traits().is_simulated() && has_events(scenario)
}
