//! Runs the same requests and failures with the settings of one or two real databases.
//!
//! A [`Trial`] holds the reader's choices: a system, its settings, an incident, and optionally a second system to compare with.
//! An [`Outcome`] holds the resulting runs, and provides the page's texts and pictures.

mod lag;
pub(crate) mod numbers;
mod outcome;
mod own_server;
mod page;
mod paste;
mod picture;
mod requests;
mod settings;
pub(crate) mod tags;
mod text;
pub(crate) mod trial;
mod words;
pub(crate) mod year;

pub use numbers::Numbers;
pub use outcome::Outcome;
pub use page::Page;
pub use settings::{Row, rows};
pub use trial::Trial;
pub use words::{in_words_of, words};

#[cfg(test)]
mod tests;
