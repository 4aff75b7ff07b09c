use super::bundles::{ViewBundle, load};
use crate::{
    components::{
        Dispatch,
        form_elements::{button, forward_click},
    },
    parts::{NOT_LOADED, use_loading},
    state::Action,
};
use quorate_core::scenario::Pane;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct LoadingProps {
    pub(super) pane: Pane,
    pub(super) dispatch: Dispatch,
}

/// Loads a view and shows a placeholder until it is ready.
#[component]
pub(super) fn Loading(LoadingProps { pane, dispatch }: &LoadingProps) -> Html {
    let pane = *pane;
    let on_load = dispatch.reform(|part: &'static ViewBundle| Action::AddPart(part.engines));
    match use_loading(move || load(pane), on_load) {
        Some(retry) => html! {
            <section class="view loading" role="alert">
                <p>{ NOT_LOADED }</p>
                { button("load", "primary", "Try again".into(), false, forward_click(&retry)) }
            </section>
        },
        None => {
            html! { <section class="view loading" aria-busy="true"><p role="status">{ "Loading …" }</p></section> }
        }
    }
}
