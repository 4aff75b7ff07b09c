//! Draws clients and notes in the gaps of the diagram. A note that doesn't fit becomes a numbered disc, and its text goes below the
//! diagram.
//!
//! Space is allocated for the whole run up front, so nothing moves during playback.

use super::{
    RuleRun, choices,
    layout::{AXIS, Layout, TOP},
    rules::describe,
    text,
};
use crate::{
    board::{Area, Board, Ink, Target},
    marks::{self, hatch},
    picture::{Element, Paint, Path, measure::wrapped, text_width},
    text::{capital, span},
    view::Choice,
};
use quorate_model::{
    consistency::Merge,
    storage::conflict::Conflict,
    trace::{Arrival, Event, EventKind, Keeps, OpAt, OpKind, Operation, Outcome, Standing, Topic},
    util::OrderBy,
};

/// If the gap is narrower than this, every note is drawn as a numbered disc.
const MIN_GAP: f64 = 380.0;
const MAX_LISTED: usize = 12;

pub(super) struct Notes<'a> {
    run: &'a RuleRun,
    layout: &'a Layout,
    now_ns: u64,
    taken: Vec<Area>,
    /// Sample points along every arrow.
    lines: Vec<(f64, f64)>,
    waiting: Vec<Note>,
}

struct Note {
    at_ns: u64,
    /// The preferred top corner of the note. The text extends from it in `direction`, which is 1 or -1.
    corner: (f64, f64),
    direction: f64,
    sentences: Vec<(Ink, String)>,
    target: Option<Target>,
    /// The area reserved for the note's disc, if any.
    disc: Option<Area>,
}

impl Note {
    fn new(at_ns: u64, corner: (f64, f64), direction: f64, sentences: Vec<(Ink, String)>) -> Self {
        Note { at_ns, corner, direction, sentences, target: None, disc: None }
    }
}

impl<'a> Notes<'a> {
    pub(super) fn new(run: &'a RuleRun, layout: &'a Layout, now_ns: u64) -> Self {
        let taken =
            layout.groups.iter().map(|(left, right)| [*left, 0.0, right - left, layout.bottom]).collect();
        Notes { run, layout, now_ns, taken, lines: Vec::new(), waiting: Vec::new() }
    }

    pub(super) fn line(&mut self, from: (f64, f64), to: (f64, f64)) {
        let steps = (libm::hypot(to.0 - from.0, to.1 - from.1) / 4.0) as u32 + 1;
        let shares = (0..=steps).map(|step| f64::from(step) / f64::from(steps));
        self.lines
            .extend(shares.map(|share| (from.0 + (to.0 - from.0) * share, from.1 + (to.1 - from.1) * share)));
    }

    pub(super) fn wall(&mut self, area: Area, at_ns: u64) {
        self.taken.push(area);
        let sentences = vec![(Ink::BAD, "The link is down.".into())];
        self.waiting.push(Note::new(at_ns, (area[0] + 18.0, area[1] + area[3] - 24.0), 1.0, sentences));
    }

    /// Draws the clients and notes. Returns the bottom edge of the list of notes below the diagram.
    pub(super) fn draw(mut self, board: &mut Board) -> f64 {
        let Notes { run, layout, now_ns, .. } = self;
        (0..)
            .map(OpAt)
            .zip(&run.trace().operations)
            .for_each(|(at, operation)| self.request(board, at, operation));
        self.events();
        self.first_message();
        let mut notes = core::mem::take(&mut self.waiting);
        notes.order_by_key(|note| note.at_ns);
        let (mut bottom, mut listed, mut hidden) = (layout.bottom + 14.0, 0, Board::default());
        if !layout.is_wide && run.key.is_some() {
            board.add(
                Element::rect((4.0, bottom + 2.0), (12.0, 16.0))
                    .with("fill", Paint::None)
                    .with("stroke", Paint::Bad),
            );
            board.add(hatch((4.0, bottom + 2.0), (12.0, 16.0)));
            bottom = board.paragraph(
                (28.0, bottom),
                layout.width - 28.0,
                Ink::SOFT,
                "The replicas have different values during this time",
            ) + 5.0;
        }
        for note in notes {
            let board = if note.at_ns <= now_ns { &mut *board } else { &mut hidden };
            if !self.write(board, &note) && listed < MAX_LISTED {
                listed += 1;
                bottom = self.list(board, &note, listed, bottom);
            }
        }
        if listed == MAX_LISTED {
            bottom =
                board.paragraph((0.0, bottom), layout.width, Ink::SOFT, "The data tables list everything.");
        }
        bottom
    }

