//! The views of rings, racks, quorums and stale reads, and pictures of Merkle trees.

pub mod merkle;
pub mod quorums;
pub mod racks;
pub mod ring;
mod simulated_key;
pub mod stale_reads;

use quorate_kit::{Shared, chart, marks, picture, text, time_scale, view};
