//! Texts of the racks view: what may be switched off, what still works, and why.

mod breaks;
mod headline;
mod labels;
mod why;

pub use breaks::{breaks, breaks_title, meeting};
pub use headline::{description, headline, power_act, safety, second, statement, verdict};
pub(super) use labels::partition_noun;
pub use labels::{
    chip_label, dc_label, dc_note, dc_title, health_words, level, load_change, node_count, node_label,
    node_load, partition, partitions, rack_label, rack_title, system_name, title, unit, units,
    with_system_name,
};
pub use why::{copies_of, copies_of_what, copies_title, followed, reasons};
