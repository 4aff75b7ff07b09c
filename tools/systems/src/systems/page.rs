//! The state of the page, and its HTML elements.

use super::{
    Outcome, Trial, in_words_of, own_server,
    paste::{self, paste},
    real, size,
    tags::{field, picture, sources},
    text::summary,
    trial, year,
};
use crate::{
    forecast::{self, ForecastTexts},
    picture::Element,
    text::{
        anchor, joined,
        system_settings::{Row, rows},
    },
    tool::{
        Command, Tool, Work,
        tags::{button, fold, labelled, prose, select, table, tag},
    },
    view::Headline,
};
use quorate_forecast::forecast::Forecast;
use quorate_model::{
    real_systems::Footing,
    real_systems::{
        ClusterSize, ConfigFile, ConfigReport, Incident, Refusal, SYSTEMS, System, SystemConfig, Words, find,
    },
    util::Pace,
};

pub struct Page {
    trial: Trial,
    outcome: Result<Outcome, String>,
    /// Settings that would have prevented this run's lost writes.
    remedy: Option<SystemConfig>,
    /// The name of the control whose value was rejected, and the error message.
    refusal: Option<(String, String)>,
    /// Why the page doesn't show what its link asked for.
    link_problem: Option<Element>,
    /// The configuration files that the reader pasted, oldest first. They are kept when settings change, so that their warnings
    /// remain.
    files: Vec<ConfigFile>,
    /// The facts that the last file's run needed, and that the file didn't give.
    assumed: Vec<String>,
    /// The servers of the last paste. The trial has only those with a copy.
    pasted_size: Option<ClusterSize>,
    /// The report on the last paste, if that is about a system whose configuration we don't read. The page then shows no run.
    refused_paste: Option<(ConfigFile, Refusal)>,
    /// The text of the last file, until something else changes.
    pasted: Option<String>,
    /// The one-year forecast from the reader's numbers. `None` until it is computed.
    year: Option<ForecastTexts>,
    forecasting: Option<Work<ForecastTexts>>,
    /// The outcome of the same incident in every other system. Empty until the reader asks for the comparison.
    others: Vec<Outcome>,
    /// The query output that the reader pasted. `Some` while the page checks their own server instead of simulating one.
    server_output: Option<String>,
}

impl Default for Page {
    fn default() -> Self {
        Page::new("")
    }
}

impl Tool for Page {
    fn go_to(&mut self, address: &str) {
        *self = Page::new(address);
    }

    fn address(&self) -> String {
        let check = if self.server_output.is_some() { "&check=postgresql" } else { "" };
        self.trial.address() + check
    }

    fn use_control(&mut self, name: &str, value: &str) -> Option<Command> {
        match name {
            "copy-text" => return Some(Command::Copy(value.into())),
            "check" => {
                self.server_output = (value == "open").then(String::new);
                return Some(Command::Focus("h1"));
            }
            "output" => self.server_output = Some(value.into()),
            "paste" => {
                self.paste(value);
                return self.refused_paste.as_ref().map(|_| Command::Focus("h1"));
            }
            "back" => {
                (self.refused_paste, self.pasted) = (None, None);
                return Some(Command::Focus("h1"));
            }
            _ => self.apply(name, value),
        }
        None
    }

    fn work(&mut self) -> bool {
        let Some(work) = &mut self.forecasting else { return false };
        if self.year.is_some() {
            return false;
        }
        self.year = work.advance();
        true
    }

    fn elements(&self) -> Vec<Element> {
        if let Some(output) = &self.server_output {
            return own_server::screen(output);
        }
        if let Some((file, refusal)) = &self.refused_paste {
            return paste::refused(file, refusal);
        }
        let (words, run) = match &self.outcome {
            Ok(outcome) => (outcome.headline(), self.run(outcome)),
            Err(why) => {
                (Headline::new("This can’t be simulated".into(), why.clone()), Element::new("section"))
            }
        };
        let evidence = |footing: &Footing| {
            let sources = Element::new("a")
                .with("href", format!("../evidence/#{}", anchor(footing.system.system().name)));
            tag("p", if footing.is_textbook() { "evidence textbook" } else { "evidence" })
                .child(sources.with_text(footing.sentence()))
        };
        let headline = tag("div", "wrap answer")
            .with("role", "status")
            .children(self.link_problem.clone())
            .child(Element::new("h1").with_text(words.title.to_string()))
            .children(self.paste_warning())
            .child(prose(tag("p", "lede"), &words.second.to_string()))
            .children(words.evidence().into_iter().map(evidence))
            .children(paste::assumptions(&self.assumed))
            .children(self.advice());
        let halves = tag("div", "wrap halves").child(run).child(self.settings());
        let invitation = self.trial.chosen.system().has_status_check().then(own_server::invitation);
        let top = Element::new("div").children(invitation).child(self.for_beginners());
        vec![self.bar(), top, headline, halves, self.year(), self.folds()]
    }
}

