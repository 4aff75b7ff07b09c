//! Stories describe what a cluster does, in prose and with the output of real runs. The files in `tests/stories` have comments
//! (`#`) and commands. The output of each command follows it, up to an empty line. `cargo xtask bless` updates all outputs.
//!
//! | command | prints |
//! |---|---|
//! | `run <fields>` | nodes, clients and the duration. The fields are those of an address, with a leader by default |
//! | `stop <steps> <fields>` | the same for a run that ends after this many steps |
//! | `trace [from [to]]` | the events between two instants in ms, without heartbeats |
//! | `turns [from [to]]` | only the turning points: crashes, suspicions, leaders that start or step down, discarded entries |
//! | `state <ms>` | the data of each replica at an instant. Without a leader, its versions and its hints for others |
//! | `operations` | the clients' requests and their outcomes |
//! | `verdicts` | the guarantees that were violated, and those that held |
//! | `lost` | every acknowledged write that was lost |

use quorate_core::{
    consistency::{self, Finding, Verdict},
    results::Simulation,
    scenario::{Scenario, parse},
    trace::{Actor, ActorAt, Moment, Names, Role, Running, Trace, VersionAt, describe},
};
use quorate_tests::golden;
use std::{fmt::Write, fs, path::Path};

#[test]
fn stories_have_the_recorded_output() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("stories");
    let mut names: Vec<_> = fs::read_dir(folder).unwrap().map(|file| file.unwrap().path()).collect();
    names.sort();
    assert!(names.len() >= 30, "{} stories", names.len());
    for path in names {
        let name = path.file_name().unwrap().to_string_lossy().into_owned();
        golden(&format!("../stories/{name}"), &rerun(&fs::read_to_string(&path).unwrap(), &name));
    }
}

/// Reruns a story's commands and returns the story with their current output.
fn rerun(story: &str, name: &str) -> String {
    let (mut text, mut run, mut is_output) = (String::new(), None, false);
    for line in story.lines() {
        is_output &= !line.is_empty();
        if is_output {
            continue;
        }
        let _ = writeln!(text, "{line}");
        if !line.is_empty() && !line.starts_with('#') {
            is_output = true;
            text += &answer(line, &mut run).unwrap_or_else(|| panic!("{name}: `{line}` is no command here"));
        }
    }
    text
}

/// Executes a command and returns its output. `run` keeps the latest run for later commands.
fn answer(command: &str, run: &mut Option<Trace>) -> Option<String> {
    let (verb, rest) = command.split_once(' ').unwrap_or((command, ""));
    if matches!(verb, "run" | "stop") {
        let (most, fields) = if verb == "stop" { rest.split_once(' ')? } else { ("2000000", rest) };
        let trace = played(fields, most.parse().ok()?);
        let header = describe(&trace).lines().next().map(|line| format!("{line}\n"));
        *run = Some(trace);
        return header;
    }
    let trace = run.as_ref()?;
    Some(match verb {
        "trace" => events(trace, rest, |_| true),
        "turns" => events(trace, rest, is_turn),
        "state" => state(trace, rest.parse().ok()?),
        "operations" => operations(trace),
        "verdicts" => verdicts(trace),
        "lost" => lost(trace),
        _ => return None,
    })
}

fn played(fields: &str, max_steps: u64) -> Trace {
    let replication = if fields.contains("repl=") { "" } else { "repl=leader&" };
    let address = format!("v=1&{replication}show=time&{fields}");
    let parsed = parse(&address);
    assert_eq!(parsed.problems, vec![], "{address}");
    let scenario: Scenario = parsed.scenario;
    assert_eq!(scenario.experiment().ignored_lines(scenario.now()), vec![], "{address}");
    Simulation::trace_at_most(&scenario, 0, max_steps).unwrap_or_else(|why| panic!("{address}: {why}"))
}

/// Phrases that identify a run's turning points: leader changes, nodes starting or stopping, and log changes other than normal
/// appends.
const TURNS: [&str; 23] = [
    "leads in",
    "steps down",
    "suspects",
    "trusts",
    "dies",
    "loses power",
    "starts again",
    "pauses",
    "goes on",
    "discards",
    "has no lease",
    "goes on without",
    "is in sync with",
    "cannot apply",
    "cannot follow",
    "refuses writes",
    "replaces ",
    "purges ",
    "forgets ",
    "keeps ",
    "has delivered ",
    "gives up ",
    "finds different versions",
];

