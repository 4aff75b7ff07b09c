// No input can make the module panic. Every call returns, or throws an error that explains the cause.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { share } from "./bulk.mjs";
import { memoryTaken, named, quorate, seeded, thrown } from "./quorate.mjs";

const { assign, breakers, hash, levels, load, movement, owners, ownership, parse, place } = quorate;
const { queries, ranges, render, route, search, survive, version } = quorate;

const CODES = new Set(
  "missing type unreadable unknown-option conflict number range word text duplicate limit".split(" "),
);

/** Our errors have five enumerable members. */
function checkError(error, call) {
  assert.ok(error instanceof Error && error.name === "QuorateError", `${call} threw ${String(error)}`);
  assert.deepEqual(Object.keys(error), ["code", "field", "value", "message", "hint"]);
  assert.ok(CODES.has(error.code), error.code);
  for (const member of ["field", "value", "message"]) assert.equal(typeof error[member], "string");
  assert.ok(error.hint === null || typeof error.hint === "string");
  assert.ok(error.message.length > 10 && error.message.length < 700, error.message);
  assert.ok(error.message.startsWith(error.field));
}

/** Asserts that a call throws one of our errors, with this code and field. */
function refused(call, code, field, message, hint) {
  const error = thrown(call);
  assert.ok(error, `${call} did not throw`);
  checkError(error, call);
  assert.deepEqual([error.code, error.field], [code, field], error.message);
  if (message) assert.match(error.message, message);
  if (hint !== undefined) assert.equal(error.hint, hint);
}

const nodes = named("a", "b");
const ring = { scheme: "ring", hash: "md5", nodes };

