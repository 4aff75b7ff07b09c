//! The last step of a story: the moment at which the guarantee fails.

use super::{evidence::Evidence, story::Step, words};
use crate::timeline::text;
use quorate_model::{
    consistency::{self, Guarantee, LossReason},
    search::Property,
    trace::{Event, EventKind, OpAt, OpKind, Operation},
};

pub(super) struct Ending {
    pub(super) step: Step,
    /// The requests that the violation is about.
    pub(super) causes: Vec<OpAt>,
    /// The request that this step already describes, and which therefore needs no step of its own.
    pub(super) tells: Option<OpAt>,
}

impl Ending {
    pub(super) fn new(evidence: &Evidence<'_>) -> Option<Ending> {
        let Evidence { replay, trace } = *evidence;
        let violation = replay.violation()?;
        let last = || trace.events_until(violation.at_ns).saturating_sub(1);
        let index = violation.event.map_or_else(last, |index| index as usize);
        let scene = Scene { evidence: *evidence, index, event: trace.events.get(index)? };
        let told = match (replay.property, violation.op) {
            (Property::Guarantee(Guarantee::AcknowledgedKept), Some(op)) => scene.lost_write(op),
            (Property::Guarantee(Guarantee::OneWriter), Some(op)) => Some(scene.second_writer(op)),
            (Property::Guarantee(rule), Some(op)) => scene.old_read(rule, op),
            (Property::StableLeader, _) => Some(scene.needless_resignation()),
            _ => None,
        };
        Some(told.unwrap_or_else(|| {
            let sentence = format!("This breaks the guarantee “{}”", words::of(replay.property).promise);
            let mut ending =
                scene.ending(&sentence, replay.verdict.clone(), violation.op.into_iter().collect());
            ending.step.at_ns = violation.at_ns;
            // The sentence doesn't describe the event itself, so include that event in the earlier steps.
            ending.step.event += 1;
            ending
        }))
    }
}

/// The event that violated the guarantee.
struct Scene<'a> {
    evidence: Evidence<'a>,
    index: usize,
    event: &'a Event,
}

