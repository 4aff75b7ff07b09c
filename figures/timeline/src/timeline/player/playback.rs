use super::{Track, marks};
use crate::{
    Shared,
    story::{Setup, Stories, Story},
    timeline::Lane,
};
use core::ops::Deref;
use quorate_model::{
    consistency::{self, Guarantee, Judged, Untested, Verdict},
    metrics::Spans,
    results::{Run, Simulation, overturned},
    scenario::{Focus, Scenario},
    trace::{Event, EventKind, Trace},
};

/// A run prepared for the player. Titles, marks and verdicts of all modes are computed once, so that seeking is cheap.
#[derive(Clone, Debug)]
pub struct Playback {
    run: Run,
    /// The topic that the example demonstrates. It survives edits, but not a change to another kind of replication.
    focus: Option<Focus>,
    is_edited: bool,
    infos: Vec<ModeInfo>,
    track: Shared<Track>,
}

/// The precomputed data of one mode.
#[derive(Clone, Debug)]
struct ModeInfo {
    title: String,
    subtitle: String,
    spans: Spans,
    judged: Judged,
}

impl Playback {
    /// Prepares a run for playback. Returns `None` if the run has no time view, or an error message if it can't be simulated.
    pub fn new(run: &Run) -> Option<Result<Self, String>> {
        let simulations = match run.simulations()?.all() {
            Ok(simulations) => simulations,
            Err(why) => return Some(Err(why.to_string())),
        };
        let titles = crate::timeline::text::titles(run.scenario());
        let judge = |scenario: &Scenario| Some(consistency::all(Simulation::new(scenario, 0).ok()?.trace()));
        let info = |(mode, (simulation, (title, subtitle))): (usize, (&Simulation, _))| {
            let Judged { verdicts, fates } = Judged::of(simulation.trace());
            let spans = Spans::with_lost(simulation.trace(), &fates.lost);
            let verdicts = overturned(verdicts, (run.scenario(), mode), &judge);
            ModeInfo { title, subtitle, spans, judged: Judged { verdicts, fates } }
        };
        let infos: Vec<ModeInfo> = simulations.iter().zip(titles).enumerate().map(info).collect();
        let each = || simulations.iter().map(Simulation::trace).zip(&infos);
        let marks =
            each().flat_map(|(trace, info)| marks::of_mode(trace, run.scenario(), &info.judged.verdicts));
        Some(Ok(Playback {
            track: Shared::new(Track::new(run.scenario(), steps(simulations), marks.collect())),
            focus: run.scenario().example_focus(),
            is_edited: run.scenario().focus().is_none(),
            run: run.clone(),
            infos,
        }))
    }

    pub const fn run(&self) -> &Run {
        &self.run
    }

    pub const fn focus(&self) -> Option<Focus> {
        self.focus
    }

    /// True unless the run is that of an example.
    pub const fn is_edited(&self) -> bool {
        self.is_edited
    }

    /// One simulation per mode.
    pub fn simulations(&self) -> &[Simulation] {
        self.run.simulations().and_then(|simulations| simulations.all().ok()).unwrap_or_default()
    }

    pub fn trace(&self, mode: usize) -> Option<&Trace> {
        self.simulations().get(mode).map(Simulation::trace)
    }

    pub fn spans(&self, mode: usize) -> Option<&Spans> {
        self.infos.get(mode).map(|info| &info.spans)
    }

    pub fn verdicts(&self, mode: usize) -> &[Verdict] {
        self.infos.get(mode).map_or(&[], |info| &info.judged.verdicts)
    }

    /// Why a mode's run didn't test a guarantee, such as "no reads". Such a guarantee must not be shown as passed.
    pub fn untested(&self, mode: usize, rule: Guarantee) -> Option<&'static str> {
        let verdict = self.verdicts(mode).iter().find(|verdict| verdict.rule == rule)?;
        verdict.untested.map(Untested::reason)
    }

    /// The title of a mode, and a short explanation.
    pub fn title(&self, mode: usize) -> (&str, &str) {
        self.infos.get(mode).map_or(("", ""), |info| (&info.title, &info.subtitle))
    }

    pub fn mode_count(&self) -> usize {
        self.infos.len()
    }

    /// The modes as lanes of the sequence diagram.
    pub fn lanes(&self) -> Vec<Lane<'_>> {
        let pairs = self.simulations().iter().zip(&self.infos);
        pairs
            .map(|(simulation, info)| Lane {
                script: self.run.scenario().experiment().script_in(simulation.trace()),
                verdicts: &info.judged.verdicts,
                ..Lane::new((info.title.clone(), info.subtitle.clone()), simulation.trace(), &info.spans)
            })
            .collect()
    }

    /// The story of each mode.
    pub fn stories(&self) -> Option<Stories> {
        let setup = |(mode, (simulation, info)): (usize, (&Simulation, &ModeInfo))| Setup {
            title: info.title.clone(),
            story: Story::of_replicas(self.run.scenario(), mode, simulation.clone(), info.judged.clone()),
        };
        Stories::new(self.simulations().iter().zip(&self.infos).enumerate().map(setup).collect(), |_| None)
    }

    pub const fn track(&self) -> &Shared<Track> {
        &self.track
    }

    /// True if a mode has too many messages to draw them all.
    pub fn is_crowded(&self) -> bool {
        const MANY: usize = 400;
        self.simulations().iter().map(|simulation| messages(simulation.trace())).sum::<usize>() > MANY
    }

    /// The guarantees that have failed by `until_ns`, each with the index of its mode.
    pub fn violations_until(&self, until_ns: u64) -> impl Iterator<Item = (usize, &Verdict)> {
        let each = self.infos.iter().enumerate();
        each.flat_map(|(mode, info)| info.judged.verdicts.iter().map(move |verdict| (mode, verdict))).filter(
            move |(_, verdict)| verdict.violation().is_some_and(|violation| violation.at_ns <= until_ns),
        )
    }
}

