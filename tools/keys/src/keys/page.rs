//! The page's state, and the answer to the reader's question.

use super::{check::check, form, picture, pinterest, question::Question, traps::Traps};
use crate::{
    picture::Element,
    tool::{
        Command, Tool,
        tags::{button, prose, tag},
    },
};
use quorate_keys::key_lookup::{Encoding, Field, KeyType, Lookup, Refusal, Request, Step, find};
use quorate_model::util::shortened;

pub struct Page {
    question: Question,
    answer: Result<(Request, Lookup), Refusal>,
    traps: Traps,
}

impl Default for Page {
    fn default() -> Self {
        let question = Question::read("");
        Page { answer: answer(&question), question, traps: Traps::new() }
    }
}

fn answer(question: &Question) -> Result<(Request, Lookup), Refusal> {
    let request = question.request()?;
    request.look_up().map(|lookup| (request, lookup))
}

impl Tool for Page {
    fn go_to(&mut self, address: &str) {
        self.question = Question::read(address);
        self.answer = answer(&self.question);
    }

    fn address(&self) -> String {
        self.question.address()
    }

    fn use_control(&mut self, name: &str, value: &str) -> Option<Command> {
        let question = &mut self.question;
        let mut command = None;
        match name {
            "share" => return Some(Command::CopyLink(format!("#{}", question.address()))),
            "copy" => return Some(Command::Copy(check(question, &self.answer.as_ref().ok()?.0).command)),
            "system" => *question = question.switched(find(value)?),
            "add-column" => {
                question.add_column();
                command = Some(Command::Focus(".key-settings .key:not(:has(~ .key)) input"));
            }
            "remove-column" => {
                question.columns.truncate((question.columns.len() - 1).max(1));
                command = Some(Command::Focus("[data-control=add-column]"));
            }
            _ => question.set(name, value),
        }
        self.answer = answer(&self.question);
        command
    }

    fn elements(&self) -> Vec<Element> {
        let invalid = self.answer.as_ref().err().map(|refusal| refusal.field);
        let (headline, lede) = self.headline();
        let answer = tag("div", "wrap answer")
            .with("role", "status")
            .child(Element::new("h1").with_text(headline))
            .child(tag("p", if invalid.is_some() { "lede refusal" } else { "lede" }).with_text(lede));
        let way = self.answer.iter().flat_map(|(request, lookup)| self.way(request, lookup));
        vec![
            form::bar(&self.question, invalid),
            answer,
            form::settings(&self.question, invalid),
            tag("div", "wrap key-way").children(way),
            self.traps.section(&self.question.columns[0].1),
            pinterest::section(&self.question.pin),
        ]
    }
}

impl Page {
    pub(super) fn headline(&self) -> (String, &str) {
        match &self.answer {
            Ok((_, lookup)) => {
                let (before, after) = &lookup.explanation.conclusion;
                let is_random = lookup.placements[0].partition.is_none();
                let lede =
                    if is_random { "An empty key isn’t hashed here." } else { self.question.system.owner };
                (format!("{before} {} {after}", self.key_name()), lede)
            }
            Err(Refusal { field, reason }) => {
                let subject = match field {
                    Field::Key(_) => "the key",
                    Field::Nodes => "the list of nodes",
                    Field::Setting(_) => "the settings",
                };
                (format!("Check {subject}"), reason)
            }
        }
    }

    fn key_name(&self) -> String {
        let name = |(key_type, text): &(KeyType, String)| match key_type.encoding {
            Encoding::Null | Encoding::MinKey | Encoding::MaxKey => key_type.name.into(),
            Encoding::Hash => "your key".into(),
            Encoding::Text | Encoding::Bytes if text.is_empty() => "an empty key".into(),
            Encoding::Text => quoted(text),
            Encoding::Bytes => format!("the bytes {}", shortened(text)),
            _ => shortened(text.trim()),
        };
        match &self.question.columns[..] {
            [column] => name(column),
            columns => format!("({})", columns.iter().map(name).collect::<Vec<_>>().join(", ")),
        }
    }

    /// The steps, the picture, and the command that confirms them.
    fn way(&self, request: &Request, lookup: &Lookup) -> [Element; 2] {
        let steps = tag("ol", "key-steps").children((1..).zip(&lookup.explanation.steps).map(step));
        let check = check(&self.question, request);
        let confirm = tag("div", "key-check")
            .child(Element::new("h2").with_text("Check it yourself"))
            .child(button("copy", "", "Copy").with("aria-label", "Copy the command"))
            .child(Element::new("pre").child(Element::new("code").with_text(check.command)))
            .child(prose(tag("p", "soft"), check.note));
        let pictures = picture::pictures(request, lookup, &self.headline().0);
        [steps, Element::new("div").children(pictures).child(confirm)]
    }
}

/// Adds quotes if a text could be mistaken for a number, or if it would be unclear where it starts and ends.
pub(super) fn quoted(text: &str) -> String {
    let is_plain = !text.is_empty() && !text.contains(char::is_whitespace) && text.parse::<i128>().is_err();
    if is_plain { shortened(text) } else { format!("“{}”", shortened(text)) }
}

fn step((number, step): (u32, &Step)) -> Element {
    Element::new("li")
        .with("data-step", number.to_string())
        .child(Element::new("i").with("aria-hidden", "true").with_text(number.to_string()))
        .child(Element::new("b").with_text(step.title))
        .child(tag("code", "value").with_text(step.result.clone()))
        .child(prose(tag("p", "soft"), &step.rule))
}
