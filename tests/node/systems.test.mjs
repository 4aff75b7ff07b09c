// Looks up the keys in tests/vectors with `place({ system })`, and compares every answer with that of the real code.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { quorate, thrown } from "./quorate.mjs";

const { place, systems } = quorate;
const read = (path) => readFileSync(new URL(`../vectors/${path}`, import.meta.url), "utf8");
const json = (path) => JSON.parse(read(path));
const bytes = (hex) => new Uint8Array(Buffer.from(hex, "hex"));
const text = (hex) => Buffer.from(hex, "hex").toString();
const same = (actual, expected, message) => assert.deepEqual(actual, expected.map(String), message);
const all = (member, options) => place(options).map((row) => row[member]);

/** A CSV file as an object with one array per column. */
function table(path) {
  const [names, ...rows] = read(path).trimEnd().split("\n").map((line) => line.split(","));
  return Object.fromEntries(names.map((name, at) => [name, rows.map((row) => row[at])]));
}

/** Compares a member of the answers with each column that matches. `options` gets the groups of the pattern. */
function compare(columns, pattern, member, options) {
  const names = Object.keys(columns).filter((name) => pattern.test(name));
  assert.ok(names.length > 0, `no column matches ${pattern}`);
  for (const name of names) {
    const groups = name.match(pattern).slice(1).map((group) => (/^\d+$/.test(group) ? Number(group) : group));
    same(all(member, options(...groups)).map(String), columns[name], name);
  }
}

test("Redis Cluster: slots, and the masters of a new cluster", () => {
  const { key_hex, slot } = table("redis/keyslot.csv");
  const keys = key_hex.map(bytes);
  same(all("partition", { system: "redis", keys }), slot);
  for (const plan of json("redis/create_plan.json")) {
    const nodes = plan.node_hosts.map((host, at) => `${host}:${at}`);
    const id = (name) => name.replace(":node", ":");
    const masters = plan.final.filter(({ role }) => role === "master");
    for (const row of place({ system: "redis", keys, nodes, rf: plan.replicas + 1 })) {
      const [first, last] = plan.slot_ranges.find(([, last]) => Number(row.partition) <= last);
      const master = masters.find(({ slots }) => slots === `[${first}-${last}]`).node;
      assert.equal(row.owner, id(master));
      const replicas = plan.initial_replicas.filter(([, of]) => of === master).map(([replica]) => id(replica));
      assert.deepEqual(row.replicas.slice(1), plan.optimizer_ran ? [] : replicas);
    }
  }
});

test("Cassandra: tokens of bytes, of typed values and of composite keys", () => {
  const raw = table("cassandra/murmur3_token.csv");
  const tokens = (partitioner) => all("partition", { system: "cassandra", partitioner, keys: raw.key_hex.map(bytes) });
  same(tokens("murmur3"), raw.token);
  same(tokens("standard-murmur3"), raw.standard_h1);
  same(tokens("random"), raw.random_partitioner_token);
  const { cql_type, value, token } = table("cassandra/typed_values.csv");
  const column = (part) => ({ type: part.split(":")[0], value: part.slice(part.indexOf(":") + 1) });
  const keys = cql_type.map((type, at) => (type === "composite" ? value[at].split("|").map(column) : { type, value: value[at] }));
  same(all("hash", { system: "cassandra", keys }), token);
});

test("Cassandra and ScyllaDB: replicas", () => {
  for (const cluster of json("cassandra/replicas.json")) {
    const nodes = cluster.nodes.map(({ ip, ...node }) => ({ id: ip, ...node }));
    for (const { name, class: strategy, rf } of cluster.strategies) {
      const cases = cluster.cases.filter((row) => row.strategy === name);
      const options = { system: "cassandra", keyType: "token", keys: cases.map((row) => row.token), nodes, rf, strategy };
      const expected = cases.map((row) => row.replicas);
      assert.deepEqual(all("replicas", options), expected);
      assert.deepEqual(all("replicas", { ...options, system: "scylladb", partitions: 4 }), expected);
      if (strategy === "SimpleStrategy") continue;
      const old = cases.map((row) => row.replicas_cassandra_2x ?? row.replicas);
      assert.deepEqual(all("replicas", { ...options, strategy: `${strategy}-2.x` }), old);
    }
  }
});

