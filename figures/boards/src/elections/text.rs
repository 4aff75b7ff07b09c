//! The headline, and the questions that the picture raises.

use super::{
    ballots,
    ending::{Ending, disturber},
    story::{Candidacy, Outage, Rival, Story, Write, acknowledged_writes, operation, server},
};
use crate::{
    text::{duration, several},
    view::Headline,
};
use quorate_model::{
    protocol::raft::{Campaign, ChangeMethod, ReadMethod, Refusal, Role, ServerId, Servers},
    trace::{Arrival, Ended, Message, OpAt},
    util::OrderBy,
};

/// A question, used as a title, and its answer.
pub(super) type Answer = (String, String);

pub(super) fn headline(story: &Story) -> Headline {
    let (title, second) = match (&story.run.breach, &story.rival) {
        (Some(_), _) => (
            "Raft broke one of its own rules.".into(),
            "That is a bug in Quorate. Please report this link.".into(),
        ),
        (None, Some(rival)) if story.stale_reads.is_empty() => comparison(story, rival),
        (None, _) => of_ending(story),
    };
    match story.trace().ended {
        Ended::Until => Headline::new(title, hasty_timeouts(story).unwrap_or(second)),
        Ended::Steps => Headline::new(
            title,
            format!(
                "The simulation stopped at {}: there were too many messages.",
                duration::nearest_ms(story.end_ns())
            ),
        ),
    }
}

/// Names the cause of a run in which leaders keep falling: timeouts that are no longer than a round trip.
fn hasty_timeouts(story: &Story) -> Option<String> {
    let delay_ns = |message: &Message| match message.arrival {
        Arrival::At(ns) => Some(ns - message.sent_ns),
        _ => None,
    };
    let delays_ns: Vec<u64> = story.trace().messages.iter().filter_map(delay_ns).collect();
    let round_trip_ns = (2 * delays_ns.iter().sum::<u64>()).checked_div(delays_ns.len() as u64)?;
    let terms = story.elections().map(|one| one.term).max().filter(|terms| *terms > 5)?;
    (story.winners().count() > 1 && story.stale_reads.is_empty() && story.scenario.raft().rules.timeout_ns[0] <= round_trip_ns)
        .then(|| format!("The timeouts are about as short as a round trip, so servers kept starting elections: {terms} terms in all."))
}

fn comparison(story: &Story, rival: &Rival) -> (String, String) {
    let [ours, theirs] = [story.trace(), rival.simulation.trace()].map(acknowledged_writes);
    let title = match rival.lost.len() as u32 {
        0 => "Neither Raft nor semi-synchronous replication lost an acknowledged write.".into(),
        lost => format!(
            "Semi-synchronous replication lost {}. Raft lost none.",
            several(lost, "acknowledged write", "acknowledged writes")
        ),
    };
    let all = story.trace().operations.iter().filter(|op| op.kind.is_write()).count() as u32;
    (
        title,
        format!(
            "Of {}, Raft said “ok” to {ours}. Semi-synchronous replication said “ok” to {theirs}.",
            several(all, "write", "writes")
        ),
    )
}

fn of_ending(story: &Story) -> (String, String) {
    let name = |id| story.name(id);
    match Ending::of(story) {
        Ending::StaleRead(op) => stale_read(story, op),
        Ending::Repeated(write) => repeated(story, write),
        Ending::NeverLed => never_led(story),
        Ending::NoMajority => no_majority(story),
        Ending::Leaderless(outage) => leaderless(story, outage),
        Ending::Refused(one) => (
            format!(
                "{} asked first, but it lacked entries and got only {} of {} votes.",
                name(one.server),
                one.votes.len(),
                voters(story, one).len()
            ),
            successor(story, one.at_ns).map_or_else(String::new, |next| {
                format!("{} won instead. Nothing committed was lost.", name(next.server))
            }),
        ),
        Ending::Stranded(write) => stranded(story, write),
        Ending::Disturbed(outage, by) => disturbed(story, outage, by),
        Ending::HeldBack(one) => (
            format!("{} asked whether it could win, and so disturbed nobody.", name(one.server)),
            "It got no majority in its pre-votes, so its term stayed the same.".into(),
        ),
        Ending::Changed => changed(story),
        Ending::HandedOver(one) => (
            format!("{} took over without waiting for a timeout.", name(one.server)),
            format!(
                "The old leader told it to start an election, which took {}.",
                duration::nearest_ms(one.won_ns.unwrap_or(one.at_ns) - one.at_ns)
            ),
        ),
        Ending::CaughtUp(id) => (
            format!("{} was too far behind for the log, so it got a snapshot.", name(id)),
            "The leader had already replaced the missing entries with a copy of its data.".into(),
        ),
        Ending::Recovered(outage) => recovered(story, outage),
        Ending::Duel(one) => (
            format!("It took {} elections until {} had a majority.", one.term, name(one.server)),
            format!(
                "Until then nobody won, so the cluster was without a leader for {}.",
                duration::nearest_ms(one.won_ns.unwrap_or(0))
            ),
        ),
        Ending::Elected(one) => elected(story, one),
    }
}

