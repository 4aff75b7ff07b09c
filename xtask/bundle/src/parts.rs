//! Splits the page's program into parts that load on demand, at the points marked with `part!` in `web/src`. Every page needs
//! `playground_bg.wasm`. The other files are in the `parts` folder: `timeline.wasm` has the code that only the timeline needs,
//! and `dialogs-timeline.wasm` the code that the dialogs and the timeline share.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;

use wasm_bindgen_cli_support::Bindgen;
use wasm_split_cli_support::{Options, transform};
use xtask::failure::{Failure, Outcome};
use xtask::{page::PARTS, parts::SPLITTER_SCRIPT};

use crate::{PAGE, generate};

/// Writes the main program with its script, and the modules of the parts. `xtask/src/parts.rs` adds the code that loads them.
pub(crate) fn write_parts(wasm: &Path, folder: &Path) -> Outcome {
    let cannot = |what: &str, path: &Path, error: &dyn std::fmt::Display| {
        Failure::new(format!("cannot {what} {}: {error:#}", path.display()))
    };
    let program = fs::read(wasm).map_err(|error| cannot("read", wasm, &error))?;
    let (first, loader) = (folder.join("first.wasm"), folder.join(SPLITTER_SCRIPT));
    let mut options = Options::new(&program);
    options.output_dir = folder;
    options.main_out_path = &first;
    let split = transform(options).map_err(|error| {
        cannot("split", wasm, &error).or_next(
            "after an update of Rust or wasm-bindgen, look for a new version of wasm_split_cli_support",
        )
    })?;
    // Keep the linker's (lld) exports, because the other parts import them.
    generate(Bindgen::new().keep_lld_exports(true), &first, folder, PAGE)?;
    fs::create_dir_all(folder.join(PARTS)).map_err(|error| cannot("create", &folder.join(PARTS), &error))?;
    for (file, parts) in files(split.prefetch_map.iter().collect()) {
        let (old, new) = (format!("{file}.wasm"), format!("{PARTS}/{}.wasm", parts.join("-")));
        let old_path = folder.join(&old);
        fs::rename(&old_path, folder.join(&new)).map_err(|error| cannot("rename", &old_path, &error))?;
    }
    [first, loader]
        .iter()
        .try_for_each(|file| fs::remove_file(file).map_err(|error| cannot("remove", file, &error)))
}

/// Inverts `needed`: maps each file to the parts that need it, in alphabetical order.
fn files<'a>(needed: BTreeMap<&'a String, &'a Vec<String>>) -> BTreeMap<&'a str, Vec<&'a str>> {
    let mut files: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for (part, needed) in needed {
        for file in needed {
            files.entry(file).or_default().push(part);
        }
    }
    files
}
