//! Takes the settings that a run doesn't use back to their lines, and looks for the line that would give each an effect.

use super::{
    Entry, Remarks,
    address::Source,
    setting::{Target, own_name},
};
use crate::notation::{Fields, Remark, lines_of, remark::plain, subject, value::NONE};
use alloc::{format, string::String, vec::Vec};
use quorate_causes::causes::{Unused, is_left_out, unused};
use quorate_model::{
    results::inputs::can_start,
    scenario::{Mention, Scenario, Setting, key},
    util::Named,
};

/// Changes that may bring a setting into play, each with the words for its absence. They only give the hint: whether a line has
/// an effect is found by running the code that builds the run.
const ENABLERS: [(&str, &str, &str); 10] = [
    ("wl", NONE, "while writes have a level, from a line or from their system"),
    ("rl", NONE, "while reads have a level, from a line or from their system"),
    ("ack", "in-sync", "without in-sync replicas"),
    ("commit", "write-skew", "on a payment"),
    ("commit", "compare", "in a story about isolation"),
    ("load", "uniform", "without a load"),
    ("sharded", "on", "while every node has all keys"),
    ("scheme", "range", "without ranges"),
    ("scheme", "ring", "without a ring"),
    ("scheme", "slots", "without fixed partitions"),
];
const REPLICATIONS: [&str; 4] = ["leader", "leaderless", "multi", "raft"];

impl Entry<'_> {
    /// `None` for a line that only says how the text is put together.
    fn mention(&self, source: &Source<'_>) -> Option<Mention> {
        let setup = self.line.setup.checked_sub(1);
        if let Target::Own(name) = &self.target {
            let mut systems =
                source.systems.iter().enumerate().filter(|(at, _)| setup.is_none_or(|it| it == *at));
            let own = systems.find_map(|(_, chosen)| {
                let chosen = chosen.as_ref()?;
                chosen.settings().find(|it| plain(own_name(chosen.name(it))) == *name)
            })?;
            return Some(Mention { setup, key: "set".into(), own: Some(own.key.into()) });
        }
        Setting::find(self.key()).filter(|_| {
            ![key::DO, key::OWN, key::STATED, key::SET, key::MODES, key::CASES].contains(&self.key())
        })?;
        Some(match self.digit().parse::<usize>() {
            Ok(number @ 2..) => Mention { setup: Some(number - 1), ..Mention::shared(self.key()) },
            _ => Mention { setup, ..Mention::shared(&[self.key(), self.digit()].concat()) },
        })
    }
}

/// An address leaves out a line that repeats a default. But a cure has to know that the line would overrule it, and an expectation
/// that it is unused.
pub(super) fn stated(source: &Source<'_>, scenario: Scenario) -> Scenario {
    // A challenge is judged by its runs, because the player's choices decide which lines count.
    if source.entries.iter().any(|entry| entry.key() == "stated") || !source.lines.terms.is_empty() {
        return scenario;
    }
    let lines = || source.entries.iter().filter_map(|entry| entry.mention(source));
    let is_pinned =
        |line: &Mention| line.setup.is_none() && line.own.is_none() && scenario.would_overrule(&line.key);
    let pinned: Vec<Mention> = lines().filter(is_pinned).collect();
    let scenario = pinned.into_iter().fold(scenario, Scenario::stating);
    let is_hidden = |line: &Mention| {
        scenario.has_expectations()
            && is_left_out(&scenario, line)
            && unused(&scenario, line) == Some(Unused::OfRun)
    };
    let hidden: Vec<Mention> = lines().filter(is_hidden).collect();
    hidden.into_iter().fold(scenario, Scenario::stating)
}

pub(super) fn warn(source: &Source<'_>, scenario: &Scenario, remarks: &mut Remarks) {
    for entry in source.entries {
        if remarks.warnings.len() >= super::MAX_REMARKS {
            return;
        }
        let Some(mention) = entry.mention(source).filter(|_| !remarks.has_warning(entry.line.line)) else {
            continue;
        };
        let (why, allowed) = if is_replaced(source, entry) {
            (
                ": every setup has its own value".into(),
                "this line above the setups or in each of them, but not both".into(),
            )
        } else if unused(scenario, &mention).is_some() {
            let setup = scenario.only_setup(mention.setup.unwrap_or(0).min(scenario.setup_count() - 1));
            hint(source, entry, &setup, &Mention { setup: None, ..mention })
                .unwrap_or_else(|| (" on this run".into(), "a text without this line".into()))
        } else {
            continue;
        };
        remarks.warn(
            entry.line.line,
            Remark::new(entry.line.name_column, format!("This has no effect{why}."), allowed),
        );
    }
}

