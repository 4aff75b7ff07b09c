//! Draws each write and read at the server that accepted it.

use super::{
    choices,
    diagram::Diagram,
    labels::{Label, Place, Rank},
    story::{Rival, Story, operation, server},
};
use crate::{
    board::{Ink, Target},
    marks,
    picture::{Element, Paint, Path},
    text::short_key,
};
use quorate_model::{
    protocol::raft::ServerId,
    trace::{Arrival, EventKind, OpAt, Outcome, Topic, Trace},
};
use std::ops::Range;

pub(super) fn check_mark(point: (f64, f64)) -> Element {
    let (ring, check) = marks::acknowledged(Path::default(), Path::default(), point);
    marks::ringed(ring, check, Paint::Ink)
}

/// Labels a write with its client's name, because clients have no lifelines: "Ann: x=1".
fn signed(trace: &Trace, op: OpAt) -> String {
    format!("{}: {}", trace.name(trace.operation(op).client), operation(trace, op))
}

impl Diagram<'_> {
    pub(super) fn writes(&mut self, story: &Story) {
        for (at, write) in story.writes.iter().enumerate() {
            let is_in = |range: Range<usize>| story.writes[range].iter().any(|other| other.op == write.op);
            let (is_stranded, is_retry) = (story.is_stranded(write), is_in(0..at));
            let name = operation(self.trace, write.op);
            self.request(
                write.server,
                write.at_ns,
                is_stranded,
                &[&(signed(self.trace, write.op) + if is_retry { " again" } else { "" }), &name],
                Some(choices::of_write(story, write)),
            );
            if let Some(at_ns) = write.committed_ns {
                let point = self.symbol(story.leader(at_ns).unwrap_or(write.server), at_ns, 16.0, check_mark);
                let attempt = match (is_retry, is_in(at + 1..story.writes.len())) {
                    (true, _) => Some("retry"),
                    (false, true) => Some("first try"),
                    (false, false) => None,
                };
                if let Some((point, attempt)) = point.zip(attempt) {
                    self.labels.add(Label::new(
                        Rank::Note,
                        (at_ns, point),
                        Place::Right,
                        Ink::SOFT,
                        &[attempt],
                    ));
                }
            }
            let is_last =
                !story.writes[at + 1..].iter().any(|other| other.position.term == write.position.term);
            if is_stranded && is_last {
                let (copies, voters) = (
                    story.holders(write).len(),
                    story.membership(write.server, write.at_ns).all_voters().len(),
                );
                let words =
                    [&format!("only on {copies} of {voters},\nnot committed"), "not\ncommitted", "stuck"];
                self.complain(write.server, write.at_ns, &words);
            }
        }
    }

    pub(super) fn writes_of_rival(&mut self, rival: &Rival) {
        let last_lost = rival.lost.iter().max();
        for event in &self.trace.events {
            match (server(self.trace, event.actor), event.what) {
                (Some(id), EventKind::Accepted { op, .. }) => {
                    self.request(
                        id,
                        event.at_ns,
                        rival.lost.contains(&op),
                        &[&signed(self.trace, op), &operation(self.trace, op)],
                        None,
                    );
                }
                (Some(id), EventKind::Acknowledged(op)) => {
                    self.symbol(id, event.at_ns, 16.0, check_mark);
                    if last_lost == Some(&op) {
                        self.complain(id, event.at_ns, &["got an “ok”,\nlater lost", "lost"]);
                    }
                }
                _ => {}
            }
        }
    }

    /// Draws reads with their results, and the requests that no server accepted.
    pub(super) fn other_requests(&mut self, stale_reads: &[OpAt]) {
        let trace = self.trace;
        for (op, request) in (0..).map(OpAt).zip(&trace.operations) {
            let name = operation(trace, op);
            let is_taken =
                |what| matches!(what, EventKind::Served(it) | EventKind::Accepted { op: it, .. } if it == op);
            match trace.events.iter().rfind(|event| is_taken(event.what)) {
                Some(event) if !request.kind.is_write() && request.outcome == Outcome::Ok => {
                    let Some(id) = server(trace, event.actor) else { continue };
                    let value = request
                        .result
                        .map_or_else(|| "nothing".into(), |value| short_key(trace.texts.get(value)));
                    let is_stale = stale_reads.contains(&op);
                    self.dot(id, event.at_ns);
                    self.request(
                        id,
                        event.at_ns,
                        is_stale,
                        &[&format!("{name}: {value}"), &format!("reads\n{value}")],
                        None,
                    );
                    if is_stale {
                        self.complain(id, event.at_ns, &["stale"]);
                    }
                }
                Some(_) => {}
                None => {
                    let first = trace
                        .messages
                        .iter()
                        .find(|message| message.topic == Topic::Request && message.op == Some(op));
                    let Some((Some(id), Arrival::At(at_ns) | Arrival::Lost(at_ns, _))) =
                        first.map(|first| (server(trace, first.to), first.arrival))
                    else {
                        continue;
                    };
                    self.dot(id, at_ns);
                    let fate = if request.outcome == Outcome::Fail { "refused" } else { "no answer" };
                    self.request(id, at_ns, true, &[&format!("{name}:\n{fate}"), &name], None);
                }
            }
        }
    }

    fn dot(&mut self, id: ServerId, at_ns: u64) {
        let dot = |point| {
            Element::disc(point, 4.0)
                .with("fill", Paint::Ink)
                .with("stroke", Paint::Paper)
                .with("stroke-width", "2")
        };
        self.symbol(id, at_ns, 8.0, dot);
    }

    fn request(&mut self, id: ServerId, at_ns: u64, is_bad: bool, words: &[&str], target: Option<Target>) {
        let (rank, ink) = if is_bad { (Rank::Problem, Ink::BAD) } else { (Rank::Request, Ink::BOLD) };
        let label = Label::new(rank, (at_ns, self.layout.point(id, at_ns)), Place::AboveLeft, ink, words);
        self.labels.add(Label { target, ..label });
    }

    fn complain(&mut self, id: ServerId, at_ns: u64, words: &[&str]) {
        let ink = Ink { is_bold: false, ..Ink::BAD };
        self.labels.add(Label::new(
            Rank::Role,
            (at_ns, self.layout.point(id, at_ns)),
            Place::BelowLeft,
            ink,
            words,
        ));
    }
}
