//! `cargo xtask test` checks the site as `serve` builds it. `cargo xtask test release` builds what we ship, and runs all other checks.

use std::panic::resume_unwind;
use std::path::PathBuf;
use std::sync::atomic::{AtomicBool, Ordering};
use std::thread;
use std::time::Instant;

use crate::failure::{Failure, Outcome};
use crate::run::{Meter, Run, all, metered, timed};
use crate::setup::{self, For};
use crate::{build, root, size};

struct Step {
    name: &'static str,
    /// Describes what the step checks.
    claim: &'static str,
    /// Advice to show if the step fails.
    next: &'static str,
    work: Work,
}

type Work = fn() -> Outcome;

/// `cargo xtask test`, the quick steps first.
const FIRST_TIER: &[Step] = &[
    Step { name: "fmt", claim: "the code is formatted", next: "cargo fmt", work: fmt },
    Step { name: "js", claim: "lints and types of JavaScript", next: LINT, work: js },
    Step { name: "python", claim: "format, lints and types of the lab", next: LINT, work: python },
    Step { name: "deny", claim: "licences and sources of all dependencies", next: DENY, work: deny },
    Step { name: "clippy", claim: "lints, native", next: LINT, work: clippy },
    Step { name: "doc", claim: "documentation without warnings", next: LINT, work: doc },
    Step { name: "no-std", claim: "core needs no std", next: "use only core and alloc", work: no_std },
    Step {
        name: "native",
        claim: "native tests and cases, except the slow ones",
        next: GOLDEN,
        work: native,
    },
    Step { name: "clippy-wasm", claim: "lints, as compiled for the page", next: LINT, work: clippy_wasm },
    Step { name: "serve", claim: "`serve` works in a fresh checkout", next: SERVE, work: serve },
    Step { name: "module", claim: "that site's module in Node.js", next: "fix what it names", work: module },
    Step { name: "pages", claim: "that site's pages and views in Chromium", next: BROWSER, work: pages },
];

/// `cargo xtask test release`
const RELEASE: &[Step] = &[
    Step { name: "slow", claim: "the slow native tests", next: GOLDEN, work: slow },
    Step { name: "build", claim: "the release build", next: "fix the errors above", work: release },
    Step { name: "size", claim: "the size of the download", next: "see what grew", work: sizes },
    Step { name: "compat", claim: "programs and links of earlier releases work", next: COMPAT, work: compat },
    Step { name: "node", claim: "the JavaScript module in Node.js", next: "fix what it names", work: node },
    Step { name: "browser", claim: "the page in Chromium", next: BROWSER, work: browser },
];

/// These steps start at once, in the background, so that no core is idle until their turn.
const HEAD_STARTS: [(&str, Work); 2] = [("serve", serve), ("build", release_quietly)];

/// The files in `tests/node` that need the release: its speed, its memory or its package.
const NODE_OF_RELEASE: [&str; 13] = [
    "check",
    "command",
    "drawings",
    "everywhere",
    "hostile",
    "keys",
    "manners",
    "markdown",
    "offline",
    "one-story",
    "reading",
    "site-search",
    "vite",
];

/// The browser tests that open every page and every view.
const PAGES: [&str; 7] = [
    "every_page_is_fine_on_wide_screens",
    "every_lesson_can_redraw",
    "every_view_opens",
    "every_edit_shows_its_effect",
    "figures_fit_and_are_accessible",
    "tools::",
    "text::",
];

/// A fast check to run between edits. A full run skips it, because `fmt` and `native` cover the same ground.
const QUICK: Step =
    Step { name: "quick", claim: "format and native tests, except the slow ones", next: GOLDEN, work: quick };

/// A full run skips this, because it needs two more browsers and the site generators.
const ECOSYSTEM: Step = Step {
    name: "ecosystem",
    claim: "Firefox, WebKit, Astro, VitePress, Hugo, MkDocs, reveal.js, Trunk and the workflow",
    next: "fix what it names",
    work: ecosystem,
};

/// The slow tests, which try every small case or draw millions of samples. They account for most of the test time.
const SLOW: [&str; 15] = [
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
    "match_order_statistics",
    "valid_and_small",
    "reused_results",
];

/// The Cargo features for native steps. All these steps use the same packages and features, so that Cargo only compiles each crate
/// once.
pub(crate) const FEATURES: &str = "--features quorate-tests/browser";

