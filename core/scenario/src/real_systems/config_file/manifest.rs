//! Finds the settings in a document of YAML or JSON: a server's own file, Compose, a Kubernetes resource, or a chart's values.

use super::{
    Fate,
    container::{system_of, words},
    standbys::among_all,
    text::Reader,
    yaml::Node,
};
use crate::real_systems::find;
use alloc::{format, string::String};

/// The size of the simulated cluster.
const SERVERS: usize = 3;
/// Keys under which charts take a server's settings, as a file or as a mapping.
pub(super) const HOLDERS: [&str; 12] = [
    "commonconfiguration",
    "config",
    "configmap",
    "configs",
    "configuration",
    "configurationoverrides",
    "extendedconfiguration",
    "extraconfig",
    "extraconfigyaml",
    "overrideconfiguration",
    "postgresqlextendedconf",
    "cassandrayaml",
];

fn is_file(name: &str) -> bool {
    name.rsplit_once('.')
        .is_some_and(|(_, end)| ["conf", "cnf", "properties", "yaml", "yml", "json"].contains(&end))
}

impl Reader {
    pub(super) fn document(&mut self, root: &Node) {
        let outer = (self.owner, self.server);
        let spec = root.get("spec").unwrap_or(root);
        let containers = spec.get("template.spec").unwrap_or(spec).below("containers");
        match root.text_at("kind") {
            "" if root.get("services").is_some() => {
                let files = root.below("configs").iter().filter_map(|it| it.get("content"));
                files.for_each(|file| self.embedded(file));
                root.below("services").iter().for_each(|service| self.container(service));
                self.count_services(root.below("services"));
            }
            "" if root.get("Config.Image").is_some() => self.container(root.get("Config").unwrap_or(root)),
            "" if root.children.iter().all(|it| it.key.is_empty() && it.get("value").is_none()) => {
                root.children.iter().for_each(|item| self.document(item));
            }
            "" => {
                let is_mongod = ["storage.dbPath", "replication.replSetName", "systemLog"]
                    .iter()
                    .any(|it| root.get(it).is_some());
                self.owner = if is_mongod { find("mongodb") } else { self.owner };
                self.values(root, "", root);
            }
            "List" => root.below("items").iter().for_each(|item| self.document(item)),
            "ConfigMap" | "Secret" => {
                let data = root.below(if root.text_at("kind") == "Secret" { "stringData" } else { "data" });
                data.iter().filter(|it| is_file(&it.key)).for_each(|file| self.embedded(file));
                self.variables(data, None);
                let is_setting = |it: &&Node| {
                    !is_file(&it.key) && !it.text.contains('\n') && it.key.starts_with(char::is_lowercase)
                };
                data.iter().filter(is_setting).for_each(|it| _ = self.add(it.line, &it.key, &it.text));
            }
            kind @ ("Kafka" | "KafkaTopic" | "KafkaNodePool") => {
                self.owner = find("kafka");
                self.server = if kind == "KafkaTopic" { self.entries.len() + 1 } else { 0 };
                let spec = spec.get("kafka").unwrap_or(spec);
                spec.get("replicas").into_iter().for_each(|count| self.count(count, 0));
                for setting in spec.below("config") {
                    let entry = self.add(setting.line, &setting.key, &setting.text);
                    if kind == "KafkaNodePool"
                        || kind == "KafkaTopic" && setting.key.rsplit('.').next() == Some("ms")
                    {
                        entry.fate =
                            Fate::Ignored("It belongs under spec.kafka.config of the Kafka resource.".into());
                    }
                }
            }
            "Cluster"
                if ["cnpg.io", "enterprisedb.io"]
                    .iter()
                    .any(|it| root.text_at("apiVersion").contains(it)) =>
            {
                self.cloudnative_pg(spec);
            }
            _ if !containers.is_empty() => {
                for container in containers {
                    self.container(container);
                }
                self.owner = containers.iter().find_map(|it| system_of(it.text_at("image")));
                root.get("spec.replicas")
                    .filter(|_| self.owner.is_some())
                    .into_iter()
                    .for_each(|it| self.count(it, 0));
            }
            // The operators of Zalando and Crunchy Data pass their settings on to Patroni.
            "postgresql" | "PostgresCluster" => {
                self.owner = find("postgresql");
                self.values(spec, "spec", root);
            }
            "CassandraDatacenter"
            | "K8ssandraCluster"
            | "Elasticsearch"
            | "MongoDBCommunity"
            | "InnoDBCluster" => {
                self.values(spec, "spec", root);
            }
            _ => {}
        }
        (self.owner, self.server) = outer;
    }

