//! The edits that the view offers, in its suggestions and in the menus of its discs.

use super::payment::{NAMES, Payment};
use crate::{scenes::StepGrip, target::Target, text::duration, view::Choice};
use quorate_model::{
    scenario::{CommitStory, Edit, Scenario, key},
    transactions::{BEN, Ending, Event, MS, Method, Record, Setup, interleaving::Isolation},
};

/// For each account, the key of the setting that closes it.
pub(super) const CLOSES: [&str; 2] = [key::ANN_CLOSES, key::BEN_CLOSES];

fn set(label: &str, key: &str, value: &str) -> Choice {
    Choice::new(label, [Edit::written(key, value)])
}

/// Drops the choices that would change nothing.
fn useful(scenario: &Scenario, choices: Vec<Choice>) -> Vec<Choice> {
    let changes = |edit: &Edit| scenario.with_edit(edit).is_ok_and(|after| after != *scenario);
    choices.into_iter().filter(|choice| choice.edits.iter().any(changes)).collect()
}

/// Crashes the coordinator just before it could say "commit".
fn worst_crash(scenario: &Scenario) -> Choice {
    let healthy =
        Setup { outages: Vec::new(), closes_ns: [None; 2], lost: None, ..scenario.payment(Method::TwoPhase) };
    let at_ns = Payment::new(healthy).event_ns(Event::Logs(Record::Commit)).map_or(21 * MS, |ns| ns - MS);
    set("Crash it halfway", "crash", &format!("{at_ns}ns"))
}

/// Removes the coordinator's replicas and crashes it. The crash time is recomputed, because the coordinator is now faster.
fn crash_alone(scenario: &Scenario) -> Choice {
    let edit = Edit::written(key::STANDBY, "off");
    let crash = worst_crash(scenario.with_edit(&edit).as_ref().unwrap_or(scenario));
    Choice::new("Crash it without replicas", [edit].into_iter().chain(crash.edits).collect::<Vec<_>>())
}

pub(super) fn coordinator(scenario: &Scenario, method: Method) -> Target {
    let mut choices = vec![
        set("Crash it early", "crash", "7ms"),
        worst_crash(scenario),
        set("Crash it late", "crash", "40ms"),
    ];
    if scenario.commit().crash_ns.is_some() {
        choices.extend([
            set("Restart it after 50 ms", "downtime", "50ms"),
            set("Remove the crash", "crash", "never"),
        ]);
    }
    let fact = if method.has_log() {
        choices.push(set("Replicate it", "standby", "on"));
        if scenario.commit().is_replicated {
            choices.push(set("Lose a log entry", "lose", "log-entry"));
        }
        "It saves each step in its log before it acts."
    } else {
        "It keeps no log, so a crash makes it forget the payment."
    };
    Target::new("Coordinator".into(), fact.into(), useful(scenario, choices))
}

/// The menu and the grip of the coordinator's crash.
pub(super) fn crash(scenario: &Scenario, method: Method) -> Option<Target> {
    let now_ns = scenario.commit().crash_ns?;
    let title = format!("The coordinator crashes at {}", duration::brief(now_ns));
    let target = Target {
        title,
        fact: "Drag it left or right to another time.".into(),
        ..coordinator(scenario, method)
    };
    let most_ns = scenario.experiment().until_ns();
    Some(StepGrip { key: key::CRASH, now_ns, step_ns: MS.cast_signed(), most_ns }.add_to(target))
}

pub(super) fn account(scenario: &Scenario, payment: &Payment, account: usize) -> Target {
    let (key, mut choices) = (CLOSES[account], Vec::new());
    if payment.setup.method != Method::Leaderless {
        choices.extend([set("Make it say no", key, "4ms"), set("Keep the account open", key, "never")]);
    }
    if account == BEN {
        choices.extend([set("Lose the request", "lose", "request"), set("Lose the reply", "lose", "reply")]);
        choices.push(set("Lose nothing", "lose", "none"));
    }
    let fact = format!("The balance is {}.", payment.run.balance(account));
    Target::new(format!("{}’s account", NAMES[account]), fact, useful(scenario, choices))
}

pub(super) fn suggestions(scenario: &Scenario) -> Vec<Choice> {
    let (options, payments) = (scenario.commit(), Payment::all(scenario));
    let Some(payment) = payments.first() else {
        // Show each anomaly at the strongest isolation level that allows it.
        let (label, story, isolation) = match options.story {
            CommitStory::DirtyRead => ("Show a lost update", "lost-update", "committed"),
            CommitStory::LostUpdate => ("Show write skew", "write-skew", "snapshot"),
            _ => ("Show a dirty read", "dirty-read", "uncommitted"),
        };
        let other =
            Choice::new(label, [Edit::written(key::COMMIT, story), Edit::written(key::ISOLATION, isolation)]);
        let level = match options.isolation {
            Isolation::Uncommitted => set("Use read committed", "isolation", "committed"),
            Isolation::Committed => set("Use snapshot isolation", "isolation", "snapshot"),
            Isolation::Snapshot => set("Use serializable", "isolation", "serializable"),
            Isolation::Serializable => set("Use read uncommitted", "isolation", "uncommitted"),
        };
        return vec![level, other];
    };
    let two_phase = set("Use two-phase commit", "commit", "two-phase");
    let replicate = set("Replicate the coordinator", "standby", "on");
    let crash = Choice { label: "Crash the coordinator".into(), ..worst_crash(scenario) };
    let mut choices = match (payment.setup.method, payment.run.ending()) {
        (Method::Local, _) => vec![set("Put them in two partitions", "commit", "two-phase")],
        (Method::Leaderless, Ending::Paid) => vec![set("Lose one write", "lose", "request"), two_phase],
        (Method::Steps, Ending::Paid) => vec![crash, two_phase],
        (Method::Leaderless | Method::Steps, _) => vec![two_phase, set("Use a saga", "commit", "saga")],
        _ if payment.is_abandoned() => vec![set("Restart it", "downtime", "50ms"), replicate],
        _ if options.crash_ns.is_some() && options.is_replicated => {
            vec![crash_alone(scenario), set("Crash it earlier", "crash", "15ms")]
        }
        _ if options.crash_ns.is_some() => vec![set("Leave it down", "downtime", "never"), replicate],
        (Method::Saga, Ending::Undone) => vec![set("Make the undo fail", "ann-closes", "40ms"), crash],
        (Method::Saga, Ending::Paid) => vec![set("Close Ben’s account", "ben-closes", "24ms"), crash],
        (Method::Saga, _) => vec![two_phase],
        _ => vec![crash, set("Make Ben’s partition say no", "ben-closes", "4ms")],
    };
    choices.push(set("Keep both in one partition", "commit", "local"));
    useful(scenario, choices).into_iter().take(2).collect()
}
