//! Writes a run's headline and the sentence or two below it. An example's headline covers its focus. After an edit, the worst thing
//! comes first: a lost write, a failed guarantee or an outage. If nothing went wrong, it is about the focus again, or else latency.
//!
//! Everything that this folder knows about the run comes from [`Report`]s.

mod aftermath;
mod catch_up;
mod latency;
mod members;
mod older;
mod outage;
mod violation;

pub use members::changed_members;
pub use older::headline as overturned_headline;
pub(super) use {outage::stopped, violation::overruled};

use crate::{
    causes::FactKind,
    text::Sentence,
    timeline::{player::Playback, report::Report},
    view::Headline,
};
use quorate_model::{
    consistency::{Guarantee, Verdict},
    protocol::leader_follower::Waits,
    quorum::Level,
    scenario::{Focus, Mode},
};

/// The input for a headline: the run in all modes, up to a given time.
struct Story<'a> {
    playback: &'a Playback,
    reports: &'a [Report<'a>],
    until_ns: u64,
}

pub fn headline(playback: &Playback, until_ns: u64) -> Headline {
    let lanes = playback.lanes();
    let reports: Vec<Report<'_>> = lanes.iter().map(|lane| Report::new(lane, until_ns)).collect();
    let story = Story { playback, reports: &reports, until_ns };
    let of_focus = |focus| match focus {
        Focus::Guarantee(rule) => story.broken(rule).or_else(|| Some(story.with_worst(story.held(rule)?))),
        Focus::Availability => catch_up::stand_in(&story).or_else(|| outage::unanswered(&story)),
        Focus::Failover => outage::failover(&story).map(|headline| story.with_worst(headline)),
        Focus::Latency => Some(latency::headline(&story)),
        Focus::Lag => catch_up::lag(&story),
        Focus::Repair => catch_up::repaired(&story),
        Focus::MovedData | Focus::Balance => None,
    };
    let focus = || playback.focus().and_then(of_focus);
    let headline = (!playback.is_edited())
        .then(focus)
        .flatten()
        .or_else(|| story.worst())
        .or_else(|| story.overturned())
        .or_else(|| members::headline(&story))
        .or_else(|| outage::failover(&story))
        .or_else(|| outage::unanswered(&story))
        .or_else(focus)
        .or_else(|| catch_up::repaired(&story))
        .unwrap_or_else(|| latency::headline(&story));
    let headline = aftermath::add(&story, headline);
    let about_ns =
        headline.about_ns.or_else(|| reports.get(headline.about_mode.unwrap_or(0))?.last_news_ns());
    Headline { about_ns, ..headline }
}

