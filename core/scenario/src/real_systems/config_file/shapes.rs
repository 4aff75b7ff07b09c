//! For each kind of system: which of its servers have the partition of a run, and which decide who leads it.

use super::{ClusterSize, LineEffect, fitting::Fitting};
use crate::scenario::key;
use crate::{
    real_systems::{
        MemberConfig,
        deployment::{Fate, Role, Server, Setting},
        mongodb::PRIORITIES,
    },
    util::{OrderBy, distinct, limit},
};
use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};

/// The usual replication factor.
const COPIES: usize = 3;

/// Every server has all data, if something connects them. Otherwise each has the only copy of its own.
pub(in crate::real_systems) fn whole(fitting: &mut Fitting) {
    let has_manager = fitting.file.chosen.get("fo") != "none" && !fitting.file.chosen.get("fo").is_empty();
    let is_linked =
        has_manager || !fitting.deployment.members.is_empty() || fitting.data().any(|it| it.is_linked);
    let Some((size, line)) = fitting.size.zip(fitting.size_line) else { return };
    if is_linked || fitting.count(|it| it.role.has_data()) < 2 {
        return;
    }
    let expects_others = |setting: &Setting| {
        let starts = ["synchronous_standby_names", "rpl_semi_sync", "min_replicas", "repl", "members"];
        matches!(setting.fate, Fate::Differs(_)) || starts.iter().any(|start| setting.name.starts_with(start))
    };
    let may_be_linked = fitting.data().any(|server| server.unseen_scripts.is_some())
        || fitting.settings().any(expects_others);
    let run = if may_be_linked { "Here they do." } else { "The run has one of them." };
    fitting.differs(
        line,
        "replication",
        &format!("Nothing in this text makes the servers copy each other. {run}"),
    );
    if !may_be_linked {
        fitting.size = Some(ClusterSize { copies: 1, ..size });
    }
}

pub(in crate::real_systems) fn mysql(fitting: &mut Fitting) {
    whole(fitting);
    let confirms = |it: &Server| {
        ["slave", "replica"].iter().any(|word| it.setting(&format!("rpl_semi_sync_{word}_enabled")).is_some())
    };
    let is_shared = fitting.shared.iter().any(|it| {
        it.name.starts_with("rpl_semi_sync_slave_e") || it.name.starts_with("rpl_semi_sync_replica_e")
    });
    if fitting.file.chosen.get("semi") == "ON" && !is_shared && !fitting.data().any(confirms) {
        fitting.assume(
            "The replicas have semi-synchronous replication turned on too. Otherwise they confirm nothing.",
        );
    }
}

/// Redis with Sentinel.
pub(in crate::real_systems) fn sentinels(fitting: &mut Fitting) {
    whole(fitting);
    let is_sentinel = |it: &Server| matches!(it.role, Role::Controller | Role::Sidecar);
    let first = fitting.servers.iter().copied().find(|it| is_sentinel(it));
    let count = if first.is_some() { fitting.count(is_sentinel) } else { COPIES };
    match first {
        Some(first) if first.role == Role::Sidecar => {
            fitting.choose("sen", "together", first.line, "Each pod has a Sentinel.");
        }
        Some(first) => {
            fitting.choose("sen", "apart", first.line, "");
            fitting.assume("The Sentinels have machines of their own, which don’t fail.");
            if count < COPIES {
                fitting.differs(first.line, "sentinels", "With fewer than three, the loss of one Sentinel prevents every failover. Here they never fail.");
            }
        }
        None if fitting.file.chosen.get("fo") != "none" && fitting.file.chosen.get("sen") == "apart" => {
            fitting.assume("There are three Sentinels, on machines of their own that don’t fail.");
        }
        None => {}
    }
    let Some(monitor) = fitting.setting("sentinel_monitor") else { return };
    let is_shared_monitor = |it: &&&Setting| it.name == "sentinel_monitor";
    if fitting.shared.iter().filter(is_shared_monitor).count() > 1 {
        fitting.differs(
            monitor.line,
            "masters",
            "Sentinel watches several masters. The run is about one, with the last value of each setting.",
        );
    }
    let (quorum, majority) = (monitor.value.parse().unwrap_or(0), count / 2 + 1);
    let (effect, note) = if quorum > count && first.is_some() {
        fitting.choose("fo", "none", monitor.line, "");
        (
            LineEffect::Unsupported,
            format!("The quorum is higher than the number of Sentinels ({count}), so there is no failover."),
        )
    } else {
        let effect = if quorum == majority { LineEffect::Default } else { LineEffect::Unsupported };
        (effect, format!("Here a failover needs a majority of the Sentinels: {majority} of {count}."))
    };
    fitting.file.explain("sentinel_monitor", effect, &note);
}

