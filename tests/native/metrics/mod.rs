//! Numbers that are read from the trace of a simulated run.

mod merges;
mod message_cost;
mod reported_lag;
