use super::{
    Dispatch, focus,
    form_elements::{button, field, forward_click, refusal},
    forward,
};
use crate::state::Action;
use quorate_core::{
    results::Run,
    scenario::{Edit, Text},
    util::{Unit, limit},
};
use quorate_figures::{Shared, picture::px, ring, text};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// The node, rack or data centre whose menu is open, and the click's position in the window.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct MenuAt {
    pub(crate) unit: Unit,
    pub(crate) x: f64,
    pub(crate) y: f64,
}

#[derive(Properties, PartialEq)]
pub(crate) struct UnitMenuProps {
    pub(crate) run: Shared<Run>,
    pub(crate) at: MenuAt,
    pub(crate) dispatch: Dispatch,
    pub(crate) on_close: Callback<()>,
    /// Zooms in on a rack or node. `None` if racks aren't shown.
    #[prop_or_default]
    pub(crate) on_look: Option<Callback<Unit>>,
}

/// Rejected input, kept so that the user can correct it.
struct Refused {
    why: String,
    name: &'static str,
    typed: String,
}

/// The focused element, also within a shadow root.
pub(crate) fn focused(root: &NodeRef) -> Option<Element> {
    let root = root.cast::<web_sys::Node>()?.get_root_node();
    match root.dyn_ref::<web_sys::ShadowRoot>() {
        Some(shadow) => shadow.active_element(),
        None => crate::browser::document().active_element(),
    }
}

/// Places a menu at a point in the window and moves the focus into it. The focus is restored when `of` changes or the menu
/// closes.
#[hook]
pub(crate) fn use_popup<T: PartialEq + 'static>(of: T, point: (f64, f64)) -> NodeRef {
    let root = use_node_ref();
    let menu = root.clone();
    use_effect_with(of, move |_| {
        let back = focused(&menu);
        if let Some(menu) = menu.cast::<HtmlElement>() {
            place_popup(&menu, point);
            // Focus the current choice, or the first button if there is none.
            let find = |selector| menu.query_selector(selector).ok().flatten();
            if let Some(first) = find("[aria-current]").or_else(|| find("button")) {
                focus(&first);
            }
        }
        move || {
            if let Some(back) = back {
                focus(&back);
            }
        }
    });
    root
}

/// The menu of a node, rack or data centre.
#[component]
pub(crate) fn UnitMenu(props: &UnitMenuProps) -> Html {
    let UnitMenuProps { run, at, on_close, on_look, .. } = props;
    let root = use_popup(*at, (at.x, at.y));
    let refused = use_state(|| None::<Refused>);
    let (now, unit) = (run.scenario().now(), at.unit);
    if !now.has_unit(unit) {
        return Html::default();
    }
    let name = quorate_figures::racks::text::unit(now, unit);
    let short = text::short(&name);
    let is_down = !now.nodes().iter().any(|node| node.is_in(unit) && !now.is_down(node.id));
    let power = if is_down { format!("Restart {short}") } else { format!("Stop {short}") };
    let can_look = matches!(unit, Unit::Node(_) | Unit::Rack(_));
    let look = on_look.as_ref().filter(|_| can_look).map(|on_look| {
        let (on_look, on_close) = (on_look.clone(), on_close.clone());
        let onclick = Callback::from(move |_: MouseEvent| {
            on_close.emit(());
            on_look.emit(unit);
        });
        button("look", "", format!("Show only {short}"), false, onclick)
    });
    let onkeydown =
        forward(on_close, |event: KeyboardEvent| (event.key() == "Escape").then(|| event.stop_propagation()));
    html! {
        <>
            <div class="veil" onclick={forward_click(on_close)} />
            <div ref={root} class="menu" role="dialog" aria-label={format!("{name}: menu")} {onkeydown}>
                <h3>{ &name }</h3>
                <p class="fact">{ fact(run, unit) }</p>
                { button("power", "", power, false, edits(props, Edit::Power(unit, is_down))) }
                { for look }
                { of_unit(props, &short, &refused) }
                { refusal(refused.as_ref().map(|refused| refused.why.clone())) }
                { button("close", "", "Close".into(), false, forward_click(on_close)) }
            </div>
        </>
    }
}

/// A handler that applies an edit and closes the menu.
fn edits(UnitMenuProps { dispatch, on_close, .. }: &UnitMenuProps, edit: Edit) -> Callback<MouseEvent> {
    let (dispatch, on_close) = (dispatch.clone(), on_close.clone());
    Callback::from(move |_: MouseEvent| {
        on_close.emit(());
        dispatch.emit(Action::Edit(edit.clone()));
    })
}

