//! Stale reads: a curve that shows how long reads can miss a write, and texts that explain it.

mod question;
mod staleness;
pub mod text;
mod view;

pub use question::{StalenessQuestion, TrialResults};
pub use staleness::{instants, staleness, stops};
pub use view::{ENTRY, VIEW};
