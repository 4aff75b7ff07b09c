//! The context menus for nodes, messages and other parts of a run, and the menus that add a fault.

use super::{
    Playback,
    choices::{client_choices, crash_choices, cut_choices, delay_choices, node_choices},
    event_ns, member_choices,
    message::message_choices,
};
use crate::{
    timeline::text::{IN_ALL_MODES, actor, go_to, happens_at, node_state, note, operation, operation_name},
    view::Choice,
};
use quorate_model::trace::{Actor, ActorAt, MessageAt, Moment, OpAt};

/// The actor, message or operation that the menu belongs to. In each variant, the first number identifies the mode.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Subject {
    Actor(usize, ActorAt),
    Message(usize, MessageAt),
    Operation(usize, OpAt),
    Crash,
    Delay,
    Cut,
}

impl Subject {
    /// The events that a reader can add to a run.
    pub const EVENTS: [Subject; 3] = [Subject::Crash, Subject::Delay, Subject::Cut];
}

pub struct Menu {
    pub title: String,
    pub facts: Vec<String>,
    pub choices: Vec<Choice>,
}

impl Menu {
    /// Builds the menu for `subject` at the player's current time, `at_ns`. `None` if `subject` doesn't exist in this run.
    pub fn new(playback: &Playback, at_ns: u64, subject: Subject) -> Option<Menu> {
        let at_ns = event_ns(at_ns, playback.until_ns());
        let moment = |mode| Some(Moment::new(playback.trace(mode)?, at_ns));
        let fault =
            |title: &str, choices| Menu { title: title.into(), facts: vec![happens_at(at_ns)], choices };
        Some(match subject {
            Subject::Crash => fault("Crash a node", crash_choices(playback, &moment(0)?, at_ns)),
            Subject::Delay => fault("Slow down a node or a link", delay_choices(playback, at_ns)),
            Subject::Cut => fault("Cut a connection", cut_choices(playback, at_ns)),
            Subject::Actor(mode, at) => of_actor(playback, &moment(mode)?, (mode, at))?,
            Subject::Message(mode, at) => of_message(playback, (mode, at))?,
            Subject::Operation(mode, at) => of_operation(playback, (mode, at))?,
        })
    }
}

fn of_actor(playback: &Playback, moment: &Moment, (mode, at): (usize, ActorAt)) -> Option<Menu> {
    let trace = playback.trace(mode)?;
    let choices = match trace.actor(at) {
        Actor::Node(id) => {
            let mut choices = node_choices(playback, moment, id);
            choices.extend(member_choices(playback.run().scenario(), id, moment.at_ns()));
            choices
        }
        Actor::Client(id) => client_choices(playback, moment.at_ns(), id),
        Actor::Monitor => Vec::new(),
    };
    let when = happens_at(moment.at_ns());
    let facts = vec![format!("{}.", node_state(trace, moment, at)), when];
    Some(Menu { title: actor(trace, at), facts, choices })
}

fn of_message(playback: &Playback, (mode, at): (usize, MessageAt)) -> Option<Menu> {
    let trace = playback.trace(mode)?;
    let note = note(trace, playback.spans(mode)?, at);
    let way = format!("Sent {}, received {}, took {}.", note.sent, note.received, note.took);
    let all = (playback.mode_count() > 1).then(|| IN_ALL_MODES.to_string());
    let facts = [way, note.why].into_iter().chain(all).collect();
    Some(Menu { title: note.title, facts, choices: message_choices(trace, at) })
}

fn of_operation(playback: &Playback, (mode, at): (usize, OpAt)) -> Option<Menu> {
    let (trace, spans) = (playback.trace(mode)?, playback.spans(mode)?);
    let request = trace.operations.get(at.at())?;
    let ends = [Some(request.start_ns), request.end_ns].into_iter().flatten();
    Some(Menu {
        title: operation_name(trace, at),
        facts: vec![format!("{}.", operation(trace, spans, at))],
        choices: ends.map(|ns| Choice::go_to(go_to(ns), ns)).collect(),
    })
}
