//! The quorums view: the worst-case overlap of a write set and a read set, and a matrix for choosing W and R.

use super::{
    ViewProps,
    section::{Parts, key, section, tabs, use_stage},
    widget_control,
};
use crate::{
    components::{Dispatch, Layer, figure, focus, forward, use_choice},
    controls::first_control,
    state::Action,
};
use quorate_figures::{
    Shared,
    picture::Part,
    quorums::{VIEW, matrix, sets, text},
};
use quorate_model::{quorum::Quorum, scenario::Edit};
use std::cell::Cell;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The minimum width for showing the two pictures side by side.
const SIDE_BY_SIDE: f64 = 700.0;
/// The gap between the pictures. It must match `.pair` in `figure.css`.
const GAP: f64 = 32.0;

/// On the page, a few copies are drawn at this width, and then enlarged to fill their room.
const SETS: f64 = 300.0;

const KEY: &str = "N copies of each key, W that must confirm a write, R that must answer a read. In cells with a solid outline, every read reaches a copy that confirmed the last write. Press a cell to choose it.";

#[component]
pub(crate) fn QuorumsView(props: &ViewProps) -> Html {
    let ViewProps { state, dispatch, .. } = props;
    let ((stage, room), (page, on_page)) = (use_stage(props, true), use_choice::<usize>());
    let Ok(quorum) = state.scenario().quorum() else { return Html::default() };
    let is_page = props.widget.is_none();
    let is_pair = is_page && room.width >= SIDE_BY_SIDE;
    let (left, right) =
        if is_pair { (0.48 * room.width, 0.52 * room.width - GAP) } else { (room.width, room.width) };
    let worst = figure(
        "sets",
        &Shared::new(sets::picture(
            quorum,
            if is_page { left.min(SETS.max(64.0 * f64::from(quorum.n()) + 4.0)) } else { left }
                .min(560.0)
                .round(),
        )),
        text::sets_description(quorum),
    );
    let matrix = html! { <Matrix {quorum} width={right.min(760.0) as u32} dispatch={dispatch.clone()} /> };
    let titles =
        [html! { <span>{ "The worst case" }</span> }, html! { <span>{ text::matrix_title(quorum) }</span> }];
    let figure = html! {
        <div ref={stage} class={classes!("stage", is_pair.then_some("pair"))}>
            if is_pair {
                { for titles.into_iter().zip([worst, matrix]).map(|(title, figure)| html! { <section><h2>{ title }</h2>{ figure }</section> }) }
            } else {
                if is_page { { tabs(titles, page, &on_page) } }
                { if page == 0 { worst } else { matrix } }
            }
        </div>
    };
    let dock = widget_control(props, &props.results, |panel| first_control(&VIEW, panel)).unwrap_or_default();
    section(&VIEW, props, &props.results, Parts { figure, dock, key: key(props, &[KEY]), ..Parts::default() })
}

#[derive(Properties, PartialEq)]
struct MatrixProps {
    quorum: Quorum,
    width: u32,
    dispatch: Dispatch,
}

/// A grid of all combinations of W and R. Readers pick a cell by clicking or with the arrow keys.
#[component]
fn Matrix(MatrixProps { quorum, width, dispatch }: &MatrixProps) -> Html {
    let (quorum, root) = (*quorum, use_node_ref());
    let moves = use_memo((), |()| Cell::new(false));
    {
        // After an arrow key press, move the focus to the new cell as soon as it is rendered.
        let (root, moves) = (root.clone(), moves.clone());
        use_effect_with(quorum, move |_| {
            let chosen =
                root.cast::<Element>().and_then(|root| root.query_selector("[tabindex='0']").ok()?);
            if let (true, Some(chosen)) = (moves.replace(false), chosen) {
                focus(&chosen);
            }
        });
    }
    let drawn = use_memo((quorum, *width), |(quorum, width)| matrix::picture(*quorum, f64::from(*width)));
    let choose = dispatch.reform(|to: Quorum| Action::Edits(Edit::quorum(to).into()));
    let onclick = forward(&choose, move |event: MouseEvent| cell_of(event.target(), quorum));
    let onkeydown = forward(&choose, move |event: KeyboardEvent| {
        let to = match event.key().as_str() {
            "Enter" | " " => cell_of(event.target(), quorum),
            "ArrowDown" => Some(quorum.step(1, 0)),
            "ArrowUp" => Some(quorum.step(-1, 0)),
            "ArrowRight" => Some(quorum.step(0, 1)),
            "ArrowLeft" => Some(quorum.step(0, -1)),
            _ => return None,
        };
        event.prevent_default();
        moves.set(event.key().starts_with("Arrow"));
        to
    });
    html! {
        <div ref={root} class="figure matrix" role="group" aria-label={text::matrix_description(quorum)} {onclick} {onkeydown}><Layer layer={Shared(drawn)} /></div>
    }
}

/// The quorum for the matrix cell that contains an event's target.
fn cell_of(target: Option<web_sys::EventTarget>, quorum: Quorum) -> Option<Quorum> {
    let element = target?.dyn_into::<Element>().ok()?.closest("[data-part]").ok()??;
    match Part::parse(&element.get_attribute("data-part")?)? {
        Part::Quorum { w, r } => Quorum::new(quorum.n(), w, r).ok(),
        _ => None,
    }
}
