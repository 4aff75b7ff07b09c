//! Controls for settings. A control's appearance, label and values come from the table of settings in core. Settings made up of
//! several values have custom controls, listed in [`PLAYGROUND`], [`RACKS`], [`QUORUMS`] and [`TIMELINE`].

mod cluster;
mod conflict;
mod keys;
mod nodes;
mod script;
mod slider;
mod system;

pub(crate) use keys::MissingKeys;
pub(crate) use nodes::nodes;

use crate::{
    components::{
        Dispatch, Instant,
        form_elements::{Select, button, icon_button, on_click},
        forward,
    },
    state::{Action, State},
};
use quorate_core::{
    real_systems::{MULTI_LEADER, SYSTEMS},
    results::Run,
    scenario::{Control, Edit, Scenario, Setting},
};
use quorate_figures::catalog;
use quorate_figures::{
    Shared,
    text::choice_label,
    view::{self, BarItem, Choice, ControlGroup, Results, View},
};
use slider::slider;
use std::cell::RefCell;
use wasm_bindgen::JsCast;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

/// The shared context passed to every control.
pub(crate) struct Panel<'a> {
    pub(crate) state: &'a Shared<State>,
    pub(crate) results: &'a Results,
    pub(crate) dispatch: &'a Dispatch,
}

impl Panel<'_> {
    fn run(&self) -> &Run {
        &self.results.run
    }

    fn scenario(&self) -> &Scenario {
        self.results.run.scenario()
    }

    /// A click handler that applies an edit.
    fn on_click(&self, edit: Edit) -> Callback<MouseEvent> {
        on_click(self.dispatch, Action::Edit(edit))
    }

    /// A change handler that turns the value of a text field or drop-down into an edit.
    fn on_value(&self, edit: impl Fn(String) -> Option<Edit> + 'static) -> Callback<Event> {
        forward(self.dispatch, move |event: Event| Some(Action::Edit(edit(value_of(&event)?)?)))
    }
}

/// A setting's key, and the function that renders its custom control.
pub(crate) type Special = (&'static str, fn(&Panel<'_>) -> Html);

/// Controls that load together with the playground.
pub(crate) const PLAYGROUND: [Special; 4] =
    [("nodes", nodes), ("hash", cluster::hash), ("keys", keys::keys), ("rf", cluster::replicas)];

/// Controls that load together with the rack view.
pub(crate) const RACKS: [Special; 5] = [
    ("racks", nodes::racks),
    ("down", nodes::power),
    ("level", cluster::level),
    ("place", cluster::placement),
    ("place2", cluster::compared),
];

/// Controls that load together with the quorums, stale-reads and elections views.
pub(crate) const LATENCY: [Special; 1] = [("link", script::links)];

/// Controls that load together with the multi-leader view.
pub(crate) const LEADERS: [Special; 2] =
    [("conflict", conflict::rule), ("sys", |panel| system::system(panel, 0, MULTI_LEADER))];

/// Controls that load together with the timeline.
pub(crate) const TIMELINE: [Special; 9] = [
    ("sys1", |panel| system::system(panel, 0, SYSTEMS)),
    ("sys2", |panel| system::system(panel, 1, SYSTEMS)),
    ("sys3", |panel| system::system(panel, 2, SYSTEMS)),
    ("do", script::faults),
    ("modes", script::modes),
    ("repl", script::replication),
    ("link", script::links),
    ("disk", script::disk),
    ("seed", script::seed),
];

thread_local! {
    /// The custom controls loaded so far, in load order.
    static CUSTOM: RefCell<Vec<Special>> = const { RefCell::new(Vec::new()) };
}

pub(crate) fn add_custom(controls: &[Special]) {
    CUSTOM.with_borrow_mut(|custom| custom.extend_from_slice(controls));
}

#[derive(Properties, PartialEq)]
pub(crate) struct ControlsProps {
    /// The page's views that have finished loading.
    pub(crate) views: Vec<&'static View>,
    pub(crate) state: Shared<State>,
    /// The results that all views share.
    pub(crate) results: Results,
    pub(crate) dispatch: Dispatch,
}

/// The control bar, which has the main controls for the page's first view.
#[component]
pub(crate) fn Bar(ControlsProps { views, state, results, dispatch }: &ControlsProps) -> Html {
    let Instant(at_ns) = use_context().unwrap_or(Instant(0));
    let results = Results { at_ns, ..results.clone() };
    let panel = Panel { state, results: &results, dispatch };
    let items = main_view(views, state).map_or_else(Vec::new, |view| (view.bar)(&results));
    let item = |item: BarItem| match item {
        BarItem::Words(words) => html! { <span>{ words }</span> },
        BarItem::Setting(key) => control(&panel, &key),
        BarItem::List { label, chosen, choices } => {
            html! { <BarList {label} {chosen} {choices} dispatch={dispatch.clone()} /> }
        }
        BarItem::ItemSlider { label, key, item, value, stops } => {
            slider(&panel, (key, &label), &value, stops, move |value| Edit::set_item(key, &item, value))
        }
        BarItem::Primary(choice) => act("primary", choice, dispatch),
        BarItem::Button(choice) => act("", choice, dispatch),
    };
    html! { <div class="bar" role="group" aria-label="Main controls">{ for items.into_iter().map(item) }</div> }
}

