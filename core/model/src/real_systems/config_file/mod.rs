//! Reads a real system's configuration file, as pasted by the user: `postgresql.conf`, `my.cnf`, Patroni's YAML and similar
//! formats.

mod home;
mod patroni;
#[cfg(test)]
mod tests;

use super::{Chosen, SYSTEMS, System, SystemSetting, Values};
use crate::util::{NodeId, OrderBy, distinct, edit_distance, either, intake};
use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};
pub(super) use home::Home;

/// A parsed configuration file: the resulting settings, and the effect of each line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConfigFile {
    pub chosen: Chosen,
    /// The lines that contain a setting.
    pub lines: Vec<ConfigLine>,
    /// The settings that had been changed before, and that this file doesn't name. The reader must learn what became of them.
    pub unnamed: Vec<UnnamedSetting>,
    /// The system that was chosen before, if the file belongs to another one and so its changed settings are gone.
    pub replaced_system: Option<&'static System>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnnamedSetting {
    pub name: &'static str,
    /// The value before the file was read.
    pub value: String,
    /// True if the setting lives in this file, and so is back at its default. Otherwise it keeps its value.
    pub is_reset: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConfigLine {
    /// The 1-based line number.
    pub number: usize,
    pub name: String,
    pub value: String,
    pub effect: LineEffect,
    /// A sentence for the user. Empty if there is nothing to explain.
    pub note: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineEffect {
    /// The simulation uses this value.
    Used,
    /// The setting is simulated, but the value equals the default.
    Default,
    /// The setting has no effect on the simulation.
    NotSimulated,
    /// The value changes what the real system loses or waits for, but the simulation can't follow it. The note says how they differ.
    Unsupported,
    /// The name is unknown, and probably misspelled.
    Unknown,
    /// The setting exists, but the value is invalid, or the line is in a section where the server ignores it.
    Wrong,
    /// A later line overrides this one.
    Replaced,
}

impl ConfigFile {
    /// Reads a file and infers the system from the setting names. Anything the file can't specify, such as the version, comes
    /// from `before` if that is the same system.
    ///
    /// `nodes` are the servers of the cluster with their names, the leader first.
    pub fn read(text: &str, before: &Chosen, nodes: &[(NodeId, &str)]) -> ConfigFile {
        Self::read_after(&[], text, before, nodes)
    }

    /// Like [`read`](Self::read), after other files were pasted. Their settings stay, unless this is a new version of their file.
    pub fn read_after(
        earlier: &[ConfigFile],
        text: &str,
        before: &Chosen,
        nodes: &[(NodeId, &str)],
    ) -> ConfigFile {
        let text = &intake::plain(text);
        let entries = entries(text);
        let system = guess_system(&entries, before.system());
        let mut chosen = if *system == *before.system() { before.clone() } else { Chosen::new(system) };
        let home = Home::of(text, &entries, system);
        let names = distinct(entries.iter().map(|entry| entry.name.as_str()));
        let (is_local, has_sections) =
            (patroni::is_local_file(&entries), entries.iter().any(|it| !it.section.is_empty()));
        let misplaced = |entry: &Assignment| patroni::misplaced(entry, system, is_local, has_sections);
        let (ignored, entries): (Vec<_>, Vec<_>) = entries.iter().partition(|it| misplaced(it).is_some());
        let earlier = earlier.iter().filter(|file| file.chosen.system() == system);
        let (old_versions, others): (Vec<_>, Vec<_>) = earlier.partition(|file| file.is_replaced_by(&names));
        let mut unnamed = Vec::new();
        for setting in chosen.clone().settings() {
            let is_set_by = |files: &[&ConfigFile]| files.iter().any(|file| file.sets(setting));
            let lives_here = home.is_some_and(|home| home.keys.contains(&setting.key));
            let is_reset = (lives_here || is_set_by(&old_versions)) && !is_set_by(&others);
            let is_named = entries.iter().any(|entry| entry.is(setting) && !entry.is_for_other_programs());
            let (value, default) = (chosen.get(setting.key), chosen.default(setting));
            if !is_named && value != default {
                unnamed.push(UnnamedSetting { name: chosen.name(setting), value: value.into(), is_reset });
            }
            if is_reset {
                // A default is always valid.
                let _ = chosen.set(setting.key, default);
            }
        }
        let mut lines: Vec<ConfigLine> = Vec::new();
        for entry in &entries {
            let (effect, note) = apply(entry, &mut chosen, nodes);
            if effect != LineEffect::Wrong && !entry.is_for_other_programs() {
                replace(&mut lines, entry, system);
            }
            lines.push(entry.line(effect, note));
        }
        let replaced_system =
            Some(before.system()).filter(|old| *old != system && before.changes().next().is_some());
        let mut file = ConfigFile { chosen, lines, unnamed, replaced_system };
        (system.config().settle)(&mut file);
        for (line, entry) in file.lines.iter_mut().zip(entries) {
            let is_simulated =
                matches!(line.effect, LineEffect::Used | LineEffect::Default | LineEffect::Unsupported);
            if is_simulated && patroni::is_for_first_start(entry, system) {
                line.note = format!("{} {}", line.note, patroni::FIRST_START).trim_start().into();
            }
        }
        file.lines
            .extend(ignored.iter().map(|it| it.line(LineEffect::Wrong, misplaced(it).unwrap_or_default())));
        file.lines.order_by_key(|line| line.number);
        for unnamed in &mut file.unnamed {
            let setting = file.chosen.settings().find(|it| file.chosen.name(it) == unnamed.name);
            unnamed.is_reset &= setting.is_none_or(|it| file.chosen.get(it.key) != unnamed.value);
        }
        file
    }

    /// The value in the last line with this name.
    pub(super) fn value_of(&self, name: &str) -> Option<&str> {
        self.lines.iter().rfind(|line| line.name == name).map(|line| line.value.as_str())
    }

    /// Says what the last line with this name really does.
    pub(super) fn explain(&mut self, name: &str, effect: LineEffect, note: &str) {
        if let Some(line) = self.lines.iter_mut().rfind(|line| line.name == name) {
            (line.effect, line.note) = (effect, note.into());
        }
    }

    /// Drops the lines that are overridden by `later`, a file pasted after this one. A new version of the same file overrides them
    /// all.
    pub fn drop_lines_replaced_by(&mut self, later: &ConfigFile) {
        if self.chosen.system() == later.chosen.system() {
            let names = later.names();
            let is_replaced = self.is_replaced_by(&names);
            self.lines.retain(|line| !is_replaced && names.binary_search(&line.name.as_str()).is_err());
        }
    }

    /// The names of all settings in the file, sorted.
    fn names(&self) -> Vec<&str> {
        distinct(self.lines.iter().map(|line| line.name.as_str()))
    }

    /// True if a file with these sorted names is a new version of this one: at least half of the settings of each are in the other.
    /// A server often has several files of one kind, such as those in `conf.d`, and each adds to the others.
    fn is_replaced_by(&self, later: &[&str]) -> bool {
        let names = self.names();
        let shared = names.iter().filter(|name| later.binary_search(name).is_ok()).count();
        2 * shared >= names.len().max(later.len())
    }

    fn sets(&self, setting: &SystemSetting) -> bool {
        let is_followed =
            |line: &&ConfigLine| matches!(line.effect, LineEffect::Used | LineEffect::Unsupported);
        self.lines.iter().filter(is_followed).any(|line| is_name_of(setting, &line.name, true))
    }
}

/// The configuration files of a system.
pub(super) struct ConfigFiles {
    /// A paste is the first of these files that it fits.
    pub(super) homes: &'static [Home],
    /// True if the files have sections such as `[mysqld]`.
    pub(super) has_sections: bool,
    /// A setting that makes a server this system, if it is `yes`.
    pub(super) switch: Option<&'static str>,
    pub(super) fixed: &'static [Fixed],
    pub(super) nearest: &'static [Nearest],
    /// Applies the rules of the real system that concern a whole file, after its lines were read.
    pub(super) settle: fn(&mut ConfigFile),
}

impl ConfigFiles {
    pub(super) const NONE: ConfigFiles = ConfigFiles {
        homes: &[],
        has_sections: false,
        switch: None,
        fixed: &[],
        nearest: &[],
        settle: |_| {},
    };
}

/// A setting that matters, but is fixed in the simulation.
pub(super) struct Fixed {
    pub(super) name: &'static str,
    /// The spellings of the value that is simulated.
    pub(super) simulated: &'static [&'static str],
    pub(super) difference: &'static str,
}

