// `buildRing` and `survive` take the cluster that `place` takes, and agree with it.
import assert from "node:assert/strict";
import { test } from "node:test";
import { quorate, seeded, thrown } from "./quorate.mjs";

const { buildRing, place, survive } = quorate;
const KEYS = ["", "user:42", "two\nlines", "zoë 😀", "x".repeat(65), "é".repeat(1024), "y".repeat(5000), "\ud83d", new Uint8Array([0, 255])];
const RACKS = [{ id: "a", rack: "left" }, { id: "b", rack: "middle" }, { id: "c", rack: "right" }, { id: "d", rack: "right" }];

test("a kept ring names the nodes that place names, in drawn clusters", () => {
  const draw = seeded(7);
  for (let round = 0; round < 200; round++) {
    const nodes = Array.from({ length: 1 + draw(9) }, (_, at) => ({
      id: `n${at}`, rack: `r${draw(3)}`, dc: at ? `dc${draw(2)}` : "dc0", weight: 50 + draw(200), ...draw(4) ? {} : { tokens: [`${draw(3)}`] },
    }));
    const [scheme, placement, rf] = [["ring", "walk", 1 + draw(5)], ["ring", "nts", 1 + draw(4)], ["ring", "nts", { dc0: 2 }], ["mod", "walk", 2]][draw(4)];
    const cluster = { scheme, hash: ["murmur3-cassandra", "md5", "sha1", "crc16"][draw(4)], vnodes: 1 + draw(8), nodes, placement, rf };
    const ring = buildRing(cluster);
    for (const [at, { owner, replicas }] of place({ ...cluster, keys: KEYS }).entries()) {
      assert.deepEqual([ring.owner(KEYS[at]), ring.replicas(KEYS[at])], [owner, replicas], JSON.stringify(cluster));
    }
    ring.free();
  }
});

test("a wrong key or cluster is refused, and the ring still works", () => {
  const ring = buildRing({ nodes: RACKS }), owner = ring.owner("a");
  const asksAgain = { get length() { return ring.owner("b"); } };
  for (const key of [undefined, null, 7, ["a"], asksAgain]) {
    for (const method of ["owner", "replicas"]) assert.equal(thrown(() => ring[method](key)).field, "key");
  }
  assert.equal(ring.owner("a"), owner);
  for (const [options, field] of [
    [{ nodes: [] }, "nodes"], [{ nodes: [{ id: "a", tokens: [] }] }, "nodes"], [{ nodes: [{ id: "a" }, { id: "a" }] }, "nodes[1].id"],
    [{ nodes: RACKS, rf: 101 }, "rf"], [{ nodes: RACKS, placement: "nts", rf: { dc9: 1 } }, "rf"], [{ nodes: RACKS, scheme: "mod", placement: "nts" }, "placement"],
  ]) {
    for (const call of [buildRing, survive]) assert.equal(thrown(() => call(options)).field, field);
  }
});

test("survive finds the keys that have lost their quorum", () => {
  const cluster = { scheme: "ring", hash: "crc16", nodes: RACKS, rf: 3 };
  const keys = Array.from({ length: 65_536 }, (_, value) => new Uint8Array([value >> 8, value & 255]));
  const withQuorum = place({ ...cluster, keys }).filter(({ replicas }) => replicas.includes("a") && replicas.includes("b")).length;
  const { levels, sentence } = survive(cluster, { down: ["right"] });
  assert.ok(withQuorum > 0 && withQuorum < keys.length);
  assert.equal(levels.find(({ level }) => level === "quorum").writableShare.num, `${withQuorum}`);
  assert.match(sentence, /^At QUORUM, \d+\.\d% of the data can be read and written\.$/);
  assert.deepEqual(survive(cluster, { down: ["c", "d"] }), survive(cluster, { down: ["dc1.right"] }));
  assert.equal(survive(cluster, { down: ["dc1"] }).lostShare.approx, 1);
  assert.equal(thrown(() => survive(cluster, { down: ["midle"] })).hint, "middle");
  assert.equal(thrown(() => survive({ nodes: [...RACKS, { id: "right" }] }, { down: ["right"] })).code, "conflict");
});

test("survive takes the names of a text, and lists the same levels for it", () => {
  const text = "rack left: a, b\nrack middle: c, d\nrack right: e, f\ncopies: 3";
  assert.deepEqual(survive(text, { down: ["middle"] }), survive(text, { down: ["r2"] }));
  assert.deepEqual(survive(text, { down: ["c"] }), survive(text, { down: ["n3"] }));
  const names = ({ levels }) => levels.map(({ level }) => level);
  assert.deepEqual(names(survive({ nodes: RACKS })), names(survive(text)));
});
