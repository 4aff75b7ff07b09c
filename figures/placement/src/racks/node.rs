//! Draws a node of the rack view as a card:
//!
//! ```text
//!   ┌──────────────────────────────────┐
//!   │ Node-B  down  4 copies, leads 1  │   header: drag it to another rack, or press its power switch
//!   ├──────────────────────────────────┤
//!   │ ◐ 3   ✓ 1                        │   replicas by health: press to zoom in
//!   └──────────────────────────────────┘
//! ```
//!
//! [`NodeCard::new`] reads the run. [`NodeCard::draw`] is pure geometry: the same card and area always give the same marks.
//! Where there is room, the lower half shows a chip per replica instead of the counts. `chip.rs` draws those.
//!
//! ```
//! use quorate_kit::picture::{Palette, to_svg};
//! use quorate_placement_views::racks::racks;
//! use quorate_model::{results::Run, scenario::parse};
//!
//! let run = Run::new(parse("v=1&nodes=3&racks=3&place=kafka&parts=4&down=n2&show=racks").scenario);
//! let svg = to_svg(&racks(&run, 744.0).unwrap(), Palette::Light);
//! assert!(svg.contains(r#"text-decoration="line-through">Node-B</text>"#)); // the second node is down
//! ```

use super::{
    controls::{press_target, zoom_target},
    health_counts::HealthCounts,
    layout::{Detail, NODE_HEAD, Rect},
};
use crate::{
    picture::{Element, Paint, Part, measure::fitting, text_width},
    racks::controls::power_button,
    text,
};
use quorate_model::{
    results::{Racks, Run},
    util::Unit,
};
use std::iter;

// All lengths are in pixels.
const NAME_SIZE: f64 = 14.0;
const NOTE_SIZE: f64 = 13.0;
/// The distance from the top of the card to the baseline of its header.
const BASELINE: f64 = 18.5;
const PADDING_LEFT: f64 = 9.0;
/// The room for the power switch.
const PADDING_RIGHT: f64 = 31.0;
/// The gap between the node's name and the "down" label.
const DOWN_GAP: f64 = 5.0;
/// The width of the "down" label, including its gap.
const DOWN_WIDTH: f64 = 41.0;
const COUNTS_PADDING: f64 = 8.0;
/// The distance from the bottom of the header to the middle of the counts.
const COUNTS_MIDDLE: f64 = 11.0;

/// Everything a card shows, as data.
pub(super) struct NodeCard {
    unit: Unit,
    name: String,
    /// The label for screen readers.
    label: String,
    is_running: bool,
    /// True if the card shows the "down" label. If the node is down only because its rack is, the rack shows the label instead.
    says_down: bool,
    /// Texts that state the number of replicas, from most to least detailed. The first that fits is shown.
    loads: [String; 3],
    /// The replica counts by health. `None` if the card leaves room for chips, or if the rack shows combined counts for its nodes.
    health_counts: Option<HealthCounts>,
}

impl NodeCard {
    pub(super) fn new(run: &Run, racks: &Racks, detail: Detail, node: u32) -> Self {
        let id = racks.node(node);
        let is_running = racks.is_on(node);
        // `load_change` picks a text to fit a width. These two widths yield its longest and shortest texts.
        let [detailed, short] =
            [999.0, 0.0].map(|width| crate::racks::text::load_change(run, racks, node, width));
        let number = text::counted(racks.loads().copies[node as usize].into());
        NodeCard {
            unit: Unit::Node(id),
            name: text::short(&racks.cluster().name(id)),
            label: crate::racks::text::node_label(racks, node),
            is_running,
            says_down: !is_running && racks.cluster().is_off(Unit::Node(id)),
            loads: [detailed, short, number],
            health_counts: (detail == Detail::Counts).then(|| HealthCounts::new(racks, iter::once(node))),
        }
    }

