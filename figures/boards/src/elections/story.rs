//! The facts about a Raft run that the picture and the texts are built from.

use super::{ballots, dialect, notes};
use crate::{
    text::short_key,
    timeline::{Overlay, text::is_client_request},
    view::Results,
};
use core::ops::Range;
use quorate_model::results::overturned;
pub(super) use quorate_model::results::{Candidacy, RaftOutage as Outage};
use quorate_model::{
    consistency::{self, Guarantee, Verdict, history::History},
    metrics::Spans,
    protocol::consensus::{
        Algorithm, Campaign, Membership, Payload, Position, Role, Rules, ServerId, Servers,
    },
    results::{RaftRun, Simulation},
    scenario::{Edit, Scenario},
    trace::{Actor, ActorAt, EventKind, MessageAt, OpAt, OpKind, Outcome, Trace},
    util::{NodeId, distinct},
};

pub struct Story {
    pub(crate) scenario: Scenario,
    pub run: RaftRun,
    pub(crate) candidacies: Vec<Candidacy>,
    pub writes: Vec<Write>,
    /// The periods after the first election in which no leader could commit.
    pub(super) outages: Vec<Outage>,
    /// When servers were paused, and when they ran again.
    pauses: Vec<(ServerId, Range<u64>)>,
    /// The verdicts on what clients saw.
    pub(super) verdicts: Vec<Verdict>,
    pub(super) stale_reads: Vec<OpAt>,
    pub(super) rival: Option<Rival>,
    pub(super) spans: Spans,
    pub(super) overlay: Overlay,
    /// The messages that the diagram has, in order.
    pub(super) shown_messages: Vec<MessageAt>,
}

/// A write that a leader appended to its log. Each retry is a separate `Write`.
pub struct Write {
    pub(crate) op: OpAt,
    pub(super) server: ServerId,
    pub at_ns: u64,
    pub(super) position: Position,
    pub committed_ns: Option<u64>,
}

/// A run of the same script with semi-synchronous replication, for comparison with Raft.
pub(super) struct Rival {
    pub(super) simulation: Simulation,
    pub(super) spans: Spans,
    /// The acknowledged writes that it lost.
    pub(super) lost: Vec<OpAt>,
}

impl Story {
    pub(super) fn new(scenario: &Scenario) -> Result<Self, String> {
        let mut run = RaftRun::new(scenario, None)?;
        run.forget_other_groups();
        let of_clients = |run: &RaftRun| consistency::of_history(&History::of_trace(&run.trace));
        let judge = |corrected: &Scenario| Some(of_clients(&RaftRun::new(corrected, None).ok()?));
        let verdicts = overturned(of_clients(&run), (scenario, 0), &judge);
        let is_violated =
            verdicts.iter().any(|it| it.rule == Guarantee::Linearizable && it.violation().is_some());
        let stale = consistency::stale_reads(&run.trace).into_iter().map(|(read, _)| read);
        let stale_reads = stale.filter(|_| is_violated).collect();
        let (candidacies, writes) = (run.candidacies(), writes(&run));
        let story = Story {
            scenario: scenario.clone(),
            pauses: pauses(&run),
            outages: run.outages(),
            spans: Spans::of_raft(&run.trace),
            overlay: Overlay::default(),
            shown_messages: Vec::new(),
            run,
            candidacies,
            writes,
            verdicts,
            stale_reads,
            rival: None,
        };
        let rival = scenario.raft().has_rival.then(|| story.run_rival()).transpose()?;
        Ok(Story {
            rival,
            overlay: notes::overlay(&story),
            shown_messages: ballots::messages(&story),
            ..story
        })
    }

    pub fn of(results: &Results) -> Option<&Story> {
        results.get::<Result<Story, String>>()?.as_ref().ok()
    }

