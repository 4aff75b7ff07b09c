//! Compares what a view is given by two scenarios. That is how we know which lines of a text are used.
//!
//! A simulation is built from one value: a plan for a replicated run, and a `Setup` for the others. So a setting reaches it exactly
//! if it changes that value. Rings, racks and quorums simulate nothing, and are compared by the parts of the scenario that they
//! draw. `tests/native/notation/effects.rs` fails if a setting changes a picture without changing its inputs.

use super::worlds::{Plan, leader_plan, leaderless_plan, multi_leader_plan, raft_plan};
use crate::{
    load, multi_raft, ranges,
    real_systems::SystemConfig,
    resharding,
    scenario::{Cluster, LatencySource, Pane, Scenario, Verb, key},
};
use alloc::{string::String, vec::Vec};

/// Two scenarios with one setup each.
type Pair<'a> = [&'a Scenario; 2];

fn differ<'a, S, T: PartialEq>([one, other]: [&'a S; 2], of: impl Fn(&'a S) -> T) -> bool {
    of(one) != of(other)
}

/// True if a view, or the simulation behind it, can tell two scenarios apart.
pub fn tells_apart(pane: Pane, pair @ [one, other]: Pair<'_>) -> bool {
    let has_other_frame = one.has_other_page(other) || differ(pair, Scenario::setup_count);
    let has_other_length = differ(pair, |it| it.experiment().until_ns());
    has_other_frame
        || match pane {
            _ if one.plot_pane() == Some(pane) => plot(pane, pair),
            Pane::Ring => ring(pair),
            Pane::Racks => racks(pair) || one.is_drawn_as_architecture() && architecture(pair),
            Pane::Quorum => quorums(pair),
            Pane::Stale => stale_reads(pair),
            Pane::Time | Pane::Leaders | Pane::Raft => has_other_length || replicated(pane, pair),
            Pane::Groups => has_other_length || differ(pair, multi_raft::Setup::new),
            Pane::Ranges => differ(pair, ranges::Setup::new) || has_other_nodes(pair),
            Pane::Load => hot_spot(pair),
            Pane::Moving => has_other_length || differ(pair, resharding::Setup::new),
            Pane::Commit => has_other_length || transactions(pair),
            Pane::Queries => {
                has_other_length || differ(pair, |it| (it.queries(), it.now().nodes().len(), it.now().seed()))
            }
            Pane::Merging => differ(pair, Scenario::merging),
            Pane::Clocks => has_other_length || differ(pair, Scenario::clocks),
        }
}

/// True if a view without messages obeys an event. A replicated run has its trace to show for it.
pub fn obeys(pane: Pane, verb: &Verb) -> bool {
    match pane {
        Pane::Groups => multi_raft::Setup::obeys(verb),
        Pane::Ranges => ranges::Setup::obeys(verb),
        Pane::Load => load::Setup::obeys(verb),
        _ => false,
    }
}

/// The number of nodes that have the data in a replicated run. `None` if a placement decides that, or the run can't start.
pub fn unplaced_copies(pane: Pane, scenario: &Scenario) -> Option<usize> {
    let (nodes, mode) = (scenario.now().nodes().len(), &scenario.modes()[0]);
    match pane {
        Pane::Time if scenario.experiment().traits().has_leader => {
            (!leader_plan(scenario, mode).ok()?.is_placed()).then(|| scenario.unplaced_copies())
        }
        Pane::Leaders | Pane::Raft if !scenario.experiment().is_sharded() => Some(nodes),
        _ => None,
    }
}

/// False if the replicated run of a scenario can't even be built.
pub fn can_start(scenario: &Scenario) -> bool {
    let (traits, mode) = (scenario.experiment().traits(), &scenario.modes()[0]);
    match traits.pane {
        Some(Pane::Leaders) => multi_leader_plan(scenario, mode, None).is_ok(),
        Some(Pane::Raft) => raft_plan(scenario, None).is_ok(),
        Some(_) if traits.has_leader => leader_plan(scenario, mode).is_ok(),
        Some(_) if traits.is_simulated() => leaderless_plan(scenario).is_ok(),
        _ => true,
    }
}

fn replicated(pane: Pane, pair @ [one, other]: Pair<'_>) -> bool {
    let with_leader = || plans(pair, |it| leader_plan(it, &it.modes()[0]));
    let is_drawn_otherwise = one.has_other_diagram(other) || has_other_nodes(pair);
    is_drawn_otherwise
        || differ(pair, |it| {
            (it.experiment().replication(), it.modes()[0].system.as_ref().map(SystemConfig::system))
        })
        || match pane {
            Pane::Leaders => plans(pair, |it| multi_leader_plan(it, &it.modes()[0], None)),
            Pane::Raft => {
                differ(pair, |it| (it.raft().earlier_ns, it.raft().has_rival))
                    || plans(pair, |it| raft_plan(it, None))
                    || one.raft().has_rival && with_leader()
            }
            _ if one.experiment().traits().has_leader => with_leader(),
            _ => plans(pair, leaderless_plan),
        }
}