/// A run of Redis Cluster shows one shard.
pub(in crate::real_systems) fn shard(fitting: &mut Fitting) {
    /// A failover needs a majority of at least this many masters.
    const MASTERS: usize = 3;
    const ONE_SHARD: &str = "The run shows one master with its replicas.";
    let Some((ClusterSize { servers, .. }, line)) = fitting.size.zip(fitting.size_line) else { return };
    let stated = fitting.setting("cluster_replicas").and_then(|it| it.value.parse::<u8>().ok());
    let copies = (usize::from(stated.unwrap_or(0)) + 1).min(servers);
    let note = match fitting.setting("cluster_replicas").map(|it| &it.fate) {
        Some(Fate::Implied(default)) => format!("{ONE_SHARD} {default}"),
        _ => ONE_SHARD.into(),
    };
    fitting.file.explain("cluster_replicas", LineEffect::Used, &note);
    if stated.is_none() {
        fitting.assume(
            "The text doesn’t say how many replicas a master has. It has none, which is redis-cli’s default.",
        );
    }
    if copies > 1 && servers / copies < MASTERS {
        fitting.differs(
            line,
            "masters",
            "With fewer than three masters, no majority is left for a failover. Here there is one.",
        );
    }
    fitting.size = Some(ClusterSize { servers, copies });
}

/// A topic of Kafka has as many copies as its replication factor.
pub(in crate::real_systems) fn topic(fitting: &mut Fitting) {
    const FACTOR: &str = "default.replication.factor";
    let number = |server: &Server| server.setting(FACTOR)?.value.parse::<u16>().ok().map(usize::from);
    let shared = fitting
        .shared
        .iter()
        .rfind(|it| it.name == FACTOR && it.fate.is_read())
        .and_then(|it| it.value.parse::<u16>().ok().map(usize::from));
    let of_brokers: Vec<Option<usize>> = fitting.data().map(|it| number(it).or(shared)).collect();
    let default = of_brokers
        .iter()
        .flatten()
        .copied()
        .min()
        .or(shared)
        .or_else(|| fitting.servers.iter().filter(|it| it.votes).find_map(|it| number(it)));
    let topics = fitting.servers.iter().filter(|it| it.role == Role::Topic);
    let of_topics: Vec<Option<usize>> = topics.map(|it| number(it).or(default)).collect();
    let all = if of_topics.iter().any(Option::is_some) {
        of_topics
    } else if of_brokers.iter().any(Option::is_some) {
        of_brokers
    } else {
        [default].into()
    };
    let brokers = fitting.size.map(|size| size.servers);
    match fitting.setting(FACTOR).filter(|_| all.iter().any(Option::is_some)) {
        Some(stated) => {
            // A broker without the setting has Kafka's default.
            let factors = distinct(all.iter().map(|factor| factor.unwrap_or(1).max(1)));
            let (factor, servers) = (factors[0], brokers.unwrap_or(factors[0].max(COPIES)));
            let difference = match factors[..] {
                _ if factor > servers => format!(
                    "There are fewer brokers, so no topic gets {factor} replicas. Here it has {servers}."
                ),
                [_] => String::new(),
                _ => format!("The text has several replication factors. The run uses the lowest, {factor}."),
            };
            let effect = if difference.is_empty() { LineEffect::Used } else { LineEffect::Unsupported };
            for line in fitting.file.lines.iter_mut().filter(|it| it.name == FACTOR) {
                (line.effect, line.note) = if difference.is_empty() && line.value != factor.to_string() {
                    (LineEffect::Replaced, "The topic has its own.".into())
                } else {
                    (effect, difference.clone())
                };
            }
            let servers = servers.min(limit::SIM_NODES as usize);
            fitting.size = Some(ClusterSize { servers, copies: factor.min(servers) });
            fitting.size_line =
                fitting.size_line.or((factor != COPIES && brokers.is_some()).then_some(stated.line));
        }
        None => default_copies(fitting, "topic", 1, "Kafka’s default is one"),
    }
    let copies = fitting.size.map_or(COPIES, |size| size.copies);
    if fitting.setting("offsets.topic.replication.factor").is_some_and(|it| it.value == "1") && copies > 1 {
        let note = "Consumers can stop with one broker, since their offsets have one replica. The run has no consumers.";
        fitting.file.explain("offsets.topic.replication.factor", LineEffect::Unsupported, note);
    }
    let zookeepers = &fitting.deployment.zookeepers;
    let listed = fitting.setting("controller.quorum.voters").map(|it| (it.line, it.value.split(',').count()));
    match (zookeepers.first(), listed) {
        (Some((line, _)), _) => {
            voters(fitting, "ZooKeeper servers", Some((*line, zookeepers.iter().map(|it| it.1).sum())));
        }
        (None, listed) => voters(fitting, "controllers", voting_servers(fitting).or(listed)),
    }
}

