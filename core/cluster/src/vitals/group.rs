//! Members that all hold the same data, or only vote: etcd, Patroni, a Redis master with its replicas, or a list of voters.

use super::{Evidence, Fault, HealthChecks, Unseen, Verdict};
use alloc::{boxed::Box, string::String, vec::Vec};

/// It only matters if no standby is left.
pub const STRICT_MODE: Unseen =
    Unseen { subject: "`synchronous_mode_strict`", command: "patronictl show-config" };
pub const PAUSE: Unseen = Unseen { subject: "whether Patroni is paused", command: "patronictl list" };
const SENTINEL: Unseen = Unseen {
    subject: "Sentinel, which a failover depends on",
    command: "redis-cli -p 26379 sentinel ckquorum NAME",
};
const TOPICS: Unseen = Unseen { subject: "where the replicas are", command: "rpk topic describe TOPIC -a" };

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Group {
    pub system: System,
    pub members: Vec<Member>,
    /// The group's health as pasted, before any further failure.
    pub now: HealthChecks,
    /// The name of the alarm, or the text of the error.
    pub message: String,
    /// The etcd that Patroni keeps its leader lock in, if it was pasted too.
    pub store: Option<Box<Group>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum System {
    Etcd,
    Patroni {
        is_paused: bool,
        is_synchronous: bool,
        is_strict: Option<bool>,
    },
    /// Without Redis Cluster.
    Redis,
    Redpanda,
    KafkaControllers,
    MasterEligibleNodes,
    ReplicaSet,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    pub name: String,
    /// Its id, its address or its server.
    pub aliases: Vec<String>,
    pub role: Role,
    pub state: State,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Leader,
    Follower,
    /// A standby that commits wait for.
    Synchronous,
    /// It never becomes the leader.
    Passive,
    /// It doesn't vote either or, with Patroni, confirm commits.
    Learner,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum State {
    Current,
    /// It lags a little, reports an error, or has a state that we don't know.
    Doubtful,
    /// It is far behind, or on an old timeline.
    Stale,
    Down,
}

impl Member {
    pub fn new(name: &str, role: Role, state: State) -> Self {
        Member { name: name.into(), aliases: Vec::new(), role, state }
    }

    #[must_use]
    pub fn also_named<'a>(mut self, aliases: impl IntoIterator<Item = &'a str>) -> Self {
        self.aliases.extend(aliases.into_iter().filter(|it| !it.is_empty()).map(String::from));
        self
    }
}

impl Group {
    /// The evidence after these members fail, and the failover has ended.
    pub fn vitals(&self, off: &[usize]) -> HealthChecks {
        let is_left = |(at, member): &(usize, &Member)| member.state != State::Down && !off.contains(at);
        let left: Vec<&Member> = self.members.iter().enumerate().filter(is_left).map(|it| it.1).collect();
        let after = match self.system {
            System::Patroni { .. } | System::Redis => self.promotion(&left),
            _ => self.election(&left),
        };
        // Members that the paste lacks may save the day.
        let is_partial = matches!(self.now.voters, Evidence::Broken(_));
        if is_partial {
            self.now
        } else {
            HealthChecks { voters: after.voters.or_broken(self.of_store(off)), ..after }
        }
    }

    /// A server that fails takes its member of the store with it.
    fn of_store(&self, off: &[usize]) -> Option<Fault> {
        let store = self.store.as_ref()?;
        let names = off
            .iter()
            .filter_map(|at| self.members.get(*at))
            .flat_map(|it| it.aliases.iter().chain([&it.name]));
        let lost: Vec<usize> = names.filter_map(|name| store.named(&[name]).ok()).flatten().collect();
        (store.vitals(&lost).verdict() != Verdict::Yes).then_some(Fault::Store)
    }

    pub fn running(&self) -> impl Iterator<Item = usize> {
        (0..self.members.len()).filter(|at| self.members[*at].state != State::Down)
    }

    /// Judges whether the group survives the loss of any one member.
    pub fn verdict(&self) -> Verdict {
        let now = self.vitals(&[]).verdict();
        Verdict::worst([now].into_iter().chain(self.running().map(|at| self.vitals(&[at]).verdict())))
    }

    fn election(&self, left: &[&Member]) -> HealthChecks {
        let votes = |member: &&Member| member.role != Role::Learner;
        let majority = self.members.iter().filter(votes).count() / 2 + 1;
        let voters = || left.iter().copied().filter(votes);
        let is_lost = voters().count() < majority || voters().all(|member| member.role == Role::Passive);
        let lags = voters().filter(|member| member.state == State::Current).count() < majority;
        // Each partition of Redpanda has a majority of its own, usually of three.
        let may_stop = self.system == System::Redpanda && left.len() + 1 < self.members.len();
        let copies = self.now.copies.or_broken(may_stop.then_some(Fault::Lacks(TOPICS)));
        HealthChecks {
            voters: self.now.voters.or_broken(is_lost.then_some(Fault::TooFewVoters)),
            copies: copies.or_broken(lags.then_some(Fault::LaggingVoters)),
            ..self.now
        }
    }

    fn promotion(&self, left: &[&Member]) -> HealthChecks {
        let keeps_leader = left.iter().any(|member| member.role == Role::Leader);
        // In synchronous mode, Patroni promotes no other replica.
        let is_synchronous = matches!(self.system, System::Patroni { is_synchronous: true, .. });
        let heir = if is_synchronous { Role::Synchronous } else { Role::Follower };
        let has_heir = |state| left.iter().any(|member| member.role == heir && member.state == state);
        let fault = match self.system {
            _ if keeps_leader => None,
            System::Patroni { is_paused: true, .. } => Some(Fault::Paused),
            _ if !has_heir(State::Current) && !has_heir(State::Doubtful) => Some(Fault::NoSuccessor),
            System::Redis => Some(Fault::Lacks(SENTINEL)),
            _ => (!has_heir(State::Current)).then_some(Fault::DoubtfulSuccessor),
        };
        let is_standby = |member: &Member| {
            !matches!(member.role, Role::Leader | Role::Learner) && member.state == State::Current
        };
        let lacks_standby = left.iter().filter(|it| is_standby(it)).count() <= usize::from(!keeps_leader);
        // A current replica that isn't synchronous shows that the mode is off.
        let may_wait = is_synchronous || !self.members.iter().any(is_standby);
        let copies = match self.system {
            System::Patroni { is_strict: Some(true), .. } if lacks_standby && may_wait => {
                let may_confirm = left.iter().filter(|member| member.role != Role::Learner).count() > 1;
                Evidence::Broken(if may_confirm { Fault::DoubtfulSuccessor } else { Fault::NoStandby })
            }
            System::Patroni { is_strict: None, .. } if lacks_standby && may_wait => {
                Evidence::NotShown(STRICT_MODE)
            }
            _ => self.now.copies,
        };
        HealthChecks { leader: self.now.leader.or_broken(fault), copies, ..self.now }
    }
}
