// Reads the output of real clusters. The data is in tests/dumps.
import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { quorate, thrown } from "./quorate.mjs";

const { parse, readCluster } = quorate;
const dump = (path) => readFile(new URL(`../dumps/${path}`, import.meta.url), "utf8");

test("every slot of a Redis cluster has the master that Redis printed", async () => {
  const { format, partitions, problems } = readCluster(await dump("redis/moved-slot.cluster-nodes.txt"));
  assert.deepEqual([format, problems], ["redis-cluster-nodes", []]);
  assert.deepEqual(partitions.map(({ leader, slots }) => [leader, slots]), [
    ["127.0.0.1:7101", [[0, 99], [101, 5460]]],
    ["127.0.0.1:7102", [[100, 100], [5461, 10922]]],
    ["127.0.0.1:7103", [[10923, 16383]]],
  ]);
});

test("the playground gets Cassandra's own tokens", async () => {
  const { address, link, nodes } = readCluster(await dump("cassandra/nodetool-ring.vnodes.SYNTHETIC.txt"));
  const { errors, scenario } = parse(address);
  assert.deepEqual(errors, []);
  assert.deepEqual(scenario.now.nodes.map(({ name, tokens }) => [name, tokens]), nodes.map(({ name, tokens }) => [name, tokens]));
  assert.match(link, /^cluster=[\w.-]+$/);
});

test("any text gets an answer, and only other values throw", () => {
  for (const text of ["", "hello", "\ud800", "[".repeat(1e5)]) {
    const { format, address, problems } = readCluster(text);
    assert.deepEqual([format, address], [null, null]);
    assert.deepEqual(Object.keys(problems[0]), ["line", "column", "message", "hint"]);
  }
  assert.equal(thrown(() => readCluster(7)).code, "type");
});

test("1,000 nodes with 256 tokens each are read to the last token", () => {
  const row = (_, at) => `10.0.${(at % 1000) >> 8}.${(at % 1000) & 255}  rack1  Up  Normal  1.5 TiB  ?  ${BigInt(at) << 44n}\n`;
  const { nodes, address, link } = readCluster(Array.from({ length: 256_000 }, row).join(""));
  assert.deepEqual([nodes.length, address, link], [1000, null, null]);
  assert.equal(nodes[999].tokens[255], String(255_999n << 44n));
});

test("every keyspace of a real Cassandra cluster is read", async () => {
  const text = await dump("cassandra/v5-status-and-keyspaces.txt");
  const { problems, keyspaces, replicationFactors } = readCluster(text);
  assert.deepEqual([problems, replicationFactors[0].guessed], [[], false]);
  assert.deepEqual(keyspaces.map(({ name, rf }) => `${name} ${rf}`), ["legacy 3", "logs 2", "shop 3", "system_auth 1"]);
  assert.deepEqual(keyspaces[1].dcs, [{ dc: "DC1", rf: 2, guessed: false }]);
});
