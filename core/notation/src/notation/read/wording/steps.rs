//! Gives times to events that have none. Such a step starts when the line before it has settled, which a run finds out.
//!
//! Only a line with an error becomes a step. The times are stored like typed ones.

use super::{Context, event, habits, reconsider, reword, with_tokens};
use crate::notation::{
    Player, Remark,
    quantity::time_text,
    read::{
        Analysis, Attempt, Meaning, Row, Trials,
        event::is_event,
        phrases,
        repair::slips,
        setting::{by_name, own_names},
    },
    remark::plain,
    token::{find_outside_quotes, is_prose},
    value::other_words,
};
use alloc::{format, string::String, vec::Vec};
use quorate_causes::causes::Idle;
use quorate_model::{
    scenario::{Edit, SETTINGS, copied_ns, key, next_step_ns},
    util::{SECOND_NS, limit},
};

/// Each takes a run.
const MAX_STEPS: usize = 100;
/// The search stops after this many wrong lines that are no steps, because the text is probably not a scenario.
const MAX_MISSES: usize = 16;
/// A step waits here, after all that has a time, until it gets its own.
const PARKED_NS: u64 = limit::SIM_NS - 3_600 * SECOND_NS;
const AT_ONCE_NS: u64 = 1_000_000;
/// Shorter words are one slip away from too many others.
const MIN_TYPO_LETTERS: usize = 5;
const TOGETHER: [&str; 6] =
    [" meanwhile ", " while ", " at the same time ", " concurrently ", " simultaneously ", " in parallel "];
const AT_ONCE: [&str; 3] = [" immediately ", " right away ", " at once "];

