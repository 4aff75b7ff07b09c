//! The dialog's section with one HTML file, which needs no host. `www/file/write.js` writes it, as it does for the command.

use crate::{
    browser,
    components::form_elements::{button, check},
};
use quorate_figures::{
    embedding::Embedding,
    explain::has_story,
    illustration::{Form, Illustration, Options},
    view::{Results, View},
};
use quorate_model::{
    scenario::{DiagramKind, Edit, Scenario, key},
    util::Named,
};
use yew::{platform::spawn_local, prelude::*};

#[derive(Clone, Properties, PartialEq)]
pub(super) struct FileProps {
    pub(super) view: &'static View,
    pub(super) results: Results,
    pub(super) options: Options,
}

#[component]
pub(super) fn File(props: &FileProps) -> Html {
    let (is_live, status) = (use_state_eq(|| false), use_state_eq(|| ""));
    let save = {
        let (props, is_live, status) = (props.clone(), *is_live, status.setter());
        Callback::from(move |_| {
            let (props, status) = (props.clone(), status.clone());
            status.set("Packing …");
            spawn_local(async move {
                let is_saved = download(&props, is_live).await;
                status.set(if is_saved { "" } else { "That didn’t work. Are you still online?" });
            });
        })
    };
    let set_is_live = is_live.setter();
    html! {
        <section>
            <h3>{ "One HTML file" }</h3>
            <p>{ "Send it or upload it anywhere. It opens in a browser, also offline." }</p>
            { check("live-file", "Include the simulator (about 2 MB)", *is_live, &Callback::from(move |is_on| set_is_live.set(is_on))) }
            <div class="row">{ button("save-html", "", "Download HTML".into(), false, save) }</div>
            <p class="packed" role="status">{ *status }</p>
        </section>
    }
}

/// Returns true if the file was saved.
async fn download(FileProps { view, results, options }: &FileProps, is_live: bool) -> bool {
    let (scenario, options) = with_steps(view, results.run.scenario(), options);
    let narrower = Embedding::DRAWN_WIDTHS.into_iter().filter(|width| *width < options.width);
    let draw = |width| Illustration::new(view, results, &Options { width, ..options.clone() });
    let pictures: Vec<Illustration> = narrower.chain([options.width]).filter_map(draw).collect();
    let Some(name) = pictures.last().map(|picture| picture.file_name(&scenario)) else { return false };
    let drawings: Vec<String> = pictures.iter().map(Illustration::svg).collect();
    browser::make_file(&name, &scenario, &drawings, is_live).await
}

/// A run that names no picture gets its story, since that has steps. The scenario opens with the same picture and theme.
fn with_steps(view: &View, scenario: &Scenario, options: &Options) -> (Scenario, Options) {
    let gets_story = has_story(view.pane)
        && matches!(options.form, Form::Stage(_) | Form::Scale)
        && scenario.setting(key::PICTURE) == DiagramKind::Auto.id();
    let story = gets_story.then(|| Edit::written(key::PICTURE, "story"));
    let edits = [Edit::written(key::THEME, options.theme.id())].into_iter().chain(story);
    let edited = edits.fold(scenario.clone(), |before, edit| before.with_edit(&edit).unwrap_or(before));
    let form = if gets_story { Form::Story } else { options.form };
    let width = options.width.max(Options::in_form(scenario, form).width);
    (edited, Options { width, form, ..options.clone() })
}
