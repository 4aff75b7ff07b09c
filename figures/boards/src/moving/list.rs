//! The narrow version of the picture. Time runs down: the phases form a list, with the two lanes on its left.

use super::{choices, lanes, story::Story, text, timeline::hatched};
use crate::{
    board::{Board, Ink},
    picture::{Element, Paint},
};
use quorate_model::resharding::{Ending, Phase, Side, Span};

const LANE: f64 = 26.0;
const LEFT: f64 = 2.0 * LANE + 22.0;
/// The height that is divided among the phases in proportion to their duration. A phase gets more if its text needs it.
const SHARED_HEIGHT: f64 = 260.0;

/// Returns the bottom edge.
pub(super) fn draw(board: &mut Board, story: &Story, at_ns: u64, width: f64) -> f64 {
    let (run, mut top) = (&story.run, 22.0);
    let x = |side: Side| 1.0 + (LANE + 8.0) * f64::from(side as u8);
    for (side, label) in [(Side::Old, "old"), (Side::New, "new")] {
        board.add(Ink::LABEL.centred((x(side) + LANE / 2.0, 14.0), label));
    }
    board.add(Ink::SOFT.text((LEFT, 14.0), "Blue serves the data."));
    let mut edges = Vec::new();
    for (number, &(phase, span)) in (1..).zip(&run.phases).filter(|(_, (_, span))| span.from_ns <= at_ns) {
        board.add(Element::line((LEFT, top), (width, top), Paint::Line, 1.0));
        let ink = if text::pause_in(story, span).is_some() { Ink::BAD } else { Ink::BOLD };
        board.add(ink.text((LEFT, top + 18.0), &format!("{number} {}", text::phase_name(story, phase))));
        let (length, mut bottom) = (text::phase_length(story, (phase, span)), top + 22.0);
        if span.to_ns <= at_ns && !length.is_empty() {
            board.add(ink.ending((width, top + 18.0), &length));
        }
        bottom =
            board.paragraph((LEFT, bottom), width - LEFT, Ink::SOFT, &text::phase_fact(story, (phase, span)));
        for fault in faults(story, (phase, span), at_ns) {
            bottom = board.paragraph((LEFT, bottom), width - LEFT, Ink::BAD, &fault);
        }
        bottom = (bottom + 6.0).max(top + SHARED_HEIGHT * span.ns() as f64 / run.until_ns() as f64);
        board.targets.push(([0.0, top, width, bottom - top], choices::of_phase(story, (phase, span))));
        edges.push((span, top, bottom));
        top = bottom;
    }
    let y = |at_ns: u64| {
        let edge = edges.iter().find(|(span, ..)| at_ns <= span.to_ns);
        edge.map_or(top, |(span, top, bottom)| {
            top + (bottom - top) * (at_ns - span.from_ns) as f64 / span.ns().max(1) as f64
        })
    };
    for side in [Side::Old, Side::New] {
        lanes::draw(board, run, side, Span { from_ns: 0, to_ns: at_ns }, &|at_ns, share| {
            (x(side) + LANE * share, y(at_ns))
        });
    }
    for (_, top, bottom) in edges.iter().filter(|(span, ..)| text::pause_in(story, *span).is_some()) {
        hatched(board, [1.0, *top, 2.0 * LANE + 8.0, bottom - top]);
    }
    top
}

fn faults(story: &Story, (phase, span): (Phase, Span), at_ns: u64) -> impl Iterator<Item = String> {
    let (run, so_far) = (&story.run, Span { to_ns: span.to_ns.min(at_ns), ..span });
    let overlaps = |spans: &[Span]| spans.iter().any(|other| lanes::clipped(*other, so_far).is_some());
    let has_differed =
        phase == Phase::Verify && span.to_ns <= at_ns && run.differing.is_some_and(|count| count > 0);
    [
        overlaps(run.outage.as_slice()).then(|| "The copier was down.".into()),
        overlaps(&run.overloads).then(|| "Requests failed.".into()),
        has_differed.then(|| format!("{} differed.", text::differing(story))),
        (phase == Phase::Stop && run.ending == Ending::DiskFull).then(|| "The disk is full.".into()),
        (phase == Phase::Stop && run.ending == Ending::NeverCaughtUp)
            .then(|| "The copy never caught up.".into()),
    ]
    .into_iter()
    .flatten()
}