fn voters(story: &Story, one: &Candidacy) -> Servers {
    story.membership(one.server, one.at_ns).all_voters()
}

fn successor(story: &Story, after_ns: u64) -> Option<&Candidacy> {
    story.winners().find(|one| one.won_ns >= Some(after_ns))
}

fn stale_read(story: &Story, op: OpAt) -> (String, String) {
    let reader = story.trace().operation(op).answered_by.and_then(|actor| server(story.trace(), actor));
    let name = reader.map_or_else(|| "A server".into(), |id| story.name(id));
    let second = match story.scenario.raft().rules.reads {
        ReadMethod::Lease => {
            "The clocks ran at very different speeds, so its lease still seemed valid after a new leader had taken over."
        }
        ReadMethod::Leader => {
            "It believed that it still led, and didn’t check. A new leader had already committed a newer value."
        }
        ReadMethod::Stale | ReadMethod::Index => {
            "It answered from its own data, which lacked the latest write."
        }
    };
    (format!("{name} answered a read with an old value."), second.into())
}

fn repeated(story: &Story, write: &Write) -> (String, String) {
    let trace = story.trace();
    let retry =
        format!("{} retried “{}”", trace.name(trace.operation(write.op).client), operation(trace, write.op));
    if story.scenario.modes()[0].leader.is_idempotent {
        let second =
            "The retry was committed too. But the servers knew it from the client’s session, and skipped it.";
        (format!("{retry}, but it took effect only once."), second.into())
    } else {
        let second =
            "The client had no answer, so it sent the write again. Without sessions, Raft can’t tell.";
        (format!("{retry}, and it took effect more than once."), second.into())
    }
}

fn never_led(story: &Story) -> (String, String) {
    let [shortest_ns, longest_ns] = story.scenario.raft().rules.timeout_ns;
    let terms = story.elections().map(|one| one.term).max();
    let title = match terms {
        Some(count) => {
            format!("After {}, there was still no leader.", several(count as u32, "election", "elections"))
        }
        None => "No server has started an election yet.".into(),
    };
    let can_win = story.run.servers().iter().any(|id| story.reaches_majority(id, story.end_ns()));
    let has_split_votes =
        story.elections().flat_map(|one| &one.refusals).any(|(.., why)| *why == Refusal::AlreadyVoted);
    let came_too_late = story
        .elections()
        .filter(|one| story.membership(one.server, one.at_ns).is_majority(one.votes))
        .count()
        > 1;
    let is_lost = |message: &Message| matches!(message.arrival, Arrival::Lost(..));
    let is_all_lost = !story.trace().messages.is_empty() && story.trace().messages.iter().all(is_lost);
    // With random timeouts, a few failed elections are only bad luck.
    let is_cut_short =
        can_win && !is_all_lost && shortest_ns < longest_ns && terms.is_some_and(|count| count <= 5);
    let second = match () {
        () if !can_win => "No server can reach a majority.",
        () if is_all_lost => "No request for a vote arrived.",
        () if came_too_late => "Enough servers voted, but the timeouts ran out before the votes came back.",
        () if has_split_votes && shortest_ns == longest_ns => {
            "Servers kept asking at the same moment, and each voted for itself."
        }
        () if has_split_votes => "Several servers asked at almost the same moment, so the votes split.",
        () if terms > Some(3) => "The timeouts ran out before the votes came back.",
        () => "Let the run go on for longer.",
    };
    if is_cut_short {
        (cut_short(story, "a leader"), format!("Nobody had won yet. {second}"))
    } else {
        (title, second.into())
    }
}

