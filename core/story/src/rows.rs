//! Chooses the beats that fit, and adds what the nodes hold after each.

use crate::{Beat, BeatKind, NodeState, Story, Weight, followed};
use alloc::vec::Vec;
use quorate_model::{trace::Moment, util::OrderBy};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    pub beat: Beat,
    /// When the beat has had its effect, but before the next row.
    pub state_ns: u64,
    /// In the order of [`Story::nodes`].
    pub nodes: Vec<NodeState>,
}

impl Story {
    /// The number of rows that can't be left out.
    pub fn needed_rows(&self) -> usize {
        self.beats.iter().filter(|beat| beat.weight >= Weight::Needed).count()
    }

    /// At most this many rows, unless more are needed. Among equals, those nearest to the fact stay.
    pub fn rows(&self, most: usize) -> Vec<Row> {
        let fact = self.beats.iter().position(|beat| beat.weight == Weight::Fact).unwrap_or(0);
        let mut kept: Vec<usize> = (0..self.beats.len()).collect();
        kept.order_by_key(|at| (core::cmp::Reverse(self.beats[*at].weight), at.abs_diff(fact)));
        kept.truncate(most.max(self.needed_rows()));
        kept.order();
        let (trace, mut moment) = (self.trace(), Moment::start(self.trace()));
        let row = |(number, at): (usize, &usize)| {
            let mut beat = self.beats[*at].clone();
            if let BeatKind::Request(op) = beat.kind {
                beat = followed::request(trace, op, beat.weight);
            }
            let next_ns = kept.get(number + 1).map_or(u64::MAX, |next| self.beats[*next].at_ns);
            let state_ns = beat.until_ns.min(next_ns.saturating_sub(1)).max(beat.at_ns);
            moment.forward(trace, state_ns);
            Row { beat, state_ns, nodes: self.nodes().map(|node| self.state(&moment, node)).collect() }
        };
        kept.iter().enumerate().map(row).collect()
    }

    /// The nodes just before this time.
    pub fn nodes_before(&self, at_ns: u64) -> Vec<NodeState> {
        let moment = Moment::new(self.trace(), at_ns.saturating_sub(1));
        self.nodes().map(|node| self.state(&moment, node)).collect()
    }
}
