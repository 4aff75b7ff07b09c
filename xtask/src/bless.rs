//! `cargo xtask bless`: updates the golden files, so that you can review the changes as a diff.

use crate::failure::Outcome;
use crate::run::{Run, timed};
use crate::setup::{self, For};

/// Updates the golden files, then lists those that changed.
pub fn run() -> Outcome {
    setup::run(For::Testing)?;
    timed("bless", "the golden tests rewrite their files; several minutes", || {
        Run::cargo("test --no-fail-fast --features browser --lib --test first --test native")
            .env("QUORATE_BLESS", "1")
            .go()
            .map_err(|failure| failure.or_next("another test failed: fix it first"))
    })?;
    println!("\nReview every change before you commit it:");
    Run::new("git", ["--no-pager", "diff", "--stat"]).go()?;
    Run::new("git", ["status", "--short", "--", "tests/golden"]).go()
}
