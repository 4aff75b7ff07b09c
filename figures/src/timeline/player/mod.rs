//! The logic of the timeline player: stepping through a run, the marks on the slider, playback speed, and the actions that
//! readers can take.

mod choices;
mod event;
mod marks;
mod members;
mod menu;
mod message;
mod pace;
mod playback;
#[cfg(test)]
pub(in crate::timeline) mod sample;
mod track;
#[cfg(test)]
mod untested_tests;

pub use choices::request_choices;
pub(super) use choices::suggestions;
pub use event::{event_ns, until_next_leader};
pub use marks::{Mark, MarkKind};
pub use members::member_choices;
pub use menu::{Menu, Subject};
pub use pace::{SPEEDS, Speed, elapsed_ns, scrub_step_ns, snap_ns, step_ms};
pub use playback::Playback;
pub use track::Track;
