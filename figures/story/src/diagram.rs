//! Draws a story. Each row has a sentence, and one mark or one group of level arrows.

use crate::{
    columns::Column,
    layout::{BADGE, Layout, Line, MARGIN, SMALL, SMALL_LINE, SWATCH},
    names::Names,
    sentence,
};
use quorate_kit::{
    marks,
    picture::{Element, Paint, Part, text_width},
};
use quorate_model::trace::{ActorAt, Arrival, Loss, Message, OpAt, Outcome, Running, Topic};
use quorate_story::{BeatKind, NodeState, Row, Story, Switch, Weight};

const BAND: f64 = 9.0;
/// The hues of the writes that the fact is about, and of all others.
const STRONG: [u8; 2] = [4, 1];
const PALE: [u8; 3] = [5, 2, 3];

pub struct Diagram {
    pub picture: Element,
    /// Each row, with the height of its arrows and marks.
    pub rows: Vec<(Row, f64)>,
    /// The actors of each column, with its distance from the left edge.
    pub columns: Vec<(Vec<ActorAt>, f64)>,
}

/// The story in at most this room. It is only taller if the rows that it needs don't fit.
pub fn diagram(story: &Story, room: (f64, f64)) -> Diagram {
    let drawing = Drawing { story, layout: Layout::new(story, room) };
    let layout = &drawing.layout;
    let told = |line: &Line| sentence(story, &line.row.beat).to_string();
    let title =
        layout.lines.iter().find(|line| line.row.beat.weight == Weight::Fact).map(told).unwrap_or_default();
    let picture =
        Element::svg(layout.size, title, layout.lines.iter().map(told).collect::<Vec<_>>().join(" "))
            .children(layout.lines.iter().map(|line| drawing.ground(line)))
            .children(layout.columns.iter().enumerate().map(|(at, column)| drawing.column(at, column)))
            .child(drawing.walls())
            .children(layout.lines.iter().map(|line| drawing.row(line)))
            .child(drawing.footer());
    let columns =
        layout.columns.iter().enumerate().map(|(at, column)| (column.actors.clone(), layout.x(at))).collect();
    Diagram {
        picture,
        columns,
        rows: drawing.layout.lines.into_iter().map(|line| (line.row, line.y)).collect(),
    }
}

struct Drawing<'a> {
    story: &'a Story,
    layout: Layout,
}

fn text((x, y): (f64, f64), words: &str, size: f64, paint: Paint) -> Element {
    Element::text(x, y, words).with("font-size", size).with("fill", paint)
}

