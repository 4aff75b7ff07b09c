//! Where everyone stands, and which way each link runs. It depends on the run and the room, never on the instant.
//!
//! Each member has a cell that holds all its words, and no two cells overlap. Discs shrink until the cells fit, and after that the
//! picture grows taller.

mod geometry;
mod places;
mod routes;
pub(crate) mod words;

pub(crate) use geometry::{Area, Curve, direction, distance};
pub(crate) use routes::{Rift, Route};

use crate::Stage;
use places::Plan;
use quorate_kit::{grip::Point, picture::Room};
use quorate_story_figure::value;
use std::cell::OnceCell;
use words::{SMALL, widest, wrap};

/// Below this width, the stage runs from top to bottom.
const NARROW: f64 = 560.0;
/// The room for the clock, next to the caption of a wide stage.
const CLOCK_WIDTH: f64 = 132.0;
const FOOTER: f64 = 40.0;
const BARE_MARGIN: f64 = 6.0;
/// The height of the log or the chips below a server.
pub(crate) const STRIP: f64 = 24.0;
/// The distance between two lines of small type.
pub(crate) const LINE: f64 = 16.0;

/// The place of one member.
#[derive(Clone, Default)]
pub(crate) struct Spot {
    pub(crate) centre: Point,
    pub(crate) radius: f64,
    /// The lines of its name.
    pub(crate) name: Vec<String>,
    pub(crate) name_size: f64,
    /// True if its words are to its right, and not below it.
    pub(crate) is_beside: bool,
    /// The box of its name and its usual words. Links go around it.
    pub(crate) words: Area,
    /// The width that its words may have.
    pub(crate) room: f64,
    pub(crate) cell: Area,
}

impl Spot {
    /// The middle of the line below the name.
    pub(crate) fn status_y(&self) -> f64 {
        self.words.top + self.name.len() as f64 * (self.name_size + 2.0) + 9.0
    }
}

#[derive(Clone)]
pub(crate) struct Plate {
    pub(crate) area: Area,
    pub(crate) name: Vec<String>,
}

#[derive(Default)]
pub struct Layout {
    pub size: (f64, f64),
    pub(crate) is_narrow: bool,
    /// True if the page around it has the ground, the caption, the clock and the legend.
    pub(crate) is_bare: bool,
    pub(crate) margin: f64,
    pub(crate) caption_size: f64,
    pub(crate) caption_width: f64,
    /// The part between the caption and the legend.
    pub(crate) field: Area,
    /// In the order of the members.
    pub(crate) spots: Vec<Spot>,
    pub(crate) plates: Vec<Plate>,
    routes: Vec<OnceCell<Route>>,
}

impl Layout {
    /// It fills a room that has a height, and is taller if the servers need that.
    pub fn new(stage: &Stage, room: Room) -> Self {
        Layout::with(stage, room, false)
    }

    /// Only the cast, for a page that shows the [`Subtitle`](crate::Subtitle) itself.
    pub fn bare(stage: &Stage, room: Room) -> Self {
        Layout::with(stage, room, true)
    }

    fn with(stage: &Stage, room: Room, is_bare: bool) -> Self {
        let (width, servers) = (room.width.max(300.0), stage.cast.servers());
        let is_narrow = width < NARROW;
        let margin = if is_narrow { 8.0 } else { 20.0 };
        let caption_width = width - 2.0 * margin - if is_narrow { 8.0 } else { CLOCK_WIDTH };
        let lines = |size: f64| {
            stage.cues.iter().map(|cue| wrap(&cue.sentence, size, caption_width).len()).fold(2, usize::max)
        };
        let sizes: &[f64] = if is_narrow { &[15.0] } else { &[21.0, 18.0, 16.0] };
        let caption_size =
            sizes.iter().copied().find(|size| lines(*size) <= 2).unwrap_or(sizes[sizes.len() - 1]);
        let (top, footer) = if is_bare {
            (BARE_MARGIN, BARE_MARGIN)
        } else {
            (margin.max(12.0) + lines(caption_size) as f64 * (caption_size + 5.0), FOOTER)
        };
        let frame = |height: f64| Layout {
            size: (width, height),
            is_narrow,
            is_bare,
            margin,
            caption_size,
            caption_width,
            field: Area { left: margin, top, right: width - margin, bottom: height - footer },
            ..Layout::default()
        };
        let largest = if is_narrow {
            34.0
        } else if width < 760.0 {
            42.0
        } else {
            48.0
        } - if servers > 3 { 6.0 } else { 0.0 };
        let smallest =
            radius_for_values(stage).max(if is_narrow || room.height.is_some() { 22.0 } else { 28.0 });
        let lowest = room.height.unwrap_or(
            top + footer
                + if servers < 3 {
                    260.0
                } else if is_bare {
                    350.0
                } else {
                    400.0
                },
        );
        let attempt = |(is_stacked, has_short_rows), step: u32, radius| {
            let frame = frame(libm::floor(lowest) + 16.0 * f64::from(step));
            Plan::new(stage, frame, radius, is_stacked).with_short_rows(has_short_rows).finish()
        };
        // A wide stage only stacks its groups if they don't fit side by side, and rows only get short if no height helps.
        let side_by_side = (0..32).map(|step| ((false, false), step)).filter(|_| !is_narrow);
        let stacked =
            [false, true].into_iter().flat_map(|is_short| (0..90).map(move |step| ((true, is_short), step)));
        let mut tries = side_by_side.chain(stacked);
        let (form, step) =
            tries.find(|(form, step)| attempt(*form, *step, smallest).1).unwrap_or(((true, false), 90));
        let radii = (0..14).map(|less| largest - 2.0 * f64::from(less)).filter(|radius| *radius > smallest);
        let mut all = radii.map(|radius| attempt(form, step, radius));
        let (layout, _) = all.find(|(_, fits)| *fits).unwrap_or_else(|| attempt(form, step, smallest));
        Layout { routes: vec![OnceCell::new(); layout.spots.len().pow(2)], ..layout }
    }
}

/// The radius at which the values of the story fit into a disc.
fn radius_for_values(stage: &Stage) -> f64 {
    const LARGEST: f64 = 36.0;
    let (trace, nodes) = (stage.trace(), stage.cues.iter().flat_map(|cue| &cue.row.nodes));
    let written = nodes.flat_map(|node| &node.writes).map(|write| value(trace, *write));
    let merged = stage.servers.iter().filter_map(|states| states.last()?.1.own_value.clone());
    let radius = |value: String| {
        let lines = wrap(&value, SMALL, 2.0 * LARGEST - 6.0);
        (widest(&lines, SMALL) / 2.0 + 3.0).max(8.0 * lines.len() as f64 + 10.0)
    };
    libm::ceil(written.chain(merged).map(radius).fold(0.0, f64::max)).min(LARGEST)
}
