//! The questionnaire, and the rules that map its answers to a suggested design.

use quorate_core::{consistency::Guarantee, results::Run};
use quorate_figures::timeline::player::READER_IN_OREGON;
use strum::IntoStaticStr;

use super::measure::Measurements;
use crate::{Outcome, scenario};

/// A question with its possible answers.
pub(super) struct Question {
    /// The question's parameter name in the URL.
    pub key: &'static str,
    pub title: &'static str,
    pub hint: &'static str,
    pub answers: &'static [Answer],
}

pub(super) struct Answer {
    /// The answer's parameter value in the URL.
    pub id: &'static str,
    pub label: &'static str,
    /// The wording to use when this answer is listed as an alternative that leads to a different design.
    pub change: &'static str,
}

const fn answer(id: &'static str, label: &'static str, change: &'static str) -> Answer {
    Answer { id, label, change }
}

/// The first four questions select the design. The last one only affects the advice shown with it.
pub(super) const QUESTIONS: [Question; 5] = [
    Question {
        key: "need",
        title: "What is your bottleneck?",
        hint: "",
        answers: &[
            answer("nothing", "Nothing yet", "One server is fast enough"),
            answer("reads", "Reads", "Only reads are slow"),
            answer("writes", "Writes", "Writes are slow"),
            answer("disk", "Disk space", "The disk is full"),
        ],
    },
    Question {
        key: "read",
        title: "May a read return an old value?",
        hint: "“Never” means: once a write got its “ok”, every read sees it.",
        answers: &[
            answer("never", "Never", "No read may be old"),
            answer("moment", "For a moment", "Old values are fine for a moment"),
            answer("fast", "Yes, if it’s fast", "Old values are fine"),
        ],
    },
    Question {
        key: "regions",
        title: "Where are your users writing from?",
        hint: "",
        answers: &[
            answer("1", "One region", "One region is enough"),
            answer("many", "Several regions", "Users write from several regions"),
        ],
    },
    Question {
        key: "ranges",
        title: "Do you read ranges, like “all orders from May”?",
        hint: "",
        answers: &[
            answer("often", "Often", "You often read ranges"),
            answer("rarely", "Rarely", "You rarely read ranges"),
        ],
    },
    Question {
        key: "team",
        title: "Who runs the database?",
        hint: "",
        answers: &[
            answer("few", "A few of us, part-time", ""),
            answer("own", "A dedicated team", ""),
            answer("cloud", "A cloud provider", ""),
        ],
    },
];

/// The answers that are selected when the page opens, in question order.
pub(super) const START: [&str; 5] = ["writes", "never", "1", "often", "cloud"];

/// A design with its costs.
pub(super) struct Design {
    /// For each of the first four questions, the answers that this design suits. An empty list means that the answer does not
    /// matter.
    pub suits: [&'static [&'static str]; 4],
    pub growth: Growth,
    pub title: &'static str,
    /// The title in a few words, for lists.
    pub short: &'static str,
    pub about: &'static str,
    /// The address of a run that demonstrates the design.
    pub run: &'static str,
    /// The call to action for the run, such as "Compare the three ways".
    pub act: &'static str,
    pub costs: fn() -> Outcome<Vec<Cost>>,
    pub systems: &'static str,
    /// A note on managed services that offer this design.
    pub services: &'static str,
    /// Advice for a team that operates this design.
    pub care: &'static str,
}

/// The benefit of adding nodes to a design. `www/choose-size.js` has a formula for each.
#[derive(Clone, Copy, IntoStaticStr)]
#[strum(serialize_all = "lowercase")]
pub(super) enum Growth {
    /// They share reads and writes.
    Partitions,
    /// They share only the reads.
    Replicas,
    /// They only wait to take over.
    Standby,
}

/// One cost of a design: a number from a run, and the text that explains it.
pub(super) struct Cost {
    pub number: String,
    pub text: String,
}

fn cost(number: impl Into<String>, text: impl Into<String>) -> Cost {
    Cost { number: number.into(), text: text.into() }
}

/// Three partitions, with a copy of each in every rack.
const PARTITIONS: &str = "v=1&s=three-by-three&racks=3";

