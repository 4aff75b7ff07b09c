//! Controls for a simulated run: faults, links, disks, and how many modes run side by side.

use super::{Panel, labelled, slider::slider};
use crate::{
    browser,
    components::{
        Dispatch, MenuButton,
        form_elements::{Select, button, choice},
        forward,
    },
    state::Action,
};
use quorate_core::{
    protocol::leader_follower::Waits,
    scenario::{Control, Edit, LinkRule, Mode, Pane, ScriptLine, Setting},
    sim::{Latency, Peer},
    util::OrderBy,
};
use quorate_figures::{
    Shared,
    player::{scrub_step_ns, snap_ns},
    quorums,
    text::{instant, read_round_trips, round_trips},
    timeline::{
        player::{Menu, Playback, Subject},
        text::{is_client_request, verb},
    },
    view::Choice,
};
use std::{cell::Cell, rc::Rc};
use wasm_bindgen::JsCast;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The maximum number of faults that get a slider.
const FAULTS: usize = 3;
/// The maximum number of individual links that get a slider.
const LINKS: usize = 2;

/// Fault controls: a button to add an event at the current instant, and time sliders for the script's first few faults. Sliders
/// are sorted by kind of fault, not by time, so that they don't swap places during a drag.
pub(super) fn faults(panel: &Panel<'_>) -> Html {
    let experiment = panel.scenario().experiment();
    let script = experiment.script().iter().enumerate();
    let mut faults: Vec<(usize, &ScriptLine)> =
        script.filter(|(_, line)| !is_client_request(&line.verb) && line.at_ns > 0).take(FAULTS).collect();
    faults.order_by_key(|(at, line)| (line.verb.words(), *at));
    let slider = |(at, line): (usize, &ScriptLine)| {
        html! { <FaultSlider key={line.verb.words()} label={verb(panel.scenario().now(), &line.verb)} place={at} line={line.clone()} until_ns={experiment.until_ns()} dispatch={panel.dispatch.clone()} /> }
    };
    let button = panel
        .results
        .shared::<Playback>()
        .map(|playback| add_event(&playback, panel.results.at_ns, panel.dispatch));
    html! { <>{ for button }{ for faults.into_iter().map(slider) }</> }
}

/// A button with a menu of events that the reader can add at the instant shown.
fn add_event(playback: &Shared<Playback>, at_ns: u64, dispatch: &Dispatch) -> Html {
    let content = {
        let (playback, dispatch) = (playback.clone(), dispatch.clone());
        Callback::from(move |close: Callback<()>| {
            let choice = |Choice { label, edits }: Choice| {
                let (dispatch, close) = (dispatch.clone(), close.clone());
                let onclick = Callback::from(move |_: MouseEvent| {
                    close.emit(());
                    dispatch.emit(Action::Edits(edits.clone().into()));
                });
                button("choice", "", label, false, onclick)
            };
            let group = |Menu { title, choices, .. }: Menu| html! { <section><h3>{ title }</h3>{ for choices.into_iter().map(choice) }</section> };
            let menus =
                Subject::EVENTS.into_iter().filter_map(|subject| Menu::new(&playback, at_ns, subject));
            html! { { for menus.map(group) } }
        })
    };
    html! { <MenuButton name="event" title="Add an event" label={html! { "+ Add an event" }} {content} /> }
}

#[derive(Properties, PartialEq)]
struct FaultSliderProps {
    label: String,
    /// The fault's index in the script.
    place: usize,
    line: ScriptLine,
    until_ns: u64,
    dispatch: Dispatch,
}

/// A slider for the time of one fault.
#[component]
fn FaultSlider(FaultSliderProps { label, place, line, until_ns, dispatch }: &FaultSliderProps) -> Html {
    // Remember the line's index from when the drag began, because every edit in a drag applies to the original script.
    let held = use_memo((), |()| Rc::new(Cell::new(None::<usize>)));
    let oninput = {
        let (held, verb, place) = (Rc::clone(&held), line.verb.clone(), *place);
        let until_ns = *until_ns;
        forward(dispatch, move |event: InputEvent| {
            let input: HtmlInputElement = event.target()?.dyn_into().ok()?;
            let place = held.get().unwrap_or(place);
            held.set(Some(place));
            let at_ns = snap_ns(input.value_as_number() as u64, until_ns);
            Some(Action::Drag(Edit::ReplaceLine(place, ScriptLine { at_ns, verb: verb.clone() })))
        })
    };
    let onchange = {
        let held = Rc::clone(&held);
        dispatch.reform(move |_: Event| {
            held.set(None);
            Action::Drop
        })
    };
    let at = instant(line.at_ns);
    html! {
        <label class="field slider"><span class="label">{ format!("{label} at: ") }<strong>{ &at }</strong></span>
            <input type="range" name="fault" min="0" max={until_ns.to_string()} step={scrub_step_ns(*until_ns).to_string()} value={line.at_ns.to_string()} aria-valuetext={format!("{label} at {at}")} {oninput} {onchange} />
        </label>
    }
}

/// A slider for one duration in a list-valued setting, such as one link's latency.
fn time_of_item(panel: &Panel<'_>, key: &'static str, item: String, label: &str, now: &str) -> Html {
    let control = Setting::find(key).map(|(setting, _)| setting.control());
    let Some(Control::Slider(stops)) = control else { return Html::default() };
    let prefix = if key == "link" { "const." } else { "" };
    slider(panel, (key, label), now, stops, move |time| Edit::set_item(key, &item, format!("{prefix}{time}")))
}

