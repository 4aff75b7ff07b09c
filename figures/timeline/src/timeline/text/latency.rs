//! The headline for a run in which nothing went wrong. It reports how long writes took.

use super::{Story, is_cut_at_end, outage, span};
use crate::{text::lower, timeline::Lane, view::Headline};
use quorate_model::trace::{EventKind, OpKind, Outcome};

pub(super) fn headline(story: &Story<'_>) -> Headline {
    let took = |lane: &Lane<'_>| lane.spans.facts(lane.trace, story.until_ns).mean_ns;
    let second = || {
        let sentences = [waiting(story).or_else(|| reads(story)), at_risk(story)];
        sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
    };
    let times: Vec<Option<u64>> = story.lanes.iter().map(took).collect();
    let title = match story.lanes {
        [lane] => one(lane, story.until_ns),
        _ if times.iter().all(Option::is_none) => "No write has succeeded yet.".into(),
        lanes if lanes.iter().any(has_uneven_writes) => {
            format!("On average, writes took {}.", each(lanes, &times))
        }
        lanes => format!("Writes took {}.", each(lanes, &times)),
    };
    // Add a caveat for LOCAL levels. Our clients read and write in the same data centre, so "0 stale reads" alone would mislead.
    let caveat = if story.has_local_level() {
        "With a LOCAL level, a read in another data centre can be stale."
    } else {
        ""
    };
    // The averages count only requests that succeeded.
    let failed = outage::unanswered(story).unwrap_or_default().title;
    Headline::new(title, second()).then(failed).then(caveat)
}

fn has_uneven_writes(lane: &Lane<'_>) -> bool {
    let writes = lane.trace.operations.iter().filter(|op| op.kind.is_write());
    let mut times = writes.filter_map(|op| Some(op.done_ns()? - op.start_ns));
    times.next().is_some_and(|first| times.any(|ns| ns != first))
}

/// Lists each mode's latency: "10 ms (asynchronous), 20 ms (semi-synchronous)". Omits repeats, and modes that have no latency
/// to report yet.
fn each(lanes: &[Lane<'_>], times: &[Option<u64>]) -> String {
    let each = lanes.iter().zip(times);
    let each = each.filter_map(|(lane, ns)| Some(format!("{} ({})", span((*ns)?), lower(&lane.title))));
    let mut texts = Vec::new();
    for text in each {
        if !texts.contains(&text) {
            texts.push(text);
        }
    }
    texts.join(", ")
}

fn one(lane: &Lane<'_>, until_ns: u64) -> String {
    let facts = lane.spans.facts(lane.trace, until_ns);
    let Some(mean_ns) = facts.mean_ns else {
        return if facts.writes == 0 { "No client has written yet." } else { "No write has succeeded yet." }
            .into();
    };
    let took = span(mean_ns);
    match (facts.acknowledged, facts.writes) {
        (1, 1) => format!("The write took {took}."),
        (2, 2) => format!("Both writes succeeded, in {took} on average."),
        (done, all) if done == all => format!("All {all} writes succeeded, in {took} on average."),
        (done, all) if facts.is_cut_short => {
            format!("So far, {done} of {all} writes have succeeded, in {took} on average.")
        }
        (done, all) => format!("{done} of {all} writes succeeded, in {took} on average."),
    }
}

/// Names the modes in which no write has succeeded yet, if several modes are compared and the run goes on.
fn waiting(story: &Story<'_>) -> Option<String> {
    let is_open = |lane: &&Lane<'_>| {
        let facts = lane.spans.facts(lane.trace, story.until_ns);
        facts.writes > 0 && facts.mean_ns.is_none()
    };
    let titles: Vec<&str> = story.lanes.iter().filter(is_open).map(|lane| lane.title.as_str()).collect();
    (!story.is_over() && (1..story.lanes.len()).contains(&titles.len()))
        .then(|| format!("{}: still waiting.", titles.join(" and ")))
}

/// The mean read latency in leaderless replication, if it differs between modes.
fn reads(story: &Story<'_>) -> Option<String> {
    let mean = |lane: &Lane<'_>| {
        let ended =
            lane.trace.operations.iter().filter(|op| op.end_ns.is_some_and(|ns| ns <= story.until_ns));
        let done = ended.filter(|op| op.kind == OpKind::Get && op.outcome == Outcome::Ok);
        let times: Vec<u64> = done.filter_map(|op| Some(op.end_ns? - op.start_ns)).collect();
        times.iter().sum::<u64>().checked_div(times.len() as u64)
    };
    let times: Vec<Option<u64>> = story.lanes.iter().map(mean).collect();
    let differ = times.iter().flatten().any(|ns| Some(*ns) != times[0]);
    // A mode would look faster for every slow read that it didn't finish.
    let is_fair = story.lanes.iter().zip(&times).all(|(lane, mean_ns)| {
        let mut open =
            lane.trace.operations.iter().filter(|op| op.kind == OpKind::Get && op.end_ns.is_none());
        !story.is_over() || open.all(|op| lane.trace.end_ns <= op.start_ns + 2 * mean_ns.unwrap_or(0))
    });
    (differ && is_fair).then(|| format!("Reads took {}.", each(story.lanes, &times)))
}

/// Says how long an acknowledged write existed on only one node.
fn at_risk(story: &Story<'_>) -> Option<String> {
    let longest = |lane: &Lane<'_>| {
        let exposed = lane.spans.exposed.all().iter().filter(|span| span.from_ns <= story.until_ns);
        exposed.map(|span| span.to_ns.min(story.until_ns) - span.from_ns).max()
    };
    let (ns, lane) =
        story.lanes.iter().filter_map(|lane| Some((longest(lane)?, lane))).max_by_key(|(ns, _)| *ns)?;
    let is_shared = story.lanes.iter().all(|lane| longest(lane) == Some(ns));
    let title = if is_shared { "For".into() } else { format!("{}: for", lane.title) };
    let mut events = lane.trace.events[..lane.trace.events_until(story.until_ns)].iter();
    let gave_up = events.any(|event| matches!(event.what, EventKind::StopsWaiting(_)));
    let why = match (gave_up, story.is_over() && is_cut_at_end(lane.trace)) {
        (true, _) => " The leader had stopped waiting for its followers.",
        (_, true) => " A link is still down.",
        _ => "",
    };
    Some(format!("{title} up to {}, only one node had an acknowledged write.{why}", span(ns)))
}
