//! The settings of a container: its variables and its command. Each image reads its own variables, and ignores those of others.

use super::{
    Fate, System,
    text::{Reader, name_and_rest},
    yaml::Node,
};
use crate::real_systems::find;
use alloc::{format, string::String, vec::Vec};

/// Each system, the prefix of its variables, and the names of its images and programs.
const IMAGES: [(&str, &str, &str); 10] = [
    ("kafka", "KAFKA_", "kafka kafka-native cp-kafka cp-server confluent-local kafka-server-start.sh"),
    (
        "postgresql",
        "POSTGRES",
        "postgres postgresql postgresql-repmgr postgis pgvector timescaledb patroni spilo",
    ),
    ("redis", "REDIS_", "redis redis-server redis-sentinel redis-cluster redis-stack redis-stack-server"),
    ("valkey", "VALKEY_", "valkey valkey-server valkey-sentinel valkey-cluster"),
    ("mongodb", "MONGODB_", "mongo mongod mongodb mongodb-community-server percona-server-mongodb"),
    ("mysql", "MYSQL_", "mysql mysqld mysql-server percona-server"),
    ("mariadb", "MARIADB_", "mariadb mariadbd"),
    ("cassandra", "CASSANDRA_", "cassandra"),
    ("scylladb", "SCYLLADB_", "scylla scylladb"),
    ("elasticsearch", "ELASTICSEARCH_", "elasticsearch opensearch"),
];

/// Variables of Bitnami's images, without their first word, and the settings that they become.
const BITNAMI: [(&str, &str); 9] = [
    ("NUM_SYNCHRONOUS_REPLICAS", "synchronous_standby_names"),
    ("SYNCHRONOUS_COMMIT_MODE", "synchronous_commit"),
    ("FSYNC", "fsync"),
    ("AOF_ENABLED", "appendonly"),
    ("SENTINEL_DOWN_AFTER_MILLISECONDS", "down-after-milliseconds"),
    ("ENABLE_JOURNAL", "storage.journal.enabled"),
    ("ENABLE_MAJORITY_READ", "replication.enableMajorityReadConcern"),
    ("REPLICA_SET_NAME", "replSetName"),
    ("REPLICA_SET_MODE", "replica_set_mode"),
];

/// `kafka` for `docker.io/apache/kafka:4.1`, and for a service called `kafka-2`.
fn short(image: &str) -> &str {
    let name = image.rsplit('/').next().and_then(|name| name.split([':', '@']).next());
    name.unwrap_or_default().trim_end_matches(|c: char| c.is_ascii_digit() || "-_".contains(c))
}

pub(super) fn system_of(image: &str) -> Option<&'static System> {
    find(IMAGES.iter().find(|(.., names)| names.split(' ').any(|name| name == short(image)))?.0)
}

pub(super) fn system_of_variable(name: &str) -> Option<&'static System> {
    find(IMAGES.iter().find(|(_, prefix, _)| name.starts_with(prefix))?.0)
}

/// The words of a command, which is a text or a list.
pub(super) fn words(command: &Node) -> Vec<Node> {
    let lines = (command.line..).zip(command.text.lines()).flat_map(|(number, line)| {
        let line = line.trim_end().trim_end_matches('\\');
        let words = shlex::split(line).unwrap_or_else(|| line.split_whitespace().map(Into::into).collect());
        words.into_iter().map(move |word| Node::leaf(number, "", &word))
    });
    lines.chain(command.children.iter().cloned()).collect()
}

/// Variables, from a mapping, a list of `NAME=value`, or a list of `name` and `value`.
fn pairs(items: &[Node]) -> Vec<Node> {
    let pair = |item: &Node| match item.text.split_once('=') {
        _ if !item.key.is_empty() => item.clone(),
        Some((name, value)) => Node::leaf(item.line, name, value),
        None if item.children.is_empty() => Node::leaf(item.line, &item.text, ""),
        None => {
            Node::leaf(item.get("value").unwrap_or(item).line, item.text_at("name"), item.text_at("value"))
        }
    };
    items.iter().map(pair).collect()
}

