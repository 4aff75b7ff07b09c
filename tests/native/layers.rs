//! Dependencies point one way: `core` ← `figures` ← `web`, `tools` and `js`. Only the last three deal with JavaScript.

use std::{collections::BTreeSet, fs, path::Path};

/// The packages that a crate lists in any of its `[dependencies]` tables.
fn dependencies(folder: &str) -> BTreeSet<String> {
    let manifest = Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(folder).join("Cargo.toml");
    let manifest = fs::read_to_string(&manifest).expect("each crate has a manifest");
    let mut is_dependencies = false;
    let mut names = BTreeSet::new();
    for line in manifest.lines() {
        if line.starts_with('[') {
            is_dependencies = line.ends_with("dependencies]") && !line.contains("dev-");
        } else if is_dependencies && let Some((name, _)) = line.split_once(['.', ' ', '=']) {
            names.insert(name.to_owned());
        }
    }
    assert!(!names.is_empty(), "{folder} has dependencies");
    names
}

#[test]
fn core_and_figures_know_neither_the_layers_above_them_nor_a_browser() {
    let browser = ["wasm-bindgen", "js-sys", "web-sys", "yew", "gloo-events", "gloo-timers", "getrandom"];
    let above_core = &["quorate-figures", "quorate-web", "quorate-tools", "quorate-js"];
    for (folder, above) in [("core", &above_core[..]), ("figures", &above_core[1..])] {
        let dependencies = dependencies(folder);
        for forbidden in above.iter().chain(&browser) {
            assert!(!dependencies.contains(*forbidden), "{folder} must not depend on {forbidden}");
        }
    }
    assert!(
        dependencies("web").contains("quorate-figures") && dependencies("figures").contains("quorate-core")
    );
}

#[test]
fn the_page_and_the_javascript_module_do_not_need_each_other() {
    let (web, js) = (dependencies("web"), dependencies("js"));
    assert!(!web.contains("quorate-js") && !js.contains("quorate-web") && !js.contains("yew"));
}
