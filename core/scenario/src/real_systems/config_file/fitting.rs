//! A report in the making: the servers of the chosen system, and what has been decided about the run so far.

use super::{ClusterSize, ConfigFile, ConfigLine, ConfigReport, LineEffect, guess::is_kin};
use crate::{
    real_systems::{
        System, SystemConfig,
        deployment::{Deployment, Role, Server, Setting, Storage},
    },
    util::limit,
};
use alloc::{collections::BTreeMap, format, string::String, vec::Vec};

pub(in crate::real_systems) struct Fitting<'a> {
    pub(super) deployment: &'a Deployment,
    pub(super) system: &'static System,
    /// The servers and topics of the cluster that is simulated.
    pub(super) servers: Vec<&'a Server>,
    /// The settings for all of them.
    pub(super) shared: Vec<&'a Setting>,
    pub(super) file: ConfigFile,
    /// The lines that the real servers don't read. The rules of a system never see them.
    pub(super) unread: Vec<ConfigLine>,
    pub(super) size: Option<ClusterSize>,
    /// The line that the size comes from, if it is in this text.
    pub(super) size_line: Option<usize>,
    assumed: Vec<String>,
}

impl<'a> Fitting<'a> {
    pub(super) fn new(deployment: &'a Deployment, chosen: SystemConfig, size: Option<ClusterSize>) -> Self {
        let system = chosen.system();
        let is_own = |owner: &System| is_kin(owner, system);
        // Cassandra next to ScyllaDB is another cluster, though both read the same file.
        let has_exact =
            deployment.servers.iter().any(|server| server.system == system && server.role.has_data());
        let is_in_run = |server: &Server| {
            let is_apart =
                has_exact && server.system != system && server.role.has_data() && !server.is_linked;
            is_own(server.system) && !is_apart
        };
        let mut fitting = Fitting {
            deployment,
            system,
            servers: deployment.servers.iter().filter(|it| is_in_run(it) && it.count != Some(0)).collect(),
            shared: deployment.shared.iter().filter(|it| it.owner.is_none_or(is_own)).collect(),
            file: ConfigFile { chosen, lines: Vec::new(), unnamed: Vec::new(), replaced_system: None },
            unread: Vec::new(),
            size,
            size_line: None,
            assumed: Vec::new(),
        };
        fitting.keep_one_cluster();
        let others = deployment.servers.iter().filter(|it| !is_in_run(it));
        let others = others.flat_map(|server| server.settings.iter().map(|it| (it, server.system)));
        let shared =
            deployment.shared.iter().filter_map(|it| Some((it, it.owner.filter(|owner| !is_own(owner))?)));
        let line = |(it, owner): (&Setting, &System)| {
            it.line(LineEffect::NotSimulated, format!("This line is for {}.", owner.name))
        };
        fitting.unread.extend(others.chain(shared).map(line));
        fitting
    }

    /// Keeps the first cluster, and servers that name none.
    fn keep_one_cluster(&mut self) {
        let mut named = self.data().filter(|it| !it.cluster.is_empty());
        let Some(first) = named.next() else { return };
        if let Some(other) = named.find(|it| it.cluster != first.cluster) {
            let note = format!(
                "The text has several clusters. The run is about {}.",
                crate::util::shortened(&first.cluster)
            );
            self.differs(other.line, "cluster", &note);
        }
        self.servers.retain(|it| it.cluster.is_empty() || it.cluster == first.cluster);
    }

    pub(super) fn data(&self) -> impl Iterator<Item = &'a Server> + use<'a> {
        self.servers.clone().into_iter().filter(|it| it.role.has_data())
    }

    pub(super) fn count(&self, is_it: impl Fn(&Server) -> bool) -> usize {
        self.servers.iter().filter(|it| is_it(it)).map(|it| it.count.unwrap_or(1)).sum()
    }

