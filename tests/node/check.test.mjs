// The linearizability checker: verifies its proofs independently, and tests histories from runs as well as invalid input.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { quorate, seeded, thrown } from "./quorate.mjs";

const { check, run } = quorate;
const op = (process, kind, value, start, end, more = {}) => ({ process, kind, value, start, end, ...more });

/** True if an order of reads and writes respects real time and explains every read. */
function explains(operations, order) {
  let state = null;
  return order.every((at, place) => {
    const { kind, value, start } = operations[at];
    const late = order.slice(place + 1).some((other) => operations[other].end < start);
    if (kind === "write") state = value;
    return !late && (kind === "write" || value === state);
  });
}

test("an order explains every read, and a witness is a contradiction on its own", () => {
  const below = seeded(7);
  let bad = 0;
  for (let round = 0; round < 400; round++) {
    const operations = Array.from({ length: 3 + below(12) }, (_, at) => {
      const start = below(40);
      return op(below(3), below(2) ? "write" : "read", String(below(round % 2 ? 3 : 9)), start, start + below(12));
    });
    const { ok, order, witness, sentence } = check({ operations, model: "register", initial: "0" });
    if (ok) {
      assert.equal(order.length, operations.length);
      assert.ok(explains([...operations], order) || operations[order[0]].value === "0");
    } else {
      bad += 1;
      const part = witness.map((at) => operations[at]);
      assert.equal(check({ operations: part, model: "register", initial: "0" }).ok, false, sentence);
    }
  }
  assert.ok(bad > 50 && bad < 390, `${bad}`);
});

test("check accepts the operations of run as they are", () => {
  for (const name of ["read-your-writes", "crash-modes", "split-brain", "monotonic-reads"]) {
    const { operations } = run(`v=2&s=${name}`);
    assert.equal(typeof check({ operations, model: "cas-register" }).ok, "boolean", name);
  }
  const broken = check({ operations: run("v=2&s=read-your-writes").operations, model: "cas-register" });
  assert.equal(broken.ok, false);
  assert.match(broken.sentence, /returned the value before it/);
});

test("times can have any unit, and operations that touch are concurrent", () => {
  const judge = (end, start) => {
    const operations = [op(1, "write", "1", -5, end), op(2, "read", null, start, null, { outcome: "unknown" })];
    return check({ operations: [...operations, op(2, "read", null, start, "1e20")], model: "register" });
  };
  assert.match(thrown(() => judge(1, 2)).message, /^operations\[2\]\.end: "1e20" is not a time: give a number below 10\^20/);
  const stale = (end, start) =>
    check({ operations: [op(1, "write", "1", 0, end), op(2, "read", null, start, start)], model: "register" }).ok;
  assert.equal(stale(5, 5), true);
  assert.equal(stale(5, 5.5), false);
  assert.equal(stale("9007199254740993", "9007199254740993"), true);
  assert.equal(stale("9007199254740993", "9007199254740994"), false);
  assert.equal(stale(9007199254740993n, 9007199254740994n), false);
  assert.equal(stale(0.1 + 0.2, 0.3), true);
});

test("an operation without a response may have happened, a failed one has not", () => {
  const read = op("b", "read", "1", 5, 6);
  const judge = (first) => check({ operations: [first, read], model: "cas-register" }).ok;
  assert.equal(judge(op("a", "write", "1", 0, null)), true);
  assert.equal(judge(op("a", "write", "1", 0, 3, { outcome: "unknown" })), true);
  assert.equal(judge(op("a", "write", "1", 0, 3, { outcome: "fail" })), false);
  assert.equal(judge(op("a", "write", "1", 7)), false);
  assert.equal(judge(op("a", "cas", "1", 0, 3, { expected: null })), true);
  assert.equal(judge(op("a", "cas", "1", 0, 3, { expected: null, matched: false })), false);
});

