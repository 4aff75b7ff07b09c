//! Sorts partitions into rows and bands, and decides how many rows of each band are shown.

use super::{Columns, Copy, Fate, Leaders, Mark, Panel, Severity, Span, WORDS, label};
use crate::{
    board::Ink,
    picture::Paint,
    text::{capital, share},
};
use core::cmp::Reverse;
use quorate_model::util::{Count, Digest, OrderBy, Share, distinct};

/// Up to this many partitions each keep their own row. No band shows more rows.
const FEW: usize = 8;
/// The least distance between rows.
const ROW: f64 = 24.0;

/// Partitions that look alike.
pub(super) struct Row {
    pub(super) partitions: Vec<u32>,
    pub(super) weight: Count,
    /// Pinned rows have 0. Rows with a move or a picked node come next.
    priority: u8,
}

pub(super) struct Band {
    /// There are several if the room was too short for a band each.
    fates: Vec<Fate>,
    pub(super) rows: Vec<Row>,
    /// The number of lines. If there are more rows, the last line is dotted and holds the rest.
    pub(super) shown: usize,
    pub(super) words: BandWords,
}

#[derive(Default)]
pub(super) struct BandWords {
    pub(super) verdict: String,
    /// "1 of 3 copies running, needs 2", and the same without "copies".
    pub(super) reasons: [String; 2],
    /// "4 partitions"
    count: String,
    share: String,
    pub(super) is_bad: bool,
}

pub(super) struct Bands {
    pub(super) all: Vec<Band>,
    /// The words of the cluster's own need.
    pub(super) need: Option<BandWords>,
    pub(super) total: Count,
    pub(super) has_leaders: bool,
    pub(super) has_moves: bool,
    /// The marks that occur.
    pub(super) marks: Vec<Mark>,
    names: Names,
}

/// The facts that a band's label needs.
struct Names {
    dcs: Vec<String>,
    words: super::Words,
}

/// A partition's copies as the picture marks them, in the order of their columns.
pub(super) fn copies(
    panel: &Panel<'_>,
    columns: &Columns,
    partition: u32,
    [has_leaders, has_moves]: [bool; 2],
    copies: &mut Vec<Copy>,
) {
    copies.clear();
    panel.placement.copies(partition, copies);
    copies.retain(|copy| has_moves || copy.mark != Mark::Gone);
    let fate = &panel.fates[panel.placement.fate(partition)];
    for copy in copies.iter_mut() {
        let is_idle = fate.is_local && fate.dc != Some(panel.servers.node(copy.node).dc);
        copy.is_new &= has_moves;
        copy.mark = match copy.mark {
            Mark::Leader | Mark::Running | Mark::Behind if is_idle => Mark::Idle,
            Mark::Leader if !has_leaders => Mark::Running,
            mark => mark,
        };
    }
    // A partition has few copies, and this runs for each: sort them in place.
    for at in 1..copies.len() {
        let key = |copy: &Copy| (columns.of_node[copy.node as usize], copy.mark);
        let place = copies[..at].partition_point(|other| key(other) <= key(&copies[at]));
        copies[place..=at].rotate_right(1);
    }
}

impl Bands {
    /// Leaders are marked in all rows of a picture, or in none.
    pub(super) fn new(panel: &Panel<'_>, columns: &Columns, may_lead: bool) -> Self {
        let has_moves = !columns.has_stacks();
        let grouped = |has_leaders| Bands::grouped(panel, columns, [has_leaders, has_moves]);
        let rows = |bands: &Bands| bands.all.iter().map(|band| band.rows.len()).sum::<usize>();
        match panel.words.leaders {
            Leaders::Always(_) if may_lead && !columns.has_stacks() => grouped(true),
            Leaders::IfRoom(_) if may_lead && !columns.has_stacks() => {
                let (with, without) = (grouped(true), grouped(false));
                if rows(&with) <= rows(&without).max(FEW) { with } else { without }
            }
            _ => grouped(false),
        }
    }

