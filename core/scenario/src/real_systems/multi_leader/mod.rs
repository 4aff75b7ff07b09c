//! Multi-leader systems. Their incidents are variations on the `two-leaders` example.
//!
//! Cassandra also accepts writes in every data centre, but it is leaderless, so it is in the main list.

mod crdts;
mod documents;
mod sql;

use super::{Manual, System, catalogue, record::column};
use crate::protocol::multi_leader::{Overwrite, Rules};

const RECORDS: &[(&System, &Manual)] = &[
    (&sql::MYSQL, &catalogue::MYSQL_RING),
    (&sql::MARIADB, &catalogue::MARIADB_RING),
    (&sql::GALERA, &catalogue::GALERA),
    (&sql::PGLOGICAL, &catalogue::PGLOGICAL),
    (&sql::BDR, &catalogue::BDR),
    (&documents::COUCHDB, &catalogue::COUCHDB),
    (&documents::DYNAMODB, &catalogue::DYNAMODB),
    (&documents::COSMOS, &catalogue::COSMOS),
    (&documents::DIRECTORY, &catalogue::ACTIVE_DIRECTORY),
    (&crdts::REDIS, &catalogue::REDIS_ACTIVE_ACTIVE),
    (&crdts::RIAK, &catalogue::RIAK_TYPES),
    (&crdts::AUTOMERGE, &catalogue::AUTOMERGE),
    (&crdts::YJS, &catalogue::YJS),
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
