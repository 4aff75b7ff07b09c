//! The parts of the playground's frame that its views can use.

use crate::views::DrawerContents;
use quorate_figures::Shared;
use std::cell::RefCell;
use yew::prelude::*;

/// A tab of the drawer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Tab {
    Settings,
    Events,
    Text,
    Why,
    Key,
}

impl Tab {
    pub(super) const ALL: [Tab; 5] = [Tab::Settings, Tab::Events, Tab::Text, Tab::Why, Tab::Key];

    pub(super) const fn label(self) -> &'static str {
        match self {
            Tab::Settings => "Settings",
            Tab::Events => "Events",
            Tab::Text => "Text",
            Tab::Why => "Why",
            Tab::Key => "Key",
        }
    }
}

#[derive(Clone, PartialEq)]
pub(crate) struct Frame {
    /// `None` while the drawer is closed.
    pub(crate) tab: Option<Tab>,
    /// `None` until they have loaded.
    pub(crate) contents: Option<&'static DrawerContents>,
    /// Where the first and the second view put their part of that tab.
    pub(crate) slots: [NodeRef; 2],
    /// The first view leaves the page's title here.
    pub(crate) title: Shared<RefCell<String>>,
    pub(crate) is_presenting: bool,
}

impl Frame {
    /// The open tab, once its contents have loaded.
    pub(crate) fn open(&self) -> Option<(Tab, &'static DrawerContents)> {
        self.tab.zip(self.contents)
    }
}
