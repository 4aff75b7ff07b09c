//! Reads what the headline needs from a run, and returns it as types. None of them holds a cause: that takes a second run.

use super::{
    ending::{Ending, disturber},
    groups,
    story::{Candidacy, Outage, Story, Write, acknowledged_writes, operation, server},
};
use quorate_model::{
    protocol::consensus::{Algorithm, ReadMethod, Refusal, Role, ServerId, Servers},
    results::RaftGroup,
    trace::{Arrival, Ended, Message},
};

pub(super) struct Report {
    pub(super) news: News,
    /// Set if the simulation reached its limit of steps.
    pub(super) stopped_ns: Option<u64>,
    /// The number of terms, if leaders kept falling and the shortest timeout is no longer than a round trip.
    pub(super) hasty_terms: Option<u64>,
}

/// Servers and clients are given by name. A list of servers is one name, such as "S1 and S2".
pub(super) enum News {
    Breach,
    /// Some groups stopped, and others didn't. Both are given by their keys. `gap_ns` is the longest stop.
    Partly {
        stopped: String,
        unharmed: String,
        gap_ns: u64,
        is_over: bool,
    },
    /// The writes that each of Raft and its rival acknowledged, and how many of them the rival lost.
    Compared {
        writes: u32,
        acknowledged: [u32; 2],
        lost: u32,
    },
    StaleRead {
        server: Option<String>,
        reads: ReadMethod,
    },
    Repeated {
        client: String,
        request: String,
        has_sessions: bool,
    },
    NeverLed {
        terms: Option<u64>,
        obstacle: Obstacle,
        cut_short: Option<CutShort>,
    },
    StuckInJointConsensus,
    NoMajority {
        voters: u32,
        majority: u32,
        down: u32,
        sides: Vec<u32>,
        has_open_change: bool,
    },
    OnlyWitnessKnows(String),
    Leaderless {
        gap_ns: u64,
        old: String,
        state: Stalemate,
    },
    Refused {
        candidate: String,
        votes: u32,
        voters: u32,
        winner: Option<String>,
    },
    Stranded {
        leader: String,
        writes: u32,
        was_cut_off: bool,
        still_has_them: bool,
    },
    /// A write reached a majority, but was never committed.
    Overwritten {
        request: String,
        holders: u32,
        voters: u32,
    },
    Disturbed {
        leader: String,
        by: String,
        outsider: Outsider,
        gap_ns: u64,
    },
    HeldBack(String),
    Changed {
        change: Change,
        voters: u32,
        majority: u32,
        steps: u32,
    },
    HandedOver {
        new: String,
        took_ns: u64,
    },
    CaughtUp(String),
    /// An election ended the term of a leader that was running, and reached a majority.
    Deposed {
        leader: String,
        gap_ns: u64,
        is_beat_too_slow: bool,
    },
    Recovered {
        old: String,
        fault: Fault,
        gap_ns: u64,
        sequel: Sequel,
    },
    Duel {
        winner: String,
        terms: u64,
        won_ns: u64,
    },
    Elected(Election),
}

/// The common pattern of the failed elections in a run that never had a leader.
#[derive(Clone, Copy)]
pub(super) enum Obstacle {
    NoMajority,
    NothingArrived,
    LateVotes,
    /// With equal timeouts.
    AlwaysSplit,
    Split,
    TooFewVotes,
    TooSoon,
}

/// The run ended before a leader could be expected.
#[derive(Clone, Copy)]
pub(super) struct CutShort {
    pub(super) is_in_election: bool,
}

pub(super) enum Stalemate {
    /// With the server whose term deposed the old leader, if one did.
    CutShort(CutShort, Option<String>),
    /// The old leader has no majority, but still has followers.
    Followed,
    Failed {
        tries: u32,
        has_split_votes: bool,
    },
}

/// The position of a server that deposed a healthy leader.
#[derive(Clone, Copy)]
pub(super) enum Outsider {
    Removed,
    Back,
    CutOff,
}

pub(super) enum Change {
    HalfDone,
    Replaced { joined: String, left: String },
    Joined(String),
    Left(String),
    Learners,
    SameVoters,
}

#[derive(Clone, Copy)]
pub(super) enum Fault {
    Paused,
    Crashed,
    LostMajority,
}

pub(super) enum Sequel {
    WentOn,
    /// The lease outlasted every election timeout.
    AfterLongLease(String),
    /// The lease outlasted the shortest election timeout.
    AfterLease(String),
    Elected(String),
}

