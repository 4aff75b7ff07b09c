//! `cargo xtask test`: the tests that need only Rust and a C compiler.

use std::env;

use super::{Step, cargo, lint};
use crate::failure::Outcome;
use crate::root;
use crate::run::Run;
use crate::setup::For;

pub(super) const STEPS: &[Step] = &[Step {
    name: "native",
    claim: "native tests and cases, except the slow ones",
    next: GOLDEN,
    needs: For::Testing,
    work: native,
}];

/// Part of `cargo xtask test release`.
pub(super) const SLOW_STEP: Step =
    Step { name: "slow", claim: "the slow native tests", next: GOLDEN, needs: For::Testing, work: slow };

/// A check to run between edits. A full run skips it, because `fmt` and `native` cover the same ground.
pub(super) const QUICK: Step = Step {
    name: "quick",
    claim: "format and native tests, except the slow ones",
    next: GOLDEN,
    needs: For::Testing,
    work: quick,
};

/// The slow tests, which try every small case or draw millions of samples. They account for most of the test time.
const SLOW: [&str; 16] = [
    "_everywhere",
    "::small::",
    "experiment::random::",
    "histories::guarantees::",
    "histories::recorded_orders::",
    "papers::",
    "raft::statistics::",
    "report::tests::",
    "search::brute_force::",
    "search::bugs::",
    "slices::",
    "swarm::",
    "every_prefix_and_suffix",
    "match_order_statistics",
    "valid_and_small",
    "reused_results",
];

/// The Cargo features for native steps. All these steps use the same packages and features, so that Cargo only compiles each crate
/// once.
pub(super) const FEATURES: &str = "--features quorate-tests/browser";

const GOLDEN: &str =
    "fix the code; if a golden file should change, run `cargo xtask bless` and review the difference";

fn native_tests() -> Run {
    // A wrapper of your own, such as sccache, is kept.
    let wrapper =
        env::var_os("RUSTC_WRAPPER").unwrap_or_else(|| root().join("xtask/unoptimized-unit-tests.sh").into());
    cargo(&format!("test --no-fail-fast {FEATURES} --lib --bins --test native --"))
        .env("RUSTC_WRAPPER", wrapper)
}

fn without_slow() -> impl Iterator<Item = &'static str> {
    SLOW.iter().flat_map(|name| ["--skip", name])
}

fn native() -> Outcome {
    native_tests().args(without_slow()).go()?;
    cargo(&format!("test {FEATURES} --doc")).go()
}

fn slow() -> Outcome {
    native_tests().args(SLOW).go()
}

fn quick() -> Outcome {
    lint::fmt()?;
    native_tests().args(["--quiet"]).args(without_slow()).go()
}