fn is_turn(line: &str) -> bool {
    TURNS.iter().any(|turn| line.get(16..).is_some_and(|rest| rest.contains(turn)))
}

fn events(trace: &Trace, window: &str, is_shown: impl Fn(&str) -> bool) -> String {
    let mut ends = window.split_whitespace().map(|ms| ms.parse::<f64>().expect("instants are in ms"));
    let (from, to) = (ends.next().unwrap_or(0.0), ends.next().unwrap_or(f64::INFINITY));
    let shown = describe(trace);
    let lines = shown.lines().skip(1).take_while(|line| *line != "operations");
    let is_within = |line: &&str| {
        let at = line.split_whitespace().next().and_then(|ms| ms.parse::<f64>().ok());
        at.is_some_and(|at| from <= at && at <= to)
    };
    lines.filter(is_within).filter(|line| is_shown(line)).fold(String::new(), |text, line| text + line + "\n")
}

fn operations(trace: &Trace) -> String {
    let shown = describe(trace);
    let lines = shown.lines().skip_while(|line| *line != "operations").skip(1);
    lines.fold(String::new(), |text, line| text + line + "\n")
}

/// Each node's versions and hints.
fn held(trace: &Trace, moment: &Moment) -> String {
    let names = Names::new(trace);
    let mut text = String::new();
    for (at, actor) in moment.actors().filter(|(at, _)| matches!(trace.actor(*at), Actor::Node(_))) {
        let running = match actor.running {
            Running::Off => " is off,",
            Running::Paused => " pauses,",
            Running::On => "",
        };
        let has = actor.versions.iter().map(|version| names.version(*version));
        let kept = |(whom, version): &(ActorAt, VersionAt)| {
            format!("{} for {}", names.version(*version), names.actor(*whom))
        };
        let has = has.collect::<Vec<_>>().join(", ");
        let kept = actor.hints.iter().map(kept).collect::<Vec<_>>().join(", ");
        let has = if has.is_empty() { "nothing" } else { has.as_str() };
        let kept = if kept.is_empty() { kept } else { format!("; keeps {kept}") };
        let _ = writeln!(text, "  {}{running} has {has}{kept}", names.actor(at));
    }
    text
}

fn state(trace: &Trace, ms: u64) -> String {
    let (moment, names) = (Moment::new(trace, ms * 1_000_000), Names::new(trace));
    if !trace.versions.is_empty() {
        return held(trace, &moment);
    }
    let several = moment.latest_leaders().count() > 1;
    let mut text = String::new();
    for (partition, _) in moment.latest_leaders() {
        for (node, replica) in moment.replicas(partition) {
            let role = match (moment.actor(node).map(|actor| actor.running), replica.role) {
                (Some(Running::Off), _) => "is off".into(),
                (Some(Running::Paused), _) => "pauses".into(),
                (_, Role::Leads { epoch }) => format!("leads in epoch {epoch}"),
                (_, Role::Follows) => "follows".into(),
                (_, Role::Idle) => "waits".into(),
            };
            let values = moment.values(trace, node, partition);
            let values = values.into_iter().map(|(key, value)| names.pair(key, Some(value)));
            let values = values.collect::<Vec<_>>().join(" ");
            let (head, persisted, applied) = (replica.log.head(), replica.persisted, replica.applied);
            let of = if several { format!(" of {partition}") } else { String::new() };
            let log = format!("log{of} {head}, on disk {persisted}, applied {applied}");
            let line = format!("  {} {role}, {log}: {values}", names.actor(node));
            let _ = writeln!(text, "{}", line.trim_end_matches([' ', ':']));
        }
    }
    text
}

/// Lists the guarantees that held by name, and explains each of the other verdicts in a sentence.
fn verdicts(trace: &Trace) -> String {
    let (mut text, mut passed) = (String::new(), Vec::new());
    for Verdict { rule, finding, sentence, .. } in consistency::all(trace) {
        let result = match finding {
            Finding::Held => {
                passed.push(rule.name());
                continue;
            }
            Finding::Violated(_) => "failed",
            Finding::Undecided => "undecided",
        };
        let _ = writeln!(text, "  {result} {}: {sentence}", rule.name());
    }
    let _ = writeln!(text, "  passed {}", passed.join(", "));
    text
}

fn lost(trace: &Trace) -> String {
    let names = Names::new(trace);
    let lost = consistency::lost(trace);
    if lost.is_empty() {
        return "  nothing\n".into();
    }
    lost.iter().fold(String::new(), |text, lost| text + "  " + &lost.sentence(&names) + "\n")
}
