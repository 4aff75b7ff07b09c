//! Tells a reader's own traffic: a bar for each node's load, in a row for each event.

mod choices;
mod headline;
mod sentences;

use super::{
    told::{Arrow, ArrowKind, Bar, Cell, Chapter, Column, REST, Row, RowKind, SUBJECT, Telling, Tone},
    view::Narrator,
};
use crate::{
    picture::Paint,
    text::{amount::whole_percent, counted, several},
};
use quorate_kit::causes::FactKind;
use quorate_model::{
    load::{NodeLoad, Status},
    scenario::{Action, Keyspace, Pane, Scenario},
    util::OrderBy,
};
use quorate_story_figure::plot::traffic::{self as story, Happening, Story, Trouble};

pub(crate) static NARRATOR: Narrator = Narrator {
    pane: Pane::Load,
    narrate,
    controls: choices::controls,
    bar: choices::bar,
    suggestions: choices::suggestions,
    model: "Only the traffic that you list is sent. A node’s load is its requests divided by its capacity, and a read costs the same as a write. Partitions are equal, and your hash function picks one for each key, so a real system may pick another node. Ranges divide the alphabet evenly. Every replica applies every write. A copy at 100 MB/s takes half of the capacity of both nodes. Ten web servers have a cache each. Splits, salts and caches take effect at once. Left out: the network, elections, and splits by size.",
};

/// With more nodes, the quiet ones share a column.
const MAX_COLUMNS: usize = 6;
const COPYING: Paint = Paint::ValueEdge(1);

/// The nodes of each column, and the keys that are pink.
struct Layout {
    columns: Vec<Vec<usize>>,
    subject: Option<Keyspace>,
}

fn narrate(setup: Scenario, whole: &Scenario) -> Option<Telling> {
    let story = Story::new(setup)?;
    let layout = Layout::new(&story);
    let row = |(at, row): (usize, &story::Row)| Row {
        kind: if row.stretch == story.fact.stretch {
            RowKind::Fact { is_bad: story.fact.trouble != Trouble::None }
        } else {
            RowKind::Step
        },
        cells: layout.cells(&story, row.stretch, Some((whole, row))),
        arrows: layout.arrows(&story, row),
        target: choices::row(&story, whole, row),
        ..Row::new(story.run.stretches[row.stretch].from_ns, sentences::row(&story, at))
    };
    let column = |nodes: &Vec<usize>| match nodes[..] {
        [node] => Column { name: name(&story, node), target: Some(choices::node(&story, whole, node)) },
        _ => Column { name: format!("{} others", nodes.len()), target: None },
    };
    let mut chapter = Chapter {
        caption: caption(&story.scenario),
        rows: story.rows.iter().enumerate().map(row).collect(),
        columns: layout.columns.iter().map(column).collect(),
        limit: Some(1.0),
        ..Chapter::default()
    };
    chapter.add_captions(whole);
    let cure = crate::plot::offers_cure(whole).then(|| story.cure()).flatten().map(|cure| {
        let stretch = cure.story.run.index_at(story.run.stretches[story.fact.stretch].from_ns);
        let has_same_nodes = cure.story.run.nodes == story.run.nodes;
        let cells = if has_same_nodes { layout.cells(&cure.story, stretch, None) } else { Vec::new() };
        let row = Row { cells, ..Row::new(0, sentences::cure(&story, &cure, stretch)) };
        chapter.add_cure(&cure, [whole, &cure.story.scenario], row)
    });
    layout.explain(&story, &mut chapter);
    let (title, rule) = headline::of(&story);
    let outcome = headline::outcome(&story);
    let fact = match story.fact.trouble {
        Trouble::None => None,
        Trouble::Outage | Trouble::Pause => Some(FactKind::Unanswered),
        Trouble::Keys(_) | Trouble::Copy | Trouble::TooFewNodes | Trouble::Uneven => {
            Some(FactKind::Overloaded)
        }
    };
    Some(Telling { title, rule, fact, outcome, assumed: headline::assumed(&story), chapter, cure })
}

