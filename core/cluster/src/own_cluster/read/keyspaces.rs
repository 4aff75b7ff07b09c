//! Reads the output of cqlsh for `SELECT keyspace_name, replication FROM system_schema.keyspaces`, or for `SELECT *`.
//!
//! Only a complete list is used, because a missing row could be the keyspace that a failure stops.

use super::{
    Flaw, Flaws, Line,
    words::{clipped, is_digits},
};
use crate::{
    own_cluster::{Cluster, Database, Keyspace, Strategy},
    util::limit,
};
use alloc::{collections::BTreeMap, string::String, vec::Vec};

/// Every cluster has this keyspace, so a list without it was filtered.
const ALWAYS_LISTED: &str = "system_schema";
/// Ordinary reads and writes don't wait for these keyspaces of Cassandra, ScyllaDB and DataStax Enterprise.
const INTERNAL: [&str; 17] = [
    "dse_analytics",
    "dse_insights",
    "dse_insights_local",
    "dse_leases",
    "dse_perf",
    "dse_system",
    "dse_system_local",
    "solr_admin",
    "system",
    ALWAYS_LISTED,
    "system_accord",
    "system_backups",
    "system_cluster_metadata",
    "system_distributed",
    "system_distributed_everywhere",
    "system_replicated_keys",
    "system_traces",
];
const CQLSH_ERRORS: [&str; 3] = ["Connection error:", "cqlsh: command not found", "cqlsh: not found"];

#[derive(Default)]
pub(super) struct Keyspaces<'a> {
    first_line: Option<&'a str>,
    strategies: BTreeMap<&'a str, Strategy>,
    /// The number in the last line, such as `(7 rows)`.
    row_count: Option<usize>,
}

impl<'a> Keyspaces<'a> {
    /// Returns whether the line comes from cqlsh.
    pub(super) fn line(&mut self, line: &Line<'a, '_>, flaws: &mut Flaws<'a>) -> bool {
        match line.words {
            // A second list replaces the first.
            ["keyspace_name", "|", ..] if self.row_count.is_some() => *self = Keyspaces::default(),
            ["keyspace_name", "|", ..] => {}
            [name, "|", ..] if lists_keyspaces(line.text) => {
                let strategy = strategy(line.text).filter(|_| self.strategies.len() < limit::PASTED_NODES);
                self.strategies.extend(strategy.map(|strategy| (clipped(name), strategy)));
            }
            ["---MORE---"] if self.first_line.is_some() => {}
            [count, "rows)"] if self.first_line.is_some() => {
                self.row_count = count.trim_start_matches('(').parse().ok();
            }
            // The first follows the warning about a password on the command line.
            ["Recommendation:", ..] | ["WARNING:", "cqlsh", "was", "built", ..] => return true,
            _ if CQLSH_ERRORS.iter().any(|error| line.text.contains(error)) => {
                flaws.remark(line.text, "cqlsh failed, so the keyspaces are unknown.");
                return true;
            }
            _ => return false,
        }
        self.first_line.get_or_insert(line.text);
        true
    }

    fn is_complete(&self) -> bool {
        self.row_count == Some(self.strategies.len()) && self.strategies.contains_key(ALWAYS_LISTED)
    }

    /// Says why the list can't be used. `None` if it can, or if there is no list.
    pub(super) fn flaw(&self, has_nodes: bool) -> Option<Flaw<'a>> {
        let (message, hint) = match (has_nodes, self.is_complete()) {
            (true, true) => return None,
            (false, _) => (
                "This line starts a list of keyspaces.",
                "Paste it together with the output of nodetool status.",
            ),
            (true, false) => (
                "This line starts a list of keyspaces that is incomplete, so it was left out.",
                "Copy all rows, including system keyspaces, and the line that counts them.",
            ),
        };
        Some(Flaw::new(self.first_line?, message, hint))
    }

    /// Returns true if the cluster got the keyspaces.
    pub(super) fn assign(&self, cluster: &mut Cluster) -> bool {
        let applies = self.is_complete() && cluster.database == Database::Cassandra;
        if applies {
            let kept = self.strategies.iter().filter(|(name, _)| !INTERNAL.contains(name));
            let keyspace = |(name, strategy): (&&str, &Strategy)| Keyspace {
                name: (*name).into(),
                strategy: strategy.clone(),
            };
            cluster.set_keyspaces(kept.map(keyspace).collect());
        }
        applies
    }
}

/// True if the text has a row of a list of keyspaces, even if the list is incomplete.
pub fn lists_keyspaces(text: &str) -> bool {
    text.contains("'class':")
}

/// Reads `{'DC1': '3', 'class': 'org.apache.cassandra.locator.NetworkTopologyStrategy'}`. `None` if it is cut off.
///
/// cqlsh sorts the keys, so `class` can be anywhere among the names of data centres.
fn strategy(row: &str) -> Option<Strategy> {
    let mut options = options(row.split_once('{')?.1)?;
    let (_, class) = options.remove(options.iter().position(|(name, _)| *name == "class")?);
    let factor = |(name, count): &(&str, &str)| {
        let count = count.parse().ok().filter(|it| is_digits(count) && *it <= limit::COPIES_EACH)?;
        (!name.is_empty()).then(|| (clipped(&name.replace("''", "'")).into(), count))
    };
    Some(
        match (class.rsplit('.').next()?, options.iter().map(factor).collect::<Option<Vec<(String, u32)>>>())
        {
            ("SimpleStrategy", Some(factors)) if factors.len() == 1 => Strategy::Simple(factors[0].1),
            ("NetworkTopologyStrategy", Some(mut factors)) if factors.len() <= limit::PASTED_NODES => {
                factors.retain(|(_, count)| *count > 0);
                Strategy::NetworkTopology(factors)
            }
            _ => Strategy::Other,
        },
    )
}

/// Reads the entries of a map, from after its opening brace. `None` if it doesn't end.
fn options(mut rest: &str) -> Option<Vec<(&str, &str)>> {
    let mut options = Vec::new();
    loop {
        let (name, after) = quoted(rest)?;
        let (value, after) = quoted(after.strip_prefix(':')?)?;
        options.push((name, value));
        if after.starts_with('}') {
            return Some(options);
        }
        rest = after.strip_prefix(',')?;
    }
}

/// Splits a string of CQL from the start of the text. A quote inside it is doubled, and stays so.
fn quoted(text: &str) -> Option<(&str, &str)> {
    let text = text.trim_start().strip_prefix('\'')?;
    let mut end = text.find('\'')?;
    while text[end + 1..].starts_with('\'') {
        end += 2 + text[end + 2..].find('\'')?;
    }
    Some((&text[..end], text[end + 1..].trim_start()))
}
