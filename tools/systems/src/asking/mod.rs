//! The page "What can go wrong?". Links to an incident of a real system open [that page](crate::systems) in its place.

mod bar;
mod basis;
mod page;
mod setup;

pub use page::Page;

#[cfg(test)]
mod tests;