test("ScyllaDB: shards", () => {
  const columns = table("scylladb/token_to_shard.csv");
  const options = { system: "scylladb", keyType: "token", keys: columns.token.map(BigInt) };
  compare(columns, /^nr_shards(\d+)_ignore_msb(\d+)$/, "partition", (partitions, ignoreMsb) => ({ ...options, partitions, ignoreMsb }));
});

test("Kafka: the Java client and librdkafka", () => {
  const columns = table("kafka/partitioner.csv");
  const keys = columns.key_hex.map(bytes);
  same(all("hash", { system: "kafka", partitions: 1, keys }), columns.murmur2);
  compare(columns, /^java_(\d+)$/, "partition", (partitions) => ({ system: "kafka", partitions, keys }));
  const partitioners = { java: "murmur2_random", crc32: "consistent", fnv1a: "fnv1a" };
  compare(columns, /^(\w+)_(\d+)$/, "partition", (name, partitions) => ({ system: "librdkafka", partitioner: partitioners[name], partitions, keys }));
  const [empty, ...rest] = all("partition", { system: "librdkafka", partitions: 12, keys });
  assert.equal(empty, null, "by default, the empty key goes to a random partition");
  same(rest, columns.crc32_12.slice(1));
});

test("Elasticsearch: routing, routing shards and routing partitions", () => {
  const columns = table("elasticsearch/routing.csv");
  const options = { system: "elasticsearch", keys: columns.key_utf8_hex.map(text) };
  same(all("hash", options), columns.murmur3_x86_32_utf16le_i32);
  compare(columns, /^shard_n(\d+)_rns(\d+)$/, "partition", (partitions, routingNumShards) => ({ ...options, partitions, routingNumShards }));
  for (const [shards, routingNumShards] of Object.entries(json("elasticsearch/default_routing_num_shards.json"))) {
    const index = { ...options, keys: options.keys.slice(0, 12), partitions: Number(shards) };
    assert.deepEqual(place(index), place({ ...index, routingNumShards }));
  }
  const rows = table("elasticsearch/partitioned_routing.csv");
  const shard = (_, at) =>
    place({
      system: "elasticsearch",
      keys: [[text(rows.routing_utf8_hex[at]), text(rows.id_utf8_hex[at])]],
      partitions: Number(rows.num_shards[at]),
      routingNumShards: Number(rows.routing_num_shards[at]),
      routingPartitionSize: Number(rows.routing_partition_size[at]),
    })[0].partition;
  same(rows.shard.map(shard), rows.shard);
});

test("Elasticsearch since 9.4: with one routing shard per shard, the shard is the hash modulo their number", () => {
  const index = { system: "elasticsearch", keys: ["a", "b", "c", "d", "e", "f"], partitions: 5 };
  const expected = all("hash", index).map((hash) => String(((Number(hash) % 5) + 5) % 5));
  assert.deepEqual(all("partition", { ...index, routingNumShards: 5 }), expected);
  assert.notDeepEqual(all("partition", index), expected);
});

test("MongoDB: hashes of BSON values, and the first chunks", () => {
  const { bson_type, value, hash64_seed0 } = table("mongodb/hashed_key.csv");
  const types = { int32: "int", int64: "long", binData0: "binData", uuid_subtype4: "uuid", date_ms: "date" };
  const keys = bson_type.map((type, at) => ({ type: types[type] ?? type, value: type === "string" ? text(value[at]) : value[at] }));
  same(all("hash", { system: "mongodb", keys }), hash64_seed0);
  for (const [chunks, points] of Object.entries(json("mongodb/initial_hashed_split_points_derived.json"))) {
    const keys = [-(2n ** 63n), ...points.flatMap((point) => [BigInt(point) - 1n, point]), 2n ** 63n - 1n];
    same(all("partition", { system: "mongodb", partitions: Number(chunks), keyType: "hash", keys }), keys.map((_, at) => at >> 1));
  }
});

test("Riak: hashes and preference lists", () => {
  const rows = table("riak/chash.csv");
  for (const [name, preflists] of Object.entries(table("riak/preflists.csv")).slice(1)) {
    preflists.forEach((preflist, at) => {
      const bucket = { bucket: text(rows.bucket_hex[at]), bucketType: text(rows.bucket_type_hex[at]) };
      const [row] = place({ system: "riak", partitions: Number(name.split("_q")[1]), ...bucket, keys: [bytes(rows.key_hex[at])] });
      const replicas = preflist.split("/");
      assert.deepEqual(row, { hash: rows.sha1[at], partition: replicas[0], owner: replicas[0], replicas });
    });
  }
});

