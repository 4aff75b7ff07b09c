//! The page that lists all the playground's examples, grouped by topic, and a page for each.

use minijinja::{Value, context};
use quorate_figures::text::anchor;
use quorate_model::scenario::{Example, Topic, preset};

use crate::drawn::DrawnPage;
use crate::frame::Templates;
use crate::path::poster;
use crate::{Outcome, Page};

pub(crate) fn page(templates: &Templates) -> Outcome<Page> {
    let row = |preset: &'static Example| {
        context! { id => preset.id, title => preset.title, about => preset.about }
    };
    let group = |topic: &Topic| {
        let examples = || topic.presets().iter();
        Ok(context! {
            title => topic.title(),
            anchor => anchor(topic.title()),
            poster => poster(examples().next().map_or("", |first| first.lesson))?,
            examples => examples().map(row).collect::<Vec<_>>(),
        })
    };
    let topics: Vec<Value> = Topic::ALL.iter().map(group).collect::<Outcome<_>>()?;
    Ok(Page {
        path: "examples/".into(),
        title: "Examples".into(),
        description: format!("{} clusters to open, change and break.", preset::all().count()),
        posters: ["virtual-nodes", "split-brain", "hot-keys", "quorums"].map(Into::into).into(),
        files: &[],
        html: templates.fill("examples.html", context! { topics, count => preset::all().count() })?,
    })
}

pub(crate) fn own_pages() -> impl Iterator<Item = Outcome<DrawnPage>> {
    preset::all().map(|it| {
        DrawnPage::new(format!("examples/{}/", it.id), [it.title, it.about], it.scenario().opened())
    })
}
