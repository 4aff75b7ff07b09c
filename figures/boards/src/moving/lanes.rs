//! Draws the role of each side of a move (old and new) over time, as a lane. Time may run horizontally or vertically.

use crate::{
    board::{Board, Ink},
    picture::{Element, Paint, Path},
};
use quorate_model::{
    resharding::{MoveRun, Phase, Point, Side, Span},
    scenario::Method,
};

pub(super) const HEIGHT: f64 = 29.0;
pub(super) const ON_SERVING: Ink = Ink { paint: Paint::OnLead, ..Ink::LABEL };

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Role {
    Serves,
    /// Serves only the keys that it currently holds.
    ServesPart,
    Receives,
    Follows,
    Deleted,
    Stopped,
}

/// Maps a time and a height within the lane (0 to 1) to a point in the picture.
pub(super) type Place<'a> = &'a dyn Fn(u64, f64) -> (f64, f64);

pub(super) fn roles(run: &MoveRun, side: Side) -> Vec<(Role, Span)> {
    let switch_ns = |side| run.switch_to(side).map(|pause| pause.span.to_ns);
    let stop_ns = run.phase(Phase::Stop).map(|span| span.from_ns);
    let starts = match side {
        _ if run.setup.options.method == Method::Redis => vec![(Role::ServesPart, Some(0))],
        Side::Old => vec![
            (Role::Serves, Some(0)),
            (Role::Follows, switch_ns(Side::New)),
            (Role::Deleted, run.deleted_ns),
            match (switch_ns(Side::New), switch_ns(Side::Old)) {
                (Some(_), None) => (Role::Stopped, stop_ns),
                (_, back_ns) => (Role::Serves, back_ns),
            },
        ],
        Side::New => vec![
            (Role::Receives, run.phase(Phase::Copy).map(|span| span.from_ns)),
            (Role::Serves, switch_ns(Side::New)),
            (
                Role::Stopped,
                stop_ns.filter(|_| switch_ns(Side::New).is_some() == switch_ns(Side::Old).is_some()),
            ),
        ],
    };
    let (mut to_ns, mut roles) = (run.until_ns(), Vec::new());
    for (role, from_ns) in starts.into_iter().rev() {
        if let Some(from_ns) = from_ns.filter(|from_ns| *from_ns < to_ns) {
            roles.insert(0, (role, Span { from_ns, to_ns }));
            to_ns = from_ns;
        }
    }
    roles
}

/// The part of `span` within `window`, if any.
pub(super) fn clipped(span: Span, window: Span) -> Option<Span> {
    let (from_ns, to_ns) = (span.from_ns.max(window.from_ns), span.to_ns.min(window.to_ns));
    (from_ns < to_ns).then_some(Span { from_ns, to_ns })
}

/// The path of the area under a curve, interpolated linearly between the run's points.
pub(super) fn area(run: &MoveRun, span: Span, place: Place<'_>, value: &dyn Fn(&Point) -> f64) -> String {
    let mut path = Path::default().to(place(span.from_ns, 0.0));
    for pair in run.points.windows(2) {
        let whole = Span { from_ns: pair[0].at_ns, to_ns: pair[1].at_ns };
        let Some(part) = clipped(whole, span) else { continue };
        for at_ns in [part.from_ns, part.to_ns] {
            let share = (at_ns - whole.from_ns) as f64 / whole.ns() as f64;
            path = path.line(place(at_ns, value(&pair[0]) * (1.0 - share) + value(&pair[1]) * share));
        }
    }
    path.line(place(span.to_ns, 0.0)).close().0
}

/// The amount of data that fills a lane. Kafka's log grows during the move.
pub(super) fn all_bytes(run: &MoveRun) -> f64 {
    let logs = run.points.iter().map(|point| point.copied.saturating_add(point.backlog));
    logs.filter(|_| run.setup.options.method == Method::Kafka).fold(run.setup.size_bytes(), u64::max) as f64
}

/// Draws the part of a lane within `window`.
pub(super) fn draw(board: &mut Board, run: &MoveRun, side: Side, window: Span, place: Place<'_>) {
    let all = all_bytes(run);
    let copied = |point: &Point| point.copied as f64 / all;
    for (role, span) in roles(run, side) {
        let Some(span) = clipped(span, window) else { continue };
        let corners = Path::default().to(place(span.from_ns, 0.0)).line(place(span.from_ns, 1.0));
        let bar = corners.line(place(span.to_ns, 1.0)).line(place(span.to_ns, 0.0)).close().0;
        board.add(match (role, side) {
            (Role::Serves, _) => Element::path(bar, Paint::Lead),
            (Role::ServesPart, Side::Old) => {
                Element::path(area(run, span, place, &|point| 1.0 - copied(point)), Paint::Lead)
            }
            (Role::ServesPart, Side::New) => Element::path(area(run, span, place, &copied), Paint::Lead),
            (Role::Receives, _) => {
                Element::path(area(run, span, place, &copied), Paint::Heat(2)).with("stroke", Paint::Edge)
            }
            (Role::Follows, _) => {
                Element::path(bar, Paint::Paper).with("stroke", Paint::Lead).with("stroke-width", "1.5")
            }
            (Role::Deleted | Role::Stopped, _) => {
                Element::path(bar, Paint::Paper).with("stroke", Paint::Edge).with("stroke-dasharray", "4 3")
            }
        });
    }
}

/// Draws a lane from left to right, and labels each role where there is room.
pub(super) fn draw_across(
    board: &mut Board,
    run: &MoveRun,
    side: Side,
    window: Span,
    x: &dyn Fn(u64) -> f64,
    top: f64,
) {
    draw(board, run, side, window, &|at_ns, share| (x(at_ns), top + HEIGHT * (1.0 - share)));
    for (role, span) in roles(run, side) {
        let Some(span) = clipped(span, window) else { continue };
        let (ink, labels): (Ink, &[&str]) = match role {
            Role::Serves if span.from_ns > 0 && side == Side::Old => {
                (ON_SERVING, &["serves the data again", "serves"])
            }
            Role::Serves => (ON_SERVING, &["serves the data", "serves"]),
            Role::Follows if run.setup.options.has_stray_writes() => {
                (Ink::BAD, &["takes stray writes at first", "takes stray writes", "stray writes"])
            }
            Role::Follows => {
                (Ink::SOFT, &["kept up to date, ready to take over again", "kept up to date", "up to date"])
            }
            Role::Deleted => (Ink::SOFT, &["deleted"]),
            Role::Stopped => (Ink::SOFT, &["stopped, to be examined", "stopped"]),
            Role::ServesPart | Role::Receives => continue,
        };
        let pauses = run.pauses.iter().filter_map(|pause| clipped(pause.span, span));
        let room = x(pauses.map(|pause| pause.from_ns).fold(span.to_ns, u64::min)) - x(span.from_ns);
        if let Some(label) = labels.iter().find(|label| ink.width(label) + 4.0 <= room) {
            let gap = ((room - ink.width(label)) / 2.0).min(12.0);
            board.add(ink.text((x(span.from_ns) + gap, top + 19.0), label));
        }
    }
}
