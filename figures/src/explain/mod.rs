//! Puts facts and their causes into words. Nothing here reads a trace: [`causes`] has found out what happened and why, and only
//! one of its [`Claim`]s can make this module write "without".

mod checks;
mod facts;
mod suspects;
mod what_ifs;

pub use checks::checks;

use crate::{
    causes::{
        self, Claim, ClaimKind, Fact, FactKind, Fate, Findings, MissingMessage, Observer, SEEDS, StepKind,
        SuspectKind,
    },
    commit,
    story::Story,
    text::{Sentence, capital, instant, joined},
    timeline,
    view::{Cause, CausePlace, Explanation, View},
};
use quorate_model::{
    scenario::{Pane, Scenario},
    trace::Actor,
    util::{OrderBy, Pace, Task},
};

/// A view lists at most this many facts.
const MAX_FACTS: usize = 24;

/// Runs a scenario again and again, to explain what a view shows. Empty for a view without suspects. The [`checks`] are
/// left to the caller, because they may need other views.
pub fn explain<'a>(view: &'a View, scenario: &'a Scenario, pace: &'a Pace) -> Task<'a, Explanation> {
    Box::pin(async move {
        let Some(observer) = view.observer else { return Explanation::default() };
        let findings = causes::investigate(observer, scenario, pace).await;
        let mut explanation = in_words(view.pane, observer, scenario, &findings);
        if let Some((lane, fact)) = causes::hidden_harm(observer, scenario) {
            explanation.what_ifs.truncate(1);
            explanation.what_ifs.insert(0, Words::new(view.pane, observer, scenario).correction(lane, &fact));
        }
        explanation
    })
}

/// The story of a setup, with a row for each of its causes. `None` unless the view shows a replicated run.
pub fn story(view: &View, scenario: &Scenario, setup: usize, explanation: &Explanation) -> Option<Story> {
    let is_sequence = matches!(view.pane, Pane::Time | Pane::Leaders | Pane::Raft);
    let mut story = is_sequence.then(|| Story::new(scenario, setup, None))?.ok()?;
    for (number, cause) in (1..).zip(&explanation.causes).filter(|(_, cause)| cause.lane == setup) {
        if let Some(CausePlace::Line(line)) = cause.place {
            story.add_cause(number, line);
        }
    }
    Some(story)
}

pub fn in_words(pane: Pane, observer: &Observer, scenario: &Scenario, findings: &Findings) -> Explanation {
    let words = Words::new(pane, observer, scenario);
    let mut all: Vec<(usize, &Fact)> = findings
        .facts
        .iter()
        .enumerate()
        .flat_map(|(lane, facts)| facts.iter().map(move |fact| (lane, fact)))
        .collect();
    all.order_by_key(|(_, fact)| fact.kind.rank());
    let fact = |(lane, fact): &(usize, &Fact)| {
        words.in_lane(*lane, format!("{}.", words.opening(&words.happens(fact))))
    };
    Explanation {
        facts: all.iter().take(MAX_FACTS).map(fact).collect(),
        causes: findings.claims.iter().map(|claim| words.cause(claim)).collect(),
        what_ifs: findings.what_ifs.iter().map(|what_if| words.what_if(what_if)).collect(),
        steps: findings
            .claims
            .iter()
            .min_by_key(|claim| claim.fact.kind.rank())
            .map_or_else(Vec::new, |it| words.steps(it, &findings.claims)),
        checks: Vec::new(),
        is_cut_short: findings.is_cut_short,
    }
}

/// Empty if there is only one lane.
fn lane_names(pane: Pane, scenario: &Scenario, count: usize) -> Vec<String> {
    match pane {
        _ if count < 2 => Vec::new(),
        Pane::Time => {
            let titles: Vec<String> =
                timeline::text::titles(scenario).into_iter().map(|(title, _)| title).collect();
            let is_shared = |title| titles.iter().filter(|other| *other == title).count() > 1;
            let name = |(number, title)| {
                if is_shared(title) { format!("Setup {number}") } else { format!("“{title}”") }
            };
            (1..).zip(&titles).map(name).collect()
        }
        Pane::Commit => {
            scenario.commit().story.methods().iter().map(|it| commit::title(*it).0.into()).collect()
        }
        _ => scenario
            .experiment()
            .cases()
            .iter()
            .map(|case| capital(crate::hot_spots::subject(case)))
            .collect(),
    }
}

struct Words<'a> {
    scenario: &'a Scenario,
    pane: Pane,
    lanes: Vec<String>,
}

impl<'a> Words<'a> {
    fn new(pane: Pane, observer: &Observer, scenario: &'a Scenario) -> Self {
        Words { scenario, pane, lanes: lane_names(pane, scenario, (observer.lanes)(scenario)) }
    }

    fn in_lane(&self, lane: usize, text: String) -> Sentence {
        Sentence::from(self.lanes.get(lane).map(|name| format!("{name}:")).unwrap_or_default()).then(text)
    }

