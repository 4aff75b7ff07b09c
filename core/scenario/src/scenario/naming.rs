use super::{Cluster, SchemeKind, Text};
use crate::util::{ClientId, NodeId, Unit};
use alloc::{format, string::String};
use core::fmt;

/// Anything that the user can name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Nameable {
    Unit(Unit),
    Client(ClientId),
}

impl fmt::Display for Nameable {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Nameable::Unit(unit) => unit.fmt(f),
            Nameable::Client(id) => id.fmt(f),
        }
    }
}

/// The scheme for generating default node names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Naming {
    /// A prefix and letters: `Node-A` to `Node-Z`, then `Node-AA`.
    Letters(&'static str),
    /// A prefix and the node's number: `n1`.
    Numbers(&'static str),
}

impl Naming {
    pub fn name(self, id: NodeId) -> String {
        match self {
            Naming::Letters(prefix) => format!("{prefix}{}", letters(id.0)),
            Naming::Numbers(prefix) => format!("{prefix}{}", id.0),
        }
    }
}

impl Cluster {
    /// With hash mod N, a node can be a partition. Its number is then the remainder that it stores, which starts at 0.
    pub(super) fn default_name(&self, id: NodeId) -> String {
        let first = self.names.get(Nameable::Unit(Unit::Node(NodeId(1))));
        let is_partition = self.scheme() == SchemeKind::Mod
            && (self.numbers_partitions || first.is_some_and(|name| name.as_str() == "P0"));
        is_partition
            .then(|| format!("P{}", id.0.saturating_sub(1)))
            .filter(|name| self.names.iter().all(|(_, taken)| taken.as_str() != name))
            .unwrap_or_else(|| self.naming.name(id))
    }

    /// Changes the default names. Each node keeps the name that it has.
    pub(super) fn set_naming(&mut self, naming: Naming) {
        for id in self.nodes.iter().map(|node| node.id) {
            let (named, name) = (Nameable::Unit(Unit::Node(id)), self.name(id));
            if name == naming.name(id) {
                self.names.retain(|other, _| other != named);
            } else if let Ok(name) = Text::new(&name) {
                self.names.insert(named, name);
            }
        }
        self.naming = naming;
    }
}

/// Converts a number to letters, like spreadsheet columns: 1 is A, 26 is Z, 27 is AA.
fn letters(mut number: u32) -> String {
    let mut reversed = String::new();
    while number > 0 {
        number -= 1;
        reversed.push(char::from(b'A' + (number % 26) as u8));
        number /= 26;
    }
    reversed.chars().rev().collect()
}

#[cfg(test)]
mod tests {
    use super::letters;

    #[test]
    fn letters_count_like_spreadsheet_columns() {
        assert_eq!([1, 26, 27, 52, 703].map(letters), ["A", "Z", "AA", "AZ", "AAA"]);
    }
}
