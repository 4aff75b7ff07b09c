//! Linearizable: each operation seems to take effect at one instant between its start and its end, as if there were a single
//! copy of the data (Herlihy and Wing, Linearizability: A Correctness Condition for Concurrent Objects, TOPLAS 1990).

use super::{Clients, Judgement, Undecided};
use crate::consistency::linearizability::Proof;
use alloc::{format, string::String};

pub(super) fn judge(clients: &Clients<'_>) -> Judgement {
    let found = &clients.linear;
    let operations = match &found.proof {
        Proof::Order(_) => return Ok(None),
        Proof::Undecided => return Err(Undecided(found.sentence.clone())),
        Proof::Witness { operations, .. } => operations,
    };
    // If the search for the first violation hit its limit, fall back to the last of the contradictory operations.
    let op = clients.unexplained.or(operations.last().copied());
    let sentence = siblings(clients, operations).unwrap_or_else(|| found.sentence.clone());
    Ok(op.map(|op| clients.violation(op, sentence)))
}

/// Explains the violation if its cause is a read that returned several values at once (siblings).
fn siblings(clients: &Clients<'_>, operations: &[u32]) -> Option<String> {
    let [op] = operations else { return None };
    let read = clients.versions.reads.iter().find(|read| read.op == *op)?;
    let has_siblings = read.versions.len() > 1 && !read.is_ambiguous;
    let read = clients.names.in_words(*op);
    has_siblings.then(|| format!("{read} returned several values at once. A single copy has only one."))
}
