//! The drawer next to the picture, and the buttons that open it.

use super::{Frame, Tab, text::TextTab};
use crate::{
    browser,
    components::{
        Dispatch, focus,
        form_elements::{CROSS, check, icon, icon_button},
        forward,
    },
    controls::ControlsProps,
    parts::use_loading,
    state::{Action, State},
    views::{bundles::load_drawer, placeholder},
};
use quorate_figures::{catalog, view::Entry};
use quorate_model::scenario::{Pane, Show};
use std::{cell::Cell, rc::Rc};
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// A button that opens a tab, or closes the drawer if that tab is open.
pub(super) fn opener(
    name: &'static str,
    label: Html,
    (tab, open): (Tab, Option<Tab>),
    on_tab: &Callback<Option<Tab>>,
) -> Html {
    let is_open = open == Some(tab);
    let onclick = on_tab.reform(move |_| (!is_open).then_some(tab));
    html! { <button type="button" {name} class="labelled" aria-expanded={is_open.to_string()} {onclick}>{ label }</button> }
}

#[derive(Properties, PartialEq)]
pub(super) struct DrawerProps {
    pub(super) frame: Frame,
    pub(super) controls: ControlsProps,
    pub(super) on_tab: Callback<Option<Tab>>,
    /// Hears that the contents have loaded.
    pub(super) on_load: Callback<()>,
}

#[component]
pub(super) fn Drawer(DrawerProps { frame, controls, on_tab, on_load }: &DrawerProps) -> Html {
    let (root, filter) = (use_node_ref(), use_state_eq(String::new));
    let alone = use_memo((), |()| Cell::new(None));
    use_focus(&root, frame.tab.is_some());
    let has_events = catalog::shown_entries(controls.state.scenario()).any(|view| view.has_player);
    let tab = |tab: Tab| {
        let (name, is_open) = (format!("tab-{}", tab.label().to_ascii_lowercase()), frame.tab == Some(tab));
        html! { <button type="button" {name} aria-pressed={is_open.to_string()} onclick={on_tab.reform(move |_| Some(tab))}>{ tab.label() }</button> }
    };
    let set_filter = filter.setter();
    let oninput = move |event: InputEvent| {
        set_filter
            .set(event.target_dyn_into::<HtmlInputElement>().map(|input| input.value()).unwrap_or_default());
    };
    let onkeydown = forward(on_tab, |event: KeyboardEvent| {
        (event.key() == "Escape" && !event.default_prevented() && !browser::has_open_dialog()).then_some(None)
    });
    let is_settings = frame.tab == Some(Tab::Settings);
    let has_timeline = controls.state.scenario().shows(Pane::Time);
    let is_waiting = frame.contents.is_none() && frame.tab.is_some_and(|tab| tab != Tab::Text);
    html! {
        <aside ref={root} class="drawer" aria-label="Settings and explanations" hidden={frame.tab.is_none()} {onkeydown}>
            <div class="tabs">
                { for Tab::ALL.into_iter().filter(|tab| has_events || *tab != Tab::Events).map(tab) }
                { icon_button("close-drawer", "Close", icon(CROSS, "none"), false, on_tab.reform(|_| None)) }
            </div>
            <div class={classes!("panel", is_settings.then_some("settings"), (is_settings && !filter.is_empty()).then_some("filtered"))} role="group" aria-label={frame.tab.map(Tab::label)} tabindex="0">
                <div class="fields">
                    if is_waiting { <Loading key={u8::from(has_timeline)} {has_timeline} on_load={on_load.clone()} /> }
                    if let Some((Tab::Settings, contents)) = frame.open() {
                        <input type="search" name="filter" aria-label="Find a setting" placeholder="Find a setting" value={(*filter).clone()} {oninput} />
                        { (contents.settings)(controls.clone(), (*filter).clone()) }
                        { for side_by_side(&controls.state, &controls.dispatch, &alone).filter(|_| filter.is_empty()) }
                    }
                    if frame.tab == Some(Tab::Text) { <TextTab state={controls.state.clone()} dispatch={controls.dispatch.clone()} /> }
                </div>
                <div class="slot" ref={&frame.slots[0]} />
                <div class="slot" ref={&frame.slots[1]} />
            </div>
        </aside>
    }
}

#[derive(Properties, PartialEq)]
struct LoadingProps {
    has_timeline: bool,
    on_load: Callback<()>,
}

#[component]
fn Loading(LoadingProps { has_timeline, on_load }: &LoadingProps) -> Html {
    let has_timeline = *has_timeline;
    placeholder(classes!("loading"), use_loading(move || load_drawer(has_timeline), on_load.clone()))
}

/// Moves the focus into the drawer when it opens, and back when it closes.
#[hook]
fn use_focus(root: &NodeRef, is_open: bool) {
    let (root, back) = (root.clone(), use_mut_ref(|| None));
    // By the time of the effect, the button that opened the drawer may be hidden, and have lost the focus.
    if is_open && back.borrow().is_none() {
        back.replace(browser::document().active_element());
    }
    use_effect_with(is_open, move |is_open| {
        let chosen = || root.cast::<Element>()?.query_selector(".tabs [aria-pressed=true]").ok()?;
        if *is_open { chosen() } else { back.take() }.iter().for_each(focus);
    });
}

/// A checkbox for showing two views side by side. `None` if no second view suits the example.
///
/// `alone` remembers the view from before the box was checked, so that unchecking returns to it.
fn side_by_side(state: &State, dispatch: &Dispatch, alone: &Rc<Cell<Option<Pane>>>) -> Option<Html> {
    let scenario = state.scenario();
    let (shown, others): (Vec<&Entry>, Vec<&Entry>) =
        catalog::at_hand(scenario).into_iter().partition(|view| scenario.shows(view.pane));
    let is_on = shown.len() > 1;
    let views: Vec<&Entry> = if is_on { shown } else { shown.into_iter().chain(others).take(2).collect() };
    let [first, second, ..] = views[..] else { return None };
    let panes: Vec<Pane> = views.iter().map(|view| view.pane).collect();
    let (both, main) = (Show::of(&panes)?, catalog::shown_entries(scenario).next()?.pane);
    let alone = Rc::clone(alone);
    let on_check = dispatch.reform(move |is_on: bool| {
        let earlier = alone.replace(is_on.then_some(main)).filter(|pane| both.has(*pane));
        Action::Show(if is_on { both } else { Show::only(earlier.unwrap_or(main)) })
    });
    Some(check(
        "side-by-side",
        &format!("{} and {} side by side", first.title, second.title),
        is_on,
        &on_check,
    ))
}
