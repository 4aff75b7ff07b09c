//! Lines that are valid as they are, but that mean something else next to the other lines of their text.

use super::{Analysis, Meaning, Row};
use crate::notation::{plot_line, remark::plain, token::split_any_comment};
use alloc::{format, string::String, vec::Vec};
use quorate_model::scenario::{Action, Flow, Keyspace, PlotLine, Scenario, key};

/// The systems that have another name with several leaders.
const WITH_SEVERAL_LEADERS: [(&str, &str); 2] = [("mysql", "mysql-ring"), ("mariadb", "mariadb-ring")];

/// True if `consistency level` means the levels of a scenario's requests. Otherwise it only says what the racks are judged by.
pub(in crate::notation) fn has_levels(scenario: &Scenario) -> bool {
    let has_requests =
        scenario.experiment().script_lines().iter().any(|line| line.verb.request_options().is_some());
    (has_requests || scenario.asks()) && scenario.setting(key::REPL) == "leaderless"
}

/// The rows as they are meant. `None` if that changes nothing.
pub(super) fn meant<'a>(rows: &[Row<'a>], analysis: &Analysis) -> Option<Vec<Row<'a>>> {
    let scenario = analysis.reading.scenario.as_ref()?;
    let sets = |key: &str| {
        analysis
            .meanings
            .iter()
            .any(|(_, meaning)| matches!(meaning, Meaning::Field(_, field) if field == key))
    };
    let means_both_levels = has_levels(scenario) && ![key::WL, key::RL, key::W, key::R].into_iter().any(sets);
    let has_several_leaders =
        sets(key::REPL) && scenario.setup_count() == 1 && scenario.experiment().traits().has_leader_per_dc;
    // Riak's quorums are shares of `n_val`, so they follow the number of copies.
    let is_plain_riak = rows
        .iter()
        .filter_map(setting_of)
        .any(|(name, value)| name == "system" && plain(value.trim()) == "riak");
    // Without its tool for failovers, a real system also lacks whatever else that tool does.
    let system = scenario.modes()[0].system.as_ref().filter(|_| scenario.setup_count() == 1);
    let means_no_tool = scenario.setting(key::DETECT) == "none"
        && system
            .is_some_and(|chosen| chosen.get("fo") != "none" && chosen.clone().set("fo", "none").is_ok());
    let lines = |row: &Row<'_>| -> Option<String> {
        let (name, value) = setting_of(row)?;
        match name.as_str() {
            "copies" if is_plain_riak && scenario.setup_count() == 1 => Some(format!("n_val ={value}")),
            // "failover: manual" has been read as this by now.
            "failure detection" if means_no_tool && row.typed != row.read => Some("Failover = none".into()),
            "consistency level" if means_both_levels => {
                Some(format!("write level:{value}\nread level:{value}"))
            }
            // A written text always has the version, so it keeps its meaning.
            "system" if has_several_leaders => WITH_SEVERAL_LEADERS
                .iter()
                .find(|(id, _)| *id == plain(value.trim()))
                .map(|(_, other)| format!("system: {other}")),
            _ => None,
        }
    };
    let change =
        |row: &Row<'_>| lines(row).or_else(|| planned_stop(row)).or_else(|| ended_flow(row, rows, analysis));
    let changes: Vec<(usize, String)> =
        rows.iter().enumerate().filter_map(|(at, row)| Some((at, change(row)?))).collect();
    let mut meant = (!changes.is_empty()).then(|| rows.to_vec())?;
    for (at, lines) in changes {
        meant[at].reword(&lines);
    }
    Some(meant)
}

/// "n2 goes down for maintenance" is no crash.
fn planned_stop(row: &Row<'_>) -> Option<String> {
    let is_planned =
        row.read != row.typed && row.read.contains(" crashes") && row.words().contains(" for maintenance ");
    is_planned.then(|| row.read.trim_start().replace(" crashes", " shuts down"))
}

/// True for "traffic is 2000 reads/s", which replaces the traffic before it. Our own "all keys get" adds to that.
pub(super) fn sets_level(row: &Row<'_>) -> bool {
    row.read != row.typed && row.read.contains("all keys get") && !row.words().contains(" all keys ")
}

fn even_flow<'a>(row: &Row<'_>, analysis: &'a Analysis) -> Option<(&'a PlotLine, &'a Flow)> {
    analysis.meanings.iter().find_map(|(number, meaning)| match meaning {
        Meaning::Plot(lines) if *number == row.number => match &lines[..] {
            [line @ PlotLine { action: Action::Gets(flow @ Flow { keys: Keyspace::All, .. }), .. }] => {
                Some((line, flow))
            }
            _ => None,
        },
        _ => None,
    })
}

/// A flow to all keys, with the end that a later level gives it.
fn ended_flow(row: &Row<'_>, rows: &[Row<'_>], analysis: &Analysis) -> Option<String> {
    let (line, flow) = even_flow(row, analysis)?;
    let levels = rows.iter().filter(|other| sets_level(other)).filter_map(|other| even_flow(other, analysis));
    let lasting = levels.filter(|(_, level)| level.is_write == flow.is_write && level.lasts_ns.is_none());
    let end_ns = lasting.map(|(level, _)| level.at_ns()).filter(|at_ns| *at_ns > line.at_ns()).min()?;
    let action = Action::Gets(Flow { lasts_ns: Some(end_ns - line.at_ns()), ..flow.clone() });
    line.end_ns()
        .is_none_or(|own_ns| own_ns > end_ns)
        .then(|| plot_line(&PlotLine { when: line.when, action }, 0))
}

/// The name and the value of a row that sets something.
fn setting_of<'a>(row: &'a Row<'_>) -> Option<(String, &'a str)> {
    split_any_comment(&row.read).0.split_once([':', '=']).map(|(name, value)| (plain(name), value))
}
