//! Sums up `etcdctl endpoint status`, as a table, as simple lines or as JSON. Only a healthy cluster is told what it can lose.

use super::{
    document::{self, Value},
    elsewhere::cells,
    words::first_line,
};
use crate::util::{distinct, shortened};
use alloc::{format, string::String, vec::Vec};

const MAX_MEMBERS: usize = 100;
/// etcd keeps this many entries for a slow follower (`DefaultSnapshotCatchUpEntries`).
const MAX_LAG: u64 = 5_000;

#[derive(Default)]
struct Member<'a> {
    endpoint: &'a str,
    /// Empty if it never answered.
    id: &'a str,
    has_answered: bool,
    is_learner: bool,
    /// The id of its leader. A table shows it only for the leader itself.
    leader: Option<&'a str>,
    term: Option<u64>,
    index: Option<u64>,
    applied_index: Option<u64>,
    /// The number of the output that listed it last.
    output: usize,
    /// True if a later output lacks it.
    is_outdated: bool,
}

#[derive(Default)]
struct Status<'a> {
    members: Vec<Member<'a>>,
    /// Alarms and errors, each with the number of its output.
    errors: Vec<(usize, &'a str)>,
    output: usize,
    /// The ids of the voters in `etcdctl member list`.
    listed: Vec<&'a str>,
}

/// `None` if the text has no such output.
pub(super) fn finding(mut text: &str) -> Option<String> {
    let mut status = Status::default();
    while !text.is_empty() {
        text = text.trim_ascii_start();
        if document::starts(text) {
            let document = document::parse(text);
            status.output += 1;
            status.value("", &document.value);
            text = document.rest;
        } else {
            let (line, rest) = first_line(text);
            status.line(line);
            text = rest;
        }
    }
    (!status.members.is_empty()).then(|| status.finding())
}

impl<'a> Status<'a> {
    /// A row has the endpoint, the member's id, and later whether it leads, whether it is a learner, its term, its index and its errors.
    fn line(&mut self, line: &'a str) {
        let is_id =
            |cell: &str| (12..=16).contains(&cell.len()) && cell.bytes().all(|it| it.is_ascii_hexdigit());
        let cells: Vec<&str> = cells(line).filter(|cell| !cell.is_empty()).take(100).collect();
        let flag = cells.iter().position(|cell| cell.parse::<bool>().is_ok());
        let mut error = line.find("alarm:").or(line.find("is unhealthy")).map(|at| &line[at..]);
        if let Some((_, rest)) = line.split_once("Failed to get the status of endpoint ") {
            self.add(Member { endpoint: rest.split(' ').next().unwrap_or_default(), ..Member::default() });
        } else if let ([endpoint, id, ..], Some(flag)) = (&cells[..], flag)
            && endpoint.contains(':')
            && is_id(id)
        {
            let mut numbers = cells[flag..].iter().filter_map(|cell| cell.parse().ok());
            self.add(Member {
                endpoint,
                id,
                has_answered: true,
                is_learner: cells.get(flag + 1) == Some(&"true"),
                leader: (cells[flag] == "true").then_some(id),
                term: numbers.next(),
                index: numbers.next(),
                applied_index: numbers.next(),
                ..Member::default()
            });
            let is_text =
                |cell: &&str| cell.starts_with(char::is_alphabetic) && cell.parse::<bool>().is_err();
            error = error.or(cells[flag..].iter().copied().find(is_text));
        } else if let [id, "started" | "unstarted", .., last] = cells[..]
            && is_id(id)
        {
            self.list(id, last == "true");
        } else if line.contains("etcdctl") || cells.first() == Some(&"ENDPOINT") {
            self.output += 1;
        }
        self.add_error(error);
    }

    fn value(&mut self, endpoint: &'a str, value: &Value<'a>) {
        let number = |key| value.text_of(key).and_then(|text| text.parse().ok());
        if let Some(id) = value.text_of("ID").filter(|_| value.get("peerURLs").is_some()) {
            return self.list(id, value.text_of("isLearner") == Some("true"));
        }
        if value.get("raftTerm").is_none() {
            let endpoint = value.text_of("Endpoint").unwrap_or_default();
            return value.items.iter().for_each(|item| self.value(endpoint, item));
        }
        let leader = value.text_of("leader").filter(|id| *id != "0");
        self.add(Member {
            endpoint,
            id: value.get("header").and_then(|header| header.text_of("member_id")).unwrap_or_default(),
            has_answered: true,
            is_learner: value.text_of("isLearner") == Some("true"),
            leader,
            term: number("raftTerm"),
            index: number("raftIndex"),
            applied_index: number("raftAppliedIndex"),
            ..Member::default()
        });
        let error = value.items_of("errors").first().map(|error| error.text);
        self.add_error(error.or(leader.is_none().then_some("no leader")));
    }

