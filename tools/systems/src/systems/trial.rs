use super::{Numbers, Outcome, size};
use quorate_model::{
    protocol::Behaviour,
    real_systems::{ClusterSize, Incident, SYSTEMS, System, SystemConfig},
    scenario::{Parsed, Scenario, default_behaviour, key, parse},
    util::{Named, limit},
};

/// The systems and incident that the reader chose, encoded in the address as `sys=mysql.8-4&what=crash`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trial {
    pub chosen: SystemConfig,
    /// The previously chosen system, kept for comparison.
    pub other: Option<SystemConfig>,
    pub incident: &'static Incident,
    /// The number of servers that have the data, unless it is the usual one.
    pub servers: Option<usize>,
    pub numbers: Numbers,
    /// A link keeps its run. One that names a system, but neither version 4 nor 5, has version 2.
    pub behaviour: Behaviour,
}

/// The default address, used if the URL has none.
/// A system opens with an incident whose recording proves its point. For these, that isn't the usual one.
const OPENINGS: [(&str, &str); 3] =
    [("kafka", "acks-1"), ("mariadb", "behind"), ("mysql", "semi-sync-timeout")];
const START: &str = "sys=postgresql.17&set=none&what=crash";

impl Trial {
    /// Parses an address. Missing or invalid fields get their defaults.
    pub fn read(address: &str) -> Trial {
        let address = address.trim_start_matches(['#', '?']);
        let is_new = field(address, "sys").is_none();
        let address = if address.is_empty() { START } else { address };
        let value = |key: &str| field(address, key);
        let scenario = parse_systems(address).scenario;
        let mut systems = scenario
            .modes()
            .iter()
            .map(|mode| mode.system.clone().filter(|chosen| SYSTEMS.contains(&chosen.system())));
        let chosen = systems.next().flatten().unwrap_or_else(|| SystemConfig::new(SYSTEMS[0]));
        let other = systems.next().flatten().filter(|other| *other != chosen);
        let opening =
            OPENINGS.iter().find(|(id, _)| *id == chosen.system().id).map(|(_, incident)| *incident);
        let opening = opening.filter(|_| value("set").is_none() && other.is_none());
        let incident = incident(chosen.system(), value("what").or(opening).unwrap_or_default());
        let numbers = Numbers::read(|key| value(key).map(Into::into));
        let behaviour = match value("model") {
            Some("4") => Behaviour::V4,
            Some("5") => Behaviour::V5,
            _ if is_new => default_behaviour(true),
            _ => Behaviour::V2,
        };
        let trial = Trial { chosen, other, incident, servers: None, numbers, behaviour };
        // Of a larger cluster of Kafka, only `rf` brokers have the partition.
        let servers = [key::NODES, key::RF].iter().filter_map(|key| value(key)?.parse().ok()).min();
        let trial = trial.with_servers(servers);
        // If the link has no settings, use the incident's settings.
        if value("set").is_some() { trial } else { trial.with_incident(trial.incident.id) }
    }

    /// The trial with the settings of a pasted file. Another system may lack the incident, and isn't compared with the old one.
    pub(super) fn with_pasted(&self, chosen: SystemConfig) -> Trial {
        let other = self.other.clone().filter(|_| chosen.system() == self.chosen.system());
        Trial { incident: incident(chosen.system(), self.incident.id), chosen, other, ..self.clone() }
    }

    /// The same trial with this many servers. If its incident doesn't fit them, it gets one that does.
    #[must_use]
    pub(super) fn with_servers(&self, servers: Option<usize>) -> Trial {
        let (system, usual) = (self.chosen.system(), ClusterSize::USUAL.copies);
        let most = if system.has_leader() { limit::SIM_NODES as usize } else { usual };
        let is_adjustable =
            self.other.iter().chain([&self.chosen]).all(|it| size::is_adjustable(it.system()));
        let servers = servers.map(|it| it.clamp(1, most)).filter(|it| *it != usual && is_adjustable);
        let fits = |incident: &&Incident| servers.is_none_or(|servers| size::fits(incident, servers));
        let incident =
            [self.incident].into_iter().chain(system.incidents()).find(fits).unwrap_or(self.incident);
        Trial { incident, servers, ..self.clone() }
    }

