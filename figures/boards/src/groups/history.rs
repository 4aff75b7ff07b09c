//! Draws the run over time: the groups that each node leads, and below them all messages.

use super::{
    nodes::{counts, most_groups},
    text,
    view::{Outcome, STATES, legend, per_second},
};
use crate::{
    board::{Board, Format, Ink},
    chart::strip::{Scale, TimeAxis},
    picture::{Element, Paint, Path},
};

pub(super) const HEARTBEATS: Paint = Paint::ValueEdge(2);
const MESSAGES: [(Paint, &str); 3] = [
    (HEARTBEATS, "heartbeats"),
    (Paint::ValueEdge(3), "writes and logs"),
    (Paint::ValueEdge(4), "elections"),
];
/// The minimum and maximum width for node names.
const NAMES: [f64; 2] = [40.0, 64.0];

/// Returns the bottom edge.
pub(super) fn draw(
    board: &mut Board,
    outcome: &Outcome,
    at_ns: u64,
    (left, top): (f64, f64),
    format @ Format { width, .. }: Format,
) -> f64 {
    let chart = format.flex(96.0, 64.0);
    let names: Vec<String> =
        (0..outcome.setup.nodes as usize).map(|node| outcome.label(node, NAMES[1])).collect();
    let margin = names.iter().map(|name| Ink::LABEL.width(name)).fold(NAMES[0], f64::max) + 6.0;
    let axis =
        TimeAxis { left: left + margin, width: width - margin - 2.0, until_ns: outcome.until_ns(), at_ns };
    let run = &outcome.run;
    let top = board.heading((left, top), width, "Leaders on each node over time", "");
    let top = events(board, outcome, &axis, top + 4.0);
    let (lane, most) = ((130 / run.setup.nodes).clamp(17, 40), f64::from(most_groups(outcome)));
    let mut floor = top;
    for (node, name) in names.iter().enumerate() {
        floor += f64::from(lane);
        board.add(Ink::LABEL.ending((axis.left - 6.0, floor - 2.0), name));
        board.add(Element::line((axis.left, floor), (axis.left + axis.width, floor), Paint::Line, 1.0));
        let values: Vec<_> = run.samples.iter().map(|sample| counts(sample.nodes[node])).collect();
        stack(board, outcome, &axis, (floor, f64::from(lane - 4) / most), STATES, &values);
    }
    for change in run.power_changes.iter().filter(|change| change.at_ns <= at_ns) {
        let (x, foot) = (axis.x(change.at_ns), top + f64::from(lane) * (change.node + 1) as f64);
        board.add(Element::line((x, top), (x, foot), Paint::Ink, 1.3).with("stroke-dasharray", "4 3"));
    }
    axis.now(board, top, floor);
    let top = board.heading((left, floor + 14.0), width, "Messages per second", "");
    let top = legend(board, (left, top + 2.0), &MESSAGES) + 12.0;
    // Skip the first sample: each sample holds the traffic of the interval that precedes it.
    let values: Vec<_> = run.samples[1..].iter().map(|sample| sample.traffic.messages()).collect();
    let scale = Scale::fitting(values.iter().map(|all| per_second(&run.setup, all.iter().sum())), 10.0);
    TimeAxis { at_ns: axis.until_ns, ..axis }.strip(board, (top, chart), scale, &[]);
    let (Scale::Linear(most) | Scale::Latency(most)) = scale;
    stack(board, outcome, &axis, (top + chart, chart * per_second(&run.setup, 1) / most), MESSAGES, &values);
    axis.now(board, top, top + chart);
    axis.labels(board, top + chart)
}

/// Labels the crashes and restarts so far, skipping labels that don't fit. Returns the bottom edge.
fn events(board: &mut Board, outcome: &Outcome, axis: &TimeAxis, top: f64) -> f64 {
    let (changes, mut free) = (&outcome.run.power_changes, axis.left - NAMES[0]);
    for change in changes.iter().filter(|change| change.at_ns <= axis.at_ns) {
        let label = text::power_change(outcome, change);
        let wide = Ink::SOFT.width(&label);
        let x = (axis.x(change.at_ns) - wide / 2.0).min(axis.left + axis.width - wide);
        if x >= free {
            board.add(Ink::SOFT.centred((x + wide / 2.0, top + 13.0), &label));
            free = x + wide + 4.0;
        }
    }
    if changes.is_empty() { top } else { top + 18.0 }
}

/// Draws three stacked areas up to the time shown, with one step per heartbeat interval. `unit` is the height of a value of 1.
fn stack(
    board: &mut Board,
    outcome: &Outcome,
    axis: &TimeAxis,
    (floor, unit): (f64, f64),
    layers: [(Paint, &str); 3],
    values: &[[u32; 3]],
) {
    let x = |index| axis.x(outcome.run.time_ns(index).min(axis.at_ns));
    let shown = &values[..outcome.run.index_at(axis.at_ns)];
    // Each area extends down to the baseline, and the lower layers are painted over it.
    for layer in (0..3).rev().filter(|layer| shown.iter().any(|value| value[*layer] > 0)) {
        let (mut path, mut index) = (Path::default().to((axis.left, floor)), 0);
        for same in shown.chunk_by(|one, next| one == next) {
            let y = floor - unit * f64::from(same[0][..=layer].iter().sum::<u32>());
            path = path.line((x(index), y)).line((x(index + same.len()), y));
            index += same.len();
        }
        board.add(Element::path(path.line((x(index), floor)).close().0, layers[layer].0));
    }
}
