//! The words for nodes, clients and requests. No name is ever shortened: a long list becomes a count.

use quorate_kit::text::joined;
use quorate_model::trace::{Actor, ActorAt, OpAt, OpKind, TextAt};
use quorate_story::Story;

/// A list with more characters is counted instead.
const LIST_CHARS: usize = 30;

#[derive(Clone, Copy)]
pub(crate) struct Names<'a>(pub(crate) &'a Story);

impl Names<'_> {
    pub(crate) fn actor(self, at: ActorAt) -> String {
        let trace = self.0.trace();
        let clients = trace.actors.iter().filter(|actor| matches!(actor, Actor::Client(_))).count();
        let actor = trace.actor(at);
        let is_anonymous =
            matches!(actor, Actor::Client(_)) && clients == 1 && trace.names.get(actor).is_none();
        if is_anonymous { "The client".into() } else { trace.name(at) }
    }

    /// `None` if the list is too long to read.
    pub(crate) fn list(self, nodes: &[ActorAt]) -> Option<String> {
        let list = joined(&nodes.iter().map(|node| self.actor(*node)).collect::<Vec<_>>());
        (nodes.len() == 1 || (matches!(nodes.len(), 2 | 3) && list.chars().count() <= LIST_CHARS))
            .then_some(list)
    }

    pub(crate) fn nodes(self, nodes: &[ActorAt]) -> String {
        self.list(nodes).unwrap_or_else(|| match nodes.len() {
            0 => "no node".into(),
            count if count == self.0.nodes().count() => format!("all {count} nodes"),
            count => format!("{count} nodes"),
        })
    }

    /// Nodes in a sentence that has already named some.
    pub(crate) fn others(self, nodes: &[ActorAt]) -> String {
        self.list(nodes).unwrap_or_else(|| format!("{} other nodes", nodes.len()))
    }

    /// The nodes with a verb, which has its singular and its plural.
    pub(crate) fn doing(self, nodes: &[ActorAt], [one, many]: [&str; 2]) -> String {
        let subject = self.nodes(nodes);
        let subject = subject
            .strip_prefix("all ")
            .filter(|_| nodes.len() > 1)
            .map_or(subject.clone(), |rest| format!("All {rest}"));
        format!("{subject} {}", if nodes.len() == 1 { one } else { many })
    }

    pub(crate) fn client(self, op: OpAt) -> String {
        self.actor(self.0.trace().operation(op).client)
    }

    pub(crate) fn key(self, op: OpAt) -> String {
        let trace = self.0.trace();
        trace.texts.get(trace.operation(op).key).into()
    }

    pub(crate) fn text(self, value: Option<TextAt>) -> String {
        value.map_or("nothing", |value| self.0.trace().texts.get(value)).into()
    }

    /// The value that a write leaves behind.
    pub(crate) fn value(self, write: OpAt) -> String {
        let op = self.0.trace().operation(write);
        match (op.kind, op.value) {
            (OpKind::Delete, _) => "deleted".into(),
            (OpKind::Increment, None) => "+1".into(),
            (_, value) => self.text(value),
        }
    }

    /// A request as a noun: "x=1".
    pub(crate) fn request(self, op: OpAt) -> String {
        match self.0.trace().operation(op).kind {
            OpKind::Put | OpKind::Cas => format!("{}={}", self.key(op), self.value(op)),
            OpKind::Insert => format!("the row {}", self.value(op)),
            OpKind::Get => format!("the read of {}", self.key(op)),
            OpKind::Delete => format!("the deletion of {}", self.key(op)),
            OpKind::Increment => format!("the increment of {}", self.key(op)),
        }
    }

    /// Like [`request`](Self::request), at the start of a sentence. A key keeps its spelling.
    pub(crate) fn subject(self, op: OpAt) -> String {
        let words = self.request(op);
        if matches!(self.0.trace().operation(op).kind, OpKind::Put | OpKind::Cas) {
            words
        } else {
            words.replacen('t', "T", 1)
        }
    }

    /// "Ann writes x=1".
    pub(crate) fn asks(self, op: OpAt) -> String {
        let action = match self.0.trace().operation(op).kind {
            OpKind::Put | OpKind::Cas => format!("writes {}", self.request(op)),
            OpKind::Insert => format!("inserts {}", self.value(op)),
            OpKind::Get => format!("reads {}", self.key(op)),
            OpKind::Delete => format!("deletes {}", self.key(op)),
            OpKind::Increment => format!("increments {}", self.key(op)),
        };
        format!("{} {action}", self.client(op))
    }

    /// " for apple", if other keys have other leaders.
    pub(crate) fn group(self) -> String {
        let key = self.0.key.filter(|_| self.0.trace().groups.len() > 1);
        key.map(|key| format!(" for {}", self.text(Some(key)))).unwrap_or_default()
    }

    /// The system's own word, such as "primary".
    pub(crate) fn leader(self) -> &'static str {
        self.0.trace().words.leader
    }
}
