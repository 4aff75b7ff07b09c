use crate::{
    components::{Dispatch, MenuButton, form_elements::on_click},
    state::{Action, State},
    views::bundles::prefetch,
};
use quorate_core::scenario::Show;
use quorate_figures::catalog;
use quorate_figures::{
    Shared,
    view::{Entry, Group},
};
use yew::prelude::*;

/// Buttons for the views that suit the example, and a menu with all other views.
pub(super) fn views_menu(state: &Shared<State>, dispatch: &Dispatch) -> Html {
    let button = |view: &'static Entry| {
        let is_shown = state.scenario().shows(view.pane).to_string();
        let onclick = on_click(dispatch, Action::Show(Show::only(view.pane)));
        html! { <button type="button" name={format!("show-{}", view.id())} aria-pressed={is_shown} {onclick} onpointerenter={move |_| prefetch(view)}>{ view.title }</button> }
    };
    let content = {
        let (state, dispatch) = (state.clone(), dispatch.clone());
        Callback::from(move |close: Callback<()>| {
            html! { { for Group::ALL.into_iter().map(|group| all_of_group(group, &state, &dispatch, &close)) } }
        })
    };
    html! {
        <nav class="switch" aria-label="Views">
            { for catalog::at_hand(state.scenario()).into_iter().map(button) }
            <MenuButton name="more-views" class="drop" title="More views" label={html! { "More views" }} {content} />
        </nav>
    }
}

fn all_of_group(group: Group, state: &State, dispatch: &Dispatch, close: &Callback<()>) -> Html {
    let row = |view: &'static Entry| {
        let is_shown = state.scenario().shows(view.pane);
        let (dispatch, close, show) = (dispatch.clone(), close.clone(), Show::only(view.pane));
        let onclick = Callback::from(move |_: MouseEvent| {
            close.emit(());
            dispatch.emit(Action::Show(show));
        });
        html! {
            <button type="button" name="view" value={view.id()} aria-current={is_shown.then_some("true")} {onclick} onpointerenter={move |_| prefetch(view)}>
                <strong>{ view.title }</strong><span>{ view.about }</span>
            </button>
        }
    };
    html! {
        <section>
            <h2>{ group.title() }</h2>
            <p class="note">{ group.about() }</p>
            { for catalog::entries_of(group).map(row) }
        </section>
    }
}
