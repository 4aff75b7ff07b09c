//! The "Several leaders" view. Time runs down, and a coloured band shows the value on each node. The cards below show how other
//! rules would handle the same writes.

mod cards;
mod choices;
mod comparison;
mod diagram;
mod layout;
mod notes;
pub mod rules;
mod tables;
mod text;
mod view;

pub use comparison::{Comparison, RuleRun};
pub use view::{BOARD, ENTRY, VIEW};