    fn grouped(panel: &Panel<'_>, columns: &Columns, shown @ [has_leaders, has_moves]: [bool; 2]) -> Self {
        let (placement, mut list, mut marks) = (&panel.placement, Vec::new(), Vec::new());
        let look = |partition: u32| {
            copies(panel, columns, partition, shown, &mut list);
            let mut look = Digest::default();
            for copy in &list {
                let [low, high, ..] = columns.of_node[copy.node as usize].to_le_bytes();
                look.write(&[low, high, copy.mark as u8, copy.is_new.into()]);
                marks.extend(Some(copy.mark).filter(|mark| !marks.contains(mark)));
            }
            let is_pinned = panel.pinned.contains(&partition);
            if is_pinned || placement.count() as usize <= FEW {
                look.write(&partition.to_le_bytes());
            }
            let stands_out = list.iter().any(|copy| copy.is_new || panel.first_nodes.contains(&copy.node));
            (
                placement.fate(partition),
                if is_pinned { 0 } else { 2 - u8::from(stands_out) },
                look.value(),
                partition,
            )
        };
        let mut looks: Vec<(usize, u8, u64, u32)> = (0..placement.count()).map(look).collect();
        looks.order();
        let band = |same: &[(usize, u8, u64, u32)]| {
            let row = |alike: &[(usize, u8, u64, u32)]| Row {
                partitions: alike.iter().map(|it| it.3).collect(),
                weight: alike.iter().map(|it| placement.weight(it.3)).sum(),
                priority: alike[0].1,
            };
            let mut rows: Vec<Row> = same.chunk_by(|a, b| (a.1, a.2) == (b.1, b.2)).map(row).collect();
            let is_few = placement.count() as usize <= FEW;
            rows.order_by_key(|row| {
                ((!is_few).then_some((row.priority, Reverse(row.weight))), row.partitions[0])
            });
            Band { fates: vec![panel.fates[same[0].0].clone()], rows, shown: 1, words: BandWords::default() }
        };
        let mut all: Vec<Band> = looks.chunk_by(|a, b| a.0 == b.0).map(band).collect();
        all.order_by_key(|band| (band.fates[0].severity, band.fates[0].spare(), band.fates[0].running));
        let names = Names {
            dcs: panel.servers.dcs.iter().map(|dc| dc.name.clone()).collect(),
            words: panel.words.clone(),
        };
        let need = panel.need.as_ref().map(|need| {
            let running = need.nodes.iter().filter(|node| !panel.servers.node(**node).is_down).count();
            let is_bad = running < need.needs as usize;
            let reason = format!(
                "{running} of {} {} running, needs {}",
                need.nodes.len(),
                need.label.to_lowercase(),
                need.needs
            );
            let verdict = need.verdicts[usize::from(is_bad)].into();
            BandWords { verdict, reasons: [reason.clone(), reason], is_bad, ..BandWords::default() }
        });
        let total =
            all.iter().flat_map(|band| &band.rows).map(|row| row.weight).sum::<Count>().max(Count::from(1));
        for band in &mut all {
            band.words = names.of_band(band, total);
        }
        Bands { all, need, total, has_leaders, has_moves, marks, names }
    }

    pub(super) fn may_have_rest(&self) -> bool {
        self.all.iter().map(|band| band.rows.len()).sum::<usize>() > 2
    }

    pub(super) fn has_rest(&self) -> bool {
        self.all.iter().any(|band| band.rows.len() > band.shown)
    }

    fn height(&self, span: Span, pitch: f64) -> f64 {
        let need = self.need.iter().map(|words| words.height(span, pitch));
        self.all.iter().map(|band| band.words.height(span, band.shown as f64 * pitch)).chain(need).sum()
    }

    /// Joins the last two neighbours that match. False if there are none.
    fn merge(&mut self, are_alike: fn(&Fate, &Fate) -> bool) -> bool {
        let Some(at) = self.all.windows(2).rposition(|pair| are_alike(&pair[0].fates[0], &pair[1].fates[0]))
        else {
            return false;
        };
        let Band { fates, rows, .. } = self.all.remove(at + 1);
        let band = &mut self.all[at];
        band.fates.extend(fates);
        band.rows.extend(rows);
        band.rows.order_by_key(|row| row.priority > 0);
        band.shown = band.least();
        band.words = self.names.of_band(band, self.total);
        true
    }
}

impl Fate {
    fn spare(&self) -> i64 {
        i64::from(self.running) - i64::from(self.needs)
    }
}

impl Band {
    /// The lines for the pinned rows or one example, and for the rest.
    fn least(&self) -> usize {
        (self.rows.iter().filter(|row| row.priority == 0).count().max(1) + 1).min(self.rows.len())
    }
}

impl Names {
    fn of_band(&self, band: &Band, total: Count) -> BandWords {
        let weight = band.rows.iter().map(|row| row.weight).sum();
        BandWords {
            count: self.words.partition.count(band.rows.iter().map(|row| row.partitions.len()).sum()),
            share: if self.words.has_sizes {
                share(Share { num: weight, den: total })
            } else {
                String::new()
            },
            ..self.of_fates(&band.fates)
        }
    }

