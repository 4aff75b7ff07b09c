//! Finds the settings in a pasted text, and in the files that it contains.

use super::{
    Assignment, Fate, System,
    container::{system_of, system_of_variable, words},
    yaml::{self, Node},
};
use crate::{
    real_systems::find,
    util::{OrderBy, intake},
};
use alloc::{
    collections::{BTreeMap, BTreeSet},
    format,
    string::String,
    vec::Vec,
};

pub(super) const MAX_BYTES: usize = 1 << 20;
/// The most files inside files that one text may hold.
const MAX_FILES: usize = 200;
/// A file in a `ConfigMap` in a chart's values is at level 2.
const MAX_LEVEL: usize = 3;

#[derive(Default)]
pub(super) struct Reader {
    pub(super) entries: Vec<Assignment>,
    /// See the fields of [`Assignment`].
    pub(super) owner: Option<&'static System>,
    pub(super) server: usize,
    files: usize,
    level: usize,
}

/// The settings of a text. Later ones override earlier ones.
pub(super) fn entries(text: &str) -> Vec<Assignment> {
    let mut reader = Reader::default();
    if text.len() > MAX_BYTES {
        reader.refuse(1, "It is longer than 1 MiB. Paste only the database’s part.".into());
    } else {
        reader.file(text, 1);
    }
    let (mut last, mut of_server) = (BTreeMap::new(), BTreeSet::new());
    for entry in reader.entries.iter_mut().rev().filter(|it| it.server > 0 && it.fate.is_read()) {
        let (line, value) = last.entry(entry.name.clone()).or_insert((entry.number, entry.value.clone()));
        let is_final = of_server.insert((entry.name.clone(), entry.server));
        if is_final && !value.eq_ignore_ascii_case(&entry.value) {
            entry.fate =
                Fate::Ignored(format!("Line {line} has another value, and the simulation can use only one."));
        }
    }
    reader.entries
}

/// True for a line such as `ttl: 30` or `"acks": 1`.
fn has_key(line: &str) -> bool {
    line.trim().trim_start_matches("- ").split_once(':').is_some_and(|(key, value)| {
        let is_word = key.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-./<\"'".contains(&byte));
        is_word && !key.is_empty() && (value.is_empty() || value.starts_with([' ', '\t']))
    })
}

impl Reader {
    pub(super) fn add(&mut self, number: usize, name: &str, value: &str) -> &mut Assignment {
        // Redis still accepts its old names.
        let name = name.to_ascii_lowercase().replace('-', "_").replace("min_slaves_", "min_replicas_");
        let name = name.strip_prefix("loose_").unwrap_or(&name).into();
        let (owner, server, value) = (self.owner, self.server, value.trim().into());
        self.entries.push_mut(Assignment { number, name, value, owner, server, ..Assignment::default() })
    }

    fn refuse(&mut self, number: usize, why: String) {
        self.entries.push(Assignment {
            number,
            name: "text".into(),
            fate: Fate::Unreadable(why),
            ..Assignment::default()
        });
    }

    /// Reads a value that is a whole file.
    pub(super) fn embedded(&mut self, node: &Node) {
        self.files += 1;
        if self.files > MAX_FILES || self.level == MAX_LEVEL {
            return self.refuse(node.line, "It holds too many files. Paste only the database’s part.".into());
        }
        self.level += 1;
        self.file(&node.text, node.line);
        self.level -= 1;
    }

