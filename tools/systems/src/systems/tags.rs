//! The HTML elements that only this page needs.

use super::Outcome;
use crate::text::system_settings::Row;
use crate::{
    picture::Element,
    tool::tags::{option, tag},
    view::Headline,
};
use quorate_model::real_systems::Source;

/// A drop-down list if only fixed values are valid, otherwise a text field with suggestions.
pub(crate) fn field(control: &str, row: &Row) -> Element {
    let suggestions = format!("values-{}", row.key);
    if row.is_free {
        let input = Element::new("input")
            .with("data-control", control.to_owned())
            .with("aria-label", row.name)
            .with("list", suggestions.clone())
            .with("placeholder", "empty")
            .with("value", row.value.clone());
        let offered = row.offered.iter().filter(|value| !value.is_empty());
        let list = Element::new("datalist").with("id", suggestions);
        let list = list.children(offered.map(|value| Element::new("option").with("value", value.clone())));
        return Element::new("span").child(input).child(list);
    }
    let select = Element::new("select").with("data-control", control.to_owned()).with("aria-label", row.name);
    select.children(row.offered.iter().map(|value| option(value, value.clone(), *value == row.value)))
}

pub(super) fn sources(sources: &[Source]) -> Element {
    let source = |source: &Source| {
        let name = if source.url.is_empty() {
            Element::new("span")
        } else {
            Element::new("a").with("href", source.url)
        };
        Element::new("li").child(name.with_text(source.title))
    };
    tag("div", "sources").with_text("Source: ").child(Element::new("ul").children(sources.iter().map(source)))
}

/// The picture, labelled with the headline for screen readers. The table below the figure has the details.
pub(super) fn picture(outcome: &Outcome, width: f64) -> Element {
    let picture = outcome.picture(width);
    let Headline { title, second, .. } = outcome.headline();
    picture.with("role", "img").with("aria-label", format!("{title}. {second}"))
}