/// The title for a run that ended before the next leader was elected.
fn cut_short(story: &Story, leader: &str) -> String {
    let role = |id| story.run.state(id, story.end_ns()).role;
    let is_asking = |id| matches!(role(id), Some(Role::Candidate | Role::PreCandidate));
    if story.running(story.end_ns()).iter().any(is_asking) {
        "The run ended in the middle of an election.".into()
    } else {
        format!("The run ended before the servers could elect {leader}.")
    }
}

fn no_majority(story: &Story) -> (String, String) {
    let end_ns = story.end_ns();
    let newest =
        story.run.servers().iter().max_by_key(|id| story.run.state(*id, end_ns).log.last()).unwrap_or(0);
    let (index, membership) = story.run.state(newest, end_ns).log.membership_at(u64::MAX);
    if membership.is_joint() {
        let second =
            "During joint consensus, it takes a majority of the old voters and also of the new ones.";
        return ("The change of servers got stuck, and nobody could commit.".into(), second.into());
    }
    let voters = membership.voters;
    let up = voters.except(voters.except(story.running(end_ns)));
    let mut needs =
        format!("A majority of {} is {}.", several(voters.len(), "server", "servers"), voters.majority());
    if index > story.run.committed.len() as u64 {
        needs = format!("A change of members counts as soon as it is in the log. {needs}");
    }
    if up.len() < voters.majority() {
        return (
            format!(
                "With {} of {} servers down, nobody could commit.",
                voters.len() - up.len(),
                voters.len()
            ),
            needs,
        );
    }
    let side = |id| up.except(up.except(story.side(id, end_ns)));
    let sides: Vec<Servers> = up.iter().filter(|id| side(*id).iter().next() == Some(*id)).map(side).collect();
    let sizes: Vec<String> = sides.iter().map(|side| side.len().to_string()).collect();
    let title =
        if sides.iter().map(|side| side.len()).sum::<u32>() == up.len() && (2..=4).contains(&sides.len()) {
            format!(
                "The network split the running servers {}, so nobody could commit.",
                crate::text::list(&sizes)
            )
        } else {
            "No server could reach a majority, so nobody could commit.".into()
        };
    (title, format!("{needs} No side had that many."))
}

fn leaderless(story: &Story, outage: &Outage) -> (String, String) {
    let (end_ns, rules, old) = (story.end_ns(), story.scenario.raft().rules, story.name(outage.leader));
    let title =
        format!("For the last {}, no leader could commit.", duration::nearest_ms(end_ns - outage.from_ns));
    let calm_ns = story.last_fault_ns().max(outage.from_ns);
    let tries = || story.candidacies.iter().filter(|one| one.at_ns > calm_ns);
    let refuser = |reason| {
        tries()
            .rev()
            .flat_map(|one| &one.refusals)
            .filter(move |(.., why)| *why == reason)
            .map(|(_, voter, _)| *voter)
    };
    let still_leads = story.running(end_ns).has(outage.leader) && story.leader(end_ns) == Some(outage.leader);
    let has_followers = story.side(outage.leader, end_ns).len() > 1;
    let has_split_votes = refuser(Refusal::AlreadyVoted).count() > 1;
    let has_all = |id: ServerId| {
        story
            .run
            .committed
            .last()
            .is_none_or(|(_, entry)| story.run.state(id, end_ns).log.last() >= entry.position)
    };
    let can_lead = story.running(end_ns).except(story.witnesses()).iter().any(has_all);
    let second = match refuser(Refusal::LogBehind).find(|voter| story.witnesses().has(*voter)) {
        Some(witness) if !can_lead => {
            return (
                "Nobody could lead: only a witness still knew of the last write.".into(),
                format!(
                    "No running server had that write’s data. The witness {} can’t lead, and it won’t vote for a server that lacks the write.",
                    story.name(witness)
                ),
            );
        }
        _ if end_ns - calm_ns < rules.loyalty_ns() + 2 * rules.timeout_ns[1] => {
            let cause = disturber(story, outage).map(|by| {
                format!(
                    "{} had raised its term while it got no heartbeats, and that deposed {old}. ",
                    story.name(by)
                )
            });
            return (
                cut_short(story, "a new leader"),
                format!("{}{title} Run it longer to see what happens.", cause.unwrap_or_default()),
            );
        }
        _ if still_leads && !rules.checks_quorum && (has_followers || !has_split_votes) => {
            format!(
                "{old} has no majority, but some servers still get its heartbeats and support nobody else. It would help if {old} stepped down."
            )
        }
        _ => format!(
            "{} failed{}.",
            several(tries().count() as u32, "attempt to elect one", "attempts to elect one"),
            if has_split_votes { ", and the votes kept splitting" } else { "" }
        ),
    };
    (title, second)
}

