use super::choices::choose_rule;
use crate::{picture::Paint, text::short_key, timeline::Overlay, view::Results};
use quorate_model::{
    consistency::{Guarantee, Merge, Merges, Verdict},
    metrics::Spans,
    protocol::multi_leader::Clock,
    real_systems::{Chosen, Manual, multi_leader_manual},
    results::{Simulation, overturned},
    scenario::{Edit, Scenario, Verb},
    storage::conflict::Conflict,
    trace::{Actor, ActorAt, Arrival, EventKind, OpKind, Operation, Outcome, TextAt, Trace, VersionAt},
    util::PartitionId,
    util::{OrderBy, Unit},
};
use std::cell::OnceCell;

/// The run under the chosen rule, and the same events under other rules.
#[derive(Debug)]
pub struct Comparison {
    pub chosen: RuleRun,
    /// Computed when they are first needed, because a drag can't wait for seven more runs.
    cards: OnceCell<Vec<(RuleRun, Vec<Edit>)>>,
}

#[derive(Clone, Debug)]
pub struct RuleRun {
    pub(super) scenario: Scenario,
    simulation: Simulation,
    pub(super) merges: Merges,
    pub verdicts: Vec<Verdict>,
    /// The key that the picture shows: the one that the reader chose, or else the first key with a conflict.
    pub(super) key: Option<TextAt>,
    /// That key's partition.
    pub(super) partition: PartitionId,
    /// The data centre of each actor.
    dcs: Vec<usize>,
    /// Each takeover as (time, new leader).
    pub(super) takeovers: Vec<(u64, ActorAt)>,
    /// What the diagram needs. Only the chosen rule has it.
    pub(super) drawn: Option<(Spans, Overlay)>,
}

