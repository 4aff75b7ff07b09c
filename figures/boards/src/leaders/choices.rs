//! The actions available to readers: the control bar, the suggestions, and each mark's menu.

use super::{Comparison, RuleRun, comparison::Ending, rules::describe};
use crate::{
    board::{Field, Target},
    player::scrub_step_ns,
    text::{instant, span},
    timeline::player::{event_ns, member_choices},
    view::{BarItem, Choice},
};
use quorate_model::{
    protocol::multi_leader::Clock,
    scenario::{Edit, RequestOptions, Scenario, ScriptLine, Text, Verb},
    storage::conflict::Conflict,
    trace::{Actor, ActorAt, EventKind, Message, OpKind, Operation},
    util::{ClientId, Named, Unit, distinct, limit},
};
use std::rc::Rc;

const SKEWS: &[&str] = &["0", "1ms", "2ms", "3ms", "4ms", "5ms", "10ms", "20ms", "40ms", "60ms", "100ms"];
/// Names for new data centres.
const CITIES: [&str; 5] = ["Tokyo", "Sydney", "Lima", "Lagos", "Mumbai"];

/// The edits that switch to a rule. They also deselect any real system, because a system comes with its own rule.
pub(super) fn choose_rule(scenario: &Scenario, rule: Conflict) -> Vec<Edit> {
    let ours = [
        ("sys", "none"),
        ("clock", "wall"),
        ("overwrite", "if-newer"),
        ("deletes", "equal"),
        ("strict", "off"),
    ];
    let resets = ours.into_iter().filter(|_| scenario.modes()[0].system.is_some());
    resets.chain([("conflict", rule.id())]).map(|(key, value)| Edit::set(key, value)).collect()
}

pub(super) fn bar(run: &RuleRun) -> Vec<BarItem> {
    let last = run.dc_count() - 1;
    let leader = run.trace().actor(run.leader(last, 0)).to_string();
    let skew_ns = run
        .scenario
        .experiment()
        .skews()
        .find(|(peer, _)| peer.to_string() == leader)
        .map_or(0, |(_, ns)| ns);
    let label = format!("{}’s clock is fast by", run.dc_name(last));
    let clock =
        BarItem::ItemSlider { label, key: "skew", item: leader, value: format!("{skew_ns}ns"), stops: SKEWS };
    let clock = (run.depends_on_clocks() && skew_ns >= 0).then_some(clock);
    [link(run, last, 0).map(BarItem::Button), clock, Some(BarItem::Setting("wan".into())), keys(run)]
        .into_iter()
        .flatten()
        .collect()
}

/// A list for choosing a key, if the run has several.
fn keys(run: &RuleRun) -> Option<BarItem> {
    let keys = distinct(run.merges.all.iter().map(|merge| merge.key));
    let chosen = keys.iter().position(|key| Some(*key) == run.key).filter(|_| keys.len() > 1)?;
    let choice = |key| {
        let key = Text::new(run.trace().texts.get(key)).ok()?;
        Some(Choice::new(format!("Show key {key}"), [Edit::set("pick", key.escaped())]))
    };
    Some(BarItem::List {
        label: "Key".into(),
        chosen,
        choices: keys.into_iter().filter_map(choice).collect(),
    })
}

pub(super) fn suggestions(comparison: &Comparison) -> Vec<Choice> {
    let run = &comparison.chosen;
    let set = |label: &str, key, value| Some(Choice::new(label, [Edit::set(key, value)]));
    let card = |at: usize| {
        let (other, edits) = &comparison.cards[at];
        (!edits.is_empty()).then(|| Choice::new(describe(other.rule()).title, edits.clone()))
    };
    let (rules, is_skewed) =
        (run.scenario.modes()[0].multi, run.scenario.experiment().skews().any(|(_, ns)| ns != 0));
    let has_same_ids = !rules.interleaves_ids && run.writes().any(|write| write.kind == OpKind::Insert);
    let [last_write_wins, keep_both, crdt, home] = [1, 2, 4, 5].map(card);
    let repair = link(run, 0, 0).filter(|_| ends_split(run));
    let choices = match run.ending() {
        Ending::ClaimedTwice(_) | Ending::Halted(..) if has_same_ids => {
            [set("Take turns with ids", "offset", "on"), None]
        }
        Ending::ClaimedTwice(_) => [home, None],
        Ending::Lost(_, merge) if merge.rivals.is_empty() && rules.clock == Clock::Wall => {
            [set("Use hybrid clocks", "clock", "hybrid"), set("Use Lamport clocks", "clock", "lamport")]
        }
        Ending::Lost(..) if run.rule() == Conflict::Lww => [
            set("Correct the clock", "skew", "none").filter(|_| is_skewed && run.depends_on_clocks()),
            keep_both,
        ],
        Ending::Lost(..) | Ending::Miscounted { .. } => [crdt, None],
        Ending::Unsettled | Ending::Unanswered(_) | Ending::Stranded(_) => {
            [repair.or_else(|| Some(Choice::new("Run longer", [longer(run)]))), None]
        }
        _ => [last_write_wins, None],
    };
    choices.into_iter().chain([add_dc(&run.scenario)]).flatten().take(2).collect()
}

