use crate::components::{Layer, MenuAt, SharedElement, forward};
use quorate_core::{
    results::Run,
    util::{NodeId, Unit},
    workload::KeyCloud,
};
use quorate_figures::{
    Shared,
    picture::{Part, px, view_box},
    ring,
};
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct RingFigureProps {
    pub(super) run: Shared<Run>,
    pub(super) keys: Option<Shared<KeyCloud>>,
    pub(super) size: (u32, u32),
    /// If true, the ring shows the followed key and its replicas.
    pub(super) has_key: bool,
    /// The picture part that is highlighted, whether from this view or another.
    pub(super) highlighted: Option<Part>,
    pub(super) on_highlight: Callback<Option<Part>>,
    pub(super) on_menu: Callback<MenuAt>,
    /// Toggles the power of the focused node.
    pub(super) on_kill: Callback<NodeId>,
}

/// The hash ring, with mouse and arrow-key navigation. Tokens have no DOM elements of their own, so we find them from the
/// pointer's position.
#[component]
pub(super) fn RingFigure(props: &RingFigureProps) -> Html {
    let RingFigureProps { run, keys, size, has_key, highlighted, on_highlight, on_menu, .. } = props;
    let svg = use_node_ref();
    let space = ring::Size { width: f64::from(size.0), height: f64::from(size.1) };
    let still = use_memo((run.clone(), keys.clone(), *size, *has_key), move |(run, keys, _, has_key)| {
        let draw = if *has_key { ring::static_layers } else { ring::layers_without_key };
        let still = draw(run, keys.as_deref(), space);
        (still.geometry, Shared(Rc::new(still.layers)) as SharedElement)
    });
    let (geometry, layers) = (still.0, still.1.clone());
    let centre = use_memo((run.clone(), *highlighted, *size), move |(run, highlighted, _)| {
        ring::centre(run, *highlighted, &geometry)
    });
    let at_of = move |run: &Run, event: &MouseEvent, svg: &NodeRef| -> Option<usize> {
        let (x, y) = place(event, svg, geometry.size)?;
        (!run.ring().is_empty() && geometry.is_on_ring(x, y))
            .then(|| run.ring().successor(geometry.point_at(x, y)))
    };
    let onpointermove = {
        let (run, svg) = (run.clone(), svg.clone());
        on_highlight
            .reform(move |event: PointerEvent| at_of(&run, &event, &svg).map(|at| Part::Range(at as u32)))
    };
    let onpointerleave = on_highlight.reform(|_: PointerEvent| None);
    let onclick = {
        let (run, svg) = (run.clone(), svg.clone());
        forward(on_menu, move |event: MouseEvent| {
            let at = at_of(&run, &event, &svg)?;
            Some(MenuAt {
                unit: Unit::Node(run.ring().node_at(at)),
                x: f64::from(event.client_x()),
                y: f64::from(event.client_y()),
            })
        })
    };
    let hit = (!run.ring().is_empty()).then(|| {
        let onkeydown = keydown(props, geometry, &svg);
        hit(run, &geometry, *highlighted, onkeydown, on_highlight)
    });
    let (width, height) = geometry.size;
    // Give each cluster change its own Yew key, so that the animation of moved ranges restarts.
    let change = core::ptr::from_ref(run.movement()) as usize;
    html! {
        <svg ref={svg} class="picture ring" viewBox={view_box(geometry.size)} width={px(width)} height={px(height)} role="group" aria-label={ring::ring_title(run)} font-family={quorate_figures::picture::FONT} {onpointermove} {onpointerleave} {onclick}>
            <Layer key={change} layer={layers} />
            <Layer layer={Shared(centre) as SharedElement} />
            { for hit }
        </svg>
    }
}

/// Converts a mouse event's position to picture coordinates.
fn place(event: &MouseEvent, svg: &NodeRef, (width, height): (f64, f64)) -> Option<(f64, f64)> {
    let bounds = svg.cast::<Element>()?.get_bounding_client_rect();
    let x = (f64::from(event.client_x()) - bounds.left()) / bounds.width().max(1.0) * width;
    let y = (f64::from(event.client_y()) - bounds.top()) / bounds.height().max(1.0) * height;
    Some((x, y))
}

