//! Finds the shortest story that breaks a guarantee, or says how far it looked.

pub use quorate_model::search::{
    Bounds, Change, Condition, EXAMPLES, Ending, Example, Failure, FailureKind, Fault, FaultKind,
    FaultProperty, FaultQuestion, FaultStory, Level, Phase, PlantedBug, Precondition, Price, Property,
    Question, Remedy, Report, Story, StoryStep, Tally, TimedFailure, Timings, Worth, conditions, remedies,
    remedy_pairs, rule_values, search, worth, worth_of,
};
