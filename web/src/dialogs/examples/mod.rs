//! The dialog that opens something: a search, empty starts, topics, and a live picture of the chosen example. The focus stays in the search field, and the
//! arrow keys change the selection.

mod choice;
mod found;
mod preview;
mod starts;

use super::{Dialogs, LazyDialog};
use crate::{
    browser,
    components::{
        DialogButton, Dispatch, focus,
        form_elements::{CROSS, button, forward_click, icon, icon_button},
        forward, use_modal,
    },
    state::Action,
};
use choice::Choice;
use found::{Fit, Found};
use preview::{DrawExample, Preview};
use quorate_figures::text;
use quorate_model::scenario::{Edit, Example, Topic, preset};
use std::{cell::RefCell, rc::Rc};
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

const GLASS: &str = "M8.5 3.5a5 5 0 1 0 0 10a5 5 0 1 0 0-10M12.5 12.5L17 17";
/// The minimum window width for showing a preview of the chosen example. Must match `style.css`.
const PREVIEW_PIXELS: f64 = 1_000.0;

/// The button that opens the list of examples. `current` is the example on the page.
pub(crate) fn examples_button(current: &'static Example, dispatch: &Dispatch, draw: DrawExample) -> Html {
    let dispatch = dispatch.clone();
    let content = Callback::from(move |on_close: Callback<Event>| {
        let props = ExamplesProps {
            current,
            draw: draw.clone(),
            dispatch: dispatch.clone(),
            on_close: on_close.clone(),
        };
        let content = Callback::from(move |dialogs: &'static Dialogs| (dialogs.examples)(props.clone()));
        html! { <LazyDialog {content} {on_close} /> }
    });
    let label = html! { <>{ icon(GLASS, "none") }<span>{ "Examples" }</span></> };
    html! { <DialogButton name="examples" class="labelled" title="Examples" {label} {content} /> }
}

#[derive(Clone, Properties, PartialEq)]
pub(super) struct ExamplesProps {
    current: &'static Example,
    draw: DrawExample,
    dispatch: Dispatch,
    on_close: Callback<Event>,
}

#[component]
pub(super) fn Examples(ExamplesProps { current, draw, dispatch, on_close }: &ExamplesProps) -> Html {
    let ((dialog, close), field) = (use_modal(), use_node_ref());
    let (latest, render) = (use_memo((), |()| Latest::new(current)), use_force_update());
    let (choice, found) = (latest.choice.borrow().clone(), latest.found.borrow().clone());
    let listed = choice.listed(&found.presets);
    let chosen = choice.chosen(&listed);
    use_effect_with(chosen.map(|preset| preset.id), |id| {
        if let Some(id) = id {
            browser::scroll_to(&format!("#{}", option_id(id)));
        }
    });
    // An Enter that waits for the search must not open anything after the dialog has closed.
    let closed = latest.clone();
    use_effect_with((), move |()| move || closed.early_keys.borrow_mut().clear());
    let open = {
        let (close, dispatch) = (close.clone(), dispatch.clone());
        Callback::from(move |preset: &'static Example| {
            close.emit(());
            dispatch.emit(Action::Edit(Edit::Preset(preset)));
        })
    };
    let choose = {
        let (latest, render, open) = (latest.clone(), render.clone(), open.clone());
        Callback::from(move |next: Choice| {
            let typed = next.typed.clone();
            if latest.choice.replace(next).typed != typed {
                spawn_local(latest.clone().search(typed, open.clone(), render.clone()));
            }
            render.force_update();
        })
    };
    let onkeydown = {
        let (latest, open) = (latest.clone(), open.clone());
        Callback::from(move |event: KeyboardEvent| {
            if latest.press(event.key(), &open) {
                event.prevent_default();
                render.force_update();
            }
        })
    };
    let oninput = forward(&choose, move |event: InputEvent| {
        let typed = event.target()?.dyn_into::<HtmlInputElement>().ok()?.value();
        Some(Choice { typed, preset: None, topic: latest.choice.borrow().topic })
    });
    // The button disappears when it is pressed, so move the focus back to the search field.
    let choose_again = choose.reform({
        let field = field.clone();
        move |next: Choice| {
            field.cast::<Element>().iter().for_each(focus);
            next
        }
    });
    let placeholder = format!("Search {} examples, such as “lost write” or “Kafka”", preset::all().count());
    let list =
        listed.iter().map(|preset| option(preset, &found, chosen == Some(*preset), &choice, &choose, &open));
    let controls = (!listed.is_empty()).then_some("found");
    html! {
        <dialog ref={dialog} class="browse" aria-labelledby="examples-title" onclose={on_close}>
            <div class="head">
                <h2 id="examples-title" class="visually-hidden">{ "Examples" }</h2>
                <label class="search">
                    { icon(GLASS, "none") }
                    <input ref={field.clone()} type="text" name="search" role="combobox" aria-label="Search examples" aria-autocomplete="list" aria-expanded={controls.is_some().to_string()} aria-controls={controls}
                        aria-activedescendant={chosen.map(|preset| option_id(preset.id))} {placeholder} value={choice.typed.clone()} autocomplete="off" spellcheck="false" {oninput} {onkeydown} />
                </label>
                // `www/site.js` opens the search of the whole site, with these words.
                <button type="button" name="search" value={choice.typed.clone()} onclick={forward_click(&close)}>{ "Search lessons too" }</button>
                { icon_button("close", "Close", icon(CROSS, "none"), false, forward_click(&close)) }
            </div>
            { starts::starts(dispatch, &close) }
            { topics(&choice, &found.presets, &choose) }
            <div class="results" aria-busy={(found.typed != choice.typed).then_some("true")}>
                <p role="status">{ count(&found, listed.len()) }</p>
                if listed.is_empty() {
                    { nothing_found(&choice, &found.presets, &choose_again) }
                } else {
                    <ul id="found" role="listbox" aria-label="Examples">{ for list }</ul>
                }
            </div>
            if let Some(preset) = chosen.filter(|_| has_preview()) { <Preview {preset} {draw} on_open={open} /> }
            { key_hints() }
        </dialog>
    }
}

