//! The bar where the reader chooses a guarantee and a cluster.

use super::{
    advice,
    query::{Cluster, Query},
    words,
};
use crate::{
    picture::Element,
    tool::tags::{button, labelled, select, tag},
};
use quorate_model::search::EXAMPLES;

/// The entry for the reader's own scenario in the list of clusters.
pub(super) const OWN: &str = "own";

pub(super) fn bar(query: &Query, is_busy: bool) -> Element {
    let properties = query
        .properties()
        .into_iter()
        .map(|property| (property.name().into(), words::of(property).promise.into()));
    let clusters = EXAMPLES
        .iter()
        .map(|example| (example.id, example.label))
        .chain([(OWN, "Your own, from the playground")]);
    let clusters = clusters.map(|(id, label)| (id.into(), label.into()));
    let (cluster, address) = match &query.cluster {
        Cluster::Example(example) => (example.id, None),
        Cluster::Own(scenario) => (OWN, Some(address(scenario.params()))),
    };
    let start = if is_busy {
        button("cancel", "", "Cancel").with("class", "start").with("data-key", "Escape")
    } else {
        button("search", "", "Search again").with("class", "start primary")
    };
    let bar = tag("div", "wrap")
        .child(labelled("Guarantee", select("guarantee", "Guarantee", query.property.name(), properties)))
        .child(labelled("Cluster", select("cluster", "Cluster", cluster, clusters)))
        .child(start)
        .children(address)
        .children((!query.changes.is_empty()).then(|| changes(query)));
    tag("div", "tool break-bar").with("role", "group").with("aria-label", "Main controls").child(bar)
}

fn address(params: String) -> Element {
    const LABEL: &str = "Link to the playground";
    let field = Element::new("input")
        .with("type", "text")
        .with("data-control", "address")
        .with("aria-label", LABEL)
        .with("spellcheck", "false")
        .with("value", params);
    labelled(LABEL, field).with("class", "own")
}

fn changes(query: &Query) -> Element {
    let change = |(key, value): &(String, String)| format!("{}.", advice::name(key, value));
    let changes: Vec<String> = query.changes.iter().map(change).collect();
    tag("p", "own").with_text(format!("Changed: {} ", changes.join(" "))).child(button("undo", "", "Undo"))
}
