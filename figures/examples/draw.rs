//! Draws every view of the given addresses, or of every example, into a folder:
//! `cargo run -p quorate-figures --example draw -- OUT WIDTH [ADDRESS…]`.

use quorate_figures::catalog;
use quorate_figures::{
    Shared,
    picture::{Palette, to_svg},
};
use quorate_model::{
    results::Run,
    scenario::{parse, preset},
};

fn main() -> std::io::Result<()> {
    let mut arguments = std::env::args().skip(1);
    let out = arguments.next().unwrap_or_else(|| "target/pictures".into());
    let width = arguments.next().and_then(|width| width.parse().ok()).unwrap_or(744.0);
    std::fs::create_dir_all(&out)?;
    let given: Vec<(String, String)> =
        (1..).zip(arguments).map(|(at, address)| (at.to_string(), address)).collect();
    let examples = preset::all().map(|preset| (preset.id.into(), format!("v=1&s={}", preset.id)));
    let addresses = if given.is_empty() { examples.collect() } else { given };
    for (name, address) in addresses {
        let results = catalog::results_for(Shared::new(Run::new(parse(&address).scenario)));
        for view in catalog::shown_views(results.run.scenario()) {
            let Some(picture) = (view.picture)(&results, width) else { continue };
            for (theme, palette) in [("light", Palette::Light), ("dark", Palette::Dark)] {
                std::fs::write(format!("{out}/{name}-{}-{theme}.svg", view.id()), to_svg(&picture, palette))?;
            }
        }
    }
    Ok(())
}
