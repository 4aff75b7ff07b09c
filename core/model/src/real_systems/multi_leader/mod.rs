//! Multi-leader systems. Their incidents are variations on the `two-leaders` example.
//!
//! Cassandra also accepts writes in every data centre, but it is leaderless, so it is in the main list.

mod crdts;
mod documents;
mod sql;

use super::{Manual, System, record::column};
use crate::protocol::multi_leader::{Overwrite, Rules};

const RECORDS: &[(&System, &Manual)] = &[
    (&sql::MYSQL, &sql::MYSQL_MANUAL),
    (&sql::MARIADB, &sql::MARIADB_MANUAL),
    (&sql::GALERA, &sql::GALERA_MANUAL),
    (&sql::PGLOGICAL, &sql::PGLOGICAL_MANUAL),
    (&sql::BDR, &sql::BDR_MANUAL),
    (&documents::COUCHDB, &documents::COUCHDB_MANUAL),
    (&documents::DYNAMODB, &documents::DYNAMODB_MANUAL),
    (&documents::COSMOS, &documents::COSMOS_MANUAL),
    (&documents::DIRECTORY, &documents::DIRECTORY_MANUAL),
    (&crdts::REDIS, &crdts::REDIS_MANUAL),
    (&crdts::RIAK, &crdts::RIAK_MANUAL),
    (&crdts::AUTOMERGE, &crdts::AUTOMERGE_MANUAL),
    (&crdts::YJS, &crdts::YJS_MANUAL),
];

pub static MULTI_LEADER: &[&System] = column!(RECORDS.0);

/// The two edits from the `two-leaders` example, run on Cassandra with one replica in each data centre.
pub const CASSANDRA_IN_TWO_DCS: &str = "v=1&s=crash-modes&modes=1&model=5&sys=cassandra&nodes=d1.r1.n1_d2.r2.n2&names=d1.Paris_d2.New-20York_c1.Ann_c2.Ben&rf=d1.1_d2.1&wl=one&link=all.const.2ms_n1.n2.const.40ms&until=110ms&at=end&do=9.put.title.Bar.c2.n2_13.put.title.Foo.c1.n1";

/// The manual of a system with several leaders. `None` for all other systems.
pub fn multi_leader_manual(system: &System) -> Option<&'static Manual> {
    MULTI_LEADER.iter().position(|other| *other == system).map(|at| column!(RECORDS.1)[at])
}

const STREAMING: Rules = Rules { exchange_ns: 0, ..Rules::DEFAULT };
const CAUSAL: Rules = Rules { overwrite: Overwrite::Always, ..STREAMING };

const BOTH_INSERT: &str = "skew=none&until=160ms&do=9.put.title.Foo_13.put.title.Bar.c2";
const BOTH_UPDATE: &str = "skew=none&until=150ms&do=5.put.title.Old_66.put.title.Bar.c2_70.put.title.Foo";
const DELETE_THEN_UPDATE: &str = "skew=none&until=150ms&do=5.put.title.Old_66.del.title.c2_70.put.title.Foo";
const TWICE_THEN_ONCE: &str = "skew=none&until=110ms&do=5.put.title.Baz_22.put.title.Foo_30.put.title.Bar.c2";
const SAME_ID: &str = "skew=none&do=9.insert.Bar.c2_13.insert.Foo";
const LIKES: &str = "skew=none&do=9.incr.likes.c2_13.incr.likes";
