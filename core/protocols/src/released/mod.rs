//! Retired items that methods of released types mention. They would be in `quorate-core`, but only this crate can give its types
//! methods. Nothing of ours uses them.

mod script;
mod setup;

pub use script::{Fault, Step};
pub use setup::{Conduct, Setup};
