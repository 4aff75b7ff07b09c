//! Writes a run's headline and the sentence or two below it. The headline covers the example's focus, or else the worst thing
//! that happened: a lost write, a failed guarantee or an outage. If nothing went wrong, it reports latency.

use super::{aftermath, catch_up, latency, members, outage, violation};
use crate::{
    text::lower,
    timeline::{Lane, player::Playback},
    view::Headline,
};
use quorate_model::{
    consistency::{Guarantee, Verdict},
    scenario::Focus,
    trace::{Operation, Outcome},
};

/// All guarantees, ordered by how serious a violation is, worst first.
const WORST_FIRST: [Guarantee; 15] = [
    Guarantee::AcknowledgedKept,
    Guarantee::AppliedOnce,
    Guarantee::OneWriter,
    Guarantee::SameData,
    Guarantee::ReadYourWrites,
    Guarantee::MonotonicReads,
    Guarantee::ConsistentPrefix,
    Guarantee::FreshReads,
    Guarantee::MonotonicWrites,
    Guarantee::WritesFollowReads,
    Guarantee::SeenFirst,
    Guarantee::Causal,
    Guarantee::Linearizable,
    Guarantee::Sequential,
    Guarantee::Converged,
];

/// The input for a headline: the run in all modes, up to a given time.
pub(super) struct Story<'a> {
    pub(super) playback: &'a Playback,
    pub(super) lanes: &'a [Lane<'a>],
    pub(super) until_ns: u64,
}

pub fn headline(playback: &Playback, until_ns: u64) -> Headline {
    let lanes = playback.lanes();
    let story = Story { playback, lanes: &lanes, until_ns };
    let focus = playback.focus().and_then(|focus| match focus {
        Focus::Guarantee(rule) => story.broken(rule).or_else(|| Some(story.with_worst(story.held(rule)?))),
        Focus::Availability => catch_up::stand_in(&story).or_else(|| outage::unanswered(&story)),
        Focus::Failover => outage::failover(&story).map(|headline| story.with_worst(headline)),
        Focus::Latency => Some(latency::headline(&story)),
        Focus::Lag => catch_up::lag(&story),
        Focus::Repair => catch_up::repaired(&story),
        Focus::MovedData | Focus::Balance => None,
    });
    let headline = focus
        .or_else(|| story.worst())
        .or_else(|| members::headline(&story))
        .or_else(|| outage::failover(&story))
        .or_else(|| outage::unanswered(&story))
        .or_else(|| catch_up::repaired(&story))
        .unwrap_or_else(|| latency::headline(&story));
    aftermath::add(&story, headline)
}

/// The mode to show if there is room for only one: the first that the run's final headline mentions.
pub fn headline_mode(playback: &Playback) -> usize {
    let title = headline(playback, playback.until_ns()).title;
    playback.lanes().iter().position(|lane| title.starts_with(&format!("“{}”", lane.title))).unwrap_or(0)
}

fn answered_reads(lane: &Lane<'_>) -> usize {
    lane.trace.operations.iter().filter(|op| !op.kind.is_write() && op.done_ns().is_some()).count()
}