test("Riak: the owner of every partition, by each claim algorithm", () => {
  const keys = Array.from({ length: 1000 }, (_, at) => `${at}`);
  for (const { ring_size, nodes: members, owners } of json("riak/claim.json")) {
    const nodes = members.map(({ name, location }) => ({ id: name, rack: location ?? undefined })).reverse();
    for (const [claim, ring] of Object.entries(owners)) {
      const rows = place({ system: "riak", bucket: "b", partitions: ring_size, claim, nodes, keys });
      assert.equal(new Set(rows.map((row) => row.partition)).size, ring_size);
      for (const { partition, replicas } of rows) {
        same(replicas, [0, 1, 2].map((next) => members[ring[(Number(partition) + next) % ring_size] - 1].name), claim);
      }
    }
  }
});

test("Couchbase: vBuckets", () => {
  const columns = table("couchbase/vbucket.csv");
  compare(columns, /^vb(\d+)$/, "partition", (partitions) => ({ system: "couchbase", partitions, keys: columns.key_hex.map(bytes) }));
});

test("Vitess: keyspace ids and shards", () => {
  const [numbers, strings] = [table("vitess/hash_vindex.csv"), table("vitess/xxhash_vindex.csv")];
  const hash = { system: "vitess", vindex: "hash", keys: numbers.id_int.map(BigInt) };
  const xxhash = { system: "vitess", keys: strings.key_hex.map(bytes) };
  same(all("partition", hash), numbers.keyspace_id_hex);
  same(all("partition", xxhash), strings.keyspace_id);
  compare(numbers, /^shard_of_(\d+)$/, "owner", (partitions) => ({ ...hash, partitions }));
  compare(table("vitess/xxhash_shards.csv"), /^shard_of_(\d+)$/, "owner", (partitions) => ({ ...xxhash, partitions }));
  for (const [shards, names] of Object.entries(json("vitess/shard_ranges.json"))) {
    const id = (prefix) => BigInt(`0x${prefix.padEnd(16, "0")}`);
    const keys = names.map((name) => name.split("-")).flatMap(([start, end]) => [id(start), BigInt.asUintN(64, id(end) - 1n)]);
    same(all("owner", { system: "vitess", vindex: "numeric", partitions: Number(shards), keys }), names.flatMap((name) => [name, name]));
  }
  same(all("hash", { system: "vitess", vindex: "binary_md5", keys: ["abc"] }), ["900150983cd24fb0d6963f7d28e17f72"]);
});

test("PostgreSQL and Citus: hashes, partitions and shards", () => {
  for (const keyType of ["text", "int4", "int8", "uuid"]) {
    const columns = table(`postgresql/hash_${keyType}.csv`);
    const keys = columns.key ?? columns.key_hex.map(text);
    same(all("hash", { system: "postgresql", partitions: 2, keyType, keys }), columns.extended_hash_seed8816678312871386365);
    same(all("hash", { system: "citus", keyType, keys }), columns.hash32_citus);
    compare(columns, /^mod(\d+)$/, "partition", (partitions) => ({ system: "postgresql", partitions, keyType, keys }));
    if (keyType === "uuid") continue;
    compare(table(`postgresql/citus_shard_${keyType}.csv`), /^shard_of_(\d+)$/, "partition", (partitions) => ({ system: "citus", partitions, keyType, keys }));
  }
  const { a_int4, b_text_hex, mod16 } = table("postgresql/hash_int4_text.csv");
  const keys = a_int4.map((a, at) => [a || null, text(b_text_hex[at])]);
  same(all("partition", { system: "postgresql", partitions: 16, keyType: ["int4", "text"], keys }), mod16);
  const [row] = place({ system: "citus", keys: [0], nodes: ["b:5432", "a:10000", "a:9700"], rf: 2 });
  same([row.partition, ...row.replicas], [13, "a:10000", "b:5432"]);
});

test("MariaDB: KEY and HASH, with and without LINEAR", () => {
  const files = {
    hash_int: { system: "mysql-hash" },
    linear_hash_int: { system: "mysql-hash", linear: true },
    key_int: { keyType: "int" },
    linear_key_int: { keyType: "int", linear: true },
    key_varbinary: {},
    key_utf8mb4_bin: { keyType: "varchar", collation: "utf8mb4_bin" },
    key_utf8mb4_general_ci: { keyType: "varchar" },
  };
  for (const [file, options] of Object.entries(files)) {
    const columns = table(`mariadb/${file}.csv`);
    const keys = columns.key?.map(Number) ?? columns.key_hex.map(bytes);
    compare(columns, /^partitions(\d+)$/, "partition", (partitions) => ({ system: "mysql-key", ...options, partitions, keys }));
  }
  for (const { options, keys, partitions } of json("mariadb/other_keys.json")) {
    same(all("partition", { ...options, keys }), partitions, JSON.stringify(options));
  }
});

