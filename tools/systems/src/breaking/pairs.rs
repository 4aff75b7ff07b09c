//! A triangular grid with one box per pair of failures. The boxes fill up as the search progresses.

use crate::{
    picture::{Element, Paint},
    text::counted,
    tool::tags::tag,
};
use quorate_model::{
    scenario::Cluster,
    search::{Failure, Question, Report},
    util::distinct,
};

/// With more failures than this, each box represents a pair of failure kinds instead.
const MAX_GROUPS: usize = 6;
const WIDTH: f64 = 570.0;
const LEFT: f64 = 150.0;
const ROW: f64 = 40.0;

/// The failures that share a row and a column of the grid, as indices into the report's list.
struct Group {
    label: String,
    members: Vec<usize>,
}

/// The story counts for one box.
#[derive(Default)]
struct Count {
    all: u64,
    tried: u64,
    held: u64,
    untested: u64,
    violated: u64,
}

pub(super) fn section(question: &Question, report: &Report, can_fail: bool) -> Option<Element> {
    let level = report.levels.get(2)?;
    let instants = question.bounds.instants().len() as u64;
    let singles = singles(question.base.now(), &report.failures);
    let title = match singles {
        Some(_) => format!("Each box is one pair, at {} timings", counted(instants * instants)),
        None => "Each box is one pair of kinds".into(),
    };
    let groups = singles.unwrap_or_else(|| kinds(&report.failures));
    if groups.len() > MAX_GROUPS {
        return None;
    }
    let count = |row: &Group, column: &Group| {
        let mut count = Count::default();
        for (one, other) in
            row.members.iter().flat_map(|one| column.members.iter().map(move |other| (*one, *other)))
        {
            count.all += match report.failures.get(one) {
                _ if one < other => instants * instants,
                Some(failure) if one == other && !failure.is_permanent() => {
                    instants * instants.saturating_sub(1) / 2
                }
                _ => continue,
            };
            let tally = level.combinations.get([one, other].as_slice()).copied().unwrap_or_default();
            (count.tried, count.violated) = (count.tried + tally.total(), count.violated + tally.violated);
            (count.held, count.untested) = (count.held + tally.held, count.untested + tally.untested);
        }
        count
    };
    let rows: Vec<&Group> =
        groups.iter().filter(|row| groups.iter().any(|column| count(row, column).all > 0)).collect();
    let columns: Vec<&Group> =
        groups.iter().filter(|column| groups.iter().any(|row| count(row, column).all > 0)).collect();
    let picture = triangle(&rows, &columns, count, can_fail);
    let legend = tag("p", "soft").with_text("A question mark means not tested, or not decided.");
    (!rows.is_empty())
        .then(|| tag("div", "wide").children([Element::new("h2").with_text(title), picture, legend]))
}

/// One group per failure. `None` unless there are only a few failures and all have short labels.
fn singles(cluster: &Cluster, failures: &[Failure]) -> Option<Vec<Group>> {
    let group = |(index, failure): (usize, &Failure)| {
        let label = match *failure {
            Failure::Crash(id) => format!("{} crashes", cluster.name(id)),
            Failure::LinkDown(one, other) => format!("{}–{} breaks", cluster.name(one), cluster.name(other)),
            _ => return None,
        };
        (label.chars().count() <= 15 && failures.len() <= MAX_GROUPS)
            .then(|| Group { label, members: vec![index] })
    };
    failures.iter().enumerate().map(group).collect()
}

fn kinds(failures: &[Failure]) -> Vec<Group> {
    let group = |kind| {
        let members = failures.iter().enumerate().filter(|(_, failure)| failure.kind() == kind);
        Group { members: members.map(|(index, _)| index).collect(), label: kind.label().into() }
    };
    distinct(failures.iter().map(Failure::kind)).into_iter().map(group).collect()
}

fn triangle(
    rows: &[&Group],
    columns: &[&Group],
    count: impl Fn(&Group, &Group) -> Count,
    can_fail: bool,
) -> Element {
    let (pitch, bottom) = ((WIDTH - LEFT) / columns.len().max(1) as f64, ROW * rows.len() as f64);
    let label = |x, y, text: &str, anchor| {
        Element::text(x, y, text).with("font-size", 14.0).with("text-anchor", anchor).with("fill", Paint::Ink)
    };
    let about = "Boxes fill up as their stories are tried. A red box broke the guarantee. A question mark means not decided, or not tested.";
    let mut picture = Element::svg((WIDTH, bottom + 40.0), "Pairs of failures".into(), about.into())
        .with("role", "img")
        .with("aria-label", about);
    for (y, row) in (0..).map(|at| f64::from(at) * ROW + 1.0).zip(rows) {
        let boxes = (0..).zip(columns).filter_map(|(at, column)| {
            one_box((LEFT + f64::from(at) * pitch, y), pitch - 4.0, &count(row, column), can_fail)
        });
        picture = picture.child(label(LEFT - 10.0, y + 23.0, &row.label, "end")).children(boxes);
    }
    for (x, column) in (0..).map(|at| LEFT + (f64::from(at) + 0.5) * pitch - 2.0).zip(columns) {
        let lines = [16.0, 33.0].into_iter().zip(column.label.splitn(2, ' '));
        picture = picture.children(lines.map(|(down, text)| label(x, bottom + down, text, "middle")));
    }
    picture
}

fn one_box((x, y): (f64, f64), width: f64, count: &Count, can_fail: bool) -> Option<Element> {
    let is_done = count.tried >= count.all;
    let paint = match (count.violated, is_done) {
        (1.., _) => Paint::Bad,
        (0, true) => Paint::Line,
        (0, false) => Paint::Accent,
    };
    let area = |width: f64| Element::rect((x, y), (width, ROW - 4.0)).with("rx", 3.0);
    let sign = match count.violated {
        1.. => "✗",
        0 if count.held > 0 && count.held + count.untested == count.tried && can_fail => "✓",
        0 => "?",
    };
    let mark = Element::text(x + width / 2.0, y + 24.0, sign)
        .with("text-anchor", "middle")
        .with("fill", if count.violated > 0 { Paint::Paper } else { Paint::Ink });
    (count.all > 0).then(|| {
        Element::group()
            .child(area(width * count.tried.min(count.all) as f64 / count.all as f64).with("fill", paint))
            .child(area(width).with("fill", Paint::None).with("stroke", Paint::Edge))
            .children(is_done.then_some(mark))
    })
}
