//! `cargo xtask picture`: draws the README's picture with the built module.

use crate::build;
use crate::failure::Outcome;
use crate::run::Run;

pub fn run() -> Outcome {
    build::run(build::Request::default())?;
    Run::new(
        "node",
        [
            "js/command/main.mjs",
            "render",
            "README.md",
            "--picture=story",
            "--animate",
            "-o",
            "docs/story.svg",
        ],
    )
    .go()
}