fn disturbed(story: &Story, outage: &Outage, by: ServerId) -> (String, String) {
    let [leader, other] = [outage.leader, by].map(|id| story.name(id));
    let title = if !story.membership(outage.leader, outage.from_ns).all().has(by) {
        format!(
            "{other} didn’t know that it had been removed, so it started an election and deposed {leader}."
        )
    } else if story.side(outage.leader, outage.from_ns).has(by) {
        format!("{other} came back with a higher term and deposed {leader}, a healthy leader.")
    } else {
        format!("{other} couldn’t reach {leader}, so it started an election and deposed a healthy leader.")
    };
    (
        title,
        format!(
            "Nobody could commit for {}.",
            duration::nearest_ms(outage.end.map_or(0, |(to_ns, _)| to_ns - outage.from_ns))
        ),
    )
}

fn stranded(story: &Story, write: &Write) -> (String, String) {
    let name = story.name(write.server);
    let count =
        story.writes.iter().filter(|other| other.server == write.server && story.is_stranded(other)).count()
            as u32;
    let (writes, them) = if count == 1 { ("a write", "it") } else { ("writes", "them") };
    let title = if story.reaches_majority(write.server, write.at_ns) {
        format!("{name} took {writes}, but was replaced before it could commit {them}.")
    } else {
        format!("Cut off from the majority, {name} still took {writes}, but it could not commit {them}.")
    };
    let entries = several(count, "uncommitted entry", "uncommitted entries");
    let second = if story.run.state(write.server, story.end_ns()).log.has(write.position) {
        format!("It still has {entries}. No client got an “ok” for {them} from {name}.")
    } else {
        format!("The next leader overwrote the {entries} on {name}. Nothing committed was lost.")
    };
    (title, second)
}

fn changed(story: &Story) -> (String, String) {
    let before = story.scenario.first_membership();
    let after = story.changes().next_back().map_or(before, |(_, membership)| membership);
    let (joined, left) = (after.voters.except(before.voters), before.voters.except(after.all_voters()));
    let title = match (joined.is_empty(), left.is_empty()) {
        _ if after.is_joint() => "The change of servers is only half done.".into(),
        (false, false) => format!("{} replaced {}.", story.names(joined), story.names(left)),
        (false, true) => format!(
            "{} joined, and a majority is now {} of {}.",
            story.names(joined),
            after.voters.majority(),
            after.voters.len()
        ),
        (true, false) => format!(
            "{} left, and a majority is now {} of {}.",
            story.names(left),
            after.voters.majority(),
            after.voters.len()
        ),
        (true, true) if after.all() != after.voters => {
            "The new servers are still learners, and don’t vote yet.".into()
        }
        (true, true) => "The log recorded a change of members, but the voters are the same.".into(),
    };
    let steps = several(story.changes().count() as u32, "step", "steps");
    (title, format!("The leader committed {steps} through the log, like writes."))
}

fn recovered(story: &Story, outage: &Outage) -> (String, String) {
    let Outage { from_ns, leader: old, term, end } = *outage;
    let ((to_ns, new), rules) = (end.unwrap_or((from_ns, old)), story.scenario.raft().rules);
    let (name, gap) = (story.name(old), duration::nearest_ms(to_ns - from_ns));
    let what = match () {
        () if story.is_paused(old, from_ns) => "paused",
        () if !story.running(from_ns).has(old) => "crashed",
        () if !story.reaches_majority(old, from_ns) => "lost its majority",
        () => {
            let title = format!("{name} was healthy, but an election ended its term.");
            let why = if story.scenario.raft_heartbeat_ns() >= rules.timeout_ns[0] {
                "A follower may time out before the next heartbeat is even due."
            } else {
                "Some heartbeats or their answers came too late."
            };
            return (title, format!("{why} Nobody could commit for {gap}."));
        }
    };
    if (new, story.run.state(new, to_ns).term) == (old, term) {
        return (
            format!("{name} {what} for {gap}, and then went on leading."),
            "Nobody could commit in that time.".into(),
        );
    }
    // Without a majority, nobody could have been elected anyway.
    let free_ns = to_ns.min(from_ns + rules.loyalty_ns());
    let lease_ns = if story.running(free_ns).iter().any(|id| story.reaches_majority(id, free_ns)) {
        rules.loyalty_ns()
    } else {
        0
    };
    if lease_ns > rules.timeout_ns[1] {
        return (
            format!("{name} {what}, but its lease delayed the next election."),
            format!(
                "A lease lets a leader answer reads alone, so nobody may replace it until the lease ends. In all, it took {gap} to elect {}.",
                story.name(new)
            ),
        );
    }
    let second = if lease_ns > rules.timeout_ns[0] {
        "Nobody could be elected until the old leader’s lease had ended."
    } else {
        "Nothing committed was lost."
    };
    (format!("{name} {what}, and {} won the election {gap} later.", story.name(new)), second.into())
}

