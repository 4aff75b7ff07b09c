//! `cargo xtask bench [name]`: compares Quorate with other libraries. Results are ratios of times measured in the same run.

use crate::build;
use crate::failure::Outcome;
use crate::run::{Run, timed};
use crate::setup::{self, For};

/// Builds the site, then runs one benchmark, or all of them.
pub fn run(names: &[String]) -> Outcome {
    setup::run(For::Testing)?;
    build::site_into_dist(None)?;
    timed("bench", "several minutes; leave the machine alone meanwhile", || {
        // Optimize everything for speed, as a typical native program would. Our release profile optimizes for size, because the
        // web page uses it.
        Run::cargo("run --profile bench --config profile.bench.opt-level=3")
            .args(crate::core_crates::opt_level("bench", "3"))
            .args(["--package", "quorate-bench", "--"])
            .args(names)
            .go()
            .map_err(|failure| failure.or_next("run `cargo xtask bench` alone to see the names"))
    })
}