    fn request(&mut self, board: &mut Board, at: OpAt, operation: &Operation) {
        let Notes { run, layout, now_ns, .. } = *self;
        let (x, top, end_ns) =
            (layout.x(operation.client), layout.y(operation.start_ns), operation.end_ns.unwrap_or(u64::MAX));
        let has_house = layout.gap >= 70.0 && self.is_free([x - 13.0, top - 26.0, 26.0, 24.0], false);
        let area = [x - 13.0, top - 26.0, 26.0, layout.y(end_ns) - top + 41.0];
        let name = run.trace().name(operation.client);
        let name_width = text_width(&name, 13.0, true);
        // If the gap is narrow, the note's number replaces the house. A number next to the house could belong to either client.
        let disc = (has_house && layout.gap < MIN_GAP).then_some([x - 10.0, top - 23.0, 20.0, 20.0]);
        let name_area = [x - name_width / 2.0, top - 43.0, name_width, 16.0];
        if disc.is_some() && self.is_free(name_area, true) {
            self.taken.push(name_area);
            if operation.start_ns <= now_ns {
                board.add(
                    Element::rect((name_area[0], name_area[1]), (name_width, 16.0))
                        .with("fill", Paint::Paper),
                );
                board.add(Ink::on(Paint::Paper).centred((x, top - 31.0), &name));
            }
        }
        self.taken.push(area);
        let sentences = describe_request(run, at, operation);
        let target = choices::of_request(run, operation, sentences[0].1.trim_end_matches('.').into());
        if operation.start_ns <= now_ns {
            board.add(Element::line((x, top), (x, layout.y(end_ns.min(now_ns))), Paint::Soft, 5.0));
            if has_house && disc.is_none() {
                board.add(marks::role(
                    run.trace().actor(operation.client),
                    Keeps::Log,
                    false,
                    false,
                    (x, top - 13.0),
                ));
            }
        }
        if end_ns <= now_ns {
            let is_ok = operation.outcome == Outcome::Ok && operation.matched;
            let symbol = if is_ok { marks::acknowledged } else { marks::refused };
            let (ring, inner) = symbol(Path::default(), Path::default(), (x, layout.y(end_ns) + 7.0));
            board.add(marks::ringed(ring, inner, if is_ok { Paint::Ink } else { Paint::Bad }));
        }
        if operation.start_ns <= now_ns {
            board.targets.push((area, target));
        }
        let direction = layout.front(run.dc(operation.client)).1;
        let corner = (x + 19.0 * direction, top - 26.0);
        self.waiting.push(Note { disc, ..Note::new(operation.start_ns, corner, direction, sentences) });
        let mut requests =
            run.trace().messages.iter().filter(|it| it.op == Some(at) && it.from == operation.client);
        if let Some(retry) = requests.nth(1).filter(|_| operation.retries > 0) {
            let sentences = vec![(Ink::BOLD, format!("{name} tries again."))];
            let corner = (corner.0, layout.y(retry.sent_ns) - 14.0);
            self.waiting.push(Note::new(retry.sent_ns, corner, direction, sentences));
        }
    }

