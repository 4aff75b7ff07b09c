//! The examples under "Merging and CRDTs".

use super::{Focus, Naming, Pane, Preset};
use crate::consistency::Guarantee;

pub(super) static ALL: &[Preset] = &[
    Preset {
        id: "offline",
        title: "Two offline copies",
        about: "Ann and Ben change likes, a cart and a text. Last write wins keeps one copy, and three CRDTs keep every edit.",
        views: &[Pane::Merging],
        focus: Focus::Guarantee(Guarantee::Converged),
        lesson: "merging",
        naming: Naming::Numbers("n"),
        params: "show=merging",
    },
    Preset {
        id: "milk",
        title: "The milk that stays deleted",
        about: "A union of two carts, as Amazon made on Dynamo, brings the milk back. An OR-Set remembers that it was removed.",
        views: &[Pane::Merging],
        focus: Focus::Guarantee(Guarantee::Converged),
        lesson: "merging",
        naming: Naming::Numbers("n"),
        params: "show=merging&data=cart&merge=lww_join_crdt",
    },
    Preset {
        id: "adding-likes",
        title: "Five plus four is seven",
        about: "Adding two counters counts the old likes twice. A G-Counter gets 7, however often it syncs.",
        views: &[Pane::Merging],
        focus: Focus::Guarantee(Guarantee::Converged),
        lesson: "merging",
        naming: Naming::Numbers("n"),
        params: "show=merging&data=likes&merge=join_crdt",
    },
    Preset {
        id: "typo",
        title: "Two people fix one word",
        about: "The same two edits, merged by position, by operational transformation and by a text CRDT.",
        views: &[Pane::Merging],
        focus: Focus::Guarantee(Guarantee::Converged),
        lesson: "merging",
        naming: Naming::Numbers("n"),
        params: "show=merging&data=text&merge=join_ot_crdt",
    },
];
