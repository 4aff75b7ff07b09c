//! Queries in a partitioned database: how many partitions they ask, how long they wait, and how they find them.

pub use quorate_model::queries::ANSWER_NS;

/// A secondary index example: six rows on three partitions.
pub mod index {
    pub use quorate_model::queries::index::{INDEX_PARTITIONS, NEW_ROW, PARTITIONS, Row, Search};
}

/// A year of orders on twelve partitions, and the partitions that three common queries have to ask.
pub mod orders {
    pub use quorate_model::queries::orders::{Design, MIX, PARTITIONS, Plan, Question};
}

/// How a request finds its partition, and how soon routers learn that the partition has moved.
pub mod routing {
    pub use quorate_model::queries::routing::{
        MESSAGE_NS, MapStore, REQUEST_GAP_NS, Router, learning_times_ns,
    };
}

/// Scatter-gather: a query asks many partitions at once, and waits for all of them.
pub mod scatter {
    pub use quorate_model::queries::scatter::{Query, SLOW_NS, queries, slow_share};
}
