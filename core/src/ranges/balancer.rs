//! Chooses the next range to move.

use super::table::Range;
use crate::util::NodeId;
use alloc::vec::Vec;

/// A move must take at least this share of the average off the fullest node.
const MIN_GAIN: f64 = 0.05;

/// Returns the index of a range and its new node. Ranges on nodes that have left come first. Otherwise the fullest node gives the
/// emptiest the range that evens them out best. `weigh` measures a range, in bytes or in requests.
pub(super) fn next_move(
    ranges: &[Range],
    nodes: &[NodeId],
    weigh: &dyn Fn(&Range) -> f64,
) -> Option<(usize, NodeId)> {
    let weights: Vec<f64> = ranges.iter().map(weigh).collect();
    let mut totals = alloc::vec![0.0; nodes.len()];
    let mut stranded = None;
    for (at, range) in ranges.iter().enumerate() {
        match nodes.iter().position(|node| *node == range.node) {
            Some(node) => totals[node] += weights[at],
            None => stranded = stranded.or(Some(at)),
        }
    }
    let by_total = |a: &usize, b: &usize| totals[*a].total_cmp(&totals[*b]);
    let (fullest, emptiest) = ((0..nodes.len()).max_by(by_total)?, (0..nodes.len()).min_by(by_total)?);
    let gain = |at: &usize| weights[*at].min(totals[fullest] - totals[emptiest] - weights[*at]);
    // With many small ranges, no single one is worth that share. Then the gap between the nodes decides.
    let needed = MIN_GAIN * totals.iter().sum::<f64>() / nodes.len() as f64;
    let is_worth_it = |at: &usize| {
        gain(at) > needed || (gain(at) > 0.0 && totals[fullest] - totals[emptiest] - weights[*at] > needed)
    };
    let best = (0..ranges.len())
        .filter(|at| ranges[*at].node == nodes[fullest])
        .max_by(|a, b| gain(a).total_cmp(&gain(b)));
    Some((stranded.or(best.filter(is_worth_it))?, nodes[emptiest]))
}
