//! The headline of an old link whose run passes a check that the corrected simulation fails.

use crate::{causes::FactKind, text::lower, timeline::text::rule, view::Headline};
use quorate_model::consistency::{Guarantee, Untested, Verdict};

/// `None` unless a verdict was overturned.
pub fn headline(verdicts: &[Verdict]) -> Option<Headline> {
    let is_overturned = |rule: &Guarantee| {
        verdicts.iter().any(|it| (it.rule, it.untested) == (*rule, Some(Untested::OlderBehaviour)))
    };
    let harm = match FactKind::GUARANTEES.into_iter().find(is_overturned)? {
        Guarantee::AcknowledgedKept => "loses an acknowledged write".into(),
        other => format!("fails the check “{}”", lower(rule(other))),
    };
    Some(Headline::new(
        format!("The corrected simulation {harm} here."),
        "This link keeps the run of an older one, which doesn’t show that.".into(),
    ))
}
