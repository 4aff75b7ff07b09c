//! A scenario keeps the example that it started from, because pages compare the two several times in each step of a drag.

use super::Scenario;
use alloc::sync::Arc;
use core::fmt;

/// It follows from the scenario's preset, so it makes no two scenarios differ.
#[derive(Clone, Default)]
pub(super) struct ExampleScenario(Option<Arc<Scenario>>);

impl PartialEq for ExampleScenario {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for ExampleScenario {}

impl fmt::Debug for ExampleScenario {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("..")
    }
}

impl Scenario {
    /// The scenario of the preset that the address starts from.
    #[must_use]
    pub fn example(&self) -> Scenario {
        match self.example.0.as_deref().filter(|it| it.preset.id == self.preset.id) {
            Some(it) => Scenario { vocabulary: self.vocabulary, example: self.example.clone(), ..it.clone() },
            None => self.preset.scenario_in(self.vocabulary),
        }
    }

    pub(super) fn into_example(self) -> Scenario {
        Scenario { example: ExampleScenario(Some(Arc::new(self.clone()))), ..self }
    }
}
