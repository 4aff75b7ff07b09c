//! `rpk cluster health`. Every broker votes for the controller.

use super::{MAX_MEMBERS, Reader};
use crate::{
    own_cluster::read::words::is_digits,
    util::shortened,
    vitals::{Evidence, Fault, Group, HealthChecks, Member, Role, State, System, Unseen},
};
use alloc::vec::Vec;

const BROKERS: Unseen = Unseen { subject: "all brokers", command: "rpk cluster info" };
const DESCRIBE: &str = "rpk topic describe TOPIC -a";

/// The fields since the last `Healthy`, with lists out of their brackets.
#[derive(Default)]
pub(super) struct Overview<'a>(Vec<(&'a str, &'a str)>);

impl<'a> Reader<'a> for Overview<'a> {
    fn line(&mut self, line: &'a str) -> bool {
        let Some((key, value)) = line.split_once(": ") else { return false };
        if key == "Healthy" {
            self.0.clear();
        }
        let is_ours = key == "Healthy" || (1..20).contains(&self.0.len());
        self.0.extend(is_ours.then(|| (key, value.trim_matches([' ', '[', ']']))));
        is_ours
    }

    fn finish(self) -> Option<Group> {
        let get = |key| self.0.iter().find(|(it, _)| it.starts_with(key)).map(|it| it.1);
        let ids = |key| get(key).unwrap_or_default().split(' ').filter(|id| is_digits(id) && id.len() <= 10);
        let controller = get("Controller ID")?;
        let member = |id| {
            let state =
                match (ids("Nodes down").any(|it| it == id), ids("Nodes in recovery").any(|it| it == id)) {
                    (true, _) => State::Down,
                    (_, true) => State::Doubtful,
                    _ => State::Current,
                };
            Member::new(id, if id == controller { Role::Leader } else { Role::Follower }, state)
        };
        let is_old = get("All nodes").is_none();
        let has = |key| get(key).is_some_and(|list| !list.is_empty());
        let lacks = Fault::Lacks(Unseen { subject: "which replicas lag", command: DESCRIBE });
        let copies = Evidence::not_shown("topics with a single replica", DESCRIBE);
        let now = HealthChecks {
            leader: Evidence::Seen.or_broken((!is_digits(controller)).then_some(Fault::NoLeader)),
            copies: copies
                .or_broken(has("Leaderless").then_some(Fault::Stops).or(has("Under-rep").then_some(lacks))),
            voters: Evidence::Seen.or_broken(
                get("Leaderless").is_none().then_some(Fault::Gap).or(is_old.then_some(Fault::Lacks(BROKERS))),
            ),
            alarm: Evidence::Seen.or_broken((get("Healthy") != Some("true")).then_some(Fault::Error)),
        };
        let members = ids("All nodes")
            .chain(ids("Controller").chain(ids("Nodes down")).filter(|_| is_old))
            .take(MAX_MEMBERS)
            .map(member)
            .collect();
        let message = shortened(get("Unhealthy reasons").unwrap_or("Healthy: false"));
        Some(Group { system: System::Redpanda, members, now, message, store: None })
    }
}
