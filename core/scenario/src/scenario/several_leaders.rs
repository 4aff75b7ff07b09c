//! The parts of a scenario that matter only for multi-leader replication.

use super::{Load, Scenario};
use crate::{
    trace::Actor,
    util::{ClientId, limit},
};
use alloc::{format, string::String};

impl Scenario {
    /// The index of an actor's data centre. A client is in the same data centre as the first node that its requests name. If they
    /// name no node, the first client is in the first data centre, the second client in the second, and so on.
    pub fn dc_index(&self, actor: Actor) -> usize {
        let dcs = self.now.dcs();
        let of_node = |id| self.now.site(id).and_then(|site| dcs.iter().position(|dc| *dc == site.dc));
        match actor {
            Actor::Node(id) => of_node(id).unwrap_or(0),
            Actor::Client(id) => {
                let requests = self.experiment.script.iter().filter_map(|line| line.verb.request_options());
                let mut own = requests.filter(|request| request.client.unwrap_or(ClientId(1)) == id);
                own.find_map(|request| of_node(request.coordinator?))
                    .unwrap_or((id.0 as usize - 1) % dcs.len())
            }
            Actor::Monitor => 0,
        }
    }

    /// Checks the limits for a run with several leaders. The error is a sentence for the user.
    pub fn check_several_leaders(&self) -> Result<(), String> {
        if self.experiment.load() != Load::None {
            return Err("several leaders have no background load yet: set it to none".into());
        }
        let limits = [
            ("data centres", self.now.dcs().len(), limit::MULTI_DCS),
            ("nodes", self.now.nodes().len(), limit::MULTI_NODES),
            ("events", self.experiment.script.len(), limit::MULTI_LINES),
        ];
        match limits.into_iter().find(|(_, count, most)| count > most) {
            Some((what, count, most)) => {
                Err(format!("{count} {what} are too many with several leaders: use at most {most}"))
            }
            None => Ok(()),
        }
    }
}
