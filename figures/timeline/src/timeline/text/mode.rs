use super::{pipeline, quorum_mode, span};
use crate::{
    text::{decimal, in_words_of, list, lower, several, words},
    timeline::Lane,
};
use quorate_model::{
    consistency::Untested,
    failure_detector::Detector,
    metrics::{MessageCost, Operations},
    protocol::leader_follower::{
        Ack, Elect, Fence, Judge, LogKind, MinFollowers, ReadConcern, Reads, Rejoin, Rules, Stage, Standbys,
        Store, Waits,
    },
    real_systems::{Chosen, SystemSetting},
    scenario::{Replication, Scenario},
    trace::Outcome,
};

/// A title and an explanation for each mode. Modes are named after their acknowledgement rule or, if they all share it, after the
/// first rule that differs.
pub fn titles(scenario: &Scenario) -> Vec<(String, String)> {
    /// A function that derives a mode's title and explanation from its rules.
    type Name = fn(&Rules) -> (String, String);
    const NAMES: [Name; 20] = [
        |rules| pipeline::title(rules).unwrap_or_else(|| mode(rules.ack)),
        |rules| give_up(rules.give_up_ns),
        |rules| fence(rules.fence),
        |rules| reads(rules.reads),
        |rules| elect(rules.elect),
        |rules| detect(rules.detect),
        |rules| log(rules.log),
        |rules| flush(rules.flush_ns),
        |rules| visible(rules.is_visible_early),
        |rules| concern(rules.concern),
        |rules| ship(rules.ship_ns),
        |rules| rejoin(rules.rejoin),
        |rules| min_followers(rules.min_followers),
        |rules| gives_up_each(rules.gives_up_each),
        |rules| eligible(rules.has_eligible_replicas),
        |rules| judge(rules.judge),
        |rules| store(rules.store),
        |rules| pipeline::replace(rules.replace),
        |rules| drops(rules.drop_ns),
        |rules| strict_minimum(rules.has_strict_minimum),
    ];
    let systems = scenario.modes().iter().map(|mode| mode.system.as_ref());
    if let Some(systems) = systems.collect::<Option<Vec<_>>>()
        && systems.windows(2).all(|two| two[0].title() != two[1].title())
    {
        return systems.iter().map(|system| (system.title(), changes(system))).collect();
    }
    if scenario.now().nodes().len() == 1 && scenario.modes().len() == 1 {
        return vec![("One server".into(), "there is no other copy".into())];
    }
    if scenario.experiment().replication() == Replication::Leaderless {
        return quorum_mode::titles(scenario);
    }
    let texts = |name: &Name| scenario.modes().iter().map(|mode| name(&mode.leader)).collect::<Vec<_>>();
    // The default lag follows from `ack`, so it would only repeat that.
    let has_own_lag = scenario.modes().iter().any(|mode| mode.leader.lag_ns > 0);
    let lag: Option<Name> = has_own_lag.then_some(|rules| lag(rules.in_sync_lag_ns()));
    let titles = distinguished(NAMES.iter().chain(&lag).map(texts).collect(), scenario);
    let words = words(scenario);
    titles.iter().map(|(title, what)| (in_words_of(words, title), in_words_of(words, what))).collect()
}

/// Picks names for modes from one list of names per rule. It takes the first list in which they differ, and adds later rules to
/// titles that are still the same. Once the reader has changed a mode, it adds every rule that differs, so that no setting gets the
/// blame for another. If that makes a title too long, the modes get numbers, and the rules go into their explanations.
pub(super) fn distinguished(
    mut rules: Vec<Vec<(String, String)>>,
    scenario: &Scenario,
) -> Vec<(String, String)> {
    /// The number of characters that fit above a diagram on a phone.
    const LONGEST: usize = 36;
    let modes = scenario.modes();
    let is_changed = modes.iter().all(|mode| mode.system.is_none()) && modes != scenario.example().modes();
    let first = rules.iter().position(|names| names.iter().any(|name| *name != names[0])).unwrap_or(0);
    let mut titles = rules.remove(first);
    for names in &rules {
        let before = titles.clone();
        for (at, (title, _)) in titles.iter_mut().enumerate() {
            let mut rivals = before.iter().zip(names).filter(|(other, _)| is_changed || other.0 == *title);
            if rivals.any(|(_, name)| name.0 != names[at].0) {
                *title = format!("{title}, {}", lower(&names[at].0));
            }
        }
    }
    if is_changed && titles.iter().any(|(title, _)| title.len() > LONGEST) {
        for (at, (title, explanation)) in titles.iter_mut().enumerate() {
            *explanation = std::mem::replace(title, format!("Setup {}", at + 1));
        }
    }
    titles
}

