// The search for stories: `run` must agree with what it finds.
import assert from "node:assert/strict";
import { test } from "node:test";
import { quorate, thrown } from "./quorate.mjs";

const { run, search } = quorate;
const ASYNC = "s=false-detection&ship=15ms&do=2.put.x.1";

test("the address of a story replays the violation", () => {
  const { story } = search(ASYNC);
  const verdict = run(story.address).verdicts.find(({ rule }) => rule === "acknowledged-kept");
  assert.deepEqual([story.failures, story.isShortest, verdict.ok], [1, true, false]);
  assert.equal(story.steps.at(-1).sentence, verdict.sentence);
});

test("the same seed gives the same answer", () => {
  assert.deepEqual(search(ASYNC, { seed: 7 }), search(ASYNC, { seed: 7n }));
});

test("a search that finds nothing says how far it looked", () => {
  const { story, coveredFailures, levels } = search(`${ASYNC}&ack=sync`, { toMs: 30, maxRuns: 300 });
  assert.deepEqual([story, coveredFailures], [null, 1]);
  assert.deepEqual(levels.map(({ stories }) => stories), ["1", "42", "735"]);
});

test("a story without a successful write is not counted as passed", () => {
  const { levels } = search(`${ASYNC}&ack=sync`, { kinds: ["crash"], toMs: 0, failures: 1, randomRuns: 0 });
  assert.deepEqual([levels[0].held, levels[0].untested], ["1", "0"]);
  assert.deepEqual([levels[1].held, levels[1].untested], ["0", "3"]);
});

test("an unknown guarantee gets a hint", () => {
  assert.equal(thrown(() => search(ASYNC, { guarantee: "fresh" })).hint, "fresh-reads");
});

test("one crash blocks two-phase commit, and no single fault breaks its atomicity", () => {
  const { story } = search("s=two-phase", { guarantee: "non-blocking" });
  assert.deepEqual(story.steps.map(({ sentence }) => sentence), ["The coordinator crashes.", "Both accounts are still locked."]);
  assert.equal(search(story.address, { guarantee: "non-blocking" }).story.failures, 0);
  const atomic = search("s=two-phase", { failures: 1 });
  assert.deepEqual([atomic.story, atomic.coveredFailures, atomic.levels[1].stories, atomic.instants.length], [null, 1, "168", 41]);
});

test("a move loses writes only if the old partition serves stale routers", () => {
  assert.match(search("s=reshard").story.address, /old-table=unfenced/);
  assert.equal(search("s=reshard", { kinds: ["restart", "stale-routers"] }).story, null);
});

test("options that don't fit a payment are refused", () => {
  assert.equal(thrown(() => search("s=two-phase", { stepMs: 1 })).field, "stepMs");
  assert.equal(thrown(() => search("s=two-phase", { kinds: ["link-down"] })).field, "kinds[0]");
  assert.equal(thrown(() => search("s=two-phase", { guarantee: "atomc" })).hint, "atomic");
});
