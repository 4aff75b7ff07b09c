// `merge`, and runs and pictures with several leaders.
import assert from "node:assert/strict";
import { test } from "node:test";
import { quorate, thrown } from "./quorate.mjs";

const { merge, mermaid, render, run } = quorate;

const entry = (replica, counter, value, more) => ({ replica, counter, value, ...more });
const after = { replica: 0, counter: 1 };
const CASES = [
  ["g-counter", [{ increments: [4, 1] }, { increments: [1, 3] }], 7],
  ["pn-counter", [{ increments: [1] }, { decrements: [0, 3] }], -2],
  ["lww-register", [{ entries: [entry(0, 1.8e12, "Foo")] }, { entries: [entry(1, 1.8e12, "Bar")] }], "Bar"],
  ["lww-register", [{ entries: [entry(0, 1, "Foo")] }, { entries: [entry(1, 2)] }], null],
  ["mv-register", [{ entries: [entry(0, 2, "Foo")], seen: [2] }, { entries: [entry(1, 1, "Bar")], seen: [1, 1] }], ["Bar", "Foo"]],
  ["g-set", [{ added: ["milk"] }, { added: ["eggs"] }], ["eggs", "milk"]],
  ["2p-set", [{ added: ["milk"], removed: ["milk"] }, { added: ["milk", "eggs"] }], ["eggs"]],
  ["or-set", [{ entries: [entry(0, 1, "milk", { removed: true })] }, { entries: [entry(0, 1, "milk"), entry(1, 1, "jam")] }], ["jam"]],
  ["lww-map", [{ entries: [entry(0, 2, "1", { key: "x" })] }, { entries: [entry(1, 1, undefined, { key: "x" })] }], [["x", "1"]]],
  ["rga", [0, 1].map((replica) => ({ entries: [entry(0, 1, "h"), entry(replica, 2, "!i"[replica], { after })] })), "hi!"],
];

test("every type merges in any order, and its result can be merged again", () => {
  for (const [type, states, value] of CASES) {
    const merged = merge({ type, states });
    assert.deepEqual(merged.value, value, type);
    assert.deepEqual(merge({ type, states: states.toReversed() }), merged, type);
    assert.deepEqual(merge({ type, states: [merged.state] }), merged, type);
    assert.deepEqual(merge({ type, states: [...states, merged.state, {}] }), merged, type);
  }
});

test("states that no replica could have are refused", () => {
  const message = (type, ...states) => thrown(() => merge({ type, states })).message;
  assert.match(message("g-counter", { decrements: [1] }), /^states\[0\]: has “decrements”/);
  assert.match(message("g-counter", { increments: [-1] }), /^states\[0\]\.increments\[0\]/);
  assert.match(message("or-set", { entries: [entry(0, 1, "a")] }, { entries: [entry(0, 1, "b")] }), /^states\[1\].*another entry/);
  assert.match(message("rga", { entries: [entry(0, 1, "a", { after })] }), /not older/);
  assert.match(message("mv-register", { entries: [entry(0, 1, "a")] }), /seen/);
});

test("a run with several leaders reports the lost write", () => {
  const { lost, verdicts, events } = run("s=two-leaders");
  assert.deepEqual(lost.map(({ value }) => value), ["Foo"]);
  assert.deepEqual(verdicts.filter(({ ok }) => !ok).map(({ rule }) => rule), ["acknowledged-kept"]);
  assert.equal(events.findLast(({ kind }) => kind === "merged").value, "Bar");
  assert.deepEqual(run("s=two-leaders&conflict=siblings").lost, []);
  assert.match(mermaid("s=two-leaders"), /^sequenceDiagram/);
  assert.match(render("s=two-leaders"), />Foo is overwritten</);
  assert.doesNotMatch(render("s=two-leaders", { at: 50 }), />Foo is overwritten</);
  assert.match(render("s=milk"), /The milk stayed out/);
});