pub(super) struct Election {
    pub(super) winner: String,
    pub(super) votes: u32,
    pub(super) voters: u32,
    pub(super) majority: u32,
    pub(super) asked_first: bool,
    /// The voters that the winner can't reach at the end, and their number.
    pub(super) away: Option<(String, u32)>,
    pub(super) committed: u32,
    /// True if nobody has asked for votes since.
    pub(super) is_calm: bool,
}

impl Report {
    pub(super) fn of(story: &Story) -> Self {
        let news = match (&story.run.breach, &story.rival) {
            (Some(_), _) => News::Breach,
            (None, Some(rival)) if story.stale_reads.is_empty() => News::Compared {
                writes: story.trace().operations.iter().filter(|op| op.kind.is_write()).count() as u32,
                acknowledged: [story.trace(), rival.simulation.trace()].map(acknowledged_writes),
                lost: rival.lost.len() as u32,
            },
            (None, _) => partly(story).unwrap_or_else(|| news(story)),
        };
        let stopped_ns = (story.trace().ended == Ended::Steps).then_some(story.end_ns());
        Report { news, stopped_ns, hasty_terms: hasty_terms(story) }
    }
}

fn partly(story: &Story) -> Option<News> {
    let (stopped, unharmed): (Vec<_>, Vec<_>) =
        groups::all(story).into_iter().partition(|group| groups::stopped_ns(story, group) > 0);
    let gap_ns = stopped.iter().map(|group| groups::stopped_ns(story, group)).max()?;
    let is_led = |group: &RaftGroup| group.leader(story.end_ns()).is_some();
    let is_over = stopped.iter().all(is_led);
    (story.stale_reads.is_empty() && !unharmed.is_empty() && unharmed.iter().all(is_led)).then(|| {
        News::Partly {
            stopped: groups::keys(story, stopped.iter().filter(|group| is_over || !is_led(group))),
            unharmed: groups::keys(story, unharmed.iter()),
            gap_ns,
            is_over,
        }
    })
}

fn hasty_terms(story: &Story) -> Option<u64> {
    let delay_ns = |message: &Message| match message.arrival {
        Arrival::At(ns) => Some(ns - message.sent_ns),
        _ => None,
    };
    let delays_ns: Vec<u64> = story.trace().messages.iter().filter_map(delay_ns).collect();
    let round_trip_ns = (2 * delays_ns.iter().sum::<u64>()).checked_div(delays_ns.len() as u64)?;
    let is_hasty = story.rules().timeout_ns[0] <= round_trip_ns;
    let terms =
        story.elections().map(|one| one.term).max().map(|term| story.rounds(term)).filter(|terms| *terms > 5);
    terms.filter(|_| is_hasty && story.winners().count() > 1 && story.stale_reads.is_empty())
}

fn news(story: &Story) -> News {
    let (trace, name) = (story.trace(), |id| story.name(id));
    match Ending::of(story) {
        Ending::StaleRead(op) => News::StaleRead {
            server: trace.operation(op).answered_by.and_then(|actor| server(trace, actor)).map(name),
            reads: match trace.operation(op).answered_by.and_then(|actor| server(trace, actor)) {
                // A single request can ask for a stale read. A lease only fails a leader whose clock is wrong.
                Some(id)
                    if story.run.algorithm == Algorithm::Paxos
                        && !(story.has_drift() && story.winners().any(|one| one.server == id)) =>
                {
                    ReadMethod::Stale
                }
                _ => story.rules().reads,
            },
        },
        Ending::Repeated(write) => News::Repeated {
            client: trace.name(trace.operation(write.op).client),
            request: operation(trace, write.op),
            has_sessions: story.scenario.modes()[0].leader.is_idempotent,
        },
        Ending::NeverLed => never_led(story),
        Ending::NoMajority => no_majority(story),
        Ending::Leaderless(outage) => leaderless(story, outage),
        Ending::Refused(one) => News::Refused {
            candidate: name(one.server),
            votes: one.votes.len(),
            voters: story.voters(one).len(),
            winner: story.winners().find(|next| next.won_ns >= Some(one.at_ns)).map(|next| name(next.server)),
        },
        Ending::Stranded(write) => stranded(story, write),
        Ending::Disturbed(outage, by) => disturbed(story, outage, by),
        Ending::HeldBack(one) => News::HeldBack(name(one.server)),
        Ending::Changed => changed(story),
        Ending::HandedOver(one) => {
            News::HandedOver { new: name(one.server), took_ns: one.won_ns.unwrap_or(one.at_ns) - one.at_ns }
        }
        Ending::CaughtUp(id) => News::CaughtUp(name(id)),
        Ending::Recovered(outage) => recovered(story, outage),
        Ending::Duel(one) => News::Duel {
            winner: name(one.server),
            terms: story.rounds(one.term),
            won_ns: one.won_ns.unwrap_or(0),
        },
        Ending::Elected(one) => News::Elected(elected(story, one)),
    }
}

