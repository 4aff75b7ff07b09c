//! Headlines about outages: who took over from a leader, and which requests got no answer.

use super::{Story, with_mode};
use crate::{
    text::{Sentence, capital, instant, list, lower, several, span},
    timeline::report::{Change, Failure, FailureKind, Handover, Report, Stop, Unled},
    view::Headline,
};

/// Names the leader whose replacements are counted.
pub(super) fn the_leader(report: &Report<'_>) -> String {
    report.counted_partition().map_or_else(|| "the leader".into(), |it| format!("the leader of {it}"))
}

/// A headline about the last failover, or about the number of failovers if that differs between modes.
pub(super) fn failover(story: &Story<'_>) -> Option<Headline> {
    Some(changes(story)?.then(unanswered(story).unwrap_or_default().title))
}

fn changes(story: &Story<'_>) -> Option<Headline> {
    let has_pipeline = story.reports.iter().any(Report::has_pipeline);
    let counts: Vec<usize> = story.reports.iter().map(Report::replacements).collect();
    // A write pipeline has no failovers to compare across modes.
    if !has_pipeline && counts.iter().any(|count| *count != counts[0]) {
        return Some(different_counts(story, &counts));
    }
    let titles: Vec<Option<String>> =
        story.reports.iter().map(|report| report.last_change().as_ref().map(change)).collect();
    let title = titles.iter().flatten().next()?;
    let modes = (0..titles.len()).filter(|mode| titles[*mode].as_ref() == Some(title));
    let modes: Vec<usize> = modes.take(if has_pipeline { 1 } else { titles.len() }).collect();
    Some(story.about(&modes, Headline::new(title.clone(), String::new()).then(nothing_lost(story))))
}

fn different_counts(story: &Story<'_>, counts: &[usize]) -> Headline {
    let each = story.reports.iter().zip(counts).map(|(report, count)| {
        let times = if *count == 1 { "once".into() } else { format!("{count} times") };
        format!("{times} ({})", lower(report.title()))
    });
    // A node that was switched off can't crash any more, so the modes can differ.
    let crashed = story.reports.iter().map(Report::crashed_nodes).max().unwrap_or(0);
    let last = |report| Some(with_mode(report, change(&Report::last_change_after_crash(report)?)));
    let last = story.reports.iter().filter_map(last).take(2).fold(Sentence::default(), Sentence::then);
    let second = if crashed == 0 {
        "No node crashed.".into()
    } else if last.is_empty() {
        "No leader was down when it was replaced.".into()
    } else if counts.iter().any(|count| *count > crashed) {
        Sentence::from(format!("Only {} really crashed.", several(crashed as u32, "node", "nodes")))
            .then(last)
    } else {
        last
    };
    let leader = capital(&the_leader(&story.reports[0]));
    let title = format!("{leader} was replaced {}.", each.collect::<Vec<_>>().join(" or "));
    Headline { title: title.into(), second, ..Headline::default() }
}

fn change(change: &Change) -> String {
    match change {
        Change::Unled(it) => unled(it),
        Change::Returned { leader, gap_ns } => {
            format!("{leader} was the leader again after {}.", span(*gap_ns))
        }
        Change::Replaced { old, new, how } => {
            let after =
                |ns: &u64, what: String| format!("{new} became the leader {} after {what}.", span(*ns));
            match how {
                Handover::Down(stop, ns) => after(ns, stopped(stop)),
                Handover::Paused => format!("{old} only paused, but {new} replaced it."),
                Handover::LeaseEnded(ns) => after(ns, format!("{old} lost its lease")),
                Handover::SteppedDown(ns) => after(ns, format!("{old} stepped down")),
                Handover::Running => format!("{new} became the leader, although {old} was still running."),
            }
        }
        Change::Removed { nodes, at_ns, has_new_pipeline } => format!(
            "The client gave up on {} {} {}, and {} new pipeline.",
            list(nodes),
            if nodes.len() == 1 { "at" } else { "by" },
            instant(*at_ns),
            if *has_new_pipeline { "built a" } else { "has no" }
        ),
    }
}

