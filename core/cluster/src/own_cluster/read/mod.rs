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
mod kafka;
mod keyspaces;
mod log_dirs;
mod mongodb;
mod problem;
mod racks;
mod redis;
mod words;

pub use keyspaces::lists_keyspaces;
pub use problem::Problem;
pub use words::typed_size;

use super::{Cluster, Database};
use crate::util::limit;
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
    let kept = &text[..text.floor_char_boundary(limit::PASTE_BYTES)];
    let plain = words::plain(kept);
    let mut scan = Scan::of(&plain);
    if kept.len() < text.len() {
        scan.flaws.add(Flaw::new(
            &plain[plain.len()..],
            "Only the first 64 MB were read.",
            "Paste a smaller part.",
        ));
    }
    scan.finish(&plain)
}

/// Counts the nodes that were assigned a rack and the partitions that were assigned a size.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Supplement {
    pub racks: usize,
    pub sizes: usize,
}

/// Adds a list of Cassandra's keyspaces to a cluster. Returns false unless the text has a complete one.
pub fn add_keyspaces(cluster: &mut Cluster, text: &str) -> bool {
    let plain = words::plain(&text[..text.floor_char_boundary(limit::PASTE_BYTES)]);
    let is_added = Scan::of(&plain).keyspaces.assign(cluster);
    if is_added {
        cluster.place_token_ranges();
    }
    is_added
}

/// Adds a list of racks or the output of `kafka-log-dirs` to a cluster.
pub fn supplement(cluster: &mut Cluster, text: &str) -> Supplement {
    let plain = words::plain(&text[..text.floor_char_boundary(limit::PASTE_BYTES)]);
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
            let hint = "Save the output to a file, and open that.";
            self.flaws.add(Flaw::new(
                end,
                "This line is cut off or damaged. Everything before that was read.",
                hint,
            ));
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
        } else if !words::is_decoration(text) {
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
        let has_gaps = flaws.has_gaps();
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
            cluster.guesses.layout = has_gaps;
        }
        if clusters.is_empty() {
            let start = unknown.first().map_or(text, |(line, _)| line);
            flaws.add_if_first(Flaw::unrecognised(start));
        } else {
            for run in unknown.chunk_by(|_, (_, follows)| *follows) {
                flaws.add(Flaw::skipped(run[0].0, run.len()));
            }
        }
        let (problems, remarks) = flaws.located(text);
        Reading { clusters, problems, remarks }
    }
}