fn link_problem(address: &str) -> Option<Element> {
    let problem = Element::new("span").with_text(Trial::problem(address)? + " ");
    let link = |(name, href)| {
        Element::new("a").with("href", href).with_text(format!("Open {name} in the playground"))
    };
    Some(tag("p", "refusal").child(problem).children(Trial::elsewhere(address).map(link)))
}

impl Page {
    pub fn new(address: &str) -> Page {
        let is_check = trial::field(address.trim_start_matches(['#', '?']), "check") == Some("postgresql");
        Page {
            link_problem: link_problem(address),
            server_output: is_check.then(String::new),
            ..Page::of(Trial::read(address))
        }
    }

    fn of(trial: Trial) -> Page {
        let outcome = Outcome::new(trial.clone());
        Page {
            remedy: outcome.as_ref().ok().and_then(Outcome::remedy),
            outcome,
            forecasting: forecasting(&trial),
            trial,
            refusal: None,
            link_problem: None,
            files: Vec::new(),
            assumed: Vec::new(),
            pasted_size: None,
            refused_paste: None,
            pasted: None,
            year: None,
            others: Vec::new(),
            server_output: None,
        }
    }

    /// Applies a control's value. An invalid value only updates the message next to that control.
    fn apply(&mut self, name: &str, value: &str) {
        match self.trial_after_control(name, value).and_then(|trial| trial.refusal().map_or(Ok(trial), Err)) {
            Ok(trial) => {
                let has_others = !self.others.is_empty() || name == "compare";
                let year = self.year.take().filter(|_| trial.is_same_year(&self.trial));
                let mut files = std::mem::take(&mut self.files);
                files.retain(|file| name != "defaults" || file.chosen.system() != trial.chosen.system());
                let is_same = (&trial.chosen, trial.servers) == (&self.trial.chosen, self.trial.servers);
                let assumed = if is_same { std::mem::take(&mut self.assumed) } else { Vec::new() };
                let pasted_size = self.pasted_size.filter(|_| {
                    (trial.chosen.system(), trial.servers) == (self.trial.chosen.system(), self.trial.servers)
                });
                *self = Page { files, assumed, pasted_size, year, ..Page::of(trial) };
                if has_others {
                    self.others = self.trial.in_other_systems();
                }
            }
            Err(why) => self.refusal = Some((name.into(), why)),
        }
    }

    fn paste(&mut self, text: &str) {
        // A press on the button also leaves the field, and both send the text. Reading it again would hide what it has reset.
        if self.pasted.as_deref() == Some(text) {
            return;
        }
        let size = self.pasted_size.or(self.trial.servers.map(ClusterSize::whole));
        let ConfigReport { file, size, mut assumed, refusal } =
            ConfigReport::read(&self.files, text, &self.trial.chosen, size);
        if let Some(refusal) = refusal {
            (self.refused_paste, self.pasted) = (Some((file, refusal)), Some(text.into()));
            return;
        }
        let trial = self.trial.with_pasted(file.chosen.clone()).with_servers(size.map(|size| size.copies));
        if let Some(ClusterSize { copies, .. }) = size.filter(|size| size.copies != trial.server_count()) {
            assumed.push(format!("This page shows only {} of the {copies} copies.", trial.server_count()));
        }
        let mut files = std::mem::take(&mut self.files);
        files.retain_mut(|earlier| {
            earlier.drop_lines_replaced_by(&file);
            !earlier.lines.is_empty()
        });
        files.push(file);
        let pasted_size = size.filter(|size| *size != ClusterSize::USUAL);
        *self = Page { files, assumed, pasted_size, pasted: Some(text.into()), ..Page::of(trial) };
    }

    /// A warning for the headline if the simulation doesn't fully match the pasted files.
    fn paste_warning(&self) -> Option<Element> {
        let Trial { chosen, other, .. } = &self.trial;
        let is_shown = |file: &&ConfigFile| {
            other.iter().chain([chosen]).any(|shown| shown.system() == file.chosen.system())
        };
        let lines = self.files.iter().filter(is_shown).flat_map(|file| &file.lines);
        paste::differences(lines)
    }

