use super::{
    Dispatch,
    form_elements::{button, forward_click},
    forward, use_popup,
};
use crate::state::Action;
use quorate_figures::{
    Shared,
    timeline::player::{Menu, Playback, Subject},
    view::Choice,
};
use yew::prelude::*;

/// Identifies the open menu, and where in the window the user clicked.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct RunMenuAt {
    pub(crate) subject: Subject,
    pub(crate) x: f64,
    pub(crate) y: f64,
}

#[derive(Properties, PartialEq)]
pub(crate) struct RunMenuProps {
    pub(crate) playback: Shared<Playback>,
    pub(crate) at_ns: u64,
    pub(crate) at: RunMenuAt,
    pub(crate) dispatch: Dispatch,
    pub(crate) on_close: Callback<()>,
}

/// The menu for an item in a simulated run, or for adding a fault.
#[component]
pub(crate) fn RunMenu(RunMenuProps { playback, at_ns, at, dispatch, on_close }: &RunMenuProps) -> Html {
    let root = use_popup(*at, (at.x, at.y));
    let Some(Menu { title, facts, choices }) = Menu::new(playback, *at_ns, at.subject) else {
        return Html::default();
    };
    let choice = |Choice { label, edits }: Choice| {
        let (dispatch, on_close) = (dispatch.clone(), on_close.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            on_close.emit(());
            dispatch.emit(Action::Edits(edits.clone().into()));
        });
        button("choice", "", label, false, onclick)
    };
    let onkeydown = forward(on_close, |event: KeyboardEvent| {
        // Don't let this key trigger the player's shortcuts.
        event.stop_propagation();
        (event.key() == "Escape").then_some(())
    });
    html! {
        <>
            <div class="veil" onclick={forward_click(on_close)} />
            <div ref={root} class="menu" role="dialog" aria-label={format!("{title}: menu")} {onkeydown}>
                <h3>{ title }</h3>
                { for facts.into_iter().map(|fact| html! { <p class="fact">{ fact }</p> }) }
                { for choices.into_iter().map(choice) }
                { button("close", "", "Close".into(), false, forward_click(on_close)) }
            </div>
        </>
    }
}
