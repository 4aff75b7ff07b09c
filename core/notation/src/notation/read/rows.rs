//! The lines of a text, each as it was typed and as it is read.

use super::{Remarks, split, wording::habits::unwrapped};
use crate::notation::{
    Fix, Remark,
    token::{JOINER, spaced, split_any_comment},
};
use alloc::{borrow::Cow, format, string::String, vec::Vec};
use quorate_model::migrate;

#[derive(Clone)]
pub(super) struct Row<'a> {
    /// From 1.
    pub(super) number: usize,
    pub(super) typed: Cow<'a, str>,
    /// In our own words, which can take several lines.
    pub(super) read: Cow<'a, str>,
    /// True if it has events without a time, which `read` supplies.
    pub(super) is_step: bool,
}

/// A line that is read as other words than its writer's.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reworded {
    /// From 1.
    pub line: usize,
    /// In our own words. It can have several lines.
    pub text: String,
}

impl Row<'_> {
    /// `None` if the row only loses a bullet, a comment or emphasis.
    pub(super) fn reworded(&self) -> Option<Reworded> {
        let lines: Vec<&str> = self
            .read
            .lines()
            .map(|line| if self.is_step { without_time(line) } else { line.trim() })
            .collect();
        let text = lines.join("\n");
        let is_news = self.read != self.typed && !text.is_empty() && text != unwrapped(&self.typed);
        let only_adds_quotes =
            self.typed.contains(JOINER) && text.replace('"', "") == spaced(&unwrapped(&self.typed));
        (is_news && !only_adds_quotes).then(|| Reworded { line: self.number, text: spaced(&text) })
    }

    /// The time to reword a line grows quickly with its clauses and lists, most of all if it fits no pattern.
    pub(super) fn is_long(&self) -> bool {
        const MAX_SHORT_WORDS: usize = 20;
        self.typed.split_whitespace().nth(MAX_SHORT_WORDS).is_some()
    }

    /// The typed words in lower case, with a space before and after each, and without punctuation or quoted names.
    pub(super) fn words(&self) -> String {
        let unquoted: String = unwrapped(&self.typed).split(['"', '“', '”']).step_by(2).collect();
        let words = unquoted.split(|letter: char| !letter.is_alphanumeric()).filter(|word| !word.is_empty());
        words.fold(String::from(" "), |all, word| all + &word.to_lowercase() + " ")
    }

    fn indent(&self) -> &str {
        &self.typed[..self.typed.len() - self.typed.trim_start().len()]
    }

    pub(super) fn first_column(&self) -> usize {
        self.indent().chars().count() + 1
    }

    /// Reads the row as these lines, which get its indentation.
    pub(super) fn reword(&mut self, lines: &str) {
        let indent = self.indent();
        self.read = format!("{indent}{}", lines.replace('\n', &format!("\n{indent}"))).into();
    }

    /// Suggests other lines for the whole row.
    pub(super) fn suggest(&self, remark: Remark, lines: &str) -> Remark {
        remark.suggest(Fix::From(self.first_column()), lines.replace('\n', &format!("\n{}", self.indent())))
    }

    /// Turns a remark about the line that was read into one about the typed line.
    pub(super) fn relocated(&self, remark: Remark) -> Remark {
        if self.read == self.typed {
            return remark;
        }
        let word: String =
            self.read.chars().skip(remark.column - 1).take_while(|it| !it.is_whitespace()).collect();
        let is_one_line = !self.read.contains('\n');
        let found = self.typed.find(&word).filter(|_| is_one_line && word.len() > 1);
        let column = found.map_or(self.first_column(), |at| self.typed[..at].chars().count() + 1);
        let fixed = remark.fixed(&self.read).filter(|_| is_one_line);
        match (Remark { column, ..remark }, fixed) {
            (remark @ Remark { fix: Fix::Add, .. }, _) => remark,
            (remark, Some(fixed)) => self.suggest(remark, split_any_comment(&fixed).0.trim_start()),
            (remark, None) => remark.without_suggestion(),
        }
    }
}

/// The sentence of a line that we wrote, such as `at 5 ms n1 crashes`.
pub(in crate::notation) fn without_time(line: &str) -> &str {
    line.trim().splitn(4, ' ').last().unwrap_or_default().trim_start()
}

/// If there is a Markdown fence, only the lines of the first block, with a warning at the next block.
pub(super) fn rows<'a>(text: &'a str, remarks: &mut Remarks) -> Vec<Row<'a>> {
    let starts_fence = |line: &str| line.starts_with("```") || line.starts_with("~~~");
    let is_fence = |line: &&str| starts_fence(line.trim_start());
    let lines = split(text.trim_start_matches('\u{feff}'));
    let first = lines
        .iter()
        .position(is_fence)
        .filter(|at| lines[at + 1..].iter().any(|line| !line.trim().is_empty()));
    let start = first.map_or(0, |at| at + 1);
    let end = start + lines[start..].iter().take_while(|line| !is_fence(line)).count();
    let is_other_block = |(at, line): &(usize, &&str)| {
        // It may be in a quote or a list. A closing fence with a language opens a block too.
        let line = line.trim_start_matches(|it: char| it.is_ascii_digit() || " \t>-+*.)".contains(it));
        starts_fence(line) && (at + 1 < start || *at > end || (*at == end && line.contains("quorate")))
    };
    if let Some((at, _)) = lines.iter().enumerate().find(is_other_block) {
        let message = "This block is left out, because a text is one scenario.";
        remarks.warn(at + 1, Remark::new(1, message, "one block"));
    }
    let row = |(number, line): (usize, &'a str)| {
        let line = line.trim_matches(['\u{feff}', '\u{200b}']);
        let line = if migrate::is_ignored_line(line) { "" } else { line };
        Row { number, typed: line.into(), read: line.into(), is_step: false }
    };
    (1..).zip(lines).take(end).skip(start).map(row).collect()
}
