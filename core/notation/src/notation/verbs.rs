//! The sentence of each event. Reading, writing, the page and the documentation all use this one table.

use super::{
    cast::{Cast, kind, name_in},
    quantity::{atom_ns, atom_text, time_text},
    token::bare,
};
use alloc::{format, string::String, vec::Vec};
use quorate_model::scenario::{Cluster, Scenario, Text, Verb};

/// A kind of event.
pub struct Event {
    /// Its form in an address. A slot with `?` may be left out.
    pub(super) address: &'static str,
    /// `a/b` writes a, and also reads b. `a~b` is singular and plural. Parts in brackets are optional, and in any order.
    pub(super) sentence: &'static str,
    /// Words that lead to this sentence in a suggestion. They are not read, so that all texts look alike.
    pub(super) hints: &'static str,
    /// For the documentation.
    pub note: &'static str,
}

const fn event(
    address: &'static str,
    sentence: &'static str,
    hints: &'static str,
    note: &'static str,
) -> Event {
    Event { address, sentence, hints, note: if cfg!(target_arch = "wasm32") { "" } else { note } }
}

impl Event {
    /// For the array in `quorate-core`, which has to be made at compile time.
    #[doc(hidden)]
    #[must_use]
    pub const fn copied(&self) -> Event {
        Event { ..*self }
    }
}

/// Every kind of event. A new one goes last, because `quorate-core` offers the first rows as an array.
#[rustfmt::skip]
pub static EVENTS: &[Event] = &[
    event("put.key.value.level?.client?.node?", "{client} writes {key} = {value} [via/to/on/through {node}] [at {level}]", "put puts set sets saves stores updates write", ""),
    event("get.key.level?.client?.node?", "{client} reads {key} [from/via/on/through {node}] [at {level}]", "get gets fetches read", ""),
    event("del.key.level?.client?.node?", "{client} deletes {key} [via/on/through {node}] [at {level}]", "delete removes", ""),
    event("cas.key.old.value.level?.client?.node?", "{client} writes {key} = {value} if it is {old} [via/on/through {node}] [at {level}]", "cas swaps if", ""),
    event("incr.key.level?.client?.node?", "{client} increments {key} [via/on/through {node}] [at {level}]", "adds incr", ""),
    event("insert.value.level?.client?.node?", "{client} inserts {value} [via/on/through {node}] [at {level}]", "creates", "under the next id"),
    event("kill.units", "{units} crashes~crash", "dies die kill killed fails fail stops stop down crashed offline", "The process ends. What it gave to the disk is still written."),
    event("crash.units", "{units} loses~lose power", "outage dark unplugged", "What is not on disk is lost."),
    event("up.units", "{units} comes~come back", "restarts restart restarted recovers recover returns resumes up starts rejoins wakes online", "after a crash, a power failure or a pause"),
    event("pause.node.time?", "{node} pauses [for {time}]", "pause paused freezes hangs stalls gc sleeps", ""),
    event("cut.a.b", "the link~links between {a} and {b} fails~fail/breaks/break", "cut isolated disconnected disconnects unreachable partitioned", "both ways"),
    event("cut1.a.b", "the link~links from {a} to {b} fails~fail/breaks/break", "one-way", "one way"),
    event("split.groups", "the network splits into {groups}", "split partition partitions", "Whoever isn’t listed is with the largest group."),
    event("heal", "the network heals", "restored repaired healed heal", "Loss and duplication stay."),
    event("heal.a.b", "the link~links between {a} and {b} heals~heal", "reconnects reconnected", ""),
    event("slow.node.time", "{node} is {time} slower", "slows slow lags", "0 ms ends it."),
    event("loss.a.b.rate", "the link~links between {a} and {b} loses~lose {rate} of messages", "drops lossy loss", ""),
    event("dup.a.b.rate", "the link~links between {a} and {b} duplicates~duplicate {rate} of messages", "twice", ""),
    event("lose.from.to.nth?", "the {nth} message from {from} to {to} is/gets lost", "dropped", "or the 2nd, the 3rd"),
    event("delay.from.to.time.nth?", "the {nth} message from {from} to {to} is {time} late", "delayed delay", ""),
    event("transfer.partition.member", "the leader [of {partition}] hands over to {member}", "takes transfers promoted becomes elected switchover", ""),
    event("skew.peer.offset", "the clock of {peer} is {offset}", "skew jumps drifts", "or behind"),
    event("upgrade.member", "{member} is upgraded", "upgrade upgrades version", "It restarts with the next version."),
    event("rebuild.member", "{member} is rebuilt", "rebuild rebuilds wiped", "It discards its data, and copies the leader’s."),
    event("add.member", "{member} joins", "add added", ""),
    event("rm.member", "{member} leaves", "remove removed decommissioned", ""),
    event("stop.node", "{node} shuts down", "shutdown terminates", "With in-sync replicas, in MongoDB, etcd and CockroachDB, a leader hands over first. In Galera, the node stops counting for the majority. Otherwise it is like a crash."),
    event("cancel.client", "{client} cancels", "cancel aborts", "It gives up its open requests. A write that waits for a PostgreSQL standby then succeeds."),
    event("pin.client.member", "{client} connects only to {member}", "pinned fixed address", "from then on, whoever leads"),
];

