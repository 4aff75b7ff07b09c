//! Puts the diagram, the logs and their legends together.

use super::{
    ballots, choices,
    diagram::{Diagram, tab_area},
    labels::{Label, Place, Rank},
    layout::Layout,
    logs::{self, Logs},
    requests::check_mark,
    story::{Rival, Story, server},
};
use crate::{
    board::{Board, Handle, Ink, Target},
    marks,
    picture::{Element, Paint, Part},
};
use quorate_model::{
    protocol::raft::{Campaign, Servers},
    trace::{Actor, EventKind, Keeps, Message, Topic},
    util::distinct,
};

/// The minimum width for showing the logs next to the diagram.
const WIDE: f64 = 880.0;
const GAP: f64 = 44.0;

type Point = (f64, f64);

pub(super) fn draw(story: &Story, now_ns: u64, width: f64, is_compact: bool) -> Board {
    let (mut board, now_ns) = (Board::default(), now_ns.min(story.end_ns()));
    let events = story.candidacies.len().min(8)
        + story.trace().operations.len()
        + story.stops().count()
        + story.changes().count();
    let height = (200.0 + 45.0 * events as f64).min(if is_compact { 440.0 } else { 550.0 });
    let bottom = if let Some(rival) = &story.rival {
        board.columns((0.0, width), (2, 400.0), |board, at, (x, top), width| {
            let (title, subtitle) = [
                ("Raft", "A majority must have each write."),
                ("Semi-synchronous", "One follower must have each write."),
            ][at];
            let top = board.heading((x, top), width, title, subtitle) + 4.0;
            let layout = Layout::new(story, (x, top), (width, height));
            if at == 0 {
                raft(board, story, &layout, &[now_ns], is_compact)
            } else {
                semi_synchronous(board, story, rival, &layout, now_ns)
            }
        })
    } else {
        let earlier = story.earlier().filter(|_| !is_compact);
        let left = if width >= WIDE { width * 0.56 } else { width };
        let instants: Vec<u64> = [now_ns].into_iter().chain(earlier.map(|(at_ns, _)| at_ns)).collect();
        let below =
            raft(&mut board, story, &Layout::new(story, (0.0, 0.0), (left, height)), &instants, is_compact);
        let (corner, room) = if width >= WIDE {
            ((left + GAP, 0.0), width - left - GAP)
        } else {
            ((0.0, below + 14.0), width)
        };
        below.max(all_logs(&mut board, story, (earlier, now_ns), corner, room, !is_compact))
    };
    board.size = (width, bottom + 4.0);
    board
}

