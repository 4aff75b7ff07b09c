//! Translates the names in `synchronous_standby_names` into simulated nodes.

use super::Fate;
use crate::util::{NodeId, either};
use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};

/// The value that waits for `count` of all standbys.
pub(super) fn among_all(method: &str, count: &str) -> String {
    if count == "0" { String::new() } else { format!("{} {count} (*)", method.to_ascii_uppercase()) }
}

/// `ANY 1` and the names.
fn parts(value: &str) -> (&str, Vec<&str>) {
    let (method, list) = value.split_once('(').unwrap_or(("", value));
    let names = list.trim_end().trim_end_matches(')').split(',').map(|name| name.trim().trim_matches('"'));
    (method.trim(), names.filter(|name| !name.is_empty()).collect())
}

/// Gives the first two of any names to the two simulated standbys.
pub(super) fn fitted(value: &str) -> (String, Fate) {
    let (method, names) = parts(value);
    let word = method.trim_end_matches(|c: char| c.is_ascii_digit());
    let count = method[word.len()..].parse().unwrap_or(1_u32);
    let is_any = names.contains(&"*");
    let list = match names.len() {
        0 => return (String::new(), Fate::Read),
        _ if names.iter().all(|name| matches!(*name, "n2" | "n3" | "*")) => names.join(", "),
        _ if is_any => "*".into(),
        1 => "n2".into(),
        _ => "n2, n3".into(),
    };
    if count > 1 && names.len() > 2 || count > 2 && is_any {
        let difference = "The simulated cluster has two standbys, so here writes wait for both.";
        return (format!("{word} 2 ({list})"), Fate::Differs(difference.into()));
    }
    let fate = if names.len() > 2 {
        Fate::Noted("The simulated cluster has only the first two standbys.")
    } else {
        Fate::Read
    };
    (format!("{method} ({list})"), fate)
}

/// Replaces the names in `ANY 1 (pg2, "pg-3")` with our node ids: `ANY 1 (n2, n3)`.
pub(super) fn among(value: &str, nodes: &[(NodeId, &str)]) -> Result<String, String> {
    let (method, names) = parts(value);
    let mut ids = Vec::new();
    for name in names {
        if name == "*" {
            ids.push(name.to_string());
            continue;
        }
        let is_named = |(id, known): &&(NodeId, &str)| {
            known.eq_ignore_ascii_case(name) || id.to_string().eq_ignore_ascii_case(name)
        };
        let node = nodes.iter().find(is_named).ok_or_else(|| absent(name, nodes))?;
        ids.push(node.0.to_string());
    }
    Ok(if ids.is_empty() { String::new() } else { format!("{method} ({})", ids.join(", ")).trim().into() })
}

/// The error for an unknown standby: `s3 is not in the simulated cluster. Choose s1 or s2.`
fn absent(name: &str, nodes: &[(NodeId, &str)]) -> String {
    let known: Vec<&str> = nodes.iter().skip(1).map(|(_, name)| *name).take(4).collect();
    let choices = if known.is_empty() { "*".into() } else { either(&known) };
    format!("{name} is not in the simulated cluster. Choose {choices}.")
}