test("errors name the option and what is allowed", () => {
  refused(() => place({ ...ring, keys: [], vnodes: 0 }), "range", "vnodes", /^vnodes: 0 must be between 1 and 100,000$/, "1");
  refused(() => place({ ...ring, keys: [], vnodes: 1.5 }), "number", "vnodes", /1\.5 is not a whole number/);
  refused(() => place({ ...ring, keys: [], vnodes: NaN }), "number", "vnodes", /NaN is not/);
  refused(() => place({ ...ring, keys: [], vnodes: -Infinity }), "range", "vnodes", /-Infinity must be between/, "1");
  refused(() => place({ ...ring, keys: [], vnodes: 2n ** 999n }), "number", "vnodes", /a huge BigInt is not/);
  refused(() => place({ ...ring, keys: [], vnodes: null }), "number", "vnodes", /null is not/);
  refused(() => place({ ...ring, keys: [], vnodes: "256" }), "number", "vnodes", /"256" is not/, "256");
  refused(() => place({ ...ring, keys: [], rf: 10001 }), "range", "rf", /must be between|such as 10000/, "10000");
  refused(() => place({ ...ring, keys: [], vnode: 3 }), "unknown-option", "vnode", /did you mean vnodes\?/, "vnodes");
  refused(() => place({ ...ring, keys: [], frobnicate: 3 }), "unknown-option", "frobnicate", /the options are/, null);
  refused(() => place({ ...ring, keys: [], nodes: [{ id: "a", token: [] }] }), "unknown-option", "nodes[0].token", /tokens/, "tokens");
  refused(() => place({ ...ring, keys: [], scheme: "rign" }), "word", "scheme", /is not one of ring, mod/, "ring");
  refused(() => place({ ...ring, keys: [], hash: "murmur3" }), "word", "hash", /not one of/, "murmur3-cassandra");
  refused(() => place({ ...ring, keys: [], hash: undefined }), "missing", "hash", /give one of/);
  refused(() => place({ hash: "md5", nodes, keys: [] }), "missing", "scheme");
  refused(() => place(ring), "missing", "keys");
  refused(() => place({ ...ring, keys: [], positions: [] }), "conflict", "positions");
  refused(() => place({ ...ring, keys: "k" }), "type", "keys", /is not an array/);
  refused(() => place({ ...ring, keys: ["k", 7] }), "type", "keys[1]", /7 is not a key/);
  refused(() => place({ ...ring, keys: [, "k"] }), "type", "keys[0]");
  refused(() => place({ ...ring, keys: new Uint8Array([1, 2]) }), "type", "keys[0]");
  refused(() => place({ ...ring, keys: [new Float64Array(2)] }), "type", "keys[0]");
  refused(() => place({ ...ring, positions: ["1e3"] }), "number", "positions[0]");
  refused(() => place({ ...ring, positions: [2 ** 53] }), "number", "positions[0]", /beyond the numbers that are exact/);
  refused(() => place({ ...ring, positions: [2n ** 128n] }), "range", "positions[0]", /0 to 2\^128 - 1/);
  refused(() => place({ ...ring, positions: [2n ** 100000n] }), "range", "positions[0]");
  refused(() => place({ ...ring, positions: [-1] }), "range", "positions[0]");
  refused(() => place({ ...ring, positions: [null] }), "type", "positions[0]");
  refused(() => place({ ...ring, keys: [], nodes: [{ id: "a" }, { id: "b" }, { id: "a" }] }), "duplicate", "nodes[2].id", /nodes\[0\]/);
  refused(() => place({ ...ring, keys: [], nodes: ["a"] }), "type", "nodes[0]", /is not an object of options with id/);
  refused(() => place({ ...ring, keys: [], nodes: [{}] }), "missing", "nodes[0].id");
  refused(() => place({ ...ring, keys: [], nodes: [{ id: 7 }] }), "type", "nodes[0].id");
  refused(() => place({ ...ring, keys: [], nodes: [{ id: "\ud800" }] }), "text", "nodes[0].id", /surrogate/);
  refused(() => place({ ...ring, keys: [], nodes: [{ id: "é".repeat(513) }] }), "text", "nodes[0].id", /1026 bytes/);
  refused(() => place({ ...ring, keys: [], nodes: [{ id: "a", dc: 1 }] }), "type", "nodes[0].dc");
  refused(() => place({ ...ring, keys: [], nodes: [{ id: "a", weight: 0 }] }), "range", "nodes[0].weight");
  refused(() => place({ ...ring, keys: [], nodes: [{ id: "a", tokens: ["x"] }] }), "number", "nodes[0].tokens[0]");
  refused(() => place({ ...ring, keys: [], nodes: [{ id: "a", tokens: {} }] }), "type", "nodes[0].tokens");
  refused(() => hash({ hash: "md5" }), "missing", "keys");
  refused(() => hash(), "type", "", /undefined is not an object of options/);
  refused(() => hash([]), "type", "");
  refused(() => hash(() => 1), "type", "", /a function/);
  refused(() => owners({ ...ring, text: "a", count: 1 }), "conflict", "text");
  refused(() => owners(ring), "conflict", "text");
  refused(() => owners({ ...ring, text: "a", prefix: "k" }), "conflict", "prefix");
  refused(() => owners({ ...ring, text: 7 }), "type", "text");
  refused(() => owners({ ...ring, count: -1 }), "range", "count");
  refused(() => movement({ ...ring, nodes: undefined, before: nodes }), "unknown-option", "nodes");
  refused(() => movement({ scheme: "ring", hash: "md5", before: nodes }), "missing", "after");
  refused(() => movement({ scheme: "ring", hash: "md5", before: nodes, after: [{ id: "a", weight: 1e9 }] }), "range", "after[0].weight");
  refused(() => movement({ scheme: "ring", hash: "md5", before: nodes, after: nodes, of: "all" }), "word", "of");
  for (const value of [undefined, null, 7, 7n, {}, [], Symbol("a"), new String("v=2")]) {
    refused(() => parse(value), "type", "address", /is not a string/);
  }
});

