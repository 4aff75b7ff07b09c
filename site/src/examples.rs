//! The page that lists all the playground's examples, grouped by topic.

use minijinja::{Value, context};
use quorate_core::scenario::{Preset, Topic, preset};
use quorate_figures::text::anchor;

use crate::frame::Templates;
use crate::path::poster;
use crate::{Outcome, Page};

pub(crate) fn page(templates: &Templates) -> Outcome<Page> {
    let row = |preset: &'static Preset| {
        let address = preset.scenario().opened().address();
        context! { address, title => preset.title, about => preset.about }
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
