//! Simulates minutes of traffic on nodes with limited capacity: hot spots and their cures, retries, replication lag and rebalancing.

pub use quorate_model::load::{
    Alert, Cause, CureEvent, LETTERS, LoadRun, MAX_SPEED, Metric, NodeSample, Origin, Queue, RANGE_SECONDS,
    SAMPLES, STREAM_MB_PER_S, Sample, Server, Severity, Status, WEB_SERVERS, repair_seconds,
};
