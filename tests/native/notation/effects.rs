//! Every line has an effect or gets a warning. This adds each setting to a text of each kind.

use super::scenario;
use quorate_figures::{
    Shared, catalog,
    picture::{Palette, to_svg},
};
use quorate_model::{
    results::Run,
    scenario::{SETTINGS, Scenario, Setting, preset},
};
use quorate_notation::notation::from_text;

const EVENTS: &str =
    "at 400 ms Ann writes x = 1 / at 450 ms n2 crashes / at 500 ms Ann reads x / run for: 900 ms";
/// Settings that every view has, or that are about the page.
const ANYWHERE: [&str; 5] = ["Nodes", "Run", "Real systems", "Page", "Forecast"];
const CLUSTER: &str = "Partitions, Replicas, Keys";
const RUN: &str = "Network and disks, Clients";

/// Each text with what its simulation reads: headings of the table of settings, and single keys.
fn texts() -> Vec<(String, String)> {
    [
        ("view: ring".into(), CLUSTER.into()),
        ("view: racks / racks: 3".into(), format!("{CLUSTER}, wl, rl")),
        ("view: quorum".into(), format!("{CLUSTER}, w, r, wl, rl")),
        ("view: stale / trials: 1000".into(), format!("{CLUSTER}, {RUN}, Stale reads, w, r, wl, rl")),
        (format!("replication: leader / {EVENTS}"), format!("{CLUSTER}, {RUN}, With a leader")),
        (format!("replication: leaderless / {EVENTS}"), format!("{CLUSTER}, {RUN}, Without a leader")),
        (
            format!("replication: multi / data centres: 3 / {EVENTS}"),
            format!("{CLUSTER}, {RUN}, Several leaders, ack, detect, beat, conflict"),
        ),
        (format!("replication: raft / {EVENTS}"), format!("{CLUSTER}, {RUN}, Raft, keep, once, beat")),
        (
            "view: load / run for: 10 s".into(),
            format!("{CLUSTER}, {RUN}, Hot spots, Moving data, reads, r, rl, read"),
        ),
        ("view: commit".into(), "Transactions".into()),
        ("view: merging".into(), "Merging".into()),
        ("view: clocks".into(), "Clocks".into()),
    ]
    .map(|(text, reads): (String, String)| (text.replace(" / ", "\n"), reads))
    .into()
}

/// A value that is not the default: one from an example, or else one from the documentation.
fn other_value(setting: &Setting, examples: &[Scenario]) -> Option<String> {
    let documented = setting.values().split(['`', ' ']).map(String::from).collect::<Vec<_>>();
    let is_valid = |value: &String| {
        *value != setting.default && from_text(&format!("{}: {value}", setting.key)).scenario.is_some()
    };
    examples.iter().map(|it| it.setting(setting.key)).chain(documented).find(is_valid)
}

fn shown(scenario: &Scenario) -> String {
    let (view, run) = (catalog::shown_views(scenario).next().expect("a view"), Run::new(scenario.clone()));
    if let Err(obstacle) = (view.check)(&run) {
        return format!("{obstacle:?}");
    }
    let results = catalog::results_for(Shared::new(run));
    let (headline, picture) = ((view.headline)(&results), (view.picture)(&results, 700.0));
    format!("{} {} {:?}", headline.title, headline.second, picture.map(|it| to_svg(&it, Palette::Light)))
}

#[test]
fn a_setting_is_read_by_the_simulation_or_gets_a_warning_and_then_changes_nothing() {
    let examples: Vec<Scenario> = preset::all().map(preset::Example::scenario).collect();
    let settings = SETTINGS.iter().filter(|setting| !ANYWHERE.contains(&setting.group));
    let lines: Vec<_> = settings.filter_map(|it| Some((it, other_value(it, &examples)?))).collect();
    assert!(lines.len() > 150, "{}", lines.len());
    let (mut faults, mut warned) = (Vec::new(), 0);
    for (text, reads) in texts() {
        let before = shown(&scenario(&text));
        for (setting, value) in &lines {
            let reading = from_text(&format!("{}: {value}\n{text}", setting.key));
            let Some(scenario) = reading.scenario else { continue };
            let warning = reading.warnings.iter().find(|it| it.line == 1);
            let is_read = reads.split(", ").any(|it| it == setting.group || it == setting.key);
            let fault = match warning.map(|it| it.message.contains("no effect")) {
                Some(true) if shown(&scenario) != before => "has an effect, but a warning",
                None if !is_read && shown(&scenario) == before => "has no effect, and no warning",
                _ => "",
            };
            warned += usize::from(warning.is_some());
            faults.extend(
                (!fault.is_empty()).then(|| format!("{}: {value} {fault}, in {:.20}", setting.key, text)),
            );
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    assert!(warned > 1_000, "{warned}");
}
