use quorate_model::metrics::Spans;
use quorate_model::trace::{OpAt, Trace};

/// The run of one mode, drawn as a column of the sequence diagram.
#[derive(Clone, Debug)]
pub struct Lane<'a> {
    /// For example "Asynchronous".
    pub title: String,
    /// For example "waits for no follower".
    pub subtitle: String,
    pub trace: &'a Trace,
    /// The intervals derived from `trace`, such as when each node was leader.
    pub spans: &'a Spans,
}

/// The time window that is shown.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct View {
    pub from_ns: u64,
    pub to_ns: u64,
    /// In pixels.
    pub height: f64,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a choice of its own")]
pub struct Options {
    /// The current time in nanoseconds. Nothing after it is drawn. `None` is the end of the view.
    pub now_ns: Option<u64>,
    /// Gives every step the same height and draws messages horizontally.
    pub is_flat: bool,
    /// Shows heartbeats and the monitor.
    pub has_upkeep: bool,
    /// Omits the epoch from labels such as "n2 leads".
    pub hides_epochs: bool,
    /// Adds a legend below the diagram.
    pub has_legend: bool,
    /// The operation to highlight along with its messages, as (lane number, operation).
    pub chosen: Option<(u8, OpAt)>,
}
