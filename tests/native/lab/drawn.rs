//! Stories that nobody chose, and their table on the accuracy page.

use quorate_lab::drawn::{self, Drawn};
use quorate_model::real_systems::find;

const HEAD: &str = "| System | Stories | The two takes agree | Of those, we agree | We agree, of all | Rejected takes |\n|---|---|---|---|---|---|\n";

fn row(name: &str, stories: &[Drawn]) -> String {
    let count = |is_it: fn(&Drawn) -> bool| stories.iter().filter(|it| is_it(it)).count();
    let share = |part: usize, all: usize| {
        format!("{part} of {all} ({}%)", (100 * part).checked_div(all).unwrap_or(0))
    };
    let (all, steady) = (stories.len(), count(Drawn::do_takes_agree));
    format!(
        "| {name} | {all} | {} | {} | {} | {} |\n",
        share(steady, all),
        share(count(|it| it.do_takes_agree() && it.comparison.agrees()), steady),
        share(count(|it| it.comparison.agrees()), all),
        stories.iter().map(|it| it.story.rejected()).sum::<usize>()
    )
}

/// Puts the table into the accuracy page.
pub(super) fn with_table(page: &str) -> String {
    let (mut table, mut all, mut older) = (String::from(HEAD), Vec::new(), 0);
    for system in drawn::systems() {
        let (fresh, changed): (Vec<Drawn>, Vec<Drawn>) =
            Drawn::of(system).expect("its stories").into_iter().partition(|it| it.is_fresh);
        table += &row(find(system).expect("a system").name, &fresh);
        older += changed.len();
        all.extend(fresh);
    }
    table += &row("**All**", &all);
    let takes = || all.iter().flat_map(|it| it.comparison.real.iter().map(move |real| (it, real)));
    let alike = takes().filter(|(it, real)| it.comparison.simulated.agrees_about_loss(real)).count();
    let missed = takes().filter(|(it, real)| it.comparison.simulated.lost == 0 && real.lost > 0).count();
    let left_out = match older {
        0 => String::new(),
        _ => format!(
            " {older} more stories are left out, because the model of their system has changed since they were recorded."
        ),
    };
    let losses = format!(
        "{alike} of the {} takes agree with us about whether writes are lost. Takes with a loss that our run lacks: {missed}.{left_out}",
        takes().count()
    );
    let (before, rest) = page.split_once(HEAD).expect("the page has the table");
    let after = rest.splitn(3, "\n\n").nth(2).expect("two paragraphs follow the table");
    format!("{before}{table}\n{losses}\n\n{after}")
}

#[test]
fn each_system_has_fresh_stories_with_two_takes_and_no_loss_that_we_miss_in_both() {
    for system in drawn::systems() {
        let fresh: Vec<Drawn> = Drawn::of(system).unwrap().into_iter().filter(|it| it.is_fresh).collect();
        assert!(
            fresh.len() >= 3,
            "the model has changed: run `cargo xtask lab draw {system}` with new seeds"
        );
        for it in Drawn::of(system).unwrap() {
            assert_eq!(it.comparison.real.len(), drawn::TAKES, "{}", it.story.name);
            assert!(!it.has_missed_loss(), "{}", it.story.name);
        }
    }
}
