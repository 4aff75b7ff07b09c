//! Draws one instant. Every movement is computed from the playhead, so the same instant always gives the same picture.

mod client;
mod count;
mod disc;
mod hint;
mod links;
mod loser;
mod marks;
mod messages;
mod miniature;
mod server;
mod words;

pub use words::Subtitle;

use crate::{
    Cue, Layout, Playhead, Stage,
    layout::{Area, LINE, Rift, words::SMALL},
    run::{Kind, Network},
};
use quorate_kit::shapes::{self, bold, ease, faded, line, outlined, ring, slab, text_from};
use quorate_kit::{
    grip::Point,
    picture::{Element, Paint, Part, Path},
};
use quorate_model::{
    trace::{Actor, OpAt},
    util::Unit,
};
use quorate_story_figure::{named_colour, value};

/// Longer than any movement.
const LONG_AGO_S: f64 = 9.0;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Motion {
    Live,
    /// A row's instant, with its messages as arrows.
    Still,
    /// An instant of the play without anything that moves, for a film.
    Settled,
}

/// From back to front.
#[derive(Clone, Copy)]
enum Layer {
    Glow,
    Links,
    Trails,
    Cast,
    Badges,
    Tokens,
    Words,
}

pub(crate) struct Canvas<'a> {
    stage: &'a Stage,
    layout: &'a Layout,
    motion: Motion,
    seconds: f64,
    at_ns: u64,
    row: Option<usize>,
    network: &'a Network,
    rifts: Vec<Rift>,
    layers: [Vec<Element>; 7],
    /// Labels that can stand in several places avoid these.
    taken: Vec<Area>,
}

impl Stage {
    /// The whole picture of an instant.
    pub fn picture(&self, layout: &Layout, playhead: Playhead) -> Element {
        Canvas::new(self, layout, playhead, Motion::of(playhead)).picture()
    }

    /// Everything that lies on the ground. With a lane, it ends with the marks that readers press. `invites` adds a button
    /// that starts the play, or a hint if the layout is bare.
    pub fn frame(&self, layout: &Layout, playhead: Playhead, lane: Option<u8>, invites: bool) -> Element {
        let mut canvas = Canvas::new(self, layout, playhead, Motion::of(playhead));
        let has_play = invites && !layout.is_bare;
        let (marks, drawn) = (canvas.marks(lane, has_play), canvas.finish(has_play));
        let hint = (invites && layout.is_bare && lane.is_some()).then(|| canvas.hint()).flatten();
        Element::group()
            .child(drawn.children(hint).with("pointer-events", "none").with("aria-hidden", "true"))
            .child(marks)
    }

    /// An invisible ring around each server and client, with its id. A lesson's text lights them up.
    pub fn halos(&self, layout: &Layout) -> Element {
        let halos = self.cast.members.iter().zip(&layout.spots).filter_map(|(member, spot)| {
            let part = match self.trace().actor(member.actor) {
                Actor::Node(id) => Part::Unit(Unit::Node(id)),
                Actor::Client(id) => Part::Client(id),
                Actor::Monitor => return None,
            };
            Some(Element::disc(spot.centre, spot.radius + 9.0).with("fill", Paint::None).with_part(part))
        });
        Element::group().children(halos)
    }
}

impl Layout {
    /// The part of the picture that never changes.
    pub fn ground(&self) -> Element {
        const PITCH: f64 = 22.0;
        let (field, (width, height)) = (self.field, self.size);
        let rows = (0..(field.height() / PITCH) as u32).map(|row| field.top + PITCH * (f64::from(row) + 0.5));
        let dots = rows.fold(Path::default(), |path, y| path.to((PITCH / 2.0, y)).line((width, y)));
        let floor = [
            slab((width / 2.0, height / 2.0), self.size, 16.0, Paint::Well),
            faded(line(dots, Paint::Line, 2.2).with("stroke-dasharray", "0.01 22"), 0.7),
        ];
        let mut ground = Element::group()
            .with("stroke-linecap", "round")
            .children(floor.into_iter().filter(|_| !self.is_bare));
        for plate in &self.plates {
            let area = plate.area;
            let name = plate.name.iter().zip(0..).map(|(words, row)| {
                bold(text_from(
                    (area.left + 14.0, area.top + 16.0 + LINE * f64::from(row)),
                    words,
                    SMALL,
                    Paint::Soft,
                ))
            });
            let body = slab(area.centre(), (area.width(), area.height()), 20.0, Paint::Paper);
            ground = ground.child(outlined(body, Paint::Line, 1.0)).children(name);
        }
        ground
    }
}

impl Motion {
    const fn of(playhead: Playhead) -> Self {
        if let Playhead::Still(_) = playhead { Motion::Still } else { Motion::Live }
    }
}

