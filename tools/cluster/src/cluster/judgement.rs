//! The answers of the "Today" tab as data, for scripts.

pub use super::analysis::LEVELS;
use super::{
    analysis::{Advice, Analysis, Case, Names, conditions},
    today,
};
use quorate_cluster::own_cluster::{Cluster, Database, Domain, Outlook, Rules, Scope, Signs};
use quorate_model::util::distinct;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Judgement {
    /// True if reads and writes survive the chosen failure (by default, of any one node). `None` if we can't tell.
    pub survives: Option<bool>,
    pub headline: String,
    pub second: String,
    /// The most urgent step, with its reason.
    pub advice: Option<(String, String)>,
    /// Each running node, shared server, rack and data centre, and whether the cluster survives losing it.
    pub verdicts: Vec<(Domain, Option<bool>)>,
}

/// The nodes, servers, racks or data centres with these names, as one failure. The error is the first unknown name.
pub fn named<'n>(cluster: &Cluster, names: &[&'n str]) -> Result<Domain, &'n str> {
    let domains: Vec<Domain> = Scope::ALL.into_iter().flat_map(|scope| scope.domains(cluster)).collect();
    let find = |name: &&'n str| domains.iter().find(|domain| domain.name == *name).ok_or(*name);
    Ok(match &names.iter().map(find).collect::<Result<Vec<_>, _>>()?[..] {
        [only] => (*only).clone(),
        all => {
            let nodes = distinct(all.iter().flat_map(|domain| domain.nodes.iter().copied()));
            Domain { scope: Scope::Node, name: String::new(), nodes }
        }
    })
}

pub fn judge(cluster: &Cluster, rules: Rules, failure: Option<Domain>) -> Judgement {
    judge_with_signs(cluster, &Signs::default(), rules, failure)
}

pub fn judge_with_signs(
    cluster: &Cluster,
    signs: &Signs,
    rules: Rules,
    failure: Option<Domain>,
) -> Judgement {
    let mut analysis = Analysis::new(cluster, signs, rules);
    // The overview names the worst pair of nodes, but no triple.
    while (analysis.is_judging() || failure.is_none() && analysis.dangerous.is_empty()) && analysis.work() {}
    let names = analysis.names(cluster);
    let case = failure.map(|domain| analysis.case(cluster, domain));
    let (headline, _) = today::headline(&analysis, &names, case.as_ref());
    let verdict = |case: &Case| survives(&analysis, &names, case);
    let of_any_node = || {
        if let Some(objection) = analysis.objection(None) {
            return objection.is_certain().then_some(false);
        }
        if analysis.doubt(cluster, None).is_some() {
            return None;
        }
        let all: Vec<Option<bool>> = analysis.cases_of(Scope::Node).map(verdict).collect();
        [Some(false), None, Some(true)].into_iter().find(|worst| all.contains(worst)).unwrap_or(Some(false))
    };
    Judgement {
        survives: case.as_ref().map_or_else(of_any_node, verdict),
        second: analysis.lede(cluster, &headline),
        headline: headline.title.to_string(),
        advice: analysis.advice(&names).map(Advice::in_full),
        verdicts: analysis.cases.iter().map(|case| (case.domain.clone(), verdict(case))).collect(),
    }
}

fn survives(analysis: &Analysis, names: &Names, case: &Case) -> Option<bool> {
    let cluster = names.cluster;
    if let Some(objection) = analysis.objection(Some(case)) {
        return objection.is_certain().then_some(false);
    }
    if analysis.doubt(cluster, Some(case)).is_some() {
        return None;
    }
    if case.outlook == Outlook::Stops || !analysis.failures.today().is_none() {
        return Some(false);
    }
    let is_running = |node: &&usize| cluster.nodes[**node].state.is_running();
    let is_open = case.outlook == Outlook::Unknown
        || case.stopped_if_stricter > 0
        || !conditions::unless(cluster).is_empty()
        || conditions::may_lose_voters(cluster, case.domain.nodes.iter().filter(is_running).count())
        || Analysis::change_in_progress(names).is_some()
        || cluster.database == Database::CockroachDb && Analysis::ranges_at_risk(names).is_some()
        || cluster.guesses.racks && case.domain.scope == Scope::Rack;
    (!is_open).then_some(true)
}
