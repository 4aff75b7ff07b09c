//! The two Yew apps: the full playground page and the embeddable widget.

mod header;
mod hooks;
mod playground;
mod prefetch;
mod problems;
mod progress;
mod start;
mod toolbar;
mod views_menu;
mod widget;

pub use start::{Mounted, mount, start};
