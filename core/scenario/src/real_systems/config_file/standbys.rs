//! Translates the names in `synchronous_standby_names` into simulated nodes.

use super::fitting::Fitting;
use crate::{
    real_systems::StandbyNames,
    util::{NodeId, either, limit},
};
use alloc::{
    format,
    string::{String, ToString},
    vec::Vec,
};

/// The standbys of a run.
#[derive(Clone, Copy)]
pub(super) enum Standbys<'a> {
    /// This number of standbys. They get their names in the order of the list.
    Unnamed(usize),
    /// The servers with their names, the leader first.
    Named(&'a [(NodeId, &'a str)]),
}

impl Standbys<'_> {
    /// If nothing else gives the size of the cluster, it is large enough for the standbys that commits wait for.
    pub(super) fn for_run(fitting: &mut Fitting) -> Self {
        if let Some(setting) = fitting.setting("synchronous_standby_names").filter(|_| fitting.size.is_none())
        {
            let StandbyNames { count, names, .. } = StandbyNames::read(&setting.value);
            let standbys = names.len().max(count);
            if standbys > 2 {
                fitting.resize(standbys + 1, setting.line);
            }
        }
        Standbys::Unnamed(fitting.size.map_or(2, |size| size.copies - 1))
    }

    /// The value with our names, such as `ANY 1 (n2, n3)`, and how the run then differs.
    pub(super) fn value(self, real: &str) -> Result<(String, Option<String>), String> {
        let StandbyNames { is_any, count, names } = StandbyNames::read(real);
        let ids: Vec<String> = match self {
            _ if names.is_empty() => return Ok((String::new(), None)),
            Standbys::Named(nodes) => names.iter().map(|name| id(name, nodes)).collect::<Result<_, _>>()?,
            Standbys::Unnamed(standbys) if names.contains(&"*") || standbys == 0 => ["*".into()].into(),
            Standbys::Unnamed(standbys) => (2..)
                .take(names.len().min(standbys).min(limit::STANDBYS))
                .map(|at| format!("n{at}"))
                .collect(),
        };
        let difference = match self {
            Standbys::Unnamed(standbys) if count > standbys => Some(format!(
                "Commits wait for more standbys than the text has ({standbys}), so here they hang."
            )),
            _ if ids[0] != "*" && ids.len() < names.len() => {
                Some(format!("The run has only the first {} of these standbys.", ids.len()))
            }
            _ => None,
        };
        Ok((format!("{} {count} ({})", if is_any { "ANY" } else { "FIRST" }, ids.join(", ")), difference))
    }
}

fn id(name: &str, nodes: &[(NodeId, &str)]) -> Result<String, String> {
    let is_named = |(id, known): &&(NodeId, &str)| {
        known.eq_ignore_ascii_case(name) || id.to_string().eq_ignore_ascii_case(name)
    };
    match nodes.iter().find(is_named) {
        _ if name == "*" => Ok(name.into()),
        Some((id, _)) => Ok(id.to_string()),
        None => {
            let known: Vec<&str> = nodes.iter().skip(1).map(|(_, name)| *name).take(4).collect();
            let choices = if known.is_empty() { "*".into() } else { either(&known) };
            Err(format!("{name} is not in the simulated cluster. Choose {choices}."))
        }
    }
}
