//! Incidents: scripts of requests and failures that users can run against a simulated real system. They are written in
//! `cases/systems`.

use super::{Source, System, SystemConfig};
use crate::{scenario::default_behaviour, util::Named};
use alloc::{format, string::String};

/// A script of requests and failures, run under the chosen system's rules.
#[derive(Debug, PartialEq, Eq)]
pub struct Incident {
    /// The incident's name in the page's address.
    pub id: &'static str,
    /// The title. When it is shown, "leader" and "follower" are replaced with the system's own terms.
    pub title: &'static str,
    /// Any non-default settings that the incident needs: `sc.on_ssn.any-1`.
    pub set: &'static str,
    /// The cluster, clients and script, in address syntax: `nodes=3&until=30s&do=…`.
    pub params: &'static str,
    /// The outcome on the real system, in one or two sentences. Tests check it. Empty for incidents that suit any system.
    pub outcome: &'static str,
    pub source: Source,
}

impl Incident {
    /// The address that opens this incident in the playground.
    #[doc(hidden)]
    pub fn address(&self, system: &'static System) -> String {
        let (example, model) = (system.example().unwrap_or("blank"), default_behaviour(true).id());
        let [system, set] = SystemConfig::new(system).with_settings(self.set).address();
        format!("v=1&s={example}&sys={system}&set={set}&model={model}&{}", self.params)
    }
}