    /// Runs the script with semi-synchronous replication, starting with Raft's first leader. The monitor's timeout equals the
    /// shortest Raft election timeout.
    fn run_rival(&self) -> Result<Rival, String> {
        let first = self.winners().next().map_or(0, |winner| winner.server);
        let heartbeat_ns = self.scenario.raft_heartbeat_ns();
        let edits = [
            Edit::set("repl", "leader"),
            Edit::set("model", 2),
            Edit::set("ack", "semi.1"),
            Edit::set("first", self.node(first)),
            Edit::set("beat", format!("{heartbeat_ns}ns")),
            Edit::set("answer", format!("{heartbeat_ns}ns")),
            // Raft's clients keep looking for a leader, so let these clients retry too.
            Edit::set("retry", format!("{}.{heartbeat_ns}ns", self.scenario.experiment().retries().max(5))),
            Edit::set("detect", format!("timeout.{}ns", self.rules().timeout_ns[0])),
        ];
        let simulation = Simulation::with_one_leader(&self.scenario.edited_together(&edits)?)?;
        let lost = consistency::lost(simulation.trace()).iter().map(|lost| lost.op).collect();
        Ok(Rival { spans: Spans::new(simulation.trace()), simulation, lost })
    }

    /// The time of the last scripted event that is not a request, or 0.
    pub(super) fn last_fault_ns(&self) -> u64 {
        let script = self.scenario.experiment().script().iter();
        let faults = script.filter(|line| !is_client_request(&line.verb) && line.at_ns <= self.end_ns());
        faults.map(|line| line.at_ns).max().unwrap_or(0)
    }

    pub(super) fn has_drift(&self) -> bool {
        self.scenario.setting("drift") != "none"
    }

    pub(super) fn rules(&self) -> Rules {
        self.scenario.consensus_rules()
    }

    /// Translates a text about Raft.
    pub(super) fn say(&self, text: &str) -> String {
        dialect::say(self.run.algorithm, text)
    }

    /// The number of elections up to this term. Only Raft counts its terms one by one.
    pub fn rounds(&self, term: u64) -> u64 {
        match self.run.algorithm {
            Algorithm::Raft => term,
            Algorithm::Paxos | Algorithm::Zab => {
                distinct(self.elections().map(|one| one.term).filter(|own| *own <= term)).len() as u64
            }
        }
    }

    pub const fn trace(&self) -> &Trace {
        &self.run.trace
    }

    pub(super) const fn end_ns(&self) -> u64 {
        self.run.trace.end_ns
    }

    pub(super) fn node(&self, id: ServerId) -> NodeId {
        self.scenario.now().nodes()[id].id
    }

    pub fn name(&self, id: ServerId) -> String {
        self.scenario.now().name(self.node(id))
    }

    /// "S1", "S1 and S2", or "5 servers".
    pub(super) fn names(&self, servers: Servers) -> String {
        match servers.len() {
            0 => "no server".into(),
            1..=4 => crate::text::list(&servers.iter().map(|id| self.name(id)).collect::<Vec<_>>()),
            count => format!("{count} servers"),
        }
    }

    pub(super) fn witnesses(&self) -> Servers {
        self.scenario.raft_servers(&self.scenario.raft().witnesses)
    }

    pub(super) fn membership(&self, id: ServerId, at_ns: u64) -> Membership {
        self.run.state(id, at_ns).log.membership()
    }

    pub(super) fn voters(&self, one: &Candidacy) -> Servers {
        self.membership(one.server, one.at_ns).all_voters()
    }

    /// The candidacies that began at this time or later, in order.
    pub(super) fn candidacies_from(&self, from_ns: u64) -> impl Iterator<Item = &Candidacy> {
        self.candidacies[self.candidacies.partition_point(|one| one.at_ns < from_ns)..].iter()
    }

    /// The real elections, without pre-votes.
    pub fn elections(&self) -> impl DoubleEndedIterator<Item = &Candidacy> {
        self.candidacies.iter().filter(|candidacy| candidacy.campaign != Campaign::PreVote)
    }

