//! The table of settings.
//!
//! Rows are in the same order as the fields of an address. A new row may go anywhere, but never reorder existing rows: that would
//! change links. The rules of protocols have a table of their own, in `rule/`.

use super::{
    Grammar, Plain, Setting,
    kind::{Control, Count, Custom, Duration, Listed, Or, Rate, Shown, Switch, Word},
    plain,
    rule::{LEADER, LEADERLESS, MULTI_LEADER, RAFT},
};
use crate::scenario::Alternative;
use crate::{
    scenario::{
        Case, Cluster, Generated, Scenario, Show, Text,
        grammar::{
            failures, latency, load, merging, nodes, page, partitions, raft, system, time, tokens, unit,
            value, verb,
        },
        merging_options::FIRST_EDITS,
    },
    util::{NodeId, limit},
};
use alloc::{string::ToString, vec::Vec};

/// Slider stops for tokens per node, spaced so that each step visibly changes the ring.
const TOKENS: &[&str] = &[
    "1", "2", "3", "4", "6", "8", "12", "16", "24", "32", "48", "64", "96", "128", "150", "192", "256",
    "384", "512", "640", "768", "1024",
];
const LATENCIES: &[&str] = &[
    "0", "100us", "250us", "500us", "1ms", "2ms", "3ms", "4ms", "5ms", "7ms", "9ms", "12ms", "15ms", "20ms",
    "30ms", "40ms", "60ms", "80ms", "100ms", "150ms", "250ms", "500ms",
];
const CLOCK_TIMES: &[&str] = &[
    "0", "1ms", "2ms", "3ms", "4ms", "5ms", "7ms", "10ms", "20ms", "50ms", "100ms", "200ms", "300ms",
    "400ms", "500ms", "800ms", "1s", "2s", "3s", "4200ms", "5s",
];
const RATES: &[&str] = &[
    "100ppm", "500ppm", "1000ppm", "2000ppm", "5000ppm", "1pct", "2pct", "5pct", "10pct", "20pct", "30pct",
    "50pct",
];
const REQUESTS: &[&str] = &[
    "0", "100", "250", "500", "750", "1000", "1250", "1500", "2000", "2400", "3000", "4000", "5000", "7500",
    "10000", "20000", "50000", "100000",
];

/// The parts of the table. The two consistency levels come later in an address than the other leaderless rules.
const PARTS: &[&[Setting]] = &[
    CLUSTER_AND_MODES,
    LEADER,
    LEADERLESS.split_at(2).1,
    MULTI_LEADER,
    MERGING,
    RAFT,
    RUN,
    LEADERLESS.split_at(2).0,
    VIEWS,
];

pub static SETTINGS: &[Setting] = &joined::<{ length(PARTS) }>(PARTS);

const fn length(parts: &[&[Setting]]) -> usize {
    if let [first, others @ ..] = parts { first.len() + length(others) } else { 0 }
}

/// Joins the parts at compile time. Wasm builds lose the documentation-only fields, which makes the page 6 KB smaller.
const fn joined<const N: usize>(mut parts: &[&[Setting]]) -> [Setting; N] {
    let (mut rows, mut at) = ([parts[0][0]; N], 0);
    while let [part, later_parts @ ..] = parts {
        let mut part = *part;
        while let [row, later_rows @ ..] = part {
            rows[at] = if cfg!(target_arch = "wasm32") {
                Setting { help: "", default: "", group: "", ..*row }
            } else {
                *row
            };
            (part, at) = (later_rows, at + 1);
        }
        parts = later_parts;
    }
    rows
}

/// The rows that a hash ring needs: see [`Vocabulary::RING`](crate::scenario::Vocabulary::RING).
pub(in crate::scenario) static RING_SETTINGS: &[Setting] = &rows([
    "nodes", "racks", "dcs", "areas", "names", "left", "weights", "scheme", "hash", "vnodes", "alloc",
    "tokens", "parts", "splits", "assign", "place", "rf", "isr", "down", "seed", "at", "keys", "kpre",
    "kseed", "file", "pick", "show", "theme", "text",
]);

/// Copies rows of [`SETTINGS`] at compile time. The keys must be in the order of the table.
const fn rows<const N: usize>(keys: [&str; N]) -> [Setting; N] {
    let (mut rows, mut found, mut at) = ([SETTINGS[0]; N], 0, 0);
    while found < N {
        assert!(at < SETTINGS.len(), "a key is unknown or out of order");
        if SETTINGS[at].key.eq_ignore_ascii_case(keys[found]) {
            rows[found] = SETTINGS[at];
            found += 1;
        }
        at += 1;
    }
    rows
}

