//! `cargo xtask setup`: installs any missing build and test tools, and leaves existing ones alone.

mod browser;
mod ecosystem;
mod npm;
mod python;
mod rust;

pub(crate) use ecosystem::ecosystem;
pub(crate) use python::linters;

use crate::failure::Outcome;
use crate::tools;

/// The task to install tools for. Each variant also needs the tools of the earlier ones.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum For {
    /// `serve` and `build` need the WebAssembly compiler, Node.js and our npm packages.
    Building,
    /// `test` also needs a browser, the linters for Python and the licence checker.
    Testing,
}

/// Installs any missing tools, and returns quickly if there are none. Tools that need manual installation are checked first,
/// before any long download.
pub fn run(aim: For) -> Outcome {
    npm::node()?;
    npm::packages()?;
    if aim >= For::Testing {
        browser::chrome_and_driver()?;
        linters()?;
    }
    rust::toolchain()?;
    rust::target("wasm32-unknown-unknown")?;
    if aim >= For::Testing {
        rust::components()?;
        // This target has no standard library, so building for it proves that core doesn't need one.
        rust::target("wasm32v1-none")?;
        rust::tool(&tools::cargo_deny())?;
    }
    Ok(())
}
