//! Judges Raft runs. Their traces don't show the followers' logs, so the checks in [`consistency`] can only judge what clients
//! saw. All other checks need the servers' states.

use super::{
    PlantedBug, Property, Question,
    trial::{Trial, peer},
};
use crate::{
    consistency::{self, Finding, Guarantee, Violation, history::History},
    protocol::raft::{Log, Payload, Role},
    results::worlds::raft_world,
    results::{RaftRun, Simulation},
    scenario::{Scenario, Verb},
    sim::Peer,
    trace::{Actor, Arrival, Ended, EventKind, Message, Names, OpAt, Trace, time_text},
    util::{NodeId, limit},
};
use alloc::{format, string::String, vec::Vec};

/// `None` if the property is not checked for Raft.
pub(super) fn trial(question: &Question, scenario: &Scenario) -> Result<Option<Trial>, String> {
    let bug = if let Some(PlantedBug::Raft(bug)) = question.bug { Some(bug) } else { None };
    let max_steps = question.bounds.max_steps.min(limit::RAFT_STEPS);
    let of_states = |judge: fn(&RaftRun) -> (Finding, String)| {
        let mut run = RaftRun::new(scenario, bug)?;
        if run.trace.steps > max_steps {
            run.trace.ended = Ended::Steps;
        }
        let (finding, sentence) = judge(&run);
        Ok(Some(Trial { trace: run.trace, finding, sentence }))
    };
    let guarantee = match question.property {
        Property::Invariants => return of_states(invariants),
        Property::Guarantee(Guarantee::AcknowledgedKept) => return of_states(acknowledged_kept),
        Property::Guarantee(guarantee) => Some(guarantee),
        Property::StableLeader => None,
    };
    let mut trace = raft_world(scenario, bug)?.at_most(max_steps).run(scenario.experiment().until_ns());
    Simulation::name_actors(&mut trace, scenario.now());
    let judged = match guarantee {
        None => Some(stable_leader(scenario, &trace)),
        Some(guarantee) => {
            let mut verdicts = consistency::of_history(&History::of_trace(&trace)).into_iter();
            verdicts
                .find(|verdict| verdict.rule == guarantee)
                .map(|verdict| (verdict.finding, verdict.sentence))
        }
    };
    Ok(judged.map(|(finding, sentence)| Trial { trace, finding, sentence }))
}

const fn violated(at_ns: u64, op: Option<OpAt>, sentence: String) -> (Finding, String) {
    (Finding::Violated(Violation { at_ns, event: None, op }), sentence)
}

fn invariants(run: &RaftRun) -> (Finding, String) {
    let Some((at_ns, breach)) = run.breach else { return (Finding::Held, "Raft kept its own rules.".into()) };
    let rule = <&str>::from(breach.property).replace('-', " ");
    violated(
        at_ns,
        None,
        format!("{} broke Raft’s rule of {rule}.", run.trace.name(run.actor(breach.server))),
    )
}

/// A write counts as lost if it was acknowledged in one term, and the leader of a later term doesn't have it.
fn acknowledged_kept(run: &RaftRun) -> (Finding, String) {
    let trace = &run.trace;
    for event in &trace.events {
        let EventKind::Acknowledged(op) = event.what else { continue };
        let Some(by) = run.servers().iter().find(|id| run.actor(*id) == event.actor) else { continue };
        let term = run.state(by, event.at_ns).term;
        let states = run.servers().iter().flat_map(|id| run.history(id).iter().map(move |state| (id, state)));
        let later = states.filter(|(_, (_, state))| state.role == Some(Role::Leader) && state.term > term);
        let lacking = later.filter(|(_, (_, state))| !has_write(&state.log, trace, op));
        if let Some((id, (since_ns, _))) = lacking.min_by_key(|(_, (since_ns, _))| *since_ns) {
            let sentence = format!(
                "{} was acknowledged and is lost: the new leader {} does not have it.",
                Names::new(trace).full(op),
                trace.name(run.actor(id))
            );
            return violated(event.at_ns.max(*since_ns), Some(op), sentence);
        }
    }
    match run.breach {
        None if has_stranded_write(run) => {
            (Finding::Undecided, "Not decided: only nodes that are down have an acknowledged write.".into())
        }
        Some(_) => {
            (Finding::Undecided, "Not decided: the run ended when Raft broke one of its rules.".into())
        }
        None => (Finding::Held, "No acknowledged write is lost.".into()),
    }
}

/// True if some acknowledged write is missing from every server that is up at the end.
fn has_stranded_write(run: &RaftRun) -> bool {
    let is_available = |op| {
        let is_there = |id| {
            let state = run.state(id, run.trace.end_ns);
            state.role.is_some() && has_write(&state.log, &run.trace, op)
        };
        run.servers().iter().any(is_there)
    };
    run.trace
        .events
        .iter()
        .any(|event| matches!(event.what, EventKind::Acknowledged(op) if !is_available(op)))
}

/// True if the write is in the log, or its index is in the snapshot.
fn has_write(log: &Log, trace: &Trace, op: OpAt) -> bool {
    let is_compacted = |what| matches!(what, EventKind::Accepted { op: it, position, .. } if it == op && position <= log.snapshot.last.index);
    log.entries.iter().any(|entry| matches!(entry.payload, Payload::Command(command) if command.op == op))
        || trace.events.iter().any(|event| is_compacted(event.what))
}

fn stable_leader(scenario: &Scenario, trace: &Trace) -> (Finding, String) {
    let nodes: Vec<NodeId> = scenario.now().nodes().iter().map(|node| node.id).collect();
    for event in &trace.events {
        let (EventKind::StepsDown { .. }, Actor::Node(leader)) = (event.what, trace.actor(event.actor))
        else {
            continue;
        };
        let is_reached = |id: &&NodeId| {
            let mut lines =
                scenario.experiment().script().iter().take_while(|line| line.at_ns <= event.at_ns);
            let mut sent = trace.messages.iter().take_while(|message| message.sent_ns <= event.at_ns);
            !lines.any(|line| disturbs(scenario, &line.verb, [leader, **id]))
                && !sent.any(|message| is_lost_between(trace, message, [leader, **id]))
        };
        if nodes.iter().filter(is_reached).count() * 2 > nodes.len() {
            let (name, at) = (trace.name(event.actor), time_text(event.at_ns));
            let sentence = format!(
                "{name} lost its leadership at {at}, although it could reach a majority all the time."
            );
            return violated(event.at_ns, None, sentence);
        }
    }
    (Finding::Held, "No leader stepped down while it could reach a majority.".into())
}

fn is_lost_between(trace: &Trace, message: &Message, pair: [NodeId; 2]) -> bool {
    let is_end = |actor| pair.map(Peer::Node).contains(&peer(trace.actor(actor)));
    matches!(message.arrival, Arrival::Lost(..)) && is_end(message.from) && is_end(message.to)
}

/// True if a script line can disrupt this pair of nodes other than by losing messages.
fn disturbs(scenario: &Scenario, verb: &Verb, pair: [NodeId; 2]) -> bool {
    let has = |peer: &Peer| pair.map(Peer::Node).contains(peer);
    match verb {
        Verb::Kill(unit) | Verb::Crash(unit) => {
            scenario.now().nodes().iter().any(|node| pair.contains(&node.id) && node.is_in(*unit))
        }
        Verb::Pause(id, _) | Verb::Slow(id, _) => pair.contains(id),
        Verb::Skew(whose, _) => has(whose),
        Verb::Delay(from, to, ..) => has(from) && has(to),
        Verb::Transfer(..) | Verb::Add(_) | Verb::Remove(_) => true,
        _ => false,
    }
}
