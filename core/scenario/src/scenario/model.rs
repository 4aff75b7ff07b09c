//! [`Scenario`], the state of the page, and its getters.

use super::{
    Case, ClockOptions, Cluster, CommitOptions, Example, Experiment, Focus, ForecastOptions, GroupOptions,
    Keys, LoadOptions, MergingOptions, Mode, MoveOptions, Pane, QueryOptions, RaftOptions, RangeOptions,
    SchemeKind, ScriptLine, Show, StalenessOptions, Text, Vocabulary, preset,
};
use crate::{
    quorum::{Level, Quorum, QuorumError},
    util::DcId,
};
use alloc::string::String;
use alloc::vec::Vec;
use strum::{IntoStaticStr, VariantArray};

/// All the settings that the user chose. Always valid, because presets, links and edits are validated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scenario {
    pub(super) vocabulary: &'static Vocabulary,
    pub(super) preset: &'static Example,
    pub(super) example: super::example::ExampleScenario,
    pub(super) now: Cluster,
    pub(super) before: Cluster,
    /// The cluster that `now` is compared with.
    pub(super) other: Option<Cluster>,
    pub(crate) experiment: Experiment,
    pub(super) keys: Keys,
    pub(super) pick: Text,
    /// Keys that the author has named, to show where they go.
    pub named_keys: Vec<Text>,
    pub key_picture: super::KeyPicture,
    /// The kind of new keys in a plot, if the author has chosen one.
    pub new_keys: Option<super::NewKeys>,
    /// True if a line of the text says more than this scenario, so that no expectation can be checked.
    pub is_read_loosely: bool,
    /// False if the author gave only the order of events, so that pictures leave out their times.
    pub shows_times: bool,
    /// Set if the scenario asks what can go wrong.
    pub wanted: Option<super::Wanted>,
    pub nevers: Vec<super::Never>,
    pub headline: Option<super::AuthorsHeadline>,
    pub notes: Vec<(super::NoteSubject, String)>,
    pub(super) show: Show,
    pub(super) level: Level,
    /// The client's data centre, for local consistency levels. Defaults to the first data centre.
    pub(super) level_dc: Option<DcId>,
    pub(super) staleness: StalenessOptions,
    pub(super) forecast: ForecastOptions,
    pub(super) raft: RaftOptions,
    pub(super) groups: GroupOptions,
    pub(super) commit: CommitOptions,
    pub(super) merging: MergingOptions,
    pub(super) load: LoadOptions,
    pub(super) ranges: RangeOptions,
    pub(super) queries: QueryOptions,
    pub(super) moving: MoveOptions,
    pub(super) clocks: ClockOptions,
    pub(super) plot: Vec<super::PlotLine>,
    pub(super) alternative: Option<super::Alternative>,
    pub(super) diagram: super::DiagramKind,
    /// Counts from 1.
    pub(super) followed_event: Option<u32>,
    pub(super) own_values: Vec<super::setups::OwnValue>,
    pub(super) narration: super::Narration,
    /// The fields `challenge` and `start`. Only the crate of challenges knows what they mean.
    pub(super) challenge: Option<String>,
    pub(super) start: Option<String>,
    pub(super) theme: Theme,
    pub(super) text: TextSize,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum Theme {
    /// Follows the theme of the user's operating system.
    #[default]
    Auto,
    Light,
    Dark,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum TextSize {
    /// The text size for an ordinary screen.
    #[default]
    Normal,
    /// For a projector: larger, with fewer words.
    Large,
}

impl Scenario {
    /// The same scenario as changes to another example. Its nodes keep their names, and so their tokens.
    #[must_use]
    pub fn starting_from(&self, preset: &'static Example) -> Scenario {
        let mut own = Scenario { vocabulary: Vocabulary::FULL, preset, ..self.clone() };
        for cluster in [&mut own.now, &mut own.before].into_iter().chain(&mut own.other) {
            cluster.set_naming(preset.naming);
        }
        own
    }

    /// The preset that the address starts from.
    pub const fn preset(&self) -> &'static Example {
        self.preset
    }

    /// The topic of the example's headline. `None` once the user has edited the cluster or the simulation, since the headline
    /// is then about that edit.
    pub fn focus(&self) -> Option<Focus> {
        let start = self.example();
        let is_same_cluster =
            (&self.now, &self.before, &self.other) == (&start.now, &start.before, &start.other);
        let is_same = is_same_cluster && self.experiment.is_same_except_time_shown(&start.experiment);
        (is_same && !self.preset.is_blank()).then_some(self.preset.focus)
    }

    /// The cluster after the change shown.
    pub const fn now(&self) -> &Cluster {
        &self.now
    }

    /// The cluster before the change shown. The same as [`now`](Self::now) if there was no change.
    pub const fn before(&self) -> &Cluster {
        &self.before
    }

    /// True if the change shown affects only the token rule.
    pub fn compares_token_rules(&self) -> bool {
        let Cluster { token_rule, departures, .. } = &self.before;
        self.now.token_rule != *token_rule
            && self.before
                == Cluster { token_rule: *token_rule, departures: departures.clone(), ..self.now.clone() }
    }

    /// The cluster that the user chose for comparison.
    pub const fn other(&self) -> Option<&Cluster> {
        self.other.as_ref()
    }

    /// The views that the user chose. Some may be unavailable: see [`shows`](Self::shows).
    pub const fn show(&self) -> Show {
        self.show
    }

    /// True if the view is on the page, either by the user's choice or as a fallback for an otherwise empty page.
    pub fn shows(&self, pane: Pane) -> bool {
        match pane {
            _ if self.is_drawn_as_architecture() => pane == Pane::Racks,
            Pane::Ring => self.shows_ring(),
            Pane::Racks => self.shows_racks(),
            Pane::Time => self.shows_time(),
            // Multi-leader replication and Raft have their own views, which replace the timeline.
            pane if self.show.has_time() && self.experiment.traits().pane == Some(pane) => true,
            pane => self.show.has(pane),
        }
    }

    /// True if the ring view is shown. It requires a ring or hash mod N, and is the fallback for the time view if there is
    /// nothing to simulate.
    pub fn shows_ring(&self) -> bool {
        let is_chosen =
            self.show.has_ring() || (self.show == Show::TIME && !self.experiment.traits().is_simulated());
        is_chosen
            && !self.is_drawn_as_architecture()
            && matches!(self.now.scheme(), SchemeKind::Ring | SchemeKind::Mod)
    }

    /// True if the rack view is shown, either because the user chose it or because the page would otherwise be empty.
    pub fn shows_racks(&self) -> bool {
        let mut others = Pane::VARIANTS.iter().filter(|pane| **pane != Pane::Racks);
        self.show.has_racks() || !others.any(|pane| self.shows(*pane))
    }

    /// True if the time view is shown. It requires replication, since otherwise there is nothing to simulate.
    pub fn shows_time(&self) -> bool {
        self.show.has_time() && self.experiment.traits().has_timeline() && !self.is_drawn_as_architecture()
    }

    /// The settings of the simulation.
    pub const fn experiment(&self) -> &Experiment {
        &self.experiment
    }

    /// One to three sets of rules that run side by side.
    pub fn modes(&self) -> &[Mode] {
        self.experiment.modes()
    }

    /// The consistency level of requests.
    pub const fn level(&self) -> Level {
        self.level
    }

    /// The read and write levels, if the first mode sets either one separately. An unset one falls back to
    /// [`level`](Self::level).
    pub fn split_levels(&self) -> Option<[Level; 2]> {
        let chosen = self.modes().first()?.levels();
        let is_split = chosen.iter().any(Option::is_some);
        is_split.then(|| chosen.map(|level| level.unwrap_or(self.level)))
    }

    /// N, W and R, with W and R from the first mode. Fails if the combination is invalid.
    pub fn quorum(&self) -> Result<Quorum, QuorumError> {
        let rules = self.modes().first().map(|mode| &mode.quorum);
        let (w, r) = rules.map_or((1, 1), |rules| (rules.w, rules.r));
        Quorum::new(self.now.replicas(), w, r)
    }

    /// The settings of the probability calculations.
    pub const fn staleness(&self) -> &StalenessOptions {
        &self.staleness
    }

    /// The client's data centre, for local consistency levels.
    pub fn level_dc(&self) -> DcId {
        let first = || self.now.dcs().first().copied().unwrap_or(DcId(1));
        self.level_dc.filter(|dc| self.now.dcs().contains(dc)).unwrap_or_else(first)
    }

    /// The same scenario with all nodes powered on, and without a script.
    #[must_use]
    pub fn calm(&self) -> Scenario {
        Scenario {
            now: self.now.all_on(),
            experiment: Experiment { script: Vec::new(), ..self.experiment.clone() },
            ..self.clone()
        }
    }

    /// The same cluster and rules, with one client that runs `script` and never retries. Forecasts use it.
    /// The script must be in order, and may be longer than an address allows.
    #[must_use]
    pub fn probed(&self, script: Vec<ScriptLine>, until_ns: u64, timeout_ns: u64) -> Scenario {
        let (calm, cases) = (self.calm(), [Case::START].into());
        let experiment =
            Experiment { cases, clients: 1, script, until_ns, timeout_ns, retries: 0, ..calm.experiment };
        Scenario { experiment, ..calm }
    }

    pub const fn merging(&self) -> &MergingOptions {
        &self.merging
    }

    pub const fn load(&self) -> &LoadOptions {
        &self.load
    }

    pub const fn ranges(&self) -> &RangeOptions {
        &self.ranges
    }

    pub const fn queries(&self) -> &QueryOptions {
        &self.queries
    }

    pub const fn clocks(&self) -> &ClockOptions {
        &self.clocks
    }

    /// The inputs to the forecast: failure rates and the write rate.
    pub const fn forecast(&self) -> &ForecastOptions {
        &self.forecast
    }

    /// The keys that the page distributes over the nodes and counts.
    pub const fn keys(&self) -> &Keys {
        &self.keys
    }

    /// The key that the user chose to follow.
    pub const fn pick(&self) -> &Text {
        &self.pick
    }

    /// True if the followed key is not the default one.
    pub fn has_chosen_key(&self) -> bool {
        self.pick.as_str() != preset::DEFAULT_KEY
    }

    pub const fn theme(&self) -> Theme {
        self.theme
    }

    pub const fn text(&self) -> TextSize {
        self.text
    }

    /// Checks the invariants. Tests call it after every edit and every address.
    pub fn check(&self) -> Result<(), String> {
        self.now.check()?;
        self.before.check()?;
        self.other.as_ref().map_or(Ok(()), Cluster::check)?;
        self.experiment.check(&self.now)?;
        if self.keys.count() > crate::util::limit::KEYS {
            return Err("broken: keys are within their limit".into());
        }
        Ok(())
    }
}