/// The number of messages, excluding heartbeats.
fn messages(trace: &Trace) -> usize {
    trace.messages.iter().filter(|message| !message.topic.is_heartbeat()).count()
}

/// True if the player stops at an event. It skips heartbeats and other upkeep.
fn is_step(trace: &Trace, event: &Event) -> bool {
    match event.what {
        EventKind::Sent(at) | EventKind::Arrived(at) | EventKind::Lost(at) => {
            !trace.message(at).topic.is_heartbeat()
        }
        _ => true,
    }
}

fn steps(simulations: &[Simulation]) -> Vec<u64> {
    let of = |simulation: &Simulation| -> Vec<u64> {
        let trace = simulation.trace();
        trace.events.iter().filter(|event| is_step(trace, event)).map(|event| event.at_ns).collect()
    };
    simulations.iter().flat_map(of).collect()
}

impl Deref for Playback {
    type Target = Track;

    fn deref(&self) -> &Track {
        &self.track
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        player::MarkKind,
        timeline::player::sample::{CRASH, playback},
    };
    use quorate_model::scenario::parse;

    const MS: u64 = 1_000_000;

    #[test]
    fn steps_follow_events_but_skip_heartbeats() {
        let playback = playback(CRASH);
        let steps = playback.steps();
        assert!(steps.is_sorted_by(|a, b| a < b));
        assert_eq!(playback.next_step(0), 2 * MS, "the first write, though heartbeats come at 5 ms");
        assert!(steps.contains(&(35 * MS)));
        let mut at_ns = playback.until_ns();
        let mut count = 0;
        while at_ns > 0 {
            at_ns = playback.previous_step(at_ns);
            count += 1;
        }
        assert!((steps.len()..=steps.len() + 1).contains(&count), "{count}");
        assert_eq!(playback.next_step(playback.until_ns()), playback.until_ns());
    }

    #[test]
    fn writes_crashes_leaders_and_violations_are_marked() {
        let playback = playback(CRASH);
        let texts: Vec<&str> = playback.marks().iter().map(|mark| mark.label.as_str()).collect();
        for word in ["x=1", "x=2", "x=3", "n1 crashes", "n2 leads", "x=3 is lost"] {
            assert_eq!(texts.iter().filter(|texts| **texts == word).count(), 1, "{word}: {texts:?}");
        }
        let lost =
            playback.marks().iter().find(|mark| mark.kind == MarkKind::Violation).expect("a lost write");
        assert_eq!(lost.label, "x=3 is lost");
        assert_eq!(playback.label_at(35 * MS).replace('\u{202f}', " "), "35 ms: n1 crashes");
        assert_eq!(playback.next_mark(23 * MS + 1).min(35 * MS), playback.next_mark(23 * MS + 1));
    }

    #[test]
    fn the_steps_of_the_story_are_announced() {
        let stories = playback(CRASH).stories().expect("stories");
        assert_eq!(stories.latest(35 * MS), "n1 crashes.");
        let last = stories.latest(u64::MAX);
        assert!(last.starts_with("Asynchronous: n2 becomes leader without x=3. It is lost. Semi-"), "{last}");
    }

    #[test]
    fn modes_with_the_same_ack_rule_have_different_titles() {
        let playback =
            playback("v=1&nodes=3&repl=leader&show=time&ack2=async&ship=0&ship2=12ms&do=2.put.x.1");
        assert_ne!(playback.title(0).0, playback.title(1).0);
    }

    #[test]
    fn there_is_no_playback_without_the_time_view() {
        assert!(Playback::new(&Run::new(parse("v=1&s=ring").scenario)).is_none());
    }
}
