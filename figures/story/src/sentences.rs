//! One sentence for each beat, in the present tense.

use crate::{finding, names::Names};
use quorate_kit::{
    notation,
    text::{Sentence, span},
};
use quorate_model::{
    scenario::Verb,
    sim::Peer,
    trace::{Actor, ActorAt, Arrival, Loss, OpAt, OpKind, Outcome},
};
use quorate_story::{Beat, BeatKind, Story, Switch, Weight};

pub fn sentence(story: &Story, beat: &Beat) -> Sentence {
    let names = Names(story);
    let plain = plain(names, beat);
    if beat.weight == Weight::Fact { finding::words(names, beat, plain) } else { plain }.into()
}

fn plain(names: Names<'_>, beat: &Beat) -> String {
    let story = names.0;
    match &beat.kind {
        BeatKind::Request(op) => format!("{} and {}", names.asks(*op), outcome(names, *op)),
        BeatKind::Sends(op) => format!("{}{}", names.asks(*op), mishap(names, beat)),
        BeatKind::SendsAgain(op) => format!("{} tries again{}", names.client(*op), mishap(names, beat)),
        BeatKind::Copies { write, reached, missed, .. } => {
            let (write, others) = (names.subject(*write), names.nodes(missed));
            match (reached.is_empty(), missed.is_empty()) {
                (true, _) => format!("{write} can’t reach {others}"),
                (_, true) => format!("{write} reaches {}", names.nodes(reached)),
                _ => format!("{write} reaches {}, but not {others}", names.nodes(reached)),
            }
        }
        BeatKind::Consults { read, replicas, .. } => format!("{}. {}", names.asks(*read), names.doing(replicas, ["answers", "answer"])),
        BeatKind::Ends { request, holders } => {
            let ending = format!("{} {}", names.client(*request), outcome(names, *request));
            let is_write = story.trace().operation(*request).kind.is_write() && story.knows_holdings();
            match holders.len() {
                _ if !is_write => ending,
                0 => format!("{ending}. No node has it"),
                1 => format!("{ending}. Only {} has it", names.nodes(holders)),
                _ => format!("{ending}. {} it", names.doing(holders, ["has", "have"])),
            }
        }
        BeatKind::Drops { write, nodes } => format!("{} {}", names.doing(nodes, ["drops", "drop"]), names.request(*write)),
        BeatKind::Leads { node, voters } if voters.is_empty() => format!("{} becomes {}", names.actor(*node), names.leader()),
        BeatKind::Leads { node, voters } => format!("{} is elected with {}", names.actor(*node), votes(story, voters)),
        BeatKind::StepsDown(node) => format!("{} steps down", names.actor(*node)),
        BeatKind::LosesElection { node, voters } => format!("{} gets {}, and doesn’t win", names.actor(*node), votes(story, voters)),
        BeatKind::Switches(switch, nodes) => names.doing(nodes, verb(*switch, beat.lines.is_empty())),
        BeatKind::Line(line) => fault(names, &story.script[*line].verb),
        BeatKind::Says(caption) => story.scenario.narration().captions[*caption].1.clone(),
        BeatKind::Finding => String::new(),
    }
}

fn outcome(names: Names<'_>, at: OpAt) -> String {
    let op = names.0.trace().operation(at);
    match (op.outcome, op.end_ns) {
        (Outcome::Ok, _) if op.kind == OpKind::Get => format!("gets {}", names.text(op.result)),
        (Outcome::Ok, _) if !op.matched => format!("finds {} instead", names.text(op.result)),
        (Outcome::Ok, _) => "gets “ok”".into(),
        (Outcome::Fail, _) => "gets an error".into(),
        (Outcome::Unknown, Some(end_ns)) => {
            format!("gets no {} in {}", if op.kind.is_write() { "“ok”" } else { "answer" }, span(end_ns - op.start_ns))
        },
        (Outcome::Unknown, None) => "is still waiting at the end".into(),
    }
}

/// Says why the request of a row doesn't arrive.
fn mishap(names: Names<'_>, beat: &Beat) -> String {
    let Some(message) = beat.messages.first().map(|at| names.0.trace().message(*at)) else { return String::new() };
    match message.arrival {
        Arrival::Lost(_, Loss::Off) => format!(", but {} is down", names.actor(message.to)),
        Arrival::Lost(..) => format!(", but can’t reach {}", names.actor(message.to)),
        Arrival::At(_) | Arrival::InTransit(_) => String::new(),
    }
}

fn votes(story: &Story, voters: &[ActorAt]) -> String {
    let members = story.nodes().filter(|node| story.trace().is_in_group(*node, story.partition)).count();
    format!("{} of {members} votes", voters.len())
}

const fn verb(switch: Switch, is_by_system: bool) -> [&'static str; 2] {
    match switch {
        Switch::Crash if is_by_system => ["stops", "stop"],
        Switch::Crash => ["crashes", "crash"],
        Switch::PowerLoss if is_by_system => ["is switched off", "are switched off"],
        Switch::PowerLoss => ["loses power", "lose power"],
        Switch::Restart => ["comes back", "come back"],
        Switch::Pause => ["pauses", "pause"],
        Switch::Resume => ["goes on", "go on"],
    }
}

/// The notation's sentence, unless that lists many names.
fn fault(names: Names<'_>, verb: &Verb) -> String {
    let trace = names.0.trace();
    let nodes = |peers: &[Peer]| -> Vec<ActorAt> {
        peers.iter().filter_map(|peer| if let Peer::Node(id) = peer { trace.place(Actor::Node(*id)) } else { None }).collect()
    };
    let written = || notation::sentence(names.0.scenario.now(), verb, span);
    let words = match verb {
        Verb::Split(groups) if groups.iter().all(|group| !nodes(group).is_empty()) => {
            let sides: Vec<String> = groups.iter().map(|group| names.nodes(&nodes(group))).collect();
            format!("the network splits: {}", sides.join(" | "))
        }
        Verb::Cut(one, other, false) if !nodes(one).is_empty() && !nodes(other).is_empty() && one.len() + other.len() > 2 => {
            return format!("{} cut off from {}", names.doing(&nodes(one), ["is", "are"]), names.nodes(&nodes(other)));
        }
        _ => written(),
    };
    words.strip_prefix("the ").map_or(words.clone(), |rest| format!("The {rest}"))
}
