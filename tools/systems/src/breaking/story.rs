//! Describes a run as a few one-sentence steps: the failures, the relevant requests, new leaders, and the violation.
//!
//! It reads only the script, the trace and the verdict, so it works for every protocol.

use super::{ending::Ending, evidence::Evidence, replay::Replay, words};
use crate::{
    text::{capital, span},
    timeline::text,
};
use quorate_model::{
    consistency::Finding,
    scenario::{ScriptLine, Verb},
    sim::Peer,
    trace::{Actor, ActorAt, Event, EventKind, MessageAt, OpAt, Outcome},
    util::OrderBy,
};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Step {
    /// The index of the step's event in the trace.
    pub(super) event: usize,
    pub(super) actor: ActorAt,
    /// When the step began. It differs from `at_ns` for a request.
    pub(super) start_ns: u64,
    pub(super) at_ns: u64,
    pub(super) sentence: String,
    pub(super) detail: String,
}

impl Step {
    pub(super) fn new(index: usize, event: &Event, sentence: &str, detail: String) -> Self {
        let Event { at_ns, actor, .. } = *event;
        Step { event: index, actor, start_ns: at_ns, at_ns, sentence: format!("{sentence}."), detail }
    }
}

/// With more requests than this, a story mentions only those involved in the violation.
const FEW_REQUESTS: usize = 4;
/// If a story has fewer steps than this and only one write, it also describes how that write began.
const SHORT: usize = 5;
const MAX_FAULTS: usize = 12;
const MAX_LEADERS: usize = 2;

/// The steps of the story, ending with the violation. If there is no violation, they cover the whole run.
pub(super) fn tell(replay: &Replay) -> Vec<Step> {
    let evidence = Evidence::new(replay);
    let ending = Ending::new(&evidence);
    let end = ending.as_ref().map_or(replay.trace.events.len(), |ending| ending.step.event);
    let teller = Teller { evidence, end };
    let requests = teller.requests(ending.as_ref());
    let mut steps = teller.clocks();
    steps.extend(teller.faults());
    steps.extend(requests.iter().filter_map(|op| teller.request(*op)));
    steps.extend(teller.new_leaders());
    let starts: Vec<Step> = requests.iter().filter_map(|op| teller.start_of_write(*op)).collect();
    if let [start] = starts.as_slice()
        && steps.len() + 1 < SHORT
        && steps.iter().all(|step| step.event != start.event)
    {
        steps.push(start.clone());
    }
    steps.order_by_key(|step| step.event);
    steps.extend(ending.map(|ending| ending.step).or_else(|| teller.stranded_write()));
    steps
}

struct Teller<'a> {
    evidence: Evidence<'a>,
    /// The index of the first event that the story leaves out.
    end: usize,
}

