//! The real systems page: a tool that runs incidents on these systems, and a list of everything the tool covers.

use minijinja::{Value, context};
use quorate_figures::picture::{Element, to_html};
use quorate_figures::text::in_words_of;
use quorate_figures::tool::tags::prose;
use quorate_model::real_systems::{
    CASSANDRA_IN_TWO_DCS, ELECTED, Incident, MULTI_LEADER, Source, System, SystemConfig, SystemSetting,
    Values, all,
};
use quorate_model::{scenario::default_behaviour, util::Named};
use quorate_tool_systems::systems;

use crate::frame::Templates;
use crate::tools::ToolPage;
use crate::{Outcome, Page};

const PAGE: ToolPage = ToolPage {
    name: "systems",
    title: "Real systems",
    description: "Pick PostgreSQL, MySQL, Kafka or another database, and see whether it would lose writes if the primary crashed.",
    posters: ["leader-and-followers", "synchronous-or-asynchronous", "quorums", "split-brain"],
    files: &["tool.css", "systems.css"],
};

pub(crate) fn page(templates: &Templates) -> Outcome<Page> {
    let mut page = PAGE.showing(&systems::Page::default(), templates)?;
    let systems: Vec<Value> = all().map(reference).collect();
    let list = context! { systems, first_elected => ELECTED[0].id, first_with_leaders => MULTI_LEADER[0].id, cassandra => CASSANDRA_IN_TWO_DCS };
    page.html += &templates.fill("systems.html", list)?;
    Ok(page)
}

fn reference(system: &'static System) -> Value {
    let newest = SystemConfig::new(system);
    let setting = |setting: &'static SystemSetting| {
        let words = match &setting.values {
            Values::Words(words) => {
                words.iter().map(|&(word, effect)| context! { word, effect => text(effect) }).collect()
            }
            _ => Vec::new(),
        };
        context! { name => newest.name(setting), default => newest.default(setting), help => text(setting.help), words }
    };
    let source = |source: &Source| context! { title => source.title, url => source.url };
    let incident = |incident: &Incident| {
        context! {
            link => Value::from_safe_string(link(system, incident).replace('&', "&amp;")),
            title => in_words_of(system.words, incident.title),
            outcome => text(incident.outcome),
            source => source(&incident.source),
        }
    };
    context! {
        id => system.id,
        name => system.name,
        versions => system.versions.join(", "),
        settings => newest.settings().map(setting).collect::<Vec<_>>(),
        incidents => system.manual().incidents.iter().map(incident).collect::<Vec<_>>(),
        simulated => text(system.manual().simulated),
        left_out => text(&system.left_out()),
        sources => system.manual().sources.iter().map(source).collect::<Vec<_>>(),
    }
}

/// The link that opens an incident. It opens on this page, or in the playground if the system has elected or several leaders.
pub(crate) fn link(system: &'static System, incident: &Incident) -> String {
    match system.example() {
        Some(_) => format!("../play/#{}", incident.address(system)),
        None => format!("#sys={}&what={}&model={}", system.id, incident.id, default_behaviour(true).id()),
    }
}

/// Converts text to HTML, formatting anything in backticks as code.
fn text(text: &str) -> Value {
    Value::from_safe_string(to_html(&prose(Element::new("span"), text)))
}
