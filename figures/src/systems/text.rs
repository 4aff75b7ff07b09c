use super::{
    Outcome,
    outcome::SystemRun,
    requests::{Fate, Request},
};
use crate::{
    text::{Sheet, counted, several},
    timeline::text::{instant, span},
    view::Headline,
};

/// Answers that take longer are worth a word.
pub(super) const SLOW_NS: u64 = 1_000_000_000;

pub(super) fn headline(outcome: &Outcome) -> Headline {
    let [run, others @ ..] = &*outcome.runs else {
        return Headline { title: String::new(), second: String::new() };
    };
    let title = format!("{} {}", run.system.system().name, summary(run));
    let known = outcome.trial.incident.outcome;
    let second = match others.first() {
        Some(other) if summary(other) == summary(run) => {
            format!("Same cluster, same failures. {} did the same.", other.system.title())
        }
        Some(other) => format!("Same cluster, same failures. {} {}.", other.system.title(), summary(other)),
        None if known.is_empty() => details(run),
        None => known.into(),
    };
    Headline { title, second }
}

/// Completes a sentence that starts with the system.
pub(super) fn summary(run: &SystemRun) -> String {
    let several = |count: usize| several(count as u32, "write", "writes");
    let (lost, unreachable) = (run.count(Fate::Lost), run.count(Fate::Unreachable));
    let (refused, waiting) = (run.count(Fate::Refused), run.count(Fate::Waiting));
    if lost > 0 {
        let why = if run.stopped_waiting { "stopped waiting and " } else { "" };
        return format!("{why}lost {}", several(lost));
    }
    if unreachable > 0 {
        let them = if unreachable == 1 { "it" } else { "them" };
        return format!(
            "confirmed {} that nobody can read now: only a stopped server has {them}",
            several(unreachable)
        );
    }
    match run.requests.iter().filter(|request| request.fate == Fate::Stale).count() {
        0 => {}
        1 => return "returned an old value".into(),
        stale => return format!("returned {stale} old values"),
    }
    match (refused, waiting) {
        (0, 0) if run.writes() == 1 => "confirmed the write and kept it".into(),
        (0, 0) => format!("confirmed all {} writes and lost none", counted(run.writes() as u64)),
        (0, _) if run.requests.last().is_some_and(|last| last.fate == Fate::Waiting) => {
            "stopped taking writes and lost none".into()
        }
        (0, waiting) => format!("left {} without an answer and lost none", several(waiting)),
        (refused, waiting) if waiting > refused => {
            format!("left {} without an answer and lost none", several(waiting))
        }
        (refused, _) => format!("refused {} and lost none", several(refused)),
    }
}

fn details(run: &SystemRun) -> String {
    let waiting = run.count(Fate::Waiting);
    if waiting > 0 {
        let refused = match run.count(Fate::Refused) {
            0 => String::new(),
            count => format!(", and {} refused", several(count as u32, "was", "were")),
        };
        return format!("{} got no answer{refused}.", several(waiting as u32, "write", "writes"));
    }
    match run.requests.iter().filter_map(wait_ns).max() {
        Some(longest) if longest >= SLOW_NS => format!("The slowest answer took {}.", span(longest)),
        _ => String::new(),
    }
}

pub(super) fn wait_ns(request: &Request) -> Option<u64> {
    request.answered_ns.map(|answered| answered - request.at_ns)
}

impl Fate {
    pub(super) const ALL: [Fate; 7] =
        [Fate::Kept, Fate::Waiting, Fate::Refused, Fate::Unreachable, Fate::Lost, Fate::Fresh, Fate::Stale];

    pub(super) const fn name(self) -> &'static str {
        match self {
            Fate::Kept => "confirmed",
            Fate::Unreachable => "confirmed, but only on a stopped server",
            Fate::Lost => "confirmed, then lost",
            Fate::Refused => "refused",
            Fate::Waiting => "no answer",
            Fate::Fresh => "read",
            Fate::Stale => "read an old value",
        }
    }
}

pub(super) fn table(outcome: &Outcome) -> Sheet {
    let row = |run: &SystemRun, request: &Request| {
        let answer = request.answered_ns.map_or_else(|| "none".into(), instant);
        vec![
            run.system.title(),
            request.label.clone(),
            instant(request.at_ns),
            answer,
            request.fate.name().into(),
        ]
    };
    let rows = outcome.runs.iter().flat_map(|run| run.requests.iter().map(move |request| row(run, request)));
    Sheet { heads: &["System", "Request", "Sent", "Answered", "Result"], rows: rows.collect() }
}
