//! The "Break a guarantee" page. It searches for the fewest failures that break a guarantee, and presents them as a story.
//!
//! A `Query` is what the reader asked, and is stored entirely in the address. A `Study` runs [`quorate_model::search`] in time
//! slices. A `Replay` is one run, which `story` describes in numbered steps.

mod advice;
#[cfg(test)]
mod attacks;
mod bar;
mod coverage;
mod cures;
mod ending;
mod evidence;
mod fairness;
mod folds;
mod headline;
mod page;
mod pairs;
mod query;
mod replay;
mod story;
mod study;
#[cfg(test)]
mod tests;
mod timings;
mod words;

pub use page::Page;