/// The kind of words that fill a slot.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Shape {
    Text,
    /// One thing, with the letters of the ids that it can have.
    One(&'static str),
    Client,
    Set,
    /// A list of subjects. Each becomes a separate event.
    Units,
    Groups,
    Level,
    Time,
    Offset,
    Rate,
    Nth,
}

#[derive(Clone, Copy)]
pub(super) struct Slot {
    pub(super) name: &'static str,
    pub(super) shape: Shape,
    pub(super) what: &'static str,
    pub(super) example: &'static str,
}

impl Slot {
    pub(super) fn called(name: &'static str) -> Slot {
        let (shape, what, example) = match name {
            "key" => (Shape::Text, "a key", "x"),
            "old" => (Shape::Text, "a value", "0"),
            "client" => (Shape::Client, "a client", "Ann"),
            "node" => (Shape::One("n*"), "a node", "n2"),
            "member" => (Shape::One("n"), "a node", "n2"),
            "peer" => (Shape::One("nc*"), "a node or a client", "n1"),
            "from" => (Shape::One("ncw*"), "a node or a client", "n1"),
            "to" => (Shape::One("ncw*"), "a node or a client", "n2"),
            "partition" => (Shape::One("p"), "a partition", "p2"),
            "a" => (Shape::Set, "nodes or clients, with commas", "n1"),
            "b" => (Shape::Set, "nodes or clients, with commas", "n3"),
            "units" => (Shape::Units, "a node, a rack, a data centre or a region", "n1"),
            "groups" => (Shape::Groups, "groups with | between them", "n1, Ann | n2, n3"),
            "level" => (Shape::Level, "a level, such as one, quorum, local-quorum or all", "quorum"),
            "time" => (Shape::Time, "a time with a unit", "80 ms"),
            "offset" => (Shape::Offset, "a time, and “ahead” or “behind”", "30 ms ahead"),
            "rate" => (Shape::Rate, "a percentage", "5%"),
            "nth" => (Shape::Nth, "“next”, “2nd”, “3rd” and so on", "next"),
            _ => (Shape::Text, "a value", "1"),
        };
        Slot { name, shape, what, example }
    }
}

/// The partition that a sentence needn't name.
pub(super) const FIRST_PARTITION: &str = "p1";

#[derive(Clone, Copy)]
pub(super) enum Part {
    Word(&'static str),
    Slot(Slot),
    /// A word and a slot that may both be left out.
    Optional(&'static str, Slot),
}

/// The spellings of a word in a sentence of the table.
pub(super) fn spellings(word: &'static str) -> impl Iterator<Item = &'static str> {
    word.split(['/', '~'])
}

/// True for a word of some sentence that can follow a name.
pub(super) fn is_keyword(word: &str) -> bool {
    let mut words = EVENTS.iter().flat_map(|event| event.sentence.split([' ', '[', '/', '~']));
    !word.is_empty() && words.any(|it| it == word)
}

impl Event {
    pub(super) fn parts(&self) -> Vec<Part> {
        let slot = |text: &'static str| Slot::called(text.trim_matches(['{', '}', ']']));
        let (mut words, mut parts) = (self.sentence.split(' '), Vec::new());
        while let Some(word) = words.next() {
            parts.push(match word.strip_prefix('[') {
                Some(word) => Part::Optional(word, slot(words.next().unwrap_or_default())),
                None if word.starts_with('{') => Part::Slot(slot(word)),
                None => Part::Word(word),
            });
        }
        parts
    }

    /// The first atom in an address, such as `kill`.
    pub fn verb(&self) -> &'static str {
        self.address.split('.').next().unwrap_or_default()
    }

    /// Writes the sentence. A slot for which `fill` has nothing is left out if it is optional, and otherwise gets an example.
    pub(super) fn spelled(&self, fill: impl Fn(Slot) -> Option<String>) -> String {
        let is_list = |part: &Part| match part {
            Part::Slot(slot @ Slot { shape: Shape::Set | Shape::Units, .. }) => {
                fill(*slot).is_some_and(|it| it.contains(", ") || it == "the others")
            }
            _ => false,
        };
        let parts = self.parts();
        let is_plural = parts.iter().any(is_list);
        let first = |word: &'static str| {
            spellings(word).nth(usize::from(is_plural && word.contains('~'))).unwrap_or(word)
        };
        let words = parts.iter().filter_map(|part| match *part {
            Part::Word(word) => Some(first(word).into()),
            Part::Slot(slot) => Some(fill(slot).unwrap_or_else(|| slot.example.into())),
            Part::Optional(word, slot) => fill(slot).map(|text| format!("{} {text}", first(word))),
        });
        words.collect::<Vec<String>>().join(" ")
    }

