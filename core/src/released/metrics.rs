//! Latency, replication lag and other numbers of a run.

pub use quorate_history::metrics::{
    Facts, Failover, Gauge, Holding, Holdings, Interval, LAG_CRITICAL_NS, LAG_WARNING_NS, Lag, Latencies,
    LeaderSpan, Leadership, MessageCost, Operations, Outage, ReportedLag, Request, Requests, Risk, Span,
    Spans, StepFunction, Timeline, UnreplicatedWrite, Write, Writes,
};
