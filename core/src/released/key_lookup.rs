//! Where real systems put a key: its bytes, its hash, its partition and its nodes, exactly as the system computes them.

pub use quorate_keys::key_lookup::{
    Cell, Column, Encoding, Explanation, Field, Key, KeyType, Lookup, Node, NodeUse, PinterestId, Placement,
    Product, Refusal, Request, SYSTEMS, Setting, SettingKind, Step, System, find, hex,
};
