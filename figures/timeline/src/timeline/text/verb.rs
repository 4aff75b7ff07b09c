//! Describes the lines of a script.

use super::span;
use crate::text::list;
use quorate_model::{
    scenario::{Cluster, Text, Verb},
    sim::{Ends, Peer},
    util::{ClientId, NodeId, Unit},
};

/// True for client requests. All other verbs are failures or repairs.
pub const fn is_client_request(verb: &Verb) -> bool {
    matches!(
        verb,
        Verb::Get(..)
            | Verb::Put(..)
            | Verb::Delete(..)
            | Verb::Cas(..)
            | Verb::Increment(..)
            | Verb::Insert(..)
    )
}

/// Describes a verb, using the cluster's node names: "Node-A crashes".
pub fn verb(cluster: &Cluster, verb: &Verb) -> String {
    let name = |id: NodeId| cluster.name(id);
    let unit = |unit: Unit| cluster.name_of(unit);
    request(cluster, verb).unwrap_or_else(|| match verb {
        Verb::Kill(Unit::Node(id)) => format!("{} crashes", name(*id)),
        Verb::Kill(site) => format!("{} goes down", unit(*site)),
        Verb::Crash(of) => format!("{} loses power", unit(*of)),
        Verb::Up(of) => format!("{} restarts", unit(*of)),
        Verb::Pause(id, None) => format!("{} pauses", name(*id)),
        Verb::Pause(id, Some(ns)) => format!("{} pauses for {}", name(*id), span(*ns)),
        Verb::Slow(id, 0) => format!("{} is back to normal speed", name(*id)),
        Verb::Slow(id, ns) => format!("{} is {} slower", name(*id), span(*ns)),
        Verb::Skew(peer, ns) => {
            let way = if *ns < 0 { "slow" } else { "fast" };
            format!("the clock of {} is {} {way}", end(cluster, *peer), span(ns.unsigned_abs()))
        }
        Verb::Upgrade(id) => format!("{} restarts with the next version", name(*id)),
        Verb::Rebuild(id) => format!("{} is rebuilt from a full copy", name(*id)),
        Verb::Add(id) => format!("{} joins", name(*id)),
        Verb::Remove(id) => format!("{} leaves", name(*id)),
        Verb::Transfer(partition, id) => format!("the handover of {partition} to {} starts", name(*id)),
        _ => of_links(cluster, verb),
    })
}

/// Lists one side of a link or of a split network: "n1, n2 and the monitor".
pub fn ends(cluster: &Cluster, ends: &Ends) -> String {
    list(&ends.iter().map(|peer| end(cluster, *peer)).collect::<Vec<_>>())
}

fn of_links(cluster: &Cluster, verb: &Verb) -> String {
    let end = |peer: Peer| end(cluster, peer);
    let ends = |peers: &Ends| ends(cluster, peers);
    match verb {
        Verb::Cut(a, b, true) => format!("messages from {} to {} get lost", ends(a), ends(b)),
        Verb::Cut(a, b, false) => format!("{} is cut off from {}", ends(a), ends(b)),
        Verb::Split(groups) => {
            format!("the network splits into {}", groups.iter().map(ends).collect::<Vec<_>>().join(" | "))
        }
        Verb::Heal(None) => "all connections are restored".into(),
        Verb::Heal(Some((a, b))) => format!("{} and {} are connected again", ends(a), ends(b)),
        Verb::Loss(a, b, ppm) => {
            format!("{} of the messages between {} and {} get lost", rate(*ppm), ends(a), ends(b))
        }
        Verb::Duplicate(a, b, ppm) => {
            format!("{} of the messages between {} and {} arrive twice", rate(*ppm), ends(a), ends(b))
        }
        Verb::Lose(from, to, nth) => {
            format!("the {} message from {} to {} gets lost", nth_word(*nth), end(*from), end(*to))
        }
        Verb::Delay(from, to, ns, nth) => format!(
            "the {} message from {} to {} takes {} longer",
            nth_word(*nth),
            end(*from),
            end(*to),
            span(*ns)
        ),
        _ => String::new(),
    }
}

