//! Draws ranges as paths: one path per owner and layer, however many ranges there are.

use super::{emphasis::Hues, geometry::Geometry};
use crate::picture::{Element, Paint, Path, has_slit};
use quorate_model::{
    partition::Ring,
    results::Run,
    util::{Count, IdMap, NodeId, Point},
};

/// If there are more ranges per pixel than this, they are grouped instead of drawn one by one.
const MAX_RANGES_PER_PIXEL: f64 = 2.0;
/// The minimum width of a piece of the ring. Anything narrower would be invisible.
const MIN_PIECE_PX: f64 = 0.75;

/// A piece of the ring and its owner. Angles are in turns, and `to` can exceed 1 if the piece passes the top.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Piece {
    pub(super) from: f64,
    pub(super) to: f64,
    pub(super) node: NodeId,
}

impl Piece {
    fn of(start: Point, end: Point, node: NodeId) -> Self {
        let (from, to) = (start.turn(), end.turn());
        Piece { from, to: if start >= end { to + 1.0 } else { to }, node }
    }
}

/// Draws the ring's main band, which shows the current owner of each range.
pub(super) fn band(run: &Run, geometry: &Geometry, hues: Hues) -> Element {
    let ring = run.ring();
    let layer = Element::group();
    if ring.is_empty() {
        let hoop = geometry.sector(Path::default(), geometry.band, 0.0, 1.0);
        return layer.child(
            Element::path(hoop.0, Paint::None).with("stroke", Paint::Edge).with("stroke-dasharray", "4 4"),
        );
    }
    if hues.is_for_all() {
        return layer.children(node_paths(&pieces_of(ring, geometry), geometry, geometry.band, hues));
    }
    if ring.len() as f64 > geometry.circumference() / 3.0 {
        return layer
            .child(Element::path(geometry.sector(Path::default(), geometry.band, 0.0, 1.0).0, Paint::Edge));
    }
    layer.children(alternate_greys(&pieces_of(ring, geometry), geometry, hues))
}

/// The ranges that moved, drawn inside the band in the old owner's hue and outside it in the new owner's hue.
pub(super) fn change(run: &Run, geometry: &Geometry, hues: Hues) -> [Element; 2] {
    let ranges = &run.movement().ranges;
    let pieces = |node: fn(&quorate_model::partition::movement::MovedRange<NodeId>) -> NodeId| {
        let pieces = ranges.iter().map(|range| Piece::of(range.start, range.end, node(range)));
        let pieces = if ranges.len() as f64 > geometry.circumference() * MAX_RANGES_PER_PIXEL {
            group_by_pixel(pieces, geometry)
        } else {
            pieces.collect()
        };
        widen(pieces, geometry)
    };
    let layer = |name, pieces: &[Piece], radii| {
        Element::group().with("class", name).children(node_paths(pieces, geometry, radii, hues))
    };
    [
        layer("taken", &pieces(|range| range.from), geometry.taken),
        layer("moved", &pieces(|range| range.to), geometry.moved),
    ]
}

/// The ranges of one node, drawn when that node is selected.
pub(super) fn ranges_of(ring: &Ring, id: NodeId, geometry: &Geometry, paint: Paint) -> Element {
    let tokens = ring.ring_nodes().iter().find(|node| node.id == id).map(|node| node.tokens.iter());
    let path = tokens.into_iter().flatten().fold(Path::default(), |path, token| {
        let at = ring.successor(*token);
        // If several tokens are equal, only the first has a range.
        if ring.node_at(at) != id {
            return path;
        }
        let piece = Piece::of(ring.token(ring.previous(at)), *token, id);
        geometry.sector(path, geometry.band, piece.from, piece.to)
    });
    Element::path(path.0, paint)
}

/// All ranges of a ring. Adjacent ranges with the same owner are merged. If there are too many, they are grouped by pixel.
fn pieces_of(ring: &Ring, geometry: &Geometry) -> Vec<Piece> {
    let all = (0..ring.len()).filter(|at| {
        ring.len() == 1
            || ring.token(*at) != ring.token(ring.previous(*at))
            || ring.range_len(*at) != Count::ZERO
    });
    let pieces = all.map(|at| Piece::of(ring.token(ring.previous(at)), ring.token(at), ring.node_at(at)));
    if ring.len() as f64 > geometry.circumference() * MAX_RANGES_PER_PIXEL {
        group_by_pixel(pieces, geometry)
    } else {
        join_neighbours(pieces)
    }
}

