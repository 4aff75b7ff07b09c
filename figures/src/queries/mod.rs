//! The "Queries" view. Each of its four panels has a file with its picture and its headline.

pub(crate) mod index;
mod orders;
mod routing;
pub(crate) mod scatter;
mod view;

pub use view::{BOARD, ENTRY, VIEW};
