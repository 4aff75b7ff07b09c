//! Sets up a simulated cluster of Raft servers.

use super::WorldBuilder;
use crate::{
    protocol::raft::{Bug, Config, Raft, Servers, Setup},
    scenario::Scenario,
    sim::World,
    trace::{Actor, ActorAt},
    util::limit,
};
use alloc::string::String;

/// Builds the simulated cluster at time 0. On failure, returns a message to show to the user.
pub(crate) fn raft_world(scenario: &Scenario, bug: Option<Bug>) -> Result<World<Raft>, String> {
    scenario.check_raft()?;
    let (experiment, options, mode) = (scenario.experiment(), scenario.raft(), &scenario.modes()[0]);
    let mut builder = WorldBuilder::new(scenario, Some(Actor::Monitor))?;
    let (script, network) = (builder.script()?, builder.network()?);
    let witnesses = scenario.raft_servers(&options.witnesses);
    let setup = Setup {
        config: Config { rules: options.rules, heartbeat_ns: scenario.raft_heartbeat_ns(), witnesses, bug },
        servers: (0..scenario.now().nodes().len()).collect::<Servers>(),
        first_server: ActorAt(builder.clients().len() as u16),
        membership: scenario.first_membership(),
        first_candidate: scenario.raft_servers(experiment.first_leader().as_slice()).iter().next(),
        snapshot_entries: mode.leader.keep,
        has_sessions: mode.leader.is_idempotent,
        timeout_ns: experiment.timeout_ns(),
        retries: experiment.retries(),
        retry_wait_ns: experiment.retry_wait_ns(),
        seed: scenario.now().seed(),
    };
    Ok(builder.world(network, script, |me, actor| Raft::new(&setup, me, actor)).at_most(limit::RAFT_STEPS))
}
