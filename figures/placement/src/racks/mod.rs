//! The rack view answers an on-call engineer's question: can I safely switch off this rack?
//!
//! It shows data centres, racks and nodes, and the copies on each node. Each copy is a chip, with a letter for its role and a glyph
//! for its partition's health. Nodes with many copies show counts instead, and the reader can zoom in on a rack or a node.
//! `terms.rs` holds each system's terminology. `bar.rs` holds the controls, which describe the cluster in a sentence.

mod bar;
mod checks;
mod chip;
mod controls;
mod glyph;
mod handles;
mod health_counts;
mod layers;
mod layout;
mod legend;
pub mod level_text;
pub mod load_text;
mod loads;
mod node;
mod rack;
mod replicas;
mod strip;
pub mod tables;
mod terms;
pub mod text;
mod view;
pub use handles::target;
pub use loads::loads;
pub use replicas::replicas;
pub use view::{ENTRY, VIEW};

pub(crate) use bar::node_count;
pub use layers::{StaticLayers, chosen, followed_partition, height, static_layers};
pub use layout::{RacksLayout, View};
pub use strip::{strip, strip_label};
pub use terms::Terms;

use super::picture::Element;
use crate::picture::Room;
use quorate_model::results::Run;

/// Draws the racks and the status strip below them as one picture, with a title and a description.
pub fn racks(run: &Run, width: f64) -> Option<Element> {
    let (strip, strip_height) = strip(run.racks()?, width);
    let (picture, height) = picture(run, width, 20.0 + strip_height)?;
    let below =
        Element::group().with("transform", format!("translate(0 {})", super::picture::px(height + 20.0)));
    Some(picture.child(below.child(strip)))
}

/// Draws the racks without the status strip.
pub fn racks_alone(run: &Run, width: f64) -> Option<Element> {
    picture(run, width, 0.0).map(|(picture, _)| picture)
}

/// Draws the racks with free space below them. Also returns the height without that space.
fn picture(run: &Run, width: f64, below: f64) -> Option<(Element, f64)> {
    let racks = run.racks()?;
    let still = static_layers(run, racks, View::All, Room { width, height: None });
    let (width, height) = still.layout.size;
    let picture = Element::svg((width, height + below), text::title(racks), text::description(run))
        .child(still.layers)
        .child(chosen(run, racks, &still.layout, followed_partition(run, racks), None));
    Some((picture, height))
}
