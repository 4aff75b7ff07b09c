//! The sequence diagram of the messages between actors. Time runs down, and the slope of a message shows how long it took. Each
//! mode is a lane, and the lanes sit side by side on one time scale.
//!
//! [`Spans`](quorate_model::metrics::Spans) reads a trace once. [`DiagramLayout`] computes the layout of a time window.
//! The layers are drawn from both:
//!
//! - [`background`] changes only with the window.
//! - [`shapes`], [`annotations`] and [`press_targets`] also change with the current time, which [`current_time`] marks.
//! - [`highlight`] changes with the operation that the reader points at.
//!
//! The SVG stays small even for busy runs. Lines of the same kind share one path. If there are too many messages to label
//! individually, the picture shows a message count instead.

mod actors;
mod bars;
mod charts;
mod events;
mod head;
mod label;
mod lag;
mod lane;
mod latency;
mod layers;
mod layout;
pub mod legend;
mod lines;
mod numbered;
pub mod player;
mod quorums;
#[cfg(any(test, feature = "samples"))]
pub mod sample;
mod scale;
#[cfg(test)]
pub(crate) mod tests;
pub mod text;
mod view;
mod wall;
pub use actors::actors;
pub use lag::{exposure, lag};
pub use lane::{Lane, Options, View};
pub use latency::{distribution, latency};
pub use layers::{annotations, background, current_time, highlight, press_targets, shapes};
pub use layout::DiagramLayout;
pub use numbered::{StepMark, numbered};
pub use view::{ENTRY, IN_WIDGETS, VIEW};

use super::{
    marks,
    picture::{Element, px},
    time_scale::round_step,
};

/// The whole diagram, with a title and a description.
pub fn sequence(lanes: &[Lane<'_>], view: View, options: Options, width: f64) -> Element {
    stacked(lanes, lanes.len(), view, options, width)
}

/// Draws a diagram whose lanes wrap into rows, with at most `columns` lanes each.
fn stacked(lanes: &[Lane<'_>], columns: usize, view: View, options: Options, width: f64) -> Element {
    /// The space between two rows.
    const GAP: f64 = 24.0;
    let rows = if lanes.is_empty() { vec![lanes] } else { lanes.chunks(columns.max(1)).collect() };
    let (mut size, mut now_ns, mut drawn) = ((0.0, -GAP), 0, Vec::new());
    for lanes in rows {
        let layout = DiagramLayout::new(lanes, view, options, width);
        let top = size.1 + GAP;
        let layers = [background, shapes, current_time, annotations, highlight];
        let row = Element::group().children(layers.map(|draw| draw(lanes, &layout)));
        drawn.push(if top > 0.0 { row.with("transform", format!("translate(0 {})", px(top))) } else { row });
        (size, now_ns) = ((layout.size.0, top + layout.size.1), layout.now_ns);
    }
    Element::svg(size, text::title(lanes), text::description(lanes, now_ns)).children(drawn)
}
