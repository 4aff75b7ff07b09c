//! Measures the cost of a design.

use quorate_model::{
    results::{Engines, Racks, Run},
    scenario::{Edit, Scenario, SchemeKind, key},
    trace::{Outcome, Trace},
    util::{Count, Share},
};
use strum::{IntoStaticStr, VariantArray};

const PPM: u32 = 1_000_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Price {
    pub measure: Measure,
    pub most: u64,
}

/// Times are in ns, and shares in parts per million.
#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum Measure {
    /// That of the slowest write.
    WriteTime,
    ReadTime,
    /// The share of all data that has a copy on that node.
    FullestNode,
    MovedData,
    /// The pairs of nodes whose failure stops a partition.
    FatalPairs,
}

/// The run of a design with its racks, whichever view it shows.
pub(crate) fn placed(design: &Scenario) -> Run {
    Run::with(
        Engines::RACKS,
        design.with_edit(&Edit::written(key::SHOW, "racks")).unwrap_or_else(|_| design.clone()),
    )
}

/// `None` if the system would refuse the placement.
pub(crate) fn racks(run: &Run) -> Option<&Racks> {
    run.racks().filter(|racks| racks.layout().fault().is_none())
}

impl Measure {
    pub const fn is_time(self) -> bool {
        matches!(self, Measure::WriteTime | Measure::ReadTime)
    }

    /// `None` without such a request, or if one gets no "ok".
    pub(crate) fn of_requests(self, trace: &Trace) -> Option<u64> {
        let mut requests =
            trace.operations.iter().filter(|op| op.kind.is_write() == (self == Measure::WriteTime));
        requests.try_fold(None, |slowest: Option<u64>, op| {
            Some(slowest.max(Some(op.end_ns.filter(|_| op.outcome == Outcome::Ok)? - op.start_ns)))
        })?
    }

    pub(crate) fn of_placement(self, run: &Run) -> Option<u64> {
        let (racks, scenario) = (racks(run)?, run.scenario());
        let (layout, weights) = (racks.layout(), racks.layout().weights());
        let has_only_owners = [scenario.now(), scenario.before()]
            .iter()
            .all(|it| it.total_copies() == 1 && matches!(it.scheme(), SchemeKind::Ring | SchemeKind::Mod));
        let share = match self {
            Measure::WriteTime | Measure::ReadTime => return None,
            Measure::FatalPairs => return Some(racks.failure_sets()?.pairs?.breaking),
            // All keys move to other remainders, which the racks can't compare.
            Measure::MovedData
                if has_only_owners && !run.changed_hash() && !scenario.compares_token_rules() =>
            {
                run.movement().share
            }
            Measure::MovedData => layout.copied_from(run.racks_before()?.layout())?,
            Measure::FullestNode => {
                let held = |place| racks.partitions_on(place).map(|at| weights[at]).sum::<Count>();
                let fullest = (0..racks.cluster().nodes().len() as u32).map(held).max()?;
                Share {
                    num: fullest,
                    den: Some(weights.iter().copied().sum()).filter(|it| *it != Count::ZERO)?,
                }
            }
        };
        Some(share.scaled(PPM))
    }
}
