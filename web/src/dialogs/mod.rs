//! The dialogs. Their code is loaded the first time any of them is opened.

mod examples;
mod keys;
mod lazy;
mod share;

pub(crate) use examples::examples_button;
pub(crate) use keys::{KeysDialogProps, KeysProps};
pub(crate) use lazy::LazyDialog;
pub(crate) use share::share_button;

use crate::parts::{NotLoaded, part};
use std::rc::Rc;
use yew::{html::BaseComponent, prelude::*, virtual_dom::VComp};

pub(crate) struct Dialogs {
    examples: fn(examples::ExamplesProps) -> Html,
    share: fn(share::ShareProps) -> Html,
    pub(crate) keys: fn(KeysDialogProps) -> Html,
}

part!(dialogs: Dialogs = Dialogs {
    examples: draw::<examples::Examples>,
    share: draw::<share::Share>,
    keys: draw::<keys::KeysDialog>,
});

pub(crate) async fn load_dialogs() -> Result<&'static Dialogs, NotLoaded> {
    dialogs().await
}

fn draw<C: BaseComponent>(props: C::Properties) -> Html {
    VComp::new::<C>(Rc::new(props), None).into()
}