test("libmemcached: hashes and servers", () => {
  const columns = table("ketama/libmemcached.csv");
  const keys = columns.key_hex.map(bytes);
  compare(columns, /^hash_(.+)$/, "hash", (hash) => ({ system: "ketama", hash, nodes: ["a"], keys }));
  for (const { set, mode, sort_hosts, servers } of json("ketama/servers.json")) {
    const nodes = servers.map(({ host, port, weight }) => ({ id: `${host}:${port}`, weight }));
    same(all("owner", { system: "ketama", mode, sortHosts: sort_hosts, nodes, keys }), columns[set], set);
  }
  for (const { options, servers } of json("ketama/other_sets.json")) {
    const keys = servers.map((_, at) => `${at * 7919}:clé`);
    same(all("owner", { system: "ketama", ...options, keys }), servers.map((at) => options.nodes[at].id), JSON.stringify(options));
  }
});

test("uhashring and pymemcache: servers", () => {
  const node = (entry) => ({ id: entry.split("*")[0], weight: Number(entry.split("*")[1] ?? 1) });
  const files = { "ketama/uhashring_ketama": "uhashring", "rendezvous/ascii": "pymemcache", "rendezvous/unicode": "pymemcache" };
  for (const [file, system] of Object.entries(files)) {
    const columns = table(`${file}.csv`);
    compare(columns, /^nodes=(.+)$/, "owner", (list) => ({ system, nodes: list.split("|").map(node), keys: columns.key_hex.map(text) }));
  }
});

test("twemproxy, uhashring's default ring and nginx: servers as their configurations list them", () => {
  const { keys, sets } = json("ketama/pasted.json");
  for (const { system, options, nodes, names, servers } of sets) {
    const owners = all("owner", { system, ...options, nodes, keys }).map((owner) => owner.split(" ").at(-1));
    same(owners, [...servers].map((at) => names[at]), `${system} ${nodes}`);
  }
});

test("a semicolon is not part of a server's name, unless it is in an id", () => {
  const owner = (nodes) => place({ system: "nginx", consistent: true, nodes, keys: ["cart:7919"] })[0].owner;
  assert.equal(owner(["127.0.0.1:18081;", "127.0.0.1:18082;"]), "127.0.0.1:18081");
  assert.equal(owner([{ id: "a;" }]), "a;");
  assert.equal(thrown(() => owner(["upstream a { hash $uri; server b; }"])).field, "consistent");
});

test("MongoDB: a constructor names the type, unless keyType does", () => {
  const hash = (keyType) => place({ system: "mongodb", keyType, keys: ['ObjectId("65a1b2c3d4e5f60718293a4b")'] })[0].hash;
  same([hash("objectId"), hash()], Array(2).fill("-6113882837201544954"));
  assert.notEqual(hash("string"), hash());
});

test("MongoDB: no constructor is hashed as a string", () => {
  const hash = (key, keyType) => place({ system: "mongodb", keyType, keys: [key] })[0].hash;
  // From $toHashedIndexKey of MongoDB 8.3.7.
  for (const key of ['NumberDecimal("42")', '{"$numberLong": "42"}']) assert.equal(hash(key), "-944302157085130861");
  for (const key of ['BinData(0, "AQI=")', "Timestamp({ t: 1, i: 2 })", 'Decimal128("4.5")', '{"$binary": {"base64": "AQI="}}']) {
    assert.throws(() => hash(key), { code: "type" });
    assert.ok(hash(key, "string"));
  }
});

test("PostgreSQL and Citus: dates", () => {
  const { date: keys, remainder_8, hashint4 } = table("postgresql/hash_date.csv");
  same(all("partition", { system: "postgresql", partitions: 8, keyType: "date", keys }), remainder_8);
  same(all("hash", { system: "citus", keyType: "date", keys }), hashint4);
});

