//! Compiles only if a program that was written for a release of `quorate-core` still compiles. The record names every public path,
//! field and variant, with full patterns, and every signature and implemented trait.
//!
//! If this fails, change core, and not the record, whatever the compiler suggests:
//!
//! - **A path is gone.** Re-export a moved item, and keep a renamed one as a deprecated alias.
//! - **A field or a variant is new.** Take it out. "Add to core without breaking it" in CONTRIBUTING.md says where it can go.
//! - **A signature has changed.** Keep the old function, and add one with another name.

// The record only names things. Nothing in it runs.
#![allow(warnings, clippy::all, clippy::pedantic)]

fn main() {}

#[rustfmt::skip]
#[path = "released-core.rs"]
mod released;
