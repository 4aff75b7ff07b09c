//! Lines that are valid as they are, but that mean something else next to the other lines of their text.

use super::{Outline, WrittenSetting, analysis::Analysis};
use crate::{
    failure_detector::Detector,
    parse::rows::Row,
    plot::plot_line,
    remark::plain,
    scenario::{Action, Family, Flow, Keyspace, PlotLine, Scenario, key, setting},
};
use alloc::{format, string::String, vec::Vec};

/// The systems that have another name with several leaders.
const WITH_SEVERAL_LEADERS: [(&str, &str); 2] = [("mysql", "mysql-ring"), ("mariadb", "mariadb-ring")];

/// True if `consistency level` means the levels of a scenario's requests. Otherwise it only says what the racks are judged by.
pub fn has_levels(scenario: &Scenario) -> bool {
    (scenario.has_requests() || scenario.asks())
        && scenario.experiment().traits().family == Family::Leaderless
}

/// The rows as they are meant. `None` if that changes nothing.
pub(super) fn meant(rows: &[Row], analysis: &Analysis) -> Option<Vec<Row>> {
    let (scenario, outline) = (&analysis.scenario, &analysis.outline);
    let sets = |key: &str| outline.settings.iter().any(|setting| (setting.key, setting.digit) == (key, ""));
    let is_alone = scenario.setup_count() == 1;
    let means_both_levels = has_levels(scenario) && ![key::WL, key::RL, key::W, key::R].into_iter().any(sets);
    let has_several_leaders = sets(key::REPL) && is_alone && scenario.experiment().traits().has_leader_per_dc;
    // Riak's quorums are shares of `n_val`, so they follow the number of copies.
    let is_plain_riak =
        is_alone && outline.shared(key::SYS).is_some_and(|system| plain(&system.raw) == "riak");
    // Without its tool for failovers, a real system also lacks whatever else that tool does.
    let system = scenario.modes()[0].system.as_ref().filter(|_| is_alone);
    let means_no_tool = scenario.get(setting::DETECT) == Detector::None
        && system
            .is_some_and(|chosen| chosen.get("fo") != "none" && chosen.clone().set("fo", "none").is_ok());
    let replacement = |setting: &WrittenSetting, row: &Row| {
        let value = &setting.raw;
        match plain(&setting.name).as_str() {
            "copies" if is_plain_riak => Some(format!("n_val = {value}")),
            // "failover: manual" has been read as this by now.
            "failure detection" if means_no_tool && row.is_reworded() => Some("Failover = none".into()),
            "consistency level" if means_both_levels => {
                Some(format!("write level: {value}\nread level: {value}"))
            }
            // A written text always has the version, so it keeps its meaning.
            "system" if has_several_leaders => {
                let (_, other) = WITH_SEVERAL_LEADERS.iter().find(|(id, _)| *id == plain(value))?;
                Some(format!("system: {other}"))
            }
            _ => None,
        }
    };
    let of_settings = |row: &Row| {
        let settings = || outline.settings.iter().filter(|setting| setting.line == row.number);
        settings().find_map(|setting| replacement(setting, row))?;
        let line = |setting| {
            replacement(setting, row).unwrap_or_else(|| format!("{}: {}", setting.name, setting.raw))
        };
        Some(settings().map(line).collect::<Vec<_>>().join("\n"))
    };
    let levels: Vec<(&PlotLine, &Flow)> = rows
        .iter()
        .filter(|row| sets_level(row, outline))
        .filter_map(|row| even_flow(row, outline))
        .collect();
    let change = |row: &Row| of_settings(row).or_else(|| ended_flow(even_flow(row, outline)?, &levels));
    let changes: Vec<(usize, String)> =
        rows.iter().enumerate().filter_map(|(at, row)| Some((at, change(row)?))).collect();
    let mut meant = (!changes.is_empty()).then(|| rows.to_vec())?;
    for (at, lines) in changes {
        meant[at].reword(&lines);
    }
    Some(meant)
}

/// True for "traffic is 2000 reads/s", which replaces the traffic before it. Our own "all keys get" adds to that.
pub fn sets_level(row: &Row, outline: &Outline) -> bool {
    row.is_reworded() && even_flow(row, outline).is_some() && !row.says("all keys")
}

/// The flow to all keys that a row describes.
fn even_flow<'a>(row: &Row, outline: &'a Outline) -> Option<(&'a PlotLine, &'a Flow)> {
    outline.plot_in(row.number).find_map(|line| match &line.action {
        Action::Gets(flow @ Flow { keys: Keyspace::All, .. }) => Some((line, flow)),
        _ => None,
    })
}

/// A flow to all keys, with the end that a later one of `levels` gives it.
fn ended_flow((line, flow): (&PlotLine, &Flow), levels: &[(&PlotLine, &Flow)]) -> Option<String> {
    let lasting =
        levels.iter().filter(|(_, level)| level.is_write == flow.is_write && level.lasts_ns.is_none());
    let end_ns = lasting.map(|(level, _)| level.at_ns()).filter(|at_ns| *at_ns > line.at_ns()).min()?;
    let action = Action::Gets(Flow { lasts_ns: Some(end_ns - line.at_ns()), ..flow.clone() });
    line.end_ns()
        .is_none_or(|own_ns| own_ns > end_ns)
        .then(|| plot_line(&PlotLine { when: line.when, action }, 0))
}
