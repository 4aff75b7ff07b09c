//! Systems whose servers elect their leaders, with Raft, Paxos or Zab. Their incidents open in the playground.

mod cockroachdb;
mod dynamodb;
mod etcd;
mod spanner;
mod tidb;
mod zookeeper;

use super::{
    Chosen, Manual, System, SystemSetting, Values, catalogue,
    record::{Ways, column},
};
use alloc::{
    string::{String, ToString},
    vec::Vec,
};

/// Says why the real system wouldn't start with this combination of settings.
type Refusal = fn(&Chosen) -> Option<&'static str>;

const RECORDS: &[(&System, &Manual, Option<Refusal>, &Ways)] = &[
    (&etcd::SYSTEM, &catalogue::ETCD, Some(etcd::refusal), &etcd::WAYS),
    (&zookeeper::SYSTEM, &catalogue::ZOOKEEPER, None, &zookeeper::WAYS),
    (&cockroachdb::SYSTEM, &catalogue::COCKROACHDB, None, &cockroachdb::WAYS),
    (&tidb::SYSTEM, &catalogue::TIDB, None, &Ways::PLAIN),
    (&spanner::SYSTEM, &catalogue::SPANNER, None, &Ways::PLAIN),
    (&dynamodb::SYSTEM, &catalogue::DYNAMODB_TABLE, None, &Ways::PLAIN),
];

pub static ELECTED: &[&System] = column!(RECORDS.0);

pub(super) fn manual(system: &System) -> Option<&'static Manual> {
    Some(column!(RECORDS.1)[position(system)?])
}

pub(super) fn ways(system: &System) -> Option<&'static Ways> {
    Some(column!(RECORDS.3)[position(system)?])
}

/// See [`Refusal`].
pub(super) fn refusal(chosen: &Chosen) -> Option<&'static str> {
    column!(RECORDS.2)[position(chosen.system())?]?(chosen)
}

fn position(system: &System) -> Option<usize> {
    ELECTED.iter().position(|other| *other == system)
}

type Fields = Vec<(&'static str, String)>;

/// Reads fields that are written as in an address, and adds the view.
fn fields(fixed: &'static str, chosen: impl IntoIterator<Item = (&'static str, String)>) -> Fields {
    let fixed =
        fixed.split('&').filter_map(|field| field.split_once('=')).map(|(key, value)| (key, value.into()));
    fixed.chain(chosen).chain([("show", "raft".into())]).collect()
}

/// A table of three ranges, each with a group of its own.
fn ranges(
    fixed: &'static str,
    chosen: &Chosen,
    more: impl IntoIterator<Item = (&'static str, String)>,
) -> Fields {
    let replicas = chosen.number("replicas").max(3);
    let nodes = (replicas > 3).then(|| ("nodes", replicas.to_string()));
    let table = [
        ("sharded", "on"),
        ("scheme", "range"),
        ("splits", "h_p"),
        ("first", "none"),
        ("place", "spread"),
        ("level", "raft"),
    ]
    .map(|(key, value)| (key, value.into()));
    fields(fixed, nodes.into_iter().chain([("rf", replicas.to_string())]).chain(table).chain(more))
}

const fn replicas(names: &'static [(&'static str, &'static str)]) -> SystemSetting {
    SystemSetting {
        key: "replicas",
        names,
        defaults: &[("", "3")],
        values: Values::Number { range: 3..=7, unit: "", offered: &[3, 5] },
        help: "How many nodes have each range of keys. A majority of them must be up.",
    }
}
