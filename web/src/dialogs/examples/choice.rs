use quorate_model::scenario::{Example, Topic};
use std::iter::once;

/// The reader's search text, selected topic and selected example.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Choice {
    pub(super) typed: String,
    /// The selected topic, or `None` for all topics.
    pub(super) topic: Option<Topic>,
    /// The selected example, or `None` for the first one in the list.
    pub(super) preset: Option<&'static Example>,
}

/// The topics in the order in which the page shows them.
pub(super) fn topics() -> impl Iterator<Item = Option<Topic>> {
    once(None).chain(Topic::ALL.iter().copied().map(Some))
}

impl Choice {
    pub(super) fn new(current: &'static Example) -> Self {
        Choice { typed: String::new(), topic: None, preset: Some(current) }
    }

    pub(super) fn in_topic(&self, topic: Option<Topic>) -> Self {
        Choice { typed: self.typed.clone(), topic, preset: None }
    }

    pub(super) fn with(&self, preset: &'static Example) -> Self {
        Choice { preset: Some(preset), ..self.clone() }
    }

    /// Filters the search results by the chosen topic.
    pub(super) fn listed(&self, found: &[&'static Example]) -> Vec<&'static Example> {
        let is_in = |preset: &&Example| self.topic.is_none_or(|topic| preset.topic() == topic);
        found.iter().copied().filter(is_in).collect()
    }

    pub(super) fn chosen(&self, listed: &[&'static Example]) -> Option<&'static Example> {
        self.preset.filter(|preset| listed.contains(preset)).or_else(|| listed.first().copied())
    }

    /// The selection after a key press. Up and down change the example. Left and right change the topic, unless the search field
    /// needs those keys.
    pub(super) fn after_key(&self, key: &str, listed: &[&'static Example]) -> Option<Self> {
        let step = |by: isize| {
            let at = listed.iter().position(|preset| Some(*preset) == self.chosen(listed))?;
            listed.get(at.checked_add_signed(by)?).map(|preset| self.with(preset))
        };
        let turn = |by: isize| {
            let topics: Vec<_> = topics().collect();
            let at = topics.iter().position(|topic| *topic == self.topic)?;
            topics.get(at.checked_add_signed(by)?).map(|topic| self.in_topic(*topic))
        };
        match key {
            "ArrowUp" => step(-1).or_else(|| Some(self.clone())),
            "ArrowDown" => step(1).or_else(|| Some(self.clone())),
            "ArrowLeft" if self.typed.is_empty() => turn(-1),
            "ArrowRight" if self.typed.is_empty() => turn(1),
            _ => None,
        }
    }
}
