//! The parts of the diagram that only Raft has: election timeouts, candidates, votes, leases and changes of membership.

use super::{
    diagram::Diagram,
    labels::{Label, Place, Rank},
    layout, logs,
    requests::check_mark,
    story::{Candidacy, Story, server},
};
use crate::{
    board::Ink,
    picture::{Element, Paint, Path},
};
use quorate_model::{
    protocol::raft::{Campaign, Event, Payload, Refusal, Role, ServerId, Servers},
    trace::{ActorAt, Arrival, EventKind, Message, MessageAt, Topic},
    util::{IdMap, OrderBy},
};

/// The maximum number of candidacies to mark. More marks would overlap.
const MAX_CANDIDACIES: usize = 60;

/// One run of a server's election timer.
pub(super) struct Timeout {
    pub(super) server: ServerId,
    pub(super) from_ns: u64,
    /// The length of the timeout, measured by the server's own clock.
    pub(super) length_ns: u64,
    /// When it ran out, or was stopped by a message or a crash.
    pub(super) to_ns: u64,
    pub(super) has_run_out: bool,
}

/// The timeouts that expired, and the ones that were still running when another server's expired.
pub(super) fn timeouts(story: &Story) -> Vec<Timeout> {
    let mut all: Vec<Timeout> = Vec::new();
    for &(at_ns, server, event) in &story.run.events {
        if let Some(open) =
            all.iter_mut().rfind(|open| open.server == server).filter(|open| open.to_ns == u64::MAX)
            && matches!(event, Event::Waits(_) | Event::Campaigns(..) | Event::Leads(_))
        {
            // Two thirds allows for clock drift. A campaign after a successful pre-vote or a handover starts much sooner than
            // that.
            open.has_run_out =
                matches!(event, Event::Campaigns(..)) && at_ns - open.from_ns >= open.length_ns * 2 / 3;
            open.to_ns = at_ns;
        }
        if let Event::Waits(length_ns) = event {
            all.push(Timeout { server, from_ns: at_ns, length_ns, to_ns: u64::MAX, has_run_out: false });
        }
    }
    let ends: Vec<u64> =
        all.iter().filter(|one| one.has_run_out).map(|one| one.to_ns).take(MAX_CANDIDACIES).collect();
    let half_ns = story.scenario.raft().rules.timeout_ns[0] / 2;
    all.retain(|one| {
        let is_racing = |end_ns: &u64| {
            (one.from_ns + half_ns..=one.to_ns).contains(end_ns)
                && story.run.state(one.server, *end_ns).role.is_some()
                && story
                    .membership(one.server, *end_ns)
                    .all_voters()
                    .except(story.witnesses())
                    .has(one.server)
        };
        ends.iter().any(is_racing)
    });
    for one in &mut all {
        let stop_ns = story.stops().find(|(at_ns, id)| *id == one.server && *at_ns > one.from_ns);
        one.to_ns = one.to_ns.min(stop_ns.map_or(story.end_ns(), |(at_ns, _)| at_ns));
    }
    all
}

/// The mark for a candidate: a triangle that is hollow for a real election, and dashed for a pre-vote.
pub(super) fn candidate((x, y): (f64, f64), is_pre_vote: bool) -> Element {
    let outline =
        Path::default().to((x, y - 13.0)).line((x + 12.0, y + 9.0)).line((x - 12.0, y + 9.0)).close();
    let shape =
        Element::path(outline.0, Paint::Paper).with("stroke", Paint::Lead).with("stroke-width", "1.6");
    let shape = if is_pre_vote { shape.with("stroke-dasharray", "3 2") } else { shape };
    // Draw the question mark as a path, because text this small would be hard to read.
    let hook = Path::default().to((x - 2.4, y - 2.0)).arc(2.4, true, true, (x, y + 0.6)).line((x, y + 2.6));
    let mark = Element::path(hook.0, Paint::None).with("stroke", Paint::Lead).with("stroke-width", "1.6");
    Element::group()
        .child(shape)
        .child(mark)
        .child(Element::disc((x, y + 5.6), 1.1).with("fill", Paint::Lead))
}

