//! The three views of a cluster. Each is computed when it is first opened, and all use the same rules.

use super::{plan::Planner, review::Review, today::Today};
use crate::{picture::Element, tool::Command};
use quorate_cluster::own_cluster::{Cluster, Rules, Signs};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Tab {
    Today,
    Plan,
    Report,
}

impl Tab {
    pub(super) const ALL: [Tab; 3] = [Tab::Today, Tab::Plan, Tab::Report];

    pub(super) fn named(id: &str) -> Option<Tab> {
        Tab::ALL.into_iter().find(|tab| tab.id() == id)
    }

    pub(super) fn id(self) -> &'static str {
        match self {
            Tab::Today => "today",
            Tab::Plan => "plan",
            Tab::Report => "report",
        }
    }

    pub(super) fn title(self) -> &'static str {
        match self {
            Tab::Today => "Today",
            Tab::Plan => "Plan a change",
            Tab::Report => "Report",
        }
    }
}

pub(super) struct Tabs {
    today: Option<Today>,
    planner: Option<Planner>,
    review: Option<Review>,
    rules: Rules,
    /// The last value of the "If this fails" control, so that it can be restored when `today` is rebuilt.
    failure: Option<String>,
    /// True if the cluster has changed since a tab was last opened.
    pub(super) is_stale: bool,
    pub(super) last: Tab,
    pub(super) playground: Option<String>,
}

impl Tabs {
    pub(super) fn new(cluster: &Cluster) -> Self {
        Tabs {
            today: None,
            planner: None,
            review: None,
            rules: Rules::default(),
            failure: None,
            is_stale: false,
            last: Tab::Today,
            playground: cluster.playground_address(),
        }
    }

    /// Drops the results, but keeps the reader's choices. The cluster must have the same nodes as before.
    fn renew(&mut self, cluster: &Cluster, signs: &Signs) {
        (self.today, self.playground) = (None, cluster.playground_address());
        if let Some(planner) = &mut self.planner {
            planner.renew(cluster);
        }
        if let Some(review) = &mut self.review {
            review.renew(cluster, signs);
        }
    }

    /// Reapplies the chosen failure. A large cluster's racks are only known after some work, so this runs after each slice.
    fn restore_failure(&mut self, cluster: &Cluster) {
        if let Some((today, failure)) = self.today.as_mut().zip(self.failure.as_ref()) {
            today.use_control(cluster, "fail", failure);
        }
    }

    pub(super) fn open(&mut self, tab: Tab, cluster: &Cluster, signs: &Signs, date: &str) {
        if std::mem::take(&mut self.is_stale) {
            self.renew(cluster, signs);
        }
        self.last = tab;
        match tab {
            Tab::Today => {
                self.today
                    .get_or_insert_with(|| Today::with_signs(cluster, signs))
                    .set_rules(cluster, &self.rules);
                self.restore_failure(cluster);
            }
            Tab::Plan => self.planner.get_or_insert_with(|| Planner::new(cluster)).set_rules(&self.rules),
            Tab::Report => {
                let review = self.review.get_or_insert_with(|| Review::with_signs(cluster, signs));
                review.set_today(date);
                review.set_rules(cluster, &self.rules);
            }
        }
    }

    pub(super) fn use_control(
        &mut self,
        tab: Tab,
        cluster: &Cluster,
        name: &str,
        value: &str,
    ) -> Option<Command> {
        match tab {
            Tab::Today => {
                let today = self.today.as_mut()?;
                let command = today.use_control(cluster, name, value);
                self.rules.clone_from(today.rules());
                if name == "fail" {
                    self.failure = Some(value.into());
                }
                command
            }
            Tab::Plan => self.planner.as_mut()?.use_control(cluster, name, value),
            Tab::Report => {
                let review = self.review.as_mut()?;
                let command = review.use_control(cluster, name, value);
                self.rules.clone_from(review.rules());
                command
            }
        }
    }

    pub(super) fn work(&mut self, tab: Tab, cluster: &Cluster) -> bool {
        match tab {
            Tab::Today => {
                let has_worked = self.today.as_mut().is_some_and(|today| today.work(cluster));
                self.restore_failure(cluster);
                has_worked
            }
            Tab::Plan => self.planner.as_mut().is_some_and(|planner| planner.work(cluster)),
            Tab::Report => self.review.as_mut().is_some_and(|review| review.work(cluster)),
        }
    }

    pub(super) fn bar(&self, tab: Tab, cluster: &Cluster) -> Vec<Element> {
        match tab {
            Tab::Today => self.today.iter().flat_map(|today| today.bar(cluster)).collect(),
            Tab::Plan => self.planner.iter().flat_map(|planner| planner.bar(cluster)).collect(),
            Tab::Report => self.review.iter().flat_map(|review| review.bar(cluster)).collect(),
        }
    }

    pub(super) fn elements(&self, tab: Tab, cluster: &Cluster) -> Vec<Element> {
        match tab {
            Tab::Today => self.today.iter().flat_map(|today| today.elements(cluster)).collect(),
            Tab::Plan => self.planner.iter().flat_map(|planner| planner.elements(cluster)).collect(),
            Tab::Report => self.review.iter().flat_map(|review| review.elements(cluster)).collect(),
        }
    }
}