/// A valid value that we don't simulate, and the nearest one that we do.
pub(super) struct Nearest {
    pub(super) name: &'static str,
    pub(super) spellings: &'static [&'static str],
    pub(super) simulated: &'static str,
    pub(super) difference: &'static str,
}

/// One setting in a file.
#[derive(Debug)]
struct Assignment {
    number: usize,
    /// The setting's name, in lower case and with underscores instead of dashes.
    name: String,
    value: String,
    /// The section of a `my.cnf`, or the parents of a key in YAML, joined by dots.
    section: String,
    is_yaml: bool,
}

impl Assignment {
    fn line(&self, effect: LineEffect, note: String) -> ConfigLine {
        ConfigLine { number: self.number, name: self.name.clone(), value: self.value.clone(), effect, note }
    }

    fn is(&self, setting: &SystemSetting) -> bool {
        is_name_of(setting, &self.name, self.is_yaml)
    }

    fn has_value(&self, values: &[&str]) -> bool {
        values.iter().any(|value| value.eq_ignore_ascii_case(&self.value))
    }

    /// True if the setting is in a section that the server doesn't read, such as `[client]`.
    fn is_for_other_programs(&self) -> bool {
        let servers = ["server", "mysqld", "mariadb", "mariadbd"];
        let program = self.section.split('-').next().unwrap_or_default();
        !self.is_yaml && !program.is_empty() && !servers.contains(&program)
    }
}

