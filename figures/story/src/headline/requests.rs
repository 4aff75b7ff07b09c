//! Words for requests that get no "ok", and for runs in which all goes well.

use super::{Words, loss, sentences, with};
use crate::{
    Stories,
    names::Names,
    rule::{Rule, is_async},
};
use quorate_kit::text::{several, short_instant, span};
use quorate_model::{
    protocol::leader_follower::{Stage, Store},
    scenario::Verb,
    trace::{Actor, ActorAt, Arrival, EventKind, Loss, OpAt, OpKind, Outcome, StorageKind, Topic, Trace},
};
use quorate_story::{Reason, Story, evidence::is_timeout};

pub(super) fn unanswered(names: Names<'_>, at: OpAt) -> Words {
    let (op, subject) = (names.0.trace().operation(at), names.subject(at));
    let cancels = |verb: &Verb| matches!(verb, Verb::Cancel(id) if names.0.trace().actor(op.client) == Actor::Client(*id));
    let title = match (op.outcome, op.end_ns) {
        (_, None) => format!("{subject} was still waiting at the end."),
        (Outcome::Fail, Some(end_ns)) => format!("{subject} was refused at {}.", short_instant(end_ns)),
        (_, Some(end_ns))
            if names.0.script.iter().any(|line| line.at_ns == end_ns && cancels(&line.verb)) =>
        {
            format!("{subject} was cancelled at {}.", short_instant(end_ns))
        }
        (_, Some(end_ns)) if op.kind.is_write() => {
            format!("{subject} timed out at {}, and got no “ok”.", short_instant(end_ns))
        }
        (_, Some(end_ns)) => format!("{subject} timed out at {}.", short_instant(end_ns)),
    };
    let trace = names.0.trace();
    let others =
        || trace.operations.iter().filter(|other| other.partition != op.partition && other.end_ns.is_some());
    let is_partial = others().next().is_some() && others().all(|other| other.outcome == Outcome::Ok);
    let spared = if is_partial && trace.keeps == StorageKind::Log {
        "Only one partition was affected. The others kept working."
    } else {
        ""
    };
    (title, sentences([obstacle(names, at).unwrap_or_default(), spared.into()]))
}

/// What a request without an "ok" was waiting for.
fn obstacle(names: Names<'_>, at: OpAt) -> Option<String> {
    let (story, trace, spans) = (names.0, names.0.trace(), names.0.evidence().spans);
    let (op, mode) = (trace.operation(at), &story.scenario.modes()[0]);
    let end_ns = op.end_ns.unwrap_or(trace.end_ns);
    if let Some((short_ns, got, need)) =
        spans.requests.get(at).and_then(|it| it.short).filter(|it| it.0 <= end_ns)
    {
        let state = if is_timeout(trace, at, short_ns) { "answered in time" } else { "could be reached" };
        let got = if got == 0 { "none".into() } else { format!("only {got}") };
        let among = trace.events.iter().find_map(|event| match event.what {
            EventKind::Short { op, among, .. } if op == at => trace.data_centre(among?),
            _ => None,
        });
        let place = among.map(|it| format!(" in {}", it.name)).unwrap_or_default();
        return Some(with(
            story,
            Rule::of(story),
            format!("the request needed {}{place}, and {got} {state}", several(need, "replica", "replicas")),
        ));
    }
    let own = || trace.messages.iter().filter(|it| it.op == Some(at) && it.sent_ns <= end_ns);
    if let Some(answer) = own().rfind(|it| it.topic == Topic::Done && it.to == op.client) {
        let fate = if matches!(answer.arrival, Arrival::Lost(..)) { "got lost" } else { "came too late" };
        return Some(format!("{} had answered, but the answer {fate}.", names.actor(answer.from)));
    }
    if let Some(node) = spans.accepted_by(at).filter(|_| trace.keeps == StorageKind::Log) {
        let took = format!("{} took the write", names.actor(node));
        let off = spans
            .off
            .all()
            .iter()
            .find(|off| off.actor == node && (op.start_ns..=end_ns).contains(&off.from_ns));
        let uses_no_disk = mode.leader.store == Store::Memory && mode.leader.ack.stage != Stage::Written;
        return Some(match off {
            Some(off) => format!(
                "{took}, but {} before it said “ok”.",
                super::nodes::stop_verb(&story.scenario, trace, node, off.from_ns)
            ),
            None if story.elections().is_some() => format!("{took}, but no majority confirmed it in time."),
            None if is_async(mode) || trace.has_pipeline => format!("{took}, but didn’t confirm it in time."),
            None if uses_no_disk => "It waits for disks, and these nodes use none.".into(),
            None => with(
                story,
                Some(Rule::Waiting),
                format!("{took}, and waited for its {}", trace.words.followers),
            ),
        });
    }
    let last = own().rfind(|it| it.from == op.client && matches!(trace.actor(it.to), Actor::Node(_)))?;
    let node = names.actor(last.to);
    let lacks_followers = trace.events.iter().any(|it| {
        it.actor == last.to && it.at_ns <= end_ns && matches!(it.what, EventKind::LacksFollowers(_))
    });
    match last.arrival {
        Arrival::Lost(_, Loss::Off) => Some(format!("It went to {node}, which was down.")),
        Arrival::Lost(..) => Some(format!("It could not reach {node}.")),
        Arrival::At(ns) if spans.pauses.at(last.to, ns).is_some() => {
            Some(format!("It went to {node}, which was paused."))
        }
        Arrival::At(_) if lacks_followers && op.kind.is_write() && op.outcome == Outcome::Fail => {
            Some(with(story, Some(Rule::Minimum), format!("{node} had too few {}", trace.words.followers)))
        }
        Arrival::At(_) if trace.keeps == StorageKind::Versions && op.outcome == Outcome::Unknown => {
            Some(with(story, Rule::of(story), format!("{node} was waiting for replicas")))
        }
        Arrival::At(_) | Arrival::InTransit(_) => None,
    }
}

