//! The examples under "Queries and indexes".

use super::{Focus, Naming, Pane, Preset};

pub(in crate::scenario) static ALL: &[Preset] = &[
    Preset {
        id: "scatter",
        title: "One slow answer is enough",
        about: "1 answer in 100 is slow. So 63% of the queries that ask 100 partitions are slow.",
        views: &[Pane::Queries],
        focus: Focus::Latency,
        lesson: "scatter-queries",
        naming: Naming::Numbers("n"),
        params: "show=queries&until=200ms&seed=2",
    },
    Preset {
        id: "stale-index",
        title: "The index that lags behind",
        about: "With local indexes, a search by colour asks all partitions. A global one can miss a new row.",
        views: &[Pane::Queries],
        focus: Focus::Latency,
        lesson: "scatter-queries",
        naming: Naming::Numbers("n"),
        params: "show=queries&until=200ms&query=index",
    },
    Preset {
        id: "orders",
        title: "Orders by order, or by user?",
        about: "With the wrong partition key, 45% of the queries ask every partition. With the right one, 5% do. Here, a query for one order also knows its user and date.",
        views: &[Pane::Queries],
        focus: Focus::Latency,
        lesson: "scatter-queries",
        naming: Naming::Numbers("n"),
        params: "show=queries&until=200ms&query=key",
    },
    Preset {
        id: "stale-map",
        title: "How routers find a partition",
        about: "A partition has moved. A service such as etcd usually tells the routers within milliseconds, and gossip takes seconds.",
        views: &[Pane::Queries],
        focus: Focus::Latency,
        lesson: "scatter-queries",
        naming: Naming::Numbers("n"),
        params: "show=queries&nodes=6&until=6s&query=routing",
    },
];
