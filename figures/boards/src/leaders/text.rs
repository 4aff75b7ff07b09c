//! Headlines and explanations, all derived from the run.

use super::{RuleRun, comparison::Ending, rules::describe};
use crate::{
    text::{Unit, instant, several, span},
    timeline::text::{changed_members, is_cut_at_end},
    view::Headline,
};
use quorate_model::{
    consistency::{Guarantee, Merge},
    protocol::multi_leader::{Clock, Deletes},
    storage::conflict::Conflict,
    trace::{ActorAt, Arrival, EventKind, OpKind, Operation, Outcome, Topic, VersionAt},
};

pub(super) fn headline(run: &RuleRun) -> Headline {
    let (trace, price) = (run.trace(), price(run));
    let avoids_conflicts = matches!(run.rule(), Conflict::Home | Conflict::Certify);
    let retry = "A client got no answer and tried again. The usual cure is an id on each request, so that the leader can skip a repeat.";
    let (title, second) = match run.ending() {
        Ending::Halted(node, version) => {
            ("Replication stopped with an error.".into(), why_halted(run, node, version))
        }
        Ending::ClaimedTwice(both) => claimed_twice(run, both),
        Ending::Miscounted { count, increments } => (
            format!("After {}, the counter says {count}.", several(increments, "increment", "increments")),
            if count > increments {
                retry.into()
            } else {
                "Each leader read its count and wrote it back. Readers see only one of the results.".into()
            },
        ),
        Ending::Diverged => (
            "Every edit has arrived, and the replicas still disagree.".into(),
            if run.rule() == Conflict::None {
                price
            } else {
                "One leader kept a write that another one rejected.".into()
            },
        ),
        Ending::Lost(version, merge) => lost(run, version, merge),
        Ending::AppliedTwice => ("A write took effect twice.".into(), retry.into()),
        Ending::TakenAway(version) => (
            format!("{} was lost with a removed node.", run.write(version)),
            format!("{} got an “ok”, but no remaining node has the write.", run.writer(version)),
        ),
        Ending::Stranded(version) => (
            format!("{} is only on nodes that are down.", run.write(version)),
            format!(
                "{} got an “ok” before it left {}. It is lost unless those nodes return.",
                run.writer(version),
                run.dc_name(run.origin(version))
            ),
        ),
        Ending::Unanswered(write) if adds_to_siblings(run, write) => (
            format!("{}’s retry found two counts, and couldn’t add 1.", trace.name(write.client)),
            "Keeping both values doesn’t suit a counter. A reader has to merge them first, and can’t tell which increments each has.".into(),
        ),
        Ending::Unanswered(write) if write.kind == OpKind::Increment && !run.rule().can_count() => (
            "Nothing was counted.".into(),
            "This rule merges texts or lists, so it refuses to add 1.".into(),
        ),
        Ending::Unanswered(write) => (
            format!("There was no “ok” for {}.", without_ok(run, write)),
            if write.end_ns.is_none() && !trace.messages.iter().any(|it| matches!(it.arrival, Arrival::Lost(..))) {
                format!("The run ended while {} was still waiting.", trace.name(write.client))
            } else if avoids_conflicts { price } else { "Its client can’t tell whether it took effect.".into() },
        ),
        Ending::Unsettled => (
            "The leaders haven’t finished syncing.".into(),
            if is_cut_at_end(trace) { "A link is still down." } else if avoids_conflicts { "The last change hasn’t reached every leader." } else { "Until all changes have arrived, nobody knows whether they conflict." }.into(),
        ),
        Ending::Refused(write) => (
            format!("{}’s write was refused, so nothing was lost silently.", trace.name(write.client)),
            if run.rule() == Conflict::Certify {
                price
            } else {
                "This kind of write doesn’t suit the data type, or the node no longer leads.".into()
            },
        ),
        Ending::Merged(merge) => match outage(run) {
            Some(title) => (title, merged(run, merge)),
            None => (merged(run, merge), price),
        },
        Ending::Replaced([old, new]) => (
            format!("There was no conflict: {} simply replaced {}.", run.write(new), run.write(old)),
            format!(
                "{} To notice the other edit, {} would need a compare-and-set.",
                if run.origin(old) == run.origin(new) || avoids_conflicts {
                    format!("One leader put them in order, and a write took up to {}.", span(run.slowest_write_ns().unwrap_or(0)))
                } else {
                    format!("{} had already arrived from the other leader.", run.write(old))
                },
                run.writer(new)
            ),
        ),
        Ending::NoConflict => changed_members(trace, u64::MAX)
            .map_or_else(|| no_conflict(run), |headline| (headline.title.to_string(), headline.second.to_string())),
    };
    let system = run.system().map(|(chosen, _)| format!("{}: ", chosen.title()));
    Headline::new(title, system.unwrap_or_default() + &second)
}

