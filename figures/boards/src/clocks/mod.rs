//! The "Clocks" view. Each story turns a run into a few steps, each with text and marks. `diagram.rs` draws the steps for all
//! stories.

mod diagram;
mod follower;
mod panel;
mod restart;
mod reverse;
#[cfg(test)]
mod tests;
mod view;
pub mod wait;

pub use panel::length;
pub use view::{BOARD, ENTRY, VIEW};
