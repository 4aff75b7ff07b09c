//! Runs the checkers that apply to a recording, and describes their results in English.

mod bank;
mod causal;
mod counter;
mod explanation;
mod linearizable;
mod precedence;
mod sequential;
mod session;
mod set;
mod transactions;
mod weaker;
mod witness;

use super::{DataType, Finding, KeyVerdict, Recording, Report, Verdict};
use crate::{
    consistency::isolation::Object,
    trace::TextAt,
    util::{OrderBy, Pace, counted, limit},
};
use alloc::{format, string::String, vec, vec::Vec};

/// Checks every guarantee that applies to the data type.
pub async fn judge(recording: &Recording, pace: &Pace) -> Report {
    if recording.format.is_none() || (recording.operations.is_empty() && recording.skipped_count > 0) {
        return Report::default();
    }
    let mut report = match recording.data_type {
        DataType::Register | DataType::KeyValue | DataType::Lock => {
            linearizable::judge(recording, pace).await
        }
        DataType::Counter => per_key(recording, |key| vec![counter::judge(recording, key)], pace).await,
        DataType::Set => per_key(recording, |key| set::judge(recording, key), pace).await,
        DataType::Bank => per_key(recording, |key| bank::judge(recording, key), pace).await,
        DataType::ListAppend => transactions::judge(recording, Object::List, pace).await,
        DataType::RwRegister => transactions::judge(recording, Object::Register, pace).await,
    };
    if recording.skipped_count > 0 {
        let is_cut = recording.operations.len() > limit::RECORDING_OPERATIONS;
        for verdict in report.verdicts.iter_mut().filter(|verdict| verdict.finding != Finding::Undecided) {
            if is_cut {
                *verdict = Verdict::undecided(verdict.rule, "The history is too long.");
            } else if verdict.is_ok() == Some(false) {
                verdict.sentence += " A line that we left out may be the cause.";
            } else {
                verdict.sentence += " This ignores the lines that we left out.";
            }
        }
    }
    if let Some(line) = recording.suspect_nil_line {
        let caveat = format!(
            " This lets nil match any value, as in Knossos. Line {} reads nil after the register had a value.",
            counted(line.into())
        );
        for verdict in report.verdicts.iter_mut().filter(|verdict| verdict.is_ok() == Some(true)) {
            verdict.sentence += &caveat;
        }
    }
    report
}

/// Checks each key separately. For each guarantee, reports the first key that failed or, if none did, the first undecided key.
async fn per_key(recording: &Recording, judge: impl Fn(&[u32]) -> Vec<Verdict>, pace: &Pace) -> Report {
    let severity = |verdict: &Verdict| verdict.is_ok().map_or(1, |is_ok| if is_ok { 0 } else { 2 });
    let mut report = Report::default();
    for (key, operations) in by_key(recording) {
        let verdicts = judge(&operations);
        let is_ok = verdicts.first().and_then(Verdict::is_ok);
        report.keys.push(KeyVerdict { key, operations: operations.len(), is_ok });
        for (at, verdict) in verdicts.into_iter().enumerate() {
            match report.verdicts.get_mut(at) {
                Some(worst) if severity(&verdict) > severity(worst) => *worst = verdict,
                Some(_) => {}
                None => report.verdicts.push(verdict),
            }
        }
        pace.steps(8 * operations.len() as u64).await;
    }
    report
}

/// The operations of each key, sorted by start.
fn by_key(recording: &Recording) -> Vec<(TextAt, Vec<u32>)> {
    let mut all: Vec<(TextAt, u32)> = recording.operations.iter().map(|it| it.key).zip(0..).collect();
    all.order();
    all.chunk_by(|a, b| a.0 == b.0)
        .map(|group| (group[0].0, group.iter().map(|(_, at)| *at).collect()))
        .collect()
}

/// "1 read" or "2,000 reads".
fn plural(count: usize, noun: &str) -> String {
    format!("{} {noun}{}", counted(count as u64), if count == 1 { "" } else { "s" })
}
