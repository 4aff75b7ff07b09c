//! Draws lifelines, leaders, faults and messages over time. It needs only a trace, so it can also draw the semi-synchronous run
//! that Raft is compared with.

use super::{
    labels::{Label, Labels, Place, Rank},
    layout::{AXIS, Layout},
    story::server,
};
use crate::{
    board::{Area, Board, Ink},
    marks,
    picture::{Element, Paint, Path, measure::fitting},
};
use quorate_model::{
    protocol::raft::ServerId,
    trace::{Arrival, EventKind, Loss, Message, NetworkSplit, Style, Topic, Trace},
};

/// The maximum number of arrows. Later messages are left out, because they would only clutter the picture.
const MAX_ARROWS: usize = 120;
/// The height of a tab on the time axis.
pub(super) const TAB: f64 = 20.0;

pub(super) struct Diagram<'a> {
    pub(super) trace: &'a Trace,
    pub(super) layout: &'a Layout,
    pub(super) now_ns: u64,
    pub(super) board: &'a mut Board,
    pub(super) labels: Labels,
    /// The marks on lifelines. They are drawn last, on top of the arrows.
    symbols: Vec<(ServerId, f64, Option<Element>)>,
    /// The walls that show network splits. Each entry is (x position, split).
    walls: Vec<(f64, &'a NetworkSplit)>,
}

impl<'a> Diagram<'a> {
    /// Draws the axis, the lifelines and the network splits.
    pub(super) fn new(board: &'a mut Board, trace: &'a Trace, layout: &'a Layout, now_ns: u64) -> Self {
        let mut diagram = Diagram {
            trace,
            layout,
            now_ns,
            board,
            labels: Labels::default(),
            symbols: Vec::new(),
            walls: Vec::new(),
        };
        for at_ns in (0..=layout.until_ns / layout.step_ns()).map(|step| step * layout.step_ns()) {
            let y = layout.y(at_ns);
            diagram.board.add(Element::line((layout.left + AXIS, y), (layout.right, y), Paint::Line, 1.0));
        }
        layout.order.iter().for_each(|id| diagram.lifeline(*id));
        trace.splits.iter().for_each(|split| diagram.split(split));
        diagram
    }

    /// Draws a server's name and its role at the start.
    pub(super) fn head(&mut self, id: ServerId, name: &str, badge: impl Fn((f64, f64)) -> Element) {
        let (x, top) = (self.layout.x(id), self.layout.top);
        if self.layout.pitch >= 24.0 {
            self.board
                .add(Ink::BOLD.centred((x, top - 56.0), &fitting(name, 14.0, true, self.layout.pitch + 2.0)));
            self.board.add(badge((x, top - 34.0)));
        }
    }

