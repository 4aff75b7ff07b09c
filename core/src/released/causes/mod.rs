//! The facts of a run, and their causes.
//!
//! ```
//! use quorate_core::{causes::{self, FactKind}, scenario::parse, util::at_once};
//!
//! let scenario = parse("v=1&s=crash-modes&modes=1").scenario;
//! let findings = at_once(async |pace| causes::investigate(&causes::TIMELINE, &scenario, pace).await);
//! assert_eq!(findings.claims[0].fact.kind, FactKind::Lost);
//! ```

mod claim;
mod fact;
mod suspect;

use alloc::{boxed::Box, vec::Vec};
use quorate_causes::causes;
use quorate_model::{
    released::{ScriptLine, retired_line},
    scenario::Scenario,
    util::{Pace, Task},
};

pub use causes::{ClaimKind, FactKind, Fate, MissingMessage, SEEDS, Step, StepKind};
pub use claim::{Claim, Proposal, WhatIf};
pub use fact::{
    Fact, HOT_SPOTS, LEADERS, MOVING, Observation, Observer, PAYMENTS, RACKS, RAFT, Request, Subject,
    TIMELINE,
};
pub use suspect::{Suspect, SuspectKind};

/// Everything that replays have shown about a scenario.
#[derive(Clone, Debug, Default)]
pub struct Findings {
    /// The facts of each lane, worst first. A lane is one of the modes, hot spots or payments that a view compares.
    pub facts: Vec<Vec<Fact>>,
    /// At most two. Those about the reader's own changes come first.
    pub claims: Vec<Claim>,
    /// At most two.
    pub what_ifs: Vec<WhatIf>,
    /// True if the work reached its limit. Whatever was still open then is left out.
    pub is_cut_short: bool,
}

/// Finds the facts, their causes, and what would have helped. Claims about events that are newer than
/// [`Verb`](crate::scenario::Verb) are left out.
pub fn investigate<'a>(observer: &'a Observer, scenario: &'a Scenario, pace: &'a Pace) -> Task<'a, Findings> {
    Box::pin(async move {
        let found = causes::investigate(observer.working, scenario, None, pace).await;
        Findings {
            facts: found.facts.into_iter().map(|lane| lane.into_iter().map(Fact::of).collect()).collect(),
            claims: found.claims.into_iter().filter_map(|claim| Claim::of(claim, scenario)).collect(),
            what_ifs: found
                .what_ifs
                .into_iter()
                .filter_map(|what_if| WhatIf::of(what_if, scenario))
                .collect(),
            is_cut_short: found.is_cut_short,
        }
    })
}

/// The comparison of a run with what its author wrote.
#[derive(Clone, Debug, Default)]
pub struct Review {
    /// True for each expectation that is met. `None` if the run can't tell.
    pub are_met: Vec<Option<bool>>,
    /// The events that don't happen in some setup, because no node has their role at that time.
    pub idle_lines: Vec<ScriptLine>,
}

/// Asks one observer about everything. Without one, it can't tell anything.
pub fn review(observer: Option<&Observer>, scenario: &Scenario) -> Review {
    let review = causes::review(&|_| observer.map(|observer| observer.working), scenario);
    Review {
        are_met: review.are_met(),
        idle_lines: review.lines_without_role(scenario).iter().filter_map(retired_line).collect(),
    }
}
