//! Draws status boxes that show which operations still work, and for how much of the data. The boxes depend on the system:
//! consistency levels for Cassandra, reads and writes for Kafka.

use super::{
    glyph,
    terms::{self, Terms},
    text::{level, partition_noun, partitions},
};
use crate::{
    picture::{Element, Paint, measure::fitting, text_width},
    text::counted,
};
use quorate_model::{fault_tolerance::Outage, quorum::Level, results::Racks};

/// One status box: something the cluster should be able to do, such as serving QUORUM requests.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Check {
    pub(super) name: String,
    pub(super) is_passed: bool,
    /// The detail text, and a shorter version for narrow boxes.
    notes: [String; 2],
}

/// The maximum number of data centres for which local consistency levels get their own boxes.
const MAX_DCS: u32 = 4;

impl Check {
    /// A check that passes for `count` partitions.
    fn new(racks: &Racks, name: impl Into<String>, count: u32) -> Self {
        let all = racks.len() as u32;
        let notes = match count {
            _ if count == all => {
                [format!("all {}", partitions(racks, all)), format!("all {}", counted(all.into()))]
            }
            0 => [format!("no {}", partition_noun(racks)), "none".into()],
            _ => {
                let count = counted(count.into());
                [
                    format!("only {count} of {}", partitions(racks, all)),
                    format!("{count} of {} work", counted(all.into())),
                ]
            }
        };
        Check { name: name.into(), is_passed: count == all, notes }
    }

    /// The check as a sentence for screen readers: "QUORUM: only 18 of 24 token ranges."
    pub(super) fn sentence(&self) -> String {
        format!("{}: {}.", self.name, self.notes[0])
    }
}

/// The checks that apply to the cluster's system.
pub(super) fn checks(racks: &Racks) -> Vec<Check> {
    let both = |level: Level| racks.at(level).readable.min(racks.at(level).writable);
    let of_level = |of: Level| {
        // Reads at ANY are always refused.
        let count = if of == Level::Any { racks.at(of).writable } else { both(of) };
        Check::new(racks, level(racks, of), count)
    };
    let terms = Terms::of(racks.cluster());
    let chosen = racks.levels();
    if terms == terms::REDIS && chosen == [Level::One; 2] {
        return redis(racks).into();
    }
    if terms == terms::KAFKA {
        return kafka(racks);
    }
    if matches!(terms, terms::HDFS | terms::ELASTICSEARCH) && chosen == [Level::One; 2] {
        let copies = || (0..racks.len()).map(|partition| racks.copies(partition));
        let spare = copies().filter(|(running, _)| *running > 1).count() as u32;
        let mut checks = vec![
            Check::new(racks, "Reads and writes", both(Level::One)),
            Check::new(racks, "A spare copy", spare),
        ];
        // With only two copies, "Every copy" would duplicate the spare-copy check, so leave it out.
        if copies().any(|(_, placed)| placed > 2) {
            let whole = copies().filter(|(running, placed)| running == placed).count() as u32;
            checks.push(Check::new(racks, "Every copy", whole));
        }
        return checks;
    }
    let dcs = racks.layout().topology().dcs().len() as u32;
    let majority = if chosen.contains(&Level::Raft) { Level::Raft } else { Level::Quorum };
    let mut levels = vec![Level::One, majority, Level::All];
    if (2..=MAX_DCS).contains(&dcs) && racks.cluster().placement().counts_per_dc() {
        levels = (0..dcs).map(Level::LocalQuorum).chain([majority]).collect();
    }
    for level in chosen {
        if !levels.contains(&level) {
            levels.push(level);
        }
    }
    levels.into_iter().map(of_level).collect()
}

/// The checks for Kafka. Reads get two boxes if consumers can see old records, but no new ones.
fn kafka(racks: &Racks) -> Vec<Check> {
    let (one, hidden) = (racks.at(Level::One), hiding_new_records(racks));
    let all = racks.at(Level::AcksAll { min_insync: racks.cluster().min_insync() });
    let mut checks = vec![
        Check::new(racks, if hidden > 0 { "Reads, old records" } else { "Reads" }, one.readable),
        Check::new(racks, "Writes, acks=1", one.writable),
        Check::new(racks, "Writes, acks=all", all.writable),
    ];
    if hidden > 0 {
        checks.insert(1, Check::new(racks, "Reads, new records", one.readable.saturating_sub(hidden)));
    }
    checks
}

/// The number of Kafka partitions that have a leader, but fewer than `min.insync.replicas` copies. Their high watermark stands
/// still, so consumers see no new records (KIP-966).
pub(super) fn hiding_new_records(racks: &Racks) -> u32 {
    let is_hiding = |at: &usize| {
        let (running, placed) = racks.copies(*at);
        (1..racks.cluster().min_insync().min(placed)).contains(&running)
    };
    (0..racks.len()).filter(is_hiding).count() as u32
}

