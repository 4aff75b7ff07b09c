//! Texts in and around the picture of the write set and the read set.

use super::sentences::{copies, meeting, numbers};
use quorate_model::quorum::Quorum;

pub fn sets_title(quorum: Quorum) -> String {
    format!("{}: the worst case", numbers(quorum))
}

/// Describes the picture for screen readers.
pub fn sets_description(quorum: Quorum) -> String {
    let (n, w, from) = (quorum.n(), quorum.w(), quorum.n() - quorum.r() + 1);
    let span = |first: u32, last: u32| {
        if first == last { format!("copy {first}") } else { format!("copies {first} to {last}") }
    };
    format!(
        "The write is on {}, and the read asks {}. {} {}.",
        span(1, w),
        span(from, n),
        middle(quorum),
        meeting(quorum)
    )
}

/// The label of the write set's outline.
pub fn write_label(quorum: Quorum) -> String {
    let have = if quorum.w() == 1 { "has" } else { "have" };
    format!("write set: {} {have} it", copies(quorum.w()))
}

/// The label of the read set's outline.
pub fn read_label(quorum: Quorum) -> String {
    let answer = if quorum.r() == 1 { "answers" } else { "answer" };
    format!("read set: {} {answer}", copies(quorum.r()))
}

/// The label between the outlines: how many copies are in both sets.
pub fn middle(quorum: Quorum) -> String {
    match (quorum.overlap(), quorum.outside()) {
        (0, _) => "This read asks no copy that has the write.".into(),
        (1, _) => "At least 1 copy is always in both sets.".into(),
        (common, _) => format!("At least {} are always in both sets.", copies(common)),
    }
}