    /// All settings, the shared ones first.
    pub(super) fn settings(&self) -> impl DoubleEndedIterator<Item = &'a Setting> {
        self.shared.iter().copied().chain(self.servers.iter().flat_map(|it| &it.settings))
    }

    /// The last setting with this name that any server reads.
    pub(super) fn setting(&self, name: &str) -> Option<&'a Setting> {
        self.settings().rfind(|it| it.name == name && it.fate.is_read())
    }

    pub(super) fn note(&mut self, number: usize, name: &str, value: &str, effect: LineEffect, note: &str) {
        self.file.lines.push(ConfigLine {
            number,
            name: name.into(),
            value: value.into(),
            effect,
            note: note.into(),
        });
    }

    /// Reports a way in which the run differs from this line.
    pub(super) fn differs(&mut self, number: usize, name: &str, note: &str) {
        self.note(number, name, "", LineEffect::Unsupported, note);
    }

    /// Changes a setting of the run because of a line that isn't that setting.
    pub(super) fn choose(&mut self, key: &str, value: &str, number: usize, note: &str) {
        let chosen = &mut self.file.chosen;
        let Some(setting) = chosen.settings().find(|it| it.key == key) else { return };
        let is_news = chosen.get(key) != value || chosen.default(setting) != value;
        if chosen.set(key, value).is_ok() && is_news {
            let name = chosen.name(setting).to_ascii_lowercase();
            self.note(number, &name, value, LineEffect::Used, note);
        }
    }

    pub(super) fn assume(&mut self, sentence: impl Into<String>) {
        self.assumed.push(sentence.into());
    }

    pub(super) fn resize(&mut self, servers: usize, line: usize) {
        (self.size, self.size_line) =
            (Some(ClusterSize::whole(servers.clamp(1, limit::SIM_NODES as usize))), Some(line));
        if servers > limit::SIM_NODES as usize {
            self.differs(line, "servers", &format!("The run has only {} of your servers.", limit::SIM_NODES));
        }
    }

    /// Gives the run the servers that hold data.
    pub(super) fn count_servers(&mut self) {
        let Some(first) = self.data().next() else { return };
        if self.data().any(|it| it.count.is_none()) {
            return;
        }
        let (all, followers) =
            (self.count(|it| it.role.has_data()), self.count(|it| it.role == Role::Follower));
        let elects = self.file.chosen.get("fo").is_empty();
        let second_leader = self.data().filter(|it| it.role != Role::Follower).nth(1);
        match second_leader.filter(|_| followers > 0 && !elects && all > followers + 1) {
            Some(other) => {
                self.resize(followers + 1, first.line);
                self.differs(
                    other.line,
                    "servers",
                    "Several servers follow no other. The run has one of them, and all the followers.",
                );
            }
            None => self.resize(all, first.line),
        }
    }

    /// Reports the size and the storage. `nodes` is the size of the caller's own cluster, if it has one.
    pub(super) fn describe_servers(&mut self, nodes: Option<usize>) {
        match (self.size.zip(self.size_line), nodes) {
            (Some((size, line)), Some(nodes)) if size.copies != nodes => {
                self.differs(
                    line,
                    "servers",
                    &format!("The simulated cluster has {nodes} servers, and yours has {}.", size.copies),
                );
            }
            (Some((size, line)), _) => {
                self.note(line, "servers", &format!("{}", size.servers), LineEffect::Used, "");
            }
            (None, _) => {
                let kept = self.size.map_or_else(|| "three".into(), |size| format!("{}", size.servers));
                self.assume(format!("The text doesn’t say how many servers there are. The run has {kept}."));
            }
        }
        for server in self.data() {
            if let Storage::Ephemeral(line) = server.storage {
                self.differs(line, "storage", "Without a lasting volume, a server that is replaced comes back empty. Here it keeps its disk.");
            }
            if let Some(line) = server.unseen_scripts.filter(|_| self.size.is_some_and(|it| it.servers > 1)) {
                self.differs(
                    line,
                    "scripts",
                    "They aren’t in this text, and may change how the servers replicate.",
                );
            }
        }
        if self.data().next().is_none() || self.data().any(|it| it.storage == Storage::Unknown) {
            self.assume("A server that restarts still has its disk.");
        }
    }

    /// Servers can share a line, through an alias or a mounted file. It is listed once, with its most serious effect.
    pub(super) fn finish(mut self) -> ConfigReport {
        use LineEffect::{Default, NotSimulated, Replaced, Unknown, Unsupported, Used, Wrong};
        let rank = |line: &ConfigLine| {
            [NotSimulated, Replaced, Default, Used, Unknown, Wrong, Unsupported]
                .iter()
                .position(|it| *it == line.effect)
        };
        let (mut places, mut lines) = (BTreeMap::new(), Vec::<ConfigLine>::new());
        for line in self.file.lines.drain(..).chain(self.unread) {
            let at =
                *places.entry((line.number, line.name.clone(), line.value.clone())).or_insert(lines.len());
            match lines.get_mut(at) {
                Some(known) if rank(known) < rank(&line) => *known = line,
                Some(known)
                    if line.effect == Unsupported && known.note != line.note && known.value.is_empty() =>
                {
                    known.note = format!("{} {}", known.note, line.note);
                }
                Some(_) => {}
                None => lines.push(line),
            }
        }
        ConfigReport {
            file: ConfigFile { lines, ..self.file },
            size: self.size,
            assumed: self.assumed,
            refusal: None,
        }
    }
}
