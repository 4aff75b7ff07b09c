//! Explains why the followed key is on its nodes: its hash, the placement rule, its replicas, and where it was before the last
//! change.

use super::{Change, remainders_text};
use crate::text::{degrees, joined, list, name, several, short_key};
use quorate_model::{
    partition::WalkStep,
    results::{FollowedKey, Run},
    scenario::PlacementKind,
    util::{IdSet, NodeId},
};

/// A part of a sentence in one text style.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Phrase {
    pub text: String,
    pub tone: Tone,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    Plain,
    /// The subject of the sentence.
    Strong,
    /// A key or a hash.
    Code,
}

fn plain(text: impl Into<String>) -> Phrase {
    Phrase { text: text.into(), tone: Tone::Plain }
}

fn strong(text: impl Into<String>) -> Phrase {
    Phrase { text: text.into(), tone: Tone::Strong }
}

fn code(text: impl Into<String>) -> Phrase {
    Phrase { text: text.into(), tone: Tone::Code }
}

/// The explanation with its text styles.
pub fn why(run: &Run) -> Vec<Phrase> {
    let followed = run.followed();
    let hash = run.scenario().now().hash();
    let hex = followed.value.hexadecimal(hash);
    let hex = if hex.len() > 8 { format!("{}…", &hex[..8]) } else { hex };
    let sign = if hash.is_signed() { ", read as a signed number," } else { "" };
    let place = match run.modulo() {
        Some(_) => ". ".into(),
        None => format!(", which{sign} is at {} on the ring. ", degrees(followed.value.point().degrees())),
    };
    let key = code(short_key(run.scenario().pick().as_str()));
    let mut texts = vec![key, plain(" hashes to "), code(hex), plain(place)];
    let Some(owner) = followed.owner().map(|id| name(run, id)) else {
        texts.push(plain("All nodes are down, so no node stores it."));
        return texts;
    };
    texts.push(plain(rule(run, followed, &owner)));
    texts.push(strong(format!("{owner} stores the key")));
    texts.push(plain(". "));
    texts.push(plain(copies(run, followed)));
    if run.racks().is_none() && run.scenario().now().placement() != PlacementKind::Walk {
        texts.push(plain(
            "On its own, this view ignores racks. The racks view shows where the copies really are. ",
        ));
    }
    texts.push(plain(before(run, followed)));
    texts
}

/// The start of the sentence that explains the key's owner: "The next token clockwise belongs to A, so ".
fn rule(run: &Run, followed: &FollowedKey, owner: &str) -> String {
    if let Some(nodes) = run.modulo() {
        return remainders_text::rule(run, nodes);
    }
    let token = followed.walk.first().map(|first| run.ring().token(first.at));
    let wraps = if token.is_some_and(|token| token < followed.value.point()) { ", past 0°," } else { "" };
    format!("The next token clockwise{wraps} belongs to {owner}, so ")
}

/// The explanation as plain text.
pub fn why_text(run: &Run) -> String {
    why(run).into_iter().map(|phrase| phrase.text).collect::<String>().trim_end().to_string()
}

fn copies(run: &Run, followed: &FollowedKey) -> String {
    if let Some(racks) = run.racks()
        && run.scenario().now().placement() != PlacementKind::Walk
    {
        let names: Vec<String> = followed.replicas.iter().map(|id| name(run, *id)).collect();
        return format!("{} puts its copies on {}. ", racks.layout().system().name, list(&names));
    }
    let wanted = run.scenario().now().replicas() as usize;
    if wanted == 1 {
        return "There is no other copy. ".into();
    }
    let nodes = followed.replicas.len();
    let lack = if nodes < wanted {
        format!(
            "It should have {wanted} copies, but only {} running. ",
            several(nodes as u32, "node is", "nodes are")
        )
    } else {
        String::new()
    };
    if nodes == 1 {
        return lack;
    }
    let way = if run.modulo().is_some() { "in the list" } else { "clockwise" };
    if nodes > 6 {
        return format!("The next {} nodes {way} keep the other copies. {lack}", nodes - 1);
    }
    let mut others = Vec::new();
    let mut passed: Vec<NodeId> = Vec::new();
    if run.modulo().is_some() {
        others.extend(followed.replicas.iter().skip(1).map(|id| name(run, *id)));
    }
    for step in followed.walk.iter().skip(1) {
        let WalkStep { node, is_new, .. } = *step;
        if is_new {
            others.push(format!("{}{}", name(run, node), past(run, &passed)));
            passed.clear();
        } else {
            passed.push(node);
        }
    }
    if let [other] = others.as_slice() {
        return format!("The next node {way}, {other}, keeps the other copy. {lack}");
    }
    format!("The next nodes {way}, {}, keep the other copies. {lack}", joined(&others))
}

/// The tokens that the walk skipped before it reached the next node: " (after 2 more tokens of Node-A)"
fn past(run: &Run, passed: &[NodeId]) -> String {
    if passed.is_empty() {
        return String::new();
    }
    let mut nodes = IdSet::default();
    for id in passed {
        nodes.insert(*id, ());
    }
    let whose = if nodes.len() > 2 {
        "nodes that have a copy".to_string()
    } else {
        list(&nodes.ids().map(|id| name(run, id)).collect::<Vec<_>>())
    };
    let noun = if passed.len() == 1 { "token" } else { "tokens" };
    format!(" (after {} more {noun} of {whose})", crate::text::counted(passed.len() as u64))
}

fn before(run: &Run, followed: &FollowedKey) -> String {
    let (Some(now), Some(then)) = (followed.owner(), followed.replicas_before.first().copied()) else {
        return String::new();
    };
    let when = match Change::of(run) {
        Change::None | Change::Copies => return String::new(),
        Change::Joined(ids) if ids.len() == 1 => format!("Before {} joined", name(run, ids[0])),
        Change::Left(ids) if ids.len() == 1 => format!("Before {} left", name(run, ids[0])),
        Change::WentOff(ids) if ids.len() == 1 => format!("Before {} went down", name(run, ids[0])),
        Change::TokenRule => "With the other token positions".into(),
        _ => "Before the change".into(),
    };
    if now == then {
        return format!("{when}, {} stored it too.", name(run, then));
    }
    format!("{when}, {} stored it.", name(run, then))
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorate_model::scenario::parse;

    #[test]
    fn the_explanation_of_a_key_matches_the_picture() {
        let run = Run::new(parse("v=1&s=ring").scenario);
        assert_eq!(
            why_text(&run),
            "user:bob hashes to 05fe36cb…, which is at 8.43° on the ring. The next token clockwise belongs to Node-D, so Node-D \
             stores the key. The next nodes clockwise, Node-A and Node-B (after 2 more tokens of Node-A), keep the other copies. \
             Before Node-D joined, Node-A stored it."
        );
    }
}
