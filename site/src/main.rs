//! `quorate-site <folder> [site]`: writes all pages into a folder. `cargo xtask build` runs it. If the site's address is given, it
//! also writes a sitemap and a feed.

use std::fs;
use std::path::Path;
use std::process::ExitCode;

use quorate_site::Outcome;

fn main() -> ExitCode {
    let mut words = std::env::args().skip(1);
    let Some(folder) = words.next() else {
        eprintln!("usage: quorate-site <folder> [site]");
        return ExitCode::FAILURE;
    };
    match write(Path::new(&folder), words.next().as_deref()) {
        Ok(()) => ExitCode::SUCCESS,
        Err(problem) => {
            eprintln!("{problem}");
            ExitCode::FAILURE
        }
    }
}

fn write(folder: &Path, site: Option<&str>) -> Outcome {
    quorate_site::files(site)?.into_iter().try_for_each(|(path, content)| {
        let file = folder.join(path);
        fs::create_dir_all(file.parent().unwrap_or(folder))
            .and_then(|()| fs::write(&file, content))
            .map_err(|error| format!("cannot write {}: {error}", file.display()))
    })
}

/// The entry for `xtask/node/site.mjs`. `cargo xtask serve` runs this program as WebAssembly, so that it shares its compiled crates
/// with the playground.
///
/// Returns the address of a text in the high half, and its length in the low half. The text has each file's path and content, all
/// separated by zero bytes, or else only an error message.
#[cfg(target_arch = "wasm32")]
#[expect(unsafe_code, reason = "an export needs a plain name")]
#[unsafe(no_mangle)]
extern "C" fn files() -> u64 {
    let fields = |files: Vec<quorate_site::File>| {
        files
            .into_iter()
            .flat_map(|(path, content)| [path.into_bytes(), content])
            .collect::<Vec<_>>()
            .join(&0)
    };
    let text = quorate_site::files(None).map_or_else(String::into_bytes, fields).leak();
    (text.as_ptr().addr() as u64) << 32 | text.len() as u64
}