/// Describes the rule's cost. For a real system, returns only the first sentence, because the rest may not apply: Galera, for
/// example, keeps working as long as it has a majority.
fn price(run: &RuleRun) -> String {
    let price = describe(run.rule()).price;
    price.split_inclusive('.').next().filter(|_| run.system().is_some()).unwrap_or(price).into()
}

/// Says in a few words how the rule resolves a conflict.
pub(super) fn how(run: &RuleRun) -> &'static str {
    match (run.rule(), run.clock()) {
        (Conflict::Lww, Clock::None) => "The higher node number wins",
        (Conflict::Lww, Clock::Edits | Clock::EditsThenTime) => "The value with more edits stays",
        (rule, _) => describe(rule).how,
    }
}

fn lost(run: &RuleRun, version: VersionAt, merge: &Merge) -> (String, String) {
    if run.rule() == Conflict::Union {
        return (
            format!("An item that {} had removed came back.", run.writer(version)),
            "A union can’t tell a removed item from one that was never there.".into(),
        );
    }
    let write = run.write(version);
    let versions = &run.trace().versions;
    let tries = versions.iter().filter(|(_, other)| other.op == versions.get(version).op).count();
    let title = if tries > 1 {
        format!("{} sent the same write again, and one try was overwritten.", run.writer(version))
    } else if versions.len() == 2 {
        format!("Both edits were accepted. Then {write} was silently lost.")
    } else {
        format!("{write} was accepted, then silently lost.")
    };
    (title, why_lost(run, version, merge).unwrap_or_else(|| price(run)))
}

fn why_halted(run: &RuleRun, node: ActorAt, version: VersionAt) -> String {
    let trace = run.trace();
    let halt = trace.events.iter().position(|event| event.what == EventKind::Halted(version)).unwrap_or(0);
    let row = run.merges.all.iter().rfind(|merge| {
        (merge.event as usize) < halt && merge.node == node && merge.key == trace.versions.get(version).key
    });
    let (verb, problem) = if row.is_some_and(|row| row.value.is_some()) {
        ("inserted", "already had")
    } else {
        ("changed", "had deleted")
    };
    format!(
        "{} {verb} a row that {} {problem}. Somebody must repair it by hand.",
        run.writer(version),
        run.dc_name(run.dc(node))
    )
}

fn claimed_twice(run: &RuleRun, both: [VersionAt; 2]) -> (String, String) {
    let version = run.trace().versions.get(both[0]);
    let ([one, other], key) = (both.map(|at| run.writer(at)), run.trace().texts.get(version.key));
    if run.trace().operation(version.op).kind == OpKind::Insert {
        let is_lost = run.has_failed(Guarantee::AcknowledgedKept) || run.has_failed(Guarantee::SeenFirst);
        let loss = match is_lost {
            _ if run.has_failed(Guarantee::Converged) => ", and the replicas disagree",
            true => ", and one row was lost",
            false => "",
        };
        return (
            format!("{one} and {other} both got the id {key}{loss}."),
            "Each leader counted by itself, so two different rows conflict as if they were one. A rule that picks a winner loses the other row.".into(),
        );
    }
    (
        format!("{one} and {other} were both told that the {key} is theirs."),
        "Each leader checked only its own copy. No merge can take an “ok” back.".into(),
    )
}

/// The title for a conflict in which an edit was delayed because its whole data centre went down and came back.
fn outage(run: &RuleRun) -> Option<String> {
    let (merges, events) = (&run.merges.all, &run.trace().events);
    merges.iter().filter(|merge| !merge.rivals.is_empty()).find_map(|merge| {
        let (home, other) = (run.origin(merge.version), run.dc(merge.node));
        let first_in = |dc| merges.iter().find(|one| one.version == merge.version && run.dc(one.node) == dc);
        let on_its_way = events.get(first_in(home)?.event as usize..first_in(other)?.event as usize)?;
        let mut down = Vec::new();
        let has_returned = on_its_way.iter().filter(|event| run.dc(event.actor) == home).any(|event| {
            let was_dark = run.nodes(home).all(|node| down.contains(&node));
            match event.what {
                EventKind::Killed | EventKind::Crashed => down.push(event.actor),
                EventKind::Restarted => down.retain(|node| *node != event.actor),
                _ => {}
            }
            was_dark && event.what == EventKind::Restarted
        });
        let [home, other] = [home, other].map(|dc| run.dc_name(dc));
        has_returned
            .then(|| format!("{home} went down, and came back with an edit that {other} had not seen."))
    })
}

