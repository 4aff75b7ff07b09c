//! Draws the axis, the arrows and the value bands, up to the instant shown.

use super::{
    RuleRun, choices,
    layout::{AXIS, Layout, TOP, words},
    notes::Notes,
};
use crate::{
    board::{Area, Board, Ink},
    marks::{self, hatch},
    picture::{Element, Paint, measure::fitting},
    text::{Unit, span},
    time_scale::round_step,
};
use quorate_model::{
    consistency::Merge,
    trace::{Actor, ActorAt, Arrival, EventKind, Keeps, Loss, Message, Standing, Style, Topic},
    util::{OrderBy, distinct},
};

/// The maximum number of arrows. Later messages are left out, because they would only clutter the picture.
const MAX_ARROWS: usize = 200;
/// The height of the tab that shows the current time.
const TAB: f64 = 20.0;

struct Diagram<'a> {
    run: &'a RuleRun,
    layout: &'a Layout,
    now_ns: u64,
    board: Board,
    notes: Notes<'a>,
}

/// Draws the diagram up to `now_ns`. `height` is the length of the time axis.
pub(super) fn draw(run: &RuleRun, now_ns: u64, width: f64, height: f64) -> Board {
    let layout = &Layout::new(run, width, height);
    let now_ns = now_ns.min(layout.until_ns);
    let mut diagram =
        Diagram { run, layout, now_ns, board: Board::default(), notes: Notes::new(run, layout, now_ns) };
    diagram.axis();
    (0..run.dc_count()).for_each(|dc| diagram.head(dc));
    (1..run.dc_count()).for_each(|dc| diagram.gap(dc));
    diagram.disagreements();
    diagram.splits();
    let messages = run
        .trace()
        .messages
        .iter()
        .filter(|message| !matches!(message.topic, Topic::Heartbeat | Topic::Stored | Topic::Members));
    messages.take(MAX_ARROWS).for_each(|message| diagram.arrow(message));
    (0..run.dc_count()).flat_map(|dc| run.nodes(dc)).for_each(|node| diagram.bands(node));
    diagram.now();
    let Diagram { mut board, notes, .. } = diagram;
    board.size = (width, notes.draw(&mut board));
    board
}

/// Fills an area with the hue of a value's writer. A merged value is neutral, with its writers' hues along the bottom.
pub(super) fn fill(board: &mut Board, run: &RuleRun, merge: &Merge, area: Area) -> Ink {
    let [x, y, width, height] = area;
    let paint = match merge.kept[..] {
        [only] if merge.value.is_some() && merge.value == run.trace().versions.get(only).value => {
            run.hue(only)
        }
        _ => Paint::Well,
    };
    board.plate(area, paint);
    if merge.kept.len() > 1 {
        let (each, foot) = (width / merge.kept.len() as f64, height.min(5.0));
        // Nodes receive the versions in different orders, but equal values must look the same.
        for (at, version) in distinct(merge.kept.iter()).into_iter().enumerate() {
            board.plate([x + each * at as f64, y + height - foot, each, foot], run.hue(*version));
        }
    }
    Ink::on(paint)
}

