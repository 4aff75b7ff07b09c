//! The "Many groups" view: the Raft groups that each node leads, the messages that they send over time, and their cost for 10 to
//! 100,000 groups.

mod choices;
mod costs;
mod history;
mod nodes;
#[cfg(test)]
mod tests;
mod text;
mod view;

pub use view::{BOARD, ENTRY, VIEW};