fn merged(run: &RuleRun, merge: &Merge) -> String {
    let value = run.value(merge.value);
    match run.rule() {
        _ if merge.kept.len() == 1 => "The edits conflicted, but the leaders agree again.".into(),
        Conflict::CrdtCounter => format!("The leaders counted at the same time, and agree on {value}."),
        Conflict::Siblings | Conflict::Vectors => {
            format!("The edits conflicted, and were kept as “{value}”.")
        }
        Conflict::ShowOne => format!("The edits conflicted. Readers saw only “{value}”."),
        _ => format!("The edits conflicted, and were merged into “{value}”."),
    }
}

fn no_conflict(run: &RuleRun) -> (String, String) {
    let trace = run.trace();
    let Some(slowest) = run.slowest_write_ns().map(span) else {
        return (
            "Nobody has written anything yet.".into(),
            "Press the name of a data centre to add a write.".into(),
        );
    };
    let takeover = run.takeovers.iter().find(|(_, node)| *node != run.leader(run.dc(*node), 0));
    let echo = trace.events.iter().find_map(|event| match event.what {
        EventKind::Duplicate(version) if trace.versions.get(version).dot.0 == event.actor => Some(version),
        _ => None,
    });
    match (run.rule(), takeover, echo) {
        (Conflict::Home | Conflict::Certify, ..) => {
            let denied = run.writes().find(|write| write.outcome == Outcome::Ok && !write.matched);
            let news = denied.map_or_else(|| "There was no conflict.".into(), |write| format!("{} was told “no”.", trace.name(write.client)));
            (format!("{news} The slowest write took {slowest}."), price(run))
        }
        (_, Some(&(_, node)), _) => (
            format!(
                "{} took over in {}.",
                trace.name(node),
                run.dc_name(run.dc(node))
            ),
            "A failover concerns only one data centre. The others go on writing. No write was lost here, but one that only the old leader had would be, unless that leader returns.".into(),
        ),
        (.., Some(version)) => (
            format!(
                "{} came back to {}, which ended the loop.",
                run.write(version),
                run.dc_name(run.origin(version))
            ),
            "Each change carries the name of its first leader and a number, so nobody applies it twice."
                .into(),
        ),
        _ => (
            "There was no conflict, and all running replicas agree.".into(),
            format!("No write waited for another data centre. The slowest took {slowest}."),
        ),
    }
}

/// Explains why a write was lost under the last-write-wins rule.
fn why_lost(run: &RuleRun, lost: VersionAt, merge: &Merge) -> Option<String> {
    let won = *merge.kept.first().filter(|_| run.rule() == Conflict::Lww)?;
    let [loser, winner] = [lost, won].map(|at| run.trace().versions.get(at));
    let [lost_ns, won_ns] = [lost, won]
        .map(|at| run.merges.all.iter().find(|merge| merge.version == at).map_or(0, |merge| merge.at_ns));
    let (who, other, gap) = (run.writer(lost), run.writer(won), span(lost_ns.abs_diff(won_ns)));
    let order = match lost_ns.cmp(&won_ns) {
        _ if loser.knows(winner) => format!("{who} wrote after {} had arrived.", run.write(won)),
        core::cmp::Ordering::Greater => format!("{who} wrote {gap} after {other}."),
        core::cmp::Ordering::Less => {
            format!("{other} wrote {gap} after {who}, before {} had arrived.", run.write(lost))
        }
        core::cmp::Ordering::Equal => "Both wrote at the same moment.".into(),
    };
    let ahead_ns = (winner.local_us - loser.local_us) * 1_000 + lost_ns as i64 - won_ns as i64;
    if run.depends_on_clocks()
        && !is_by_kind(run, [lost, won])
        && lost_ns > won_ns
        && ahead_ns > 0
        && winner.clock_us > loser.clock_us
    {
        let (place, ahead) = (run.dc_name(run.origin(won)), span(ahead_ns as u64));
        return Some(format!(
            "{order} But the clock in {place} is {ahead} ahead, so {} looked newer.",
            run.write(won)
        ));
    }
    Some(format!("{order} {}", decision(run, lost, won)))
}

/// True if exactly one of the writes is a deletion, and this decides the conflict.
fn is_by_kind(run: &RuleRun, writes: [VersionAt; 2]) -> bool {
    let [one, other] = writes.map(|at| run.trace().versions.get(at).value.is_none());
    one != other && run.scenario.modes()[0].multi.deletes != Deletes::Equal
}

