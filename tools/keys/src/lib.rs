//! The page "Where does this key go?".

pub mod keys;

use quorate_kit::{picture, text, tool};
