use quorate_model::quorum::Quorum;

/// The size of most text, in pixels.
pub(crate) const TEXT: f64 = 14.0;
/// The minimum spacing of discs. Any closer, and a two-digit number would not fit.
const MIN_PITCH: f64 = 28.0;
/// The largest distance between two discs.
const MAX_PITCH: f64 = 64.0;
/// The margin on both sides.
const SIDE: f64 = 2.0;
/// The vertical middle of the copies.
pub(crate) const MIDDLE: f64 = 94.0;

/// The layout of the copies, in pixels.
pub(crate) struct SetsLayout {
    pub(crate) width: f64,
    /// Groups of adjacent copies that belong to the same sets, each as a start index and a length.
    pub(crate) runs: Vec<(u32, u32)>,
    /// True if each copy has its own disc.
    pub(crate) has_discs: bool,
    /// The left edge of each group in `runs`, and the right edge of the last one.
    edges: Vec<f64>,
    write_end: f64,
    read_start: f64,
    pub(crate) radius: f64,
}

impl SetsLayout {
    pub(crate) fn new(quorum: Quorum, width: f64) -> Self {
        let width = width.clamp(200.0, 2_000.0);
        let n = quorum.n();
        let cuts = [quorum.w().min(n - quorum.r()), quorum.w().max(n - quorum.r()), n];
        let mut runs = Vec::new();
        let mut first = 0;
        for cut in cuts.into_iter().filter(|cut| *cut > 0) {
            if cut > first {
                runs.push((first, cut - first));
                first = cut;
            }
        }
        let inside = width - 2.0 * SIDE;
        let pitch = (inside / f64::from(n)).min(MAX_PITCH);
        let has_discs = pitch >= MIN_PITCH;
        // Each box gets enough width for its number. The remaining width is shared in proportion to the number of copies.
        let of_run = |count: u32| {
            let (least, share) = (2.0 * MIN_PITCH, f64::from(count) / f64::from(n));
            if has_discs {
                pitch * f64::from(count)
            } else {
                least + share * (inside - least * runs.len() as f64)
            }
        };
        let mut edges = vec![SIDE];
        let mut at = SIDE;
        for (_, count) in &runs {
            at += of_run(*count);
            edges.push(at);
        }
        let edge = |place: u32| {
            let run = runs.iter().position(|(first, _)| *first == place).unwrap_or(runs.len());
            edges.get(run).copied().unwrap_or(SIDE)
        };
        let (write_end, read_start) = (edge(quorum.w()), edge(n - quorum.r()));
        let radius = (pitch.max(MIN_PITCH) / 2.0 - 4.0).min(20.0);
        SetsLayout { width, runs, has_discs, edges, write_end, read_start, radius }
    }

    /// The left and right edge of a group in `runs`.
    pub(crate) fn span(&self, run: usize) -> (f64, f64) {
        let edge = |at: usize| self.edges.get(at).copied().unwrap_or(SIDE);
        (edge(run), edge(run + 1))
    }

    /// The left and right edge of the write set.
    pub(crate) const fn write(&self) -> (f64, f64) {
        (SIDE, self.write_end)
    }

    /// The left and right edge of the read set.
    pub(crate) fn read(&self) -> (f64, f64) {
        (self.read_start, self.span(self.runs.len().saturating_sub(1)).1)
    }

    /// The left and right edge of the overlap, or of the read set if there is a gap between the sets.
    pub(crate) fn middle(&self) -> (f64, f64) {
        if self.read_start - self.write_end >= 1.0 {
            return self.read();
        }
        (self.write_end.min(self.read_start), self.write_end.max(self.read_start))
    }

    /// The bottom of the outlines.
    pub(crate) fn bottom(&self) -> f64 {
        MIDDLE + self.radius + 14.0
    }
}