    fn trial_after_control(&self, name: &str, value: &str) -> Result<Trial, String> {
        let trial = &self.trial;
        let with = |chosen| Ok(Trial { chosen, ..trial.clone() });
        match name.split_once(' ').unwrap_or((name, "")) {
            ("system", _) => {
                let system = find(value).ok_or("We don’t know this system.")?;
                Ok(trial.switched(system).corrected())
            }
            ("version", _) => with(trial.chosen.in_version(value)?),
            ("what", _) => Ok(trial.with_incident(value).corrected()),
            ("servers", _) => Ok(trial.with_servers(value.parse().ok()).corrected()),
            ("current", _) => Ok(trial.clone().corrected()),
            ("recorded", _) => with(real::recorded_settings(trial).ok_or("This incident has no recording.")?),
            ("defaults", _) => {
                with(SystemConfig::new(trial.chosen.system()).in_version(trial.chosen.version())?)
            }
            ("remedy", _) => with(self.remedy.as_ref().unwrap_or(&trial.chosen).clone()),
            ("alone", _) => Ok(Trial { other: None, ..trial.clone() }),
            ("set", key) => {
                let mut chosen = trial.chosen.clone();
                chosen.set(key, value)?;
                with(chosen)
            }
            ("year", field) => {
                let mut next = trial.clone();
                next.numbers.set(field, value);
                next.year()?;
                Ok(next)
            }
            ("compare", _) => Ok(trial.clone()),
            _ => Err(format!("there is no control {name}")),
        }
    }

    /// Links to the lesson that explains this kind of system, and translates the lesson's terms into the system's.
    fn for_beginners(&self) -> Element {
        let system = self.trial.chosen.system();
        let (lesson, topic) = if system.has_leader() {
            ("../learn/synchronous-or-asynchronous/", "what a leader’s crash can lose")
        } else {
            ("../learn/quorums/", "databases without a leader")
        };
        let link = Element::new("a").with("href", lesson).with_text(format!("the lesson on {topic}"));
        let Words { leader, follower, .. } = system.words;
        let terms = if system.has_leader() && !system.has_pipeline() && leader != Words::OURS.leader {
            format!(" Here the leader is called “{leader}”, and a follower “{follower}”.")
        } else {
            String::new()
        };
        tag("p", "wrap beginners")
            .with_text("This page simulates a failure. New to this? Start with ")
            .child(link)
            .with_text(format!(".{terms}"))
    }

    /// Shows the settings that would have prevented a loss, and their trade-off.
    fn advice(&self) -> Option<Element> {
        let (now, safer) = (&self.trial.chosen, self.remedy.as_ref()?);
        let changed = safer.settings().filter(|setting| safer.get(setting.key) != now.get(setting.key));
        let changes: Vec<String> = changed
            .map(|setting| format!("`{} = {}`", safer.name(setting), safer.get(setting.key)))
            .collect();
        let follower = now.system().words.follower;
        let caveat = safer.caveat(self.trial.server_count());
        let (folded, shown) = if now.system().is_caveat_known() { (caveat, None) } else { (None, caveat) };
        let text = format!(
            "With {}, this run loses no confirmed write. Each write then takes at least one more round trip. {} ",
            joined(&changes),
            shown.unwrap_or_default()
        );
        let lesson =
            Element::new("a").with("href", "../learn/synchronous-or-asynchronous/").with_text("Learn why");
        let apply = button("remedy", "", format!("Wait for a {follower}")).with("class", "primary");
        let caveat = folded
            .map(|text| fold("If you use Patroni for failovers", "", Element::new("p").with_text(text)));
        Some(
            tag("div", "advice")
                .child(apply)
                .child(prose(Element::new("p"), &text).child(lesson))
                .children(caveat),
        )
    }

    fn bar(&self) -> Element {
        let chosen = &self.trial.chosen;
        let system = chosen.system();
        let systems = SYSTEMS.iter().map(|system| (system.id.into(), system.name.into()));
        let versions = system.versions.iter().rev().map(|version| ((*version).into(), (*version).into()));
        let fits =
            |incident: &&Incident| self.trial.servers.is_none_or(|servers| size::fits(incident, servers));
        let incidents =
            system.incidents().filter(fits).map(|incident| (incident.id.into(), title(incident, system)));
        let mut bar = tag("div", "wrap")
            .child(labelled("System", select("system", "System", system.id, systems)))
            .child(select("version", "Version", chosen.version(), versions))
            .child(labelled(
                "What happens",
                select("what", "What happens", self.trial.incident.id, incidents),
            ));
        // Add a button that replays the same failures in a system that behaves differently.
        let next =
            self.trial.other.as_ref().map_or_else(|| compared_with(system), |other| Some(other.system()));
        if let Some(next) = next {
            let verb = if self.trial.other.is_some() { "Back to" } else { "Compare with" };
            let class = if self.trial.other.is_some() || self.remedy.is_some() { "" } else { "primary" };
            let label = format!("{verb} {}", next.name);
            bar = bar.child(button("system", next.id, label).with("class", class));
        }
        tag("div", "tool").with("role", "group").with("aria-label", "Main controls").child(bar)
    }

