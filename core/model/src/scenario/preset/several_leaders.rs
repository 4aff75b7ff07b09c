//! The examples under "Several leaders".

use super::{Focus, Naming, Pane, Preset};
use crate::consistency::Guarantee;

/// Builds the params of a multi-leader example. Unless the example lists its own nodes, Ann is in Paris and Ben is in New York.
macro_rules! leaders {
    ($rest:literal) => {
        leaders!("nodes=d1.r1.n1_d1.r1.n2_d1.r1.n3_d2.r2.n4_d2.r2.n5_d2.r2.n6&names=d1.Paris_d2.New-20York_c1.Ann_c2.Ben", $rest)
    };
    ($nodes:literal, $rest:literal) => {
        concat!($nodes, "&repl=multi&show=leaders&clients=2&link=all.const.2ms&wan=40ms&detect=timeout.20ms&", $rest)
    };
}

pub(super) static ALL: &[Preset] = &[
    Preset {
        id: "two-leaders",
        title: "Two people edit one title",
        about: "Ann writes Foo 4 ms after Ben writes Bar. His server’s clock is ahead, so Bar looks newer and Foo is lost. With correct clocks, Bar would be lost instead.",
        views: &[Pane::Leaders],
        focus: Focus::Guarantee(Guarantee::AcknowledgedKept),
        lesson: "several-leaders",
        naming: Naming::Numbers("n"),
        params: leaders!("skew=n4.20ms&until=100ms&do=9.put.title.Bar.c2_13.put.title.Foo_84.get.title"),
    },
    Preset {
        id: "same-second",
        title: "Both in the same second",
        about: "Timestamps count whole seconds, so two edits get the same one. The node number decides, and here the later edit loses.",
        views: &[Pane::Leaders],
        focus: Focus::Guarantee(Guarantee::AcknowledgedKept),
        lesson: "several-leaders",
        naming: Naming::Numbers("n"),
        params: leaders!("clock=seconds&until=100ms&do=9.put.title.Bar.c2_13.put.title.Foo_84.get.title"),
    },
    Preset {
        id: "fast-clock",
        title: "The correction that never counted",
        about: "Ann reads Ben’s title and replaces it. Her write loses anyway, until the leaders use logical clocks.",
        views: &[Pane::Leaders],
        focus: Focus::Guarantee(Guarantee::CausalOrder),
        lesson: "several-leaders",
        naming: Naming::Numbers("n"),
        params: leaders!("skew=n4.100ms&until=185ms&do=9.put.title.Bar.c2_76.get.title_104.put.title.Foo"),
    },
    Preset {
        id: "region-lost",
        title: "New York goes dark",
        about: "Paris keeps taking writes. When New York returns, it brings an edit that nobody else has seen. Both edits are kept.",
        views: &[Pane::Leaders],
        focus: Focus::Guarantee(Guarantee::AcknowledgedKept),
        lesson: "several-leaders",
        naming: Naming::Numbers("n"),
        params: leaders!(
            "conflict=siblings&until=250ms&do=9.put.title.Bar.c2_19.crash.d2_50.put.title.Foo_120.up.d2"
        ),
    },
    Preset {
        id: "local-failover",
        title: "One of two leaders crashes",
        about: "A follower takes over in New York. Paris writes on as if nothing had happened.",
        views: &[Pane::Leaders],
        focus: Focus::Guarantee(Guarantee::Converged),
        lesson: "several-leaders",
        naming: Naming::Numbers("n"),
        params: leaders!("until=240ms&do=20.crash.n4_30.put.title.Foo_150.put.title.Bar.c2"),
    },
    Preset {
        id: "train",
        title: "Editing on the train",
        about: "Ann’s phone is a leader of its own. It loses its signal, and both edits of the note survive.",
        views: &[Pane::Leaders],
        focus: Focus::Guarantee(Guarantee::Converged),
        lesson: "several-leaders",
        naming: Naming::Numbers("n"),
        params: leaders!(
            "nodes=d1.r1.n1_d2.r2.n2_d2.r2.n3_d2.r2.n4&names=d1.Phone_d2.Server_c1.Ann_c2.Ben",
            "conflict=crdt-text&until=330ms&do=12.put.note.helo_110.split.n1-c1.n2-n3-n4-c2_126.put.note.hello_132.put.note.helo-21.c2_200.heal"
        ),
    },
    Preset {
        id: "leader-ring",
        title: "Three leaders in a ring",
        about: "A write travels once around the world. Paris recognises it and ends the loop.",
        views: &[Pane::Leaders],
        focus: Focus::Guarantee(Guarantee::AppliedOnce),
        lesson: "several-leaders",
        naming: Naming::Numbers("n"),
        params: leaders!(
            "nodes=d1.r1.n1_d1.r1.n2_d1.r1.n3_d2.r2.n4_d2.r2.n5_d2.r2.n6_d3.r3.n7_d3.r3.n8_d3.r3.n9&names=d1.Paris_d2.Ohio_d3.Tokyo_c1.Ann_c2.Ben",
            "topology=ring&exchange=0&until=170ms&do=9.put.title.Foo"
        ),
    },
    Preset {
        id: "shared-cart",
        title: "Who put the milk back?",
        about: "Ann takes the milk out while Ben adds bread. The union of their carts has the milk again.",
        views: &[Pane::Leaders],
        focus: Focus::Guarantee(Guarantee::AcknowledgedKept),
        lesson: "several-leaders",
        naming: Naming::Numbers("n"),
        params: leaders!(
            "conflict=union&until=190ms&do=8.put.cart.eggs-2Cmilk_86.put.cart.eggs_90.put.cart.bread-2Ceggs-2Cmilk.c2"
        ),
    },
    Preset {
        id: "likes-twice",
        title: "One like, counted twice",
        about: "Ann’s “ok” gets lost, so she tries again. Even a CRDT turns 2 likes into 3.",
        views: &[Pane::Leaders],
        focus: Focus::Guarantee(Guarantee::AppliedOnce),
        lesson: "several-leaders",
        naming: Naming::Numbers("n"),
        params: leaders!(
            "conflict=crdt-counter&timeout=90ms&retry=1.5ms&until=200ms&do=9.incr.likes.c2_12.lose.n1.c1.1_13.incr.likes"
        ),
    },
    Preset {
        id: "unique-name",
        title: "One name, taken twice",
        about: "Both leaders see that the name is free, and both give it away. No merge can undo that.",
        views: &[Pane::Leaders],
        focus: Focus::Guarantee(Guarantee::AcknowledgedKept),
        lesson: "several-leaders",
        naming: Naming::Numbers("n"),
        params: leaders!(
            "conflict=siblings&until=330ms&do=12.put.name.FREE_166.cas.name.FREE.Ann_170.cas.name.FREE.Ben.c2"
        ),
    },
    Preset {
        id: "same-id",
        title: "Two orders, one number",
        about: "Each leader counts its own ids, so both orders get the id 1. Then one silently overwrites the other.",
        views: &[Pane::Leaders],
        focus: Focus::Guarantee(Guarantee::AcknowledgedKept),
        lesson: "several-leaders",
        naming: Naming::Numbers("n"),
        params: leaders!("until=160ms&do=9.insert.tea.c2_13.insert.jam"),
    },
    Preset {
        id: "home-region",
        title: "No conflicts: one home each",
        about: "The title has one leader, in New York. Ben saves in 5 ms, and Ann waits 81 ms.",
        views: &[Pane::Leaders],
        focus: Focus::Guarantee(Guarantee::AcknowledgedKept),
        lesson: "several-leaders",
        naming: Naming::Numbers("n"),
        params: leaders!("conflict=home&until=140ms&do=9.put.title.Bar.c2_13.put.title.Foo"),
    },
    Preset {
        id: "ask-first",
        title: "No silent loss: ask everybody first",
        about: "Leaders agree before they commit. Ann waits 85 ms, Ben gets an error, and no edit is lost silently.",
        views: &[Pane::Leaders],
        focus: Focus::Guarantee(Guarantee::AcknowledgedKept),
        lesson: "several-leaders",
        naming: Naming::Numbers("n"),
        params: leaders!("conflict=certify&exchange=0&until=160ms&do=9.put.title.Foo_13.put.title.Bar.c2"),
    },
];
