//! Draws what is above a lane's cluster: the mode's title, what a write waits for, and the key statistics ("facts").

use super::{
    Heading, Lane,
    layout::{DiagramLayout, LaneLayout},
    text::{self, Fact},
};
use crate::{
    board::Ink,
    marks,
    picture::{
        Element, Paint, Part,
        measure::{fitting, wrapped},
        text_width,
    },
};

const TITLE: Ink = Ink { size: 16.0, ..Ink::BOLD };
const SUBTITLE: Ink = Ink { size: 14.0, ..Ink::SOFT };
const ROW: f64 = 19.0;
const FACT_GAP: f64 = 12.0;
/// The room for "Keep" and "×".
const BUTTONS: f64 = 70.0;

fn titles(lane: &Lane<'_>, heading: Heading, width: f64) -> Vec<(Ink, String)> {
    let lines = |ink: Ink, text: &str, width| {
        wrapped(text, ink.size, ink.is_bold, width).into_iter().map(move |line| (ink, line))
    };
    // `text_width` overestimates.
    let room = if heading == Heading::Short { width - BUTTONS } else { width } / 0.92;
    let ink = if TITLE.width(&lane.title) <= room { TITLE } else { Ink::BOLD };
    let subtitle = Some(&lane.subtitle).filter(|text| heading == Heading::Full && !text.is_empty());
    lines(ink, &lane.title, room)
        .chain(subtitle.into_iter().flat_map(|text| lines(SUBTITLE, text, room)))
        .collect()
}

/// The statistics of a lane, each with its distance from the left edge and its row.
fn placed_facts(lane: &Lane<'_>, heading: Heading, at_ns: u64, width: f64) -> Vec<(Fact, f64, usize)> {
    let facts = if heading == Heading::Full {
        text::lane_facts(lane, at_ns)
    } else {
        text::verdict_and_number(lane, at_ns)
    };
    let (mut x, mut row) = (0.0, 0);
    let place = |fact: Fact| {
        let cross = if fact.is_bad { 16.0 } else { 0.0 };
        let wide =
            cross + (text_width(&fact.number, 14.0, true) + text_width(fact.what, 14.0, false) + 5.0) * 0.92;
        if x > 0.0 && x + wide > width {
            (x, row) = (0.0, row + 1);
        }
        x += wide + FACT_GAP;
        (fact, x - wide - FACT_GAP, row)
    };
    facts.into_iter().map(place).collect()
}

/// The baseline of the statistics, and the lower edge of the headings. They are the same in all lanes.
pub(super) fn rows(lanes: &[Lane<'_>], heading: Heading, until_ns: u64, width: f64) -> (f64, f64) {
    if heading == Heading::None {
        return (0.0, 0.0);
    }
    let lines = lanes.iter().map(|lane| titles(lane, heading, width).len()).max().unwrap_or(1);
    let last_row = |lane| placed_facts(lane, heading, until_ns, width).last().map_or(0, |(.., row)| *row);
    // A short heading has one row whatever happens, so that nothing shifts during a drag.
    let more = if heading == Heading::Full { lanes.iter().map(last_row).max().unwrap_or(0) } else { 0 };
    let facts = ROW * (lines + 1) as f64 - 2.0;
    (facts, facts + ROW * more as f64 + 9.0)
}

/// Draws the part of a heading that doesn't change over time.
pub(super) fn head(lane: &Lane<'_>, layout: &DiagramLayout, place: &LaneLayout) -> Element {
    let lines = titles(lane, layout.options.heading, place.width).into_iter().enumerate();
    Element::group().children(
        lines.map(|(row, (ink, line))| ink.text((place.left + 2.0, 15.0 + ROW * row as f64), &line)),
    )
}

/// The buttons that keep only this lane, and that remove it.
pub(super) fn buttons(lane: &Lane<'_>, place: &LaneLayout) -> [Element; 2] {
    let button = |right: f64, width: f64, paint, word: &str| {
        let area =
            Element::rect((right - width, 0.0), (width, 24.0)).with("rx", "4").with("fill", "transparent");
        Element::group()
            .child(area)
            .child(Ink { paint, ..Ink::PLAIN }.centred((right - width / 2.0, 16.0), word))
    };
    let title = fitting(&lane.title, 14.0, false, 600.0);
    [
        button(place.right() - 26.0, 42.0, Paint::Accent, "Keep").pressable(
            Part::Keep(place.number),
            "press",
            format!("Keep only “{title}”"),
            true,
        ),
        button(place.right(), 24.0, Paint::Soft, "×").pressable(
            Part::Close(place.number),
            "press",
            format!("Remove “{title}”"),
            true,
        ),
    ]
}

/// Draws a lane's statistics at an instant.
pub(super) fn facts(lane: &Lane<'_>, layout: &DiagramLayout, place: &LaneLayout, at_ns: u64) -> Element {
    let heading = layout.options.heading;
    let facts = placed_facts(lane, heading, at_ns, place.width).into_iter();
    let draw = |(fact, x, row): (Fact, f64, usize)| {
        let (x, y) = (place.left + 2.0 + x, layout.facts + ROW * row as f64);
        let (paint, indent) = if fact.is_bad { (Paint::Bad, 16.0) } else { (Paint::Ink, 0.0) };
        let number = Element::new("tspan").with("font-weight", "700").with_text(fact.number);
        let text = Element::new("text")
            .with("x", x + indent)
            .with("y", y)
            .with("font-size", "14")
            .with("fill", paint)
            .child(number);
        let text = if fact.what.is_empty() { text } else { text.with_text(format!(" {}", fact.what)) };
        Element::group().children(fact.is_bad.then(|| marks::cross((x + 6.0, y - 5.0), paint))).child(text)
    };
    Element::group().children(facts.filter(|(.., row)| *row == 0 || heading == Heading::Full).map(draw))
}
