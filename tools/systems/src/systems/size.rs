//! Runs the general incidents, which are written for three servers, on a cluster of another size.

use quorate_model::real_systems::{Incident, System};

/// The sizes that the page offers. A paste or a link can have others.
pub(super) const OFFERED: [usize; 6] = [1, 2, 3, 4, 5, 7];

/// True if the page can change this system's size. Services that are run by others have their own.
pub(super) const fn is_adjustable(system: &System) -> bool {
    !system.file.is_empty()
}

/// True if the incident and its title make sense with this number of servers. One that a source documents keeps its own cluster.
pub(super) fn fits(incident: &Incident, servers: usize) -> bool {
    let general: &[&str] = match servers {
        1 => &["crash", "return", "power", "blackout"],
        _ => &["crash", "return", "power", "blackout", "cut-off", "split", "follower", "node", "alone"],
    };
    incident.outcome.is_empty() && general.contains(&incident.id)
}

/// The incident's fields of an address. `n3` becomes the last server, and `n2` all between that and the first. An event for servers
/// that don't exist is left out.
pub(super) fn params(incident: &Incident, servers: usize) -> String {
    let names = |word: &str| match word {
        "n2" => (2..servers).map(|at| format!("n{at}")).collect(),
        "n3" => (servers > 1).then(|| format!("n{servers}")).into_iter().collect(),
        _ => vec![word.to_owned()],
    };
    let event = |event: &str| {
        let parts =
            event.split('.').map(|part| part.split('-').flat_map(names).collect::<Vec<_>>().join("-"));
        let parts: Vec<String> = parts.collect();
        parts.iter().all(|part| !part.is_empty()).then(|| parts.join("."))
    };
    let field = |field: &str| match field.split_once('=') {
        Some(("do", script)) => {
            Some(format!("do={}", script.split('_').filter_map(event).collect::<Vec<_>>().join("_")))
        }
        Some(("nodes", _)) => None,
        _ => Some(field.to_owned()),
    };
    let fields: Vec<String> = incident.params.split('&').filter_map(field).collect();
    format!("nodes={servers}&{}", fields.join("&"))
}