    fn of_fates(&self, fates: &[Fate]) -> BandWords {
        let (first, counts) = (&fates[0], self.words.counts);
        let is_bad = first.severity != Severity::Works;
        let are_alike = |one: &Fate| {
            (one.of, one.needs, one.dc, one.cause) == (first.of, first.needs, first.dc, first.cause)
        };
        let running = distinct(fates.iter().map(|fate| fate.running));
        let running = match running[..] {
            [least, .., most] => format!("{least} to {most}"),
            _ => first.running.to_string(),
        };
        let place = first
            .dc
            .filter(|_| self.dcs.len() > 1)
            .map_or_else(String::new, |dc| format!(" in {}", self.dcs[dc as usize]));
        let end = first.cause.map_or_else(|| format!("needs {}", first.needs), String::from);
        let reason = |copies: &str| match (fates.iter().all(are_alike), first.cause) {
            (true, _) => format!("{running} of {}{copies} {counts}{place}, {end}", first.of),
            (_, Some(cause)) if fates.iter().all(|fate| fate.cause == first.cause) => {
                cause.trim_start_matches("but ").into()
            }
            _ if is_bad => format!("too few copies {counts}"),
            _ => format!("enough copies {counts}"),
        };
        let verdict = match first.spare() {
            _ if fates.iter().any(|fate| fate.verdict != first.verdict) => "Requests stop".into(),
            _ if is_bad
                || !self.words.tells_spare
                || fates.iter().any(|fate| fate.spare() != first.spare()) =>
            {
                first.verdict.into()
            }
            0 => format!("{}, none to spare", first.verdict),
            spare => format!("{}, {spare} to spare", first.verdict),
        };
        let reasons = [capital(&reason(if first.of == 1 { " copy" } else { " copies" })), reason("")];
        BandWords { verdict, reasons, is_bad, ..BandWords::default() }
    }
}

/// The words for one partition.
pub(super) fn words_of(panel: &Panel<'_>, partition: u32) -> BandWords {
    let dcs = panel.servers.dcs.iter().map(|dc| dc.name.clone()).collect();
    let names = Names { dcs, words: panel.words.clone() };
    names.of_fates(core::slice::from_ref(&panel.fates[panel.placement.fate(partition)]))
}

impl BandWords {
    pub(super) const fn paint(&self) -> Paint {
        if self.is_bad { Paint::Bad } else { Paint::Ink }
    }

    /// The lines next to the rows, or above them. In a narrow picture, the share is at the end of the first.
    pub(super) fn lines(&self, span: Span) -> (Vec<(Ink, String)>, String) {
        let paint = self.paint();
        let lines = |text: &str, ink: Ink, width: f64| {
            label::broken(text, ink, width).into_iter().map(move |line| (ink, line))
        };
        if span.is_wide() {
            let amount = if self.share.is_empty() {
                self.count.clone()
            } else {
                format!("{}, {} of the data", self.count, self.share)
            };
            let parts = [
                (&self.verdict, Ink { paint, ..Ink::TITLE }),
                (&self.reasons[0], Ink { paint, ..Ink::SOFT }),
                (&amount, Ink::SOFT),
            ];
            return (
                parts.into_iter().flat_map(|(text, ink)| lines(text, ink, WORDS - 10.0)).collect(),
                String::new(),
            );
        }
        let ink = Ink { paint, is_bold: self.is_bad, ..Ink::SOFT };
        let verdict = self.verdict.split(',').next().unwrap_or_default();
        let text = format!("{verdict}: {}", self.reasons[1]);
        let long =
            if self.share.is_empty() { self.count.clone() } else { format!("{} of the data", self.share) };
        let is_roomy = ink.width(&text) + Ink::SOFT.width(&long) + 12.0 <= span.width;
        let share = if is_roomy { long } else { self.share.clone() };
        (lines(&text, ink, span.width - 12.0 - Ink::SOFT.width(&share)).collect(), share)
    }

    /// The height above the rows.
    pub(super) fn heading(&self, span: Span) -> f64 {
        if span.is_wide() { 0.0 } else { 4.0 + label::LINE * self.lines(span).0.len() as f64 }
    }

    pub(super) fn height(&self, span: Span, rows: f64) -> f64 {
        if span.is_wide() {
            (rows + 8.0).max(10.0 + 19.0 * self.lines(span).0.len() as f64)
        } else {
            self.heading(span) + rows + 1.0
        }
    }
}