    pub fn winners(&self) -> impl DoubleEndedIterator<Item = &Candidacy> {
        self.elections().filter(|candidacy| candidacy.won_ns.is_some())
    }

    /// The running leader with the highest term.
    pub(super) fn leader(&self, at_ns: u64) -> Option<ServerId> {
        let leaders =
            self.run.servers().iter().filter(|id| self.run.state(*id, at_ns).role == Some(Role::Leader));
        leaders.max_by_key(|id| self.run.state(*id, at_ns).term)
    }

    pub(super) fn is_paused(&self, id: ServerId, at_ns: u64) -> bool {
        self.pauses.iter().any(|(paused, pause)| *paused == id && pause.contains(&at_ns))
    }

    pub(super) fn running(&self, at_ns: u64) -> Servers {
        let is_running =
            |id: &ServerId| self.run.state(*id, at_ns).role.is_some() && !self.is_paused(*id, at_ns);
        self.run.servers().iter().filter(is_running).collect()
    }

    /// The running servers on this server's side of any network splits.
    pub(super) fn side(&self, id: ServerId, at_ns: u64) -> Servers {
        let splits =
            || self.trace().splits.iter().filter(|split| (split.from_ns..split.to_ns).contains(&at_ns));
        let is_apart =
            |other| splits().any(|split| split.separates(self.run.actor(id), self.run.actor(other)));
        self.running(at_ns).iter().filter(|other| !is_apart(*other)).collect()
    }

    pub(super) fn reaches_majority(&self, id: ServerId, at_ns: u64) -> bool {
        self.membership(id, at_ns).is_majority(self.side(id, at_ns))
    }

    /// The leader that could commit now: it reaches a majority, and none of that majority has moved on to a later term.
    pub(super) fn working_leader(&self, at_ns: u64) -> Option<ServerId> {
        let term = |id| self.run.state(id, at_ns).term;
        self.running(at_ns).iter().filter(|id| self.run.state(*id, at_ns).role == Some(Role::Leader)).find(
            |&leader| {
                let followers = self.side(leader, at_ns).iter().filter(|id| term(*id) <= term(leader));
                self.membership(leader, at_ns).is_majority(followers.collect())
            },
        )
    }

    /// True if a write wasn't committed, and not merely because the run ended too soon.
    pub(super) fn is_stranded(&self, write: &Write) -> bool {
        let is_replaced = self.run.committed.len() as u64 >= write.position.index;
        let is_cut_off = !self.reaches_majority(write.server, write.at_ns)
            && self.working_leader(self.end_ns()) != Some(write.server);
        write.committed_ns.is_none() && (is_replaced || is_cut_off)
    }

    /// True if a majority had the write, and another entry was committed in its place.
    pub(super) fn was_overwritten_on_a_majority(&self, write: &Write) -> bool {
        write.committed_ns.is_none()
            && self.run.committed.len() as u64 >= write.position.index
            && self.membership(write.server, write.at_ns).is_majority(self.holders(write))
    }

    /// The voters that had the write in their log at any point.
    pub(super) fn holders(&self, write: &Write) -> Servers {
        let had_it =
            |id: &ServerId| self.run.history(*id).iter().any(|(_, state)| state.log.has(write.position));
        self.membership(write.server, write.at_ns).all_voters().iter().filter(had_it).collect()
    }

    /// The committed memberships, each with the time of its commit.
    pub(super) fn changes(&self) -> impl DoubleEndedIterator<Item = (u64, Membership)> {
        self.run.committed.iter().filter_map(|(at_ns, entry)| match entry.payload {
            Payload::Membership(membership) => Some((*at_ns, membership)),
            _ => None,
        })
    }