const CLUSTER_AND_MODES: &[Setting] = &[
    Setting {
        key: "nodes",
        label: "Nodes",
        help: "How many there are, or which rack each one is in: `d1.r1.n1_d1.r2.n2`.",
        default: "3",
        group: "Nodes",
        field: &Grammar { read: nodes::read_nodes, write: nodes::write_nodes },
    },
    Setting {
        key: "racks",
        label: "Racks",
        help: "How many per data centre. Nodes are spread evenly over them.",
        default: "1",
        group: "Nodes",
        field: &Grammar {
            read: |cluster, value, _| {
                nodes::read_rack_layout(cluster, value, |layout, racks| layout.racks = racks)
            },
            write: |cluster| nodes::write_rack_layout(cluster, |layout| layout.racks),
        },
    },
    Setting {
        key: "dcs",
        label: "Data centres",
        help: "How many per region.",
        default: "1",
        group: "Nodes",
        field: &Grammar {
            read: |cluster, value, _| nodes::read_rack_layout(cluster, value, |layout, dcs| layout.dcs = dcs),
            write: |cluster| nodes::write_rack_layout(cluster, |layout| layout.dcs),
        },
    },
    Setting {
        key: "areas",
        label: "Regions",
        help: "How many there are.",
        default: "1",
        group: "Nodes",
        field: &Grammar {
            read: |cluster, value, _| {
                nodes::read_rack_layout(cluster, value, |layout, areas| layout.areas = areas)
            },
            write: |cluster| nodes::write_rack_layout(cluster, |layout| layout.areas),
        },
    },
    Setting {
        key: "names",
        label: "Names",
        help: "Your own names for nodes, racks, data centres, regions and clients: `n1.alice_r2.cellar_c1.Ann`.",
        default: "none",
        group: "Nodes",
        field: &Grammar {
            read: nodes::read_names,
            write: |cluster| value::write_map(&cluster.names, Text::escaped),
        },
    },
    Setting {
        key: "left",
        label: "Nodes that left",
        help: "Balanced tokens depend on nodes that are no longer there. `r1.n2.4`: node 2 left rack 1 when node 4 was the newest.",
        default: "none",
        group: "Nodes",
        field: &Grammar { read: nodes::read_departures, write: nodes::write_departures },
    },
    Setting {
        key: "weights",
        label: "Capacities",
        help: "In percent of a normal node. A node with 200 gets twice as many tokens: `n1.200`.",
        default: "none",
        group: "Nodes",
        field: &Grammar {
            read: nodes::read_weights,
            write: |cluster| value::write_map(&cluster.weights, u32::to_string),
        },
    },
    Setting {
        key: "scheme",
        label: "Partitioning",
        help: "How keys are divided: on a hash ring, into a fixed number of hashed partitions, into ranges of keys, or by hash mod N, where N is the number of nodes.",
        default: "ring",
        group: "Partitions",
        field: plain!(Cluster.scheme: Listed(Word::new(), &[
            ("ring", "a hash ring"), ("slots", "fixed partitions"), ("range", "ranges of keys"),
            ("mod", "hash mod N"),
        ])),
    },
    Setting {
        key: "hash",
        label: "Hash function",
        help: "Turns keys into positions on the ring. Each database has its own.",
        default: "murmur3-cassandra",
        group: "Partitions",
        field: &Grammar { read: tokens::read_hash, write: |cluster| cluster.hash.id().to_string() },
    },
    Setting {
        key: "vnodes",
        label: "Tokens per node",
        help: "More tokens spread the data more evenly, but create more ranges to manage.",
        default: "16",
        group: "Partitions",
        field: plain!(Cluster.vnodes: Shown(Count(1..=limit::VNODES), Control::Slider(TOKENS))),
    },
    Setting {
        key: "alloc",
        label: "Token positions, unless chosen",
        help: "`hash` derives them from the names of the nodes, which is as good as random with a good hash function. With `balanced`, a node that joins gets positions that even out the load, as in Cassandra since version 4.0. `balanced.2` does it for 2 copies of each key instead of 3.",
        default: "hash",
        group: "Partitions",
        field: plain!(Cluster.token_rule: Listed(Custom(tokens::read_token_rule, tokens::write_token_rule), &[
            ("hash", "random"), ("balanced", "balanced (Cassandra 4)"),
        ])),
    },
    Setting {
        key: "tokens",
        label: "Chosen tokens",
        help: "Positions on the ring that you choose, in degrees or as hash values: `n1.90deg.270deg`.",
        default: "none",
        group: "Partitions",
        field: &Grammar { read: tokens::read_tokens, write: tokens::write_tokens },
    },
    Setting {
        key: "parts",
        label: "Partitions",
        help: "How many there are, if their number is fixed.",
        default: "24",
        group: "Partitions",
        field: plain!(Cluster.parts: Listed(Count(1..=limit::PARTITIONS), &[
            ("3", "3"), ("6", "6"), ("12", "12"), ("24", "24"), ("60", "60"), ("120", "120"), ("360", "360"),
            ("1000", "1,000"), ("10000", "10,000"),
        ])),
    },
    Setting {
        key: "splits",
        label: "Split points",
        help: "The keys at which a new range starts: `g_p` makes three ranges.",
        default: "none",
        group: "Partitions",
        field: &Grammar { read: partitions::read_splits, write: partitions::write_splits },
    },
    Setting {
        key: "assign",
        label: "Custom placement",
        help: "Puts each partition on the nodes that you choose, the leader first: `p1.n1.n2_p2.n2.n3`.",
        default: "none",
        group: "Partitions",
        field: &Grammar { read: partitions::read_assigned, write: partitions::write_assigned },
    },
    Setting {
        key: "place",
        label: "Placement",
        help: "The rule that decides which nodes store the copies of a partition.",
        default: "walk",
        group: "Replicas",
        field: plain!(Cluster.placement: Word::new()),
    },
    Setting {
        key: "rf",
        label: "Copies of each key",
        help: "How many copies there are, in total or per data centre: `d1.3_d2.2`. With NetworkTopologyStrategy, a single number applies to each data centre.",
        default: "3",
        group: "Replicas",
        field: &Grammar { read: partitions::read_replicas, write: partitions::write_replicas },
    },
    Setting {
        key: "isr",
        label: "min.insync.replicas",
        help: "Kafka refuses writes with `acks=all` if fewer replicas are in sync. Simulations need `ack=in-sync` for this.",
        default: "1",
        group: "Replicas",
        field: plain!(Cluster.min_insync: Count(1..=limit::REPLICAS)),
    },
    Setting {
        key: "down",
        label: "Stopped",
        help: "Nodes, racks, data centres and regions that are down: `r1-n4`.",
        default: "none",
        group: "Nodes",
        field: &Grammar { read: nodes::read_down, write: nodes::write_down },
    },
    Setting {
        key: "seed",
        label: "Random seed",
        help: "The same seed always gives the same placement and the same run.",
        default: "0",
        group: "Run",
        field: plain!(Cluster.seed: Count(0..=u64::MAX)),
    },
    Setting {
        key: "modes",
        label: "Compare",
        help: "Runs up to three setups side by side, with the same events but different rules.",
        default: "1",
        group: "Run",
        field: &Plain {
            kind: Count(1..=limit::MODES),
            get: |scenario: &Scenario| scenario.modes().len() as u32,
            set: |scenario, count| scenario.experiment.set_mode_count(count as usize),
        },
    },
    Setting {
        key: "sys",
        label: "System",
        help: "A real system and its version: `postgresql.17`. It sets all rules below, as if they came first in the address.",
        default: "none",
        group: "Real systems",
        field: &Grammar { read: system::read_system, write: system::write_system },
    },
    Setting {
        key: "set",
        label: "Settings of the system",
        help: "Those that differ from its defaults, by their short names: `sc.remote-apply_wwd.1000ms`.",
        default: "none",
        group: "Real systems",
        field: &Grammar { read: system::read_settings, write: system::write_settings },
    },
];

const MERGING: &[Setting] = &[
    Setting {
        key: "wan",
        label: "Distance",
        help: "The one-way latency between data centres that have a leader each. With `link`, it is that of all other links.",
        default: "link",
        group: "Several leaders",
        field: plain!(Scenario.experiment.wan_ns: Shown(Or("link", Duration(0..=limit::SIM_NS)), Control::Slider(LATENCIES))),
    },
    Setting {
        key: "edits",
        label: "Edits",
        help: "Changes to the copies `a` and `b`, in order: `a.like`, `a.add.jam`, `b.remove.milk`, `b.type.3.l`, `b.erase.0`, and `sync`. Both start with 2 likes, milk and eggs, and the text “helo”.",
        default: FIRST_EDITS,
        group: "Merging",
        field: plain!(Scenario.merging.edits: Custom(merging::read_edits, |edits| merging::write_edits(&edits))),
    },
    Setting {
        key: "data",
        label: "Data",
        help: "`likes`, `cart` and `text`, joined by `_`.",
        default: "likes_cart_text",
        group: "Merging",
        field: plain!(Scenario.merging.data: Listed(Custom(merging::read_words, merging::write_words), &[
            ("likes_cart_text", "all three"), ("likes", "likes"),
            ("cart", "shopping cart"), ("text", "text"),
        ])),
    },
    Setting {
        key: "merge",
        label: "Merge by",
        help: "The methods to compare, joined by `_`: `lww`, `join`, `ot` (operational transformation) and `crdt`.",
        default: "lww_crdt",
        group: "Merging",
        field: plain!(Scenario.merging.methods: Listed(Custom(merging::read_words, merging::write_words), &[
            ("lww_crdt", "last write wins and CRDT"), ("join_crdt", "naive merge and CRDT"),
            ("lww_join_crdt", "three methods"), ("join_ot_crdt", "naive merge, transformation and CRDT"),
            ("lww", "last write wins"), ("join", "naive merge"),
            ("crdt", "CRDT"),
        ])),
    },
    Setting {
        key: "syncs",
        label: "Syncs at the end",
        help: "How often the copies exchange their states. Repeating it changes nothing in a CRDT.",
        default: "1",
        group: "Merging",
        field: plain!(Scenario.merging.syncs: Count(1..=3)),
    },
];

