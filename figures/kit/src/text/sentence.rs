//! Finished text, which can be shown but not searched or patched.

use super::{in_terms, lower};
use core::fmt;

/// One or more finished sentences. Code that wants to know what they say must ask the values that they were made of.
///
/// ```compile_fail,E0599
/// quorate_kit::text::Sentence::from("No write was lost.").starts_with("No");
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sentence {
    /// Never empty strings. They are shown with a space between them.
    parts: Vec<String>,
}

impl Sentence {
    pub const fn is_empty(&self) -> bool {
        self.parts.is_empty()
    }

    /// Goes on after a space.
    #[must_use]
    pub fn then(mut self, next: impl Into<Sentence>) -> Self {
        self.parts.append(&mut next.into().parts);
        self
    }

    /// True if this was put together from `statement` and others, with [`then`](Self::then).
    pub fn includes(&self, statement: &Sentence) -> bool {
        statement.parts.iter().all(|part| self.parts.contains(part))
    }

    /// The form for the middle of another sentence.
    #[must_use]
    pub fn lowered(mut self) -> Self {
        if let Some(first) = self.parts.first_mut() {
            *first = lower(first);
        }
        self
    }

    /// The same statement for readers who use other terms: see [`in_terms`].
    #[must_use]
    pub fn in_terms(&self, terms: &[(&str, &str)]) -> Self {
        Sentence { parts: self.parts.iter().map(|part| in_terms(terms, part)).collect() }
    }
}

impl From<String> for Sentence {
    fn from(text: String) -> Self {
        Sentence { parts: if text.is_empty() { Vec::new() } else { vec![text] } }
    }
}

impl From<&str> for Sentence {
    fn from(text: &str) -> Self {
        String::from(text).into()
    }
}

impl From<Sentence> for String {
    fn from(sentence: Sentence) -> Self {
        sentence.parts.join(" ")
    }
}

impl fmt::Display for Sentence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.parts.join(" "))
    }
}

impl PartialEq<&str> for Sentence {
    fn eq(&self, text: &&str) -> bool {
        self.parts.join(" ") == *text
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn empty_parts_leave_no_gap() {
        assert_eq!(
            Sentence::default().then("n1 leads.").then("").then("n2 follows."),
            "n1 leads. n2 follows."
        );
    }

    #[test]
    fn a_statement_is_included_only_if_it_was_a_part() {
        let statement = Sentence::from("n1 is down.");
        assert!(Sentence::from("“Synchronous”:").then(statement.clone()).includes(&statement));
        assert!(!Sentence::from("Node n1 is down.").includes(&statement));
    }
}
