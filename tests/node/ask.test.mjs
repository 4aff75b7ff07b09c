// `ask`, and the hint for a run that passed by luck.
import assert from "node:assert/strict";
import { test } from "node:test";
import { quorate } from "./quorate.mjs";

const { ask, explain, run } = quorate;
const KAFKA = "system: kafka\nacks = 1\n";
const lostWrite = (setup, options) => ask(setup, { symptoms: ["lost-write"], ...options }).answers[0];

test("a text, its address and a configuration get the same answer", () => {
  const { address, answers } = ask(KAFKA);
  assert.deepEqual(ask(address).answers, answers);
  assert.deepEqual([answers.length, answers[0].needs, answers.at(-1).symptom], [10, "one-crash", "failed-yet-saved"]);
  const pasted = ask("acks=1\ndefault.replication.factor=3\n");
  assert.equal(pasted.answers[0].needs, "one-crash");
  assert.notDeepEqual(pasted.assumed, []);
});

test("a story runs as its text and as its address", () => {
  const { story } = lostWrite(KAFKA);
  assert.equal(run(story.address).lost.length, 1);
  assert.equal(run(quorate.fromText(story.text).address).lost.length, 1);
  assert.equal(lostWrite(KAFKA, { stories: false }).story, undefined);
});

test("a budget ends the search, and the answer says how far it went", () => {
  const { answer, notFoundWithin } = lostWrite(KAFKA, { within: "none" });
  assert.deepEqual([answer, notFoundWithin], ["not-found", "none"]);
});

test("the setup of a cure needs what the cure says", () => {
  const { cure } = lostWrite(KAFKA, { cures: "lost-write" });
  assert.equal(lostWrite(cure.setup).needs, cure.needs);
  assert.notEqual(cure.needs, "one-crash");
  assert.ok(cure.price.writeMs > ask(KAFKA).calm.writeMs);
});

test("each setup of a text has its own answers", () => {
  const text = 'system: kafka\nsetup "Quick":\n  acks = 1\nsetup "Safe":\n  acks = all\n  min.insync.replicas = 2\nexpect never a lost write with one crash';
  const verdicts = [1, 2].map((mode) => ask(text, { mode })).map(({ title, expectations }) => [title, expectations[0].met]);
  assert.deepEqual(verdicts, [["Quick", false], ["Safe", true]]);
  assert.throws(() => ask(text, { mode: 3 }), { field: "mode" });
});

test("a line that isn't simulated leaves every expectation open", () => {
  const { ignored, expectations } = ask("synchronous_commit = on\nfsync = off\n", { never: ["a lost write with no failure"] });
  assert.deepEqual([ignored[0].line, expectations[0].met], ["fsync = off", null]);
});

test("a run that passed by luck names its risk", () => {
  const { address } = quorate.fromText(`${KAFKA}at 1 s Ann writes x = 1\nat 2 s the leader crashes`);
  assert.equal(run(address).lost.length, 0);
  assert.equal(run(explain(address).risk.address).lost.length, 1);
});
