// `judge` and `winners`. command.test.mjs has the command.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { quorate, thrown } from "./quorate.mjs";

const { explain, fromText, illustrate, judge, winners } = quorate;
const SEAT = readFileSync(new URL("../../cases/challenges/06-keep-the-seat.quorate", import.meta.url), "utf8");
const design = (acknowledge, next = "first") =>
  fromText(SEAT.replace("\nacknowledge: async", `\nacknowledge: ${acknowledge}`).replace("\nnext leader: first", `\nnext leader: ${next}`)).address;

test("a verdict has its stage, its reason and the run that proves it", () => {
  const { won, stage, why, show } = judge(SEAT, design("semi 1"));
  assert.deepEqual([won, stage], [false, "attack"]);
  assert.match(why, /A crashes/);
  assert.equal(explain(show).expectations[0].met, false);
  assert.match(judge(SEAT, design("sync")).why, /at most 20.ms\. Now: 148.ms/);
  assert.equal(judge(fromText(SEAT).address, `https://example.org/play/#${design("semi 1", "freshest")}`).won, true);
});

test("an answer can't bring its own rules, and one that can't be read loses", () => {
  const easy = SEAT.replace(/^(attack|drill):.*$/gm, "");
  assert.deepEqual([judge(easy, easy).won, judge(SEAT, easy).won], [true, false]);
  for (const answer of ["", "v=2&nodes=x", "v=2&z=abc", "at 5 ms nobody dies"]) assert.equal(judge(SEAT, answer).stage, "rules", answer);
  for (const challenge of ["nodes: 3", "goal: Try.", 7]) assert.equal(thrown(() => judge(challenge, SEAT)).field, "challenge");
});

test("an author sees every design that wins", () => {
  const found = winners(SEAT);
  assert.deepEqual([found.tried, found.isComplete], [16, true]);
  assert.deepEqual(found.winners.map(({ moves }) => moves.split("; ")[0]), ["acknowledge: semi 1", "acknowledge: semi 2"]);
});

test("the goal of a challenge doesn't fail the build of a post", () => {
  const broken = readFileSync(new URL("../../cases/challenges/02-ok-and-gone.quorate", import.meta.url), "utf8");
  assert.deepEqual([illustrate(broken).expectations, explain(broken).expectations], [undefined, []]);
});
