//! The ring view: the hash ring, each node's share, and the path of the followed key.

mod companions;
mod figure;
mod hashed_keys;

pub(super) use companions::{Companions, in_drawer};

use self::figure::Drawn;
use super::{
    ViewProps, bundles,
    section::{Parts, key, section, use_stage},
    surface::Handlers,
    widget_control,
};
use crate::{components::figure as static_figure, controls::nodes, page::Frame, state::Action};
use figure::RingFigure;
use hashed_keys::use_hashed_keys;
use quorate_figures::{
    Shared,
    picture::Part,
    ring::{self, IN_WIDGETS, Size},
    unit_menu,
    view::Results,
};
use quorate_model::{scenario::Pane, util::Unit};
use yew::prelude::*;

/// The height of the ring in a widget that may be as high as it likes.
const WIDGET_HEIGHT: f64 = 320.0;

#[component]
pub(crate) fn RingView(props: &ViewProps) -> Html {
    let ViewProps { state, dispatch, highlighted, on_highlight, .. } = props;
    let (run, (stage, room)) = (state.run(), use_stage(props, true));
    let keys = use_hashed_keys(run, state.user_keys());
    let size = Size { width: room.width, height: room.height.unwrap_or(WIDGET_HEIGHT) };
    // If a partition is highlighted in the racks view, highlight the matching range of the ring.
    let highlighted = match *highlighted {
        Some(Part::Partition(id)) => Some(Part::Range(id.0 - 1)),
        highlighted => highlighted,
    };
    let (has_key, is_editable) = (
        props.widget.as_ref().is_none_or(|widget| widget.has_key) || ring::is_about_key(run),
        props.has_controls() && !props.is_presenting(),
    );
    let drawn = use_memo((run.clone(), keys.clone(), room, has_key, is_editable, state.is_waiting()), |_| {
        let draw = if has_key { ring::static_layers } else { ring::layers_without_key };
        let ring::StaticLayers { geometry, layers } = draw(run, keys.as_deref(), size);
        Drawn {
            geometry,
            layers: Shared::new(layers),
            handles: is_editable
                .then(|| Shared::new(ring::handles(run, &geometry, &|part| state.allows(part)))),
        }
    });
    let still = use_memo((run.clone(), room), |_| {
        ring::remainders(run, room.width)
            .or_else(|| Some(ring::Pair::of(run)?.picture(run, size)))
            .map(Shared::new)
    });
    let handlers = handlers(props, drawn.geometry);
    let handlers =
        if is_editable { handlers } else { Handlers { on_point: handlers.on_point, ..Handlers::default() } };
    let figure = html! {
        <div class="stage" ref={stage}>
            if let Some(still) = &*still { { static_figure("ring", still, ring::ring_description(run)) } } else {
                <RingFigure run={run.clone()} drawn={Shared(drawn)} {highlighted} on_highlight={on_highlight.clone()} />
            }
        </div>
    };
    let companions = Companions {
        state: state.clone(),
        keys: keys.clone(),
        highlighted,
        dispatch: dispatch.clone(),
        handlers: handlers.clone(),
    };
    let open = props.frame.as_ref().and_then(Frame::open);
    let drawer = open.map(|(tab, contents)| (contents.of_ring)(tab, &companions)).unwrap_or_default();
    let results = Results { keys, user_keys: state.user_keys().cloned(), ..props.results.clone() };
    let dock = widget_control(props, &results, nodes).unwrap_or_default();
    // Use the playground's full version of this view if it has loaded, otherwise the reduced one for widgets.
    let view = bundles::find(Pane::Ring).unwrap_or(&IN_WIDGETS);
    section(
        view,
        props,
        &results,
        Parts { figure, handlers, dock, drawer, key: key(props, &companions::KEY), ..Parts::default() },
    )
}

fn handlers(
    ViewProps { state, dispatch, on_highlight, .. }: &ViewProps,
    geometry: ring::Geometry,
) -> Handlers {
    let (run, dispatch) = (state.run().clone(), dispatch.clone());
    let node = {
        let run = run.clone();
        move |part| match part {
            Part::Token(id, _) | Part::Unit(Unit::Node(id)) => Some(id),
            Part::Range(at) => ((at as usize) < run.ring().len()).then(|| run.ring().node_at(at as usize)),
            _ => None,
        }
    };
    let on_key = {
        let run = run.clone();
        Callback::from(move |(event, part): (KeyboardEvent, Option<Part>)| {
            let id = part.and_then(&node).filter(|_| event.key() == "k");
            id.map(|id| dispatch.emit(Action::Edits(unit_menu::power(&run, Unit::Node(id)).edits.into())))
                .is_some()
        })
    };
    Handlers {
        target: Callback::from(move |(part, point)| ring::target(&run, &geometry, part, point)),
        on_key,
        on_point: on_highlight.reform(|part| {
            if let Some(Part::Token(id, _)) = part {
                Some(Part::node(id))
            } else {
                part.filter(|part| *part != Part::Plus)
            }
        }),
        ..Handlers::default()
    }
}