/// Turns the wrong lines that are events without a time into steps. Returns how the text reads then.
pub(in crate::notation::read) fn give_times(
    rows: &mut [Row<'_>],
    mut attempt: Attempt,
    play: Player<'_>,
) -> Attempt {
    let (mut steps, mut misses) = (Vec::new(), 0);
    for at in 0..rows.len() {
        if misses <= MAX_MISSES && steps.len() <= MAX_STEPS && attempt.fails(rows[at].number) {
            attempt = mark_one(attempt, rows, at);
            // A long line takes much longer to rule out.
            misses += usize::from(!rows[at].is_step) * if rows[at].is_long() { MAX_MISSES } else { 1 };
            steps.extend(rows[at].is_step.then_some(at));
        }
    }
    if let Some(at) = steps.get(MAX_STEPS) {
        let allowed = format!("{MAX_STEPS} lines without a time, and more with “at” or “every”");
        attempt.remarks.errors.retain(|error| error.line < rows[*at].number);
        attempt.remarks.fail(rows[*at].number, Remark::new(1, "There are too many steps.", allowed));
        return attempt;
    }
    if steps.is_empty() {
        return attempt;
    }
    // An expectation may name the client of a step.
    let mut trials = Trials::for_text(rows);
    attempt = reword(rows, attempt, None, &mut trials);
    attempt = with_client_as_coordinator(rows, attempt);
    for at in steps {
        if attempt.remarks.errors.is_empty() {
            attempt = settle(rows, at, attempt, play);
        }
    }
    attempt
}

/// In `Coordinator writes x = 1` without a leader, the sender itself writes to the copies, and no node does that for it.
fn with_client_as_coordinator(rows: &mut [Row<'_>], attempt: Attempt) -> Attempt {
    let is_by_coordinator = |row: &Row<'_>| row.is_step && row.words().starts_with(" coordinator writes ");
    let line_of = |wanted: &str| {
        let is_wanted = |meaning: &Meaning| matches!(meaning, Meaning::Field(0, field) if field == wanted);
        attempt.analysis.meanings.iter().find(|(_, meaning)| is_wanted(meaning)).map(|(line, _)| *line)
    };
    let scenario = attempt.analysis.reading.scenario.as_ref();
    let is_meant = scenario.is_some_and(|scenario| scenario.setting(key::REPL) == "leaderless")
        && line_of(key::COORD).is_none()
        && rows.iter().any(is_by_coordinator);
    let line = line_of(key::REPL).filter(|_| is_meant);
    let Some(row) = rows.iter_mut().find(|row| Some(row.number) == line) else { return attempt };
    row.reword("replication: leaderless\ncoordinator: client");
    Attempt::quick(rows)
}

/// Makes a step of a row if it is one, with a time that only keeps the order.
pub(in crate::notation::read) fn mark_one(attempt: Attempt, rows: &mut [Row<'_>], at: usize) -> Attempt {
    let is_wrong = attempt.fails(rows[at].number);
    let Some((clauses, since_ns)) = is_wrong.then(|| clauses(rows, at, &attempt)).flatten() else {
        return attempt;
    };
    rows[at].is_step = true;
    rows[at].reword(&lines(&clauses, &[], since_ns));
    Attempt::quick(rows)
}

/// Finds the time of each clause of a step. All steps above it have theirs.
fn settle(rows: &mut [Row<'_>], at: usize, mut attempt: Attempt, play: Player<'_>) -> Attempt {
    let Some((clauses, mut since_ns)) = clauses(rows, at, &attempt) else { return attempt };
    let words = rows[at].words();
    let says = |phrases: &[&str]| phrases.iter().any(|phrase| words.contains(phrase));
    let above = rows[..at].iter().rfind(|row| row.is_step);
    let follows_first_value = above.is_some_and(|row| first_value(&habits::unwrapped(&row.typed)).is_some());
    let mut times_ns = Vec::new();
    while let Some(scenario) =
        attempt.analysis.reading.scenario.as_ref().filter(|_| times_ns.len() < clauses.len())
    {
        // In a line with several events, such words are about those, and not about the line before.
        let is_one_of_several = clauses.concat().len() > 1 && !words.starts_with(TOGETHER[0]);
        let follows = since_ns > 0 && !(is_one_of_several && times_ns.is_empty());
        let has_request = || {
            let mut script = scenario.experiment().script_lines().iter();
            script.any(|line| line.at_ns == since_ns && line.verb.request_options().is_some())
        };
        since_ns = match () {
            () if follows_first_value && times_ns.is_empty() => {
                next_step_ns(scenario, since_ns, play).max(copied_ns(scenario, since_ns, play))
            }
            () if follows && says(&TOGETHER) => since_ns,
            () if follows && says(&AT_ONCE) && !has_request() => since_ns + AT_ONCE_NS,
            () => next_step_ns(scenario, since_ns, play),
        };
        times_ns.push(since_ns);
        rows[at].reword(&lines(&clauses, &times_ns, since_ns));
        // A line such as "2 s later" counts from the step.
        reconsider(rows, &attempt);
        attempt = Attempt::quick(rows);
    }
    attempt
}

/// The clauses without a time among `times_ns` are parked.
fn lines(clauses: &[Vec<String>], times_ns: &[u64], since_ns: u64) -> String {
    let mut lines = Vec::new();
    for (at, sentences) in clauses.iter().enumerate() {
        let parked_ns = since_ns.max(PARKED_NS) + (at as u64 + 1) * SECOND_NS;
        let time = time_text(times_ns.get(at).copied().unwrap_or(parked_ns).into());
        lines.extend(sentences.iter().map(|sentence| format!("at {time} {sentence}")));
    }
    lines.join("\n")
}

/// The sentences of each clause in our own words, and the time of the event above. `None` if the row is no step.
fn clauses(rows: &[Row<'_>], at: usize, attempt: &Attempt) -> Option<(Vec<Vec<String>>, u64)> {
    let context = Context { is_step: true, ..Context::of(attempt, rows, at)? };
    let (text, since_ns) = (habits::unwrapped(&rows[at].typed), context.previous_ns.unwrap_or(0));
    // The events of traffic, moves and payments don't settle.
    if !context.scenario.plot().is_empty() || is_prose(&text) {
        return None;
    }
    if text.to_lowercase().starts_with("say ") {
        return Some(([[text].into()].into(), since_ns));
    }
    let text = first_value(&text)
        .filter(|_| !context.nodes().iter().any(|node| text.split(' ').next() == Some(node)))
        .unwrap_or(text);
    if is_like_setting(&text, &context) {
        return None;
    }
    let own = || {
        Some(text.trim_end_matches('.'))
            .filter(|text| is_event(text))
            .map(|text| [[text.into()].into()].into())
    };
    Some((with_tokens(&text, &context, |all| event::untimed(all, &context)).or_else(own)?, since_ns))
}

/// Turns a line such as `x starts at 0` into a write. The next step waits until all copies have it.
fn first_value(text: &str) -> Option<String> {
    let words: Vec<&str> = text.trim_end_matches('.').split_whitespace().collect();
    match words[..] {
        [key, "starts" | "begins", "at" | "as" | "with", value]
        | [key, "is", "initially", value]
        | [key, "is" | "=", value, "at", "first"] => Some(format!("write {key} = {value}")),
        _ => None,
    }
}

/// True for a line such as `write quorom = 2`, `set copies to many` or `read committed`, which is a wrong setting and no request.
fn is_like_setting(text: &str, context: &Context<'_>) -> bool {
    if find_outside_quotes(text, |_, rest| rest.starts_with(": ")).is_some() {
        return true;
    }
    let name = plain(text.split('=').next().unwrap_or_default());
    let name = name.split(" to ").next().unwrap_or_default();
    let (verb, rest) = name.split_once(' ').unwrap_or((name, ""));
    let ours = SETTINGS.iter().flat_map(|setting| setting.names).copied().chain(phrases::names());
    let is_close = |typed: &str, meant: &str| {
        typed == meant || (verb == "set" || typed.len() >= MIN_TYPO_LETTERS) && slips(typed, meant).is_some()
    };
    let is_request = ["set", "write", "read", "put", "get", "update", "change", "delete"].contains(&verb);
    let is_meant = |meant: String| is_close(name, &meant) || is_request && is_close(rest, &meant);
    ours.chain(context.systems.iter().flat_map(own_names)).map(plain).any(is_meant)
        || verb == "set" && rest.len() > 1 && by_name(rest).is_some()
        || other_words().flat_map(|words| words.split('/')).any(|value| value == name)
}

/// A step that promotes a node after a fault may only tell what the failover has just done. That is true, and needs no warning.
pub(in crate::notation::read) fn accept_told_failovers(rows: &[Row<'_>], warnings: &mut Vec<Remark>) {
    let steps: Vec<&Row<'_>> = rows.iter().filter(|row| row.is_step).collect();
    let is_fault = |row: &Row<'_>| [" crashes", " loses power"].iter().any(|verb| row.read.contains(verb));
    let follows_fault =
        |line: usize| steps.windows(2).any(|pair| pair[1].number == line && is_fault(pair[0]));
    let reason = Idle::AlreadyLeads.reason();
    warnings.retain(|warning| !(warning.message.contains(&reason) && follows_fault(warning.line)));
}

/// A text that names no time gets a picture without times, unless it asks for them.
pub(in crate::notation::read) fn hide_times(rows: &[Row<'_>], analysis: &mut Analysis) {
    let has_time = |row: &Row<'_>| {
        !row.is_step
            && row.read.lines().any(|line| {
                line.split_whitespace()
                    .next()
                    .is_some_and(|first| ["at", "every"].contains(&first.to_lowercase().as_str()))
            })
    };
    let has_chosen =
        analysis.meanings.iter().any(|(_, meaning)| *meaning == Meaning::Field(0, key::TIMES.into()));
    if let Some(scenario) = &mut analysis.reading.scenario
        && rows.iter().any(|row| row.is_step)
        && !rows.iter().any(has_time)
        && !has_chosen
        && !scenario.is_challenge()
        && let Ok(hidden) = scenario.with_edit(&Edit::written(key::TIMES, "off"))
    {
        *scenario = hidden;
    }
}
