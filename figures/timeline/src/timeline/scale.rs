//! Maps time to vertical positions. A "true" scale is linear in time. A "flat" scale gives every step a row of equal height,
//! which is easier to read when durations vary widely.

use super::{Lane, View, events::has_mark, round_step};
use crate::text::Unit;
use quorate_model::{
    trace::{EventKind, Message, Outcome},
    util::IdSet,
};

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Scale {
    pub(super) view: View,
    /// The vertical position of the start of the view.
    pub(super) top: f64,
    /// The rows of a flat scale. Each has a time, plus a 0-based index that distinguishes messages sent at that time in the same
    /// lane.
    rows: Option<Vec<(u64, u32)>>,
}

pub(super) struct Gridlines {
    /// The unit of all numbers on the axis.
    pub(super) unit: Unit,
    /// The number of decimals for times on the axis.
    pub(super) decimals: u32,
    /// The times that have a gridline.
    pub(super) times: Vec<u64>,
}

/// The minimum and maximum row height on a flat scale.
const ROW: (f64, f64) = (25.0, 34.0);
/// The total padding above the first row and below the last, measured in rows.
const ENDS: f64 = 2.2;
/// The maximum number of rows on a flat scale. More would take too much scrolling.
const MAX_ROWS: usize = 400;
/// The smallest distance between two gridlines.
const GRIDLINE_GAP: f64 = 48.0;

impl Scale {
    pub(super) fn new(view: View, top: f64, rows: Option<Vec<(u64, u32)>>) -> Self {
        let to_ns = view.to_ns.max(view.from_ns.saturating_add(1));
        let mut view = View { to_ns, ..view };
        if let Some(rows) = &rows {
            let row = (view.height / rows.len().max(1) as f64).clamp(ROW.0, ROW.1);
            view.height = row * (rows.len() as f64 + ENDS);
        }
        Scale { view, top, rows }
    }

    pub(super) fn bottom(&self) -> f64 {
        self.top + self.view.height
    }

    pub(super) const fn is_flat(&self) -> bool {
        self.rows.is_some()
    }

    /// The height of a row of a flat scale.
    fn row(&self, rows: usize) -> f64 {
        self.view.height / (rows as f64 + ENDS)
    }

    /// Converts a time to a y position. Times outside the view are clamped.
    pub(super) fn y(&self, at_ns: u64) -> f64 {
        let at_ns = at_ns.clamp(self.view.from_ns, self.view.to_ns);
        if let Some(rows) = &self.rows {
            let row = rows.partition_point(|(ns, _)| *ns < at_ns);
            let is_own = rows.get(row).is_some_and(|(ns, _)| *ns == at_ns);
            let place = row as f64 + if is_own { 1.0 } else { 0.5 };
            // Times after the last row are at the bottom.
            let place = if row == rows.len() { place.max(row as f64 + ENDS) } else { place };
            return self.top + self.row(rows.len()) * place.min(rows.len() as f64 + ENDS);
        }
        self.top + self.share(at_ns) * self.view.height
    }

    /// Converts a time to a y position on a true (linear) scale. The result can be outside the view.
    pub(super) fn height_of(&self, at_ns: f64) -> f64 {
        let length = (self.view.to_ns - self.view.from_ns) as f64;
        self.top + (at_ns - self.view.from_ns as f64) / length * self.view.height
    }

    /// The vertical position of the `nth` (0-based) message that a lane sends at `sent_ns`. `None` unless the scale is flat.
    pub(super) fn row_of(&self, sent_ns: u64, nth: u32) -> Option<f64> {
        let rows = self.rows.as_ref()?;
        let row = rows.partition_point(|known| *known < (sent_ns, nth));
        Some(self.top + self.row(rows.len()) * (row as f64 + 1.0))
    }

    fn share(&self, at_ns: u64) -> f64 {
        (at_ns - self.view.from_ns) as f64 / (self.view.to_ns - self.view.from_ns) as f64
    }

    pub(super) fn gridlines(&self) -> Gridlines {
        let length = self.view.to_ns - self.view.from_ns;
        let least = (length as f64 / (self.view.height / GRIDLINE_GAP).max(1.0)) as u64;
        let step = round_step(least.max(1));
        let first = self.view.from_ns.next_multiple_of(step);
        let count = (self.view.to_ns.saturating_sub(first)) / step;
        let unit = Unit::of_axis(step, self.view.to_ns);
        let times = (0..=count.min(1_000)).map(|at| first + at * step).filter(|at| *at <= self.view.to_ns);
        // The label of the current time lies between gridlines, so it gets one more decimal than a step needs.
        let decimals_of_step =
            (0..2).find(|decimals| Unit::of(step * 10_u64.pow(*decimals)) >= unit).unwrap_or(2);
        Gridlines { unit, decimals: (decimals_of_step + 1).min(2), times: times.collect() }
    }
}

/// The rows of a flat scale: one for each message of a lane, and one for each time at which something else is drawn. `None`
/// if there are too many.
pub(super) fn flat_rows(
    lanes: &[Lane<'_>],
    view: View,
    is_shown: impl Fn(&Message) -> bool,
) -> Option<Vec<(u64, u32)>> {
    let mut rows = IdSet::default();
    for lane in lanes {
        let mut last = (u64::MAX, 0);
        let first = lane.trace.messages.partition_point(|message| message.sent_ns < view.from_ns);
        let sent = lane.trace.messages[first..].iter().take_while(|message| message.sent_ns <= view.to_ns);
        for message in sent.filter(|message| is_shown(message)) {
            last = if last.0 == message.sent_ns { (last.0, last.1 + 1) } else { (message.sent_ns, 0) };
            rows.insert(last, ());
            if rows.len() > MAX_ROWS {
                return None;
            }
        }
        let events = &lane.trace.events;
        let first = events.partition_point(|event| event.at_ns < view.from_ns);
        for event in events[first..].iter().take_while(|event| event.at_ns <= view.to_ns) {
            let has_row = match event.what {
                EventKind::Persisted { .. } => event.at_ns > 0,
                EventKind::Returned(op) => lane.trace.operation(op).outcome == Outcome::Ok,
                what => event.at_ns > 0 && has_mark(what),
            };
            if has_row {
                rows.insert((event.at_ns, 0), ());
                if rows.len() > MAX_ROWS {
                    return None;
                }
            }
        }
    }
    Some(rows.ids().collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    const S: u64 = 1_000_000_000;

    #[test]
    fn any_time_span_has_a_few_gridlines_with_short_numbers() {
        for to_ns in [100_000, 56_000_000, 3 * S, 777 * S, 86_400 * S] {
            let view = View { from_ns: 0, to_ns, height: 480.0 };
            let scale = Scale { view, top: 0.0, rows: None };
            let Gridlines { unit, decimals, times } = scale.gridlines();
            assert!((4..=11).contains(&times.len()), "{to_ns}: {}", times.len());
            let mut numbers: Vec<String> = times.iter().map(|at| unit.number(*at, decimals)).collect();
            assert!(numbers.iter().all(|number| number.len() <= 4), "{to_ns}: {numbers:?}");
            numbers.dedup();
            assert_eq!(numbers.len(), times.len(), "each gridline has its own number");
        }
    }
}
