//! Incidents for a leader with a single follower, such as a primary and its standby in the cloud. Their failover can take minutes,
//! so these runs last longer than those in [`incident`](super::incident).

use super::{Incident, Source};

const OURS: Source = Source { title: "", url: "" };

/// Builds an incident's params: two nodes, and a write to a new key every 5 s.
macro_rules! writes_and {
    ($events:literal) => {
        concat!(
            "nodes=2&link=all.const.1ms&disk=all.1ms&timeout=12s&until=180s&do=",
            "1000.put.w1.1_6000.put.w2.1_11000.put.w3.1_16000.put.w4.1_21000.put.w5.1_26000.put.w6.1_",
            "31000.put.w7.1_36000.put.w8.1_41000.put.w9.1_46000.put.w10.1_51000.put.w11.1_56000.put.w12.1_",
            "61000.put.w13.1_66000.put.w14.1_71000.put.w15.1_76000.put.w16.1_81000.put.w17.1_86000.put.w18.1_",
            "91000.put.w19.1_96000.put.w20.1_101000.put.w21.1_106000.put.w22.1_111000.put.w23.1_",
            "116000.put.w24.1_121000.put.w25.1_126000.put.w26.1_131000.put.w27.1_136000.put.w28.1_",
            "141000.put.w29.1_146000.put.w30.1_",
            $events
        )
    };
}

pub(super) static WITH_ONE_FOLLOWER: &[Incident] = &[
    Incident {
        id: "cut-off",
        title: "Follower unreachable, then the leader crashes",
        set: "",
        params: writes_and!("12000.cut.n1.n2_50000.crash.n1_55000.heal"),
        outcome: "",
        source: OURS,
    },
    Incident {
        id: "crash",
        title: "The leader loses power",
        set: "",
        params: writes_and!("21001.crash.n1"),
        outcome: "",
        source: OURS,
    },
    Incident {
        id: "return",
        title: "The old leader comes back",
        set: "",
        params: writes_and!("21001.crash.n1_130000.up.n1"),
        outcome: "",
        source: OURS,
    },
    Incident {
        id: "follower",
        title: "The follower fails",
        set: "",
        params: writes_and!("20000.crash.n2"),
        outcome: "",
        source: OURS,
    },
    Incident {
        id: "power",
        title: "Both servers lose power at once",
        set: "",
        params: writes_and!("31001.crash.n1_31001.crash.n2_40000.up.n1_40000.up.n2"),
        outcome: "",
        source: OURS,
    },
];
