//! The "Moving data" view: the phases of a move, which side serves the data, and what clients saw.

mod choices;
mod lanes;
mod list;
mod panels;
pub mod story;
mod switch;
#[cfg(test)]
mod tests;
pub mod text;
mod timeline;
mod view;

pub use view::{BOARD, ENTRY, VIEW};
