//! Scenarios as text.

pub use quorate_notation::notation::{
    Completion, Completions, EVENTS, Event, Fix, MAX_CHARS, MAX_LINES, Reading, Remark, VERSIONS,
    completions, expectation, expected_results, from_text, is_text, revised, sentence, to_text,
};
