//! Fits a run to a pasted configuration: its system, version, size, failover and settings. It reports each line that the run can't
//! follow, and each fact that it had to assume. `deployment` reads the text.

mod earlier;
mod failover;
mod fitting;
mod guess;
mod home;
mod line;
mod rules;
mod settings;
pub(super) mod shapes;
mod standbys;
mod strangers;
#[cfg(test)]
mod tests;
mod version;

use super::{System, SystemConfig, deployment::Deployment};
use crate::util::{NodeId, OrderBy, intake};
use alloc::{format, string::String, vec::Vec};
use fitting::Fitting;
pub(super) use home::Home;
pub(super) use rules::{ConfigFiles, Fixed, Harmful, Product, Side};
use standbys::Standbys;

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

/// A configuration file, with all that it says about the cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConfigReport {
    pub file: ConfigFile,
    /// `None` if no text has said how many servers there are.
    pub size: Option<ClusterSize>,
    /// A sentence for each fact that the run needs, and that the text doesn't give.
    pub assumed: Vec<String>,
    /// Set if the text is about a system whose configuration we don't read. The settings and the size are then those from before, and
    /// their run says nothing about the text.
    pub refusal: Option<Refusal>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refusal {
    /// A sentence that says what the text is about.
    pub reason: String,
    /// That system, if we can simulate it without its configuration.
    pub simulated: Option<&'static System>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClusterSize {
    pub servers: usize,
    /// The number of servers that have the partition of a run.
    pub copies: usize,
}

impl ClusterSize {
    /// The size of a run that nobody chose a size for.
    pub const USUAL: ClusterSize = ClusterSize::whole(3);

    pub const fn whole(servers: usize) -> Self {
        ClusterSize { servers, copies: servers }
    }

    /// Its fields in an address, each after a `&`.
    pub fn address(self, system: &System) -> String {
        match self {
            _ if system.has_replication_factor() && self.copies < self.servers => {
                format!("&nodes={}&rf={}", self.servers, self.copies)
            }
            // A ring chooses the replicas itself.
            _ if !system.has_leader() && self.copies != self.servers.min(Self::USUAL.copies) => {
                format!("&nodes={}&rf={}", self.servers, self.copies)
            }
            _ if !system.has_leader() => format!("&nodes={}", self.servers),
            _ => format!("&nodes={}", self.copies),
        }
    }
}

impl ConfigReport {
    /// Reads a text after other files were pasted. Their settings stay, unless this is a new version of their file. Anything that the
    /// text doesn't say comes from `before` and `size`, if it is about the same system.
    pub fn read(
        earlier: &[ConfigFile],
        text: &str,
        before: &SystemConfig,
        size: Option<ClusterSize>,
    ) -> Self {
        Self::read_with(earlier, text, before, size, None)
    }

    fn read_with(
        earlier: &[ConfigFile],
        text: &str,
        before: &SystemConfig,
        size: Option<ClusterSize>,
        nodes: Option<&[(NodeId, &str)]>,
    ) -> Self {
        let text = &intake::plain(text);
        let deployment = Deployment::read(text, before.system());
        let system = guess::system(&deployment, before.system());
        let is_same = system == before.system();
        let chosen = if is_same { before.clone() } else { SystemConfig::new(system) };
        let mut fitting = Fitting::new(&deployment, chosen, size.filter(|_| is_same));
        version::fit(&mut fitting);
        fitting.file.unnamed = earlier::reset_unnamed(&mut fitting, earlier, text);
        fitting.count_servers();
        failover::fit(&mut fitting);
        let standbys = nodes.map_or_else(|| Standbys::for_run(&mut fitting), Standbys::Named);
        settings::fit(&mut fitting, standbys);
        (system.config().settle)(&mut fitting.file);
        (system.config().shape)(&mut fitting);
        fitting.describe_servers(nodes.map(<[_]>::len));
        strangers::report_left_out(&mut fitting);
        let mut report = fitting.finish();
        if strangers::are_the_subject(&deployment, &report.file)
            && let Some(refusal) = strangers::refusal(&deployment, before, size)
        {
            return refusal;
        }
        report.file.replaced_system =
            (!is_same && before.changes().next().is_some()).then_some(before.system());
        report.file.lines.order_by_key(|line| line.number);
        earlier::settle_unnamed(&mut report.file);
        report
    }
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
        ConfigReport::read_with(earlier, text, before, None, Some(nodes)).file
    }

    /// A warning if no line is a setting that we simulate. That doesn't mean that the servers have their defaults.
    pub fn nothing_recognised(&self) -> Option<&'static str> {
        let is_known = |line: &ConfigLine| matches!(line.effect, LineEffect::Used | LineEffect::Default);
        (!self.lines.iter().any(is_known))
            .then_some("We recognised no setting that we simulate, so the run may not match your servers.")
    }

    /// The value in the last line with this name.
    pub(super) fn value_of(&self, name: &str) -> Option<&str> {
        self.lines.iter().rfind(|line| line.name == name).map(|line| line.value.as_str())
    }

    /// Says what the last line with this name really does, and so the lines of other servers that equal it.
    pub(super) fn explain(&mut self, name: &str, effect: LineEffect, note: &str) {
        let value = self.value_of(name).map(String::from);
        let is_it = |line: &&mut ConfigLine| line.name == name && Some(&line.value) == value.as_ref();
        for line in self.lines.iter_mut().filter(is_it).filter(|line| line.effect != LineEffect::Replaced) {
            (line.effect, line.note) = (effect, note.into());
        }
    }
}
