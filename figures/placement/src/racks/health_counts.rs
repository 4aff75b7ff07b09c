use super::glyph;
use crate::{
    picture::{Element, Paint},
    text,
};
use quorate_model::results::{Health, Racks};

const MAX_COLUMN_WIDTH: f64 = 76.0;

/// Replica counts, grouped by partition health. Shown if there are too many replicas to draw individually.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct HealthCounts([u32; 4]);

impl HealthCounts {
    pub(super) fn new(racks: &Racks, nodes: impl Iterator<Item = u32>) -> Self {
        let mut counts = Self::default();
        for partition in nodes.flat_map(|node| racks.partitions_on(node)) {
            counts.0[racks.health(partition) as usize] += 1;
        }
        counts
    }

    /// A glyph and a count for each health state that occurs, worst first.
    pub(super) fn draw(self, (left, middle): (f64, f64), width: f64, is_running: bool) -> Element {
        let count = |health: Health| self.0[health as usize];
        let shown: Vec<Health> = Health::ALL.into_iter().rev().filter(|health| count(*health) > 0).collect();
        let column_width = (width / shown.len().max(1) as f64).min(MAX_COLUMN_WIDTH);
        let entries = shown.iter().enumerate().map(|(column, health)| {
            let x = left + column as f64 * column_width;
            let number = Element::text(x + 16.0, middle + 5.0, text::counted(count(*health).into()))
                .with("font-size", "14")
                .with("fill", if is_running { Paint::Ink } else { Paint::Soft });
            Element::group().child(glyph::health(*health, (x + 6.0, middle), None)).child(number)
        });
        Element::group().children(entries)
    }
}
