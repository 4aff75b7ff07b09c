//! The small panels below the picture.

use super::{choices, lanes, story::Story, text};
use crate::{
    board::{Board, Ink},
    picture::{Element, Paint},
    target::Target,
    text::{counted, duration, several},
};
use quorate_model::{
    resharding::{Phase, Side, Span},
    scenario::Method,
};

/// Draws a panel, given the time shown, its top left corner and its width. Returns its bottom edge.
type Panel = fn(&mut Board, &Story, u64, (f64, f64), f64) -> f64;

const ROW: f64 = 26.0;

/// Returns the bottom edge.
pub(super) fn draw(board: &mut Board, story: &Story, at_ns: u64, top: f64, width: f64) -> f64 {
    let method = story.options().method;
    let all: [(bool, Panel); 5] = [
        (true, checks),
        (method == Method::Capture, routing),
        (method == Method::Redis, redirects),
        (story.pauses.len() > 1, pauses),
        (story.rollback.is_some(), rollback),
    ];
    let shown: Vec<Panel> =
        all.into_iter().filter(|(is_shown, _)| *is_shown).map(|(_, panel)| panel).collect();
    board.columns((top, width), (shown.len(), 260.0), |board, at, corner, width| {
        shown[at](board, story, at_ns, corner, width.min(380.0))
    })
}

fn title(board: &mut Board, corner: (f64, f64), width: f64, text: &str) -> f64 {
    board.paragraph(corner, width, Ink::TITLE, text) + 6.0
}

fn checks(board: &mut Board, story: &Story, at_ns: u64, (x, top): (f64, f64), width: f64) -> f64 {
    let (audit, mut top) = (story.audit, title(board, (x, top), width, "What clients saw"));
    if at_ns < story.run.until_ns() {
        return board.paragraph((x, top), width, Ink::SOFT, "This is checked at the end of the run.");
    }
    if story.run.refused > 0 {
        let line = format!("In all, {} requests failed", text::many(story.run.refused));
        top = board.verdict((x, top), width, Some(false), &line) + 4.0;
    }
    if story.options().method != Method::Redis && story.run.switch_to(Side::New).is_none() {
        return board.verdict((x, top), width, None, "Not tested: no client used the new copy");
    }
    let mut lines = vec![
        match (audit.writes, audit.missing + audit.doubled) {
            (_, count @ 1..) => {
                let fate = if audit.doubled == 0 { "lost" } else { "lost or doubled" };
                (Some(false), format!("{} {fate}", several(count, "write was", "writes were")))
            }
            (0, _) => (None, "Nobody wrote".into()),
            _ => (Some(true), "No write was lost or doubled".into()),
        },
        match (audit.reads, audit.wrong_reads) {
            (0, _) => (None, "Nobody read".into()),
            (_, 0) => (Some(true), "Every read was correct".into()),
            (_, count) => {
                (Some(false), format!("{} wrong data", several(count, "read returned", "reads returned")))
            }
        },
    ];
    if audit.undeleted > 0 {
        lines.push((
            Some(false),
            format!("{} came back", several(audit.undeleted, "deleted row", "deleted rows")),
        ));
    }
    for (is_good, line) in lines {
        top = board.verdict((x, top), width, is_good, &line) + 4.0;
    }
    let [writes, reads] = [audit.writes, audit.reads].map(|count| counted(count.into()));
    let sample = format!(
        "In a sample of {} rows, with {writes} writes and {reads} reads. It shows what can happen, not how often.",
        story.run.setup.rows
    );
    board.paragraph((x, top), width, Ink::SOFT, &sample)
}

