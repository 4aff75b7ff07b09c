//! Texts for the stale-reads page: the results of the trials, their charts and tables, and the model behind them.

mod model;
mod next;
mod page;
mod sentences;
mod tables;

pub use model::{about, label, label_in, no_model};
pub use next::next;
pub use page::{LEFT_OUT, QUANTILE, capped, closed_form, drawn, headline, partial, read_at, second, slider};
pub use sentences::{AFTER, TITLE, asked, chance, point, published, quantile, seen_at, sheet, time, visible};
pub use tables::{latencies, versions};