const SEVERAL: &[&str] = &["many"];
const NEVER_OLD: &[&str] = &["never"];
const WRITES_OR_DISK: &[&str] = &["writes", "disk"];

/// The designs in priority order. The page suggests the first one that suits all answers.
pub(super) const DESIGNS: [Design; 9] = [
    Design {
        suits: [&[], NEVER_OLD, SEVERAL, &[]],
        growth: Growth::Partitions,
        title: "Copies in every region, and a majority confirms each write",
        short: "A majority of all copies confirms each write",
        about: "Reads must also ask a majority, or a leader that is sure it still leads. For a strict “never”, take Google Spanner or CockroachDB. Both need clocks that agree within a known bound. The numbers below are for Cassandra at QUORUM, where reads ask a majority too.",
        run: READER_IN_OREGON,
        act: "Compare the three ways",
        costs: || {
            let regions = Measurements::new("v=1&s=far-apart")?;
            Ok(vec![
                cost(regions.rule(1)?.write()?, "for a typical write by a client in Virginia"),
                cost(regions.rule(1)?.read()?, "for a typical read from a majority, as in Cassandra"),
            ])
        },
        systems: "Google Spanner and CockroachDB. Cassandra and ScyllaDB at QUORUM come close, but an older write can win if clocks differ. All four also partition your data.",
        services: "All four exist as a managed service.",
        care: "Watch the distance between your regions: it decides how long a write takes. A region that is cut off can neither read nor write.",
    },
    Design {
        suits: [&[], &[], SEVERAL, &[]],
        growth: Growth::Partitions,
        title: "A copy in every region, confirmed by the nearest one",
        short: "The nearest region confirms a write",
        about: "Writes stay fast wherever your users are. The other regions hear of them a moment later. If two regions change the same row at once, one change can be lost, so keep each user in one region. If your data outgrows one server, partition it as well.",
        run: "v=1&s=two-leaders",
        act: "See a conflict, and ways around it",
        costs: || {
            let away = Measurements::new("v=1&s=home-region")?.rule(0)?.slowest_write()?;
            Ok(vec![
                cost(Measurements::new("v=1&s=two-leaders")?.rule(0)?.write()?, "per write"),
                cost(
                    away.ok_or("a write failed")?,
                    "for a far user, if each row had one home region instead",
                ),
            ])
        },
        systems: "DynamoDB global tables and Cosmos DB. Cassandra and ScyllaDB at LOCAL_QUORUM do it without leaders.",
        services: "All four exist as a managed service.",
        care: "Decide what happens if two regions change the same row.",
    },
    Design {
        suits: [WRITES_OR_DISK, NEVER_OLD, &[], &["often"]],
        growth: Growth::Partitions,
        title: "Partitions by key range, each with its own leader and two followers",
        short: "Partitions by key range, each with a leader",
        about: "Many leaders share the writes. Each is elected by its partition’s copies, with Raft or Paxos. It acknowledges a write once a majority has it, and answers reads only while it is sure that it still leads, so no read is old.",
        run: PARTITIONS,
        act: "Crash a node",
        costs: || {
            let mut costs = waiting_for_a_majority()?;
            costs.push(cost(survivable(PARTITIONS)?, "may crash. If one more does, writes stop"));
            Ok(costs)
        },
        systems: "CockroachDB, TiDB and Google Spanner.",
        services: "All three exist as a managed service.",
        care: "Watch for new keys that all land in the last partition, such as dates. Add nodes before they are busy, because moving a partition is work too. A transaction over two partitions needs two-phase commit, so keep rows that change together in one.",
    },
    Design {
        suits: [WRITES_OR_DISK, NEVER_OLD, &[], &[]],
        growth: Growth::Partitions,
        title: "Partitions by hash, each with its own leader and two followers",
        short: "Partitions by hash, each with a leader",
        about: "Hashing spreads the keys evenly, so the leaders share the writes. A majority of copies elects each leader, and must have each write before it gets its “ok”. The leader also answers all reads, so they are never old.",
        run: "v=1&s=three-servers",
        act: "Watch them elect a new leader",
        costs: || {
            let mut costs = waiting_for_a_majority()?;
            costs.push(cost("All", "partitions have to answer if you read a range"));
            Ok(costs)
        },
        systems: "YugabyteDB, and DynamoDB with consistent reads.",
        services: "DynamoDB is a service. YugabyteDB exists as one too.",
        care: "Watch for single keys that are much busier than others. A transaction over two partitions needs two-phase commit, so keep rows that change together in one.",
    },
    Design {
        suits: [WRITES_OR_DISK, &[], &[], &["often"]],
        growth: Growth::Partitions,
        title: "Partitions by key range, read from followers",
        short: "Partitions by key range, read from followers",
        about: "Followers answer the reads, so the leaders have time for writes. A follower can lag behind for a moment.",
        run: "v=1&s=consistent-prefix",
        act: "Watch a reader get confused",
        costs: || {
            without(
                "v=1&s=consistent-prefix",
                Guarantee::ConsistentPrefix,
                "a reader can see an answer before its question",
            )
        },
        systems: "MongoDB with ranged sharding, if you read from secondaries.",
        services: "MongoDB Atlas.",
        care: "Keep rows that belong together in one partition, and watch the replication lag.",
    },
    Design {
        suits: [WRITES_OR_DISK, &[], &[], &[]],
        growth: Growth::Partitions,
        title: "A ring without leaders",
        short: "A ring without leaders",
        about: "Every node takes writes, and two of three copies confirm them. A copy that missed a write gets it later.",
        run: "v=1&s=quorum-repair",
        act: "Watch a read repair a copy",
        costs: || {
            let run = "v=1&s=quorum-repair";
            let quorum = scenario(run)?.quorum().map_err(|error| format!("{run}: {error:?}"))?;
            Ok(vec![
                cost(Measurements::new(run)?.rule(0)?.write()?, "per write"),
                cost(format!("{} of {}", quorum.w(), quorum.n()), "nodes confirm it"),
                cost("Conflicts", "need a rule: if two people edit at once, keep both versions or lose one"),
            ])
        },
        systems: "Cassandra and ScyllaDB.",
        services: "Both exist as a managed service.",
        care: "Run repairs regularly, and decide what happens to simultaneous edits. Don’t count on transactions over several keys: of two writes, only one may arrive.",
    },
    Design {
        suits: [&["reads"], NEVER_OLD, &[], &[]],
        growth: Growth::Replicas,
        title: "One leader, and replicas that apply a write before it is acknowledged",
        short: "One leader with synchronous replicas",
        about: "All replicas answer reads. None of them is behind, because a write waits for every one.",
        run: "v=1&s=sync-async",
        act: "Watch a write wait",
        costs: || {
            let insert = Measurements::new("v=1&s=sync-async")?;
            Ok(vec![
                cost(insert.rule(0)?.write()?, "per write"),
                cost(insert.rule(1)?.write()?, "if it did not wait for the replicas"),
            ])
        },
        systems: "PostgreSQL with synchronous_commit = remote_apply.",
        services: "Ask the provider whether the replicas can be synchronous. Many are not.",
        care: "A replica that crashes stops all writes until you take it out of the list.",
    },
    Design {
        suits: [&["reads"], &[], &[], &[]],
        growth: Growth::Replicas,
        title: "One leader with read replicas",
        short: "One leader with read replicas",
        about: "The leader takes the writes, and you add replicas until reads are fast enough. Each can lag behind for a moment.",
        run: "v=1&s=read-your-writes",
        act: "Watch a change vanish",
        costs: || {
            without("v=1&s=read-your-writes", Guarantee::ReadYourWrites, "a user can miss their own change")
        },
        systems: "PostgreSQL, MySQL and MongoDB.",
        services: "Every large cloud offers them with read replicas.",
        care: "Send users to the leader right after they changed something.",
    },
    Design {
        suits: [&[], &[], &[], &[]],
        growth: Growth::Standby,
        title: "One leader with a standby",
        short: "One leader with a standby",
        about: "One server does all the work, and a second one takes over if it crashes. Nothing is easier to run.",
        run: "v=1&s=leader-follower",
        act: "Crash the leader",
        costs: || {
            let crash = Measurements::new("v=1&s=leader-follower")?;
            Ok(vec![cost(crash.rule(0)?.failover()?, "without a leader after a crash")])
        },
        systems: "PostgreSQL and MySQL.",
        services: "Every large cloud offers them with a standby.",
        care: "Practise the failover before you need it.",
    },
];

