//! The details below the answer, and links to other questions.

use super::{
    coverage,
    study::Study,
    words::{self, stories},
};
use crate::{
    picture::Element,
    text::{several, span},
    tool::tags::{fold, tag},
};
use quorate_model::protocol::leader_follower::Judge;

pub(super) const EXAMPLES: [(&str, &str); 5] = [
    ("#guarantee=acknowledged-kept&cluster=async", "A failover loses a write"),
    ("#guarantee=linearizable&cluster=quorum", "Quorum reads go back in time"),
    ("#guarantee=one-writer&cluster=no-fencing", "Two leaders at once"),
    ("#guarantee=acknowledged-kept&cluster=last-write-wins", "A wrong clock loses a write"),
    ("#guarantee=acknowledged-kept&cluster=raft", "Try to break Raft"),
];

fn paragraph(text: impl Into<String>) -> Element {
    Element::new("p").with_text(text)
}

fn link(href: impl Into<String>, label: &str) -> Element {
    Element::new("a").with("href", href.into()).with_text(label)
}

pub(super) fn folds(study: &Study) -> Element {
    let history = paragraph("Do you have a recording of a real database, from Jepsen or as CSV? ")
        .child(link("../history/", "Check which guarantees it kept"));
    let experiment = study.question.base.experiment();
    let asks_followers = experiment.traits().has_failover
        && experiment.modes().first().is_some_and(|mode| mode.leader.judge == Judge::Followers);
    tag("div", "wrap folds")
        .child(searched(study))
        .child(fold("Check a recorded history", "CSV, Jepsen", history))
        .children(asks_followers.then(failover))
}

fn searched(study: &Study) -> Element {
    let (question, report) = (&study.question, study.report());
    let bounds = &question.bounds;
    let [from, to, step] =
        [bounds.from_ns, bounds.instants().pop().unwrap_or(bounds.to_ns), bounds.step_ns].map(span);
    let requests = study.calm.as_ref().map(|calm| {
        let count = |is_write| {
            calm.trace.operations.iter().filter(|op| op.kind.is_write() == is_write).count() as u32
        };
        let (writes, reads) =
            (several(count(true), "write", "writes"), several(count(false), "read", "reads"));
        paragraph(format!("Every story starts from the same run, with {writes} and {reads}. "))
            .child(link(calm.link(), "Play it"))
    });
    let content = tag("div", "scope")
        .child(paragraph(format!("Quorate tried {}. They can start every {step}, from {from} to {to}.", words::kinds(bounds))))
        .child(paragraph("It didn’t try other requests, latencies or random seeds. So a search that finds nothing is not a proof."))
        .child(paragraph("Stories that are sure to give the same run are simulated only once."))
        .child(paragraph("This page searches only replication. The JavaScript module also searches payments and data moves."))
        .children(requests)
        .children(study.found.iter().flat_map(|_| coverage::tried(study)));
    fold("What was searched", &stories(report.tally().total()), content)
}

fn failover() -> Element {
    let texts = [
        "A monitor replaces the leader when the followers no longer hear from it. It asks only the followers, so it can replace a leader that is still running.",
        "Real systems differ here. Patroni, for example, asks a separate store whether the leader still holds its lease. A story on this page may not be possible in your database.",
    ];
    let content = tag("div", "scope")
        .children(texts.map(paragraph))
        .child(Element::new("p").child(link("../systems/", "Try a real system")));
    fold("How failover works", "it asks the followers", content)
}

pub(super) fn examples() -> Element {
    let lesson = ("../learn/lost-writes/", "Lesson: Can you lose a write that was confirmed?");
    tag("nav", "wrap break-examples")
        .with("aria-label", "More questions")
        .child(Element::new("b").with_text("More questions"))
        .children(EXAMPLES.into_iter().chain([lesson]).map(|(href, label)| link(href, label)))
}