fn never_led(story: &Story) -> News {
    let [shortest_ns, longest_ns] = story.rules().timeout_ns;
    let (terms, messages) =
        (story.elections().map(|one| one.term).max().map(|term| story.rounds(term)), &story.trace().messages);
    let has_split_votes =
        story.elections().flat_map(|one| &one.refusals).any(|(.., why)| *why == Refusal::AlreadyVoted);
    let had_enough = |one: &&Candidacy| story.membership(one.server, one.at_ns).is_majority(one.votes);
    let is_lost = |message: &Message| matches!(message.arrival, Arrival::Lost(..));
    let obstacle = match () {
        () if !story.run.servers().iter().any(|id| story.reaches_majority(id, story.end_ns())) => {
            Obstacle::NoMajority
        }
        () if !messages.is_empty() && messages.iter().all(is_lost) => Obstacle::NothingArrived,
        () if story.elections().filter(had_enough).count() > 1 => Obstacle::LateVotes,
        () if has_split_votes && shortest_ns == longest_ns => Obstacle::AlwaysSplit,
        () if has_split_votes => Obstacle::Split,
        () if terms > Some(3) => Obstacle::TooFewVotes,
        () => Obstacle::TooSoon,
    };
    // With random timeouts, a few failed elections are only bad luck.
    let is_cut_short = !matches!(obstacle, Obstacle::NoMajority | Obstacle::NothingArrived)
        && shortest_ns < longest_ns
        && terms.is_some_and(|count| count <= 5);
    News::NeverLed { terms, obstacle, cut_short: is_cut_short.then(|| cut_short(story)) }
}

fn cut_short(story: &Story) -> CutShort {
    let role = |id| story.run.state(id, story.end_ns()).role;
    let is_asking = |id| matches!(role(id), Some(Role::Candidate | Role::PreCandidate));
    CutShort { is_in_election: story.running(story.end_ns()).iter().any(is_asking) }
}

fn no_majority(story: &Story) -> News {
    let end_ns = story.end_ns();
    let newest =
        story.run.servers().iter().max_by_key(|id| story.run.state(*id, end_ns).log.last()).unwrap_or(0);
    let (index, membership) = story.run.state(newest, end_ns).log.membership_at(u64::MAX);
    if membership.is_joint() {
        return News::StuckInJointConsensus;
    }
    let voters = membership.voters;
    let up = voters.except(voters.except(story.running(end_ns)));
    let side = |id| up.except(up.except(story.side(id, end_ns)));
    let sides = up.iter().filter(|id| side(*id).iter().next() == Some(*id)).map(side).map(Servers::len);
    News::NoMajority {
        voters: voters.len(),
        majority: voters.majority(),
        down: voters.len() - up.len(),
        sides: sides.collect(),
        has_open_change: index > story.run.committed.len() as u64,
    }
}

fn leaderless(story: &Story, outage: &Outage) -> News {
    let (end_ns, rules) = (story.end_ns(), story.rules());
    let calm_ns = story.last_fault_ns().max(outage.from_ns);
    let tries = || story.candidacies.iter().filter(|one| one.at_ns > calm_ns);
    let refusers = |reason| {
        let refusals = tries().rev().flat_map(|one| &one.refusals);
        refusals.filter(move |(.., why)| *why == reason).map(|(_, voter, _)| *voter)
    };
    let last = story.run.committed.last();
    let has_all = |id| last.is_none_or(|(_, entry)| story.run.state(id, end_ns).log.last() >= entry.position);
    if !story.running(end_ns).except(story.witnesses()).iter().any(has_all)
        && let Some(witness) = refusers(Refusal::LogBehind).find(|voter| story.witnesses().has(*voter))
    {
        return News::OnlyWitnessKnows(story.name(witness));
    }
    let still_leads = story.running(end_ns).has(outage.leader) && story.leader(end_ns) == Some(outage.leader);
    let has_followers = story.side(outage.leader, end_ns).len() > 1;
    let has_split_votes = refusers(Refusal::AlreadyVoted).count() > 1;
    let state = if end_ns - calm_ns < rules.loyalty_ns() + 2 * rules.timeout_ns[1] {
        Stalemate::CutShort(cut_short(story), disturber(story, outage).map(|by| story.name(by)))
    } else if still_leads && !rules.checks_quorum && (has_followers || !has_split_votes) {
        Stalemate::Followed
    } else {
        Stalemate::Failed { tries: tries().count() as u32, has_split_votes }
    };
    News::Leaderless { gap_ns: end_ns - outage.from_ns, old: story.name(outage.leader), state }
}

