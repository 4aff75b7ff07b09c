//! Real databases by name: their versions, their own settings, and how Quorate simulates them.
//!
//! A [`System`] is a table of settings with their real names and defaults, and a function that turns them into the rules of a
//! simulated cluster. A [`Chosen`] system is what a user picks: "PostgreSQL 17 with `synchronous_commit = remote_apply`".
//! In an address, that is `sys=postgresql.17&set=sc.remote-apply`.
//!
//! To add a system, copy the file of a similar one and add it to [`SYSTEMS`]. Its page, playground settings and tests are derived
//! automatically.
//!
//! [`placement`] lists the placement that each system uses.

mod alike;
mod alloydb;
mod cassandra;
mod chosen;
mod config_file;
pub mod consensus;
mod cql;
mod dynamo;
mod elasticsearch;
mod hdfs;
mod incident;
mod kafka;
mod mariadb;
mod mongodb;
mod multi_leader;
mod mysql;
mod pair;
pub mod placement;
mod postgresql;
pub mod primary_status;
pub mod ranges;
mod rds;
mod redis;
mod riak;
mod scylladb;
mod system;
mod voldemort;

pub use crate::trace::Words;
pub use alike::alike;
pub use chosen::Chosen;
pub use config_file::{ConfigFile, ConfigLine, LineEffect, UnnamedSetting};
pub use incident::Incident;
pub use multi_leader::{CASSANDRA_IN_TWO_DCS, MULTI_LEADER, multi_leader_manual};
pub use system::{Manual, Protocol, Source, System, SystemSetting, Values};

use crate::metrics::Gauge;

/// The systems, in the order in which the page lists them.
pub static SYSTEMS: &[&System] = &[
    &postgresql::POSTGRESQL,
    &mysql::MYSQL,
    &mongodb::MONGODB,
    &redis::REDIS,
    &kafka::KAFKA,
    &elasticsearch::ELASTICSEARCH,
    &cassandra::CASSANDRA,
    &mariadb::MARIADB,
    &rds::RDS,
    &alloydb::ALLOYDB,
    &redis::REDIS_CLUSTER,
    &redis::VALKEY,
    &hdfs::HDFS,
    &scylladb::SCYLLADB,
    &riak::RIAK,
    &voldemort::VOLDEMORT,
    &dynamo::DYNAMO,
];

/// Each system's manual, in the same order as `SYSTEMS`.
static MANUALS: [&Manual; SYSTEMS.len()] = [
    &postgresql::MANUAL,
    &mysql::MANUAL,
    &mongodb::MANUAL,
    &redis::MANUAL,
    &kafka::MANUAL,
    &elasticsearch::MANUAL,
    &cassandra::MANUAL,
    &mariadb::MANUAL,
    &rds::MANUAL,
    &alloydb::MANUAL,
    &redis::CLUSTER_MANUAL,
    &redis::VALKEY_MANUAL,
    &hdfs::MANUAL,
    &scylladb::MANUAL,
    &riak::MANUAL,
    &voldemort::MANUAL,
    &dynamo::MANUAL,
];

#[cfg(test)]
mod tests;

impl System {
    pub fn manual(&self) -> &'static Manual {
        let at = SYSTEMS.iter().position(|system| *system == self).unwrap_or(0);
        multi_leader_manual(self).unwrap_or(MANUALS[at])
    }

    pub const fn has_leader(&self) -> bool {
        matches!(self.protocol, Protocol::Leader(_))
    }

    /// The metric that this system's users watch for replication lag. `None` if we don't simulate one.
    pub fn gauge(&self) -> Option<Gauge> {
        match self.id {
            "postgresql" => Some(Gauge::ReplayLag),
            "mysql" | "mariadb" => Some(Gauge::SecondsBehindSource),
            _ => None,
        }
    }

    /// True if a separate program demotes an old leader, and only when it next looks. Patroni and Sentinel do that.
    pub(crate) fn demotes_late(&self) -> bool {
        [&postgresql::POSTGRESQL, &redis::REDIS, &redis::VALKEY].contains(&self)
    }

    /// The incidents specific to this system, followed by the generic ones for its kind.
    pub fn incidents(&'static self) -> impl Iterator<Item = &'static Incident> {
        let any = match self.protocol {
            Protocol::Leader(_) if self.has_one_follower() => pair::WITH_ONE_FOLLOWER,
            Protocol::Leader(_) => incident::WITH_LEADER,
            Protocol::MultiLeader(_) => &[],
            Protocol::Leaderless(_) => incident::LEADERLESS,
        };
        self.manual().incidents.iter().chain(any)
    }

    fn has_one_follower(&'static self) -> bool {
        (self.cluster)(&Chosen::new(self)).contains(&("nodes", "2".into()))
    }
}

/// The system with this id.
pub fn find(id: &str) -> Option<&'static System> {
    SYSTEMS.iter().chain(MULTI_LEADER).copied().find(|system| system.id == id)
}
