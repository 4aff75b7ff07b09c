//! Finds what would have helped: it chooses the settings to try against a fact, and [`Search`] tests them.

use super::{
    ClaimKind, Fact, FactKind, Fate, Findings, Observation, Suspect, SuspectKind,
    claim::instead,
    inquiry::{Inquiry, Replay, Unknown},
    observe::Plays,
    why::worst,
};
use alloc::{format, rc::Rc, string::String, vec::Vec};
use quorate_model::{
    consistency::{Guarantee, Untested},
    metrics::{Latencies, Operations},
    real_systems::SystemConfig,
    scenario::{Edit, Scenario, ScriptLine},
    search::{
        self, Property, Worth,
        cure::{Bench, Search},
    },
    util::OrderBy,
};

const MAX: usize = 2;
/// The most cures of a real system that are compared.
const MAX_OWN: usize = 2;

/// Another run in which the worst fact is gone or smaller.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct WhatIf {
    pub proposal: Proposal,
    pub lane: usize,
    pub fact: Fact,
    pub fate: Fate,
    /// The run that proves it.
    pub scenario: Rc<Scenario>,
    /// The number of requests that get an "ok" now, but not there.
    pub refused: u64,
    /// True if the fact's own request is one of them. It isn't saved there, but nobody is told that it is.
    pub refuses_subject: bool,
    /// The mean time of the writes that get their "ok" in both runs, now and there. `None` if it stays about the same.
    pub write_ns: Option<[u64; 2]>,
    /// The same for reads.
    pub read_ns: Option<[u64; 2]>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Proposal {
    /// A setting, without the suffix of a lane, and its new value. For a real system, it is `set`, with all its own settings.
    Cure(&'static str, String),
    Without(Suspect),
}

pub(super) async fn find(inquiry: &Inquiry<'_>, findings: &Findings) -> Vec<WhatIf> {
    let Some((lane, fact)) = worst(inquiry, &findings.facts) else { return Vec::new() };
    let Ok(here) = inquiry.run(inquiry.scenario.clone(), lane).await else { return Vec::new() };
    let causes = findings.claims.iter().filter(|claim| claim.kind == ClaimKind::Cause && !claim.is_luck);
    let spared = causes.filter(|claim| (claim.lane, &claim.fact) == (lane, fact) && claim.instead.is_none());
    let spared = spared.filter(|claim| claim.fate.eases(fact)).find_map(|claim| match &claim.suspects[..] {
        [suspect @ Suspect { kind: SuspectKind::Line(..) | SuspectKind::Down(_), .. }] => Some(WhatIf {
            proposal: Proposal::Without(suspect.clone()),
            lane,
            fact: fact.clone(),
            fate: claim.fate,
            scenario: claim.scenario.clone(),
            refused: 0,
            refuses_subject: false,
            write_ns: None,
            read_ns: None,
        }),
        _ => None,
    });
    let mut found = Vec::new();
    // At the limit of work, the cures that have passed every test are still good.
    _ = cures(inquiry, &here, fact, &mut found).await;
    // In a story, the run without a cause is that cause's proof.
    let is_offered =
        inquiry.question.is_none() && inquiry.observer.plays != Plays::Traffic && !fact.kind.is_news();
    let spared = spared.filter(|_| is_offered);
    found.into_iter().chain(spared).take(MAX).collect()
}

/// The guarantee that a fact breaks. The rules of protocols have no cure for other facts.
const fn property(fact: &Fact, scenario: &Scenario) -> Option<Property> {
    Some(Property::Guarantee(match fact.kind {
        FactKind::Lost | FactKind::Stranded => Guarantee::AcknowledgedKept,
        FactKind::ClaimedTwice => Guarantee::SeenFirst,
        FactKind::Broken(rule) => rule,
        FactKind::Failover if scenario.experiment().traits().has_elections => {
            return Some(Property::StableLeader);
        }
        _ => return None,
    }))
}

/// The edits that change one setting of a lane, and nothing else.
fn change(scenario: &Scenario, lane: usize, key: &str, value: &str) -> Vec<Edit> {
    match scenario.vocabulary().setting(key) {
        _ if key == "set" => scenario.retuning(lane, value),
        Some((setting, _)) if setting.is_of_mode() => {
            [Edit::set(&format!("{key}{}", lane + 1), value)].into()
        }
        _ => [Edit::set(key, value)].into(),
    }
}

/// True if theory says that a setting helps whatever the requests are. A real system keeps its rules, but for those that the reader
/// has already replaced.
fn is_sound(here: &Replay, fact: &Fact, (key, value): (&'static str, &str)) -> bool {
    let Some(property) = property(fact, &here.scenario) else { return false };
    let alone = here.scenario.only_mode(here.lane);
    let is_readers = || {
        let own = alone.retuning(0, &alone.setting("set"));
        own.iter().any(|edit| matches!(edit, Edit::Set(own, _) if own.trim_end_matches('1') == key))
    };
    let is_allowed = if alone.has_system() { key == "set" || is_readers() } else { key != "set" };
    is_allowed
        && alone
            .edited_together(&change(&alone, 0, key, value))
            .is_ok_and(|changed| search::worth_of(&changed, property, &[key]) != Worth::Luck)
}

/// The settings of a real system with one other value. Then the same for settings with which its writes wait for a follower.
fn own_settings(here: &Replay) -> Vec<(&'static str, String)> {
    let Some(chosen) = here.scenario.modes().get(here.lane).and_then(|mode| mode.system.as_ref()) else {
        return Vec::new();
    };
    let mut all = Vec::new();
    for base in [chosen.clone()].into_iter().chain(chosen.waiting_for_a_follower()) {
        for (key, value) in
            base.settings().flat_map(|it| it.offered().into_iter().map(|value| (it.key, value)))
        {
            let mut changed = base.clone();
            if changed.set(key, &value).is_ok() && changed != *chosen && !all.contains(&changed) {
                all.push(changed);
            }
        }
    }
    // A word such as `majority` stays right when the cluster grows, and a number doesn't.
    all.order_by_key(|changed| {
        let values = || {
            chosen
                .settings()
                .map(|it| [changed, chosen].map(|of| of.get(it.key)))
                .filter(|[new, old]| new != old)
        };
        (values().count(), values().any(|[new, _]| new.parse::<u32>().is_ok()))
    });
    all.iter().map(SystemConfig::address).map(|[_, settings]| ("set", settings)).collect()
}

async fn cures(
    inquiry: &Inquiry<'_>,
    here: &Replay,
    fact: &Fact,
    found: &mut Vec<WhatIf>,
) -> Result<(), Unknown> {
    let has_messages = inquiry.observer.plays == Plays::Messages;
    let mut faults = Suspect::all(inquiry.observer, &here.scenario, here.lane);
    faults.retain(|it| matches!(it.kind, SuspectKind::Line(..)) && it.is_fault());
    let calm = here.scenario.edited_together(&Suspect::removal(&faults, &here.scenario, here.lane));
    let calm = calm.as_ref().unwrap_or(&here.scenario);
    let search = Search { bench: &Against { inquiry, here, fact }, story: &here.scenario, calm };
    let change = |key, value: &str| change(&here.scenario, here.lane, key, value);
    let mut candidates = Vec::new();
    let own = if has_messages { own_settings(here) } else { Vec::new() };
    for (key, value) in (inquiry.observer.cures)(&here.scenario).into_iter().chain(own) {
        if has_messages && !is_sound(here, fact, (key, &value)) {
            continue;
        }
        let Some(there) = search.helps(&change(key, &value)).await? else { continue };
        // Runs of real systems are long, and only one of their cures is offered.
        if key == "set" && candidates.len() == MAX_OWN {
            break;
        }
        let what_if = report(inquiry, [here, &there], fact, Proposal::Cure(key, value));
        candidates.push((there, what_if));
    }
    candidates.order_by_key(|(there, it)| {
        // A real system's cures already have their order.
        let is_own = matches!(it.proposal, Proposal::Cure("set", _));
        (it.fate != Fate::Gone, it.refused, mean_ns(&there.seen, Operations::Writes).filter(|_| !is_own))
    });
    for (there, what_if) in candidates {
        let Proposal::Cure(key, value) = &what_if.proposal else { continue };
        let is_new =
            found.iter().all(|other| !matches!(other.proposal, Proposal::Cure(known, _) if known == *key));
        let shifts = if fact.kind.is_harm() { shifts(&here.scenario, &faults) } else { Vec::new() };
        if found.len() < MAX
            && is_new
            && (!has_messages || search.holds(&change(key, value), shifts).await?.is_some())
        {
            let play =
                |longer: &Scenario| (inquiry.observer.observe)(longer, 0)?.trace.filter(|_| has_messages);
            let typed = Scenario::clone(&there.scenario).typed_into(&here.scenario, &play);
            let there = search.bench.run(typed).await?.filter(|run| search.bench.is_cured(run));
            found.extend(there.map(|there| report(inquiry, [here, &there], fact, what_if.proposal)));
        }
    }
    Ok(())
}

/// Everything that we say about a cure comes from its own run.
fn report(inquiry: &Inquiry<'_>, [here, there]: [&Replay; 2], fact: &Fact, proposal: Proposal) -> WhatIf {
    let prices = [true, false].map(|of_writes| price([&here.seen, &there.seen], of_writes));
    let [write_ns, read_ns] = prices.map(|price| price.filter(|_| inquiry.observer.plays == Plays::Messages));
    WhatIf {
        proposal,
        lane: here.lane,
        fact: fact.clone(),
        fate: Fate::of(fact, &there.seen),
        scenario: there.scenario.clone(),
        refused: here.seen.successes().saturating_sub(there.seen.successes()),
        refuses_subject: fact.request().is_some_and(|it| !there.seen.answered.contains(it)),
        write_ns,
        read_ns,
    }
}

/// Judges runs by a fact of another.
struct Against<'a> {
    inquiry: &'a Inquiry<'a>,
    here: &'a Replay,
    fact: &'a Fact,
}

impl Bench for Against<'_> {
    type Run = Replay;
    type Stop = Unknown;

    async fn run(&self, scenario: Scenario) -> Result<Option<Replay>, Unknown> {
        self.inquiry.attempt(scenario, self.here.lane).await
    }

    fn is_cured(&self, there: &Replay) -> bool {
        let (fact, here) = (self.fact, &self.here.seen);
        if self.inquiry.observer.plays == Plays::Messages {
            return is_cured(fact, here, &there.seen);
        }
        // A healthy system makes requests wait too. A slightly shorter wait is tuning, not a cure.
        let fate = Fate::of(fact, &there.seen);
        let is_slight = fact.kind.is_news() && matches!(fate, Fate::Amount(left) if left > fact.amount / 4);
        fate.eases(fact) && !is_slight && instead(fact, here, &there.seen).is_none()
    }

    fn has_harm(&self, run: &Replay) -> bool {
        run.seen.facts.iter().any(|it| it.kind == self.fact.kind)
    }

    fn successes(&self, run: &Replay) -> u64 {
        run.seen.successes()
    }
}