/// Lists the settings that the reader changed, such as `synchronous_commit = off`.
fn changes(chosen: &Chosen) -> String {
    let is_changed = |setting: &&SystemSetting| chosen.get(setting.key) != chosen.default(setting);
    let changed = chosen.settings().filter(is_changed);
    let texts = changed.map(|setting| format!("{} = {}", chosen.name(setting), chosen.get(setting.key)));
    match texts.collect::<Vec<_>>() {
        none if none.is_empty() => "with its defaults".into(),
        some => some.join(", "),
    }
}

fn give_up(ns: Option<u64>) -> (String, String) {
    match ns {
        None => ("Wait as long as it takes".into(), "for followers that don’t answer".into()),
        Some(ns) => (format!("Wait at most {}", span(ns)), "then go on without the followers".into()),
    }
}

fn lag(ns: Option<u64>) -> (String, String) {
    match ns {
        None => ("No in-sync replicas".into(), "any follower can lead".into()),
        Some(ns) => (format!("In sync if at most {} behind", span(ns)), "other followers can’t lead".into()),
    }
}

fn strict_minimum(is_strict: bool) -> (String, String) {
    let title = if is_strict { "Hides new writes" } else { "Shows new writes" };
    (title.into(), "if too few are in sync".into())
}

fn eligible(has_eligible: bool) -> (String, String) {
    let (title, what) = if has_eligible {
        ("Eligible leader replicas", "more replicas can lead")
    } else {
        ("In-sync replicas only", "no other replica can lead")
    };
    (title.into(), what.into())
}

fn flush(ns: u64) -> (String, String) {
    let title = if ns == 0 { "Save at once".into() } else { format!("Save every {}", span(ns)) };
    (title, "the leader’s log to its disk".into())
}

fn visible(is_early: bool) -> (String, String) {
    let (title, what) = if is_early {
        ("Show writes early", "even if they can still be lost")
    } else {
        ("Show writes late", "once they are confirmed")
    };
    (title.into(), what.into())
}

fn store(store: Store) -> (String, String) {
    let (title, what) = match store {
        Store::Disk => ("Disk first", "then followers get the write"),
        Store::System => ("Memory first", "and the disk a little later"),
        Store::Memory => ("Only memory", "a restart loses everything"),
    };
    (title.into(), what.into())
}

fn concern(concern: ReadConcern) -> (String, String) {
    let (title, what) = match concern {
        ReadConcern::Local => ("Read everything", "that the replica has"),
        ReadConcern::Majority => ("Read safe data", "that a majority has"),
        ReadConcern::Linearizable => ("Read the last write", "after asking a majority"),
    };
    (title.into(), what.into())
}

fn fence(fence: Fence) -> (String, String) {
    let (title, what) = match fence {
        Fence::None => ("No fencing".into(), "nothing stops an old leader"),
        Fence::Epoch => ("Epochs".into(), "replicas refuse an old leader"),
        Fence::Lease(ns) => (format!("Lease of {}", span(ns)), "once it ends, a leader refuses requests"),
        Fence::Stonith => ("Power-off".into(), "the old leader is switched off first"),
    };
    (title, what.into())
}

fn reads(reads: Reads) -> (String, String) {
    match reads {
        Reads::Leader => ("Read from the leader".into(), "only leaders answer".into()),
        Reads::Any => ("Read from any replica".into(), "the answer may be old".into()),
        Reads::Sticky => ("Stay with one follower".into(), "one per client and partition".into()),
        Reads::Followers => ("Read from any follower".into(), "the answer may be old".into()),
        Reads::FollowersFirst => ("Read from followers".into(), "or the leader, if none answers".into()),
        Reads::LeaderFirst => ("Read from the leader".into(), "or a follower, if it doesn’t answer".into()),
        Reads::Nearest => ("Read from the nearest replica".into(), "the answer may be old".into()),
        Reads::Bounded(ns) => (format!("At most {} behind", span(ns)), "or the leader answers".into()),
        Reads::Position => {
            ("Read where your last write is".into(), "a replica without it would refuse".into())
        }
        Reads::AfterWrite(ns) => {
            ("Read from the leader after a write".into(), format!("for {}, then from any replica", span(ns)))
        }
    }
}

