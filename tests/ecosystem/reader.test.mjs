// A student who can't see the screen uses the site with Orca. The tests only press keys, and only know what Orca says.
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { orca } from "./orca.mjs";
import { ROOT, serve } from "./project.mjs";

const site = await serve(join(ROOT, "dist")), STARTED = "#app:not([aria-busy]) .stage svg";

/** Opens a challenge, hears its task, and goes to its handle. */
async function begin({ open, pressUntil }, id, task, handle) {
  assert.doesNotMatch(await open(`${site}challenges/${id}/`, "#app:not([aria-busy]) .brief"), /Not met/);
  await pressUntil("ctrl+Home", /Skip to the task/, 1);
  await pressUntil("Return", task, 1);
  await pressUntil("Tab", /Go to your move/, 1);
  await pressUntil("Return", handle, 1);
}

test("lesson 1 opens in silence, and its stage, sliders, question and button can be used", async (t) => {
  const { open, pressUntil } = await orca(t);
  assert.doesNotMatch(await open(`${site}learn/single-server/`, "html.listening"), /Ann|node is down/);
  await pressUntil("2", /Save an order/, 1);
  assert.match(await pressUntil("g", /image/, 1), /2\sms: Ann writes order=tea/);
  await pressUntil("2", /Cut the power/, 1);
  assert.match(await pressUntil("Down", /image/, 14), /The node is down, and Ann gets no answer.*20\sms: Main loses power/);
  await pressUntil("Tab", /Restart Main/, 2);
  await pressUntil("Tab", /Step.*slider.*Ann writes order=cake/, 6);
  await pressUntil("Tab", /slider 20\sms/, 1);
  assert.match(await pressUntil("Right", /Orders that got an “ok”/, 2), /\d\sms/);
  await pressUntil("Tab", /Your guess.*Tea/, 4);
  await pressUntil("space", /Correct! She finds Tea/, 1);
  await pressUntil("Tab", /Deliver the message.*push button/, 14);
  await pressUntil("Return", /Ann ordered only once/, 1);
  await pressUntil("Tab", /Crash Spare/, 10);
  await pressUntil("Return", /no running node has it/, 1);
  await pressUntil("Tab", /Start again/, 8);
});

test("a story is read row by row, and its crash can be moved", async (t) => {
  const { open, pressUntil } = await orca(t);
  await open(`${site}play/#v=2&s=crash-modes&modes=1&picture=story`, STARTED);
  await pressUntil("1", /lost an acknowledged write/, 1);
  assert.match(await pressUntil("Tab", /crashes.*slider \d+\sms/, 12), /writes x=1.*writes x=2.*writes x=3/);
  await pressUntil("Down", /\d\sms/, 1);
});

test("the stage names its nodes, says what a press has done, and tells its story on its slider", async (t) => {
  const { open, pressUntil } = await orca(t);
  // The story has made its point by then, so a crash matters only to the reader.
  await open(`${site}play/#v=2&s=split-brain&modes=1&at=76ms`, "#app:not([aria-busy]) .on-stage");
  await pressUntil("1", /heading level 1/, 1);
  await pressUntil("Tab", /Crash n1/, 12);
  await pressUntil("Return", /n1 crashes/, 1);
  await pressUntil("Tab", /Time.*slider.*\d\sms/, 24);
  await pressUntil("Left", /\d\sms: .*writes x/, 12);
});

test("the racks are a table", async (t) => {
  const { open, pressUntil } = await orca(t);
  await open(`${site}play/#v=2&s=cassandra-racks&show=racks&place=walk&down=r2&down0=none`, STARTED);
  await pressUntil("t", /the worst first/, 1);
  assert.match(await pressUntil("Down", /\(down\)/, 2), /Token range \d+.* in r2 .*offline/);
});

test("the first challenge is solved by its instructions", async (t) => {
  const reader = await orca(t);
  await begin(reader, "make-room", /Drag D so that.*arrow keys/, /Token of D.*slider 135°/);
  await reader.pressUntil("shift+Right", /145°.*A owns 50%|A owns 50%.*145°/, 1);
  await reader.pressUntil("shift+Right", /Solved.*A new token takes data from one neighbour.*at most 30%/, 13);
  await reader.pressUntil("Tab", /Next challenge link/, 1);
});

test("the second challenge is solved by its instructions", async (t) => {
  const reader = await orca(t);
  await begin(reader, "ok-and-gone", /Ann has her ok.*arrow keys/, /A crashes.*slider 100\sms/);
  await reader.pressUntil("shift+Left", /Solved. You broke it/, 16);
});
