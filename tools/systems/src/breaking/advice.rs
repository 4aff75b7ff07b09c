//! Describes a setting change in two ways: by what it does, in everyday words, and by its technical name.

use quorate_model::scenario::{Control, Setting};

/// Each entry is (key, value, what the change does).
#[rustfmt::skip]
pub(super) const ACTIONS: &[(&str, &str, &str)] = &[
    ("ack", "off", "Say “ok” before the write is on any disk"),
    ("ack", "async", "Say “ok” without waiting for a follower"),
    ("ack", "remote-write", "Wait until a follower has received the write before saying “ok”"),
    ("ack", "semi.1", "Wait for one follower before saying “ok”"),
    ("ack", "semi.2", "Wait for two followers before saying “ok”"),
    ("ack", "remote-apply", "Wait until a follower can show the write before saying “ok”"),
    ("ack", "quorum", "Wait for more than half of the nodes before saying “ok”"),
    ("ack", "sync", "Wait for every follower before saying “ok”"),
    ("ack", "in-sync", "Wait for every follower that keeps up before saying “ok”"),
    ("elect", "freshest", "Make the follower with the newest data the next leader"),
    ("elect", "safe", "Let a follower take over only if it is sure to have every write that followers confirmed"),
    ("elect", "first", "Make the first follower that answers the next leader"),
    ("elect", "majority", "Hear from more than half of the nodes before choosing the next leader"),
    ("fence", "none", "Do nothing to stop the old leader"),
    ("fence", "epoch", "Make followers ignore the old leader"),
    ("fence", "lease.30ms", "Make a leader stop after 30 ms without contact"),
    ("fence", "lease.2s", "Make a leader stop after 2 s without contact"),
    ("fence", "stonith", "Power off the old leader before replacing it"),
    ("reads", "leader", "Send every read to the leader"),
    ("reads", "any", "Let any node answer a read"),
    ("reads", "sticky", "Keep each client on the same follower"),
    ("reads", "nearest", "Send each read to the nearest node"),
    ("reads", "bounded.2s", "Don’t read from a node that is more than 2 s behind"),
    ("reads", "position", "Read only from a node that has everything the client has written or read"),
    ("reads", "window.2s", "After a client writes, send its reads to the leader for 2 s"),
    ("reads", "followers", "Send every read to a follower"),
    ("reads", "followers-first", "Read from the leader only if no follower is available"),
    ("reads", "leader-first", "Read from a follower only if the leader is not available"),
    ("concern", "local", "Let a node answer with whatever it has"),
    ("concern", "majority", "Show only data that more than half of the nodes have"),
    ("concern", "linearizable", "Before each read, make the leader check that it still leads"),
    ("judge", "followers", "Replace the leader when the followers lose contact with it"),
    ("judge", "monitor", "Replace the leader only when a separate monitoring service loses contact with it"),
    ("judge", "both", "Replace the leader only when everyone loses contact with it"),
    ("rejoin", "heal", "Make an old leader drop the writes that the new one lacks"),
    ("rejoin", "out", "Keep an old leader out until it is rebuilt"),
    ("rejoin", "keep", "Let an old leader keep the writes that the new one lacks"),
    ("store", "disk", "Save each write to disk right away"),
    ("store", "system", "Pass each write on at once, and save it to disk later"),
    ("store", "memory", "Never save to disk"),
    ("early", "off", "Hide a write from readers until it is acknowledged"),
    ("early", "on", "Show a write to readers before it is acknowledged"),
    ("once", "on", "Recognize a write that is sent twice"),
    ("once", "off", "Treat a write that is sent again as a new one"),
    ("repair", "none", "Never send a replica the writes that it missed"),
    ("repair", "read", "After a read, update the replicas that were behind"),
    ("repair", "block", "Before answering a read, update the replicas that are behind"),
    ("repair", "hint", "Keep the writes that a replica misses, and deliver them later"),
    ("repair", "read-hint", "Update replicas after a read, and deliver missed writes later"),
    ("repair", "block-hint", "Update replicas before answering a read, and deliver missed writes later"),
    ("repair", "merkle", "Let replicas compare their data in the background"),
    ("repair", "read-hint-merkle", "Update replicas after reads, after outages and in the background"),
    ("sloppy", "off", "Don’t let other nodes stand in for a key’s replicas"),
    ("sloppy", "on", "Let other nodes stand in for replicas that don’t answer"),
    ("conflict", "lww", "When writes conflict, keep the one with the later timestamp"),
    ("conflict", "siblings", "When writes conflict, keep both"),
    ("conflict", "vectors", "Track which values each write has seen, instead of trusting clocks"),
    ("conflict", "merge", "When writes conflict, combine them"),
    ("stamp", "coordinator", "Take a write’s time from the node that receives it"),
    ("stamp", "client", "Take a write’s time from the client’s clock"),
    ("fsync", "on", "Save a write to disk before confirming it"),
    ("fsync", "off", "Confirm a write before it is on disk"),
    ("ask", "all", "Send each read to all replicas"),
    ("ask", "digest", "Send each read to as few replicas as possible"),
    ("clock", "wall", "Order writes by the time of day"),
    ("clock", "seconds", "Order writes by the time of day, in whole seconds"),
    ("clock", "lamport", "Order writes by a counter instead of a clock"),
    ("clock", "hybrid", "Give each write a later time than every write its leader has seen"),
    ("clock", "edits", "Let the value that was changed more often win"),
    ("clock", "edits-then-time", "Let the value that was changed more often win, and break ties by time"),
    ("clock", "none", "Give writes no timestamp"),
    ("topology", "all", "Send each change straight to every other leader"),
    ("topology", "ring", "Pass each change from one leader to the next"),
    ("topology", "star", "Send every change through one leader"),
    ("overwrite", "if-newer", "Let a write replace a value only if its timestamp is later"),
    ("overwrite", "locally", "Let a write always replace the value in its own data centre"),
    ("overwrite", "always", "Let a write always replace the value that it has seen"),
    ("prevote", "off", "Let a node start an election without asking first"),
    ("prevote", "on", "Make a node ask whether it could win before it starts an election"),
    ("check-quorum", "off", "Let a leader carry on when most nodes stop answering"),
    ("check-quorum", "on", "Ignore elections while the leader is heard, and make a cut-off leader step down"),
    ("read", "index", "Before each read, make the leader check that it still leads"),
    ("read", "lease", "Let the leader answer reads alone for a limited time"),
    ("read", "leader", "Let the leader answer reads without any check"),
    ("read", "stale", "Let any node answer a read"),
    ("change", "single", "Add or remove one node at a time"),
    ("change", "joint", "While nodes change, ask both the old and the new group"),
];

/// Describes a change in everyday words: "Wait for one follower before saying “ok”".
pub(super) fn action(key: &str, value: &str) -> Option<String> {
    let replicas = if value == "1" { "1 replica".into() } else { format!("{value} replicas") };
    match key {
        "w" => Some(format!("Wait for {replicas} before saying “ok”")),
        "r" => Some(format!("Wait for {replicas} before answering a read")),
        _ => ACTIONS.iter().find(|row| (row.0, row.1) == (key, value)).map(|row| row.2.into()),
    }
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