/// True if nothing of the fact's kind is left, and nothing as bad has come. Stopping all failovers is no cure.
fn is_cured(fact: &Fact, here: &Observation, there: &Observation) -> bool {
    let is_new_trouble = |other: &Fact| {
        let is_new = here.facts.iter().all(|known| known.kind != other.kind);
        is_new && (other.kind.is_harm() || matches!(other.kind, FactKind::NoLeader | FactKind::Unsettled))
    };
    let has_gap = there.trace.as_ref().is_some_and(|trace| Untested::gap_in_model(trace).is_some());
    let has = |seen: &Observation, kind| seen.facts.iter().any(|it| it.kind == kind);
    let stops_failover =
        fact.kind != FactKind::Failover && has(here, FactKind::Failover) && !has(there, FactKind::Failover);
    !has(there, fact.kind) && !has_gap && !stops_failover && !there.facts.iter().any(is_new_trouble)
}

fn mean_ns(seen: &Observation, operations: Operations) -> Option<u64> {
    Latencies::of(seen.trace.as_ref()?, operations).mean_ns()
}

/// Moves each of the two latest faults a little. A setting that only wins a race fails one of these.
fn shifts(scenario: &Scenario, faults: &[Suspect]) -> Vec<Edit> {
    const PER_CENT: [i64; 4] = [-10, -3, 3, 10];
    let step_ns = (scenario.experiment().until_ns() / 100) as i64;
    let lines = faults
        .iter()
        .filter_map(|it| if let SuspectKind::Line(at, line) = &it.kind { Some((*at, line)) } else { None });
    let moved = |(at, line): (usize, &ScriptLine)| {
        let shifted =
            |share| ScriptLine { at_ns: line.at_ns.saturating_add_signed(step_ns * share), ..line.clone() };
        PER_CENT.map(|share| Edit::ReplaceLine(at, shifted(share)))
    };
    lines.take(2).flat_map(moved).collect()
}

/// The mean time of the writes or the reads that succeed in both runs. `None` if it is about the same.
pub(super) fn price([here, there]: [&Observation; 2], of_writes: bool) -> Option<[u64; 2]> {
    let pairs = here.trace.as_ref()?.operations.iter().zip(&there.trace.as_ref()?.operations);
    let same = pairs.filter(|(one, other)| one.kind.is_write() == of_writes && one.kind == other.kind);
    let times = same
        .filter_map(|(one, other)| Some([one.done_ns()? - one.start_ns, other.done_ns()? - other.start_ns]));
    let (count, sums) =
        times.fold((0, [0, 0]), |(count, [now, then]), [one, other]| (count + 1, [now + one, then + other]));
    super::claim::differ(sums[0], sums[1]).then(|| sums.map(|sum| sum / count))
}
