//! Tells a reader's own payment: a lifeline for each partition and for the coordinator, with the locks on them.

mod choices;
mod words;

use super::{
    told::{Arrow, ArrowKind, Cell, Chapter, Column, Life, Row, RowKind, SUBJECT, Telling, Tone},
    view::Narrator,
};
use crate::text::{counted, short_instant};
use quorate_kit::causes::FactKind;
use quorate_model::{
    scenario::{Pane, Scenario},
    transactions::{ANN, BEN, Delivery, Message, Method, Order, Party},
};
use quorate_story_figure::plot::payment::{Fact, Step, Story};
use words::Words;

pub(crate) static NARRATOR: Narrator = Narrator {
    pane: Pane::Commit,
    narrate,
    controls: choices::controls,
    bar: choices::bar,
    suggestions: choices::suggestions,
    model: "One payment is simulated message by message. A disk write takes 3 ms, and a message 3 ms, or 4 ms to the payee’s partition. The coordinator waits 25 ms for a reply, and then aborts, repeats its order or gives up. A partition that is down drops messages and unsaved work, and keeps its promise and its lock. A replicated coordinator is a Raft group of three, and a crash hits its first leader. Left out: clients that retry, replicas of the partitions, and a second payment.",
};

/// The parties, from left to right.
const PARTIES: [Party; 3] = [Party::Account(ANN), Party::Server(0), Party::Account(BEN)];

const fn column(party: Party) -> usize {
    if let Party::Account(account) = party { 2 * account } else { 1 }
}

fn narrate(setup: Scenario, whole: &Scenario) -> Option<Telling> {
    let story = Story::new(setup)?;
    let words = Words::new(&story)?;
    let is_bad = !matches!(story.fact, Fact::Paid | Fact::CalledOff);
    let row = |(at, (at_ns, step)): (usize, &(u64, Step))| Row {
        time: short_instant(*at_ns),
        kind: if at == story.fact_row { RowKind::Fact { is_bad } } else { RowKind::Step },
        cells: cells(&words, *at_ns, step),
        arrows: arrows(&story, *at_ns, step),
        target: choices::row(&story, whole, *at_ns, step),
        ..Row::new(*at_ns, words.sentence(*at_ns, step))
    };
    let start_ns = story.rows[0].0.min(story.run.terms().start_ns);
    let first = Row {
        time: short_instant(start_ns),
        cells: [ANN, usize::MAX, BEN].map(|account| balance_cell(&words, account, 0, Tone::Plain)).into(),
        target: choices::amounts(whole),
        ..Row::new(start_ns, words.opening())
    };
    let has_locks =
        story.rows.iter().any(|(at_ns, _)| [ANN, BEN].into_iter().any(|it| story.is_locked(it, *at_ns)));
    let mut chapter = Chapter {
        caption: method(&story).into(),
        rows: [first].into_iter().chain(story.rows.iter().enumerate().map(row)).collect(),
        columns: PARTIES
            .map(|party| Column {
                name: words.heading(party),
                target: Some(choices::party(&words, whole, party)),
            })
            .into(),
        legend: has_locks.then(|| (SUBJECT, "the account is locked".into())).into_iter().collect(),
        note: match story.missed_crashes() {
            0 => String::new(),
            _ => "A crash is left out, because its moment never comes.".into(),
        },
        limit: None,
    };
    chapter.add_captions(whole);
    let cure = crate::plot::offers_cure(whole).then(|| story.cure()).flatten();
    let cure =
        cure.map(|it| chapter.add_cure(&it, [whole, &it.story.scenario], Row::new(0, words::cure(&it))));
    let (title, rule) = words.headline();
    let rule = [rule, chapter.note.clone()].join(" ").trim_end().into();
    let fact = match story.fact {
        Fact::HalfPaid => Some(FactKind::HalfPaid),
        Fact::StillLocked => Some(FactKind::Blocked),
        Fact::LongLock(_) => Some(FactKind::Held),
        Fact::CalledOff => Some(FactKind::NotPaid),
        Fact::Paid => None,
    };
    Some(Telling { title, rule, fact, outcome: words.outcome(), assumed: Vec::new(), chapter, cure })
}

