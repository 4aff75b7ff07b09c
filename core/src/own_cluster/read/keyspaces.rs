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
use alloc::{collections::BTreeMap, vec::Vec};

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
            [name, "|", ..] if line.text.contains("{'class':") => {
                let strategy = strategy(line.text).filter(|_| self.strategies.len() < limit::PASTED_NODES);
                self.strategies.extend(strategy.map(|strategy| (clipped(name), strategy)));
            }
            ["---MORE---"] if self.first_line.is_some() => {}
            [count, "rows)"] if self.first_line.is_some() => {
                self.row_count = count.trim_start_matches('(').parse().ok();
            }
            // This follows the warning about a password on the command line.
            ["Recommendation:", ..] => return true,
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

/// Reads `{'class': 'org.apache.cassandra.locator.SimpleStrategy', 'replication_factor': '3'}`. `None` if it is cut off.
fn strategy(row: &str) -> Option<Strategy> {
    let (map, _) = row.split_once("{'class':")?.1.split_once('}')?;
    let mut quoted = map.split('\'').skip(1).step_by(2);
    let class = quoted.next()?.rsplit('.').next()?;
    let options: Vec<&str> = quoted.collect();
    let factor = |option: &[&'_ str]| match *option {
        [name, count] if !name.is_empty() && is_digits(count) => {
            Some((clipped(name).into(), count.parse().ok().filter(|count| *count <= limit::COPIES_EACH)?))
        }
        _ => None,
    };
    Some(match (class, options.chunks(2).map(factor).collect::<Option<Vec<_>>>()) {
        ("SimpleStrategy", Some(factors)) if factors.len() == 1 => Strategy::Simple(factors[0].1),
        ("NetworkTopologyStrategy", Some(mut factors)) if factors.len() <= limit::PASTED_NODES => {
            factors.retain(|(_, count)| *count > 0);
            Strategy::NetworkTopology(factors)
        }
        _ => Strategy::Other,
    })
}