/// The shard of an index of Elasticsearch.
pub(in crate::real_systems) fn index(fitting: &mut Fitting) {
    let single = fitting.setting("discovery.type").filter(|it| it.value == "single-node");
    if let Some(single) = single.filter(|_| fitting.size_line.is_none()) {
        fitting.resize(1, single.line);
    }
    if !stated_copies(fitting, "number_of_replicas", 1) {
        default_copies(fitting, "shard", 2, "A new index has two");
    }
    voters(fitting, "master-eligible nodes", voting_servers(fitting));
}

/// The replicas of a key in Cassandra. The default is `default_keyspace_rf` in `Config.java`.
pub(in crate::real_systems) fn keyspace(fitting: &mut Fitting) {
    if !stated_copies(fitting, "replication_factor", 0) && !stated_copies(fitting, "default_keyspace_rf", 0) {
        default_copies(fitting, "keyspace", 1, "Cassandra’s default is one");
    }
}

/// The replicas of a key in ScyllaDB. The default is from "Data Definition" in its manual.
pub(in crate::real_systems) fn keyspace_by_racks(fitting: &mut Fitting) {
    if !stated_copies(fitting, "replication_factor", 0) {
        let place =
            |server: &'_ Server| ["dc", "rack"].map(|name| server.setting(name).map(|it| it.value.clone()));
        let racks = distinct(fitting.data().map(place)).len();
        default_copies(fitting, "keyspace", racks, "ScyllaDB’s default is one in each rack");
    }
}

/// Gives the run the lowest number of copies that the settings with this name have, if there are any. `uncounted` is 1 if they leave
/// out the primary.
fn stated_copies(fitting: &mut Fitting, name: &str, uncounted: usize) -> bool {
    let copies = |value: &str| Some((usize::from(value.parse::<u16>().ok()?) + uncounted).max(1));
    let stated = fitting.settings().filter(|setting| setting.name == name && setting.fate.is_read());
    let all = distinct(stated.filter_map(|setting| copies(&setting.value)));
    let Some(lowest) = all.first().copied() else { return false };
    let servers = fitting.size.map_or(lowest.clamp(COPIES, limit::SIM_NODES as usize), |size| size.servers);
    let (effect, note) = match all[..] {
        _ if lowest > servers => (
            LineEffect::Unsupported,
            format!("There are too few servers for {lowest} copies. The run has {servers}."),
        ),
        [_] => (LineEffect::Used, String::new()),
        _ => (
            LineEffect::Unsupported,
            format!("The text has several numbers of copies. The run uses the lowest, {lowest}."),
        ),
    };
    for line in fitting.file.lines.iter_mut().filter(|line| line.name == name) {
        (line.effect, line.note) = (effect, note.clone());
    }
    fitting.size = Some(ClusterSize { servers, copies: lowest.min(servers) });
    true
}

/// Servers that the text starts get their system's default number of copies. A text without servers keeps the copies of the run.
fn default_copies(fitting: &mut Fitting, subject: &str, default: usize, source: &str) {
    let size = fitting.size.unwrap_or(ClusterSize::USUAL);
    let has_servers = fitting.data().next().is_some();
    let copies = if has_servers { default.min(size.servers) } else { size.copies };
    if has_servers {
        fitting.size = Some(ClusterSize { copies, ..size });
    }
    if size.servers > 1 {
        let count = if copies == 1 { "one copy".into() } else { format!("{copies} copies") };
        fitting.assume(format!("The {subject} has {count}, which this text doesn’t set. {source}."));
    }
}

/// The line of the first server that votes, and the number of all.
fn voting_servers(fitting: &Fitting) -> Option<(usize, usize)> {
    let first = fitting.servers.iter().find(|it| it.votes).filter(|_| fitting.size_line.is_some())?;
    Some((first.line, fitting.count(|it| it.votes)))
}

/// In a run, the voters never fail. `stated` is their line and their number.
fn voters(fitting: &mut Fitting, name: &str, stated: Option<(usize, usize)>) {
    let has_copies = fitting.size.is_none_or(|size| size.copies > 1);
    match stated.filter(|(_, count)| *count < COPIES) {
        _ if !has_copies => {}
        Some((line, _)) => {
            let note = format!(
                "With fewer than three {name}, the loss of one can stop every failover. Here they never fail."
            );
            fitting.differs(line, "voters", &note);
        }
        None => fitting.assume(format!("A majority of the {name} always runs.")),
    }
}