/// Says why one write beat another.
pub(super) fn decision(run: &RuleRun, lost: VersionAt, won: VersionAt) -> String {
    let [loser, winner] = [lost, won].map(|at| run.trace().versions.get(at));
    let (write, is_tie) = (run.write(won), loser.clock_us == winner.clock_us);
    match (run.rule(), run.clock()) {
        (Conflict::Union, _) => "The lists are joined.".into(),
        (Conflict::Higher, _) => "The higher value stays.".into(),
        (rule, _) if rule == Conflict::Merge || is_by_kind(run, [lost, won]) => {
            if winner.value.is_none() { "A deletion beats an update." } else { "An update beats a deletion." }
                .into()
        }
        (Conflict::None, _) => format!("{write} arrived last."),
        (_, Clock::None) => "The higher node number wins.".into(),
        (_, Clock::EditsThenTime) if is_tie => {
            "With equally many edits, the later second wins. In the same second, the higher node number does."
                .into()
        }
        (_, Clock::Hybrid) if is_tie => {
            "With equal times, the clock’s counter decides, then the node.".into()
        }
        (_, Clock::Edits) if is_tie => "With equally many edits, the higher node number wins.".into(),
        _ if is_tie => "The timestamps are equal, so the higher node number wins.".into(),
        (_, Clock::Edits | Clock::EditsThenTime) => format!("{write} has more edits behind it."),
        _ => format!("{write} has the later timestamp."),
    }
}

/// Names the writes that were not acknowledged: "Ben’s write" or "2 writes".
fn without_ok(run: &RuleRun, first: &Operation) -> String {
    match run.writes().filter(|write| write.done_ns().is_none()).count() {
        0 | 1 => format!("{}’s write", run.trace().name(first.client)),
        count => format!("{count} writes"),
    }
}

/// True if an increment was refused because the key had several values.
fn adds_to_siblings(run: &RuleRun, write: &Operation) -> bool {
    let trace = run.trace();
    let mut refusals = trace.messages.iter().filter(|message| message.topic == Topic::Refused);
    run.rule() == Conflict::Siblings
        && write.kind == OpKind::Increment
        && refusals.any(|refusal| {
            refusal.op.is_some_and(|op| trace.operation(op) == write)
                && run.leader(run.dc(refusal.from), refusal.sent_ns) == refusal.from
        })
}

/// The result of a rule in a few words, and whether it is good.
pub(super) fn verdict(run: &RuleRun) -> (Option<bool>, String) {
    let bad = |text: String| (Some(false), text);
    match run.ending() {
        Ending::Halted(..) => bad("Replication stops".into()),
        Ending::ClaimedTwice(_) => bad("Given away twice".into()),
        Ending::Miscounted { count, increments } => bad(format!("Counts {count}, not {increments}")),
        Ending::Diverged => bad("They stay different".into()),
        Ending::Lost(..) if run.rule() == Conflict::Union => bad("A removed item is back".into()),
        Ending::Lost(..) if run.has_failed(Guarantee::AppliedOnce) => {
            bad("An edit is overwritten, and a retry is applied again".into())
        }
        Ending::Lost(version, _) => bad(format!("{} is lost, silently", run.write(version))),
        Ending::AppliedTwice => bad("A write counts twice".into()),
        Ending::TakenAway(_) => bad("A write is lost".into()),
        Ending::Stranded(_) => (None, "A write is out of reach".into()),
        Ending::Unanswered(write) if adds_to_siblings(run, write) => {
            bad("The retry can’t add 1 to two counts".into())
        }
        Ending::Unanswered(write) => bad(format!("No “ok” for {}", without_ok(run, write))),
        Ending::Unsettled => (None, "Not in sync yet".into()),
        Ending::Refused(_) if run.rule() != Conflict::Certify => (None, "A write is refused".into()),
        Ending::Refused(write) => {
            (Some(true), format!("{} is refused: another write is under way", run.trace().name(write.client)))
        }
        Ending::Merged(_) => (Some(true), "Nothing is lost".into()),
        Ending::Replaced([old, new]) => {
            (None, format!("No conflict: {} replaces {}", run.write(new), run.write(old)))
        }
        Ending::NoConflict if run.avoids_the_lost_message() => {
            (None, "Not tested: here, no message gets lost".into())
        }
        Ending::NoConflict if run.writes().filter(|write| write.kind == OpKind::Insert).count() > 1 => {
            (Some(true), "The other row gets another id".into())
        }
        Ending::NoConflict => match run.writes().find(|write| write.outcome == Outcome::Ok && !write.matched)
        {
            Some(denied) => (Some(true), format!("{} is told “no”", run.trace().name(denied.client))),
            None => (Some(true), "No conflict".into()),
        },
    }
}

