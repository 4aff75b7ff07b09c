//! Decides which files each on-demand part of the playground has, and adds the code that loads them. `xtask/bundle` writes the files.

use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;

use crate::build::files_under;
use crate::failure::{Failure, Outcome, read, write};
use crate::page::PARTS;

/// The name of the part that the playground loads at startup.
const PLAYGROUND: &str = "playground";
/// The name of the part with all settings and examples. It loads before all views, except the ring.
const VOCABULARY: &str = "vocabulary";
/// The name of the part that all widgets load at startup.
const WIDGET: &str = "widget";
const TIMELINE: &str = "timeline";
/// The script that the splitter writes to load modules. We use `parts.js` instead.
pub const SPLITTER_SCRIPT: &str = "__wasm_split.js";
/// The statement in wasm-bindgen's script that receives the main program, just before it starts.
const STARTING: &str = "wasmModule = module;";

/// A subfolder of [`PARTS`], and the parts whose code the file in it lacks, because they have loaded before.
pub type Version = (&'static str, &'static [&'static str]);

/// The files of a part, the smallest first. The loader takes the first one whose earlier parts it has. If there is none, it
/// loads those of the first.
pub fn versions(part: &str) -> &'static [Version] {
    const ON_PAGE: Version = ("", &[PLAYGROUND, VOCABULARY]);
    const IN_WIDGETS: Version = ("alone/", &[WIDGET, VOCABULARY]);
    match part {
        PLAYGROUND => &[("", &[])],
        VOCABULARY => &[("", &[PLAYGROUND]), ("alone/", &[WIDGET])],
        WIDGET => &[("alone/", &[])],
        "ring" => &[("", &[PLAYGROUND])],
        "widget_ring" => &[("alone/", &[WIDGET])],
        "drawer" => &[("", &[PLAYGROUND, "ring"])],
        "timeline_drawer" => &[("", &[PLAYGROUND, VOCABULARY, "ring", "drawer", TIMELINE])],
        TIMELINE => &[ON_PAGE],
        "causes" | "dialogs" | "text" => &[("after-timeline/", &[PLAYGROUND, VOCABULARY, TIMELINE]), ON_PAGE],
        // The stage needs the code of stories, which each of these views has.
        "stage" => &[
            ("after-timeline/", &[PLAYGROUND, VOCABULARY, TIMELINE]),
            ("after-consensus/", &[PLAYGROUND, VOCABULARY, "consensus"]),
            ("after-leaders/", &[PLAYGROUND, VOCABULARY, "leaders"]),
            ("alone/after-timeline/", &[WIDGET, VOCABULARY, "widget_timeline"]),
            ("alone/after-consensus/", &[WIDGET, VOCABULARY, "consensus"]),
            ("alone/after-leaders/", &[WIDGET, VOCABULARY, "leaders"]),
        ],
        "challenge" | "opponent" => {
            &[("after-timeline/", &[PLAYGROUND, VOCABULARY, TIMELINE]), ON_PAGE, IN_WIDGETS]
        }
        "notation" | "prose" | "simulators" | "warnings" | "widget_timeline" => &[IN_WIDGETS],
        _ => &[ON_PAGE, IN_WIDGETS],
    }
}

/// Gives the main program's script its loader, and all files the name of their build.
///
/// A tab can stay open while the site is updated. Loading a part from the new build would then corrupt the old program's memory
/// and function table. To prevent that, every file ends with an empty custom section, named after a hash of all code, and the
/// loader rejects files without it.
pub fn add_loader(folder: &Path) -> Outcome {
    let parts = files_under(&folder.join(PARTS))?;
    let mut names: Vec<&str> = parts.iter().filter_map(|file| file.file_stem()?.to_str()).collect();
    names.sort_unstable();
    names.dedup();
    let files = [&[folder.join("playground_bg.wasm")], &parts[..]].concat();
    let programs = files.iter().map(fs::read).collect::<Result<Vec<_>, _>>();
    let programs = programs.map_err(|error| Failure::new(format!("cannot read a part: {error}")))?;
    let mut hasher = DefaultHasher::new();
    programs.hash(&mut hasher);
    let build = format!("build-{:016x}", hasher.finish());
    let section = [&[0, build.len() as u8 + 1, build.len() as u8], build.as_bytes()].concat();
    for (file, program) in files.iter().zip(programs) {
        write(file, [program, section.clone()].concat())?;
    }
    for script in ["embed.js", "needs.js"].map(|name| folder.join(name)) {
        write(&script, read(&script)?.replace("HAS_PARTS = false", "HAS_PARTS = true"))?;
    }
    let path = folder.join("playground.js");
    let script = read(&path)?;
    if !script.contains(STARTING) {
        return Err(Failure::new(format!("{} does not contain `{STARTING}`", path.display()))
            .or_next("after an update of wasm-bindgen, correct STARTING in xtask/src/parts.rs"));
    }
    write(&path, with_loader(&script, &build, &names))
}

/// Makes wasm-bindgen's script use our loader, `parts.js`. The splitter's own would fetch each module by itself.
fn with_loader(script: &str, build: &str, parts: &[&str]) -> String {
    let script = script.replace(STARTING, "wasmModule = ofThisBuild(module);");
    let is_import = |line: &&str| line.starts_with("import * as ") && line.contains(SPLITTER_SCRIPT);
    let (imports, rest): (Vec<&str>, Vec<&str>) = script.lines().partition(is_import);
    let names = imports.iter().filter_map(|line| line.split(' ').nth(3));
    let aliases: Vec<String> = names.map(|name| format!("const {name} = loaders;")).collect();
    let entry = |part: &&str| {
        let files = versions(part).iter().map(|(folder, earlier)| format!("[{folder:?}, {earlier:?}]"));
        format!("{part}: [{}]", files.collect::<Vec<_>>().join(", "))
    };
    let constants = format!(
        "const BUILD = {build:?}, PARTS = {{ {} }};",
        parts.iter().map(entry).collect::<Vec<_>>().join(", ")
    );
    [&rest.join("\n"), &constants, include_str!("parts.js"), &aliases.join("\n")].join("\n")
}

#[cfg(test)]
mod tests {
    use super::with_loader;

    #[test]
    fn the_script_gets_our_loader_instead_of_the_splitters() {
        let script = with_loader("import * as import1 from \"./__wasm_split.js\"\nlet wasm;", "b", &["ring"]);
        assert!(
            script
                .starts_with("let wasm;\nconst BUILD = \"b\", PARTS = { ring: [[\"\", [\"playground\"]]] };")
        );
        assert!(script.ends_with("const import1 = loaders;"));
    }
}