    /// The times at which servers crashed or were paused.
    pub(super) fn stops(&self) -> impl DoubleEndedIterator<Item = (u64, ServerId)> {
        let is_stop = |what| matches!(what, EventKind::Killed | EventKind::Crashed | EventKind::Paused);
        let events = self.trace().events.iter().filter(move |event| is_stop(event.what));
        events.filter_map(|event| Some((event.at_ns, server(self.trace(), event.actor)?)))
    }

    /// The earlier instant at which the logs are shown, and a title for it. By default, it is just before the first repair.
    pub(super) fn earlier(&self) -> Option<(u64, &'static str)> {
        if let Some(at_ns) = self.scenario.raft().earlier_ns {
            return Some((at_ns.min(self.end_ns()), "Earlier logs"));
        }
        let heal = self.trace().splits.iter().map(|split| split.to_ns).find(|to_ns| *to_ns <= self.end_ns());
        let is_back = |what| matches!(what, EventKind::Restarted | EventKind::Resumed);
        let back = self.trace().events.iter().find(|event| is_back(event.what));
        let candidates = [
            (heal, "Logs just before the network heals"),
            (back.map(|event| event.at_ns), "Logs just before a server returns"),
            (
                self.stops().map(|(at_ns, _)| at_ns).find(|at_ns| *at_ns > 0),
                "Logs just before a server stops",
            ),
        ];
        candidates.into_iter().find_map(|(at_ns, title)| Some((at_ns?.saturating_sub(1_000_000), title)))
    }
}

/// The position of an actor among the servers. `None` for clients and the monitor.
pub(super) fn server(trace: &Trace, actor: ActorAt) -> Option<ServerId> {
    #[cfg(test)]
    super::tests::LOOKUPS.set(super::tests::LOOKUPS.get() + 1);
    let is_node = |actor: &&Actor| matches!(actor, Actor::Node(_));
    trace.actors.iter().filter(is_node).position(|node| *node == trace.actor(actor))
}

/// An operation in a few characters: "x=1", "x+1" or "read x".
pub(super) fn operation(trace: &Trace, op: OpAt) -> String {
    let operation = trace.operation(op);
    let key = short_key(trace.texts.get(operation.key));
    match (operation.kind, operation.value) {
        (OpKind::Get, _) => format!("read {key}"),
        (OpKind::Increment, _) => format!("{key}+1"),
        (_, Some(value)) => format!("{key}={}", short_key(trace.texts.get(value))),
        (_, None) => format!("delete {key}"),
    }
}

pub(super) fn acknowledged_writes(trace: &Trace) -> u32 {
    trace.operations.iter().filter(|op| op.kind.is_write() && op.outcome == Outcome::Ok).count() as u32
}

fn pauses(run: &RaftRun) -> Vec<(ServerId, Range<u64>)> {
    let events = &run.trace.events;
    let pause = |(at, event): (usize, &quorate_model::trace::Event)| {
        let own = events[at..].iter().filter(|other| other.actor == event.actor);
        let mut ends = own.filter(|other| {
            matches!(other.what, EventKind::Resumed | EventKind::Killed | EventKind::Crashed)
        });
        Some((server(&run.trace, event.actor)?, event.at_ns..ends.next().map_or(u64::MAX, |end| end.at_ns)))
    };
    events.iter().enumerate().filter(|(_, event)| event.what == EventKind::Paused).filter_map(pause).collect()
}

fn writes(run: &RaftRun) -> Vec<Write> {
    let write = |event: &quorate_model::trace::Event| {
        let EventKind::Accepted { position: index, epoch: term, op, .. } = event.what else { return None };
        let position = Position { term, index };
        let committed = run.committed.get(index as usize - 1).filter(|(_, entry)| entry.position == position);
        let (server, committed_ns) = (server(&run.trace, event.actor)?, committed.map(|(at_ns, _)| *at_ns));
        Some(Write { op, server, at_ns: event.at_ns, position, committed_ns })
    };
    run.trace.events.iter().filter_map(write).collect()
}
