//! The layout of the sequence diagram: where lanes, lifelines, messages and labels go.

use super::{
    Lane, Options, View, head,
    label::Area,
    legend,
    scale::{Gridlines, Scale, flat_rows},
    wall::{self, Wall},
};
use crate::picture::text_width;
use quorate_model::trace::{Actor, ActorAt, Keeps, Message, MessageAt, Trace};

/// The layout of a diagram. Lengths are in pixels.
#[derive(Clone, Debug, PartialEq)]
pub struct DiagramLayout {
    pub size: (f64, f64),
    /// The current time in nanoseconds. Nothing after it is drawn.
    pub now_ns: u64,
    /// True if every message is labelled and clickable. False if there are too many messages for that.
    pub is_detailed: bool,
    /// True if messages that didn't affect a client are drawn in the background.
    pub(super) is_busy: bool,
    /// The number of messages in the view, in all lanes.
    pub messages: u32,
    pub(super) scale: Scale,
    pub(super) options: Options,
    /// The left edge of the gridlines. The time labels go to the left of this edge.
    pub(super) gutter: f64,
    /// The vertical position of the first line of statistics.
    pub(super) facts: f64,
    /// The vertical position of names and roles.
    pub(super) names: f64,
    /// The y position of the data centre names, if there is more than one data centre.
    pub(super) data_centres: Option<f64>,
    pub(super) lanes: Vec<LaneLayout>,
    /// Areas that labels must leave free, because something else is drawn over the diagram.
    pub(super) reserved: Vec<Area>,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct LaneLayout {
    pub(super) left: f64,
    pub(super) width: f64,
    /// The actors from left to right.
    pub(super) columns: Vec<ActorAt>,
    /// The horizontal position of each actor's lifeline.
    pub(super) xs: Vec<f64>,
    /// The actors whose names don't fit in the main row, and go in a second row above it.
    pub(super) raised: Vec<ActorAt>,
    pub(super) walls: Vec<Wall>,
    /// The messages in the view. In a flat diagram, each also has the vertical position of its row.
    pub(super) messages: Vec<(MessageAt, Option<f64>)>,
}

/// The maximum number of labelled, clickable messages across all lanes.
pub(super) const MAX_DETAILED: usize = 400;
/// The minimum height per message in a lane. Any less, and the messages would merge into a black area.
const MIN_GAP: f64 = 3.0;
/// If a lane has more messages than this, unimportant ones move to the background, so that the important ones stand out.
const BUSY: usize = 40;
const GAP: f64 = 18.0;
/// The distance from the top to the statistics, if the subtitle fits on one line.
const FACTS: f64 = 78.0;
/// The distance from the last line of statistics to the actors' names.
const TO_NAMES: f64 = 35.0;
pub(super) const SUBTITLE_ROW: f64 = 17.0;
pub(super) const FACTS_ROW: f64 = 22.0;
/// The font size of names.
pub(super) const NAME: f64 = 15.0;
pub(super) const NAME_ROW: f64 = 17.0;
/// The height of the row of data centre names, above the actors' names.
const DATA_CENTRES: f64 = 26.0;
/// The distance from the actors' names to the start of the time axis.
const TO_TOP: f64 = 51.0;
/// The space below the time axis. `FOOT` fits half of the current-time label, and `WORDS` fits a line of text.
const FOOT: f64 = 14.0;
const WORDS: f64 = 16.0;

impl DiagramLayout {
    pub fn new(lanes: &[Lane<'_>], view: View, options: Options, width: f64) -> Self {
        let width = width.clamp(280.0, 4_000.0);
        let view = View { height: view.height.clamp(60.0, 40_000.0), ..view };
        let now_ns = options.now_ns.unwrap_or(view.to_ns).clamp(view.from_ns, view.to_ns.max(view.from_ns));
        let monitor = lanes.first().and_then(|lane| lane.trace.place(Actor::Monitor));
        let is_of_monitor = |message: &Message| [message.from, message.to].map(Some).contains(&monitor);
        let shown = |message: &Message| {
            options.has_upkeep || !(message.topic.is_heartbeat() || is_of_monitor(message))
        };
        let rows = if options.is_flat { flat_rows(lanes, view, shown) } else { None };
        let gutter = gutter(&Scale::new(view, 0.0, None));
        let count = lanes.len().max(1) as f64;
        let lane_width = (width - gutter - GAP * (count - 1.0)) / count;
        let (facts, names) = head_rows(lanes, view, lane_width - 8.0);
        let left = |lane: usize| gutter + lane as f64 * (lane_width + GAP);
        let places = lanes.iter().enumerate().map(|(at, lane)| {
            let columns = wall::columns(lane.trace, shown_actors(lane.trace, options));
            let xs = lifelines(lane.trace, &columns, left(at), lane_width);
            (columns, xs)
        });
        let places: Vec<(Vec<ActorAt>, Vec<f64>)> = places.collect();
        let raised = lanes.iter().zip(&places).map(|(lane, (columns, xs))| raised(lane.trace, columns, xs));
        let raised: Vec<Vec<ActorAt>> = raised.collect();
        let has_data_centres = lanes
            .iter()
            .zip(&places)
            .any(|(lane, (columns, _))| columns.iter().any(|actor| lane.trace.data_centre(*actor).is_some()));
        let data_centres = has_data_centres.then_some(names);
        let names = if has_data_centres { names + DATA_CENTRES } else { names };
        let names = if raised.iter().any(|raised| !raised.is_empty()) { names + NAME_ROW } else { names };
        let scale = Scale::new(view, names + TO_TOP, rows);
        let places = places.into_iter().zip(raised);
        let plans =
            lanes.iter().enumerate().zip(places).map(|((at, lane), ((columns, xs), raised))| LaneLayout {
                left: left(at),
                width: lane_width,
                walls: wall::walls(lane.trace, &columns, &xs),
                columns,
                xs,
                raised,
                messages: messages(lane, &scale, shown),
            });
        let plans: Vec<LaneLayout> = plans.collect();
        let messages: usize = plans.iter().map(|lane| lane.messages.len()).sum();
        let legend =
            if options.has_legend { legend::height(lanes, legend::left(gutter, width), width) } else { 0.0 };
        let height = scale.bottom() - scale.top;
        let is_dense = plans.iter().any(|lane| lane.messages.len() as f64 * MIN_GAP > height);
        let is_detailed = messages <= MAX_DETAILED && !is_dense;
        let words = if is_detailed { 0.0 } else { WORDS };
        let size = (width, scale.bottom() + FOOT + words + legend);
        DiagramLayout {
            size,
            now_ns,
            is_detailed,
            is_busy: plans.iter().any(|lane| lane.messages.len() > BUSY),
            messages: messages as u32,
            scale,
            options,
            gutter,
            facts,
            names,
            data_centres,
            lanes: plans,
            reserved: Vec::new(),
        }
    }

    /// The height of the title, subtitle and statistics above the actors' names, in pixels.
    pub fn head_height(&self) -> f64 {
        let is_raised = self.lanes.iter().any(|lane| !lane.raised.is_empty());
        let names = if is_raised { self.names - NAME_ROW } else { self.names };
        self.data_centres.unwrap_or(names) - 18.0
    }

    /// Converts a time to a y position.
    pub fn y(&self, at_ns: u64) -> f64 {
        self.scale.y(at_ns)
    }

    /// Converts a y position to a time in nanoseconds.
    pub fn instant(&self, y: f64) -> u64 {
        let view = self.scale.view;
        let share = ((y - self.scale.top) / view.height).clamp(0.0, 1.0);
        view.from_ns + libm::round(share * (view.to_ns - view.from_ns) as f64) as u64
    }

    /// The time up to which events are drawn, in nanoseconds.
    pub(super) fn until_ns(&self) -> u64 {
        self.now_ns.min(self.scale.view.to_ns)
    }
}

impl LaneLayout {
    pub(super) fn x(&self, actor: ActorAt) -> f64 {
        self.xs.get(actor.at()).copied().unwrap_or(self.left)
    }

