//! Lays out the bands. A band that doesn't fit keeps its heading and its total, and opens when it is pressed.

use super::{
    columns::Columns,
    marks::{self, owner},
    text,
};
use crate::picture::{Element, Paint, Part, Room};
use quorate_kit::{
    board::Ink,
    copy_rows::{Mark, glyph, label},
};
use quorate_model::{
    key_moves::{Band, Comparison, KeyPlace},
    results::Run,
    util::NodeId,
};

const WIDE: f64 = 700.0;
/// The width of the words to the right of the columns.
const RESULT: f64 = 196.0;
const ROW: f64 = 21.0;
const HEADING: f64 = 25.0;

struct Layout<'a> {
    run: &'a Run,
    comparison: &'a Comparison,
    columns: Columns,
    width: f64,
    /// Where the reasons and the columns begin.
    reasons: f64,
    left: f64,
    has_buttons: bool,
}

/// The lines of a key's name, of its reason, and of what happens to it.
type RowWords = [Vec<String>; 3];

pub(super) fn draw(
    run: &Run,
    comparison: &Comparison,
    room: Room,
    opened: Option<usize>,
    has_buttons: bool,
) -> Element {
    let (width, is_wide) = (room.width, room.width >= WIDE);
    let longest = comparison.keys.iter().map(|key| Ink::SOFT.width(key)).fold(0.0, f64::max);
    let reasons = if is_wide { longest.clamp(128.0, 150.0) + 16.0 } else { longest.min(width * 0.2) + 9.0 };
    let left = reasons + if is_wide { (width * 0.23).min(210.0) } else { 68.0 };
    let columns = Columns::new(comparison, (left, width - if is_wide { RESULT } else { 1.0 }));
    let (header, top) = columns.header(run, &comparison.nodes);
    let layout = Layout { run, comparison, columns, width, reasons, left, has_buttons };
    let count = comparison.bands.len();
    // With more room than the open bands need, the others follow in their order. Keys that nobody named only show one.
    let order = [0]
        .into_iter()
        .chain(opened.filter(|at| *at < count))
        .chain(comparison.has_second.then_some(1))
        .chain((1..count).filter(|_| !run.scenario().added().named_keys.is_empty()));
    let fits = |open: &[bool], shares: &[bool], pitch: f64| {
        let bands = (0..count).map(|at| layout.band(at, 0.0, (open[at], shares[at]), pitch).1);
        room.height.is_none_or(|height| top + bands.sum::<f64>() + layout.legend(0.0).1 <= height)
    };
    let (mut open, mut shares) = (vec![false; count], vec![false; count]);
    for at in order {
        let was_open = core::mem::replace(&mut open[at], true);
        open[at] = was_open || at == 0 || Some(at) == opened || fits(&open, &shares, ROW);
    }
    for at in (0..count).filter(|at| open[*at]) {
        shares[at] = true;
        shares[at] = fits(&open, &shares, ROW);
    }
    let pitches =
        [44.0, 36.0, 30.0, 26.0, 23.0].into_iter().filter(|pitch| room.height.is_some() || *pitch <= 26.0);
    let pitch = pitches.into_iter().find(|pitch| fits(&open, &shares, *pitch)).unwrap_or(ROW);
    let (mut bands, mut y) = (Element::group(), top);
    for at in 0..count {
        let (band, bottom) = layout.band(at, y, (open[at], shares[at]), pitch);
        (bands, y) = (bands.child(band), bottom);
    }
    let (legend, height) = layout.legend(y);
    let headline = text::headline(run, comparison);
    Element::svg((width, height), "Where keys go".into(), format!("{} {}", headline.title, headline.second))
        .children([header, bands, legend])
}

