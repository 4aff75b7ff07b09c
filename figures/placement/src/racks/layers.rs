use super::{
    chip,
    layout::{Detail, RacksLayout, Rect, View},
    legend,
    node::NodeCard,
    rack,
};
use crate::{
    picture::{Element, Paint, Part},
    quorums::sets,
};
use quorate_model::{
    results::{Racks, Run},
    util::Unit,
};

/// The layers that need redrawing when the run changes, but not when the selection does.
#[derive(Clone, Debug)]
pub struct StaticLayers {
    pub layout: RacksLayout,
    /// Everything except the selection outlines.
    pub layers: Element,
}

/// Draws the cluster, or the part of it that `view` selects.
pub fn static_layers(run: &Run, racks: &Racks, view: View, width: f64) -> StaticLayers {
    let mut layout = RacksLayout::new(racks, view, width);
    let has_dcs = racks.layout().topology().dcs().len() > 1;
    let dcs =
        (0..).zip(&layout.dcs).map(|(at, (site, place))| rack::dc(racks, &layout, *site, *place, at == 0));
    let boxes = (0..).zip(&layout.racks).map(|(at, (site, place))| {
        let nodes = layout.nodes.iter().filter(|(_, node)| is_inside(node.at, place));
        let node = |(at, place): &(u32, Rect)| {
            let chips = layout.chips.iter().filter(|(node, ..)| node == at);
            let chips = chips.map(|(node, partition, place)| chip::chip(racks, *node, *partition, *place));
            Element::group().child(NodeCard::new(run, racks, layout.detail, *at).draw(*place)).children(chips)
        };
        rack::rack(racks, &layout, *site, *place, at == 0 && !has_dcs).children(nodes.map(node))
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

fn is_inside((x, y): (f64, f64), place: &Rect) -> bool {
    x >= place.at.0 && x < place.right() && y >= place.at.1 && y < place.bottom()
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
