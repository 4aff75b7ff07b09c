use crate::components::{Dispatch, Follow, MenuAt, NodeChart, figure, use_width};
use quorate_core::{results::Run, util::Unit, workload::KeyCloud};
use quorate_figures::{
    Shared,
    picture::Part,
    ring::{self, Size},
};
use yew::prelude::*;

/// Properties for the text and controls shown around the ring.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Companions {
    pub(super) run: Shared<Run>,
    pub(super) keys: Option<Shared<KeyCloud>>,
    pub(super) highlighted: Option<Part>,
    /// The width of the ring in pixels.
    pub(super) width: u32,
    pub(super) dispatch: Dispatch,
    pub(super) on_menu: Callback<MenuAt>,
    pub(super) on_highlight: Callback<Option<Part>>,
}

/// Renders two blocks: the path of the key that the user follows (shown below the ring), and each node's share of the ring.
pub(crate) fn companions(props: Companions) -> [Html; 2] {
    let (run, dispatch) = (props.run.clone(), props.dispatch.clone());
    [
        html! { <Walk run={run.clone()} width={props.width} /> },
        html! { <><Owners ..props /><Follow {run} {dispatch} /></> },
    ]
}

#[derive(PartialEq, Properties)]
struct WalkProps {
    run: Shared<Run>,
    width: u32,
}

#[component]
fn Walk(WalkProps { run, width }: &WalkProps) -> Html {
    let size = Size { width: f64::from(*width), height: 4_000.0 };
    let label = || format!("{}. {}", ring::walk_title(run), ring::why_text(run));
    html! { { for ring::walk(run, size).map(|walk| figure("walk", &Shared::new(walk), label())) } }
}

#[component]
fn Owners(Companions { run, keys, highlighted, on_menu, on_highlight, .. }: &Companions) -> Html {
    let root = use_node_ref();
    let width = use_width(&root, 416, run.scenario().text());
    let chosen = match highlighted {
        Some(Part::Unit(Unit::Node(id))) => Some(*id),
        Some(Part::Range(at)) if (*at as usize) < run.ring().len() => Some(run.ring().node_at(*at as usize)),
        _ => None,
    };
    let chart = use_memo((run.clone(), keys.clone(), chosen, width), |(run, keys, chosen, width)| {
        ring::ownership(run, keys.as_deref(), *chosen, f64::from(*width))
    });
    let title = ring::shares_title(run);
    html! { <div ref={root}><NodeChart {title} chart={Shared(chart)} note={balance(run)} {on_menu} {on_highlight} /></div> }
}

/// A caption on how evenly the data is spread, such as "The fullest node holds 1.04 times the
/// average."
fn balance(run: &Run) -> String {
    if run.ring().is_empty() {
        return String::new();
    }
    let changed = if run.scenario().compares_token_rules() {
        "Bars show exact shares, and dashes those with the other token positions. "
    } else if run.movement().ranges.is_empty() {
        ""
    } else {
        "Bars show exact shares, and dashes the old ones. "
    };
    format!("{changed}{}", ring::evenness(run))
}
