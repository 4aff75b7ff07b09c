//! The dialog that starts a scenario from nothing.

use super::{Dialogs, LazyDialog};
use crate::{
    components::{
        DialogButton, Dispatch, Layer,
        form_elements::{CROSS, forward_click, icon, icon_button},
        use_modal,
    },
    state::Action,
    vocabulary,
};
use quorate_figures::{
    Shared,
    catalog::{Start, starts, system_starts},
};
use quorate_model::scenario::Edit;
use yew::prelude::*;

/// A sheet of paper with a plus.
const NEW: &str = "M5 3h7l3 3v11H5zM10 8.5v5M7.5 11h5";

pub(crate) fn new_button(dispatch: &Dispatch) -> Html {
    let dispatch = dispatch.clone();
    let content = Callback::from(move |on_close: Callback<Event>| {
        let props = NewProps { dispatch: dispatch.clone(), on_close: on_close.clone() };
        let content = Callback::from(move |dialogs: &'static Dialogs| (dialogs.new)(props.clone()));
        html! { <LazyDialog {content} {on_close} /> }
    });
    html! { <DialogButton name="new" class="labelled" title="New" label={html! { <>{ icon(NEW, "none") }<span>{ "New" }</span></> }} {content} /> }
}

#[derive(Clone, Properties, PartialEq)]
pub(super) struct NewProps {
    dispatch: Dispatch,
    on_close: Callback<Event>,
}

#[component]
pub(super) fn New(NewProps { dispatch, on_close }: &NewProps) -> Html {
    let (dialog, close) = use_modal();
    let card = |(at, Start { preset, sketch, systems }): (usize, Start)| {
        let close = close.clone();
        let onclick = dispatch.reform(move |_: MouseEvent| {
            close.emit(());
            Action::Edit(Edit::Preset(preset))
        });
        html! {
            <button type="button" name="start" value={preset.id} class={(at == 0).then_some("first")} {onclick}>
                <Layer layer={Shared::new(sketch)} /><strong>{ preset.title }</strong><span>{ preset.about }</span><small>{ systems }</small>
            </button>
        }
    };
    let system = |(name, address): (&'static str, String)| {
        let close = close.clone();
        let onclick = dispatch.reform(move |_: MouseEvent| {
            close.emit(());
            Action::Load(address.clone())
        });
        html! { <button type="button" name="system" value={name} {onclick}>{ name }</button> }
    };
    html! {
        <dialog ref={dialog} class="new" aria-labelledby="new-title" onclose={on_close}>
            <div class="head">
                <h2 id="new-title">{ "Start from nothing" }</h2>
                { icon_button("close", "Close", icon(CROSS, "none"), false, forward_click(&close)) }
            </div>
            <div class="starts">{ for starts(vocabulary::loaded()).into_iter().enumerate().map(card) }</div>
            <h3>{ "Or from a real system, with its own settings" }</h3>
            <p class="systems">{ for system_starts().into_iter().map(system) }</p>
            <p class="note">{ "Undo brings back what you have now. You can also " }<a href="../examples/">{ "start from an example" }</a>{ "." }</p>
        </dialog>
    }
}