pub(super) fn why(run: &RuleRun) -> Vec<String> {
    let definition =
        "Two writes are in conflict if they change the same key, and neither leader had seen the other one.";
    let conflict = match (run.rule(), run.ending()) {
        (Conflict::Certify, Ending::Refused(_)) => format!(
            "{definition} With this rule, a write stays hidden until all leaders have agreed. So writes conflict for longer than with the other rules."
        ),
        (Conflict::Home | Conflict::Certify, _) => definition.into(),
        (_, Ending::NoConflict) => return vec![format!("{definition} That didn’t happen here.")],
        (Conflict::Lww, Ending::Lost(lost, merge)) if merge.rivals.is_empty() => {
            let stamp = |at| run.trace().versions.get(at).clock_us;
            let reason = match merge.kept.first() {
                Some(won) if !run.depends_on_clocks() || stamp(*won) <= stamp(lost) => {
                    decision(run, lost, *won)
                }
                _ => "It only compares timestamps, so a fast clock can beat a later write.".into(),
            };
            return vec![format!(
                "{definition} These weren’t, but last write wins doesn’t check that. {reason}"
            )];
        }
        (Conflict::Lww, _) => {
            format!(
                "{definition} Last write wins doesn’t even have to notice that. It just picks one of the two."
            )
        }
        (Conflict::Siblings, _) => format!(
            "{definition} To find out, each write carries a version vector. It has one count per leader: how many of its writes had been seen."
        ),
        _ => definition.into(),
    };
    let price = describe(run.rule()).price;
    let clock = match (run.clock(), run.ending()) {
        _ if run.rule() != Conflict::Lww => None,
        (Clock::Wall | Clock::Seconds, Ending::Lost(lost, merge)) => {
            let is_by_clock = merge.kept.first().is_some_and(|won| !is_by_kind(run, [lost, *won]));
            is_by_clock.then_some("Even with exact clocks, one of the writes is lost.")
        }
        (Clock::Lamport | Clock::Hybrid, _) => Some(
            "With a logical clock, a write always beats the writes that it has seen. Of two concurrent writes, one is still lost.",
        ),
        _ => None,
    };
    [
        Some(conflict.as_str()),
        (run.system().is_none() && headline(run).second != price).then_some(price),
        clock,
    ]
    .into_iter()
    .flatten()
    .map(Into::into)
    .collect()
}

pub(super) fn timestamp(run: &RuleRun, version: VersionAt) -> Option<String> {
    let stamp = run.trace().versions.get(version).clock_us;
    let time = format!("{}{}", if stamp < 0 { "−" } else { "" }, instant(stamp.unsigned_abs() * 1_000));
    match run.clock() {
        _ if !matches!(run.rule(), Conflict::Lww | Conflict::ShowOne) => None,
        Clock::None => None,
        Clock::Seconds => Some(format!("timestamp {}", Unit::S.after(&(stamp / 1_000_000).to_string()))),
        Clock::Wall => Some(format!("timestamp {time}{}", clock_error(run, version))),
        Clock::Hybrid => Some(format!("timestamp {time}, counter {}", hybrid_counter(run, version))),
        Clock::Lamport => Some(format!("Lamport time {stamp}")),
        Clock::Edits | Clock::EditsThenTime => Some(format!("edit number {stamp}")),
    }
}

/// Explains a timestamp that doesn't match the time axis.
fn clock_error(run: &RuleRun, version: VersionAt) -> &'static str {
    let first = run.merges.all.iter().find(|merge| merge.version == version);
    let true_us = first.map_or(0, |merge| merge.at_ns / 1_000) as i64;
    match run.trace().versions.get(version).local_us - true_us {
        ..=-500 => ", by a slow clock",
        500.. => ", by a fast clock",
        _ => "",
    }
}

/// The counter part of a hybrid timestamp, which the trace doesn't record. It is one more than the highest counter that the leader
/// had seen with the same clock time, or 0 if there was none.
fn hybrid_counter(run: &RuleRun, version: VersionAt) -> u32 {
    let versions = &run.trace().versions;
    let mut counters: Vec<u32> = Vec::new();
    for (_, new) in versions.iter().take(version.at() + 1) {
        let seen = versions
            .iter()
            .zip(&counters)
            .filter(|((_, old), _)| old.clock_us == new.clock_us && new.knows(old));
        counters.push(seen.map(|(_, counter)| counter + 1).max().unwrap_or(0));
    }
    counters[version.at()]
}
