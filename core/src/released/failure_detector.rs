//! Failure detectors: how one node decides that another has failed.

pub use quorate_protocols::failure_detector::{Detector, DetectorError, Watch};
