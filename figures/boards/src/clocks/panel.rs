//! One run of a story as steps, and the wording that all stories share.

use crate::{
    picture::Paint,
    text::{self, duration},
    view::Headline,
};
use quorate_model::{
    clocks::{MS, Timestamp, story::start_ns},
    scenario::ClockOptions,
};

pub(super) const ANN: Paint = Paint::ValueEdge(2);
pub(super) const BEN: Paint = Paint::ValueEdge(3);
pub(super) const CLEO: Paint = Paint::Ink;

/// Labels for the balance before and after Ann's payment.
pub(super) const BALANCES: [&str; 2] = ["← balance $0", "balance $100 →"];

pub(super) struct Panel {
    pub(super) title: &'static str,
    /// The steps. The first one's timestamp is drawn as a guide line through all of them.
    pub(super) steps: Vec<Step>,
    /// Labels for the timestamps to the left and to the right of the guide line.
    pub(super) sides: [&'static str; 2],
    /// `None` if the result is neither good nor bad.
    pub(super) is_good: Option<bool>,
    pub(super) verdict: String,
    pub(super) headline: Headline,
}

pub(super) struct Step {
    pub(super) title: String,
    pub(super) text: String,
    /// Replaces the text where room is short.
    pub(super) brief: Option<String>,
    pub(super) true_ns: i64,
    pub(super) timestamp: Option<(Timestamp, Paint)>,
    pub(super) bars: Vec<Bar>,
    /// True if a node stops at this step.
    pub(super) is_stop: bool,
}

pub(super) struct Bar {
    /// The start of the bar. `None` if it extends indefinitely into the past.
    pub(super) from_ns: Option<i64>,
    pub(super) to_ns: i64,
    pub(super) look: Look,
    pub(super) label: String,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Look {
    /// A range of timestamps.
    Range,
    /// A range that should contain true time, but doesn't.
    Wrong,
    Work,
    Wait,
}

impl Step {
    pub(super) fn new(true_ns: i64, title: &str, text: String) -> Self {
        Step {
            title: title.into(),
            text,
            brief: None,
            true_ns,
            timestamp: None,
            bars: Vec::new(),
            is_stop: false,
        }
    }

    pub(super) fn briefly(self, brief: impl Into<String>) -> Self {
        Step { brief: Some(brief.into()), ..self }
    }

    pub(super) fn stamped(self, timestamp: Timestamp, paint: Paint) -> Self {
        Step { timestamp: Some((timestamp, paint)), ..self }
    }

    /// Adds a bar, unless it is shorter than a microsecond.
    pub(super) fn bar(mut self, from_ns: Option<i64>, to_ns: i64, look: Look, label: &str) -> Self {
        if from_ns.is_none_or(|from_ns| to_ns - from_ns >= 1_000) {
            self.bars.push(Bar { from_ns, to_ns, look, label: label.into() });
        }
        self
    }
}

/// Writes all times of a story in the same unit, so that readers can compare them.
#[derive(Clone, Copy)]
pub(super) struct Unit(text::Unit);

impl Unit {
    pub(super) fn of(options: &ClockOptions) -> Self {
        if start_ns(options) < 10_000 * MS { Unit(text::Unit::Ms) } else { Unit(text::Unit::S) }
    }

    pub(super) fn time(self, ns: i64) -> String {
        self.0.truncated(ns.max(0) as u64)
    }

    pub(super) fn timestamp(self, timestamp: Timestamp) -> String {
        let time = self.time(timestamp.wall_ns);
        if timestamp.counter == 0 { time } else { format!("{time}, counter {}", timestamp.counter) }
    }
}

/// Formats a duration, rounded down to a microsecond. This hides the extra nanosecond at the end of each wait.
pub fn length(ns: i64) -> String {
    duration::brief(ns.max(0) as u64 / 1_000 * 1_000)
}

/// Describes a node's clock error: "n1’s clock is 3 ms ahead."
pub(super) fn error_of(node: usize, options: &ClockOptions) -> String {
    let (ns, side) = if node == 0 { (options.ahead_ns, "ahead") } else { (options.behind_ns, "behind") };
    let error = if ns == 0 { "right".into() } else { format!("{} {side}", length(ns as i64)) };
    format!("n{}’s clock is {error}.", node + 1)
}

pub(super) fn headline(title: impl Into<String>, second: impl Into<String>) -> Headline {
    Headline::new(title.into(), second.into())
}

/// The verdict on a read of Ben's balance, which began after Ann's "ok".
pub(super) fn balance_verdict(is_stale: bool) -> String {
    if is_stale { "Ben sees $0, although Ann already has her “ok”." } else { "Ben sees $100." }.into()
}
