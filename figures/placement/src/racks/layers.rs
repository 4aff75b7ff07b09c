use super::{
    chip,
    layout::{Detail, RacksLayout, Rect, View},
    legend,
    node::NodeCard,
    rack,
};
use crate::{
    picture::{Element, Paint, Part, Room},
    quorums::sets,
};
use quorate_model::{
    results::{Racks, Run},
    util::{Unit, distinct},
};

/// The layers that need redrawing when the run changes, but not when the selection does.
#[derive(Clone, Debug)]
pub struct StaticLayers {
    pub layout: RacksLayout,
    /// Everything except the selection outlines.
    pub layers: Element,
}

/// The height that the cluster and its legend need at a width.
pub fn height(run: &Run, racks: &Racks, view: View, width: f64) -> f64 {
    let mut layout = RacksLayout::new(racks, view, width, 0.0);
    legend::draw(run, racks, &mut layout);
    layout.size.1
}

/// Draws the cluster, or the part of it that `view` selects. The racks grow to fill the room's height.
pub fn static_layers(run: &Run, racks: &Racks, view: View, room: Room) -> StaticLayers {
    let mut layout = RacksLayout::new(racks, view, room.width, 0.0);
    if let Some(height) = room.height {
        let rows = distinct(layout.racks.iter().map(|(_, place)| place.at.1 as u32)).len().max(1);
        layout = RacksLayout::new(
            racks,
            view,
            room.width,
            ((height - self::height(run, racks, view, room.width)) / rows as f64).max(0.0),
        );
    }
    // With more copies, the Tab key would take too long to get past them. Page up and Page down reach them all.
    let has_stops = layout.chips.len() <= 36;
    let dcs = layout.dcs.iter().map(|(site, place)| rack::dc(racks, *site, *place));
    let boxes = layout.racks.iter().map(|(site, place)| {
        let nodes = layout.nodes.iter().filter(|(_, node)| place.contains(node.at));
        let node = |(at, place): &(u32, Rect)| {
            let chips = layout.chips.iter().filter(|(node, ..)| node == at);
            let chips = chips
                .map(|(node, partition, place)| chip::chip(racks, (*node, *partition), *place, has_stops));
            Element::group().child(NodeCard::new(run, racks, layout.detail, *at).draw(*place)).children(chips)
        };
        rack::rack(racks, &layout, *site, *place).children(nodes.map(node))
    });
    let layers = Element::group().children(dcs).children(boxes);
    let layers = layers.children(quorum(run, racks, &layout));
    let legend = legend::draw(run, racks, &mut layout);
    StaticLayers { layers: layers.child(legend), layout }
}

/// Outlines the followed key's copies in the worst-case write set and read set.
fn quorum(run: &Run, racks: &Racks, layout: &RacksLayout) -> Option<Element> {
    let (sides, partition) = (sets::sides(run), racks.followed()?);
    let holders = racks.table().replicas(partition);
    let chips = layout.chips.iter().filter(|(_, other, _)| *other == partition);
    let outlined = chips.flat_map(|(node, _, place)| {
        let side = holders.iter().position(|holder| holder == node).and_then(|at| sides.get(at));
        sets::outlines_of(side, place.at, place.size)
    });
    (!sides.is_empty()).then(|| Element::group().with("aria-hidden", "true").children(outlined))
}

/// The partition to outline by default: the one that holds the followed key. `None` unless the reader chose a key or the ring is
/// also shown.
pub fn followed_partition(run: &Run, racks: &Racks) -> Option<usize> {
    let scenario = run.scenario();
    racks.followed().filter(|_| scenario.has_chosen_key() || scenario.shows_ring())
}

/// Outlines the chosen partition's chips, or the nodes or racks that hold its copies, and adds a legend entry. Also outlines a
/// node that is highlighted elsewhere on the page.
pub fn chosen(
    run: &Run,
    racks: &Racks,
    layout: &RacksLayout,
    partition: Option<usize>,
    lit: Option<Part>,
) -> Element {
    let mut layer = Element::group().with("class", "chosen").with("aria-hidden", "true");
    if let Some(Part::Unit(Unit::Node(id))) = lit {
        let place = racks.layout().place_of(id);
        let here = layout.nodes.iter().filter(|(node, _)| Some(*node) == place);
        layer = layer.children(here.map(|(_, place)| {
            let place = place.grown(1.0);
            Element::rect(place.at, place.size)
                .with("rx", "5")
                .with("fill", Paint::None)
                .with("stroke", Paint::Ink)
                .with("stroke-width", "2")
        }));
    }
    let Some(partition) = partition.filter(|partition| *partition < racks.len()) else { return layer };
    let layer = layer.child(legend::outline(run, racks, layout, partition));
    let holders = racks.table().replicas(partition);
    let outline = |place: &Rect, round: f64| {
        let place = place.grown(1.5);
        Element::rect(place.at, place.size)
            .with("rx", round)
            .with("fill", Paint::None)
            .with("stroke", Paint::Accent)
            .with("stroke-width", "2.5")
    };
    match layout.detail {
        Detail::Chips => layer.children(
            layout
                .chips
                .iter()
                .filter(|(_, other, _)| *other == partition)
                .map(|(.., place)| outline(place, 4.0)),
        ),
        Detail::Counts => layer.children(
            layout
                .nodes
                .iter()
                .filter(|(node, _)| holders.contains(node))
                .map(|(_, place)| outline(place, 5.0)),
        ),
        Detail::Rack => {
            let holds = |site: &quorate_model::topology::Site| {
                holders.iter().any(|place| racks.cluster().site(racks.node(*place)) == Some(*site))
            };
            layer.children(
                layout.racks.iter().filter(|(site, _)| holds(site)).map(|(_, place)| outline(place, 7.0)),
            )
        }
    }
}
