//! The quorums view: the worst-case overlap of a write set and a read set, and a matrix for choosing W and R.

use super::{
    ViewProps,
    section::{Parts, section},
    widget_control,
};
use crate::{
    components::{Dispatch, Layer, figure, focus, forward, use_width},
    controls::first_control,
    state::Action,
};
use quorate_core::{quorum::Quorum, scenario::Edit};
use quorate_figures::{
    Shared,
    picture::Part,
    quorums::{VIEW, matrix, sets, text},
};
use std::cell::Cell;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The minimum width for showing the two pictures side by side.
const SIDE_BY_SIDE: u32 = 900;
/// The width of the left picture in the side-by-side layout, and the gap between the pictures.
const LEFT: u32 = 400;
const GAP: u32 = 40;

#[component]
pub(crate) fn QuorumsView(props: &ViewProps) -> Html {
    let ViewProps { state, dispatch, .. } = props;
    let root = use_node_ref();
    let width = use_width(&root, props.first_width(1_216, true), state.scenario().text());
    let Ok(quorum) = state.scenario().quorum() else { return Html::default() };
    let is_page = props.widget.is_none();
    let is_side_by_side = is_page && width >= SIDE_BY_SIDE;
    let (left, right) = if is_side_by_side { (LEFT, width - LEFT - GAP) } else { (width, width) };
    let worst = Shared::new(sets::picture(quorum, f64::from(left.min(560))));
    let figure = html! {
        <div ref={root} class={classes!("pair", is_side_by_side.then_some("two-columns"))}>
            <section class="sets"><h2>{ "The worst case" }</h2>{ figure("sets", &worst, text::sets_description(quorum)) }</section>
            if is_page { <section class="matrix"><h2>{ text::matrix_title(quorum) }</h2><Matrix {quorum} width={right.min(760)} dispatch={dispatch.clone()} /><p class="note">{ "Click a cell to choose it." }</p></section> }
        </div>
    };
    let control = widget_control(props, &props.results, |panel| first_control(&VIEW, panel));
    section(&VIEW, props, &props.results, Parts { figure, control, ..Parts::default() })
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
        <div ref={root} class="figure" role="group" aria-label={text::matrix_description(quorum)} {onclick} {onkeydown}><Layer layer={Shared(drawn)} /></div>
    }
}

/// The quorum for the matrix cell that contains an event's target.
fn cell_of(target: Option<web_sys::EventTarget>, quorum: Quorum) -> Option<Quorum> {
    let element = target?.dyn_into::<Element>().ok()?.closest("[data-part]").ok()??;
    match Part::parse_matrix(&element.get_attribute("data-part")?)? {
        Part::Quorum { w, r } => Quorum::new(quorum.n(), w, r).ok(),
        _ => None,
    }
}
