//! A protocol's additions to the sequence diagram. Everything that a trace records is drawn without it. Raft's terms and the
//! conflicts of several leaders are not in a trace, so their views implement [`Protocol`].

use super::{
    Lane,
    cluster::{self, Card},
    editor::Ruler,
    player::member_choices,
};
use crate::{picture::Paint, target::Target, view::Choice};
use quorate_model::{
    scenario::Scenario,
    trace::{Actor, ActorAt, MessageAt, Moment, OpAt},
};

pub trait Protocol {
    /// The card of a node at an instant.
    fn card(&self, lane: &Lane<'_>, moment: &Moment, node: ActorAt) -> Card {
        cluster::of_trace(lane, moment, node)
    }

    /// The colour of a write, wherever it appears.
    fn hue(&self, lane: &Lane<'_>, op: OpAt) -> Paint {
        Paint::of_write(lane.trace, op)
    }

    /// False for messages that only clutter the diagram. They still travel in the cluster, as dots.
    fn shows(&self, _message: MessageAt) -> bool {
        true
    }

    fn overlay(&self) -> &Overlay {
        &NO_OVERLAY
    }

    /// The number of an actor's data centre, if each has a leader and clients of its own.
    fn home(&self, _actor: ActorAt) -> Option<usize> {
        None
    }

    /// True if the overlay labels leaders itself.
    fn names_leaders(&self) -> bool {
        false
    }

    /// The choices in a node's menu besides requests, crashes and cuts.
    fn choices(&self, scenario: &Scenario, lane: &Lane<'_>, node: ActorAt, at_ns: u64) -> Vec<Choice> {
        match lane.trace.actor(node) {
            Actor::Node(id) => member_choices(scenario, id, at_ns),
            Actor::Client(_) | Actor::Monitor => Vec::new(),
        }
    }

    /// The menu of a node's data centre, if it has more than crashes and cuts.
    fn site(&self, _node: ActorAt, _at_ns: u64) -> Target {
        Target::default()
    }

    /// The menu and the drag of one of the overlay's knobs.
    fn knob(&self, _index: usize, _ruler: Ruler) -> Option<Target> {
        None
    }
}

/// One leader, or none: the trace says it all.
pub(super) struct Plain;

impl Protocol for Plain {}

/// The marks that a protocol adds to a whole run.
#[derive(Clone, Debug, Default)]
pub struct Overlay {
    /// The most important come first, because they get the best places.
    pub notes: Vec<Note>,
    pub stripes: Vec<Stripe>,
    pub knobs: Vec<Knob>,
}

pub static NO_OVERLAY: Overlay = Overlay { notes: Vec::new(), stripes: Vec::new(), knobs: Vec::new() };

/// A symbol or a label on a lifeline.
#[derive(Clone, Debug)]
pub struct Note {
    pub actor: ActorAt,
    pub at_ns: u64,
    pub symbol: Option<Symbol>,
    /// Alternative texts, the best first. Each may have several lines.
    pub wordings: Vec<String>,
    pub tone: Tone,
}

impl Note {
    pub fn new(actor: ActorAt, at_ns: u64, tone: Tone, wordings: &[&str]) -> Self {
        Note {
            actor,
            at_ns,
            symbol: None,
            wordings: wordings.iter().map(|text| (*text).into()).collect(),
            tone,
        }
    }

    #[must_use]
    pub fn with(self, symbol: Symbol) -> Self {
        Note { symbol: Some(symbol), ..self }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Symbol {
    Candidate,
    PreCandidate,
    Committed,
    LeaseEnd,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    Bad,
    Strong,
    Plain,
    /// Left out if it would cover a message.
    Soft,
}

/// A thin bar to the right of a lifeline.
#[derive(Clone, Copy, Debug)]
pub struct Stripe {
    pub actor: ActorAt,
    pub from_ns: u64,
    pub to_ns: u64,
    /// The colour of the value that the node has. `None` is a timer, and hollow.
    pub paint: Option<Paint>,
}

/// A place that readers can drag.
#[derive(Clone, Debug)]
pub struct Knob {
    pub actor: ActorAt,
    pub at_ns: u64,
    /// True at the end of a stripe, false around a mark on the lifeline.
    pub is_on_stripe: bool,
    pub label: String,
}
