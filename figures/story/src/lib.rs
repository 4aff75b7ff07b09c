//! The story of a run as a reader gets it: a sentence for each row, and a diagram whose bands show what each node holds.

mod columns;
mod diagram;
mod finding;
mod layout;
mod names;
mod sentences;

pub use diagram::{Diagram, diagram};
pub use layout::MAX_ROWS;
pub use quorate_story::{Beat, BeatKind, NodeState, Point, Row, Story, Weight};
pub use sentences::sentence;
