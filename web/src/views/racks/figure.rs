use crate::components::{Layer, MenuAt, SharedElement, focus, form_elements::button};
use quorate_core::{
    results::{Racks, Run},
    util::{DcId, NodeId, PartitionId, RackId, Unit},
};
use quorate_figures::{
    Shared,
    picture::{Part, px, view_box},
    racks,
};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, EventTarget};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct RacksFigureProps {
    pub(super) run: Shared<Run>,
    pub(super) width: u32,
    pub(super) view: racks::View,
    /// The partition whose replicas are outlined.
    pub(super) chosen: Option<usize>,
    /// The picture part that is highlighted, whether from this view or another.
    pub(super) highlighted: Option<Part>,
    pub(super) on_highlight: Callback<Option<Part>>,
    /// Called with a partition's index when it is clicked.
    pub(super) on_choose: Callback<usize>,
    /// Powers a unit, such as a node or rack, off or on.
    pub(super) on_power: Callback<Unit>,
    pub(super) on_menu: Callback<MenuAt>,
    /// Zooms in on a unit. `None` shows all racks again.
    pub(super) on_zoom: Callback<Option<Unit>>,
}

/// The minimum width for showing two clusters side by side instead of stacked.
const SIDE_BY_SIDE: u32 = 620;

/// Draws the racks, with a strip below them that shows which partitions are still available. Supports the mouse and the arrow keys.
/// If two placements are compared, both clusters are shown.
#[component]
pub(super) fn RacksFigure(props: &RacksFigureProps) -> Html {
    let RacksFigureProps { run, width, view, chosen, highlighted, .. } = props;
    let is_pair = run.racks_other().is_some();
    let is_side_by_side = is_pair && *width >= SIDE_BY_SIDE;
    let each = if is_side_by_side { (width - 24) / 2 } else { *width };
    let still = use_memo((run.clone(), each, *view), |(run, width, view)| {
        let drawn = |racks: &Racks| {
            let still = racks::static_layers(run, racks, *view, f64::from(*width));
            let (strip, height) = racks::strip(racks, f64::from(*width));
            let layers = Shared::new(still.layers) as SharedElement;
            (still.layout, layers, Shared::new(strip) as SharedElement, (f64::from(*width), height))
        };
        [run.racks().map(drawn), run.racks_other().map(drawn)]
    });
    let figure = |is_other: bool| {
        let racks = shown(run, is_other)?;
        let (layout, layers, strip, strip_size) = still[usize::from(is_other)].as_ref()?;
        let outlines = racks::chosen(run, racks, layout, *chosen, *highlighted);
        let (width, height) = layout.size;
        let title = is_pair.then(|| html! { <h2>{ racks::text::system_name(racks) }</h2> });
        let strip_height = strip_size.1;
        Some(html! {
            <div class="cluster">
                { for title }
                <svg class="picture racks" viewBox={view_box(layout.size)} width={px(width)} height={px(height)} role="group" aria-label={racks::text::title(racks)} font-family={quorate_figures::picture::FONT}>
                    <Layer layer={layers.clone()} />
                    <Layer layer={Shared(Rc::new(outlines)) as SharedElement} />
                </svg>
                <svg class="picture strip" viewBox={view_box(*strip_size)} width={px(width)} height={px(strip_height)} role="img" aria-label={racks::strip_label(racks)} font-family={quorate_figures::picture::FONT}>
                    <Layer layer={strip.clone()} />
                </svg>
            </div>
        })
    };
    let hint =
        run.racks().zip(still[0].as_ref()).map(|(racks, (layout, ..))| racks::text::hint(racks, layout));
    let back = (*view != racks::View::All).then(|| {
        let onclick = props.on_zoom.reform(|_: MouseEvent| None);
        button("all-racks", "", "← All racks".into(), false, onclick)
    });
    let light = |target: Option<EventTarget>| match part_of(target)?.0 {
        part @ (Part::Partition(_) | Part::Unit(Unit::Node(_))) => Some(part),
        Part::Look(unit @ Unit::Node(_)) => Some(Part::Unit(unit)),
        _ => None,
    };
    let onpointerover = props.on_highlight.reform(move |event: PointerEvent| light(event.target()));
    let onpointerleave = props.on_highlight.reform(|_: PointerEvent| None);
    let onfocusin = props.on_highlight.reform(move |event: FocusEvent| light(event.target()));
    let onfocusout = props.on_highlight.reform(|_: FocusEvent| None);
    html! {
        <div class={classes!("racks-figure", is_side_by_side.then_some("pair"))} onclick={click(props)} oncontextmenu={context_menu(props)} {onpointerover} {onpointerleave} {onfocusin} {onfocusout} onkeydown={keydown(props)}>
            <p class="note hint">{ for hint }</p>
            { for back }
            { for figure(false) }
            { for figure(true) }
        </div>
    }
}

