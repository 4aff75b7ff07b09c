//! The workload: which keys there are, how often clients use each, and when they send requests.

pub use quorate_placement::workload::{
    Arrival, Attachment, BadLine, Chunk, Format, KeyCloud, KeyFileReader, KeyReader, LineFault, SALE_KEYS,
    Skew, UserKeys,
};