/// True while a whole tier runs, which turns incremental compilation off. Nothing is compiled twice then, so incremental
/// compilation would only waste a fifth of the time.
static IS_WHOLE_RUN: AtomicBool = AtomicBool::new(false);

const LINT: &str = "fix what it names";
const DENY: &str = "remove the dependency, or add a line with the reason to deny.toml";
const GOLDEN: &str =
    "fix the code; if a golden file should change, run `cargo xtask bless` and review the difference";
const COMPAT: &str = "bring back what is gone; to accept a corrected result, see tests/README.md";
const RELEASED_CORE: &str = "programs that use a released `quorate-core` would break. Don't edit released-core.rs. \
    Take the new field or variant out, or bring back the old path or signature. \
    \"Add to core without breaking it\" in CONTRIBUTING.md says where new things go";
const SERVE: &str = "`serve` must install all that it needs: see xtask/src/setup/mod.rs";
const BROWSER: &str = "`cargo xtask serve` and look; to run one test: \
    cargo test --features browser --test browser <name>";

/// Installs any missing tools, then runs the named steps, or else the first tier. Stops at the first failure.
pub fn run(names: &[String]) -> Outcome {
    if let Some(step) = [QUICK, ECOSYSTEM].iter().find(|step| names == [step.name]) {
        return timed(step.name, step.claim, step.work).map_err(|failure| failure.or_next(step.next));
    }
    let chosen = chosen(names)?;
    IS_WHOLE_RUN.store(names.is_empty() || names == ["release"], Ordering::Relaxed);
    let start = Instant::now();
    setup::run(For::Testing)?;
    let begin = |(at, step): (usize, &&Step)| {
        let (meter, head_start) =
            (Meter::default(), HEAD_STARTS.iter().find(|it| it.0 == step.name && at > 0));
        let own = meter.clone();
        (meter, head_start.map(|&(_, work)| thread::spawn(move || own.count(work))))
    };
    let begun: Vec<_> = chosen.iter().enumerate().map(begin).collect();
    let mut processor_s = 0.0;
    for (step, (meter, head_start)) in chosen.iter().zip(begun) {
        metered(&meter, step.name, step.claim, || match head_start {
            Some(thread) => thread.join().unwrap_or_else(|panic| resume_unwind(panic)),
            None => (step.work)(),
        })
        .map_err(|failure| failure.or_next(step.next))
        .map_err(|failure| Failure::new(format!("{}: {failure}", step.name)))?;
        processor_s += meter.seconds();
    }
    let (count, seconds) = (chosen.len(), start.elapsed().as_secs_f32());
    println!("\n{count} steps passed, 0 failed, in {seconds:.1} s, processor time {processor_s:.1} s");
    Ok(())
}

fn chosen(names: &[String]) -> Outcome<Vec<&'static Step>> {
    let is_meant = |step: &Step, name: &str| match name {
        "release" => RELEASE.iter().any(|it| it.name == step.name),
        "unit" => ["native", "slow"].contains(&step.name),
        // Both test the site that `serve` leaves behind.
        "module" | "pages" => step.name == name || step.name == "serve",
        _ => step.name == name,
    };
    let steps = || FIRST_TIER.iter().chain(RELEASE);
    if let Some(unknown) = names.iter().find(|name| !steps().any(|step| is_meant(step, name))) {
        return Err(
            Failure::new(format!("there is no step `{unknown}`")).or_next(format!("choose from: {}", list()))
        );
    }
    let named = steps().filter(|step| names.iter().any(|name| is_meant(step, name)));
    Ok(if names.is_empty() { FIRST_TIER.iter().collect() } else { named.collect() })
}

/// The names of the steps, in order, and then those for several steps.
pub fn list() -> String {
    let steps: Vec<&str> = FIRST_TIER.iter().chain(RELEASE).map(|step| step.name).collect();
    format!("quick {} ecosystem unit release", steps.join(" "))
}

fn cargo(words: &str) -> Run {
    let run = Run::cargo(words);
    if IS_WHOLE_RUN.load(Ordering::Relaxed) { run.env("CARGO_INCREMENTAL", "0") } else { run }
}

fn fmt() -> Outcome {
    cargo("fmt --all --check").go()
}

fn js() -> Outcome {
    all([
        Run::new("node", ["node_modules/eslint/bin/eslint.js", "--max-warnings=0"]),
        Run::new("node", ["xtask/node/typecheck.mjs"]),
    ])
}

