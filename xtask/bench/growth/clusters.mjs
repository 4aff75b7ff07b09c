// What the tools of healthy clusters print, at any size. Node number n is in rack n mod 3.
import { dice, list } from "./case.mjs";

/** @param {number} node */
const ip = (node) => `10.${node % 3}.${node >> 8}.${node & 255}`;

/**
 * Three nodes in different racks.
 * @param {(below: number) => number} roll
 * @param {number} nodes A multiple of 3.
 */
function spread(roll, nodes) {
  const first = roll(3);
  return list(3, (at) => 3 * roll(nodes / 3) + ((first + at) % 3));
}

/** @param {number} partitions */
export function kafka(partitions, brokers = 30) {
  const roll = dice();
  return list(partitions / 50, (topic) => [
    `Topic: events-${topic}\tPartitionCount: 50\tReplicationFactor: 3\tConfigs: min.insync.replicas=2`,
    ...list(50, (partition) => {
      const replicas = spread(roll, brokers);
      return `\tTopic: events-${topic}\tPartition: ${partition}\tLeader: ${replicas[0]}\tReplicas: ${replicas}\tIsr: ${replicas}`;
    }),
  ]).flat().join("\n");
}

/** @param {number} shards */
export function elasticsearch(shards, nodes = 30) {
  const roll = dice();
  const rows = list(shards, (shard) => spread(roll, nodes).slice(1).map((node, copy) =>
    `logs-${Math.floor(shard / 5)} ${shard % 5} ${"pr"[copy]} STARTED 5000 ${1 + ((shard * 7_919) % 40_000)}mb ${ip(node)} es-${node}`));
  return ["index shard prirep state docs store ip node", ...rows.flat()].join("\n");
}

/** @param {number} nodes */
export function cassandra(nodes, tokensEach = 64) {
  const roll = dice(), count = nodes * tokensEach, step = 2n ** 64n / BigInt(count);
  const rows = list(count, (at) => {
    const node = roll(nodes);
    return `${ip(node)}  rack${node % 3}  Up  Normal  200 GiB  ?  ${BigInt(at) * step - 2n ** 63n + 1n}`;
  });
  return ["Datacenter: east", "==========", "Address  Rack  Status  State  Load  Owns  Token", ...rows].join("\n");
}

/** @param {number} nodes */
export function redis(nodes) {
  const masters = nodes / 2, id = (/** @type {number} */ node) => `${node + 1}`.padStart(40, "a");
  const slot = (/** @type {number} */ master) => Math.floor((master * 16_384) / masters);
  return list(masters, (at) => [
    `${id(2 * at)} ${ip(2 * at)}:6379@16379 ${at ? "" : "myself,"}master - 0 0 ${at + 1} connected ${slot(at)}-${slot(at + 1) - 1}`,
    `${id(2 * at + 1)} ${ip(2 * at + 1)}:6379@16379 slave ${id(2 * at)} 0 0 ${at + 1} connected`,
  ]).flat().join("\n");
}

/** @param {number} collections */
export function mongodb(collections, shards = 10) {
  const hosts = list(shards, (at) => `  { _id: 'rs${at}', host: 'rs${at}/${list(3, (member) => `${ip(3 * at + member)}:27018`)}', state: 1 }`);
  const chunks = list(shards, (at) => `{ shard: 'rs${at}', nChunks: ${10 + at} }`).join(", ");
  const entries = list(collections, (at) => `      'app.c${at}': { shardKey: { _id: 1 }, chunkMetadata: [ ${chunks} ] }`);
  const database = ["  {", "    database: { _id: 'app', primary: 'rs0' },", "    collections: {", entries.join(",\n"), "    }", "  }"];
  return ["shards", "[", hosts.join(",\n"), "]", "---", "databases", "[", ...database, "]"].join("\n");
}

/** @param {number} nodes */
export function couchbase(nodes) {
  const roll = dice(), serverList = list(nodes, (node) => `${ip(node)}:11210`);
  return JSON.stringify({ name: "app", vBucketServerMap: { numReplicas: 2, serverList, vBucketMap: list(1_024, () => spread(roll, nodes)) } });
}

/** @param {number} nodes */
export function cockroachdb(nodes) {
  const header = "id address locality is_available is_live replicas_leaders replicas_leaseholders ranges ranges_unavailable ranges_underreplicated";
  const rows = list(nodes, (node) => `${node + 1} ${ip(node)}:26257 region=east,zone=z${node % 3} true true 500 500 1500 0 0`);
  return [header, ...rows].join("\n").replaceAll(" ", "\t");
}
