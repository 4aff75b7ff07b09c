//! Reads what a cluster's tools print. The format is recognised line by line, so a paste can mix several outputs with shell
//! prompts. A damaged line becomes a [`Problem`], and the rest is still read.
//!
//! Each format has a `Reader`, which is offered every line and every JSON-like document until one of them takes it.

mod cassandra;
mod cockroachdb;
mod couchbase;
mod document;
mod draft;
mod elasticsearch;
mod elsewhere;
mod etcd;
mod kafka;
mod keyspaces;
mod log_dirs;
mod mongodb;
mod problem;
mod racks;
mod redis;
mod replica_set;
mod signs;
mod words;

pub use elsewhere::{Referral, referral};
pub use keyspaces::lists_keyspaces;
pub use problem::Problem;
#[doc(hidden)]
pub use signs::signs;
pub use words::typed_size;

use super::{Cluster, Database};
use crate::util::{
    intake::{self, Wrap},
    limit,
};
use alloc::{boxed::Box, vec::Vec};
use document::Value;
use problem::{Flaw, Flaws};

/// The maximum number of clusters per paste.
const MAX_CLUSTERS: usize = 8;
/// Limits memory use, since all command outputs are kept until they are merged. Further outputs are treated as part of the last
/// one.
const MAX_OUTPUTS: usize = 5_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    KafkaTopics,
    RedisNodes,
    RedisShards,
    NodetoolRing,
    NodetoolStatus,
    CatShards,
    CouchbaseBucket,
    ShardingStatus,
    CockroachNodes,
    KcatList,
    RpkTopic,
    RedisCheck,
    RedisSlots,
    ReplicaSet,
}

impl Format {
    /// The name in the JavaScript module.
    pub fn name(self) -> &'static str {
        match self {
            Format::KafkaTopics => "kafka-topics-describe",
            Format::RedisNodes => "redis-cluster-nodes",
            Format::RedisShards => "redis-cluster-shards",
            Format::NodetoolRing => "nodetool-ring",
            Format::NodetoolStatus => "nodetool-status",
            Format::CatShards => "elasticsearch-cat-shards",
            Format::CouchbaseBucket => "couchbase-bucket-config",
            Format::ShardingStatus => "mongodb-sh-status",
            Format::CockroachNodes => "cockroach-node-status",
            Format::KcatList => "kcat-list",
            Format::RpkTopic => "rpk-topic-describe",
            Format::RedisCheck => "redis-cluster-check",
            Format::RedisSlots => "redis-cluster-slots",
            Format::ReplicaSet => "mongodb-replica-set",
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Reading {
    /// Empty if nothing was recognised. Each cluster has at least one node.
    pub clusters: Vec<Recognised>,
    /// In the order of the text. Only the first hundred are kept.
    pub problems: Vec<Problem>,
    /// Lines that were understood but deserve attention, such as a node that is down. Unlike problems, they have no hint.
    pub remarks: Vec<Problem>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recognised {
    /// If several outputs describe the cluster, this is the format of the most informative one.
    pub format: Format,
    pub cluster: Cluster,
}

pub fn read(text: &str) -> Reading {
    let mut reading = read_as_printed(text);
    reading.clusters.iter_mut().for_each(|found| found.cluster.place_token_ranges());
    reading
}

/// Like [`read`], but without Cassandra's partitions, which are computed.
pub fn read_as_printed(text: &str) -> Reading {
    /// Longer texts don't come from a terminal or a mail.
    const WRAPPED_BYTES: usize = 1 << 20;
    let kept = &text[..text.floor_char_boundary(limit::PASTE_BYTES)];
    let plain = intake::plain(kept);
    let mut scan = Scan::of(&plain);
    if kept.len() < text.len() {
        let end = &plain[plain.len()..];
        scan.flaws.add(Flaw::new(end, "Only the first 64 MB were read.", "Paste a smaller part."));
    }
    let reading = scan.finish(&plain);
    if reading.problems.is_empty() || plain.len() > WRAPPED_BYTES {
        return reading;
    }
    let texts = [Wrap::AtTheEdge, Wrap::BetweenWords].into_iter();
    let texts = texts.filter_map(|wrap| intake::unwrapped(&plain, wrap, words::starts_row));
    // A last line that was cut off looks like the rest of the line before it. So a single join proves nothing there.
    let rows = |text: &str| text.lines().filter(|line| !line.is_empty()).count();
    let texts = texts.filter(|text| plain.ends_with('\n') || rows(text) + 1 < rows(&plain));
    // Joining can also hide a line that we don't understand in the last cell of a row.
    let is_clean = |joined: &Reading| {
        let nodes = || joined.clusters.iter().flat_map(|found| &found.cluster.nodes);
        joined.problems.is_empty()
            && nodes().flat_map(|node| node.rack.iter().chain([&node.name])).all(|it| !it.contains(' '))
    };
    texts.map(|text| Scan::of(&text).finish(&text)).find(is_clean).unwrap_or(reading)
}

/// Counts the nodes that were assigned a rack and the partitions that were assigned a size.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Supplement {
    pub racks: usize,
    pub sizes: usize,
}

/// Adds a list of Cassandra's keyspaces to a cluster. Returns false unless the text has a complete one.
pub fn add_keyspaces(cluster: &mut Cluster, text: &str) -> bool {
    let plain = intake::plain(&text[..text.floor_char_boundary(limit::PASTE_BYTES)]);
    let is_added = Scan::of(&plain).keyspaces.assign(cluster);
    if is_added {
        cluster.place_token_ranges();
    }
    is_added
}

/// Adds a list of racks or the output of `kafka-log-dirs` to a cluster.
pub fn supplement(cluster: &mut Cluster, text: &str) -> Supplement {
    let plain = intake::plain(&text[..text.floor_char_boundary(limit::PASTE_BYTES)]);
    let racks = racks::assign(cluster, plain.lines(), racks::Source::List).nodes;
    if racks > 0 {
        cluster.guesses.racks = false;
        cluster.place_token_ranges();
    }
    Supplement { racks, sizes: Scan::of(&plain).sizes.assign(cluster) }
}

struct Line<'a, 'w> {
    /// The line, without leading or trailing whitespace.
    text: &'a str,
    /// Never empty.
    words: &'w [&'a str],
    /// True if the paste ends right after the last word, which may therefore be incomplete.
    may_be_cut: bool,
}

trait Reader<'a> {
    /// Returns whether the line belongs to this format. An error means that it does, but can't be used.
    fn line(&mut self, _line: &Line<'a, '_>, _flaws: &mut Flaws<'a>) -> Result<bool, Flaw<'a>> {
        Ok(false)
    }

    /// Like `line`, but for an object or list at any depth of a document.
    fn value(&mut self, _value: &Value<'a>, _flaws: &mut Flaws<'a>) -> Result<bool, Flaw<'a>> {
        Ok(false)
    }

