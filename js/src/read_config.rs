//! `readConfig`: the settings in a configuration file, as the page “Real systems” reads them.

use crate::call::{Answer, answer, read_optional, read_output};
use crate::error::{ApiError, ErrorCode, nearest};
use crate::read_cluster::ClusterOutput;
use crate::value::Value;
use quorate_model::real_systems::{ClusterSize, ConfigReport, LineEffect, SYSTEMS, SystemConfig, find};
use quorate_model::util::either;
use serde::{Deserialize, Serialize};
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// It has no system and no events, so nothing runs.
const EMPTY: &str = "v=2&s=blank";

/// The options of `readConfig`.
#[derive(Deserialize, Tsify)]
pub struct ReadConfigOptions {
    /// The system to look for first, such as `kafka`. `postgresql` by default. A text that only fits another system is read as that one.
    #[tsify(optional)]
    system: Option<String>,
}

/// The result of `readConfig`.
#[derive(Serialize, Tsify)]
pub struct ConfigReading {
    /// A crash of the system with this size, version, failover and these settings, for `run`, the playground and the page “Real systems”.
    /// If the text is about a system whose configuration we don't read, it is the empty scenario, and `problems` says which.
    address: String,
    /// The settings that the simulation follows, including those that have their default.
    used: Vec<ConfigSetting>,
    /// All other settings.
    ignored: Vec<ConfigSetting>,
    /// The reasons why the simulation may not match the real servers.
    problems: Vec<ConfigProblem>,
    /// A sentence for each fact that the run needs, and that the text doesn't give.
    assumed: Vec<String>,
}

/// A setting in the text.
#[derive(Serialize, Tsify)]
pub struct ConfigSetting {
    /// The line number, starting at 1.
    line: usize,
    /// The server's name for it, with its whole path, in lower case and with `_` for `-`. `servers`, `version` and `failover` are ours.
    name: String,
    value: String,
    /// Empty if there is nothing to explain.
    note: String,
}

/// A line that matters but isn't simulated as written, or a text without any setting that we know.
#[derive(Serialize, Tsify)]
pub struct ConfigProblem {
    /// Null if it concerns the whole text.
    line: Option<usize>,
    message: String,
}

/// Reads a server's configuration file, a Compose file, Kubernetes resources or the values of a Helm chart, up to 1 MiB.
///
/// ```js
/// readConfig("KAFKA_MIN_INSYNC_REPLICAS=2", { system: "kafka" }).used[0].name // → "min.insync.replicas"
/// ```
#[wasm_bindgen(js_name = readConfig)]
pub fn read_config(text: Ts<ClusterOutput>, options: Option<Ts<ReadConfigOptions>>) -> Answer<ConfigReading> {
    answer(read_output(text).and_then(|text| read(&text.0, &read_optional(options)?)))
}

fn read(text: &str, options: &ReadConfigOptions) -> Result<ConfigReading, ApiError> {
    let ids: Vec<&str> = SYSTEMS.iter().filter(|it| !it.file.is_empty()).map(|it| it.id).collect();
    let id = options.system.as_deref().unwrap_or(ids[0]);
    let system = find(id).filter(|it| !it.file.is_empty()).ok_or_else(|| {
        let error =
            ApiError::about(ErrorCode::Word, &Value::Text(id.into()), &format!("is not {}", either(&ids)));
        ApiError { hint: nearest(id, &ids).map(Into::into), ..error.at("system") }
    })?;
    let ConfigReport { file, size, assumed, refusal } =
        ConfigReport::read(&[], text, &SystemConfig::new(system), None);
    let size =
        size.filter(|it| *it != ClusterSize::USUAL).map_or_default(|it| it.address(file.chosen.system()));
    let [system, settings] = file.chosen.address();
    let address = format!("v=2&s=crash-modes&modes=1{size}&sys={system}&set={settings}");
    let address = if refusal.is_none() { address } else { EMPTY.into() };
    let (mut used, mut ignored, mut problems) = (Vec::new(), Vec::new(), Vec::new());
    let nothing = file
        .nothing_recognised()
        .filter(|_| refusal.is_none())
        .map(|it| ConfigProblem { line: None, message: it.into() });
    for line in file.lines {
        if matches!(line.effect, LineEffect::Unsupported | LineEffect::Wrong | LineEffect::Unknown) {
            problems.push(ConfigProblem {
                line: Some(line.number),
                message: format!("{}: {}", line.name, line.note),
            });
        }
        let list = if matches!(line.effect, LineEffect::Used | LineEffect::Default) {
            &mut used
        } else {
            &mut ignored
        };
        list.push(ConfigSetting { line: line.number, name: line.name, value: line.value, note: line.note });
    }
    problems.extend(nothing);
    Ok(ConfigReading { address, used, ignored, problems, assumed })
}