fn elected(story: &Story, one: &Candidacy) -> (String, String) {
    let (voters, name) = (voters(story, one), story.name(one.server));

    let committed = story.writes.iter().filter(|write| write.committed_ns.is_some()).count() as u32;
    let second = match committed {
        0 if story.candidacies.iter().any(|other| Some(other.at_ns) > one.won_ns) => {
            format!("A majority is {}.", voters.majority())
        }
        0 => format!("A majority is {}. Heartbeats now keep its followers from asking.", voters.majority()),
        _ => format!(
            "It committed {}. A majority is {}.",
            several(committed, "write", "writes"),
            voters.majority()
        ),
    };
    let away = voters.except(story.side(one.server, story.end_ns()));
    if away.is_empty() {
        let how = if story.elections().next().is_some_and(|first| first.server == one.server) {
            "asked first"
        } else {
            "won"
        };
        (format!("{name} {how}, and {} of {} servers voted for it.", one.votes.len(), voters.len()), second)
    } else {
        (
            format!(
                "Without {}, {name} still had a majority: {} of {}.",
                story.names(away),
                voters.len() - away.len(),
                voters.len()
            ),
            second,
        )
    }
}

/// Up to three questions, the most pressing first.
pub(super) fn answers(story: &Story) -> Vec<Answer> {
    let has_reads = story.trace().operations.iter().any(|op| !op.kind.is_write());
    let stranded = story.writes.iter().find(|write| story.is_stranded(write));
    let winner = story.winners().next_back().filter(|one| one.campaign == Campaign::Election);
    let all = [
        why_ending(story),
        stranded.map(|write| why_stranded(story, write)),
        has_reads.then(|| why_reads(story)),
        winner.map(|one| why_won(story, one)),
        why_random(story),
    ];
    all.into_iter().flatten().take(3).collect()
}

fn why_ending(story: &Story) -> Option<Answer> {
    let rules = story.scenario.raft().rules;
    let fixed = |question: &str, answer: &str| Some((question.into(), answer.into()));
    match Ending::of(story) {
        _ if story.rival.is_some() => fixed(
            "How do they differ?",
            "A semi-synchronous leader waits for one follower. A network split can leave both on the small side, while a monitor promotes a server that never saw the write. Raft waits for a majority, and any two majorities share a server.",
        ),
        _ if !story.witnesses().is_empty() => fixed(
            "What is a witness?",
            "A server that votes and confirms writes, but keeps no data. So a write can be committed with only one real copy. If that copy is down, the cluster stays safe, but has to wait for it.",
        ),
        Ending::NoMajority | Ending::Elected(_)
            if story.stops().next().is_some() || !story.trace().splits.is_empty() =>
        {
            fixed(
                "Why an odd number of servers?",
                "A majority of 3 is 2, and a majority of 4 is 3. So both survive only one crash. It takes 5 servers to survive two.",
            )
        }
        Ending::Refused(one) => {
            let newer = one
                .refusals
                .iter()
                .filter(|(.., why)| *why == Refusal::LogBehind)
                .map(|(_, voter, _)| *voter);
            let answer = format!(
                "A server only votes for a candidate with a log at least as new as its own. {} had newer entries. That is why every leader has all committed entries.",
                story.names(newer.collect())
            );
            Some((format!("Why did {} lose?", story.name(one.server)), answer))
        }
        Ending::Repeated(_) => fixed(
            "What is a session?",
            "A client without an answer can’t tell whether its write was committed, so it tries again. With sessions, it numbers its requests. The servers remember the numbers, and apply each only once.",
        ),
        Ending::Disturbed(..) | Ending::HeldBack(_) => fixed(
            "What does PreVote do?",
            "A server that is cut off starts one election after another, and its term grows. Any leader that sees a higher term steps down. With PreVote, a server first asks whether it could win, and only then raises its term.",
        ),
        Ending::Changed if rules.change == ChangeMethod::Joint => fixed(
            "Why joint consensus?",
            "Servers hear of a change at different times, so old and new servers could each elect a leader. In the joint step, every decision needs a majority of both.",
        ),
        Ending::Changed => fixed(
            "Why one server at a time?",
            "If two sets of voters differ by one server, their majorities always overlap. A new server first copies the log as a learner, so that it doesn’t hold up commits.",
        ),
        _ => None,
    }
}

