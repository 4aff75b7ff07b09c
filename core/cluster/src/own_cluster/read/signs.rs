//! Finds the alarms and the voters in a paste. They are in lines that say nothing about the layout.

use super::{
    Line,
    document::{self, Value},
    words::{self, is_digits},
};
use crate::{
    own_cluster::{Alarm, Cluster, Database, Omission, Signs, Voter},
    util::{intake, limit, map_of},
};
use alloc::{collections::BTreeMap, string::String, vec::Vec};

/// Each alarm of Redis has the text that raises it, and the text that ends it, both without quotes and spaces.
const ALARMS: [(Alarm, &str, &str); 5] = [
    (Alarm::ClusterDown, "cluster_state:fail", "cluster_state:ok"),
    (Alarm::ClusterDown, "CLUSTERDOWN", "OK"),
    (Alarm::Disagreement, "[ERR]Nodesdon", "[OK]Allnodesagree"),
    (Alarm::FailedCheck, "[ERR]", "PerformingClusterCheck"),
    (Alarm::LinkDown, "master_link_status:down", "master_link_status:up"),
];
/// The names of the column for the roles in `_cat/nodes`.
const ROLE_COLUMNS: [&str; 5] = ["node.role", "node.roles", "nodeRole", "role", "r"];
const MAX_ALARMS: usize = 100;
/// An idle quorum of Kafka writes two records per second, so this is 10 seconds.
const MAX_LAG: u64 = 20;

/// The signs in the text from which `cluster` was read.
#[doc(hidden)]
pub fn signs(text: &str, cluster: &Cluster) -> Signs {
    let text = intake::plain(&text[..text.floor_char_boundary(limit::PASTE_BYTES)]);
    let mut found = Found::default();
    match cluster.database {
        Database::MongoDb => {
            found.scan(&text, |_, _| {});
            let is_split = cluster.nodes.iter().any(|node| found.primaries.get(&*node.name) > Some(&1));
            let alarm = found.lacks_primary(cluster, &text).then_some(Alarm::NoPrimary);
            let alarm = alarm.or(is_split.then_some(Alarm::SeveralPrimaries));
            return Signs { alarm, ..Signs::default() };
        }
        Database::Redis => found.scan(&text, Found::redis_line),
        Database::Kafka => found.scan(&text, Found::kafka_line),
        Database::Elasticsearch => found.scan(&text, Found::cat_nodes_line),
        _ => {}
    }
    let hides_flags = found.is_check && cluster.omission == Some(Omission::UnreachableNodes);
    let nodes = map_of(cluster.nodes.iter().map(|node| node.name.as_str()).zip(0..));
    Signs {
        alarm: found
            .alarms
            .iter()
            .map(|(at, _)| ALARMS[*at].0)
            .min()
            .or(hides_flags.then_some(Alarm::HiddenFlags)),
        voters: found.voters.iter().map(|(row, can_lead)| voter(cluster, &nodes, row, *can_lead)).collect(),
        lagging_voters: found.lagging_voters.min(found.voters.len()),
    }
}

/// `row` has the node's name, which may contain spaces, or else its address.
fn voter(cluster: &Cluster, nodes: &BTreeMap<&str, usize>, row: &[String], can_lead: bool) -> Voter {
    let mut names = (1..=3).rev().flat_map(|length| row.windows(length).rev());
    let named = names.find_map(|name| nodes.get(name.join(" ").as_str()).copied());
    let has_name = row.iter().any(|word| word.len() > 1 && word.starts_with(char::is_alphabetic));
    let by_address =
        || cluster.nodes.iter().position(|it| it.host.as_ref().is_some_and(|ip| row.contains(ip)));
    Voter { node: if has_name { named } else { named.or_else(by_address) }, can_lead }
}

#[derive(Default)]
struct Found<'a> {
    /// The last shell command.
    command: &'a str,
    /// Indices into [`ALARMS`], each with the command that raised it.
    alarms: Vec<(usize, &'a str)>,
    is_check: bool,
    /// For each member in `rs.status()`, the number of primaries in its set.
    primaries: BTreeMap<&'a str, usize>,
    /// The words that may name each voter, and whether it can lead.
    voters: Vec<(Vec<String>, bool)>,
    lagging_voters: usize,
    /// True below the command or the header of a list of nodes.
    is_in_list: bool,
    /// True if the next voter begins a later list, which replaces the earlier one.
    is_new_list: bool,
}

impl<'a> Found<'a> {
    fn scan(&mut self, mut text: &'a str, read: fn(&mut Self, &[&str])) {
        let mut words = Vec::new();
        while !text.is_empty() {
            text = text.trim_ascii_start();
            if document::starts(text) {
                let document = document::parse(text);
                self.is_new_list |= document.value.text == "[";
                self.object(&document.value, read);
                text = document.rest;
                continue;
            }
            let (line, rest) = words::first_line(text);
            text = rest;
            words.clear();
            words::split(line, &mut words);
            // `>>>` begins the titles of `--cluster check`.
            if words.first().is_some_and(|it| *it != ">>>")
                && words::is_command(&Line { text: line, words: &words, may_be_cut: false })
            {
                (self.command, self.is_in_list, self.is_new_list) = (line, line.contains("_cat/nodes"), true);
            } else {
                read(self, &words);
            }
        }
    }

