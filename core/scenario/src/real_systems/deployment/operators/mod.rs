//! The resources of operators. Each describes a whole cluster, and the operator connects its servers.

mod kafka;
mod others;
mod postgresql;

pub(super) use postgresql::cloudnative_pg;

use super::{Server, Setting, charts, images::Image, text::Reader, yaml::Node};

pub(super) fn read(reader: &mut Reader, resources: &[Node]) {
    kafka::read(reader, resources);
    for resource in resources {
        let Some(spec) = resource.get("spec") else { continue };
        let (first, group) = (reader.found.servers.len(), resource.text_at("apiVersion"));
        match resource.text_at("kind") {
            "Cluster" if group.contains("cnpg.io") || group.contains("enterprisedb.io") => {
                cloudnative_pg(reader, spec);
            }
            "postgresql" => postgresql::zalando(reader, spec),
            "PostgresCluster" | "PerconaPGCluster" => postgresql::crunchy(reader, spec),
            "MongoDBCommunity" => others::mongodb_community(reader, spec),
            "PerconaServerMongoDB" => others::percona_mongodb(reader, spec),
            "Elasticsearch" => others::elasticsearch(reader, spec),
            "RedisFailover" => others::redis_failover(reader, spec),
            "InnoDBCluster" => others::innodb_cluster(reader, spec),
            kind if !group.contains("strimzi") => unknown(reader, resource, kind),
            _ => {}
        }
        let unnamed = reader.found.servers[first..].iter_mut().filter(|it| it.cluster.is_empty());
        unnamed.for_each(|server: &mut Server| server.cluster = resource.text_at("metadata.name").into());
    }
}

/// The resource of a database whose operator we don't know. Its embedded files still count.
fn unknown(reader: &mut Reader, resource: &Node, kind: &str) {
    const NAMES: [(&str, &str); 9] = [
        ("redis", "redis"),
        ("valkey", "valkey"),
        ("maria", "mariadb"),
        ("mysql", "mysql"),
        ("xtradb", "mysql"),
        ("ssandra", "cassandra"),
        ("scylla", "scylla"),
        ("mongo", "mongo"),
        ("opensearch", "opensearch"),
    ];
    let lower = kind.to_ascii_lowercase();
    let system = NAMES.iter().find(|(part, _)| lower.contains(part)).and_then(|it| Image::new(it.1).system());
    let Some((system, kind)) = system.zip(resource.get("kind")) else { return };
    let why = "We don’t know how this operator sets up its servers. Paste the StatefulSet and the ConfigMap that it made.";
    reader.share(system, [Setting::differing(kind, why)]);
    charts::embedded_files(reader, resource.get("spec").unwrap_or(resource), Some(system));
}

/// The version at this path, or else in the tag of the image at that one.
fn version(spec: &Node, number: &str, image: &str) -> Option<(usize, alloc::string::String)> {
    let stated = spec.get(number).and_then(|it| Some((it.line, super::images::numbers(&it.text)?)));
    stated.or_else(|| spec.get(image).and_then(|it| Some((it.line, Image::new(&it.text).version()?))))
}