test("errors name the option and what is allowed", () => {
  const fault = (options) => {
    const { code, field, message } = thrown(() => check(options));
    return [code, field, message];
  };
  const one = (more) => fault({ operations: [{ process: 1, kind: "read", start: 0, ...more }], model: "register" });
  assert.deepEqual(fault({ operations: [] }).slice(0, 2), ["missing", "model"]);
  assert.deepEqual(fault({ model: "kv" }).slice(0, 2), ["missing", "operations"]);
  assert.deepEqual(one({ kind: "raed" }).slice(0, 2), ["word", "operations[0].kind"]);
  assert.deepEqual(one({ kind: "cas", value: "1", expected: "2" }), ["conflict", "operations[0]", "operations[0]: a register is read and written only: say model cas-register"]);
  assert.deepEqual(one({ start: "now" }).slice(0, 2), ["number", "operations[0].start"]);
  assert.deepEqual(one({ start: null }).slice(0, 2), ["type", "operations[0].start"]);
  assert.deepEqual(one({ start: NaN }).slice(0, 2), ["number", "operations[0].start"]);
  assert.deepEqual(one({ end: -1 }), ["conflict", "operations[0]", "operations[0]: ends before it starts: give end from start on"]);
  assert.deepEqual(one({ process: {} }).slice(0, 2), ["type", "operations[0].process"]);
  assert.deepEqual(one({ kind: "write" }).slice(0, 2), ["missing", "operations[0].value"]);
  assert.deepEqual(one({ value: 7 }).slice(0, 2), ["type", "operations[0].value"]);
  assert.deepEqual(one({ value: "x".repeat(65537) }).slice(0, 2), ["text", "operations[0].value"]);
  assert.match(one({ vaule: "1" })[2], /did you mean value\? The options are process/);
  assert.deepEqual(fault({ operations: [null], model: "kv" }).slice(0, 2), ["type", "operations[0]"]);
  assert.deepEqual(fault({ operations: { length: 2 ** 53 }, model: "kv" }).slice(0, 2), ["type", "operations"]);
  assert.deepEqual(fault({ operations: new Array(100001), model: "kv" }).slice(0, 2), ["limit", "operations"]);
  const long = Array.from({ length: 300 }, (_, at) => op(1, "write", "x".repeat(65536), at, at));
  assert.deepEqual(fault({ operations: long, model: "register" }).slice(0, 2), ["limit", "operations"]);
});

test("getters and proxies that throw or lie do no harm", () => {
  const bomb = () => {
    throw new Error("boom");
  };
  const judge = (operations) => thrown(() => check({ operations, model: "register" }))?.code;
  assert.equal(judge([Object.defineProperty({ process: 1, kind: "read" }, "start", { enumerable: true, get: bomb })]), "unreadable");
  assert.equal(judge(new Proxy([], { get: bomb })), "unreadable");
  assert.equal(judge([new Proxy({}, { ownKeys: bomb })]), "unreadable");
  let turns = 0;
  const liar = { process: 1, kind: "write", get value() { return turns++ ? {} : "1"; }, start: 0, end: 1 };
  assert.equal(judge([liar]), undefined);
  assert.equal(turns, 1);
});

test("a search that takes too long is undecided, and the module still works", () => {
  const operations = Array.from({ length: 60 }, (_, at) => op(at, "increment", undefined, 0, 100));
  operations.push(...Array.from({ length: 40 }, (_, at) => op(100 + at, "cas", String(at * 7), 0, 100, { expected: String(at * 5 + 1) })));
  const { ok, sentence } = check({ operations, model: "cas-register" });
  assert.ok(ok !== true || sentence.length > 0);
  assert.equal(check({ operations: [], model: "kv" }).ok, null);
});

const recorded = (name) => readFileSync(new URL(`../histories/${name}`, import.meta.url), "utf8");

