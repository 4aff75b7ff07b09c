use super::{
    Estimate, Findings, Freshness, Legs, TrialSettings,
    ranks::Ranks,
    wars::{Batch, Sampler, TRIALS},
};
use alloc::vec::Vec;

/// Runs the trials of a staleness simulation in slices, so that a page can show progress, stay responsive and stop early.
///
/// For a given seed, the results don't depend on how the work is sliced. A longer run starts with the same trials as a shorter
/// one.
///
/// ```
/// # use quorate_protocols as quorate_core;
/// use quorate_core::pbs::{TrialSettings, Model, Sampling};
///
/// let settings = TrialSettings::new(3, 1, 1, 50_000).unwrap();
/// let mut sampling = Sampling::new(&Model::LnkdSsd.legs(), settings, 1);
/// while !sampling.is_done() {
///     sampling.advance(10_000);
/// }
/// let findings = sampling.finish();
/// // 97% of the reads that start right after the acknowledgement are fresh.
/// assert!((findings.consistent_at(0.0).p - 0.9735).abs() < 0.003);
/// assert!((findings.visibility(0.999).value / 1e6 - 1.97).abs() < 0.2);
/// ```
pub struct Sampling {
    settings: TrialSettings,
    sampler: Sampler,
    batch: Batch,
    /// The times measured in each trial, in ns, stored as bit patterns of non-negative `f64`s.
    fresh_after: Vec<u64>,
    read: Vec<u64>,
    write: Vec<u64>,
}

impl Sampling {
    /// Allocates memory for all trials: 24 bytes each.
    pub fn new(legs: &Legs, settings: TrialSettings, seed: u64) -> Self {
        let times = || Vec::with_capacity(settings.trials() as usize);
        Sampling {
            settings,
            sampler: Sampler::new(legs, seed),
            batch: Batch::new(settings.n()),
            fresh_after: times(),
            read: times(),
            write: times(),
        }
    }

    pub const fn settings(&self) -> TrialSettings {
        self.settings
    }

    /// The number of trials that have run.
    pub fn done(&self) -> u32 {
        self.fresh_after.len() as u32
    }

    pub fn is_done(&self) -> bool {
        self.done() >= self.settings.trials()
    }

    /// Runs about `trials` more trials. The number is rounded up to whole batches of 128, without exceeding the total.
    pub fn advance(&mut self, trials: u32) {
        let until = self.done().saturating_add(trials);
        while self.done() < until && !self.is_done() {
            self.batch.draw(&mut self.sampler);
            let outcomes = self.batch.run(self.settings.r(), self.settings.w());
            let left = (self.settings.trials() as usize - self.fresh_after.len()).min(TRIALS);
            append(&mut self.fresh_after, outcomes.fresh_after, left);
            append(&mut self.read, outcomes.read_latency, left);
            append(&mut self.write, outcomes.write_latency, left);
        }
    }

    /// The same estimate as [`Findings::consistent_at`], from the trials that have run so far. For a single `t_ns` this is
    /// faster, because nothing is sorted.
    pub fn consistent_at(&self, t_ns: f64) -> Estimate {
        let bits = t_ns.max(0.0).to_bits();
        let hits = self.fresh_after.iter().map(|fresh_after| u32::from(*fresh_after <= bits)).sum();
        Estimate::of(hits, self.done())
    }

    /// The read latency at quantile `q`. Unlike [`Findings::read_latency`], this needs no sorting.
    pub fn read_latency(&mut self, q: f64) -> f64 {
        quantile(&mut self.read, q)
    }

    /// The write latency at quantile `q`, computed without sorting.
    pub fn write_latency(&mut self, q: f64) -> f64 {
        quantile(&mut self.write, q)
    }

    /// Like [`finish`](Self::finish), but omits the read and write latencies.
    pub fn freshness(self) -> Freshness {
        Freshness::new(self.fresh_after)
    }

    /// Sorts the results of the trials that have run so far.
    pub fn finish(self) -> Findings {
        Findings::new(self.fresh_after, self.read, self.write)
    }
}

fn quantile(times: &mut [u64], q: f64) -> f64 {
    let rank = Ranks::of(q, times.len() as u32).at as usize;
    if times.is_empty() { 0.0 } else { f64::from_bits(*times.select_nth_unstable(rank - 1).1) }
}

/// Appends the first `count` values, clamping negative ones to 0. The clamp uses a mask built from the sign bit.
fn append(kept: &mut Vec<u64>, column: &[f64], count: usize) {
    let positive = |bits: u64| bits & !((bits as i64 >> 63) as u64);
    kept.extend(column.iter().take(count).map(|ns| positive(ns.to_bits())));
}
