//! Describes a setting change in two ways: by what it does, in everyday words, and by its technical name.

use crate::timeline::text;
use quorate_model::scenario::{Control, Rule, Setting};

/// Describes a change in everyday words: "Wait for one follower before saying “ok”".
pub(super) fn action(key: &str, value: &str) -> Option<String> {
    text::action(Rule::find(key)?.id, value)
}

/// The technical term for a change. For most settings, this is their label in the playground.
pub(super) fn technical_name(key: &str, value: &str) -> String {
    let term = match (key, value) {
        ("ack", "async") => "Asynchronous replication",
        ("ack", "remote-write") => "Semi-synchronous replication, remote write",
        ("ack", "semi.1" | "semi.2") => "Semi-synchronous replication",
        ("ack", "remote-apply") => "Semi-synchronous replication, remote apply",
        ("ack", "quorum") => "Majority quorum",
        ("ack", "sync") => "Synchronous replication",
        ("ack", "in-sync") => "In-sync replicas",
        ("elect", "safe") => "No unclean leader election",
        ("fence", "stonith") => "Fencing: STONITH",
        ("reads", "sticky") => "Sticky sessions",
        ("reads", "bounded.2s") => "Bounded staleness",
        ("repair", "read") => "Read repair",
        ("repair", "block") => "Blocking read repair",
        ("repair", "hint") => "Hinted handoff",
        ("repair", "read-hint") => "Read repair and hinted handoff",
        ("repair", "block-hint") => "Blocking read repair and hinted handoff",
        ("repair", "merkle") => "Anti-entropy",
        ("repair", "read-hint-merkle") => "Read repair, hinted handoff and anti-entropy",
        ("read", "index") => "ReadIndex",
        ("concern", _) => return format!("Read concern: {value}"),
        ("check-quorum", _) => return format!("CheckQuorum: {value}"),
        _ => return label(key, value),
    };
    term.into()
}

fn label(key: &str, value: &str) -> String {
    let setting = Setting::find(key).map(|(setting, _)| setting);
    let choice = setting.and_then(|setting| match setting.control() {
        Control::List(choices) => choices.iter().find(|(known, _)| *known == value).map(|(_, label)| *label),
        _ => None,
    });
    format!("{}: {}", setting.map_or(key, |setting| setting.label), choice.unwrap_or(value))
}

/// The everyday description of a change. Falls back to the technical name for settings that the search never changes.
pub(super) fn name(key: &str, value: &str) -> String {
    action(key, value).unwrap_or_else(|| technical_name(key, value))
}
