//! Runs the scenario texts in the files that are passed as arguments, and prints their verdicts.

use std::{env, error::Error, fs};

fn main() -> Result<(), Box<dyn Error>> {
    for file in env::args().skip(1) {
        let report = quorate_core::front::run(&fs::read_to_string(&file)?)?;
        for setup in report.setups() {
            println!("{file}, {}", setup.name());
            setup.guarantees().iter().for_each(|check| println!("  {}: {check}", check.name()));
        }
        report.expectations().iter().for_each(|check| println!("{check}"));
    }
    Ok(())
}