fn join_neighbours(pieces: impl Iterator<Item = Piece>) -> Vec<Piece> {
    let mut joined: Vec<Piece> = Vec::new();
    for piece in pieces {
        match joined.last_mut() {
            Some(last) if last.node == piece.node && (last.to - piece.from).abs() < 1e-12 => {
                last.to = piece.to;
            }
            _ => joined.push(piece),
        }
    }
    joined
}

/// Assigns each half pixel of the ring to the node that owns most of it.
fn group_by_pixel(pieces: impl Iterator<Item = Piece>, geometry: &Geometry) -> Vec<Piece> {
    let bins = (geometry.circumference() * 2.0) as usize;
    let mut most: Vec<Option<(f64, NodeId)>> = vec![None; bins];
    let mut offer = |from: f64, to: f64, node: NodeId| {
        let (first, last) = ((from * bins as f64) as usize, (to * bins as f64) as usize);
        for (bin, most) in most.iter_mut().enumerate().take(last + 1).skip(first) {
            let (start, end) = (bin as f64 / bins as f64, (bin + 1) as f64 / bins as f64);
            let here = to.min(end) - from.max(start);
            match most {
                Some((there, owner)) if *owner == node => *there += here,
                Some((there, _)) if *there >= here => {}
                _ => *most = Some((here, node)),
            }
        }
    };
    for piece in pieces {
        offer(piece.from, piece.to.min(1.0), piece.node);
        if piece.to > 1.0 {
            offer(0.0, piece.to - 1.0, piece.node);
        }
    }
    let bin = |bin: usize| bin as f64 / bins as f64;
    join_neighbours(
        most.into_iter()
            .enumerate()
            .filter_map(|(at, most)| most.map(|(_, node)| Piece { from: bin(at), to: bin(at + 1), node })),
    )
}

/// Widens pieces that would be too narrow to see. The text still reports the exact share.
fn widen(pieces: Vec<Piece>, geometry: &Geometry) -> Vec<Piece> {
    let least = MIN_PIECE_PX / geometry.circumference();
    let widen = |piece: Piece| {
        let lack = (least - (piece.to - piece.from)).max(0.0) / 2.0;
        Piece { from: piece.from - lack, to: piece.to + lack, ..piece }
    };
    pieces.into_iter().map(widen).collect()
}

/// One path for each node. Nodes 7 to 12 also get a slit along the middle.
fn node_paths(pieces: &[Piece], geometry: &Geometry, radii: (f64, f64), hues: Hues) -> Vec<Element> {
    let mut paths: IdMap<(Path, Path)> = IdMap::default();
    let (third, fifth) = ((radii.0 * 3.0 + radii.1 * 2.0) / 5.0, (radii.0 * 2.0 + radii.1 * 3.0) / 5.0);
    for piece in pieces {
        let whose = if hues.hue(piece.node).is_some() { piece.node } else { NodeId(0) };
        let (path, slit) = paths.get_or_default(whose);
        *path = geometry.sector(core::mem::take(path), radii, piece.from, piece.to);
        if hues.is_for_all() && has_slit(piece.node) {
            *slit = geometry.sector(core::mem::take(slit), (third, fifth), piece.from, piece.to);
        }
    }
    let mut layer = Vec::new();
    for (node, (path, slit)) in paths.iter() {
        layer.push(Element::path(path.0.clone(), hues.paint(node)));
        if !slit.0.is_empty() {
            layer.push(Element::path(slit.0.clone(), Paint::Paper));
        }
    }
    layer
}

/// Draws ranges that have no hue in two alternating greys, so that neighbours can be told apart.
fn alternate_greys(pieces: &[Piece], geometry: &Geometry, hues: Hues) -> Vec<Element> {
    let (mut greys, mut hued) = ([Path::default(), Path::default()], Vec::new());
    for (at, piece) in pieces.iter().enumerate() {
        if let Some(hue) = hues.hue(piece.node) {
            hued.push(Element::path(
                geometry.sector(Path::default(), geometry.band, piece.from, piece.to).0,
                hue,
            ));
        } else {
            let grey = &mut greys[at % 2];
            *grey = geometry.sector(core::mem::take(grey), geometry.band, piece.from, piece.to);
        }
    }
    let [dark, light] = greys;
    let mut layer = vec![Element::path(dark.0, Paint::Edge), Element::path(light.0, Paint::Line)];
    layer.extend(hued);
    layer
}
