//! The examples under "Moving data".

use super::{Focus, Naming, Pane, Preset};

/// Builds the params for an example that moves 200 GB while handling 2,000 writes per second.
macro_rules! moving {
    ($rest:literal) => {
        concat!("show=moving&until=100s&size=204800&move=120&rps=4000&mix=50pct&cap=50000", $rest)
    };
}

pub(in crate::scenario) static ALL: &[Preset] = &[
    Preset {
        id: "reshard",
        title: "Move data while people write",
        about: "Half of a partition, 200 GB, moves in six phases. Writes wait for about half a second. It would be safer to verify before the switch, too.",
        views: &[Pane::Moving],
        focus: Focus::MovedData,
        lesson: "moving-partitions",
        naming: Naming::Numbers("n"),
        params: moving!(""),
    },
    Preset {
        id: "copier-crash",
        title: "The copier crashes",
        about: "It restarts from its last checkpoint, and no write is lost or doubled.",
        views: &[Pane::Moving],
        focus: Focus::MovedData,
        lesson: "moving-partitions",
        naming: Naming::Numbers("n"),
        params: moving!("&copier=900s"),
    },
    Preset {
        id: "never-catches-up",
        title: "A move that never ends",
        about: "The data that moves gets 10,000 writes per second, but only 8,000 can be applied.",
        views: &[Pane::Moving],
        focus: Focus::MovedData,
        lesson: "moving-partitions",
        naming: Naming::Numbers("n"),
        params: "show=moving&until=100s&size=204800&move=120&rps=20000&mix=50pct&cap=50000",
    },
    Preset {
        id: "early-switch",
        title: "Switching without catching up",
        about: "Writes wait for 7 minutes. After the switch, they are also copied back to p3, so that it could take over again.",
        views: &[Pane::Moving],
        focus: Focus::MovedData,
        lesson: "moving-partitions",
        naming: Naming::Numbers("n"),
        params: moving!("&cutover=3600s&hold=never"),
    },
    Preset {
        id: "missed-delete",
        title: "Deleted rows come back",
        about: "The change capture misses deletes. The comparison finds them, and the move is rolled back.",
        views: &[Pane::Moving],
        focus: Focus::MovedData,
        lesson: "moving-partitions",
        naming: Naming::Numbers("n"),
        params: moving!("&miss=on"),
    },
    Preset {
        id: "old-routers",
        title: "Routers keep the old table",
        about: "The old partition still accepts their writes, and those are lost.",
        views: &[Pane::Moving],
        focus: Focus::MovedData,
        lesson: "moving-partitions",
        naming: Naming::Numbers("n"),
        params: moving!("&old-table=unfenced&verify=before"),
    },
    Preset {
        id: "no-headroom",
        title: "Too busy to move",
        about: "The node is at 95% load before the copy even starts, and comparing the copies takes capacity too. All requests go to the half that moves, so the new node is just as busy.",
        views: &[Pane::Moving],
        focus: Focus::MovedData,
        lesson: "moving-partitions",
        naming: Naming::Numbers("n"),
        params: "show=moving&until=100s&size=204800&move=120&rps=3800&mix=50pct&cap=4000",
    },
    Preset {
        id: "disk-full",
        title: "The copy almost fits",
        about: "200 GB of free disk are not enough for 200 GB of data.",
        views: &[Pane::Moving],
        focus: Focus::MovedData,
        lesson: "moving-partitions",
        naming: Naming::Numbers("n"),
        params: moving!("&space=204800"),
    },
    Preset {
        id: "redis-slots",
        title: "Redis moves key by key",
        about: "Clients follow ASK and MOVED. With Redis’s MIGRATE, both nodes block while a key moves, so large keys make requests wait. That isn’t simulated.",
        views: &[Pane::Moving],
        focus: Focus::MovedData,
        lesson: "moving-partitions",
        naming: Naming::Numbers("n"),
        params: "show=moving&until=100s&how=redis&size=12288&move=25&rps=4000&mix=50pct&cap=50000",
    },
    Preset {
        id: "kafka-throttle",
        title: "Kafka’s throttle is too low",
        about: "Producers write almost 20 MB per second, and the new replica may fetch only 10.",
        views: &[Pane::Moving],
        focus: Focus::MovedData,
        lesson: "moving-partitions",
        naming: Naming::Numbers("n"),
        params: "show=moving&until=100s&how=kafka&size=61440&move=10&rps=4000&mix=50pct&cap=50000&record=10240",
    },
    Preset {
        id: "discord",
        title: "Discord moves trillions of messages",
        about: "From 177 Cassandra nodes to 72 ScyllaDB nodes: Discord expected nine days, and copied up to 3.2 million messages per second. Here that speed lasts throughout, so the rows, the bytes and the 2 MB/s per node are our guess. Discord also compared a sample of reads before it switched, which isn’t drawn.",
        views: &[Pane::Moving],
        focus: Focus::MovedData,
        lesson: "moving-partitions",
        naming: Naming::Numbers("n"),
        params: "show=moving&until=100s&how=dual&nodes=177&size=275270400&move=2&record=116&rps=100000&mix=50pct&cap=50000&verify=never",
    },
];
