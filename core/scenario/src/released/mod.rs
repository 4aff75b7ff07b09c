//! Retired items that methods of released types mention. They would be in `quorate-core`, but only this crate can give its types
//! methods. Nothing of ours uses them.
//!
//! They know the events of release 1.3. A script that they return lacks all newer ones, and an [`Edit`] counts lines in the same way.

mod edit;
mod script;

pub use edit::{Edit, retired_edit};
pub(crate) use script::Script;
pub use script::{ScriptLine, Verb, retired_index, retired_line, working_line, working_verb};
