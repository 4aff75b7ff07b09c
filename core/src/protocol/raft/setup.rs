use super::{Config, Membership, ServerId, Servers};
use crate::trace::ActorAt;

/// Everything about a simulated cluster that is known before it starts.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Setup {
    pub(crate) config: Config,
    /// The servers are consecutive in the list of actors, starting at `first_server`.
    pub(crate) servers: Servers,
    pub(crate) first_server: ActorAt,
    pub(crate) membership: Membership,
    /// The server that asks for votes as soon as the run starts.
    pub(crate) first_candidate: Option<ServerId>,
    /// A server takes a snapshot after this many entries.
    pub(crate) snapshot_entries: u32,
    pub(crate) has_sessions: bool,
    pub(crate) timeout_ns: u64,
    pub(crate) retries: u32,
    pub(crate) retry_wait_ns: u64,
    pub(crate) seed: u64,
}

impl Setup {
    pub(super) const fn actor(&self, id: ServerId) -> ActorAt {
        ActorAt(self.first_server.0 + id as u16)
    }

    pub(super) const fn server(&self, actor: ActorAt) -> ServerId {
        actor.at() - self.first_server.at()
    }
}