    /// Adds a note that explains the arrows between data centres.
    fn first_message(&mut self) {
        let Notes { run, layout, .. } = *self;
        let mut far = run.trace().messages.iter().filter(|message| {
            run.dc(message.from) != run.dc(message.to) && matches!(message.arrival, Arrival::At(_))
        });
        self.waiting.extend(far.find_map(|message| {
            let text = match message.topic {
                // With one home per key, clients' requests cross too, and the note could land on one of those.
                Topic::Exchange if run.rule() != Conflict::Home => "Leaders pass writes on.",
                Topic::Propose => "Leaders ask, then vote.",
                _ => return None,
            };
            let middle =
                f64::midpoint(layout.edge(message.from, message.to), layout.edge(message.to, message.from));
            let corner =
                (middle - if layout.gap < MIN_GAP { 10.0 } else { 70.0 }, layout.y(message.sent_ns) + 20.0);
            Some(Note::new(message.sent_ns, corner, 1.0, vec![(Ink::SOFT, text.into())]))
        }));
    }

    /// Adds notes for events on leaders. Followers get none, because they only repeat what their leader does.
    fn events(&mut self) {
        let Notes { run, layout, .. } = *self;
        for (index, event) in (0..).zip(&run.trace().events) {
            let dc = run.dc(event.actor);
            let has_led = run.leader(dc, event.at_ns.saturating_sub(1)) == event.actor;
            let says = |what: &str| vec![(Ink::PLAIN, format!("{} {what}.", subject(run, event)))];
            let sentences = match event.what {
                EventKind::Killed | EventKind::Crashed if has_led => says("crashes"),
                EventKind::Restarted if has_led => says("restarts"),
                EventKind::Becomes(standing @ (Standing::Member | Standing::Left)) => says(standing.verb()),
                EventKind::Leads { .. } if !has_led => says("leads"),
                EventKind::Merged { .. } if run.leader(dc, event.at_ns) == event.actor => run
                    .shown()
                    .find(|merge| merge.event == index && !is_at_origin(run, merge))
                    .map_or_else(Vec::new, |merge| describe_merge(run, merge)),
                EventKind::Halted(_) => vec![
                    (Ink::BAD, format!("Error in {}.", run.dc_name(dc))),
                    (Ink::PLAIN, "Replication stops.".into()),
                ],
                EventKind::Duplicate(version) if run.trace().versions.get(version).dot.0 == event.actor => {
                    vec![(
                        Ink::PLAIN,
                        format!("{} recognises its own write and ignores it.", run.dc_name(dc)),
                    )]
                }
                _ => continue,
            };
            if let [(_, title), rest @ ..] = &sentences[..] {
                let (x, direction) = layout.front(dc);
                let others = [Conflict::Lww, Conflict::Siblings]
                    .into_iter()
                    .filter(|rule| *rule != run.rule() && !rest.is_empty());
                let choices = others
                    .map(|rule| Choice::new(describe(rule).title, choices::choose_rule(&run.scenario, rule)));
                let target =
                    Some(Target::new(title.trim_end_matches('.').into(), joined(rest), choices.collect()));
                let corner = (x + 8.0 * direction, layout.y(event.at_ns) + 4.0);
                self.waiting.push(Note { target, ..Note::new(event.at_ns, corner, direction, sentences) });
            }
        }
    }

    /// Writes a note into the diagram. Returns false if there is no room.
    fn write(&mut self, board: &mut Board, note: &Note) -> bool {
        let room = (self.layout.gap / 2.0 - 12.0).min(300.0);
        if self.layout.gap < MIN_GAP {
            return false;
        }
        let wrap = |(ink, text): &(Ink, String)| {
            core::iter::repeat(*ink).zip(wrapped(text, ink.size, ink.is_bold, room))
        };
        let lines: Vec<(Ink, String)> = note.sentences.iter().flat_map(wrap).collect();
        let width =
            lines.iter().map(|(ink, line)| text_width(line, ink.size, ink.is_bold)).fold(0.0, f64::max);
        let Some(area @ [x, y, _, height]) = self.place(note, (width, Ink::LINE * lines.len() as f64), true)
        else {
            return false;
        };
        board.add(Element::rect((x, y), (width, height)).with("fill", Paint::Paper));
        for (at, (ink, line)) in lines.iter().enumerate() {
            let y = y + 14.0 + Ink::LINE * at as f64;
            board.add(if note.direction > 0.0 {
                ink.text((x, y), line)
            } else {
                ink.text((x + width, y), line).with("text-anchor", "end")
            });
        }
        board.targets.extend(note.target.clone().map(|target| (area, target)));
        true
    }

