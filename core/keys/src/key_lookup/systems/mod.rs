//! One file per system. Each file cites its source, and the tests compare its results with those of the real implementation.

mod cassandra;
mod citus;
mod collation;
mod continuum;
mod couchbase;
mod elasticsearch;
mod envoy;
mod kafka;
mod ketama;
mod lookup3;
mod mongodb;
mod mysql;
mod nginx;
mod pinterest;
mod postgresql;
mod pymemcache;
mod redis;
mod riak;
mod scylladb;
mod vitess;

pub use pinterest::PinterestId;

use super::System;

pub static SYSTEMS: &[System] = &[
    redis::REDIS,
    cassandra::CASSANDRA,
    scylladb::SCYLLADB,
    kafka::JAVA_CLIENT,
    kafka::LIBRDKAFKA,
    elasticsearch::ELASTICSEARCH,
    mongodb::MONGODB,
    riak::RIAK,
    couchbase::COUCHBASE,
    vitess::VITESS,
    postgresql::POSTGRESQL,
    citus::CITUS,
    mysql::BY_KEY,
    mysql::BY_HASH,
    ketama::LIBMEMCACHED,
    ketama::UHASHRING,
    pymemcache::PYMEMCACHE,
    envoy::RING_HASH,
    envoy::MAGLEV,
    nginx::NGINX,
    pinterest::PINTEREST,
];

pub fn find(id: &str) -> Option<&'static System> {
    SYSTEMS.iter().find(|system| system.id == id)
}