    /// Reads a node of `_cat/nodes` as a row, a field of `cluster info` as a line, and the states in `rs.status()`.
    fn object(&mut self, value: &Value<'a>, read: fn(&mut Self, &[&str])) {
        if let Some(roles) = ROLE_COLUMNS.iter().find_map(|key| value.text_of(key)) {
            let name = ["name", "n", "ip", "i"].iter().find_map(|key| value.text_of(key));
            self.is_in_list = true;
            read(self, &[roles, name.unwrap_or_default()]);
            self.is_in_list = false;
        } else if value.key == "cluster_state" {
            read(self, &["cluster_state:", value.text]);
        }
        let members = || value.items_of("members").iter().filter(|member| member.get("stateStr").is_some());
        if value.is_complete && members().count() > 1 {
            let count = members().filter(|member| member.text_of("stateStr") == Some("PRIMARY")).count();
            self.primaries.extend(members().filter_map(|member| Some((member.text_of("name")?, count))));
        }
        value.items.iter().for_each(|item| self.object(item, read));
    }

    /// `rs.conf()` and `sh.status()` show no states, so they prove nothing.
    fn lacks_primary(&self, cluster: &Cluster, text: &str) -> bool {
        let mut known = cluster.nodes.iter().filter_map(|node| self.primaries.get(node.name.as_str()));
        if cluster.is_replica_set() {
            // The members may have been pasted without the rest of their document.
            let has_states = known.next().is_some() || self.primaries.len() < 2 && text.contains("stateStr");
            has_states && cluster.datasets[0].partitions.iter().all(|it| it.leader.is_none())
        } else {
            known.any(|count| *count == 0)
        }
    }

    fn redis_line(&mut self, words: &[&str]) {
        self.is_check |= matches!(words, ["M:", _, _]);
        let line = words.concat().replace(['"', '\''], "");
        // Only a later run of the same command ends an alarm. Any other line may come from another node.
        let command = self.command;
        let is_repeated = |earlier: &str| earlier == command && earlier.as_ptr() != command.as_ptr();
        self.alarms.retain(|(at, by)| !is_repeated(by) || !line.contains(ALARMS[*at].2));
        let raised = ALARMS.iter().position(|(_, mark, _)| line.contains(mark));
        if self.alarms.len() < MAX_ALARMS {
            self.alarms.extend(raised.map(|at| (at, command)));
        }
    }

    /// `kafka-metadata-quorum describe`, with `--status` or `--replication`.
    fn kafka_line(&mut self, words: &[&str]) {
        let lags = |lag: &str| usize::from(lag.parse().is_ok_and(|lag: u64| lag > MAX_LAG));
        match words {
            ["MaxFollowerLag:", lag] => self.lagging_voters = lags(lag),
            // `[1,2,3]`, or since Kafka 3.9 `[{"id": 1, "endpoints": […]}, …]`.
            ["CurrentVoters:", list @ ..] => {
                let list = list.concat();
                let list = list.starts_with('[').then(|| document::parse(&list).value);
                self.voters.clear();
                for item in list.iter().flat_map(|list| &list.items) {
                    self.add_voter(&[item.text_of("id").unwrap_or(item.text)], true);
                }
            }
            ["NodeId" | "ReplicaId", ..] => (self.is_new_list, self.lagging_voters) = (true, 0),
            [id, rest @ .., "Leader" | "Follower"] if is_digits(id) => {
                // The lag follows the end of the log. A directory's id may come before both.
                let lag = rest.iter().filter(|word| word.parse::<i64>().is_ok()).nth(1);
                self.add_voter(&[id], true);
                self.lagging_voters += lag.map_or(0, |lag| lags(lag));
            }
            _ => {}
        }
    }

    fn cat_nodes_line(&mut self, words: &[&str]) {
        let has_number = words.iter().any(|word| is_digits(word));
        let has_roles = words.iter().any(|word| ROLE_COLUMNS.contains(word));
        if !has_number && (has_roles || words.iter().any(|word| matches!(*word, "name" | "n" | "ip"))) {
            (self.is_in_list, self.is_new_list) = (has_roles, true);
            return;
        }
        // Without a header, the mark of the elected master shows which column has the roles.
        let is_row = has_number || words.len() <= 4;
        let is_marked =
            |at: usize| is_row && words[at + 1..].iter().take(2).any(|word| matches!(*word, "*" | "-"));
        let is_shard = words.iter().any(|word| super::elasticsearch::STATES.contains(word));
        self.is_in_list &= !is_shard;
        let mut columns = (0..words.len()).filter(|at| !is_shard && (self.is_in_list || is_marked(*at)));
        if let Some((at, can_lead)) = columns.find_map(|at| Some((at, master_role(words[at])?))) {
            let is_name = |(column, word): &(usize, &&str)| {
                *column != at
                    && !matches!(**word, "*" | "-")
                    && (*column > at || word.parse::<f32>().is_err())
            };
            let row: Vec<&str> = words.iter().enumerate().filter(is_name).map(|it| *it.1).take(100).collect();
            self.add_voter(&row, can_lead);
        }
    }

    fn add_voter(&mut self, row: &[&str], can_lead: bool) {
        let row: Vec<String> = row.iter().map(|word| words::clipped(word).into()).collect();
        let is_repeated = !row.is_empty() && self.voters.iter().any(|(known, _)| *known == row);
        if core::mem::take(&mut self.is_new_list) || is_repeated {
            self.voters.clear();
        }
        if self.voters.len() < Signs::MAX_VOTERS {
            self.voters.push((row, can_lead));
        }
    }
}

/// For the roles of a master-eligible node, such as `dim` or `cluster_manager,data`: whether it can be elected.
pub(super) fn master_role(word: &str) -> Option<bool> {
    const LETTERS: &str = "cdfhilmrstvw";
    let is_once = |letter: char| LETTERS.contains(letter) && word.matches(letter).count() == 1;
    let has = |role| word.split(',').any(|it| it == role);
    if word.len() <= LETTERS.len() && word.chars().all(is_once) {
        word.contains('m').then(|| !word.contains('v'))
    } else {
        (has("cluster_manager") || has("master")).then(|| !has("voting_only"))
    }
}