impl Diagram<'_> {
    /// The time between two axis labels, and the unit of the labels.
    fn scale(&self) -> (u64, Unit) {
        let step_ns = round_step(self.layout.until_ns.div_ceil(7));
        (step_ns, Unit::of_axis(step_ns, self.layout.until_ns))
    }

    fn axis(&mut self) {
        let (step_ns, unit) = self.scale();
        let label = |y, text: &str| Ink::SOFT.text((AXIS - 2.0, y), text).with("text-anchor", "end");
        self.board.add(label(TOP - 14.0, unit.symbol()));
        for at_ns in (0..=self.layout.until_ns / step_ns).map(|step| step * step_ns) {
            let y = self.layout.y(at_ns);
            self.board.add(Element::line((AXIS + 2.0, y), (self.layout.width, y), Paint::Line, 1.0));
            if (y - self.layout.y(self.now_ns)).abs() > TAB {
                self.board.add(label(y + 4.5, &unit.number(at_ns, 3)));
            }
        }
    }

    /// Draws a line at the instant shown, with a tab that shows the time.
    fn now(&mut self) {
        let (y, unit) = (self.layout.y(self.now_ns), self.scale().1);
        let is_short = unit.number(self.layout.until_ns, 0).len() < 2;
        let time = unit.number(self.now_ns, is_short.into());
        self.board.add(Element::line((AXIS, y), (self.layout.width, y), Paint::Accent, 2.5));
        self.board.add(
            Element::rect((0.0, y - TAB / 2.0), (AXIS + 2.0, TAB))
                .with("rx", "3")
                .with("fill", Paint::Accent),
        );
        self.board.add(
            Ink { paint: Paint::Paper, ..Ink::on(Paint::Accent) }.centred((AXIS / 2.0 + 1.0, y + 4.5), &time),
        );
    }

    fn gap(&mut self, dc: usize) {
        let Diagram { run, layout, now_ns, .. } = *self;
        let area = [layout.groups[dc - 1].1, TOP, layout.gap, layout.bottom - TOP];
        self.board.targets.push((area, choices::of_gap(run, dc, now_ns)));
    }

    fn head(&mut self, dc: usize) {
        let Diagram { run, layout, now_ns, .. } = *self;
        let (left, right) = layout.groups[dc];
        let name = fitting(&run.dc_name(dc), 15.0, true, right - left + layout.gap / 2.0);
        self.board.add(Element::line((left, 2.0), (right, 2.0), Paint::Ink, 2.0));
        self.board.add(if layout.front(dc).1 < 0.0 && right - left < 200.0 {
            Ink::TITLE.text((right, 22.0), &name).with("text-anchor", "end")
        } else {
            Ink::TITLE.text((left, 22.0), &name)
        });
        self.board.targets.push(([left, 2.0, right - left, 28.0], choices::of_dc(run, dc, now_ns)));
        for node in run.nodes(dc) {
            let (x, (left, right)) = (layout.x(node), layout.column(node));
            self.lifeline(node);
            if right - left >= 26.0 {
                let name = fitting(&run.trace().name(node), 13.0, true, right - left + 2.0);
                self.board.add(Ink::on(Paint::Paper).centred((x, 48.0), &name));
                if run.trace().standing(node, 0).is_replica() {
                    let leads = run.leader(dc, 0) == node;
                    self.board.add(marks::role(run.trace().actor(node), Keeps::Log, leads, false, (x, 69.0)));
                }
            }
            self.board.targets.push((
                [left, 34.0, right - left, layout.bottom - 34.0],
                choices::of_node(run, node, now_ns),
            ));
        }
    }

    /// Draws a lifeline that is dotted while its node is down, or not in the cluster.
    fn lifeline(&mut self, node: ActorAt) {
        let Diagram { run, layout, now_ns, .. } = *self;
        let line =
            |top, bottom| Element::line((layout.x(node), top), (layout.x(node), bottom), Paint::Edge, 1.2);
        let mut y = TOP - 14.0;
        let mut gaps: Vec<_> = run.trace().absences(node).chain(run.outages(node)).collect();
        gaps.order();
        for (from_ns, to_ns) in gaps.into_iter().filter(|(from_ns, _)| *from_ns <= now_ns) {
            let top = if from_ns == 0 { y } else { layout.y(from_ns).max(y) };
            self.board.add(line(y, top));
            y = layout.y(to_ns.min(now_ns)).max(top);
            self.board.add(line(top, y).with("stroke-dasharray", "2 5"));
        }
        self.board.add(line(y, layout.y(now_ns)));
    }

    fn hatched(&mut self, x: f64, width: f64, (from_ns, to_ns): (u64, u64)) {
        if from_ns < self.now_ns {
            let (top, bottom) = (self.layout.y(from_ns), self.layout.y(to_ns.min(self.now_ns)));
            self.board.add(
                Element::rect((x, top), (width, bottom - top))
                    .with("fill", Paint::Paper)
                    .with("stroke", Paint::Bad),
            );
            self.board.add(hatch((x, top), (width, bottom - top)));
        }
    }

    fn disagreements(&mut self) {
        for (from_ns, to_ns) in self.run.disagreements() {
            self.hatched(AXIS + 4.0, if self.layout.is_wide { 14.0 } else { 9.0 }, (from_ns, to_ns));
            let (top, bottom) = (self.layout.y(from_ns), self.layout.y(to_ns.min(self.now_ns)));
            if self.layout.is_wide && bottom - top > 3.0 * Ink::LINE {
                let text = if to_ns > self.now_ns {
                    "values differ".into()
                } else {
                    format!("values differ for {}", span(to_ns - from_ns))
                };
                let corner = (AXIS + 24.0, f64::midpoint(top, bottom) - 1.5 * Ink::LINE);
                self.board.add(Element::rect(corner, (82.0, 3.0 * Ink::LINE)).with("fill", Paint::Paper));
                self.board.paragraph(corner, 80.0, Ink { size: 13.0, ..Ink::BAD }, &text);
            }
        }
    }

    /// Draws a wall between neighbouring leaders that can't reach each other.
    fn splits(&mut self) {
        let Diagram { run, layout, .. } = *self;
        for (split, dc) in
            run.trace().splits.iter().flat_map(|split| (1..run.dc_count()).map(move |dc| (split, dc)))
        {
            let side =
                |dc| split.groups.iter().position(|group| group.contains(&run.leader(dc, split.from_ns)));
            if side(dc - 1).zip(side(dc)).is_some_and(|(left, right)| left != right) {
                let (x, top) = (layout.groups[dc].0 - layout.gap / 2.0 - 6.0, layout.y(split.from_ns));
                if split.from_ns < self.now_ns {
                    self.board
                        .add(marks::wall((x, top), (12.0, layout.y(split.to_ns.min(self.now_ns)) - top)));
                }
                self.notes.wall([x, top, 12.0, layout.y(split.to_ns) - top], split.from_ns);
            }
        }
    }

    fn arrow(&mut self, message: &Message) {
        let Diagram { run, layout, now_ns, .. } = *self;
        let (Arrival::At(end_ns) | Arrival::InTransit(end_ns) | Arrival::Lost(end_ns, _)) = message.arrival;
        let is_lost = matches!(message.arrival, Arrival::Lost(..));
        // A message to a node that is down gets all the way there.
        let is_dropped = matches!(message.arrival, Arrival::Lost(_, loss) if loss != Loss::Off);
        let stop_ns = if is_dropped { message.sent_ns + (end_ns - message.sent_ns) * 9 / 20 } else { end_ns };
        let (from_x, to_x) = (layout.edge(message.from, message.to), layout.edge(message.to, message.from));
        let point = |at_ns: u64| {
            let at_ns = at_ns.min(layout.until_ns);
            let share = if at_ns >= end_ns {
                1.0
            } else {
                (at_ns - message.sent_ns) as f64 / (end_ns - message.sent_ns) as f64
            };
            (from_x + (to_x - from_x) * share, layout.y(at_ns))
        };
        let start = (from_x, layout.y(message.sent_ns));
        let is_of_nodes =
            [message.from, message.to].iter().all(|at| matches!(run.trace().actor(*at), Actor::Node(_)));
        let is_far = run.dc(message.from) != run.dc(message.to);
        let is_for_newcomer = run.trace().standing(message.to, message.sent_ns) == Standing::Joining;
        if is_of_nodes
            && !is_far
            && !is_for_newcomer
            && (is_lost || !layout.is_wide || (to_x - from_x).abs() < 20.0)
        {
            return;
        }
        self.notes.line(start, point(stop_ns));
        if message.sent_ns > now_ns {
            return;
        }
        let (paint, weight) = match (is_of_nodes, is_far) {
            (true, true) => (Paint::Ink, 2.0),
            (true, false) if is_for_newcomer => (Paint::Ink, 2.0),
            (true, false) => (Paint::Edge, 1.2),
            (false, _) => (Paint::Ink, 1.3),
        };
        let tip = point(stop_ns.min(now_ns));
        let line = Element::line(start, tip, paint, weight);
        self.board.add(if message.style == Style::Reply {
            line.with("stroke-dasharray", "4 3")
        } else {
            line
        });
        self.board.add(if is_lost && stop_ns <= now_ns {
            marks::cross(tip, Paint::Bad)
        } else {
            marks::arrowhead(start, tip, paint)
        });
        if is_of_nodes && is_far {
            let what = match (message.topic, message.version) {
                (Topic::Propose, _) => "a write to vote on".into(),
                (Topic::Vote, _) => "its vote".into(),
                (_, version) => {
                    version.map_or_else(|| "several changes".into(), |version| run.write(version))
                }
            };
            // Arrows cross in the middle, so only the first half of each arrow can be pressed.
            let (x, y) = (f64::midpoint(start.0, tip.0), f64::midpoint(start.1, tip.1));
            let area = [start.0.min(x), start.1, (start.0 - x).abs(), (y - start.1).max(24.0)];
            self.board.targets.push((area, choices::of_message(run, message, &what)));
        }
    }

    /// Draws one band for each value of a node, with gaps while the node is down.
    fn bands(&mut self, node: ActorAt) {
        let Diagram { run, layout, now_ns, .. } = *self;
        let (mut current, mut since_ns, mut is_up) = (None::<&Merge>, 0, true);
        let mut symbols = Vec::new();
        let events = (0..).zip(&run.trace().events[..run.trace().events_until(now_ns)]);
        for (index, event) in events.filter(|(_, event)| event.actor == node) {
            let (at, before) = ((layout.x(node), layout.y(event.at_ns)), current.filter(|_| is_up));
            match event.what {
                EventKind::Merged { .. } => match run.shown().find(|merge| merge.event == index) {
                    Some(merge)
                        if current.is_none_or(|old| (old.value, &old.kept) != (merge.value, &merge.kept)) =>
                    {
                        current = Some(merge);
                    }
                    _ => continue,
                },
                EventKind::Killed | EventKind::Crashed => {
                    is_up = false;
                    symbols.push((at.1, marks::death(at)));
                }
                EventKind::Becomes(Standing::Left) => is_up = false,
                EventKind::Restarted => {
                    is_up = run.trace().standing(node, event.at_ns) != Standing::Left;
                    symbols.push((at.1, marks::restart(at)));
                }
                EventKind::Leads { .. }
                    if symbols.last().map_or(event.at_ns > 0, |(y, _)| at.1 - y > 24.0) =>
                {
                    symbols.push((at.1, marks::leader(at, 22.0)));
                }
                _ => continue,
            }
            self.band(before, (since_ns, event.at_ns), &symbols);
            since_ns = event.at_ns;
        }
        self.band(current.filter(|_| is_up), (since_ns, now_ns), &symbols);
        if layout.column(node).1 - layout.column(node).0 >= 20.0 {
            self.board.add(Element::group().children(symbols.into_iter().map(|(_, symbol)| symbol)));
        }
    }

    fn band(&mut self, merge: Option<&Merge>, (from_ns, to_ns): (u64, u64), symbols: &[(f64, Element)]) {
        const LINE: f64 = 16.0;
        let Some(merge) = merge.filter(|_| from_ns < to_ns) else { return };
        let ((left, right), top, bottom) =
            (self.layout.column(merge.node), self.layout.y(from_ns), self.layout.y(to_ns) - 1.5);
        let ink = fill(&mut self.board, self.run, merge, [left, top, right - left, bottom - top]);
        let lines: Vec<&str> =
            words(merge.value.map_or("deleted", |value| self.run.trace().texts.get(value))).collect();
        let clearance =
            |edge: f64| if symbols.iter().any(|(y, _)| (y - edge).abs() < 12.0) { 12.0 } else { 0.0 };
        let top = top + clearance(top);
        if right - left >= 26.0 && top + LINE * lines.len() as f64 + 5.0 <= bottom - clearance(bottom) {
            for (at, line) in (1..).zip(lines) {
                let at = (self.layout.x(merge.node), top + LINE * f64::from(at));
                self.board.add(ink.centred(at, &fitting(line, 13.0, true, right - left)));
            }
        }
    }
}