/// An invisible circle that makes the ring focusable. Screen readers see it as a slider that steps through the ring's ranges.
fn hit(
    run: &Run,
    geometry: &ring::Geometry,
    highlighted: Option<Part>,
    onkeydown: Callback<KeyboardEvent>,
    on_highlight: &Callback<Option<Part>>,
) -> Html {
    let at = match highlighted {
        Some(Part::Range(at)) => (at as usize).min(run.ring().len() - 1),
        _ => run.followed().walk.first().map_or(0, |step| step.at),
    };
    let (x, y) = geometry.centre;
    let (radius, width) =
        (f64::midpoint(geometry.band.0, geometry.band.1), geometry.band.1 - geometry.band.0 + 6.0);
    let first = Some(Part::Range(at as u32));
    html! {
        <circle class="hit" cx={px(x)} cy={px(y)} r={px(radius)} fill="none" stroke="transparent" stroke-width={px(width)}
            tabindex="0" role="slider" aria-label="Ranges of the ring, clockwise. Press Enter for the menu of the owner" aria-valuemin="1" aria-valuemax={run.ring().len().to_string()} aria-valuenow={(at + 1).to_string()} aria-valuetext={ring::range_label(run, at)}
            {onkeydown} onfocus={on_highlight.reform(move |_: FocusEvent| first)} onblur={on_highlight.reform(|_: FocusEvent| None)} />
    }
}

fn keydown(props: &RingFigureProps, geometry: ring::Geometry, svg: &NodeRef) -> Callback<KeyboardEvent> {
    let RingFigureProps { run, highlighted, on_highlight, on_menu, on_kill, .. } = props;
    let (run, svg, highlighted) = (run.clone(), svg.clone(), *highlighted);
    let (on_highlight, on_menu, on_kill) = (on_highlight.clone(), on_menu.clone(), on_kill.clone());
    Callback::from(move |event: KeyboardEvent| {
        let ring = run.ring();
        let now = match highlighted {
            Some(Part::Range(at)) if (at as usize) < ring.len() => at as usize,
            _ => run.followed().walk.first().map_or(0, |step| step.at),
        };
        let step = |by: usize, forth: bool| {
            if forth { (now + by) % ring.len() } else { (now + ring.len() - by % ring.len()) % ring.len() }
        };
        let page = (ring.len() / 16).max(1);
        let to = match event.key().as_str() {
            "ArrowRight" | "ArrowDown" => step(1, true),
            "ArrowLeft" | "ArrowUp" => step(1, false),
            "PageDown" => step(page, true),
            "PageUp" => step(page, false),
            "Home" => 0,
            "End" => ring.len() - 1,
            "Escape" => return on_highlight.emit(None),
            "k" | "Delete" => {
                event.prevent_default();
                return on_kill.emit(ring.node_at(now));
            }
            "Enter" | " " => {
                event.prevent_default();
                if let Some(at) = spot(&svg, &geometry, ring.token(now).turn()) {
                    on_menu.emit(MenuAt { unit: Unit::Node(ring.node_at(now)), ..at });
                }
                return;
            }
            _ => return,
        };
        event.prevent_default();
        on_highlight.emit(Some(Part::Range(to as u32)));
    })
}

/// Converts a point on the ring to window coordinates for a menu. The `unit` field of the result is only a placeholder.
fn spot(svg: &NodeRef, geometry: &ring::Geometry, turn: f64) -> Option<MenuAt> {
    let bounds = svg.cast::<Element>()?.get_bounding_client_rect();
    let (x, y) = geometry.at(turn, geometry.band.1);
    let scale = bounds.width() / geometry.size.0;
    Some(MenuAt { unit: Unit::Node(NodeId(0)), x: bounds.left() + x * scale, y: bounds.top() + y * scale })
}
