//! A table that is loaded into ranges of keys. Ranges split when they are large or busy, merge when they are small, and move to
//! even out the nodes, as in Bigtable (Chang et al., OSDI 2006, section 5) and its descendants.
//!
//! Data is a fluid here: a range is an interval of shares of the finished table, from 0 to 1. [`KeySpace`] translates these to
//! keys, and `table` says how much of an interval is stored so far. `balancer` moves ranges, and [`RangeRun`] has the results.
//!
//! Not modelled: replicas, the pause of a split, and the copy that a merge across two nodes needs.

mod balancer;
mod key_space;
mod names;
mod run;
mod table;

pub use key_space::KeySpace;
pub use run::{Block, RangeEvent, RangeRun, STEPS};

/// The speed at which a node of normal weight writes new data, in MB per second.
pub const WRITE_MB_PER_S: f64 = 100.0;
