//! Adds a run's remaining problems to its headline. A stuck mode breaks no guarantee, so without them it would look best.

use super::{Story, outage};
use crate::{
    text::{Sentence, several},
    timeline::Lane,
    view::Headline,
};
use quorate_model::{
    consistency::Untested,
    protocol::{
        leader_follower::{Rules, Stage, Store, Waits},
        leaderless::Ask,
    },
    util::distinct,
};

/// Adds each mode's worst trouble, unless the headline mentions it already.
pub(super) fn add(story: &Story<'_>, mut headline: Headline) -> Headline {
    type Trouble = fn(&Story<'_>, &Lane<'_>) -> Option<String>;
    const WORST_FIRST: [Trouble; 5] = [stranded, leaderless, unconfirmed, unanswered, unstable];
    let worst = |lane| WORST_FIRST.iter().find_map(|trouble| trouble(story, lane));
    let sentences: Vec<Option<Sentence>> =
        story.lanes.iter().map(|lane| worst(lane).map(Sentence::from)).collect();
    for sentence in sentences.iter().flatten() {
        if !headline.title.includes(sentence) && !headline.second.includes(sentence) {
            let modes = (0..sentences.len()).filter(|mode| sentences[*mode].as_ref() == Some(sentence));
            let modes: Vec<usize> = modes.collect();
            // After a sentence about one mode, a sentence without names would seem to be about the same one.
            let all = if modes.len() == sentences.len() && headline.about_mode.is_some() {
                "All setups:"
            } else {
                ""
            };
            headline = headline.then(all).then(story.in_modes(&modes, sentence.clone()));
        }
    }
    let gaps = story.lanes.iter().map(|lane| Untested::gap_in_model(lane.trace).and_then(Untested::danger));
    let (modes, dangers): (Vec<usize>, Vec<&str>) =
        (0..).zip(gaps).filter_map(|(mode, gap)| Some((mode, gap?))).unzip();
    if let Some(danger) = dangers.first() {
        headline = headline.then(story.in_modes(&modes, *danger));
    }
    // Otherwise a local read would seem to cross the ocean in Cassandra too.
    let asks_all =
        story.playback.simulations().iter().all(|simulation| simulation.mode().quorum.ask == Ask::All);
    if story.has_local_level() && asks_all {
        headline = headline.then("Here every read asks all reachable replicas. Cassandra asks fewer, and at a LOCAL level only local ones.");
    }
    headline
}

fn stranded(story: &Story<'_>, lane: &Lane<'_>) -> Option<String> {
    outage::stranded(lane, story.until_ns).filter(|_| lane.spans.lost(story.until_ns).next().is_none())
}

fn leaderless(story: &Story<'_>, lane: &Lane<'_>) -> Option<String> {
    outage::no_leader(lane, story.until_ns).filter(|_| !lane.trace.has_pipeline)
}

fn unconfirmed(story: &Story<'_>, lane: &Lane<'_>) -> Option<String> {
    let facts = lane.spans.facts(lane.trace, story.until_ns);
    let mode = story.lanes.iter().position(|other| std::ptr::eq(other, lane))?;
    let Rules { store, ack, .. } = story.playback.simulations().get(mode)?.mode().leader;
    let waits_for_disk = ack.stage != Stage::Written && !matches!(ack.waits, Waits::Nothing | Waits::Leader);
    let why = if store == Store::Memory && waits_for_disk {
        " It waits for disks, and these nodes use none."
    } else {
        ""
    };
    (story.is_over() && facts.writes > 0 && facts.acknowledged == 0)
        .then(|| format!("No write got an “ok”.{why}"))
}

/// Counts the requests that have waited longer than any successful one took.
fn unanswered(story: &Story<'_>, lane: &Lane<'_>) -> Option<String> {
    let all = story.lanes.iter().flat_map(|lane| &lane.trace.operations);
    let longest_ns = all.filter_map(|op| Some(op.done_ns()? - op.start_ns)).max().unwrap_or(0);
    let open = lane.trace.operations.iter().filter(|op| op.end_ns.is_none() && story.is_over());
    let count = open.filter(|op| op.start_ns + longest_ns < lane.trace.end_ns).count() as u32;
    (count > 0)
        .then(|| format!("{} still waiting at the end.", several(count, "request was", "requests were")))
}

/// Counts the failovers, if there were several and crashes don't explain them all.
fn unstable(story: &Story<'_>, lane: &Lane<'_>) -> Option<String> {
    let counts = distinct(story.lanes.iter().map(|lane| outage::replacements(lane, story.until_ns)));
    let count = outage::replacements(lane, story.until_ns);
    // If the modes differ, a headline about failovers gives their numbers.
    (counts.len() == 1 && count > lane.spans.off.all().len().max(1))
        .then(|| format!("In all, {} was replaced {count} times.", outage::the_leader(lane)))
}