fn main_view(views: &[&'static View], state: &State) -> Option<&'static View> {
    let first = catalog::shown_entries(state.scenario()).next()?;
    views.iter().copied().find(|view| view.pane == first.pane)
}

fn act(class: &'static str, Choice { label, edits }: Choice, dispatch: &Dispatch) -> Html {
    button("act", class, label, false, on_click(dispatch, Action::Edits(edits.into())))
}

#[derive(Properties, PartialEq)]
struct BarListProps {
    label: String,
    chosen: usize,
    choices: Vec<Choice>,
    dispatch: Dispatch,
}

/// A drop-down in the control bar. Each option may change several settings at once.
#[component]
fn BarList(BarListProps { label, chosen, choices, dispatch }: &BarListProps) -> Html {
    let onchange = {
        let choices = choices.clone();
        forward(dispatch, move |event: Event| {
            let choice = choices.get(value_of(&event)?.parse::<usize>().ok()?)?;
            Some(Action::Edits(choice.edits.clone().into()))
        })
    };
    let option = |(at, choice): (usize, &Choice)| html! { <option value={at.to_string()} selected={at == *chosen}>{ &choice.label }</option> };
    html! { <Select name="list" label={label.clone()} chosen={chosen.to_string()} {onchange}>{ for choices.iter().enumerate().map(option) }</Select> }
}

/// All settings for the views on the page, in named groups. Settings that are already in the bar are left out.
#[component]
pub(crate) fn Settings(ControlsProps { views, state, results, dispatch }: &ControlsProps) -> Html {
    let panel = Panel { state, results, dispatch };
    let bar = main_view(views, state).map_or_else(Vec::new, |view| (view.bar)(results));
    let is_elsewhere =
        |key: &String| bar.iter().any(|item| matches!(item, BarItem::Setting(bar) if bar == key));
    let groups = view::settings(views, state.scenario());
    let group = |ControlGroup { title, mut keys }: ControlGroup| {
        keys.retain(|key| !is_elsewhere(key));
        let fields = keys.iter().map(|key| control(&panel, key));
        (!keys.is_empty()).then(|| html! { <fieldset><legend>{ title }</legend>{ for fields }</fieldset> })
    };
    html! { <>{ for groups.into_iter().filter_map(group) }</> }
}

/// The most useful control of a view.
pub(crate) fn first_control(view: &View, panel: &Panel<'_>) -> Html {
    let groups = (view.controls)(panel.scenario());
    let first = groups.first().and_then(|group| group.keys.first());
    first.map(|key| control(panel, key)).unwrap_or_default()
}

fn control(panel: &Panel<'_>, key: &str) -> Html {
    let custom = CUSTOM.with_borrow(|custom| custom.iter().rfind(|(known, _)| *known == key).copied());
    if let Some((_, special)) = custom {
        return special(panel);
    }
    let Some((setting, _)) = panel.scenario().vocabulary().setting(key) else { return Html::default() };
    let now = panel.scenario().setting(key);
    let edit = {
        let key = key.to_owned();
        move |value: &str| Edit::set(&key, value)
    };
    match setting.control() {
        Control::Slider(stops) => slider(panel, (setting.key, setting.label), &now, stops, edit),
        Control::Replicas => {
            let most = panel.scenario().now().replicas().max(now.parse().unwrap_or(1));
            let stops: Vec<String> = (1..=most).map(|count| count.to_string()).collect();
            let stops: Vec<&str> = stops.iter().map(String::as_str).collect();
            slider(panel, (setting.key, setting.label), &now, &stops, edit)
        }
        Control::Stepper { least, most } => {
            let range = (least, most);
            stepper(panel, (setting.key, setting.label), now.parse().unwrap_or(least), range, |count| {
                edit(&count.to_string())
            })
        }
        Control::List(choices) => {
            labelled(setting.key, setting.label, list(panel, setting, &now, choices, edit))
        }
        Control::Text => {
            let onchange = panel.on_value(move |value| Some(edit(value.trim())));
            labelled(
                setting.key,
                setting.label,
                html! { <input type="text" name={setting.key} aria-label={setting.label} value={now} {onchange} /> },
            )
        }
    }
}

fn labelled(name: &'static str, label: &str, content: Html) -> Html {
    html! { <div class={classes!("field", name)} role="group" aria-label={label.to_owned()}><span class="label">{ label }</span><div class="row">{ content }</div></div> }
}

/// A drop-down of values. The current value is added if it isn't among them.
fn list(
    panel: &Panel<'_>,
    setting: &Setting,
    now: &str,
    choices: &[(&'static str, &'static str)],
    edit: impl Fn(&str) -> Edit + 'static,
) -> Html {
    let option = |(value, label): &(&'static str, &'static str)| html! { <option value={*value} selected={*value == now}>{ *label }</option> };
    let other = (!choices.iter().any(|(value, _)| *value == now)).then(
        || html! { <option value={now.to_owned()} selected=true>{ choice_label(setting.key, now, choices) }</option> },
    );
    let onchange = panel.on_value(move |value| Some(edit(&value)));
    html! { <Select name={setting.key} label={setting.label} chosen={now.to_owned()} {onchange}>{ for other }{ for choices.iter().map(option) }</Select> }
}

/// A number input with minus and plus buttons.
fn stepper(
    panel: &Panel<'_>,
    (name, label): (&'static str, &str),
    count: u64,
    (least, most): (u64, u64),
    edit: impl Fn(u64) -> Edit,
) -> Html {
    let content = html! {
        <>
            { icon_button("fewer", "One less", html! { "−" }, count <= least, panel.on_click(edit(count.saturating_sub(1)))) }
            <output>{ count }</output>
            { icon_button("more", "One more", html! { "+" }, count >= most, panel.on_click(edit(count + 1))) }
        </>
    };
    labelled(name, label, content)
}

/// The value of the text field or drop-down that fired the event.
fn value_of(event: &Event) -> Option<String> {
    let target = event.target()?;
    match target.dyn_ref::<HtmlSelectElement>() {
        Some(list) => Some(list.value()),
        None => Some(target.dyn_ref::<HtmlInputElement>()?.value()),
    }
}
