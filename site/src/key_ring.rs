//! A hash ring with its keys, for pages that report how many keys moved.

use minijinja::Value;
use quorate_figures::{
    picture::{Palette, to_svg},
    ring::{Centre, Layout, Options, Size},
    text::{list, name},
};
use quorate_model::{results::Run, util::NodeId, workload::KeyCloud};

use crate::{Outcome, scenario};

/// A hash ring before and after a change, with its keys.
pub(crate) struct KeyRing {
    pub run: Run,
    pub keys: KeyCloud,
    /// The number of keys that moved.
    pub moved: u32,
}

impl KeyRing {
    pub(crate) fn new(address: &str) -> Outcome<Self> {
        let run = Run::new(scenario(address)?);
        let keys = run.generated_keys();
        let moved =
            run.keys_moved(&keys).ok_or_else(|| format!("{address}: nobody can say how many keys moved"))?;
        Ok(KeyRing { run, keys, moved })
    }

    /// The names of the nodes that keys moved from and to. Fails unless there is exactly one such pair.
    pub(crate) fn way(&self) -> Outcome<(String, String)> {
        let ranges = &self.run.movement().ranges;
        match ranges.first() {
            Some(first) if ranges.iter().all(|range| (range.from, range.to) == (first.from, first.to)) => {
                Ok((name(&self.run, first.from), name(&self.run, first.to)))
            }
            _ => Err(format!(
                "{}: the keys did not all move from one server to one other",
                self.run.scenario().address()
            )),
        }
    }

    /// Lists the names of the nodes that neither lost nor gained keys.
    pub(crate) fn others(&self) -> String {
        let ranges = &self.run.movement().ranges;
        let is_other = |id: &NodeId| !ranges.iter().any(|range| range.from == *id || range.to == *id);
        let others = self.run.scenario().now().live().filter(is_other);
        list(&others.map(|id| name(&self.run, id)).collect::<Vec<_>>())
    }

    pub(crate) fn picture(&self, (number, line): (&str, &str)) -> Value {
        let options = Options { words: Some(Centre::new(number, line)), is_bare: true, ..Options::default() };
        let layout = Layout::new(&self.run, options, Size { width: 400.0, height: 400.0 });
        let ring = layout.picture(&self.run, Some(&self.keys)).with("role", "img");
        Value::from_safe_string(to_svg(&ring, Palette::Page))
    }
}
