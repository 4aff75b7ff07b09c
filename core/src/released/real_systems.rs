//! Real databases by name: their versions, their own settings, and how Quorate simulates them.

pub use quorate_model::real_systems::{
    CASSANDRA_IN_TWO_DCS, ConfigFile, ConfigLine, DIFFERENCES, Difference, ELECTED, Incident, LineEffect,
    MULTI_LEADER, Manual, Protocol, SYSTEMS, Source, System, SystemConfig as Chosen, SystemSetting,
    UnnamedSetting, Values, Words, alike, all, find, multi_leader_manual,
};

/// How real systems elect leaders.
pub mod consensus {
    use crate::released::first_rows::first_rows;
    use quorate_model::real_systems::consensus;

    pub use consensus::{RaftSettings, System};

    /// The default settings of the systems of release 1.2.
    pub static SETTINGS: [RaftSettings; 7] = first_rows!(consensus::SETTINGS, |row| row.copied());

    /// The systems of release 1.2.
    pub static SYSTEMS: [System; 11] = first_rows!(consensus::SYSTEMS, |row| System { ..*row });
}

/// The placement rules of real systems, with their versions and the parts that we leave out.
pub mod placement {
    use crate::released::first_rows::first_rows;
    use quorate_model::real_systems::placement;

    pub use placement::{PlacementModel, by_placement, list};

    /// The placements of release 1.2. The last two are for replicas on consecutive nodes, and for tables that the user wrote.
    pub const ALL: [PlacementModel; 13] = first_rows!(placement::ALL, |row| PlacementModel { ..*row });
}

/// Determines from the output of one query whether a real PostgreSQL primary could lose acknowledged writes.
pub mod primary_status {
    pub use quorate_model::real_systems::primary_status::{
        Commit, Finding, Kind, Override, QUERY, Receiver, Status, Unreadable,
    };
}

/// The thresholds at which real systems split and merge their ranges.
pub mod ranges {
    use crate::released::first_rows::first_rows;
    use quorate_model::real_systems::ranges;

    pub use ranges::RangeDefaults;

    /// The systems of release 1.2.
    pub static ALL: [RangeDefaults; 9] = first_rows!(ranges::ALL, |row| RangeDefaults { ..*row });
}
