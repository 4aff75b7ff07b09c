//! Works out the instant to show in each animation frame.

use crate::browser;
use quorate_figures::{
    Shared,
    player::{MarkKind, Track, elapsed_share, step_ms},
};
use yew::Callback;

/// The time in nanoseconds that comes after a time, when a share of the whole playback has passed.
pub(crate) type Pace = Callback<(u64, f64), u64>;

/// How long playback rests at a fault, in milliseconds at normal speed.
const REST_MS: f64 = 700.0;
/// It rests at only this many, or a run full of faults would never end.
const MAX_RESTS: usize = 4;

pub(super) struct Animation {
    track: Shared<Track>,
    eighths: u32,
    /// If true, playback jumps from step to step.
    prefers_reduced_motion: bool,
    /// Milliseconds since the current step appeared, or since the rest began.
    waited_ms: f64,
    is_resting: bool,
}

impl Animation {
    pub(super) fn new(track: Shared<Track>, eighths: u32) -> Self {
        Self {
            track,
            eighths,
            prefers_reduced_motion: browser::prefers_reduced_motion(),
            waited_ms: 0.0,
            is_resting: false,
        }
    }

    /// Advances playback by one frame of `ms` milliseconds. Returns the new time in nanoseconds, or `None` if it is unchanged.
    /// Without a pace, time passes evenly and never rests.
    pub(super) fn frame(&mut self, at_ns: u64, ms: f64, pace: Option<&Pace>) -> Option<u64> {
        let until_ns = self.track.until_ns();
        if self.prefers_reduced_motion || self.track.has_stages {
            // Each stage changes the whole picture, so show it for three times as long as a normal step.
            let wait_ms = step_ms(self.eighths) * if self.track.has_stages { 3.0 } else { 1.0 };
            return self.has_waited(ms, wait_ms).then(|| self.track.next_step(at_ns));
        }
        if self.is_resting && !self.has_waited(ms, REST_MS * 8.0 / f64::from(self.eighths)) {
            return None;
        }
        let share = elapsed_share(self.eighths, ms);
        let Some(pace) = pace else {
            return Some((at_ns + ((share * until_ns as f64) as u64).max(1)).min(until_ns));
        };
        let to_ns = pace.emit((at_ns, share)).min(until_ns);
        let faults = self
            .track
            .marks()
            .iter()
            .filter(|mark| matches!(mark.kind, MarkKind::Fault | MarkKind::Role))
            .take(MAX_RESTS);
        let rest_ns = faults.map(|mark| mark.at_ns).find(|ns| (at_ns + 1..=to_ns).contains(ns));
        self.is_resting = rest_ns.is_some();
        Some(rest_ns.unwrap_or(to_ns))
    }

    fn has_waited(&mut self, ms: f64, wait_ms: f64) -> bool {
        self.waited_ms += ms;
        let is_over = self.waited_ms >= wait_ms;
        if is_over {
            self.waited_ms = 0.0;
        }
        is_over
    }
}