fn click(props: &RacksFigureProps) -> Callback<MouseEvent> {
    let (on_choose, on_power, on_zoom) =
        (props.on_choose.clone(), props.on_power.clone(), props.on_zoom.clone());
    Callback::from(move |event: MouseEvent| match part_of(event.target()) {
        Some((Part::Partition(id), _)) => on_choose.emit(id.0 as usize - 1),
        Some((Part::Look(unit), _)) => on_zoom.emit(Some(unit)),
        Some((Part::Unit(unit), _)) => on_power.emit(unit),
        _ => {}
    })
}

fn context_menu(props: &RacksFigureProps) -> Callback<MouseEvent> {
    let on_menu = props.on_menu.clone();
    Callback::from(move |event: MouseEvent| {
        if let Some((Part::Unit(unit) | Part::Look(unit), _)) = part_of(event.target()) {
            event.prevent_default();
            let (x, y) = (f64::from(event.client_x()), f64::from(event.client_y()));
            on_menu.emit(MenuAt { unit, x, y });
        }
    })
}

/// The comparison cluster if `is_other` is set, otherwise the main one.
fn shown(run: &Run, is_other: bool) -> Option<&Racks> {
    if is_other { run.racks_other() } else { run.racks() }
}

/// Finds the part of the picture that contains an event's target, and that part's DOM element.
fn part_of(target: Option<EventTarget>) -> Option<(Part, Element)> {
    let element = target?.dyn_into::<Element>().ok()?.closest("[data-part]").ok()??;
    let name = element.get_attribute("data-part")?;
    let (look, id) = match name.strip_prefix("look-") {
        Some(id) => (true, id),
        None => (false, name.as_str()),
    };
    let number = id.get(1..)?.parse().ok()?;
    let part = match id.chars().next()? {
        'p' => Part::Partition(PartitionId(number)),
        'n' => Part::Unit(Unit::Node(NodeId(number))),
        'r' => Part::Unit(Unit::Rack(RackId(number))),
        'd' => Part::Unit(Unit::Dc(DcId(number))),
        _ => return None,
    };
    match part {
        Part::Unit(unit) if look => Some((Part::Look(unit), element)),
        part => Some((part, element)),
    }
}

/// The keyboard handler. Up and down step through racks and nodes, and left and right step through all parts. `k` toggles the
/// power. Enter opens the menu or selects a partition.
fn keydown(props: &RacksFigureProps) -> Callback<KeyboardEvent> {
    let (on_power, on_menu, on_choose, on_zoom) =
        (props.on_power.clone(), props.on_menu.clone(), props.on_choose.clone(), props.on_zoom.clone());
    Callback::from(move |event: KeyboardEvent| {
        let Some((part, element)) = part_of(event.target()) else { return };
        let key = event.key();
        match (key.as_str(), part) {
            ("ArrowDown", _) => step(&element, 1, true),
            ("ArrowUp", _) => step(&element, -1, true),
            ("ArrowRight", _) => step(&element, 1, false),
            ("ArrowLeft", _) => step(&element, -1, false),
            ("Escape", _) => on_zoom.emit(None),
            ("k" | "Delete" | " ", Part::Unit(unit)) => on_power.emit(unit),
            ("Enter" | " ", Part::Partition(id)) => on_choose.emit(id.0 as usize - 1),
            ("Enter" | " ", Part::Look(unit)) => on_zoom.emit(Some(unit)),
            ("Enter" | "ContextMenu", Part::Unit(unit)) => {
                let bounds = element.get_bounding_client_rect();
                let x = bounds.left() + bounds.width().min(120.0) / 2.0;
                on_menu.emit(MenuAt { unit, x, y: bounds.top() + 24.0 });
            }
            _ => return,
        }
        event.prevent_default();
    })
}

/// Moves the focus to the next or previous part. With `units_only`, it stops only at racks and nodes.
fn step(element: &Element, by: i32, units_only: bool) {
    let wanted = if units_only { "[role=button]:not([data-part^=p])" } else { "[role=button]" };
    let Some(svg) = element.closest("svg").ok().flatten() else { return };
    let Ok(all) = svg.query_selector_all("[data-part][role=button]") else { return };
    let parts: Vec<Element> =
        (0..all.length()).filter_map(|at| all.get(at)?.dyn_into::<Element>().ok()).collect();
    let Some(mut at) = parts.iter().position(|part| part == element) else { return };
    loop {
        let next = at as i32 + by;
        let Some(part) = usize::try_from(next).ok().and_then(|next| parts.get(next)) else { return };
        if part.matches(wanted).unwrap_or(false) {
            return focus(part);
        }
        at = next as usize;
    }
}
