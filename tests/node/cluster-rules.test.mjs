// Rules that hold for every pasted cluster, checked on all samples and their pairs.
import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { sample } from "./bulk.mjs";
import { quorate } from "./quorate.mjs";

/** @typedef {{ name: string, text: string, system: string, ok: boolean | null }} Sample */

const { judgeCluster, readCluster } = quorate;
const TESTS = new URL("../", import.meta.url);
/** The trials of one state have nearly the same output, so only the first is a sample. */
const FURTHER_TRIAL = /\.n([2-9]|1\.n\d)[.\w]*$/;
const NO_OUTPUT = /README|(survey|trials|superseded|steps)\.json$/;
/** Each system, by what only its outputs have. The first that matches counts. */
const SYSTEMS = Object.entries({
  patroni: /patronictl|Lag in MB/,
  etcd: /etcdctl|IS LEADER/,
  sentinel: /sentinel/,
  cockroach: /replicas_leaseholders/,
  cassandra: /Datacenter:|nodetool|Owns/,
  couchbase: /vBucketMap/,
  mongodb: /stateStr|members|[Ss]hard(s|ing)[:V ].*[[{]|Sharding Status|shardingVersion/,
  kafka: /Topic:|kcat|rpk |kafka|isrs:/,
  search: /STARTED/,
  redis: /master/,
});

/** @returns {Sample} */
function described(/** @type {string} */ name, /** @type {string} */ text) {
  const system = SYSTEMS.find(([, mark]) => mark.test(text))?.[0] ?? "";
  return { name, text: `${text.trimEnd()}\n`, system, ok: judgeCluster(text).ok };
}

const samples = ["dumps/", "pastes/"]
  .flatMap((folder) => readdirSync(new URL(folder, TESTS), { recursive: true }).map((file) => folder + file).sort())
  .filter((name) => /\.\w+$/.test(name) && !FURTHER_TRIAL.test(name) && !NO_OUTPUT.test(name))
  .map((name) => described(name, readFileSync(new URL(name, TESTS), "utf8")));
const yeses = samples.filter(({ ok }) => ok);
const textOf = (/** @type {string} */ file) => samples.find(({ name }) => name.endsWith(file)).text;

/** One paste, as the page joins two. */
const joined = (/** @type {string[]} */ ...texts) => texts.join("$ # the next paste\n");
const inBothOrders = (/** @type {string} */ one, /** @type {string} */ other) => [joined(one, other), joined(other, one)];

/** Fails with the names of all texts that get a yes. */
function assertNoYes(/** @type {{ name: string, texts: string[] }[]} */ all, /** @type {number} */ least) {
  assert.ok(all.length >= least, `only ${all.length} texts`);
  assert.deepEqual(all.filter(({ texts }) => texts.some((text) => judgeCluster(text).ok)).map(({ name }) => name), []);
}

test("the verdict chooses the first words, and only a yes says that the cluster survives", () => {
  const seen = new Set();
  for (const { name, text } of sample(samples, 3)) {
    const parts = judgeCluster(text).verdicts.map((part) => part.name);
    for (const off of [undefined, ...parts, parts.slice(0, 2)]) {
      const { ok, headline } = judgeCluster(text, { off });
      assert.match(headline, ok === null ? /^Can't tell: / : ok ? /^Yes[.,] / : /^No[.,] /, `${name} without ${off}`);
      assert.ok(ok || !/survives|still work|still takes|nothing else stops/.test(headline), `${name}: ${headline}`);
      seen.add(ok);
    }
  }
  assert.equal(seen.size, 3);
});

const replication = (/** @type {string} */ name) => `${name} | True | {'class': 'SimpleStrategy', 'replication_factor': '1'}`;
const KEYSPACES = "keyspace_name | durable_writes | replication\n";
/** Outputs that contradict what a yes assumes, or that show damage next to the layout. They are made up, in the tools' layouts. */
const CONTRADICTIONS = {
  cassandra: [
    `${KEYSPACES}${replication("carts")}\n(1 rows)`,
    `${KEYSPACES}${replication("carts")}`,
    replication("carts"),
    "Cluster Information:\nKeyspaces:\ncarts -> Replication class: SimpleStrategy {replication_factor=1}",
    "CREATE KEYSPACE carts WITH replication = {'class': 'SimpleStrategy', 'replication_factor': '1'};",
    "cqlsh> create keyspace carts with replication = {'class': 'SimpleStrategy', 'replication_factor': 1};",
    "@ Row 1\nkeyspace_name | carts\nreplication | {'class': 'SimpleStrategy', 'replication_factor': '1'}",
    '{"keyspace_name": "carts", "replication": {"class": "SimpleStrategy", "replication_factor": "1"}}',
    "Cluster Information:\nSchema versions:\nUNREACHABLE: [10.8.0.1, 10.8.0.2, 10.8.0.3]",
  ],
  cockroach: ["ALTER TABLE carts CONFIGURE ZONE USING\n  num_replicas = 1,\n  constraints = '[]'"],
  couchbase: [
    '{"enabled":false,"timeout":120,"count":0,"maxCount":1}',
    '{"enabled":true,"timeout":120,"count":1,"maxCount":1}',
    "$ couchbase-cli setting-autofailover --enable-auto-failover 0",
  ],
  etcd: ["$ etcdctl put k v\nError: etcdserver: mvcc: database space exceeded"],
  kafka: [
    "$ rpk topic list\nNAME   PARTITIONS  REPLICAS\ncarts  4           1",
    "Nodes in recovery mode: [2]",
    "Healthy: true\nController ID: 1\nAll nodes: [1 2 3]\nNodes in recovery mode: [2]\nLeaderless partitions (0): []",
    "Healthy: true\nController ID: 1\nAll nodes: [1 2 3]\nLeaderless partitions (1): [kafka/other/0]",
    "Healthy: true\nController ID: 1\nAll nodes: [1 2 3]\nLeaderless partitions: []\nUnder-replicated partitions: [kafka/other/0]",
    "LeaderId: -1\nCurrentVoters: [7,8,9]",
  ],
  mongodb: ["source: db2:27017\n  3600 secs (1 hrs) behind the primary", "{ defaultWriteConcern: { w: 9, wtimeout: 0 }, ok: 1 }", '{ "getLastErrorDefaults" : { "w" : "everyRack" } }'],
  patroni: ["$ grep standby postgresql.conf\nsynchronous_standby_names = 'ANY 9 (*)'"],
  redis: [
    '$ redis-cli config get min-replicas-to-write\n1) "min-replicas-to-write"\n2) "1"',
    "$ cat redis.conf\ncluster-replica-no-failover yes",
    "cluster_state:fail",
    "cluster_state:ok\ncluster_slots_ok:10923\ncluster_slots_pfail:5461",
  ],
  search: [
    '{"orders":{"settings":{"index":{"write":{"wait_for_active_shards":"all"}}}}}',
    '{"orders":{"settings":{"index":{"blocks":{"read_only_allow_delete":"true"}}}}}',
    '{"orders":{"settings":{"index.blocks.write":"true"}}}',
    '{"cluster_name":"shop","status":"red","unassigned_shards":2}',
    "GET _cat/health\n1798761600 00:00:00 shop red 3 3 6 3 0 0 2 0 - 75.0%",
    "GET _cat/indices\nred open carts x7Kq 1 0",
    "GET _cat/indices\ngreen open carts x7Kq 1 0",
  ],
};

test("input that could matter never leaves a yes", () => {
  const all = Object.entries(CONTRADICTIONS).flatMap(([system, outputs]) => {
    // With `synchronous_mode`, Patroni writes the names of the standbys itself.
    const own = yeses.filter((it) => it.system === system && !/Standby|synchronous_standby_names/.test(it.text));
    assert.ok(own.length > 0, system);
    return sample(own, 3).flatMap(({ name, text }) => outputs.map((output) => {
      const texts = inBothOrders(text, `${output}\n`);
      // A later list of all keyspaces, or a later status of etcd, would show the same fact again.
      return { name: `${name} with ${output}`, texts: /system_schema \||endpoint status/.test(text) ? texts.slice(0, 1) : texts };
    }));
  });
  assertNoYes(all, 30);
});

test("a minimum for the brokers counts for each topic that doesn't show its own", () => {
  const setting = "min.insync.replicas=9 sensitive=false synonyms={STATIC_BROKER_CONFIG:min.insync.replicas=9}";
  const outputs = [
    `Default configs for brokers in the cluster are:\n${setting}`,
    `All configs for broker 1 are:\n${setting}`,
    `All configs for topic other are:\n${setting}`,
    "$ cat server.properties\nmin.insync.replicas = 9",
    "Dynamic configs for topic other are:\nmin.insync.replicas=9",
    "$ env\nKAFKA_CFG_MIN_INSYNC_REPLICAS=9",
    "$ cat kafka.yaml\n  config:\n    min.insync.replicas: \"9\"",
    '{"min.insync.replicas": 9}',
    "$ kafka-configs.sh --alter --entity-type brokers --entity-default --add-config min.insync.replicas=9",
  ];
  const topics = sample(yeses.filter(({ system }) => system === "kafka"), 3)
    .map(({ name, text }) => described(name, text.replaceAll(/min.insync.replicas=\d/g, ""))).filter(({ ok }) => ok);
  const all = topics.flatMap(({ name, text }) =>
    outputs.map((output) => ({ name: `${name} with ${output}`, texts: inBothOrders(text, `${output}\n`) })));
  assertNoYes(all, outputs.length);

  const own = "Topic: t PartitionCount: 1 Configs: min.insync.replicas=2\nTopic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3\n";
  assert.equal(judgeCluster(joined(own, outputs[0])).ok, true);
  assert.equal(judgeCluster(joined(topics[0].text, "$ cat server.properties\n#min.insync.replicas=9\n")).ok, true);
});

test("a line that we report as left out never leaves a yes", () => {
  const damaged = sample(yeses, 3).flatMap(({ name, text }) => {
    const lines = text.split("\n");
    const halved = (/** @type {number} */ at) => lines.with(at, lines[at].slice(0, lines[at].length / 2)).join("\n");
    const places = sample([...lines.keys()], Math.ceil(lines.length / 8)).slice(0, 100);
    return places.flatMap((at) => [halved(at), lines.slice(0, at).join("\n")].map((cut) => ({ name: `${name}:${at + 1}`, texts: [cut] })));
  });
  const hasProblem = (/** @type {string} */ text) => judgeCluster(text).problems.length > 0;
  assertNoYes(damaged.filter(({ texts }) => hasProblem(texts[0])), 30);
});

test("the output of another system never clears a sign", () => {
  const pairs = samples.filter(({ ok }) => !ok).flatMap((weak) =>
    yeses.filter(({ system }) => system !== weak.system).map((other) => ({ weak, other })));
  const all = sample(pairs, 41).map(({ weak, other }) =>
    ({ name: `${weak.name} with ${other.name}`, texts: inBothOrders(weak.text, other.text) }));
  assertNoYes(all, 100);
});

test("no sample is taken for two systems", () => {
  assert.deepEqual(samples.filter(({ text }) => judgeCluster(text).headline.includes("another system")).map(({ name }) => name), []);
});

/** What each command shows. A later output of the same kind describes a later moment, and so replaces the earlier one. */
const KINDS = [
  /endpoint status/, /endpoint health/, /member list/, /alarm list/, /patronictl list/, /show-config/,
  /info replication/, /ckquorum/, /min-replicas-to-write/, /sentinel master/, /sentinel replicas/,
  /cluster (nodes|shards|slots|check)/i, /kafka-topics|kcat/, /metadata-quorum/, /kafka-log-dirs/, /api-versions|list-endpoints/,
  /rpk cluster health/, /rpk topic/, /_cat\/shards/, /_cat\/nodes/, /_cat\/allocation/, /_cat\/nodeattrs/,
  /nodetool (status|ring)/, /system_schema/, /stateStr/, /"config"/,
];

/** The outputs in a sample. Each starts at a prompt, or is one of MongoDB's replies. */
function outputsOf(/** @type {Sample} */ { name, text, system }) {
  const all = text.split(system === "mongodb" ? /^(?=\{\n)/m : /^(?=\$ |cqlsh> )/m);
  const kindOf = (/** @type {string} */ output) => KINDS.find((kind) => kind.test(system === "mongodb" ? output : output.split("\n")[0]));
  return all.map((output) => ({ name, text: output, kind: kindOf(output) })).filter(({ kind }) => kind);
}

test("of one system's outputs, only those that showed a sign, or that we ask for, clear it", () => {
  const pairs = samples.filter(({ ok }) => !ok).flatMap((weak) => {
    const own = outputsOf(weak), { headline, second, advice } = judgeCluster(weak.text);
    const asked = [headline, second, advice].join(" ");
    const others = yeses.filter(({ system }) => system === weak.system).flatMap(outputsOf);
    // A kind of output shows the sign if it gives this answer alone, or if the answer is another without it.
    const isSame = (/** @type {{ text: string }[]} */ outputs) => judgeCluster(outputs.map(({ text }) => text).join("")).headline === headline;
    const deciding = own.map(({ kind }) => kind)
      .filter((kind) => isSame(own.filter((it) => it.kind === kind)) || !isSame(own.filter((it) => it.kind !== kind)));
    const isOther = (/** @type {RegExp | undefined} */ kind) => !deciding.includes(kind) && !kind?.test(asked);
    return own.length ? others.filter(({ kind }) => isOther(kind)).map((other) => ({ weak, other })) : [];
  });
  const all = sample(pairs, 3).map(({ weak, other }) =>
    ({ name: `${weak.name} with ${other.kind} of ${other.name}`, texts: inBothOrders(weak.text, other.text) }));
  assertNoYes(all, 50);
});

test("an output that says less, or that is older, clears nothing", () => {
  const ranges = "id,address,is_live,ranges,replicas_leaseholders,ranges_unavailable,ranges_underreplicated\n";
  const rows = (/** @type {string} */ counts) => [1, 2, 3].map((id) => `${id},db${id}:1,true${counts}\n`).join("");
  const states = ["PRIMARY", "SECONDARY", "SECONDARY"];
  const member = (/** @type {string} */ state, /** @type {number} */ at) =>
    `{ _id: ${at}, name: 'db${at}:1', stateStr: '${state}', optimeDate: ISODate('2026-05-01T${at ? 10 : 11}:00:00Z') }`;
  const topic = "Topic: t PartitionCount: 1 Configs: min.insync.replicas=2\nTopic: t Partition: 0 Leader: 1 Replicas: 1,2,3 Isr: 1,2,3\n";
  const rpk = "SUMMARY\nNAME a\nPARTITIONS 1\nPARTITION LEADER EPOCH REPLICAS\n0 1 4 [1 2 3] 0 15\n";
  const texts = [
    joined(ranges + rows(",30,10,0,4"), `id,address,is_live\n${rows("")}`),
    joined(`{ set: 's', members: [${states.map(member)}] }\n`, states.map((state, at) => `db${at}:1 ${state}\n`).join("")),
    `${topic}$ kafka-broker-api-versions.sh\nb:1 (id: 2 rack: null) -> (\nc:1 (id: 3 rack: null) -> (\n`,
    joined(rpk, topic),
    joined(textOf("redis-cluster/healthy.txt").replace(" slave ", " slave,fail? "), textOf("redis-cluster/healthy.check.txt")),
    `1) "min-replicas-to-write"\n2) "0"\n${textOf("min-replicas-pair.n1.txt").replace(/^\$ .*config get[^$]*/m, "")}`,
  ];
  assertNoYes(texts.map((text) => ({ name: text, texts: [text] })), texts.length);
});

test("a list or a file settles what the headline of a yes would leave as a condition", () => {
  const health = "Healthy: true\nController ID: 1\nAll nodes: [1 2 3]\nLeaderless partitions (0): []\n";
  const sentinel = textOf("sentinel/healthy.n1.txt").split(/^(?=\$ .*sentinel replicas)/m)[0];
  for (const [text, more] of [[health, "NAME  PARTITIONS  REPLICAS\ncarts  4  1\n"], [sentinel, "$ cat redis.conf\nreplica-priority 0\n"]]) {
    assert.match(judgeCluster(text).headline, /^Yes.*, unless /);
    assert.equal(judgeCluster(joined(text, more)).ok, null);
  }
});

test("nobody is asked to bring back a node whose address a new one has", () => {
  const row = (/** @type {string} */ state, /** @type {number} */ host, /** @type {number} */ id) =>
    `${state} 10.1.0.${host} 1 GiB 16 75.0% abcdef0${id}-1234-4abc r${host}\n`;
  const cassandra = `Datacenter: a\n${row("DN", 1, 1)}${row("UN", 1, 4)}${row("UN", 2, 2)}${row("UN", 3, 3)}`;
  const redis = "aaaaa1 a:1@2 master - 0 0 1 connected 0-16383\naaaaa2 b:1@2 slave,fail aaaaa1 0 0 1 disconnected\naaaaa3 b:1@2 slave aaaaa1 0 0 1 connected\n";
  const cockroach = "id,address,is_live\n1,a:1,false\n2,b:1,true\n3,c:1,true\n4,a:1,true\n";
  for (const [text, advice] of [[cassandra, /^Remove .*removenode/], [redis, /^Remove .*CLUSTER FORGET/], [cockroach, /^Decommission node `1`/]]) {
    assert.match(judgeCluster(text).advice, advice);
  }
  // Without the counts, its ranges may not have been copied yet.
  assert.deepEqual([judgeCluster(cockroach).ok, readCluster(cockroach).nodes.length], [null, 3]);
});