    pub(super) fn draw(&self, area: Rect) -> Element {
        let header = Header::new(self, area.size.0);
        let ((left, top), baseline) = (area.at, area.at.1 + BASELINE);

        let outline = Element::rect(area.at, area.size)
            .with("rx", "4")
            .with("fill", Paint::Paper)
            .with("stroke", Paint::Edge);
        let name = Element::text(left + PADDING_LEFT, baseline, header.name)
            .with("font-size", NAME_SIZE)
            .with("font-weight", "700")
            .with("fill", Paint::Ink);
        let (outline, name) = if self.is_running {
            (outline, name)
        } else {
            (outline.with("stroke-dasharray", "3 3"), name.with("text-decoration", "line-through"))
        };
        let down = self.says_down.then(|| note(left + header.name_end + DOWN_GAP, baseline, "down"));
        let load = header.load.map(|load| {
            Element::text(area.right() - PADDING_RIGHT, baseline, load)
                .with("font-size", NOTE_SIZE)
                .with("text-anchor", "end")
                .with("fill", Paint::Soft)
        });
        let counts = self.health_counts.map(|counts| {
            let middle = (left + COUNTS_PADDING, top + NODE_HEAD + COUNTS_MIDDLE);
            counts
                .draw(middle, area.size.0 - 2.0 * COUNTS_PADDING, self.is_running)
                .child(zoom_target(self.unit, &self.name, area, NODE_HEAD))
        });
        // Without counts, the whole card is one button. Chips are drawn later, so they appear on top of it.
        let button_height = if counts.is_some() { NODE_HEAD } else { area.size.1 };
        let button = Rect { at: area.at, size: (area.size.0, button_height) };

        // Give the children stable keys, so that a redraw updates only what changed.
        Element::group()
            .child(outline.keyed("outline"))
            .child(name.keyed("name"))
            .children(down.map(|down| down.keyed("down")))
            .children(load.map(|load| load.keyed("load")))
            .child(press_target(Part::Unit(self.unit), self.label.clone(), true, button).keyed("press"))
            .child(power_button(self.unit, &self.name, (area.right() - 14.0, top + 13.5)).keyed("power"))
            .children(counts.map(|counts| counts.keyed("counts")))
    }
}

/// The header texts, truncated to fit. The name has priority, then "down". The load gets the remaining width.
struct Header<'a> {
    name: String,
    /// The right end of the name, measured from the card's left edge.
    name_end: f64,
    load: Option<&'a str>,
}

impl<'a> Header<'a> {
    fn new(card: &'a NodeCard, width: f64) -> Self {
        let down_width = if card.says_down { DOWN_WIDTH } else { 0.0 };
        let name_width = (width - (PADDING_LEFT + PADDING_RIGHT) - down_width) / 0.9;
        let name = fitting(&card.name, NAME_SIZE, true, name_width);
        let name_end = PADDING_LEFT + text_width(&name, NAME_SIZE, true);
        let load_width = width - name_end - down_width - PADDING_RIGHT;
        let load = card.loads.iter().find(|load| text_width(load, NOTE_SIZE, false) <= load_width);
        Header { name, name_end, load: load.map(String::as_str) }
    }
}

fn note(x: f64, baseline: f64, text: &str) -> Element {
    Element::text(x, baseline, text).with("font-size", NOTE_SIZE).with("fill", Paint::Soft)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::picture::{Palette, to_svg};
    use quorate_model::util::NodeId;

    fn card(name: &str) -> NodeCard {
        NodeCard {
            unit: Unit::Node(NodeId(2)),
            name: name.into(),
            label: String::new(),
            is_running: true,
            says_down: false,
            loads: ["12 copies, leads 4", "12 copies", "12"].map(String::from),
            health_counts: None,
        }
    }

    fn svg(card: &NodeCard) -> String {
        to_svg(&card.draw(Rect { at: (0.0, 0.0), size: (200.0, 60.0) }), Palette::Light)
    }

    #[test]
    fn the_load_gets_shorter_and_disappears_before_the_name_is_cut() {
        let card = card("n2");
        let load = |width| Header::new(&card, width).load;
        assert_eq!(load(200.0), Some("12 copies, leads 4"));
        assert_eq!(load(140.0), Some("12 copies"));
        assert_eq!(load(90.0), Some("12"));
        assert_eq!(load(66.0), None);
        assert_eq!(Header::new(&card, 66.0).name, "n2");
    }

    #[test]
    fn header_texts_never_overlap() {
        for name in ["n2", "frankfurt-12"] {
            for says_down in [false, true] {
                let card = NodeCard { says_down, ..card(name) };
                // Start at the minimum card width that the layout produces.
                for width in (170..400).map(f64::from) {
                    let Header { name_end, load, .. } = Header::new(&card, width);
                    let down_width = if says_down { DOWN_WIDTH } else { 0.0 };
                    let load_width = load.map_or(0.0, |load| text_width(load, NOTE_SIZE, false));
                    assert!(
                        // `text_width` overestimates a name by a tenth.
                        0.9 * name_end + down_width + load_width + PADDING_RIGHT <= width + 1e-9,
                        "{name} in {width}"
                    );
                }
            }
        }
    }

    #[test]
    fn a_stopped_node_is_recognizable_without_colour() {
        let (running, stopped) = (svg(&card("n2")), svg(&NodeCard { is_running: false, ..card("n2") }));
        for mark in ["stroke-dasharray", "line-through"] {
            assert!(!running.contains(mark) && stopped.contains(mark), "{mark}");
        }
    }

    #[test]
    fn a_node_in_a_stopped_rack_leaves_the_word_down_to_the_rack() {
        let stopped = NodeCard { is_running: false, ..card("n2") };
        assert!(!svg(&stopped).contains(">down<"));
        assert!(svg(&NodeCard { says_down: true, ..stopped }).contains(">down<"));
    }
}