    pub fn example(&self) -> String {
        self.spelled(|slot| (slot.shape == Shape::Time).then(|| slot.example.into()))
    }

    /// The atom for each slot of the address form. `None` if the atoms are those of another event.
    fn atoms<'a>(&self, words: &'a str) -> Option<Vec<(&'static str, &'a str)>> {
        let (verb, rest) = words.split_once('.').unwrap_or((words, ""));
        let slots = self.address.split('.').skip(1);
        if verb != self.verb() || rest.is_empty() != (self.address == verb) {
            return None;
        }
        let is_numbered = |atom: &str, letter| kind(atom) == letter && super::cast::is_id(atom);
        let mut atoms = rest.split('.').peekable();
        let take = |slot: &'static str| match slot {
            "groups" => Some((slot, rest)),
            "level?" => Some((
                "level",
                atoms.next_if(|it| !is_numbered(it, 'c') && !is_numbered(it, 'n') && kind(it) != '*')?,
            )),
            "client?" => Some(("client", atoms.next_if(|it| is_numbered(it, 'c'))?)),
            _ => Some((slot.trim_end_matches('?'), atoms.next()?)),
        };
        Some(slots.filter_map(take).collect())
    }
}

/// The ways in which the page and a text differ: a text needs quotes and exact times.
struct Voice<'a> {
    name: &'a dyn Fn(&str) -> String,
    text: fn(&str) -> String,
    time: &'a dyn Fn(u64) -> String,
    /// The sender of a request that names none.
    client: String,
    /// Follows the value of a write.
    more: &'a str,
}

fn spoken(verb: &Verb, voice: &Voice<'_>) -> String {
    let words = verb.words();
    let Some((event, atoms)) = EVENTS.iter().find_map(|event| Some((event, event.atoms(&words)?))) else {
        return words;
    };
    let set = |atom: &str| atom.split('-').map(voice.name).collect::<Vec<_>>().join(", ");
    let time = |atom: &str| (voice.time)(atom_ns(atom).unsigned_abs() as u64);
    event.spelled(|slot| {
        let Some(&(_, atom)) = atoms.iter().find(|(name, _)| *name == slot.name) else {
            return (slot.shape == Shape::Client).then(|| voice.client.clone());
        };
        Some(match slot.shape {
            Shape::Text if slot.name == "value" => (voice.text)(&Text::unescape(atom).ok()?) + voice.more,
            Shape::Text => (voice.text)(&Text::unescape(atom).ok()?),
            Shape::One(_) if atom == FIRST_PARTITION => return None,
            Shape::One(_) | Shape::Client | Shape::Set | Shape::Units => set(atom),
            Shape::Groups => atom.split('.').map(set).collect::<Vec<_>>().join(" | "),
            Shape::Level => atom.into(),
            Shape::Time => time(atom),
            Shape::Offset => {
                format!("{} {}", time(atom), if atom.starts_with('-') { "behind" } else { "ahead" })
            }
            Shape::Rate if atom == "0" => "0%".into(),
            Shape::Rate => atom_text(atom),
            Shape::Nth => ordinal(atom.parse().ok()?),
        })
    })
}

fn ordinal(number: u32) -> String {
    let ending = match (number % 10, number % 100) {
        (_, 11..=13) => "th",
        (1, _) => "st",
        (2, _) => "nd",
        (3, _) => "rd",
        _ => "th",
    };
    format!("{number}{ending}")
}

/// Describes an event for the page, in the words of a text. `time` writes a duration, given in ns.
pub fn sentence(cluster: &Cluster, verb: &Verb, time: fn(u64) -> String) -> String {
    described(cluster, "the monitor", verb, time)
}

/// Like [`sentence`], with a real system's name for the monitor.
pub fn sentence_in(scenario: &Scenario, verb: &Verb, time: fn(u64) -> String) -> String {
    described(scenario.now(), scenario.decider(), verb, time)
}

fn described(cluster: &Cluster, decider: &str, verb: &Verb, time: fn(u64) -> String) -> String {
    let client =
        if cluster.client_names().next().is_some() { name_in(cluster, "c1") } else { "the client".into() };
    let name = &|id: &str| if id == super::cast::MONITOR { decider.into() } else { name_in(cluster, id) };
    spoken(verb, &Voice { name, text: |text| text.into(), time: &time, client, more: "" })
}

/// Writes an event so that it reads back. `more` follows the value of a write.
pub(super) fn written(cast: &Cast, verb: &Verb, more: &str) -> String {
    let time = &|ns: u64| time_text(ns.into());
    spoken(verb, &Voice { name: &|id| cast.text(id), text: bare, time, client: "the client".into(), more })
}
