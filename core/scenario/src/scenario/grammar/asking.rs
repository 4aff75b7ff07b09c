//! The fields `symptom` and `never`.

use super::{
    NONE,
    narration::{joined, list},
    value::one_of,
};
use crate::{
    scenario::{Budget, Never, Problem, Symptom, Wanted},
    util::{Named, limit},
};
use alloc::{format, string::String, vec::Vec};

const ALL: &str = "all";

pub(in crate::scenario) fn read_wanted(value: &str) -> Result<Option<Wanted>, Problem> {
    let rows = Symptom::words().into_iter().map(|(id, symptom)| (id, Some(Wanted::Row(symptom))));
    one_of(value, &[(NONE, None), (ALL, Some(Wanted::List))].into_iter().chain(rows).collect::<Vec<_>>())
}

pub(in crate::scenario) fn write_wanted(wanted: Option<Wanted>) -> String {
    match wanted {
        None => NONE.into(),
        Some(Wanted::List) => ALL.into(),
        Some(Wanted::Row(symptom)) => symptom.id().into(),
    }
}

/// Reads items such as `lost-write.one-failure`. Without a budget, every story counts.
pub(in crate::scenario) fn read_nevers(value: &str) -> Result<Vec<Never>, Problem> {
    list(value, limit::EXPECTATIONS, |atoms| {
        let symptom = atoms.read(("a symptom", "lost-write"), |atom| one_of(atom, &Symptom::words()))?;
        let within = atoms.read_next(|atom| one_of(atom, &Budget::words()))?;
        Ok(Never { symptom, within: within.unwrap_or(Budget::Any) })
    })
}

pub(in crate::scenario) fn write_nevers(nevers: Vec<Never>) -> String {
    joined(nevers.into_iter().map(|Never { symptom, within }| match within {
        Budget::Any => symptom.id().into(),
        _ => format!("{}.{}", symptom.id(), within.id()),
    }))
}