/// One slider for the default link latency, plus sliders for links that override it. The stale-reads view adds a field where
/// readers can enter their own percentiles.
pub(super) fn links(panel: &Panel<'_>) -> Html {
    let rules = panel.scenario().experiment().links();
    let time = |latency: &Latency| match latency {
        Latency::Constant(ns) => Some(format!("{ns}ns")),
        Latency::Uniform(least, most) => Some(format!("{least}ns..{most}ns")),
        _ => None,
    };
    let all = rules.first().and_then(|rule| time(&rule.latency));
    let all = all.map(|now| time_of_item(panel, "link", "all".into(), "One-way latency", &now));
    let single = rules.iter().filter_map(|rule| match rule.ends? {
        (one @ Peer::Node(_), other @ Peer::Node(_)) => Some((one, other, time(&rule.latency)?)),
        _ => None,
    });
    let single = single.take(LINKS).map(|(one, other, now)| {
        time_of_item(panel, "link", format!("{one}.{other}"), &format!("{one} to {other}"), &now)
    });
    let has_percentiles = matches!(rules.first(), Some(LinkRule { latency: Latency::Percentiles(_), .. }));
    let own = (has_percentiles || panel.scenario().shows(Pane::Stale)).then(|| own_round_trips(panel));
    html! { <>{ for all }{ for own }{ for single }</> }
}

fn own_round_trips(panel: &Panel<'_>) -> Html {
    const LABEL: &str = "Your round trips: median, 95% and 99%, in ms";
    let now = panel.scenario().experiment().links().first().map(|rule| round_trips(&rule.latency));
    let onchange = panel.on_value(|text| Some(Edit::set_item("link", "all", read_round_trips(&text))));
    let field = html! { <input type="text" name="round-trips" aria-label={LABEL} placeholder="2, 8, 40" value={now.unwrap_or_default()} {onchange} /> };
    labelled("round-trips", LABEL, field)
}

pub(super) fn disk(panel: &Panel<'_>) -> Html {
    let now = format!("{}ns", panel.scenario().experiment().default_disk_ns());
    time_of_item(panel, "disk", "all".into(), "Disk latency", &now)
}

/// A drop-down that switches between leader-based and leaderless replication. Switching also fixes any mismatch between W, R and
/// the number of replicas.
pub(super) fn replication(panel: &Panel<'_>) -> Html {
    let is_led = panel.scenario().experiment().traits().has_leader;
    let fix = (quorums::ENTRY.check)(panel.run()).err().and_then(|obstacle| obstacle.fix);
    let fix = fix.map_or_else(Vec::new, |fix| fix.edits);
    let onchange = forward(panel.dispatch, move |event: Event| {
        let edits: Vec<Edit> =
            fix.iter().cloned().chain([Edit::set("repl", super::value_of(&event)?)]).collect();
        Some(Action::Edits(edits.into()))
    });
    let options = vec![("leader", "With a leader"), ("leaderless", "Without a leader")];
    let chosen = if is_led { "leader" } else { "leaderless" };
    html! { <label class="field"><span class="label">{ "Replication" }</span>{ choice("replication", options, chosen, onchange) }</label> }
}

/// The control for the number of modes to compare side by side.
pub(super) fn modes(panel: &Panel<'_>) -> Html {
    let now = panel.scenario().modes().to_vec();
    let count = now.len();
    let onchange = forward(panel.dispatch, move |event: Event| {
        Some(Action::Edits(resized(&now, super::value_of(&event)?.parse().ok()?).into()))
    });
    let option = |(at, label): (usize, &'static str)| html! { <option value={at.to_string()} selected={at == count}>{ label }</option> };
    html! {
        <label class="field"><span class="label">{ "Compare" }</span>
            <Select name="modes" chosen={count.to_string()} {onchange}>{ for [(1, "1 setup"), (2, "2 setups"), (3, "3 setups")].into_iter().map(option) }</Select>
        </label>
    }
}

/// The edits that change the number of modes to `count`. Each new mode copies the first, but gets an acknowledgement rule and
/// quorum sizes that no other mode uses.
fn resized(now: &[Mode], count: usize) -> Vec<Edit> {
    let acks = [(Waits::Leader, "async"), (Waits::Any(1), "semi.1"), (Waits::All, "sync")];
    let is_new = |(waits, _): &(Waits, _)| !now.iter().any(|mode| mode.leader.ack.waits == *waits);
    let mut acks = acks.into_iter().filter(is_new);
    let is_new = |counts: &(u32, u32)| !now.iter().any(|mode| (mode.quorum.w, mode.quorum.r) == *counts);
    let mut counts = [(2, 2), (1, 1), (3, 1), (1, 3)].into_iter().filter(is_new);
    let mut edits = vec![Edit::set("modes", count)];
    for mode in now.len() + 1..=count {
        edits.extend(acks.next().map(|(_, ack)| Edit::set(&format!("ack{mode}"), ack)));
        if let Some((w, r)) = counts.next() {
            edits.extend([Edit::set(&format!("w{mode}"), w), Edit::set(&format!("r{mode}"), r)]);
        }
    }
    edits
}

/// The control for the random seed.
pub(super) fn seed(panel: &Panel<'_>) -> Html {
    let onchange = panel.on_value(|seed| Some(Edit::set("seed", seed.trim())));
    let shuffle =
        panel.dispatch.reform(|_: MouseEvent| Action::Edit(Edit::set("seed", browser::fresh_seed())));
    let content = html! {
        <>
            <input type="text" inputmode="numeric" name="seed" aria-label="Random seed" value={panel.scenario().now().seed().to_string()} {onchange} />
            { button("reseed", "", "New seed".into(), false, shuffle) }
        </>
    };
    labelled("seed", "Random seed", content)
}
