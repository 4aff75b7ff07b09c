//! Tests which views each example offers.

use super::run;
use quorate_core::{
    results::Run,
    scenario::{Edit, parse, preset},
    util::Named,
};
use quorate_figures::catalog::VIEWS;

#[test]
fn every_example_offers_up_to_three_views_that_have_something_to_show() {
    for preset in preset::all() {
        assert!((1..=3).contains(&preset.views.len()), "{}", preset.id);
        for pane in preset.views {
            let scenario = preset.scenario().edited(&Edit::set("show", pane.id())).expect("a view");
            let view = VIEWS.into_iter().find(|view| view.pane == *pane).expect("a view");
            let checked = (view.check)(&Run::new(scenario)).map_err(|obstacle| obstacle.reason);
            assert_eq!(checked, Ok(()), "{} in the view {}", preset.id, view.title);
        }
    }
}

#[test]
fn replaying_a_change_compares_both_clusters_with_the_new_setting() {
    let quarter = run("quarter");
    let more = Edit::Replay("vnodes", "150".into());
    let scenario = quarter.scenario().edited(&more).expect("another number of tokens");
    assert_eq!((scenario.now().vnodes(), scenario.before().vnodes()), (150, 150));
    assert_eq!((scenario.now().nodes().len(), scenario.before().nodes().len()), (4, 3));
    let moved = Run::new(scenario.clone()).movement().share;
    assert!(moved.approx() < 0.34, "only the share of the fourth node moves: {moved:?}");
    assert_eq!(parse(&scenario.address()).scenario, scenario, "the link keeps both");
}