/// The members of a replica set of MongoDB.
pub(in crate::real_systems) fn replica_set(fitting: &mut Fitting) {
    whole(fitting);
    if fitting.size_line.and(fitting.size).is_some_and(|size| size.copies < size.servers) {
        return;
    }
    let is_listed = !fitting.deployment.members.is_empty();
    let mut members = if is_listed { fitting.deployment.members.clone() } else { members_by_role(fitting) };
    let is_in_set = fitting.setting("replication.replsetname").or(fitting.setting("replset")).is_some();
    if let Some(path) = fitting.setting("storage.dbpath").filter(|_| members.is_empty() && !is_in_set) {
        fitting.resize(1, path.line);
        fitting.assume("No flag adds replSetName, so this is a single server.");
    }
    if !is_listed && members.len() > 1 {
        fitting.assume(
            "The members have the votes and priorities that they start with. rs.conf() shows today’s.",
        );
    }
    let Some((first_line, _)) = members.first().copied() else { return };
    if is_listed && members_by_role(fitting).len() > members.len() {
        fitting.differs(
            first_line,
            "members",
            "The text has more servers than this list. The run has only those in the list.",
        );
    }
    for (line, member) in members.clone() {
        if !member.has_vote {
            fitting.differs(
                line,
                "votes",
                "This member has no vote, so it counts for no majority. The run leaves it out.",
            );
        } else if member.is_delayed {
            fitting.differs(
                line,
                "secondarydelaysecs",
                "This member confirms writes late, so w: majority may wait for it. Here it has no delay.",
            );
        }
    }
    members.retain(|(_, member)| member.has_vote);
    // The first one is the primary when the run begins.
    members.order_by_key(|(_, member)| (member.is_arbiter, member.priority == 0));
    let arbiters: Vec<usize> = members.iter().filter(|it| it.1.is_arbiter).map(|it| it.0).collect();
    let with_data = members.len() - arbiters.len();
    let has_arbiter = !arbiters.is_empty() && with_data >= 2;
    if let Some(line) = arbiters.get(usize::from(has_arbiter)) {
        fitting.differs(
            *line,
            "arbiteronly",
            "A run can have only one arbiter, next to two or more members with data. It leaves this one out.",
        );
    }
    fitting.resize(with_data + usize::from(has_arbiter), first_line);
    fitting.choose(
        "arb",
        if has_arbiter { "last" } else { "none" },
        arbiters.first().copied().unwrap_or(first_line),
        "",
    );
    // From "Default MongoDB Read Concerns/Write Concerns" in the manual.
    if has_arbiter && with_data <= members.len() / 2 + 1 && fitting.setting(key::W).is_none() {
        fitting.choose(
            "w",
            "1",
            arbiters[0],
            "With an arbiter and so few members with data, this is MongoDB’s default.",
        );
    }
    if is_listed || fitting.data().any(|server| server.role == Role::Hidden) {
        priorities(fitting, &members[..with_data]);
    }
}

fn members_by_role(fitting: &Fitting) -> Vec<(usize, MemberConfig)> {
    let members = |server: &&Server| {
        let config = MemberConfig {
            is_arbiter: server.role == Role::Arbiter,
            has_vote: server.role != Role::NonVoting,
            priority: if server.role == Role::Hidden { 0 } else { MemberConfig::DEFAULT.priority },
            ..MemberConfig::DEFAULT
        };
        let is_member = (server.role.has_data() || config.is_arbiter) && fitting.size_line.is_some();
        core::iter::repeat_n(
            (server.line, config),
            if is_member { server.count.unwrap_or(1).min(50) } else { 0 },
        )
    };
    fitting.servers.iter().flat_map(members).take(50).collect()
}

/// Only the order of priorities matters, so fractions become their rank.
fn priorities(fitting: &mut Fitting, members: &[(usize, MemberConfig)]) {
    let one = MemberConfig::DEFAULT.priority;
    let all = distinct(members.iter().map(|it| it.1.priority).chain([0]));
    let are_whole = all.iter().all(|priority| priority % one == 0);
    let number = |priority: u32| {
        if are_whole { priority / one } else { all.partition_point(|it| *it < priority) as u32 }
    };
    for (at, key) in PRIORITIES.iter().enumerate() {
        let (line, member) = members.get(at).copied().unwrap_or((1, MemberConfig::DEFAULT));
        let value = if at < members.len() { number(member.priority) } else { 1 };
        fitting.choose(
            key,
            &value.to_string(),
            line,
            if are_whole { "" } else { "This is the rank of its priority." },
        );
    }
    if let Some((line, _)) = members.iter().skip(PRIORITIES.len()).find(|it| number(it.1.priority) != 1) {
        fitting.differs(*line, "priority", "In a run, only five members have a priority other than 1.");
    }
}
