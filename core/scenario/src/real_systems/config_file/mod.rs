//! Reads a real system's configuration file, as pasted by the user: `postgresql.conf`, `my.cnf`, Patroni's YAML and similar
//! formats, also inside Compose files, Kubernetes resources and the values of charts.

mod container;
mod home;
mod manifest;
mod patroni;
mod standbys;
#[cfg(test)]
mod tests;
mod text;
mod yaml;

use super::{SYSTEMS, System, SystemConfig, SystemSetting, Values};
use crate::util::{NodeId, OrderBy, distinct, edit_distance, intake};
use alloc::{format, string::String, vec::Vec};
pub(super) use home::Home;

/// A parsed configuration file: the resulting settings, and the effect of each line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConfigFile {
    pub chosen: SystemConfig,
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
    pub fn read(text: &str, before: &SystemConfig, nodes: &[(NodeId, &str)]) -> ConfigFile {
        Self::read_after(&[], text, before, nodes)
    }

    /// Like [`read`](Self::read), after other files were pasted. Their settings stay, unless this is a new version of their file.
    pub fn read_after(
        earlier: &[ConfigFile],
        text: &str,
        before: &SystemConfig,
        nodes: &[(NodeId, &str)],
    ) -> ConfigFile {
        Self::read_with(earlier, text, before, Some(nodes))
    }

    /// Like [`read_after`](Self::read_after) for a cluster of three, whose standbys may have any names.
    #[doc(hidden)]
    pub fn read_paste(earlier: &[ConfigFile], text: &str, before: &SystemConfig) -> ConfigFile {
        Self::read_with(earlier, text, before, None)
    }

    /// A warning if no line is a setting that we simulate. That doesn't mean that the servers have their defaults.
    #[doc(hidden)]
    pub fn nothing_recognised(&self) -> Option<&'static str> {
        let is_known = |line: &ConfigLine| matches!(line.effect, LineEffect::Used | LineEffect::Default);
        (!self.lines.iter().any(is_known))
            .then_some("We recognised no setting that we simulate, so the run may not match your servers.")
    }

    fn read_with(
        earlier: &[ConfigFile],
        text: &str,
        before: &SystemConfig,
        nodes: Option<&[(NodeId, &str)]>,
    ) -> ConfigFile {
        let text = &intake::plain(text);
        let all = text::entries(text);
        let system = guess_system(&all, before.system());
        let mut chosen = if *system == *before.system() { before.clone() } else { SystemConfig::new(system) };
        let home = Home::of(text, &all, system);
        let names = distinct(all.iter().map(|entry| entry.name.as_str()));
        let (is_local, has_sections) =
            (patroni::is_local_file(&all), all.iter().any(|it| !it.section.is_empty()));
        let (mut entries, mut ignored) = (Vec::new(), Vec::new());
        for entry in &all {
            match unread(entry, system, patroni::misplaced(entry, system, is_local, has_sections)) {
                Some((effect, note)) => ignored.push(entry.line(effect, note)),
                None => entries.push(entry),
            }
        }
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
            let (effect, note) = entry.fate.applied_to(apply(entry, &mut chosen, nodes));
            // Each pool of servers has its own count.
            let is_count = entry.name.starts_with("replica") && !entry.name.contains(['.', '_']);
            if effect != LineEffect::Wrong && !is_count && !entry.is_for_other_programs() {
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
        file.lines.extend(ignored);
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
#[derive(Debug, Default)]
struct Assignment {
    number: usize,
    /// The setting's name, in lower case and with underscores instead of dashes.
    name: String,
    value: String,
    /// The section of a `my.cnf`, or the parents of a key in YAML, joined by dots.
    section: String,
    is_yaml: bool,
    /// The system whose servers get this setting, if an image or an operator shows that.
    owner: Option<&'static System>,
    /// Tells containers and topics apart. 0 if the setting is for all of them.
    server: usize,
    fate: Fate,
}

/// How a setting is treated, given where it appears in the text.
#[derive(Debug, Default)]
enum Fate {
    #[default]
    Read,
    Noted(&'static str),
    /// The real system follows it, and the simulation differs in this way.
    Differs(String),
    Ignored(String),
    Unreadable(String),
}

impl Fate {
    fn is_read(&self) -> bool {
        matches!(self, Fate::Read | Fate::Noted(_))
    }

    fn applied_to(&self, (effect, note): (LineEffect, String)) -> (LineEffect, String) {
        match self {
            _ if effect == LineEffect::Wrong => (effect, note),
            Fate::Noted(more) => (effect, format!("{note} {more}").trim_start().into()),
            Fate::Differs(difference) => (LineEffect::Unsupported, difference.clone()),
            _ => (effect, note),
        }
    }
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

/// True if both systems read the same files, as Redis and Valkey do.
fn is_kin(a: &System, b: &System) -> bool {
    let keys = |system: &System| system.config().homes.first().map(|home| home.keys);
    a == b || keys(a).is_some() && keys(a) == keys(b)
}

/// The system that recognizes the most setting names. Among the databases of a Compose file, `before` comes first.
fn guess_system(entries: &[Assignment], before: &'static System) -> &'static System {
    let entries =
        || entries.iter().filter(|entry| !matches!(entry.fate, Fate::Ignored(_)) || entry.owner.is_some());
    let has_sections = entries().any(|entry| !entry.is_yaml && !entry.section.is_empty());
    let is_present = |system| entries().any(|entry| entry.owner.is_some_and(|owner| is_kin(owner, system)));
    let stays = is_present(before);
    let score = |system: &'static System| {
        let own = || entries().filter(|entry| entry.owner.is_none_or(|owner| is_kin(owner, system)));
        let switches =
            |entry: &Assignment| system.config().switch == Some(&entry.name) && entry.has_value(&["yes"]);
        let is_named = own().any(|entry| entry.section.starts_with(system.id) || switches(entry));
        let known = own().filter(|entry| system.settings.iter().any(|setting| entry.is(setting)));
        let is_owner = own().any(|entry| entry.owner == Some(system));
        (is_named, known.count(), is_present(system), system == before, is_owner)
    };
    let fits = |system: &&System| {
        !system.file.is_empty()
            && if stays { is_kin(system, before) } else { !has_sections || system.config().has_sections }
    };
    // Ties go to the first system in the list.
    let best = SYSTEMS.iter().copied().filter(fits).rev().max_by_key(|system| score(system));
    // A change of system drops all settings, so it needs a reason.
    best.filter(|system| score(system) > (false, 0, false, true, true)).unwrap_or(before)
}

/// The effect and note for a line that the real system doesn't read. Only a setting that matters gets a warning.
fn unread(entry: &Assignment, system: &System, misplaced: Option<String>) -> Option<(LineEffect, String)> {
    let setting = system.settings.iter().find(|setting| entry.is(setting));
    let is_in_files =
        |setting: &SystemSetting| system.config().homes.iter().any(|it| it.keys.contains(&setting.key));
    let is_held = |part| manifest::HOLDERS.contains(&part) || part == "producer";
    let is_lost = entry.is_yaml
        && !entry.section.is_empty()
        && !entry.section.rsplit('.').take(2).any(is_held)
        && !patroni::has_section(entry, system);
    let why = match (&entry.fate, entry.owner) {
        (Fate::Unreadable(why), _) => return Some((LineEffect::Wrong, why.clone())),
        (_, Some(owner)) if !is_kin(owner, system) => {
            return Some((LineEffect::NotSimulated, format!("This line is for {}.", owner.name)));
        }
        (Fate::Ignored(why), _) => why.clone(),
        (_, Some(_)) if setting.is_some_and(|it| !is_in_files(it)) => {
            "The server doesn’t read it from its own settings.".into()
        }
        _ if is_lost && setting.is_some() => {
            format!("We don’t know that {} reads it under {}.", system.name, entry.section)
        }
        _ => misplaced?,
    };
    let matters = setting.is_some() || system.config().fixed.iter().any(|it| it.name == entry.name);
    Some(if matters { (LineEffect::Wrong, why) } else { (LineEffect::NotSimulated, String::new()) })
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
fn apply(
    entry: &Assignment,
    chosen: &mut SystemConfig,
    nodes: Option<&[(NodeId, &str)]>,
) -> (LineEffect, String) {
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
    let mut fate = Fate::Read;
    let value = match setting.values {
        Values::Standbys => match nodes.map(|nodes| standbys::among(&entry.value, nodes)) {
            Some(Ok(value)) => value,
            Some(Err(message)) => return (LineEffect::Wrong, message),
            None => {
                let value;
                (value, fate) = standbys::fitted(&entry.value);
                value
            }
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
    let is_renamed = !name.contains(' ') && !name.replace('-', "_").eq_ignore_ascii_case(&entry.name);
    fate.applied_to((
        effect,
        if is_renamed { format!("{} calls it {name}.", chosen.title()) } else { String::new() },
    ))
}

/// Classifies an unrecognized name as either a typo or a setting that we don't simulate.
fn without_setting(entry: &Assignment, chosen: &SystemConfig) -> (LineEffect, String) {
    let path = format!("{}.{}", entry.section, entry.name);
    let fixed =
        chosen.system().config().fixed.iter().find(|fixed| fixed.name == entry.name || fixed.name == path);
    if let Some(fixed) = fixed.filter(|fixed| !entry.has_value(fixed.simulated)) {
        return (LineEffect::Unsupported, fixed.difference.into());
    }
    let names = chosen.settings().map(|setting| chosen.name(setting));
    let near = names.min_by_key(|name| edit_distance(&entry.name, name));
    match near.filter(|name| name.len() > 4 && edit_distance(&entry.name, name) <= 2) {
        Some(name) => (LineEffect::Unknown, format!("Did you mean {name}?")),
        None => (LineEffect::NotSimulated, String::new()),
    }
}
