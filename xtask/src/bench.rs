//! `cargo xtask bench [name]`: compares Quorate with other libraries. Results are ratios of times measured in the same run.

use std::path::PathBuf;

use crate::failure::Outcome;
use crate::run::{Run, timed};
use crate::setup::{self, For};
use crate::{build, root};

/// The commit of version 1.1, which the page is compared with.
const EARLIER: &str = "5dc0affd";

/// Builds the site of version 1.1, unless it is there, and returns its folder.
pub fn earlier_site() -> Outcome<PathBuf> {
    let (folder, archive) = (root().join("target/baseline"), root().join("target/baseline.tar"));
    if !folder.join("dist").is_dir() {
        println!("building version 1.1 in {}: a quarter of an hour, once", folder.display());
        let exported =
            Run::new("git", ["archive", "--prefix=baseline/", EARLIER, "--output"]).args([&archive]).go();
        exported
            .map_err(|failure| failure.or_next("fetch the whole history, with `git fetch --unshallow`"))?;
        Run::new("tar", ["-C", "target", "-xf"]).args([&archive]).go()?;
        Run::cargo("xtask build").inside(&folder).go()?;
    }
    Ok(folder.join("dist"))
}

/// Builds the site, then runs one benchmark, or all of them.
pub fn run(names: &[String]) -> Outcome {
    setup::run(For::Browsing)?;
    build::site_into_dist(build::Request::default())?;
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