fn request(cluster: &Cluster, verb: &Verb) -> Option<String> {
    let pair = |key: &Text, value: &Text| format!("{} = {}", key.as_str(), value.as_str());
    let (text, options) = match verb {
        Verb::Get(key, options) => (format!("read {}", key.as_str()), options),
        Verb::Put(key, value, options) => (format!("write {}", pair(key, value)), options),
        Verb::Delete(key, options) => (format!("delete {}", key.as_str()), options),
        Verb::Cas(key, old, new, options) => {
            (format!("write {} if it is {}", pair(key, new), old.as_str()), options)
        }
        Verb::Increment(key, options) => (format!("add 1 to {}", key.as_str()), options),
        Verb::Insert(value, options) => (format!("insert {}", value.as_str()), options),
        _ => return None,
    };
    let client = options
        .client
        .or_else(|| cluster.client_names().next().map(|_| ClientId(1)))
        .map(|id| end(cluster, Peer::Client(id)));
    let node = options.coordinator.map(|id| format!("via {}", cluster.name(id)));
    let details: Vec<String> = client.into_iter().chain(node).collect();
    Some(if details.is_empty() { text } else { format!("{text} ({})", details.join(", ")) })
}

fn end(cluster: &Cluster, peer: Peer) -> String {
    match peer {
        // Its id, w1, would look like the name of a write.
        Peer::Monitor => "the monitor".into(),
        Peer::Node(id) => cluster.name(id),
        Peer::Client(id) => cluster
            .client_names()
            .find(|(named, _)| *named == id)
            .map_or_else(|| id.to_string(), |(_, name)| name.to_string()),
    }
}

/// Formats a rate in parts per million as a percentage.
fn rate(ppm: u32) -> String {
    format!("{}%", crate::text::decimal(ppm.into(), 4))
}

fn nth_word(nth: u32) -> String {
    let ending = match (nth % 10, nth % 100) {
        (_, 11..=13) => "th",
        (1, _) => "st",
        (2, _) => "nd",
        (3, _) => "rd",
        _ => "th",
    };
    if nth == 1 { "next".into() } else { format!("{nth}{ending}") }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorate_model::scenario::{ScriptLine, parse};

    #[test]
    fn every_script_line_has_a_description() {
        let scenario = parse("v=1&s=far-apart&names=n2.Paris_d2.Oregon").scenario;
        let text = |line: &str| {
            let line = ScriptLine::read(line).expect(line);
            verb(scenario.now(), &line.verb).replace('\u{202f}', " ")
        };
        assert_eq!(text("1.kill.n1"), "n1 crashes");
        assert_eq!(text("1.kill.d2"), "Oregon goes down");
        assert_eq!(text("1.put.x.3"), "write x = 3");
        assert_eq!(text("1.put.x.3.c2.n2"), "write x = 3 (c2, via Paris)");
        assert_eq!(text("1.cut.n3.n1-n2-w1"), "n3 is cut off from n1, Paris and the monitor");
        assert_eq!(text("1.lose.n1.n2.2"), "the 2nd message from n1 to Paris gets lost");
        assert_eq!(text("1.delay.n1.w1.10ms"), "the next message from n1 to the monitor takes 10 ms longer");
        assert_eq!(text("1.slow.n2.80ms"), "Paris is 80 ms slower");
        assert_eq!(text("1.pause.n2.20ms"), "Paris pauses for 20 ms");
        assert_eq!(text("1.split.n1.n2-n3"), "the network splits into n1 | Paris and n3");
        assert_eq!(text("1.heal"), "all connections are restored");
        assert_eq!(text("1.loss.n1.n2.5pct"), "5% of the messages between n1 and Paris get lost");
        assert_eq!(text("1.skew.n1.-5ms"), "the clock of n1 is 5 ms slow");
        assert_eq!(text("1.transfer.p1.n2"), "the handover of p1 to Paris starts");
    }
}
