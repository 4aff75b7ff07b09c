//! Chooses the [`Behaviour`] of everything that doesn't name one: a text, an example, a system chosen on the page, our own links and
//! forecasts. Only an address without `model` has version 1 (`docs/adr/0024-new-behaviour-needs-a-new-version.md`).

use super::Scenario;
use crate::protocol::Behaviour;

/// A real system gets every correction. Our own rules keep the version that texts have always had.
pub const fn default_behaviour(has_system: bool) -> Behaviour {
    if has_system { Behaviour::V5 } else { Behaviour::V3 }
}

impl Scenario {
    /// Switches to the latest simulation behaviour when a scenario is picked from a list. Shared links skip this, so their runs
    /// don't change. Without a real system, version 5 is only there if the reader chose it, so it stays.
    #[must_use]
    pub fn opened(mut self) -> Scenario {
        let has_system = self.has_system();
        if has_system || self.experiment.traits().has_timeline() && self.experiment.behaviour < Behaviour::V5
        {
            self.experiment.behaviour = default_behaviour(has_system);
        }
        self
    }

    /// True if any mode runs a real system.
    #[doc(hidden)]
    pub fn has_system(&self) -> bool {
        self.modes().iter().any(|mode| mode.system.is_some())
    }

    /// True if a mode runs a system or a version that no mode of `earlier` does.
    pub(super) fn has_new_system(&self, earlier: &Scenario) -> bool {
        let known = || earlier.modes().iter().filter_map(|mode| mode.system.as_ref());
        let mut systems = self.modes().iter().filter_map(|mode| mode.system.as_ref());
        systems.any(|new| known().all(|old| (old.system(), old.version()) != (new.system(), new.version())))
    }

    /// One mode by itself, with the corrections that the lab found. `None` if it has them already, or runs no real system.
    #[doc(hidden)]
    pub fn corrected(&self, mode: usize) -> Option<Scenario> {
        let is_outdated =
            self.experiment.behaviour < Behaviour::V4 && self.modes().get(mode)?.system.is_some();
        is_outdated.then(|| self.only_mode(mode).opened())
    }
}
