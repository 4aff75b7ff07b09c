//! `cargo xtask picture`: takes the README's picture from the built site. `tests/examples/picture.rs` drives the browser.

use crate::check::FEATURES;
use crate::failure::Outcome;
use crate::run::{Run, timed};
use crate::setup::{self, For};
use crate::{build, dist, root};

/// Builds the site unless it is up to date, then replaces the picture. A failure leaves the old picture in place.
pub fn run() -> Outcome {
    setup::run(For::Testing)?;
    build::site_into_dist(None)?;
    timed("picture", "the playground in Chromium, saved as docs/playground.png", || {
        // With the profile and the features of the tests, Cargo reuses their libraries.
        Run::cargo(&format!("run -q --profile test {FEATURES} --example picture --"))
            .args([dist(), root().join("docs/playground.png")])
            .go()
            .map_err(|failure| failure.or_next("run `cargo xtask serve` and open the example crash-modes"))
    })
}
