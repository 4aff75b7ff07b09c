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
mod real;
mod requests;
mod size;
pub(crate) mod tags;
mod text;
pub(crate) mod trial;
pub(crate) mod year;

use crate::text::in_words_of;
pub use numbers::Numbers;
pub use outcome::Outcome;
pub use page::Page;
use quorate_model::{
    real_systems::{Incident, System},
    scenario::default_behaviour,
    util::Named,
};
pub use trial::Trial;

/// The link that opens an incident. It opens on this page, or in the playground if the system has elected or several leaders.
pub fn link(system: &'static System, incident: &Incident) -> String {
    match system.example() {
        Some(_) => format!("../play/#{}", incident.address(system)),
        None => format!("#sys={}&what={}&model={}", system.id, incident.id, default_behaviour(true).id()),
    }
}

#[cfg(test)]
mod tests;
