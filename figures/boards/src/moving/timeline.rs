//! The wide version of the picture. Time runs left to right. It shows the phases, a lane for each side, and the backlog of
//! changes.

use super::{
    choices,
    lanes::{self, HEIGHT, Role, clipped},
    story::Story,
    switch, text,
};
use crate::{
    board::{Board, Ink},
    chart::strip::TimeAxis,
    grip::TimeGrip,
    marks::hatch,
    picture::{Element, Paint},
    target::Target,
    time_scale::TimeScale,
};
use quorate_model::{
    resharding::{Ending, Pause, Phase, Side, Span},
    scenario::Method,
    util::SECOND_NS,
};

const MARGIN: f64 = 114.0;
const STAYING_HEIGHT: f64 = 21.0;
const BACKLOG_HEIGHT: f64 = 56.0;

/// Texts that are drawn last, on a solid background, so that no line crosses them. Each entry is (ink, right end, text).
type Notes = Vec<(Ink, (f64, f64), String)>;

/// Puts labels into rows, so that none overlap.
struct Rows {
    right: f64,
    /// The right edge of the last label in each row.
    ends: Vec<f64>,
}

impl Rows {
    const fn new(right: f64) -> Self {
        Rows { right, ends: Vec::new() }
    }

    /// Returns the label's left edge and its row.
    fn place(&mut self, x: f64, width: f64) -> (f64, f64) {
        let x = x.min(self.right - width);
        let row = self.ends.iter().position(|end| x >= end + 6.0).unwrap_or(self.ends.len());
        self.ends.resize(self.ends.len().max(row + 1), 0.0);
        self.ends[row] = x + width;
        (x, row as f64)
    }
}

/// Returns the bottom edge.
pub(super) fn draw(board: &mut Board, story: &Story, at_ns: u64, width: f64) -> f64 {
    let run = &story.run;
    let axis = TimeAxis { left: MARGIN, width: width - MARGIN - 1.0, until_ns: run.until_ns(), at_ns };
    let (top, below) = phases(board, story, &axis);
    let mut notes = Notes::new();
    let mut bottom = faults(board, &mut notes, story, &axis, below + 8.0);
    let staying_top = (story.options().method == Method::Capture).then_some(bottom + 12.0);
    if staying_top.is_some() {
        bottom += STAYING_HEIGHT + 19.0;
    }
    for side in [Side::Old, Side::New] {
        bottom = lane(board, &mut notes, story, &axis, side, bottom + 12.0);
    }
    if run.most_changes() > 0 {
        bottom = backlog(board, &mut notes, story, &axis, bottom + 32.0);
    }
    for pause in run.pauses.iter().filter(|pause| pause.span.from_ns <= at_ns) {
        let (left, right) = (axis.x(pause.span.from_ns), axis.x(pause.span.to_ns.min(at_ns)));
        let paint = if pause.switched_to == Some(Side::New) { Paint::Accent } else { Paint::Bad };
        board.add(Element::line((left, top), (left, bottom + 2.0), paint, 2.0));
        if right > left + 4.0 {
            board.add(Element::line((right, top), (right, bottom + 2.0), paint, 2.0));
        }
    }
    if let Some(top) = staying_top {
        staying_half(board, &axis, top);
    }
    for (ink, (x, y), note) in notes {
        board
            .fill([x - ink.width(&note), y - ink.size, ink.width(&note) + 0.5, ink.size + 4.0], Paint::Paper);
        board.add(ink.ending((x, y), &note));
    }
    handle(board, story, &axis, bottom);
    axis.now(board, top, bottom);
    let bottom = axis.labels(board, bottom + 2.0);
    match run.pauses.first().filter(|pause| pause.span.ns() > 0 && pause.span.to_ns <= at_ns) {
        Some(pause) => switch::draw(board, story, pause, &axis, bottom),
        None => bottom,
    }
}

