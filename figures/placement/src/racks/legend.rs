//! The legend below the racks. It explains only the marks that appear in the picture.

use super::{
    glyph,
    layout::{Detail, RacksLayout},
    terms::Terms,
    text::copies_of_what,
};
use crate::{
    picture::{Element, Paint, measure::fitting, px, text_width},
    quorums::{self, sets},
    text::counted,
};
use quorate_model::results::{Health, Racks, Run};

const TEXT: f64 = 13.0;
const ROW: f64 = 24.0;
/// The gap between two legend entries.
const GAP: f64 = 20.0;
/// The width of most marks, with the gap to their text.
const MARK: f64 = 25.0;
/// The width reserved for the outline's entry, whose text depends on what the reader selects.
const OUTLINE: f64 = 240.0;

struct LegendItem {
    mark: Element,
    /// A long text, and a short one for narrow pictures.
    texts: [String; 2],
}

/// Draws the legend at the bottom of the layout, and increases the layout's height to fit.
pub(super) fn draw(run: &Run, racks: &Racks, layout: &mut RacksLayout) -> Element {
    let mut layer = Element::group().with("aria-hidden", "true").with("class", "legend");
    let (mut x, mut y) = (0.0, layout.size.1 + 26.0);
    for LegendItem { mark, texts: [long, short] } in entries(run, racks, layout) {
        let fits = MARK + text_width(&long, TEXT, false) <= layout.size.0;
        let text = if fits { long } else { short };
        let width = MARK + text_width(&text, TEXT, false);
        if x > 0.0 && x + width > layout.size.0 {
            (x, y) = (0.0, y + ROW);
        }
        let text = fitting(&text, TEXT, false, layout.size.0 - MARK);
        layer = layer.child(entry(mark, text, (x, y)));
        x += width + GAP;
    }
    if x > 0.0 && x + OUTLINE > layout.size.0 {
        (x, y) = (0.0, y + ROW);
    }
    layout.outline_entry = (x, y);
    if layout.chipless_copies > 0 {
        y += ROW;
        let more = format!("{} more copies are not drawn", counted(layout.chipless_copies.into()));
        layer =
            layer.child(Element::text(0.0, y + 5.0, more).with("font-size", TEXT).with("fill", Paint::Soft));
    }
    layout.size.1 = y + 14.0;
    layer
}

fn entry(mark: Element, text: String, (x, y): (f64, f64)) -> Element {
    let text = Element::text(MARK, 5.0, text).with("font-size", TEXT).with("fill", Paint::Ink);
    let at = format!("translate({} {})", px(x), px(y));
    Element::group().with("transform", at).child(mark).child(text)
}

/// The legend entry for the outlined copies. It is drawn separately, because it changes with every selection.
pub(super) fn outline(run: &Run, racks: &Racks, layout: &RacksLayout, partition: usize) -> Element {
    let mark = Element::rect((1.0, -7.0), (16.0, 14.0))
        .with("rx", "3")
        .with("fill", Paint::None)
        .with("stroke", Paint::Accent)
        .with("stroke-width", "2.5");
    let space = layout.size.0.min(OUTLINE) - MARK;
    let text = fitting(&copies_of_what(run, racks, partition), TEXT, false, space);
    entry(mark, text, layout.outline_entry)
}

fn entries(run: &Run, racks: &Racks, layout: &RacksLayout) -> Vec<LegendItem> {
    let mut entries = Vec::new();
    let mut push = |mark: Element, long: String, short: &str| {
        entries.push(LegendItem { mark, texts: [long, short.into()] });
    };
    let terms = Terms::of(racks.cluster());
    let has_chips = layout.detail == Detail::Chips;
    if let Some([leader, follower]) = terms.roles.filter(|_| has_chips) {
        push(glyph::leader(leader, (0.0, -10.0), 20.0), leader.into(), leader);
        if (0..racks.len()).any(|partition| racks.copies(partition).1 > 1) {
            push(glyph::follower(follower, (9.0, 0.0)), follower.into(), follower);
        }
    }
    let [_, many] = terms.partition;
    for health in Health::ALL.into_iter().filter(|health| racks.count(*health) > 0) {
        let (long, short) = match health {
            // Chips of healthy partitions have no mark.
            Health::Fine if has_chips => continue,
            Health::Fine => (format!("{many} with all copies running"), "all copies are running"),
            Health::Fewer => (format!("{many} with fewer running copies than usual"), "some copies are down"),
            Health::Unavailable => {
                (format!("{many} with too few copies for some requests"), "too few copies")
            }
            Health::Offline => {
                (format!("{many} that are offline: no copy is running"), "offline: no copy is running")
            }
        };
        let mark = glyph::health(health, (9.0, 0.0), (health == Health::Offline).then_some(Paint::OnLost));
        let plate = Element::rect((1.0, -8.0), (16.0, 16.0)).with("rx", "2").with("fill", Paint::Lost);
        let plate = (health == Health::Offline).then_some(plate);
        push(Element::group().children(plate).child(mark), long, short);
    }
    if has_chips
        && layout.chips.iter().any(|(node, partition, _)| super::chip::is_crowded(racks, *node, *partition))
    {
        let double = [(1.0, -8.0, 16.0), (3.5, -5.5, 11.0)].map(|(x, y, size)| {
            Element::rect((x, y), (size, size))
                .with("rx", "2")
                .with("fill", Paint::None)
                .with("stroke", Paint::Bad)
        });
        let text = "several copies in the same rack";
        push(Element::group().children(double), text.into(), text);
    }
    if !sets::sides(run).is_empty() && has_chips {
        for (side, label) in quorums::text::SIDES {
            let outline = sets::outlines_of(Some(&side), (6.0, -4.0), (12.0, 8.0));
            push(Element::group().children(outline), label.into(), label);
        }
    }
    entries
}
