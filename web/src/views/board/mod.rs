//! Shows any view whose figure is a [`Board`](quorate_figures::board::Board): the picture, a menu on each mark, and the player.

mod drag;
mod menu;

use super::{
    Instant, ViewProps,
    player::{Player, PlayerAction, keys, use_commands, use_player_events, use_player_state, use_replays},
    script::script,
    section::{Parts, section},
    widget_control,
};
use crate::{
    components::{Layer, forward, use_width},
    controls::first_control,
    state::Action,
};
use drag::use_drag;
use menu::TargetMenu;
use quorate_figures::{
    Shared,
    board::{BoardView, Target},
    picture::Part,
    view::Results,
};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

pub(crate) fn draw(board: &'static BoardView, view: ViewProps) -> Html {
    html! { <Figure key={board.view.id()} {board} {view} /> }
}

#[derive(Properties)]
struct FigureProps {
    board: &'static BoardView,
    view: ViewProps,
}

impl PartialEq for FigureProps {
    fn eq(&self, other: &Self) -> bool {
        self.board.view == other.board.view && self.view == other.view
    }
}

#[component]
fn Figure(FigureProps { board: BoardView { view, draw, track, hint }, view: props }: &FigureProps) -> Html {
    let ViewProps { state, dispatch, widget, .. } = props;
    let (is_page, root) = (widget.is_none(), use_node_ref());
    let width = use_width(&root, props.first_width(1_216, false), state.scenario().text()).max(260);
    let track = Shared(use_memo(props.results.clone(), track));
    let Instant(at_ns) = use_context().unwrap_or(Instant(track.until_ns()));
    let playing = use_player_state(&track, at_ns, 0, dispatch, &root);
    use_replays(state.replays(), &playing.on_action);
    use_commands(widget.as_ref().and_then(|widget| widget.commands.clone()), &playing.on_action);
    use_player_events(widget.as_ref().map(|widget| &widget.host), &track, at_ns, &props.results);
    let board = Shared(use_memo((Results { at_ns, ..props.results.clone() }, width), |(results, width)| {
        draw(results, f64::from(*width), !is_page)
    }));
    let (menu, pointed) =
        (use_state_eq(|| None::<(Shared<Target>, (f64, f64))>), use_state_eq(|| None::<usize>));
    let picture =
        use_memo((board.clone(), *pointed, props.has_controls()), |(board, pointed, has_controls)| {
            let picture = board.picture(view.title).with("class", "picture").child(board.outlines(*pointed));
            picture.children(has_controls.then(|| board.buttons()))
        });
    let press = {
        let (board, menu, dispatch) = (board.clone(), menu.setter(), dispatch.clone());
        Callback::from(move |(at, point): (usize, (f64, f64))| match board.targets.get(at) {
            Some((_, Target { is_chosen: Some(_), choices, .. })) => {
                dispatch.emit(Action::Edits(choices[0].edits.clone().into()));
            }
            target => menu.set(target.map(|(_, target)| (Shared::new(target.clone()), point))),
        })
    };
    let onclick = forward(&press, |event: MouseEvent| {
        Some((target_of(&event)?, (event.client_x().into(), event.client_y().into())))
    });
    let onkeydown = {
        let on_action = playing.on_action.clone();
        Callback::from(move |event: KeyboardEvent| keydown(&event, &press, &on_action))
    };
    let drag = use_drag(&board, dispatch, &playing.on_action);
    let note = pointed
        .and_then(|at| board.targets.get(at))
        .map_or_else(|| (*hint).into(), |(_, target)| target.label());
    let point = Callback::from(move |at| pointed.set(at));
    let player = html! { <Player {track} {at_ns} {playing} is_brief={!is_page} /> };
    let figure = html! {
        <div class="time" ref={root} onkeydown={&onkeydown}>
            if is_page { <p class="note pointed">{ note }</p> }
            <div class="figure board" role="group" aria-label={board.description.clone()} {onclick}
                onpointerdown={drag.start} onpointermove={drag.follow} onpointerup={&drag.finish} onpointercancel={drag.finish}
                onmouseover={point.reform(|event: MouseEvent| target_of(&event))} onmouseleave={point.reform(|_| None)} onfocusin={point.reform(|event: FocusEvent| target_of(&event))}>
                <Layer layer={Shared(picture)} />
            </div>
            if is_page { { player.clone() } }
        </div>
    };
    let setting = widget_control(props, &props.results, |panel| first_control(view, panel));
    let control =
        (!is_page).then(|| html! { <div class="board-controls" {onkeydown}>{ for setting }{ player }</div> });
    let has_script = is_page && !state.scenario().experiment().script().is_empty();
    let companions = html! { if has_script { { script(state.scenario(), at_ns, Vec::new(), dispatch) } } };
    let menu = (*menu).clone().map(|(target, point)| html! { <TargetMenu {target} {point} dispatch={dispatch.clone()} on_close={move |()| menu.set(None)} /> });
    section(view, props, &props.results, Parts { figure, companions, control, menu, ..Parts::default() })
}

fn target_of(event: &Event) -> Option<usize> {
    Part::parse_target(&event.target()?.dyn_into::<Element>().ok()?.get_attribute("data-part")?)
}

/// The keyboard handler. When a mark has the focus, arrow keys move to another mark and Enter activates it. All other keys go to
/// the player.
fn keydown(event: &KeyboardEvent, press: &Callback<(usize, (f64, f64))>, on_action: &Callback<PlayerAction>) {
    let Some(element) = event.target_dyn_into::<Element>() else { return };
    // In a widget, a setting's slider sits next to the player and needs the arrow keys for itself.
    let is_setting = element.tag_name() == "INPUT" && matches!(element.closest(".player"), Ok(None));
    if is_setting || event.ctrl_key() || event.meta_key() || event.alt_key() || keys::takes_keys(&element) {
        return;
    }
    match (event.key().as_str(), target_of(event)) {
        ("Enter" | " ", Some(at)) => {
            let bounds = element.get_bounding_client_rect();
            press.emit((at, (bounds.left(), bounds.top() + bounds.height().min(48.0))));
        }
        (key, Some(_)) if key.starts_with("Arrow") => {
            _ = keys::walk(Some(&element), matches!(key, "ArrowRight" | "ArrowDown"));
        }
        (" ", None) if element.tag_name() == "BUTTON" => return,
        (key, _) => match keys::action(key, &element) {
            Some(action) => on_action.emit(action),
            None => return,
        },
    }
    event.prevent_default();
    event.stop_propagation();
}
