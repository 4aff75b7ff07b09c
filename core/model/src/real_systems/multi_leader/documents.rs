//! Data stores that resolve conflicts by choosing one version of a whole document or attribute.

use super::{BOTH_UPDATE, CAUSAL, DELETE_THEN_UPDATE, STREAMING, TWICE_THEN_ONCE};
use crate::{
    protocol::multi_leader::{Clock, Deletes, Rules, Topology},
    real_systems::{Incident, Manual, Protocol, Source, System, SystemSetting, Values, Words},
    storage::conflict::Conflict,
};
use alloc::vec::Vec;

pub(super) static COUCHDB: System = System {
    id: "couchdb",
    name: "CouchDB",
    versions: &["3"],
    words: Words::OURS,
    file: "",
    settings: &[SystemSetting {
        key: "conflicts",
        names: &[("", "conflicts")],
        defaults: &[("", "false")],
        values: Values::Words(&[
            ("false", "A read returns only the winning revision."),
            ("true", "A read also lists the conflicting revisions, so that the client can fetch them."),
        ]),
        help: "",
    }],
    protocol: Protocol::MultiLeader(|chosen| {
        let conflict = if chosen.get("conflicts") == "true" { Conflict::Siblings } else { Conflict::ShowOne };
        (conflict, Rules { clock: Clock::Edits, deletes: Deletes::Lose, ..CAUSAL })
    }),
    cluster: |_| Vec::new(),
};

const COUCHDB_SOURCE: Source = Source {
    title: "CouchDB documentation, Replication and conflict model",
    url: "https://docs.couchdb.org/en/stable/replication/conflicts.html",
};

pub(super) static COUCHDB_MANUAL: Manual = Manual {
    incidents: &[Incident {
        id: "twice",
        title: "One edits twice, the other later",
        set: "",
        params: TWICE_THEN_ONCE,
        outcome: "The longer history is shown. The other revision is kept as a conflict.",
        source: COUCHDB_SOURCE,
    }],
    simulated: "Continuous replication that keeps all revisions. The winner is one that isn’t deleted, then the one with more edits.",
    left_out: "Real ties go to the higher revision hash, not the node. Real conflicts stay until a client deletes them, but here the next write resolves them.",
    sources: &[COUCHDB_SOURCE],
};

pub(super) static DYNAMODB: System = System {
    id: "dynamodb",
    name: "DynamoDB global tables",
    versions: &["2019.11.21"],
    words: Words::OURS,
    file: "",
    settings: &[SystemSetting {
        key: "mode",
        names: &[("", "MultiRegionConsistency")],
        defaults: &[("", "EVENTUAL")],
        values: Values::Words(&[(
            "EVENTUAL",
            "Each region confirms writes alone, and the last writer wins.",
        )]),
        help: "",
    }],
    protocol: Protocol::MultiLeader(|_| (Conflict::Lww, CAUSAL)),
    cluster: |_| Vec::new(),
};

const DYNAMODB_SOURCE: Source = Source {
    title: "Amazon DynamoDB Developer Guide, Global tables",
    url: "https://docs.aws.amazon.com/amazondynamodb/latest/developerguide/global-tables-mrec.html",
};

pub(super) static DYNAMODB_MANUAL: Manual = Manual {
    incidents: &[Incident {
        id: "update",
        title: "Two regions update one item",
        set: "",
        params: BOTH_UPDATE,
        outcome: "The later write replaces the whole item everywhere.",
        source: DYNAMODB_SOURCE,
    }],
    simulated: "The last writer wins for a whole item. Conditions are checked only in the writer’s region.",
    left_out: "The mode STRONG. Real replication typically takes up to a second. AWS doesn’t document its timestamps or ties: here they only decide between concurrent writes.",
    sources: &[DYNAMODB_SOURCE],
};

pub(super) static COSMOS: System = System {
    id: "cosmos",
    name: "Cosmos DB multi-region writes",
    versions: &[""],
    words: Words::OURS,
    file: "",
    settings: &[SystemSetting {
        key: "path",
        names: &[("", "conflictResolutionPath")],
        defaults: &[("", "ts")],
        values: Values::Words(&[(
            "ts",
            "The default, `/_ts`: the later timestamp wins. It counts whole seconds.",
        )]),
        help: "",
    }],
    protocol: Protocol::MultiLeader(|_| {
        (
            Conflict::Lww,
            Rules { topology: Topology::Star, clock: Clock::Seconds, deletes: Deletes::Win, ..CAUSAL },
        )
    }),
    cluster: |_| Vec::new(),
};

const COSMOS_SOURCE: Source = Source {
    title: "Azure Cosmos DB, Conflict types and resolution policies",
    url: "https://learn.microsoft.com/azure/cosmos-db/conflict-resolution-policies",
};

pub(super) static COSMOS_MANUAL: Manual = Manual {
    incidents: &[Incident {
        id: "delete",
        title: "One deletes, the other updates later",
        set: "",
        params: DELETE_THEN_UPDATE,
        outcome: "The deletion wins, although the update came later.",
        source: COSMOS_SOURCE,
    }],
    simulated: "Regions exchange writes through the first one, the hub. The last writer wins, but a deletion wins against any update.",
    left_out: "Other paths, custom merge procedures and the conflict feed. Really only the hub resolves conflicts. Microsoft doesn’t say who wins a tie.",
    sources: &[COSMOS_SOURCE],
};

pub(super) static DIRECTORY: System = System {
    id: "active-directory",
    name: "Active Directory",
    versions: &[""],
    words: Words::OURS,
    file: "",
    settings: &[],
    protocol: Protocol::MultiLeader(|_| (Conflict::Lww, Rules { clock: Clock::EditsThenTime, ..STREAMING })),
    cluster: |_| Vec::new(),
};

const DIRECTORY_SOURCE: Source = Source {
    title: "Microsoft, [MS-ADTS]: Active Directory Technical Specification",
    url: "https://learn.microsoft.com/en-us/openspecs/windows_protocols/ms-adts/",
};

pub(super) static DIRECTORY_MANUAL: Manual = Manual {
    incidents: &[Incident {
        id: "twice",
        title: "One edits twice, the other later",
        set: "",
        params: TWICE_THEN_ONCE,
        outcome: "The value that was changed more often wins. The clock only breaks ties.",
        source: DIRECTORY_SOURCE,
    }],
    simulated: "Each key is one attribute. The higher version number wins, then the later second, then the domain controller.",
    left_out: "Deleted objects, conflicting names and linked values. Real sites sync every 180 minutes by default (`replInterval`).",
    sources: &[DIRECTORY_SOURCE],
};