    pub(super) fn server_count(&self) -> usize {
        self.servers.unwrap_or(ClusterSize::USUAL.copies)
    }

    /// The reason why this cluster can't have these settings, such as a standby that it lacks.
    pub(super) fn refusal(&self) -> Option<String> {
        let problem =
            parse_systems(&self.address()).problems.into_iter().find(|it| it.field.starts_with("set"))?;
        Some(format!("A setting {}.", problem.message))
    }

    /// A message for the reader if [`read`](Self::read) can't use this address's system or settings and has to replace them.
    pub(crate) fn problem(address: &str) -> Option<String> {
        let address = address.trim_start_matches(['#', '?']);
        let Parsed { scenario, problems, .. } = parse_systems(address);
        let asked = scenario.modes().first().and_then(|mode| mode.system.as_ref());
        let reason = match problems.iter().find(|problem| [key::SYS, key::SET].contains(&&*problem.field)) {
            Some(problem) if problem.field == "sys" => format!("“{}” {}", problem.value, problem.message),
            Some(problem) => problem.message.clone(),
            None => {
                let system = asked.map(SystemConfig::system).filter(|system| !SYSTEMS.contains(system))?;
                format!("only the playground can simulate {}", system.name)
            }
        };
        let shown = Trial::read(address).chosen;
        let shown = if asked == Some(&shown) { "its default settings".into() } else { shown.title() };
        Some(format!("We can’t follow this link: {reason}. You see {shown} instead."))
    }

    /// A system's name and its link to the playground, if the address names one that only runs there.
    pub(super) fn elsewhere(address: &str) -> Option<(&'static str, String)> {
        let scenario = parse_systems(address.trim_start_matches(['#', '?'])).scenario;
        let chosen = scenario.modes().first()?.system.as_ref()?;
        let (example, [system, set]) = (chosen.system().example()?, chosen.address());
        let model = default_behaviour(true).id();
        Some((chosen.system().name, format!("../play/#v=1&s={example}&sys={system}&set={set}&model={model}")))
    }

    /// The inverse of [`read`](Self::read).
    pub fn address(&self) -> String {
        let model = if self.is_current() { format!("&model={}", self.behaviour.id()) } else { String::new() };
        let servers = self.servers.map_or_default(|servers| format!("&nodes={servers}"));
        format!("{}{servers}&what={}{}{model}", self.systems(), self.incident.id, self.numbers.write())
    }

    /// True if the run has the corrections that the lab found.
    pub(super) fn is_current(&self) -> bool {
        self.behaviour >= Behaviour::V4
    }

    /// The same trial in the corrected simulation.
    #[must_use]
    pub(crate) fn corrected(self) -> Trial {
        Trial { behaviour: default_behaviour(true), ..self }
    }