/// The costs of waiting for one of two followers: write latency (compared with not waiting) and disk space.
fn waiting_for_a_majority() -> Outcome<Vec<Cost>> {
    let crash = Measurements::new("v=1&s=crash-modes")?;
    let copies = scenario(PARTITIONS)?.now().replicas();
    Ok(vec![
        cost(
            crash.rule(1)?.write()?,
            format!("per write, instead of {} without waiting", crash.rule(0)?.write()?),
        ),
        cost(format!("{copies} ×"), "the disk space"),
    ])
}

/// The number of nodes that can crash without making any partition unavailable.
fn survivable(address: &str) -> Outcome<String> {
    let run = Run::new(scenario(address)?);
    let sets = run.racks().and_then(|racks| racks.failure_sets());
    let most =
        sets.map(|sets| sets.smallest.len() - 1).ok_or_else(|| format!("{address}: it has no replicas"))?;
    Ok(if most == 1 { "1 node".into() } else { format!("{most} nodes") })
}

/// The cost of a design that gives up `guarantee`: its write latency, with `text` as the catch. Fails unless the run's first rule
/// really violates that guarantee.
fn without(address: &'static str, guarantee: Guarantee, text: &str) -> Outcome<Vec<Cost>> {
    let run = Measurements::new(address)?;
    let first = run.rule(0)?;
    if !first.violates(guarantee) {
        return Err(format!("{address} does not show that {text}"));
    }
    Ok(vec![cost(first.write()?, format!("per write, but {text}"))])
}

