//! Our performance goals.

use std::fmt;

pub(crate) const NATIVE: &str = "natively";
pub(crate) const NODE: &str = "in Node.js";
pub(crate) const CHROMIUM: &str = "in Chromium";

#[derive(Clone, Copy)]
pub(crate) enum Goal {
    /// At least this many times as fast as the peer.
    Times(f64),
    /// At most this many nanoseconds.
    Within(f64),
}

impl Goal {
    pub(crate) const fn within_ms(milliseconds: f64) -> Self {
        Goal::Within(milliseconds * 1e6)
    }
}

impl fmt::Display for Goal {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Goal::Times(times) => write!(out, "≥ {}×", (times * 100.0).round() / 100.0),
            Goal::Within(nanoseconds) => write!(out, "≤ {} ms", nanoseconds / 1e6),
        }
    }
}

/// The goal for a case against one peer, if we have set one.
pub(crate) fn find(place: &str, what: &str, peer: &str, nodes: u32) -> Option<Goal> {
    let times = match (place, what, peer) {
        (NATIVE, "lookup", "hashring") => 3.0,
        (NATIVE, "lookup", _) => 2.0,
        (NATIVE, "walk", "consistent_hash") => 5.0,
        (NATIVE, "diff", "hashring") if nodes == 100 => 500.0,
        (NODE, "build" | "lookup" | "walk", "hashring") => 40.0,
        (NODE, "lookup, one key per call", _) => 1.0,
        (.., "plain JavaScript") if what.starts_with("one point") => 10.0,
        (.., "plain JavaScript") if what.starts_with("per point") => 500.0,
        _ => return None,
    };
    Some(Goal::Times(times))
}