    fn list(&mut self, id: &'a str, is_learner: bool) {
        if !is_learner && !self.listed.contains(&id) && self.listed.len() < MAX_MEMBERS {
            self.listed.push(id);
        }
    }

    fn add_error(&mut self, error: Option<&'a str>) {
        if self.errors.len() < 10 * MAX_MEMBERS {
            self.errors.extend(error.map(|error| (self.output, error)));
        }
    }

    /// A member that is listed again shows that the earlier outputs are out of date.
    fn add(&mut self, mut new: Member<'a>) {
        new.endpoint = new.endpoint.rsplit("//").next().unwrap_or_default();
        let has_same_id = |old: &Member| !new.id.is_empty() && old.id == new.id;
        let is_same = |old: &Member| {
            old.endpoint == new.endpoint && (old.id.is_empty() || new.id.is_empty() || has_same_id(old))
        };
        if let Some(old) = self.members.iter().find(|old| is_same(old) && !old.is_outdated) {
            self.output += usize::from(old.output == self.output);
            let output = self.output;
            self.errors.retain(|(it, _)| *it == output);
            for member in self.members.iter_mut().filter(|member| member.output < output) {
                (member.has_answered, member.is_outdated) = (false, true);
            }
        }
        // One member may have several endpoints, and a new member may have an old one's.
        let is_replaced = |old: &Member| has_same_id(old) || old.is_outdated && old.endpoint == new.endpoint;
        let was_learner = self.members.iter().any(|old| is_replaced(old) && old.is_learner);
        self.members.retain(|old| !is_replaced(old));
        if self.members.len() < MAX_MEMBERS {
            let is_learner = new.is_learner || was_learner && !new.has_answered;
            self.members.push(Member { is_learner, output: self.output, ..new });
        }
    }

    /// Says why writes may fail, however many members answer.
    fn trouble(&self) -> Option<String> {
        let answers = || self.members.iter().filter(|member| member.has_answered);
        let voters = || answers().filter(|member| !member.is_learner);
        let leaders = distinct(answers().filter_map(|member| member.leader)).len();
        let alarm = self.errors.iter().find_map(|(_, error)| error.split_once("alarm:"));
        let indices = || voters().flat_map(|member| [member.index, member.applied_index]).flatten();
        Some(if leaders > 1 {
            format!("They name {leaders} leaders. The cluster is split, or these are separate clusters.")
        } else if let Some((_, rest)) = alarm {
            let name = rest.split(|c: char| !c.is_ascii_alphabetic()).next().unwrap_or_default();
            format!("The alarm {} is raised, so etcd refuses writes.", shortened(name))
        } else if leaders == 0 {
            "None of them leads. If there is no leader elsewhere, writes fail.".into()
        } else if let Some((_, error)) = self.errors.first() {
            format!("A member reports an error, so writes may fail: “{}”.", shortened(error))
        } else if distinct(voters().filter_map(|member| member.term)).len() > 1 {
            "Their Raft terms differ, so a member may be cut off from the leader.".into()
        } else if self.listed.len() > self.members.iter().filter(|member| !member.is_learner).count() {
            format!("The member list has {} voters, so the status of some is missing.", self.listed.len())
        } else if indices().max()? - indices().min()? > MAX_LAG {
            "A member is far behind, so it may not be able to confirm writes.".into()
        } else {
            return None;
        })
    }

    fn finding(&self) -> String {
        let voters = || self.members.iter().filter(|member| !member.is_learner);
        let (answering, all) = (voters().filter(|member| member.has_answered).count(), voters().count());
        let learners = match self.members.len() - all {
            0 => String::new(),
            count => format!(" Learners, which don't vote and aren't counted: {count}."),
        };
        let verdict = |spare: &str| format!("If etcd has no other voting members, {spare}.");
        let verdict = match (answering.checked_sub(all / 2 + 1), self.trouble()) {
            (None, trouble) => {
                trouble.map(|it| it + " ").unwrap_or_default()
                    + &verdict("there is no majority, so writes fail")
            }
            (_, Some(trouble)) => trouble,
            (Some(0), None) => verdict("it can't lose another"),
            (Some(spare), None) => verdict(&format!("it can lose {spare} more")),
        };
        format!(
            "This is etcdctl endpoint status. Members that answered: {answering} of {all}.{learners} {verdict}"
        )
    }
}
