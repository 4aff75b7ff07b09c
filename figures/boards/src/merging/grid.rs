//! Arranges the cells. A wide table shows all stages side by side. A narrow table shows the results below the two copies.

use super::{
    shapes::{Cell, hue},
    text,
};
use crate::{
    board::{Board, Ink},
    picture::{Element, Paint},
};
use quorate_model::{
    crdt::ReplicaId,
    results::Merging,
    scenario::{DataKind, MergeMethod, MergingOptions},
};

const GAP: f64 = 18.0;
/// The width of the row labels in a wide table.
const LABELS: f64 = 130.0;
const MIN_COLUMN: f64 = 150.0;

#[derive(Clone, Copy)]
enum Column {
    Start,
    Copy(usize),
    Merged(MergeMethod),
}

struct Grid<'a> {
    board: Board,
    options: &'a MergingOptions,
    merging: &'a Merging,
    /// The current stage: 1 for in sync, 2 for offline, and 3 for merged.
    stage: usize,
}

pub(super) fn draw(options: &MergingOptions, merging: &Merging, stage: usize, width: f64) -> Board {
    let mut grid = Grid { board: Board::default(), options, merging, stage };
    let results: Vec<Column> = options.methods.iter().copied().map(Column::Merged).collect();
    let each = (width - LABELS + GAP) / (3 + results.len()) as f64 - GAP;
    let height =
        if each >= MIN_COLUMN { grid.wide(&results, width, each) } else { grid.narrow(&results, width) };
    grid.board.size = (width, height);
    grid.board
}

impl Grid<'_> {
    fn wide(&mut self, results: &[Column], width: f64, each: f64) -> f64 {
        let columns = [&[Column::Start, Column::Copy(0), Column::Copy(1)], results].concat();
        let x = |at: usize| LABELS + (each + GAP) * at as f64;
        let mut y = 0.0_f64;
        for (at, column) in columns.iter().enumerate() {
            let (title, span) = match column {
                Column::Start => ("1. In sync".into(), each),
                Column::Copy(0) => ("2. Offline: each edits a copy".into(), 2.0 * each + GAP),
                Column::Copy(_) => continue,
                Column::Merged(method) => (format!("3. {}", text::method(*method)), each),
            };
            self.board.add(Element::line((x(at), 2.0), (x(at) + span, 2.0), Paint::Ink, 2.0));
            y = y.max(self.board.paragraph((x(at), 12.0), span + 8.0, Ink::TITLE, &title));
        }
        for kind in &self.options.data {
            let (top, (name, crdt)) = (y + 14.0, text::row(*kind));
            let below = self.board.paragraph((0.0, top), LABELS, Ink::TITLE, name);
            self.board.paragraph((0.0, below), LABELS, Ink::SOFT, crdt);
            for (at, column) in columns.iter().enumerate() {
                let top = if matches!(column, Column::Copy(_)) { top } else { top + Ink::LINE + 8.0 };
                y = y.max(self.cell(*kind, *column, (x(at), top), each) + 10.0);
            }
            self.board.add(Element::line((0.0, y), (width, y), Paint::Line, 1.0));
        }
        y + 2.0
    }

    fn narrow(&mut self, results: &[Column], width: f64) -> f64 {
        let across = if width >= 540.0 && results.len() != 2 { 3 } else { 2 };
        let each = (width + GAP) / across as f64 - GAP;
        let columns = [&[Column::Copy(0), Column::Copy(1)], results].concat();
        let rows: Vec<&[Column]> = if columns.len() <= across {
            vec![&columns]
        } else {
            [&columns[..2]].into_iter().chain(results.chunks(across)).collect()
        };
        let mut y = 2.0;
        for (at, kind) in self.options.data.iter().enumerate() {
            if at > 0 {
                self.board.allow_break(y - 2.0);
            }
            if *kind == text::subject(self.options, self.merging) {
                self.board.open_here();
            }
            self.board.add(Element::line((0.0, y), (width, y), Paint::Ink, 2.0));
            y = self.board.paragraph((0.0, y + 8.0), width, Ink::TITLE, text::row(*kind).0);
            for row in &rows {
                let (top, room) = (y + 10.0, if row.len() == 1 { width } else { each });
                for (at, column) in row.iter().enumerate() {
                    let x = (each + GAP) * at as f64;
                    let top = match column {
                        Column::Merged(method) => {
                            self.board.paragraph((x, top), room, Ink::BOLD, text::method(*method)) + 8.0
                        }
                        _ => top,
                    };
                    y = y.max(self.cell(*kind, *column, (x, top), room));
                }
            }
            y += 16.0;
        }
        y - 12.0
    }

    /// Draws a cell and returns its bottom edge. Space is reserved for stages that haven't begun, so nothing moves during playback.
    fn cell(&mut self, kind: DataKind, column: Column, (x, y): (f64, f64), width: f64) -> f64 {
        let (options, merging) = (self.options, self.merging);
        fill(Cell { board: &mut self.board, options, merging, x, y, width }, kind, column, self.stage);
        fill(Cell { board: &mut Board::default(), options, merging, x, y, width }, kind, column, 3)
    }
}

fn fill(mut cell: Cell<'_>, kind: DataKind, column: Column, stage: usize) -> f64 {
    let Cell { merging, x, y, width, .. } = cell;
    match column {
        Column::Start => cell.state(&merging.start, kind, None),
        Column::Copy(copy) => {
            let paint = hue(ReplicaId(copy as u32));
            cell.board.add(Element::disc((x + 10.0, y + 9.0), 10.0).with("fill", paint));
            cell.board.add(Ink::on(paint).centred((x + 10.0, y + 13.5), ["A", "B"][copy]));
            let (caption, document) = if stage > 1 {
                (text::changes(merging, kind, copy), &merging.copies[copy])
            } else {
                (super::NAMES[copy].into(), &merging.start)
            };
            cell.y = cell.board.paragraph((x + 25.0, y), width - 22.0, Ink::PLAIN, &caption) + 8.0;
            cell.state(document, kind, (stage > 1).then_some(copy));
        }
        Column::Merged(_) if stage < 3 => {
            return cell.board.paragraph((x, y), width, Ink::SOFT, "Not synced yet");
        }
        Column::Merged(method) => {
            let Some(finding) = text::finding(merging, kind, method) else {
                return cell.board.paragraph((x, y), width, Ink::SOFT, "Only shown for text");
            };
            if method == MergeMethod::Crdt {
                cell.state(&merging.merged, kind, None);
            } else {
                cell.value(kind, method);
            }
            let below = cell.board.verdict((x, cell.y + 2.0), width, Some(finding.is_good), &finding.verdict);
            return cell.board.paragraph((x, below), width, Ink::SOFT, &finding.how);
        }
    }
    cell.y
}
