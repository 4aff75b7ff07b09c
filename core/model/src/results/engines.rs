use super::{Simulations, ring_cache::ClusterRing, run::RackViews};
use crate::{
    scenario::Scenario,
    util::{Pace, Task},
};
use alloc::{boxed::Box, sync::Arc};

/// Optional computations that only some views need. The page loads each engine with its views, and a [`Run`](super::Run) omits
/// the results of missing engines. Engines are function pointers, so that unused ones stay out of the binary.
#[derive(Clone, Copy, Debug)]
pub struct Engines {
    pub(super) simulate: Option<Simulate>,
    pub(super) next_leader_ns: Option<NextLeader>,
    pub(super) place: Option<Place>,
}

/// Runs the simulations of a scenario, or reuses the previous ones.
type Simulate =
    for<'a> fn(&'a Scenario, Option<&'a Arc<Simulations>>, &'a Pace) -> Task<'a, Arc<Simulations>>;
/// Computes when the next leader takes over after a crash.
type NextLeader = fn(&Simulations, u64) -> Option<u64>;
/// Places a scenario's replicas on its rings, before and after the change. Reuses the previous layouts.
type Place = for<'a> fn(
    &'a Scenario,
    [&'a Arc<ClusterRing>; 2],
    Option<&'a RackViews>,
    &'a Pace,
) -> Task<'a, RackViews>;

fn simulate<'a>(
    scenario: &'a Scenario,
    previous: Option<&'a Arc<Simulations>>,
    pace: &'a Pace,
) -> Task<'a, Arc<Simulations>> {
    Box::pin(Simulations::reuse_or_build(scenario, previous, pace))
}

fn place<'a>(
    scenario: &'a Scenario,
    rings: [&'a Arc<ClusterRing>; 2],
    previous: Option<&'a RackViews>,
    pace: &'a Pace,
) -> Task<'a, RackViews> {
    Box::pin(RackViews::new(scenario, rings, previous, pace))
}

impl Engines {
    pub const NONE: Engines = Engines { simulate: None, next_leader_ns: None, place: None };
    pub const SIMULATOR: Engines = Engines {
        simulate: Some(simulate),
        next_leader_ns: Some(Simulations::next_leader_ns),
        ..Engines::NONE
    };
    /// The engine that places replicas in racks and works out which survive failures.
    pub const RACKS: Engines = Engines { place: Some(place), ..Engines::NONE };
    pub const ALL: Engines = Engines { place: Engines::RACKS.place, ..Engines::SIMULATOR };

    /// The union of two sets of engines.
    #[must_use]
    pub fn and(self, other: Engines) -> Self {
        Engines {
            simulate: self.simulate.or(other.simulate),
            next_leader_ns: self.next_leader_ns.or(other.next_leader_ns),
            place: self.place.or(other.place),
        }
    }

    pub(super) const fn include(self, other: Engines) -> bool {
        (self.simulate.is_some() || other.simulate.is_none())
            && (self.place.is_some() || other.place.is_none())
    }
}
