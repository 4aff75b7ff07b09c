//! Scenarios as text.

use super::first_rows::first_rows;
use alloc::string::String;
use quorate_model::{
    released::{Verb, working_verb},
    scenario::Cluster,
};
use quorate_notation::notation;

pub use quorate_notation::notation::{
    Completion, Completions, Event, Fix, MAX_CHARS, MAX_LINES, Reading, Remark, completions, expectation,
    expected_results, from_text, is_text, revised, to_text,
};

/// The kinds of events of release 1.2. Texts may know more.
pub static EVENTS: [Event; 29] = first_rows!(notation::EVENTS, |event| event.copied());

/// The version that `system:` means if it names none, for the systems of release 1.2.
pub const VERSIONS: [(&str, &str); 38] = first_rows!(notation::VERSIONS, |row| *row);

/// An event in the words of a text, without its time.
pub fn sentence(cluster: &Cluster, verb: &Verb, time: fn(u64) -> String) -> String {
    notation::sentence(cluster, &working_verb(verb), time)
}
