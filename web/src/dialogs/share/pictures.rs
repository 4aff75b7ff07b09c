use super::{copy_line::CopyLine, preview::Host};
use crate::{browser, components::form_elements::button};
use quorate_core::scenario::Theme;
use quorate_figures::{
    embedding::markdown,
    picture::{Paint, Palette},
    view::{Results, View},
};
use yew::{platform::spawn_local, prelude::*};

/// The dialog's picture section: download buttons, and Markdown for a linked image. The picture uses the width and theme in
/// `host`.
pub(super) fn pictures(view: &'static View, results: &Results, link: &str, host: Host) -> Html {
    let scenario = results.run.scenario();
    let name = format!("quorate-{}", scenario.preset().id);
    let alt = (view.headline)(results).title.to_string();
    let palette = if host.theme == Theme::Dark { Palette::Dark } else { Palette::Light };
    let draw = {
        let results = results.clone();
        move || view.svg(&results, host.width.into(), palette)
    };
    let save_svg = {
        let (draw, name) = (draw.clone(), format!("{name}.svg"));
        Callback::from(move |_: MouseEvent| {
            if let Some(svg) = draw() {
                browser::download(&name, "image/svg+xml", &svg);
            }
        })
    };
    let save_png = {
        let name = format!("{name}.png");
        Callback::from(move |_: MouseEvent| {
            let (svg, name) = (draw(), name.clone());
            spawn_local(async move {
                if let Some(svg) = svg {
                    // Fails only if the browser can't draw SVG.
                    let _ = browser::download_png(&name, &svg, Paint::Paper.value(palette)).await;
                }
            });
        })
    };
    html! {
        <section>
            <h3>{ "Picture" }</h3>
            <div class="row">
                { button("save-svg", "", "Download SVG".into(), false, save_svg) }
                { button("save-png", "", "Download PNG".into(), false, save_png) }
            </div>
            <p>{ "For GitHub and others, put the PNG next to your text, and link it like this:" }</p>
            <CopyLine name="copy-markdown" what="Markdown" text={markdown(&alt, &format!("{name}.png"), link)} />
        </section>
    }
}