fn ends_split(run: &RuleRun) -> bool {
    run.trace().splits.iter().any(|split| split.to_ns == u64::MAX)
}

fn longer(run: &RuleRun) -> Edit {
    Edit::set("until", format!("{}ns", (2 * run.scenario.experiment().until_ns()).min(limit::SIM_NS)))
}

/// A choice that adds a line to the script. `verb` is in address syntax.
fn event(label: String, at_ns: u64, verb: &str) -> Option<Choice> {
    Some(Choice::new(label, [Edit::AddLine(ScriptLine::read(&format!("{at_ns}ns.{verb}")).ok()?)]))
}

/// A choice that cuts off a data centre at `at_ns`. If the network is still split when the run ends, the choice instead repairs the
/// link at that point and extends the run.
pub(super) fn link(run: &RuleRun, dc: usize, at_ns: u64) -> Option<Choice> {
    if ends_split(run) {
        let mut repair = event("Repair the link".into(), run.trace().end_ns, "heal")?;
        repair.edits.push(Edit::set("until", format!("{}ns", (3 * run.trace().end_ns).min(limit::SIM_NS))));
        return Some(repair);
    }
    let side = |is_inside: bool| {
        let actors =
            (0..run.dc_count()).filter(|other| (*other == dc) == is_inside).flat_map(|dc| run.actors(dc));
        actors.map(|at| run.trace().actor(at).to_string()).collect::<Vec<_>>().join("-")
    };
    let label =
        if run.dc_count() == 2 { "Cut the link".into() } else { format!("Cut off {}", run.dc_name(dc)) };
    event(label, at_ns, &format!("split.{}.{}", side(false), side(true)))
}

fn add_dc(scenario: &Scenario) -> Option<Choice> {
    let nodes = scenario.now().nodes();
    if scenario.now().dcs().len() >= limit::MULTI_DCS || nodes.len() + 3 > limit::MULTI_NODES {
        return None;
    }
    let number = nodes.iter().map(|node| node.site.dc.0.max(node.site.rack.0)).max()? + 1;
    let old = nodes.iter().map(|node| format!("{}.{}.{}", node.site.dc, node.site.rack, node.id));
    let new = (scenario.now().next_id().0..).take(3).map(|id| format!("d{number}.r{number}.n{id}"));
    let mut edits = vec![Edit::set("nodes", old.chain(new).collect::<Vec<_>>().join("_"))];
    let is_free =
        |city: &&str| scenario.now().dcs().iter().all(|dc| scenario.now().name_of(Unit::Dc(*dc)) != *city);
    let city = CITIES.into_iter().find(is_free);
    edits.extend(city.map(|city| Edit::set_item("names", format!("d{number}"), city)));
    Some(Choice::new("Add a data centre", edits))
}

/// A choice that crashes a unit, or restarts it if `node` is down at the instant shown.
fn power(run: &RuleRun, unit: Unit, node: ActorAt, at_ns: u64) -> Option<Choice> {
    let (trace, name) = (run.trace(), run.scenario.now().name_of(unit));
    let last = trace.events[..trace.events_until(at_ns)].iter().rfind(|event| {
        event.actor == node
            && matches!(event.what, EventKind::Killed | EventKind::Crashed | EventKind::Restarted)
    });
    if last.is_some_and(|event| event.what != EventKind::Restarted) {
        let mut restart =
            event(format!("Restart {name} at {}", instant(at_ns)), at_ns, &format!("up.{unit}"))?;
        restart.edits.extend((at_ns >= trace.end_ns).then(|| longer(run)));
        return Some(restart);
    }
    let at_ns = event_ns(at_ns, trace.end_ns);
    event(format!("Crash {name} at {}", instant(at_ns)), at_ns, &format!("crash.{unit}"))
}

pub(super) fn of_node(run: &RuleRun, node: ActorAt, at_ns: u64) -> Target {
    let values: Vec<String> = run
        .shown()
        .filter(|merge| merge.node == node && merge.at_ns <= at_ns)
        .map(|merge| format!("“{}” from {}", run.value(merge.value), instant(merge.at_ns)))
        .collect();
    let recent = &values[values.len().saturating_sub(3)..];
    let fact = if recent.is_empty() {
        "It has no value.".into()
    } else {
        format!("It has {}.", recent.join(", then "))
    };
    let role = if run.leader(run.dc(node), at_ns) == node { "leader" } else { "follower" };
    let role = if run.trace().standing(node, at_ns).is_replica() { role } else { "not a member" };
    let mut choices = Vec::new();
    if let Actor::Node(id) = run.trace().actor(node) {
        choices.extend(power(run, Unit::Node(id), node, at_ns));
        choices.extend(member_choices(&run.scenario, id, event_ns(at_ns, run.trace().end_ns)));
    }
    Target::new(format!("{}, {role} in {}", run.trace().name(node), run.dc_name(run.dc(node))), fact, choices)
}

