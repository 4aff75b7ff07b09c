//! Checks the rows of a story against the events of its trace, without the code that found them.

use super::require;
use quorate_figures::story::{BeatKind, Diagram, NodeState, Point, Row, Story, Weight};
use quorate_model::trace::{
    ActorAt, Arrival, EventKind, OpAt, OpKind, Outcome, Running, StorageKind, Topic, Trace,
};

pub(super) fn judge(story: &Story, diagram: &Diagram) -> Result<(), String> {
    let rows: Vec<&Row> = diagram.rows.iter().map(|(row, _)| row).collect();
    let facts = rows.iter().filter(|row| row.beat.weight == Weight::Fact).count();
    require(facts == 1, || format!("{facts} rows have the fact"))?;
    require(rows.is_sorted_by_key(|row| row.beat.at_ns), || "the rows are out of order".into())?;
    require(rows.is_sorted_by_key(|row| row.state_ns), || "the bands go back in time".into())?;
    require(is_true(story.trace(), story.fact.point), || format!("{:?} is false", story.fact))?;
    for op in story.fact.point.requests() {
        let tells_it = |row: &&Row| matches!(row.beat.kind, BeatKind::Request(it) | BeatKind::Ends { request: it, .. } if it == op);
        require(rows.iter().any(tells_it), || format!("no row says how {op:?} ends"))?;
    }
    for pair in rows.windows(2) {
        let is_down = |node| {
            story
                .nodes()
                .enumerate()
                .any(|(at, it)| it == node && pair.iter().all(|row| row.nodes[at].running != Running::On))
        };
        let messages = pair[1].beat.messages.iter().map(|at| story.trace().message(*at));
        // After a crash, the machine still refuses connections.
        let mut senders = messages.filter(|message| message.topic != Topic::Closed);
        // A message that was on its way outlives its sender.
        let is_wrong = senders.any(|message| is_down(message.from) && message.sent_ns > pair[1].state_ns);
        require(!is_wrong, || format!("in {:?}, a node that is down sends a message", pair[1].beat))?;
    }
    for row in rows {
        require(has_its_messages(story.trace(), row), || format!("{:?} has the wrong messages", row.beat))?;
        for (node, state) in story.nodes().zip(&row.nodes) {
            let name = story.trace().name(node);
            require(agrees(story, node, state, row.state_ns), || {
                format!("{name} isn't {state:?} at {} ns", row.state_ns)
            })?;
        }
    }
    Ok(())
}

fn is_true(trace: &Trace, point: Point) -> bool {
    let op = |at: OpAt| trace.operation(at);
    // The "ok" may get lost on its way.
    let is_acknowledged = |at| {
        op(at).kind.is_write() && trace.messages.iter().any(|it| (it.topic, it.op) == (Topic::Done, Some(at)))
    };
    match point {
        Point::Lost { write, .. } | Point::Stranded(write) => is_acknowledged(write),
        Point::ClaimedTwice(writes) => writes.into_iter().all(is_acknowledged),
        Point::StaleRead { read, missed, earlier } => {
            let is_known = op(earlier.unwrap_or(missed)).done_ns().is_some_and(|ns| ns <= op(read).start_ns);
            let is_found = earlier.is_none_or(|earlier| op(earlier).result == op(missed).value);
            op(read).kind == OpKind::Get && op(read).result != op(missed).value && is_known && is_found
        }
        Point::Conflict { writes: [one, other], .. } => one != other && op(one).key == op(other).key,
        Point::Unanswered(request) => op(request).outcome != Outcome::Ok,
        _ => true,
    }
}

fn has_its_messages(trace: &Trace, row: &Row) -> bool {
    row.beat.messages.iter().map(|at| trace.message(*at)).all(|message| match &row.beat.kind {
        BeatKind::Request(op)
        | BeatKind::Sends(op)
        | BeatKind::SendsAgain(op)
        | BeatKind::Ends { request: op, .. } => {
            message.op == Some(*op) && [message.from, message.to].contains(&trace.operation(*op).client)
        }
        BeatKind::Copies { from, reached, missed, .. } => {
            let receivers = if matches!(message.arrival, Arrival::At(_)) { reached } else { missed };
            message.from == *from && receivers.contains(&message.to)
        }
        BeatKind::Consults { coordinator, replicas, .. } => {
            message.to == *coordinator && replicas.contains(&message.from)
        }
        _ => row.beat.weight == Weight::Fact,
    })
}

/// Logs are only checked for writes that can't be there: the trace doesn't have all their changes.
fn agrees(story: &Story, node: ActorAt, state: &NodeState, at_ns: u64) -> bool {
    let (trace, mut running, mut stored, mut logged) = (story.trace(), Running::On, Vec::new(), Vec::new());
    for event in
        trace.events.iter().take_while(|event| event.at_ns <= at_ns).filter(|event| event.actor == node)
    {
        match event.what {
            EventKind::Killed | EventKind::Crashed => running = Running::Off,
            EventKind::Paused => running = Running::Paused,
            EventKind::Restarted | EventKind::Resumed => running = Running::On,
            EventKind::Stored { version, .. } => stored.push(trace.versions.get(version).op),
            EventKind::Dropped { version, .. } => stored.retain(|op| *op != trace.versions.get(version).op),
            EventKind::Accepted { op, .. } | EventKind::Received { op, .. } => logged.push(op),
            EventKind::Installed { .. } => logged.extend((0..trace.operations.len() as u32).map(OpAt)),
            _ => {}
        }
    }
    stored.retain(|op| Some(trace.operation(*op).key) == story.key);
    stored.sort();
    stored.dedup();
    let is_possible = |op: &OpAt| {
        let write = trace.operation(*op);
        Some(write.key) == story.key
            && write.start_ns <= at_ns
            && (story.elections().is_some() || logged.contains(op))
    };
    let has_writes = if trace.keeps == StorageKind::Log {
        state.writes.iter().all(is_possible)
    } else {
        state.writes == stored
    };
    has_writes && (state.running == running || !state.is_member)
}
