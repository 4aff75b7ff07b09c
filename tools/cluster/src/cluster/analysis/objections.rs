//! Reasons against a yes that the layout doesn't show: an alarm, too few voters, or replicas without data.

use super::{Advice, Analysis, Case, Names};
use crate::view::Headline;
use quorate_cluster::own_cluster::{Alarm, Cluster, Database, Domain, Outlook, Rules, Scope, Signs, Voter};
use quorate_model::quorum::Level;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::cluster) enum Objection {
    Alarm(Alarm),
    /// The voters that are left can't elect a leader.
    TooFewVoters,
    /// They can, but only with those that lag.
    LaggingVoters,
    MissingData,
}

impl Objection {
    /// True if the answer is no. Otherwise we can't tell.
    pub(in crate::cluster) const fn is_certain(self) -> bool {
        matches!(self, Objection::Alarm(Alarm::NoPrimary) | Objection::TooFewVoters)
    }
}

pub(super) struct Objections {
    pub(super) signs: Signs,
    is_running: Vec<bool>,
    without_data: Vec<usize>,
    /// The nodes whose clients never read from those without data, grouped by data centre.
    unaffected: Vec<Domain>,
}

impl Objections {
    pub(super) fn new(cluster: &Cluster, signs: &Signs, rules: &Rules) -> Self {
        let without_data = cluster.nodes_without_data();
        let is_local = matches!(rules.level, Level::LocalOne(_) | Level::LocalQuorum(_));
        let mut unaffected = Scope::DataCentre.domains(cluster);
        unaffected
            .retain(|it| is_local && it.nodes.iter().all(|node| without_data.binary_search(node).is_err()));
        let is_running = cluster.nodes.iter().map(|node| node.state.is_running()).collect();
        Objections { signs: signs.clone(), is_running, without_data, unaffected }
    }

    /// The objection to losing these nodes or, without a `failure`, any one node.
    pub(super) fn to(&self, failure: Option<&Domain>) -> Option<Objection> {
        let is_harmless = |failure: &Domain| {
            let are_among = |all: &[usize]| failure.nodes.iter().all(|node| all.binary_search(node).is_ok());
            let is_part_of = |it: &Domain| failure.nodes.len() < it.nodes.len() && are_among(&it.nodes);
            are_among(&self.without_data) || self.unaffected.iter().any(is_part_of)
        };
        let lacks_data = !self.without_data.is_empty() && !failure.is_some_and(is_harmless);
        let alarm = self.signs.alarm.map(Objection::Alarm);
        alarm
            .or_else(|| self.of_voters(failure, usize::from(failure.is_none())))
            .or(lacks_data.then_some(Objection::MissingData))
    }

    /// The objection to losing `lost` more voters after the failure.
    pub(super) fn of_voters(&self, failure: Option<&Domain>, lost: usize) -> Option<Objection> {
        let Signs { voters, lagging_voters, .. } = &self.signs;
        let is_left =
            |node: usize| self.is_running[node] && failure.is_none_or(|it| !it.nodes.contains(&node));
        let left = || voters.iter().filter(|voter| voter.node.is_none_or(is_left));
        let majority = voters.len() / 2 + 1;
        if voters.is_empty() {
            None
        } else if left().count() < majority + lost || left().filter(|voter| voter.can_lead).count() <= lost {
            Some(Objection::TooFewVoters)
        } else {
            (left().count() < majority + lost + lagging_voters).then_some(Objection::LaggingVoters)
        }
    }

    /// Keeps tables from listing such a failure as harmless.
    pub(super) fn weaken(&self, mut case: Case) -> Case {
        if case.outlook == Outlook::Works && self.to(Some(&case.domain)).is_some() {
            case.outlook = Outlook::Unknown;
        }
        case
    }