impl<'a> Canvas<'a> {
    pub(crate) fn new(stage: &'a Stage, layout: &'a Layout, playhead: Playhead, motion: Motion) -> Self {
        let at_ns = stage.at_ns(playhead);
        let network = stage.networks.at(at_ns);
        let discs = layout
            .spots
            .iter()
            .map(|it| Area::around(it.centre, 2.0 * it.radius + 12.0, 2.0 * it.radius + 12.0));
        let plates = layout.plates.iter().map(|it| {
            let right = it.area.left + 16.0 + crate::layout::words::widest(&it.name, SMALL);
            Area { right, bottom: it.area.top + 8.0 + LINE * it.name.len() as f64, ..it.area }
        });
        Canvas {
            stage,
            layout,
            motion,
            seconds: stage.seconds(playhead),
            at_ns,
            row: stage.row(playhead),
            network,
            rifts: layout.rifts(&stage.cast, network),
            layers: Default::default(),
            taken: discs.chain(plates).collect(),
        }
    }

    pub(crate) fn picture(&mut self) -> Element {
        let description =
            self.stage.cues.iter().map(|cue| cue.sentence.as_str()).collect::<Vec<_>>().join(" ");
        Element::svg(self.layout.size, self.caption().0, description)
            .child(self.layout.ground())
            .child(self.finish(false))
    }

    fn finish(&mut self, has_play: bool) -> Element {
        let members = &self.stage.cast.members;
        for (at, member) in members.iter().enumerate() {
            match member.kind {
                _ if member.pile > 0 => self.pile(at),
                Kind::Server => self.server(at),
                Kind::Client | Kind::Monitor => self.client(at),
            }
        }
        self.links();
        (0..members.len()).for_each(|at| self.count(at));
        self.messages();
        self.link_notes();
        if !self.layout.is_bare {
            self.words(has_play);
        }
        let layers = self.layers.iter_mut().map(|layer| Element::group().children(core::mem::take(layer)));
        Element::group().with("stroke-linecap", "round").with("stroke-linejoin", "round").children(layers)
    }

    fn add(&mut self, layer: Layer, element: Element) {
        self.layers[layer as usize].push(element);
    }

    /// Adds a part of a member. Its key says whose it is and what it shows, and lets the page update it in place.
    fn add_own(&mut self, layer: Layer, member: usize, what: &str, element: Element) {
        self.add(layer, element.keyed(format!("{what}-{}", self.stage.cast.members[member].actor.0)));
    }

    fn cue(&self) -> Option<&'a Cue> {
        self.row.map(|row| &self.stage.cues[row])
    }

    /// The seconds of play since a simulated time.
    fn age(&self, since_ns: u64) -> f64 {
        if self.motion == Motion::Live && since_ns > 0 && self.seconds < self.stage.length_s() {
            self.seconds - self.stage.pace.arrival_s(since_ns)
        } else {
            LONG_AGO_S
        }
    }

    /// The row, until its hold is over.
    fn current_cue(&self) -> Option<&'a Cue> {
        self.cue().filter(|_| self.row.is_some_and(|row| self.seconds <= self.stage.pace.rows[row].end_s))
    }

    fn colour(&self, write: OpAt) -> Paint {
        let trace = self.stage.trace();
        let place = self.stage.colours.iter().position(|it| *it == value(trace, write));
        place.map_or_else(|| Paint::of_write(trace, write), named_colour)
    }

    /// The colour behind the servers.
    fn floor(&self) -> Paint {
        if self.layout.plates.is_empty() { Paint::Well } else { Paint::Paper }
    }

    /// A ring that spreads from something that has just changed.
    fn ripple(&mut self, centre: Point, radius: f64, since_ns: u64, paint: Paint) {
        let share = self.age(since_ns) / 0.8;
        if share < 1.0 {
            self.add(
                Layer::Glow,
                faded(
                    ring(centre, radius + 6.0 + 30.0 * ease(share), paint, 4.0 * (1.0 - share)),
                    0.8 * (1.0 - share),
                ),
            );
        }
    }

    /// How much of a box is covered already, or lies outside the field.
    fn cost(&self, area: &Area) -> f64 {
        let inside = Area { left: 2.0, right: self.layout.size.0 - 2.0, ..self.layout.field };
        self.taken
            .iter()
            .fold(area.width() * area.height() - area.overlap(&inside), |sum, it| sum + area.overlap(it))
    }

    /// Claims the first of these places at which a box of this size is free.
    fn claim(
        &mut self,
        places: &mut dyn Iterator<Item = Point>,
        (width, height): (f64, f64),
    ) -> Option<Point> {
        let area = places
            .map(|centre| Area::around(centre, width + 2.0, height + 2.0))
            .find(|area| self.cost(area) < 0.1)?;
        self.taken.push(area);
        Some(area.centre())
    }

    fn part(&self, lane: u8, member: usize) -> Part {
        Part::Actor(lane, self.stage.cast.members[member].actor)
    }
}
