use super::{Axis, Protocol};
use crate::{challenge::Budget, story::evidence::Evidence};
use quorate_model::{
    consistency::{Guarantee, Untested, Verdict},
    metrics::Spans,
    scenario::{Alternative, ScriptLine},
    trace::{EventKind, Trace},
};
use std::borrow::Cow;

/// The run of one mode, drawn as a column of the sequence diagram.
#[derive(Clone)]
pub struct Lane<'a> {
    /// For example "Asynchronous".
    pub title: String,
    /// For example "waits for no follower".
    pub subtitle: String,
    pub trace: &'a Trace,
    /// The intervals derived from `trace`, such as when each node was leader.
    pub spans: &'a Spans,
    /// The lines to draw as pills, with nodes in place of roles. Without them, events get plain labels.
    pub script: Cow<'a, [ScriptLine]>,
    pub protocol: &'a dyn Protocol,
    /// May be empty. They know more than the trace if the run has an older behaviour.
    pub verdicts: &'a [Verdict],
    /// How this lane differs, if it is the second run of a "What if".
    pub alternative: Option<&'a Alternative>,
}

impl<'a> Lane<'a> {
    /// A lane that shows nothing but its trace.
    pub fn new((title, subtitle): (String, String), trace: &'a Trace, spans: &'a Spans) -> Self {
        Lane {
            title,
            subtitle,
            trace,
            spans,
            script: Cow::Borrowed(&[]),
            protocol: &super::protocol::Plain,
            verdicts: &[],
            alternative: None,
        }
    }

    pub const fn evidence(&self) -> Evidence<'a> {
        Evidence { trace: self.trace, spans: self.spans }
    }

    /// True if the real system could break this guarantee, whatever the trace shows.
    pub fn doubts(&self, rule: Guarantee) -> bool {
        let is_overturned = |it: &Verdict| (it.rule, it.untested) == (rule, Some(Untested::OlderBehaviour));
        Untested::gap_in_model(self.trace).is_some() || self.verdicts.iter().any(is_overturned)
    }
}

/// True if setups differ in whether a crash loses a write. Disks only matter for that when the power fails.
pub fn compares_losses(lanes: &[Lane<'_>]) -> bool {
    let loses = |lane: &Lane<'_>| lane.spans.exposed.all().iter().any(|span| span.value.lost_ns.is_some());
    let needs_disks =
        |lane: &Lane<'_>| lane.trace.events.iter().any(|event| event.what == EventKind::Crashed);
    lanes.iter().any(loses) && !lanes.iter().all(loses) && !lanes.iter().any(needs_disks)
}

/// The time window that is shown.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct View {
    pub from_ns: u64,
    pub to_ns: u64,
    pub height: Height,
}

/// A height in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Height {
    /// The length of the time axis. The cluster comes on top of it.
    Axis(f64),
    /// The height of the whole picture.
    Whole(f64),
}

/// The heading of a lane.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Heading {
    None,
    /// The title, the verdict and one number.
    Short,
    /// The title, its explanation and all statistics.
    #[default]
    Full,
}

#[derive(Clone, Debug, Default, PartialEq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a choice of its own")]
pub struct Options {
    /// The current time in nanoseconds. Nothing after it is drawn. `None` is the end of the view.
    pub now_ns: Option<u64>,
    /// The time of the event that the headline is about. It is marked, and never folded away.
    pub about_ns: Option<u64>,
    /// Gives every step the same height.
    pub is_flat: bool,
    /// Shows heartbeats and the monitor.
    pub has_upkeep: bool,
    /// Omits the epoch from labels such as "n2 leads".
    pub hides_epochs: bool,
    /// Leaves out the marks that the loss of a write doesn't need: disks, risks that passed, and the catch-up after a failover.
    pub is_spare: bool,
    /// Adds a legend below the diagram.
    pub has_legend: bool,
    pub heading: Heading,
    /// Outlines what readers can drag, and adds buttons.
    pub is_editable: bool,
    /// The faults of a challenge's player. Only they can be dragged, and their time is shaded and never folded.
    pub budget: Option<Budget>,
    /// Makes the axis a slider.
    pub has_slider: bool,
    /// The number of the first lane, for a diagram that shows one mode of several.
    pub first_lane: u8,
    /// An axis to use again, so that the picture holds still during a drag.
    pub axis: Option<Axis>,
}

impl Options {
    pub(super) fn can_drag(&self, line: &ScriptLine) -> bool {
        self.is_editable && self.budget.as_ref().is_none_or(|budget| budget.covers(line))
    }
}