impl Teller<'_> {
    fn events(&self) -> impl DoubleEndedIterator<Item = (usize, &Event)> {
        self.evidence.trace.events.iter().enumerate().take(self.end)
    }

    fn find(&self, what: EventKind) -> Option<(usize, &Event)> {
        self.events().find(|(_, event)| event.what == what)
    }

    fn actor(&self, peer: Peer) -> Option<ActorAt> {
        self.evidence.trace.place(match peer {
            Peer::Node(id) => Actor::Node(id),
            Peer::Client(id) => Actor::Client(id),
            Peer::Monitor => Actor::Monitor,
        })
    }

    /// The steps for clocks that are wrong from the start.
    fn clocks(&self) -> Vec<Step> {
        let scenario = &self.evidence.replay.scenario;
        let skews = scenario.experiment().skews().filter(|(_, ns)| *ns != 0);
        let skews = skews.map(|(peer, ns)| (peer, words::fault(scenario.now(), &Verb::Skew(peer, ns))));
        let drifts = scenario.experiment().drifts().filter(|(_, ppm)| *ppm != 0);
        let drifts = drifts.map(|(id, ppm)| (Peer::Node(id), words::drift(&scenario.now().name(id), ppm)));
        let step = |(peer, sentence): (Peer, String)| {
            let event = Event { at_ns: 0, actor: self.actor(peer)?, what: EventKind::Skewed(0) };
            Some(Step::new(0, &event, &sentence, String::new()))
        };
        skews.chain(drifts).filter_map(step).take(MAX_FAULTS).collect()
    }

    fn faults(&self) -> Vec<Step> {
        let Evidence { replay, trace } = self.evidence;
        let step = |(index, event): (usize, &Event)| {
            let sentence = match event.what {
                EventKind::Acted(line) => {
                    let line = replay.scenario.experiment().script().get(line as usize)?;
                    if let Verb::Lose(..) | Verb::Delay(..) = line.verb {
                        return self.message_fault(line);
                    }
                    match self.without_idle_monitor(&line.verb) {
                        // If there is only one client, the diagram doesn't show its number.
                        Verb::Split(groups) if replay.scenario.experiment().clients() == 1 => {
                            words::split(replay.scenario.now(), &groups, Some("the client"))
                        }
                        verb => words::fault(replay.scenario.now(), &verb),
                    }
                }
                EventKind::Killed
                | EventKind::Crashed
                | EventKind::Restarted
                | EventKind::Paused
                | EventKind::Becomes(_) => text::mark(trace, event)?,
                EventKind::Resumed => text::event(trace, &replay.spans, event),
                EventKind::Skewed(_) => capital(&text::event(trace, &replay.spans, event)),
                EventKind::StopsWaiting(_) | EventKind::OutOfSync { .. } => {
                    text::event(trace, &replay.spans, event)
                }
                _ => return None,
            };
            Some(Step::new(index, event, &sentence, self.evidence.role_of_stopped(event)))
        };
        self.events().filter_map(step).take(MAX_FAULTS).collect()
    }

    /// Removes the monitor from a network split in a Raft run. Raft elects its own leaders, so the monitor's side doesn't matter.
    fn without_idle_monitor(&self, verb: &Verb) -> Verb {
        let mut verb = verb.clone();
        if let Verb::Split(groups) = &mut verb
            && self.evidence.replay.scenario.experiment().traits().has_elections
        {
            for group in groups.iter_mut().filter(|group| group.len() > 1) {
                group.retain(|peer| *peer != Peer::Monitor);
            }
        }
        verb
    }

    /// The step for a lost or delayed message. It appears at the time the message was sent, and says which message it was.
    fn message_fault(&self, line: &ScriptLine) -> Option<Step> {
        let (from, to, nth, fate) = match line.verb {
            Verb::Lose(from, to, nth) => (from, to, nth, "gets lost".into()),
            Verb::Delay(from, to, ns, nth) => (from, to, nth, format!("is {} late", span(ns))),
            _ => return None,
        };
        let (trace, ends) = (self.evidence.trace, (self.actor(from)?, self.actor(to)?));
        let messages = (0..).map(MessageAt).zip(&trace.messages);
        let mut later = messages
            .filter(|(_, message)| (message.from, message.to) == ends && message.sent_ns >= line.at_ns);
        let (message, _) = later.nth(nth.checked_sub(1)? as usize)?;
        let (index, event) = self.find(EventKind::Sent(message))?;
        let mut about = words::with_articles(&text::note(trace, &self.evidence.replay.spans, message).title);
        // The diagram doesn't show version numbers.
        if let Some(version) = trace.message(message).version {
            about = about.replace(
                &text::version(trace, version),
                &self.evidence.write(trace.versions.get(version).op),
            );
        }
        Some(Step::new(index, event, &format!("{about}, but the message {fate}"), String::new()))
    }

    /// The requests to mention, in the order in which they began.
    fn requests(&self, ending: Option<&Ending>) -> Vec<OpAt> {
        let started = self.events().filter_map(|(_, event)| match event.what {
            EventKind::Invoked(op) => Some(op),
            _ => None,
        });
        let mut started: Vec<OpAt> = started.collect();
        match ending {
            Some(ending) if started.len() > FEW_REQUESTS => started.retain(|op| ending.causes.contains(op)),
            _ => started.truncate(FEW_REQUESTS),
        }
        started.retain(|op| ending.is_none_or(|ending| ending.tells != Some(*op)));
        started
    }

    fn request(&self, op: OpAt) -> Option<Step> {
        let evidence = &self.evidence;
        let request = evidence.trace.operation(op);
        let (who, what) = (evidence.subject(request.client), evidence.write(op));
        let returned = self.find(EventKind::Returned(op));
        let step = match (request.kind.is_write(), request.outcome, returned) {
            (false, Outcome::Ok, Some((index, event))) => {
                Step::new(index, event, &evidence.read(op), evidence.source(op, None))
            }
            (false, ..) => return None,
            (true, Outcome::Ok, Some((index, event))) if request.matched => {
                Step::new(index, event, &format!("{who} gets an “ok” for {what}"), evidence.spread(op, index))
            }
            (true, Outcome::Ok | Outcome::Fail, Some((index, event))) => {
                Step::new(index, event, &format!("{who} sends {what}, which is refused"), String::new())
            }
            (true, ..) => self.unanswered_write(op)?,
        };
        Some(Step { start_ns: request.start_ns, ..step })
    }

    /// The step for a write that is still unanswered at the end of the story.
    fn unanswered_write(&self, op: OpAt) -> Option<Step> {
        let evidence = &self.evidence;
        if let Some((index, event)) = self.find(EventKind::Acknowledged(op)) {
            let sentence = format!("{} sends an “ok” for {}", evidence.name(event.actor), evidence.write(op));
            return Some(Step::new(index, event, &sentence, evidence.spread(op, index)));
        }
        let start = self.start_of_write(op)?;
        let detail = if evidence.trace.operation(op).outcome == Outcome::Ok {
            "Its “ok” comes later."
        } else {
            "It gets no “ok”."
        };
        Some(Step { detail: detail.into(), ..start })
    }

    fn start_of_write(&self, op: OpAt) -> Option<Step> {
        let evidence = &self.evidence;
        let (index, event) =
            self.find(EventKind::Invoked(op)).filter(|_| evidence.trace.operation(op).kind.is_write())?;
        let sentence = format!("{} sends the write {}", evidence.subject(event.actor), evidence.write(op));
        Some(Step::new(index, event, &sentence, String::new()))
    }

    /// The last step of a run that leaves a write only on nodes that are down.
    fn stranded_write(&self) -> Option<Step> {
        let Evidence { replay, trace } = self.evidence;
        if replay.finding != Finding::Undecided || !words::strands_writes(replay.property, &replay.scenario) {
            return None;
        }
        let (index, crash) =
            self.events().rfind(|(_, event)| matches!(event.what, EventKind::Killed | EventKind::Crashed))?;
        let end = Event { at_ns: trace.end_ns, ..*crash };
        Some(Step::new(
            index,
            &end,
            "The run ends, and no running node has the acknowledged write",
            String::new(),
        ))
    }

    fn new_leaders(&self) -> Vec<Step> {
        let evidence = &self.evidence;
        let step = |(index, event): (usize, &Event)| {
            let detail = evidence.old_leader(event)?;
            let sentence =
                format!("{} becomes the new {}", evidence.name(event.actor), evidence.trace.words.leader);
            Some(Step::new(index, event, &sentence, detail))
        };
        self.events().rev().filter_map(step).take(MAX_LEADERS).collect()
    }
}