/// The design to suggest for these answers.
pub(super) fn suggested(answers: [&str; 5]) -> Option<&'static Design> {
    DESIGNS.iter().find(|design| design.suits(answers))
}

impl Design {
    pub(super) fn suits(&self, answers: [&str; 5]) -> bool {
        self.suits.iter().zip(answers).all(|(suited, answer)| suited.is_empty() || suited.contains(&answer))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Every combination of answers to the first four questions, with `cloud` for the last.
    fn all_answers() -> impl Iterator<Item = [&'static str; 5]> {
        let [need, read, regions, ranges, _] = QUESTIONS.map(|question| question.answers);
        let four = need.iter().flat_map(move |need| {
            read.iter().flat_map(move |read| {
                regions
                    .iter()
                    .flat_map(move |regions| ranges.iter().map(move |ranges| [need, read, regions, ranges]))
            })
        });
        four.map(|answers| {
            let [need, read, regions, ranges] = answers.map(|answer| answer.id);
            [need, read, regions, ranges, "cloud"]
        })
    }

    #[test]
    fn every_combination_of_answers_has_a_design_and_every_design_is_reached() {
        let reached: Vec<&str> =
            all_answers().map(|answers| suggested(answers).expect("a design").title).collect();
        assert_eq!(reached.len(), 4 * 3 * 2 * 2);
        for design in &DESIGNS {
            assert!(reached.contains(&design.title), "{} is never suggested", design.title);
        }
    }

    #[test]
    fn every_design_has_a_price_from_its_run() {
        for design in &DESIGNS {
            let costs = (design.costs)().expect(design.title);
            assert!(
                costs.iter().any(|cost| cost.number.contains(|c: char| c.is_ascii_digit())),
                "{}",
                design.title
            );
        }
    }

    #[test]
    fn the_designs_are_those_of_the_literature() {
        let title = |answers| suggested(answers).expect("a design").short;
        assert_eq!(title(START), "Partitions by key range, each with a leader");
        assert_eq!(title(["reads", "moment", "1", "often", "few"]), "One leader with read replicas");
        assert_eq!(title(["disk", "fast", "1", "rarely", "own"]), "A ring without leaders");
        assert_eq!(
            title(["nothing", "never", "many", "rarely", "own"]),
            "A majority of all copies confirms each write"
        );
    }
}