/// Key presses can arrive faster than Yew renders, so handlers must read this, not what is on the screen.
struct Latest {
    choice: RefCell<Choice>,
    found: RefCell<Found>,
    /// Keys that were pressed before the search had answered.
    early_keys: RefCell<Vec<String>>,
}

impl Latest {
    fn new(current: &'static Example) -> Self {
        Latest {
            choice: Choice::new(current).into(),
            found: Found::all("").into(),
            early_keys: RefCell::default(),
        }
    }

    async fn search(
        self: Rc<Self>,
        typed: String,
        open: Callback<&'static Example>,
        render: UseForceUpdateHandle,
    ) {
        self.early_keys.borrow_mut().clear();
        let found = Found::of(&typed).await;
        if self.choice.borrow().typed == typed {
            self.found.replace(found);
            for key in self.early_keys.take() {
                self.press(key, &open);
            }
            render.force_update();
        }
    }

    /// Enter opens the selected example, and the arrow keys change the selection. False for any other key.
    fn press(&self, key: String, open: &Callback<&'static Example>) -> bool {
        let choice = self.choice.borrow().clone();
        let listed = choice.listed(&self.found.borrow().presets);
        let next = choice.after_key(&key, &listed);
        if next.is_none() && key != "Enter" {
            return false;
        }
        if self.found.borrow().typed != choice.typed {
            self.early_keys.borrow_mut().push(key);
        } else if let Some(next) = next {
            self.choice.replace(next);
        } else if let Some(preset) = choice.chosen(&listed) {
            open.emit(preset);
        }
        true
    }
}

