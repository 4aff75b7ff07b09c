//! Accounts for every line of a scenario: a setting reaches a simulation or a view, and an event happens to somebody. Whatever
//! doesn't is reported here, for warnings and to keep an expectation from being "met".

mod events;
mod plot;
mod settings;
mod takeover;

pub use events::{Idle, IdleEvent, idle_events, idle_in};
pub use plot::{IdleLine, idle_in_plot, idle_lines};
pub use settings::{Unused, is_left_out, unused, unused_settings};

use super::expect::judge;
use alloc::vec::Vec;
use quorate_model::{
    scenario::{Pane, Scenario},
    util::Named,
};

/// The views that a setup reaches: those that are shown, and those that answer its expectations.
fn panes(setup: &Scenario) -> Vec<Pane> {
    let judges: Vec<Pane> = setup.expectations().iter().filter_map(|it| judge(setup, it)).collect();
    let all = Pane::words().into_iter().map(|(_, pane)| pane);
    all.filter(|pane| setup.shows(*pane) || judges.contains(pane)).collect()
}

pub(super) fn setups(scenario: &Scenario) -> Vec<Scenario> {
    (0..scenario.setup_count()).map(|at| scenario.only_setup(at)).collect()
}
