//! Finds the settings that would have prevented a story, by trying their other values.

use super::{Ending, Question, Story, failure::with_failures, trial::Trial};
use crate::{
    consistency::Finding,
    metrics::{Latencies, Operations},
    scenario::{Control, Edit, Scenario, Setting},
    trace::{Outcome, Trace},
    util::{OrderBy, Pace},
};
use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};

/// A new value for one setting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Change {
    pub key: &'static str,
    /// The new value, in address syntax.
    pub value: String,
}

/// Setting changes that make the story pass. Other stories may still break the property: search [`question`](Self::question) to
/// find out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remedy {
    pub changes: Vec<Change>,
    /// The story with these changes.
    pub scenario: Scenario,
    /// The original question with these changes.
    pub question: Question,
    pub price: Price,
}

/// The cost of a cluster's settings, in latency and unsuccessful requests.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Price {
    /// The mean write latency when the question's script runs without failures. `None` if no write succeeds.
    pub write_ns: Option<u64>,
    pub read_ns: Option<u64>,
    /// The number of writes in the story that get no "ok": they fail, time out, or are still pending when the run ends.
    pub refused_writes: usize,
    pub refused_reads: usize,
}

impl Price {
    /// The price of the question's original settings, as a baseline for remedies.
    pub fn of(question: &Question, story: &Story) -> Result<Price, String> {
        Ok(Price::new(&Trial::new(question, &[])?.trace, &story.trace))
    }

    fn new(calm: &Trace, story: &Trace) -> Price {
        let refused = |is_write: bool| {
            story
                .operations
                .iter()
                .filter(|op| op.kind.is_write() == is_write && op.outcome != Outcome::Ok)
                .count()
        };
        Price {
            write_ns: Latencies::of(calm, Operations::Writes).mean_ns(),
            read_ns: Latencies::of(calm, Operations::Reads).mean_ns(),
            refused_writes: refused(true),
            refused_reads: refused(false),
        }
    }
}

/// The single changes that make a story pass, cheapest first. A run that is undecided or too long doesn't pass.
pub async fn remedies(question: &Question, story: &Story, pace: &Pace) -> Vec<Remedy> {
    try_all(
        question,
        story,
        changes(&question.base).into_iter().map(|change| [change].into()).collect(),
        pace,
    )
    .await
}

/// The pairs of changes that make a story pass when neither change does on its own. Cheapest first.
pub async fn remedy_pairs(question: &Question, story: &Story, pace: &Pace) -> Vec<Remedy> {
    let enough = remedies(question, story, pace).await;
    let mut singles = changes(&question.base);
    singles.retain(|change| !enough.iter().any(|remedy| remedy.changes.contains(change)));
    let pairs = singles.iter().enumerate().flat_map(|(at, one)| {
        singles[at..]
            .iter()
            .filter(|other| other.key != one.key)
            .map(|other| [one.clone(), other.clone()].into())
    });
    try_all(question, story, pairs.collect(), pace).await
}

async fn try_all(
    question: &Question,
    story: &Story,
    candidates: Vec<Vec<Change>>,
    pace: &Pace,
) -> Vec<Remedy> {
    let mut found = Vec::new();
    for changes in candidates {
        found.extend(try_changes(question, story, changes, pace).await);
    }
    found.order_by_key(|Remedy { price, .. }| {
        (price.refused_writes + price.refused_reads, price.write_ns.unwrap_or(0) + price.read_ns.unwrap_or(0))
    });
    found
}

/// Tries the changes on the story. Returns `None` if they don't help, don't fit the cluster, or make fewer requests succeed in a
/// run without failures.
async fn try_changes(
    question: &Question,
    story: &Story,
    changes: Vec<Change>,
    pace: &Pace,
) -> Option<Remedy> {
    let edits: Vec<Edit> = changes.iter().map(|change| Edit::set(change.key, &change.value)).collect();
    let changed =
        |base: &Scenario| Some(Question { base: base.edited_together(&edits).ok()?, ..question.clone() });
    let (whole, retold) = (changed(&question.base)?, changed(&story.base)?);
    let replay = Trial::paced(&retold, &story.failures, pace).await.ok()?;
    let is_prevented = matches!(replay.ending(question.property), Ending::Held | Ending::Untested);
    if !is_prevented || replay.has_gap() || is_postponed(&retold, story, pace).await {
        return None;
    }
    let calm = Trial::paced(&whole, &[], pace).await.ok()?.trace;
    let before = Trial::paced(question, &[], pace).await.ok()?.trace;
    let successes = |trace: &Trace| trace.operations.iter().filter(|op| op.outcome == Outcome::Ok).count();
    (successes(&calm) >= successes(&before)).then(|| Remedy {
        changes,
        scenario: with_failures(&retold.base, &story.failures),
        question: whole,
        price: Price::new(&calm, &replay.trace),
    })
}

/// True if the story still fails in a longer run, for example because a long lease only delays the failover.
async fn is_postponed(question: &Question, story: &Story, pace: &Pace) -> bool {
    /// Longer than any duration among the setting values that we try.
    const LONGER_NS: u64 = 5_000_000_000;
    let until = format!("{}ns", question.base.experiment().until_ns() + LONGER_NS);
    let Ok(base) = question.base.edited(&Edit::set("until", until)) else { return false };
    let longer = Trial::paced(&Question { base, ..question.clone() }, &story.failures, pace).await;
    longer.is_ok_and(|trial| matches!(trial.finding, Finding::Violated(_)))
}

/// The values that the first mode doesn't have.
fn changes(base: &Scenario) -> Vec<Change> {
    rule_values(base).into_iter().filter(|change| change.value != base.setting(change.key)).collect()
}

/// All values that the playground offers, for each rule that can affect a guarantee.
pub fn rule_values(base: &Scenario) -> Vec<Change> {
    let rules = base.experiment().traits().family.remedies();
    let settings = rules.filter_map(|rule| base.vocabulary().setting(rule.key)).map(|(setting, _)| setting);
    let of_setting = |setting: &'static Setting| {
        values(setting, base).into_iter().map(|value| Change { key: setting.key, value })
    };
    settings.flat_map(of_setting).collect()
}

fn values(setting: &Setting, base: &Scenario) -> Vec<String> {
    match setting.control() {
        Control::List(choices) => choices.iter().map(|(value, _)| (*value).into()).collect(),
        Control::Replicas => (1..=base.now().nodes().len()).map(|count| count.to_string()).collect(),
        _ => ["on", "off"].map(String::from).into(),
    }
}