impl Diagram<'_> {
    pub(super) fn timeout(&mut self, timeout: &Timeout) {
        let Diagram { layout, now_ns, .. } = *self;
        let (x, top, bottom) =
            (layout.x(timeout.server) - 8.0, layout.y(timeout.from_ns), layout.y(timeout.to_ns));
        self.labels.reserve([x - 3.0, top, 6.0, bottom - top]);
        let (ink, rank) =
            if timeout.has_run_out { (Ink::BOLD, Rank::Note) } else { (Ink::SOFT, Rank::Detail) };
        if bottom - top > 24.0 {
            let point = (x + 9.0, f64::midpoint(top, bottom) - 4.0);
            self.labels.add(Label::new(
                rank,
                (timeout.from_ns, point),
                Place::OnlyLeft,
                ink,
                &[&layout.number(timeout.length_ns)],
            ));
        }
        if timeout.from_ns >= now_ns {
            return;
        }
        let bar = Element::rect((x - 3.0, top), (6.0, layout.y(timeout.to_ns.min(now_ns)) - top));
        self.board
            .add(bar.with("fill", Paint::Paper).with("stroke", Paint::Soft).with("stroke-width", "1.2"));
        let due = layout.y(timeout.from_ns + timeout.length_ns);
        if !timeout.has_run_out && timeout.to_ns <= now_ns && due > bottom && due < layout.bottom {
            self.board.add(
                Element::line((x, bottom), (x, due), Paint::Soft, 1.2).with("stroke-dasharray", "1.5 3"),
            );
            self.board.add(Element::line((x - 3.5, due), (x + 3.5, due), Paint::Soft, 1.2));
        }
    }

    pub(super) fn candidacies(&mut self, story: &Story) {
        for one in story.candidacies.iter().take(MAX_CANDIDACIES) {
            let is_pre_vote = one.campaign == Campaign::PreVote;
            if is_pre_vote && has_passed(story, one) {
                continue;
            }
            let point = self.symbol(one.server, one.at_ns, 24.0, |point| candidate(point, is_pre_vote));
            if let Some(point) = point.filter(|_| one.won_ns.is_none() && !is_pre_vote) {
                let members = story.membership(one.server, one.at_ns);
                let late = if members.is_majority(one.votes) { ",\nnot in time" } else { "" };
                let short = format!("{} of {}{late}", one.votes.len(), members.all_voters().len());
                let long = format!("term {}: {short}", one.term);
                let stacked = format!("term {}:\n{short}", one.term);
                let reason = refusal(story, one).map(|reason| format!("\n{reason}")).unwrap_or_default();
                let label = Label::new(
                    Rank::Note,
                    (one.at_ns, point),
                    Place::OnlyRight,
                    Ink::PLAIN,
                    &[&format!("{long}{reason}"), &format!("{stacked}{reason}"), &long, &stacked, &short],
                );
                let decided_ns = one.refusals.last().map_or(one.at_ns, |(at_ns, ..)| *at_ns);
                self.labels.add(Label { at_ns: decided_ns, ..label });
            }
        }
    }

    /// Marks where a lease expires while its holder is still the leader.
    pub(super) fn lease_ends(&mut self, story: &Story, id: ServerId) {
        let rate = 1_000_000 + i64::from(story.scenario.experiment().drift_ppm(story.node(id)));
        let states = story.run.history(id);
        for (at, (from_ns, state)) in
            states.iter().enumerate().filter(|(_, (_, state))| state.lease_until_ns > 0)
        {
            let end_ns = (state.lease_until_ns as f64 * 1e6 / rate as f64) as u64;
            if (*from_ns..states.get(at + 1).map_or(story.end_ns(), |(to_ns, _)| *to_ns)).contains(&end_ns) {
                let point @ (x, y) = self.layout.point(id, end_ns);
                self.labels.add(Label::new(
                    Rank::Role,
                    (end_ns, point),
                    Place::Right,
                    Ink::BOLD,
                    &["lease ends", "lease\nends"],
                ));
                if end_ns <= self.now_ns {
                    self.board.fill([x - 11.0, y - 1.5, 22.0, 3.0], Paint::Ink);
                }
            }
        }
    }

    /// Labels each membership change on the lifeline of the leader that committed it, and on those of the servers that it removes.
    pub(super) fn changes(&mut self, story: &Story) {
        let mut before = story.scenario.first_membership();
        for (at_ns, after) in story.changes() {
            let leader = story.leader(at_ns.saturating_sub(1)).unwrap_or(0);
            let [long, short] = logs::change(story, before, after);
            self.symbol(leader, at_ns, 16.0, check_mark);
            let label = Label::new(
                Rank::Request,
                (at_ns, self.layout.point(leader, at_ns)),
                Place::Left,
                Ink::BOLD,
                &[&long, &short],
            );
            self.labels.add(label);
            for id in before.all().except(after.all()).iter().filter(|id| *id != leader) {
                let point = (at_ns, self.layout.point(id, at_ns));
                self.labels.add(Label::new(Rank::Role, point, Place::Below, Ink::SOFT, &["has left"]));
            }
            before = after;
        }
    }
}