    /// True if unrecognised lines should be skipped silently, because the current output has parts that are unrelated to the
    /// layout.
    fn ignores_the_unknown(&self) -> bool {
        false
    }

    /// Called for a shell prompt. The lines that follow are this command's output.
    fn command(&mut self, _command: &'a str) {}

    fn finish(self: Box<Self>, flaws: &mut Flaws<'a>) -> Vec<Recognised>;
}

struct Scan<'a> {
    readers: [Box<dyn Reader<'a> + 'a>; 7],
    sizes: log_dirs::Sizes<'a>,
    keyspaces: keyspaces::Keyspaces<'a>,
    flaws: Flaws<'a>,
    words: Vec<&'a str>,
    /// The lines that no reader accepted, each with a flag that is true if it directly follows another such line.
    unknown: Vec<(&'a str, bool)>,
    is_skipping: bool,
}

impl<'a> Scan<'a> {
    fn of(mut text: &'a str) -> Self {
        let readers: [Box<dyn Reader<'a> + 'a>; 7] = [
            Box::<cassandra::Nodetool>::default(),
            Box::<kafka::Topics>::default(),
            Box::<redis::Redis>::default(),
            Box::<cockroachdb::NodeStatus>::default(),
            Box::<elasticsearch::CatShards>::default(),
            Box::<couchbase::Buckets>::default(),
            Box::<mongodb::ShardingStatus>::default(),
        ];
        let (sizes, keyspaces, flaws, words, unknown) = Default::default();
        let mut scan = Scan { readers, sizes, keyspaces, flaws, words, unknown, is_skipping: false };
        while !text.is_empty() {
            text = scan.step(text);
        }
        scan
    }

    /// Reads one document or line, and returns the text after it.
    fn step(&mut self, text: &'a str) -> &'a str {
        let text = text.trim_ascii_start();
        if document::starts(text) {
            return self.document(text);
        }
        let (line, rest) = words::first_line(text);
        let trimmed = line.trim_ascii_end();
        if !trimmed.is_empty() {
            self.line(trimmed, trimmed.len() == text.len());
        }
        rest
    }

    fn document(&mut self, text: &'a str) -> &'a str {
        let document = document::parse(text);
        if !self.offer(&document.value) {
            self.skip(document.value.text);
        } else if let Some(end) = document.broken_at {
            let (message, hint) = if document.is_too_long {
                (
                    "This line has more than 3 million values. Only those were read.",
                    "Paste a table instead of JSON.",
                )
            } else {
                (
                    "This line is cut off or damaged. Everything before that was read.",
                    "Save the output to a file, and open that.",
                )
            };
            self.flaws.add(Flaw::new(end, message, hint));
        }
        document.rest
    }

    fn offer(&mut self, value: &Value<'a>) -> bool {
        if value.items.is_empty() {
            return false;
        }
        if self.sizes.add(value) {
            return true;
        }
        for reader in &mut self.readers {
            if reader.value(value, &mut self.flaws).unwrap_or_else(|flaw| self.flaws.add(flaw)) {
                self.is_skipping = false;
                return true;
            }
        }
        value.items.iter().filter(|item| self.offer(item)).count() > 0
    }

    fn line(&mut self, text: &'a str, may_be_cut: bool) {
        self.words.clear();
        words::split(text, &mut self.words);
        let line = Line { text, words: &self.words, may_be_cut };
        if self.keyspaces.line(&line, &mut self.flaws) {
            self.is_skipping = false;
            return;
        }
        for reader in &mut self.readers {
            if reader.line(&line, &mut self.flaws).unwrap_or_else(|flaw| self.flaws.add(flaw)) {
                self.is_skipping = false;
                return;
            }
        }
        if words::is_command(&line) {
            self.is_skipping = false;
            if words::is_filtered(text) {
                self.flaws.excerpt(text, "This command leaves out lines, so nodes or data may be missing.");
            }
            self.flaws.remark(text, problem::SKIPPED_COMMAND);
            self.readers.iter_mut().for_each(|reader| reader.command(text));
        } else if intake::is_omission(text) {
            self.flaws.excerpt(text, "Lines were left out here, so nodes or data may be missing.");
        } else if !words::is_decoration(&line) {
            self.skip(text);
        }
    }

    fn skip(&mut self, text: &'a str) {
        if self.unknown.len() < 20 * limit::PASTED_NODES
            && !self.readers.iter().any(|it| it.ignores_the_unknown())
        {
            self.unknown.push((text, self.is_skipping));
            self.is_skipping = true;
        }
    }

    fn finish(self, text: &'a str) -> Reading {
        let Scan { readers, sizes, keyspaces, mut flaws, mut unknown, .. } = self;
        let mut clusters: Vec<Recognised> =
            readers.into_iter().flat_map(|reader| reader.finish(&mut flaws)).collect();
        clusters.retain(|found| !found.cluster.nodes.is_empty());
        clusters.truncate(MAX_CLUSTERS);
        let mut has_gaps = flaws.has_gaps();
        if let Some(flaw) =
            keyspaces.flaw(clusters.iter().any(|it| it.cluster.database == Database::Cassandra))
        {
            flaws.add(flaw);
        }
        // With several clusters, we can't tell whose keyspaces these are.
        if let [found] = &mut clusters[..] {
            keyspaces.assign(&mut found.cluster);
        }
        for Recognised { cluster, .. } in &mut clusters {
            sizes.assign(cluster);
            let used =
                racks::assign(cluster, unknown.iter().map(|(line, _)| *line), racks::Source::Leftovers).lines;
            let mut lines = 0..;
            unknown.retain(|_| lines.next().is_some_and(|line| used.binary_search(&line).is_err()));
        }
        if clusters.is_empty() {
            let start = unknown.first().map_or(text, |(line, _)| line);
            match referral(text) {
                Some(other) => _ = flaws.add(Flaw::new(start, other.finding, other.hint)),
                None => flaws.add_if_first(Flaw::unrecognised(start)),
            }
            unknown.clear();
        }
        for run in unknown.chunk_by(|_, (_, follows)| *follows) {
            if run.iter().all(|(line, _)| words::is_prose(line)) {
                flaws.remark(run[0].0, problem::SKIPPED_TEXT);
            } else {
                has_gaps = flaws.add(Flaw::skipped(run[0].0, run.len()));
            }
        }
        for found in &mut clusters {
            found.cluster.guesses.layout = has_gaps;
        }
        let (problems, remarks) = flaws.located(text);
        Reading { clusters, problems, remarks }
    }
}