fn elect(elect: Elect) -> (String, String) {
    let (title, what) = match elect {
        Elect::Freshest => ("Promote the newest data", "of the followers that answer"),
        Elect::Safe => ("Promote only a safe follower", "or have no leader"),
        Elect::Majority => ("Promote with a majority", "or have no leader"),
        Elect::First => ("Promote the first to answer", "however old its data is"),
    };
    (title.into(), what.into())
}

fn drops(interval_ns: Option<u64>) -> (String, String) {
    match interval_ns {
        None => ("Keep absent followers".into(), "unless the leader stops waiting".into()),
        Some(ns) => ("Drop absent followers".into(), format!("checked every {}", span(ns))),
    }
}

fn gives_up_each(each: bool) -> (String, String) {
    let (title, what) = if each {
        ("Each write waits", "but not for too long")
    } else {
        ("Stop waiting", "once it takes too long")
    };
    (title.into(), what.into())
}

fn min_followers(min: Option<MinFollowers>) -> (String, String) {
    match min {
        None => ("Accept all writes".into(), "even without followers".into()),
        Some(MinFollowers { count, lag_ns }) => {
            let followers = several(count, "follower", "followers");
            (format!("Refuse writes without {followers}"), format!("heard within {}", span(lag_ns)))
        }
    }
}

fn rejoin(rejoin: Rejoin) -> (String, String) {
    let (title, what) = match rejoin {
        Rejoin::Heal => ("Drop extra writes", "of an old leader that comes back"),
        Rejoin::Out => ("Keep the old leader out", "if it has extra writes"),
        Rejoin::Keep => ("Keep extra writes", "on an old leader that comes back"),
    };
    (title.into(), what.into())
}

fn detect(detector: Detector) -> (String, String) {
    let phi = |hundredths: u32| {
        let (whole, rest) = (hundredths / 100, hundredths % 100 / 10);
        if rest == 0 { format!("Phi {whole}") } else { format!("Phi {whole}.{rest}") }
    };
    match detector {
        Detector::Timeout(ns) => (format!("Timeout of {}", span(ns)), "the same for every delay".into()),
        Detector::PhiExponential(at) => (phi(at), "adapts to the usual delay, like Cassandra".into()),
        Detector::PhiNormal(at) => (phi(at), "adapts to the usual delay".into()),
        Detector::PhiLogistic(at) => (phi(at), "adapts to the usual delay, like Akka".into()),
        Detector::None => ("No failure detection".into(), "a crashed leader is not replaced".into()),
    }
}

fn judge(judge: Judge) -> (String, String) {
    let (title, what) = match judge {
        Judge::Followers => ("The followers decide", "whether the leader has failed"),
        Judge::Monitor => ("The monitor decides", "whether the leader has failed"),
        Judge::Both => ("All have to agree", "that the leader has failed"),
    };
    (title.into(), what.into())
}

fn log(log: LogKind) -> (String, String) {
    let (title, what) = match log {
        LogKind::Statement => ("Send statements", "each replica runs them itself"),
        LogKind::StatementAndTime => ("Send statements and the time", "each replica runs them itself"),
        LogKind::Wal => ("Send the write-ahead log", "the bytes that changed"),
        LogKind::Row => ("Send rows", "the result of each write"),
    };
    (title.into(), what.into())
}

fn ship(ns: u64) -> (String, String) {
    let title = if ns == 0 { "Replicate at once".into() } else { format!("Replicate every {}", span(ns)) };
    (title, "from the leader to its followers".into())
}

/// Lists the standbys by name: "n2, n3 and n4".
fn names(standbys: Standbys) -> String {
    list(&standbys.iter().map(|id| id.to_string()).collect::<Vec<_>>())
}

/// A mode's title, and a subtitle that says what a write waits for.
pub fn mode(ack: Ack) -> (String, String) {
    let (title, whom) = match ack.waits {
        Waits::Nothing => {
            return ("Asynchronous, from memory".into(), "waits for no disk and no follower".into());
        }
        Waits::Leader => return ("Asynchronous".into(), "waits for no follower".into()),
        Waits::Any(1) => ("Semi-synchronous".into(), "one follower".into()),
        Waits::Any(count) => (format!("Semi-synchronous with {count}"), format!("{count} followers")),
        Waits::Named(id) => (format!("Synchronous with {id}"), id.to_string()),
        Waits::AnyOf(count, listed) => {
            (format!("Any {count} of {listed}"), format!("the fastest {count} of {}", names(listed)))
        }
        Waits::FirstOf(count, listed) => (
            format!("First {count} of {listed}"),
            format!("the first {count} connected of {}", names(listed)),
        ),
        Waits::Majority => ("Majority".into(), "a majority".into()),
        Waits::All => ("Synchronous".into(), "every follower".into()),
        Waits::InSync => ("In-sync replicas".into(), "every follower that keeps up".into()),
    };
    let stage = match ack.stage {
        Stage::Written => " to have it in memory",
        Stage::Durable => "",
        Stage::Applied => " to apply it",
    };
    (title, format!("waits for {whom}{stage}"))
}

