//! One simulated run. The trace of a Raft run lacks the logs of followers, so it needs checks of its own.

use quorate_core::{
    consistency::{self, Fates, Verdict},
    results::{RaftRun, Simulation},
    scenario::{Replication, Scenario},
    trace::{self, Trace},
};

pub(super) enum Simulated {
    Replicas(Box<Simulation>),
    Raft(Box<RaftRun>),
}

impl Simulated {
    /// The number of modes that a scenario compares. Those of an example with one leader mean nothing to Raft.
    pub(super) fn modes(scenario: &Scenario) -> u32 {
        let are_unused =
            scenario.experiment().traits().has_elections && scenario.modes() == scenario.example().modes();
        if are_unused { 1 } else { scenario.modes().len() as u32 }
    }

    /// Runs the first mode. The error is a sentence for the user.
    pub(super) fn new(scenario: &Scenario) -> Result<Self, String> {
        let simulation = match scenario.experiment().replication() {
            Replication::Raft | Replication::Paxos | Replication::Zab => {
                return RaftRun::new(scenario, None).map(|run| Simulated::Raft(Box::new(run)));
            }
            Replication::Multi => {
                Simulation::with_several_leaders(scenario, scenario.modes()[0].clone(), None)
            }
            Replication::Single | Replication::Leader | Replication::Leaderless => {
                Simulation::new(scenario, 0)
            }
        };
        simulation.map(|simulation| Simulated::Replicas(Box::new(simulation)))
    }

    pub(super) fn trace(&self) -> &Trace {
        match self {
            Simulated::Replicas(simulation) => simulation.trace(),
            Simulated::Raft(run) => &run.trace,
        }
    }

    pub(super) fn raft(&self) -> Option<&RaftRun> {
        match self {
            Simulated::Replicas(_) => None,
            Simulated::Raft(run) => Some(run),
        }
    }

    pub(super) fn fates(&self) -> Fates {
        self.raft().map_or_else(|| consistency::fates(self.trace()), RaftRun::fates)
    }

    pub(super) fn verdicts(&self) -> Vec<Verdict> {
        self.raft().map_or_else(|| consistency::all(self.trace()), RaftRun::verdicts)
    }

    pub(super) fn mermaid(&self) -> String {
        match self {
            Simulated::Replicas(simulation) => trace::mermaid(simulation.trace()),
            Simulated::Raft(run) => trace::mermaid_of_consensus(&run.trace, run.algorithm.term()),
        }
    }
}
