use super::{
    evidence::{Evidence, ORDER_PAGE},
    export,
    result::{self, Sharing},
    source::{Checked, Origin, Source, field, rule_id},
    start,
};
use crate::{
    picture::Element,
    tool::{Command, Tool, Work, paste::FOCUS_QUESTION},
};
use quorate_recorded::recorded::{Finding, judge};
use std::{cell::Cell, rc::Rc};

const FOCUS_HEADLINE: Command = Command::Focus("h1");

#[derive(Default)]
pub struct Page {
    /// The last history that had any operations.
    whole: Option<Checked>,
    /// The same history filtered to a single key, if the reader chose one.
    one_key: Option<Checked>,
    /// The last input, if it was rejected for having no operations.
    refused: Option<Checked>,
    job: Option<Job>,
    is_pasting: bool,
    /// The id of the guarantee that the reader chose, or empty.
    rule: String,
    /// The index of the first operation shown from the valid ordering. `None` if the ordering isn't shown.
    order_from: Option<usize>,
    sharing: Sharing,
}

struct Job {
    work: Work<Checked>,
    address: String,
    /// The number of operations, once the text has been parsed.
    operations: Rc<Cell<Option<usize>>>,
    is_for_one_key: bool,
}

impl Page {
    fn check(&mut self, source: Source) {
        let (operations, address) = (Rc::new(Cell::new(None)), source.address(&self.rule));
        let counted = Rc::clone(&operations);
        let work = Work::new(async move |pace| source.check(&counted, pace).await);
        self.start(Job { work, address, operations, is_for_one_key: false });
    }

    fn check_key(&mut self, index: &str) -> Option<()> {
        let whole = self.whole.as_ref()?;
        let key = whole.report.keys.get(index.parse::<usize>().ok()?)?;
        let (source, mut recording) = (whole.source.clone(), whole.recording.clone());
        recording.operations.retain(|operation| operation.key == key.key);
        let operations = Rc::new(Cell::new(Some(key.operations)));
        self.rule = rule_id(whole.report.verdicts.first()?.rule).into();
        let address = source.address(&self.rule);
        let work = Work::new(async move |pace| {
            let report = judge(&recording, pace).await;
            Checked { source, recording, report }
        });
        self.start(Job { work, address, operations, is_for_one_key: true });
        Some(())
    }

    /// Starts a job and runs its first slice of work. That finishes a small history, so the progress screen never appears.
    fn start(&mut self, job: Job) {
        self.job = Some(job);
        self.work();
    }

    fn open(&mut self, source: Source) {
        self.rule.clear();
        self.check(source);
    }

    fn shown(&self) -> Option<Evidence<'_>> {
        let checked = self.one_key.as_ref().or(self.whole.as_ref())?;
        Some(Evidence::new(checked, checked.verdict(&self.rule)?, self.order_from))
    }

    fn share(&mut self, step: &str) -> Option<Command> {
        let evidence = self.shown()?;
        let (sharing, command) = match (step, evidence.checked.source.origin) {
            ("ask", Origin::Pasted) => {
                (export::link(&evidence).map_or_else(Sharing::Refused, |_| Sharing::Asking), FOCUS_QUESTION)
            }
            ("ask", _) => (Sharing::Closed, Command::CopyLink(format!("#{}", self.address()))),
            ("copy", _) => (Sharing::Closed, Command::CopyLink(export::link(&evidence).ok()?)),
            _ => (Sharing::Closed, Command::Focus("[data-control=share]")),
        };
        self.sharing = sharing;
        Some(command)
    }

    fn move_in_order(&mut self, direction: &str) -> Option<()> {
        let Finding::Passed { order } = &self.shown()?.verdict.finding else { return None };
        let last_page = order.len().checked_sub(1)? / ORDER_PAGE * ORDER_PAGE;
        self.order_from = match (direction, self.order_from) {
            ("earlier", Some(from)) => Some(from.saturating_sub(ORDER_PAGE)),
            ("later", Some(from)) => Some((from + ORDER_PAGE).min(last_page)),
            (_, Some(_)) => None,
            (_, None) => Some(0),
        };
        Some(())
    }
}

impl Tool for Page {
    fn go_to(&mut self, address: &str) {
        if let Some(source) = Source::of_address(address) {
            self.rule = field(address, "check").unwrap_or_default();
            return self.check(source);
        }
        // The browser's Back button must not throw away what the reader pasted.
        let is_pasted = |checked: &Checked| matches!(checked.source.origin, Origin::Pasted);
        (self.job, self.is_pasting) = (None, !self.whole.as_ref().is_some_and(is_pasted));
    }

    fn address(&self) -> String {
        match (&self.job, &self.whole) {
            (Some(job), _) => job.address.clone(),
            (None, Some(whole)) if !self.is_pasting => whole.source.address(&self.rule),
            _ => String::new(),
        }
    }

    fn use_control(&mut self, name: &str, value: &str) -> Option<Command> {
        self.sharing = Sharing::Closed;
        match name {
            "paste" | "read" if !value.trim_ascii().is_empty() => {
                self.open(Source::new(Origin::Pasted, value));
            }
            "sample" | "source" => self.open(Source::of_sample(value)?),
            "type" | "initial" | "nil" | "strict-nil" => {
                let mut source = self.whole.as_ref()?.source.clone();
                source.set_option(name, value);
                self.check(source);
            }
            "check" => (self.rule, self.one_key, self.order_from) = (value.into(), None, None),
            "key" => self.check_key(value)?,
            "order" => self.move_in_order(value)?,
            "screen" => (self.is_pasting, self.refused) = (value == "paste", None),
            "cancel" => self.job = None,
            "share" => return self.share(value),
            "download" => return export::download(&self.shown()?, value),
            _ => return None,
        }
        ["paste", "read", "sample", "key", "strict-nil", "screen", "cancel"]
            .contains(&name)
            .then_some(FOCUS_HEADLINE)
    }

    fn work(&mut self) -> bool {
        let Some(job) = &mut self.job else { return false };
        let Some(checked) = job.work.advance() else { return true };
        self.is_pasting = checked.report.verdicts.is_empty();
        if self.is_pasting {
            self.refused = Some(checked);
        } else if job.is_for_one_key {
            self.one_key = Some(checked);
        } else {
            (self.whole, self.one_key, self.refused) = (Some(checked), None, None);
        }
        (self.job, self.order_from) = (None, None);
        true
    }

    fn elements(&self) -> Vec<Element> {
        match (&self.job, self.whole.as_ref().zip(self.shown())) {
            (Some(job), _) => result::progress(job.operations.get()),
            (None, Some((whole, evidence))) if !self.is_pasting => {
                result::screen(whole, &evidence, self.sharing)
            }
            _ => start::screen(self.refused.as_ref(), self.whole.is_some()),
        }
    }
}