impl Reader {
    /// Reads the words after `docker run`.
    pub(super) fn docker_run(&mut self, words: &[Node]) {
        let (mut words, mut variables) = (words.iter(), Vec::new());
        while let Some(word) = words.next() {
            let is_switch = word.text.bytes().skip(1).all(|byte| b"ditP".contains(&byte))
                || ["--rm", "--detach", "--init", "--privileged", "--read-only", "--tty", "--interactive"]
                    .contains(&&*word.text);
            match word.text.split_once('=') {
                _ if !word.text.starts_with('-') => {
                    let list = |key, children| Node { children, ..Node::leaf(word.line, key, "") };
                    let image = Node::leaf(word.line, "image", &word.text);
                    let parts = [image, list("env", variables), list("args", words.cloned().collect())];
                    return self.container(&list("", parts.into()));
                }
                Some(("--env" | "-e", pair)) => variables.push(Node::leaf(word.line, "", pair)),
                None if word.text == "-e" || word.text == "--env" => variables.extend(words.next().cloned()),
                None if !is_switch => _ = words.next(),
                _ => {}
            }
        }
    }

    /// Reads a service of Compose, or a container of Kubernetes.
    pub(super) fn container(&mut self, node: &Node) {
        let command: Vec<Node> = ["entrypoint", "command", "cmd", "args"]
            .iter()
            .filter_map(|key| node.get(key))
            .flat_map(words)
            .collect();
        let image = node.get("image").map_or(&node.key, |image| &image.text);
        let system = system_of(image).or_else(|| system_of(&command.first()?.text));
        let outer = (self.owner, self.server);
        (self.owner, self.server) = (system, self.entries.len() + 1);
        let start = self.entries.len();
        let is_bitnami = image.contains("bitnami");
        if let Some(image) = node.get("image").filter(|_| system.is_some()) {
            self.add(image.line, "image", &image.text);
            let is_scripted = is_bitnami && command.first().is_none_or(|it| system_of(&it.text).is_none());
            let defaults: &[_] = match short(&image.text) {
                "redis" | "valkey" => &[("appendonly", "yes")],
                "redis-cluster" | "valkey-cluster" => &[("appendonly", "yes"), ("cluster-enabled", "yes")],
                "redis-sentinel" | "valkey-sentinel" => &[("down-after-milliseconds", "60000")],
                _ => &[],
            };
            for (name, value) in defaults.iter().filter(|_| is_scripted) {
                self.add(image.line, name, value).fate =
                    Fate::Noted("This is the default of Bitnami’s image.");
            }
        }
        for key in ["environment", "env"] {
            self.variables(node.below(key), node.get("image").map(|_| is_bitnami));
        }
        self.flags(&command);
        if system.is_none() {
            for entry in &mut self.entries[start..] {
                entry.fate = Fate::Ignored(format!(
                    "It is set for {image}, which we don’t know as a database server."
                ));
            }
        } else {
            for file in ["env_file", "envFrom"].iter().filter_map(|key| node.get(key)) {
                self.add(file.line, &file.key, &file.text).fate = Fate::Noted("Paste these variables, too.");
            }
            for count in ["scale", "deploy.replicas"].iter().filter_map(|key| node.get(key)) {
                self.count(count, 0);
            }
        }
        (self.owner, self.server) = outer;
    }

