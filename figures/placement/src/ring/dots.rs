//! The simplest picture of a ring, for people who have never seen one: the servers, their arcs, and a dot for each key.

use super::{band, centre, emphasis::Hues, frame, geometry::Geometry, nodes};
use crate::picture::{Element, Paint, Path};
use quorate_model::{
    partition::Ring,
    results::Run,
    util::{NodeId, Point},
    workload::KeyCloud,
};

/// The width of the lane that the dots are scattered in, in pixels.
const LANE: f64 = 30.0;

/// Draws a ring with few tokens in a square. Each dot has the hue of its key's owner. After a change, only the keys that moved keep
/// a hue. `number` and `line` go in the centre.
pub fn ring_with_dots(run: &Run, keys: &KeyCloud, (number, line): (&str, &str), side: f64) -> Element {
    let outer = side / 2.0 - 4.0;
    let band = (outer - 28.0, outer);
    let lane = (band.0 - 8.0 - LANE, band.0 - 8.0);
    let geometry = Geometry { band, taken: lane, ..Geometry::alone(run, side) };
    let hues = Hues::of(run);
    let has_changed = !run.movement().ranges.is_empty();
    let is_plain = |key: Point| has_changed && owner(run.ring(), key) == owner(run.ring_before(), key);
    let plain = dots(keys.points().filter(|key| is_plain(*key)), &geometry, Paint::Line);
    let hued = run.ring().ring_nodes().iter().map(|node| {
        let own = keys.points().filter(|key| !is_plain(*key) && owner(run.ring(), *key) == node.id);
        dots(own, &geometry, hues.paint(node.id))
    });
    let layers = [
        Element::group().child(plain).children(hued),
        band::band(run, &geometry, hues),
        nodes::discs(run, &geometry),
        centre::large_text(number, line, &geometry),
    ];
    frame::framed(run, &geometry, layers)
}

fn owner(ring: &Ring, key: Point) -> NodeId {
    ring.node_at(ring.successor(key))
}

/// Draws a dot per key, at the key's angle on the ring. The radius has no meaning, and only keeps the dots apart.
fn dots(keys: impl Iterator<Item = Point>, geometry: &Geometry, paint: Paint) -> Element {
    let dot = |path: Path, key: Point| {
        let (x, y) = geometry.at(key.turn(), geometry.taken.0 + (key.head() % 251) as f64 / 250.0 * LANE);
        // With round caps, a zero-length closed path renders as a dot.
        path.to((libm::round(x), libm::round(y))).close()
    };
    Element::path(keys.fold(Path::default(), dot).0, Paint::None)
        .with("stroke", paint)
        .with("stroke-width", "3.5")
        .with("stroke-linecap", "round")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::picture::{Palette, to_svg};
    use quorate_model::scenario::parse;

    #[test]
    fn only_the_dots_of_moved_keys_have_a_hue() {
        let run = Run::new(parse("v=1&s=quarter").scenario);
        let svg = to_svg(&ring_with_dots(&run, &run.generated_keys(), ("", ""), 400.0), Palette::Page);
        let dots_in = |paint: Paint| -> usize {
            let stroke = format!("stroke=\"{}\" stroke-width=\"3.5\"", paint.value(Palette::Page));
            svg.split("<path")
                .filter(|path| path.contains(&stroke))
                .map(|path| path.matches('Z').count())
                .sum()
        };
        assert_eq!(
            [Paint::Line, Paint::of_node(NodeId(2)), Paint::of_node(NodeId(4))].map(dots_in),
            [750, 0, 250]
        );
    }
}