fn python() -> Outcome {
    let python = setup::linters()?;
    [
        "ruff format --no-cache --check lab",
        "ruff check --no-cache lab",
        "mypy --config-file lab/pyproject.toml --cache-dir target/mypy lab/recorder",
    ]
    .into_iter()
    .try_for_each(|words| Run::new(&python, ["-m"]).args(words.split(' ')).go())
}

fn deny() -> Outcome {
    cargo("deny --log-level warn check licenses bans sources").go()
}

fn native_tests() -> Run {
    cargo(&format!("test --no-fail-fast {FEATURES} --lib --bins --test native --"))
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
    fmt()?;
    native_tests().args(["--quiet"]).args(without_slow()).go()
}

fn clippy() -> Outcome {
    cargo(&format!("clippy --all-targets {FEATURES} --features quorate-site/previews -- -D warnings")).go()
}

/// Runs clippy on `web`. Most of its code only compiles for WebAssembly, so the native lints don't see it.
fn clippy_wasm() -> Outcome {
    build::page_linter().go()
}

fn doc() -> Outcome {
    cargo("doc --no-deps").env("RUSTDOCFLAGS", "-D warnings").go()
}

fn no_std() -> Outcome {
    cargo("check -p quorate-core -p quorate-story --target wasm32v1-none").go()
}

/// Builds the release site. The Cargo command includes a test target, so that the site generators reuse the dependencies already
/// compiled for the tests.
fn release() -> Outcome {
    all([writers()].into_iter().chain(build::release_compilers(true)))?;
    build::publish_checks()?;
    build::write_dist(None)
}

fn writers() -> Run {
    cargo(&format!(
        "build -q --profile test {FEATURES} --bin quorate-bundle --bin quorate-site --test browser"
    ))
}

fn release_quietly() -> Outcome {
    build::release_compilers(true).into_iter().try_for_each(Run::quietly)?;
    writers().quietly()?;
    release()
}

fn sizes() -> Outcome {
    release()?;
    size::report()
}

/// Compares the build with the records of earlier releases. Core comes first, because it needs no release build.
fn compat() -> Outcome {
    let program = cargo(&format!("build -q --profile test {FEATURES} --test compat"));
    program.go().map_err(|failure| failure.or_next(RELEASED_CORE))?;
    release()?;
    all([
        Run::new("node", ["--test", "tests/compat/core-paths/program.test.mjs"]),
        Run::new("node", ["tests/compat/public.mjs"]),
        Run::new("node", ["tests/compat/check.mjs", "--xtask"]).args([build::native("xtask")]),
    ])
}

/// The step `serve` leaves its site here.
fn served() -> PathBuf {
    build::target().join("served")
}

fn serve() -> Outcome {
    Run::new("node", ["--test", "tests/ecosystem/serve.test.mjs"]).env("QUORATE_SERVED", served()).quietly()
}

fn module() -> Outcome {
    node_tests(&NODE_OF_RELEASE)?.env("QUORATE_DIST", served()).go()
}

fn pages() -> Outcome {
    browser_tests().args(PAGES).env("QUORATE_DIST", served()).go()
}

fn node() -> Outcome {
    release()?;
    node_tests(&[])?.go()
}

fn node_tests(except: &[&str]) -> Outcome<Run> {
    let mut tests = build::files_under(&root().join("tests/node"))?;
    tests.retain(|file| {
        (file.to_string_lossy().ends_with(".test.mjs") || file.ends_with("module.mjs"))
            && !except.iter().any(|it| file.ends_with(format!("{it}.test.mjs")))
    });
    // By default, Node.js leaves one core idle.
    Ok(Run::new("node", ["--test".into(), format!("--test-concurrency={}", cores())]).args(tests))
}

fn ecosystem() -> Outcome {
    setup::run(For::Testing)?;
    let path = setup::ecosystem()?;
    release()?;
    let tests =
        ["generators", "plugins", "engines", "trunk"].map(|name| format!("tests/ecosystem/{name}.test.mjs"));
    Run::new("node", ["--test", "--test-concurrency=1"]).args(tests).env("PATH", &path).go()
}

fn browser() -> Outcome {
    release()?;
    browser_tests().go()
}

fn browser_tests() -> Run {
    // The tests often wait for the next frame, so one thread per core plus one extra keeps the machine busy.
    cargo(&format!("test {FEATURES} --test browser -- --test-threads {}", cores() + 1))
}

fn cores() -> usize {
    thread::available_parallelism().map_or(1, usize::from)
}
