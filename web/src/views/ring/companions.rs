use crate::{
    components::{Dispatch, Follow, Layer, figure, use_width},
    state::State,
    views::surface::{Handlers, Surface},
};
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
    pub(super) state: Shared<State>,
    pub(super) keys: Option<Shared<KeyCloud>>,
    pub(super) highlighted: Option<Part>,
    pub(super) dispatch: Dispatch,
    pub(super) handlers: Handlers,
}

/// Each node's share of the ring, for the place below the headline. For the drawer, that and the path of the followed key.
pub(crate) fn companions(props: &Companions) -> [Html; 2] {
    let Companions { state, dispatch, handlers, .. } = props.clone();
    let (run, owners) = (state.run().clone(), html! { <Owners ..props.clone() /> });
    let why = html! {
        <>
            <Surface class="shares" {handlers} {state} dispatch={dispatch.clone()}>{ owners.clone() }</Surface>
            <Follow run={run.clone()} {dispatch} />
            <Walk run={run.clone()} />
        </>
    };
    [if run.scenario().now().nodes().len() <= 8 { owners } else { Html::default() }, why]
}

#[derive(PartialEq, Properties)]
struct WalkProps {
    run: Shared<Run>,
}

#[component]
fn Walk(WalkProps { run }: &WalkProps) -> Html {
    let root = use_node_ref();
    let size = Size { width: use_width(&root, 310).into(), height: 4_000.0 };
    let label = || format!("{}. {}", ring::walk_title(run), ring::why_text(run));
    html! { <div ref={root}>{ for ring::walk(run, size).map(|walk| figure("walk", &Shared::new(walk), label())) }</div> }
}

/// A chart with one row per node. Each row is a button.
#[component]
fn Owners(Companions { state, keys, highlighted, .. }: &Companions) -> Html {
    let (root, run) = (use_node_ref(), state.run());
    let width = use_width(&root, 310);
    let chosen = match highlighted {
        Some(Part::Unit(Unit::Node(id))) => Some(*id),
        Some(Part::Range(at)) if (*at as usize) < run.ring().len() => Some(run.ring().node_at(*at as usize)),
        _ => None,
    };
    let chart = use_memo((run.clone(), keys.clone(), chosen, width), |(run, keys, chosen, width)| {
        ring::ownership(run, keys.as_deref(), *chosen, f64::from(*width))
    });
    let title = ring::shares_title(run);
    html! {
        <section ref={root} class="owned">
            <h2>{ &title }</h2>
            <div class="figure" role="group" aria-label={format!("{title}: press a node to change it")}><Layer layer={Shared(chart)} /></div>
            <p class="note">{ balance(run) }</p>
        </section>
    }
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