    /// The smallest distance between two lifelines.
    pub(super) fn pitch(&self) -> f64 {
        let pairs = self.columns.windows(2).map(|pair| self.x(pair[1]) - self.x(pair[0]));
        pairs.fold(self.width, f64::min)
    }
}

/// The width needed for the time labels and for the current-time tab at its widest.
fn gutter(scale: &Scale) -> f64 {
    let Gridlines { unit, decimals, .. } = scale.gridlines();
    let longest = format!("{}.{}", unit.number(scale.view.to_ns, 0), "0".repeat(decimals as usize));
    let widest = text_width(&longest, 15.0, true);
    (widest + 8.0).max(44.0)
}

/// The kind of data that replicas store. It is the same in all lanes.
pub(super) fn keeps(lanes: &[Lane<'_>]) -> Keeps {
    lanes.first().map_or(Keeps::Log, |lane| lane.trace.keeps)
}

/// The vertical positions of the statistics and of the row below them. They are the same in all lanes.
fn head_rows(lanes: &[Lane<'_>], view: View, width: f64) -> (f64, f64) {
    let (mut subtitle, mut facts) = (1, 1);
    for lane in lanes {
        subtitle = subtitle.max(head::subtitle(lane, width).1.len());
        facts = facts.max(fact_rows(&crate::timeline::text::lane_facts(lane, view.to_ns), width));
    }
    let top = FACTS + SUBTITLE_ROW * (subtitle - 1) as f64;
    (top, top + FACTS_ROW * (facts - 1) as f64 + TO_NAMES)
}

/// The number of lines needed for the statistics in a lane's header.
fn fact_rows(facts: &[crate::timeline::text::Fact], width: f64) -> usize {
    let (mut rows, mut x) = (1, 0.0);
    for fact in facts {
        let wide = fact_width(fact);
        if x > 0.0 && x + wide > width {
            (rows, x) = (rows + 1, 0.0);
        }
        x += wide + FACT_GAP;
    }
    rows
}

pub(super) const FACT_GAP: f64 = 18.0;

/// The approximate width of one statistic in a lane's header.
pub(super) fn fact_width(fact: &crate::timeline::text::Fact) -> f64 {
    let cross = if fact.is_bad { 18.0 } else { 0.0 };
    // `text_width` overestimates, and the error adds up over the number and its caption.
    let what = if fact.what.is_empty() { String::new() } else { format!(" {}", fact.what) };
    cross + (text_width(&fact.number, 15.0, true) + text_width(&what, 15.0, false)) * 0.92
}

/// The actors that get a lifeline. The monitor, always the last actor, gets one only if heartbeats are shown.
fn shown_actors(trace: &Trace, options: Options) -> &[Actor] {
    match trace.actors.as_slice() {
        [shown @ .., Actor::Monitor] if !options.has_upkeep => shown,
        all => all,
    }
}

/// The x position of each lifeline. Leaves room for waiting bars to the left of the first client, and widens the first gap to fit
/// request labels.
fn lifelines(trace: &Trace, columns: &[ActorAt], left: f64, width: f64) -> Vec<f64> {
    let gap = |at: usize| match (trace.actor(columns[at - 1]), trace.actor(columns[at])) {
        (Actor::Client(_), Actor::Client(_)) => 0.6,
        (Actor::Client(_), _) if trace.data_centre(columns[at]).is_some() => 1.45,
        (Actor::Client(_), _) => 1.2,
        _ if trace.data_centre(columns[at - 1]) != trace.data_centre(columns[at]) => 1.15,
        _ if at == 2 => 1.0,
        _ => 0.84,
    };
    let (before, after) = if width < 320.0 { (40.0, 20.0) } else { (52.0, 26.0) };
    // The last name must not be clipped.
    let after = columns.last().map_or(after, |last| f64::max(after, name_width(trace, *last) / 2.0));
    let gaps: Vec<f64> = (1..columns.len()).map(gap).collect();
    let all: f64 = gaps.iter().sum();
    let unit = (width - before - after) / all.max(1.0);
    let mut x = left + before;
    let mut xs = vec![x; columns.len()];
    for (actor, gap) in columns.iter().skip(1).zip(gaps) {
        x += gap * unit;
        xs[actor.at()] = x;
    }
    xs
}

/// The approximate width of an actor's name.
fn name_width(trace: &Trace, at: ActorAt) -> f64 {
    text_width(&crate::timeline::text::actor(trace, at), NAME, true) * 0.92
}

/// The actors whose names must move up a row to avoid touching the previous name.
fn raised(trace: &Trace, columns: &[ActorAt], xs: &[f64]) -> Vec<ActorAt> {
    const GAP: f64 = 5.0;
    let mut end = f64::NEG_INFINITY;
    let touches = |actor: &ActorAt| {
        let (x, half) = (xs[actor.at()], name_width(trace, *actor) / 2.0);
        let touches = x - half < end + GAP;
        end = if touches { end } else { x + half };
        touches
    };
    columns.iter().copied().filter(touches).collect()
}

fn messages(
    lane: &Lane<'_>,
    scale: &Scale,
    is_shown: impl Fn(&Message) -> bool,
) -> Vec<(MessageAt, Option<f64>)> {
    let view = scale.view;
    let mut last = (u64::MAX, 0);
    let within = lane.spans.messages.within(view.from_ns, view.to_ns);
    let shown = within.filter(|span| is_shown(lane.trace.message(span.value)));
    shown
        .map(|span| {
            last = if last.0 == span.from_ns { (last.0, last.1 + 1) } else { (span.from_ns, 0) };
            (span.value, scale.row_of(last.0, last.1))
        })
        .collect()
}