const RUN: &[Setting] = &[
    Setting {
        key: "learners",
        label: "Learners",
        help: "Servers that copy the log, but don’t vote: `n4_n5`.",
        default: "none",
        group: "Raft",
        field: plain!(Scenario.raft.learners: NODES),
    },
    Setting {
        key: "witnesses",
        label: "Witnesses",
        help: "Servers that vote, but keep no data and never lead: `n3`.",
        default: "none",
        group: "Raft",
        field: plain!(Scenario.raft.witnesses: NODES),
    },
    Setting {
        key: "first",
        label: "First leader",
        help: "The node that leads first, if all nodes have all keys: `n2`. With Raft, it asks for votes as soon as the run starts.",
        default: "none",
        group: "Run",
        field: plain!(Scenario.experiment.first_leader: Or("none", Custom(raft::read_node, |id| id.to_string()))),
    },
    Setting {
        key: "then",
        label: "Earlier logs at",
        help: "The time of the upper picture of the logs. The lower one follows the player.",
        default: "auto",
        group: "Raft",
        field: plain!(Scenario.raft.earlier_ns: Or("auto", Duration(0..=limit::SIM_NS))),
    },
    Setting {
        key: "rival",
        label: "Next to Raft, show",
        help: "Whether semi-synchronous replication runs the same script next to Raft.",
        default: "off",
        group: "Raft",
        field: plain!(Scenario.raft.has_rival: Listed(Switch, &[("off", "the logs"), ("on", "semi-synchronous replication")])),
    },
    Setting {
        key: "groups",
        label: "Groups",
        help: "How many Raft groups share the nodes.",
        default: "1000",
        group: "Many groups",
        field: plain!(Scenario.groups.count: Listed(Count(1..=limit::GROUPS), &[
            ("10", "10"), ("100", "100"), ("1000", "1,000"), ("10000", "10,000"), ("100000", "100,000"),
        ])),
    },
    Setting {
        key: "busy",
        label: "Busy groups",
        help: "The share that gets writes all the time.",
        default: "5pct",
        group: "Many groups",
        field: plain!(Scenario.groups.busy_ppm: Listed(Rate, &[
            ("0", "none"), ("5pct", "5%"), ("50pct", "50%"), ("100pct", "all"),
        ])),
    },
    Setting {
        key: "coalesce",
        label: "Heartbeats",
        help: "Whether all heartbeats from one node to another share a message.",
        default: "off",
        group: "Many groups",
        field: plain!(Scenario.groups.coalesces: Listed(Switch, &[("off", "separate"), ("on", "coalesced")])),
    },
    Setting {
        key: "idle",
        label: "Idle groups sleep",
        help: "After this long without a write, a group stops its heartbeats.",
        default: "never",
        group: "Many groups",
        field: plain!(Scenario.groups.idle_ns: Listed(Or("never", Duration(1..=limit::SIM_NS)), &[
            ("never", "never"), ("500ms", "after 0.5 s"), ("3s", "after 3 s"), ("10s", "after 10 s"),
        ])),
    },
    Setting {
        key: "balance",
        label: "Leader balancer",
        help: "Whether leaders move to nodes that have fewer.",
        default: "on",
        group: "Many groups",
        field: plain!(Scenario.groups.balances: Listed(Switch, &[("off", "off"), ("on", "on")])),
    },
    Setting {
        key: "commit",
        label: "Show",
        help: "The way in which Ann pays Ben, or a story about two transactions at once.",
        default: "both",
        group: "Transactions",
        field: plain!(Scenario.commit.story: Listed(Word::new(), &[
            ("both", "two-phase commit and saga"), ("two-phase", "two-phase commit"), ("saga", "saga"),
            ("steps", "no transaction"), ("local", "one partition"), ("leaderless", "leaderless store"),
            ("dirty-read", "dirty read"), ("lost-update", "lost update"), ("write-skew", "write skew"),
        ])),
    },
    Setting {
        key: "crash",
        label: "Coordinator crashes at",
        help: "It loses everything that is not in its log.",
        default: "never",
        group: "Transactions",
        field: plain!(Scenario.commit.crash_ns: PAYMENT_TIME),
    },
    Setting {
        key: "downtime",
        label: "It restarts",
        help: "The time from the crash to the restart.",
        default: "never",
        group: "Transactions",
        field: plain!(Scenario.commit.downtime_ns: Listed(Or("never", Duration(1..=limit::SIM_NS)), &[
            ("never", "never"), ("20ms", "after 20 ms"), ("50ms", "after 50 ms"),
        ])),
    },
    Setting {
        key: "standby",
        label: "Replicated coordinator",
        help: "Whether three servers keep the coordinator’s log, with Raft.",
        default: "off",
        group: "Transactions",
        field: plain!(Scenario.commit.is_replicated: Listed(Switch, &[("off", "off"), ("on", "on")])),
    },
    Setting {
        key: "ann-closes",
        label: "Ann closes her account at",
        help: "Closing waits for any lock. After that, her partition refuses every change, even an undo.",
        default: "never",
        group: "Transactions",
        field: plain!(Scenario.commit.ann_closes_ns: PAYMENT_TIME),
    },
    Setting {
        key: "ben-closes",
        label: "Ben closes his account at",
        help: "Closing waits for any lock. After that, his partition refuses the payment.",
        default: "never",
        group: "Transactions",
        field: plain!(Scenario.commit.ben_closes_ns: PAYMENT_TIME),
    },
    Setting {
        key: "lose",
        label: "Lost message",
        help: "The network loses the first message of this kind. A late request takes 40 ms longer instead.",
        default: "none",
        group: "Transactions",
        field: plain!(Scenario.commit.lost: Listed(Or("none", Word::new()), &[
            ("none", "none"), ("request", "request to Ben"), ("reply", "Ben’s reply"), ("decision", "decision or undo"),
            ("log-entry", "replicated log entry"), ("late-request", "request to Ben, only late"),
        ])),
    },
    Setting {
        key: "isolation",
        label: "Isolation level",
        help: "How much two transactions see of each other.",
        default: "committed",
        group: "Transactions",
        field: plain!(Scenario.commit.isolation: Listed(Word::new(), &[
            ("uncommitted", "read uncommitted"), ("committed", "read committed"), ("snapshot", "snapshot"),
            ("serializable", "serializable"),
        ])),
    },
    Setting {
        key: "repl",
        label: "Replication",
        help: "A single copy, a leader with followers, replicas that all accept writes, one leader per data centre (`multi`), or a leader that a majority elects (`raft`).",
        default: "single",
        group: "Run",
        field: plain!(Scenario.experiment.replication: Word::new()),
    },
    Setting {
        key: "model",
        label: "Behaviour",
        help: "Version 2 has clients that act like database drivers, retries that take effect once, and followers that need time to apply their log. Version 3 corrects a rare mistake with snapshots. Links without it keep version 1.",
        default: "1",
        group: "Run",
        field: plain!(Scenario.experiment.behaviour: Listed(
            Word::new(),
            &[("1", "version 1, as in old links"), ("2", "version 2"), ("3", "version 3")],
        )),
    },
    Setting {
        key: "link",
        label: "One-way latency",
        help: "Of all links, and of single ones: `all.exp.2ms_n1.n2.const.80ms`. `all.rtt.2ms.8ms.40ms` has your own round trips: the median, the 95th and the 99th percentile.",
        default: "all.const.1ms",
        group: "Network and disks",
        field: &Shown(
            Grammar {
                read: latency::read_links,
                write: |scenario| latency::write_links(&scenario.experiment.links),
            },
            Control::Slider(LATENCIES),
        ),
    },
    Setting {
        key: "loss",
        label: "Message loss",
        help: "How many messages the network loses.",
        default: "0",
        group: "Network and disks",
        field: plain!(Scenario.experiment.loss_ppm: Rate),
    },
    Setting {
        key: "skew",
        label: "Clock skew",
        help: "How far the clocks of nodes and clients are ahead, or behind: `n1.30ms_c2.-5ms`.",
        default: "none",
        group: "Network and disks",
        field: &Grammar {
            read: time::read_skews,
            write: |scenario| {
                value::write_map(&scenario.experiment.skew_ns, |ns| unit::write_signed_time(*ns))
            },
        },
    },
    Setting {
        key: "drift",
        label: "Clock drift",
        help: "How much too fast the clocks of nodes run, or too slow, in millionths: `n1.200_n2.-50`.",
        default: "none",
        group: "Network and disks",
        field: &Grammar {
            read: time::read_drifts,
            write: |scenario| value::write_map(&scenario.experiment.drift_ppm, i32::to_string),
        },
    },
    Setting {
        key: "disk",
        label: "Disk latency",
        help: "How long it takes to save a write, on all nodes and on single ones: `all.1ms_n2.9ms`.",
        default: "all.1ms",
        group: "Network and disks",
        field: &Shown(
            Grammar { read: time::read_disks, write: |scenario| time::write_disks(&scenario.experiment) },
            Control::Slider(LATENCIES),
        ),
    },
    Setting {
        key: "apply",
        label: "Time to apply",
        help: "How long a follower needs to apply one log entry, on all nodes and on single ones: `all.100us_n2.20ms`. Reads see only what is applied. The timeline uses it only from `model=2` on.",
        default: "all.100us",
        group: "Network and disks",
        field: &Shown(
            Grammar { read: time::read_applies, write: |scenario| time::write_applies(&scenario.experiment) },
            Control::List(&[
                ("all.0", "no time"),
                ("all.100us", "100 µs each"),
                ("all.1ms", "1 ms each"),
                ("all.10ms", "10 ms each"),
                ("all.100ms", "100 ms each"),
            ]),
        ),
    },
    Setting {
        key: "timeout",
        label: "Client timeout",
        help: "How long a client waits for an answer.",
        default: "1s",
        group: "Clients",
        field: plain!(Scenario.experiment.timeout_ns: Duration(1..=limit::SIM_NS)),
    },
    Setting {
        key: "retry",
        label: "Retries",
        help: "How often a client tries again, and how long it waits before: `3.100ms`.",
        default: "0.100ms",
        group: "Clients",
        field: &Shown(
            Grammar { read: time::read_retry, write: |scenario| time::write_retry(&scenario.experiment) },
            Control::List(&[
                ("0.100ms", "no retries"),
                ("1.100ms", "1 retry after 100 ms"),
                ("3.10ms", "3 retries after 10 ms"),
                ("3.100ms", "3 retries after 100 ms"),
                ("3.1s", "3 retries after 1 s"),
                ("10.100ms", "10 retries after 100 ms"),
            ]),
        ),
    },
    Setting {
        key: "cases",
        label: "Hot spots to compare",
        help: "How many are shown side by side. `load2`, `surge2`, `layout2` and `cures2` belong to the second.",
        default: "1",
        group: "Hot spots",
        field: &Plain {
            kind: Count(1..=limit::MODES),
            get: |scenario: &Scenario| scenario.experiment.cases.len() as u32,
            set: |scenario, count| scenario.experiment.set_case_count(count as usize),
        },
    },
    Setting {
        key: "load",
        label: "Background load",
        help: "Clients that keep writing in addition to the events. Their keys are `uniform`, `sequential`, mostly a few popular ones (`zipf.99`), one `celebrity.90pct`, those of `tenants.50`, or neighbours in a `sale`. In the view of hot spots, these are the keys of the surge, and `listed` takes them from `counts`.",
        default: "none",
        group: "Clients",
        field: plain!(Case.load: Custom(time::read_load, time::write_load)),
    },
    Setting {
        key: "clients",
        label: "Clients",
        help: "How many there are.",
        default: "1",
        group: "Clients",
        field: plain!(Scenario.experiment.clients: Count(1..=limit::SIM_CLIENTS)),
    },
    Setting {
        key: "think",
        label: "Think time",
        help: "How long a client pauses between an answer and its next request.",
        default: "0",
        group: "Clients",
        field: plain!(Scenario.experiment.think_ns: Duration(0..=limit::SIM_NS)),
    },
    Setting {
        key: "arrive",
        label: "Request rate",
        help: "`closed` clients wait for an answer before they send again. Others send `every.20ms` or at random intervals, `poisson.20ms`.",
        default: "closed",
        group: "Clients",
        field: plain!(Scenario.experiment.arrival: Custom(time::read_arrival, time::write_arrival)),
    },
    Setting {
        key: "do",
        label: "Events",
        help: "Requests and failures, each with its time in milliseconds: `100.put.x.1_150.kill.n3`.",
        default: "none",
        group: "Run",
        field: &Grammar {
            read: |scenario: &mut Scenario, value, _| {
                scenario.experiment.script = verb::read_script(value)?;
                Ok(())
            },
            write: |scenario| verb::write_script(&scenario.experiment.script),
        },
    },
    Setting {
        key: "until",
        label: "Simulated time",
        help: "How long the run is.",
        default: "2s",
        group: "Run",
        field: plain!(Scenario.experiment.until_ns: Listed(Duration(1..=limit::SIM_NS), &[
            ("20ms", "20 ms"), ("40ms", "40 ms"), ("56ms", "56 ms"), ("80ms", "80 ms"), ("100ms", "100 ms"),
            ("150ms", "150 ms"), ("200ms", "200 ms"), ("300ms", "300 ms"), ("500ms", "500 ms"), ("1s", "1 s"),
            ("2s", "2 s"), ("10s", "10 s"), ("60s", "1 min"), ("180s", "3 min"), ("900s", "15 min"),
            ("1800s", "30 min"),
        ])),
    },
    Setting {
        key: "at",
        label: "Time shown",
        help: "The time of the run that the page shows.",
        default: "end",
        group: "Run",
        field: plain!(Scenario.experiment.at_ns: Or("end", Duration(0..=limit::SIM_NS))),
    },
    Setting {
        key: "whatif",
        label: "What if",
        help: "A second run next to the first. It lacks one event, counted from 1, or has another rule: `drop.2` or `ack.sync`.",
        default: "none",
        group: "Run",
        field: plain!(Scenario.alternative: Custom(Alternative::read, |it| it.map_or_else(|| "none".into(), |it| it.words()))),
    },
    Setting {
        key: "keys",
        label: "Keys",
        help: "How many keys are generated.",
        default: "1000",
        group: "Keys",
        field: plain!(Generated.count: Count(0..=limit::KEYS)),
    },
    Setting {
        key: "kpre",
        label: "Keys start with",
        help: "The start of each generated key.",
        default: "user-3A",
        group: "Keys",
        field: plain!(Generated.prefix: SHORT_TEXT),
    },
    Setting {
        key: "kseed",
        label: "Order of keys",
        help: "With 0, keys are numbered in order. Any other number is a seed for random ones.",
        default: "0",
        group: "Keys",
        field: plain!(Generated.seed: Count(0..=u64::MAX)),
    },
    Setting {
        key: "file",
        label: "Your own keys",
        help: "How many there are, and their checksum. The keys never leave your browser: `3.00c0ffee00c0ffee`.",
        default: "none",
        group: "Keys",
        field: &Grammar { read: page::read_file, write: page::write_file },
    },
    Setting {
        key: "pick",
        label: "Key to follow",
        help: "The page shows where this key is stored.",
        default: "user-3A42",
        group: "Keys",
        field: plain!(Scenario.pick: SHORT_TEXT),
    },
    Setting {
        key: "show",
        label: "Views",
        help: "`ring`, `racks`, `time`, `quorum`, `stale`, `leaders`, `merging`, `raft`, `groups`, `commit`, `ranges`, `load`, `queries`, `moving` and `clocks`, in this order and joined by `_`.",
        default: "ring",
        group: "Page",
        field: plain!(Scenario.show: Custom(page::read_show, Show::words)),
    },
    Setting {
        key: "level",
        label: "Consistency level",
        help: "How many copies must answer a request. Local levels also name the client’s data centre: `local-quorum.d2`.",
        default: "quorum",
        group: "Replicas",
        field: &Grammar { read: page::read_level, write: page::write_level },
    },
];