fn disturbed(story: &Story, outage: &Outage, by: ServerId) -> News {
    let outsider = if !story.membership(outage.leader, outage.from_ns).all().has(by) {
        Outsider::Removed
    } else if story.side(outage.leader, outage.from_ns).has(by) {
        Outsider::Back
    } else {
        Outsider::CutOff
    };
    let gap_ns = outage.end.map_or(0, |(to_ns, _)| to_ns - outage.from_ns);
    News::Disturbed { leader: story.name(outage.leader), by: story.name(by), outsider, gap_ns }
}

fn stranded(story: &Story, write: &Write) -> News {
    if story.was_overwritten_on_a_majority(write) {
        return News::Overwritten {
            request: operation(story.trace(), write.op),
            holders: story.holders(write).len(),
            voters: story.membership(write.server, write.at_ns).all_voters().len(),
        };
    }
    let writes = story.writes.iter().filter(|other| other.server == write.server && story.is_stranded(other));
    News::Stranded {
        leader: story.name(write.server),
        writes: writes.count() as u32,
        was_cut_off: !story.reaches_majority(write.server, write.at_ns),
        still_has_them: story.run.state(write.server, story.end_ns()).log.has(write.position),
    }
}

fn changed(story: &Story) -> News {
    let before = story.scenario.first_membership();
    let after = story.changes().next_back().map_or(before, |(_, membership)| membership);
    let [joined, left] = [after.voters.except(before.voters), before.voters.except(after.all_voters())]
        .map(|servers| (!servers.is_empty()).then(|| story.names(servers)));
    let change = match (joined, left) {
        _ if after.is_joint() => Change::HalfDone,
        (Some(joined), Some(left)) => Change::Replaced { joined, left },
        (Some(joined), None) => Change::Joined(joined),
        (None, Some(left)) => Change::Left(left),
        (None, None) if after.all() != after.voters => Change::Learners,
        (None, None) => Change::SameVoters,
    };
    let (voters, majority) = (after.voters.len(), after.voters.majority());
    News::Changed { change, voters, majority, steps: story.changes().count() as u32 }
}

fn recovered(story: &Story, outage: &Outage) -> News {
    let Outage { from_ns, leader, term, end } = *outage;
    let ((to_ns, new), rules) = (end.unwrap_or((from_ns, leader)), story.rules());
    let (old, gap_ns) = (story.name(leader), to_ns - from_ns);
    let fault = match () {
        () if story.is_paused(leader, from_ns) => Fault::Paused,
        () if !story.running(from_ns).has(leader) => Fault::Crashed,
        () if !story.reaches_majority(leader, from_ns) => Fault::LostMajority,
        () => {
            let is_beat_too_slow = story.scenario.raft_heartbeat_ns() >= rules.timeout_ns[0];
            return News::Deposed { leader: old, gap_ns, is_beat_too_slow };
        }
    };
    // Without a majority, nobody could have been elected anyway.
    let free_ns = to_ns.min(from_ns + rules.loyalty_ns());
    let could_elect = story.running(free_ns).iter().any(|id| story.reaches_majority(id, free_ns));
    let outlasts = |timeout_ns| could_elect && rules.loyalty_ns() > timeout_ns;
    let sequel = match story.name(new) {
        _ if (new, story.run.state(new, to_ns).term) == (leader, term) => Sequel::WentOn,
        new if outlasts(rules.timeout_ns[1]) => Sequel::AfterLongLease(new),
        new if outlasts(rules.timeout_ns[0]) => Sequel::AfterLease(new),
        new => Sequel::Elected(new),
    };
    News::Recovered { old, fault, gap_ns, sequel }
}

fn elected(story: &Story, one: &Candidacy) -> Election {
    let voters = story.voters(one);
    let away = voters.except(story.side(one.server, story.end_ns()));
    Election {
        winner: story.name(one.server),
        votes: one.votes.len(),
        voters: voters.len(),
        majority: voters.majority(),
        asked_first: story.run.algorithm != Algorithm::Zab
            && story.elections().next().is_some_and(|first| first.server == one.server),
        away: (!away.is_empty()).then(|| (story.names(away), away.len())),
        committed: story.writes.iter().filter(|write| write.committed_ns.is_some()).count() as u32,
        is_calm: story.candidacies.iter().all(|other| Some(other.at_ns) <= one.won_ns),
    }
}
