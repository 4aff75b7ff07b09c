//! Possible causes. The index of a line counts the lines of the released script.

use alloc::{string::String, vec::Vec};
use quorate_causes::causes;
use quorate_model::{
    released::{Edit, ScriptLine, retired_edit, retired_index, retired_line, working_line},
    scenario::{Cure, Scenario},
    sim::Peer,
    util::{NodeId, Unit},
};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suspect {
    pub kind: SuspectKind,
    /// True if the example doesn't have it.
    pub is_readers: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SuspectKind {
    /// A line of the script, with its index.
    Line(usize, ScriptLine),
    /// A link with a latency of its own.
    Link(Peer, Peer),
    /// A clock that is off from the start.
    Skew(Peer),
    Drift(NodeId),
    /// A disk with a latency of its own.
    Disk(NodeId),
    /// Something that is off from the start.
    Down(Unit),
    /// A setting that is a fault, with its harmless value.
    Fault(&'static str, &'static str),
    /// A setting that differs from the example: its key with the lane's suffix, and the example's value.
    Setting(String, String),
    /// The extra traffic of a hot spot.
    Surge,
    /// Clients that send a failed request again.
    Retries,
    /// A cure for a hot spot, with its index and its time.
    Cure(usize, u64, Cure),
}

impl Suspect {
    /// `None` for an event that the released script lacks, and for a line of a plot.
    pub(super) fn of(suspect: causes::Suspect, scenario: &Scenario) -> Option<Self> {
        use causes::SuspectKind as Working;
        let kind = match suspect.kind {
            Working::Line(at, line) => {
                SuspectKind::Line(retired_index(scenario.experiment(), at), retired_line(&line)?)
            }
            Working::Link(one, other) => SuspectKind::Link(one, other),
            Working::Skew(peer) => SuspectKind::Skew(peer),
            Working::Drift(node) => SuspectKind::Drift(node),
            Working::Disk(node) => SuspectKind::Disk(node),
            Working::Down(unit) => SuspectKind::Down(unit),
            Working::Fault(key, harmless) => SuspectKind::Fault(key, harmless),
            Working::Setting(key, value) => SuspectKind::Setting(key, value),
            Working::Surge => SuspectKind::Surge,
            Working::Retries => SuspectKind::Retries,
            Working::Cure(at, at_ns, cure) => SuspectKind::Cure(at, at_ns, cure),
            Working::Plot(..) => return None,
        };
        Some(Suspect { kind, is_readers: suspect.is_readers })
    }

    /// The index of a line stays as it is.
    fn to_working(&self) -> causes::Suspect {
        use causes::SuspectKind as Working;
        let kind = match self.kind.clone() {
            SuspectKind::Line(at, line) => Working::Line(at, working_line(&line)),
            SuspectKind::Link(one, other) => Working::Link(one, other),
            SuspectKind::Skew(peer) => Working::Skew(peer),
            SuspectKind::Drift(node) => Working::Drift(node),
            SuspectKind::Disk(node) => Working::Disk(node),
            SuspectKind::Down(unit) => Working::Down(unit),
            SuspectKind::Fault(key, harmless) => Working::Fault(key, harmless),
            SuspectKind::Setting(key, value) => Working::Setting(key, value),
            SuspectKind::Surge => Working::Surge,
            SuspectKind::Retries => Working::Retries,
            SuspectKind::Cure(at, at_ns, cure) => Working::Cure(at, at_ns, cure),
        };
        causes::Suspect { kind, is_readers: self.is_readers }
    }

    /// False for restarts, repairs and cures. They can prevent something, but we never blame them.
    pub fn can_be_blamed(&self) -> bool {
        self.to_working().can_be_blamed()
    }

    /// False for settings, which belong to the rules.
    pub fn is_fault(&self) -> bool {
        self.to_working().is_fault()
    }

    /// When it happens. 0 for what is there from the start.
    pub const fn at_ns(&self) -> u64 {
        match self.kind {
            SuspectKind::Line(_, ScriptLine { at_ns, .. }) | SuspectKind::Cure(_, at_ns, _) => at_ns,
            _ => 0,
        }
    }

    /// The edits that take these suspects out of a lane.
    pub fn removal(suspects: &[Suspect], scenario: &Scenario, lane: usize) -> Vec<Edit> {
        let suspects: Vec<_> = suspects.iter().map(Suspect::to_working).collect();
        causes::Suspect::removal(&suspects, scenario, lane).into_iter().filter_map(retired_edit).collect()
    }
}