fn why_stranded(story: &Story, write: &Write) -> Answer {
    let (voters, holders) = (story.membership(write.server, write.at_ns).all_voters(), story.holders(write));
    let rule = format!(
        "A leader commits an entry of its own term once it knows that {} of the {} servers have it.",
        voters.majority(),
        voters.len()
    );
    let what = operation(story.trace(), write.op);
    let fate = if holders.len() < voters.majority() {
        format!("{what} only reached {}.", story.names(holders))
    } else {
        format!("The confirmations for {what} didn’t reach it in time.")
    };
    let name = story.name(write.server);
    (format!("Why could {name} not commit?"), format!("{rule} {fate} So under Raft, {name} never said “ok”."))
}

fn why_reads(story: &Story) -> Answer {
    let rules = story.scenario.raft().rules;
    let answer = match rules.reads {
        ReadMethod::Index => "Before it answers, the leader asks a majority whether it still leads (ReadIndex). That costs a round trip. A leader that is cut off can’t answer at all.".into(),
        ReadMethod::Lease => format!(
            "The leader answers at once for {} after each heartbeat that a majority confirmed. Followers vote for nobody else for {}. This is safe while the leader’s clock is at most 9% slower than theirs.",
            duration::nearest_ms(rules.lease_ns()),
            duration::nearest_ms(rules.loyalty_ns())
        ),
        ReadMethod::Leader => format!(
            "Here they aren’t. A leader answers at once, without checking that it still leads. If it is cut off and replaced, it returns old values {}.",
            if rules.checks_quorum { "until it steps down, after up to two election timeouts" } else { "for as long as the split lasts" }
        ),
        ReadMethod::Stale => "Here they aren’t. Any server answers from its own data, even without a leader. That data can be of any age.".into(),
    };
    ("How are reads kept fresh?".into(), answer)
}

fn why_won(story: &Story, one: &Candidacy) -> Answer {
    let name = story.name(one.server);
    let rivals = story.elections().filter(|other| other.term == one.term).count() - 1;
    let start = match rivals {
        0 => format!(
            "It asked for votes at {}, and was the only candidate in term {}.",
            duration::nearest_ms(one.at_ns),
            one.term
        ),
        _ => format!(
            "It was one of {} candidates in term {}, and each server votes only once per term.",
            rivals + 1,
            one.term
        ),
    };
    let votes = format!(
        "{} of {} servers voted for it, including itself.",
        one.votes.len(),
        voters(story, one).len()
    );
    (
        format!("Why did {name} win?"),
        format!(
            "{start} {votes} It then added a no-op, an entry without data. Committing it also commits all older ones."
        ),
    )
}

fn why_random(story: &Story) -> Option<Answer> {
    let mut first: Vec<_> =
        ballots::timeouts(story).into_iter().filter(|timeout| timeout.from_ns == 0).collect();
    first.order_by_key(|timeout| timeout.length_ns);
    let [one, other, ..] = &first[..] else { return None };
    let race = if one.length_ns == other.length_ns && one.to_ns != other.to_ns {
        "Here all servers wait equally long, so only a fault or a drifting clock can set them apart.".into()
    } else if one.length_ns == other.length_ns {
        "Here all servers wait equally long, so they ask at once and the votes split.".into()
    } else {
        format!(
            "At the start, {} had a timeout of {}, and the next server one of {}. If timeouts are too close, the votes split.",
            story.name(one.server),
            duration::nearest_ms(one.length_ns),
            duration::nearest_ms(other.length_ns)
        )
    };
    Some(("Why are timeouts random?".into(), format!("So that one server asks before the others. {race}")))
}
