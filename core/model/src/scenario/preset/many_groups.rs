//! The examples under "Many Raft groups".

use super::{Focus, Naming, Pane, Preset};

/// Builds the params for an example with many Raft groups on five nodes, using CockroachDB 24's timeouts.
macro_rules! groups {
    ($rest:literal) => {
        concat!("show=groups&nodes=5&timer=2s.4s&beat=1s&prevote=on&check-quorum=on&until=30s", $rest)
    };
}

pub(super) static ALL: &[Preset] = &[
    Preset {
        id: "many-groups",
        title: "A thousand groups, mostly heartbeats",
        about: "Every range has its own Raft group. Their heartbeats alone take 4,000 messages per second.",
        views: &[Pane::Groups],
        focus: Focus::Balance,
        lesson: "raft",
        naming: Naming::Numbers("n"),
        params: groups!(""),
    },
    Preset {
        id: "sleeping-groups",
        title: "Idle groups fall asleep",
        about: "95% of the groups get no writes, so they stop their heartbeats. They still need memory.",
        views: &[Pane::Groups],
        focus: Focus::Balance,
        lesson: "raft",
        naming: Naming::Numbers("n"),
        params: groups!("&idle=3s"),
    },
    Preset {
        id: "many-elections",
        title: "One crash, 200 elections",
        about: "A node that leads 200 groups crashes. After its restart it leads nothing, until a balancer helps.",
        views: &[Pane::Groups],
        focus: Focus::Failover,
        lesson: "raft",
        naming: Naming::Numbers("n"),
        params: groups!("&coalesce=on&do=5000.kill.n3_16000.up.n3"),
    },
];