/// A statistic shown in a lane's header, such as "9 ms per write".
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fact {
    /// The value, such as "9 ms", "2 of 3" or "1 lost".
    pub number: String,
    /// The caption after the number, such as "per write". Empty if the number needs none.
    pub what: &'static str,
    /// Highlights lost writes and stale reads.
    pub is_bad: bool,
}

/// The statistics in a lane's header: time per write, acknowledged writes, and either stale reads or lost writes.
pub fn facts(lane: &Lane<'_>, until_ns: u64) -> Vec<Fact> {
    let facts = lane.spans.facts(lane.trace, until_ns);
    let fact = |number, what, is_bad| Fact { number, what, is_bad };
    let mut texts = Vec::new();
    texts.extend(facts.mean_ns.map(|mean_ns| fact(span(mean_ns), "per write", false)));
    let acknowledged = if facts.is_cut_short { "acknowledged so far" } else { "acknowledged" };
    texts.push(fact(format!("{} of {}", facts.acknowledged, facts.writes), acknowledged, false));
    let is_flawless = facts.lost == 0 && facts.reads.is_none_or(|reads| reads.stale == 0);
    let is_doubtful = is_flawless && Untested::gap_in_model(lane.trace).is_some();
    match facts.reads {
        _ if is_doubtful => texts.push(fact("lost writes".into(), "not tested", false)),
        Some(_) if Untested::of_reads(lane.trace).is_some() => {
            texts.push(fact("stale reads".into(), "not tested", false));
            texts.extend((facts.lost > 0).then(|| fact(format!("{} lost", facts.lost), "", true)));
        }
        Some(reads) => {
            let stale = several(reads.stale, "stale read", "stale reads");
            texts.push(fact(stale, "", reads.stale > 0));
            texts.extend((facts.lost > 0).then(|| fact(format!("{} lost", facts.lost), "", true)));
        }
        None => texts.push(fact(format!("{} lost", facts.lost), "", facts.lost > 0)),
    }
    texts
}

/// A lane's statistics as of `until_ns`, plus the mean number of messages per write and per read over the whole run.
pub fn lane_facts(lane: &Lane<'_>, until_ns: u64) -> Vec<Fact> {
    let has_refusal = |is_write: bool| {
        lane.trace.operations.iter().any(|op| op.outcome == Outcome::Fail && op.kind.is_write() == is_write)
    };
    let per_write =
        if has_refusal(true) { "messages per write, unless refused" } else { "messages per write" };
    let per_read = if has_refusal(false) { "messages per read, unless refused" } else { "messages per read" };
    let costs = [(Operations::Writes, per_write), (Operations::Reads, per_read)];
    let costs = costs.into_iter().filter_map(|(operations, what)| {
        let mean = MessageCost::of(lane.trace, operations).mean()?;
        Some(Fact { number: decimal(libm::round(mean * 10.0) as u64, 1), what, is_bad: false })
    });
    facts(lane, until_ns).into_iter().chain(costs).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorate_model::util::NodeId;

    #[test]
    fn every_mode_states_what_it_waits_for() {
        let texts = |waits, stage| {
            let (title, waits) = mode(Ack { waits, stage });
            format!("{title} {waits}")
        };
        assert_eq!(texts(Waits::Leader, Stage::Durable), "Asynchronous waits for no follower");
        assert_eq!(texts(Waits::Any(1), Stage::Durable), "Semi-synchronous waits for one follower");
        assert_eq!(texts(Waits::All, Stage::Durable), "Synchronous waits for every follower");
        assert_eq!(
            texts(Waits::Any(2), Stage::Written),
            "Semi-synchronous with 2 waits for 2 followers to have it in memory"
        );
        assert_eq!(
            texts(Waits::Named(NodeId(2)), Stage::Applied),
            "Synchronous with n2 waits for n2 to apply it"
        );
        assert_eq!(texts(Waits::Majority, Stage::Durable), "Majority waits for a majority");
        assert_eq!(
            texts(Waits::Nothing, Stage::Written),
            "Asynchronous, from memory waits for no disk and no follower"
        );
    }
}
