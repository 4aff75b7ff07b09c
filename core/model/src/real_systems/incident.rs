//! Incidents: scripts of requests and failures that users can run against a simulated real system.

use super::Source;

/// A script of requests and failures, run under the chosen system's rules.
#[derive(Debug, PartialEq, Eq)]
pub struct Incident {
    /// The incident's name in the page's address.
    pub id: &'static str,
    /// The title. When it is shown, "leader" and "follower" are replaced with the system's own terms.
    pub title: &'static str,
    /// Any non-default settings that the incident needs: `sc.on_ssn.any-1`.
    pub set: &'static str,
    /// The cluster, clients and script, in address syntax: `nodes=3&until=30s&do=…`.
    pub params: &'static str,
    /// The outcome on the real system, in one or two sentences. Tests check it. Empty for incidents that suit any system.
    pub outcome: &'static str,
    pub source: Source,
}

const OURS: Source = Source { title: "", url: "" };

/// Builds an incident's params: three nodes, a write to a new key every 3 s, and a client timeout of 12 s.
macro_rules! writes_and {
    ($events:literal) => {
        concat!(
            "nodes=3&link=all.const.1ms&disk=all.1ms&timeout=12s&until=90s&do=",
            "1000.put.w1.1_4000.put.w2.1_7000.put.w3.1_10000.put.w4.1_13000.put.w5.1_16000.put.w6.1_",
            "19000.put.w7.1_22000.put.w8.1_25000.put.w9.1_28000.put.w10.1_31000.put.w11.1_",
            "34000.put.w12.1_37000.put.w13.1_40000.put.w14.1_43000.put.w15.1_46000.put.w16.1_",
            "49000.put.w17.1_52000.put.w18.1_55000.put.w19.1_58000.put.w20.1_61000.put.w21.1_",
            "64000.put.w22.1_67000.put.w23.1_70000.put.w24.1_73000.put.w25.1_76000.put.w26.1_",
            "79000.put.w27.1_82000.put.w28.1_85000.put.w29.1_88000.put.w30.1_",
            $events
        )
    };
}

/// Incidents for any system with a leader. When the leader loses power, the messages it has just sent are lost too, so its last
/// write reaches no other node.
pub(super) static WITH_LEADER: &[Incident] = &[
    Incident {
        id: "cut-off",
        title: "Followers unreachable, then the leader crashes",
        set: "",
        params: writes_and!("11000.cut.n1.n2-n3_50000.crash.n1"),
        outcome: "",
        source: OURS,
    },
    Incident {
        id: "crash",
        title: "The leader loses power before it can send its last write",
        set: "",
        params: writes_and!("18999.cut.n1.n2-n3_19004.crash.n1"),
        outcome: "",
        source: OURS,
    },
    Incident {
        id: "return",
        title: "The old leader comes back",
        set: "",
        params: writes_and!("18999.cut.n1.n2-n3_19004.crash.n1_19005.heal_70000.up.n1"),
        outcome: "",
        source: OURS,
    },
    Incident {
        id: "split",
        title: "The leader is cut off from everybody else",
        set: "",
        params: writes_and!("20000.split.n1-c1.n2-n3-w1_75000.heal"),
        outcome: "",
        source: OURS,
    },
    Incident {
        id: "follower",
        title: "One follower fails",
        set: "",
        params: writes_and!("20000.crash.n3_60000.up.n3"),
        outcome: "",
        source: OURS,
    },
    Incident {
        id: "behind",
        title: "The link between n1 and n3 fails",
        set: "",
        params: writes_and!("20000.cut.n1.n3_85000.heal"),
        outcome: "",
        source: OURS,
    },
    Incident {
        id: "power",
        title: "All servers lose power at once",
        set: "",
        params: writes_and!("40003.crash.d1_50000.up.d1"),
        outcome: "",
        source: OURS,
    },
];

/// Incidents for any system without a leader.
pub(super) static LEADERLESS: &[Incident] = &[
    Incident {
        id: "node",
        title: "One replica fails and comes back",
        set: "",
        params: writes_and!("20000.crash.n3_60000.up.n3"),
        outcome: "",
        source: OURS,
    },
    Incident {
        id: "two-nodes",
        title: "Two of three replicas fail",
        set: "",
        params: writes_and!("20000.crash.n2_20000.crash.n3_60000.up.n2_60000.up.n3"),
        outcome: "",
        source: OURS,
    },
    Incident {
        id: "alone",
        title: "One replica is cut off with its clients",
        set: "",
        params: writes_and!("20000.split.n1-c1.n2-n3_60000.heal"),
        outcome: "",
        source: OURS,
    },
    Incident {
        id: "blackout",
        title: "All servers lose power at once",
        set: "",
        params: writes_and!("40003.crash.d1_50000.up.d1"),
        outcome: "",
        source: OURS,
    },
];
