//! The view of replicated runs: the messages over time, what elections and several leaders add, and the versions on each replica.

#[cfg(test)]
mod editor_tests;
pub mod elections;
pub mod leaders;
pub mod timeline;
pub mod versions;

use quorate_kit::{
    Shared, board, causes, challenge, chart, grip, marks, notation, picture, player, shapes, target, text,
    time_scale, view,
};
use quorate_placement_views::quorums;
use quorate_story_figure as story;
