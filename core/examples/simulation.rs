//! Simulates the scenarios whose URLs are passed as arguments, and prints a report for each mode of each scenario.

use quorate_core::{consistency, results::Simulation, scenario::parse};

fn main() {
    for address in std::env::args().skip(1) {
        let parsed = parse(&address);
        for problem in &parsed.problems {
            println!("{problem}");
        }
        for mode in 0..parsed.scenario.modes().len() {
            match Simulation::new(&parsed.scenario, mode) {
                Ok(simulation) => println!("{}", consistency::report(simulation.trace())),
                Err(error) => println!("{error}"),
            }
        }
    }
}