pub(super) fn unled(Unled { last_leader, stop, gap_ns }: &Unled) -> String {
    let what = stop.as_ref().map_or_else(|| format!("{last_leader} stepped down"), stopped);
    format!("{what}, and there has been no leader for {}.", span(*gap_ns))
}

/// "n1 crashed" or "n1 was switched off".
pub(in crate::timeline::text) fn stopped(stop: &Stop) -> String {
    format!("{} {}", stop.node, if stop.is_fenced { "was switched off" } else { "crashed" })
}

/// Says that nothing was lost, and also what could have been lost, so that the setup doesn't sound safer than it is.
fn nothing_lost(story: &Story<'_>) -> Sentence {
    let reports = || story.reports.iter();
    if reports().any(|report| report.lost_writes() > 0) {
        return Sentence::default();
    }
    if let Some((mode, warning)) = reports().enumerate().find_map(|(mode, it)| Some((mode, stranded(it)?))) {
        return story.in_modes(&[mode], warning);
    }
    if reports().all(|it| it.counts().acknowledged == 0)
        || reports().any(|it| it.gap_in_model().is_some())
        || story.overturned().is_some()
    {
        return Sentence::default();
    }
    let risk = if reports().all(Report::is_planned) {
        "In a planned handover, the next leader catches up first. A crash gives it no such chance."
    } else if reports().any(Report::is_async) {
        "With asynchronous replication, the last writes before a failover can be lost."
    } else {
        ""
    };
    Sentence::from("No acknowledged write was lost.").then(risk)
}

pub(super) fn stranded(report: &Report<'_>) -> Option<String> {
    let (node, write) = report.stranded()?;
    Some(format!(
        "Only {node} has {write}, which was acknowledged. It is lost unless {node} comes back with it."
    ))
}

/// A headline about requests that failed or got no response.
pub(super) fn unanswered(story: &Story<'_>) -> Option<Headline> {
    let failures: Vec<usize> = story.reports.iter().map(Report::failed_requests).collect();
    let modes: Vec<usize> = (0..failures.len()).filter(|mode| failures[*mode] > 0).collect();
    let report = &story.reports[*modes.first()?];
    let (all, count) = (report.started_requests(), failures[modes[0]]);
    // A request that timed out may still have taken effect.
    let verb = if story.reports.iter().any(Report::has_timeouts) { "failed or timed out" } else { "failed" };
    let headline = if modes.iter().all(|mode| failures[*mode] == count) {
        story.about(&modes, Headline::new(format!("{count} of {all} requests {verb}."), String::new()))
    } else {
        let each = |mode: &usize| format!("{} ({})", failures[*mode], lower(story.reports[*mode].title()));
        let each: Vec<String> = modes.iter().map(each).collect();
        Headline::new(format!("Of {all} requests, {} {verb}.", each.join(" or ")), String::new())
    };
    let firsts: Vec<Option<Failure>> = story.reports.iter().map(Report::first_failure).collect();
    let second = match &firsts[modes[0]] {
        _ if modes.len() < story.reports.len() => "No request has failed in the other setups.".into(),
        Some(first) => {
            let alike: Vec<usize> =
                modes.into_iter().filter(|mode| firsts[*mode].as_ref() == Some(first)).collect();
            story.in_modes(&alike, failure(first, count))
        }
        None => Sentence::default(),
    };
    let is_partial = story.reports.len() == 1 && report.spares_partitions();
    Some(headline.then(second).then(if is_partial {
        "Only one partition was affected. The others kept working."
    } else {
        ""
    }))
}

fn failure(Failure { request, at_ns, kind }: &Failure, count: usize) -> String {
    let subject =
        if count == 1 { format!("“{request}”") } else { format!("The first, “{request}”,") };
    let (got, need, state) = match *kind {
        FailureKind::Refused => return format!("{subject} was refused at {}.", instant(*at_ns)),
        FailureKind::TimedOut => return format!("{subject} timed out at {}.", instant(*at_ns)),
        FailureKind::TooFew { got, need, has_waited: true } => (got, need, "answered in time"),
        FailureKind::TooFew { got, need, .. } => (got, need, "could be reached"),
    };
    let got = if got == 0 { "none".into() } else { format!("only {got}") };
    format!("{subject} needed {}, and {got} {state}.", several(need, "replica", "replicas"))
}
