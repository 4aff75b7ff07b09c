//! The default for every setting, used unless an example or an address overrides it. Shared links rely on these values.
//!
//! Simulations start from `Experiment::start`, and each protocol from its `Rules::DEFAULT`.

use super::{
    ClockOptions, Cluster, CommitOptions, Example, Experiment, ForecastOptions, Generated, GroupOptions,
    Keys, LoadOptions, MergingOptions, MoveOptions, PlacementKind, QueryOptions, RackLayout, RaftOptions,
    RangeOptions, Replicas, Scenario, SchemeKind, Show, StalenessOptions, Text, TextSize, Theme, TokenRule,
    Vocabulary,
};
use crate::{
    hash::HashFn,
    quorum::Level,
    util::{IdMap, IdSet, NodeId},
};
use alloc::vec::Vec;

use super::preset::DEFAULT_KEY;

impl Example {
    /// The base scenario, before a preset's params are applied.
    pub(super) fn start(&'static self, vocabulary: &'static Vocabulary) -> Scenario {
        let cluster = Cluster {
            naming: self.naming,
            numbers_partitions: false,
            nodes: (1..=3).map(|id| RackLayout::ONE.node(NodeId(id))).collect(),
            rack_layout: Some(RackLayout::ONE),
            names: IdMap::default(),
            weights: IdMap::default(),
            scheme: SchemeKind::Ring,
            hash: super::KeyHash::of(HashFn::Murmur3Cassandra),
            vnodes: 16,
            tokens: IdMap::default(),
            token_rule: TokenRule::Hashed,
            departures: IdMap::default(),
            parts: 24,
            splits: Vec::new(),
            assigned: Vec::new(),
            placement: PlacementKind::Walk,
            replicas: Replicas::Each(3),
            min_insync: 1,
            down: IdSet::default(),
            seed: 0,
        };
        let text = |text| Text::new(text).expect("a preset's texts are short and plain");
        Scenario {
            example: super::example::ExampleScenario::default(),
            vocabulary,
            preset: self,
            before: cluster.clone(),
            now: cluster,
            other: None,
            experiment: Experiment::start(),
            keys: Keys::Generated(Generated { count: 1_000, prefix: text("user:"), seed: 0 }),
            pick: text(DEFAULT_KEY),
            show: Show::RING,
            level: Level::Quorum,
            level_dc: None,
            staleness: StalenessOptions::START,
            forecast: ForecastOptions::START,
            raft: RaftOptions::START,
            groups: GroupOptions::START,
            commit: CommitOptions::START,
            merging: MergingOptions::start(),
            load: LoadOptions::START,
            ranges: RangeOptions::start(),
            queries: QueryOptions::start(),
            moving: MoveOptions::START,
            clocks: ClockOptions::START,
            plot: Vec::new(),

            alternative: None,
            diagram: super::DiagramKind::Auto,
            followed_event: None,
            challenge: None,
            start: None,
            named_keys: Vec::new(),
            key_picture: super::KeyPicture::Auto,
            new_keys: None,
            is_read_loosely: false,
            shows_times: true,
            wanted: None,
            nevers: Vec::new(),
            headline: None,
            notes: Vec::new(),

            own_values: Vec::new(),
            narration: super::Narration::default(),
            theme: Theme::Auto,
            text: TextSize::Normal,
        }
    }
}