/// The menu's buttons and fields, which differ for nodes, racks and data centres.
fn of_unit(props: &UnitMenuProps, short: &str, refused: &UseStateHandle<Option<Refused>>) -> Html {
    let (now, unit) = (props.run.scenario().now(), props.at.unit);
    let act = |name, label: String, is_off, edit| button(name, "", label, is_off, edits(props, edit));
    let rename = || entry(props, refused, ("rename", "Name", "Rename"), now.name_of(unit), rename);
    match unit {
        Unit::Node(id) => {
            let weight = ("weight", "Capacity (100 = normal)", "Apply");
            html! {
                <>
                    { act("remove-this", format!("Remove {short}"), now.nodes().len() == 1, Edit::RemoveNode(id)) }
                    { rename() }
                    { entry(props, refused, weight, now.weight(id).to_string(), weigh) }
                </>
            }
        }
        Unit::Rack(rack) => {
            let sites = now.sites();
            let Some(site) = sites.iter().find(|site| site.rack == rack).copied() else {
                return Html::default();
            };
            let next = text::short(&now.name(now.next_id()));
            html! {
                <>
                    { act("add-here", format!("Add {next} here"), false, Edit::AddNodeAt(site)) }
                    { rename() }
                    { act("add-rack", "Add another rack".into(), false, Edit::AddRack(site.dc)) }
                    { act("remove-this", format!("Remove {short} and its nodes"), sites.len() == 1, Edit::RemoveRack(site)) }
                </>
            }
        }
        Unit::Dc(dc) => {
            html! { <>{ rename() }{ act("add-rack", "Add a rack".into(), false, Edit::AddRack(dc)) }</> }
        }
        Unit::Area(_) => Html::default(),
    }
}

/// A text field with a submit button. Rejected input stays in the field.
fn entry(
    UnitMenuProps { at, dispatch, on_close, .. }: &UnitMenuProps,
    refused: &UseStateHandle<Option<Refused>>,
    (name, label, does): (&'static str, &'static str, &'static str),
    value: String,
    read: fn(&str, Unit) -> Result<Edit, String>,
) -> Html {
    let typed = refused.as_ref().filter(|refused| refused.name == name).map(|refused| refused.typed.clone());
    let onsubmit = {
        let (dispatch, on_close, refused, unit) =
            (dispatch.clone(), on_close.clone(), refused.setter(), at.unit);
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let form = event.target().and_then(|form| form.dyn_into::<Element>().ok());
            let Some(typed) = form.and_then(|form| value_of(&form, "input")) else { return };
            match read(&typed, unit) {
                Ok(edit) => {
                    on_close.emit(());
                    dispatch.emit(Action::Edit(edit));
                }
                Err(why) => refused.set(Some(Refused { why, name, typed })),
            }
        })
    };
    html! { <form {onsubmit}>{ field(label, name, "text", typed.unwrap_or(value)) }<button type="submit">{ does }</button></form> }
}

/// The value of the form's input that matches `selector`.
pub(crate) fn value_of(form: &Element, selector: &str) -> Option<String> {
    let input = form.query_selector(selector).ok().flatten()?;
    Some(input.dyn_into::<HtmlInputElement>().ok()?.value())
}

fn fact(run: &Run, unit: Unit) -> String {
    let now = run.scenario().now();
    let Unit::Node(id) = unit else {
        let nodes = now.nodes().iter().filter(|node| node.is_in(unit)).count() as u32;
        return format!("It has {}.", text::several(nodes, "node", "nodes"));
    };
    if let Some((racks, place)) = run.racks().and_then(|racks| Some((racks, racks.layout().place_of(id)?))) {
        return format!("It stores {}.", quorate_figures::racks::text::node_load(racks, place, 999.0));
    }
    let tokens = now.token_count(id);
    let noun = if tokens == 1 { "token" } else { "tokens" };
    let share = ring::shares(run).into_iter().find(|share| share.id == id).and_then(|share| share.now);
    let verb = if ring::shows_copies(run) { "stores" } else { "owns" };
    match share {
        Some(share) => {
            format!(
                "It {verb} {} of the data, with {} {noun}.",
                text::share(share),
                text::counted(tokens.into())
            )
        }
        None => "It is down. Other nodes have taken over its data.".into(),
    }
}

fn rename(name: &str, unit: Unit) -> Result<Edit, String> {
    Text::new(name).map(|name| Edit::Rename(unit, name)).map_err(|error| format!("This name {error}."))
}

fn weigh(weight: &str, unit: Unit) -> Result<Edit, String> {
    let Unit::Node(id) = unit else { return Err("Only nodes have a capacity.".into()) };
    let weight = weight.trim().parse().map_err(|_| {
        format!("The capacity must be a whole number between 1 and {}.", limit::WEIGHT_PERCENT)
    })?;
    Ok(Edit::Weigh(id, weight))
}

/// Positions a menu or tooltip next to a point, keeping it inside the window.
pub(crate) fn place_popup(menu: &HtmlElement, (at_x, at_y): (f64, f64)) {
    let style = menu.style();
    let Some(parent) = menu.offset_parent() else { return };
    let bounds = parent.get_bounding_client_rect();
    let (width, height) = (f64::from(menu.offset_width()), f64::from(menu.offset_height()));
    let (window_width, window_height) = crate::browser::window_size();
    let x = at_x.min(window_width - width - 8.0).max(8.0) - bounds.left();
    let y = (at_y + 6.0).min(window_height - height - 8.0).max(8.0) - bounds.top();
    // Set the style through the DOM API, which the content security policy allows.
    let _ = style.set_property("left", &(px(x) + "px"));
    let _ = style.set_property("top", &(px(y) + "px"));
}

/// A callback that powers a unit off if any of its nodes is running, and powers it on otherwise.
pub(crate) fn power_toggle(dispatch: &Dispatch, run: &Shared<Run>) -> Callback<Unit> {
    let run = run.clone();
    dispatch.reform(move |unit: Unit| {
        let now = run.scenario().now();
        let is_on = now.nodes().iter().any(|node| node.is_in(unit) && !now.is_down(node.id));
        Action::Edit(Edit::Power(unit, !is_on))
    })
}
