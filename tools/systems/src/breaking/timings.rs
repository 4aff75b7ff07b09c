//! The section "When does it happen?": a map of all timings of a story's failures. Sliders offer the same choice to keyboard
//! users.

use super::words::sentence_case;
use crate::{
    picture::{Element, Paint, text_width},
    text::{counted, span},
    tool::tags::{fold, tag},
};
use quorate_model::{
    scenario::Cluster,
    search::{Ending, Timings},
};

const WIDTH: f64 = 380.0;
const TOP: f64 = 22.0;
/// Neighbouring cells with the same verdict share a click target, so that a row has about this many targets.
const TARGETS: usize = 10;

pub(super) fn section(map: &Timings, cell: [usize; 2], cluster: &Cluster) -> Element {
    let names: Vec<String> = map.axes.iter().map(|failure| failure.text(cluster)).collect();
    let arrows: &[&str] = if names.len() == 2 { &["↓", "→"] } else { &["→"] };
    let slider = |((control, at), (name, arrow)): ((&'static str, usize), (&String, &&str))| {
        let time = time(map, at);
        let input = Element::new("input")
            .with("type", "range")
            .with("data-control", control)
            .with("max", map.instants.len().saturating_sub(1).to_string())
            .with("value", at.to_string())
            .with("aria-valuetext", time.clone());
        let label = format!("{arrow} {} at {time}", sentence_case(name));
        Element::new("label").child(Element::new("span").with_text(label)).child(input)
    };
    let sliders = ["row", "column"].into_iter().zip(cell).zip(names.iter().zip(arrows)).map(slider);
    let summary = format!(
        "At {} of {} timings, shown in red.",
        counted(map.violated() as u64),
        counted(map.cells.len() as u64)
    );
    let is_open = |ending: &Ending| matches!(ending, Ending::Undecided | Ending::TooLong);
    let grey = if map.cells.iter().any(is_open) { " The stronger grey ones were not decided." } else { "" };
    let content = tag("div", "map").children([
        Element::new("p").with_text(format!("{summary}{grey} Press the map to try another.")),
        picture(map, cell, summary, &names),
        tag("div", "sliders").children(sliders),
    ]);
    fold("When does it happen?", "try other timings", content)
}

fn time(map: &Timings, instant: usize) -> String {
    span(map.instants.get(instant).copied().unwrap_or(0))
}

fn picture(map: &Timings, chosen: [usize; 2], summary: String, names: &[String]) -> Element {
    // A map with one failure is transposed, so that it is drawn as one row. `turn` is its own inverse.
    let is_strip = map.axes.len() < 2;
    let turn = |[row, column]: [usize; 2]| if is_strip { [column, row] } else { [row, column] };
    let [rows, columns] = turn([map.instants.len(), map.columns()]);
    let (left, height) = if is_strip { (0.0, 36.0) } else { (58.0, 132.0) };
    let size = ((WIDTH - left) / columns.max(1) as f64, height / rows.max(1) as f64);
    let corner = |row: usize, column: usize| (left + column as f64 * size.0, TOP + row as f64 * size.1);
    let mut targets = Element::group().with("shape-rendering", "crispEdges");
    for row in 0..rows {
        let cells: Vec<(usize, Option<Ending>)> =
            (0..columns).map(|column| (column, map.at(turn([row, column])))).collect();
        let longest = if is_strip { 1 } else { columns.div_ceil(TARGETS).max(1) };
        for run in cells.chunk_by(|one, other| one.1 == other.1).flat_map(|run| run.chunks(longest)) {
            let (first, ending) = run[0];
            let [at_row, at_column] = turn([row, first + run.len() / 2]);
            let target = Element::rect(corner(row, first), (size.0 * run.len() as f64 + 0.3, size.1 + 0.3));
            targets = targets.child(
                target
                    .with("fill", paint(ending))
                    .with("data-control", "timing")
                    .with("value", format!("{at_row}.{at_column}")),
            );
        }
    }
    let [row, column] = turn(chosen);
    let (x, y) = corner(row, column);
    let dot = Element::disc((x + size.0 / 2.0, y + size.1 / 2.0), 5.0)
        .with("fill", Paint::Paper)
        .with("stroke", Paint::Ink)
        .with("stroke-width", 2.0);
    let label = |(x, y, instant, anchor): (f64, f64, usize, &'static str)| {
        Element::text(x, y, time(map, instant))
            .with("font-size", 14.0)
            .with("text-anchor", anchor)
            .with("fill", Paint::Soft)
    };
    let last = map.instants.len().saturating_sub(1);
    let labels = [
        (left, 14.0, 0, "start"),
        (WIDTH, 14.0, last, "end"),
        (left - 8.0, TOP + 11.0, 0, "end"),
        (left - 8.0, TOP + height, last, "end"),
    ];
    // The sliders already name both failures. The map also labels its horizontal axis if there is room.
    let across = names
        .last()
        .map(|name| format!("{} →", sentence_case(name)))
        .filter(|name| text_width(name, 14.0, false) < WIDTH - left - 110.0);
    let across = across.map(|name| {
        Element::text(f64::midpoint(left, WIDTH), 14.0, name)
            .with("font-size", 14.0)
            .with("text-anchor", "middle")
            .with("fill", Paint::Ink)
    });
    Element::svg((WIDTH + 6.0, TOP + height + 6.0), "Map of timings".into(), summary.clone())
        .with("role", "img")
        .with("aria-label", summary)
        .with("class", "timings")
        .child(targets)
        .children(across)
        .child(dot.with("pointer-events", "none"))
        .children(labels.into_iter().take(if is_strip { 2 } else { 4 }).map(label))
}

const fn paint(ending: Option<Ending>) -> Paint {
    match ending {
        Some(Ending::Violated) => Paint::Bad,
        Some(Ending::Held | Ending::Untested) => Paint::Line,
        _ => Paint::Edge,
    }
}
