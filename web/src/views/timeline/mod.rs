//! The sequence diagram of a simulated run, with its player. Below it are the guarantees, the script, and the state of all nodes
//! at the instant shown.

mod diagram;
mod keys;
mod verdicts;
mod versions;

use super::{
    Controls, Instant, ViewProps,
    details::{draw, fold},
    player::{Player, PlayerAction, use_commands, use_player_events, use_player_state, use_replays},
    script::script,
    section::{Parts, section},
    tables::table,
};
use crate::components::{Dispatch, RunMenu, RunMenuAt, form_elements::button, forward, use_width};
use diagram::{DiagramOptions, SequenceDiagram};
use quorate_core::trace::Moment;
use quorate_figures::{
    Shared,
    timeline::{
        self, Lane,
        player::{Playback, request_choices},
        text::{self, Fact},
    },
    view::{Results, View},
};
use verdicts::verdicts;
use versions::Versions;
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The minimum width per mode for showing modes side by side in a widget.
const WIDGET_MODE: u32 = 350;

/// The minimum width per mode for showing modes side by side in the playground. It depends on the number of lifelines.
fn mode_width(playback: &Playback) -> u32 {
    let lifelines = playback.trace(0).map_or(0, |trace| trace.actors.len() as u32);
    (lifelines * 32).min(WIDGET_MODE).max(700 / playback.mode_count().max(1) as u32)
}

