//! Real databases by name: their versions, their own settings, and how Quorate simulates them.

pub use quorate_model::real_systems::{
    CASSANDRA_IN_TWO_DCS, Chosen, ConfigFile, ConfigLine, DIFFERENCES, Difference, ELECTED, Incident,
    LineEffect, MULTI_LEADER, Manual, Protocol, SYSTEMS, Source, System, SystemSetting, UnnamedSetting,
    Values, Words, alike, all, find, multi_leader_manual,
};

/// How real systems elect leaders.
pub mod consensus {
    pub use quorate_model::real_systems::consensus::{RaftSettings, SETTINGS, SYSTEMS, System};
}

/// The placement rules of real systems, with their versions and the parts that we leave out.
pub mod placement {
    pub use quorate_model::real_systems::placement::{ALL, PlacementModel, by_placement, list};
}

/// Determines from the output of one query whether a real PostgreSQL primary could lose acknowledged writes.
pub mod primary_status {
    pub use quorate_model::real_systems::primary_status::{
        Commit, Finding, Kind, Override, QUERY, Receiver, Status, Unreadable,
    };
}

/// The thresholds at which real systems split and merge their ranges.
pub mod ranges {
    pub use quorate_model::real_systems::ranges::{ALL, RangeDefaults};
}
