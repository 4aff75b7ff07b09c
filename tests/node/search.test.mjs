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