/// Draws Raft over time. The first instant is the one shown. Returns the bottom edge.
fn raft(board: &mut Board, story: &Story, layout: &Layout, instants: &[u64], is_compact: bool) -> f64 {
    press_targets(board, story, layout);
    let mut diagram = Diagram::new(board, story.trace(), layout, instants[0]);
    let follower = |id, point| {
        let is_outside = !story.scenario.first_membership().voters.has(id);
        marks::role(Actor::Node(story.node(id)), Keeps::Log, false, is_outside, point)
    };
    // In a small figure about a network split, the timeouts would distract from the writes.
    let has_timeouts = !is_compact || story.trace().splits.is_empty();
    let timeouts = if has_timeouts { ballots::timeouts(story) } else { Vec::new() };
    for &id in &layout.order {
        diagram.head(id, &story.name(id), |point| follower(id, point).with_part(Part::node(story.node(id))));
        if let Some(word) = logs::standing(story, id, 0) {
            let (x, y) = layout.point(id, 0);
            diagram.labels.add(Label::new(Rank::Role, (0, (x, y + 12.0)), Place::Below, Ink::SOFT, &[word]));
        }
        diagram.faults(id);
    }
    diagram.candidacies(story);
    for &id in &layout.order {
        diagram.reigns(id, true);
        diagram.lease_ends(story, id);
    }
    for timeout in &timeouts {
        diagram.timeout(timeout);
    }
    diagram.messages(&ballots::messages(story));
    diagram.writes(story);
    diagram.other_requests(&story.stale_reads);
    diagram.changes(story);
    diagram.finish(instants);
    for (at_ns, key) in instants.iter().zip(["at", "then"]) {
        let handle = Some(Handle { key, is_across: false, axis: layout.axis.clone() });
        board
            .targets
            .push((tab_area(layout, *at_ns), Target { handle, ..choices::of_tab(story, key, *at_ns) }));
    }
    let mut legend = Legend::new(board, (layout.left, layout.bottom + 18.0), layout.right);
    if !timeouts.is_empty() {
        let bar = |(x, y): Point| {
            Element::rect((x - 3.0, y - 8.0), (6.0, 16.0))
                .with("fill", Paint::Paper)
                .with("stroke", Paint::Soft)
        };
        legend.add(bar, &format!("election timeout in {} (grey: cut short)", layout.unit().symbol()));
    }
    legend.add(|point| ballots::candidate(point, false), "asks for votes");
    if story
        .candidacies
        .iter()
        .any(|one| one.campaign == Campaign::PreVote && !ballots::has_passed(story, one))
    {
        legend.add(|point| ballots::candidate(point, true), "asks if it could win");
    }
    legend.add(
        |(x, y)| Element::line((x - 10.0, y), (x + 10.0, y), Paint::Ink, 1.3).with("stroke-dasharray", "4 3"),
        "votes from that side, or a reply",
    );
    legend.add(leader_bar, "leads");
    if !story.writes.is_empty() || story.changes().next().is_some() {
        legend.add(check_mark, "committed");
    }
    let stretch = if layout.axis.is_even() { "" } else { " The axis is stretched where events are close." };
    legend.note(&format!(
        "F: starts as a follower. {}Heartbeats and replies to writes are hidden.{stretch}",
        clients(story)
    ))
}

/// A sentence that introduces the clients, because they have no lifelines.
fn clients(story: &Story) -> String {
    let trace = story.trace();
    let clients = distinct(trace.operations.iter().map(|op| op.client));
    let names: Vec<String> = clients.into_iter().map(|client| trace.name(client)).collect();
    match names.len() {
        1 => format!("{} is a client. ", names[0]),
        2 | 3 => format!("{} are clients. ", crate::text::list(&names)),
        _ => String::new(),
    }
}

fn semi_synchronous(board: &mut Board, story: &Story, rival: &Rival, layout: &Layout, now_ns: u64) -> f64 {
    let trace = rival.simulation.trace();
    let first = trace.events.iter().find(|event| matches!(event.what, EventKind::Leads { .. }));
    let leads_first = |id| first.is_some_and(|event| server(trace, event.actor) == Some(id));
    let mut diagram = Diagram::new(board, trace, layout, now_ns);
    for &id in &layout.order {
        diagram.head(id, &story.name(id), |point| {
            marks::role(Actor::Node(story.node(id)), Keeps::Log, leads_first(id), false, point)
        });
        diagram.faults(id);
        diagram.reigns(id, false);
    }
    // Leave out entries that are sent again.
    let mut messages: Vec<&Message> = Vec::new();
    for message in trace
        .messages
        .iter()
        .filter(|message| message.topic == Topic::Entries && server(trace, message.from).is_some())
    {
        let is_known = |other: &&Message| {
            (other.from, other.to, other.epoch) == (message.from, message.to, message.epoch)
                && other.positions[1] >= message.positions[1]
        };
        if message.positions[0] <= message.positions[1] && !messages.iter().any(is_known) {
            messages.push(message);
        }
    }
    diagram.messages(&messages);
    diagram.writes_of_rival(rival);
    diagram.other_requests(&[]);
    diagram.finish(&[now_ns]);
    let mut legend = Legend::new(board, (layout.left, layout.bottom + 18.0), layout.right);
    legend.add(leader_bar, "leads");
    legend.add(check_mark, "says “ok”");
    legend.note("A separate monitor, on the larger side, picks the next leader.")
}

fn leader_bar((x, y): Point) -> Element {
    Element::rect((x - 4.0, y - 8.0), (8.0, 16.0)).with("fill", Paint::Lead)
}