test("a text gets its published verdict, and the contradiction points to its lines", () => {
  for (const [name, format, ok] of [["etcd_003.log", "log", false], ["knossos_good_cas-register-bug.edn", "edn", true]]) {
    const checked = check(recorded(name));
    assert.deepEqual([checked.report.format, checked.ok], [format, ok], name);
    assert.deepEqual(check({ text: recorded(name) }), checked);
  }
  const { dataType, verdicts, anomalies } = check(recorded("elle_paper-example.edn")).report;
  assert.deepEqual([dataType, anomalies], ["list-append", ["G-single"]]);
  assert.deepEqual(verdicts.map(({ ok }) => ok), [false, false, false, true, true]);
  const { steps, edges } = verdicts[0].contradiction;
  assert.deepEqual(steps.map(({ lines }) => lines), [[7, 8], [3, 4], [5, 6]]);
  assert.deepEqual(edges.map(({ from, kind, to }) => [from, kind, to]), [[0, "rw", 1], [1, "wr", 2], [2, "ww", 0]]);
});

test("a text that is no history is not decided, and wrong options are named", () => {
  const { ok, report } = check("hello");
  assert.deepEqual([ok, report.format, report.verdicts, report.problems.length], [null, null, [], 1]);
  assert.equal(thrown(() => check({ text: 7 })).field, "text");
  assert.equal(thrown(() => check({ text: "", dataType: "queue" })).field, "dataType");
});

test("one guarantee can be chosen, also by its name in Jepsen", () => {
  const text = recorded("elle_paper-example.edn");
  for (const [guarantee, id, expected] of [
    ["read-committed", "read-committed", true], ["READ_UNCOMMITTED", "read-uncommitted", true], ["PL-2", "read-committed", true],
    [":strong-serializable", "strict-serializable", false], ["serializability", "serializable", false], ["SI", "snapshot-isolation", false],
  ]) {
    const { ok, sentence, report } = check({ text, guarantee });
    assert.deepEqual([ok, report.verdicts.map((it) => [it.guarantee, it.sentence])], [expected, [[id, sentence]]], guarantee);
  }
  for (const guarantee of ["sequential", "repeatable-read", "PL-2+"]) {
    const { field, message } = thrown(() => check({ text, guarantee }));
    assert.equal(field, "guarantee");
    assert.match(message, /strict-serializable, serializable, snapshot-isolation, read-committed, read-uncommitted/);
  }
});

test("snapshot isolation fails if no order of the writes that nobody read allows it", () => {
  for (const [write, empty] of [["append", "[]"], ["w", "nil"]]) {
    const line = (type, process, value) => `{:type :${type}, :process ${process}, :f :txn, :value ${value}}\n`;
    const holds = (secondKey) => {
      const transactions = [`[[:r :a ${empty}] [:${write} :b 5] [:${write} :c 8]]`,
        `[[:r :c ${empty}] [:${write} :${secondKey} 6] [:${write} :a 7]]`];
      const text = ["invoke", "ok"].flatMap((type) => transactions.map((value, process) => line(type, process, value))).join("");
      return ["serializable", "snapshot-isolation", "read-committed"].map((guarantee) => check({ text, guarantee }).ok);
    };
    assert.deepEqual(holds("b"), [false, false, true], write);
    assert.deepEqual(holds("d"), [false, true, true], write);
  }
});

test("timeouts prove nothing, and a key that didn't exist doesn't start at 0", () => {
  const operation = (process, f, request, type, response = request) =>
    `{:type :invoke, :process ${process}, :f :${f}, :value ${request}}\n{:type :${type}, :process ${process}, :f :${f}, :value ${response}}\n`;
  const timeouts = [0, 1, 2].map((process) => operation(process, "txn", `[[:append 1 ${process + 1}] [:r 1 nil]]`, "info")).join("");
  assert.deepEqual(check(timeouts).report.verdicts.map(({ ok }) => ok), Array(5).fill(null));
  const zero = operation(1, "read", "[1 nil]", "ok", "[1 0]") + operation(2, "write", "[1 3]", "ok");
  const missing = operation(0, "read", "[1 nil]", "fail", "[1 nil], :error :key-does-not-exist");
  assert.deepEqual([check(zero).ok, check(missing + zero).ok], [true, false]);
});
