//! The home page. It starts with a question about a hash ring, and a button reveals the answer. All answers are already in the
//! page, and the stage next to it is a film, so nobody waits for WebAssembly.

use minijinja::context;
use quorate_figures::illustration::{Form, Illustration, Options};
use quorate_figures::{Shared, catalog, picture::px, text::counted};
use quorate_model::results::Run;

use crate::challenges::Posed;
use crate::frame::Templates;
use crate::key_ring::KeyRing;
use crate::path::{self, Lesson};
use crate::{File, Outcome, Page, scenario};

/// The demo ring starts as `BEFORE`. Pressing the button advances it to `JOINED`, then to `CRASHED`.
const BEFORE: &str = "v=1&s=quarter&nodes=3&nodes0=3&rf=1";
const JOINED: &str = "v=1&s=quarter&rf=1";
/// Like `JOINED`, but with hash mod N instead of a ring.
const MODULO: &str = "v=1&s=quarter&scheme=mod&rf=1";
const CRASHED: &str =
    "v=1&s=quarter&nodes0=4&tokens0=n1.90deg_n2.210deg_n3.330deg_n4.180deg&down=n1&down0=none&rf=1";
/// The run on the stage: the leader says "ok", and crashes before it has passed the write on.
const STAGED: &str = "v=1&s=leader-follower&nodes=3&names=n1.Oslo_n2.Rome_n3.Paris_c1.Ann&ack=async&clients=1&reads=leader&ship=20ms\
                      &do=2.put.price.10_24.put.price.12_37.kill.n1_110.get.price&until=130ms";
/// The files of the stage, and whether each moves.
pub(crate) const FILMS: [(&str, bool); 2] = [("stage.svg", true), ("stage-paused.svg", false)];
/// A challenge for each of our pictures, and what that picture shows. The first is the first of all.
const PICTURES: [(&str, &str); 3] = [
    ("Make room", "The ring: who stores a key"),
    ("Fewer fatal pairs", "The racks: where the copies are"),
    ("Ok, and gone", "The story: what happens to a write"),
];

/// As wide as a phone.
fn stage(is_moving: bool) -> Outcome<Illustration> {
    let scenario = scenario(STAGED)?.opened();
    let view = catalog::shown_views(&scenario).next().ok_or("the stage has no view")?;
    let headline = Some("Can a crash lose a saved price?".into());
    let options = Options { width: 390.0, is_moving, headline, ..Options::in_form(&scenario, Form::STAGE) };
    let results = catalog::results_for(Shared::new(Run::new(scenario)));
    Illustration::new(view, &results, &options).ok_or_else(|| "the stage has no picture".into())
}

pub(crate) fn films() -> Outcome<Vec<File>> {
    FILMS.into_iter().map(|(file, is_moving)| Ok((file.into(), stage(is_moving)?.svg()))).collect()
}

pub(crate) fn page(templates: &Templates, lessons: &[Lesson], challenges: &[Posed]) -> Outcome<Page> {
    let [before, joined, crashed] = [BEFORE, JOINED, CRASHED].map(KeyRing::new);
    let (before, joined, crashed) = (before?, joined?, crashed?);
    let (from, to) = joined.way()?;
    let (lost, heir) = crashed.way()?;
    let count = counted(joined.keys.len().into());
    let share = format!("{}%", joined.moved * 100 / joined.keys.len());
    let still = joined.picture((&share, &format!("moved to {to}")));
    let shown = |(title, picture): (&str, &str)| {
        let posed = challenges.iter().find(|it| it.title == title);
        let posed = posed.ok_or_else(|| format!("there is no challenge “{title}”"))?;
        Ok(context! { about => picture, picture => posed.picture(380.0)?, ..posed.row("")? })
    };
    let paused = stage(false)?;
    let (width, height) = paused.size;
    let stage = context! { width => px(width), height => px(height.ceil()), story => paused.picture.description(), address => STAGED };
    let html = templates.fill(
        "home.html",
        context! {
            pictures => [
                before.picture((&count, "keys on 3 servers")),
                joined.picture((&counted(joined.moved.into()), &format!("of {count} keys moved"))),
                crashed.picture((&counted(crashed.moved.into()), &format!("keys moved from {lost} to {heir}"))),
            ],
            count,
            stage,
            challenges => PICTURES.into_iter().map(shown).collect::<Outcome<Vec<_>>>()?,
            challenge_count => challenges.len(),
            joined => context! { moved => joined.moved, from, to, modulo => KeyRing::new(MODULO)?.moved },
            crashed => context! { moved => crashed.moved, from => lost, to => heir, others => crashed.others() },
            path => path::levels(lessons, "")?,
            lesson_count => lessons.len(),
            lag => scenario("v=1&s=lag-alert")?.opened().address(),
            lost_write => scenario("v=1&s=one-crash")?.opened().address(),
            posters => path::posters(lessons)?,
            example => JOINED,
            still,
        },
    )?;
    Ok(Page {
        path: String::new(),
        title: "See what a database does when servers join, lag or crash".into(),
        description: "Add servers, break them, and watch where the data goes. Short lessons, and a cluster to try it on.".into(),
        // No posters are needed: the home page has its own preview image, `www/preview.png`.
        posters: Vec::new(),
        files: &["home.css", "home.js"],
        html,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_tells_what_the_runs_say() {
        let [before, joined, crashed] =
            [BEFORE, JOINED, CRASHED].map(|address| KeyRing::new(address).expect("valid"));
        assert_eq!((before.run.ring().ring_nodes().len(), before.moved), (3, 0));
        assert_eq!((joined.moved, KeyRing::new(MODULO).expect("valid").moved), (250, 742));
        assert_eq!((joined.way(), joined.others()), (Ok(("B".into(), "D".into())), "A and C".into()));
        assert_eq!((crashed.way(), crashed.others()), (Ok(("A".into(), "D".into())), "B and C".into()));
    }
}
