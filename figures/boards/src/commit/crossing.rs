//! Bars that show how many payments cross partitions.

use crate::{
    board::{Board, Ink},
    picture::Paint,
    text::{Sheet, amount::whole_percent, counted},
};
use quorate_model::transactions::crossing::{PAYMENTS, count, expected_share};

const PARTITIONS: [u32; 4] = [2, 4, 10, 100];
const FAMILY: u32 = 4;
const RELATED_PERCENT: u32 = 90;

/// The share of payments that cross partitions, first with accounts placed independently, then with families kept together.
fn shares(partitions: u32, seed: u64) -> [f64; 2] {
    let counts = [count(partitions, 1, 0, seed), count(partitions, FAMILY, RELATED_PERCENT, seed)];
    counts.map(|count| f64::from(count) / f64::from(PAYMENTS))
}

pub(super) fn sheet(seed: u64) -> Sheet {
    let row = |partitions: u32| {
        let [random, related] = shares(partitions, seed).map(whole_percent);
        vec![partitions.to_string(), whole_percent(expected_share(partitions)), random, related]
    };
    Sheet {
        heads: &["Partitions", "1 − 1/S", "Random pairs", "Families together"],
        rows: PARTITIONS.map(row).into(),
    }
}

/// Returns the bottom edge.
pub(super) fn draw(board: &mut Board, seed: u64, (x, top): (f64, f64), width: f64) -> f64 {
    let about = format!("Of {} payments, the share that needs two partitions", counted(PAYMENTS.into()));
    let mut y = board.heading((x, top + 6.0), width, "How often does a payment cross?", &about);
    let rows = PARTITIONS.map(|partitions| (partitions, shares(partitions, seed)));
    let related = format!("{RELATED_PERCENT}% of payments stay in a family, and a family shares a partition");
    for (at, title) in ["Random pairs: about 1 − 1/S, with S partitions", &related].into_iter().enumerate()
    {
        y = board.paragraph((x, y + 16.0), width, Ink::BOLD, title) + 4.0;
        for (partitions, shares) in rows {
            let length = (width - 150.0) * shares[at];
            board.add(Ink::SOFT.ending((x + 96.0, y + 14.0), &format!("{partitions} partitions")));
            board.fill([x + 104.0, y + 2.0, length, 16.0], Paint::Lead);
            board.add(Ink::LABEL.text((x + 110.0 + length, y + 14.0), &whole_percent(shares[at])));
            y += 22.0;
        }
    }
    y
}
