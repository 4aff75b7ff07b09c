// Pastes that once got a false yes, or a needless "can't tell". They are made up, in the tools' layouts, except for
// etcd-learner-wrapped: etcdctl 3.4.23 printed that, after 100 lines of its log.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { quorate } from "./quorate.mjs";

const paste = (name) => readFileSync(new URL(`../pastes/${name}.txt`, import.meta.url), "utf8");

for (const [name, off, ok, words] of [
  ["rs-delayed-voter", "db2:27017", false, /db3:27017 is behind or delayed/],
  ["rs-all-secondary", undefined, false, /no member is the primary/],
  ["rs-members-short", undefined, false, /Bring back db3:27017/],
  ["off-pod-name", "db2", true, /Without db2\.mongo/],
  ["es-one-master-eligible", "es1", false, /only master-eligible node/],
  ["nodetool-new-dc-not-rebuilt", "east", null, /nodetool rebuild/],
  ["nodetool-after-get-pods", undefined, true, /survives losing any one node/],
  ["nodetool-two-of-three-down", undefined, false, /Right now, LOCAL_QUORUM fails/],
  ["redis-check-hides-nofailover", undefined, null, /nofailover/],
  ["etcd-nospace", undefined, false, /alarm NOSPACE/],
  ["etcd-before-and-after", undefined, false, /2 of the 3 voting members/],
  ["patroni-paused", undefined, false, /Patroni is paused/],
  ["patroni-with-standby-cluster", undefined, true, /standby cluster, which takes no writes: dr1/],
  ["patroni-with-standby-cluster", ["pg1", "pg2"], false, /no replica is fit/],
  ["etcd-learner-wrapped", undefined, true, /^Yes\. Your cluster survives/],
  ["kcat-with-broker-minimum", "3", false, /^No\. Without broker 3, all writes stop/],
  ["nodetool-selected-keyspaces", undefined, false, /`carts` has `SimpleStrategy` with replication factor 1/],
  ["cockroach-one-copy", undefined, null, /^Can't tell: some ranges have fewer than three replicas/],
  ["cockroach-replaced-node", undefined, true, /^Yes\b.* Decommission node `1`\./],
  ["rpk-recovery-mode", undefined, false, /every broker is in recovery mode.*`recovery_mode_enabled`/],
  ["es-two-nodes", undefined, null, /^Can't tell: too few master-eligible nodes may be left/],
]) {
  test(`${name} gets the answer ${ok}`, () => {
    const answer = quorate.judgeCluster(paste(name), { off });
    assert.equal(answer.ok, ok, answer.headline);
    assert.match([answer.headline, answer.second, answer.advice].join(" "), words);
    assert.deepEqual(answer.problems, []);
  });
}

test("the id of a shard is not a node", () => {
  const { nodes, problems } = quorate.readCluster(paste("valkey-shards-with-id"));
  assert.deepEqual([nodes.length, problems], [3, []]);
});

test("an unknown member is refused, with the names that exist", () => {
  assert.throws(() => quorate.judgeCluster(paste("patroni-paused"), { off: "pg3" }), /unknown name “pg3”.*pg1 or pg2/);
});
