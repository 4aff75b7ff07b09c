//! Adds a run's remaining problems to its headline. A stuck mode breaks no guarantee, so without them it would look best.

use super::{Story, outage};
use crate::{
    text::{Sentence, several},
    timeline::report::Report,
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
    type Trouble = fn(&Story<'_>, usize) -> Option<String>;
    const WORST_FIRST: [Trouble; 5] = [stranded, leaderless, unconfirmed, unanswered, unstable];
    let worst = |mode| WORST_FIRST.iter().find_map(|trouble| trouble(story, mode));
    let sentences: Vec<Option<Sentence>> =
        (0..story.reports.len()).map(|mode| worst(mode).map(Sentence::from)).collect();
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
    let gaps = story.reports.iter().map(|report| report.gap_in_model().and_then(Untested::danger));
    let (modes, dangers): (Vec<usize>, Vec<&str>) =
        (0..).zip(gaps).filter_map(|(mode, gap)| Some((mode, gap?))).unzip();
    if let Some(danger) = dangers.first() {
        headline = headline.then(story.in_modes(&modes, *danger));
    }
    if let Some(older) = story.overturned().filter(|older| older.title != headline.title) {
        headline = headline.then(older.title).then(older.second);
    }
    // Otherwise a local read would seem to cross the ocean in Cassandra too.
    let asks_all =
        story.playback.simulations().iter().all(|simulation| simulation.mode().quorum.ask == Ask::All);
    if story.has_local_level() && asks_all {
        headline = headline.then("Here every read asks all reachable replicas. Cassandra asks fewer, and at a LOCAL level only local ones.");
    }
    headline
}

fn stranded(story: &Story<'_>, mode: usize) -> Option<String> {
    outage::stranded(&story.reports[mode]).filter(|_| story.reports[mode].lost_writes() == 0)
}

fn leaderless(story: &Story<'_>, mode: usize) -> Option<String> {
    let report = &story.reports[mode];
    report.unled().filter(|_| !report.has_pipeline()).as_ref().map(outage::unled)
}

fn unconfirmed(story: &Story<'_>, mode: usize) -> Option<String> {
    let facts = story.reports[mode].counts();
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
fn unanswered(story: &Story<'_>, mode: usize) -> Option<String> {
    let count = story.reports[mode].left_waiting(story.reports.iter().map(Report::slowest_ns).max()?) as u32;
    (count > 0 && story.is_over())
        .then(|| format!("{} still waiting at the end.", several(count, "request was", "requests were")))
}

/// Counts the failovers, if there were several and more than nodes went down.
fn unstable(story: &Story<'_>, mode: usize) -> Option<String> {
    let (report, counts) = (&story.reports[mode], distinct(story.reports.iter().map(Report::replacements)));
    // If the modes differ, a headline about failovers gives their numbers.
    let [count] = counts[..] else { return None };
    (count > report.stops().max(1))
        .then(|| format!("In all, {} was replaced {count} times.", outage::the_leader(report)))
}