/// True for a shared line that every setup repeats with a value of its own.
fn is_replaced(source: &Source<'_>, entry: &Entry<'_>) -> bool {
    let replaces = |setup: usize, other: &Entry<'_>| {
        other.line.setup == setup
            && other.mention(source).map(|it| Mention { setup: None, ..it }) == entry.mention(source)
            && (!other.is_partial() || matches!(other.target, Target::Own(_)))
    };
    let setups = source.lines.setups.len();
    entry.line.setup == 0
        && setups > 0
        && (1..=setups).all(|setup| source.entries.iter().any(|it| replaces(setup, it)))
}

/// The end of "This has no effect", and what is allowed.
fn hint(
    source: &Source<'_>,
    entry: &Entry<'_>,
    setup: &Scenario,
    mention: &Mention,
) -> Option<(String, String)> {
    let used_with = |change: &dyn Fn(&mut Fields)| {
        let mut fields = Fields::of(setup);
        change(&mut fields);
        let parsed = fields.parse();
        (parsed.problems.is_empty()
            && can_start(&parsed.scenario)
            && parsed.scenario != *setup
            && unused(&parsed.scenario, mention).is_none())
        .then_some(parsed.scenario)
    };
    let with = |key: &str, why: &str, change: &dyn Fn(&mut Fields)| {
        let other = used_with(change).filter(|_| key != mention.key)?;
        Some((format!(" {why}"), format!("it with “{}”", lines_of(&other, &Mention::shared(key)).first()?)))
    };
    let overruled = |other: &Entry<'_>| {
        let is_rule = (Setting::find(other.key())?.0.is_of_mode() || mention.own.is_some())
            && ![key::SYS, key::SET, key::REPL, key::SHOW].contains(&other.key());
        let is_near = [0, entry.line.setup].contains(&other.line.setup) && other.key() != entry.key();
        let without =
            |fields: &mut Fields| fields.0.retain(|(key, _)| key != other.key() && key != key::STATED);
        (is_rule && is_near).then(|| used_with(&without))??;
        Some((format!(": line {} overrules it", other.line.line), "one of the two lines".into()))
    };
    let enabled = |(key, value, why): (&str, &str, &str)| with(key, why, &|fields| fields.set(key, value));
    let in_view = |id: &str| with("show", "in this view", &|fields| fields.set(key::SHOW, id));
    let replicated = |name: &str| {
        let change = |fields: &mut Fields| {
            fields.0.retain(|(key, _)| ![key::SYS, key::SET, key::MODES].contains(&key.as_str()));
            fields.set(key::REPL, name);
            let pane = fields.parse().scenario.experiment().traits().pane;
            fields.set(key::SHOW, pane.map_or("time", Named::id));
        };
        let why = match Setting::find(&mention.key) {
            Some((setting, _)) if !setting.is_of_mode() => "in this view",
            _ if setup.experiment().traits().is_simulated() => "with this replication",
            _ => "without replication",
        };
        with("repl", why, &change).filter(|_| setup.setting(key::REPL) != name)
    };
    let own_view = subject::home_of(&mention.key).or(setup.experiment().traits().pane);
    let nodes = setup.now().nodes().len();
    if mention.key == key::RF && setup.now().total_copies() as usize > nodes {
        return Some((format!(" with only {nodes} nodes"), "at most as many copies as nodes".into()));
    }
    (source.entries.iter().find_map(overruled))
        .or_else(|| own_view.and_then(|pane| in_view(pane.id())))
        .or_else(|| ENABLERS.into_iter().find_map(enabled))
        .or_else(|| REPLICATIONS.into_iter().find_map(replicated))
        .or_else(|| ["ring", "racks", "ranges", "load"].into_iter().find_map(in_view))
}
