//! Clients and the monitor. A client says what became of its last request, and its ring is its timeout.

use super::{
    Canvas, Layer,
    server::roughly,
    shapes::{Look, PILL_HEIGHT, gauge, monitor, person, pill, pill_width},
};
use crate::{
    layout::{Area, Spot, words::first_fitting},
    run::{Kind, write_of},
};
use quorate_kit::picture::{Element, Paint};
use quorate_model::trace::{
    OpAt, OpKind, Operation, Outcome, Trace,
    journal::{Note, Timer},
};
use quorate_story_figure::{BeatKind, Point, request};

/// A request that takes this many hops is a wait.
const WAIT_HOPS: u64 = 30;

impl Canvas<'_> {
    pub(super) fn client(&mut self, member: usize) {
        let spot @ &Spot { centre: (x, y), radius, .. } = &self.layout.spots[member];
        let (figure, status) = if self.stage.cast.members[member].kind == Kind::Monitor {
            let low = self.timer(member).and_then(|timer| self.timer_ring(member, timer));
            (monitor((x, y), radius), low.map(|(words, paint)| (words.into(), Look::plain(paint))))
        } else {
            (person((x, y), radius), self.request_of(member).map(|op| self.outcome(member, op)))
        };
        self.add_own(Layer::Cast, member, "figure", Element::group().children(figure));
        self.name(member, Paint::Ink, if spot.is_beside && status.is_none() { 11.0 } else { 0.0 });
        if let Some((wordings, look)) = status {
            let words = first_fitting(&wordings, spot.room - 10.0);
            let width = pill_width(&words);
            let centre =
                (if spot.is_beside { spot.words.left + width / 2.0 - 2.0 } else { x }, spot.status_y() + 4.0);
            self.taken.push(Area::around(centre, width, PILL_HEIGHT));
            self.add_own(Layer::Badges, member, "outcome", pill(centre, &words, look));
        }
    }

    /// The request of the row that is shown, if it is this client's, or else its last one.
    fn request_of(&self, member: usize) -> Option<OpAt> {
        let (trace, client) = (self.stage.trace(), self.stage.cast.members[member].actor);
        let begun = &trace.operations[..trace.operations.partition_point(|op| op.start_ns <= self.at_ns)];
        let cue = self.current_cue();
        let of_fact = self.stage.story.fact.point.requests().filter(|_| cue.is_some_and(crate::Cue::is_fact));
        let mut told = cue.and_then(|cue| cue.row.beat.request()).into_iter().chain(of_fact);
        // An earlier request would hide what became of the last one, so it has to be what the row is about.
        let is_subject = |op: OpAt| {
            let is_ending = cue.is_some_and(|cue| {
                matches!(cue.row.beat.kind, BeatKind::Request(own) | BeatKind::Ends { request: own, .. } if own == op)
            });
            is_ending || self.stage.lost_ns(op, self.at_ns).is_some() || self.is_stale(op)
        };
        let told =
            told.find(|op| begun.get(op.at()).is_some_and(|op| op.client == client) && is_subject(*op));
        told.or_else(|| begun.iter().rposition(|op| op.client == client).map(|at| OpAt(at as u32)))
    }

    fn is_stale(&self, request: OpAt) -> bool {
        let is_like_it = || has_missed_a_write(self.stage.trace(), request);
        matches!(self.stage.story.fact.point, Point::StaleRead { read, .. } if read == request || is_like_it())
    }

    /// The words for a request, the longest first.
    fn outcome(&mut self, member: usize, at: OpAt) -> (Vec<String>, Look) {
        let (stage, op) = (self.stage, self.stage.trace().operation(at));
        let own = |words: &[&str]| words.iter().map(|it| (*it).to_owned()).collect::<Vec<String>>();
        if op.end_ns.is_none_or(|ns| ns > self.at_ns) {
            let (waited_ns, look) =
                (self.at_ns - op.start_ns, Look { edge: Paint::Line, ..Look::plain(Paint::Soft) });
            if waited_ns < WAIT_HOPS * stage.pace.hop_ns {
                return (own(&[if op.kind.is_write() { "writing" } else { "reading" }, "waits"]), look);
            }
            let end_of = |note| match note {
                Note::Timer { kind: Timer::Request(own), until_ns } if own == at => Some(until_ns),
                _ => None,
            };
            if let Some(timer) = stage.notes.countdown(member, self.at_ns, &end_of) {
                let spot = &self.layout.spots[member];
                self.add_own(
                    Layer::Cast,
                    member,
                    "ring",
                    gauge(spot.centre, spot.radius + 5.0, self.share_left(timer), Paint::Ink, 3.0),
                );
            }
            return (vec![format!("waits {}", roughly(waited_ns)), "waits".into()], look);
        }
        match (op.outcome, op.kind) {
            (Outcome::Fail, _) => (own(&["got an error", "error"]), Look::ALARM),
            (Outcome::Unknown, OpKind::Get) => (own(&["no answer", "no reply", "timeout"]), Look::ALARM),
            (Outcome::Unknown, _) => (own(&["no “ok”", "no ok"]), Look::ALARM),
            (_, OpKind::Get) => {
                let found = op.result.map_or("nothing", |it| stage.trace().texts.get(it));
                let write = op.result.and_then(|it| write_of(stage.trace(), op.key, it, self.at_ns));
                let look = write.map_or(Look::plain(Paint::Ink), |it| Look::of_value(self.colour(it)));
                let is_stale = self.is_stale(at);
                let stale = is_stale.then(|| format!("stale: {found}"));
                (
                    stale.into_iter().chain([format!("got {found}"), found.into()]).collect(),
                    if is_stale { Look::ALARM } else { look },
                )
            }
            _ if !op.matched => (own(&["got “no”", "“no”"]), Look::plain(Paint::Ink)),
            _ if stage.lost_ns(at, self.at_ns).is_some() => {
                (own(&["“ok”, but lost", "ok, but lost", "ok, lost", "lost"]), Look::ALARM)
            }
            _ => (
                (op.kind == OpKind::Put)
                    .then(|| format!("{} ok", request(stage.trace(), at)))
                    .into_iter()
                    .chain(own(&["got “ok”", "“ok”"]))
                    .collect(),
                Look::plain(Paint::Good),
            ),
        }
    }
}

/// True if a write had its "ok" before a read began, and the read got nothing, or a value from before that write.
fn has_missed_a_write(trace: &Trace, read: OpAt) -> bool {
    let read = trace.operation(read);
    let writes = || trace.operations.iter().filter(|op| op.kind.is_write() && op.key == read.key);
    let is_missed = |write: &Operation| {
        let mut sources = writes().filter(|source| source.value == read.result).peekable();
        let is_older = |source: &Operation| source.done_ns().is_some_and(|ns| ns < write.start_ns);
        write.done_ns().is_some_and(|ns| ns < read.start_ns)
            && (read.result.is_none() || sources.peek().is_some())
            && sources.all(is_older)
    };
    read.kind == OpKind::Get && writes().all(|write| write.kind == OpKind::Put) && writes().any(is_missed)
}
