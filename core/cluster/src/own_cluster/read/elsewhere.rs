//! Outputs that don't say where the data is. We name them, say what they do show, and lead to the check that fits.

use crate::util::limit;
use alloc::{format, string::String};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Referral {
    /// Names the command and summarises its output.
    pub finding: String,
    /// The next step for the reader.
    pub hint: &'static str,
    /// The page that answers questions about this system, relative to the site's root, and the text of a link to it.
    pub page: Option<(String, &'static str)>,
}

/// Each has words that only this command prints, its name, and what to paste instead.
const PARTIAL: [(&[&str], &str, &str); 7] = [
    (&["Cluster Information:"], "nodetool describecluster", "Paste it together with nodetool status."),
    (&["CREATE KEYSPACE"], "DESCRIBE KEYSPACE", "Paste it together with nodetool status."),
    (&["ENDPOINT_TYPE"], "kafka-cluster list-endpoints", "Paste it together with kafka-topics --describe."),
    (
        &["SUMMARY", "PARTITIONS", "REPLICAS"],
        "rpk topic describe",
        "Run it again with -a, to list the partitions.",
    ),
    (&["cluster_slots_assigned:"], "redis-cli cluster info", "Paste redis-cli cluster nodes."),
    (&["active_primary_shards"], "_cluster/health", "Paste _cat/shards?v."),
    (&["heap.percent"], "_cat/nodes", "Paste _cat/shards?v."),
];

const ASK_THE_PRIMARY: &str = "The check of PostgreSQL, at /systems/#check=postgresql, asks the primary whether a failover can lose commits.";

/// Recognises an output that has no cluster for us.
pub fn referral(whole: &str) -> Option<Referral> {
    let text = &whole[..whole.floor_char_boundary(100_000)];
    let has = |words: &[&str]| words.iter().all(|word| text.contains(word));
    let rows = |marks: &[&str]| text.lines().filter(|line| cells(line).any(|it| marks.contains(&it))).count();
    let postgresql = |finding| {
        let page = Some(("systems/#check=postgresql".into(), "Check your PostgreSQL primary"));
        Referral { finding, hint: ASK_THE_PRIMARY, page }
    };
    if has(&["Member", "Host", "Role", "State", "TL"]) {
        let leader = if rows(&["Leader", "Standby Leader"]) == 0 { " No member is the leader." } else { "" };
        let stopped = match rows(&["stopped", "stopping", "crashed", "start failed"]) {
            0 => String::new(),
            count => format!(" Members that are not running: {count}."),
        };
        let standbys = standbys(rows(&["Sync Standby", "Quorum Standby"]), rows(&["Replica"]));
        return Some(postgresql(format!(
            "This is patronictl list, for PostgreSQL.{leader}{stopped} {standbys}"
        )));
    }
    if has(&["sync_state"]) || has(&["pg_stat_replication"]) {
        let standbys = standbys(rows(&["sync", "quorum"]), rows(&["async", "potential"]));
        return Some(postgresql(format!("This is pg_stat_replication of PostgreSQL. {standbys}")));
    }
    let etcd = super::etcd::finding(&whole[..whole.floor_char_boundary(limit::PASTE_BYTES)]).map(|finding| {
        Referral {
            finding,
            hint: "Run it with --cluster to list all members. To try failures, open /systems/#etcd.",
            page: Some(("systems/#etcd".into(), "See how etcd fails over")),
        }
    });
    etcd.or_else(|| {
        let (_, name, hint) = PARTIAL.into_iter().find(|(words, ..)| has(words))?;
        Some(Referral {
            finding: format!("This is {name}, which doesn't say where the data is."),
            hint,
            page: None,
        })
    })
}

pub(super) fn cells(line: &str) -> impl Iterator<Item = &str> {
    line.split(['|', '│', ',', '\t']).map(str::trim_ascii)
}

fn standbys(synchronous: usize, others: usize) -> String {
    match (synchronous, others) {
        (0, 0) => "It shows the state of no standby.".into(),
        (0, _) => "No standby is synchronous, so a failover can lose confirmed commits.".into(),
        _ => format!("Synchronous standbys: {synchronous} of {}.", synchronous + others),
    }
}