fn is_name_of(setting: &SystemSetting, found: &str, is_yaml: bool) -> bool {
    setting.names.iter().any(|(_, name)| {
        // Patroni's settings appear only in Patroni's YAML file.
        let (name, is_patroni) = name.strip_suffix(" (Patroni)").map_or((*name, false), |name| (name, true));
        (is_yaml || !is_patroni) && name.replace('-', "_").eq_ignore_ascii_case(found)
    })
}

fn entries(text: &str) -> Vec<Assignment> {
    let is_yaml = !text.lines().any(|line| line.trim_start().starts_with('['))
        && text.lines().any(|line| yaml_key(line).is_some());
    let mut entries = Vec::new();
    // The stack of enclosing sections, each with its indentation.
    let mut parents: Vec<(usize, String)> = Vec::new();
    for (number, line) in (1..).zip(text.lines()) {
        let trimmed = line.trim();
        if let Some(section) = trimmed.strip_prefix('[').filter(|_| !is_yaml) {
            parents = Vec::from([(0, section.trim_end_matches(']').trim().to_ascii_lowercase())]);
            continue;
        }
        let parts = if is_yaml { yaml_key(line) } else { name_and_rest(trimmed) };
        let Some((name, rest)) = parts else { continue };
        if is_yaml {
            let indent = line.len() - line.trim_start().len();
            parents.retain(|(parent, _)| *parent < indent);
            if value(rest).is_empty() {
                parents.push((indent, name.to_ascii_lowercase()));
                continue;
            }
        }
        // Redis still accepts its old names.
        let name = name.to_ascii_lowercase().replace('-', "_").replace("min_slaves_", "min_replicas_");
        let name = name.strip_prefix("loose_").unwrap_or(&name).to_string();
        let section: Vec<&str> = parents.iter().map(|(_, name)| name.as_str()).collect();
        entries.push(Assignment { number, name, value: value(rest), section: section.join("."), is_yaml });
    }
    entries
}