/// Labels each phase above its segment of a horizontal line. The duration follows the name, or goes below the line if that saves
/// room. Returns the line's y position and the bottom edge.
fn phases(board: &mut Board, story: &Story, axis: &TimeAxis) -> (f64, f64) {
    let (mut rows, mut labels) = (Rows::new(axis.left + axis.width), Vec::new());
    for (number, &(phase, span)) in (1..).zip(&story.run.phases) {
        let name = format!("{number} {}", text::phase_name(story, phase));
        let length = text::phase_length(story, (phase, span));
        let (left, right) = (axis.x(span.from_ns), axis.x(span.to_ns));
        let (name_width, length_width) = (Ink::LABEL.width(&name), Ink::LABEL.width(&length) + 5.0);
        let is_stacked = (length_width..name_width + length_width + 12.0).contains(&(right - left));
        let width = if is_stacked { name_width } else { name_width + length_width };
        // Right-align a short phase's label with the end of the phase, to leave room for the next label.
        let is_short = right - left < width + 8.0;
        let (x, row) = rows.place(if is_short { (right - width - 4.0).max(0.0) } else { left + 4.0 }, width);
        labels.push(([x, row, width], (is_short, is_stacked), name, length));
    }
    let floor = 18.0 * rows.ends.len() as f64 + 4.0;
    let mut bottom = floor;
    let places: Vec<[f64; 3]> = labels.iter().map(|label| label.0).collect();
    for (([x, row, width], (is_short, is_stacked), name, length), &(phase, span)) in
        labels.into_iter().zip(&story.run.phases)
    {
        let (y, left, right) = (floor - 8.0 - 18.0 * row, axis.x(span.from_ns), axis.x(span.to_ns));
        let (ink, paint) =
            if span.from_ns <= axis.at_ns { (Ink::LABEL, Paint::Ink) } else { (Ink::SOFT, Paint::Line) };
        let label = if is_short { ink.ending((x + width, y), &name) } else { ink.text((x, y), &name) };
        let length = Some(length).filter(|length| span.to_ns <= axis.at_ns && !length.is_empty());
        if is_stacked {
            board.add(label);
            board.add(
                Element::group()
                    .children(length.map(|length| Ink::SOFT.text((left + 4.0, floor + 15.0), &length))),
            );
            bottom = floor + 14.0;
        } else {
            let after = Element::new("tspan").with("font-weight", "400").with("fill", Paint::Soft);
            board.add(label.children(length.map(|length| after.with_text(format!("\u{a0}{length}")))));
        }
        board.fill([left + 1.0, floor - 2.0, right - left - 2.0, 3.0], paint);
        let is_in_the_way =
            |[x, other_row, width]: &[f64; 3]| *other_row <= row && (*x..x + width).contains(&right);
        if row > 0.0 && is_short && !places.iter().any(is_in_the_way) {
            board.add(Element::line((right, y - 10.0), (right, floor), Paint::Edge, 1.0));
        }
        board.targets.push(([x, y - 16.0, width, 24.0], choices::of_phase(story, (phase, span))));
    }
    (floor, bottom)
}

/// Gives each kind of fault a row of its own. Returns the bottom edge.
fn faults(board: &mut Board, notes: &mut Notes, story: &Story, axis: &TimeAxis, mut top: f64) -> f64 {
    let (run, so_far) = (&story.run, Span { from_ns: 0, to_ns: axis.at_ns });
    for (label, spans) in [("Copier down", run.outage.as_slice()), ("Requests fail", &run.overloads)] {
        if spans.is_empty() {
            continue;
        }
        board.add(Ink { size: 13.0, ..Ink::BAD }.text((0.0, top + 19.0), label));
        for span in spans.iter().filter_map(|span| clipped(*span, so_far)) {
            hatched(
                board,
                [axis.x(span.from_ns), top + 6.0, axis.x(span.to_ns) - axis.x(span.from_ns), 16.0],
            );
        }
        top += 24.0;
    }
    let end_ns = run.phase(Phase::RollBack).or(run.phase(Phase::Stop)).map_or(0, |span| span.from_ns);
    let reason = match run.ending {
        Ending::Moved | Ending::TooSlow => return top,
        Ending::RolledBack | Ending::CalledOff => "rows differ",
        Ending::DiskFull => "the new disk is full",
        Ending::NeverCaughtUp => "still behind, so we give up",
    };
    if end_ns <= axis.at_ns {
        let x = (axis.x(end_ns) - 6.0).max(Ink::BAD.width(reason));
        notes.push((Ink::BAD, (x, top + 16.0), reason.into()));
    }
    top + 12.0
}

