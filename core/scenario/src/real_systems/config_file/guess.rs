//! Finds the system that a text is about.

use super::line::is_name_of;
use crate::real_systems::config_file::Product;
use crate::real_systems::{
    SYSTEMS, System,
    deployment::{Deployment, Fate, Setting},
};

/// True if both systems read the same files, as Redis and Valkey do.
pub(super) fn is_kin(a: &System, b: &System) -> bool {
    let keys = |system: &System| system.config().homes.first().map(|home| home.keys);
    a == b || keys(a).is_some() && keys(a) == keys(b)
}

/// The system that recognizes the most setting names. Among the databases of a Compose file, `before` comes first.
pub(super) fn system(deployment: &Deployment, before: &'static System) -> &'static System {
    let Deployment { servers, shared, members, named, .. } = deployment;
    let shared = || {
        shared
            .iter()
            .filter(|it| !matches!(it.fate, Fate::Ignored(_)) || it.owner.is_some() && servers.is_empty())
    };
    let owners = || {
        servers
            .iter()
            .map(|it| it.system)
            .chain(shared().filter_map(|it| it.owner))
            .chain(named.iter().copied())
    };
    let has_sections = servers.is_empty() && shared().any(|it| !it.section.is_empty());
    let is_present = |system| {
        owners().any(|owner| is_kin(owner, system))
            || !members.is_empty() && system.product() == Product::MongoDb
    };
    let stays = is_present(before);
    let score = |system: &'static System| {
        let servers = || servers.iter().filter(|it| is_kin(it.system, system));
        let own = || {
            let shared = shared().filter(|it| it.owner.is_none_or(|owner| is_kin(owner, system)));
            shared.chain(servers().flat_map(|it| &it.settings))
        };
        let switches =
            |it: &Setting| system.config().switch == Some(&it.name) && it.value.eq_ignore_ascii_case("yes");
        let is_named =
            own().any(|it| it.section.starts_with(system.id) && servers().next().is_none() || switches(it));
        let is_its_image =
            servers().any(|it| it.system == system && it.role.has_data()) || named.contains(&system);
        let count: usize = servers().map(|it| it.count.unwrap_or(1)).sum();
        let known = own().filter(|it| system.settings.iter().any(|setting| is_name_of(setting, it)));
        let is_sign = |it: &&Setting| {
            let config = system.config();
            config.homes.iter().any(|home| home.signs.contains(&&*it.name))
                || config.fixed.iter().any(|fixed| fixed.name == it.name)
        };
        let is_owner = owners().any(|owner| owner == system);
        (
            is_named,
            count,
            is_its_image,
            known.count() + own().filter(is_sign).count(),
            is_present(system),
            system == before,
            is_owner,
        )
    };
    let fits = |system: &&System| {
        !system.file.is_empty()
            && if stays { is_kin(system, before) } else { !has_sections || system.config().has_sections }
    };
    // Ties go to the first system in the list.
    let best = SYSTEMS.iter().copied().filter(fits).rev().max_by_key(|system| score(system));
    // A change of system drops all settings, so it needs a reason.
    best.filter(|system| score(system) > (false, 0, false, 0, false, true, true)).unwrap_or(before)
}
