//! The sentences below the picture. They say what no mark can say by itself.

use super::{Columns, Mark, Options, Panel, groups::Groups, label};
use crate::board::Ink;

pub(super) fn lines(
    panels: &[Groups<'_>],
    columns: &[Columns],
    options: &Options<'_>,
    width: f64,
) -> Vec<String> {
    let Some((Groups { panel: Panel { servers, words, .. }, .. }, columns)) =
        panels.first().zip(columns.first())
    else {
        return Vec::new();
    };
    let mut notes = Vec::new();
    if options.has_caption && columns.span.is_wide() {
        notes.push(format!("Each row is a {}, and its discs are its copies.", words.partition.one));
        if columns.has_piles() {
            notes.push(format!("A pile counts its {}.", servers.noun.many));
        }
    }
    if options.has_shares {
        notes.push(format!("Below each {} is its percentage of all data.", servers.noun.one));
    }
    if panels.iter().any(|groups| groups.has_copy(|copy| copy.mark == Mark::Behind)) {
        notes.push(format!("Hollow copies: {}.", words.behind));
    }
    if panels.iter().any(|groups| groups.has_copy(|copy| copy.mark == Mark::Idle)) {
        notes.push("Grey copies don’t count at this level.".into());
    }
    notes.extend(columns.unseen(servers));
    notes.extend_from_slice(&options.notes);
    label::broken(&notes.join(" "), Ink::SOFT, width - 8.0)
}
