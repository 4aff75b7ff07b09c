//! Chooses the next range to move.

use super::table::Range;
use crate::util::NodeId;
use alloc::vec::Vec;

/// A move must take at least this share of the average off the fullest node.
const MIN_GAIN: f64 = 0.05;

/// Returns the index of a range and its new node. Ranges on nodes that have left come first. Otherwise the fullest node gives the
/// emptiest the range that evens them out best. If it has no such range, the next fullest node does. `weigh` measures a
/// range, in bytes or in requests.
pub(super) fn next_move(
    ranges: &[Range],
    nodes: &[NodeId],
    weigh: &dyn Fn(&Range) -> f64,
) -> Option<(usize, NodeId)> {
    let weights: Vec<f64> = ranges.iter().map(weigh).collect();
    let mut totals = alloc::vec![0.0; nodes.len()];
    let owners: Vec<Option<usize>> =
        ranges.iter().map(|range| nodes.iter().position(|node| *node == range.node)).collect();
    for (owner, weight) in owners.iter().zip(&weights) {
        if let Some(owner) = owner {
            totals[*owner] += weight;
        }
    }
    let emptiest = (0..nodes.len()).min_by(|a, b| totals[*a].total_cmp(&totals[*b]))?;
    let gap = |at: &usize| owners[*at].map_or(0.0, |owner| totals[owner] - totals[emptiest]);
    let gain = |at: &usize| weights[*at].min(gap(at) - weights[*at]);
    // With many small ranges, no single one is worth that share. Then the gap between the nodes decides.
    let needed = MIN_GAIN * totals.iter().sum::<f64>() / nodes.len() as f64;
    let is_worth_it = |at: &usize| gain(at) > 0.0 && gap(at) - weights[*at] > needed;
    let best = || {
        (0..ranges.len())
            .filter(is_worth_it)
            .max_by(|a, b| gap(a).total_cmp(&gap(b)).then(gain(a).total_cmp(&gain(b))))
    };
    Some((owners.iter().position(Option::is_none).or_else(best)?, nodes[emptiest]))
}