fn routing(board: &mut Board, story: &Story, at_ns: u64, (x, top): (f64, f64), width: f64) -> f64 {
    let top = title(board, (x, top), width, "The routing table");
    let switches = story
        .run
        .pauses
        .iter()
        .filter(|pause| pause.span.to_ns <= at_ns)
        .filter_map(|pause| pause.switched_to);
    let owners: Vec<Side> = [Side::Old].into_iter().chain(switches).collect();
    for (row, label) in [(0.0, "Version"), (1.0, "users 0–4,999"), (2.0, "users 5,000–9,999")] {
        let floor = top + ROW * (row + 1.0) - 4.0;
        board.add(if row > 0.0 { Ink::PLAIN } else { Ink::SOFT }.text((x, floor - 8.0), label));
        board.add(Element::line((x, floor), (x + width, floor), Paint::Line, 1.0));
    }
    for (index, owner) in owners.iter().enumerate() {
        let (right, is_new) =
            (x + width - 42.0 * (owners.len() - 1 - index) as f64, index > 0 && index + 1 == owners.len());
        board.add(Ink::SOFT.ending((right, top + 14.0), &(index + 1).to_string()));
        board.add(Ink::PLAIN.ending((right, top + 14.0 + ROW), story.name(Side::Old)));
        let ink = if is_new { Ink { paint: Paint::Accent, ..Ink::BOLD } } else { Ink::PLAIN };
        board.add(ink.ending((right, top + 14.0 + 2.0 * ROW), story.name(*owner)));
    }
    top + 3.0 * ROW
}

fn redirects(board: &mut Board, story: &Story, _: u64, (x, top): (f64, f64), width: f64) -> f64 {
    let (redirects, mut top) = (story.run.redirects, title(board, (x, top), width, "Redirects"));
    for (count, name, meaning) in [
        (
            redirects.once,
            "ASK",
            "“This slot is moving, and I don’t have that key. Try the new node, just this once.”",
        ),
        (redirects.for_good, "MOVED", "“The whole slot has moved. Correct your table.”"),
    ] {
        // The sample is densest where data moves, so its counts would overstate how often this happens.
        let seen = if count > 0 { "" } else { " (not in this run)" };
        top = board.paragraph((x, top), width, Ink::BOLD, &format!("{name}{seen}"));
        top = board.paragraph((x, top), width, Ink::SOFT, meaning) + 6.0;
    }
    top
}

fn pauses(board: &mut Board, story: &Story, _: u64, (x, top): (f64, f64), width: f64) -> f64 {
    let mut top = title(board, (x, top), width, "More lag, longer pause");
    let longest = story.pauses.iter().map(|(_, ns)| *ns).fold(1, u64::max) as f64;
    for (&(lag_ns, pause_ns), choice) in story.pauses.iter().zip(choices::lags(story)) {
        let is_chosen = lag_ns == story.options().cutover_ns;
        let (ink, pause) = (if is_chosen { Ink::BOLD } else { Ink::PLAIN }, duration::coarse(pause_ns));
        let length = ((width - 170.0) * pause_ns as f64 / longest).max(1.5);
        board.add(ink.text((x, top + 16.0), &choices::lag(story, lag_ns)));
        board.fill([x + 106.0, top + 5.0, length, 13.0], Paint::Bad);
        board.add(ink.text((x + 112.0 + length, top + 16.0), &pause));
        let target = Target::new(choice.label.clone(), format!("Writes wait for {pause}."), vec![choice]);
        board.targets.push(([x, top, width, 24.0], Target { is_chosen: Some(is_chosen), ..target }));
        top += 24.0;
    }
    top
}

fn rollback(board: &mut Board, story: &Story, _: u64, (x, first): (f64, f64), width: f64) -> f64 {
    let Some((run, verify)) = story.rollback.as_ref().and_then(|run| Some((run, run.phase(Phase::Verify)?)))
    else {
        return first;
    };
    let mut top = title(board, (x, first), width, "If the copies differ: back to p3");
    let window = Span { from_ns: verify.from_ns, to_ns: run.until_ns() };
    let across =
        |at_ns: u64| x + 26.0 + (width - 27.0) * (at_ns - window.from_ns) as f64 / window.ns() as f64;
    for side in [Side::Old, Side::New] {
        board.add(Ink::LABEL.text((x, top + 19.0), story.name(side)));
        lanes::draw_across(board, run, side, window, &across, top);
        top += lanes::HEIGHT + 5.0;
    }
    let bottom = board.paragraph(
        (x, top),
        width,
        Ink::SOFT,
        "p3 gets every write that p9 takes, so switching back loses nothing.",
    );
    let target = Target::new(
        "A rollback".into(),
        "It follows a failed comparison.".into(),
        vec![choices::miss_deletes()],
    );
    board.targets.push(([x, first, width, bottom - first], target));
    bottom
}