pub(super) fn hatched(board: &mut Board, [x, y, width, height]: [f64; 4]) {
    board.add(
        Element::rect((x, y), (width.max(1.0), height)).with("fill", Paint::Paper).with("stroke", Paint::Bad),
    );
    board.add(hatch((x, y), (width, height)));
}

/// Draws the half of the old partition that doesn't move. It hides the line that marks the switch, since the switch doesn't affect
/// it.
fn staying_half(board: &mut Board, axis: &TimeAxis, top: f64) {
    const LABEL: &str = "stays on p3";
    let width = axis.x(axis.at_ns.min(axis.until_ns)) - axis.left;
    board.add(Ink::LABEL.text((0.0, top + 15.0), "p3, first half"));
    board.fill([axis.left, top, width, STAYING_HEIGHT], Paint::Lead);
    if width > lanes::ON_SERVING.width(LABEL) + 16.0 {
        board.add(lanes::ON_SERVING.text((axis.left + 12.0, top + 15.0), LABEL));
    }
}

/// Returns the bottom edge.
fn lane(board: &mut Board, notes: &mut Notes, story: &Story, axis: &TimeAxis, side: Side, top: f64) -> f64 {
    let (run, so_far) = (&story.run, Span { from_ns: 0, to_ns: axis.at_ns });
    board.add(Ink::LABEL.text((0.0, top + 19.0), story.label(side)));
    lanes::draw_across(board, run, side, so_far, &|at_ns| axis.x(at_ns), top);
    for (role, span) in lanes::roles(run, side).into_iter().filter(|(_, span)| span.to_ns <= axis.at_ns) {
        let paused = run.pauses.iter().find_map(|pause| clipped(pause.span, span));
        let (left, right) = (axis.x(span.from_ns), axis.x(paused.map_or(span.to_ns, |pause| pause.from_ns)));
        let bytes = run.points.last().map_or(0, |point| point.copied);
        let (copied, is_tall) =
            (format!("{} copied", text::bytes(bytes)), bytes as f64 > 0.9 * lanes::all_bytes(run));
        let copy = run.phase(Phase::Copy).unwrap_or(span);
        let tall_from = axis.x(copy.to_ns - copy.ns() / 4);
        match (role, side) {
            (Role::Receives, _) if is_tall && right - tall_from > Ink::SOFT.width(&copied) + 8.0 => {
                board.add(Ink { size: 13.0, ..Ink::PLAIN }.ending((right - 8.0, top + 22.0), &copied));
            }
            (Role::ServesPart, Side::Old) if right - left > 500.0 => {
                board.add(lanes::ON_SERVING.text((left + 12.0, top + 23.0), "serves the keys it still has"));
            }
            (Role::ServesPart, Side::New) if is_tall => {
                board.add(lanes::ON_SERVING.ending((right - 12.0, top + 23.0), "serves the moved keys"));
            }
            (Role::Deleted, _) if (4.0..Ink::SOFT.width("deleted") + 4.0).contains(&(right - left)) => {
                notes.push((Ink::SOFT, (right, top - 5.0), "deleted".into()));
            }
            _ => {}
        }
    }
    let is_paused = |pause: &&Pause| (pause.switched_to == Some(Side::Old)) == (side == Side::New);
    for span in run.pauses.iter().filter(is_paused).filter_map(|pause| clipped(pause.span, so_far)) {
        let (left, right) = (axis.x(span.from_ns), axis.x(span.to_ns));
        if right > left + 4.0 {
            hatched(board, [left, top, right - left, HEIGHT]);
        }
    }
    top + HEIGHT
}

