//! `cargo xtask serve [--port N]`: builds the site, opens it in a browser, and rebuilds it after every edit. Works from a fresh
//! checkout.

mod reload;
pub mod server;
mod watch;

use std::io::{IsTerminal, stdout};
use std::path::{Path, PathBuf};

use crate::failure::{Failure, Outcome};
use crate::run::timed;
use crate::setup::{self, For};
use crate::{build, root};
pub use reload::Reloads;
use server::{Server, Site};

/// The first port to try.
const PORT: u16 = 8080;
/// The number of ports to try.
const TRIES: u16 = 20;

/// Installs any missing tools, then builds and serves the site. Rebuilds after each edit until the process is stopped.
pub fn run(port: Option<u16>) -> Outcome {
    setup::run(For::Serving)?;
    let folder = root().join("target/serve");
    timed(
        "build",
        "the site for development; several minutes the first time, seconds after an edit",
        || build::pages_for_work(&folder),
    )?;
    // Start watching before the first page is served, so that no edit is missed.
    let edits = watch::Edits::of_the_site()?;
    let reloads = Reloads::default();
    let server = start(port, folder.clone(), reloads.clone())?;
    let url = server.url();
    println!("\nQuorate is at {url}\nEdit anything, and the page reloads. Ctrl-C stops.");
    if stdout().is_terminal() {
        // Ignore errors: a headless machine has no browser to open, and the URL has already been printed.
        let _ = open::that_detached(&url);
    }
    add_programs(&folder, &reloads);
    loop {
        println!("\n{} changed", edits.next()?);
        match timed("build", "the site again", || build::pages_for_work(&folder)) {
            Ok(()) => {
                reloads.reload();
                add_programs(&folder, &reloads);
            }
            Err(failure) => println!("\n✗ {failure}\nThe page still shows the last good build."),
        }
    }
}

fn add_programs(folder: &Path, reloads: &Reloads) {
    match timed("tools", "the tools; the other pages work already", || build::tools_for_work(folder)) {
        Ok(()) => reloads.reload_tools(),
        Err(failure) => println!("\n✗ {failure}"),
    }
    let says = "the JavaScript module; the pages work already";
    if let Err(failure) = timed("module", says, || build::module_for_work(folder)) {
        println!("\n✗ {failure}");
    }
}

fn start(port: Option<u16>, folder: PathBuf, reloads: Reloads) -> Outcome<Server> {
    let site = Site::new(folder).compressing().reloading(reloads);
    if let Some(port) = port {
        return site
            .serve(port)
            .map_err(|failure| failure.or_next("choose another port, or leave --port out for a free one"));
    }
    (PORT..PORT + TRIES).find_map(|port| site.clone().serve(port).ok()).ok_or_else(|| {
        Failure::new(format!("ports {PORT} to {} are all in use", PORT + TRIES - 1))
            .or_next("choose one with --port N")
    })
}
