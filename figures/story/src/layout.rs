//! Finds the room for each row and column. If the story is too tall, it leaves rows out, and never makes anything smaller.

use crate::{
    columns::{Column, columns},
    names::Names,
    sentence,
};
use quorate_kit::{
    picture::text_width,
    text::{several, short_instant, span},
};
use quorate_model::trace::{OpAt, Outcome};
use quorate_story::{BeatKind, NodeState, Row, Story, Weight};

pub const MAX_ROWS: usize = 12;
pub(crate) const SMALL: f64 = 13.0;
pub(crate) const SMALL_LINE: f64 = 16.0;
pub(crate) const MARGIN: f64 = 6.0;
/// The room for the number of a cause.
pub(crate) const BADGE: f64 = 22.0;
pub(crate) const SWATCH: f64 = 16.0;
/// Below this width, rows have no time, and their type is small.
const NARROW: f64 = 600.0;

pub(crate) struct Line {
    pub(crate) row: Row,
    pub(crate) time: String,
    pub(crate) words: Vec<String>,
    pub(crate) top: f64,
    pub(crate) height: f64,
    /// The height of its arrows and marks.
    pub(crate) y: f64,
}

/// The name of a column.
pub(crate) struct Heading {
    pub(crate) lines: Vec<String>,
    pub(crate) bottom: f64,
}

pub(crate) struct Layout {
    pub(crate) size: (f64, f64),
    pub(crate) is_narrow: bool,
    pub(crate) font: f64,
    pub(crate) words_x: f64,
    pub(crate) start: Vec<NodeState>,
    pub(crate) columns: Vec<Column>,
    pub(crate) pitch: f64,
    pub(crate) headings: Vec<Heading>,
    /// True if each name ends at its column, one above the other, because they don't fit side by side.
    pub(crate) has_stairs: bool,
    pub(crate) lines: Vec<Line>,
    /// The writes that some band shows, the oldest first.
    pub(crate) writes: Vec<OpAt>,
    /// Words and their places. Those that name a write get its colour.
    pub(crate) footer: Vec<(String, Option<OpAt>, (f64, f64))>,
}

/// Breaks between words if it can, or else after a hyphen or an equals sign, or else anywhere.
pub(crate) fn wrap(text: &str, size: f64, is_bold: bool, width: f64) -> Vec<String> {
    let fits = |text: &str| text_width(text.trim_end(), size, is_bold) <= width;
    let pieces = text
        .split_inclusive(' ')
        .flat_map(|word| word.split_inclusive(move |it| !fits(word) && "-=_.".contains(it)));
    let mut lines = vec![String::new()];
    for piece in pieces.flat_map(|piece| piece.split_inclusive(move |_| !fits(piece))) {
        match lines.last_mut().filter(|last| last.is_empty() || fits(&format!("{last}{piece}"))) {
            Some(last) => last.push_str(piece),
            None => lines.push(piece.into()),
        }
    }
    lines.iter().map(|line| line.trim_end().to_owned()).filter(|line| !line.is_empty()).collect()
}

/// Like [`wrap`], with lines of about the same length.
fn balance(text: &str, size: f64, is_bold: bool, width: f64) -> Vec<String> {
    let widest = wrap(text, size, is_bold, width);
    let pieces = |lines: &[String]| (lines.len(), lines.iter().flat_map(|line| line.split(' ')).count());
    let mut narrower = (6..10).map(|tenths| wrap(text, size, is_bold, width * f64::from(tenths) / 10.0));
    narrower.find(|lines| pieces(lines) == pieces(&widest)).unwrap_or(widest)
}

impl Layout {
    pub(crate) fn new(story: &Story, (width, height): (f64, f64)) -> Layout {
        let mut most = MAX_ROWS.min(story.beats.len());
        loop {
            let layout = Layout::of(story, story.rows(most), width, height);
            if layout.size.1 <= height || most <= story.needed_rows() {
                return layout;
            }
            most -= 1;
        }
    }

    pub(crate) fn x(&self, column: usize) -> f64 {
        self.size.0 - MARGIN - self.pitch * ((self.columns.len() - column) as f64 - 0.5)
    }

    fn of(story: &Story, rows: Vec<Row>, width: f64, room: f64) -> Layout {
        let (is_narrow, start) =
            (width < NARROW, story.nodes_before(rows.first().map_or(0, |row| row.beat.at_ns)));
        let (columns, idle) = columns(story, &rows, &start);
        let count = columns.len().max(1) as f64;
        let pitch = if is_narrow {
            (width * 0.4 / count).clamp(20.0, 36.0)
        } else {
            (width * 0.52 / count).min(130.0)
        };
        let mut writes: Vec<OpAt> =
            rows.iter().flat_map(|row| &row.nodes).chain(&start).flat_map(|it| it.writes.clone()).collect();
        writes = quorate_model::util::distinct(writes);
        let (font, words_x) = if is_narrow { (SMALL, MARGIN) } else { (15.0, 112.0) };
        let (headings, lines, footer) = (Vec::new(), Vec::new(), Vec::new());
        let size = (width, 0.0);
        let mut layout = Layout {
            size,
            is_narrow,
            font,
            words_x,
            start,
            columns,
            pitch,
            headings,
            has_stairs: false,
            lines,
            writes,
            footer,
        };
        let top = layout.add_headings(Names(story));
        let footer = layout.footer(story, &rows, idle);
        let footer_height = footer.last().map_or(0.0, |(.., (_, y))| y + MARGIN);
        let bottom = layout.add_lines(story, rows, top, room - footer_height);
        layout.footer =
            footer.into_iter().map(|(words, write, (x, y))| (words, write, (x, bottom + y))).collect();
        layout.size.1 = bottom + footer_height;
        layout
    }