    fn list(&mut self, board: &mut Board, note: &Note, number: usize, top: f64) -> f64 {
        let mut place = |avoids_arrows| self.place(note, (20.0, 20.0), avoids_arrows);
        let in_diagram = note.disc.or_else(|| place(true)).or_else(|| place(false));
        for [x, y, ..] in in_diagram.into_iter().chain([[0.0, top - 1.0, 0.0, 0.0]]) {
            board.add(Element::rect((x, y), (20.0, 20.0)).with("rx", "10").with("fill", Paint::Ink));
            board.add(
                Ink { paint: Paint::Paper, ..Ink::on(Paint::Ink) }
                    .centred((x + 10.0, y + 14.5), &number.to_string()),
            );
        }
        board.targets.extend(in_diagram.zip(note.target.clone()));
        let is_bad = note.sentences.iter().any(|(ink, _)| ink.paint == Paint::Bad);
        let ink = Ink { paint: if is_bad { Paint::Bad } else { Paint::Ink }, ..Ink::PLAIN };
        board.paragraph((28.0, top), self.layout.width - 28.0, ink, &joined(&note.sentences)) + 5.0
    }

    /// Finds and reserves the nearest free area for a note.
    fn place(&mut self, note: &Note, (width, height): (f64, f64), avoids_arrows: bool) -> Option<Area> {
        const SHIFTS: [(f64, f64); 12] = [
            (0.0, 0.0),
            (0.0, -10.0),
            (0.0, 10.0),
            (0.0, -20.0),
            (0.0, 20.0),
            (-29.0, -22.0),
            (0.0, -32.0),
            (0.0, 32.0),
            (24.0, 0.0),
            (66.0, 0.0),
            (66.0, 20.0),
            (0.0, -46.0),
        ];
        let shifted = |(along, down): (f64, f64)| {
            let x = note.corner.0 + along * note.direction;
            [if note.direction > 0.0 { x } else { x - width }, note.corner.1 + down, width, height]
        };
        let area = SHIFTS.into_iter().map(shifted).find(|area| self.is_free(*area, avoids_arrows))?;
        // Leave some space above and below, or two notes would read as one.
        self.taken.push([area[0], area[1] - 5.0, area[2], area[3] + 10.0]);
        Some(area)
    }

    fn is_free(&self, [x, y, width, height]: Area, avoids_arrows: bool) -> bool {
        let touches = |[left, top, wide, high]: Area| {
            left < x + width && x < left + wide && top < y + height && y < top + high
        };
        let is_inside = x > AXIS
            && x + width <= self.layout.width
            && y >= TOP - 60.0
            && y + height < self.layout.bottom - 2.0;
        let is_crossed = || self.lines.iter().any(|(x, y)| touches([x - 2.0, y - 2.0, 4.0, 4.0]));
        is_inside && !self.taken.iter().copied().any(touches) && !(avoids_arrows && is_crossed())
    }
}

fn joined(sentences: &[(Ink, String)]) -> String {
    sentences.iter().map(|(_, text)| text.as_str()).collect::<Vec<_>>().join(" ")
}

/// The name of the node that an event affects, or of its data centre if the event affects every node there.
fn subject(run: &RuleRun, event: &Event) -> String {
    let (trace, dc) = (run.trace(), run.dc(event.actor));
    let is_hit = |node| {
        trace
            .events
            .iter()
            .any(|other| (other.actor, other.at_ns, &other.what) == (node, event.at_ns, &event.what))
    };
    if run.nodes(dc).all(is_hit) { run.dc_name(dc) } else { trace.name(event.actor) }
}

