//! What the player needs from any view that changes over time: a track with steps and marks, and the pace of playback.

mod mark;
mod pace;
mod track;

pub use mark::{Mark, MarkKind};
pub use pace::{SPEEDS, Speed, elapsed_ns, scrub_step_ns, snap_ns, step_ms};
pub use track::Track;
