//! The errors of `quorate-core` work with `?` in other people's programs.

use quorate_core::{
    anti_entropy::{ShapeError, ShapeMismatch},
    consistency::history::HistoryError,
    failure_detector::DetectorError,
    hash::DecimalError,
    key_lookup::Refusal,
    own_cluster::{plan::Obstacle, saved::OpenError},
    pbs::StalenessError,
    placement::PlacementError,
    protocol::raft::Breach,
    quorum::QuorumError,
    real_systems::primary_status::Status,
    scenario::{TextError, parse},
    sim::LatencyError,
};
use std::error::Error;

fn boxed(error: impl Into<Box<dyn Error + Send + Sync>>) -> String {
    error.into().to_string()
}

/// Compiles only if these types are errors too.
const _: fn(ShapeError, ShapeMismatch, HistoryError, DetectorError, DecimalError, Refusal) -> [String; 6] =
    |a, b, c, d, e, f| [boxed(a), boxed(b), boxed(c), boxed(d), boxed(e), boxed(f)];
const _: fn(OpenError, StalenessError, PlacementError, Breach) -> [String; 4] =
    |a, b, c, d| [boxed(a), boxed(b), boxed(c), boxed(d)];
const _: fn(QuorumError, TextError, LatencyError) -> [String; 3] = |a, b, c| [boxed(a), boxed(b), boxed(c)];

#[test]
fn an_error_says_what_is_wrong() {
    let problem = boxed(parse("v=1&vnodes=0").problems.remove(0));
    assert!(problem.starts_with("vnodes=0 must be"), "{problem}");
    assert_eq!(
        Status::read("hello").err().map(boxed).as_deref(),
        Some("this is not the output of the query")
    );
    let obstacle = Obstacle::TooFewNodes { copies: 3, needed: 3, nodes: 2 };
    assert_eq!(boxed(obstacle), "the replicas need 3 nodes, but there would be 2");
}