fn name(story: &Story, node: usize) -> String {
    story.scenario.node_name(story.run.nodes[node])
}

fn caption(scenario: &Scenario) -> String {
    let nodes = scenario.now().nodes().len() as u32;
    let partitions = Some(scenario.plot_partitions()).filter(|count| *count != nodes);
    let partitions =
        partitions.map(|count| several(count, "partition", "partitions") + ", ").unwrap_or_default();
    let keys = if scenario.has_sorted_keys() { "ranges of keys" } else { "hashed keys" };
    let copies = several(scenario.now().replicas().min(nodes), "copy", "copies");
    format!("{}, {partitions}{keys}, {copies}", several(nodes, "node", "nodes"))
}

impl Layout {
    fn new(story: &Story) -> Self {
        let (run, fact) = (&story.run, story.fact);
        let subject = match fact.trouble {
            Trouble::Keys(at) => Some(at),
            _ => story.largest_part(fact.stretch, fact.node).map(|(at, _)| at),
        };
        let subject =
            subject.map(|at| &run.keys[at]).or(run.keys.iter().find(|it| !story.is_even(it))).cloned();
        let mut nodes: Vec<usize> = (0..run.nodes.len()).collect();
        if nodes.len() <= MAX_COLUMNS {
            return Layout { columns: nodes.into_iter().map(|node| vec![node]).collect(), subject };
        }
        let stretches = || story.rows.iter().map(|row| &run.stretches[row.stretch]);
        nodes.order_by_key(|node| {
            let is_plain =
                stretches().all(|it| it.nodes.get(*node).is_some_and(|it| it.status == Status::Up));
            let peak = stretches().filter_map(|it| it.nodes.get(*node)).map(|it| it.load).fold(0.0, f64::max);
            let is_busiest = stretches().any(|it| it.busiest() == *node);
            (*node != fact.node, !is_busiest, is_plain, u64::MAX - (peak * 1e3 + 0.5) as u64)
        });
        let others = nodes.split_off(MAX_COLUMNS - 1);
        nodes.order();
        Layout { columns: nodes.into_iter().map(|node| vec![node]).chain([others]).collect(), subject }
    }

    /// A shared column shows its busiest node. With `editable`, the bar of a flow that starts in this row gets a handle.
    fn cells(&self, story: &Story, stretch: usize, editable: Option<(&Scenario, &story::Row)>) -> Vec<Cell> {
        let (run, nodes) = (&story.run, &story.run.stretches[stretch].nodes);
        let busiest = |column: &Vec<usize>| {
            column.iter().rev().filter_map(|at| nodes.get(*at)).max_by(|a, b| a.load.total_cmp(&b.load))
        };
        let shown: Vec<Option<&NodeLoad>> = self.columns.iter().map(busiest).collect();
        let subject = run.keys.iter().position(|it| Some(it) == self.subject.as_ref());
        let has_newest = self.subject == Some(Keyspace::New)
            && subject.is_some_and(|at| nodes.iter().filter(|it| it.part(at) > 0.0).count() == 1);
        let cell = |node: Option<&NodeLoad>| match node {
            None => Cell::default(),
            Some(node) if node.status == Status::Gone => Cell::chip("left", Tone::Plain),
            Some(node) if !node.status.is_serving() => Cell::chip("down", Tone::Bad),
            Some(node) => {
                let own = subject.map_or(0.0, |at| node.part(at).min(node.requests)) / node.capacity;
                let parts =
                    vec![(REST, node.load - own - node.copying), (SUBJECT, own), (COPYING, node.copying)];
                let bar = Bar {
                    parts,
                    label: whole_percent(node.load),
                    is_bad: node.is_overloaded(),
                    handle: None,
                };
                let newest = (has_newest && own > 0.0).then(|| ("newest".into(), Tone::Subject));
                let chip = node.is_paused.then(|| ("paused".into(), Tone::Bad)).or(newest);
                Cell { bar: Some(bar), chip, life: None }
            }
        };
        let mut cells: Vec<Cell> = shown.iter().copied().map(cell).collect();
        if let Some((column, handle)) = editable
            .filter(|(whole, _)| !whole.is_challenge())
            .and_then(|(whole, row)| choices::handle(story, whole, row, &shown))
            && let Some(bar) = &mut cells[column].bar
        {
            bar.handle = Some(handle);
        }
        cells
    }