fn key_hints() -> Html {
    html! {
        <div class="hints">
            <span><kbd>{ "↑" }</kbd><kbd>{ "↓" }</kbd>{ "choose" }</span>
            <span><kbd>{ "←" }</kbd><kbd>{ "→" }</kbd>{ "topic" }</span>
            <span><kbd>{ "Enter" }</kbd>{ "open" }</span>
            <span><kbd>{ "Esc" }</kbd>{ "close" }</span>
            <span>{ "Undo brings back what you had." }</span>
        </div>
    }
}

fn has_preview() -> bool {
    browser::window_size().0 >= PREVIEW_PIXELS
}

fn option_id(id: &str) -> String {
    format!("example-{id}")
}

/// A message with the number of matching examples. `None` if the search is empty.
fn count(found: &Found, count: usize) -> Option<String> {
    let typed = found.typed.trim();
    Some(match (found.fit, count) {
        _ if typed.is_empty() => return None,
        (Fit::NotLoaded, _) => {
            "The search could not be loaded. Check your connection, and go on typing to try again.".into()
        }
        (_, 0) => format!("No example matches “{typed}”."),
        (Fit::Weak, _) => {
            format!("No example seems to answer “{typed}”. These only share some of its words.")
        }
        (Fit::Good, _) => format!("{} for “{typed}”", text::several(count as u32, "example", "examples")),
    })
}

/// An example in the list. A click selects it and shows its preview. If there is no space for a preview, a click opens the
/// example.
fn option(
    preset: &'static Example,
    found: &Found,
    is_chosen: bool,
    choice: &Choice,
    choose: &Callback<Choice>,
    open: &Callback<&'static Example>,
) -> Html {
    let onclick = {
        let (next, choose, open) = (choice.with(preset), choose.clone(), open.clone());
        Callback::from(
            move |_: MouseEvent| if has_preview() { choose.emit(next.clone()) } else { open.emit(preset) },
        )
    };
    let ondblclick = open.reform(move |_: MouseEvent| preset);
    let marked = |text: &'static str| {
        let pieces = found.mark(text).map(|(piece, is_match)| {
            if is_match {
                html! { <mark>{ piece }</mark> }
            } else {
                html! { { piece } }
            }
        });
        html! { { for pieces } }
    };
    html! {
        <li key={preset.id} id={option_id(preset.id)} role="option" aria-selected={is_chosen.to_string()} {onclick} {ondblclick}>
            <strong>{ marked(preset.title) }</strong><span>{ marked(preset.about) }</span>
        </li>
    }
}

/// Renders the topics, each with its number of matching examples.
fn topics(choice: &Choice, found: &[&'static Example], choose: &Callback<Choice>) -> Html {
    let topic = |topic: Option<Topic>| {
        let (id, title) = topic.map_or(("all", "All"), |topic| (topic.title(), topic.title()));
        let next = choice.in_topic(topic);
        let count = next.listed(found).len();
        let onchange = choose.reform(move |_: Event| next.clone());
        html! {
            <label><input type="radio" name="topic" value={id} checked={choice.topic == topic} {onchange} /><span>{ title }</span><small>{ count }</small></label>
        }
    };
    html! { <fieldset class="topics"><legend class="visually-hidden">{ "Topic" }</legend>{ for choice::topics().map(topic) }</fieldset> }
}

/// The way out of an empty list: to the topics that do have matches, or else to all examples.
fn nothing_found(choice: &Choice, found: &[&'static Example], choose: &Callback<Choice>) -> Html {
    let (next, label) = match found {
        [] => (Choice { typed: String::new(), ..choice.in_topic(None) }, "Show all examples"),
        _ => (choice.in_topic(None), "Search all topics"),
    };
    let onclick = choose.reform(move |_: MouseEvent| next.clone());
    html! { <div class="nothing">{ button("widen", "", label.into(), false, onclick) }</div> }
}