/// Splits `ttl: 30` into the key and its value.
fn yaml_key(line: &str) -> Option<(&str, &str)> {
    let (key, value) = line.trim().split_once(':')?;
    let is_word =
        !key.is_empty() && key.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"_-.".contains(&byte));
    (is_word && (value.is_empty() || value.starts_with(' '))).then_some((key, value))
}

/// Splits `name = value` or `name value`. `None` for comments and empty lines.
fn name_and_rest(line: &str) -> Option<(&str, &str)> {
    if line.is_empty() || line.starts_with(['#', ';']) {
        return None;
    }
    let line = line.trim_start_matches('!');
    let end = line.find(|c: char| c == '=' || c.is_whitespace()).unwrap_or(line.len());
    let (name, rest) = line.split_at(end);
    let rest = rest.trim_start();
    // Redis Sentinel names the master between the setting and its value.
    if let ("sentinel", [name @ "down-after-milliseconds", _, value]) =
        (name, &*rest.split_whitespace().collect::<Vec<_>>())
    {
        return Some((name, value));
    }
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

/// The system that recognizes the most setting names.
fn guess_system(entries: &[Assignment], before: &'static System) -> &'static System {
    let has_sections = entries.iter().any(|entry| !entry.is_yaml && !entry.section.is_empty());
    let score = |system: &System| {
        let switches =
            |entry: &Assignment| system.config().switch == Some(&entry.name) && entry.has_value(&["yes"]);
        let is_named = entries.iter().any(|entry| entry.section.starts_with(system.id) || switches(entry));
        let known = entries.iter().filter(|entry| system.settings.iter().any(|setting| entry.is(setting)));
        (is_named, known.count(), *system == *before)
    };
    let with_file =
        |system: &&System| !system.file.is_empty() && (!has_sections || system.config().has_sections);
    let systems = SYSTEMS.iter().copied().filter(with_file);
    // Ties go to the first system in the list.
    let best = systems.rev().max_by_key(|system| score(system));
    // A change of system drops all settings, so it needs a reason.
    best.filter(|system| score(system) > (false, 0, true)).unwrap_or(before)
}

/// Marks the earlier lines that this one overrides.
fn replace(lines: &mut [ConfigLine], entry: &Assignment, system: &System) {
    let setting = system.settings.iter().find(|setting| entry.is(setting));
    let names = setting.map_or(&[][..], |setting| setting.names);
    let is_same = |line: &&mut ConfigLine| {
        matches!(line.effect, LineEffect::Used | LineEffect::Default | LineEffect::Unsupported)
            && (line.name == entry.name
                || names.iter().any(|(_, name)| name.eq_ignore_ascii_case(&line.name)))
    };
    for line in lines.iter_mut().filter(is_same) {
        line.effect = LineEffect::Replaced;
        line.note = format!("Line {} sets it again.", entry.number);
    }
}

/// Applies one setting. Returns its effect and a sentence that explains it.
fn apply(entry: &Assignment, chosen: &mut Chosen, nodes: &[(NodeId, &str)]) -> (LineEffect, String) {
    if entry.name.starts_with("include") {
        return (LineEffect::NotSimulated, "Paste that file, too, if it has settings of replication.".into());
    }
    if entry.is_for_other_programs() {
        return (LineEffect::NotSimulated, format!("[{}] is not for the server.", entry.section));
    }
    // The file may use the setting's name from another version.
    let key = chosen.system().settings.iter().find(|setting| entry.is(setting)).map(|setting| setting.key);
    let Some(setting) = chosen.settings().find(|setting| Some(setting.key) == key) else {
        return without_setting(entry, chosen);
    };
    let config = chosen.system().config();
    let nearest = config.nearest.iter().find(|it| it.name == entry.name && entry.has_value(it.spellings));
    if let Some(nearest) = nearest
        && chosen.set(setting.key, nearest.simulated).is_ok()
    {
        return (LineEffect::Unsupported, nearest.difference.into());
    }
    let value = match setting.values {
        Values::Standbys => match standbys(&entry.value, nodes) {
            Ok(value) => value,
            Err(message) => return (LineEffect::Wrong, message),
        },
        // In a my.cnf, an option without a value means "on".
        Values::Words(_) if entry.value.is_empty() => "on".into(),
        // PostgreSQL's times are in milliseconds if they have no unit.
        Values::Time(_) if entry.value.bytes().all(|byte| byte.is_ascii_digit()) => {
            format!("{}ms", entry.value)
        }
        _ => entry.value.clone(),
    };
    if let Err(message) = chosen.set(setting.key, &value) {
        return (LineEffect::Wrong, format!("{message}."));
    }
    let name = chosen.name(setting);
    let is_default = chosen.get(setting.key) == chosen.default(setting);
    let effect = if is_default { LineEffect::Default } else { LineEffect::Used };
    let is_renamed = !name.contains(' ') && !name.eq_ignore_ascii_case(&entry.name);
    (effect, if is_renamed { format!("{} calls it {name}.", chosen.title()) } else { String::new() })
}

/// Classifies an unrecognized name as either a typo or a setting that we don't simulate.
fn without_setting(entry: &Assignment, chosen: &Chosen) -> (LineEffect, String) {
    let path = format!("{}.{}", entry.section, entry.name);
    let fixed =
        chosen.system().config().fixed.iter().find(|fixed| fixed.name == entry.name || fixed.name == path);
    if let Some(fixed) = fixed.filter(|fixed| !entry.has_value(fixed.simulated)) {
        return (LineEffect::Unsupported, fixed.difference.into());
    }
    let names = chosen.settings().map(|setting| chosen.name(setting));
    let near = names.min_by_key(|name| edit_distance(&entry.name, name));
    match near.filter(|name| edit_distance(&entry.name, name) <= 2) {
        Some(name) => (LineEffect::Unknown, format!("Did you mean {name}?")),
        None => (LineEffect::NotSimulated, String::new()),
    }
}

/// Replaces the names in `ANY 1 (pg2, "pg-3")` with our node ids: `ANY 1 (n2, n3)`.
fn standbys(value: &str, nodes: &[(NodeId, &str)]) -> Result<String, String> {
    let (method, list) = match value.split_once('(') {
        Some((method, list)) => (method.trim(), list.trim_end().trim_end_matches(')')),
        None => ("", value),
    };
    let mut ids = Vec::new();
    for name in list.split(',').map(|name| name.trim().trim_matches('"')).filter(|name| !name.is_empty()) {
        if name == "*" {
            ids.push(name.to_string());
            continue;
        }
        let is_named = |(id, known): &&(NodeId, &str)| {
            known.eq_ignore_ascii_case(name) || id.to_string().eq_ignore_ascii_case(name)
        };
        let node = nodes.iter().find(is_named).ok_or_else(|| absent(name, nodes))?;
        ids.push(node.0.to_string());
    }
    Ok(if ids.is_empty() { String::new() } else { format!("{method} ({})", ids.join(", ")).trim().into() })
}

/// The error for an unknown standby: `s3 is not in the simulated cluster. Choose s1 or s2.`
fn absent(name: &str, nodes: &[(NodeId, &str)]) -> String {
    let known: Vec<&str> = nodes.iter().skip(1).map(|(_, name)| *name).take(4).collect();
    let choices = if known.is_empty() { "*".into() } else { either(&known) };
    format!("{name} is not in the simulated cluster. Choose {choices}.")
}