/// Divides the lifelines and the gaps between them into time slices, so that a press selects both a place and a time.
fn press_targets(board: &mut Board, story: &Story, layout: &Layout) {
    let (step_ns, reach) = ((layout.step_ns() / 2).max(1), (layout.pitch / 3.0).min(24.0));
    for at_ns in (1..=story.end_ns() / step_ns).map(|step| step * step_ns) {
        let (top, bottom) = (layout.y(at_ns - step_ns / 2), layout.y(at_ns + step_ns / 2));
        let mut side = Servers::NONE;
        for (at, &id) in layout.order.iter().enumerate() {
            let x = layout.x(id);
            board
                .targets
                .push(([x - reach, top, 2.0 * reach, bottom - top], choices::of_server(story, id, at_ns)));
            side = side.with(id);
            if let Some(next) = layout.order.get(at + 1) {
                let area = [x + reach, top, layout.x(*next) - x - 2.0 * reach, bottom - top];
                board.targets.push((area, choices::of_gap(story, side, at_ns)));
            }
        }
    }
}

fn all_logs(
    board: &mut Board,
    story: &Story,
    (earlier, now_ns): (Option<(u64, &str)>, u64),
    (x, mut top): Point,
    width: f64,
    has_terms: bool,
) -> f64 {
    if story.winners().next().is_none() {
        return board.paragraph((x, top), width, Ink::SOFT, "Without a leader, all logs stay empty.");
    }
    if let Some((at_ns, title)) = earlier {
        top = Logs { story, at_ns, is_now: false, has_terms }.draw(board, (x, top), width, title) + 22.0;
    }
    let now = Logs { story, at_ns: now_ns, is_now: true, has_terms };
    top =
        now.draw(board, (x, top), width, if now.are_equal() { "Logs now: all the same" } else { "Logs now" });
    let states = || story.run.servers().iter().flat_map(|id| story.run.history(id)).map(|(_, state)| state);
    let mut legend = Legend::new(board, (x, top + 12.0), x + width);
    let swatch = |(x, y): Point| Element::rect((x - 9.0, y - 7.0), (18.0, 14.0));
    for term in
        distinct(states().map(|state| state.log.last().term)).into_iter().filter(|term| *term > 0).take(6)
    {
        legend.add(|point| swatch(point).with("fill", logs::hue(term)), &format!("term {term}"));
    }
    legend.add(
        |point| {
            swatch(point)
                .with("fill", Paint::Paper)
                .with("stroke", Paint::Ink)
                .with("stroke-dasharray", "4 3")
        },
        "not known to be committed",
    );
    legend.add(|(x, y)| Element::line((x - 10.0, y), (x + 10.0, y), Paint::Ink, 3.5), "commit index");
    let has_replaced = story.run.servers().iter().any(|id| {
        story.run.state(id, now_ns).log.entries.iter().any(|entry| now.replaced(id, entry).is_some())
    });
    let replaced =
        if has_replaced && width > 400.0 { " Crossed out: the entry that was there before." } else { "" };
    legend.note(&format!("No-op: an entry without data. Each new leader adds one.{replaced}"))
}

/// A legend, laid out in rows.
struct Legend<'a> {
    board: &'a mut Board,
    left: f64,
    right: f64,
    next: Point,
}

impl<'a> Legend<'a> {
    fn new(board: &'a mut Board, corner: Point, right: f64) -> Self {
        Legend { board, left: corner.0, right, next: corner }
    }

    /// Reserves room in the current row, or starts a new one.
    fn place(&mut self, width: f64) -> Point {
        if self.next.0 + width > self.right && self.next.0 > self.left {
            self.next = (self.left, self.next.1 + 24.0);
        }
        let place = self.next;
        self.next.0 += width + 12.0;
        place
    }

    fn add(&mut self, mark: impl Fn(Point) -> Element, text: &str) {
        let (x, y) = self.place(28.0 + Ink::SOFT.width(text));
        self.board.add(mark((x + 12.0, y + 10.0)));
        self.board.add(Ink::SOFT.text((x + 28.0, y + 14.0), text));
    }

    /// Ends the legend with a sentence, and returns its bottom edge.
    fn note(mut self, text: &str) -> f64 {
        let (x, y) = self.place(Ink::SOFT.width(text));
        self.board.paragraph((x, y), self.right - x, Ink::SOFT, text) + 2.0
    }
}
