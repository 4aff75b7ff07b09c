//! Moves data to another node, by one of four methods, while clients keep reading and writing it.

pub use quorate_model::resharding::{
    Audit, Bug, Ending, FULL_SPEED_MB, MoveRun, Operation, Pause, Phase, Point, ROUTING_NS, Redirects, Reply,
    Request, Setup, Side, Span, TELLING_NS,
};