impl Drawing<'_> {
    fn place(&self, actor: ActorAt) -> Option<usize> {
        self.layout.columns.iter().position(|column| column.actors.contains(&actor))
    }

    /// The colour of a write, and its opacity.
    fn colour(&self, write: OpAt) -> (Paint, f64) {
        let is_write = |op: &OpAt| self.story.trace().operation(*op).kind.is_write();
        let followed: Vec<OpAt> = self.story.fact.point.requests().filter(is_write).collect();
        let mut others = self.layout.writes.iter().filter(|op| !followed.contains(op));
        match followed.iter().position(|op| *op == write) {
            Some(at) => (Paint::Hue(STRONG[at % STRONG.len()]), 1.0),
            None => (Paint::Hue(PALE[others.position(|op| *op == write).unwrap_or(0) % PALE.len()]), 0.45),
        }
    }

    fn fact_paint(&self) -> Paint {
        if self.story.fact.kind.is_some_and(|kind| !kind.is_news()) { Paint::Bad } else { Paint::Lead }
    }

    fn ground(&self, line: &Line) -> Element {
        let width = self.layout.size.0;
        if line.row.beat.weight == Weight::Fact {
            let tint = Element::rect((0.0, line.top), (width, line.height)).with("class", "fact");
            return tint.with("fill", self.fact_paint()).with("fill-opacity", 0.11);
        }
        Element::line((0.0, line.top), (width, line.top), Paint::Line, 1.0)
    }

    fn column(&self, at: usize, column: &Column) -> Element {
        let (layout, heading) = (&self.layout, &self.layout.headings[at]);
        let (x, bottom) = (layout.x(at), layout.lines.last().map_or(0.0, |line| line.top + line.height));
        let (label_x, anchor) = if layout.has_stairs { (x + 4.0, "end") } else { (x, "middle") };
        let label = heading.lines.iter().rev().zip(0..).map(|(words, up)| {
            let y = heading.bottom - 4.0 - SMALL_LINE * f64::from(up);
            let paint = if column.node.is_some() { Paint::Ink } else { Paint::Soft };
            text((label_x, y), words, SMALL, paint).with("text-anchor", anchor).with("font-weight", "600")
        });
        let group = Element::group().with_part(Part::Actor(0, column.actors[0])).children(label);
        let group = group.child(Element::line((x, heading.bottom + 1.0), (x, bottom), Paint::Edge, 1.0));
        let Some(node) = column.node else { return group };
        let top = layout.lines.first().map_or(bottom, |line| line.top);
        let states = [(top, &layout.start[node])]
            .into_iter()
            .chain(layout.lines.iter().map(|line| (line.y, &line.row.nodes[node])));
        let mut states: Vec<(f64, &NodeState)> = states.collect();
        states.dedup_by(|later, earlier| later.1 == earlier.1);
        let ends = states.iter().skip(1).map(|(y, _)| *y).chain([bottom]);
        let bands = states
            .iter()
            .zip(ends)
            .flat_map(|((from, state), to)| self.band(x, (*from, to), state, column.actors.len()));
        group.children(bands).children(layout.start[node].leads.then(|| marks::leader((x, top - 13.0), 18.0)))
    }

    /// Siblings share the band. Several nodes are thin strands, and a node that is down is striped.
    fn band(&self, x: f64, (from, to): (f64, f64), state: &NodeState, nodes: usize) -> Vec<Element> {
        let mut colours: Vec<(Paint, f64)> = state.writes.iter().map(|write| self.colour(*write)).collect();
        let is_down = state.running != Running::On || !state.is_member;
        if colours.is_empty() && is_down {
            colours.push((Paint::Edge, 0.6));
        }
        let count = if colours.len() == 1 { nodes.min(3) } else { colours.len() };
        let (step, gap) =
            if colours.len() == 1 && count > 1 { (4.5, 1.5) } else { (BAND / count.max(1) as f64, 0.0) };
        let strand = |(at, (paint, opacity)): (usize, &(Paint, f64))| {
            let x = x + step * (at as f64 - (count as f64 - 1.0) / 2.0);
            let strand = Element::line((x, from), (x, to), *paint, step - gap)
                .with("stroke-opacity", *opacity)
                .with("class", "band");
            if is_down { strand.with("stroke-dasharray", "2 4") } else { strand }
        };
        colours.iter().cycle().take(count).enumerate().map(strand).collect()
    }

    /// True if the network parts all nodes left of this column from the other nodes.
    fn is_parted(&self, gap: usize, at_ns: u64) -> bool {
        let (left, right) = self.layout.columns.split_at(gap);
        let nodes = |columns: &[Column]| {
            columns.iter().filter(|it| it.node.is_some()).map(|it| it.actors[0]).collect::<Vec<_>>()
        };
        let (has_node, left, right) = (right[0].node.is_some(), nodes(left), nodes(right));
        let lasting = || {
            self.story
                .trace()
                .splits
                .iter()
                .filter(|it| !it.is_one_way && (it.from_ns..it.to_ns).contains(&at_ns))
        };
        has_node
            && !left.is_empty()
            && left.iter().all(|one| right.iter().all(|other| lasting().any(|it| it.separates(*one, *other))))
    }

    /// A wall has a hole where a client's message gets through.
    fn walls(&self) -> Element {
        let (layout, trace) = (&self.layout, self.story.trace());
        let mut walls = Element::group();
        for gap in 1..layout.columns.len() {
            let gets_through = |line: &Line| {
                let mut arrived = line
                    .row
                    .beat
                    .messages
                    .iter()
                    .map(|at| trace.message(*at))
                    .filter(|it| matches!(it.arrival, Arrival::At(_)));
                arrived.any(|it| (self.place(it.from) < Some(gap)) != (self.place(it.to) < Some(gap)))
            };
            let x = layout.x(gap) - layout.pitch / 2.0;
            for (at, line) in
                layout.lines.iter().enumerate().filter(|(_, line)| self.is_parted(gap, line.row.state_ns))
            {
                let hole = |line: &Line| if gets_through(line) { 8.0 } else { 0.0 };
                let to = layout.lines.get(at + 1).map_or(line.top + line.height, |next| next.y - hole(next));
                walls = walls.child(
                    Element::line((x, line.y + hole(line)), (x, to), Paint::Soft, 3.0)
                        .with("stroke-dasharray", "6 2"),
                );
            }
        }
        walls
    }

    fn row(&self, line: &Line) -> Element {
        let (layout, beat) = (&self.layout, &line.row.beat);
        let (middle, leading, is_fact) =
            (line.top + line.height / 2.0, layout.font + 3.0, beat.weight == Weight::Fact);
        let is_aside = beat.weight < Weight::Needed
            && (beat.weight < Weight::Major || matches!(beat.kind, BeatKind::Request(_)));
        let paint = if is_fact {
            self.fact_paint()
        } else if is_aside {
            Paint::Soft
        } else {
            Paint::Ink
        };
        let badges = BADGE * beat.causes.len() as f64;
        let (badge_x, x) = if layout.is_narrow {
            (layout.words_x, layout.words_x + badges)
        } else {
            (layout.words_x - badges, layout.words_x)
        };
        let first_y = middle + layout.font * 0.35 - leading * (line.words.len() as f64 - 1.0) / 2.0;
        let words = line.words.iter().zip(0..).map(|(words, at)| {
            let words = text((x, first_y + leading * f64::from(at)), words, layout.font, paint);
            if is_fact { words.with("font-weight", "600") } else { words }
        });
        let numbers = beat.causes.iter().zip(0..).flat_map(|(number, at)| {
            let x = badge_x + BADGE * f64::from(at) + 9.0;
            let number = text((x, middle + 4.5), &number.to_string(), SMALL, Paint::OnLost)
                .with("text-anchor", "middle");
            [Element::disc((x, middle), 9.0).with("fill", Paint::Lost), number]
        });
        let time =
            text((layout.words_x - badges.max(BADGE) - 6.0, middle + 4.5), &line.time, SMALL, Paint::Soft)
                .with("text-anchor", "end");
        let group = Element::group().with("class", "row").children(words).children(numbers);
        let group =
            beat.lines.first().map_or(group.clone(), |at| group.with_part(Part::Event(0, *at as u32)));
        group
            .children((!layout.is_narrow && !line.time.is_empty()).then_some(time))
            .children(self.arrows(line))
            .children(self.marks(line))
            .children(if is_fact && !layout.is_narrow { self.values(line) } else { Vec::new() })
    }

    /// Messages to alike nodes share an arrow. Those from one node share their line.
    fn arrows(&self, line: &Line) -> Vec<Element> {
        let (trace, beat, mut drawn) = (self.story.trace(), &line.row.beat, Vec::new());
        let mut arrows = Vec::new();
        for at in &beat.messages {
            let message = trace.message(*at);
            let Some(ends) =
                self.place(message.from).zip(self.place(message.to)).filter(|ends| !drawn.contains(ends))
            else {
                continue;
            };
            drawn.push(ends);
            let y = line.y
                + if matches!(beat.kind, BeatKind::Request(_)) && beat.messages.len() == 2 {
                    if drawn.len() == 1 { -4.0 } else { 4.0 }
                } else {
                    0.0
                };
            arrows.push(
                self.arrow(message, ends, y, self.paint(line, message)).with_part(Part::Message(0, *at)),
            );
        }
        arrows
    }

    fn paint(&self, line: &Line, message: &Message) -> Paint {
        let followed = |op: &OpAt| self.story.fact.point.requests().any(|other| other == *op);
        match &line.row.beat.kind {
            BeatKind::Request(op) if !followed(op) => Paint::Edge,
            BeatKind::Request(op)
            | BeatKind::Sends(op)
            | BeatKind::SendsAgain(op)
            | BeatKind::Copies { write: op, .. }
                if self.story.trace().operation(*op).kind.is_write() && !is_answer(message) =>
            {
                self.colour(*op).0
            }
            BeatKind::Finding if let Some(version) = message.version => {
                self.colour(self.story.trace().versions.get(version).op).0
            }
            _ => Paint::Ink,
        }
    }

    fn arrow(&self, message: &Message, (from, to): (usize, usize), y: f64, paint: Paint) -> Element {
        let (layout, way) = (&self.layout, if to > from { 1.0 } else { -1.0 });
        let wall = |at_ns| {
            let gaps = (from.min(to) + 1..=from.max(to)).filter(|gap| self.is_parted(*gap, at_ns));
            gaps.min_by_key(|gap| gap.abs_diff(from)).map(|gap| layout.x(gap) - layout.pitch / 2.0)
        };
        let end_x = match message.arrival {
            Arrival::At(_) => layout.x(to) - way * 7.0,
            Arrival::Lost(at_ns, loss)
                if loss != Loss::Off
                    && let Some(x) = wall(at_ns) =>
            {
                x
            }
            _ => layout.x(to) - way * (layout.pitch / 2.0).min(30.0),
        };
        let (start, end) = ((layout.x(from) + way * 5.0, y), (end_x, y));
        let shaft = Element::line(start, end, paint, 1.75);
        let head = match message.arrival {
            Arrival::At(_) => Some(marks::arrowhead(start, end, paint)),
            Arrival::Lost(..) => Some(marks::cross(end, Paint::Bad)),
            Arrival::InTransit(_) => None,
        };
        Element::group()
            .child(if is_answer(message) { shaft.with("stroke-dasharray", "4 3") } else { shaft })
            .children(head)
    }

    fn marks(&self, line: &Line) -> Vec<Element> {
        let beat = &line.row.beat;
        let at = |actor: ActorAt| self.place(actor).map(|column| (self.layout.x(column), line.y));
        let sign = |point: (f64, f64), sign: &str, paint: Paint| {
            let sign = text((point.0, point.1 + 4.5), sign, SMALL, Paint::Paper)
                .with("text-anchor", "middle")
                .with("font-weight", "600");
            Element::group().child(Element::disc(point, 8.5).with("fill", paint)).child(sign)
        };
        if let BeatKind::Ends { request, .. } = beat.kind {
            let op = self.story.trace().operation(request);
            return at(op.client)
                .filter(|_| op.outcome != Outcome::Ok && beat.messages.is_empty())
                .map(|it| sign(it, "?", Paint::Bad))
                .into_iter()
                .collect();
        }
        let mut points: Vec<(f64, f64)> = Vec::new();
        for point in beat.marked_nodes().iter().filter_map(|node| at(*node)) {
            points.extend((!points.contains(&point)).then_some(point));
        }
        let mark = |point| match beat.kind {
            BeatKind::Leads { .. } => marks::leader(point, 18.0),
            BeatKind::LosesElection { .. } => sign(point, "?", Paint::Lead),
            BeatKind::Switches(Switch::Crash | Switch::PowerLoss, _) => sign(point, "×", Paint::Ink),
            BeatKind::Switches(Switch::Restart | Switch::Resume, _) => sign(point, "↑", Paint::Ink),
            BeatKind::Switches(Switch::Pause, _) => sign(point, "II", Paint::Ink),
            BeatKind::StepsDown(_) => sign(point, "↓", Paint::Lead),
            _ => sign(point, "−", Paint::Bad),
        };
        points.into_iter().map(mark).collect()
    }

    /// Says in the fact's row what each node holds, if that fits its column.
    fn values(&self, line: &Line) -> Vec<Element> {
        let (names, y) = (Names(self.story), line.y + 26.0);
        let value = |(at, column): (usize, &Column)| {
            let writes = &line.row.nodes
                [column.node.filter(|_| self.story.key.is_some() && self.story.knows_holdings())?]
            .writes;
            let words = writes.iter().map(|write| names.value(*write)).collect::<Vec<_>>().join(", ");
            let is_replica = column.actors.iter().all(|node| self.story.is_replica(*node));
            let words = if words.is_empty() { is_replica.then(|| "nothing".into())? } else { words };
            let (x, width) = (self.layout.x(at), text_width(&words, SMALL, false) + 4.0);
            let cover = Element::rect((x - width / 2.0, y - 13.0), (width, 18.0))
                .with("rx", 4.0)
                .with("fill", Paint::Paper);
            let words = text((x, y), &words, SMALL, Paint::Ink).with("text-anchor", "middle");
            (width <= self.layout.pitch - 2.0).then_some([cover, words])
        };
        self.layout.columns.iter().enumerate().filter_map(value).flatten().collect()
    }

    fn footer(&self) -> Element {
        let item = |(words, write, (x, y)): &(String, Option<OpAt>, (f64, f64))| {
            let swatch = write.map(|write| self.colour(write)).map(|(paint, opacity)| {
                Element::rect((*x, y - 11.0), (SWATCH - MARGIN + 2.0, 12.0))
                    .with("fill", paint)
                    .with("fill-opacity", opacity)
            });
            let x = x + if write.is_some() { SWATCH } else { 0.0 };
            swatch.into_iter().chain([text((x, *y), words, SMALL, Paint::Soft)])
        };
        Element::group().children(self.layout.footer.iter().flat_map(item))
    }
}

fn is_answer(message: &Message) -> bool {
    matches!(message.topic, Topic::Done | Topic::Refused | Topic::Found | Topic::Stored | Topic::Confirm)
}