test("limits are checked before memory is allocated", () => {
  const before = memoryTaken();
  refused(() => place({ ...ring, keys: new Array(10 ** 7) }), "limit", "keys", /10000000, and one call takes 1000000/, "1000000");
  refused(() => hash({ hash: "md5", keys: { length: 5 } }), "type", "keys");
  refused(() => place({ ...ring, positions: new BigUint64Array(1000001) }), "limit", "positions");
  refused(() => place({ ...ring, keys: [], nodes: new Array(10001) }), "limit", "nodes", /10001, and one call takes 10000/);
  refused(() => place({ ...ring, keys: [], nodes: [{ id: "a", tokens: new Array(2000001) }] }), "limit", "nodes[0].tokens");
  const crowd = Array.from({ length: 21 }, (_, i) => ({ id: `n${i}` }));
  refused(() => ownership({ ...ring, nodes: crowd, vnodes: 100000 }), "limit", "nodes", /2100000 tokens/);
  refused(() => ownership({ ...ring, nodes: [{ id: "a", weight: 10000 }], vnodes: 100000 }), "limit", "nodes");
  refused(() => hash({ hash: "md5", keys: ["x".repeat(2 ** 27 + 1)] }), "limit", "keys[0]", /134217728 bytes/);
  refused(() => hash({ hash: "md5", keys: [new Uint8Array(2 ** 27 + 1)] }), "limit", "keys[0]");
  refused(() => owners({ ...ring, text: "x".repeat(2 ** 27 + 1) }), "limit", "text");
  refused(() => owners({ ...ring, text: "\n".repeat(10 ** 6) }), "limit", "text", /1000001/);
  refused(() => owners({ ...ring, count: 10 ** 6, rf: 11 }), "limit", "rf");
  const many = Array.from({ length: 100 }, (_, i) => ({ id: `n${i}` }));
  refused(() => place({ ...ring, nodes: many, rf: 100, positions: new BigUint64Array(100000) }), "limit", "rf");
  const long = [{ id: "x".repeat(1024) }];
  refused(() => place({ ...ring, nodes: long, positions: new BigUint64Array(500000) }), "limit", "rf", /1024 bytes/);
  assert.equal(parse("v=2&s=ring&".padEnd(2 ** 28, "x")).errors[0].code, "too-long");
  assert.ok(memoryTaken() - before < 2 ** 26, `${memoryTaken() - before} bytes`);
});

test("getters and proxies that throw or lie do no harm", () => {
  const bomb = () => {
    throw new Error("boom");
  };
  const trap = (target, traps) =>
    new Proxy(target, Object.fromEntries(traps.map((name) => [name, bomb])));
  const revoked = (target) => {
    const { proxy, revoke } = Proxy.revocable(target, {});
    revoke();
    return proxy;
  };
  refused(() => hash({ hash: "md5", get keys() { return bomb(); } }), "unreadable", "keys");
  refused(() => hash({ get hash() { return bomb(); }, keys: [] }), "unreadable", "hash");
  refused(() => hash(trap({}, ["ownKeys"])), "unreadable", "");
  refused(() => hash(trap({ hash: "md5", keys: [] }, ["get"])), "unreadable", "hash");
  refused(() => hash(revoked({})), "unreadable", "");
  refused(() => hash({ hash: "md5", keys: revoked([]) }), "unreadable", "keys");
  refused(() => hash({ hash: "md5", keys: trap(["k"], ["get"]) }), "unreadable", "keys");
  const thorny = ["k"];
  Object.defineProperty(thorny, 1, { get: bomb });
  refused(() => hash({ hash: "md5", keys: thorny }), "unreadable", "keys[1]");
  refused(() => hash({ hash: "md5", keys: [revoked(new Uint8Array(2))] }), "unreadable", "keys[0]");
  refused(() => hash({ hash: "md5", keys: [new Proxy(new Uint8Array(2), {})] }), "type", "keys[0]");
  refused(() => hash({ hash: "md5", keys: [revoked(() => 1)] }), "type", "keys[0]");
  for (const length of [-1, 0.5, NaN, "3", null, {}, 2n]) {
    const keys = new Proxy([], { get: (list, name) => (name === "length" ? length : list[name]) });
    refused(() => hash({ hash: "md5", keys }), "type", "keys");
  }
  const endless = new Proxy([], { get: (list, name) => (name === "length" ? Infinity : "k") });
  refused(() => hash({ hash: "md5", keys: endless }), "limit", "keys");
  // The module must not trust what a typed array says about itself.
  const liar = new Uint8Array([49, 50, 51]);
  for (const name of ["length", "byteLength", "byteOffset", "buffer"]) {
    Object.defineProperty(liar, name, { get: bomb });
  }
  assert.deepEqual(hash({ hash: "crc16", keys: [liar] }), hash({ hash: "crc16", keys: ["123"] }));
  const disguised = Object.setPrototypeOf(new Float64Array([49]), Uint8Array.prototype);
  refused(() => hash({ hash: "crc16", keys: [disguised] }), "type", "keys[0]");
  const bare = Object.setPrototypeOf(new Uint8Array([49]), null);
  assert.deepEqual(hash({ hash: "crc16", keys: [bare] }), hash({ hash: "crc16", keys: ["1"] }));
  const detached = new Uint8Array([1, 2]);
  structuredClone(detached.buffer, { transfer: [detached.buffer] });
  const gone = thrown(() => hash({ hash: "crc16", keys: [detached] }));
  if (gone) checkError(gone);
  // A list may change while the module reads it.
  const shrinking = ["a", "b", "c"];
  Object.defineProperty(shrinking, 0, { get: () => ((shrinking.length = 1), "a"), configurable: true });
  refused(() => hash({ hash: "md5", keys: shrinking }), "type", "keys[1]");
  // A call may be made from within another call.
  const inner = { hash: "md5", get keys() { return [place({ ...ring, keys: ["k"] })[0].owner]; } };
  assert.equal(hash(inner).length, 1);
  // Options may have no prototype, be inherited or frozen.
  const bareOptions = Object.assign(Object.create(null), { hash: "md5", keys: ["k"] });
  assert.deepEqual(hash(bareOptions), hash(Object.freeze({ hash: "md5", keys: Object.freeze(["k"]) })));
  assert.deepEqual(hash(Object.create({ hash: "md5", keys: ["k"] })), hash(bareOptions));
});

