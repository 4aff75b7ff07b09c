//! The racks view: data centres, racks and nodes, with the replicas they hold.

mod figure;

use self::figure::{Drawn, SIDE_BY_SIDE};
use super::{
    ViewProps,
    section::{Parts, section, tabs, use_stage},
    surface::Handlers,
    widget_control,
};
use crate::{
    components::{Dispatch, Follow, form_elements::button, use_choice},
    controls::first_control,
    page::Tab,
    state::Action,
};
use quorate_core::{
    results::{Racks, Run},
    util::Unit,
};
use quorate_figures::{
    Shared,
    picture::{Part, Room},
    racks::{self, VIEW, View, text},
    unit_menu,
};
use yew::prelude::*;

const KEY: [&str; 3] = [
    "Every small box is a copy of a partition, on the node that stores it. The strip below shows which partitions still work.",
    "Press a power switch to stop or restart a node, a rack or a data centre. This view ignores timing: every running copy counts as up to date.",
    "Drag a node to another rack, or a copy to another node. Press it for a menu with the same edits.",
];

#[component]
pub(crate) fn RacksView(props: &ViewProps) -> Html {
    let ViewProps { state, dispatch, highlighted, on_highlight, .. } = props;
    let (run, (stage, room)) = (state.run(), use_stage(props, false));
    let ((zoom, on_zoom), (pinned, on_pin), (page, on_page)) =
        (use_choice::<Option<Unit>>(), use_choice::<Option<usize>>(), use_choice::<usize>());
    let (view, has_tabs) = (zoomed(run, zoom), run.racks_other().is_some() && room.width < SIDE_BY_SIDE);
    let (which, room): (&[bool], _) = if has_tabs {
        (&[page == 1], Room { height: room.height.map(|height| height - 48.0), ..room })
    } else {
        (&[false, true], room)
    };
    // The scale stays as it is during a drag.
    let last_width = use_mut_ref(|| None);
    let width = last_width.take().filter(|_| state.is_dragging());
    let drawn = use_memo((run.clone(), view, room, page, state.is_dragging()), |_| {
        Drawn::new(run, which, view, room, width)
    });
    last_width.replace(Some(drawn.size.0));
    let Some(racks) = run.racks() else { return Html::default() };
    let partition = chosen_partition(run, racks, *highlighted, pinned);
    let names = [Some(racks), run.racks_other()]
        .into_iter()
        .flatten()
        .filter(|_| has_tabs)
        .map(|racks| html! { <span>{ text::system_name(racks) }</span> });
    let figure = html! {
        <div class="stage" ref={stage}>
            { tabs(names, page, &on_page) }
            { drawn.html(run, partition, *highlighted) }
            if view != View::All { { button("all-racks", "", "← All racks".into(), false, on_zoom.reform(|_| None)) } }
        </div>
    };
    let target = {
        let run = run.clone();
        Callback::from(move |(part, _)| racks::target(&run, drawn.layout()?, part))
    };
    let handlers = Handlers {
        target,
        on_key: on_key(run, dispatch, &on_zoom),
        on_press: Callback::from(move |part| {
            match part {
                Part::Partition(id) => on_pin.emit(Some(id.0 as usize - 1).filter(|at| pinned != Some(*at))),
                Part::Look(unit) => on_zoom.emit(Some(unit)),
                _ => return false,
            }
            true
        }),
        on_point: on_highlight.reform(|part| match part? {
            Part::Partition(id) | Part::Copy(id, _) => Some(Part::Partition(id)),
            Part::Unit(unit @ Unit::Node(_)) | Part::Look(unit @ Unit::Node(_)) => Some(Part::Unit(unit)),
            _ => None,
        }),
        ..Handlers::default()
    };
    let handlers = if props.has_controls() {
        handlers
    } else {
        Handlers { on_point: handlers.on_point, ..Handlers::default() }
    };
    let drawer = match props.tab() {
        Some(Tab::Why) => why(run, racks, partition, dispatch),
        Some(Tab::Key) => KEY.into_iter().map(|text| html! { <p>{ text }</p> }).collect(),
        _ => Html::default(),
    };
    let dock = widget_control(props, &props.results, |panel| first_control(&VIEW, panel)).unwrap_or_default();
    section(&VIEW, props, &props.results, Parts { figure, handlers, dock, drawer, ..Parts::default() })
}

/// The space bar and `k` toggle the power, and Escape shows all racks again.
fn on_key(
    run: &Shared<Run>,
    dispatch: &Dispatch,
    on_zoom: &Callback<Option<Unit>>,
) -> Callback<(KeyboardEvent, Option<Part>), bool> {
    let (run, dispatch, on_zoom) = (run.clone(), dispatch.clone(), on_zoom.clone());
    Callback::from(move |(event, part): (KeyboardEvent, Option<Part>)| {
        match (event.key().as_str(), part) {
            ("k" | " ", Some(Part::Unit(unit))) => {
                dispatch.emit(Action::Edits(unit_menu::power(&run, unit).edits.into()));
            }
            ("Escape", _) => on_zoom.emit(None),
            _ => return false,
        }
        true
    })
}

/// Says where the copies of the chosen partition and of the followed key are.
fn why(run: &Shared<Run>, racks: &Racks, partition: Option<usize>, dispatch: &Dispatch) -> Html {
    let copies = partition.filter(|_| !racks.is_empty()).map(|partition| {
        html! { <section class="why"><h2>{ text::copies_title(run, racks, partition) }</h2><p>{ text::copies_of(racks, partition) }</p></section> }
    });
    // Skip the text about the followed key if the list above already shows its partition.
    let followed = text::followed(run, racks).filter(|_| partition != racks.followed());
    html! {
        <>
            { for copies }
            <Follow run={run.clone()} dispatch={dispatch.clone()} is_brief=true />
            { for followed.map(|text| html! { <p class="note">{ text }</p> }) }
        </>
    }
}

/// The partition whose replicas are outlined and listed. In order of priority: the highlighted partition, the one that the reader
/// clicked, or the one with the followed key.
fn chosen_partition(
    run: &Run,
    racks: &Racks,
    highlighted: Option<Part>,
    pinned: Option<usize>,
) -> Option<usize> {
    let highlighted = match highlighted {
        Some(Part::Partition(id)) => Some(id.0 as usize - 1),
        Some(Part::Range(at)) => Some(at as usize),
        _ => None,
    };
    let selected = highlighted.or(pinned).filter(|at| *at < racks.len());
    selected.or_else(|| racks::followed_partition(run, racks))
}

/// Zooms in on a rack or node. Shows all racks if that unit no longer exists.
fn zoomed(run: &Run, unit: Option<Unit>) -> View {
    let now = run.scenario().now();
    match unit {
        Some(Unit::Node(id)) if now.has(id) => View::Node(id),
        Some(Unit::Rack(rack)) => {
            let site = now.sites().into_iter().find(|site| site.rack == rack);
            site.map_or(View::All, View::Rack)
        }
        _ => View::All,
    }
}
