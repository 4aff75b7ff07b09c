//! `patronictl list` and `topology`, as a table, TSV or JSON, and the answer of `/cluster`. `show-config` adds the settings for failovers.

use super::{MAX_MEMBERS, Reader, Value, cells};
use crate::{
    own_cluster::read::words::{clipped, host},
    vitals::{Evidence, Fault, Group, HealthChecks, Member, PAUSE, Role, State, System, Unseen},
};
use alloc::{string::String, vec::Vec};

/// `maximum_lag_on_failover` is 1 MB by default. Few people raise it above one WAL segment, which has this many.
const STALE_MB: u64 = 16;
/// Tags that keep a replica from taking over.
const NEVER_LEADS: [&str; 3] = ["nofailover:true", "failover_priority:0", "failover_priority:-"];

/// A member's cells, each with the name of its column in lower case.
#[derive(Default)]
struct Row<'a> {
    cells: Vec<(String, &'a str)>,
    /// Without spaces and quotes.
    tags: String,
}

#[derive(Default)]
pub(super) struct List<'a> {
    header: Vec<&'a str>,
    rows: Vec<Row<'a>>,
    /// The members of the list before this one.
    earlier: Vec<Row<'a>>,
    /// `None` if no output shows it. JSON and TSV don't.
    is_paused: Option<bool>,
    is_strict: Option<bool>,
    is_synchronous: bool,
    /// `maximum_lag_on_failover`, in MB.
    allowed_lag: u64,
}

impl<'a> Row<'a> {
    fn get(&self, names: &[&str]) -> &'a str {
        self.cells.iter().find(|(name, _)| names.contains(&name.as_str())).map_or("", |it| it.1)
    }

    fn name(&self) -> &'a str {
        clipped(self.get(&["member", "name"]).trim_start_matches(['+', ' ']))
    }

    fn add_tags(&mut self, text: &str) {
        self.tags.extend(
            text.chars().take(1_000).filter(|c| !" \"'".contains(*c)).map(|c| c.to_ascii_lowercase()),
        );
    }

    fn role(&self) -> String {
        self.get(&["role"]).to_ascii_lowercase().replace('_', " ")
    }

    fn timeline(&self) -> Option<u64> {
        self.get(&["tl", "timeline"]).parse().ok()
    }

    /// In MB: what it has yet to receive, then what it has yet to replay. `None` is unknown.
    fn lags(&self) -> impl Iterator<Item = Option<u64>> {
        let unit = if self.get(&["api_url"]).is_empty() { 1 } else { 1 << 20 };
        let lags = self.cells.iter().filter(|(name, _)| name.contains("lag"));
        lags.map(move |(_, lag)| lag.split('.').next()?.parse::<u64>().ok().map(|lag| lag / unit))
    }

    /// Since version 3.0.4, a replica that only says "running" has lost its leader.
    fn member(&self, list: &List, says_streaming: bool) -> Member {
        let is_peer = |row: &&Row| row.get(&["group"]) == self.get(&["group"]);
        let timeline = list.rows.iter().filter(is_peer).filter_map(Row::timeline).max();
        let role = match self.role().as_str() {
            "leader" | "master" | "primary" | "standby leader" => Role::Leader,
            "replica" if list.is_synchronous && self.tags.contains("nosync:true") => Role::Learner,
            _ if NEVER_LEADS.iter().any(|tag| self.tags.contains(tag)) => Role::Passive,
            "sync standby" | "quorum standby" => Role::Synchronous,
            "replica" | "" => Role::Follower,
            _ => Role::Passive,
        };
        let is_old = self.timeline().zip(timeline).is_some_and(|(own, newest)| own < newest);
        let state = match self.get(&["state"]) {
            "stopped" | "stopping" | "crashed" | "start failed" | "restart failed" => State::Down,
            "running" | "streaming" if role == Role::Leader => State::Current,
            _ if is_old || self.lags().flatten().min() > Some(STALE_MB.max(list.allowed_lag)) => State::Stale,
            _ if self.lags().any(|lag| lag.is_none_or(|lag| lag >= list.allowed_lag.max(1))) => {
                State::Doubtful
            }
            "streaming" => State::Current,
            "running" if !says_streaming => State::Current,
            _ => State::Doubtful,
        };
        let address = clipped(self.get(&["host"]));
        Member::new(self.name(), role, state).also_named([address, host(address)])
    }
}

impl<'a> List<'a> {
    fn begin(&mut self) {
        if !self.rows.is_empty() {
            self.earlier = core::mem::take(&mut self.rows);
        }
    }

    fn add(&mut self, cells: impl Iterator<Item = (&'a str, &'a str)>) {
        let cells = cells.take(100).map(|(name, cell)| (name.to_ascii_lowercase(), cell)).collect();
        if self.rows.len() < MAX_MEMBERS {
            self.rows.push(Row { cells, ..Row::default() });
        }
    }
}