/// Gives every band an example, and joins bands if even that is too tall. Then stopped bands grow, and then the others. Returns the
/// distance between rows.
pub(super) fn deal(panels: &mut [Bands], span: Span, height: f64) -> f64 {
    let fits =
        |panels: &[Bands], pitch| panels.iter().map(|bands| bands.height(span, pitch)).sum::<f64>() <= height;
    panels.iter_mut().flat_map(|bands| &mut bands.all).for_each(|band| band.shown = band.least());
    let merges: [fn(&Fate, &Fate) -> bool; 3] = [
        |one, other| (one.severity, other.severity) == (Severity::Works, Severity::Works),
        |one, other| one.verdict == other.verdict,
        |one, other| one.severity == other.severity,
    ];
    for are_alike in merges {
        while !fits(panels, ROW) && panels.iter_mut().fold(false, |any, bands| bands.merge(are_alike) | any) {
        }
    }
    let places: Vec<(usize, usize)> = panels
        .iter()
        .enumerate()
        .flat_map(|(at, bands)| (0..bands.all.len()).map(move |band| (at, band)))
        .collect();
    let only = places.len() == 1;
    for is_bad in [true, false] {
        for lines in 3..=FEW {
            for (panel, at) in &places {
                let band = &mut panels[*panel].all[*at];
                let is_wanted =
                    band.rows.len() <= FEW || only && lines <= 6 || lines <= if is_bad { 6 } else { 4 };
                let stands_out = band.rows.get(lines - 2).is_some_and(|row| row.priority < 2);
                if band.words.is_bad == is_bad
                    && band.shown < lines.min(band.rows.len())
                    && (is_wanted || stands_out)
                {
                    band.shown += 1;
                    let is_too_tall = !fits(panels, ROW);
                    panels[*panel].all[*at].shown -= usize::from(is_too_tall);
                }
            }
        }
    }
    [56.0, 44.0, 36.0, 32.0, 28.0].into_iter().find(|pitch| fits(panels, *pitch)).unwrap_or(ROW)
}

/// Rows are all labelled by their names, or all by their shares.
pub(super) struct Labels {
    has_names: bool,
    pub(super) width: f64,
}

impl Labels {
    pub(super) fn new(panels: &[Panel<'_>], width: f64) -> Self {
        let is_wide =
            width >= if panels.iter().all(|panel| panel.words.has_sizes) { super::WIDE } else { 600.0 };
        let (most, widest) = if is_wide { (100, 170.0) } else { (FEW as u32, 96.0) };
        let needed = |panel: &Panel<'_>| {
            let count = Some(panel.placement.count()).filter(|count| *count <= most)?;
            let more = if count as usize > FEW { " and 99 more" } else { "" };
            let names = (0..count).map(|at| panel.placement.name(at) + more);
            let fixed = panel.words.partition.one.split(' ').map(capital).chain(["8 more".into()]);
            Some(names.chain(fixed).map(|text| Ink::SOFT.width(&text)).fold(0.0, f64::max) + 8.0)
        };
        let named = panels
            .iter()
            .map(needed)
            .try_fold(0.0, |all, own| Some(f64::max(all, own?)))
            .filter(|it| *it <= widest);
        let needs = panels.iter().filter_map(|panel| Some(Ink::SOFT.width(panel.need.as_ref()?.label) + 8.0));
        Labels { has_names: named.is_some(), width: needs.fold(named.unwrap_or(50.0), f64::max) }
    }

    pub(super) fn caption(&self, panel: &Panel<'_>) -> String {
        match (self.has_names, panel.words.has_sizes) {
            (true, _) => capital(panel.words.partition.one),
            (_, true) => "Share of data".into(),
            _ => "How many".into(),
        }
    }

    /// `is_rest` is true for a dotted row below other rows.
    pub(super) fn of(&self, panel: &Panel<'_>, partitions: &[u32], share: Share, is_rest: bool) -> String {
        let name = |at: &u32| panel.placement.name(*at);
        let fitting = |text: String| Some(text).filter(|text| Ink::SOFT.width(text) <= self.width - 6.0);
        match partitions {
            [only] if panel.pinned.contains(only) && !self.has_names => fitting(format!("#{}", name(only))),
            _ if !self.has_names => (!panel.words.has_sizes).then(|| partitions.len().to_string()),
            _ if is_rest => Some(format!("{} more", partitions.len())),
            [] => None,
            [first, others @ ..] => fitting(partitions.iter().map(name).collect::<Vec<_>>().join(", "))
                .or_else(|| Some(format!("{} and {} more", name(first), others.len()))),
        }
        .unwrap_or_else(|| label::percent(share))
    }
}