    fn arrows(&self, story: &Story, row: &story::Row) -> Vec<Arrow> {
        let column = |node: usize| self.columns.iter().position(|it| it.contains(&node)).unwrap_or(0);
        let splits =
            story.run.splits.iter().filter(|(line, _)| row.happenings.contains(&Happening::Line(*line)));
        let arrows = splits.filter_map(|(_, change)| *change).map(|change| {
            let label = if change.has_newest { "the newest keys" } else { "the upper half" };
            Arrow::new([change.from, change.to].map(column), label, ArrowKind::Shift)
        });
        arrows.filter(|it| it.from != it.to).take(1).collect()
    }

    /// Adds the legend, and says what the picture leaves out.
    fn explain(&self, story: &Story, chapter: &mut Chapter) {
        let subject = self.subject.as_ref().map(headline::noun);
        let rest = if subject.is_some() { "all other work" } else { "requests" };
        let bars = || chapter.rows.iter().flat_map(|row| &row.cells).filter_map(|cell| cell.bar.as_ref());
        let is_drawn =
            |paint: Paint| bars().flat_map(|bar| &bar.parts).any(|it| it.0 == paint && it.1 > 1e-4);
        let legend = [
            (SUBJECT, subject.unwrap_or_default()),
            (REST, rest.into()),
            (COPYING, "copying partitions".into()),
        ];
        chapter.legend = legend.into_iter().filter(|(paint, _)| is_drawn(*paint)).collect();
        let limit = format!("The limit is {} requests/s.", counted(story.scenario.load().capacity.into()));
        let has_one_limit = story
            .run
            .stretches
            .iter()
            .flat_map(|it| &it.nodes)
            .all(|it| (it.capacity - f64::from(story.scenario.load().capacity)).abs() < 0.5);
        let notes = [
            has_one_limit.then_some(limit),
            self.columns.iter().any(|it| it.len() > 1).then(|| "“Others” shows the busiest of them.".into()),
            (story.left_out > 0).then(|| {
                format!("{} left out.", several(story.left_out as u32, "later row is", "later rows are"))
            }),
        ];
        chapter.note = notes.into_iter().flatten().collect::<Vec<_>>().join(" ");
    }
}

/// True if the plot has a line that is so, up to the start of a stretch.
fn has_line(story: &Story, stretch: usize, is_it: impl Fn(&Action) -> bool) -> bool {
    let at_ns = story.run.stretches[stretch].from_ns;
    story.scenario.plot().iter().any(|line| line.at_ns() <= at_ns && is_it(&line.action))
}

/// The number of ways in which keys are salted in a stretch.
fn salt(story: &Story, stretch: usize, keys: &Keyspace) -> Option<u32> {
    let at_ns = story.run.stretches[stretch].from_ns;
    story.scenario.plot().iter().rev().find_map(|line| match &line.action {
        Action::Salted(own, ways) if own == keys && line.at_ns() <= at_ns => Some(*ways),
        _ => None,
    })
}

/// True if some flow reads these keys.
fn has_reads(story: &Story, keys: &Keyspace) -> bool {
    story
        .scenario
        .plot()
        .iter()
        .any(|it| matches!(&it.action, Action::Gets(flow) if flow.keys == *keys && !flow.is_write))
}
