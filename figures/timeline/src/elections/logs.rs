//! The logs of all servers at one instant: a column for each server, and a row for each index.

use super::{
    choices, groups,
    story::{Story, operation},
};
use crate::{
    board::{Area, Board, Ink},
    marks,
    picture::{Element, Paint},
    text::duration,
};
use quorate_model::{
    protocol::consensus::{Algorithm, Entry, Membership, Payload, Position, Role, ServerId},
    results::ServerState,
    trace::{Actor, StorageKind},
};

/// The maximum number of rows. Longer logs show only their last entries.
const MAX_ROWS: u64 = 9;
const ROW: f64 = 31.0;
/// The width of the column of indexes.
const INDEX: f64 = 24.0;

struct Logs<'a> {
    story: &'a Story,
    at_ns: u64,
    /// True for the instant that the player shows.
    is_now: bool,
}

/// The hue of a term. Consecutive terms differ. Term 1 isn't blue, because blue marks leaders.
pub(super) const fn hue(term: u64) -> Paint {
    Paint::Value((term % 6) as u8 + 1)
}

/// A server's role as a small shape with a letter.
fn badge(story: &Story, id: ServerId, at_ns: u64, point: (f64, f64)) -> Element {
    let follower = |is_off| marks::role(Actor::Node(story.node(id)), StorageKind::Log, false, is_off, point);
    match story.run().state(id, at_ns).role {
        None => marks::death(point),
        Some(Role::Leader) => marks::leader(point, 22.0),
        Some(role @ (Role::Candidate | Role::PreCandidate)) => {
            marks::candidate(point, role == Role::PreCandidate)
        }
        Some(Role::Follower) => follower(!story.membership(id, at_ns).all_voters().has(id)),
    }
}

/// "outside", "learner" or "witness". `None` for an ordinary voter.
pub(super) fn standing(story: &Story, id: ServerId, at_ns: u64) -> Option<&'static str> {
    let membership = story.membership(id, at_ns);
    match () {
        () if !membership.all().has(id) => Some("outside"),
        () if !membership.all_voters().has(id) => Some("learner"),
        () => story.witnesses().has(id).then_some("witness"),
    }
}

/// A long and a short label for a membership change.
pub(super) fn change(story: &Story, before: Membership, after: Membership) -> [String; 2] {
    let (added, removed) = (after.voters.except(before.voters), before.voters.except(after.voters));
    let learners = after.learners.except(before.learners);
    let (servers, verb, short) = match () {
        () if after.is_joint() => return ["old + new\ncommitted".into(), "old+new".into()],
        () if before.is_joint() => return ["only new\ncommitted".into(), "new".into()],
        () if !added.is_empty() => (added, "vote", format!("+{}", story.names(added))),
        () if !learners.is_empty() => (learners, "learn", "learner".into()),
        () => {
            let gone = removed.and(before.learners.except(after.learners));
            (gone, "leave", format!("−{}", story.names(gone)))
        }
    };
    [format!("{}\n{verb}{}", story.names(servers), if servers.len() == 1 { "s" } else { "" }), short]
}

/// A one-word label for a log entry.
pub(super) fn contents(story: &Story, state: &ServerState, entry: &Entry) -> String {
    match entry.payload {
        Payload::Empty => "no-op".into(),
        Payload::Omitted => "no data".into(),
        Payload::Gap => "gap".into(),
        Payload::Command(command) => operation(story.trace(), command.op),
        Payload::Membership(after) => {
            let [_, short] = change(story, state.log.membership_at(entry.position.index - 1).1, after);
            short
        }
    }
}

