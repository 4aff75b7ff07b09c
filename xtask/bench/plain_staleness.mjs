// Staleness trials of the PBS model in straightforward JavaScript, with new arrays, Math.random, Math.log, Math.pow and sorting.
// Chromium runs the same text without the word "export".
const pareto = (least, alpha) => least / Math.pow(1 - Math.random(), 1 / alpha);
const exp = (rate) => -Math.log(1 - Math.random()) / rate;
const ssd = () => (Math.random() < 0.9122 ? pareto(0.235, 10) : exp(1.66));
const disk = () => (Math.random() < 0.38 ? pareto(1.05, 1.51) : exp(0.183));

/** The latencies of write, acknowledgement, read and response in ms. */
export const WAYS = {
  "LNKD-DISK": { w: disk, a: ssd, r: ssd, s: ssd },
  exponential: { w: () => exp(0.1), a: () => exp(1), r: () => exp(1), s: () => exp(1) },
};

/** The share of trials in which a read sees the write if it begins `t` ms after the acknowledgement. */
export function plain(ways, n, r, w, trials, t) {
  let seen = 0;
  for (let trial = 0; trial < trials; trial += 1) {
    const replicas = Array.from({ length: n }, () => ({ w: ways.w(), a: ways.a(), r: ways.r(), s: ways.s() }));
    const acknowledged = replicas.map((one) => one.w + one.a).sort((a, b) => a - b)[w - 1];
    const first = replicas.sort((a, b) => a.r + a.s - (b.r + b.s)).slice(0, r);
    if (first.some((one) => acknowledged + t + one.r >= one.w)) seen += 1;
  }
  return seen / trials;
}

const TRIALS = 100_000;
const ROUNDS = 7;

/**
 * Measures a single point and a whole curve for each model. `staleness` is the function of our module, and both must get the same
 * results. Every point of a curve takes plain JavaScript the same time, so it only computes one per round.
 * Returns a line per contestant and case: operation, nodes, name, and nanoseconds per point for each round.
 */
export function contest(staleness) {
  const lines = Object.entries(WAYS).flatMap(([model, ways]) => {
    const ask = (at) => staleness({ n: 3, r: 1, w: 1, model, trials: TRIALS, at });
    const points = Array.from({ length: 100 }, (_, at) => at / 2);
    const turns = [() => ask(10).consistentAt[0].p, () => ask(points), () => plain(ways, 3, 1, 1, TRIALS, 10)];
    const [ours, , theirs] = turns.map((turn) => turn());
    if (Math.abs(ours - theirs) > 0.01) throw new Error(`${model}: ${ours}, not ${theirs}`);
    const times = turns.map(() => []);
    for (let round = 0; round < ROUNDS; round += 1) {
      turns.forEach((turn, at) => {
        const start = performance.now();
        turn();
        times[at].push((performance.now() - start) * 1e6);
      });
    }
    const [point, curve, plainPoint] = times;
    const pair = (what, mine) => [[what, "quorate", mine], [what, "plain JavaScript", plainPoint]];
    return [...pair(`one point, ${model}`, point), ...pair(`per point of a curve, ${model}`, curve.map((ns) => ns / points.length))];
  });
  return lines.map(([what, name, samples]) => [what, 3, name, samples.join(" ")].join("\t")).join("\n");
}
