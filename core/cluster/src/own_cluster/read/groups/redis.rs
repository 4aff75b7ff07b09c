//! `info replication` of a Redis master or of one of its replicas, without Redis Cluster.

use super::{MAX_MEMBERS, Reader};
use crate::{
    own_cluster::read::words::clipped,
    vitals::{Evidence, Fault, Group, HealthChecks, Member, Role, State, System, Unseen},
};
use alloc::{format, string::String, vec::Vec};

/// A replica answers its master every second.
const MAX_LAG_SECONDS: u64 = 2;

/// The fields since the last `role`.
#[derive(Default)]
pub(super) struct Replication<'a>(Vec<(&'a str, &'a str)>);

impl<'a> Reader<'a> for Replication<'a> {
    fn line(&mut self, line: &'a str) -> bool {
        let Some(field) = line.split_once(':').filter(|_| !line.contains(' ')) else { return false };
        // A master's output says more than that of its replica.
        if field.0 == "role" && (field.1 == "master" || self.0.first() != Some(&("role", "master"))) {
            self.0.clear();
        }
        let is_ours = field.0 == "role" || !self.0.is_empty() && self.0.len() < 10 * MAX_MEMBERS;
        self.0.extend(is_ours.then_some(field));
        is_ours
    }

    fn finish(self) -> Option<Group> {
        let get = |key| self.0.iter().find(|(it, _)| *it == key).map(|(_, value)| clipped(value));
        let state = |is_current| if is_current { State::Current } else { State::Doubtful };
        let lacks = |subject, command| Evidence::Broken(Fault::Lacks(Unseen { subject, command }));
        let replica = |fields: &str| {
            let field = |key| fields.split(',').find_map(|it| it.strip_prefix(key)).map_or("", clipped);
            let is_current = field("state=") == "online"
                && field("lag=").parse().is_ok_and(|lag: u64| lag <= MAX_LAG_SECONDS);
            Member::new(&format!("{}:{}", field("ip="), field("port=")), Role::Follower, state(is_current))
                .also_named([field("ip=")])
        };
        let replicas =
            self.0.iter().filter(|(key, fields)| key.starts_with("slave") && fields.starts_with("ip="));
        let mut members: Vec<Member> = replicas.map(|(_, fields)| replica(fields)).collect();
        let is_whole = get("connected_slaves")?.parse() == Ok(members.len());
        let mut voters = Evidence::NotNeeded.or_broken((!is_whole).then_some(Fault::Gap));
        let is_up = self.0.iter().all(|(key, value)| *key != "master_link_status" || *value == "up");
        let alarm = Evidence::NotNeeded.or_broken((!is_up).then_some(Fault::Error));
        if get("role") == Some("master") {
            members.insert(0, Member::new("master", Role::Leader, State::Current));
        } else {
            let (host, port) = get("master_host").zip(get("master_port"))?;
            members = [
                Member::new(&format!("{host}:{port}"), Role::Leader, state(is_up))
                    .also_named([host, "master"]),
                Member::new("replica", Role::Follower, state(is_up)),
            ]
            .into();
            voters = lacks(
                "the other replicas, or Sentinel, which a failover depends on",
                "redis-cli -h MASTER info replication",
            );
        }
        // This field only exists if writes need a number of replicas.
        let copies = match get("min_slaves_good_slaves") {
            Some(_) => lacks("how many replicas a write needs", "redis-cli config get min-replicas-to-write"),
            None => Evidence::Seen,
        };
        let now = HealthChecks { leader: Evidence::Seen, copies, voters, alarm };
        Some(Group {
            system: System::Redis,
            members,
            now,
            message: String::from("master_link_status:down"),
            store: None,
        })
    }
}