/** A random value of any type. */
function anything(random, depth = 0) {
  const cyclic = {};
  cyclic.self = cyclic;
  cyclic.nodes = [cyclic];
  const plain = [
    undefined, null, true, false, 0, -0, 1, -1, 1.5, NaN, Infinity, -Infinity, 2 ** 31, 2 ** 32, 2 ** 53, 1e308, 5e-324,
    0n, 1n, -1n, 2n ** 64n, -(2n ** 63n), 2n ** 5000n, "", "a", "0", "-1", "1e3", " 1", "0x10", "١", "\ud800",
    "\0", "__proto__", "constructor", "x".repeat(5000), Symbol.iterator, Symbol("k"), () => 1, class {}, /x/, new Date(NaN),
    new Map([[1, 2]]), new Set([1]), Promise.resolve(1), new Error("e"), cyclic, [], [[]], [,], new Array(7), { length: 3 },
    new Uint8Array(3), new Float64Array([NaN]), new BigInt64Array([-5n]), new DataView(new ArrayBuffer(4)), new ArrayBuffer(8),
    new SharedArrayBuffer(8), new Uint8Array(new SharedArrayBuffer(8)), new WeakRef(cyclic), globalThis, Object(1n),
    new String("md5"), new Proxy({}, {}), new Proxy([], {}), (function* () { yield 1; })(), WebAssembly, Object.create(null),
  ];
  const pick = random(plain.length + 12);
  if (pick < plain.length) return plain[pick];
  if (depth > 2) return "k";
  const several = () => Array.from({ length: random(4) }, () => anything(random, depth + 1));
  return pick % 2 ? several() : { id: anything(random, depth + 1), tokens: several(), weight: anything(random, depth + 1) };
}

