use crate::{
    components::{
        Dispatch,
        form_elements::{button, choices, field, forward_click, refusal},
        forward, use_popup, value_of,
    },
    state::Action,
};
use quorate_core::scenario::Text;
use quorate_figures::{
    Shared,
    board::{Field, Target},
};
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct TargetMenuProps {
    pub(super) target: Shared<Target>,
    /// The menu's position in the window.
    pub(super) point: (f64, f64),
    pub(super) dispatch: Dispatch,
    pub(super) on_close: Callback<()>,
}

#[component]
pub(super) fn TargetMenu(TargetMenuProps { target, point, dispatch, on_close }: &TargetMenuProps) -> Html {
    let root = use_popup(target.clone(), *point);
    // Keep rejected input in the field, and show the error next to it.
    let refused = use_state(|| None::<(String, String)>);
    let (typed, reason) = (*refused).clone().unzip();
    let dispatch = {
        let on_close = on_close.clone();
        dispatch.reform(move |action: Action| {
            on_close.emit(());
            action
        })
    };
    let form = target.field.clone().map(|Field { label, value, edit }| {
        let onsubmit = forward(&dispatch, move |event: SubmitEvent| {
            event.prevent_default();
            let typed = value_of(&event.target_dyn_into::<Element>()?, "input")?;
            let text = Text::new(&typed).map_err(|error| refused.set(Some((typed, format!("This text {error}.")))));
            text.ok().map(|text| Action::Edit(edit(text)))
        });
        html! { <form {onsubmit}>{ field(label, "typed", "text", typed.unwrap_or(value)) }<button type="submit">{ "Apply" }</button></form> }
    });
    let onkeydown = forward(on_close, |event: KeyboardEvent| {
        event.stop_propagation();
        (event.key() == "Escape").then_some(())
    });
    html! {
        <>
            <div class="veil" onclick={forward_click(on_close)} />
            <div ref={root} class="menu" role="dialog" aria-label={format!("{}: menu", target.title)} {onkeydown}>
                <h3>{ &target.title }</h3>
                <p class="fact">{ &target.fact }</p>
                { choices("choice", target.choices.clone(), &dispatch) }
                { for form }
                { refusal(reason) }
                { button("close", "", "Close".into(), false, forward_click(on_close)) }
            </div>
        </>
    }
}
