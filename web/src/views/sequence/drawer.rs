//! The drawer's contents for the sequence views.

use super::diagram::{Scene, Sight};
use crate::{
    components::{
        Layer,
        form_elements::{button, check},
    },
    page::Tab,
    views::{
        ViewProps,
        board::Aside,
        player::{PlayerState, speed},
        script::Script,
        section,
    },
};
use quorate_figures::{
    Shared,
    timeline::{SequenceView, legend},
    view::Results,
};
use yew::prelude::*;

/// A sequence view whose drawer is open.
pub(in crate::views) struct Opened<'a> {
    pub(in crate::views) tab: Tab,
    pub(super) sequence: &'static SequenceView,
    pub(in crate::views) props: &'a ViewProps,
    /// The instant to describe.
    pub(in crate::views) at_ns: u64,
    pub(in crate::views) playing: &'a PlayerState,
    /// `None` while the run is told as a story, or is on the stage.
    pub(super) scene: Option<&'a Scene>,
    /// The setup whose events have menus in the list.
    pub(super) lane: Option<u8>,
    pub(super) is_live: bool,
    pub(super) sight: Sight,
    pub(super) set_sight: &'a Callback<Sight>,
}

const ADDING: &str = "Under “Edit”, the buttons with a “+” add an event at the time shown, or at the end, after the last request has ended. “Add” also offers another key, a new client and a node that joins.";

const EDITING: [&str; 5] = [
    "A card holds the last values of its node: dashed until they are saved, then solid. A client’s card holds the writes that got an “ok”.",
    "You can drag everything with a blue outline: events in time or to another node, and arrowheads to change a link’s latency. Press it for a menu with the same edits.",
    "Drag a card away to cut it off, or onto another card to put both on one side. Press a wire to cut only that link, and a lifeline to add an event at that time.",
    ADDING,
    "The triangle on the axis points at what the headline is about. A grey band is time that is folded away: press it to open it.",
];

const STAGE: [&str; 7] = [
    "A disc is a node, filled with the value that a read would find there. A dashed chip or a pale disc is a value that it has received, but not applied. A value that is struck through has lost.",
    "A crown marks the leader. A hollow crown marks a leader that has been replaced, and doesn’t know it.",
    "A ring is a timer. A leader’s ring is its lease. Any other ring drains while its owner hears nothing, and turns red before it runs out.",
    "A count above a node says how many answers it has, and how many it needs.",
    "Messages travel with a label. Small dots are heartbeats and repeats. A cross is where a message gets lost.",
    "Press a node to crash or restart it, a link to cut or heal it, and a client to write or read. Undo takes a press back.",
    "For more, open a node’s menu with a right click, a long press or the key M. It lets a follower lag, too. Hold a frame of the strip to move or remove its event.",
];

const STORY: [&str; 6] = [
    "Each row is one step. The tinted row has the fact of the headline, and a number marks a cause.",
    "A band shows the value that a node has. It is striped while the node is down. Nodes that play the same part share a column.",
    "An arrow is a message, and a cross is where one gets lost. It slants only if something else happens while it travels.",
    "Drag a row with a blue handle between two others, or move it with the arrow keys. Press a lifeline to add an event at that place.",
    ADDING,
    "Press a request to follow it, and again for its menu. Press any other row to see its messages to scale.",
];

pub(in crate::views) fn contents(opened: &Opened<'_>) -> (Html, Html) {
    (sections(opened), key(opened))
}

fn key(&Opened { tab, sequence, props, scene, is_live, .. }: &Opened<'_>) -> Html {
    let Some(scene) = scene.filter(|_| tab == Tab::Why) else {
        return section::key(props, if is_live { &STAGE } else { &STORY });
    };
    html! {
        <>
            <Layer layer={Shared::new(legend::list(&scene.lanes(), &scene.layout))} />
            { section::key(props, &[sequence.key, &EDITING].concat()) }
        </>
    }
}

fn sections(opened: &Opened<'_>) -> Html {
    let &Opened { tab, sequence, props, at_ns, lane, .. } = opened;
    match tab {
        Tab::Settings => settings(opened),
        Tab::Text => Html::default(),
        Tab::Why => {
            let results = Results { at_ns, ..props.results.clone() };
            let draw = Callback::from(move |width| (sequence.aside)(&results, width));
            html! { <Aside {draw} state={props.state.clone()} dispatch={props.dispatch.clone()} /> }
        }
        Tab::Events => {
            html! { <Script {lane} state={props.state.clone()} dispatch={props.dispatch.clone()} /> }
        }
    }
}

fn settings(&Opened { at_ns, playing, scene, sight, set_sight, .. }: &Opened<'_>) -> Html {
    let Some(scene) = scene else {
        return html! { <fieldset><legend>{ "Picture" }</legend>{ speed(playing) }</fieldset> };
    };
    let axis = &scene.layout.axis;
    let (length_ns, middle_ns) = (axis.to_ns - axis.from_ns, at_ns.clamp(axis.from_ns, axis.to_ns));
    let from_ns = middle_ns.saturating_sub(length_ns / 4).clamp(axis.from_ns, axis.to_ns - length_ns / 2);
    let zoom = |name, label: &str, is_off, window| {
        button(name, "", label.into(), is_off, set_sight.reform(move |_| Sight { window, ..sight }))
    };
    html! {
        <fieldset>
            <legend>{ "Picture" }</legend>
            { speed(playing) }
            { check("even", "Even steps, not true time", sight.is_flat, &set_sight.reform(move |is_flat| Sight { is_flat, ..sight })) }
            { check("upkeep", "Heartbeats and the monitor", sight.has_upkeep, &set_sight.reform(move |has_upkeep| Sight { has_upkeep, ..sight })) }
            <div class="row">
                { zoom("zoom-in", "Zoom in at the clock", length_ns < 1_000, Some((from_ns, from_ns + length_ns / 2))) }
                { zoom("zoom-out", "Whole run", sight.window.is_none(), None) }
            </div>
        </fieldset>
    }
}
