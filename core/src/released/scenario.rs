//! Everything that the user can choose.

pub use quorate_model::scenario::{
    Alternative, Attachment, Backoff, Case, ClockOptions, ClockStory, Cluster, Code, Colour, CommitOptions,
    CommitStory, Control, Cure, DataKind, Departure, Domain, Example as Preset, Expectation, Expected,
    Experiment, FailureRate, FailureRates, Family, Focus, ForecastOptions, Generated, GroupOptions,
    IndexKind, KeyLayout, Keys, LatencySource, LinkRule, Load, LoadOptions, MemberChange, MemberPlan,
    MergeMethod, MergingOptions, Method, Mode, MoveOptions, Nameable, Naming, Narration, Node, OfflineChange,
    OfflineEdit, OldTable, OrderKey, Pane, Parsed, PlacementKind, Problem, QueryOptions, QueryPanel,
    RackLayout, RaftOptions, RangeChange, RangeOptions, Replicas, Replication, ReplicationTraits,
    RequestOptions, Rule, RuleId, RuleTopic, SETTINGS, Safeguard, Scenario, SchemeKind, ServiceTime, Setting,
    Show, StalenessOptions, Text, TextError, TextSize, Theme, TokenRule, TokenSpec, Topic, Trouble,
    Verification, Vocabulary, latency, parse, parse_and_check_events,
};

pub use quorate_model::released::{Edit, ScriptLine, Verb};

/// The ready-made examples.
pub mod preset {
    pub use quorate_model::scenario::preset::{Example as Preset, Focus, Topic, all, blanks, find, first};
}