impl<'a> Reader<'a> for List<'a> {
    fn line(&mut self, line: &'a str) -> bool {
        let cells: Vec<&str> = cells(line).collect();
        let column =
            |name| self.header.iter().position(|it| *it == name).and_then(|at| cells.get(at).copied());
        let (name, tags) = (column("Member"), column("Tags"));
        // TSV loses its empty last cells when the line is trimmed.
        let fits = cells.len() == self.header.len() || line.contains('\t') && column("State").is_some();
        match line.split_once(": ") {
            _ if ["Member", "Role", "State"].iter().all(|it| cells.contains(it)) => {
                self.begin();
                (self.header, self.is_paused) =
                    (cells, if line.contains('\t') { self.is_paused } else { Some(false) });
            }
            _ if fits && name.is_some() => {
                if name != Some("") {
                    self.add(self.header.clone().into_iter().zip(cells));
                }
                self.rows.last_mut().into_iter().for_each(|row| row.add_tags(tags.unwrap_or_default()));
            }
            Some(("Maintenance mode", "on") | ("pause", "true")) => self.is_paused = Some(true),
            // `show-config` lists only the settings that were made. Some of these are always among them.
            Some(("loop_wait" | "ttl", _)) => self.is_strict = self.is_strict.or(Some(false)),
            Some(("synchronous_mode", value)) => {
                self.is_synchronous = !matches!(value.trim_matches('\''), "false" | "off");
            }
            Some(("maximum_lag_on_failover", bytes)) => {
                self.allowed_lag = bytes.parse().unwrap_or(0_u64) >> 20;
            }
            Some(("synchronous_mode_strict", value)) => {
                self.is_strict = Some(!matches!(value, "false" | "off"));
            }
            _ => return false,
        }
        true
    }

    fn value(&mut self, value: &Value<'a>) -> bool {
        let is_member = |it: &&Value| it.get("Member").and(it.get("State")).or(it.get("api_url")).is_some();
        let list = value.get("members").unwrap_or(value);
        if !list.items.iter().any(|it| is_member(&it)) {
            return false;
        }
        self.begin();
        if value.get("members").is_some() {
            self.is_paused = Some(value.text_of("pause") == Some("true"));
        }
        for member in &list.items {
            self.add(member.items.iter().map(|field| (field.key, field.text)));
            for (tag, row) in
                member.items.iter().filter(|it| it.key.eq_ignore_ascii_case("tags")).zip(self.rows.last_mut())
            {
                tag.items.iter().for_each(|it| row.add_tags(&[it.key, ":", it.text, ","].concat()));
            }
        }
        true
    }

    fn command(&mut self, _: &'a str) {
        self.header.clear();
    }

    fn finish(mut self) -> Option<Group> {
        self.is_synchronous |=
            self.rows.iter().any(|row| matches!(&*row.role(), "sync standby" | "quorum standby"));
        let says_streaming =
            self.rows.iter().any(|row| row.get(&["state"]) == "streaming" || row.lags().count() > 1);
        let members: Vec<Member> = self.rows.iter().map(|row| row.member(&self, says_streaming)).collect();
        let leaders: Vec<&Member> = members.iter().filter(|member| member.role == Role::Leader).collect();
        let is_known = |old: &Row| self.rows.iter().any(|row| row.name() == old.name());
        let fault = match leaders[..] {
            _ if self.rows.iter().any(|row| row.role() == "standby leader") => Some(Fault::ReadOnly),
            _ if self.rows.iter().any(|row| row.get(&["group"]) != self.rows[0].get(&["group"])) => {
                Some(Fault::Lacks(Unseen {
                    subject: "one group of Citus alone",
                    command: "patronictl list --group N",
                }))
            }
            _ if !self.earlier.is_empty() && !self.earlier.iter().any(is_known) => {
                Some(Fault::SeveralLeaders)
            }
            [] | [Member { state: State::Down, .. }] => Some(Fault::NoLeader),
            [Member { state: State::Current, .. }] => None,
            [_] => Some(Fault::Error),
            _ => Some(Fault::SeveralLeaders),
        };
        let now = HealthChecks {
            leader: Evidence::Seen.or_broken(fault),
            copies: Evidence::Seen,
            voters: Evidence::not_shown("Patroni's store, such as etcd", "etcdctl endpoint status --cluster"),
            alarm: match self.is_paused {
                Some(_) => Evidence::Seen,
                None => Evidence::NotShown(PAUSE),
            },
        };
        let system = System::Patroni {
            is_paused: self.is_paused == Some(true),
            is_synchronous: self.is_synchronous,
            is_strict: self.is_strict,
        };
        Some(Group { system, members, now, message: "the leader is not running".into(), store: None })
    }
}
