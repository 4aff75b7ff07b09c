//! Patroni reads each setting from one place in its YAML, and silently ignores it elsewhere. From its `config.py`.

use super::{Assignment, System};
use alloc::{format, string::String, vec::Vec};

const SECTIONS: [&str; 19] = [
    "bootstrap",
    "citus",
    "consul",
    "ctl",
    "dcs",
    "etcd",
    "etcd3",
    "exhibitor",
    "kubernetes",
    "log",
    "parameters",
    "postgresql",
    "raft",
    "restapi",
    "slots",
    "standby_cluster",
    "tags",
    "watchdog",
    "zookeeper",
];
/// Operators and charts put Patroni's settings below these keys.
const WRAPPERS: [&str; 2] = ["patroni", "dynamicconfiguration"];

pub(super) const FIRST_START: &str = "Patroni reads bootstrap.dcs only at the cluster’s first start. See patronictl show-config for today’s value.";

/// The sections around a setting, without those of a wrapper.
fn path(entry: &Assignment) -> String {
    let parts: Vec<&str> = entry.section.split('.').collect();
    let parts = parts.rsplit(|part| WRAPPERS.contains(part)).next().unwrap_or_default();
    parts[parts.iter().position(|part| SECTIONS.contains(part)).unwrap_or(parts.len())..].join(".")
}

fn is_patronis(entry: &Assignment, system: &System) -> bool {
    entry.is_yaml
        && system.settings.iter().flat_map(|it| it.names).any(|(_, name)| name.ends_with(" (Patroni)"))
}

/// True below one of Patroni's sections or wrappers.
pub(super) fn has_section(entry: &Assignment, system: &System) -> bool {
    is_patronis(entry, system)
        && entry.section.split('.').any(|it| SECTIONS.contains(&it) || WRAPPERS.contains(&it))
}

/// True for a setting in `bootstrap.dcs`.
pub(super) fn is_for_first_start(entry: &Assignment, system: &System) -> bool {
    is_patronis(entry, system) && path(entry).starts_with("bootstrap.dcs")
}

/// True for the file of one member. The output of `patronictl show-config` has the shared settings at its top level instead.
pub(super) fn is_local_file(entries: &[Assignment]) -> bool {
    entries.iter().any(|entry| {
        let path = path(entry);
        let top = path.split('.').next().unwrap_or_default();
        matches!(top, "bootstrap" | "restapi" | "etcd" | "etcd3" | "consul" | "zookeeper" | "tags")
            || matches!(
                (entry.section.as_str(), entry.name.as_str()),
                ("", "scope" | "name") | ("postgresql", "data_dir" | "listen")
            )
    })
}

/// If Patroni ignores this line, a sentence that says where it belongs. A line without any section may be an excerpt.
pub(super) fn misplaced(
    entry: &Assignment,
    system: &System,
    is_local: bool,
    has_sections: bool,
) -> Option<String> {
    let setting = system.settings.iter().find(|it| entry.is(it)).filter(|_| is_patronis(entry, system))?;
    let home = match entry.name.as_str() {
        "use_pg_rewind" => "postgresql",
        _ if setting.names.iter().any(|(_, name)| name.ends_with(" (Patroni)")) => "",
        _ => "postgresql.parameters",
    };
    let path = path(entry);
    let shared = path.strip_prefix("bootstrap.dcs").or(path.strip_prefix("dcs").filter(|_| !is_local));
    let is_read = match shared {
        Some(rest) => rest.trim_start_matches('.') == home,
        None if path.is_empty() => {
            !is_local && (home.is_empty() || !has_sections || !entry.section.is_empty())
        }
        None => path == home || !is_local && path == "parameters" && home.ends_with("parameters"),
    };
    let place =
        if path.is_empty() { "at the top level of this file".into() } else { format!("under {path}") };
    let cure = if home.is_empty() {
        "Set it with patronictl edit-config".into()
    } else {
        format!("It belongs under {home}")
    };
    (!is_read).then(|| format!("Patroni ignores it {place}. {cure}."))
}
