//! Compiles only if a program that was written for a release of `quorate-core` still compiles. The record names every public path,
//! field and variant, with full patterns, and every signature and implemented trait.
//!
//! If this fails, change core, and not the record, whatever the compiler suggests:
//!
//! - **A path is gone.** Export the moved or renamed item under its old name, in `core/src/released/`.
//! - **A field, a variant or a signature has changed.** Retire the released item. "Add to core without breaking it" in
//!   CONTRIBUTING.md says how, and which types can't be retired.

// The record only names things. Nothing in it runs.
#![allow(warnings, clippy::all, clippy::pedantic)]

fn main() {}

#[rustfmt::skip]
#[path = "released-core.rs"]
mod released;
