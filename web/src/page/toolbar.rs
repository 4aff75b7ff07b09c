use super::views_menu::views_menu;
use crate::{
    browser,
    components::{Dispatch, focus, form_elements::icon, forward},
    controls::{Bar, ControlsProps, Settings},
    state::{Action, State},
};
use quorate_core::scenario::{Edit, Pane, Show, TextSize};
use quorate_figures::catalog;
use quorate_figures::view::Entry;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// The icon for the settings button: two sliders.
const SLIDERS: &str =
    "M4 6h5M13 6h3M4 14h3M11 14h5M9 6a2 2 0 1 0 4 0a2 2 0 1 0-4 0M7 14a2 2 0 1 0 4 0a2 2 0 1 0-4 0";

/// The toolbar: a view switcher, the main controls, and a settings panel that expands above the views.
#[component]
pub(super) fn Toolbar(ControlsProps { views, state, results, dispatch }: &ControlsProps) -> Html {
    let is_open = use_state_eq(|| false);
    let onclick = {
        let is_open = is_open.clone();
        Callback::from(move |_: MouseEvent| is_open.set(!*is_open))
    };
    // On a phone, the panel opens below the picture, often outside the window.
    use_effect_with(*is_open, |is_open| {
        if *is_open {
            browser::scroll_to(".settings legend");
        }
    });
    let toggle = use_node_ref();
    let onkeydown = {
        let (is_open, toggle) = (is_open.setter(), toggle.clone());
        Callback::from(move |event: KeyboardEvent| {
            if event.key() == "Escape" && !event.default_prevented() && !browser::has_open_dialog() {
                toggle.cast::<Element>().iter().for_each(focus);
                is_open.set(false);
            }
        })
    };
    html! {
        <>
            <div class="tools">
                { views_menu(state, dispatch) }
                <Bar views={views.clone()} state={state.clone()} results={results.clone()} dispatch={dispatch.clone()} />
                <button ref={toggle} onkeydown={&onkeydown} type="button" name="settings" class="labelled" aria-expanded={is_open.to_string()} {onclick}>{ icon(SLIDERS, "none") }<span>{ "All settings" }</span></button>
            </div>
            if *is_open {
                <section class="settings" aria-label="All settings" {onkeydown}>
                    <Settings views={views.clone()} state={state.clone()} results={results.clone()} dispatch={dispatch.clone()} />
                    <fieldset>
                        <legend>{ "Page" }</legend>
                        { for side_by_side(state, dispatch) }
                        { large_text(state, dispatch) }
                    </fieldset>
                </section>
            }
        </>
    }
}

/// A checkbox for showing two views side by side. `None` if no second view suits the example.
fn side_by_side(state: &State, dispatch: &Dispatch) -> Option<Html> {
    let scenario = state.scenario();
    let (shown, others): (Vec<&Entry>, Vec<&Entry>) =
        catalog::at_hand(scenario).into_iter().partition(|view| scenario.shows(view.pane));
    let is_on = shown.len() > 1;
    let views: Vec<&Entry> = if is_on { shown } else { shown.into_iter().chain(others).take(2).collect() };
    let [first, second, ..] = views[..] else { return None };
    let label = format!("{} and {} side by side", first.title, second.title);
    let panes: Vec<Pane> = views.iter().map(|view| view.pane).collect();
    let (both, one) = (Show::of(&panes)?, Show::only(first.pane));
    Some(check(dispatch, "side-by-side", label, is_on, move |is_on| {
        Action::Show(if is_on { both } else { one })
    }))
}

fn large_text(state: &State, dispatch: &Dispatch) -> Html {
    let is_large = state.scenario().text() == TextSize::Large;
    let label = "Large text, for a projector".into();
    check(dispatch, "text", label, is_large, |is_on| {
        Action::Edit(Edit::set("text", if is_on { "large" } else { "normal" }))
    })
}

fn check(
    dispatch: &Dispatch,
    name: &'static str,
    label: String,
    is_on: bool,
    action: impl Fn(bool) -> Action + 'static,
) -> Html {
    let onchange = forward(dispatch, move |event: Event| {
        Some(action(event.target()?.dyn_into::<HtmlInputElement>().ok()?.checked()))
    });
    html! { <label class="radio"><input type="checkbox" {name} checked={is_on} {onchange} />{ label }</label> }
}
