//! Measures the JavaScript and WebAssembly that a reader downloads, and checks them against our budgets.

use std::collections::BTreeSet;

use crate::failure::{Failure, Outcome};
use crate::run::Run;
use crate::{dist, root};

/// A download and its size budget in bytes, with gzip, which is what GitHub Pages sends.
struct Budget {
    what: &'static str,
    files: &'static [&'static str],
    /// The size above which the check fails: the current size plus a small margin.
    limit: usize,
}

impl Budget {
    const fn new(what: &'static str, files: &'static [&'static str], limit: usize) -> Self {
        Budget { what, files, limit }
    }

    fn total(&self, sizes: &[Size]) -> usize {
        sizes.iter().filter(|size| self.files.contains(&size.name.as_str())).map(|size| size.gzip).sum()
    }
}

const BUDGETS: &[Budget] = &[
    Budget::new(
        "the page with a ring",
        &[
            "boot.js",
            "early.js",
            "presses.js",
            "playground.js",
            "playground_bg.wasm",
            "parts/playground.wasm",
            "parts/ring.wasm",
        ],
        502_000,
    ),
    Budget::new(
        "a widget with a ring",
        &[
            EMBED,
            "playground.js",
            "playground_bg.wasm",
            "parts/alone/widget.wasm",
            "parts/alone/widget_ring.wasm",
        ],
        419_000,
    ),
    Budget::new("all settings and examples", &[VOCABULARY], 146_000),
    Budget::new(
        "the page with a timeline",
        &[
            "boot.js",
            "early.js",
            "presses.js",
            "playground.js",
            "playground_bg.wasm",
            "parts/playground.wasm",
            VOCABULARY,
            "parts/timeline.wasm",
        ],
        1_260_000,
    ),
    Budget::new(
        "timeline in a widget",
        &["parts/alone/vocabulary.wasm", "parts/alone/widget_timeline.wasm"],
        856_000,
    ),
    Budget::new("quorums and stale reads", &["parts/quorums.wasm"], 81_000),
    Budget::new("several leaders and merging", &["parts/leaders.wasm"], 618_000),
    Budget::new("hot spots, ranges, queries and moving data", &["parts/load.wasm"], 315_000),
    Budget::new("elections, groups and clocks", &["parts/consensus.wasm"], 813_000),
    Budget::new("the stage in the timeline", &["parts/after-timeline/stage.wasm"], 113_000),
    Budget::new("the stage with elections", &["parts/after-consensus/stage.wasm"], 113_000),
    Budget::new("the stage with several leaders", &["parts/after-leaders/stage.wasm"], 113_000),
    Budget::new("the stage in a widget", &["parts/alone/after-timeline/stage.wasm"], 113_000),
    Budget::new("transactions", &["parts/changes.wasm"], 195_000),
    Budget::new("racks", &["parts/racks.wasm"], 257_500),
    Budget::new("causes", &["parts/causes.wasm"], 378_000),
    Budget::new("causes in the timeline", &["parts/after-timeline/causes.wasm"], 166_000),
    Budget::new("a challenge", &["parts/challenge.wasm"], 199_000),
    Budget::new("a challenge in the timeline", &["parts/after-timeline/challenge.wasm"], 136_000),
    Budget::new("drills and attacks in the timeline", &["parts/after-timeline/opponent.wasm"], 205_000),
    Budget::new("the tab “Text”", &["parts/text.wasm", "editor.js"], 661_000),
    Budget::new("the tab “Text” in the timeline", &["parts/after-timeline/text.wasm", "editor.js"], 461_000),
    Budget::new("a widget's text with a real system, besides", &["parts/alone/simulators.wasm"], 266_000),
    Budget::new("a widget's text", &["parts/alone/notation.wasm"], 217_000),
    Budget::new(
        "the warnings about a widget's text, once it is drawn",
        &["parts/alone/warnings.wasm"],
        523_000,
    ),
    Budget::new("a widget's chosen controls and numbers", &["parts/alone/prose.wasm", "prose.js"], 298_000),
    Budget::new("search", &["search.js", "search.json"], 135_000),
    Budget::new("dialogs", &["parts/dialogs.wasm"], 313_500),
    Budget::new("the drawer", &["parts/drawer.wasm"], 75_000),
    Budget::new("the drawer of the timeline", &["parts/timeline_drawer.wasm"], 104_000),
    Budget::new("`quorate/keys`", &["quorate-keys.js", "quorate-keys_bg.wasm"], 198_000),
    Budget::new(
        "lessons on conflicts",
        &["programs/lesson-conflicts.js", "programs/lesson-conflicts_bg.wasm"],
        880_000,
    ),
    Budget::new(
        "lessons on partitioning",
        &["programs/lesson-partitioning.js", "programs/lesson-partitioning_bg.wasm"],
        409_000,
    ),
    Budget::new(
        "lessons on replication",
        &["programs/lesson-replication.js", "programs/lesson-replication_bg.wasm"],
        981_000,
    ),
    Budget::new("lessons on load", &["programs/lesson-load.js", "programs/lesson-load_bg.wasm"], 524_000),
    Budget::new(
        "lessons on consensus",
        &["programs/lesson-consensus.js", "programs/lesson-consensus_bg.wasm"],
        1_034_000,
    ),
    Budget::new(
        "lessons on transactions",
        &["programs/lesson-changes.js", "programs/lesson-changes_bg.wasm"],
        372_000,
    ),
    Budget::new("real systems", &["programs/systems.js", "programs/systems_bg.wasm"], 953_000),
    Budget::new("your own cluster", &["programs/cluster.js", "programs/cluster_bg.wasm"], 528_000),
    Budget::new("histories", &["programs/history.js", "programs/history_bg.wasm"], 247_000),
    Budget::new("keys", &["programs/keys.js", "programs/keys_bg.wasm"], 222_000),
    Budget::new("break a guarantee", &["programs/break.js", "programs/break_bg.wasm"], 889_000),
    Budget::new("design review", &["programs/report.js", "programs/report_bg.wasm"], 565_000),
];

/// The script that other sites include to embed widgets. Its size limit is in bytes, uncompressed.
const EMBED: &str = "embed.js";
const VOCABULARY: &str = "parts/vocabulary.wasm";
const EMBED_LIMIT: usize = 16_500;

struct Size {
    raw: usize,
    gzip: usize,
    name: String,
}

/// Prints the sizes, and fails if one is over its limit.
pub fn report() -> Outcome {
    let sizes = measure()?;
    println!("{:>10} {:>9}", "bytes", "gzip");
    for Size { raw, gzip, name } in &sizes {
        println!("{raw:>10} {gzip:>9}  {name}");
    }
    println!("\n{:>10} {:>9}", "gzip", "limit");
    for budget in BUDGETS {
        println!("{:>10} {:>9}  {}", budget.total(&sizes), budget.limit, budget.what);
    }
    for budget in BUDGETS {
        within(&format!("{}: JavaScript and wasm, gzip", budget.what), budget.total(&sizes), budget.limit)?;
    }
    let embed = sizes.iter().find(|size| size.name == EMBED).map_or(0, |size| size.raw);
    within(EMBED, embed, EMBED_LIMIT)
}

fn within(what: &str, size: usize, limit: usize) -> Outcome {
    if size <= limit {
        return Ok(());
    }
    Err(Failure::new(format!("{what}: {size} bytes, {} over the limit of {limit}", size - limit))
        .or_next("see what grew with `cargo tree -p quorate-web` and `node_modules/.bin/wasm-opt --metrics`, and take it out"))
}

fn measure() -> Outcome<Vec<Size>> {
    let names: BTreeSet<&str> = BUDGETS.iter().flat_map(|budget| budget.files).copied().collect();
    let script = root().join("xtask/node/sizes.mjs");
    Run::new("node", [script, dist()]).args(&names).output()?.lines().map(parse).collect()
}

fn parse(line: &str) -> Outcome<Size> {
    let unread = || Failure::new(format!("the size report printed {line:?}"));
    let mut words = line.splitn(3, ' ');
    let mut number = || words.next().and_then(|word| word.parse().ok()).ok_or_else(unread);
    let (raw, gzip) = (number()?, number()?);
    Ok(Size { raw, gzip, name: words.next().ok_or_else(unread)?.to_owned() })
}
