// Compares `route` with Guava, pymemcache and Envoy. The data is in tests/vectors.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { named, quorate } from "./quorate.mjs";

const route = (options) => [...quorate.route(options)];
const read = (path) => readFile(new URL(`../vectors/${path}`, import.meta.url), "utf8");
const csv = async (path) => (await read(path)).trimEnd().split("\n").map((line) => line.split(","));
const envoy = async (name) => JSON.parse(await read(`envoy/${name}.json`));
const nodesOf = (ids, weights) => ids.map((id, at) => (weights ? { id, weight: weights[at] } : { id }));
const [published, weighted] = [await envoy("published"), await envoy("weighted")];

test("jump matches Guava", async () => {
  for (const file of ["consistent_hash", "edge_cases"]) {
    const [columns, ...rows] = await csv(`jump-hash/${file}.csv`);
    const hashes = rows.map(([hash]) => hash);
    for (let at = 1; at < columns.length; at++) {
      const buckets = Number(columns[at].replace("buckets", ""));
      assert.deepEqual(route({ scheme: "jump", buckets, hashes }), rows.map((row) => Number(row[at])));
    }
  }
});

test("rendezvous matches pymemcache", async () => {
  for (const file of ["ascii", "unicode"]) {
    const [columns, ...rows] = await csv(`rendezvous/${file}.csv`);
    const keys = rows.map(([, hex]) => Buffer.from(hex, "hex").toString());
    for (let at = 2; at < columns.length; at++) {
      const ids = columns[at].replace("nodes=", "").split("|");
      const owners = route({ scheme: "rendezvous", nodes: named(...ids), keys });
      assert.deepEqual(owners.map((owner) => ids[owner]), rows.map((row) => row[at]));
    }
  }
});

test("maglev matches the published and derived tables", async () => {
  const cases = [...published.maglev, ...weighted.maglev, ...(await envoy("maglev_derived"))];
  for (const { hash_keys: ids, weights, table_size: tableSize, table } of cases) {
    assert.deepEqual(route({ scheme: "maglev", nodes: nodesOf(ids, weights), tableSize, hashes: [...table.keys()] }), table);
  }
});

test("envoy-ring matches Envoy's lookups", () => {
  for (const { hosts, weights, lookups, ...sizes } of [published.ring_hash, weighted.ring_hash]) {
    const owners = route({
      scheme: "envoy-ring",
      nodes: nodesOf(hosts, weights),
      minimumRingSize: sizes.minimum_ring_size,
      maximumRingSize: sizes.maximum_ring_size ?? 8388608,
      hashes: lookups.map(([hash]) => hash),
    });
    assert.deepEqual(owners.map((owner) => hosts[owner]), lookups.map(([, host]) => host));
  }
});

test("envoy-ring changes owner right after each of Envoy's tokens", async () => {
  for (const { hosts, hashes_per_host: vnodes, ring } of [published.ring_hash, ...(await envoy("ring_hash_derived"))]) {
    for (const size of [{ vnodes }, { minimumRingSize: vnodes * hosts.length }]) {
      for (const step of [0, 1]) {
        const hashes = ring.map(([token]) => BigInt(token) + BigInt(step));
        const owners = route({ scheme: "envoy-ring", nodes: named(...hosts), ...size, hashes });
        assert.deepEqual(owners.map((owner) => hosts[owner]), ring.map((_, at) => ring[(at + step) % ring.length][1]));
      }
    }
  }
});

test("multi-probe moves keys only to a new node", () => {
  const keys = Array.from({ length: 1000 }, (_, at) => `key${at}`);
  const [before, after] = ["abc", "abcd"].map((ids) => route({ scheme: "multi-probe", nodes: named(...ids), keys }));
  assert.ok(after.includes(3) && after.every((owner, at) => owner === before[at] || owner === 3));
});

test("bounded-loads spreads a hot key", () => {
  const owners = route({ scheme: "bounded-loads", nodes: named(..."abcde"), keys: Array(100).fill("hot") });
  const loads = [0, 1, 2, 3, 4].map((node) => owners.filter((owner) => owner === node).length);
  assert.deepEqual(loads.sort(), [0, 25, 25, 25, 25]);
});
