//! Reads a history that was recorded from a real system, and judges it.

pub use quorate_recorded::recorded::{
    Action, Contradiction, DataType, Edge, Finding, Format, KeyVerdict, MicroOp, Operation, Options, Problem,
    Recording, Report, Rule, Stamp, Step, Value, Verdict, judge, read,
};