/// True if the merge happened on the leader that accepted the write.
fn is_at_origin(run: &RuleRun, merge: &Merge) -> bool {
    run.trace().versions.get(merge.version).dot.0 == merge.node
}

fn describe_request(run: &RuleRun, at: OpAt, operation: &Operation) -> Vec<(Ink, String)> {
    let trace = run.trace();
    let (who, key, value) =
        (trace.name(operation.client), trace.texts.get(operation.key), run.value(operation.value));
    let action = match operation.kind {
        OpKind::Get if operation.outcome == Outcome::Ok => {
            return vec![(Ink::BOLD, format!("{who} reads “{}”.", run.value(operation.result)))];
        }
        OpKind::Get => format!("{who} reads {key}."),
        OpKind::Put => format!("{who} sets {key} to “{value}”."),
        OpKind::Delete => format!("{who} deletes {key}."),
        OpKind::Cas => format!("{who} claims the {key}."),
        OpKind::Increment => format!("{who} adds 1 to {key}."),
        OpKind::Insert if key.is_empty() => format!("{who} adds “{value}”."),
        OpKind::Insert => format!("{who} adds “{value}” as id {key}."),
    };
    let took = span(operation.end_ns.unwrap_or(trace.end_ns) - operation.start_ns);
    let version = trace.versions.iter().find(|(_, version)| version.op == at);
    let answer = match operation.outcome {
        Outcome::Ok if !operation.matched => (Ink::SOFT, format!("Told “no” after {took}.")),
        Outcome::Ok if version.is_none() => (Ink::SOFT, "There is nothing to delete.".into()),
        Outcome::Ok if operation.retries > 0 => (Ink::SOFT, "Gets “ok” after a retry.".into()),
        Outcome::Ok => (Ink::SOFT, format!("Gets “ok” after {took}.")),
        Outcome::Fail => (Ink::BAD, format!("Refused after {took}.")),
        Outcome::Unknown => (Ink::BAD, "Gets no “ok”.".into()),
    };
    let stamp = version.and_then(|(version, _)| {
        let wins = run.shown().any(|merge| !merge.discarded.is_empty() && merge.kept == [version]);
        let ink = if wins { Ink::on(Paint::Paper) } else { Ink::SOFT };
        Some((ink, format!("{}.", capital(&text::timestamp(run, version)?))))
    });
    let merge = version.and_then(|(version, _)| run.shown().find(|merge| merge.version == version));
    let fate = merge.and_then(|merge| describe_merge(run, merge).pop());
    [(Ink::BOLD, action), answer].into_iter().chain(stamp).chain(fate).collect()
}

/// The sentences that describe a merge. Empty if the new value simply replaced the old one.
fn describe_merge(run: &RuleRun, merge: &Merge) -> Vec<(Ink, String)> {
    let finding = match run.rule() {
        Conflict::None => "overlooks a conflict",
        Conflict::CrdtCounter => "adds the other count",
        Conflict::Lww => "picks a winner",
        _ => "finds a conflict",
    };
    let conflict = (!merge.rivals.is_empty())
        .then(|| (Ink::BOLD, format!("{} {finding}.", run.dc_name(run.dc(merge.node)))));
    let result = match (merge.discarded.first(), merge.kept.first()) {
        (Some(_), _) if run.rule() == Conflict::Union => {
            vec![(Ink::BAD, "The union undoes a removal.".into())]
        }
        (Some(&lost), Some(&won)) => {
            let fate = if lost == merge.version { "is dropped" } else { "is overwritten" };
            vec![
                (Ink::PLAIN, text::decision(run, lost, won)),
                (Ink::BAD, format!("{} {fate}. No one is told.", run.write(lost))),
            ]
        }
        _ if conflict.is_some() => {
            vec![(Ink::PLAIN, format!("Readers now get “{}”.", run.value(merge.value)))]
        }
        _ => Vec::new(),
    };
    conflict.into_iter().chain(result).collect()
}