/// The logs at an instant. Those at an earlier one, before something was repaired, go above them or to their left.
pub(super) fn board(story: &Story, now_ns: u64, width: f64) -> Option<Board> {
    const KEY: &str = "The small number is the entry’s term, which also gives its colour. Dashed: not known to be committed. The black line is the commit index. Crossed out: the entry that was there before.";
    story.winners().next()?;
    let now = Logs { story, at_ns: now_ns.min(story.end_ns()), is_now: true };
    let title = if now.are_equal() { "Logs, all the same" } else { "Logs" };
    let earlier = story.earlier().map(|(at_ns, title)| (Logs { story, at_ns, is_now: false }, title));
    let all: Vec<(Logs<'_>, &str)> = earlier.into_iter().chain([(now, title)]).collect();
    let mut board = Board::default();
    let top = groups::draw(story, &mut board, now_ns.min(story.end_ns()), width);
    let no_op = if story.run().algorithm == Algorithm::Raft {
        " Each new leader adds a no-op, an entry without data."
    } else {
        ""
    };
    let bottom = board.columns((top, width), (all.len(), 440.0), |board, at, corner, width| {
        all[at].0.draw(board, corner, width, all[at].1)
    });
    board.size =
        (width, board.paragraph((0.0, bottom + 6.0), width, Ink::SOFT, &(story.say(KEY) + no_op)) + 4.0);
    board.description = "The log of each node.".into();
    Some(board)
}

impl Logs<'_> {
    /// Returns the bottom edge.
    fn draw(&self, board: &mut Board, (left, top): (f64, f64), width: f64, title: &str) -> f64 {
        let top = board.paragraph(
            (left, top),
            width,
            Ink::TITLE,
            &format!("{title}, at {}", duration::nearest_ms(self.at_ns)),
        ) + 8.0;
        let order = self.story.run().servers().iter().collect::<Vec<_>>();
        let each = ((width - INDEX) / order.len() as f64).min(130.0);
        let (first, rows) = self.rows();
        for (column, id) in order.into_iter().enumerate() {
            let area =
                [left + INDEX + each * column as f64, top, each - if each > 60.0 { 6.0 } else { 3.0 }, 46.0];
            self.head(board, id, area);
            self.column(board, id, [area[0], top + 50.0, area[2], ROW - 3.0], first..first + rows);
        }
        for row in 0..rows {
            board.add(
                Ink::SOFT
                    .ending((left + INDEX - 6.0, top + 69.0 + ROW * row as f64), &(first + row).to_string()),
            );
        }
        top + 52.0 + ROW * rows as f64
    }

    /// The first index shown, and the number of rows. The player's panel keeps its height throughout the run.
    fn rows(&self) -> (u64, u64) {
        let run = &self.story.run();
        let longest =
            run.servers().iter().map(|id| run.state(id, self.at_ns).log.last().index).max().unwrap_or(0);
        let ever = run
            .servers()
            .iter()
            .flat_map(|id| run.history(id))
            .map(|(_, state)| state.log.last().index)
            .max();
        let rows = if self.is_now { ever.unwrap_or(0) } else { longest }.clamp(1, MAX_ROWS);
        (longest.saturating_sub(rows) + 1, rows)
    }

    fn head(&self, board: &mut Board, id: ServerId, [x, y, width, _]: Area) {
        let (story, name) = (self.story, self.story.name(id));
        let has_badge = width >= 28.0 + Ink::LABEL.width(&name);
        if has_badge {
            board.add(badge(story, id, self.at_ns, (x + 12.0, y + 12.0)));
        }
        if width >= Ink::LABEL.width(&name) {
            board.add(Ink::LABEL.text((if has_badge { x + 28.0 } else { x }, y + 17.0), &name));
        }
        let term = story.run().state(id, self.at_ns).term;
        let words = [
            standing(story, id, self.at_ns).map(String::from),
            Some(format!("{} {term}", story.run().algorithm.term())),
            Some(term.to_string()),
        ];
        if let Some(word) = words.into_iter().flatten().find(|word| Ink::SOFT.width(word) <= width) {
            board.add(Ink::SOFT.text((x, y + 41.0), &word));
        }
    }

    fn column(
        &self,
        board: &mut Board,
        id: ServerId,
        [x, top, width, height]: Area,
        indexes: core::ops::Range<u64>,
    ) {
        let state = self.story.run().state(id, self.at_ns);
        let y = |index: u64| top + ROW * (index - indexes.start) as f64;
        let compacted = state.log.snapshot.last.index.min(indexes.end - 1);
        if compacted >= indexes.start {
            let area = [x, top, width, y(compacted) + height - top];
            board.plate(area, Paint::Well);
            if Ink::SOFT.width("snapshot") <= width + 2.0 {
                board.add(Ink::SOFT.centred((x + width / 2.0, top + area[3] / 2.0 + 4.5), "snapshot"));
            }
        }
        for entry in indexes
            .clone()
            .filter_map(|index| state.log.entry(index))
            .filter(|entry| entry.payload != Payload::Gap)
        {
            self.cell(board, id, entry, [x, y(entry.position.index), width, height]);
        }
        if indexes.contains(&state.commit_index) {
            board.fill([x - 1.0, y(state.commit_index) + height - 0.5, width + 2.0, 3.5], Paint::Ink);
        }
    }

    fn cell(&self, board: &mut Board, id: ServerId, entry: &Entry, area @ [x, y, width, height]: Area) {
        let (state, Position { term, index }) = (self.story.run().state(id, self.at_ns), entry.position);
        let ink = if index <= state.commit_index {
            board.fill(area, hue(term));
            Ink::on(hue(term))
        } else {
            let outline = Element::rect((x + 1.0, y + 1.0), ((width - 2.0).max(1.0), height - 2.0))
                .with("fill", Paint::Paper);
            board.add(
                outline
                    .with("stroke", hue(term).edge())
                    .with("stroke-width", "1.8")
                    .with("stroke-dasharray", "4 3"),
            );
            Ink::LABEL
        };
        let (plain, baseline) = (Ink { is_bold: false, ..ink }, y + height / 2.0 + 4.5);
        let (number, word) = (term.to_string(), contents(self.story, state, entry));
        let ink = if matches!(entry.payload, Payload::Empty | Payload::Omitted) { plain } else { ink };
        let rule = x + plain.width(&number) + 7.0;
        if rule + 3.0 + ink.width(&word) <= x + width + 1.0 {
            board.add(plain.text((x + 4.0, baseline), &number));
            board.fill([rule, y + 6.0, 1.0, height - 12.0], ink.paint);
            board.add(ink.text((rule + 4.0, baseline), &word));
            let rest = rule + 7.0 + ink.width(&word);
            if let Some(old) =
                self.replaced(id, entry).filter(|old| rest + plain.width(old) <= x + width + 2.0)
            {
                board.add(plain.text((rest, baseline), &old).with("text-decoration", "line-through"));
            }
        } else if ink.width(&word) <= width {
            board.add(ink.centred((x + width / 2.0, baseline), &word));
        } else if plain.width(&number) <= width {
            board.add(plain.centred((x + width / 2.0, baseline), &number));
        }
        let target = choices::of_entry(self.story, entry, &word, self.at_ns);
        board.repeats.extend(target.repeat.clone().map(|name| (name, area)));
        board.targets.push((area, target));
    }

    /// The entry that this server previously had at the same index, if any.
    fn replaced(&self, id: ServerId, entry: &Entry) -> Option<String> {
        let earlier = self.story.run().history(id).iter().filter(|(from_ns, _)| *from_ns <= self.at_ns);
        earlier.rev().find_map(|(_, state)| {
            let old = state
                .log
                .entry(entry.position.index)
                .filter(|old| old.position != entry.position && old.payload != Payload::Gap)?;
            Some(contents(self.story, state, old))
        })
    }

    fn are_equal(&self) -> bool {
        let last = |id| self.story.run().state(id, self.at_ns).log.last();
        last(0).index > 0 && self.story.run().servers().iter().all(|id| last(id) == last(0))
    }
}
