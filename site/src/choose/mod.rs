//! The page that helps readers choose a design: five questions, a suggestion with its costs, and two tables that compare all
//! designs.
//!
//! The page's HTML contains every suggestion. `www/choose.js` shows the first one that suits the answers.

mod compare;
mod measure;
mod rules;

use minijinja::{Value, context};
use quorate_core::results::Run;
use quorate_figures::{
    Shared,
    picture::{Palette, to_svg},
    timeline::player::READER_IN_OREGON,
    view::{Results, View},
};

use crate::{Outcome, Page, frame::Templates, scenario};
use compare::Way;
use measure::Measurements;
use rules::{DESIGNS, Design, QUESTIONS, START, suggested};

pub(crate) fn page(templates: &Templates) -> Outcome<Page> {
    let questions = QUESTIONS.iter().zip(START).map(|(question, start)| {
        let answers = question.answers.iter().map(|answer| {
            context! { id => answer.id, label => answer.label, change => answer.change, is_chosen => answer.id == start }
        });
        context! { key => question.key, title => question.title, hint => question.hint, answers => answers.collect::<Vec<_>>() }
    });
    let html = templates.fill(
        "choose.html",
        context! {
            questions => questions.collect::<Vec<_>>(),
            designs => DESIGNS.iter().map(design).collect::<Outcome<Vec<_>>>()?,
            changes => changes(),
            regions => regions()?,
            tables => [
                context! { title => "All ways to replicate", about => "Replication keeps copies on several nodes. The runs have different networks, so their times are no ranking.", ways => ways(compare::replication()?) },
                context! { title => "All ways to partition", about => "Partitioning spreads the data over several nodes.", ways => ways(compare::partitioning()?) },
            ],
        },
    )?;
    Ok(Page {
        path: "choose/".into(),
        title: "Which design fits me?".into(),
        description: "Five questions. The answer is a cluster you can run, with its trade-offs and its size."
            .into(),
        posters: ["leader-and-followers", "key-ranges", "quorums", "consistent-hashing"]
            .map(Into::into)
            .into(),
        files: &["choose.css"],
        html,
    })
}

/// Lists the designs that the reader could get by changing a single answer, each with the first change that leads to it.
/// `www/choose.js` recomputes the list after each answer.
fn changes() -> Vec<Value> {
    let mut seen: Vec<&str> = suggested(START).iter().map(|design| design.title).collect();
    let mut changes = Vec::new();
    for (at, question) in QUESTIONS.iter().enumerate() {
        for answer in question.answers {
            let mut answers = START;
            answers[at] = answer.id;
            let Some(design) = suggested(answers).filter(|design| !seen.contains(&design.title)) else {
                continue;
            };
            seen.push(design.title);
            let fields =
                QUESTIONS.iter().zip(answers).map(|(question, answer)| format!("{}={answer}", question.key));
            let address = format!("#{}", fields.collect::<Vec<_>>().join("&"));
            changes.push(context! { address, title => answer.change, design => design.short });
        }
    }
    changes
}

fn design(design: &Design) -> Outcome<Value> {
    let suits = QUESTIONS.iter().zip(design.suits).filter(|(_, suited)| !suited.is_empty()).map(|(question, suited)| {
        let labels = question.answers.iter().filter(|answer| suited.contains(&answer.id)).map(|answer| answer.label);
        context! { key => question.key, title => question.title, ids => suited.join(" "), labels => labels.collect::<Vec<_>>().join(" or ") }
    });
    let costs =
        (design.costs)()?.into_iter().map(|cost| context! { number => cost.number, text => cost.text });
    Ok(context! {
        suits => suits.collect::<Vec<_>>(),
        growth => <&str>::from(design.growth),
        title => design.title,
        short => design.short,
        about => design.about,
        run => design.run,
        act => design.act,
        pictures => pictures(design.run)?,
        costs => costs.collect::<Vec<_>>(),
        systems => design.systems,
        services => design.services,
        care => design.care,
        is_suggested => suggested(START).is_some_and(|suggested| suggested.title == design.title),
        has_regions => design.run == READER_IN_OREGON,
    })
}

const REGIONS: &str = "v=1&s=far-apart";

/// One row for each way to confirm a write in a three-region cluster: the cost on a normal day, and the effect of an outage.
fn regions() -> Outcome<Vec<Value>> {
    const WHO: [(&str, &str); 3] = [
        ("The nearest region", "may be old"),
        ("A majority of all copies", "new, if clocks agree"),
        ("Every region", "new, if clocks agree"),
    ];
    let (normal, outage) = (Measurements::new(REGIONS)?, Measurements::new("v=1&s=dc-lost")?);
    let row = |(rule, (who, reads)): (usize, (&str, &str))| {
        let outage = outage.rule(rule)?.slowest_write()?;
        let outage = outage.map_or_else(|| "stops".into(), |longest| format!("goes on, {longest}"));
        Ok(context! { who, reads, write => normal.rule(rule)?.write()?, outage })
    };
    WHO.into_iter().enumerate().map(row).collect()
}

/// Draws the run's initial picture in two sizes, for wide windows and for phones. Long runs get no picture, because it would be
/// unreadable.
fn pictures(address: &str) -> Outcome<Vec<Value>> {
    if address == READER_IN_OREGON {
        return Ok(Vec::new());
    }
    let results = Results::for_picture(Shared::new(Run::new(scenario(address)?)));
    let view =
        View::shown(results.run.scenario()).next().ok_or_else(|| format!("{address} shows nothing"))?;
    let draw = |(class, width)| {
        let picture = (view.picture)(&results, width)?.with("class", class);
        Some(Value::from_safe_string(to_svg(&picture, Palette::Page)))
    };
    Ok([("wide", 600.0), ("narrow", 320.0)].into_iter().filter_map(draw).collect())
}

fn ways(ways: Vec<Way>) -> Vec<Value> {
    let row = |Way { name, run, strength, price, crash, effort }| context! { name, run, strength, price, crash, effort };
    ways.into_iter().map(row).collect()
}