/// A plan has only the partitions that clients use, and two placements may agree on those by chance. If the first can't run, any
/// line may be the reason. If the second can't, it says nothing about the first.
fn plans<P: PartialEq>(pair: Pair<'_>, plan: impl Fn(&Scenario) -> Result<Plan<P>, String>) -> bool {
    let Ok(one) = plan(pair[0]) else { return true };
    let Ok(other) = plan(pair[1]) else { return false };
    one != other || one.is_placed() && is_placed_otherwise(pair.map(Scenario::now))
}

fn has_other_nodes([one, other]: Pair<'_>) -> bool {
    one.now().has_other_nodes(other.now())
}

fn is_placed_otherwise(pair @ [one, other]: [&Cluster; 2]) -> bool {
    one.has_other_nodes(other)
        || one.divides_otherwise(other)
        || differ(pair, |it| (it.placement(), it.copies(), it.assigned()))
}

/// Looks at the cluster, its state before the change, and the cluster that it is compared with.
fn ring(pair @ [one, other]: Pair<'_>) -> bool {
    let is_other = |clusters: [&Cluster; 2]| {
        is_placed_otherwise(clusters) || differ(clusters, |it| it.off().collect::<Vec<_>>())
    };
    // The picture of keys compares all schemes.
    let has_other_schemes = one.is_drawn_as_keys()
        && differ(pair.map(Scenario::now), |it| {
            (it.parts(), it.vnodes(), it.splits(), it.key_hash(), it.seed())
        });
    is_other(pair.map(Scenario::now))
        || is_other(pair.map(Scenario::before))
        || one.other().zip(other.other()).is_some_and(|clusters| is_other(clusters.into()))
        || has_other_schemes
        || one.has_other_keys_to_follow(other)
        || differ(pair, |it| (it.keys(), it.experiment().replication(), it.experiment().is_sharded()))
}

fn architecture(pair: Pair<'_>) -> bool {
    const DRAWN: [&str; 7] = [key::READS, key::ACK, key::FIRST, key::NAMES, key::CLIENTS, key::W, key::R];
    DRAWN.iter().any(|key| differ(pair, |scenario| scenario.setting(key)))
}

fn racks(pair: Pair<'_>) -> bool {
    let levels = |it: &Scenario| (it.split_levels().unwrap_or([it.level(); 2]), it.level_dc());
    ring(pair)
        || differ(pair, levels)
        || differ(pair, |it| (it.now().min_insync(), it.now().seed(), it.system_layout()))
}

fn quorums(pair: Pair<'_>) -> bool {
    differ(pair, |it| {
        let rules = &it.modes()[0].quorum;
        let stand_ins = (rules.is_sloppy, rules.shares_stand_ins, rules.primary_w, rules.primary_r);
        let down = it.now().nodes().iter().filter(|node| it.now().is_down(node.id)).count();
        (stand_ins, it.now().nodes().len(), down, it.staleness().failure_ppm())
    }) || has_other_quorum(pair)
}

/// A level or a leader takes the place of W and R.
fn has_other_quorum(pair: Pair<'_>) -> bool {
    differ(pair, |it| (it.quorum().ok(), it.modes()[0].levels(), it.experiment().replication()))
}

fn stale_reads(pair: Pair<'_>) -> bool {
    differ(pair, |it| {
        let options = it.staleness();
        let link =
            it.experiment().links().first().filter(|_| options.latencies() == Some(LatencySource::OwnLinks));
        (options.latencies(), options.trials(), link, it.now().seed())
    }) || has_other_quorum(pair)
}

fn plot(pane: Pane, pair: Pair<'_>) -> bool {
    differ(pair, Scenario::plot)
        || match pane {
            Pane::Load => {
                load::TrafficRun::tells_apart(pair)
                    || has_other_nodes(pair)
                    || differ(pair, |it| it.modes()[0].system.as_ref().map(SystemConfig::system))
            }
            Pane::Moving => differ(pair, resharding::Plan::of_plot),
            _ => differ(pair, Scenario::own_payment),
        }
}

fn hot_spot(pair: Pair<'_>) -> bool {
    differ(pair, |it| load::Setup::new(it, &it.experiment().cases()[0]))
        || differ(pair, Scenario::system_layout)
        || has_other_nodes(pair)
}

/// The stories about isolation have no payment.
fn transactions(pair: Pair<'_>) -> bool {
    differ(pair, |it| {
        let (options, methods) = (it.commit(), it.commit().story.methods());
        let payments: Vec<_> = methods.iter().map(|method| it.payment(*method)).collect();
        (options.story, payments, methods.is_empty().then_some(options.isolation))
    })
}
