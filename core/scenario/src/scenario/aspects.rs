//! Parts of a scenario that are used as a whole, so that they can be compared.

use super::{Cluster, Scenario, SchemeKind};

impl Cluster {
    /// True if the two clusters divide keys in different ways. A setting of another scheme doesn't count.
    pub fn divides_otherwise(&self, other: &Cluster) -> bool {
        let is_numbered = self.assigned.is_empty();
        let differs_in_scheme = match self.scheme() {
            SchemeKind::Ring => {
                (self.hash, self.vnodes, &self.tokens, self.token_rule, &self.departures)
                    != (other.hash, other.vnodes, &other.tokens, other.token_rule, &other.departures)
            }
            SchemeKind::Slots | SchemeKind::Tablets => {
                self.hash != other.hash || is_numbered && self.parts != other.parts
            }
            SchemeKind::Mod => self.hash != other.hash,
            SchemeKind::Range => self.splits != other.splits,
        };
        let has_weights = self.scheme() != SchemeKind::Mod;
        self.scheme != other.scheme || differs_in_scheme || has_weights && self.weights != other.weights
    }

    /// True if the two clusters have other nodes, or give them other racks or names.
    pub fn has_other_nodes(&self, other: &Cluster) -> bool {
        (&self.nodes, self.rack_layout, &self.names, self.numbers_partitions)
            != (&other.nodes, other.rack_layout, &other.names, other.numbers_partitions)
    }
}

impl Scenario {
    /// True if the two differ in a setting that only decides what is drawn, and how. The length of a run is one of those, unless
    /// a simulation takes it.
    pub fn is_drawn_otherwise(&self, other: &Scenario) -> bool {
        self.has_other_page(other)
            || self.has_other_diagram(other)
            || self.has_other_keys_to_follow(other)
            || self.raft.earlier_ns != other.raft.earlier_ns
            || self.raft.has_rival != other.raft.has_rival
            || self.experiment.until_ns != other.experiment.until_ns
            || self.now.names != other.now.names
            || self.now.numbers_partitions != other.now.numbers_partitions
    }

    /// True if the two differ in what the page around every view takes.
    pub fn has_other_page(&self, other: &Scenario) -> bool {
        (
            (&self.narration, self.is_read_loosely, self.shows_times),
            (&self.headline, &self.notes, self.is_drawn_as_architecture()),
            self.show,
            self.theme,
            self.text,
            &self.challenge,
            &self.start,
            self.experiment.at_ns,
        ) != (
            (&other.narration, other.is_read_loosely, other.shows_times),
            (&other.headline, &other.notes, other.is_drawn_as_architecture()),
            other.show,
            other.theme,
            other.text,
            &other.challenge,
            &other.start,
            other.experiment.at_ns,
        )
    }

    /// True if the two tell a replicated run in different ways.
    pub fn has_other_diagram(&self, other: &Scenario) -> bool {
        (self.diagram, self.followed_event, &self.alternative, &self.pick)
            != (other.diagram, other.followed_event, &other.alternative, &other.pick)
    }

    pub fn has_other_keys_to_follow(&self, other: &Scenario) -> bool {
        (&self.pick, &self.named_keys, self.key_picture)
            != (&other.pick, &other.named_keys, other.key_picture)
    }
}
