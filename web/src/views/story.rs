use super::{ViewProps, details::KeyFigure};
use crate::{
    components::{
        Dispatch, Prose,
        form_elements::{button, choices, on_click, refusal},
    },
    state::{Action, State},
};
use quorate_figures::{
    Shared,
    view::{Entry, Headline, Obstacle, Results, View},
};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct StoryProps {
    pub(super) view: &'static View,
    pub(super) state: Shared<State>,
    pub(super) results: Results,
    pub(super) dispatch: Dispatch,
    pub(super) level: u8,
}

/// A view's headline, its explanation, and suggestions for what to try next.
#[component]
pub(super) fn Story(StoryProps { view, state, results, dispatch, level }: &StoryProps) -> Html {
    // An undo button for narrow screens. Wide screens have one in the header.
    let undo = state
        .can_undo()
        .then(|| button("next", "narrow", "Undo".into(), false, on_click(dispatch, Action::Undo)));
    html! {
        <div class="story">
            { headline(view, state, results, *level) }
            <KeyFigure {view} results={results.clone()} text={state.scenario().text()} />
            <section class="try"><h2>{ "Try next" }</h2><div class="row">{ choices("next", (view.suggestions)(results), dispatch) }{ for undo }</div></section>
        </div>
    }
}

/// A view's headline. If the last edit was rejected, the reason is shown too.
pub(super) fn headline(view: &View, state: &State, results: &Results, level: u8) -> Html {
    let Headline { title, second, .. } = (view.headline)(results);
    html! {
        <>
            <div class="headline">
                { heading(level, &title.to_string()) }
                <p class="second">{ second.to_string() }</p>
                <p class="visually-hidden" role="status">{ (view.announcement)(results) }</p>
            </div>
            { refusal(state.refusal().map(|text| format!("That doesn’t work: {text}."))) }
        </>
    }
}

/// Explains the result in a few sentences.
pub(super) fn why(view: &View, results: &Results) -> Html {
    let why = (view.why)(results);
    html! { if !why.is_empty() { <section class="because"><h2>{ "Why?" }</h2><Prose paragraphs={why} /></section> } }
}

fn heading(level: u8, text: &str) -> Html {
    match level {
        1 => html! { <h1 tabindex="-1">{ text }</h1> },
        2 => html! { <h2>{ text }</h2> },
        _ => html! { <h3>{ text }</h3> },
    }
}

/// Explains why a view has nothing to show, and offers a fix.
pub(super) fn obstacle(view: &Entry, Obstacle { reason, fix }: &Obstacle, props: &ViewProps) -> Html {
    html! {
        <section key={view.id()} class={classes!("view", format!("{}-view", view.id()))} aria-label={view.title}>
            <div class="headline">{ heading(props.level, "Nothing to show here") }<p class="second" role="alert">{ reason }</p></div>
            if props.has_controls() { <div class="row">{ choices("fix", fix.clone(), &props.dispatch) }</div> }
        </section>
    }
}
