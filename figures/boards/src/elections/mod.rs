//! The "Elections" view: Raft over time on the left, and every server's log at two instants on the right.
//!
//! `story.rs` finds the elections, leaders and writes in a run, and `ending.rs` decides which of them the headline is about.

mod ballots;
mod choices;
mod diagram;
mod ending;
mod figure;
mod labels;
mod layout;
mod logs;
mod requests;
mod sections;
pub mod story;
mod tables;
#[cfg(test)]
mod tests;
pub mod text;
mod view;

pub use view::{BOARD, ENTRY, VIEW};
