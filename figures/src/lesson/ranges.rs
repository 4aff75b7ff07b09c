//! Draws key-range partitions in order, each with its server.

use super::Scene;
use crate::{
    picture::{Element, Paint, Part, Path},
    text::short_key,
};

const TOP: f64 = 44.0;
const HEIGHT: f64 = 46.0;
const GAP: f64 = 4.0;

/// Draws the partitions. `None` if the data is not partitioned by key range.
pub(super) fn ranges(scene: &Scene, width: f64) -> Option<Element> {
    let racks = scene.run().racks()?;
    let splits = scene.scenario().now().splits();
    if splits.is_empty() {
        return None;
    }
    let each = (width + GAP) / (splits.len() + 1) as f64;
    let text = |x: f64, y: f64, text: String, size: f64| {
        Element::text(x, y, text).with("font-size", size).with("text-anchor", "middle")
    };
    let partition = |at: usize| {
        let id = racks.node(*racks.table().replicas(at).first()?);
        let (paint, part) = scene.marks(id);
        let (left, middle) = (each * at as f64, each * (at as f64 + 0.5) - GAP / 2.0);
        let label = match (at.checked_sub(1).and_then(|at| splits.get(at)), splits.get(at)) {
            (None, Some(to)) => format!("before {to}"),
            (Some(from), Some(to)) => format!("{from} to {to}"),
            (from, None) => format!("from {}", from?),
        };
        let block = Element::rect((left, TOP), (each - GAP, HEIGHT)).with("rx", "4").with("fill", paint);
        let name = text(middle, TOP + 31.0, scene.name(id), 22.0).with("font-weight", "700");
        let group = Element::group().with_part(part).child(block).child(name.with("fill", Paint::OnValue));
        Some(group.child(text(middle, TOP + HEIGHT + 20.0, label, 14.0).with("fill", Paint::Ink)))
    };
    let key = racks.followed().map(|at| {
        let x = each * (at as f64 + 0.5) - GAP / 2.0;
        let point =
            Path::default().to((x - 7.0, TOP - 14.0)).line((x + 7.0, TOP - 14.0)).line((x, TOP - 4.0));
        let key = short_key(scene.scenario().pick().as_str());
        let name = text(x, TOP - 22.0, key.clone(), 15.0).with("font-weight", "700").with("fill", Paint::Ink);
        Element::group().with_part(Part::Key).child(Element::path(point.close().0, Paint::Ink)).child(name)
    });
    let description = format!("{} partitions in the order of their keys.", splits.len() + 1);
    Some(
        Element::svg((width, TOP + HEIGHT + 28.0), "Ranges of keys".into(), description)
            .children((0..=splits.len()).filter_map(partition))
            .children(key),
    )
}