    fn settings(&self) -> Element {
        let Trial { chosen, other, .. } = &self.trial;
        let (used, unused): (Vec<Row>, Vec<Row>) =
            rows(chosen, other.as_ref()).into_iter().partition(|row| row.has_effect || !row.is_default);
        let is_changed = used.iter().any(|row| !row.is_default);
        let heading =
            tag("div", "cap").child(Element::new("h2").with_text(format!("Settings of {}", chosen.title())));
        let heading =
            if is_changed { heading.child(button("defaults", "", "Reset to defaults")) } else { heading };
        let mut section = tag("section", "settings").child(heading).child(
            Element::new("ul").children(used.iter().map(|row| self.row(row))).children(self.servers()),
        );
        if !unused.is_empty() {
            let names = unused.iter().map(|row| row.name).collect::<Vec<_>>().join(", ");
            let list = Element::new("ul").children(unused.iter().map(|row| self.row(row)));
            section = section.child(fold("Settings without effect here", &names, list));
        }
        if !chosen.system().file.is_empty() {
            // The report on a pasted file says which lines are used, so it is only valid until a setting changes.
            let file = self.files.last().filter(|file| file.chosen == *chosen);
            section = section.child(paste(chosen.system(), file));
        }
        section.child(sources(chosen.system().manual().sources))
    }

    /// The row for the size of the cluster.
    fn servers(&self) -> Option<Element> {
        let count = self.trial.server_count();
        let sizes = quorate_model::util::distinct(size::OFFERED.into_iter().chain([count]));
        let is_possible = |it: &usize| self.trial.with_servers(Some(*it)).server_count() == *it;
        let options: Vec<_> =
            sizes.into_iter().filter(is_possible).map(|it| (it.to_string(), it.to_string())).collect();
        let refusal = self.refusal.as_ref().filter(|(name, _)| name == "servers");
        let texts = Element::new("div")
            .child(Element::new("code").with_text("Servers"))
            .child(Element::new("p").with_text("The number of servers that have the data."))
            .children(
                refusal.map(|(_, why)| tag("p", "refusal").with("role", "alert").with_text(why.clone())),
            );
        (options.len() > 1).then(|| {
            Element::new("li").child(texts).child(select(
                "servers",
                "Servers",
                &count.to_string(),
                options.into_iter(),
            ))
        })
    }

    fn row(&self, row: &Row) -> Element {
        let name = Element::new("code").with_text(row.name);
        let mut texts = Element::new("div").child(name).child(prose(Element::new("p"), &row.effect));
        // Skip the comparison if only one system uses a write pipeline. Their settings don't map onto each other, so none
        // would have a match.
        let has_pipeline = self.trial.chosen.system().has_pipeline();
        let other = self.trial.other.as_ref().filter(|other| other.system().has_pipeline() == has_pipeline);
        if let Some(other) = other {
            let other = other.system().name;
            let wording = match row.counterpart {
                "" if row.has_effect => {
                    format!("None of the {other} settings that we simulate is an exact match.")
                }
                "" => String::new(),
                name => format!("In {other}: {name}"),
            };
            texts = texts.child(tag("p", "soft").with_text(wording));
        }
        let control = format!("set {}", row.key);
        if let Some((_, why)) = self.refusal.as_ref().filter(|(name, _)| *name == control) {
            texts = texts.child(tag("p", "refusal").with("role", "alert").with_text(why.clone()));
        }
        let has_no_counterpart = other.is_some() && row.counterpart.is_empty() && row.has_effect;
        let class = if has_no_counterpart { "new" } else { "" };
        Element::new("li").with("class", class).child(texts).child(field(&control, row))
    }

