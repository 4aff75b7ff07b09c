//! Types and functions that all other modules share: ids, ring positions, exact fractions, seeded randomness, and limits.

pub use quorate_placement::util::{
    AreaId, ClientId, Count, DcId, Digest, Encode, IdMap, IdSet, Named, Nanos, NodeId, Noun, OrderBy, Pace,
    PartitionId, Permutation, Point, RackId, Random, SECOND_NS, Share, Task, Unit, at_once, bisect, capital,
    choose, closest_word, counted, distinct, either, gcd, joined, opening, shortened,
};

/// Cleans text that people paste or open.
pub mod intake {
    pub use quorate_placement::util::intake::{
        Wrap, binary_kind, declared_separator, is_fence, is_omission, is_rule, is_total, plain, unwrapped,
        with_line_feeds,
    };
}

/// All limits on user input, so that no address, file or API call can exhaust memory or hang the page.
pub mod limit {
    pub use quorate_placement::util::limit::{
        ADDRESS_CHARS, API_ANSWER_BYTES, API_ANSWER_IDS, API_EVENTS, API_ID_BYTES, API_KEY_BYTES, API_KEYS,
        API_NODES, API_PARTITION_NUMBER, API_PLACEMENT_STEPS, API_ROUTE_STEPS, API_SITE_BYTES, API_TOKENS,
        API_VNODES, ATTACHMENT_BYTES, BALANCED_TOKENS, CAPTION_CHARS, CAPTIONS, CLOCK_NS, COMPARED_NODES,
        COPIES, COPIES_EACH, CURES, CUSTOMERS, DATA_MB, DEPENDENCIES, DRIFT_PPM, ELECTION_NS,
        ENVOY_RING_SIZE, EXPECTATIONS, FAILURES, FANOUT, GROUP_NODES, GROUP_REPLICAS, GROUP_ROUNDS,
        GROUP_SIZE, GROUP_STEPS, GROUPS, HINTS, HISTORY_BYTES, HISTORY_OPERATIONS, HISTORY_STEPS,
        HISTORY_TEXT_BYTES, JUMP_BUCKETS, KEY_BYTES, KEYS, LABEL_CHARS, LINKS, LIST_ITEMS, LOAD_RETRIES,
        LOAD_WORK, LOG_ENTRIES, MAGLEV_SLOTS, MAX_LOAD_PERCENT, MB_PER_S, MEMBER_CHANGES, MERMAID_CHARS,
        MESSAGE_NUMBER, MIN_GAP_NS, MIN_PERIOD_NS, MIXTURE, MODES, MULTI_DCS, MULTI_LINES, MULTI_NODES,
        MULTI_STEPS, NAME_BYTES, NODE_NUMBER, NODES, OFFLINE_EDITS, ORDER_STEPS, PARETO_ALPHA, PARTITIONS,
        PASTE_BYTES, PASTED_NODES, PASTED_REPLICAS, PAYMENT_NS, PHI, PHI_WINDOW, PROBES, PROBLEMS,
        QUORUM_REPLICAS, RACKS, RAFT_LINES, RAFT_SERVERS, RAFT_STEPS, RANGES, READ_REPLICAS, RECORDING_BYTES,
        RECORDING_OPERATIONS, REPAIR_NS, REPLICAS, REQUESTS_PER_S, RETENTION_NS, RETRIES, SALTS,
        SCRIPT_LINES, SEARCH_CLIENTS, SEARCH_FAILURES, SEARCH_INSTANTS, SEARCH_LINES, SEARCH_MESSAGES,
        SEARCH_NODES, SEEN_VERSIONS, SIGMA_PERCENT, SIM_BUFFERED, SIM_CLIENTS, SIM_KEYS, SIM_NODES, SIM_NS,
        SIM_PARTITIONS, SIM_STEPS, STALENESS_DRAWS, STALENESS_INSTANTS, STALENESS_TRIALS, STANDBYS,
        TEXT_BYTES, TITLE_CHARS, TOKENS, TREE_DEPTH, TRIALS, UNCOMPRESSED_CHARS, VNODES, WEIGHT_PERCENT,
        WORKERS, WRITES_PER_S, ZIPF_THETA,
    };
}

/// The standard normal distribution, with enough precision for the tiny probabilities that failure detectors work with.
pub mod normal {
    pub use quorate_placement::util::normal::{above, at_most, inverse_ln_above, ln_above, quantile};
}
