//! What readers drag in the racks: a node to another rack, and a copy to another node.

use super::{RacksLayout, layout::Rect, text};
use crate::{
    grip::{Direction, Grip, Move, Point},
    picture::Part,
    target::Target,
    text::short,
    unit_menu,
    view::Choice,
};
use quorate_model::{
    results::{Racks, Run},
    scenario::{Edit, Node},
    topology::Site,
    util::{NodeId, PartitionId, Unit},
};

/// A menu lists at most this many places to move to.
const MAX_PLACES: usize = 24;

/// Something that sits in one of several boxes, and can go to the others.
struct BoxGrip<T> {
    boxes: Vec<(T, Rect)>,
    /// Where the middle of the mark is.
    start: Point,
    name: String,
    /// The move that puts it into a box. `None` if it can't go there.
    moving: Box<dyn Fn(T) -> Option<Move>>,
}

fn middle(area: &Rect) -> Point {
    (area.at.0 + area.size.0 / 2.0, area.at.1 + area.size.1 / 2.0)
}

impl<T: Copy> Grip for BoxGrip<T> {
    fn drag(&self, from: Point, to: Point) -> Move {
        // The second cluster of a comparison has the same boxes further right, so go by the distance.
        let is_in_first = self.boxes.iter().any(|(_, area)| area.contains(from) && area.contains(self.start));
        let point =
            if is_in_first { to } else { (self.start.0 + to.0 - from.0, self.start.1 + to.1 - from.1) };
        self.boxes
            .iter()
            .find(|(_, area)| area.contains(point))
            .and_then(|(it, _)| (self.moving)(*it))
            .unwrap_or(Move::STAY)
    }

    /// Goes to the nearest box in that direction that can take it.
    fn step(&self, direction: Direction, _: u32) -> Option<Move> {
        let own = middle(&self.boxes.iter().find(|(_, area)| area.contains(self.start))?.1);
        let away = |area: &Rect| {
            let (right, down) = (middle(area).0 - own.0, middle(area).1 - own.1);
            let (along, across) = if direction.is_vertical() { (down, right) } else { (right, down) };
            let along = if direction.is_forward() { along } else { -along };
            (along > 1.0).then_some((along + 3.0 * across.abs()) as u32)
        };
        let possible = self.boxes.iter().filter_map(|(it, area)| Some((away(area)?, (self.moving)(*it)?)));
        possible.min_by_key(|(away, _)| *away).map(|(_, moved)| moved)
    }

    fn ghost(&self) -> Option<String> {
        Some(self.name.clone())
    }

    fn hint(&self) -> &'static str {
        "Esc: put it back."
    }
}

impl<T: Copy + 'static> BoxGrip<T> {
    /// Adds the grip to a target, with a choice for each box.
    fn attach(self, target: Target, name: impl Fn(T) -> String) -> Target {
        let choice = |(it, _): &(T, Rect)| {
            if let Move::Edit(edits, _) = (self.moving)(*it)? {
                Some(Choice::new(name(*it), edits))
            } else {
                None
            }
        };
        let choices = self.boxes.iter().filter_map(choice).take(MAX_PLACES).collect();
        target.with_group("Move to", choices).with_grip(self, &[])
    }
}

/// The value of `nodes` that names each node's rack.
pub(super) fn listed(nodes: impl Iterator<Item = Node>) -> String {
    nodes
        .map(|Node { id, site }| format!("{}.{}.{}.{id}", site.area, site.dc, site.rack))
        .collect::<Vec<_>>()
        .join("_")
}

/// What a part of the racks offers.
pub fn target(run: &Run, layout: &RacksLayout, part: Part) -> Option<Target> {
    let racks = run.racks()?;
    let look = |unit, mut target: Target| {
        target.moves.push((format!("Show only {}", short(&target.title)), Move::Open(Part::Look(unit))));
        target
    };
    match part {
        Part::Power(unit) => Some(Target::direct(unit_menu::power(run, unit))),
        Part::Unit(unit @ Unit::Node(id)) => {
            Some(of_node(racks, layout, id, look(unit, unit_menu::menu(run, unit)?)))
        }
        Part::Unit(unit @ Unit::Rack(_)) => Some(look(unit, unit_menu::menu(run, unit)?)),
        Part::Unit(unit) => unit_menu::menu(run, unit),
        Part::Copy(partition, id) => of_copy(racks, layout, partition, id),
        _ => None,
    }
}

fn of_node(racks: &Racks, layout: &RacksLayout, id: NodeId, target: Target) -> Target {
    let (cluster, place) = (racks.cluster(), racks.layout().place_of(id));
    let Some((_, area)) = layout.nodes.iter().find(|(at, _)| Some(*at) == place) else { return target };
    let nodes = cluster.nodes().to_vec();
    let moving = move |site: Site| {
        let moved = nodes.iter().map(|node| if node.id == id { Node { id, site } } else { *node });
        (!nodes.contains(&Node { id, site })).then(|| Move::of(Edit::set("nodes", listed(moved))))
    };
    let grip = BoxGrip {
        boxes: layout.racks.clone(),
        start: middle(area),
        name: short(&cluster.name(id)),
        moving: Box::new(moving),
    };
    grip.attach(target, |site| text::unit(cluster, Unit::Rack(site.rack)))
}

/// Moving a copy turns the placement into a table, which then stays as it is.
fn of_copy(racks: &Racks, layout: &RacksLayout, partition: PartitionId, id: NodeId) -> Option<Target> {
    let (place, row) = (racks.layout().place_of(id)?, partition.0.checked_sub(1)? as usize);
    let (.., area) = layout.chips.iter().find(|(node, other, _)| (*node, *other) == (place, row))?;
    let table: Vec<Vec<NodeId>> =
        racks.table().iter().map(|replicas| replicas.iter().map(|at| racks.node(*at)).collect()).collect();
    let moving = move |to: NodeId| {
        let line = |(at, replicas): (usize, &Vec<NodeId>)| {
            let moved = replicas.iter().map(|node| if at == row && *node == id { to } else { *node });
            moved.fold(format!("p{}", at + 1), |line, node| format!("{line}.{node}"))
        };
        let assign = || Edit::set("assign", table.iter().enumerate().map(line).collect::<Vec<_>>().join("_"));
        (!table[row].contains(&to)).then(|| Move::Edit(vec![assign()], Some(Part::Copy(partition, to))))
    };
    let boxes = layout.nodes.iter().map(|(at, area)| (racks.node(*at), *area)).collect();
    let grip =
        BoxGrip { boxes, start: middle(area), name: partition.0.to_string(), moving: Box::new(moving) };
    let target = Target::new(text::chip_label(racks, place, row), text::copies_of(racks, row), Vec::new());
    Some(grip.attach(target, |node| short(&racks.cluster().name(node))))
}
