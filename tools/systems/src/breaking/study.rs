//! The page's long-running work: the main search, then finding settings that prevent its story, then a new search with each of
//! those settings.

use super::{
    fairness::{lacks_failover, with_time_for_failover},
    replay::Replay,
    words::strands_writes,
};
use crate::tool::Work;
use quorate_model::{
    search::{Bounds, Price, Question, Remedy, Report, remedies, remedy_pairs, search, worth},
    util::{OrderBy, Pace},
};
use std::{
    cell::{Ref, RefCell},
    rc::Rc,
};

pub(super) struct Study {
    pub(super) question: Question,
    report: Rc<RefCell<Report>>,
    task: Option<Task>,
    /// Why the question can't be searched.
    pub(super) refusal: Option<String>,
    pub(super) was_cancelled: bool,
    /// The run without added failures. `None` until the search has ended.
    pub(super) calm: Option<Replay>,
    /// The story, once the search has ended.
    pub(super) found: Option<Replay>,
    /// If no violation was found, a shortest story that leaves an acknowledged write only on nodes that are down.
    pub(super) stranded: Option<Replay>,
    /// `None` until the settings have been tried.
    pub(super) cures: Option<Vec<Cure>>,
    pub(super) tries_pairs: bool,
    /// True if the search has ended, and its runs can't show what a failover does.
    pub(super) lacks_failover: bool,
    /// The price of the question's own settings.
    pub(super) price: Option<Price>,
}

pub(super) struct Cure {
    pub(super) remedy: Remedy,
    pub(super) replay: Replay,
    /// The result of searching again with this remedy. `None` until that search has ended.
    pub(super) others: Option<Report>,
    /// True if the search with this remedy can't show what a failover does.
    pub(super) lacks_failover: bool,
}

enum Task {
    Search(Work<Result<Report, String>>),
    Remedies(Work<Vec<Remedy>>),
    /// Repeats the search with the cure at this index.
    Check(usize, Work<Result<Report, String>>),
}

const MAX_CURES: usize = 4;

impl Study {
    pub(super) fn new(question: Question) -> Self {
        let report = Rc::new(RefCell::default());
        let task = Some(Task::Search(searching(question.clone(), Rc::clone(&report))));
        Study {
            question,
            report,
            task,
            refusal: None,
            was_cancelled: false,
            calm: None,
            found: None,
            stranded: None,
            cures: None,
            tries_pairs: false,
            lacks_failover: false,
            price: None,
        }
    }

    pub(super) fn report(&self) -> Ref<'_, Report> {
        self.report.borrow()
    }

    pub(super) const fn is_searching(&self) -> bool {
        matches!(self.task, Some(Task::Search(_)))
    }

    pub(super) const fn is_busy(&self) -> bool {
        self.task.is_some()
    }

    /// Stops all work, but keeps the results so far.
    pub(super) fn cancel(&mut self) {
        if self.is_searching() {
            self.was_cancelled = true;
            self.conclude();
        }
        self.task = None;
    }

    pub(super) fn try_pairs(&mut self) {
        self.tries_pairs = true;
        if self.found.is_some() {
            self.cures = None;
            self.task = self.remedies();
        }
    }

    /// Does a slice of work. Returns false if there was none.
    pub(super) fn advance(&mut self) -> bool {
        match &mut self.task {
            None => return false,
            Some(Task::Search(work)) => {
                if let Some(result) = work.advance() {
                    self.refusal = result.err();
                    self.conclude();
                    self.task = self.remedies();
                }
            }
            Some(Task::Remedies(work)) => {
                if let Some(remedies) = work.advance() {
                    self.cures = Some(choose(&self.question, remedies));
                    self.task = self.check(0);
                }
            }
            Some(Task::Check(index, work)) => {
                if let (index, Some(result)) = (*index, work.advance()) {
                    if let Some(cure) = self.cures.iter_mut().flatten().nth(index) {
                        cure.others = result.ok();
                    }
                    self.task = self.check(index + 1);
                }
            }
        }
        true
    }

    fn conclude(&mut self) {
        let (question, report) = (&self.question, self.report.borrow());
        if self.refusal.is_none() {
            self.calm = Replay::new(question, question.base.clone()).ok();
            self.lacks_failover = lacks_failover(question);
        }
        if let Some(story) = &report.story {
            self.found = Replay::new(question, story.scenario.clone()).ok();
            self.price = Price::of(question, story).ok();
        } else if strands_writes(question.property, &question.base) && !self.lacks_failover {
            let failures = report.levels.iter().find_map(|level| level.undecided_story.as_ref());
            self.stranded =
                failures.and_then(|failures| Replay::new(question, question.with_failures(failures)).ok());
        }
    }

    fn remedies(&self) -> Option<Task> {
        let (question, story, tries_pairs) =
            (self.question.clone(), self.report().story.clone()?, self.tries_pairs);
        Some(Task::Remedies(Work::new(async move |pace: &Pace| {
            if tries_pairs {
                remedy_pairs(&question, &story, pace).await
            } else {
                remedies(&question, &story, pace).await
            }
        })))
    }

    fn check(&self, index: usize) -> Option<Task> {
        let question = self.cures.as_ref()?.get(index)?.remedy.question.clone();
        let question = Question { bounds: Bounds { random_runs: 0, ..question.bounds.clone() }, ..question };
        Some(Task::Check(index, searching(question, Rc::default())))
    }
}

fn searching(question: Question, report: Rc<RefCell<Report>>) -> Work<Result<Report, String>> {
    Work::new(async move |pace: &Pace| search(&question, &report, pace).await)
}

/// Chooses the cures to show. The cheapest value of each setting comes first, so that similar values don't crowd out other
/// settings.
fn choose(question: &Question, mut remedies: Vec<Remedy>) -> Vec<Cure> {
    remedies.order_by_key(worth);
    let setting = |remedy: &Remedy| remedy.changes.first().map(|change| change.key);
    let mut ranked: Vec<(usize, Remedy)> = Vec::new();
    for remedy in remedies {
        let cheaper = ranked.iter().filter(|(_, other)| setting(other) == setting(&remedy)).count();
        ranked.push((cheaper, remedy));
    }
    ranked.order_by_key(|(cheaper, _)| *cheaper);
    let cure = |(_, mut remedy): (usize, Remedy)| {
        remedy.question = with_time_for_failover(&question.base, remedy.question);
        let replay = Replay::new(&remedy.question, remedy.scenario.clone()).ok()?;
        Some(Cure { lacks_failover: lacks_failover(&remedy.question), remedy, replay, others: None })
    };
    ranked.into_iter().filter_map(cure).take(MAX_CURES).collect()
}