    /// The outcome reported in the source that documents the incident. `None` if the current settings differ from the documented
    /// ones.
    pub(super) fn documented_outcome(&self) -> Option<&'static str> {
        let described = SystemConfig::new(self.chosen.system()).with_settings(self.incident.set);
        let is_same =
            self.chosen.settings().all(|setting| self.chosen.get(setting.key) == described.get(setting.key));
        (is_same && !self.incident.outcome.is_empty()).then_some(self.incident.outcome)
    }

    /// The scenario for the one-year forecast.
    pub(super) fn year(&self) -> Result<Scenario, String> {
        self.numbers.scenario(&self.systems())
    }

    /// True if both trials have the same one-year forecast, so it can be reused.
    pub(super) fn is_same_year(&self, other: &Trial) -> bool {
        (&self.chosen, &self.numbers) == (&other.chosen, &other.numbers)
    }

    fn systems(&self) -> String {
        let [system, settings] = self.chosen.address();
        let mut address = format!("sys={system}&set={settings}");
        if let Some(other) = &self.other {
            let [system, settings] = other.address();
            address.extend(["&sys2=", &system, "&set2=", &settings]);
        }
        address
    }

    /// The whole trial as a playground scenario.
    pub fn scenario(&self) -> Scenario {
        let params =
            self.servers.map_or_else(|| self.incident.params.into(), |it| size::params(self.incident, it));
        let model = self.behaviour.id();
        parse(&format!("v=1&s=crash-modes&modes=1&model={model}&{params}&{}", self.systems())).scenario
    }

    /// The same trial on a different system, with settings as similar as possible. The previous system is kept for comparison.
    #[must_use]
    pub fn switched(&self, system: &'static System) -> Trial {
        if *system == *self.chosen.system() {
            return self.clone();
        }
        let incident = incident(system, self.incident.id);
        if let Some(other) = self.other.clone().filter(|other| other.system() == system) {
            // Switching back restores the previous system exactly as it was.
            return Trial { chosen: other, other: Some(self.chosen.clone()), incident, ..self.clone() }
                .with_servers(self.servers);
        }
        let is_comparable = incident.id == self.incident.id;
        Trial {
            chosen: self.chosen.like(system),
            other: is_comparable.then(|| self.chosen.clone()),
            incident,
            ..self.clone()
        }
        .with_servers(self.servers)
    }

    /// The same incident in all other systems of the same kind, with their defaults.
    pub(super) fn in_other_systems(&self) -> Vec<Outcome> {
        let others = SYSTEMS.iter().filter(|system| ***system != *self.chosen.system());
        let others = others.filter(|system| self.servers.is_none() || size::is_adjustable(system));
        let trials =
            others.map(|system| Trial { chosen: SystemConfig::new(system), other: None, ..self.clone() });
        let is_possible =
            |trial: &Trial| incident(trial.chosen.system(), self.incident.id).id == self.incident.id;
        trials.filter(is_possible).filter_map(|trial| Outcome::new(trial).ok()).collect()
    }

    /// Switches to another incident. A system-specific incident also applies the settings that it needs.
    #[must_use]
    pub fn with_incident(&self, id: &str) -> Trial {
        let incident = incident(self.chosen.system(), id);
        let servers = self.servers.filter(|servers| size::fits(incident, *servers));
        let mut next = Trial { incident, servers, ..self.clone() };
        if !self.incident.set.is_empty() && self.chosen == self.chosen.with_settings(self.incident.set) {
            // Clear the settings that the previous incident applied.
            next.chosen = self.chosen.with_settings("none");
        }
        if !incident.outcome.is_empty() {
            next.chosen = self.chosen.with_settings(incident.set);
            next.other = None;
        }
        next
    }
}

/// The incident with this id, or else the first generic incident for this kind of system.
fn incident(system: &'static System, id: &str) -> &'static Incident {
    let mut incidents = system.incidents();
    let first = system
        .incidents()
        .nth(system.manual().incidents.len())
        .unwrap_or_else(|| unreachable!("every kind has some"));
    incidents.find(|incident| incident.id == id).unwrap_or(first)
}

/// Parses the systems and their settings with the playground's parser.
fn parse_systems(address: &str) -> Parsed {
    let known = ["nodes", "sys", "set", "sys2", "set2"]
        .into_iter()
        .filter_map(|key| Some(format!("&{key}={}", field(address, key)?)));
    parse(&format!("v=1{}", known.collect::<String>()))
}

pub(crate) fn field<'a>(address: &'a str, key: &str) -> Option<&'a str> {
    address.split('&').find_map(|field| field.strip_prefix(key)?.strip_prefix('='))
}
