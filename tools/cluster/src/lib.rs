//! The page "Check your own cluster".

pub mod cluster;

use quorate_kit::{picture, text, tool, view};
