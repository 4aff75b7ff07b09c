//! Databases and libraries that use CRDTs. The data type determines how values are merged.

use super::{BOTH_UPDATE, CAUSAL, DELETE_THEN_UPDATE, LIKES, STREAMING};
use crate::{
    protocol::multi_leader::{Clock, Deletes, Rules},
    real_systems::{Chosen, Incident, Manual, Protocol, Source, System, SystemSetting, Values, Words},
    storage::conflict::Conflict,
};
use alloc::vec::Vec;

/// The conflict rule for the chosen data type. `plain` is the rule for single values.
fn by_type(chosen: &Chosen, plain: Conflict) -> Conflict {
    match chosen.get("type") {
        "counter" => Conflict::CrdtCounter,
        "set" => Conflict::CrdtSet,
        "text" => Conflict::CrdtText,
        _ => plain,
    }
}

pub(super) static REDIS: System = System {
    id: "redis-active-active",
    name: "Redis Active-Active",
    versions: &["7"],
    words: Words::OURS,
    file: "",
    settings: &[SystemSetting {
        key: "type",
        names: &[("", "Data type")],
        defaults: &[("", "string")],
        values: Values::Words(&[
            ("string", "Of two concurrent values, the later one wins. An increment is a GET and a SET."),
            ("counter", "All increments add up."),
            ("set", "Adding wins over removing."),
        ]),
        help: "",
    }],
    protocol: Protocol::MultiLeader(|chosen| {
        (by_type(chosen, Conflict::Lww), Rules { deletes: Deletes::Lose, ..CAUSAL })
    }),
    cluster: |_| Vec::new(),
};

const REDIS_SOURCE: Source = Source {
    title: "Redis Software, Data types for Active-Active databases",
    url: "https://redis.io/docs/latest/operate/rs/databases/active-active/develop/data-types/",
};

pub(super) static REDIS_MANUAL: Manual = Manual {
    incidents: &[Incident {
        id: "likes",
        title: "Two likes at once",
        set: "type.counter",
        params: LIKES,
        outcome: "Both likes are counted.",
        source: REDIS_SOURCE,
    }],
    simulated: "Strings, counters and sets. Wall clocks only decide between concurrent writes.",
    left_out: "A real INCR makes its key a counter, but here you must choose that type. Hashes, lists, streams, expiry and resetting a counter are missing. Here changes always arrive in causal order, which is optional in Redis.",
    sources: &[REDIS_SOURCE],
};

pub(super) static RIAK: System = System {
    id: "riak-types",
    name: "Riak data types",
    versions: &["2.2"],
    words: Words::OURS,
    file: "",
    settings: &[SystemSetting {
        key: "type",
        names: &[("", "datatype")],
        defaults: &[("", "set")],
        values: Values::Words(&[
            ("set", "Adding wins over removing."),
            ("counter", "All increments add up."),
            ("map", "The value is a register in a map, where the later timestamp wins."),
        ]),
        help: "",
    }],
    protocol: Protocol::MultiLeader(|chosen| (by_type(chosen, Conflict::Lww), STREAMING)),
    cluster: |_| Vec::new(),
};

const RIAK_SOURCE: Source = Source {
    title: "Riak KV, Concepts: Data Types",
    url: "https://docs.riak.com/riak/kv/2.2.3/learn/concepts/crdts/",
};

pub(super) static RIAK_MANUAL: Manual = Manual {
    incidents: &[Incident {
        id: "likes",
        title: "Two likes at once",
        set: "type.counter",
        params: LIKES,
        outcome: "Both likes are counted.",
        source: RIAK_SOURCE,
    }],
    simulated: "How sets, counters and registers merge between clusters. Riak has no default type.",
    left_out: "Riak has no leaders: here one represents a whole cluster. Its sets need no tombstones. Flags and nested maps are missing. Removing a real register loses to a concurrent update, but here the timestamp decides.",
    sources: &[RIAK_SOURCE],
};

pub(super) static AUTOMERGE: System = System {
    id: "automerge",
    name: "Automerge",
    versions: &["3"],
    words: Words::OURS,
    file: "",
    settings: &[SystemSetting {
        key: "type",
        names: &[("", "Data type")],
        defaults: &[("", "value")],
        values: Values::Words(&[
            ("value", "One value is shown. `getConflicts` returns the others."),
            ("text", "Letters merge as in RGA."),
            ("counter", "All increments add up."),
        ]),
        help: "",
    }],
    protocol: Protocol::MultiLeader(|chosen| {
        (
            by_type(chosen, Conflict::ShowOne),
            Rules { clock: Clock::Lamport, deletes: Deletes::Lose, ..CAUSAL },
        )
    }),
    cluster: |_| Vec::new(),
};

const AUTOMERGE_SOURCE: Source = Source {
    title: "Automerge, Merge rules",
    url: "https://automerge.org/docs/reference/under-the-hood/merge-rules",
};

pub(super) static AUTOMERGE_MANUAL: Manual = Manual {
    incidents: &[Incident {
        id: "delete",
        title: "One deletes, the other updates",
        set: "",
        params: DELETE_THEN_UPDATE,
        outcome: "The update wins.",
        source: AUTOMERGE_SOURCE,
    }],
    simulated: "Values, texts and counters in a map. Lamport timestamps decide, then the actor. Texts and counters exist from the start.",
    left_out: "Lists, nested objects, rich text, resetting a counter, and the sync protocol. Real actor ids are random.",
    sources: &[AUTOMERGE_SOURCE],
};

pub(super) static YJS: System = System {
    id: "yjs",
    name: "Yjs",
    versions: &["13"],
    words: Words::OURS,
    file: "",
    settings: &[],
    protocol: Protocol::MultiLeader(|_| {
        (Conflict::Lww, Rules { clock: Clock::None, deletes: Deletes::Lose, ..CAUSAL })
    }),
    cluster: |_| Vec::new(),
};

const YJS_SOURCE: Source =
    Source { title: "Yjs internals", url: "https://github.com/yjs/yjs/blob/main/INTERNALS.md" };

pub(super) static YJS_MANUAL: Manual = Manual {
    incidents: &[Incident {
        id: "update",
        title: "Both set one key",
        set: "",
        params: BOTH_UPDATE,
        outcome: "The higher `clientID` wins, although its write came first.",
        source: YJS_SOURCE,
    }],
    simulated: "A key of a `Y.Map` that two clients change concurrently. The higher `clientID` wins, whatever the time.",
    left_out: "`Y.Text` and `Y.Array`, which use YATA instead of RGA. With three writers, or if the winner deletes its own value, the real result can differ. Real ids are random.",
    sources: &[YJS_SOURCE],
};