    /// Returns the top of the first row.
    fn add_headings(&mut self, names: Names<'_>) -> f64 {
        let labels: Vec<String> = self.columns.iter().map(|column| column.label(names)).collect();
        let wrapped: Vec<Vec<String>> =
            labels.iter().map(|label| wrap(label, SMALL, true, self.pitch - 4.0)).collect();
        let most = wrapped.iter().map(Vec::len).max().unwrap_or(0);
        let is_whole = |label: &String| {
            label
                .split_inclusive([' ', '-'])
                .all(|it| text_width(it.trim_end(), SMALL, true) <= self.pitch - 4.0)
        };
        self.has_stairs = most > 3 || !labels.iter().all(is_whole);
        let mut bottom = 2.0;
        if self.has_stairs {
            for (at, label) in labels.iter().enumerate().rev() {
                let lines = wrap(label, SMALL, true, self.x(at));
                bottom += SMALL_LINE * lines.len() as f64;
                self.headings.insert(0, Heading { lines, bottom });
            }
        } else {
            bottom += SMALL_LINE * most as f64;
            self.headings = wrapped.into_iter().map(|lines| Heading { lines, bottom }).collect();
        }
        bottom + if self.start.iter().any(|node| node.leads) { 26.0 } else { 8.0 }
    }

    /// Rows share the spare room above `limit`. Returns the bottom of the last.
    fn add_lines(&mut self, story: &Story, rows: Vec<Row>, mut top: f64, limit: f64) -> f64 {
        let (width, leading) = (self.x(0) - 14.0 - self.words_x, self.font + 3.0);
        let mut last_ns = None;
        for row in rows {
            let (is_fact, at_ns) = (row.beat.weight == Weight::Fact, row.beat.at_ns);
            let indent = if self.is_narrow { BADGE * row.beat.causes.len() as f64 } else { 0.0 };
            let words = balance(&sentence(story, &row.beat).to_string(), self.font, is_fact, width - indent);
            let values = if is_fact && !self.is_narrow && story.key.is_some() { 50.0 } else { 0.0 };
            let height = (leading * words.len() as f64 + 6.0).max(24.0).max(values);
            let time = match last_ns.replace(at_ns).map(|last_ns| at_ns - last_ns) {
                Some(0) => String::new(),
                Some(step_ns) if step_ns < at_ns / 100 => format!("+{}", span(step_ns)),
                _ => short_instant(at_ns),
            };
            self.lines.push(Line {
                row,
                time,
                words,
                top: 0.0,
                height,
                y: if values > 0.0 { -10.0 } else { 0.0 },
            });
        }
        let spare = (limit - top - self.lines.iter().map(|line| line.height).sum::<f64>())
            / self.lines.len().max(1) as f64;
        for line in &mut self.lines {
            line.height += spare.clamp(0.0, 24.0).floor();
            (line.top, line.y) = (top, line.y + top + line.height / 2.0);
            top += line.height;
        }
        top
    }

    /// The legend, and what is left out. The places are relative to the last row.
    fn footer(&self, story: &Story, rows: &[Row], idle: usize) -> Vec<(String, Option<OpAt>, (f64, f64))> {
        let (names, trace) = (Names(story), story.trace());
        let mut items: Vec<(String, Option<OpAt>)> = self
            .writes
            .first()
            .map(|op| (format!("{} on a node:", names.key(*op)), None))
            .into_iter()
            .collect();
        items.extend(self.writes.iter().map(|op| (names.value(*op), Some(*op))));
        let is_failure = |kind: &BeatKind| matches!(kind, BeatKind::Request(op) if trace.operation(*op).outcome != Outcome::Ok);
        let failed = story.beats.iter().filter(|it| is_failure(&it.kind)).count()
            - rows.iter().filter(|it| is_failure(&it.beat.kind)).count();
        let missing = [
            (story.beats.len() - rows.len() - failed, "step", "steps"),
            (failed, "request without an “ok”", "requests without an “ok”"),
            (idle, "node without a part", "nodes without a part"),
        ];
        let missing: Vec<String> = missing
            .iter()
            .filter(|it| it.0 > 0)
            .map(|(count, one, many)| several(*count as u32, one, many))
            .collect();
        items.extend((!missing.is_empty()).then(|| (format!("Not shown: {}", missing.join(", ")), None)));
        let (mut placed, mut x, mut y, right) = (Vec::new(), MARGIN, SMALL_LINE + 2.0, self.size.0 - MARGIN);
        for (words, mut write) in items {
            for line in wrap(&words, SMALL, false, right - MARGIN - SWATCH) {
                let width = text_width(&line, SMALL, false) + if write.is_some() { SWATCH } else { 0.0 };
                if x + width > right {
                    (x, y) = (MARGIN, y + SMALL_LINE);
                }
                placed.push((line, write.take(), (x, y)));
                x += width + 10.0;
            }
        }
        placed
    }
}