    /// Starts a sentence. Names such as "n1" and "x=1" keep their case.
    fn opening(&self, clause: &str) -> String {
        let first = clause.split([' ', '’']).next().unwrap_or_default();
        let cluster = self.scenario.now();
        let is_name =
            first.contains(['=', '+']) || cluster.nodes().iter().any(|node| cluster.name(node.id) == first);
        if is_name || first.ends_with(|it: char| it.is_ascii_digit()) {
            clause.into()
        } else {
            capital(clause)
        }
    }

    fn cause(&self, claim: &Claim) -> Cause {
        let place = match claim.suspects.first().filter(|_| claim.kind != ClaimKind::Rule).map(|it| &it.kind)
        {
            Some(SuspectKind::Line(at, _)) => Some(CausePlace::Line(*at)),
            Some(&(SuspectKind::Drift(id) | SuspectKind::Disk(id))) => {
                Some(CausePlace::Lifeline(Actor::Node(id), 0))
            }
            Some(&(SuspectKind::Skew(peer) | SuspectKind::Link(_, peer))) => {
                Some(CausePlace::Lifeline(timeline::actor_of(peer), 0))
            }
            _ if claim.kind == ClaimKind::Prevention => None,
            _ => {
                let steps = &claim.fact.witness;
                let step = steps.iter().find(|step| step.kind == StepKind::Answers).or(steps.last());
                step.map(|step| CausePlace::Lifeline(step.actor, step.at_ns))
            }
        };
        let label = |missing| {
            let what = if claim.fact.kind == FactKind::Unanswered {
                "the answer".into()
            } else {
                self.subject(&claim.fact)
            };
            (missing, format!("{what} never arrives"))
        };
        Cause {
            sentence: self.in_lane(claim.lane, self.claim(claim)),
            proof: Scenario::clone(&claim.scenario),
            lane: claim.lane,
            place,
            missing: claim.missing.map(label),
        }
    }

    fn claim(&self, claim: &Claim) -> String {
        let names: Vec<String> = claim.suspects.iter().map(|it| self.suspect(it)).collect();
        let (all, fact) = (joined(&names), &claim.fact);
        let there = match claim.fate {
            Fate::Amount(amount) => self.happens(&Fact { amount, ..fact.clone() }),
            Fate::Same | Fate::Gone => self.happens(fact),
        };
        let text = match (claim.kind, names.len()) {
            (ClaimKind::Rule, 0) => format!("It takes no fault. By the rules alone, {there}."),
            (ClaimKind::Rule, 1) => format!("Even without {all}, {there}. The rules allow it."),
            (ClaimKind::Rule, _) => format!("Even without any fault, {there}. The rules allow it."),
            (ClaimKind::Chance(count), _) => {
                let count = if count == 0 { "none".into() } else { count.to_string() };
                format!(
                    "It takes no fault, only bad luck. With other random delays, {there} in {count} of {SEEDS} runs."
                )
            }
            (ClaimKind::Prevention, _) => format!("Your change helps. Without {all}, {there}."),
            (ClaimKind::Cause, count @ 2..) if claim.fate == Fate::Gone => {
                let them = if count == 2 { "both" } else { "all three" };
                format!(
                    "Given the rest, {all} are each enough. Without {them}, {}.",
                    self.becomes(fact, claim.fate)
                )
            }
            (ClaimKind::Cause, _) => format!("Without {all}, {}.", self.becomes(fact, claim.fate)),
        };
        let instead = claim.instead.as_ref().map(|other| format!(" But then {}.", self.happens(other)));
        let luck = if claim.is_luck {
            " That is luck: with other random delays, it makes no difference."
        } else {
            ""
        };
        format!("{text}{}{luck}", instead.unwrap_or_default())
    }

    /// Follows the data of a claim's fact, and adds the causes of that fact where they happen.
    fn steps(&self, claim: &Claim, claims: &[Claim]) -> Vec<Sentence> {
        let fact = &claim.fact;
        if fact.witness.is_empty() || claim.kind == ClaimKind::Prevention {
            return Vec::new();
        }
        let mut steps: Vec<(u64, String)> =
            fact.witness.iter().map(|step| (step.at_ns, self.step(fact, step))).collect();
        let causes = claims
            .iter()
            .filter(|it| it.kind == ClaimKind::Cause && (it.lane, &it.fact) == (claim.lane, fact));
        for suspect in causes.flat_map(|claim| &claim.suspects) {
            if let SuspectKind::Line(_, line) = &suspect.kind {
                steps.push((line.at_ns, timeline::text::verb(self.scenario.now(), &line.verb)));
            }
        }
        if let Some(MissingMessage { from, to, sent_ns, .. }) =
            claim.missing.filter(|_| fact.kind != FactKind::Unanswered)
        {
            let [from, to] = [from, to].map(|actor| self.actor(actor));
            steps.push((
                sent_ns,
                format!("{} is due to go from {from} to {to}, but never arrives", self.subject(fact)),
            ));
        }
        steps.order_by_key(|(at_ns, _)| *at_ns);
        let timed = steps.into_iter().map(|(at_ns, text)| format!("At {}, {text}.", instant(at_ns)).into());
        timed.chain([self.in_lane(claim.lane, format!("{}.", self.opening(&self.happens(fact))))]).collect()
    }
}
