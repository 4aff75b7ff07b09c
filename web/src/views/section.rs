//! Puts a view's figure into the frame of the playground, or into a widget.

use super::{
    Controls, ViewProps,
    story::{Words, caption},
    surface::{Handlers, Surface},
};
use crate::components::use_room;
use quorate_figures::{
    picture::Room,
    view::{Results, View},
};
use yew::prelude::*;

/// A view's figure and its other interactive parts.
#[derive(Default)]
pub(super) struct Parts {
    /// An element with the class `stage`.
    pub(super) figure: Html,
    pub(super) handlers: Handlers,
    /// The controls below the figure: the player, and in a widget the single control.
    pub(super) dock: Html,
    /// A chart below the headline, if the view has no key figure.
    pub(super) rail: Html,
    /// The rows of a story that is on the stage. They take the place of the suggestions and the chart.
    pub(super) rows: Option<Html>,
    /// The view's additions to the open tab of the drawer.
    pub(super) drawer: Html,
    /// The instant that screen readers hear about, if it isn't that of the results.
    pub(super) announced_ns: Option<u64>,
    /// The instant that the picture shows, if it isn't that of the results.
    pub(super) shown_ns: Option<u64>,
    /// True while an example plays for the first time, and hasn't reached its answer.
    pub(super) is_question: bool,
}

/// Renders a view's figure with its text and controls. Widgets omit most of these to save space.
pub(super) fn section(view: &'static View, props: &ViewProps, results: &Results, parts: Parts) -> Html {
    if let Some(extras) = props.extras {
        return (extras.section)(view, props, results, parts);
    }
    let Parts { figure, handlers, dock, announced_ns, shown_ns, .. } = parts;
    let controls = props.widget.as_ref().map_or(Controls::None, |widget| widget.controls);
    let own = props.widget.as_ref().and_then(|widget| widget.headline.clone());
    let caption = caption(props.state.scenario(), shown_ns.unwrap_or(results.at_ns));
    let words = html! { <Words {view} {own} state={props.state.clone()} results={results.clone()} level={props.level} {announced_ns} {shown_ns} /> };
    html! {
        <Surface class={classes(view)} {handlers} state={props.state.clone()} dispatch={props.dispatch.clone()}>
            <div class="body">
                { figure }
                if controls != Controls::Play { <div class="words">{ words }</div> } else if let Some(caption) = caption { <div class="words">{ caption }</div> }
            </div>
            <div class="foot">if controls.has_dock() { { dock } }</div>
        </Surface>
    }
}

pub(super) fn classes(view: &View) -> Classes {
    classes!("view", format!("{}-view", view.id()))
}

/// The room for a view's picture, and the element that has it. For a projector the room is smaller, so that the picture is enlarged.
#[hook]
pub(super) fn use_stage(props: &ViewProps, has_text_column: bool) -> (NodeRef, Room) {
    let stage = use_node_ref();
    let room = use_room(&stage, || props.first_room(has_text_column));
    (stage, if props.is_large() && room.width > 600.0 { room.enlarged(1.25) } else { room })
}

/// A picture is never shrunk to fit. If it is too tall for its room, it scrolls.
pub(super) fn unscaled(picture: Html, height: f64, room: Room) -> Html {
    let is_tall = room.height.is_some_and(|room| height > room + 1.0);
    html! { <div class={classes!("rows", is_tall.then_some("tall"))} tabindex={is_tall.then_some("0")}>{ picture }</div> }
}

/// Buttons that choose one of several pictures, if there is room for only one.
pub(super) fn tabs(
    labels: impl IntoIterator<Item = Html>,
    chosen: usize,
    on_choose: &Callback<usize>,
) -> Html {
    let tab = |(at, label): (usize, Html)| {
        html! { <button type="button" name="page" aria-pressed={(at == chosen).to_string()} onclick={on_choose.reform(move |_| at)}>{ label }</button> }
    };
    let tabs: Vec<Html> = labels.into_iter().enumerate().map(tab).collect();
    html! { if tabs.len() > 1 { <div class="pages" role="group" aria-label="Parts of the picture">{ for tabs }</div> } }
}
