//! The views of where data lives, and of which reads find it: rings, racks, quorums, stale reads and Merkle trees.

pub mod merkle;
pub mod quorums;
pub mod racks;
pub mod ring;
pub mod stale_reads;

use quorate_kit::{Shared, chart, marks, picture, text, time_scale, view};