test("calls with random values in place of options return an answer or throw our error", () => {
  const random = seeded(20261120);
  const right = {
    scheme: () => ["ring", "mod"][random(2)],
    hash: () => ["md5", "crc16", "sha1", "java-string", "murmur2", "murmur3-cassandra"][random(6)],
    nodes: () => named(..."abcdef".slice(0, random(7))),
    before: () => named(..."abcdef".slice(0, random(7))),
    after: () => named(..."fedcba".slice(0, random(7))),
    vnodes: () => 1 + random(5),
    rf: () => 1 + random(5),
    of: () => ["owner", "replicas"][random(2)],
    keys: () => ["k", "é", new Uint8Array([255, 0])],
    positions: () => ["0", 1, 2n],
    text: () => "a\nb\n",
    count: () => random(9),
    prefix: () => "k",
    placement: () => ["walk", "nts", "nts2", "kafka", "kraft", "redis", "hdfs", "spread"][random(8)],
    numbered: () => named("n1", "n2", "n3", "n4", "n5", "n6").slice(0, random(7)),
    partitions: () => 1 + random(9),
    choices: () => [undefined, { seed: random(9) }, { startIndex: random(9) }, { random: "zero" }][random(4)],
    perDc: () => ({ dc1: random(4) }),
    down: () => ["n1", "r1", "d1", "n3"].slice(0, random(5)),
    level: () => ["one", "quorum", "all", "any", "local-quorum", "raft"][random(6)],
    op: () => ["read", "write"][random(2)],
    unit: () => ["node", "rack", "dc"][random(3)],
    size: () => 1 + random(4),
    dc: () => "d1",
  };
  right.read = right.write = right.level;
  // `numbered` and `perDc` are other values for `nodes` and `rf`.
  const called = (call) => (given) => {
    if (typeof given !== "object" || given === null) return call(given);
    const { nodes, numbered, perDc, ...options } = given;
    const renamed = { nodes: numbered ?? nodes, rf: perDc ?? options.rf };
    return call(Object.fromEntries(Object.entries({ ...options, ...renamed }).filter(([, value]) => value !== undefined)));
  };
  const address = "v=2&s=ring&nodes=5&racks=2&rf=3";
  const ofAddress = (call) => (options) => call(address, options);
  const calls = [
    [called(assign), ["placement", "numbered", "partitions", "rf", "choices"]],
    [called(assign), ["placement", "nodes", "perDc", "hash", "vnodes"]],
    [called(place), ["scheme", "hash", "nodes", "placement", "perDc", "keys"]],
    [levels, ["rf", "read", "write"]],
    [ofAddress(survive), ["down"]],
    [ofAddress(breakers), ["level", "op", "unit", "size", "dc"]],
    [hash, ["hash", "keys"]],
    [place, ["scheme", "hash", "nodes", "vnodes", "rf", "keys"]],
    [place, ["scheme", "hash", "nodes", "rf", "positions"]],
    [owners, ["scheme", "hash", "nodes", "vnodes", "rf", "text"]],
    [owners, ["scheme", "hash", "nodes", "rf", "count", "prefix"]],
    [ownership, ["scheme", "hash", "nodes", "vnodes"]],
    [movement, ["scheme", "hash", "before", "after", "vnodes", "of", "rf"]],
  ];
  const is = version();
  const seen = { answers: 0 };
  for (let round = 0; round < share(24000, 4); round++) {
    const [call, names] = calls[random(calls.length)];
    const options = Object.fromEntries(names.map((name) => [name, right[name]()]));
    for (let wrong = random(3); wrong > 0; wrong--) options[names[random(names.length)]] = anything(random);
    const whole = random(20) === 0 ? anything(random) : options;
    const error = thrown(() => {
      call(whole);
      seen.answers++;
    });
    if (error !== undefined) {
      checkError(error, call.name);
      seen[error.code] = (seen[error.code] ?? 0) + 1;
    }
    assert.equal(version(), is, "the instance lives");
  }
  assert.ok(seen.answers > share(2000, 4), JSON.stringify(seen));
  for (const code of ["type", "number", "range", "word", "missing"]) assert.ok(seen[code] > share(50, 4), code);
});

test("random values in place of the options object do no harm", () => {
  const random = seeded(7);
  const address = "v=2&s=ring&nodes=5&racks=2&rf=3";
  for (let round = 0; round < share(3000, 4); round++) {
    const [value, other] = [anything(random), anything(random)];
    for (const call of [
      () => assign(value),
      () => levels(value),
      () => survive(value, other),
      () => survive(address, value),
      () => breakers(value, other),
      () => breakers(address, value),
      () => levels({ rf: value, read: "one", write: other }),
      () => assign({ placement: "nts", nodes: named("a", "b"), rf: value, vnodes: 2 }),
      () => assign({ placement: "kafka", nodes: named("n1", "n2"), rf: 1, partitions: value, choices: other }),
      () => assign({ placement: "redis", nodes: [{ id: "a", host: value, fenced: other }], rf: 1 }),
      () => survive(address, { down: value }),
      () => survive(address, { down: [value] }),
    ]) {
      const error = thrown(call);
      if (error !== undefined) checkError(error, String(call));
    }
  }
  assert.equal(levels({ rf: 3, read: "one", write: "one" }).overlap, 0, "the instance lives");
});