const fn method(story: &Story) -> &'static str {
    match (story.setup.method, story.setup.servers()) {
        (Method::TwoPhase, 1) => "Two-phase commit",
        (Method::TwoPhase, _) => "Two-phase commit, replicated coordinator",
        (Method::Saga, 1) => "A saga",
        (Method::Saga, _) => "A saga, replicated coordinator",
        _ => "Two steps, without a log",
    }
}

/// A lifeline that is up and free, with an account's balance at a time. The coordinator has none.
fn balance_cell(words: &Words<'_>, account: usize, at_ns: u64, tone: Tone) -> Cell {
    let run = &words.story.run;
    let chip = run.terms().balances.get(account).map(|first| {
        let last = run.changes.iter().rfind(|it| it.account == account && it.at_ns <= at_ns);
        (counted(last.map_or(*first, |it| it.balance).unsigned_abs().into()), tone)
    });
    Cell { chip, life: Some(Life::default()), bar: None }
}

fn cells(words: &Words<'_>, at_ns: u64, step: &Step) -> Vec<Cell> {
    let story = words.story;
    let cell = |party: Party| {
        let account = if let Party::Account(account) = party { account } else { usize::MAX };
        let has_successor = story.rows.iter().any(|(ns, step)| *step == Step::TakesOver && *ns <= at_ns);
        let is_down = story.is_down(party, at_ns) && !(has_successor && party == Party::Server(0));
        let life = Life { is_down, is_locked: story.is_locked(account, at_ns) };
        let chip = |text: &str, tone| Some((text.to_owned(), tone));
        let chip = match step {
            Step::Balances(all) if all.iter().any(|it| it.account == account) => {
                balance_cell(words, account, at_ns, Tone::Strong).chip
            }
            Step::Unlocks(all) if all.contains(&account) => {
                balance_cell(words, account, at_ns, Tone::Plain).chip
            }
            Step::Crashes(it) if *it == party => chip("crashes", Tone::Bad),
            Step::Restarts(it) if *it == party => chip("restarts", Tone::Plain),
            Step::TakesOver if party == Party::Server(0) => chip("new leader", Tone::Plain),
            Step::Ends if life.is_locked => chip("locked", Tone::Subject),
            Step::Ends | Step::GivesUp => balance_cell(words, account, at_ns, Tone::Plain).chip,
            _ => None,
        };
        Cell { chip, life: Some(life), bar: None }
    };
    PARTIES.map(cell).into()
}

fn arrows(story: &Story, at_ns: u64, step: &Step) -> Vec<Arrow> {
    let arrow = |delivery: &Delivery| {
        let (label, kind) = match delivery.message {
            Message::Order(order) => (order_name(order), ArrowKind::Request),
            Message::Reply(_, is_yes) => (if is_yes { "yes" } else { "no" }, ArrowKind::Reply),
            Message::Pay | Message::Answer(_) => ("", ArrowKind::Reply),
        };
        Arrow::new(
            [delivery.from, delivery.to].map(column),
            label,
            if story.is_lost(delivery) { ArrowKind::Lost } else { kind },
        )
    };
    let repeated = |account: usize| story.repeated_order(account, at_ns).map(arrow);
    match step {
        Step::Orders(all) | Step::Replies(all) => all.iter().map(arrow).collect(),
        Step::Balances(all) => all.iter().filter_map(|change| repeated(change.account)).collect(),
        Step::Unlocks(all) => all.iter().copied().filter_map(repeated).collect(),
        _ => Vec::new(),
    }
}

const fn order_name(order: Order) -> &'static str {
    match order {
        Order::Prepare => "prepare",
        Order::Commit => "commit",
        Order::Abort => "abort",
        Order::Withdraw => "withdraw",
        Order::Deposit => "deposit",
        Order::Refund => "refund",
        Order::Transfer => "transfer",
    }
}
