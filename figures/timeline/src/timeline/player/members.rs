//! The menu actions that change cluster membership during a run.

use crate::{text::short, view::Choice};
use quorate_model::{
    scenario::{Edit, Scenario, ScriptLine, Verb},
    util::NodeId,
};

/// The menu actions that remove a node, replace it, or add another in the same rack. Omits actions that would have no effect.
pub fn member_choices(scenario: &Scenario, id: NodeId, at_ns: u64) -> Vec<Choice> {
    let (name, new) = (short(&scenario.now().name(id)), scenario.now().next_id());
    let Some(site) = scenario.now().site(id) else { return Vec::new() };
    let line = |verb| Edit::AddLine(ScriptLine { at_ns, verb });
    let changes = |scenario: &Scenario| scenario.experiment().member_plan(scenario.now()).changes.len();
    let takes_effect = |choice: &Choice| {
        let after = choice.edits.iter().try_fold(scenario.clone(), |scenario, edit| scenario.edited(edit));
        after.is_ok_and(|after| changes(&after) > changes(scenario))
    };
    let all = [
        Choice::new(format!("Remove {name} from the cluster"), [line(Verb::Remove(id))]),
        Choice::new(
            format!("Replace {name} with a new node"),
            [Edit::AddNodeAt(site), line(Verb::Remove(id)), line(Verb::Add(new))],
        ),
        Choice::new("Add a node", [Edit::AddNodeAt(site), line(Verb::Add(new))]),
    ];
    all.into_iter().filter(takes_effect).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorate_model::{results::Simulation, scenario::parse, trace::Standing};

    #[test]
    fn every_offered_change_is_carried_out() {
        let all = ["Remove n2 from the cluster", "Replace n2 with a new node", "Add a node"];
        for (example, offered) in [
            ("drain&do=2.put.x.1", &all[..]),
            ("hints&assign=none&nodes=4&rf=3&do=2.put.x.1", &all),
            ("local-failover&do=2.put.x.1", &all),
            ("hints&do=2.put.x.1", &all[1..2]),
            ("drain&fence=lease.50ms", &[]),
        ] {
            let scenario = parse(&format!("v=1&s={example}")).scenario;
            let choices = member_choices(&scenario, NodeId(2), 30_000_000);
            assert_eq!(choices.iter().map(|choice| &choice.label).collect::<Vec<_>>(), offered, "{example}");
            for Choice { label, edits } in choices {
                let after = edits.iter().try_fold(scenario.clone(), |now, edit| now.edited(edit)).unwrap();
                let last = Simulation::checked(&after, 0, None).unwrap().standings.pop();
                assert!(
                    matches!(last, Some((_, Standing::Member | Standing::Left, _))),
                    "{example}: {label}"
                );
            }
        }
    }
}