/// The timeline of the playground, or that of widgets, which don't download what is only shown below it.
pub(crate) struct Edition {
    view: &'static View,
    /// Renders the companions and the folds of [`Parts`].
    below: fn(&Below<'_>) -> [Html; 2],
}

pub(crate) static ON_PAGE: Edition = Edition { view: &timeline::VIEW, below };
pub(crate) static IN_WIDGETS: Edition =
    Edition { view: &timeline::IN_WIDGETS, below: |_| Default::default() };

impl PartialEq for Edition {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

impl Edition {
    pub(crate) fn draw(&'static self, view: ViewProps) -> Html {
        let Some(playback) = view.results.shared::<Playback>() else { return Html::default() };
        html! { <Timeline key={self.view.id()} edition={self} {playback} {view} /> }
    }
}

#[derive(Properties, PartialEq)]
struct TimelineProps {
    edition: &'static Edition,
    playback: Shared<Playback>,
    view: ViewProps,
}

#[component]
fn Timeline(TimelineProps { edition, playback, view: props }: &TimelineProps) -> Html {
    let ViewProps { state, dispatch, widget, .. } = props;
    let Instant(at_ns) = use_context().unwrap_or(Instant(playback.until_ns()));
    let root = use_node_ref();
    let width = use_width(&root, props.first_width(1_216, false), state.scenario().text());
    let options = use_state_eq(DiagramOptions::default);
    let menu = use_state_eq(|| None::<RunMenuAt>);
    let zoom = options.zoom.unwrap_or(playback.first_zoom());
    let playing = use_player_state(playback.track(), at_ns, zoom, dispatch, &root);
    use_replays(state.replays(), &playing.on_action);
    use_commands(widget.as_ref().and_then(|widget| widget.commands.clone()), &playing.on_action);
    use_player_events(widget.as_ref().map(|widget| &widget.host), playback.track(), at_ns, &props.results);
    let onkeydown = {
        let (playback, dispatch, on_action, root) =
            (playback.clone(), dispatch.clone(), playing.on_action.clone(), root.clone());
        Callback::from(move |event: KeyboardEvent| {
            keys::keydown(&playback, at_ns, &dispatch, &on_action, &root, &event);
        })
    };
    let set_menu = {
        let menu = menu.setter();
        Callback::from(move |at: Option<RunMenuAt>| menu.set(at))
    };
    let (is_page, has_controls) = (widget.is_none(), props.has_controls());
    let is_bare = widget.as_ref().is_some_and(|widget| widget.controls == Controls::Play);
    let on_menu = if has_controls { set_menu.reform(Some) } else { Callback::noop() };
    let for_all = playback.mode_count() as u32 * if is_page { mode_width(playback) } else { WIDGET_MODE };
    let is_one = playback.mode_count() > 1 && width < for_all;
    let headline_mode = use_memo(playback.clone(), |playback| text::headline_mode(playback));
    let mode = options.mode.filter(|mode| *mode < playback.mode_count()).unwrap_or(*headline_mode);
    let has_legend = is_page && (!is_one || options.has_legend);
    let shown = DiagramOptions { mode: is_one.then_some(mode), has_legend, ..*options };
    // During playback, only update the text once per step. When paused, describe the exact instant.
    let described_ns = if playing.is_playing { playback.step_at(at_ns) } else { at_ns };
    let player = html! { <Player track={playback.track().clone()} {at_ns} playing={playing.clone()} is_brief={!is_page} /> };
    let results = Results { at_ns: described_ns, ..props.results.clone() };
    // A widget only has space for one picture, so show the example's main chart if it has one.
    let chart = widget.as_ref().and_then(|_| (edition.view.key_figure)(&results, width.into()));
    let figure = html! {
        <div class="time" ref={root} onkeydown={onkeydown.clone()}>
            if let Some(chart) = chart { { draw(chart) } } else {
                if is_one && !is_bare { { modes(playback, at_ns, mode, &options, is_page) } }
                <SequenceDiagram playback={playback.clone()} {at_ns} width={width.max(280)} height={playback.height(if is_page { 430..=1_200 } else { 240..=320 }) as u32} options={shown} is_followed={is_page && playing.is_playing} {on_menu} />
            }
            if is_page { <p class="note hint">{ text::HINT }</p> }
            if is_page { { player.clone() } }
        </div>
    };
    let menu = menu.map(|at| html! { <RunMenu playback={playback.clone()} {at_ns} {at} dispatch={dispatch.clone()} on_close={set_menu.reform(|()| None)} /> });
    let on_action = &playing.on_action;
    let below =
        Below { playback, at_ns: described_ns, width, on_action, dispatch, options: &options, zoom, is_one };
    let [companions, folds] = if is_page { (edition.below)(&below) } else { Default::default() };
    let control = (!is_page).then(|| html! { <div {onkeydown}>{ player }</div> });
    section(edition.view, props, &results, Parts { figure, companions, control, folds, menu })
}

/// The state of the diagram, for everything below it.
struct Below<'a> {
    playback: &'a Shared<Playback>,
    at_ns: u64,
    width: u32,
    on_action: &'a Callback<PlayerAction>,
    dispatch: &'a Dispatch,
    options: &'a UseStateHandle<DiagramOptions>,
    zoom: u32,
    /// True if only one of several modes fits.
    is_one: bool,
}

fn below(below: &Below<'_>) -> [Html; 2] {
    let &Below { playback, at_ns, width, on_action, dispatch, options, zoom, is_one } = below;
    [
        html! { <Evidence playback={playback.clone()} {at_ns} {width} on_action={on_action.clone()} dispatch={dispatch.clone()} /> },
        html! { <>{ nodes(playback, at_ns) }<Versions playback={playback.clone()} {at_ns} {width} />{ tools(options, zoom, is_one) }</> },
    ]
}

#[derive(Properties, PartialEq)]
struct EvidenceProps {
    playback: Shared<Playback>,
    at_ns: u64,
    width: u32,
    on_action: Callback<PlayerAction>,
    dispatch: Dispatch,
}

/// Shows the results of the consistency checks, and the run's events.
#[component]
fn Evidence(EvidenceProps { playback, at_ns, width, on_action, dispatch }: &EvidenceProps) -> Html {
    let verdicts =
        use_memo((playback.clone(), *width), |(playback, width)| verdicts(playback, on_action, *width));
    html! { <>{ (*verdicts).clone() }{ script(playback.run().scenario(), *at_ns, request_choices(playback, *at_ns), dispatch) }</> }
}

/// The state of all nodes at an instant, with one table per mode.
fn nodes(playback: &Playback, at_ns: u64) -> Html {
    let nodes = |mode: usize| {
        let trace = playback.trace(mode)?;
        let nodes = text::nodes(trace, &Moment::new(trace, at_ns));
        Some(table(playback.title(mode).0, &nodes, nodes.rows.len()))
    };
    let tables =
        html! { <div class="side-by-side">{ for (0..playback.mode_count()).filter_map(nodes) }</div> };
    fold("nodes-at", &text::nodes_at(at_ns), "", tables)
}

/// Radio buttons for choosing a mode when only one fits. In the playground, each button also lists its mode's key facts.
fn modes(
    playback: &Playback,
    at_ns: u64,
    shown: usize,
    options: &UseStateHandle<DiagramOptions>,
    has_facts: bool,
) -> Html {
    let lanes = playback.lanes();
    let radio = |(mode, lane): (usize, &Lane<'_>)| {
        let facts = text::facts(lane, at_ns);
        let fact = |fact: Fact| html! { <span class={fact.is_bad.then_some("bad")}>{ if fact.what.is_empty() { fact.number } else { format!("{} {}", fact.number, fact.what) } }</span> };
        let onchange = {
            let options = options.clone();
            Callback::from(move |_: Event| options.set(DiagramOptions { mode: Some(mode), ..*options }))
        };
        html! {
            <label class="mode"><input type="radio" name="mode" value={mode.to_string()} checked={mode == shown} {onchange} /><strong>{ &lane.title }</strong>{ for facts.into_iter().filter(|_| has_facts).map(fact) }</label>
        }
    };
    html! { <div class="modes" role="radiogroup" aria-label="Mode">{ for lanes.iter().enumerate().map(radio) }</div> }
}

/// Controls for the sequence diagram's options. A narrow diagram hides its legend until the reader asks for it.
fn tools(options: &UseStateHandle<DiagramOptions>, now: u32, is_narrow: bool) -> Html {
    let check = |name: &'static str, label: &'static str, is_on: bool, set: fn(&mut DiagramOptions, bool)| {
        let options = options.clone();
        let onchange = forward(
            &Callback::from(move |is_on: bool| {
                let mut next = *options;
                set(&mut next, is_on);
                options.set(next);
            }),
            |event: Event| Some(event.target()?.dyn_into::<HtmlInputElement>().ok()?.checked()),
        );
        html! { <label class="radio"><input type="checkbox" {name} checked={is_on} {onchange} />{ label }</label> }
    };
    let zoom = |name: &'static str, label: &str, to: u32, is_off: bool| {
        let options = options.clone();
        let onclick =
            Callback::from(move |_: MouseEvent| options.set(DiagramOptions { zoom: Some(to), ..*options }));
        button(name, "", label.into(), is_off, onclick)
    };
    let content = html! {
        <div class="row">
            if is_narrow { { check("legend", "What the marks mean", options.has_legend, |options, is_on| options.has_legend = is_on) } }
            { check("even", "Even steps, not true time", options.is_flat, |options, is_on| options.is_flat = is_on) }
            { check("upkeep", "Heartbeats", options.has_upkeep, |options, is_on| options.has_upkeep = is_on) }
            { zoom("zoom-in", "Zoom in", now + 1, now >= 16) }
            { zoom("zoom-out", "Zoom out", now.saturating_sub(1), now == 0) }
        </div>
    };
    fold("options", "Picture", "zoom, heartbeats", content)
}
