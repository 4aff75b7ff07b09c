// Numbers in a text mean what they mean in the real system: partitions, broker ids and tokens.
import assert from "node:assert/strict";
import { test } from "node:test";
import { quorate } from "./quorate.mjs";

const { explain, fromText, load, parse, place, readCluster, toText } = quorate;

/** Reads a text that must be valid, and must survive being written again. Its lines are separated by " / ". */
function read(lines) {
  const { address, errors, warnings } = fromText(lines.replaceAll(" / ", "\n"));
  assert.deepEqual(errors, [], lines);
  assert.equal(fromText(toText(address)).address, address, lines);
  const { now, before } = parse(address).scenario;
  return { address, warnings, now, before, names: now.nodes.map(({ name }) => name) };
}

const kafkaPartition = (key, nodes) => {
  const javaHash = Number(place({ system: "kafka", partitions: nodes, keys: [key] })[0].hash);
  return (javaHash & 0x7fffffff) % nodes;
};
const loads = (address) => load(address).cases[0].samples.at(-1).nodes.map((node) => node.load);

test("Kafka puts a copy into each rack", () => {
  for (const racks of ["rack north: k1, k2 / rack south: k3, k4 / rack west: k5, k6", "rack a: 1, 4 / rack b: 2, 5 / rack c: 3, 6"]) {
    const { headline } = explain(read(`system: kafka / ${racks} / copies: 3 / view: racks`).address);
    assert.match(headline, /any (one )?(node or |broker or )?rack/);
    assert.doesNotMatch(headline, /except/);
  }
});

test("partitions are counted from 0", () => {
  const { address } = read("example: more-partitions / nodes before: 6 / nodes: 8 / key to follow: cart:17");
  const said = JSON.stringify(explain(address));
  assert.match(said, /stay in P5\. New ones go to P7/);
  assert.doesNotMatch(said, /\bn6\b/);
  const ten = Array.from({ length: 10 }, (_, at) => `P${at}`);
  assert.deepEqual(parse("v=2&s=more-partitions&nodes=10").scenario.now.nodes.map(({ name }) => name), ten);
  assert.deepEqual(read("partitioning: mod / partitions: 10").names, ten);
});

test("a ring keeps the names that its tokens come from", () => {
  assert.equal(parse("v=2&s=more-partitions&nodes=5&scheme=ring").scenario.now.nodes[4].name, "n5");
});

test("with hash mod N, the partitions are the nodes", () => {
  for (const [text, moved] of [
    ["example: more-partitions / partitions before: 5 / partitions: 10", /50(\.0)?%/],
    ["example: more-partitions / partitions before: 4 / partitions: 12", /66\.7%/],
  ]) {
    const { address, warnings } = read(text);
    assert.deepEqual(warnings, []);
    assert.match(explain(address).headline, moved);
  }
});

test("nodes win over partitions, with a warning", () => {
  for (const [text, count] of [["nodes: 4 / partitions: 6", 4], ["partitions: 10000", 3]]) {
    const { names, warnings } = read(`partitioning: mod / ${text}`);
    assert.equal(names.length, count);
    assert.match(warnings[0].message, /Hash mod N ignores this/);
  }
});

test("an address ignores its partitions with hash mod N, and so does its text", () => {
  for (const address of ["v=2&s=more-partitions&parts=10", "v=2&s=blank&scheme=mod&parts=7&parts0=5"]) {
    assert.deepEqual(parse(fromText(toText(address)).address).scenario, parse(address).scenario);
  }
  assert.equal(parse("v=2&s=more-partitions&parts=10").scenario.now.nodes.length, 4);
});