/// Returns the bottom edge.
fn backlog(board: &mut Board, notes: &mut Notes, story: &Story, axis: &TimeAxis, top: f64) -> f64 {
    let (run, floor) = (&story.run, top + BACKLOG_HEIGHT);
    let Some(peak) = run.points.iter().rev().max_by_key(|point| point.backlog) else { return top };
    let (name, label) = match story.options().method {
        Method::Kafka => ("Records still to fetch", format!("up to {} behind", text::bytes(peak.backlog))),
        _ => ("Changes still to copy", format!("up to {} changes", text::many(run.most_changes()))),
    };
    board.paragraph((0.0, floor - 40.0), MARGIN - 8.0, Ink::LABEL, name);
    let place = |at_ns, share: f64| (axis.x(at_ns), floor - BACKLOG_HEIGHT * share);
    let so_far = Span { from_ns: 0, to_ns: axis.at_ns };
    board.add(Element::path(
        lanes::area(run, so_far, &place, &|point| point.backlog as f64 / peak.backlog as f64),
        Paint::Edge,
    ));
    // After a stop, a line at zero would say that nothing is left to copy.
    let end = run.phase(Phase::Stop).map_or(axis.left + axis.width, |stop| axis.x(stop.from_ns));
    board.add(Element::line((axis.left, floor), (end, floor), Paint::Edge, 1.0));
    if peak.at_ns <= axis.at_ns {
        let x = axis.x(peak.at_ns).max(axis.left + Ink::PLAIN.width(&label) + 12.0);
        notes.push((Ink::PLAIN, (x - 12.0, top - 6.0), label));
    }
    floor
}

/// Draws a handle for dragging the switch between the end of the copy phase and the time when the backlog is empty.
fn handle(board: &mut Board, story: &Story, axis: &TimeAxis, bottom: f64) {
    let (run, writes) = (&story.run, story.run.setup.writes_per_s());
    let gain = u64::from(story.options().replay_rate).saturating_sub(writes);
    let (Some(catch_up), Some(pause)) = (run.phase(Phase::CatchUp), run.pauses.first()) else { return };
    if story.pauses.is_empty()
        || run.most_changes() == 0
        || gain == 0
        || writes == 0
        || pause.span.from_ns > axis.at_ns
    {
        return;
    }
    let seconds = |per_s: u64| run.most_changes() as f64 / per_s as f64;
    let (left, x) = (axis.x(catch_up.from_ns), axis.x(pause.span.from_ns));
    let right = left + (axis.width * seconds(gain) * 1e9 / axis.until_ns as f64).max(1.0);
    let most_ns = (seconds(writes).min(86_000.0) as u64 + 1) * SECOND_NS;
    let y = bottom - BACKLOG_HEIGHT - 14.0;
    board.add(Element::rect((x - 6.0, y - 11.0), (12.0, 22.0)).with("rx", "4").with("fill", Paint::Accent));
    board.add(Element::line((x, y - 6.0), (x, y + 6.0), Paint::Paper, 1.5));
    let fact = "Drag it to the left to switch earlier. More changes are left, so writes wait longer.";
    let handle = TimeGrip { key: "cutover", is_across: true, axis: TimeScale::even((right, left), most_ns) };
    let target = Target::new("The start of the switch".into(), fact.into(), choices::lags(story));
    board.targets.push(([x - 14.0, y - 22.0, 28.0, 44.0], target.with_grip(handle, &[])));
}
