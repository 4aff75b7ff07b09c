//! The living cluster above the diagram. Each actor is a card on its own lifeline, and holds its values. Messages travel along the
//! wires between the cards, and a cut wire gets bricks.

mod card;
mod state;
mod wires;

pub use card::{Card, Look, Role, Value};
pub(super) use state::of_trace;

use super::{
    Lane,
    layout::{DiagramLayout, LaneLayout, PLUS},
    text,
};
use crate::{
    board::Ink,
    marks,
    picture::{Element, Paint, Part, measure::fitting},
};
use card::Form;
use quorate_model::trace::{Actor, ActorAt, Moment};

/// The measures of the cluster. They are the same in all lanes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Band {
    top: f64,
    pub(super) bottom: f64,
    /// The upper edge of the cards.
    cards: f64,
    card: (f64, f64),
    form: Form,
    has_plus: bool,
}

/// The height of the row with the names of data centres.
const SITES: f64 = 24.0;

impl Band {
    pub(super) fn new(lanes: &[Lane<'_>], top: f64, pitch: f64, (is_low, has_plus): (bool, bool)) -> Self {
        let has_sites = lanes.iter().any(|lane| {
            (0..lane.trace.actors.len() as u16).any(|at| lane.trace.data_centre(ActorAt(at)).is_some())
        });
        let top = if has_sites { top + SITES } else { top };
        let (form, card) = Form::fitting(pitch);
        let cards = top
            + if is_low {
                22.0
            } else if form == Form::Roomy {
                48.0
            } else {
                36.0
            };
        Band { top, bottom: cards + card.1 + 7.0, cards, card, form, has_plus }
    }
}

/// The ground of the cluster, and the names of its data centres.
pub(super) fn ground(lane: &Lane<'_>, layout: &DiagramLayout, place: &LaneLayout) -> Element {
    let band = layout.band;
    let ground = Element::rect((place.left, band.top), (place.width, band.bottom - band.top))
        .with("rx", "10")
        .with("fill", Paint::Well);
    let site = |nodes: &[ActorAt]| {
        let (first, last) = (*nodes.first()?, *nodes.last()?);
        let dc = lane.trace.data_centre(first)?;
        let (left, right) = (place.x(first) - band.card.0 / 2.0, place.x(last) + band.card.0 / 2.0);
        // If "Data centre d1" doesn't fit, show just the id.
        let (whole, room) = (text::data_centre(lane.trace, dc), (right - left + place.pitch / 3.0) / 0.9);
        let name = if Ink::BOLD.width(&whole) <= room || dc.has_own_name() { &whole } else { &dc.name };
        let drawn = Element::group()
            .child(Element::rect((left, band.top - SITES), (right - left, SITES)).with("fill", "transparent"))
            .child(
                Ink::BOLD
                    .centred((f64::midpoint(left, right), band.top - 8.0), &fitting(name, 14.0, true, room)),
            )
            .child(Element::line((left, band.top - 2.0), (right, band.top - 2.0), Paint::Edge, 1.5));
        Some(if layout.options.is_editable {
            drawn.pressable(Part::Site(place.number, first), "press", whole, true)
        } else {
            drawn
        })
    };
    let sites =
        place.columns.chunk_by(|one, other| lane.trace.data_centre(*one) == lane.trace.data_centre(*other));
    Element::group().child(ground).children(sites.filter_map(site))
}

/// Draws the cluster at an instant.
pub(super) fn draw(lane: &Lane<'_>, layout: &DiagramLayout, place: &LaneLayout, at_ns: u64) -> Element {
    let (band, moment) = (layout.band, Moment::new(lane.trace, at_ns));
    let card = |at: &ActorAt| match lane.trace.actor(*at) {
        Actor::Node(_) => lane.protocol.card(lane, &moment, *at),
        Actor::Client(_) => state::of_client(lane, *at, at_ns),
        Actor::Monitor => Card { role: Role::Monitor, note: String::new(), values: Vec::new() },
    };
    let cards: Vec<Card> = place.columns.iter().map(card).collect();
    let wires = wires::Wires::new(lane, layout, place, &cards, at_ns);
    let draw = |(at, card): (&ActorAt, &Card)| {
        let (x, name) = (place.x(*at), text::actor(lane.trace, *at));
        let drawn = card.draw(&name, band.form, (x - band.card.0 / 2.0, band.cards), band.card);
        let drawn = match lane.trace.actor(*at) {
            _ if layout.options.is_editable => {
                let button = Element::rect((x - band.card.0 / 2.0, band.cards), band.card)
                    .with("rx", "8")
                    .with("fill", "transparent");
                drawn.child(button.pressable(
                    Part::Actor(place.number, *at),
                    "press handle card",
                    card.label(&name),
                    true,
                ))
            }
            Actor::Node(id) => drawn.with_part(Part::node(id)),
            Actor::Client(id) => drawn.with_part(Part::Client(id)),
            Actor::Monitor => drawn,
        };
        drawn.keyed(lane.trace.actor(*at).to_string())
    };
    let plus = band
        .has_plus
        .then(|| marks::plus((place.right() - PLUS / 2.0 - 6.0, band.cards + band.card.1 / 2.0)));
    // A message slides out from under one card, and in under the next.
    Element::group()
        .child(wires.draw())
        .child(wires.travellers())
        .child(Element::group().with("class", "cards").children(place.columns.iter().zip(&cards).map(draw)))
        .children(plus.map(|plus| plus.pressable(Part::Plus, "press", "Add a node".into(), true)))
}

impl DiagramLayout {
    /// The lower edge of the cards, where the lifelines begin.
    pub(super) fn below_cards(&self) -> f64 {
        self.band.cards + self.band.card.1
    }

    pub(super) fn card_size(&self) -> (f64, f64) {
        self.band.card
    }
}