    /// The title, the reason, and the advice.
    fn words(
        &self,
        objection: Objection,
        names: &Names,
        failure: Option<&Domain>,
    ) -> (String, String, Advice) {
        let advice = |what: &str, how: &str| Advice::new(what.into(), how.into());
        let role =
            if names.cluster.database == Database::Kafka { "controller" } else { "master-eligible node" };
        match objection {
            Objection::Alarm(alarm) => {
                let [title, reason, what, how] = alarm_words(alarm);
                (title.into(), reason.into(), advice(what, how))
            }
            Objection::TooFewVoters => {
                let title = match failure {
                    Some(failure) => format!("Without {}, too few {role}s are left", names.domain(failure)),
                    None => format!("Your cluster can't spare every {role}"),
                };
                let reason = match self.signs.voters[..] {
                    [Voter { node: Some(node), .. }] => {
                        format!("The only {role} is {}. Without it, writes can stop.", names.node(node))
                    }
                    [_] => format!("The output lists only one {role}. Without it, writes can stop."),
                    ref all => format!(
                        "The output lists {} {role}s. Writes can stop unless {} of them run, and one of those can be elected.",
                        all.len(),
                        all.len() / 2 + 1
                    ),
                };
                let how = "Losing one is safe only if at least three run, and two of them can be elected.";
                (title, reason, advice(&format!("Keep every {role} running."), how))
            }
            Objection::LaggingVoters => (
                format!("Can't tell: a {role} lags"),
                format!("It may be down, and the {role}s need a majority."),
                advice(
                    &format!("Find out why a {role} lags."),
                    "`describe --replication` shows which one it is.",
                ),
            ),
            Objection::MissingData => (
                "Can't tell: some replicas seem to have no data".into(),
                format!(
                    "The load of {} is far below that of other nodes, or not shown. So reads there may miss data.",
                    names.nodes(&self.without_data)
                ),
                advice(
                    "Check that the data was streamed.",
                    "A new data centre needs `nodetool rebuild` on each of its nodes. A node that lost its data needs `nodetool repair --full`.",
                ),
            ),
        }
    }
}

const fn alarm_words(alarm: Alarm) -> [&'static str; 4] {
    match alarm {
        Alarm::NoPrimary => [
            "Right now, writes fail: no member is the primary",
            "An election needs a majority of the votes, including those of arbiters.",
            "Find out why no primary is elected.",
            "Start the members and arbiters that are down, and check the network between them. Don't stop another member.",
        ],
        Alarm::SeveralPrimaries => [
            "Can't tell: more than one member is the primary",
            "An old primary may not know yet that it was replaced. Its last writes can be rolled back.",
            "Run `rs.status()` again, on each member.",
            "If they still disagree, check the network between them. Don't stop a member.",
        ],
        Alarm::ClusterDown => [
            "Can't tell: a node says that the cluster is down",
            "A node with `cluster_state:fail` refuses requests with `CLUSTERDOWN`.",
            "Find out why that node is failing.",
            "Run `cluster nodes` on it. It may not reach a majority of the masters, or a slot may have no master.",
        ],
        Alarm::Disagreement => [
            "Can't tell: the nodes don't agree about the configuration",
            "The check printed `[ERR]`, and its list is the view of only one node.",
            "Find out where the nodes disagree.",
            "Compare `cluster nodes` on all masters before you stop a node.",
        ],
        Alarm::FailedCheck => [
            "Can't tell: the check found an error",
            "The output has a line with `[ERR]`.",
            "Fix the error before you stop a node.",
            "Then paste `cluster nodes`.",
        ],
        Alarm::LinkDown => [
            "Can't tell: a replica is disconnected from its master",
            "With `master_link_status:down`, it misses writes, and may refuse to take over.",
            "Find out why the link is down.",
            "Look at the replica's log before you stop a master.",
        ],
        Alarm::HiddenFlags => [
            "Can't tell: this output hides nofailover",
            "A replica with that flag never takes over.",
            "Paste `cluster nodes`.",
            "It shows the flags of each replica.",
        ],
    }
}

impl Analysis {
    /// The objection that decides the answer for one failure, or the overview. If the layout says no, that answer stays.
    pub(in crate::cluster) fn objection(&self, case: Option<&Case>) -> Option<Objection> {
        let objection = self.objections.to(case.map(|case| &case.domain))?;
        let stops =
            case.or_else(|| self.worst(Scope::Node)).is_some_and(|case| case.outlook == Outlook::Stops);
        let is_no = stops || !self.failures.today().is_none();
        (!is_no || objection == Objection::Alarm(Alarm::NoPrimary)).then_some(objection)
    }

    pub(in crate::cluster) fn objection_headline(
        &self,
        names: &Names,
        case: Option<&Case>,
    ) -> Option<Headline> {
        let (title, reason, _) =
            self.objections.words(self.objection(case)?, names, case.map(|it| &it.domain));
        Some(Headline::new(title, reason))
    }

    pub(super) fn meet_objection(&self, names: &Names) -> Option<Advice> {
        // A failure that the layout shows is more urgent than a flag that it may hide.
        let is_urgent =
            |it: &Objection| *it != Objection::Alarm(Alarm::HiddenFlags) || self.objection(None).is_some();
        Some(self.objections.words(self.objections.to(None).filter(is_urgent)?, names, None).2)
    }

    pub(in crate::cluster) fn signs(&self) -> &Signs {
        &self.objections.signs
    }
}
