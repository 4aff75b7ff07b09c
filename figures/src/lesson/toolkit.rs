//! The code that a lesson's figures need. It comes in several sets, so that a lesson about the ring doesn't download a simulator.

use super::{
    Scene,
    numbers::{self, Number},
    picture,
};
use crate::catalog;
use crate::{
    clocks, commit, elections, groups, hot_spots, leaders, lesson, merging, moving,
    picture::Element,
    queries, quorums,
    racks::{self, racks_alone},
    ranges, ring, stale_reads, timeline,
    view::View,
};
use quorate_model::{
    results::Engines,
    scenario::{Pane, Scenario},
};

pub struct Toolkit {
    /// The toolkit's views, in page order.
    pub(super) views: &'static [&'static View],
    pub(super) engines: Engines,
    /// The placeholders that texts can use, in addition to those about keys and servers.
    pub(super) numbers: &'static [&'static [Number]],
    /// Draws the messages of a run at a width in pixels. The flag adds heartbeats.
    pub(super) sequences: fn(&Scene, f64, bool) -> Vec<Element>,
    pub(super) legend: fn(&Scene, bool) -> Option<Element>,
}

/// A view as a lesson shows it: with the compact form of its board as the picture.
macro_rules! compact {
    ($view:ident) => {
        View {
            picture: |results, width| {
                let draw = const { $view::BOARD.draw };
                Some(draw(results, width, true).picture($view::ENTRY.title))
            },
            ..$view::VIEW.bare()
        }
    };
}

const EMPTY: Toolkit = Toolkit {
    views: &[],
    engines: Engines::NONE,
    numbers: &[],
    sequences: |_, _, _| Vec::new(),
    legend: |_, _| None,
};

pub static PARTITIONING: Toolkit = Toolkit {
    views: &[
        &View { picture: |results, width| racks_alone(&results.run, width), ..racks::VIEW.bare() },
        &ring::VIEW.bare(),
    ],
    engines: Engines::RACKS,
    ..EMPTY
};

pub static REPLICATION: Toolkit = Toolkit {
    views: &[
        &View { picture: |_, _| None, ..timeline::VIEW.bare() },
        &quorums::VIEW.bare(),
        &stale_reads::VIEW.bare(),
    ],
    engines: Engines::SIMULATOR,
    numbers: &[numbers::REPLICATION],
    sequences: picture::sequences,
    legend: picture::sequence_legend,
};

pub static CONFLICTS: Toolkit = Toolkit {
    views: &[&compact!(leaders), &merging::VIEW.bare()],
    numbers: &[numbers::REPLICATION],
    ..EMPTY
};

pub static LOAD: Toolkit = Toolkit {
    views: &[&compact!(hot_spots), &compact!(ranges), &compact!(queries), &compact!(moving)],
    numbers: &[lesson::load::NUMBERS, lesson::moving::NUMBERS],
    ..EMPTY
};

pub static CONSENSUS: Toolkit = Toolkit {
    views: &[&compact!(elections), &groups::VIEW.bare(), &compact!(clocks)],
    numbers: &[lesson::elections::NUMBERS, lesson::clocks::NUMBERS],
    ..EMPTY
};

pub static CHANGES: Toolkit =
    Toolkit { views: &[&compact!(commit)], numbers: &[lesson::commit::NUMBERS], ..EMPTY };

/// Identifies a toolkit without linking in its code. Each has a program in `tools/src/bin`, such as `lesson-load.rs`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Scope {
    Partitioning,
    Replication,
    Conflicts,
    Load,
    Consensus,
    Changes,
}

impl Scope {
    /// The scope of the first view that a scenario shows.
    pub(super) fn of(scenario: &Scenario) -> Self {
        Scope::of_view(catalog::shown_entries(scenario).next().map_or(Pane::Ring, |entry| entry.pane))
    }

    const fn of_view(pane: Pane) -> Self {
        match pane {
            Pane::Ring | Pane::Racks => Scope::Partitioning,
            Pane::Time | Pane::Quorum | Pane::Stale => Scope::Replication,
            Pane::Leaders | Pane::Merging => Scope::Conflicts,
            Pane::Ranges | Pane::Load | Pane::Queries | Pane::Moving => Scope::Load,
            Pane::Raft | Pane::Groups | Pane::Clocks => Scope::Consensus,
            Pane::Commit => Scope::Changes,
        }
    }

    /// The toolkit that the browser downloads. The site is built with the same one, so a text can't use a number that it lacks.
    pub(super) fn toolkit(self) -> &'static Toolkit {
        match self {
            Scope::Partitioning => &PARTITIONING,
            Scope::Replication => &REPLICATION,
            Scope::Conflicts => &CONFLICTS,
            Scope::Load => &LOAD,
            Scope::Consensus => &CONSENSUS,
            Scope::Changes => &CHANGES,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalog::VIEWS;

    #[test]
    fn each_toolkit_has_the_views_of_its_scope() {
        for scope in VIEWS.map(|view| Scope::of_view(view.pane)) {
            let wanted = VIEWS.iter().map(|view| view.pane).filter(|pane| Scope::of_view(*pane) == scope);
            assert!(wanted.eq(scope.toolkit().views.iter().map(|view| view.pane)), "{scope:?}");
        }
    }
}