/// Says in two short lines who refused to vote for a candidate, and why. `None` if they had merely voted for someone else.
fn refusal(story: &Story, candidacy: &Candidacy) -> Option<String> {
    let reasons =
        [(Refusal::LogBehind, "a newer log", "newer logs"), (Refusal::HasLeader, "a leader", "a leader")];
    reasons.into_iter().find_map(|(reason, of_one, of_several)| {
        let refusals = candidacy.refusals.iter().filter(|(at_ns, voter, refusal)| {
            *refusal == reason && (reason != Refusal::HasLeader || story.leader(*at_ns) != Some(*voter))
        });
        let voters: Servers = refusals.map(|(_, voter, _)| *voter).collect();
        match voters.iter().map(|voter| story.name(voter)).collect::<Vec<_>>().as_slice() {
            [] => None,
            [one] => Some(format!("{one} has\n{of_one}")),
            [one, other] => Some(format!("{one}, {other} have\n{of_several}")),
            many => Some(format!("{} have\n{of_several}", many.len())),
        }
    })
}

/// True if the same server starts the real election after this pre-vote.
pub(super) fn has_passed(story: &Story, pre_vote: &Candidacy) -> bool {
    let next = story.candidacies_from(pre_vote.at_ns + 1).find(|one| one.server == pre_vote.server);
    next.is_some_and(|next| next.campaign == Campaign::Election)
}

/// The outermost voters of each election. Votes from one side of the candidate share a line, which starts at that voter.
///
/// Servers without a majority hold thousands of elections, so this reads the messages once, and not once for each vote.
struct OuterVoters<'a> {
    story: &'a Story,
    order: Vec<ServerId>,
    /// The leftmost and the rightmost column from which a vote arrived, by term and candidate.
    columns: IdMap<[usize; 2], (u64, ActorAt)>,
}

impl<'a> OuterVoters<'a> {
    fn new(story: &'a Story) -> Self {
        let mut voters = OuterVoters { story, order: layout::order(story), columns: IdMap::default() };
        for vote in story.trace().messages.iter().filter(|vote| matches!(vote.arrival, Arrival::At(_))) {
            if let Some([own, _]) = voters.ends(vote) {
                let [left, right] = voters.columns.get((vote.epoch, vote.to)).copied().unwrap_or([own; 2]);
                voters.columns.insert((vote.epoch, vote.to), [left.min(own), right.max(own)]);
            }
        }
        voters
    }

    /// The columns of the voter and the candidate. `None` unless the message is a vote in a real election.
    fn ends(&self, message: &Message) -> Option<[usize; 2]> {
        let server = |actor| server(self.story.trace(), actor).filter(|_| message.topic == Topic::Vote);
        let (voter, candidate) = (server(message.from)?, server(message.to)?);
        let column = |id| self.order.iter().position(|other| *other == id);
        let is_pre_vote = self.story.run.state(candidate, message.sent_ns).role == Some(Role::PreCandidate);
        (!is_pre_vote).then_some([column(voter)?, column(candidate)?])
    }

    /// True if no voter on this side of the candidate is farther away.
    fn is_farthest(&self, vote: &Message) -> bool {
        self.ends(vote).is_some_and(|[own, candidate]| {
            let [left, right] = self.columns.get((vote.epoch, vote.to)).copied().unwrap_or([own; 2]);
            if own < candidate { own <= left } else { own >= right }
        })
    }
}

/// The messages that explain the run: vote requests, votes, new entries, and any message that made a leader step down.
pub(super) fn messages(story: &Story) -> Vec<&Message> {
    let trace = story.trace();
    let voters = OuterVoters::new(story);
    let mut deposing = Vec::new();
    let mut last_arrival = None;
    for event in &trace.events {
        match event.what {
            EventKind::Arrived(message) => last_arrival = Some((event.at_ns, event.actor, message)),
            EventKind::StepsDown { .. } => {
                let cause =
                    last_arrival.filter(|(at_ns, actor, _)| (*at_ns, *actor) == (event.at_ns, event.actor));
                deposing.extend(cause.map(|(.., message)| message));
            }
            _ => {}
        }
    }
    deposing.order();
    let is_shown = |(at, message): &(MessageAt, &Message)| {
        let Some(from) = server(trace, message.from) else { return false };
        let has_data = |index| {
            story
                .run
                .state(from, message.sent_ns)
                .log
                .entry(index)
                .is_some_and(|entry| entry.payload != Payload::Empty)
        };
        match message.topic {
            _ if deposing.binary_search(at).is_ok() => true,
            Topic::RequestVote | Topic::Snapshot | Topic::HandOver => true,
            Topic::RequestPreVote => {
                let now =
                    story.candidacies_from(message.sent_ns).take_while(|one| one.at_ns == message.sent_ns);
                now.filter(|one| one.server == from).any(|one| !has_passed(story, one))
            }
            Topic::Vote => voters.is_farthest(message),
            Topic::Entries => (message.positions[0]..=message.positions[1]).any(has_data),
            _ => false,
        }
    };
    (0..).map(MessageAt).zip(&trace.messages).filter(is_shown).map(|(_, message)| message).collect()
}
