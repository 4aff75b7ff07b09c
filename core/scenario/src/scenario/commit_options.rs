//! The settings of the "Transactions" view.

use super::Scenario;
use crate::{
    transactions::{LostMessage, Method, Outage, Setup, interleaving::Isolation},
    util::limit,
};
use strum::{IntoStaticStr, VariantArray};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CommitOptions {
    pub story: CommitStory,
    pub crash_ns: Option<u64>,
    /// The time from the coordinator's crash to its restart.
    pub downtime_ns: Option<u64>,
    pub is_replicated: bool,
    pub ann_closes_ns: Option<u64>,
    pub ben_closes_ns: Option<u64>,
    pub lost: Option<LostMessage>,
    pub isolation: Isolation,
}

impl CommitOptions {
    pub const START: CommitOptions = CommitOptions {
        story: CommitStory::Both,
        crash_ns: None,
        downtime_ns: None,
        is_replicated: false,
        ann_closes_ns: None,
        ben_closes_ns: None,
        lost: None,
        isolation: Isolation::Committed,
    };
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr, VariantArray)]
#[strum(serialize_all = "kebab-case")]
pub enum CommitStory {
    /// Compares two-phase commit with a saga, under the same faults.
    Both,
    TwoPhase,
    Saga,
    Steps,
    Local,
    Leaderless,
    DirtyRead,
    LostUpdate,
    WriteSkew,
}

impl CommitStory {
    /// The commit methods that the story runs. Empty for the stories about isolation.
    pub const fn methods(self) -> &'static [Method] {
        match self {
            CommitStory::Both => &[Method::TwoPhase, Method::Saga],
            CommitStory::TwoPhase => &[Method::TwoPhase],
            CommitStory::Saga => &[Method::Saga],
            CommitStory::Steps => &[Method::Steps],
            CommitStory::Local => &[Method::Local],
            CommitStory::Leaderless => &[Method::Leaderless],
            CommitStory::DirtyRead | CommitStory::LostUpdate | CommitStory::WriteSkew => &[],
        }
    }
}

impl Scenario {
    pub const fn commit(&self) -> &CommitOptions {
        &self.commit
    }

    pub fn payment(&self, method: Method) -> Setup {
        let options = &self.commit;
        let outage =
            |from_ns| Outage { server: 0, from_ns, to_ns: options.downtime_ns.map(|ns| from_ns + ns) };
        Setup {
            method,
            is_replicated: options.is_replicated,
            outages: options.crash_ns.map(outage).into_iter().collect(),
            closes_ns: [options.ann_closes_ns, options.ben_closes_ns],
            lost: options.lost,
            unreliable_ns: 0,
            until_ns: self.experiment().until_ns().min(*limit::PAYMENT_NS.end()),
            seed: self.now().seed(),
            bug: None,
        }
    }
}
