// What the releases of quorate-core offer. record.mjs adds to this file. Never edit it: core.rs says what to do about an error.

use quorate_core::*;

fn of_anti_entropy() {
    { use quorate_core::anti_entropy::ComparedLevel; }
    { use quorate_core::anti_entropy::Comparison; }
    { use quorate_core::anti_entropy::Cost; }
    { use quorate_core::anti_entropy::Descent; }
    { use quorate_core::anti_entropy::Exchange; }
    { use quorate_core::anti_entropy::ExchangedKey; }
    { use quorate_core::anti_entropy::HASH_BYTES; }
    { use quorate_core::anti_entropy::PartitionVersions; }
    { use quorate_core::anti_entropy::Row; }
    { use quorate_core::anti_entropy::Shape; }
    { use quorate_core::anti_entropy::ShapeError; }
    { use quorate_core::anti_entropy::ShapeMismatch; }
    { use quorate_core::anti_entropy::TransferSize; }
    { use quorate_core::anti_entropy::Tree; }
    { use quorate_core::anti_entropy::digest_of; }
    { use quorate_core::anti_entropy::expected_comparisons; }
    { use quorate_core::anti_entropy::version_bytes; }
}

fn of_anti_entropy__ComparedLevel() {
    let _ = |it: &anti_entropy::ComparedLevel| { let anti_entropy::ComparedLevel { compared: _, differing: _ } = it; };
    let _: fn(Vec<u32>, Vec<u32>) -> anti_entropy::ComparedLevel = |compared, differing| anti_entropy::ComparedLevel { compared, differing };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for anti_entropy::ComparedLevel {} }
}

fn of_anti_entropy__Comparison() {
    let _ = |it: &anti_entropy::Comparison| { let anti_entropy::Comparison { nodes: _, descent: _, exchange: _, rows: _ } = it; };
    let _: fn([trace::ActorAt; 2], anti_entropy::Descent, anti_entropy::Exchange, [Vec<anti_entropy::Row>; 2]) -> anti_entropy::Comparison = |nodes, descent, exchange, rows| anti_entropy::Comparison { nodes, descent, exchange, rows };
    let _: fn(&trace::Trace, &trace::Moment, &anti_entropy::PartitionVersions, [trace::ActorAt; 2]) -> Option<anti_entropy::Comparison> = anti_entropy::Comparison::new;
    let _: fn(&anti_entropy::Comparison) -> anti_entropy::Cost = anti_entropy::Comparison::cost;
    let _: fn(&anti_entropy::Comparison) -> anti_entropy::Cost = anti_entropy::Comparison::whole_trees;
    let _: fn(&anti_entropy::Comparison) -> anti_entropy::Cost = anti_entropy::Comparison::everything;
    let _: fn(&trace::Trace, &trace::Moment, trace::ActorAt, trace::TextAt) -> Vec<trace::VersionAt> = anti_entropy::Comparison::versions;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for anti_entropy::Comparison {} }
}

fn of_anti_entropy__Cost() {
    let _ = |it: &anti_entropy::Cost| { let anti_entropy::Cost { comparisons: _, rounds: _, hash_bytes: _, rows: _, row_bytes: _ } = it; };
    let _: fn(u64, u32, u64, u64, u64) -> anti_entropy::Cost = |comparisons, rounds, hash_bytes, rows, row_bytes| anti_entropy::Cost { comparisons, rounds, hash_bytes, rows, row_bytes };
    let _: fn(&anti_entropy::Descent, &anti_entropy::Exchange, u32) -> anti_entropy::Cost = anti_entropy::Cost::of_descent;
    let _: fn(&anti_entropy::Descent, &anti_entropy::Exchange, u32) -> anti_entropy::Cost = anti_entropy::Cost::of_whole_trees;
    let _: fn([&[anti_entropy::Row]; 2]) -> anti_entropy::Cost = anti_entropy::Cost::of_everything;
    let _: fn(&anti_entropy::Cost) -> u64 = anti_entropy::Cost::bytes;
    { const fn f(a0: &anti_entropy::Cost) -> u64 { anti_entropy::Cost::bytes(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for anti_entropy::Cost {} }
}

fn of_anti_entropy__Descent() {
    let _: fn(&anti_entropy::Tree, &anti_entropy::Tree) -> Result<anti_entropy::Descent, anti_entropy::ShapeMismatch> = anti_entropy::Descent::new;
    let _: for<'this> fn(&'this anti_entropy::Descent) -> &'this anti_entropy::Shape = anti_entropy::Descent::shape;
    { const fn f<'this>(a0: &'this anti_entropy::Descent) -> &'this anti_entropy::Shape { anti_entropy::Descent::shape(a0) } }
    let _: for<'this> fn(&'this anti_entropy::Descent) -> &'this [anti_entropy::ComparedLevel] = anti_entropy::Descent::levels;
    let _: fn(&anti_entropy::Descent) -> u64 = anti_entropy::Descent::comparisons;
    let _: fn(&anti_entropy::Descent) -> u32 = anti_entropy::Descent::rounds;
    { const fn f(a0: &anti_entropy::Descent) -> u32 { anti_entropy::Descent::rounds(a0) } }
    let _: for<'this> fn(&'this anti_entropy::Descent) -> &'this [u32] = anti_entropy::Descent::leaves;
    let _: fn(&anti_entropy::Descent) -> bool = anti_entropy::Descent::is_different;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for anti_entropy::Descent {} }
}

fn of_anti_entropy__Exchange() {
    let _: fn(&anti_entropy::Descent, [&[anti_entropy::Row]; 2]) -> anti_entropy::Exchange = anti_entropy::Exchange::new;
    let _: for<'this> fn(&'this anti_entropy::Exchange) -> &'this [anti_entropy::ExchangedKey] = anti_entropy::Exchange::keys;
    let _: for<'this> fn(&'this anti_entropy::Exchange, u32) -> &'this [anti_entropy::ExchangedKey] = anti_entropy::Exchange::of_leaf;
    let _: fn(&anti_entropy::Exchange) -> [anti_entropy::TransferSize; 2] = anti_entropy::Exchange::sent;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for anti_entropy::Exchange {} }
}

fn of_anti_entropy__ExchangedKey() {
    let _ = |it: &anti_entropy::ExchangedKey| { let anti_entropy::ExchangedKey { leaf: _, key: _, bytes: _, differs: _ } = it; };
    let _: fn(u32, u32, [Option<u32>; 2], bool) -> anti_entropy::ExchangedKey = |leaf, key, bytes, differs| anti_entropy::ExchangedKey { leaf, key, bytes, differs };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for anti_entropy::ExchangedKey {} }
}

fn of_anti_entropy__HASH_BYTES() {
    let _: u32 = anti_entropy::HASH_BYTES;
}

fn of_anti_entropy__PartitionVersions() {
    let _: fn(&trace::Trace, util::PartitionId, hash::HashFn, anti_entropy::Shape) -> anti_entropy::PartitionVersions = anti_entropy::PartitionVersions::new;
    let _: for<'this> fn(&'this anti_entropy::PartitionVersions) -> &'this anti_entropy::Shape = anti_entropy::PartitionVersions::shape;
    { const fn f<'this>(a0: &'this anti_entropy::PartitionVersions) -> &'this anti_entropy::Shape { anti_entropy::PartitionVersions::shape(a0) } }
    let _: fn(&anti_entropy::PartitionVersions, &trace::Trace, &trace::ActorState) -> Vec<anti_entropy::Row> = anti_entropy::PartitionVersions::rows;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for anti_entropy::PartitionVersions {} }
}

fn of_anti_entropy__Row() {
    let _ = |it: &anti_entropy::Row| { let anti_entropy::Row { key: _, point: _, digest: _, bytes: _ } = it; };
    let _: fn(u32, util::Point, u64, u32) -> anti_entropy::Row = |key, point, digest, bytes| anti_entropy::Row { key, point, digest, bytes };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for anti_entropy::Row {} }
}

fn of_anti_entropy__Shape() {
    let _: fn((util::Point, util::Point), u32, u32) -> Result<anti_entropy::Shape, anti_entropy::ShapeError> = anti_entropy::Shape::new;
    let _: fn((util::Point, util::Point), u32, u32) -> anti_entropy::Shape = anti_entropy::Shape::fitting;
    let _: fn(&anti_entropy::Shape) -> (util::Point, util::Point) = anti_entropy::Shape::range;
    { const fn f(a0: &anti_entropy::Shape) -> (util::Point, util::Point) { anti_entropy::Shape::range(a0) } }
    let _: fn(&anti_entropy::Shape) -> u32 = anti_entropy::Shape::depth;
    { const fn f(a0: &anti_entropy::Shape) -> u32 { anti_entropy::Shape::depth(a0) } }
    let _: fn(&anti_entropy::Shape) -> u32 = anti_entropy::Shape::leaves;
    { const fn f(a0: &anti_entropy::Shape) -> u32 { anti_entropy::Shape::leaves(a0) } }
    let _: fn(&anti_entropy::Shape, u32) -> u32 = anti_entropy::Shape::leaves_below;
    { const fn f(a0: &anti_entropy::Shape, a1: u32) -> u32 { anti_entropy::Shape::leaves_below(a0, a1) } }
    let _: fn(&anti_entropy::Shape, util::Point) -> Option<u32> = anti_entropy::Shape::leaf;
    let _: fn(&anti_entropy::Shape, u32, u32) -> Option<(util::Point, util::Point)> = anti_entropy::Shape::range_of;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for anti_entropy::Shape {} }
}

fn of_anti_entropy__ShapeError() {
    let _ = |it: &anti_entropy::ShapeError| match *it { anti_entropy::ShapeError::TooDeep(_) => {} anti_entropy::ShapeError::TooNarrow { depth: _, most: _ } => {} };
    let _: fn(u32) -> anti_entropy::ShapeError = anti_entropy::ShapeError::TooDeep;
    let _: fn(u32, u32) -> anti_entropy::ShapeError = |depth, most| anti_entropy::ShapeError::TooNarrow { depth, most };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display {} impl Is for anti_entropy::ShapeError {} }
}

fn of_anti_entropy__ShapeMismatch() {
    let _ = |it: &anti_entropy::ShapeMismatch| { let anti_entropy::ShapeMismatch = it; };
    let _: anti_entropy::ShapeMismatch = anti_entropy::ShapeMismatch;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display {} impl Is for anti_entropy::ShapeMismatch {} }
}

fn of_anti_entropy__TransferSize() {
    let _ = |it: &anti_entropy::TransferSize| { let anti_entropy::TransferSize { keys: _, needed_keys: _, bytes: _, needed_bytes: _ } = it; };
    let _: fn(u32, u32, u64, u64) -> anti_entropy::TransferSize = |keys, needed_keys, bytes, needed_bytes| anti_entropy::TransferSize { keys, needed_keys, bytes, needed_bytes };
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for anti_entropy::TransferSize {} }
}

fn of_anti_entropy__Tree() {
    { fn f(a0: anti_entropy::Shape, a1: impl IntoIterator<Item = (util::Point, u64)>) -> anti_entropy::Tree { anti_entropy::Tree::new(a0, a1) } }
    let _: for<'this> fn(&'this anti_entropy::Tree) -> &'this anti_entropy::Shape = anti_entropy::Tree::shape;
    { const fn f<'this>(a0: &'this anti_entropy::Tree) -> &'this anti_entropy::Shape { anti_entropy::Tree::shape(a0) } }
    let _: fn(&anti_entropy::Tree) -> u32 = anti_entropy::Tree::keys;
    { const fn f(a0: &anti_entropy::Tree) -> u32 { anti_entropy::Tree::keys(a0) } }
    let _: fn(&anti_entropy::Tree) -> u64 = anti_entropy::Tree::root;
    let _: fn(&anti_entropy::Tree, u32, u32) -> u64 = anti_entropy::Tree::hash;
    let _: fn(&anti_entropy::Tree, u32, &[u32]) -> Vec<(u32, u64)> = anti_entropy::Tree::hashes;
    let _: fn(&anti_entropy::Tree, u32, &[(u32, u64)]) -> Vec<u32> = anti_entropy::Tree::differing;
    let _: fn(&anti_entropy::Tree, u32, &[u32]) -> Vec<u32> = anti_entropy::Tree::children;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for anti_entropy::Tree {} }
}

fn of_anti_entropy__digest_of() {
    let _: fn(trace::TextAt, &mut [trace::VersionAt]) -> u64 = anti_entropy::digest_of;
}

fn of_anti_entropy__expected_comparisons() {
    let _: fn(u32, u32) -> f64 = anti_entropy::expected_comparisons;
}

fn of_anti_entropy__version_bytes() {
    let _: fn(&trace::Texts, &trace::Version) -> u32 = anti_entropy::version_bytes;
}

fn of_causes() {
    { use quorate_core::causes::Claim; }
    { use quorate_core::causes::ClaimKind; }
    { use quorate_core::causes::Fact; }
    { use quorate_core::causes::FactKind; }
    { use quorate_core::causes::Fate; }
    { use quorate_core::causes::Findings; }
    { use quorate_core::causes::HOT_SPOTS; }
    { use quorate_core::causes::LEADERS; }
    { use quorate_core::causes::MOVING; }
    { use quorate_core::causes::MissingMessage; }
    { use quorate_core::causes::Observation; }
    { use quorate_core::causes::Observer; }
    { use quorate_core::causes::PAYMENTS; }
    { use quorate_core::causes::Proposal; }
    { use quorate_core::causes::RACKS; }
    { use quorate_core::causes::RAFT; }
    { use quorate_core::causes::Request; }
    { use quorate_core::causes::Review; }
    { use quorate_core::causes::SEEDS; }
    { use quorate_core::causes::Step; }
    { use quorate_core::causes::StepKind; }
    { use quorate_core::causes::Subject; }
    { use quorate_core::causes::Suspect; }
    { use quorate_core::causes::SuspectKind; }
    { use quorate_core::causes::TIMELINE; }
    { use quorate_core::causes::WhatIf; }
    { use quorate_core::causes::investigate; }
    { use quorate_core::causes::review; }
}

fn of_causes__Claim() {
    let _: fn(&causes::Claim) -> *const causes::ClaimKind = |it| &raw const it.kind;
    let _: fn(&causes::Claim) -> *const usize = |it| &raw const it.lane;
    let _: fn(&causes::Claim) -> *const causes::Fact = |it| &raw const it.fact;
    let _: fn(&causes::Claim) -> *const Vec<causes::Suspect> = |it| &raw const it.suspects;
    let _: fn(&causes::Claim) -> *const std::rc::Rc<scenario::Scenario> = |it| &raw const it.scenario;
    let _: fn(&causes::Claim) -> *const causes::Fate = |it| &raw const it.fate;
    let _: fn(&causes::Claim) -> *const Option<causes::Fact> = |it| &raw const it.instead;
    let _: fn(&causes::Claim) -> *const bool = |it| &raw const it.is_luck;
    let _: fn(&causes::Claim) -> *const Option<causes::MissingMessage> = |it| &raw const it.missing;
    { trait Is: Clone + Eq + PartialEq + std::fmt::Debug {} impl Is for causes::Claim {} }
}

fn of_causes__ClaimKind() {
    let _ = |it: &causes::ClaimKind| match *it { causes::ClaimKind::Cause => {} causes::ClaimKind::Prevention => {} causes::ClaimKind::Rule => {} causes::ClaimKind::Chance(_) => {} };
    let _: causes::ClaimKind = causes::ClaimKind::Cause;
    let _: causes::ClaimKind = causes::ClaimKind::Prevention;
    let _: causes::ClaimKind = causes::ClaimKind::Rule;
    let _: fn(u32) -> causes::ClaimKind = causes::ClaimKind::Chance;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for causes::ClaimKind {} }
}

fn of_causes__Fact() {
    let _ = |it: &causes::Fact| { let causes::Fact { kind: _, subject: _, at_ns: _, amount: _, witness: _ } = it; };
    let _: fn(causes::FactKind, causes::Subject, u64, u64, Vec<causes::Step>) -> causes::Fact = |kind, subject, at_ns, amount, witness| causes::Fact { kind, subject, at_ns, amount, witness };
    let _: fn(&causes::Fact, &causes::Fact) -> bool = causes::Fact::is_twin;
    let _: for<'this> fn(&'this causes::Fact) -> Option<&'this causes::Request> = causes::Fact::request;
    { const fn f<'this>(a0: &'this causes::Fact) -> Option<&'this causes::Request> { causes::Fact::request(a0) } }
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for causes::Fact {} }
}

fn of_causes__FactKind() {
    let _ = |it: &causes::FactKind| match *it { causes::FactKind::ClaimedTwice => {} causes::FactKind::Halted => {} causes::FactKind::Lost => {} causes::FactKind::Undeleted => {} causes::FactKind::HalfPaid => {} causes::FactKind::Broken(_) => {} causes::FactKind::Stranded => {} causes::FactKind::WrongReads => {} causes::FactKind::Blocked => {} causes::FactKind::NotMoved => {} causes::FactKind::Stopped => {} causes::FactKind::NoLeader => {} causes::FactKind::Overloaded => {} causes::FactKind::Unanswered => {} causes::FactKind::Unsettled => {} causes::FactKind::Behind => {} causes::FactKind::NotPaid => {} causes::FactKind::Failover => {} causes::FactKind::Held => {} };
    let _: causes::FactKind = causes::FactKind::ClaimedTwice;
    let _: causes::FactKind = causes::FactKind::Halted;
    let _: causes::FactKind = causes::FactKind::Lost;
    let _: causes::FactKind = causes::FactKind::Undeleted;
    let _: causes::FactKind = causes::FactKind::HalfPaid;
    let _: fn(consistency::Guarantee) -> causes::FactKind = causes::FactKind::Broken;
    let _: causes::FactKind = causes::FactKind::Stranded;
    let _: causes::FactKind = causes::FactKind::WrongReads;
    let _: causes::FactKind = causes::FactKind::Blocked;
    let _: causes::FactKind = causes::FactKind::NotMoved;
    let _: causes::FactKind = causes::FactKind::Stopped;
    let _: causes::FactKind = causes::FactKind::NoLeader;
    let _: causes::FactKind = causes::FactKind::Overloaded;
    let _: causes::FactKind = causes::FactKind::Unanswered;
    let _: causes::FactKind = causes::FactKind::Unsettled;
    let _: causes::FactKind = causes::FactKind::Behind;
    let _: causes::FactKind = causes::FactKind::NotPaid;
    let _: causes::FactKind = causes::FactKind::Failover;
    let _: causes::FactKind = causes::FactKind::Held;
    let _: [consistency::Guarantee; 16] = causes::FactKind::GUARANTEES;
    let _: fn(causes::FactKind) -> (u8, usize) = causes::FactKind::rank;
    let _: fn(causes::FactKind) -> bool = causes::FactKind::is_harm;
    let _: fn(causes::FactKind) -> bool = causes::FactKind::is_news;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for causes::FactKind {} }
}

fn of_causes__Fate() {
    let _ = |it: &causes::Fate| match *it { causes::Fate::Same => {} causes::Fate::Gone => {} causes::Fate::Amount(_) => {} };
    let _: causes::Fate = causes::Fate::Same;
    let _: causes::Fate = causes::Fate::Gone;
    let _: fn(u64) -> causes::Fate = causes::Fate::Amount;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for causes::Fate {} }
}

fn of_causes__Findings() {
    let _ = |it: &causes::Findings| { let causes::Findings { facts: _, claims: _, what_ifs: _, is_cut_short: _ } = it; };
    let _: fn(Vec<Vec<causes::Fact>>, Vec<causes::Claim>, Vec<causes::WhatIf>, bool) -> causes::Findings = |facts, claims, what_ifs, is_cut_short| causes::Findings { facts, claims, what_ifs, is_cut_short };
    { trait Is: Clone + Default + std::fmt::Debug {} impl Is for causes::Findings {} }
}

fn of_causes__HOT_SPOTS() {
    let _: &causes::Observer = &causes::HOT_SPOTS;
}

fn of_causes__LEADERS() {
    let _: &causes::Observer = &causes::LEADERS;
}

fn of_causes__MOVING() {
    let _: &causes::Observer = &causes::MOVING;
}

fn of_causes__MissingMessage() {
    let _ = |it: &causes::MissingMessage| { let causes::MissingMessage { from: _, to: _, sent_ns: _, arrives_ns: _ } = it; };
    let _: fn(trace::Actor, trace::Actor, u64, u64) -> causes::MissingMessage = |from, to, sent_ns, arrives_ns| causes::MissingMessage { from, to, sent_ns, arrives_ns };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for causes::MissingMessage {} }
}

fn of_causes__Observation() {
    let _: fn(&causes::Observation) -> *const Vec<causes::Fact> = |it| &raw const it.facts;
    let _: fn(&causes::Observation) -> *const Option<trace::Trace> = |it| &raw const it.trace;
    { trait Is: Send + Sync + std::fmt::Debug {} impl Is for causes::Observation {} }
}

fn of_causes__Observer() {
    let _: fn(&causes::Observer) -> *const fn(&scenario::Scenario) -> usize = |it| &raw const it.lanes;
    let _: fn(&causes::Observer) -> *const fn(&scenario::Scenario, usize) -> Option<causes::Observation> = |it| &raw const it.observe;
    { trait Is: Send + Sync {} impl Is for causes::Observer {} }
}

fn of_causes__PAYMENTS() {
    let _: &causes::Observer = &causes::PAYMENTS;
}

fn of_causes__Proposal() {
    let _ = |it: &causes::Proposal| match *it { causes::Proposal::Cure(_, _) => {} causes::Proposal::Without(_) => {} };
    let _: fn(&'static str, String) -> causes::Proposal = causes::Proposal::Cure;
    let _: fn(causes::Suspect) -> causes::Proposal = causes::Proposal::Without;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for causes::Proposal {} }
}

fn of_causes__RACKS() {
    let _: &causes::Observer = &causes::RACKS;
}

fn of_causes__RAFT() {
    let _: &causes::Observer = &causes::RAFT;
}

fn of_causes__Request() {
    let _ = |it: &causes::Request| { let causes::Request { line: _, nth: _ } = it; };
    let _: fn(scenario::ScriptLine, usize) -> causes::Request = |line, nth| causes::Request { line, nth };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for causes::Request {} }
}

fn of_causes__Review() {
    let _ = |it: &causes::Review| { let causes::Review { are_met: _, idle_lines: _ } = it; };
    let _: fn(Vec<Option<bool>>, Vec<scenario::ScriptLine>) -> causes::Review = |are_met, idle_lines| causes::Review { are_met, idle_lines };
    { trait Is: Clone + Default + Send + Sync + std::fmt::Debug {} impl Is for causes::Review {} }
}

fn of_causes__SEEDS() {
    let _: u32 = causes::SEEDS;
}

fn of_causes__Step() {
    let _ = |it: &causes::Step| { let causes::Step { at_ns: _, actor: _, kind: _ } = it; };
    let _: fn(u64, trace::Actor, causes::StepKind) -> causes::Step = |at_ns, actor, kind| causes::Step { at_ns, actor, kind };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for causes::Step {} }
}

fn of_causes__StepKind() {
    let _ = |it: &causes::StepKind| match *it { causes::StepKind::Sends => {} causes::StepKind::Stores => {} causes::StepKind::Drops => {} causes::StepKind::Answers => {} causes::StepKind::Hears => {} causes::StepKind::GivesUp => {} causes::StepKind::Leads => {} };
    let _: causes::StepKind = causes::StepKind::Sends;
    let _: causes::StepKind = causes::StepKind::Stores;
    let _: causes::StepKind = causes::StepKind::Drops;
    let _: causes::StepKind = causes::StepKind::Answers;
    let _: causes::StepKind = causes::StepKind::Hears;
    let _: causes::StepKind = causes::StepKind::GivesUp;
    let _: causes::StepKind = causes::StepKind::Leads;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for causes::StepKind {} }
}

fn of_causes__Subject() {
    let _ = |it: &causes::Subject| match *it { causes::Subject::Request(_) => {} causes::Subject::Node(_) => {} causes::Subject::Run => {} };
    let _: fn(causes::Request) -> causes::Subject = causes::Subject::Request;
    let _: fn(util::NodeId) -> causes::Subject = causes::Subject::Node;
    let _: causes::Subject = causes::Subject::Run;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for causes::Subject {} }
}

fn of_causes__Suspect() {
    let _ = |it: &causes::Suspect| { let causes::Suspect { kind: _, is_readers: _ } = it; };
    let _: fn(causes::SuspectKind, bool) -> causes::Suspect = |kind, is_readers| causes::Suspect { kind, is_readers };
    let _: fn(&causes::Suspect) -> bool = causes::Suspect::can_be_blamed;
    let _: fn(&causes::Suspect) -> bool = causes::Suspect::is_fault;
    let _: fn(&causes::Suspect) -> u64 = causes::Suspect::at_ns;
    { const fn f(a0: &causes::Suspect) -> u64 { causes::Suspect::at_ns(a0) } }
    let _: fn(&[causes::Suspect], &scenario::Scenario, usize) -> Vec<scenario::Edit> = causes::Suspect::removal;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for causes::Suspect {} }
}

fn of_causes__SuspectKind() {
    let _ = |it: &causes::SuspectKind| match *it { causes::SuspectKind::Line(_, _) => {} causes::SuspectKind::Link(_, _) => {} causes::SuspectKind::Skew(_) => {} causes::SuspectKind::Drift(_) => {} causes::SuspectKind::Disk(_) => {} causes::SuspectKind::Down(_) => {} causes::SuspectKind::Fault(_, _) => {} causes::SuspectKind::Setting(_, _) => {} causes::SuspectKind::Surge => {} causes::SuspectKind::Retries => {} causes::SuspectKind::Cure(_, _, _) => {} };
    let _: fn(usize, scenario::ScriptLine) -> causes::SuspectKind = causes::SuspectKind::Line;
    let _: fn(sim::Peer, sim::Peer) -> causes::SuspectKind = causes::SuspectKind::Link;
    let _: fn(sim::Peer) -> causes::SuspectKind = causes::SuspectKind::Skew;
    let _: fn(util::NodeId) -> causes::SuspectKind = causes::SuspectKind::Drift;
    let _: fn(util::NodeId) -> causes::SuspectKind = causes::SuspectKind::Disk;
    let _: fn(util::Unit) -> causes::SuspectKind = causes::SuspectKind::Down;
    let _: fn(&'static str, &'static str) -> causes::SuspectKind = causes::SuspectKind::Fault;
    let _: fn(String, String) -> causes::SuspectKind = causes::SuspectKind::Setting;
    let _: causes::SuspectKind = causes::SuspectKind::Surge;
    let _: causes::SuspectKind = causes::SuspectKind::Retries;
    let _: fn(usize, u64, scenario::Cure) -> causes::SuspectKind = causes::SuspectKind::Cure;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for causes::SuspectKind {} }
}

fn of_causes__TIMELINE() {
    let _: &causes::Observer = &causes::TIMELINE;
}

fn of_causes__WhatIf() {
    let _: fn(&causes::WhatIf) -> *const causes::Proposal = |it| &raw const it.proposal;
    let _: fn(&causes::WhatIf) -> *const usize = |it| &raw const it.lane;
    let _: fn(&causes::WhatIf) -> *const causes::Fact = |it| &raw const it.fact;
    let _: fn(&causes::WhatIf) -> *const causes::Fate = |it| &raw const it.fate;
    let _: fn(&causes::WhatIf) -> *const std::rc::Rc<scenario::Scenario> = |it| &raw const it.scenario;
    let _: fn(&causes::WhatIf) -> *const u64 = |it| &raw const it.refused;
    let _: fn(&causes::WhatIf) -> *const bool = |it| &raw const it.refuses_subject;
    let _: fn(&causes::WhatIf) -> *const Option<[u64; 2]> = |it| &raw const it.write_ns;
    let _: fn(&causes::WhatIf) -> *const Option<[u64; 2]> = |it| &raw const it.read_ns;
    { trait Is: Clone + Eq + PartialEq + std::fmt::Debug {} impl Is for causes::WhatIf {} }
}

fn of_causes__investigate() {
    { fn f<'a>(_: &'a causes::Observer, _: &'a scenario::Scenario, _: &'a util::Pace) { let _: fn(&'a causes::Observer, &'a scenario::Scenario, &'a util::Pace) -> util::Task<'a, causes::Findings> = causes::investigate; } }
}

fn of_causes__review() {
    let _: fn(Option<&causes::Observer>, &scenario::Scenario) -> causes::Review = causes::review;
}

fn of_clocks() {
    { use quorate_core::clocks::Clock; }
    { use quorate_core::clocks::ClockOptions; }
    { use quorate_core::clocks::ClockStory; }
    { use quorate_core::clocks::HybridClock; }
    { use quorate_core::clocks::Interval; }
    { use quorate_core::clocks::MS; }
    { use quorate_core::clocks::POLL_NS; }
    { use quorate_core::clocks::Safeguard; }
    { use quorate_core::clocks::Timestamp; }
    { use quorate_core::clocks::TrueTime; }
    { use quorate_core::clocks::anomaly; }
    { use quorate_core::clocks::closed; }
    { use quorate_core::clocks::cluster; }
    { use quorate_core::clocks::story; }
    { use quorate_core::clocks::tolerated_offset_ns; }
}

fn of_clocks__Clock() {
    let _ = |it: &clocks::Clock| { let clocks::Clock { offset_ns: _, drift_ppm: _, poll_ns: _, jump: _ } = it; };
    let _: fn(i64, i64, Option<i64>, Option<(i64, i64)>) -> clocks::Clock = |offset_ns, drift_ppm, poll_ns, jump| clocks::Clock { offset_ns, drift_ppm, poll_ns, jump };
    let _: fn(i64) -> clocks::Clock = clocks::Clock::ahead_by;
    let _: fn(&clocks::Clock, i64) -> i64 = clocks::Clock::read;
    let _: fn(&clocks::Clock, i64) -> i64 = clocks::Clock::since_poll_ns;
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for clocks::Clock {} }
}

fn of_clocks__ClockOptions() {
    let _ = |it: &clocks::ClockOptions| { let clocks::ClockOptions { story: _, safeguard: _, ahead_ns: _, behind_ns: _, bound_ns: _, replication_ns: _, pause_ns: _, age_ns: _ } = it; };
    let _: fn(clocks::ClockStory, clocks::Safeguard, u64, u64, u64, u64, u64, u64) -> clocks::ClockOptions = |story, safeguard, ahead_ns, behind_ns, bound_ns, replication_ns, pause_ns, age_ns| clocks::ClockOptions { story, safeguard, ahead_ns, behind_ns, bound_ns, replication_ns, pause_ns, age_ns };
    let _: clocks::ClockOptions = clocks::ClockOptions::START;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for clocks::ClockOptions {} }
}

fn of_clocks__ClockStory() {
    let _ = |it: &clocks::ClockStory| match *it { clocks::ClockStory::Wait => {} clocks::ClockStory::Restart => {} clocks::ClockStory::Reverse => {} clocks::ClockStory::Follower => {} };
    let _: clocks::ClockStory = clocks::ClockStory::Wait;
    let _: clocks::ClockStory = clocks::ClockStory::Restart;
    let _: clocks::ClockStory = clocks::ClockStory::Reverse;
    let _: clocks::ClockStory = clocks::ClockStory::Follower;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for clocks::ClockStory {} }
    { trait Is: From<clocks::ClockStory> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum clocks::ClockStory> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_clocks__HybridClock() {
    let _: clocks::HybridClock = clocks::HybridClock::NEW;
    let _: fn(&mut clocks::HybridClock, i64) -> clocks::Timestamp = clocks::HybridClock::now;
    let _: fn(&mut clocks::HybridClock, clocks::Timestamp) = clocks::HybridClock::observe;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for clocks::HybridClock {} }
}

fn of_clocks__Interval() {
    let _ = |it: &clocks::Interval| { let clocks::Interval { earliest_ns: _, latest_ns: _ } = it; };
    let _: fn(i64, i64) -> clocks::Interval = |earliest_ns, latest_ns| clocks::Interval { earliest_ns, latest_ns };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for clocks::Interval {} }
}

fn of_clocks__MS() {
    let _: i64 = clocks::MS;
}

fn of_clocks__POLL_NS() {
    let _: i64 = clocks::POLL_NS;
}

fn of_clocks__Safeguard() {
    let _ = |it: &clocks::Safeguard| match *it { clocks::Safeguard::Off => {} clocks::Safeguard::On => {} clocks::Safeguard::Both => {} };
    let _: clocks::Safeguard = clocks::Safeguard::Off;
    let _: clocks::Safeguard = clocks::Safeguard::On;
    let _: clocks::Safeguard = clocks::Safeguard::Both;
    let _: fn(clocks::Safeguard) -> &'static [bool] = clocks::Safeguard::runs;
    { const fn f(a0: clocks::Safeguard) -> &'static [bool] { clocks::Safeguard::runs(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for clocks::Safeguard {} }
    { trait Is: From<clocks::Safeguard> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum clocks::Safeguard> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_clocks__Timestamp() {
    let _ = |it: &clocks::Timestamp| { let clocks::Timestamp { wall_ns: _, counter: _ } = it; };
    let _: fn(i64, u32) -> clocks::Timestamp = |wall_ns, counter| clocks::Timestamp { wall_ns, counter };
    let _: clocks::Timestamp = clocks::Timestamp::FIRST;
    let _: fn(i64) -> clocks::Timestamp = clocks::Timestamp::at;
    { const fn f(a0: i64) -> clocks::Timestamp { clocks::Timestamp::at(a0) } }
    let _: fn(clocks::Timestamp) -> clocks::Timestamp = clocks::Timestamp::next;
    { const fn f(a0: clocks::Timestamp) -> clocks::Timestamp { clocks::Timestamp::next(a0) } }
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for clocks::Timestamp {} }
}

fn of_clocks__TrueTime() {
    let _ = |it: &clocks::TrueTime| { let clocks::TrueTime { base_ns: _, drift_ppm: _ } = it; };
    let _: fn(i64, i64) -> clocks::TrueTime = |base_ns, drift_ppm| clocks::TrueTime { base_ns, drift_ppm };
    let _: clocks::TrueTime = clocks::TrueTime::SPANNER;
    let _: fn(clocks::TrueTime, &clocks::Clock, i64) -> i64 = clocks::TrueTime::uncertainty_ns;
    let _: fn(clocks::TrueTime, &clocks::Clock, i64) -> clocks::Interval = clocks::TrueTime::now;
    let _: fn(clocks::TrueTime, &clocks::Clock, i64, i64) -> i64 = clocks::TrueTime::wait_until_after;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for clocks::TrueTime {} }
}

fn of_clocks__anomaly() {
    { use quorate_core::clocks::anomaly::Anomaly; }
    { use quorate_core::clocks::anomaly::of_read; }
}

fn of_clocks__anomaly__Anomaly() {
    let _ = |it: &clocks::anomaly::Anomaly| match *it { clocks::anomaly::Anomaly::StaleRead => {} clocks::anomaly::Anomaly::CausalReverse => {} };
    let _: clocks::anomaly::Anomaly = clocks::anomaly::Anomaly::StaleRead;
    let _: clocks::anomaly::Anomaly = clocks::anomaly::Anomaly::CausalReverse;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for clocks::anomaly::Anomaly {} }
}

fn of_clocks__anomaly__of_read() {
    let _: fn(&[clocks::cluster::Request], &[clocks::cluster::Response], usize) -> Option<clocks::anomaly::Anomaly> = clocks::anomaly::of_read;
}

fn of_clocks__closed() {
    { use quorate_core::clocks::closed::INTERVAL_NS; }
    { use quorate_core::clocks::closed::Outcome; }
    { use quorate_core::clocks::closed::Promise; }
    { use quorate_core::clocks::closed::Read; }
    { use quorate_core::clocks::closed::Replicas; }
    { use quorate_core::clocks::closed::TARGET_NS; }
}

fn of_clocks__closed__INTERVAL_NS() {
    let _: i64 = clocks::closed::INTERVAL_NS;
}

fn of_clocks__closed__Outcome() {
    let _ = |it: &clocks::closed::Outcome| { let clocks::closed::Outcome { log: _, reads: _ } = it; };
    let _: fn(Vec<clocks::Timestamp>, Vec<clocks::closed::Read>) -> clocks::closed::Outcome = |log, reads| clocks::closed::Outcome { log, reads };
    let _: fn(&clocks::closed::Outcome, &clocks::closed::Read) -> bool = clocks::closed::Outcome::is_exact;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for clocks::closed::Outcome {} }
}

fn of_clocks__closed__Promise() {
    let _ = |it: &clocks::closed::Promise| { let clocks::closed::Promise { closed: _, log_length: _ } = it; };
    let _: fn(clocks::Timestamp, usize) -> clocks::closed::Promise = |closed, log_length| clocks::closed::Promise { closed, log_length };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for clocks::closed::Promise {} }
}

fn of_clocks__closed__Read() {
    let _ = |it: &clocks::closed::Read| { let clocks::closed::Read { timestamp: _, closed: _, is_local: _, latency_ns: _, writes_seen: _ } = it; };
    let _: fn(clocks::Timestamp, [clocks::Timestamp; 2], bool, i64, usize) -> clocks::closed::Read = |timestamp, closed, is_local, latency_ns, writes_seen| clocks::closed::Read { timestamp, closed, is_local, latency_ns, writes_seen };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for clocks::closed::Read {} }
}

fn of_clocks__closed__Replicas() {
    let _ = |it: &clocks::closed::Replicas| { let clocks::closed::Replicas { leaseholder: _, follower: _, delay_ns: _, lag_ns: _, has_check: _ } = it; };
    let _: fn(clocks::Clock, clocks::Clock, i64, i64, bool) -> clocks::closed::Replicas = |leaseholder, follower, delay_ns, lag_ns, has_check| clocks::closed::Replicas { leaseholder, follower, delay_ns, lag_ns, has_check };
    let _: fn(&clocks::closed::Replicas, &[i64], &[(i64, i64)]) -> clocks::closed::Outcome = clocks::closed::Replicas::run;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for clocks::closed::Replicas {} }
}

fn of_clocks__closed__TARGET_NS() {
    let _: i64 = clocks::closed::TARGET_NS;
}

fn of_clocks__cluster() {
    { use quorate_core::clocks::cluster::Action; }
    { use quorate_core::clocks::cluster::Cluster; }
    { use quorate_core::clocks::cluster::Failure; }
    { use quorate_core::clocks::cluster::Request; }
    { use quorate_core::clocks::cluster::Response; }
    { use quorate_core::clocks::cluster::Timekeeping; }
}

fn of_clocks__cluster__Action() {
    let _ = |it: &clocks::cluster::Action| match *it { clocks::cluster::Action::Write { replication_ns: _ } => {} clocks::cluster::Action::Read(_) => {} };
    let _: fn(i64) -> clocks::cluster::Action = |replication_ns| clocks::cluster::Action::Write { replication_ns };
    let _: fn(Vec<(usize, i64)>) -> clocks::cluster::Action = clocks::cluster::Action::Read;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for clocks::cluster::Action {} }
}

fn of_clocks__cluster__Cluster() {
    let _ = |it: &clocks::cluster::Cluster| { let clocks::cluster::Cluster { clocks: _, timekeeping: _, has_commit_wait: _, checks_ns: _ } = it; };
    let _: fn(Vec<clocks::Clock>, clocks::cluster::Timekeeping, bool, Vec<i64>) -> clocks::cluster::Cluster = |clocks, timekeeping, has_commit_wait, checks_ns| clocks::cluster::Cluster { clocks, timekeeping, has_commit_wait, checks_ns };
    let _: fn(&clocks::cluster::Cluster, &[clocks::cluster::Request]) -> Vec<clocks::cluster::Response> = clocks::cluster::Cluster::run;
    let _: fn(&clocks::cluster::Cluster) -> Vec<Option<i64>> = clocks::cluster::Cluster::stops_ns;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for clocks::cluster::Cluster {} }
}

fn of_clocks__cluster__Failure() {
    let _ = |it: &clocks::cluster::Failure| match *it { clocks::cluster::Failure::Stopped => {} clocks::cluster::Failure::Refused => {} };
    let _: clocks::cluster::Failure = clocks::cluster::Failure::Stopped;
    let _: clocks::cluster::Failure = clocks::cluster::Failure::Refused;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for clocks::cluster::Failure {} }
}

fn of_clocks__cluster__Request() {
    let _ = |it: &clocks::cluster::Request| { let clocks::cluster::Request { start_ns: _, node: _, action: _ } = it; };
    let _: fn(i64, usize, clocks::cluster::Action) -> clocks::cluster::Request = |start_ns, node, action| clocks::cluster::Request { start_ns, node, action };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for clocks::cluster::Request {} }
}

fn of_clocks__cluster__Response() {
    let _ = |it: &clocks::cluster::Response| { let clocks::cluster::Response { end_ns: _, failure: _, attempts: _, values: _ } = it; };
    let _: fn(i64, Option<clocks::cluster::Failure>, Vec<(i64, clocks::Timestamp)>, Vec<Option<usize>>) -> clocks::cluster::Response = |end_ns, failure, attempts, values| clocks::cluster::Response { end_ns, failure, attempts, values };
    let _: fn(&clocks::cluster::Response) -> clocks::Timestamp = clocks::cluster::Response::timestamp;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for clocks::cluster::Response {} }
}

fn of_clocks__cluster__Timekeeping() {
    let _ = |it: &clocks::cluster::Timekeeping| match *it { clocks::cluster::Timekeeping::TrueTime(_) => {} clocks::cluster::Timekeeping::Hybrid { max_offset_ns: _, has_restarts: _ } => {} };
    let _: fn(clocks::TrueTime) -> clocks::cluster::Timekeeping = clocks::cluster::Timekeeping::TrueTime;
    let _: fn(i64, bool) -> clocks::cluster::Timekeeping = |max_offset_ns, has_restarts| clocks::cluster::Timekeeping::Hybrid { max_offset_ns, has_restarts };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for clocks::cluster::Timekeeping {} }
}

fn of_clocks__story() {
    { use quorate_core::clocks::story::ClusterRun; }
    { use quorate_core::clocks::story::FAR_NS; }
    { use quorate_core::clocks::story::FollowerRun; }
    { use quorate_core::clocks::story::NEAR_NS; }
    { use quorate_core::clocks::story::start_ns; }
}

fn of_clocks__story__ClusterRun() {
    let _ = |it: &clocks::story::ClusterRun| { let clocks::story::ClusterRun { cluster: _, requests: _, responses: _ } = it; };
    let _: fn(clocks::cluster::Cluster, Vec<clocks::cluster::Request>, Vec<clocks::cluster::Response>) -> clocks::story::ClusterRun = |cluster, requests, responses| clocks::story::ClusterRun { cluster, requests, responses };
    let _: fn(&clocks::ClockOptions, bool) -> clocks::story::ClusterRun = clocks::story::ClusterRun::new;
    let _: for<'this> fn(&'this clocks::story::ClusterRun) -> &'this clocks::cluster::Response = clocks::story::ClusterRun::read;
    let _: fn(&clocks::story::ClusterRun) -> Option<clocks::anomaly::Anomaly> = clocks::story::ClusterRun::anomaly;
    let _: fn(&clocks::story::ClusterRun) -> i64 = clocks::story::ClusterRun::write_ns;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + util::Encode {} impl Is for clocks::story::ClusterRun {} }
}

fn of_clocks__story__FAR_NS() {
    let _: i64 = clocks::story::FAR_NS;
}

fn of_clocks__story__FollowerRun() {
    let _ = |it: &clocks::story::FollowerRun| { let clocks::story::FollowerRun { replicas: _, write_start_ns: _, read_start_ns: _, outcome: _ } = it; };
    let _: fn(clocks::closed::Replicas, i64, i64, clocks::closed::Outcome) -> clocks::story::FollowerRun = |replicas, write_start_ns, read_start_ns, outcome| clocks::story::FollowerRun { replicas, write_start_ns, read_start_ns, outcome };
    let _: fn(&clocks::ClockOptions, bool) -> clocks::story::FollowerRun = clocks::story::FollowerRun::new;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + util::Encode {} impl Is for clocks::story::FollowerRun {} }
}

fn of_clocks__story__NEAR_NS() {
    let _: i64 = clocks::story::NEAR_NS;
}

fn of_clocks__story__start_ns() {
    let _: fn(&clocks::ClockOptions) -> i64 = clocks::story::start_ns;
}

fn of_clocks__tolerated_offset_ns() {
    let _: fn(i64) -> i64 = clocks::tolerated_offset_ns;
    { const fn f(a0: i64) -> i64 { clocks::tolerated_offset_ns(a0) } }
}

fn of_consistency() {
    { use quorate_core::consistency::Fates; }
    { use quorate_core::consistency::Finding; }
    { use quorate_core::consistency::Guarantee; }
    { use quorate_core::consistency::LossReason; }
    { use quorate_core::consistency::Lost; }
    { use quorate_core::consistency::Merge; }
    { use quorate_core::consistency::Merges; }
    { use quorate_core::consistency::REPEATED_ID; }
    { use quorate_core::consistency::Untested; }
    { use quorate_core::consistency::Verdict; }
    { use quorate_core::consistency::Violation; }
    { use quorate_core::consistency::all; }
    { use quorate_core::consistency::fates; }
    { use quorate_core::consistency::history; }
    { use quorate_core::consistency::isolation; }
    { use quorate_core::consistency::linearizability; }
    { use quorate_core::consistency::lost; }
    { use quorate_core::consistency::of_history; }
    { use quorate_core::consistency::report; }
    { use quorate_core::consistency::stale_reads; }
}

fn of_consistency__Fates() {
    let _ = |it: &consistency::Fates| { let consistency::Fates { lost: _, dropped: _, unreachable: _ } = it; };
    let _: fn(Vec<consistency::Lost>, Vec<consistency::Lost>, Vec<trace::OpAt>) -> consistency::Fates = |lost, dropped, unreachable| consistency::Fates { lost, dropped, unreachable };
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for consistency::Fates {} }
}

fn of_consistency__Finding() {
    let _ = |it: &consistency::Finding| match *it { consistency::Finding::Held => {} consistency::Finding::Violated(_) => {} consistency::Finding::Undecided => {} };
    let _: consistency::Finding = consistency::Finding::Held;
    let _: fn(consistency::Violation) -> consistency::Finding = consistency::Finding::Violated;
    let _: consistency::Finding = consistency::Finding::Undecided;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for consistency::Finding {} }
}

fn of_consistency__Guarantee() {
    let _ = |it: &consistency::Guarantee| match *it { consistency::Guarantee::AcknowledgedKept => {} consistency::Guarantee::AppliedOnce => {} consistency::Guarantee::OneWriter => {} consistency::Guarantee::Linearizable => {} consistency::Guarantee::Sequential => {} consistency::Guarantee::Causal => {} consistency::Guarantee::FreshReads => {} consistency::Guarantee::ReadYourWrites => {} consistency::Guarantee::MonotonicReads => {} consistency::Guarantee::MonotonicWrites => {} consistency::Guarantee::WritesFollowReads => {} consistency::Guarantee::ConsistentPrefix => {} consistency::Guarantee::SameData => {} consistency::Guarantee::Converged => {} consistency::Guarantee::SeenFirst => {} consistency::Guarantee::CausalOrder => {} };
    let _: consistency::Guarantee = consistency::Guarantee::AcknowledgedKept;
    let _: consistency::Guarantee = consistency::Guarantee::AppliedOnce;
    let _: consistency::Guarantee = consistency::Guarantee::OneWriter;
    let _: consistency::Guarantee = consistency::Guarantee::Linearizable;
    let _: consistency::Guarantee = consistency::Guarantee::Sequential;
    let _: consistency::Guarantee = consistency::Guarantee::Causal;
    let _: consistency::Guarantee = consistency::Guarantee::FreshReads;
    let _: consistency::Guarantee = consistency::Guarantee::ReadYourWrites;
    let _: consistency::Guarantee = consistency::Guarantee::MonotonicReads;
    let _: consistency::Guarantee = consistency::Guarantee::MonotonicWrites;
    let _: consistency::Guarantee = consistency::Guarantee::WritesFollowReads;
    let _: consistency::Guarantee = consistency::Guarantee::ConsistentPrefix;
    let _: consistency::Guarantee = consistency::Guarantee::SameData;
    let _: consistency::Guarantee = consistency::Guarantee::Converged;
    let _: consistency::Guarantee = consistency::Guarantee::SeenFirst;
    let _: consistency::Guarantee = consistency::Guarantee::CausalOrder;
    let _: fn(consistency::Guarantee, &trace::Trace) -> Option<consistency::Untested> = consistency::Guarantee::untested_by;
    { fn f() -> impl Iterator<Item = consistency::Guarantee> { consistency::Guarantee::all() } }
    let _: fn(consistency::Guarantee) -> &'static str = consistency::Guarantee::name;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for consistency::Guarantee {} }
}

fn of_consistency__LossReason() {
    let _ = |it: &consistency::LossReason| match *it { consistency::LossReason::Conflict => {} consistency::LossReason::LeaderLacks { since_ns: _ } => {} consistency::LossReason::LeaderDiscarded => {} consistency::LossReason::NobodyHas => {} consistency::LossReason::NoLogHas => {} consistency::LossReason::Replaced { by: _, has_later_clock: _ } => {} };
    let _: consistency::LossReason = consistency::LossReason::Conflict;
    let _: fn(u64) -> consistency::LossReason = |since_ns| consistency::LossReason::LeaderLacks { since_ns };
    let _: consistency::LossReason = consistency::LossReason::LeaderDiscarded;
    let _: consistency::LossReason = consistency::LossReason::NobodyHas;
    let _: consistency::LossReason = consistency::LossReason::NoLogHas;
    let _: fn(trace::VersionAt, bool) -> consistency::LossReason = |by, has_later_clock| consistency::LossReason::Replaced { by, has_later_clock };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for consistency::LossReason {} }
}

fn of_consistency__Lost() {
    let _ = |it: &consistency::Lost| { let consistency::Lost { op: _, acknowledged_ns: _, at_ns: _, event: _, node: _, why: _ } = it; };
    let _: fn(trace::OpAt, Option<u64>, u64, u32, trace::ActorAt, consistency::LossReason) -> consistency::Lost = |op, acknowledged_ns, at_ns, event, node, why| consistency::Lost { op, acknowledged_ns, at_ns, event, node, why };
    let _: fn(&consistency::Lost, &trace::Names<'_>) -> String = consistency::Lost::sentence;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for consistency::Lost {} }
}

fn of_consistency__Merge() {
    let _: fn(&consistency::Merge) -> *const u64 = |it| &raw const it.at_ns;
    let _: fn(&consistency::Merge) -> *const u32 = |it| &raw const it.event;
    let _: fn(&consistency::Merge) -> *const trace::ActorAt = |it| &raw const it.node;
    let _: fn(&consistency::Merge) -> *const trace::TextAt = |it| &raw const it.key;
    let _: fn(&consistency::Merge) -> *const trace::VersionAt = |it| &raw const it.version;
    let _: fn(&consistency::Merge) -> *const Option<trace::TextAt> = |it| &raw const it.value;
    let _: fn(&consistency::Merge) -> *const Vec<trace::VersionAt> = |it| &raw const it.rivals;
    let _: fn(&consistency::Merge) -> *const Vec<trace::VersionAt> = |it| &raw const it.kept;
    let _: fn(&consistency::Merge) -> *const Vec<trace::VersionAt> = |it| &raw const it.discarded;
    let _: fn(&consistency::Merge, &trace::Trace) -> Vec<(char, trace::ActorAt)> = consistency::Merge::letters;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for consistency::Merge {} }
}

fn of_consistency__Merges() {
    let _: fn(&consistency::Merges) -> *const Vec<consistency::Merge> = |it| &raw const it.all;
    let _: fn(&consistency::Merges) -> *const Vec<trace::ActorAt> = |it| &raw const it.running;
    let _: fn(&consistency::Merges, &trace::Trace) -> Vec<consistency::Verdict> = consistency::Merges::verdicts;
    let _: fn(&trace::Trace) -> consistency::Merges = consistency::Merges::new;
    let _: for<'this> fn(&'this consistency::Merges, trace::ActorAt, trace::TextAt) -> Option<&'this consistency::Merge> = consistency::Merges::last;
    let _: for<'this> fn(&'this consistency::Merges, &trace::Trace) -> Vec<(trace::VersionAt, &'this consistency::Merge)> = consistency::Merges::losses;
    let _: fn(&consistency::Merges, &trace::Trace) -> Vec<trace::VersionAt> = consistency::Merges::stranded;
    let _: fn(&consistency::Merges, &trace::Trace) -> Option<(trace::VersionAt, u32)> = consistency::Merges::taken_away;
    let _: fn(&trace::Trace) -> Option<[trace::VersionAt; 2]> = consistency::Merges::double_claim;
    let _: fn(&consistency::Merges) -> bool = consistency::Merges::is_settled;
    { trait Is: Clone + Default + Send + Sync + std::fmt::Debug {} impl Is for consistency::Merges {} }
}

fn of_consistency__REPEATED_ID() {
    let _: &'static str = consistency::REPEATED_ID;
}

fn of_consistency__Untested() {
    let _: consistency::Untested = consistency::Untested::NoWrites;
    let _: consistency::Untested = consistency::Untested::NoWriteSucceeded;
    let _: consistency::Untested = consistency::Untested::OnlyOneWrite;
    let _: consistency::Untested = consistency::Untested::NoSecondWriteSucceeded;
    let _: consistency::Untested = consistency::Untested::NoReads;
    let _: consistency::Untested = consistency::Untested::NoReadSucceeded;
    let _: consistency::Untested = consistency::Untested::NoReadOfWrittenKey;
    let _: consistency::Untested = consistency::Untested::NoReadAfterWrite;
    let _: consistency::Untested = consistency::Untested::NoReadBack;
    let _: consistency::Untested = consistency::Untested::NoSecondRead;
    let _: consistency::Untested = consistency::Untested::NoSecondNode;
    let _: consistency::Untested = consistency::Untested::PausedLeader;
    let _: fn(consistency::Untested) -> &'static str = consistency::Untested::reason;
    { const fn f(a0: consistency::Untested) -> &'static str { consistency::Untested::reason(a0) } }
    let _: fn(consistency::Untested) -> Option<&'static str> = consistency::Untested::danger;
    { const fn f(a0: consistency::Untested) -> Option<&'static str> { consistency::Untested::danger(a0) } }
    let _: fn(&trace::Trace) -> Option<consistency::Untested> = consistency::Untested::gap_in_model;
    let _: fn(&trace::Trace) -> Option<consistency::Untested> = consistency::Untested::of_reads;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for consistency::Untested {} }
    let _: consistency::Untested = consistency::Untested::OlderBehaviour;
    let _: consistency::Untested = consistency::Untested::Textbook;
    let _: consistency::Untested = consistency::Untested::LeftOut;
}

fn of_consistency__Verdict() {
    let _ = |it: &consistency::Verdict| { let consistency::Verdict { rule: _, finding: _, sentence: _, untested: _ } = it; };
    let _: fn(consistency::Guarantee, consistency::Finding, String, Option<consistency::Untested>) -> consistency::Verdict = |rule, finding, sentence, untested| consistency::Verdict { rule, finding, sentence, untested };
    let _: fn(consistency::Guarantee) -> consistency::Verdict = consistency::Verdict::held;
    let _: fn(&consistency::Verdict) -> Option<consistency::Violation> = consistency::Verdict::violation;
    { const fn f(a0: &consistency::Verdict) -> Option<consistency::Violation> { consistency::Verdict::violation(a0) } }
    let _: fn(&consistency::Verdict) -> Option<bool> = consistency::Verdict::is_ok;
    { const fn f(a0: &consistency::Verdict) -> Option<bool> { consistency::Verdict::is_ok(a0) } }
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for consistency::Verdict {} }
}

fn of_consistency__Violation() {
    let _ = |it: &consistency::Violation| { let consistency::Violation { at_ns: _, event: _, op: _ } = it; };
    let _: fn(u64, Option<u32>, Option<trace::OpAt>) -> consistency::Violation = |at_ns, event, op| consistency::Violation { at_ns, event, op };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for consistency::Violation {} }
}

fn of_consistency__all() {
    let _: fn(&trace::Trace) -> Vec<consistency::Verdict> = consistency::all;
}

fn of_consistency__fates() {
    let _: fn(&trace::Trace) -> consistency::Fates = consistency::fates;
}

fn of_consistency__history() {
    { use quorate_core::consistency::history::Cell; }
    { use quorate_core::consistency::history::History; }
    { use quorate_core::consistency::history::HistoryError; }
    { use quorate_core::consistency::history::HistoryNames; }
    { use quorate_core::consistency::history::HistoryOp; }
    { use quorate_core::consistency::history::Instant; }
    { use quorate_core::consistency::history::Kind; }
    { use quorate_core::consistency::history::Model; }
    { use quorate_core::consistency::history::NewOperation; }
}

fn of_consistency__history__Cell() {
    let _ = |it: &consistency::history::Cell| match *it { consistency::history::Cell::Unknown => {} consistency::history::Cell::Nothing => {} consistency::history::Cell::Text(_) => {} };
    let _: consistency::history::Cell = consistency::history::Cell::Unknown;
    let _: consistency::history::Cell = consistency::history::Cell::Nothing;
    let _: fn(trace::TextAt) -> consistency::history::Cell = consistency::history::Cell::Text;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for consistency::history::Cell {} }
}

fn of_consistency__history__History() {
    let _: fn(consistency::history::Model, Option<&str>) -> consistency::history::History = consistency::history::History::new;
    let _: fn(&trace::Trace) -> consistency::history::History = consistency::history::History::of_trace;
    let _: fn(&mut consistency::history::History, &consistency::history::NewOperation<'_>) -> Result<(), consistency::history::HistoryError> = consistency::history::History::push;
    let _: fn(&consistency::history::History, &[u32]) -> consistency::history::History = consistency::history::History::only;
    let _: for<'this> fn(&'this consistency::history::History) -> &'this [consistency::history::HistoryOp] = consistency::history::History::operations;
    let _: fn(&consistency::history::History) -> consistency::history::Model = consistency::history::History::model;
    { const fn f(a0: &consistency::history::History) -> consistency::history::Model { consistency::history::History::model(a0) } }
    let _: fn(&consistency::history::History) -> consistency::history::Cell = consistency::history::History::initial;
    { const fn f(a0: &consistency::history::History) -> consistency::history::Cell { consistency::history::History::initial(a0) } }
    let _: for<'this> fn(&'this consistency::history::History) -> &'this trace::Texts = consistency::history::History::texts;
    { const fn f<'this>(a0: &'this consistency::history::History) -> &'this trace::Texts { consistency::history::History::texts(a0) } }
    let _: fn(&consistency::history::History) -> bool = consistency::history::History::is_in_ns;
    { const fn f(a0: &consistency::history::History) -> bool { consistency::history::History::is_in_ns(a0) } }
    let _: fn(&consistency::history::History) -> Vec<trace::TextAt> = consistency::history::History::keys;
    let _: fn(&consistency::history::History, Option<trace::TextAt>, consistency::history::Cell) -> String = consistency::history::History::value_text;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for consistency::history::History {} }
}

fn of_consistency__history__HistoryError() {
    let _ = |it: &consistency::history::HistoryError| match *it { consistency::history::HistoryError::TooMany => {} consistency::history::HistoryError::EndsBeforeStart => {} consistency::history::HistoryError::Kind { kind: _, model: _ } => {} consistency::history::HistoryError::ValueUnknown => {} consistency::history::HistoryError::AppendsNothing => {} };
    let _: consistency::history::HistoryError = consistency::history::HistoryError::TooMany;
    let _: consistency::history::HistoryError = consistency::history::HistoryError::EndsBeforeStart;
    let _: fn(consistency::history::Kind, consistency::history::Model) -> consistency::history::HistoryError = |kind, model| consistency::history::HistoryError::Kind { kind, model };
    let _: consistency::history::HistoryError = consistency::history::HistoryError::ValueUnknown;
    let _: consistency::history::HistoryError = consistency::history::HistoryError::AppendsNothing;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display {} impl Is for consistency::history::HistoryError {} }
}

fn of_consistency__history__HistoryNames() {
    { fn f<'a>(_: &'a consistency::history::History) { let _: fn(&'a consistency::history::History) -> consistency::history::HistoryNames<'a> = consistency::history::HistoryNames::<'a>::new; } }
    { fn f<'a>(_: &consistency::history::HistoryNames<'a>) { let _: fn(&consistency::history::HistoryNames<'a>, u32) -> String = consistency::history::HistoryNames::<'a>::op; } }
    { fn f<'a>(_: &consistency::history::HistoryNames<'a>) { let _: fn(&consistency::history::HistoryNames<'a>, u32) -> String = consistency::history::HistoryNames::<'a>::in_words; } }
    { trait Is<'a>: Clone + Send + Sync + std::fmt::Debug {} impl<'a> Is<'a> for consistency::history::HistoryNames<'a> {} }
}

fn of_consistency__history__HistoryOp() {
    let _ = |it: &consistency::history::HistoryOp| { let consistency::history::HistoryOp { process: _, kind: _, key: _, value: _, expected: _, matched: _, start: _, end: _, outcome: _, follows_at_once: _ } = it; };
    let _: fn(trace::TextAt, consistency::history::Kind, Option<trace::TextAt>, consistency::history::Cell, consistency::history::Cell, bool, u64, Option<u64>, trace::Outcome, bool) -> consistency::history::HistoryOp = |process, kind, key, value, expected, matched, start, end, outcome, follows_at_once| consistency::history::HistoryOp { process, kind, key, value, expected, matched, start, end, outcome, follows_at_once };
    let _: fn(&consistency::history::HistoryOp) -> consistency::history::Instant = consistency::history::HistoryOp::began;
    { const fn f(a0: &consistency::history::HistoryOp) -> consistency::history::Instant { consistency::history::HistoryOp::began(a0) } }
    let _: fn(&consistency::history::HistoryOp) -> Option<consistency::history::Instant> = consistency::history::HistoryOp::succeeded;
    let _: fn(&consistency::history::HistoryOp) -> bool = consistency::history::HistoryOp::is_done;
    let _: fn(&consistency::history::HistoryOp) -> bool = consistency::history::HistoryOp::is_open;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for consistency::history::HistoryOp {} }
}

fn of_consistency__history__Instant() {
    let _: consistency::history::Instant = consistency::history::Instant::START;
    let _: fn(consistency::history::Instant) -> u64 = consistency::history::Instant::time;
    { const fn f(a0: consistency::history::Instant) -> u64 { consistency::history::Instant::time(a0) } }
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for consistency::history::Instant {} }
}

fn of_consistency__history__Kind() {
    let _ = |it: &consistency::history::Kind| match *it { consistency::history::Kind::Read => {} consistency::history::Kind::Write => {} consistency::history::Kind::Cas => {} consistency::history::Kind::Append => {} consistency::history::Kind::Increment => {} };
    let _: consistency::history::Kind = consistency::history::Kind::Read;
    let _: consistency::history::Kind = consistency::history::Kind::Write;
    let _: consistency::history::Kind = consistency::history::Kind::Cas;
    let _: consistency::history::Kind = consistency::history::Kind::Append;
    let _: consistency::history::Kind = consistency::history::Kind::Increment;
    let _: fn(consistency::history::Kind) -> bool = consistency::history::Kind::is_write;
    { const fn f(a0: consistency::history::Kind) -> bool { consistency::history::Kind::is_write(a0) } }
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for consistency::history::Kind {} }
}

fn of_consistency__history__Model() {
    let _ = |it: &consistency::history::Model| match *it { consistency::history::Model::Register => {} consistency::history::Model::CasRegister => {} consistency::history::Model::Kv => {} };
    let _: consistency::history::Model = consistency::history::Model::Register;
    let _: consistency::history::Model = consistency::history::Model::CasRegister;
    let _: consistency::history::Model = consistency::history::Model::Kv;
    let _: fn(consistency::history::Model, consistency::history::Kind) -> bool = consistency::history::Model::knows;
    { const fn f(a0: consistency::history::Model, a1: consistency::history::Kind) -> bool { consistency::history::Model::knows(a0, a1) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for consistency::history::Model {} }
    { trait Is: From<consistency::history::Model> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum consistency::history::Model> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_consistency__history__NewOperation() {
    { fn f<'a>(_: consistency::history::NewOperation<'a>) { let _ = |it: &consistency::history::NewOperation<'a>| { let consistency::history::NewOperation { process: _, kind: _, key: _, value: _, is_known: _, expected: _, matched: _, start: _, end: _, outcome: _ } = it; }; } }
    { fn f<'a>(_: consistency::history::NewOperation<'a>) { let _: fn(&'a str, consistency::history::Kind, Option<&'a str>, Option<&'a str>, bool, Option<&'a str>, bool, u64, Option<u64>, trace::Outcome) -> consistency::history::NewOperation<'a> = |process, kind, key, value, is_known, expected, matched, start, end, outcome| consistency::history::NewOperation { process, kind, key, value, is_known, expected, matched, start, end, outcome }; } }
    { trait Is<'a>: Clone + Copy + Send + Sync + std::fmt::Debug {} impl<'a> Is<'a> for consistency::history::NewOperation<'a> {} }
}

fn of_consistency__isolation() {
    { use quorate_core::consistency::isolation::Access; }
    { use quorate_core::consistency::isolation::Anomaly; }
    { use quorate_core::consistency::isolation::Dependency; }
    { use quorate_core::consistency::isolation::DependencyKind; }
    { use quorate_core::consistency::isolation::Finding; }
    { use quorate_core::consistency::isolation::Interval; }
    { use quorate_core::consistency::isolation::Object; }
    { use quorate_core::consistency::isolation::Phenomenon; }
    { use quorate_core::consistency::isolation::Status; }
    { use quorate_core::consistency::isolation::Transaction; }
    { use quorate_core::consistency::isolation::Witness; }
    { use quorate_core::consistency::isolation::analyze; }
    { use quorate_core::consistency::isolation::check; }
}

fn of_consistency__isolation__Access() {
    let _ = |it: &consistency::isolation::Access| match *it { consistency::isolation::Access::Append(_, _) => {} consistency::isolation::Access::Read(_, _) => {} };
    let _: fn(u32, u32) -> consistency::isolation::Access = consistency::isolation::Access::Append;
    let _: fn(u32, Vec<u32>) -> consistency::isolation::Access = consistency::isolation::Access::Read;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for consistency::isolation::Access {} }
}

fn of_consistency__isolation__Anomaly() {
    let _ = |it: &consistency::isolation::Anomaly| match *it { consistency::isolation::Anomaly::DirtyRead => {} consistency::isolation::Anomaly::Inconsistent => {} consistency::isolation::Anomaly::DirtyWrite => {} consistency::isolation::Anomaly::CircularFlow => {} consistency::isolation::Anomaly::LostUpdate => {} consistency::isolation::Anomaly::ReadSkew => {} consistency::isolation::Anomaly::WriteSkew => {} };
    let _: consistency::isolation::Anomaly = consistency::isolation::Anomaly::DirtyRead;
    let _: consistency::isolation::Anomaly = consistency::isolation::Anomaly::Inconsistent;
    let _: consistency::isolation::Anomaly = consistency::isolation::Anomaly::DirtyWrite;
    let _: consistency::isolation::Anomaly = consistency::isolation::Anomaly::CircularFlow;
    let _: consistency::isolation::Anomaly = consistency::isolation::Anomaly::LostUpdate;
    let _: consistency::isolation::Anomaly = consistency::isolation::Anomaly::ReadSkew;
    let _: consistency::isolation::Anomaly = consistency::isolation::Anomaly::WriteSkew;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for consistency::isolation::Anomaly {} }
}

fn of_consistency__isolation__Dependency() {
    let _ = |it: &consistency::isolation::Dependency| { let consistency::isolation::Dependency { from: _, to: _, kind: _, key: _, earlier: _, later: _ } = it; };
    let _: fn(usize, usize, consistency::isolation::DependencyKind, u32, Option<u32>, Option<u32>) -> consistency::isolation::Dependency = |from, to, kind, key, earlier, later| consistency::isolation::Dependency { from, to, kind, key, earlier, later };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for consistency::isolation::Dependency {} }
}

fn of_consistency__isolation__DependencyKind() {
    let _ = |it: &consistency::isolation::DependencyKind| match *it { consistency::isolation::DependencyKind::Write => {} consistency::isolation::DependencyKind::Read => {} consistency::isolation::DependencyKind::Anti => {} consistency::isolation::DependencyKind::AntiByTime => {} consistency::isolation::DependencyKind::RealTime => {} };
    let _: consistency::isolation::DependencyKind = consistency::isolation::DependencyKind::Write;
    let _: consistency::isolation::DependencyKind = consistency::isolation::DependencyKind::Read;
    let _: consistency::isolation::DependencyKind = consistency::isolation::DependencyKind::Anti;
    let _: consistency::isolation::DependencyKind = consistency::isolation::DependencyKind::AntiByTime;
    let _: consistency::isolation::DependencyKind = consistency::isolation::DependencyKind::RealTime;
    let _: fn(consistency::isolation::DependencyKind) -> &'static str = consistency::isolation::DependencyKind::name;
    { const fn f(a0: consistency::isolation::DependencyKind) -> &'static str { consistency::isolation::DependencyKind::name(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for consistency::isolation::DependencyKind {} }
}

fn of_consistency__isolation__Finding() {
    let _ = |it: &consistency::isolation::Finding| { let consistency::isolation::Finding { anomaly: _, transactions: _ } = it; };
    let _: fn(consistency::isolation::Anomaly, Vec<usize>) -> consistency::isolation::Finding = |anomaly, transactions| consistency::isolation::Finding { anomaly, transactions };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display {} impl Is for consistency::isolation::Finding {} }
}

fn of_consistency__isolation__Interval() {
    let _: fn(consistency::isolation::Interval) -> (u64, Option<u64>) = |it| it;
}

fn of_consistency__isolation__Object() {
    let _ = |it: &consistency::isolation::Object| match *it { consistency::isolation::Object::List => {} consistency::isolation::Object::Register => {} };
    let _: consistency::isolation::Object = consistency::isolation::Object::List;
    let _: consistency::isolation::Object = consistency::isolation::Object::Register;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for consistency::isolation::Object {} }
}

fn of_consistency__isolation__Phenomenon() {
    let _ = |it: &consistency::isolation::Phenomenon| match *it { consistency::isolation::Phenomenon::GarbageRead => {} consistency::isolation::Phenomenon::DuplicateElements => {} consistency::isolation::Phenomenon::G0 => {} consistency::isolation::Phenomenon::G1a => {} consistency::isolation::Phenomenon::G1b => {} consistency::isolation::Phenomenon::IncompatibleOrder => {} consistency::isolation::Phenomenon::ReorderedWrites => {} consistency::isolation::Phenomenon::FutureRead => {} consistency::isolation::Phenomenon::G1c => {} consistency::isolation::Phenomenon::Internal => {} consistency::isolation::Phenomenon::FuzzyRead => {} consistency::isolation::Phenomenon::LostUpdate => {} consistency::isolation::Phenomenon::GSingle => {} consistency::isolation::Phenomenon::InterruptedUpdate => {} consistency::isolation::Phenomenon::GNonadjacent => {} consistency::isolation::Phenomenon::G2Item => {} };
    let _: consistency::isolation::Phenomenon = consistency::isolation::Phenomenon::GarbageRead;
    let _: consistency::isolation::Phenomenon = consistency::isolation::Phenomenon::DuplicateElements;
    let _: consistency::isolation::Phenomenon = consistency::isolation::Phenomenon::G0;
    let _: consistency::isolation::Phenomenon = consistency::isolation::Phenomenon::G1a;
    let _: consistency::isolation::Phenomenon = consistency::isolation::Phenomenon::G1b;
    let _: consistency::isolation::Phenomenon = consistency::isolation::Phenomenon::IncompatibleOrder;
    let _: consistency::isolation::Phenomenon = consistency::isolation::Phenomenon::ReorderedWrites;
    let _: consistency::isolation::Phenomenon = consistency::isolation::Phenomenon::FutureRead;
    let _: consistency::isolation::Phenomenon = consistency::isolation::Phenomenon::G1c;
    let _: consistency::isolation::Phenomenon = consistency::isolation::Phenomenon::Internal;
    let _: consistency::isolation::Phenomenon = consistency::isolation::Phenomenon::FuzzyRead;
    let _: consistency::isolation::Phenomenon = consistency::isolation::Phenomenon::LostUpdate;
    let _: consistency::isolation::Phenomenon = consistency::isolation::Phenomenon::GSingle;
    let _: consistency::isolation::Phenomenon = consistency::isolation::Phenomenon::InterruptedUpdate;
    let _: consistency::isolation::Phenomenon = consistency::isolation::Phenomenon::GNonadjacent;
    let _: consistency::isolation::Phenomenon = consistency::isolation::Phenomenon::G2Item;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for consistency::isolation::Phenomenon {} }
}

fn of_consistency__isolation__Status() {
    let _ = |it: &consistency::isolation::Status| match *it { consistency::isolation::Status::Committed => {} consistency::isolation::Status::Aborted => {} consistency::isolation::Status::Unknown => {} };
    let _: consistency::isolation::Status = consistency::isolation::Status::Committed;
    let _: consistency::isolation::Status = consistency::isolation::Status::Aborted;
    let _: consistency::isolation::Status = consistency::isolation::Status::Unknown;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for consistency::isolation::Status {} }
}

fn of_consistency__isolation__Transaction() {
    let _ = |it: &consistency::isolation::Transaction| { let consistency::isolation::Transaction { status: _, accesses: _ } = it; };
    let _: fn(consistency::isolation::Status, Vec<consistency::isolation::Access>) -> consistency::isolation::Transaction = |status, accesses| consistency::isolation::Transaction { status, accesses };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for consistency::isolation::Transaction {} }
}

fn of_consistency__isolation__Witness() {
    let _ = |it: &consistency::isolation::Witness| { let consistency::isolation::Witness { phenomenon: _, transactions: _, key: _, element: _, cycle: _, is_shortest: _ } = it; };
    let _: fn(consistency::isolation::Phenomenon, Vec<usize>, Option<u32>, Option<u32>, Vec<consistency::isolation::Dependency>, bool) -> consistency::isolation::Witness = |phenomenon, transactions, key, element, cycle, is_shortest| consistency::isolation::Witness { phenomenon, transactions, key, element, cycle, is_shortest };
    let _: fn(&consistency::isolation::Witness) -> bool = consistency::isolation::Witness::needs_real_time;
    let _: fn(&consistency::isolation::Witness) -> &'static str = consistency::isolation::Witness::name;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for consistency::isolation::Witness {} }
}

fn of_consistency__isolation__analyze() {
    { async fn f(a0: &[consistency::isolation::Transaction], a1: consistency::isolation::Object, a2: &[consistency::isolation::Interval], a3: &util::Pace) -> Vec<consistency::isolation::Witness> { consistency::isolation::analyze(a0, a1, a2, a3).await } }
}

fn of_consistency__isolation__check() {
    let _: fn(&[consistency::isolation::Transaction]) -> Result<(), consistency::isolation::Finding> = consistency::isolation::check;
}

fn of_consistency__linearizability() {
    { use quorate_core::consistency::linearizability::Cell; }
    { use quorate_core::consistency::linearizability::History; }
    { use quorate_core::consistency::linearizability::HistoryError; }
    { use quorate_core::consistency::linearizability::HistoryNames; }
    { use quorate_core::consistency::linearizability::HistoryOp; }
    { use quorate_core::consistency::linearizability::Instant; }
    { use quorate_core::consistency::linearizability::Kind; }
    { use quorate_core::consistency::linearizability::Linear; }
    { use quorate_core::consistency::linearizability::Model; }
    { use quorate_core::consistency::linearizability::NewOperation; }
    { use quorate_core::consistency::linearizability::Proof; }
    { use quorate_core::consistency::linearizability::linearizable; }
}

fn of_consistency__linearizability__Cell() {
    let _: fn(consistency::linearizability::Cell) -> consistency::history::Cell = |it| it;
}

fn of_consistency__linearizability__History() {
    let _: fn(consistency::linearizability::History) -> consistency::history::History = |it| it;
}

fn of_consistency__linearizability__HistoryError() {
    let _: fn(consistency::linearizability::HistoryError) -> consistency::history::HistoryError = |it| it;
}

fn of_consistency__linearizability__HistoryNames() {
    { fn f<'a>(_: consistency::linearizability::HistoryNames<'a>) { let _: fn(consistency::linearizability::HistoryNames<'a>) -> consistency::history::HistoryNames<'a> = |it| it; } }
}

fn of_consistency__linearizability__HistoryOp() {
    let _: fn(consistency::linearizability::HistoryOp) -> consistency::history::HistoryOp = |it| it;
}

fn of_consistency__linearizability__Instant() {
    let _: fn(consistency::linearizability::Instant) -> consistency::history::Instant = |it| it;
}

fn of_consistency__linearizability__Kind() {
    let _: fn(consistency::linearizability::Kind) -> consistency::history::Kind = |it| it;
}

fn of_consistency__linearizability__Linear() {
    let _ = |it: &consistency::linearizability::Linear| { let consistency::linearizability::Linear { proof: _, sentence: _ } = it; };
    let _: fn(consistency::linearizability::Proof, String) -> consistency::linearizability::Linear = |proof, sentence| consistency::linearizability::Linear { proof, sentence };
    let _: fn(&consistency::linearizability::Linear) -> Option<bool> = consistency::linearizability::Linear::is_ok;
    { const fn f(a0: &consistency::linearizability::Linear) -> Option<bool> { consistency::linearizability::Linear::is_ok(a0) } }
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for consistency::linearizability::Linear {} }
}

fn of_consistency__linearizability__Model() {
    let _: fn(consistency::linearizability::Model) -> consistency::history::Model = |it| it;
}

fn of_consistency__linearizability__NewOperation() {
    { fn f<'a>(_: consistency::linearizability::NewOperation<'a>) { let _: fn(consistency::linearizability::NewOperation<'a>) -> consistency::history::NewOperation<'a> = |it| it; } }
}

fn of_consistency__linearizability__Proof() {
    let _ = |it: &consistency::linearizability::Proof| match *it { consistency::linearizability::Proof::Order(_) => {} consistency::linearizability::Proof::Witness { operations: _, key: _, is_shortest: _ } => {} consistency::linearizability::Proof::Undecided => {} };
    let _: fn(Vec<u32>) -> consistency::linearizability::Proof = consistency::linearizability::Proof::Order;
    let _: fn(Vec<u32>, Option<trace::TextAt>, bool) -> consistency::linearizability::Proof = |operations, key, is_shortest| consistency::linearizability::Proof::Witness { operations, key, is_shortest };
    let _: consistency::linearizability::Proof = consistency::linearizability::Proof::Undecided;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for consistency::linearizability::Proof {} }
}

fn of_consistency__linearizability__linearizable() {
    let _: fn(&consistency::history::History) -> consistency::linearizability::Linear = consistency::linearizability::linearizable;
}

fn of_consistency__lost() {
    let _: fn(&trace::Trace) -> Vec<consistency::Lost> = consistency::lost;
}

fn of_consistency__of_history() {
    let _: fn(&consistency::history::History) -> Vec<consistency::Verdict> = consistency::of_history;
}

fn of_consistency__report() {
    let _: fn(&trace::Trace) -> String = consistency::report;
}

fn of_consistency__stale_reads() {
    let _: fn(&trace::Trace) -> Vec<(trace::OpAt, trace::OpAt)> = consistency::stale_reads;
}

fn of_crdt() {
    { use quorate_core::crdt::Crdt; }
    { use quorate_core::crdt::Dot; }
    { use quorate_core::crdt::Footprint; }
    { use quorate_core::crdt::GCounter; }
    { use quorate_core::crdt::GSet; }
    { use quorate_core::crdt::Letter; }
    { use quorate_core::crdt::LwwMap; }
    { use quorate_core::crdt::LwwRegister; }
    { use quorate_core::crdt::MvRegister; }
    { use quorate_core::crdt::OrSet; }
    { use quorate_core::crdt::PnCounter; }
    { use quorate_core::crdt::ReplicaId; }
    { use quorate_core::crdt::Rga; }
    { use quorate_core::crdt::TextOp; }
    { use quorate_core::crdt::TwoPhaseSet; }
    { use quorate_core::crdt::transform; }
}

fn of_crdt__Crdt() {
    { struct Own<It>(It); impl<It: crdt::Crdt> crdt::Crdt for Own<It> where Self: Clone + Default { fn merge(self: &mut Self, _: &Self) { todo!() } fn footprint(self: &Self) -> crdt::Footprint { todo!() } } }
    { trait Is<It: crdt::Crdt>: Clone + Default {} impl<It: crdt::Crdt> Is<It> for It {} }
    { fn f<It: crdt::Crdt>() { let _: fn(&mut It, &It) = <It as crdt::Crdt>::merge; } }
    { fn f<It: crdt::Crdt>() { let _: fn(&It) -> crdt::Footprint = <It as crdt::Crdt>::footprint; } }
    { fn f<It: crdt::Crdt>() { let _: fn(&It, &It) -> It = <It as crdt::Crdt>::merged; } }
}

fn of_crdt__Dot() {
    let _ = |it: &crdt::Dot| { let crdt::Dot { counter: _, replica: _ } = it; };
    let _: fn(u64, crdt::ReplicaId) -> crdt::Dot = |counter, replica| crdt::Dot { counter, replica };
    { trait Is: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for crdt::Dot {} }
}

fn of_crdt__Footprint() {
    let _ = |it: &crdt::Footprint| { let crdt::Footprint { data: _, metadata: _, tombstones: _ } = it; };
    let _: fn(usize, usize, usize) -> crdt::Footprint = |data, metadata, tombstones| crdt::Footprint { data, metadata, tombstones };
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for crdt::Footprint {} }
}

fn of_crdt__GCounter() {
    let _ = |it: &crdt::GCounter| { let crdt::GCounter { counts: _ } = it; };
    let _: fn(std::collections::BTreeMap<crdt::ReplicaId, u64>) -> crdt::GCounter = |counts| crdt::GCounter { counts };
    let _: fn(&mut crdt::GCounter, crdt::ReplicaId, u64) = crdt::GCounter::add;
    let _: fn(&crdt::GCounter, crdt::ReplicaId) -> u64 = crdt::GCounter::count;
    let _: fn(&crdt::GCounter) -> u64 = crdt::GCounter::value;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + crdt::Crdt + std::fmt::Debug {} impl Is for crdt::GCounter {} }
}

fn of_crdt__GSet() {
    let _ = |it: &crdt::GSet| { let crdt::GSet(_) = it; };
    let _: fn(std::collections::BTreeSet<String>) -> crdt::GSet = crdt::GSet;
    let _: fn(&mut crdt::GSet, &str) = crdt::GSet::add;
    let _: for<'this> fn(&'this crdt::GSet) -> Vec<&'this str> = crdt::GSet::items;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + crdt::Crdt + std::fmt::Debug {} impl Is for crdt::GSet {} }
}

fn of_crdt__Letter() {
    let _ = |it: &crdt::Letter| { let crdt::Letter { after: _, value: _, is_deleted: _ } = it; };
    let _: fn(Option<crdt::Dot>, char, bool) -> crdt::Letter = |after, value, is_deleted| crdt::Letter { after, value, is_deleted };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for crdt::Letter {} }
}

fn of_crdt__LwwMap() {
    let _ = |it: &crdt::LwwMap| { let crdt::LwwMap { registers: _ } = it; };
    let _: fn(std::collections::BTreeMap<String, crdt::LwwRegister>) -> crdt::LwwMap = |registers| crdt::LwwMap { registers };
    let _: fn(&mut crdt::LwwMap, crdt::Dot, &str, Option<&str>) = crdt::LwwMap::set;
    { fn f<'this>(a0: &'this crdt::LwwMap) -> impl Iterator<Item = (&'this str, &'this str)> { crdt::LwwMap::entries(a0) } }
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + crdt::Crdt + std::fmt::Debug {} impl Is for crdt::LwwMap {} }
}

fn of_crdt__LwwRegister() {
    let _ = |it: &crdt::LwwRegister| { let crdt::LwwRegister { stamp: _, value: _ } = it; };
    let _: fn(crdt::Dot, Option<String>) -> crdt::LwwRegister = |stamp, value| crdt::LwwRegister { stamp, value };
    let _: fn(&mut crdt::LwwRegister, crdt::Dot, Option<&str>) = crdt::LwwRegister::set;
    { trait Is: Clone + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + crdt::Crdt + std::fmt::Debug {} impl Is for crdt::LwwRegister {} }
}

fn of_crdt__MvRegister() {
    let _ = |it: &crdt::MvRegister| { let crdt::MvRegister { values: _, seen: _ } = it; };
    let _: fn(std::collections::BTreeMap<crdt::Dot, String>, crdt::GCounter) -> crdt::MvRegister = |values, seen| crdt::MvRegister { values, seen };
    let _: fn(&mut crdt::MvRegister, crdt::ReplicaId, &str) = crdt::MvRegister::set;
    let _: for<'this> fn(&'this crdt::MvRegister) -> Vec<&'this str> = crdt::MvRegister::items;
    let _: fn(&crdt::MvRegister, crdt::Dot) -> bool = crdt::MvRegister::has_seen;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + crdt::Crdt + std::fmt::Debug {} impl Is for crdt::MvRegister {} }
}

fn of_crdt__OrSet() {
    let _ = |it: &crdt::OrSet| { let crdt::OrSet { added: _, removed: _ } = it; };
    let _: fn(std::collections::BTreeMap<crdt::Dot, String>, std::collections::BTreeSet<crdt::Dot>) -> crdt::OrSet = |added, removed| crdt::OrSet { added, removed };
    let _: fn(&mut crdt::OrSet, crdt::ReplicaId, &str) = crdt::OrSet::add;
    let _: fn(&mut crdt::OrSet, &str) = crdt::OrSet::remove;
    let _: for<'this> fn(&'this crdt::OrSet) -> Vec<&'this str> = crdt::OrSet::items;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + crdt::Crdt + std::fmt::Debug {} impl Is for crdt::OrSet {} }
}

fn of_crdt__PnCounter() {
    let _ = |it: &crdt::PnCounter| { let crdt::PnCounter { increments: _, decrements: _ } = it; };
    let _: fn(crdt::GCounter, crdt::GCounter) -> crdt::PnCounter = |increments, decrements| crdt::PnCounter { increments, decrements };
    let _: fn(&mut crdt::PnCounter, crdt::ReplicaId, i64) = crdt::PnCounter::add;
    let _: fn(&crdt::PnCounter) -> i64 = crdt::PnCounter::value;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + crdt::Crdt + std::fmt::Debug {} impl Is for crdt::PnCounter {} }
}

fn of_crdt__ReplicaId() {
    let _ = |it: &crdt::ReplicaId| { let crdt::ReplicaId(_) = it; };
    let _: fn(u32) -> crdt::ReplicaId = crdt::ReplicaId;
    { trait Is: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for crdt::ReplicaId {} }
}

fn of_crdt__Rga() {
    let _ = |it: &crdt::Rga| { let crdt::Rga { letters: _, clock: _ } = it; };
    let _: fn(std::collections::BTreeMap<crdt::Dot, crdt::Letter>, u64) -> crdt::Rga = |letters, clock| crdt::Rga { letters, clock };
    let _: fn(&mut crdt::Rga, crdt::ReplicaId, usize, &str) = crdt::Rga::insert;
    let _: fn(&mut crdt::Rga, usize, usize) = crdt::Rga::delete;
    let _: fn(&mut crdt::Rga, crdt::ReplicaId, &str) = crdt::Rga::replace;
    let _: fn(&crdt::Rga) -> String = crdt::Rga::text;
    let _: fn(&crdt::Rga) -> Vec<(crdt::Dot, crdt::Letter)> = crdt::Rga::sequence;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + crdt::Crdt + std::fmt::Debug {} impl Is for crdt::Rga {} }
}

fn of_crdt__TextOp() {
    let _ = |it: &crdt::TextOp| match *it { crdt::TextOp::Insert(_, _) => {} crdt::TextOp::Delete(_) => {} crdt::TextOp::Nothing => {} };
    let _: fn(usize, char) -> crdt::TextOp = crdt::TextOp::Insert;
    let _: fn(usize) -> crdt::TextOp = crdt::TextOp::Delete;
    let _: crdt::TextOp = crdt::TextOp::Nothing;
    let _: fn(crdt::TextOp, &mut Vec<char>) = crdt::TextOp::apply;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for crdt::TextOp {} }
}

fn of_crdt__TwoPhaseSet() {
    let _ = |it: &crdt::TwoPhaseSet| { let crdt::TwoPhaseSet { added: _, removed: _ } = it; };
    let _: fn(crdt::GSet, crdt::GSet) -> crdt::TwoPhaseSet = |added, removed| crdt::TwoPhaseSet { added, removed };
    let _: fn(&mut crdt::TwoPhaseSet, &str) = crdt::TwoPhaseSet::add;
    let _: fn(&mut crdt::TwoPhaseSet, &str) = crdt::TwoPhaseSet::remove;
    let _: for<'this> fn(&'this crdt::TwoPhaseSet) -> Vec<&'this str> = crdt::TwoPhaseSet::items;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + crdt::Crdt + std::fmt::Debug {} impl Is for crdt::TwoPhaseSet {} }
}

fn of_crdt__transform() {
    let _: fn([Vec<crdt::TextOp>; 2]) -> [Vec<crdt::TextOp>; 2] = crdt::transform;
}

fn of_failure_detector() {
    { use quorate_core::failure_detector::Detector; }
    { use quorate_core::failure_detector::DetectorError; }
    { use quorate_core::failure_detector::Watch; }
}

fn of_failure_detector__Detector() {
    let _ = |it: &failure_detector::Detector| match *it { failure_detector::Detector::Timeout(_) => {} failure_detector::Detector::PhiExponential(_) => {} failure_detector::Detector::PhiNormal(_) => {} failure_detector::Detector::PhiLogistic(_) => {} failure_detector::Detector::None => {} };
    let _: fn(u64) -> failure_detector::Detector = failure_detector::Detector::Timeout;
    let _: fn(u32) -> failure_detector::Detector = failure_detector::Detector::PhiExponential;
    let _: fn(u32) -> failure_detector::Detector = failure_detector::Detector::PhiNormal;
    let _: fn(u32) -> failure_detector::Detector = failure_detector::Detector::PhiLogistic;
    let _: failure_detector::Detector = failure_detector::Detector::None;
    let _: fn(failure_detector::Detector) -> Result<(), failure_detector::DetectorError> = failure_detector::Detector::check;
    let _: fn(&failure_detector::Detector, u64, u64) -> failure_detector::Watch = failure_detector::Detector::start;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display {} impl Is for failure_detector::Detector {} }
}

fn of_failure_detector__DetectorError() {
    let _ = |it: &failure_detector::DetectorError| match *it { failure_detector::DetectorError::Timeout(_) => {} failure_detector::DetectorError::Threshold(_) => {} };
    let _: fn(u64) -> failure_detector::DetectorError = failure_detector::DetectorError::Timeout;
    let _: fn(u32) -> failure_detector::DetectorError = failure_detector::DetectorError::Threshold;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display {} impl Is for failure_detector::DetectorError {} }
}

fn of_failure_detector__Watch() {
    let _: fn(&mut failure_detector::Watch, u64) = failure_detector::Watch::heard;
    let _: fn(&failure_detector::Watch, u64) -> f64 = failure_detector::Watch::phi;
    let _: fn(&failure_detector::Watch) -> Option<f64> = failure_detector::Watch::threshold;
    let _: fn(&failure_detector::Watch) -> Option<u64> = failure_detector::Watch::suspects_at;
    let _: fn(&failure_detector::Watch, u64) -> bool = failure_detector::Watch::suspects;
    { trait Is: Clone + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for failure_detector::Watch {} }
}

fn of_fault_tolerance() {
    { use quorate_core::fault_tolerance::Breaking; }
    { use quorate_core::fault_tolerance::BreakingSets; }
    { use quorate_core::fault_tolerance::Counted; }
    { use quorate_core::fault_tolerance::ExpectedAvailability; }
    { use quorate_core::fault_tolerance::FailureChances; }
    { use quorate_core::fault_tolerance::Grain; }
    { use quorate_core::fault_tolerance::LevelAvailability; }
    { use quorate_core::fault_tolerance::Loads; }
    { use quorate_core::fault_tolerance::Outage; }
    { use quorate_core::fault_tolerance::PartitionState; }
    { use quorate_core::fault_tolerance::PartitionStatus; }
    { use quorate_core::fault_tolerance::RackLoss; }
    { use quorate_core::fault_tolerance::Survival; }
    { use quorate_core::fault_tolerance::loss; }
    { use quorate_core::fault_tolerance::masters; }
}

fn of_fault_tolerance__Breaking() {
    let _: fn((&topology::Topology, &placement::Table, &placement::Copies), fault_tolerance::Grain, (quorum::Level, quorum::Operation), &[bool]) -> fault_tolerance::Breaking = fault_tolerance::Breaking::new;
    let _: fn((&topology::Topology, &placement::Table, &placement::Copies), &[u32], fault_tolerance::Grain, &[(quorum::Level, quorum::Operation)], &[bool]) -> fault_tolerance::Breaking = fault_tolerance::Breaking::with_voters;
    let _: fn(&fault_tolerance::Breaking) -> u32 = fault_tolerance::Breaking::units;
    let _: for<'this> fn(&'this fault_tolerance::Breaking) -> Option<&'this [u32]> = fault_tolerance::Breaking::smallest;
    let _: fn(&fault_tolerance::Breaking) -> Vec<u32> = fault_tolerance::Breaking::critical;
    let _: fn(&fault_tolerance::Breaking, u32, u64) -> fault_tolerance::BreakingSets = fault_tolerance::Breaking::of_size;
    let _: fn(&fault_tolerance::Breaking, u32) -> Option<u128> = fault_tolerance::Breaking::total;
    let _: fn(&fault_tolerance::Breaking, u32) -> Option<u128> = fault_tolerance::Breaking::exactly;
    { trait Is: Send + Sync {} impl Is for fault_tolerance::Breaking {} }
}

fn of_fault_tolerance__BreakingSets() {
    let _ = |it: &fault_tolerance::BreakingSets| { let fault_tolerance::BreakingSets { size: _, count: _, total: _ } = it; };
    let _: fn(u32, fault_tolerance::Counted, Option<u128>) -> fault_tolerance::BreakingSets = |size, count, total| fault_tolerance::BreakingSets { size, count, total };
    { trait Is: Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for fault_tolerance::BreakingSets {} }
}

fn of_fault_tolerance__Counted() {
    let _ = |it: &fault_tolerance::Counted| match *it { fault_tolerance::Counted::Exact(_) => {} fault_tolerance::Counted::Estimated { samples: _, hits: _, low: _, high: _ } => {} };
    let _: fn(u128) -> fault_tolerance::Counted = fault_tolerance::Counted::Exact;
    let _: fn(u32, u32, f64, f64) -> fault_tolerance::Counted = |samples, hits, low, high| fault_tolerance::Counted::Estimated { samples, hits, low, high };
    { trait Is: Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for fault_tolerance::Counted {} }
}

fn of_fault_tolerance__ExpectedAvailability() {
    let _: fn(&topology::Topology, &placement::Table, &placement::Copies, Option<&[util::Count]>) -> fault_tolerance::ExpectedAvailability = fault_tolerance::ExpectedAvailability::new;
    let _: fn(&fault_tolerance::ExpectedAvailability, quorum::Level, quorum::Operation, fault_tolerance::FailureChances) -> f64 = fault_tolerance::ExpectedAvailability::share;
    { trait Is: Send + Sync {} impl Is for fault_tolerance::ExpectedAvailability {} }
}

fn of_fault_tolerance__FailureChances() {
    let _ = |it: &fault_tolerance::FailureChances| { let fault_tolerance::FailureChances { node: _, rack: _ } = it; };
    let _: fn(f64, f64) -> fault_tolerance::FailureChances = |node, rack| fault_tolerance::FailureChances { node, rack };
    { trait Is: Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for fault_tolerance::FailureChances {} }
}

fn of_fault_tolerance__Grain() {
    let _ = |it: &fault_tolerance::Grain| match *it { fault_tolerance::Grain::Nodes => {} fault_tolerance::Grain::Racks => {} fault_tolerance::Grain::Dcs => {} };
    let _: fault_tolerance::Grain = fault_tolerance::Grain::Nodes;
    let _: fault_tolerance::Grain = fault_tolerance::Grain::Racks;
    let _: fault_tolerance::Grain = fault_tolerance::Grain::Dcs;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for fault_tolerance::Grain {} }
}

fn of_fault_tolerance__LevelAvailability() {
    let _ = |it: &fault_tolerance::LevelAvailability| { let fault_tolerance::LevelAvailability { level: _, readable: _, writable: _, readable_share: _, writable_share: _ } = it; };
    let _: fn(quorum::Level, u32, u32, util::Share, util::Share) -> fault_tolerance::LevelAvailability = |level, readable, writable, readable_share, writable_share| fault_tolerance::LevelAvailability { level, readable, writable, readable_share, writable_share };
    let _: fn(fault_tolerance::LevelAvailability) -> fault_tolerance::LevelAvailability = fault_tolerance::LevelAvailability::without_any;
    { const fn f(a0: fault_tolerance::LevelAvailability) -> fault_tolerance::LevelAvailability { fault_tolerance::LevelAvailability::without_any(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for fault_tolerance::LevelAvailability {} }
}

fn of_fault_tolerance__Loads() {
    let _ = |it: &fault_tolerance::Loads| { let fault_tolerance::Loads { copies: _, leaders: _, weight: _, by_rack: _ } = it; };
    let _: fn(Vec<u32>, Vec<u32>, Vec<util::Count>, Vec<u32>) -> fault_tolerance::Loads = |copies, leaders, weight, by_rack| fault_tolerance::Loads { copies, leaders, weight, by_rack };
    let _: fn(&topology::Topology, &placement::Table, Option<&[util::Count]>, &fault_tolerance::Survival) -> fault_tolerance::Loads = fault_tolerance::Loads::new;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for fault_tolerance::Loads {} }
}

fn of_fault_tolerance__Outage() {
    let _ = |it: &fault_tolerance::Outage| match *it { fault_tolerance::Outage::NoMajority { running: _, masters: _ } => {} fault_tolerance::Outage::Uncovered { partition: _ } => {} };
    let _: fn(u32, u32) -> fault_tolerance::Outage = |running, masters| fault_tolerance::Outage::NoMajority { running, masters };
    let _: fn(usize) -> fault_tolerance::Outage = |partition| fault_tolerance::Outage::Uncovered { partition };
    let _: fn(&placement::Table, &fault_tolerance::Survival, &[bool]) -> Option<fault_tolerance::Outage> = fault_tolerance::Outage::of_redis;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for fault_tolerance::Outage {} }
}

fn of_fault_tolerance__PartitionState() {
    let _ = |it: &fault_tolerance::PartitionState| match *it { fault_tolerance::PartitionState::Fine => {} fault_tolerance::PartitionState::Fewer => {} fault_tolerance::PartitionState::Lost => {} };
    let _: fault_tolerance::PartitionState = fault_tolerance::PartitionState::Fine;
    let _: fault_tolerance::PartitionState = fault_tolerance::PartitionState::Fewer;
    let _: fault_tolerance::PartitionState = fault_tolerance::PartitionState::Lost;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for fault_tolerance::PartitionState {} }
}

fn of_fault_tolerance__PartitionStatus() {
    let _: fn(&fault_tolerance::PartitionStatus) -> *const u32 = |it| &raw const it.placed;
    let _: fn(&fault_tolerance::PartitionStatus) -> *const u32 = |it| &raw const it.living;
    let _: fn(&fault_tolerance::PartitionStatus) -> *const Option<u32> = |it| &raw const it.leader;
    let _: fn(fault_tolerance::PartitionStatus) -> fault_tolerance::PartitionState = fault_tolerance::PartitionStatus::state;
    { const fn f(a0: fault_tolerance::PartitionStatus) -> fault_tolerance::PartitionState { fault_tolerance::PartitionStatus::state(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for fault_tolerance::PartitionStatus {} }
}

fn of_fault_tolerance__RackLoss() {
    let _ = |it: &fault_tolerance::RackLoss| { let fault_tolerance::RackLoss { all_in_one: _, two_or_more: _, lost: _, majority_lost: _ } = it; };
    let _: fn(util::Share, util::Share, util::Share, util::Share) -> fault_tolerance::RackLoss = |all_in_one, two_or_more, lost, majority_lost| fault_tolerance::RackLoss { all_in_one, two_or_more, lost, majority_lost };
    let _: fn(&[u32], u32) -> Option<fault_tolerance::RackLoss> = fault_tolerance::RackLoss::new;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for fault_tolerance::RackLoss {} }
}

fn of_fault_tolerance__Survival() {
    let _: fn(&topology::Topology, &placement::Table, &placement::Copies, Option<&[util::Count]>, &[bool]) -> fault_tolerance::Survival = fault_tolerance::Survival::new;
    let _: for<'this> fn(&'this fault_tolerance::Survival) -> &'this [fault_tolerance::PartitionStatus] = fault_tolerance::Survival::partitions;
    let _: fn(&fault_tolerance::Survival) -> u32 = fault_tolerance::Survival::nodes_on;
    { const fn f(a0: &fault_tolerance::Survival) -> u32 { fault_tolerance::Survival::nodes_on(a0) } }
    let _: fn(&fault_tolerance::Survival, usize) -> Option<u32> = fault_tolerance::Survival::led_by;
    let _: fn(&fault_tolerance::Survival) -> (u32, util::Share) = fault_tolerance::Survival::lost;
    let _: fn(&fault_tolerance::Survival) -> (u32, util::Share) = fault_tolerance::Survival::under_replicated;
    let _: fn(&fault_tolerance::Survival, &fault_tolerance::Survival) -> Vec<u32> = fault_tolerance::Survival::leaders_changed;
    let _: fn(&fault_tolerance::Survival, usize, quorum::Level, quorum::Operation) -> bool = fault_tolerance::Survival::is_available;
    { fn f(a0: &fault_tolerance::Survival, a1: quorum::Level, a2: quorum::Operation) -> impl Fn(usize) -> bool { fault_tolerance::Survival::available(a0, a1, a2) } }
    let _: fn(&fault_tolerance::Survival, quorum::Level) -> fault_tolerance::LevelAvailability = fault_tolerance::Survival::at;
    let _: fn(&fault_tolerance::Survival, u32) -> Vec<fault_tolerance::LevelAvailability> = fault_tolerance::Survival::at_all_levels;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for fault_tolerance::Survival {} }
}

fn of_fault_tolerance__loss() {
    { use quorate_core::fault_tolerance::loss::copysets; }
    { use quorate_core::fault_tolerance::loss::of_copysets; }
    { use quorate_core::fault_tolerance::loss::of_random; }
    { use quorate_core::fault_tolerance::loss::of_random_distinct; }
    { use quorate_core::fault_tolerance::loss::of_sets; }
}

fn of_fault_tolerance__loss__copysets() {
    let _: fn(u32, u32, u32) -> u64 = fault_tolerance::loss::copysets;
}

fn of_fault_tolerance__loss__of_copysets() {
    let _: fn(u32, u32, u32, u32) -> f64 = fault_tolerance::loss::of_copysets;
}

fn of_fault_tolerance__loss__of_random() {
    let _: fn(u32, u32, u32, u64) -> f64 = fault_tolerance::loss::of_random;
}

fn of_fault_tolerance__loss__of_random_distinct() {
    let _: fn(u32, u32, u32, u64) -> f64 = fault_tolerance::loss::of_random_distinct;
}

fn of_fault_tolerance__loss__of_sets() {
    let _: fn(u32, u32, u32, f64) -> f64 = fault_tolerance::loss::of_sets;
}

fn of_fault_tolerance__masters() {
    let _: fn(&placement::Table) -> Vec<u32> = fault_tolerance::masters;
}

fn of_forecast() {
    { use quorate_core::forecast::Assumption; }
    { use quorate_core::forecast::Estimate; }
    { use quorate_core::forecast::Failure; }
    { use quorate_core::forecast::Forecast; }
    { use quorate_core::forecast::Row; }
    { use quorate_core::forecast::Source; }
    { use quorate_core::forecast::review; }
}

fn of_forecast__Assumption() {
    let _ = |it: &forecast::Assumption| match *it { forecast::Assumption::WritesPerSecond(_, _) => {} forecast::Assumption::Fails(_, _) => {} forecast::Assumption::NeverFails(_) => {} forecast::Assumption::Independent => {} forecast::Assumption::DisksSurvive => {} forecast::Assumption::LeadsFirst(_) => {} forecast::Assumption::TwoAtOnce(_) => {} forecast::Assumption::Trials(_) => {} };
    let _: fn(f64, forecast::Source) -> forecast::Assumption = forecast::Assumption::WritesPerSecond;
    let _: fn(scenario::Domain, scenario::FailureRate) -> forecast::Assumption = forecast::Assumption::Fails;
    let _: fn(scenario::Domain) -> forecast::Assumption = forecast::Assumption::NeverFails;
    let _: forecast::Assumption = forecast::Assumption::Independent;
    let _: forecast::Assumption = forecast::Assumption::DisksSurvive;
    let _: fn(util::NodeId) -> forecast::Assumption = forecast::Assumption::LeadsFirst;
    let _: fn(f64) -> forecast::Assumption = forecast::Assumption::TwoAtOnce;
    let _: fn(u32) -> forecast::Assumption = forecast::Assumption::Trials;
    { trait Is: Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for forecast::Assumption {} }
}

fn of_forecast__Estimate() {
    let _ = |it: &forecast::Estimate| { let forecast::Estimate { mean: _, error: _, trials: _ } = it; };
    let _: fn(f64, f64, u32) -> forecast::Estimate = |mean, error, trials| forecast::Estimate { mean, error, trials };
    let _: fn(forecast::Estimate) -> f64 = forecast::Estimate::spread;
    { trait Is: Clone + Copy + Default + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for forecast::Estimate {} }
}

fn of_forecast__Failure() {
    let _ = |it: &forecast::Failure| match *it { forecast::Failure::WithLeader(_) => {} forecast::Failure::Other(_, _) => {} forecast::Failure::TwoAtOnce => {} };
    let _: fn(scenario::Domain) -> forecast::Failure = forecast::Failure::WithLeader;
    let _: fn(scenario::Domain, u32) -> forecast::Failure = forecast::Failure::Other;
    let _: forecast::Failure = forecast::Failure::TwoAtOnce;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for forecast::Failure {} }
}

fn of_forecast__Forecast() {
    let _ = |it: &forecast::Forecast| { let forecast::Forecast { rows: _, assumptions: _ } = it; };
    let _: fn(Vec<forecast::Row>, Vec<forecast::Assumption>) -> forecast::Forecast = |rows, assumptions| forecast::Forecast { rows, assumptions };
    let _: fn(&scenario::Scenario, usize) -> Result<forecast::Forecast, String> = forecast::Forecast::new;
    let _: fn(&scenario::Scenario, usize) -> Option<&'static str> = forecast::Forecast::obstacle;
    { async fn f(a0: &scenario::Scenario, a1: usize, a2: &util::Pace) -> Result<forecast::Forecast, String> { forecast::Forecast::run(a0, a1, a2).await } }
    let _: fn(&forecast::Forecast) -> forecast::Estimate = forecast::Forecast::lost_per_year;
    let _: fn(&forecast::Forecast) -> forecast::Estimate = forecast::Forecast::minutes_per_year;
    { trait Is: Clone + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for forecast::Forecast {} }
}

fn of_forecast__Row() {
    let _ = |it: &forecast::Row| { let forecast::Row { failure: _, per_year: _, lost: _, outage_ns: _, is_stuck: _, is_always_stuck: _, loses_oldest: _, example: _ } = it; };
    let _: fn(forecast::Failure, f64, forecast::Estimate, forecast::Estimate, bool, bool, bool, Option<scenario::Scenario>) -> forecast::Row = |failure, per_year, lost, outage_ns, is_stuck, is_always_stuck, loses_oldest, example| forecast::Row { failure, per_year, lost, outage_ns, is_stuck, is_always_stuck, loses_oldest, example };
    let _: fn(&forecast::Row) -> bool = forecast::Row::is_rare;
    let _: fn(&forecast::Row) -> forecast::Estimate = forecast::Row::lost_per_year;
    let _: fn(&forecast::Row) -> forecast::Estimate = forecast::Row::minutes_per_year;
    { trait Is: Clone + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for forecast::Row {} }
}

fn of_forecast__Source() {
    let _ = |it: &forecast::Source| match *it { forecast::Source::Reader => {} forecast::Source::Load => {} forecast::Source::Guess => {} };
    let _: forecast::Source = forecast::Source::Reader;
    let _: forecast::Source = forecast::Source::Load;
    let _: forecast::Source = forecast::Source::Guess;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for forecast::Source {} }
}

fn of_forecast__review() {
    { use quorate_core::forecast::review::Case; }
    { use quorate_core::forecast::review::Depth; }
    { use quorate_core::forecast::review::Rates; }
    { use quorate_core::forecast::review::Review; }
    { use quorate_core::forecast::review::WriteTimes; }
}

fn of_forecast__review__Case() {
    let _ = |it: &forecast::review::Case| { let forecast::review::Case { domain: _, nodes: _, rate: _, row: _, degraded_ns: _ } = it; };
    let _: fn(scenario::Domain, Vec<util::NodeId>, scenario::FailureRate, forecast::Row, Option<u64>) -> forecast::review::Case = |domain, nodes, rate, row, degraded_ns| forecast::review::Case { domain, nodes, rate, row, degraded_ns };
    let _: fn(&forecast::review::Case) -> bool = forecast::review::Case::loses_writes;
    let _: fn(&forecast::review::Case) -> bool = forecast::review::Case::stops_writes;
    { trait Is: Clone + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for forecast::review::Case {} }
}

fn of_forecast__review__Depth() {
    let _ = |it: &forecast::review::Depth| match *it { forecast::review::Depth::Rough => {} forecast::review::Depth::Year => {} forecast::review::Depth::Details => {} };
    let _: forecast::review::Depth = forecast::review::Depth::Rough;
    let _: forecast::review::Depth = forecast::review::Depth::Year;
    let _: forecast::review::Depth = forecast::review::Depth::Details;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for forecast::review::Depth {} }
}

fn of_forecast__review__Rates() {
    let _ = |it: &forecast::review::Rates| { let forecast::review::Rates { node: _, dc: _ } = it; };
    let _: fn(scenario::FailureRate, scenario::FailureRate) -> forecast::review::Rates = |node, dc| forecast::review::Rates { node, dc };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for forecast::review::Rates {} }
}

fn of_forecast__review__Review() {
    let _ = |it: &forecast::review::Review| { let forecast::review::Review { write_times: _, cases: _, pairs: _, overlaps_per_year: _, overlap: _ } = it; };
    let _: fn(forecast::review::WriteTimes, Vec<forecast::review::Case>, Vec<forecast::review::Case>, f64, Option<forecast::Row>) -> forecast::review::Review = |write_times, cases, pairs, overlaps_per_year, overlap| forecast::review::Review { write_times, cases, pairs, overlaps_per_year, overlap };
    { async fn f(a0: &scenario::Scenario, a1: forecast::review::Rates, a2: forecast::review::Depth, a3: &util::Pace) -> Result<forecast::review::Review, String> { forecast::review::Review::run(a0, a1, a2, a3).await } }
    { fn f<'this>(a0: &'this forecast::review::Review) -> impl Iterator<Item = &'this forecast::Row> { forecast::review::Review::rows(a0) } }
    let _: fn(&forecast::review::Review) -> forecast::Estimate = forecast::review::Review::lost_per_year;
    let _: fn(&forecast::review::Review) -> forecast::Estimate = forecast::review::Review::minutes_per_year;
    let _: fn(&forecast::review::Review) -> bool = forecast::review::Review::needs_operator;
    { trait Is: Clone + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for forecast::review::Review {} }
}

fn of_forecast__review__WriteTimes() {
    let _ = |it: &forecast::review::WriteTimes| { let forecast::review::WriteTimes { median_ns: _, p99_ns: _, p999_ns: _, writes: _ } = it; };
    let _: fn(u64, u64, u64, u32) -> forecast::review::WriteTimes = |median_ns, p99_ns, p999_ns, writes| forecast::review::WriteTimes { median_ns, p99_ns, p999_ns, writes };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for forecast::review::WriteTimes {} }
}

fn of_front() {
    { use quorate_core::front::Check; }
    { use quorate_core::front::Error; }
    { use quorate_core::front::Report; }
    { use quorate_core::front::Request; }
    { use quorate_core::front::Setup; }
    { use quorate_core::front::run; }
}

fn of_front__Check() {
    let _: for<'this> fn(&'this front::Check) -> &'this str = front::Check::name;
    let _: fn(&front::Check) -> Option<bool> = front::Check::passed;
    { const fn f(a0: &front::Check) -> Option<bool> { front::Check::passed(a0) } }
    { trait Is: Clone + Send + Sync + std::fmt::Debug + std::fmt::Display {} impl Is for front::Check {} }
}

fn of_front__Error() {
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display {} impl Is for front::Error {} }
}

fn of_front__Report() {
    let _: for<'this> fn(&'this front::Report) -> &'this [front::Setup] = front::Report::setups;
    let _: for<'this> fn(&'this front::Report) -> &'this [front::Check] = front::Report::expectations;
    let _: for<'this> fn(&'this front::Report) -> &'this [String] = front::Report::warnings;
    let _: fn(&front::Report, &str) -> Result<Vec<String>, front::Error> = front::Report::replicas_of;
    let _: fn(&front::Report) -> String = front::Report::address;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for front::Report {} }
}

fn of_front__Request() {
    let _: fn(&front::Request) -> Option<bool> = front::Request::succeeded;
    { const fn f(a0: &front::Request) -> Option<bool> { front::Request::succeeded(a0) } }
    let _: for<'this> fn(&'this front::Request) -> Option<&'this str> = front::Request::value;
    let _: fn(&front::Request) -> Option<std::time::Duration> = front::Request::latency;
    { const fn f(a0: &front::Request) -> Option<std::time::Duration> { front::Request::latency(a0) } }
    { trait Is: Clone + Send + Sync + std::fmt::Debug + std::fmt::Display {} impl Is for front::Request {} }
}

fn of_front__Setup() {
    let _: for<'this> fn(&'this front::Setup) -> &'this str = front::Setup::name;
    let _: for<'this> fn(&'this front::Setup) -> &'this [front::Request] = front::Setup::requests;
    let _: for<'this> fn(&'this front::Setup) -> &'this [String] = front::Setup::lost_writes;
    let _: for<'this> fn(&'this front::Setup) -> &'this [front::Check] = front::Setup::guarantees;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for front::Setup {} }
}

fn of_front__run() {
    let _: fn(&str) -> Result<front::Report, front::Error> = front::run;
}

fn of_hash() {
    { use quorate_core::hash::DecimalError; }
    { use quorate_core::hash::HashFn; }
    { use quorate_core::hash::HashValue; }
    { use quorate_core::hash::KeySequence; }
    { use quorate_core::hash::Lines; }
    { use quorate_core::hash::hash_tag; }
}

fn of_hash__DecimalError() {
    let _ = |it: &hash::DecimalError| match *it { hash::DecimalError::NotANumber => {} hash::DecimalError::Outside { function: _ } => {} };
    let _: hash::DecimalError = hash::DecimalError::NotANumber;
    let _: fn(hash::HashFn) -> hash::DecimalError = |function| hash::DecimalError::Outside { function };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display {} impl Is for hash::DecimalError {} }
}

fn of_hash__HashFn() {
    let _ = |it: &hash::HashFn| match *it { hash::HashFn::Murmur3Cassandra => {} hash::HashFn::Murmur3X64 => {} hash::HashFn::Murmur3X86 => {} hash::HashFn::Murmur2 => {} hash::HashFn::Crc16 => {} hash::HashFn::Crc32 => {} hash::HashFn::Md5 => {} hash::HashFn::Sha1 => {} hash::HashFn::Xxh64 => {} hash::HashFn::Fnv1a32 => {} hash::HashFn::Fnv1a64 => {} hash::HashFn::JavaString => {} };
    let _: hash::HashFn = hash::HashFn::Murmur3Cassandra;
    let _: hash::HashFn = hash::HashFn::Murmur3X64;
    let _: hash::HashFn = hash::HashFn::Murmur3X86;
    let _: hash::HashFn = hash::HashFn::Murmur2;
    let _: hash::HashFn = hash::HashFn::Crc16;
    let _: hash::HashFn = hash::HashFn::Crc32;
    let _: hash::HashFn = hash::HashFn::Md5;
    let _: hash::HashFn = hash::HashFn::Sha1;
    let _: hash::HashFn = hash::HashFn::Xxh64;
    let _: hash::HashFn = hash::HashFn::Fnv1a32;
    let _: hash::HashFn = hash::HashFn::Fnv1a64;
    let _: hash::HashFn = hash::HashFn::JavaString;
    let _: &'static [hash::HashFn] = hash::HashFn::ALL;
    let _: fn(hash::HashFn) -> &'static str = hash::HashFn::id;
    { const fn f(a0: hash::HashFn) -> &'static str { hash::HashFn::id(a0) } }
    let _: fn(hash::HashFn) -> &'static str = hash::HashFn::label;
    { const fn f(a0: hash::HashFn) -> &'static str { hash::HashFn::label(a0) } }
    let _: fn(hash::HashFn) -> &'static str = hash::HashFn::note;
    { const fn f(a0: hash::HashFn) -> &'static str { hash::HashFn::note(a0) } }
    let _: fn(hash::HashFn) -> u32 = hash::HashFn::bits;
    { const fn f(a0: hash::HashFn) -> u32 { hash::HashFn::bits(a0) } }
    let _: fn(hash::HashFn) -> u32 = hash::HashFn::ring_bits;
    { const fn f(a0: hash::HashFn) -> u32 { hash::HashFn::ring_bits(a0) } }
    let _: fn(hash::HashFn) -> bool = hash::HashFn::is_signed;
    { const fn f(a0: hash::HashFn) -> bool { hash::HashFn::is_signed(a0) } }
    let _: fn(hash::HashFn) -> bool = hash::HashFn::scatters;
    { const fn f(a0: hash::HashFn) -> bool { hash::HashFn::scatters(a0) } }
    let _: fn(hash::HashFn, &[u8]) -> hash::HashValue = hash::HashFn::hash;
    let _: fn(hash::HashFn, &[u16]) -> hash::HashValue = hash::HashFn::hash_utf16;
    let _: fn(hash::HashFn, &[u8]) -> util::Point = hash::HashFn::point;
    let _: fn(hash::HashFn, hash::HashValue, u32) -> u32 = hash::HashFn::residue;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for hash::HashFn {} }
}

fn of_hash__HashValue() {
    let _: fn(util::Point) -> hash::HashValue = hash::HashValue::from_point;
    { const fn f(a0: util::Point) -> hash::HashValue { hash::HashValue::from_point(a0) } }
    let _: fn(util::Point, hash::HashFn) -> hash::HashValue = hash::HashValue::last_at;
    { const fn f(a0: util::Point, a1: hash::HashFn) -> hash::HashValue { hash::HashValue::last_at(a0, a1) } }
    let _: fn(hash::HashValue) -> util::Point = hash::HashValue::point;
    { const fn f(a0: hash::HashValue) -> util::Point { hash::HashValue::point(a0) } }
    let _: fn(hash::HashValue, hash::HashFn) -> String = hash::HashValue::decimal;
    let _: fn(hash::HashValue, hash::HashFn) -> String = hash::HashValue::hexadecimal;
    let _: fn(&str, hash::HashFn) -> Result<hash::HashValue, hash::DecimalError> = hash::HashValue::parse;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for hash::HashValue {} }
}

fn of_hash__KeySequence() {
    let _: fn(hash::HashFn, &str) -> hash::KeySequence = hash::KeySequence::new;
    let _: fn(&mut hash::KeySequence, usize, &mut Vec<util::Point>) = hash::KeySequence::push_points;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for hash::KeySequence {} }
}

fn of_hash__Lines() {
    { fn f<'a>(_: &'a [u8]) { let _: fn(&'a [u8]) -> hash::Lines<'a> = hash::Lines::<'a>::new; } }
    { fn f<'a>(_: &hash::Lines<'a>) { let _: fn(&hash::Lines<'a>) -> usize = hash::Lines::<'a>::len; } }
    { fn f<'a>(_: &hash::Lines<'a>) { let _: fn(&hash::Lines<'a>) -> bool = hash::Lines::<'a>::is_empty; } }
    { fn f<'a>(a0: &hash::Lines<'a>, a1: std::ops::Range<usize>) -> impl Iterator<Item = &'a [u8]> { hash::Lines::<'a>::keys(a0, a1) } }
    { fn f<'a>(_: &hash::Lines<'a>) { let _: fn(&hash::Lines<'a>, std::ops::Range<usize>, hash::HashFn, &mut Vec<util::Point>) = hash::Lines::<'a>::push_points; } }
    { trait Is<'a>: Clone + Send + Sync + std::fmt::Debug {} impl<'a> Is<'a> for hash::Lines<'a> {} }
}

fn of_hash__hash_tag() {
    let _: fn(&[u8]) -> &[u8] = hash::hash_tag;
}

fn of_key_lookup() {
    { use quorate_core::key_lookup::Cell; }
    { use quorate_core::key_lookup::Column; }
    { use quorate_core::key_lookup::Encoding; }
    { use quorate_core::key_lookup::Explanation; }
    { use quorate_core::key_lookup::Field; }
    { use quorate_core::key_lookup::Key; }
    { use quorate_core::key_lookup::KeyType; }
    { use quorate_core::key_lookup::Lookup; }
    { use quorate_core::key_lookup::Node; }
    { use quorate_core::key_lookup::NodeUse; }
    { use quorate_core::key_lookup::PinterestId; }
    { use quorate_core::key_lookup::Placement; }
    { use quorate_core::key_lookup::Product; }
    { use quorate_core::key_lookup::Refusal; }
    { use quorate_core::key_lookup::Request; }
    { use quorate_core::key_lookup::SYSTEMS; }
    { use quorate_core::key_lookup::Setting; }
    { use quorate_core::key_lookup::SettingKind; }
    { use quorate_core::key_lookup::Step; }
    { use quorate_core::key_lookup::System; }
    { use quorate_core::key_lookup::find; }
    { use quorate_core::key_lookup::hex; }
}

fn of_key_lookup__Cell() {
    let _ = |it: &key_lookup::Cell| { let key_lookup::Cell { label: _, owner: _, has_key: _ } = it; };
    let _: fn(String, Option<std::rc::Rc<str>>, bool) -> key_lookup::Cell = |label, owner, has_key| key_lookup::Cell { label, owner, has_key };
    { trait Is: Clone + std::fmt::Debug {} impl Is for key_lookup::Cell {} }
}

fn of_key_lookup__Column() {
    let _ = |it: &key_lookup::Column| { let key_lookup::Column { encoding: _, bytes: _ } = it; };
    let _: fn(key_lookup::Encoding, Vec<u8>) -> key_lookup::Column = |encoding, bytes| key_lookup::Column { encoding, bytes };
    let _: fn(&key_lookup::Column) -> i128 = key_lookup::Column::integer;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for key_lookup::Column {} }
}

fn of_key_lookup__Encoding() {
    let _ = |it: &key_lookup::Encoding| match *it { key_lookup::Encoding::Text => {} key_lookup::Encoding::Bytes => {} key_lookup::Encoding::Integer(_) => {} key_lookup::Encoding::Wide => {} key_lookup::Encoding::Varint => {} key_lookup::Encoding::Double => {} key_lookup::Encoding::Boolean => {} key_lookup::Encoding::Uuid => {} key_lookup::Encoding::ObjectId => {} key_lookup::Encoding::Timestamp => {} key_lookup::Encoding::Null => {} key_lookup::Encoding::MinKey => {} key_lookup::Encoding::MaxKey => {} key_lookup::Encoding::Hash => {} };
    let _: key_lookup::Encoding = key_lookup::Encoding::Text;
    let _: key_lookup::Encoding = key_lookup::Encoding::Bytes;
    let _: fn(u8) -> key_lookup::Encoding = key_lookup::Encoding::Integer;
    let _: key_lookup::Encoding = key_lookup::Encoding::Wide;
    let _: key_lookup::Encoding = key_lookup::Encoding::Varint;
    let _: key_lookup::Encoding = key_lookup::Encoding::Double;
    let _: key_lookup::Encoding = key_lookup::Encoding::Boolean;
    let _: key_lookup::Encoding = key_lookup::Encoding::Uuid;
    let _: key_lookup::Encoding = key_lookup::Encoding::ObjectId;
    let _: key_lookup::Encoding = key_lookup::Encoding::Timestamp;
    let _: key_lookup::Encoding = key_lookup::Encoding::Null;
    let _: key_lookup::Encoding = key_lookup::Encoding::MinKey;
    let _: key_lookup::Encoding = key_lookup::Encoding::MaxKey;
    let _: key_lookup::Encoding = key_lookup::Encoding::Hash;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for key_lookup::Encoding {} }
}

fn of_key_lookup__Explanation() {
    let _: fn(&key_lookup::Explanation) -> *const (&'static str, String) = |it| &raw const it.conclusion;
    let _: fn(&key_lookup::Explanation) -> *const Vec<key_lookup::Step> = |it| &raw const it.steps;
    let _: fn(&key_lookup::Explanation) -> *const Vec<key_lookup::Cell> = |it| &raw const it.cells;
    let _: fn(&key_lookup::Explanation) -> *const usize = |it| &raw const it.cell_count;
    { trait Is: Clone + Default + std::fmt::Debug {} impl Is for key_lookup::Explanation {} }
}

fn of_key_lookup__Field() {
    let _ = |it: &key_lookup::Field| match *it { key_lookup::Field::Key(_) => {} key_lookup::Field::Nodes => {} key_lookup::Field::Setting(_) => {} };
    let _: fn(usize) -> key_lookup::Field = key_lookup::Field::Key;
    let _: key_lookup::Field = key_lookup::Field::Nodes;
    let _: fn(&'static str) -> key_lookup::Field = key_lookup::Field::Setting;
    { fn f(a0: key_lookup::Field, a1: impl std::convert::Into<String>) -> key_lookup::Refusal { key_lookup::Field::refuses(a0, a1) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for key_lookup::Field {} }
}

fn of_key_lookup__Key() {
    let _: fn(key_lookup::Key) -> Vec<key_lookup::Column> = |it| it;
}

fn of_key_lookup__KeyType() {
    let _ = |it: &key_lookup::KeyType| { let key_lookup::KeyType { name: _, encoding: _ } = it; };
    let _: fn(&'static str, key_lookup::Encoding) -> key_lookup::KeyType = |name, encoding| key_lookup::KeyType { name, encoding };
    let _: fn(key_lookup::KeyType, &str) -> Result<key_lookup::Column, String> = key_lookup::KeyType::parse;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for key_lookup::KeyType {} }
}

fn of_key_lookup__Lookup() {
    let _ = |it: &key_lookup::Lookup| { let key_lookup::Lookup { placements: _, explanation: _ } = it; };
    let _: fn(Vec<key_lookup::Placement>, key_lookup::Explanation) -> key_lookup::Lookup = |placements, explanation| key_lookup::Lookup { placements, explanation };
    { trait Is: Clone + std::fmt::Debug {} impl Is for key_lookup::Lookup {} }
}

fn of_key_lookup__Node() {
    let _ = |it: &key_lookup::Node| { let key_lookup::Node { id: _, weight: _, tokens: _, dc: _, rack: _ } = it; };
    let _: fn(std::rc::Rc<str>, u32, Vec<i128>, Option<String>, Option<String>) -> key_lookup::Node = |id, weight, tokens, dc, rack| key_lookup::Node { id, weight, tokens, dc, rack };
    let _: fn(&str) -> key_lookup::Node = key_lookup::Node::new;
    let _: for<'this> fn(&'this key_lookup::Node) -> (&'this str, Option<u16>) = key_lookup::Node::address;
    { trait Is: Clone + std::fmt::Debug {} impl Is for key_lookup::Node {} }
}

fn of_key_lookup__NodeUse() {
    let _ = |it: &key_lookup::NodeUse| match *it { key_lookup::NodeUse::Nothing => {} key_lookup::NodeUse::Names => {} key_lookup::NodeUse::Weights => {} key_lookup::NodeUse::Tokens => {} };
    let _: key_lookup::NodeUse = key_lookup::NodeUse::Nothing;
    let _: key_lookup::NodeUse = key_lookup::NodeUse::Names;
    let _: key_lookup::NodeUse = key_lookup::NodeUse::Weights;
    let _: key_lookup::NodeUse = key_lookup::NodeUse::Tokens;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for key_lookup::NodeUse {} }
}

fn of_key_lookup__PinterestId() {
    let _ = |it: &key_lookup::PinterestId| { let key_lookup::PinterestId { shard: _, type_id: _, local_id: _ } = it; };
    let _: fn(u32, u32, u64) -> key_lookup::PinterestId = |shard, type_id, local_id| key_lookup::PinterestId { shard, type_id, local_id };
    let _: u32 = key_lookup::PinterestId::SHARD_BITS;
    let _: u32 = key_lookup::PinterestId::TYPE_BITS;
    let _: u32 = key_lookup::PinterestId::LOCAL_BITS;
    let _: &'static str = key_lookup::PinterestId::RULE;
    let _: fn(u64) -> Option<key_lookup::PinterestId> = key_lookup::PinterestId::decode;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for key_lookup::PinterestId {} }
}

fn of_key_lookup__Placement() {
    let _ = |it: &key_lookup::Placement| { let key_lookup::Placement { hash: _, partition: _, replicas: _ } = it; };
    let _: fn(String, Option<String>, Vec<std::rc::Rc<str>>) -> key_lookup::Placement = |hash, partition, replicas| key_lookup::Placement { hash, partition, replicas };
    let _: for<'this> fn(&'this key_lookup::Placement) -> Option<&'this str> = key_lookup::Placement::owner;
    { trait Is: Clone + Eq + PartialEq + std::fmt::Debug {} impl Is for key_lookup::Placement {} }
}

fn of_key_lookup__Product() {
    let _ = |it: &key_lookup::Product| match *it { key_lookup::Product::Cassandra => {} key_lookup::Product::Citus => {} key_lookup::Product::Couchbase => {} key_lookup::Product::Elasticsearch => {} key_lookup::Product::EnvoyMaglev => {} key_lookup::Product::EnvoyRing => {} key_lookup::Product::Kafka => {} key_lookup::Product::Ketama => {} key_lookup::Product::Librdkafka => {} key_lookup::Product::MongoDb => {} key_lookup::Product::MySqlHash => {} key_lookup::Product::MySqlKey => {} key_lookup::Product::Nginx => {} key_lookup::Product::Pinterest => {} key_lookup::Product::PostgreSql => {} key_lookup::Product::Pymemcache => {} key_lookup::Product::Redis => {} key_lookup::Product::Riak => {} key_lookup::Product::ScyllaDb => {} key_lookup::Product::Uhashring => {} key_lookup::Product::Vitess => {} };
    let _: key_lookup::Product = key_lookup::Product::Cassandra;
    let _: key_lookup::Product = key_lookup::Product::Citus;
    let _: key_lookup::Product = key_lookup::Product::Couchbase;
    let _: key_lookup::Product = key_lookup::Product::Elasticsearch;
    let _: key_lookup::Product = key_lookup::Product::EnvoyMaglev;
    let _: key_lookup::Product = key_lookup::Product::EnvoyRing;
    let _: key_lookup::Product = key_lookup::Product::Kafka;
    let _: key_lookup::Product = key_lookup::Product::Ketama;
    let _: key_lookup::Product = key_lookup::Product::Librdkafka;
    let _: key_lookup::Product = key_lookup::Product::MongoDb;
    let _: key_lookup::Product = key_lookup::Product::MySqlHash;
    let _: key_lookup::Product = key_lookup::Product::MySqlKey;
    let _: key_lookup::Product = key_lookup::Product::Nginx;
    let _: key_lookup::Product = key_lookup::Product::Pinterest;
    let _: key_lookup::Product = key_lookup::Product::PostgreSql;
    let _: key_lookup::Product = key_lookup::Product::Pymemcache;
    let _: key_lookup::Product = key_lookup::Product::Redis;
    let _: key_lookup::Product = key_lookup::Product::Riak;
    let _: key_lookup::Product = key_lookup::Product::ScyllaDb;
    let _: key_lookup::Product = key_lookup::Product::Uhashring;
    let _: key_lookup::Product = key_lookup::Product::Vitess;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for key_lookup::Product {} }
}

fn of_key_lookup__Refusal() {
    let _ = |it: &key_lookup::Refusal| { let key_lookup::Refusal { field: _, reason: _ } = it; };
    let _: fn(key_lookup::Field, String) -> key_lookup::Refusal = |field, reason| key_lookup::Refusal { field, reason };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display {} impl Is for key_lookup::Refusal {} }
}

fn of_key_lookup__Request() {
    let _ = |it: &key_lookup::Request| { let key_lookup::Request { system: _, settings: _, nodes: _, rf_per_dc: _, keys: _ } = it; };
    let _: fn(&'static key_lookup::System, Vec<(&'static str, String)>, Vec<key_lookup::Node>, Vec<(String, u32)>, Vec<key_lookup::Key>) -> key_lookup::Request = |system, settings, nodes, rf_per_dc, keys| key_lookup::Request { system, settings, nodes, rf_per_dc, keys };
    let _: fn(&'static key_lookup::System) -> key_lookup::Request = key_lookup::Request::new;
    { const fn f(a0: &'static key_lookup::System) -> key_lookup::Request { key_lookup::Request::new(a0) } }
    let _: fn(&key_lookup::Request) -> Result<key_lookup::Lookup, key_lookup::Refusal> = key_lookup::Request::look_up;
    let _: for<'this> fn(&'this key_lookup::Request, &str) -> Option<&'this str> = key_lookup::Request::value;
    { trait Is: Clone + std::fmt::Debug {} impl Is for key_lookup::Request {} }
}

fn of_key_lookup__SYSTEMS() {
    let _: &&'static [key_lookup::System] = &key_lookup::SYSTEMS;
}

fn of_key_lookup__Setting() {
    let _ = |it: &key_lookup::Setting| { let key_lookup::Setting { id: _, label: _, kind: _, default: _ } = it; };
    let _: fn(&'static str, &'static str, key_lookup::SettingKind, Option<&'static str>) -> key_lookup::Setting = |id, label, kind, default| key_lookup::Setting { id, label, kind, default };
    { trait Is: Clone + Copy + Send + Sync + std::fmt::Debug {} impl Is for key_lookup::Setting {} }
}

fn of_key_lookup__SettingKind() {
    let _ = |it: &key_lookup::SettingKind| match *it { key_lookup::SettingKind::Number { min: _, max: _ } => {} key_lookup::SettingKind::Word(_) => {} key_lookup::SettingKind::Flag => {} key_lookup::SettingKind::Text => {} };
    let _: fn(u32, u32) -> key_lookup::SettingKind = |min, max| key_lookup::SettingKind::Number { min, max };
    let _: fn(&'static [&'static str]) -> key_lookup::SettingKind = key_lookup::SettingKind::Word;
    let _: key_lookup::SettingKind = key_lookup::SettingKind::Flag;
    let _: key_lookup::SettingKind = key_lookup::SettingKind::Text;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for key_lookup::SettingKind {} }
}

fn of_key_lookup__Step() {
    let _ = |it: &key_lookup::Step| { let key_lookup::Step { title: _, result: _, rule: _ } = it; };
    let _: fn(&'static str, String, String) -> key_lookup::Step = |title, result, rule| key_lookup::Step { title, result, rule };
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for key_lookup::Step {} }
}

fn of_key_lookup__System() {
    let _: fn(&key_lookup::System) -> *const &'static str = |it| &raw const it.id;
    let _: fn(&key_lookup::System) -> *const key_lookup::Product = |it| &raw const it.product;
    let _: fn(&key_lookup::System) -> *const &'static str = |it| &raw const it.name;
    let _: fn(&key_lookup::System) -> *const &'static str = |it| &raw const it.hash;
    let _: fn(&key_lookup::System) -> *const &'static str = |it| &raw const it.partition;
    let _: fn(&key_lookup::System) -> *const &'static str = |it| &raw const it.owner;
    let _: fn(&key_lookup::System) -> *const &'static [key_lookup::Setting] = |it| &raw const it.settings;
    let _: fn(&key_lookup::System) -> *const key_lookup::NodeUse = |it| &raw const it.nodes;
    let _: fn(&key_lookup::System) -> *const bool = |it| &raw const it.repeats_nodes;
    let _: fn(&key_lookup::System) -> *const &'static [key_lookup::KeyType] = |it| &raw const it.key_types;
    let _: fn(&key_lookup::System) -> *const Option<key_lookup::KeyType> = |it| &raw const it.number_type;
    let _: fn(&key_lookup::System) -> *const usize = |it| &raw const it.columns;
    let _: fn(&key_lookup::System, &str) -> Option<key_lookup::KeyType> = key_lookup::System::key_type;
    let _: fn(&key_lookup::System, key_lookup::Encoding) -> Option<key_lookup::KeyType> = key_lookup::System::type_with;
    let _: fn(&key_lookup::System, &str) -> Option<&'static key_lookup::Setting> = key_lookup::System::setting;
    { trait Is: Send + Sync + std::fmt::Debug {} impl Is for key_lookup::System {} }
}

fn of_key_lookup__find() {
    let _: fn(&str) -> Option<&'static key_lookup::System> = key_lookup::find;
}

fn of_key_lookup__hex() {
    let _: fn(&[u8]) -> String = key_lookup::hex;
}

fn of_load() {
    { use quorate_core::load::Alert; }
    { use quorate_core::load::Cause; }
    { use quorate_core::load::CureEvent; }
    { use quorate_core::load::LETTERS; }
    { use quorate_core::load::LoadRun; }
    { use quorate_core::load::MAX_SPEED; }
    { use quorate_core::load::Metric; }
    { use quorate_core::load::NodeSample; }
    { use quorate_core::load::Origin; }
    { use quorate_core::load::Queue; }
    { use quorate_core::load::RANGE_SECONDS; }
    { use quorate_core::load::SAMPLES; }
    { use quorate_core::load::STREAM_MB_PER_S; }
    { use quorate_core::load::Sample; }
    { use quorate_core::load::Server; }
    { use quorate_core::load::Severity; }
    { use quorate_core::load::Status; }
    { use quorate_core::load::WEB_SERVERS; }
    { use quorate_core::load::repair_seconds; }
}

fn of_load__Alert() {
    let _ = |it: &load::Alert| { let load::Alert { metric: _, worst: _, first_ns: _ } = it; };
    let _: fn(load::Metric, f64, Option<u64>) -> load::Alert = |metric, worst, first_ns| load::Alert { metric, worst, first_ns };
    { trait Is: Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for load::Alert {} }
}

fn of_load__Cause() {
    let _ = |it: &load::Cause| match *it { load::Cause::ManyKeys => {} load::Cause::Key(_) => {} load::Cause::Tenant(_) => {} load::Cause::Newest => {} };
    let _: load::Cause = load::Cause::ManyKeys;
    let _: fn(std::rc::Rc<str>) -> load::Cause = load::Cause::Key;
    let _: fn(std::rc::Rc<str>) -> load::Cause = load::Cause::Tenant;
    let _: load::Cause = load::Cause::Newest;
    { trait Is: Clone + Eq + PartialEq + std::fmt::Debug {} impl Is for load::Cause {} }
}

fn of_load__CureEvent() {
    let _ = |it: &load::CureEvent| { let load::CureEvent { at_ns: _, cure: _, cause: _, partitions: _, is_applied: _ } = it; };
    let _: fn(u64, scenario::Cure, load::Cause, u32, bool) -> load::CureEvent = |at_ns, cure, cause, partitions, is_applied| load::CureEvent { at_ns, cure, cause, partitions, is_applied };
    { trait Is: Clone + PartialEq + std::fmt::Debug {} impl Is for load::CureEvent {} }
}

fn of_load__LETTERS() {
    let _: u32 = load::LETTERS;
}

fn of_load__LoadRun() {
    let _: fn(&load::LoadRun) -> *const u64 = |it| &raw const it.until_ns;
    let _: fn(&load::LoadRun) -> *const f64 = |it| &raw const it.timeout_s;
    let _: fn(&load::LoadRun) -> *const Vec<load::Server> = |it| &raw const it.servers;
    let _: fn(&load::LoadRun) -> *const Vec<load::Sample> = |it| &raw const it.samples;
    let _: fn(&load::LoadRun) -> *const Vec<load::CureEvent> = |it| &raw const it.cures;
    let _: fn(&load::LoadRun) -> *const f64 = |it| &raw const it.failed;
    let _: fn(&load::LoadRun) -> *const f64 = |it| &raw const it.moved_mb;
    let _: fn(&load::LoadRun) -> Vec<f64> = load::LoadRun::p99s;
    let _: fn(&load::LoadRun) -> f64 = load::LoadRun::normal_p99_s;
    let _: fn(&load::LoadRun) -> [load::Alert; 4] = load::LoadRun::alerts;
    let _: fn(&scenario::Scenario) -> u64 = load::LoadRun::work;
    let _: fn(&scenario::Scenario, &scenario::Case) -> load::LoadRun = load::LoadRun::new;
    let _: fn(&scenario::Scenario, &scenario::Case) -> (load::Sample, f64) = load::LoadRun::outcome;
    let _: fn(&load::LoadRun, u64) -> usize = load::LoadRun::index_at;
    let _: for<'this> fn(&'this load::LoadRun, u64) -> &'this load::Sample = load::LoadRun::at;
    let _: for<'this> fn(&'this load::LoadRun, u64, u64) -> &'this load::Sample = load::LoadRun::settled;
    let _: fn(&load::LoadRun, usize) -> u64 = load::LoadRun::start_ns;
    { const fn f(a0: &load::LoadRun, a1: usize) -> u64 { load::LoadRun::start_ns(a0, a1) } }
    let _: fn(&load::LoadRun, &load::Sample, f64) -> f64 = load::LoadRun::latency_s;
    let _: fn(&load::LoadRun, &load::NodeSample, f64) -> f64 = load::LoadRun::node_latency_s;
    let _: fn(&load::LoadRun, usize, f64) -> f64 = load::LoadRun::lag_s;
    { trait Is: Clone + PartialEq + std::fmt::Debug + util::Encode {} impl Is for load::LoadRun {} }
}

fn of_load__MAX_SPEED() {
    let _: u32 = load::MAX_SPEED;
}

fn of_load__Metric() {
    let _ = |it: &load::Metric| match *it { load::Metric::Latency => {} load::Metric::Lag => {} load::Metric::SizeImbalance => {} load::Metric::MultiPartition => {} };
    let _: load::Metric = load::Metric::Latency;
    let _: load::Metric = load::Metric::Lag;
    let _: load::Metric = load::Metric::SizeImbalance;
    let _: load::Metric = load::Metric::MultiPartition;
    let _: fn(load::Metric) -> [f64; 2] = load::Metric::thresholds;
    { const fn f(a0: load::Metric) -> [f64; 2] { load::Metric::thresholds(a0) } }
    let _: fn(load::Metric, f64) -> load::Severity = load::Metric::severity;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for load::Metric {} }
    { trait Is: From<load::Metric> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum load::Metric> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_load__NodeSample() {
    let _: fn(&load::NodeSample) -> *const load::Status = |it| &raw const it.status;
    let _: fn(&load::NodeSample) -> *const f64 = |it| &raw const it.capacity;
    let _: fn(&load::NodeSample) -> *const f64 = |it| &raw const it.requests;
    let _: fn(&load::NodeSample) -> *const f64 = |it| &raw const it.writes;
    let _: fn(&load::NodeSample) -> *const f64 = |it| &raw const it.replicated;
    let _: fn(&load::NodeSample) -> *const f64 = |it| &raw const it.applied;
    let _: fn(&load::NodeSample) -> *const f64 = |it| &raw const it.lag_s;
    let _: fn(&load::NodeSample) -> *const f64 = |it| &raw const it.moving_mb_per_s;
    let _: fn(&load::NodeSample) -> *const f64 = |it| &raw const it.repairing;
    let _: fn(&load::NodeSample) -> *const f64 = |it| &raw const it.paused;
    let _: fn(&load::NodeSample) -> *const load::Queue = |it| &raw const it.queue;
    let _: fn(&load::NodeSample) -> *const load::Cause = |it| &raw const it.cause;
    let _: fn(&load::NodeSample) -> *const (f64, f64) = |it| &raw const it.keys;
    let _: fn(&load::NodeSample) -> *const f64 = |it| &raw const it.data_share;
    let _: fn(&load::NodeSample) -> f64 = load::NodeSample::load;
    let _: fn(&load::NodeSample) -> f64 = load::NodeSample::waiting;
    let _: fn(&load::NodeSample) -> f64 = load::NodeSample::connections;
    let _: fn(&load::NodeSample) -> f64 = load::NodeSample::failing;
    { trait Is: Clone + PartialEq + std::fmt::Debug {} impl Is for load::NodeSample {} }
}

fn of_load__Origin() {
    let _ = |it: &load::Origin| match *it { load::Origin::Start => {} load::Origin::Joined => {} load::Origin::SplitOff(_) => {} load::Origin::CopyOf(_) => {} };
    let _: load::Origin = load::Origin::Start;
    let _: load::Origin = load::Origin::Joined;
    let _: fn(usize) -> load::Origin = load::Origin::SplitOff;
    let _: fn(usize) -> load::Origin = load::Origin::CopyOf;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for load::Origin {} }
}

fn of_load__Queue() {
    let _: fn(f64, f64, u32, scenario::ServiceTime, f64) -> load::Queue = load::Queue::new;
    let _: fn(&load::Queue) -> f64 = load::Queue::backlog_s;
    { const fn f(a0: &load::Queue) -> f64 { load::Queue::backlog_s(a0) } }
    let _: fn(&load::Queue) -> f64 = load::Queue::mean_wait_s;
    let _: fn(&load::Queue) -> f64 = load::Queue::mean_s;
    let _: fn(&load::Queue, f64) -> f64 = load::Queue::slower_than;
    { trait Is: Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for load::Queue {} }
}

fn of_load__RANGE_SECONDS() {
    let _: f64 = load::RANGE_SECONDS;
}

fn of_load__SAMPLES() {
    let _: usize = load::SAMPLES;
}

fn of_load__STREAM_MB_PER_S() {
    let _: f64 = load::STREAM_MB_PER_S;
}

fn of_load__Sample() {
    let _: fn(&load::Sample) -> *const Vec<load::NodeSample> = |it| &raw const it.nodes;
    let _: fn(&load::Sample) -> *const f64 = |it| &raw const it.wanted;
    let _: fn(&load::Sample) -> *const f64 = |it| &raw const it.failed;
    let _: fn(&load::Sample) -> *const f64 = |it| &raw const it.busiest_key_rate;
    let _: fn(&load::Sample) -> *const f64 = |it| &raw const it.multi_partition_share;
    let _: fn(&load::Sample) -> usize = load::Sample::busiest;
    let _: fn(&load::Sample) -> f64 = load::Sample::peak_load;
    let _: fn(&load::Sample) -> f64 = load::Sample::mean_load;
    let _: fn(&load::Sample) -> f64 = load::Sample::size_imbalance;
    let _: fn(&load::Sample) -> f64 = load::Sample::lag_s;
    let _: fn(&load::Sample) -> f64 = load::Sample::waiting;
    { trait Is: Clone + Default + PartialEq + std::fmt::Debug {} impl Is for load::Sample {} }
}

fn of_load__Server() {
    let _: fn(&load::Server) -> *const util::NodeId = |it| &raw const it.id;
    let _: fn(&load::Server) -> *const load::Origin = |it| &raw const it.origin;
    { trait Is: Clone + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for load::Server {} }
}

fn of_load__Severity() {
    let _ = |it: &load::Severity| match *it { load::Severity::Quiet => {} load::Severity::Warning => {} load::Severity::Critical => {} };
    let _: load::Severity = load::Severity::Quiet;
    let _: load::Severity = load::Severity::Warning;
    let _: load::Severity = load::Severity::Critical;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for load::Severity {} }
    { trait Is: From<load::Severity> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum load::Severity> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_load__Status() {
    let _ = |it: &load::Status| match *it { load::Status::Up => {} load::Status::Leaving => {} load::Status::Down(_) => {} load::Status::Evicted => {} load::Status::Gone => {} };
    let _: load::Status = load::Status::Up;
    let _: load::Status = load::Status::Leaving;
    let _: fn(u64) -> load::Status = load::Status::Down;
    let _: load::Status = load::Status::Evicted;
    let _: load::Status = load::Status::Gone;
    let _: fn(load::Status) -> bool = load::Status::is_serving;
    { const fn f(a0: load::Status) -> bool { load::Status::is_serving(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for load::Status {} }
}

fn of_load__WEB_SERVERS() {
    let _: f64 = load::WEB_SERVERS;
}

fn of_load__repair_seconds() {
    let _: fn(&scenario::Scenario, f64) -> f64 = load::repair_seconds;
}

fn of_metrics() {
    { use quorate_core::metrics::Facts; }
    { use quorate_core::metrics::Failover; }
    { use quorate_core::metrics::Gauge; }
    { use quorate_core::metrics::Holding; }
    { use quorate_core::metrics::Holdings; }
    { use quorate_core::metrics::Interval; }
    { use quorate_core::metrics::LAG_CRITICAL_NS; }
    { use quorate_core::metrics::LAG_WARNING_NS; }
    { use quorate_core::metrics::Lag; }
    { use quorate_core::metrics::Latencies; }
    { use quorate_core::metrics::LeaderSpan; }
    { use quorate_core::metrics::Leadership; }
    { use quorate_core::metrics::MessageCost; }
    { use quorate_core::metrics::Operations; }
    { use quorate_core::metrics::Outage; }
    { use quorate_core::metrics::ReportedLag; }
    { use quorate_core::metrics::Request; }
    { use quorate_core::metrics::Requests; }
    { use quorate_core::metrics::Risk; }
    { use quorate_core::metrics::Span; }
    { use quorate_core::metrics::Spans; }
    { use quorate_core::metrics::StepFunction; }
    { use quorate_core::metrics::Timeline; }
    { use quorate_core::metrics::UnreplicatedWrite; }
    { use quorate_core::metrics::Write; }
    { use quorate_core::metrics::Writes; }
}

fn of_metrics__Facts() {
    let _ = |it: &metrics::Facts| { let metrics::Facts { writes: _, acknowledged: _, is_cut_short: _, lost: _, mean_ns: _, reads: _ } = it; };
    let _: fn(u32, u32, bool, u32, Option<u64>, Option<_>) -> metrics::Facts = |writes, acknowledged, is_cut_short, lost, mean_ns, reads| metrics::Facts { writes, acknowledged, is_cut_short, lost, mean_ns, reads };
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for metrics::Facts {} }
}

fn of_metrics__Failover() {
    let _ = |it: &metrics::Failover| { let metrics::Failover { from: _, died_ns: _, suspected_ns: _, next: _ } = it; };
    let _: fn(trace::ActorAt, u64, Option<u64>, Option<(trace::ActorAt, u64)>) -> metrics::Failover = |from, died_ns, suspected_ns, next| metrics::Failover { from, died_ns, suspected_ns, next };
    let _: fn(&metrics::Failover) -> Option<u64> = metrics::Failover::length_ns;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for metrics::Failover {} }
}

fn of_metrics__Gauge() {
    let _ = |it: &metrics::Gauge| match *it { metrics::Gauge::ReplayLag => {} metrics::Gauge::SecondsBehindSource => {} };
    let _: metrics::Gauge = metrics::Gauge::ReplayLag;
    let _: metrics::Gauge = metrics::Gauge::SecondsBehindSource;
    let _: fn(metrics::Gauge) -> &'static str = metrics::Gauge::name;
    { const fn f(a0: metrics::Gauge) -> &'static str { metrics::Gauge::name(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for metrics::Gauge {} }
}

fn of_metrics__Holding() {
    let _ = |it: &metrics::Holding| { let metrics::Holding { node: _, version: _, from_ns: _, to_ns: _, hint_for: _, stale_ns: _ } = it; };
    let _: fn(trace::ActorAt, trace::VersionAt, u64, u64, Option<trace::ActorAt>, Option<u64>) -> metrics::Holding = |node, version, from_ns, to_ns, hint_for, stale_ns| metrics::Holding { node, version, from_ns, to_ns, hint_for, stale_ns };
    let _: fn(&metrics::Holding, u64) -> bool = metrics::Holding::is_stale_at;
    let _: fn(&metrics::Holding, &metrics::Holding) -> bool = metrics::Holding::overlaps;
    { const fn f(a0: &metrics::Holding, a1: &metrics::Holding) -> bool { metrics::Holding::overlaps(a0, a1) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for metrics::Holding {} }
}

fn of_metrics__Holdings() {
    let _: fn(&trace::Trace, trace::TextAt) -> metrics::Holdings = metrics::Holdings::of;
    let _: fn(&metrics::Holdings) -> Vec<trace::ActorAt> = metrics::Holdings::nodes;
    { fn f<'this>(a0: &'this metrics::Holdings, a1: trace::ActorAt) -> impl Iterator<Item = &'this metrics::Holding> { metrics::Holdings::of_node(a0, a1) } }
    { fn f<'this>(a0: &'this metrics::Holdings, a1: u64) -> impl Iterator<Item = &'this metrics::Holding> { metrics::Holdings::at(a0, a1) } }
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for metrics::Holdings {} }
}

fn of_metrics__Interval() {
    let _ = |it: &metrics::Interval| { let metrics::Interval { from_ns: _, to_ns: _ } = it; };
    let _: fn(u64, u64) -> metrics::Interval = |from_ns, to_ns| metrics::Interval { from_ns, to_ns };
    let _: fn(metrics::Interval) -> u64 = metrics::Interval::length_ns;
    { const fn f(a0: metrics::Interval) -> u64 { metrics::Interval::length_ns(a0) } }
    let _: fn(&[metrics::Interval]) -> u64 = metrics::Interval::total_ns;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for metrics::Interval {} }
}

fn of_metrics__LAG_CRITICAL_NS() {
    let _: u64 = metrics::LAG_CRITICAL_NS;
}

fn of_metrics__LAG_WARNING_NS() {
    let _: u64 = metrics::LAG_WARNING_NS;
}

fn of_metrics__Lag() {
    let _: fn(&trace::Trace) -> Vec<metrics::Lag> = metrics::Lag::of_followers;
    let _: fn(&trace::Trace, util::PartitionId, &[trace::ActorAt]) -> Vec<metrics::Lag> = metrics::Lag::of;
    let _: fn(&metrics::Lag) -> trace::ActorAt = metrics::Lag::follower;
    let _: for<'this> fn(&'this metrics::Lag) -> &'this metrics::StepFunction<u64> = metrics::Lag::entries;
    let _: for<'this> fn(&'this metrics::Lag) -> &'this metrics::StepFunction<u64> = metrics::Lag::bytes;
    let _: fn(&metrics::Lag, u64) -> u64 = metrics::Lag::lag_ns;
    let _: fn(&metrics::Lag, u64, u64) -> u64 = metrics::Lag::max_lag_ns;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for metrics::Lag {} }
}

fn of_metrics__Latencies() {
    let _: fn(&trace::Trace, metrics::Operations) -> metrics::Latencies = metrics::Latencies::of;
    let _: fn(&metrics::Latencies) -> u32 = metrics::Latencies::count;
    let _: fn(&metrics::Latencies) -> u32 = metrics::Latencies::failed;
    let _: fn(&metrics::Latencies) -> u32 = metrics::Latencies::unknown;
    let _: fn(&metrics::Latencies) -> Option<u64> = metrics::Latencies::mean_ns;
    let _: fn(&metrics::Latencies, u32) -> Option<u64> = metrics::Latencies::quantile_ns;
    let _: fn(&metrics::Latencies) -> Option<[u64; 4]> = metrics::Latencies::quantiles_ns;
    let _: fn(&metrics::Latencies) -> Option<(u64, u64)> = metrics::Latencies::range_ns;
    let _: fn(&metrics::Latencies, u64, u64, u32) -> Vec<u32> = metrics::Latencies::histogram;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for metrics::Latencies {} }
}

fn of_metrics__LeaderSpan() {
    let _ = |it: &metrics::LeaderSpan| { let metrics::LeaderSpan { partition: _, epoch: _ } = it; };
    let _: fn(util::PartitionId, u64) -> metrics::LeaderSpan = |partition, epoch| metrics::LeaderSpan { partition, epoch };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for metrics::LeaderSpan {} }
}

fn of_metrics__Leadership() {
    let _: fn(&trace::Trace, util::PartitionId) -> metrics::Leadership = metrics::Leadership::of;
    let _: for<'this> fn(&'this metrics::Leadership) -> &'this metrics::StepFunction<u32> = metrics::Leadership::leaders;
    let _: fn(&metrics::Leadership) -> Vec<metrics::Interval> = metrics::Leadership::unled;
    let _: fn(&metrics::Leadership) -> u64 = metrics::Leadership::unled_ns;
    let _: for<'this> fn(&'this metrics::Leadership) -> &'this [metrics::Failover] = metrics::Leadership::failovers;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for metrics::Leadership {} }
}

fn of_metrics__MessageCost() {
    let _ = |it: &metrics::MessageCost| { let metrics::MessageCost { messages: _, operations: _ } = it; };
    let _: fn(u32, u32) -> metrics::MessageCost = |messages, operations| metrics::MessageCost { messages, operations };
    let _: fn(&trace::Trace, metrics::Operations) -> metrics::MessageCost = metrics::MessageCost::of;
    let _: fn(metrics::MessageCost) -> Option<f64> = metrics::MessageCost::mean;
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for metrics::MessageCost {} }
}

fn of_metrics__Operations() {
    let _ = |it: &metrics::Operations| match *it { metrics::Operations::Reads => {} metrics::Operations::Writes => {} };
    let _: metrics::Operations = metrics::Operations::Reads;
    let _: metrics::Operations = metrics::Operations::Writes;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for metrics::Operations {} }
}

fn of_metrics__Outage() {
    let _ = |it: &metrics::Outage| match *it { metrics::Outage::Killed => {} metrics::Outage::Crashed => {} };
    let _: metrics::Outage = metrics::Outage::Killed;
    let _: metrics::Outage = metrics::Outage::Crashed;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for metrics::Outage {} }
}

fn of_metrics__ReportedLag() {
    let _: fn(&trace::Trace, util::PartitionId, trace::ActorAt, metrics::Gauge) -> metrics::ReportedLag = metrics::ReportedLag::of;
    let _: fn(&metrics::ReportedLag, u64) -> Option<u64> = metrics::ReportedLag::at;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for metrics::ReportedLag {} }
}

fn of_metrics__Request() {
    let _ = |it: &metrics::Request| { let metrics::Request { coordinator: _, decided_ns: _, decided_by: _, made: _, chosen: _, differs_ns: _, stand_ins: _, short: _, missed: _ } = it; };
    let _: fn(Option<(trace::ActorAt, u64)>, Option<u64>, Option<trace::MessageAt>, Option<trace::VersionAt>, Vec<trace::VersionAt>, Option<u64>, Vec<(u64, trace::ActorAt)>, Option<(u64, u32, u32)>, Option<trace::OpAt>) -> metrics::Request = |coordinator, decided_ns, decided_by, made, chosen, differs_ns, stand_ins, short, missed| metrics::Request { coordinator, decided_ns, decided_by, made, chosen, differs_ns, stand_ins, short, missed };
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for metrics::Request {} }
}

fn of_metrics__Requests() {
    let _: fn(&trace::Trace) -> metrics::Requests = metrics::Requests::of;
    let _: for<'this> fn(&'this metrics::Requests, trace::OpAt) -> Option<&'this metrics::Request> = metrics::Requests::get;
    { fn f<'this>(a0: &'this metrics::Requests) -> impl Iterator<Item = (trace::OpAt, &'this metrics::Request)> { metrics::Requests::iter(a0) } }
    { trait Is: Clone + Default + Send + Sync + std::fmt::Debug {} impl Is for metrics::Requests {} }
}

fn of_metrics__Risk() {
    let _: fn(&trace::Trace) -> metrics::Risk = metrics::Risk::of;
    let _: for<'this> fn(&'this metrics::Risk) -> &'this metrics::StepFunction<u32> = metrics::Risk::lost;
    let _: for<'this> fn(&'this metrics::Risk) -> &'this [(trace::OpAt, metrics::Interval)] = metrics::Risk::writes;
    let _: fn(&metrics::Risk) -> Vec<metrics::Interval> = metrics::Risk::windows;
    let _: fn(&metrics::Risk) -> u64 = metrics::Risk::total_ns;
    let _: fn(&metrics::Risk) -> u32 = metrics::Risk::greatest;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for metrics::Risk {} }
}

fn of_metrics__Span() {
    { fn f<T>(_: metrics::Span<T>) { let _ = |it: &metrics::Span<T>| { let metrics::Span { actor: _, from_ns: _, to_ns: _, value: _ } = it; }; } }
    { fn f<T>(_: metrics::Span<T>) { let _: fn(trace::ActorAt, u64, u64, T) -> metrics::Span<T> = |actor, from_ns, to_ns, value| metrics::Span { actor, from_ns, to_ns, value }; } }
    { fn f<T>() { let _: fn(&metrics::Span<T>, u64) -> bool = metrics::Span::<T>::is_over; } }
    { const fn f<T>(a0: &metrics::Span<T>, a1: u64) -> bool { metrics::Span::<T>::is_over(a0, a1) } }
    { fn f<T>() { let _: fn(&metrics::Span<T>, u64) -> bool = metrics::Span::<T>::contains; } }
    { const fn f<T>(a0: &metrics::Span<T>, a1: u64) -> bool { metrics::Span::<T>::contains(a0, a1) } }
    { trait Is<T>: Send where T: Send {} impl<T> Is<T> for metrics::Span<T> where T: Send {} }
    { trait Is<T>: Sync where T: Sync {} impl<T> Is<T> for metrics::Span<T> where T: Sync {} }
    { trait Is<T: Clone>: Clone {} impl<T: Clone> Is<T> for metrics::Span<T> {} }
    { trait Is<T: Copy>: Copy {} impl<T: Copy> Is<T> for metrics::Span<T> {} }
    { trait Is<T: std::fmt::Debug>: std::fmt::Debug {} impl<T: std::fmt::Debug> Is<T> for metrics::Span<T> {} }
    { trait Is<T: PartialEq>: PartialEq {} impl<T: PartialEq> Is<T> for metrics::Span<T> {} }
    { trait Is<T: Eq>: Eq {} impl<T: Eq> Is<T> for metrics::Span<T> {} }
}

fn of_metrics__Spans() {
    let _: fn(&metrics::Spans) -> *const metrics::Timeline<metrics::LeaderSpan> = |it| &raw const it.leads;
    let _: fn(&metrics::Spans) -> *const metrics::Timeline<metrics::Outage> = |it| &raw const it.off;
    let _: fn(&metrics::Spans) -> *const metrics::Timeline<()> = |it| &raw const it.pauses;
    let _: fn(&metrics::Spans) -> *const metrics::Timeline<bool> = |it| &raw const it.flushes;
    let _: fn(&metrics::Spans) -> *const metrics::Timeline<metrics::UnreplicatedWrite> = |it| &raw const it.exposed;
    let _: fn(&metrics::Spans) -> *const metrics::Timeline<trace::OpAt> = |it| &raw const it.waits;
    let _: fn(&metrics::Spans) -> *const metrics::Timeline<trace::MessageAt> = |it| &raw const it.messages;
    let _: fn(&metrics::Spans) -> *const metrics::Requests = |it| &raw const it.requests;
    let _: fn(&trace::Trace) -> metrics::Spans = metrics::Spans::of_raft;
    let _: fn(&trace::Trace) -> metrics::Spans = metrics::Spans::new;
    { fn f<'this>(a0: &'this metrics::Spans, a1: u64) -> impl Iterator<Item = (trace::OpAt, u64)> + 'this { metrics::Spans::lost(a0, a1) } }
    let _: fn(&metrics::Spans, trace::OpAt) -> Option<u64> = metrics::Spans::acknowledged_ns;
    let _: fn(&metrics::Spans, trace::OpAt) -> Option<trace::ActorAt> = metrics::Spans::accepted_by;
    let _: fn(&metrics::Spans, trace::OpAt) -> Option<u64> = metrics::Spans::replicated_ns;
    let _: fn(&metrics::Spans, util::PartitionId, u64, u64) -> Option<trace::OpAt> = metrics::Spans::entry;
    let _: fn(&metrics::Spans, &trace::Trace, trace::OpAt) -> String = metrics::Spans::name;
    let _: fn(&metrics::Spans, &trace::Trace, u64) -> metrics::Facts = metrics::Spans::facts;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for metrics::Spans {} }
}

fn of_metrics__StepFunction() {
    { fn f<T: Copy + PartialEq>() { let _: fn(T) -> metrics::StepFunction<T> = metrics::StepFunction::<T>::new; } }
    { fn f<T: Copy + PartialEq>() { let _: fn(&mut metrics::StepFunction<T>, u64, T) = metrics::StepFunction::<T>::set; } }
    { fn f<T: Copy + PartialEq>() { let _: fn(&metrics::StepFunction<T>, u64) -> T = metrics::StepFunction::<T>::at; } }
    { fn f<T: Copy + PartialEq>() { let _: for<'this> fn(&'this metrics::StepFunction<T>) -> &'this [(u64, T)] = metrics::StepFunction::<T>::changes; } }
    { fn f<T: Copy + PartialEq>(a0: &metrics::StepFunction<T>, a1: u64, a2: impl Fn(T) -> bool) -> Vec<metrics::Interval> { metrics::StepFunction::<T>::intervals(a0, a1, a2) } }
    { fn f<T: Copy + Ord>() { let _: fn(&metrics::StepFunction<T>, u64, u64) -> T = metrics::StepFunction::<T>::greatest; } }
    { fn f<T: Copy + Ord>() { let _: fn(&metrics::StepFunction<T>, u64, u64, u32) -> Vec<T> = metrics::StepFunction::<T>::sampled; } }
    { trait Is<T>: Send where T: Send {} impl<T> Is<T> for metrics::StepFunction<T> where T: Send {} }
    { trait Is<T>: Sync where T: Sync {} impl<T> Is<T> for metrics::StepFunction<T> where T: Sync {} }
    { trait Is<T: Clone>: Clone {} impl<T: Clone> Is<T> for metrics::StepFunction<T> {} }
    { trait Is<T: std::fmt::Debug>: std::fmt::Debug {} impl<T: std::fmt::Debug> Is<T> for metrics::StepFunction<T> {} }
    { trait Is<T: PartialEq>: PartialEq {} impl<T: PartialEq> Is<T> for metrics::StepFunction<T> {} }
    { trait Is<T: Eq>: Eq {} impl<T: Eq> Is<T> for metrics::StepFunction<T> {} }
}

fn of_metrics__Timeline() {
    { fn f<T>() { let _: fn(Vec<metrics::Span<T>>) -> metrics::Timeline<T> = metrics::Timeline::<T>::new; } }
    { fn f<T>() { let _: for<'this> fn(&'this metrics::Timeline<T>) -> &'this [metrics::Span<T>] = metrics::Timeline::<T>::all; } }
    { fn f<'this, T>(a0: &'this metrics::Timeline<T>, a1: u64, a2: u64) -> impl Iterator<Item = &'this metrics::Span<T>> { metrics::Timeline::<T>::within(a0, a1, a2) } }
    { fn f<T>() { let _: for<'this> fn(&'this metrics::Timeline<T>, trace::ActorAt, u64) -> Option<&'this metrics::Span<T>> = metrics::Timeline::<T>::at; } }
    { trait Is<T>: Send where T: Send {} impl<T> Is<T> for metrics::Timeline<T> where T: Send {} }
    { trait Is<T>: Sync where T: Sync {} impl<T> Is<T> for metrics::Timeline<T> where T: Sync {} }
    { trait Is<T: Clone>: Clone {} impl<T: Clone> Is<T> for metrics::Timeline<T> {} }
    { trait Is<T: std::fmt::Debug>: std::fmt::Debug {} impl<T: std::fmt::Debug> Is<T> for metrics::Timeline<T> {} }
}

fn of_metrics__UnreplicatedWrite() {
    let _ = |it: &metrics::UnreplicatedWrite| { let metrics::UnreplicatedWrite { op: _, lost_ns: _, is_copied: _ } = it; };
    let _: fn(trace::OpAt, Option<u64>, bool) -> metrics::UnreplicatedWrite = |op, lost_ns, is_copied| metrics::UnreplicatedWrite { op, lost_ns, is_copied };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for metrics::UnreplicatedWrite {} }
}

fn of_metrics__Write() {
    let _ = |it: &metrics::Write| { let metrics::Write { accepted_by: _, acknowledged_ns: _, replicated_ns: _ } = it; };
    let _: fn(Option<trace::ActorAt>, Option<u64>, Option<u64>) -> metrics::Write = |accepted_by, acknowledged_ns, replicated_ns| metrics::Write { accepted_by, acknowledged_ns, replicated_ns };
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for metrics::Write {} }
}

fn of_metrics__Writes() {
    let _: fn(&trace::Trace) -> metrics::Writes = metrics::Writes::of;
    let _: for<'this> fn(&'this metrics::Writes, trace::OpAt) -> Option<&'this metrics::Write> = metrics::Writes::get;
    { fn f<'this>(a0: &'this metrics::Writes) -> impl Iterator<Item = (trace::OpAt, &'this metrics::Write)> { metrics::Writes::iter(a0) } }
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for metrics::Writes {} }
}

fn of_multi_raft() {
    { use quorate_core::multi_raft::Action; }
    { use quorate_core::multi_raft::Cost; }
    { use quorate_core::multi_raft::GroupRun; }
    { use quorate_core::multi_raft::MB_PER_REPLICA; }
    { use quorate_core::multi_raft::NodeSample; }
    { use quorate_core::multi_raft::PowerChange; }
    { use quorate_core::multi_raft::Sample; }
    { use quorate_core::multi_raft::Setup; }
    { use quorate_core::multi_raft::Traffic; }
    { use quorate_core::multi_raft::VCPUS_PER_REPLICA; }
}

fn of_multi_raft__Action() {
    let _ = |it: &multi_raft::Action| match *it { multi_raft::Action::Crash(_) => {} multi_raft::Action::Restart(_) => {} multi_raft::Action::Write(_) => {} };
    let _: fn(protocol::consensus::ServerId) -> multi_raft::Action = multi_raft::Action::Crash;
    let _: fn(protocol::consensus::ServerId) -> multi_raft::Action = multi_raft::Action::Restart;
    let _: fn(u32) -> multi_raft::Action = multi_raft::Action::Write;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for multi_raft::Action {} }
}

fn of_multi_raft__Cost() {
    let _ = |it: &multi_raft::Cost| { let multi_raft::Cost { messages: _, heartbeats: _ } = it; };
    let _: fn(u32, u32) -> multi_raft::Cost = |messages, heartbeats| multi_raft::Cost { messages, heartbeats };
    let _: fn(&multi_raft::Setup) -> multi_raft::Cost = multi_raft::Cost::counted;
    let _: fn(&multi_raft::Setup) -> Option<multi_raft::Cost> = multi_raft::Cost::simulated;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for multi_raft::Cost {} }
}

fn of_multi_raft__GroupRun() {
    let _ = |it: &multi_raft::GroupRun| { let multi_raft::GroupRun { setup: _, samples: _, power_changes: _ } = it; };
    let _: fn(multi_raft::Setup, Vec<multi_raft::Sample>, Vec<multi_raft::PowerChange>) -> multi_raft::GroupRun = |setup, samples, power_changes| multi_raft::GroupRun { setup, samples, power_changes };
    let _: fn(&multi_raft::Setup) -> multi_raft::GroupRun = multi_raft::GroupRun::new;
    let _: for<'this> fn(&'this multi_raft::GroupRun) -> &'this multi_raft::Sample = multi_raft::GroupRun::last;
    let _: fn(&multi_raft::GroupRun, usize) -> u64 = multi_raft::GroupRun::time_ns;
    { const fn f(a0: &multi_raft::GroupRun, a1: usize) -> u64 { multi_raft::GroupRun::time_ns(a0, a1) } }
    let _: fn(&multi_raft::GroupRun, u64) -> usize = multi_raft::GroupRun::index_at;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + util::Encode {} impl Is for multi_raft::GroupRun {} }
}

fn of_multi_raft__MB_PER_REPLICA() {
    let _: f64 = multi_raft::MB_PER_REPLICA;
}

fn of_multi_raft__NodeSample() {
    let _ = |it: &multi_raft::NodeSample| { let multi_raft::NodeSample { is_up: _, awake: _, asleep: _, leaderless: _ } = it; };
    let _: fn(bool, u32, u32, u32) -> multi_raft::NodeSample = |is_up, awake, asleep, leaderless| multi_raft::NodeSample { is_up, awake, asleep, leaderless };
    let _: fn(multi_raft::NodeSample) -> u32 = multi_raft::NodeSample::leaders;
    { const fn f(a0: multi_raft::NodeSample) -> u32 { multi_raft::NodeSample::leaders(a0) } }
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for multi_raft::NodeSample {} }
}

fn of_multi_raft__PowerChange() {
    let _ = |it: &multi_raft::PowerChange| { let multi_raft::PowerChange { at_ns: _, node: _, is_up: _ } = it; };
    let _: fn(u64, protocol::consensus::ServerId, bool) -> multi_raft::PowerChange = |at_ns, node, is_up| multi_raft::PowerChange { at_ns, node, is_up };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for multi_raft::PowerChange {} }
}

fn of_multi_raft__Sample() {
    let _ = |it: &multi_raft::Sample| { let multi_raft::Sample { nodes: _, traffic: _ } = it; };
    let _: fn(Vec<multi_raft::NodeSample>, multi_raft::Traffic) -> multi_raft::Sample = |nodes, traffic| multi_raft::Sample { nodes, traffic };
    let _: fn(&multi_raft::Sample) -> u32 = multi_raft::Sample::asleep;
    let _: fn(&multi_raft::Sample) -> u32 = multi_raft::Sample::leaderless;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for multi_raft::Sample {} }
}

fn of_multi_raft__Setup() {
    let _ = |it: &multi_raft::Setup| { let multi_raft::Setup { options: _, nodes: _, replicas: _, config: _, rounds: _, script: _, seed: _ } = it; };
    let _: fn(scenario::GroupOptions, u32, u32, protocol::raft::Config, u32, Vec<(u64, multi_raft::Action)>, u64) -> multi_raft::Setup = |options, nodes, replicas, config, rounds, script, seed| multi_raft::Setup { options, nodes, replicas, config, rounds, script, seed };
    let _: fn(&scenario::Scenario) -> multi_raft::Setup = multi_raft::Setup::new;
    let _: fn(&multi_raft::Setup, scenario::GroupOptions) -> multi_raft::Setup = multi_raft::Setup::with;
    let _: fn(&multi_raft::Setup) -> u32 = multi_raft::Setup::busy_groups;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for multi_raft::Setup {} }
}

fn of_multi_raft__Traffic() {
    let _ = |it: &multi_raft::Traffic| { let multi_raft::Traffic { heartbeat_messages: _, log_messages: _, election_messages: _, heartbeats: _, transfers: _ } = it; };
    let _: fn(u32, u32, u32, u32, u32) -> multi_raft::Traffic = |heartbeat_messages, log_messages, election_messages, heartbeats, transfers| multi_raft::Traffic { heartbeat_messages, log_messages, election_messages, heartbeats, transfers };
    let _: fn(multi_raft::Traffic) -> multi_raft::Cost = multi_raft::Traffic::cost;
    { const fn f(a0: multi_raft::Traffic) -> multi_raft::Cost { multi_raft::Traffic::cost(a0) } }
    let _: fn(multi_raft::Traffic) -> [u32; 3] = multi_raft::Traffic::messages;
    { const fn f(a0: multi_raft::Traffic) -> [u32; 3] { multi_raft::Traffic::messages(a0) } }
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for multi_raft::Traffic {} }
}

fn of_multi_raft__VCPUS_PER_REPLICA() {
    let _: f64 = multi_raft::VCPUS_PER_REPLICA;
}

fn of_notation() {
    { use quorate_core::notation::Completion; }
    { use quorate_core::notation::Completions; }
    { use quorate_core::notation::EVENTS; }
    { use quorate_core::notation::Event; }
    { use quorate_core::notation::Fix; }
    { use quorate_core::notation::MAX_CHARS; }
    { use quorate_core::notation::MAX_LINES; }
    { use quorate_core::notation::Reading; }
    { use quorate_core::notation::Remark; }
    { use quorate_core::notation::VERSIONS; }
    { use quorate_core::notation::completions; }
    { use quorate_core::notation::expectation; }
    { use quorate_core::notation::expected_results; }
    { use quorate_core::notation::from_text; }
    { use quorate_core::notation::is_text; }
    { use quorate_core::notation::revised; }
    { use quorate_core::notation::sentence; }
    { use quorate_core::notation::to_text; }
}

fn of_notation__Completion() {
    let _ = |it: &notation::Completion| { let notation::Completion { text: _, about: _ } = it; };
    let _: fn(String, &'static str) -> notation::Completion = |text, about| notation::Completion { text, about };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for notation::Completion {} }
}

fn of_notation__Completions() {
    let _ = |it: &notation::Completions| { let notation::Completions { typed: _, all: _ } = it; };
    let _: fn(usize, Vec<notation::Completion>) -> notation::Completions = |typed, all| notation::Completions { typed, all };
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for notation::Completions {} }
}

fn of_notation__EVENTS() {
    let _: &[notation::Event; 29] = &notation::EVENTS;
}

fn of_notation__Event() {
    let _: fn(&notation::Event) -> *const &'static str = |it| &raw const it.note;
    let _: fn(&notation::Event) -> &'static str = notation::Event::verb;
    let _: fn(&notation::Event) -> String = notation::Event::example;
    { trait Is: Send + Sync {} impl Is for notation::Event {} }
}

fn of_notation__Fix() {
    let _ = |it: &notation::Fix| match *it { notation::Fix::From(_) => {} notation::Fix::Word(_) => {} notation::Fix::Add => {} notation::Fix::ByHand => {} };
    let _: fn(usize) -> notation::Fix = notation::Fix::From;
    let _: fn(usize) -> notation::Fix = notation::Fix::Word;
    let _: notation::Fix = notation::Fix::Add;
    let _: notation::Fix = notation::Fix::ByHand;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for notation::Fix {} }
}

fn of_notation__MAX_CHARS() {
    let _: usize = notation::MAX_CHARS;
}

fn of_notation__MAX_LINES() {
    let _: usize = notation::MAX_LINES;
}

fn of_notation__Reading() {
    let _ = |it: &notation::Reading| { let notation::Reading { scenario: _, errors: _, warnings: _ } = it; };
    let _: fn(Option<scenario::Scenario>, Vec<notation::Remark>, Vec<notation::Remark>) -> notation::Reading = |scenario, errors, warnings| notation::Reading { scenario, errors, warnings };
    let _: fn() -> notation::Reading = notation::Reading::too_long;
    { trait Is: Clone + Default + Send + Sync + std::fmt::Debug {} impl Is for notation::Reading {} }
}

fn of_notation__Remark() {
    let _ = |it: &notation::Remark| { let notation::Remark { line: _, column: _, message: _, allowed: _, suggestion: _, fix: _ } = it; };
    let _: fn(usize, usize, String, String, Option<String>, notation::Fix) -> notation::Remark = |line, column, message, allowed, suggestion, fix| notation::Remark { line, column, message, allowed, suggestion, fix };
    let _: fn(&notation::Remark, &str) -> Option<String> = notation::Remark::fixed;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for notation::Remark {} }
}

fn of_notation__VERSIONS() {
    let _: [(&'static str, &'static str); 38] = notation::VERSIONS;
}

fn of_notation__completions() {
    let _: fn(&str, &str) -> notation::Completions = notation::completions;
}

fn of_notation__expectation() {
    let _: fn(&scenario::Narration, &scenario::Expectation) -> String = notation::expectation;
}

fn of_notation__expected_results() {
    let _: fn() -> Vec<String> = notation::expected_results;
}

fn of_notation__from_text() {
    let _: fn(&str) -> notation::Reading = notation::from_text;
}

fn of_notation__is_text() {
    let _: fn(&str) -> bool = notation::is_text;
}

fn of_notation__revised() {
    let _: fn(&str, &scenario::Scenario) -> String = notation::revised;
}

fn of_notation__sentence() {
    let _: fn(&scenario::Cluster, &scenario::Verb, fn(u64) -> String) -> String = notation::sentence;
}

fn of_notation__to_text() {
    let _: fn(&scenario::Scenario) -> String = notation::to_text;
}

fn of_own_cluster() {
    { use quorate_core::own_cluster::Availability; }
    { use quorate_core::own_cluster::CONFIG_SHARD; }
    { use quorate_core::own_cluster::Cluster; }
    { use quorate_core::own_cluster::Combination; }
    { use quorate_core::own_cluster::Crowding; }
    { use quorate_core::own_cluster::Damage; }
    { use quorate_core::own_cluster::Dangerous; }
    { use quorate_core::own_cluster::Database; }
    { use quorate_core::own_cluster::Dataset; }
    { use quorate_core::own_cluster::Domain; }
    { use quorate_core::own_cluster::Downtime; }
    { use quorate_core::own_cluster::Escalation; }
    { use quorate_core::own_cluster::Failures; }
    { use quorate_core::own_cluster::Guesses; }
    { use quorate_core::own_cluster::Health; }
    { use quorate_core::own_cluster::Holding; }
    { use quorate_core::own_cluster::Impact; }
    { use quorate_core::own_cluster::Keyspace; }
    { use quorate_core::own_cluster::KeyspaceFailures; }
    { use quorate_core::own_cluster::Move; }
    { use quorate_core::own_cluster::Node; }
    { use quorate_core::own_cluster::NodeState; }
    { use quorate_core::own_cluster::Omission; }
    { use quorate_core::own_cluster::Outage; }
    { use quorate_core::own_cluster::Outlook; }
    { use quorate_core::own_cluster::Partition; }
    { use quorate_core::own_cluster::Rates; }
    { use quorate_core::own_cluster::Replica; }
    { use quorate_core::own_cluster::Rules; }
    { use quorate_core::own_cluster::SECONDS_PER_YEAR; }
    { use quorate_core::own_cluster::Scope; }
    { use quorate_core::own_cluster::Strategy; }
    { use quorate_core::own_cluster::Year; }
    { use quorate_core::own_cluster::plan; }
    { use quorate_core::own_cluster::read; }
    { use quorate_core::own_cluster::saved; }
}

fn of_own_cluster__Availability() {
    let _ = |it: &own_cluster::Availability| match *it { own_cluster::Availability::Works => {} own_cluster::Availability::NoWrites => {} own_cluster::Availability::Offline => {} };
    let _: own_cluster::Availability = own_cluster::Availability::Works;
    let _: own_cluster::Availability = own_cluster::Availability::NoWrites;
    let _: own_cluster::Availability = own_cluster::Availability::Offline;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Availability {} }
}

fn of_own_cluster__CONFIG_SHARD() {
    let _: &'static str = own_cluster::CONFIG_SHARD;
}

fn of_own_cluster__Cluster() {
    let _ = |it: &own_cluster::Cluster| { let own_cluster::Cluster { database: _, nodes: _, datasets: _, replication_factors: _, ignores_racks: _, keyspaces: _, leftovers: _, omission: _, guesses: _ } = it; };
    let _: fn(own_cluster::Database, Vec<own_cluster::Node>, Vec<own_cluster::Dataset>, Vec<(String, u32)>, bool, Vec<own_cluster::Keyspace>, Vec<String>, Option<own_cluster::Omission>, own_cluster::Guesses) -> own_cluster::Cluster = |database, nodes, datasets, replication_factors, ignores_racks, keyspaces, leftovers, omission, guesses| own_cluster::Cluster { database, nodes, datasets, replication_factors, ignores_racks, keyspaces, leftovers, omission, guesses };
    let _: fn(&mut own_cluster::Cluster) = own_cluster::Cluster::replace_names;
    { fn f<'a>(a0: &mut own_cluster::Cluster, a1: impl IntoIterator<Item = (usize, &'a str)>) { own_cluster::Cluster::set_racks(a0, a1) } }
    let _: fn(&mut own_cluster::Cluster, usize, u32) = own_cluster::Cluster::set_replication_factor;
    let _: fn(&mut own_cluster::Cluster, &own_cluster::Cluster) = own_cluster::Cluster::keep_answers;
    let _: fn(own_cluster::Database) -> own_cluster::Cluster = own_cluster::Cluster::new;
    let _: fn(&own_cluster::Cluster) -> bool = own_cluster::Cluster::is_replica_set;
    let _: fn(&own_cluster::Cluster) -> Vec<usize> = own_cluster::Cluster::brokers_that_may_be_down;
    { fn f<'this>(a0: &'this own_cluster::Cluster) -> impl Iterator<Item = &'this own_cluster::Keyspace> { own_cluster::Cluster::own_keyspaces(a0) } }
    { fn f<'this>(a0: &'this own_cluster::Cluster) -> impl Iterator<Item = &'this own_cluster::Keyspace> { own_cluster::Cluster::login_keyspaces(a0) } }
    let _: for<'this> fn(&'this own_cluster::Cluster, &own_cluster::Rules) -> Option<&'this str> = own_cluster::Cluster::data_centre_without_logins;
    let _: fn(&own_cluster::Cluster) -> bool = own_cluster::Cluster::has_weak_logins;
    let _: fn(&own_cluster::Cluster) -> bool = own_cluster::Cluster::has_other_keyspaces;
    let _: fn(&own_cluster::Cluster, &own_cluster::Keyspace) -> bool = own_cluster::Cluster::can_place;
    { fn f<'a>(_: &'a own_cluster::Keyspace) { let _: fn(&own_cluster::Cluster, &'a own_cluster::Keyspace) -> Option<&'a str> = own_cluster::Cluster::unlisted_data_centre; } }
    let _: fn(&own_cluster::Cluster) -> Option<String> = own_cluster::Cluster::playground_address;
    let _: fn(&own_cluster::Cluster) -> Option<Vec<String>> = own_cluster::Cluster::guess_racks;
    let _: fn(&mut own_cluster::Cluster) = own_cluster::Cluster::place_token_ranges;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Cluster {} }
}

fn of_own_cluster__Combination() {
    let _ = |it: &own_cluster::Combination| { let own_cluster::Combination { nodes: _, joint: _, impact: _ } = it; };
    let _: fn(Vec<usize>, own_cluster::Impact, own_cluster::Impact) -> own_cluster::Combination = |nodes, joint, impact| own_cluster::Combination { nodes, joint, impact };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Combination {} }
}

fn of_own_cluster__Crowding() {
    let _ = |it: &own_cluster::Crowding| { let own_cluster::Crowding { partition: _, domain: _, replicas: _, is_avoidable: _ } = it; };
    let _: fn(usize, usize, usize, bool) -> own_cluster::Crowding = |partition, domain, replicas, is_avoidable| own_cluster::Crowding { partition, domain, replicas, is_avoidable };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Crowding {} }
}

fn of_own_cluster__Damage() {
    let _ = |it: &own_cluster::Damage| { let own_cluster::Damage { impact: _, escalation: _, is_total: _, changes: _ } = it; };
    let _: fn(own_cluster::Impact, Option<own_cluster::Escalation>, bool, Vec<(usize, own_cluster::Availability)>) -> own_cluster::Damage = |impact, escalation, is_total, changes| own_cluster::Damage { impact, escalation, is_total, changes };
    { trait Is: Clone + Default + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Damage {} }
}

fn of_own_cluster__Dangerous() {
    let _ = |it: &own_cluster::Dangerous| { let own_cluster::Dangerous { worst: _, count: _, is_complete: _ } = it; };
    let _: fn(Vec<own_cluster::Combination>, u64, bool) -> own_cluster::Dangerous = |worst, count, is_complete| own_cluster::Dangerous { worst, count, is_complete };
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Dangerous {} }
}

fn of_own_cluster__Database() {
    let _ = |it: &own_cluster::Database| match *it { own_cluster::Database::Kafka => {} own_cluster::Database::Redis => {} own_cluster::Database::Cassandra => {} own_cluster::Database::Elasticsearch => {} own_cluster::Database::Couchbase => {} own_cluster::Database::MongoDb => {} own_cluster::Database::CockroachDb => {} };
    let _: own_cluster::Database = own_cluster::Database::Kafka;
    let _: own_cluster::Database = own_cluster::Database::Redis;
    let _: own_cluster::Database = own_cluster::Database::Cassandra;
    let _: own_cluster::Database = own_cluster::Database::Elasticsearch;
    let _: own_cluster::Database = own_cluster::Database::Couchbase;
    let _: own_cluster::Database = own_cluster::Database::MongoDb;
    let _: own_cluster::Database = own_cluster::Database::CockroachDb;
    let _: fn(own_cluster::Database) -> &'static str = own_cluster::Database::id;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Database {} }
}

fn of_own_cluster__Dataset() {
    let _ = |it: &own_cluster::Dataset| { let own_cluster::Dataset { name: _, min_in_sync: _, allows_unclean_election: _, partitions: _ } = it; };
    let _: fn(String, Option<u32>, bool, Vec<own_cluster::Partition>) -> own_cluster::Dataset = |name, min_in_sync, allows_unclean_election, partitions| own_cluster::Dataset { name, min_in_sync, allows_unclean_election, partitions };
    let _: fn(&own_cluster::Dataset) -> Option<u64> = own_cluster::Dataset::size;
    let _: fn(&mut own_cluster::Dataset, Option<u64>) = own_cluster::Dataset::set_size;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Dataset {} }
}

fn of_own_cluster__Domain() {
    let _ = |it: &own_cluster::Domain| { let own_cluster::Domain { scope: _, name: _, nodes: _ } = it; };
    let _: fn(own_cluster::Scope, String, Vec<usize>) -> own_cluster::Domain = |scope, name, nodes| own_cluster::Domain { scope, name, nodes };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Domain {} }
}

fn of_own_cluster__Downtime() {
    let _ = |it: &own_cluster::Downtime| { let own_cluster::Downtime { too_few_replicas: _, failovers: _ } = it; };
    let _: fn(f64, f64) -> own_cluster::Downtime = |too_few_replicas, failovers| own_cluster::Downtime { too_few_replicas, failovers };
    let _: fn(own_cluster::Downtime) -> f64 = own_cluster::Downtime::total;
    { trait Is: Clone + Copy + Default + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Downtime {} }
}

fn of_own_cluster__Escalation() {
    let _ = |it: &own_cluster::Escalation| match *it { own_cluster::Escalation::NoMajority => {} own_cluster::Escalation::UncoveredSlots => {} own_cluster::Escalation::WouldLoseData => {} };
    let _: own_cluster::Escalation = own_cluster::Escalation::NoMajority;
    let _: own_cluster::Escalation = own_cluster::Escalation::UncoveredSlots;
    let _: own_cluster::Escalation = own_cluster::Escalation::WouldLoseData;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Escalation {} }
}

fn of_own_cluster__Failures() {
    { async fn f(a0: &own_cluster::Failures, a1: usize, a2: &util::Pace) -> own_cluster::Dangerous { own_cluster::Failures::dangerous(a0, a1, a2).await } }
    let _: fn(&own_cluster::Cluster, &own_cluster::Rules) -> own_cluster::Failures = own_cluster::Failures::new;
    let _: fn(&own_cluster::Failures) -> u128 = own_cluster::Failures::total;
    { const fn f(a0: &own_cluster::Failures) -> u128 { own_cluster::Failures::total(a0) } }
    let _: fn(&own_cluster::Failures) -> own_cluster::Impact = own_cluster::Failures::today;
    { const fn f(a0: &own_cluster::Failures) -> own_cluster::Impact { own_cluster::Failures::today(a0) } }
    let _: fn(&own_cluster::Failures) -> Option<own_cluster::Escalation> = own_cluster::Failures::escalation_today;
    { const fn f(a0: &own_cluster::Failures) -> Option<own_cluster::Escalation> { own_cluster::Failures::escalation_today(a0) } }
    let _: for<'this> fn(&'this own_cluster::Failures, usize) -> &'this [usize] = own_cluster::Failures::members;
    let _: fn(&own_cluster::Failures, &[usize]) -> own_cluster::Damage = own_cluster::Failures::damage;
    let _: fn(&own_cluster::Failures, &own_cluster::Domain) -> own_cluster::Damage = own_cluster::Failures::damage_of;
    let _: fn(&own_cluster::Failures, usize) -> bool = own_cluster::Failures::is_voter;
    let _: fn(&own_cluster::Failures, &[usize]) -> u128 = own_cluster::Failures::weight;
    let _: fn(&own_cluster::Failures, usize) -> own_cluster::Availability = own_cluster::Failures::availability_today;
    let _: fn(&own_cluster::Failures, usize, &own_cluster::Damage) -> own_cluster::Availability = own_cluster::Failures::availability;
    let _: fn(&own_cluster::Failures, &[usize]) -> Vec<own_cluster::Availability> = own_cluster::Failures::availabilities;
    let _: fn(&own_cluster::Failures, usize, usize, &[usize]) -> bool = own_cluster::Failures::is_short_at;
    let _: fn(&own_cluster::Failures, Option<&own_cluster::Domain>) -> Option<usize> = own_cluster::Failures::short_data_centre;
    let _: fn(&own_cluster::Failures, &[usize]) -> u64 = own_cluster::Failures::cost;
    let _: fn(&own_cluster::Failures, &own_cluster::Cluster, &[own_cluster::Domain], &own_cluster::Domain) -> own_cluster::Outlook = own_cluster::Failures::outlook;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Failures {} }
}

fn of_own_cluster__Guesses() {
    let _ = |it: &own_cluster::Guesses| { let own_cluster::Guesses { racks: _, replication_factors: _, layout: _ } = it; };
    let _: fn(bool, bool, bool) -> own_cluster::Guesses = |racks, replication_factors, layout| own_cluster::Guesses { racks, replication_factors, layout };
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Guesses {} }
}

fn of_own_cluster__Health() {
    let _ = |it: &own_cluster::Health| { let own_cluster::Health { holdings: _, under_replicated: _, moving: _, away_from_preferred_leader: _, sharing_a_rack: _, sharing_a_host: _ } = it; };
    let _: fn(Vec<own_cluster::Holding>, Vec<usize>, Vec<usize>, Vec<usize>, Vec<own_cluster::Crowding>, Vec<own_cluster::Crowding>) -> own_cluster::Health = |holdings, under_replicated, moving, away_from_preferred_leader, sharing_a_rack, sharing_a_host| own_cluster::Health { holdings, under_replicated, moving, away_from_preferred_leader, sharing_a_rack, sharing_a_host };
    let _: fn(&own_cluster::Cluster) -> own_cluster::Health = own_cluster::Health::of;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Health {} }
}

fn of_own_cluster__Holding() {
    let _ = |it: &own_cluster::Holding| { let own_cluster::Holding { replicas: _, leaders: _, behind: _, arriving: _, weight: _, bytes: _ } = it; };
    let _: fn(u64, u64, u64, u64, u128, Option<u128>) -> own_cluster::Holding = |replicas, leaders, behind, arriving, weight, bytes| own_cluster::Holding { replicas, leaders, behind, arriving, weight, bytes };
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Holding {} }
}

fn of_own_cluster__Impact() {
    let _ = |it: &own_cluster::Impact| { let own_cluster::Impact { stopped: _, offline: _ } = it; };
    let _: fn(u128, u128) -> own_cluster::Impact = |stopped, offline| own_cluster::Impact { stopped, offline };
    let _: fn(own_cluster::Impact) -> bool = own_cluster::Impact::is_none;
    { const fn f(a0: own_cluster::Impact) -> bool { own_cluster::Impact::is_none(a0) } }
    { trait Is: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Impact {} }
}

fn of_own_cluster__Keyspace() {
    let _ = |it: &own_cluster::Keyspace| { let own_cluster::Keyspace { name: _, strategy: _ } = it; };
    let _: fn(String, own_cluster::Strategy) -> own_cluster::Keyspace = |name, strategy| own_cluster::Keyspace { name, strategy };
    let _: fn(&own_cluster::Keyspace) -> bool = own_cluster::Keyspace::is_for_logins;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Keyspace {} }
}

fn of_own_cluster__KeyspaceFailures() {
    let _: fn(&own_cluster::Cluster, &own_cluster::Rules) -> own_cluster::KeyspaceFailures = own_cluster::KeyspaceFailures::new;
    let _: for<'this> fn(&'this own_cluster::KeyspaceFailures, &own_cluster::Domain) -> Option<(own_cluster::Outlook, Vec<&'this own_cluster::Keyspace>)> = own_cluster::KeyspaceFailures::worst;
    let _: fn(&own_cluster::KeyspaceFailures, &own_cluster::Domain) -> bool = own_cluster::KeyspaceFailures::may_stop_logins;
    let _: fn(&own_cluster::KeyspaceFailures, &[usize]) -> u64 = own_cluster::KeyspaceFailures::cost;
    { trait Is: Send + Sync {} impl Is for own_cluster::KeyspaceFailures {} }
}

fn of_own_cluster__Move() {
    let _ = |it: &own_cluster::Move| { let own_cluster::Move { from: _, to: _, slot: _ } = it; };
    let _: fn(Option<usize>, Option<usize>, Option<u16>) -> own_cluster::Move = |from, to, slot| own_cluster::Move { from, to, slot };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Move {} }
}

fn of_own_cluster__Node() {
    let _ = |it: &own_cluster::Node| { let own_cluster::Node { name: _, id: _, host: _, rack: _, data_centre: _, state: _, bytes: _, counts: _, tokens: _, ranges_at_risk: _ } = it; };
    let _: fn(String, Option<String>, Option<String>, Option<String>, Option<String>, own_cluster::NodeState, Option<u64>, Option<(u64, u64)>, Vec<i128>, Option<(u64, u64)>) -> own_cluster::Node = |name, id, host, rack, data_centre, state, bytes, counts, tokens, ranges_at_risk| own_cluster::Node { name, id, host, rack, data_centre, state, bytes, counts, tokens, ranges_at_risk };
    let _: fn(&own_cluster::Node) -> bool = own_cluster::Node::is_config_server;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Node {} }
}

fn of_own_cluster__NodeState() {
    let _ = |it: &own_cluster::NodeState| match *it { own_cluster::NodeState::Up => {} own_cluster::NodeState::Suspected => {} own_cluster::NodeState::Down => {} own_cluster::NodeState::Joining => {} own_cluster::NodeState::DownWhileJoining => {} own_cluster::NodeState::Leaving => {} own_cluster::NodeState::DownWhileLeaving => {} own_cluster::NodeState::Moving => {} own_cluster::NodeState::WithoutAddress => {} };
    let _: own_cluster::NodeState = own_cluster::NodeState::Up;
    let _: own_cluster::NodeState = own_cluster::NodeState::Suspected;
    let _: own_cluster::NodeState = own_cluster::NodeState::Down;
    let _: own_cluster::NodeState = own_cluster::NodeState::Joining;
    let _: own_cluster::NodeState = own_cluster::NodeState::DownWhileJoining;
    let _: own_cluster::NodeState = own_cluster::NodeState::Leaving;
    let _: own_cluster::NodeState = own_cluster::NodeState::DownWhileLeaving;
    let _: own_cluster::NodeState = own_cluster::NodeState::Moving;
    let _: own_cluster::NodeState = own_cluster::NodeState::WithoutAddress;
    let _: fn(own_cluster::NodeState) -> bool = own_cluster::NodeState::is_running;
    { const fn f(a0: own_cluster::NodeState) -> bool { own_cluster::NodeState::is_running(a0) } }
    let _: fn(own_cluster::NodeState) -> bool = own_cluster::NodeState::is_down;
    { const fn f(a0: own_cluster::NodeState) -> bool { own_cluster::NodeState::is_down(a0) } }
    let _: fn(own_cluster::NodeState) -> bool = own_cluster::NodeState::is_joining;
    { const fn f(a0: own_cluster::NodeState) -> bool { own_cluster::NodeState::is_joining(a0) } }
    let _: fn(own_cluster::NodeState) -> bool = own_cluster::NodeState::is_changing;
    { const fn f(a0: own_cluster::NodeState) -> bool { own_cluster::NodeState::is_changing(a0) } }
    let _: fn(own_cluster::NodeState) -> &'static str = own_cluster::NodeState::id;
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::NodeState {} }
}

fn of_own_cluster__Omission() {
    let _ = |it: &own_cluster::Omission| match *it { own_cluster::Omission::SearchReplicas => {} own_cluster::Omission::UnreachableNodes => {} own_cluster::Omission::Observers => {} own_cluster::Omission::EligibleReplicas => {} own_cluster::Omission::Snapshots => {} own_cluster::Omission::EarlierStates => {} own_cluster::Omission::Lag => {} own_cluster::Omission::OtherKeyspaces => {} own_cluster::Omission::NotYetLive => {} own_cluster::Omission::Arbiters => {} own_cluster::Omission::Priorities => {} };
    let _: own_cluster::Omission = own_cluster::Omission::SearchReplicas;
    let _: own_cluster::Omission = own_cluster::Omission::UnreachableNodes;
    let _: own_cluster::Omission = own_cluster::Omission::Observers;
    let _: own_cluster::Omission = own_cluster::Omission::EligibleReplicas;
    let _: own_cluster::Omission = own_cluster::Omission::Snapshots;
    let _: own_cluster::Omission = own_cluster::Omission::EarlierStates;
    let _: own_cluster::Omission = own_cluster::Omission::Lag;
    let _: own_cluster::Omission = own_cluster::Omission::OtherKeyspaces;
    let _: own_cluster::Omission = own_cluster::Omission::NotYetLive;
    let _: own_cluster::Omission = own_cluster::Omission::Arbiters;
    let _: own_cluster::Omission = own_cluster::Omission::Priorities;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Omission {} }
}

fn of_own_cluster__Outage() {
    let _ = |it: &own_cluster::Outage| { let own_cluster::Outage { per_year: _, seconds: _ } = it; };
    let _: fn(f64, f64) -> own_cluster::Outage = |per_year, seconds| own_cluster::Outage { per_year, seconds };
    { trait Is: Clone + Copy + Default + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Outage {} }
}

fn of_own_cluster__Outlook() {
    let _ = |it: &own_cluster::Outlook| match *it { own_cluster::Outlook::Works => {} own_cluster::Outlook::Unknown => {} own_cluster::Outlook::Stops => {} };
    let _: own_cluster::Outlook = own_cluster::Outlook::Works;
    let _: own_cluster::Outlook = own_cluster::Outlook::Unknown;
    let _: own_cluster::Outlook = own_cluster::Outlook::Stops;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Outlook {} }
}

fn of_own_cluster__Partition() {
    let _ = |it: &own_cluster::Partition| { let own_cluster::Partition { number: _, weight: _, slots: _, bytes: _, leader: _, replicas: _, unassigned: _, moves: _ } = it; };
    let _: fn(u32, u64, Vec<(u16, u16)>, Option<u64>, Option<usize>, Vec<own_cluster::Replica>, u32, Vec<own_cluster::Move>) -> own_cluster::Partition = |number, weight, slots, bytes, leader, replicas, unassigned, moves| own_cluster::Partition { number, weight, slots, bytes, leader, replicas, unassigned, moves };
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Partition {} }
}

fn of_own_cluster__Rates() {
    let _ = |it: &own_cluster::Rates| { let own_cluster::Rates { server: _, rack: _, failover_seconds: _ } = it; };
    let _: fn(own_cluster::Outage, own_cluster::Outage, f64) -> own_cluster::Rates = |server, rack, failover_seconds| own_cluster::Rates { server, rack, failover_seconds };
    { trait Is: Clone + Copy + Default + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Rates {} }
}

fn of_own_cluster__Replica() {
    let _ = |it: &own_cluster::Replica| { let own_cluster::Replica { node: _, is_in_sync: _ } = it; };
    let _: fn(usize, bool) -> own_cluster::Replica = |node, is_in_sync| own_cluster::Replica { node, is_in_sync };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Replica {} }
}

fn of_own_cluster__Rules() {
    let _ = |it: &own_cluster::Rules| { let own_cluster::Rules { min_in_sync: _, requires_full_coverage: _, level: _, client_data_centre: _ } = it; };
    let _: fn(u32, bool, quorum::Level, Option<String>) -> own_cluster::Rules = |min_in_sync, requires_full_coverage, level, client_data_centre| own_cluster::Rules { min_in_sync, requires_full_coverage, level, client_data_centre };
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Rules {} }
}

fn of_own_cluster__SECONDS_PER_YEAR() {
    let _: f64 = own_cluster::SECONDS_PER_YEAR;
}

fn of_own_cluster__Scope() {
    let _ = |it: &own_cluster::Scope| match *it { own_cluster::Scope::Node => {} own_cluster::Scope::Host => {} own_cluster::Scope::Rack => {} own_cluster::Scope::DataCentre => {} };
    let _: own_cluster::Scope = own_cluster::Scope::Node;
    let _: own_cluster::Scope = own_cluster::Scope::Host;
    let _: own_cluster::Scope = own_cluster::Scope::Rack;
    let _: own_cluster::Scope = own_cluster::Scope::DataCentre;
    let _: [own_cluster::Scope; 4] = own_cluster::Scope::ALL;
    let _: fn(own_cluster::Scope, &own_cluster::Cluster) -> Vec<own_cluster::Domain> = own_cluster::Scope::domains;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Scope {} }
}

fn of_own_cluster__Strategy() {
    let _ = |it: &own_cluster::Strategy| match *it { own_cluster::Strategy::Simple(_) => {} own_cluster::Strategy::NetworkTopology(_) => {} own_cluster::Strategy::Other => {} };
    let _: fn(u32) -> own_cluster::Strategy = own_cluster::Strategy::Simple;
    let _: fn(Vec<(String, u32)>) -> own_cluster::Strategy = own_cluster::Strategy::NetworkTopology;
    let _: own_cluster::Strategy = own_cluster::Strategy::Other;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Strategy {} }
}

fn of_own_cluster__Year() {
    { async fn f(a0: own_cluster::Cluster, a1: &own_cluster::Rules, a2: &util::Pace) -> own_cluster::Year { own_cluster::Year::new(a0, a1, a2).await } }
    { async fn f(a0: &own_cluster::Year, a1: own_cluster::Rates, a2: &util::Pace) -> own_cluster::Downtime { own_cluster::Year::downtime(a0, a1, a2).await } }
    { async fn f(a0: &own_cluster::Year, a1: own_cluster::Outage, a2: &util::Pace) -> f64 { own_cluster::Year::losses(a0, a1, a2).await } }
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::Year {} }
}

fn of_own_cluster__plan() {
    { use quorate_core::own_cluster::plan::Action; }
    { use quorate_core::own_cluster::plan::Change; }
    { use quorate_core::own_cluster::plan::Obstacle; }
    { use quorate_core::own_cluster::plan::Plan; }
    { use quorate_core::own_cluster::plan::Purpose; }
    { use quorate_core::own_cluster::plan::RackRule; }
    { use quorate_core::own_cluster::plan::Runbook; }
    { use quorate_core::own_cluster::plan::Skipped; }
    { use quorate_core::own_cluster::plan::Step; }
    { use quorate_core::own_cluster::plan::Traffic; }
}

fn of_own_cluster__plan__Action() {
    let _ = |it: &own_cluster::plan::Action| match *it { own_cluster::plan::Action::Reassign { dataset: _, partition: _, before: _, after: _ } => {} own_cluster::plan::Action::Found { node: _ } => {} own_cluster::plan::Action::Replicate { node: _, master: _ } => {} own_cluster::plan::Action::Failover { node: _, master: _ } => {} own_cluster::plan::Action::Reshard { from: _, to: _, count: _ } => {} own_cluster::plan::Action::Leave { node: _ } => {} own_cluster::plan::Action::Stream { from: _, to: _, millionths: _ } => {} };
    let _: fn(usize, usize, Vec<usize>, Vec<usize>) -> own_cluster::plan::Action = |dataset, partition, before, after| own_cluster::plan::Action::Reassign { dataset, partition, before, after };
    let _: fn(usize) -> own_cluster::plan::Action = |node| own_cluster::plan::Action::Found { node };
    let _: fn(usize, usize) -> own_cluster::plan::Action = |node, master| own_cluster::plan::Action::Replicate { node, master };
    let _: fn(usize, usize) -> own_cluster::plan::Action = |node, master| own_cluster::plan::Action::Failover { node, master };
    let _: fn(usize, usize, u64) -> own_cluster::plan::Action = |from, to, count| own_cluster::plan::Action::Reshard { from, to, count };
    let _: fn(usize) -> own_cluster::plan::Action = |node| own_cluster::plan::Action::Leave { node };
    let _: fn(usize, usize, u64) -> own_cluster::plan::Action = |from, to, millionths| own_cluster::plan::Action::Stream { from, to, millionths };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::plan::Action {} }
}

fn of_own_cluster__plan__Change() {
    let _ = |it: &own_cluster::plan::Change| { let own_cluster::plan::Change { remove: _, add: _, copies: _, dataset: _, rack_rule: _, evens_load: _ } = it; };
    let _: fn(Vec<usize>, Vec<own_cluster::Node>, Option<usize>, Option<usize>, own_cluster::plan::RackRule, bool) -> own_cluster::plan::Change = |remove, add, copies, dataset, rack_rule, evens_load| own_cluster::plan::Change { remove, add, copies, dataset, rack_rule, evens_load };
    { async fn f(a0: &own_cluster::plan::Change, a1: &own_cluster::Cluster, a2: &util::Pace) -> Result<own_cluster::plan::Plan, own_cluster::plan::Obstacle> { own_cluster::plan::Change::plan(a0, a1, a2).await } }
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::plan::Change {} }
}

fn of_own_cluster__plan__Obstacle() {
    let _ = |it: &own_cluster::plan::Obstacle| match *it { own_cluster::plan::Obstacle::NoLayout => {} own_cluster::plan::Obstacle::Observers => {} own_cluster::plan::Obstacle::ConfigServers => {} own_cluster::plan::Obstacle::TooFewNodes { copies: _, needed: _, nodes: _ } => {} own_cluster::plan::Obstacle::TooFewRacks { copies: _, racks: _ } => {} own_cluster::plan::Obstacle::TooManyCopies { most: _ } => {} own_cluster::plan::Obstacle::UnevenRacks => {} own_cluster::plan::Obstacle::BelowMinInSync { dataset: _, min_in_sync: _ } => {} own_cluster::plan::Obstacle::ReplicaSet => {} own_cluster::plan::Obstacle::ChangeInProgress => {} own_cluster::plan::Obstacle::DataOffline => {} own_cluster::plan::Obstacle::NodeDown(_) => {} own_cluster::plan::Obstacle::TooManySteps { most: _ } => {} };
    let _: own_cluster::plan::Obstacle = own_cluster::plan::Obstacle::NoLayout;
    let _: own_cluster::plan::Obstacle = own_cluster::plan::Obstacle::Observers;
    let _: own_cluster::plan::Obstacle = own_cluster::plan::Obstacle::ConfigServers;
    let _: fn(usize, usize, usize) -> own_cluster::plan::Obstacle = |copies, needed, nodes| own_cluster::plan::Obstacle::TooFewNodes { copies, needed, nodes };
    let _: fn(usize, usize) -> own_cluster::plan::Obstacle = |copies, racks| own_cluster::plan::Obstacle::TooFewRacks { copies, racks };
    let _: fn(usize) -> own_cluster::plan::Obstacle = |most| own_cluster::plan::Obstacle::TooManyCopies { most };
    let _: own_cluster::plan::Obstacle = own_cluster::plan::Obstacle::UnevenRacks;
    let _: fn(usize, u32) -> own_cluster::plan::Obstacle = |dataset, min_in_sync| own_cluster::plan::Obstacle::BelowMinInSync { dataset, min_in_sync };
    let _: own_cluster::plan::Obstacle = own_cluster::plan::Obstacle::ReplicaSet;
    let _: own_cluster::plan::Obstacle = own_cluster::plan::Obstacle::ChangeInProgress;
    let _: own_cluster::plan::Obstacle = own_cluster::plan::Obstacle::DataOffline;
    let _: fn(usize) -> own_cluster::plan::Obstacle = own_cluster::plan::Obstacle::NodeDown;
    let _: fn(usize) -> own_cluster::plan::Obstacle = |most| own_cluster::plan::Obstacle::TooManySteps { most };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display {} impl Is for own_cluster::plan::Obstacle {} }
}

fn of_own_cluster__plan__Plan() {
    let _ = |it: &own_cluster::plan::Plan| { let own_cluster::plan::Plan { nodes: _, steps: _, after: _, loads: _, is_sized: _, skipped: _, undrained: _ } = it; };
    let _: fn(Vec<own_cluster::Node>, Vec<own_cluster::plan::Step>, own_cluster::Cluster, Vec<u64>, bool, Vec<own_cluster::plan::Skipped>, Vec<usize>) -> own_cluster::plan::Plan = |nodes, steps, after, loads, is_sized, skipped, undrained| own_cluster::plan::Plan { nodes, steps, after, loads, is_sized, skipped, undrained };
    let _: fn(&own_cluster::plan::Plan) -> Option<own_cluster::plan::Traffic> = own_cluster::plan::Plan::traffic;
    { fn f<'this>(a0: &'this own_cluster::plan::Plan) -> impl Iterator<Item = &'this own_cluster::plan::Action> { own_cluster::plan::Plan::actions(a0) } }
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::plan::Plan {} }
}

fn of_own_cluster__plan__Purpose() {
    let _ = |it: &own_cluster::plan::Purpose| match *it { own_cluster::plan::Purpose::Rescue => {} own_cluster::plan::Purpose::Reassign => {} own_cluster::plan::Purpose::Balance => {} own_cluster::plan::Purpose::Replicate => {} own_cluster::plan::Purpose::Failover => {} own_cluster::plan::Purpose::Reshard => {} own_cluster::plan::Purpose::Leave => {} own_cluster::plan::Purpose::Bootstrap(_) => {} own_cluster::plan::Purpose::Decommission(_) => {} own_cluster::plan::Purpose::RemoveDead(_) => {} own_cluster::plan::Purpose::SetFactor(_) => {} own_cluster::plan::Purpose::CleanUp => {} };
    let _: own_cluster::plan::Purpose = own_cluster::plan::Purpose::Rescue;
    let _: own_cluster::plan::Purpose = own_cluster::plan::Purpose::Reassign;
    let _: own_cluster::plan::Purpose = own_cluster::plan::Purpose::Balance;
    let _: own_cluster::plan::Purpose = own_cluster::plan::Purpose::Replicate;
    let _: own_cluster::plan::Purpose = own_cluster::plan::Purpose::Failover;
    let _: own_cluster::plan::Purpose = own_cluster::plan::Purpose::Reshard;
    let _: own_cluster::plan::Purpose = own_cluster::plan::Purpose::Leave;
    let _: fn(usize) -> own_cluster::plan::Purpose = own_cluster::plan::Purpose::Bootstrap;
    let _: fn(usize) -> own_cluster::plan::Purpose = own_cluster::plan::Purpose::Decommission;
    let _: fn(usize) -> own_cluster::plan::Purpose = own_cluster::plan::Purpose::RemoveDead;
    let _: fn(usize) -> own_cluster::plan::Purpose = own_cluster::plan::Purpose::SetFactor;
    let _: own_cluster::plan::Purpose = own_cluster::plan::Purpose::CleanUp;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::plan::Purpose {} }
}

fn of_own_cluster__plan__RackRule() {
    let _ = |it: &own_cluster::plan::RackRule| match *it { own_cluster::plan::RackRule::OnePerRack => {} own_cluster::plan::RackRule::Spread => {} own_cluster::plan::RackRule::Ignore => {} };
    let _: own_cluster::plan::RackRule = own_cluster::plan::RackRule::OnePerRack;
    let _: own_cluster::plan::RackRule = own_cluster::plan::RackRule::Spread;
    let _: own_cluster::plan::RackRule = own_cluster::plan::RackRule::Ignore;
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::plan::RackRule {} }
}

fn of_own_cluster__plan__Runbook() {
    { fn f<'a>(_: own_cluster::plan::Runbook<'a>) { let _ = |it: &own_cluster::plan::Runbook<'a>| { let own_cluster::plan::Runbook { cluster: _, plan: _, bytes_per_second: _ } = it; }; } }
    { fn f<'a>(_: own_cluster::plan::Runbook<'a>) { let _: fn(&'a own_cluster::Cluster, &'a own_cluster::plan::Plan, Option<u64>) -> own_cluster::plan::Runbook<'a> = |cluster, plan, bytes_per_second| own_cluster::plan::Runbook { cluster, plan, bytes_per_second }; } }
    { fn f<'any>() { let _: fn(usize) -> String = own_cluster::plan::Runbook::<'any>::file_name; } }
    { fn f<'any>(a0: &own_cluster::plan::Runbook<'any>, a1: &own_cluster::plan::Step) -> impl Iterator<Item = String> { own_cluster::plan::Runbook::<'any>::reassignment(a0, a1) } }
    { fn f<'any>(_: &own_cluster::plan::Runbook<'any>) { let _: fn(&own_cluster::plan::Runbook<'any>, usize) -> Vec<String> = own_cluster::plan::Runbook::<'any>::commands; } }
    { fn f<'any>(_: &own_cluster::plan::Runbook<'any>) { let _: fn(&own_cluster::plan::Runbook<'any>, &own_cluster::plan::Step) -> bool = own_cluster::plan::Runbook::<'any>::can_throttle; } }
    { trait Is<'a>: Clone + Copy + Send + Sync + std::fmt::Debug {} impl<'a> Is<'a> for own_cluster::plan::Runbook<'a> {} }
}

fn of_own_cluster__plan__Skipped() {
    let _ = |it: &own_cluster::plan::Skipped| { let own_cluster::plan::Skipped { dataset: _, partition: _, is_moving: _ } = it; };
    let _: fn(usize, usize, bool) -> own_cluster::plan::Skipped = |dataset, partition, is_moving| own_cluster::plan::Skipped { dataset, partition, is_moving };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::plan::Skipped {} }
}

fn of_own_cluster__plan__Step() {
    let _ = |it: &own_cluster::plan::Step| { let own_cluster::plan::Step { purpose: _, actions: _, traffic: _ } = it; };
    let _: fn(own_cluster::plan::Purpose, Vec<(own_cluster::plan::Action, Option<u64>)>, Option<own_cluster::plan::Traffic>) -> own_cluster::plan::Step = |purpose, actions, traffic| own_cluster::plan::Step { purpose, actions, traffic };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::plan::Step {} }
}

fn of_own_cluster__plan__Traffic() {
    let _ = |it: &own_cluster::plan::Traffic| { let own_cluster::plan::Traffic { bytes: _, bottleneck: _ } = it; };
    let _: fn(u64, u64) -> own_cluster::plan::Traffic = |bytes, bottleneck| own_cluster::plan::Traffic { bytes, bottleneck };
    let _: fn(own_cluster::plan::Traffic, u64) -> u64 = own_cluster::plan::Traffic::seconds;
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::plan::Traffic {} }
}

fn of_own_cluster__read() {
    { use quorate_core::own_cluster::read::Format; }
    { use quorate_core::own_cluster::read::Problem; }
    { use quorate_core::own_cluster::read::Reading; }
    { use quorate_core::own_cluster::read::Recognised; }
    { use quorate_core::own_cluster::read::Referral; }
    { use quorate_core::own_cluster::read::Supplement; }
    { use quorate_core::own_cluster::read::add_keyspaces; }
    { use quorate_core::own_cluster::read::lists_keyspaces; }
    { use quorate_core::own_cluster::read::read; }
    { use quorate_core::own_cluster::read::read_as_printed; }
    { use quorate_core::own_cluster::read::referral; }
    { use quorate_core::own_cluster::read::supplement; }
    { use quorate_core::own_cluster::read::typed_size; }
}

fn of_own_cluster__read__Format() {
    let _ = |it: &own_cluster::read::Format| match *it { own_cluster::read::Format::KafkaTopics => {} own_cluster::read::Format::RedisNodes => {} own_cluster::read::Format::RedisShards => {} own_cluster::read::Format::NodetoolRing => {} own_cluster::read::Format::NodetoolStatus => {} own_cluster::read::Format::CatShards => {} own_cluster::read::Format::CouchbaseBucket => {} own_cluster::read::Format::ShardingStatus => {} own_cluster::read::Format::CockroachNodes => {} own_cluster::read::Format::KcatList => {} own_cluster::read::Format::RpkTopic => {} own_cluster::read::Format::RedisCheck => {} own_cluster::read::Format::RedisSlots => {} own_cluster::read::Format::ReplicaSet => {} };
    let _: own_cluster::read::Format = own_cluster::read::Format::KafkaTopics;
    let _: own_cluster::read::Format = own_cluster::read::Format::RedisNodes;
    let _: own_cluster::read::Format = own_cluster::read::Format::RedisShards;
    let _: own_cluster::read::Format = own_cluster::read::Format::NodetoolRing;
    let _: own_cluster::read::Format = own_cluster::read::Format::NodetoolStatus;
    let _: own_cluster::read::Format = own_cluster::read::Format::CatShards;
    let _: own_cluster::read::Format = own_cluster::read::Format::CouchbaseBucket;
    let _: own_cluster::read::Format = own_cluster::read::Format::ShardingStatus;
    let _: own_cluster::read::Format = own_cluster::read::Format::CockroachNodes;
    let _: own_cluster::read::Format = own_cluster::read::Format::KcatList;
    let _: own_cluster::read::Format = own_cluster::read::Format::RpkTopic;
    let _: own_cluster::read::Format = own_cluster::read::Format::RedisCheck;
    let _: own_cluster::read::Format = own_cluster::read::Format::RedisSlots;
    let _: own_cluster::read::Format = own_cluster::read::Format::ReplicaSet;
    let _: fn(own_cluster::read::Format) -> &'static str = own_cluster::read::Format::name;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::read::Format {} }
}

fn of_own_cluster__read__Problem() {
    let _ = |it: &own_cluster::read::Problem| { let own_cluster::read::Problem { line: _, column: _, message: _, hint: _ } = it; };
    let _: fn(usize, usize, String, &'static str) -> own_cluster::read::Problem = |line, column, message, hint| own_cluster::read::Problem { line, column, message, hint };
    let _: fn(&own_cluster::read::Problem) -> bool = own_cluster::read::Problem::is_about_keyspace;
    let _: fn(&own_cluster::read::Problem) -> bool = own_cluster::read::Problem::is_skipped_command;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::read::Problem {} }
}

fn of_own_cluster__read__Reading() {
    let _ = |it: &own_cluster::read::Reading| { let own_cluster::read::Reading { clusters: _, problems: _, remarks: _ } = it; };
    let _: fn(Vec<own_cluster::read::Recognised>, Vec<own_cluster::read::Problem>, Vec<own_cluster::read::Problem>) -> own_cluster::read::Reading = |clusters, problems, remarks| own_cluster::read::Reading { clusters, problems, remarks };
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::read::Reading {} }
}

fn of_own_cluster__read__Recognised() {
    let _ = |it: &own_cluster::read::Recognised| { let own_cluster::read::Recognised { format: _, cluster: _ } = it; };
    let _: fn(own_cluster::read::Format, own_cluster::Cluster) -> own_cluster::read::Recognised = |format, cluster| own_cluster::read::Recognised { format, cluster };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::read::Recognised {} }
}

fn of_own_cluster__read__Referral() {
    let _ = |it: &own_cluster::read::Referral| { let own_cluster::read::Referral { finding: _, hint: _, page: _ } = it; };
    let _: fn(String, &'static str, Option<(String, &'static str)>) -> own_cluster::read::Referral = |finding, hint, page| own_cluster::read::Referral { finding, hint, page };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::read::Referral {} }
}

fn of_own_cluster__read__Supplement() {
    let _ = |it: &own_cluster::read::Supplement| { let own_cluster::read::Supplement { racks: _, sizes: _ } = it; };
    let _: fn(usize, usize) -> own_cluster::read::Supplement = |racks, sizes| own_cluster::read::Supplement { racks, sizes };
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for own_cluster::read::Supplement {} }
}

fn of_own_cluster__read__add_keyspaces() {
    let _: fn(&mut own_cluster::Cluster, &str) -> bool = own_cluster::read::add_keyspaces;
}

fn of_own_cluster__read__lists_keyspaces() {
    let _: fn(&str) -> bool = own_cluster::read::lists_keyspaces;
}

fn of_own_cluster__read__read() {
    let _: fn(&str) -> own_cluster::read::Reading = own_cluster::read::read;
}

fn of_own_cluster__read__read_as_printed() {
    let _: fn(&str) -> own_cluster::read::Reading = own_cluster::read::read_as_printed;
}

fn of_own_cluster__read__referral() {
    let _: fn(&str) -> Option<own_cluster::read::Referral> = own_cluster::read::referral;
}

fn of_own_cluster__read__supplement() {
    let _: fn(&mut own_cluster::Cluster, &str) -> own_cluster::read::Supplement = own_cluster::read::supplement;
}

fn of_own_cluster__read__typed_size() {
    let _: fn(&str) -> Option<u64> = own_cluster::read::typed_size;
}

fn of_own_cluster__saved() {
    { use quorate_core::own_cluster::saved::OpenError; }
    { use quorate_core::own_cluster::saved::from_file; }
    { use quorate_core::own_cluster::saved::from_link; }
    { use quorate_core::own_cluster::saved::is_file; }
    { use quorate_core::own_cluster::saved::to_address; }
    { use quorate_core::own_cluster::saved::to_file; }
}

fn of_own_cluster__saved__OpenError() {
    let _ = |it: &own_cluster::saved::OpenError| match *it { own_cluster::saved::OpenError::NewerVersion => {} own_cluster::saved::OpenError::DamagedLine(_) => {} own_cluster::saved::OpenError::IncompleteFile => {} own_cluster::saved::OpenError::DamagedLink => {} };
    let _: own_cluster::saved::OpenError = own_cluster::saved::OpenError::NewerVersion;
    let _: fn(usize) -> own_cluster::saved::OpenError = own_cluster::saved::OpenError::DamagedLine;
    let _: own_cluster::saved::OpenError = own_cluster::saved::OpenError::IncompleteFile;
    let _: own_cluster::saved::OpenError = own_cluster::saved::OpenError::DamagedLink;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display {} impl Is for own_cluster::saved::OpenError {} }
}

fn of_own_cluster__saved__from_file() {
    let _: fn(&str) -> Result<own_cluster::Cluster, own_cluster::saved::OpenError> = own_cluster::saved::from_file;
}

fn of_own_cluster__saved__from_link() {
    let _: fn(&str) -> Result<own_cluster::Cluster, own_cluster::saved::OpenError> = own_cluster::saved::from_link;
}

fn of_own_cluster__saved__is_file() {
    let _: fn(&str) -> bool = own_cluster::saved::is_file;
}

fn of_own_cluster__saved__to_address() {
    let _: fn(&own_cluster::Cluster) -> Option<String> = own_cluster::saved::to_address;
}

fn of_own_cluster__saved__to_file() {
    let _: fn(&own_cluster::Cluster) -> String = own_cluster::saved::to_file;
}

fn of_partition() {
    { use quorate_core::partition::Assignment; }
    { use quorate_core::partition::BoundedLoads; }
    { use quorate_core::partition::Directory; }
    { use quorate_core::partition::EnvoyRing; }
    { use quorate_core::partition::Joined; }
    { use quorate_core::partition::KeyRanges; }
    { use quorate_core::partition::MAX_REPLICAS; }
    { use quorate_core::partition::Maglev; }
    { use quorate_core::partition::Modulo; }
    { use quorate_core::partition::Move; }
    { use quorate_core::partition::MultiProbe; }
    { use quorate_core::partition::Proportional; }
    { use quorate_core::partition::Rendezvous; }
    { use quorate_core::partition::Ring; }
    { use quorate_core::partition::RingNode; }
    { use quorate_core::partition::RingSize; }
    { use quorate_core::partition::Slots; }
    { use quorate_core::partition::TokenAllocator; }
    { use quorate_core::partition::Walk; }
    { use quorate_core::partition::WalkStep; }
    { use quorate_core::partition::WeightedNode; }
    { use quorate_core::partition::balance; }
    { use quorate_core::partition::generated_tokens; }
    { use quorate_core::partition::jump_bucket; }
    { use quorate_core::partition::movement; }
}

fn of_partition__Assignment() {
    let _: fn(Vec<util::NodeId>, u32) -> partition::Assignment = partition::Assignment::even;
    let _: fn(&partition::Assignment, Vec<util::NodeId>) -> partition::Assignment = partition::Assignment::reassign;
    let _: for<'this> fn(&'this partition::Assignment) -> &'this [util::NodeId] = partition::Assignment::nodes;
    let _: fn(&partition::Assignment) -> u32 = partition::Assignment::len;
    let _: fn(&partition::Assignment) -> bool = partition::Assignment::is_empty;
    let _: fn(&partition::Assignment, u32) -> Option<util::NodeId> = partition::Assignment::owner;
    { fn f(a0: &partition::Assignment, a1: u32, a2: usize) -> impl Iterator<Item = u32> { partition::Assignment::replicas(a0, a1, a2) } }
    let _: fn(&partition::Assignment) -> Vec<u32> = partition::Assignment::counts;
    let _: fn(&partition::Assignment, &partition::Assignment) -> Vec<partition::Move> = partition::Assignment::moves;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for partition::Assignment {} }
}

fn of_partition__BoundedLoads() {
    { fn f<'a>() { let _: u32 = partition::BoundedLoads::<'a>::DEFAULT_MAX_LOAD_PERCENT; } }
    { fn f<'a>(_: &'a partition::Ring) { let _: fn(&'a partition::Ring, u32) -> partition::BoundedLoads<'a> = partition::BoundedLoads::<'a>::new; } }
    { fn f<'a>(_: partition::BoundedLoads<'a>) { let _: fn(partition::BoundedLoads<'a>, usize) -> u64 = partition::BoundedLoads::<'a>::capacity; } }
    { fn f<'a>(_: partition::BoundedLoads<'a>) { let _: fn(partition::BoundedLoads<'a>, &[util::Point]) -> Vec<u32> = partition::BoundedLoads::<'a>::owners; } }
    { trait Is<'a>: Clone + Copy + Send + Sync + std::fmt::Debug {} impl<'a> Is<'a> for partition::BoundedLoads<'a> {} }
}

fn of_partition__Directory() {
    { fn f<K: Ord>() { let _: fn(&mut partition::Directory<K>, K, util::NodeId) = partition::Directory::<K>::pin; } }
    { fn f<K: Ord>(a0: &partition::Directory<K>, a1: &K, a2: impl FnOnce(&K) -> Option<util::NodeId>) -> Option<util::NodeId> { partition::Directory::<K>::owner(a0, a1, a2) } }
    { fn f<K: Ord>() { let _: fn(&partition::Directory<K>, util::NodeId) -> bool = partition::Directory::<K>::has_keys_on; } }
    { trait Is<K>: Send where K: Send {} impl<K> Is<K> for partition::Directory<K> where K: Send {} }
    { trait Is<K>: Sync where K: Sync {} impl<K> Is<K> for partition::Directory<K> where K: Sync {} }
    { trait Is<K: Clone>: Clone {} impl<K: Clone> Is<K> for partition::Directory<K> {} }
    { trait Is<K: std::fmt::Debug>: std::fmt::Debug {} impl<K: std::fmt::Debug> Is<K> for partition::Directory<K> {} }
    { trait Is<K: Default>: Default {} impl<K: Default> Is<K> for partition::Directory<K> {} }
    { trait Is<K: PartialEq>: PartialEq {} impl<K: PartialEq> Is<K> for partition::Directory<K> {} }
    { trait Is<K: Eq>: Eq {} impl<K: Eq> Is<K> for partition::Directory<K> {} }
}

fn of_partition__EnvoyRing() {
    let _: fn(&[partition::WeightedNode<'_>], &[u32]) -> Option<partition::EnvoyRing> = partition::EnvoyRing::new;
    { fn f(a0: &partition::EnvoyRing) -> impl Iterator<Item = (u64, usize)> { partition::EnvoyRing::tokens(a0) } }
    let _: fn(&partition::EnvoyRing, u64) -> usize = partition::EnvoyRing::owner;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for partition::EnvoyRing {} }
}

fn of_partition__Joined() {
    let _ = |it: &partition::Joined| { let partition::Joined { tokens: _, is_refused: _ } = it; };
    let _: fn(Vec<util::Point>, bool) -> partition::Joined = |tokens, is_refused| partition::Joined { tokens, is_refused };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for partition::Joined {} }
}

fn of_partition__KeyRanges() {
    let _: fn(Vec<String>, partition::Assignment) -> partition::KeyRanges = partition::KeyRanges::new;
    let _: for<'this> fn(&'this partition::KeyRanges) -> &'this partition::Assignment = partition::KeyRanges::assignment;
    { const fn f<'this>(a0: &'this partition::KeyRanges) -> &'this partition::Assignment { partition::KeyRanges::assignment(a0) } }
    let _: fn(&partition::KeyRanges, &[u8]) -> u32 = partition::KeyRanges::partition;
    let _: for<'this> fn(&'this partition::KeyRanges, u32) -> (Option<&'this str>, Option<&'this str>) = partition::KeyRanges::bounds;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for partition::KeyRanges {} }
}

fn of_partition__MAX_REPLICAS() {
    let _: u32 = partition::MAX_REPLICAS;
}

fn of_partition__Maglev() {
    let _: u32 = partition::Maglev::DEFAULT_TABLE_SIZE;
    let _: fn(u32) -> bool = partition::Maglev::allows_table_size;
    let _: fn(&[partition::WeightedNode<'_>], u32) -> Option<partition::Maglev> = partition::Maglev::new;
    let _: fn(&[partition::WeightedNode<'_>], u32) -> Option<partition::Maglev> = partition::Maglev::sorted;
    let _: for<'this> fn(&'this partition::Maglev) -> &'this [u32] = partition::Maglev::table;
    let _: fn(&partition::Maglev, u64) -> usize = partition::Maglev::owner;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for partition::Maglev {} }
}

fn of_partition__Modulo() {
    let _: fn(hash::HashFn, Vec<util::NodeId>) -> partition::Modulo = partition::Modulo::new;
    let _: for<'this> fn(&'this partition::Modulo) -> &'this [util::NodeId] = partition::Modulo::nodes;
    let _: fn(&partition::Modulo) -> hash::HashFn = partition::Modulo::function;
    { const fn f(a0: &partition::Modulo) -> hash::HashFn { partition::Modulo::function(a0) } }
    let _: fn(&partition::Modulo, &partition::Modulo) -> u64 = partition::Modulo::period;
    let _: fn(&partition::Modulo, hash::HashValue) -> usize = partition::Modulo::index;
    { fn f(a0: &partition::Modulo, a1: hash::HashValue, a2: usize) -> impl Iterator<Item = util::NodeId> { partition::Modulo::replicas(a0, a1, a2) } }
    let _: fn(&partition::Modulo, &partition::Modulo, usize) -> util::Share = partition::Modulo::moved;
    let _: fn(&partition::Modulo) -> Vec<util::Share> = partition::Modulo::ownership;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for partition::Modulo {} }
}

fn of_partition__Move() {
    let _ = |it: &partition::Move| { let partition::Move { partition: _, from: _, to: _ } = it; };
    let _: fn(u32, Option<util::NodeId>, Option<util::NodeId>) -> partition::Move = |partition, from, to| partition::Move { partition, from, to };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for partition::Move {} }
}

fn of_partition__MultiProbe() {
    let _: u32 = partition::MultiProbe::DEFAULT_PROBES;
    let _: fn(&[&str], u32) -> partition::MultiProbe = partition::MultiProbe::new;
    let _: fn(&partition::MultiProbe, u64) -> Option<usize> = partition::MultiProbe::owner;
    let _: fn(&partition::MultiProbe) -> Vec<f64> = partition::MultiProbe::shares;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for partition::MultiProbe {} }
}

fn of_partition__Proportional() {
    let _: fn(&[util::NodeId], u32, u64) -> partition::Proportional = partition::Proportional::new;
    let _: for<'this> fn(&'this partition::Proportional) -> &'this partition::Ring = partition::Proportional::ring;
    { const fn f<'this>(a0: &'this partition::Proportional) -> &'this partition::Ring { partition::Proportional::ring(a0) } }
    let _: fn(&partition::Proportional, util::NodeId) -> partition::Proportional = partition::Proportional::with_node;
    let _: fn(&partition::Proportional, util::NodeId) -> partition::Proportional = partition::Proportional::without_node;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for partition::Proportional {} }
}

fn of_partition__Rendezvous() {
    let _: fn(&[&str]) -> partition::Rendezvous = partition::Rendezvous::new;
    let _: fn(&partition::Rendezvous, &[u8]) -> Option<usize> = partition::Rendezvous::owner;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for partition::Rendezvous {} }
}

fn of_partition__Ring() {
    let _: fn(u32, Vec<partition::RingNode>) -> partition::Ring = partition::Ring::new;
    let _: fn(&partition::Ring) -> u32 = partition::Ring::bits;
    { const fn f(a0: &partition::Ring) -> u32 { partition::Ring::bits(a0) } }
    let _: for<'this> fn(&'this partition::Ring) -> &'this [partition::RingNode] = partition::Ring::ring_nodes;
    let _: fn(&partition::Ring) -> usize = partition::Ring::len;
    let _: fn(&partition::Ring) -> bool = partition::Ring::is_empty;
    let _: fn(&partition::Ring) -> usize = partition::Ring::nodes_with_tokens;
    { const fn f(a0: &partition::Ring) -> usize { partition::Ring::nodes_with_tokens(a0) } }
    let _: fn(&partition::Ring, usize) -> util::Point = partition::Ring::token;
    let _: fn(&partition::Ring, usize) -> usize = partition::Ring::owner_at;
    let _: fn(&partition::Ring, usize) -> util::NodeId = partition::Ring::node_at;
    let _: fn(&partition::Ring, usize) -> usize = partition::Ring::previous;
    let _: fn(&partition::Ring, usize) -> usize = partition::Ring::next;
    let _: fn(&partition::Ring, util::Point) -> usize = partition::Ring::successor;
    let _: fn(&partition::Ring, usize) -> util::Count = partition::Ring::range_len;
    let _: for<'this> fn(&'this partition::Ring, util::Point) -> partition::Walk<'this> = partition::Ring::walk;
    let _: fn(&partition::Ring, usize, usize, &mut Vec<u32>) = partition::Ring::replicas_from;
    let _: fn(&partition::Ring, &[util::Point], &mut Vec<u32>) = partition::Ring::push_owners;
    let _: fn(&partition::Ring, &[util::Point], usize, &mut Vec<u32>) = partition::Ring::push_all_replicas;
    let _: fn(&partition::Ring) -> Vec<util::Count> = partition::Ring::owned;
    let _: fn(&partition::Ring, usize) -> Vec<util::Share> = partition::Ring::stored;
    let _: fn(&partition::Ring, hash::HashValue) -> Option<util::NodeId> = partition::Ring::owner;
    let _: fn(&partition::Ring, hash::HashValue, usize, &mut Vec<util::NodeId>) = partition::Ring::replicas;
    let _: fn(&partition::Ring) -> Vec<util::Share> = partition::Ring::ownership;
    { trait Is: Clone + Send + Sync + std::fmt::Debug + util::Encode {} impl Is for partition::Ring {} }
}

fn of_partition__RingNode() {
    let _ = |it: &partition::RingNode| { let partition::RingNode { id: _, tokens: _ } = it; };
    let _: fn(util::NodeId, std::sync::Arc<[util::Point]>) -> partition::RingNode = |id, tokens| partition::RingNode { id, tokens };
    { fn f(a0: util::NodeId, a1: impl std::convert::Into<std::sync::Arc<[util::Point]>>) -> partition::RingNode { partition::RingNode::new(a0, a1) } }
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for partition::RingNode {} }
}

fn of_partition__RingSize() {
    let _ = |it: &partition::RingSize| { let partition::RingSize { minimum: _, maximum: _ } = it; };
    let _: fn(u32, u32) -> partition::RingSize = |minimum, maximum| partition::RingSize { minimum, maximum };
    let _: partition::RingSize = partition::RingSize::DEFAULT;
    let _: fn(partition::RingSize, &[partition::WeightedNode<'_>]) -> Vec<u32> = partition::RingSize::token_counts;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for partition::RingSize {} }
}

fn of_partition__Slots() {
    let _: fn(hash::HashFn, partition::Assignment) -> partition::Slots = partition::Slots::new;
    { const fn f(a0: hash::HashFn, a1: partition::Assignment) -> partition::Slots { partition::Slots::new(a0, a1) } }
    let _: for<'this> fn(&'this partition::Slots) -> &'this partition::Assignment = partition::Slots::assignment;
    { const fn f<'this>(a0: &'this partition::Slots) -> &'this partition::Assignment { partition::Slots::assignment(a0) } }
    let _: fn(&partition::Slots, hash::HashValue) -> u32 = partition::Slots::partition;
    let _: fn(&partition::Slots, u32) -> util::Count = partition::Slots::values;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for partition::Slots {} }
}

fn of_partition__TokenAllocator() {
    let _: fn(u32, u32) -> partition::TokenAllocator = partition::TokenAllocator::new;
    let _: fn(&mut partition::TokenAllocator, topology::Site, u32, &mut util::Random) -> partition::Joined = partition::TokenAllocator::join;
    let _: fn(&mut partition::TokenAllocator, topology::Site, &[util::Point]) = partition::TokenAllocator::join_with;
    let _: fn(&mut partition::TokenAllocator, usize) = partition::TokenAllocator::leave;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for partition::TokenAllocator {} }
}

fn of_partition__Walk() {
    { trait Is<'a>: Clone + Send + Sync + std::fmt::Debug {} impl<'a> Is<'a> for partition::Walk<'a> {} }
    { trait Is<'any>: Iterator<Item = partition::WalkStep> {} impl<'any> Is<'any> for partition::Walk<'any> {} }
}

fn of_partition__WalkStep() {
    let _ = |it: &partition::WalkStep| { let partition::WalkStep { at: _, node: _, is_new: _ } = it; };
    let _: fn(usize, util::NodeId, bool) -> partition::WalkStep = |at, node, is_new| partition::WalkStep { at, node, is_new };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for partition::WalkStep {} }
}

fn of_partition__WeightedNode() {
    { fn f<'a>(_: partition::WeightedNode<'a>) { let _ = |it: &partition::WeightedNode<'a>| { let partition::WeightedNode { name: _, weight: _ } = it; }; } }
    { fn f<'a>(_: partition::WeightedNode<'a>) { let _: fn(&'a str, u32) -> partition::WeightedNode<'a> = |name, weight| partition::WeightedNode { name, weight }; } }
    { fn f<'a>(_: &[&'a str]) { let _: fn(&[&'a str]) -> Vec<partition::WeightedNode<'a>> = partition::WeightedNode::<'a>::equal; } }
    { trait Is<'a>: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl<'a> Is<'a> for partition::WeightedNode<'a> {} }
}

fn of_partition__balance() {
    { use quorate_core::partition::balance::expected_deviation; }
    { use quorate_core::partition::balance::max_over_mean; }
    { use quorate_core::partition::balance::relative_deviation; }
}

fn of_partition__balance__expected_deviation() {
    let _: fn(u32, u32) -> f64 = partition::balance::expected_deviation;
}

fn of_partition__balance__max_over_mean() {
    let _: fn(&[util::Share]) -> f64 = partition::balance::max_over_mean;
}

fn of_partition__balance__relative_deviation() {
    let _: fn(&[util::Share]) -> f64 = partition::balance::relative_deviation;
}

fn of_partition__generated_tokens() {
    let _: fn(hash::HashFn, &str, u32) -> Vec<util::Point> = partition::generated_tokens;
}

fn of_partition__jump_bucket() {
    let _: fn(u64, u32) -> u32 = partition::jump_bucket;
}

fn of_partition__movement() {
    { use quorate_core::partition::movement::MovedRange; }
    { use quorate_core::partition::movement::Movement; }
    { use quorate_core::partition::movement::of_owners; }
    { use quorate_core::partition::movement::of_replicas; }
}

fn of_partition__movement__MovedRange() {
    { fn f<O>(_: partition::movement::MovedRange<O>) { let _ = |it: &partition::movement::MovedRange<O>| { let partition::movement::MovedRange { start: _, end: _, from: _, to: _ } = it; }; } }
    { fn f<O>(_: partition::movement::MovedRange<O>) { let _: fn(util::Point, util::Point, O, O) -> partition::movement::MovedRange<O> = |start, end, from, to| partition::movement::MovedRange { start, end, from, to }; } }
    { trait Is<O>: Send where O: Send {} impl<O> Is<O> for partition::movement::MovedRange<O> where O: Send {} }
    { trait Is<O>: Sync where O: Sync {} impl<O> Is<O> for partition::movement::MovedRange<O> where O: Sync {} }
    { trait Is<O: Clone>: Clone {} impl<O: Clone> Is<O> for partition::movement::MovedRange<O> {} }
    { trait Is<O: std::fmt::Debug>: std::fmt::Debug {} impl<O: std::fmt::Debug> Is<O> for partition::movement::MovedRange<O> {} }
    { trait Is<O: PartialEq>: PartialEq {} impl<O: PartialEq> Is<O> for partition::movement::MovedRange<O> {} }
    { trait Is<O: Eq>: Eq {} impl<O: Eq> Is<O> for partition::movement::MovedRange<O> {} }
    { trait Is<O: util::Encode>: util::Encode {} impl<O: util::Encode> Is<O> for partition::movement::MovedRange<O> {} }
}

fn of_partition__movement__Movement() {
    { fn f<O>(_: partition::movement::Movement<O>) { let _ = |it: &partition::movement::Movement<O>| { let partition::movement::Movement { share: _, ranges: _ } = it; }; } }
    { fn f<O>(_: partition::movement::Movement<O>) { let _: fn(util::Share, Vec<partition::movement::MovedRange<O>>) -> partition::movement::Movement<O> = |share, ranges| partition::movement::Movement { share, ranges }; } }
    { trait Is<O>: Send where O: Send {} impl<O> Is<O> for partition::movement::Movement<O> where O: Send {} }
    { trait Is<O>: Sync where O: Sync {} impl<O> Is<O> for partition::movement::Movement<O> where O: Sync {} }
    { trait Is<O: Clone>: Clone {} impl<O: Clone> Is<O> for partition::movement::Movement<O> {} }
    { trait Is<O: std::fmt::Debug>: std::fmt::Debug {} impl<O: std::fmt::Debug> Is<O> for partition::movement::Movement<O> {} }
    { trait Is<O: PartialEq>: PartialEq {} impl<O: PartialEq> Is<O> for partition::movement::Movement<O> {} }
    { trait Is<O: Eq>: Eq {} impl<O: Eq> Is<O> for partition::movement::Movement<O> {} }
    { trait Is<O: util::Encode>: util::Encode {} impl<O: util::Encode> Is<O> for partition::movement::Movement<O> {} }
}

fn of_partition__movement__of_owners() {
    let _: fn(&partition::Ring, &partition::Ring) -> partition::movement::Movement<util::NodeId> = partition::movement::of_owners;
}

fn of_partition__movement__of_replicas() {
    let _: fn(&partition::Ring, &partition::Ring, usize) -> partition::movement::Movement<Vec<util::NodeId>> = partition::movement::of_replicas;
}

fn of_pbs() {
    { use quorate_core::pbs::Bounds; }
    { use quorate_core::pbs::Estimate; }
    { use quorate_core::pbs::Findings; }
    { use quorate_core::pbs::Freshness; }
    { use quorate_core::pbs::Leg; }
    { use quorate_core::pbs::Legs; }
    { use quorate_core::pbs::Model; }
    { use quorate_core::pbs::Sampling; }
    { use quorate_core::pbs::StalenessError; }
    { use quorate_core::pbs::TrialSettings; }
    { use quorate_core::pbs::versions; }
}

fn of_pbs__Bounds() {
    let _ = |it: &pbs::Bounds| { let pbs::Bounds { value: _, low: _, high: _ } = it; };
    let _: fn(f64, Option<f64>, Option<f64>) -> pbs::Bounds = |value, low, high| pbs::Bounds { value, low, high };
    { trait Is: Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for pbs::Bounds {} }
}

fn of_pbs__Estimate() {
    let _ = |it: &pbs::Estimate| { let pbs::Estimate { p: _, low: _, high: _ } = it; };
    let _: fn(f64, f64, f64) -> pbs::Estimate = |p, low, high| pbs::Estimate { p, low, high };
    let _: fn(u32, u32) -> pbs::Estimate = pbs::Estimate::of;
    { trait Is: Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for pbs::Estimate {} }
}

fn of_pbs__Findings() {
    let _: fn(&pbs::Findings) -> u32 = pbs::Findings::trials;
    let _: fn(pbs::Findings) -> Vec<f64> = pbs::Findings::into_times;
    let _: fn(&[f64]) -> Option<pbs::Findings> = pbs::Findings::of_times;
    let _: fn(&pbs::Findings, f64) -> pbs::Estimate = pbs::Findings::consistent_at;
    let _: fn(&pbs::Findings, f64) -> pbs::Bounds = pbs::Findings::visibility;
    let _: fn(&pbs::Findings, f64) -> pbs::Bounds = pbs::Findings::read_latency;
    let _: fn(&pbs::Findings, f64) -> pbs::Bounds = pbs::Findings::write_latency;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for pbs::Findings {} }
}

fn of_pbs__Freshness() {
    let _: fn(&pbs::Freshness) -> u32 = pbs::Freshness::trials;
    let _: fn(&pbs::Freshness, f64) -> pbs::Estimate = pbs::Freshness::consistent_at;
    let _: fn(&pbs::Freshness, f64) -> pbs::Bounds = pbs::Freshness::visibility;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for pbs::Freshness {} }
}

fn of_pbs__Leg() {
    let _: fn(&sim::Latency, sim::Route) -> pbs::Leg = pbs::Leg::new;
    let _: fn(&pbs::Leg, f64) -> f64 = pbs::Leg::late;
    { trait Is: Clone + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for pbs::Leg {} }
}

fn of_pbs__Legs() {
    let _ = |it: &pbs::Legs| { let pbs::Legs { w: _, a: _, r: _, s: _, far_ns: _ } = it; };
    let _: fn(pbs::Leg, pbs::Leg, pbs::Leg, pbs::Leg, u64) -> pbs::Legs = |w, a, r, s, far_ns| pbs::Legs { w, a, r, s, far_ns };
    let _: fn(&pbs::Leg) -> pbs::Legs = pbs::Legs::all;
    { trait Is: Clone + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for pbs::Legs {} }
}

fn of_pbs__Model() {
    let _ = |it: &pbs::Model| match *it { pbs::Model::LnkdSsd => {} pbs::Model::LnkdDisk => {} pbs::Model::Ymmr => {} pbs::Model::YmmrPaper => {} pbs::Model::Wan => {} pbs::Model::Exponential => {} };
    let _: pbs::Model = pbs::Model::LnkdSsd;
    let _: pbs::Model = pbs::Model::LnkdDisk;
    let _: pbs::Model = pbs::Model::Ymmr;
    let _: pbs::Model = pbs::Model::YmmrPaper;
    let _: pbs::Model = pbs::Model::Wan;
    let _: pbs::Model = pbs::Model::Exponential;
    let _: [(&'static str, pbs::Model); 6] = pbs::Model::ALL;
    let _: fn(pbs::Model) -> &'static str = pbs::Model::name;
    let _: fn(pbs::Model) -> pbs::Legs = pbs::Model::legs;
    let _: fn(u64, u64) -> pbs::Legs = pbs::Model::exponential;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for pbs::Model {} }
    { trait Is: From<pbs::Model> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum pbs::Model> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_pbs__Sampling() {
    let _: fn(&pbs::Legs, pbs::TrialSettings, u64) -> pbs::Sampling = pbs::Sampling::new;
    let _: fn(&pbs::Sampling) -> pbs::TrialSettings = pbs::Sampling::settings;
    { const fn f(a0: &pbs::Sampling) -> pbs::TrialSettings { pbs::Sampling::settings(a0) } }
    let _: fn(&pbs::Sampling) -> u32 = pbs::Sampling::done;
    let _: fn(&pbs::Sampling) -> bool = pbs::Sampling::is_done;
    let _: fn(&mut pbs::Sampling, u32) = pbs::Sampling::advance;
    let _: fn(&pbs::Sampling, f64) -> pbs::Estimate = pbs::Sampling::consistent_at;
    let _: fn(&mut pbs::Sampling, f64) -> pbs::Bounds = pbs::Sampling::visibility;
    let _: fn(&mut pbs::Sampling, f64) -> f64 = pbs::Sampling::read_latency;
    let _: fn(&mut pbs::Sampling, f64) -> f64 = pbs::Sampling::write_latency;
    let _: fn(pbs::Sampling) -> pbs::Freshness = pbs::Sampling::freshness;
    let _: fn(pbs::Sampling) -> pbs::Findings = pbs::Sampling::finish;
    { trait Is: Send + Sync {} impl Is for pbs::Sampling {} }
}

fn of_pbs__StalenessError() {
    let _ = |it: &pbs::StalenessError| match *it { pbs::StalenessError::Replicas(_) => {} pbs::StalenessError::Reads(_, _) => {} pbs::StalenessError::Writes(_, _) => {} pbs::StalenessError::Trials(_) => {} pbs::StalenessError::Draws(_, _) => {} };
    let _: fn(u32) -> pbs::StalenessError = pbs::StalenessError::Replicas;
    let _: fn(u32, u32) -> pbs::StalenessError = pbs::StalenessError::Reads;
    let _: fn(u32, u32) -> pbs::StalenessError = pbs::StalenessError::Writes;
    let _: fn(u32) -> pbs::StalenessError = pbs::StalenessError::Trials;
    let _: fn(u32, u32) -> pbs::StalenessError = pbs::StalenessError::Draws;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display {} impl Is for pbs::StalenessError {} }
}

fn of_pbs__TrialSettings() {
    let _: fn(u32, u32, u32, u32) -> Result<pbs::TrialSettings, pbs::StalenessError> = pbs::TrialSettings::new;
    let _: fn(&pbs::TrialSettings) -> u32 = pbs::TrialSettings::n;
    { const fn f(a0: &pbs::TrialSettings) -> u32 { pbs::TrialSettings::n(a0) } }
    let _: fn(&pbs::TrialSettings) -> u32 = pbs::TrialSettings::r;
    { const fn f(a0: &pbs::TrialSettings) -> u32 { pbs::TrialSettings::r(a0) } }
    let _: fn(&pbs::TrialSettings) -> u32 = pbs::TrialSettings::w;
    { const fn f(a0: &pbs::TrialSettings) -> u32 { pbs::TrialSettings::w(a0) } }
    let _: fn(&pbs::TrialSettings) -> u32 = pbs::TrialSettings::trials;
    { const fn f(a0: &pbs::TrialSettings) -> u32 { pbs::TrialSettings::trials(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for pbs::TrialSettings {} }
}

fn of_pbs__versions() {
    { use quorate_core::pbs::versions::within; }
    { use quorate_core::pbs::versions::within_approx; }
}

fn of_pbs__versions__within() {
    let _: fn(pbs::TrialSettings, u32) -> Option<util::Share> = pbs::versions::within;
}

fn of_pbs__versions__within_approx() {
    let _: fn(pbs::TrialSettings, u32) -> f64 = pbs::versions::within_approx;
}

fn of_placement() {
    { use quorate_core::placement::AntiAffinity; }
    { use quorate_core::placement::Awareness; }
    { use quorate_core::placement::Copies; }
    { use quorate_core::placement::Copysets; }
    { use quorate_core::placement::Draws; }
    { use quorate_core::placement::Explicit; }
    { use quorate_core::placement::HdfsDefault; }
    { use quorate_core::placement::HdfsWriter; }
    { use quorate_core::placement::KafkaAdminUtils; }
    { use quorate_core::placement::KafkaStart; }
    { use quorate_core::placement::KraftStriped; }
    { use quorate_core::placement::NetworkTopology; }
    { use quorate_core::placement::NetworkTopology2; }
    { use quorate_core::placement::NetworkWalk; }
    { use quorate_core::placement::NetworkWalk2; }
    { use quorate_core::placement::PlacementError; }
    { use quorate_core::placement::RedisCli; }
    { use quorate_core::placement::RedisPlan; }
    { use quorate_core::placement::RingWalk; }
    { use quorate_core::placement::SimpleStrategy; }
    { use quorate_core::placement::SimpleWalk; }
    { use quorate_core::placement::Spread; }
    { use quorate_core::placement::Table; }
    { use quorate_core::placement::UniformRandom; }
    { use quorate_core::placement::Zeros; }
    { use quorate_core::placement::anti_affinity; }
}

fn of_placement__AntiAffinity() {
    let _ = |it: &placement::AntiAffinity| match *it { placement::AntiAffinity::Perfect => {} placement::AntiAffinity::SiblingsOnOneHost => {} placement::AntiAffinity::ReplicaOnMastersHost => {} };
    let _: placement::AntiAffinity = placement::AntiAffinity::Perfect;
    let _: placement::AntiAffinity = placement::AntiAffinity::SiblingsOnOneHost;
    let _: placement::AntiAffinity = placement::AntiAffinity::ReplicaOnMastersHost;
    let _: fn(u64) -> placement::AntiAffinity = placement::AntiAffinity::of;
    { const fn f(a0: u64) -> placement::AntiAffinity { placement::AntiAffinity::of(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for placement::AntiAffinity {} }
}

fn of_placement__Awareness() {
    let _ = |it: &placement::Awareness| { let placement::Awareness { shards: _ } = it; };
    let _: fn(u32) -> placement::Awareness = |shards| placement::Awareness { shards };
    let _: fn(placement::Awareness, &topology::Topology, &placement::Copies) -> Result<placement::Table, placement::PlacementError> = placement::Awareness::place;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for placement::Awareness {} }
}

fn of_placement__Copies() {
    let _ = |it: &placement::Copies| match *it { placement::Copies::Each(_) => {} placement::Copies::PerDc(_) => {} placement::Copies::AsPlaced => {} };
    let _: fn(u32) -> placement::Copies = placement::Copies::Each;
    let _: fn(Vec<u32>) -> placement::Copies = placement::Copies::PerDc;
    let _: placement::Copies = placement::Copies::AsPlaced;
    let _: fn(&placement::Copies, u32) -> u32 = placement::Copies::total;
    let _: fn(&placement::Copies, u32, u32) -> u32 = placement::Copies::in_dc;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for placement::Copies {} }
}

fn of_placement__Copysets() {
    let _ = |it: &placement::Copysets| { let placement::Copysets { partitions: _, scatter_width: _, seed: _ } = it; };
    let _: fn(u32, u32, u64) -> placement::Copysets = |partitions, scatter_width, seed| placement::Copysets { partitions, scatter_width, seed };
    let _: fn(&placement::Copysets, u32, u32) -> u32 = placement::Copysets::permutations;
    let _: fn(&placement::Copysets, &topology::Topology, &placement::Copies) -> Result<placement::Table, placement::PlacementError> = placement::Copysets::place;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for placement::Copysets {} }
}

fn of_placement__Draws() {
    { struct Own<It>(It); impl<It: placement::Draws> placement::Draws for Own<It> { fn below(self: &mut Self, _: u32) -> u32 { todo!() } } }
    let _: &dyn placement::Draws;
    { fn f<It: placement::Draws>() { let _: fn(&mut It, u32) -> u32 = <It as placement::Draws>::below; } }
    { fn f<It: placement::Draws>() { let _: fn(&mut It, &mut [u32]) = <It as placement::Draws>::shuffle; } }
}

fn of_placement__Explicit() {
    let _: fn(placement::Table) -> placement::Explicit = placement::Explicit::new;
    let _: fn(&placement::Explicit, &topology::Topology, &placement::Copies) -> Result<placement::Table, placement::PlacementError> = placement::Explicit::place;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for placement::Explicit {} }
}

fn of_placement__HdfsDefault() {
    let _ = |it: &placement::HdfsDefault| { let placement::HdfsDefault { blocks: _, writer: _, seed: _ } = it; };
    let _: fn(u32, placement::HdfsWriter, u64) -> placement::HdfsDefault = |blocks, writer, seed| placement::HdfsDefault { blocks, writer, seed };
    let _: fn(&placement::HdfsDefault, &topology::Topology, &placement::Copies) -> Result<placement::Table, placement::PlacementError> = placement::HdfsDefault::place;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for placement::HdfsDefault {} }
}

fn of_placement__HdfsWriter() {
    let _ = |it: &placement::HdfsWriter| match *it { placement::HdfsWriter::InTurn => {} placement::HdfsWriter::Node(_) => {} placement::HdfsWriter::Outside => {} };
    let _: placement::HdfsWriter = placement::HdfsWriter::InTurn;
    let _: fn(u32) -> placement::HdfsWriter = placement::HdfsWriter::Node;
    let _: placement::HdfsWriter = placement::HdfsWriter::Outside;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for placement::HdfsWriter {} }
}

fn of_placement__KafkaAdminUtils() {
    let _ = |it: &placement::KafkaAdminUtils| { let placement::KafkaAdminUtils { partitions: _, first_partition: _, start: _ } = it; };
    let _: fn(u32, u32, placement::KafkaStart) -> placement::KafkaAdminUtils = |partitions, first_partition, start| placement::KafkaAdminUtils { partitions, first_partition, start };
    let _: fn(&placement::KafkaAdminUtils, &topology::Topology, &placement::Copies) -> Result<placement::Table, placement::PlacementError> = placement::KafkaAdminUtils::place;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for placement::KafkaAdminUtils {} }
}

fn of_placement__KafkaStart() {
    let _ = |it: &placement::KafkaStart| match *it { placement::KafkaStart::Fixed(_) => {} placement::KafkaStart::Drawn(_) => {} };
    let _: fn(u32) -> placement::KafkaStart = placement::KafkaStart::Fixed;
    let _: fn(u64) -> placement::KafkaStart = placement::KafkaStart::Drawn;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for placement::KafkaStart {} }
}

fn of_placement__KraftStriped() {
    let _ = |it: &placement::KraftStriped| { let placement::KraftStriped { partitions: _, seed: _ } = it; };
    let _: fn(u32, Option<u64>) -> placement::KraftStriped = |partitions, seed| placement::KraftStriped { partitions, seed };
    let _: fn(&placement::KraftStriped, &mut (dyn placement::Draws), &topology::Topology, &placement::Copies) -> Result<placement::Table, placement::PlacementError> = placement::KraftStriped::place_by;
    let _: fn(&placement::KraftStriped, &topology::Topology, &placement::Copies) -> Result<placement::Table, placement::PlacementError> = placement::KraftStriped::place;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for placement::KraftStriped {} }
}

fn of_placement__NetworkTopology() {
    { fn f<'a>(_: placement::NetworkTopology<'a>) { let _ = |it: &placement::NetworkTopology<'a>| { let placement::NetworkTopology { ring: _ } = it; }; } }
    { fn f<'a>(_: placement::NetworkTopology<'a>) { let _: fn(&'a partition::Ring) -> placement::NetworkTopology<'a> = |ring| placement::NetworkTopology { ring }; } }
    { fn f<'a>(_: placement::NetworkTopology<'a>) { let _: fn(placement::NetworkTopology<'a>, &topology::Topology, &placement::Copies) -> Result<placement::NetworkWalk<'a>, placement::PlacementError> = placement::NetworkTopology::<'a>::walk; } }
    { fn f<'a>(_: placement::NetworkTopology<'a>) { let _: fn(placement::NetworkTopology<'a>, &topology::Topology, &placement::Copies) -> Result<placement::Table, placement::PlacementError> = placement::NetworkTopology::<'a>::place; } }
    { trait Is<'a>: Clone + Copy + Send + Sync + std::fmt::Debug {} impl<'a> Is<'a> for placement::NetworkTopology<'a> {} }
}

fn of_placement__NetworkTopology2() {
    { fn f<'a>(_: placement::NetworkTopology2<'a>) { let _ = |it: &placement::NetworkTopology2<'a>| { let placement::NetworkTopology2 { ring: _ } = it; }; } }
    { fn f<'a>(_: placement::NetworkTopology2<'a>) { let _: fn(&'a partition::Ring) -> placement::NetworkTopology2<'a> = |ring| placement::NetworkTopology2 { ring }; } }
    { fn f<'a>(_: placement::NetworkTopology2<'a>) { let _: fn(placement::NetworkTopology2<'a>, &topology::Topology, &placement::Copies) -> Result<placement::NetworkWalk2<'a>, placement::PlacementError> = placement::NetworkTopology2::<'a>::walk; } }
    { fn f<'a>(_: placement::NetworkTopology2<'a>) { let _: fn(placement::NetworkTopology2<'a>, &topology::Topology, &placement::Copies) -> Result<placement::Table, placement::PlacementError> = placement::NetworkTopology2::<'a>::place; } }
    { trait Is<'a>: Clone + Copy + Send + Sync + std::fmt::Debug {} impl<'a> Is<'a> for placement::NetworkTopology2<'a> {} }
}

fn of_placement__NetworkWalk() {
    { fn f<'any>(_: &mut placement::NetworkWalk<'any>) { let _: fn(&mut placement::NetworkWalk<'any>, usize, &[u32], &mut Vec<u32>) = placement::NetworkWalk::<'any>::replicas_before; } }
    { trait Is<'a>: Clone + Send + Sync + std::fmt::Debug {} impl<'a> Is<'a> for placement::NetworkWalk<'a> {} }
    { trait Is<'any>: placement::RingWalk {} impl<'any> Is<'any> for placement::NetworkWalk<'any> {} }
}

fn of_placement__NetworkWalk2() {
    { trait Is<'a>: Clone + Send + Sync + std::fmt::Debug {} impl<'a> Is<'a> for placement::NetworkWalk2<'a> {} }
    { trait Is<'any>: placement::RingWalk {} impl<'any> Is<'any> for placement::NetworkWalk2<'any> {} }
}

fn of_placement__PlacementError() {
    let _ = |it: &placement::PlacementError| match *it { placement::PlacementError::TooManyCopies { copies: _, nodes: _ } => {} placement::PlacementError::TooFewNodes { wanted: _, nodes: _ } => {} placement::PlacementError::NoDataCentres => {} placement::PlacementError::RacklessNodes => {} placement::PlacementError::NeedsRing => {} placement::PlacementError::AllFenced => {} placement::PlacementError::NoCopies => {} placement::PlacementError::NoSuchNode { partition: _ } => {} placement::PlacementError::NodeTwice { partition: _ } => {} placement::PlacementError::TooManyPerPartition { copies: _, most: _ } => {} placement::PlacementError::TooManyInTotal { copies: _, most: _ } => {} placement::PlacementError::NeedsNumber => {} };
    let _: fn(u32, u32) -> placement::PlacementError = |copies, nodes| placement::PlacementError::TooManyCopies { copies, nodes };
    let _: fn(u32, u32) -> placement::PlacementError = |wanted, nodes| placement::PlacementError::TooFewNodes { wanted, nodes };
    let _: placement::PlacementError = placement::PlacementError::NoDataCentres;
    let _: placement::PlacementError = placement::PlacementError::RacklessNodes;
    let _: placement::PlacementError = placement::PlacementError::NeedsRing;
    let _: placement::PlacementError = placement::PlacementError::AllFenced;
    let _: placement::PlacementError = placement::PlacementError::NoCopies;
    let _: fn(u32) -> placement::PlacementError = |partition| placement::PlacementError::NoSuchNode { partition };
    let _: fn(u32) -> placement::PlacementError = |partition| placement::PlacementError::NodeTwice { partition };
    let _: fn(u64, u32) -> placement::PlacementError = |copies, most| placement::PlacementError::TooManyPerPartition { copies, most };
    let _: fn(u64, u32) -> placement::PlacementError = |copies, most| placement::PlacementError::TooManyInTotal { copies, most };
    let _: placement::PlacementError = placement::PlacementError::NeedsNumber;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display {} impl Is for placement::PlacementError {} }
}

fn of_placement__RedisCli() {
    let _ = |it: &placement::RedisCli| { let placement::RedisCli { optimiser: _ } = it; };
    let _: fn(Option<u64>) -> placement::RedisCli = |optimiser| placement::RedisCli { optimiser };
    let _: fn(&placement::RedisCli, &topology::Topology, &placement::Copies) -> Result<placement::RedisPlan, placement::PlacementError> = placement::RedisCli::plan;
    let _: fn(&placement::RedisCli, &topology::Topology, &placement::Copies) -> Result<placement::Table, placement::PlacementError> = placement::RedisCli::place;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for placement::RedisCli {} }
}

fn of_placement__RedisPlan() {
    let _ = |it: &placement::RedisPlan| { let placement::RedisPlan { ranges: _, table: _, unused: _, score: _ } = it; };
    let _: fn(Vec<(u16, u16)>, placement::Table, Vec<u32>, u64) -> placement::RedisPlan = |ranges, table, unused, score| placement::RedisPlan { ranges, table, unused, score };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for placement::RedisPlan {} }
}

fn of_placement__RingWalk() {
    { struct Own<It>(It); impl<It: placement::RingWalk> placement::RingWalk for Own<It> { fn replicas_from(self: &mut Self, _: usize, _: &mut Vec<u32>) { todo!() } } }
    let _: &dyn placement::RingWalk;
    { fn f<It: placement::RingWalk>() { let _: fn(&mut It, usize, &mut Vec<u32>) = <It as placement::RingWalk>::replicas_from; } }
}

fn of_placement__SimpleStrategy() {
    { fn f<'a>(_: placement::SimpleStrategy<'a>) { let _ = |it: &placement::SimpleStrategy<'a>| { let placement::SimpleStrategy { ring: _ } = it; }; } }
    { fn f<'a>(_: placement::SimpleStrategy<'a>) { let _: fn(&'a partition::Ring) -> placement::SimpleStrategy<'a> = |ring| placement::SimpleStrategy { ring }; } }
    { fn f<'a>(_: placement::SimpleStrategy<'a>) { let _: fn(placement::SimpleStrategy<'a>, &placement::Copies) -> Result<placement::SimpleWalk<'a>, placement::PlacementError> = placement::SimpleStrategy::<'a>::walk; } }
    { fn f<'a>(_: placement::SimpleStrategy<'a>) { let _: fn(placement::SimpleStrategy<'a>, &topology::Topology, &placement::Copies) -> Result<placement::Table, placement::PlacementError> = placement::SimpleStrategy::<'a>::place; } }
    { trait Is<'a>: Clone + Copy + Send + Sync + std::fmt::Debug {} impl<'a> Is<'a> for placement::SimpleStrategy<'a> {} }
}

fn of_placement__SimpleWalk() {
    { trait Is<'a>: Clone + Copy + Send + Sync + std::fmt::Debug {} impl<'a> Is<'a> for placement::SimpleWalk<'a> {} }
    { trait Is<'any>: placement::RingWalk {} impl<'any> Is<'any> for placement::SimpleWalk<'any> {} }
}

fn of_placement__Spread() {
    let _ = |it: &placement::Spread| { let placement::Spread { partitions: _ } = it; };
    let _: fn(u32) -> placement::Spread = |partitions| placement::Spread { partitions };
    let _: fn(placement::Spread, &topology::Topology, &placement::Copies) -> Result<placement::Table, placement::PlacementError> = placement::Spread::place;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for placement::Spread {} }
}

fn of_placement__Table() {
    let _: fn(usize, usize) -> placement::Table = placement::Table::with_room;
    let _: fn(&partition::Assignment, usize) -> placement::Table = placement::Table::next_in_list;
    let _: fn(&mut placement::Table, &[u32]) = placement::Table::push;
    let _: fn(&placement::Table) -> usize = placement::Table::len;
    let _: fn(&placement::Table) -> bool = placement::Table::is_empty;
    let _: fn(&placement::Table) -> u64 = placement::Table::steps;
    let _: for<'this> fn(&'this placement::Table, usize) -> &'this [u32] = placement::Table::replicas;
    { fn f<'this>(a0: &'this placement::Table) -> impl Iterator<Item = &'this [u32]> { placement::Table::iter(a0) } }
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + util::Encode {} impl Is for placement::Table {} }
}

fn of_placement__UniformRandom() {
    let _ = |it: &placement::UniformRandom| { let placement::UniformRandom { partitions: _, seed: _ } = it; };
    let _: fn(u32, u64) -> placement::UniformRandom = |partitions, seed| placement::UniformRandom { partitions, seed };
    let _: fn(&placement::UniformRandom, &topology::Topology, &placement::Copies) -> Result<placement::Table, placement::PlacementError> = placement::UniformRandom::place;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for placement::UniformRandom {} }
}

fn of_placement__Zeros() {
    let _ = |it: &placement::Zeros| { let placement::Zeros = it; };
    let _: placement::Zeros = placement::Zeros;
    { trait Is: Clone + Copy + Send + Sync + placement::Draws + std::fmt::Debug {} impl Is for placement::Zeros {} }
}

fn of_placement__anti_affinity() {
    let _: fn(&topology::Topology, &placement::Table) -> u64 = placement::anti_affinity;
}

fn of_protocol() {
    { use quorate_core::protocol::Behaviour; }
    { use quorate_core::protocol::MemberChange; }
    { use quorate_core::protocol::Roster; }
    { use quorate_core::protocol::Workload; }
    { use quorate_core::protocol::consensus; }
    { use quorate_core::protocol::leader_follower; }
    { use quorate_core::protocol::leaderless; }
    { use quorate_core::protocol::multi_leader; }
    { use quorate_core::protocol::paxos; }
    { use quorate_core::protocol::raft; }
    { use quorate_core::protocol::zab; }
}

fn of_protocol__Behaviour() {
    let _ = |it: &protocol::Behaviour| match *it { protocol::Behaviour::V1 => {} protocol::Behaviour::V2 => {} protocol::Behaviour::V3 => {} protocol::Behaviour::V4 => {} protocol::Behaviour::V5 => {} };
    let _: protocol::Behaviour = protocol::Behaviour::V1;
    let _: protocol::Behaviour = protocol::Behaviour::V2;
    let _: protocol::Behaviour = protocol::Behaviour::V3;
    let _: protocol::Behaviour = protocol::Behaviour::V4;
    let _: protocol::Behaviour = protocol::Behaviour::V5;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for protocol::Behaviour {} }
    { trait Is: From<protocol::Behaviour> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::Behaviour> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__MemberChange() {
    { fn f<Id>(_: protocol::MemberChange<Id>) { let _ = |it: &protocol::MemberChange<Id>| { let protocol::MemberChange { line: _, joins: _, leaves: _, is_dead: _ } = it; }; } }
    { fn f<Id>(_: protocol::MemberChange<Id>) { let _: fn(usize, Option<Id>, Option<Id>, bool) -> protocol::MemberChange<Id> = |line, joins, leaves, is_dead| protocol::MemberChange { line, joins, leaves, is_dead }; } }
    { trait Is<Id>: Send where Id: Send {} impl<Id> Is<Id> for protocol::MemberChange<Id> where Id: Send {} }
    { trait Is<Id>: Sync where Id: Sync {} impl<Id> Is<Id> for protocol::MemberChange<Id> where Id: Sync {} }
    { trait Is<Id: Clone>: Clone {} impl<Id: Clone> Is<Id> for protocol::MemberChange<Id> {} }
    { trait Is<Id: Copy>: Copy {} impl<Id: Copy> Is<Id> for protocol::MemberChange<Id> {} }
    { trait Is<Id: std::fmt::Debug>: std::fmt::Debug {} impl<Id: std::fmt::Debug> Is<Id> for protocol::MemberChange<Id> {} }
    { trait Is<Id: PartialEq>: PartialEq {} impl<Id: PartialEq> Is<Id> for protocol::MemberChange<Id> {} }
    { trait Is<Id: Eq>: Eq {} impl<Id: Eq> Is<Id> for protocol::MemberChange<Id> {} }
}

fn of_protocol__Roster() {
    { trait Is: Clone + Default + Send + Sync + std::fmt::Debug {} impl Is for protocol::Roster {} }
    { trait Is: Clone + Default + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::Roster {} }
}

fn of_protocol__Workload() {
    let _ = |it: &protocol::Workload| { let protocol::Workload { skew: _, keys: _, think_ns: _, arrival: _ } = it; };
    let _: fn(workload::Skew, Vec<sim::ClientRequest>, u64, workload::Arrival) -> protocol::Workload = |skew, keys, think_ns, arrival| protocol::Workload { skew, keys, think_ns, arrival };
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for protocol::Workload {} }
    { trait Is: Clone + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::Workload {} }
}

fn of_protocol__consensus() {
    { use quorate_core::protocol::consensus::Algorithm; }
    { use quorate_core::protocol::consensus::Breach; }
    { use quorate_core::protocol::consensus::Campaign; }
    { use quorate_core::protocol::consensus::ChangeMethod; }
    { use quorate_core::protocol::consensus::Command; }
    { use quorate_core::protocol::consensus::Consensus; }
    { use quorate_core::protocol::consensus::Disk; }
    { use quorate_core::protocol::consensus::Entry; }
    { use quorate_core::protocol::consensus::Event; }
    { use quorate_core::protocol::consensus::Log; }
    { use quorate_core::protocol::consensus::Membership; }
    { use quorate_core::protocol::consensus::Node; }
    { use quorate_core::protocol::consensus::Packet; }
    { use quorate_core::protocol::consensus::Payload; }
    { use quorate_core::protocol::consensus::PlantedBug; }
    { use quorate_core::protocol::consensus::Position; }
    { use quorate_core::protocol::consensus::PreVote; }
    { use quorate_core::protocol::consensus::Property; }
    { use quorate_core::protocol::consensus::ReadMethod; }
    { use quorate_core::protocol::consensus::Refusal; }
    { use quorate_core::protocol::consensus::Reply; }
    { use quorate_core::protocol::consensus::Role; }
    { use quorate_core::protocol::consensus::Rules; }
    { use quorate_core::protocol::consensus::Safety; }
    { use quorate_core::protocol::consensus::ServerId; }
    { use quorate_core::protocol::consensus::ServerView; }
    { use quorate_core::protocol::consensus::Servers; }
    { use quorate_core::protocol::consensus::Snapshot; }
    { use quorate_core::protocol::consensus::StepDown; }
    { use quorate_core::protocol::consensus::Store; }
}

fn of_protocol__consensus__Algorithm() {
    let _ = |it: &protocol::consensus::Algorithm| match *it { protocol::consensus::Algorithm::Raft => {} protocol::consensus::Algorithm::Paxos => {} protocol::consensus::Algorithm::Zab => {} };
    let _: protocol::consensus::Algorithm = protocol::consensus::Algorithm::Raft;
    let _: protocol::consensus::Algorithm = protocol::consensus::Algorithm::Paxos;
    let _: protocol::consensus::Algorithm = protocol::consensus::Algorithm::Zab;
    let _: fn(protocol::consensus::Algorithm) -> &'static str = protocol::consensus::Algorithm::name;
    { const fn f(a0: protocol::consensus::Algorithm) -> &'static str { protocol::consensus::Algorithm::name(a0) } }
    let _: fn(protocol::consensus::Algorithm) -> &'static str = protocol::consensus::Algorithm::term;
    { const fn f(a0: protocol::consensus::Algorithm) -> &'static str { protocol::consensus::Algorithm::term(a0) } }
    let _: fn(protocol::consensus::Algorithm) -> bool = protocol::consensus::Algorithm::has_operations;
    { const fn f(a0: protocol::consensus::Algorithm) -> bool { protocol::consensus::Algorithm::has_operations(a0) } }
    let _: fn(protocol::consensus::Algorithm) -> bool = protocol::consensus::Algorithm::has_matching_logs;
    { const fn f(a0: protocol::consensus::Algorithm) -> bool { protocol::consensus::Algorithm::has_matching_logs(a0) } }
    let _: fn(protocol::consensus::Algorithm, protocol::consensus::Rules) -> protocol::consensus::Rules = protocol::consensus::Algorithm::obeyed;
    { const fn f(a0: protocol::consensus::Algorithm, a1: protocol::consensus::Rules) -> protocol::consensus::Rules { protocol::consensus::Algorithm::obeyed(a0, a1) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::consensus::Algorithm {} }
}

fn of_protocol__consensus__Breach() {
    let _ = |it: &protocol::consensus::Breach| { let protocol::consensus::Breach { property: _, server: _, place: _ } = it; };
    let _: fn(protocol::consensus::Property, protocol::consensus::ServerId, u64) -> protocol::consensus::Breach = |property, server, place| protocol::consensus::Breach { property, server, place };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display {} impl Is for protocol::consensus::Breach {} }
}

fn of_protocol__consensus__Campaign() {
    let _ = |it: &protocol::consensus::Campaign| match *it { protocol::consensus::Campaign::PreVote => {} protocol::consensus::Campaign::Election => {} protocol::consensus::Campaign::Transfer => {} };
    let _: protocol::consensus::Campaign = protocol::consensus::Campaign::PreVote;
    let _: protocol::consensus::Campaign = protocol::consensus::Campaign::Election;
    let _: protocol::consensus::Campaign = protocol::consensus::Campaign::Transfer;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::consensus::Campaign {} }
}

fn of_protocol__consensus__ChangeMethod() {
    let _ = |it: &protocol::consensus::ChangeMethod| match *it { protocol::consensus::ChangeMethod::Single => {} protocol::consensus::ChangeMethod::Joint => {} };
    let _: protocol::consensus::ChangeMethod = protocol::consensus::ChangeMethod::Single;
    let _: protocol::consensus::ChangeMethod = protocol::consensus::ChangeMethod::Joint;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::consensus::ChangeMethod {} }
    { trait Is: From<protocol::consensus::ChangeMethod> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::consensus::ChangeMethod> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__consensus__Command() {
    let _ = |it: &protocol::consensus::Command| { let protocol::consensus::Command { client: _, op: _, oldest_open: _, request: _ } = it; };
    let _: fn(trace::ActorAt, trace::OpAt, trace::OpAt, sim::ClientRequest) -> protocol::consensus::Command = |client, op, oldest_open, request| protocol::consensus::Command { client, op, oldest_open, request };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::consensus::Command {} }
}

fn of_protocol__consensus__Consensus() {
    let _ = |it: &protocol::consensus::Consensus| match *it { protocol::consensus::Consensus::Client(_) => {} protocol::consensus::Consensus::Node(_) => {} protocol::consensus::Consensus::Operator(_) => {} };
    let _: fn(_) -> protocol::consensus::Consensus = protocol::consensus::Consensus::Client;
    let _: fn(Box<protocol::consensus::Node>) -> protocol::consensus::Consensus = protocol::consensus::Consensus::Node;
    let _: fn(_) -> protocol::consensus::Consensus = protocol::consensus::Consensus::Operator;
    let _: for<'this> fn(&'this protocol::consensus::Consensus) -> Option<&'this protocol::consensus::Node> = protocol::consensus::Consensus::node;
    { trait Is: Clone + sim::Machine<Message = protocol::consensus::Packet> + std::fmt::Debug {} impl Is for protocol::consensus::Consensus {} }
}

fn of_protocol__consensus__Disk() {
    let _ = |it: &protocol::consensus::Disk| { let protocol::consensus::Disk { term: _, voted_for: _, log: _ } = it; };
    let _: fn(u64, Option<protocol::consensus::ServerId>, protocol::consensus::Log) -> protocol::consensus::Disk = |term, voted_for, log| protocol::consensus::Disk { term, voted_for, log };
    { trait Is: Clone + Default + Eq + PartialEq + std::fmt::Debug {} impl Is for protocol::consensus::Disk {} }
}

fn of_protocol__consensus__Entry() {
    let _ = |it: &protocol::consensus::Entry| { let protocol::consensus::Entry { position: _, payload: _ } = it; };
    let _: fn(protocol::consensus::Position, protocol::consensus::Payload) -> protocol::consensus::Entry = |position, payload| protocol::consensus::Entry { position, payload };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::consensus::Entry {} }
}

fn of_protocol__consensus__Event() {
    let _ = |it: &protocol::consensus::Event| match *it { protocol::consensus::Event::Waits(_) => {} protocol::consensus::Event::Campaigns(_, _) => {} protocol::consensus::Event::Ballot { candidate: _, term: _, is_pre_vote: _, refusal: _ } => {} protocol::consensus::Event::Leads(_) => {} protocol::consensus::Event::StepsDown(_, _) => {} };
    let _: fn(u64) -> protocol::consensus::Event = protocol::consensus::Event::Waits;
    let _: fn(protocol::consensus::Campaign, u64) -> protocol::consensus::Event = protocol::consensus::Event::Campaigns;
    let _: fn(protocol::consensus::ServerId, u64, bool, Option<protocol::consensus::Refusal>) -> protocol::consensus::Event = |candidate, term, is_pre_vote, refusal| protocol::consensus::Event::Ballot { candidate, term, is_pre_vote, refusal };
    let _: fn(u64) -> protocol::consensus::Event = protocol::consensus::Event::Leads;
    let _: fn(u64, protocol::consensus::StepDown) -> protocol::consensus::Event = protocol::consensus::Event::StepsDown;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::consensus::Event {} }
}

fn of_protocol__consensus__Log() {
    let _ = |it: &protocol::consensus::Log| { let protocol::consensus::Log { snapshot: _, entries: _ } = it; };
    let _: fn(protocol::consensus::Snapshot, Vec<protocol::consensus::Entry>) -> protocol::consensus::Log = |snapshot, entries| protocol::consensus::Log { snapshot, entries };
    let _: fn(protocol::consensus::Membership) -> protocol::consensus::Log = protocol::consensus::Log::new;
    let _: fn(&protocol::consensus::Log) -> protocol::consensus::Position = protocol::consensus::Log::last;
    let _: for<'this> fn(&'this protocol::consensus::Log, u64) -> &'this [protocol::consensus::Entry] = protocol::consensus::Log::after;
    let _: for<'this> fn(&'this protocol::consensus::Log, u64) -> Option<&'this protocol::consensus::Entry> = protocol::consensus::Log::entry;
    let _: fn(&protocol::consensus::Log, u64) -> Option<protocol::consensus::Position> = protocol::consensus::Log::position;
    let _: fn(&protocol::consensus::Log, protocol::consensus::Position) -> bool = protocol::consensus::Log::has;
    let _: fn(&protocol::consensus::Log, u64) -> (u64, protocol::consensus::Membership) = protocol::consensus::Log::membership_at;
    let _: fn(&protocol::consensus::Log) -> protocol::consensus::Membership = protocol::consensus::Log::membership;
    { trait Is: Clone + Default + Eq + PartialEq + std::fmt::Debug {} impl Is for protocol::consensus::Log {} }
}

fn of_protocol__consensus__Membership() {
    let _ = |it: &protocol::consensus::Membership| { let protocol::consensus::Membership { voters: _, old_voters: _, learners: _ } = it; };
    let _: fn(protocol::consensus::Servers, protocol::consensus::Servers, protocol::consensus::Servers) -> protocol::consensus::Membership = |voters, old_voters, learners| protocol::consensus::Membership { voters, old_voters, learners };
    let _: fn(protocol::consensus::Servers) -> protocol::consensus::Membership = protocol::consensus::Membership::of;
    { const fn f(a0: protocol::consensus::Servers) -> protocol::consensus::Membership { protocol::consensus::Membership::of(a0) } }
    let _: fn(protocol::consensus::Membership) -> bool = protocol::consensus::Membership::is_joint;
    { const fn f(a0: protocol::consensus::Membership) -> bool { protocol::consensus::Membership::is_joint(a0) } }
    let _: fn(protocol::consensus::Membership) -> protocol::consensus::Servers = protocol::consensus::Membership::all_voters;
    { const fn f(a0: protocol::consensus::Membership) -> protocol::consensus::Servers { protocol::consensus::Membership::all_voters(a0) } }
    let _: fn(protocol::consensus::Membership) -> protocol::consensus::Servers = protocol::consensus::Membership::all;
    { const fn f(a0: protocol::consensus::Membership) -> protocol::consensus::Servers { protocol::consensus::Membership::all(a0) } }
    let _: fn(protocol::consensus::Membership, protocol::consensus::Servers) -> bool = protocol::consensus::Membership::is_majority;
    { const fn f(a0: protocol::consensus::Membership, a1: protocol::consensus::Servers) -> bool { protocol::consensus::Membership::is_majority(a0, a1) } }
    { fn f(a0: protocol::consensus::Membership, a1: impl Fn(protocol::consensus::ServerId) -> u64) -> u64 { protocol::consensus::Membership::agreed(a0, a1) } }
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::consensus::Membership {} }
}

fn of_protocol__consensus__Node() {
    let _: for<'this> fn(&'this protocol::consensus::Node) -> Option<&'this protocol::raft::Server> = protocol::consensus::Node::server;
    let _: for<'this> fn(&'this protocol::consensus::Node) -> Option<protocol::consensus::ServerView<'this>> = protocol::consensus::Node::view;
    let _: for<'this> fn(&'this protocol::consensus::Node) -> &'this protocol::consensus::Disk = protocol::consensus::Node::disk;
    { const fn f<'this>(a0: &'this protocol::consensus::Node) -> &'this protocol::consensus::Disk { protocol::consensus::Node::disk(a0) } }
    let _: for<'this> fn(&'this protocol::consensus::Node) -> Option<(u64, &'this protocol::consensus::Store)> = protocol::consensus::Node::store;
    let _: fn(&protocol::consensus::Node) -> u64 = protocol::consensus::Node::steps;
    { const fn f(a0: &protocol::consensus::Node) -> u64 { protocol::consensus::Node::steps(a0) } }
    let _: for<'this> fn(&'this protocol::consensus::Node) -> &'this [protocol::consensus::Event] = protocol::consensus::Node::events;
    { trait Is: Clone + std::fmt::Debug {} impl Is for protocol::consensus::Node {} }
}

fn of_protocol__consensus__Packet() {
    let _ = |it: &protocol::consensus::Packet| match *it { protocol::consensus::Packet::Raft(_) => {} protocol::consensus::Packet::Paxos(_) => {} protocol::consensus::Packet::Zab(_) => {} protocol::consensus::Packet::Request(_) => {} protocol::consensus::Packet::Response(_, _) => {} protocol::consensus::Packet::SessionRequest(_, _) => {} protocol::consensus::Packet::SessionResponse(_, _, _) => {} protocol::consensus::Packet::Redirect(_, _) => {} protocol::consensus::Packet::Wanted(_, _) => {} protocol::consensus::Packet::Reached(_) => {} protocol::consensus::Packet::Transfer(_) => {} };
    let _: fn(protocol::raft::Message) -> protocol::consensus::Packet = protocol::consensus::Packet::Raft;
    let _: fn(protocol::paxos::Message) -> protocol::consensus::Packet = protocol::consensus::Packet::Paxos;
    let _: fn(protocol::zab::Message) -> protocol::consensus::Packet = protocol::consensus::Packet::Zab;
    let _: fn(protocol::consensus::Command) -> protocol::consensus::Packet = protocol::consensus::Packet::Request;
    let _: fn(trace::OpAt, protocol::consensus::Reply) -> protocol::consensus::Packet = protocol::consensus::Packet::Response;
    let _: fn(protocol::consensus::Command, u64) -> protocol::consensus::Packet = protocol::consensus::Packet::SessionRequest;
    let _: fn(trace::OpAt, protocol::consensus::Reply, u64) -> protocol::consensus::Packet = protocol::consensus::Packet::SessionResponse;
    let _: fn(trace::OpAt, Option<protocol::consensus::ServerId>) -> protocol::consensus::Packet = protocol::consensus::Packet::Redirect;
    let _: fn(u32, protocol::consensus::Membership) -> protocol::consensus::Packet = protocol::consensus::Packet::Wanted;
    let _: fn(u32) -> protocol::consensus::Packet = protocol::consensus::Packet::Reached;
    let _: fn(protocol::consensus::ServerId) -> protocol::consensus::Packet = protocol::consensus::Packet::Transfer;
    { trait Is: Clone + sim::Labelled + std::fmt::Debug {} impl Is for protocol::consensus::Packet {} }
}

fn of_protocol__consensus__Payload() {
    let _ = |it: &protocol::consensus::Payload| match *it { protocol::consensus::Payload::Empty => {} protocol::consensus::Payload::Command(_) => {} protocol::consensus::Payload::Omitted => {} protocol::consensus::Payload::Membership(_) => {} protocol::consensus::Payload::Gap => {} };
    let _: protocol::consensus::Payload = protocol::consensus::Payload::Empty;
    let _: fn(protocol::consensus::Command) -> protocol::consensus::Payload = protocol::consensus::Payload::Command;
    let _: protocol::consensus::Payload = protocol::consensus::Payload::Omitted;
    let _: fn(protocol::consensus::Membership) -> protocol::consensus::Payload = protocol::consensus::Payload::Membership;
    let _: protocol::consensus::Payload = protocol::consensus::Payload::Gap;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::consensus::Payload {} }
}

fn of_protocol__consensus__PlantedBug() {
    let _ = |it: &protocol::consensus::PlantedBug| match *it { protocol::consensus::PlantedBug::Raft(_) => {} protocol::consensus::PlantedBug::Paxos(_) => {} protocol::consensus::PlantedBug::Zab(_) => {} };
    let _: fn(protocol::raft::Bug) -> protocol::consensus::PlantedBug = protocol::consensus::PlantedBug::Raft;
    let _: fn(protocol::paxos::Bug) -> protocol::consensus::PlantedBug = protocol::consensus::PlantedBug::Paxos;
    let _: fn(protocol::zab::Bug) -> protocol::consensus::PlantedBug = protocol::consensus::PlantedBug::Zab;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::consensus::PlantedBug {} }
}

fn of_protocol__consensus__Position() {
    let _ = |it: &protocol::consensus::Position| { let protocol::consensus::Position { term: _, index: _ } = it; };
    let _: fn(u64, u64) -> protocol::consensus::Position = |term, index| protocol::consensus::Position { term, index };
    { trait Is: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for protocol::consensus::Position {} }
}

fn of_protocol__consensus__PreVote() {
    let _ = |it: &protocol::consensus::PreVote| match *it { protocol::consensus::PreVote::Off => {} protocol::consensus::PreVote::On => {} protocol::consensus::PreVote::LogOnly => {} };
    let _: protocol::consensus::PreVote = protocol::consensus::PreVote::Off;
    let _: protocol::consensus::PreVote = protocol::consensus::PreVote::On;
    let _: protocol::consensus::PreVote = protocol::consensus::PreVote::LogOnly;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::consensus::PreVote {} }
    { trait Is: From<protocol::consensus::PreVote> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::consensus::PreVote> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__consensus__Property() {
    let _ = |it: &protocol::consensus::Property| match *it { protocol::consensus::Property::ElectionSafety => {} protocol::consensus::Property::LogMatching => {} protocol::consensus::Property::LeaderCompleteness => {} protocol::consensus::Property::StateMachineSafety => {} };
    let _: protocol::consensus::Property = protocol::consensus::Property::ElectionSafety;
    let _: protocol::consensus::Property = protocol::consensus::Property::LogMatching;
    let _: protocol::consensus::Property = protocol::consensus::Property::LeaderCompleteness;
    let _: protocol::consensus::Property = protocol::consensus::Property::StateMachineSafety;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::consensus::Property {} }
    { trait Is: From<protocol::consensus::Property> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::consensus::Property> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__consensus__ReadMethod() {
    let _ = |it: &protocol::consensus::ReadMethod| match *it { protocol::consensus::ReadMethod::Index => {} protocol::consensus::ReadMethod::Lease => {} protocol::consensus::ReadMethod::Leader => {} protocol::consensus::ReadMethod::Stale => {} };
    let _: protocol::consensus::ReadMethod = protocol::consensus::ReadMethod::Index;
    let _: protocol::consensus::ReadMethod = protocol::consensus::ReadMethod::Lease;
    let _: protocol::consensus::ReadMethod = protocol::consensus::ReadMethod::Leader;
    let _: protocol::consensus::ReadMethod = protocol::consensus::ReadMethod::Stale;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::consensus::ReadMethod {} }
    { trait Is: From<protocol::consensus::ReadMethod> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::consensus::ReadMethod> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__consensus__Refusal() {
    let _ = |it: &protocol::consensus::Refusal| match *it { protocol::consensus::Refusal::OldTerm => {} protocol::consensus::Refusal::AlreadyVoted => {} protocol::consensus::Refusal::LogBehind => {} protocol::consensus::Refusal::HasLeader => {} };
    let _: protocol::consensus::Refusal = protocol::consensus::Refusal::OldTerm;
    let _: protocol::consensus::Refusal = protocol::consensus::Refusal::AlreadyVoted;
    let _: protocol::consensus::Refusal = protocol::consensus::Refusal::LogBehind;
    let _: protocol::consensus::Refusal = protocol::consensus::Refusal::HasLeader;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::consensus::Refusal {} }
}

fn of_protocol__consensus__Reply() {
    let _ = |it: &protocol::consensus::Reply| { let protocol::consensus::Reply { value: _, matched: _ } = it; };
    let _: fn(Option<trace::TextAt>, bool) -> protocol::consensus::Reply = |value, matched| protocol::consensus::Reply { value, matched };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::consensus::Reply {} }
}

fn of_protocol__consensus__Role() {
    let _ = |it: &protocol::consensus::Role| match *it { protocol::consensus::Role::Follower => {} protocol::consensus::Role::PreCandidate => {} protocol::consensus::Role::Candidate => {} protocol::consensus::Role::Leader => {} };
    let _: protocol::consensus::Role = protocol::consensus::Role::Follower;
    let _: protocol::consensus::Role = protocol::consensus::Role::PreCandidate;
    let _: protocol::consensus::Role = protocol::consensus::Role::Candidate;
    let _: protocol::consensus::Role = protocol::consensus::Role::Leader;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::consensus::Role {} }
}

fn of_protocol__consensus__Rules() {
    let _ = |it: &protocol::consensus::Rules| { let protocol::consensus::Rules { timeout_ns: _, pre_vote: _, checks_quorum: _, reads: _, lease_ns: _, change: _, batch: _ } = it; };
    let _: fn([u64; 2], protocol::consensus::PreVote, bool, protocol::consensus::ReadMethod, u64, protocol::consensus::ChangeMethod, u32) -> protocol::consensus::Rules = |timeout_ns, pre_vote, checks_quorum, reads, lease_ns, change, batch| protocol::consensus::Rules { timeout_ns, pre_vote, checks_quorum, reads, lease_ns, change, batch };
    let _: protocol::consensus::Rules = protocol::consensus::Rules::DEFAULT;
    let _: fn(&protocol::consensus::Rules) -> u64 = protocol::consensus::Rules::lease_ns;
    { const fn f(a0: &protocol::consensus::Rules) -> u64 { protocol::consensus::Rules::lease_ns(a0) } }
    let _: fn(&protocol::consensus::Rules) -> u64 = protocol::consensus::Rules::loyalty_ns;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::consensus::Rules {} }
}

fn of_protocol__consensus__Safety() {
    let _: fn(&mut protocol::consensus::Safety, &protocol::raft::Server) -> Result<(), protocol::consensus::Breach> = protocol::consensus::Safety::observe;
    let _: fn(&mut protocol::consensus::Safety, &protocol::consensus::ServerView<'_>) -> Result<(), protocol::consensus::Breach> = protocol::consensus::Safety::observe_view;
    let _: fn(&mut protocol::consensus::Safety, protocol::consensus::ServerId, u64, &protocol::consensus::Store) -> Result<(), protocol::consensus::Breach> = protocol::consensus::Safety::observe_store;
    { fn f<'this>(a0: &'this protocol::consensus::Safety) -> impl std::iter::ExactSizeIterator<Item = &'this protocol::consensus::Entry> { protocol::consensus::Safety::committed(a0) } }
    { trait Is: Clone + Default + Send + Sync + std::fmt::Debug {} impl Is for protocol::consensus::Safety {} }
}

fn of_protocol__consensus__ServerId() {
    let _: fn(protocol::consensus::ServerId) -> usize = |it| it;
}

fn of_protocol__consensus__ServerView() {
    { fn f<'a>(_: protocol::consensus::ServerView<'a>) { let _ = |it: &protocol::consensus::ServerView<'a>| { let protocol::consensus::ServerView { algorithm: _, id: _, role: _, term: _, commit_index: _, log: _, lease_until_ns: _ } = it; }; } }
    { fn f<'a>(_: protocol::consensus::ServerView<'a>) { let _: fn(protocol::consensus::Algorithm, protocol::consensus::ServerId, protocol::consensus::Role, u64, u64, &'a protocol::consensus::Log, u64) -> protocol::consensus::ServerView<'a> = |algorithm, id, role, term, commit_index, log, lease_until_ns| protocol::consensus::ServerView { algorithm, id, role, term, commit_index, log, lease_until_ns }; } }
    { trait Is<'a>: Clone + Copy + std::fmt::Debug {} impl<'a> Is<'a> for protocol::consensus::ServerView<'a> {} }
}

fn of_protocol__consensus__Servers() {
    let _: protocol::consensus::Servers = protocol::consensus::Servers::NONE;
    let _: fn(protocol::consensus::Servers, protocol::consensus::ServerId) -> bool = protocol::consensus::Servers::has;
    { const fn f(a0: protocol::consensus::Servers, a1: protocol::consensus::ServerId) -> bool { protocol::consensus::Servers::has(a0, a1) } }
    let _: fn(protocol::consensus::Servers, protocol::consensus::ServerId) -> protocol::consensus::Servers = protocol::consensus::Servers::with;
    { const fn f(a0: protocol::consensus::Servers, a1: protocol::consensus::ServerId) -> protocol::consensus::Servers { protocol::consensus::Servers::with(a0, a1) } }
    let _: fn(protocol::consensus::Servers, protocol::consensus::ServerId) -> protocol::consensus::Servers = protocol::consensus::Servers::without;
    { const fn f(a0: protocol::consensus::Servers, a1: protocol::consensus::ServerId) -> protocol::consensus::Servers { protocol::consensus::Servers::without(a0, a1) } }
    let _: fn(protocol::consensus::Servers, protocol::consensus::Servers) -> protocol::consensus::Servers = protocol::consensus::Servers::and;
    { const fn f(a0: protocol::consensus::Servers, a1: protocol::consensus::Servers) -> protocol::consensus::Servers { protocol::consensus::Servers::and(a0, a1) } }
    let _: fn(protocol::consensus::Servers, protocol::consensus::Servers) -> protocol::consensus::Servers = protocol::consensus::Servers::except;
    { const fn f(a0: protocol::consensus::Servers, a1: protocol::consensus::Servers) -> protocol::consensus::Servers { protocol::consensus::Servers::except(a0, a1) } }
    let _: fn(protocol::consensus::Servers) -> u32 = protocol::consensus::Servers::len;
    { const fn f(a0: protocol::consensus::Servers) -> u32 { protocol::consensus::Servers::len(a0) } }
    let _: fn(protocol::consensus::Servers) -> bool = protocol::consensus::Servers::is_empty;
    { const fn f(a0: protocol::consensus::Servers) -> bool { protocol::consensus::Servers::is_empty(a0) } }
    let _: fn(protocol::consensus::Servers) -> u32 = protocol::consensus::Servers::majority;
    { const fn f(a0: protocol::consensus::Servers) -> u32 { protocol::consensus::Servers::majority(a0) } }
    { fn f(a0: protocol::consensus::Servers) -> impl Iterator<Item = protocol::consensus::ServerId> { protocol::consensus::Servers::iter(a0) } }
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::iter::FromIterator<usize> {} impl Is for protocol::consensus::Servers {} }
}

fn of_protocol__consensus__Snapshot() {
    let _ = |it: &protocol::consensus::Snapshot| { let protocol::consensus::Snapshot { last: _, membership: _, store: _ } = it; };
    let _: fn(protocol::consensus::Position, protocol::consensus::Membership, std::rc::Rc<protocol::consensus::Store>) -> protocol::consensus::Snapshot = |last, membership, store| protocol::consensus::Snapshot { last, membership, store };
    { trait Is: Clone + Default + Eq + PartialEq + std::fmt::Debug {} impl Is for protocol::consensus::Snapshot {} }
}

fn of_protocol__consensus__StepDown() {
    let _ = |it: &protocol::consensus::StepDown| match *it { protocol::consensus::StepDown::NewerTerm(_) => {} protocol::consensus::StepDown::NoMajority => {} protocol::consensus::StepDown::Removed => {} };
    let _: fn(protocol::consensus::ServerId) -> protocol::consensus::StepDown = protocol::consensus::StepDown::NewerTerm;
    let _: protocol::consensus::StepDown = protocol::consensus::StepDown::NoMajority;
    let _: protocol::consensus::StepDown = protocol::consensus::StepDown::Removed;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::consensus::StepDown {} }
}

fn of_protocol__consensus__Store() {
    let _: fn(&protocol::consensus::Store) -> *const storage::store::Values = |it| &raw const it.values;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::consensus::Store {} }
}

fn of_protocol__leader_follower() {
    { use quorate_core::protocol::leader_follower::Ack; }
    { use quorate_core::protocol::leader_follower::Bug; }
    { use quorate_core::protocol::leader_follower::Comeback; }
    { use quorate_core::protocol::leader_follower::Conduct; }
    { use quorate_core::protocol::leader_follower::Driver; }
    { use quorate_core::protocol::leader_follower::Elect; }
    { use quorate_core::protocol::leader_follower::Fence; }
    { use quorate_core::protocol::leader_follower::InSyncRules; }
    { use quorate_core::protocol::leader_follower::Judge; }
    { use quorate_core::protocol::leader_follower::LeaderFollower; }
    { use quorate_core::protocol::leader_follower::LogKind; }
    { use quorate_core::protocol::leader_follower::Members; }
    { use quorate_core::protocol::leader_follower::Message; }
    { use quorate_core::protocol::leader_follower::MinFollowers; }
    { use quorate_core::protocol::leader_follower::ReadConcern; }
    { use quorate_core::protocol::leader_follower::Reads; }
    { use quorate_core::protocol::leader_follower::Rejoin; }
    { use quorate_core::protocol::leader_follower::Replace; }
    { use quorate_core::protocol::leader_follower::Rules; }
    { use quorate_core::protocol::leader_follower::Setup; }
    { use quorate_core::protocol::leader_follower::Stage; }
    { use quorate_core::protocol::leader_follower::Standbys; }
    { use quorate_core::protocol::leader_follower::Store; }
    { use quorate_core::protocol::leader_follower::Subscription; }
    { use quorate_core::protocol::leader_follower::Waits; }
}

fn of_protocol__leader_follower__Ack() {
    let _ = |it: &protocol::leader_follower::Ack| { let protocol::leader_follower::Ack { waits: _, stage: _ } = it; };
    let _: fn(protocol::leader_follower::Waits, protocol::leader_follower::Stage) -> protocol::leader_follower::Ack = |waits, stage| protocol::leader_follower::Ack { waits, stage };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::Ack {} }
}

fn of_protocol__leader_follower__Bug() {
    let _ = |it: &protocol::leader_follower::Bug| match *it { protocol::leader_follower::Bug::AcknowledgeBeforePersisting => {} protocol::leader_follower::Bug::ConfirmBeforePersisting => {} protocol::leader_follower::Bug::PromoteLeastFar => {} protocol::leader_follower::Bug::NoEpochCheck => {} protocol::leader_follower::Bug::BreakPromise => {} protocol::leader_follower::Bug::ForgetEpoch => {} protocol::leader_follower::Bug::ApplyTwice => {} protocol::leader_follower::Bug::SkipGap => {} protocol::leader_follower::Bug::CountTwice => {} protocol::leader_follower::Bug::KeepTail => {} protocol::leader_follower::Bug::IgnoreLease => {} protocol::leader_follower::Bug::EmptySnapshot => {} protocol::leader_follower::Bug::ServeBehind => {} protocol::leader_follower::Bug::DropBeforeRecorded => {} protocol::leader_follower::Bug::CountNewcomer => {} protocol::leader_follower::Bug::SwitchEarly => {} };
    let _: protocol::leader_follower::Bug = protocol::leader_follower::Bug::AcknowledgeBeforePersisting;
    let _: protocol::leader_follower::Bug = protocol::leader_follower::Bug::ConfirmBeforePersisting;
    let _: protocol::leader_follower::Bug = protocol::leader_follower::Bug::PromoteLeastFar;
    let _: protocol::leader_follower::Bug = protocol::leader_follower::Bug::NoEpochCheck;
    let _: protocol::leader_follower::Bug = protocol::leader_follower::Bug::BreakPromise;
    let _: protocol::leader_follower::Bug = protocol::leader_follower::Bug::ForgetEpoch;
    let _: protocol::leader_follower::Bug = protocol::leader_follower::Bug::ApplyTwice;
    let _: protocol::leader_follower::Bug = protocol::leader_follower::Bug::SkipGap;
    let _: protocol::leader_follower::Bug = protocol::leader_follower::Bug::CountTwice;
    let _: protocol::leader_follower::Bug = protocol::leader_follower::Bug::KeepTail;
    let _: protocol::leader_follower::Bug = protocol::leader_follower::Bug::IgnoreLease;
    let _: protocol::leader_follower::Bug = protocol::leader_follower::Bug::EmptySnapshot;
    let _: protocol::leader_follower::Bug = protocol::leader_follower::Bug::ServeBehind;
    let _: protocol::leader_follower::Bug = protocol::leader_follower::Bug::DropBeforeRecorded;
    let _: protocol::leader_follower::Bug = protocol::leader_follower::Bug::CountNewcomer;
    let _: protocol::leader_follower::Bug = protocol::leader_follower::Bug::SwitchEarly;
    let _: [protocol::leader_follower::Bug; 14] = protocol::leader_follower::Bug::ALL;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::Bug {} }
}

fn of_protocol__leader_follower__Comeback() {
    let _ = |it: &protocol::leader_follower::Comeback| match *it { protocol::leader_follower::Comeback::Told => {} protocol::leader_follower::Comeback::Follower => {} protocol::leader_follower::Comeback::Leader => {} };
    let _: protocol::leader_follower::Comeback = protocol::leader_follower::Comeback::Told;
    let _: protocol::leader_follower::Comeback = protocol::leader_follower::Comeback::Follower;
    let _: protocol::leader_follower::Comeback = protocol::leader_follower::Comeback::Leader;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::Comeback {} }
}

fn of_protocol__leader_follower__Conduct() {
    let _ = |it: &protocol::leader_follower::Conduct| { let protocol::leader_follower::Conduct { driver: _, round_ns: _, demotion_ns: _, restart_ns: _, has_failsafe: _, stale_ns: _, comeback: _, source_ns: _, connection_ns: _, commits_on_cancel: _, subscription: _ } = it; };
    let _: fn(protocol::leader_follower::Driver, u64, Option<u64>, u64, bool, Option<u64>, protocol::leader_follower::Comeback, Option<u64>, Option<u64>, bool, Option<protocol::leader_follower::Subscription>) -> protocol::leader_follower::Conduct = |driver, round_ns, demotion_ns, restart_ns, has_failsafe, stale_ns, comeback, source_ns, connection_ns, commits_on_cancel, subscription| protocol::leader_follower::Conduct { driver, round_ns, demotion_ns, restart_ns, has_failsafe, stale_ns, comeback, source_ns, connection_ns, commits_on_cancel, subscription };
    let _: protocol::leader_follower::Conduct = protocol::leader_follower::Conduct::PLAIN;
    let _: protocol::leader_follower::Conduct = protocol::leader_follower::Conduct::REAL;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::Conduct {} }
}

fn of_protocol__leader_follower__Driver() {
    let _ = |it: &protocol::leader_follower::Driver| match *it { protocol::leader_follower::Driver::Plain => {} protocol::leader_follower::Driver::Watching => {} protocol::leader_follower::Driver::Selecting => {} protocol::leader_follower::Driver::Producer { deadline_ns: _ } => {} };
    let _: protocol::leader_follower::Driver = protocol::leader_follower::Driver::Plain;
    let _: protocol::leader_follower::Driver = protocol::leader_follower::Driver::Watching;
    let _: protocol::leader_follower::Driver = protocol::leader_follower::Driver::Selecting;
    let _: fn(u64) -> protocol::leader_follower::Driver = |deadline_ns| protocol::leader_follower::Driver::Producer { deadline_ns };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::Driver {} }
}

fn of_protocol__leader_follower__Elect() {
    let _ = |it: &protocol::leader_follower::Elect| match *it { protocol::leader_follower::Elect::Freshest => {} protocol::leader_follower::Elect::Safe => {} protocol::leader_follower::Elect::First => {} protocol::leader_follower::Elect::Majority => {} };
    let _: protocol::leader_follower::Elect = protocol::leader_follower::Elect::Freshest;
    let _: protocol::leader_follower::Elect = protocol::leader_follower::Elect::Safe;
    let _: protocol::leader_follower::Elect = protocol::leader_follower::Elect::First;
    let _: protocol::leader_follower::Elect = protocol::leader_follower::Elect::Majority;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::Elect {} }
    { trait Is: From<protocol::leader_follower::Elect> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::leader_follower::Elect> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__leader_follower__Fence() {
    let _ = |it: &protocol::leader_follower::Fence| match *it { protocol::leader_follower::Fence::None => {} protocol::leader_follower::Fence::Epoch => {} protocol::leader_follower::Fence::Lease(_) => {} protocol::leader_follower::Fence::Stonith => {} };
    let _: protocol::leader_follower::Fence = protocol::leader_follower::Fence::None;
    let _: protocol::leader_follower::Fence = protocol::leader_follower::Fence::Epoch;
    let _: fn(u64) -> protocol::leader_follower::Fence = protocol::leader_follower::Fence::Lease;
    let _: protocol::leader_follower::Fence = protocol::leader_follower::Fence::Stonith;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::Fence {} }
}

fn of_protocol__leader_follower__InSyncRules() {
    let _ = |it: &protocol::leader_follower::InSyncRules| { let protocol::leader_follower::InSyncRules { lag_ns: _, min: _, is_strict: _, session: _, is_unclean: _, has_eligible: _ } = it; };
    let _: fn(u64, u32, bool, failure_detector::Detector, bool, bool) -> protocol::leader_follower::InSyncRules = |lag_ns, min, is_strict, session, is_unclean, has_eligible| protocol::leader_follower::InSyncRules { lag_ns, min, is_strict, session, is_unclean, has_eligible };
    let _: fn(&protocol::leader_follower::Rules, u32) -> Option<protocol::leader_follower::InSyncRules> = protocol::leader_follower::InSyncRules::new;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::InSyncRules {} }
}

fn of_protocol__leader_follower__Judge() {
    let _ = |it: &protocol::leader_follower::Judge| match *it { protocol::leader_follower::Judge::Followers => {} protocol::leader_follower::Judge::Monitor => {} protocol::leader_follower::Judge::Both => {} };
    let _: protocol::leader_follower::Judge = protocol::leader_follower::Judge::Followers;
    let _: protocol::leader_follower::Judge = protocol::leader_follower::Judge::Monitor;
    let _: protocol::leader_follower::Judge = protocol::leader_follower::Judge::Both;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::Judge {} }
    { trait Is: From<protocol::leader_follower::Judge> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::leader_follower::Judge> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__leader_follower__LeaderFollower() {
    let _: fn(&std::rc::Rc<protocol::leader_follower::Setup>, trace::ActorAt) -> protocol::leader_follower::LeaderFollower = protocol::leader_follower::LeaderFollower::node;
    let _: fn(&std::rc::Rc<protocol::leader_follower::Setup>, trace::ActorAt, Option<std::rc::Rc<protocol::Workload>>) -> protocol::leader_follower::LeaderFollower = protocol::leader_follower::LeaderFollower::client;
    let _: fn(&std::rc::Rc<protocol::leader_follower::Setup>) -> protocol::leader_follower::LeaderFollower = protocol::leader_follower::LeaderFollower::monitor;
    { trait Is: Clone + sim::Machine<Message = protocol::leader_follower::Message> + std::fmt::Debug {} impl Is for protocol::leader_follower::LeaderFollower {} }
}

fn of_protocol__leader_follower__LogKind() {
    let _ = |it: &protocol::leader_follower::LogKind| match *it { protocol::leader_follower::LogKind::Statement => {} protocol::leader_follower::LogKind::StatementAndTime => {} protocol::leader_follower::LogKind::Wal => {} protocol::leader_follower::LogKind::Row => {} };
    let _: protocol::leader_follower::LogKind = protocol::leader_follower::LogKind::Statement;
    let _: protocol::leader_follower::LogKind = protocol::leader_follower::LogKind::StatementAndTime;
    let _: protocol::leader_follower::LogKind = protocol::leader_follower::LogKind::Wal;
    let _: protocol::leader_follower::LogKind = protocol::leader_follower::LogKind::Row;
    let _: fn(protocol::leader_follower::LogKind) -> bool = protocol::leader_follower::LogKind::has_statements;
    { const fn f(a0: protocol::leader_follower::LogKind) -> bool { protocol::leader_follower::LogKind::has_statements(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::LogKind {} }
    { trait Is: From<protocol::leader_follower::LogKind> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::leader_follower::LogKind> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__leader_follower__Members() {
    let _ = |it: &protocol::leader_follower::Members| { let protocol::leader_follower::Members { partition: _, nodes: _ } = it; };
    let _: fn(util::PartitionId, Vec<trace::ActorAt>) -> protocol::leader_follower::Members = |partition, nodes| protocol::leader_follower::Members { partition, nodes };
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::Members {} }
    { trait Is: Clone + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::Members {} }
}

fn of_protocol__leader_follower__Message() {
    { trait Is: Clone + sim::Labelled + std::fmt::Debug {} impl Is for protocol::leader_follower::Message {} }
}

fn of_protocol__leader_follower__MinFollowers() {
    let _ = |it: &protocol::leader_follower::MinFollowers| { let protocol::leader_follower::MinFollowers { count: _, lag_ns: _ } = it; };
    let _: fn(u32, u64) -> protocol::leader_follower::MinFollowers = |count, lag_ns| protocol::leader_follower::MinFollowers { count, lag_ns };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::MinFollowers {} }
}

fn of_protocol__leader_follower__ReadConcern() {
    let _ = |it: &protocol::leader_follower::ReadConcern| match *it { protocol::leader_follower::ReadConcern::Local => {} protocol::leader_follower::ReadConcern::Majority => {} protocol::leader_follower::ReadConcern::Linearizable => {} };
    let _: protocol::leader_follower::ReadConcern = protocol::leader_follower::ReadConcern::Local;
    let _: protocol::leader_follower::ReadConcern = protocol::leader_follower::ReadConcern::Majority;
    let _: protocol::leader_follower::ReadConcern = protocol::leader_follower::ReadConcern::Linearizable;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::ReadConcern {} }
    { trait Is: From<protocol::leader_follower::ReadConcern> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::leader_follower::ReadConcern> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__leader_follower__Reads() {
    let _ = |it: &protocol::leader_follower::Reads| match *it { protocol::leader_follower::Reads::Leader => {} protocol::leader_follower::Reads::Any => {} protocol::leader_follower::Reads::Sticky => {} protocol::leader_follower::Reads::Nearest => {} protocol::leader_follower::Reads::Bounded(_) => {} protocol::leader_follower::Reads::Position => {} protocol::leader_follower::Reads::AfterWrite(_) => {} protocol::leader_follower::Reads::Followers => {} protocol::leader_follower::Reads::FollowersFirst => {} protocol::leader_follower::Reads::LeaderFirst => {} };
    let _: protocol::leader_follower::Reads = protocol::leader_follower::Reads::Leader;
    let _: protocol::leader_follower::Reads = protocol::leader_follower::Reads::Any;
    let _: protocol::leader_follower::Reads = protocol::leader_follower::Reads::Sticky;
    let _: protocol::leader_follower::Reads = protocol::leader_follower::Reads::Nearest;
    let _: fn(u64) -> protocol::leader_follower::Reads = protocol::leader_follower::Reads::Bounded;
    let _: protocol::leader_follower::Reads = protocol::leader_follower::Reads::Position;
    let _: fn(u64) -> protocol::leader_follower::Reads = protocol::leader_follower::Reads::AfterWrite;
    let _: protocol::leader_follower::Reads = protocol::leader_follower::Reads::Followers;
    let _: protocol::leader_follower::Reads = protocol::leader_follower::Reads::FollowersFirst;
    let _: protocol::leader_follower::Reads = protocol::leader_follower::Reads::LeaderFirst;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::Reads {} }
}

fn of_protocol__leader_follower__Rejoin() {
    let _ = |it: &protocol::leader_follower::Rejoin| match *it { protocol::leader_follower::Rejoin::Heal => {} protocol::leader_follower::Rejoin::Out => {} protocol::leader_follower::Rejoin::Keep => {} };
    let _: protocol::leader_follower::Rejoin = protocol::leader_follower::Rejoin::Heal;
    let _: protocol::leader_follower::Rejoin = protocol::leader_follower::Rejoin::Out;
    let _: protocol::leader_follower::Rejoin = protocol::leader_follower::Rejoin::Keep;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::Rejoin {} }
    { trait Is: From<protocol::leader_follower::Rejoin> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::leader_follower::Rejoin> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__leader_follower__Replace() {
    let _ = |it: &protocol::leader_follower::Replace| match *it { protocol::leader_follower::Replace::Never => {} protocol::leader_follower::Replace::BestEffort => {} protocol::leader_follower::Replace::Required => {} };
    let _: protocol::leader_follower::Replace = protocol::leader_follower::Replace::Never;
    let _: protocol::leader_follower::Replace = protocol::leader_follower::Replace::BestEffort;
    let _: protocol::leader_follower::Replace = protocol::leader_follower::Replace::Required;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::Replace {} }
    { trait Is: From<protocol::leader_follower::Replace> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::leader_follower::Replace> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__leader_follower__Rules() {
    let _ = |it: &protocol::leader_follower::Rules| { let protocol::leader_follower::Rules { ack: _, give_up_ns: _, gives_up_each: _, drop_ns: _, min_followers: _, log: _, store: _, reads: _, lag_ns: _, has_eligible_replicas: _, has_strict_minimum: _, detect: _, judge: _, fence: _, elect: _, rejoin: _, flush_ns: _, is_visible_early: _, concern: _, is_causal: _, ship_ns: _, keep: _, answer_ns: _, silence_ns: _, beat_ns: _, is_idempotent: _, keeps_order: _, notices_kill: _, pipeline: _, replace: _ } = it; };
    let _: fn(protocol::leader_follower::Ack, Option<u64>, bool, Option<u64>, Option<protocol::leader_follower::MinFollowers>, protocol::leader_follower::LogKind, protocol::leader_follower::Store, protocol::leader_follower::Reads, u64, bool, bool, failure_detector::Detector, protocol::leader_follower::Judge, protocol::leader_follower::Fence, protocol::leader_follower::Elect, protocol::leader_follower::Rejoin, u64, bool, protocol::leader_follower::ReadConcern, bool, u64, u32, u64, u64, u64, bool, bool, bool, Option<u32>, protocol::leader_follower::Replace) -> protocol::leader_follower::Rules = |ack, give_up_ns, gives_up_each, drop_ns, min_followers, log, store, reads, lag_ns, has_eligible_replicas, has_strict_minimum, detect, judge, fence, elect, rejoin, flush_ns, is_visible_early, concern, is_causal, ship_ns, keep, answer_ns, silence_ns, beat_ns, is_idempotent, keeps_order, notices_kill, pipeline, replace| protocol::leader_follower::Rules { ack, give_up_ns, gives_up_each, drop_ns, min_followers, log, store, reads, lag_ns, has_eligible_replicas, has_strict_minimum, detect, judge, fence, elect, rejoin, flush_ns, is_visible_early, concern, is_causal, ship_ns, keep, answer_ns, silence_ns, beat_ns, is_idempotent, keeps_order, notices_kill, pipeline, replace };
    let _: fn(&protocol::leader_follower::Rules) -> protocol::leader_follower::Rules = protocol::leader_follower::Rules::with_controller;
    let _: protocol::leader_follower::Rules = protocol::leader_follower::Rules::DEFAULT;
    let _: fn(&protocol::leader_follower::Rules) -> Option<u64> = protocol::leader_follower::Rules::in_sync_lag_ns;
    { const fn f(a0: &protocol::leader_follower::Rules) -> Option<u64> { protocol::leader_follower::Rules::in_sync_lag_ns(a0) } }
    let _: fn(&protocol::leader_follower::Rules) -> u64 = protocol::leader_follower::Rules::beat_ns;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::Rules {} }
}

fn of_protocol__leader_follower__Setup() {
    let _ = |it: &protocol::leader_follower::Setup| { let protocol::leader_follower::Setup { behaviour: _, rules: _, conduct: _, groups: _, roster: _, named_standby: _, standbys: _, in_sync: _, monitor: _, clients: _, apply_ns: _, nearest: _, timeout_ns: _, retries: _, retry_wait_ns: _, seed: _, bug: _ } = it; };
    let _: fn(protocol::Behaviour, protocol::leader_follower::Rules, protocol::leader_follower::Conduct, Vec<protocol::leader_follower::Members>, protocol::Roster, Option<trace::ActorAt>, Vec<trace::ActorAt>, Option<protocol::leader_follower::InSyncRules>, Option<trace::ActorAt>, Vec<trace::ActorAt>, Vec<u64>, Vec<Vec<trace::ActorAt>>, u64, u32, u64, u64, Option<protocol::leader_follower::Bug>) -> protocol::leader_follower::Setup = |behaviour, rules, conduct, groups, roster, named_standby, standbys, in_sync, monitor, clients, apply_ns, nearest, timeout_ns, retries, retry_wait_ns, seed, bug| protocol::leader_follower::Setup { behaviour, rules, conduct, groups, roster, named_standby, standbys, in_sync, monitor, clients, apply_ns, nearest, timeout_ns, retries, retry_wait_ns, seed, bug };
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::Setup {} }
}

fn of_protocol__leader_follower__Stage() {
    let _ = |it: &protocol::leader_follower::Stage| match *it { protocol::leader_follower::Stage::Written => {} protocol::leader_follower::Stage::Durable => {} protocol::leader_follower::Stage::Applied => {} };
    let _: protocol::leader_follower::Stage = protocol::leader_follower::Stage::Written;
    let _: protocol::leader_follower::Stage = protocol::leader_follower::Stage::Durable;
    let _: protocol::leader_follower::Stage = protocol::leader_follower::Stage::Applied;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::Stage {} }
}

fn of_protocol__leader_follower__Standbys() {
    let _: fn(&[util::NodeId]) -> Option<protocol::leader_follower::Standbys> = protocol::leader_follower::Standbys::new;
    { fn f<'this>(a0: &'this protocol::leader_follower::Standbys) -> impl Iterator<Item = util::NodeId> + 'this { protocol::leader_follower::Standbys::iter(a0) } }
    { fn f(a0: &mut protocol::leader_follower::Standbys, a1: impl Fn(util::NodeId) -> bool) { protocol::leader_follower::Standbys::retain(a0, a1) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display {} impl Is for protocol::leader_follower::Standbys {} }
}

fn of_protocol__leader_follower__Store() {
    let _ = |it: &protocol::leader_follower::Store| match *it { protocol::leader_follower::Store::Disk => {} protocol::leader_follower::Store::System => {} protocol::leader_follower::Store::Memory => {} };
    let _: protocol::leader_follower::Store = protocol::leader_follower::Store::Disk;
    let _: protocol::leader_follower::Store = protocol::leader_follower::Store::System;
    let _: protocol::leader_follower::Store = protocol::leader_follower::Store::Memory;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::Store {} }
    { trait Is: From<protocol::leader_follower::Store> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::leader_follower::Store> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__leader_follower__Subscription() {
    let _ = |it: &protocol::leader_follower::Subscription| { let protocol::leader_follower::Subscription { has_failover_slot: _, waits_for_standbys: _ } = it; };
    let _: fn(bool, bool) -> protocol::leader_follower::Subscription = |has_failover_slot, waits_for_standbys| protocol::leader_follower::Subscription { has_failover_slot, waits_for_standbys };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::Subscription {} }
}

fn of_protocol__leader_follower__Waits() {
    let _ = |it: &protocol::leader_follower::Waits| match *it { protocol::leader_follower::Waits::Nothing => {} protocol::leader_follower::Waits::Leader => {} protocol::leader_follower::Waits::Any(_) => {} protocol::leader_follower::Waits::Named(_) => {} protocol::leader_follower::Waits::AnyOf(_, _) => {} protocol::leader_follower::Waits::FirstOf(_, _) => {} protocol::leader_follower::Waits::Majority => {} protocol::leader_follower::Waits::All => {} protocol::leader_follower::Waits::InSync => {} };
    let _: protocol::leader_follower::Waits = protocol::leader_follower::Waits::Nothing;
    let _: protocol::leader_follower::Waits = protocol::leader_follower::Waits::Leader;
    let _: fn(u32) -> protocol::leader_follower::Waits = protocol::leader_follower::Waits::Any;
    let _: fn(util::NodeId) -> protocol::leader_follower::Waits = protocol::leader_follower::Waits::Named;
    let _: fn(u32, protocol::leader_follower::Standbys) -> protocol::leader_follower::Waits = protocol::leader_follower::Waits::AnyOf;
    let _: fn(u32, protocol::leader_follower::Standbys) -> protocol::leader_follower::Waits = protocol::leader_follower::Waits::FirstOf;
    let _: protocol::leader_follower::Waits = protocol::leader_follower::Waits::Majority;
    let _: protocol::leader_follower::Waits = protocol::leader_follower::Waits::All;
    let _: protocol::leader_follower::Waits = protocol::leader_follower::Waits::InSync;
    { fn f<'this>(a0: &'this protocol::leader_follower::Waits) -> impl Iterator<Item = util::NodeId> + 'this { protocol::leader_follower::Waits::followers(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leader_follower::Waits {} }
}

fn of_protocol__leaderless() {
    { use quorate_core::protocol::leaderless::Ask; }
    { use quorate_core::protocol::leaderless::Bug; }
    { use quorate_core::protocol::leaderless::Conflict; }
    { use quorate_core::protocol::leaderless::Coordinate; }
    { use quorate_core::protocol::leaderless::Gossip; }
    { use quorate_core::protocol::leaderless::Group; }
    { use quorate_core::protocol::leaderless::Hints; }
    { use quorate_core::protocol::leaderless::Leaderless; }
    { use quorate_core::protocol::leaderless::Message; }
    { use quorate_core::protocol::leaderless::ReadRepair; }
    { use quorate_core::protocol::leaderless::Repair; }
    { use quorate_core::protocol::leaderless::Rules; }
    { use quorate_core::protocol::leaderless::SWEEP_DEPTH; }
    { use quorate_core::protocol::leaderless::Setup; }
    { use quorate_core::protocol::leaderless::Speculate; }
    { use quorate_core::protocol::leaderless::Stamp; }
}

fn of_protocol__leaderless__Ask() {
    let _ = |it: &protocol::leaderless::Ask| match *it { protocol::leaderless::Ask::All => {} protocol::leaderless::Ask::Digest => {} };
    let _: protocol::leaderless::Ask = protocol::leaderless::Ask::All;
    let _: protocol::leaderless::Ask = protocol::leaderless::Ask::Digest;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leaderless::Ask {} }
    { trait Is: From<protocol::leaderless::Ask> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::leaderless::Ask> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__leaderless__Bug() {
    let _ = |it: &protocol::leaderless::Bug| match *it { protocol::leaderless::Bug::CountTwice => {} protocol::leaderless::Bug::AcknowledgeEarly => {} protocol::leaderless::Bug::AnswerBeforePersisting => {} protocol::leaderless::Bug::CountHints => {} protocol::leaderless::Bug::Overwrite => {} protocol::leaderless::Bug::OneSibling => {} protocol::leaderless::Bug::RestartNumbering => {} protocol::leaderless::Bug::TrustDigest => {} protocol::leaderless::Bug::SkipRepair => {} protocol::leaderless::Bug::ForgetHint => {} protocol::leaderless::Bug::PurgeAtOnce => {} protocol::leaderless::Bug::SkipPending => {} protocol::leaderless::Bug::KeepQuorum => {} protocol::leaderless::Bug::KeepReplicas => {} };
    let _: protocol::leaderless::Bug = protocol::leaderless::Bug::CountTwice;
    let _: protocol::leaderless::Bug = protocol::leaderless::Bug::AcknowledgeEarly;
    let _: protocol::leaderless::Bug = protocol::leaderless::Bug::AnswerBeforePersisting;
    let _: protocol::leaderless::Bug = protocol::leaderless::Bug::CountHints;
    let _: protocol::leaderless::Bug = protocol::leaderless::Bug::Overwrite;
    let _: protocol::leaderless::Bug = protocol::leaderless::Bug::OneSibling;
    let _: protocol::leaderless::Bug = protocol::leaderless::Bug::RestartNumbering;
    let _: protocol::leaderless::Bug = protocol::leaderless::Bug::TrustDigest;
    let _: protocol::leaderless::Bug = protocol::leaderless::Bug::SkipRepair;
    let _: protocol::leaderless::Bug = protocol::leaderless::Bug::ForgetHint;
    let _: protocol::leaderless::Bug = protocol::leaderless::Bug::PurgeAtOnce;
    let _: protocol::leaderless::Bug = protocol::leaderless::Bug::SkipPending;
    let _: protocol::leaderless::Bug = protocol::leaderless::Bug::KeepQuorum;
    let _: protocol::leaderless::Bug = protocol::leaderless::Bug::KeepReplicas;
    let _: [protocol::leaderless::Bug; 11] = protocol::leaderless::Bug::ALL;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leaderless::Bug {} }
}

fn of_protocol__leaderless__Conflict() {
    let _ = |it: &protocol::leaderless::Conflict| match *it { protocol::leaderless::Conflict::Lww => {} protocol::leaderless::Conflict::Siblings => {} protocol::leaderless::Conflict::Vectors => {} protocol::leaderless::Conflict::Merge => {} protocol::leaderless::Conflict::None => {} protocol::leaderless::Conflict::ShowOne => {} protocol::leaderless::Conflict::Union => {} protocol::leaderless::Conflict::Higher => {} protocol::leaderless::Conflict::CrdtCounter => {} protocol::leaderless::Conflict::CrdtSet => {} protocol::leaderless::Conflict::CrdtText => {} protocol::leaderless::Conflict::Home => {} protocol::leaderless::Conflict::Certify => {} };
    let _: protocol::leaderless::Conflict = protocol::leaderless::Conflict::Lww;
    let _: protocol::leaderless::Conflict = protocol::leaderless::Conflict::Siblings;
    let _: protocol::leaderless::Conflict = protocol::leaderless::Conflict::Vectors;
    let _: protocol::leaderless::Conflict = protocol::leaderless::Conflict::Merge;
    let _: protocol::leaderless::Conflict = protocol::leaderless::Conflict::None;
    let _: protocol::leaderless::Conflict = protocol::leaderless::Conflict::ShowOne;
    let _: protocol::leaderless::Conflict = protocol::leaderless::Conflict::Union;
    let _: protocol::leaderless::Conflict = protocol::leaderless::Conflict::Higher;
    let _: protocol::leaderless::Conflict = protocol::leaderless::Conflict::CrdtCounter;
    let _: protocol::leaderless::Conflict = protocol::leaderless::Conflict::CrdtSet;
    let _: protocol::leaderless::Conflict = protocol::leaderless::Conflict::CrdtText;
    let _: protocol::leaderless::Conflict = protocol::leaderless::Conflict::Home;
    let _: protocol::leaderless::Conflict = protocol::leaderless::Conflict::Certify;
    let _: fn(protocol::leaderless::Conflict) -> bool = protocol::leaderless::Conflict::needs_leaders;
    { const fn f(a0: protocol::leaderless::Conflict) -> bool { protocol::leaderless::Conflict::needs_leaders(a0) } }
    let _: fn(protocol::leaderless::Conflict) -> bool = protocol::leaderless::Conflict::can_count;
    { const fn f(a0: protocol::leaderless::Conflict) -> bool { protocol::leaderless::Conflict::can_count(a0) } }
    let _: fn(protocol::leaderless::Conflict, trace::VersionAt, trace::VersionAt, &trace::Versions, &trace::Texts) -> storage::conflict::Resolution = protocol::leaderless::Conflict::compare;
    let _: fn(protocol::leaderless::Conflict, &mut storage::conflict::VersionSet, trace::VersionAt, &trace::Versions, &trace::Texts) -> Option<storage::conflict::VersionSet> = protocol::leaderless::Conflict::insert;
    let _: fn(protocol::leaderless::Conflict, &mut storage::version::VersionVector<trace::ActorAt>, &trace::Version) = protocol::leaderless::Conflict::learn;
    let _: fn(protocol::leaderless::Conflict, storage::version::VersionVector<trace::ActorAt>) -> storage::version::VersionVector<trace::ActorAt> = protocol::leaderless::Conflict::retained_context;
    let _: fn(protocol::leaderless::Conflict, &storage::conflict::VersionSet, &trace::Versions, &mut trace::Texts) -> Option<trace::TextAt> = protocol::leaderless::Conflict::read_result;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leaderless::Conflict {} }
    { trait Is: From<protocol::leaderless::Conflict> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::leaderless::Conflict> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__leaderless__Coordinate() {
    let _ = |it: &protocol::leaderless::Coordinate| match *it { protocol::leaderless::Coordinate::Replica => {} protocol::leaderless::Coordinate::Any => {} protocol::leaderless::Coordinate::Client => {} protocol::leaderless::Coordinate::Driver => {} };
    let _: protocol::leaderless::Coordinate = protocol::leaderless::Coordinate::Replica;
    let _: protocol::leaderless::Coordinate = protocol::leaderless::Coordinate::Any;
    let _: protocol::leaderless::Coordinate = protocol::leaderless::Coordinate::Client;
    let _: protocol::leaderless::Coordinate = protocol::leaderless::Coordinate::Driver;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leaderless::Coordinate {} }
    { trait Is: From<protocol::leaderless::Coordinate> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::leaderless::Coordinate> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__leaderless__Gossip() {
    let _ = |it: &protocol::leaderless::Gossip| { let protocol::leaderless::Gossip { every_ns: _, phi: _ } = it; };
    let _: fn(u64, u32) -> protocol::leaderless::Gossip = |every_ns, phi| protocol::leaderless::Gossip { every_ns, phi };
    let _: u32 = protocol::leaderless::Gossip::PHI;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leaderless::Gossip {} }
}

fn of_protocol__leaderless__Group() {
    let _ = |it: &protocol::leaderless::Group| { let protocol::leaderless::Group { partition: _, nodes: _, others: _, replicas_per_dc: _ } = it; };
    let _: fn(util::PartitionId, Vec<trace::ActorAt>, Vec<trace::ActorAt>, Vec<(u32, u32)>) -> protocol::leaderless::Group = |partition, nodes, others, replicas_per_dc| protocol::leaderless::Group { partition, nodes, others, replicas_per_dc };
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for protocol::leaderless::Group {} }
    { trait Is: Clone + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leaderless::Group {} }
}

fn of_protocol__leaderless__Hints() {
    let _ = |it: &protocol::leaderless::Hints| { let protocol::leaderless::Hints { window_ns: _, most: _, every_ns: _ } = it; };
    let _: fn(u64, u32, u64) -> protocol::leaderless::Hints = |window_ns, most, every_ns| protocol::leaderless::Hints { window_ns, most, every_ns };
    let _: protocol::leaderless::Hints = protocol::leaderless::Hints::DEFAULT;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leaderless::Hints {} }
}

fn of_protocol__leaderless__Leaderless() {
    let _: fn(&std::rc::Rc<protocol::leaderless::Setup>, trace::ActorAt) -> protocol::leaderless::Leaderless = protocol::leaderless::Leaderless::node;
    let _: fn(&std::rc::Rc<protocol::leaderless::Setup>, trace::ActorAt) -> protocol::leaderless::Leaderless = protocol::leaderless::Leaderless::monitor;
    let _: fn(&std::rc::Rc<protocol::leaderless::Setup>, trace::ActorAt, Option<std::rc::Rc<protocol::Workload>>) -> protocol::leaderless::Leaderless = protocol::leaderless::Leaderless::client;
    { trait Is: Clone + sim::Machine<Message = protocol::leaderless::Message> + std::fmt::Debug {} impl Is for protocol::leaderless::Leaderless {} }
}

fn of_protocol__leaderless__Message() {
    { trait Is: Clone + sim::Labelled + std::fmt::Debug {} impl Is for protocol::leaderless::Message {} }
}

fn of_protocol__leaderless__ReadRepair() {
    let _ = |it: &protocol::leaderless::ReadRepair| match *it { protocol::leaderless::ReadRepair::None => {} protocol::leaderless::ReadRepair::Background => {} protocol::leaderless::ReadRepair::Blocking => {} };
    let _: protocol::leaderless::ReadRepair = protocol::leaderless::ReadRepair::None;
    let _: protocol::leaderless::ReadRepair = protocol::leaderless::ReadRepair::Background;
    let _: protocol::leaderless::ReadRepair = protocol::leaderless::ReadRepair::Blocking;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leaderless::ReadRepair {} }
}

fn of_protocol__leaderless__Repair() {
    let _ = |it: &protocol::leaderless::Repair| { let protocol::leaderless::Repair { read: _, hint: _, merkle: _ } = it; };
    let _: fn(protocol::leaderless::ReadRepair, bool, bool) -> protocol::leaderless::Repair = |read, hint, merkle| protocol::leaderless::Repair { read, hint, merkle };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leaderless::Repair {} }
}

fn of_protocol__leaderless__Rules() {
    let _ = |it: &protocol::leaderless::Rules| { let protocol::leaderless::Rules { w: _, r: _, write_level: _, read_level: _, primary_w: _, primary_r: _, ask: _, speculate: _, coordinate: _, conflict: _, stamp: _, repair: _, is_sloppy: _, shares_stand_ins: _, hints: _, clients_leave_hints: _, grace_ns: _, sweep_ns: _, gossip: _, notices_kill: _, wait_ns: _, read_wait_ns: _, is_durable: _, sync_ns: _ } = it; };
    let _: fn(u32, u32, Option<quorum::Level>, Option<quorum::Level>, u32, u32, protocol::leaderless::Ask, protocol::leaderless::Speculate, protocol::leaderless::Coordinate, protocol::leaderless::Conflict, protocol::leaderless::Stamp, protocol::leaderless::Repair, bool, bool, protocol::leaderless::Hints, bool, u64, u64, Option<protocol::leaderless::Gossip>, bool, u64, u64, bool, u64) -> protocol::leaderless::Rules = |w, r, write_level, read_level, primary_w, primary_r, ask, speculate, coordinate, conflict, stamp, repair, is_sloppy, shares_stand_ins, hints, clients_leave_hints, grace_ns, sweep_ns, gossip, notices_kill, wait_ns, read_wait_ns, is_durable, sync_ns| protocol::leaderless::Rules { w, r, write_level, read_level, primary_w, primary_r, ask, speculate, coordinate, conflict, stamp, repair, is_sloppy, shares_stand_ins, hints, clients_leave_hints, grace_ns, sweep_ns, gossip, notices_kill, wait_ns, read_wait_ns, is_durable, sync_ns };
    let _: protocol::leaderless::Rules = protocol::leaderless::Rules::DEFAULT;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leaderless::Rules {} }
}

fn of_protocol__leaderless__SWEEP_DEPTH() {
    let _: u32 = protocol::leaderless::SWEEP_DEPTH;
}

fn of_protocol__leaderless__Setup() {
    let _ = |it: &protocol::leaderless::Setup| { let protocol::leaderless::Setup { behaviour: _, rules: _, groups: _, later_groups: _, roster: _, clients: _, dcs: _, nearest_nodes: _, stopped: _, past_reads_ns: _, copies: _, hash: _, timeout_ns: _, retries: _, retry_wait_ns: _, seed: _, bug: _ } = it; };
    let _: fn(protocol::Behaviour, protocol::leaderless::Rules, Vec<protocol::leaderless::Group>, Vec<Vec<protocol::leaderless::Group>>, protocol::Roster, Vec<trace::ActorAt>, Vec<u32>, Vec<Vec<trace::ActorAt>>, Vec<trace::ActorAt>, Vec<Vec<u64>>, placement::Copies, hash::HashFn, u64, u32, u64, u64, Option<protocol::leaderless::Bug>) -> protocol::leaderless::Setup = |behaviour, rules, groups, later_groups, roster, clients, dcs, nearest_nodes, stopped, past_reads_ns, copies, hash, timeout_ns, retries, retry_wait_ns, seed, bug| protocol::leaderless::Setup { behaviour, rules, groups, later_groups, roster, clients, dcs, nearest_nodes, stopped, past_reads_ns, copies, hash, timeout_ns, retries, retry_wait_ns, seed, bug };
    let _: fn(&protocol::leaderless::Setup) -> u64 = protocol::leaderless::Setup::write_wait_ns;
    { const fn f(a0: &protocol::leaderless::Setup) -> u64 { protocol::leaderless::Setup::write_wait_ns(a0) } }
    let _: fn(&protocol::leaderless::Setup) -> u64 = protocol::leaderless::Setup::read_wait_ns;
    { const fn f(a0: &protocol::leaderless::Setup) -> u64 { protocol::leaderless::Setup::read_wait_ns(a0) } }
    let _: fn(&protocol::leaderless::Setup, &protocol::leaderless::Group, trace::ActorAt) -> Option<Vec<trace::ActorAt>> = protocol::leaderless::Setup::nearest_quorum;
    let _: fn(&protocol::leaderless::Setup, &protocol::leaderless::Group, quorum::Operation, Option<quorum::Level>, trace::ActorAt) -> Option<Vec<quorum::Need>> = protocol::leaderless::Setup::needs;
    let _: fn(&protocol::leaderless::Setup) -> anti_entropy::Shape = protocol::leaderless::Setup::tree_shape;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for protocol::leaderless::Setup {} }
    { trait Is: Clone + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leaderless::Setup {} }
}

fn of_protocol__leaderless__Speculate() {
    let _ = |it: &protocol::leaderless::Speculate| match *it { protocol::leaderless::Speculate::Never => {} protocol::leaderless::Speculate::Always => {} protocol::leaderless::Speculate::After(_) => {} protocol::leaderless::Speculate::Percentile(_) => {} };
    let _: protocol::leaderless::Speculate = protocol::leaderless::Speculate::Never;
    let _: protocol::leaderless::Speculate = protocol::leaderless::Speculate::Always;
    let _: fn(u64) -> protocol::leaderless::Speculate = protocol::leaderless::Speculate::After;
    let _: fn(u32) -> protocol::leaderless::Speculate = protocol::leaderless::Speculate::Percentile;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leaderless::Speculate {} }
}

fn of_protocol__leaderless__Stamp() {
    let _ = |it: &protocol::leaderless::Stamp| match *it { protocol::leaderless::Stamp::Coordinator => {} protocol::leaderless::Stamp::Client => {} };
    let _: protocol::leaderless::Stamp = protocol::leaderless::Stamp::Coordinator;
    let _: protocol::leaderless::Stamp = protocol::leaderless::Stamp::Client;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::leaderless::Stamp {} }
    { trait Is: From<protocol::leaderless::Stamp> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::leaderless::Stamp> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__multi_leader() {
    { use quorate_core::protocol::multi_leader::Bug; }
    { use quorate_core::protocol::multi_leader::Clock; }
    { use quorate_core::protocol::multi_leader::Deletes; }
    { use quorate_core::protocol::multi_leader::MultiLeader; }
    { use quorate_core::protocol::multi_leader::Overwrite; }
    { use quorate_core::protocol::multi_leader::Rules; }
    { use quorate_core::protocol::multi_leader::Topology; }
}

fn of_protocol__multi_leader__Bug() {
    let _ = |it: &protocol::multi_leader::Bug| match *it { protocol::multi_leader::Bug::MergesInArrivalOrder => {} protocol::multi_leader::Bug::DropsTombstonesEarly => {} protocol::multi_leader::Bug::MissesLoops => {} protocol::multi_leader::Bug::SkipsUnconfirmed => {} protocol::multi_leader::Bug::LeavesAtOnce => {} };
    let _: protocol::multi_leader::Bug = protocol::multi_leader::Bug::MergesInArrivalOrder;
    let _: protocol::multi_leader::Bug = protocol::multi_leader::Bug::DropsTombstonesEarly;
    let _: protocol::multi_leader::Bug = protocol::multi_leader::Bug::MissesLoops;
    let _: protocol::multi_leader::Bug = protocol::multi_leader::Bug::SkipsUnconfirmed;
    let _: protocol::multi_leader::Bug = protocol::multi_leader::Bug::LeavesAtOnce;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::multi_leader::Bug {} }
    { trait Is: From<protocol::multi_leader::Bug> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::multi_leader::Bug> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__multi_leader__Clock() {
    let _ = |it: &protocol::multi_leader::Clock| match *it { protocol::multi_leader::Clock::Wall => {} protocol::multi_leader::Clock::Seconds => {} protocol::multi_leader::Clock::Lamport => {} protocol::multi_leader::Clock::Hybrid => {} protocol::multi_leader::Clock::Edits => {} protocol::multi_leader::Clock::EditsThenTime => {} protocol::multi_leader::Clock::None => {} };
    let _: protocol::multi_leader::Clock = protocol::multi_leader::Clock::Wall;
    let _: protocol::multi_leader::Clock = protocol::multi_leader::Clock::Seconds;
    let _: protocol::multi_leader::Clock = protocol::multi_leader::Clock::Lamport;
    let _: protocol::multi_leader::Clock = protocol::multi_leader::Clock::Hybrid;
    let _: protocol::multi_leader::Clock = protocol::multi_leader::Clock::Edits;
    let _: protocol::multi_leader::Clock = protocol::multi_leader::Clock::EditsThenTime;
    let _: protocol::multi_leader::Clock = protocol::multi_leader::Clock::None;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::multi_leader::Clock {} }
    { trait Is: From<protocol::multi_leader::Clock> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::multi_leader::Clock> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__multi_leader__Deletes() {
    let _ = |it: &protocol::multi_leader::Deletes| match *it { protocol::multi_leader::Deletes::Equal => {} protocol::multi_leader::Deletes::Win => {} protocol::multi_leader::Deletes::Lose => {} };
    let _: protocol::multi_leader::Deletes = protocol::multi_leader::Deletes::Equal;
    let _: protocol::multi_leader::Deletes = protocol::multi_leader::Deletes::Win;
    let _: protocol::multi_leader::Deletes = protocol::multi_leader::Deletes::Lose;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::multi_leader::Deletes {} }
    { trait Is: From<protocol::multi_leader::Deletes> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::multi_leader::Deletes> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__multi_leader__MultiLeader() {
    let _ = |it: &protocol::multi_leader::MultiLeader| match *it { protocol::multi_leader::MultiLeader::Client(_) => {} protocol::multi_leader::MultiLeader::Node(_) => {} };
    let _: fn(_) -> protocol::multi_leader::MultiLeader = protocol::multi_leader::MultiLeader::Client;
    let _: fn(Box<_>) -> protocol::multi_leader::MultiLeader = protocol::multi_leader::MultiLeader::Node;
    { trait Is: Clone + std::fmt::Debug {} impl Is for protocol::multi_leader::MultiLeader {} }
}

fn of_protocol__multi_leader__Overwrite() {
    let _ = |it: &protocol::multi_leader::Overwrite| match *it { protocol::multi_leader::Overwrite::IfNewer => {} protocol::multi_leader::Overwrite::Locally => {} protocol::multi_leader::Overwrite::Always => {} };
    let _: protocol::multi_leader::Overwrite = protocol::multi_leader::Overwrite::IfNewer;
    let _: protocol::multi_leader::Overwrite = protocol::multi_leader::Overwrite::Locally;
    let _: protocol::multi_leader::Overwrite = protocol::multi_leader::Overwrite::Always;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::multi_leader::Overwrite {} }
    { trait Is: From<protocol::multi_leader::Overwrite> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::multi_leader::Overwrite> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__multi_leader__Rules() {
    let _ = |it: &protocol::multi_leader::Rules| { let protocol::multi_leader::Rules { topology: _, exchange_ns: _, clock: _, overwrite: _, deletes: _, is_strict: _, interleaves_ids: _ } = it; };
    let _: fn(protocol::multi_leader::Topology, u64, protocol::multi_leader::Clock, protocol::multi_leader::Overwrite, protocol::multi_leader::Deletes, bool, bool) -> protocol::multi_leader::Rules = |topology, exchange_ns, clock, overwrite, deletes, is_strict, interleaves_ids| protocol::multi_leader::Rules { topology, exchange_ns, clock, overwrite, deletes, is_strict, interleaves_ids };
    let _: protocol::multi_leader::Rules = protocol::multi_leader::Rules::DEFAULT;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::multi_leader::Rules {} }
}

fn of_protocol__multi_leader__Topology() {
    let _ = |it: &protocol::multi_leader::Topology| match *it { protocol::multi_leader::Topology::All => {} protocol::multi_leader::Topology::Ring => {} protocol::multi_leader::Topology::Star => {} };
    let _: protocol::multi_leader::Topology = protocol::multi_leader::Topology::All;
    let _: protocol::multi_leader::Topology = protocol::multi_leader::Topology::Ring;
    let _: protocol::multi_leader::Topology = protocol::multi_leader::Topology::Star;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::multi_leader::Topology {} }
    { trait Is: From<protocol::multi_leader::Topology> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::multi_leader::Topology> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__paxos() {
    { use quorate_core::protocol::paxos::Bug; }
    { use quorate_core::protocol::paxos::Message; }
}

fn of_protocol__paxos__Bug() {
    let _ = |it: &protocol::paxos::Bug| match *it { protocol::paxos::Bug::IgnoresPromisedEntries => {} protocol::paxos::Bug::KeepsFirstEntry => {} protocol::paxos::Bug::BreaksPromise => {} protocol::paxos::Bug::AnswersBeforeFlush => {} protocol::paxos::Bug::LearnsOwnEntry => {} protocol::paxos::Bug::IgnoresLease => {} protocol::paxos::Bug::ReadsTooEarly => {} };
    let _: protocol::paxos::Bug = protocol::paxos::Bug::IgnoresPromisedEntries;
    let _: protocol::paxos::Bug = protocol::paxos::Bug::KeepsFirstEntry;
    let _: protocol::paxos::Bug = protocol::paxos::Bug::BreaksPromise;
    let _: protocol::paxos::Bug = protocol::paxos::Bug::AnswersBeforeFlush;
    let _: protocol::paxos::Bug = protocol::paxos::Bug::LearnsOwnEntry;
    let _: protocol::paxos::Bug = protocol::paxos::Bug::IgnoresLease;
    let _: protocol::paxos::Bug = protocol::paxos::Bug::ReadsTooEarly;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::paxos::Bug {} }
    { trait Is: From<protocol::paxos::Bug> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::paxos::Bug> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__paxos__Message() {
    { trait Is: Clone + Eq + PartialEq + Send + Sync + sim::Labelled + std::fmt::Debug {} impl Is for protocol::paxos::Message {} }
}

fn of_protocol__raft() {
    { use quorate_core::protocol::raft::Body; }
    { use quorate_core::protocol::raft::Breach; }
    { use quorate_core::protocol::raft::Bug; }
    { use quorate_core::protocol::raft::Campaign; }
    { use quorate_core::protocol::raft::ChangeMethod; }
    { use quorate_core::protocol::raft::Command; }
    { use quorate_core::protocol::raft::Config; }
    { use quorate_core::protocol::raft::Disk; }
    { use quorate_core::protocol::raft::Entry; }
    { use quorate_core::protocol::raft::Event; }
    { use quorate_core::protocol::raft::Log; }
    { use quorate_core::protocol::raft::Membership; }
    { use quorate_core::protocol::raft::Message; }
    { use quorate_core::protocol::raft::Node; }
    { use quorate_core::protocol::raft::Output; }
    { use quorate_core::protocol::raft::Packet; }
    { use quorate_core::protocol::raft::Payload; }
    { use quorate_core::protocol::raft::Position; }
    { use quorate_core::protocol::raft::PreVote; }
    { use quorate_core::protocol::raft::Property; }
    { use quorate_core::protocol::raft::Raft; }
    { use quorate_core::protocol::raft::ReadMethod; }
    { use quorate_core::protocol::raft::Refusal; }
    { use quorate_core::protocol::raft::Reply; }
    { use quorate_core::protocol::raft::Role; }
    { use quorate_core::protocol::raft::Rules; }
    { use quorate_core::protocol::raft::Safety; }
    { use quorate_core::protocol::raft::Server; }
    { use quorate_core::protocol::raft::ServerId; }
    { use quorate_core::protocol::raft::Servers; }
    { use quorate_core::protocol::raft::Snapshot; }
    { use quorate_core::protocol::raft::StepDown; }
    { use quorate_core::protocol::raft::Store; }
}

fn of_protocol__raft__Body() {
    let _ = |it: &protocol::raft::Body| match *it { protocol::raft::Body::RequestVote { campaign: _, last: _ } => {} protocol::raft::Body::Vote { is_pre_vote: _, is_granted: _ } => {} protocol::raft::Body::Append { previous: _, entries: _, commit_index: _ } => {} protocol::raft::Body::Appended { index: _ } => {} protocol::raft::Body::Mismatch { index: _, hint: _ } => {} protocol::raft::Body::Snapshot(_) => {} protocol::raft::Body::Heartbeat { commit_index: _, round: _, sent_ns: _ } => {} protocol::raft::Body::HeartbeatReply { round: _, sent_ns: _ } => {} protocol::raft::Body::TimeoutNow => {} protocol::raft::Body::NewerTerm => {} };
    let _: fn(protocol::consensus::Campaign, protocol::consensus::Position) -> protocol::raft::Body = |campaign, last| protocol::raft::Body::RequestVote { campaign, last };
    let _: fn(bool, bool) -> protocol::raft::Body = |is_pre_vote, is_granted| protocol::raft::Body::Vote { is_pre_vote, is_granted };
    let _: fn(protocol::consensus::Position, Vec<protocol::consensus::Entry>, u64) -> protocol::raft::Body = |previous, entries, commit_index| protocol::raft::Body::Append { previous, entries, commit_index };
    let _: fn(u64) -> protocol::raft::Body = |index| protocol::raft::Body::Appended { index };
    let _: fn(u64, protocol::consensus::Position) -> protocol::raft::Body = |index, hint| protocol::raft::Body::Mismatch { index, hint };
    let _: fn(protocol::consensus::Snapshot) -> protocol::raft::Body = protocol::raft::Body::Snapshot;
    let _: fn(u64, u64, u64) -> protocol::raft::Body = |commit_index, round, sent_ns| protocol::raft::Body::Heartbeat { commit_index, round, sent_ns };
    let _: fn(u64, u64) -> protocol::raft::Body = |round, sent_ns| protocol::raft::Body::HeartbeatReply { round, sent_ns };
    let _: protocol::raft::Body = protocol::raft::Body::TimeoutNow;
    let _: protocol::raft::Body = protocol::raft::Body::NewerTerm;
    let _: fn(&protocol::raft::Body) -> bool = protocol::raft::Body::needs_disk;
    { const fn f(a0: &protocol::raft::Body) -> bool { protocol::raft::Body::needs_disk(a0) } }
    { trait Is: Clone + Eq + PartialEq + std::fmt::Debug {} impl Is for protocol::raft::Body {} }
}

fn of_protocol__raft__Breach() {
    let _: fn(protocol::raft::Breach) -> protocol::consensus::Breach = |it| it;
}

fn of_protocol__raft__Bug() {
    let _ = |it: &protocol::raft::Bug| match *it { protocol::raft::Bug::VotesTwice => {} protocol::raft::Bug::ForgetsVote => {} protocol::raft::Bug::ComparesLengthOnly => {} protocol::raft::Bug::CommitsOldTerm => {} protocol::raft::Bug::SkipsTermCheck => {} protocol::raft::Bug::AlwaysTruncates => {} protocol::raft::Bug::AnswersBeforeFlush => {} protocol::raft::Bug::ChangesTooEarly => {} protocol::raft::Bug::IgnoresOldVoters => {} protocol::raft::Bug::ReadsTooEarly => {} protocol::raft::Bug::ForgetsSessions => {} protocol::raft::Bug::KeepsLease => {} };
    let _: protocol::raft::Bug = protocol::raft::Bug::VotesTwice;
    let _: protocol::raft::Bug = protocol::raft::Bug::ForgetsVote;
    let _: protocol::raft::Bug = protocol::raft::Bug::ComparesLengthOnly;
    let _: protocol::raft::Bug = protocol::raft::Bug::CommitsOldTerm;
    let _: protocol::raft::Bug = protocol::raft::Bug::SkipsTermCheck;
    let _: protocol::raft::Bug = protocol::raft::Bug::AlwaysTruncates;
    let _: protocol::raft::Bug = protocol::raft::Bug::AnswersBeforeFlush;
    let _: protocol::raft::Bug = protocol::raft::Bug::ChangesTooEarly;
    let _: protocol::raft::Bug = protocol::raft::Bug::IgnoresOldVoters;
    let _: protocol::raft::Bug = protocol::raft::Bug::ReadsTooEarly;
    let _: protocol::raft::Bug = protocol::raft::Bug::ForgetsSessions;
    let _: protocol::raft::Bug = protocol::raft::Bug::KeepsLease;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::raft::Bug {} }
    { trait Is: From<protocol::raft::Bug> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::raft::Bug> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__raft__Campaign() {
    let _: fn(protocol::raft::Campaign) -> protocol::consensus::Campaign = |it| it;
}

fn of_protocol__raft__ChangeMethod() {
    let _: fn(protocol::raft::ChangeMethod) -> protocol::consensus::ChangeMethod = |it| it;
}

fn of_protocol__raft__Command() {
    let _: fn(protocol::raft::Command) -> protocol::consensus::Command = |it| it;
}

fn of_protocol__raft__Config() {
    let _ = |it: &protocol::raft::Config| { let protocol::raft::Config { rules: _, heartbeat_ns: _, witnesses: _, bug: _ } = it; };
    let _: fn(protocol::consensus::Rules, u64, protocol::consensus::Servers, Option<protocol::raft::Bug>) -> protocol::raft::Config = |rules, heartbeat_ns, witnesses, bug| protocol::raft::Config { rules, heartbeat_ns, witnesses, bug };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::raft::Config {} }
}

fn of_protocol__raft__Disk() {
    let _: fn(protocol::raft::Disk) -> protocol::consensus::Disk = |it| it;
}

fn of_protocol__raft__Entry() {
    let _: fn(protocol::raft::Entry) -> protocol::consensus::Entry = |it| it;
}

fn of_protocol__raft__Event() {
    let _: fn(protocol::raft::Event) -> protocol::consensus::Event = |it| it;
}

fn of_protocol__raft__Log() {
    let _: fn(protocol::raft::Log) -> protocol::consensus::Log = |it| it;
}

fn of_protocol__raft__Membership() {
    let _: fn(protocol::raft::Membership) -> protocol::consensus::Membership = |it| it;
}

fn of_protocol__raft__Message() {
    let _ = |it: &protocol::raft::Message| { let protocol::raft::Message { term: _, body: _ } = it; };
    let _: fn(u64, protocol::raft::Body) -> protocol::raft::Message = |term, body| protocol::raft::Message { term, body };
    { trait Is: Clone + Eq + PartialEq + sim::Labelled + std::fmt::Debug {} impl Is for protocol::raft::Message {} }
}

fn of_protocol__raft__Node() {
    let _: fn(protocol::raft::Node) -> protocol::consensus::Node = |it| it;
}

fn of_protocol__raft__Output() {
    let _ = |it: &protocol::raft::Output| match *it { protocol::raft::Output::Send(_, _) => {} protocol::raft::Output::Read(_) => {} protocol::raft::Output::Event(_) => {} };
    let _: fn(protocol::consensus::ServerId, protocol::raft::Message) -> protocol::raft::Output = protocol::raft::Output::Send;
    let _: fn(u64) -> protocol::raft::Output = protocol::raft::Output::Read;
    let _: fn(protocol::consensus::Event) -> protocol::raft::Output = protocol::raft::Output::Event;
    { trait Is: Clone + Eq + PartialEq + std::fmt::Debug {} impl Is for protocol::raft::Output {} }
}

fn of_protocol__raft__Packet() {
    let _: fn(protocol::raft::Packet) -> protocol::consensus::Packet = |it| it;
}

fn of_protocol__raft__Payload() {
    let _: fn(protocol::raft::Payload) -> protocol::consensus::Payload = |it| it;
}

fn of_protocol__raft__Position() {
    let _: fn(protocol::raft::Position) -> protocol::consensus::Position = |it| it;
}

fn of_protocol__raft__PreVote() {
    let _: fn(protocol::raft::PreVote) -> protocol::consensus::PreVote = |it| it;
}

fn of_protocol__raft__Property() {
    let _: fn(protocol::raft::Property) -> protocol::consensus::Property = |it| it;
}

fn of_protocol__raft__Raft() {
    let _: fn(protocol::raft::Raft) -> protocol::consensus::Consensus = |it| it;
}

fn of_protocol__raft__ReadMethod() {
    let _: fn(protocol::raft::ReadMethod) -> protocol::consensus::ReadMethod = |it| it;
}

fn of_protocol__raft__Refusal() {
    let _: fn(protocol::raft::Refusal) -> protocol::consensus::Refusal = |it| it;
}

fn of_protocol__raft__Reply() {
    let _: fn(protocol::raft::Reply) -> protocol::consensus::Reply = |it| it;
}

fn of_protocol__raft__Role() {
    let _: fn(protocol::raft::Role) -> protocol::consensus::Role = |it| it;
}

fn of_protocol__raft__Rules() {
    let _: fn(protocol::raft::Rules) -> protocol::consensus::Rules = |it| it;
}

fn of_protocol__raft__Safety() {
    let _: fn(protocol::raft::Safety) -> protocol::consensus::Safety = |it| it;
}

fn of_protocol__raft__Server() {
    let _: fn(&mut protocol::raft::Server, protocol::consensus::Membership) -> bool = protocol::raft::Server::approach;
    let _: fn(&mut protocol::raft::Server, protocol::consensus::Membership) -> bool = protocol::raft::Server::change;
    let _: fn(&mut protocol::raft::Server) = protocol::raft::Server::time_out;
    let _: fn(&mut protocol::raft::Server, protocol::consensus::Command) -> Option<protocol::consensus::Position> = protocol::raft::Server::propose;
    let _: fn(&mut protocol::raft::Server, protocol::consensus::ServerId) = protocol::raft::Server::transfer;
    let _: fn(&protocol::raft::Server, protocol::consensus::ServerId) -> u64 = protocol::raft::Server::match_index;
    let _: fn(&mut protocol::raft::Server) = protocol::raft::Server::restart_timers;
    let _: fn(&mut protocol::raft::Server) = protocol::raft::Server::send_heartbeats;
    let _: fn(&mut protocol::raft::Server, u64) -> bool = protocol::raft::Server::read;
    let _: fn(&protocol::raft::Server) -> u64 = protocol::raft::Server::lease_until_ns;
    let _: fn(protocol::consensus::ServerId, protocol::raft::Config, protocol::consensus::Disk, util::Random, u64) -> protocol::raft::Server = protocol::raft::Server::new;
    let _: fn(&protocol::raft::Server) -> protocol::consensus::ServerId = protocol::raft::Server::id;
    { const fn f(a0: &protocol::raft::Server) -> protocol::consensus::ServerId { protocol::raft::Server::id(a0) } }
    let _: fn(&protocol::raft::Server) -> protocol::consensus::Role = protocol::raft::Server::role;
    { const fn f(a0: &protocol::raft::Server) -> protocol::consensus::Role { protocol::raft::Server::role(a0) } }
    let _: fn(&protocol::raft::Server) -> u64 = protocol::raft::Server::term;
    { const fn f(a0: &protocol::raft::Server) -> u64 { protocol::raft::Server::term(a0) } }
    let _: fn(&protocol::raft::Server) -> Option<protocol::consensus::ServerId> = protocol::raft::Server::leader;
    { const fn f(a0: &protocol::raft::Server) -> Option<protocol::consensus::ServerId> { protocol::raft::Server::leader(a0) } }
    let _: fn(&protocol::raft::Server) -> u64 = protocol::raft::Server::commit_index;
    { const fn f(a0: &protocol::raft::Server) -> u64 { protocol::raft::Server::commit_index(a0) } }
    let _: for<'this> fn(&'this protocol::raft::Server) -> &'this protocol::consensus::Log = protocol::raft::Server::log;
    { const fn f<'this>(a0: &'this protocol::raft::Server) -> &'this protocol::consensus::Log { protocol::raft::Server::log(a0) } }
    let _: for<'this> fn(&'this protocol::raft::Server) -> &'this protocol::consensus::Disk = protocol::raft::Server::disk;
    { const fn f<'this>(a0: &'this protocol::raft::Server) -> &'this protocol::consensus::Disk { protocol::raft::Server::disk(a0) } }
    let _: fn(&protocol::raft::Server) -> u64 = protocol::raft::Server::revision;
    { const fn f(a0: &protocol::raft::Server) -> u64 { protocol::raft::Server::revision(a0) } }
    let _: fn(&mut protocol::raft::Server) -> Vec<protocol::raft::Output> = protocol::raft::Server::take_outputs;
    let _: for<'this> fn(&'this mut protocol::raft::Server, u64) -> &'this mut protocol::raft::Server = protocol::raft::Server::at;
    { const fn f<'this>(a0: &'this mut protocol::raft::Server, a1: u64) -> &'this mut protocol::raft::Server { protocol::raft::Server::at(a0, a1) } }
    let _: fn(&protocol::raft::Server) -> u64 = protocol::raft::Server::next_tick_ns;
    let _: fn(&mut protocol::raft::Server) = protocol::raft::Server::tick;
    let _: fn(&mut protocol::raft::Server, protocol::consensus::ServerId, protocol::raft::Message) = protocol::raft::Server::receive;
    let _: fn(&mut protocol::raft::Server, u64, std::rc::Rc<protocol::consensus::Store>) = protocol::raft::Server::compact;
    { trait Is: Clone + std::fmt::Debug {} impl Is for protocol::raft::Server {} }
}

fn of_protocol__raft__ServerId() {
    let _: fn(protocol::raft::ServerId) -> protocol::consensus::ServerId = |it| it;
}

fn of_protocol__raft__Servers() {
    let _: fn(protocol::raft::Servers) -> protocol::consensus::Servers = |it| it;
}

fn of_protocol__raft__Snapshot() {
    let _: fn(protocol::raft::Snapshot) -> protocol::consensus::Snapshot = |it| it;
}

fn of_protocol__raft__StepDown() {
    let _: fn(protocol::raft::StepDown) -> protocol::consensus::StepDown = |it| it;
}

fn of_protocol__raft__Store() {
    let _: fn(protocol::raft::Store) -> protocol::consensus::Store = |it| it;
}

fn of_protocol__zab() {
    { use quorate_core::protocol::zab::Bug; }
    { use quorate_core::protocol::zab::Message; }
}

fn of_protocol__zab__Bug() {
    let _ = |it: &protocol::zab::Bug| match *it { protocol::zab::Bug::IgnoresHistories => {} protocol::zab::Bug::SavesEpochEarly => {} protocol::zab::Bug::SkipsTruncation => {} protocol::zab::Bug::AnswersBeforeFlush => {} protocol::zab::Bug::SkipsSynchronization => {} protocol::zab::Bug::IgnoresSessions => {} };
    let _: protocol::zab::Bug = protocol::zab::Bug::IgnoresHistories;
    let _: protocol::zab::Bug = protocol::zab::Bug::SavesEpochEarly;
    let _: protocol::zab::Bug = protocol::zab::Bug::SkipsTruncation;
    let _: protocol::zab::Bug = protocol::zab::Bug::AnswersBeforeFlush;
    let _: protocol::zab::Bug = protocol::zab::Bug::SkipsSynchronization;
    let _: protocol::zab::Bug = protocol::zab::Bug::IgnoresSessions;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for protocol::zab::Bug {} }
    { trait Is: From<protocol::zab::Bug> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum protocol::zab::Bug> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_protocol__zab__Message() {
    { trait Is: Clone + Eq + PartialEq + Send + Sync + sim::Labelled + std::fmt::Debug {} impl Is for protocol::zab::Message {} }
}

fn of_queries() {
    { use quorate_core::queries::ANSWER_NS; }
    { use quorate_core::queries::index; }
    { use quorate_core::queries::orders; }
    { use quorate_core::queries::routing; }
    { use quorate_core::queries::scatter; }
}

fn of_queries__ANSWER_NS() {
    let _: u64 = queries::ANSWER_NS;
}

fn of_queries__index() {
    { use quorate_core::queries::index::INDEX_PARTITIONS; }
    { use quorate_core::queries::index::NEW_ROW; }
    { use quorate_core::queries::index::PARTITIONS; }
    { use quorate_core::queries::index::Row; }
    { use quorate_core::queries::index::Search; }
}

fn of_queries__index__INDEX_PARTITIONS() {
    let _: usize = queries::index::INDEX_PARTITIONS;
}

fn of_queries__index__NEW_ROW() {
    let _: u32 = queries::index::NEW_ROW;
}

fn of_queries__index__PARTITIONS() {
    let _: usize = queries::index::PARTITIONS;
}

fn of_queries__index__Row() {
    let _ = |it: &queries::index::Row| { let queries::index::Row { id: _, colour: _, partition: _, index_partition: _, is_indexed: _ } = it; };
    let _: fn(u32, scenario::Colour, usize, usize, bool) -> queries::index::Row = |id, colour, partition, index_partition, is_indexed| queries::index::Row { id, colour, partition, index_partition, is_indexed };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for queries::index::Row {} }
}

fn of_queries__index__Search() {
    let _ = |it: &queries::index::Search| { let queries::index::Search { kind: _, rows: _, asked: _, found: _, is_stale: _, fetches: _, written: _, write_ns: _ } = it; };
    let _: fn(scenario::IndexKind, Vec<queries::index::Row>, Vec<usize>, Vec<u32>, bool, usize, usize, u64) -> queries::index::Search = |kind, rows, asked, found, is_stale, fetches, written, write_ns| queries::index::Search { kind, rows, asked, found, is_stale, fetches, written, write_ns };
    let _: fn(scenario::IndexKind, &scenario::QueryOptions) -> queries::index::Search = queries::index::Search::new;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for queries::index::Search {} }
}

fn of_queries__orders() {
    { use quorate_core::queries::orders::Design; }
    { use quorate_core::queries::orders::MIX; }
    { use quorate_core::queries::orders::PARTITIONS; }
    { use quorate_core::queries::orders::Plan; }
    { use quorate_core::queries::orders::Question; }
}

fn of_queries__orders__Design() {
    let _ = |it: &queries::orders::Design| { let queries::orders::Design { key: _, plans: _, written: _ } = it; };
    let _: fn(scenario::OrderKey, [queries::orders::Plan; 3], Vec<u32>) -> queries::orders::Design = |key, plans, written| queries::orders::Design { key, plans, written };
    let _: fn(scenario::OrderKey) -> queries::orders::Design = queries::orders::Design::new;
    let _: fn(&queries::orders::Design) -> u32 = queries::orders::Design::multi_partition_percent;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for queries::orders::Design {} }
}

fn of_queries__orders__MIX() {
    let _: [(queries::orders::Question, u32); 3] = queries::orders::MIX;
}

fn of_queries__orders__PARTITIONS() {
    let _: u32 = queries::orders::PARTITIONS;
}

fn of_queries__orders__Plan() {
    let _ = |it: &queries::orders::Plan| { let queries::orders::Plan { asked: _, with_rows: _ } = it; };
    let _: fn(Vec<u32>, Vec<u32>) -> queries::orders::Plan = |asked, with_rows| queries::orders::Plan { asked, with_rows };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for queries::orders::Plan {} }
}

fn of_queries__orders__Question() {
    let _ = |it: &queries::orders::Question| match *it { queries::orders::Question::OneOrder => {} queries::orders::Question::OfUser => {} queries::orders::Question::LastWeek => {} };
    let _: queries::orders::Question = queries::orders::Question::OneOrder;
    let _: queries::orders::Question = queries::orders::Question::OfUser;
    let _: queries::orders::Question = queries::orders::Question::LastWeek;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for queries::orders::Question {} }
}

fn of_queries__routing() {
    { use quorate_core::queries::routing::MESSAGE_NS; }
    { use quorate_core::queries::routing::MapStore; }
    { use quorate_core::queries::routing::REQUEST_GAP_NS; }
    { use quorate_core::queries::routing::Router; }
    { use quorate_core::queries::routing::learning_times_ns; }
}

fn of_queries__routing__MESSAGE_NS() {
    let _: u64 = queries::routing::MESSAGE_NS;
}

fn of_queries__routing__MapStore() {
    let _ = |it: &queries::routing::MapStore| match *it { queries::routing::MapStore::Etcd => {} queries::routing::MapStore::ZooKeeper => {} queries::routing::MapStore::ConfigServers => {} queries::routing::MapStore::Gossip => {} };
    let _: queries::routing::MapStore = queries::routing::MapStore::Etcd;
    let _: queries::routing::MapStore = queries::routing::MapStore::ZooKeeper;
    let _: queries::routing::MapStore = queries::routing::MapStore::ConfigServers;
    let _: queries::routing::MapStore = queries::routing::MapStore::Gossip;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for queries::routing::MapStore {} }
    { trait Is: From<queries::routing::MapStore> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum queries::routing::MapStore> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_queries__routing__REQUEST_GAP_NS() {
    let _: u64 = queries::routing::REQUEST_GAP_NS;
}

fn of_queries__routing__Router() {
    let _ = |it: &queries::routing::Router| match *it { queries::routing::Router::Client => {} queries::routing::Router::Proxy => {} queries::routing::Router::AnyNode => {} };
    let _: queries::routing::Router = queries::routing::Router::Client;
    let _: queries::routing::Router = queries::routing::Router::Proxy;
    let _: queries::routing::Router = queries::routing::Router::AnyNode;
    let _: fn(queries::routing::Router, u32) -> f64 = queries::routing::Router::round_trips;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for queries::routing::Router {} }
    { trait Is: From<queries::routing::Router> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum queries::routing::Router> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_queries__routing__learning_times_ns() {
    let _: fn(queries::routing::MapStore, u32, bool, u64) -> Vec<u64> = queries::routing::learning_times_ns;
}

fn of_queries__scatter() {
    { use quorate_core::queries::scatter::Query; }
    { use quorate_core::queries::scatter::SLOW_NS; }
    { use quorate_core::queries::scatter::queries; }
    { use quorate_core::queries::scatter::slow_share; }
}

fn of_queries__scatter__Query() {
    let _ = |it: &queries::scatter::Query| { let queries::scatter::Query { answers_ns: _ } = it; };
    let _: fn(Vec<u64>) -> queries::scatter::Query = |answers_ns| queries::scatter::Query { answers_ns };
    let _: fn(&queries::scatter::Query) -> u64 = queries::scatter::Query::latency_ns;
    let _: fn(&queries::scatter::Query) -> bool = queries::scatter::Query::is_slow;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for queries::scatter::Query {} }
}

fn of_queries__scatter__SLOW_NS() {
    let _: (u64, u64) = queries::scatter::SLOW_NS;
}

fn of_queries__scatter__queries() {
    let _: fn(u32, u32, u32, u64) -> Vec<queries::scatter::Query> = queries::scatter::queries;
}

fn of_queries__scatter__slow_share() {
    let _: fn(u32, u32) -> f64 = queries::scatter::slow_share;
}

fn of_quorate_core() {
    { use quorate_core::anti_entropy; }
    { use quorate_core::causes; }
    { use quorate_core::clocks; }
    { use quorate_core::consistency; }
    { use quorate_core::crdt; }
    { use quorate_core::failure_detector; }
    { use quorate_core::fault_tolerance; }
    { use quorate_core::forecast; }
    { use quorate_core::hash; }
    { use quorate_core::key_lookup; }
    { use quorate_core::load; }
    { use quorate_core::metrics; }
    { use quorate_core::multi_raft; }
    { use quorate_core::notation; }
    { use quorate_core::own_cluster; }
    { use quorate_core::partition; }
    { use quorate_core::pbs; }
    { use quorate_core::placement; }
    { use quorate_core::protocol; }
    { use quorate_core::queries; }
    { use quorate_core::quorum; }
    { use quorate_core::ranges; }
    { use quorate_core::real_systems; }
    { use quorate_core::recorded; }
    { use quorate_core::resharding; }
    { use quorate_core::results; }
    { use quorate_core::scenario; }
    { use quorate_core::search; }
    { use quorate_core::sim; }
    { use quorate_core::storage; }
    { use quorate_core::topology; }
    { use quorate_core::trace; }
    { use quorate_core::transactions; }
    { use quorate_core::util; }
    { use quorate_core::workload; }
    { use quorate_core::front; }
}

fn of_quorum() {
    { use quorate_core::quorum::Group; }
    { use quorate_core::quorum::Level; }
    { use quorate_core::quorum::Need; }
    { use quorate_core::quorum::Operation; }
    { use quorate_core::quorum::Overlap; }
    { use quorate_core::quorum::Quorum; }
    { use quorate_core::quorum::QuorumError; }
    { use quorate_core::quorum::Reach; }
    { use quorate_core::quorum::SetMembership; }
    { use quorate_core::quorum::availability; }
    { use quorate_core::quorum::order; }
}

fn of_quorum__Group() {
    let _ = |it: &quorum::Group| match *it { quorum::Group::Replicas => {} quorum::Group::Dc(_) => {} quorum::Group::Cluster => {} };
    let _: quorum::Group = quorum::Group::Replicas;
    let _: fn(u32) -> quorum::Group = quorum::Group::Dc;
    let _: quorum::Group = quorum::Group::Cluster;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for quorum::Group {} }
}

fn of_quorum__Level() {
    let _ = |it: &quorum::Level| match *it { quorum::Level::One => {} quorum::Level::Two => {} quorum::Level::Three => {} quorum::Level::Quorum => {} quorum::Level::All => {} quorum::Level::Any => {} quorum::Level::LocalOne(_) => {} quorum::Level::LocalQuorum(_) => {} quorum::Level::EachQuorum => {} quorum::Level::AcksAll { min_insync: _ } => {} quorum::Level::Raft => {} };
    let _: quorum::Level = quorum::Level::One;
    let _: quorum::Level = quorum::Level::Two;
    let _: quorum::Level = quorum::Level::Three;
    let _: quorum::Level = quorum::Level::Quorum;
    let _: quorum::Level = quorum::Level::All;
    let _: quorum::Level = quorum::Level::Any;
    let _: fn(u32) -> quorum::Level = quorum::Level::LocalOne;
    let _: fn(u32) -> quorum::Level = quorum::Level::LocalQuorum;
    let _: quorum::Level = quorum::Level::EachQuorum;
    let _: fn(u32) -> quorum::Level = |min_insync| quorum::Level::AcksAll { min_insync };
    let _: quorum::Level = quorum::Level::Raft;
    let _: fn(u32) -> [quorum::Level; 11] = quorum::Level::all;
    { const fn f(a0: u32) -> [quorum::Level; 11] { quorum::Level::all(a0) } }
    let _: fn(quorum::Level) -> &'static str = quorum::Level::id;
    { const fn f(a0: quorum::Level) -> &'static str { quorum::Level::id(a0) } }
    let _: fn(quorum::Level) -> &'static str = quorum::Level::label;
    { const fn f(a0: quorum::Level) -> &'static str { quorum::Level::label(a0) } }
    let _: fn(quorum::Level, u32) -> quorum::Level = quorum::Level::at;
    { const fn f(a0: quorum::Level, a1: u32) -> quorum::Level { quorum::Level::at(a0, a1) } }
    let _: fn(quorum::Level, quorum::Operation, &placement::Copies, &[(u32, u32)]) -> Option<Vec<quorum::Need>> = quorum::Level::needs;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for quorum::Level {} }
}

fn of_quorum__Need() {
    let _ = |it: &quorum::Need| { let quorum::Need { group: _, count: _ } = it; };
    let _: fn(quorum::Group, u32) -> quorum::Need = |group, count| quorum::Need { group, count };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for quorum::Need {} }
}

fn of_quorum__Operation() {
    let _ = |it: &quorum::Operation| match *it { quorum::Operation::Read => {} quorum::Operation::Write => {} };
    let _: quorum::Operation = quorum::Operation::Read;
    let _: quorum::Operation = quorum::Operation::Write;
    let _: [quorum::Operation; 2] = quorum::Operation::BOTH;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for quorum::Operation {} }
}

fn of_quorum__Overlap() {
    let _ = |it: &quorum::Overlap| { let quorum::Overlap { reads: _, writes: _, common: _, is_strong: _, tolerates_read: _, tolerates_write: _ } = it; };
    let _: fn(Option<u32>, Option<u32>, i32, bool, Option<u32>, Option<u32>) -> quorum::Overlap = |reads, writes, common, is_strong, tolerates_read, tolerates_write| quorum::Overlap { reads, writes, common, is_strong, tolerates_read, tolerates_write };
    let _: fn(u32, quorum::Level, quorum::Level) -> quorum::Overlap = quorum::Overlap::of;
    let _: fn(&[u32], quorum::Level, quorum::Level) -> quorum::Overlap = quorum::Overlap::per_dc;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for quorum::Overlap {} }
}

fn of_quorum__Quorum() {
    let _: fn(u32, u32, u32) -> Result<quorum::Quorum, quorum::QuorumError> = quorum::Quorum::new;
    { const fn f(a0: u32, a1: u32, a2: u32) -> Result<quorum::Quorum, quorum::QuorumError> { quorum::Quorum::new(a0, a1, a2) } }
    let _: fn(quorum::Quorum) -> u32 = quorum::Quorum::n;
    { const fn f(a0: quorum::Quorum) -> u32 { quorum::Quorum::n(a0) } }
    let _: fn(quorum::Quorum) -> u32 = quorum::Quorum::w;
    { const fn f(a0: quorum::Quorum) -> u32 { quorum::Quorum::w(a0) } }
    let _: fn(quorum::Quorum) -> u32 = quorum::Quorum::r;
    { const fn f(a0: quorum::Quorum) -> u32 { quorum::Quorum::r(a0) } }
    let _: fn(quorum::Quorum, quorum::Operation) -> u32 = quorum::Quorum::waits_for;
    { const fn f(a0: quorum::Quorum, a1: quorum::Operation) -> u32 { quorum::Quorum::waits_for(a0, a1) } }
    let _: fn(quorum::Quorum) -> u32 = quorum::Quorum::overlap;
    { const fn f(a0: quorum::Quorum) -> u32 { quorum::Quorum::overlap(a0) } }
    let _: fn(quorum::Quorum) -> u32 = quorum::Quorum::outside;
    { const fn f(a0: quorum::Quorum) -> u32 { quorum::Quorum::outside(a0) } }
    let _: fn(quorum::Quorum) -> bool = quorum::Quorum::is_strong;
    { const fn f(a0: quorum::Quorum) -> bool { quorum::Quorum::is_strong(a0) } }
    let _: fn(quorum::Quorum) -> u32 = quorum::Quorum::write_overlap;
    { const fn f(a0: quorum::Quorum) -> u32 { quorum::Quorum::write_overlap(a0) } }
    let _: fn(quorum::Quorum) -> bool = quorum::Quorum::writes_overlap;
    { const fn f(a0: quorum::Quorum) -> bool { quorum::Quorum::writes_overlap(a0) } }
    let _: fn(quorum::Quorum, quorum::Operation) -> u32 = quorum::Quorum::tolerates;
    { const fn f(a0: quorum::Quorum, a1: quorum::Operation) -> u32 { quorum::Quorum::tolerates(a0, a1) } }
    let _: fn(quorum::Quorum) -> u32 = quorum::Quorum::tolerates_both;
    { const fn f(a0: quorum::Quorum) -> u32 { quorum::Quorum::tolerates_both(a0) } }
    let _: fn(quorum::Quorum) -> util::Share = quorum::Quorum::missed_reads;
    let _: fn(quorum::Quorum, quorum::Operation, f64) -> f64 = quorum::Quorum::available;
    let _: fn(quorum::Quorum, quorum::Operation, u32, f64) -> f64 = quorum::Quorum::sloppy;
    let _: fn(quorum::Quorum, quorum::Operation, &mut [u64]) -> Option<u64> = quorum::Quorum::latency;
    let _: fn(quorum::Quorum, quorum::Operation, f64) -> f64 = quorum::Quorum::late;
    let _: fn(quorum::Quorum, quorum::Operation, f64) -> f64 = quorum::Quorum::late_of_one;
    let _: fn(quorum::Quorum, quorum::Operation) -> f64 = quorum::Quorum::exponential_mean;
    let _: fn(quorum::Quorum, i32, i32) -> quorum::Quorum = quorum::Quorum::step;
    let _: fn(quorum::Quorum) -> Vec<quorum::SetMembership> = quorum::Quorum::worst_case;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for quorum::Quorum {} }
}

fn of_quorum__QuorumError() {
    let _ = |it: &quorum::QuorumError| match *it { quorum::QuorumError::NoReplicas => {} quorum::QuorumError::TooMany(_) => {} quorum::QuorumError::WaitsForNone(_) => {} quorum::QuorumError::Exceeds { operation: _, asked: _, n: _ } => {} };
    let _: quorum::QuorumError = quorum::QuorumError::NoReplicas;
    let _: fn(u32) -> quorum::QuorumError = quorum::QuorumError::TooMany;
    let _: fn(quorum::Operation) -> quorum::QuorumError = quorum::QuorumError::WaitsForNone;
    let _: fn(quorum::Operation, u32, u32) -> quorum::QuorumError = |operation, asked, n| quorum::QuorumError::Exceeds { operation, asked, n };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display {} impl Is for quorum::QuorumError {} }
}

fn of_quorum__Reach() {
    let _ = |it: &quorum::Reach| { let quorum::Reach { in_one_dc: _, anywhere: _ } = it; };
    let _: fn(quorum::Overlap, quorum::Overlap) -> quorum::Reach = |in_one_dc, anywhere| quorum::Reach { in_one_dc, anywhere };
    let _: fn(&[u32], quorum::Level, quorum::Level) -> Option<quorum::Reach> = quorum::Reach::new;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for quorum::Reach {} }
}

fn of_quorum__SetMembership() {
    let _ = |it: &quorum::SetMembership| { let quorum::SetMembership { in_write_set: _, in_read_set: _ } = it; };
    let _: fn(bool, bool) -> quorum::SetMembership = |in_write_set, in_read_set| quorum::SetMembership { in_write_set, in_read_set };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for quorum::SetMembership {} }
}

fn of_quorum__availability() {
    { use quorate_core::quorum::availability::at_least; }
    { use quorate_core::quorum::availability::fewer_than; }
    { use quorate_core::quorum::availability::running_distribution; }
}

fn of_quorum__availability__at_least() {
    let _: fn(u32, u32, f64) -> f64 = quorum::availability::at_least;
}

fn of_quorum__availability__fewer_than() {
    let _: fn(u32, u32, f64) -> f64 = quorum::availability::fewer_than;
}

fn of_quorum__availability__running_distribution() {
    let _: fn(u32, f64) -> Vec<f64> = quorum::availability::running_distribution;
}

fn of_quorum__order() {
    { use quorate_core::quorum::order::any_late; }
    { use quorate_core::quorum::order::exponential_mean; }
    { use quorate_core::quorum::order::exponential_quantile; }
    { use quorate_core::quorum::order::late; }
    { use quorate_core::quorum::order::late_of_one; }
}

fn of_quorum__order__any_late() {
    let _: fn(u32, f64) -> f64 = quorum::order::any_late;
}

fn of_quorum__order__exponential_mean() {
    let _: fn(u32, u32) -> f64 = quorum::order::exponential_mean;
}

fn of_quorum__order__exponential_quantile() {
    let _: fn(u32, u32, f64) -> f64 = quorum::order::exponential_quantile;
}

fn of_quorum__order__late() {
    let _: fn(u32, u32, f64) -> f64 = quorum::order::late;
}

fn of_quorum__order__late_of_one() {
    let _: fn(u32, u32, f64) -> f64 = quorum::order::late_of_one;
}

fn of_ranges() {
    { use quorate_core::ranges::Block; }
    { use quorate_core::ranges::KeySpace; }
    { use quorate_core::ranges::RangeEvent; }
    { use quorate_core::ranges::RangeRun; }
    { use quorate_core::ranges::STEPS; }
    { use quorate_core::ranges::WRITE_MB_PER_S; }
}

fn of_ranges__Block() {
    let _ = |it: &ranges::Block| { let ranges::Block { keys: _, node: _, from_ns: _, to_ns: _ } = it; };
    let _: fn((f64, f64), util::NodeId, u64, Option<u64>) -> ranges::Block = |keys, node, from_ns, to_ns| ranges::Block { keys, node, from_ns, to_ns };
    { trait Is: Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for ranges::Block {} }
}

fn of_ranges__KeySpace() {
    let _: fn(scenario::Load) -> ranges::KeySpace = ranges::KeySpace::new;
    let _: fn(&ranges::KeySpace) -> bool = ranges::KeySpace::is_time;
    { const fn f(a0: &ranges::KeySpace) -> bool { ranges::KeySpace::is_time(a0) } }
    let _: fn(&ranges::KeySpace, &str) -> f64 = ranges::KeySpace::position_of;
    let _: fn(&ranges::KeySpace, f64) -> f64 = ranges::KeySpace::share_at;
    let _: fn(&ranges::KeySpace, f64) -> f64 = ranges::KeySpace::position_at;
    let _: fn(&ranges::KeySpace) -> (f64, f64) = ranges::KeySpace::giant_key;
    let _: fn(&ranges::KeySpace) -> Option<(f64, f64)> = ranges::KeySpace::popular;
    { trait Is: Clone + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for ranges::KeySpace {} }
}

fn of_ranges__RangeEvent() {
    let _ = |it: &ranges::RangeEvent| match *it { ranges::RangeEvent::SplitBySize => {} ranges::RangeEvent::SplitByLoad => {} ranges::RangeEvent::SplitByHand => {} ranges::RangeEvent::Merge => {} ranges::RangeEvent::Move(_) => {} ranges::RangeEvent::Drop(_, _) => {} };
    let _: ranges::RangeEvent = ranges::RangeEvent::SplitBySize;
    let _: ranges::RangeEvent = ranges::RangeEvent::SplitByLoad;
    let _: ranges::RangeEvent = ranges::RangeEvent::SplitByHand;
    let _: ranges::RangeEvent = ranges::RangeEvent::Merge;
    let _: fn(f64) -> ranges::RangeEvent = ranges::RangeEvent::Move;
    let _: fn(f64, f64) -> ranges::RangeEvent = ranges::RangeEvent::Drop;
    { trait Is: Clone + Copy + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for ranges::RangeEvent {} }
}

fn of_ranges__RangeRun() {
    let _: fn(&ranges::RangeRun) -> *const u64 = |it| &raw const it.until_ns;
    let _: fn(&ranges::RangeRun) -> *const ranges::KeySpace = |it| &raw const it.space;
    let _: fn(&ranges::RangeRun) -> *const u32 = |it| &raw const it.presplit;
    let _: fn(&ranges::RangeRun) -> *const Vec<ranges::Block> = |it| &raw const it.blocks;
    let _: fn(&ranges::RangeRun) -> *const Vec<(u64, ranges::RangeEvent)> = |it| &raw const it.events;
    let _: fn(&ranges::RangeRun) -> *const Vec<f64> = |it| &raw const it.speeds;
    let _: fn(&ranges::RangeRun) -> *const Option<u64> = |it| &raw const it.loaded_ns;
    let _: fn(&ranges::RangeRun) -> *const Vec<util::NodeId> = |it| &raw const it.nodes;
    let _: fn(&ranges::RangeRun) -> *const bool = |it| &raw const it.is_moving;
    let _: fn(&scenario::Scenario, usize) -> ranges::RangeRun = ranges::RangeRun::new;
    let _: fn(&ranges::RangeRun, usize) -> u64 = ranges::RangeRun::start_ns;
    { const fn f(a0: &ranges::RangeRun, a1: usize) -> u64 { ranges::RangeRun::start_ns(a0, a1) } }
    { fn f<'this>(a0: &'this ranges::RangeRun, a1: u64) -> impl Iterator<Item = &'this ranges::Block> { ranges::RangeRun::ranges_at(a0, a1) } }
    let _: fn(&ranges::RangeRun, &ranges::Block, u64) -> f64 = ranges::RangeRun::size_mb;
    let _: fn(&ranges::RangeRun, &ranges::Block, u64) -> f64 = ranges::RangeRun::request_share;
    let _: fn(&ranges::RangeRun, u64) -> Option<(util::NodeId, f64)> = ranges::RangeRun::busiest_node;
    let _: fn(&ranges::RangeRun) -> f64 = ranges::RangeRun::moved_mb;
    { fn f(a0: &ranges::RangeRun, a1: ranges::RangeEvent) -> impl Iterator<Item = u64> { ranges::RangeRun::times_of(a0, a1) } }
    { trait Is: Clone + PartialEq + Send + Sync + std::fmt::Debug + util::Encode {} impl Is for ranges::RangeRun {} }
}

fn of_ranges__STEPS() {
    let _: usize = ranges::STEPS;
}

fn of_ranges__WRITE_MB_PER_S() {
    let _: f64 = ranges::WRITE_MB_PER_S;
}

fn of_real_systems() {
    { use quorate_core::real_systems::CASSANDRA_IN_TWO_DCS; }
    { use quorate_core::real_systems::Chosen; }
    { use quorate_core::real_systems::ConfigFile; }
    { use quorate_core::real_systems::ConfigLine; }
    { use quorate_core::real_systems::DIFFERENCES; }
    { use quorate_core::real_systems::Difference; }
    { use quorate_core::real_systems::ELECTED; }
    { use quorate_core::real_systems::Incident; }
    { use quorate_core::real_systems::LineEffect; }
    { use quorate_core::real_systems::MULTI_LEADER; }
    { use quorate_core::real_systems::Manual; }
    { use quorate_core::real_systems::Protocol; }
    { use quorate_core::real_systems::SYSTEMS; }
    { use quorate_core::real_systems::Source; }
    { use quorate_core::real_systems::System; }
    { use quorate_core::real_systems::SystemSetting; }
    { use quorate_core::real_systems::UnnamedSetting; }
    { use quorate_core::real_systems::Values; }
    { use quorate_core::real_systems::Words; }
    { use quorate_core::real_systems::alike; }
    { use quorate_core::real_systems::all; }
    { use quorate_core::real_systems::consensus; }
    { use quorate_core::real_systems::find; }
    { use quorate_core::real_systems::multi_leader_manual; }
    { use quorate_core::real_systems::placement; }
    { use quorate_core::real_systems::primary_status; }
    { use quorate_core::real_systems::ranges; }
}

fn of_real_systems__CASSANDRA_IN_TWO_DCS() {
    let _: &'static str = real_systems::CASSANDRA_IN_TWO_DCS;
}

fn of_real_systems__Chosen() {
    let _: fn(&'static real_systems::System) -> real_systems::Chosen = real_systems::Chosen::new;
    let _: fn(&real_systems::Chosen) -> &'static real_systems::System = real_systems::Chosen::system;
    { const fn f(a0: &real_systems::Chosen) -> &'static real_systems::System { real_systems::Chosen::system(a0) } }
    let _: fn(&real_systems::Chosen) -> &'static str = real_systems::Chosen::version;
    { const fn f(a0: &real_systems::Chosen) -> &'static str { real_systems::Chosen::version(a0) } }
    let _: fn(&real_systems::Chosen) -> String = real_systems::Chosen::title;
    { fn f(a0: &real_systems::Chosen) -> impl Iterator<Item = &'static real_systems::SystemSetting> { real_systems::Chosen::settings(a0) } }
    let _: fn(&real_systems::Chosen, &real_systems::SystemSetting) -> &'static str = real_systems::Chosen::name;
    let _: fn(&real_systems::Chosen, &real_systems::SystemSetting) -> &'static str = real_systems::Chosen::default;
    let _: for<'this> fn(&'this real_systems::Chosen, &str) -> &'this str = real_systems::Chosen::get;
    { fn f<'this>(a0: &'this real_systems::Chosen) -> impl Iterator<Item = (&'static str, &'this str)> { real_systems::Chosen::changes(a0) } }
    let _: fn(&real_systems::Chosen, &str) -> u64 = real_systems::Chosen::number;
    let _: fn(&real_systems::Chosen, &str) -> u64 = real_systems::Chosen::time_ns;
    let _: fn(&mut real_systems::Chosen, &str, &str) -> Result<(), String> = real_systems::Chosen::set;
    let _: fn(&real_systems::Chosen, &'static real_systems::System) -> real_systems::Chosen = real_systems::Chosen::like;
    let _: fn(&real_systems::Chosen) -> Option<real_systems::Chosen> = real_systems::Chosen::waiting_for_a_follower;
    let _: fn(&real_systems::Chosen) -> Vec<real_systems::Chosen> = real_systems::Chosen::waiting_rules;
    let _: fn(&real_systems::Chosen) -> Option<&'static real_systems::SystemSetting> = real_systems::Chosen::write_level;
    let _: fn(&real_systems::Chosen, &str) -> Result<real_systems::Chosen, String> = real_systems::Chosen::in_version;
    let _: fn(&real_systems::Chosen, &str) -> real_systems::Chosen = real_systems::Chosen::with_settings;
    let _: fn(&real_systems::Chosen) -> [String; 2] = real_systems::Chosen::address;
    let _: fn(&real_systems::Chosen, usize) -> Option<&'static str> = real_systems::Chosen::caveat;
    let _: fn(&real_systems::Chosen, &real_systems::SystemSetting) -> Vec<&'static str> = real_systems::Chosen::effects;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for real_systems::Chosen {} }
}

fn of_real_systems__ConfigFile() {
    let _ = |it: &real_systems::ConfigFile| { let real_systems::ConfigFile { chosen: _, lines: _, unnamed: _, replaced_system: _ } = it; };
    let _: fn(real_systems::Chosen, Vec<real_systems::ConfigLine>, Vec<real_systems::UnnamedSetting>, Option<&'static real_systems::System>) -> real_systems::ConfigFile = |chosen, lines, unnamed, replaced_system| real_systems::ConfigFile { chosen, lines, unnamed, replaced_system };
    let _: fn(&str, &real_systems::Chosen, &[(util::NodeId, &str)]) -> real_systems::ConfigFile = real_systems::ConfigFile::read;
    let _: fn(&[real_systems::ConfigFile], &str, &real_systems::Chosen, &[(util::NodeId, &str)]) -> real_systems::ConfigFile = real_systems::ConfigFile::read_after;
    let _: fn(&mut real_systems::ConfigFile, &real_systems::ConfigFile) = real_systems::ConfigFile::drop_lines_replaced_by;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for real_systems::ConfigFile {} }
}

fn of_real_systems__ConfigLine() {
    let _ = |it: &real_systems::ConfigLine| { let real_systems::ConfigLine { number: _, name: _, value: _, effect: _, note: _ } = it; };
    let _: fn(usize, String, String, real_systems::LineEffect, String) -> real_systems::ConfigLine = |number, name, value, effect, note| real_systems::ConfigLine { number, name, value, effect, note };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for real_systems::ConfigLine {} }
}

fn of_real_systems__DIFFERENCES() {
    let _: &&'static [real_systems::Difference] = &real_systems::DIFFERENCES;
}

fn of_real_systems__Difference() {
    let _ = |it: &real_systems::Difference| { let real_systems::Difference { system: _, stories: _, sentence: _ } = it; };
    let _: fn(&'static str, &'static [&'static str], &'static str) -> real_systems::Difference = |system, stories, sentence| real_systems::Difference { system, stories, sentence };
    { trait Is: Clone + Copy + Send + Sync + std::fmt::Debug {} impl Is for real_systems::Difference {} }
}

fn of_real_systems__ELECTED() {
    let _: &&'static [&'static real_systems::System] = &real_systems::ELECTED;
}

fn of_real_systems__Incident() {
    let _ = |it: &real_systems::Incident| { let real_systems::Incident { id: _, title: _, set: _, params: _, outcome: _, source: _ } = it; };
    let _: fn(&'static str, &'static str, &'static str, &'static str, &'static str, real_systems::Source) -> real_systems::Incident = |id, title, set, params, outcome, source| real_systems::Incident { id, title, set, params, outcome, source };
    { trait Is: Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for real_systems::Incident {} }
}

fn of_real_systems__LineEffect() {
    let _ = |it: &real_systems::LineEffect| match *it { real_systems::LineEffect::Used => {} real_systems::LineEffect::Default => {} real_systems::LineEffect::NotSimulated => {} real_systems::LineEffect::Unsupported => {} real_systems::LineEffect::Unknown => {} real_systems::LineEffect::Wrong => {} real_systems::LineEffect::Replaced => {} };
    let _: real_systems::LineEffect = real_systems::LineEffect::Used;
    let _: real_systems::LineEffect = real_systems::LineEffect::Default;
    let _: real_systems::LineEffect = real_systems::LineEffect::NotSimulated;
    let _: real_systems::LineEffect = real_systems::LineEffect::Unsupported;
    let _: real_systems::LineEffect = real_systems::LineEffect::Unknown;
    let _: real_systems::LineEffect = real_systems::LineEffect::Wrong;
    let _: real_systems::LineEffect = real_systems::LineEffect::Replaced;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for real_systems::LineEffect {} }
}

fn of_real_systems__MULTI_LEADER() {
    let _: &&'static [&'static real_systems::System] = &real_systems::MULTI_LEADER;
}

fn of_real_systems__Manual() {
    let _ = |it: &real_systems::Manual| { let real_systems::Manual { incidents: _, simulated: _, left_out: _, sources: _ } = it; };
    let _: fn(&'static [real_systems::Incident], &'static str, &'static str, &'static [real_systems::Source]) -> real_systems::Manual = |incidents, simulated, left_out, sources| real_systems::Manual { incidents, simulated, left_out, sources };
    { trait Is: Clone + Copy + Send + Sync {} impl Is for real_systems::Manual {} }
}

fn of_real_systems__Protocol() {
    let _ = |it: &real_systems::Protocol| match *it { real_systems::Protocol::Leader(_) => {} real_systems::Protocol::Leaderless(_) => {} real_systems::Protocol::MultiLeader(_) => {} real_systems::Protocol::Elected(_, _) => {} };
    let _: fn(fn(&real_systems::Chosen, &mut protocol::leader_follower::Rules)) -> real_systems::Protocol = real_systems::Protocol::Leader;
    let _: fn(fn(&real_systems::Chosen, &mut protocol::leaderless::Rules)) -> real_systems::Protocol = real_systems::Protocol::Leaderless;
    let _: fn(fn(&real_systems::Chosen) -> (protocol::leaderless::Conflict, protocol::multi_leader::Rules)) -> real_systems::Protocol = real_systems::Protocol::MultiLeader;
    let _: fn(protocol::consensus::Algorithm, fn(&real_systems::Chosen) -> (u64, bool)) -> real_systems::Protocol = real_systems::Protocol::Elected;
    { trait Is: Clone + Copy + Send + Sync {} impl Is for real_systems::Protocol {} }
}

fn of_real_systems__SYSTEMS() {
    let _: &&'static [&'static real_systems::System] = &real_systems::SYSTEMS;
}

fn of_real_systems__Source() {
    let _ = |it: &real_systems::Source| { let real_systems::Source { title: _, url: _ } = it; };
    let _: fn(&'static str, &'static str) -> real_systems::Source = |title, url| real_systems::Source { title, url };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for real_systems::Source {} }
}

fn of_real_systems__System() {
    let _ = |it: &real_systems::System| { let real_systems::System { id: _, name: _, versions: _, words: _, file: _, settings: _, protocol: _, cluster: _ } = it; };
    let _: fn(&'static str, &'static str, &'static [&'static str], real_systems::Words, &'static str, &'static [real_systems::SystemSetting], real_systems::Protocol, fn(&real_systems::Chosen) -> Vec<(&'static str, String)>) -> real_systems::System = |id, name, versions, words, file, settings, protocol, cluster| real_systems::System { id, name, versions, words, file, settings, protocol, cluster };
    let _: fn(&real_systems::System) -> String = real_systems::System::left_out;
    let _: fn(&real_systems::System) -> &'static real_systems::Manual = real_systems::System::manual;
    let _: fn(&real_systems::System) -> Option<&'static str> = real_systems::System::example;
    { const fn f(a0: &real_systems::System) -> Option<&'static str> { real_systems::System::example(a0) } }
    let _: fn(&real_systems::System) -> bool = real_systems::System::has_leader;
    { const fn f(a0: &real_systems::System) -> bool { real_systems::System::has_leader(a0) } }
    let _: fn(&real_systems::System) -> Option<metrics::Gauge> = real_systems::System::gauge;
    let _: fn(&real_systems::System) -> bool = real_systems::System::has_pipeline;
    let _: fn(&real_systems::System) -> bool = real_systems::System::has_status_check;
    let _: fn(&real_systems::System) -> bool = real_systems::System::is_caveat_known;
    let _: fn(&real_systems::System, &real_systems::Incident) -> Option<&'static str> = real_systems::System::assumption;
    { fn f(a0: &'static real_systems::System) -> impl Iterator<Item = &'static real_systems::Incident> { real_systems::System::incidents(a0) } }
    { trait Is: Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for real_systems::System {} }
}

fn of_real_systems__SystemSetting() {
    let _ = |it: &real_systems::SystemSetting| { let real_systems::SystemSetting { key: _, names: _, defaults: _, values: _, help: _ } = it; };
    let _: fn(&'static str, &'static [(&'static str, &'static str)], &'static [(&'static str, &'static str)], real_systems::Values, &'static str) -> real_systems::SystemSetting = |key, names, defaults, values, help| real_systems::SystemSetting { key, names, defaults, values, help };
    let _: fn(&real_systems::SystemSetting) -> Vec<String> = real_systems::SystemSetting::offered;
    { trait Is: Send + Sync {} impl Is for real_systems::SystemSetting {} }
}

fn of_real_systems__UnnamedSetting() {
    let _ = |it: &real_systems::UnnamedSetting| { let real_systems::UnnamedSetting { name: _, value: _, is_reset: _ } = it; };
    let _: fn(&'static str, String, bool) -> real_systems::UnnamedSetting = |name, value, is_reset| real_systems::UnnamedSetting { name, value, is_reset };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for real_systems::UnnamedSetting {} }
}

fn of_real_systems__Values() {
    let _ = |it: &real_systems::Values| match *it { real_systems::Values::Words(_) => {} real_systems::Values::Number { range: _, unit: _, offered: _ } => {} real_systems::Values::Time(_) => {} real_systems::Values::Standbys => {} };
    let _: fn(&'static [(&'static str, &'static str)]) -> real_systems::Values = real_systems::Values::Words;
    let _: fn(std::ops::RangeInclusive<u64>, &'static str, &'static [u64]) -> real_systems::Values = |range, unit, offered| real_systems::Values::Number { range, unit, offered };
    let _: fn(&'static [&'static str]) -> real_systems::Values = real_systems::Values::Time;
    let _: real_systems::Values = real_systems::Values::Standbys;
    { trait Is: Send + Sync {} impl Is for real_systems::Values {} }
}

fn of_real_systems__Words() {
    let _ = |it: &real_systems::Words| { let real_systems::Words { leader: _, follower: _, followers: _, partition: _ } = it; };
    let _: fn(&'static str, &'static str, &'static str, &'static str) -> real_systems::Words = |leader, follower, followers, partition| real_systems::Words { leader, follower, followers, partition };
    let _: real_systems::Words = real_systems::Words::OURS;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for real_systems::Words {} }
}

fn of_real_systems__alike() {
    { fn f<'a>(a0: &'a scenario::Scenario, a1: &'a scenario::Mode) -> impl Iterator<Item = real_systems::Chosen> + 'a { real_systems::alike(a0, a1) } }
}

fn of_real_systems__all() {
    { fn f() -> impl Iterator<Item = &'static real_systems::System> + Clone { real_systems::all() } }
}

fn of_real_systems__consensus() {
    { use quorate_core::real_systems::consensus::RaftSettings; }
    { use quorate_core::real_systems::consensus::SETTINGS; }
    { use quorate_core::real_systems::consensus::SYSTEMS; }
    { use quorate_core::real_systems::consensus::System; }
}

fn of_real_systems__consensus__RaftSettings() {
    let _: fn(&real_systems::consensus::RaftSettings) -> *const &'static str = |it| &raw const it.name;
    let _: fn(&real_systems::consensus::RaftSettings) -> Vec<scenario::Edit> = real_systems::consensus::RaftSettings::edits;
    { trait Is: Send + Sync + std::fmt::Debug {} impl Is for real_systems::consensus::RaftSettings {} }
}

fn of_real_systems__consensus__SETTINGS() {
    let _: &[real_systems::consensus::RaftSettings; 7] = &real_systems::consensus::SETTINGS;
}

fn of_real_systems__consensus__SYSTEMS() {
    let _: &[real_systems::consensus::System; 11] = &real_systems::consensus::SYSTEMS;
}

fn of_real_systems__consensus__System() {
    let _ = |it: &real_systems::consensus::System| { let real_systems::consensus::System { name: _, behaviour: _, source: _ } = it; };
    let _: fn(&'static str, &'static str, &'static str) -> real_systems::consensus::System = |name, behaviour, source| real_systems::consensus::System { name, behaviour, source };
    { trait Is: Send + Sync + std::fmt::Debug {} impl Is for real_systems::consensus::System {} }
}

fn of_real_systems__find() {
    let _: fn(&str) -> Option<&'static real_systems::System> = real_systems::find;
}

fn of_real_systems__multi_leader_manual() {
    let _: fn(&real_systems::System) -> Option<&'static real_systems::Manual> = real_systems::multi_leader_manual;
}

fn of_real_systems__placement() {
    { use quorate_core::real_systems::placement::ALL; }
    { use quorate_core::real_systems::placement::PlacementModel; }
    { use quorate_core::real_systems::placement::by_placement; }
    { use quorate_core::real_systems::placement::list; }
}

fn of_real_systems__placement__ALL() {
    let _: [real_systems::placement::PlacementModel; 13] = real_systems::placement::ALL;
}

fn of_real_systems__placement__PlacementModel() {
    let _ = |it: &real_systems::placement::PlacementModel| { let real_systems::placement::PlacementModel { id: _, name: _, version: _, placement: _, modelled: _, not_modelled: _, source: _ } = it; };
    let _: fn(&'static str, &'static str, &'static str, Option<scenario::PlacementKind>, &'static str, &'static str, &'static str) -> real_systems::placement::PlacementModel = |id, name, version, placement, modelled, not_modelled, source| real_systems::placement::PlacementModel { id, name, version, placement, modelled, not_modelled, source };
    { trait Is: Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for real_systems::placement::PlacementModel {} }
}

fn of_real_systems__placement__by_placement() {
    let _: fn(Option<scenario::PlacementKind>) -> &'static real_systems::placement::PlacementModel = real_systems::placement::by_placement;
}

fn of_real_systems__placement__list() {
    let _: fn() -> &'static real_systems::placement::PlacementModel = real_systems::placement::list;
}

fn of_real_systems__primary_status() {
    { use quorate_core::real_systems::primary_status::Commit; }
    { use quorate_core::real_systems::primary_status::Finding; }
    { use quorate_core::real_systems::primary_status::Kind; }
    { use quorate_core::real_systems::primary_status::Override; }
    { use quorate_core::real_systems::primary_status::QUERY; }
    { use quorate_core::real_systems::primary_status::Receiver; }
    { use quorate_core::real_systems::primary_status::Status; }
    { use quorate_core::real_systems::primary_status::Unreadable; }
}

fn of_real_systems__primary_status__Commit() {
    let _ = |it: &real_systems::primary_status::Commit| match *it { real_systems::primary_status::Commit::Off => {} real_systems::primary_status::Commit::Local => {} real_systems::primary_status::Commit::RemoteWrite => {} real_systems::primary_status::Commit::On => {} };
    let _: real_systems::primary_status::Commit = real_systems::primary_status::Commit::Off;
    let _: real_systems::primary_status::Commit = real_systems::primary_status::Commit::Local;
    let _: real_systems::primary_status::Commit = real_systems::primary_status::Commit::RemoteWrite;
    let _: real_systems::primary_status::Commit = real_systems::primary_status::Commit::On;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for real_systems::primary_status::Commit {} }
}

fn of_real_systems__primary_status__Finding() {
    let _ = |it: &real_systems::primary_status::Finding| match *it { real_systems::primary_status::Finding::NotPrimary => {} real_systems::primary_status::Finding::Asynchronous => {} real_systems::primary_status::Finding::WeakCommit => {} real_systems::primary_status::Finding::WeakOverride => {} real_systems::primary_status::Finding::ToolsConfirm => {} real_systems::primary_status::Finding::NoFsync => {} real_systems::primary_status::Finding::HiddenReceivers => {} real_systems::primary_status::Finding::HiddenCommit => {} real_systems::primary_status::Finding::TooFewStandbys => {} };
    let _: real_systems::primary_status::Finding = real_systems::primary_status::Finding::NotPrimary;
    let _: real_systems::primary_status::Finding = real_systems::primary_status::Finding::Asynchronous;
    let _: real_systems::primary_status::Finding = real_systems::primary_status::Finding::WeakCommit;
    let _: real_systems::primary_status::Finding = real_systems::primary_status::Finding::WeakOverride;
    let _: real_systems::primary_status::Finding = real_systems::primary_status::Finding::ToolsConfirm;
    let _: real_systems::primary_status::Finding = real_systems::primary_status::Finding::NoFsync;
    let _: real_systems::primary_status::Finding = real_systems::primary_status::Finding::HiddenReceivers;
    let _: real_systems::primary_status::Finding = real_systems::primary_status::Finding::HiddenCommit;
    let _: real_systems::primary_status::Finding = real_systems::primary_status::Finding::TooFewStandbys;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for real_systems::primary_status::Finding {} }
}

fn of_real_systems__primary_status__Kind() {
    let _ = |it: &real_systems::primary_status::Kind| match *it { real_systems::primary_status::Kind::Standby => {} real_systems::primary_status::Kind::Tool => {} real_systems::primary_status::Kind::Hidden => {} };
    let _: real_systems::primary_status::Kind = real_systems::primary_status::Kind::Standby;
    let _: real_systems::primary_status::Kind = real_systems::primary_status::Kind::Tool;
    let _: real_systems::primary_status::Kind = real_systems::primary_status::Kind::Hidden;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for real_systems::primary_status::Kind {} }
}

fn of_real_systems__primary_status__Override() {
    let _ = |it: &real_systems::primary_status::Override| { let real_systems::primary_status::Override { role: _, database: _, commit: _ } = it; };
    let _: fn(String, String, real_systems::primary_status::Commit) -> real_systems::primary_status::Override = |role, database, commit| real_systems::primary_status::Override { role, database, commit };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for real_systems::primary_status::Override {} }
}

fn of_real_systems__primary_status__QUERY() {
    let _: &'static str = real_systems::primary_status::QUERY;
}

fn of_real_systems__primary_status__Receiver() {
    let _ = |it: &real_systems::primary_status::Receiver| { let real_systems::primary_status::Receiver { name: _, address: _, kind: _, is_synchronous: _, missing_bytes: _ } = it; };
    let _: fn(String, String, real_systems::primary_status::Kind, bool, Option<u64>) -> real_systems::primary_status::Receiver = |name, address, kind, is_synchronous, missing_bytes| real_systems::primary_status::Receiver { name, address, kind, is_synchronous, missing_bytes };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for real_systems::primary_status::Receiver {} }
}

fn of_real_systems__primary_status__Status() {
    let _: fn(&real_systems::primary_status::Status) -> *const Option<real_systems::primary_status::Commit> = |it| &raw const it.commit;
    let _: fn(&real_systems::primary_status::Status) -> *const usize = |it| &raw const it.required;
    let _: fn(&real_systems::primary_status::Status) -> *const Vec<real_systems::primary_status::Receiver> = |it| &raw const it.receivers;
    let _: fn(&real_systems::primary_status::Status) -> *const Vec<real_systems::primary_status::Override> = |it| &raw const it.overrides;
    let _: fn(&str) -> Result<real_systems::primary_status::Status, real_systems::primary_status::Unreadable> = real_systems::primary_status::Status::read;
    let _: fn(&real_systems::primary_status::Status) -> Vec<real_systems::primary_status::Finding> = real_systems::primary_status::Status::findings;
    { fn f<'this>(a0: &'this real_systems::primary_status::Status) -> impl Iterator<Item = &'this real_systems::primary_status::Receiver> { real_systems::primary_status::Status::standbys(a0) } }
    { fn f<'this>(a0: &'this real_systems::primary_status::Status) -> impl Iterator<Item = &'this real_systems::primary_status::Receiver> { real_systems::primary_status::Status::synchronous(a0) } }
    let _: fn(&real_systems::primary_status::Status) -> bool = real_systems::primary_status::Status::has_spare_standbys;
    { fn f<'this>(a0: &'this real_systems::primary_status::Status) -> impl Iterator<Item = &'this real_systems::primary_status::Override> { real_systems::primary_status::Status::weak_overrides(a0) } }
    let _: fn(&real_systems::primary_status::Status, real_systems::primary_status::Commit) -> bool = real_systems::primary_status::Status::uses;
    let _: fn(&real_systems::primary_status::Status) -> bool = real_systems::primary_status::Status::survives_restart;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for real_systems::primary_status::Status {} }
}

fn of_real_systems__primary_status__Unreadable() {
    let _ = |it: &real_systems::primary_status::Unreadable| match *it { real_systems::primary_status::Unreadable::NotTheOutput => {} real_systems::primary_status::Unreadable::Damaged => {} };
    let _: real_systems::primary_status::Unreadable = real_systems::primary_status::Unreadable::NotTheOutput;
    let _: real_systems::primary_status::Unreadable = real_systems::primary_status::Unreadable::Damaged;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display {} impl Is for real_systems::primary_status::Unreadable {} }
}

fn of_real_systems__ranges() {
    { use quorate_core::real_systems::ranges::ALL; }
    { use quorate_core::real_systems::ranges::RangeDefaults; }
}

fn of_real_systems__ranges__ALL() {
    let _: &[real_systems::ranges::RangeDefaults; 9] = &real_systems::ranges::ALL;
}

fn of_real_systems__ranges__RangeDefaults() {
    let _ = |it: &real_systems::ranges::RangeDefaults| { let real_systems::ranges::RangeDefaults { name: _, version: _, split_mb: _, first_split_mb: _, merge_mb: _, split_rate: _, note: _, source: _ } = it; };
    let _: fn(&'static str, &'static str, Option<u32>, Option<u32>, Option<u32>, Option<u32>, &'static str, &'static str) -> real_systems::ranges::RangeDefaults = |name, version, split_mb, first_split_mb, merge_mb, split_rate, note, source| real_systems::ranges::RangeDefaults { name, version, split_mb, first_split_mb, merge_mb, split_rate, note, source };
    { trait Is: Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for real_systems::ranges::RangeDefaults {} }
}

fn of_recorded() {
    { use quorate_core::recorded::Action; }
    { use quorate_core::recorded::Contradiction; }
    { use quorate_core::recorded::DataType; }
    { use quorate_core::recorded::Edge; }
    { use quorate_core::recorded::Finding; }
    { use quorate_core::recorded::Format; }
    { use quorate_core::recorded::KeyVerdict; }
    { use quorate_core::recorded::MicroOp; }
    { use quorate_core::recorded::Operation; }
    { use quorate_core::recorded::Options; }
    { use quorate_core::recorded::Problem; }
    { use quorate_core::recorded::Recording; }
    { use quorate_core::recorded::Report; }
    { use quorate_core::recorded::Rule; }
    { use quorate_core::recorded::Stamp; }
    { use quorate_core::recorded::Step; }
    { use quorate_core::recorded::Value; }
    { use quorate_core::recorded::Verdict; }
    { use quorate_core::recorded::judge; }
    { use quorate_core::recorded::read; }
}

fn of_recorded__Action() {
    let _ = |it: &recorded::Action| match *it { recorded::Action::Read(_) => {} recorded::Action::Write(_) => {} recorded::Action::Cas { expected: _, new: _, matched: _ } => {} recorded::Action::Append(_) => {} recorded::Action::Add(_) => {} recorded::Action::Acquire => {} recorded::Action::Release => {} recorded::Action::Transfer { amount: _, from: _, to: _ } => {} recorded::Action::Transaction(_) => {} };
    let _: fn(recorded::Value) -> recorded::Action = recorded::Action::Read;
    let _: fn(recorded::Value) -> recorded::Action = recorded::Action::Write;
    let _: fn(recorded::Value, recorded::Value, bool) -> recorded::Action = |expected, new, matched| recorded::Action::Cas { expected, new, matched };
    let _: fn(trace::TextAt) -> recorded::Action = recorded::Action::Append;
    let _: fn(trace::TextAt) -> recorded::Action = recorded::Action::Add;
    let _: recorded::Action = recorded::Action::Acquire;
    let _: recorded::Action = recorded::Action::Release;
    let _: fn(trace::TextAt, trace::TextAt, trace::TextAt) -> recorded::Action = |amount, from, to| recorded::Action::Transfer { amount, from, to };
    let _: fn(Vec<recorded::MicroOp>) -> recorded::Action = recorded::Action::Transaction;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for recorded::Action {} }
}

fn of_recorded__Contradiction() {
    let _ = |it: &recorded::Contradiction| { let recorded::Contradiction { title: _, anomaly: _, key: _, steps: _, edges: _, is_shortest: _ } = it; };
    let _: fn(&'static str, Option<&'static str>, Option<trace::TextAt>, Vec<recorded::Step>, Vec<recorded::Edge>, bool) -> recorded::Contradiction = |title, anomaly, key, steps, edges, is_shortest| recorded::Contradiction { title, anomaly, key, steps, edges, is_shortest };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for recorded::Contradiction {} }
}

fn of_recorded__DataType() {
    let _ = |it: &recorded::DataType| match *it { recorded::DataType::Register => {} recorded::DataType::KeyValue => {} recorded::DataType::Lock => {} recorded::DataType::Counter => {} recorded::DataType::Set => {} recorded::DataType::ListAppend => {} recorded::DataType::RwRegister => {} recorded::DataType::Bank => {} };
    let _: recorded::DataType = recorded::DataType::Register;
    let _: recorded::DataType = recorded::DataType::KeyValue;
    let _: recorded::DataType = recorded::DataType::Lock;
    let _: recorded::DataType = recorded::DataType::Counter;
    let _: recorded::DataType = recorded::DataType::Set;
    let _: recorded::DataType = recorded::DataType::ListAppend;
    let _: recorded::DataType = recorded::DataType::RwRegister;
    let _: recorded::DataType = recorded::DataType::Bank;
    let _: fn(recorded::DataType) -> &'static str = recorded::DataType::title;
    { const fn f(a0: recorded::DataType) -> &'static str { recorded::DataType::title(a0) } }
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for recorded::DataType {} }
    { trait Is: From<recorded::DataType> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum recorded::DataType> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_recorded__Edge() {
    let _ = |it: &recorded::Edge| { let recorded::Edge { from: _, to: _, kind: _, sentence: _ } = it; };
    let _: fn(u32, u32, &'static str, String) -> recorded::Edge = |from, to, kind, sentence| recorded::Edge { from, to, kind, sentence };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for recorded::Edge {} }
}

fn of_recorded__Finding() {
    let _ = |it: &recorded::Finding| match *it { recorded::Finding::Passed { order: _ } => {} recorded::Finding::Failed(_) => {} recorded::Finding::Undecided => {} };
    let _: fn(Vec<u32>) -> recorded::Finding = |order| recorded::Finding::Passed { order };
    let _: fn(recorded::Contradiction) -> recorded::Finding = recorded::Finding::Failed;
    let _: recorded::Finding = recorded::Finding::Undecided;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for recorded::Finding {} }
}

fn of_recorded__Format() {
    let _ = |it: &recorded::Format| match *it { recorded::Format::Edn => {} recorded::Format::Json => {} recorded::Format::Log => {} recorded::Format::Csv => {} };
    let _: recorded::Format = recorded::Format::Edn;
    let _: recorded::Format = recorded::Format::Json;
    let _: recorded::Format = recorded::Format::Log;
    let _: recorded::Format = recorded::Format::Csv;
    let _: fn(recorded::Format) -> &'static str = recorded::Format::title;
    { const fn f(a0: recorded::Format) -> &'static str { recorded::Format::title(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for recorded::Format {} }
    { trait Is: From<recorded::Format> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum recorded::Format> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_recorded__KeyVerdict() {
    let _ = |it: &recorded::KeyVerdict| { let recorded::KeyVerdict { key: _, operations: _, is_ok: _ } = it; };
    let _: fn(trace::TextAt, usize, Option<bool>) -> recorded::KeyVerdict = |key, operations, is_ok| recorded::KeyVerdict { key, operations, is_ok };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for recorded::KeyVerdict {} }
}

fn of_recorded__MicroOp() {
    let _ = |it: &recorded::MicroOp| match *it { recorded::MicroOp::Read(_, _) => {} recorded::MicroOp::Write(_, _) => {} recorded::MicroOp::Append(_, _) => {} };
    let _: fn(trace::TextAt, recorded::Value) -> recorded::MicroOp = recorded::MicroOp::Read;
    let _: fn(trace::TextAt, trace::TextAt) -> recorded::MicroOp = recorded::MicroOp::Write;
    let _: fn(trace::TextAt, trace::TextAt) -> recorded::MicroOp = recorded::MicroOp::Append;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for recorded::MicroOp {} }
}

fn of_recorded__Operation() {
    let _ = |it: &recorded::Operation| { let recorded::Operation { client: _, key: _, action: _, outcome: _, start: _, end: _ } = it; };
    let _: fn(trace::TextAt, trace::TextAt, recorded::Action, trace::Outcome, recorded::Stamp, Option<recorded::Stamp>) -> recorded::Operation = |client, key, action, outcome, start, end| recorded::Operation { client, key, action, outcome, start, end };
    { fn f(a0: &recorded::Operation) -> impl Iterator<Item = u32> + use<> { recorded::Operation::lines(a0) } }
    let _: fn(&recorded::Operation) -> Option<u64> = recorded::Operation::acknowledged;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for recorded::Operation {} }
}

fn of_recorded__Options() {
    let _ = |it: &recorded::Options| { let recorded::Options { format: _, data_type: _, initial: _, nil_matches_anything: _, failed_cas_found_another: _ } = it; };
    let _: fn(Option<recorded::Format>, Option<recorded::DataType>, Option<String>, Option<bool>, bool) -> recorded::Options = |format, data_type, initial, nil_matches_anything, failed_cas_found_another| recorded::Options { format, data_type, initial, nil_matches_anything, failed_cas_found_another };
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for recorded::Options {} }
}

fn of_recorded__Problem() {
    let _ = |it: &recorded::Problem| { let recorded::Problem { line: _, sentence: _, is_skipped: _ } = it; };
    let _: fn(u32, String, bool) -> recorded::Problem = |line, sentence, is_skipped| recorded::Problem { line, sentence, is_skipped };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for recorded::Problem {} }
}

fn of_recorded__Recording() {
    let _ = |it: &recorded::Recording| { let recorded::Recording { format: _, data_type: _, operations: _, texts: _, initial: _, suspect_nil_line: _, is_timed: _, problems: _, problem_count: _, skipped_count: _, assumptions: _ } = it; };
    let _: fn(Option<recorded::Format>, recorded::DataType, Vec<recorded::Operation>, trace::Texts, Option<trace::TextAt>, Option<u32>, bool, Vec<recorded::Problem>, usize, usize, Vec<String>) -> recorded::Recording = |format, data_type, operations, texts, initial, suspect_nil_line, is_timed, problems, problem_count, skipped_count, assumptions| recorded::Recording { format, data_type, operations, texts, initial, suspect_nil_line, is_timed, problems, problem_count, skipped_count, assumptions };
    let _: fn(&recorded::Recording, trace::TextAt) -> String = recorded::Recording::text;
    let _: fn(&recorded::Recording, &recorded::Value) -> String = recorded::Recording::value_text;
    let _: fn(&recorded::Recording, trace::TextAt) -> String = recorded::Recording::client_text;
    let _: fn(&recorded::Recording, u32) -> String = recorded::Recording::label;
    let _: fn(&recorded::Recording, u32) -> String = recorded::Recording::sentence;
    let _: fn(&recorded::Recording) -> Option<consistency::history::History> = recorded::Recording::history;
    let _: usize = recorded::Recording::MAX_PROBLEMS;
    let _: fn(&recorded::Recording) -> Vec<trace::TextAt> = recorded::Recording::clients;
    let _: fn(&recorded::Recording) -> Vec<trace::TextAt> = recorded::Recording::keys;
    { trait Is: Clone + Default + Send + Sync + std::fmt::Debug {} impl Is for recorded::Recording {} }
}

fn of_recorded__Report() {
    let _ = |it: &recorded::Report| { let recorded::Report { verdicts: _, keys: _, anomalies: _ } = it; };
    let _: fn(Vec<recorded::Verdict>, Vec<recorded::KeyVerdict>, Vec<&'static str>) -> recorded::Report = |verdicts, keys, anomalies| recorded::Report { verdicts, keys, anomalies };
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for recorded::Report {} }
}

fn of_recorded__Rule() {
    let _ = |it: &recorded::Rule| match *it { recorded::Rule::Linearizable => {} recorded::Rule::Sequential => {} recorded::Rule::Causal => {} recorded::Rule::FreshReads => {} recorded::Rule::ReadYourWrites => {} recorded::Rule::MonotonicReads => {} recorded::Rule::MonotonicWrites => {} recorded::Rule::WritesFollowReads => {} recorded::Rule::CounterBounds => {} recorded::Rule::NoLostElements => {} recorded::Rule::NoUnexpectedElements => {} recorded::Rule::NoDuplicateElements => {} recorded::Rule::NoStaleElements => {} recorded::Rule::StrictSerializable => {} recorded::Rule::Serializable => {} recorded::Rule::SnapshotIsolation => {} recorded::Rule::ReadCommitted => {} recorded::Rule::ReadUncommitted => {} recorded::Rule::ConstantTotal => {} recorded::Rule::NoNegativeBalances => {} };
    let _: recorded::Rule = recorded::Rule::Linearizable;
    let _: recorded::Rule = recorded::Rule::Sequential;
    let _: recorded::Rule = recorded::Rule::Causal;
    let _: recorded::Rule = recorded::Rule::FreshReads;
    let _: recorded::Rule = recorded::Rule::ReadYourWrites;
    let _: recorded::Rule = recorded::Rule::MonotonicReads;
    let _: recorded::Rule = recorded::Rule::MonotonicWrites;
    let _: recorded::Rule = recorded::Rule::WritesFollowReads;
    let _: recorded::Rule = recorded::Rule::CounterBounds;
    let _: recorded::Rule = recorded::Rule::NoLostElements;
    let _: recorded::Rule = recorded::Rule::NoUnexpectedElements;
    let _: recorded::Rule = recorded::Rule::NoDuplicateElements;
    let _: recorded::Rule = recorded::Rule::NoStaleElements;
    let _: recorded::Rule = recorded::Rule::StrictSerializable;
    let _: recorded::Rule = recorded::Rule::Serializable;
    let _: recorded::Rule = recorded::Rule::SnapshotIsolation;
    let _: recorded::Rule = recorded::Rule::ReadCommitted;
    let _: recorded::Rule = recorded::Rule::ReadUncommitted;
    let _: recorded::Rule = recorded::Rule::ConstantTotal;
    let _: recorded::Rule = recorded::Rule::NoNegativeBalances;
    let _: fn(recorded::Rule) -> &'static str = recorded::Rule::title;
    { const fn f(a0: recorded::Rule) -> &'static str { recorded::Rule::title(a0) } }
    let _: fn(recorded::Rule) -> &'static str = recorded::Rule::meaning;
    { const fn f(a0: recorded::Rule) -> &'static str { recorded::Rule::meaning(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for recorded::Rule {} }
    { trait Is: From<recorded::Rule> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum recorded::Rule> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_recorded__Stamp() {
    let _ = |it: &recorded::Stamp| { let recorded::Stamp { rank: _, time_ns: _, line: _ } = it; };
    let _: fn(u64, u64, u32) -> recorded::Stamp = |rank, time_ns, line| recorded::Stamp { rank, time_ns, line };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for recorded::Stamp {} }
}

fn of_recorded__Step() {
    let _ = |it: &recorded::Step| { let recorded::Step { operation: _, sentence: _ } = it; };
    let _: fn(u32, String) -> recorded::Step = |operation, sentence| recorded::Step { operation, sentence };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for recorded::Step {} }
}

fn of_recorded__Value() {
    let _ = |it: &recorded::Value| match *it { recorded::Value::Unknown => {} recorded::Value::Nil => {} recorded::Value::One(_) => {} recorded::Value::Many(_) => {} };
    let _: recorded::Value = recorded::Value::Unknown;
    let _: recorded::Value = recorded::Value::Nil;
    let _: fn(trace::TextAt) -> recorded::Value = recorded::Value::One;
    let _: fn(Vec<trace::TextAt>) -> recorded::Value = recorded::Value::Many;
    let _: for<'this> fn(&'this recorded::Value) -> &'this [trace::TextAt] = recorded::Value::elements;
    { trait Is: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for recorded::Value {} }
}

fn of_recorded__Verdict() {
    let _ = |it: &recorded::Verdict| { let recorded::Verdict { rule: _, finding: _, sentence: _ } = it; };
    let _: fn(recorded::Rule, recorded::Finding, String) -> recorded::Verdict = |rule, finding, sentence| recorded::Verdict { rule, finding, sentence };
    let _: fn(&recorded::Verdict) -> Option<bool> = recorded::Verdict::is_ok;
    { const fn f(a0: &recorded::Verdict) -> Option<bool> { recorded::Verdict::is_ok(a0) } }
    let _: for<'this> fn(&'this recorded::Verdict) -> Option<&'this recorded::Contradiction> = recorded::Verdict::contradiction;
    { const fn f<'this>(a0: &'this recorded::Verdict) -> Option<&'this recorded::Contradiction> { recorded::Verdict::contradiction(a0) } }
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for recorded::Verdict {} }
}

fn of_recorded__judge() {
    { async fn f(a0: &recorded::Recording, a1: &util::Pace) -> recorded::Report { recorded::judge(a0, a1).await } }
}

fn of_recorded__read() {
    { async fn f(a0: &str, a1: &recorded::Options, a2: &util::Pace) -> recorded::Recording { recorded::read(a0, a1, a2).await } }
}

fn of_resharding() {
    { use quorate_core::resharding::Audit; }
    { use quorate_core::resharding::Bug; }
    { use quorate_core::resharding::Ending; }
    { use quorate_core::resharding::FULL_SPEED_MB; }
    { use quorate_core::resharding::MoveRun; }
    { use quorate_core::resharding::Operation; }
    { use quorate_core::resharding::Pause; }
    { use quorate_core::resharding::Phase; }
    { use quorate_core::resharding::Point; }
    { use quorate_core::resharding::ROUTING_NS; }
    { use quorate_core::resharding::Redirects; }
    { use quorate_core::resharding::Reply; }
    { use quorate_core::resharding::Request; }
    { use quorate_core::resharding::Setup; }
    { use quorate_core::resharding::Side; }
    { use quorate_core::resharding::Span; }
    { use quorate_core::resharding::TELLING_NS; }
}

fn of_resharding__Audit() {
    let _ = |it: &resharding::Audit| { let resharding::Audit { writes: _, reads: _, wrong_reads: _, missing: _, doubled: _, undeleted: _ } = it; };
    let _: fn(u32, u32, u32, u32, u32, u32) -> resharding::Audit = |writes, reads, wrong_reads, missing, doubled, undeleted| resharding::Audit { writes, reads, wrong_reads, missing, doubled, undeleted };
    let _: fn(&[resharding::Request], u32) -> resharding::Audit = resharding::Audit::of;
    let _: fn(&resharding::Audit) -> bool = resharding::Audit::kept_all_writes;
    { const fn f(a0: &resharding::Audit) -> bool { resharding::Audit::kept_all_writes(a0) } }
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for resharding::Audit {} }
}

fn of_resharding__Bug() {
    let _ = |it: &resharding::Bug| match *it { resharding::Bug::CapturesLate => {} resharding::Bug::ReplaysTwice => {} resharding::Bug::SkipsDrain => {} resharding::Bug::ReleasesEarly => {} resharding::Bug::IgnoresVersion => {} resharding::Bug::NoWayBack => {} resharding::Bug::CountsRows => {} resharding::Bug::BackfillOverwrites => {} resharding::Bug::NeverAsks => {} };
    let _: resharding::Bug = resharding::Bug::CapturesLate;
    let _: resharding::Bug = resharding::Bug::ReplaysTwice;
    let _: resharding::Bug = resharding::Bug::SkipsDrain;
    let _: resharding::Bug = resharding::Bug::ReleasesEarly;
    let _: resharding::Bug = resharding::Bug::IgnoresVersion;
    let _: resharding::Bug = resharding::Bug::NoWayBack;
    let _: resharding::Bug = resharding::Bug::CountsRows;
    let _: resharding::Bug = resharding::Bug::BackfillOverwrites;
    let _: resharding::Bug = resharding::Bug::NeverAsks;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for resharding::Bug {} }
    { trait Is: From<resharding::Bug> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum resharding::Bug> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_resharding__Ending() {
    let _ = |it: &resharding::Ending| match *it { resharding::Ending::Moved => {} resharding::Ending::RolledBack => {} resharding::Ending::CalledOff => {} resharding::Ending::DiskFull => {} resharding::Ending::NeverCaughtUp => {} resharding::Ending::TooSlow => {} };
    let _: resharding::Ending = resharding::Ending::Moved;
    let _: resharding::Ending = resharding::Ending::RolledBack;
    let _: resharding::Ending = resharding::Ending::CalledOff;
    let _: resharding::Ending = resharding::Ending::DiskFull;
    let _: resharding::Ending = resharding::Ending::NeverCaughtUp;
    let _: resharding::Ending = resharding::Ending::TooSlow;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for resharding::Ending {} }
}

fn of_resharding__FULL_SPEED_MB() {
    let _: u32 = resharding::FULL_SPEED_MB;
}

fn of_resharding__MoveRun() {
    let _ = |it: &resharding::MoveRun| { let resharding::MoveRun { setup: _, ending: _, phases: _, points: _, pauses: _, outage: _, overloads: _, refused: _, deleted_ns: _, differing: _, redirects: _, history: _ } = it; };
    let _: fn(resharding::Setup, resharding::Ending, Vec<(resharding::Phase, resharding::Span)>, Vec<resharding::Point>, Vec<resharding::Pause>, Option<resharding::Span>, Vec<resharding::Span>, u64, Option<u64>, Option<u32>, resharding::Redirects, Vec<resharding::Request>) -> resharding::MoveRun = |setup, ending, phases, points, pauses, outage, overloads, refused, deleted_ns, differing, redirects, history| resharding::MoveRun { setup, ending, phases, points, pauses, outage, overloads, refused, deleted_ns, differing, redirects, history };
    let _: fn(&resharding::Setup) -> resharding::MoveRun = resharding::MoveRun::new;
    let _: fn(&resharding::MoveRun) -> u64 = resharding::MoveRun::until_ns;
    let _: fn(&resharding::MoveRun, resharding::Phase) -> Option<resharding::Span> = resharding::MoveRun::phase;
    let _: for<'this> fn(&'this resharding::MoveRun, resharding::Side) -> Option<&'this resharding::Pause> = resharding::MoveRun::switch_to;
    let _: fn(&resharding::MoveRun) -> u64 = resharding::MoveRun::most_changes;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + util::Encode {} impl Is for resharding::MoveRun {} }
}

fn of_resharding__Operation() {
    let _ = |it: &resharding::Operation| match *it { resharding::Operation::Read => {} resharding::Operation::Append(_) => {} resharding::Operation::Delete => {} };
    let _: resharding::Operation = resharding::Operation::Read;
    let _: fn(u32) -> resharding::Operation = resharding::Operation::Append;
    let _: resharding::Operation = resharding::Operation::Delete;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for resharding::Operation {} }
}

fn of_resharding__Pause() {
    let _ = |it: &resharding::Pause| { let resharding::Pause { span: _, held: _, switched_to: _ } = it; };
    let _: fn(resharding::Span, u64, Option<resharding::Side>) -> resharding::Pause = |span, held, switched_to| resharding::Pause { span, held, switched_to };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for resharding::Pause {} }
}

fn of_resharding__Phase() {
    let _ = |it: &resharding::Phase| match *it { resharding::Phase::SetUp => {} resharding::Phase::Copy => {} resharding::Phase::CatchUp => {} resharding::Phase::Switch => {} resharding::Phase::Verify => {} resharding::Phase::CleanUp => {} resharding::Phase::RollBack => {} resharding::Phase::Stop => {} };
    let _: resharding::Phase = resharding::Phase::SetUp;
    let _: resharding::Phase = resharding::Phase::Copy;
    let _: resharding::Phase = resharding::Phase::CatchUp;
    let _: resharding::Phase = resharding::Phase::Switch;
    let _: resharding::Phase = resharding::Phase::Verify;
    let _: resharding::Phase = resharding::Phase::CleanUp;
    let _: resharding::Phase = resharding::Phase::RollBack;
    let _: resharding::Phase = resharding::Phase::Stop;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for resharding::Phase {} }
}

fn of_resharding__Point() {
    let _ = |it: &resharding::Point| { let resharding::Point { at_ns: _, copied: _, backlog: _ } = it; };
    let _: fn(u64, u64, u64) -> resharding::Point = |at_ns, copied, backlog| resharding::Point { at_ns, copied, backlog };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for resharding::Point {} }
}

fn of_resharding__ROUTING_NS() {
    let _: u64 = resharding::ROUTING_NS;
}

fn of_resharding__Redirects() {
    let _ = |it: &resharding::Redirects| { let resharding::Redirects { once: _, for_good: _ } = it; };
    let _: fn(u32, u32) -> resharding::Redirects = |once, for_good| resharding::Redirects { once, for_good };
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for resharding::Redirects {} }
}

fn of_resharding__Reply() {
    let _ = |it: &resharding::Reply| match *it { resharding::Reply::Acknowledged => {} resharding::Reply::Row(_) => {} resharding::Reply::Refused => {} };
    let _: resharding::Reply = resharding::Reply::Acknowledged;
    let _: fn(Vec<u32>) -> resharding::Reply = resharding::Reply::Row;
    let _: resharding::Reply = resharding::Reply::Refused;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for resharding::Reply {} }
}

fn of_resharding__Request() {
    let _ = |it: &resharding::Request| { let resharding::Request { key: _, operation: _, span: _, reply: _ } = it; };
    let _: fn(usize, resharding::Operation, resharding::Span, resharding::Reply) -> resharding::Request = |key, operation, span, reply| resharding::Request { key, operation, span, reply };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for resharding::Request {} }
}

fn of_resharding__Setup() {
    let _ = |it: &resharding::Setup| { let resharding::Setup { options: _, size_mb: _, mb_per_s: _, nodes: _, rate: _, writes_ppm: _, capacity: _, routers: _, outage_ns: _, rows: _, requests: _, seed: _, bug: _ } = it; };
    let _: fn(scenario::MoveOptions, u32, u32, u32, u32, u32, u32, u32, u64, u32, u32, u64, Option<resharding::Bug>) -> resharding::Setup = |options, size_mb, mb_per_s, nodes, rate, writes_ppm, capacity, routers, outage_ns, rows, requests, seed, bug| resharding::Setup { options, size_mb, mb_per_s, nodes, rate, writes_ppm, capacity, routers, outage_ns, rows, requests, seed, bug };
    let _: fn(&scenario::Scenario) -> resharding::Setup = resharding::Setup::new;
    let _: fn(&resharding::Setup) -> u64 = resharding::Setup::size_bytes;
    let _: fn(&resharding::Setup) -> u64 = resharding::Setup::copy_bytes_per_s;
    let _: fn(&resharding::Setup, u64) -> u64 = resharding::Setup::writes_among;
    let _: fn(&resharding::Setup) -> u64 = resharding::Setup::writes_per_s;
    let _: fn(&resharding::Setup) -> u64 = resharding::Setup::room;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for resharding::Setup {} }
}

fn of_resharding__Side() {
    let _ = |it: &resharding::Side| match *it { resharding::Side::Old => {} resharding::Side::New => {} };
    let _: resharding::Side = resharding::Side::Old;
    let _: resharding::Side = resharding::Side::New;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for resharding::Side {} }
}

fn of_resharding__Span() {
    let _ = |it: &resharding::Span| { let resharding::Span { from_ns: _, to_ns: _ } = it; };
    let _: fn(u64, u64) -> resharding::Span = |from_ns, to_ns| resharding::Span { from_ns, to_ns };
    let _: fn(resharding::Span) -> u64 = resharding::Span::ns;
    { const fn f(a0: resharding::Span) -> u64 { resharding::Span::ns(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for resharding::Span {} }
}

fn of_resharding__TELLING_NS() {
    let _: u64 = resharding::TELLING_NS;
}

fn of_results() {
    { use quorate_core::results::Candidacy; }
    { use quorate_core::results::ComparedScheme; }
    { use quorate_core::results::Customers; }
    { use quorate_core::results::Document; }
    { use quorate_core::results::Engines; }
    { use quorate_core::results::FailureSets; }
    { use quorate_core::results::FollowedKey; }
    { use quorate_core::results::Health; }
    { use quorate_core::results::HomeComparison; }
    { use quorate_core::results::Locality; }
    { use quorate_core::results::Merging; }
    { use quorate_core::results::NodeOwnership; }
    { use quorate_core::results::PartitionLayout; }
    { use quorate_core::results::Racks; }
    { use quorate_core::results::RaftGroup; }
    { use quorate_core::results::RaftOutage; }
    { use quorate_core::results::RaftRun; }
    { use quorate_core::results::Run; }
    { use quorate_core::results::SAMPLE_KEYS; }
    { use quorate_core::results::SchemeScore; }
    { use quorate_core::results::ServerState; }
    { use quorate_core::results::SetCount; }
    { use quorate_core::results::SimulatedReplicas; }
    { use quorate_core::results::Simulation; }
    { use quorate_core::results::Simulations; }
    { use quorate_core::results::Theory; }
    { use quorate_core::results::WriteCost; }
    { use quorate_core::results::balanced_tokens; }
    { use quorate_core::results::compare_schemes; }
    { use quorate_core::results::level_of; }
    { use quorate_core::results::place_numbered; }
}

fn of_results__Candidacy() {
    let _ = |it: &results::Candidacy| { let results::Candidacy { server: _, at_ns: _, term: _, campaign: _, votes: _, refusals: _, won_ns: _ } = it; };
    let _: fn(protocol::consensus::ServerId, u64, u64, protocol::consensus::Campaign, protocol::consensus::Servers, Vec<(u64, protocol::consensus::ServerId, protocol::consensus::Refusal)>, Option<u64>) -> results::Candidacy = |server, at_ns, term, campaign, votes, refusals, won_ns| results::Candidacy { server, at_ns, term, campaign, votes, refusals, won_ns };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for results::Candidacy {} }
}

fn of_results__ComparedScheme() {
    let _ = |it: &results::ComparedScheme| match *it { results::ComparedScheme::Mod => {} results::ComparedScheme::Ring => {} results::ComparedScheme::FixedPartitions => {} results::ComparedScheme::Proportional => {} results::ComparedScheme::DynamicRanges => {} results::ComparedScheme::Directory => {} results::ComparedScheme::Jump => {} results::ComparedScheme::Rendezvous => {} results::ComparedScheme::Maglev => {} results::ComparedScheme::MultiProbe => {} results::ComparedScheme::BoundedLoads => {} };
    let _: results::ComparedScheme = results::ComparedScheme::Mod;
    let _: results::ComparedScheme = results::ComparedScheme::Ring;
    let _: results::ComparedScheme = results::ComparedScheme::FixedPartitions;
    let _: results::ComparedScheme = results::ComparedScheme::Proportional;
    let _: results::ComparedScheme = results::ComparedScheme::DynamicRanges;
    let _: results::ComparedScheme = results::ComparedScheme::Directory;
    let _: results::ComparedScheme = results::ComparedScheme::Jump;
    let _: results::ComparedScheme = results::ComparedScheme::Rendezvous;
    let _: results::ComparedScheme = results::ComparedScheme::Maglev;
    let _: results::ComparedScheme = results::ComparedScheme::MultiProbe;
    let _: results::ComparedScheme = results::ComparedScheme::BoundedLoads;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for results::ComparedScheme {} }
}

fn of_results__Customers() {
    let _ = |it: &results::Customers| { let results::Customers { shares_ppm: _, hashed: _, placed: _ } = it; };
    let _: fn(Vec<u32>, Vec<util::NodeId>, Vec<util::NodeId>) -> results::Customers = |shares_ppm, hashed, placed| results::Customers { shares_ppm, hashed, placed };
    let _: fn(&scenario::Cluster, u32, &[(u32, util::NodeId)]) -> results::Customers = results::Customers::new;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for results::Customers {} }
}

fn of_results__Document() {
    let _ = |it: &results::Document| { let results::Document { likes: _, cart: _, text: _, pn_counter: _, g_set: _, two_phase_set: _, lww_map: _, lww_register: _, mv_register: _ } = it; };
    let _: fn(crdt::GCounter, crdt::OrSet, crdt::Rga, crdt::PnCounter, crdt::GSet, crdt::TwoPhaseSet, crdt::LwwMap, crdt::LwwRegister, crdt::MvRegister) -> results::Document = |likes, cart, text, pn_counter, g_set, two_phase_set, lww_map, lww_register, mv_register| results::Document { likes, cart, text, pn_counter, g_set, two_phase_set, lww_map, lww_register, mv_register };
    { trait Is: Clone + Default + Send + Sync + std::fmt::Debug {} impl Is for results::Document {} }
}

fn of_results__Engines() {
    let _: results::Engines = results::Engines::NONE;
    let _: results::Engines = results::Engines::SIMULATOR;
    let _: results::Engines = results::Engines::RACKS;
    let _: results::Engines = results::Engines::ALL;
    let _: fn(results::Engines, results::Engines) -> results::Engines = results::Engines::and;
    { trait Is: Clone + Copy + Send + Sync + std::fmt::Debug {} impl Is for results::Engines {} }
}

fn of_results__FailureSets() {
    let _ = |it: &results::FailureSets| { let results::FailureSets { nodes: _, racks: _, pairs: _, triples: _, smallest: _, critical_nodes: _, critical_racks: _ } = it; };
    let _: fn(results::SetCount, results::SetCount, Option<results::SetCount>, Option<results::SetCount>, Vec<u32>, Vec<u32>, Vec<u32>) -> results::FailureSets = |nodes, racks, pairs, triples, smallest, critical_nodes, critical_racks| results::FailureSets { nodes, racks, pairs, triples, smallest, critical_nodes, critical_racks };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for results::FailureSets {} }
}

fn of_results__FollowedKey() {
    let _ = |it: &results::FollowedKey| { let results::FollowedKey { value: _, walk: _, replicas: _, replicas_before: _, home_replicas: _ } = it; };
    let _: fn(hash::HashValue, Vec<partition::WalkStep>, Vec<util::NodeId>, Vec<util::NodeId>, Vec<util::NodeId>) -> results::FollowedKey = |value, walk, replicas, replicas_before, home_replicas| results::FollowedKey { value, walk, replicas, replicas_before, home_replicas };
    let _: fn(&results::FollowedKey) -> Option<util::NodeId> = results::FollowedKey::owner;
    let _: fn(&results::FollowedKey, util::NodeId) -> Option<usize> = results::FollowedKey::replica_number;
    { trait Is: Clone + Send + Sync + std::fmt::Debug + util::Encode {} impl Is for results::FollowedKey {} }
}

fn of_results__Health() {
    let _ = |it: &results::Health| match *it { results::Health::Fine => {} results::Health::Fewer => {} results::Health::Unavailable => {} results::Health::Offline => {} };
    let _: results::Health = results::Health::Fine;
    let _: results::Health = results::Health::Fewer;
    let _: results::Health = results::Health::Unavailable;
    let _: results::Health = results::Health::Offline;
    let _: [results::Health; 4] = results::Health::ALL;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for results::Health {} }
}

fn of_results__HomeComparison() {
    let _ = |it: &results::HomeComparison| { let results::HomeComparison { several_leaders: _, one_home: _ } = it; };
    let _: fn(results::WriteCost, results::WriteCost) -> results::HomeComparison = |several_leaders, one_home| results::HomeComparison { several_leaders, one_home };
    let _: usize = results::HomeComparison::USERS;
    let _: usize = results::HomeComparison::WRITES;
    let _: usize = results::HomeComparison::INTERVAL_MS;
    let _: fn(&scenario::Scenario, results::Locality) -> Option<results::HomeComparison> = results::HomeComparison::new;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for results::HomeComparison {} }
}

fn of_results__Locality() {
    let _ = |it: &results::Locality| match *it { results::Locality::AtHome => {} results::Locality::Moved => {} results::Locality::Shared => {} };
    let _: results::Locality = results::Locality::AtHome;
    let _: results::Locality = results::Locality::Moved;
    let _: results::Locality = results::Locality::Shared;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for results::Locality {} }
}

fn of_results__Merging() {
    let _ = |it: &results::Merging| { let results::Merging { start: _, copies: _, merged: _, changes: _, text_ops: _, syncs: _ } = it; };
    let _: fn(results::Document, [results::Document; 2], results::Document, Vec<(usize, scenario::OfflineChange)>, [Vec<crdt::TextOp>; 2], u32) -> results::Merging = |start, copies, merged, changes, text_ops, syncs| results::Merging { start, copies, merged, changes, text_ops, syncs };
    let _: fn(&scenario::MergingOptions) -> results::Merging = results::Merging::new;
    let _: fn(&results::Merging, scenario::DataKind) -> usize = results::Merging::last_writer;
    let _: fn(&results::Merging, scenario::MergeMethod) -> u64 = results::Merging::likes;
    let _: for<'this> fn(&'this results::Merging, scenario::MergeMethod) -> Vec<&'this str> = results::Merging::cart;
    let _: fn(&results::Merging, scenario::MergeMethod) -> [String; 2] = results::Merging::texts;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for results::Merging {} }
}

fn of_results__NodeOwnership() {
    let _ = |it: &results::NodeOwnership| { let results::NodeOwnership { id: _, now: _, before: _ } = it; };
    let _: fn(util::NodeId, Option<util::Share>, Option<util::Share>) -> results::NodeOwnership = |id, now, before| results::NodeOwnership { id, now, before };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for results::NodeOwnership {} }
}

fn of_results__PartitionLayout() {
    let _: for<'this> fn(&'this results::PartitionLayout) -> &'this scenario::Cluster = results::PartitionLayout::cluster;
    { const fn f<'this>(a0: &'this results::PartitionLayout) -> &'this scenario::Cluster { results::PartitionLayout::cluster(a0) } }
    let _: for<'this> fn(&'this results::PartitionLayout) -> &'this topology::Topology = results::PartitionLayout::topology;
    { const fn f<'this>(a0: &'this results::PartitionLayout) -> &'this topology::Topology { results::PartitionLayout::topology(a0) } }
    let _: for<'this> fn(&'this results::PartitionLayout) -> &'this placement::Table = results::PartitionLayout::table;
    { const fn f<'this>(a0: &'this results::PartitionLayout) -> &'this placement::Table { results::PartitionLayout::table(a0) } }
    let _: for<'this> fn(&'this results::PartitionLayout) -> &'this placement::Copies = results::PartitionLayout::copies;
    { const fn f<'this>(a0: &'this results::PartitionLayout) -> &'this placement::Copies { results::PartitionLayout::copies(a0) } }
    let _: for<'this> fn(&'this results::PartitionLayout) -> &'this [util::Count] = results::PartitionLayout::weights;
    let _: for<'this> fn(&'this results::PartitionLayout, u32) -> &'this [u32] = results::PartitionLayout::held_by;
    let _: fn(&results::PartitionLayout, u32) -> u32 = results::PartitionLayout::shared_in;
    let _: fn(&results::PartitionLayout, u32) -> (u32, u32) = results::PartitionLayout::copies_in;
    let _: for<'this> fn(&'this results::PartitionLayout) -> Option<&'this placement::PlacementError> = results::PartitionLayout::fault;
    { const fn f<'this>(a0: &'this results::PartitionLayout) -> Option<&'this placement::PlacementError> { results::PartitionLayout::fault(a0) } }
    let _: fn(&results::PartitionLayout) -> &'static real_systems::placement::PlacementModel = results::PartitionLayout::system;
    let _: fn(&results::PartitionLayout, u32) -> util::NodeId = results::PartitionLayout::node;
    let _: fn(&results::PartitionLayout, util::NodeId) -> Option<u32> = results::PartitionLayout::place_of;
    let _: fn(&results::PartitionLayout, &[u8]) -> Option<usize> = results::PartitionLayout::partition_of;
    let _: fn(&results::PartitionLayout, usize) -> Option<(u16, u16)> = results::PartitionLayout::slots;
    let _: for<'this> fn(&'this results::PartitionLayout, usize) -> Option<(Option<&'this str>, Option<&'this str>)> = results::PartitionLayout::key_range;
    let _: fn(&results::PartitionLayout) -> Vec<u32> = results::PartitionLayout::masters;
    let _: fn(&results::PartitionLayout, fault_tolerance::Grain, &[(quorum::Level, quorum::Operation)], &[bool]) -> fault_tolerance::Breaking = results::PartitionLayout::breaking;
    let _: for<'this> fn(&'this results::PartitionLayout) -> Option<&'this partition::Assignment> = results::PartitionLayout::assignment;
    { const fn f<'this>(a0: &'this results::PartitionLayout) -> Option<&'this partition::Assignment> { results::PartitionLayout::assignment(a0) } }
    let _: fn(&results::PartitionLayout, &results::PartitionLayout) -> Vec<partition::Move> = results::PartitionLayout::moves_from;
    let _: fn(&results::PartitionLayout, &scenario::Cluster) -> Vec<bool> = results::PartitionLayout::down;
    { fn f(a0: &results::PartitionLayout, a1: util::Unit) -> impl Iterator<Item = u32> { results::PartitionLayout::places_in(a0, a1) } }
    let _: fn(&results::PartitionLayout, &results::PartitionLayout) -> Option<util::Share> = results::PartitionLayout::copied_from;
    { trait Is: Clone + Send + Sync + std::fmt::Debug + util::Encode {} impl Is for results::PartitionLayout {} }
}

fn of_results__Racks() {
    let _: for<'this> fn(&'this results::Racks) -> &'this scenario::Cluster = results::Racks::cluster;
    { const fn f<'this>(a0: &'this results::Racks) -> &'this scenario::Cluster { results::Racks::cluster(a0) } }
    let _: for<'this> fn(&'this results::Racks) -> &'this results::PartitionLayout = results::Racks::layout;
    let _: for<'this> fn(&'this results::Racks) -> &'this placement::Table = results::Racks::table;
    let _: fn(&results::Racks) -> usize = results::Racks::len;
    let _: fn(&results::Racks) -> bool = results::Racks::is_empty;
    let _: fn(&results::Racks) -> quorum::Level = results::Racks::level;
    { const fn f(a0: &results::Racks) -> quorum::Level { results::Racks::level(a0) } }
    let _: fn(&results::Racks) -> [quorum::Level; 2] = results::Racks::levels;
    let _: fn(&results::Racks) -> bool = results::Racks::is_split;
    { const fn f(a0: &results::Racks) -> bool { results::Racks::is_split(a0) } }
    let _: fn(&results::Racks, usize) -> results::Health = results::Racks::health;
    let _: fn(&results::Racks, results::Health) -> u32 = results::Racks::count;
    { const fn f(a0: &results::Racks, a1: results::Health) -> u32 { results::Racks::count(a0, a1) } }
    let _: fn(&results::Racks, usize) -> Option<u32> = results::Racks::leader;
    let _: fn(&results::Racks, usize) -> (u32, u32) = results::Racks::copies;
    let _: fn(&results::Racks, u32) -> bool = results::Racks::is_on;
    let _: fn(&results::Racks, util::Unit) -> bool = results::Racks::has_power;
    let _: for<'this> fn(&'this results::Racks) -> &'this fault_tolerance::Survival = results::Racks::survival;
    { const fn f<'this>(a0: &'this results::Racks) -> &'this fault_tolerance::Survival { results::Racks::survival(a0) } }
    let _: fn(&results::Racks) -> Option<fault_tolerance::Outage> = results::Racks::outage;
    { const fn f(a0: &results::Racks) -> Option<fault_tolerance::Outage> { results::Racks::outage(a0) } }
    let _: fn(&results::Racks, quorum::Level) -> fault_tolerance::LevelAvailability = results::Racks::at;
    let _: fn(&results::Racks) -> Vec<fault_tolerance::LevelAvailability> = results::Racks::level_availability;
    let _: for<'this> fn(&'this results::Racks) -> &'this fault_tolerance::Loads = results::Racks::loads;
    { const fn f<'this>(a0: &'this results::Racks) -> &'this fault_tolerance::Loads { results::Racks::loads(a0) } }
    let _: fn(&results::Racks, u32) -> u32 = results::Racks::leads;
    let _: for<'this> fn(&'this results::Racks) -> Option<&'this results::FailureSets> = results::Racks::failure_sets;
    let _: for<'this> fn(&'this results::Racks) -> Option<&'this results::FailureSets> = results::Racks::further_failure_sets;
    { const fn f<'this>(a0: &'this results::Racks) -> Option<&'this results::FailureSets> { results::Racks::further_failure_sets(a0) } }
    let _: fn(&results::Racks) -> Option<usize> = results::Racks::followed;
    { const fn f(a0: &results::Racks) -> Option<usize> { results::Racks::followed(a0) } }
    let _: fn(&results::Racks, u32) -> util::NodeId = results::Racks::node;
    { fn f(a0: &results::Racks, a1: u32) -> impl Iterator<Item = usize> { results::Racks::partitions_on(a0, a1) } }
    let _: fn(&results::Racks, u32) -> u32 = results::Racks::neighbours;
    let _: fn(&results::Racks, &[util::Unit]) -> results::Racks = results::Racks::with_only_off;
    let _: fn(&results::Racks, results::Health) -> util::Share = results::Racks::share;
    let _: fn(&results::Racks, topology::Site) -> usize = results::Racks::shared_in;
    let _: fn(&results::Racks, usize, u32) -> bool = results::Racks::shares_rack;
    let _: fn(&results::Racks, &results::Racks) -> bool = results::Racks::has_same_placement;
    { trait Is: Clone + Send + Sync + std::fmt::Debug + util::Encode {} impl Is for results::Racks {} }
}

fn of_results__RaftGroup() {
    let _: fn(&results::RaftGroup) -> *const util::PartitionId = |it| &raw const it.partition;
    let _: fn(&results::RaftGroup) -> *const protocol::consensus::Servers = |it| &raw const it.members;
    let _: fn(&results::RaftGroup) -> *const Vec<(u64, Option<protocol::consensus::ServerId>)> = |it| &raw const it.leaders;
    let _: fn(&results::RaftGroup) -> *const Vec<results::RaftOutage> = |it| &raw const it.outages;
    let _: fn(&results::RaftGroup, u64) -> Option<protocol::consensus::ServerId> = results::RaftGroup::leader;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for results::RaftGroup {} }
}

fn of_results__RaftOutage() {
    let _ = |it: &results::RaftOutage| { let results::RaftOutage { from_ns: _, leader: _, term: _, end: _ } = it; };
    let _: fn(u64, protocol::consensus::ServerId, u64, Option<(u64, protocol::consensus::ServerId)>) -> results::RaftOutage = |from_ns, leader, term, end| results::RaftOutage { from_ns, leader, term, end };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for results::RaftOutage {} }
}

fn of_results__RaftRun() {
    let _: fn(&results::RaftRun) -> *const protocol::consensus::Algorithm = |it| &raw const it.algorithm;
    let _: fn(&results::RaftRun) -> *const trace::Trace = |it| &raw const it.trace;
    let _: fn(&results::RaftRun) -> *const util::PartitionId = |it| &raw const it.partition;
    let _: fn(&results::RaftRun) -> *const Vec<results::RaftGroup> = |it| &raw const it.others;
    let _: fn(&results::RaftRun) -> *const Vec<(u64, protocol::consensus::ServerId, protocol::consensus::Event)> = |it| &raw const it.events;
    let _: fn(&results::RaftRun) -> *const Vec<(u64, protocol::consensus::Entry)> = |it| &raw const it.committed;
    let _: fn(&results::RaftRun) -> *const Option<(u64, protocol::consensus::Breach)> = |it| &raw const it.breach;
    let _: fn(&results::RaftRun) -> Vec<results::Candidacy> = results::RaftRun::candidacies;
    let _: fn(&results::RaftRun) -> results::RaftGroup = results::RaftRun::group;
    let _: fn(&mut results::RaftRun) = results::RaftRun::forget_other_groups;
    let _: fn(&results::RaftRun) -> Vec<results::RaftOutage> = results::RaftRun::outages;
    let _: fn(&results::RaftRun) -> u64 = results::RaftRun::unled_ns;
    let _: fn(&results::RaftRun) -> Vec<consistency::Verdict> = results::RaftRun::verdicts;
    let _: fn(&results::RaftRun, trace::OpAt) -> Option<u64> = results::RaftRun::commit_index;
    let _: fn(&results::RaftRun) -> consistency::Fates = results::RaftRun::fates;
    let _: fn(&results::RaftRun) -> metrics::StepFunction<u32> = results::RaftRun::writes_at_risk;
    let _: fn(&results::RaftRun) -> metrics::MessageCost = results::RaftRun::write_cost;
    let _: fn(&scenario::Scenario, Option<protocol::raft::Bug>) -> Result<results::RaftRun, String> = results::RaftRun::new;
    let _: fn(&scenario::Scenario, Option<protocol::consensus::PlantedBug>) -> Result<results::RaftRun, String> = results::RaftRun::with_bug;
    let _: fn(&results::RaftRun) -> protocol::consensus::Servers = results::RaftRun::servers;
    let _: fn(&results::RaftRun, protocol::consensus::ServerId) -> trace::ActorAt = results::RaftRun::actor;
    let _: for<'this> fn(&'this results::RaftRun, protocol::consensus::ServerId) -> &'this [(u64, results::ServerState)] = results::RaftRun::history;
    let _: for<'this> fn(&'this results::RaftRun, protocol::consensus::ServerId, u64) -> &'this results::ServerState = results::RaftRun::state;
    let _: fn(&results::RaftRun, trace::OpAt) -> Option<u64> = results::RaftRun::commit_ns;
    { trait Is: Clone + std::fmt::Debug {} impl Is for results::RaftRun {} }
}

fn of_results__Run() {
    let _: fn(&results::Run) -> workload::KeyCloud = results::Run::generated_keys;
    let _: fn(&results::Run, &workload::KeyCloud) -> Option<Vec<(util::NodeId, u32)>> = results::Run::keys_per_node;
    let _: fn(&results::Run, &workload::KeyCloud) -> Option<u32> = results::Run::keys_moved;
    let _: fn(scenario::Scenario) -> results::Run = results::Run::new;
    let _: fn(results::Engines, scenario::Scenario) -> results::Run = results::Run::with;
    let _: fn(&results::Run, results::Engines) -> results::Run = results::Run::add;
    let _: fn(&results::Run, results::Engines) -> bool = results::Run::has;
    { const fn f(a0: &results::Run, a1: results::Engines) -> bool { results::Run::has(a0, a1) } }
    let _: fn(&results::Run, scenario::Scenario) -> results::Run = results::Run::next;
    { async fn f(a0: &results::Run, a1: results::Engines, a2: scenario::Scenario, a3: &util::Pace) -> results::Run { results::Run::next_with(a0, a1, a2, a3).await } }
    let _: for<'this> fn(&'this results::Run) -> Option<&'this results::Simulations> = results::Run::simulations;
    let _: fn(&results::Run, u64) -> Option<u64> = results::Run::next_leader_ns;
    let _: fn(&results::Run, &results::Run) -> bool = results::Run::has_same_simulations;
    let _: for<'this> fn(&'this results::Run) -> Option<&'this results::Racks> = results::Run::racks;
    let _: for<'this> fn(&'this results::Run) -> Option<&'this results::Racks> = results::Run::racks_before;
    let _: for<'this> fn(&'this results::Run) -> Option<&'this results::Racks> = results::Run::racks_other;
    let _: for<'this> fn(&'this results::Run) -> &'this scenario::Scenario = results::Run::scenario;
    { const fn f<'this>(a0: &'this results::Run) -> &'this scenario::Scenario { results::Run::scenario(a0) } }
    let _: for<'this> fn(&'this results::Run) -> &'this partition::Ring = results::Run::ring;
    let _: for<'this> fn(&'this results::Run) -> &'this partition::Ring = results::Run::ring_before;
    let _: fn(&results::Run, &results::Run) -> bool = results::Run::has_same_rings;
    let _: fn(&results::Run) -> bool = results::Run::changed_hash;
    let _: for<'this> fn(&'this results::Run) -> Option<&'this partition::Modulo> = results::Run::modulo;
    let _: for<'this> fn(&'this results::Run) -> Option<&'this partition::Modulo> = results::Run::modulo_before;
    let _: for<'this> fn(&'this results::Run) -> &'this partition::movement::Movement<util::NodeId> = results::Run::movement;
    let _: fn(&results::Run) -> util::Share = results::Run::modulo_moved;
    { const fn f(a0: &results::Run) -> util::Share { results::Run::modulo_moved(a0) } }
    let _: fn(&results::Run) -> Option<util::Share> = results::Run::expected_moved;
    let _: fn(&results::Run, &[u8]) -> [Option<util::NodeId>; 2] = results::Run::owners;
    let _: fn(&results::Run) -> Vec<results::NodeOwnership> = results::Run::ownership;
    let _: for<'this> fn(&'this results::Run) -> Option<&'this [results::NodeOwnership]> = results::Run::stored;
    let _: fn(&results::Run) -> Vec<util::NodeId> = results::Run::refused_nodes;
    let _: fn(&results::Run) -> f64 = results::Run::max_over_mean;
    let _: fn(&results::Run) -> f64 = results::Run::deviation;
    let _: fn(&results::Run) -> Option<f64> = results::Run::expected_deviation;
    let _: for<'this> fn(&'this results::Run) -> &'this results::FollowedKey = results::Run::followed;
    { trait Is: Clone + Send + Sync + std::fmt::Debug + util::Encode {} impl Is for results::Run {} }
}

fn of_results__SAMPLE_KEYS() {
    let _: u32 = results::SAMPLE_KEYS;
}

fn of_results__SchemeScore() {
    let _ = |it: &results::SchemeScore| { let results::SchemeScore { scheme: _, size: _, moved_on_join_ppm: _, moved_on_leave_ppm: _, fullest_ppm: _, entries: _ } = it; };
    let _: fn(results::ComparedScheme, Option<u32>, u32, u32, u32, u32) -> results::SchemeScore = |scheme, size, moved_on_join_ppm, moved_on_leave_ppm, fullest_ppm, entries| results::SchemeScore { scheme, size, moved_on_join_ppm, moved_on_leave_ppm, fullest_ppm, entries };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for results::SchemeScore {} }
}

fn of_results__ServerState() {
    let _ = |it: &results::ServerState| { let results::ServerState { role: _, term: _, commit_index: _, log: _, lease_until_ns: _ } = it; };
    let _: fn(Option<protocol::consensus::Role>, u64, u64, std::rc::Rc<protocol::consensus::Log>, u64) -> results::ServerState = |role, term, commit_index, log, lease_until_ns| results::ServerState { role, term, commit_index, log, lease_until_ns };
    { trait Is: Clone + Eq + PartialEq + std::fmt::Debug {} impl Is for results::ServerState {} }
}

fn of_results__SetCount() {
    let _ = |it: &results::SetCount| { let results::SetCount { total: _, breaking: _ } = it; };
    let _: fn(u64, u64) -> results::SetCount = |total, breaking| results::SetCount { total, breaking };
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for results::SetCount {} }
}

fn of_results__SimulatedReplicas() {
    let _ = |it: &results::SimulatedReplicas| match *it { results::SimulatedReplicas::Same => {} results::SimulatedReplicas::AllNodes => {} results::SimulatedReplicas::Changing => {} results::SimulatedReplicas::Dealt(_) => {} };
    let _: results::SimulatedReplicas = results::SimulatedReplicas::Same;
    let _: results::SimulatedReplicas = results::SimulatedReplicas::AllNodes;
    let _: results::SimulatedReplicas = results::SimulatedReplicas::Changing;
    let _: fn(Vec<util::NodeId>) -> results::SimulatedReplicas = results::SimulatedReplicas::Dealt;
    let _: fn(&results::Run) -> results::SimulatedReplicas = results::SimulatedReplicas::of;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for results::SimulatedReplicas {} }
}

fn of_results__Simulation() {
    let _: fn(&scenario::Scenario, usize) -> Result<results::Simulation, String> = results::Simulation::new;
    let _: fn(&scenario::Scenario, scenario::Mode, Option<protocol::multi_leader::Bug>) -> Result<results::Simulation, String> = results::Simulation::with_several_leaders;
    let _: fn(&scenario::Scenario) -> Result<results::Simulation, String> = results::Simulation::with_one_leader;
    let _: fn(&scenario::Scenario, usize, u64) -> Result<trace::Trace, String> = results::Simulation::trace_at_most;
    { fn f<'a>(_: &'a scenario::Scenario, _: &'a util::Pace) { let _: fn(&'a scenario::Scenario, usize, u64, &'a util::Pace) -> util::Task<'a, Result<trace::Trace, String>> = results::Simulation::simulate; } }
    let _: fn(&scenario::Scenario, usize, Option<protocol::leader_follower::Bug>) -> Result<sim::World<protocol::leader_follower::LeaderFollower>, String> = results::Simulation::world;
    let _: fn(&scenario::Scenario, usize, Option<protocol::leaderless::Bug>) -> Result<sim::World<protocol::leaderless::Leaderless>, String> = results::Simulation::leaderless_world;
    let _: fn(&scenario::Scenario, usize, Option<protocol::leader_follower::Bug>) -> Result<trace::Trace, String> = results::Simulation::checked;
    let _: for<'this> fn(&'this results::Simulation) -> &'this scenario::Mode = results::Simulation::mode;
    { const fn f<'this>(a0: &'this results::Simulation) -> &'this scenario::Mode { results::Simulation::mode(a0) } }
    let _: for<'this> fn(&'this results::Simulation) -> &'this trace::Trace = results::Simulation::trace;
    { const fn f<'this>(a0: &'this results::Simulation) -> &'this trace::Trace { results::Simulation::trace(a0) } }
    let _: fn(&results::Simulation, u64) -> trace::Moment = results::Simulation::at;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for results::Simulation {} }
}

fn of_results__Simulations() {
    let _: for<'this> fn(&'this results::Simulations) -> Result<&'this [results::Simulation], &'this str> = results::Simulations::all;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for results::Simulations {} }
}

fn of_results__Theory() {
    { fn f<'a>(_: &'a scenario::Scenario) { let _: fn(&'a scenario::Scenario, usize) -> Option<results::Theory<'a>> = results::Theory::<'a>::new; } }
    { fn f<'a>(_: &results::Theory<'a>) { let _: fn(&results::Theory<'a>, u64) -> f64 = results::Theory::<'a>::late; } }
    { fn f<'a>(_: &results::Theory<'a>) { let _: fn(&results::Theory<'a>, f64) -> f64 = results::Theory::<'a>::with_late; } }
    { fn f<'a>(_: &results::Theory<'a>) { let _: fn(&results::Theory<'a>) -> (u32, u32) = results::Theory::<'a>::k_of_n; } }
    { const fn f<'a>(a0: &results::Theory<'a>) -> (u32, u32) { results::Theory::<'a>::k_of_n(a0) } }
    { trait Is<'a>: Clone + Send + Sync + std::fmt::Debug {} impl<'a> Is<'a> for results::Theory<'a> {} }
}

fn of_results__WriteCost() {
    let _ = |it: &results::WriteCost| { let results::WriteCost { conflicts: _, mean_latency_ns: _ } = it; };
    let _: fn(u32, u64) -> results::WriteCost = |conflicts, mean_latency_ns| results::WriteCost { conflicts, mean_latency_ns };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for results::WriteCost {} }
}

fn of_results__balanced_tokens() {
    let _: fn(&scenario::Cluster) -> Option<util::IdMap<std::sync::Arc<[util::Point]>>> = results::balanced_tokens;
}

fn of_results__compare_schemes() {
    let _: fn(&scenario::Cluster) -> Vec<results::SchemeScore> = results::compare_schemes;
}

fn of_results__level_of() {
    let _: fn(quorum::Level, util::DcId, &scenario::Cluster) -> quorum::Level = results::level_of;
}

fn of_results__place_numbered() {
    let _: fn(scenario::PlacementKind, u32, u64, &topology::Topology, &placement::Copies) -> Result<placement::Table, placement::PlacementError> = results::place_numbered;
}

fn of_scenario() {
    { use quorate_core::scenario::Alternative; }
    { use quorate_core::scenario::Attachment; }
    { use quorate_core::scenario::Backoff; }
    { use quorate_core::scenario::Case; }
    { use quorate_core::scenario::ClockOptions; }
    { use quorate_core::scenario::ClockStory; }
    { use quorate_core::scenario::Cluster; }
    { use quorate_core::scenario::Code; }
    { use quorate_core::scenario::Colour; }
    { use quorate_core::scenario::CommitOptions; }
    { use quorate_core::scenario::CommitStory; }
    { use quorate_core::scenario::Control; }
    { use quorate_core::scenario::Cure; }
    { use quorate_core::scenario::DataKind; }
    { use quorate_core::scenario::Departure; }
    { use quorate_core::scenario::Domain; }
    { use quorate_core::scenario::Edit; }
    { use quorate_core::scenario::Expectation; }
    { use quorate_core::scenario::Expected; }
    { use quorate_core::scenario::Experiment; }
    { use quorate_core::scenario::FailureRate; }
    { use quorate_core::scenario::FailureRates; }
    { use quorate_core::scenario::Family; }
    { use quorate_core::scenario::Focus; }
    { use quorate_core::scenario::ForecastOptions; }
    { use quorate_core::scenario::Generated; }
    { use quorate_core::scenario::GroupOptions; }
    { use quorate_core::scenario::IndexKind; }
    { use quorate_core::scenario::KeyLayout; }
    { use quorate_core::scenario::Keys; }
    { use quorate_core::scenario::LatencySource; }
    { use quorate_core::scenario::LinkRule; }
    { use quorate_core::scenario::Load; }
    { use quorate_core::scenario::LoadOptions; }
    { use quorate_core::scenario::MemberChange; }
    { use quorate_core::scenario::MemberPlan; }
    { use quorate_core::scenario::MergeMethod; }
    { use quorate_core::scenario::MergingOptions; }
    { use quorate_core::scenario::Method; }
    { use quorate_core::scenario::Mode; }
    { use quorate_core::scenario::MoveOptions; }
    { use quorate_core::scenario::Nameable; }
    { use quorate_core::scenario::Naming; }
    { use quorate_core::scenario::Narration; }
    { use quorate_core::scenario::Node; }
    { use quorate_core::scenario::OfflineChange; }
    { use quorate_core::scenario::OfflineEdit; }
    { use quorate_core::scenario::OldTable; }
    { use quorate_core::scenario::OrderKey; }
    { use quorate_core::scenario::Pane; }
    { use quorate_core::scenario::Parsed; }
    { use quorate_core::scenario::PlacementKind; }
    { use quorate_core::scenario::Preset; }
    { use quorate_core::scenario::Problem; }
    { use quorate_core::scenario::QueryOptions; }
    { use quorate_core::scenario::QueryPanel; }
    { use quorate_core::scenario::RackLayout; }
    { use quorate_core::scenario::RaftOptions; }
    { use quorate_core::scenario::RangeChange; }
    { use quorate_core::scenario::RangeOptions; }
    { use quorate_core::scenario::Replicas; }
    { use quorate_core::scenario::Replication; }
    { use quorate_core::scenario::ReplicationTraits; }
    { use quorate_core::scenario::RequestOptions; }
    { use quorate_core::scenario::Rule; }
    { use quorate_core::scenario::RuleId; }
    { use quorate_core::scenario::RuleTopic; }
    { use quorate_core::scenario::SETTINGS; }
    { use quorate_core::scenario::Safeguard; }
    { use quorate_core::scenario::Scenario; }
    { use quorate_core::scenario::SchemeKind; }
    { use quorate_core::scenario::ScriptLine; }
    { use quorate_core::scenario::ServiceTime; }
    { use quorate_core::scenario::Setting; }
    { use quorate_core::scenario::Show; }
    { use quorate_core::scenario::StalenessOptions; }
    { use quorate_core::scenario::Text; }
    { use quorate_core::scenario::TextError; }
    { use quorate_core::scenario::TextSize; }
    { use quorate_core::scenario::Theme; }
    { use quorate_core::scenario::TokenRule; }
    { use quorate_core::scenario::TokenSpec; }
    { use quorate_core::scenario::Topic; }
    { use quorate_core::scenario::Trouble; }
    { use quorate_core::scenario::Verb; }
    { use quorate_core::scenario::Verification; }
    { use quorate_core::scenario::Vocabulary; }
    { use quorate_core::scenario::latency; }
    { use quorate_core::scenario::parse; }
    { use quorate_core::scenario::parse_and_check_events; }
    { use quorate_core::scenario::preset; }
}

fn of_scenario__Alternative() {
    let _ = |it: &scenario::Alternative| match *it { scenario::Alternative::Without(_) => {} scenario::Alternative::With(_, _) => {} };
    let _: fn(usize) -> scenario::Alternative = scenario::Alternative::Without;
    let _: fn(String, String) -> scenario::Alternative = scenario::Alternative::With;
    let _: fn(&scenario::Alternative) -> String = scenario::Alternative::words;
    let _: fn(&scenario::Alternative) -> scenario::Edit = scenario::Alternative::edit;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Alternative {} }
}

fn of_scenario__Attachment() {
    let _ = |it: &scenario::Attachment| { let scenario::Attachment { count: _, digest: _ } = it; };
    let _: fn(u32, u64) -> scenario::Attachment = |count, digest| scenario::Attachment { count, digest };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display {} impl Is for scenario::Attachment {} }
}

fn of_scenario__Backoff() {
    let _ = |it: &scenario::Backoff| match *it { scenario::Backoff::None => {} scenario::Backoff::Exponential => {} scenario::Backoff::Breaker => {} };
    let _: scenario::Backoff = scenario::Backoff::None;
    let _: scenario::Backoff = scenario::Backoff::Exponential;
    let _: scenario::Backoff = scenario::Backoff::Breaker;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Backoff {} }
    { trait Is: From<scenario::Backoff> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::Backoff> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__Case() {
    let _ = |it: &scenario::Case| { let scenario::Case { load: _, surge: _, layout: _, cures: _ } = it; };
    let _: fn(scenario::Load, u32, scenario::KeyLayout, Vec<(u64, scenario::Cure)>) -> scenario::Case = |load, surge, layout, cures| scenario::Case { load, surge, layout, cures };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Case {} }
}

fn of_scenario__ClockOptions() {
    let _: fn(scenario::ClockOptions) -> clocks::ClockOptions = |it| it;
}

fn of_scenario__ClockStory() {
    let _: fn(scenario::ClockStory) -> clocks::ClockStory = |it| it;
}

fn of_scenario__Cluster() {
    let _: for<'this> fn(&'this scenario::Cluster) -> &'this [scenario::Node] = scenario::Cluster::nodes;
    let _: fn(&scenario::Cluster, util::NodeId) -> bool = scenario::Cluster::has;
    let _: fn(&scenario::Cluster, util::NodeId) -> String = scenario::Cluster::name;
    { fn f<'this>(a0: &'this scenario::Cluster) -> impl Iterator<Item = (util::ClientId, &'this scenario::Text)> { scenario::Cluster::client_names(a0) } }
    let _: fn(&scenario::Cluster, util::Unit) -> String = scenario::Cluster::name_of;
    let _: fn(&scenario::Cluster, util::NodeId) -> Option<topology::Site> = scenario::Cluster::site;
    let _: fn(&scenario::Cluster) -> bool = scenario::Cluster::has_uneven_racks;
    let _: fn(&scenario::Cluster) -> Vec<topology::Site> = scenario::Cluster::sites;
    let _: fn(&scenario::Cluster) -> Option<scenario::RackLayout> = scenario::Cluster::rack_layout;
    { const fn f(a0: &scenario::Cluster) -> Option<scenario::RackLayout> { scenario::Cluster::rack_layout(a0) } }
    let _: fn(&scenario::Cluster, util::Unit) -> bool = scenario::Cluster::has_unit;
    let _: fn(&scenario::Cluster) -> scenario::SchemeKind = scenario::Cluster::scheme;
    let _: fn(&scenario::Cluster) -> u32 = scenario::Cluster::parts;
    let _: for<'this> fn(&'this scenario::Cluster) -> &'this [scenario::Text] = scenario::Cluster::splits;
    let _: for<'this> fn(&'this scenario::Cluster) -> &'this [Vec<util::NodeId>] = scenario::Cluster::assigned;
    let _: fn(&scenario::Cluster) -> scenario::PlacementKind = scenario::Cluster::placement;
    { const fn f(a0: &scenario::Cluster) -> scenario::PlacementKind { scenario::Cluster::placement(a0) } }
    let _: for<'this> fn(&'this scenario::Cluster) -> &'this scenario::Replicas = scenario::Cluster::copies;
    { const fn f<'this>(a0: &'this scenario::Cluster) -> &'this scenario::Replicas { scenario::Cluster::copies(a0) } }
    let _: fn(&scenario::Cluster) -> u32 = scenario::Cluster::min_insync;
    { const fn f(a0: &scenario::Cluster) -> u32 { scenario::Cluster::min_insync(a0) } }
    let _: fn(&scenario::Cluster, util::NodeId) -> u32 = scenario::Cluster::weight;
    let _: fn(&scenario::Cluster) -> hash::HashFn = scenario::Cluster::hash;
    { const fn f(a0: &scenario::Cluster) -> hash::HashFn { scenario::Cluster::hash(a0) } }
    let _: fn(&scenario::Cluster) -> u32 = scenario::Cluster::vnodes;
    { const fn f(a0: &scenario::Cluster) -> u32 { scenario::Cluster::vnodes(a0) } }
    let _: fn(&scenario::Cluster) -> scenario::TokenRule = scenario::Cluster::token_rule;
    { const fn f(a0: &scenario::Cluster) -> scenario::TokenRule { scenario::Cluster::token_rule(a0) } }
    let _: for<'this> fn(&'this scenario::Cluster) -> &'this util::IdMap<scenario::Departure> = scenario::Cluster::departures;
    { const fn f<'this>(a0: &'this scenario::Cluster) -> &'this util::IdMap<scenario::Departure> { scenario::Cluster::departures(a0) } }
    let _: fn(&scenario::Cluster) -> u64 = scenario::Cluster::seed;
    { const fn f(a0: &scenario::Cluster) -> u64 { scenario::Cluster::seed(a0) } }
    let _: fn(&scenario::Cluster) -> u32 = scenario::Cluster::replicas;
    let _: fn(&scenario::Cluster) -> u32 = scenario::Cluster::total_copies;
    let _: fn(&scenario::Cluster) -> Vec<util::DcId> = scenario::Cluster::dcs;
    { fn f(a0: &scenario::Cluster) -> impl Iterator<Item = util::Unit> { scenario::Cluster::off(a0) } }
    let _: fn(&scenario::Cluster, util::Unit) -> bool = scenario::Cluster::is_off;
    let _: fn(&scenario::Cluster, util::NodeId) -> bool = scenario::Cluster::is_down;
    let _: fn(&scenario::Cluster) -> scenario::Cluster = scenario::Cluster::all_on;
    { fn f(a0: &scenario::Cluster) -> impl Iterator<Item = util::NodeId> { scenario::Cluster::live(a0) } }
    let _: fn(&scenario::Cluster, &[util::Unit]) -> scenario::Cluster = scenario::Cluster::with_only_off;
    let _: for<'this> fn(&'this scenario::Cluster, util::NodeId) -> Option<&'this [scenario::TokenSpec]> = scenario::Cluster::given_tokens;
    let _: fn(&scenario::Cluster) -> bool = scenario::Cluster::has_given_tokens;
    let _: fn(&scenario::Cluster, util::NodeId) -> u32 = scenario::Cluster::token_count;
    let _: fn(&scenario::Cluster) -> u32 = scenario::Cluster::total_tokens;
    let _: fn(&scenario::Cluster) -> util::NodeId = scenario::Cluster::next_id;
    let _: fn(&scenario::Cluster) -> Result<(), String> = scenario::Cluster::check;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Cluster {} }
}

fn of_scenario__Code() {
    let _ = |it: &scenario::Code| match *it { scenario::Code::Version => {} scenario::Code::UnknownField => {} scenario::Code::NotModelled => {} scenario::Code::Duplicate => {} scenario::Code::Character => {} scenario::Code::Number => {} scenario::Code::Range => {} scenario::Code::Word => {} scenario::Code::Text => {} scenario::Code::Node => {} scenario::Code::Long => {} scenario::Code::TooLong => {} scenario::Code::More => {} };
    let _: scenario::Code = scenario::Code::Version;
    let _: scenario::Code = scenario::Code::UnknownField;
    let _: scenario::Code = scenario::Code::NotModelled;
    let _: scenario::Code = scenario::Code::Duplicate;
    let _: scenario::Code = scenario::Code::Character;
    let _: scenario::Code = scenario::Code::Number;
    let _: scenario::Code = scenario::Code::Range;
    let _: scenario::Code = scenario::Code::Word;
    let _: scenario::Code = scenario::Code::Text;
    let _: scenario::Code = scenario::Code::Node;
    let _: scenario::Code = scenario::Code::Long;
    let _: scenario::Code = scenario::Code::TooLong;
    let _: scenario::Code = scenario::Code::More;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Code {} }
    { trait Is: From<scenario::Code> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::Code> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__Colour() {
    let _ = |it: &scenario::Colour| match *it { scenario::Colour::Blue => {} scenario::Colour::Green => {} scenario::Colour::Red => {} };
    let _: scenario::Colour = scenario::Colour::Blue;
    let _: scenario::Colour = scenario::Colour::Green;
    let _: scenario::Colour = scenario::Colour::Red;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for scenario::Colour {} }
    { trait Is: From<scenario::Colour> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::Colour> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__CommitOptions() {
    let _ = |it: &scenario::CommitOptions| { let scenario::CommitOptions { story: _, crash_ns: _, downtime_ns: _, is_replicated: _, ann_closes_ns: _, ben_closes_ns: _, lost: _, isolation: _ } = it; };
    let _: fn(scenario::CommitStory, Option<u64>, Option<u64>, bool, Option<u64>, Option<u64>, Option<transactions::LostMessage>, transactions::interleaving::Isolation) -> scenario::CommitOptions = |story, crash_ns, downtime_ns, is_replicated, ann_closes_ns, ben_closes_ns, lost, isolation| scenario::CommitOptions { story, crash_ns, downtime_ns, is_replicated, ann_closes_ns, ben_closes_ns, lost, isolation };
    let _: scenario::CommitOptions = scenario::CommitOptions::START;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::CommitOptions {} }
}

fn of_scenario__CommitStory() {
    let _ = |it: &scenario::CommitStory| match *it { scenario::CommitStory::Both => {} scenario::CommitStory::TwoPhase => {} scenario::CommitStory::Saga => {} scenario::CommitStory::Steps => {} scenario::CommitStory::Local => {} scenario::CommitStory::Leaderless => {} scenario::CommitStory::DirtyRead => {} scenario::CommitStory::LostUpdate => {} scenario::CommitStory::WriteSkew => {} };
    let _: scenario::CommitStory = scenario::CommitStory::Both;
    let _: scenario::CommitStory = scenario::CommitStory::TwoPhase;
    let _: scenario::CommitStory = scenario::CommitStory::Saga;
    let _: scenario::CommitStory = scenario::CommitStory::Steps;
    let _: scenario::CommitStory = scenario::CommitStory::Local;
    let _: scenario::CommitStory = scenario::CommitStory::Leaderless;
    let _: scenario::CommitStory = scenario::CommitStory::DirtyRead;
    let _: scenario::CommitStory = scenario::CommitStory::LostUpdate;
    let _: scenario::CommitStory = scenario::CommitStory::WriteSkew;
    let _: fn(scenario::CommitStory) -> &'static [transactions::Method] = scenario::CommitStory::methods;
    { const fn f(a0: scenario::CommitStory) -> &'static [transactions::Method] { scenario::CommitStory::methods(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::CommitStory {} }
    { trait Is: From<scenario::CommitStory> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::CommitStory> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__Control() {
    let _ = |it: &scenario::Control| match *it { scenario::Control::Text => {} scenario::Control::Stepper { least: _, most: _ } => {} scenario::Control::Slider(_) => {} scenario::Control::Replicas => {} scenario::Control::List(_) => {} };
    let _: scenario::Control = scenario::Control::Text;
    let _: fn(u64, u64) -> scenario::Control = |least, most| scenario::Control::Stepper { least, most };
    let _: fn(&'static [&'static str]) -> scenario::Control = scenario::Control::Slider;
    let _: scenario::Control = scenario::Control::Replicas;
    let _: fn(&'static [(&'static str, &'static str)]) -> scenario::Control = scenario::Control::List;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Control {} }
}

fn of_scenario__Cure() {
    let _ = |it: &scenario::Cure| match *it { scenario::Cure::Bigger => {} scenario::Cure::Replicas(_) => {} scenario::Cure::Split => {} scenario::Cure::Salt(_) => {} scenario::Cure::Compound => {} scenario::Cure::Cache => {} scenario::Cure::Coalesce => {} scenario::Cure::Isolate => {} scenario::Cure::Adaptive => {} scenario::Cure::Prefix(_) => {} scenario::Cure::Directory => {} };
    let _: scenario::Cure = scenario::Cure::Bigger;
    let _: fn(u32) -> scenario::Cure = scenario::Cure::Replicas;
    let _: scenario::Cure = scenario::Cure::Split;
    let _: fn(u32) -> scenario::Cure = scenario::Cure::Salt;
    let _: scenario::Cure = scenario::Cure::Compound;
    let _: scenario::Cure = scenario::Cure::Cache;
    let _: scenario::Cure = scenario::Cure::Coalesce;
    let _: scenario::Cure = scenario::Cure::Isolate;
    let _: scenario::Cure = scenario::Cure::Adaptive;
    let _: fn(u32) -> scenario::Cure = scenario::Cure::Prefix;
    let _: scenario::Cure = scenario::Cure::Directory;
    let _: fn(&[(u64, scenario::Cure)]) -> String = scenario::Cure::words;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Cure {} }
}

fn of_scenario__DataKind() {
    let _ = |it: &scenario::DataKind| match *it { scenario::DataKind::Likes => {} scenario::DataKind::Cart => {} scenario::DataKind::Text => {} };
    let _: scenario::DataKind = scenario::DataKind::Likes;
    let _: scenario::DataKind = scenario::DataKind::Cart;
    let _: scenario::DataKind = scenario::DataKind::Text;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::DataKind {} }
    { trait Is: From<scenario::DataKind> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::DataKind> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__Departure() {
    let _ = |it: &scenario::Departure| { let scenario::Departure { site: _, newest: _ } = it; };
    let _: fn(topology::Site, util::NodeId) -> scenario::Departure = |site, newest| scenario::Departure { site, newest };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Departure {} }
}

fn of_scenario__Domain() {
    let _ = |it: &scenario::Domain| match *it { scenario::Domain::Node => {} scenario::Domain::Rack => {} scenario::Domain::Dc => {} scenario::Domain::Region => {} };
    let _: scenario::Domain = scenario::Domain::Node;
    let _: scenario::Domain = scenario::Domain::Rack;
    let _: scenario::Domain = scenario::Domain::Dc;
    let _: scenario::Domain = scenario::Domain::Region;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Domain {} }
    { trait Is: From<scenario::Domain> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::Domain> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__Edit() {
    let _ = |it: &scenario::Edit| match *it { scenario::Edit::Preset(_) => {} scenario::Edit::Set(_, _) => {} scenario::Edit::SetItem(_, _, _) => {} scenario::Edit::Replay(_, _) => {} scenario::Edit::AddNode => {} scenario::Edit::AddNodeAt(_) => {} scenario::Edit::RemoveNode(_) => {} scenario::Edit::Rename(_, _) => {} scenario::Edit::Weigh(_, _) => {} scenario::Edit::Power(_, _) => {} scenario::Edit::AddRack(_) => {} scenario::Edit::RemoveRack(_) => {} scenario::Edit::ReplicasIn(_, _) => {} scenario::Edit::Place(_) => {} scenario::Edit::Compare(_) => {} scenario::Edit::GenerateKeys(_) => {} scenario::Edit::AddLine(_) => {} scenario::Edit::RemoveLine(_) => {} scenario::Edit::ReplaceLine(_, _) => {} scenario::Edit::ClearAfter(_) => {} };
    let _: fn(&'static scenario::Preset) -> scenario::Edit = scenario::Edit::Preset;
    let _: fn(String, String) -> scenario::Edit = scenario::Edit::Set;
    let _: fn(&'static str, String, Option<String>) -> scenario::Edit = scenario::Edit::SetItem;
    let _: fn(&'static str, String) -> scenario::Edit = scenario::Edit::Replay;
    let _: scenario::Edit = scenario::Edit::AddNode;
    let _: fn(topology::Site) -> scenario::Edit = scenario::Edit::AddNodeAt;
    let _: fn(util::NodeId) -> scenario::Edit = scenario::Edit::RemoveNode;
    let _: fn(util::Unit, scenario::Text) -> scenario::Edit = scenario::Edit::Rename;
    let _: fn(util::NodeId, u32) -> scenario::Edit = scenario::Edit::Weigh;
    let _: fn(util::Unit, bool) -> scenario::Edit = scenario::Edit::Power;
    let _: fn(util::DcId) -> scenario::Edit = scenario::Edit::AddRack;
    let _: fn(topology::Site) -> scenario::Edit = scenario::Edit::RemoveRack;
    let _: fn(util::DcId, u32) -> scenario::Edit = scenario::Edit::ReplicasIn;
    let _: fn(scenario::PlacementKind) -> scenario::Edit = scenario::Edit::Place;
    let _: fn(Option<scenario::PlacementKind>) -> scenario::Edit = scenario::Edit::Compare;
    let _: fn(scenario::Generated) -> scenario::Edit = scenario::Edit::GenerateKeys;
    let _: fn(scenario::ScriptLine) -> scenario::Edit = scenario::Edit::AddLine;
    let _: fn(usize) -> scenario::Edit = scenario::Edit::RemoveLine;
    let _: fn(usize, scenario::ScriptLine) -> scenario::Edit = scenario::Edit::ReplaceLine;
    let _: fn(u64) -> scenario::Edit = scenario::Edit::ClearAfter;
    { fn f(a0: &str, a1: impl std::string::ToString) -> scenario::Edit { scenario::Edit::set(a0, a1) } }
    { fn f(a0: &'static str, a1: impl std::string::ToString, a2: impl std::string::ToString) -> scenario::Edit { scenario::Edit::set_item(a0, a1, a2) } }
    let _: fn(quorum::Quorum) -> [scenario::Edit; 2] = scenario::Edit::quorum;
    let _: fn(&scenario::Edit, &scenario::Edit) -> bool = scenario::Edit::is_like;
    { trait Is: Clone + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Edit {} }
}

fn of_scenario__Expectation() {
    let _ = |it: &scenario::Expectation| { let scenario::Expectation { subject: _, happens: _, setup: _ } = it; };
    let _: fn(scenario::Expected, bool, Option<usize>) -> scenario::Expectation = |subject, happens, setup| scenario::Expectation { subject, happens, setup };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Expectation {} }
}

fn of_scenario__Expected() {
    let _ = |it: &scenario::Expected| match *it { scenario::Expected::Incident(_) => {} scenario::Expected::Holds(_) => {} scenario::Expected::LastRead(_, _) => {} };
    let _: fn(scenario::Trouble) -> scenario::Expected = scenario::Expected::Incident;
    let _: fn(consistency::Guarantee) -> scenario::Expected = scenario::Expected::Holds;
    let _: fn(scenario::Text, Option<scenario::Text>) -> scenario::Expected = scenario::Expected::LastRead;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Expected {} }
}

fn of_scenario__Experiment() {
    let _: fn(&scenario::Experiment) -> bool = scenario::Experiment::is_sharded;
    { const fn f(a0: &scenario::Experiment) -> bool { scenario::Experiment::is_sharded(a0) } }
    let _: fn(&scenario::Experiment) -> scenario::Replication = scenario::Experiment::replication;
    { const fn f(a0: &scenario::Experiment) -> scenario::Replication { scenario::Experiment::replication(a0) } }
    let _: fn(&scenario::Experiment) -> scenario::ReplicationTraits = scenario::Experiment::traits;
    { const fn f(a0: &scenario::Experiment) -> scenario::ReplicationTraits { scenario::Experiment::traits(a0) } }
    let _: fn(&scenario::Experiment) -> protocol::Behaviour = scenario::Experiment::behaviour;
    { const fn f(a0: &scenario::Experiment) -> protocol::Behaviour { scenario::Experiment::behaviour(a0) } }
    let _: for<'this> fn(&'this scenario::Experiment) -> &'this [scenario::Mode] = scenario::Experiment::modes;
    let _: fn(&scenario::Experiment) -> Option<util::NodeId> = scenario::Experiment::first_leader;
    { const fn f(a0: &scenario::Experiment) -> Option<util::NodeId> { scenario::Experiment::first_leader(a0) } }
    let _: for<'this> fn(&'this scenario::Experiment) -> &'this [scenario::LinkRule] = scenario::Experiment::links;
    let _: fn(&scenario::Experiment) -> Option<u64> = scenario::Experiment::wan_ns;
    { const fn f(a0: &scenario::Experiment) -> Option<u64> { scenario::Experiment::wan_ns(a0) } }
    let _: for<'this> fn(&'this scenario::Experiment, sim::Peer, sim::Peer) -> &'this sim::Latency = scenario::Experiment::latency;
    let _: fn(&scenario::Experiment) -> u32 = scenario::Experiment::loss_ppm;
    { const fn f(a0: &scenario::Experiment) -> u32 { scenario::Experiment::loss_ppm(a0) } }
    let _: fn(&scenario::Experiment, sim::Peer) -> i64 = scenario::Experiment::skew_ns;
    { fn f(a0: &scenario::Experiment) -> impl Iterator<Item = (sim::Peer, i64)> { scenario::Experiment::skews(a0) } }
    let _: fn(&scenario::Experiment, util::NodeId) -> i32 = scenario::Experiment::drift_ppm;
    { fn f(a0: &scenario::Experiment) -> impl Iterator<Item = (util::NodeId, i32)> { scenario::Experiment::drifts(a0) } }
    let _: fn(&scenario::Experiment, util::NodeId) -> u64 = scenario::Experiment::apply_ns;
    let _: fn(&scenario::Experiment) -> u64 = scenario::Experiment::default_apply_ns;
    { const fn f(a0: &scenario::Experiment) -> u64 { scenario::Experiment::default_apply_ns(a0) } }
    { fn f(a0: &scenario::Experiment) -> impl Iterator<Item = (util::NodeId, u64)> { scenario::Experiment::applies(a0) } }
    let _: fn(&scenario::Experiment, util::NodeId) -> u64 = scenario::Experiment::disk_ns;
    let _: fn(&scenario::Experiment) -> u64 = scenario::Experiment::default_disk_ns;
    { const fn f(a0: &scenario::Experiment) -> u64 { scenario::Experiment::default_disk_ns(a0) } }
    { fn f(a0: &scenario::Experiment) -> impl Iterator<Item = (util::NodeId, u64)> { scenario::Experiment::disks(a0) } }
    let _: fn(&scenario::Experiment) -> u64 = scenario::Experiment::timeout_ns;
    { const fn f(a0: &scenario::Experiment) -> u64 { scenario::Experiment::timeout_ns(a0) } }
    let _: fn(&scenario::Experiment) -> u32 = scenario::Experiment::retries;
    { const fn f(a0: &scenario::Experiment) -> u32 { scenario::Experiment::retries(a0) } }
    let _: fn(&scenario::Experiment) -> u64 = scenario::Experiment::retry_wait_ns;
    { const fn f(a0: &scenario::Experiment) -> u64 { scenario::Experiment::retry_wait_ns(a0) } }
    let _: fn(&scenario::Experiment) -> scenario::Load = scenario::Experiment::load;
    let _: for<'this> fn(&'this scenario::Experiment) -> &'this [scenario::Case] = scenario::Experiment::cases;
    let _: fn(&scenario::Experiment) -> u32 = scenario::Experiment::clients;
    { const fn f(a0: &scenario::Experiment) -> u32 { scenario::Experiment::clients(a0) } }
    let _: fn(&scenario::Experiment) -> u64 = scenario::Experiment::think_ns;
    { const fn f(a0: &scenario::Experiment) -> u64 { scenario::Experiment::think_ns(a0) } }
    let _: fn(&scenario::Experiment) -> String = scenario::Experiment::arrival_words;
    let _: fn(&scenario::Experiment) -> workload::Arrival = scenario::Experiment::arrival;
    { const fn f(a0: &scenario::Experiment) -> workload::Arrival { scenario::Experiment::arrival(a0) } }
    let _: for<'this> fn(&'this scenario::Experiment) -> &'this [scenario::ScriptLine] = scenario::Experiment::script;
    let _: fn(&scenario::Experiment) -> u64 = scenario::Experiment::until_ns;
    { const fn f(a0: &scenario::Experiment) -> u64 { scenario::Experiment::until_ns(a0) } }
    let _: fn(&scenario::Experiment) -> Option<u64> = scenario::Experiment::at_ns;
    { const fn f(a0: &scenario::Experiment) -> Option<u64> { scenario::Experiment::at_ns(a0) } }
    let _: fn(&scenario::Experiment) -> u64 = scenario::Experiment::moment_ns;
    let _: fn(&scenario::Experiment, &scenario::Experiment) -> bool = scenario::Experiment::is_same_except_time_shown;
    let _: fn(&scenario::Experiment, &scenario::Cluster) -> Vec<(usize, String)> = scenario::Experiment::ignored_lines;
    let _: fn(&scenario::Experiment, &scenario::Cluster) -> scenario::MemberPlan = scenario::Experiment::member_plan;
    let _: for<'this> fn(&'this scenario::Experiment, &trace::Trace) -> std::borrow::Cow<'this, [scenario::ScriptLine]> = scenario::Experiment::script_in;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Experiment {} }
}

fn of_scenario__FailureRate() {
    let _ = |it: &scenario::FailureRate| { let scenario::FailureRate { times: _, years: _, repair_ns: _ } = it; };
    let _: fn(u32, u32, u64) -> scenario::FailureRate = |times, years, repair_ns| scenario::FailureRate { times, years, repair_ns };
    let _: fn(scenario::FailureRate) -> f64 = scenario::FailureRate::per_year;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::FailureRate {} }
}

fn of_scenario__FailureRates() {
    let _: fn(&scenario::FailureRates, scenario::Domain) -> Option<scenario::FailureRate> = scenario::FailureRates::of;
    { const fn f(a0: &scenario::FailureRates, a1: scenario::Domain) -> Option<scenario::FailureRate> { scenario::FailureRates::of(a0, a1) } }
    let _: fn(&scenario::FailureRates) -> bool = scenario::FailureRates::is_empty;
    { const fn f(a0: &scenario::FailureRates) -> bool { scenario::FailureRates::is_empty(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::FailureRates {} }
}

fn of_scenario__Family() {
    let _ = |it: &scenario::Family| match *it { scenario::Family::Leader => {} scenario::Family::Leaderless => {} scenario::Family::MultiLeader => {} scenario::Family::Raft => {} };
    let _: scenario::Family = scenario::Family::Leader;
    let _: scenario::Family = scenario::Family::Leaderless;
    let _: scenario::Family = scenario::Family::MultiLeader;
    let _: scenario::Family = scenario::Family::Raft;
    { fn f(a0: scenario::Family) -> impl Iterator<Item = &'static str> { scenario::Family::controls(a0) } }
    { fn f(a0: scenario::Family, a1: scenario::RuleTopic) -> impl Iterator<Item = &'static str> { scenario::Family::controls_about(a0, a1) } }
    { fn f(a0: scenario::Family) -> impl Iterator<Item = &'static scenario::Rule> { scenario::Family::remedies(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Family {} }
}

fn of_scenario__Focus() {
    let _ = |it: &scenario::Focus| match *it { scenario::Focus::Guarantee(_) => {} scenario::Focus::MovedData => {} scenario::Focus::Balance => {} scenario::Focus::Availability => {} scenario::Focus::Latency => {} scenario::Focus::Failover => {} scenario::Focus::Lag => {} scenario::Focus::Repair => {} };
    let _: fn(consistency::Guarantee) -> scenario::Focus = scenario::Focus::Guarantee;
    let _: scenario::Focus = scenario::Focus::MovedData;
    let _: scenario::Focus = scenario::Focus::Balance;
    let _: scenario::Focus = scenario::Focus::Availability;
    let _: scenario::Focus = scenario::Focus::Latency;
    let _: scenario::Focus = scenario::Focus::Failover;
    let _: scenario::Focus = scenario::Focus::Lag;
    let _: scenario::Focus = scenario::Focus::Repair;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Focus {} }
}

fn of_scenario__ForecastOptions() {
    let _: fn(&scenario::ForecastOptions) -> scenario::FailureRates = scenario::ForecastOptions::failures;
    { const fn f(a0: &scenario::ForecastOptions) -> scenario::FailureRates { scenario::ForecastOptions::failures(a0) } }
    let _: fn(&scenario::ForecastOptions) -> Option<u32> = scenario::ForecastOptions::writes_per_s;
    { const fn f(a0: &scenario::ForecastOptions) -> Option<u32> { scenario::ForecastOptions::writes_per_s(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::ForecastOptions {} }
}

fn of_scenario__Generated() {
    let _ = |it: &scenario::Generated| { let scenario::Generated { count: _, prefix: _, seed: _ } = it; };
    let _: fn(u32, scenario::Text, u64) -> scenario::Generated = |count, prefix, seed| scenario::Generated { count, prefix, seed };
    let _: fn(&scenario::Generated, u32, &mut Vec<u8>) = scenario::Generated::write;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Generated {} }
}

fn of_scenario__GroupOptions() {
    let _ = |it: &scenario::GroupOptions| { let scenario::GroupOptions { count: _, busy_ppm: _, coalesces: _, idle_ns: _, balances: _ } = it; };
    let _: fn(u32, u32, bool, Option<u64>, bool) -> scenario::GroupOptions = |count, busy_ppm, coalesces, idle_ns, balances| scenario::GroupOptions { count, busy_ppm, coalesces, idle_ns, balances };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::GroupOptions {} }
}

fn of_scenario__IndexKind() {
    let _ = |it: &scenario::IndexKind| match *it { scenario::IndexKind::Local => {} scenario::IndexKind::Global => {} scenario::IndexKind::Hashed => {} scenario::IndexKind::Table => {} };
    let _: scenario::IndexKind = scenario::IndexKind::Local;
    let _: scenario::IndexKind = scenario::IndexKind::Global;
    let _: scenario::IndexKind = scenario::IndexKind::Hashed;
    let _: scenario::IndexKind = scenario::IndexKind::Table;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::IndexKind {} }
    { trait Is: From<scenario::IndexKind> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::IndexKind> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__KeyLayout() {
    let _ = |it: &scenario::KeyLayout| match *it { scenario::KeyLayout::Hashed => {} scenario::KeyLayout::Sorted => {} };
    let _: scenario::KeyLayout = scenario::KeyLayout::Hashed;
    let _: scenario::KeyLayout = scenario::KeyLayout::Sorted;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::KeyLayout {} }
    { trait Is: From<scenario::KeyLayout> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::KeyLayout> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__Keys() {
    let _ = |it: &scenario::Keys| match *it { scenario::Keys::Generated(_) => {} scenario::Keys::Attached(_) => {} };
    let _: fn(scenario::Generated) -> scenario::Keys = scenario::Keys::Generated;
    let _: fn(scenario::Attachment) -> scenario::Keys = scenario::Keys::Attached;
    let _: fn(&scenario::Keys) -> u32 = scenario::Keys::count;
    { const fn f(a0: &scenario::Keys) -> u32 { scenario::Keys::count(a0) } }
    let _: fn(&scenario::Keys, Option<&workload::UserKeys>) -> bool = scenario::Keys::are_known;
    let _: fn(&scenario::Keys, Option<&workload::UserKeys>, u32, &mut Vec<u8>) = scenario::Keys::write;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Keys {} }
}

fn of_scenario__LatencySource() {
    let _ = |it: &scenario::LatencySource| match *it { scenario::LatencySource::Model(_) => {} scenario::LatencySource::OwnLinks => {} };
    let _: fn(pbs::Model) -> scenario::LatencySource = scenario::LatencySource::Model;
    let _: scenario::LatencySource = scenario::LatencySource::OwnLinks;
    let _: fn(scenario::LatencySource) -> Option<pbs::Model> = scenario::LatencySource::model;
    { const fn f(a0: scenario::LatencySource) -> Option<pbs::Model> { scenario::LatencySource::model(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + util::Named {} impl Is for scenario::LatencySource {} }
}

fn of_scenario__LinkRule() {
    let _ = |it: &scenario::LinkRule| { let scenario::LinkRule { ends: _, latency: _ } = it; };
    let _: fn(Option<(sim::Peer, sim::Peer)>, sim::Latency) -> scenario::LinkRule = |ends, latency| scenario::LinkRule { ends, latency };
    let _: fn(&scenario::LinkRule) -> String = scenario::LinkRule::words;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::LinkRule {} }
}

fn of_scenario__Load() {
    let _ = |it: &scenario::Load| match *it { scenario::Load::None => {} scenario::Load::Uniform => {} scenario::Load::Zipf(_) => {} scenario::Load::Sequential => {} scenario::Load::Celebrity(_) => {} scenario::Load::Tenants(_) => {} scenario::Load::Sale => {} scenario::Load::Listed => {} };
    let _: scenario::Load = scenario::Load::None;
    let _: scenario::Load = scenario::Load::Uniform;
    let _: fn(u32) -> scenario::Load = scenario::Load::Zipf;
    let _: scenario::Load = scenario::Load::Sequential;
    let _: fn(u32) -> scenario::Load = scenario::Load::Celebrity;
    let _: fn(u32) -> scenario::Load = scenario::Load::Tenants;
    let _: scenario::Load = scenario::Load::Sale;
    let _: scenario::Load = scenario::Load::Listed;
    let _: fn(scenario::Load) -> String = scenario::Load::words;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Load {} }
}

fn of_scenario__LoadOptions() {
    let _ = |it: &scenario::LoadOptions| { let scenario::LoadOptions { rate: _, surge_from_ns: _, surge_ns: _, writes_ppm: _, counts: _, capacity: _, workers: _, service: _, queue: _, backoff: _, bulk: _, size_mb: _, move_mb_per_s: _, evict_ns: _, approve_ns: _, repair_ns: _ } = it; };
    let _: fn(u32, u64, Option<u64>, u32, Vec<(scenario::Text, u32)>, u32, u32, scenario::ServiceTime, Option<u32>, scenario::Backoff, Option<(u64, u32)>, u32, u32, Option<u64>, Option<u64>, Option<u64>) -> scenario::LoadOptions = |rate, surge_from_ns, surge_ns, writes_ppm, counts, capacity, workers, service, queue, backoff, bulk, size_mb, move_mb_per_s, evict_ns, approve_ns, repair_ns| scenario::LoadOptions { rate, surge_from_ns, surge_ns, writes_ppm, counts, capacity, workers, service, queue, backoff, bulk, size_mb, move_mb_per_s, evict_ns, approve_ns, repair_ns };
    let _: fn(&scenario::LoadOptions, u64) -> bool = scenario::LoadOptions::is_surge;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::LoadOptions {} }
}

fn of_scenario__MemberChange() {
    { fn f<Id>(_: scenario::MemberChange<Id>) { let _: fn(scenario::MemberChange<Id>) -> protocol::MemberChange<Id> = |it| it; } }
}

fn of_scenario__MemberPlan() {
    let _ = |it: &scenario::MemberPlan| { let scenario::MemberPlan { changes: _, ignored: _ } = it; };
    let _: fn(Vec<protocol::MemberChange>, Vec<(usize, String)>) -> scenario::MemberPlan = |changes, ignored| scenario::MemberPlan { changes, ignored };
    let _: fn(&scenario::MemberPlan, util::NodeId) -> bool = scenario::MemberPlan::starts_outside;
    { trait Is: Clone + Default + Send + Sync + std::fmt::Debug {} impl Is for scenario::MemberPlan {} }
}

fn of_scenario__MergeMethod() {
    let _ = |it: &scenario::MergeMethod| match *it { scenario::MergeMethod::Lww => {} scenario::MergeMethod::Join => {} scenario::MergeMethod::Ot => {} scenario::MergeMethod::Crdt => {} };
    let _: scenario::MergeMethod = scenario::MergeMethod::Lww;
    let _: scenario::MergeMethod = scenario::MergeMethod::Join;
    let _: scenario::MergeMethod = scenario::MergeMethod::Ot;
    let _: scenario::MergeMethod = scenario::MergeMethod::Crdt;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::MergeMethod {} }
    { trait Is: From<scenario::MergeMethod> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::MergeMethod> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__MergingOptions() {
    let _ = |it: &scenario::MergingOptions| { let scenario::MergingOptions { edits: _, data: _, methods: _, syncs: _ } = it; };
    let _: fn(Vec<scenario::OfflineEdit>, Vec<scenario::DataKind>, Vec<scenario::MergeMethod>, u32) -> scenario::MergingOptions = |edits, data, methods, syncs| scenario::MergingOptions { edits, data, methods, syncs };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::MergingOptions {} }
}

fn of_scenario__Method() {
    let _ = |it: &scenario::Method| match *it { scenario::Method::Capture => {} scenario::Method::Dual => {} scenario::Method::Redis => {} scenario::Method::Kafka => {} };
    let _: scenario::Method = scenario::Method::Capture;
    let _: scenario::Method = scenario::Method::Dual;
    let _: scenario::Method = scenario::Method::Redis;
    let _: scenario::Method = scenario::Method::Kafka;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Method {} }
    { trait Is: From<scenario::Method> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::Method> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__Mode() {
    let _ = |it: &scenario::Mode| { let scenario::Mode { system: _, leader: _, quorum: _, multi: _ } = it; };
    let _: fn(Option<real_systems::Chosen>, protocol::leader_follower::Rules, protocol::leaderless::Rules, protocol::multi_leader::Rules) -> scenario::Mode = |system, leader, quorum, multi| scenario::Mode { system, leader, quorum, multi };
    let _: fn(&scenario::Mode) -> bool = scenario::Mode::real_leader_steps_down_late;
    let _: fn(&scenario::Mode) -> [Option<quorum::Level>; 2] = scenario::Mode::levels;
    { const fn f(a0: &scenario::Mode) -> [Option<quorum::Level>; 2] { scenario::Mode::levels(a0) } }
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Mode {} }
}

fn of_scenario__MoveOptions() {
    let _ = |it: &scenario::MoveOptions| { let scenario::MoveOptions { method: _, replay_rate: _, cutover_ns: _, hold_ns: _, verification: _, record_bytes: _, crash_ns: _, misses_deletes: _, old_table: _, space_mb: _ } = it; };
    let _: fn(scenario::Method, u32, u64, Option<u64>, scenario::Verification, u32, Option<u64>, bool, scenario::OldTable, Option<u32>) -> scenario::MoveOptions = |method, replay_rate, cutover_ns, hold_ns, verification, record_bytes, crash_ns, misses_deletes, old_table, space_mb| scenario::MoveOptions { method, replay_rate, cutover_ns, hold_ns, verification, record_bytes, crash_ns, misses_deletes, old_table, space_mb };
    let _: fn(&scenario::MoveOptions) -> bool = scenario::MoveOptions::has_stray_writes;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::MoveOptions {} }
}

fn of_scenario__Nameable() {
    let _ = |it: &scenario::Nameable| match *it { scenario::Nameable::Unit(_) => {} scenario::Nameable::Client(_) => {} };
    let _: fn(util::Unit) -> scenario::Nameable = scenario::Nameable::Unit;
    let _: fn(util::ClientId) -> scenario::Nameable = scenario::Nameable::Client;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display {} impl Is for scenario::Nameable {} }
}

fn of_scenario__Naming() {
    let _ = |it: &scenario::Naming| match *it { scenario::Naming::Letters(_) => {} scenario::Naming::Numbers(_) => {} };
    let _: fn(&'static str) -> scenario::Naming = scenario::Naming::Letters;
    let _: fn(&'static str) -> scenario::Naming = scenario::Naming::Numbers;
    let _: fn(scenario::Naming, util::NodeId) -> String = scenario::Naming::name;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Naming {} }
}

fn of_scenario__Narration() {
    let _ = |it: &scenario::Narration| { let scenario::Narration { title: _, captions: _, labels: _, expectations: _ } = it; };
    let _: fn(Option<String>, Vec<(u64, String)>, Vec<(usize, String)>, Vec<scenario::Expectation>) -> scenario::Narration = |title, captions, labels, expectations| scenario::Narration { title, captions, labels, expectations };
    let _: for<'this> fn(&'this scenario::Narration, u64) -> Option<&'this str> = scenario::Narration::caption_at;
    let _: for<'this> fn(&'this scenario::Narration, usize) -> Option<&'this str> = scenario::Narration::label;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Narration {} }
}

fn of_scenario__Node() {
    let _ = |it: &scenario::Node| { let scenario::Node { id: _, site: _ } = it; };
    let _: fn(util::NodeId, topology::Site) -> scenario::Node = |id, site| scenario::Node { id, site };
    let _: fn(scenario::Node) -> [util::Unit; 4] = scenario::Node::units;
    { const fn f(a0: scenario::Node) -> [util::Unit; 4] { scenario::Node::units(a0) } }
    let _: fn(scenario::Node, util::Unit) -> bool = scenario::Node::is_in;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for scenario::Node {} }
}

fn of_scenario__OfflineChange() {
    let _ = |it: &scenario::OfflineChange| match *it { scenario::OfflineChange::Like => {} scenario::OfflineChange::Add(_) => {} scenario::OfflineChange::Remove(_) => {} scenario::OfflineChange::Type(_, _) => {} scenario::OfflineChange::Erase(_) => {} };
    let _: scenario::OfflineChange = scenario::OfflineChange::Like;
    let _: fn(scenario::Text) -> scenario::OfflineChange = scenario::OfflineChange::Add;
    let _: fn(scenario::Text) -> scenario::OfflineChange = scenario::OfflineChange::Remove;
    let _: fn(usize, scenario::Text) -> scenario::OfflineChange = scenario::OfflineChange::Type;
    let _: fn(usize) -> scenario::OfflineChange = scenario::OfflineChange::Erase;
    let _: fn(&scenario::OfflineChange) -> scenario::DataKind = scenario::OfflineChange::kind;
    { const fn f(a0: &scenario::OfflineChange) -> scenario::DataKind { scenario::OfflineChange::kind(a0) } }
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::OfflineChange {} }
}

fn of_scenario__OfflineEdit() {
    let _ = |it: &scenario::OfflineEdit| match *it { scenario::OfflineEdit::Change(_, _) => {} scenario::OfflineEdit::Sync => {} };
    let _: fn(usize, scenario::OfflineChange) -> scenario::OfflineEdit = scenario::OfflineEdit::Change;
    let _: scenario::OfflineEdit = scenario::OfflineEdit::Sync;
    let _: fn(&[scenario::OfflineEdit]) -> String = scenario::OfflineEdit::words;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::OfflineEdit {} }
}

fn of_scenario__OldTable() {
    let _ = |it: &scenario::OldTable| match *it { scenario::OldTable::None => {} scenario::OldTable::Fenced => {} scenario::OldTable::Unfenced => {} };
    let _: scenario::OldTable = scenario::OldTable::None;
    let _: scenario::OldTable = scenario::OldTable::Fenced;
    let _: scenario::OldTable = scenario::OldTable::Unfenced;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::OldTable {} }
    { trait Is: From<scenario::OldTable> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::OldTable> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__OrderKey() {
    let _ = |it: &scenario::OrderKey| match *it { scenario::OrderKey::Order => {} scenario::OrderKey::User => {} scenario::OrderKey::Date => {} };
    let _: scenario::OrderKey = scenario::OrderKey::Order;
    let _: scenario::OrderKey = scenario::OrderKey::User;
    let _: scenario::OrderKey = scenario::OrderKey::Date;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::OrderKey {} }
    { trait Is: From<scenario::OrderKey> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::OrderKey> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__Pane() {
    let _ = |it: &scenario::Pane| match *it { scenario::Pane::Ring => {} scenario::Pane::Racks => {} scenario::Pane::Time => {} scenario::Pane::Quorum => {} scenario::Pane::Stale => {} scenario::Pane::Leaders => {} scenario::Pane::Merging => {} scenario::Pane::Raft => {} scenario::Pane::Groups => {} scenario::Pane::Commit => {} scenario::Pane::Ranges => {} scenario::Pane::Load => {} scenario::Pane::Queries => {} scenario::Pane::Moving => {} scenario::Pane::Clocks => {} };
    let _: scenario::Pane = scenario::Pane::Ring;
    let _: scenario::Pane = scenario::Pane::Racks;
    let _: scenario::Pane = scenario::Pane::Time;
    let _: scenario::Pane = scenario::Pane::Quorum;
    let _: scenario::Pane = scenario::Pane::Stale;
    let _: scenario::Pane = scenario::Pane::Leaders;
    let _: scenario::Pane = scenario::Pane::Merging;
    let _: scenario::Pane = scenario::Pane::Raft;
    let _: scenario::Pane = scenario::Pane::Groups;
    let _: scenario::Pane = scenario::Pane::Commit;
    let _: scenario::Pane = scenario::Pane::Ranges;
    let _: scenario::Pane = scenario::Pane::Load;
    let _: scenario::Pane = scenario::Pane::Queries;
    let _: scenario::Pane = scenario::Pane::Moving;
    let _: scenario::Pane = scenario::Pane::Clocks;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Pane {} }
    { trait Is: From<scenario::Pane> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::Pane> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__Parsed() {
    let _ = |it: &scenario::Parsed| { let scenario::Parsed { scenario: _, problems: _ } = it; };
    let _: fn(scenario::Scenario, Vec<scenario::Problem>) -> scenario::Parsed = |scenario, problems| scenario::Parsed { scenario, problems };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Parsed {} }
}

fn of_scenario__PlacementKind() {
    let _ = |it: &scenario::PlacementKind| match *it { scenario::PlacementKind::Walk => {} scenario::PlacementKind::Nts => {} scenario::PlacementKind::Nts2 => {} scenario::PlacementKind::Kafka => {} scenario::PlacementKind::Kraft => {} scenario::PlacementKind::Redis => {} scenario::PlacementKind::Hdfs => {} scenario::PlacementKind::Awareness => {} scenario::PlacementKind::Copysets => {} scenario::PlacementKind::Random => {} scenario::PlacementKind::Spread => {} };
    let _: scenario::PlacementKind = scenario::PlacementKind::Walk;
    let _: scenario::PlacementKind = scenario::PlacementKind::Nts;
    let _: scenario::PlacementKind = scenario::PlacementKind::Nts2;
    let _: scenario::PlacementKind = scenario::PlacementKind::Kafka;
    let _: scenario::PlacementKind = scenario::PlacementKind::Kraft;
    let _: scenario::PlacementKind = scenario::PlacementKind::Redis;
    let _: scenario::PlacementKind = scenario::PlacementKind::Hdfs;
    let _: scenario::PlacementKind = scenario::PlacementKind::Awareness;
    let _: scenario::PlacementKind = scenario::PlacementKind::Copysets;
    let _: scenario::PlacementKind = scenario::PlacementKind::Random;
    let _: scenario::PlacementKind = scenario::PlacementKind::Spread;
    let _: fn(scenario::PlacementKind) -> bool = scenario::PlacementKind::walks_ring;
    { const fn f(a0: scenario::PlacementKind) -> bool { scenario::PlacementKind::walks_ring(a0) } }
    let _: fn(scenario::PlacementKind) -> bool = scenario::PlacementKind::counts_per_dc;
    { const fn f(a0: scenario::PlacementKind) -> bool { scenario::PlacementKind::counts_per_dc(a0) } }
    let _: fn(scenario::PlacementKind) -> bool = scenario::PlacementKind::draws;
    { const fn f(a0: scenario::PlacementKind) -> bool { scenario::PlacementKind::draws(a0) } }
    let _: fn(scenario::PlacementKind) -> bool = scenario::PlacementKind::respects_racks;
    { const fn f(a0: scenario::PlacementKind) -> bool { scenario::PlacementKind::respects_racks(a0) } }
    let _: fn(scenario::PlacementKind) -> bool = scenario::PlacementKind::scans_nodes;
    { const fn f(a0: scenario::PlacementKind) -> bool { scenario::PlacementKind::scans_nodes(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::PlacementKind {} }
    { trait Is: From<scenario::PlacementKind> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::PlacementKind> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__Preset() {
    let _: fn(&scenario::Preset) -> *const &'static str = |it| &raw const it.id;
    let _: fn(&scenario::Preset) -> *const &'static str = |it| &raw const it.title;
    let _: fn(&scenario::Preset) -> *const &'static str = |it| &raw const it.about;
    let _: fn(&scenario::Preset) -> *const &'static [scenario::Pane] = |it| &raw const it.views;
    let _: fn(&scenario::Preset) -> *const scenario::Focus = |it| &raw const it.focus;
    let _: fn(&scenario::Preset) -> *const &'static str = |it| &raw const it.lesson;
    let _: fn(&scenario::Preset) -> bool = scenario::Preset::is_blank;
    { const fn f(a0: &scenario::Preset) -> bool { scenario::Preset::is_blank(a0) } }
    let _: fn(&scenario::Preset) -> scenario::Topic = scenario::Preset::topic;
    let _: fn(&'static scenario::Preset) -> scenario::Scenario = scenario::Preset::scenario;
    { trait Is: Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Preset {} }
}

fn of_scenario__Problem() {
    let _ = |it: &scenario::Problem| { let scenario::Problem { code: _, field: _, value: _, message: _, hint: _ } = it; };
    let _: fn(scenario::Code, String, String, String, Option<String>) -> scenario::Problem = |code, field, value, message, hint| scenario::Problem { code, field, value, message, hint };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display {} impl Is for scenario::Problem {} }
}

fn of_scenario__QueryOptions() {
    let _ = |it: &scenario::QueryOptions| { let scenario::QueryOptions { panels: _, fanout: _, slow_ppm: _, indexes: _, index_lag_ns: _, find: _, new_row: _, search_ns: _, order_key: _, routers: _, is_map_down: _ } = it; };
    let _: fn(Vec<scenario::QueryPanel>, u32, u32, Vec<scenario::IndexKind>, u64, scenario::Colour, Option<scenario::Colour>, u64, scenario::OrderKey, u32, bool) -> scenario::QueryOptions = |panels, fanout, slow_ppm, indexes, index_lag_ns, find, new_row, search_ns, order_key, routers, is_map_down| scenario::QueryOptions { panels, fanout, slow_ppm, indexes, index_lag_ns, find, new_row, search_ns, order_key, routers, is_map_down };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::QueryOptions {} }
}

fn of_scenario__QueryPanel() {
    let _ = |it: &scenario::QueryPanel| match *it { scenario::QueryPanel::Scatter => {} scenario::QueryPanel::Index => {} scenario::QueryPanel::Key => {} scenario::QueryPanel::Routing => {} };
    let _: scenario::QueryPanel = scenario::QueryPanel::Scatter;
    let _: scenario::QueryPanel = scenario::QueryPanel::Index;
    let _: scenario::QueryPanel = scenario::QueryPanel::Key;
    let _: scenario::QueryPanel = scenario::QueryPanel::Routing;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::QueryPanel {} }
    { trait Is: From<scenario::QueryPanel> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::QueryPanel> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__RackLayout() {
    let _ = |it: &scenario::RackLayout| { let scenario::RackLayout { racks: _, dcs: _, areas: _ } = it; };
    let _: fn(u32, u32, u32) -> scenario::RackLayout = |racks, dcs, areas| scenario::RackLayout { racks, dcs, areas };
    let _: scenario::RackLayout = scenario::RackLayout::ONE;
    let _: fn(scenario::RackLayout) -> u32 = scenario::RackLayout::all_racks;
    { const fn f(a0: scenario::RackLayout) -> u32 { scenario::RackLayout::all_racks(a0) } }
    let _: fn(scenario::RackLayout, util::NodeId) -> scenario::Node = scenario::RackLayout::node;
    { const fn f(a0: scenario::RackLayout, a1: util::NodeId) -> scenario::Node { scenario::RackLayout::node(a0, a1) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::RackLayout {} }
}

fn of_scenario__RaftOptions() {
    let _ = |it: &scenario::RaftOptions| { let scenario::RaftOptions { rules: _, learners: _, witnesses: _, earlier_ns: _, has_rival: _ } = it; };
    let _: fn(protocol::consensus::Rules, Vec<util::NodeId>, Vec<util::NodeId>, Option<u64>, bool) -> scenario::RaftOptions = |rules, learners, witnesses, earlier_ns, has_rival| scenario::RaftOptions { rules, learners, witnesses, earlier_ns, has_rival };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::RaftOptions {} }
}

fn of_scenario__RangeChange() {
    let _ = |it: &scenario::RangeChange| match *it { scenario::RangeChange::Split(_) => {} scenario::RangeChange::Merge(_) => {} scenario::RangeChange::Move(_, _) => {} scenario::RangeChange::Drop(_) => {} };
    let _: fn(u32) -> scenario::RangeChange = scenario::RangeChange::Split;
    let _: fn(u32) -> scenario::RangeChange = scenario::RangeChange::Merge;
    let _: fn(u32, util::NodeId) -> scenario::RangeChange = scenario::RangeChange::Move;
    let _: fn(u32) -> scenario::RangeChange = scenario::RangeChange::Drop;
    let _: fn(&[(u64, scenario::RangeChange)]) -> String = scenario::RangeChange::words;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::RangeChange {} }
}

fn of_scenario__RangeOptions() {
    let _ = |it: &scenario::RangeOptions| { let scenario::RangeOptions { presplit: _, split_mb: _, first_split_mb: _, merge_mb: _, split_rate: _, ingest_mb_per_s: _, is_frozen_in_surge: _, changes: _, pins: _ } = it; };
    let _: fn(Vec<u32>, u32, Option<u32>, Option<u32>, Option<u32>, u32, bool, Vec<(u64, scenario::RangeChange)>, Vec<(u32, util::NodeId)>) -> scenario::RangeOptions = |presplit, split_mb, first_split_mb, merge_mb, split_rate, ingest_mb_per_s, is_frozen_in_surge, changes, pins| scenario::RangeOptions { presplit, split_mb, first_split_mb, merge_mb, split_rate, ingest_mb_per_s, is_frozen_in_surge, changes, pins };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::RangeOptions {} }
}

fn of_scenario__Replicas() {
    let _ = |it: &scenario::Replicas| match *it { scenario::Replicas::Each(_) => {} scenario::Replicas::PerDc(_) => {} };
    let _: fn(u32) -> scenario::Replicas = scenario::Replicas::Each;
    let _: fn(util::IdMap<u32, util::DcId>) -> scenario::Replicas = scenario::Replicas::PerDc;
    let _: fn(&scenario::Replicas, &[util::DcId]) -> u32 = scenario::Replicas::total;
    let _: fn(&scenario::Replicas, util::DcId) -> u32 = scenario::Replicas::in_dc;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Replicas {} }
}

fn of_scenario__Replication() {
    let _ = |it: &scenario::Replication| match *it { scenario::Replication::Single => {} scenario::Replication::Leader => {} scenario::Replication::Leaderless => {} scenario::Replication::Multi => {} scenario::Replication::Raft => {} scenario::Replication::Paxos => {} scenario::Replication::Zab => {} };
    let _: scenario::Replication = scenario::Replication::Single;
    let _: scenario::Replication = scenario::Replication::Leader;
    let _: scenario::Replication = scenario::Replication::Leaderless;
    let _: scenario::Replication = scenario::Replication::Multi;
    let _: scenario::Replication = scenario::Replication::Raft;
    let _: scenario::Replication = scenario::Replication::Paxos;
    let _: scenario::Replication = scenario::Replication::Zab;
    let _: fn(scenario::Replication) -> Option<protocol::consensus::Algorithm> = scenario::Replication::algorithm;
    { const fn f(a0: scenario::Replication) -> Option<protocol::consensus::Algorithm> { scenario::Replication::algorithm(a0) } }
    let _: fn(scenario::Replication) -> scenario::ReplicationTraits = scenario::Replication::traits;
    { const fn f(a0: scenario::Replication) -> scenario::ReplicationTraits { scenario::Replication::traits(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Replication {} }
    { trait Is: From<scenario::Replication> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::Replication> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__ReplicationTraits() {
    let _ = |it: &scenario::ReplicationTraits| { let scenario::ReplicationTraits { family: _, pane: _, has_leader: _, has_failover: _, has_elections: _, has_leader_per_dc: _, has_member_plan: _, has_forecast: _ } = it; };
    let _: fn(scenario::Family, Option<scenario::Pane>, bool, bool, bool, bool, bool, bool) -> scenario::ReplicationTraits = |family, pane, has_leader, has_failover, has_elections, has_leader_per_dc, has_member_plan, has_forecast| scenario::ReplicationTraits { family, pane, has_leader, has_failover, has_elections, has_leader_per_dc, has_member_plan, has_forecast };
    let _: fn(scenario::ReplicationTraits) -> bool = scenario::ReplicationTraits::is_simulated;
    { const fn f(a0: scenario::ReplicationTraits) -> bool { scenario::ReplicationTraits::is_simulated(a0) } }
    let _: fn(scenario::ReplicationTraits) -> bool = scenario::ReplicationTraits::has_timeline;
    { const fn f(a0: scenario::ReplicationTraits) -> bool { scenario::ReplicationTraits::has_timeline(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::ReplicationTraits {} }
}

fn of_scenario__RequestOptions() {
    let _ = |it: &scenario::RequestOptions| { let scenario::RequestOptions { level: _, client: _, coordinator: _ } = it; };
    let _: fn(Option<quorum::Level>, Option<util::ClientId>, Option<util::NodeId>) -> scenario::RequestOptions = |level, client, coordinator| scenario::RequestOptions { level, client, coordinator };
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::RequestOptions {} }
}

fn of_scenario__Rule() {
    let _ = |it: &scenario::Rule| { let scenario::Rule { id: _, key: _, family: _, control: _, affects_writes: _, remedy: _ } = it; };
    let _: fn(scenario::RuleId, &'static str, scenario::Family, Option<scenario::RuleTopic>, bool, &'static [(scenario::Family, u8)]) -> scenario::Rule = |id, key, family, control, affects_writes, remedy| scenario::Rule { id, key, family, control, affects_writes, remedy };
    let _: &'static [scenario::Rule] = scenario::Rule::ALL;
    let _: fn(&str) -> Option<&'static scenario::Rule> = scenario::Rule::find;
    { trait Is: Clone + Copy + Send + Sync + std::fmt::Debug {} impl Is for scenario::Rule {} }
}

fn of_scenario__RuleId() {
    let _ = |it: &scenario::RuleId| match *it { scenario::RuleId::Ack => {} scenario::RuleId::Lag => {} scenario::RuleId::EligibleReplicas => {} scenario::RuleId::StrictMinimum => {} scenario::RuleId::GiveUp => {} scenario::RuleId::GiveUpEach => {} scenario::RuleId::Drop => {} scenario::RuleId::MinFollowers => {} scenario::RuleId::Log => {} scenario::RuleId::Store => {} scenario::RuleId::Reads => {} scenario::RuleId::Detect => {} scenario::RuleId::Judge => {} scenario::RuleId::Fence => {} scenario::RuleId::Elect => {} scenario::RuleId::Rejoin => {} scenario::RuleId::Flush => {} scenario::RuleId::VisibleEarly => {} scenario::RuleId::Concern => {} scenario::RuleId::Causal => {} scenario::RuleId::Ship => {} scenario::RuleId::Keep => {} scenario::RuleId::Silence => {} scenario::RuleId::Beat => {} scenario::RuleId::Answer => {} scenario::RuleId::Idempotent => {} scenario::RuleId::KeepOrder => {} scenario::RuleId::Closed => {} scenario::RuleId::Pipeline => {} scenario::RuleId::Replace => {} scenario::RuleId::WriteLevel => {} scenario::RuleId::ReadLevel => {} scenario::RuleId::W => {} scenario::RuleId::R => {} scenario::RuleId::PrimaryW => {} scenario::RuleId::PrimaryR => {} scenario::RuleId::Ask => {} scenario::RuleId::Speculate => {} scenario::RuleId::Coordinate => {} scenario::RuleId::Conflict => {} scenario::RuleId::Stamp => {} scenario::RuleId::Repair => {} scenario::RuleId::Sloppy => {} scenario::RuleId::ShareStandIns => {} scenario::RuleId::Hints => {} scenario::RuleId::ClientHints => {} scenario::RuleId::Grace => {} scenario::RuleId::Sweep => {} scenario::RuleId::Gossip => {} scenario::RuleId::HangUp => {} scenario::RuleId::Wait => {} scenario::RuleId::ReadWait => {} scenario::RuleId::Durable => {} scenario::RuleId::Sync => {} scenario::RuleId::Topology => {} scenario::RuleId::Exchange => {} scenario::RuleId::Clock => {} scenario::RuleId::Overwrite => {} scenario::RuleId::Deletes => {} scenario::RuleId::Strict => {} scenario::RuleId::InterleaveIds => {} scenario::RuleId::ElectionTimeout => {} scenario::RuleId::PreVote => {} scenario::RuleId::CheckQuorum => {} scenario::RuleId::ReadMethod => {} scenario::RuleId::Lease => {} scenario::RuleId::ChangeMethod => {} scenario::RuleId::Batch => {} };
    let _: scenario::RuleId = scenario::RuleId::Ack;
    let _: scenario::RuleId = scenario::RuleId::Lag;
    let _: scenario::RuleId = scenario::RuleId::EligibleReplicas;
    let _: scenario::RuleId = scenario::RuleId::StrictMinimum;
    let _: scenario::RuleId = scenario::RuleId::GiveUp;
    let _: scenario::RuleId = scenario::RuleId::GiveUpEach;
    let _: scenario::RuleId = scenario::RuleId::Drop;
    let _: scenario::RuleId = scenario::RuleId::MinFollowers;
    let _: scenario::RuleId = scenario::RuleId::Log;
    let _: scenario::RuleId = scenario::RuleId::Store;
    let _: scenario::RuleId = scenario::RuleId::Reads;
    let _: scenario::RuleId = scenario::RuleId::Detect;
    let _: scenario::RuleId = scenario::RuleId::Judge;
    let _: scenario::RuleId = scenario::RuleId::Fence;
    let _: scenario::RuleId = scenario::RuleId::Elect;
    let _: scenario::RuleId = scenario::RuleId::Rejoin;
    let _: scenario::RuleId = scenario::RuleId::Flush;
    let _: scenario::RuleId = scenario::RuleId::VisibleEarly;
    let _: scenario::RuleId = scenario::RuleId::Concern;
    let _: scenario::RuleId = scenario::RuleId::Causal;
    let _: scenario::RuleId = scenario::RuleId::Ship;
    let _: scenario::RuleId = scenario::RuleId::Keep;
    let _: scenario::RuleId = scenario::RuleId::Silence;
    let _: scenario::RuleId = scenario::RuleId::Beat;
    let _: scenario::RuleId = scenario::RuleId::Answer;
    let _: scenario::RuleId = scenario::RuleId::Idempotent;
    let _: scenario::RuleId = scenario::RuleId::KeepOrder;
    let _: scenario::RuleId = scenario::RuleId::Closed;
    let _: scenario::RuleId = scenario::RuleId::Pipeline;
    let _: scenario::RuleId = scenario::RuleId::Replace;
    let _: scenario::RuleId = scenario::RuleId::WriteLevel;
    let _: scenario::RuleId = scenario::RuleId::ReadLevel;
    let _: scenario::RuleId = scenario::RuleId::W;
    let _: scenario::RuleId = scenario::RuleId::R;
    let _: scenario::RuleId = scenario::RuleId::PrimaryW;
    let _: scenario::RuleId = scenario::RuleId::PrimaryR;
    let _: scenario::RuleId = scenario::RuleId::Ask;
    let _: scenario::RuleId = scenario::RuleId::Speculate;
    let _: scenario::RuleId = scenario::RuleId::Coordinate;
    let _: scenario::RuleId = scenario::RuleId::Conflict;
    let _: scenario::RuleId = scenario::RuleId::Stamp;
    let _: scenario::RuleId = scenario::RuleId::Repair;
    let _: scenario::RuleId = scenario::RuleId::Sloppy;
    let _: scenario::RuleId = scenario::RuleId::ShareStandIns;
    let _: scenario::RuleId = scenario::RuleId::Hints;
    let _: scenario::RuleId = scenario::RuleId::ClientHints;
    let _: scenario::RuleId = scenario::RuleId::Grace;
    let _: scenario::RuleId = scenario::RuleId::Sweep;
    let _: scenario::RuleId = scenario::RuleId::Gossip;
    let _: scenario::RuleId = scenario::RuleId::HangUp;
    let _: scenario::RuleId = scenario::RuleId::Wait;
    let _: scenario::RuleId = scenario::RuleId::ReadWait;
    let _: scenario::RuleId = scenario::RuleId::Durable;
    let _: scenario::RuleId = scenario::RuleId::Sync;
    let _: scenario::RuleId = scenario::RuleId::Topology;
    let _: scenario::RuleId = scenario::RuleId::Exchange;
    let _: scenario::RuleId = scenario::RuleId::Clock;
    let _: scenario::RuleId = scenario::RuleId::Overwrite;
    let _: scenario::RuleId = scenario::RuleId::Deletes;
    let _: scenario::RuleId = scenario::RuleId::Strict;
    let _: scenario::RuleId = scenario::RuleId::InterleaveIds;
    let _: scenario::RuleId = scenario::RuleId::ElectionTimeout;
    let _: scenario::RuleId = scenario::RuleId::PreVote;
    let _: scenario::RuleId = scenario::RuleId::CheckQuorum;
    let _: scenario::RuleId = scenario::RuleId::ReadMethod;
    let _: scenario::RuleId = scenario::RuleId::Lease;
    let _: scenario::RuleId = scenario::RuleId::ChangeMethod;
    let _: scenario::RuleId = scenario::RuleId::Batch;
    let _: fn(scenario::RuleId) -> &'static scenario::Rule = scenario::RuleId::rule;
    { const fn f(a0: scenario::RuleId) -> &'static scenario::Rule { scenario::RuleId::rule(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::RuleId {} }
}

fn of_scenario__RuleTopic() {
    let _ = |it: &scenario::RuleTopic| match *it { scenario::RuleTopic::Waiting => {} scenario::RuleTopic::Levels => {} scenario::RuleTopic::InSync => {} scenario::RuleTopic::Reads => {} scenario::RuleTopic::Conflicts => {} scenario::RuleTopic::Repair => {} scenario::RuleTopic::Coordinator => {} scenario::RuleTopic::Failover => {} scenario::RuleTopic::Upkeep => {} scenario::RuleTopic::Log => {} scenario::RuleTopic::Connections => {} scenario::RuleTopic::Disk => {} scenario::RuleTopic::Members => {} };
    let _: scenario::RuleTopic = scenario::RuleTopic::Waiting;
    let _: scenario::RuleTopic = scenario::RuleTopic::Levels;
    let _: scenario::RuleTopic = scenario::RuleTopic::InSync;
    let _: scenario::RuleTopic = scenario::RuleTopic::Reads;
    let _: scenario::RuleTopic = scenario::RuleTopic::Conflicts;
    let _: scenario::RuleTopic = scenario::RuleTopic::Repair;
    let _: scenario::RuleTopic = scenario::RuleTopic::Coordinator;
    let _: scenario::RuleTopic = scenario::RuleTopic::Failover;
    let _: scenario::RuleTopic = scenario::RuleTopic::Upkeep;
    let _: scenario::RuleTopic = scenario::RuleTopic::Log;
    let _: scenario::RuleTopic = scenario::RuleTopic::Connections;
    let _: scenario::RuleTopic = scenario::RuleTopic::Disk;
    let _: scenario::RuleTopic = scenario::RuleTopic::Members;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::RuleTopic {} }
}

fn of_scenario__SETTINGS() {
    let _: &&'static [scenario::Setting] = &scenario::SETTINGS;
}

fn of_scenario__Safeguard() {
    let _: fn(scenario::Safeguard) -> clocks::Safeguard = |it| it;
}

fn of_scenario__Scenario() {
    let _: for<'this> fn(&'this scenario::Scenario) -> &'this str = scenario::Scenario::simulated_key;
    let _: fn(&scenario::Scenario) -> String = scenario::Scenario::address;
    let _: fn(&scenario::Scenario) -> String = scenario::Scenario::params;
    let _: for<'this> fn(&'this scenario::Scenario) -> Option<&'this scenario::Alternative> = scenario::Scenario::alternative;
    { const fn f<'this>(a0: &'this scenario::Scenario) -> Option<&'this scenario::Alternative> { scenario::Scenario::alternative(a0) } }
    let _: fn(&scenario::Scenario) -> scenario::Scenario = scenario::Scenario::without_alternative;
    let _: fn(&scenario::Scenario) -> Option<scenario::Scenario> = scenario::Scenario::alternative_scenario;
    let _: fn(&scenario::Scenario, usize) -> scenario::Scenario = scenario::Scenario::only_mode;
    let _: for<'this> fn(&'this scenario::Scenario) -> &'this scenario::CommitOptions = scenario::Scenario::commit;
    { const fn f<'this>(a0: &'this scenario::Scenario) -> &'this scenario::CommitOptions { scenario::Scenario::commit(a0) } }
    let _: fn(&scenario::Scenario, transactions::Method) -> transactions::Setup = scenario::Scenario::payment;
    let _: fn(&scenario::Scenario, &scenario::Edit) -> Result<scenario::Scenario, String> = scenario::Scenario::edited;
    let _: fn(&scenario::Scenario, &[scenario::Edit]) -> Result<scenario::Scenario, String> = scenario::Scenario::edited_together;
    let _: for<'this> fn(&'this scenario::Scenario) -> &'this scenario::GroupOptions = scenario::Scenario::groups;
    { const fn f<'this>(a0: &'this scenario::Scenario) -> &'this scenario::GroupOptions { scenario::Scenario::groups(a0) } }
    let _: fn(scenario::Scenario) -> scenario::Scenario = scenario::Scenario::opened;
    let _: fn(&scenario::Scenario) -> scenario::Scenario = scenario::Scenario::example;
    let _: fn(&scenario::Scenario) -> scenario::Scenario = scenario::Scenario::unedited;
    let _: fn(&scenario::Scenario) -> &'static scenario::Preset = scenario::Scenario::preset;
    { const fn f(a0: &scenario::Scenario) -> &'static scenario::Preset { scenario::Scenario::preset(a0) } }
    let _: fn(&scenario::Scenario) -> Option<scenario::Focus> = scenario::Scenario::focus;
    let _: for<'this> fn(&'this scenario::Scenario) -> &'this scenario::Cluster = scenario::Scenario::now;
    { const fn f<'this>(a0: &'this scenario::Scenario) -> &'this scenario::Cluster { scenario::Scenario::now(a0) } }
    let _: for<'this> fn(&'this scenario::Scenario) -> &'this scenario::Cluster = scenario::Scenario::before;
    { const fn f<'this>(a0: &'this scenario::Scenario) -> &'this scenario::Cluster { scenario::Scenario::before(a0) } }
    let _: fn(&scenario::Scenario) -> bool = scenario::Scenario::compares_token_rules;
    let _: for<'this> fn(&'this scenario::Scenario) -> Option<&'this scenario::Cluster> = scenario::Scenario::other;
    { const fn f<'this>(a0: &'this scenario::Scenario) -> Option<&'this scenario::Cluster> { scenario::Scenario::other(a0) } }
    let _: fn(&scenario::Scenario) -> scenario::Show = scenario::Scenario::show;
    { const fn f(a0: &scenario::Scenario) -> scenario::Show { scenario::Scenario::show(a0) } }
    let _: fn(&scenario::Scenario, scenario::Pane) -> bool = scenario::Scenario::shows;
    let _: fn(&scenario::Scenario) -> bool = scenario::Scenario::shows_ring;
    let _: fn(&scenario::Scenario) -> bool = scenario::Scenario::shows_racks;
    let _: fn(&scenario::Scenario) -> bool = scenario::Scenario::shows_time;
    let _: for<'this> fn(&'this scenario::Scenario) -> &'this scenario::Experiment = scenario::Scenario::experiment;
    { const fn f<'this>(a0: &'this scenario::Scenario) -> &'this scenario::Experiment { scenario::Scenario::experiment(a0) } }
    let _: for<'this> fn(&'this scenario::Scenario) -> &'this [scenario::Mode] = scenario::Scenario::modes;
    let _: fn(&scenario::Scenario) -> quorum::Level = scenario::Scenario::level;
    { const fn f(a0: &scenario::Scenario) -> quorum::Level { scenario::Scenario::level(a0) } }
    let _: fn(&scenario::Scenario) -> Option<[quorum::Level; 2]> = scenario::Scenario::split_levels;
    let _: fn(&scenario::Scenario) -> Result<quorum::Quorum, quorum::QuorumError> = scenario::Scenario::quorum;
    let _: for<'this> fn(&'this scenario::Scenario) -> &'this scenario::StalenessOptions = scenario::Scenario::staleness;
    { const fn f<'this>(a0: &'this scenario::Scenario) -> &'this scenario::StalenessOptions { scenario::Scenario::staleness(a0) } }
    let _: fn(&scenario::Scenario) -> util::DcId = scenario::Scenario::level_dc;
    let _: fn(&scenario::Scenario) -> scenario::Scenario = scenario::Scenario::calm;
    let _: for<'this> fn(&'this scenario::Scenario) -> &'this scenario::MergingOptions = scenario::Scenario::merging;
    { const fn f<'this>(a0: &'this scenario::Scenario) -> &'this scenario::MergingOptions { scenario::Scenario::merging(a0) } }
    let _: for<'this> fn(&'this scenario::Scenario) -> &'this scenario::LoadOptions = scenario::Scenario::load;
    { const fn f<'this>(a0: &'this scenario::Scenario) -> &'this scenario::LoadOptions { scenario::Scenario::load(a0) } }
    let _: for<'this> fn(&'this scenario::Scenario) -> &'this scenario::RangeOptions = scenario::Scenario::ranges;
    { const fn f<'this>(a0: &'this scenario::Scenario) -> &'this scenario::RangeOptions { scenario::Scenario::ranges(a0) } }
    let _: for<'this> fn(&'this scenario::Scenario) -> &'this scenario::QueryOptions = scenario::Scenario::queries;
    { const fn f<'this>(a0: &'this scenario::Scenario) -> &'this scenario::QueryOptions { scenario::Scenario::queries(a0) } }
    let _: for<'this> fn(&'this scenario::Scenario) -> &'this clocks::ClockOptions = scenario::Scenario::clocks;
    { const fn f<'this>(a0: &'this scenario::Scenario) -> &'this clocks::ClockOptions { scenario::Scenario::clocks(a0) } }
    let _: for<'this> fn(&'this scenario::Scenario) -> &'this scenario::ForecastOptions = scenario::Scenario::forecast;
    { const fn f<'this>(a0: &'this scenario::Scenario) -> &'this scenario::ForecastOptions { scenario::Scenario::forecast(a0) } }
    let _: for<'this> fn(&'this scenario::Scenario) -> &'this scenario::Keys = scenario::Scenario::keys;
    { const fn f<'this>(a0: &'this scenario::Scenario) -> &'this scenario::Keys { scenario::Scenario::keys(a0) } }
    let _: for<'this> fn(&'this scenario::Scenario) -> &'this scenario::Text = scenario::Scenario::pick;
    { const fn f<'this>(a0: &'this scenario::Scenario) -> &'this scenario::Text { scenario::Scenario::pick(a0) } }
    let _: fn(&scenario::Scenario) -> bool = scenario::Scenario::has_chosen_key;
    let _: fn(&scenario::Scenario) -> scenario::Theme = scenario::Scenario::theme;
    { const fn f(a0: &scenario::Scenario) -> scenario::Theme { scenario::Scenario::theme(a0) } }
    let _: fn(&scenario::Scenario) -> scenario::TextSize = scenario::Scenario::text;
    { const fn f(a0: &scenario::Scenario) -> scenario::TextSize { scenario::Scenario::text(a0) } }
    let _: fn(&scenario::Scenario) -> Result<(), String> = scenario::Scenario::check;
    let _: for<'this> fn(&'this scenario::Scenario) -> &'this scenario::MoveOptions = scenario::Scenario::moving;
    { const fn f<'this>(a0: &'this scenario::Scenario) -> &'this scenario::MoveOptions { scenario::Scenario::moving(a0) } }
    let _: for<'this> fn(&'this scenario::Scenario) -> &'this scenario::Narration = scenario::Scenario::narration;
    { const fn f<'this>(a0: &'this scenario::Scenario) -> &'this scenario::Narration { scenario::Scenario::narration(a0) } }
    let _: for<'this> fn(&'this scenario::Scenario) -> &'this scenario::RaftOptions = scenario::Scenario::raft;
    { const fn f<'this>(a0: &'this scenario::Scenario) -> &'this scenario::RaftOptions { scenario::Scenario::raft(a0) } }
    let _: fn(&scenario::Scenario) -> protocol::consensus::Algorithm = scenario::Scenario::algorithm;
    let _: fn(&scenario::Scenario) -> protocol::consensus::Rules = scenario::Scenario::consensus_rules;
    let _: fn(&scenario::Scenario) -> Result<(), String> = scenario::Scenario::check_raft;
    let _: fn(&scenario::Scenario, &[util::NodeId]) -> protocol::consensus::Servers = scenario::Scenario::raft_servers;
    let _: fn(&scenario::Scenario) -> protocol::consensus::Membership = scenario::Scenario::first_membership;
    let _: fn(&scenario::Scenario) -> u64 = scenario::Scenario::raft_heartbeat_ns;
    let _: fn(&scenario::Scenario, &str) -> String = scenario::Scenario::setting;
    let _: fn(&scenario::Scenario, trace::Actor) -> usize = scenario::Scenario::dc_index;
    let _: fn(&scenario::Scenario) -> Result<(), String> = scenario::Scenario::check_several_leaders;
    let _: fn(&scenario::Scenario) -> &'static scenario::Vocabulary = scenario::Scenario::vocabulary;
    { const fn f(a0: &scenario::Scenario) -> &'static scenario::Vocabulary { scenario::Scenario::vocabulary(a0) } }
    let _: fn(scenario::Scenario, &'static scenario::Vocabulary) -> scenario::Scenario = scenario::Scenario::with_vocabulary;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Scenario {} }
}

fn of_scenario__SchemeKind() {
    let _ = |it: &scenario::SchemeKind| match *it { scenario::SchemeKind::Ring => {} scenario::SchemeKind::Slots => {} scenario::SchemeKind::Range => {} scenario::SchemeKind::Mod => {} scenario::SchemeKind::Tablets => {} };
    let _: scenario::SchemeKind = scenario::SchemeKind::Ring;
    let _: scenario::SchemeKind = scenario::SchemeKind::Slots;
    let _: scenario::SchemeKind = scenario::SchemeKind::Range;
    let _: scenario::SchemeKind = scenario::SchemeKind::Mod;
    let _: scenario::SchemeKind = scenario::SchemeKind::Tablets;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::SchemeKind {} }
    { trait Is: From<scenario::SchemeKind> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::SchemeKind> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__ScriptLine() {
    let _ = |it: &scenario::ScriptLine| { let scenario::ScriptLine { at_ns: _, verb: _ } = it; };
    let _: fn(u64, scenario::Verb) -> scenario::ScriptLine = |at_ns, verb| scenario::ScriptLine { at_ns, verb };
    let _: fn(&scenario::ScriptLine) -> String = scenario::ScriptLine::line;
    let _: fn(&str) -> Result<scenario::ScriptLine, scenario::Problem> = scenario::ScriptLine::read;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::ScriptLine {} }
}

fn of_scenario__ServiceTime() {
    let _ = |it: &scenario::ServiceTime| match *it { scenario::ServiceTime::Random => {} scenario::ServiceTime::Fixed => {} };
    let _: scenario::ServiceTime = scenario::ServiceTime::Random;
    let _: scenario::ServiceTime = scenario::ServiceTime::Fixed;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::ServiceTime {} }
    { trait Is: From<scenario::ServiceTime> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::ServiceTime> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__Setting() {
    let _: fn(&scenario::Setting) -> *const &'static str = |it| &raw const it.key;
    let _: fn(&scenario::Setting) -> *const &'static [&'static str] = |it| &raw const it.names;
    let _: fn(&scenario::Setting) -> *const &'static str = |it| &raw const it.label;
    let _: fn(&scenario::Setting) -> *const &'static str = |it| &raw const it.help;
    let _: fn(&scenario::Setting) -> *const &'static str = |it| &raw const it.default;
    let _: fn(&scenario::Setting) -> *const &'static str = |it| &raw const it.group;
    let _: fn(&str) -> Option<(&'static scenario::Setting, &'static str)> = scenario::Setting::find;
    let _: fn(&scenario::Setting) -> &'static [&'static str] = scenario::Setting::variants;
    let _: fn(&scenario::Setting) -> bool = scenario::Setting::is_of_cluster;
    let _: fn(&scenario::Setting) -> bool = scenario::Setting::is_of_mode;
    let _: fn(&scenario::Setting) -> String = scenario::Setting::values;
    let _: fn(&scenario::Setting) -> scenario::Control = scenario::Setting::control;
    let _: fn(&scenario::Setting, &scenario::Scenario, &str) -> String = scenario::Setting::write;
    { trait Is: Clone + Copy + Send + Sync {} impl Is for scenario::Setting {} }
}

fn of_scenario__Show() {
    let _: scenario::Show = scenario::Show::RING;
    let _: scenario::Show = scenario::Show::RACKS;
    let _: scenario::Show = scenario::Show::TIME;
    let _: scenario::Show = scenario::Show::QUORUM;
    let _: scenario::Show = scenario::Show::STALE;
    let _: fn(scenario::Pane) -> scenario::Show = scenario::Show::only;
    { const fn f(a0: scenario::Pane) -> scenario::Show { scenario::Show::only(a0) } }
    let _: fn(&[scenario::Pane]) -> Option<scenario::Show> = scenario::Show::of;
    let _: fn(scenario::Show, scenario::Pane) -> scenario::Show = scenario::Show::with;
    { const fn f(a0: scenario::Show, a1: scenario::Pane) -> scenario::Show { scenario::Show::with(a0, a1) } }
    let _: fn(scenario::Show, scenario::Pane) -> Option<scenario::Show> = scenario::Show::without;
    { const fn f(a0: scenario::Show, a1: scenario::Pane) -> Option<scenario::Show> { scenario::Show::without(a0, a1) } }
    let _: fn(scenario::Show, scenario::Pane) -> bool = scenario::Show::has;
    { const fn f(a0: scenario::Show, a1: scenario::Pane) -> bool { scenario::Show::has(a0, a1) } }
    let _: fn(scenario::Show) -> bool = scenario::Show::has_ring;
    { const fn f(a0: scenario::Show) -> bool { scenario::Show::has_ring(a0) } }
    let _: fn(scenario::Show) -> bool = scenario::Show::has_racks;
    { const fn f(a0: scenario::Show) -> bool { scenario::Show::has_racks(a0) } }
    let _: fn(scenario::Show) -> bool = scenario::Show::has_time;
    { const fn f(a0: scenario::Show) -> bool { scenario::Show::has_time(a0) } }
    let _: fn(scenario::Show) -> String = scenario::Show::words;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Show {} }
}

fn of_scenario__StalenessOptions() {
    let _: fn(&scenario::StalenessOptions) -> Option<scenario::LatencySource> = scenario::StalenessOptions::latencies;
    { const fn f(a0: &scenario::StalenessOptions) -> Option<scenario::LatencySource> { scenario::StalenessOptions::latencies(a0) } }
    let _: fn(&scenario::StalenessOptions) -> u32 = scenario::StalenessOptions::failure_ppm;
    { const fn f(a0: &scenario::StalenessOptions) -> u32 { scenario::StalenessOptions::failure_ppm(a0) } }
    let _: fn(&scenario::StalenessOptions) -> u32 = scenario::StalenessOptions::trials;
    { const fn f(a0: &scenario::StalenessOptions) -> u32 { scenario::StalenessOptions::trials(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::StalenessOptions {} }
}

fn of_scenario__Text() {
    let _: fn(&str) -> Result<scenario::Text, scenario::TextError> = scenario::Text::new;
    let _: for<'this> fn(&'this scenario::Text) -> &'this str = scenario::Text::as_str;
    let _: fn(&str) -> Result<scenario::Text, scenario::TextError> = scenario::Text::from_escaped;
    let _: fn(&str) -> Result<String, scenario::TextError> = scenario::Text::unescape;
    let _: fn(&scenario::Text) -> String = scenario::Text::escaped;
    let _: fn(&str) -> String = scenario::Text::escape;
    { trait Is: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display {} impl Is for scenario::Text {} }
}

fn of_scenario__TextError() {
    let _ = |it: &scenario::TextError| match *it { scenario::TextError::Empty => {} scenario::TextError::TooLong { bytes: _ } => {} scenario::TextError::Control => {} scenario::TextError::Escape => {} };
    let _: scenario::TextError = scenario::TextError::Empty;
    let _: fn(usize) -> scenario::TextError = |bytes| scenario::TextError::TooLong { bytes };
    let _: scenario::TextError = scenario::TextError::Control;
    let _: scenario::TextError = scenario::TextError::Escape;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display {} impl Is for scenario::TextError {} }
}

fn of_scenario__TextSize() {
    let _ = |it: &scenario::TextSize| match *it { scenario::TextSize::Normal => {} scenario::TextSize::Large => {} };
    let _: scenario::TextSize = scenario::TextSize::Normal;
    let _: scenario::TextSize = scenario::TextSize::Large;
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::TextSize {} }
    { trait Is: From<scenario::TextSize> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::TextSize> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__Theme() {
    let _ = |it: &scenario::Theme| match *it { scenario::Theme::Auto => {} scenario::Theme::Light => {} scenario::Theme::Dark => {} };
    let _: scenario::Theme = scenario::Theme::Auto;
    let _: scenario::Theme = scenario::Theme::Light;
    let _: scenario::Theme = scenario::Theme::Dark;
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Theme {} }
    { trait Is: From<scenario::Theme> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::Theme> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__TokenRule() {
    let _ = |it: &scenario::TokenRule| match *it { scenario::TokenRule::Hashed => {} scenario::TokenRule::Balanced(_) => {} };
    let _: scenario::TokenRule = scenario::TokenRule::Hashed;
    let _: fn(u32) -> scenario::TokenRule = scenario::TokenRule::Balanced;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::TokenRule {} }
}

fn of_scenario__TokenSpec() {
    let _ = |it: &scenario::TokenSpec| match *it { scenario::TokenSpec::Degrees(_) => {} scenario::TokenSpec::Value(_) => {} };
    let _: fn(u32) -> scenario::TokenSpec = scenario::TokenSpec::Degrees;
    let _: fn(hash::HashValue) -> scenario::TokenSpec = scenario::TokenSpec::Value;
    let _: fn(scenario::TokenSpec, hash::HashFn) -> util::Point = scenario::TokenSpec::point;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::TokenSpec {} }
}

fn of_scenario__Topic() {
    let _ = |it: &scenario::Topic| match *it { scenario::Topic::SpreadingData => {} scenario::Topic::Racks => {} scenario::Topic::Leaders => {} scenario::Topic::Crashes => {} scenario::Topic::StaleReads => {} scenario::Topic::Quorums => {} scenario::Topic::Conflicts => {} scenario::Topic::CatchingUp => {} scenario::Topic::SeveralLeaders => {} scenario::Topic::Merging => {} scenario::Topic::Elections => {} scenario::Topic::ManyGroups => {} scenario::Topic::Clocks => {} scenario::Topic::Transactions => {} scenario::Topic::HotSpots => {} scenario::Topic::Ranges => {} scenario::Topic::Queries => {} scenario::Topic::Moving => {} };
    let _: scenario::Topic = scenario::Topic::SpreadingData;
    let _: scenario::Topic = scenario::Topic::Racks;
    let _: scenario::Topic = scenario::Topic::Leaders;
    let _: scenario::Topic = scenario::Topic::Crashes;
    let _: scenario::Topic = scenario::Topic::StaleReads;
    let _: scenario::Topic = scenario::Topic::Quorums;
    let _: scenario::Topic = scenario::Topic::Conflicts;
    let _: scenario::Topic = scenario::Topic::CatchingUp;
    let _: scenario::Topic = scenario::Topic::SeveralLeaders;
    let _: scenario::Topic = scenario::Topic::Merging;
    let _: scenario::Topic = scenario::Topic::Elections;
    let _: scenario::Topic = scenario::Topic::ManyGroups;
    let _: scenario::Topic = scenario::Topic::Clocks;
    let _: scenario::Topic = scenario::Topic::Transactions;
    let _: scenario::Topic = scenario::Topic::HotSpots;
    let _: scenario::Topic = scenario::Topic::Ranges;
    let _: scenario::Topic = scenario::Topic::Queries;
    let _: scenario::Topic = scenario::Topic::Moving;
    let _: &'static [scenario::Topic] = scenario::Topic::ALL;
    let _: fn(scenario::Topic) -> &'static [scenario::Preset] = scenario::Topic::presets;
    { const fn f(a0: scenario::Topic) -> &'static [scenario::Preset] { scenario::Topic::presets(a0) } }
    let _: fn(scenario::Topic) -> &'static str = scenario::Topic::title;
    { const fn f(a0: scenario::Topic) -> &'static str { scenario::Topic::title(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Topic {} }
}

fn of_scenario__Trouble() {
    let _ = |it: &scenario::Trouble| match *it { scenario::Trouble::LostWrite => {} scenario::Trouble::StaleRead => {} scenario::Trouble::FailedRequest => {} scenario::Trouble::Failover => {} scenario::Trouble::StoppedPartition => {} scenario::Trouble::OverloadedNode => {} };
    let _: scenario::Trouble = scenario::Trouble::LostWrite;
    let _: scenario::Trouble = scenario::Trouble::StaleRead;
    let _: scenario::Trouble = scenario::Trouble::FailedRequest;
    let _: scenario::Trouble = scenario::Trouble::Failover;
    let _: scenario::Trouble = scenario::Trouble::StoppedPartition;
    let _: scenario::Trouble = scenario::Trouble::OverloadedNode;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Trouble {} }
    { trait Is: From<scenario::Trouble> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::Trouble> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__Verb() {
    let _ = |it: &scenario::Verb| match *it { scenario::Verb::Get(_, _) => {} scenario::Verb::Put(_, _, _) => {} scenario::Verb::Delete(_, _) => {} scenario::Verb::Cas(_, _, _, _) => {} scenario::Verb::Increment(_, _) => {} scenario::Verb::Insert(_, _) => {} scenario::Verb::Kill(_) => {} scenario::Verb::Crash(_) => {} scenario::Verb::Up(_) => {} scenario::Verb::Pause(_, _) => {} scenario::Verb::Cut(_, _, _) => {} scenario::Verb::Split(_) => {} scenario::Verb::Heal(_) => {} scenario::Verb::Slow(_, _) => {} scenario::Verb::Loss(_, _, _) => {} scenario::Verb::Duplicate(_, _, _) => {} scenario::Verb::Lose(_, _, _) => {} scenario::Verb::Delay(_, _, _, _) => {} scenario::Verb::Transfer(_, _) => {} scenario::Verb::Skew(_, _) => {} scenario::Verb::Upgrade(_) => {} scenario::Verb::Rebuild(_) => {} scenario::Verb::Add(_) => {} scenario::Verb::Remove(_) => {} scenario::Verb::Stop(_) => {} scenario::Verb::Cancel(_) => {} scenario::Verb::Pin(_, _) => {} };
    let _: fn(scenario::Text, scenario::RequestOptions) -> scenario::Verb = scenario::Verb::Get;
    let _: fn(scenario::Text, scenario::Text, scenario::RequestOptions) -> scenario::Verb = scenario::Verb::Put;
    let _: fn(scenario::Text, scenario::RequestOptions) -> scenario::Verb = scenario::Verb::Delete;
    let _: fn(scenario::Text, scenario::Text, scenario::Text, scenario::RequestOptions) -> scenario::Verb = scenario::Verb::Cas;
    let _: fn(scenario::Text, scenario::RequestOptions) -> scenario::Verb = scenario::Verb::Increment;
    let _: fn(scenario::Text, scenario::RequestOptions) -> scenario::Verb = scenario::Verb::Insert;
    let _: fn(util::Unit) -> scenario::Verb = scenario::Verb::Kill;
    let _: fn(util::Unit) -> scenario::Verb = scenario::Verb::Crash;
    let _: fn(util::Unit) -> scenario::Verb = scenario::Verb::Up;
    let _: fn(util::NodeId, Option<u64>) -> scenario::Verb = scenario::Verb::Pause;
    let _: fn(sim::Ends, sim::Ends, bool) -> scenario::Verb = scenario::Verb::Cut;
    let _: fn(Vec<sim::Ends>) -> scenario::Verb = scenario::Verb::Split;
    let _: fn(Option<(sim::Ends, sim::Ends)>) -> scenario::Verb = scenario::Verb::Heal;
    let _: fn(util::NodeId, u64) -> scenario::Verb = scenario::Verb::Slow;
    let _: fn(sim::Ends, sim::Ends, u32) -> scenario::Verb = scenario::Verb::Loss;
    let _: fn(sim::Ends, sim::Ends, u32) -> scenario::Verb = scenario::Verb::Duplicate;
    let _: fn(sim::Peer, sim::Peer, u32) -> scenario::Verb = scenario::Verb::Lose;
    let _: fn(sim::Peer, sim::Peer, u64, u32) -> scenario::Verb = scenario::Verb::Delay;
    let _: fn(util::PartitionId, util::NodeId) -> scenario::Verb = scenario::Verb::Transfer;
    let _: fn(sim::Peer, i64) -> scenario::Verb = scenario::Verb::Skew;
    let _: fn(util::NodeId) -> scenario::Verb = scenario::Verb::Upgrade;
    let _: fn(util::NodeId) -> scenario::Verb = scenario::Verb::Rebuild;
    let _: fn(util::NodeId) -> scenario::Verb = scenario::Verb::Add;
    let _: fn(util::NodeId) -> scenario::Verb = scenario::Verb::Remove;
    let _: fn(util::NodeId) -> scenario::Verb = scenario::Verb::Stop;
    let _: fn(util::ClientId) -> scenario::Verb = scenario::Verb::Cancel;
    let _: fn(util::ClientId, util::NodeId) -> scenario::Verb = scenario::Verb::Pin;
    let _: fn(&scenario::Verb) -> String = scenario::Verb::words;
    let _: for<'this> fn(&'this scenario::Verb) -> Option<&'this scenario::RequestOptions> = scenario::Verb::request_options;
    { const fn f<'this>(a0: &'this scenario::Verb) -> Option<&'this scenario::RequestOptions> { scenario::Verb::request_options(a0) } }
    let _: fn(&scenario::Verb) -> Vec<util::Unit> = scenario::Verb::units;
    let _: fn(&scenario::Verb) -> bool = scenario::Verb::has_role;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Verb {} }
}

fn of_scenario__Verification() {
    let _ = |it: &scenario::Verification| match *it { scenario::Verification::Before => {} scenario::Verification::After => {} scenario::Verification::Never => {} };
    let _: scenario::Verification = scenario::Verification::Before;
    let _: scenario::Verification = scenario::Verification::After;
    let _: scenario::Verification = scenario::Verification::Never;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Verification {} }
    { trait Is: From<scenario::Verification> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum scenario::Verification> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_scenario__Vocabulary() {
    let _: fn(&'static scenario::Vocabulary, &str) -> scenario::Parsed = scenario::Vocabulary::parse;
    let _: fn(&'static scenario::Vocabulary, &str) -> Option<scenario::Scenario> = scenario::Vocabulary::read;
    let _: &'static scenario::Vocabulary = scenario::Vocabulary::FULL;
    let _: &'static scenario::Vocabulary = scenario::Vocabulary::RING;
    let _: &'static scenario::Vocabulary = scenario::Vocabulary::PLACEMENT;
    let _: &'static scenario::Vocabulary = scenario::Vocabulary::LOAD;
    let _: &'static scenario::Vocabulary = scenario::Vocabulary::TRANSACTIONS;
    let _: fn(&scenario::Vocabulary) -> bool = scenario::Vocabulary::is_full;
    { const fn f(a0: &scenario::Vocabulary) -> bool { scenario::Vocabulary::is_full(a0) } }
    let _: fn(&scenario::Vocabulary, &str) -> Option<(&'static scenario::Setting, &'static str)> = scenario::Vocabulary::setting;
    let _: fn(&scenario::Vocabulary, &str) -> Option<&'static scenario::Preset> = scenario::Vocabulary::preset;
    let _: fn(&scenario::Vocabulary) -> &'static [scenario::Setting] = scenario::Vocabulary::settings;
    { trait Is: Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for scenario::Vocabulary {} }
}

fn of_scenario__latency() {
    let _: fn(&str) -> Result<sim::Latency, scenario::Problem> = scenario::latency;
}

fn of_scenario__parse() {
    let _: fn(&str) -> scenario::Parsed = scenario::parse;
}

fn of_scenario__parse_and_check_events() {
    let _: fn(&str) -> scenario::Parsed = scenario::parse_and_check_events;
}

fn of_scenario__preset() {
    { use quorate_core::scenario::preset::Focus; }
    { use quorate_core::scenario::preset::Preset; }
    { use quorate_core::scenario::preset::Topic; }
    { use quorate_core::scenario::preset::all; }
    { use quorate_core::scenario::preset::blanks; }
    { use quorate_core::scenario::preset::find; }
    { use quorate_core::scenario::preset::first; }
}

fn of_scenario__preset__Focus() {
    let _: fn(scenario::preset::Focus) -> scenario::Focus = |it| it;
}

fn of_scenario__preset__Preset() {
    let _: fn(scenario::preset::Preset) -> scenario::Preset = |it| it;
}

fn of_scenario__preset__Topic() {
    let _: fn(scenario::preset::Topic) -> scenario::Topic = |it| it;
}

fn of_scenario__preset__all() {
    { fn f() -> impl Iterator<Item = &'static scenario::Preset> + Clone { scenario::preset::all() } }
}

fn of_scenario__preset__blanks() {
    let _: fn() -> &'static [scenario::Preset] = scenario::preset::blanks;
}

fn of_scenario__preset__find() {
    let _: fn(&str) -> Option<&'static scenario::Preset> = scenario::preset::find;
}

fn of_scenario__preset__first() {
    let _: fn() -> &'static scenario::Preset = scenario::preset::first;
    { const fn f() -> &'static scenario::Preset { scenario::preset::first() } }
}

fn of_search() {
    { use quorate_core::search::Bounds; }
    { use quorate_core::search::Change; }
    { use quorate_core::search::Condition; }
    { use quorate_core::search::EXAMPLES; }
    { use quorate_core::search::Ending; }
    { use quorate_core::search::Example; }
    { use quorate_core::search::Failure; }
    { use quorate_core::search::FailureKind; }
    { use quorate_core::search::Fault; }
    { use quorate_core::search::FaultKind; }
    { use quorate_core::search::FaultProperty; }
    { use quorate_core::search::FaultQuestion; }
    { use quorate_core::search::FaultStory; }
    { use quorate_core::search::Level; }
    { use quorate_core::search::Phase; }
    { use quorate_core::search::PlantedBug; }
    { use quorate_core::search::Precondition; }
    { use quorate_core::search::Price; }
    { use quorate_core::search::Property; }
    { use quorate_core::search::Question; }
    { use quorate_core::search::Remedy; }
    { use quorate_core::search::Report; }
    { use quorate_core::search::Story; }
    { use quorate_core::search::StoryStep; }
    { use quorate_core::search::Tally; }
    { use quorate_core::search::TimedFailure; }
    { use quorate_core::search::Timings; }
    { use quorate_core::search::Worth; }
    { use quorate_core::search::conditions; }
    { use quorate_core::search::remedies; }
    { use quorate_core::search::remedy_pairs; }
    { use quorate_core::search::rule_values; }
    { use quorate_core::search::search; }
    { use quorate_core::search::worth; }
    { use quorate_core::search::worth_of; }
}

fn of_search__Bounds() {
    let _ = |it: &search::Bounds| { let search::Bounds { kinds: _, failures: _, from_ns: _, to_ns: _, step_ns: _, duration_ns: _, messages: _, random_runs: _, random_failures: _, max_runs: _, max_steps: _ } = it; };
    let _: fn(Vec<search::FailureKind>, usize, u64, u64, u64, u64, u32, u64, usize, u64, u64) -> search::Bounds = |kinds, failures, from_ns, to_ns, step_ns, duration_ns, messages, random_runs, random_failures, max_runs, max_steps| search::Bounds { kinds, failures, from_ns, to_ns, step_ns, duration_ns, messages, random_runs, random_failures, max_runs, max_steps };
    let _: fn(&scenario::Scenario) -> search::Bounds = search::Bounds::of;
    let _: fn(&search::Bounds) -> Vec<u64> = search::Bounds::instants;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::Bounds {} }
}

fn of_search__Change() {
    let _ = |it: &search::Change| { let search::Change { key: _, value: _ } = it; };
    let _: fn(&'static str, String) -> search::Change = |key, value| search::Change { key, value };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::Change {} }
}

fn of_search__Condition() {
    let _ = |it: &search::Condition| match *it { search::Condition::NoLostWrite => {} search::Condition::ExactClocks => {} search::Condition::PowerSwitch => {} search::Condition::LoyalFollowers => {} search::Condition::MajorityElects => {} };
    let _: search::Condition = search::Condition::NoLostWrite;
    let _: search::Condition = search::Condition::ExactClocks;
    let _: search::Condition = search::Condition::PowerSwitch;
    let _: search::Condition = search::Condition::LoyalFollowers;
    let _: search::Condition = search::Condition::MajorityElects;
    let _: fn(search::Condition) -> &'static str = search::Condition::text;
    { const fn f(a0: search::Condition) -> &'static str { search::Condition::text(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::Condition {} }
}

fn of_search__EXAMPLES() {
    let _: &&'static [search::Example] = &search::EXAMPLES;
}

fn of_search__Ending() {
    let _ = |it: &search::Ending| match *it { search::Ending::Held => {} search::Ending::Untested => {} search::Ending::Violated => {} search::Ending::Undecided => {} search::Ending::TooLong => {} };
    let _: search::Ending = search::Ending::Held;
    let _: search::Ending = search::Ending::Untested;
    let _: search::Ending = search::Ending::Violated;
    let _: search::Ending = search::Ending::Undecided;
    let _: search::Ending = search::Ending::TooLong;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::Ending {} }
}

fn of_search__Example() {
    let _ = |it: &search::Example| { let search::Example { id: _, label: _, params: _, window_ms: _, duration_ms: _, kinds: _, properties: _ } = it; };
    let _: fn(&'static str, &'static str, &'static str, [u64; 3], u64, &'static [search::FailureKind], &'static [search::Property]) -> search::Example = |id, label, params, window_ms, duration_ms, kinds, properties| search::Example { id, label, params, window_ms, duration_ms, kinds, properties };
    let _: fn(&str) -> Option<&'static search::Example> = search::Example::find;
    let _: fn(&search::Example) -> scenario::Scenario = search::Example::scenario;
    let _: fn(&search::Example, search::Property) -> search::Question = search::Example::question;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::Example {} }
}

fn of_search__Failure() {
    let _ = |it: &search::Failure| match *it { search::Failure::Crash(_) => {} search::Failure::Restart(_, _) => {} search::Failure::PowerLoss(_, _) => {} search::Failure::Pause(_, _) => {} search::Failure::LinkDown(_, _) => {} search::Failure::Split(_, _) => {} search::Failure::BriefSplit(_, _, _) => {} search::Failure::SlowNode(_, _) => {} search::Failure::LostMessage { from: _, to: _, nth: _ } => {} search::Failure::DelayedMessage { from: _, to: _, nth: _, by_ns: _ } => {} search::Failure::ClockSkew(_, _) => {} };
    let _: fn(util::NodeId) -> search::Failure = search::Failure::Crash;
    let _: fn(util::NodeId, u64) -> search::Failure = search::Failure::Restart;
    let _: fn(util::NodeId, u64) -> search::Failure = search::Failure::PowerLoss;
    let _: fn(util::NodeId, u64) -> search::Failure = search::Failure::Pause;
    let _: fn(util::NodeId, util::NodeId) -> search::Failure = search::Failure::LinkDown;
    let _: fn(sim::Ends, sim::Ends) -> search::Failure = search::Failure::Split;
    let _: fn(sim::Ends, sim::Ends, u64) -> search::Failure = search::Failure::BriefSplit;
    let _: fn(util::NodeId, u64) -> search::Failure = search::Failure::SlowNode;
    let _: fn(sim::Peer, sim::Peer, u32) -> search::Failure = |from, to, nth| search::Failure::LostMessage { from, to, nth };
    let _: fn(sim::Peer, sim::Peer, u32, u64) -> search::Failure = |from, to, nth, by_ns| search::Failure::DelayedMessage { from, to, nth, by_ns };
    let _: fn(sim::Peer, i64) -> search::Failure = search::Failure::ClockSkew;
    let _: fn(&search::Failure) -> search::FailureKind = search::Failure::kind;
    { const fn f(a0: &search::Failure) -> search::FailureKind { search::Failure::kind(a0) } }
    let _: fn(&search::Failure) -> bool = search::Failure::is_permanent;
    { const fn f(a0: &search::Failure) -> bool { search::Failure::is_permanent(a0) } }
    let _: fn(&search::Failure, &scenario::Cluster) -> String = search::Failure::text;
    { trait Is: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for search::Failure {} }
}

fn of_search__FailureKind() {
    let _ = |it: &search::FailureKind| match *it { search::FailureKind::Crash => {} search::FailureKind::Restart => {} search::FailureKind::PowerLoss => {} search::FailureKind::Pause => {} search::FailureKind::LinkDown => {} search::FailureKind::Split => {} search::FailureKind::BriefSplit => {} search::FailureKind::SlowNode => {} search::FailureKind::LostMessage => {} search::FailureKind::DelayedMessage => {} search::FailureKind::ClockSkew => {} };
    let _: search::FailureKind = search::FailureKind::Crash;
    let _: search::FailureKind = search::FailureKind::Restart;
    let _: search::FailureKind = search::FailureKind::PowerLoss;
    let _: search::FailureKind = search::FailureKind::Pause;
    let _: search::FailureKind = search::FailureKind::LinkDown;
    let _: search::FailureKind = search::FailureKind::Split;
    let _: search::FailureKind = search::FailureKind::BriefSplit;
    let _: search::FailureKind = search::FailureKind::SlowNode;
    let _: search::FailureKind = search::FailureKind::LostMessage;
    let _: search::FailureKind = search::FailureKind::DelayedMessage;
    let _: search::FailureKind = search::FailureKind::ClockSkew;
    let _: fn(search::FailureKind) -> &'static str = search::FailureKind::label;
    { const fn f(a0: search::FailureKind) -> &'static str { search::FailureKind::label(a0) } }
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for search::FailureKind {} }
    { trait Is: From<search::FailureKind> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum search::FailureKind> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_search__Fault() {
    let _: fn(&search::Fault) -> *const u64 = |it| &raw const it.at_ns;
    let _: fn(&search::Fault) -> &'static str = search::Fault::sentence;
    { const fn f(a0: &search::Fault) -> &'static str { search::Fault::sentence(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::Fault {} }
}

fn of_search__FaultKind() {
    let _ = |it: &search::FaultKind| match *it { search::FaultKind::Crash => {} search::FaultKind::Restart => {} search::FaultKind::ClosedAccount => {} search::FaultKind::LostMessage => {} search::FaultKind::DelayedMessage => {} search::FaultKind::MissedDeletes => {} search::FaultKind::StaleRouters => {} search::FaultKind::UnfencedRouters => {} search::FaultKind::FullDisk => {} };
    let _: search::FaultKind = search::FaultKind::Crash;
    let _: search::FaultKind = search::FaultKind::Restart;
    let _: search::FaultKind = search::FaultKind::ClosedAccount;
    let _: search::FaultKind = search::FaultKind::LostMessage;
    let _: search::FaultKind = search::FaultKind::DelayedMessage;
    let _: search::FaultKind = search::FaultKind::MissedDeletes;
    let _: search::FaultKind = search::FaultKind::StaleRouters;
    let _: search::FaultKind = search::FaultKind::UnfencedRouters;
    let _: search::FaultKind = search::FaultKind::FullDisk;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::FaultKind {} }
    { trait Is: From<search::FaultKind> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum search::FaultKind> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_search__FaultProperty() {
    let _ = |it: &search::FaultProperty| match *it { search::FaultProperty::Atomic => {} search::FaultProperty::Isolated => {} search::FaultProperty::NonBlocking => {} search::FaultProperty::AcknowledgedKept => {} search::FaultProperty::CorrectReads => {} };
    let _: search::FaultProperty = search::FaultProperty::Atomic;
    let _: search::FaultProperty = search::FaultProperty::Isolated;
    let _: search::FaultProperty = search::FaultProperty::NonBlocking;
    let _: search::FaultProperty = search::FaultProperty::AcknowledgedKept;
    let _: search::FaultProperty = search::FaultProperty::CorrectReads;
    let _: fn(&scenario::Scenario) -> Vec<search::FaultProperty> = search::FaultProperty::of;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::FaultProperty {} }
    { trait Is: From<search::FaultProperty> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum search::FaultProperty> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_search__FaultQuestion() {
    let _ = |it: &search::FaultQuestion| { let search::FaultQuestion { base: _, property: _, kinds: _, faults: _, max_runs: _, bug: _ } = it; };
    let _: fn(scenario::Scenario, search::FaultProperty, Vec<search::FaultKind>, usize, u64, Option<search::PlantedBug>) -> search::FaultQuestion = |base, property, kinds, faults, max_runs, bug| search::FaultQuestion { base, property, kinds, faults, max_runs, bug };
    let _: fn(&search::FaultQuestion) -> Vec<u64> = search::FaultQuestion::instants;
    let _: fn(scenario::Scenario, search::FaultProperty) -> search::FaultQuestion = search::FaultQuestion::new;
    { async fn f(a0: &search::FaultQuestion, a1: &std::cell::RefCell<search::Report>, a2: &util::Pace) -> Result<Option<search::FaultStory>, String> { search::FaultQuestion::search(a0, a1, a2).await } }
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::FaultQuestion {} }
}

fn of_search__FaultStory() {
    let _ = |it: &search::FaultStory| { let search::FaultStory { faults: _, scenario: _, violation: _ } = it; };
    let _: fn(Vec<search::Fault>, scenario::Scenario, search::StoryStep) -> search::FaultStory = |faults, scenario, violation| search::FaultStory { faults, scenario, violation };
    let _: fn(&search::FaultStory) -> Vec<search::StoryStep> = search::FaultStory::steps;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::FaultStory {} }
}

fn of_search__Level() {
    let _ = |it: &search::Level| { let search::Level { stories: _, tally: _, combinations: _, undecided_story: _ } = it; };
    let _: fn(u64, search::Tally, std::collections::BTreeMap<Vec<usize>, search::Tally>, Option<Vec<search::TimedFailure>>) -> search::Level = |stories, tally, combinations, undecided_story| search::Level { stories, tally, combinations, undecided_story };
    let _: fn(&search::Level) -> bool = search::Level::is_complete;
    { const fn f(a0: &search::Level) -> bool { search::Level::is_complete(a0) } }
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::Level {} }
}

fn of_search__Phase() {
    let _ = |it: &search::Phase| match *it { search::Phase::Random => {} search::Phase::Exhaustive => {} search::Phase::Shrinking => {} search::Phase::Done => {} };
    let _: search::Phase = search::Phase::Random;
    let _: search::Phase = search::Phase::Exhaustive;
    let _: search::Phase = search::Phase::Shrinking;
    let _: search::Phase = search::Phase::Done;
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::Phase {} }
}

fn of_search__PlantedBug() {
    let _ = |it: &search::PlantedBug| match *it { search::PlantedBug::Leader(_) => {} search::PlantedBug::Leaderless(_) => {} search::PlantedBug::MultiLeader(_) => {} search::PlantedBug::Raft(_) => {} search::PlantedBug::Payment(_) => {} search::PlantedBug::Move(_) => {} };
    let _: fn(protocol::leader_follower::Bug) -> search::PlantedBug = search::PlantedBug::Leader;
    let _: fn(protocol::leaderless::Bug) -> search::PlantedBug = search::PlantedBug::Leaderless;
    let _: fn(protocol::multi_leader::Bug) -> search::PlantedBug = search::PlantedBug::MultiLeader;
    let _: fn(protocol::raft::Bug) -> search::PlantedBug = search::PlantedBug::Raft;
    let _: fn(transactions::Bug) -> search::PlantedBug = search::PlantedBug::Payment;
    let _: fn(resharding::Bug) -> search::PlantedBug = search::PlantedBug::Move;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::PlantedBug {} }
}

fn of_search__Precondition() {
    let _ = |it: &search::Precondition| match *it { search::Precondition::Write => {} search::Precondition::TwoWrites => {} search::Precondition::WriteAndRead => {} search::Precondition::ReadAfterWrite => {} search::Precondition::ReadAfterOwnWrite => {} search::Precondition::SecondRead => {} search::Precondition::WriteAndTwoNodes => {} search::Precondition::Leader => {} };
    let _: search::Precondition = search::Precondition::Write;
    let _: search::Precondition = search::Precondition::TwoWrites;
    let _: search::Precondition = search::Precondition::WriteAndRead;
    let _: search::Precondition = search::Precondition::ReadAfterWrite;
    let _: search::Precondition = search::Precondition::ReadAfterOwnWrite;
    let _: search::Precondition = search::Precondition::SecondRead;
    let _: search::Precondition = search::Precondition::WriteAndTwoNodes;
    let _: search::Precondition = search::Precondition::Leader;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::Precondition {} }
}

fn of_search__Price() {
    let _ = |it: &search::Price| { let search::Price { write_ns: _, read_ns: _, refused_writes: _, refused_reads: _ } = it; };
    let _: fn(Option<u64>, Option<u64>, usize, usize) -> search::Price = |write_ns, read_ns, refused_writes, refused_reads| search::Price { write_ns, read_ns, refused_writes, refused_reads };
    let _: fn(&search::Question, &search::Story) -> Result<search::Price, String> = search::Price::of;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::Price {} }
}

fn of_search__Property() {
    let _ = |it: &search::Property| match *it { search::Property::Guarantee(_) => {} search::Property::StableLeader => {} search::Property::Invariants => {} };
    let _: fn(consistency::Guarantee) -> search::Property = search::Property::Guarantee;
    let _: search::Property = search::Property::StableLeader;
    let _: search::Property = search::Property::Invariants;
    let _: fn(search::Property) -> Option<search::Precondition> = search::Property::precondition;
    { const fn f(a0: search::Property) -> Option<search::Precondition> { search::Property::precondition(a0) } }
    let _: fn(search::Property, &trace::Trace) -> bool = search::Property::is_tested_by;
    { fn f() -> impl Iterator<Item = search::Property> { search::Property::all() } }
    let _: fn(search::Property) -> &'static str = search::Property::name;
    let _: fn(&str) -> Option<search::Property> = search::Property::find;
    { trait Is: Clone + Copy + Eq + From<consistency::Guarantee> + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::Property {} }
}

fn of_search__Question() {
    let _ = |it: &search::Question| { let search::Question { base: _, property: _, bounds: _, seed: _, bug: _ } = it; };
    let _: fn(scenario::Scenario, search::Property, search::Bounds, u64, Option<search::PlantedBug>) -> search::Question = |base, property, bounds, seed, bug| search::Question { base, property, bounds, seed, bug };
    let _: fn(scenario::Scenario, search::Property, search::Bounds) -> search::Question = search::Question::new;
    { const fn f(a0: scenario::Scenario, a1: search::Property, a2: search::Bounds) -> search::Question { search::Question::new(a0, a1, a2) } }
    let _: fn(&search::Question) -> Result<Vec<search::Failure>, String> = search::Question::failures;
    let _: fn(&search::Question, usize) -> Result<u64, String> = search::Question::stories;
    let _: fn(&search::Question, &[search::TimedFailure]) -> scenario::Scenario = search::Question::with_failures;
    let _: fn(&search::Question, &scenario::Scenario) -> Result<(trace::Trace, consistency::Finding, String), String> = search::Question::judge;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::Question {} }
}

fn of_search__Remedy() {
    let _ = |it: &search::Remedy| { let search::Remedy { changes: _, scenario: _, question: _, price: _ } = it; };
    let _: fn(Vec<search::Change>, scenario::Scenario, search::Question, search::Price) -> search::Remedy = |changes, scenario, question, price| search::Remedy { changes, scenario, question, price };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::Remedy {} }
}

fn of_search__Report() {
    let _ = |it: &search::Report| { let search::Report { phase: _, failures: _, random: _, levels: _, runs: _, story: _ } = it; };
    let _: fn(search::Phase, Vec<search::Failure>, search::Tally, Vec<search::Level>, u64, Option<search::Story>) -> search::Report = |phase, failures, random, levels, runs, story| search::Report { phase, failures, random, levels, runs, story };
    let _: fn(&search::Report) -> search::Tally = search::Report::tally;
    let _: fn(&search::Report) -> Option<usize> = search::Report::covered_failures;
    let _: fn(&search::Report) -> bool = search::Report::is_shortest;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::Report {} }
}

fn of_search__Story() {
    let _ = |it: &search::Story| { let search::Story { base: _, failures: _, scenario: _, trace: _, violation: _, sentence: _, timings: _ } = it; };
    let _: fn(scenario::Scenario, Vec<search::TimedFailure>, scenario::Scenario, trace::Trace, consistency::Violation, String, Option<search::Timings>) -> search::Story = |base, failures, scenario, trace, violation, sentence, timings| search::Story { base, failures, scenario, trace, violation, sentence, timings };
    let _: fn(&search::Story, &[search::TimedFailure]) -> scenario::Scenario = search::Story::with_failures;
    let _: fn(&search::Story) -> Vec<search::StoryStep> = search::Story::steps;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::Story {} }
}

fn of_search__StoryStep() {
    let _ = |it: &search::StoryStep| { let search::StoryStep { at_ns: _, sentence: _ } = it; };
    let _: fn(u64, String) -> search::StoryStep = |at_ns, sentence| search::StoryStep { at_ns, sentence };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::StoryStep {} }
}

fn of_search__Tally() {
    let _ = |it: &search::Tally| { let search::Tally { held: _, untested: _, violated: _, undecided: _, too_long: _ } = it; };
    let _: fn(u64, u64, u64, u64, u64) -> search::Tally = |held, untested, violated, undecided, too_long| search::Tally { held, untested, violated, undecided, too_long };
    let _: fn(&search::Tally) -> u64 = search::Tally::total;
    { const fn f(a0: &search::Tally) -> u64 { search::Tally::total(a0) } }
    let _: fn(&mut search::Tally, search::Ending, u64) = search::Tally::add;
    { const fn f(a0: &mut search::Tally, a1: search::Ending, a2: u64) { search::Tally::add(a0, a1, a2) } }
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::Tally {} }
}

fn of_search__TimedFailure() {
    let _ = |it: &search::TimedFailure| { let search::TimedFailure { at_ns: _, failure: _ } = it; };
    let _: fn(u64, search::Failure) -> search::TimedFailure = |at_ns, failure| search::TimedFailure { at_ns, failure };
    { trait Is: Clone + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for search::TimedFailure {} }
}

fn of_search__Timings() {
    let _: fn(&search::Timings) -> *const Vec<search::Failure> = |it| &raw const it.axes;
    let _: fn(&search::Timings) -> *const Vec<u64> = |it| &raw const it.instants;
    let _: fn(&search::Timings) -> *const Vec<search::Ending> = |it| &raw const it.cells;
    let _: fn(&search::Timings) -> *const [usize; 2] = |it| &raw const it.chosen;
    let _: fn(&search::Timings) -> usize = search::Timings::columns;
    let _: fn(&search::Timings, [usize; 2]) -> Option<search::Ending> = search::Timings::at;
    let _: fn(&search::Timings) -> usize = search::Timings::violated;
    let _: fn(&search::Timings, [usize; 2]) -> Vec<search::TimedFailure> = search::Timings::failures;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for search::Timings {} }
}

fn of_search__Worth() {
    let _ = |it: &search::Worth| match *it { search::Worth::Cure => {} search::Worth::Help => {} search::Worth::Luck => {} };
    let _: search::Worth = search::Worth::Cure;
    let _: search::Worth = search::Worth::Help;
    let _: search::Worth = search::Worth::Luck;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for search::Worth {} }
}

fn of_search__conditions() {
    let _: fn(&search::Remedy) -> Vec<search::Condition> = search::conditions;
}

fn of_search__remedies() {
    { async fn f(a0: &search::Question, a1: &search::Story, a2: &util::Pace) -> Vec<search::Remedy> { search::remedies(a0, a1, a2).await } }
}

fn of_search__remedy_pairs() {
    { async fn f(a0: &search::Question, a1: &search::Story, a2: &util::Pace) -> Vec<search::Remedy> { search::remedy_pairs(a0, a1, a2).await } }
}

fn of_search__rule_values() {
    let _: fn(&scenario::Scenario) -> Vec<search::Change> = search::rule_values;
}

fn of_search__search() {
    { async fn f(a0: &search::Question, a1: &std::cell::RefCell<search::Report>, a2: &util::Pace) -> Result<search::Report, String> { search::search(a0, a1, a2).await } }
}

fn of_search__worth() {
    let _: fn(&search::Remedy) -> search::Worth = search::worth;
}

fn of_search__worth_of() {
    let _: fn(&scenario::Scenario, search::Property, &[&str]) -> search::Worth = search::worth_of;
}

fn of_sim() {
    { use quorate_core::sim::ActorSpec; }
    { use quorate_core::sim::Casting; }
    { use quorate_core::sim::ClientRequest; }
    { use quorate_core::sim::Effect; }
    { use quorate_core::sim::Effects; }
    { use quorate_core::sim::Ends; }
    { use quorate_core::sim::Fate; }
    { use quorate_core::sim::Fault; }
    { use quorate_core::sim::Finish; }
    { use quorate_core::sim::Grouped; }
    { use quorate_core::sim::Groups; }
    { use quorate_core::sim::Hops; }
    { use quorate_core::sim::Label; }
    { use quorate_core::sim::Labelled; }
    { use quorate_core::sim::Latency; }
    { use quorate_core::sim::LatencyError; }
    { use quorate_core::sim::Machine; }
    { use quorate_core::sim::MeasuredTable; }
    { use quorate_core::sim::MessageSlot; }
    { use quorate_core::sim::Network; }
    { use quorate_core::sim::Order; }
    { use quorate_core::sim::Peer; }
    { use quorate_core::sim::Queue; }
    { use quorate_core::sim::Role; }
    { use quorate_core::sim::Route; }
    { use quorate_core::sim::Slots; }
    { use quorate_core::sim::Step; }
    { use quorate_core::sim::World; }
    { use quorate_core::sim::round_trips; }
}

fn of_sim__ActorSpec() {
    { fn f<M>(_: sim::ActorSpec<M>) { let _ = |it: &sim::ActorSpec<M>| { let sim::ActorSpec { actor: _, machine: _, disk_ns: _, skew_ns: _, drift_ppm: _ } = it; }; } }
    { fn f<M>(_: sim::ActorSpec<M>) { let _: fn(trace::Actor, M, u64, i64, i32) -> sim::ActorSpec<M> = |actor, machine, disk_ns, skew_ns, drift_ppm| sim::ActorSpec { actor, machine, disk_ns, skew_ns, drift_ppm }; } }
    { trait Is<M>: Send where M: Send {} impl<M> Is<M> for sim::ActorSpec<M> where M: Send {} }
    { trait Is<M>: Sync where M: Sync {} impl<M> Is<M> for sim::ActorSpec<M> where M: Sync {} }
    { trait Is<M: Clone>: Clone {} impl<M: Clone> Is<M> for sim::ActorSpec<M> {} }
    { trait Is<M: std::fmt::Debug>: std::fmt::Debug {} impl<M: std::fmt::Debug> Is<M> for sim::ActorSpec<M> {} }
    { trait Is<M: PartialEq>: PartialEq {} impl<M: PartialEq> Is<M> for sim::ActorSpec<M> {} }
}

fn of_sim__Casting() {
    let _: fn(Option<util::PartitionId>, Vec<util::NodeId>) -> sim::Casting = sim::Casting::new;
    { const fn f(a0: Option<util::PartitionId>, a1: Vec<util::NodeId>) -> sim::Casting { sim::Casting::new(a0, a1) } }
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for sim::Casting {} }
    { trait Is: Clone + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for sim::Casting {} }
}

fn of_sim__ClientRequest() {
    let _ = |it: &sim::ClientRequest| { let sim::ClientRequest { kind: _, key: _, value: _, expected: _, partition: _, group: _, level: _, coordinator: _, is_from_workload: _ } = it; };
    let _: fn(trace::OpKind, trace::TextAt, Option<trace::TextAt>, Option<trace::TextAt>, util::PartitionId, u16, Option<quorum::Level>, Option<trace::ActorAt>, bool) -> sim::ClientRequest = |kind, key, value, expected, partition, group, level, coordinator, is_from_workload| sim::ClientRequest { kind, key, value, expected, partition, group, level, coordinator, is_from_workload };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for sim::ClientRequest {} }
}

fn of_sim__Effect() {
    let _ = |it: &sim::Effect| match *it { sim::Effect::Send(_, _) => {} sim::Effect::Timer(_, _) => {} sim::Effect::Flush(_) => {} sim::Effect::Note(_) => {} sim::Effect::NoteFor(_, _) => {} sim::Effect::Learn(_, _, _, _) => {} sim::Effect::Finish(_, _) => {} sim::Effect::Begin(_, _) => {} sim::Effect::PowerOff(_) => {} };
    let _: fn(trace::ActorAt, sim::MessageSlot) -> sim::Effect = sim::Effect::Send;
    let _: fn(u64, u64) -> sim::Effect = sim::Effect::Timer;
    let _: fn(u64) -> sim::Effect = sim::Effect::Flush;
    let _: fn(trace::EventKind) -> sim::Effect = sim::Effect::Note;
    let _: fn(trace::ActorAt, trace::EventKind) -> sim::Effect = sim::Effect::NoteFor;
    let _: fn(trace::OpAt, trace::TextAt, Option<trace::TextAt>, u64) -> sim::Effect = sim::Effect::Learn;
    let _: fn(trace::OpAt, sim::Finish) -> sim::Effect = sim::Effect::Finish;
    let _: fn(u64, sim::ClientRequest) -> sim::Effect = sim::Effect::Begin;
    let _: fn(trace::ActorAt) -> sim::Effect = sim::Effect::PowerOff;
    { trait Is: Clone + Copy + Send + Sync + std::fmt::Debug {} impl Is for sim::Effect {} }
}

fn of_sim__Effects() {
    { fn f<M>(_: sim::Effects<M>) { let _: fn(&sim::Effects<M>) -> *const trace::Texts = |it| &raw const it.texts; } }
    { fn f<M>(_: sim::Effects<M>) { let _: fn(&sim::Effects<M>) -> *const trace::Versions = |it| &raw const it.versions; } }
    { fn f<M>() { let _: fn(trace::Texts) -> sim::Effects<M> = sim::Effects::<M>::new; } }
    { const fn f<M>(a0: trace::Texts) -> sim::Effects<M> { sim::Effects::<M>::new(a0) } }
    { fn f<M>() { let _: fn(&sim::Effects<M>) -> u64 = sim::Effects::<M>::now_ns; } }
    { const fn f<M>(a0: &sim::Effects<M>) -> u64 { sim::Effects::<M>::now_ns(a0) } }
    { fn f<M>() { let _: fn(&sim::Effects<M>) -> i64 = sim::Effects::<M>::clock_ns; } }
    { const fn f<M>(a0: &sim::Effects<M>) -> i64 { sim::Effects::<M>::clock_ns(a0) } }
    { fn f<M>() { let _: fn(&sim::Effects<M>) -> i64 = sim::Effects::<M>::clock_us; } }
    { const fn f<M>(a0: &sim::Effects<M>) -> i64 { sim::Effects::<M>::clock_us(a0) } }
    { fn f<M>() { let _: fn(&mut sim::Effects<M>, trace::ActorAt, M) = sim::Effects::<M>::send; } }
    { fn f<M>() { let _: fn(&mut sim::Effects<M>, u64, u64) = sim::Effects::<M>::timer; } }
    { fn f<M>() { let _: fn(&mut sim::Effects<M>, u64) = sim::Effects::<M>::flush; } }
    { fn f<M>() { let _: fn(&mut sim::Effects<M>, trace::EventKind) = sim::Effects::<M>::note; } }
    { fn f<M>() { let _: fn(&mut sim::Effects<M>, Option<trace::ActorAt>, trace::Standing) = sim::Effects::<M>::note_standing; } }
    { fn f<M>() { let _: fn(&mut sim::Effects<M>, sim::Effect) = sim::Effects::<M>::push; } }
    { trait Is<M>: Send where M: Send {} impl<M> Is<M> for sim::Effects<M> where M: Send {} }
    { trait Is<M>: Sync where M: Sync {} impl<M> Is<M> for sim::Effects<M> where M: Sync {} }
    { trait Is<M: Clone>: Clone {} impl<M: Clone> Is<M> for sim::Effects<M> {} }
    { trait Is<M: std::fmt::Debug>: std::fmt::Debug {} impl<M: std::fmt::Debug> Is<M> for sim::Effects<M> {} }
}

fn of_sim__Ends() {
    let _: fn(sim::Ends) -> Vec<sim::Peer> = |it| it;
}

fn of_sim__Fate() {
    let _ = |it: &sim::Fate| match *it { sim::Fate::Passes(_, _) => {} sim::Fate::Lost(_) => {} sim::Fate::Cut(_) => {} sim::Fate::Dropped(_) => {} };
    let _: fn(u64, Option<u64>) -> sim::Fate = sim::Fate::Passes;
    let _: fn(u64) -> sim::Fate = sim::Fate::Lost;
    let _: fn(u64) -> sim::Fate = sim::Fate::Cut;
    let _: fn(u64) -> sim::Fate = sim::Fate::Dropped;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for sim::Fate {} }
}

fn of_sim__Fault() {
    let _ = |it: &sim::Fault| match *it { sim::Fault::Kill(_) => {} sim::Fault::Crash(_) => {} sim::Fault::Up(_) => {} sim::Fault::Pause(_, _) => {} sim::Fault::Cut { from: _, to: _, one_way: _ } => {} sim::Fault::Split(_) => {} sim::Fault::Heal(_) => {} sim::Fault::Slow(_, _) => {} sim::Fault::Loss(_, _, _) => {} sim::Fault::Duplicate(_, _, _) => {} sim::Fault::Lose(_, _, _) => {} sim::Fault::Delay(_, _, _, _) => {} sim::Fault::Skew(_, _) => {} };
    let _: fn(util::NodeId) -> sim::Fault = sim::Fault::Kill;
    let _: fn(util::NodeId) -> sim::Fault = sim::Fault::Crash;
    let _: fn(util::NodeId) -> sim::Fault = sim::Fault::Up;
    let _: fn(util::NodeId, Option<u64>) -> sim::Fault = sim::Fault::Pause;
    let _: fn(sim::Ends, sim::Ends, bool) -> sim::Fault = |from, to, one_way| sim::Fault::Cut { from, to, one_way };
    let _: fn(Vec<sim::Ends>) -> sim::Fault = sim::Fault::Split;
    let _: fn(Option<(sim::Ends, sim::Ends)>) -> sim::Fault = sim::Fault::Heal;
    let _: fn(util::NodeId, u64) -> sim::Fault = sim::Fault::Slow;
    let _: fn(sim::Ends, sim::Ends, u32) -> sim::Fault = sim::Fault::Loss;
    let _: fn(sim::Ends, sim::Ends, u32) -> sim::Fault = sim::Fault::Duplicate;
    let _: fn(sim::Peer, sim::Peer, u32) -> sim::Fault = sim::Fault::Lose;
    let _: fn(sim::Peer, sim::Peer, u64, u32) -> sim::Fault = sim::Fault::Delay;
    let _: fn(sim::Peer, i64) -> sim::Fault = sim::Fault::Skew;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for sim::Fault {} }
}

fn of_sim__Finish() {
    let _ = |it: &sim::Finish| { let sim::Finish { outcome: _, result: _, matched: _, answered_by: _, position: _, retries: _ } = it; };
    let _: fn(trace::Outcome, Option<trace::TextAt>, bool, Option<trace::ActorAt>, Option<u64>, u32) -> sim::Finish = |outcome, result, matched, answered_by, position, retries| sim::Finish { outcome, result, matched, answered_by, position, retries };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for sim::Finish {} }
}

fn of_sim__Grouped() {
    { trait Is<T>: Send where T: Send {} impl<T> Is<T> for sim::Grouped<T> where T: Send {} }
    { trait Is<T>: Sync where T: Sync {} impl<T> Is<T> for sim::Grouped<T> where T: Sync {} }
    { trait Is<T: Clone>: Clone {} impl<T: Clone> Is<T> for sim::Grouped<T> {} }
    { trait Is<T: std::fmt::Debug>: std::fmt::Debug {} impl<T: std::fmt::Debug> Is<T> for sim::Grouped<T> {} }
    { trait Is<T: sim::Labelled>: sim::Labelled {} impl<T: sim::Labelled> Is<T> for sim::Grouped<T> {} }
}

fn of_sim__Groups() {
    { fn f<M: sim::Machine>(a0: impl Iterator<Item = (util::PartitionId, Option<M>)>) -> sim::Groups<M> { sim::Groups::<M>::new(a0) } }
    { fn f<M: sim::Machine>() { let _: for<'this> fn(&'this sim::Groups<M>, usize) -> Option<&'this M> = sim::Groups::<M>::get; } }
    { trait Is<M: sim::Machine>: Send where M: Send, <M as sim::Machine>::Message: Send {} impl<M: sim::Machine> Is<M> for sim::Groups<M> where M: Send, <M as sim::Machine>::Message: Send {} }
    { trait Is<M: sim::Machine>: Sync where M: Sync, <M as sim::Machine>::Message: Sync {} impl<M: sim::Machine> Is<M> for sim::Groups<M> where M: Sync, <M as sim::Machine>::Message: Sync {} }
    { trait Is<M: Clone + sim::Machine>: Clone where <M as sim::Machine>::Message: Clone {} impl<M: Clone + sim::Machine> Is<M> for sim::Groups<M> where <M as sim::Machine>::Message: Clone {} }
    { trait Is<M: std::fmt::Debug + sim::Machine>: std::fmt::Debug where <M as sim::Machine>::Message: std::fmt::Debug {} impl<M: std::fmt::Debug + sim::Machine> Is<M> for sim::Groups<M> where <M as sim::Machine>::Message: std::fmt::Debug {} }
    { trait Is<M: sim::Machine>: sim::Machine<Message = sim::Grouped<<M as sim::Machine>::Message>> {} impl<M: sim::Machine> Is<M> for sim::Groups<M> {} }
}

fn of_sim__Hops() {
    { fn f<'a>(_: (&'a sim::Latency, sim::Route), _: (&'a sim::Latency, sim::Route)) { let _: fn((&'a sim::Latency, sim::Route), (&'a sim::Latency, sim::Route)) -> sim::Hops<'a> = sim::Hops::<'a>::new; } }
    { fn f<'a>(_: &sim::Hops<'a>) { let _: fn(&sim::Hops<'a>, f64) -> f64 = sim::Hops::<'a>::late; } }
    { fn f<'a>(_: &sim::Hops<'a>) { let _: fn(&sim::Hops<'a>, f64) -> f64 = sim::Hops::<'a>::with_late; } }
    { trait Is<'a>: Clone + Send + Sync + std::fmt::Debug {} impl<'a> Is<'a> for sim::Hops<'a> {} }
}

fn of_sim__Label() {
    let _ = |it: &sim::Label| { let sim::Label { topic: _, style: _, partition: _, op: _, version: _, positions: _, epoch: _, bytes: _ } = it; };
    let _: fn(trace::Topic, trace::Style, util::PartitionId, Option<trace::OpAt>, Option<trace::VersionAt>, [u64; 2], u64, u32) -> sim::Label = |topic, style, partition, op, version, positions, epoch, bytes| sim::Label { topic, style, partition, op, version, positions, epoch, bytes };
    { trait Is: Clone + Copy + Send + Sync + std::fmt::Debug {} impl Is for sim::Label {} }
}

fn of_sim__Labelled() {
    { struct Own<It>(It); impl<It: sim::Labelled> sim::Labelled for Own<It> { fn label(self: &Self) -> sim::Label { todo!() } } }
    let _: &dyn sim::Labelled;
    { fn f<It: sim::Labelled>() { let _: fn(&It) -> sim::Label = <It as sim::Labelled>::label; } }
}

fn of_sim__Latency() {
    let _ = |it: &sim::Latency| match *it { sim::Latency::Constant(_) => {} sim::Latency::Uniform(_, _) => {} sim::Latency::Exponential(_) => {} sim::Latency::LogNormal(_, _) => {} sim::Latency::Pareto(_, _) => {} sim::Latency::Measured(_) => {} sim::Latency::Percentiles(_) => {} sim::Latency::Mixture(_) => {} };
    let _: fn(u64) -> sim::Latency = sim::Latency::Constant;
    let _: fn(u64, u64) -> sim::Latency = sim::Latency::Uniform;
    let _: fn(u64) -> sim::Latency = sim::Latency::Exponential;
    let _: fn(u64, u32) -> sim::Latency = sim::Latency::LogNormal;
    let _: fn(u64, u32) -> sim::Latency = sim::Latency::Pareto;
    let _: fn(sim::MeasuredTable) -> sim::Latency = sim::Latency::Measured;
    let _: fn([u64; 3]) -> sim::Latency = sim::Latency::Percentiles;
    let _: fn(Vec<(u32, sim::Latency)>) -> sim::Latency = sim::Latency::Mixture;
    let _: fn(&sim::Latency, sim::Route) -> Option<u64> = sim::Latency::mean_ns;
    let _: fn(&sim::Latency, f64, sim::Route) -> f64 = sim::Latency::late;
    let _: fn(&sim::Latency, f64, sim::Route) -> f64 = sim::Latency::within;
    let _: fn(&sim::Latency, f64, sim::Route) -> f64 = sim::Latency::with_late;
    let _: fn(&sim::Latency) -> Result<(), sim::LatencyError> = sim::Latency::check;
    let _: fn(&sim::Latency, Option<&str>, Option<&str>) -> Result<sim::Route, sim::LatencyError> = sim::Latency::route;
    let _: fn(&sim::Latency, &mut util::Random, sim::Route) -> u64 = sim::Latency::sample_ns;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display {} impl Is for sim::Latency {} }
}

fn of_sim__LatencyError() {
    let _ = |it: &sim::LatencyError| match *it { sim::LatencyError::TooLong(_) => {} sim::LatencyError::Backwards(_, _) => {} sim::LatencyError::Falling(_, _) => {} sim::LatencyError::Sigma(_) => {} sim::LatencyError::Alpha(_) => {} sim::LatencyError::Parts(_) => {} sim::LatencyError::Chances(_) => {} sim::LatencyError::Nested => {} sim::LatencyError::NoName => {} sim::LatencyError::Unknown(_) => {} sim::LatencyError::NotMeasured(_, _) => {} };
    let _: fn(u64) -> sim::LatencyError = sim::LatencyError::TooLong;
    let _: fn(u64, u64) -> sim::LatencyError = sim::LatencyError::Backwards;
    let _: fn(u64, u64) -> sim::LatencyError = sim::LatencyError::Falling;
    let _: fn(u32) -> sim::LatencyError = sim::LatencyError::Sigma;
    let _: fn(u32) -> sim::LatencyError = sim::LatencyError::Alpha;
    let _: fn(usize) -> sim::LatencyError = sim::LatencyError::Parts;
    let _: fn(u64) -> sim::LatencyError = sim::LatencyError::Chances;
    let _: sim::LatencyError = sim::LatencyError::Nested;
    let _: sim::LatencyError = sim::LatencyError::NoName;
    let _: fn(String) -> sim::LatencyError = sim::LatencyError::Unknown;
    let _: fn(String, String) -> sim::LatencyError = sim::LatencyError::NotMeasured;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::error::Error + std::fmt::Debug + std::fmt::Display {} impl Is for sim::LatencyError {} }
}

fn of_sim__Machine() {
    { struct Own<It>(It); impl<It: sim::Machine> sim::Machine for Own<It> { type Message = It::Message; fn on_start(self: &mut Self, _: &mut sim::Effects<<Self as sim::Machine>::Message>) { todo!() } fn on_message(self: &mut Self, _: trace::ActorAt, _: <Self as sim::Machine>::Message, _: &mut sim::Effects<<Self as sim::Machine>::Message>) { todo!() } fn on_timer(self: &mut Self, _: u64, _: &mut sim::Effects<<Self as sim::Machine>::Message>) { todo!() } fn on_flushed(self: &mut Self, _: u64, _: &mut sim::Effects<<Self as sim::Machine>::Message>) { todo!() } fn on_client(self: &mut Self, _: trace::OpAt, _: sim::ClientRequest, _: &mut sim::Effects<<Self as sim::Machine>::Message>) { todo!() } fn on_order(self: &mut Self, _: sim::Order, _: &mut sim::Effects<<Self as sim::Machine>::Message>) { todo!() } fn on_stop(self: &mut Self, _: bool, _: &mut sim::Effects<<Self as sim::Machine>::Message>) { todo!() } fn check(self: &Self) -> Result<(), String> { todo!() } } }
    { trait Is<It: sim::Machine>: Clone + sim::Labelled {} impl<It: sim::Machine> Is<It> for <It as sim::Machine>::Message {} }
    { fn f<It: sim::Machine>() { let _: trace::Keeps = <It as sim::Machine>::KEEPS; } }
    { fn f<It: sim::Machine>() { let _: fn(&mut It, &mut sim::Effects<<It as sim::Machine>::Message>) = <It as sim::Machine>::on_start; } }
    { fn f<It: sim::Machine>() { let _: fn(&mut It, trace::ActorAt, <It as sim::Machine>::Message, &mut sim::Effects<<It as sim::Machine>::Message>) = <It as sim::Machine>::on_message; } }
    { fn f<It: sim::Machine>() { let _: fn(&mut It, u64, &mut sim::Effects<<It as sim::Machine>::Message>) = <It as sim::Machine>::on_timer; } }
    { fn f<It: sim::Machine>() { let _: fn(&mut It, u64, &mut sim::Effects<<It as sim::Machine>::Message>) = <It as sim::Machine>::on_flushed; } }
    { fn f<It: sim::Machine>() { let _: fn(&mut It, trace::OpAt, sim::ClientRequest, &mut sim::Effects<<It as sim::Machine>::Message>) = <It as sim::Machine>::on_client; } }
    { fn f<It: sim::Machine>() { let _: fn(&mut It, sim::Order, &mut sim::Effects<<It as sim::Machine>::Message>) = <It as sim::Machine>::on_order; } }
    { fn f<It: sim::Machine>() { let _: fn(&mut It, bool, &mut sim::Effects<<It as sim::Machine>::Message>) = <It as sim::Machine>::on_stop; } }
    { fn f<It: sim::Machine>() { let _: fn(&mut It, trace::ActorAt, <It as sim::Machine>::Message, &mut sim::Effects<<It as sim::Machine>::Message>) = <It as sim::Machine>::on_closed_port; } }
    { fn f<It: sim::Machine>() { let _: fn(&It) -> Result<(), String> = <It as sim::Machine>::check; } }
}

fn of_sim__MeasuredTable() {
    let _ = |it: &sim::MeasuredTable| match *it { sim::MeasuredTable::Aws2013 => {} };
    let _: sim::MeasuredTable = sim::MeasuredTable::Aws2013;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for sim::MeasuredTable {} }
    { trait Is: From<sim::MeasuredTable> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum sim::MeasuredTable> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_sim__MessageSlot() {
    { trait Is: Clone + Copy + Send + Sync + std::fmt::Debug {} impl Is for sim::MessageSlot {} }
}

fn of_sim__Network() {
    let _: fn(usize, sim::Latency, u32, u64) -> sim::Network = sim::Network::new;
    let _: fn(&mut sim::Network, sim::Latency, sim::Route) -> u16 = sim::Network::add_latency;
    let _: fn(&mut sim::Network, trace::ActorAt, trace::ActorAt, u16) = sim::Network::join;
    let _: fn(&sim::Network, trace::ActorAt, trace::ActorAt) -> Option<u64> = sim::Network::mean_ns;
    let _: fn(&mut sim::Network, trace::ActorAt, trace::ActorAt) = sim::Network::cut;
    let _: fn(&mut sim::Network, trace::ActorAt, trace::ActorAt) = sim::Network::heal;
    let _: fn(&mut sim::Network) = sim::Network::heal_all;
    let _: fn(&mut sim::Network, trace::ActorAt, trace::ActorAt, u32) = sim::Network::set_loss;
    let _: fn(&mut sim::Network, trace::ActorAt, trace::ActorAt, u32) = sim::Network::set_double;
    let _: fn(&mut sim::Network, trace::ActorAt, trace::ActorAt, u32, Option<u64>) = sim::Network::affect_one;
    let _: fn(&mut sim::Network, trace::ActorAt, trace::ActorAt) -> sim::Fate = sim::Network::fate;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for sim::Network {} }
    { trait Is: Clone + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for sim::Network {} }
}

fn of_sim__Order() {
    let _ = |it: &sim::Order| match *it { sim::Order::Transfer { group: _, to: _ } => {} sim::Order::Upgrade => {} sim::Order::Rebuild => {} sim::Order::Add(_) => {} sim::Order::Remove(_) => {} sim::Order::NextChange => {} sim::Order::Stop => {} sim::Order::Cancel => {} sim::Order::Pin(_) => {} };
    let _: fn(u16, trace::ActorAt) -> sim::Order = |group, to| sim::Order::Transfer { group, to };
    let _: sim::Order = sim::Order::Upgrade;
    let _: sim::Order = sim::Order::Rebuild;
    let _: fn(trace::ActorAt) -> sim::Order = sim::Order::Add;
    let _: fn(trace::ActorAt) -> sim::Order = sim::Order::Remove;
    let _: sim::Order = sim::Order::NextChange;
    let _: sim::Order = sim::Order::Stop;
    let _: sim::Order = sim::Order::Cancel;
    let _: fn(trace::ActorAt) -> sim::Order = sim::Order::Pin;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for sim::Order {} }
}

fn of_sim__Peer() {
    let _ = |it: &sim::Peer| match *it { sim::Peer::Node(_) => {} sim::Peer::Client(_) => {} sim::Peer::Monitor => {} };
    let _: fn(util::NodeId) -> sim::Peer = sim::Peer::Node;
    let _: fn(util::ClientId) -> sim::Peer = sim::Peer::Client;
    let _: sim::Peer = sim::Peer::Monitor;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display {} impl Is for sim::Peer {} }
}

fn of_sim__Queue() {
    { fn f<T>() { let _: fn(&mut sim::Queue<T>, u64, T) = sim::Queue::<T>::push; } }
    { fn f<T>() { let _: fn(&mut sim::Queue<T>, u64, T) = sim::Queue::<T>::push_last; } }
    { fn f<T>() { let _: fn(&sim::Queue<T>) -> Option<u64> = sim::Queue::<T>::next_ns; } }
    { fn f<T>() { let _: fn(&mut sim::Queue<T>) -> Option<(u64, T)> = sim::Queue::<T>::pop; } }
    { fn f<T>() { let _: fn(&sim::Queue<T>) -> usize = sim::Queue::<T>::len; } }
    { fn f<T>() { let _: fn(&sim::Queue<T>) -> bool = sim::Queue::<T>::is_empty; } }
    { trait Is<T>: Send where T: Send {} impl<T> Is<T> for sim::Queue<T> where T: Send {} }
    { trait Is<T>: Sync where T: Sync {} impl<T> Is<T> for sim::Queue<T> where T: Sync {} }
    { trait Is<T: Clone>: Clone {} impl<T: Clone> Is<T> for sim::Queue<T> {} }
    { trait Is<T: std::fmt::Debug>: std::fmt::Debug {} impl<T: std::fmt::Debug> Is<T> for sim::Queue<T> {} }
    { trait Is<T>: Default {} impl<T> Is<T> for sim::Queue<T> {} }
}

fn of_sim__Role() {
    let _ = |it: &sim::Role| match *it { sim::Role::Leader => {} sim::Role::Follower => {} sim::Role::OldLeader => {} sim::Role::SameFollower => {} sim::Role::Others => {} };
    let _: sim::Role = sim::Role::Leader;
    let _: sim::Role = sim::Role::Follower;
    let _: sim::Role = sim::Role::OldLeader;
    let _: sim::Role = sim::Role::SameFollower;
    let _: sim::Role = sim::Role::Others;
    { fn f() -> impl Iterator<Item = sim::Role> + Clone { sim::Role::all() } }
    let _: fn(sim::Role) -> util::NodeId = sim::Role::id;
    { const fn f(a0: sim::Role) -> util::NodeId { sim::Role::id(a0) } }
    let _: fn(util::NodeId) -> Option<sim::Role> = sim::Role::of;
    let _: fn(&str) -> Option<sim::Role> = sim::Role::read;
    let _: fn(sim::Role) -> &'static str = sim::Role::atom;
    { const fn f(a0: sim::Role) -> &'static str { sim::Role::atom(a0) } }
    let _: fn(sim::Role) -> &'static str = sim::Role::name;
    { const fn f(a0: sim::Role) -> &'static str { sim::Role::name(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for sim::Role {} }
}

fn of_sim__Route() {
    let _: fn(&str, &str) -> Result<sim::Route, sim::LatencyError> = sim::Route::between;
    { trait Is: Clone + Copy + Default + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for sim::Route {} }
}

fn of_sim__Slots() {
    { fn f<'a>(_: sim::Slots<'a>) { let _ = |it: &sim::Slots<'a>| { let sim::Slots { nodes: _, sets: _ } = it; }; } }
    { fn f<'a>(_: sim::Slots<'a>) { let _: fn(Vec<&'a mut util::NodeId>, Vec<&'a mut sim::Ends>) -> sim::Slots<'a> = |nodes, sets| sim::Slots { nodes, sets }; } }
    { fn f<'a>(_: &'a mut util::NodeId) { let _: fn(&'a mut util::NodeId) -> sim::Slots<'a> = sim::Slots::<'a>::of_node; } }
    { fn f<'a>(a0: impl IntoIterator<Item = &'a mut sim::Peer>) -> sim::Slots<'a> { sim::Slots::<'a>::of_peers(a0) } }
    { fn f<'a>(a0: impl IntoIterator<Item = &'a mut sim::Ends>) -> sim::Slots<'a> { sim::Slots::<'a>::of_sets(a0) } }
    { fn f<'a>(a0: &sim::Slots<'a>) -> impl Iterator<Item = util::NodeId> { sim::Slots::<'a>::ids(a0) } }
    { fn f<'a>(_: sim::Slots<'a>) { let _: fn(sim::Slots<'a>, &[(util::NodeId, util::NodeId)]) -> bool = sim::Slots::<'a>::fill; } }
    { trait Is<'a>: Default + Send + Sync {} impl<'a> Is<'a> for sim::Slots<'a> {} }
}

fn of_sim__Step() {
    let _ = |it: &sim::Step| match *it { sim::Step::Ask(_, _) => {} sim::Step::Fault(_) => {} sim::Step::Order(_, _) => {} sim::Step::Line(_, _) => {} sim::Step::FaultOfRole(_, _) => {} sim::Step::AskRole(_, _, _, _) => {} };
    let _: fn(trace::ActorAt, sim::ClientRequest) -> sim::Step = sim::Step::Ask;
    let _: fn(sim::Fault) -> sim::Step = sim::Step::Fault;
    let _: fn(trace::ActorAt, sim::Order) -> sim::Step = sim::Step::Order;
    let _: fn(trace::ActorAt, u32) -> sim::Step = sim::Step::Line;
    let _: fn(sim::Fault, u32) -> sim::Step = sim::Step::FaultOfRole;
    let _: fn(trace::ActorAt, sim::ClientRequest, sim::Role, u32) -> sim::Step = sim::Step::AskRole;
    { trait Is: Clone + Send + Sync + std::fmt::Debug {} impl Is for sim::Step {} }
    { trait Is: Clone + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for sim::Step {} }
}

fn of_sim__World() {
    { fn f<M: sim::Machine>() { let _: fn(Vec<sim::ActorSpec<M>>, sim::Network, Vec<(u64, sim::Step)>, trace::Texts, bool) -> sim::World<M> = sim::World::<M>::new; } }
    { fn f<M: sim::Machine>() { let _: fn(sim::World<M>, sim::Casting) -> sim::World<M> = sim::World::<M>::with_casting; } }
    { fn f<M: sim::Machine>() { let _: fn(sim::World<M>, Option<u64>) -> sim::World<M> = sim::World::<M>::with_connections; } }
    { fn f<M: sim::Machine>() { let _: fn(sim::World<M>) -> sim::World<M> = sim::World::<M>::untraced; } }
    { fn f<M: sim::Machine>() { let _: fn(sim::World<M>, u64) -> sim::World<M> = sim::World::<M>::at_most; } }
    { const fn f<M: sim::Machine>(a0: sim::World<M>, a1: u64) -> sim::World<M> { sim::World::<M>::at_most(a0, a1) } }
    { fn f<M: sim::Machine>() { let _: fn(sim::World<M>, u64) -> sim::World<M> = sim::World::<M>::with_network_seed; } }
    { fn f<M: sim::Machine>() { let _: for<'this> fn(&'this sim::World<M>) -> &'this [M] = sim::World::<M>::machines; } }
    { fn f<M: sim::Machine>() { let _: fn(&sim::World<M>) -> u64 = sim::World::<M>::now_ns; } }
    { const fn f<M: sim::Machine>(a0: &sim::World<M>) -> u64 { sim::World::<M>::now_ns(a0) } }
    { fn f<M: sim::Machine>() { let _: for<'this> fn(&'this sim::World<M>) -> &'this trace::Trace = sim::World::<M>::trace; } }
    { const fn f<'this, M: sim::Machine>(a0: &'this sim::World<M>) -> &'this trace::Trace { sim::World::<M>::trace(a0) } }
    { fn f<M: sim::Machine>() { let _: fn(sim::World<M>, u64) -> trace::Trace = sim::World::<M>::run; } }
    { async fn f<M: sim::Machine>(a0: sim::World<M>, a1: u64, a2: &util::Pace) -> trace::Trace { sim::World::<M>::run_with(a0, a1, a2).await } }
    { fn f<M: sim::Machine>() { let _: fn(sim::World<M>, u64) -> trace::Trace = sim::World::<M>::end; } }
    { fn f<M: sim::Machine>() { let _: fn(&mut sim::World<M>, u64) -> bool = sim::World::<M>::step; } }
    { fn f<M: sim::Machine>() { let _: fn(&sim::World<M>) -> Result<(), String> = sim::World::<M>::check; } }
    { trait Is<M: sim::Machine>: Send where M: Send, <M as sim::Machine>::Message: Send {} impl<M: sim::Machine> Is<M> for sim::World<M> where M: Send, <M as sim::Machine>::Message: Send {} }
    { trait Is<M: sim::Machine>: Sync where M: Sync, <M as sim::Machine>::Message: Sync {} impl<M: sim::Machine> Is<M> for sim::World<M> where M: Sync, <M as sim::Machine>::Message: Sync {} }
    { trait Is<M: Clone + sim::Machine>: Clone where <M as sim::Machine>::Message: Clone {} impl<M: Clone + sim::Machine> Is<M> for sim::World<M> where <M as sim::Machine>::Message: Clone {} }
    { trait Is<M: std::fmt::Debug + sim::Machine>: std::fmt::Debug where <M as sim::Machine>::Message: std::fmt::Debug {} impl<M: std::fmt::Debug + sim::Machine> Is<M> for sim::World<M> where <M as sim::Machine>::Message: std::fmt::Debug {} }
}

fn of_sim__round_trips() {
    { use quorate_core::sim::round_trips::ALL; }
    { use quorate_core::sim::round_trips::Measured; }
    { use quorate_core::sim::round_trips::is_place; }
    { use quorate_core::sim::round_trips::places; }
}

fn of_sim__round_trips__ALL() {
    let _: [sim::round_trips::Measured; 68] = sim::round_trips::ALL;
}

fn of_sim__round_trips__Measured() {
    let _ = |it: &sim::round_trips::Measured| { let sim::round_trips::Measured { from: _, to: _, mean_ns: _, quantiles_us: _ } = it; };
    let _: fn(&'static str, &'static str, u32, [u32; 7]) -> sim::round_trips::Measured = |from, to, mean_ns, quantiles_us| sim::round_trips::Measured { from, to, mean_ns, quantiles_us };
    let _: fn(&str, &str) -> Option<&'static sim::round_trips::Measured> = sim::round_trips::Measured::between;
    let _: fn() -> &'static sim::round_trips::Measured = sim::round_trips::Measured::within;
    let _: fn(&sim::round_trips::Measured) -> f64 = sim::round_trips::Measured::quickest_ns;
    let _: fn(&sim::round_trips::Measured, f64, f64) -> f64 = sim::round_trips::Measured::round_trip_ns;
    let _: fn(&sim::round_trips::Measured, f64, f64) -> f64 = sim::round_trips::Measured::share_within;
    { trait Is: Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for sim::round_trips::Measured {} }
}

fn of_sim__round_trips__is_place() {
    let _: fn(&str) -> bool = sim::round_trips::is_place;
}

fn of_sim__round_trips__places() {
    { fn f() -> impl Iterator<Item = &'static str> { sim::round_trips::places() } }
}

fn of_storage() {
    { use quorate_core::storage::conflict; }
    { use quorate_core::storage::log; }
    { use quorate_core::storage::store; }
    { use quorate_core::storage::version; }
}

fn of_storage__conflict() {
    { use quorate_core::storage::conflict::Conflict; }
    { use quorate_core::storage::conflict::Resolution; }
    { use quorate_core::storage::conflict::VersionSet; }
}

fn of_storage__conflict__Conflict() {
    let _: fn(storage::conflict::Conflict) -> protocol::leaderless::Conflict = |it| it;
}

fn of_storage__conflict__Resolution() {
    let _ = |it: &storage::conflict::Resolution| match *it { storage::conflict::Resolution::Replaces => {} storage::conflict::Resolution::Loses => {} storage::conflict::Resolution::Sibling => {} };
    let _: storage::conflict::Resolution = storage::conflict::Resolution::Replaces;
    let _: storage::conflict::Resolution = storage::conflict::Resolution::Loses;
    let _: storage::conflict::Resolution = storage::conflict::Resolution::Sibling;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for storage::conflict::Resolution {} }
}

fn of_storage__conflict__VersionSet() {
    let _: fn() -> storage::conflict::VersionSet = storage::conflict::VersionSet::new;
    { const fn f() -> storage::conflict::VersionSet { storage::conflict::VersionSet::new() } }
    let _: fn(trace::VersionAt) -> storage::conflict::VersionSet = storage::conflict::VersionSet::one;
    { const fn f(a0: trace::VersionAt) -> storage::conflict::VersionSet { storage::conflict::VersionSet::one(a0) } }
    { fn f<'this>(a0: &'this storage::conflict::VersionSet) -> impl Iterator<Item = trace::VersionAt> + 'this { storage::conflict::VersionSet::iter(a0) } }
    let _: fn(&storage::conflict::VersionSet) -> usize = storage::conflict::VersionSet::len;
    let _: fn(&storage::conflict::VersionSet) -> bool = storage::conflict::VersionSet::is_empty;
    { const fn f(a0: &storage::conflict::VersionSet) -> bool { storage::conflict::VersionSet::is_empty(a0) } }
    let _: fn(&storage::conflict::VersionSet) -> Option<trace::VersionAt> = storage::conflict::VersionSet::single;
    let _: fn(&storage::conflict::VersionSet, trace::VersionAt) -> bool = storage::conflict::VersionSet::contains;
    let _: fn(&mut storage::conflict::VersionSet, trace::VersionAt) = storage::conflict::VersionSet::insert;
    let _: fn(&mut storage::conflict::VersionSet, trace::VersionAt) = storage::conflict::VersionSet::remove;
    let _: fn(&storage::conflict::VersionSet, &storage::conflict::VersionSet) -> storage::conflict::VersionSet = storage::conflict::VersionSet::without;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::iter::FromIterator<trace::VersionAt> {} impl Is for storage::conflict::VersionSet {} }
}

fn of_storage__log() {
    { use quorate_core::storage::log::Batch; }
    { use quorate_core::storage::log::Entry; }
    { use quorate_core::storage::log::Func; }
    { use quorate_core::storage::log::History; }
    { use quorate_core::storage::log::Log; }
}

fn of_storage__log__Batch() {
    let _ = |it: &storage::log::Batch| match *it { storage::log::Batch::Few(_) => {} storage::log::Batch::Many(_) => {} };
    let _: fn(Option<storage::log::Entry>) -> storage::log::Batch = storage::log::Batch::Few;
    let _: fn(std::rc::Rc<[storage::log::Entry]>) -> storage::log::Batch = storage::log::Batch::Many;
    let _: fn(&[storage::log::Entry]) -> storage::log::Batch = storage::log::Batch::new;
    let _: for<'this> fn(&'this storage::log::Batch) -> &'this [storage::log::Entry] = storage::log::Batch::entries;
    let _: fn(&storage::log::Batch) -> u32 = storage::log::Batch::bytes;
    { trait Is: Clone + std::fmt::Debug {} impl Is for storage::log::Batch {} }
}

fn of_storage__log__Entry() {
    let _ = |it: &storage::log::Entry| { let storage::log::Entry { epoch: _, timeline: _, op: _, key: _, value: _, func: _, bytes: _ } = it; };
    let _: fn(u64, u32, trace::OpAt, trace::TextAt, Option<trace::TextAt>, storage::log::Func, u32) -> storage::log::Entry = |epoch, timeline, op, key, value, func, bytes| storage::log::Entry { epoch, timeline, op, key, value, func, bytes };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for storage::log::Entry {} }
}

fn of_storage__log__Func() {
    let _ = |it: &storage::log::Func| match *it { storage::log::Func::Plain => {} storage::log::Func::Now => {} storage::log::Func::Rand => {} storage::log::Func::Sysdate => {} storage::log::Func::Uuid => {} };
    let _: storage::log::Func = storage::log::Func::Plain;
    let _: storage::log::Func = storage::log::Func::Now;
    let _: storage::log::Func = storage::log::Func::Rand;
    let _: storage::log::Func = storage::log::Func::Sysdate;
    let _: storage::log::Func = storage::log::Func::Uuid;
    let _: fn(&str) -> storage::log::Func = storage::log::Func::of;
    let _: fn(storage::log::Func) -> bool = storage::log::Func::is_logged;
    { const fn f(a0: storage::log::Func) -> bool { storage::log::Func::is_logged(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for storage::log::Func {} }
}

fn of_storage__log__History() {
    let _: fn(&storage::log::History) -> u32 = storage::log::History::timeline;
    let _: fn(&storage::log::History, u64) -> u32 = storage::log::History::timeline_at;
    let _: fn(&mut storage::log::History, u32, u64) = storage::log::History::begin;
    let _: fn(&mut storage::log::History, u64) = storage::log::History::cut;
    let _: fn(&storage::log::History) -> Box<[(u32, u64)]> = storage::log::History::timelines;
    let _: fn(&[(u32, u64)]) -> storage::log::History = storage::log::History::of;
    let _: fn(&storage::log::History, u64, &[(u32, u64)], u64) -> u64 = storage::log::History::common;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for storage::log::History {} }
}

fn of_storage__log__Log() {
    let _: fn(&storage::log::Log) -> *const storage::log::History = |it| &raw const it.history;
    let _: fn(&storage::log::Log) -> u64 = storage::log::Log::head;
    let _: fn(&storage::log::Log) -> u64 = storage::log::Log::base;
    { const fn f(a0: &storage::log::Log) -> u64 { storage::log::Log::base(a0) } }
    let _: for<'this> fn(&'this storage::log::Log) -> &'this storage::store::Values = storage::log::Log::base_values;
    { const fn f<'this>(a0: &'this storage::log::Log) -> &'this storage::store::Values { storage::log::Log::base_values(a0) } }
    let _: fn(&storage::log::Log) -> u64 = storage::log::Log::persisted;
    { const fn f(a0: &storage::log::Log) -> u64 { storage::log::Log::persisted(a0) } }
    let _: for<'this> fn(&'this storage::log::Log, u64) -> Option<&'this storage::log::Entry> = storage::log::Log::get;
    let _: for<'this> fn(&'this storage::log::Log, u64, u64) -> &'this [storage::log::Entry] = storage::log::Log::range;
    let _: fn(&mut storage::log::Log, storage::log::Entry) -> u64 = storage::log::Log::push;
    let _: fn(&mut storage::log::Log, u64, trace::TextAt) = storage::log::Log::set_statement_result;
    let _: fn(&storage::log::Log, u64) -> Option<trace::TextAt> = storage::log::Log::statement_result;
    let _: fn(&mut storage::log::Log) -> Option<u64> = storage::log::Log::begin_flush;
    let _: fn(&mut storage::log::Log) -> Option<u64> = storage::log::Log::end_flush;
    let _: fn(&mut storage::log::Log, u64) -> bool = storage::log::Log::cut;
    let _: fn(&mut storage::log::Log) = storage::log::Log::crash;
    let _: fn(&mut storage::log::Log, u64, u64) = storage::log::Log::compact;
    let _: fn(&mut storage::log::Log, u64, storage::store::Values, storage::log::History) = storage::log::Log::install;
    let _: fn(&storage::log::Log) -> Result<(), String> = storage::log::Log::check;
    { trait Is: Clone + Default + Send + Sync + std::fmt::Debug {} impl Is for storage::log::Log {} }
}

fn of_storage__store() {
    { use quorate_core::storage::store::Values; }
}

fn of_storage__store__Values() {
    let _: fn(&storage::store::Values, trace::TextAt) -> Option<trace::TextAt> = storage::store::Values::get;
    let _: fn(&mut storage::store::Values, trace::TextAt, Option<trace::TextAt>) = storage::store::Values::set;
    { fn f<'this>(a0: &'this storage::store::Values) -> impl Iterator<Item = (trace::TextAt, trace::TextAt)> + 'this { storage::store::Values::iter(a0) } }
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for storage::store::Values {} }
}

fn of_storage__version() {
    { use quorate_core::storage::version::VersionVector; }
}

fn of_storage__version__VersionVector() {
    { fn f<A: Copy + Ord>() { let _: fn(&storage::version::VersionVector<A>, A) -> u64 = storage::version::VersionVector::<A>::count; } }
    { fn f<A: Copy + Ord>() { let _: fn(&storage::version::VersionVector<A>, A, u64) -> bool = storage::version::VersionVector::<A>::has; } }
    { fn f<A: Copy + Ord>() { let _: fn(&mut storage::version::VersionVector<A>, A, u64) = storage::version::VersionVector::<A>::learn; } }
    { fn f<A: Copy + Ord>() { let _: fn(&mut storage::version::VersionVector<A>, A, u64) = storage::version::VersionVector::<A>::add; } }
    { fn f<A: Copy + Ord>() { let _: fn(&mut storage::version::VersionVector<A>, &storage::version::VersionVector<A>) = storage::version::VersionVector::<A>::merge; } }
    { fn f<A: Copy + Ord>() { let _: fn(&storage::version::VersionVector<A>, &storage::version::VersionVector<A>) -> bool = storage::version::VersionVector::<A>::covers; } }
    { fn f<'this, A: Copy + Ord>(a0: &'this storage::version::VersionVector<A>) -> impl Iterator<Item = (A, u64)> + 'this { storage::version::VersionVector::<A>::iter(a0) } }
    { fn f<A: Copy + Ord>() { let _: fn(&storage::version::VersionVector<A>) -> bool = storage::version::VersionVector::<A>::is_empty; } }
    { const fn f<A: Copy + Ord>(a0: &storage::version::VersionVector<A>) -> bool { storage::version::VersionVector::<A>::is_empty(a0) } }
    { trait Is<A>: Send where A: Send {} impl<A> Is<A> for storage::version::VersionVector<A> where A: Send {} }
    { trait Is<A>: Sync where A: Sync {} impl<A> Is<A> for storage::version::VersionVector<A> where A: Sync {} }
    { trait Is<A: Clone>: Clone {} impl<A: Clone> Is<A> for storage::version::VersionVector<A> {} }
    { trait Is<A: std::fmt::Debug>: std::fmt::Debug {} impl<A: std::fmt::Debug> Is<A> for storage::version::VersionVector<A> {} }
    { trait Is<A: PartialEq>: PartialEq {} impl<A: PartialEq> Is<A> for storage::version::VersionVector<A> {} }
    { trait Is<A: Eq>: Eq {} impl<A: Eq> Is<A> for storage::version::VersionVector<A> {} }
    { trait Is<A>: Default {} impl<A> Is<A> for storage::version::VersionVector<A> {} }
}

fn of_topology() {
    { use quorate_core::topology::Dc; }
    { use quorate_core::topology::Member; }
    { use quorate_core::topology::Rack; }
    { use quorate_core::topology::Site; }
    { use quorate_core::topology::Topology; }
}

fn of_topology__Dc() {
    let _ = |it: &topology::Dc| { let topology::Dc { name: _ } = it; };
    let _: fn(String) -> topology::Dc = |name| topology::Dc { name };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for topology::Dc {} }
}

fn of_topology__Member() {
    let _ = |it: &topology::Member| { let topology::Member { id: _, rack: _, weight: _, is_fenced: _ } = it; };
    let _: fn(util::NodeId, u32, u32, bool) -> topology::Member = |id, rack, weight, is_fenced| topology::Member { id, rack, weight, is_fenced };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for topology::Member {} }
}

fn of_topology__Rack() {
    let _ = |it: &topology::Rack| { let topology::Rack { name: _, dc: _ } = it; };
    let _: fn(Option<String>, u32) -> topology::Rack = |name, dc| topology::Rack { name, dc };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for topology::Rack {} }
}

fn of_topology__Site() {
    let _ = |it: &topology::Site| { let topology::Site { area: _, dc: _, rack: _ } = it; };
    let _: fn(util::AreaId, util::DcId, util::RackId) -> topology::Site = |area, dc, rack| topology::Site { area, dc, rack };
    let _: topology::Site = topology::Site::FIRST;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for topology::Site {} }
}

fn of_topology__Topology() {
    let _: fn() -> topology::Topology = topology::Topology::new;
    let _: fn(&mut topology::Topology, &str) -> u32 = topology::Topology::dc;
    let _: fn(&mut topology::Topology, u32, Option<&str>) -> u32 = topology::Topology::rack;
    let _: fn(&mut topology::Topology, topology::Member) = topology::Topology::push;
    let _: for<'this> fn(&'this topology::Topology) -> &'this [topology::Member] = topology::Topology::members;
    let _: for<'this> fn(&'this topology::Topology) -> &'this [topology::Rack] = topology::Topology::racks;
    let _: for<'this> fn(&'this topology::Topology) -> &'this [topology::Dc] = topology::Topology::dcs;
    let _: fn(&topology::Topology) -> usize = topology::Topology::len;
    let _: fn(&topology::Topology) -> bool = topology::Topology::is_empty;
    let _: fn(&topology::Topology, u32) -> u32 = topology::Topology::rack_of;
    let _: fn(&topology::Topology, u32) -> u32 = topology::Topology::dc_of;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for topology::Topology {} }
}

fn of_trace() {
    { use quorate_core::trace::Actor; }
    { use quorate_core::trace::ActorAt; }
    { use quorate_core::trace::ActorState; }
    { use quorate_core::trace::Arrival; }
    { use quorate_core::trace::DropReason; }
    { use quorate_core::trace::Ended; }
    { use quorate_core::trace::Entry; }
    { use quorate_core::trace::Event; }
    { use quorate_core::trace::EventKind; }
    { use quorate_core::trace::Keeps; }
    { use quorate_core::trace::LatestLeader; }
    { use quorate_core::trace::Location; }
    { use quorate_core::trace::Log; }
    { use quorate_core::trace::Loss; }
    { use quorate_core::trace::Message; }
    { use quorate_core::trace::MessageAt; }
    { use quorate_core::trace::Moment; }
    { use quorate_core::trace::Names; }
    { use quorate_core::trace::NetworkSplit; }
    { use quorate_core::trace::OpAt; }
    { use quorate_core::trace::OpKind; }
    { use quorate_core::trace::Operation; }
    { use quorate_core::trace::Outcome; }
    { use quorate_core::trace::Replica; }
    { use quorate_core::trace::Role; }
    { use quorate_core::trace::Running; }
    { use quorate_core::trace::Standing; }
    { use quorate_core::trace::StoreReason; }
    { use quorate_core::trace::StoredValue; }
    { use quorate_core::trace::Style; }
    { use quorate_core::trace::TextAt; }
    { use quorate_core::trace::Texts; }
    { use quorate_core::trace::Topic; }
    { use quorate_core::trace::Trace; }
    { use quorate_core::trace::Version; }
    { use quorate_core::trace::VersionAt; }
    { use quorate_core::trace::Versions; }
    { use quorate_core::trace::Words; }
    { use quorate_core::trace::describe; }
    { use quorate_core::trace::describe_all; }
    { use quorate_core::trace::mermaid; }
    { use quorate_core::trace::mermaid_of_consensus; }
    { use quorate_core::trace::mermaid_of_raft; }
    { use quorate_core::trace::op_name; }
    { use quorate_core::trace::time_text; }
}

fn of_trace__Actor() {
    let _ = |it: &trace::Actor| match *it { trace::Actor::Client(_) => {} trace::Actor::Node(_) => {} trace::Actor::Monitor => {} };
    let _: fn(util::ClientId) -> trace::Actor = trace::Actor::Client;
    let _: fn(util::NodeId) -> trace::Actor = trace::Actor::Node;
    let _: trace::Actor = trace::Actor::Monitor;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display {} impl Is for trace::Actor {} }
}

fn of_trace__ActorAt() {
    let _ = |it: &trace::ActorAt| { let trace::ActorAt(_) = it; };
    let _: fn(u16) -> trace::ActorAt = trace::ActorAt;
    let _: fn(trace::ActorAt) -> usize = trace::ActorAt::at;
    { const fn f(a0: trace::ActorAt) -> usize { trace::ActorAt::at(a0) } }
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for trace::ActorAt {} }
}

fn of_trace__ActorState() {
    let _ = |it: &trace::ActorState| { let trace::ActorState { running: _, standing: _, replicas: _, waits: _, ahead_ns: _, versions: _, hints: _ } = it; };
    let _: fn(trace::Running, trace::Standing, util::IdMap<trace::Replica, util::PartitionId>, Vec<trace::OpAt>, i64, Vec<trace::VersionAt>, Vec<(trace::ActorAt, trace::VersionAt)>) -> trace::ActorState = |running, standing, replicas, waits, ahead_ns, versions, hints| trace::ActorState { running, standing, replicas, waits, ahead_ns, versions, hints };
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::ActorState {} }
}

fn of_trace__Arrival() {
    let _ = |it: &trace::Arrival| match *it { trace::Arrival::InTransit(_) => {} trace::Arrival::At(_) => {} trace::Arrival::Lost(_, _) => {} };
    let _: fn(u64) -> trace::Arrival = trace::Arrival::InTransit;
    let _: fn(u64) -> trace::Arrival = trace::Arrival::At;
    let _: fn(u64, trace::Loss) -> trace::Arrival = trace::Arrival::Lost;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::Arrival {} }
}

fn of_trace__DropReason() {
    let _ = |it: &trace::DropReason| match *it { trace::DropReason::Replaced => {} trace::DropReason::Purged => {} trace::DropReason::Forgotten => {} };
    let _: trace::DropReason = trace::DropReason::Replaced;
    let _: trace::DropReason = trace::DropReason::Purged;
    let _: trace::DropReason = trace::DropReason::Forgotten;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::DropReason {} }
}

fn of_trace__Ended() {
    let _ = |it: &trace::Ended| match *it { trace::Ended::Until => {} trace::Ended::Steps => {} };
    let _: trace::Ended = trace::Ended::Until;
    let _: trace::Ended = trace::Ended::Steps;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::Ended {} }
}

fn of_trace__Entry() {
    let _ = |it: &trace::Entry| { let trace::Entry { position: _, epoch: _, op: _ } = it; };
    let _: fn(u64, u64, trace::OpAt) -> trace::Entry = |position, epoch, op| trace::Entry { position, epoch, op };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::Entry {} }
}

fn of_trace__Event() {
    let _ = |it: &trace::Event| { let trace::Event { at_ns: _, actor: _, what: _ } = it; };
    let _: fn(u64, trace::ActorAt, trace::EventKind) -> trace::Event = |at_ns, actor, what| trace::Event { at_ns, actor, what };
    let _: fn(&trace::Event) -> u64 = trace::Event::since_ns;
    { const fn f(a0: &trace::Event) -> u64 { trace::Event::since_ns(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + util::Encode {} impl Is for trace::Event {} }
}

fn of_trace__EventKind() {
    let _ = |it: &trace::EventKind| match *it { trace::EventKind::Invoked(_) => {} trace::EventKind::Returned(_) => {} trace::EventKind::Sent(_) => {} trace::EventKind::Arrived(_) => {} trace::EventKind::Lost(_) => {} trace::EventKind::Accepted { partition: _, position: _, epoch: _, op: _ } => {} trace::EventKind::Received { partition: _, position: _, epoch: _, op: _ } => {} trace::EventKind::Flushing { partition: _, position: _ } => {} trace::EventKind::Persisted { partition: _, position: _ } => {} trace::EventKind::Applied { partition: _, position: _, key: _, value: _ } => {} trace::EventKind::Committed { partition: _, position: _ } => {} trace::EventKind::Acknowledged(_) => {} trace::EventKind::Served(_) => {} trace::EventKind::Discarded { partition: _, position: _, last: _ } => {} trace::EventKind::Kept { partition: _, position: _, last: _ } => {} trace::EventKind::Diverged(_) => {} trace::EventKind::Installed { partition: _, position: _ } => {} trace::EventKind::Leads { partition: _, epoch: _, position: _ } => {} trace::EventKind::StepsDown { partition: _, epoch: _ } => {} trace::EventKind::LeaseEnded { partition: _, since_ns: _ } => {} trace::EventKind::Unreplicated { op: _, copies: _ } => {} trace::EventKind::LacksFollowers(_) => {} trace::EventKind::StopsWaiting(_) => {} trace::EventKind::WaitsAgain(_) => {} trace::EventKind::OutOfSync { whom: _, partition: _ } => {} trace::EventKind::InSync { whom: _, partition: _ } => {} trace::EventKind::Suspects { whom: _, partition: _ } => {} trace::EventKind::Trusts { whom: _, partition: _ } => {} trace::EventKind::Stored { partition: _, version: _, why: _ } => {} trace::EventKind::Dropped { partition: _, version: _, why: _ } => {} trace::EventKind::Hinted { whom: _, version: _ } => {} trace::EventKind::Unhinted { whom: _, version: _, is_delivered: _ } => {} trace::EventKind::Chosen { op: _, version: _ } => {} trace::EventKind::Differs(_) => {} trace::EventKind::Short { op: _, got: _, need: _, among: _ } => {} trace::EventKind::Sloppy { op: _, whom: _ } => {} trace::EventKind::Compared { partition: _, whom: _, level: _, differ: _ } => {} trace::EventKind::Merged { version: _, value: _ } => {} trace::EventKind::Duplicate(_) => {} trace::EventKind::Halted(_) => {} trace::EventKind::Incompatible(_) => {} trace::EventKind::NoSlot(_) => {} trace::EventKind::Killed => {} trace::EventKind::Crashed => {} trace::EventKind::Restarted => {} trace::EventKind::Paused => {} trace::EventKind::Resumed => {} trace::EventKind::Skewed(_) => {} trace::EventKind::Acted(_) => {} trace::EventKind::Becomes(_) => {} trace::EventKind::Moved { partition: _, to: _ } => {} };
    let _: fn(trace::OpAt) -> trace::EventKind = trace::EventKind::Invoked;
    let _: fn(trace::OpAt) -> trace::EventKind = trace::EventKind::Returned;
    let _: fn(trace::MessageAt) -> trace::EventKind = trace::EventKind::Sent;
    let _: fn(trace::MessageAt) -> trace::EventKind = trace::EventKind::Arrived;
    let _: fn(trace::MessageAt) -> trace::EventKind = trace::EventKind::Lost;
    let _: fn(util::PartitionId, u64, u64, trace::OpAt) -> trace::EventKind = |partition, position, epoch, op| trace::EventKind::Accepted { partition, position, epoch, op };
    let _: fn(util::PartitionId, u64, u64, trace::OpAt) -> trace::EventKind = |partition, position, epoch, op| trace::EventKind::Received { partition, position, epoch, op };
    let _: fn(util::PartitionId, u64) -> trace::EventKind = |partition, position| trace::EventKind::Flushing { partition, position };
    let _: fn(util::PartitionId, u64) -> trace::EventKind = |partition, position| trace::EventKind::Persisted { partition, position };
    let _: fn(util::PartitionId, u64, trace::TextAt, Option<trace::TextAt>) -> trace::EventKind = |partition, position, key, value| trace::EventKind::Applied { partition, position, key, value };
    let _: fn(util::PartitionId, u64) -> trace::EventKind = |partition, position| trace::EventKind::Committed { partition, position };
    let _: fn(trace::OpAt) -> trace::EventKind = trace::EventKind::Acknowledged;
    let _: fn(trace::OpAt) -> trace::EventKind = trace::EventKind::Served;
    let _: fn(util::PartitionId, u64, u64) -> trace::EventKind = |partition, position, last| trace::EventKind::Discarded { partition, position, last };
    let _: fn(util::PartitionId, u64, u64) -> trace::EventKind = |partition, position, last| trace::EventKind::Kept { partition, position, last };
    let _: fn(util::PartitionId) -> trace::EventKind = trace::EventKind::Diverged;
    let _: fn(util::PartitionId, u64) -> trace::EventKind = |partition, position| trace::EventKind::Installed { partition, position };
    let _: fn(util::PartitionId, u64, u64) -> trace::EventKind = |partition, epoch, position| trace::EventKind::Leads { partition, epoch, position };
    let _: fn(util::PartitionId, u64) -> trace::EventKind = |partition, epoch| trace::EventKind::StepsDown { partition, epoch };
    let _: fn(util::PartitionId, u64) -> trace::EventKind = |partition, since_ns| trace::EventKind::LeaseEnded { partition, since_ns };
    let _: fn(trace::OpAt, u32) -> trace::EventKind = |op, copies| trace::EventKind::Unreplicated { op, copies };
    let _: fn(util::PartitionId) -> trace::EventKind = trace::EventKind::LacksFollowers;
    let _: fn(util::PartitionId) -> trace::EventKind = trace::EventKind::StopsWaiting;
    let _: fn(util::PartitionId) -> trace::EventKind = trace::EventKind::WaitsAgain;
    let _: fn(trace::ActorAt, util::PartitionId) -> trace::EventKind = |whom, partition| trace::EventKind::OutOfSync { whom, partition };
    let _: fn(trace::ActorAt, util::PartitionId) -> trace::EventKind = |whom, partition| trace::EventKind::InSync { whom, partition };
    let _: fn(trace::ActorAt, util::PartitionId) -> trace::EventKind = |whom, partition| trace::EventKind::Suspects { whom, partition };
    let _: fn(trace::ActorAt, util::PartitionId) -> trace::EventKind = |whom, partition| trace::EventKind::Trusts { whom, partition };
    let _: fn(util::PartitionId, trace::VersionAt, trace::StoreReason) -> trace::EventKind = |partition, version, why| trace::EventKind::Stored { partition, version, why };
    let _: fn(util::PartitionId, trace::VersionAt, trace::DropReason) -> trace::EventKind = |partition, version, why| trace::EventKind::Dropped { partition, version, why };
    let _: fn(trace::ActorAt, trace::VersionAt) -> trace::EventKind = |whom, version| trace::EventKind::Hinted { whom, version };
    let _: fn(trace::ActorAt, trace::VersionAt, bool) -> trace::EventKind = |whom, version, is_delivered| trace::EventKind::Unhinted { whom, version, is_delivered };
    let _: fn(trace::OpAt, trace::VersionAt) -> trace::EventKind = |op, version| trace::EventKind::Chosen { op, version };
    let _: fn(trace::OpAt) -> trace::EventKind = trace::EventKind::Differs;
    let _: fn(trace::OpAt, u32, u32, Option<trace::ActorAt>) -> trace::EventKind = |op, got, need, among| trace::EventKind::Short { op, got, need, among };
    let _: fn(trace::OpAt, trace::ActorAt) -> trace::EventKind = |op, whom| trace::EventKind::Sloppy { op, whom };
    let _: fn(util::PartitionId, trace::ActorAt, u32, u32) -> trace::EventKind = |partition, whom, level, differ| trace::EventKind::Compared { partition, whom, level, differ };
    let _: fn(trace::VersionAt, Option<trace::TextAt>) -> trace::EventKind = |version, value| trace::EventKind::Merged { version, value };
    let _: fn(trace::VersionAt) -> trace::EventKind = trace::EventKind::Duplicate;
    let _: fn(trace::VersionAt) -> trace::EventKind = trace::EventKind::Halted;
    let _: fn(util::PartitionId) -> trace::EventKind = trace::EventKind::Incompatible;
    let _: fn(util::PartitionId) -> trace::EventKind = trace::EventKind::NoSlot;
    let _: trace::EventKind = trace::EventKind::Killed;
    let _: trace::EventKind = trace::EventKind::Crashed;
    let _: trace::EventKind = trace::EventKind::Restarted;
    let _: trace::EventKind = trace::EventKind::Paused;
    let _: trace::EventKind = trace::EventKind::Resumed;
    let _: fn(i64) -> trace::EventKind = trace::EventKind::Skewed;
    let _: fn(u32) -> trace::EventKind = trace::EventKind::Acted;
    let _: fn(trace::Standing) -> trace::EventKind = trace::EventKind::Becomes;
    let _: fn(util::PartitionId, trace::ActorAt) -> trace::EventKind = |partition, to| trace::EventKind::Moved { partition, to };
    let _: fn(&trace::EventKind) -> Option<util::PartitionId> = trace::EventKind::partition;
    { const fn f(a0: &trace::EventKind) -> Option<util::PartitionId> { trace::EventKind::partition(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::EventKind {} }
}

fn of_trace__Keeps() {
    let _ = |it: &trace::Keeps| match *it { trace::Keeps::Log => {} trace::Keeps::Versions => {} trace::Keeps::Changes => {} };
    let _: trace::Keeps = trace::Keeps::Log;
    let _: trace::Keeps = trace::Keeps::Versions;
    let _: trace::Keeps = trace::Keeps::Changes;
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::Keeps {} }
}

fn of_trace__LatestLeader() {
    let _ = |it: &trace::LatestLeader| { let trace::LatestLeader { node: _, epoch: _, since_ns: _, is_acting: _ } = it; };
    let _: fn(trace::ActorAt, u64, u64, bool) -> trace::LatestLeader = |node, epoch, since_ns, is_acting| trace::LatestLeader { node, epoch, since_ns, is_acting };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::LatestLeader {} }
}

fn of_trace__Location() {
    let _ = |it: &trace::Location| { let trace::Location { unit: _, name: _, nodes: _ } = it; };
    let _: fn(util::Unit, String, Vec<util::NodeId>) -> trace::Location = |unit, name, nodes| trace::Location { unit, name, nodes };
    let _: fn(&trace::Location) -> bool = trace::Location::has_own_name;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::Location {} }
}

fn of_trace__Log() {
    let _: fn(&trace::Log) -> u64 = trace::Log::head;
    { const fn f(a0: &trace::Log) -> u64 { trace::Log::head(a0) } }
    let _: for<'this> fn(&'this trace::Log) -> &'this [trace::Entry] = trace::Log::entries;
    let _: for<'this> fn(&'this trace::Log, u64) -> Option<&'this trace::Entry> = trace::Log::entry;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::Log {} }
}

fn of_trace__Loss() {
    let _ = |it: &trace::Loss| match *it { trace::Loss::Network => {} trace::Loss::Cut => {} trace::Loss::Off => {} trace::Loss::Dropped => {} };
    let _: trace::Loss = trace::Loss::Network;
    let _: trace::Loss = trace::Loss::Cut;
    let _: trace::Loss = trace::Loss::Off;
    let _: trace::Loss = trace::Loss::Dropped;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::Loss {} }
}

fn of_trace__Message() {
    let _ = |it: &trace::Message| { let trace::Message { from: _, to: _, topic: _, style: _, partition: _, op: _, version: _, positions: _, epoch: _, bytes: _, sent_ns: _, arrival: _ } = it; };
    let _: fn(trace::ActorAt, trace::ActorAt, trace::Topic, trace::Style, util::PartitionId, Option<trace::OpAt>, Option<trace::VersionAt>, [u64; 2], u64, u32, u64, trace::Arrival) -> trace::Message = |from, to, topic, style, partition, op, version, positions, epoch, bytes, sent_ns, arrival| trace::Message { from, to, topic, style, partition, op, version, positions, epoch, bytes, sent_ns, arrival };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + util::Encode {} impl Is for trace::Message {} }
}

fn of_trace__MessageAt() {
    let _ = |it: &trace::MessageAt| { let trace::MessageAt(_) = it; };
    let _: fn(u32) -> trace::MessageAt = trace::MessageAt;
    let _: fn(trace::MessageAt) -> usize = trace::MessageAt::at;
    { const fn f(a0: trace::MessageAt) -> usize { trace::MessageAt::at(a0) } }
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for trace::MessageAt {} }
}

fn of_trace__Moment() {
    let _: fn(&trace::Trace, u64) -> trace::Moment = trace::Moment::new;
    let _: fn(&trace::Trace) -> trace::Moment = trace::Moment::start;
    let _: fn(&mut trace::Moment, &trace::Trace, u64) = trace::Moment::forward;
    let _: fn(&mut trace::Moment, &trace::Trace) -> Option<trace::Event> = trace::Moment::step;
    let _: fn(&trace::Moment) -> u64 = trace::Moment::at_ns;
    { const fn f(a0: &trace::Moment) -> u64 { trace::Moment::at_ns(a0) } }
    let _: fn(&trace::Moment) -> usize = trace::Moment::event_count;
    { const fn f(a0: &trace::Moment) -> usize { trace::Moment::event_count(a0) } }
    { fn f<'this>(a0: &'this trace::Moment) -> impl Iterator<Item = (trace::ActorAt, &'this trace::ActorState)> { trace::Moment::actors(a0) } }
    let _: for<'this> fn(&'this trace::Moment, trace::ActorAt) -> Option<&'this trace::ActorState> = trace::Moment::actor;
    let _: for<'this> fn(&'this trace::Moment, trace::ActorAt, util::PartitionId) -> Option<&'this trace::Replica> = trace::Moment::replica;
    { fn f<'this>(a0: &'this trace::Moment, a1: util::PartitionId) -> impl Iterator<Item = (trace::ActorAt, &'this trace::Replica)> { trace::Moment::replicas(a0, a1) } }
    { fn f<'this>(a0: &'this trace::Moment) -> impl Iterator<Item = (util::PartitionId, &'this trace::LatestLeader)> { trace::Moment::latest_leaders(a0) } }
    let _: for<'this> fn(&'this trace::Moment, util::PartitionId) -> Option<&'this trace::LatestLeader> = trace::Moment::latest_leader;
    let _: fn(&trace::Moment, &trace::Trace, trace::ActorAt, util::PartitionId) -> Vec<(trace::TextAt, trace::TextAt)> = trace::Moment::values;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::Moment {} }
}

fn of_trace__Names() {
    { fn f<'a>(_: &'a trace::Trace) { let _: fn(&'a trace::Trace) -> trace::Names<'a> = trace::Names::<'a>::new; } }
    { fn f<'a>(_: &trace::Names<'a>) { let _: fn(&trace::Names<'a>, trace::OpAt) -> String = trace::Names::<'a>::op; } }
    { fn f<'a>(_: &trace::Names<'a>) { let _: fn(&trace::Names<'a>, trace::OpAt) -> String = trace::Names::<'a>::request; } }
    { fn f<'a>(_: &trace::Names<'a>) { let _: fn(&trace::Names<'a>, trace::OpAt) -> String = trace::Names::<'a>::full; } }
    { fn f<'a>(_: &trace::Names<'a>) { let _: fn(&trace::Names<'a>, trace::OpAt) -> String = trace::Names::<'a>::in_words; } }
    { fn f<'a>(_: &trace::Names<'a>) { let _: fn(&trace::Names<'a>, trace::ActorAt) -> String = trace::Names::<'a>::actor; } }
    { fn f<'a>(_: &trace::Names<'a>) { let _: fn(&trace::Names<'a>, trace::VersionAt) -> String = trace::Names::<'a>::version; } }
    { fn f<'a>(_: &trace::Names<'a>) { let _: fn(&trace::Names<'a>, trace::TextAt, Option<trace::TextAt>) -> String = trace::Names::<'a>::pair; } }
    { trait Is<'a>: Clone + Send + Sync + std::fmt::Debug {} impl<'a> Is<'a> for trace::Names<'a> {} }
}

fn of_trace__NetworkSplit() {
    let _ = |it: &trace::NetworkSplit| { let trace::NetworkSplit { groups: _, is_one_way: _, from_ns: _, to_ns: _ } = it; };
    let _: fn(Vec<Vec<trace::ActorAt>>, bool, u64, u64) -> trace::NetworkSplit = |groups, is_one_way, from_ns, to_ns| trace::NetworkSplit { groups, is_one_way, from_ns, to_ns };
    let _: fn(&trace::NetworkSplit, trace::ActorAt, trace::ActorAt) -> bool = trace::NetworkSplit::separates;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::NetworkSplit {} }
}

fn of_trace__OpAt() {
    let _ = |it: &trace::OpAt| { let trace::OpAt(_) = it; };
    let _: fn(u32) -> trace::OpAt = trace::OpAt;
    let _: fn(trace::OpAt) -> usize = trace::OpAt::at;
    { const fn f(a0: trace::OpAt) -> usize { trace::OpAt::at(a0) } }
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for trace::OpAt {} }
}

fn of_trace__OpKind() {
    let _ = |it: &trace::OpKind| match *it { trace::OpKind::Get => {} trace::OpKind::Put => {} trace::OpKind::Delete => {} trace::OpKind::Cas => {} trace::OpKind::Increment => {} trace::OpKind::Insert => {} };
    let _: trace::OpKind = trace::OpKind::Get;
    let _: trace::OpKind = trace::OpKind::Put;
    let _: trace::OpKind = trace::OpKind::Delete;
    let _: trace::OpKind = trace::OpKind::Cas;
    let _: trace::OpKind = trace::OpKind::Increment;
    let _: trace::OpKind = trace::OpKind::Insert;
    let _: fn(trace::OpKind) -> bool = trace::OpKind::is_write;
    { const fn f(a0: trace::OpKind) -> bool { trace::OpKind::is_write(a0) } }
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for trace::OpKind {} }
}

fn of_trace__Operation() {
    let _ = |it: &trace::Operation| { let trace::Operation { client: _, kind: _, key: _, value: _, sent_value: _, expected: _, partition: _, start_ns: _, end_ns: _, outcome: _, result: _, matched: _, answered_by: _, position: _, retries: _ } = it; };
    let _: fn(trace::ActorAt, trace::OpKind, trace::TextAt, Option<trace::TextAt>, Option<trace::TextAt>, Option<trace::TextAt>, util::PartitionId, u64, Option<u64>, trace::Outcome, Option<trace::TextAt>, bool, Option<trace::ActorAt>, Option<u64>, u32) -> trace::Operation = |client, kind, key, value, sent_value, expected, partition, start_ns, end_ns, outcome, result, matched, answered_by, position, retries| trace::Operation { client, kind, key, value, sent_value, expected, partition, start_ns, end_ns, outcome, result, matched, answered_by, position, retries };
    let _: fn(&trace::Operation) -> Option<u64> = trace::Operation::done_ns;
    let _: fn(trace::ActorAt, trace::OpKind, trace::TextAt, Option<trace::TextAt>, util::PartitionId, u64) -> trace::Operation = trace::Operation::new;
    { const fn f(a0: trace::ActorAt, a1: trace::OpKind, a2: trace::TextAt, a3: Option<trace::TextAt>, a4: util::PartitionId, a5: u64) -> trace::Operation { trace::Operation::new(a0, a1, a2, a3, a4, a5) } }
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + util::Encode {} impl Is for trace::Operation {} }
}

fn of_trace__Outcome() {
    let _ = |it: &trace::Outcome| match *it { trace::Outcome::Ok => {} trace::Outcome::Fail => {} trace::Outcome::Unknown => {} };
    let _: trace::Outcome = trace::Outcome::Ok;
    let _: trace::Outcome = trace::Outcome::Fail;
    let _: trace::Outcome = trace::Outcome::Unknown;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::Outcome {} }
}

fn of_trace__Replica() {
    let _: fn(&trace::Replica) -> *const trace::Role = |it| &raw const it.role;
    let _: fn(&trace::Replica) -> *const u64 = |it| &raw const it.epoch;
    let _: fn(&trace::Replica) -> *const trace::Log = |it| &raw const it.log;
    let _: fn(&trace::Replica) -> *const u64 = |it| &raw const it.flushing;
    let _: fn(&trace::Replica) -> *const u64 = |it| &raw const it.persisted;
    let _: fn(&trace::Replica) -> *const u64 = |it| &raw const it.applied;
    let _: fn(&trace::Replica) -> *const u64 = |it| &raw const it.committed;
    let _: fn(&trace::Replica) -> *const Vec<trace::ActorAt> = |it| &raw const it.suspected_by;
    let _: fn(&trace::Replica) -> *const bool = |it| &raw const it.is_incompatible;
    let _: fn(&trace::Replica) -> *const bool = |it| &raw const it.has_diverged;
    { fn f<'this>(a0: &'this trace::Replica) -> impl Iterator<Item = (trace::TextAt, &'this trace::StoredValue)> { trace::Replica::stored_values(a0) } }
    let _: for<'this> fn(&'this trace::Replica, trace::TextAt) -> Option<&'this trace::StoredValue> = trace::Replica::stored_value;
    let _: fn(&trace::Replica, u64) -> util::IdMap<trace::StoredValue, trace::TextAt> = trace::Replica::values_at;
    let _: for<'this> fn(&'this trace::Replica) -> &'this [(trace::TextAt, trace::StoredValue)] = trace::Replica::history;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::Replica {} }
}

fn of_trace__Role() {
    let _ = |it: &trace::Role| match *it { trace::Role::Idle => {} trace::Role::Follows => {} trace::Role::Leads { epoch: _ } => {} };
    let _: trace::Role = trace::Role::Idle;
    let _: trace::Role = trace::Role::Follows;
    let _: fn(u64) -> trace::Role = |epoch| trace::Role::Leads { epoch };
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::Role {} }
}

fn of_trace__Running() {
    let _ = |it: &trace::Running| match *it { trace::Running::On => {} trace::Running::Paused => {} trace::Running::Off => {} };
    let _: trace::Running = trace::Running::On;
    let _: trace::Running = trace::Running::Paused;
    let _: trace::Running = trace::Running::Off;
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::Running {} }
}

fn of_trace__Standing() {
    let _ = |it: &trace::Standing| match *it { trace::Standing::Outside => {} trace::Standing::Joining => {} trace::Standing::Member => {} trace::Standing::Leaving => {} trace::Standing::Left => {} };
    let _: trace::Standing = trace::Standing::Outside;
    let _: trace::Standing = trace::Standing::Joining;
    let _: trace::Standing = trace::Standing::Member;
    let _: trace::Standing = trace::Standing::Leaving;
    let _: trace::Standing = trace::Standing::Left;
    let _: fn(trace::Standing) -> bool = trace::Standing::is_replica;
    { const fn f(a0: trace::Standing) -> bool { trace::Standing::is_replica(a0) } }
    let _: fn(trace::Standing) -> &'static str = trace::Standing::verb;
    { const fn f(a0: trace::Standing) -> &'static str { trace::Standing::verb(a0) } }
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::Standing {} }
}

fn of_trace__StoreReason() {
    let _ = |it: &trace::StoreReason| match *it { trace::StoreReason::Write => {} trace::StoreReason::Repair => {} trace::StoreReason::Hint => {} trace::StoreReason::Sweep => {} trace::StoreReason::Disk => {} trace::StoreReason::Stream => {} };
    let _: trace::StoreReason = trace::StoreReason::Write;
    let _: trace::StoreReason = trace::StoreReason::Repair;
    let _: trace::StoreReason = trace::StoreReason::Hint;
    let _: trace::StoreReason = trace::StoreReason::Sweep;
    let _: trace::StoreReason = trace::StoreReason::Disk;
    let _: trace::StoreReason = trace::StoreReason::Stream;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::StoreReason {} }
}

fn of_trace__StoredValue() {
    let _ = |it: &trace::StoredValue| { let trace::StoredValue { value: _, position: _ } = it; };
    let _: fn(Option<trace::TextAt>, u64) -> trace::StoredValue = |value, position| trace::StoredValue { value, position };
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::StoredValue {} }
}

fn of_trace__Style() {
    let _ = |it: &trace::Style| match *it { trace::Style::Call => {} trace::Style::OneWay => {} trace::Style::Reply => {} };
    let _: trace::Style = trace::Style::Call;
    let _: trace::Style = trace::Style::OneWay;
    let _: trace::Style = trace::Style::Reply;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::Style {} }
}

fn of_trace__TextAt() {
    let _ = |it: &trace::TextAt| { let trace::TextAt(_) = it; };
    let _: fn(u32) -> trace::TextAt = trace::TextAt;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for trace::TextAt {} }
}

fn of_trace__Texts() {
    let _: fn(&mut trace::Texts, &str) -> trace::TextAt = trace::Texts::intern;
    let _: fn(&trace::Texts, &str) -> Option<trace::TextAt> = trace::Texts::find;
    let _: for<'this> fn(&'this trace::Texts, trace::TextAt) -> &'this str = trace::Texts::get;
    let _: fn(&trace::Texts) -> usize = trace::Texts::len;
    let _: fn(&trace::Texts) -> bool = trace::Texts::is_empty;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + util::Encode {} impl Is for trace::Texts {} }
}

fn of_trace__Topic() {
    let _ = |it: &trace::Topic| match *it { trace::Topic::Request => {} trace::Topic::Done => {} trace::Topic::Refused => {} trace::Topic::Entries => {} trace::Topic::Confirm => {} trace::Topic::Missing => {} trace::Topic::Snapshot => {} trace::Topic::Heartbeat => {} trace::Topic::HeartbeatHeard => {} trace::Topic::Suspicion => {} trace::Topic::Poll => {} trace::Topic::Standing => {} trace::Topic::Promotion => {} trace::Topic::NewLeader => {} trace::Topic::WhoLeads => {} trace::Topic::StaleEpoch => {} trace::Topic::HandOver => {} trace::Topic::Write => {} trace::Topic::Stored => {} trace::Topic::Read => {} trace::Topic::DigestRead => {} trace::Topic::Found => {} trace::Topic::Repair => {} trace::Topic::Handoff => {} trace::Topic::Tree => {} trace::Topic::Difference => {} trace::Topic::Exchange => {} trace::Topic::Closed => {} trace::Topic::InSync => {} trace::Topic::BadNode => {} trace::Topic::Replacement => {} trace::Topic::Transfer => {} trace::Topic::Block => {} trace::Topic::Stamp => {} trace::Topic::Connect => {} trace::Topic::NewPipeline => {} trace::Topic::Locations => {} trace::Topic::Propose => {} trace::Topic::Vote => {} trace::Topic::RequestPreVote => {} trace::Topic::RequestVote => {} trace::Topic::VoteRefused => {} trace::Topic::Members => {} trace::Topic::Stream => {} trace::Topic::Streamed => {} trace::Topic::Prepare => {} trace::Topic::Promise => {} trace::Topic::Leased => {} trace::Topic::Commit => {} trace::Topic::Notification => {} trace::Topic::Follow => {} trace::Topic::NewEpoch => {} trace::Topic::History => {} trace::Topic::Forward => {} trace::Topic::Sync => {} trace::Topic::Synced => {} };
    let _: trace::Topic = trace::Topic::Request;
    let _: trace::Topic = trace::Topic::Done;
    let _: trace::Topic = trace::Topic::Refused;
    let _: trace::Topic = trace::Topic::Entries;
    let _: trace::Topic = trace::Topic::Confirm;
    let _: trace::Topic = trace::Topic::Missing;
    let _: trace::Topic = trace::Topic::Snapshot;
    let _: trace::Topic = trace::Topic::Heartbeat;
    let _: trace::Topic = trace::Topic::HeartbeatHeard;
    let _: trace::Topic = trace::Topic::Suspicion;
    let _: trace::Topic = trace::Topic::Poll;
    let _: trace::Topic = trace::Topic::Standing;
    let _: trace::Topic = trace::Topic::Promotion;
    let _: trace::Topic = trace::Topic::NewLeader;
    let _: trace::Topic = trace::Topic::WhoLeads;
    let _: trace::Topic = trace::Topic::StaleEpoch;
    let _: trace::Topic = trace::Topic::HandOver;
    let _: trace::Topic = trace::Topic::Write;
    let _: trace::Topic = trace::Topic::Stored;
    let _: trace::Topic = trace::Topic::Read;
    let _: trace::Topic = trace::Topic::DigestRead;
    let _: trace::Topic = trace::Topic::Found;
    let _: trace::Topic = trace::Topic::Repair;
    let _: trace::Topic = trace::Topic::Handoff;
    let _: trace::Topic = trace::Topic::Tree;
    let _: trace::Topic = trace::Topic::Difference;
    let _: trace::Topic = trace::Topic::Exchange;
    let _: trace::Topic = trace::Topic::Closed;
    let _: trace::Topic = trace::Topic::InSync;
    let _: trace::Topic = trace::Topic::BadNode;
    let _: trace::Topic = trace::Topic::Replacement;
    let _: trace::Topic = trace::Topic::Transfer;
    let _: trace::Topic = trace::Topic::Block;
    let _: trace::Topic = trace::Topic::Stamp;
    let _: trace::Topic = trace::Topic::Connect;
    let _: trace::Topic = trace::Topic::NewPipeline;
    let _: trace::Topic = trace::Topic::Locations;
    let _: trace::Topic = trace::Topic::Propose;
    let _: trace::Topic = trace::Topic::Vote;
    let _: trace::Topic = trace::Topic::RequestPreVote;
    let _: trace::Topic = trace::Topic::RequestVote;
    let _: trace::Topic = trace::Topic::VoteRefused;
    let _: trace::Topic = trace::Topic::Members;
    let _: trace::Topic = trace::Topic::Stream;
    let _: trace::Topic = trace::Topic::Streamed;
    let _: trace::Topic = trace::Topic::Prepare;
    let _: trace::Topic = trace::Topic::Promise;
    let _: trace::Topic = trace::Topic::Leased;
    let _: trace::Topic = trace::Topic::Commit;
    let _: trace::Topic = trace::Topic::Notification;
    let _: trace::Topic = trace::Topic::Follow;
    let _: trace::Topic = trace::Topic::NewEpoch;
    let _: trace::Topic = trace::Topic::History;
    let _: trace::Topic = trace::Topic::Forward;
    let _: trace::Topic = trace::Topic::Sync;
    let _: trace::Topic = trace::Topic::Synced;
    let _: fn(trace::Topic) -> bool = trace::Topic::is_heartbeat;
    { const fn f(a0: trace::Topic) -> bool { trace::Topic::is_heartbeat(a0) } }
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for trace::Topic {} }
    { trait Is: From<trace::Topic> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum trace::Topic> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_trace__Trace() {
    let _ = |it: &trace::Trace| { let trace::Trace { actors: _, names: _, words: _, locations: _, texts: _, keeps: _, has_pipeline: _, groups: _, has_vectors: _, real_leader_steps_down_late: _, versions: _, replicas: _, operations: _, messages: _, events: _, splits: _, standings: _, casts: _, steps: _, end_ns: _, ended: _ } = it; };
    let _: fn(Vec<trace::Actor>, util::IdMap<String, trace::Actor>, real_systems::Words, Vec<trace::Location>, trace::Texts, trace::Keeps, bool, Vec<(util::PartitionId, Vec<trace::ActorAt>)>, bool, bool, trace::Versions, Vec<(util::PartitionId, Vec<trace::ActorAt>)>, Vec<trace::Operation>, Vec<trace::Message>, Vec<trace::Event>, Vec<trace::NetworkSplit>, Vec<(trace::ActorAt, trace::Standing, u64)>, Vec<(u32, Vec<(util::NodeId, util::NodeId)>)>, u64, u64, trace::Ended) -> trace::Trace = |actors, names, words, locations, texts, keeps, has_pipeline, groups, has_vectors, real_leader_steps_down_late, versions, replicas, operations, messages, events, splits, standings, casts, steps, end_ns, ended| trace::Trace { actors, names, words, locations, texts, keeps, has_pipeline, groups, has_vectors, real_leader_steps_down_late, versions, replicas, operations, messages, events, splits, standings, casts, steps, end_ns, ended };
    let _: fn(&trace::Trace, trace::ActorAt, util::PartitionId) -> bool = trace::Trace::is_in_group;
    let _: fn(Vec<trace::Actor>) -> trace::Trace = trace::Trace::new;
    let _: fn(&trace::Trace, trace::ActorAt) -> trace::Actor = trace::Trace::actor;
    let _: fn(&trace::Trace, trace::ActorAt) -> String = trace::Trace::name;
    let _: fn(&trace::Trace, trace::ActorAt, u64) -> trace::Standing = trace::Trace::standing;
    { fn f(a0: &trace::Trace, a1: trace::ActorAt) -> impl Iterator<Item = (u64, u64)> { trace::Trace::absences(a0, a1) } }
    let _: fn(&trace::Trace, trace::Actor) -> Option<trace::ActorAt> = trace::Trace::place;
    let _: for<'this> fn(&'this trace::Trace, trace::ActorAt) -> Option<&'this trace::Location> = trace::Trace::data_centre;
    let _: fn(&trace::Trace, trace::VersionAt, trace::VersionAt) -> bool = trace::Trace::is_older;
    let _: for<'this> fn(&'this trace::Trace, trace::OpAt) -> &'this trace::Operation = trace::Trace::operation;
    let _: fn(&trace::Trace) -> bool = trace::Trace::has_repeated_id;
    let _: fn(&trace::Trace, &trace::Operation) -> Option<trace::TextAt> = trace::Trace::stored_value;
    let _: fn(&trace::Trace, trace::TextAt) -> bool = trace::Trace::is_statement;
    { fn f<'this>(a0: &'this trace::Trace, a1: &trace::Operation) -> impl Iterator<Item = (&'this trace::Event, trace::TextAt)> { trace::Trace::results(a0, a1) } }
    let _: for<'this> fn(&'this trace::Trace, trace::MessageAt) -> &'this trace::Message = trace::Trace::message;
    let _: fn(&trace::Trace, u64) -> usize = trace::Trace::events_until;
    let _: fn(&trace::Trace, trace::OpAt) -> Option<usize> = trace::Trace::events_until_served;
    { fn f<'this>(a0: &'this trace::Trace, a1: trace::OpAt, a2: usize) -> impl Iterator<Item = &'this trace::Message> { trace::Trace::answers(a0, a1, a2) } }
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug + util::Encode {} impl Is for trace::Trace {} }
}

fn of_trace__Version() {
    let _ = |it: &trace::Version| { let trace::Version { key: _, value: _, op: _, clock_us: _, local_us: _, dot: _, context: _ } = it; };
    let _: fn(trace::TextAt, Option<trace::TextAt>, trace::OpAt, i64, i64, (trace::ActorAt, u64), storage::version::VersionVector<trace::ActorAt>) -> trace::Version = |key, value, op, clock_us, local_us, dot, context| trace::Version { key, value, op, clock_us, local_us, dot, context };
    let _: fn(&trace::Version) -> storage::version::VersionVector<trace::ActorAt> = trace::Version::vector;
    let _: fn(&trace::Version) -> storage::version::VersionVector<trace::ActorAt> = trace::Version::plain_vector;
    let _: fn(&trace::Version, &trace::Version) -> bool = trace::Version::knows;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for trace::Version {} }
}

fn of_trace__VersionAt() {
    let _ = |it: &trace::VersionAt| { let trace::VersionAt(_) = it; };
    let _: fn(u32) -> trace::VersionAt = trace::VersionAt;
    let _: fn(trace::VersionAt) -> usize = trace::VersionAt::at;
    { const fn f(a0: trace::VersionAt) -> usize { trace::VersionAt::at(a0) } }
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for trace::VersionAt {} }
    { trait Is: std::iter::FromIterator<trace::VersionAt> {} impl Is for storage::conflict::VersionSet {} }
}

fn of_trace__Versions() {
    let _: fn() -> trace::Versions = trace::Versions::new;
    { const fn f() -> trace::Versions { trace::Versions::new() } }
    let _: fn(&mut trace::Versions, trace::Version) -> trace::VersionAt = trace::Versions::push;
    let _: for<'this> fn(&'this trace::Versions, trace::VersionAt) -> &'this trace::Version = trace::Versions::get;
    { fn f<'this>(a0: &'this trace::Versions) -> impl Iterator<Item = (trace::VersionAt, &'this trace::Version)> { trace::Versions::iter(a0) } }
    let _: fn(&trace::Versions, trace::VersionAt) -> u32 = trace::Versions::number;
    let _: fn(&trace::Versions) -> usize = trace::Versions::len;
    { const fn f(a0: &trace::Versions) -> usize { trace::Versions::len(a0) } }
    let _: fn(&trace::Versions) -> bool = trace::Versions::is_empty;
    { const fn f(a0: &trace::Versions) -> bool { trace::Versions::is_empty(a0) } }
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + util::Encode {} impl Is for trace::Versions {} }
}

fn of_trace__Words() {
    let _: fn(trace::Words) -> real_systems::Words = |it| it;
}

fn of_trace__describe() {
    let _: fn(&trace::Trace) -> String = trace::describe;
}

fn of_trace__describe_all() {
    let _: fn(&trace::Trace) -> String = trace::describe_all;
}

fn of_trace__mermaid() {
    let _: fn(&trace::Trace) -> String = trace::mermaid;
}

fn of_trace__mermaid_of_consensus() {
    let _: fn(&trace::Trace, &'static str) -> String = trace::mermaid_of_consensus;
}

fn of_trace__mermaid_of_raft() {
    let _: fn(&trace::Trace) -> String = trace::mermaid_of_raft;
}

fn of_trace__op_name() {
    let _: fn(&trace::Trace, trace::OpAt) -> String = trace::op_name;
}

fn of_trace__time_text() {
    let _: fn(u64) -> String = trace::time_text;
}

fn of_transactions() {
    { use quorate_core::transactions::AMOUNT; }
    { use quorate_core::transactions::ANN; }
    { use quorate_core::transactions::Answer; }
    { use quorate_core::transactions::BALANCE; }
    { use quorate_core::transactions::BEN; }
    { use quorate_core::transactions::Bug; }
    { use quorate_core::transactions::Change; }
    { use quorate_core::transactions::Delivery; }
    { use quorate_core::transactions::Ending; }
    { use quorate_core::transactions::Event; }
    { use quorate_core::transactions::Lock; }
    { use quorate_core::transactions::LostMessage; }
    { use quorate_core::transactions::MS; }
    { use quorate_core::transactions::Message; }
    { use quorate_core::transactions::Method; }
    { use quorate_core::transactions::Order; }
    { use quorate_core::transactions::Outage; }
    { use quorate_core::transactions::Party; }
    { use quorate_core::transactions::PaymentRun; }
    { use quorate_core::transactions::Record; }
    { use quorate_core::transactions::Request; }
    { use quorate_core::transactions::Setup; }
    { use quorate_core::transactions::crossing; }
    { use quorate_core::transactions::interleaving; }
}

fn of_transactions__AMOUNT() {
    let _: i32 = transactions::AMOUNT;
}

fn of_transactions__ANN() {
    let _: usize = transactions::ANN;
}

fn of_transactions__Answer() {
    let _ = |it: &transactions::Answer| match *it { transactions::Answer::Paid => {} transactions::Answer::NotPaid => {} transactions::Answer::Error => {} };
    let _: transactions::Answer = transactions::Answer::Paid;
    let _: transactions::Answer = transactions::Answer::NotPaid;
    let _: transactions::Answer = transactions::Answer::Error;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for transactions::Answer {} }
}

fn of_transactions__BALANCE() {
    let _: i32 = transactions::BALANCE;
}

fn of_transactions__BEN() {
    let _: usize = transactions::BEN;
}

fn of_transactions__Bug() {
    let _ = |it: &transactions::Bug| match *it { transactions::Bug::ActsBeforeLogging => {} transactions::Bug::ActsWithoutMajority => {} transactions::Bug::PresumesCommit => {} transactions::Bug::CommitsOnOneYes => {} transactions::Bug::BreaksPromise => {} transactions::Bug::ForgetsAbort => {} transactions::Bug::RepeatsStep => {} transactions::Bug::ReadsIgnoreLocks => {} };
    let _: transactions::Bug = transactions::Bug::ActsBeforeLogging;
    let _: transactions::Bug = transactions::Bug::ActsWithoutMajority;
    let _: transactions::Bug = transactions::Bug::PresumesCommit;
    let _: transactions::Bug = transactions::Bug::CommitsOnOneYes;
    let _: transactions::Bug = transactions::Bug::BreaksPromise;
    let _: transactions::Bug = transactions::Bug::ForgetsAbort;
    let _: transactions::Bug = transactions::Bug::RepeatsStep;
    let _: transactions::Bug = transactions::Bug::ReadsIgnoreLocks;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for transactions::Bug {} }
    { trait Is: From<transactions::Bug> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum transactions::Bug> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_transactions__Change() {
    let _ = |it: &transactions::Change| { let transactions::Change { at_ns: _, account: _, balance: _ } = it; };
    let _: fn(u64, usize, i32) -> transactions::Change = |at_ns, account, balance| transactions::Change { at_ns, account, balance };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for transactions::Change {} }
}

fn of_transactions__Delivery() {
    let _ = |it: &transactions::Delivery| { let transactions::Delivery { from: _, to: _, message: _, sent_ns: _, arrives_ns: _, is_lost: _ } = it; };
    let _: fn(transactions::Party, transactions::Party, transactions::Message, u64, u64, bool) -> transactions::Delivery = |from, to, message, sent_ns, arrives_ns, is_lost| transactions::Delivery { from, to, message, sent_ns, arrives_ns, is_lost };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for transactions::Delivery {} }
}

fn of_transactions__Ending() {
    let _ = |it: &transactions::Ending| match *it { transactions::Ending::Paid => {} transactions::Ending::NotPaid => {} transactions::Ending::Undone => {} transactions::Ending::Blocked => {} transactions::Ending::Halfway => {} };
    let _: transactions::Ending = transactions::Ending::Paid;
    let _: transactions::Ending = transactions::Ending::NotPaid;
    let _: transactions::Ending = transactions::Ending::Undone;
    let _: transactions::Ending = transactions::Ending::Blocked;
    let _: transactions::Ending = transactions::Ending::Halfway;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for transactions::Ending {} }
}

fn of_transactions__Event() {
    let _ = |it: &transactions::Event| match *it { transactions::Event::Crashes => {} transactions::Event::Restarts => {} transactions::Event::Recovers(_) => {} transactions::Event::Logs(_) => {} };
    let _: transactions::Event = transactions::Event::Crashes;
    let _: transactions::Event = transactions::Event::Restarts;
    let _: fn(Option<transactions::Record>) -> transactions::Event = transactions::Event::Recovers;
    let _: fn(transactions::Record) -> transactions::Event = transactions::Event::Logs;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for transactions::Event {} }
}

fn of_transactions__Lock() {
    let _ = |it: &transactions::Lock| { let transactions::Lock { account: _, from_ns: _, to_ns: _ } = it; };
    let _: fn(usize, u64, Option<u64>) -> transactions::Lock = |account, from_ns, to_ns| transactions::Lock { account, from_ns, to_ns };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for transactions::Lock {} }
}

fn of_transactions__LostMessage() {
    let _ = |it: &transactions::LostMessage| match *it { transactions::LostMessage::Request => {} transactions::LostMessage::Reply => {} transactions::LostMessage::Decision => {} transactions::LostMessage::LogEntry => {} transactions::LostMessage::LateRequest => {} };
    let _: transactions::LostMessage = transactions::LostMessage::Request;
    let _: transactions::LostMessage = transactions::LostMessage::Reply;
    let _: transactions::LostMessage = transactions::LostMessage::Decision;
    let _: transactions::LostMessage = transactions::LostMessage::LogEntry;
    let _: transactions::LostMessage = transactions::LostMessage::LateRequest;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for transactions::LostMessage {} }
    { trait Is: From<transactions::LostMessage> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum transactions::LostMessage> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_transactions__MS() {
    let _: u64 = transactions::MS;
}

fn of_transactions__Message() {
    let _ = |it: &transactions::Message| match *it { transactions::Message::Pay => {} transactions::Message::Order(_) => {} transactions::Message::Reply(_, _) => {} transactions::Message::Answer(_) => {} };
    let _: transactions::Message = transactions::Message::Pay;
    let _: fn(transactions::Order) -> transactions::Message = transactions::Message::Order;
    let _: fn(transactions::Order, bool) -> transactions::Message = transactions::Message::Reply;
    let _: fn(transactions::Answer) -> transactions::Message = transactions::Message::Answer;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for transactions::Message {} }
}

fn of_transactions__Method() {
    let _ = |it: &transactions::Method| match *it { transactions::Method::TwoPhase => {} transactions::Method::Saga => {} transactions::Method::Steps => {} transactions::Method::Local => {} transactions::Method::Leaderless => {} };
    let _: transactions::Method = transactions::Method::TwoPhase;
    let _: transactions::Method = transactions::Method::Saga;
    let _: transactions::Method = transactions::Method::Steps;
    let _: transactions::Method = transactions::Method::Local;
    let _: transactions::Method = transactions::Method::Leaderless;
    let _: fn(transactions::Method) -> bool = transactions::Method::has_log;
    { const fn f(a0: transactions::Method) -> bool { transactions::Method::has_log(a0) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for transactions::Method {} }
}

fn of_transactions__Order() {
    let _ = |it: &transactions::Order| match *it { transactions::Order::Prepare => {} transactions::Order::Commit => {} transactions::Order::Abort => {} transactions::Order::Withdraw => {} transactions::Order::Deposit => {} transactions::Order::Refund => {} transactions::Order::Transfer => {} };
    let _: transactions::Order = transactions::Order::Prepare;
    let _: transactions::Order = transactions::Order::Commit;
    let _: transactions::Order = transactions::Order::Abort;
    let _: transactions::Order = transactions::Order::Withdraw;
    let _: transactions::Order = transactions::Order::Deposit;
    let _: transactions::Order = transactions::Order::Refund;
    let _: transactions::Order = transactions::Order::Transfer;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for transactions::Order {} }
}

fn of_transactions__Outage() {
    let _ = |it: &transactions::Outage| { let transactions::Outage { server: _, from_ns: _, to_ns: _ } = it; };
    let _: fn(usize, u64, Option<u64>) -> transactions::Outage = |server, from_ns, to_ns| transactions::Outage { server, from_ns, to_ns };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for transactions::Outage {} }
}

fn of_transactions__Party() {
    let _ = |it: &transactions::Party| match *it { transactions::Party::Client => {} transactions::Party::Server(_) => {} transactions::Party::Account(_) => {} };
    let _: transactions::Party = transactions::Party::Client;
    let _: fn(usize) -> transactions::Party = transactions::Party::Server;
    let _: fn(usize) -> transactions::Party = transactions::Party::Account;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for transactions::Party {} }
}

fn of_transactions__PaymentRun() {
    let _: fn(&transactions::PaymentRun) -> *const Vec<transactions::Delivery> = |it| &raw const it.deliveries;
    let _: fn(&transactions::PaymentRun) -> *const Vec<(u64, usize, transactions::Event)> = |it| &raw const it.events;
    let _: fn(&transactions::PaymentRun) -> *const Vec<(u64, usize, transactions::Record)> = |it| &raw const it.saved;
    let _: fn(&transactions::PaymentRun) -> *const Vec<(u64, usize)> = |it| &raw const it.account_saves;
    let _: fn(&transactions::PaymentRun) -> *const Option<(u64, usize)> = |it| &raw const it.lost_entry;
    let _: fn(&transactions::PaymentRun) -> *const Vec<transactions::Lock> = |it| &raw const it.locks;
    let _: fn(&transactions::PaymentRun) -> *const Vec<transactions::Change> = |it| &raw const it.changes;
    let _: fn(&transactions::PaymentRun) -> *const Vec<transactions::Request> = |it| &raw const it.requests;
    let _: fn(&transactions::PaymentRun) -> *const u64 = |it| &raw const it.until_ns;
    let _: fn(&transactions::Setup) -> transactions::PaymentRun = transactions::PaymentRun::new;
    let _: fn(&transactions::PaymentRun, usize) -> i32 = transactions::PaymentRun::balance;
    let _: fn(&transactions::PaymentRun, usize) -> bool = transactions::PaymentRun::is_locked;
    let _: fn(&transactions::PaymentRun) -> transactions::Ending = transactions::PaymentRun::ending;
    let _: fn(&transactions::PaymentRun, usize) -> u64 = transactions::PaymentRun::locked_ns;
    { fn f<'this>(a0: &'this transactions::PaymentRun) -> impl Iterator<Item = &'this transactions::Request> { transactions::PaymentRun::delayed(a0) } }
    let _: fn(&transactions::PaymentRun) -> Option<(u64, u64)> = transactions::PaymentRun::gap_ns;
    let _: fn(&transactions::PaymentRun) -> Option<(u64, transactions::Answer)> = transactions::PaymentRun::answer;
    let _: fn(&transactions::PaymentRun) -> Vec<consistency::isolation::Transaction> = transactions::PaymentRun::history;
    { trait Is: Clone + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug + util::Encode {} impl Is for transactions::PaymentRun {} }
}

fn of_transactions__Record() {
    let _ = |it: &transactions::Record| match *it { transactions::Record::Begin => {} transactions::Record::Commit => {} transactions::Record::Abort => {} transactions::Record::End => {} transactions::Record::Withdrawn => {} transactions::Record::Undo => {} transactions::Record::Paid => {} transactions::Record::NotPaid => {} transactions::Record::Stuck => {} };
    let _: transactions::Record = transactions::Record::Begin;
    let _: transactions::Record = transactions::Record::Commit;
    let _: transactions::Record = transactions::Record::Abort;
    let _: transactions::Record = transactions::Record::End;
    let _: transactions::Record = transactions::Record::Withdrawn;
    let _: transactions::Record = transactions::Record::Undo;
    let _: transactions::Record = transactions::Record::Paid;
    let _: transactions::Record = transactions::Record::NotPaid;
    let _: transactions::Record = transactions::Record::Stuck;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for transactions::Record {} }
}

fn of_transactions__Request() {
    let _ = |it: &transactions::Request| { let transactions::Request { account: _, closes: _, arrives_ns: _, served: _ } = it; };
    let _: fn(usize, bool, u64, Option<(u64, i32)>) -> transactions::Request = |account, closes, arrives_ns, served| transactions::Request { account, closes, arrives_ns, served };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for transactions::Request {} }
}

fn of_transactions__Setup() {
    let _ = |it: &transactions::Setup| { let transactions::Setup { method: _, is_replicated: _, outages: _, closes_ns: _, lost: _, unreliable_ns: _, until_ns: _, seed: _, bug: _ } = it; };
    let _: fn(transactions::Method, bool, Vec<transactions::Outage>, [Option<u64>; 2], Option<transactions::LostMessage>, u64, u64, u64, Option<transactions::Bug>) -> transactions::Setup = |method, is_replicated, outages, closes_ns, lost, unreliable_ns, until_ns, seed, bug| transactions::Setup { method, is_replicated, outages, closes_ns, lost, unreliable_ns, until_ns, seed, bug };
    let _: fn(&transactions::Setup) -> usize = transactions::Setup::servers;
    { const fn f(a0: &transactions::Setup) -> usize { transactions::Setup::servers(a0) } }
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for transactions::Setup {} }
}

fn of_transactions__crossing() {
    { use quorate_core::transactions::crossing::ACCOUNTS; }
    { use quorate_core::transactions::crossing::PAYMENTS; }
    { use quorate_core::transactions::crossing::count; }
    { use quorate_core::transactions::crossing::expected_share; }
}

fn of_transactions__crossing__ACCOUNTS() {
    let _: u32 = transactions::crossing::ACCOUNTS;
}

fn of_transactions__crossing__PAYMENTS() {
    let _: u32 = transactions::crossing::PAYMENTS;
}

fn of_transactions__crossing__count() {
    let _: fn(u32, u32, u32, u64) -> u32 = transactions::crossing::count;
}

fn of_transactions__crossing__expected_share() {
    let _: fn(u32) -> f64 = transactions::crossing::expected_share;
}

fn of_transactions__interleaving() {
    { use quorate_core::transactions::interleaving::Action; }
    { use quorate_core::transactions::interleaving::DIRTY_READ; }
    { use quorate_core::transactions::interleaving::Effect; }
    { use quorate_core::transactions::interleaving::Interleaving; }
    { use quorate_core::transactions::interleaving::Isolation; }
    { use quorate_core::transactions::interleaving::LOST_UPDATE; }
    { use quorate_core::transactions::interleaving::Step; }
    { use quorate_core::transactions::interleaving::WRITE_SKEW; }
}

fn of_transactions__interleaving__Action() {
    let _ = |it: &transactions::interleaving::Action| match *it { transactions::interleaving::Action::Read(_) => {} transactions::interleaving::Action::Write(_, _) => {} transactions::interleaving::Action::Commit => {} transactions::interleaving::Action::RollBack => {} };
    let _: fn(usize) -> transactions::interleaving::Action = transactions::interleaving::Action::Read;
    let _: fn(usize, i32) -> transactions::interleaving::Action = transactions::interleaving::Action::Write;
    let _: transactions::interleaving::Action = transactions::interleaving::Action::Commit;
    let _: transactions::interleaving::Action = transactions::interleaving::Action::RollBack;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for transactions::interleaving::Action {} }
}

fn of_transactions__interleaving__DIRTY_READ() {
    let _: &'static [transactions::interleaving::Step] = transactions::interleaving::DIRTY_READ;
}

fn of_transactions__interleaving__Effect() {
    let _ = |it: &transactions::interleaving::Effect| match *it { transactions::interleaving::Effect::Value(_) => {} transactions::interleaving::Effect::Ended => {} transactions::interleaving::Effect::Refused => {} transactions::interleaving::Effect::Skipped => {} };
    let _: fn(i32) -> transactions::interleaving::Effect = transactions::interleaving::Effect::Value;
    let _: transactions::interleaving::Effect = transactions::interleaving::Effect::Ended;
    let _: transactions::interleaving::Effect = transactions::interleaving::Effect::Refused;
    let _: transactions::interleaving::Effect = transactions::interleaving::Effect::Skipped;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for transactions::interleaving::Effect {} }
}

fn of_transactions__interleaving__Interleaving() {
    let _ = |it: &transactions::interleaving::Interleaving| { let transactions::interleaving::Interleaving { effects: _, history: _ } = it; };
    let _: fn(Vec<(transactions::interleaving::Effect, [i32; 2])>, Vec<consistency::isolation::Transaction>) -> transactions::interleaving::Interleaving = |effects, history| transactions::interleaving::Interleaving { effects, history };
    let _: fn(&[transactions::interleaving::Step], transactions::interleaving::Isolation) -> transactions::interleaving::Interleaving = transactions::interleaving::Interleaving::new;
    { trait Is: Send + Sync {} impl Is for transactions::interleaving::Interleaving {} }
}

fn of_transactions__interleaving__Isolation() {
    let _ = |it: &transactions::interleaving::Isolation| match *it { transactions::interleaving::Isolation::Uncommitted => {} transactions::interleaving::Isolation::Committed => {} transactions::interleaving::Isolation::Snapshot => {} transactions::interleaving::Isolation::Serializable => {} };
    let _: transactions::interleaving::Isolation = transactions::interleaving::Isolation::Uncommitted;
    let _: transactions::interleaving::Isolation = transactions::interleaving::Isolation::Committed;
    let _: transactions::interleaving::Isolation = transactions::interleaving::Isolation::Snapshot;
    let _: transactions::interleaving::Isolation = transactions::interleaving::Isolation::Serializable;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug {} impl Is for transactions::interleaving::Isolation {} }
    { trait Is: From<transactions::interleaving::Isolation> {} impl Is for &'static str {} }
    { trait Is<'_derivative_strum>: From<&'_derivative_strum transactions::interleaving::Isolation> {} impl<'_derivative_strum> Is<'_derivative_strum> for &'static str {} }
}

fn of_transactions__interleaving__LOST_UPDATE() {
    let _: &'static [transactions::interleaving::Step] = transactions::interleaving::LOST_UPDATE;
}

fn of_transactions__interleaving__Step() {
    let _: fn(transactions::interleaving::Step) -> (usize, transactions::interleaving::Action) = |it| it;
}

fn of_transactions__interleaving__WRITE_SKEW() {
    let _: &'static [transactions::interleaving::Step] = transactions::interleaving::WRITE_SKEW;
}

fn of_util() {
    { use quorate_core::util::AreaId; }
    { use quorate_core::util::ClientId; }
    { use quorate_core::util::Count; }
    { use quorate_core::util::DcId; }
    { use quorate_core::util::Digest; }
    { use quorate_core::util::Encode; }
    { use quorate_core::util::IdMap; }
    { use quorate_core::util::IdSet; }
    { use quorate_core::util::Named; }
    { use quorate_core::util::Nanos; }
    { use quorate_core::util::NodeId; }
    { use quorate_core::util::Noun; }
    { use quorate_core::util::OrderBy; }
    { use quorate_core::util::Pace; }
    { use quorate_core::util::PartitionId; }
    { use quorate_core::util::Permutation; }
    { use quorate_core::util::Point; }
    { use quorate_core::util::RackId; }
    { use quorate_core::util::Random; }
    { use quorate_core::util::SECOND_NS; }
    { use quorate_core::util::Share; }
    { use quorate_core::util::Task; }
    { use quorate_core::util::Unit; }
    { use quorate_core::util::at_once; }
    { use quorate_core::util::bisect; }
    { use quorate_core::util::capital; }
    { use quorate_core::util::choose; }
    { use quorate_core::util::closest_word; }
    { use quorate_core::util::counted; }
    { use quorate_core::util::distinct; }
    { use quorate_core::util::either; }
    { use quorate_core::util::gcd; }
    { use quorate_core::util::intake; }
    { use quorate_core::util::joined; }
    { use quorate_core::util::limit; }
    { use quorate_core::util::normal; }
    { use quorate_core::util::opening; }
    { use quorate_core::util::shortened; }
}

fn of_util__AreaId() {
    let _ = |it: &util::AreaId| { let util::AreaId(_) = it; };
    let _: fn(u32) -> util::AreaId = util::AreaId;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display {} impl Is for util::AreaId {} }
}

fn of_util__ClientId() {
    let _ = |it: &util::ClientId| { let util::ClientId(_) = it; };
    let _: fn(u32) -> util::ClientId = util::ClientId;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display {} impl Is for util::ClientId {} }
}

fn of_util__Count() {
    let _: util::Count = util::Count::ZERO;
    let _: fn(u32) -> util::Count = util::Count::power_of_two;
    { const fn f(a0: u32) -> util::Count { util::Count::power_of_two(a0) } }
    let _: fn(u32) -> util::Count = util::Count::space;
    { const fn f(a0: u32) -> util::Count { util::Count::space(a0) } }
    let _: fn(util::Count, u64) -> util::Count = util::Count::times;
    let _: fn(util::Count, u64) -> (util::Count, u64) = util::Count::divided;
    let _: fn(util::Count) -> f64 = util::Count::approx;
    { trait Is: Clone + Copy + Default + Eq + From<u128> + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display + std::iter::Sum + std::ops::Add<Output = util::Count> + std::ops::Sub<Output = util::Count> + util::Encode {} impl Is for util::Count {} }
}

fn of_util__DcId() {
    let _ = |it: &util::DcId| { let util::DcId(_) = it; };
    let _: fn(u32) -> util::DcId = util::DcId;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display {} impl Is for util::DcId {} }
}

fn of_util__Digest() {
    { fn f(a0: &(impl util::Encode + ?Sized)) -> util::Digest { util::Digest::of(a0) } }
    let _: fn(&mut util::Digest, &[u8]) = util::Digest::write;
    let _: fn(util::Digest) -> u64 = util::Digest::value;
    { const fn f(a0: util::Digest) -> u64 { util::Digest::value(a0) } }
    { trait Is: Clone + Copy + Default + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for util::Digest {} }
}

fn of_util__Encode() {
    { struct Own<It>(It); impl<It: util::Encode> util::Encode for Own<It> { fn encode(self: &Self, _: &mut util::Digest) { todo!() } } }
    let _: &dyn util::Encode;
    { fn f<It: util::Encode>() { let _: fn(&It, &mut util::Digest) = <It as util::Encode>::encode; } }
    { trait Is: util::Encode {} impl Is for u8 {} }
    { trait Is: util::Encode {} impl Is for u16 {} }
    { trait Is: util::Encode {} impl Is for u32 {} }
    { trait Is: util::Encode {} impl Is for u64 {} }
    { trait Is: util::Encode {} impl Is for u128 {} }
    { trait Is: util::Encode {} impl Is for i64 {} }
    { trait Is: util::Encode {} impl Is for str {} }
    { trait Is<T: util::Encode>: util::Encode {} impl<T: util::Encode> Is<T> for [T] {} }
    { trait Is<T: util::Encode>: util::Encode {} impl<T: util::Encode> Is<T> for Vec<T> {} }
}

fn of_util__IdMap() {
    { fn f<T, K: Copy + Ord>() { let _: for<'this> fn(&'this util::IdMap<T, K>, K) -> Option<&'this T> = util::IdMap::<T, K>::get; } }
    { fn f<T, K: Copy + Ord>() { let _: for<'this> fn(&'this mut util::IdMap<T, K>, K) -> Option<&'this mut T> = util::IdMap::<T, K>::get_mut; } }
    { fn f<T, K: Copy + Ord>() { let _: fn(&util::IdMap<T, K>, K) -> bool = util::IdMap::<T, K>::contains; } }
    { fn f<T, K: Copy + Ord>() { let _: fn(&util::IdMap<T, K>) -> bool = util::IdMap::<T, K>::is_empty; } }
    { fn f<T, K: Copy + Ord>() { let _: fn(&util::IdMap<T, K>) -> usize = util::IdMap::<T, K>::len; } }
    { fn f<T, K: Copy + Ord>() { let _: fn(&mut util::IdMap<T, K>, K, T) -> bool = util::IdMap::<T, K>::insert; } }
    { fn f<T, K: Copy + Ord>() where T: Default { let _: for<'this> fn(&'this mut util::IdMap<T, K>, K) -> &'this mut T = util::IdMap::<T, K>::get_or_default; } }
    { fn f<T, K: Copy + Ord>() { let _: fn(&mut util::IdMap<T, K>, K) = util::IdMap::<T, K>::remove; } }
    { fn f<T, K: Copy + Ord>(a0: &mut util::IdMap<T, K>, a1: impl Fn(K, &T) -> bool) { util::IdMap::<T, K>::retain(a0, a1) } }
    { fn f<'this, T, K: Copy + Ord>(a0: &'this util::IdMap<T, K>) -> impl Iterator<Item = (K, &'this T)> { util::IdMap::<T, K>::iter(a0) } }
    { fn f<T, K: Copy + Ord>(a0: &util::IdMap<T, K>) -> impl Iterator<Item = K> { util::IdMap::<T, K>::ids(a0) } }
    { fn f<'this, T, K: Copy + Ord>(a0: &'this mut util::IdMap<T, K>) -> impl Iterator<Item = &'this mut T> { util::IdMap::<T, K>::values_mut(a0) } }
    { trait Is<T, K>: Send where K: Send, T: Send {} impl<T, K> Is<T, K> for util::IdMap<T, K> where K: Send, T: Send {} }
    { trait Is<T, K>: Sync where K: Sync, T: Sync {} impl<T, K> Is<T, K> for util::IdMap<T, K> where K: Sync, T: Sync {} }
    { trait Is<T: Clone, K: Clone>: Clone {} impl<T: Clone, K: Clone> Is<T, K> for util::IdMap<T, K> {} }
    { trait Is<T: std::fmt::Debug, K: std::fmt::Debug>: std::fmt::Debug {} impl<T: std::fmt::Debug, K: std::fmt::Debug> Is<T, K> for util::IdMap<T, K> {} }
    { trait Is<T: PartialEq, K: PartialEq>: PartialEq {} impl<T: PartialEq, K: PartialEq> Is<T, K> for util::IdMap<T, K> {} }
    { trait Is<T: Eq, K: Eq>: Eq {} impl<T: Eq, K: Eq> Is<T, K> for util::IdMap<T, K> {} }
    { trait Is<T, K>: Default {} impl<T, K> Is<T, K> for util::IdMap<T, K> {} }
}

fn of_util__IdSet() {
    { fn f<K>() { let _: fn(util::IdSet<K>) -> util::IdMap<(), K> = |it| it; } }
}

fn of_util__Named() {
    { struct Own<It>(It); impl<It: util::Named> util::Named for Own<It> where Self: Copy { fn id(self: Self) -> &'static str { todo!() } fn words() -> Vec<(&'static str, Self)> { todo!() } } }
    { trait Is<It: util::Named>: Copy {} impl<It: util::Named> Is<It> for It {} }
    { fn f<It: util::Named>() { let _: fn(It) -> &'static str = <It as util::Named>::id; } }
    { fn f<It: util::Named>() { let _: fn() -> Vec<(&'static str, It)> = <It as util::Named>::words; } }
}

fn of_util__Nanos() {
    let _ = |it: &util::Nanos| { let util::Nanos(_) = it; };
    let _: fn(u64) -> util::Nanos = util::Nanos;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display {} impl Is for util::Nanos {} }
}

fn of_util__NodeId() {
    let _ = |it: &util::NodeId| { let util::NodeId(_) = it; };
    let _: fn(u32) -> util::NodeId = util::NodeId;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display + util::Encode {} impl Is for util::NodeId {} }
}

fn of_util__Noun() {
    let _ = |it: &util::Noun| { let util::Noun { one: _, many: _ } = it; };
    let _: fn(&'static str, &'static str) -> util::Noun = |one, many| util::Noun { one, many };
    let _: fn(&'static str, &'static str) -> util::Noun = util::Noun::new;
    { const fn f(a0: &'static str, a1: &'static str) -> util::Noun { util::Noun::new(a0, a1) } }
    let _: fn(util::Noun, usize) -> String = util::Noun::count;
    let _: fn(util::Noun, usize) -> &'static str = util::Noun::form;
    { const fn f(a0: util::Noun, a1: usize) -> &'static str { util::Noun::form(a0, a1) } }
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for util::Noun {} }
}

fn of_util__OrderBy() {
    { struct Own<It>(It); impl<T, It: util::OrderBy<T>> util::OrderBy<T> for Own<It> { fn order_by(self: &mut Self, _: impl Fn(&T, &T) -> std::cmp::Ordering) { todo!() } } }
    { fn f<T, It: util::OrderBy<T>>(a0: &mut It, a1: impl Fn(&T, &T) -> std::cmp::Ordering) { <It as util::OrderBy<T>>::order_by(a0, a1) } }
    { fn f<T, It: util::OrderBy<T>, K: Ord>(a0: &mut It, a1: impl Fn(&T) -> K) { <It as util::OrderBy<T>>::order_by_key::<K>(a0, a1) } }
    { fn f<T, It: util::OrderBy<T>>() where T: Ord { let _: fn(&mut It) = <It as util::OrderBy<T>>::order; } }
    { trait Is<T>: util::OrderBy<T> {} impl<T> Is<T> for [T] {} }
}

fn of_util__Pace() {
    let _: fn(u64) -> util::Pace = util::Pace::new;
    { const fn f(a0: u64) -> util::Pace { util::Pace::new(a0) } }
    { async fn f(a0: &util::Pace, a1: u64) { util::Pace::steps(a0, a1).await } }
    let _: fn(&util::Pace) -> u64 = util::Pace::done;
    { const fn f(a0: &util::Pace) -> u64 { util::Pace::done(a0) } }
    { trait Is: Send + std::fmt::Debug {} impl Is for util::Pace {} }
}

fn of_util__PartitionId() {
    let _ = |it: &util::PartitionId| { let util::PartitionId(_) = it; };
    let _: fn(u32) -> util::PartitionId = util::PartitionId;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display {} impl Is for util::PartitionId {} }
}

fn of_util__Permutation() {
    let _: fn(u64) -> util::Permutation = util::Permutation::new;
    let _: fn(util::Permutation, u64) -> u64 = util::Permutation::apply;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for util::Permutation {} }
}

fn of_util__Point() {
    let _ = |it: &util::Point| { let util::Point(_) = it; };
    let _: fn(u128) -> util::Point = util::Point;
    let _: fn(u32, u32) -> util::Point = util::Point::from_degrees;
    let _: fn(util::Point, u32) -> util::Point = util::Point::truncated;
    let _: fn(util::Point) -> u64 = util::Point::head;
    { const fn f(a0: util::Point) -> u64 { util::Point::head(a0) } }
    let _: fn(util::Point) -> u64 = util::Point::tail;
    { const fn f(a0: util::Point) -> u64 { util::Point::tail(a0) } }
    let _: fn(u64, u64) -> util::Point = util::Point::from_parts;
    { const fn f(a0: u64, a1: u64) -> util::Point { util::Point::from_parts(a0, a1) } }
    let _: fn(util::Point) -> f64 = util::Point::degrees;
    let _: fn(util::Point) -> f64 = util::Point::turn;
    let _: fn(util::Point, util::Point, u32) -> util::Count = util::Point::count_to;
    let _: fn(util::Point, util::Point, util::Point) -> bool = util::Point::is_within;
    { trait Is: Clone + Copy + Default + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + util::Encode {} impl Is for util::Point {} }
}

fn of_util__RackId() {
    let _ = |it: &util::RackId| { let util::RackId(_) = it; };
    let _: fn(u32) -> util::RackId = util::RackId;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display {} impl Is for util::RackId {} }
}

fn of_util__Random() {
    let _: fn(u64, &str) -> util::Random = util::Random::new;
    let _: fn(&mut util::Random) -> u32 = util::Random::bits;
    let _: fn(&mut util::Random, u32) -> u32 = util::Random::below;
    let _: fn(&mut util::Random) -> f64 = util::Random::unit;
    let _: fn(&mut util::Random, &mut [u32]) = util::Random::shuffle;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + placement::Draws + std::fmt::Debug {} impl Is for util::Random {} }
}

fn of_util__SECOND_NS() {
    let _: u64 = util::SECOND_NS;
}

fn of_util__Share() {
    let _ = |it: &util::Share| { let util::Share { num: _, den: _ } = it; };
    let _: fn(util::Count, util::Count) -> util::Share = |num, den| util::Share { num, den };
    let _: fn(util::Count, u32) -> util::Share = util::Share::of_space;
    { const fn f(a0: util::Count, a1: u32) -> util::Share { util::Share::of_space(a0, a1) } }
    let _: fn(u64, u64) -> util::Share = util::Share::of;
    let _: fn(util::Share) -> f64 = util::Share::approx;
    let _: fn(util::Share, u32) -> u64 = util::Share::scaled;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for util::Share {} }
}

fn of_util__Task() {
    { fn f<'a, T>() { let _: fn(util::Task<'a, T>) -> std::pin::Pin<Box<dyn std::future::Future<Output = T> + 'a>> = |it| it; } }
}

fn of_util__Unit() {
    let _ = |it: &util::Unit| match *it { util::Unit::Area(_) => {} util::Unit::Dc(_) => {} util::Unit::Rack(_) => {} util::Unit::Node(_) => {} };
    let _: fn(util::AreaId) -> util::Unit = util::Unit::Area;
    let _: fn(util::DcId) -> util::Unit = util::Unit::Dc;
    let _: fn(util::RackId) -> util::Unit = util::Unit::Rack;
    let _: fn(util::NodeId) -> util::Unit = util::Unit::Node;
    { trait Is: Clone + Copy + Eq + Ord + PartialEq + PartialOrd + Send + Sync + std::fmt::Debug + std::fmt::Display {} impl Is for util::Unit {} }
}

fn of_util__at_once() {
    { fn f<T>(a0: impl std::ops::AsyncFnOnce(&util::Pace) -> T) -> T { util::at_once::<T>(a0) } }
}

fn of_util__bisect() {
    { fn f(a0: f64, a1: f64, a2: impl Fn(f64) -> bool) -> f64 { util::bisect(a0, a1, a2) } }
}

fn of_util__capital() {
    let _: fn(&str) -> String = util::capital;
}

fn of_util__choose() {
    let _: fn(u64, u32) -> Option<u128> = util::choose;
}

fn of_util__closest_word() {
    { fn f<'a>(a0: &str, a1: impl IntoIterator<Item = &'a str>) -> Option<&'a str> { util::closest_word(a0, a1) } }
}

fn of_util__counted() {
    let _: fn(u64) -> String = util::counted;
}

fn of_util__distinct() {
    { fn f<T: Ord>(a0: impl IntoIterator<Item = T>) -> Vec<T> { util::distinct::<T>(a0) } }
}

fn of_util__either() {
    { fn f<T: std::borrow::Borrow<str>>() { let _: fn(&[T]) -> String = util::either::<T>; } }
}

fn of_util__gcd() {
    let _: fn(u128, u128) -> u128 = util::gcd;
}

fn of_util__intake() {
    { use quorate_core::util::intake::Wrap; }
    { use quorate_core::util::intake::binary_kind; }
    { use quorate_core::util::intake::declared_separator; }
    { use quorate_core::util::intake::is_fence; }
    { use quorate_core::util::intake::is_omission; }
    { use quorate_core::util::intake::is_rule; }
    { use quorate_core::util::intake::is_total; }
    { use quorate_core::util::intake::plain; }
    { use quorate_core::util::intake::unwrapped; }
    { use quorate_core::util::intake::with_line_feeds; }
}

fn of_util__intake__Wrap() {
    let _ = |it: &util::intake::Wrap| match *it { util::intake::Wrap::AtTheEdge => {} util::intake::Wrap::BetweenWords => {} };
    let _: util::intake::Wrap = util::intake::Wrap::AtTheEdge;
    let _: util::intake::Wrap = util::intake::Wrap::BetweenWords;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for util::intake::Wrap {} }
}

fn of_util__intake__binary_kind() {
    let _: fn(&[u8]) -> Option<&'static str> = util::intake::binary_kind;
}

fn of_util__intake__declared_separator() {
    let _: fn(&str) -> Option<u8> = util::intake::declared_separator;
}

fn of_util__intake__is_fence() {
    let _: fn(&str) -> bool = util::intake::is_fence;
}

fn of_util__intake__is_omission() {
    let _: fn(&str) -> bool = util::intake::is_omission;
}

fn of_util__intake__is_rule() {
    let _: fn(&str) -> bool = util::intake::is_rule;
}

fn of_util__intake__is_total() {
    let _: fn(&str) -> bool = util::intake::is_total;
}

fn of_util__intake__plain() {
    let _: fn(&str) -> std::borrow::Cow<'_, str> = util::intake::plain;
}

fn of_util__intake__unwrapped() {
    { fn f(a0: &str, a1: util::intake::Wrap, a2: impl Fn(&str) -> bool) -> Option<String> { util::intake::unwrapped(a0, a1, a2) } }
}

fn of_util__intake__with_line_feeds() {
    let _: fn(&str) -> std::borrow::Cow<'_, str> = util::intake::with_line_feeds;
}

fn of_util__joined() {
    { fn f<T: std::borrow::Borrow<str>>() { let _: fn(&[T]) -> String = util::joined::<T>; } }
}

fn of_util__limit() {
    { use quorate_core::util::limit::ADDRESS_CHARS; }
    { use quorate_core::util::limit::API_ANSWER_BYTES; }
    { use quorate_core::util::limit::API_ANSWER_IDS; }
    { use quorate_core::util::limit::API_EVENTS; }
    { use quorate_core::util::limit::API_ID_BYTES; }
    { use quorate_core::util::limit::API_KEYS; }
    { use quorate_core::util::limit::API_KEY_BYTES; }
    { use quorate_core::util::limit::API_NODES; }
    { use quorate_core::util::limit::API_PARTITION_NUMBER; }
    { use quorate_core::util::limit::API_PLACEMENT_STEPS; }
    { use quorate_core::util::limit::API_ROUTE_STEPS; }
    { use quorate_core::util::limit::API_SITE_BYTES; }
    { use quorate_core::util::limit::API_TOKENS; }
    { use quorate_core::util::limit::API_VNODES; }
    { use quorate_core::util::limit::ATTACHMENT_BYTES; }
    { use quorate_core::util::limit::BALANCED_TOKENS; }
    { use quorate_core::util::limit::CAPTIONS; }
    { use quorate_core::util::limit::CAPTION_CHARS; }
    { use quorate_core::util::limit::CLOCK_NS; }
    { use quorate_core::util::limit::COMPARED_NODES; }
    { use quorate_core::util::limit::COPIES; }
    { use quorate_core::util::limit::COPIES_EACH; }
    { use quorate_core::util::limit::CURES; }
    { use quorate_core::util::limit::CUSTOMERS; }
    { use quorate_core::util::limit::DATA_MB; }
    { use quorate_core::util::limit::DEPENDENCIES; }
    { use quorate_core::util::limit::DRIFT_PPM; }
    { use quorate_core::util::limit::ELECTION_NS; }
    { use quorate_core::util::limit::ENVOY_RING_SIZE; }
    { use quorate_core::util::limit::EXPECTATIONS; }
    { use quorate_core::util::limit::FAILURES; }
    { use quorate_core::util::limit::FANOUT; }
    { use quorate_core::util::limit::GROUPS; }
    { use quorate_core::util::limit::GROUP_NODES; }
    { use quorate_core::util::limit::GROUP_REPLICAS; }
    { use quorate_core::util::limit::GROUP_ROUNDS; }
    { use quorate_core::util::limit::GROUP_SIZE; }
    { use quorate_core::util::limit::GROUP_STEPS; }
    { use quorate_core::util::limit::HINTS; }
    { use quorate_core::util::limit::HISTORY_BYTES; }
    { use quorate_core::util::limit::HISTORY_OPERATIONS; }
    { use quorate_core::util::limit::HISTORY_STEPS; }
    { use quorate_core::util::limit::HISTORY_TEXT_BYTES; }
    { use quorate_core::util::limit::JUMP_BUCKETS; }
    { use quorate_core::util::limit::KEYS; }
    { use quorate_core::util::limit::KEY_BYTES; }
    { use quorate_core::util::limit::LABEL_CHARS; }
    { use quorate_core::util::limit::LINKS; }
    { use quorate_core::util::limit::LIST_ITEMS; }
    { use quorate_core::util::limit::LOAD_RETRIES; }
    { use quorate_core::util::limit::LOAD_WORK; }
    { use quorate_core::util::limit::LOG_ENTRIES; }
    { use quorate_core::util::limit::MAGLEV_SLOTS; }
    { use quorate_core::util::limit::MAX_LOAD_PERCENT; }
    { use quorate_core::util::limit::MB_PER_S; }
    { use quorate_core::util::limit::MEMBER_CHANGES; }
    { use quorate_core::util::limit::MERMAID_CHARS; }
    { use quorate_core::util::limit::MESSAGE_NUMBER; }
    { use quorate_core::util::limit::MIN_GAP_NS; }
    { use quorate_core::util::limit::MIN_PERIOD_NS; }
    { use quorate_core::util::limit::MIXTURE; }
    { use quorate_core::util::limit::MODES; }
    { use quorate_core::util::limit::MULTI_DCS; }
    { use quorate_core::util::limit::MULTI_LINES; }
    { use quorate_core::util::limit::MULTI_NODES; }
    { use quorate_core::util::limit::MULTI_STEPS; }
    { use quorate_core::util::limit::NAME_BYTES; }
    { use quorate_core::util::limit::NODES; }
    { use quorate_core::util::limit::NODE_NUMBER; }
    { use quorate_core::util::limit::OFFLINE_EDITS; }
    { use quorate_core::util::limit::ORDER_STEPS; }
    { use quorate_core::util::limit::PARETO_ALPHA; }
    { use quorate_core::util::limit::PARTITIONS; }
    { use quorate_core::util::limit::PASTED_NODES; }
    { use quorate_core::util::limit::PASTED_REPLICAS; }
    { use quorate_core::util::limit::PASTE_BYTES; }
    { use quorate_core::util::limit::PAYMENT_NS; }
    { use quorate_core::util::limit::PHI; }
    { use quorate_core::util::limit::PHI_WINDOW; }
    { use quorate_core::util::limit::PROBES; }
    { use quorate_core::util::limit::PROBLEMS; }
    { use quorate_core::util::limit::QUORUM_REPLICAS; }
    { use quorate_core::util::limit::RACKS; }
    { use quorate_core::util::limit::RAFT_LINES; }
    { use quorate_core::util::limit::RAFT_SERVERS; }
    { use quorate_core::util::limit::RAFT_STEPS; }
    { use quorate_core::util::limit::RANGES; }
    { use quorate_core::util::limit::READ_REPLICAS; }
    { use quorate_core::util::limit::RECORDING_BYTES; }
    { use quorate_core::util::limit::RECORDING_OPERATIONS; }
    { use quorate_core::util::limit::REPAIR_NS; }
    { use quorate_core::util::limit::REPLICAS; }
    { use quorate_core::util::limit::REQUESTS_PER_S; }
    { use quorate_core::util::limit::RETENTION_NS; }
    { use quorate_core::util::limit::RETRIES; }
    { use quorate_core::util::limit::SALTS; }
    { use quorate_core::util::limit::SCRIPT_LINES; }
    { use quorate_core::util::limit::SEARCH_CLIENTS; }
    { use quorate_core::util::limit::SEARCH_FAILURES; }
    { use quorate_core::util::limit::SEARCH_INSTANTS; }
    { use quorate_core::util::limit::SEARCH_LINES; }
    { use quorate_core::util::limit::SEARCH_MESSAGES; }
    { use quorate_core::util::limit::SEARCH_NODES; }
    { use quorate_core::util::limit::SEEN_VERSIONS; }
    { use quorate_core::util::limit::SIGMA_PERCENT; }
    { use quorate_core::util::limit::SIM_BUFFERED; }
    { use quorate_core::util::limit::SIM_CLIENTS; }
    { use quorate_core::util::limit::SIM_KEYS; }
    { use quorate_core::util::limit::SIM_NODES; }
    { use quorate_core::util::limit::SIM_NS; }
    { use quorate_core::util::limit::SIM_PARTITIONS; }
    { use quorate_core::util::limit::SIM_STEPS; }
    { use quorate_core::util::limit::STALENESS_DRAWS; }
    { use quorate_core::util::limit::STALENESS_INSTANTS; }
    { use quorate_core::util::limit::STALENESS_TRIALS; }
    { use quorate_core::util::limit::STANDBYS; }
    { use quorate_core::util::limit::TEXT_BYTES; }
    { use quorate_core::util::limit::TITLE_CHARS; }
    { use quorate_core::util::limit::TOKENS; }
    { use quorate_core::util::limit::TREE_DEPTH; }
    { use quorate_core::util::limit::TRIALS; }
    { use quorate_core::util::limit::UNCOMPRESSED_CHARS; }
    { use quorate_core::util::limit::VNODES; }
    { use quorate_core::util::limit::WEIGHT_PERCENT; }
    { use quorate_core::util::limit::WORKERS; }
    { use quorate_core::util::limit::WRITES_PER_S; }
    { use quorate_core::util::limit::ZIPF_THETA; }
}

fn of_util__limit__ADDRESS_CHARS() {
    let _: usize = util::limit::ADDRESS_CHARS;
}

fn of_util__limit__API_ANSWER_BYTES() {
    let _: u64 = util::limit::API_ANSWER_BYTES;
}

fn of_util__limit__API_ANSWER_IDS() {
    let _: u64 = util::limit::API_ANSWER_IDS;
}

fn of_util__limit__API_EVENTS() {
    let _: u64 = util::limit::API_EVENTS;
}

fn of_util__limit__API_ID_BYTES() {
    let _: usize = util::limit::API_ID_BYTES;
}

fn of_util__limit__API_KEYS() {
    let _: u32 = util::limit::API_KEYS;
}

fn of_util__limit__API_KEY_BYTES() {
    let _: usize = util::limit::API_KEY_BYTES;
}

fn of_util__limit__API_NODES() {
    let _: u32 = util::limit::API_NODES;
}

fn of_util__limit__API_PARTITION_NUMBER() {
    let _: u32 = util::limit::API_PARTITION_NUMBER;
}

fn of_util__limit__API_PLACEMENT_STEPS() {
    let _: u64 = util::limit::API_PLACEMENT_STEPS;
}

fn of_util__limit__API_ROUTE_STEPS() {
    let _: u64 = util::limit::API_ROUTE_STEPS;
}

fn of_util__limit__API_SITE_BYTES() {
    let _: usize = util::limit::API_SITE_BYTES;
}

fn of_util__limit__API_TOKENS() {
    let _: u32 = util::limit::API_TOKENS;
}

fn of_util__limit__API_VNODES() {
    let _: u32 = util::limit::API_VNODES;
}

fn of_util__limit__ATTACHMENT_BYTES() {
    let _: usize = util::limit::ATTACHMENT_BYTES;
}

fn of_util__limit__BALANCED_TOKENS() {
    let _: u32 = util::limit::BALANCED_TOKENS;
}

fn of_util__limit__CAPTIONS() {
    let _: usize = util::limit::CAPTIONS;
}

fn of_util__limit__CAPTION_CHARS() {
    let _: usize = util::limit::CAPTION_CHARS;
}

fn of_util__limit__CLOCK_NS() {
    let _: u64 = util::limit::CLOCK_NS;
}

fn of_util__limit__COMPARED_NODES() {
    let _: usize = util::limit::COMPARED_NODES;
}

fn of_util__limit__COPIES() {
    let _: u32 = util::limit::COPIES;
}

fn of_util__limit__COPIES_EACH() {
    let _: u32 = util::limit::COPIES_EACH;
}

fn of_util__limit__CURES() {
    let _: usize = util::limit::CURES;
}

fn of_util__limit__CUSTOMERS() {
    let _: u32 = util::limit::CUSTOMERS;
}

fn of_util__limit__DATA_MB() {
    let _: u32 = util::limit::DATA_MB;
}

fn of_util__limit__DEPENDENCIES() {
    let _: usize = util::limit::DEPENDENCIES;
}

fn of_util__limit__DRIFT_PPM() {
    let _: i32 = util::limit::DRIFT_PPM;
}

fn of_util__limit__ELECTION_NS() {
    let _: std::ops::RangeInclusive<u64> = util::limit::ELECTION_NS;
}

fn of_util__limit__ENVOY_RING_SIZE() {
    let _: u32 = util::limit::ENVOY_RING_SIZE;
}

fn of_util__limit__EXPECTATIONS() {
    let _: usize = util::limit::EXPECTATIONS;
}

fn of_util__limit__FAILURES() {
    let _: std::ops::RangeInclusive<u32> = util::limit::FAILURES;
}

fn of_util__limit__FANOUT() {
    let _: u32 = util::limit::FANOUT;
}

fn of_util__limit__GROUPS() {
    let _: u32 = util::limit::GROUPS;
}

fn of_util__limit__GROUP_NODES() {
    let _: usize = util::limit::GROUP_NODES;
}

fn of_util__limit__GROUP_REPLICAS() {
    let _: u32 = util::limit::GROUP_REPLICAS;
}

fn of_util__limit__GROUP_ROUNDS() {
    let _: u64 = util::limit::GROUP_ROUNDS;
}

fn of_util__limit__GROUP_SIZE() {
    let _: u32 = util::limit::GROUP_SIZE;
}

fn of_util__limit__GROUP_STEPS() {
    let _: u64 = util::limit::GROUP_STEPS;
}

fn of_util__limit__HINTS() {
    let _: u32 = util::limit::HINTS;
}

fn of_util__limit__HISTORY_BYTES() {
    let _: u64 = util::limit::HISTORY_BYTES;
}

fn of_util__limit__HISTORY_OPERATIONS() {
    let _: usize = util::limit::HISTORY_OPERATIONS;
}

fn of_util__limit__HISTORY_STEPS() {
    let _: u64 = util::limit::HISTORY_STEPS;
}

fn of_util__limit__HISTORY_TEXT_BYTES() {
    let _: usize = util::limit::HISTORY_TEXT_BYTES;
}

fn of_util__limit__JUMP_BUCKETS() {
    let _: u32 = util::limit::JUMP_BUCKETS;
}

fn of_util__limit__KEYS() {
    let _: u32 = util::limit::KEYS;
}

fn of_util__limit__KEY_BYTES() {
    let _: usize = util::limit::KEY_BYTES;
}

fn of_util__limit__LABEL_CHARS() {
    let _: usize = util::limit::LABEL_CHARS;
}

fn of_util__limit__LINKS() {
    let _: usize = util::limit::LINKS;
}

fn of_util__limit__LIST_ITEMS() {
    let _: usize = util::limit::LIST_ITEMS;
}

fn of_util__limit__LOAD_RETRIES() {
    let _: u32 = util::limit::LOAD_RETRIES;
}

fn of_util__limit__LOAD_WORK() {
    let _: u64 = util::limit::LOAD_WORK;
}

fn of_util__limit__LOG_ENTRIES() {
    let _: u32 = util::limit::LOG_ENTRIES;
}

fn of_util__limit__MAGLEV_SLOTS() {
    let _: u32 = util::limit::MAGLEV_SLOTS;
}

fn of_util__limit__MAX_LOAD_PERCENT() {
    let _: u32 = util::limit::MAX_LOAD_PERCENT;
}

fn of_util__limit__MB_PER_S() {
    let _: u32 = util::limit::MB_PER_S;
}

fn of_util__limit__MEMBER_CHANGES() {
    let _: usize = util::limit::MEMBER_CHANGES;
}

fn of_util__limit__MERMAID_CHARS() {
    let _: usize = util::limit::MERMAID_CHARS;
}

fn of_util__limit__MESSAGE_NUMBER() {
    let _: u32 = util::limit::MESSAGE_NUMBER;
}

fn of_util__limit__MIN_GAP_NS() {
    let _: u64 = util::limit::MIN_GAP_NS;
}

fn of_util__limit__MIN_PERIOD_NS() {
    let _: u64 = util::limit::MIN_PERIOD_NS;
}

fn of_util__limit__MIXTURE() {
    let _: usize = util::limit::MIXTURE;
}

fn of_util__limit__MODES() {
    let _: u32 = util::limit::MODES;
}

fn of_util__limit__MULTI_DCS() {
    let _: usize = util::limit::MULTI_DCS;
}

fn of_util__limit__MULTI_LINES() {
    let _: usize = util::limit::MULTI_LINES;
}

fn of_util__limit__MULTI_NODES() {
    let _: usize = util::limit::MULTI_NODES;
}

fn of_util__limit__MULTI_STEPS() {
    let _: u64 = util::limit::MULTI_STEPS;
}

fn of_util__limit__NAME_BYTES() {
    let _: usize = util::limit::NAME_BYTES;
}

fn of_util__limit__NODES() {
    let _: u32 = util::limit::NODES;
}

fn of_util__limit__NODE_NUMBER() {
    let _: u32 = util::limit::NODE_NUMBER;
}

fn of_util__limit__OFFLINE_EDITS() {
    let _: usize = util::limit::OFFLINE_EDITS;
}

fn of_util__limit__ORDER_STEPS() {
    let _: u64 = util::limit::ORDER_STEPS;
}

fn of_util__limit__PARETO_ALPHA() {
    let _: std::ops::RangeInclusive<u32> = util::limit::PARETO_ALPHA;
}

fn of_util__limit__PARTITIONS() {
    let _: u32 = util::limit::PARTITIONS;
}

fn of_util__limit__PASTED_NODES() {
    let _: usize = util::limit::PASTED_NODES;
}

fn of_util__limit__PASTED_REPLICAS() {
    let _: usize = util::limit::PASTED_REPLICAS;
}

fn of_util__limit__PASTE_BYTES() {
    let _: usize = util::limit::PASTE_BYTES;
}

fn of_util__limit__PAYMENT_NS() {
    let _: std::ops::RangeInclusive<u64> = util::limit::PAYMENT_NS;
}

fn of_util__limit__PHI() {
    let _: u32 = util::limit::PHI;
}

fn of_util__limit__PHI_WINDOW() {
    let _: usize = util::limit::PHI_WINDOW;
}

fn of_util__limit__PROBES() {
    let _: u32 = util::limit::PROBES;
}

fn of_util__limit__PROBLEMS() {
    let _: usize = util::limit::PROBLEMS;
}

fn of_util__limit__QUORUM_REPLICAS() {
    let _: u32 = util::limit::QUORUM_REPLICAS;
}

fn of_util__limit__RACKS() {
    let _: u32 = util::limit::RACKS;
}

fn of_util__limit__RAFT_LINES() {
    let _: usize = util::limit::RAFT_LINES;
}

fn of_util__limit__RAFT_SERVERS() {
    let _: usize = util::limit::RAFT_SERVERS;
}

fn of_util__limit__RAFT_STEPS() {
    let _: u64 = util::limit::RAFT_STEPS;
}

fn of_util__limit__RANGES() {
    let _: u32 = util::limit::RANGES;
}

fn of_util__limit__READ_REPLICAS() {
    let _: u32 = util::limit::READ_REPLICAS;
}

fn of_util__limit__RECORDING_BYTES() {
    let _: usize = util::limit::RECORDING_BYTES;
}

fn of_util__limit__RECORDING_OPERATIONS() {
    let _: usize = util::limit::RECORDING_OPERATIONS;
}

fn of_util__limit__REPAIR_NS() {
    let _: std::ops::RangeInclusive<u64> = util::limit::REPAIR_NS;
}

fn of_util__limit__REPLICAS() {
    let _: u32 = util::limit::REPLICAS;
}

fn of_util__limit__REQUESTS_PER_S() {
    let _: u32 = util::limit::REQUESTS_PER_S;
}

fn of_util__limit__RETENTION_NS() {
    let _: u64 = util::limit::RETENTION_NS;
}

fn of_util__limit__RETRIES() {
    let _: u32 = util::limit::RETRIES;
}

fn of_util__limit__SALTS() {
    let _: u32 = util::limit::SALTS;
}

fn of_util__limit__SCRIPT_LINES() {
    let _: usize = util::limit::SCRIPT_LINES;
}

fn of_util__limit__SEARCH_CLIENTS() {
    let _: usize = util::limit::SEARCH_CLIENTS;
}

fn of_util__limit__SEARCH_FAILURES() {
    let _: usize = util::limit::SEARCH_FAILURES;
}

fn of_util__limit__SEARCH_INSTANTS() {
    let _: u64 = util::limit::SEARCH_INSTANTS;
}

fn of_util__limit__SEARCH_LINES() {
    let _: usize = util::limit::SEARCH_LINES;
}

fn of_util__limit__SEARCH_MESSAGES() {
    let _: u32 = util::limit::SEARCH_MESSAGES;
}

fn of_util__limit__SEARCH_NODES() {
    let _: usize = util::limit::SEARCH_NODES;
}

fn of_util__limit__SEEN_VERSIONS() {
    let _: usize = util::limit::SEEN_VERSIONS;
}

fn of_util__limit__SIGMA_PERCENT() {
    let _: u32 = util::limit::SIGMA_PERCENT;
}

fn of_util__limit__SIM_BUFFERED() {
    let _: usize = util::limit::SIM_BUFFERED;
}

fn of_util__limit__SIM_CLIENTS() {
    let _: u32 = util::limit::SIM_CLIENTS;
}

fn of_util__limit__SIM_KEYS() {
    let _: u32 = util::limit::SIM_KEYS;
}

fn of_util__limit__SIM_NODES() {
    let _: u32 = util::limit::SIM_NODES;
}

fn of_util__limit__SIM_NS() {
    let _: u64 = util::limit::SIM_NS;
}

fn of_util__limit__SIM_PARTITIONS() {
    let _: u32 = util::limit::SIM_PARTITIONS;
}

fn of_util__limit__SIM_STEPS() {
    let _: u64 = util::limit::SIM_STEPS;
}

fn of_util__limit__STALENESS_DRAWS() {
    let _: u32 = util::limit::STALENESS_DRAWS;
}

fn of_util__limit__STALENESS_INSTANTS() {
    let _: u32 = util::limit::STALENESS_INSTANTS;
}

fn of_util__limit__STALENESS_TRIALS() {
    let _: u32 = util::limit::STALENESS_TRIALS;
}

fn of_util__limit__STANDBYS() {
    let _: usize = util::limit::STANDBYS;
}

fn of_util__limit__TEXT_BYTES() {
    let _: usize = util::limit::TEXT_BYTES;
}

fn of_util__limit__TITLE_CHARS() {
    let _: usize = util::limit::TITLE_CHARS;
}

fn of_util__limit__TOKENS() {
    let _: u32 = util::limit::TOKENS;
}

fn of_util__limit__TREE_DEPTH() {
    let _: u32 = util::limit::TREE_DEPTH;
}

fn of_util__limit__TRIALS() {
    let _: std::ops::RangeInclusive<u32> = util::limit::TRIALS;
}

fn of_util__limit__UNCOMPRESSED_CHARS() {
    let _: usize = util::limit::UNCOMPRESSED_CHARS;
}

fn of_util__limit__VNODES() {
    let _: u32 = util::limit::VNODES;
}

fn of_util__limit__WEIGHT_PERCENT() {
    let _: u32 = util::limit::WEIGHT_PERCENT;
}

fn of_util__limit__WORKERS() {
    let _: u32 = util::limit::WORKERS;
}

fn of_util__limit__WRITES_PER_S() {
    let _: u32 = util::limit::WRITES_PER_S;
}

fn of_util__limit__ZIPF_THETA() {
    let _: u32 = util::limit::ZIPF_THETA;
}

fn of_util__normal() {
    { use quorate_core::util::normal::above; }
    { use quorate_core::util::normal::at_most; }
    { use quorate_core::util::normal::inverse_ln_above; }
    { use quorate_core::util::normal::ln_above; }
    { use quorate_core::util::normal::quantile; }
}

fn of_util__normal__above() {
    let _: fn(f64) -> f64 = util::normal::above;
}

fn of_util__normal__at_most() {
    let _: fn(f64) -> f64 = util::normal::at_most;
}

fn of_util__normal__inverse_ln_above() {
    let _: fn(f64) -> f64 = util::normal::inverse_ln_above;
}

fn of_util__normal__ln_above() {
    let _: fn(f64) -> f64 = util::normal::ln_above;
}

fn of_util__normal__quantile() {
    let _: fn(f64) -> f64 = util::normal::quantile;
}

fn of_util__opening() {
    let _: fn(&str, &[&str]) -> String = util::opening;
}

fn of_util__shortened() {
    let _: fn(&str) -> String = util::shortened;
}

fn of_workload() {
    { use quorate_core::workload::Arrival; }
    { use quorate_core::workload::Attachment; }
    { use quorate_core::workload::BadLine; }
    { use quorate_core::workload::Chunk; }
    { use quorate_core::workload::Format; }
    { use quorate_core::workload::KeyCloud; }
    { use quorate_core::workload::KeyFileReader; }
    { use quorate_core::workload::KeyReader; }
    { use quorate_core::workload::LineFault; }
    { use quorate_core::workload::SALE_KEYS; }
    { use quorate_core::workload::Skew; }
    { use quorate_core::workload::UserKeys; }
}

fn of_workload__Arrival() {
    let _ = |it: &workload::Arrival| match *it { workload::Arrival::Closed => {} workload::Arrival::Every(_) => {} workload::Arrival::Poisson(_) => {} };
    let _: workload::Arrival = workload::Arrival::Closed;
    let _: fn(u64) -> workload::Arrival = workload::Arrival::Every;
    let _: fn(u64) -> workload::Arrival = workload::Arrival::Poisson;
    let _: fn(workload::Arrival, &mut util::Random) -> Option<u64> = workload::Arrival::gap_ns;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for workload::Arrival {} }
}

fn of_workload__Attachment() {
    let _: fn(workload::Attachment) -> scenario::Attachment = |it| it;
}

fn of_workload__BadLine() {
    let _ = |it: &workload::BadLine| { let workload::BadLine { line: _, fault: _, text: _ } = it; };
    let _: fn(u64, workload::LineFault, String) -> workload::BadLine = |line, fault, text| workload::BadLine { line, fault, text };
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for workload::BadLine {} }
}

fn of_workload__Chunk() {
    let _: usize = workload::Chunk::KEYS;
    let _: fn(Vec<util::Point>) -> workload::Chunk = workload::Chunk::new;
    { trait Is: Clone + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for workload::Chunk {} }
}

fn of_workload__Format() {
    let _ = |it: &workload::Format| match *it { workload::Format::Lines => {} workload::Format::Csv { has_header: _ } => {} };
    let _: workload::Format = workload::Format::Lines;
    let _: fn(bool) -> workload::Format = |has_header| workload::Format::Csv { has_header };
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for workload::Format {} }
}

fn of_workload__KeyCloud() {
    let _: fn(&mut workload::KeyCloud, workload::Chunk) = workload::KeyCloud::push;
    let _: fn(&workload::KeyCloud) -> u32 = workload::KeyCloud::len;
    { const fn f(a0: &workload::KeyCloud) -> u32 { workload::KeyCloud::len(a0) } }
    let _: fn(&workload::KeyCloud) -> bool = workload::KeyCloud::is_empty;
    { const fn f(a0: &workload::KeyCloud) -> bool { workload::KeyCloud::is_empty(a0) } }
    let _: fn(&workload::KeyCloud, &partition::Ring) -> Vec<u32> = workload::KeyCloud::owned;
    let _: fn(&workload::KeyCloud, &partition::movement::Movement<util::NodeId>) -> u32 = workload::KeyCloud::moved;
    let _: fn(&workload::KeyCloud, usize) -> Vec<u32> = workload::KeyCloud::histogram;
    { fn f(a0: &workload::KeyCloud) -> impl Iterator<Item = util::Point> { workload::KeyCloud::points(a0) } }
    { trait Is: Clone + Default + Send + Sync + std::fmt::Debug {} impl Is for workload::KeyCloud {} }
}

fn of_workload__KeyFileReader() {
    let _: fn(Option<workload::Format>) -> workload::KeyFileReader = workload::KeyFileReader::new;
    { const fn f(a0: Option<workload::Format>) -> workload::KeyFileReader { workload::KeyFileReader::new(a0) } }
    let _: fn(&mut workload::KeyFileReader, &[u8]) = workload::KeyFileReader::push;
    let _: fn(&workload::KeyFileReader) -> usize = workload::KeyFileReader::count;
    let _: fn(workload::KeyFileReader) -> workload::UserKeys = workload::KeyFileReader::finish;
    { trait Is: Send + Sync {} impl Is for workload::KeyFileReader {} }
}

fn of_workload__KeyReader() {
    let _: fn(workload::Format) -> workload::KeyReader = workload::KeyReader::new;
    let _: fn(&mut workload::KeyReader, &[u8]) = workload::KeyReader::push;
    let _: fn(&workload::KeyReader) -> usize = workload::KeyReader::len;
    let _: fn(&workload::KeyReader) -> bool = workload::KeyReader::is_empty;
    let _: fn(workload::KeyReader) -> workload::UserKeys = workload::KeyReader::finish;
    { trait Is: Send + Sync {} impl Is for workload::KeyReader {} }
}

fn of_workload__LineFault() {
    let _ = |it: &workload::LineFault| match *it { workload::LineFault::Empty => {} workload::LineFault::TooLong => {} workload::LineFault::NotText => {} workload::LineFault::TooMany => {} workload::LineFault::Heading => {} workload::LineFault::Total => {} workload::LineFault::Message => {} workload::LineFault::Binary(_) => {} };
    let _: workload::LineFault = workload::LineFault::Empty;
    let _: workload::LineFault = workload::LineFault::TooLong;
    let _: workload::LineFault = workload::LineFault::NotText;
    let _: workload::LineFault = workload::LineFault::TooMany;
    let _: workload::LineFault = workload::LineFault::Heading;
    let _: workload::LineFault = workload::LineFault::Total;
    let _: workload::LineFault = workload::LineFault::Message;
    let _: fn(&'static str) -> workload::LineFault = workload::LineFault::Binary;
    { trait Is: Clone + Copy + Eq + PartialEq + Send + Sync + std::fmt::Debug + std::fmt::Display {} impl Is for workload::LineFault {} }
}

fn of_workload__SALE_KEYS() {
    let _: u32 = workload::SALE_KEYS;
}

fn of_workload__Skew() {
    let _ = |it: &workload::Skew| match *it { workload::Skew::Uniform => {} workload::Skew::Sequential => {} workload::Skew::Sums(_) => {} };
    let _: workload::Skew = workload::Skew::Uniform;
    let _: workload::Skew = workload::Skew::Sequential;
    let _: fn(Vec<f64>) -> workload::Skew = workload::Skew::Sums;
    let _: fn(u32, u32) -> workload::Skew = workload::Skew::zipf;
    let _: fn(u32, u32) -> workload::Skew = workload::Skew::celebrity;
    let _: fn(&workload::Skew, u32, u32, &mut util::Random) -> u32 = workload::Skew::pick;
    { trait Is: Clone + PartialEq + Send + Sync + std::fmt::Debug {} impl Is for workload::Skew {} }
}

fn of_workload__UserKeys() {
    let _: fn(&workload::UserKeys) -> usize = workload::UserKeys::len;
    let _: fn(&workload::UserKeys) -> bool = workload::UserKeys::is_empty;
    let _: for<'this> fn(&'this workload::UserKeys, usize) -> Option<&'this [u8]> = workload::UserKeys::key;
    let _: for<'this> fn(&'this workload::UserKeys) -> &'this [workload::BadLine] = workload::UserKeys::bad;
    let _: fn(&workload::UserKeys) -> u64 = workload::UserKeys::bad_count;
    { const fn f(a0: &workload::UserKeys) -> u64 { workload::UserKeys::bad_count(a0) } }
    let _: fn(&workload::UserKeys) -> Option<scenario::Attachment> = workload::UserKeys::attachment;
    { trait Is: Default + Send + Sync + std::fmt::Debug {} impl Is for workload::UserKeys {} }
}
