//! A one-year forecast: how many acknowledged writes will be lost, and how long writes will be unavailable.

pub use quorate_forecast::forecast::{Assumption, Estimate, Failure, Forecast, Row, Source};

/// Computes the numbers for a design review: write latency, and the cost of each specific failure.
pub mod review {
    pub use quorate_forecast::forecast::review::{Case, Depth, Rates, Review, WriteTimes};
}
