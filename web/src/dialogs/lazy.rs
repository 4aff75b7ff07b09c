use super::{Dialogs, load_dialogs};
use crate::{
    components::{
        form_elements::{button, forward_click},
        use_modal,
    },
    parts::{NOT_LOADED, use_loading},
};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct LazyDialogProps {
    /// Renders the dialog once its code has loaded.
    pub(crate) content: Callback<&'static Dialogs, Html>,
    pub(crate) on_close: Callback<Event>,
}

/// A dialog whose code loads on demand.
#[component]
pub(crate) fn LazyDialog(LazyDialogProps { content, on_close }: &LazyDialogProps) -> Html {
    let dialogs = use_state(|| None::<Loaded>);
    let on_load = {
        let dialogs = dialogs.setter();
        Callback::from(move |loaded| dialogs.set(Some(Loaded(loaded))))
    };
    let retry = use_loading(load_dialogs, on_load);
    match (&*dialogs, retry) {
        (Some(Loaded(dialogs)), _) => content.emit(*dialogs),
        (None, Some(retry)) => html! { <Failure {retry} on_close={on_close.clone()} /> },
        (None, None) => Html::default(),
    }
}

struct Loaded(&'static Dialogs);

#[derive(Properties, PartialEq)]
struct FailureProps {
    retry: Callback<()>,
    on_close: Callback<Event>,
}

#[component]
fn Failure(FailureProps { retry, on_close }: &FailureProps) -> Html {
    let (dialog, close) = use_modal();
    html! {
        <dialog ref={dialog} class="quorate" aria-labelledby="failure" onclose={on_close}>
            <p id="failure">{ NOT_LOADED }</p>
            <div class="row">
                { button("load", "primary", "Try again".into(), false, forward_click(retry)) }
                { button("close", "", "Close".into(), false, forward_click(&close)) }
            </div>
        </dialog>
    }
}
