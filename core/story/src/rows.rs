//! Chooses the beats that fit, and adds what the nodes hold after each.

use crate::{Beat, BeatKind, NodeState, Story, Weight};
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
            let beat = self.beats[*at].clone();
            let later = kept[number + 1..].iter().map(|next| &self.beats[*next]);
            let limit_ns = later.map(|next| next.at_ns.saturating_sub(next.changes_nodes().into())).min();
            let state_ns = self.settled_ns(&beat, limit_ns.unwrap_or(u64::MAX)).max(beat.at_ns);
            moment.forward(trace, state_ns);
            Row { beat, state_ns, nodes: self.nodes().map(|node| self.state(&moment, node)).collect() }
        };
        kept.iter().enumerate().map(row).collect()
    }

    /// When a beat has had its effect, at the latest at the limit. A write whose copies get no rows includes them.
    fn settled_ns(&self, beat: &Beat, limit_ns: u64) -> u64 {
        let has_copies =
            |op| self.beats.iter().any(|it| matches!(it.kind, BeatKind::Copies { write, .. } if write == op));
        let changes = match beat.kind {
            BeatKind::Request(op) if self.is_write_of_key(op) && !has_copies(op) => self.changes(op),
            _ => Vec::new(),
        };
        let copied = changes.iter().filter(|it| it.has_it && it.at_ns <= limit_ns).map(|it| it.at_ns);
        copied.fold(beat.until_ns.min(limit_ns), u64::max)
    }

    /// The nodes just before this time.
    pub fn nodes_before(&self, at_ns: u64) -> Vec<NodeState> {
        let moment = Moment::new(self.trace(), at_ns.saturating_sub(1));
        self.nodes().map(|node| self.state(&moment, node)).collect()
    }
}
