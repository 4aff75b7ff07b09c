use super::names::{Nanoseconds, RunPartition};
use quorate_core::metrics::{Failover, Latencies, Leadership, MessageCost, Operations, Risk};
use quorate_core::trace::{Event, EventKind, Trace};
use quorate_core::util::{PartitionId, distinct};
use serde::Serialize;
use tsify::Tsify;

/// Summary statistics for a run.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct RunMetrics {
    writes: RunLatencies,
    reads: RunLatencies,
    at_risk: RunRisk,
    /// Leadership statistics per partition. Partitions that never had a leader are left out.
    partitions: Vec<RunLeadership>,
}

/// Operation counts by outcome, and the latencies of successful operations, including retries. Latencies are null if no operation
/// succeeded.
#[derive(Serialize, Tsify)]
pub struct RunLatencies {
    ok: u32,
    fail: u32,
    unknown: u32,
    /// The average number of messages per operation that wasn't refused, including replication messages. Null if there was none.
    messages: Option<f64>,
    mean: Option<Nanoseconds>,
    p50: Option<Nanoseconds>,
    p90: Option<Nanoseconds>,
    p99: Option<Nanoseconds>,
    p999: Option<Nanoseconds>,
}

/// Statistics on writes at risk: acknowledged, but stored on only one node.
#[derive(Serialize, Tsify)]
pub struct RunRisk {
    /// The maximum number of writes at risk at any one time.
    most: u32,
    /// The total time during which at least one write was at risk.
    total: Nanoseconds,
}

/// The periods during which a partition had no leader.
#[derive(Serialize, Tsify)]
pub struct RunLeadership {
    partition: RunPartition,
    /// The total time without a leader.
    unled: Nanoseconds,
    /// The time from each leader failure until a new leader took over. An entry is null if no node took over before the run ended.
    failovers: Vec<Option<Nanoseconds>>,
}

impl RunMetrics {
    pub(super) fn new(trace: &Trace) -> Self {
        let risk = Risk::of(trace);
        RunMetrics {
            writes: RunLatencies::new(trace, Operations::Writes),
            reads: RunLatencies::new(trace, Operations::Reads),
            at_risk: RunRisk { most: risk.greatest(), total: risk.total_ns().into() },
            partitions: distinct(trace.events.iter().filter_map(led))
                .into_iter()
                .map(|partition| RunLeadership::new(trace, partition))
                .collect(),
        }
    }
}

const fn led(event: &Event) -> Option<PartitionId> {
    if let EventKind::Leads { partition, .. } = event.what { Some(partition) } else { None }
}

impl RunLatencies {
    fn new(trace: &Trace, operations: Operations) -> Self {
        let latencies = Latencies::of(trace, operations);
        let quantiles = latencies.quantiles_ns();
        let [p50, p90, p99, p999] = quantiles.map_or([None; 4], |all| all.map(|ns| Some(ns.into())));
        RunLatencies {
            ok: latencies.count(),
            fail: latencies.failed(),
            unknown: latencies.unknown(),
            messages: MessageCost::of(trace, operations).mean(),
            mean: latencies.mean_ns().map(Nanoseconds),
            p50,
            p90,
            p99,
            p999,
        }
    }
}

impl RunLeadership {
    fn new(trace: &Trace, partition: PartitionId) -> Self {
        let leadership = Leadership::of(trace, partition);
        let length = |failover: &Failover| failover.length_ns().map(Nanoseconds);
        RunLeadership {
            partition: partition.into(),
            unled: leadership.unled_ns().into(),
            failovers: leadership.failovers().iter().map(length).collect(),
        }
    }
}
