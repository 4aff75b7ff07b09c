//! The sentence of the row that has the fact.

use crate::names::Names;
use quorate_kit::text::instant;
use quorate_model::{
    consistency::{Guarantee, LossReason},
    trace::{ActorAt, Keeps, Moment, OpAt},
};
use quorate_story::{Beat, BeatKind, Point};

/// `plain` is what the beat would say without the fact.
pub(crate) fn words(names: Names<'_>, beat: &Beat, plain: String) -> String {
    let (story, trace) = (names.0, names.0.trace());
    match story.fact.point {
        Point::Lost { write, .. } if beat.kind != BeatKind::Finding => {
            format!("{plain} without {}. It is lost", names.request(write))
        }
        Point::Lost { write, node, why, winner } => loss(names, write, node, why, winner),
        Point::ClaimedTwice([one, other]) => {
            format!(
                "{} and {} both get “ok” for the same {}",
                names.client(one),
                names.client(other),
                claim(names, one)
            )
        }
        Point::Halted { write, node } => {
            format!("{} can’t apply {}, and stops replicating", names.actor(node), names.request(write))
        }
        Point::Conflict { writes: [one, other], node } => {
            let verb = if trace.keeps == Keeps::Changes { "combines them" } else { "returns both" };
            format!(
                "{} and {} conflict. {} {verb}",
                names.subject(other),
                names.request(one),
                names.actor(node)
            )
        }
        Point::Overwritten { write, winner } => {
            let winner = winner.map_or_else(|| "Another write".into(), |winner| names.subject(winner));
            format!("{winner} replaces {}, which its client had not seen", names.request(write))
        }
        Point::StaleRead { missed, earlier, .. } => {
            let known = if earlier.is_some() { "was already read" } else { "already had its “ok”" };
            format!("{plain}, although {} {known}", names.request(missed))
        }
        Point::TwoLeaders { write, node } => {
            let moment = Moment::new(trace, story.fact.at_ns);
            let other = moment
                .latest_leader(story.partition)
                .map(|leader| leader.node)
                .filter(|other| *other != node);
            let other = other.map_or_else(|| "another node".into(), |other| names.actor(other));
            format!(
                "{} accepts {}, although {other} is {} too",
                names.actor(node),
                names.request(write),
                names.leader()
            )
        }
        Point::AppliedTwice(write) => format!("{} takes effect twice", names.subject(write)),
        Point::Broken { rule, .. } => broken(rule).into(),
        Point::Stranded(write) => format!("At the end, no running node has {}", names.request(write)),
        Point::NoLeader(_) => format!("At the end, no {} can take writes{}", names.leader(), names.group()),
        Point::Fine(None) => "The run ends without a request, and no leader is replaced".into(),
        Point::Unanswered(_) | Point::Failover { .. } | Point::Fine(Some(_)) => plain,
    }
}

fn claim(names: Names<'_>, write: OpAt) -> &'static str {
    if names.0.trace().operation(write).expected.is_none() && names.0.trace().has_repeated_id() {
        "id"
    } else {
        "key"
    }
}

fn loss(names: Names<'_>, write: OpAt, node: ActorAt, why: LossReason, winner: Option<OpAt>) -> String {
    let (lost, node) = (names.request(write), names.actor(node));
    match (why, winner) {
        (_, Some(winner)) => format!(
            "{node} keeps {}{}. {} is lost",
            names.request(winner),
            timestamps(names, winner, write),
            names.subject(write)
        ),
        (LossReason::LeaderLacks { .. }, _) => {
            format!("{node} is {}, and lacks {lost}. It is lost", names.leader())
        }
        (LossReason::NobodyHas, _) => format!("The last copy of {lost} was on {node}. It is lost"),
        (LossReason::NoLogHas, _) => format!("No log has {lost}. It is lost"),
        (LossReason::LeaderDiscarded | LossReason::Conflict | LossReason::Replaced { .. }, _) => {
            format!("{node} discards {lost}. It is lost")
        }
    }
}

/// The timestamps of two writes, if they decided between them.
fn timestamps(names: Names<'_>, winner: OpAt, loser: OpAt) -> String {
    let (scenario, versions) = (&names.0.scenario, &names.0.trace().versions);
    let clock_us =
        |op| versions.iter().find(|(_, version)| version.op == op).map(|(_, version)| version.clock_us);
    let (Some(later), Some(earlier), "lww") =
        (clock_us(winner), clock_us(loser), scenario.setting("conflict").as_str())
    else {
        return String::new();
    };
    let is_time =
        earlier >= 0 && ["lamport", "hybrid", "none"].iter().all(|clock| scenario.setting("clock") != *clock);
    let time = |us: i64| instant(us.unsigned_abs() * 1_000);
    match later.cmp(&earlier) {
        std::cmp::Ordering::Greater if is_time => {
            format!(": its timestamp, {}, beats {}", time(later), time(earlier))
        }
        std::cmp::Ordering::Greater => ": its timestamp is later".into(),
        std::cmp::Ordering::Equal => ": their timestamps tie".into(),
        std::cmp::Ordering::Less => String::new(),
    }
}

const fn broken(rule: Guarantee) -> &'static str {
    match rule {
        Guarantee::AcknowledgedKept => "An acknowledged write is lost",
        Guarantee::AppliedOnce => "A write takes effect twice",
        Guarantee::OneWriter => "Two nodes accept writes at once",
        Guarantee::SameData => "Replicas get different values from the same write",
        Guarantee::Converged => "At the end, the running replicas still differ",
        Guarantee::SeenFirst => "A write replaces one that its client had not seen",
        Guarantee::ReadYourWrites => "A client misses its own write",
        Guarantee::MonotonicReads => "A client reads older data than before",
        Guarantee::FreshReads => "A read misses a write that had its “ok”",
        Guarantee::ConsistentPrefix
        | Guarantee::MonotonicWrites
        | Guarantee::WritesFollowReads
        | Guarantee::Causal => "A client sees a write without one that came before it",
        Guarantee::CausalOrder => "A write takes effect before one that its leader had seen",
        Guarantee::Linearizable | Guarantee::Sequential => {
            "No single order of the requests explains these answers"
        }
    }
}