impl Scene<'_> {
    fn ending(&self, sentence: &str, detail: String, causes: Vec<OpAt>) -> Ending {
        Ending { step: Step::new(self.index, self.event, sentence, detail), causes, tells: None }
    }

    fn lost_write(&self, op: OpAt) -> Option<Ending> {
        let Evidence { trace, .. } = self.evidence;
        let lost = consistency::lost(trace).into_iter().find(|lost| lost.op == op)?;
        let (write, node, leader) =
            (self.evidence.write(op), self.evidence.name(lost.node), trace.words.leader);
        let mut causes = vec![op];
        let (cause, detail) = match (lost.why, self.event.what) {
            (LossReason::LeaderLacks { .. }, EventKind::Leads { .. }) => {
                let old = self.evidence.old_leader(self.event).unwrap_or_default();
                let heirs = self.evidence.absent_heirs(op, self.event.at_ns);
                (
                    format!("{node} becomes the new {leader} without {write}"),
                    format!("{old}{heirs} From now on, only the data of {node} counts."),
                )
            }
            (LossReason::LeaderLacks { .. }, EventKind::Acknowledged(_)) => {
                let old = self.evidence.name(self.event.actor);
                (
                    format!("{old} sends an “ok” for {write} too late"),
                    format!("{node} has taken over, and doesn’t have it."),
                )
            }
            (LossReason::LeaderLacks { .. }, _) => {
                (format!("The {leader}, {node}, doesn’t have {write}"), String::new())
            }
            (LossReason::LeaderDiscarded, _) => {
                (format!("The {leader}, {node}, discards {write}"), String::new())
            }
            (LossReason::Conflict, _) => (
                format!("{node} chooses another write over {write}"),
                "Only one is kept. If timestamps decide, that need not be the one that was really written last.".into(),
            ),
            (LossReason::NobodyHas, what @ (EventKind::Killed | EventKind::Crashed))
                if self.event.actor == lost.node =>
            {
                let verb = if what == EventKind::Killed { "crashes" } else { "loses power" };
                (format!("{node} {verb} with the last copy of {write}"), "It was not on disk.".into())
            }
            (LossReason::NobodyHas, _) => (format!("{node} loses the last copy of {write}"), String::new()),
            (LossReason::NoLogHas, _) => (format!("No node has {write} in its log"), String::new()),
            (LossReason::Replaced { by, has_later_clock }, _) => {
                let older = trace.versions.get(by).op;
                causes.push(older);
                let older = self.evidence.write(older);
                let why = format!("{older} was written first, but has the later timestamp.");
                (
                    format!("{older} wins over the newer {write}"),
                    if has_later_clock { why } else { String::new() },
                )
            }
        };
        Some(self.ending(&format!("{cause}, so the write is lost"), detail.trim().into(), causes))
    }

    fn second_writer(&self, op: OpAt) -> Ending {
        let Evidence { trace, replay } = self.evidence;
        let (old, partition) = (self.event.actor, trace.operation(op).partition);
        let mut leads = replay.spans.leads.all().iter();
        let new = leads.rfind(|lead| {
            lead.value.partition == partition && lead.actor != old && lead.contains(self.event.at_ns)
        });
        let new = new.map_or_else(|| "another node".into(), |lead| self.evidence.name(lead.actor));
        let sentence = format!(
            "{} accepts {}, although {new} has taken over",
            self.evidence.name(old),
            self.evidence.write(op)
        );
        let detail = format!("Two nodes act as the {} at the same time.", trace.words.leader);
        Ending { tells: Some(op), ..self.ending(&sentence, detail, vec![op]) }
    }

    /// A Raft leader steps down because of a message with a higher term.
    fn needless_resignation(&self) -> Ending {
        let Evidence { trace, .. } = self.evidence;
        let same_instant =
            trace.events.iter().take(self.index).rev().take_while(|event| event.at_ns == self.event.at_ns);
        let sender =
            same_instant.filter(|event| event.actor == self.event.actor).find_map(|event| match event.what {
                EventKind::Arrived(at) => Some(trace.message(at)),
                _ => None,
            });
        let is_newer =
            |epoch| matches!(self.event.what, EventKind::StepsDown { epoch: own, .. } if epoch > own);
        let detail = sender.filter(|message| is_newer(message.epoch)).map(|message| {
            format!(
                "It learns from {} that another node has started an election.",
                self.evidence.name(message.from)
            )
        });
        let sentence =
            format!("{} steps down, although it can reach a majority", self.evidence.name(self.event.actor));
        self.ending(&sentence, detail.unwrap_or_default(), Vec::new())
    }

    /// Describes a read that missed a write, although that write had been acknowledged or returned by an earlier read.
    fn old_read(&self, rule: Guarantee, op: OpAt) -> Option<Ending> {
        let evidence = &self.evidence;
        let read = Some(evidence.trace.operation(op)).filter(|read| read.kind == OpKind::Get)?;
        let is_own = |other: &Operation| other.client == read.client;
        let stale = || {
            let (_, write) =
                consistency::stale_reads(evidence.trace).into_iter().find(|(stale, _)| *stale == op)?;
            Some((format!("{} was already acknowledged", evidence.write(write)), write, Some(write)))
        };
        let seen = |by_whom: &dyn Fn(&Operation) -> bool| {
            let (at, earlier) = self.latest_before(read, |other| {
                other.kind == OpKind::Get && other.result != read.result && by_whom(other)
            })?;
            let value = earlier.result.map(|_| text::pair(evidence.trace, earlier.key, earlier.result));
            let value = value.unwrap_or_else(|| "nothing".into());
            let write = self.operations().find(|(_, write)| {
                write.kind.is_write() && (write.key, write.value) == (read.key, earlier.result)
            });
            Some((format!("an earlier read had already found {value}"), at, write.map(|(write, _)| write)))
        };
        let (although, cause, missed) = match rule {
            Guarantee::FreshReads => stale()?,
            Guarantee::Linearizable => stale().or_else(|| seen(&|_| true))?,
            Guarantee::MonotonicReads => seen(&is_own)?,
            Guarantee::ReadYourWrites => {
                let (write, _) = self
                    .latest_before(read, |other| other.kind.is_write() && other.matched && is_own(other))?;
                (
                    format!("its own write {} was already acknowledged", evidence.write(write)),
                    write,
                    Some(write),
                )
            }
            _ => return None,
        };
        let sentence = format!("{}, although {although}", evidence.read(op));
        let mut ending =
            self.ending(&sentence, evidence.source(op, missed), [cause].into_iter().chain(missed).collect());
        ending.step.start_ns = read.start_ns;
        Some(Ending { tells: Some(op), ..ending })
    }

    fn operations(&self) -> impl Iterator<Item = (OpAt, &Operation)> {
        (0..).map(OpAt).zip(&self.evidence.trace.operations)
    }

    /// The last request for the same key that had succeeded when a read began.
    fn latest_before(
        &self,
        read: &Operation,
        is_meant: impl Fn(&Operation) -> bool,
    ) -> Option<(OpAt, &Operation)> {
        let is_over = |other: &Operation| other.done_ns().is_some_and(|ns| ns <= read.start_ns);
        let earlier =
            self.operations().filter(|(_, other)| other.key == read.key && is_over(other) && is_meant(other));
        earlier.max_by_key(|(_, other)| other.end_ns)
    }
}
