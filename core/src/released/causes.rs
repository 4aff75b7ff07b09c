//! What went wrong in a run, and why.

pub use quorate_causes::causes::{
    Claim, ClaimKind, Fact, FactKind, Fate, Findings, HOT_SPOTS, LEADERS, MOVING, MissingMessage,
    Observation, Observer, PAYMENTS, Proposal, RACKS, RAFT, Request, Review, SEEDS, Step, StepKind, Subject,
    Suspect, SuspectKind, TIMELINE, WhatIf, investigate, review,
};