test("a number alone in a rack is a count, with a warning among ids", () => {
  for (const [racks, count, line] of [["rack left: 7, 8 / rack right: 9", 11, 2], ["rack A: 103 / rack B: 101, 104", 105, 1]]) {
    const { names, warnings } = read(`${racks} / placement: kafka / copies: 2 / view: racks`);
    assert.deepEqual([names.length, warnings.map((warning) => warning.line)], [count, [line]]);
  }
  const quoted = read('rack left: 7, 8 / rack right: "9" / copies: 2');
  assert.deepEqual([quoted.names, quoted.warnings], [["7", "8", "9"], []]);
  assert.deepEqual(read("rack left: 2 / rack right: 3").warnings, []);
  for (const racks of ["rack left: 101 / rack right: 102", "rack a: 1 / rack b: 2"]) assert.equal(read(racks).warnings.length, 2);
});

test("brokers can be named by their ids", () => {
  for (const [brokers, copies, names] of [
    ["brokers: 1, 2, 3", 3, ["1", "2", "3"]],
    ["brokers: 101,102,103", 2, ["101", "102", "103"]],
    ["rack a: 1, 2 / rack b: 3, 4", 2, ["1", "2", "3", "4"]],
  ]) {
    const cluster = read(`${brokers} / copies: ${copies}`);
    assert.deepEqual([cluster.names, cluster.now.rf], [names, copies]);
  }
  assert.deepEqual(read("brokers: 0, 1, 2 / down: broker 1").now.off, ["n2"]);
  assert.equal(read("nodes: 1,000").names.length, 1000);
});

test("hot spots obey hash mod N", () => {
  const text = "example: celebrity / partitioning: mod / hash function: murmur2 / requests per second: 0 / load: listed";
  const three = read(`${text} / nodes: 3 / surge: 300 / key counts: oak 1, elm 1, ash 1`);
  assert.deepEqual(loads(three.address).map((share) => Math.round(share * 10)), [0, 1, 2]);
  for (const key of ["oak", "elm", "ash", "fir"]) {
    const busy = loads(read(`${text} / nodes: 7 / surge: 300 / key counts: ${key} 1`).address);
    assert.equal(busy.indexOf(Math.max(...busy)), kafkaPartition(key, 7), key);
  }
});

test("a hot spot needs no length", () => {
  for (const text of ["nodes: 4 / load: celebrity 100% / surge: 1800", "nodes: 6 / load: celebrity 90% / surge: 2500"]) {
    assert.ok(loads(read(`view: load / share of writes: 100% / ${text}`).address).some((share) => share > 1));
  }
});

test("RandomPartitioner's ring ends at 2^127", () => {
  const half = read(`partitioner: RandomPartitioner / nodes: a, b / tokens of a: 0 / tokens of b: ${2n ** 126n}`);
  assert.match(half.address, new RegExp(`hash=random-partitioner.*n2\\.${2n ** 126n}`));
  assert.match(explain(half.address).headline, /Every node owns 50%/);
  const tokens = [0n, 1n, 2n, 3n].map((at) => `n${at + 1n}.${at * 2n ** 125n}`).join("_");
  assert.match(explain(`v=2&s=blank&nodes=4&hash=random-partitioner&tokens=${tokens}`).headline, /Every node owns 25%/);
  assert.match(explain(half.address.replace("random-partitioner", "md5")).headline, /75%/);
  assert.equal(fromText(`partitioner: RandomPartitioner\ntokens of n1: ${2n ** 127n + 1n}`).errors.length, 1);
});

test("a pasted ring with RandomPartitioner's tokens opens in the playground", () => {
  const rows = [0n, 1n, 2n, 3n].map((at) => `10.0.0.${at + 1n}  r1  Up  Normal  6.25 KB  50.00%  ${at * 2n ** 125n}`);
  const head = `Datacenter: dc1\n==========\nReplicas: 2\n\nAddress  Rack  Status State  Load  Owns  Token\n  ${3n * 2n ** 125n}\n`;
  const { address } = readCluster(`${head}${rows.join("\n")}\n`);
  assert.deepEqual(parse(address).errors, []);
  assert.match(explain(address.replace("show=racks", "show=ring")).headline, /25%/);
});
