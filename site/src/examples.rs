//! The page that lists all the playground's examples, grouped by topic, and a page for each.

use minijinja::{Value, context};
use quorate_figures::illustration::{Illustration, Options};
use quorate_figures::picture::to_html;
use quorate_figures::view::{Entry, Results, View};
use quorate_figures::{Shared, catalog, text::anchor};
use quorate_model::results::Run;
use quorate_model::scenario::{Example, Theme, Topic, preset};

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

/// An example with its first view.
pub(crate) struct ExamplePage {
    preset: &'static Example,
    view: &'static View,
    results: Results,
}

impl ExamplePage {
    pub(crate) fn all() -> impl Iterator<Item = ExamplePage> {
        preset::all().filter_map(|preset| {
            let run = Shared::new(Run::new(preset.scenario().opened()));
            let view = catalog::shown_views(run.scenario()).next()?;
            Some(ExamplePage { preset, view, results: catalog::results_for(run) })
        })
    }

    pub(crate) fn path(&self) -> String {
        format!("examples/{}/", self.preset.id)
    }

    pub(crate) fn illustration(&self) -> Outcome<Illustration> {
        let options = Options { theme: Theme::Light, ..Options::of(self.results.run.scenario()) };
        Illustration::new(self.view, &self.results, &options)
            .ok_or_else(|| format!("{} has no picture", self.preset.id))
    }

    /// The page without the playground, which `xtask/src/page.rs` adds. A release build replaces its body: see
    /// `xtask/node/prerender.mjs`.
    pub(crate) fn html(&self, templates: &Templates) -> Outcome<String> {
        let illustration = self.illustration()?;
        let label = illustration.picture.description().unwrap_or_default().to_owned();
        let picture = to_html(&illustration.picture.with("role", "img").with("aria-label", label));
        let page = context! {
            address => self.results.run.scenario().address(),
            views => catalog::shown_entries(self.results.run.scenario()).map(Entry::id).collect::<Vec<_>>().join(" "),
            title => self.preset.title,
            about => self.preset.about,
            headline => illustration.headline,
            picture => Value::from_safe_string(picture),
        };
        templates.fill("example.html", page)
    }
}
