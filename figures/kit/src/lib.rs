//! What all views and tools are made of: the tree of elements, charts, words, the player, and what a view or a tool is.

pub mod board;
pub mod chart;
pub mod embedding;
pub mod history;
pub mod marks;
pub mod picture;
pub mod player;
mod shared;
pub mod text;
pub mod time_scale;
pub mod tool;
pub mod view;

pub use shared::Shared;