pub(super) fn of_dc(run: &RuleRun, dc: usize, at_ns: u64) -> Target {
    let (trace, unit, leader) = (run.trace(), run.dc_unit(dc), run.leader(dc, at_ns));
    let when_ns = event_ns(at_ns, trace.end_ns);
    let nodes = run.scenario.now().nodes().iter().filter(|node| node.is_in(unit));
    let remove = Choice::new(
        format!("Remove {}", run.dc_name(dc)),
        nodes.map(|node| Edit::RemoveNode(node.id)).collect::<Vec<_>>(),
    );
    let choices = [
        power(run, unit, leader, at_ns),
        link(run, dc, when_ns),
        add_dc(&run.scenario),
        (run.dc_count() > 2).then_some(remove),
    ];
    let client =
        (1..=limit::SIM_CLIENTS).map(ClientId).find(|id| run.scenario.dc_index(Actor::Client(*id)) == dc);
    let field = Text::new(run.key.map_or("title", |key| trace.texts.get(key))).ok().map(|key| {
        let write = move |value| {
            Verb::Put(key.clone(), value, RequestOptions { client, ..RequestOptions::default() })
        };
        Field {
            label: "Write a value here",
            value: String::new(),
            edit: Rc::new(move |value| Edit::AddLine(ScriptLine { at_ns: when_ns, verb: write(value) })),
        }
    });
    let fact = format!("Its leader is {}. New events happen at {}.", trace.name(leader), instant(when_ns));
    Target { field, ..Target::new(run.dc_name(dc), fact, choices.into_iter().flatten().collect()) }
}

/// The press target for the gap between data centre `dc` and the previous one.
pub(super) fn of_gap(run: &RuleRun, dc: usize, at_ns: u64) -> Target {
    let when_ns = event_ns(at_ns, run.trace().end_ns);
    let title = format!("The link from {} to {}", run.dc_name(dc - 1), run.dc_name(dc));
    let fact = format!("New events happen at {}.", instant(when_ns));
    Target::new(title, fact, link(run, dc, when_ns).into_iter().collect())
}

pub(super) fn of_request(run: &RuleRun, operation: &Operation, title: String) -> Target {
    let fact = match operation.end_ns {
        Some(end_ns) => {
            format!("Sent at {}. It took {}.", instant(operation.start_ns), span(end_ns - operation.start_ns))
        }
        None => format!("Sent at {}, and still waiting.", instant(operation.start_ns)),
    };
    let client = |line: &ScriptLine| {
        line.verb.request_options().map(|options| Actor::Client(options.client.unwrap_or(ClientId(1))))
    };
    let mut lines = run.scenario.experiment().script().iter().enumerate();
    let Some((index, line)) = lines.find(|(_, line)| {
        line.at_ns == operation.start_ns && client(line) == Some(run.trace().actor(operation.client))
    }) else {
        return Target::new(title, fact, Vec::new());
    };
    let (at_ns, step_ns) = (line.at_ns, scrub_step_ns(run.trace().end_ns));
    let times = [at_ns.saturating_sub(5 * step_ns), at_ns + 5 * step_ns, at_ns + 50 * step_ns];
    let times = times.into_iter().filter(|ns| *ns != at_ns && *ns < run.trace().end_ns);
    let moves = times.map(|at_ns| {
        Choice::new(
            format!("Send it at {}", instant(at_ns)),
            [Edit::ReplaceLine(index, ScriptLine { at_ns, ..line.clone() })],
        )
    });
    let mut target = Target::new(
        title,
        fact,
        moves.chain([Choice::new("Remove it", [Edit::RemoveLine(index)])]).collect(),
    );
    if let Verb::Put(key, value, options) = line.verb.clone() {
        let edit = move |value| {
            Edit::ReplaceLine(index, ScriptLine { at_ns, verb: Verb::Put(key.clone(), value, options) })
        };
        target.field = Some(Field { label: "Value", value: value.to_string(), edit: Rc::new(edit) });
    }
    target
}

pub(super) fn of_message(run: &RuleRun, message: &Message, what: &str) -> Target {
    let [from, to] = [message.from, message.to].map(|at| run.trace().actor(at));
    let [sender, receiver] = [message.from, message.to].map(|at| run.dc_name(run.dc(at)));
    let choices = [
        event("Lose this message".into(), message.sent_ns, &format!("lose.{from}.{to}.1")),
        link(run, run.dc(message.to), message.sent_ns),
    ];
    Target::new(
        format!("{sender} sends {receiver} {what}"),
        format!("Sent at {}.", instant(message.sent_ns)),
        choices.into_iter().flatten().collect(),
    )
}
