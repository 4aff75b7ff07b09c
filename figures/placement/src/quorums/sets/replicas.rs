use super::outlines::{round, sharp};
use crate::picture::Element;
use quorate_model::{
    quorum::{Quorum, SetMembership},
    results::Run,
    scenario::Pane,
};

/// The worst-case membership of each copy in the write set and the read set, in preference list order. Empty if the page shows no
/// quorums.
pub(crate) fn sides(run: &Run) -> Vec<SetMembership> {
    let scenario = run.scenario();
    if !scenario.shows(Pane::Quorum) {
        return Vec::new();
    }
    scenario.quorum().map_or_else(|_| Vec::new(), Quorum::worst_case)
}

/// Outlines a copy's box to show which sets it is in. The write set's outline has sharp corners. The read set's is rounded,
/// dashed and slightly larger.
pub(crate) fn outlines(
    side: Option<&SetMembership>,
    (x, y): (f64, f64),
    (width, height): (f64, f64),
) -> impl Iterator<Item = Element> {
    let grown = move |by: f64| ((x - by, y - by), (width + 2.0 * by, height + 2.0 * by));
    let write = side.is_some_and(|side| side.in_write_set).then(|| {
        let (at, size) = grown(2.5);
        sharp(at, size)
    });
    let read = side.is_some_and(|side| side.in_read_set).then(|| {
        let (at, size) = grown(5.5);
        round(at, size)
    });
    write.into_iter().chain(read)
}
