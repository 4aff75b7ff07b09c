//! The pages that simulate a design: "What can go wrong?" with the incidents of real systems, "Design review" and "Break a guarantee", and the forecast of a year.

pub mod asking;
pub mod breaking;
pub mod forecast;
pub mod report;
pub mod systems;
mod told;

use quorate_kit::{chart, picture, text, tool, view};
use quorate_story_figure as story;
use quorate_timeline::timeline;
