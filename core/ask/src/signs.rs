//! Reads the symptoms from a run. Where a guarantee says the same, its check decides, so the playground agrees with every story.

use crate::{
    Cast, Doubt, Symptom,
    script::{Role, Script, operations},
};
use alloc::vec::Vec;
use quorate_model::{
    consistency::{Finding, Guarantee, stale_merged_reads},
    real_systems::{Caveat, Grounds},
    results::Played,
    scenario::Verb,
    trace::{Ended, OpAt, OpKind, Operation, Trace},
};

/// The answer of one run about one symptom.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Sign {
    /// With the request that shows it.
    Shown(OpAt),
    Absent,
    Unclear(Doubt),
}

pub(crate) struct Reader<'a> {
    cast: &'a Cast,
    script: &'a Script,
    played: &'a Played,
    trace: &'a Trace,
    /// The ways in which the real system may differ from this run.
    caveats: Vec<Caveat>,
}

impl<'a> Reader<'a> {
    pub(crate) fn new(
        cast: &'a Cast,
        grounds: Option<&Grounds>,
        script: &'a Script,
        played: &'a Played,
    ) -> Self {
        let trace = played.trace();
        let caveats = grounds.map_or_default(|grounds| grounds.caveats(&played.scenario, trace));
        Reader { cast, script, played, trace, caveats }
    }

    pub(crate) fn sign(&self, symptom: Symptom) -> Sign {
        let sign = match self.simulated(symptom) {
            _ if self.trace.ended == Ended::Steps => return Sign::Unclear(Doubt::TooLarge),
            Sign::Absent if !self.is_tested(symptom) => return Sign::Absent,
            sign => sign,
        };
        let overturns = |caveat: &&Caveat| match sign {
            Sign::Shown(_) => caveat.may_fake(symptom),
            _ => caveat.may_hide(symptom),
        };
        let has_slow_disks = self.script.has(|verb| matches!(verb, Verb::SlowDisk(..)));
        match self.caveats.iter().find(overturns) {
            None => sign,
            // A slow disk only exposes followers that confirm from memory, and the real ones are known not to.
            Some(caveat) if has_slow_disks && caveat.is_spared(symptom) => Sign::Absent,
            Some(caveat) => Sign::Unclear(Doubt::LeftOut(caveat.sentence)),
        }
    }

    /// True if an acknowledged write is lost in this run.
    pub(crate) const fn has_loss(&self) -> bool {
        !self.played.judged.fates.lost.is_empty()
    }

    /// A deletion that nobody has confirmed can't come back, whatever the real system does.
    fn is_tested(&self, symptom: Symptom) -> bool {
        symptom != Symptom::DeletedReturns || self.subject().is_some_and(|(_, delete)| is_ok(delete))
    }

    fn simulated(&self, symptom: Symptom) -> Sign {
        let shown = match symptom {
            Symptom::LostWrite => return self.broken(Guarantee::AcknowledgedKept),
            Symptom::OldRead => self.stale_read(Guarantee::FreshReads),
            Symptom::OwnWrite => self.stale_read(Guarantee::ReadYourWrites),
            Symptom::WritesStop => self.failed_probe(true),
            Symptom::ReadsStop => self.failed_probe(false),
            Symptom::TwoWriters => self.rivals().and_then(|_| self.violation(Guarantee::OneWriter)),
            Symptom::Overwritten => self.overwritten(),
            Symptom::DeletedReturns => self.resurrection(),
            Symptom::AppliedTwice => self.violation(Guarantee::AppliedOnce),
            Symptom::FailedYetSaved => self.saved_anyway(),
        };
        shown.map_or(Sign::Absent, Sign::Shown)
    }

    fn broken(&self, rule: Guarantee) -> Sign {
        let verdict = self.played.judged.verdicts.iter().find(|verdict| verdict.rule == rule);
        match verdict.map(|verdict| verdict.finding) {
            Some(Finding::Violated(violation)) => violation.op.map_or(Sign::Absent, Sign::Shown),
            Some(Finding::Undecided) => Sign::Unclear(Doubt::Undecided),
            Some(Finding::Held) | None => Sign::Absent,
        }
    }