test("nginx: servers", () => {
  const columns = table("nginx/nginx_hash.csv");
  for (const { set, servers } of json("nginx/servers.json")) {
    const nodes = servers.map(({ server, weight }) => ({ id: server, weight }));
    const options = { system: "nginx", nodes, keys: columns.key_hex.map(bytes) };
    same(all("owner", options), columns[`${set}_hash`]);
    same(all("owner", { ...options, consistent: true }), columns[`${set}_chash`]);
  }
});

test("Envoy: rings and Maglev tables", () => {
  const [published, weighted] = [json("envoy/published.json"), json("envoy/weighted.json")];
  const nodesOf = (ids, weights) => ids.map((id, at) => ({ id, weight: weights?.[at] ?? 1 }));
  for (const ring of [published.ring_hash, weighted.ring_hash, ...json("envoy/ring_hash_derived.json")]) {
    const size = ring.minimum_ring_size ?? ring.hashes_per_host * ring.hosts.length;
    const pairs = [...(ring.ring ?? []), ...(ring.lookups ?? [])];
    const options = { system: "envoy-ring", minimumRingSize: size, nodes: nodesOf(ring.hosts, ring.weights) };
    same(all("owner", { ...options, keyType: "hash", keys: pairs.map(([hash]) => hash) }), pairs.map(([, host]) => host));
  }
  const tables = [[true, [...published.maglev, ...weighted.maglev]], [false, json("envoy/maglev_derived.json")]];
  for (const [sortHosts, cases] of tables) {
    for (const { table_size, hash_keys, weights, table } of cases) {
      const options = { system: "envoy-maglev", partitions: table_size, sortHosts, nodes: nodesOf(hash_keys, weights) };
      same(all("owner", { ...options, keyType: "hash", keys: [...table.keys()] }), table.map((at) => hash_keys[at]));
    }
  }
  const { key_hex, xxh64 } = table("guava/hashes.csv");
  same(all("hash", { system: "envoy-ring", nodes: ["a"], keys: key_hex.map(bytes) }), xxh64);
});

test("Pinterest: the Pin of the article is in shard 3429, on the seventh of eight servers", () => {
  const [row] = place({ system: "pinterest", keys: [241294492511762325n], nodes: [..."12345678"] });
  same([row.partition, row.owner], [3429, 7]);
});

test("every system accepts the options that it lists, and is in the docs", () => {
  const guide = readFileSync(new URL("../../docs/javascript.md", import.meta.url), "utf8");
  for (const { id, options } of systems()) {
    const parse = { number: Number, string: String, boolean: (word) => word === "true" };
    const given = options.map(({ name, type, default: value }) => [name, parse[type](value ?? (name === "hashTag" ? "{}" : "8"))]);
    const [row] = place({ system: id, keys: ["42"], nodes: ["a", "b", "c"], ...Object.fromEntries(given) });
    assert.deepEqual([typeof row.hash, typeof row.partition], ["string", "string"], id);
    assert.ok(guide.includes(`| \`${id}\` |`), id);
  }
});

test("errors name the option", () => {
  const kafka = { system: "kafka", partitions: 3, keys: [] };
  const cases = [
    [{ ...kafka, system: "kafak" }, "word", "system"],
    [{ system: "kafka", keys: [] }, "missing", "partitions"],
    [{ ...kafka, partitions: 0 }, "range", "partitions"],
    [{ ...kafka, vindex: "hash" }, "unknown-option", "vindex"],
    [{ ...kafka, keys: ["a", 42] }, "type", "keys[1]"],
    [{ ...kafka, keyType: "int", keys: [2 ** 31] }, "type", "keys[0]"],
    [{ ...kafka, keyType: "long", keys: [2 ** 53] }, "number", "keys[0]"],
    [{ ...kafka, keyType: "uuid" }, "word", "keyType"],
    [{ ...kafka, keys: [["a", "b"]] }, "conflict", "keys[0]"],
    [{ ...kafka, keys: [[]] }, "conflict", "keys[0]"],
    [{ system: "nginx", keys: [] }, "conflict", "nodes"],
    [{ system: "nginx", keys: [], consistent: true, nodes: [{ id: "a", weight: 1e6 }] }, "conflict", "nodes"],
    [{ system: "cassandra", keys: [], nodes: [{ id: "a", tokens: ["x"] }] }, "type", "nodes[0].tokens[0]"],
  ];
  for (const [options, code, field] of cases) {
    const error = thrown(() => place(options));
    assert.deepEqual([error?.code, error?.field], [code, field], error?.message);
  }
});
