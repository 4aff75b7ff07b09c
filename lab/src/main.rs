//! The half of `cargo xtask lab` that needs the simulator.
//!
//! - `lab plan [story]` prints what to record: the system, the file and the address, with tabs between them.
//! - `lab compare [story]` prints how the takes compare with the simulation.

use quorate_lab::Story;
use std::process::ExitCode;

fn main() -> ExitCode {
    let words: Vec<String> = std::env::args().skip(1).collect();
    let stories = words.get(1).map_or_else(Story::all, |name| Story::find(name).map(|story| vec![story]));
    let done = stories.and_then(|stories| match words.first().map(String::as_str) {
        Some("plan") => plan(&stories, words.len() > 1),
        Some("compare") => compare(&stories),
        _ => Err("run this through `cargo xtask lab`".into()),
    });
    done.map_or_else(
        |why| {
            eprintln!("{why}");
            ExitCode::FAILURE
        },
        |()| ExitCode::SUCCESS,
    )
}

/// A story that was named gets another take. Otherwise only those without a take get one.
fn plan(stories: &[Story], is_named: bool) -> Result<(), String> {
    for story in stories {
        if story.takes()?.is_empty() || is_named {
            let system = story.system().map_or("etcd", |system| system.id);
            println!("{system}\t{}\t{}", story.next_take().display(), story.address());
        }
    }
    Ok(())
}

fn compare(stories: &[Story]) -> Result<(), String> {
    let (mut agreeing, mut agreeing_takes, mut all_takes) = (0, 0, 0);
    for story in stories {
        let comparison = story.compare()?;
        let (name, takes, simulated) = (&story.name, comparison.real.len(), &comparison.simulated);
        let (near, agrees) = (comparison.agreeing_takes(), comparison.agrees());
        println!("{} {name}: near {near} of {takes} takes", if agrees { "✓" } else { "✗" });
        for (number, real) in (1..).zip(&comparison.real) {
            simulated.disagreements(real).iter().for_each(|found| println!("    take {number}, {found}"));
        }
        agreeing += usize::from(agrees);
        agreeing_takes += near;
        all_takes += takes;
    }
    println!("{agreeing} of {} stories agree, and {agreeing_takes} of {all_takes} takes", stories.len());
    Ok(())
}