impl Story<'_> {
    fn verdict(&self, mode: usize, rule: Guarantee) -> Option<&Verdict> {
        self.playback.verdicts(mode).iter().find(|verdict| verdict.rule == rule)
    }

    /// The verdict, if the guarantee was tested and held.
    pub(super) fn passed(&self, mode: usize, rule: Guarantee) -> Option<&Verdict> {
        let is_tested = self.playback.untested(mode, rule).is_none();
        self.verdict(mode, rule).filter(|verdict| is_tested && verdict.is_ok() == Some(true))
    }

    fn worst(&self) -> Option<Headline> {
        WORST_FIRST.iter().find_map(|rule| self.broken(*rule))
    }

    /// Adds the worst violation to a headline that is about something else, so that good news doesn't hide a failed check.
    fn with_worst(&self, Headline { title, second }: Headline) -> Headline {
        let worst = self.worst().map(|worst| format!("Note that {}", lower(&worst.title)));
        Headline { title, second: format!("{} {second}", worst.unwrap_or_default()).trim().into() }
    }

    /// The number of writes that got no “ok” in `other`, but did in `lane`.
    fn extra_failures(&self, lane: &Lane<'_>, other: &Lane<'_>) -> usize {
        let has_failed = |op: &Operation| {
            op.kind.is_write()
                && op.outcome != Outcome::Ok
                && op.end_ns.map_or(self.is_over(), |ns| ns <= self.until_ns)
        };
        let twins = lane.trace.operations.iter().zip(&other.trace.operations);
        twins.filter(|(here, there)| has_failed(there) && !has_failed(here)).count()
    }

    /// A headline about the first violation of a guarantee. It also names the modes in which the guarantee held.
    fn broken(&self, rule: Guarantee) -> Option<Headline> {
        let modes = || 0..self.lanes.len();
        let broken = modes().filter_map(|mode| {
            let verdict = self.verdict(mode, rule)?;
            let is_told = verdict.violation().is_some_and(|violation| violation.at_ns <= self.until_ns);
            is_told.then(|| (mode, violation::headline(&self.lanes[mode], verdict, self.until_ns)))
        });
        let broken: Vec<(usize, Headline)> = broken.collect();
        let (first, Headline { title, second }) = broken.first()?;
        // The same guarantee can be violated in several ways: for example, modes can lose different numbers of writes.
        let (alike, others): (Vec<_>, Vec<_>) = broken.iter().partition(|(_, other)| other.title == *title);
        let others =
            others.iter().map(|(mode, other)| format!(" {}", self.in_modes(&[*mode], other.title.clone())));
        let second = format!("{second}{}", others.collect::<String>());
        let alike: Vec<usize> = alike.iter().map(|(mode, _)| *mode).collect();
        let lane = &self.lanes[*first];
        let title = match alike.as_slice() {
            // "Asynchronous replication lost …" reads better than "Asynchronous: … was lost".
            [_] if rule == Guarantee::AcknowledgedKept && lane.title.ends_with("ynchronous") => {
                format!("{} replication lost {}.", lane.title, violation::lost_writes(lane, self.until_ns))
            }
            alike => self.in_modes(alike, title.clone()),
        };
        // Replicas that can't reach each other only agree by chance, and dropping one of two siblings is no cure.
        let is_chance = rule == Guarantee::Converged && violation::is_cut_at_end(lane.trace)
            || violation::returns_siblings(lane, rule);
        let held = modes().filter(|mode| !is_chance && self.passed(*mode, rule).is_some());
        // A mode often upholds a guarantee by not acknowledging a write. Mention that cost, or the mode would look like a free
        // fix.
        let name = |other: &Lane<'_>| {
            let facts = other.spans.facts(other.trace, self.until_ns);
            let price = match self.extra_failures(lane, other) {
                _ if facts.writes > 0 && facts.acknowledged == 0 && !self.is_over() => {
                    " (which has confirmed no write)"
                }
                0 if self.is_over() && answered_reads(other) < answered_reads(lane) => {
                    " (where a read got no answer)"
                }
                0 => "",
                _ if rule == Guarantee::FreshReads => {
                    " (where a write got no “ok”, so reads may still miss it)"
                }
                1 => " (where a write got no “ok”)",
                _ => " (where writes got no “ok”)",
            };
            format!("“{}”{price}", other.title)
        };
        let held: Vec<String> = held.map(|mode| name(&self.lanes[mode])).collect();
        let second = match held.as_slice() {
            [] => second,
            held => {
                // After "or", a price would seem to apply to both modes.
                let or = if held.iter().any(|name| name.ends_with(')')) { ", nor with " } else { " or " };
                // With monotonic reads, "this" would seem to mean an old read, and those still happen.
                let this = if rule == Guarantee::MonotonicReads {
                    "No read went back in time"
                } else {
                    "This did not happen"
                };
                format!("{second} {this} with {}.", held.join(or))
            }
        };
        let undecided =
            |mode: &usize| self.verdict(*mode, rule).is_some_and(|verdict| verdict.is_ok().is_none());
        let stuck = modes().filter(undecided).find_map(|mode| {
            let lane = &self.lanes[mode];
            Some(format!(" With “{}”, {}", lane.title, outage::no_leader(lane, self.until_ns)?))
        });
        Some(Headline { title, second: second + &stuck.unwrap_or_default() })
    }

    /// Says that a guarantee held in all modes, once the run is over.
    fn held(&self, rule: Guarantee) -> Option<Headline> {
        let held = (0..self.lanes.len()).map(|mode| self.passed(mode, rule).filter(|_| self.is_over()));
        let title = held.collect::<Option<Vec<_>>>()?.first()?.sentence.clone();
        let second = outage::failover(self).map_or_else(String::new, |failover| failover.title);
        Some(Headline { title, second })
    }

    /// True if a mode both reads and writes at a level such as `LOCAL_QUORUM`.
    pub(super) fn has_local_level(&self) -> bool {
        self.lanes.iter().any(|lane| lane.title.starts_with("LOCAL_") || lane.subtitle.starts_with("LOCAL_"))
    }

    pub(super) fn is_over(&self) -> bool {
        self.lanes.iter().all(|lane| self.until_ns >= lane.trace.end_ns)
    }

    /// Adds the names of `modes` to a sentence, unless the sentence applies to all modes.
    pub(super) fn in_modes(&self, modes: &[usize], sentence: String) -> String {
        if modes.len() == self.lanes.len() {
            return sentence;
        }
        let titles: Vec<String> = modes.iter().map(|mode| format!("“{}”", self.lanes[*mode].title)).collect();
        format!("{}: {sentence}", titles.join(" and "))
    }
}