    /// Warns once for each system that has too few services.
    fn count_services(&mut self, services: &[Node]) {
        let name = |service: &Node| system_of(service.text_at("image")).map(|it| it.name);
        for (at, service) in services.iter().enumerate().take(100) {
            let copies = |it: &Node| usize::from(it.text_at("deploy.replicas").parse().unwrap_or(1_u16));
            let count = services.iter().filter(|it| name(it) == name(service)).map(copies).sum::<usize>();
            let is_first =
                name(service).is_some() && services[..at].iter().all(|it| name(it) != name(service));
            if let Some(image) = service.get("image").filter(|_| is_first && count < SERVERS) {
                self.owner = system_of(&image.text);
                self.differs(image, "The file starts fewer than the three servers that we simulate, so a failure can do more harm.");
            }
        }
    }

    fn cloudnative_pg(&mut self, spec: &Node) {
        let outer = core::mem::replace(&mut self.owner, find("postgresql"));
        spec.get("instances").into_iter().for_each(|count| self.count(count, 0));
        for setting in spec.below("postgresql.parameters") {
            let entry = self.add(setting.line, &setting.key, &setting.text);
            if matches!(&*setting.key, "synchronous_standby_names" | "hot_standby") {
                entry.fate = Fate::Ignored("CloudNativePG sets it itself, and refuses this line.".into());
            }
        }
        for stray in spec.below("postgresql").iter().filter(|it| it.children.is_empty()) {
            self.add(stray.line, &stray.key, &stray.text).fate =
                Fate::Ignored("It belongs under postgresql.parameters.".into());
        }
        let older = spec.get("maxSyncReplicas").filter(|it| it.text != "0");
        if let Some(number) = spec.get("postgresql.synchronous.number").or(older) {
            let method = spec.get("postgresql.synchronous.method").map_or("any", |it| &it.text);
            self.add(number.line, "synchronous_standby_names", &among_all(method, &number.text)).fate =
                Fate::Noted("CloudNativePG does its own failovers. Here Patroni does them.");
            if let Some(mode) = spec
                .get("postgresql.synchronous.dataDurability")
                .filter(|it| it.text == "preferred")
                .or(older)
            {
                self.differs(mode, "CloudNativePG can wait for fewer standbys if some are missing. Here writes keep waiting.");
            }
        }
        self.owner = outer;
    }

    /// Reads a number of servers, which leaves out `more` of them.
    pub(super) fn count(&mut self, node: &Node, more: usize) {
        let servers = node.text.parse().map_or(0, |count: usize| count.saturating_add(more));
        self.add(node.line, &node.key, &node.text).fate = match servers {
            ..SERVERS => Fate::Differs(
                "The simulated cluster has three servers. With fewer, a failure can do more harm.".into(),
            ),
            SERVERS => Fate::Read,
            _ => Fate::Noted("The simulated cluster has three servers."),
        };
    }

