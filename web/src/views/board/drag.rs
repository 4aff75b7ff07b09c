//! Lets readers drag a handle along a board's time axis.

use super::target_of;
use crate::{components::Dispatch, state::Action, views::player::PlayerAction};
use quorate_core::scenario::Edit;
use quorate_figures::{
    Shared,
    board::{Board, Handle},
};
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

/// The distance in pixels that the pointer must move before a press becomes a drag.
const SLACK: i32 = 3;

/// Event handlers for the picture's container element.
pub(super) struct Drag {
    pub(super) start: Callback<PointerEvent>,
    pub(super) follow: Callback<PointerEvent>,
    pub(super) finish: Callback<PointerEvent>,
}

#[hook]
pub(super) fn use_drag(board: &Shared<Board>, dispatch: &Dispatch, player: &Callback<PlayerAction>) -> Drag {
    // The handle being dragged, and the pointer's starting position along the drag axis.
    let held = use_mut_ref(|| None::<(Handle, i32)>);
    let start = {
        let (held, board) = (held.clone(), board.clone());
        move |event: PointerEvent| {
            let handle = target_of(&event).and_then(|at| board.targets.get(at)?.1.handle.as_ref());
            *held.borrow_mut() = handle.map(|handle| (handle.clone(), along(handle, &event)));
        }
    };
    let follow = {
        let (held, board, dispatch, player) = (held.clone(), board.clone(), dispatch.clone(), player.clone());
        move |event: PointerEvent| {
            let Some((ref handle, origin)) = held.borrow().clone() else { return };
            let Some(picture) = picture_of(&event).filter(|_| event.buttons() != 0) else { return };
            if !picture.has_pointer_capture(event.pointer_id())
                && (along(handle, &event) - origin).abs() < SLACK
            {
                return;
            }
            // Capturing the pointer also stops the click at the end of the drag from opening the handle's menu.
            _ = picture.set_pointer_capture(event.pointer_id());
            let bounds = picture.get_bounding_client_rect();
            let edge = if handle.is_across { bounds.left() } else { bounds.top() };
            let at_ns =
                handle.at_ns((f64::from(along(handle, &event)) - edge) * board.height() / bounds.height());
            match handle.key {
                "at" => player.emit(PlayerAction::Seek(at_ns)),
                key => dispatch.emit(Action::Drag(Edit::set(key, format!("{at_ns}ns")))),
            }
        }
    };
    let dispatch = dispatch.clone();
    let finish = move |_| {
        if held.take().is_some() {
            dispatch.emit(Action::Drop);
        }
    };
    Drag { start: start.into(), follow: follow.into(), finish: finish.into() }
}

fn along(handle: &Handle, event: &PointerEvent) -> i32 {
    if handle.is_across { event.client_x() } else { event.client_y() }
}

fn picture_of(event: &PointerEvent) -> Option<Element> {
    event.target()?.dyn_into::<Element>().ok()?.closest("svg").ok()?
}
