//! The strip below the racks: what still works, and which partitions have stopped.

use super::{
    checks::{self, Check},
    glyph,
    text::{health_words, partitions},
};
use crate::{
    marks,
    picture::{Element, Paint, Part, text_width},
    text::counted,
};
use quorate_model::results::{Health, Racks};

/// If more partitions than this have stopped, only their count is shown.
const MAX_CHIPS: usize = 60;
/// Below this width, the strip shows only the status boxes. That saves height on phones, where the strip is always visible.
const NARROW: f64 = 370.0;
const CHIP: (f64, f64) = (26.0, 44.0);
const HEAD: f64 = 30.0;
const TITLE: &str = "What still works";

/// Draws the strip, and returns its height.
pub fn strip(racks: &Racks, width: f64) -> (Element, f64) {
    if racks.is_empty() {
        return (Element::group(), 0.0);
    }
    let all = checks::checks(racks);
    let is_narrow = width < NARROW;
    let top = if is_narrow { 0.0 } else { HEAD };
    let (boxes, height) = checks::boxes(&all, top, width);
    let strip = Element::group();
    if is_narrow {
        return (strip.child(boxes), height);
    }
    let strip = strip.child(title(TITLE, 17.0)).child(boxes);
    let below = top + height;
    let count = racks.count(Health::Offline) + racks.count(Health::Unavailable);
    if count == 0 || count as usize > MAX_CHIPS {
        return (strip, below);
    }
    let (chips, bottom) = chips(racks, below + 14.0, width);
    (strip.child(chips), bottom)
}

/// Describes the strip for screen readers.
pub fn strip_label(racks: &Racks) -> String {
    if racks.is_empty() {
        return String::new();
    }
    let checks: Vec<String> = checks::checks(racks).iter().map(Check::sentence).collect();
    format!("{TITLE}. {}", checks.join(" "))
}

fn title(text: impl Into<String>, baseline: f64) -> Element {
    Element::text(0.0, baseline, text)
        .with("font-size", "16")
        .with("font-weight", "700")
        .with("fill", Paint::Ink)
}

/// Draws a chip for each stopped partition, worst first. Also returns the bottom edge.
fn chips(racks: &Racks, top: f64, width: f64) -> (Element, f64) {
    let digits = racks.len().max(1).ilog10() as f64 + 1.0;
    let chip_width = CHIP.0.max(8.0 + digits * 8.6);
    let mut layer = Element::group();
    let (mut x, mut y) = (0.0, top);
    for health in [Health::Offline, Health::Unavailable] {
        let count = racks.count(health);
        if count == 0 {
            continue;
        }
        let heading = format!("{} {}", partitions(racks, count), health_words(health));
        let heading_width = text_width(&heading, 14.0, false);
        let group_width = (f64::from(count) * (chip_width + 4.0) - 4.0).max(heading_width);
        if x > 0.0 && x + group_width > width {
            (x, y) = (0.0, y + CHIP.1 + 34.0);
        }
        let (start, first_row) = (x, y + 20.0);
        let heading = Element::text(x, y + 12.0, heading).with("font-size", "14").with("fill", Paint::Ink);
        layer = layer.child(heading.keyed(health_words(health)));
        let mut at = (x, first_row);
        for partition in (0..racks.len()).filter(|partition| racks.health(*partition) == health) {
            if at.0 > 0.0 && at.0 + chip_width > width {
                at = (0.0, at.1 + CHIP.1 + 5.0);
            }
            layer = layer.child(chip(partition, health, at, chip_width));
            at.0 += chip_width + 4.0;
        }
        y = at.1 - 20.0;
        // If this group wrapped, start the next group on a new row, where its heading fits.
        let is_wrapped = at.1 > first_row;
        x = if is_wrapped { width } else { at.0.max(start + heading_width) + 16.0 };
    }
    (layer, y + 20.0 + CHIP.1 + 3.0)
}

fn chip(partition: usize, health: Health, (x, y): (f64, f64), width: f64) -> Element {
    let number = counted(partition as u64 + 1);
    let is_offline = health == Health::Offline;
    let outline = Element::rect((x, y), (width, CHIP.1))
        .with("rx", "3")
        .with("fill", if is_offline { Paint::Lost } else { Paint::Paper })
        .with("stroke", if is_offline { Paint::Lost } else { Paint::Bad })
        .with("stroke-width", "1.5");
    // A solid background keeps the number readable on the hatching.
    let hatch = (!is_offline).then(|| {
        let plate = number.len() as f64 * 8.6 + 2.0;
        let plate =
            Element::rect((x + (width - plate) / 2.0, y + 24.0), (plate, 16.0)).with("fill", Paint::Paper);
        [marks::hatch((x + 1.0, y + 1.0), (width - 2.0, CHIP.1 - 2.0)).keyed("hatch"), plate.keyed("plate")]
    });
    let mark = glyph::health(health, (x + width / 2.0, y + 13.0), is_offline.then_some(Paint::OnLost));
    let text = Element::text(x + width / 2.0, y + 36.0, number.clone())
        .with("font-size", "13")
        .with("font-weight", "700")
        .with("text-anchor", "middle")
        .with("fill", if is_offline { Paint::OnLost } else { Paint::Ink });
    Element::group()
        .with("class", "chip")
        .with_part(Part::partition(partition))
        .keyed(number)
        .child(outline.keyed("box"))
        .children(hatch.into_iter().flatten())
        .child(mark.keyed("mark"))
        .child(text.keyed("number"))
}
