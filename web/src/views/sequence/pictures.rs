//! Chooses the picture of a replicated run: the stage, the story, or the timing diagram. They load when they are first shown.

use super::{DrawPicture, Edition, SequenceProps, draw_diagrams, live};
use crate::{
    components::{Dispatch, focus},
    parts::{NotLoaded, part, use_loading},
    state::{Action, choosing},
    views::{
        ViewProps, placeholder,
        section::{Parts, section},
    },
};
use quorate_figures::{
    Shared,
    stage::{CAMERA, Camera},
    view::Results,
};
use quorate_model::{scenario::DiagramKind, util::Named};
use std::cell::Cell;
use web_sys::Element;
use yew::prelude::*;

pub(crate) const DIAGRAMS: [(DiagramKind, &str); 3] =
    [(DiagramKind::Stage, "Live"), (DiagramKind::Story, "Story"), (DiagramKind::Scale, "Timing")];

pub(crate) struct StagePart {
    draw: DrawPicture,
    pub(crate) camera: &'static Camera,
}

part!(stage: StagePart = StagePart { draw: live::draw, camera: &CAMERA });
part!(diagrams: DrawPicture = draw_diagrams);

thread_local! {
    static LOADED: Cell<Option<&'static StagePart>> = const { Cell::new(None) };
    static LOADED_DIAGRAMS: Cell<Option<DrawPicture>> = const { Cell::new(None) };
}

/// The view must have loaded, as for the stage.
pub(crate) async fn load_diagrams() -> Result<(), NotLoaded> {
    LOADED_DIAGRAMS.set(Some(*diagrams().await?));
    Ok(())
}

pub(super) fn loaded_diagrams() -> Option<DrawPicture> {
    LOADED_DIAGRAMS.get()
}

/// The view must have loaded, because the stage's file leaves out the code that they share.
pub(crate) async fn load_stage() -> Result<(), NotLoaded> {
    LOADED.set(Some(stage().await?));
    Ok(())
}

pub(crate) fn loaded_stage() -> Option<&'static StagePart> {
    LOADED.get()
}

#[derive(Properties, PartialEq)]
pub(super) struct PicturesProps {
    pub(super) edition: &'static Edition,
    pub(super) view: ViewProps,
}

#[component]
pub(super) fn Pictures(PicturesProps { edition, view }: &PicturesProps) -> Html {
    let (update, wants_focus) = (use_force_update(), Shared(use_memo((), |()| Cell::new(false))));
    let (shown, usual) = (view.diagram(), view.usual_diagram());
    // A widget only offers the stage if its author has asked for it.
    let was_on_stage = use_memo((), |()| Cell::new(false));
    was_on_stage.set(was_on_stage.get() || shown == DiagramKind::Stage);
    let has_stage = was_on_stage.get();
    let is_stage = shown == DiagramKind::Stage;
    let draw = if is_stage { loaded_stage().map(|stage| stage.draw) } else { (edition.diagrams)() };
    let is_waiting = draw.is_none();
    let choice = html! { if view.has_controls() && view.widget.is_some() { <Choice {shown} {usual} {has_stage} {is_waiting} {wants_focus} has_all_messages={view.sight().has_all_messages} on_all_messages={view.look(|sight, is_on| sight.has_all_messages = is_on)} dispatch={view.dispatch.clone()} /> } };
    let props = SequenceProps { edition, view: view.clone(), choice };
    match draw {
        Some(draw) => draw(props),
        None => waiting(props, is_stage, update),
    }
}

/// Shows the view without its picture, and updates it once that has loaded.
pub(super) fn waiting(props: SequenceProps, is_stage: bool, update: UseForceUpdateHandle) -> Html {
    let SequenceProps { edition, view, choice } = props;
    let results = Results { at_ns: view.state.scenario().experiment().until_ns(), ..view.results.clone() };
    let on_load = Callback::from(move |()| update.force_update());
    // The key starts another download if the reader turns to the other picture meanwhile.
    let figure = html! { <Waiting key={u8::from(is_stage)} {is_stage} {on_load} /> };
    section(edition.sequence.view, &view, &results, Parts { figure, dock: choice, ..Parts::default() })
}

#[derive(Properties, PartialEq)]
struct WaitingProps {
    is_stage: bool,
    on_load: Callback<()>,
}

#[component]
fn Waiting(WaitingProps { is_stage, on_load }: &WaitingProps) -> Html {
    let is_stage = *is_stage;
    let load = move || async move { if is_stage { load_stage().await } else { load_diagrams().await } };
    placeholder(classes!("stage", "awaited"), use_loading(load, on_load.clone()))
}

#[derive(Properties, PartialEq)]
struct ChoiceProps {
    shown: DiagramKind,
    usual: DiagramKind,
    has_stage: bool,
    is_waiting: bool,
    has_all_messages: bool,
    on_all_messages: Callback<bool>,
    /// Another picture draws the buttons again, and they take the focus back.
    wants_focus: Shared<Cell<bool>>,
    dispatch: Dispatch,
}

#[component]
fn Choice(
    ChoiceProps {
        shown,
        usual,
        has_stage,
        is_waiting,
        has_all_messages,
        on_all_messages,
        wants_focus,
        dispatch,
    }: &ChoiceProps,
) -> Html {
    let root = use_node_ref();
    {
        let (root, wants_focus, is_waiting) = (root.clone(), wants_focus.clone(), *is_waiting);
        use_effect_with(*shown, move |_| {
            if wants_focus.replace(is_waiting && wants_focus.get()) {
                root.cast::<Element>()
                    .and_then(|root| root.query_selector("[aria-pressed=true]").ok()?)
                    .iter()
                    .for_each(focus);
            }
        });
    }
    let button = |(kind, label): (DiagramKind, &'static str)| {
        let (edit, wants_focus, is_other) = (choosing(kind, *usual), wants_focus.clone(), kind != *shown);
        let onclick = dispatch.reform(move |_| {
            wants_focus.set(is_other);
            Action::Edit(edit.clone())
        });
        html! { <button type="button" name={kind.id()} aria-pressed={(kind == *shown).to_string()} {onclick}>{ label }</button> }
    };
    let is_wanted = !has_all_messages;
    let on_all = on_all_messages.reform(move |_| is_wanted);
    html! {
        <div class="picture-choice" role="group" aria-label="Picture" ref={root}>
            { for DIAGRAMS.into_iter().skip(usize::from(!has_stage)).map(button) }
            if *shown == DiagramKind::Scale {
                <button type="button" name="upkeep" aria-label="All messages" aria-pressed={has_all_messages.to_string()} onclick={on_all}>{ "All" }</button>
            }
        </div>
    }
}