/// The three checks for Redis Cluster: a majority of masters is running, all slots are covered, and requests work.
fn redis(racks: &Racks) -> [Check; 3] {
    let all = racks.layout().masters();
    let (masters, running) = (all.len(), all.iter().filter(|node| racks.is_on(**node)).count());
    let covered = (0..racks.len()).filter(|at| racks.copies(*at).0 > 0).count() as u32;
    let can_vote = !matches!(racks.outage(), Some(Outage::NoMajority { .. }));
    let is_covered = covered == racks.len() as u32;
    let slots = if is_covered { ["all have a node", "all"] } else { ["some have no node", "not all"] };
    // After a failover, the picture has as many masters as before.
    let vote = if can_vote && running < masters { "were left to vote" } else { "can vote" };
    [
        Check::new(racks, "Requests", racks.at(Level::One).writable),
        Check {
            name: "Failover".into(),
            is_passed: can_vote,
            notes: [format!("{running} of {masters} masters {vote}"), format!("{running} of {masters} vote")],
        },
        Check { name: "Slots".into(), is_passed: is_covered, notes: slots.map(String::from) },
    ]
}

const GAP: f64 = 8.0;
const HEIGHT: f64 = 54.0;
/// The height of stacked boxes. They save space by putting the note next to the name.
const LOW_HEIGHT: f64 = 32.0;
const PADDING: f64 = 10.0;
/// The width reserved for the mark in front of the name.
const MARK: f64 = 18.0;
const NAME_SIZE: f64 = 14.0;
const NOTE_SIZE: f64 = 13.0;

/// Draws the boxes side by side, wrapping into more rows if needed. Also returns their height.
pub(super) fn boxes(checks: &[Check], top: f64, width: f64) -> (Element, f64) {
    let needed = |check: &Check| {
        let name = MARK + text_width(&check.name, NAME_SIZE, true);
        name.max(text_width(&check.notes[1], NOTE_SIZE, false)) + 2.0 * PADDING
    };
    let widest = checks.iter().map(needed).fold(0.0, f64::max);
    let fits = ((width + GAP) / (widest + GAP)) as usize;
    // Rows of equal length look better than a full row followed by a short one.
    let rows = checks.len().div_ceil(fits.max(1)).max(1);
    let columns = checks.len().div_ceil(rows).max(1);
    let box_width = (width - GAP * (columns as f64 - 1.0)) / columns as f64;
    let is_roomy =
        checks.iter().all(|check| text_width(&check.notes[0], NOTE_SIZE, false) <= box_width - 2.0 * PADDING);
    let height = if columns == 1 && checks.len() > 1 { LOW_HEIGHT } else { HEIGHT };
    let drawn = checks.iter().enumerate().map(|(at, check)| {
        let (column, row) = ((at % columns) as f64, (at / columns) as f64);
        let corner = (column * (box_width + GAP), top + row * (height + GAP));
        let is_short = !is_roomy || height < HEIGHT;
        draw(check, corner, (box_width, height), &check.notes[usize::from(is_short)])
    });
    (Element::group().children(drawn), rows as f64 * (height + GAP) - GAP)
}

fn draw(check: &Check, (x, y): (f64, f64), (width, height): (f64, f64), note: &str) -> Element {
    let paint = if check.is_passed { Paint::Ink } else { Paint::Bad };
    let outline = Element::rect((x + 0.5, y + 0.5), (width - 1.0, height - 1.0))
        .with("fill", Paint::Paper)
        .with("stroke", Paint::Line);
    let edge = Element::rect((x, y), (width, 3.0)).with("fill", paint);
    let mark = glyph::verdict(check.is_passed, (x + PADDING + 5.0, y + 17.5));
    let space = width - 2.0 * PADDING;
    let is_low = height < HEIGHT;
    let note_width = if is_low { text_width(note, NOTE_SIZE, false) + PADDING } else { 0.0 };
    let name = fitting(&check.name, NAME_SIZE, true, space - MARK - note_width);
    let name = Element::text(x + PADDING + MARK, y + 22.5, name)
        .with("font-size", NAME_SIZE)
        .with("font-weight", "700")
        .with("fill", paint);
    let note = fitting(note, NOTE_SIZE, false, space);
    let note = if is_low {
        Element::text(x + width - PADDING, y + 22.5, note).with("text-anchor", "end")
    } else {
        Element::text(x + PADDING, y + 43.0, note)
    };
    let note = note.with("font-size", NOTE_SIZE).with("fill", Paint::Soft);
    Element::group().children([outline, edge, mark, name, note])
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorate_model::{results::Run, scenario::parse};

    fn wording(address: &str) -> String {
        let run = Run::new(parse(address).scenario);
        checks(run.racks().unwrap()).iter().map(Check::sentence).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn each_system_has_its_own_checks() {
        for (address, expected) in [
            (
                "v=1&s=cassandra-racks&nodes=12&vnodes=2&down=r2&show=racks",
                "ONE: all 24 token ranges. QUORUM: all 24 token ranges. ALL: no token range.",
            ),
            (
                "v=1&s=kafka-racks",
                "Reads, old records: all 24 partitions. Reads, new records: only 12 of 24 partitions. Writes, acks=1: all 24 partitions. Writes, acks=all: only 12 of 24 partitions.",
            ),
            (
                "v=1&s=redis-cluster&down=n1-n2",
                "Requests: no shard. Failover: 1 of 3 masters can vote. Slots: all have a node.",
            ),
            ("v=1&s=rack-loss", "ONE: all 3 partitions. Raft majority: all 3 partitions. ALL: no partition."),
        ] {
            assert_eq!(wording(address), expected, "{address}");
        }
    }
}
