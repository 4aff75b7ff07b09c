use crate::{
    browser::{self, Frames, VisibilityWatch},
    components::Dispatch,
    state::Action,
};
use quorate_figures::{
    Shared,
    player::{SPEEDS, Track, elapsed_ns, scrub_step_ns, step_ms},
};
use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};
use yew::prelude::*;

/// The state of the player, and the callbacks that change it.
#[derive(Clone, PartialEq)]
pub(crate) struct PlayerState {
    pub(crate) is_playing: bool,
    /// An index into [`SPEEDS`].
    pub(crate) speed: usize,
    pub(crate) set_speed: Callback<usize>,
    pub(crate) on_action: Callback<PlayerAction>,
}

/// A user action on the player. In variants with a `bool`, `true` means forward and `false` means back.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum PlayerAction {
    Toggle,
    Play,
    Pause,
    /// Seeks to this time, in nanoseconds.
    Seek(u64),
    /// Moves to the next or previous step.
    Step(bool),
    /// Skips a little forward or back, as the arrow keys do.
    Nudge(bool),
    /// Jumps to the next or previous notable moment marked on the slider.
    Mark(bool),
    /// Seeks to this position, in tenths of the run.
    Tenth(u64),
    Reset,
}

/// Normal speed: the index of `× 1` in [`SPEEDS`].
const FIRST_SPEED: usize = 3;

/// Manages playback of a run. Playback slows down when the picture is zoomed in, and is suspended while `root` is off screen.
#[hook]
pub(crate) fn use_player_state(
    track: &Shared<Track>,
    at_ns: u64,
    zoom: u32,
    dispatch: &Dispatch,
    root: &NodeRef,
) -> PlayerState {
    let is_playing = use_state_eq(|| false);
    let speed = use_state_eq(|| FIRST_SPEED);
    let here = use_mut_ref(|| at_ns);
    *here.borrow_mut() = at_ns;
    // Like `here`, this is up to date if several actions come before the next render.
    let is_running = use_mut_ref(|| false);
    *is_running.borrow_mut() = *is_playing;
    let is_visible = use_visibility(root);
    {
        let (dispatch, here, going) = (dispatch.clone(), Rc::clone(&here), is_playing.setter());
        let deps = (*is_playing, *speed, zoom, track.clone());
        use_effect_with(deps, move |(is_playing, speed, zoom, track)| {
            let eighths = SPEEDS.get(*speed).map_or(8, |speed| speed.0);
            let frames = is_playing.then(|| {
                let mut animation = Animation::new(track.clone(), eighths, *zoom);
                Frames::start(move |ms| {
                    if !is_visible.get() {
                        return;
                    }
                    let at_ns = *here.borrow();
                    let Some(to_ns) = animation.frame(at_ns, ms) else { return };
                    // Store the new time right away, because the next animation frame may fire before the page re-renders.
                    *here.borrow_mut() = to_ns;
                    let is_over = to_ns >= animation.track.until_ns();
                    dispatch.emit(Action::Seek((!is_over).then_some(to_ns)));
                    if is_over {
                        going.set(false);
                    }
                })
            });
            move || drop(frames)
        });
    }
    let on_action = {
        let (track, dispatch, is_playing) = (track.clone(), dispatch.clone(), is_playing.clone());
        Callback::from(move |action: PlayerAction| {
            let (at_ns, was_playing) = (*here.borrow(), *is_running.borrow());
            let plays = match action {
                PlayerAction::Toggle => !was_playing,
                PlayerAction::Play => true,
                _ => false,
            };
            let restarts = plays && track.shows_result(at_ns);
            // Round the time when pausing, to keep the address short.
            let tenth = (scrub_step_ns(track.until_ns()) / 10).max(1);
            let stopped = || (was_playing && !plays).then_some(at_ns / tenth * tenth);
            let start_ns = track.window(track.until_ns(), zoom).0;
            let to_ns =
                if restarts { Some(start_ns) } else { target(&track, at_ns, action).or_else(stopped) };
            if let Some(to_ns) = to_ns.map(|to_ns| to_ns.min(track.until_ns())) {
                *here.borrow_mut() = to_ns;
                dispatch.emit(Action::Seek((to_ns < track.until_ns()).then_some(to_ns)));
            }
            *is_running.borrow_mut() = plays;
            is_playing.set(plays);
        })
    };
    let set_speed = {
        let speed = speed.setter();
        Callback::from(move |to: usize| speed.set(to))
    };
    PlayerState { is_playing: *is_playing, speed: *speed, set_speed, on_action }
}

