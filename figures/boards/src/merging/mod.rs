//! The "Merging" view: a table with one row for each kind of data. Its columns show two copies at each stage: in sync, edited
//! offline, and merged by different methods.

pub mod choices;
mod costs;
mod grid;
mod shapes;
mod text;
mod view;

pub use view::{BOARD, ENTRY, VIEW};

/// The owners of copy A and copy B.
const NAMES: [&str; 2] = ["Ann", "Ben"];