impl Layout<'_> {
    fn is_wide(&self) -> bool {
        self.width >= WIDE
    }

    fn legend(&self, top: f64) -> (Element, f64) {
        let places = || self.comparison.bands.iter().flat_map(|band| &band.places);
        let has_moves = places().any(|place| place.before != place.now);
        let is_down = |id: &NodeId| self.run.scenario().now().is_down(*id);
        let mark = |mark| marks::copy(mark, false, (0.0, 0.0));
        let entries = [
            Some((mark(Mark::Running), if has_moves { "stays" } else { "a copy of the key" })),
            places().any(|place| place.now.len() > 1).then(|| (owner((0.0, 0.0)), "owner")),
            has_moves.then(|| (mark(Mark::Gone), "was here")),
            has_moves.then(|| (marks::copy(Mark::Running, true, (0.0, 0.0)), "new here")),
            places().any(|place| place.now.iter().any(is_down)).then(|| (mark(Mark::Down), "down")),
        ];
        marks::legend(entries.into_iter().flatten(), top, self.width)
    }

    /// A band and its bottom edge.
    fn band(&self, at: usize, top: f64, (is_open, has_shares): (bool, bool), pitch: f64) -> (Element, f64) {
        let band = &self.comparison.bands[at];
        let (mut drawn, mut y) = self.heading(at, top, is_open);
        if !is_open {
            return (drawn, y);
        }
        let words: Vec<RowWords> = self
            .comparison
            .keys
            .iter()
            .zip(&band.places)
            .map(|(key, place)| self.words(band, key, place))
            .collect();
        let height = |words: &RowWords| {
            pitch.max(4.0 + label::LINE * words.iter().map(Vec::len).max().unwrap_or(1) as f64)
        };
        let bottom = y + words.iter().map(height).sum::<f64>();
        let lifeline = |id: &NodeId| {
            Element::line((self.columns.x(*id), y), (self.columns.x(*id), bottom), Paint::Line, 1.0)
        };
        drawn = drawn.children(self.columns.ids.iter().map(lifeline).collect::<Vec<_>>());
        for (place, words) in band.places.iter().zip(&words) {
            drawn = drawn.child(self.row(
                place,
                words,
                y + height(words) / 2.0 + if place.now.len() > 1 { 2.0 } else { 0.0 },
            ));
            y += height(words);
        }
        let rows = Element::rect((0.0, top + HEADING), (self.reasons - 4.0, y - top - HEADING))
            .with("fill", "transparent");
        drawn =
            drawn
                .children(self.has_buttons.then(|| {
                    rows.pressable(Part::Key, "press", "Change the keys to follow".into(), at == 0)
                }));
        let shares = has_shares.then(|| self.shares(band, y + 14.0)).flatten();
        let bottom = y + if shares.is_some() { ROW } else { 1.0 };
        (drawn.children(shares), bottom)
    }

    fn heading(&self, at: usize, top: f64, is_open: bool) -> (Element, f64) {
        let (band, is_wide) = (&self.comparison.bands[at], self.is_wide());
        let (title, total) = (text::title(band), text::total(self.comparison, band));
        let title = &if is_open || !self.has_buttons { title.to_owned() } else { format!("{title} ›") };
        let ink = Ink { paint: if at == 0 { Paint::Accent } else { Paint::Ink }, ..Ink::LABEL };
        let holdings = text::holdings(band, &self.columns.ids, self.columns.step - 2.0).filter(|_| is_open);
        // In a narrow picture, the total takes the place of what the nodes own. That gets a line below.
        let is_tight = !is_wide && ink.width(title) + Ink::LABEL.width(&total) + 14.0 > self.width;
        let has_line =
            !is_wide && holdings.is_some() && (!total.is_empty() || ink.width(title) + 6.0 > self.left);
        let (total_y, holdings_y) = (top + 17.0 + if is_tight { label::LINE } else { 0.0 }, top + 17.0);
        let holdings_y = if has_line { total_y + label::LINE } else { holdings_y };
        let height = total_y.max(holdings_y) + 7.0 - top;
        let plate = Element::rect((0.0, top), (self.width, height)).with("fill", Paint::Well);
        let rule = text::rule(self.run, band);
        let rule_end =
            if holdings.is_some() { self.left } else { self.width - Ink::LABEL.width(&total) - 16.0 };
        let rule =
            rule.iter().find(|rule| is_wide && self.reasons + Ink::SOFT.width(rule) * 0.92 <= rule_end);
        let holding = |(id, text): &(NodeId, String)| {
            Ink { paint: Paint::Soft, ..Ink::LABEL }.centred((self.columns.x(*id), holdings_y), text)
        };
        let heading = Element::group()
            .with("class", "scheme")
            .child(plate)
            .child(ink.text((6.0, top + 17.0), title))
            .children(rule.map(|rule| Ink::SOFT.text((self.reasons, top + 17.0), rule)))
            .children(holdings.iter().flatten().map(holding))
            .children((!total.is_empty()).then(|| Ink::LABEL.ending((self.width - 6.0, total_y), &total)));
        let button = (self.has_buttons && !is_open).then(|| {
            let button = Element::rect((0.0, top), (self.width, height)).with("fill", "transparent");
            button.pressable(
                Part::Fold(at as u32),
                "press",
                format!("{title}. {total}. Press to see its keys"),
                true,
            )
        });
        (heading.children(button), top + height + 1.0)
    }

    fn words(&self, band: &Band, key: &str, place: &KeyPlace) -> RowWords {
        let [long, short] = text::reason(self.run, self.comparison, band, place);
        let room = self.left - self.reasons;
        let reason = if self.is_wide() && Ink::SOFT.width(&long) * 0.92 <= room {
            vec![long]
        } else {
            label::broken(&short, Ink::SOFT, room + 4.0)
        };
        let result =
            if self.is_wide() { text::result(self.run, self.comparison, place) } else { String::new() };
        [
            label::broken(key, Ink::SOFT, self.reasons - 8.0),
            reason,
            label::broken(&result, Ink::SOFT, RESULT - 8.0),
        ]
    }

    fn row(&self, place: &KeyPlace, [key, reason, result]: &RowWords, y: f64) -> Element {
        let (gained, lost, x) = (place.gained(), place.lost(), |id: &NodeId| self.columns.x(*id));
        let text = |lines: &[String], paint: Paint, x: f64, anchor| {
            label::lines(
                lines,
                Ink { paint, ..Ink::SOFT },
                (x, y + 4.5 - label::LINE * (lines.len() as f64 - 1.0) / 2.0),
                anchor,
            )
        };
        let (first, last) =
            place.now.iter().map(x).fold((f64::MAX, 0.0_f64), |(first, last), x| (first.min(x), last.max(x)));
        let moves = lost.iter().zip(&gained).filter(|(old, new)| (x(old) - x(new)).abs() > 1.0);
        let copy = |id: &NodeId| {
            let mark = if self.run.scenario().now().is_down(*id) { Mark::Down } else { Mark::Running };
            marks::copy(mark, gained.contains(id), (x(id), y))
        };
        Element::group()
            .with("class", "key")
            .child(text(key, Paint::Ink, 5.0, "start"))
            .child(text(reason, Paint::Soft, self.reasons, "start"))
            .child(text(
                result,
                if gained.is_empty() { Paint::Soft } else { glyph::MOVED },
                self.width - 6.0,
                "end",
            ))
            .children((first < last).then(|| Element::line((first, y), (last, y), glyph::COPY, 2.0)))
            .children(moves.map(|(old, new)| marks::arrow(x(old), x(new), y, place.now.len() == 1)))
            .children(lost.iter().map(|id| marks::copy(Mark::Gone, false, (x(id), y))))
            .children(place.now.first().filter(|_| place.now.len() > 1).map(|id| owner((x(id), y))))
            .children(place.now.iter().map(copy))
    }

    /// The share of all keys that have a copy on each node. `None` if that is not known exactly, or doesn't fit.
    fn shares(&self, band: &Band, y: f64) -> Option<Element> {
        let totals = band.totals.as_ref().filter(|totals| !totals.is_sampled)?;
        let texts = |has_both: bool| {
            let text = |id: &NodeId| {
                let [before, now] = totals.stores(*id).map(label::percent);
                if has_both && before != now {
                    format!("{} → {now}", before.trim_end_matches('%'))
                } else {
                    now
                }
            };
            let texts: Vec<String> = self.columns.ids.iter().map(text).collect();
            texts.iter().all(|text| Ink::SOFT.width(text) <= self.columns.step).then_some(texts)
        };
        let texts = texts(true).or_else(|| texts(false))?;
        let title = Ink::SOFT
            .text((5.0, y), if self.is_wide() { "Share of all keys on each node" } else { "Of all keys" });
        let share = |(id, text): (&NodeId, &String)| Ink::SOFT.centred((self.columns.x(*id), y), text);
        Some(Element::group().child(title).children(self.columns.ids.iter().zip(&texts).map(share)))
    }
}