    fn run(&self, outcome: &Outcome) -> Element {
        let system = self.trial.chosen.system();
        let wide = picture(outcome, 608.0).with("class", "wide");
        let narrow = picture(outcome, 342.0).with("class", "narrow");
        let text = |title: &'static str, text: &str| {
            Element::new("section")
                .child(Element::new("h3").with_text(title))
                .child(prose(Element::new("p"), text))
        };
        let address = outcome.scenario().params();
        let see = Element::new("a")
            .with("href", format!("../play/#{address}"))
            .with_text("See every message in the playground");
        let incident = self.trial.incident.source;
        let story = outcome.runs[0].stories.main();
        let steps = crate::told::pictures(story, &crate::story::Pins::default(), (608.0, 560.0));
        let mut section = tag("section", "run")
            .child(Element::new("h2").with_text(title(self.trial.incident, system)))
            .child(wide)
            .child(narrow)
            .children(outcome.real.as_ref().map(|real| real.notes(&self.trial)))
            .children((!self.trial.is_current()).then(older_version))
            .child(Element::new("h3").with_text(format!("{}, step by step", self.trial.chosen.system_name())))
            .child(steps)
            .child(Element::new("p").child(see));
        if !incident.title.is_empty() {
            section = section.child(sources(&[incident]));
        }
        if let Some(lag) = &outcome.runs[0].lag {
            let chart = |width| lag.chart(width).with("role", "img").with("aria-label", lag.sentence(system));
            section = section
                .child(Element::new("h3").with_text("What your dashboard shows"))
                .child(Element::new("p").with_text(lag.sentence(system)))
                .child(chart(608.0).with("class", "wide"))
                .child(chart(342.0).with("class", "narrow"));
        }
        let scope = tag("div", "scope")
            .child(text("Simulated", system.manual().simulated))
            .child(text("Left out", &system.left_out()));
        section.child(fold("What is simulated, and what is left out", "", scope))
    }

    /// The forecast of yearly losses, with fields for the reader's own numbers.
    fn year(&self) -> Element {
        let heading = Element::new("h2").with_text("A year with your numbers");
        let review = crate::report::link(&self.trial);
        let other_size = self.trial.servers.map(|_| "The forecast is for three servers.".to_owned());
        if let Some(reason) =
            other_size.or_else(|| Some(Forecast::obstacle(&self.trial.scenario(), 0)?.to_string()))
        {
            let text = format!("We can’t forecast a year of {}. {reason}", self.trial.chosen.system().name);
            return tag("section", "wrap year")
                .child(heading)
                .child(Element::new("p").with_text(text))
                .children(review);
        }
        let mut fields = year::fields(&self.trial.numbers);
        if let Some((_, why)) = self.refusal.as_ref().filter(|(name, _)| name.starts_with("year ")) {
            fields = fields.child(tag("li", "refusal").with("role", "alert").with_text(why.clone()));
        }
        let result = year::result(self.year.as_ref(), &self.trial.numbers);
        tag("section", "wrap year").child(heading).child(fields).child(result).children(review)
    }

    fn folds(&self) -> Element {
        let mut folds = tag("div", "wrap folds").child(self.comparison());
        if let Ok(outcome) = &self.outcome {
            let sheet = outcome.table();
            folds = folds.child(fold("All requests as a table", "", table(&sheet)));
        }
        folds
    }

    /// The same incident in every other system of the same kind.
    fn comparison(&self) -> Element {
        let row = |outcome: &Outcome| {
            let run = &outcome.runs[0];
            let system = run.system.system();
            Element::new("tr")
                .child(Element::new("th").child(button("system", system.id, run.system.title())))
                .child(Element::new("td").with_text(summary(run)))
        };
        let content = if self.others.is_empty() {
            button("compare", "", "Run it in all of them")
        } else {
            Element::new("table").child(Element::new("tbody").children(self.others.iter().map(row)))
        };
        fold("The same in other systems", "with their defaults", content)
    }
}

/// The note for a link that keeps the run of an older version of the simulation.
fn older_version() -> Element {
    tag("p", "older")
        .with_text("This link keeps the run of an older simulation, which is further from real servers. ")
        .child(button("current", "", "Use the newest"))
}

/// An incident's title in the system's own terms: "Followers unreachable" becomes "Standbys unreachable".
fn title(incident: &Incident, system: &System) -> String {
    in_words_of(system.words, incident.title)
}

/// The default system to compare with: the first other system of the same kind.
fn compared_with(system: &System) -> Option<&'static System> {
    let is_like = |other: &&&System| other.has_leader() == system.has_leader() && ***other != *system;
    SYSTEMS.iter().find(is_like).copied()
}

/// The task that computes the one-year forecast, if the reader has entered failure rates.
fn forecasting(trial: &Trial) -> Option<Work<ForecastTexts>> {
    let scenario = trial.numbers.has_failures().then(|| trial.year().ok())??;
    Some(Work::new(async move |pace: &Pace| {
        forecast::texts(&scenario, 0, &Forecast::run(&scenario, 0, pace).await)
    }))
}
