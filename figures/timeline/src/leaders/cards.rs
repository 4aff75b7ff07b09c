//! Draws a card for each rule, showing the final value in each data centre. Pressing a card selects its rule.

use super::{Comparison, RuleRun, rules::describe, text};
use crate::{
    board::{Area, Board, Ink},
    picture::{
        Element, Paint,
        measure::{fitting, text_width, wrapped},
    },
    target::Target,
    text::span,
    view::Choice,
};
use quorate_model::{
    consistency::Merge,
    scenario::{Edit, key},
    storage::conflict::Conflict,
    trace::Outcome,
    util::distinct,
};

const GAP: f64 = 20.0;
const MIN_WIDTH: f64 = 205.0;

pub(super) fn board(comparison: &Comparison, width: f64) -> Option<Board> {
    let (mut whole, mut bottom) = (Board::default(), -12.0);
    let board = &mut whole;
    let columns = (((width + GAP) / (MIN_WIDTH + GAP)) as usize).clamp(1, 5);
    let each = (width + GAP) / columns as f64 - GAP;
    let (resolving, avoiding) = comparison.cards().split_at_checked(5)?;
    for (title, cards) in
        [("The same edits under five rules", resolving), ("Or avoid conflicts, and wait", avoiding)]
    {
        bottom = board.paragraph((0.0, bottom + 14.0), width, Ink::TITLE, title);
        for row in cards.chunks(columns) {
            let top = bottom + 8.0;
            for (column, (run, edits)) in row.iter().enumerate() {
                let (x, is_chosen) = ((each + GAP) * column as f64, run.rule() == comparison.chosen.rule());
                let end = card(board, run, (x, top), each, is_chosen) + 6.0;
                let title = describe(run.rule()).title;
                let fact = format!("{}. {}", text::verdict(run).1, describe(run.rule()).price);
                let target = Target::new(title.into(), fact, vec![replay(run, edits)]);
                board
                    .targets
                    .push(([x, top, each, end - top], Target { is_chosen: Some(is_chosen), ..target }));
                bottom = bottom.max(end);
            }
        }
    }
    board.size = (width, bottom + 2.0);
    board.description = "The same edits under other rules.".into();
    Some(whole)
}

/// A choice that switches to a card's rule and plays its run from just before the first conflict.
fn replay(run: &RuleRun, edits: &[Edit]) -> Choice {
    let conflict = run.shown().find(|merge| !merge.rivals.is_empty() && !edits.is_empty());
    let go_back = conflict.map(|merge| Edit::set(key::AT, format!("{}ns", merge.at_ns.saturating_sub(1))));
    Choice::new(describe(run.rule()).title, edits.iter().cloned().chain(go_back).collect::<Vec<_>>())
}

/// Draws a card and returns its bottom edge.
fn card(board: &mut Board, run: &RuleRun, (x, top): (f64, f64), width: f64, is_chosen: bool) -> f64 {
    let (paint, weight) = if is_chosen { (Paint::Accent, 3.0) } else { (Paint::Edge, 1.0) };
    board.add(Element::line((x, top), (x + width, top), paint, weight));
    board.add(
        Element::disc((x + 10.0, top + 21.0), 7.5)
            .with("fill", Paint::Paper)
            .with("stroke", paint)
            .with("stroke-width", 1.5 * weight)
            .hint(),
    );
    let rule = describe(run.rule());
    let mut y = board.paragraph((x + 26.0, top + 12.0), width - 26.0, Ink::TITLE, rule.title) + 4.0;
    let columns = run.dc_count().min(3);
    let each = (width + 8.0) / columns as f64 - 8.0;
    for row in (0..run.dc_count()).collect::<Vec<_>>().chunks(columns) {
        let top = y;
        for (column, dc) in row.iter().enumerate() {
            y = y.max(plate(board, run, *dc, (x + (each + 8.0) * column as f64, top), each) + 6.0);
        }
    }
    y = board.paragraph((x, y), width + GAP / 2.0, Ink::SOFT, text::how(run));
    let waits = matches!(run.rule(), Conflict::Home | Conflict::Certify);
    let has_answers = run.writes().all(|write| write.outcome != Outcome::Unknown);
    if let Some(ns) = run.slowest_write_ns().filter(|_| waits && has_answers) {
        y = board.paragraph((x, y), width, Ink::PLAIN, &format!("Slowest write here: {}", span(ns)));
    }
    let (is_good, verdict) = text::verdict(run);
    board.verdict((x, y), width, is_good, &verdict)
}

fn plate(board: &mut Board, run: &RuleRun, dc: usize, (x, top): (f64, f64), width: f64) -> f64 {
    board.add(Ink::SOFT.text((x, top + 14.0), &fitting(&run.dc_name(dc), 13.0, false, width)));
    let last = run.key.and_then(|key| run.merges().last(run.leader(dc, u64::MAX), key));
    let tiles = last.map_or_else(Vec::new, |merge| tiles(run, merge));
    let each = (width + 1.0) / tiles.len().max(1) as f64 - 1.0;
    if !tiles.is_empty() && tiles.iter().all(|(text, _)| text_width(text, 13.0, true) < each) {
        for (at, (text, hue)) in tiles.iter().enumerate() {
            let x = x + (each + 1.0) * at as f64;
            board.plate([x, top + 20.0, each, 28.0], *hue);
            board.add(Ink::on(*hue).centred((x + each / 2.0, top + 38.0), text));
        }
        return top + 48.0;
    }
    let lines = wrapped(&run.value(last.and_then(|merge| merge.value)), 13.0, true, width - 4.0);
    let area = [x, top + 20.0, width, 12.0 + 16.0 * lines.len() as f64];
    let ink = last.map_or(Ink::SOFT, |merge| fill(board, run, merge, area));
    for (at, line) in lines.iter().enumerate() {
        board.add(ink.centred((x + width / 2.0, top + 38.0 + 16.0 * at as f64), line));
    }
    area[1] + area[3]
}

/// Splits a value with several writers into its siblings, or into the letters of a text CRDT. Each piece has its writer's hue.
fn tiles(run: &RuleRun, merge: &Merge) -> Vec<(String, Paint)> {
    let trace = run.trace();
    match run.rule() {
        _ if merge.kept.len() < 2 => Vec::new(),
        Conflict::Siblings => run
            .siblings(merge)
            .into_iter()
            .flatten()
            .map(|at| (run.value(trace.versions.get(at).value), run.hue(at)))
            .collect(),
        Conflict::CrdtText => {
            let letters = merge.letters(trace).into_iter();
            letters.map(|(letter, leader)| (letter.into(), run.hue_of(leader))).collect()
        }
        _ => Vec::new(),
    }
}

/// Fills an area with the hue of a value's writer. A merged value is neutral, with its writers' hues along the bottom.
fn fill(board: &mut Board, run: &RuleRun, merge: &Merge, area @ [x, y, width, height]: Area) -> Ink {
    let paint = match merge.kept[..] {
        [only] if merge.value.is_some() && merge.value == run.trace().versions.get(only).value => {
            run.hue(only)
        }
        _ => Paint::Well,
    };
    board.plate(area, paint);
    if merge.kept.len() > 1 {
        let (each, foot) = (width / merge.kept.len() as f64, height.min(5.0));
        // Nodes receive the versions in different orders, but equal values must look the same.
        for (at, version) in distinct(merge.kept.iter()).into_iter().enumerate() {
            board.plate([x + each * at as f64, y + height - foot, each, foot], run.hue(*version));
        }
    }
    Ink::on(paint)
}
