//! The headline for one failure, and for the cluster as it is.

use super::{Analysis, Case, Names, changing_node, conditions, listed};
use crate::view::Headline;
use quorate_core::{
    own_cluster::{Availability, Cluster, Damage, Database, Domain, Escalation, NodeState, Outlook, Scope},
    quorum::Level,
    util::OrderBy,
};
use std::cmp::Reverse;

const SURVIVES_TWO: &str = "It also survives losing any two";

impl Analysis {
    pub(in crate::cluster) fn names<'a>(&self, cluster: &'a Cluster) -> Names<'a> {
        Names::new(cluster, self.failures.total())
    }

    /// The line below a headline, including the caveats that apply to every answer.
    pub(in crate::cluster) fn lede(&self, cluster: &Cluster, headline: &Headline) -> String {
        let too_few = conditions::too_few_replicas(cluster, &self.rules);
        let ranges = Self::ranges_at_risk(&self.names(cluster)).filter(|report| *report != headline.title);
        let ranges = ranges.map(|report| report + ".").unwrap_or_default();
        conditions::sentences([&headline.second, &ranges, &too_few, &conditions::guesses(cluster)])
    }

    /// Says which nodes are actually down, and whether all data is available.
    pub(in crate::cluster) fn state_today(&self, names: &Names) -> String {
        let is_known = match names.cluster.database {
            Database::MongoDb => false,
            // With a replica missing, availability depends on `min.insync.replicas`.
            Database::Kafka if !self.health.under_replicated.is_empty() => {
                names.cluster.datasets.iter().all(|topic| topic.min_in_sync.is_some())
            }
            _ => self.is_placed,
        };
        let works = is_known && self.failures.today().is_none();
        let works = if works {
            format!("All data can be read and written{}.", self.at_level(names))
        } else {
            String::new()
        };
        let stopped = self.stricter.as_ref().map_or(0, |stricter| stricter.today().stopped);
        let doubt = if stopped > self.failures.today().stopped {
            format!("If min.insync.replicas is 2, writes to {} fail already.", names.amount(stopped))
        } else {
            String::new()
        };
        conditions::sentences([
            "This is the state in your output.",
            &Self::down_already(names),
            &works,
            &doubt,
        ])
    }

    /// Adds an "unless" clause to good news about this failure, if the news depends on our assumed `min.insync.replicas`.
    pub(in crate::cluster) fn unless_stricter(
        &self,
        names: &Names,
        case: Option<&Case>,
        news: Headline,
    ) -> Headline {
        let Some(case) = case.filter(|case| case.stopped_if_stricter > self.failures.today().stopped) else {
            return news;
        };
        let (name, amount) = (names.domain(&case.domain), names.amount(case.stopped_if_stricter));
        headline(
            format!("{}, unless min.insync.replicas is 2", news.title),
            [format!("If it is 2, you can't write to {amount} without {name}."), news.second],
        )
    }

    /// For Cassandra, a suffix such as " at QUORUM", because good news holds only for one consistency level. Otherwise empty.
    pub(in crate::cluster) fn at_level(&self, names: &Names) -> String {
        match names.cluster.database {
            Database::Cassandra => format!(" at {}", self.rules.level.label()),
            _ => String::new(),
        }
    }

    /// The headline to show until the reader chooses a failure.
    pub(in crate::cluster) fn overview(&self, names: &Names) -> Headline {
        let node = names.words.node.one;
        if !self.failures.today().is_none() {
            return self.trouble_today(names);
        }
        if let Some(report) = Self::ranges_at_risk(names) {
            return headline(
                report,
                ["Until that is repaired, the failure of any node may stop more data.".into()],
            );
        }
        if let Some(trouble) = self.unplaced_trouble(names) {
            return trouble;
        }
        if self.is_judging() {
            return headline("Checking every failure…".into(), []);
        }
        if let Some(case) = self.worst(Scope::Node).filter(|case| case.outlook == Outlook::Stops) {
            let behind = self.nodes_behind();
            let is_lagging = !behind.is_empty() && names.cluster.database == Database::Kafka;
            let title = if is_lagging {
                let verb = if behind.len() == 1 { "is" } else { "are" };
                let needed = self.needed_nodes();
                let is_spare = |node: usize| !behind.contains(&node) && !needed.contains(&node);
                let has_spare = (0..names.cluster.nodes.len()).any(is_spare);
                let others =
                    if has_spare { "some brokers must not fail" } else { "you can't spare any other" };
                format!("{} {verb} down or behind, and {others}", names.opening(&names.nodes(&behind)))
            } else if self.needs_every_node() {
                format!("You can't spare any {node}")
            } else {
                format!("Some {} must not fail", names.words.node.many)
            };
            let needed = self.needed_nodes();
            // If no node is down, the advice already says this.
            let keep = if needed.len() > 1 && !self.needs_every_node() && self.bring_back(names).is_some() {
                format!("Keep {} running.", names.nodes(&needed))
            } else {
                String::new()
            };
            let harm = if is_lagging && needed.len() > 1 {
                format!("One more failure can stop writes to {}.", names.amount(case.impact.stopped))
            } else {
                self.harm_sentence(names, case)
            };
            return headline(title, [keep, harm]);
        }
        if let Some(change) = Self::change_in_progress(names) {
            let harm = self.weakest_point().map(|case| self.harm_sentence(names, case));
            let risk = "Until it is done, some writes need an extra replica, and a failure can interrupt its streaming.";
            return headline(
                format!("{}, so keep every node running", names.opening(&change)),
                [harm.unwrap_or_else(|| risk.into()), "Wait, then paste again.".into()],
            );
        }
        if self.worst(Scope::Node).is_none_or(|case| case.outlook != Outlook::Works) {
            return headline(
                format!("This output can't tell whether every {node} may fail"),
                [Self::unknown(names)],
            );
        }
        self.good_news(names)
    }

    /// Warns if the Cassandra nodes that are down may already be too many, although we can't say for which data.
    fn unplaced_trouble(&self, names: &Names) -> Option<Headline> {
        if self.is_placed || names.cluster.database != Database::Cassandra {
            return None;
        }
        let nothing = Domain { scope: Scope::Node, name: String::new(), nodes: Vec::new() };
        let verb = match self.case(names.cluster, nothing).outlook {
            Outlook::Stops => "fails",
            Outlook::Unknown if !Self::down_already(names).is_empty() => "may be failing",
            _ => return None,
        };
        Some(headline(
            format!("Right now, {} {verb} for some data", self.rules.level.label()),
            [Self::unknown(names)],
        ))
    }

    /// The overview of a cluster that survives the failure of any node.
    fn good_news(&self, names: &Names) -> Headline {
        let safe = Scope::ALL.into_iter().filter(|scope| {
            self.worst(*scope).is_some_and(|case| case.outlook == Outlook::Works) && *scope != Scope::Host
        });
        let safe: Vec<&str> = safe.map(|scope| names.scope(scope).one).collect();
        let second = match self.weakest_point() {
            Some(case) => self.harm_sentence(names, case),
            None if self.is_placed => self.worst_pair(names),
            None => conditions::sentences([&Self::why_safe(names), &self.unknown_domains(names)]),
        };
        let moves = self.cases_of(Scope::Rack).chain(self.cases_of(Scope::DataCentre));
        let moves = moves.take(20).any(|case| !self.moved_clients(names, &case.domain).is_empty());
        let moves = if moves { "If a whole data centre fails, its clients must use another." } else { "" };
        let is_safe = |case: &&Case| safe.contains(&names.scope(case.domain.scope).one);
        let largest = self.cases.iter().filter(is_safe).map(|case| case.domain.nodes.len()).max();
        let failed = largest.unwrap_or(1).max(if second.starts_with(SURVIVES_TWO) { 2 } else { 1 });
        let is_cassandra = names.cluster.database == Database::Cassandra;
        let news = headline(
            format!(
                "Your cluster survives losing any one {}{}",
                safe.join(" or ").replacen(" or", ",", safe.len().saturating_sub(2)),
                self.at_level(names)
            ),
            [
                second,
                if self.is_placed && is_cassandra { Self::why_safe(names) } else { String::new() },
                moves.into(),
                conditions::unseen(names.cluster, &self.rules, failed),
                if self.is_placed { "This covers only the data that you pasted." } else { "" }.into(),
            ],
        );
        let weakest = self.cases.iter().filter(is_safe).min_by_key(|case| Reverse(case.stopped_if_stricter));
        self.unless_stricter(names, weakest, news)
    }

    /// Describes a membership change in progress: "10.0.0.7 is still joining".
    pub(in crate::cluster) fn change_in_progress(names: &Names) -> Option<String> {
        let node = changing_node(names.cluster)?;
        let verb = match names.cluster.nodes[node].state {
            NodeState::Joining => "joining",
            NodeState::DownWhileJoining => "joining and is down",
            NodeState::Leaving => "leaving",
            _ => "moving",
        };
        Some(format!("{} is still {verb}", names.node(node)))
    }

    /// Warns that surviving any single node failure doesn't mean surviving a rack failure.
    fn unknown_domains(&self, names: &Names) -> String {
        let is_unknown =
            |scope: &Scope| self.worst(*scope).is_some_and(|case| case.outlook == Outlook::Unknown);
        Scope::ALL.into_iter().find(is_unknown).map_or_else(String::new, |scope| {
            let warning = if scope == Scope::Rack && self.needs_majority_of_two_racks(names.cluster) {
                "But losing a rack stops some data, for at least one of your two racks.".into()
            } else {
                format!("But losing a {} may stop some data.", names.scope(scope).one)
            };
            format!("{warning} {}", Self::unknown(names))
        })
    }

    /// True if a Cassandra cluster with one data centre has exactly two racks and needs a quorum. The racks can't both hold a
    /// majority of a range's replicas, so losing one of them makes the range unavailable.
    fn needs_majority_of_two_racks(&self, cluster: &Cluster) -> bool {
        let [one, other] = &self.racks[..] else { return false };
        cluster.database == Database::Cassandra
            && matches!(self.rules.level, Level::Quorum | Level::LocalQuorum(_) | Level::EachQuorum)
            && one.nodes.len() + other.nodes.len() == cluster.nodes.len()
            && Scope::DataCentre.domains(cluster).len() == 1
    }

    pub(in crate::cluster) fn worst_pair(&self, names: &Names) -> String {
        let many = names.words.node.many;
        match (self.combinations(2).next(), self.dangerous.first()) {
            (Some(pair), _) if pair.impact.stopped > 0 => {
                format!("If {} fail together, {}.", names.domain(&pair.domain), self.harm(names, &pair))
            }
            (None, Some(pairs)) if pairs.is_complete => {
                let condition = if self.stricter.is_some() { ", if `min.insync.replicas` is 1" } else { "" };
                format!("{SURVIVES_TWO} {many}{condition}.")
            }
            _ => String::new(),
        }
    }

    /// Describes the impact of a failure: "you can't write to 4 of 9 partitions".
    pub(in crate::cluster) fn harm(&self, names: &Names, case: &Case) -> String {
        let (impact, today) = (case.impact, self.failures.today());
        let more = |before: u128| if before > 0 { "another " } else { "" };
        let is_one = |weight| weight == 1 && names.words.unit.is_some() || names.words.unit.is_none();
        match names.cluster.database {
            Database::Cassandra if !self.is_placed => {
                format!("{} fails for some data", self.rules.level.label())
            }
            _ if !self.is_placed => "some data takes no writes".into(),
            Database::Redis if impact.offline + today.offline == self.failures.total() => {
                "the whole cluster stops".into()
            }
            _ if impact.stopped == 0
                || impact.offline == impact.stopped && today.stopped == today.offline =>
            {
                let verb = if is_one(impact.offline) { "goes" } else { "go" };
                format!("{}{} {verb} offline", more(today.offline), names.amount(impact.offline))
            }
            Database::Cassandra => {
                let fails = self.level_fails(names, Some(&case.domain));
                format!("{fails} for {}{}", more(today.stopped), names.amount(impact.stopped))
            }
            _ if impact.stopped == self.failures.total() => "all writes stop".into(),
            _ => format!("you can't write to {}{}", more(today.stopped), names.amount(impact.stopped)),
        }
    }

    /// `QUORUM fails`, or `LOCAL_QUORUM fails in dc1` if the clients in other data centres don't notice.
    fn level_fails(&self, names: &Names, failure: Option<&Domain>) -> String {
        let place = self.short_data_centre(names, failure).filter(|_| self.is_local(names));
        format!(
            "{} fails{}",
            self.rules.level.label(),
            place.map(|name| format!(" in {name}")).unwrap_or_default()
        )
    }

    /// Names the data centre that has too few replicas left. `EACH_QUORUM` fails for all clients, even if only one data centre is
    /// the cause.
    fn cause_elsewhere(&self, names: &Names, failure: Option<&Domain>) -> String {
        let place = self.short_data_centre(names, failure).filter(|_| !self.is_local(names));
        place.map(|name| format!("Too few replicas are left in {name}.")).unwrap_or_default()
    }

    fn short_data_centre<'a>(&self, names: &Names<'a>, failure: Option<&Domain>) -> Option<&'a str> {
        names.cluster.nodes[self.failures.short_data_centre(failure)?].data_centre.as_deref()
    }

    fn trouble_today(&self, names: &Names) -> Headline {
        let today = self.failures.today();
        if let Some(escalation) = self.failures.escalation_today() {
            let reason = match escalation {
                Escalation::NoMajority => "No majority of the masters is running.",
                _ => "Some slots have no running master, and by default Redis then refuses all keys.",
            };
            let doubt = "If it is running, the output is incomplete or out of date.";
            return headline("By this output, the cluster is down".into(), [reason.into(), doubt.into()]);
        }
        let case = match names.cluster.database {
            Database::Cassandra => format!("{} for", self.level_fails(names, None)),
            _ => "you can't write to".into(),
        };
        let offline = match today.offline {
            0 => String::new(),
            all if all == today.stopped => "Reads fail too.".into(),
            some => format!("Reads fail too for {}.", names.amount(some)),
        };
        let stopped = (0..names.all_partitions().count())
            .filter(|at| self.failures.availability_today(*at) > Availability::Works);
        let stopped: Vec<usize> = stopped.collect();
        let which = match stopped.len() {
            1..=4 if names.words.unit.is_some() => format!("This affects {}.", names.partitions(&stopped)),
            _ => String::new(),
        };
        headline(
            format!("Right now, {case} {}", names.amount(today.stopped)),
            [which, offline, self.cause_elsewhere(names, None), self.whose_clients(names)],
        )
    }

    pub(in crate::cluster) fn answer(&self, names: &Names, case: &Case, damage: &Damage) -> Headline {
        let (name, count) = (names.domain(&case.domain), case.domain.nodes.len());
        if count == names.cluster.nodes.len() && count > 1 && case.domain.scope != Scope::Node {
            let place = if case.domain.scope == Scope::Host { "on" } else { "in" };
            let title = format!("All {} are {place} {name}", names.words.node.count(count));
            return headline(title, ["If it fails, everything stops.".into()]);
        }
        let is_broken = !self.failures.today().is_none();
        if self.failures.today().offline == self.failures.total() && is_broken {
            return self.trouble_today(names);
        }
        let already = match self.failures.today().stopped {
            0 => String::new(),
            stopped => {
                format!("Writes to {} fail already. {}", names.amount(stopped), self.whose_clients(names))
                    .trim_end()
                    .into()
            }
        };
        match case.outlook {
            Outlook::Unknown => {
                headline(format!("Without {name}, some data may stop"), [Self::unknown(names)])
            }
            Outlook::Works if self.may_hide_harm(names) => {
                headline(format!("Without {name}, writes may fail for more clients"), [already])
            }
            Outlook::Works => {
                let result = if is_broken { "nothing else stops" } else { "reads and writes still work" };
                let reason =
                    if self.is_placed { self.takeover(names, &case.domain) } else { Self::why_safe(names) };
                let unseen = match names.cluster.database {
                    // No failover is needed if only replicas are lost.
                    Database::Redis if reason.is_empty() => String::new(),
                    _ => conditions::unseen(names.cluster, &self.rules, count),
                };
                let margin = self.margin(names, &case.domain);
                let second = [already, margin, reason, self.moved_clients(names, &case.domain), unseen];
                self.unless_stricter(names, Some(case), headline(format!("Without {name}, {result}"), second))
            }
            Outlook::Stops => headline(
                format!("Without {name}, {}", self.harm(names, case)),
                [
                    self.reads(names, case, damage),
                    self.cause_elsewhere(names, Some(&case.domain)),
                    self.reason(names, &case.domain, damage),
                    Self::kafka_effects(names, &case.domain, damage),
                    already,
                ],
            ),
        }
    }

    /// Says what happens if one more node fails on top of a harmless failure. Empty if everything still works.
    pub(in crate::cluster) fn margin(&self, names: &Names, domain: &Domain) -> String {
        const MAX_STEPS: u64 = 1_000_000;
        let (one, count) = (names.words.node.one, names.cluster.nodes.len());
        let is_other = |node: &usize| is_running(names, *node) && !domain.nodes.contains(node);
        let others: Vec<usize> = (0..count).filter(is_other).collect();
        let visited = if self.is_placed { 0 } else { count as u64 };
        let steps =
            (self.failures.cost(&domain.nodes) + visited) * others.len() as u64 + self.failures.cost(&others);
        let unknown = format!("If one more {one} fails meanwhile, some data may stop.");
        if steps > MAX_STEPS {
            return unknown;
        }
        // Clients switch to another data centre only for the failure that the reader chose.
        let scope = if self.moved_clients(names, domain).is_empty() { Scope::Node } else { domain.scope };
        let mut needed = Vec::new();
        for node in &others {
            let mut nodes = [&domain.nodes[..], &[*node]].concat();
            nodes.order();
            match self.case(names.cluster, Domain { scope, name: String::new(), nodes }).outlook {
                Outlook::Works => {}
                Outlook::Unknown => return unknown,
                Outlook::Stops => needed.push(*node),
            }
        }
        match needed.len() {
            // Don't give an all-clear, because the output doesn't show controllers and other voters.
            0 => String::new(),
            count if count < others.len() => format!("But then you can't spare {}.", names.nodes(&needed)),
            _ if names.cluster.database == Database::Cassandra => {
                "If one more node fails meanwhile, reads and writes fail for some data.".into()
            }
            _ => format!("But then no other {one} may fail."),
        }
    }

    /// Describes effects that the count of unavailable partitions doesn't show.
    fn kafka_effects(names: &Names, domain: &Domain, damage: &Damage) -> String {
        if names.cluster.database != Database::Kafka {
            return String::new();
        }
        let (mut loses_records, mut stops_groups) = (false, false);
        for (index, (topic, partition)) in names.all_partitions().enumerate() {
            let Ok(at) = damage.changes.binary_search_by_key(&index, |(at, _)| *at) else { continue };
            let is_left = |node| is_running(names, node) && domain.nodes.binary_search(&node).is_err();
            stops_groups |= topic.name == "__consumer_offsets";
            loses_records |= topic.allows_unclean_election
                && damage.changes[at].1 == Availability::Offline
                && partition.replicas.iter().any(|replica| is_left(replica.node));
        }
        let unclean = "But unclean elections are on: if a lagging replica is running, it takes over, and acknowledged records are lost.";
        conditions::sentences([
            if loses_records { unclean } else { "" },
            if stops_groups {
                "Some consumer groups can't commit their offsets, whatever topic they read."
            } else {
                ""
            },
        ])
    }

    fn reads(&self, names: &Names, case: &Case, damage: &Damage) -> String {
        if damage.is_total || !self.is_placed || self.harm(names, case).ends_with("offline") {
            return String::new();
        }
        let was_working = |at: usize| self.failures.availability_today(at) == Availability::Works;
        let are_among_them = damage.changes.iter().all(|(at, _)| was_working(*at));
        match (names.cluster.database, case.impact.offline) {
            (Database::Cassandra, 0) => {
                "Reads at this level fail too, but the data still has a running replica.".into()
            }
            (Database::Cassandra, offline) => {
                let more = if self.failures.today().offline > 0 { "another " } else { "" };
                format!("The last replica is gone for {more}{}.", names.amount(offline))
            }
            // The output omits arbiters, and a replica set that lists an even number of members often has one.
            (Database::MongoDb, 0) if names.all_partitions().any(|(_, it)| it.replicas.len() % 2 == 0) => {
                "Reads from secondaries still work there. With an arbiter, writes with `w: 1` may work too."
                    .into()
            }
            (Database::MongoDb, 0) => "Only reads from secondaries still work there.".into(),
            (_, 0) => "Reads still work.".into(),
            (_, offline) if are_among_them => {
                format!("{} of them can't be read either.", names.number(offline))
            }
            (_, offline) => format!("Reads stop for {}.", names.amount(offline)),
        }
    }

    fn reason(&self, names: &Names, domain: &Domain, damage: &Damage) -> String {
        if !self.is_placed {
            return Self::down_already(names);
        }
        let has_survived = |node: &usize| domain.nodes.binary_search(node).is_err();
        let changed: Vec<usize> = damage.changes.iter().map(|(at, _)| *at).collect();
        match (damage.escalation, names.cluster.database) {
            (Some(Escalation::NoMajority), Database::Redis) => {
                return "No majority of the masters is left, so no replica is promoted.".into();
            }
            (Some(Escalation::NoMajority), _) => {
                return "No majority is left for an automatic failover.".into();
            }
            (Some(Escalation::UncoveredSlots), _) => {
                let slots = names.partitions(&changed);
                return format!("No node can take over {slots}, and by default Redis then refuses all keys.");
            }
            (Some(Escalation::WouldLoseData), _) => {
                return "Some vBuckets have no copy left, so Couchbase doesn't fail over by itself.".into();
            }
            (None, _) => {}
        }
        let partitions =
            names.all_partitions().enumerate().filter(|(at, _)| changed.binary_search(at).is_ok());
        let replicas = partitions.flat_map(|(at, (_, partition))| {
            partition.replicas.iter().filter(move |it| self.failures.is_short_at(at, it.node, &domain.nodes))
        });
        let missing = replicas.filter(|replica| !replica.is_in_sync || !is_running(names, replica.node));
        let mut missing: Vec<usize> = missing.map(|replica| replica.node).filter(has_survived).collect();
        missing.order();
        missing.dedup();
        let (down, behind): (Vec<usize>, Vec<usize>) =
            missing.iter().partition(|node| !is_running(names, **node));
        let sentence = |nodes: &[usize], one: &str, many: &str| {
            format!("{} {}.", names.opening(&names.nodes(nodes)), if nodes.len() == 1 { one } else { many })
        };
        if !down.is_empty() {
            sentence(&down, "is down already", "are down already")
        } else if !behind.is_empty() {
            sentence(&behind, "has fallen behind, so it can't help", "have fallen behind, so they can't help")
        } else if (1..=4).contains(&changed.len()) && names.words.unit.is_some() {
            format!("This affects {}.", names.partitions(&changed))
        } else {
            String::new()
        }
    }

    fn takeover(&self, names: &Names, domain: &Domain) -> String {
        let Some(leader) = names.words.leader else { return String::new() };
        match domain.nodes.iter().map(|node| self.health.holdings[*node].leaders).sum::<u64>() as usize {
            0 => String::new(),
            leaders => format!("Some writes pause during the failover of {}.", leader.count(leaders)),
        }
    }

    /// True if an existing outage in one data centre could mask a new one in another, because the reader hasn't said where the
    /// clients are.
    pub(in crate::cluster) fn may_hide_harm(&self, names: &Names) -> bool {
        !self.failures.today().is_none() && !self.whose_clients(names).is_empty()
    }

    fn whose_clients(&self, names: &Names) -> String {
        let is_mixed = self.is_local(names) && self.rules.client_data_centre.is_none();
        if is_mixed && self.cases_of(Scope::DataCentre).next().is_some() {
            "This covers clients in every data centre. Choose yours under “Clients in”.".into()
        } else {
            String::new()
        }
    }

    fn is_local(&self, names: &Names) -> bool {
        names.cluster.database == Database::Cassandra && self.rules.level.at(0) != self.rules.level.at(1)
    }

    pub(in crate::cluster) fn moved_clients(&self, names: &Names, domain: &Domain) -> String {
        let data_centre = |node: usize| &names.cluster.nodes[node].data_centre;
        let mut neighbours =
            (0..names.cluster.nodes.len()).filter(|node| data_centre(*node) == data_centre(domain.nodes[0]));
        let has_others = domain.nodes.len() < names.cluster.nodes.len();
        if self.is_local(names)
            && has_others
            && neighbours.all(|node| domain.nodes.binary_search(&node).is_ok())
        {
            "Clients must use another data centre.".into()
        } else {
            String::new()
        }
    }

    /// The ranges that CockroachDB itself reports as broken.
    pub(in crate::cluster) fn ranges_at_risk(names: &Names) -> Option<String> {
        let reports = || names.cluster.nodes.iter().filter_map(|node| node.ranges_at_risk);
        let unavailable = reports().map(|(count, _)| count).fold(0, u64::saturating_add);
        let under_replicated = reports().map(|(_, count)| count).fold(0, u64::saturating_add);
        let (count, state) = if unavailable > 0 {
            (unavailable, "unavailable")
        } else {
            (under_replicated, "under-replicated")
        };
        let verb = if count == 1 { "is" } else { "are" };
        (count > 0)
            .then(|| format!("Right now, {} {verb} {state}", names.words.partition.count(count as usize)))
    }

    /// "If you lose broker 1, 2 of 9 partitions go offline."
    pub(in crate::cluster) fn harm_sentence(&self, names: &Names, case: &Case) -> String {
        format!("If you lose {}, {}.", names.domain(&case.domain), self.harm(names, case))
    }

    fn why_safe(names: &Names) -> String {
        match names.cluster.database {
            Database::Cassandra if names.cluster.ignores_racks => String::new(),
            Database::Cassandra => {
                format!("This assumes `NetworkTopologyStrategy` with {}.", names.replication_factors())
            }
            _ => {
                "This assumes that every range has at least three replicas, and that none is missing.".into()
            }
        }
    }

    fn down_already(names: &Names) -> String {
        let down = (0..names.cluster.nodes.len()).filter(|node| !is_running(names, *node));
        let count = down.clone().count();
        match count {
            0 => String::new(),
            _ => format!("Down already: {}.", listed(down.map(|node| names.node(node)), count)),
        }
    }

    fn unknown(names: &Names) -> String {
        let down = Self::down_already(names);
        let hint = if names.cluster.database == Database::Cassandra {
            " To find out, add `nodetool ring` under “Change the input”."
        } else {
            ""
        };
        format!("{down} The output doesn't say where each {} is.{hint}", names.words.partition.one)
            .trim_start()
            .into()
    }
}

fn is_running(names: &Names, node: usize) -> bool {
    names.cluster.nodes.get(node).is_some_and(|node| node.state.is_running())
}

fn headline(title: String, sentences: impl IntoIterator<Item = String>) -> Headline {
    let sentences: Vec<String> = sentences.into_iter().filter(|sentence| !sentence.is_empty()).collect();
    Headline { title, second: sentences.join(" ") }
}