    /// The events of a server, each with its time.
    pub(super) fn events(&self, id: ServerId) -> impl Iterator<Item = (u64, EventKind)> + use<'a> {
        let trace = self.trace;
        let actor = (0..)
            .map(quorate_model::trace::ActorAt)
            .take(trace.actors.len())
            .find(|at| server(trace, *at) == Some(id));
        trace
            .events
            .iter()
            .filter(move |event| Some(event.actor) == actor)
            .map(|event| (event.at_ns, event.what))
    }

    /// A lifeline is dotted while its server is off.
    fn lifeline(&mut self, id: ServerId) {
        let (x, layout) = (self.layout.x(id), self.layout);
        self.labels.avoid((x, layout.top), (x, layout.bottom));
        let (mut from_y, mut is_off) = (layout.top - 8.0, false);
        let switches = self.events(id).filter_map(|(at_ns, what)| match what {
            EventKind::Killed | EventKind::Crashed | EventKind::Paused => Some((at_ns, true)),
            EventKind::Restarted | EventKind::Resumed => Some((at_ns, false)),
            _ => None,
        });
        for (at_ns, goes_off) in
            switches.take_while(|(at_ns, _)| *at_ns <= self.now_ns).chain([(self.now_ns, false)])
        {
            let line = Element::line((x, from_y), (x, layout.y(at_ns)), Paint::Edge, 1.3);
            self.board.add(if is_off { line.with("stroke-dasharray", "2 5") } else { line });
            (from_y, is_off) = (layout.y(at_ns), goes_off);
        }
    }

    fn split(&mut self, split: &'a NetworkSplit) {
        let Diagram { trace, layout, now_ns, .. } = *self;
        let sides: Vec<Vec<ServerId>> = split
            .groups
            .iter()
            .map(|group| group.iter().filter_map(|actor| server(trace, *actor)).collect())
            .collect();
        let side = |id| sides.iter().position(|side| side.contains(&id));
        let is_cut =
            |pair: &&[ServerId]| side(pair[0]).zip(side(pair[1])).is_some_and(|(one, other)| one != other);
        let middle = |pair: &[ServerId]| layout.x(pair[0]) * 0.55 + layout.x(pair[1]) * 0.45;
        // Draw a wall only for a two-way split that involves every server. Otherwise it would seem to block unaffected messages.
        let is_wall = !split.is_one_way && layout.order.iter().all(|id| side(*id).is_some());
        let xs: Vec<f64> =
            layout.order.windows(2).filter(|pair| is_wall && is_cut(pair)).map(middle).collect();
        let (top, bottom, width) =
            (layout.y(split.from_ns), layout.y(split.to_ns), (layout.pitch / 6.0).clamp(6.0, 16.0));
        for &x in &xs {
            self.walls.push((x, split));
            self.labels.reserve([x - width / 2.0, top, width, bottom - top]);
            if split.from_ns < now_ns {
                self.board.add(marks::wall(
                    (x - width / 2.0, top),
                    (width, layout.y(split.to_ns.min(now_ns)) - top),
                ));
            }
        }
        let Some(x) = xs.first().copied().or_else(|| Some(layout.x(*sides.iter().flatten().next()?))) else {
            return;
        };
        let names = |side: usize| {
            split.groups[side].iter().map(|actor| trace.name(*actor)).collect::<Vec<_>>().join(", ")
        };
        let link = format!("{} {} {} down", names(0), if split.is_one_way { "→" } else { "↔" }, names(1));
        let words: &[&str] = if is_wall { &["network split", "split"] } else { &[&link, "link down"] };
        self.labels.add(Label::new(Rank::Problem, (split.from_ns, (x, top)), Place::Above, Ink::BAD, words));
        if split.to_ns <= layout.until_ns {
            self.labels.add(Label::new(
                Rank::Note,
                (split.to_ns, (x, bottom)),
                Place::Below,
                Ink::BOLD,
                &["healed"],
            ));
        }
    }

    /// Puts a mark on a lifeline. If the axis couldn't make room for it, it moves down a little. Returns its position, or `None`
    /// if that doesn't help either.
    pub(super) fn symbol(
        &mut self,
        id: ServerId,
        at_ns: u64,
        size: f64,
        draw: impl Fn((f64, f64)) -> Element,
    ) -> Option<(f64, f64)> {
        let (x, y) = self.layout.point(id, at_ns);
        let is_free = |y: &f64| {
            self.symbols.iter().all(|(other, at, _)| *other != id || (at - y).abs() >= size / 2.0 + 10.0)
        };
        let y = (0..14)
            .map(|shift| y + 2.0 * f64::from(shift))
            .find(is_free)
            .filter(|_| self.layout.pitch >= 20.0)?;
        self.labels.reserve([x - size / 2.0, y - size / 2.0, size, size]);
        self.symbols.push((id, y, (at_ns <= self.now_ns).then(|| draw((x, y)))));
        Some((x, y))
    }

    /// Marks crashes, restarts and pauses.
    pub(super) fn faults(&mut self, id: ServerId) {
        for (at_ns, what) in self.events(id) {
            let (point, word) = match what {
                EventKind::Killed | EventKind::Crashed => {
                    (self.symbol(id, at_ns, 24.0, marks::death), "crashes")
                }
                EventKind::Restarted => (self.symbol(id, at_ns, 20.0, marks::restart), "restarts"),
                EventKind::Paused => (Some(self.layout.point(id, at_ns)), "pauses"),
                EventKind::Resumed => (Some(self.layout.point(id, at_ns)), "wakes up"),
                EventKind::Installed { .. } if self.is_snapshot_arriving(id, at_ns) => {
                    (Some(self.layout.point(id, at_ns)), "snapshot")
                }
                _ => continue,
            };
            if let Some(point) = point {
                // Messages follow a restart at once, and their labels need the room below it.
                let place = if what == EventKind::Restarted { Place::AboveLeft } else { Place::Right };
                self.labels.add(Label::new(Rank::Role, (at_ns, point), place, Ink::BOLD, &[word]));
            }
        }
    }

    /// True if a snapshot loaded at `at_ns` came from the leader. A server also loads its own snapshot when it restarts.
    fn is_snapshot_arriving(&self, id: ServerId, at_ns: u64) -> bool {
        !self.events(id).any(|event| event == (at_ns, EventKind::Restarted))
    }

    /// Draws a bar for each period in which a server believes it is the leader.
    pub(super) fn reigns(&mut self, id: ServerId, has_terms: bool) {
        let (x, mut since_ns) = (self.layout.x(id), None);
        let mut bars = Vec::new();
        for (at_ns, what) in self.events(id).chain([(self.trace.end_ns, EventKind::Crashed)]) {
            match what {
                EventKind::Leads { epoch, .. } => {
                    since_ns = since_ns.or(Some(at_ns));
                    if let Some(point) = self.symbol(id, at_ns, 24.0, |point| marks::leader(point, 22.0)) {
                        let words = [&format!("leads term {epoch}"), &format!("term {epoch}"), "leads"];
                        self.labels.add(Label::new(
                            Rank::Role,
                            (at_ns, point),
                            Place::Right,
                            Ink::BOLD,
                            &words[if has_terms { 0 } else { 2 }..],
                        ));
                    }
                }
                EventKind::StepsDown { .. } | EventKind::Killed | EventKind::Crashed => {
                    bars.extend(since_ns.take().map(|from_ns| (from_ns, at_ns)));
                    if matches!(what, EventKind::StepsDown { .. }) {
                        let point = (x, self.layout.y(at_ns) + 10.0);
                        self.labels.add(Label::new(
                            Rank::Role,
                            (at_ns, point),
                            Place::Left,
                            Ink::BOLD,
                            &["steps down", "steps\ndown"],
                        ));
                    }
                }
                _ => {}
            }
        }
        for (from_ns, to_ns) in bars {
            let bar =
                |to_ns| [x - 4.0, self.layout.y(from_ns), 8.0, self.layout.y(to_ns) - self.layout.y(from_ns)];
            self.labels.reserve(bar(to_ns));
            if from_ns < self.now_ns {
                self.board.fill(bar(to_ns.min(self.now_ns)), Paint::Lead);
            }
        }
    }

    /// Draws messages between servers. Messages that a server sends together share one line in each direction.
    pub(super) fn messages(&mut self, messages: &[&Message]) {
        let is_together = |one: &&Message, other: &&Message| {
            (one.from, one.sent_ns, one.topic) == (other.from, other.sent_ns, other.topic)
        };
        for together in messages.chunk_by(is_together).take(MAX_ARROWS) {
            let Some(from) = server(self.trace, together[0].from) else { continue };
            for direction in [-1.0, 1.0] {
                let ends = together.iter().filter_map(|message| self.end(from, message, direction));
                self.arrow(from, together[0], &ends.collect::<Vec<_>>());
            }
        }
    }

    /// Where and when a message ends, and whether it arrives. `None` if it goes in the other direction.
    fn end(&self, from: ServerId, message: &Message, direction: f64) -> Option<(f64, u64, bool)> {
        let (from_x, to_x) = (self.layout.x(from), self.layout.x(server(self.trace, message.to)?));
        let (Arrival::At(end_ns) | Arrival::InTransit(end_ns) | Arrival::Lost(end_ns, _)) = message.arrival;
        let distance = (to_x - from_x) * direction;
        let walls =
            self.walls.iter().filter(|(_, split)| (split.from_ns..split.to_ns).contains(&message.sent_ns));
        let to_walls =
            walls.map(|(x, _)| (x - from_x) * direction).filter(|way| (0.0..distance).contains(way));
        let way = match message.arrival {
            Arrival::Lost(_, Loss::Cut) => to_walls.fold(distance, f64::min) - 13.0,
            Arrival::Lost(..) => distance - 13.0,
            // A candidate's mark would hide the head of the arrow.
            _ if message.topic == Topic::Vote => distance - 13.0,
            Arrival::At(_) | Arrival::InTransit(_) => distance - 4.0,
        };
        let at_ns = message.sent_ns + (end_ns.saturating_sub(message.sent_ns) as f64 * way / distance) as u64;
        (distance > 0.0).then_some((
            from_x + way.max(2.0) * direction,
            at_ns,
            !matches!(message.arrival, Arrival::Lost(..)),
        ))
    }

    fn arrow(&mut self, from: ServerId, message: &Message, ends: &[(f64, u64, bool)]) {
        let start = self.layout.point(from, message.sent_ns);
        let way = |x: f64| (x - start.0).abs();
        let Some(&(far_x, far_ns, _)) = ends.iter().max_by_key(|(x, ..)| way(*x) as u32) else { return };
        let point = |share: f64| {
            (start.0 + (far_x - start.0) * share, start.1 + (self.layout.y(far_ns) - start.1) * share)
        };
        self.labels.avoid(start, point(1.0));
        if message.sent_ns >= self.now_ns {
            return;
        }
        let done =
            ((self.now_ns - message.sent_ns) as f64 / (far_ns - message.sent_ns).max(1) as f64).min(1.0);
        let line = Element::line(start, point(done), Paint::Ink, 1.3);
        self.board.add(if message.style == Style::Reply {
            line.with("stroke-dasharray", "4 3")
        } else {
            line
        });
        for (share, arrives) in ends.iter().map(|(x, _, arrives)| (way(*x) / way(far_x), *arrives)) {
            match arrives {
                true => self.board.add(marks::arrowhead(start, point(share.min(done)), Paint::Ink)),
                false if share <= done => self.board.add(small_cross(point(share))),
                false => {}
            }
        }
    }

    /// Draws the marks, the labels, and the axis with a tab for each of `instants`. The first is the player's current time.
    pub(super) fn finish(mut self, instants: &[u64]) {
        let layout = self.layout;
        for (at, at_ns) in instants.iter().enumerate().rev() {
            let ends = [(layout.left + AXIS - 2.0, layout.y(*at_ns)), (layout.right, layout.y(*at_ns))];
            if at == 0 {
                self.board.add(Element::line(ends[0], ends[1], Paint::Accent, 2.5));
            } else {
                self.board
                    .add(Element::line(ends[0], ends[1], Paint::Ink, 1.2).with("stroke-dasharray", "5 4"));
                self.labels.avoid(ends[0], ends[1]);
            }
        }
        self.board.add(Element::group().children(self.symbols.into_iter().filter_map(|(.., symbol)| symbol)));
        self.labels.draw(self.board, layout, self.now_ns);
        let x = layout.left + AXIS - 5.0;
        self.board.add(Ink::SOFT.ending((x, layout.top - 14.0), layout.unit().symbol()));
        for at_ns in (0..=layout.until_ns / layout.step_ns()).map(|step| step * layout.step_ns()) {
            if instants.iter().all(|tab_ns| (layout.y(*tab_ns) - layout.y(at_ns)).abs() > TAB - 2.0) {
                self.board.add(Ink::SOFT.ending((x, layout.y(at_ns) + 4.5), &layout.number(at_ns)));
            }
        }
        for (at, at_ns) in instants.iter().enumerate() {
            if at == 0 || (layout.y(*at_ns) - layout.y(instants[0])).abs() >= TAB {
                tab(self.board, tab_area(layout, *at_ns), &layout.number(*at_ns), at == 0);
            }
        }
    }
}

