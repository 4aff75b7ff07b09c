// Causes and "What if" for an address. Each comes with the run that proves it.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { sample } from "./bulk.mjs";
import { quorate, thrown } from "./quorate.mjs";

const { explain, illustrate, parse, render, run } = quorate;

test("the address of a cause or a cure is a run without the loss", () => {
  const address = "s=crash-modes&modes=1";
  const { headline, facts, causes, whatIfs } = explain(address);
  assert.match(headline, /lost an acknowledged write/);
  assert.equal(facts[0], "x=3 is lost.");
  assert.match(causes[0].sentence, /^n1 crashes at 35\sms, so x=3 is lost/);
  assert.match(whatIfs[0].sentence, /^Say “ok” once a follower .* writes take/);
  assert.equal(run(address).lost.length, 1);
  for (const proof of [...causes, ...whatIfs]) {
    assert.deepEqual(parse(proof.address).errors, []);
    assert.deepEqual(run(proof.address).lost, [], proof.sentence);
  }
});

test("the story is about the setup that the headline is about, and has one fact", () => {
  const { story } = explain("s=crash-modes");
  const facts = story.filter((step) => step.isFact);
  assert.equal(facts.length, 1);
  assert.match(facts[0].sentence, /without x=3. It is lost/);
  assert.equal(story.find((step) => step.sentence === "n1 crashes.").at, "35000000");
});

test("a view without suspects has a headline and no causes", () => {
  const { headline, second, ...rest } = explain("s=quarter");
  assert.ok(headline.length > 0 && second.length > 0);
  assert.deepEqual(rest, { more: "", facts: [], causes: [], changes: [], whatIfs: [], setups: [], story: [], expectations: [] });
});

test("the keys that moved are counted, however many there are", () => {
  for (const [keys, all] of [["", "1,000"], ["&keys=300000", "300,000"]]) {
    const [, moved, total] = /([\d,]+) of the ([\d,]+) keys/.exec(explain(`s=quarter${keys}`).second);
    const number = (text) => Number(text.replaceAll(",", ""));
    assert.equal(total, all);
    assert.ok(Math.abs(number(moved) / number(total) - 0.25) < 0.05, moved);
  }
});

test("nothing is claimed about the keys that move from hash mod N to a ring", () => {
  assert.equal(explain("s=ring&scheme0=mod").second, "");
});

test("no example is explained or drawn with a placeholder for unfinished work", () => {
  const list = readFileSync(new URL("../../docs/presets.md", import.meta.url), "utf8");
  const examples = [...list.matchAll(/^\| `([a-z0-9-]+)` \|/gm)].map(([, id]) => `v=2&s=${id}`);
  assert.ok(examples.length >= 183, String(examples.length));
  for (const address of sample(examples, 6)) {
    assert.deepEqual(parse(address).errors, [], address);
    const explanation = explain(address), { svg, headline } = illustrate(address);
    assert.ok(explanation.headline && headline && explanation.obstacle === undefined, address);
    for (const words of [JSON.stringify(explanation), headline, svg, render(address, { picture: "auto" })]) {
      assert.equal(/\b(Counting|Simulating|Computing|Loading)\b[^<]*?(…|\.\.\.)/.exec(words)?.[0], undefined, address);
    }
    assert.doesNotMatch(`${explanation.headline}\n${explanation.second}\n${headline}`, /…$/m, address);
  }
});

test("anything but an address is refused", () => {
  assert.equal(thrown(() => explain(7)).field, "address");
});

test("a cure has the lines that turn the text into its run", () => {
  const text = "system: kafka\nheartbeat: 300 ms\nat 900 ms the link between n1 and n2, n3 fails\nat 1 s Ann writes x = 1\nat 2 s n1 crashes\n";
  const [cure] = explain(`acks: 1\n${text}`).whatIfs;
  assert.deepEqual(cure.lines, [{ text: "acks: 1", isRemoved: true }]);
  assert.equal(quorate.fromText(text).address, cure.address);
});
