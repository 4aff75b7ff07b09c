// Scenario texts in the module.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { share } from "./bulk.mjs";
import { quorate, seeded, thrown } from "./quorate.mjs";

const { explain, fromText, parse, render, run, search, toText } = quorate;
const text = await readFile(new URL("../texts/roles.quorate", import.meta.url), "utf8");

test("a text and its address give the same answers", () => {
  const { address, errors, warnings } = fromText(text);
  assert.deepEqual([errors, warnings.map((it) => it.suggestion), parse(address).errors], [[], ["read from: followers"], []]);
  assert.equal(fromText(toText(address)).address, address);
  assert.equal(run(text).digest, run(address).digest);
  assert.deepEqual(explain(text), { ...explain(address), warnings });
  assert.equal(render(text), render(address, { picture: "auto" }));
  const short = "replication: leader\nat 2 ms Ann writes x = 1";
  assert.deepEqual(search(short, { maxRuns: 20 }), search(fromText(short).address, { maxRuns: 20 }));
});

test("expectations are met or not", () => {
  const { expectations } = run("replication: leader\nat 9 ms the leader crashes\nexpect a failover\nexpect no failover");
  assert.deepEqual(expectations.map(({ expected, met }) => [expected, met]), [["a failover", true], ["no failover", false]]);
});

test("an error has a place and a suggestion, and other functions throw it", () => {
  const wrong = "nodes: 3\nat 10 ms n1 crahses";
  const { address, errors: [{ line, column, suggestion }] } = fromText(wrong);
  assert.deepEqual([address, line, column, suggestion], [null, 2, 13, "at 10 ms n1 crashes"]);
  for (const call of [run, render, explain, search]) assert.match(thrown(() => call(wrong)).message, /line 2, column 13/);
  assert.equal(thrown(() => fromText(7)).code, "type");
});

test("a damaged text does no harm", () => {
  const random = seeded(64);
  for (let round = 0; round < share(300, 6); round++) {
    const at = random(text.length);
    const { address, errors } = fromText(text.slice(0, at) + String.fromCodePoint(random(0x2100)) + text.slice(at + random(9)));
    assert.equal(address === null, errors.length > 0);
  }
  assert.equal(fromText("\n".repeat(1e7)).errors.length, 1);
});

test("each system that fails over by itself does so in the module too", () => {
  for (const system of ["redis", "redis-cluster", "kafka", "mongodb", "postgresql", "etcd", "cockroachdb"]) {
    const text = `system: ${system}\nat 1 s Ann writes x = 1\nat 2 s the leader loses power\nexpect a failover`;
    const { expectations } = quorate.explain(quorate.fromText(text).address);
    assert.deepEqual(expectations.map(({ met }) => met), [true], system);
  }
});

test("a terminal's colour codes don't change a text", () => {
  const coloured = text.replace(/\w+/g, "\x1b[1;32m$&\x1b[0m");
  assert.deepEqual(fromText(coloured), fromText(text));
  assert.equal(run(coloured).digest, run(text).digest);
});