pub(super) fn tab_area(layout: &Layout, at_ns: u64) -> Area {
    [layout.left + 1.0, layout.y(at_ns) - TAB / 2.0, AXIS - 1.0, TAB]
}

/// Draws a tab on the time axis: filled for the player's current time, and outlined for the earlier instant.
pub(super) fn tab(board: &mut Board, [x, y, width, height]: Area, text: &str, is_now: bool) {
    let (fill, edge, paint) = if is_now {
        (Paint::Accent, Paint::Accent, Paint::Paper)
    } else {
        (Paint::Paper, Paint::Ink, Paint::Ink)
    };
    let frame = Element::rect((x, y), (width, height)).with("rx", "3").with("fill", fill);
    board.add(frame.with("stroke", edge).with("stroke-width", "1.5"));
    board.add(Ink { paint, ..Ink::LABEL }.centred((x + width / 2.0, y + height / 2.0 + 4.5), text));
}

fn small_cross((x, y): (f64, f64)) -> Element {
    let path = Path::default()
        .to((x - 4.0, y - 4.0))
        .line((x + 4.0, y + 4.0))
        .to((x + 4.0, y - 4.0))
        .line((x - 4.0, y + 4.0));
    Element::path(path.0, Paint::None).with("stroke", Paint::Ink).with("stroke-width", "2")
}