    fn violation(&self, rule: Guarantee) -> Option<OpAt> {
        if let Sign::Shown(request) = self.broken(rule) { Some(request) } else { None }
    }

    fn stale_read(&self, rule: Guarantee) -> Option<OpAt> {
        if self.played.merges().is_none() {
            return self.violation(rule);
        }
        let client = |request| self.trace.operation(request).client;
        let counts =
            |(read, missed): &(OpAt, OpAt)| rule == Guarantee::FreshReads || client(*read) == client(*missed);
        stale_merged_reads(self.trace).find(counts).map(|(read, _)| read)
    }

    fn subject(&self) -> Option<(OpAt, &'a Operation)> {
        self.script.requests(Role::Subject, self.trace).rfind(|(_, request)| request.kind.is_write())
    }

    fn final_reads(&self) -> impl Iterator<Item = (OpAt, &'a Operation)> {
        self.script.requests(Role::Final, self.trace).filter(|(_, read)| is_ok(read))
    }

    /// The first probe of a kind, if none of them succeeds.
    fn failed_probe(&self, is_write: bool) -> Option<OpAt> {
        let probes = || {
            self.script
                .requests(Role::Probe, self.trace)
                .filter(|(_, probe)| probe.kind.is_write() == is_write)
        };
        probes().next().filter(|_| !probes().any(|(_, probe)| is_ok(probe))).map(|(at, _)| at)
    }

    /// Two writes that different nodes have confirmed, and that can't have seen each other.
    fn rivals(&self) -> Option<[OpAt; 2]> {
        self.subject().filter(|(_, subject)| is_ok(subject))?;
        let mut writes =
            operations(self.trace).rev().filter(|(_, write)| write.kind == OpKind::Put && is_ok(write));
        let ((later_at, later), (earlier_at, earlier)) = (writes.next()?, writes.next()?);
        let are_apart =
            self.script.has(|verb| matches!(verb, Verb::Cut(..) | Verb::Pause(..) | Verb::Kill(_)));
        let is_race = later.answered_by != earlier.answered_by
            && later.client != earlier.client
            && (are_apart || later.start_ns == earlier.start_ns);
        is_race.then_some([earlier_at, later_at])
    }

    fn overwritten(&self) -> Option<OpAt> {
        let rivals = self.rivals()?;
        if self.cast.has_leader {
            return self.violation(Guarantee::AcknowledgedKept);
        }
        let is_gone = |write: &OpAt| {
            self.final_reads().any(|(_, read)| !self.finds(read, self.trace.operation(*write)))
        };
        rivals.into_iter().find(is_gone)
    }

    fn resurrection(&self) -> Option<OpAt> {
        self.subject().filter(|(_, subject)| subject.kind == OpKind::Delete && is_ok(subject))?;
        self.final_reads().find(|(_, read)| read.result.is_some()).map(|(at, _)| at)
    }

    fn saved_anyway(&self) -> Option<OpAt> {
        let (at, write) = self.subject().filter(|(_, write)| write.kind == OpKind::Put && !is_ok(write))?;
        let failed_ns = write.end_ns?;
        let mut reads =
            self.trace.operations.iter().filter(|read| read.kind == OpKind::Get && read.start_ns > failed_ns);
        reads.any(|read| self.finds(read, write)).then_some(at)
    }

    /// A read may return several values, or merge them into one.
    fn finds(&self, read: &Operation, write: &Operation) -> bool {
        let [found, written] = [read.result, write.value].map(|text| text.map(|at| self.trace.texts.get(at)));
        found.zip(written).is_some_and(|(found, written)| found.contains(written))
    }
}

fn is_ok(request: &Operation) -> bool {
    request.done_ns().is_some()
}
