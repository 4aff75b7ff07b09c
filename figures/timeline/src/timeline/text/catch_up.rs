//! Headlines about replicas that lag behind or missed writes, and how they catch up.

use super::{Story, actor, label::version, span, violation::written};
use crate::{text::several, timeline::Lane, view::Headline};
use quorate_model::{
    metrics::{LAG_CRITICAL_NS, LAG_WARNING_NS, Lag},
    trace::{ActorAt, Arrival, EventKind, Loss, StoreReason, VersionAt},
};

/// A headline about the peak replication lag.
pub(super) fn lag(story: &Story<'_>) -> Option<Headline> {
    let trace = story.lanes.first()?.trace;
    let lags = Lag::of_followers(trace);
    let lags = lags.iter().map(|lag| (lag.max_lag_ns(0, story.until_ns), lag.follower()));
    let (ns, follower) = lags.max().filter(|(ns, _)| *ns > 0)?;
    let is_cut_off = trace.messages.iter().any(|message| {
        message.to == follower
            && matches!(message.arrival, Arrival::Lost(ns, Loss::Cut) if ns <= story.until_ns)
    });
    let how = if is_cut_off { "was cut off, and fell" } else { "was up to" };
    let [warning, critical] = [LAG_WARNING_NS, LAG_CRITICAL_NS].map(span);
    let second = match ns {
        LAG_CRITICAL_NS.. => format!("If your alerts call {critical} critical, this is critical."),
        LAG_WARNING_NS.. => format!("A read from it could miss the last {} of writes.", span(ns)),
        _ => format!("So far, an alert with a limit of {warning} would stay quiet."),
    };
    let title = format!("The follower {} {how} {} behind.", actor(trace, follower), span(ns));
    Some(story.about(&[0], Headline::new(title, second)))
}

/// A headline about a stand-in: a node that confirmed a write although it is not a replica.
pub(super) fn stand_in(story: &Story<'_>) -> Option<Headline> {
    let stand_in = |lane: &Lane<'_>| {
        lane.spans.requests.iter().find_map(|(op, request)| {
            let (_, who) = request.stand_ins.iter().find(|(at_ns, _)| *at_ns <= story.until_ns)?;
            Some((actor(lane.trace, *who), written(lane.trace, lane.trace.operation(op))))
        })
    };
    let found = story.lanes.iter().enumerate().find_map(|(mode, lane)| Some((mode, stand_in(lane)?)));
    let (mode, (who, write)) = found?;
    let title = format!("{write} was confirmed by a stand-in, {who}.");
    let second = format!(
        "Reads don’t look at what a stand-in keeps. Until {who} delivers the write, they can miss it or fail."
    );
    Some(story.about(&[mode], Headline::new(title, second)))
}

/// A headline about the first replica that caught up on missed writes.
pub(super) fn repaired(story: &Story<'_>) -> Option<Headline> {
    let each: Vec<Option<Headline>> =
        story.lanes.iter().map(|lane| repaired_in(lane, story.until_ns)).collect();
    let first = each.iter().flatten().next()?;
    let alike: Vec<usize> = (0..each.len()).filter(|mode| each[*mode].as_ref() == Some(first)).collect();
    Some(story.about(&alike, first.clone()))
}

fn repaired_in(lane: &Lane<'_>, until_ns: u64) -> Option<Headline> {
    let trace = lane.trace;
    let stored = trace.events[..trace.events_until(until_ns)].iter().filter_map(|event| match event.what {
        EventKind::Stored {
            version,
            why: why @ (StoreReason::Repair | StoreReason::Hint | StoreReason::Sweep),
            ..
        } => Some((event.actor, why, version, event.at_ns)),
        _ => None,
    });
    let stored: Vec<(ActorAt, StoreReason, VersionAt, u64)> = stored.collect();
    let (node, why, first, _) = *stored.first()?;
    let of_node = stored.iter().filter(|(actor, how, ..)| (*actor, *how) == (node, why));
    let (count, last_ns) = (of_node.clone().count() as u32, of_node.map(|(.., ns)| *ns).max()?);
    let who = actor(trace, node);
    let writes = several(count, "write", "writes");
    let (title, second) = match why {
        StoreReason::Repair => (
            format!("A read noticed that {who} was out of date, and repaired it."),
            format!("The repair gave it {}.", version(trace, first)),
        ),
        StoreReason::Hint => {
            let written_ns = trace.operation(trace.versions.get(first).op).start_ns;
            let mut outages = lane.spans.off.all().iter().filter(|off| off.actor == node);
            // Hints may cover only some of the missed writes, so don't say that the node has caught up.
            let title = match outages.rfind(|off| (written_ns..=last_ns).contains(&off.to_ns)) {
                Some(off) => format!(
                    "{who} was down. Within {} of its return, it got {writes} that it had missed.",
                    span(last_ns - off.to_ns)
                ),
                None => format!("{who} got {writes} that it had missed."),
            };
            let kept = if count == 1 { "it as a hint" } else { "them as hints" };
            let hints = trace.events[..trace.events_until(until_ns)].iter();
            let hints =
                hints.filter(|event| matches!(event.what, EventKind::Hinted { whom, .. } if whom == node));
            let rest = if hints.count() as u32 > count { " Not all hints have arrived." } else { "" };
            (title, format!("Another node had kept {kept}.{rest}"))
        }
        _ => (
            format!("{who} got {writes} that it had missed."),
            "Two replicas compared hash trees to find the difference, not all their data.".into(),
        ),
    };
    Some(Headline::new(title, second))
}