test("random values in the options of route do no harm", () => {
  const random = seeded(11);
  const calls = [
    { scheme: "jump", buckets: 7, hashes: [1n] },
    { scheme: "rendezvous", nodes, keys: ["k"] },
    { scheme: "maglev", nodes, tableSize: 7, keys: ["k"] },
    { scheme: "envoy-ring", nodes, minimumRingSize: 4, maximumRingSize: 9, hashes: ["1"] },
    { scheme: "multi-probe", nodes, probes: 2, keys: ["k"] },
    { scheme: "bounded-loads", nodes, vnodes: 2, maxLoadPercent: 100, keys: ["k"] },
  ];
  for (let round = 0; round < 3000; round++) {
    const options = calls[random(calls.length)];
    const names = Object.keys(options);
    const error = thrown(() => route({ ...options, [names[random(names.length)]]: anything(random) }));
    if (error !== undefined) checkError(error, options.scheme);
  }
  for (const options of calls) assert.equal(route(options).length, 1, "the instance lives");
});

const SEARCHED = "v=2&s=false-detection&ship=15ms&do=2.put.x.1";

test("random values in the options of search do no harm", () => {
  const random = seeded(13);
  const options = {
    guarantee: "acknowledged-kept", kinds: ["crash", "pause"], failures: 1, fromMs: 0, toMs: 20, stepMs: 10, durationMs: 5,
    randomRuns: 2, seed: 1,
  };
  const names = Object.keys(options);
  let answers = 0;
  for (let round = 0; round < 600; round++) {
    const [value, name] = [anything(random), names[random(names.length)]];
    for (const call of [
      () => search(SEARCHED, { ...options, maxRuns: 3, [name]: value }),
      () => search(SEARCHED, { ...options, maxRuns: 3, kinds: [value] }),
      () => search(SEARCHED, { ...options, maxRuns: value }),
      () => search(value, { ...options, maxRuns: 3 }),
      () => search("v=2&s=ring", value),
    ]) {
      const error = thrown(call);
      if (error === undefined) answers++;
      else checkError(error, `${call} with ${name}`);
    }
  }
  assert.ok(answers > 20, `${answers} answers`);
  assert.equal(search(SEARCHED, options).coveredFailures, 1, "the instance lives");
});

test("a search that is too big is refused, or stops at maxRuns", () => {
  refused(() => search(SEARCHED, { failures: 9 }), "range", "failures");
  refused(() => search(SEARCHED, { stepMs: 0 }), "range", "stepMs");
  refused(() => search(SEARCHED, { maxRuns: 1e9 }), "range", "maxRuns");
  refused(() => search(SEARCHED, { kinds: [] }), "conflict", "", /at least one kind/);
  refused(() => search(SEARCHED, { fromMs: 9, toMs: 8 }), "conflict", "", /must start before it ends/);
  refused(() => search(`${SEARCHED}&until=10s`, { stepMs: 1 }), "conflict", "", /longer step/);
  refused(() => search(`${SEARCHED}&nodes=50`), "conflict", "", /at most \d+ nodes/);
  const kinds = ["restart", "brief-split", "lost-message", "delayed-message", "clock-skew"];
  const { runs } = search(`${SEARCHED}&ack=sync`, { kinds, failures: 8, durationMs: 86400000, randomRuns: 1e6, maxRuns: 50 });
  assert.ok(runs < 60, `${runs} runs`);
});

test("an error names the getter that threw", () => {
  const bomb = () => {
    throw new Error("boom");
  };
  const trap = (name) => Object.defineProperty({}, name, { get: bomb, enumerable: true });
  const kafka = { placement: "kafka", nodes: named("n1"), partitions: 1, rf: 1 };
  const address = "v=2&s=ring";
  refused(() => levels({ rf: trap("dc1"), read: "one", write: "one" }), "unreadable", "rf.dc1");
  refused(() => levels({ rf: new Proxy({}, { ownKeys: bomb }), read: "one", write: "one" }), "unreadable", "rf");
  refused(() => levels(Object.assign(trap("rf"), { read: "one", write: "one" })), "unreadable", "rf");
  refused(() => assign({ ...kafka, choices: trap("seed") }), "unreadable", "choices.seed");
  refused(() => assign({ ...kafka, nodes: [Object.assign(trap("fenced"), { id: "n1" })] }), "unreadable", "nodes[0].fenced");
  refused(() => survive(address, { down: Object.defineProperty(["n1"], 0, { get: bomb }) }), "unreadable", "down[0]");
  refused(() => breakers(address, trap("size")), "unreadable", "size");
  const { proxy, revoke } = Proxy.revocable({}, {});
  revoke();
  refused(() => levels({ rf: proxy, read: "one", write: "one" }), "unreadable", "rf");
  refused(() => survive(address, { down: proxy }), "unreadable", "down");
});

