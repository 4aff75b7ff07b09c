//! The page "Check a history".

pub mod history_check;

use quorate_kit::{history, picture, text, tool};