impl Story<'_> {
    fn verdict(&self, mode: usize, rule: Guarantee) -> Option<&Verdict> {
        self.playback.verdicts(mode).iter().find(|verdict| verdict.rule == rule)
    }

    /// The verdict, if the guarantee was tested and held.
    fn passed(&self, mode: usize, rule: Guarantee) -> Option<&Verdict> {
        let is_tested = self.playback.untested(mode, rule).is_none();
        self.verdict(mode, rule).filter(|verdict| is_tested && verdict.is_ok() == Some(true))
    }

    fn worst(&self) -> Option<Headline> {
        FactKind::GUARANTEES.iter().find_map(|rule| self.broken(*rule))
    }

    /// Says what the corrected simulation breaks, if the run has an older behaviour.
    fn overturned(&self) -> Option<Headline> {
        (0..self.reports.len())
            .find_map(|mode| Some(self.about(&[mode], older::headline(self.playback.verdicts(mode))?)))
    }

    /// Adds the worst violation to a headline that is about something else, so that good news doesn't hide a failed check.
    fn with_worst(&self, headline: Headline) -> Headline {
        let worst = self.worst().map(|worst| Sentence::from("Note that").then(worst.title.lowered()));
        Headline { second: worst.unwrap_or_default().then(headline.second), ..headline }
    }

    /// A headline about the first violation of a guarantee. It also names the modes in which the guarantee held.
    fn broken(&self, rule: Guarantee) -> Option<Headline> {
        let modes = || 0..self.reports.len();
        let broken = modes().filter_map(|mode| {
            let verdict = self.verdict(mode, rule)?;
            let is_told = verdict.violation().is_some_and(|violation| violation.at_ns <= self.until_ns);
            let about_ns = verdict.violation().map(|violation| violation.at_ns);
            is_told
                .then(|| (mode, Headline { about_ns, ..violation::headline(&self.reports[mode], verdict) }))
        });
        let broken: Vec<(usize, Headline)> = broken.collect();
        let (first, headline) = broken.first()?;
        // The same guarantee can be violated in several ways: for example, modes can lose different numbers of writes.
        let (alike, others): (Vec<_>, Vec<_>) =
            broken.iter().partition(|(_, other)| other.title == headline.title);
        let others = others.iter().map(|(mode, other)| self.in_modes(&[*mode], other.title.clone()));
        let headline = others.fold(headline.clone(), Headline::then);
        let alike: Vec<usize> = alike.iter().map(|(mode, _)| *mode).collect();
        let report = &self.reports[*first];
        let headline = match alike.as_slice() {
            // "Asynchronous replication lost …" reads better than "Asynchronous: … was lost".
            [mode] if rule == Guarantee::AcknowledgedKept && self.is_named_after_synchrony(*mode) => {
                let title = format!(
                    "{} replication lost {}.",
                    report.title(),
                    violation::lost_writes(report.lost_writes())
                );
                Headline { title: title.into(), ..headline }
            }
            alike => self.about(alike, headline),
        };
        // Replicas that can't reach each other only agree by chance, and dropping one of two siblings is no cure.
        let is_chance =
            rule == Guarantee::Converged && report.is_cut_at_end() || report.returns_siblings(rule);
        let held = modes().filter(|mode| !is_chance && self.passed(*mode, rule).is_some());
        // A mode often upholds a guarantee by not acknowledging a write. Mention that cost, or the mode would look like a free
        // fix.
        let name = |other: &Report<'_>| {
            let facts = other.counts();
            let price = match other.failures_beyond(report) {
                _ if facts.writes > 0 && facts.acknowledged == 0 && !self.is_over() => {
                    " (which has confirmed no write)"
                }
                0 if self.is_over() && other.answered_reads() < report.answered_reads() => {
                    " (where a read got no answer)"
                }
                0 => "",
                _ if rule == Guarantee::FreshReads => {
                    " (where a write got no “ok”, so reads may still miss it)"
                }
                1 => " (where a write got no “ok”)",
                _ => " (where writes got no “ok”)",
            };
            (format!("“{}”{price}", other.title()), !price.is_empty())
        };
        let (held, has_price): (Vec<String>, Vec<bool>) = held.map(|mode| name(&self.reports[mode])).unzip();
        let headline = match held.as_slice() {
            [] => headline,
            held => {
                // After "or", a price would seem to apply to both modes.
                let or = if has_price.contains(&true) { ", nor with " } else { " or " };
                // With monotonic reads, "this" would seem to mean an old read, and those still happen.
                let this = if rule == Guarantee::MonotonicReads {
                    "No read went back in time"
                } else {
                    "This did not happen"
                };
                headline.then(format!("{this} with {}.", held.join(or)))
            }
        };
        let undecided =
            |mode: &usize| self.verdict(*mode, rule).is_some_and(|verdict| verdict.is_ok().is_none());
        let stuck = modes().filter(undecided).find_map(|mode| {
            let report = &self.reports[mode];
            Some(with_mode(report, outage::unled(&report.unled()?)))
        });
        Some(headline.then(stuck.unwrap_or_default()))
    }

    /// True if a mode's title is just "Asynchronous", "Semi-synchronous" or "Synchronous".
    fn is_named_after_synchrony(&self, mode: usize) -> bool {
        self.playback.simulations().get(mode).is_some_and(|simulation| {
            let ack = simulation.mode().leader.ack;
            matches!(ack.waits, Waits::Leader | Waits::Any(1) | Waits::All)
                && self.reports[mode].title() == super::mode(ack).0
        })
    }

    /// Says that a guarantee held in all modes, once the run is over.
    fn held(&self, rule: Guarantee) -> Option<Headline> {
        let held = (0..self.reports.len()).map(|mode| self.passed(mode, rule).filter(|_| self.is_over()));
        let title = held.collect::<Option<Vec<_>>>()?.first()?.sentence.clone();
        let second = outage::failover(self).unwrap_or_default().title;
        Some(Headline { title: title.into(), second, ..Headline::default() })
    }

    /// True if the reader has set a mode to both read and write at a level such as `LOCAL_QUORUM`.
    fn has_local_level(&self) -> bool {
        let scenario = self.playback.run().scenario();
        let is_local = |mode: &Mode| {
            let [read, write] = mode.levels();
            mode.system.is_none()
                && read == write
                && matches!(read, Some(Level::LocalOne(_) | Level::LocalQuorum(_)))
        };
        !scenario.experiment().traits().has_leader && scenario.modes().iter().any(is_local)
    }

    fn is_over(&self) -> bool {
        self.reports.iter().all(Report::is_over)
    }

    /// Adds the names of `modes` to a sentence, unless the sentence applies to all modes.
    fn in_modes(&self, modes: &[usize], sentence: impl Into<Sentence>) -> Sentence {
        if modes.len() == self.reports.len() {
            return sentence.into();
        }
        let titles: Vec<String> =
            modes.iter().map(|mode| format!("“{}”", self.reports[*mode].title())).collect();
        Sentence::from(titles.join(" and ") + ":").then(sentence)
    }

    /// Adds the names of `modes` to a headline, unless it applies to all modes.
    fn about(&self, modes: &[usize], headline: Headline) -> Headline {
        let about_mode = modes.first().copied().filter(|_| modes.len() < self.reports.len());
        Headline { title: self.in_modes(modes, headline.title), about_mode, ..headline }
    }
}

/// "With “Synchronous”, n2 became the leader."
fn with_mode(report: &Report<'_>, sentence: String) -> Sentence {
    Sentence::from(format!("With “{}”,", report.title())).then(sentence)
}