test("calls that would take too much time or memory are refused first", () => {
  const before = memoryTaken();
  const many = Array.from({ length: 10000 }, (_, at) => ({ id: `n${at}`, rack: `r${at}` }));
  const long = many.map(({ id }) => ({ id, rack: `${"x".repeat(1000)}${id}` }));
  refused(() => assign({ placement: "kafka", nodes: long, partitions: 3, rf: 3 }), "limit", "nodes", /shorten/);
  refused(() => place({ ...ring, nodes: long, placement: "nts", rf: 3, vnodes: 1, keys: [] }), "limit", "nodes");
  refused(() => assign({ placement: "hdfs", nodes: many, partitions: 65536, rf: 3 }), "limit", "partitions", /too long/);
  refused(() => assign({ placement: "kafka", nodes: many, partitions: 65536, rf: 200 }), "limit", "partitions");
  refused(() => assign({ placement: "random", nodes: many, partitions: 65537, rf: 1 }), "range", "partitions");
  refused(() => assign({ placement: "walk", nodes: many.slice(0, 200), rf: 100, vnodes: 1000 }), "limit", "rf");
  const dcs = Object.fromEntries(Array.from({ length: 101 }, (_, at) => [`d${at}`, 1]));
  refused(() => levels({ rf: dcs, read: "one", write: "one" }), "limit", "rf", /100 is the most/);
  refused(() => survive("v=2&s=ring", { down: new Array(10001) }), "limit", "down");
  delete dcs.d0;
  assert.equal(levels({ rf: dcs, read: "local-quorum", write: "each-quorum" }).strong, true);
  assert.equal(assign({ placement: "kafka", nodes: many, partitions: 20, rf: 3, choices: { startIndex: 9999 } }).length, 20);
  for (const call of [() => survive("v=2&s=thousand"), () => breakers("v=2&s=thousand", { level: "one", size: 400 })]) call();
  render("v=2&s=thousand", { picture: "racks" });
  assert.equal(render("x".repeat(300000)), render(""));
  assert.ok(memoryTaken() - before < 2 ** 28, `${memoryTaken() - before} bytes`);
});

test("readConfig reports a text that is too deep, too long or repeats itself", () => {
  const doubling = Array.from({ length: 60 }, (_, n) => `a${n + 1}: &a${n + 1} [*a${n}, *a${n}]`);
  const long = Array.from({ length: 200_000 }, (_, n) => `a${n}: b`).join("\n");
  for (const text of [`a: ${"[".repeat(100_000)}`, long, ["a0: &a0 x", ...doubling].join("\n")]) {
    assert.match(quorate.readConfig(text).problems[0].message, /^text: /);
  }
  refused(() => quorate.readConfig(7), "type", "text");
});

test("no string makes parse throw", async () => {
  const file = new URL("../addresses/hostile.txt", import.meta.url);
  const addresses = (await readFile(file, "utf8")).split("\n").filter((line) => line && !line.startsWith("# "));
  const random = seeded(3);
  const letters = "v=2&s=ring&nodes=3_n1.90deg-HH.z#?%/:\ud800😀\0\u202e\n0123456789";
  for (let i = 0; i < share(3000, 20); i++) {
    addresses.push(Array.from({ length: random(60) }, () => letters[random(letters.length)]).join(""));
  }
  const briefSearch = (address) => search(address, { failures: 1, toMs: 0, maxRuns: 3 });
  for (const address of addresses) {
    const parsed = parse(address);
    assert.deepEqual(Object.keys(parsed), ["address", "scenario", "errors"]);
    assert.equal(parse(parsed.address).address, parsed.address);
    // The canonical address keeps events whose node is missing.
    const isAboutEvents = ({ code, field }) => (code === "node" && field === "do") || code === "more";
    assert.deepEqual(parse(parsed.address).errors.filter((error) => !isAboutEvents(error)), []);
    for (const call of [survive, breakers, load, ranges, queries, briefSearch]) {
      const error = thrown(() => call(address));
      if (error !== undefined) checkError(error, `${call.name}(${address.slice(0, 99)})`);
    }
  }
});
