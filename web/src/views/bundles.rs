//! Defines the groups of views that load together, and tracks which have loaded. The ring is always available.

use super::{
    Draw, board, draw_with,
    quorums::QuorumsView,
    racks::RacksView,
    ring::RingView,
    stale_reads::StaleReadsView,
    timeline::{IN_WIDGETS, ON_PAGE},
};
use crate::{
    controls::{self, Special},
    parts::{NotLoaded, part},
};
use quorate_core::{
    results::{Engines, Run},
    scenario::{Pane, Scenario},
};
use quorate_figures::catalog;
use quorate_figures::{
    Shared, clocks, commit, elections, groups, hot_spots, leaders, merging, moving,
    picture::Element,
    queries, quorums, racks, ranges, ring, stale_reads, timeline,
    view::{Entry, Results, View},
};
use std::cell::{Cell, RefCell};
use yew::platform::spawn_local;

/// A group of views, and the code that only they need.
pub(crate) struct ViewBundle {
    /// Views with their components. A view without a component is shown as a static picture.
    views: &'static [(&'static View, Option<Draw>)],
    controls: &'static [Special],
    pub(crate) engines: Engines,
}

static FIRST: ViewBundle = ViewBundle {
    views: &[(&ring::IN_WIDGETS, Some(draw_with::<RingView>))],
    controls: &[],
    engines: Engines::NONE,
};

/// The playground's version of the ring, which has more text and controls.
static PLAYGROUND: ViewBundle = ViewBundle {
    views: &[(&ring::VIEW, Some(draw_with::<RingView>))],
    controls: &controls::PLAYGROUND,
    engines: Engines::NONE,
};

part!(
    timeline_part in timeline: ViewBundle = ViewBundle {
        views: &[(&timeline::VIEW, Some(|props, _| ON_PAGE.draw(props)))],
        controls: &controls::TIMELINE,
        engines: Engines::SIMULATOR,
    }
);
part!(
    widget_timeline_part in widget_timeline: ViewBundle = ViewBundle {
        views: &[(&timeline::IN_WIDGETS, Some(|props, _| IN_WIDGETS.draw(props)))],
        controls: &[],
        engines: Engines::SIMULATOR,
    }
);
part!(
    quorums_part in quorums: ViewBundle = ViewBundle {
        views: &[
            (&quorums::VIEW, Some(draw_with::<QuorumsView>)),
            (&stale_reads::VIEW, Some(draw_with::<StaleReadsView>)),
        ],
        controls: &controls::LATENCY,
        engines: Engines::NONE,
    }
);
part!(
    racks_part in racks: ViewBundle = ViewBundle {
        views: &[(&racks::VIEW, Some(draw_with::<RacksView>))],
        controls: &controls::RACKS,
        engines: Engines::RACKS,
    }
);
part!(
    leaders_part in leaders: ViewBundle = ViewBundle {
        views: &[
            (&leaders::VIEW, Some(|props, _| board::draw(&leaders::BOARD, props))),
            (&merging::VIEW, Some(|props, _| board::draw(&merging::BOARD, props))),
        ],
        controls: &controls::LEADERS,
        engines: Engines::NONE,
    }
);
part!(
    load_part in load: ViewBundle = ViewBundle {
        views: &[
            (&hot_spots::VIEW, Some(|props, _| board::draw(&hot_spots::BOARD, props))),
            (&ranges::VIEW, Some(|props, _| board::draw(&ranges::BOARD, props))),
            (&queries::VIEW, Some(|props, _| board::draw(&queries::BOARD, props))),
            (&moving::VIEW, Some(|props, _| board::draw(&moving::BOARD, props))),
        ],
        controls: &[],
        engines: Engines::NONE,
    }
);
part!(
    consensus_part in consensus: ViewBundle = ViewBundle {
        views: &[
            (&elections::VIEW, Some(|props, _| board::draw(&elections::BOARD, props))),
            (&groups::VIEW, Some(|props, _| board::draw(&groups::BOARD, props))),
            (&clocks::VIEW, Some(|props, _| board::draw(&clocks::BOARD, props))),
        ],
        controls: &controls::LATENCY,
        engines: Engines::NONE,
    }
);
part!(
    changes_part in changes: ViewBundle = ViewBundle {
        views: &[(&commit::VIEW, Some(|props, _| board::draw(&commit::BOARD, props)))],
        controls: &[],
        engines: Engines::NONE,
    }
);