const VIEWS: &[Setting] = &[
    Setting {
        key: "wars",
        label: "Network and disk speed",
        help: "Measured or modelled speeds. `own` uses the latency of your cluster’s first link, without disks.",
        default: "none",
        group: "Stale reads",
        field: plain!(Scenario.staleness.latencies: Listed(Or("none", Word::new()), &[
            ("none", "Not chosen"), ("lnkd-ssd", "Fast SSDs (LinkedIn, 2012)"),
            ("lnkd-disk", "Spinning disks (LinkedIn, 2012)"), ("ymmr", "A slow tail (Yammer, 2012)"),
            ("ymmr-335", "Yammer, with the paper’s numbers"), ("wan", "Between regions"), ("exp", "Slow writes, fast reads"),
            ("own", "The speed of your cluster"),
        ])),
    },
    Setting {
        key: "p",
        label: "Each copy is down",
        help: "How much of the time a copy is down, independently of the others.",
        default: "1pct",
        group: "Replicas",
        field: plain!(Scenario.staleness.failure_ppm: Shown(Rate, Control::Slider(RATES))),
    },
    Setting {
        key: "trials",
        label: "Trials",
        help: "How many reads are simulated. More give a more exact result.",
        default: "100000",
        group: "Stale reads",
        field: plain!(Scenario.staleness.trials: Listed(Count(limit::TRIALS), &[
            ("1000", "1,000"), ("10000", "10,000"), ("100000", "100,000"), ("1000000", "1,000,000"),
        ])),
    },
    Setting {
        key: "fail",
        label: "Failures per year",
        help: "How often each node, rack, data centre (`dc`) and `region` fails, and for how long: `node.2.10min_rack.1in5.1h`. Here a node fails twice a year, and a rack once in 5 years.",
        default: "none",
        group: "Forecast",
        field: plain!(Scenario.forecast.failures: Custom(failures::read_failures, failures::write_failures)),
    },
    Setting {
        key: "writes",
        label: "Writes per second",
        help: "How many writes the real cluster gets. `auto` counts those of the background load, or assumes 100 if there is none.",
        default: "auto",
        group: "Forecast",
        field: plain!(Scenario.forecast.writes_per_s: Listed(Or("auto", Count(1..=limit::WRITES_PER_S)), &[
            ("auto", "as in the run"), ("10", "10"), ("100", "100"), ("1000", "1,000"), ("10000", "10,000"),
        ])),
    },
    Setting {
        key: "surge",
        label: "Extra requests per second",
        help: "A surge on top of the normal traffic. `load` says which keys it asks for.",
        default: "2000",
        group: "Hot spots",
        field: plain!(Case.surge: Shown(Count(0..=limit::REQUESTS_PER_S), Control::Slider(REQUESTS))),
    },
    Setting {
        key: "layout",
        label: "Keys are",
        help: "Whether a partition has a range of hash values, or a range of keys.",
        default: "hashed",
        group: "Hot spots",
        field: plain!(Case.layout: Listed(Word::new(), &[
            ("hashed", "hashed"), ("sorted", "sorted"),
        ])),
    },
    Setting {
        key: "cures",
        label: "Cures",
        help: "Each with its time: `70s.split_120s.salt.10`. There are `bigger`, `replicas.2`, `split`, `salt.10`, `compound`, `cache`, `coalesce`, `isolate` and `adaptive`.",
        default: "none",
        group: "Hot spots",
        field: plain!(Case.cures: Custom(load::read_cures, |cures| load::write_cures(&cures))),
    },
    Setting {
        key: "rps",
        label: "Normal requests per second",
        help: "They are spread evenly over all keys.",
        default: "4000",
        group: "Hot spots",
        field: plain!(Scenario.load.rate: Shown(Count(0..=limit::REQUESTS_PER_S), Control::Slider(REQUESTS))),
    },
    Setting {
        key: "from",
        label: "The surge starts at",
        help: "The time at which the extra requests begin.",
        default: "30s",
        group: "Hot spots",
        field: plain!(Scenario.load.surge_from_ns: Listed(Duration(0..=limit::SIM_NS), &[
            ("0", "the start"), ("30s", "30 s"), ("60s", "60 s"), ("300s", "5 min"),
        ])),
    },
    Setting {
        key: "lasts",
        label: "The surge lasts",
        help: "How long the extra requests keep coming.",
        default: "end",
        group: "Hot spots",
        field: plain!(Scenario.load.surge_ns: Listed(Or("end", Duration(1..=limit::SIM_NS)), &[
            ("end", "until the end"), ("10s", "10 s"), ("20s", "20 s"), ("60s", "60 s"), ("300s", "5 min"),
        ])),
    },
    Setting {
        key: "mix",
        label: "Writes among all requests",
        help: "The share of requests that are writes.",
        default: "20pct",
        group: "Hot spots",
        field: plain!(Scenario.load.writes_ppm: Shown(Rate, Control::Slider(&[
            "0", "1pct", "5pct", "10pct", "20pct", "50pct", "80pct", "100pct",
        ]))),
    },
    Setting {
        key: "counts",
        label: "Your keys and counts, like a.90_b.10",
        help: "With `load=listed`, the surge is divided in these proportions: `swift.2000_dan.5`.",
        default: "none",
        group: "Hot spots",
        field: plain!(Scenario.load.counts: Custom(load::read_counts, |counts| load::write_counts(&counts))),
    },
    Setting {
        key: "cap",
        label: "A node serves per second",
        help: "The most requests that a node of normal capacity can serve.",
        default: "1000",
        group: "Hot spots",
        field: plain!(Scenario.load.capacity: Shown(Count(1..=limit::REQUESTS_PER_S), Control::Slider(REQUESTS.split_at(1).1))),
    },
    Setting {
        key: "workers",
        label: "Requests at a time",
        help: "How many requests a node works on at once. With the same capacity, each of them takes that much longer.",
        default: "1",
        group: "Hot spots",
        field: plain!(Scenario.load.workers: Count(1..=limit::WORKERS)),
    },
    Setting {
        key: "service",
        label: "Time per request",
        help: "`random` times are exponentially distributed.",
        default: "random",
        group: "Hot spots",
        field: plain!(Scenario.load.service: Listed(Word::new(), &[
            ("random", "varies"), ("fixed", "always the same"),
        ])),
    },
    Setting {
        key: "queue",
        label: "Queue",
        help: "The most requests that can wait at a node. It serves them even if their clients have given up. With `auto`, it drops a request that has timed out.",
        default: "auto",
        group: "Hot spots",
        field: plain!(Scenario.load.queue: Listed(Or("auto", Count(1..=limit::REQUESTS_PER_S)), &[
            ("auto", "drops what timed out"), ("100", "holds 100"), ("500", "holds 500"),
            ("5000", "holds 5,000"),
        ])),
    },
    Setting {
        key: "backoff",
        label: "After failures, clients",
        help: "`exponential` doubles the pause before each retry. A `breaker` stops all requests to a partition for 5 s when most of them fail.",
        default: "none",
        group: "Hot spots",
        field: plain!(Scenario.load.backoff: Listed(Word::new(), &[
            ("none", "just retry"), ("exponential", "wait longer each time"),
            ("breaker", "open a circuit breaker"),
        ])),
    },
    Setting {
        key: "bulk",
        label: "One large transaction",
        help: "Its time and its number of rows, which the followers of the first partition have to apply: `60s.100000`.",
        default: "none",
        group: "Hot spots",
        field: plain!(Scenario.load.bulk: Listed(Custom(load::read_bulk, load::write_bulk), &[
            ("none", "none"), ("30s.10000", "10,000 rows"), ("30s.100000", "100,000 rows"),
        ])),
    },
    Setting {
        key: "size",
        label: "Data size",
        help: "In MB, without replicas. A GB has 1,024 MB.",
        default: "122880",
        group: "Moving data",
        field: plain!(Scenario.load.size_mb: Listed(Count(1..=limit::DATA_MB), &[
            ("12288", "12 GB"), ("61440", "60 GB"), ("122880", "120 GB"), ("204800", "200 GB"),
            ("1048576", "1 TB"), ("10485760", "10 TB"), ("275270400", "263 TB"),
        ])),
    },
    Setting {
        key: "move",
        label: "Each copy runs at",
        help: "The speed of each copy between two nodes, in MB per second. At 200, they have almost no time left for anything else.",
        default: "100",
        group: "Moving data",
        field: plain!(Scenario.load.move_mb_per_s: Listed(Count(1..=limit::MB_PER_S), &[
            ("10", "10 MB/s"), ("25", "25 MB/s"), ("50", "50 MB/s"), ("100", "100 MB/s"), ("120", "120 MB/s"),
            ("150", "150 MB/s"),
        ])),
    },
    Setting {
        key: "evict",
        label: "Remove a silent node",
        help: "A node that takes this long to answer is declared dead, and its data is copied again.",
        default: "never",
        group: "Moving data",
        field: plain!(Scenario.load.evict_ns: Listed(Or("never", Duration(1..=limit::SIM_NS)), &[
            ("never", "when a person decides"), ("2s", "after 2 s"), ("10s", "after 10 s"),
        ])),
    },
    Setting {
        key: "approve",
        label: "Moves start",
        help: "The time at which a person allows data to move.",
        default: "auto",
        group: "Moving data",
        field: plain!(Scenario.load.approve_ns: Listed(Or("auto", Duration(0..=limit::SIM_NS)), &[
            ("auto", "by themselves"), ("120s", "when approved, at 2 min"),
            ("600s", "when approved, at 10 min"),
        ])),
    },
    Setting {
        key: "presplit",
        label: "Start with",
        help: "The number of ranges of the empty table. `1_8` compares two numbers. `splits` replaces the split points of the last.",
        default: "1",
        group: "Ranges",
        field: plain!(Scenario.ranges.presplit: Listed(Custom(load::read_presplit, |counts| load::write_presplit(&counts)), &[
            ("1", "one range"), ("8", "8 ranges"), ("1_4", "1 and 4 ranges"), ("1_8", "1 and 8 ranges"),
        ])),
    },
    Setting {
        key: "split",
        label: "Split at",
        help: "The size in MB above which a range splits.",
        default: "10240",
        group: "Ranges",
        field: plain!(Scenario.ranges.split_mb: Listed(Count(1..=limit::DATA_MB), &[
            ("512", "512 MB"), ("2560", "2.5 GB"), ("5120", "5 GB"), ("10240", "10 GB"), ("20480", "20 GB"),
        ])),
    },
    Setting {
        key: "split-first",
        label: "Split a node’s only range at",
        help: "A lower limit in MB, so that a new table spreads sooner.",
        default: "none",
        group: "Ranges",
        field: plain!(Scenario.ranges.first_split_mb: Listed(Or("none", Count(1..=limit::DATA_MB)), &[
            ("none", "the same size"), ("256", "256 MB"),
        ])),
    },
    Setting {
        key: "split-rate",
        label: "Split a busy range",
        help: "The requests per second above which a range splits, if they last for 10 s.",
        default: "never",
        group: "Ranges",
        field: plain!(Scenario.ranges.split_rate: Listed(Or("never", Count(1..=limit::REQUESTS_PER_S)), &[
            ("never", "never"), ("1000", "above 1,000 requests/s"), ("2500", "above 2,500 requests/s"),
        ])),
    },
    Setting {
        key: "join",
        label: "Merge under",
        help: "The size in MB below which a range may merge with a neighbour.",
        default: "2560",
        group: "Ranges",
        field: plain!(Scenario.ranges.merge_mb: Listed(Or("never", Count(1..=limit::DATA_MB)), &[
            ("never", "never"), ("128", "128 MB"), ("2560", "2.5 GB"), ("5120", "5 GB"),
        ])),
    },
    Setting {
        key: "ingest",
        label: "Import at up to",
        help: "The fastest that the client can send data, in MB per second. A node writes 100.",
        default: "400",
        group: "Ranges",
        field: plain!(Scenario.ranges.ingest_mb_per_s: Listed(Count(1..=limit::MB_PER_S), &[
            ("100", "100 MB/s"), ("200", "200 MB/s"), ("400", "400 MB/s"), ("800", "800 MB/s"),
        ])),
    },
    Setting {
        key: "freeze",
        label: "During the surge, ranges",
        help: "Switches automatic splits and moves off at busy times.",
        default: "off",
        group: "Ranges",
        field: plain!(Scenario.ranges.is_frozen_in_surge: Listed(Switch, &[
            ("off", "split and move"), ("on", "stay as they are"),
        ])),
    },
    Setting {
        key: "ops",
        label: "Changes by hand",
        help: "Each has a time and a position among the keys: `60s.split.40pct_90s.move.40pct.n2_120s.merge.40pct`. `700s.drop.20pct` deletes everything before the position.",
        default: "none",
        group: "Ranges",
        field: plain!(Scenario.ranges.changes: Custom(load::read_range_changes, |changes| load::write_range_changes(&changes))),
    },
    Setting {
        key: "pins",
        label: "Customers placed by hand",
        help: "Each with its rank by size, and its node: `1.n4_7.n3`.",
        default: "none",
        group: "Ranges",
        field: plain!(Scenario.ranges.pins: Listed(Custom(load::read_pins, |pins| load::write_pins(&pins)), &[
            ("none", "none"), ("1.n1", "the largest apart"),
            ("1.n1_7.n2", "the largest apart, another in its country"),
        ])),
    },
    Setting {
        key: "query",
        label: "Show",
        help: "`scatter`, `index`, `key` and `routing`, joined by `_`.",
        default: "scatter_index",
        group: "Queries",
        field: plain!(Scenario.queries.panels: Listed(Custom(merging::read_words, merging::write_words), &[
            ("scatter_index", "slow answers and indexes"), ("scatter", "slow answers"), ("index", "indexes"),
            ("key", "partition keys"), ("routing", "routing"),
        ])),
    },
    Setting {
        key: "fanout",
        label: "Partitions asked",
        help: "How many partitions each query waits for.",
        default: "100",
        group: "Queries",
        field: plain!(Scenario.queries.fanout: Shown(Count(1..=limit::FANOUT), Control::Slider(&[
            "1", "2", "5", "10", "20", "50", "100", "150", "200",
        ]))),
    },
    Setting {
        key: "tail",
        label: "Slow answers",
        help: "The share of answers that take 40 to 200 ms instead of about 4.",
        default: "1pct",
        group: "Queries",
        field: plain!(Scenario.queries.slow_ppm: Shown(Rate, Control::Slider(RATES))),
    },
    Setting {
        key: "index",
        label: "Index",
        help: "`local`, `global`, `hashed` and `table`, joined by `_`.",
        default: "local_global",
        group: "Queries",
        field: plain!(Scenario.queries.indexes: Listed(Custom(merging::read_words, merging::write_words), &[
            ("local", "local"), ("global", "global"), ("local_global", "local and global"),
            ("global_hashed", "sorted and hashed"), ("global_table", "global and a second table"),
        ])),
    },
    Setting {
        key: "index-lag",
        label: "An entry reaches the index after",
        help: "The delay of an index on another partition.",
        default: "30ms",
        group: "Queries",
        field: plain!(Scenario.queries.index_lag_ns: Shown(Duration(0..=limit::SIM_NS), Control::Slider(LATENCIES))),
    },
    Setting {
        key: "find",
        label: "Find",
        help: "The colour to search for.",
        default: "red",
        group: "Queries",
        field: plain!(Scenario.queries.find: Listed(Word::new(), &[
            ("blue", "blue"), ("green", "green"), ("red", "red"),
        ])),
    },
    Setting {
        key: "row",
        label: "Write first",
        help: "The colour of a new row.",
        default: "red",
        group: "Queries",
        field: plain!(Scenario.queries.new_row: Listed(Or("none", Word::new()), &[
            ("none", "nothing"), ("blue", "7 blue"), ("green", "7 green"), ("red", "7 red"),
        ])),
    },
    Setting {
        key: "search",
        label: "Search after",
        help: "The time from the write’s “ok” to the search.",
        default: "10ms",
        group: "Queries",
        field: plain!(Scenario.queries.search_ns: Shown(Duration(0..=limit::SIM_NS), Control::Slider(&[
            "0", "5ms", "10ms", "20ms", "30ms", "50ms", "100ms", "500ms",
        ]))),
    },
    Setting {
        key: "by",
        label: "Partition orders by",
        help: "The partition key of a table of orders.",
        default: "order",
        group: "Queries",
        field: plain!(Scenario.queries.order_key: Listed(Word::new(), &[
            ("order", "order"), ("user", "user"), ("date", "date"),
        ])),
    },
    Setting {
        key: "routers",
        label: "Routers",
        help: "How many keep a copy of the partition map.",
        default: "20",
        group: "Queries",
        field: plain!(Scenario.queries.routers: Shown(Count(2..=limit::FANOUT), Control::Slider(&["2", "5", "20", "100", "1000"]))),
    },
    Setting {
        key: "map-down",
        label: "The service with the map",
        help: "Whether it fails just after a partition has moved.",
        default: "off",
        group: "Queries",
        field: plain!(Scenario.queries.is_map_down: Listed(Switch, &[
            ("off", "is running"), ("on", "is down"),
        ])),
    },
    Setting {
        key: "how",
        label: "Method",
        help: "How the data moves. With `dual`, all nodes copy at the same time.",
        default: "capture",
        group: "Moving data while clients write",
        field: plain!(Scenario.moving.method: Listed(Word::new(), &[
            ("capture", "change capture"), ("dual", "dual writes"), ("redis", "Redis slots"), ("kafka", "Kafka replica"),
        ])),
    },
    Setting {
        key: "replay",
        label: "Changes applied per second",
        help: "How fast the new partition catches up.",
        default: "8000",
        group: "Moving data while clients write",
        field: plain!(Scenario.moving.replay_rate: Shown(Count(1..=limit::REQUESTS_PER_S), Control::Slider(&[
            "1000", "2000", "4000", "8000", "12000", "20000", "50000",
        ]))),
    },
    Setting {
        key: "cutover",
        label: "Switch at a lag of",
        help: "Writes pause once the new partition is only this far behind.",
        default: "1s",
        group: "Moving data while clients write",
        field: plain!(Scenario.moving.cutover_ns: Listed(Duration(0..=limit::SIM_NS), &[
            ("0", "0 s"), ("1s", "1 s"), ("10s", "10 s"), ("60s", "1 min"), ("3600s", "1 h"),
        ])),
    },
    Setting {
        key: "hold",
        label: "Call the switch off",
        help: "Writes wait at most this long for the last changes.",
        default: "30s",
        group: "Moving data while clients write",
        field: plain!(Scenario.moving.hold_ns: Listed(Or("never", Duration(2_000_000_000..=limit::SIM_NS)), &[
            ("5s", "after 5 s"), ("30s", "after 30 s"), ("never", "never"),
        ])),
    },
    Setting {
        key: "verify",
        label: "Compare the copies",
        help: "Whether they are compared before or after the switch.",
        default: "after",
        group: "Moving data while clients write",
        field: plain!(Scenario.moving.verification: Listed(Word::new(), &[
            ("before", "before the switch"), ("after", "after the switch"), ("never", "never"),
        ])),
    },
    Setting {
        key: "record",
        label: "Size of a row",
        help: "In bytes. A change has the same size.",
        default: "1024",
        group: "Moving data while clients write",
        field: plain!(Scenario.moving.record_bytes: Listed(Count(1..=1 << 20), &[
            ("100", "100 bytes"), ("1024", "1 KB"), ("10240", "10 KB"),
        ])),
    },
    Setting {
        key: "copier",
        label: "The copier crashes",
        help: "It restarts five minutes later, from its last checkpoint.",
        default: "never",
        group: "Moving data while clients write",
        field: plain!(Scenario.moving.crash_ns: Listed(Or("never", Duration(0..=limit::SIM_NS)), &[
            ("never", "never"), ("900s", "after 15 min"), ("2100s", "after 35 min"),
        ])),
    },
    Setting {
        key: "miss",
        label: "Deletes during the copy",
        help: "With `on`, they never reach the new partition.",
        default: "off",
        group: "Moving data while clients write",
        field: plain!(Scenario.moving.misses_deletes: Listed(Switch, &[("off", "are copied"), ("on", "are missed")])),
    },
    Setting {
        key: "old-table",
        label: "Routers with the old table",
        help: "A quarter of the routers misses the switch for a minute. A fenced partition refuses their requests.",
        default: "none",
        group: "Moving data while clients write",
        field: plain!(Scenario.moving.old_table: Listed(Word::new(), &[
            ("none", "none"), ("fenced", "are refused"), ("unfenced", "are served"),
        ])),
    },
    Setting {
        key: "space",
        label: "Free disk",
        help: "In MB, on the new node. It stores the copy and the changes that wait.",
        default: "plenty",
        group: "Moving data while clients write",
        field: plain!(Scenario.moving.space_mb: Listed(Or("plenty", Count(1..=limit::DATA_MB)), &[
            ("plenty", "plenty"), ("204800", "200 GB"), ("245760", "240 GB"),
        ])),
    },
    Setting {
        key: "clocks",
        label: "Show",
        help: "The story that the view tells.",
        default: "wait",
        group: "Clocks",
        field: plain!(Scenario.clocks.story: Listed(Word::new(), &[
            ("wait", "commit wait"), ("restart", "read restarts"), ("reverse", "causal reverse"),
            ("follower", "follower reads"),
        ])),
    },
    Setting {
        key: "guard",
        label: "Safeguard",
        help: "Commit wait, read restarts, or the follower’s check of the closed timestamp.",
        default: "both",
        group: "Clocks",
        field: plain!(Scenario.clocks.safeguard: Listed(Word::new(), &[
            ("off", "off"), ("on", "on"), ("both", "off and on"),
        ])),
    },
    Setting {
        key: "ahead",
        label: "n1 is ahead by",
        help: "The error of the fast clock.",
        default: "3ms",
        group: "Clocks",
        field: plain!(Scenario.clocks.ahead_ns: CLOCK_TIME),
    },
    Setting {
        key: "behind",
        label: "n2 is behind by",
        help: "The error of the slow clock.",
        default: "3ms",
        group: "Clocks",
        field: plain!(Scenario.clocks.behind_ns: CLOCK_TIME),
    },
    Setting {
        key: "bound",
        label: "Error bound",
        help: "The uncertainty of TrueTime, or the maximum offset between hybrid clocks.",
        default: "4ms",
        group: "Clocks",
        field: plain!(Scenario.clocks.bound_ns: CLOCK_TIME),
    },
    Setting {
        key: "replicate",
        label: "Replication takes",
        help: "The time to replicate a write. For a follower read, 100 ms of travel are added.",
        default: "2ms",
        group: "Clocks",
        field: plain!(Scenario.clocks.replication_ns: CLOCK_TIME),
    },
    Setting {
        key: "pause",
        label: "Ben starts after",
        help: "The time from Ann’s “ok” to Ben’s request.",
        default: "1ms",
        group: "Clocks",
        field: plain!(Scenario.clocks.pause_ns: Shown(
            Duration(1_000..=limit::CLOCK_NS), Control::Slider(CLOCK_TIMES.split_at(1).1)
        )),
    },
    Setting {
        key: "age",
        label: "Ben looks back by",
        help: "The age of the snapshot that a follower read asks for.",
        default: "4200ms",
        group: "Clocks",
        field: plain!(Scenario.clocks.age_ns: CLOCK_TIME),
    },
    Setting {
        key: "theme",
        label: "Theme",
        help: "`light`, `dark`, or `auto` for that of the reader's system.",
        default: "auto",
        group: "Page",
        field: plain!(Scenario.theme: Word::new()),
    },
    Setting {
        key: "text",
        label: "Text size",
        help: "`normal`, or `large`, which opens the playground for presenting.",
        default: "normal",
        group: "Page",
        field: plain!(Scenario.text: Word::new()),
    },
];

const NODES: Custom<Vec<NodeId>> = Custom(raft::read_nodes, |ids| raft::write_nodes(&ids));
const CLOCK_TIME: Shown<Duration> = Shown(Duration(0..=limit::CLOCK_NS), Control::Slider(CLOCK_TIMES));
const PAYMENT_TIME: Shown<Or<Duration>> = Shown(
    Or("never", Duration(0..=limit::SIM_NS)),
    Control::Slider(&["never", "4ms", "7ms", "10ms", "15ms", "21ms", "24ms", "29ms", "40ms", "50ms", "70ms"]),
);
const SHORT_TEXT: Custom<Text> = Custom(value::text, |text| text.escaped());
