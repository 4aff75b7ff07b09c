//! The sentence above the picture, in which each bold part is a menu, and the buttons below the picture.

use super::{ControlsProps, choice_list, value_of};
use crate::{
    components::{
        Dispatch, Instant,
        form_elements::{Select, button, icon, on_click},
        forward,
    },
    state::Action,
};
use quorate_figures::{
    catalog::Kind,
    text::{capital, choice_label, lower, setting_value},
    view::{BarItem, Choice, Comparing, Group, Results, View},
};
use quorate_model::scenario::{Control, Edit, Scenario, Setting};
use yew::prelude::*;

/// Two columns.
const COMPARE: &str = "M3.5 4.5h5v11h-5zM11.5 4.5h5v11h-5z";

#[derive(Properties, PartialEq)]
pub(crate) struct SentenceProps {
    pub(crate) controls: ControlsProps,
    /// Opens the explanations.
    pub(crate) on_explain: Callback<()>,
}

#[component]
pub(crate) fn Sentence(SentenceProps { controls, on_explain }: &SentenceProps) -> Html {
    let (scenario, dispatch) = (controls.state.scenario(), &controls.dispatch);
    let mut items = controls.bar(scenario.experiment().until_ns());
    if !items.contains(&BarItem::Kind) {
        items.insert(0, BarItem::Kind);
    }
    let (mut words, mut compare, mut has_lead_in) = (Vec::new(), Html::default(), true);
    for item in items {
        let (label, item) = match item {
            BarItem::Setting(key) => {
                let Some((setting, _)) = scenario.vocabulary().setting(&key) else { continue };
                (Some(setting.label), setting_list(scenario, &key, setting))
            }
            item => (None, item),
        };
        // A menu that the view doesn't lead up to is introduced by its label.
        if !has_lead_in && matches!(item, BarItem::List { .. } | BarItem::Kind) {
            add_text(&mut words, &label.map_or_else(|| ", ".into(), |label| format!(", {}: ", lower(label))));
        }
        has_lead_in = matches!(item, BarItem::Words(_));
        match item {
            BarItem::Words(text) => add_text(&mut words, &text),
            BarItem::Kind => words.push(kinds(scenario, dispatch, words.is_empty())),
            BarItem::List { label, chosen, choices } => {
                let now = choices.get(chosen).map(|choice| choice.label.clone()).unwrap_or_default();
                words.push(word(&now, choice_list(dispatch, &label, chosen, choices)));
            }
            BarItem::Compare(comparing) => compare = compare_button(comparing, dispatch, on_explain),
            BarItem::Setting(_) | BarItem::ItemSlider { .. } | BarItem::Primary(_) | BarItem::Button(_) => {}
        }
    }
    html! { <><p class="sentence" role="group" aria-label="The scenario" inert={scenario.is_challenge()}>{ for words }</p>{ compare }</> }
}

/// Punctuation stays on the line of the menu before it.
fn add_text(words: &mut Vec<Html>, text: &str) {
    let rest = text.trim_start_matches([',', ':', '.']);
    if let Some(last) = words.last_mut().filter(|_| rest != text) {
        *last = html! { <span class="joined">{ last.clone() }{ &text[..text.len() - rest.len()] }</span> };
    }
    words.push(rest.into());
}

/// The list is invisible and covers the word, so the word is only as wide as its own text.
fn word(text: &str, list: Html) -> Html {
    html! { <span class="word"><span aria-hidden="true">{ text }</span>{ list }</span> }
}

fn kinds(scenario: &Scenario, dispatch: &Dispatch, is_first: bool) -> Html {
    let now = Kind::of(scenario);
    let label =
        if scenario.is_drawn_as_keys() && is_first && !scenario.shows_time() { "keys" } else { now.label() };
    let options = |group: Option<Group>| {
        let kinds = Kind::all().filter(|kind| kind.group() == group);
        kinds
            .map(|kind| html! { <option value={kind.id()} selected={kind == now}>{ kind.label() }</option> })
            .collect::<Html>()
    };
    let onchange = forward(dispatch, |event: Event| {
        let id = value_of(&event)?;
        Kind::all().find(|kind| kind.id() == id).map(Action::Switch)
    });
    let groups =
        Group::ALL.map(|group| html! { <optgroup label={group.title()}>{ options(Some(group)) }</optgroup> });
    word(
        &if is_first { capital(label) } else { label.into() },
        html! { <Select name="kind" label="View" chosen={now.id()} {onchange}>{ options(None) }{ for groups }</Select> },
    )
}

/// A setting as a list of its usual values.
fn setting_list(scenario: &Scenario, key: &str, setting: &Setting) -> BarItem {
    let now = scenario.setting(key);
    let choice = |label: String, value: &str| Choice::new(label, [Edit::set(key, value)]);
    let numbers = |least: u64, most: u64| {
        (least..=most).take(64).map(|count| choice(count.to_string(), &count.to_string())).collect()
    };
    let (now, choices) = match setting.control() {
        Control::List(all) => (
            choice_label(setting.key, &now, all),
            all.iter().map(|(value, label)| choice((*label).into(), value)).collect(),
        ),
        Control::Slider(stops) => {
            (setting_value(&now), stops.iter().map(|stop| choice(setting_value(stop), stop)).collect())
        }
        Control::Stepper { least, most } => (now, numbers(least, most)),
        Control::Replicas => (now, numbers(1, scenario.now().replicas().into())),
        Control::Text => (now, Vec::new()),
    };
    BarItem::list(setting.label, &now, choices)
}

fn compare_button(comparing: Comparing, dispatch: &Dispatch, on_explain: &Callback<()>) -> Html {
    let is_on = matches!(comparing, Comparing::Stop(_));
    let onclick = match comparing {
        Comparing::Start(edits) | Comparing::Stop(edits) => on_click(dispatch, Action::Edits(edits.into())),
        Comparing::Explain => on_explain.reform(|_| ()),
    };
    html! { <button type="button" name="compare" class="labelled" aria-pressed={is_on.to_string()} {onclick}>{ icon(COMPARE, "none") }<span>{ "Compare" }</span></button> }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ActionsProps {
    pub(crate) view: &'static View,
    pub(crate) results: Results,
    pub(crate) dispatch: Dispatch,
}

/// A view's buttons. Those that add an event add it at the instant shown.
#[component]
pub(crate) fn Actions(ActionsProps { view, results, dispatch }: &ActionsProps) -> Html {
    let has_buttons = use_memo(results.clone(), |results| !buttons(view, results, dispatch).is_empty());
    let Instant(at_ns) = use_context().unwrap_or(Instant(results.at_ns));
    html! { if *has_buttons { <div class="actions">{ for buttons(view, &Results { at_ns, ..results.clone() }, dispatch) }</div> } }
}

fn buttons(view: &View, results: &Results, dispatch: &Dispatch) -> Vec<Html> {
    let act = |class, Choice { label, edits }| {
        button("act", class, label, false, on_click(dispatch, Action::Edits(edits.into())))
    };
    let of_item = |item| match item {
        BarItem::Primary(choice) => Some(act("primary", choice)),
        BarItem::Button(choice) => Some(act("", choice)),
        _ => None,
    };
    (view.bar)(results).into_iter().filter_map(of_item).collect()
}