/// The most important thing that happened in a run.
pub(super) enum Ending<'a> {
    Halted(ActorAt, VersionAt),
    /// An acknowledged write exists only on nodes that were removed.
    TakenAway(VersionAt),
    ClaimedTwice([VersionAt; 2]),
    Miscounted {
        count: u32,
        increments: u32,
    },
    Diverged,
    Lost(VersionAt, &'a Merge),
    AppliedTwice,
    Stranded(VersionAt),
    Unanswered(&'a Operation),
    Unsettled,
    Refused(&'a Operation),
    Merged(&'a Merge),
    /// One leader put two simultaneous writes in order, so the second replaced the first.
    Replaced([VersionAt; 2]),
    NoConflict,
}

impl Comparison {
    pub fn new(scenario: &Scenario) -> Result<Self, String> {
        let run = RuleRun::new(scenario.clone())?;
        let drawn = Some((Spans::new(run.trace()), super::notes::overlay(&run)));
        let judge = |corrected: &Scenario| Some(RuleRun::new(corrected.clone()).ok()?.verdicts);
        let verdicts = overturned(run.verdicts.clone(), (scenario, 0), &judge);
        Ok(Comparison { chosen: RuleRun { verdicts, drawn, ..run }, cards: OnceCell::new() })
    }

    /// The run under each rule with the edits that choose it: five that resolve conflicts, then two that avoid them.
    pub(super) fn cards(&self) -> &[(RuleRun, Vec<Edit>)] {
        let (chosen, scenario) = (&self.chosen, &self.chosen.scenario);
        let card = |rule| -> Result<_, String> {
            if rule == chosen.rule() {
                return Ok((chosen.clone(), Vec::new()));
            }
            let mut edits = choose_rule(scenario, rule);
            let mut run = RuleRun::new(scenario.edited_together(&edits)?)?;
            // Some rules take longer to settle than the chosen rule.
            if matches!(run.ending(), Ending::Unsettled | Ending::Unanswered(_)) && chosen.merges.is_settled()
            {
                let longer = Edit::set("until", format!("{}ns", 2 * scenario.experiment().until_ns()));
                if let Ok(scenario) = run.scenario.edited(&longer) {
                    run = RuleRun::new(scenario)?;
                    edits.push(longer);
                }
            }
            Ok((run, edits))
        };
        self.cards.get_or_init(|| {
            suitable_rules(scenario).into_iter().map(card).collect::<Result<_, _>>().unwrap_or_default()
        })
    }

    /// The comparison that the view added to the results. `None` if the scenario can't run.
    pub fn of(results: &Results) -> Option<&Self> {
        results.get::<Result<Self, String>>()?.as_ref().ok()
    }
}

/// The rules that suit the scenario's data. Counts, lists and texts each need their own merge function and CRDT.
pub(super) fn suitable_rules(scenario: &Scenario) -> [Conflict; 7] {
    let has = |is_it: fn(&Verb) -> bool| scenario.experiment().script().iter().any(|line| is_it(&line.verb));
    let [by_hand, crdt] = if has(|verb| matches!(verb, Verb::Increment(..))) {
        [Conflict::Higher, Conflict::CrdtCounter]
    } else if has(|verb| matches!(verb, Verb::Put(_, value, _) if value.as_str().contains(','))) {
        [Conflict::Union, Conflict::CrdtSet]
    } else {
        [Conflict::Merge, Conflict::CrdtText]
    };
    [Conflict::None, Conflict::Lww, Conflict::Siblings, by_hand, crdt, Conflict::Home, Conflict::Certify]
}

impl RuleRun {
    fn new(scenario: Scenario) -> Result<Self, String> {
        let simulation = Simulation::with_several_leaders(&scenario, scenario.modes()[0].clone(), None)?;
        let trace = simulation.trace();
        let merges = Merges::new(trace);
        let picked = merges.all.iter().find(|merge| trace.texts.get(merge.key) == scenario.pick().as_str());
        let shown = picked
            .or_else(|| merges.all.iter().find(|merge| !merge.rivals.is_empty()))
            .or(merges.all.first());
        let partition = shown.map(|merge| trace.operation(trace.versions.get(merge.version).op).partition);
        let partition = partition.or(trace.groups.first().map(|(first, _)| *first)).unwrap_or(PartitionId(1));
        let takeovers = trace.events.iter().filter(
            |event| matches!(event.what, EventKind::Leads { partition: own, .. } if own == partition),
        );
        Ok(RuleRun {
            partition,
            key: shown.map(|merge| merge.key),
            verdicts: merges.verdicts(trace),
            dcs: trace.actors.iter().map(|actor| scenario.dc_index(*actor)).collect(),
            takeovers: takeovers.map(|event| (event.at_ns, event.actor)).collect(),
            drawn: None,
            scenario,
            merges,
            simulation,
        })
    }

    pub const fn trace(&self) -> &Trace {
        self.simulation.trace()
    }

    pub(super) const fn rule(&self) -> Conflict {
        self.simulation.mode().quorum.conflict
    }

    pub(super) const fn clock(&self) -> Clock {
        self.simulation.mode().multi.clock
    }

    /// True if the leaders' own clocks decide which write wins.
    pub(super) fn depends_on_clocks(&self) -> bool {
        self.rule() == Conflict::Lww && matches!(self.clock(), Clock::Wall | Clock::Seconds | Clock::Hybrid)
    }

    /// The selected real system and its manual. `None` unless the reader chose a multi-leader system.
    pub(super) fn system(&self) -> Option<(&Chosen, &'static Manual)> {
        let chosen = self.simulation.mode().system.as_ref()?;
        Some((chosen, multi_leader_manual(chosen.system())?))
    }

    pub(super) fn has_failed(&self, guarantee: Guarantee) -> bool {
        self.verdicts.iter().any(|verdict| verdict.rule == guarantee && verdict.is_ok() == Some(false))
    }

    /// True if the story loses a message that is never sent under this rule, because requests take another route.
    pub(super) fn avoids_the_lost_message(&self) -> bool {
        self.scenario.experiment().script().iter().any(|line| matches!(line.verb, Verb::Lose(..)))
            && !self.trace().messages.iter().any(|message| matches!(message.arrival, Arrival::Lost(..)))
    }

    pub(super) fn ending(&self) -> Ending<'_> {
        let (trace, merges) = (self.trace(), &self.merges);
        let failed = |guarantee| self.has_failed(guarantee);
        let ended_as = |outcome| self.writes().find(|write| write.outcome == outcome);
        let is_open = self.verdicts.iter().any(|verdict| verdict.is_ok().is_none());
        let halt = trace.events.iter().find_map(|event| match event.what {
            EventKind::Halted(version) => Some(Ending::Halted(event.actor, version)),
            _ => None,
        });
        let by_importance = [
            halt,
            Merges::double_claim(trace).map(Ending::ClaimedTwice),
            failed(Guarantee::Converged).then_some(Ending::Diverged),
            self.miscount().filter(|_| !is_open),
            merges.losses(trace).first().map(|&(version, merge)| Ending::Lost(version, merge)),
            failed(Guarantee::AppliedOnce).then_some(Ending::AppliedTwice),
            merges.taken_away(trace).map(|(version, _)| Ending::TakenAway(version)),
            merges.stranded(trace).first().copied().map(Ending::Stranded),
            ended_as(Outcome::Unknown).map(Ending::Unanswered),
            is_open.then_some(Ending::Unsettled),
            ended_as(Outcome::Fail).map(Ending::Refused),
            merges.all.iter().rfind(|merge| !merge.rivals.is_empty()).map(Ending::Merged),
            self.overlapping_writes().map(Ending::Replaced),
        ];
        by_importance.into_iter().flatten().next().unwrap_or(Ending::NoConflict)
    }

    /// Finds two writes where the second replaced the first, even though it was sent before the first reached its data centre.
    fn overlapping_writes(&self) -> Option<[VersionAt; 2]> {
        let trace = self.trace();
        trace.versions.iter().find_map(|(at, new)| {
            let request = trace.operation(new.op);
            let (before, old) =
                trace.versions.iter().take(at.at()).filter(|(_, old)| old.key == new.key).last()?;
            let was_visible = self.merges.all.iter().any(|merge| {
                merge.version == before
                    && self.dc(merge.node) == self.dc(request.client)
                    && merge.at_ns <= request.start_ns
            });
            let is_blind = matches!(request.kind, OpKind::Put | OpKind::Delete)
                && trace.operation(old.op).client != request.client;
            (is_blind && !was_visible).then_some([before, at])
        })
    }

    /// Compares a counter's value with its increments, provided that they were all acknowledged.
    fn miscount(&self) -> Option<Ending<'_>> {
        let last = self
            .merges
            .running
            .iter()
            .find(|node| self.trace().is_in_group(**node, self.partition))
            .and_then(|node| self.merges.last(*node, self.key?))?;
        let writes = || self.writes().filter(|write| write.key == last.key);
        let is_counter =
            writes().all(|write| write.kind == OpKind::Increment && write.outcome == Outcome::Ok);
        let (count, increments) =
            (self.trace().texts.get(last.value?).parse().ok()?, writes().count() as u32);
        (is_counter && count != increments).then_some(Ending::Miscounted { count, increments })
    }

    pub(super) fn writes(&self) -> impl Iterator<Item = &Operation> {
        self.trace().operations.iter().filter(|operation| operation.kind.is_write())
    }

    pub(super) fn slowest_write_ns(&self) -> Option<u64> {
        self.writes().filter_map(|write| Some(write.done_ns()? - write.start_ns)).max()
    }

    /// The merges for the key that the picture shows.
    pub(super) fn shown(&self) -> impl Iterator<Item = &Merge> {
        self.merges.all.iter().filter(|merge| Some(merge.key) == self.key)
    }

    /// The periods in which a node was down. A period that outlasts the run ends at `u64::MAX`.
    pub(super) fn outages(&self, node: ActorAt) -> Vec<(u64, u64)> {
        let mut periods: Vec<(u64, u64)> = Vec::new();
        for event in self.trace().events.iter().filter(|event| event.actor == node) {
            match (event.what, periods.last_mut().filter(|(_, to_ns)| *to_ns == u64::MAX)) {
                (EventKind::Killed | EventKind::Crashed, None) => periods.push((event.at_ns, u64::MAX)),
                (EventKind::Restarted, Some((_, to_ns))) => *to_ns = event.at_ns,
                _ => {}
            }
        }
        periods
    }

    /// The versions that a node keeps side by side, in the order of their values. `None` unless it has several.
    pub(super) fn siblings(&self, merge: &Merge) -> Option<Vec<VersionAt>> {
        let mut siblings =
            (self.rule() == Conflict::Siblings && merge.kept.len() > 1).then(|| merge.kept.clone())?;
        siblings.order_by_key(|at| self.value(self.trace().versions.get(*at).value));
        Some(siblings)
    }

    /// The time of the event that the headline is about.
    pub(super) fn ending_ns(&self) -> Option<u64> {
        let written =
            |version: VersionAt| self.trace().operation(self.trace().versions.get(version).op).start_ns;
        match self.ending() {
            Ending::Lost(_, merge) | Ending::Merged(merge) => Some(merge.at_ns),
            Ending::Unanswered(request) | Ending::Refused(request) => Some(request.start_ns),
            Ending::TakenAway(version)
            | Ending::Stranded(version)
            | Ending::ClaimedTwice([_, version])
            | Ending::Replaced([_, version]) => Some(written(version)),
            Ending::Halted(node, version) => self
                .trace()
                .events
                .iter()
                .find(|event| (event.actor, event.what) == (node, EventKind::Halted(version)))
                .map(|event| event.at_ns),
            Ending::Miscounted { .. }
            | Ending::Diverged
            | Ending::AppliedTwice
            | Ending::Unsettled
            | Ending::NoConflict => self.shown().last().map(|merge| merge.at_ns),
        }
    }

    pub(super) fn dc(&self, actor: ActorAt) -> usize {
        self.dcs[actor.at()]
    }

    pub(super) fn dc_count(&self) -> usize {
        self.scenario.now().dcs().len()
    }

    pub(super) fn dc_unit(&self, dc: usize) -> Unit {
        Unit::Dc(self.scenario.now().dcs()[dc])
    }

    pub(super) fn dc_name(&self, dc: usize) -> String {
        self.scenario.now().name_of(self.dc_unit(dc))
    }

    /// The clients and nodes in a data centre.
    pub(super) fn actors(&self, dc: usize) -> impl Iterator<Item = ActorAt> {
        (0..self.dcs.len() as u16).map(ActorAt).filter(move |at| self.dc(*at) == dc)
    }

    pub(super) fn nodes(&self, dc: usize) -> impl Iterator<Item = ActorAt> {
        self.actors(dc).filter(|at| matches!(self.trace().actor(*at), Actor::Node(_)))
    }

    pub(super) fn leader(&self, dc: usize, at_ns: u64) -> ActorAt {
        let last = self.takeovers.iter().rfind(|(since_ns, node)| *since_ns <= at_ns && self.dc(*node) == dc);
        last.map_or(ActorAt(0), |(_, node)| *node)
    }

    /// The data centre that accepted a write.
    pub(super) fn origin(&self, version: VersionAt) -> usize {
        self.dc(self.trace().versions.get(version).dot.0)
    }

    /// The hue of a write, which is the hue of its client's data centre.
    pub(super) fn hue(&self, version: VersionAt) -> Paint {
        self.hue_of(self.trace().operation(self.trace().versions.get(version).op).client)
    }

    pub(super) fn hue_of(&self, actor: ActorAt) -> Paint {
        Paint::Hue([2, 3, 4, 5, 1, 6][self.dc(actor) % 6])
    }

    pub(super) fn writer(&self, version: VersionAt) -> String {
        self.trace().name(self.trace().operation(self.trace().versions.get(version).op).client)
    }

    /// Formats a value for use in a sentence.
    pub(super) fn value(&self, value: Option<TextAt>) -> String {
        let text = value.map_or("nothing", |value| self.trace().texts.get(value)).replace(',', ", ");
        if text.contains('|') && text.contains(',') {
            format!("({})", text.replace('|', ") or ("))
        } else {
            text.replace('|', " or ")
        }
    }

    /// A short name for a write: its value if that is one word, or else "Ann’s edit".
    pub(super) fn write(&self, version: VersionAt) -> String {
        match self.trace().versions.get(version).value.map(|value| self.trace().texts.get(value)) {
            Some(word)
                if word.starts_with(|c: char| c.is_ascii_uppercase()) && word != self.writer(version) =>
            {
                short_key(word)
            }
            Some(_) => format!("{}’s edit", self.writer(version)),
            None => format!("{}’s deletion", self.writer(version)),
        }
    }
}