    /// Reads what is below `parent`, in a server's own file or in the values of a chart. `outer` holds `parent`.
    fn values(&mut self, parent: &Node, path: &str, outer: &Node) {
        let section = path.rsplit('.').next().unwrap_or_default();
        for (at, node) in parent.children.iter().enumerate() {
            let key = node.key.to_ascii_lowercase();
            let Node { line, text, .. } = node;
            match (section, &*key) {
                (_, "env" | "extraenv" | "extraenvs" | "extraenvvars" | "environment") => {
                    self.variables(&node.children, (key == "extraenvvars").then_some(true));
                }
                (_, "extraflags" | "command") => self.flags(&words(node)),
                (_, "cluster") if node.get("instances").is_some() => self.cloudnative_pg(node),
                (_, "") if node.get("value").is_some() => {
                    self.leaf(*line, path, node.text_at("name"), node.text_at("value"));
                }
                (_, "") => self.values(node, &format!("{path}[{at}]"), parent),
                _ if !node.children.is_empty() => {
                    self.values(node, format!("{path}.{key}").trim_start_matches('.'), parent);
                }
                _ if text.is_empty() || (&*key, &**text) == ("arbiteronly", "false") => {}
                _ if is_file(&key) || HOLDERS.contains(&&*key) => self.embedded(node),
                ("image", "repository") if path == "image" => {
                    let outer = core::mem::replace(&mut self.owner, system_of(text));
                    self.add(*line, "image", text);
                    self.owner = outer;
                }
                ("broker", "replicacount") if text == "0" => {}
                ("readreplicas" | "replica" | "secondary", "replicacount") => {
                    self.count(node, usize::from(outer.text_at("sentinel.enabled") != "true"));
                }
                (
                    "" | "spec" | "broker" | "controller" | "kafka" | "postgresql" | "redis" | "mongodb"
                    | "cassandra",
                    "replicas" | "replicacount" | "instances" | "numberofinstances" | "members",
                )
                | ("spec", "size") => self.count(node, 0),
                (_, "architecture") if text == "standalone" => {
                    self.differs(node, "This is a single server. Here there are three.");
                }
                ("sentinel", "enabled") if text == "false" => {
                    self.differs(node, "Without Sentinel, there is no failover. Here there is one.");
                }
                ("postgresql", "syncreplication") if text == "true" => {
                    self.differs(node, "Choose synchronous_standby_names to simulate it.");
                }
                ("sentinel", "downaftermilliseconds") => {
                    let entry = self.add(*line, "down-after-milliseconds", text);
                    if parent.text_at("enabled") != "true" {
                        entry.fate = Fate::Ignored("The chart needs sentinel.enabled: true for it.".into());
                    }
                }
                ("replication", "numsynchronousreplicas" | "synchronouscommit") => {
                    let is_replicated =
                        outer.text_at("architecture") == "replication" || parent.text_at("enabled") == "true";
                    let waits = !matches!(parent.text_at("numSynchronousReplicas"), "" | "0");
                    let (name, value): (_, String) = match &*key {
                        "synchronouscommit" => ("synchronous_commit", text.clone()),
                        _ => ("synchronous_standby_names", among_all("", text)),
                    };
                    let entry = self.add(*line, name, &value);
                    if !(is_replicated && waits || value.is_empty()) {
                        entry.fate = Fate::Ignored("The chart needs architecture: replication and numSynchronousReplicas above 0 for it.".into());
                    } else if waits && parent.get("synchronousCommit").is_none() {
                        self.add(*line, "synchronous_commit", "off").fate =
                            Fate::Noted("This is the chart’s default for synchronousCommit.");
                    }
                }
                (_, "defaultreplicationfactor") => _ = self.add(*line, "default.replication.factor", text),
                _ => self.leaf(*line, path, &key, text),
            }
        }
    }

    fn differs(&mut self, node: &Node, difference: &str) {
        self.add(node.line, &node.key, &node.text).fate = Fate::Differs(difference.into());
    }

    /// A name with dots may be written as nested keys.
    fn leaf(&mut self, line: usize, path: &str, key: &str, text: &str) {
        let whole = format!("{path}.{key}");
        let is_name =
            super::SYSTEMS.iter().flat_map(|it| it.settings).any(|it| super::is_name_of(it, &whole, true));
        let entry = self.add(line, if is_name { &whole } else { key }, text);
        (entry.section, entry.is_yaml) = (if is_name { "" } else { path }.into(), true);
    }
}
