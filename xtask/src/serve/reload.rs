//! Reloads open pages after each build, with server-sent events.

use std::io::Write;
use std::net::TcpStream;
use std::sync::{Arc, Condvar, Mutex, PoisonError};
use std::time::Duration;

/// The live-reload script for each page. It remembers the build id in the first message, and reloads when a different id arrives.
/// `EventSource` reconnects automatically, so this survives a server restart.
pub(super) const SCRIPT: &str = r#"let build;
new EventSource(new URL("reload", document.currentScript.src)).onmessage = ({ data }) => {
  const [pages, tools] = data.split(" ");
  const latest = document.getElementById("tool") ? tools : pages;
  build ??= latest;
  if (latest !== build) location.reload();
};
"#;

/// The heartbeat interval for idle connections. A failed write tells us that the page was closed, and ends the connection.
const HEARTBEAT: Duration = Duration::from_secs(15);

/// The number of builds so far. The tools are built after the other pages, so they have their own count.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Builds {
    pages: u32,
    tools: u32,
}

/// The build counts, and a condition variable that wakes the pages' connections when a count changes.
#[derive(Clone, Debug, Default)]
pub struct Reloads(Arc<(Mutex<Builds>, Condvar)>);

impl Reloads {
    /// Reloads all open pages, except the tools' pages.
    pub fn reload(&self) {
        self.announce(|builds| builds.pages += 1);
    }

    pub fn reload_tools(&self) {
        self.announce(|builds| builds.tools += 1);
    }

    fn announce(&self, count: impl FnOnce(&mut Builds)) {
        let (build, changed) = &*self.0;
        count(&mut build.lock().unwrap_or_else(PoisonError::into_inner));
        changed.notify_all();
    }

    /// Tells a page about every build until the page is closed.
    pub(super) fn stream(&self, mut page: TcpStream) -> std::io::Result<()> {
        page.write_all(
            b"HTTP/1.1 200 OK\r\nContent-Type: text/event-stream\r\nCache-Control: no-cache\r\n\r\n",
        )?;
        let (build, changed) = &*self.0;
        let mut current = *build.lock().unwrap_or_else(PoisonError::into_inner);
        loop {
            // The process id makes sure that a restarted server counts as a new build.
            let id = std::process::id();
            write!(page, "data: {id}-{} {id}-{}\n\n", current.pages, current.tools)?;
            let seen = build.lock().unwrap_or_else(PoisonError::into_inner);
            let (now, _) = changed
                .wait_timeout_while(seen, HEARTBEAT, |build| *build == current)
                .unwrap_or_else(PoisonError::into_inner);
            current = *now;
        }
    }
}
