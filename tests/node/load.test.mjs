// `load`, `ranges` and `queries`, and their pictures.
import assert from "node:assert/strict";
import { test } from "node:test";
import { quorate, thrown } from "./quorate.mjs";

const { load, queries, ranges, render, run } = quorate;

test("salting cools a hot counter", () => {
  const [{ nodes, samples, cures, alerts, failed, movedMb }] = load("s=likes").cases;
  const peak = (sample) => Math.max(...sample.nodes.map((node) => node.load));
  const [hot, cooled] = [samples[99], samples[179]];
  assert.deepEqual([nodes.length, samples.length, movedMb], [12, 180, 0]);
  assert.deepEqual([hot.atSeconds, hot.p99Ms], [100, 4000]);
  assert.deepEqual(Object.keys(hot.nodes[0]), ["serving", "requestsPerSecond", "load", "waiting", "lagSeconds"]);
  assert.ok(peak(hot) > 2 && peak(cooled) < 1);
  assert.ok(hot.failedPerSecond > 1000 && cooled.failedPerSecond < 1 && failed > 100000);
  assert.deepEqual(cures, [{ atSeconds: 120, cure: "salt.10", applied: true }]);
  assert.deepEqual(alerts.slice(0, 2).map(({ metric, severity, firstAtSeconds }) => [metric, severity, firstAtSeconds]), [
    ["latency", "critical", 31],
    ["lag", "quiet", null],
  ]);
  assert.equal(load("s=hot-spots").cases.length, 3);
});

test("a table that is split first loads sooner", () => {
  const { runs, schemes } = ranges("s=pre-split");
  assert.deepEqual(runs.map(({ presplit }) => presplit), [1, 8]);
  assert.ok(runs[1].loadedAtSeconds < runs[0].loadedAtSeconds);
  for (const result of runs) assert.equal(result.ranges.length, result.presplit + result.splits - result.merges);
  assert.deepEqual(Object.keys(runs[0].ranges[0]), ["start", "node", "sizeMb"]);
  assert.deepEqual(schemes[0], { scheme: "mod", size: null, movedOnJoin: 0.8, movedOnLeave: 0.75, fullest: 1, entries: 4 });
  const [unfinished] = ranges("s=pre-split&until=10s&ops=none").runs;
  assert.deepEqual([unfinished.loadedAtSeconds, unfinished.movedMb], [null, 0]);
});

test("one address answers all panels of the Queries view", () => {
  const { scatter, indexes, partitionKeys, routers, mapStores } = queries("s=scatter&nodes=4");
  assert.deepEqual([scatter.fanout, scatter.slowShare.toFixed(2), scatter.latenciesMs.length], [100, "0.63", 20]);
  assert.deepEqual(indexes, [
    { index: "local", found: [1, 4, 5, 7], stale: false, asked: 3, fetches: 0, writeMs: 4 },
    { index: "global", found: [1, 4, 5], stale: true, asked: 1, fetches: 3, writeMs: 4 },
  ]);
  const shares = partitionKeys.map(({ key, multiPartitionShare }) => [key, multiPartitionShare]);
  assert.deepEqual(shares, [["order", 0.45], ["user", 0.05], ["date", 0.4]]);
  assert.deepEqual(routers.map(({ router, latencyMs }) => [router, latencyMs]), [["client", 1], ["proxy", 2], ["any-node", 1.75]]);
  assert.deepEqual(mapStores[1], { store: "zookeeper", learnedAfterMs: new Array(20).fill(1.5) });
});

test("a refused address has the reason and a working hint", () => {
  for (const [call, address, reason] of [
    [load, "s=celebrity&until=1s", /at least 10 seconds/],
    [ranges, "s=pre-split&nodes=65", /at most 64 nodes/],
  ]) {
    const { code, field, message, hint } = thrown(() => call(address));
    assert.deepEqual([code, field], ["conflict", "address"]);
    assert.match(message, reason);
    assert.equal(thrown(() => call(hint)), undefined);
  }
});

test("run points to the right function, and render draws the view", () => {
  for (const [name, address] of [["load", "s=celebrity"], ["ranges", "s=pre-split"], ["queries", "s=scatter"]]) {
    assert.ok(thrown(() => run(address)).message.includes(`call ${name}()`), name);
    const svg = render(address);
    assert.equal(render(address, { picture: name }), svg, name);
    assert.notEqual(render(address, { picture: "ring" }), svg, name);
  }
});
