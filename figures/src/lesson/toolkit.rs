//! The code that a lesson's figures need. It comes in several sets, so that a lesson about the ring doesn't download a simulator.

use super::{Scene, picture};
use crate::{
    catalog::VIEWS, clocks, commit, elections, groups, hot_spots, leaders, merging, moving, picture::Element,
    queries, quorums, racks, ranges, ring, stale_reads, timeline, view::View,
};
use quorate_core::{results::Engines, scenario::Pane};

pub struct Toolkit {
    /// The toolkit's views, in page order.
    pub(super) views: &'static [&'static View],
    pub(super) engines: Engines,
    /// Draws a run over time at a width in pixels. The flag adds heartbeats.
    pub(super) diagrams: fn(&Scene, f64, bool) -> Vec<Element>,
    pub(super) legend: fn(&Scene, bool) -> Option<Element>,
}

pub static PARTITIONING: Toolkit = Toolkit {
    views: &[&racks::VIEW, &ring::VIEW],
    engines: Engines::RACKS,
    diagrams: |_, _, _| Vec::new(),
    legend: |_, _| None,
};

pub static REPLICATION: Toolkit = Toolkit {
    views: &[&timeline::VIEW, &quorums::VIEW, &stale_reads::VIEW, &racks::VIEW, &ring::VIEW],
    engines: Engines::ALL,
    diagrams: picture::sequences,
    legend: picture::sequence_legend,
};

pub static CONFLICTS: Toolkit = Toolkit {
    views: &[
        &timeline::VIEW,
        &leaders::VIEW,
        &merging::VIEW,
        &quorums::VIEW,
        &stale_reads::VIEW,
        &racks::VIEW,
        &ring::VIEW,
    ],
    diagrams: |scene, width, has_upkeep| match leaders::Comparison::of(&scene.results) {
        Some(_) => vec![(leaders::BOARD.draw)(&scene.results, width, true).picture(leaders::ENTRY.title)],
        None => picture::sequences(scene, width, has_upkeep),
    },
    ..REPLICATION
};

pub static LOAD: Toolkit = Toolkit {
    views: &[&hot_spots::VIEW, &ranges::VIEW, &queries::VIEW, &moving::VIEW],
    engines: Engines::NONE,
    diagrams: |scene, width, _| {
        let shown = [&hot_spots::BOARD, &ranges::BOARD, &queries::BOARD, &moving::BOARD]
            .into_iter()
            .filter(|board| scene.scenario().shows(board.view.pane));
        shown.map(|board| (board.draw)(&scene.results, width, true).picture(board.view.title)).collect()
    },
    legend: |_, _| None,
};

pub static CONSENSUS: Toolkit = Toolkit {
    views: &[&elections::VIEW, &groups::VIEW, &clocks::VIEW],
    diagrams: |scene, width, _| {
        let shown = [&elections::BOARD, &groups::BOARD, &clocks::BOARD]
            .into_iter()
            .filter(|board| scene.scenario().shows(board.view.pane));
        shown.map(|board| (board.draw)(&scene.results, width, true).picture(board.view.title)).collect()
    },
    engines: Engines::NONE,
    legend: |_, _| None,
};

pub static CHANGES: Toolkit = Toolkit {
    views: &[&commit::VIEW],
    diagrams: |scene, width, _| {
        let shown = [&commit::BOARD].into_iter().filter(|board| scene.scenario().shows(board.view.pane));
        shown.map(|board| (board.draw)(&scene.results, width, true).picture(board.view.title)).collect()
    },
    engines: Engines::NONE,
    legend: |_, _| None,
};

/// The toolkit for the site build, which renders the figures of all lessons.
pub static EVERYTHING: Toolkit = Toolkit {
    views: &VIEWS,
    diagrams: |scene, width, has_upkeep| {
        let toolkit = match scene.view().map(|view| Scope::of(view.pane)) {
            Some(Scope::Load) => &LOAD,
            Some(Scope::Consensus) => &CONSENSUS,
            Some(Scope::Changes) => &CHANGES,
            _ => &CONFLICTS,
        };
        (toolkit.diagrams)(scene, width, has_upkeep)
    },
    ..REPLICATION
};

/// Identifies a toolkit without linking in its code. Up to `Conflicts`, each scope includes the earlier ones. Later scopes don't.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Scope {
    Partitioning,
    Replication,
    Conflicts,
    Load,
    Consensus,
    Changes,
}

impl Scope {
    pub const fn of(pane: Pane) -> Self {
        match pane {
            Pane::Ring | Pane::Racks => Scope::Partitioning,
            Pane::Time | Pane::Quorum | Pane::Stale => Scope::Replication,
            Pane::Leaders | Pane::Merging => Scope::Conflicts,
            Pane::Ranges | Pane::Load | Pane::Queries | Pane::Moving => Scope::Load,
            Pane::Raft | Pane::Groups | Pane::Clocks => Scope::Consensus,
            Pane::Commit => Scope::Changes,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_toolkit_has_the_views_of_its_scope() {
        for (scope, toolkit) in [
            (Scope::Partitioning, &PARTITIONING),
            (Scope::Replication, &REPLICATION),
            (Scope::Conflicts, &CONFLICTS),
        ] {
            assert!(VIEWS.iter().filter(|view| Scope::of(view.pane) <= scope).eq(toolkit.views), "{scope:?}");
        }
        assert!(VIEWS.iter().filter(|view| Scope::of(view.pane) == Scope::Load).eq(LOAD.views));
        assert!(VIEWS.iter().filter(|view| Scope::of(view.pane) == Scope::Consensus).eq(CONSENSUS.views));
        assert!(VIEWS.iter().filter(|view| Scope::of(view.pane) == Scope::Changes).eq(CHANGES.views));
    }
}