    /// `is_bitnami` is `None` if the image is unknown.
    pub(super) fn variables(&mut self, items: &[Node], is_bitnami: Option<bool>) {
        let all = pairs(items);
        let value_of = |end| all.iter().rfind(|it| it.key.ends_with(end)).map_or("", |it| &it.text);
        let waits = !matches!(value_of("_NUM_SYNCHRONOUS_REPLICAS"), "" | "0");
        let method = value_of("_SYNCHRONOUS_REPLICAS_MODE");
        let outer = self.owner;
        for variable in &all {
            let Node { key, line, text, .. } = variable;
            let system = system_of_variable(key);
            self.owner = outer.or(system);
            let rest = key.split_once('_').map_or("", |(_, rest)| rest);
            let dotted = |name: &str| name.replace("___", "-").replace('_', ".").replace("..", "_");
            let (name, needs_bitnami): (String, _) = match BITNAMI.iter().find(|(name, _)| *name == rest) {
                _ if matches!(&**key, "SPILO_CONFIGURATION" | "PATRONI_CONFIGURATION") => {
                    self.embedded(variable);
                    continue;
                }
                // Elasticsearch takes its settings under their own names.
                _ if key.starts_with("cluster.") => (key.clone(), false),
                _ if system.is_none() => continue,
                _ if rest == "EXTRA_FLAGS" && is_bitnami != Some(false) => {
                    self.flags(&words(variable));
                    continue;
                }
                _ if key.starts_with("KAFKA_CFG_") => (dotted(&rest["CFG_".len()..]), true),
                _ if key.starts_with("KAFKA_") => (dotted(rest), false),
                _ if rest == "NUM_TOKENS" => (rest.into(), is_bitnami == Some(true)),
                Some((_, name)) => ((*name).into(), true),
                None => (rest.into(), true),
            };
            let is_unknown = !key.starts_with("KAFKA_") && name == rest && rest != "NUM_TOKENS";
            let default = text.strip_prefix("${").and_then(|it| it.strip_suffix('}')?.split_once('-'));
            let value = default.map_or(&**text, |(_, value)| value);
            let ignored = |why: &str| Fate::Ignored(why.into());
            let fate = match is_bitnami {
                _ if is_unknown || system.zip(self.owner).is_some_and(|(a, b)| !super::is_kin(a, b)) => {
                    Fate::Ignored(format!("The image doesn’t read {key}."))
                }
                Some(false) if needs_bitnami => Fate::Ignored(format!("Only Bitnami’s image reads {key}.")),
                Some(true) if !needs_bitnami => Fate::Ignored(format!("Bitnami’s image doesn’t read {key}.")),
                _ if value.is_empty() || value.starts_with('$') => ignored("Its value isn’t in this text."),
                _ if name == "synchronous_commit" && !waits => {
                    ignored("The image sets it only if there are synchronous replicas.")
                }
                _ if default.is_some() => Fate::Noted("This is the value if the variable isn’t set."),
                _ => Fate::Read,
            };
            let value = if name == "synchronous_standby_names" {
                super::standbys::among_all(method, value)
            } else {
                value.into()
            };
            self.add(*line, &name, &value).fate = fate;
        }
        self.owner = outer;
    }

    /// Reads `-c name=value`, `--override name=value`, `--name=value` and `--name value`.
    pub(super) fn flags(&mut self, command: &[Node]) {
        let is_shell = command.first().is_some_and(|it| matches!(short(&it.text), "sh" | "bash"));
        let script: Vec<Node> = command.iter().filter(|_| is_shell).skip(2).flat_map(words).collect();
        let mut words = if is_shell { &script } else { command }.iter().peekable();
        while let Some(word) = words.next() {
            let setting = match &*word.text {
                "-c" | "-E" | "--override" | "--config" => words.next().map(|it| &*it.text),
                text => ["--", "-c", "-E"].iter().find_map(|dashes| text.strip_prefix(dashes)),
            };
            let Some((name, value)) = setting.and_then(|it| name_and_rest(it.trim())) else { continue };
            let next = words.next_if(|next| value.is_empty() && !next.text.starts_with('-'));
            self.add(word.line, name, next.map_or(value, |it| &it.text).trim_matches(['\'', '"']));
        }
    }
}
