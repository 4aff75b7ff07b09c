//! Scenarios as text.

use super::first_rows::first_rows;
use quorate_notation::notation;

pub use quorate_notation::notation::{
    Completion, Completions, Event, Fix, MAX_CHARS, MAX_LINES, Reading, Remark, completions, expectation,
    expected_results, from_text, is_text, revised, sentence, to_text,
};

/// The kinds of events of release 1.2. Texts may know more.
pub static EVENTS: [Event; 29] = first_rows!(notation::EVENTS, |event| event.copied());

/// The version that `system:` means if it names none, for the systems of release 1.2.
pub const VERSIONS: [(&str, &str); 38] = first_rows!(notation::VERSIONS, |row| *row);
