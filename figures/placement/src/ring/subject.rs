//! Decides whether a ring is about its followed key, and words the headline if it is.

use super::{Change, KeyRole, caption::is_placed_otherwise};
use crate::view::Results;
use quorate_model::{results::Run, scenario::Focus};

/// Among a view's results, this says that the reader's last edit was to type the followed key.
#[derive(PartialEq, Eq)]
pub struct TypedKey;

/// True if the scenario follows another key than its example, and the picture of one ring can show where that is stored.
pub fn has_own_key(run: &Run) -> bool {
    let scenario = run.scenario();
    !run.followed().walk.is_empty()
        && scenario.other().is_none()
        && scenario.view().named_keys.is_empty()
        && scenario.pick() != scenario.example().pick()
}

/// True if the example is about availability, and the key's copies are all in different racks.
fn is_about_racks(run: &Run) -> bool {
    let (copies, cluster) = (&run.followed().replicas, run.scenario().now());
    let is_apart =
        |at: usize| copies[..at].iter().all(|other| cluster.site(*other) != cluster.site(copies[at]));
    run.scenario().focus() == Some(Focus::Availability)
        && copies.len() > 1
        && is_placed_otherwise(run)
        && (0..copies.len()).all(is_apart)
        && Change::of(run) == Change::None
}

/// True if the scenario itself is about the followed key. A node that joins or leaves is the bigger news.
pub fn is_about_key(run: &Run) -> bool {
    let (now, before) = (run.scenario().now(), run.scenario().before());
    let has_same_nodes =
        now.nodes().len() == before.nodes().len() && now.nodes().iter().all(|node| before.has(node.id));
    has_same_nodes && has_own_key(run) || is_about_racks(run)
}

pub fn key_role(results: &Results) -> KeyRole {
    let is_typed = results.get::<TypedKey>().is_some() && has_own_key(&results.run);
    if is_typed || is_about_key(&results.run) { KeyRole::Subject } else { KeyRole::Aside }
}

pub(super) fn headline(run: &Run) -> String {
    format!("{}{}.", super::walk_title(run), if is_about_racks(run) { ", each in another rack" } else { "" })
}

/// The rule that the key's walk follows.
pub(super) fn rule(run: &Run) -> String {
    const NUMBERS: [&str; 7] = ["two", "three", "four", "five", "six", "seven", "eight"];
    if is_about_racks(run) {
        return "Nodes in a rack that already has a copy are skipped.".into();
    }
    let (found, wanted) = (run.followed().replicas.len(), super::caption::wanted_copies(run) as usize);
    let who = match found {
        _ if found < wanted => super::headline::copies(run),
        _ if is_placed_otherwise(run) => "The copies are spread over the racks.".into(),
        ..2 => "The first node stores it.".into(),
        _ => {
            let number = NUMBERS.get(found - 2).map_or_else(|| found.to_string(), |word| (*word).into());
            format!("The first {number} different nodes get a copy.")
        }
    };
    format!("Start at the key’s hash and walk clockwise. {who}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Shared, ring::VIEW};
    use quorate_model::scenario::parse;

    fn results(address: &str) -> Results {
        Results::new(Shared::new(Run::new(parse(address).scenario)))
    }

    fn title(results: &Results) -> String {
        (VIEW.headline)(results).title.into()
    }

    #[test]
    fn another_key_than_the_examples_is_the_headline() {
        let results = results("v=2&s=quarter&nodes0=4&rf=2&pick=user-3A2");
        assert_eq!(title(&results), "user:2 is stored on A and D.");
        assert!(rule(&results.run).ends_with("The first two different nodes get a copy."));
    }

    #[test]
    fn the_examples_own_key_is_not_the_headline() {
        assert_eq!(key_role(&results("v=2&s=ring&nodes0=4")), KeyRole::Aside);
    }

    #[test]
    fn a_join_is_the_headline_until_the_reader_types_a_key() {
        let results = results("v=2&s=quarter&rf=1&pick=user-3A2");
        assert!(title(&results).starts_with("D joined"));
        assert_eq!(title(&results.with(Some(Shared::new(TypedKey)))), "user:2 is stored on A.");
    }
}
