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
/// The subfolder of [`PARTS`] with self-contained parts, for pages that don't load the playground.
const ALONE: &str = "alone";
/// The statement in wasm-bindgen's script that receives the main program, just before it starts.
const STARTING: &str = "wasmModule = module;";

/// Packs each part into one wasm file, which stores each required module as a custom section. The playground's version omits
/// modules that it has already loaded. Widgets and lessons use a complete version from the `alone` folder.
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
    for part in files.keys().filter(|name| !name.contains('-')) {
        let modules = || files.iter().filter(|(file, _)| needs(file, part));
        write(&parts.join(format!("{ALONE}/{part}.wasm")), [joined(modules()), mark.clone()].concat())?;
        let new = modules().filter(|(file, _)| part == PLAYGROUND || !needs(file, PLAYGROUND));
        write(&parts.join(format!("{part}.wasm")), [joined(new), mark.clone()].concat())?;
    }
    let path = folder.join("playground.js");
    let mut script = read(&path)?;
    for file in files.keys() {
        let fetched = format!("fetch(new URL(\"./{PARTS}/{file}.wasm\", import.meta.url))");
        script = script.replace(&fetched, &format!("section(\"{file}\")")).replace(
            &format!("__wasm_split_load_{file} = wrapAsyncCb("),
            &format!("__wasm_split_load_{file} = inPart(\"{file}\", "),
        );
    }
    if !script.contains(STARTING) {
        return Err(Failure::new(format!("{} does not contain `{STARTING}`", path.display()))
            .or_next("after an update of wasm-bindgen, correct STARTING in xtask/src/parts.rs"));
    }
    let script = script.replace(STARTING, "wasmModule = ofThisBuild(module);");
    write(&path, format!("{script}const BUILD = \"{build}\";\n{LOADING}"))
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

fn joined<'a>(modules: impl Iterator<Item = (&'a String, &'a Vec<u8>)>) -> Vec<u8> {
    let sections = modules.flat_map(|(name, module)| section(name, module));
    b"\0asm\x01\0\0\0".iter().copied().chain(sections).collect()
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

/// JavaScript that fetches a packed part and extracts its modules. One `file` variable is enough, because a part's loader
/// requests all of its modules before its first `await`. Loading a part again retries a failed fetch.
const LOADING: &str = r#"let file, hasPlayground = false;
function inPart(name, load) {
    return wrapAsyncCb(async () => {
        file = fetch(new URL(`./parts/${hasPlayground || name === "playground" ? "" : "alone/"}${name}.wasm`, import.meta.url))
            .then(async (answer) => ofThisBuild(await WebAssembly.compile(await answer.arrayBuffer())));
        file.catch(() => {});
        await load();
        hasPlayground ||= name === "playground";
    });
}
function ofThisBuild(module) {
    if (WebAssembly.Module.customSections(module, BUILD).length) return module;
    throw new Error("The site was updated. Reload the page");
}
async function section(name) {
    return new Response(WebAssembly.Module.customSections(await file, name)[0]);
}
"#;

#[cfg(test)]
mod tests {
    use super::joined;

    #[test]
    fn a_section_has_its_length_its_name_and_the_module() {
        let module = joined([("ab".to_owned(), vec![7; 200])].iter().map(|(name, module)| (name, module)));
        assert_eq!(module[8..14], [0, 0xcb, 1, 2, b'a', b'b']);
        assert_eq!(module.len(), 8 + 3 + 203);
    }
}
