//! Shows a write set and a read set in the worst case, where they overlap least. Copies are discs in a row, filled if they have
//! the write. The write set has a solid outline with sharp corners, and the read set has a dashed, rounded outline. The text below
//! says how many copies are in both, or that the sets don't overlap.
//!
//! If there is no space for a disc per copy, copies that belong to the same sets share a box that shows their count.

mod discs;
mod layout;
mod outlines;
mod replicas;

use crate::picture::{Element, Paint, measure::wrapped, text_width};
use layout::{SetsLayout, TEXT};
use quorate_model::quorum::Quorum;
pub(crate) use replicas::{outlines as outlines_of, sides};

/// Draws the two sets. The height depends on the text.
pub fn picture(quorum: Quorum, width: f64) -> Element {
    let layout = SetsLayout::new(quorum, width);
    let (below, bottom) = caption(quorum, &layout);
    Element::svg(
        (layout.width, bottom),
        crate::quorums::text::sets_title(quorum),
        crate::quorums::text::sets_description(quorum),
    )
    .children(outlines::key(quorum, &layout))
    .child(outlines::write(&layout))
    .child(outlines::read(&layout))
    .child(discs::discs(quorum, &layout))
    .child(outlines::middle(quorum, &layout))
    .child(below)
}

/// Draws the sentence about the overlap. Also returns the bottom edge of the picture.
fn caption(quorum: Quorum, layout: &SetsLayout) -> (Element, f64) {
    let (from, to) = layout.middle();
    let paint = if quorum.is_strong() { Paint::Ink } else { Paint::Bad };
    let sentence = wrapped(&crate::quorums::text::middle(quorum), TEXT, true, layout.width);
    let half = sentence.iter().map(|line| text_width(line, TEXT, true) / 2.0).fold(0.0, f64::max);
    let x = f64::midpoint(from, to).min(layout.width - half).max(half);
    let mut y = layout.bottom() + 34.0;
    let mut lines = Element::group();
    for line in sentence {
        lines = lines.child(
            Element::text(x, y, line)
                .with("font-size", TEXT)
                .with("font-weight", "700")
                .with("text-anchor", "middle")
                .with("fill", paint),
        );
        y += 20.0;
    }
    (lines, y - 8.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::picture::{Palette, to_svg};

    fn svg(n: u32, w: u32, r: u32, width: f64) -> String {
        to_svg(&picture(Quorum::new(n, w, r).unwrap(), width), Palette::Light)
    }

    #[test]
    fn copies_are_discs_if_they_fit_and_counted_otherwise() {
        for n in 1..=9 {
            for w in 1..=n {
                for r in 1..=n {
                    for width in [288.0, 328.0, 744.0] {
                        let svg = svg(n, w, r, width);
                        assert_eq!(svg.matches("<circle").count(), n as usize, "{n} {w} {r} at {width}");
                    }
                }
            }
        }
        let many = svg(100, 60, 51, 328.0);
        assert_eq!(many.matches("<circle").count(), 0);
        for count in [">49<", ">11<", ">40<"] {
            assert!(many.contains(count), "{count} in {many}");
        }
    }

    #[test]
    fn a_filled_disc_has_the_write() {
        let svg = svg(5, 3, 1, 328.0);
        let filled =
            format!("stroke=\"{0}\" stroke-width=\"1.5\" fill=\"{0}\"", Paint::Ink.value(Palette::Light));
        assert_eq!(svg.matches(&filled).count(), 3, "{svg}");
    }

    #[test]
    fn the_caption_says_how_many_copies_are_in_both_sets() {
        assert!(svg(5, 3, 1, 744.0).contains("This read asks no copy that has the write."));
        assert!(svg(4, 2, 2, 744.0).contains("This read asks no copy"));
        assert!(svg(5, 4, 4, 744.0).contains("At least 3 copies are always in both sets."));
        assert!(svg(3, 2, 2, 328.0).contains("At least 1 copy is always in both"));
    }
}