thread_local! {
    static LOADED: RefCell<Vec<&'static ViewBundle>> = RefCell::new(vec![&FIRST]);
    static HAS_PLAYGROUND: Cell<bool> = const { Cell::new(false) };
}

/// Loads the part that contains a view.
pub(crate) async fn load(pane: Pane) -> Result<&'static ViewBundle, NotLoaded> {
    let part = match pane {
        Pane::Time if HAS_PLAYGROUND.get() => timeline_part().await?,
        Pane::Time => widget_timeline_part().await?,
        Pane::Quorum | Pane::Stale => quorums_part().await?,
        Pane::Leaders | Pane::Merging => leaders_part().await?,
        Pane::Ranges | Pane::Load | Pane::Queries | Pane::Moving => load_part().await?,
        Pane::Raft | Pane::Groups | Pane::Clocks => consensus_part().await?,
        Pane::Commit => changes_part().await?,
        Pane::Racks => racks_part().await?,
        Pane::Ring => &FIRST,
    };
    add(part);
    Ok(part)
}

/// Switches from the views of widgets to those of the playground.
pub(crate) fn add_playground() {
    HAS_PLAYGROUND.set(true);
    add(&PLAYGROUND);
}

/// Registers a loaded part. If an earlier part provides the same view, the new part's version takes precedence.
fn add(part: &'static ViewBundle) {
    LOADED.with_borrow_mut(|loaded| {
        if !loaded.iter().any(|other| std::ptr::eq(*other, part)) {
            loaded.insert(0, part);
            controls::add_custom(part.controls);
        }
    });
}

/// Loads a view in the background, so that it is ready when the reader opens it.
pub(crate) fn prefetch(entry: &Entry) {
    let pane = entry.pane;
    // Ignore errors. The view retries when it is opened, and reports any failure then.
    spawn_local(async move { drop(load(pane).await) });
}

/// Looks up a loaded view, along with its component and the part that provides it.
pub(crate) fn component(pane: Pane) -> Option<(&'static View, Option<Draw>, &'static ViewBundle)> {
    let find = |part: &&'static ViewBundle| {
        let (view, draw) = part.views.iter().find(|(view, _)| view.pane == pane)?;
        Some((*view, *draw, *part))
    };
    LOADED.with_borrow(|loaded| loaded.iter().find_map(find))
}

/// Looks up a view. `None` if it hasn't loaded yet.
pub(crate) fn find(pane: Pane) -> Option<&'static View> {
    component(pane).map(|(view, ..)| view)
}

/// The scenario's views from top to bottom, skipping any that haven't loaded.
pub(crate) fn shown(scenario: &Scenario) -> Vec<&'static View> {
    catalog::shown_entries(scenario).filter_map(|entry| find(entry.pane)).collect()
}

/// The results that all views and controls of a page share.
pub(crate) fn shared_results(run: Shared<Run>) -> Results {
    let played = shown(run.scenario()).into_iter().filter(|view| view.has_player);
    played.fold(Results::new(run), |results, view| (view.add_results)(results))
}

/// The picture of the first view that a scenario shows. `None` if it could not be loaded.
pub(crate) async fn picture(scenario: Scenario, width: f64) -> Option<Element> {
    let pane = catalog::shown_entries(&scenario).next()?.pane;
    let engines = load(pane).await.ok()?.engines;
    let (run, view) = (Run::with(engines, scenario), find(pane)?);
    (view.picture)(&Results::for_views(Shared::new(run), [view]), width)
}
