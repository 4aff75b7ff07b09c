//! Packs each on-demand part of the playground into a single file. The inputs are the modules that `xtask/bundle` splits off. For
//! example, `timeline.wasm` has the code that only the timeline needs, and `dialogs-timeline.wasm` has the code that it shares
//! with the dialogs.

use std::collections::BTreeMap;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;

use crate::build::files_under;
use crate::failure::{Failure, Outcome, read, write};
use crate::page::PARTS;

/// The name of the part that the playground loads at startup.
const PLAYGROUND: &str = "playground";
/// The name of the part with all settings and examples. It loads before all other parts, except the playground.
const VOCABULARY: &str = "vocabulary";
const DRAWER: &str = "drawer";
const TIMELINE_DRAWER: &str = "timeline_drawer";
/// The parts that need no second version for widgets.
const ONLY_ONCE: [&str; 4] = [PLAYGROUND, VOCABULARY, DRAWER, TIMELINE_DRAWER];
/// The subfolder of [`PARTS`] with self-contained parts, for pages that don't load the playground.
const ALONE: &str = "alone";
/// The script that the splitter writes to load modules. We use `parts.js` instead.
pub const SPLITTER_SCRIPT: &str = "__wasm_split.js";
/// The statement in wasm-bindgen's script that receives the main program, just before it starts.
const STARTING: &str = "wasmModule = module;";

/// Packs each part into one wasm file, which stores each required module as a custom section. It omits the modules of parts
/// that load earlier. Widgets don't load the playground, so they have versions of
/// their own in the `alone` folder.
pub fn join_parts(folder: &Path) -> Outcome {
    let parts = folder.join(PARTS);
    let mut files: BTreeMap<String, Vec<u8>> = BTreeMap::new();
    for file in files_under(&parts)? {
        let cannot = |error: std::io::Error| Failure::new(format!("cannot join {}: {error}", file.display()));
        files.insert(
            file.file_stem().unwrap_or_default().to_string_lossy().into(),
            fs::read(&file).map_err(cannot)?,
        );
        fs::remove_file(&file).map_err(cannot)?;
    }
    fs::create_dir_all(parts.join(ALONE))
        .map_err(|error| Failure::new(format!("cannot create {}: {error}", parts.display())))?;
    let (build, mark) = mark_program(&folder.join("playground_bg.wasm"), &files)?;
    let needs = |file: &str, part: &str| file.split('-').any(|other| other == part);
    let names: Vec<&str> = files.keys().map(String::as_str).filter(|name| !name.contains('-')).collect();
    for part in &names {
        let without = |earlier: &[&str]| {
            let is_new = |file: &str| needs(file, part) && !earlier.iter().any(|other| needs(file, other));
            let new = files.iter().enumerate().filter(|(_, (file, _))| is_new(file));
            let modules: Vec<(usize, &[u8])> = new.map(|(id, (_, module))| (id, &module[..])).collect();
            [joined(&modules), mark.clone()].concat()
        };
        let file = format!("{part}.wasm");
        write(&parts.join(&file), without(loaded_before(part)))?;
        if !ONLY_ONCE.contains(part) {
            write(&parts.join(ALONE).join(&file), without(&[VOCABULARY]))?;
        }
    }
    let path = folder.join("playground.js");
    let script = read(&path)?;
    if !script.contains(STARTING) {
        return Err(Failure::new(format!("{} does not contain `{STARTING}`", path.display()))
            .or_next("after an update of wasm-bindgen, correct STARTING in xtask/src/parts.rs"));
    }
    write(&path, with_loader(&script, &build, &names))
}

/// The parts that the playground is sure to have when it asks for this one. `web/src/views/bundles.rs` loads them in that order.
fn loaded_before(part: &str) -> &'static [&'static str] {
    match part {
        PLAYGROUND | VOCABULARY => &[],
        DRAWER => &[PLAYGROUND],
        TIMELINE_DRAWER => &[PLAYGROUND, VOCABULARY, DRAWER, "timeline"],
        _ => &[PLAYGROUND, VOCABULARY],
    }
}

/// Makes wasm-bindgen's script use our loader, `parts.js`. The splitter's own would fetch each module by itself.
fn with_loader(script: &str, build: &str, parts: &[&str]) -> String {
    let script = script.replace(STARTING, "wasmModule = ofThisBuild(module);");
    let is_import = |line: &&str| line.starts_with("import * as ") && line.contains(SPLITTER_SCRIPT);
    let (imports, rest): (Vec<&str>, Vec<&str>) = script.lines().partition(is_import);
    let names = imports.iter().filter_map(|line| line.split(' ').nth(3));
    let aliases: Vec<String> = names.map(|name| format!("const {name} = loaders;")).collect();
    let constants = format!("const BUILD = {build:?}, PARTS = {parts:?};");
    [&rest.join("\n"), &constants, include_str!("parts.js"), &aliases.join("\n")].join("\n")
}

/// Adds an empty custom section to the main program, named after a hash of all code. Returns the name and the section.
///
/// A tab can stay open while the site is updated. Loading a part from the new build would then corrupt the old program's memory
/// and function table. To prevent that, every part gets the same section, and the loader rejects files without it.
fn mark_program(program: &Path, parts: &BTreeMap<String, Vec<u8>>) -> Outcome<(String, Vec<u8>)> {
    let code = fs::read(program)
        .map_err(|error| Failure::new(format!("cannot read {}: {error}", program.display())))?;
    let mut hasher = DefaultHasher::new();
    (&code, parts).hash(&mut hasher);
    let build = format!("build-{:016x}", hasher.finish());
    let mark = section(&build, &[]);
    write(program, [code, mark.clone()].concat())?;
    Ok((build, mark))
}

/// Packs modules into one file: a section "module" for each, and a section "ids" that tells them apart.
fn joined(modules: &[(usize, &[u8])]) -> Vec<u8> {
    let ids: Vec<String> = modules.iter().map(|(id, _)| id.to_string()).collect();
    let sections = modules.iter().flat_map(|(_, module)| section("module", module));
    b"\0asm\x01\0\0\0"
        .iter()
        .copied()
        .chain(sections)
        .chain(section("ids", ids.join(" ").as_bytes()))
        .collect()
}

/// Encodes a custom section.
fn section(name: &str, payload: &[u8]) -> Vec<u8> {
    // WebAssembly encodes numbers as LEB128: groups of seven bits, least significant first.
    let number = |mut number: usize| {
        let mut bytes = Vec::new();
        while number > 0x7f {
            bytes.push(number as u8 | 0x80);
            number >>= 7;
        }
        bytes.push(number as u8);
        bytes
    };
    let content = [&number(name.len()), name.as_bytes(), payload].concat();
    [vec![0], number(content.len()), content].concat()
}

#[cfg(test)]
mod tests {
    use super::{joined, with_loader};

    #[test]
    fn a_section_has_its_length_its_name_and_the_module() {
        let part = joined(&[(12, &[7; 200])]);
        assert_eq!(part[8..18], *b"\0\xcf\x01\x06module");
        assert_eq!(part[218..], *b"\0\x06\x03ids12");
    }

    #[test]
    fn the_script_gets_our_loader_instead_of_the_splitters() {
        let script =
            with_loader("import * as import1 from \"./__wasm_split.js\"\nlet wasm;", "b", &["racks"]);
        assert!(script.starts_with("let wasm;\nconst BUILD = \"b\", PARTS = [\"racks\"];"));
        assert!(script.ends_with("const import1 = loaders;"));
    }
}
