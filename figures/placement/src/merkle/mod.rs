//! Draws how two replicas compare their Merkle trees to find the keys that differ. Levels go from the root on the left to the
//! leaves on the right. Each node that was compared has a mark. A subtree with equal hashes is drawn as a single mark, labelled
//! with its leaf count. Below the tree are the keys in the leaves that differ, and each replica's versions of them.
//!
//! At most [`MAX_NODES`] nodes are drawn, starting with those closest to the root. The rest are only counted. Deeper trees get
//! narrower levels, so a tree with twenty levels fits on a phone.

mod foot;
mod layout;
mod lines;
mod marks;
#[cfg(any(test, feature = "samples"))]
pub mod sample;
#[cfg(test)]
mod tests;
pub mod text;
mod tree;

use super::picture::{Element, Paint, measure::wrapped};
use layout::TreeLayout;
use lines::{LINE, SIZE};
use text::MerkleView;

pub use layout::MAX_NODES;

/// Draws a comparison. The height depends on the number of rows. `chosen` is the level and index of a node to outline.
pub fn merkle(seen: &MerkleView<'_>, chosen: Option<(u32, u32)>, width: f64) -> Element {
    let width = width.clamp(240.0, 2_000.0);
    let (numbers, top) = numbers(seen, width);
    let layout = TreeLayout::new(&seen.compared.descent, top, width);
    let (note, below) = note(seen, &layout, width);
    let (foot, bottom) = foot::foot(seen, below, width);
    Element::svg((width, bottom), text::title(seen), text::description(seen))
        .child(numbers)
        .child(tree::scale(&layout))
        .child(tree::edges(&layout))
        .child(tree::nodes(seen, &layout, chosen))
        .children(note)
        .child(foot)
}

/// Draws a note if some nodes are left out. Also returns its bottom edge.
fn note(seen: &MerkleView<'_>, layout: &TreeLayout, width: f64) -> (Vec<Element>, f64) {
    let text = text::not_drawn(seen, layout.spots.len()).map(|text| wrapped(&text, SIZE, false, width));
    let mut y = layout.bottom;
    let line = |text: String| {
        y += LINE;
        lines::line((0.0, y - 5.0), text, false, Paint::Soft)
    };
    let note = text.into_iter().flatten().map(line).collect();
    (note, y)
}

/// Draws the results as wrapped text. Also returns its bottom edge.
fn numbers(seen: &MerkleView<'_>, width: f64) -> (Element, f64) {
    let text = [
        Some((text::headline(seen), true)),
        Some((text::spent(seen), false)),
        text::sent_along(seen).map(|text| (text, false)),
    ];
    let mut layer = Element::group();
    let mut y = 0.0;
    for (text, is_bold) in text.into_iter().flatten() {
        let paint = if is_bold { Paint::Ink } else { Paint::Soft };
        for line in wrapped(&text, SIZE, is_bold, width) {
            y += LINE;
            layer = layer.child(lines::line((0.0, y - 5.0), line, is_bold, paint));
        }
    }
    (layer, y + 8.0)
}
