//! The contents of the drawer. They load when it first opens.

use super::{
    ViewProps,
    causes::{Steps, WhatIfs},
    details::{Details, KeyFigure},
    ring::{self, Companions},
    story::try_next,
    tables::DataTables,
};
use crate::{
    browser,
    components::{Prose, form_elements::button},
    controls::{ControlsProps, Settings},
    page::Tab,
};
use quorate_figures::view::{Headline, Results, View};
use yew::prelude::*;

pub(crate) struct DrawerContents {
    /// The settings that match a filter.
    pub(crate) settings: fn(ControlsProps, String) -> Html,
    /// A view's share of a tab. The last argument is what its own component adds.
    pub(super) of_view: fn(Tab, &'static View, &ViewProps, &Results, Html) -> Html,
    pub(super) of_ring: fn(Tab, &Companions) -> Html,
}

/// Always equal, because there is only one instance.
impl PartialEq for DrawerContents {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

pub(super) static CONTENTS: DrawerContents = DrawerContents {
    settings: |controls, filter| html! { <Settings {controls} {filter} /> },
    of_view,
    of_ring: ring::in_drawer,
};

fn of_view(tab: Tab, view: &'static View, props: &ViewProps, results: &Results, own: Html) -> Html {
    let is_first = props.level == 1;
    match tab {
        Tab::Why => why(view, props, results, own),
        Tab::Key if is_first => {
            html! { <>{ own }<p>{ button("help", "", "All views and shortcuts".into(), false, Callback::from(|_| browser::open_dialog("help"))) }</p></> }
        }
        Tab::Settings | Tab::Events if is_first => own,
        _ => Html::default(),
    }
}

/// The tab "Why": the explanation, what the view adds, charts, and tables.
fn why(
    view: &'static View,
    ViewProps { state, level, dispatch, .. }: &ViewProps,
    results: &Results,
    own: Html,
) -> Html {
    let (example, Headline { second, more, .. }) = (state.scenario().preset(), view.whole_headline(results));
    let because: Vec<String> =
        (!more.is_empty()).then(|| more.into()).into_iter().chain((view.why)(results)).collect();
    let about = (*level == 1 && !state.is_changed() && !example.is_blank()).then(|| {
        let lesson = html! { <a href={format!("../learn/{}/", example.lesson)}>{ "Read the lesson" }</a> };
        html! { <section class="about"><h2>{ example.title }</h2><Prose paragraphs={vec![example.about.to_owned()]} /><p>{ lesson }</p></section> }
    });
    html! {
        <>
            if *level > 1 { <h2>{ view.title }</h2> }
            if *level == 1 { <Steps /> }
            <section class="because"><p class="again">{ second.to_string() }</p><Prose paragraphs={because} /></section>
            <div class="again">if *level == 1 { <WhatIfs dispatch={dispatch.clone()} /> }{ try_next((view.suggestions)(results), dispatch) }</div>
            { own }
            <KeyFigure<true> {view} results={results.clone()} />
            { about.unwrap_or_default() }
            <Details {view} results={results.clone()}><DataTables {view} results={results.clone()} /></Details>
        </>
    }
}
