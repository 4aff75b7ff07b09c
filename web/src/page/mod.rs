//! The two Yew apps: the full playground page and the embeddable widget.

mod address;
mod challenge;
mod drawer;
mod frame;
mod header;
mod hooks;
mod picture_menu;
mod playground;
mod prefetch;
mod present;
mod problems;
mod progress;
mod start;
mod text;
mod widget;

pub(crate) use frame::{Frame, Tab};
pub use start::{has_panicked, start};
pub use widget::{Mounted, address_of, load_settings, load_widgets, mount, warnings_of};
