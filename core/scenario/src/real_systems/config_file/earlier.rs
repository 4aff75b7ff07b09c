//! Says what a pasted file means for the settings and the files that came before it.

use super::{
    ConfigFile, ConfigLine, Home, LineEffect, UnnamedSetting,
    fitting::Fitting,
    line::{has_name, is_name_of},
};
use crate::{real_systems::SystemSetting, util::distinct};
use alloc::vec::Vec;

/// Gives their defaults to the settings that live in this text's file, but that it doesn't name. Returns all changed settings that it
/// doesn't name.
pub(super) fn reset_unnamed(
    fitting: &mut Fitting,
    earlier: &[ConfigFile],
    text: &str,
) -> Vec<UnnamedSetting> {
    let all: Vec<_> = fitting.settings().collect();
    let home = Home::of(text, &all, fitting.system);
    // A text that starts servers has all of their files, or else gets a warning.
    let is_whole = fitting.data().next().is_some();
    let names = distinct(all.iter().map(|it| it.name.as_str()));
    let earlier = earlier.iter().filter(|file| file.chosen.system() == fitting.system);
    let (old_versions, others): (Vec<_>, Vec<_>) = earlier.partition(|file| file.is_replaced_by(&names));
    let (chosen, mut unnamed) = (&mut fitting.file.chosen, Vec::new());
    for setting in chosen.clone().settings() {
        let is_set_by = |files: &[&ConfigFile]| files.iter().any(|file| file.sets(setting));
        let lives_in = |home: &Home| home.keys.contains(&setting.key);
        let lives_here =
            home.is_some_and(lives_in) || is_whole && chosen.system().config().homes.iter().any(lives_in);
        let is_overruled = is_whole && others.iter().any(|file| file.starts_servers() && file.sets(setting));
        let is_reset = (lives_here || is_set_by(&old_versions)) && !is_set_by(&others) || is_overruled;
        let is_named =
            all.iter().any(|it| is_name_of(setting, it) && it.fate.is_read() && !it.is_for_other_programs());
        let (value, default) = (chosen.get(setting.key), chosen.default(setting));
        if !is_named && value != default {
            unnamed.push(UnnamedSetting { name: chosen.name(setting), value: value.into(), is_reset });
        }
        if is_reset {
            // A default is always valid.
            let _ = chosen.set(setting.key, default);
        }
    }
    unnamed
}

/// Corrects the list for the settings that the rules of the system have changed since.
pub(super) fn settle_unnamed(file: &mut ConfigFile) {
    let chosen = &file.chosen;
    file.unnamed.retain_mut(|unnamed| {
        let setting = chosen.settings().find(|it| chosen.name(it) == unnamed.name);
        let is_kept = setting.is_some_and(|it| chosen.get(it.key) == unnamed.value);
        let was_reset = unnamed.is_reset;
        unnamed.is_reset &= !is_kept;
        was_reset || is_kept
    });
}

impl ConfigFile {
    fn starts_servers(&self) -> bool {
        self.lines.iter().any(|line| line.name == "servers" && line.note.is_empty())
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

    pub(super) fn sets(&self, setting: &SystemSetting) -> bool {
        let is_followed =
            |line: &&ConfigLine| matches!(line.effect, LineEffect::Used | LineEffect::Unsupported);
        self.lines.iter().filter(is_followed).any(|line| has_name(setting, &line.name, true))
    }
}
