//! A full repair, as in Cassandra: each node reads all its data to compare it with the other replicas, one range of tokens at a
//! time. A compaction that rewrites all data costs about the same.

use super::{STREAM_MB_PER_S, cluster::Cluster, seconds};
use crate::scenario::Scenario;

/// The time that one range costs whatever its size, for the session and its Merkle trees. This is our assumption.
pub const RANGE_SECONDS: f64 = 0.1;

/// The seconds that a node needs for its part of a repair, if it has `data_share` of all data. It has one range for each of
/// its tokens and each replica.
pub fn repair_seconds(scenario: &Scenario, data_share: f64) -> f64 {
    let (options, cluster) = (scenario.load(), scenario.now());
    let ranges = f64::from(cluster.vnodes()) * f64::from(cluster.replicas());
    f64::from(options.size_mb) * data_share / rate_mb_per_s(scenario) + ranges * RANGE_SECONDS
}

fn rate_mb_per_s(scenario: &Scenario) -> f64 {
    f64::from(scenario.load().move_mb_per_s).clamp(1.0, STREAM_MB_PER_S)
}

/// The share of a server's capacity that repair takes at `at_ns`.
pub(super) fn repair_share(scenario: &Scenario, cluster: &Cluster, server: usize, at_ns: u64) -> f64 {
    let Some(since_ns) = scenario.load().repair_ns.and_then(|from_ns| at_ns.checked_sub(from_ns)) else {
        return 0.0;
    };
    let data_share = cluster.held_by(server).map(|partition| cluster.width(partition)).sum();
    let is_busy = cluster.servers[server].status.is_serving()
        && seconds(since_ns) < repair_seconds(scenario, data_share);
    if is_busy { rate_mb_per_s(scenario) / STREAM_MB_PER_S } else { 0.0 }
}