/// The time that an action seeks to, in nanoseconds.
fn target(track: &Track, at_ns: u64, action: PlayerAction) -> Option<u64> {
    let step_ns = scrub_step_ns(track.until_ns());
    Some(match action {
        PlayerAction::Toggle | PlayerAction::Play | PlayerAction::Pause => return None,
        PlayerAction::Seek(ns) => ns,
        PlayerAction::Step(true) => track.next_step(at_ns),
        PlayerAction::Step(false) => track.previous_step(at_ns),
        PlayerAction::Nudge(is_forward) if track.has_stages => {
            return target(track, at_ns, PlayerAction::Step(is_forward));
        }
        PlayerAction::Nudge(true) => (at_ns / step_ns + 1) * step_ns,
        PlayerAction::Nudge(false) => at_ns.saturating_sub(1) / step_ns * step_ns,
        PlayerAction::Mark(true) => track.next_mark(at_ns),
        PlayerAction::Mark(false) => track.previous_mark(at_ns),
        PlayerAction::Tenth(tenths) => track.until_ns() / 10 * tenths.min(10),
        PlayerAction::Reset => 0,
    })
}

/// Works out the instant to show in each animation frame.
struct Animation {
    track: Shared<Track>,
    eighths: u32,
    zoom: u32,
    /// If true, playback jumps from step to step.
    prefers_reduced_motion: bool,
    /// The last time emitted, in nanoseconds, as both an integer and a float. Without the fractional part, slow playback of a
    /// short run would never advance.
    emitted: Option<(u64, f64)>,
    /// Milliseconds since the current step appeared.
    rest: f64,
}

impl Animation {
    fn new(track: Shared<Track>, eighths: u32, zoom: u32) -> Self {
        let prefers_reduced_motion = browser::prefers_reduced_motion();
        Self { track, eighths, zoom, prefers_reduced_motion, emitted: None, rest: 0.0 }
    }

    /// Advances playback by one frame of `ms` milliseconds. Returns the new time in nanoseconds, or `None` if it is unchanged.
    fn frame(&mut self, at_ns: u64, ms: f64) -> Option<u64> {
        if self.prefers_reduced_motion || self.track.has_stages {
            // Each stage changes the whole picture, so show it for three times as long as a normal step.
            self.rest += if self.track.has_stages { ms / 3.0 } else { ms };
            if self.rest < step_ms(self.eighths) {
                return None;
            }
            self.rest = 0.0;
            return Some(self.track.next_step(at_ns));
        }
        let whole = match self.emitted {
            Some((emitted, whole)) if emitted == at_ns => whole,
            _ => at_ns as f64,
        };
        let whole = whole + elapsed_ns(self.track.until_ns() >> self.zoom, self.eighths, ms);
        let to_ns = (whole as u64).min(self.track.until_ns());
        self.emitted = Some((to_ns, whole));
        (to_ns != at_ns).then_some(to_ns)
    }
}

/// True while the element is on the screen. Kept in a `Cell`, so that a change doesn't trigger a render.
#[hook]
fn use_visibility(root: &NodeRef) -> Rc<Cell<bool>> {
    let is_visible = use_memo((), |()| Cell::new(true));
    {
        let (root, is_visible) = (root.clone(), Rc::clone(&is_visible));
        use_effect_with((), move |()| {
            let watch = root
                .cast::<web_sys::Element>()
                .and_then(|element| VisibilityWatch::watch(&element, move |now| is_visible.set(now)));
            let watch = RefCell::new(watch);
            move || drop(watch)
        });
    }
    is_visible
}

/// Resumes playback when the reader adds an event to a finished run.
#[hook]
pub(crate) fn use_replays(count: u32, on_action: &Callback<PlayerAction>) {
    let (last, on_action) = (use_mut_ref(|| count), on_action.clone());
    use_effect_with(count, move |count| {
        if last.replace(*count) != *count {
            on_action.emit(PlayerAction::Play);
        }
    });
}
