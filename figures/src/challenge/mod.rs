//! Challenges in words, and how they lock a page. `quorate-challenge` decides what is allowed and what wins.

mod brief;
mod checks;
mod faults;
mod referee;

pub use brief::{allowance, foul, how_to, moves, option, rules};
pub use checks::{blow, demand, result, why, withstood};
pub use quorate_kit::challenge::*;
pub use referee::{REFEREE, Referee};
