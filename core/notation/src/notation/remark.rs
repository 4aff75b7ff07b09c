//! Errors and warnings, and the names that are close to a wrong one.

use super::token::spaced;
use alloc::{string::String, vec::Vec};
use quorate_model::util::{OrderBy, edit_distance};

/// An error or a warning.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remark {
    /// From 1.
    pub line: usize,
    /// From 1, in characters.
    pub column: usize,
    pub message: String,
    /// Describes what may stand there.
    pub allowed: String,
    pub suggestion: Option<String>,
    pub fix: Fix,
}

/// The way to use a suggestion.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fix {
    /// It replaces the line from this column on, up to a comment.
    From(usize),
    /// It replaces the name at the remark's column, which is this many characters long.
    Word(usize),
    /// It is a new line.
    Add,
    /// There is no suggestion.
    ByHand,
}

impl Remark {
    /// Whoever reads the line adds its number.
    pub(super) fn new(column: usize, message: impl Into<String>, allowed: impl Into<String>) -> Self {
        Remark {
            line: 0,
            column,
            message: message.into(),
            allowed: allowed.into(),
            suggestion: None,
            fix: Fix::ByHand,
        }
    }

    pub(super) fn suggest(self, fix: Fix, suggestion: impl Into<Option<String>>) -> Self {
        Remark { suggestion: suggestion.into(), fix, ..self }
    }

    /// Gives names their spaces back.
    pub(super) fn with_spaces(self) -> Self {
        let suggestion = self.suggestion.as_deref().map(spaced);
        Remark { message: spaced(&self.message), allowed: spaced(&self.allowed), suggestion, ..self }
    }

    pub(super) fn without_suggestion(self) -> Self {
        self.suggest(Fix::ByHand, None)
    }

    /// The remark's line after its suggestion is used. `None` if that takes a person.
    pub fn fixed(&self, line: &str) -> Option<String> {
        let (suggestion, line) = (self.suggestion.as_deref()?, &super::token::without_colours(line));
        let before = |column: usize| line.chars().take(column - 1).collect::<String>();
        match self.fix {
            Fix::From(column) => Some(before(column) + suggestion + super::token::split_any_comment(line).1),
            Fix::Word(length) => Some(
                before(self.column)
                    + suggestion
                    + &line.chars().skip(self.column - 1 + length).collect::<String>(),
            ),
            Fix::Add => {
                Some([&line[..line.len() - line.trim_start().len()], suggestion, "\n", line].concat())
            }
            Fix::ByHand => None,
        }
    }
}

/// A name in lower case, with spaces between its words and in British spelling.
pub(super) fn plain(name: &str) -> String {
    let name = name.to_lowercase();
    let words: Vec<&str> =
        name.split(|c: char| c.is_whitespace() || c == '_' || c == '-').filter(|it| !it.is_empty()).collect();
    words.join(" ").replace("center", "centre").replace("datacentre", "data centre")
}

/// Only the letters and digits of [`plain`], so that `readPreference` equals "read preference".
pub(super) fn squashed(name: &str) -> String {
    plain(name).chars().filter(|it| it.is_alphanumeric()).collect()
}

fn is_alike(given: &str, edits: usize) -> bool {
    edits <= (given.len() / 4).max(1) + usize::from(given.len() > 4)
}

/// The candidates that are spelled like a name or share a word with it, best first.
pub(super) fn closest<'a>(name: &str, candidates: impl IntoIterator<Item = &'a str>) -> Vec<&'a str> {
    let given: String = plain(name).chars().take(48).collect();
    let score = |candidate: &'a str| {
        let other = plain(candidate);
        let edits = edit_distance(&given, &other);
        let shared = other
            .split([' ', '.'])
            .filter(|word| word.len() > 2 && given.split([' ', '.']).any(|it| it == *word));
        let rank = if is_alike(&given, edits) {
            0
        } else {
            20 - Some(shared.count().min(9)).filter(|count| *count > 0)?
        };
        Some(((rank, edits), candidate))
    };
    let mut scored: Vec<_> = candidates.into_iter().filter_map(score).collect();
    scored.order_by_key(|(score, _)| *score);
    scored.into_iter().map(|(_, candidate)| candidate).collect()
}