pub(super) fn stand_in(names: Names<'_>, write: OpAt, node: ActorAt) -> Words {
    let node = names.actor(node);
    (
        format!("{} was confirmed by a stand-in, {node}.", names.subject(write)),
        format!(
            "Reads don’t look at what a stand-in keeps. Until {node} delivers the write, they can miss it or fail."
        ),
    )
}

/// The mean time of the writes or the reads that succeeded.
pub(super) fn mean_ns(trace: &Trace, of_writes: bool) -> Option<u64> {
    let own = trace.operations.iter().filter(|op| op.kind.is_write() == of_writes);
    let times: Vec<u64> = own.filter_map(|op| Some(op.done_ns()? - op.start_ns)).collect();
    times.iter().sum::<u64>().checked_div(times.len() as u64)
}

pub(super) fn fine(names: Names<'_>, followed: Option<OpAt>) -> Words {
    let (story, trace) = (names.0, names.0.trace());
    let writes = trace.operations.iter().filter(|op| op.kind.is_write());
    let (all, done) = (writes.clone().count(), writes.filter(|op| op.done_ns().is_some()).count());
    let own =
        followed.map(|at| (at, trace.operation(at))).filter(|_| story.reason == Reason::Followed || all == 0);
    let title = match (own, mean_ns(trace, true).map(span)) {
        (Some((at, op)), _) => match op.done_ns().map(|ns| span(ns - op.start_ns)) {
            Some(took) if op.kind == OpKind::Get => {
                format!("{} found {}, in {took}.", names.client(at), names.found(at))
            }
            Some(took) => format!("{} got its answer in {took}.", names.subject(at)),
            None => format!("{} was still under way at the end.", names.subject(at)),
        },
        (_, None) if all == 0 => "No client has written yet.".into(),
        (_, None) => "No write has succeeded yet.".into(),
        (_, Some(took)) if all == 1 => format!("The write took {took}."),
        (_, Some(took)) if done == 2 && all == 2 => format!("Both writes succeeded, in {took} on average."),
        (_, Some(took)) if done == all => format!("All {all} writes succeeded, in {took} on average."),
        (_, Some(took)) => format!("{done} of {all} writes succeeded, in {took} on average."),
    };
    let write = followed.filter(|at| trace.operation(*at).kind.is_write() && trace.operation(*at).matched);
    let said = write.and_then(|write| loss::said_ok(names, write)).filter(|_| names.replicas() > 1).map(
        |(said, _)| match story.elections() {
            Some(_) => format!("A write needs a majority. {}", with(story, None, said)),
            None => with(story, Some(Rule::Waiting), said),
        },
    );
    (title, sentences([said.unwrap_or_default(), at_risk(story).unwrap_or_default().1]))
}

/// The longest time for which an acknowledged write was on only one node, and a sentence about it.
fn at_risk(story: &Story) -> Option<(u64, String)> {
    let trace = Some(story.trace()).filter(|_| story.elections().is_none())?;
    let exposed = story.evidence().spans.exposed.all().iter();
    let ns = exposed
        .map(|span| span.to_ns.min(trace.end_ns).saturating_sub(span.from_ns))
        .max()
        .filter(|ns| *ns > 0)?;
    let state = if trace.events.iter().any(|event| matches!(event.what, EventKind::StopsWaiting(_))) {
        format!(" The {} had stopped waiting for its {}.", trace.words.leader, trace.words.followers)
    } else if trace.splits.iter().any(|split| split.to_ns >= trace.end_ns) {
        " A link is still down.".into()
    } else {
        String::new()
    };
    Some((ns, format!("For up to {}, only one node had an acknowledged write.{state}", span(ns))))
}

/// For several setups in which nothing went wrong. The table has the time of each.
pub(super) fn compared(stories: &Stories) -> Words {
    let times = stories.setups.iter().filter_map(|it| Some((mean_ns(it.story.trace(), true)?, &it.title)));
    let title = match (times.clone().min_by_key(|it| it.0), times.max_by_key(|it| it.0)) {
        (Some((fastest_ns, _)), Some((slowest_ns, _))) if span(fastest_ns) == span(slowest_ns) => {
            format!("Writes took {} wherever they succeeded.", span(fastest_ns))
        }
        (Some((fastest_ns, fastest)), Some((slowest_ns, slowest))) => {
            format!(
                "Writes took {} with “{fastest}”, and {} with “{slowest}”.",
                span(fastest_ns),
                span(slowest_ns)
            )
        }
        _ => "No write has succeeded yet.".into(),
    };
    let risks = stories.setups.iter().filter_map(|it| Some((at_risk(&it.story)?, &it.title)));
    let risk = risks.max_by_key(|((ns, _), _)| *ns).map(|((_, words), title)| format!("“{title}”: {words}"));
    (title, risk.unwrap_or_default())
}
