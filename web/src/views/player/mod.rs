//! The playback controls shown under any figure that changes over time.

mod commands;
mod events;
pub(super) mod keys;
mod state;

pub(crate) use commands::{Command, Commands, use_commands};
pub(crate) use events::use_player_events;
pub(crate) use state::{PlayerAction, PlayerState, use_player_state, use_replays};

use crate::components::{
    Layer, SharedElement, focus,
    form_elements::{Select, icon},
    forward, use_width,
};
use quorate_core::scenario::TextSize;
use quorate_figures::{
    Shared,
    picture::{self, px, view_box},
    player::{SPEEDS, Speed, Track, snap_ns},
    timeline::text,
};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

const RESET: &str = "M5 4v12M15.5 4.5L8 10l7.5 5.5z";
const BACK: &str = "M12.5 4.5L7 10l5.5 5.5";
const FORWARD: &str = "M7.5 4.5L13 10l-5.5 5.5";
const PLAY: &str = "M6 4.5L13.5 10L6 15.5z";
const PAUSE: &str = "M6 5h1.5v10H6zM12.5 5H14v10h-1.5z";

#[derive(Properties, PartialEq)]
pub(super) struct PlayerProps {
    pub(super) track: Shared<Track>,
    pub(super) at_ns: u64,
    pub(super) playing: PlayerState,
    /// If true, only the slider and play button are shown. The shortcuts for the other controls still work.
    #[prop_or_default]
    pub(super) is_brief: bool,
}

/// The player's controls: buttons, a time slider that marks notable moments, and a speed selector.
#[component]
pub(super) fn Player(PlayerProps { track, at_ns, playing, is_brief }: &PlayerProps) -> Html {
    let slider = use_node_ref();
    let width = use_width(&slider, 600, TextSize::Normal);
    let marks = use_memo((track.clone(), width), |(track, width)| {
        let (drawn, size) = picture::marks(track, f64::from(*width));
        (Shared::new(drawn) as SharedElement, size)
    });
    let until_ns = track.until_ns();
    let oninput = {
        let on_action = playing.on_action.clone();
        forward(&on_action, move |event: InputEvent| {
            let input: HtmlInputElement = event.target()?.dyn_into().ok()?;
            Some(PlayerAction::Seek(snap_ns(input.value_as_number() as u64, until_ns)))
        })
    };
    let on_mark = {
        let (on_action, slider, track) = (playing.on_action.clone(), slider.clone(), track.clone());
        forward(&on_action, move |event: MouseEvent| {
            let bounds = slider.cast::<Element>()?.get_bounding_client_rect();
            let x = f64::from(event.client_x()) - bounds.left();
            picture::mark_at(&track, bounds.width(), x).map(PlayerAction::Seek)
        })
    };
    let (drawn, size) = &*marks;
    let (marks_width, marks_height) = *size;
    let text = track.label_at(*at_ns);
    html! {
        <div class={classes!("player", is_brief.then_some("brief"))} role="group" aria-label="Player">
            if *is_brief { { play(playing, "0", playing.on_action.reform(|_: MouseEvent| PlayerAction::Toggle)) } } else { <Toolbar playing={playing.clone()} /> }
            <div class="track" ref={slider.clone()}>
                <input type="range" name="instant" min="0" max={until_ns.to_string()} step="any" value={at_ns.to_string()} aria-label="Time" aria-valuetext={text} {oninput} />
                if !is_brief {
                    <svg class="marks" viewBox={view_box(*size)} width={px(marks_width)} height={px(marks_height)} aria-hidden="true" font-family={picture::FONT} onclick={on_mark}><Layer layer={drawn.clone()} /></svg>
                }
            </div>
            if !is_brief {
                <output class="instant" for="instant">{ track.position(*at_ns) }</output>
                { speed(playing) }
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct ToolbarProps {
    playing: PlayerState,
}

/// Four buttons with a single tab stop, as usual for a toolbar. Arrow keys move between them.
#[component]
fn Toolbar(ToolbarProps { playing }: &ToolbarProps) -> Html {
    let root = use_node_ref();
    let stop = use_state_eq(|| 2_usize);
    let onkeydown = {
        let (root, stop) = (root.clone(), stop.clone());
        Callback::from(move |event: KeyboardEvent| {
            let to = match event.key().as_str() {
                "ArrowRight" => (*stop + 1) % 4,
                "ArrowLeft" => (*stop + 3) % 4,
                "Home" => 0,
                "End" => 3,
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            stop.set(to);
            let buttons = root.cast::<Element>().and_then(|root| root.query_selector_all("button").ok());
            let button = buttons.and_then(|buttons| buttons.get(to as u32)?.dyn_into::<Element>().ok());
            if let Some(button) = button {
                focus(&button);
            }
        })
    };
    let does = |action: PlayerAction, place: usize| {
        let stop = stop.setter();
        playing.on_action.reform(move |_: MouseEvent| {
            stop.set(place);
            action
        })
    };
    let tab = |place: usize| if *stop == place { "0" } else { "-1" };
    html! {
        <div class="toolbar" role="toolbar" aria-label="Play" ref={root} {onkeydown}>
            <button type="button" name="first" class="icon" aria-label="To the start" title="To the start (r)" tabindex={tab(0)} onclick={does(PlayerAction::Reset, 0)}>{ icon(RESET, "none") }</button>
            <button type="button" name="step-back" class="icon" aria-label="Previous step" title="Previous step (,)" tabindex={tab(1)} onclick={does(PlayerAction::Step(false), 1)}>{ icon(BACK, "none") }</button>
            { play(playing, tab(2), does(PlayerAction::Toggle, 2)) }
            <button type="button" name="step" class="icon" aria-label="Next step" title="Next step (.)" tabindex={tab(3)} onclick={does(PlayerAction::Step(true), 3)}>{ icon(FORWARD, "none") }</button>
        </div>
    }
}

/// The play/pause button.
fn play(playing: &PlayerState, tabindex: &'static str, onclick: Callback<MouseEvent>) -> Html {
    let (word, drawn) = if playing.is_playing { ("Pause", PAUSE) } else { ("Play", PLAY) };
    html! { <button type="button" name="play" class="primary" {tabindex} {onclick}>{ icon(drawn, "currentColor") }<span>{ word }</span></button> }
}

fn speed(playing: &PlayerState) -> Html {
    let onchange = forward(&playing.set_speed, |event: Event| {
        event.target()?.dyn_into::<HtmlSelectElement>().ok()?.value().parse::<usize>().ok()
    });
    let option = |(place, (_, text)): (usize, &Speed)| html! { <option value={place.to_string()} selected={place == playing.speed}>{ *text }</option> };
    html! {
        <label class="speed" title={text::PACE}><span>{ "Speed" }</span>
            <Select name="speed" label="Speed" chosen={playing.speed.to_string()} {onchange}>{ for SPEEDS.iter().enumerate().map(option) }</Select>
        </label>
    }
}