    fn file(&mut self, text: &str, first: usize) {
        let start = text.lines().map(str::trim).find(|line| !line.is_empty() && !line.starts_with('#'));
        let is_json =
            start.is_some_and(|line| line == "[" || line.trim_start_matches(['[', ' ']).starts_with('{'));
        let is_section =
            |line: &str| line.strip_prefix('[').is_some_and(|it| it.starts_with(char::is_alphabetic));
        if !is_json && (text.lines().any(is_section) || !text.lines().any(has_key)) {
            return self.lines((first..).zip(text.lines()));
        }
        // Prompts and `...` surround an excerpt, and would make it invalid.
        let is_foreign = |line: &str| {
            intake::is_omission(line) && !line.trim_start().starts_with(['-', '[', ']'])
                || !is_json
                    && !has_key(line)
                    && line.starts_with(|c: char| c.is_alphanumeric() || "$%".contains(c))
        };
        self.lines((first..).zip(text.lines()).filter(|(_, line)| is_foreign(line) && line.contains('=')));
        let own: String =
            text.lines().flat_map(|line| [if is_foreign(line) { "" } else { line }, "\n"]).collect();
        match yaml::documents(&own, first) {
            Ok(mut documents) => {
                // A topic's settings override those of the brokers.
                documents.order_by_key(|root| root.text_at("kind") == "KafkaTopic");
                for root in &documents {
                    self.document(root);
                }
            }
            Err((line, why)) => self.refuse(line, why),
        }
    }

    /// Reads lines of `name = value`, variables and commands.
    fn lines<'a>(&mut self, mut lines: impl Iterator<Item = (usize, &'a str)>) {
        let (mut section, mut variables) = (String::new(), Vec::new());
        while let Some((number, line)) = lines.next() {
            let line = line
                .trim()
                .trim_start_matches("$ ")
                .trim_start_matches("sudo ")
                .trim_start_matches("export ");
            if let Some(name) = line.strip_prefix('[') {
                section = name.trim_end_matches(']').trim().to_ascii_lowercase();
                continue;
            }
            let Some((name, rest)) = name_and_rest(line.trim_start_matches("- ")) else { continue };
            let is_docker = matches!(name, "docker" | "podman");
            if is_docker
                || system_of(name).is_some() && (rest.contains(" -") || rest.starts_with(['-', '\\']))
            {
                let (mut command, mut last) = (words(&Node::leaf(number, "", line)), line);
                while last.trim_end().ends_with('\\')
                    && let Some((number, next)) = lines.next()
                {
                    command.extend(words(&Node::leaf(number, "", next)));
                    last = next;
                }
                let run = command.iter().position(|word| is_docker && word.text == "run");
                self.docker_run(&command[run.map_or(0, |at| at + 1)..]);
            } else if system_of_variable(name).is_some() {
                variables.push(Node::leaf(number, name, &value(rest)));
            } else if let ("sentinel", Some((name, rest))) = (name, name_and_rest(rest)) {
                // Sentinel names the master between the setting and its value.
                let name =
                    if name == "down-after-milliseconds" { name.into() } else { format!("sentinel_{name}") };
                let rest = name_and_rest(rest).map_or("", |(_, rest)| rest);
                self.add(number, &name, &value(rest)).owner = find("redis");
            } else {
                self.add(number, name, &value(rest)).section.clone_from(&section);
            }
        }
        self.variables(&variables, None);
    }
}

/// Splits `name = value` or `name value`. `None` for comments and empty lines.
pub(super) fn name_and_rest(line: &str) -> Option<(&str, &str)> {
    if line.is_empty() || line.starts_with(['#', ';']) {
        return None;
    }
    let line = line.trim_start_matches('!');
    let end = line.find(|c: char| c == '=' || c.is_whitespace()).unwrap_or(line.len());
    let (name, rest) = line.split_at(end);
    let rest = rest.trim_start();
    (!name.is_empty()).then(|| (name, rest.strip_prefix('=').unwrap_or(rest)))
}

/// Strips the quotes and any trailing comment from a value.
fn value(rest: &str) -> String {
    let rest = rest.trim();
    let Some(quote) = rest.chars().next().filter(|c| ['\'', '"'].contains(c)) else {
        return rest.split('#').next().unwrap_or_default().trim().into();
    };
    let mut text = String::new();
    let mut chars = rest[1..].chars().peekable();
    while let Some(c) = chars.next() {
        // A quote is escaped by doubling it or by a preceding backslash.
        let is_escaped = (c == quote || c == '\\') && chars.peek() == Some(&quote);
        if c == quote && !is_escaped {
            break;
        }
        text.push(if is_escaped { chars.next().unwrap_or(c) } else { c });
    }
    text.trim().into()
}
